//! Batches that are being verified or stored, so that none is verified twice, and none is asked for while it is here already.

use std::collections::BTreeSet;
use std::sync::Mutex;
use syndic_types::hash::Digest;

/// The batches that arrive.
#[derive(Default)]
pub struct InFlight(Mutex<BTreeSet<Digest>>);

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use InFlight as Arriving;

impl InFlight {
    /// Notes that a batch arrived; false if it was noted before. Whoever is told true ends it.
    pub fn begin(&self, digest: &Digest) -> bool {
        self.0.lock().is_ok_and(|mut batches| batches.insert(*digest))
    }

    /// Whether a batch is on its way from here to the store.
    pub fn contains(&self, digest: &Digest) -> bool {
        self.0.lock().is_ok_and(|batches| batches.contains(digest))
    }

    /// The batch is stored, or was found to be invalid.
    pub fn end(&self, digest: &Digest) {
        if let Ok(mut batches) = self.0.lock() {
            batches.remove(digest);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::{Context, hash};

    #[test]
    fn a_batch_arrives_once_until_it_ends() {
        let (arriving, digest) = (InFlight::default(), hash(Context::Batch, b"one"));
        assert!(arriving.begin(&digest) && arriving.contains(&digest));
        assert!(!arriving.begin(&digest));
        arriving.end(&digest);
        assert!(!arriving.contains(&digest) && arriving.begin(&digest));
    }
}
