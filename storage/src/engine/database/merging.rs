//! Merging small table files. RocksDB moves a file that overlaps no other down unchanged, so a table whose keys ascend would keep
//! one file for each flush.
//!
//! Neighbouring files of about one size become one, until they are large. An entry is thus rewritten at most three times.

use super::{Database, Handle};
use crate::engine::error::StorageError;
use crate::engine::options::FILE_BYTES;
use crate::engine::scale;
use rocksdb::{BottommostLevelCompaction, CompactOptions, LiveFile};
use std::collections::BTreeMap;

/// The bounds of the size classes. A file above the last is left alone.
const CLASS_BYTES: [u64; 3] = [1 << 20, 8 << 20, 64 << 20];
/// So many files of one class are worth a merge.
const FILES_MIN: usize = 8;
/// A merge cannot be interrupted, so it ends with so many files, or with [`FILE_BYTES`].
const FILES_MAX: usize = 4096;
/// Each class can need two rounds: the first may only move files out of level 0.
const ROUNDS: usize = 2 * CLASS_BYTES.len();

/// Files that overlap each other, and no others.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Group {
    first: Vec<u8>,
    last: Vec<u8>,
    bytes: u64,
}

/// The groups of one table's files, in the order of their keys.
fn groups(mut files: Vec<Group>) -> Vec<Group> {
    files.sort_unstable_by(|one, other| one.first.cmp(&other.first));
    files.dedup_by(|file, group| {
        let overlaps = file.first <= group.last;
        if overlaps {
            group.bytes += file.bytes;
            group.last = std::mem::take(&mut group.last).max(std::mem::take(&mut file.last));
        }
        overlaps
    });
    files
}

/// The stretches of groups to merge, in the lowest class that has any. Smaller groups within a stretch are merged along.
fn stretches(groups: &[Group]) -> Vec<&[Group]> {
    let (mut found, mut lower) = (Vec::new(), 0);
    for upper in CLASS_BYTES.map(scale::buffer) {
        for mut rest in groups.split(|group| group.bytes >= upper) {
            let (mut length, mut members, mut bytes) = (0, 0, 0);
            while let Some(group) = rest.get(length) {
                (length, members, bytes) =
                    (length + 1, members + usize::from(group.bytes >= lower), bytes + group.bytes);
                let is_full = length >= FILES_MAX || bytes >= scale::buffer(FILE_BYTES);
                if members >= FILES_MIN && (is_full || length == rest.len()) {
                    let stretch;
                    (stretch, rest) = rest.split_at(length);
                    found.push(stretch);
                    (length, members, bytes) = (0, 0, 0);
                }
            }
        }
        if !found.is_empty() {
            break;
        }
        lower = upper;
    }
    found
}

impl Database {
    /// Merges the small files of all tables, for as long as `goes_on` agrees.
    pub(crate) fn merge_small_files(&self, goes_on: &impl Fn() -> bool) -> Result<(), StorageError> {
        self.fit_caches();
        for _ in 0..ROUNDS {
            let (mut files, mut is_done) = (self.files_by_table()?, true);
            for family in &self.families {
                let (Some(files), Some(handle)) = (files.remove(family.name), self.db.cf_handle(family.name)) else {
                    continue;
                };
                for stretch in stretches(&groups(files)) {
                    if !goes_on() {
                        return Ok(());
                    }
                    let (first, last) = (stretch.first().map(|it| &it.first), stretch.last().map(|it| &it.last));
                    self.rewrite(&handle, first, last);
                    is_done = false;
                }
            }
            if is_done {
                break;
            }
        }
        Ok(())
    }

    fn files_by_table(&self) -> Result<BTreeMap<String, Vec<Group>>, StorageError> {
        let mut tables: BTreeMap<String, Vec<Group>> = BTreeMap::new();
        for file in self.db.live_files().map_err(|error| self.error(&error))? {
            let LiveFile { column_family_name, start_key, end_key, size, .. } = file;
            let (first, last) = (start_key.unwrap_or_default(), end_key.unwrap_or_default());
            tables.entry(column_family_name).or_default().push(Group { first, last, bytes: size as u64 });
        }
        Ok(tables)
    }

    /// Rewrites every table, so that no file keeps a value that was replaced.
    pub(crate) fn rewrite_all(&self) {
        for handle in self.families.iter().filter_map(|family| self.db.cf_handle(family.name)) {
            self.rewrite(&handle, None, None);
        }
    }

    /// RocksDB reports no error here. After one, it refuses the next write.
    fn rewrite(&self, family: &Handle<'_>, first: Option<&Vec<u8>>, last: Option<&Vec<u8>>) {
        let mut options = CompactOptions::default();
        options.set_bottommost_level_compaction(BottommostLevelCompaction::Force);
        options.set_exclusive_manual_compaction(false);
        if self.failed.get().is_none() {
            self.db.compact_range_cf_opt(family, first, last, &options);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MIB: u64 = 1 << 20;

    fn file(first: u32, last: u32, bytes: u64) -> Group {
        Group { first: first.to_be_bytes().into(), last: last.to_be_bytes().into(), bytes }
    }

    /// The lengths of the stretches among neighbouring files, which are given as counts and sizes.
    fn lengths(sizes: &[(usize, u64)]) -> Vec<usize> {
        let sizes = sizes.iter().flat_map(|(count, bytes)| std::iter::repeat_n(*bytes, *count));
        let files: Vec<_> = (0..).zip(sizes).map(|(key, bytes)| file(key, key, bytes)).collect();
        stretches(&files).into_iter().map(<[Group]>::len).collect()
    }

    #[test]
    fn only_enough_neighbours_of_one_size_are_merged_in_bounded_steps() {
        assert_eq!(lengths(&[(7, 60 * MIB), (7, 7 * MIB), (7, 1)]), [0; 0]);
        assert_eq!(lengths(&[(7, 60 * MIB), (8, 1)]), [8]);
        assert_eq!(lengths(&[(4, 1), (1, 64 * MIB), (4, 1), (100, 64 * MIB)]), [0; 0]);
        assert_eq!(lengths(&[(4, 2 * MIB), (1, 1), (4, 2 * MIB)]), [9]);
        assert_eq!(lengths(&[(40, 16 * MIB)]), [16, 16, 8]);
        assert_eq!(lengths(&[(FILES_MAX + 9, 1)]), [FILES_MAX, 9]);
    }

    #[test]
    fn a_small_file_that_spans_large_ones_counts_as_large() {
        let files = vec![file(9, 9, 1), file(3, 4, 100), file(0, 7, 1), file(7, 8, 10)];
        assert_eq!(groups(files), [file(0, 8, 111), file(9, 9, 1)]);
    }
}
