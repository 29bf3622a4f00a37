//! The column families of the dated keys: one for each date, which is dropped whole when that date leaves the window.
//!
//! A lookup reads only its date's family. The filters are partitioned, so they never take more memory than their cache.

use super::{Database, Family, Handle};
use crate::engine::error::StorageError;
use crate::engine::options::Reads;
use crate::engine::sorted_run::Change;
use std::collections::BTreeMap;
use std::sync::{PoisonError, RwLockReadGuard};
use syndic_types::dated_keys::KeyDate;

/// A family's name is this one, a hyphen, and its date.
pub(super) const KIND: Family = Family::plain("dated_keys", Reads::ManyMisses);

/// The families of dated keys among some column families, with their names.
pub(super) fn among(names: &[String]) -> BTreeMap<KeyDate, String> {
    let parse = |name: &String| Some((name.strip_prefix(KIND.name)?.strip_prefix('-')?.parse().ok()?, name.clone()));
    names.iter().filter_map(parse).collect()
}

impl Database {
    fn dates(&self) -> RwLockReadGuard<'_, BTreeMap<KeyDate, String>> {
        self.dates.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// The family of a date, if it has one.
    pub(crate) fn family_of_date(&self, date: KeyDate) -> Result<Option<Handle<'_>>, StorageError> {
        self.dates().get(&date).map(|name| self.open_family(name)).transpose()
    }

    /// All families of dated keys, oldest first.
    pub(crate) fn dated_families(&self) -> Result<Vec<(KeyDate, Handle<'_>)>, StorageError> {
        self.dates().iter().map(|(date, name)| Ok((*date, self.open_family(name)?))).collect()
    }

    /// Adds a file to the family of a date. Only one thread at a time may add or drop.
    pub(crate) fn add_dated(&self, date: KeyDate, changes: &[Change<'_>]) -> Result<(), StorageError> {
        let name = format!("{}-{date}", KIND.name);
        if !self.dates().contains_key(&date) {
            self.unless_failed(|db| db.create_cf(&name, &self.instance.family_options(KIND, &self.caches)))?;
            self.dates.write().unwrap_or_else(PoisonError::into_inner).insert(date, name.clone());
            self.start_compaction(&self.open_family(&name)?)?;
        }
        self.add_file_to(KIND, &self.open_family(&name)?, changes).map(|()| self.fit_caches())
    }

    /// Drops the families of the dates before one. Their files are deleted when the last reader is done.
    pub(crate) fn drop_dates_before(&self, oldest: KeyDate) -> Result<(), StorageError> {
        let mut all = self.dates.write().unwrap_or_else(PoisonError::into_inner);
        let kept = all.split_off(&oldest);
        let ended = std::mem::replace(&mut *all, kept);
        drop(all);
        ended.values().try_for_each(|name| self.unless_failed(|db| db.drop_cf(name)))
    }
}
