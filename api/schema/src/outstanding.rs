//! The payments that the ledger may still make, and those of stored files and approval requests that ended unpaid.

use crate::number::Whole;
use crate::payment_record::PaymentRecordKind;
use crate::text::{AccountText, AssetText, PaymentText};
use syndic_api_schema_derive::json;
use syndic_types::instruction::Actor;
use syndic_types::intended::Intended;

/// Lists outstanding payments ([`OutstandingQuery`], [`OutstandingPage`]).
pub const OUTSTANDING_PAYMENTS: &str = "/v1/outstanding-payments";

/// Which outstanding payments to list. Without an account or an institution, those of the caller's scope.
#[json(query)]
#[derive(Default)]
#[non_exhaustive]
pub struct OutstandingQuery {
    /// Only those that this account sends: as the payer, or as the creditor of a collection.
    pub account: Option<AccountText>,
    /// Only those that this institution's accounts send.
    pub institution: Option<String>,
    /// Also those that other accounts send: payments to these accounts, and collections from them.
    pub incoming: Option<bool>,
    /// Also those that ended unpaid.
    pub ended: Option<bool>,
    /// Only those of this run.
    pub run: Option<String>,
    /// Only those with exactly this order id.
    pub order: Option<String>,
    /// Only those with exactly this end-to-end id, and a till's sales for which the cashier typed this number.
    pub end_to_end_id: Option<String>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

impl OutstandingQuery {
    /// The live payments from and to an account, or an institution's accounts.
    pub fn of(owner: Actor) -> Self {
        let both = Self { incoming: Some(true), ..Self::default() };
        match owner {
            Actor::Account(account) => Self { account: Some(AccountText(account)), ..both },
            Actor::Institution(code) => Self { institution: Some(code.to_string()), ..both },
        }
    }
}

/// A payment that has not been made. Of a series, only the next is listed.
#[json]
#[non_exhaustive]
pub struct OutstandingPayment {
    /// The entry that pays: `file`, `payout`, `approval`, `hold`, `standing-order`, `mandate`, `agreement`, `contract`,
    /// `distribution`, `claim`, `gift`, `offer`, `auction` or `bundle`. Later releases may add values.
    pub source: String,
    /// `draft`, `awaiting-approval`, `waiting` or `blocked` while it is live; then `cancelled`, `rejected`, `expired`, `void` or
    /// `refused`. Later releases may add values.
    pub state: String,
    /// Whether this source may still pay it. One that ended may have been paid in another way.
    pub is_live: bool,
    /// The kind that its payment record will have.
    pub kind: Option<PaymentRecordKind>,
    /// The account that pays.
    pub payer: AccountText,
    /// The account that is paid; missing if there are many, or it is not known yet.
    pub payee: Option<AccountText>,
    /// The creditor of a collection.
    pub creditor: Option<AccountText>,
    /// The asset that the payee receives.
    pub asset: AssetText,
    /// The amount in minor units, if it is fixed.
    pub amount: Option<Whole>,
    /// The run of the order key.
    pub run: Option<String>,
    /// The order id.
    pub order: Option<String>,
    /// The end-to-end id that its booking will have.
    pub end_to_end_id: Option<String>,
    /// The remittance information.
    pub remittance: Option<String>,
    /// When it is due, in milliseconds since 1970.
    pub due: Option<Whole>,
    /// The id of a file, payout, offer, auction or bundle; the first instruction of the transaction that made a hold or request.
    pub id: Option<PaymentText>,
    /// The name of any other source: its reference, its hash, or the code of the security.
    pub reference: Option<String>,
    /// The reference of the approval request that contains it, or that is to release its file.
    pub approval: Option<String>,
    /// When its source was created.
    pub created: Option<Whole>,
    /// From when it can no longer be paid.
    pub deadline: Option<Whole>,
    /// The code of the reason why it is blocked or was refused.
    pub reason_code: Option<String>,
    /// That reason in words.
    pub reason: Option<String>,
    /// Whether its funds are reserved.
    pub is_reserved: bool,
    /// Whether a change of its sender's keys voids it.
    pub is_bound_to_keys: bool,
}

impl OutstandingPayment {
    /// A live payment, without the details of its source. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn new(source: &str, state: &str, payment: Intended) -> Self {
        let (run, order) = payment.order.map(|order| (order.run.to_string(), order.id.to_string())).unzip();
        Self {
            source: source.to_owned(),
            state: state.to_owned(),
            is_live: true,
            kind: PaymentRecordKind::of(payment.kind),
            payer: AccountText(payment.payer),
            payee: payment.payee.map(AccountText),
            creditor: payment.creditor.map(AccountText),
            asset: AssetText(payment.asset),
            amount: payment.amount.map(|amount| Whole(amount.get())),
            run,
            order,
            end_to_end_id: payment.end_to_end_id,
            remittance: payment.remittance,
            due: payment.due.map(|due| Whole(due.get())),
            id: None,
            reference: None,
            approval: None,
            created: None,
            deadline: None,
            reason_code: None,
            reason: None,
            is_reserved: false,
            is_bound_to_keys: false,
        }
    }
}

/// A page of outstanding payments. It can be empty even if more pages follow.
#[json]
#[derive(Default)]
#[non_exhaustive]
pub struct OutstandingPage {
    /// The payments, by account and then by source.
    pub payments: Vec<OutstandingPayment>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
}
