//! Reads a whole state in bounded memory, and computes its root and the digests of its used keys again.

use crate::chain::store::check_root;
use crate::chain::used_keys::{self, KEYS_DIFFER, KeyCheck};
use crate::chain::view::StateSnapshot;
use crate::engine::database::{KeyRange, RawEntry};
use crate::engine::error::StorageError;
use crate::state::tree::TreeBuilder;
use std::path::Path;
use syndic_types::hash::Digest;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::used_keys::is_used_key;

/// A larger state is sorted in a temporary file.
const SORT_BYTES: usize = 64 * 1024 * 1024;

type Entries<'a> = Box<dyn Iterator<Item = Result<RawEntry, StorageError>> + 'a>;

/// Internal: an iterator over all entries of a state. Each account follows its holdings, and the used keys come last.
#[doc(hidden)]
pub struct Recount<'a> {
    snapshot: &'a StateSnapshot<'a>,
    entries: Entries<'a>,
    tree: TreeBuilder,
    keys: KeyCheck,
    has_foreign_key: bool,
}

/// Internal: the result of a [`Recount`].
#[doc(hidden)]
#[derive(Debug, Clone, Copy)]
pub struct Recounted {
    /// The root of the state tree.
    pub root: Digest,
    /// The number of its entries.
    pub entries: u64,
    /// Whether the used keys match their digests.
    pub keys_match: bool,
}

impl<'a> Recount<'a> {
    /// A large state needs space in the directory `scratch`.
    ///
    /// # Errors
    /// The disk fails.
    pub fn new(snapshot: &'a StateSnapshot<'a>, scratch: &Path) -> Result<Self, StorageError> {
        let tree = Self::without_used_keys(snapshot, scratch)?;
        Ok(Self { entries: Box::new(tree.entries.chain(snapshot.used_keys(&used_keys::all())?)), ..tree })
    }

    /// The same over the state tree alone. [`Recounted::keys_match`] then means nothing.
    ///
    /// # Errors
    /// The disk fails.
    pub fn without_used_keys(snapshot: &'a StateSnapshot<'a>, scratch: &Path) -> Result<Self, StorageError> {
        let [accounts, holdings] =
            [KeyPrefix::Account, KeyPrefix::Holding].map(|kind| KeyRange::prefix(kind.as_bytes()));
        let scan = |from: &Option<Vec<u8>>, to: &Option<Vec<u8>>| {
            snapshot.entries(&KeyRange { from: from.clone(), to: to.clone(), is_read_once: true })
        };
        let entries = scan(&None, &accounts.from)?
            .chain(scan(&accounts.to, &holdings.from)?)
            .chain(by_account(scan(&accounts.from, &accounts.to)?, scan(&holdings.from, &holdings.to)?))
            .chain(scan(&holdings.to, &None)?);
        let (tree, keys) = (TreeBuilder::new(scratch, SORT_BYTES), KeyCheck::at(snapshot.head().timestamp));
        Ok(Self { snapshot, entries: Box::new(entries), tree, keys, has_foreign_key: false })
    }

    /// The remaining entries, without the cost of computing anything.
    pub fn only_entries(self) -> impl Iterator<Item = Result<(StateKey, StateValue), StorageError>> + 'a {
        let snapshot = self.snapshot;
        self.entries.map(move |entry| snapshot.decode(&entry?))
    }

    fn next_encoded(&mut self) -> Result<Option<RawEntry>, StorageError> {
        let Some((key, value)) = self.entries.next().transpose()? else { return Ok(None) };
        if is_used_key(&key) {
            self.has_foreign_key |= !self.keys.take(&key, &value);
        } else {
            self.keys.expect(&key, &value);
            self.tree.add(&key, &value)?;
        }
        Ok(Some((key, value)))
    }

    /// Reads the remaining entries.
    ///
    /// # Errors
    /// The disk fails.
    pub fn finish(mut self) -> Result<Recounted, StorageError> {
        while self.next_encoded()?.is_some() {}
        let tree = self.tree.finish_into(|_, _| Ok(()))?;
        Ok(Recounted {
            root: tree.root(),
            entries: tree.entries(),
            keys_match: !self.has_foreign_key && self.keys.is_complete(),
        })
    }

    /// Fails unless the state is the one that its last block left.
    pub(crate) fn check(self) -> Result<(), StorageError> {
        let snapshot = self.snapshot;
        let found = self.finish()?;
        check_root(snapshot.database(), snapshot.head(), found.root)?;
        if found.keys_match { Ok(()) } else { Err(snapshot.database().damaged(KEYS_DIFFER)) }
    }
}

impl Iterator for Recount<'_> {
    type Item = Result<(StateKey, StateValue), StorageError>;

    fn next(&mut self) -> Option<Self::Item> {
        Some(self.next_encoded().transpose()?.and_then(|entry| self.snapshot.decode(&entry)))
    }
}

/// Merges accounts and holdings. After its tag, the key of a holding begins with that of its account.
fn by_account<I: Iterator<Item = Result<RawEntry, StorageError>>>(
    accounts: I,
    holdings: I,
) -> impl Iterator<Item = I::Item> {
    let (mut accounts, mut holdings) = (accounts.peekable(), holdings.peekable());
    std::iter::from_fn(move || {
        let is_due = |holding: &I::Item| match (holding, accounts.peek()) {
            (Ok((holding, _)), Some(Ok((account, _)))) => {
                holding.get(1..account.len().min(holding.len())) <= account.get(1..)
            }
            (Ok(_), Some(Err(_))) => false,
            (Err(_), _) | (_, None) => true,
        };
        holdings.next_if(is_due).or_else(|| accounts.next())
    })
}
