//! Proofs: the canonical bytes, and beside them what they say in words that people and programs read.
//!
//! A document is made of the proof alone ([`ProofDocument::of`]), so whoever checks one makes it anew from the
//! bytes and demands the same text: nothing in it can be changed unnoticed.

use crate::families::ReceiptEvent;
use crate::families::payout::ProvenLine;
use crate::freeze::FreezeGrade;
use crate::number::Whole;
use crate::refusal::{Posting, Refusal};
use crate::transaction::TransactionState;
use syndic_api_schema_derive::json;
use syndic_types::codec;
use syndic_types::proof::{Proof, ProofError, StateProof, Statement};
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::state::StateKey;

/// What stands in [`ProofDocument::format`].
pub const PROOF_FORMAT: &str = "syndic proof 1";
/// The format of proofs that release 0.1.0 can't decode, and of no others: receipts with events, and new refusals and entries.
pub const PROOF_FORMAT_2: &str = "syndic proof 2";

/// The balance to prove.
#[json(query)]
pub struct BalanceProofQuery {
    /// The account.
    pub account: String,
    /// The asset.
    pub asset: String,
    /// The epoch of the validator set that the verifier trusts, as given in its checkpoint. Defaults to the genesis
    /// epoch.
    pub since: Option<String>,
}

/// The receipt to prove.
#[json(query)]
pub struct ReceiptProofQuery {
    /// The transaction id.
    pub transaction: String,
    /// The epoch of the validator set that the verifier trusts, as given in its checkpoint. Defaults to the genesis
    /// epoch.
    pub since: Option<String>,
}

/// The starting point of an epoch-change proof.
#[json(query)]
pub struct StepsQuery {
    /// The epoch of the trusted validator set.
    pub since: String,
}

/// An epoch-change proof: signed steps from one validator set to later ones.
#[json]
pub struct StepList {
    /// The hex-encoded steps, in order. A response may be partial: repeat the request from the last epoch reached until
    /// the list is empty.
    pub steps: Vec<String>,
}

/// The subject of a proof.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ProofSubject {
    /// An account's balance of one asset.
    Balance,
    /// A transaction's receipt.
    Receipt,
    /// Any other state entry.
    State,
    /// One line of a payout.
    PayoutLine,
}

/// A Merkle proof with the attestations and epoch changes needed to verify it offline.
#[json]
pub struct ProofDocument {
    /// `syndic proof 1`; `syndic proof 2` for a payout line, and for a receipt with events or a refusal of protocol 3.
    pub format: String,
    /// The subject of the proof.
    pub subject: ProofSubject,
    /// The chain id.
    pub chain: String,
    /// The epoch of the attesting validator set.
    pub epoch: Whole,
    /// The block height to which the proof applies.
    pub height: Whole,
    /// The digest of the block at that height.
    pub block: String,
    /// The state root after that block.
    pub state_root: String,
    /// The Merkle root of the block's receipts.
    pub receipts_root: String,
    /// The indices of the attesting validators.
    pub attested_by: Vec<u16>,
    /// Balance proofs: the account.
    pub account: Option<String>,
    /// Balance proofs: the asset.
    pub asset: Option<String>,
    /// Balance proofs: the available balance, in minor units.
    pub available: Option<Whole>,
    /// Balance proofs: the reserved balance, in minor units.
    pub held: Option<Whole>,
    /// Balance proofs: the freeze grade, if the issuer has frozen the holding.
    pub frozen: Option<FreezeGrade>,
    /// Receipt proofs: the transaction id.
    pub transaction: Option<String>,
    /// Receipt proofs: the transaction's zero-based index in the block.
    pub position: Option<u32>,
    /// Receipt proofs: the outcome.
    pub state: Option<TransactionState>,
    /// Receipt proofs: the refusal, if the transaction was refused.
    pub refusal: Option<Refusal>,
    /// Receipt proofs: the postings.
    pub postings: Option<Vec<Posting>>,
    /// For a receipt: its events. Only in format 2.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub events: Vec<ReceiptEvent>,
    /// Payout line proofs: the line. Only in format 2.
    pub line: Option<Box<ProvenLine>>,
    /// State proofs: the hex-encoded key, followed by the hex-encoded value if the entry exists.
    pub entry: Option<Vec<String>>,
    /// The canonical bytes of the proof, hex-encoded. All other fields are derived from them.
    pub proof: String,
}

impl ProofDocument {
    /// The document of a proof.
    ///
    /// # Errors
    /// A proof whose value is not of its key's kind, or does not decode.
    pub fn of(proof: &Proof) -> Result<Self, ProofError> {
        let attestation = &proof.attested.attestation;
        let is_format_1 = match &proof.statement {
            Statement::Receipt { receipt, .. } => receipt.is_of_first_release(),
            Statement::State(state) => state.is_of_first_release(),
            Statement::Line(_) => false,
        };
        let document = Self {
            format: if is_format_1 { PROOF_FORMAT } else { PROOF_FORMAT_2 }.to_owned(),
            subject: ProofSubject::State,
            chain: attestation.chain.to_string(),
            epoch: Whole(attestation.epoch.get()),
            height: Whole(attestation.height.get()),
            block: attestation.block.to_string(),
            state_root: attestation.state_root.to_string(),
            receipts_root: attestation.receipts_root.to_string(),
            attested_by: proof.attested.signatures.signers().map(|index| index.0).collect(),
            account: None,
            asset: None,
            available: None,
            held: None,
            frozen: None,
            transaction: None,
            position: None,
            state: None,
            refusal: None,
            postings: None,
            events: Vec::new(),
            line: None,
            entry: None,
            proof: hex::encode(codec::encode(proof)),
        };
        match &proof.statement {
            Statement::Receipt { receipt, path, .. } => Ok(document.with_receipt(receipt, path.position)),
            Statement::Line(proven) => {
                let line = ProvenLine::of(&proven.line, proven.path.position, &proven.done()?);
                Ok(Self { subject: ProofSubject::PayoutLine, line: Some(Box::new(line)), ..document })
            }
            Statement::State(StateProof { key: StateKey::Holding(..), .. }) => document.with_holding(proof),
            Statement::State(state) => {
                state.decoded_value()?;
                let key = hex::encode(codec::encode(&state.key));
                let value = state.value.as_ref().map(|value| hex::encode(&**value));
                Ok(Self { entry: Some(std::iter::once(key).chain(value).collect()), ..document })
            }
        }
    }

    /// The text of the document, as a proof file holds it: JSON, indented by two blanks, ending with a newline.
    pub fn to_text(&self) -> String {
        let mut text = serde_json::to_string_pretty(self).unwrap_or_default();
        text.push('\n');
        text
    }

    fn with_holding(self, proof: &Proof) -> Result<Self, ProofError> {
        let Some((account, asset, holding)) = proof.holding()? else { return Ok(self) };
        Ok(Self {
            subject: ProofSubject::Balance,
            account: Some(account.to_string()),
            asset: Some(asset.to_string()),
            available: Some(Whole(holding.available.get())),
            held: Some(Whole(holding.held.get())),
            frozen: holding.frozen.map(FreezeGrade::from),
            ..self
        })
    }

    fn with_receipt(self, receipt: &Receipt, position: u32) -> Self {
        let (state, refusal, postings) = match &receipt.outcome {
            Outcome::Applied { postings } => {
                (TransactionState::Applied, None, Some(postings.iter().map(Posting::from).collect()))
            }
            Outcome::Refused(refusal) => (TransactionState::Refused, Some(Refusal::from(refusal)), None),
        };
        Self {
            subject: ProofSubject::Receipt,
            transaction: Some(receipt.transaction.to_string()),
            position: Some(position),
            state: Some(state),
            refusal,
            postings,
            events: ReceiptEvent::all_of(receipt),
            ..self
        }
    }
}
