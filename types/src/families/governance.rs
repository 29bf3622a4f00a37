//! Governance: what institutions decide together about the consortium, as changes that take effect all at once when enough
//! stake approves them.

use super::alias::Alias;
use crate::account::KeySet;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, Text, Version};
use crate::genesis::{Candidate, Parameters};
use crate::hash::Digest;
use crate::institution::InstitutionCode;
use crate::numbers::{Timestamp, Weight};
use crate::schema::Schema;
use crate::signature::PublicKey;
use std::fmt;

/// The most changes of one proposal.
pub const CHANGES_MAX: usize = 16;

/// The number of a proposal: they are counted from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct ProposalNumber(pub u64);

impl fmt::Display for ProposalNumber {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

/// An institution that is to take part.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Admission {
    /// Its code, never used before.
    pub institution: InstitutionCode,
    /// Its name.
    pub name: Text<64>,
    /// Its governance keys.
    pub operator: KeySet,
    /// The identity of its node, if it runs one.
    pub node_key: Option<PublicKey>,
    /// Set if it stands for election; needs a node.
    pub candidate: Option<Candidate>,
    /// Its stake.
    pub stake: Weight,
}

/// One thing that a proposal changes. The tags are part of the format: new kinds are added at the end.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Change {
    /// An institution takes part from now on.
    Admit(Box<Admission>),
    /// An institution no longer acts, makes batches or validates, until it is reinstated.
    Suspend {
        /// Which.
        institution: InstitutionCode,
    },
    /// A suspended institution takes part again; evidence against its validator no longer bars it.
    Reinstate {
        /// Which.
        institution: InstitutionCode,
    },
    /// An institution has left for good.
    Remove {
        /// Which.
        institution: InstitutionCode,
    },
    /// An institution has another stake.
    SetStake {
        /// Which.
        institution: InstitutionCode,
        /// The new stake.
        stake: Weight,
    },
    /// An institution's node has another identity; none if it runs a node no longer.
    SetNodeKey {
        /// Whose.
        institution: InstitutionCode,
        /// The new key.
        node_key: Option<PublicKey>,
    },
    /// An institution has other governance keys.
    SetOperatorKeys {
        /// Whose.
        institution: InstitutionCode,
        /// The new keys.
        operator: KeySet,
    },
    /// The consortium has other parameters: those of agreement and election count from the next epoch.
    SetParameters(Box<Parameters>),
    /// The parameters in which the two sets differ get the values of `to`; all others stay as they are then. Protocol 3 stores
    /// a `SetParameters` in this form.
    UpdateParameters {
        /// The parameters that the proposer saw.
        from: Box<Parameters>,
        /// The same, with the changes.
        to: Box<Parameters>,
    },
    /// Only one institution may create the asset of a code; anybody again if there is none.
    ReserveAssetCode {
        /// The code.
        asset: AssetCode,
        /// The institution.
        issuer: Option<InstitutionCode>,
    },
    /// Another institution administers the accounts and assets of a removed one.
    Succeed {
        /// The removed institution.
        institution: InstitutionCode,
        /// The institution whose operator keys sign in its place.
        successor: InstitutionCode,
    },
    /// A bank code or BIC belongs to one institution, whoever registered it first.
    AssignBankCode {
        /// The code, in the normal form of an alias.
        code: Alias,
        /// The institution.
        institution: InstitutionCode,
    },
    /// Dated keys last for another number of days after their date, at once.
    SetKeyWindow {
        /// From 1 to 90.
        days: u16,
    },
}

impl Change {
    /// The institution that it is about, if it is about one.
    pub fn institution(&self) -> Option<InstitutionCode> {
        match self {
            Self::Admit(admission) => Some(admission.institution),
            Self::Suspend { institution }
            | Self::Reinstate { institution }
            | Self::Remove { institution }
            | Self::SetStake { institution, .. }
            | Self::SetNodeKey { institution, .. }
            | Self::Succeed { institution, .. }
            | Self::AssignBankCode { institution, .. }
            | Self::SetOperatorKeys { institution, .. } => Some(*institution),
            Self::ReserveAssetCode { issuer, .. } => *issuer,
            Self::SetParameters(_) | Self::UpdateParameters { .. } | Self::SetKeyWindow { .. } => None,
        }
    }

    /// The first protocol version in which it can be proposed.
    pub const fn since(&self) -> u32 {
        match self {
            Self::Admit(_)
            | Self::Suspend { .. }
            | Self::Reinstate { .. }
            | Self::Remove { .. }
            | Self::SetStake { .. }
            | Self::SetNodeKey { .. }
            | Self::SetOperatorKeys { .. }
            | Self::SetParameters(_) => 1,
            Self::UpdateParameters { .. } | Self::ReserveAssetCode { .. } => 3,
            Self::Succeed { .. } | Self::AssignBankCode { .. } => 4,
            Self::SetKeyWindow { .. } => 7,
        }
    }
}

/// The least stake that decides a proposal: more than `approval_share` hundredths of a per cent of all active stake.
pub fn stake_needed(active_stake: u128, approval_share: u16) -> u128 {
    (active_stake.saturating_mul(approval_share.into()) / 10_000).saturating_add(1)
}

/// Something that proposals change, other than the parameters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Setting {
    /// Whether an institution is admitted, suspended or removed.
    Status(InstitutionCode),
    /// Its stake.
    Stake(InstitutionCode),
    /// Its node key.
    NodeKey(InstitutionCode),
    /// Its operator keys.
    OperatorKeys(InstitutionCode),
    /// The reservation of an asset code.
    AssetCode(AssetCode),
    /// The evidence of equivocation against an institution.
    Offence(InstitutionCode),
    /// The successor of a removed institution.
    Successor(InstitutionCode),
    /// The owner of the bank code with this hash.
    BankCode(Digest),
    /// The window of dated keys.
    KeyWindow,
}

/// When a setting last changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct LastChangeState {
    /// The format.
    pub version: Version<1>,
    /// The newest proposal at that moment: it and all before it are void if they name the setting.
    pub newest_proposal: ProposalNumber,
    /// The time.
    pub at: Timestamp,
}

/// The reservation of an asset code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct AssetCodeState {
    /// The format.
    pub version: Version<1>,
    /// The institution that alone may create the asset; none once the reservation is lifted.
    pub issuer: Option<InstitutionCode>,
}
