//! Bodies: how much memory those of all requests together may take while they arrive and are decoded.
//!
//! - a byte is charged when it has come, not when it is announced;
//! - when all is taken, the body that has been arriving longest is refused: one that is sent without pause has arrived
//!   long before.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use syndic_service::limits::eviction::{Place, Places};
use tokio_util::sync::CancellationToken;

/// Eight of the largest bodies, or a thousand of common size.
const BYTES_MAX: usize = 64 * 1024 * 1024;

/// The bodies. Cheap to clone.
#[derive(Clone, Default)]
pub(crate) struct Bodies {
    arriving: Places,
    bytes: Arc<AtomicUsize>,
}

/// A body that is arriving.
pub(crate) struct Arriving {
    bodies: Bodies,
    _place: Place,
    refused: CancellationToken,
    charge: Charge,
}

/// What a body was charged, until it is dropped.
pub(crate) struct Charge {
    bytes: Arc<AtomicUsize>,
    charged: usize,
}

impl Drop for Charge {
    fn drop(&mut self) {
        self.bytes.fetch_sub(self.charged, Ordering::Relaxed);
    }
}

impl Bodies {
    /// A body begins to arrive.
    pub(crate) fn begin(&self) -> Arriving {
        let refused = CancellationToken::new();
        let charge = Charge { bytes: Arc::clone(&self.bytes), charged: 0 };
        Arriving { bodies: self.clone(), _place: self.arriving.enter(refused.clone()), refused, charge }
    }
}

impl Arriving {
    /// Charges some bytes more; `false` if there is no room, not even at the cost of older bodies.
    pub(crate) fn charge(&mut self, bytes: usize) -> bool {
        self.charge.charged = self.charge.charged.saturating_add(bytes);
        let total = self.bodies.bytes.fetch_add(bytes, Ordering::Relaxed).saturating_add(bytes);
        if total > BYTES_MAX {
            // What the refused one held is given back in a moment, and meanwhile all others go on.
            self.bodies.arriving.oldest_goes();
        }
        !self.refused.is_cancelled() && total <= 2 * BYTES_MAX
    }

    /// Waits until this body must make room for others.
    pub(crate) async fn refused(&self) {
        self.refused.cancelled().await;
    }

    /// It has arrived; it counts until the charge is dropped.
    pub(crate) fn end(self) -> Charge {
        self.charge
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_body_that_has_been_arriving_longest_makes_room() {
        let bodies = Bodies::default();
        let mut all: Vec<Arriving> = (0..3).map(|_| bodies.begin()).collect();
        let [slow, other, quick] = &mut all[..] else { unreachable!() };
        assert!(slow.charge(BYTES_MAX / 2) && other.charge(BYTES_MAX / 2));
        assert!(quick.charge(1));
        assert!(slow.refused.is_cancelled() && !other.refused.is_cancelled() && !slow.charge(1));
        drop(all);
        assert_eq!(bodies.bytes.load(Ordering::Relaxed), 0);
    }

    #[test]
    fn what_has_arrived_counts_until_it_is_decoded() {
        let bodies = Bodies::default();
        let mut body = bodies.begin();
        assert!(body.charge(7));
        let charge = body.end();
        assert_eq!(bodies.bytes.load(Ordering::Relaxed), 7);
        drop(charge);
        assert_eq!(bodies.bytes.load(Ordering::Relaxed), 0);
    }
}
