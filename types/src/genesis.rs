//! The genesis: what the founders agreed on. Its hash is the chain id.

pub use crate::protocol::PROTOCOL_NEWEST;

use crate::account::{AccountId, KeySet, Label};
use crate::asset::{AssetCode, AssetKind, AssetName, Powers};
use crate::codec::{self, Decode, DecodeError, Encode, List, Text, Version};
use crate::hash::{self, Context, Digest};
use crate::institution::{INSTITUTIONS_MAX, InstitutionCode};
use crate::numbers::{Amount, Epoch, Timestamp, Weight};
use crate::protocol::ProtocolConfig;
use crate::reveal::RevealAnchor;
use crate::schema::Schema;
use crate::signature::PublicKey;
use std::fmt;

/// The most assets and accounts that a genesis can hold.
pub const GENESIS_ACCOUNTS_MAX: usize = 4_000_000;
const GENESIS_ASSETS_MAX: usize = 1024;
/// The bound of `execution_lag_max`: half the heights above the newest attested one of which the agreement keeps
/// attestations, so that those which bring it forward are always among them.
const EXECUTION_LAG_MAX: u64 = 512;

/// The hash of the canonical genesis.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct ChainId(pub Digest);

impl fmt::Display for ChainId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl fmt::Debug for ChainId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0.short())
    }
}

/// How an election picks validators.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum ElectionMethod {
    /// The candidates with the most stake.
    Top,
    /// Seats in proportion: a minority that approves the same candidates keeps its share of them.
    Proportional,
}

impl fmt::Display for ElectionMethod {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Top => "top",
            Self::Proportional => "proportional",
        })
    }
}

/// The consortium's parameters. All times are milliseconds.
///
/// They are hashed into the chain id, so no field can be added: a new governed setting is a state entry of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Parameters {
    /// How validators are picked.
    pub election: ElectionMethod,
    /// The fewest validators; at least 4, since no weight may reach a third.
    pub validators_min: u16,
    /// The most validators.
    pub validators_max: u16,
    /// How long an epoch lasts: it ends at the next multiple of this on the clock. 0 for a chain of one epoch.
    pub epoch_length: u64,
    /// How long a leader has from the moment there is something to order.
    pub leader_timeout: u64,
    /// The same for a leader that missed its last turn.
    pub leader_timeout_short: u64,
    /// What doubling can make of the timeouts at most.
    pub leader_timeout_max: u64,
    /// An empty block is proposed only after this long without one.
    pub idle_interval: u64,
    /// How far a block's timestamp may lie ahead of a voter's clock.
    pub clock_drift_max: u64,
    /// How far a block's timestamp may lie behind a voter's clock.
    pub clock_lag_max: u64,
    /// How many heights a proposal with content may be above the newest attested one (K).
    pub execution_lag_max: u64,
    /// The most batches a block may list.
    pub block_batches_max: u16,
    /// The most bytes of batches that a block may list together.
    pub block_bytes_max: u64,
    /// How long an order key is remembered.
    pub order_retention: u64,
    /// How many executed, not yet expired transaction ids one institution's batches may have on the chain.
    ///
    /// Before protocol 3, what they add to the state counts too, for an hour.
    pub ids_per_institution_max: u64,
    /// How many entries (accounts, holdings, orders, records and so on) an institution and its customers may add to the
    /// state in a day. Before protocol 3: how many the whole state may have.
    pub state_entries_max: u64,
    /// The share of all stake that those who approve a proposal must exceed, in hundredths of a per cent.
    pub approval_share: u16,
    /// How long a proposal can be voted on.
    pub proposal_lifetime: u64,
    /// The share of its turns in an epoch, and of the newest 16, that a leader may miss before it is jailed, in hundredths of a
    /// per cent.
    pub jail_share: u16,
    /// The version of the protocol. A new one is in force from the next epoch on whose validators know it.
    pub protocol: u32,
    /// A new version is in force in no epoch before this one; 0: as soon as the validators know it.
    pub protocol_from: Epoch,
}

impl Parameters {
    /// What a consortium gets that does not choose: see `docs/operate/bootstrap.md` for what each trades.
    pub const DEFAULT: Self = Self {
        election: ElectionMethod::Top,
        validators_min: 4,
        validators_max: 64,
        epoch_length: 60 * 60 * 1000,
        leader_timeout: 1_000,
        leader_timeout_short: 250,
        leader_timeout_max: 16_000,
        idle_interval: 15_000,
        clock_drift_max: 500,
        clock_lag_max: 10_000,
        execution_lag_max: 64,
        block_batches_max: 64,
        block_bytes_max: 4 * 1024 * 1024,
        order_retention: 400 * 24 * 60 * 60 * 1000,
        ids_per_institution_max: 4_000_000,
        state_entries_max: 30_000_000,
        approval_share: 6_666,
        proposal_lifetime: 7 * 24 * 60 * 60 * 1000,
        jail_share: 5_000,
        protocol: PROTOCOL_NEWEST,
        protocol_from: Epoch::ZERO,
    };

    /// Checks that each parameter lies in its range.
    ///
    /// # Errors
    /// The first one that does not.
    pub fn check(&self) -> Result<(), GenesisError> {
        let check = |name, value: u64, low: u64, high: u64, range| {
            if (low..=high).contains(&value) { Ok(()) } else { Err(GenesisError::Parameter { name, value, range }) }
        };
        let day = 24 * 60 * 60 * 1000;
        check("validators_min", u64::from(self.validators_min), 4, 256, "4 to 256")?;
        check(
            "validators_max",
            u64::from(self.validators_max),
            u64::from(self.validators_min),
            256,
            "validators_min to 256",
        )?;
        if self.epoch_length != 0 {
            check("epoch_length", self.epoch_length, 1_000, 366 * day, "0 or 1000 to 366 days")?;
        }
        check("leader_timeout", self.leader_timeout, 50, 60_000, "50 to 60000")?;
        check("leader_timeout_short", self.leader_timeout_short, 50, self.leader_timeout, "50 to leader_timeout")?;
        check("leader_timeout_max", self.leader_timeout_max, self.leader_timeout, 300_000, "leader_timeout to 300000")?;
        check("idle_interval", self.idle_interval, 100, day, "100 to a day")?;
        check("clock_drift_max", self.clock_drift_max, 1, 60_000, "1 to 60000")?;
        check("clock_lag_max", self.clock_lag_max, 100, day, "100 to a day")?;
        check("execution_lag_max", self.execution_lag_max, 2, EXECUTION_LAG_MAX, "2 to 512")?;
        check("block_batches_max", u64::from(self.block_batches_max), 1, 256, "1 to 256")?;
        check("block_bytes_max", self.block_bytes_max, 256 * 1024, 16 * 1024 * 1024, "256 KiB to 16 MiB")?;
        check("order_retention", self.order_retention, 60_000, 3660 * day, "a minute to ten years")?;
        check("ids_per_institution_max", self.ids_per_institution_max, 1, u64::MAX, "at least 1")?;
        check("state_entries_max", self.state_entries_max, 1, u64::MAX, "at least 1")?;
        check("approval_share", u64::from(self.approval_share), 5_000, 9_999, "5000 to 9999")?;
        check("proposal_lifetime", self.proposal_lifetime, 60_000, 366 * day, "a minute to 366 days")?;
        check("jail_share", u64::from(self.jail_share), 1, 10_000, "1 to 10000")?;
        check("protocol", u64::from(self.protocol), 1, u64::from(u32::MAX), "at least 1")
    }

    /// These parameters with the changes that lead from `from` to `to`; none if one of the changed parameters no longer has
    /// the value of `from`. Each change is also given to `named`, as the parameter's name with both values.
    pub fn updated(
        mut self,
        from: &Self,
        to: &Self,
        mut named: impl FnMut(&str, &dyn fmt::Display, &dyn fmt::Display),
    ) -> Option<Self> {
        let mut is_current = true;
        macro_rules! update {
            ($($name:ident)*) => {
                // Exhaustive, so that no parameter is forgotten.
                let Self { $($name,)* } = *to;
                $(if from.$name != $name {
                    named(stringify!($name), &from.$name, &$name);
                    is_current &= self.$name == from.$name;
                    self.$name = $name;
                })*
            };
        }
        update!(
            election validators_min validators_max epoch_length leader_timeout leader_timeout_short leader_timeout_max
            idle_interval clock_drift_max clock_lag_max execution_lag_max block_batches_max block_bytes_max order_retention
            ids_per_institution_max state_entries_max approval_share proposal_lifetime jail_share protocol protocol_from
        );
        is_current.then_some(self)
    }

    /// When an epoch ends that begins after a block of this time.
    pub fn epoch_end(&self, begins: Timestamp) -> Timestamp {
        let next = begins.get().checked_div(self.epoch_length).and_then(|whole| whole.checked_add(1));
        let end = next.and_then(|next| next.checked_mul(self.epoch_length));
        end.map_or(Timestamp::new(u64::MAX), Timestamp::new)
    }
}

/// What makes an institution electable.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Candidate {
    /// The key that signs its votes.
    pub vote_key: PublicKey,
    /// The end of its reveal chain.
    pub reveal: RevealAnchor,
}

/// A founding institution.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct GenesisInstitution {
    /// Its code.
    pub code: InstitutionCode,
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
    /// The candidates to which it delegates its stake.
    pub approvals: List<InstitutionCode, INSTITUTIONS_MAX>,
}

/// An asset that exists from the start, with nothing of it issued but what the accounts below hold.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct GenesisAsset {
    /// Its code.
    pub asset: AssetCode,
    /// The institution to which it belongs.
    pub issuer: InstitutionCode,
    /// What kind of thing it is.
    pub kind: AssetKind,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// A name for people.
    pub name: AssetName,
    /// The most there may ever be at a time, if bounded.
    pub supply_max: Option<Amount>,
    /// What the issuer may do to holders.
    pub powers: Powers,
}

/// An account that is open from the start.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct GenesisAccount {
    /// The account.
    pub account: AccountId,
    /// The keys that act for it.
    pub keys: KeySet,
    /// Its name.
    pub label: Label,
    /// What it holds.
    pub holdings: List<(AssetCode, Amount), 64>,
}

/// The genesis.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Genesis {
    /// The format.
    pub version: Version<1>,
    /// The name of the consortium.
    pub name: Text<64>,
    /// When it was made; the time of height 0.
    pub created: Timestamp,
    /// The parameters.
    pub parameters: Parameters,
    /// The founders, in ascending order of their codes.
    pub institutions: List<GenesisInstitution, INSTITUTIONS_MAX>,
    /// Assets, in ascending order of their codes.
    pub assets: List<GenesisAsset, GENESIS_ASSETS_MAX>,
    /// Accounts, in ascending order.
    pub accounts: List<GenesisAccount, GENESIS_ACCOUNTS_MAX>,
}

/// Why a genesis can't found a chain.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum GenesisError {
    /// A list that must be in strictly ascending order is not.
    #[error("the {list} are not in strictly ascending order, or one occurs twice")]
    NotAscending {
        /// Which list.
        list: &'static str,
    },
    /// A key set that can't act.
    #[error("the keys of {owner}: {reason}")]
    Keys {
        /// Whose.
        owner: String,
        /// Why not.
        reason: crate::account::KeySetError,
    },
    /// A key used for two things.
    #[error("{institution}: its {key} is used elsewhere too; every key has one purpose and one owner")]
    SharedKey {
        /// Whose.
        institution: InstitutionCode,
        /// Which.
        key: PublicKey,
    },
    /// A candidate without a node.
    #[error("{0} is a candidate, but has no node key")]
    CandidateWithoutNode(InstitutionCode),
    /// An approval of somebody who does not stand.
    #[error("{by} approves {of}, which is no candidate")]
    UnknownApproval {
        /// Who approves.
        by: InstitutionCode,
        /// Whom.
        of: InstitutionCode,
    },
    /// Something belongs to an institution that is not there.
    #[error("{what} belongs to {institution}, which is not in the genesis")]
    UnknownInstitution {
        /// What.
        what: String,
        /// Whose.
        institution: InstitutionCode,
    },
    /// An account holds an asset that is not there.
    #[error("{account} holds {asset}, which is not in the genesis")]
    UnknownAsset {
        /// The account.
        account: AccountId,
        /// The asset.
        asset: AssetCode,
    },
    /// A supply that breaks its bound or 64 bits.
    #[error("the accounts hold more {0} than there may be")]
    Supply(AssetCode),
    /// A parameter out of its range.
    #[error("the parameter {name} is {value}, it must be {range}")]
    Parameter {
        /// Which.
        name: &'static str,
        /// As given.
        value: u64,
        /// What is allowed.
        range: &'static str,
    },
}

impl Genesis {
    /// The chain id: the hash of the canonical encoding.
    pub fn chain(&self) -> ChainId {
        ChainId(hash::hash_of_large(Context::Genesis, self))
    }

    /// The chain id of this genesis with so many other accounts, whose encodings follow one another in the pieces: as values
    /// millions of them are large.
    pub fn chain_with<'a>(&self, accounts: u64, pieces: impl IntoIterator<Item = &'a [u8]>) -> ChainId {
        let mut before = codec::encode(&Self { accounts: List::new(), ..self.clone() });
        // The length of the empty list gives way to that of the other one.
        before.pop();
        before.extend(codec::encode(&accounts));
        let mut hasher = hash::hasher(Context::Genesis);
        hasher.update(&before);
        for piece in pieces {
            hasher.update(piece);
        }
        ChainId(Digest::from_bytes(*hasher.finalize().as_bytes()))
    }

    /// Decodes a genesis.
    ///
    /// # Errors
    /// Bytes that are not the canonical encoding of one.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        codec::decode(bytes, codec::ENCODED_BYTES_MAX)
    }

    /// The institution with a code.
    pub fn institution(&self, code: InstitutionCode) -> Option<&GenesisInstitution> {
        self.institutions.iter().find(|institution| institution.code == code)
    }

    /// Checks everything that can be checked without holding an election: orders, keys, references, supplies and
    /// the ranges of the parameters.
    ///
    /// # Errors
    /// The first fault.
    pub fn check(&self) -> Result<(), GenesisError> {
        self.check_founders()?;
        self.check_holdings()
    }

    /// The same without accounts and assets, whose keys take most of the time.
    ///
    /// # Errors
    /// The first fault.
    pub fn check_founders(&self) -> Result<(), GenesisError> {
        self.parameters.check()?;
        self.check_institutions()
    }

    fn check_institutions(&self) -> Result<(), GenesisError> {
        if !self.institutions.is_sorted_by(|left, right| left.code < right.code) {
            return Err(GenesisError::NotAscending { list: "institutions" });
        }
        let config = ProtocolConfig::for_version(self.parameters.protocol);
        let mut used = std::collections::BTreeSet::new();
        for institution in &self.institutions {
            let code = institution.code;
            let owner = || code.to_string();
            institution.operator.check_in(config).map_err(|reason| GenesisError::Keys { owner: owner(), reason })?;
            if institution.candidate.is_some() && institution.node_key.is_none() {
                return Err(GenesisError::CandidateWithoutNode(code));
            }
            let vote_key = institution.candidate.map(|candidate| candidate.vote_key);
            for key in institution.node_key.iter().chain(vote_key.iter()) {
                key.check_registrable().map_err(|reason| {
                    let reason = crate::account::KeySetError::Unusable { key: *key, reason };
                    GenesisError::Keys { owner: owner(), reason }
                })?;
                if !used.insert(*key) {
                    return Err(GenesisError::SharedKey { institution: code, key: *key });
                }
            }
            for approved in &institution.approvals {
                if self.institution(*approved).is_none_or(|other| other.candidate.is_none()) {
                    return Err(GenesisError::UnknownApproval { by: code, of: *approved });
                }
            }
            if !institution.approvals.is_sorted_by(|left, right| left < right) {
                return Err(GenesisError::NotAscending { list: "approvals of an institution" });
            }
        }
        Ok(())
    }

    fn check_holdings(&self) -> Result<(), GenesisError> {
        if !self.assets.is_sorted_by(|left, right| left.asset < right.asset) {
            return Err(GenesisError::NotAscending { list: "assets" });
        }
        if !self.accounts.is_sorted_by(|left, right| left.account < right.account) {
            return Err(GenesisError::NotAscending { list: "accounts" });
        }
        for asset in &self.assets {
            if self.institution(asset.issuer).is_none() {
                return Err(GenesisError::UnknownInstitution {
                    what: asset.asset.to_string(),
                    institution: asset.issuer,
                });
            }
        }
        let config = ProtocolConfig::for_version(self.parameters.protocol);
        let mut supplies = std::collections::BTreeMap::new();
        for account in &self.accounts {
            let id = account.account;
            if self.institution(id.institution).is_none() {
                return Err(GenesisError::UnknownInstitution { what: id.to_string(), institution: id.institution });
            }
            account.keys.check_in(config).map_err(|reason| GenesisError::Keys { owner: id.to_string(), reason })?;
            if !account.holdings.is_sorted_by(|left, right| left.0 < right.0) {
                return Err(GenesisError::NotAscending { list: "holdings of an account" });
            }
            for (asset, amount) in &account.holdings {
                let supply = supplies.entry(*asset).or_insert(Amount::ZERO);
                *supply = supply.plus(*amount).ok_or(GenesisError::Supply(*asset))?;
                let known = self.assets.iter().find(|known| known.asset == *asset);
                let known = known.ok_or(GenesisError::UnknownAsset { account: id, asset: *asset })?;
                if known.supply_max.is_some_and(|max| *supply > max) {
                    return Err(GenesisError::Supply(*asset));
                }
            }
        }
        Ok(())
    }
}
