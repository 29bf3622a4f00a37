//! Stored files: prepare, store, release, and the chunks that are due.
//!
//! - a prepared file authorises nothing. Its release opens an ordinary payout, whose rules alone decide what is paid;
//! - nodes submit only the chunks that are due. The release makes the first one due, and each that runs two more, up to a
//!   bound. So a file that waits costs nodes one chunk, and no instruction touches every chunk.

use super::chunk::{Body, proven_root, subtract};
use super::{is_malformed, refused, stored};
use crate::execution::authority::keys_digest;
use crate::execution::expiry::{self, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, listed, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::calendar::DAY;
use syndic_types::codec::{List, Version};
use syndic_types::families::authority;
use syndic_types::families::payment::Failure;
use syndic_types::families::payout::{
    Chunk, Debit, File, FileChunk, FileStatus, Header, Instruction, Key, Line, MandateReference, Mode, PayoutId,
    Progress, Refusal, STORED_RETENTION, State, Status, Step, Stored, stored_lines_max,
};
use syndic_types::families::restricted_key::Permission;
use syndic_types::identity::Identity;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::RefusalReason;
use syndic_types::signature::PublicKey;
use syndic_types::state::{EndingKey, StateKey, StateValue};

/// What a restricted key needs to prepare a file, or to cancel one that it prepared.
pub(super) const PREPARING: Need = Need::Permission(Permission::Transfer);
/// How many further chunks become due when one runs.
const DUE_AFTER_EACH: usize = 2;

fn file_of(overlay: &mut Overlay<'_>, id: PayoutId) -> Result<Option<File>, Unreadable> {
    Ok(if let Some(State::File(file)) = overlay.payout(Key::File(id))? { Some((**file).clone()) } else { None })
}

fn is_void(overlay: &mut Overlay<'_>, file: &File) -> Result<bool, Unreadable> {
    Ok(keys_digest(overlay, Actor::Account(file.header.payer))? != Some(file.keys))
}

pub(super) const fn kept_until(header: &Header) -> Timestamp {
    header.until.saturating_add(STORED_RETENTION)
}

/// The end of the longer retention, if an entry is a file that did not complete or one of its chunks.
pub(crate) fn unpaid_file_kept_until(
    overlay: &mut Overlay<'_>,
    key: StateKey,
) -> Result<Option<Timestamp>, Unreadable> {
    let StateKey::Payout(key) = key else { return Ok(None) };
    let id = match (key, overlay.payout(key)?) {
        (Key::File(id), _) => id,
        (_, Some(State::Stored(stored) | State::StoredDebits(stored, _))) => stored.chunk.payout,
        (_, Some(State::Identities(own))) => own.payout,
        _ => return Ok(None),
    };
    let unpaid = file_of(overlay, id)?.filter(|file| file.status != FileStatus::Completed);
    let Some(StateValue::Parameters(state)) = overlay.get(StateKey::Parameters)? else { return Err(Unreadable) };
    Ok(unpaid.map(|file| file.header.until.saturating_add(state.parameters.order_retention)))
}

/// Names the keys that must sign the cancellation of a payout or a stored file.
pub(super) fn authorise_cancel(id: PayoutId, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
    let payout = stored(signers.overlay, id)?;
    if let Some(file) = file_of(signers.overlay, id)? {
        if is_over(file.header.until, signers.now) || is_void(signers.overlay, &file)? {
            return Ok(());
        }
        if file.status == FileStatus::Prepared {
            let signed = signers.keys;
            let state = signers.overlay.account(id.payer)?;
            let has_own_key = state.is_some_and(|state| state.keys.keys.iter().any(|own| signed.contains(&own.key)));
            if has_own_key || !signed.contains(&file.prepared_by) {
                return signers.any_key_of(id.payer);
            }
            signers.need = PREPARING;
            return signers.key_of(Actor::Account(id.payer), file.prepared_by);
        }
        // It was cancelled before its release, or its payout ended so long ago that it is deleted.
        if payout.is_none() {
            return Ok(());
        }
    }
    signers.owner_until_expiry(payout, RefusalReason::Payout(Refusal::Unknown))
}

/// Nodes end a released file that has expired or become void, so that none of its chunks stays due.
pub(super) fn file_reservation(id: PayoutId, file: &File) -> Option<Reservation> {
    (file.status == FileStatus::Released).then(|| Reservation {
        is_alone: true,
        watches: vec![StateKey::Authority(authority::Key::KeyChanges(Actor::Account(id.payer)))],
        ..Reservation::at(file.header.until, id.payer, format!("file {}", id.opened), Instruction::Cancel(id).into())
    })
}

pub(super) fn chunk_reservation(stored: &Stored, mandates: &[MandateReference]) -> Option<Reservation> {
    let Progress::Due { step, at } = stored.progress else { return None };
    let FileChunk { payout, path, lines } = &stored.chunk;
    let name = format!("chunk {} of file {}", path.position, payout.opened);
    let run = Instruction::Chunk(Chunk { payout: *payout, path: path.clone(), step });
    let instruction = |(place, line): (usize, &Line)| match mandates.get(place) {
        Some(mandate) => Instruction::Debit(Debit::new(payout.payer, mandate.clone(), line.clone())).into(),
        None => Instruction::Line(line.clone()).into(),
    };
    Some(Reservation {
        followed_by: lines.iter().enumerate().map(instruction).collect(),
        is_alone: true,
        ..Reservation::at(at, payout.payer, name, run.into())
    })
}

fn state_of(stored: Stored, mandates: &[MandateReference]) -> State {
    let stored = Box::new(stored);
    if mandates.is_empty() {
        State::Stored(stored)
    } else {
        State::StoredDebits(stored, listed(mandates.iter().cloned()))
    }
}

impl Execution<'_, '_> {
    pub(super) fn prepare_file(&mut self, header: &Header, by: PublicKey) -> Result<(), Stop> {
        let standing = self.standing(header.payer)?.not_closed()?;
        if is_malformed(header) {
            return Err(refused(Refusal::HeaderMalformed));
        }
        let most = stored_lines_max(self.parameters.state_entries_max);
        if header.count > most {
            return Err(refused(Refusal::TooManyLines(most)));
        }
        self.check_deadline(header.until)?;
        standing.may_act()?;
        for (asset, amount) in &header.totals {
            self.existing_asset(*asset)?;
            not_zero(*amount)?;
            if header.mode == Mode::AllOrNothing {
                self.check_unrestricted(*asset)?;
            }
        }
        let file = File {
            version: Version,
            header: header.clone(),
            keys: self.delegating_keys(Actor::Account(header.payer))?.ok_or(Unreadable)?,
            prepared_by: by,
            prepared: self.now,
            left: header.totals.clone(),
            stored: 0,
            next: 0,
            due: List::new(),
            paid: 0,
            refused: 0,
            status: FileStatus::Prepared,
        };
        let id = PayoutId { payer: header.payer, opened: self.payment_id() };
        expiry::note(self.overlay, kept_until(header), EndingKey::Entry(StateKey::Payout(Key::File(id))))?;
        self.concerned.push(id.payer);
        self.put_file(id, file)
    }

    pub(super) fn store_chunk(
        &mut self,
        chunk: &FileChunk,
        mandates: &[MandateReference],
        identities: &[Identity],
    ) -> Result<(), Stop> {
        let (id, lines) = (chunk.payout, chunk.lines.iter().collect::<Vec<&Line>>());
        let mut file = file_of(self.overlay, id)?.ok_or(refused(Refusal::Unknown))?;
        proven_root(&file.header, &chunk.path, Body { lines: &lines, mandates, identities })?;
        let key = Key::Stored(id.opened, chunk.path.position);
        if self.overlay.payout(key)?.is_some() {
            return Err(refused(Refusal::AlreadyStored));
        }
        self.check_prepared(&file)?;
        file.stored = file.stored.saturating_add(1);
        let is_last = file.stored == file.header.chunks();
        let left = subtract(&file.left, &lines).filter(|left| !is_last || left.is_empty());
        file.left = left.ok_or(refused(Refusal::TotalsDiffer))?;
        let until = kept_until(&file.header);
        let stored = Stored { version: Version, chunk: chunk.clone(), progress: Progress::Waiting, until };
        self.put_payout(key, Some(state_of(stored, mandates)))?;
        expiry::note(self.overlay, until, EndingKey::Entry(StateKey::Payout(key)))?;
        if !identities.is_empty() {
            let key = self.put_identities(id, chunk.path.position, identities, until)?;
            expiry::note(self.overlay, until, EndingKey::Entry(StateKey::Payout(key)))?;
        }
        self.concerned.push(id.payer);
        self.put_file(id, file)
    }

    pub(super) fn release_file(&mut self, id: PayoutId, header: &Header) -> Result<(), Stop> {
        let mut file = file_of(self.overlay, id)?.ok_or(refused(Refusal::Unknown))?;
        if file.header != *header {
            return Err(refused(Refusal::HeaderDiffers));
        }
        self.check_prepared(&file)?;
        if file.stored < header.chunks() {
            return Err(refused(Refusal::NotStored(header.chunks().saturating_sub(file.stored))));
        }
        // A file can wait for days, but an all-or-nothing payout accepts chunks for at most one.
        let until = match header.mode {
            Mode::AllOrNothing => header.until.min(header.from.max(self.now).saturating_add(DAY)),
            Mode::LineByLine | Mode::Collect => header.until,
        };
        self.payout_open(id, &Header { until, ..header.clone() })?;
        file.status = FileStatus::Released;
        self.make_next_due(id, &mut file)?;
        self.put_file(id, file)
    }

    /// Refuses a file that can no longer be released.
    fn check_prepared(&mut self, file: &File) -> Result<(), Stop> {
        let until = file.header.until;
        Err(refused(match file.status {
            FileStatus::Prepared if is_over(until, self.now) => Refusal::Expired(until),
            FileStatus::Prepared if is_void(self.overlay, file)? => Refusal::KeysChanged,
            FileStatus::Prepared => return Ok(()),
            FileStatus::Released | FileStatus::Committed | FileStatus::Completed => Refusal::Released,
            FileStatus::Cancelled | FileStatus::Expired | FileStatus::Void => Refusal::Cancelled,
        }))
    }

    /// Cancels a file that has no payout.
    pub(super) fn cancel_file(&mut self, id: PayoutId) -> Result<(), Stop> {
        let file = file_of(self.overlay, id)?.ok_or(refused(Refusal::Unknown))?;
        match file.status {
            FileStatus::Prepared | FileStatus::Released => {}
            FileStatus::Committed | FileStatus::Completed => return Err(refused(Refusal::Final)),
            FileStatus::Cancelled | FileStatus::Expired | FileStatus::Void => return Err(refused(Refusal::Cancelled)),
        }
        self.concerned.push(id.payer);
        self.follow_payout(id, Status::Cancelled, file.header.until)
    }

    /// Gives a file the new status of its payout, whose window closes at `until`. Most payouts have no file.
    pub(super) fn follow_payout(&mut self, id: PayoutId, status: Status, until: Timestamp) -> Result<(), Stop> {
        let Some(mut file) = file_of(self.overlay, id)? else { return Ok(()) };
        file.status = match status {
            Status::Open => return Ok(()),
            Status::Committed => FileStatus::Committed,
            Status::Completed => FileStatus::Completed,
            Status::Cancelled if is_over(until, self.now) => FileStatus::Expired,
            Status::Cancelled if is_void(self.overlay, &file)? => FileStatus::Void,
            Status::Cancelled => FileStatus::Cancelled,
        };
        for index in std::mem::take(&mut file.due).into_vec() {
            self.set_progress(id, index, Progress::Waiting)?;
        }
        self.put_file(id, file)
    }

    /// Notes that a chunk is paid or staged, and makes further ones due. It refuses a stored chunk that is not due.
    pub(super) fn advance_file(&mut self, chunk: &Chunk) -> Result<(), Stop> {
        let (id, index) = (chunk.payout, chunk.path.position);
        let Some(mut file) = file_of(self.overlay, id)? else { return Ok(()) };
        if !file.due.contains(&index) {
            return Err(refused(Refusal::NotDue));
        }
        file.due = listed(file.due.iter().copied().filter(|other| *other != index));
        self.set_progress(id, index, Progress::Waiting)?;
        for _ in 0..DUE_AFTER_EACH {
            self.make_next_due(id, &mut file)?;
        }
        self.put_file(id, file)
    }

    /// Records the outcome of a stored chunk: how many lines it paid, and the places of those that it refused.
    pub(super) fn record_outcome(
        &mut self,
        chunk: &Chunk,
        paid: u32,
        failures: Vec<(u8, Failure)>,
    ) -> Result<(), Stop> {
        let Some(mut file) = file_of(self.overlay, chunk.payout)? else { return Ok(()) };
        file.paid = file.paid.saturating_add(paid);
        file.refused = file.refused.saturating_add(u32::try_from(failures.len()).unwrap_or(u32::MAX));
        let ran = Progress::Ran { transaction: self.transaction, refused: listed(failures) };
        self.set_progress(chunk.payout, chunk.path.position, ran)?;
        self.put_file(chunk.payout, file)
    }

    /// Makes the next chunk due, if there is one and the bound allows it.
    fn make_next_due(&mut self, id: PayoutId, file: &mut File) -> Result<(), Stop> {
        let index = file.next;
        if index >= file.header.chunks() || file.due.push(index).is_err() {
            return Ok(());
        }
        file.next = index.saturating_add(1);
        let step = if file.header.mode == Mode::AllOrNothing { Step::Stage } else { Step::Pay };
        self.set_progress(id, index, Progress::Due { step, at: file.header.from.max(self.now) })
    }

    fn set_progress(&mut self, id: PayoutId, index: u32, progress: Progress) -> Result<(), Stop> {
        let key = Key::Stored(id.opened, index);
        let Some((stored, mandates)) = self.overlay.payout(key)?.and_then(State::stored) else { return Ok(()) };
        let state = state_of(Stored { progress, ..stored.clone() }, mandates);
        self.put_payout(key, Some(state))
    }

    fn put_file(&mut self, id: PayoutId, file: File) -> Result<(), Stop> {
        self.put_payout(Key::File(id), Some(State::File(Box::new(file))))
    }
}

#[cfg(test)]
mod tests;
