//! Institutions.

use crate::keys::WeightedKey;
use crate::number::Whole;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Whether an institution takes part.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum InstitutionStatus {
    /// It does.
    Active,
    /// It does not, until governance reinstates it.
    Suspended,
    /// It has left for good.
    Removed,
}

/// An institution.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Institution {
    /// Its code, such as `YZ`.
    pub code: String,
    /// Its name.
    pub name: String,
    /// Whether it takes part.
    pub status: InstitutionStatus,
    /// The weight of operator keys that has to sign.
    pub threshold: u32,
    /// Its operator keys.
    pub operator_keys: Vec<WeightedKey>,
    /// The identity of its node, if it runs one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub node_key: Option<String>,
    /// The key that signs its votes, if it stands for election.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub vote_key: Option<String>,
    /// Its stake.
    pub stake: Whole,
    /// The candidates to which it delegates its stake.
    pub approvals: Vec<String>,
    /// The epoch in which its node last said that it is ready to validate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub ready_in: Option<Whole>,
    /// The newest protocol version that its node knows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub protocol: Option<u32>,
    /// The epoch in which its validator missed so many turns that it is kept out of elections.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub jailed_since: Option<Whole>,
    /// The transaction with the evidence that bars its validator from elections.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub barred_by: Option<String>,
}

/// All institutions, in ascending order of their codes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct InstitutionList {
    /// The institutions.
    pub institutions: Vec<Institution>,
}
