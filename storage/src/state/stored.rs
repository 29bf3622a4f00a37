//! The state tree of a chain, within a memory budget.
//!
//! - a tree that fits the budget stays in memory, and is rebuilt from the state table at every start;
//! - a larger one is in a [`PageStore`]. A quarter of the budget is for changed pages, a quarter for those that are being
//!   written, and half for a cache;
//! - pages are written together with the runs (`chain/write_buffer.rs`), which are deleted only afterwards. So the stored pages
//!   and the runs always give the tree of the last block, and pages need no write-ahead log.

use super::cache::Cache;
use super::page_store::{Location, PageStore};
use super::tree::{BRANCH_BYTES, Change, Node, Page, PageId, PageMap, Source, StateTree, TreeBuilder, weight};
use crate::engine::error::StorageError;
use crate::readers;
use std::sync::{Arc, OnceLock};
use syndic_types::hash::Digest;
use syndic_types::proof::BUCKET_BITS;

/// The memory for the state tree's pages, in bytes, unless the operator sets another amount.
pub const STATE_CACHE_BYTES: usize = 256 * 1024 * 1024;

/// A build writes no smaller records than this.
const FILE_BYTES_MIN: usize = 4 * 1024 * 1024;

/// Waking the readers costs more than it saves for fewer tasks, such as the keys of a single payment.
const PARALLEL_TASKS_MIN: usize = 8;

pub(crate) struct StoredTree {
    pub(crate) tree: StateTree,
    pub(crate) pages: Pages,
}

/// The pages that a tree has given away.
pub(crate) struct Pages {
    location: Location,
    budget: usize,
    /// Set by the first write.
    store: Arc<OnceLock<PageStore>>,
    leaving: Option<Arc<Leaving>>,
    cache: Cache<PageId, Page>,
}

/// Changed pages on their way to the disk.
pub(crate) struct Leaving {
    location: Location,
    store: Arc<OnceLock<PageStore>>,
    pages: PageMap,
    buckets: Vec<(u32, Node)>,
}

impl Leaving {
    pub(crate) fn write(&self) -> Result<(), StorageError> {
        let store = match self.store.get() {
            Some(store) => store,
            None => {
                tracing::info!("the state has outgrown `state_cache`: moving the state tree to the disk");
                let created = PageStore::create(&self.location)?;
                self.store.get_or_init(|| created)
            }
        };
        let mut pages: Vec<_> = self.pages.iter().map(|(id, page)| (*id, page.clone())).collect();
        pages.sort_unstable_by_key(|(id, _)| *id);
        store.write(&pages, &self.buckets)
    }
}

impl Pages {
    fn new(location: &Location, budget: usize, store: Option<PageStore>) -> Self {
        let store = Arc::new(store.map_or_else(OnceLock::new, OnceLock::from));
        Self { location: location.clone(), budget, store, leaving: None, cache: Cache::new(budget / 2) }
    }

    pub(crate) fn store(&self) -> Option<&PageStore> {
        self.store.get()
    }

    /// The store, for reading without the lock of the published state.
    pub(crate) fn shared_store(&self) -> Arc<OnceLock<PageStore>> {
        Arc::clone(&self.store)
    }

    fn in_memory(&self, id: PageId) -> Option<Page> {
        self.leaving.as_ref().and_then(|leaving| leaving.pages.get(&id).cloned()).or_else(|| self.cache.get(&id))
    }

    /// Caches a page. A branch is small and lies on the way to eight leaves, so it saves the most reads for its size.
    pub(crate) fn remember(&self, id: PageId, page: &Page) {
        if page.len() == BRANCH_BYTES {
            self.cache.pin(id, page.clone(), weight(page));
        } else {
            self.cache.keep(id, page.clone(), weight(page));
        }
    }
}

impl Source for Pages {
    type Error = StorageError;

    fn page(&self, id: PageId) -> Result<Page, StorageError> {
        if let Some(page) = self.in_memory(id) {
            return Ok(page);
        }
        let page = self.store().ok_or_else(|| StorageError::defect("a page of the state tree was lost"))?.page(id)?;
        self.remember(id, &page);
        Ok(page)
    }

    fn run_each<T: Sync, R: Send>(&self, tasks: &[T], run: impl Fn(&T) -> R + Sync) -> Vec<R> {
        // Two cores are already busy with the pipeline, so sharing them pays only while waiting for the disk.
        let pays = self.store().is_some() || readers::has_spare_cores();
        readers::map(pays && tasks.len() >= PARALLEL_TASKS_MIN, tasks, run)
    }
}

/// The pages that are in memory, and some that the caller has read. Its error is a page that must be read from the disk.
pub(crate) struct InCache<'a> {
    pub(crate) pages: &'a Pages,
    pub(crate) read: &'a [(PageId, Page)],
}

impl Source for InCache<'_> {
    type Error = PageId;

    fn page(&self, id: PageId) -> Result<Page, PageId> {
        let read = || self.read.iter().find(|(own, _)| *own == id).map(|(_, page)| page.clone());
        self.pages.in_memory(id).or_else(read).ok_or(id)
    }
}

impl StoredTree {
    /// A builder for [`Self::build`].
    pub(crate) fn builder(location: &Location, budget: usize) -> TreeBuilder {
        TreeBuilder::new(&location.data_directory, budget)
    }

    /// The tree of all entries that a builder got, in place of what was stored.
    pub(crate) fn build(location: &Location, budget: usize, builder: TreeBuilder) -> Result<Self, StorageError> {
        if builder.fits() {
            location.clear()?;
            return Ok(Self { tree: builder.finish()?, pages: Pages::new(location, budget, None) });
        }
        let (store, mut waiting, mut bytes) = (PageStore::create(location)?, Vec::new(), 0);
        let tree = builder.finish_into(|pages, buckets| {
            bytes += pages.iter().map(|(_, page)| weight(page)).sum::<usize>();
            waiting.extend(pages);
            if bytes < (budget / 8).max(FILE_BYTES_MIN) {
                return Ok(());
            }
            bytes = 0;
            store.write(&std::mem::take(&mut waiting), buckets)
        })?;
        // An interrupted build lacks buckets, so it has another root and is begun again.
        store.write(&waiting, &(0..1 << BUCKET_BITS).map(|index| (index, tree.bucket(index))).collect::<Vec<_>>())?;
        Ok(Self { tree, pages: Pages::new(location, budget, Some(store)) })
    }

    /// The stored tree with the changes of the runs, if that has the expected root. The runs may begin before the last write
    /// of pages: setting a key to its last value again changes nothing.
    pub(crate) fn resume(location: &Location, budget: usize, runs: Vec<Change<'_>>, root: Digest) -> Option<Self> {
        let open = || -> Result<Option<Self>, StorageError> {
            let Some((store, buckets)) = PageStore::open(location)? else { return Ok(None) };
            let pages = Pages::new(location, budget, Some(store));
            let mut tree = StateTree::over(&pages, &buckets)?;
            tree.install(tree.update_in(&pages, runs)?);
            Ok(Some(Self { tree, pages }))
        };
        match open() {
            Ok(Some(stored)) if stored.tree.root() == root => return Some(stored),
            Ok(Some(_)) => tracing::warn!("rebuilding the state tree, which does not belong to the last block"),
            Ok(None) => {}
            Err(error) => tracing::warn!("rebuilding the state tree, which cannot be read: {}", error),
        }
        None
    }

    /// Whether it has given pages away.
    pub(crate) fn is_on_disk(&self) -> bool {
        self.pages.leaving.is_some() || self.pages.store().is_some()
    }

    /// Whether the changed pages have used up their share of the budget.
    pub(crate) fn is_full(&self) -> bool {
        self.tree.page_bytes() > if self.is_on_disk() { self.pages.budget / 4 } else { self.pages.budget }
    }

    /// The pages that must be written before the runs are deleted; none while the tree stays in memory. They include those of
    /// an earlier write that failed.
    pub(crate) fn leave(&mut self) -> Option<Arc<Leaving>> {
        if !self.is_on_disk() && !self.is_full() {
            return None;
        }
        let mut pages = self.tree.take_pages();
        for (id, page) in self.pages.leaving.iter().flat_map(|earlier| &earlier.pages) {
            pages.entry(*id).or_insert_with(|| page.clone());
        }
        // Whatever changes in a bucket changes its own page.
        let mut buckets: Vec<_> =
            pages.keys().filter_map(|id| id.bucket()).map(|index| (index, self.tree.bucket(index))).collect();
        buckets.sort_unstable_by_key(|(index, _)| *index);
        let (location, store) = (self.pages.location.clone(), Arc::clone(&self.pages.store));
        self.pages.leaving = Some(Arc::new(Leaving { location, store, pages, buckets }));
        self.pages.leaving.clone()
    }

    /// What [`Self::leave`] gave is on the disk. It replaces older versions in the cache.
    pub(crate) fn forget(&mut self) {
        for (id, page) in self.pages.leaving.take().iter().flat_map(|left| &left.pages) {
            self.pages.remember(*id, page);
        }
    }

    pub(crate) const fn budget(&self) -> usize {
        self.pages.budget
    }

    /// The memory that all its pages take, in bytes.
    pub(crate) fn memory(&self) -> usize {
        let leaving = self.pages.leaving.iter().flat_map(|leaving| leaving.pages.values());
        self.tree.page_bytes() + leaving.map(|page| weight(page)).sum::<usize>() + self.pages.cache.bytes()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::genesis::ChainId;

    const BUDGET: usize = 4096;
    const ENTRIES: u32 = 4000;

    fn built(location: &Location) -> StoredTree {
        let mut builder = StoredTree::builder(location, BUDGET);
        (0..ENTRIES).for_each(|number| builder.add(&number.to_be_bytes(), b"first").unwrap());
        StoredTree::build(location, BUDGET, builder).unwrap()
    }

    /// Changes, deletes or restores entries of the first half, and writes their pages.
    fn write_round(stored: &mut StoredTree, round: u32) {
        let value = [round as u8; 90];
        let change = |number: u32| Change::of(&number.to_be_bytes(), ((number + round) % 3 != 2).then_some(&value[..]));
        let update = stored.tree.update_in(&stored.pages, (round..ENTRIES / 2).map(change).collect()).unwrap();
        stored.tree.install(update);
        stored.leave().unwrap().write().unwrap();
        stored.forget();
    }

    fn values(stored: &StoredTree) -> Vec<Option<Digest>> {
        let keys = (0..ENTRIES).map(|number| Change::of(&number.to_be_bytes(), None).key);
        keys.map(|key| stored.tree.read(&stored.pages, &key, |kept| kept.map(|kept| kept.digest())).unwrap()).collect()
    }

    #[test]
    fn the_log_of_pages_stays_bounded_and_keeps_unchanged_and_deleted_entries_across_restarts() {
        let directory = tempfile::tempdir().unwrap();
        let location = Location::new(directory.path(), ChainId(Digest::ZERO));
        let mut stored = built(&location);
        let unchanged = values(&stored).split_off(ENTRIES as usize / 2);
        for round in 0..40 {
            write_round(&mut stored, round);
            if round % 8 == 7 {
                let before = values(&stored);
                stored = StoredTree::resume(&location, BUDGET, Vec::new(), stored.tree.root()).unwrap();
                assert!(values(&stored) == before && before.ends_with(&unchanged), "round {round}");
            }
        }
        // The rounds wrote over 10 MB.
        let files = crate::engine::database::files(&directory.path().join("tree")).unwrap();
        assert!(files.iter().map(|(_, bytes)| bytes).sum::<u64>() < 4 << 20, "{files:?}");
    }

    #[test]
    fn a_write_that_a_crash_interrupted_is_ignored_and_replaced() {
        let directory = tempfile::tempdir().unwrap();
        let location = Location::new(directory.path(), ChainId(Digest::ZERO));
        let mut stored = built(&location);
        let (root, length) = (stored.tree.root(), stored.pages.store().unwrap().bytes());
        write_round(&mut stored, 0);
        let path = std::fs::read_dir(directory.path().join("tree")).unwrap().next().unwrap().unwrap().path();
        let file = std::fs::File::options().write(true).open(path).unwrap();
        std::os::unix::fs::FileExt::write_all_at(&file, &[0; 24], length).unwrap();
        let mut stored = StoredTree::resume(&location, BUDGET, Vec::new(), root).unwrap();
        write_round(&mut stored, 1000);
        let again = StoredTree::resume(&location, BUDGET, Vec::new(), stored.tree.root()).unwrap();
        assert!(values(&again) == values(&stored));
    }
}
