//! Selects the first k items of a sequence in bounded memory, so that an account that creates a million offers,
//! auctions or requests cannot exhaust the memory of a node that lists them.

/// Keeps the items with the smallest keys.
pub struct TopK<T, K> {
    most: usize,
    key: fn(&T) -> K,
    found: Vec<T>,
}

impl<T, K: Ord> TopK<T, K> {
    /// Keeps at most `most` items, in ascending order of `key`.
    pub fn new(most: usize, key: fn(&T) -> K) -> Self {
        Self { most, key, found: Vec::new() }
    }

    pub fn add(&mut self, one: T) {
        self.found.push(one);
        // Let the buffer grow to twice the limit, to amortise the sort.
        if self.found.len() >= 2 * self.most {
            self.cut();
        }
    }

    fn cut(&mut self) {
        self.found.sort_by_key(self.key);
        self.found.truncate(self.most);
    }

    /// The kept items, in ascending order.
    pub fn into_vec(mut self) -> Vec<T> {
        self.cut();
        self.found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_are_found_among_any_number_in_the_room_of_a_few() {
        let mut first = TopK::new(10, |number: &u64| *number);
        for number in 0..10_000 {
            first.add(number * 7_919 % 10_000);
            assert!(first.found.len() < 20);
        }
        assert_eq!(first.into_vec(), (0..10).collect::<Vec<u64>>());
    }
}
