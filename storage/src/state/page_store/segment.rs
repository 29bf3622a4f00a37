//! A segment: an append-only file of records, each with the pages of one write.
//!
//! | Part of a record | Contents, little endian |
//! | --- | --- |
//! | header | the lengths of the directory and of the pages, and the directory's CRC-32C, 8 bytes each |
//! | directory | for each page its id (8 bytes), its length (4), and for a bucket's own page its [`Node`] |
//! | pages | each followed by the CRC-32C of its id and its bytes |
//!
//! The header is written last, so a record that a crash interrupted has none.

use super::damaged;
use crate::engine::database::disk_error;
use crate::engine::error::StorageError;
use crate::state::tree::{NODE_BYTES, Node, PageId};
use std::fs::File;
use std::io::{self, BufWriter, Seek, SeekFrom, Write};
use std::os::unix::fs::FileExt;
use std::path::PathBuf;

const HEADER_BYTES: u64 = 24;
const CHECKSUM_BYTES: usize = 4;
const BUFFER_BYTES: usize = 256 * 1024;
/// Pages are synced in steps of this size, so that the disk never gets a burst that delays a vote.
const SYNC_BYTES: u64 = 16 * 1024 * 1024;

/// A page to write, and its bucket's node if it is the bucket's own page. An empty page records a deletion.
pub(super) type Written<'a> = (PageId, Option<Node>, &'a [u8]);

/// An entry of a record's directory.
#[derive(Clone, Copy)]
pub(super) struct Listed {
    pub(super) id: PageId,
    pub(super) node: Option<Node>,
    pub(super) address: u64,
    pub(super) length: usize,
}

pub(super) struct Record {
    pub(super) pages: Vec<Listed>,
    /// The address of the next record.
    pub(super) end: u64,
}

pub(super) struct Segment {
    pub(super) path: PathBuf,
    /// The address of its first byte. Addresses go on from one segment to the next.
    pub(super) start: u64,
    file: File,
}

fn checksum(id: PageId, page: &[u8]) -> [u8; CHECKSUM_BYTES] {
    crc32c::crc32c_append(crc32c::crc32c(&id.0.to_le_bytes()), page).to_le_bytes()
}

/// The entries of a directory whose pages begin at an address.
fn parse(mut directory: &[u8], mut address: u64) -> Option<Record> {
    let mut pages = Vec::new();
    while let Some((id, rest)) = directory.split_first_chunk() {
        let (id, (length, rest)) = (PageId(u64::from_le_bytes(*id)), rest.split_first_chunk()?);
        let (node, rest) = rest.split_at_checked(id.bucket().map_or(0, |_| NODE_BYTES))?;
        let length = u32::from_le_bytes(*length) as usize;
        pages.push(Listed { id, node: Node::decode(node), address, length });
        (directory, address) = (rest, address + (length + CHECKSUM_BYTES) as u64);
    }
    Some(Record { pages, end: address })
}

impl Segment {
    pub(super) fn open(path: PathBuf, start: u64) -> Result<Self, StorageError> {
        let file = File::options().read(true).write(true).create(true).truncate(false).open(&path);
        Ok(Self { file: file.map_err(|error| disk_error(&path, &error))?, path, start })
    }

    fn error(&self, error: &io::Error) -> StorageError {
        if error.kind() == io::ErrorKind::UnexpectedEof {
            return damaged(&self.path, "a file of the state tree is truncated");
        }
        disk_error(&self.path, error)
    }

    fn read(&self, address: u64, length: usize) -> Result<Vec<u8>, StorageError> {
        let mut bytes = vec![0; length];
        self.file.read_exact_at(&mut bytes, address - self.start).map_err(|error| self.error(&error))?;
        Ok(bytes)
    }

    /// Reads a page with one system call.
    pub(super) fn page(&self, id: PageId, address: u64, length: usize) -> Result<Vec<u8>, StorageError> {
        let mut page = self.read(address, length + CHECKSUM_BYTES)?;
        if page.split_last_chunk().is_none_or(|(page, stored)| checksum(id, page) != *stored) {
            return Err(damaged(&self.path, "a page of the state tree does not match its checksum"));
        }
        page.truncate(length);
        Ok(page)
    }

    /// The record at an address; `None` at the end of the complete records.
    pub(super) fn record(&self, address: u64) -> Result<Option<Record>, StorageError> {
        let end = self.start + self.file.metadata().map_err(|error| self.error(&error))?.len();
        let Some(left) = end.checked_sub(address + HEADER_BYTES) else { return Ok(None) };
        let header = self.read(address, HEADER_BYTES as usize)?;
        let &[directory, pages, stored] = header.as_chunks().0 else { return Ok(None) };
        let [length, pages, stored] = [directory, pages, stored].map(u64::from_le_bytes);
        if length == 0 || length.saturating_add(pages) > left {
            return Ok(None);
        }
        let directory = self.read(address + HEADER_BYTES, length as usize)?;
        let is_intact = u64::from(crc32c::crc32c(&directory)) == stored;
        Ok(is_intact.then(|| parse(&directory, address + HEADER_BYTES + length)).flatten())
    }

    /// Writes a record durably at an address, in place of everything from there on.
    pub(super) fn append(&self, address: u64, pages: &[Written<'_>]) -> Result<Record, StorageError> {
        let mut directory = Vec::new();
        for (id, node, page) in pages {
            directory.extend(id.0.to_le_bytes().into_iter().chain((page.len() as u32).to_le_bytes()));
            directory.extend(node.map(|node| node.encode()).unwrap_or_default());
        }
        self.write(address - self.start, &directory, pages).map_err(|error| self.error(&error))?;
        let record = parse(&directory, address + HEADER_BYTES + directory.len() as u64);
        record.ok_or_else(|| StorageError::defect("a page of the state tree was written without its bucket"))
    }

    fn write(&self, offset: u64, directory: &[u8], pages: &[Written<'_>]) -> io::Result<()> {
        self.file.set_len(offset)?;
        let (mut writer, mut bytes, mut synced) = (BufWriter::with_capacity(BUFFER_BYTES, &self.file), 0, 0);
        writer.seek(SeekFrom::Start(offset + HEADER_BYTES))?;
        writer.write_all(directory)?;
        for (id, _, page) in pages {
            writer.write_all(page)?;
            writer.write_all(&checksum(*id, page))?;
            bytes += (page.len() + CHECKSUM_BYTES) as u64;
            if bytes - synced >= SYNC_BYTES {
                self.file.sync_data()?;
                synced = bytes;
            }
        }
        writer.flush()?;
        self.file.sync_data()?;
        let header = [directory.len() as u64, bytes, crc32c::crc32c(directory).into()];
        self.file.write_all_at(header.map(u64::to_le_bytes).as_flattened(), offset)?;
        self.file.sync_data()
    }
}
