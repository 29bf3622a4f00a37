//! `syndic evidence`: whose validators contradicted themselves, and how; and what an invalid batch proves.

use crate::context::GlobalArguments;
use clap::Subcommand;
use serde::Serialize;
use std::path::{Path, PathBuf};
use std::time::Duration;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::reading;
use syndic_client::api::instruction::meaning;
use syndic_types::batch::Batch;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::protocol::PROTOCOL_NEWEST;
use syndic_types::signature::PublicKey;
use syndic_types::signature::backend::{self, Backend};

/// Inspect evidence of misbehaviour by validators and nodes
#[derive(Debug, Subcommand)]
pub(crate) enum EvidenceCommand {
    /// Show the validators banned for equivocation, their conflicting messages, and how to reinstate them
    Show {
        /// Show only this institution
        institution: Option<String>,
    },
    /// Check whether a stored invalid batch proves that its author's node misbehaved
    Check {
        /// Batch file from `invalid-batches` in a node's data directory
        file: PathBuf,
        /// The author's node key in the batch's epoch, if the key has been rotated since
        #[arg(long, value_name = "KEY")]
        node_key: Option<String>,
    },
}

/// Evidence, for programs.
#[derive(Debug, Serialize)]
struct Shown {
    institution: String,
    transaction: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    meaning: Option<String>,
}

/// What an invalid batch proves, for programs.
#[derive(Debug, Serialize)]
struct Proven {
    institution: String,
    batch: String,
    epoch: String,
    fault: String,
}

pub(crate) async fn run(global: &GlobalArguments, command: &EvidenceCommand) -> Result<(), Failure> {
    match command {
        EvidenceCommand::Show { institution } => show(global, institution.as_deref()).await,
        EvidenceCommand::Check { file, node_key } => check(global, file, node_key.clone()).await,
    }
}

async fn check(global: &GlobalArguments, file: &Path, node_key: Option<String>) -> Result<(), Failure> {
    let unusable = |reason: String| Failure::usage(format!("{}: {reason}", file.display()));
    let bytes = reading::bytes(file, reading::DOCUMENT_BYTES_MAX).map_err(|error| unusable(error.to_string()))?;
    let batch = Batch::decode(&bytes).map_err(|error| unusable(format!("not a batch file: {error}")))?;
    let (author, epoch, digest) = (batch.content.author, batch.content.epoch, batch.content.digest());
    let client = global.client()?;
    let status = client.status().await?;
    let chain = ChainId(parse("chain", &status.chain)?);
    // The protocol of an earlier epoch is not known here: the newest accuses nobody falsely.
    let protocol = if status.epoch.0 == epoch.get() { status.protocol.in_force } else { PROTOCOL_NEWEST };
    let present = client.institutions().await?.institutions.into_iter().find(|each| each.code == author.to_string());
    let signer = signer(author, node_key.as_deref());
    let key = node_key.or_else(|| present?.node_key);
    let key: Option<PublicKey> = key.map(|key| parse("node key", &key)).transpose()?;
    let nothing =
        |why: String| Failure::new(Exit::Refused, format!("the file is not evidence against {author}: {why}"));
    // Evidence is checked independently of the code that the validators run. Every processor supports dalek.
    let _ = backend::select(Backend::Dalek);
    let fault = match batch.verify_in(chain, protocol, |_| key) {
        Ok(_) => return Err(nothing("the batch is valid".to_owned())),
        Err(invalid) if !invalid.accuses_author() => {
            let hint = format!("if the node used a different key in epoch {epoch}, pass that key with --node-key");
            return Err(nothing(invalid.to_string()).hint(hint));
        }
        Err(invalid) => invalid.to_string(),
    };
    let proven = Proven { institution: author.to_string(), batch: digest.to_string(), epoch: epoch.to_string(), fault };
    global.answer(&proven, || {
        format!(
            "{signer} signed the invalid batch {digest} in epoch {epoch}: {}\n  All nodes ignore this batch. The \
             node's software may be faulty or its key compromised, so contact its operator. The other members can \
             replace its key or suspend it: syndic proposal create --node-key {author}=KEY, or --suspend {author}",
            proven.fault
        )
    });
    Ok(())
}

/// Who signed a batch. Whoever made the file can also have said which key was the node's.
fn signer(author: InstitutionCode, named_key: Option<&str>) -> String {
    match named_key {
        None => format!("the node of {author}"),
        Some(key) => format!("the node of {author} (if {key} was its key at the time, which the file does not prove)"),
    }
}

async fn show(global: &GlobalArguments, institution: Option<&str>) -> Result<(), Failure> {
    let client = global.client()?;
    let mut shown = Vec::new();
    for barred in client.institutions().await?.institutions {
        let Some(transaction) = barred.barred_by.filter(|_| institution.is_none_or(|code| code == barred.code)) else {
            continue;
        };
        // The node may lack the content of an old transaction.
        let status = client.transaction(parse("transaction", &transaction)?, None, Duration::ZERO).await?;
        let instructions = status.content.map(|content| content.instructions).unwrap_or_default();
        let accusation = instructions.iter().find_map(|fields| match Instruction::try_from(fields) {
            Ok(accusation @ Instruction::Accuse(_)) => Some(meaning(&accusation, &|_| None)),
            _ => None,
        });
        shown.push(Shown { institution: barred.code, transaction, meaning: accusation });
    }
    global.answer(&shown, || {
        let describe = |each: &Shown| {
            let code = &each.institution;
            let meaning = each
                .meaning
                .clone()
                .unwrap_or_else(|| "this node no longer stores the conflicting messages".to_owned());
            format!(
                "{meaning}\n  Both messages are signed with the validator's vote key, which proves equivocation: see \
                 `syndic tx {}`.\n  The validator cannot be elected until the other members reinstate it: syndic \
                 proposal create --reinstate {code} --by CODE --key FILE",
                each.transaction
            )
        };
        if shown.is_empty() {
            "no validator is banned for equivocation".to_owned()
        } else {
            shown.iter().map(describe).collect::<Vec<_>>().join("\n")
        }
    });
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_that_was_named_accuses_nobody_by_itself() {
        let author = "GH".parse().unwrap();
        assert_eq!(signer(author, None), "the node of GH");
        assert!(signer(author, Some("ed25519:aa")).starts_with("the node of GH (if ed25519:aa was its key"));
    }
}
