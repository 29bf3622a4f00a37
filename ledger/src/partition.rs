//! Hash partitioning, by which an audit that would exceed its memory becomes several passes over the same data.
//!
//! Each pass sees everything, but keeps only the items of its partition. Items that are compared with each other share the
//! value by which they are partitioned, so the passes together find what a single one would.

use syndic_types::codec::Encode;
use syndic_types::hash::{self, Context};

/// Internal: the values whose hash ends in certain bits. The default is all values.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Partition {
    mask: u16,
    bits: u16,
}

impl Partition {
    /// Its two halves; `None` if it cannot be split further.
    pub fn split(self) -> Option<[Self; 2]> {
        let next = self.mask.checked_add(1)?;
        Some([self.bits, self.bits | next].map(|bits| Self { mask: self.mask | next, bits }))
    }

    /// Holds for exactly one of the partitions that splitting leaves. That one makes the checks that are needed only once.
    pub const fn is_first(self) -> bool {
        self.bits == 0
    }

    pub(crate) const fn is_whole(self) -> bool {
        self.mask == 0
    }

    pub(crate) fn contains(self, value: &impl Encode) -> bool {
        self.is_whole() || {
            let [first, second, ..] = *hash::hash_of(Context::Document, value).as_bytes();
            u16::from_le_bytes([first, second]) & self.mask == self.bits
        }
    }

    /// Three partitions of two sizes that cover everything.
    #[cfg(test)]
    pub(crate) fn uneven() -> [Self; 3] {
        let [first, rest] = Self::default().split().unwrap();
        let [second, third] = rest.split().unwrap();
        [first, second, third]
    }
}
