//! Avoids repeated signature checks for replayed votes and attestations.
//!
//! Repeats cannot simply be dropped: the core uses them to notice and help a validator that is still voting on a
//! finalized block. So recent ones are served from a cache, and verification of old ones is rate-limited per peer.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;
use syndic_types::codec::{Encode, encode};
use syndic_types::signature::PublicKey;
use syndic_types::verified::Verified;
use tokio::time::Instant;

/// The entries in each of the two cache generations: more than 64 validators can sign in the recent views and heights.
const CACHED_MIN: usize = 8192;
/// The minimum interval between verifications of old messages from one peer.
const OLD_PAUSE: Duration = Duration::from_millis(100);

pub(super) struct Replays<T> {
    verified: [HashMap<Vec<u8>, Verified<T>>; 2],
    last_old: BTreeMap<PublicKey, Instant>,
}

impl<T> Default for Replays<T> {
    fn default() -> Self {
        Self { verified: Default::default(), last_old: BTreeMap::new() }
    }
}

impl<T: Encode + Clone> Replays<T> {
    /// Returns the cached result, or else calls `verify`. Returns `None` if the rate limit drops the message.
    pub(super) fn verify<E>(
        &mut self,
        from: PublicKey,
        message: T,
        is_old: bool,
        verify: impl FnOnce(T) -> Result<Verified<T>, E>,
    ) -> Option<Result<Verified<T>, E>> {
        let key = encode(&message);
        if let Some(known) = self.verified.iter().find_map(|generation| generation.get(&key)) {
            return Some(Ok(known.clone()));
        }
        if is_old {
            self.last_old.retain(|_, at| at.elapsed() < OLD_PAUSE);
            if self.last_old.contains_key(&from) {
                return None;
            }
            self.last_old.insert(from, Instant::now());
        }
        Some(verify(message).inspect(|verified| {
            let [newer, older] = &mut self.verified;
            if newer.len() >= CACHED_MIN {
                std::mem::swap(newer, older);
                newer.clear();
            }
            newer.insert(key, verified.clone());
        }))
    }
}
