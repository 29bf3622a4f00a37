//! What can go wrong on the disk, sorted by whose fault it is.
//!
//! An error of this kind never says anything about a block, a batch or a peer: whoever meets one stops or waits,
//! and judges again later.

use std::path::{Path, PathBuf};
use syndic_types::genesis::ChainId;

/// Why something could not be stored or read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StorageError {
    /// A file that the storage engine would mistake for one of its own.
    #[error("{} does not belong to this store: move it elsewhere and start the node again; no data is \
             lost", path.display())]
    Stray {
        /// The file.
        path: PathBuf,
    },
    /// The disk refused: full, failing, read-only, not permitted. What was promised is still there.
    #[error("disk error at {}: {cause}; {}; no data is lost", path.display(), disk_cure(cause))]
    Disk {
        /// The directory or file.
        path: PathBuf,
        /// What the system said.
        cause: String,
    },
    /// What is stored is not what was written.
    #[error("damaged: {}: {cause}; {}", path.display(), cure_text(cure, path))]
    Damaged {
        /// The directory or file.
        path: PathBuf,
        /// What was found.
        cause: String,
        /// What the operator should do.
        cure: &'static str,
    },
    /// The directory belongs to another chain.
    #[error("{} belongs to chain {found}, but the genesis is for chain {expected}: use this chain's data directory or \
             an empty one", path.display())]
    WrongChain {
        /// The directory.
        path: PathBuf,
        /// The chain it belongs to.
        found: ChainId,
        /// The chain that was asked for.
        expected: ChainId,
    },
    /// The directory was written by software that stores things differently.
    #[error("{} has data format {found}, but this release supports format {known}: run the release that wrote it, or \
             start with an empty directory", path.display())]
    WrongFormat {
        /// The directory.
        path: PathBuf,
        /// Its format.
        found: String,
        /// The format of this software.
        known: &'static str,
    },
    /// Another process works here.
    #[error("another process has this data directory open: {}: stop it first", path.display())]
    Locked {
        /// The directory.
        path: PathBuf,
    },
    /// Our own bug: the node must stop.
    #[error("internal error: {what}; stop the node and report this bug")]
    Defect {
        /// What can't be.
        what: String,
    },
}

/// What to do where the disk refused, by the system's own words: the library passes on nothing else.
fn disk_cure(cause: &str) -> &'static str {
    let says = |words: &str| cause.contains(words);
    if says("Permission denied") || says("Operation not permitted") {
        "give the user that runs this node permission to read and write it"
    } else if says("Read-only file system") {
        "find out why the file system is read-only, and mount it for writing"
    } else {
        "free disk space or repair the disk"
    }
}

/// What to do about damage to the ledger or the batches.
pub(crate) const CURE_RESYNC: &str = "check the disk, then move {directory} aside and restart the node, which will \
                                      fetch the data from its peers; leave the vote journal in place";

/// The cure with the directory to act on: that of the damaged file, if it is one.
fn cure_text(cure: &str, path: &Path) -> String {
    let is_instance = |path: &Path| path.file_name().is_some_and(|name| name == "chain" || name == "batches");
    let directory = path.ancestors().find(|path| is_instance(path)).unwrap_or(path);
    cure.replace("{directory}", &directory.display().to_string())
}

impl StorageError {
    /// Something that only a fault of this software can bring about.
    pub fn defect(what: impl Into<String>) -> Self {
        Self::Defect { what: what.into() }
    }

    /// Says of damage what it was found in.
    pub(crate) fn about(self, place: &str) -> Self {
        match self {
            Self::Damaged { path, cause, cure } => Self::Damaged { path, cause: format!("{place}: {cause}"), cure },
            other => other,
        }
    }
}

/// The library's words as one line: it lists files on lines of their own. A table that is missing it names by an ending
/// of earlier times, under which it looks last.
pub(crate) fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ").replace(".ldb", ".sst")
}
