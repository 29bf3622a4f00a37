//! The queries and answers of the routes that list payouts and prove their lines.

use super::{PayoutStatus, PayoutTotal, totals_of};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, IdText, PaymentText, RemittanceText, RunText};
use syndic_api_schema_derive::json;
use syndic_types::families::payout::{self, Line, Mode, PayoutId};

/// Which payouts to list.
#[json(query)]
pub struct PayoutsQuery {
    /// The account that pays.
    pub payer: AccountText,
    /// Only those of this run.
    pub run: Option<RunText>,
    /// The `next` of the page before.
    pub after: Option<PaymentText>,
}

/// A payout.
#[json]
pub struct Payout {
    /// The instruction that opened it.
    pub payout: PaymentText,
    /// The run of its order keys.
    pub run: RunText,
    /// Its status. An open payout accepts no chunk after `until`.
    pub status: PayoutStatus,
    /// Whether no line is paid unless all are.
    pub all_or_nothing: bool,
    /// The number of lines.
    pub count: u32,
    /// How many of them were paid.
    pub paid: u32,
    /// What the lines add up to.
    pub totals: Vec<PayoutTotal>,
    /// The end of its window, in milliseconds since 1970.
    pub until: Whole,
}

impl Payout {
    /// The JSON form of a state entry.
    pub fn of(id: PayoutId, state: &payout::Payout) -> Self {
        Self {
            payout: PaymentText(id.opened),
            run: RunText(state.header.run.clone()),
            status: state.status.into(),
            all_or_nothing: state.header.mode == Mode::AllOrNothing,
            count: state.header.count,
            paid: state.paid,
            totals: totals_of(&state.header.totals),
            until: Whole(state.header.until.get()),
        }
    }
}

/// A page of payouts, in no particular order.
#[json]
pub struct PayoutPage {
    /// The payouts.
    pub payouts: Vec<Payout>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<PaymentText>,
}

/// The line to prove.
#[json(query)]
pub struct LineProofQuery {
    /// The transaction that paid or refused the line, a colon, and the line's instruction index.
    pub payment: PaymentText,
    /// The epoch of the validator set that the verifier trusts. Defaults to the genesis epoch.
    pub since: Option<String>,
}

/// A line of a payout, as a proof has it.
#[json]
pub struct ProvenLine {
    /// The transaction that ran it, and its instruction index.
    pub payment: PaymentText,
    /// When, in milliseconds since 1970.
    pub time: Whole,
    /// Whether it was paid.
    pub is_paid: bool,
    /// The account that pays.
    pub payer: AccountText,
    /// The account that is paid.
    pub payee: AccountText,
    /// The asset.
    pub asset: AssetText,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The run of the order key.
    pub run: RunText,
    /// The order id.
    pub order: IdText,
    /// The payer's reference.
    pub end_to_end_id: Option<IdText>,
    /// The text for the payee.
    pub remittance: Option<RemittanceText>,
}

impl ProvenLine {
    /// A line, counted from 0, of a chunk that was run.
    pub(crate) fn of(line: &Line, place: u32, done: &payout::Done) -> Self {
        let instruction = u8::try_from(place.saturating_add(1)).unwrap_or(u8::MAX);
        Self {
            payment: PaymentText(syndic_types::instruction::PaymentId { transaction: done.transaction, instruction }),
            time: Whole(done.time.get()),
            is_paid: done.is_paid(place),
            payer: AccountText(line.payer),
            payee: AccountText(line.payee),
            asset: AssetText(line.asset),
            amount: Whole(line.amount.get()),
            run: RunText(line.order.run.clone()),
            order: IdText(line.order.id.clone()),
            end_to_end_id: line.end_to_end_id.clone().map(IdText),
            remittance: line.remittance.clone().map(RemittanceText),
        }
    }
}
