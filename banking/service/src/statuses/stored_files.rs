//! Reading stored payment files and their lines from the state.

use crate::failure::{Failure, unreadable};
use std::collections::BTreeMap;
use syndic_api_schema::families::payout::stored::StoredFileStatus;
use syndic_ledger::{StateRead, Unreadable};
use syndic_node_core::process::clock;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::payout::{CHUNK_LINES, File, FileStatus, Key, Mandates, PayoutId, State, Stored};
use syndic_types::identity::Identity;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The tag of `Key::File`.
const FILES_TAG: u8 = 4;

/// Lets the ledger read single entries of a snapshot.
pub(crate) struct SnapshotView<'s, 'a>(pub(crate) &'s StateSnapshot<'a>);

impl StateRead for SnapshotView<'_, '_> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.0.get(key).map_err(|_| Unreadable)
    }

    fn entries(&self) -> u64 {
        0
    }

    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Err(Unreadable)
    }
}

pub(crate) fn files_of(payer: AccountId) -> KeyPrefix {
    KeyPrefix::Payout.then(&FILES_TAG).then(&payer)
}

pub(crate) fn as_file(key: StateKey, value: StateValue) -> Option<(PayoutId, File)> {
    let (StateKey::Payout(Key::File(id)), StateValue::Payout(state)) = (key, value) else { return None };
    if let State::File(file) = *state { Some((id, *file)) } else { None }
}

fn entry(snapshot: &StateSnapshot<'_>, key: Key) -> Result<Option<State>, Failure> {
    Ok(if let Some(StateValue::Payout(state)) = snapshot.get(&StateKey::Payout(key))? { Some(*state) } else { None })
}

pub fn file(snapshot: &StateSnapshot<'_>, id: PayoutId) -> Result<Option<File>, Failure> {
    Ok(if let Some(State::File(file)) = entry(snapshot, Key::File(id))? { Some(*file) } else { None })
}

/// A stored chunk, with the mandates of its lines if they are direct debits.
pub fn chunk(snapshot: &StateSnapshot<'_>, id: PayoutId, index: u32) -> Result<Option<(Stored, Mandates)>, Failure> {
    let found = entry(snapshot, Key::Stored(id.opened, index))?;
    Ok(match found {
        Some(State::Stored(stored)) => Some((*stored, Mandates::new())),
        Some(State::StoredDebits(stored, mandates)) => Some((*stored, mandates)),
        _ => None,
    })
}

/// The time of the snapshot's block. Expiry is judged by it: by a clock that is ahead, lines that can still be paid would be
/// reported as unpaid for good.
pub(crate) fn ledger_time(snapshot: &StateSnapshot<'_>) -> Result<Timestamp, Failure> {
    match snapshot.get(&StateKey::Chain)? {
        Some(StateValue::Chain(chain)) => Ok(chain.timestamp),
        _ => Err(unreadable(Unreadable)),
    }
}

pub fn status_of(snapshot: &StateSnapshot<'_>, file: &File) -> Result<StoredFileStatus, Failure> {
    let header = &file.header;
    let keys = syndic_ledger::keys_digest(&SnapshotView(snapshot), Actor::Account(header.payer)).map_err(unreadable)?;
    let is_over = header.until <= ledger_time(snapshot)?;
    Ok(match file.status {
        FileStatus::Committed => StoredFileStatus::Running,
        FileStatus::Completed => StoredFileStatus::Completed,
        FileStatus::Cancelled => StoredFileStatus::Cancelled,
        FileStatus::Expired => StoredFileStatus::Expired,
        FileStatus::Void => StoredFileStatus::Void,
        FileStatus::Prepared | FileStatus::Released if is_over => StoredFileStatus::Expired,
        FileStatus::Prepared | FileStatus::Released if keys != Some(file.keys) => StoredFileStatus::Void,
        FileStatus::Prepared if file.stored < header.chunks() => StoredFileStatus::Preparing,
        FileStatus::Prepared => StoredFileStatus::AwaitingApproval,
        FileStatus::Released if clock::now() < header.from => StoredFileStatus::Scheduled,
        FileStatus::Released => StoredFileStatus::Running,
    })
}

/// The identities of a stored or staged chunk; none if its lines have none.
pub(crate) fn identities(
    snapshot: &StateSnapshot<'_>,
    opened: syndic_types::instruction::PaymentId,
    index: u32,
) -> Result<Vec<Identity>, Failure> {
    let Some(StateValue::Payout(state)) = snapshot.get(&StateKey::Payout(Key::Identities(opened, index)))? else {
        return Ok(Vec::new());
    };
    Ok(if let State::Identities(own) = *state { own.identities.into_vec() } else { Vec::new() })
}

/// The identity of each line of a file, by its position; none if its lines have none, or its chunk is not stored yet.
pub(crate) fn all_identities(snapshot: &StateSnapshot<'_>, id: PayoutId) -> Result<BTreeMap<u32, Identity>, Failure> {
    let mut all = BTreeMap::new();
    for index in 0..file(snapshot, id)?.map_or(0, |file| file.header.chunks()) {
        all.extend((index * CHUNK_LINES as u32..).zip(identities(snapshot, id.opened, index)?));
    }
    Ok(all)
}
