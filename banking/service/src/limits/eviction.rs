//! Places: who makes the node wait, the oldest first. When room is short, the oldest is asked to go.
//!
//! - what is honest has what it came for within milliseconds, so it is never the oldest for long;
//! - so whoever holds things up, in whatever numbers, can only drive out itself.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use tokio_util::sync::CancellationToken;

/// The places. Cheap to clone.
#[derive(Clone, Default)]
pub struct Places(Arc<Inner>);

#[derive(Default)]
struct Inner {
    waiting: Mutex<BTreeMap<u64, CancellationToken>>,
    next: AtomicU64,
}

/// A place, until it is dropped.
pub struct Place {
    places: Places,
    number: u64,
}

impl Places {
    /// Enters behind all others; the token is cancelled when whoever has it must go.
    pub fn enter(&self, token: CancellationToken) -> Place {
        let number = self.0.next.fetch_add(1, Ordering::Relaxed);
        if let Ok(mut waiting) = self.0.waiting.lock() {
            waiting.insert(number, token);
        }
        Place { places: self.clone(), number }
    }

    /// The same, and the oldest go until there are no more than so many.
    pub(crate) fn enter_within(&self, limit: usize, token: CancellationToken) -> Place {
        let place = self.enter(token);
        while self.len() > limit && self.oldest_goes() {}
        place
    }

    /// Asks the oldest to go; `false` if there is none.
    pub fn oldest_goes(&self) -> bool {
        let oldest = self.0.waiting.lock().ok().and_then(|mut waiting| waiting.pop_first());
        oldest.inspect(|(_, token)| token.cancel()).is_some()
    }

    fn len(&self) -> usize {
        self.0.waiting.lock().map_or(0, |waiting| waiting.len())
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        if let Ok(mut waiting) = self.places.0.waiting.lock() {
            waiting.remove(&self.number);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_oldest_goes_first_and_who_left_is_not_asked() {
        let places = Places::default();
        let tokens: Vec<CancellationToken> = (0..4).map(|_| CancellationToken::new()).collect();
        let mut held: Vec<Place> = tokens.iter().map(|token| places.enter(token.clone())).collect();
        held.remove(0);
        assert!(places.oldest_goes());
        let _last = places.enter_within(2, CancellationToken::new());
        let gone: Vec<bool> = tokens.iter().map(CancellationToken::is_cancelled).collect();
        assert_eq!(gone, [false, true, true, false]);
        drop(held);
        assert_eq!(places.len(), 1);
    }
}
