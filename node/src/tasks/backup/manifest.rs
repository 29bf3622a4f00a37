//! What a backup is of. It is written last and read first: what has none was interrupted, and is no backup.

use serde::{Deserialize, Serialize};
use std::fs::File;
use std::io::{ErrorKind, Write};
use std::path::Path;
use syndic_api_schema::number::Whole;
use syndic_api_schema::time_text::utc;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{BackupContent, DATA_FORMAT, Head};
use syndic_types::genesis::ChainId;
use syndic_types::numbers::{Height, Timestamp};

pub(crate) const NAME: &str = "backup.json";

/// The text of the file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Manifest {
    /// The format of the data directory from which it is.
    format: String,
    /// The chain id.
    chain: String,
    /// The height of its last block.
    pub(crate) height: Whole,
    /// The digest of that block.
    block: String,
    /// The root of the state after it.
    state_root: String,
    /// The time of that block, in UTC. Releases up to 0.3.0 wrote the time of the copy, which verification corrects.
    pub(crate) made: String,
    /// The hash of its bank store, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) bank_store: Option<String>,
    /// The result of its verification.
    #[serde(skip)]
    content: Option<BackupContent>,
    /// The history that it holds. Verification adds this; backups of releases 0.1.0 and 0.2.0 lack it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    history: Option<History>,
}

/// The blocks that a backup holds, with their transactions and receipts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct History {
    /// Whether it has every block since the genesis.
    complete: bool,
    /// Otherwise, the height of the block after which it begins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    after_height: Option<Whole>,
    /// The time of that block, in UTC.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    after_time: Option<String>,
    /// Whether it is from a node with `indexes = false`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    lacks_indexes: bool,
}

impl Manifest {
    /// That of a copy which ends with a block.
    pub(crate) fn of(chain: ChainId, head: &Head) -> Self {
        Self {
            format: DATA_FORMAT.to_owned(),
            chain: chain.to_string(),
            height: Whole(head.height.get()),
            block: head.block.to_string(),
            state_root: head.state_root.to_string(),
            made: utc(head.timestamp),
            content: None,
            bank_store: None,
            history: None,
        }
    }

    /// Reads that of a backup.
    ///
    /// # Errors
    /// There is none, or it is not whole.
    pub(crate) fn read(backup: &Path) -> Result<Self, RunError> {
        let path = backup.join(NAME);
        let text = std::fs::read_to_string(&path).map_err(|error| match error.kind() {
            ErrorKind::NotFound => said(format!(
                "{} has no {NAME}: it is not a backup, or the backup was interrupted; use another backup",
                backup.display()
            )),
            _ => said(format!("{}: {error}", path.display())),
        })?;
        serde_json::from_str(&text).map_err(|error| {
            said(format!("{}: {error}: the backup was interrupted or modified; use another backup", path.display()))
        })
    }

    /// Writes it, durably when this returns.
    ///
    /// # Errors
    /// There is one, or the disk fails.
    pub(crate) fn write(&self, backup: &Path) -> std::io::Result<()> {
        let mut file = File::create_new(backup.join(NAME))?;
        writeln!(file, "{}", serde_json::to_string_pretty(self)?)?;
        file.sync_all()?;
        File::open(backup)?.sync_all()
    }

    /// Whether this software can go on with the backup, on a chain.
    ///
    /// # Errors
    /// It can't.
    pub(crate) fn check(&self, backup: &Path, chain: ChainId) -> Result<(), RunError> {
        let backup = backup.display();
        if self.chain != chain.to_string() {
            return Err(said(format!(
                "{backup} is a backup of chain {}, but the genesis is for chain {chain}",
                self.chain
            )));
        }
        if self.format != DATA_FORMAT {
            return Err(said(format!(
                "{backup} has data format {}, but this release supports format {DATA_FORMAT}: restore it with the \
                 release that created it, or start the node without a backup to fetch the chain from its peers",
                self.format
            )));
        }
        Ok(())
    }

    /// The chain that it names.
    ///
    /// # Errors
    /// The field is not a chain id.
    pub(crate) fn chain(&self, backup: &Path) -> Result<ChainId, RunError> {
        self.chain.parse().map(ChainId).map_err(|_| {
            said(format!(
                "{}: {NAME} has no valid chain id: the backup was modified; use another backup",
                backup.display()
            ))
        })
    }

    /// This manifest with the history that was found in the backup's stores.
    ///
    /// # Errors
    /// It states something else than was found.
    pub(crate) fn confirmed_by(&self, content: &BackupContent) -> Result<Self, String> {
        if !self.ends_with(&content.head) {
            return Err(format!("its last block (height {}) does not match its manifest", content.head.height));
        }
        let after = |start: Option<(Height, Timestamp)>| History {
            complete: start.is_none(),
            after_height: start.map(|(height, _)| Whole(height.get())),
            after_time: start.map(|(_, time)| utc(time)),
            lacks_indexes: !content.has_indexes,
        };
        let history = after(content.lost_batches.or(content.begins_after));
        // Release 0.3.0 did not look for missing batches.
        if self.history.as_ref().is_some_and(|stated| *stated != history && *stated != after(content.begins_after)) {
            return Err("its history does not match its manifest".to_owned());
        }
        Ok(Self { history: Some(history), made: utc(content.head.timestamp), content: Some(*content), ..self.clone() })
    }

    /// The time of a verified backup's last block.
    pub(crate) fn time(&self) -> Timestamp {
        self.content.map_or(Timestamp::ZERO, |content| content.head.timestamp)
    }

    /// Whether a verified backup is from a node with `indexes = false`.
    pub(crate) fn lacks_indexes(&self) -> bool {
        self.history.as_ref().is_some_and(|history| history.lacks_indexes)
    }

    /// One line about the history of a verified backup.
    pub(crate) fn history_text(&self) -> String {
        let mut text = match &self.history {
            Some(History { after_height: Some(height), after_time: Some(time), .. }) => format!(
                "history: partial; it begins after block {} ({time}), and earlier payments are not in this backup",
                height.0
            ),
            Some(History { complete: true, .. }) => "history: complete, from the genesis".to_owned(),
            _ => "history: unknown".to_owned(),
        };
        if self.content.is_some_and(|content| content.lost_batches.is_some()) {
            text += "; batches are missing, so keep your earlier backups";
        }
        if self.lacks_indexes() {
            text + "; it has no indexes, so only a node with `indexes = false` can use it"
        } else {
            text
        }
    }

    /// Whether it ends with a block.
    pub(crate) fn ends_with(&self, head: &Head) -> bool {
        self.height.0 == head.height.get()
            && self.block == head.block.to_string()
            && self.state_root == head.state_root.to_string()
    }
}
