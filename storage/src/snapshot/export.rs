//! Snapshots of the chain: written as files that others fetch. `adoption.rs` reads them into a new chain.
//!
//! - what is written is the state as one block left it, while later blocks are committed;
//! - no more than a part of it is in memory at a time, and a buffer for each subtree;
//! - whoever may choose keys can choose them all in one subtree: where it is too large for a part, it has as many as it takes;
//! - nothing of it is synced: its manifest has a checksum over all, by which a later process knows that it is whole.

use super::linked_keys::{self, LinkedKeys};
use crate::chain::store::{ChainStore, Head, encode_head};
use crate::chain::used_keys::{self, KeyCheck};
use crate::chain::view::StateSnapshot;
use crate::engine::database::{KeyRange, RawEntry, disk_error};
use crate::engine::error::StorageError;
use crate::engine::metadata::{self, Metadata};
use crate::state::tree::{StateTree, subtree_of};
use crate::tables::executed_ids::ExecutedIds;
use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::Block;
use syndic_types::codec::{self, Bytes, List};
use syndic_types::epoch::EpochStep;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::proof::EPOCH_STEPS_MAX;
use syndic_types::snapshot::{
    PART_BLOCKS_MAX, PART_BYTES_MAX, PART_ENTRIES_MAX, PART_IDS_MAX, PART_USED_KEYS, SUBTREES, SnapshotPart, StateEntry,
};
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys::{WINDOW, dates_prefix, days_prefix};

/// What of a subtree is kept in memory before it goes to its file, in bytes.
const BUFFER_BYTES: usize = 8 * 1024;
/// How many entries are written between two looks at what is free on the disk.
const ENTRIES_BETWEEN_LOOKS: usize = 1 << 16;
/// What the entries of a part have at most, in encoded bytes: their kind and number stand before them.
const PART_CONTENT_BYTES_MAX: usize = PART_BYTES_MAX - 16;
/// Blocks of a part: the fullest headers together are well below what a part can have.
const PART_BLOCKS: usize = PART_BLOCKS_MAX / 4;
/// The most parts with blocks that a snapshot has: each block is a millisecond later than the one before, at least.
pub const BLOCK_PARTS_MAX: u32 = BATCH_WINDOW_MILLISECONDS.div_ceil(PART_BLOCKS as u64) as u32;

/// The file that is written last: a checksum, and a [`Manifest`].
const MANIFEST: &str = "manifest";

/// The roots of the subtrees that have entries, with their numbers; the numbers of parts with ids, and with blocks.
pub(crate) type Manifest = (List<(u16, Digest), SUBTREES>, u32, u32);

/// The files of a snapshot, without what proves it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SnapshotFiles {
    /// The block after which the state is.
    pub head: Head,
    /// The roots of the state's subtrees.
    pub subtrees: Vec<Digest>,
    /// How many parts have ids, used keys, or what is too much for a subtree's own part.
    pub id_parts: u32,
    /// How many parts have blocks.
    pub block_parts: u32,
    directory: PathBuf,
    keys: Option<LinkedKeys>,
}

impl SnapshotFiles {
    /// The encoded part of a number, if there is one.
    ///
    /// # Errors
    /// The disk fails.
    pub fn part(&self, number: u32) -> Result<Option<Vec<u8>>, StorageError> {
        if let Some(keys) = self.keys.as_ref().filter(|keys| keys.numbers.contains(&number)) {
            return keys.part(self.head, number);
        }
        let path = part_path(&self.directory, number);
        match std::fs::read(&path) {
            Ok(bytes) => Ok(Some(bytes)),
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(disk_error(&path, &error)),
        }
    }

    /// Whether it has hard links to the chain's files. Its disk usage then grows as compaction replaces them.
    pub const fn is_linked(&self) -> bool {
        self.keys.is_some()
    }

    fn write_manifest(&self) -> Result<(), StorageError> {
        let both = (0u16..).zip(&self.subtrees).zip(StateTree::new().subtrees());
        let subtrees = both.filter(|((_, root), empty)| *root != empty).map(|((number, root), _)| (number, *root));
        // They are no more than there are.
        let subtrees = List::try_from(subtrees.collect::<Vec<_>>()).unwrap_or_default();
        let manifest = codec::encode::<Manifest>(&(subtrees, self.id_parts, self.block_parts));
        let (path, checksum) = (self.directory.join(MANIFEST), self.checksum(&manifest)?);
        std::fs::write(&path, [checksum.as_bytes(), manifest.as_slice()].concat())
            .map_err(|error| disk_error(&path, &error))
    }

    /// Over the head too: the chain may have been replaced, or executed anew with another result.
    fn checksum(&self, manifest: &[u8]) -> Result<Digest, StorageError> {
        let mut checksum = hash::hash(Context::Document, &[&encode_head(&self.head), manifest].concat());
        let linked = self.keys.as_ref().map_or(0..0, |keys| keys.numbers.clone());
        let parts = (0..linked.start).chain(linked.end..u32::MAX).map_while(|number| self.part(number).transpose());
        for part in parts.chain(self.keys.as_ref().map(LinkedKeys::summary)) {
            checksum = hash::hash_of(Context::Document, &(checksum, hash::hash(Context::Document, &part?)));
        }
        Ok(checksum)
    }

    /// Deletes the files.
    ///
    /// # Errors
    /// The disk fails.
    pub fn delete(&self) -> Result<(), StorageError> {
        std::fs::remove_dir_all(&self.directory).map_err(|error| disk_error(&self.directory, &error))
    }
}

/// The snapshot with which a chain began.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin {
    /// The height of its block: what came before was not executed here.
    pub height: Height,
    /// The time of that block.
    pub timestamp: Timestamp,
    /// The way from the validators of the genesis to those of its epoch.
    pub steps: Vec<EpochStep>,
}

pub(crate) type EncodedOrigin = (Height, Timestamp, List<EpochStep, EPOCH_STEPS_MAX>);

/// Where a part lies.
pub fn part_path(directory: &Path, number: u32) -> PathBuf {
    directory.join(format!("{number:06}.part"))
}

/// Writes the entries of a subtree as they come.
struct SubtreeWriter {
    path: PathBuf,
    buffer: Vec<u8>,
    /// The encoded bytes and the number of the entries of each part; the last one grows.
    parts: Vec<(usize, u64)>,
}

impl SubtreeWriter {
    fn new(directory: &Path, number: u32) -> Self {
        Self { path: part_path(directory, number).with_extension("entries"), buffer: Vec::new(), parts: Vec::new() }
    }

    fn add(&mut self, key: Vec<u8>, value: Vec<u8>) -> Result<(), StorageError> {
        let entry = codec::encode(&state_entry(key, value)?);
        let fits = |(bytes, count): &(usize, u64)| {
            bytes + entry.len() <= PART_CONTENT_BYTES_MAX && *count < PART_ENTRIES_MAX as u64
        };
        if !self.parts.last().is_some_and(fits) {
            self.parts.push((0, 0));
        }
        if let Some((bytes, count)) = self.parts.last_mut() {
            *bytes += entry.len();
            *count += 1;
        }
        if self.buffer.len() + entry.len() > BUFFER_BYTES {
            self.flush()?;
        }
        self.buffer.extend(entry);
        Ok(())
    }

    fn flush(&mut self) -> Result<(), StorageError> {
        if self.buffer.is_empty() {
            return Ok(());
        }
        let append = || {
            let mut file = std::fs::File::options().create(true).append(true).open(&self.path)?;
            file.write_all(&self.buffer)
        };
        append().map_err(|error| disk_error(&self.path, &error))?;
        self.buffer.clear();
        Ok(())
    }

    /// Writes the subtree's part. Where there is too much for one, that is empty, and the others are given, which have no
    /// number yet.
    fn finish(mut self) -> Result<Vec<PathBuf>, StorageError> {
        let own = self.path.with_extension("part");
        if self.parts.len() < 2 {
            let count = self.parts.first().map_or(0, |(_, count)| *count);
            let entries = if self.path.exists() {
                self.flush()?;
                std::fs::read(&self.path).map_err(|error| disk_error(&self.path, &error))?
            } else {
                std::mem::take(&mut self.buffer)
            };
            write_entries(&own, count, &entries)?;
            let _ = std::fs::remove_file(&self.path);
            return Ok(Vec::new());
        }
        self.flush()?;
        let failed = |error: std::io::Error| disk_error(&self.path, &error);
        let mut file = std::fs::File::open(&self.path).map_err(failed)?;
        let mut others = Vec::new();
        for (place, (bytes, count)) in self.parts.iter().enumerate() {
            let (path, mut entries) = (self.path.with_extension(place.to_string()), vec![0; *bytes]);
            file.read_exact(&mut entries).map_err(failed)?;
            write_entries(&path, *count, &entries)?;
            others.push(path);
        }
        let _ = std::fs::remove_file(&self.path);
        write_entries(&own, 0, &[]).map(|()| others)
    }
}

/// Writes a part of entries that are encoded already.
fn write_entries(path: &Path, count: u64, entries: &[u8]) -> Result<(), StorageError> {
    // The tag of the kind, and the number of the list's elements.
    let part = [codec::encode(&(0u32, count)).as_slice(), entries].concat();
    std::fs::write(path, part).map_err(|error| disk_error(path, &error))
}

impl ChainStore {
    /// Writes the state after the last block into a directory, which is emptied first. `is_taken` is called as soon as later
    /// blocks do not show in it any more, and `has_room` again and again while it is written.
    ///
    /// # Errors
    /// The disk fails, or has no room.
    pub fn export(
        &self,
        directory: &Path,
        is_taken: impl FnOnce(),
        has_room: impl Fn() -> bool,
    ) -> Result<SnapshotFiles, StorageError> {
        let failed = |error: std::io::Error| disk_error(directory, &error);
        if directory.exists() {
            std::fs::remove_dir_all(directory).map_err(failed)?;
        }
        std::fs::create_dir_all(directory).map_err(failed)?;
        let (frozen, snapshot, subtrees, runs) = {
            let _no_commit = self.lock_writer();
            let (frozen, snapshot) = (self.database.freeze_generations(), self.snapshot()?);
            let published = self.read_published();
            (frozen, snapshot, published.state.tree.subtrees(), published.runs.clone())
        };
        is_taken();
        let key_parts = count_key_parts(&snapshot)?;
        // One part is cheaper to write than a checkpoint.
        let is_linked = key_parts > 1 && has_room() && self.database.can_link_into(directory);
        if is_linked {
            self.database.copy_to(&directory.join(linked_keys::DIRECTORY))?;
        }
        drop(frozen);
        let head = *snapshot.head();
        let mut writers: Vec<SubtreeWriter> =
            (0u32..).take(SUBTREES).map(|number| SubtreeWriter::new(directory, number)).collect();
        let check_room = || {
            if has_room() {
                return Ok(());
            }
            Err(disk_error(
                directory,
                &std::io::Error::new(std::io::ErrorKind::StorageFull, "not enough free disk space"),
            ))
        };
        let entries = snapshot.entries(&KeyRange { is_read_once: true, ..KeyRange::default() })?;
        for (count, entry) in entries.enumerate() {
            let (key, value) = entry?;
            if count.is_multiple_of(ENTRIES_BETWEEN_LOOKS) {
                check_room()?;
            }
            let subtree = subtree_of(&hash::hash(Context::StateKey, &key));
            if let Some(writer) = writers.get_mut(subtree) {
                writer.add(key.into_vec(), value.into_vec())?;
            }
        }
        let mut next = SUBTREES as u32;
        for writer in writers {
            for unnumbered in writer.finish()? {
                let path = part_path(directory, next);
                std::fs::rename(&unnumbered, &path).map_err(|error| disk_error(&path, &error))?;
                next += 1;
            }
        }
        let window = snapshot.get(&WINDOW)?;
        let keys = is_linked
            .then(|| LinkedKeys::write(directory, &runs, window.as_ref(), next..next + key_parts))
            .transpose()?;
        if is_linked {
            next += key_parts;
        }
        let mut write = |part: SnapshotPart| {
            check_room()?;
            let path = part_path(directory, next);
            next += 1;
            std::fs::write(&path, codec::encode(&part)).map_err(|error| disk_error(&path, &error))
        };
        if !is_linked {
            write_used_keys(&snapshot, &mut write)?;
        }
        write_ids(&snapshot, &mut write)?;
        let heights = self.recent_heights(&head)?;
        for part in heights.chunks(PART_BLOCKS) {
            let gone =
                |height| StorageError::defect(format!("block {height} was removed while a snapshot was being written"));
            let blocks = part.iter().map(|height| self.block(*height)?.ok_or_else(|| gone(*height)));
            let blocks: Vec<Block> = blocks.collect::<Result<_, _>>()?;
            write(SnapshotPart::Blocks(List::try_from(blocks).unwrap_or_default()))?;
        }
        let block_parts = heights.chunks(PART_BLOCKS).len() as u32;
        let id_parts = next - SUBTREES as u32 - block_parts;
        let files = SnapshotFiles { head, subtrees, id_parts, block_parts, directory: directory.to_owned(), keys };
        files.write_manifest().map(|()| files)
    }

    /// What [`Self::export`] wrote into a directory after a height, if it is whole and of this chain as it is now.
    /// Reads all of it but the linked table files.
    ///
    /// # Errors
    /// The disk fails.
    pub fn exported(&self, directory: &Path, height: Height) -> Result<Option<SnapshotFiles>, StorageError> {
        let written = std::fs::read(directory.join(MANIFEST)).unwrap_or_default();
        let (Some(block), Some((state_root, receipts_root)), Some((checksum, manifest))) =
            (self.block(height)?, self.roots(height)?, written.split_first_chunk())
        else {
            return Ok(None);
        };
        let head = Head::after(&block, state_root, receipts_root);
        let files = SnapshotFiles {
            head,
            subtrees: Vec::new(),
            id_parts: 0,
            block_parts: 0,
            directory: directory.to_owned(),
            keys: LinkedKeys::find(directory),
        };
        if files.checksum(manifest)?.as_bytes() != checksum {
            return Ok(None);
        }
        let Ok((roots, id_parts, block_parts)) = codec::decode::<Manifest>(manifest, PART_BYTES_MAX) else {
            return Ok(None);
        };
        let roots: BTreeMap<u16, Digest> = roots.iter().copied().collect();
        let root = |(number, empty): (u16, Digest)| roots.get(&number).copied().unwrap_or(empty);
        let subtrees = (0u16..).zip(StateTree::new().subtrees()).map(root).collect();
        Ok(Some(SnapshotFiles { subtrees, id_parts, block_parts, ..files }))
    }

    /// The heights of the blocks below the head whose batches may not be ordered again, ascending.
    fn recent_heights(&self, head: &Head) -> Result<Vec<Height>, StorageError> {
        let mut heights = Vec::new();
        let mut height = head.height;
        while let Some(below) = height.checked_sub(1).filter(|below| *below > Height::ZERO) {
            let Some(block) = self.block(below)? else { break };
            let is_over = block.timestamp.saturating_add(BATCH_WINDOW_MILLISECONDS) <= head.timestamp;
            heights.push(below);
            if is_over {
                break;
            }
            height = below;
        }
        heights.reverse();
        Ok(heights)
    }

    /// What this chain began with, if that was a snapshot.
    ///
    /// # Errors
    /// The disk fails.
    pub fn origin(&self) -> Result<Option<Origin>, StorageError> {
        let Some(bytes) = self.database.get::<Metadata>(&metadata::ORIGIN)? else { return Ok(None) };
        let origin: Result<EncodedOrigin, _> = crate::tables::decode(&bytes);
        let (height, timestamp, steps) =
            origin.map_err(|cause| self.database.damaged(format!("the record of the first stored block: {cause}")))?;
        Ok(Some(Origin { height, timestamp, steps: steps.into_vec() }))
    }
}

fn state_entry(key: Vec<u8>, value: Vec<u8>) -> Result<StateEntry, StorageError> {
    let too_long = |_| StorageError::defect("a state entry is too large for a snapshot");
    Ok((Bytes::try_from(key).map_err(too_long)?, Bytes::try_from(value).map_err(too_long)?))
}

/// How many parts the retained used keys take, by their digests in the state.
fn count_key_parts(snapshot: &StateSnapshot<'_>) -> Result<u32, StorageError> {
    let mut check = KeyCheck::at(snapshot.head().timestamp);
    let [days, dates] = [days_prefix(), dates_prefix()].map(|prefix| KeyRange::prefix(prefix.as_bytes()));
    for entry in snapshot.entries(&days)?.chain(snapshot.entries(&dates)?) {
        let (key, value) = entry?;
        check.expect(&key, &value);
    }
    u32::try_from(check.unseen_keys().div_ceil(PART_USED_KEYS as u64))
        .map_err(|_| StorageError::defect("there are too many used keys for a snapshot"))
}

/// The part with at most [`PART_USED_KEYS`] used keys.
pub(super) fn key_part(keys: Vec<RawEntry>) -> Result<SnapshotPart, StorageError> {
    let entries = keys.into_iter().map(|(key, value)| state_entry(key.into(), value.into()));
    Ok(SnapshotPart::Entries(List::try_from(entries.collect::<Result<Vec<_>, _>>()?).unwrap_or_default()))
}

/// Writes the used keys that are retained, ascending.
fn write_used_keys(
    snapshot: &StateSnapshot<'_>,
    mut write: impl FnMut(SnapshotPart) -> Result<(), StorageError>,
) -> Result<(), StorageError> {
    let mut entries = snapshot.used_keys(&used_keys::all())?.peekable();
    while entries.peek().is_some() {
        write(key_part(entries.by_ref().take(PART_USED_KEYS).collect::<Result<_, _>>()?)?)?;
    }
    Ok(())
}

/// Writes the executed ids that are not expired, by minute and in the order of their execution.
fn write_ids(
    snapshot: &StateSnapshot<'_>,
    mut write: impl FnMut(SnapshotPart) -> Result<(), StorageError>,
) -> Result<(), StorageError> {
    let mut write =
        |part: Vec<(u64, TransactionId)>| write(SnapshotPart::Ids(List::try_from(part).unwrap_or_default()));
    let mut part = Vec::new();
    for entry in snapshot.scan_raw::<ExecutedIds>(&KeyRange { is_read_once: true, ..KeyRange::default() })? {
        let (key, value) = entry?;
        let (minute, _) = snapshot.database().decode_key::<ExecutedIds>(&key)?;
        for id in snapshot.database().decode::<ExecutedIds>(&value)? {
            part.push((minute, id));
            if part.len() == PART_IDS_MAX {
                write(std::mem::take(&mut part))?;
            }
        }
    }
    if part.is_empty() { Ok(()) } else { write(part) }
}
