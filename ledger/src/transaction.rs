//! Executes one transaction atomically: checks its signers, runs its instructions in order, then checks the invariants.

use crate::checks::TransactionChange;
use crate::context::BlockContext;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{self, Class};
use crate::growth::Growth;
use crate::invariants;
use crate::quota;
use crate::state::{Overlay, StateRead, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::{self, List};
use syndic_types::families::restricted_key;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::{PROTOCOL_NEWEST, ProtocolConfig};
use syndic_types::receipt::{
    EVENTS_MAX, Event, Outcome, POSTINGS_MAX, Place, Posting, RECEIPT_BYTES_MAX, Refusal, RefusalReason,
};
use syndic_types::transaction::{Transaction, TransactionId};

/// An upper bound on a receipt's size without its postings and events, in bytes.
const RECEIPT_HEAD_BYTES: usize = 64;

/// The result of running a transaction.
pub(crate) struct Ran {
    pub(crate) outcome: Outcome,
    pub(crate) events: List<Event, EVENTS_MAX>,
    /// The accounts whose history shows the transaction, sorted and without duplicates.
    pub(crate) concerned: Vec<AccountId>,
    /// See [`Execution::work`].
    pub(crate) work: u64,
}

/// The effects of a transaction whose instructions all succeeded.
struct Applied {
    postings: List<Posting, POSTINGS_MAX>,
    events: List<Event, EVENTS_MAX>,
    concerned: Vec<AccountId>,
}

impl Applied {
    /// The first account with a posting, or else the first account that the transaction concerns.
    fn first_account(&self) -> Option<AccountId> {
        self.posted().chain(self.concerned.iter().copied()).next()
    }

    fn posted(&self) -> impl Iterator<Item = AccountId> {
        self.postings.iter().filter_map(|posting| match posting.place {
            Place::Account(account) => Some(account),
            Place::Issue => None,
        })
    }
}

/// The accounts and institutions on whose behalf a transaction acts: those that would have to sign it now.
///
/// # Errors
/// The state could not be read.
pub fn actors(state: &impl StateRead, now: Timestamp, transaction: &Transaction) -> Result<Vec<Actor>, Unreadable> {
    let mut overlay = Overlay::new(state);
    let mut signers =
        Signers { named: Some(Vec::new()), ..Signers::new(&mut overlay, now, PROTOCOL_NEWEST, transaction) };
    for (place, instruction) in (0u8..).zip(&transaction.instructions) {
        signers.place = place;
        families::authorise(instruction, &mut signers)?;
    }
    Ok(signers.named.unwrap_or_default())
}

/// Runs a transaction on the overlay. `growth` tracks the state quota used by the block's earlier transactions.
pub(crate) fn run_transaction(
    overlay: &mut Overlay<'_>,
    growth: &mut Option<Growth>,
    moment: BlockContext,
    id: TransactionId,
    content: &Transaction,
) -> Result<Ran, Unreadable> {
    overlay.begin();
    let instructions = &*content.instructions;
    let mut signers = Signers::new(overlay, moment.now, moment.protocol, content);
    for (place, instruction) in (0u8..).zip(instructions) {
        signers.place = place;
        // No valid batch has an instruction of a later protocol. This guards callers that skip verification.
        match instruction.since() {
            needed if needed > moment.protocol.max(1) => signers.refuse(RefusalReason::NotActive(needed))?,
            _ => families::authorise(instruction, &mut signers)?,
        }
    }
    let Signers { met, restricted, in_part, missing, .. } = signers;
    let delegate = restricted.first().map(|(_, key)| *key).filter(|_| met.is_empty());
    let signer = met.first().copied().or(delegate.map(|key| key.owner)).or(in_part);
    let accounts = met.into_iter().chain(restricted.iter().map(|(_, key)| key.owner)).filter_map(|actor| match actor {
        Actor::Account(account) => Some(account),
        Actor::Institution(_) => None,
    });
    let mut concerned: Vec<AccountId> = accounts.collect();
    let mut work = 0;
    let mut result = match missing {
        Some(refusal) => Err(refusal),
        None => run_instructions(overlay, moment, id, instructions, &restricted, &mut work)?,
    };
    // No party signs a chunk of direct debits, and its first posting is a debtor's.
    let creditor =
        || Some(instructions.get(1).filter(|line| matches!(line, Instruction::Payout(_)))?.collection()?.0.creditor);
    if let Ok(applied) = &result
        && ProtocolConfig::for_version(moment.protocol).state_quotas
        && let Some(payer) = signer.or_else(|| creditor().or_else(|| applied.first_account()).map(Actor::Account))
        && !quota::charge(overlay, growth, moment, payer, delegate, instructions)?
    {
        let last = u8::try_from(instructions.len().saturating_sub(1)).unwrap_or(u8::MAX);
        result = Err(Refusal { instruction: last, reason: RefusalReason::StateFull });
    }
    let (outcome, events) = match result {
        Ok(applied) => {
            concerned.extend(applied.posted().chain(applied.concerned.iter().copied()));
            (Outcome::Applied { postings: applied.postings }, applied.events)
        }
        Err(refusal) => {
            overlay.undo();
            (Outcome::Refused(refusal), List::new())
        }
    };
    concerned.sort_unstable();
    concerned.dedup();
    Ok(Ran { outcome, events, concerned, work })
}

fn run_instructions(
    overlay: &mut Overlay<'_>,
    moment: BlockContext,
    transaction: TransactionId,
    instructions: &[Instruction],
    restricted: &[(u8, restricted_key::Key)],
    work: &mut u64,
) -> Result<Result<Applied, Refusal>, Unreadable> {
    let entries = overlay.count();
    let mut execution = Execution::new(overlay, moment, transaction, instructions)?;
    for (place, instruction) in (0u8..).zip(instructions) {
        execution.instruction = place;
        if execution.work > execution.config.work_budget_steps {
            return Ok(Err(Refusal { instruction: place, reason: RefusalReason::TooManyPostings }));
        }
        // No instruction that a restricted key may sign debits more than one signer.
        let spender =
            restricted.iter().find(|(at, _)| *at == place && families::permission(instruction).counts_as_spending());
        let posted = execution.postings.len();
        let applied = match spender {
            Some((_, key)) => execution.charged_to(*key, |execution| families::apply(instruction, execution)),
            None => execution.charged_to_officers(instruction, |execution| families::apply(instruction, execution)),
        };
        *work = execution.work;
        match applied.and_then(|()| execution.count_payments(posted)) {
            Ok(()) => {}
            // Report `execution.instruction`, not `place`: a payout chunk runs the lines that follow it, and leaves
            // that cursor on the line that failed.
            Err(Stop::Refused(reason)) => return Ok(Err(Refusal { instruction: execution.instruction, reason })),
            Err(Stop::Unreadable) => return Err(Unreadable),
        }
    }
    let Execution { instruction: last, parameters, config, postings, events, concerned, .. } = execution;
    let refuse = |reason| Ok(Err(Refusal { instruction: last, reason }));
    let (Ok(postings), Ok(events)) = (List::try_from(postings), List::try_from(events)) else {
        return refuse(RefusalReason::TooManyPostings);
    };
    // Postings alone always fit in a receipt, so the size is checked only if there are events.
    if !events.is_empty() && codec::encoded_length(&(&postings, &events)) > RECEIPT_BYTES_MAX - RECEIPT_HEAD_BYTES {
        return refuse(RefusalReason::TooManyPostings);
    }
    let order_retention = parameters.order_retention;
    let change =
        TransactionChange { now: moment.now, order_retention, touched: &overlay.touched(), postings: &postings };
    if let Some(invariant) = invariants::first_violated(&change) {
        return refuse(RefusalReason::InvariantViolated(invariant));
    }
    let is_ordinary = |instruction| families::profile(instruction).class == Class::Ordinary;
    let has_room = config.state_quotas || overlay.added() <= parameters.state_entries_max.saturating_sub(entries);
    if !has_room && instructions.iter().any(is_ordinary) {
        return refuse(RefusalReason::StateFull);
    }
    Ok(Ok(Applied { postings, events, concerned }))
}
