//! The state tree: a complete binary tree over the buckets of `syndic_types::proof`, with pages below them.
//!
//! - the root is a function of the set of entries alone: not of the order, number or grouping of the changes;
//! - changes are first worked out beside the tree ([`StateTree::update`]) and then put in
//!   ([`StateTree::install`]), so a write that fails in between leaves nothing to undo;
//! - a [`StateTree`] by itself has all its pages in memory. `stored.rs` moves them to the disk, and is then their [`Source`].
//!
//! The choice of the form: `docs/decisions/0002-state-tree.md` and `0052-state-on-disk.md`.

mod builder;
mod leaf;
mod level;
mod page;
mod update;

pub(crate) use builder::TreeBuilder;
pub use leaf::Entry;
pub(crate) use leaf::{Change, Kept};
pub(crate) use page::{BRANCH_BYTES, NODE_BYTES, Node, Page, PageId, PageMap, weight};
pub use update::TreeUpdate;

use level::{Level, parents};
use std::borrow::Cow;
use std::convert::Infallible;
use std::sync::LazyLock;
use syndic_types::hash::Digest;
use syndic_types::proof::{BUCKET_BITS, bucket_hash, bucket_of, key_digest, node_hash};
use syndic_types::snapshot::SUBTREE_BITS;
use syndic_types::state::StateKey;

/// The digest of the key whose presence makes a tree deep.
static DEEP_TREE: LazyLock<Digest> = LazyLock::new(|| key_digest(&StateKey::DeepTree));

/// Where the pages are that a tree has given away.
pub(crate) trait Source: Sync {
    type Error: Send;

    /// A page that has entries.
    fn page(&self, id: PageId) -> Result<Page, Self::Error>;

    /// Runs independent tasks that read pages, and returns their results in order. A source may run them in parallel.
    fn run_each<T: Sync, R: Send>(&self, tasks: &[T], run: impl Fn(&T) -> R + Sync) -> Vec<R> {
        tasks.iter().map(run).collect()
    }
}

/// The source of a tree that has given nothing away. It is never asked.
pub(crate) struct InMemory;

impl Source for InMemory {
    type Error = Infallible;

    fn page(&self, _: PageId) -> Result<Page, Infallible> {
        Ok(Page::default())
    }
}

/// The tree.
#[derive(Debug, Clone)]
pub struct StateTree {
    /// The pages that changed since it last gave them away.
    pages: PageMap,
    page_bytes: usize,
    /// The number of entries of each bucket.
    counts: Vec<u32>,
    /// The buckets' hashes first, the root last.
    levels: Vec<Level>,
    entries: u64,
    /// Whether branches count in the hashes.
    is_deep: bool,
}

impl Default for StateTree {
    fn default() -> Self {
        Self::new()
    }
}

impl StateTree {
    /// The tree without entries.
    pub fn new() -> Self {
        let mut empty = bucket_hash(&[]);
        let mut levels = Vec::new();
        for height in 0..=BUCKET_BITS {
            levels.push(Level::new(empty, 1usize << (BUCKET_BITS - height)));
            empty = node_hash(&empty, &empty);
        }
        let counts = vec![0; 1 << BUCKET_BITS];
        Self { pages: PageMap::default(), page_bytes: 0, counts, levels, entries: 0, is_deep: false }
    }

    /// The tree with these buckets, ascending by index, whose pages are in a source.
    pub(crate) fn over<S: Source>(source: &S, buckets: &[(u32, Node)]) -> Result<Self, S::Error> {
        let mut tree = Self::new();
        tree.set_buckets(buckets);
        tree.is_deep = tree.read(source, &DEEP_TREE, |kept| kept.is_some())?;
        Ok(tree)
    }

    /// Fills the levels of an empty tree.
    fn set_buckets(&mut self, buckets: &[(u32, Node)]) {
        buckets.iter().for_each(|(index, node)| self.set_count(*index, node.entries));
        let mut hashed: Vec<_> = buckets.iter().map(|(index, node)| (*index, node.hash)).collect();
        for level in &mut self.levels {
            hashed.iter().for_each(|(index, digest)| level.set(*index, *digest));
            hashed = parents(level, &hashed);
        }
    }

    fn set_count(&mut self, index: u32, entries: u32) {
        if let Some(count) = self.counts.get_mut(index as usize) {
            let before = std::mem::replace(count, entries);
            self.entries = self.entries.saturating_sub(before.into()).saturating_add(entries.into());
        }
    }

    fn count(&self, index: u32) -> u32 {
        self.counts.get(index as usize).copied().unwrap_or_default()
    }

    /// The hash and the number of entries of a bucket.
    pub(crate) fn bucket(&self, index: u32) -> Node {
        Node { hash: self.levels.first().map_or(Digest::ZERO, |level| *level.get(index)), entries: self.count(index) }
    }

    /// The root.
    pub fn root(&self) -> Digest {
        self.levels.last().map_or(Digest::ZERO, |top| *top.get(0))
    }

    /// The roots of the subtrees of which each is a part of a snapshot.
    pub fn subtrees(&self) -> Vec<Digest> {
        let level = self.levels.get((BUCKET_BITS - SUBTREE_BITS) as usize);
        (0..1u32 << SUBTREE_BITS).filter_map(|index| level.map(|level| *level.get(index))).collect()
    }

    /// How many entries there are.
    pub const fn entries(&self) -> u64 {
        self.entries
    }

    /// The digest of the value of a key, if it has one.
    pub fn get(&self, key: &Digest) -> Option<Digest> {
        let Ok(digest) = self.read(&InMemory, key, |kept| kept.map(|kept| kept.digest()));
        digest
    }

    /// Shows `take` what is kept of the value of a key.
    pub(crate) fn read<S: Source, R>(
        &self,
        source: &S,
        key: &Digest,
        take: impl FnOnce(Option<Kept<'_>>) -> R,
    ) -> Result<R, S::Error> {
        Ok(take(leaf::find(&self.leaf_of(source, key, |_, _| {})?, key)))
    }

    /// Draws the pages of some buckets into the processor's cache. It waits for independent loads like these all at once.
    pub(crate) fn prefetch(&self, buckets: impl Iterator<Item = u32>) {
        let used: Vec<_> = buckets.filter(|index| self.count(*index) > 0).collect();
        let pages: Vec<&[u8]> =
            used.iter().filter_map(|index| self.pages.get(&PageId::of_bucket(*index))).map(AsRef::as_ref).collect();
        std::hint::black_box(pages.iter().flat_map(|page| page.iter().step_by(64)).fold(0, |all, byte| all | byte));
    }

    /// The leaf in which a key is or would be. `pass` sees each branch on the way down, and the place of the next page in it.
    fn leaf_of<S: Source>(
        &self,
        source: &S,
        key: &Digest,
        mut pass: impl FnMut(&[u8], usize),
    ) -> Result<Cow<'_, Page>, S::Error> {
        let index = bucket_of(key);
        let (mut id, mut entries) = (PageId::of_bucket(index), self.count(index));
        while id.is_branch(entries) {
            let (branch, place) = (self.page(source, id, entries)?, id.place_of(key));
            pass(&branch, place);
            (id, entries) = (id.child(place), page::children(&branch).nth(place).map_or(0, |child| child.entries));
        }
        self.page(source, id, entries)
    }

    fn page<S: Source>(&self, source: &S, id: PageId, entries: u32) -> Result<Cow<'_, Page>, S::Error> {
        if entries == 0 {
            return Ok(Cow::Owned(Page::default()));
        }
        self.pages.get(&id).map_or_else(|| source.page(id).map(Cow::Owned), |page| Ok(Cow::Borrowed(page)))
    }

    /// All entries of a key's bucket, and the siblings on the way from it to the root. In a deep tree they are those of
    /// the key's leaf.
    pub fn path(&self, key: &Digest) -> (Vec<Entry>, Vec<Digest>) {
        let Ok(path) = self.path_in(&InMemory, key);
        path
    }

    pub(crate) fn path_in<S: Source>(&self, source: &S, key: &Digest) -> Result<(Vec<Entry>, Vec<Digest>), S::Error> {
        let index = bucket_of(key);
        let below_the_root = (0u32..).zip(self.levels.iter().take(BUCKET_BITS as usize));
        let mut siblings: Vec<Digest> =
            below_the_root.map(|(height, level)| *level.get((index >> height) ^ 1)).collect();
        if !self.is_deep {
            let page = |id, entries| self.page(source, id, entries).map(Cow::into_owned);
            return Ok((entries_below(PageId::of_bucket(index), self.count(index), &page)?, siblings));
        }
        let leaf = self.leaf_of(source, key, |branch, place| {
            siblings.splice(..0, page::hash_and_siblings(page::children(branch), place).1);
        })?;
        Ok((leaf::digests(&leaf), siblings))
    }

    fn put(&mut self, id: PageId, page: Page) {
        self.page_bytes = self.page_bytes.saturating_add(weight(&page));
        if let Some(before) = self.pages.insert(id, page) {
            self.page_bytes = self.page_bytes.saturating_sub(weight(&before));
        }
    }

    /// The memory that its own pages take.
    pub(crate) const fn page_bytes(&self) -> usize {
        self.page_bytes
    }

    /// Gives its pages away: from now on its source must have them. An empty one was deleted.
    pub(crate) fn take_pages(&mut self) -> PageMap {
        self.page_bytes = 0;
        std::mem::take(&mut self.pages)
    }
}

/// The entries of a page and of all below it, ascending.
fn entries_below<E>(id: PageId, entries: u32, page: &impl Fn(PageId, u32) -> Result<Page, E>) -> Result<Vec<Entry>, E> {
    let bytes = page(id, entries)?;
    if !id.is_branch(entries) {
        return Ok(leaf::digests(&bytes));
    }
    let mut all = Vec::with_capacity(entries as usize);
    for (place, child) in page::children(&bytes).enumerate() {
        all.extend(entries_below(id.child(place), child.entries, page)?);
    }
    Ok(all)
}

/// The root of a subtree that has exactly these entries; none if one is of another subtree, or there twice.
pub(crate) fn subtree_root(number: usize, entries: &mut [Entry], is_deep: bool) -> Option<Digest> {
    entries.sort_unstable();
    if !entries.is_sorted_by(|left, right| left.0 < right.0) || entries.iter().any(|(key, _)| subtree_of(key) != number)
    {
        return None;
    }
    let hash = |bucket: &[Entry]| {
        let (index, mut packed) = (bucket_of(&bucket.first()?.0), Vec::new());
        bucket.iter().for_each(|(key, value)| leaf::pack(&mut packed, key, Kept::Digest(*value)));
        Some((index, page::put_bucket(index, &packed, is_deep, &mut |_, _| {}).hash))
    };
    let mut hashed: Vec<_> =
        entries.chunk_by(|left, right| bucket_of(&left.0) == bucket_of(&right.0)).filter_map(hash).collect();
    let mut empty = bucket_hash(&[]);
    for _ in SUBTREE_BITS..BUCKET_BITS {
        hashed = parents(&Level::new(empty, 0), &hashed);
        empty = node_hash(&empty, &empty);
    }
    Some(hashed.first().map_or(empty, |(_, root)| *root))
}

/// The subtree of a key digest.
pub(crate) fn subtree_of(key: &Digest) -> usize {
    (bucket_of(key) >> (BUCKET_BITS - SUBTREE_BITS)) as usize
}

#[cfg(test)]
mod tests;
