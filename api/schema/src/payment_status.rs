//! The status of payments: pending, paid, refused, recalled or returned.

use crate::number::Whole;
use crate::payment_record::{PaymentRecord, PaymentRecordKind};
use crate::text::{AccountText, AssetText, PaymentText};
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payout::Line;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};

/// `POST`: the status of many payments ([`PaymentStatusRequest`], [`TrackedPaymentPage`]).
pub const PAYMENT_STATUSES: &str = "/v1/payment-statuses";
/// Lists returned and recalled payments ([`crate::booking::BookingsQuery`], [`TrackedPaymentPage`]).
pub const RETURNED_PAYMENTS: &str = "/v1/returned-payments";
/// Lists refused payments ([`crate::booking::BookingsQuery`], [`TrackedPaymentPage`]).
pub const REFUSED_PAYMENTS: &str = "/v1/refused-payments";
/// Lists the lines of files that wait to be paid ([`crate::booking::BookingsQuery`], [`TrackedPaymentPage`]).
pub const PENDING_PAYMENTS: &str = "/v1/pending-payments";
/// The most ids of one request for statuses.
pub const PAYMENT_STATUSES_MAX: usize = 5_000;

/// The status of a payment.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum PaymentStatus {
    /// It is a line of a file that is prepared or scheduled. Or it goes to another bank: the payer is debited, and this ledger
    /// has no outcome yet.
    Pending,
    /// It was paid. A payment to another bank was settled.
    Paid,
    /// The ledger refused it.
    Refused,
    /// It was paid, and its payer has asked for it back. Nothing has come back since.
    Recalled,
    /// It was paid, and some or all of it was returned or refunded.
    Returned,
    /// Only on a private ledger: another bank gave it back, and the suspense account holds the amount instead of the payer.
    InSuspense,
    /// Only on a private ledger: it came from another bank, which has not accepted its return yet.
    ReturnPending,
    /// Only on a private ledger: it came from another bank, and its return came back.
    ReturnFailed,
}

impl PaymentStatus {
    /// Its name in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Paid => "paid",
            Self::Refused => "refused",
            Self::Recalled => "recalled",
            Self::Returned => "returned",
            Self::InSuspense => "in-suspense",
            Self::ReturnPending => "return-pending",
            Self::ReturnFailed => "return-failed",
        }
    }
}

/// A payment with its status.
#[json]
pub struct TrackedPayment {
    /// Its id, `TRANSACTION:INSTRUCTION.PART`. A refused payment has no part, and nor has one that this node knows only from
    /// its return or recall. A pending line of a file has no id.
    pub id: Option<String>,
    /// Its status.
    pub status: PaymentStatus,
    /// Its kind.
    pub kind: PaymentRecordKind,
    /// When it was paid or refused, or from when it is due, in milliseconds since 1970.
    pub time: Whole,
    /// The account that pays; missing for a mint.
    pub originator: Option<AccountText>,
    /// The account that is paid; missing for a burn.
    pub beneficiary: Option<AccountText>,
    /// The creditor of a collection.
    pub creditor: Option<AccountText>,
    /// The asset for the beneficiary.
    pub asset: AssetText,
    /// The amount for the beneficiary, in minor units.
    pub amount: Whole,
    /// The asset that the originator of a conversion paid, if the credential may see that leg.
    pub sent_asset: Option<AssetText>,
    /// The amount of that leg, in minor units.
    pub sent_amount: Option<Whole>,
    /// The run of the order key.
    pub run: Option<String>,
    /// The order id.
    pub order: Option<String>,
    /// The end-to-end id, or the reference of a hold, request, standing order, agreement or contract.
    pub end_to_end_id: Option<String>,
    /// The remittance information.
    pub remittance: Option<String>,
    /// The reference of the mandate.
    pub mandate: Option<String>,
    /// The sum of its returns and refunds, less what was returned of those, in minor units.
    pub returned: Option<Whole>,
    /// The time of the last return, refund or recall.
    pub changed: Option<Whole>,
    /// The ISO 20022 reason code of that return or recall, or the code of the refusal.
    pub reason_code: Option<String>,
    /// The reason in words.
    pub reason: Option<String>,
}

impl TrackedPayment {
    /// A payment from a payer to a payee, without id and references. Internal to Syndic's crates.
    #[doc(hidden)]
    pub const fn between(
        status: PaymentStatus,
        kind: PaymentRecordKind,
        time: Timestamp,
        (payer, payee): (AccountId, AccountId),
        (asset, amount): (AssetCode, Amount),
    ) -> Self {
        Self {
            id: None,
            status,
            kind,
            time: Whole(time.get()),
            originator: Some(AccountText(payer)),
            beneficiary: Some(AccountText(payee)),
            creditor: None,
            asset: AssetText(asset),
            amount: Whole(amount.get()),
            sent_asset: None,
            sent_amount: None,
            run: None,
            order: None,
            end_to_end_id: None,
            remittance: None,
            mandate: None,
            returned: None,
            changed: None,
            reason_code: None,
            reason: None,
        }
    }

    /// A line of a file that waits to be paid from a time on. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn pending(line: &Line, due: Timestamp) -> Self {
        let (parties, money) = ((line.payer, line.payee), (line.asset, line.amount));
        Self {
            run: Some(line.order.run.to_string()),
            order: Some(line.order.id.to_string()),
            end_to_end_id: line.end_to_end_id.as_ref().map(ToString::to_string),
            remittance: line.remittance.as_ref().map(ToString::to_string),
            ..Self::between(PaymentStatus::Pending, PaymentRecordKind::Payout, due, parties, money)
        }
    }

    /// A payment that was made. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn paid(record: PaymentRecord) -> Self {
        let is_sent =
            |from: &Option<AccountText>| record.kind == PaymentRecordKind::Conversion && *from == record.originator;
        let (sent_asset, sent_amount) =
            record.legs.first().filter(|leg| is_sent(&leg.from)).map(|leg| (leg.asset.clone(), leg.amount)).unzip();
        Self {
            id: Some(record.id),
            status: PaymentStatus::Paid,
            kind: record.kind,
            time: record.time,
            originator: record.originator,
            beneficiary: record.beneficiary,
            creditor: None,
            asset: record.asset,
            amount: record.amount,
            sent_asset,
            sent_amount,
            run: record.run,
            order: record.order,
            end_to_end_id: record.end_to_end_id,
            remittance: record.remittance,
            mandate: record.mandate,
            returned: None,
            changed: None,
            reason_code: None,
            reason: None,
        }
    }

    /// The instruction that made it, or that was refused.
    pub fn instruction(&self) -> Option<PaymentId> {
        self.id.as_deref()?.split('.').next()?.parse().ok()
    }

    /// The accounts that may see it, each with the other party. Only its sender learns of a payment that was not made.
    /// Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn sides(&self) -> impl Iterator<Item = (AccountId, Option<AccountId>)> + use<> {
        let [payer, payee, creditor] =
            [&self.originator, &self.beneficiary, &self.creditor].map(|party| party.as_ref().map(|account| account.0));
        let is_made = self.status != PaymentStatus::Refused && self.id.is_some();
        let sides = [
            (payer.filter(|_| is_made || creditor.is_none()), payee),
            (payee.filter(|_| is_made), payer),
            (creditor, payer),
        ];
        sides.into_iter().filter_map(|(own, other)| Some((own?, other)))
    }
}

/// The payments whose status is wanted.
#[json]
#[serde(deny_unknown_fields)]
pub struct PaymentStatusRequest {
    /// Up to 5000 instructions, as `TRANSACTION:INSTRUCTION`. The answer has every payment of each.
    pub payments: Vec<PaymentText>,
    /// Whether to answer only with those that were recalled or returned, which is much faster. On a private ledger, the
    /// others can be pending.
    #[serde(default)]
    pub only_returned: bool,
}

/// A page of payments with their statuses. It can be empty even if more pages follow.
#[json]
pub struct TrackedPaymentPage {
    /// The payments.
    pub payments: Vec<TrackedPayment>,
    /// Pass it as `after` for the next page. Absent on the last page. The answer to a request for statuses has it if it grew
    /// too long: ask again for this id and those that follow it in the request.
    pub next: Option<String>,
    /// Set if this node lacks history that the answer needs: payments, returns and recalls up to this height may be missing.
    pub missing_through: Option<Whole>,
}
