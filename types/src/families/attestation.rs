//! Attestations: an institution states a fact once, such as a delivery or a rate. Agreements and contracts can wait for it.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use crate::codec::{Decode, Encode, Text, Version};
use crate::families::record::TOPIC_BYTES_MAX;
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::institution::InstitutionCode;
use crate::numbers::Timestamp;
use crate::schema::Schema;

/// What an attestation is about, such as `delivery 4711`.
pub type Topic = Text<TOPIC_BYTES_MAX>;

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// States a value. The institution's operator keys sign.
    Publish { by: InstitutionCode, topic: Topic, value: u64 },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        3
    }

    fn steps(&self) -> usize {
        2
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

/// The state key of an attestation: its institution, and the hash of its topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub InstitutionCode, pub Digest);

impl Key {
    /// That of a topic.
    pub fn of(by: InstitutionCode, topic: &Topic) -> Self {
        Self(by, hash::hash_of(Context::Name, &("attestation", topic)))
    }
}

/// An attestation. It never changes.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// What it is about.
    pub topic: Topic,
    /// The value.
    pub value: u64,
    /// When it was published.
    pub published: Timestamp,
    /// Until when it is kept (exclusive).
    pub until: Timestamp,
}

/// Why an attestation is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The topic is empty.
    NoTopic,
    /// The topic has this value already.
    Exists(u64),
}

refusals! { Refusal, _money;
    NoTopic => "attestation_topic_empty", Permanent, Public, "an attestation needs a topic";
    Exists(value) => "attestation_exists", Permanent, Public,
        "the institution has already attested this topic, with the value {value}; an attestation cannot be changed";
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A value was attested.
    Published { by: InstitutionCode, topic: Topic, value: u64 },
}
