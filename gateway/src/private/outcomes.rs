//! The outcomes of outgoing payments: booking them, and reading them back.
//!
//! An outcome's first payment leaves the proxy account. It goes to the position account exactly if the line was settled.
//! [`BookedOutcome`] writes and reads its text. The outcome of points that have all expired is a record instead.

use super::PrivateBooks;
use super::booking::{Entry, Money, fitted, note_parked};
use super::history::Credit;
use super::ledger::fact;
use super::notices::refusal;
use super::retail::is_collection;
use crate::books::{Closing, Mark, Outcome, Outgoing, Tracked, is_temporary};
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use syndic_client::api::booked::{BookedOutcome, outcome_key};
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::payment_record::{PaymentRecord, PaymentRecordKind};
use syndic_client::interbank::{LineKind, Reason, Uetr};
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{Actor, DocumentHash, Instruction};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

/// The outcomes that are kept in memory. When there are more, all are dropped and read again on demand.
const KNOWN_MAX: usize = 200_000;

/// An outcome as the ledger has it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Concluded {
    pub(super) outcome: Outcome,
    shared_transaction: Option<TransactionId>,
    /// The payment, if it was settled.
    pub(super) settled: Option<OutboundId>,
}

/// The outcome of every payment in an asset that does not travel.
const NOT_A_CURRENCY: Concluded =
    Concluded { outcome: Outcome::Returned(Reason::AM03), shared_transaction: None, settled: None };

/// Outcomes by the UETR that derives from the payment's id. They are final.
#[derive(Default)]
pub(super) struct Known(Mutex<BTreeMap<Uetr, Concluded>>);

impl Known {
    fn all(&self) -> MutexGuard<'_, BTreeMap<Uetr, Concluded>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn insert(&self, uetr: Uetr, concluded: Concluded) {
        let mut all = self.all();
        if all.len() >= KNOWN_MAX {
            all.clear();
        }
        all.insert(uetr, concluded);
    }
}

fn expiry_of(payment: Uetr) -> DocumentHash {
    fact(&format!("expired {payment}"))
}

struct Conclusion {
    payment: Uetr,
    concluded: Concluded,
    ways: Vec<Vec<Instruction>>,
    /// The index of the way that leaves the amount in suspense.
    parks_at: Option<usize>,
    is_foreign_asset: bool,
}

impl Entry for Conclusion {
    fn key(&self) -> String {
        outcome_key(self.payment)
    }

    fn ways(&self, _: Reason) -> Vec<Vec<Instruction>> {
        self.ways.clone()
    }

    /// Points may have expired, and an asset may be paused. A proxy account may be frozen. None of that must hold up a
    /// channel, so the booking is deferred.
    fn may_stay_unbooked(&self, code: &str) -> bool {
        self.is_foreign_asset || matches!(code, "account_frozen" | "holding_frozen")
    }
}

fn id_of(outgoing: &Outgoing) -> Result<OutboundId, Fault> {
    outgoing.id.ok_or_else(|| Fault::stopped(format!("line {} is not from the private ledger", outgoing.line.uetr)))
}

impl PrivateBooks {
    pub(super) async fn book_outcomes(
        &self,
        closing: &Closing,
        outcomes: &[(Outgoing, Outcome)],
    ) -> Result<Mark, Fault> {
        let mut returned = BTreeSet::new();
        for (outgoing, _) in outcomes.iter().filter(|(_, outcome)| *outcome != Outcome::Settled) {
            returned.insert(id_of(outgoing)?.0.instruction.transaction);
        }
        let (chain, records) = (self.ledger.chain().await?, self.payments_of(returned).await?);
        let mut entries = Vec::new();
        for (outgoing, outcome) in outcomes {
            let id = id_of(outgoing)?;
            let payment = Uetr::of_payment(chain, id.0);
            entries.push(match (*outcome, records.get(&id)) {
                (Outcome::Settled, _) => {
                    self.settlement(closing.channel.currency, closing.transaction, payment, id, outgoing)
                }
                (Outcome::Returned(reason), Some(record)) => {
                    self.refund(Some(closing.transaction), payment, record, outgoing, reason)
                }
                (Outcome::Returned(_), None) => {
                    return Err(Fault::stopped(format!("the private ledger's node lacks payment {id}")));
                }
            });
        }
        let (booked, mark) = self.book(&entries).await?;
        let mut earlier = Vec::new();
        for ((entry, booked), (outgoing, outcome)) in entries.iter().zip(booked).zip(outcomes) {
            let Some(booked) = booked else {
                if !entry.is_foreign_asset {
                    self.record_outcome(entry.payment, *outcome, closing.transaction).await?;
                }
                self.defer(outgoing.mark.position).await?;
                continue;
            };
            if booked.way.is_none() {
                earlier.push(entry);
                continue;
            }
            if booked.way == entry.parks_at {
                note_parked("outgoing", entry.payment);
            }
            self.outcomes.insert(entry.payment, entry.concluded);
        }
        self.check_earlier(&earlier).await?;
        Ok(mark)
    }

    /// Tries a deferred return again, and says whether the payment now has its outcome.
    pub(super) async fn return_again(
        &self,
        payment: Uetr,
        record: &PaymentRecord,
        outgoing: &Outgoing,
    ) -> Result<bool, Fault> {
        let (mut entry, proxy) =
            (self.refund(None, payment, record, outgoing, Reason::AM03), outgoing.line.payee.account);
        let accounts = self.ledger.accounts(&[proxy], Some(record.asset.0)).await?;
        if let Some(left) = accounts.get(&proxy).map(|own| own.available).filter(|left| *left < record.amount.0) {
            let (by, topic) = (Actor::Account(self.position), fitted("expired before it could be returned"));
            let mut way = vec![Instruction::RecordPut { by, document: expiry_of(payment), topic, supersedes: None }];
            // The rest may be another payer's, so a person decides.
            let (rest, text) = (Money(record.asset.0, Amount::new(left)), BookedOutcome::PartlyExpired.text());
            way.extend((left > 0).then(|| rest.transfer(proxy, self.suspense, &payment.to_string(), &text)));
            (entry.ways, entry.parks_at) = (vec![way], (left > 0).then_some(0));
        }
        self.book_deferred(&entry).await
    }

    /// Tries again to book the recorded outcome of a payment in a currency, and says whether it is now booked.
    pub(super) async fn conclude_again(
        &self,
        payment: Uetr,
        record: &PaymentRecord,
        outgoing: &Outgoing,
    ) -> Result<bool, Fault> {
        let entry = match self.recorded_outcome(payment).await? {
            None => return Ok(false),
            Some((Outcome::Settled, shared)) => {
                self.settlement(record.asset.0, shared, payment, id_of(outgoing)?, outgoing)
            }
            Some((Outcome::Returned(reason), shared)) => self.refund(Some(shared), payment, record, outgoing, reason),
        };
        self.book_deferred(&entry).await
    }

    async fn book_deferred(&self, entry: &Conclusion) -> Result<bool, Fault> {
        let booked = self.book(std::slice::from_ref(entry)).await?.0.pop().flatten();
        if booked.is_some_and(|booked| booked.way.is_some() && booked.way == entry.parks_at) {
            note_parked("outgoing", entry.payment);
        }
        Ok(booked.is_some())
    }

    /// Stops if a payment was booked as settled and is now returned, or the reverse.
    async fn check_earlier(&self, entries: &[&Conclusion]) -> Result<(), Fault> {
        let payments: Vec<Uetr> = entries.iter().map(|entry| entry.payment).collect();
        let found = self.concluded(&payments).await?;
        for Conclusion { payment, concluded: now, .. } in entries {
            let lagging =
                || Fault::unavailable(format!("the private ledger does not show the outcome of {payment} yet"));
            let first = found.get(payment).ok_or_else(lagging)?;
            if first.settled != now.settled {
                return Err(Fault::stopped(format!(
                    "payment {payment} was booked as {:?}, but the shared ledger has it as {:?}",
                    first.outcome, now.outcome
                )));
            }
        }
        Ok(())
    }

    fn settlement(
        &self,
        currency: AssetCode,
        shared_transaction: TransactionId,
        payment: Uetr,
        id: OutboundId,
        outgoing: &Outgoing,
    ) -> Conclusion {
        let line = &outgoing.line;
        let (money, text) =
            (Money(currency, line.amount), BookedOutcome::Settled { payment: id, shared: shared_transaction }.text());
        Conclusion {
            payment,
            concluded: Concluded {
                outcome: Outcome::Settled,
                shared_transaction: Some(shared_transaction),
                settled: Some(id),
            },
            ways: vec![vec![money.transfer(line.payee.account, self.position, &line.uetr.to_string(), &text)]],
            parks_at: None,
            is_foreign_asset: false,
        }
    }

    fn refund(
        &self,
        closed_by: Option<TransactionId>,
        payment: Uetr,
        record: &PaymentRecord,
        outgoing: &Outgoing,
        reason: Reason,
    ) -> Conclusion {
        let (line, is_foreign_asset) = (&outgoing.line, outgoing.line.amount.is_zero());
        let (reason, shared_transaction) = if is_foreign_asset { (Reason::AM03, None) } else { (reason, closed_by) };
        let refunded = |owner| BookedOutcome::Refunded { reason, owner, shared: shared_transaction };
        let (money, proxy) = (Money(record.asset.0, Amount::new(record.amount.0)), line.payee.account);
        let (uetr, text) = (line.uetr.to_string(), refunded(None).text_without_code());
        let payer = record.originator.as_ref().map(|payer| payer.0).filter(|payer| *payer != self.suspense);
        let park = money.transfer(proxy, self.suspense, &uetr, &refunded(payer).text());
        let mut ways = Vec::new();
        if let Some(payer) = payer {
            ways.extend(money.give_back(record, 1, reason, &text).map(|back| vec![back]));
            // The return of a direct debit is refused if the payer has already taken it back from the creditor.
            if record.kind != PaymentRecordKind::DirectDebit {
                ways.push(vec![money.transfer(proxy, payer, &uetr, &refunded(None).text())]);
            }
        } else if matches!(line.kind, LineKind::Return { .. }) && is_temporary(reason) {
            let order = record.remittance.as_deref().unwrap_or_default();
            ways.push(vec![park.clone(), money.transfer(self.suspense, proxy, line.end_to_end_id.as_str(), order)]);
        }
        let parks_at = Some(ways.len());
        ways.push(vec![park]);
        // The creditor waits for an answer to its pull, unless its request has ended.
        if let Some(pull) = line.details.answers.filter(|_| is_collection(record) && reason != Reason::TM01) {
            // The bank's lack of liquidity must not be taken for the customer's.
            let code = if reason == Reason::AM04 { Reason::MS03 } else { reason };
            let answer = refusal((self.suspense, proxy, record.asset.0), pull, code, &line.payer.account.to_string());
            for way in &mut ways {
                way.push(answer.clone());
            }
        }
        let concluded = Concluded { outcome: Outcome::Returned(reason), shared_transaction, settled: None };
        Conclusion { payment, concluded, ways, parks_at, is_foreign_asset }
    }

    /// The outcomes of those of some payments that have one.
    pub(super) async fn concluded(&self, payments: &[Uetr]) -> Result<BTreeMap<Uetr, Concluded>, Fault> {
        let (mut found, mut unknown) = (BTreeMap::new(), Vec::new());
        for payment in payments {
            let known = self.outcomes.all().get(payment).copied();
            if let Some(concluded) = known {
                found.insert(*payment, concluded);
            } else {
                unknown.push(*payment);
            }
        }
        let keys: Vec<String> = unknown.iter().copied().map(outcome_key).collect();
        let claims = self.ledger.claims(self.position, &keys).await?;
        let transactions: BTreeSet<TransactionId> = claims.iter().flatten().copied().collect();
        let mut first_payments = BTreeMap::new();
        for (id, record) in self.payments_of(transactions).await? {
            first_payments.entry(id.0.instruction.transaction).or_insert(record);
        }
        for (payment, claim) in unknown.into_iter().zip(claims) {
            let Some(transaction) = claim else { continue };
            let mut concluded = first_payments.get(&transaction).and_then(|record| self.read_outcome(record));
            if concluded.is_none() {
                let expiry = self.ledger.record(Actor::Account(self.position), expiry_of(payment)).await?;
                concluded = expiry.map(|_| NOT_A_CURRENCY);
            }
            let unreadable =
                || Fault::unavailable(format!("the private ledger's node lacks the booking {transaction}"));
            let concluded = concluded.ok_or_else(unreadable)?;
            self.outcomes.insert(payment, concluded);
            found.insert(payment, concluded);
        }
        Ok(found)
    }

    fn read_outcome(&self, record: &PaymentRecord) -> Option<Concluded> {
        Some(match BookedOutcome::read(self.membership.bank, record)? {
            BookedOutcome::Settled { payment, shared } => {
                Concluded { outcome: Outcome::Settled, shared_transaction: Some(shared), settled: Some(payment) }
            }
            BookedOutcome::Refunded { reason, shared, .. } => {
                Concluded { outcome: Outcome::Returned(reason), shared_transaction: shared, settled: None }
            }
            BookedOutcome::PartlyExpired => NOT_A_CURRENCY,
        })
    }

    /// The outgoing payments with these ids, and their outcomes.
    pub(super) async fn track(&self, ids: &[OutboundId]) -> Result<Vec<Tracked>, Fault> {
        let mut credits: BTreeMap<OutboundId, Arc<Credit>> =
            ids.iter().filter_map(|id| Some((*id, self.recent.find(*id)?))).collect();
        let others: BTreeSet<OutboundId> = ids.iter().copied().filter(|id| !credits.contains_key(id)).collect();
        if !others.is_empty() {
            let transactions: BTreeSet<TransactionId> = others.iter().map(|id| id.0.instruction.transaction).collect();
            let mut records = self.payments_of(transactions).await?;
            records.retain(|id, _| others.contains(id));
            let found = self.credits_of(records.into_values().collect()).await?;
            credits.extend(found.into_iter().map(|credit| (credit.id, credit)));
        }
        let chain = self.ledger.chain().await?;
        let payments: Vec<Uetr> = credits.keys().map(|id| Uetr::of_payment(chain, id.0)).collect();
        let (concluded, retention) = (self.concluded(&payments).await?, self.ledger.retention().await?);
        let tracked = |id: &OutboundId| {
            let Credit { asset, amount, outgoing, .. } = &**credits.get(id)?;
            let outcome =
                concluded.get(&Uetr::of_payment(chain, id.0)).map(|own| (own.outcome, own.shared_transaction));
            // A forgotten outcome must not look like a pending payment.
            if outcome.is_none() && self.ledger.now().since(outgoing.time) >= retention {
                return None;
            }
            let mut payment = outgoing.clone();
            payment.line.amount = *amount;
            Some(Tracked { id: *id, asset: *asset, payment, outcome })
        };
        Ok(ids.iter().filter_map(tracked).collect())
    }
}
