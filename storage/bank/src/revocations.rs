//! Revoked API credentials.

use crate::session::{Error, values};
use crate::store::Store;
use std::collections::BTreeSet;

impl Store {
    /// Adds a machine's revocations, each a proof and a time, and returns those that the machine lacks.
    pub fn exchange_revocations(&self, own: &BTreeSet<(String, u64)>) -> Result<Vec<(String, u64)>, Error> {
        let stored = self.read(|session| {
            session.all("SELECT * FROM revocations", values![], |row| Ok((row.text()?, row.number()?)))
        })?;
        let stored = BTreeSet::from_iter(stored);
        let new = Vec::from_iter(own.difference(&stored).map(|(proof, time)| values![proof, *time]));
        if !new.is_empty() {
            self.write(|session| session.insert("revocations", &new, "DO NOTHING"))?;
        }
        Ok(stored.difference(own).cloned().collect())
    }
}
