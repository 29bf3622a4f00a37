//! The batches that are being verified or stored, tracked so that none is verified twice or fetched needlessly.

use std::collections::BTreeSet;
use std::sync::Mutex;
use syndic_types::hash::Digest;

/// The digests of the batches that have arrived but are not stored yet.
#[derive(Default)]
pub struct InFlight(Mutex<BTreeSet<Digest>>);

/// The name up to release 0.2.0.
#[doc(hidden)]
pub use InFlight as Arriving;

impl InFlight {
    /// Marks a batch as in flight; returns false if it already was. A true result must be paired with `end`.
    pub fn begin(&self, digest: &Digest) -> bool {
        self.0.lock().is_ok_and(|mut batches| batches.insert(*digest))
    }

    /// Whether a batch is being verified or stored.
    pub fn contains(&self, digest: &Digest) -> bool {
        self.0.lock().is_ok_and(|batches| batches.contains(digest))
    }

    /// Clears the mark, after the batch was stored or discarded.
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
