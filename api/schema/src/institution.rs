//! Institutions.

use crate::keys::WeightedKey;
use crate::number::Whole;
use syndic_api_schema_derive::json;

/// The membership status of an institution.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum InstitutionStatus {
    /// The institution is an active member.
    Active,
    /// The institution is suspended until a proposal reinstates it.
    Suspended,
    /// The institution has been removed permanently.
    Removed,
}

/// An institution.
#[json]
pub struct Institution {
    /// The institution code, such as `YZ`.
    pub code: String,
    /// The institution's name.
    pub name: String,
    /// The membership status.
    pub status: InstitutionStatus,
    /// The total operator key weight required to authorize a transaction.
    pub threshold: u32,
    /// The institution's operator keys.
    pub operator_keys: Vec<WeightedKey>,
    /// The node key, if the institution runs a node.
    pub node_key: Option<String>,
    /// The vote key, if the institution is a candidate.
    pub vote_key: Option<String>,
    /// The institution's stake.
    pub stake: Whole,
    /// The candidates to which the institution delegates its stake.
    pub approvals: Vec<String>,
    /// The epoch in which the institution's node last reported ready to validate.
    pub ready_in: Option<Whole>,
    /// The latest protocol version that the institution's node supports.
    pub protocol: Option<u32>,
    /// The epoch in which the validator was jailed (excluded from elections) for missing leader slots.
    pub jailed_since: Option<Whole>,
    /// The transaction with the evidence of equivocation for which the validator is banned.
    pub barred_by: Option<String>,
}

/// All institutions, in ascending order of their codes.
#[json]
pub struct InstitutionList {
    /// The institutions.
    pub institutions: Vec<Institution>,
}
