//! Delays the forwarding of large batches, so that the peers' IDONTWANT messages arrive first.
//!
//! The author sends a batch to every connected peer. Verifying a few large transactions takes less time than an IDONTWANT
//! needs on a busy link, so without the delay the receivers send each other copies.

use crate::bounds::LARGE_BATCH_BYTES;
use libp2p::PeerId;
use libp2p::gossipsub::MessageId;
use std::collections::VecDeque;
use std::time::{Duration, Instant};

/// Far below the second after which a node requests a missing batch, and the time for which gossip caches one.
const DELAY: Duration = Duration::from_millis(100);
/// A further batch is forwarded at once.
const WAITING_MAX: usize = 1024;

/// Valid batches that wait to be forwarded, oldest first, each with the peer that delivered it.
#[derive(Default)]
pub(super) struct Relay(VecDeque<(Instant, MessageId, PeerId)>);

impl Relay {
    /// Queues a batch of so many bytes. Returns false if it must be forwarded at once.
    pub(super) fn delay(&mut self, now: Instant, id: &MessageId, source: PeerId, bytes: usize) -> bool {
        let waits = bytes >= LARGE_BATCH_BYTES && self.0.len() < WAITING_MAX;
        if waits {
            self.0.push_back((now + DELAY, id.clone(), source));
        }
        waits
    }

    /// Takes the next batch whose delay has passed.
    pub(super) fn next_due(&mut self, now: Instant) -> Option<(MessageId, PeerId)> {
        if self.0.front()?.0 > now {
            return None;
        }
        self.0.pop_front().map(|(_, id, source)| (id, source))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_large_batches_wait_and_the_queue_is_bounded() {
        let (mut relay, now) = (Relay::default(), Instant::now());
        let (id, source) = (MessageId::new(b"batch"), PeerId::random());
        assert!(!relay.delay(now, &id, source, LARGE_BATCH_BYTES - 1));
        let queued = (0..=WAITING_MAX).filter(|_| relay.delay(now, &id, source, LARGE_BATCH_BYTES)).count();
        assert_eq!(queued, WAITING_MAX);
        assert_eq!(relay.next_due(now + DELAY / 2), None);
        let due: Vec<_> = std::iter::from_fn(|| relay.next_due(now + DELAY)).collect();
        assert_eq!(due, vec![(id, source); WAITING_MAX]);
    }
}
