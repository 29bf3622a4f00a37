//! What a backup is of. It is written last and read first: what has none was interrupted, and is no backup.

use serde::{Deserialize, Serialize};
use std::fs::File;
use std::io::{ErrorKind, Write};
use std::path::Path;
use syndic_api_schema::number::Whole;
use syndic_api_schema::time_text::utc;
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::{DATA_FORMAT, Head};
use syndic_types::genesis::ChainId;

pub(crate) const NAME: &str = "backup.json";

/// The text of the file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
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
    /// When it was made, in UTC.
    made: String,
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
            made: utc(clock::now()),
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

    /// Whether it ends with a block.
    pub(crate) fn ends_with(&self, head: &Head) -> bool {
        self.height.0 == head.height.get()
            && self.block == head.block.to_string()
            && self.state_root == head.state_root.to_string()
    }
}
