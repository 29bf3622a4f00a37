//! Booking a line exactly once.
//!
//! A line has several ways to be booked, such as to its payee or to suspense. Each is a transaction that claims the same
//! idempotency key, so at most one is applied, whichever gateway tries which, and however often.

use super::PrivateBooks;
use super::history::mark_after;
use super::ledger::{Location, Verdict};
use crate::books::{Closing, Mark};
use crate::fault::Fault;
use prometheus::IntCounter;
use std::sync::LazyLock;
use syndic_client::api::payment_record::PaymentRecord;
use syndic_client::interbank::{Reason, Uetr};
use syndic_client::time_text::utc;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{TEXT_CHARACTERS_MAX, Text};
use syndic_types::families::idempotency;
use syndic_types::families::payment_return::{self, Action};
use syndic_types::instruction::{Actor, Instruction, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

static PARKED: LazyLock<Option<IntCounter>> = LazyLock::new(|| {
    let help = "Payments that this gateway parked in the suspense account.";
    prometheus::register_int_counter!("syndic_gateway_suspense_total", help).ok()
});

pub(super) fn register_metrics() {
    LazyLock::force(&PARKED);
}

/// Tells the operator about a payment that needs a decision.
pub(super) fn note_parked(direction: &str, payment: Uetr) {
    tracing::warn!("{direction} payment {payment} could not be delivered and is parked in suspense");
    PARKED.iter().for_each(IntCounter::inc);
}

/// A line to be booked.
pub(super) trait Entry: Sync {
    /// Its idempotency key.
    fn key(&self) -> String;

    /// The ways to book it, best first. `refused` says why the first one failed, once it has.
    fn ways(&self, refused: Reason) -> Vec<Vec<Instruction>>;

    /// Changes the way that was refused with this code, if that can help, and says whether to try it again.
    fn amend(&self, _code: &str) -> bool {
        false
    }

    /// Whether the gateway may go on although no way works, given the code of the last refusal.
    fn may_stay_unbooked(&self, _code: &str) -> bool {
        false
    }
}

/// The transaction that has an entry's key.
#[derive(Debug, Clone, Copy)]
pub(super) struct Booked {
    pub(super) transaction: TransactionId,
    /// The index of the way, if this call booked it.
    pub(super) way: Option<usize>,
}

/// An amount of an asset, which the bookings of one line move.
#[derive(Debug, Clone, Copy)]
pub(super) struct Money(pub(super) AssetCode, pub(super) Amount);

impl Money {
    /// A transfer. An empty text is left out.
    pub(super) fn transfer(self, from: AccountId, to: AccountId, reference: &str, remittance: &str) -> Instruction {
        Instruction::Transfer(Transfer {
            from,
            to,
            asset: self.0,
            amount: TransferAmount::Exact(self.1),
            order: None,
            end_to_end_id: (!reference.is_empty()).then(|| fitted(reference)),
            remittance: (!remittance.is_empty()).then(|| fitted(remittance)),
            refundable_until: None,
        })
    }

    /// The return of a payment with this number; none if it cannot be returned.
    pub(super) fn give_back(
        self,
        payment: &PaymentRecord,
        sequence: u32,
        code: Reason,
        reason: &str,
    ) -> Option<Instruction> {
        let (original, part, amount) = (payment.original()?, payment.record_id()?.part, self.1);
        let action = if payment.is_repeat {
            Action::ReturnPart { part, amount, sequence }
        } else {
            Action::Return { amount, sequence }
        };
        let instruction =
            payment_return::Instruction { original, action, code: fitted(code.as_str()), reason: fitted(reason) };
        Some(instruction.into())
    }
}

/// As much of a text as a field of the ledger holds.
pub(super) fn fitted<const MAX: usize>(text: &str) -> Text<MAX> {
    let mut fitting = String::new();
    for character in text.chars().filter(|character| !character.is_control()).take(TEXT_CHARACTERS_MAX) {
        if fitting.len() + character.len_utf8() > MAX {
            break;
        }
        fitting.push(character);
    }
    Text::try_from(fitting).unwrap_or_default()
}

/// Why a customer cannot be credited, given the ledger's refusal.
pub(super) fn reason_of(code: &str) -> Reason {
    match code {
        "no_account" => Reason::AC01,
        "account_closed" => Reason::AC04,
        "account_frozen" | "holding_frozen" => Reason::AC06,
        "request_paid" => Reason::AM05,
        "request_over" | "no_request" => Reason::TM01,
        _ => Reason::AG01,
    }
}

/// Whether a refusal is the bank's to resolve. Another way would then turn a delay into a return.
fn must_wait(code: &str, entry: &impl Entry) -> bool {
    code == "state_full" || (matches!(code, "short" | "asset_paused") && !entry.may_stay_unbooked(code))
}

impl PrivateBooks {
    /// Stops if the ledger may forget a closing's idempotency keys, or has done so.
    pub(super) async fn check_age(&self, closing: &Closing) -> Result<(), Fault> {
        // Half leaves room for the differences between three clocks, and for a transaction's time in flight.
        let limit = self.ledger.retention().await? / 2;
        if self.ledger.now().since(closing.time) <= limit {
            return Ok(());
        }
        Err(Fault::stopped(format!(
            "transaction {} closed a bundle at {}, more than half the private ledger's `order_retention` ago: the ledger \
             may no longer show whether its payments were booked",
            closing.transaction,
            utc(closing.time)
        )))
    }

    /// Books entries, each in the first way that the ledger takes. The mark covers their transactions.
    pub(super) async fn book(&self, entries: &[impl Entry]) -> Result<(Vec<Option<Booked>>, Mark), Fault> {
        let mut booked: Vec<Option<Booked>> = vec![None; entries.len()];
        let mut open: Vec<(usize, Reason, usize)> = (0..entries.len()).map(|index| (index, Reason::MS03, 0)).collect();
        let mut reported: Vec<Location> = Vec::new();
        while !open.is_empty() {
            let mut transactions = Vec::new();
            for (index, refused, way) in &open {
                transactions.extend(entries.get(*index).and_then(|entry| self.transaction_for(entry, *refused, *way)));
            }
            let verdicts = self.ledger.submit(transactions).await?;
            if verdicts.len() != open.len() {
                return Err(Fault::stopped("a line has no way to be booked on the private ledger"));
            }
            for ((index, refused, way), verdict) in std::mem::take(&mut open).into_iter().zip(verdicts) {
                let (Some(entry), Some(result)) = (entries.get(index), booked.get_mut(index)) else { continue };
                match verdict {
                    Verdict::Applied(transaction, location) => {
                        *result = Some(Booked { transaction, way: Some(way) });
                        reported.extend(location);
                    }
                    Verdict::Claimed(transaction) => *result = Some(Booked { transaction, way: None }),
                    Verdict::Refused { code, .. } if entry.amend(&code) => open.push((index, refused, way)),
                    Verdict::Refused { code, message } => {
                        let refused = if way == 0 || refused == Reason::AG01 { reason_of(&code) } else { refused };
                        let report = format!("the private ledger refused the booking `{}`: {message}", entry.key());
                        let has_another_way = entry.ways(refused).len() > way + 1;
                        if must_wait(&code, entry) || !(has_another_way || entry.may_stay_unbooked(&code)) {
                            return Err(Fault::Unavailable(report));
                        } else if has_another_way {
                            open.push((index, refused, way + 1));
                        } else {
                            tracing::warn!("{report}; it is tried again later");
                        }
                    }
                }
            }
        }
        let transactions: Vec<TransactionId> = booked.iter().flatten().map(|each| each.transaction).collect();
        // One block's digest covers all its transactions. Several blocks are read again, to show that one history has them all.
        let is_one_block = reported.len() == transactions.len()
            && reported.iter().all(|at| Some(at.block) == reported.first().map(|first| first.block));
        let locations =
            if is_one_block { reported } else { self.ledger.locate(&transactions).await?.into_values().collect() };
        let mark = match locations.into_iter().max_by_key(|at| at.height) {
            Some(last) => mark_after(last.height, last.block),
            None => self.refresh().await?,
        };
        Ok((booked, mark))
    }

    fn transaction_for(&self, entry: &impl Entry, refused: Reason, way: usize) -> Option<Vec<Instruction>> {
        let claim =
            idempotency::Instruction::Claim { by: Actor::Account(self.position), key: entry.key().parse().ok()? };
        Some(std::iter::once(Instruction::from(claim)).chain(entry.ways(refused).into_iter().nth(way)?).collect())
    }
}
