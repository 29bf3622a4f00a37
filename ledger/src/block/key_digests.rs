//! Keeps the running digests of [`used_keys`] equal to the keys that are retained.

use crate::execution::expiry;
use crate::state::{Overlay, Touched, Unreadable};
use std::collections::BTreeMap;
use syndic_types::codec;
use syndic_types::families::payment_order::Key;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{EndingKey, StateKey, StateValue};
use syndic_types::used_keys::{self, KeySum};

/// A block's changes to the digests, by day.
#[derive(Default)]
pub(super) struct KeyDigests {
    days: BTreeMap<u64, KeySum>,
    /// Reused for the encoding of each entry.
    buffer: Vec<u8>,
}

impl KeyDigests {
    /// Counts the keys that the last transaction used.
    pub(super) fn count(&mut self, overlay: &Overlay<'_>, now: Timestamp) -> Result<(), Unreadable> {
        for Touched { key, before, after } in overlay.each_touched().filter(|entry| !entry.key.is_in_tree()) {
            if let Some(before) = before.filter(|before| used_keys::is_retained(before, now)) {
                self.apply(key, before, KeySum::remove)?;
            }
            if let Some(after) = after {
                self.apply(key, after, KeySum::add)?;
            }
        }
        Ok(())
    }

    fn apply(
        &mut self,
        key: &StateKey,
        value: &StateValue,
        change: fn(&mut KeySum, &[u8], &[u8]),
    ) -> Result<(), Unreadable> {
        let sum = self.days.entry(used_keys::last_day(value).ok_or(Unreadable)?).or_default();
        self.buffer.clear();
        codec::append(key, &mut self.buffer);
        let key_length = self.buffer.len();
        codec::append(value, &mut self.buffer);
        let (key, value) = self.buffer.split_at(key_length);
        change(sum, key, value);
        Ok(())
    }

    /// Writes the digests that changed, and queues each new one for deletion.
    pub(super) fn close(self, overlay: &mut Overlay<'_>) -> Result<(), Unreadable> {
        for (day, mut sum) in self.days {
            let key = StateKey::PaymentOrder(Key::Day(day));
            match overlay.get(key)? {
                Some(stored) => sum.add_day(used_keys::key_day(stored).ok_or(Unreadable)?),
                None => expiry::note(overlay, used_keys::end_of(day), EndingKey::Entry(key))?,
            }
            overlay.set(key, Some(sum.to_value()))?;
        }
        Ok(())
    }
}
