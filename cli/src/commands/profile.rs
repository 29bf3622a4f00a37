//! `syndic profile`: save the nodes and credentials of a connection under a name.

use crate::context::GlobalArguments;
use clap::Subcommand;
use serde_json::json;
use syndic_back_office::failure::Failure;
use syndic_back_office::tables::text::{table, text};
use syndic_client::profile::{self, Profile, ProfileError};
use syndic_rules::quoting;

/// Save nodes and credentials under a name, for --profile
#[derive(Debug, Subcommand)]
pub(crate) enum ProfileCommand {
    /// Save the given --node, --token, --token-file, --ca and client certificate, replacing a profile of this name
    Set {
        /// Profile name
        name: String,
    },
    /// List the profiles, without their tokens
    List,
    /// Remove a profile
    Remove {
        /// Profile name
        name: String,
    },
}

pub(crate) fn run(global: &GlobalArguments, command: &ProfileCommand) -> Result<(), Failure> {
    let path = profile::default_path()?;
    let mut profiles = profile::read(&path)?;
    let (name, done) = match command {
        ProfileCommand::Set { name } => {
            let mut given = global.connection.given(&global.node);
            given.resolve_in(&std::env::current_dir().map_err(Failure::usage)?);
            given.client()?;
            profiles.insert(name.clone(), given);
            (
                name,
                format!(
                    "saved the profile {name} in {}; use it with --profile {}",
                    path.display(),
                    quoting::word(name)
                ),
            )
        }
        ProfileCommand::Remove { name } => {
            profiles.remove(name).ok_or_else(|| ProfileError::Unknown(name.clone()))?;
            (name, format!("removed the profile {name}"))
        }
        ProfileCommand::List => {
            let (mut rows, mut listed) = (table(["profile", "nodes", "credential"]), Vec::new());
            for (name, profile) in &profiles {
                // As the client shows them: without a user name and password.
                let nodes = syndic_client::client::Client::of_nodes(&profile.nodes)
                    .map(|client| client.nodes().to_vec())
                    .unwrap_or_default();
                rows.add_row([name, &nodes.join(","), credential_of(profile)]);
                listed.push(json!({"name": name, "nodes": nodes, "credential": credential_of(profile)}));
            }
            global.answer(&json!({"profiles": listed}), || {
                if listed.is_empty() { "no profiles".to_owned() } else { text(&rows) }
            });
            return Ok(());
        }
    };
    profile::write(&path, &profiles)?;
    global.answer_done(&json!({"profile": name, "file": path.display().to_string()}), || done);
    Ok(())
}

fn credential_of(profile: &Profile) -> &'static str {
    match profile {
        _ if !profile.tokens.is_empty() || !profile.token_files.is_empty() => "token",
        _ if profile.client_certificate.is_some() => "client certificate",
        _ => "none",
    }
}
