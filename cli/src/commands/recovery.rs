//! `syndic recovery`: go on though a quorum of the validators is lost for good.

use crate::context::GlobalArguments;
use crate::signing::key_file;
use crate::terminal::output;
use clap::{Args, Subcommand};
use std::path::{Path, PathBuf};
use syndic_back_office::clock::now;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::reading;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::institution::{Institution, InstitutionStatus};
use syndic_client::client::Client;
use syndic_client::recovery_file::RecoveryFile;
use syndic_client::signer::sign_message;
use syndic_client::time_text;
use syndic_rules::quoting;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::ChainId;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::signature::PublicKey;

/// Restart the chain after the permanent loss of a validator quorum (disaster recovery)
#[derive(Debug, Subcommand)]
pub(crate) enum RecoveryCommand {
    /// Create a recovery file for the operators to sign; it restarts the chain from this node's last finalized block
    /// with a new validator set
    New(New),
    /// Add an institution's signature to a recovery file
    Sign(Sign),
    /// Show a recovery file's validator set, its signatures, and the signatures still needed
    Show {
        /// Recovery file
        file: PathBuf,
    },
}

/// Create a recovery file for the operators to sign; it restarts the chain from this node's last finalized block with a
/// new validator set
#[derive(Debug, Args)]
pub(crate) struct New {
    /// The institution.json or standby.json of a working node, written by `syndic-node init`, `new-vote-key` or
    /// `promote`; repeat for each validator (at least 4)
    #[arg(long, value_name = "FILE", required = true)]
    validator: Vec<PathBuf>,
    /// Sequence number of the recovery. Set it to supersede a recovery that nodes have applied but that produced no
    /// block [default: the next number]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..1 << 24))]
    number: Option<u32>,
    /// Recovery file to write
    #[arg(long, value_name = "FILE", default_value = "recovery.json")]
    out: PathBuf,
}

/// Add an institution's signature to a recovery file
#[derive(Debug, Args)]
pub(crate) struct Sign {
    /// Recovery file to add the signature to
    file: PathBuf,
    /// Key file to sign with; repeat for several keys
    #[arg(long, env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',', required = true)]
    key: Vec<PathBuf>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &RecoveryCommand) -> Result<(), Failure> {
    match command {
        RecoveryCommand::New(new) => make(global, new).await,
        RecoveryCommand::Sign(sign) => add_signature(global, sign).await,
        RecoveryCommand::Show { file } => {
            let recovery = read(file)?;
            show(global, &global.client()?, file, &recovery).await
        }
    }
}

fn read(file: &Path) -> Result<SignedRecovery, Failure> {
    let fault = |reason: String| Failure::usage(format!("{}: {reason}", file.display()));
    let text = reading::text(file, reading::DOCUMENT_BYTES_MAX).map_err(|error| fault(error.to_string()))?;
    RecoveryFile::parse(&text).map_err(|error| fault(error.to_string()))
}

fn write(file: &Path, recovery: &SignedRecovery) -> Result<(), Failure> {
    let text = RecoveryFile::of(recovery).to_text();
    std::fs::write(file, text).map_err(|error| Failure::usage(format!("{}: {error}", file.display())))
}

async fn make(global: &GlobalArguments, new: &New) -> Result<(), Failure> {
    if new.out.exists() {
        let failure = Failure::usage(format!("{} already exists", new.out.display()));
        return Err(failure.hint("it may contain signatures: move it, or choose another path with --out"));
    }
    let client = global.client()?;
    let status = client.status().await?;
    let mut validators =
        new.validator.iter().map(|file| super::institution::read_candidate(file)).collect::<Result<Vec<_>, _>>()?;
    validators.sort_by_key(|(code, _)| *code);
    if let Some([(code, _), _]) =
        validators.windows(2).find(|pair| matches!(pair, [(left, _), (right, _)] if left == right))
    {
        return Err(Failure::usage(format!("--validator: {code} is given twice")));
    }
    let next = Recovery::count_until(Epoch::new(status.epoch.0)).saturating_add(1);
    if new.number.is_some_and(|number| number < next) {
        return Err(Failure::usage(format!("--number must be at least {next}, the next recovery number on this node")));
    }
    let content = Recovery {
        version: Version,
        chain: ChainId(parse("chain", &status.chain)?),
        number: new.number.unwrap_or(next),
        made: now(),
        height: Height::new(status.height.0),
        block: parse("block", &status.block)?,
        block_epoch: Epoch::new(status.block_epoch.0),
        validators: List::try_from(validators).map_err(|error| Failure::usage(format!("--validator: {error}")))?,
    };
    let recovery = SignedRecovery { content, signatures: Vec::new() };
    write(&new.out, &recovery)?;
    output::note(format_args!(
        "note:  confirm with the other operators (`syndic status`) that no node has finalized a block after {}: \
         transactions in later blocks would be lost",
        status.height
    ));
    show(global, &client, &new.out, &recovery).await
}

async fn add_signature(global: &GlobalArguments, sign: &Sign) -> Result<(), Failure> {
    let mut recovery = read(&sign.file)?;
    let client = global.client()?;
    let status = client.status().await?;
    let content = &recovery.content;
    if status.height.0 > content.height.get()
        || status.height.0 == content.height.get() && status.block != content.block.to_string()
    {
        let failure = Failure::usage(format!(
            "this node's last finalized block is {}, but the recovery restarts after block {}: the blocks that it \
             does not include would be lost",
            status.height, content.height
        ));
        return Err(failure.hint("create a new recovery file from this node with `syndic recovery new`"));
    }
    for key in key_file::load_all(&sign.key)? {
        let signature = sign_message(&key, |scheme| recovery.content.message(scheme)).map_err(Failure::usage)?;
        recovery.add(signature);
    }
    write(&sign.file, &recovery)?;
    show(global, &client, &sign.file, &recovery).await
}

/// Whether the operator keys of an institution have signed as they must.
fn has_signed(institution: &Institution, signers: &[PublicKey]) -> bool {
    let signed =
        institution.operator_keys.iter().filter(|key| signers.iter().any(|signer| signer.to_string() == key.key));
    signed.fold(0u64, |sum, key| sum.saturating_add(u64::from(key.weight))) >= u64::from(institution.threshold)
}

async fn show(
    global: &GlobalArguments,
    client: &Client,
    file: &Path,
    recovery: &SignedRecovery,
) -> Result<(), Failure> {
    let signers = recovery.signers().map_err(|key| {
        let failure = Failure::usage(format!("{}: the signature of {key} is invalid", file.display()));
        failure.hint("the file was modified after it was signed: get a fresh copy from the last signer")
    })?;
    let institutions = client.institutions().await?.institutions;
    let members = || institutions.iter().filter(|each| each.status == InstitutionStatus::Active);
    let stake = |counts: &dyn Fn(&Institution) -> bool| {
        members().filter(|each| counts(each)).map(|each| u128::from(each.stake.0)).sum::<u128>()
    };
    let (signed, total) = (stake(&|each| has_signed(each, &signers)), stake(&|_| true));
    global.answer_document(&RecoveryFile::of(recovery), || {
        let content = &recovery.content;
        let mut rows = table(["institution", "stake", "vote key", "signed"]);
        for institution in members() {
            let listed = content.validators.iter().find(|(code, _)| code.to_string() == institution.code);
            rows.add_row([
                institution.code.clone(),
                institution.stake.to_string(),
                listed.map_or_else(|| "-".to_owned(), |(_, candidate)| candidate.vote_key.to_string()),
                if has_signed(institution, &signers) { "yes" } else { "no" }.to_owned(),
            ]);
        }
        let place = quoting::path(file);
        let next = if syndic_types::recovery::is_enough_stake(signed, total) {
            format!(
                "the threshold is reached. Every operator stops their node, runs `syndic-node recover {place}` in \
                 the directory of its node.toml, and starts it again"
            )
        } else {
            format!(
                "more than two thirds are required. Confirm the keys by phone, then sign: syndic recovery sign \
                 {place} --key FILE"
            )
        };
        format!(
            "recovery {}, created {}: the chain restarts after block {} ({})\n{}\nsigned stake: {signed} of {total}; \
             {next}",
            content.number,
            time_text::utc(content.made),
            content.height,
            content.block.short(),
            text(&rows)
        )
    });
    Ok(())
}
