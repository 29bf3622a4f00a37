//! Whether the key of a payment is new, was used for the same payment, or was used for another one.

use super::order_keys::{details_of, differences, differing, known_order, paid_order, spellings};
use crate::Service;
use crate::failure::Failure;
use crate::history::bookings::BookingReader;
use crate::statuses::outstanding::known;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{KeyCheck, KeyChecksAnswer, KeyStatus, KnownPayment};
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::text::DigestText;
use syndic_ledger::{is_repeat, standing_order_of};
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::hold::{self, HoldId};
use syndic_types::families::payment_order::{self, Dates, Details, OrderKind, dates_digest, remittance_digest};
use syndic_types::families::standing_order::{StandingOrderId, Terms};
use syndic_types::families::{idempotency, payout};
use syndic_types::instruction::{Instruction, Order, PaymentId};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::payment_record::Payment;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// A hold that has ended is remembered for at least so many milliseconds.
const HOLD_RETENTION_MIN: u64 = 2 * 60 * 60 * 1000;

/// A key with the details of its payment.
pub enum Question {
    Order { kind: OrderKind, owner: AccountId, order: Order, details: Details },
    StandingOrder { id: StandingOrderId, terms: Terms, dates: Dates },
    Hold { id: HoldId, details: Details },
    IdempotencyKey { claim: idempotency::Instruction, instructions: Vec<Instruction> },
}

fn result(status: KeyStatus, transaction: Option<TransactionId>) -> KeyCheck {
    KeyCheck {
        status,
        differs: Vec::new(),
        transaction: transaction.map(|id| DigestText(id.0)),
        height: None,
        first: None,
        spellings: Vec::new(),
        has_more_spellings: None,
    }
}

fn compared(differs: Vec<String>, transaction: Option<TransactionId>) -> KeyCheck {
    let status = if differs.is_empty() { KeyStatus::Same } else { KeyStatus::Different };
    KeyCheck { differs, ..result(status, transaction) }
}

/// The orders in a payer's stored files and approval requests that have not run.
type PendingLines = BTreeMap<Order, (KnownPayment, Details)>;

struct Checker<'a> {
    service: &'a Service,
    snapshot: &'a StateSnapshot<'a>,
    now: Timestamp,
    /// By the owner, and whether the orders are collections.
    pending: BTreeMap<(AccountId, bool), PendingLines>,
}

impl Service {
    /// Answers questions from one snapshot of the state.
    pub fn check_keys(&self, questions: &[Question], with_spellings: bool) -> Result<KeyChecksAnswer, Failure> {
        let snapshot = self.shared.store.snapshot()?;
        let now = snapshot.head().timestamp;
        let mut checker = Checker { service: self, snapshot: &snapshot, now, pending: BTreeMap::new() };
        let mut checks = Vec::with_capacity(questions.len());
        let mut old_keys = Vec::new();
        for (index, question) in questions.iter().enumerate() {
            let named = |failure| if questions.len() > 1 { super::checks::of_key(index, failure) } else { failure };
            let (mut check, old_payment) = checker.check(question).map_err(named)?;
            if let Some(DigestText(id)) = check.transaction
                && let Some(at) = self.shared.store.transaction_location(&TransactionId(id))?
            {
                check.height = Some(Whole(at.height.get()));
                old_keys.extend(old_payment.map(|payment| ((at.height, at.position), index, payment)));
            }
            if with_spellings && let Question::Order { kind, owner, order, .. } = question {
                let (found, has_more) = spellings(&snapshot, *owner, *kind, order)?;
                check.spellings = found;
                check.has_more_spellings = has_more.then_some(true);
            }
            checks.push(check);
        }
        // In the order of the history, so that each block and each transaction is read once.
        old_keys.sort_unstable();
        let mut reader = BookingReader::new(self);
        for group in old_keys.chunk_by(|one, next| one.0 == next.0) {
            let Some((place, ..)) = group.first() else { continue };
            let Some((payments, time)) = payments_at(&mut reader, *place)? else { continue };
            for (_, index, id) in group {
                if let Some(Question::Order { kind, owner, order, details }) = questions.get(*index)
                    && let Some(check) = checks.get_mut(*index)
                    && let Some(payment) = payments.iter().find(|payment| payment.id.instruction == *id)
                    && let Some(paid) = details_of(payment, *kind)
                {
                    let KeyCheck { status, differs, .. } = compared(differences(order, details, &paid), None);
                    check.status = status;
                    check.differs = differs;
                    check.first = Some(known_order(*owner, order, &paid, *id, Some(time)));
                }
            }
        }
        Ok(KeyChecksAnswer { height: Whole(snapshot.head().height.get()), checks })
    }
}

/// The payments of a transaction and their time; none if this node lacks its block or its content.
fn payments_at(
    reader: &mut BookingReader<'_>,
    place: (Height, u32),
) -> Result<Option<(Vec<Payment>, Timestamp)>, Failure> {
    match reader.at(place, |_| true, |posted| Some((posted.payments()?, posted.block.timestamp))) {
        Err(failure) if failure.0.code == ProblemKind::NotFound => Ok(None),
        found => Ok(found?.flatten()),
    }
}

impl Checker<'_> {
    /// The answer that the state gives, and the payment of an order key whose details only the history has.
    fn check(&mut self, question: &Question) -> Result<(KeyCheck, Option<PaymentId>), Failure> {
        let check = match question {
            Question::Order { kind, owner, order, details } => match paid_order(self.snapshot, *owner, *kind, order)? {
                Some(used) => {
                    let transaction = Some(used.payment.transaction);
                    let Some(paid) = used.paid else {
                        return Ok((result(KeyStatus::DetailsUnknown, transaction), Some(used.payment)));
                    };
                    let first = Some(known_order(*owner, order, &paid.details, paid.payment, Some(paid.time)));
                    Some(KeyCheck { first, ..compared(differences(order, details, &paid.details), transaction) })
                }
                None => self.pending_order(*owner, *kind, order, details)?,
            },
            Question::StandingOrder { id, terms, dates } => self.standing_order(id, terms, dates)?,
            Question::Hold { id, details } => self.hold(id, details)?,
            Question::IdempotencyKey { claim, instructions } => {
                self.service.use_of(self.snapshot, claim)?.map(|first| {
                    let is_same = is_repeat(&first, instructions)
                        || self.service.is_same_request(self.snapshot, first.transaction, instructions) == Some(true);
                    compared(differing([("instructions", is_same)]), Some(first.transaction))
                })
            }
        };
        Ok((check.unwrap_or_else(|| result(KeyStatus::New, None)), None))
    }

    fn pending_order(
        &mut self,
        payer: AccountId,
        kind: OrderKind,
        order: &Order,
        wanted: &Details,
    ) -> Result<Option<KeyCheck>, Failure> {
        // Collections wait only in approval requests, never in files.
        let is_collection = kind == OrderKind::Collection;
        let lines = match self.pending.entry((payer, is_collection)) {
            Entry::Occupied(read) => read.into_mut(),
            Entry::Vacant(unread) => {
                let mut lines = PendingLines::new();
                for each in self.service.pending(self.snapshot, payer, kind)? {
                    if let (Some(mut first), Some(details), Some(order)) =
                        (known(&each), each.payment.details(), each.payment.order)
                    {
                        // This route states the kind only for a request.
                        first.kind = first.kind.filter(|_| first.approval.is_some());
                        lines.entry(order).or_insert((first, details));
                    }
                }
                unread.insert(lines)
            }
        };
        if let Some((known, details)) = lines.get(order) {
            return Ok(Some(KeyCheck {
                differs: differences(order, wanted, details),
                first: Some(known.clone()),
                ..result(KeyStatus::Pending, Some(known.payment.0.transaction))
            }));
        }
        if is_collection {
            return Ok(None);
        }
        let Some(payout::State::Claim(opened)) = self.payout(payout::Key::Claim(payer, order.digest()))? else {
            return Ok(None);
        };
        let may_be_paid = match self.payout(payout::Key::Payout(payout::PayoutId { payer, opened }))? {
            Some(payout::State::Payout(found)) if found.status == payout::Status::Open => self.now < found.header.until,
            Some(payout::State::Payout(found)) => found.status == payout::Status::Committed,
            _ => false,
        };
        Ok(may_be_paid.then(|| result(KeyStatus::Pending, Some(opened.transaction))))
    }

    fn payout(&self, key: payout::Key) -> Result<Option<payout::State>, Failure> {
        Ok(match self.snapshot.get(&StateKey::Payout(key))? {
            Some(StateValue::Payout(state)) => Some(*state),
            _ => None,
        })
    }

    /// An order that has ended keeps its reference only for dates that it may have paid.
    fn standing_order(&self, id: &StandingOrderId, terms: &Terms, dates: &Dates) -> Result<Option<KeyCheck>, Failure> {
        let compare = |first: &Terms, are_dates_same: bool| {
            let schedule = |terms: &Terms| (terms.first, terms.period, terms.utc_offset, terms.count);
            let differs = differing([
                ("counterparty", first.payee == terms.payee),
                ("asset", first.asset == terms.asset),
                ("amount", first.amount == terms.amount),
                ("remittance", first.remittance == terms.remittance),
                ("schedule", are_dates_same && schedule(first) == schedule(terms)),
            ]);
            Some(compared(differs, None))
        };
        if let Some(value) = self.snapshot.get(&StateKey::StandingOrder(id.key()))?
            && let Some((open, own_dates)) = standing_order_of(&value)
        {
            return Ok(compare(&open.terms, own_dates.iter().eq(dates.iter())));
        }
        if let Some(StateValue::PaymentOrder(state)) = self.snapshot.get(&StateKey::PaymentOrder(id.key().into()))?
            && let payment_order::State::Ended(ended) = &*state
            && self.now < ended.until
            && terms.first <= ended.last_date
        {
            return Ok(compare(&ended.terms, ended.dates == dates_digest(dates)));
        }
        Ok(None)
    }

    fn hold(&self, id: &HoldId, wanted: &Details) -> Result<Option<KeyCheck>, Failure> {
        let Some(StateValue::Hold(state)) = self.snapshot.get(&StateKey::Hold(id.key()))? else { return Ok(None) };
        let retention = self.service.shared.genesis.parameters.order_retention.max(HOLD_RETENTION_MIN);
        let is_retained = |end: Timestamp| self.now < end.saturating_add(retention);
        Ok(match &*state {
            hold::State::Hold(found) if found.status == hold::Status::Open || is_retained(found.terms.expires) => {
                let differs = differing([
                    ("asset", found.terms.asset == wanted.asset),
                    ("amount", found.total == wanted.amount),
                    ("remittance", remittance_digest(Some(found.terms.remittance.as_str())) == wanted.remittance),
                ]);
                Some(compared(differs, Some(found.transaction)))
            }
            hold::State::Fence(fence) if is_retained(fence.created) => Some(compared(vec!["released".into()], None)),
            _ => None,
        })
    }
}
