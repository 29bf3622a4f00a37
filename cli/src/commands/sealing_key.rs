//! `syndic sealing-key`: the keys to which payment details and customer documents are encrypted.

use crate::context::GlobalArguments;
use crate::signing::sealing::load_opener;
use crate::submission::acting::{SigningArguments, act};
use crate::terminal::output;
use clap::Subcommand;
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::families::sealed::{SEALING_KEYS, SealingKeyList};
use syndic_client::sealing::published_keys;
use syndic_types::families::sealed::{Instruction, SealingKey};
use syndic_types::hash::parse_hex;
use syndic_types::institution::InstitutionCode;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum SealingKeyCommand {
    /// Print the public sealing key of a key file. Use a file from `syndic keys new` that signs nothing else
    Show {
        /// Key file
        file: PathBuf,
    },
    /// Publish an institution's sealing key; its operator key signs. Keep earlier key files, to open earlier payments
    Publish {
        /// The public sealing key
        #[arg(value_parser = sealing_key)]
        public: SealingKey,
        /// The institution
        #[arg(long, value_name = "CODE")]
        institution: InstitutionCode,
        /// The public sealing key of its auditor, who can then open its customers' payments too. By default, the published auditor stays
        #[arg(long, value_name = "PUBLIC", value_parser = sealing_key)]
        auditor: Option<SealingKey>,
        /// Remove the auditor, who then cannot open later payments
        #[arg(long, conflicts_with = "auditor")]
        no_auditor: bool,
        #[command(flatten)]
        signing: Box<SigningArguments>,
    },
    /// List the published sealing keys
    List,
}

fn sealing_key(given: &str) -> Result<SealingKey, &'static str> {
    let usable = parse_hex(given).filter(|key| syndic_client::sealing::seal(key, &[], &[], &[0; 32]).is_ok());
    usable.ok_or("expected the 64 hexadecimal digits that `syndic sealing-key show FILE` prints")
}

pub(crate) async fn run(global: &GlobalArguments, command: &SealingKeyCommand) -> Result<(), Failure> {
    match command {
        SealingKeyCommand::Show { file } => {
            let public = hex::encode(load_opener(file)?.public());
            global.answer(&serde_json::json!({"public": public}), || public.clone());
        }
        SealingKeyCommand::Publish { public, institution, auditor, no_auditor, signing } => {
            let (client, mut auditor) = (global.client()?, *auditor);
            if auditor.is_none()
                && !*no_auditor
                && let Some((_, Some(kept))) = published_keys(&client, *institution).await?
            {
                output::note(format_args!("keeping the auditor {}; --no-auditor removes it", hex::encode(kept)));
                auditor = Some(kept);
            }
            let register = Instruction::Register { institution: *institution, key: *public, auditor };
            act(global, &client, signing, &AssetBook::default(), vec![register.into()]).await?;
        }
        SealingKeyCommand::List => {
            let (all, mut rows): (SealingKeyList, _) =
                (global.client()?.fetch(SEALING_KEYS, &()).await?, table(["institution", "key", "auditor"]));
            for own in &all.institutions {
                rows.add_row([
                    own.institution.0.to_string(),
                    own.key.0.to_string(),
                    own.auditor.as_ref().map_or_else(|| "-".to_owned(), |key| key.0.to_string()),
                ]);
            }
            global
                .answer(&all, || if all.institutions.is_empty() { "no sealing keys".to_owned() } else { text(&rows) });
        }
    }
    Ok(())
}
