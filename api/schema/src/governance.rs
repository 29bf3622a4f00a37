//! Governance: changes of the consortium, and the proposals that make them.

use crate::election::TrialElection;
use crate::extended::{extended, with_whole_list};
use crate::field_error::FieldError;
use crate::genesis_file::{InstitutionEntry, KeysEntry, ParametersEntry};
use crate::number::Whole;
use serde::{Serialize, Serializer};
use syndic_api_schema_derive::json;
use syndic_types::families::alias;
use syndic_types::governance as types;
use syndic_types::numbers::Weight;

/// The type of a change, and the fields that each type uses.
///
/// - `admit`: `admission`.
/// - `suspend`, `reinstate`, `remove`: `institution`.
/// - `set-stake`: `institution`, `stake`.
/// - `set-node-key`: `institution`, `node_key` (omit it if the institution no longer runs a node).
/// - `set-operator-keys`: `institution`, `operator`.
/// - `set-parameters`: `parameters`.
/// - `succeed`: `institution`, `successor`.
/// - `assign-bank-code`: `institution`, `bank_code`.
/// - `set-key-window`: `days`.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ChangeKind {
    /// Admits a new institution.
    Admit,
    /// Suspends an institution until it is reinstated.
    Suspend,
    /// Reinstates a suspended or banned institution.
    Reinstate,
    /// Removes an institution permanently.
    Remove,
    /// Changes an institution's stake.
    SetStake,
    /// Changes an institution's node key.
    SetNodeKey,
    /// Replaces an institution's operator keys.
    SetOperatorKeys,
    /// Changes the consortium's parameters.
    SetParameters,
    /// Reserves the code `asset` for the issuer `institution`; without `institution`, lifts the reservation. Needs protocol 3.
    ReserveAssetCode,
    /// Lets `successor` administer the accounts and assets of the removed `institution`. Needs protocol 4.
    Succeed,
    /// Assigns `bank_code` to `institution`, even if another institution registered it first. Needs protocol 4.
    AssignBankCode,
    /// Lets dated keys last through `days` days after their date, at once. Needs protocol 7.
    SetKeyWindow,
}

extended! {
    /// One change in a proposal: its `kind`, and the fields that the kind uses.
    pub struct Change {
        /// The type of change.
        pub kind: ChangeKind,
        /// The affected institution.
        pub institution: Option<String>,
        /// The new stake.
        pub stake: Option<Whole>,
        /// The new node key.
        pub node_key: Option<String>,
        /// The new operator keys.
        pub operator: Option<KeysEntry>,
        /// The institution to admit. Its `approvals` are ignored: a new candidate initially delegates to itself.
        pub admission: Option<InstitutionEntry>,
        /// All parameters, the unchanged ones included.
        pub parameters: Option<ParametersEntry>,
        /// For `set-parameters`, from protocol 3: the parameters that the proposer saw. Only those in which `parameters` differs
        /// from them change. If missing, the ledger takes the parameters at the time of the proposal.
        pub previous: Option<ParametersEntry>,
        /// For `reserve-asset-code`: the code. In Rust, also the value of `successor` or `bank_code`.
        pub asset: Option<String>,
    }
    #[serde(deny_unknown_fields)]
    struct ChangeJson = "ChangeJson" {
        /// For `succeed`: the institution whose operator keys sign in place of the removed one's.
        successor: Option<String>,
        /// For `assign-bank-code`: the bank code or BIC.
        bank_code: Option<String>,
        /// For `set-key-window`: the number of days, from 1 to 90, in decimal digits.
        days: Option<String>,
    }
    struct ChangeView;
}

const UNUSED_FIELD: &str = "a change has a field that its kind does not use: remove the field";

impl ChangeJson {
    /// The field in which the kind has its code.
    const fn code(&mut self) -> &mut Option<String> {
        match self.kind {
            ChangeKind::Succeed => &mut self.successor,
            ChangeKind::AssignBankCode => &mut self.bank_code,
            ChangeKind::SetKeyWindow => &mut self.days,
            _ => &mut self.asset,
        }
    }
}

impl Serialize for Change {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (view, code) = (ChangeView::of(self), self.asset.as_ref());
        let view = match self.kind {
            ChangeKind::Succeed => ChangeView { asset: &None, successor: code, ..view },
            ChangeKind::AssignBankCode => ChangeView { asset: &None, bank_code: code, ..view },
            ChangeKind::SetKeyWindow => ChangeView { asset: &None, days: code, ..view },
            _ => view,
        };
        view.serialize(serializer)
    }
}

impl TryFrom<ChangeJson> for Change {
    type Error = &'static str;

    fn try_from(mut json: ChangeJson) -> Result<Self, Self::Error> {
        let asset = json.code().take();
        let has_other =
            json.asset.is_some() || json.successor.is_some() || json.bank_code.is_some() || json.days.is_some();
        if has_other { Err(UNUSED_FIELD) } else { Ok(Self { asset, ..json.released() }) }
    }
}

impl Change {
    /// Whether clients of release 0.2.0 would refuse a whole answer for this change.
    const fn needs_newer_client(&self) -> bool {
        matches!(self.kind, ChangeKind::Succeed | ChangeKind::AssignBankCode) || self.needs_protocol_7()
    }

    /// The same for clients of release 0.5.0.
    const fn needs_protocol_7(&self) -> bool {
        matches!(self.kind, ChangeKind::SetKeyWindow)
    }

    fn new(kind: ChangeKind) -> Self {
        let (institution, stake, node_key, operator, admission, parameters) = Default::default();
        Self { kind, institution, stake, node_key, operator, admission, parameters, previous: None, asset: None }
    }
}

impl From<&types::Change> for Change {
    fn from(change: &types::Change) -> Self {
        let of = |kind| Self { institution: change.institution().map(|code| code.to_string()), ..Self::new(kind) };
        match change {
            types::Change::Admit(admission) => {
                Self { admission: Some(InstitutionEntry::from(&**admission)), ..Self::new(ChangeKind::Admit) }
            }
            types::Change::UpdateParameters { from, to } => Self {
                previous: Some(ParametersEntry::from(&**from)),
                parameters: Some(ParametersEntry::from(&**to)),
                ..Self::new(ChangeKind::SetParameters)
            },
            types::Change::ReserveAssetCode { asset, .. } => {
                Self { asset: Some(asset.to_string()), ..of(ChangeKind::ReserveAssetCode) }
            }
            types::Change::Succeed { successor, .. } => {
                Self { asset: Some(successor.to_string()), ..of(ChangeKind::Succeed) }
            }
            types::Change::AssignBankCode { code, .. } => {
                Self { asset: Some(code.to_string()), ..of(ChangeKind::AssignBankCode) }
            }
            types::Change::SetKeyWindow { days } => {
                Self { asset: Some(days.to_string()), ..of(ChangeKind::SetKeyWindow) }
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
                match &change.previous {
                    Some(previous) => {
                        Self::UpdateParameters { from: Box::new(previous.read()), to: Box::new(parameters) }
                    }
                    None => Self::SetParameters(Box::new(parameters)),
                }
            }
            ChangeKind::ReserveAssetCode => {
                let asset = change.asset.as_deref().ok_or_else(|| missing("asset"))?;
                let asset = asset.parse().map_err(|reason| invalid(format!("asset {asset:?}: {reason}")))?;
                Self::ReserveAssetCode {
                    asset,
                    issuer: change.institution.as_ref().map(|_| institution()).transpose()?,
                }
            }
            ChangeKind::Succeed => {
                let code = change.asset.as_deref().ok_or_else(|| missing("successor"))?;
                let successor = code.parse().map_err(|reason| invalid(format!("successor {code:?}: {reason}")))?;
                Self::Succeed { institution: institution()?, successor }
            }
            ChangeKind::AssignBankCode => {
                let text = change.asset.as_deref().ok_or_else(|| missing("bank_code"))?;
                let code = alias::normalised(text)
                    .ok_or_else(|| invalid(format!("bank_code {text:?}: expected a bank code or a BIC")))?;
                Self::AssignBankCode { code, institution: institution()? }
            }
            ChangeKind::SetKeyWindow => {
                let text = change.asset.as_deref().ok_or_else(|| missing("days"))?;
                Self::SetKeyWindow { days: text.parse().map_err(|reason| invalid(format!("days {text:?}: {reason}")))? }
            }
        };
        let used = Change::from(&read);
        let is_unused = (change.institution.is_some() && used.institution.is_none())
            || (change.stake.is_some() && used.stake.is_none())
            || (change.node_key.is_some() && used.node_key.is_none())
            || (change.operator.is_some() && used.operator.is_none())
            || (change.admission.is_some() && used.admission.is_none())
            || (change.previous.is_some() && used.previous.is_none())
            || (change.asset.is_some() && used.asset.is_none())
            || (change.parameters.is_some() && used.parameters.is_none());
        if is_unused {
            return Err(invalid(UNUSED_FIELD.to_owned()));
        }
        Ok(read)
    }
}

/// The status of a proposal.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum ProposalStatus {
    /// The proposal is open for voting.
    Open,
    /// The proposal passed, and its changes took effect.
    Enacted,
    /// So much stake voted against the proposal that it cannot pass.
    Rejected,
    /// The voting period ended without a decision.
    Expired,
    /// Something that it names has changed since it was made, so it can no longer take effect.
    Void,
}

/// The votes on a proposal, weighted by the stakes at one point in time.
#[json]
pub struct Tally {
    /// The votes, with the stake of each.
    pub votes: Vec<Ballot>,
    /// The stake that voted in favour.
    pub stake_in_favour: Whole,
    /// The stake that voted against.
    pub stake_against: Whole,
    /// The stake required to pass.
    pub stake_needed: Whole,
}

/// An institution's latest vote on a proposal.
#[json]
pub struct Ballot {
    /// The institution that voted.
    pub institution: String,
    /// Whether the institution voted in favour.
    pub approves: bool,
    /// The stake with which the vote counts.
    pub stake: Whole,
}

/// A description of one proposed change and of the value that it replaces.
#[json]
pub struct Difference {
    /// A human-readable description of the change.
    pub meaning: String,
    /// The current value. Absent if there is none, or if the proposal is no longer open.
    pub now: Option<String>,
    /// How to undo the change after it takes effect. Present only while the proposal is open.
    pub undo: Option<String>,
}

extended! {
    /// A proposal to change the consortium.
    pub struct Proposal {
        /// The proposal number, starting at 1.
        pub number: Whole,
        /// The proposing institution.
        pub by: String,
        /// The transaction that created the proposal.
        pub transaction: String,
        /// The creation time, in milliseconds since 1970.
        pub proposed: Whole,
        /// The voting deadline (exclusive).
        pub until: Whole,
        /// The proposer's reason, if one was given.
        pub reason: Option<String>,
        /// The current status.
        pub status: ProposalStatus,
        /// When the proposal was decided.
        pub decided: Option<Whole>,
        /// A human-readable description of each change.
        pub differences: Vec<Difference>,
        /// The changes in structured form. In JSON it leaves out `succeed`, `assign-bank-code` and `set-key-window`, which
        /// clients of release 0.2.0 cannot read.
        pub changes: Vec<Change>,
        /// The votes, sorted by institution code.
        pub votes: Vec<Ballot>,
        /// The stake that voted in favour.
        pub stake_in_favour: Whole,
        /// The stake that voted against.
        pub stake_against: Whole,
        /// The stake required to pass. Like `stake_in_favour` and `stake_against`, it is based on the current stakes.
        pub stake_needed: Whole,
        /// For a closed proposal: the tally based on the stakes and parameters at the time it closed. Omitted if
        /// the node lacks the history to tell.
        pub final_tally: Option<Tally>,
        /// A dry run of the next election with the changes applied. Present only for an open proposal that can take effect,
        /// and omitted in lists and on a replica.
        pub election: Option<TrialElection>,
        /// Risks and unmet prerequisites, for example that the next validator set would have no quorum. Present only for an
        /// open proposal, and omitted in lists.
        pub warnings: Vec<String>,
    }
    struct ProposalJson = "ProposalJson" {
        /// All changes in structured form, in the order of `differences`. Present only if `changes` leaves some out. It lacks
        /// `set-key-window`.
        all_changes: Option<Vec<Change>>,
        /// All changes, if one of them needs protocol 7, which clients of release 0.5.0 cannot read.
        changes_v7: Option<Vec<Change>>,
    }
    struct ProposalView;
}

with_whole_list!(Proposal, ProposalJson, ProposalView, changes, all_changes, changes_v7 if needs_protocol_7);

/// Proposals, newest first.
#[json]
pub struct ProposalList {
    /// The proposals.
    pub proposals: Vec<Proposal>,
    /// Cursor for the next page: pass it as `before`. Absent on the last page.
    pub next: Option<String>,
}

/// A proposal to check in a dry run.
#[json]
#[serde(deny_unknown_fields)]
pub struct TrialRequest {
    /// The proposing institution.
    pub by: String,
    /// The proposed changes, at most 16.
    pub changes: Vec<Change>,
}

/// The result of a proposal dry run against the current state.
#[json]
pub struct TrialAnswer {
    /// Whether the proposer's own stake is enough to pass the proposal, so that it would take effect immediately.
    pub is_decided_alone: bool,
    /// A dry run of the next election with the changes applied; absent if they cannot take effect.
    pub election: Option<TrialElection>,
    /// Risks and unmet prerequisites.
    pub warnings: Vec<String>,
}
