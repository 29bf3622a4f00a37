//! Governance: changes of the consortium, and the proposals that make them.

use crate::election::TrialElection;
use crate::field_error::FieldError;
use crate::genesis_file::{InstitutionEntry, KeysEntry, ParametersEntry};
use crate::number::Whole;
use serde::{Deserialize, Serialize};
use syndic_types::governance as types;
use syndic_types::numbers::Weight;
use utoipa::ToSchema;

/// What a change does, and which fields it uses.
///
/// - `admit`: `admission`.
/// - `suspend`, `reinstate`, `remove`: `institution`.
/// - `set-stake`: `institution`, `stake`.
/// - `set-node-key`: `institution`, `node_key` (missing: it runs no node any more).
/// - `set-operator-keys`: `institution`, `operator`.
/// - `set-parameters`: `parameters`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ChangeKind {
    /// An institution takes part.
    Admit,
    /// An institution no longer acts, until it is reinstated.
    Suspend,
    /// A suspended or barred institution takes part again.
    Reinstate,
    /// An institution has left for good.
    Remove,
    /// An institution has another stake.
    SetStake,
    /// An institution's node has another identity.
    SetNodeKey,
    /// An institution has other governance keys.
    SetOperatorKeys,
    /// The consortium has other parameters.
    SetParameters,
}

/// One thing that a proposal changes: its `kind`, and the fields that the kind uses.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Change {
    /// What it does.
    pub kind: ChangeKind,
    /// Which institution.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub institution: Option<String>,
    /// The new stake.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub stake: Option<Whole>,
    /// The new identity of the node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub node_key: Option<String>,
    /// The new governance keys.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub operator: Option<KeysEntry>,
    /// Who is admitted; its `approvals` are left out of account, a candidate approves itself at first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub admission: Option<InstitutionEntry>,
    /// All parameters, the unchanged ones included.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub parameters: Option<ParametersEntry>,
}

impl Change {
    fn new(kind: ChangeKind) -> Self {
        let (institution, stake, node_key, operator, admission, parameters) = Default::default();
        Self { kind, institution, stake, node_key, operator, admission, parameters }
    }
}

impl From<&types::Change> for Change {
    fn from(change: &types::Change) -> Self {
        let of = |kind| Self { institution: change.institution().map(|code| code.to_string()), ..Self::new(kind) };
        match change {
            types::Change::Admit(admission) => {
                Self { admission: Some(InstitutionEntry::from(&**admission)), ..Self::new(ChangeKind::Admit) }
            }
            types::Change::Suspend { .. } => of(ChangeKind::Suspend),
            types::Change::Reinstate { .. } => of(ChangeKind::Reinstate),
            types::Change::Remove { .. } => of(ChangeKind::Remove),
            types::Change::SetStake { stake, .. } => {
                Self { stake: Some(Whole(stake.get())), ..of(ChangeKind::SetStake) }
            }
            types::Change::SetNodeKey { node_key, .. } => {
                Self { node_key: node_key.map(|key| key.to_string()), ..of(ChangeKind::SetNodeKey) }
            }
            types::Change::SetOperatorKeys { operator, .. } => {
                Self { operator: Some(KeysEntry::from(operator)), ..of(ChangeKind::SetOperatorKeys) }
            }
            types::Change::SetParameters(parameters) => {
                Self { parameters: Some(ParametersEntry::from(&**parameters)), ..Self::new(ChangeKind::SetParameters) }
            }
        }
    }
}

impl TryFrom<&Change> for types::Change {
    type Error = FieldError;

    /// Reads the fields of the kind; any other field is an error.
    fn try_from(change: &Change) -> Result<Self, FieldError> {
        let invalid = |reason: String| FieldError::Invalid { field: "changes", reason };
        let missing = |name: &str| invalid(format!("{name} is missing"));
        let institution = || {
            let code = change.institution.as_deref().ok_or_else(|| missing("institution"))?;
            code.parse().map_err(|reason| invalid(format!("institution {code:?}: {reason}")))
        };
        let read = match change.kind {
            ChangeKind::Admit => {
                let entry = change.admission.as_ref().ok_or_else(|| missing("admission"))?;
                Self::Admit(Box::new(entry.admission().map_err(|reason| invalid(reason.to_string()))?))
            }
            ChangeKind::Suspend => Self::Suspend { institution: institution()? },
            ChangeKind::Reinstate => Self::Reinstate { institution: institution()? },
            ChangeKind::Remove => Self::Remove { institution: institution()? },
            ChangeKind::SetStake => Self::SetStake {
                institution: institution()?,
                stake: Weight::new(change.stake.ok_or_else(|| missing("stake"))?.0),
            },
            ChangeKind::SetNodeKey => {
                let key = change.node_key.as_ref().map(|key| key.parse());
                let node_key = key.transpose().map_err(|reason| invalid(format!("node_key: {reason}")))?;
                Self::SetNodeKey { institution: institution()?, node_key }
            }
            ChangeKind::SetOperatorKeys => {
                let keys = change.operator.as_ref().ok_or_else(|| missing("operator"))?;
                let operator = keys.read("operator").map_err(|reason| invalid(reason.to_string()))?;
                operator.check().map_err(|reason| invalid(format!("operator: {reason}")))?;
                Self::SetOperatorKeys { institution: institution()?, operator }
            }
            ChangeKind::SetParameters => {
                let parameters = change.parameters.as_ref().ok_or_else(|| missing("parameters"))?.read();
                parameters.check().map_err(|reason| invalid(reason.to_string()))?;
                Self::SetParameters(Box::new(parameters))
            }
        };
        let used = Change::from(&read);
        let is_unused = (change.institution.is_some() && used.institution.is_none())
            || (change.stake.is_some() && used.stake.is_none())
            || (change.node_key.is_some() && used.node_key.is_none())
            || (change.operator.is_some() && used.operator.is_none())
            || (change.admission.is_some() && used.admission.is_none())
            || (change.parameters.is_some() && used.parameters.is_none());
        if is_unused {
            return Err(invalid("a change has a field that its kind does not use: leave it out".to_owned()));
        }
        Ok(read)
    }
}

/// What became of a proposal.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum ProposalStatus {
    /// It can be voted on.
    Open,
    /// Its changes took effect.
    Enacted,
    /// So much stake is against it that it can't pass.
    Rejected,
    /// Its time was over before it was decided.
    Expired,
}

/// The votes on a proposal, counted by the stakes of one moment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Tally {
    /// The votes, with the stake of each.
    pub votes: Vec<Ballot>,
    /// The stake that approved.
    pub stake_in_favour: Whole,
    /// The stake that was against.
    pub stake_against: Whole,
    /// The stake that had to approve.
    pub stake_needed: Whole,
}

/// The last vote of an institution on a proposal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Ballot {
    /// Who voted.
    pub institution: String,
    /// Whether it approves.
    pub approves: bool,
    /// Its stake now.
    pub stake: Whole,
}

/// One thing that a proposal changes, with what it is now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Difference {
    /// The change in words.
    pub meaning: String,
    /// What it is now, or was before the change, in words; missing where there is nothing yet, and once the proposal is over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub now: Option<String>,
    /// How it is taken back once it is in effect, in words; only while the proposal is open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub undo: Option<String>,
}

/// A proposal to change the consortium.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Proposal {
    /// Its number, from 1.
    pub number: Whole,
    /// Who proposed it.
    pub by: String,
    /// By which transaction.
    pub transaction: String,
    /// When, in milliseconds since 1970.
    pub proposed: Whole,
    /// Until when it can be voted on (exclusive).
    pub until: Whole,
    /// Why; missing if nothing was said.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub reason: Option<String>,
    /// What became of it.
    pub status: ProposalStatus,
    /// When it was decided.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub decided: Option<Whole>,
    /// What it changes, in words.
    pub differences: Vec<Difference>,
    /// What it changes, in full.
    pub changes: Vec<Change>,
    /// Who voted, in ascending order of the codes.
    pub votes: Vec<Ballot>,
    /// The stake that approves it.
    pub stake_in_favour: Whole,
    /// The stake that is against it.
    pub stake_against: Whole,
    /// The stake that has to approve it. Like the other stakes above, it is counted by the present stakes.
    pub stake_needed: Whole,
    /// For a proposal that is no longer open: the count by the stakes and parameters of that time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub final_tally: Option<Tally>,
    /// What the next election would give if it took effect now; only of open ones that can, and not in a list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub election: Option<TrialElection>,
    /// What speaks against it, or has to be done before: such as that no quorum of the next validators would be there. Only of
    /// open ones, and not in a list.
    pub warnings: Vec<String>,
}

/// Proposals, newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ProposalList {
    /// The proposals.
    pub proposals: Vec<Proposal>,
    /// Give it as `before` to read on; missing at the end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}

/// A proposal that is not made yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TrialRequest {
    /// Who would propose it.
    pub by: String,
    /// What it would change, 16 things at most.
    pub changes: Vec<Change>,
}

/// What a proposal would do if it took effect now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TrialAnswer {
    /// Whether the stake of who proposes it is enough, so that it takes effect at once.
    pub is_decided_alone: bool,
    /// The next election with it; missing if it can't take effect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub election: Option<TrialElection>,
    /// What speaks against it, in words.
    pub warnings: Vec<String>,
}
