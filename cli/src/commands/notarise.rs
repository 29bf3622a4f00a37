//! `syndic notarise`: record a document's hash with time and author, or check one.

use crate::context::GlobalArguments;
use crate::submission::acting::{SigningArguments, act};
use crate::submission::approving::RequestArguments;
use clap::Args;
use std::fs::File;
use std::os::unix::fs::FileTypeExt;
use std::path::{Path, PathBuf};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_client::api::instruction::{document_text, parse_actor, parse_document};
use syndic_client::api::problem::ProblemKind;
use syndic_client::time_text::utc;
use syndic_types::instruction::{DocumentHash, Instruction};
use syndic_types::numbers::Timestamp;

/// Record a document's hash with its author and a timestamp, or look up such a record
#[derive(Debug, Args)]
pub(crate) struct Notarise {
    /// Document to record; only its hash leaves this machine
    #[arg(required_unless_present = "hash", conflicts_with = "hash")]
    file: Option<PathBuf>,
    /// Hash to use instead of a file: sha256:HEX or blake3:HEX
    #[arg(long, value_name = "HASH")]
    hash: Option<String>,
    /// Author: an account id or an institution code
    #[arg(long, value_name = "AUTHOR")]
    by: String,
    /// Topic of the document, at most 70 bytes
    #[arg(long, default_value = "")]
    topic: String,
    /// Hash of an earlier document that this one replaces
    #[arg(long, value_name = "HASH")]
    supersedes: Option<String>,
    /// Only check whether and when the author recorded the document
    #[arg(long, conflicts_with_all = ["topic", "supersedes", "reference"])]
    check: bool,
    #[command(flatten)]
    signing: OptionalSigning,
}

/// As [`SigningArguments`], but a check needs no key.
#[derive(Debug, Args)]
struct OptionalSigning {
    /// Key file to sign with; repeat for several keys
    #[arg(long, env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',', required_unless_present = "check")]
    key: Vec<PathBuf>,
    /// Send nothing, but write the transaction to this file for `syndic sign` and `syndic submit`. --key then names each
    /// signer by key file or public key, and the transaction is valid for an hour by default
    #[arg(long, value_name = "FILE")]
    unsigned: Option<PathBuf>,
    /// Execute nothing, but submit a request under this name for `syndic approval approve`. Needs protocol 4
    #[arg(long, value_name = "REFERENCE", conflicts_with = "check")]
    for_approval: Option<String>,
    #[command(flatten)]
    approval: RequestArguments,
    /// Retry reference printed by an earlier attempt; a retry with the same arguments and keys is idempotent
    #[arg(long, value_name = "HEX")]
    reference: Option<String>,
    /// Seconds to wait for the outcome
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    timeout: u64,
    /// Validity period of the transaction in seconds, at most 3600
    #[arg(long, value_name = "SECONDS", default_value_t = 300, default_value_if("unsigned", clap::builder::ArgPredicate::IsPresent, "3600"), value_parser = clap::value_parser!(u64).range(1..=3600))]
    valid_for: u64,
}

pub(crate) async fn run(global: &GlobalArguments, notarise: &Notarise) -> Result<(), Failure> {
    let by = parse_actor(&notarise.by).map_err(|error| Failure::usage(format!("--by {:?}: {error}", notarise.by)))?;
    let document = document(notarise)?;
    let client = global.client()?;
    if notarise.check {
        return check(global, &notarise.by, &document).await;
    }
    let supersedes = notarise.supersedes.as_deref().map(parse_document).transpose();
    let instruction = Instruction::RecordPut {
        by,
        document,
        topic: syndic_back_office::failure::parse("--topic", &notarise.topic)?,
        supersedes: supersedes.map_err(|error| Failure::usage(format!("--supersedes: {error}")))?,
    };
    let signing = SigningArguments {
        unsigned: notarise.signing.unsigned.clone(),
        for_approval: notarise.signing.for_approval.clone(),
        approval: notarise.signing.approval.clone(),
        key: notarise.signing.key.clone(),
        reference: notarise.signing.reference.clone(),
        timeout: notarise.signing.timeout,
        valid_for: notarise.signing.valid_for,
        ..SigningArguments::default()
    };
    act(global, &client, &signing, &AssetBook::default(), vec![instruction]).await
}

async fn check(global: &GlobalArguments, by: &str, document: &DocumentHash) -> Result<(), Failure> {
    match global.client()?.record(by, &document_text(document)).await {
        Ok(record) => {
            global.answer(&record, || {
                let time = utc(Timestamp::new(record.recorded.0));
                format!(
                    "{} recorded {} at {time}, transaction {}: {}",
                    record.author, record.document, record.transaction, record.topic
                )
            });
            Ok(())
        }
        Err(error) if error.problem().is_some_and(|problem| problem.code == ProblemKind::NotFound) => {
            Err(Failure::new(Exit::Refused, format!("{by} has not recorded {}", document_text(document))))
        }
        Err(error) => Err(error.into()),
    }
}

fn document(notarise: &Notarise) -> Result<DocumentHash, Failure> {
    match (&notarise.file, &notarise.hash) {
        (Some(path), _) => hash_of_file(path),
        (None, Some(hash)) => parse_document(hash).map_err(|error| Failure::usage(format!("--hash: {error}"))),
        (None, None) => Err(Failure::usage("specify a file or --hash")),
    }
}

fn hash_of_file(path: &Path) -> Result<DocumentHash, Failure> {
    let fault = |error: std::io::Error| Failure::usage(format!("{}: {error}", path.display()));
    let mut hasher = blake3::Hasher::new();
    let file = File::open(path).map_err(fault)?;
    if file.metadata().map_err(fault)?.file_type().is_char_device() {
        return Err(Failure::usage(format!("{}: this is a device, not a document", path.display())));
    }
    hasher.update_reader(file).map_err(fault)?;
    Ok(DocumentHash::Blake3(*hasher.finalize().as_bytes()))
}
