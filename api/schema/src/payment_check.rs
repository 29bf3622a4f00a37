//! Checks before paying: whether a key was used and for which payment, and the payments that a new one may duplicate.

use crate::account::{Account, Balance};
use crate::families::idempotency::{ActorText, IdempotencyKeyText};
use crate::families::standing_order::StandingOrderTerms;
use crate::instruction::InstructionFields;
use crate::number::Whole;
use crate::payment_record::PaymentRecordKind;
use crate::text::{AccountText, AssetText, DigestText, IdText, PaymentText, RemittanceText, RunText};
use syndic_api_schema_derive::json;
use syndic_types::families::payment_order::remittance_digest;

/// `POST`: checks many keys ([`KeyChecksRequest`], [`KeyChecksAnswer`]).
pub const KEY_CHECKS: &str = "/v1/payment-checks/keys";
/// Checks one order key ([`OrderCheckQuery`], [`KeyCheck`]).
pub const ORDER_CHECK: &str = "/v1/payment-checks/order";
/// `POST`: lists the paid orders of a run ([`RunOrdersRequest`], [`RunOrderPage`]).
pub const RUN_ORDERS: &str = "/v1/payment-checks/run";
/// Lists an account's recent and pending payments ([`RecentPaymentsQuery`], [`RecentPaymentPage`]).
pub const RECENT_PAYMENTS: &str = "/v1/payment-checks/recent";
/// `POST`: the same for many accounts ([`RecentPaymentsRequest`]).
pub const RECENT_PAYMENTS_QUERY: &str = "/v1/payment-checks/recent/query";
/// `POST`: the keys and balances of many accounts ([`PayersRequest`], [`PayersAnswer`]).
pub const PAYERS: &str = "/v1/payment-checks/payers";

/// The most keys of a [`KeyChecksRequest`].
pub const KEY_CHECKS_MAX: usize = 2_000;
/// The most accounts of a request, and the most balances of a [`PayersRequest`].
pub const CHECK_ACCOUNTS_MAX: usize = 5_000;
/// The most other spellings that a [`KeyCheck`] lists.
pub const SPELLINGS_MAX: usize = 16;
/// The period of recent payments, in milliseconds: five days.
pub const RECENT_PERIOD: u64 = 5 * 24 * 60 * 60 * 1000;

/// The details of an order, a collection or a hold.
#[json]
#[serde(deny_unknown_fields)]
pub struct OrderDetails {
    /// The payee, or the debtor of a collection.
    pub counterparty: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The end-to-end id.
    pub end_to_end_id: Option<IdText>,
    /// The remittance information.
    pub remittance: Option<RemittanceText>,
}

/// A key, with the details of the payment for which it is meant. It travels as [`KeyFields`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeyToCheck {
    /// The order key of a transfer or of a payout line.
    Order {
        /// The account that pays.
        payer: AccountText,
        /// The run label.
        run: RunText,
        /// The order id within the run.
        id: IdText,
        /// The payment.
        details: OrderDetails,
    },
    /// The order key of a direct debit.
    Collection {
        /// The account that collects.
        creditor: AccountText,
        /// The run label.
        run: RunText,
        /// The order id within the run.
        id: IdText,
        /// The payment.
        details: OrderDetails,
        /// The account that is credited; the creditor if absent.
        payee: Option<AccountText>,
    },
    /// The reference of a standing order.
    StandingOrder {
        /// The account that pays.
        payer: AccountText,
        /// The payer's reference.
        reference: IdText,
        /// The terms.
        terms: StandingOrderTerms,
        /// The dates of a dated standing order, in milliseconds since 1970.
        dates: Option<Vec<Whole>>,
    },
    /// The reference of a hold.
    Hold {
        /// The account whose funds are reserved.
        payer: AccountText,
        /// The account that can capture them.
        payee: AccountText,
        /// The parties' reference.
        reference: String,
        /// The asset.
        asset: AssetText,
        /// The amount that is reserved in total, in minor units.
        amount: Whole,
        /// The remittance information.
        remittance: Option<RemittanceText>,
    },
    /// An idempotency key.
    IdempotencyKey {
        /// The key's owner.
        by: ActorText,
        /// The key.
        key: IdempotencyKeyText,
        /// All instructions of the transaction in their order, including the one that claims the key.
        instructions: Vec<InstructionFields>,
    },
}

/// The kind of a key.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum CheckedKeyKind {
    /// The order key of a transfer or of a payout line. It needs `run` and `details`.
    Order,
    /// The order key of a direct debit. It needs `run` and `details`, and takes `payee`.
    Collection,
    /// The reference of a standing order. It needs `terms`, and takes `dates`.
    StandingOrder,
    /// The reference of a hold. It needs `details`, without an end-to-end id.
    Hold,
    /// An idempotency key. It needs `instructions`. If they claim the key with a date, the check is about that dated key.
    IdempotencyKey,
}

/// A key, with the details of the payment for which it is meant. Its `kind` says which optional fields it has.
#[json]
#[serde(deny_unknown_fields)]
pub struct KeyFields {
    /// The kind of key.
    pub kind: CheckedKeyKind,
    /// The payer; for a collection the creditor, and for an idempotency key its account or institution.
    pub owner: ActorText,
    /// The order id, the reference or the idempotency key.
    pub id: String,
    /// The run label.
    pub run: Option<RunText>,
    /// The payment. For a hold, the amount is the total that is reserved.
    pub details: Option<OrderDetails>,
    /// The account that a collection credits; the creditor if absent.
    pub payee: Option<AccountText>,
    /// The terms of a standing order.
    pub terms: Option<StandingOrderTerms>,
    /// The dates of a dated standing order, in milliseconds since 1970.
    pub dates: Option<Vec<Whole>>,
    /// All instructions of the transaction in their order, including the one that claims the key.
    pub instructions: Option<Vec<InstructionFields>>,
}

impl KeyFields {
    /// A key without its optional fields.
    pub const fn new(kind: CheckedKeyKind, owner: ActorText, id: String) -> Self {
        Self { kind, owner, id, run: None, details: None, payee: None, terms: None, dates: None, instructions: None }
    }
}

impl From<KeyToCheck> for KeyFields {
    fn from(key: KeyToCheck) -> Self {
        let of = |kind, owner: AccountText, id: String| Self::new(kind, ActorText(owner.0.to_string()), id);
        match key {
            KeyToCheck::Order { payer, run, id, details } => {
                Self { run: Some(run), details: Some(details), ..of(CheckedKeyKind::Order, payer, id.0.to_string()) }
            }
            KeyToCheck::Collection { creditor, run, id, details, payee } => Self {
                run: Some(run),
                details: Some(details),
                payee,
                ..of(CheckedKeyKind::Collection, creditor, id.0.to_string())
            },
            KeyToCheck::StandingOrder { payer, reference, terms, dates } => {
                Self { terms: Some(terms), dates, ..of(CheckedKeyKind::StandingOrder, payer, reference.0.to_string()) }
            }
            KeyToCheck::Hold { payer, payee, reference, asset, amount, remittance } => {
                let details = OrderDetails { counterparty: payee, asset, amount, end_to_end_id: None, remittance };
                Self { details: Some(details), ..of(CheckedKeyKind::Hold, payer, reference) }
            }
            KeyToCheck::IdempotencyKey { by, key, instructions } => Self {
                instructions: Some(instructions),
                ..Self::new(CheckedKeyKind::IdempotencyKey, by, key.0.to_string())
            },
        }
    }
}

/// Up to 2000 keys to check.
#[json]
#[serde(deny_unknown_fields)]
pub struct KeyChecksRequest {
    /// The keys.
    pub keys: Vec<KeyFields>,
    /// Whether to list other spellings of each order key. For a whole file, listing its run is faster.
    #[serde(default)]
    pub with_spellings: bool,
}

/// An order key with the details of its payment. The answer lists other spellings of the key.
#[json(query)]
pub struct OrderCheckQuery {
    /// The account that pays.
    pub payer: AccountText,
    /// The run label.
    pub run: RunText,
    /// The order id within the run.
    pub id: IdText,
    /// The account that is paid.
    pub payee: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The end-to-end id.
    pub end_to_end_id: Option<IdText>,
    /// The remittance information.
    pub remittance: Option<RemittanceText>,
}

/// Whether a key was used, and for which payment.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum KeyStatus {
    /// The key is free.
    New,
    /// The key was used with the same details.
    Same,
    /// The key was used with other details.
    Different,
    /// The key was used before protocol 4, and this node lacks the history that has the details.
    DetailsUnknown,
    /// A staged, prepared or scheduled file or an approval request has the key, and may still pay it.
    Pending,
}

/// A payment that was made, or one that a stored file or an approval request may still make.
#[json]
pub struct KnownPayment {
    /// The account that was asked about: the payer, or for a collection the creditor or the credited account.
    pub account: AccountText,
    /// The payee, or the debtor of a collection.
    pub counterparty: AccountText,
    /// The asset that the payee received.
    pub asset: AssetText,
    /// The amount that the payee received, in minor units.
    pub amount: Whole,
    /// The run label of its order key.
    pub run: Option<String>,
    /// The order id of its order key.
    pub id: Option<String>,
    /// The end-to-end id, unless it is empty.
    pub end_to_end_id: Option<String>,
    /// The digest of the remittance information, unless that is empty. Equal texts have equal digests.
    pub remittance_digest: Option<DigestText>,
    /// Its kind, in a list of recent payments.
    pub kind: Option<PaymentRecordKind>,
    /// The instruction that paid it; if it is pending, the instruction that opened or prepared its file, or the first
    /// instruction of the transaction that submitted its approval request. All zeros for a standing order that is due.
    pub payment: PaymentText,
    /// When it was paid, in milliseconds since 1970. Absent if it is pending.
    pub time: Option<Whole>,
    /// The reference of the payer's approval request in which it waits. An amount that is not fixed yet is then the least
    /// that a conversion pays, the most that a transfer pays, or 0 for a transfer of all funds.
    pub approval: Option<String>,
}

impl KnownPayment {
    /// Whether it waits in a stored file or an approval request.
    pub const fn is_pending(&self) -> bool {
        self.time.is_none()
    }

    /// Whether it has this remittance information. An empty text equals none.
    pub fn has_remittance(&self, text: Option<&str>) -> bool {
        self.remittance_digest.as_ref().map(|digest| digest.0) == remittance_digest(text)
    }
}

/// The result for one key.
#[json]
pub struct KeyCheck {
    /// Whether the key was used.
    pub status: KeyStatus,
    /// The details that differ from those of the first use, or of the pending line: `counterparty`, `payee`, `asset`, `amount`,
    /// `end_to_end_id`, `remittance`, `schedule` or `instructions`; or `released` for a hold that was released before it was made.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub differs: Vec<String>,
    /// The transaction that used the key, or that created the pending file or request. Absent for a new key, and for a
    /// standing order.
    pub transaction: Option<DigestText>,
    /// The height of that transaction's block, if this node has the block.
    pub height: Option<Whole>,
    /// For an order or a collection: the payment that has the key, if its details are known.
    pub first: Option<KnownPayment>,
    /// Paid orders whose run label and id may be other spellings of this key: they differ only in case, width, zeros,
    /// punctuation or letters outside ASCII. Compare the texts to decide. Keys older than protocol 4 are not listed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub spellings: Vec<KnownPayment>,
    /// True if there are more than 16 such orders. List the run to see them all.
    pub has_more_spellings: Option<bool>,
}

/// The result for each key, in request order.
#[json]
pub struct KeyChecksAnswer {
    /// The block height at which the state was read.
    pub height: Whole,
    /// The results.
    pub checks: Vec<KeyCheck>,
}

/// A run of up to 5000 accounts.
#[json]
#[serde(deny_unknown_fields)]
pub struct RunOrdersRequest {
    /// The payers, or the creditors of collections.
    pub accounts: Vec<AccountText>,
    /// The run label.
    pub run: RunText,
    /// Whether to list collections instead of orders.
    #[serde(default)]
    pub collections: bool,
    /// The `next` of the page before. The other fields must stay the same.
    pub after: Option<String>,
}

/// An account whose paid orders of a run are wanted.
#[json(query)]
pub struct RunOrdersQuery {
    /// The payer.
    pub account: AccountText,
    /// The run label.
    pub run: RunText,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of the paid orders of a run. It can be empty even if more pages follow.
#[json]
#[derive(Default)]
pub struct RunOrderPage {
    /// The orders of the run, and of runs whose label may be another spelling of it. Compare `run` to decide.
    pub orders: Vec<KnownPayment>,
    /// The accounts that have retained keys older than protocol 4, of any run. `orders` lacks those keys, because only the
    /// history describes them: read `/v1/accounts/{account}/orders`, which says whether this node has that history.
    pub accounts_with_old_keys: Vec<AccountText>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

/// Up to 5000 accounts whose recent payments are wanted.
#[json]
#[serde(deny_unknown_fields)]
pub struct RecentPaymentsRequest {
    /// The payers; for collections, the credited accounts, and the creditors for the collections that await their approval.
    pub accounts: Vec<AccountText>,
    /// Whether to list incoming payments of every kind, which a collection may duplicate, instead of outgoing ones.
    #[serde(default)]
    pub collections: bool,
    /// The `next` of the page before. The other fields must stay the same.
    pub after: Option<String>,
}

/// An account whose recent outgoing payments are wanted.
#[json(query)]
pub struct RecentPaymentsQuery {
    /// The payer.
    pub account: AccountText,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A page of the payments of the last five days, and of pending lines. It can be empty even if more pages follow.
#[json]
#[derive(Default)]
pub struct RecentPaymentPage {
    /// The lines of prepared and scheduled files and the payments or collections of open approval requests, the
    /// standing orders that fall due within five days, and then the payments. Returns, refunds and burns are left out.
    pub payments: Vec<KnownPayment>,
    /// Set if this node lacks history in the period: payments in blocks up to this height may be missing.
    pub missing_through: Option<Whole>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}

/// An account, and the assets whose balances are wanted.
#[json]
#[serde(deny_unknown_fields)]
pub struct PayerQuery {
    /// The account.
    pub account: AccountText,
    /// The assets.
    #[serde(default)]
    pub assets: Vec<AssetText>,
}

/// Up to 5000 accounts, with up to 5000 assets in total.
#[json]
#[serde(deny_unknown_fields)]
pub struct PayersRequest {
    /// The accounts.
    pub payers: Vec<PayerQuery>,
}

/// The keys, status and balances of an account.
#[json]
pub struct PayerState {
    /// The account; absent if it does not exist.
    pub account: Option<Account>,
    /// A balance for each requested asset that exists, in request order.
    pub balances: Vec<Balance>,
}

/// The state of each account, in request order.
#[json]
pub struct PayersAnswer {
    /// The block height at which the state was read.
    pub height: Whole,
    /// The accounts.
    pub payers: Vec<PayerState>,
}
