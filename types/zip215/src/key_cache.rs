//! A direct-mapped cache of decompressed public keys. It saves a square root and changes no result.

use std::sync::{Mutex, MutexGuard};

/// At most 7 MiB for each backend that is in use.
const SLOTS: usize = 1 << 14;

type Slot<P> = Option<([u8; 32], P)>;

pub(crate) struct KeyCache<P>([Mutex<Slot<P>>; SLOTS]);

impl<P: Copy> KeyCache<P> {
    pub(crate) const fn new() -> Self {
        Self([const { Mutex::new(None) }; SLOTS])
    }

    /// A slot that another thread is using is not worth waiting for.
    fn slot(&self, &[first, second, ..]: &[u8; 32]) -> Option<MutexGuard<'_, Slot<P>>> {
        self.0.get(usize::from(u16::from_le_bytes([first, second])) % SLOTS)?.try_lock().ok()
    }

    #[inline]
    pub(crate) fn get(&self, key: &[u8; 32]) -> Option<P> {
        self.slot(key)?.as_ref().filter(|(cached, _)| cached == key).map(|(_, point)| *point)
    }

    pub(crate) fn insert(&self, key: &[u8; 32], point: &P) {
        if let Some(mut slot) = self.slot(key) {
            *slot = Some((*key, *point));
        }
    }
}
