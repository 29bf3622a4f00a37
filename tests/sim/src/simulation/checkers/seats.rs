//! Of an institution's two machines, only one signs in an epoch.

use super::Broken;
use std::collections::BTreeMap;
use syndic_types::numbers::Epoch;

/// Which machine has signed for each seat.
#[derive(Debug)]
pub struct SeatsChecker {
    /// For each validator with a standby, the node by epoch.
    signers: BTreeMap<usize, BTreeMap<Epoch, usize>>,
}

impl SeatsChecker {
    pub(super) fn new(validators: &[usize]) -> Self {
        Self { signers: validators.iter().map(|validator| (*validator, BTreeMap::new())).collect() }
    }

    /// A node signs for a validator.
    pub(super) fn signs(&mut self, node: usize, validator: usize, epoch: Epoch) -> Result<(), Broken> {
        let Some(epochs) = self.signers.get_mut(&validator) else { return Ok(()) };
        let first = *epochs.entry(epoch).or_insert(node);
        if first == node {
            return Ok(());
        }
        Err(format!("nodes {first} and {node} both sign for validator {validator} in epoch {epoch}"))
    }

    /// The node that has signed for a validator in the newest epoch in which any did.
    pub fn newest_signer(&self, validator: usize) -> Option<usize> {
        self.signers.get(&validator)?.values().next_back().copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_machine_may_sign_only_in_another_epoch() {
        let mut seats = SeatsChecker::new(&[1]);
        assert!(seats.signs(1, 1, Epoch::ZERO).is_ok());
        assert!(seats.signs(4, 1, Epoch::new(1)).is_ok());
        assert!(seats.signs(4, 1, Epoch::ZERO).is_err());
    }
}
