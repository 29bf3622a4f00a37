//! Parts of a snapshot as they come: each is of its kind, the state's are those that a quorum attested, and of the others there
//! are no more than there can be.
//!
//! - whether ids and blocks are true shows only when all of them are there: until then a peer could fill the disk with false ones;
//! - the state counts the ids and the used keys; nothing counts the blocks, which have a bound that no honest hour reaches;
//! - it is the same with entries of subtrees that are too large for a part, which share that bound.

use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use syndic_storage::is_subtree;
use syndic_types::codec::{self, List};
use syndic_types::snapshot::{PART_BYTES_MAX, PART_USED_KEYS, Snapshot, SnapshotPart, StateEntry};
use syndic_types::state::{STATE_ENTRY_BYTES_MAX, StateKey, StateValue};
use syndic_types::used_keys;

/// What cannot be checked by itself may have beyond the ids that the state counts, in bytes. An hour of 70 blocks a second with 64
/// batches each takes half of it.
pub(crate) const UNCOUNTED_BYTES_MAX: u64 = 1024 * 1024 * 1024;
/// An entry counts as at least so many bytes: the shortest have two, and take this much of the memory.
const ENTRY_BYTES_MIN: usize = 64;
/// The length prefixes of a used key and its value.
const LENGTHS_BYTES_MAX: u64 = 4;
/// The longest encoded id with its minute.
const ID_BYTES_MAX: u64 = 41;

/// Whether a part says that its subtree has too much for one: then it is empty, and the entries come beside the ids.
pub(crate) fn is_elsewhere(bytes: &[u8], snapshot: &Snapshot, number: u32) -> bool {
    let place = number as usize;
    let has_entries = || snapshot.subtrees.get(place).is_some_and(|root| !is_subtree(place, &[], root));
    bytes == codec::encode(&SnapshotPart::Entries(List::new())) && has_entries()
}

/// Checks the parts of one snapshot, each once.
pub(crate) struct Incoming {
    /// How many bytes can still come of what can't be checked by itself.
    room: Mutex<u64>,
    /// How many used keys the checked parts count.
    used_keys: AtomicU64,
    /// The size of the admitted parts, and how many of them were on the disk already.
    bytes: AtomicU64,
    kept_parts: AtomicU32,
}

impl Incoming {
    /// Nothing has come so far.
    pub(crate) fn new(uncounted_bytes_max: u64) -> Self {
        Self { room: Mutex::new(uncounted_bytes_max), used_keys: 0.into(), bytes: 0.into(), kept_parts: 0.into() }
    }

    /// The size of the admitted parts.
    pub(crate) fn bytes(&self) -> u64 {
        self.bytes.load(Ordering::Relaxed)
    }

    /// Counts a part that did not have to be fetched.
    pub(crate) fn count_kept(&self) {
        self.kept_parts.fetch_add(1, Ordering::Relaxed);
    }

    pub(crate) fn kept_parts(&self) -> u32 {
        self.kept_parts.load(Ordering::Relaxed)
    }

    /// How many parts the used keys take, once all of the state has come.
    pub(crate) fn key_parts(&self) -> u64 {
        self.used_keys.load(Ordering::Relaxed).div_ceil(PART_USED_KEYS as u64)
    }

    /// Counts the used keys to which some entries commit, and gives the bytes that they take in parts.
    fn count_keys(&self, entries: &[StateEntry]) -> u64 {
        let mut bytes = 0u64;
        for (_, value) in entries.iter().filter(|(key, _)| used_keys::is_digest(key)) {
            if let Some(day) = codec::decode(value, STATE_ENTRY_BYTES_MAX).ok().as_ref().and_then(used_keys::key_day) {
                self.used_keys.fetch_add(day.keys, Ordering::Relaxed);
                bytes = bytes.saturating_add(day.length).saturating_add(day.keys.saturating_mul(LENGTHS_BYTES_MAX));
            }
        }
        bytes
    }

    /// Whether bytes are the part of a number, as far as that can be told before all are there.
    pub(crate) fn admits(&self, bytes: &[u8], snapshot: &Snapshot, number: u32) -> bool {
        let Ok(part) = codec::decode::<SnapshotPart>(bytes, PART_BYTES_MAX) else { return false };
        let place = number as usize;
        let first_of_blocks = snapshot.subtrees.len() + snapshot.id_parts as usize;
        let is_right = match (&part, snapshot.subtrees.get(place)) {
            (SnapshotPart::Entries(entries), Some(root)) => is_subtree(place, entries, root),
            (SnapshotPart::Ids(_) | SnapshotPart::Entries(_), None) => place < first_of_blocks,
            (SnapshotPart::Blocks(_), None) => place >= first_of_blocks,
            _ => false,
        };
        let is_admitted = is_right && self.has_room(&part, place < snapshot.subtrees.len(), bytes.len());
        if is_admitted {
            self.bytes.fetch_add(bytes.len() as u64, Ordering::Relaxed);
        }
        is_admitted
    }

    /// Parts that are checked by themselves make room for the ids that they count, the others take it.
    fn has_room(&self, part: &SnapshotPart, is_checked: bool, bytes: usize) -> bool {
        let (made, taken) = match part {
            SnapshotPart::Entries(entries) if is_checked => {
                (ids_counted(entries).saturating_mul(ID_BYTES_MAX).saturating_add(self.count_keys(entries)), 0)
            }
            SnapshotPart::Entries(entries) => (0, bytes.max(entries.len().saturating_mul(ENTRY_BYTES_MIN)) as u64),
            _ => (0, bytes as u64),
        };
        let mut room = self.room.lock().unwrap_or_else(PoisonError::into_inner);
        let left = room.saturating_add(made).checked_sub(taken);
        *room = left.unwrap_or(*room);
        left.is_some()
    }
}

/// How many executed ids there are by some entries of the state.
fn ids_counted(entries: &[StateEntry]) -> u64 {
    // Few entries are of this kind: the first byte, which tells it, spares decoding all the others.
    let of_kind = codec::encode(&StateKey::TransactionIds(0));
    let slots = entries.iter().filter(|(key, _)| key.first() == of_kind.first());
    let counts = slots.filter_map(|(_, value)| match codec::decode(value, STATE_ENTRY_BYTES_MAX) {
        Ok(StateValue::TransactionIds(slot)) => Some(slot.counts.into_vec()),
        _ => None,
    });
    counts.flatten().fold(0u64, |sum, (_, count)| sum.saturating_add(count))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::codec::{Bytes, Version};
    use syndic_types::hash::Digest;
    use syndic_types::institution::InstitutionCode;
    use syndic_types::state::SlotState;

    #[test]
    fn there_is_room_for_the_ids_that_the_state_counts_and_for_a_bound_beyond() {
        let author: InstitutionCode = "AB".parse().unwrap();
        let counts = List::try_from(vec![(author, 3)]).unwrap();
        let slot = StateValue::TransactionIds(SlotState { version: Version, digest: Digest::ZERO, counts });
        let (key, value) = (codec::encode(&StateKey::TransactionIds(29_000_000)), codec::encode(&slot));
        let entry: StateEntry = (Bytes::try_from(key).unwrap(), Bytes::try_from(value).unwrap());
        let state = SnapshotPart::Entries(List::try_from(vec![entry]).unwrap());
        let (ids, blocks) = (SnapshotPart::Ids(List::new()), SnapshotPart::Blocks(List::new()));
        let incoming = Incoming::new(10);
        let check = |part: &SnapshotPart, bytes, expected| {
            let is_checked = matches!(part, SnapshotPart::Entries(_));
            assert_eq!(incoming.has_room(part, is_checked, bytes), expected, "{bytes}");
        };
        // What nobody has checked counts nothing.
        assert!(!incoming.has_room(&state, false, 11));
        assert!(!incoming.has_room(&state, false, 2), "an entry takes room however short it is");
        check(&ids, 11, false);
        check(&blocks, 10, true);
        check(&ids, 1, false);
        check(&state, 1_000, true);
        check(&ids, 3 * 41, true);
        check(&blocks, 1, false);
    }
}
