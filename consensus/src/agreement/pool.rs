//! The batches that could be ordered: which this node holds, and who else announced them.
//!
//! - a batch can be listed once this node holds it and validators of a quorum, itself counted, announced it. Announcements
//!   are not relayed, so a node that has no direct link to a quorum needs them only from a third of the weight;
//! - one that this node does not hold is lacking once there is no quorum without those who announced it: somebody honest is
//!   among them, so it is there to be had, and others may count a leader's time because of it;
//! - what is final, or too old to be listed again, is dropped;
//! - what one validator can make us remember of batches that we do not hold is bounded.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Bound;
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp, Weight};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};

use super::interface::BatchInfo;

/// Announcements of batches not held here that are remembered for each validator; a further one is dropped, and
/// counts when its validator announces it again.
const ANNOUNCED_NOT_HELD_MAX: u32 = 16_384;
/// How many batches one fetch names.
const FETCHED_MAX: usize = 64;

#[derive(Debug, Clone)]
struct Entry {
    info: Option<BatchInfo>,
    /// Creation time if held, else when it was first announced.
    time: Timestamp,
    announced_by: BTreeSet<ValidatorIndex>,
    weight: Weight,
}

/// The last batch of each author that was announced again.
pub(super) type LastChosen = BTreeMap<InstitutionCode, (Timestamp, Digest)>;

/// What a block may list.
#[derive(Debug, Clone, Copy)]
pub(super) struct Room {
    /// How many batches.
    pub(super) batches: usize,
    /// How many bytes they have together.
    pub(super) bytes: u64,
    /// After how many bytes none is added.
    pub(super) enough: u64,
}

/// Who must hold a batch for it to be chosen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Holders {
    /// This node, and enough validators that have announced it.
    Announced,
    ThisNode,
}

/// The batches of the last hour that are not final.
#[derive(Debug, Clone, Default)]
pub(super) struct BatchPool {
    entries: BTreeMap<Digest, Entry>,
    by_time: BTreeSet<(Timestamp, Digest)>,
    /// Held and announced by a quorum, by author and creation time.
    listable: BTreeMap<InstitutionCode, BTreeSet<(Timestamp, Digest)>>,
    /// Held, by author and creation time.
    held: BTreeMap<InstitutionCode, BTreeSet<(Timestamp, Digest)>>,
    /// Announced by somebody honest, not held.
    lacking: BTreeSet<Digest>,
    /// How many announcements of each validator are of batches not held.
    not_held: BTreeMap<ValidatorIndex, u32>,
    /// Whether this node cannot receive the announcements of a quorum.
    is_relayed: bool,
}

/// Whether a batch may be listed by a block.
pub(super) fn is_in_window(batch: &BatchInfo, timestamp: Timestamp, epoch: Epoch) -> bool {
    let is_of_epoch = batch.epoch == epoch || batch.epoch.checked_add(1) == Some(epoch);
    is_of_epoch && batch.created <= timestamp && timestamp < batch.created.saturating_add(BATCH_WINDOW_MILLISECONDS)
}

impl BatchPool {
    /// What is known of a batch that is held.
    pub(super) fn held(&self, digest: &Digest) -> Option<&BatchInfo> {
        self.entries.get(digest)?.info.as_ref()
    }

    /// The authors of the batches that are held and not final.
    pub(super) fn authors(&self) -> impl ExactSizeIterator<Item = InstitutionCode> {
        self.held.keys().copied()
    }

    /// Whether somebody honest holds a batch that this node does not.
    pub(super) fn is_lacking(&self, digest: &Digest) -> bool {
        self.lacking.contains(digest)
    }

    /// A batch became durable here; `false` if it was before.
    pub(super) fn hold(&mut self, info: BatchInfo, own: Option<ValidatorIndex>, set: &ValidatorSet) -> bool {
        let digest = info.digest;
        let entry = self.entries.entry(digest).or_insert_with(|| Entry {
            info: None,
            time: info.created,
            announced_by: BTreeSet::new(),
            weight: Weight::ZERO,
        });
        if entry.info.is_some() {
            return false;
        }
        self.by_time.remove(&(entry.time, digest));
        self.by_time.insert((info.created, digest));
        self.held.entry(info.author).or_default().insert((info.created, digest));
        (entry.info, entry.time) = (Some(info), info.created);
        for validator in &entry.announced_by {
            if let Some(count) = self.not_held.get_mut(validator) {
                *count = count.saturating_sub(1);
            }
        }
        self.lacking.remove(&digest);
        if let Some(own) = own {
            Self::add(entry, own, set);
        }
        self.list(digest, set);
        true
    }

    /// A validator holds a batch; true if this node lacks it from now on.
    pub(super) fn announce(
        &mut self,
        digest: Digest,
        from: ValidatorIndex,
        now: Timestamp,
        set: &ValidatorSet,
    ) -> bool {
        let is_held = self.held(&digest).is_some();
        let not_held = self.not_held.entry(from).or_default();
        if !is_held && *not_held >= ANNOUNCED_NOT_HELD_MAX {
            return false;
        }
        let by_time = &mut self.by_time;
        let entry = self.entries.entry(digest).or_insert_with(|| {
            by_time.insert((now, digest));
            Entry { info: None, time: now, announced_by: BTreeSet::new(), weight: Weight::ZERO }
        });
        if Self::add(entry, from, set) && !is_held {
            *not_held = not_held.saturating_add(1);
        }
        self.list(digest, set)
    }

    fn add(entry: &mut Entry, validator: ValidatorIndex, set: &ValidatorSet) -> bool {
        let is_new = entry.announced_by.insert(validator);
        if is_new {
            // Never more than the total of the set, which fits.
            entry.weight = entry.weight.saturating_add(set.weight(validator).get());
        }
        is_new
    }

    /// Notes what can be listed, and what is lacking; true if the latter is new.
    fn list(&mut self, digest: Digest, set: &ValidatorSet) -> bool {
        let Some(entry) = self.entries.get(&digest) else { return false };
        let includes_honest = !set.total().saturating_sub(entry.weight.get()).is_quorum_of(set.total());
        let Some(info) = &entry.info else {
            return includes_honest && self.lacking.insert(digest);
        };
        if entry.weight.is_quorum_of(set.total()) || (self.is_relayed && includes_honest) {
            self.listable.entry(info.author).or_default().insert((info.created, digest));
        }
        false
    }

    /// Records whether this node lacks a direct link to a quorum, and recomputes what can be listed.
    pub(super) fn set_relayed(&mut self, is_relayed: bool, set: &ValidatorSet) {
        if std::mem::replace(&mut self.is_relayed, is_relayed) != is_relayed {
            self.listable.clear();
            for info in self.held_all() {
                self.list(info.digest, set);
            }
        }
    }

    /// A batch is final, or can never be listed again.
    pub(super) fn remove(&mut self, digest: &Digest) {
        let Some(entry) = self.entries.remove(digest) else { return };
        self.by_time.remove(&(entry.time, *digest));
        if let Some(info) = &entry.info {
            for batches in [&mut self.listable, &mut self.held] {
                let Some(of_author) = batches.get_mut(&info.author) else { continue };
                of_author.remove(&(info.created, *digest));
                if of_author.is_empty() {
                    batches.remove(&info.author);
                }
            }
        }
        self.lacking.remove(digest);
        if entry.info.is_none() {
            for validator in &entry.announced_by {
                if let Some(count) = self.not_held.get_mut(validator) {
                    *count = count.saturating_sub(1);
                }
            }
        }
    }

    /// Drops what no block after `last_final` can list.
    pub(super) fn forget_expired(&mut self, last_final: Timestamp) {
        let Some(limit) = last_final.checked_sub(BATCH_WINDOW_MILLISECONDS) else { return };
        while let Some((time, digest)) = self.by_time.first().copied().filter(|(time, _)| *time <= limit) {
            self.remove(&digest);
            self.by_time.remove(&(time, digest));
        }
    }

    /// The batches that a block of this time could list, as far as they fit: of each author in turn the oldest, so that
    /// nobody's batches, whatever time they name, keep out those of others.
    pub(super) fn choose(
        &self,
        timestamp: Timestamp,
        epoch: Epoch,
        room: Room,
        holders: Holders,
        is_ordered: impl Fn(&Digest) -> bool,
    ) -> Vec<Digest> {
        let of_author = |batches: &BTreeSet<(Timestamp, Digest)>| {
            let made = batches.range(..(timestamp.saturating_add(1), Digest::ZERO));
            let known = made.filter_map(|(_, digest)| self.held(digest));
            known
                .filter(|info| is_in_window(info, timestamp, epoch) && !is_ordered(&info.digest))
                .take(room.batches)
                .copied()
                .collect::<VecDeque<BatchInfo>>()
        };
        let eligible = match holders {
            Holders::Announced => &self.listable,
            Holders::ThisNode => &self.held,
        };
        let mut waiting: VecDeque<VecDeque<BatchInfo>> = eligible.values().map(of_author).collect();
        // Another one begins each time: where there is room for few, that is not always for the same.
        let authors = u64::try_from(waiting.len()).unwrap_or_default();
        let first = timestamp.get().checked_rem(authors).and_then(|first| usize::try_from(first).ok());
        waiting.rotate_left(first.unwrap_or_default());
        let (mut chosen, mut bytes) = (Vec::new(), 0u64);
        while let Some(mut of_author) = waiting.pop_front() {
            let Some(info) = of_author.pop_front() else { continue };
            if chosen.len() >= room.batches || bytes >= room.enough {
                break;
            }
            let with_it = bytes.saturating_add(info.bytes);
            // What does not fit waits for the next block; others' smaller ones may fit. The first always does.
            if with_it <= room.bytes || chosen.is_empty() {
                bytes = with_it;
                chosen.push(info.digest);
                waiting.push_back(of_author);
            }
        }
        chosen
    }

    /// The next moment at which a batch that is dated ahead enters its window.
    pub(super) fn next_dated_ahead(&self, now: Timestamp) -> Option<Timestamp> {
        self.by_time.range((now.saturating_add(1), Digest::ZERO)..).next().map(|(time, _)| *time)
    }

    /// All batches that are held and not final.
    pub(super) fn held_all(&self) -> Vec<BatchInfo> {
        self.entries.values().filter_map(|entry| entry.info).collect()
    }

    /// Some of the batches that are held and not final, to be announced again: of each author in turn the next after those that
    /// were chosen last, so that nobody's many, whatever time they name, keep out those of others.
    pub(super) fn held_in_turn(&self, last: &mut LastChosen, limit: usize) -> Vec<Digest> {
        last.retain(|author, _| self.held.contains_key(author));
        let of_author = |(author, batches): (&InstitutionCode, &BTreeSet<(Timestamp, Digest)>)| {
            let from = last.get(author).copied();
            let after = batches.range((from.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded));
            let again = from.into_iter().flat_map(|from| batches.range(..=from));
            (*author, after.chain(again).take(limit).copied().collect::<VecDeque<_>>())
        };
        let mut waiting: VecDeque<_> = self.held.iter().map(of_author).collect();
        let mut chosen = Vec::new();
        while chosen.len() < limit
            && let Some((author, mut batches)) = waiting.pop_front()
        {
            if let Some((time, digest)) = batches.pop_front() {
                last.insert(author, (time, digest));
                chosen.push(digest);
                waiting.push_back((author, batches));
            }
        }
        chosen
    }

    /// Some of the batches that this node lacks. Unless it knows of nothing else to order, only those that a quorum announced:
    /// under load gossip is about to bring the others.
    pub(super) fn lacking(&self, is_idle: bool, set: &ValidatorSet) -> Vec<Digest> {
        let has_quorum =
            |digest: &Digest| self.entries.get(digest).is_some_and(|entry| entry.weight.is_quorum_of(set.total()));
        self.lacking.iter().filter(|digest| is_idle || has_quorum(digest)).take(FETCHED_MAX).copied().collect()
    }
}
