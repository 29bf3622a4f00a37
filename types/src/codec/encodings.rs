//! Many encodings in one buffer, so that none needs an allocation of its own.

use super::{Encode, append};

/// Internal: byte strings that lie one after another.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Encodings {
    bytes: Vec<u8>,
    ends: Vec<usize>,
}

impl Encodings {
    /// The encodings of some values.
    pub fn of<T: Encode>(values: impl IntoIterator<Item = T>) -> Self {
        Self::written(values, |value, bytes| append(&value, bytes))
    }

    /// What `write` appends for each item.
    pub fn written<T>(items: impl IntoIterator<Item = T>, mut write: impl FnMut(T, &mut Vec<u8>)) -> Self {
        let items = items.into_iter();
        let mut bytes = Vec::with_capacity(items.size_hint().0.saturating_mul(96));
        let ends = items.map(|item| {
            write(item, &mut bytes);
            bytes.len()
        });
        Self { ends: ends.collect(), bytes }
    }

    /// Each of them, in order.
    pub fn slices(&self) -> Vec<&[u8]> {
        let mut start = 0;
        self.ends
            .iter()
            .map(|end| self.bytes.get(std::mem::replace(&mut start, *end)..*end).unwrap_or_default())
            .collect()
    }
}
