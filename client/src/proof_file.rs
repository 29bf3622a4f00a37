//! Proof files, checked without a network: against a genesis, and nothing else.
//!
//! A proof file is the text of a [`ProofDocument`]. Everything readable in it is made from the canonical bytes,
//! so the check makes it again and requires the same JSON value. Spacing, line ends and the order of fields are free.

use crate::trust;
use syndic_api_schema::proof::ProofDocument;
use syndic_consensus::election::{self, ElectionError};
use syndic_types::genesis::Genesis;
use syndic_types::proof::{PROOF_BYTES_MAX, Proof, ProofError};
use syndic_types::validator_set::ValidatorSet;

/// The longest proof file, in bytes: the proof in hexadecimal digits, and as much again for what it says.
pub const PROOF_FILE_BYTES_MAX: usize = 4 * PROOF_BYTES_MAX;

/// Why a proof file proves nothing.
#[derive(Debug, thiserror::Error)]
pub enum ProofFileError {
    /// More than a proof file can have.
    #[error("the file has {bytes} bytes; a proof file has at most {PROOF_FILE_BYTES_MAX} bytes")]
    TooLong {
        /// How many it has.
        bytes: usize,
    },
    /// It is no JSON of the right shape.
    #[error("not a valid proof file: {}", on_one_line(.0))]
    Json(#[from] serde_json::Error),
    /// The bytes of the proof are no hexadecimal digits.
    #[error("invalid field proof: {0}")]
    Hexadecimal(#[from] hex::FromHexError),
    /// The proof does not hold.
    #[error("{0}")]
    Proof(#[from] ProofError),
    /// The bytes of a checkpoint are no set of validators.
    #[error("invalid field set: {0}")]
    Set(String),
    /// The genesis elects nobody.
    #[error("invalid genesis: {0}")]
    Genesis(#[from] ElectionError),
    /// The proof holds, but the text around it is not what it says.
    #[error("line {line} has {found:?}, but the proof says {expected:?}: the file was changed")]
    Changed {
        /// Which line, from 1.
        line: usize,
        /// As written.
        found: String,
        /// What the proof says.
        expected: String,
    },
}

impl ProofFileError {
    /// Whether the file may be genuine, but the trust anchors cannot tell: see [`trust::is_undecided`].
    pub const fn is_undecided(&self) -> bool {
        matches!(self, Self::Proof(error) if trust::is_undecided(error))
    }
}

/// The validators that a genesis elects.
///
/// # Errors
/// It elects too few.
pub fn founding_set(genesis: &Genesis) -> Result<ValidatorSet, ElectionError> {
    election::genesis_set(genesis)
}

/// How many validators a genesis elects.
///
/// # Errors
/// It elects too few.
pub fn validators(genesis: &Genesis) -> Result<usize, ElectionError> {
    Ok(election::genesis_set(genesis)?.len())
}

/// Checks a proof file against a genesis; gives what was proven.
///
/// # Errors
/// Why it proves nothing.
pub fn verify(text: &str, genesis: &Genesis) -> Result<ProofDocument, ProofFileError> {
    Ok(verify_from(text, &election::genesis_set(genesis)?)?.0)
}

/// Checks a proof file against validators that are trusted, those of the genesis or of a later epoch; gives what was proven,
/// and the validators of its epoch, who can be trusted from now on.
///
/// # Errors
/// Why it proves nothing.
pub fn verify_from(text: &str, trusted: &ValidatorSet) -> Result<(ProofDocument, ValidatorSet), ProofFileError> {
    verify_from_any(text, trusted, &[])
}

/// The same with further trust anchors, such as the checkpoints of disaster recoveries.
///
/// # Errors
/// Why it proves nothing.
pub fn verify_from_any(
    text: &str,
    trusted: &ValidatorSet,
    further: &[ValidatorSet],
) -> Result<(ProofDocument, ValidatorSet), ProofFileError> {
    if text.len() > PROOF_FILE_BYTES_MAX {
        return Err(ProofFileError::TooLong { bytes: text.len() });
    }
    let document: ProofDocument = parse_strictly(without_mark(text))?;
    let proof = Proof::decode(&hex::decode(&document.proof)?)?;
    let validators = match trust::verify(&proof, trusted, further) {
        Err(error) if !trust::is_undecided(&error) => return Err(error.into()),
        // A file that was changed is false, even if its proof cannot be decided.
        verified => verified,
    };
    let proven = ProofDocument::of(&proof)?;
    check_text(text, &proven.to_text())?;
    Ok((proven, validators?))
}

/// Parses a file that is about to be verified. Unlike a node's answer, it may have no unknown field: a reader would take that
/// field for verified too. Internal: shared with the command line.
///
/// # Errors
/// It is no JSON of that shape.
#[doc(hidden)]
pub fn parse_strictly<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, serde_json::Error> {
    let (mut json, mut unknown) = (serde_json::Deserializer::from_str(text), None);
    let parsed = serde_ignored::deserialize(&mut json, |path| unknown = Some(path.to_string().replace("?.", "")));
    if let Some(path) = unknown {
        return Err(serde::de::Error::custom(format_args!("unknown field `{path}`")));
    }
    parsed.and_then(|parsed| json.end().map(|()| parsed))
}

/// The error repeats names that the file's author chose: on a terminal they could delete what stands before them, and say
/// that the proof is true.
fn on_one_line(error: &serde_json::Error) -> String {
    error.to_string().replace(char::is_control, "\u{fffd}")
}

/// The text without the byte order mark that some editors put in front.
pub(crate) fn without_mark(text: &str) -> &str {
    text.strip_prefix('\u{feff}').unwrap_or(text)
}

/// Requires two JSON texts to have the same content.
pub(crate) fn check_text(found: &str, expected: &str) -> Result<(), ProofFileError> {
    let canonical = |text: &str| {
        let mut value: serde_json::Value = serde_json::from_str(without_mark(text))?;
        value.sort_all_objects();
        serde_json::to_string_pretty(&value)
    };
    let (left, right) = (canonical(found)?, canonical(expected)?);
    let Some(at) = left.lines().zip(right.lines()).position(|(left, right)| left != right) else {
        return Ok(());
    };
    // An element of a list says little by itself, so the field is shown with its whole list.
    let field = left.lines().enumerate().take(at.saturating_add(1)).filter(|(_, line)| line.contains("\":")).last();
    let list = field.filter(|(start, line)| *start < at && line.ends_with('['));
    let short = |line: &str| line.trim().trim_end_matches(',').chars().take(100).collect::<String>();
    let shown = |text: &str| match list {
        Some((start, _)) => {
            let lines = text.lines().skip(start).map(str::trim).take_while(|line| !line.starts_with(']'));
            short(&format!("{}]", lines.collect::<String>()))
        }
        None => short(text.lines().nth(at).unwrap_or_default()),
    };
    let (written, proven) = (shown(&left), shown(&right));
    let sought = list.map_or_else(|| written.clone(), |(_, line)| short(line));
    let line = found.lines().position(|line| line.contains(&sought)).unwrap_or_default().saturating_add(1);
    Err(ProofFileError::Changed { line, found: written, expected: proven })
}

#[cfg(test)]
mod tests;
