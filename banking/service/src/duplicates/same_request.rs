//! Whether two transactions under one idempotency key are the same request.
//!
//! The ledger keeps only a digest, so it reports a conflict if another client or a later attempt builds other instructions
//! for the same request. The node compares them with the first transaction, under every protocol. This changes only the reason
//! that is given for a refusal, never what is applied.

use crate::Service;
use crate::history::content::BatchReader;
use syndic_ledger::{is_repeat, is_repeat_with_moved_key};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::families::idempotency::{self, fingerprint, task_order};
use syndic_types::families::payment_return::{self, Action as Returning};
use syndic_types::families::{approvals, hold, mandate, restricted_key, sealed};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::instruction::{Instruction, Order};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// By how many milliseconds two lifetimes may differ, because clocks differ and transactions take time.
const TOLERANCE: u64 = 30_000;
/// How long the transactions of tasks and, by default, of commands are valid, in milliseconds.
const USUAL_VALIDITY: u64 = 300_000;

/// A transaction's instructions, apart from its key.
struct Request {
    claim: Option<idempotency::Instruction>,
    fingerprint: Option<Digest>,
    body: Vec<Instruction>,
    /// Whether the reason of a return or a recall is in a sealed note, which `body` leaves out.
    has_sealed_words: bool,
}

impl Request {
    /// None if it has several keys, other than a task's key and fingerprint.
    fn of(instructions: &[Instruction]) -> Option<Self> {
        let mut request = Self { claim: None, fingerprint: None, body: Vec::new(), has_sealed_words: false };
        for (place, instruction) in Identity::strip(instructions).iter().enumerate() {
            match instruction {
                Instruction::Idempotency(claim) if request.claim.is_none() => request.claim = Some((**claim).clone()),
                Instruction::Idempotency(claim) => {
                    request.fingerprint = Some(claim.text().as_str().parse::<Digest>().ok().filter(|_| place == 1)?);
                }
                Instruction::Approvals(own) if matches!(**own, approvals::Instruction::Execute { .. }) => {}
                Instruction::Sealed(own)
                    if matches!(**own, sealed::Instruction::Attach { payer, payee, .. } if payer == payee)
                        && request.body.last().is_some_and(takes_words) =>
                {
                    request.has_sealed_words = true;
                }
                other => request.body.push(other.clone()),
            }
        }
        (!request.body.is_empty()).then_some(request)
    }

    /// Whether this is the order key that a task derives from the request's key.
    fn has_task_order(&self, order: &Order) -> bool {
        self.claim.as_ref().and_then(|claim| claim.undated_text()).is_some_and(|key| task_order(key) == *order)
    }

    /// Whether its fingerprint is that of a task that returns all that is left of a payment.
    fn returns_rest(&self, instruction: &payment_return::Instruction) -> bool {
        let Some(claim) = self.claim.clone() else { return false };
        let mut open = instruction.clone();
        (open.original.end_to_end_id, open.action) = (None, numbered(open.action, Amount::ZERO, 0));
        self.fingerprint == Some(fingerprint(vec![Instruction::from(claim), open.into()]))
    }
}

fn takes_words(instruction: &Instruction) -> bool {
    match instruction {
        Instruction::Direct(own) => matches!(**own, syndic_types::families::direct::Instruction::Refuse { .. }),
        other => matches!(other, Instruction::PaymentReturn(_)),
    }
}

const fn numbered(action: Returning, amount: Amount, sequence: u32) -> Returning {
    match action {
        Returning::Return { .. } => Returning::Return { amount, sequence },
        Returning::ReturnPart { part, .. } => Returning::ReturnPart { part, amount, sequence },
        Returning::Recall => action,
    }
}

struct Comparison<'a> {
    snapshot: &'a StateSnapshot<'a>,
    first: &'a Request,
    again: &'a Request,
    /// When the first transaction was signed, if it had the usual validity.
    signed: Timestamp,
    applied: Timestamp,
    now: Timestamp,
}

impl Comparison<'_> {
    fn is_same(&self) -> bool {
        let first = self.first;
        let again = self.again;
        // A fingerprint covers only public words, which is how release 0.4.0 sends them all.
        let are_comparable = first.fingerprint.is_some()
            && again.fingerprint.is_some()
            && first.has_sealed_words == again.has_sealed_words;
        if are_comparable && first.fingerprint != again.fingerprint {
            return false;
        }
        first.body.len() == again.body.len()
            && first.body.iter().zip(&again.body).all(|(first, again)| *first == self.aligned(first, again.clone()))
    }

    /// An instruction with the first one's values wherever its own mean the same.
    fn aligned(&self, first: &Instruction, mut again: Instruction) -> Instruction {
        match (first, &mut again) {
            (Instruction::Hold(first), Instruction::Hold(again)) => self.hold(first, again),
            (Instruction::Mandate(first), Instruction::Mandate(again)) => self.mandate(first, again),
            (Instruction::PaymentReturn(first), Instruction::PaymentReturn(again)) => {
                self.payment_return(first, again);
                if self.first.has_sealed_words || self.again.has_sealed_words {
                    again.reason.clone_from(&first.reason);
                }
            }
            (Instruction::RequestCreate(first), Instruction::RequestCreate(again)) => {
                self.deadline(first.until, &mut again.until)
            }
            (Instruction::GiftCreate(first), Instruction::GiftCreate(again)) => {
                self.deadline(first.until, &mut again.until)
            }
            (Instruction::OfferCreate(first), Instruction::OfferCreate(again)) => {
                self.deadline(first.until, &mut again.until)
            }
            (Instruction::VoucherShow { until: first, .. }, Instruction::VoucherShow { until, .. }) => {
                self.deadline(*first, until)
            }
            (Instruction::VoucherTerms { terms: first, .. }, Instruction::VoucherTerms { terms, .. }) => {
                self.start(first.from, &mut terms.from);
                self.deadline(first.until, &mut terms.until);
            }
            (Instruction::Direct(first), Instruction::Direct(again)) => {
                use syndic_types::families::direct::Instruction::Deposit;
                // The bank may have replaced its sealing key. Only the envelopes depend on that.
                if let (Deposit { line: first, .. }, Deposit { line, .. }) = (&**first, &mut **again) {
                    line.note.envelopes.clone_from(&first.note.envelopes);
                }
            }
            (Instruction::Rights(first), Instruction::Rights(again)) => {
                use syndic_types::families::rights::Instruction::Grant;
                if let (Grant { until: first, .. }, Grant { until, .. }) = (&**first, &mut **again) {
                    self.deadline(*first, until);
                }
            }
            (Instruction::RestrictedKey(first), Instruction::RestrictedKey(again)) => {
                use restricted_key::Instruction::Grant;
                if let (Grant(_, first), Grant(_, again)) = (&**first, &mut **again) {
                    self.deadline(first.until, &mut again.until);
                }
            }
            _ => {}
        }
        again
    }

    /// Two deadlines mean the same if they are the same time, or equally far from their attempts.
    fn deadline(&self, first: Timestamp, again: &mut Timestamp) {
        let delays = [0, self.now.since(self.signed), self.now.since(self.applied)];
        if delays.into_iter().any(|delay| first.saturating_add(delay).get().abs_diff(again.get()) <= TOLERANCE) {
            *again = first;
        }
    }

    /// Two starts mean the same if both are immediate.
    fn start(&self, first: Timestamp, again: &mut Timestamp) {
        if first <= self.applied && *again <= self.now {
            *again = first;
        }
    }

    fn hold(&self, first: &hold::Instruction, again: &mut hold::Instruction) {
        use hold::Action::{Capture, Reserve};
        match (&first.action, &mut again.action) {
            (Reserve { terms: first, .. }, Reserve { terms, .. }) => self.deadline(first.expires, &mut terms.expires),
            (Capture { is_final: was_final, amount, .. }, Capture { is_final, .. }) => {
                // A hold's only capture is final, whether or not it says so.
                if let Ok(Some(StateValue::Hold(state))) = self.snapshot.get(&StateKey::Hold(first.hold.key()))
                    && let hold::State::Hold(found) = &*state
                    && (!found.terms.multiple_captures || found.total == *amount)
                {
                    *is_final = *was_final;
                }
            }
            _ => {}
        }
    }

    fn mandate(&self, first: &mandate::Instruction, again: &mut mandate::Instruction) {
        use mandate::Action::{Collect, Grant};
        use mandate::Instruction::Mandate;
        match (first, again) {
            (Mandate(_, Grant(first, limits)), Mandate(_, Grant(terms, _))) => {
                // Anchored periods count from the start.
                if limits.periodic.iter().all(|limit| !limit.is_anchored) {
                    self.start(first.from, &mut terms.from);
                }
                self.deadline(first.until, &mut terms.until);
            }
            (Mandate(_, Collect(first)), Mandate(_, Collect(again)))
                if self.first.has_task_order(&again.order) || self.again.has_task_order(&first.order) =>
            {
                again.order.clone_from(&first.order);
            }
            _ => {}
        }
    }

    fn payment_return(&self, first: &payment_return::Instruction, again: &mut payment_return::Instruction) {
        let (key, returned, sequence) = match first.action {
            Returning::Return { amount, sequence } => (first.original.key(), amount, sequence),
            Returning::ReturnPart { part, amount, sequence } => {
                (payment_return::Key::of_part(&first.original, part), amount, sequence)
            }
            Returning::Recall => return,
        };
        let (Returning::Return { mut amount, .. } | Returning::ReturnPart { mut amount, .. }) = again.action else {
            return;
        };
        if self.again.returns_rest(again) {
            let left_nothing = matches!(
                self.snapshot.get(&StateKey::PaymentReturn(key)),
                Ok(Some(StateValue::PaymentReturn(state))) if state.returned == state.amount && state.sequence == sequence
            );
            amount = if left_nothing { returned } else { Amount::ZERO };
        }
        again.action = numbered(again.action, amount, sequence);
        again.original.end_to_end_id.clone_from(&first.original.end_to_end_id);
    }
}

impl Service {
    /// Whether instructions repeat the transaction that has used their key; none if this node cannot compare them.
    pub(crate) fn is_same_request(
        &self,
        snapshot: &StateSnapshot<'_>,
        id: TransactionId,
        instructions: &[Instruction],
    ) -> Option<bool> {
        let again = Request::of(instructions)?;
        if let Some(claim) = &again.claim
            && let Ok(Some(used)) = self.use_of(snapshot, claim)
            && (is_repeat(&used, instructions) || is_repeat_with_moved_key(&used, instructions))
        {
            return Some(true);
        }
        let at = self.shared.store.transaction_location(&id).ok()??;
        let mut block = None;
        let mut batches = BatchReader::new(self);
        let applied = self.executed_after(&mut block, at.height).ok()?.block.timestamp;
        let content = &batches.transaction(&id, &at)?.content;
        let first = Request::of(&content.instructions)?;
        let signed = content.valid_until.saturating_sub(USUAL_VALIDITY);
        let now = clock::now().max(snapshot.head().timestamp);
        Some(Comparison { snapshot, first: &first, again: &again, signed, applied, now }.is_same())
    }
}
