//! Changing the state tree. Only the pages and the paths of changed keys are computed.

use super::level::parents;
use super::page::{self, Node, Page, PageId, PageMap};
use super::{Change, DEEP_TREE, InMemory, Kept, Source, StateTree, entries_below, leaf};
use std::borrow::Cow;
use syndic_types::hash::Digest;
use syndic_types::proof::{BUCKET_BITS, bucket_hash, bucket_of};

/// A large update is divided into the subtrees at this depth, which are computed in parallel.
const TASK_BITS: u32 = 4;
/// The number of changed buckets from which that pays.
const PARALLEL_BUCKETS_MIN: usize = 256;

/// What changes would make of a tree.
#[derive(Debug)]
pub struct TreeUpdate {
    root: Digest,
    pages: Vec<PageMap>,
    buckets: Vec<(u32, Node)>,
    /// The changed nodes of each subtree and of the top, by height.
    levels: Vec<Vec<Vec<(u32, Digest)>>>,
    is_deep: bool,
}

impl TreeUpdate {
    /// The root after the changes.
    pub const fn root(&self) -> Digest {
        self.root
    }
}

impl StateTree {
    /// Works out what changes make of the tree: a digest of a value to set, none to remove. Of two changes of
    /// one key the later one counts. No value can be read from a tree that is made so.
    pub fn update(&self, changes: impl IntoIterator<Item = (Digest, Option<Digest>)>) -> TreeUpdate {
        let changes = changes.into_iter().map(|(key, digest)| Change { key, value: digest.map(Kept::Digest) });
        let Ok(update) = self.update_in(&InMemory, changes.collect());
        update
    }

    /// The same with the values themselves.
    pub(crate) fn update_in<S: Source>(
        &self,
        source: &S,
        mut changes: Vec<Change<'_>>,
    ) -> Result<TreeUpdate, S::Error> {
        // Stable, so that of two changes of a key the later stays behind. Keys sort by bucket first.
        changes.sort_by_key(|change| change.key);
        let marker = changes.iter().rfind(|change| change.key == *DEEP_TREE);
        let is_deep = marker.map_or(self.is_deep, |change| change.value.is_some());
        let mut groups: Vec<(u32, &[Change<'_>])> = changes
            .chunk_by(|left, right| bucket_of(&left.key) == bucket_of(&right.key))
            .filter_map(|group| Some((bucket_of(&group.first()?.key), group)))
            .collect();
        if is_deep != self.is_deep {
            // Every bucket with a branch gets another hash. The pages stay as they are.
            let branches =
                (0..1 << BUCKET_BITS).filter(|index| PageId::of_bucket(*index).is_branch(self.count(*index)));
            groups.extend(branches.map(|index| (index, [].as_slice())));
            groups.sort_by_key(|(index, _)| *index);
            groups.dedup_by_key(|(index, _)| *index);
        }
        let height = BUCKET_BITS - if groups.len() < PARALLEL_BUCKETS_MIN { 0 } else { TASK_BITS };
        let tasks: Vec<_> = groups.chunk_by(|left, right| left.0 >> height == right.0 >> height).collect();
        let results = source.run_each(&tasks, |task| {
            let pages = PageMap::with_capacity_and_hasher(task.len(), Default::default());
            let mut work = Work { tree: self, source, pages };
            let buckets = work.buckets(task, is_deep)?;
            let mut levels = vec![buckets.iter().map(|(index, node)| (*index, node.hash)).collect()];
            self.hash_up_to(height, &mut levels);
            Ok((buckets, work.pages, levels))
        });
        let (mut buckets, mut pages) = (Vec::with_capacity(groups.len()), Vec::with_capacity(tasks.len()));
        let (mut levels, mut roots) = (Vec::new(), Vec::new());
        for result in results {
            let (changed_buckets, changed_pages, mut changed_levels) = result?;
            buckets.extend(changed_buckets);
            pages.push(changed_pages);
            roots.extend(changed_levels.pop().unwrap_or_default());
            levels.push(changed_levels);
        }
        let mut top = vec![Vec::new(); height as usize];
        top.push(roots);
        self.hash_up_to(BUCKET_BITS, &mut top);
        let root = top.last().and_then(|top| top.first()).map_or_else(|| self.root(), |(_, root)| *root);
        levels.push(top);
        Ok(TreeUpdate { root, pages, buckets, levels, is_deep })
    }

    /// Extends the changed nodes of the lowest levels by those above them, up to a height.
    fn hash_up_to(&self, height: u32, levels: &mut Vec<Vec<(u32, Digest)>>) {
        for level in self.levels.iter().take(height as usize).skip(levels.len().saturating_sub(1)) {
            let above = levels.last().map(|below| parents(level, below)).unwrap_or_default();
            levels.push(above);
        }
    }

    /// Puts in an update that was worked out from this tree as it is now.
    pub fn install(&mut self, update: TreeUpdate) {
        update.pages.into_iter().flatten().for_each(|(id, page)| self.put(id, page));
        update.buckets.iter().for_each(|(index, node)| self.set_count(*index, node.entries));
        for part in update.levels {
            for (level, changed) in self.levels.iter_mut().zip(part) {
                changed.into_iter().for_each(|(index, digest)| level.set(index, digest));
            }
        }
        self.is_deep = update.is_deep;
    }
}

/// An update while it is worked out.
struct Work<'a, S> {
    tree: &'a StateTree,
    source: &'a S,
    pages: PageMap,
}

impl<S: Source> Work<'_, S> {
    /// A page with what was changed so far.
    fn page(&self, id: PageId, entries: u32) -> Result<Page, S::Error> {
        match self.pages.get(&id) {
            Some(page) => Ok(page.clone()),
            None => self.tree.page(self.source, id, entries).map(Cow::into_owned),
        }
    }

    /// Applies sorted changes to some buckets. Those that remain leaves are hashed together.
    fn buckets(&mut self, groups: &[(u32, &[Change<'_>])], is_deep: bool) -> Result<Vec<(u32, Node)>, S::Error> {
        self.tree.prefetch(groups.iter().map(|(index, _)| *index));
        let (mut nodes, mut leaves) = (Vec::with_capacity(groups.len()), Vec::with_capacity(groups.len()));
        for &(index, changes) in groups {
            let (id, entries) = (PageId::of_bucket(index), self.tree.count(index));
            if id.is_branch(entries.saturating_add(changes.len().try_into().unwrap_or(u32::MAX))) {
                nodes.push((index, self.bucket(index, changes, is_deep)?));
            } else {
                leaves.push((index, Page::from(leaf::merge(&self.tree.page(self.source, id, entries)?, changes))));
            }
        }
        for (hash, (index, page)) in leaf::hashes(leaves.iter().map(|(_, page)| &**page)).into_iter().zip(leaves) {
            nodes.push((index, Node { hash, entries: leaf::entries(&page).count() as u32 }));
            self.pages.insert(PageId::of_bucket(index), page);
        }
        nodes.sort_by_key(|(index, _)| *index);
        Ok(nodes)
    }

    /// Applies sorted changes to a bucket.
    fn bucket(&mut self, index: u32, changes: &[Change<'_>], is_deep: bool) -> Result<Node, S::Error> {
        let id = PageId::of_bucket(index);
        let mut node = self.rewrite(id, self.tree.count(index), changes)?;
        if !is_deep && id.is_branch(node.entries) {
            node.hash = bucket_hash(&entries_below(id, node.entries, &|id, entries| self.page(id, entries))?);
        }
        Ok(node)
    }

    /// Applies sorted changes to a page that has so many entries.
    fn rewrite(&mut self, id: PageId, entries: u32, changes: &[Change<'_>]) -> Result<Node, S::Error> {
        let before = self.tree.page(self.source, id, entries)?;
        if !id.is_branch(entries) {
            return Ok(page::put_entries(id, &leaf::merge(&before, changes), &mut self.put()));
        }
        let (mut children, mut rest) = (Vec::with_capacity(page::CHILDREN), changes);
        for (place, child) in page::children(&before).enumerate() {
            let (own, later) = rest.split_at(rest.partition_point(|change| id.place_of(&change.key) <= place));
            children.push(if own.is_empty() { child } else { self.rewrite(id.child(place), child.entries, own)? });
            rest = later;
        }
        if id.is_branch(page::entries_of(&children)) {
            return Ok(page::put_branch(id, &children, &mut self.put()));
        }
        // So few are left that all children are leaves. They become one.
        let mut packed = Vec::new();
        for (place, child) in children.iter().enumerate() {
            packed.extend_from_slice(&self.page(id.child(place), child.entries)?);
            self.pages.insert(id.child(place), Page::default());
        }
        Ok(page::put_entries(id, &packed, &mut self.put()))
    }

    fn put(&mut self) -> impl FnMut(PageId, &[u8]) {
        |id, page| {
            self.pages.insert(id, page.into());
        }
    }
}
