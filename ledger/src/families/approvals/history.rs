//! The replay of approval requests: their terms, the keys that approved, and their outcome.

use crate::families::replay::{Applied, Entries, Rebuild, TWO_HOURS, digest};
use std::collections::BTreeSet;
use syndic_types::families::approvals::{Instruction, Status};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    terms: Digest,
    expires: Timestamp,
    submitted: (TransactionId, PublicKey),
    approvals: BTreeSet<PublicKey>,
    /// Its execution or rejection.
    outcome: Option<Status>,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Approvals(instruction) = applied.instruction else { return };
        let (key, transaction) = (StateKey::Approvals(instruction.key()), applied.id.transaction);
        match &**instruction {
            Instruction::Submit { terms, by } => {
                let (submitted, approvals) = ((transaction, *by), BTreeSet::new());
                entries.put(
                    key,
                    Self { terms: digest(terms), expires: terms.expires, submitted, approvals, outcome: None },
                );
            }
            Instruction::Approve { keys, .. } => {
                entries.change(key, |facts| facts.approvals.extend(keys.iter().copied()));
            }
            Instruction::Reject { by, .. } => entries.change(key, |facts| facts.outcome = Some(Status::Rejected(*by))),
            Instruction::Execute { .. } => {
                entries.change(key, |facts| facts.outcome = Some(Status::Executed(transaction)));
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Approvals(state) = value else { return None };
        Some(Self {
            terms: digest(&state.terms),
            expires: state.terms.expires,
            submitted: (state.transaction, state.submitted_by),
            approvals: state.approvals.iter().copied().collect(),
            outcome: Some(state.status).filter(|status| matches!(status, Status::Executed(_) | Status::Rejected(_))),
        })
    }

    fn until(&self, retention: u64) -> Timestamp {
        self.expires.saturating_add(retention.max(TWO_HOURS))
    }
}
