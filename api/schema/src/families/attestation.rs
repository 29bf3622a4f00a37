//! Attestations as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{InstitutionText, TopicText};
use syndic_api_schema_derive::json;
use syndic_types::families::attestation::{Event, Instruction, Refusal, State};
use syndic_types::families::refusal::Money;

/// Returns an attestation ([`AttestationQuery`], [`Attestation`]).
pub const ATTESTATIONS: &str = "/v1/attestations";

mirror! {
    /// The instructions. They need protocol 3.
    enum InstructionJson = Instruction {
        /// States a value, once for each topic. The institution's operator keys sign.
        #[schema(examples(json!({
            "kind": "attestation-publish", "by": "AB", "topic": "delivery 4711", "value": "1"
        })))]
        "attestation-publish" Publish {
            /// The institution.
            by: InstitutionText,
            /// What the attestation is about.
            topic: TopicText,
            /// The value.
            value: Whole,
        }
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A value was attested.
        "attestation-published" Published {
            /// The institution.
            by: InstitutionText,
            /// What the attestation is about.
            topic: TopicText,
            /// The attested value.
            value: Whole,
        }
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, _: &Money<'_>) -> String {
        let Instruction::Publish { by, topic, value } = instruction;
        format!("{by} attests {topic:?} with the value {value}")
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// The name of an attestation.
#[json(query)]
pub struct AttestationQuery {
    /// The institution.
    pub institution: InstitutionText,
    /// What the attestation is about.
    pub topic: TopicText,
}

mirror! { out
    /// An attestation.
    struct Attestation = State {
        /// What the attestation is about.
        topic: TopicText,
        /// The value.
        value: Whole,
        /// When it was published, in milliseconds since 1970.
        published: Whole,
    }
}
