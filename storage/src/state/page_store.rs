//! The pages of a large state tree, in an append-only log: `tree` in the data directory.
//!
//! - An index in memory has the address of every page, so a page costs one read. It takes about 1.5 bytes for each state entry.
//! - Each write is one record, which is all there or not at all.
//! - While over half of the log is outdated, each write also copies current pages from its start, which is then deleted.
//! - The log is derived from the chain's state table, so it can be deleted, is left out of backups, and is no part of the data
//!   format.

mod segment;

use super::tree::{Node, Page, PageId};
use crate::engine::database::{create_directory, disk_error, files};
use crate::engine::error::StorageError;
use segment::{Record, Segment, Written};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use syndic_types::genesis::ChainId;
use syndic_types::proof::BUCKET_BITS;

/// The name of the log's directory.
pub(crate) const DIRECTORY: &str = "tree";
const CURE_REBUILD: &str =
    "start the node again, which rebuilds the `tree` directory from the chain; if this repeats, delete that directory";
/// A file in the directory that says that a page was found damaged. A start reads too few pages to find that out.
const DAMAGE_MARK: &str = "damaged";
/// A segment's name is its first address and this.
const SUFFIX: &str = ".pages";
/// A segment is full at this fraction of the current pages, which keeps the number of files below 100.
const SEGMENT_DIVISOR: u64 = 8;
const SEGMENT_BYTES_MIN: u64 = 1024 * 1024;
/// What a page takes in the log beside its bytes, at most.
const OVERHEAD_BYTES: u64 = 52;
/// A write cleans this many bytes of the log for each of its own. Two would be just enough.
const CLEANED_PER_BYTE: u64 = 3;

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
        self.data_directory.join(DIRECTORY)
    }

    /// Deletes the pages that are there.
    pub(crate) fn clear(&self) -> Result<(), StorageError> {
        match std::fs::remove_dir_all(self.path()) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(disk_error(&self.path(), &error)),
            _ => Ok(()),
        }
    }
}

/// Damage to the pages needs no copy of the chain.
fn damaged(path: &Path, cause: &str) -> StorageError {
    StorageError::Damaged { path: path.to_owned(), cause: cause.to_owned(), cure: CURE_REBUILD }
}

/// The current version of a page.
#[derive(Clone, Copy)]
struct Place {
    id: PageId,
    address: u64,
    length: usize,
}

struct Index {
    /// The pages of each bucket, ascending by id.
    buckets: Vec<Vec<Place>>,
    /// Oldest first.
    segments: Vec<Arc<Segment>>,
    /// What the current pages take in the log.
    current_bytes: u64,
    /// The address of the next record.
    end: u64,
}

impl Index {
    fn find(&self, id: PageId) -> Option<Place> {
        let places = self.buckets.get(id.in_bucket())?;
        places.get(places.binary_search_by_key(&id, |place| place.id).ok()?).copied()
    }

    fn segment_at(&self, address: u64) -> Option<Arc<Segment>> {
        self.segments.get(self.segments.partition_point(|segment| segment.start <= address).checked_sub(1)?).cloned()
    }

    fn enter(&mut self, record: &Record) {
        for page in &record.pages {
            let Some(places) = self.buckets.get_mut(page.id.in_bucket()) else { continue };
            let found = places.binary_search_by_key(&page.id, |place| place.id);
            if let Ok(position) = found {
                self.current_bytes -= places.remove(position).length as u64 + OVERHEAD_BYTES;
            }
            if page.length > 0 {
                let (Ok(position) | Err(position)) = found;
                places.reserve_exact(1);
                places.insert(position, Place { id: page.id, address: page.address, length: page.length });
                self.current_bytes += page.length as u64 + OVERHEAD_BYTES;
            }
        }
        self.end = record.end;
    }
}

/// The buckets that have entries, ascending.
pub(crate) type Buckets = Vec<(u32, Node)>;

pub(crate) struct PageStore {
    path: PathBuf,
    index: RwLock<Index>,
    /// No page before this address is current. The writer holds the lock.
    cleaned: Mutex<u64>,
}

impl PageStore {
    fn empty(location: &Location, start: u64) -> Self {
        let index =
            Index { buckets: vec![Vec::new(); 1 << BUCKET_BITS], segments: Vec::new(), current_bytes: 0, end: start };
        Self { path: location.path(), index: RwLock::new(index), cleaned: Mutex::new(start) }
    }

    /// Opens the pages, if there are any and none was found damaged.
    pub(crate) fn open(location: &Location) -> Result<Option<(Self, Buckets)>, StorageError> {
        let path = location.path();
        if !path.exists() || path.join(DAMAGE_MARK).exists() {
            return Ok(None);
        }
        let mut starts: Vec<u64> =
            files(&path)?.iter().filter_map(|(name, _)| name.strip_suffix(SUFFIX)?.parse().ok()).collect();
        starts.sort_unstable();
        let Some(first) = starts.first() else { return Ok(None) };
        let (store, mut nodes) = (Self::empty(location, *first), vec![None; 1 << BUCKET_BITS]);
        for start in starts {
            let (segment, mut index) = (store.segment(start)?, store.index_mut());
            if start != index.end {
                return Err(damaged(&path, "a part of the state tree is missing"));
            }
            while let Some(record) = segment.record(index.end)? {
                index.enter(&record);
                for page in record.pages.iter().filter(|page| page.node.is_some()) {
                    nodes.get_mut(page.id.in_bucket()).into_iter().for_each(|node| *node = page.node);
                }
            }
            index.segments.push(segment);
        }
        let buckets = (0..).zip(nodes).filter_map(|(index, node)| Some((index, node.filter(|node| node.entries > 0)?)));
        Ok(Some((store, buckets.collect())))
    }

    /// An empty store, in place of whatever was there.
    pub(crate) fn create(location: &Location) -> Result<Self, StorageError> {
        location.clear()?;
        create_directory(&location.path())?;
        Ok(Self::empty(location, 0))
    }

    fn segment(&self, start: u64) -> Result<Arc<Segment>, StorageError> {
        Segment::open(self.path.join(format!("{start:020}{SUFFIX}")), start).map(Arc::new)
    }

    fn index(&self) -> RwLockReadGuard<'_, Index> {
        self.index.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn index_mut(&self) -> RwLockWriteGuard<'_, Index> {
        self.index.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// The size of the log.
    pub(crate) fn bytes(&self) -> u64 {
        let index = self.index();
        index.segments.first().map_or(0, |first| index.end - first.start)
    }

    /// A page that has entries.
    pub(crate) fn page(&self, id: PageId) -> Result<Page, StorageError> {
        self.page_if_kept(id)?.ok_or_else(|| self.note(damaged(&self.path, "a page of the state tree is missing")))
    }

    /// The same for a reader without the store's lock, whose page a commit may have emptied meanwhile.
    pub(crate) fn page_if_kept(&self, id: PageId) -> Result<Option<Page>, StorageError> {
        let index = self.index();
        let found = index.find(id).and_then(|place| Some((place, index.segment_at(place.address)?)));
        drop(index);
        let page = found.map(|(place, segment)| segment.page(id, place.address, place.length).map(Page::from));
        page.transpose().map_err(|error| self.note(error))
    }

    /// Compares every current page with its checksum. Tells how many were read so far, and gives their number.
    pub(crate) fn read_all(&self, mut tell: impl FnMut(u64)) -> Result<u64, StorageError> {
        let (_no_write, mut count) = (self.cleaned.lock(), 0);
        for bucket in 0..1 << BUCKET_BITS {
            let places = self.index().buckets.get(bucket).cloned();
            for place in places.unwrap_or_default() {
                self.page(place.id)?;
                count += 1;
                tell(count);
            }
        }
        Ok(count)
    }

    /// Makes the next start rebuild the pages if they are damaged.
    fn note(&self, error: StorageError) -> StorageError {
        if matches!(error, StorageError::Damaged { .. }) {
            // Without the mark the error repeats, and its cure says what to do then.
            let _ = std::fs::write(self.path.join(DAMAGE_MARK), error.to_string());
        }
        error
    }

    /// Stores pages durably, and deletes the empty ones. `buckets` is ascending, and has the node of each bucket's own page.
    pub(crate) fn write(&self, pages: &[(PageId, Page)], buckets: &[(u32, Node)]) -> Result<(), StorageError> {
        let node = |index| Some(buckets.get(buckets.binary_search_by_key(&index, |(own, _)| *own).ok()?)?.1);
        let pages: Vec<_> = pages.iter().map(|(id, page)| (*id, id.bucket().and_then(node), &**page)).collect();
        let mut cleaned = self.cleaned.lock().unwrap_or_else(PoisonError::into_inner);
        let goal = *cleaned + self.append(&pages)? * CLEANED_PER_BYTE;
        while *cleaned < goal && self.is_half_outdated(*cleaned) {
            *cleaned = self.copy_forward(*cleaned).map_err(|error| self.note(error))?;
            self.delete_before(*cleaned)?;
        }
        Ok(())
    }

    fn is_half_outdated(&self, from: u64) -> bool {
        let index = self.index();
        index.end - from > 2 * index.current_bytes + SEGMENT_BYTES_MIN
    }

    /// Writes a record, and gives its length.
    fn append(&self, pages: &[Written<'_>]) -> Result<u64, StorageError> {
        if pages.is_empty() {
            return Ok(0);
        }
        let index = self.index();
        let (end, full) = (index.end, SEGMENT_BYTES_MIN.max(index.current_bytes / SEGMENT_DIVISOR));
        let newest = index.segments.last().filter(|newest| end - newest.start < full).cloned();
        drop(index);
        let segment = match newest {
            Some(newest) => newest,
            None => {
                let new = self.segment(end)?;
                self.sync_directory()?;
                self.index_mut().segments.push(Arc::clone(&new));
                new
            }
        };
        let record = segment.append(end, pages)?;
        self.index_mut().enter(&record);
        Ok(record.end - end)
    }

    /// Appends the current pages of the record at an address again, and gives the address of the next record.
    fn copy_forward(&self, address: u64) -> Result<u64, StorageError> {
        let lost = || damaged(&self.path, "a part of the state tree is unreadable");
        let segment = self.index().segment_at(address).ok_or_else(lost)?;
        let Record { mut pages, end } = segment.record(address)?.ok_or_else(lost)?;
        pages.retain(|page| self.index().find(page.id).is_some_and(|place| place.address == page.address));
        let read = pages.iter().map(|page| segment.page(page.id, page.address, page.length));
        let read = read.collect::<Result<Vec<_>, _>>()?;
        self.append(&pages.iter().zip(&read).map(|(page, bytes)| (page.id, page.node, &**bytes)).collect::<Vec<_>>())?;
        Ok(end)
    }

    /// Deletes the oldest segment if it ends before an address. Readers that have it open can finish.
    fn delete_before(&self, address: u64) -> Result<(), StorageError> {
        let oldest = match self.index().segments.as_slice() {
            [oldest, next, ..] if next.start <= address => Arc::clone(oldest),
            _ => return Ok(()),
        };
        std::fs::remove_file(&oldest.path).map_err(|error| disk_error(&oldest.path, &error))?;
        self.index_mut().segments.remove(0);
        self.sync_directory()
    }

    fn sync_directory(&self) -> Result<(), StorageError> {
        let synced = std::fs::File::open(&self.path).and_then(|directory| directory.sync_all());
        synced.map_err(|error| disk_error(&self.path, &error))
    }
}
