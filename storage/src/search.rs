//! The search index: for each term, the transactions that have it.
//!
//! It is derived from the chain and is no part of the data directory's format: backups leave it out, and one that is missing or
//! damaged is built again. Its entries are hints, which the reader checks against the transactions.
//!
//! The indexed blocks are one range. It grows upwards with the chain, downwards with a backfill, and shrinks with pruning.
//! A kind of terms that a later release added has a gap at the lower end of that range, until it is filled.

use crate::engine::database::{Database, Durability, Family, KeyRange, Writes, disk_error};
use crate::engine::error::StorageError;
use crate::engine::options::{Instance, Reads};
use crate::engine::scale;
use crate::engine::table::{Expiry, Table, decode};
use rocksdb::Direction;
use std::ops::Range;
use std::path::Path;
use syndic_types::codec;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::Height;

/// The start of the hash of something to search for.
pub type Term = [u8; 12];

/// So many terms become a table file at once. Inserting them into the memtable would take most of the time.
const FILE_TERMS_MIN: usize = 20_000;

/// Stepping over so many entries costs about as much as a seek.
const SKIPS_MAX: usize = 16;

/// The key of the last block that was indexed.
const LAST: u8 = 0;
/// The key of the first block that was indexed. Its digest is zero.
const FIRST: u8 = 1;
/// The key of the first later kind's gap, which those of the others follow. Key 2 belongs to earlier releases.
const GAPS: u8 = 3;

/// The positions of the transactions of one block that have a term.
struct Terms;

impl Table for Terms {
    const NAME: &'static str = "terms";
    const READS: Reads = Reads::Ranges;
    const IS_INDEX: bool = true;
    const EXPIRY: Expiry = Expiry::Always(crate::tables::ends_with_height_below);
    type Key = (Term, Height);
    type Value = Vec<u32>;

    fn encode_key((term, height): &Self::Key) -> Vec<u8> {
        [&term[..], &height.get().to_be_bytes()].concat()
    }

    fn decode_key(bytes: &[u8]) -> Option<Self::Key> {
        let (term, height) = bytes.split_first_chunk()?;
        Some((*term, crate::tables::decode_height(height)?))
    }

    fn encode_value(value: &Vec<u32>) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Vec<u32>, String> {
        decode::<codec::List<u32, { usize::MAX }>>(bytes).map(codec::List::into_vec)
    }
}

/// The bounds of the indexed blocks.
struct Indexed;

impl Table for Indexed {
    const NAME: &'static str = "indexed";
    const READS: Reads = Reads::Ranges;
    type Key = u8;
    type Value = (Height, Digest);

    fn encode_key(key: &u8) -> Vec<u8> {
        vec![*key]
    }

    fn decode_key(bytes: &[u8]) -> Option<u8> {
        bytes.first().copied()
    }

    fn encode_value(value: &Self::Value) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Self::Value, String> {
        decode(bytes)
    }
}

/// The search index of one node.
pub struct SearchIndex {
    database: Database,
}

impl SearchIndex {
    /// Opens the index of a data directory, and begins a new one in place of one that can't be read.
    ///
    /// # Errors
    /// It is locked, or the disk fails.
    pub fn open(data_directory: &Path, chain: ChainId) -> Result<Self, StorageError> {
        let path = data_directory.join(Instance::Search.directory_name());
        let open = || Database::open(&path, Instance::Search, &[Family::of::<Terms>(), Family::of::<Indexed>()], chain);
        let (database, is_new) = match open() {
            Err(error)
                if !matches!(error, StorageError::Locked { .. } | StorageError::Disk { .. }) && path.is_dir() =>
            {
                tracing::warn!("rebuilding the search index, which cannot be opened: {error}");
                Self::delete(data_directory)?;
                open()?
            }
            opened => opened?,
        };
        if is_new {
            database.finish_creation(Writes::default(), chain)?;
        }
        Ok(Self { database })
    }

    /// The height and digest of the last block that was indexed.
    ///
    /// # Errors
    /// The disk fails.
    pub fn indexed(&self) -> Result<Option<(Height, Digest)>, StorageError> {
        self.database.get::<Indexed>(&LAST)
    }

    /// Adds a block: each term with the position of a transaction that has it, in any order.
    ///
    /// # Errors
    /// The disk fails.
    pub fn add(&self, height: Height, block: Digest, terms: Vec<(Term, u32)>) -> Result<(), StorageError> {
        self.add_blocks(height, block, at_height(height, terms), &[])
    }

    /// Adds the blocks up to `last`: each term with the height and position of a transaction. They have every later kind of terms,
    /// and `gaps` has the [end of the gap](Self::gap_end) of each. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn add_blocks(
        &self,
        last: Height,
        block: Digest,
        terms: Vec<(Term, Height, u32)>,
        gaps: &[Height],
    ) -> Result<(), StorageError> {
        let gaps = (GAPS..).zip(gaps).map(|(key, end)| (key, (*end, block)));
        self.write(gaps.chain([(LAST, (last, block))]), terms)
    }

    /// The height below which the indexed blocks may lack a later kind of terms, which are numbered from zero. A gap is recorded
    /// with the last block, so that it counts only while no release without that kind has added blocks. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn gap_end(&self, kind: u8) -> Result<Height, StorageError> {
        let Some((last, block)) = self.indexed()? else { return Ok(Height::ZERO) };
        let gap = self.database.get::<Indexed>(&GAPS.saturating_add(kind))?.filter(|(_, own)| *own == block);
        Ok(gap.map_or(last.saturating_add(1), |(end, _)| end))
    }

    /// Adds the terms of a later kind to the blocks from `end` on. For a term that older kinds share, `terms` must have all
    /// positions in the block. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn fill_gap(&self, kind: u8, end: Height, terms: Vec<(Term, Height, u32)>) -> Result<(), StorageError> {
        // Older blocks will be indexed with all kinds.
        let end = if self.first()?.is_some_and(|first| end <= first) { Height::ZERO } else { end };
        self.write(self.indexed()?.map(|(_, block)| (GAPS.saturating_add(kind), (end, block))), terms)
    }

    /// The first damage that a read has met since the store was opened. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn damage(&self) -> Option<&StorageError> {
        self.database.damage()
    }

    /// Deletes the closed index of a data directory, so that it is built again. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn delete(data_directory: &Path) -> Result<(), StorageError> {
        let path = data_directory.join(Instance::Search.directory_name());
        if path.is_dir() { std::fs::remove_dir_all(&path).map_err(|error| disk_error(&path, &error)) } else { Ok(()) }
    }

    /// Whether a data directory has an index. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn exists(data_directory: &Path) -> bool {
        data_directory.join(Instance::Search.directory_name()).is_dir()
    }

    /// The height from which on every block up to the last one is indexed. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn first(&self) -> Result<Option<Height>, StorageError> {
        Ok(self.database.get::<Indexed>(&FIRST)?.map(|(height, _)| height))
    }

    /// Makes a block the first one, and adds terms to it. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn begin_at(&self, height: Height, terms: Vec<(Term, u32)>) -> Result<(), StorageError> {
        self.database.lower_floor(height.get());
        self.write([(FIRST, (height, Digest::ZERO))], at_height(height, terms))
    }

    /// Gives up the blocks below a height. Compaction then discards their entries. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn prune(&self, below: Height) -> Result<(), StorageError> {
        if self.database.floor() >= below.get() {
            return Ok(());
        }
        if self.first()?.is_some_and(|first| first < below) {
            self.begin_at(below, Vec::new())?;
        }
        self.database.sync().map(|()| self.database.raise_floor(below.get()))
    }

    /// Writes the terms of some blocks, and then the new bounds. After a crash between the two, the blocks are indexed again.
    fn write(
        &self,
        bounds: impl IntoIterator<Item = (u8, (Height, Digest))>,
        mut terms: Vec<(Term, Height, u32)>,
    ) -> Result<(), StorageError> {
        self.database.lower_floor(terms.iter().map(|(_, height, _)| height.get()).min().unwrap_or(u64::MAX));
        terms.sort_unstable();
        terms.dedup();
        let entries = terms.chunk_by(|one, next| (one.0, one.1) == (next.0, next.1)).filter_map(|same| {
            let (&(term, height, _), positions) = (same.first()?, same.iter().map(|(.., position)| *position));
            Some(((term, height), positions.collect::<Vec<u32>>()))
        });
        let mut writes = Writes::default();
        if terms.len() as u64 >= scale::buffer(FILE_TERMS_MIN as u64) {
            let encoded: Vec<_> =
                entries.map(|(key, positions)| (Terms::encode_key(&key), Terms::encode_value(&positions))).collect();
            let changes: Vec<_> = encoded.iter().map(|(key, value)| (key.as_slice(), Some(value.as_slice()))).collect();
            self.database.add_file::<Terms>(&changes)?;
            self.database.fit_caches();
        } else {
            for (key, positions) in entries {
                writes.put::<Terms>(&self.database, &key, &positions)?;
            }
        }
        for (key, bound) in bounds {
            writes.put::<Indexed>(&self.database, &key, &bound)?;
        }
        self.database.write(writes, Durability::Process)
    }

    /// Those of some terms, in ascending order, that a transaction of the indexed blocks has. Terms that are close together share a seek. Internal to
    /// Syndic's crates.
    ///
    /// # Errors
    /// The disk fails.
    #[doc(hidden)]
    pub fn present(&self, terms: impl Iterator<Item = Term>) -> Result<Vec<Term>, StorageError> {
        let (mut terms, mut found) = (terms.peekable(), Vec::new());
        // Pruned entries stay until compaction reaches them.
        let indexed_from = self.first()?.unwrap_or(Height::ZERO);
        'seeks: while let Some(first) = terms.peek() {
            let from = Some(Terms::encode_key(&(*first, indexed_from)));
            let (range, mut skipped) = (KeyRange { from, to: None, is_read_once: false }, 0);
            for entry in self.database.scan_raw::<Terms>(&range, Direction::Forward)? {
                let stored = self.database.decode_key::<Terms>(&entry?.0)?;
                skipped += 1;
                while let Some(term) = terms.next_if(|term| (*term, indexed_from) <= stored) {
                    found.extend((term == stored.0).then_some(term));
                    skipped = 0;
                }
                if skipped >= SKIPS_MAX || terms.peek().is_none() {
                    continue 'seeks;
                }
            }
            break;
        }
        Ok(found)
    }

    /// The transactions with a term in some blocks: whole blocks, until there are at least `limit`.
    ///
    /// # Errors
    /// The disk fails.
    pub fn find(
        &self,
        term: Term,
        heights: Range<Height>,
        is_newest_first: bool,
        limit: usize,
    ) -> Result<Vec<(Height, u32)>, StorageError> {
        let [from, to] = [heights.start, heights.end].map(|height| Some(Terms::encode_key(&(term, height))));
        let direction = if is_newest_first { Direction::Reverse } else { Direction::Forward };
        let mut found = Vec::new();
        for entry in self.database.scan::<Terms>(&KeyRange { from, to, is_read_once: false }, direction)? {
            let ((_, height), mut positions) = entry?;
            if is_newest_first {
                positions.reverse();
            }
            found.extend(positions.into_iter().map(|position| (height, position)));
            if found.len() >= limit {
                break;
            }
        }
        Ok(found)
    }
}

fn at_height(height: Height, terms: Vec<(Term, u32)>) -> Vec<(Term, Height, u32)> {
    terms.into_iter().map(|(term, position)| (term, height, position)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_that_are_added_as_a_table_file_are_found_among_the_others_after_a_restart() {
        let (directory, height) = (tempfile::tempdir().unwrap(), Height::new);
        let open = || SearchIndex::open(directory.path(), ChainId(Digest::from_bytes([1; 32]))).unwrap();
        let many = (0..FILE_TERMS_MIN as u32).map(|number| ([2; 12], height(2 + u64::from(number % 300)), number));
        let few = [([1; 12], height(256), 1), ([1; 12], height(2), 9), ([1; 12], height(2), 4)];
        let index = open();
        index.add(height(1), Digest::ZERO, vec![([1; 12], 0)]).unwrap();
        index.add_blocks(height(301), Digest::ZERO, many.chain(few).collect(), &[]).unwrap();
        assert_eq!(index.indexed().unwrap(), Some((height(301), Digest::ZERO)));
        index.add(height(302), Digest::ZERO, vec![([1; 12], 5)]).unwrap();
        drop(index);
        let find = |term: Term| open().find(term, height(0)..height(400), false, usize::MAX).unwrap();
        assert_eq!(find([1; 12]), [(1, 0), (2, 4), (2, 9), (256, 1), (302, 5)].map(|(at, place)| (height(at), place)));
        assert_eq!(find([2; 12]).len(), FILE_TERMS_MIN);
    }

    #[test]
    fn terms_are_found_in_both_orders_after_a_restart_and_a_damaged_index_begins_again() {
        let (directory, height) = (tempfile::tempdir().unwrap(), Height::new);
        let open = || SearchIndex::open(directory.path(), ChainId(Digest::from_bytes([1; 32]))).unwrap();
        for at in [1, 2, 300] {
            open().add(height(at), Digest::ZERO, vec![([1; 12], 7), ([2; 12], 1), ([1; 12], 3), ([1; 12], 7)]).unwrap();
        }
        let find = |range: Range<u64>, is_newest_first, limit| {
            let found = open().find([1; 12], height(range.start)..height(range.end), is_newest_first, limit).unwrap();
            found.into_iter().map(|(at, position)| (at.get(), position)).collect::<Vec<_>>()
        };
        assert_eq!(find(2..301, false, 9), [(2, 3), (2, 7), (300, 3), (300, 7)]);
        assert_eq!(find(1..300, true, 1), [(2, 7), (2, 3)]);
        assert_eq!(open().indexed().unwrap(), Some((height(300), Digest::ZERO)));
        std::fs::write(directory.path().join("search/CURRENT"), "garbage").unwrap();
        assert_eq!(open().indexed().unwrap(), None);
    }

    #[test]
    fn compaction_discards_pruned_entries_and_spares_blocks_that_were_backfilled_since() {
        let (directory, height) = (tempfile::tempdir().unwrap(), Height::new);
        let index = SearchIndex::open(directory.path(), ChainId(Digest::from_bytes([1; 32]))).unwrap();
        index.begin_at(height(1), Vec::new()).unwrap();
        (1..=4).for_each(|at| index.add(height(at), Digest::ZERO, vec![([1; 12], 0)]).unwrap());
        let compacted = || -> Vec<u64> {
            index.database.rewrite_all();
            index.find([1; 12], height(0)..height(9), false, 9).unwrap().into_iter().map(|(at, _)| at.get()).collect()
        };
        assert_eq!(compacted(), [1, 2, 3, 4]);
        index.add(height(2), Digest::ZERO, vec![([0; 12], 0), ([2; 12], 0)]).unwrap();
        index.prune(height(3)).unwrap();
        assert_eq!(index.present([0, 1, 2].map(|byte| [byte; 12]).into_iter()).unwrap(), [[1; 12]]);
        assert_eq!((index.first().unwrap(), compacted()), (Some(height(3)), vec![3, 4]));
        index.begin_at(height(2), vec![([1; 12], 0)]).unwrap();
        assert_eq!(compacted(), [2, 3, 4]);
    }

    #[test]
    fn a_later_kind_has_a_gap_wherever_a_release_without_it_has_indexed() {
        let (directory, height) = (tempfile::tempdir().unwrap(), Height::new);
        let index = SearchIndex::open(directory.path(), ChainId(Digest::from_bytes([1; 32]))).unwrap();
        let add = |at: u8, gaps: &[Height]| {
            index.add_blocks(height(at.into()), Digest::from_bytes([at; 32]), Vec::new(), gaps).unwrap();
            [0, 1].map(|kind| index.gap_end(kind).unwrap().get())
        };
        index.begin_at(height(2), Vec::new()).unwrap();
        assert_eq!((add(5, &[]), add(7, &[height(6)])), ([6, 6], [6, 8]));
        for (end, left) in [(3, 3), (2, 0)] {
            index.fill_gap(0, height(end), Vec::new()).unwrap();
            assert_eq!(index.gap_end(0).unwrap(), height(left));
        }
        assert_eq!((add(8, &[Height::ZERO]), add(9, &[])), ([0, 9], [10, 10]));
    }
}
