//! `syndic attestation`: facts that an institution states once, for agreements and contracts.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use clap::Subcommand;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_client::api::families::attestation::{ATTESTATIONS, Attestation, AttestationQuery};
use syndic_client::api::text::InstitutionText;
use syndic_client::api::text::TopicText;
use syndic_client::time_text::utc;
use syndic_types::families::attestation::{Instruction, Topic};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum AttestationCommand {
    /// State a value for a topic, which can never be changed; the institution's operator key signs
    Publish {
        /// What it is about, such as delivery-4711
        topic: Topic,
        /// A whole number; 1 for yes and 0 for no
        #[arg(default_value_t = 1)]
        value: u64,
        /// The attesting institution
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
        #[command(flatten)]
        signing: Box<SigningArguments>,
    },
    /// Show an attestation
    Show {
        /// What it is about
        topic: Topic,
        /// The attesting institution
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
    },
}

pub(crate) async fn run(global: &GlobalArguments, command: &AttestationCommand) -> Result<(), Failure> {
    let client = global.client()?;
    match command {
        AttestationCommand::Publish { topic, value, by, signing } => {
            let publish = Instruction::Publish { by: *by, topic: topic.clone(), value: *value };
            act(
                global,
                &client,
                &SigningArguments { is_idempotent: true, ..(**signing).clone() },
                &AssetBook::default(),
                vec![publish.into()],
            )
            .await
        }
        AttestationCommand::Show { topic, by } => {
            let query = AttestationQuery { institution: InstitutionText(*by), topic: TopicText(topic.clone()) };
            let found: Attestation = client.fetch(ATTESTATIONS, &query).await?;
            global.answer(&found, || {
                format!(
                    "{by} attested {topic:?} with the value {} at {}",
                    found.value,
                    utc(Timestamp::new(found.published.0))
                )
            });
            Ok(())
        }
    }
}
