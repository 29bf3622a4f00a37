//! Notices that peers refuse this process. They do so without a word, by closing each connection right after its handshake.

use std::time::Duration;
use tokio::time::Instant;

/// So many connections in vain are no coincidence.
const CONNECTIONS_MIN: u64 = 3;
/// A peer that admits this node has answered its first ping by then.
const PATIENCE: Duration = Duration::from_secs(5);
/// Twice the longest wait between dials. After it the peers are unreachable, which is another problem.
const REMEMBERED: Duration = Duration::from_secs(40);

/// The connections that have come up since a peer last answered.
#[derive(Debug, Default)]
pub(super) struct Refusals {
    /// The network's count of connections at the last look.
    counted: u64,
    /// How many were in vain, and when the first and the last of those were seen.
    in_vain: Option<(u64, Instant, Instant)>,
}

impl Refusals {
    /// Takes the network's count of connections and whether any peer answers, and tells whether this process is refused.
    pub(super) fn look(&mut self, connections: u64, is_answered: bool, now: Instant) -> bool {
        let new = connections.saturating_sub(std::mem::replace(&mut self.counted, connections));
        self.in_vain = match self.in_vain.filter(|(_, _, last)| now.duration_since(*last) < REMEMBERED) {
            _ if is_answered => None,
            before if new == 0 => before,
            None => Some((new, now, now)),
            Some((count, first, _)) => Some((count.saturating_add(new), first, now)),
        };
        self.in_vain.is_some_and(|(count, first, _)| count >= CONNECTIONS_MIN && now.duration_since(first) >= PATIENCE)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each look is `(second, connections, is answered, expected)`.
    fn check(looks: &[(u64, u64, bool, bool)]) {
        let (mut refusals, start) = (Refusals::default(), Instant::now());
        for &(second, connections, is_answered, expected) in looks {
            let found = refusals.look(connections, is_answered, start + Duration::from_secs(second));
            assert_eq!(found, expected, "second {second}");
        }
    }

    #[test]
    fn connections_that_keep_ending_unanswered_are_refusals() {
        check(&[(0, 3, false, false), (2, 9, false, false), (5, 12, false, true), (6, 13, true, false)]);
    }

    #[test]
    fn peers_that_went_away_do_not_refuse() {
        check(&[(0, 6, true, false), (10, 6, false, false), (20, 6, false, false)]);
        check(&[(0, 6, false, false), (10, 6, false, true), (50, 6, false, false)]);
    }
}
