//! The bank's retention period: the longest that any of its machines is set to.
//!
//! Each machine keeps its setting in the shared store. That of a retired machine lapses.

use super::machines::{is_registered, neighbours, own_key};
use crate::access::bank_store::Retention;
use crate::access::real_time;
use crate::context::Api;
use std::collections::BTreeMap;
use syndic_bank_store::{Error, Session};
use syndic_types::calendar::DAY;

/// Followed by a machine's key. The value is the period, whether it is confirmed, and the time of writing.
const PREFIX: &str = "retention ";
/// How long a setting counts after its machine last wrote it, which a running machine does daily.
const LIFETIME: u64 = 30 * DAY;

/// Each machine's setting, and when it was written.
fn stored(session: &Session) -> Result<BTreeMap<String, (Retention, u64)>, Error> {
    let read = |(key, text): (String, String)| {
        let (period, is_confirmed, written) = serde_json::from_str(&text)?;
        Ok((key, (Retention { period, is_confirmed }, written)))
    };
    session.settings(PREFIX)?.into_iter().map(read).collect()
}

fn in_force(session: &Session, now: u64) -> Result<Vec<(String, Retention)>, Error> {
    let current = stored(session)?.into_iter().filter(|(_, (_, written))| now.saturating_sub(*written) < LIFETIME);
    Ok(current.map(|(key, (retention, _))| (key, retention)).collect())
}

pub(super) fn announce(api: &Api) -> Result<(), Error> {
    let (store, own, now) = (&api.bank_store, api.access.bank_store.retention, real_time().get());
    let Some(key) = own_key(api) else { return Ok(()) };
    let last = store.read(stored)?.remove(&key.to_string());
    if last.is_some_and(|(retention, written)| retention == own && written.abs_diff(now) < DAY) {
        return Ok(());
    }
    let text = serde_json::json!([own.period, own.is_confirmed, now]).to_string();
    store.write(|session| session.set(&format!("{PREFIX}{key}"), &text))
}

/// Names a machine whose `bank_retention` is longer than a given one.
///
/// # Errors
/// The store fails.
pub fn retention_disagreement(session: &Session, own: Retention) -> Result<Option<String>, Error> {
    let all = in_force(session, real_time().get())?;
    let longer = all.into_iter().filter(|(_, other)| other.period > own.period).max_by_key(|(_, other)| *other);
    Ok(longer.map(|(key, other)| {
        format!(
            "the machine {key} has a longer `bank_retention`, of {} days, which applies to the whole bank: give all \
             machines the same value, and restart them; the value of a removed machine lapses after 30 days",
            other.period.div_ceil(DAY)
        )
    }))
}

impl Api {
    /// The bank's retention.
    pub(crate) fn retention(&self) -> Result<Retention, Error> {
        let own = self.access.bank_store.retention;
        if !self.bank_store.is_shared() {
            return Ok(own);
        }
        // By the chain's time, so that one machine's wrong clock ends no other machine's setting.
        let now = self.shared.store.head().timestamp.min(real_time()).get();
        let all = self.bank_store.read(|session| in_force(session, now))?;
        Ok(all.into_iter().map(|(_, retention)| retention).fold(own, Retention::max))
    }

    /// The age at which this machine deletes tills' records. None also while a machine that uses the store has not stated its
    /// setting, as those of release 0.4.0 do not.
    pub(super) fn deletes_after(&self) -> Result<Option<u64>, Error> {
        if self.bank_store.is_shared() {
            let stated = self.bank_store.read(stored)?;
            for (key, _) in neighbours(self) {
                let key = key.to_string();
                if !stated.contains_key(&key) && self.bank_store.read(|session| is_registered(session, &key))? {
                    return Ok(None);
                }
            }
        }
        Ok(self.retention()?.deletes_after())
    }
}
