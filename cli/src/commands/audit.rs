//! `syndic audit`: have the node add up its whole state, and read its whole history again.

use crate::context::GlobalArguments;
use crate::terminal::output;
use clap::Args;
use std::fmt::Display;
use std::fs::File;
use std::io::{ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::audit::{Audit, AuditCheckpoint};
use syndic_client::api::number::Whole;
use syndic_types::numbers::Amount;
use tempfile::NamedTempFile;

/// How often it is said that the node is still at it.
const SAY_EVERY: Duration = Duration::from_secs(15);
/// A checkpoint is one short line.
const CHECKPOINT_BYTES_MAX: u64 = 1024;

/// Ask the node to audit its entire state and history
#[derive(Debug, Args)]
pub(crate) struct AuditCommand {
    /// Audit only the current state and skip the history, which is slow on a long chain
    #[arg(long)]
    state_only: bool,
    /// For routine audits: read only the blocks since the audit that FILE records, and record this one there if it is sound.
    /// Audits everything if FILE does not exist. With --state-only, the next audit begins here
    #[arg(long, value_name = "FILE")]
    checkpoint: Option<PathBuf>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &AuditCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let earlier = command.checkpoint.as_deref().map(read_checkpoint).transpose()?.flatten();
    let since = earlier.filter(|_| !command.state_only).map(|earlier| earlier.to_string());
    // Before the audit, which can take hours.
    let new_file = command.checkpoint.as_deref().map(NewFile::beside).transpose()?;
    let (begun, mut audit) =
        (Instant::now(), std::pin::pin!(client.audit_since(!command.state_only, since.as_deref())));
    let mut patience = Duration::from_secs(2);
    let result = loop {
        match tokio::time::timeout(patience, &mut audit).await {
            Ok(audit) => break audit?,
            Err(_) => output::note(format_args!("note:  audit still running after {} s", begun.elapsed().as_secs())),
        }
        patience = SAY_EVERY;
    };
    global.answer(&result, || describe(&result.audit, result.since));
    if !result.audit.is_sound {
        return Err(Failure::reported(Exit::Refused));
    }
    new_file.map_or(Ok(()), |file| file.finish(earlier, result.checkpoint.as_deref()))
}

fn read_checkpoint(path: &Path) -> Result<Option<AuditCheckpoint>, Failure> {
    let mut bytes = Vec::new();
    match File::open(path).and_then(|file| file.take(CHECKPOINT_BYTES_MAX).read_to_end(&mut bytes)) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(unusable(path, error)),
        Ok(_) => AuditCheckpoint::parse(&String::from_utf8_lossy(&bytes)).map(Some).ok_or_else(|| {
            unusable(path, "this is not an audit's checkpoint, or it is damaged")
                .hint("name a file that does not exist yet, to audit everything and record a new checkpoint")
        }),
    }
}

fn unusable(path: &Path, cause: impl Display) -> Failure {
    Failure::usage(format!("{}: {cause}", path.display()))
}

/// The next content of a checkpoint file, which replaces it whole.
struct NewFile(PathBuf, NamedTempFile);

impl NewFile {
    /// It follows a symbolic link, and keeps the file's permissions.
    fn beside(path: &Path) -> Result<Self, Failure> {
        let target = path.canonicalize().unwrap_or_else(|_| path.to_owned());
        let directory = target.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
        let cannot = |error: std::io::Error| unusable(path, format!("cannot be written: {}", error.kind()));
        let new = NamedTempFile::new_in(directory).map_err(cannot)?;
        if let Ok(earlier) = target.metadata() {
            new.as_file().set_permissions(earlier.permissions()).map_err(cannot)?;
        }
        Ok(Self(target, new))
    }

    fn finish(self, earlier: Option<AuditCheckpoint>, checkpoint: Option<&str>) -> Result<(), Failure> {
        let (path, mut new) = (&self.0, self.1);
        let checkpoint = checkpoint.and_then(AuditCheckpoint::parse);
        let checkpoint = checkpoint.ok_or_else(|| unusable(path, "the node gave no checkpoint: upgrade it"))?;
        if let Some(other) = earlier.map(|earlier| earlier.chain).filter(|chain| *chain != checkpoint.chain) {
            return Err(unusable(path, format!("not replaced, because it is of another chain, {other}")));
        }
        writeln!(new, "{checkpoint}").and_then(|()| new.as_file().sync_all()).map_err(|error| unusable(path, error))?;
        new.persist(path).map(drop).map_err(|error| unusable(path, error.error))
    }
}

fn describe(audit: &Audit, since: Option<Whole>) -> String {
    let mut lines = vec![
        format!(
            "{}: {} state entries, {} accounts at block {}",
            if audit.is_sound { "sound" } else { "NOT SOUND" },
            audit.entries,
            audit.accounts,
            audit.height
        ),
        format!("state root {} recorded, {} recomputed", audit.state_root, audit.recomputed_root),
    ];
    if let Some(history) = &audit.history {
        let start = since.map_or_else(|| "from genesis".to_owned(), |height| format!("after block {height}"));
        lines.push(format!(
            "history: {} blocks, {} receipts, {} postings and {} orders checked {start}",
            history.blocks, history.receipts, history.postings, history.orders
        ));
    }
    if since.is_some() {
        lines.push(
            "not checked: earlier blocks and their order keys, and whether the history explains holds, mandates and other entries"
                .to_owned(),
        );
    }
    for asset in &audit.assets {
        let amount = |units: u64| Amount::new(units).to_decimal(asset.decimals);
        lines.push(format!(
            "\n{0}: supply {1} {0}, {2} holders hold {3} {0}",
            asset.asset,
            amount(asset.supply.0),
            asset.holders,
            amount(asset.holdings.0)
        ));
        let mut rows = table(["institution", "balance"]);
        for total in &asset.institutions {
            rows.add_row([total.institution.clone(), amount(total.amount.0)]);
        }
        lines.push(text(&rows));
    }
    lines.extend(audit.findings.iter().map(|finding| format!("FINDING: {finding}")));
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Height;

    #[test]
    fn a_checkpoint_is_replaced_behind_its_link_and_only_by_one_of_its_chain() {
        let directory = tempfile::tempdir().unwrap();
        let [file, link] = ["file", "link"].map(|name| directory.path().join(name));
        let of = |chain: u8, height: u64| {
            AuditCheckpoint::new(ChainId(Digest::from_bytes([chain; 32])), Height::new(height), Digest::ZERO, 7)
        };
        let record = |path: &Path, new: AuditCheckpoint| {
            NewFile::beside(path)?.finish(read_checkpoint(path)?, Some(&new.to_string()))
        };
        record(&file, of(1, 1)).unwrap();
        std::os::unix::fs::symlink(&file, &link).unwrap();
        record(&link, of(1, 2)).unwrap();
        assert!(record(&link, of(2, 3)).is_err());
        assert_eq!(read_checkpoint(&file).unwrap(), Some(of(1, 2)));
    }
}
