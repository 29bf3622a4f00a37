//! Keeps the running digests of [`used_keys`] equal to the keys that are retained.

use crate::execution::expiry;
use crate::state::{Overlay, Touched, Unreadable};
use std::collections::BTreeMap;
use syndic_types::codec::encode;
use syndic_types::families::payment_order::Key;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{EndingKey, StateKey};
use syndic_types::used_keys::{self, KeySum};

/// A block's changes to the digests, by day.
#[derive(Default)]
pub(super) struct KeyDigests(BTreeMap<u64, KeySum>);

impl KeyDigests {
    /// Counts the keys that the last transaction used.
    pub(super) fn count(&mut self, overlay: &Overlay<'_>, now: Timestamp) -> Result<(), Unreadable> {
        for Touched { key, before, after } in overlay.each_touched().filter(|entry| !entry.key.is_in_tree()) {
            let key = encode(key);
            if let Some(before) = before.filter(|before| used_keys::is_retained(before, now)) {
                self.0.entry(used_keys::last_day(before).ok_or(Unreadable)?).or_default().remove(&key, &encode(before));
            }
            if let Some(after) = after {
                self.0.entry(used_keys::last_day(after).ok_or(Unreadable)?).or_default().add(&key, &encode(after));
            }
        }
        Ok(())
    }

    /// Writes the digests that changed, and queues each new one for deletion.
    pub(super) fn close(self, overlay: &mut Overlay<'_>) -> Result<(), Unreadable> {
        for (day, mut sum) in self.0 {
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
