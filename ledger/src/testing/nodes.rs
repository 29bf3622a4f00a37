//! What nodes send by themselves: the instruction of each entry that is due, or whose watched entries have changed.

use super::{World, key};
use crate::reservation;

/// One instruction can make another due. What still applies after so many rounds, such as a clearing's cycles, waits.
const ROUNDS_MAX: usize = 6;

impl World {
    pub(super) fn run_nodes(&mut self) {
        for _ in 0..ROUNDS_MAX {
            let open: Vec<_> =
                self.values.iter().filter_map(|(entry, value)| Some((*entry, reservation(entry, value)?))).collect();
            let mut has_applied = false;
            for (entry, waiting) in open {
                let seen: Vec<_> = waiting.watches.iter().map(|watched| self.values.get(watched).cloned()).collect();
                let has_changed = !seen.is_empty() && self.watched.get(&entry) != Some(&seen);
                if waiting.until.get() > self.now && !has_changed {
                    continue;
                }
                self.watched.insert(entry, seen);
                self.now += 1;
                let instructions = std::iter::once(waiting.release).chain(waiting.followed_by).collect();
                let transaction = self.signed(instructions, vec![key("node of YZ")]);
                has_applied |= self.send(transaction).starts_with("applied");
            }
            if !has_applied {
                return;
            }
        }
    }
}
