//! Checkpoints: whom to trust instead of the genesis, from a proof that was checked. A checkpoint file names the validators of
//! one epoch; its fingerprint can be compared with others' by telephone.

use crate::proof_file::{ProofFileError, check_text, without_mark};
use serde::{Deserialize, Serialize};
use syndic_api_schema::number::Whole;
use syndic_types::codec;
use syndic_types::proof::PROOF_BYTES_MAX;
use syndic_types::validator_set::{ValidatorSet, ValidatorSetContent};

/// What stands in [`Checkpoint::format`].
const FORMAT: &str = "syndic checkpoint 1";

/// A validator, as people read it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CheckpointValidator {
    /// Its institution.
    pub institution: String,
    /// The key that it signs with.
    pub vote_key: String,
    /// What its signature weighs.
    pub weight: Whole,
}

/// The text of a checkpoint file. All of it is made from the last field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Checkpoint {
    /// `syndic checkpoint 1`.
    pub format: String,
    /// The chain id.
    pub chain: String,
    /// The epoch.
    pub epoch: Whole,
    /// The digest of the set: who has the same one trusts the same validators.
    pub fingerprint: String,
    /// Its validators.
    pub validators: Vec<CheckpointValidator>,
    /// The canonical bytes of the set, in hexadecimal digits.
    pub set: String,
}

impl Checkpoint {
    /// The checkpoint of a set.
    pub fn of(set: &ValidatorSet) -> Self {
        let validator = |validator: &syndic_types::validator_set::Validator| CheckpointValidator {
            institution: validator.institution.to_string(),
            vote_key: validator.vote_key.to_string(),
            weight: Whole(validator.weight.get()),
        };
        Self {
            format: FORMAT.to_owned(),
            chain: set.chain().to_string(),
            epoch: Whole(set.epoch().get()),
            fingerprint: set.digest().to_string(),
            validators: set.validators().iter().map(validator).collect(),
            set: hex::encode(codec::encode(set.content())),
        }
    }

    /// Reads a checkpoint file; gives the set to trust.
    ///
    /// # Errors
    /// It is none, or its readable part says something else than its bytes.
    pub fn read(text: &str) -> Result<ValidatorSet, ProofFileError> {
        let checkpoint: Self = serde_json::from_str(without_mark(text))?;
        let content: ValidatorSetContent = codec::decode(&hex::decode(&checkpoint.set)?, PROOF_BYTES_MAX)
            .map_err(|error| ProofFileError::Set(error.to_string()))?;
        let set = ValidatorSet::new(content).map_err(|error| ProofFileError::Set(error.to_string()))?;
        check_text(text, &Self::of(&set).to_text())?;
        Ok(set)
    }

    /// The text of the file.
    pub fn to_text(&self) -> String {
        let mut text = serde_json::to_string_pretty(self).unwrap_or_default();
        text.push('\n');
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_chain::TestChain;
    use syndic_consensus::election::genesis_set;

    #[test]
    fn a_checkpoint_reads_as_it_was_written_and_no_digit_of_it_can_change() {
        let set = genesis_set(&TestChain::new().genesis).unwrap();
        let text = Checkpoint::of(&set).to_text();
        assert_eq!(Checkpoint::read(&text).unwrap(), set);
        for place in 0..text.len() {
            let mut bytes = text.clone().into_bytes();
            bytes[place] ^= 1;
            assert!(String::from_utf8(bytes).map_or(true, |changed| Checkpoint::read(&changed).is_err()), "{place}");
        }
    }
}
