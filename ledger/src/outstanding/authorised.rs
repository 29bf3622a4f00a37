//! The payments that rest on their sender's present keys: those of payouts, stored files and approval requests.

use super::{Declared, Entry, Listing, Outstanding, Source, Stage};
use crate::queries::keys_digest;
use crate::state::{StateRead, Unreadable};
use syndic_types::families::approvals;
use syndic_types::families::payout::{
    self, CHUNK_LINES, File, FileStatus, Header, Key, Mode, PayoutId, Progress, State, Status,
};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, FamilyInstruction, Instruction, PaymentId};
use syndic_types::intended::Intended;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

impl Entry<'_> {
    fn payout(&self, key: Key) -> Result<Option<State>, Unreadable> {
        Ok(if let Some(StateValue::Payout(state)) = self.get(&StateKey::Payout(key))? { Some(*state) } else { None })
    }

    /// A live stage, unless the deadline has passed or the owner's keys have changed.
    fn unless_ended(&self, live: Stage, until: Timestamp, owner: Actor, keys: Digest) -> Result<Stage, Unreadable> {
        if until <= self.now {
            return Ok(Stage::Expired);
        }
        Ok(if keys_digest(self, owner)?.is_some_and(|present| present != keys) { Stage::Void } else { live })
    }

    fn request_stage(&self, request: &approvals::State) -> Result<Option<Stage>, Unreadable> {
        let live = match request.status {
            approvals::Status::Pending => Stage::AwaitingApproval,
            approvals::Status::Approved(_) => Stage::Waiting,
            approvals::Status::Executed(_) => return Ok(None),
            approvals::Status::Rejected(_) => return Ok(Some(Stage::Rejected)),
            approvals::Status::Expired => return Ok(Some(Stage::Expired)),
        };
        self.unless_ended(live, request.terms.expires, request.terms.owner, request.keys).map(Some)
    }
}

pub(super) fn of_payout(entry: &Entry<'_>) -> Declared {
    let (StateKey::Payout(Key::File(id) | Key::Payout(id)), StateValue::Payout(state)) = (entry.key, entry.value)
    else {
        return Ok(Vec::new());
    };
    let own = match &**state {
        State::File(file) => return of_file(entry, id, file),
        State::Payout(own) if entry.payout(Key::File(id))?.is_none() => own,
        _ => return Ok(Vec::new()),
    };
    let (header, is_reserved) = (&own.header, own.header.mode == Mode::AllOrNothing);
    let is_open = own.status == Status::Open
        && entry.unless_ended(Stage::Waiting, header.until, Actor::Account(id.payer), own.keys)?.is_live();
    if !is_open && own.status != Status::Committed {
        return Ok(Vec::new());
    }
    let totals = Intended::of_totals(header, if is_reserved { &own.reserved } else { &own.left });
    Ok(entry.open(totals.into_iter().map(|payment| Outstanding {
        id: Some(id.opened),
        deadline: is_open.then_some(header.until),
        is_reserved,
        is_bound_to_keys: is_open,
        ..entry.waiting(Source::Payout, payment)
    })))
}

fn of_file(entry: &Entry<'_>, id: PayoutId, file: &File) -> Declared {
    let (header, owner) = (&file.header, Actor::Account(id.payer));
    // The payout of an all-or-nothing file has a shorter window than the file.
    let (until, is_reserved) = match entry.payout(Key::Payout(id))? {
        Some(State::Payout(payout)) => (payout.header.until, !payout.reserved.is_empty()),
        _ => (header.until, false),
    };
    let stage = match file.status {
        FileStatus::Prepared => entry.unless_ended(Stage::Draft, until, owner, file.keys)?,
        FileStatus::Released => entry.unless_ended(Stage::Waiting, until, owner, file.keys)?,
        FileStatus::Committed => Stage::Waiting,
        FileStatus::Completed if file.refused == 0 => return Ok(Vec::new()),
        FileStatus::Completed => Stage::Refused,
        FileStatus::Cancelled => Stage::Cancelled,
        FileStatus::Expired => Stage::Expired,
        FileStatus::Void => Stage::Void,
    };
    let (is_committed, mut all) = (file.status == FileStatus::Committed, Vec::new());
    let mut due = file.due.first().map(|index| Key::Stored(id.opened, *index));
    for index in 0..header.chunks() {
        let Some(State::Stored(stored) | State::StoredDebits(stored, _)) =
            entry.payout(Key::Stored(id.opened, index))?
        else {
            continue;
        };
        for (place, line) in (0..u8::MAX).zip(stored.chunk.lines.iter()) {
            let (state, failure) = match &stored.progress {
                Progress::Ran { refused, .. } => match refused.iter().find(|(at, _)| *at == place) {
                    Some((_, failure)) => (Stage::Refused, Some(*failure)),
                    None => continue,
                },
                Progress::Waiting | Progress::Due { .. } => (stage, None),
            };
            // The chunks of a committed file are staged.
            due = due.or(is_committed.then_some(Key::Chunk(id.opened, index)));
            all.push(Outstanding {
                position: index.saturating_mul(CHUNK_LINES as u32).saturating_add(place.into()),
                id: Some(id.opened),
                state,
                created: Some(file.prepared),
                deadline: (!is_committed).then_some(until),
                failure,
                trial: due.filter(|_| state == Stage::Waiting && header.from <= entry.now).map(StateKey::Payout),
                is_reserved,
                is_bound_to_keys: !is_committed,
                ..entry.waiting(Source::File, Intended::of_file_line(id.payer, line).due_at(header.from))
            });
        }
    }
    Ok(all)
}

/// A request acts only for its owner, so payments of other senders in it are never made.
pub(super) fn of_request(entry: &Entry<'_>) -> Declared {
    let StateValue::Approvals(request) = entry.value else { return Ok(Vec::new()) };
    let Some(state) = entry.request_stage(request)? else { return Ok(Vec::new()) };
    let (terms, mut payments, mut is_unreadable) = (&request.terms, Vec::new(), false);
    for instruction in terms.decoded().unwrap_or_default() {
        payments.extend(instruction.intended_in(&mut |key| {
            let read = entry.get(&key);
            is_unreadable |= read.is_err();
            read.ok().flatten()
        }));
    }
    if is_unreadable {
        return Err(Unreadable);
    }
    payments.retain(|payment| Actor::Account(payment.sender()) == terms.owner);
    let requested = (0..u32::MAX).zip(payments).map(|(position, payment)| Outstanding {
        position,
        id: Some(PaymentId { transaction: request.transaction, instruction: 0 }),
        reference: Some(terms.reference.to_string()),
        approval: Some(terms.reference.to_string()),
        state,
        created: Some(request.submitted),
        deadline: Some(terms.expires),
        trial: (state == Stage::Waiting).then_some(entry.key),
        is_bound_to_keys: true,
        ..entry.waiting(Source::Approval, payment)
    });
    Ok(requested.collect())
}

fn released(instruction: &Instruction) -> Option<(PayoutId, &Header)> {
    let FamilyInstruction::Payout(payout::Instruction::Release { payout, header }) = instruction.family() else {
        return None;
    };
    Some((*payout, header))
}

/// The request for the release of a file, with its stage: a live one, or else the latest. `candidates` are the entries that are
/// listed under the file's payer and run.
///
/// # Errors
/// The state could not be read.
pub fn release_request(
    state: &impl StateRead,
    now: Timestamp,
    candidates: &[StateKey],
    id: PayoutId,
) -> Result<Option<(Stage, approvals::State)>, Unreadable> {
    let (read, mut requests) = (|key: StateKey| state.get(&key), Vec::new());
    for &key in candidates.iter().filter(|key| matches!(key, StateKey::Approvals(_))) {
        if let Some(value @ StateValue::Approvals(request)) = &state.get(&key)?
            && request.terms.decoded().unwrap_or_default().iter().filter_map(released).any(|(own, _)| own == id)
        {
            let stage = Entry { key, value, state: Some(&read), now }.request_stage(request)?;
            requests.extend(stage.map(|stage| (stage, approvals::State::clone(request))));
        }
    }
    Ok(requests.into_iter().max_by_key(|(stage, request)| (stage.is_live(), request.submitted)))
}

/// Gives the lines of a file that was never released the stage of its [`release_request`].
///
/// # Errors
/// The state could not be read.
pub fn release_of(
    state: &impl StateRead,
    now: Timestamp,
    candidates: &[StateKey],
    lines: &mut [Outstanding],
) -> Result<(), Unreadable> {
    let Some(key @ StateKey::Payout(Key::File(id))) = lines.first().map(|line| line.entry) else { return Ok(()) };
    let Some(value) = state.get(&key)? else { return Ok(()) };
    let Some(file) = as_file(&value).filter(|file| file.next == 0) else { return Ok(()) };
    let Some((stage, request)) = release_request(state, now, candidates, id)? else { return Ok(()) };
    for line in lines {
        line.approval = Some(request.terms.reference.to_string());
        if stage == Stage::Rejected || (stage == Stage::Expired && line.state == Stage::Draft) {
            line.state = stage;
        } else if stage.is_live() && line.state == Stage::Draft && file.stored == file.header.chunks() {
            line.state = stage;
            line.deadline = line.deadline.min(Some(request.terms.expires));
            line.trial = (stage == Stage::Waiting).then(|| StateKey::Approvals(request.terms.key()));
        }
    }
    Ok(())
}

fn as_file(value: &StateValue) -> Option<&File> {
    let StateValue::Payout(state) = value else { return None };
    if let State::File(file) = &**state { Some(&**file) } else { None }
}

pub(super) fn file_listing(value: &StateValue) -> Option<Listing> {
    let file = as_file(value)?;
    let live_until = match file.status {
        FileStatus::Prepared | FileStatus::Released => file.header.until,
        FileStatus::Committed => Timestamp::MAX,
        FileStatus::Completed if file.refused == 0 => return None,
        FileStatus::Completed | FileStatus::Cancelled | FileStatus::Expired | FileStatus::Void => Timestamp::ZERO,
    };
    Some(Listing { accounts: vec![file.header.payer], live_until, runs: vec![file.header.run.to_string()] })
}

pub(super) fn request_listing(request: &approvals::State) -> Option<Listing> {
    let Actor::Account(owner) = request.terms.owner else { return None };
    let live_until = match request.status {
        approvals::Status::Pending | approvals::Status::Approved(_) => request.terms.expires,
        approvals::Status::Rejected(_) | approvals::Status::Expired => Timestamp::ZERO,
        approvals::Status::Executed(_) => return None,
    };
    let instructions = request.terms.decoded()?;
    let orders = instructions.iter().flat_map(Instruction::intended).filter_map(|payment| payment.order);
    let files = instructions.iter().filter_map(released).map(|(_, header)| header.run.to_string());
    let mut runs: Vec<String> = orders.map(|order| order.run.to_string()).chain(files).collect();
    runs.dedup();
    Some(Listing { accounts: vec![owner], live_until, runs })
}
