//! A state tree that is built of entries in any order, in bounded memory.
//!
//! - entries wait in 256 parts, by the first byte of their key's digest, and one part at a time is sorted and made into pages;
//! - beyond a memory limit they wait in a file without a name, which disappears with the process;
//! - a key that is added twice is in its leaf twice, so the root is that of no state.

use super::page::{self, Node, Page, PageId};
use super::{DEEP_TREE, Kept, StateTree, leaf};
use crate::engine::database::disk_error;
use crate::engine::error::StorageError;
use std::fs::File;
use std::io::Write;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::proof::bucket_of;

/// A part grows by pieces of so many bytes, so that nothing is copied to make room.
const PIECE_BYTES: usize = 64 * 1024;

#[derive(Default)]
struct Part {
    pieces: Vec<Vec<u8>>,
    /// The offsets and lengths of its pieces in the file.
    spilled: Vec<(u64, usize)>,
}

pub(crate) struct TreeBuilder {
    parts: Vec<Part>,
    directory: PathBuf,
    /// The bytes of all entries so far, and how many may stay in memory.
    bytes: usize,
    bytes_max: usize,
    /// The file and its length.
    file: Option<(File, u64)>,
    is_deep: bool,
}

impl TreeBuilder {
    /// What exceeds `bytes_max` waits on the disk of `directory`.
    pub(crate) fn new(directory: &Path, bytes_max: usize) -> Self {
        let parts = (0..=u8::MAX).map(|_| Part::default()).collect();
        Self { parts, directory: directory.to_owned(), bytes: 0, bytes_max, file: None, is_deep: false }
    }

    /// Whether the entries are within the memory limit.
    pub(crate) const fn fits(&self) -> bool {
        self.bytes <= self.bytes_max
    }

    /// Adds an entry, both encoded.
    pub(crate) fn add(&mut self, key: &[u8], value: &[u8]) -> Result<(), StorageError> {
        self.add_hashed(&hash::hash(Context::StateKey, key), value).map_err(|error| disk_error(&self.directory, &error))
    }

    pub(super) fn add_hashed(&mut self, key: &Digest, value: &[u8]) -> std::io::Result<()> {
        self.is_deep |= *key == *DEEP_TREE;
        let ([first, ..], fits) = (*key.as_bytes(), self.fits());
        let Some(part) = self.parts.get_mut(usize::from(first)) else { return Ok(()) };
        if part.pieces.last().is_none_or(|piece| piece.len() + leaf::ENTRY_BYTES_MAX > PIECE_BYTES) {
            while let Some(piece) = part.pieces.pop_if(|_| !fits) {
                let (file, length) = match &mut self.file {
                    Some(file) => file,
                    none => none.insert((tempfile::tempfile_in(&self.directory)?, 0)),
                };
                file.write_all(&piece)?;
                part.spilled.push((*length, piece.len()));
                *length += piece.len() as u64;
            }
            part.pieces.push(Vec::with_capacity(PIECE_BYTES));
        }
        if let Some(piece) = part.pieces.last_mut() {
            let before = piece.len();
            leaf::pack(piece, key, Kept::of(value));
            self.bytes = self.bytes.saturating_add(piece.len() - before);
        }
        Ok(())
    }

    /// The tree with all its pages in memory.
    pub(crate) fn finish(self) -> Result<StateTree, StorageError> {
        let mut all = Vec::new();
        let mut tree = self.finish_into(|pages, _| {
            all.extend(pages);
            Ok(())
        })?;
        all.into_iter().for_each(|(id, page)| tree.put(id, page));
        Ok(tree)
    }

    /// The tree without its pages. `take` gets those, part by part and ascending by id, and all buckets so far.
    pub(crate) fn finish_into(
        self,
        mut take: impl FnMut(Vec<(PageId, Page)>, &[(u32, Node)]) -> Result<(), StorageError>,
    ) -> Result<StateTree, StorageError> {
        let (mut buckets, mut packed) = (Vec::new(), Vec::new());
        for Part { mut pieces, spilled } in self.parts {
            for ((offset, length), (file, _)) in spilled.into_iter().zip(self.file.iter().cycle()) {
                let mut piece = vec![0; length];
                file.read_exact_at(&mut piece, offset).map_err(|error| disk_error(&self.directory, &error))?;
                pieces.push(piece);
            }
            let mut entries: Vec<_> = pieces.iter().flat_map(|piece| leaf::entries(piece)).collect();
            entries.sort_unstable_by_key(|(key, _, _)| *key);
            let mut pages = Vec::new();
            for group in entries.chunk_by(|left, right| bucket_of(&left.0) == bucket_of(&right.0)) {
                let Some(index) = group.first().map(|(key, _, _)| bucket_of(key)) else { continue };
                packed.clear();
                group.iter().for_each(|(_, _, raw)| packed.extend_from_slice(raw));
                let mut put = |id, page: &[u8]| pages.push((id, Page::from(page)));
                buckets.push((index, page::put_bucket(index, &packed, self.is_deep, &mut put)));
            }
            pages.sort_unstable_by_key(|(id, _)| *id);
            take(pages, &buckets)?;
        }
        let mut tree = StateTree { is_deep: self.is_deep, ..StateTree::new() };
        tree.set_buckets(&buckets);
        Ok(tree)
    }
}
