//! Keeps the running digests of [`used_keys`] equal to the keys that are retained.
//!
//! The keys are hashed after the block's last transaction, in parallel if the host can.

use crate::execution::expiry;
use crate::families::idempotency::window;
use crate::state::{Overlay, Touched, Unreadable};
use std::collections::BTreeMap;
use std::ops::Range;
use syndic_types::codec;
use syndic_types::dated_keys::{KeyDate, KeyWindow};
use syndic_types::families::payment_order::Key;
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::{EndingKey, StateKey, StateValue};
use syndic_types::used_keys::{self, KeySum};

/// So many entries are hashed as one job.
const JOB_ENTRIES: usize = 64;

/// A block's changes to the digests.
pub(super) struct KeyDigests {
    /// By the key of the digest.
    changes: BTreeMap<Key, Vec<Change>>,
    /// The encoded keys and values of the changes.
    bytes: Vec<u8>,
    /// The first and the last date that can have had a digest before the block; none before protocol 7.
    dates: Option<(KeyDate, KeyDate)>,
}

/// An entry that is added to a digest, or taken out.
struct Change {
    key: Range<usize>,
    value: Range<usize>,
    apply: fn(&mut KeySum, &[u8], &[u8]),
}

impl KeyDigests {
    /// Begins a block whose parent had the time `before`.
    pub(super) fn open(
        overlay: &mut Overlay<'_>,
        before: Timestamp,
        config: &ProtocolConfig,
    ) -> Result<Self, Unreadable> {
        let window = config.keys_can_be_dated.then(|| window(overlay)).transpose()?;
        let dates = window.map(|window| (window.oldest(before), KeyWindow::newest(before)));
        Ok(Self { changes: BTreeMap::new(), bytes: Vec::new(), dates })
    }

    /// Counts the keys that the last transaction used.
    pub(super) fn count(&mut self, overlay: &Overlay<'_>, now: Timestamp) -> Result<(), Unreadable> {
        for Touched { key, before, after } in overlay.each_touched().filter(|entry| !entry.key.is_in_tree()) {
            if let Some(before) = before.filter(|before| used_keys::is_retained(before, now)) {
                self.note(key, before, KeySum::remove)?;
            }
            if let Some(after) = after {
                self.note(key, after, KeySum::add)?;
            }
        }
        Ok(())
    }

    fn note(
        &mut self,
        key: &StateKey,
        value: &StateValue,
        apply: fn(&mut KeySum, &[u8], &[u8]),
    ) -> Result<(), Unreadable> {
        let digest = if let StateKey::PaymentOrder(Key::ClaimedOn(date, _)) = key {
            Key::Date(*date)
        } else {
            Key::Day(used_keys::last_day(value).ok_or(Unreadable)?)
        };
        let start = self.bytes.len();
        codec::append(key, &mut self.bytes);
        let middle = self.bytes.len();
        codec::append(value, &mut self.bytes);
        self.changes.entry(digest).or_default().push(Change {
            key: start..middle,
            value: middle..self.bytes.len(),
            apply,
        });
        Ok(())
    }

    fn sum(&self, changes: &[Change]) -> KeySum {
        let (mut sum, bytes) =
            (KeySum::default(), |range: &Range<usize>| self.bytes.get(range.clone()).unwrap_or_default());
        changes.iter().for_each(|Change { key, value, apply }| apply(&mut sum, bytes(key), bytes(value)));
        sum
    }

    /// Writes the digests that changed. A day's new digest is queued for deletion, and a date's goes when it leaves the window.
    pub(super) fn close(self, overlay: &mut Overlay<'_>, now: Timestamp) -> Result<(), Unreadable> {
        let mut oldest = KeyDate::default();
        if let Some((first, last)) = self.dates {
            oldest = window(overlay)?.oldest(now);
            for date in (first.get()..=last.get()).map(KeyDate::new).take_while(|date| *date < oldest) {
                overlay.remove(StateKey::PaymentOrder(Key::Date(date)))?;
            }
        }
        for (digest, changes) in &self.changes {
            // The block has narrowed the window since.
            if matches!(digest, Key::Date(date) if *date < oldest) {
                continue;
            }
            let (key, mut sum) = (StateKey::PaymentOrder(*digest), KeySum::default());
            overlay.map_chunks(changes, JOB_ENTRIES, |some| self.sum(some)).iter().for_each(|part| sum.add_sum(part));
            match (overlay.get(key)?, digest) {
                (Some(stored), _) => sum.add_day(used_keys::key_day(stored).ok_or(Unreadable)?),
                (None, Key::Day(day)) => expiry::note(overlay, used_keys::end_of(*day), EndingKey::Entry(key))?,
                (None, _) => {}
            }
            overlay.set(key, Some(sum.to_value()))?;
        }
        Ok(())
    }
}
