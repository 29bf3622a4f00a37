//! The pages of a large state tree, in a RocksDB instance of their own: `tree` in the data directory.
//!
//! - it is derived from the chain's state table, so it can be deleted, is left out of backups, and is no part of the data format;
//! - each write is one table file with the changed pages and the hashes of their buckets, so it is all there or not at all.

use super::tree::{Node, Page, PageId};
use crate::engine::database::{Database, Family, KeyRange, Writes, disk_error, is_new};
use crate::engine::error::StorageError;
use crate::engine::options::{Instance, Reads};
use crate::engine::sorted_run::Change;
use crate::engine::table::Table;
use rocksdb::Direction;
use std::path::{Path, PathBuf};
use syndic_types::genesis::ChainId;

const CURE_REBUILD: &str =
    "start the node again, which rebuilds the `tree` directory from the chain; if this repeats, delete that directory";
/// A file in the directory that says that a page was found damaged. A start reads too few pages to find that out.
const DAMAGE_MARK: &str = "damaged";

/// The first byte of the key of a page, which its id follows.
const PAGE: u8 = 0;
/// The first byte of the key of a bucket's [`Node`], which its index follows.
const BUCKET: u8 = 1;

type Key = [u8; 9];

fn key(kind: u8, number: u64) -> Key {
    let [a, b, c, d, e, f, g, h] = number.to_be_bytes();
    [kind, a, b, c, d, e, f, g, h]
}

struct Pages;

impl Table for Pages {
    const NAME: &'static str = "pages";
    const READS: Reads = Reads::Points;
    type Key = Key;
    type Value = Page;

    fn encode_key(key: &Key) -> Vec<u8> {
        key.to_vec()
    }

    fn decode_key(bytes: &[u8]) -> Option<Key> {
        bytes.try_into().ok()
    }

    fn encode_value(value: &Page) -> Vec<u8> {
        value.to_vec()
    }

    fn decode_value(bytes: &[u8]) -> Result<Page, String> {
        Ok(bytes.into())
    }
}

/// Where the pages of a chain are or would be.
#[derive(Clone)]
pub(crate) struct Location {
    pub(crate) data_directory: PathBuf,
    pub(crate) chain: ChainId,
}

impl Location {
    pub(crate) fn new(data_directory: &Path, chain: ChainId) -> Self {
        Self { data_directory: data_directory.to_owned(), chain }
    }

    fn path(&self) -> PathBuf {
        self.data_directory.join(Instance::Tree.directory_name())
    }

    /// Deletes the pages that are there.
    pub(crate) fn clear(&self) -> Result<(), StorageError> {
        match std::fs::remove_dir_all(self.path()) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(disk_error(&self.path(), &error)),
            _ => Ok(()),
        }
    }

    fn open(&self) -> Result<(Database, bool), StorageError> {
        Database::open(&self.path(), Instance::Tree, &[Family::of::<Pages>()], self.chain)
    }
}

pub(crate) struct PageStore(Database, Location);

impl PageStore {
    /// Opens the pages, if there are any and none was found damaged.
    pub(crate) fn open(location: &Location) -> Result<Option<Self>, StorageError> {
        if is_new(&location.path())? || location.path().join(DAMAGE_MARK).exists() {
            return Ok(None);
        }
        let (database, is_new) = location.open()?;
        Ok((!is_new).then_some(Self(database, location.clone())))
    }

    /// An empty store, in place of whatever was there.
    pub(crate) fn create(location: &Location) -> Result<Self, StorageError> {
        location.clear()?;
        let (database, _) = location.open()?;
        database.finish_creation(Writes::default(), location.chain)?;
        Ok(Self(database, location.clone()))
    }

    pub(crate) const fn database(&self) -> &Database {
        &self.0
    }

    /// A page that has entries.
    pub(crate) fn page(&self, id: PageId) -> Result<Page, StorageError> {
        let page = self.0.get::<Pages>(&key(PAGE, id.0));
        page.and_then(|page| page.ok_or_else(|| self.0.damaged("a page of the state tree is missing")))
            .map_err(|error| self.note(error))
    }

    /// Makes the next start rebuild the pages if they are damaged.
    fn note(&self, error: StorageError) -> StorageError {
        if matches!(error, StorageError::Damaged { .. }) {
            // Without the mark the error repeats, and its cure says what to do then.
            let _ = std::fs::write(self.1.path().join(DAMAGE_MARK), error.to_string());
        }
        with_cure(error)
    }

    /// The buckets that have entries, ascending.
    pub(crate) fn buckets(&self) -> Result<Vec<(u32, Node)>, StorageError> {
        let range = KeyRange { is_read_once: true, ..KeyRange::prefix(&[BUCKET]) };
        let buckets = self.0.scan::<Pages>(&range, Direction::Forward)?.map(|entry| {
            let ([.., a, b, c, d], bytes) = entry?;
            let node =
                Node::decode(&bytes).ok_or_else(|| self.0.damaged("a bucket of the state tree is unreadable"))?;
            Ok((u32::from_be_bytes([a, b, c, d]), node))
        });
        buckets.collect()
    }

    /// Stores pages and buckets durably, both ascending. Those without entries are deleted.
    ///
    /// An update must have both pages and buckets, so that its key range overlaps that of every earlier update. Under universal
    /// compaction, RocksDB 7 can place an ingested file that does not overlap a level behind older values of its keys
    /// (facebook/rocksdb#12257). Only the first build writes one kind alone, and it writes each key once.
    pub(crate) fn write(&self, pages: &[(PageId, Page)], buckets: &[(u32, Node)]) -> Result<(), StorageError> {
        let node = |node: &Node| if node.entries == 0 { Page::default() } else { node.encode().into() };
        let pages = pages.iter().map(|(id, page)| (key(PAGE, id.0), page.clone()));
        let all: Vec<_> =
            pages.chain(buckets.iter().map(|(index, each)| (key(BUCKET, (*index).into()), node(each)))).collect();
        let changes = all.iter().map(|(key, value)| (key.as_slice(), Some(&**value).filter(|value| !value.is_empty())));
        self.0.add_file::<Pages>(&changes.collect::<Vec<Change<'_>>>()).map_err(|error| self.note(error))
    }
}

/// Damage to the pages needs no copy of the chain.
pub(crate) fn with_cure(error: StorageError) -> StorageError {
    match error {
        StorageError::Damaged { path, cause, cure: _ } => StorageError::Damaged { path, cause, cure: CURE_REBUILD },
        other => other,
    }
}
