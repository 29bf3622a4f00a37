//! Proofs: the canonical bytes, and beside them what they say in words that people and programs read.
//!
//! A document is made of the proof alone ([`ProofDocument::of`]), so whoever checks one makes it anew from the
//! bytes and demands the same text: nothing in it can be changed unnoticed.

use crate::freeze::FreezeGrade;
use crate::number::Whole;
use crate::refusal::{Posting, Refusal};
use crate::transaction::TransactionState;
use serde::{Deserialize, Serialize};
use syndic_types::codec;
use syndic_types::proof::{Proof, ProofError, StateProof, Statement};
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::state::StateKey;
use utoipa::{IntoParams, ToSchema};

/// What stands in [`ProofDocument::format`].
pub const PROOF_FORMAT: &str = "syndic proof 1";

/// Of which holding.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct BalanceProofQuery {
    /// The account.
    pub account: String,
    /// The asset.
    pub asset: String,
    /// The epoch whose validators the checker trusts, as a checkpoint names it; that of the genesis if missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub since: Option<String>,
}

/// Of which receipt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct ReceiptProofQuery {
    /// The transaction.
    pub transaction: String,
    /// The epoch whose validators the checker trusts, as a checkpoint names it; that of the genesis if missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(nullable = false)]
    pub since: Option<String>,
}

/// From which validators on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub struct StepsQuery {
    /// The epoch whose validators are trusted.
    pub since: String,
}

/// The way from the validators of an epoch to later ones.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StepList {
    /// The encoded steps in their order, in hexadecimal digits. There may be more than one answer has: ask again from the epoch
    /// to which they lead, until there are none.
    pub steps: Vec<String>,
}

/// What a proof is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ProofSubject {
    /// What an account holds of an asset.
    Balance,
    /// A transaction's receipt.
    Receipt,
    /// Another entry of the state.
    State,
}

/// A proof.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ProofDocument {
    /// `syndic proof 1`.
    pub format: String,
    /// What it is about.
    pub subject: ProofSubject,
    /// The chain id.
    pub chain: String,
    /// The epoch whose validators attest it.
    pub epoch: Whole,
    /// The height after which it holds.
    pub height: Whole,
    /// The digest of the block there.
    pub block: String,
    /// The root of the state.
    pub state_root: String,
    /// The root of the block's receipts.
    pub receipts_root: String,
    /// The indices of the validators that attest it.
    pub attested_by: Vec<u16>,
    /// At a balance: the account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub account: Option<String>,
    /// At a balance: the asset.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub asset: Option<String>,
    /// At a balance: what can be spent, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub available: Option<Whole>,
    /// At a balance: what is reserved, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub held: Option<Whole>,
    /// At a balance: set if the issuer froze the holding.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub frozen: Option<FreezeGrade>,
    /// At a receipt: the transaction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub transaction: Option<String>,
    /// At a receipt: its place in the block, from 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub position: Option<u32>,
    /// At a receipt: what became of the transaction.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub state: Option<TransactionState>,
    /// At a receipt: why it was refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub refusal: Option<Refusal>,
    /// At a receipt: what moved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub postings: Option<Vec<Posting>>,
    /// At another entry of the state: the encoded key and, if there is one, the encoded value, in hexadecimal
    /// digits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub entry: Option<Vec<String>>,
    /// The canonical bytes of the proof, in hexadecimal digits; all else is made from them.
    pub proof: String,
}

impl ProofDocument {
    /// The document of a proof.
    ///
    /// # Errors
    /// A proof whose value is not of its key's kind, or does not decode.
    pub fn of(proof: &Proof) -> Result<Self, ProofError> {
        let attestation = &proof.attested.attestation;
        let document = Self {
            format: PROOF_FORMAT.to_owned(),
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
            entry: None,
            proof: hex::encode(codec::encode(proof)),
        };
        match &proof.statement {
            Statement::Receipt { receipt, path, .. } => Ok(document.with_receipt(receipt, path.position)),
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
            ..self
        }
    }
}
