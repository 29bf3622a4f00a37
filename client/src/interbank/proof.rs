//! Payment proofs: one line, its Merkle path, and the receipt proof of the event that closed its bundle.
//!
//! Everything readable in the file is made from its two fields of canonical bytes, so the check makes it again and requires
//! the same JSON value. The path's hashes are salted, and reveal no other line.

use super::bundle::{Opened, inner_of};
use super::document::LineDocument;
use super::envelopes::Secret;
use super::line::Line;
use crate::proof_file::{PROOF_FILE_BYTES_MAX, ProofFileError, check_text, parse_strictly, without_mark};
use crate::trust;
use serde::{Deserialize, Serialize};
use syndic_api_schema::number::Whole;
use syndic_api_schema::proof::ProofDocument;
use syndic_types::codec::{self, Bytes, Version};
use syndic_types::families::interbank::{BODY_BYTES_MAX, Channel, Closing, Event, Mode, tree};
use syndic_types::proof::{Proof, Statement};
use syndic_types::receipt::{EventKind, Receipt};
use syndic_types::validator_set::ValidatorSet;

/// The value of [`PaymentProof::format`].
pub const PAYMENT_PROOF_FORMAT: &str = "syndic payment proof 1";

/// The version, the bundle's channel and sequence number, and the line's index, salt, encoding and path.
type Branch = (Version<1>, Channel, u64, u8, Secret, Bytes<BODY_BYTES_MAX>, tree::Path);

/// What became of a line. Only the first two paid it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LineOutcome {
    /// The receiving bank accepted it, and its settlement account was credited.
    Settled,
    /// The receiving bank accepted it against an obligation of the sending bank in the clearing.
    AcceptedNet,
    /// The receiving bank rejected it, or its whole bundle.
    Rejected,
    /// The receiving bank did not answer in time.
    Expired,
    /// The currency's issuer ended the bundle's reservation.
    Cancelled,
}

impl LineOutcome {
    /// The outcome of a line in a bundle that closed in this way; none for an empty bundle.
    pub const fn of(closing: Closing, mode: Mode, is_rejected: bool) -> Option<Self> {
        Some(match (closing, mode, is_rejected) {
            (Closing::Accepted, Mode::Gross, false) => Self::Settled,
            (Closing::Accepted, Mode::Net, false) => Self::AcceptedNet,
            (Closing::Accepted, _, true) | (Closing::Rejected, ..) => Self::Rejected,
            (Closing::Expired, ..) => Self::Expired,
            (Closing::Cancelled, ..) => Self::Cancelled,
            (Closing::Empty, ..) => return None,
        })
    }

    /// Whether the receiving bank owes the amount to the payee.
    pub const fn is_paid(self) -> bool {
        matches!(self, Self::Settled | Self::AcceptedNet)
    }
}

/// A payment proof file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentProof {
    /// `syndic payment proof 1`.
    pub format: String,
    /// What became of the payment.
    pub outcome: LineOutcome,
    /// The payment.
    pub payment: LineDocument,
    /// The bundle's channel, such as `EUR/AB/CD/0`.
    pub channel: String,
    /// The bundle's sequence number.
    pub sequence: Whole,
    /// The line's index in the bundle, from 0.
    pub index: u8,
    /// The shared ledger's chain id.
    pub chain: String,
    /// The block in which the bundle closed.
    pub height: Whole,
    /// The transaction that closed it.
    pub transaction: String,
    /// The indexes of the attesting validators.
    pub attested_by: Vec<u16>,
    /// The line with its salt and path, in hexadecimal.
    pub line: String,
    /// The receipt proof of that transaction, in hexadecimal.
    pub proof: String,
}

/// Why there is no payment proof, or why a file proves nothing.
#[derive(Debug, thiserror::Error)]
pub enum PaymentProofError {
    /// The file or its receipt proof is invalid.
    #[error(transparent)]
    File(#[from] ProofFileError),
    /// There is no valid payment or return.
    #[error("the line is not a valid payment or return of this channel")]
    NoPayment,
    /// The receipt is of something else.
    #[error("the receipt does not close bundle {sequence} of channel {channel}")]
    OtherReceipt {
        /// The bundle's channel.
        channel: Channel,
        /// Its sequence number.
        sequence: u64,
    },
    /// The path leads to another root.
    #[error("the payment is not in the bundle: its Merkle proof does not lead to the bundle's root")]
    NotInBundle,
    /// The receiver accepted a bundle whose total does not cover its lines.
    #[error("the bundle settled less than the payment's amount")]
    NotCovered,
}

impl PaymentProofError {
    /// Whether the file may be genuine, but the trust anchors cannot tell.
    pub const fn is_undecided(&self) -> bool {
        matches!(self, Self::File(error) if error.is_undecided())
    }
}

impl Opened {
    /// The proof of the line at an index, given the receipt proof of the transaction that closed the bundle. The receipt's
    /// signatures are not verified.
    ///
    /// # Errors
    /// The index names no payment or return, or the receipt does not close this bundle.
    pub fn prove(&self, index: usize, receipt: &ProofDocument) -> Result<PaymentProof, PaymentProofError> {
        let index = u8::try_from(index).map_err(|_| PaymentProofError::NoPayment)?;
        let (line, salt, path) = self.branch(index).ok_or(PaymentProofError::NoPayment)?;
        let (channel, sequence) = (self.id().channel, self.id().sequence);
        let branch = codec::encode(&(Version::<1>, channel, sequence, index, salt, line.to_bytes(), path));
        PaymentProof::of(&branch, &decode_proof(&receipt.proof)?)
    }
}

impl PaymentProof {
    /// Checks a file against trusted validators, and further trust anchors such as the checkpoints of disaster recoveries.
    /// Gives what was proved, and the validators of its epoch.
    ///
    /// # Errors
    /// Why it proves nothing.
    pub fn verify(
        text: &str,
        trusted: &ValidatorSet,
        further: &[ValidatorSet],
    ) -> Result<(Self, ValidatorSet), PaymentProofError> {
        if text.len() > PROOF_FILE_BYTES_MAX {
            return Err(ProofFileError::TooLong { bytes: text.len() }.into());
        }
        let file: Self = parse_strictly(without_mark(text)).map_err(ProofFileError::from)?;
        let proof = decode_proof(&file.proof)?;
        let validators = match trust::verify(&proof, trusted, further) {
            Err(error) if !trust::is_undecided(&error) => return Err(ProofFileError::from(error).into()),
            // A file that was changed is false, even if its proof cannot be decided.
            verified => verified,
        };
        let proved = Self::of(&hex::decode(&file.line).map_err(|_| PaymentProofError::NoPayment)?, &proof)?;
        check_text(text, &proved.to_text())?;
        Ok((proved, validators.map_err(ProofFileError::from)?))
    }

    /// The text of the file: indented JSON that ends with a newline.
    pub fn to_text(&self) -> String {
        serde_json::to_string_pretty(self).unwrap_or_default() + "\n"
    }

    fn of(encoded: &[u8], proof: &Proof) -> Result<Self, PaymentProofError> {
        let branch: Branch = codec::decode(encoded, BODY_BYTES_MAX).map_err(|_| PaymentProofError::NoPayment)?;
        let (_, channel, sequence, index, _, bytes, _) = &branch;
        let is_payment = |line: &Line| line.kind.moves_money() && line.check(*channel).is_ok();
        let line = Line::from_bytes(bytes).filter(is_payment).ok_or(PaymentProofError::NoPayment)?;
        let Statement::Receipt { receipt, .. } = &proof.statement else {
            return Err(PaymentProofError::OtherReceipt { channel: *channel, sequence: *sequence });
        };
        let attestation = &proof.attested.attestation;
        Ok(Self {
            format: PAYMENT_PROOF_FORMAT.to_owned(),
            outcome: outcome_of(&branch, &line, receipt)?,
            payment: LineDocument::of(&line, channel.currency),
            channel: channel.to_string(),
            sequence: Whole(*sequence),
            index: *index,
            chain: attestation.chain.to_string(),
            height: Whole(attestation.height.get()),
            transaction: receipt.transaction.to_string(),
            attested_by: proof.attested.signatures.signers().map(|index| index.0).collect(),
            line: hex::encode(encoded),
            proof: hex::encode(codec::encode(proof)),
        })
    }
}

fn outcome_of(branch: &Branch, line: &Line, receipt: &Receipt) -> Result<LineOutcome, PaymentProofError> {
    let (_, own_channel, own_sequence, index, salt, _, path) = branch;
    let closed = receipt.events.iter().find_map(|event| match &event.kind {
        EventKind::Interbank(Event::Closed { channel, sequence, root, mode, closing, settled, rejected, .. })
            if (channel, sequence) == (own_channel, own_sequence) =>
        {
            Some((*root, *settled, LineOutcome::of(*closing, *mode, rejected.contains(index))?))
        }
        _ => None,
    });
    let (root, settled, outcome) =
        closed.ok_or(PaymentProofError::OtherReceipt { channel: *own_channel, sequence: *own_sequence })?;
    if tree::root_along(*index, tree::leaf(line.amount, inner_of(line, salt)), path) != Some(root) {
        return Err(PaymentProofError::NotInBundle);
    }
    if outcome.is_paid() && settled < line.amount {
        return Err(PaymentProofError::NotCovered);
    }
    Ok(outcome)
}

fn decode_proof(digits: &str) -> Result<Proof, ProofFileError> {
    Ok(Proof::decode(&hex::decode(digits)?)?)
}

#[cfg(test)]
mod tests;
