//! Generations: the column families of the used keys. Each holds keys that expire up to a day, and is then dropped whole.
//!
//! The first is created with the first keys of protocol 4, so earlier releases can open the chain until then.

use super::{Database, Family, Handle};
use crate::engine::error::StorageError;
use crate::engine::options::Reads;
use crate::engine::sorted_run::Change;
use std::ffi::CStr;
use std::sync::PoisonError;

/// A generation's name is this one, a hyphen, and its last day.
pub(super) const KIND: Family = Family::plain("used_keys", Reads::Misses);

pub(crate) struct Generation<'a> {
    pub(crate) last_day: u64,
    pub(crate) family: Handle<'a>,
}

/// The last days and names of the generations among some column families, oldest first.
pub(super) fn among(names: &[String]) -> Vec<(u64, String)> {
    let parse = |name: &String| Some((name.strip_prefix(KIND.name)?.strip_prefix('-')?.parse().ok()?, name.clone()));
    let mut found: Vec<_> = names.iter().filter_map(parse).collect();
    found.sort_unstable();
    found
}

impl Database {
    /// All generations, newest first.
    pub(crate) fn generations(&self) -> Result<Vec<Generation<'_>>, StorageError> {
        let all = self.generations.read().unwrap_or_else(PoisonError::into_inner);
        all.iter().rev().map(|(last_day, name)| self.generation(*last_day, name)).collect()
    }

    fn generation(&self, last_day: u64, name: &str) -> Result<Generation<'_>, StorageError> {
        let family =
            self.db.cf_handle(name).ok_or_else(|| StorageError::defect(format!("table {name} is not open")))?;
        Ok(Generation { last_day, family })
    }

    /// Adds a file to the newest generation, if that lasts through `last_day`. Otherwise it starts one that lasts `spare_days`
    /// longer. Only one thread at a time may add or drop.
    pub(crate) fn add_expiring(
        &self,
        changes: &[Change<'_>],
        last_day: u64,
        spare_days: u64,
    ) -> Result<(), StorageError> {
        let generation = match self.generations()?.into_iter().next().filter(|newest| newest.last_day >= last_day) {
            Some(newest) => newest,
            None => {
                let last_day = last_day.saturating_add(spare_days);
                let name = format!("{}-{last_day}", KIND.name);
                self.unless_failed(|db| db.create_cf(&name, &self.instance.family_options(KIND, &self.cache)))?;
                self.generations.write().unwrap_or_else(PoisonError::into_inner).push((last_day, name.clone()));
                self.generation(last_day, &name)?
            }
        };
        self.add_file_to(KIND, &generation.family, changes)
    }

    /// Drops the generations that ended before a day. Their files are deleted when the last reader is done.
    pub(crate) fn drop_generations_before(&self, today: u64) -> Result<(), StorageError> {
        let mut all = self.generations.write().unwrap_or_else(PoisonError::into_inner);
        let ended: Vec<_> = all.extract_if(.., |(last_day, _)| *last_day < today).collect();
        drop(all);
        ended.iter().try_for_each(|(_, name)| self.unless_failed(|db| db.drop_cf(name)))
    }

    /// The sum of a RocksDB property over all generations.
    pub(super) fn of_generations(&self, property: &CStr) -> u64 {
        let all = self.generations().unwrap_or_default();
        all.iter().filter_map(|each| self.db.property_int_value_cf(&each.family, property).ok().flatten()).sum()
    }
}
