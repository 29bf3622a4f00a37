//! The terms of the search index by which fee mandates and the payments of bills are found.

use crate::history::bookings::Posted;
use crate::history::terms::term;
use crate::statuses::incidents::creditor_of;
use syndic_api_schema::fees::{MANDATE_PREFIX, SET_OFF_PREFIX, read_bill_order};
use syndic_storage::Term;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::families::mandate::{Change, Event, MandateId};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;
use syndic_types::payment_record::{Payment, PaymentKind};
use syndic_types::receipt::{EventKind, Receipt};
use syndic_types::time_text::parse_utc;

/// The shop, the fee account and the asset.
pub(super) type Parties = (AccountId, AccountId, AssetCode);

/// A payment with a bill's order key, which the fee account signed.
pub(super) struct BillPayment {
    pub(super) parties: Parties,
    pub(super) day: u64,
    /// For a set-off, the first day that it settles.
    pub(super) since: Option<u64>,
    pub(super) is_credit: bool,
    pub(super) amount: u64,
    pub(super) id: PaymentId,
    pub(super) time: Timestamp,
}

impl BillPayment {
    /// Those of a transaction; none if this node lacks its content.
    pub(super) fn all_of(posted: &Posted<'_>) -> Option<Vec<Self>> {
        Some(posted.payments()?.iter().filter_map(|payment| Self::of(posted, payment)).collect())
    }

    pub(super) fn sets_off(&self, day: u64) -> bool {
        self.since.is_some_and(|since| (since..=self.day).contains(&day))
    }

    fn of(posted: &Posted<'_>, payment: &Payment) -> Option<Self> {
        let payer = payment.originator?;
        let payee = payment.beneficiary?;
        let id = payment.id.instruction;
        let (shop, bank) = match payment.kind {
            PaymentKind::Transfer | PaymentKind::Payout => (payee, payer),
            // Not the payee: any creditor can collect for the fee account, under keys of its own.
            PaymentKind::DirectDebit => (payer, creditor_of(posted.instructions?.get(usize::from(id.instruction))?)?),
            _ => return None,
        };
        let date = read_bill_order(payment.references.order.as_ref()?, shop, payment.asset)?;
        let since =
            payment.references.end_to_end_id.as_deref().and_then(|id| parse_utc(id.strip_prefix(SET_OFF_PREFIX)?));
        Some(Self {
            parties: (shop, bank, payment.asset),
            day: parse_utc(date)?.get() / DAY,
            since: since.map(|time| time.get() / DAY),
            is_credit: shop == payee,
            amount: payment.amount.get(),
            id,
            time: posted.block.timestamp,
        })
    }
}

/// The transactions that pay the bill of a day, or of any.
pub(super) fn bill_term(parties: Parties, day: Option<u64>) -> Term {
    term((40u8, parties, day))
}

/// The transactions that settle several bills with one payment.
pub(super) fn set_off_term(parties: Parties) -> Term {
    term((42u8, parties))
}

/// The transactions that grant or end a fee mandate.
pub(super) fn mandate_term(shop: AccountId, fee_account: AccountId) -> Term {
    term((41u8, shop, fee_account))
}

pub(super) fn is_for_fees(id: &MandateId) -> bool {
    id.reference.as_str().starts_with(MANDATE_PREFIX)
}

pub(crate) fn of_payment(posted: &Posted<'_>, payment: &Payment) -> Option<Vec<Term>> {
    let paid = BillPayment::of(posted, payment)?;
    let terms = [None, Some(paid.day)].map(|day| bill_term(paid.parties, day));
    Some(terms.into_iter().chain(paid.since.map(|_| set_off_term(paid.parties))).collect())
}

pub(crate) fn of_mandates(receipt: &Receipt) -> impl Iterator<Item = Term> + '_ {
    receipt.events.iter().filter_map(|event| match &event.kind {
        EventKind::Mandate(Event { mandate, change: Change::Granted | Change::Revoked }) if is_for_fees(mandate) => {
            Some(mandate_term(mandate.payer, mandate.creditor))
        }
        _ => None,
    })
}
