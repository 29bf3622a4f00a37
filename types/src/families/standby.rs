//! Standbys: a second machine of an institution, with a vote key of its own, that can take over the candidacy.
//!
//! An epoch names one vote key for each seat, so the two machines never sign for it in the same epoch.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::codec::{Decode, Encode, Version};
use crate::families::refusal::refusals;
use crate::genesis::Candidate;
use crate::hash::{self, Context, Digest};
use crate::institution::InstitutionCode;
use crate::numbers::Epoch;
use crate::schema::Schema;
use crate::signature::{self, PublicKey, SecretKey, Signature};

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Registers or replaces the institution's standby, or removes it. The operator signs.
    Set { by: InstitutionCode, standby: Option<Registration> },
    /// Swaps the institution's candidate with its standby's. It is valid only in `epoch`, so a delayed transaction cannot undo a
    /// later take-over. The standby's vote key signs.
    TakeOver { by: InstitutionCode, epoch: Epoch },
}

/// The keys with which a standby is registered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Registration {
    /// The key under which the second machine connects to peers.
    pub link_key: PublicKey,
    /// The link key's proof of possession. It may be absent if that key is already registered.
    pub link_proof: Option<Signature>,
    /// The standby's vote key and reveal chain.
    pub candidate: Candidate,
}

impl Registration {
    /// A registration with the proof of possession of its link key.
    pub fn new(by: InstitutionCode, link_key: &SecretKey, candidate: Candidate) -> Self {
        let link_proof = Some(link_key.sign_digest(&link_digest(by, link_key.public())));
        Self { link_key: link_key.public(), link_proof, candidate }
    }

    /// Whether the holder of the link key has agreed to connect for an institution.
    pub fn is_proved_for(&self, by: InstitutionCode) -> bool {
        let digest = link_digest(by, self.link_key);
        self.link_proof.is_some_and(|proof| signature::verify_digest(self.link_key, &digest, proof).is_ok())
    }
}

fn link_digest(by: InstitutionCode, link_key: PublicKey) -> Digest {
    hash::hash_of(Context::LinkKey, &(by, link_key))
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        4
    }

    fn steps(&self) -> usize {
        1
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// The state key of an institution's standby.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub InstitutionCode);

/// A standby. The entry stays when its institution is suspended or removed, and then has no effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The key under which the second machine connects to peers. A take-over does not change it.
    pub link_key: PublicKey,
    /// The vote key and reveal chain of the machine that can take over.
    pub candidate: Candidate,
    /// Whether take-overs have left the candidacy with the machine that has the link key.
    pub is_swapped: bool,
    /// The epoch of the last take-over.
    pub took_over: Option<Epoch>,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// This institution has no standby.
    NoStandby(InstitutionCode),
    /// The link key's proof of possession is missing or invalid.
    LinkKeyNotProved,
    /// The take-over does not name the current epoch, which is this one.
    WrongEpoch(Epoch),
    /// The institution has already had a take-over in this epoch.
    Repeated(Epoch),
}

refusals! { Refusal, _money;
    NoStandby(code) => "no_standby", Transient, Public, "institution {code} has no standby";
    LinkKeyNotProved => "link_key_not_proved", Transient, Public,
        "a new link key must have signed its registration for this institution";
    WrongEpoch(epoch) => "take_over_wrong_epoch", Transient, Public,
        "a take-over must name the current epoch, which is {epoch}";
    Repeated(epoch) => "take_over_repeated", Transient, Public,
        "there has already been a take-over in epoch {epoch}; the next one is possible in the next epoch";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
