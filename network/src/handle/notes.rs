//! The handle's methods for notes and published addresses. Internal to Syndic's crates.

use super::NetworkHandle;
use crate::notes::{NOTE_BYTES_MAX, Topic};
use crate::peers::PeerRecord;
use crate::published::DialPolicy;
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_types::signature::PublicKey;

#[doc(hidden)]
impl NetworkHandle {
    fn record_of(&self, key: &PublicKey) -> Option<Arc<PeerRecord>> {
        let shared = self.link().shared;
        shared.peers.get(key).or_else(|| shared.replicas.get(key))
    }

    /// Leaves a note for a listed key. Repeating it sends nothing. A note above [`NOTE_BYTES_MAX`] is not sent.
    pub fn set_note(&self, to: &PublicKey, topic: Topic, note: &Arc<[u8]>) {
        if let Some(record) = self.record_of(to).filter(|_| note.len() <= NOTE_BYTES_MAX) {
            record.notes().set(topic, note);
        }
    }

    /// The last note of a connected key, unchecked.
    pub fn note_from(&self, key: &PublicKey, topic: Topic) -> Option<Arc<[u8]>> {
        self.record_of(key)?.notes().received(topic)
    }

    /// Replaces the addresses at which listed keys are looked for after their configured ones. It admits no key.
    pub fn set_published(&self, published: BTreeMap<PublicKey, Vec<String>>, policy: DialPolicy) {
        self.roster.send_if_modified(|roster| {
            let is_changed = (&roster.published, &roster.dial_policy) != (&published, &policy);
            (roster.published, roster.dial_policy) = (published, policy);
            is_changed
        });
    }
}
