//! Recovery files: by them the operators agree how the consortium goes on when a quorum is lost for good. Each adds its
//! signature and hands the file on.

use crate::genesis_file::{CandidateEntry, GenesisFileError};
use crate::number::Whole;
use serde::{Deserialize, Serialize};
use syndic_types::codec::{List, TooMany, Version};
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::scheme::FullSignature;

/// What stands in [`RecoveryFile::format`].
const FORMAT: &str = "syndic recovery 2";

/// Who validates after the recovery.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RecoveredValidator {
    /// The institution.
    pub institution: String,
    /// The keys that its node votes with.
    pub candidate: CandidateEntry,
}

/// A signature of an operator key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OperatorSignature {
    /// The key.
    pub key: String,
    /// What it signed.
    pub signature: String,
}

/// The text of a recovery file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RecoveryFile {
    /// `syndic recovery 2`.
    pub format: String,
    /// The chain id.
    pub chain: String,
    /// Counts the recoveries of the chain, from 1.
    pub number: u32,
    /// When it was made, in milliseconds since 1970.
    pub made: Whole,
    /// The height of the block from which the chain goes on.
    pub height: Whole,
    /// The digest of that block.
    pub block: String,
    /// Its epoch.
    pub block_epoch: Whole,
    /// Who validates from there.
    pub validators: Vec<RecoveredValidator>,
    /// Who agreed so far.
    pub signatures: Vec<OperatorSignature>,
}

/// Why a text is no recovery file.
#[derive(Debug, thiserror::Error)]
pub enum RecoveryFileError {
    /// It has another form.
    #[error("not a valid recovery file: {0}")]
    Form(#[from] serde_json::Error),
    /// It is of another format.
    #[error("unsupported recovery file format {0:?}; expected {FORMAT:?}")]
    Format(String),
    /// A field says nothing usable.
    #[error("{field}: {reason}")]
    Field {
        /// Which.
        field: &'static str,
        /// Why.
        reason: String,
    },
    /// A validator's keys.
    #[error(transparent)]
    Candidate(#[from] GenesisFileError),
}

fn read<T: std::str::FromStr<Err: std::fmt::Display>>(field: &'static str, text: &str) -> Result<T, RecoveryFileError> {
    text.parse().map_err(|reason: T::Err| RecoveryFileError::Field { field, reason: reason.to_string() })
}

impl RecoveryFile {
    /// The file of a recovery.
    pub fn of(recovery: &SignedRecovery) -> Self {
        let Recovery { version: _, chain, number, made, height, block, block_epoch, validators } = &recovery.content;
        let validators = validators.iter().map(|(institution, candidate)| RecoveredValidator {
            institution: institution.to_string(),
            candidate: CandidateEntry::from(candidate),
        });
        let written = |key: &dyn ToString, signature: &dyn ToString| OperatorSignature {
            key: key.to_string(),
            signature: signature.to_string(),
        };
        let signatures: Vec<OperatorSignature> = match recovery.full_signatures() {
            Ok(all) => all.iter().map(|signature| written(&signature.key(), signature)).collect(),
            // A key entry is missing. Reading the file names the fault.
            Err(_) => recovery.signatures.iter().map(|(key, signature)| written(key, signature)).collect(),
        };
        Self {
            format: FORMAT.to_owned(),
            chain: chain.to_string(),
            number: *number,
            made: Whole(made.get()),
            height: Whole(height.get()),
            block: block.to_string(),
            block_epoch: Whole(block_epoch.get()),
            validators: validators.collect(),
            signatures,
        }
    }

    /// Reads a file. Whether the signatures hold, and are enough, is another question.
    ///
    /// # Errors
    /// The first fault.
    pub fn parse(text: &str) -> Result<SignedRecovery, RecoveryFileError> {
        let file: Self = serde_json::from_str(text)?;
        if file.format != FORMAT {
            return Err(RecoveryFileError::Format(file.format));
        }
        let mut validators = Vec::new();
        for validator in &file.validators {
            let institution: InstitutionCode = read("institution", &validator.institution)?;
            let candidate = validator.candidate.read("validators")?;
            if candidate.vote_key.is_fingerprint() {
                let reason = format!("the vote key of {institution} must be an Ed25519 key");
                return Err(RecoveryFileError::Field { field: "validators", reason });
            }
            validators.push((institution, candidate));
        }
        if !validators.is_sorted_by(|(left, _), (right, _)| left < right) {
            let reason = "must be sorted by institution code, without duplicates".to_owned();
            return Err(RecoveryFileError::Field { field: "validators", reason });
        }
        let count = |error: TooMany| RecoveryFileError::Field { field: "validators", reason: error.to_string() };
        let content = Recovery {
            version: Version,
            chain: ChainId(read("chain", &file.chain)?),
            number: file.number,
            made: Timestamp::new(file.made.0),
            height: Height::new(file.height.0),
            block: read("block", &file.block)?,
            block_epoch: Epoch::new(file.block_epoch.0),
            validators: List::try_from(validators).map_err(count)?,
        };
        if !content.has_epoch() {
            let reason = format!("{} is out of range: recoveries are numbered from 1", content.number);
            return Err(RecoveryFileError::Field { field: "number", reason });
        }
        let mut signatures = Vec::new();
        for signed in &file.signatures {
            let signature = FullSignature::from_text(read("key", &signed.key)?, &signed.signature)
                .map_err(|error| RecoveryFileError::Field { field: "signature", reason: error.to_string() })?;
            signatures.extend(signature.entries());
        }
        Ok(SignedRecovery { content, signatures })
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
    use syndic_types::hash::Digest;
    use syndic_types::scheme::{AnySecretKey, Scheme};

    fn unsigned(number: u32) -> SignedRecovery {
        let content = Recovery {
            version: Version,
            chain: ChainId(Digest::ZERO),
            number,
            made: Timestamp::ZERO,
            height: Height::ZERO,
            block: Digest::ZERO,
            block_epoch: Epoch::ZERO,
            validators: List::new(),
        };
        SignedRecovery { content, signatures: Vec::new() }
    }

    #[test]
    fn operators_of_every_scheme_sign_one_file() {
        let keys: Vec<_> =
            Scheme::ALL.iter().map(|scheme| AnySecretKey::from_bytes(*scheme, &[1; 32]).unwrap()).collect();
        let mut recovery = unsigned(1);
        for key in keys.iter().chain(&keys) {
            let message = recovery.content.message(key.full_key().scheme());
            recovery.add(key.sign(message.as_bytes()));
        }
        let file = RecoveryFile::of(&recovery);
        assert_eq!(file.signatures[2].key, keys[2].full_key().to_string());
        let mut parsed = RecoveryFile::parse(&file.to_text()).unwrap();
        assert_eq!(parsed.signers(), Ok(keys.iter().map(AnySecretKey::public).collect()));

        parsed.signatures.remove(0);
        parsed.content.number = 2;
        assert_eq!(parsed.signers(), Err(keys[1].public()));
        recovery.signatures.pop();
        assert_eq!(recovery.signers(), Err(keys[2].public()));
    }

    #[test]
    fn a_number_that_gives_no_epoch_of_its_own_is_refused() {
        let check = |number: u32, is_one: bool| {
            let text = RecoveryFile::of(&unsigned(number)).to_text();
            assert_eq!(RecoveryFile::parse(&text).is_ok(), is_one, "{number}");
        };
        check(0, false);
        check(1, true);
        check((1 << 24) - 1, true);
        check(1 << 24, false);
        check(u32::MAX, false);
    }
}
