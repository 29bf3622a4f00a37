//! Certificates of votes and of attestations that this node verified or made lately: every peer sends each one, and the
//! core takes the first, so no other needs to be verified. Nor does one that is over: a peer could send old ones again for
//! ever, and each costs as much to verify as a new one.

use std::collections::{BTreeSet, VecDeque};
use std::sync::{Mutex, MutexGuard, PoisonError};
use syndic_types::codec::{Encode, encode};
use syndic_types::numbers::{Epoch, Height, View};

/// So many are remembered: those of the views that are on their way, and of the attested heights that the core still compares.
const CERTIFICATES_MAX: usize = 512;
/// Attestations so far below the newest attested height are over. The core keeps as many.
const ATTESTED_HEIGHTS: u64 = 64;

/// What the newest certificates state.
#[derive(Default)]
pub struct KnownCertificates(Mutex<Statements>);

#[derive(Default)]
struct Statements {
    keys: BTreeSet<Vec<u8>>,
    order: VecDeque<Vec<u8>>,
    final_view: (Epoch, View),
    attested: Height,
}

impl KnownCertificates {
    /// Whether there is one that says the same.
    pub fn contains<T: Encode>(&self, statement: &T) -> bool {
        self.statements().keys.contains(&encode(statement))
    }

    /// Remembers one; the oldest goes.
    pub fn add<T: Encode>(&self, statement: &T) {
        let key = encode(statement);
        let mut statements = self.statements();
        if statements.keys.insert(key.clone()) {
            statements.order.push_back(key);
        }
        if statements.order.len() > CERTIFICATES_MAX
            && let Some(oldest) = statements.order.pop_front()
        {
            statements.keys.remove(&oldest);
        }
    }

    /// A block of this view is final: certificates up to there say nothing new.
    pub fn finalized(&self, epoch: Epoch, view: View) {
        let mut statements = self.statements();
        statements.final_view = statements.final_view.max((epoch, view));
    }

    /// This height is attested.
    pub fn attested(&self, height: Height) {
        let mut statements = self.statements();
        statements.attested = statements.attested.max(height);
    }

    /// Whether a certificate of this view is over.
    pub fn is_view_over(&self, epoch: Epoch, view: View) -> bool {
        (epoch, view) <= self.statements().final_view
    }

    /// Whether an attestation of this height is over.
    pub fn is_height_over(&self, height: Height) -> bool {
        self.statements().attested.since(height) > ATTESTED_HEIGHTS
    }

    fn statements(&self) -> MutexGuard<'_, Statements> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_newest_certificates_are_known() {
        let known = KnownCertificates::default();
        let last = CERTIFICATES_MAX as u64 + 10;
        (1..=last).for_each(|number| known.add(&number));
        known.add(&last);
        assert!(known.contains(&last) && known.contains(&11u64));
        assert!(!known.contains(&10u64) && !known.contains(&(last + 1)));
        let statements = known.statements();
        assert_eq!((statements.keys.len(), statements.order.len()), (CERTIFICATES_MAX, CERTIFICATES_MAX));
    }

    #[test]
    fn what_is_over_is_known_to_be() {
        let (known, epoch) = (KnownCertificates::default(), Epoch::new(2));
        assert!(!known.is_view_over(Epoch::ZERO, View::new(1)) && !known.is_height_over(Height::ZERO));
        known.finalized(epoch, View::new(7));
        known.finalized(epoch, View::new(6));
        assert!(known.is_view_over(epoch, View::new(7)) && known.is_view_over(Epoch::new(1), View::new(9)));
        assert!(!known.is_view_over(epoch, View::new(8)) && !known.is_view_over(Epoch::new(3), View::ZERO));
        known.attested(Height::new(100));
        assert!(known.is_height_over(Height::new(35)) && !known.is_height_over(Height::new(36)));
    }
}
