//! Votes and attestations that come again cost no signature check.
//!
//! The core needs repeats: it helps a validator that still votes on what is final. So a recent one is passed on from a
//! cache, and of those that are long over each peer has only a few verified.

use std::collections::{BTreeMap, HashMap};
use std::time::{Duration, Instant};
use syndic_types::codec::{Encode, encode};
use syndic_types::signature::PublicKey;
use syndic_types::verified::Verified;

/// The size of each of two generations: more than 64 validators sign in the views and heights that are not long over.
const CACHED_MIN: usize = 8192;
/// Between two checks of old messages of one peer.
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
    /// The result of `verify`, which is called only where necessary; none if the message is dropped.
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
