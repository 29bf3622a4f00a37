//! Sealed fields as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::text::{AccountText, DigestText, HexText, InstitutionText};
use syndic_api_schema_derive::json;
use syndic_types::families::refusal::Money;
use syndic_types::families::sealed::{Envelope, Event, Instruction, Note, Refusal, SealingKey};
use syndic_types::hash::Digest;

/// Lists the institutions' sealing keys ([`SealingKeyList`]).
pub const SEALING_KEYS: &str = "/v1/sealing-keys";
/// The reader of an open note. Nothing can be sealed to it.
pub(crate) const ANYBODY: SealingKey = [0; 32];

/// What a note says, if it is open.
pub(crate) fn content_of(note: &Note) -> Option<Vec<u8>> {
    let is_open = note.commitment == Digest::ZERO && note.envelopes.iter().all(|each| each.reader == ANYBODY);
    is_open.then(|| note.envelopes.iter().flat_map(|each| each.ciphertext.iter().copied()).collect())
}

mirror! {
    /// A note, encrypted for one reader.
    struct SealedEnvelope = Envelope {
        /// The reader's X25519 public key.
        reader: HexText,
        /// The encapsulated key of HPKE, followed by the ciphertext.
        ciphertext: HexText,
    }
}

mirror! {
    /// The names and remittance text of a payment, encrypted.
    struct SealedNote = Note {
        /// The hash of the salted plaintext.
        commitment: DigestText,
        /// One for each reader, at most 4.
        envelopes: Vec<SealedEnvelope>,
    }
}

mirror! {
    /// The instructions. They need protocol 3.
    enum InstructionJson = Instruction {
        /// Publishes an institution's sealing key. Its operator keys sign.
        #[schema(examples(json!({
            "kind": "sealed-register", "institution": "AB", "key":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
        })))]
        "sealed-register" Register {
            /// The institution.
            institution: InstitutionText,
            /// Its X25519 public key.
            key: HexText,
            /// That of its auditor.
            auditor: Option<HexText>,
        }
        /// Attaches a note to the transfer before it. The payer signs.
        #[schema(examples(json!({
            "kind": "sealed-attach", "payer": "AB11-1001", "payee": "CD23-2002", "note": {"commitment":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "envelopes": [{"reader":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "ciphertext":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"}]}
        })))]
        "sealed-attach" Attach {
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: AccountText,
            /// The note.
            note: SealedNote,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// An institution published a sealing key.
        "sealed-registered" Registered {
            /// The institution.
            institution: InstitutionText,
        }
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        match instruction {
            Instruction::Register { institution, key, auditor } => {
                let auditor =
                    auditor.map(|key| format!(" and its auditor's key {}", hex::encode(key))).unwrap_or_default();
                format!("{institution} publishes its sealing key {}{auditor}", hex::encode(key))
            }
            Instruction::Attach { payer, payee, note } => match content_of(note) {
                None => format!("with details that are sealed to {} key(s)", note.envelopes.len()),
                Some(_) if payer == payee => format!("{payer} adds details to a payment file"),
                Some(content) => {
                    format!("with the details {}", String::from_utf8_lossy(&content).replace(char::is_control, " "))
                }
            },
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// The keys to which an institution's payments and documents are sealed.
#[json]
pub struct SealingKeys {
    /// The institution.
    pub institution: InstitutionText,
    /// Its X25519 public key.
    pub key: HexText,
    /// That of its auditor.
    pub auditor: Option<HexText>,
}

/// The sealing keys of all institutions that have published one.
#[json]
pub struct SealingKeyList {
    /// The keys.
    pub institutions: Vec<SealingKeys>,
}
