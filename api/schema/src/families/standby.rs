//! Standbys as JSON.

use crate::families::FamilyJson;
use crate::field_error::FieldError;
use crate::genesis_file::CandidateEntry;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, Written, mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{Format, InstitutionText, PublicKeyText, texts};
use syndic_api_schema_derive::json;
use syndic_types::families::refusal::Money;
use syndic_types::families::standby::{Event, Instruction, Refusal, Registration, State};
use syndic_types::genesis::Candidate;
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::Signature;

/// Lists the standbys of all institutions ([`Standbys`]).
pub const STANDBYS: &str = "/v1/standbys";

texts! {
    /// A signature: `ed25519:` and 128 hexadecimal digits.
    SignatureText(Signature) as Format::Named("signature", "^ed25519:[0-9a-f]{128}$");
}

impl Written<Candidate> for CandidateEntry {
    fn of(own: &Candidate) -> Self {
        Self::from(own)
    }
}

impl Read<Candidate> for CandidateEntry {
    fn read_as(&self, field: &'static str) -> Result<Candidate, FieldError> {
        self.read(field).map_err(|reason| FieldError::Invalid { field, reason: reason.to_string() })
    }
}

mirror! {
    /// The keys with which a standby is registered.
    struct StandbyRegistration = Registration {
        /// The key under which the second machine connects to peers.
        link_key: PublicKeyText,
        /// The link key's proof of possession. It may be absent if that key is already registered.
        link_proof: Option<SignatureText>,
        /// The standby's vote key and reveal chain.
        candidate: CandidateEntry,
    }
}

mirror! {
    /// The instructions. They need protocol 4.
    enum InstructionJson = Instruction {
        /// Registers, replaces or removes an institution's standby. The institution signs. Needs protocol 4.
        #[schema(examples(json!({"kind": "standby-set", "by": "AB"})))]
        "standby-set" Set {
            /// The institution.
            by: InstitutionText,
            /// The standby; omit it to remove the standby.
            standby: Option<StandbyRegistration>,
        }
        /// Swaps an institution's candidate with its standby's. The standby's vote key signs. Needs protocol 4.
        #[schema(examples(json!({"kind": "standby-take-over", "by": "AB", "epoch": "7"})))]
        "standby-take-over" TakeOver {
            /// The institution.
            by: InstitutionText,
            /// The current epoch. The instruction is refused in any other.
            epoch: Whole,
        }
    }
}

/// There are no events.
#[json]
#[serde(tag = "kind")]
pub enum EventJson {}

impl FamilyJson for InstructionJson {
    mirrored_family!(without events);

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Set { by, standby: Some(Registration { link_key, candidate, .. }) } => {
                format!("{by} registers a standby with link key {link_key} and vote key {}", candidate.vote_key)
            }
            Instruction::Set { by, standby: None } => format!("{by} removes its standby"),
            Instruction::TakeOver { by, epoch } => format!("the standby of {by} takes over in epoch {epoch}"),
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// The file `standby.json`, which `syndic-node init --standby` writes for the operator. It contains no secret.
#[json]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct StandbyFile {
    /// The institution.
    pub institution: InstitutionText,
    /// The keys to register.
    pub standby: StandbyRegistration,
}

impl StandbyFile {
    /// The file for a registration.
    pub fn new(institution: InstitutionCode, registration: &Registration) -> Self {
        Self { institution: InstitutionText(institution), standby: StandbyRegistration::of(registration) }
    }

    /// The registration in the file.
    ///
    /// # Errors
    /// Its candidate is malformed.
    pub fn registration(&self) -> Result<Registration, FieldError> {
        self.standby.read_as("standby")
    }
}

/// An institution's standby.
#[json]
#[non_exhaustive]
pub struct Standby {
    /// The institution.
    pub institution: InstitutionText,
    /// The key under which its second machine connects to peers.
    pub link_key: PublicKeyText,
    /// The vote key of the machine that can take over.
    pub vote_key: PublicKeyText,
    /// Whether take-overs have left the candidacy with the second machine. The first machine is then the standby.
    pub is_swapped: bool,
    /// The epoch of the last take-over.
    pub took_over_in: Option<Whole>,
}

impl Standby {
    /// The standby of a state entry.
    pub fn new(institution: InstitutionCode, state: &State) -> Self {
        Self {
            institution: InstitutionText(institution),
            link_key: PublicKeyText(state.link_key),
            vote_key: PublicKeyText(state.candidate.vote_key),
            is_swapped: state.is_swapped,
            took_over_in: state.took_over.map(|epoch| Whole(epoch.get())),
        }
    }
}

/// The standbys of all institutions that have not been removed.
#[json]
pub struct Standbys {
    /// The standbys, sorted by institution code.
    pub standbys: Vec<Standby>,
}
