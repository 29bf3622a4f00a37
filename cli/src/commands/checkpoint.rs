//! `syndic checkpoint`: follow the validators from those whom somebody trusts to the present ones, and keep these.

use crate::commands::verify::{read_checkpoint, read_genesis};
use crate::context::GlobalArguments;
use clap::Args;
use serde::Serialize;
use std::fs;
use std::path::PathBuf;
use syndic_back_office::failure::{Exit, Failure};
use syndic_client::api::number::Whole;
use syndic_client::checkpoint::Checkpoint;
use syndic_client::client::FollowError;
use syndic_client::proof_file;

/// Verify the validator set changes since a trusted epoch and save the current set as a checkpoint
#[derive(Debug, Args)]
pub(crate) struct CheckpointCommand {
    /// Checkpoint file to write, with the current validator set
    out: PathBuf,
    /// Trusted genesis file
    #[arg(long, value_name = "FILE", required_unless_present = "checkpoint")]
    genesis: Option<PathBuf>,
    /// Trusted checkpoint to use instead of the genesis file (the validator set of a later epoch)
    #[arg(long, value_name = "FILE", conflicts_with = "genesis")]
    checkpoint: Option<PathBuf>,
}

#[derive(Serialize)]
struct Followed {
    epoch: Whole,
    fingerprint: String,
}

pub(crate) async fn run(global: &GlobalArguments, command: &CheckpointCommand) -> Result<(), Failure> {
    let trusted = match (&command.genesis, &command.checkpoint) {
        (Some(path), _) => {
            proof_file::founding_set(&read_genesis(path)?).map_err(|error| Failure::usage(error.to_string()))?
        }
        (None, Some(path)) => read_checkpoint(path)?,
        (None, None) => return Err(Failure::usage("specify a trust anchor with --genesis or --checkpoint")),
    };
    let first = trusted.epoch();
    let set = global.client()?.follow(trusted).await.map_err(|error| match error {
        FollowError::Client(error) => Failure::from(error),
        FollowError::OtherChain { .. } => Failure::usage(error),
        FollowError::Step(_) if error.is_undecided() => {
            Failure::new(Exit::Unknown, format!("cannot tell whether the node's validators are genuine: {error}")).hint(
                "after a disaster recovery, begin with its checkpoint.json (--checkpoint); otherwise try another node with --node",
            )
        }
        // Whoever serves this wants to be believed: nothing is written.
        FollowError::NoStep(_) | FollowError::Step(_) => Failure::new(Exit::Refused, error)
            .hint("try another node with --node, and report the problem to this node's operator"),
    })?;
    fs::write(&command.out, Checkpoint::of(&set).to_text())
        .map_err(|error| Failure::usage(format!("{}: {error}", command.out.display())))?;
    let followed = Followed { epoch: Whole(set.epoch().get()), fingerprint: set.digest().to_string() };
    global.answer(&followed, || {
        format!(
            "verified the validator set from epoch {first} to epoch {}; checkpoint written to {}, fingerprint {}",
            followed.epoch,
            command.out.display(),
            followed.fingerprint
        )
    });
    Ok(())
}
