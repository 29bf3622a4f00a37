//! A light client: it follows the validators from those whom somebody trusts to the present ones.
//!
//! - no node is believed: each step is checked by the set to which the one before led;
//! - it costs what the changes of the set cost, however many epochs passed.

use super::{Client, ClientError, with_query};
use syndic_api_schema::proof::StepList;
use syndic_api_schema::routes;
use syndic_types::codec;
use syndic_types::epoch::{EpochStep, EpochStepError};
use syndic_types::genesis::ChainId;
use syndic_types::proof::PROOF_BYTES_MAX;
use syndic_types::validator_set::ValidatorSet;

/// Why the present validators can't be trusted.
#[derive(Debug, thiserror::Error)]
pub enum FollowError {
    /// No answer.
    #[error("{0}")]
    Client(#[from] ClientError),
    /// The node is of another chain.
    #[error("the node is on chain {found}, but the trusted validator set belongs to chain {expected}")]
    OtherChain {
        /// The node's chain.
        found: ChainId,
        /// That of the trusted validators.
        expected: ChainId,
    },
    /// What should be a step is none.
    #[error("the node returned an invalid epoch-change proof: {0}")]
    NoStep(String),
    /// A step does not hold.
    #[error("{0}")]
    Step(#[from] EpochStepError),
}

impl FollowError {
    /// Whether the steps may be genuine, but do not begin at the trusted validators: see [`crate::trust::is_undecided`].
    pub const fn is_undecided(&self) -> bool {
        matches!(self, Self::Step(error) if crate::trust::is_step_undecided(error))
    }
}

impl Client {
    /// The validators of the newest epoch to which the node can lead somebody who trusts others.
    ///
    /// # Errors
    /// No answer, or a step that does not hold.
    pub async fn follow(&self, trusted: ValidatorSet) -> Result<ValidatorSet, FollowError> {
        let (found, expected) = (self.chain().await?, trusted.chain());
        if found != expected {
            return Err(FollowError::OtherChain { found, expected });
        }
        let mut set = trusted;
        loop {
            let since = set.epoch().to_string();
            let list: StepList = self.get(&with_query(routes::PROOF_STEPS, &[("since", Some(since.as_str()))])).await?;
            // Each one leads on, so this ends.
            if list.steps.is_empty() {
                return Ok(set);
            }
            set = take(set, &list)?;
        }
    }
}

fn take(trusted: ValidatorSet, list: &StepList) -> Result<ValidatorSet, FollowError> {
    list.steps.iter().try_fold(trusted, |trusted, text| {
        let bytes = hex::decode(text).map_err(|error| FollowError::NoStep(error.to_string()))?;
        let step: EpochStep =
            codec::decode(&bytes, PROOF_BYTES_MAX).map_err(|error| FollowError::NoStep(error.to_string()))?;
        Ok(step.follow(&trusted)?)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_chain::{TestChain, far_step, later_set};

    #[test]
    fn each_step_is_checked_by_the_set_before_it() {
        let chain = TestChain::new();
        let [changed, later] = [later_set(&chain, 100, "ABCX"), later_set(&chain, 200, "BCXY")];
        let steps = [far_step(&changed, "ABC"), far_step(&later, "BCX")];
        let [to_changed, to_later] = steps.map(|step| hex::encode(codec::encode(&step)));
        let check = |steps: &[&str], expected: &str| {
            let list = StepList { steps: steps.iter().map(|step| (*step).to_owned()).collect() };
            let found = take(chain.set.clone(), &list);
            let found = found.map_or_else(|error| error.to_string(), |set| format!("epoch {}", set.epoch()));
            assert!(found.starts_with(expected), "{found}");
        };
        check(&[&to_changed, &to_later], "epoch 200");
        check(&[&to_later], "validators that are trusted signed for epoch 200 with a weight of 200 of 400");
        check(&[&to_changed, &to_changed], "epoch 100 does not follow epoch 100");
        check(&["0x"], "the node returned an invalid epoch-change proof");
    }
}
