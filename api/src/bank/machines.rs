//! Whether all machines of the bank use one store.
//!
//! Each machine registers its key in a shared store, and reports a connected machine that has not.

use crate::access::real_time;
use crate::context::Api;
use syndic_bank_store::{Error, Session, Store};
use syndic_types::signature::PublicKey;

/// Why the lists of a bank with several machines and no shared database are partial.
pub const NOT_SHARED: &str = "the bank has several machines, and each has only the records that it received: set \
    `bank_database` to the same PostgreSQL database on all of them";

/// The setting with the last report: a time and a key.
const STRAY: &str = "stray machine";
/// How long a report counts, in milliseconds. It outlasts a restart of either machine.
const REPORT_LIFETIME: u64 = 600_000;

pub(super) fn is_registered(session: &Session, key: &str) -> Result<bool, Error> {
    Ok(!session.setting(&format!("machine {key}"))?.is_empty())
}

/// The bank's other machines that this one knows, and whether each is connected.
pub(super) fn neighbours(api: &Api) -> Vec<(PublicKey, bool)> {
    let machines = api.shared.board.machines();
    let links = machines.upstreams.iter().chain(&machines.replicas).chain(&machines.partner);
    let mut all = Vec::from_iter(links.map(|link| (link.key, link.is_connected)));
    if api.access.gateways.is_some() {
        all.extend(api.shared.network.peers().iter().map(|peer| (peer.key, peer.connected)));
    }
    all.retain(|(key, _)| !api.access.bank_store.outsiders.contains(key));
    all
}

/// The key by which the others know this machine. A member's node key can change while it runs.
pub(super) fn own_key(api: &Api) -> Option<PublicKey> {
    let shared = &api.shared;
    api.access.bank_store.machine_key.get().copied().or_else(|| shared.members.node_key_of(&shared.institution))
}

pub(super) fn announce(api: &Api) -> Result<(), Error> {
    let (store, shared) = (&api.bank_store, &api.shared);
    if Store::found_in(&shared.data).is_some() {
        return Ok(());
    }
    let is_new = |key: PublicKey| store.read(|session| is_registered(session, &key.to_string())).map(|known| !known);
    if let Some(key) = own_key(api)
        && is_new(key)?
    {
        store.write(|session| session.set(&format!("machine {key}"), "registered"))?;
    }
    for (key, is_connected) in neighbours(api) {
        if is_connected && is_new(key)? {
            return store.write(|session| session.set(STRAY, &format!("{} {key}", real_time().get())));
        }
    }
    Ok(())
}

/// Names a machine of the bank whose records a shared store lacks, and the remedy.
///
/// # Errors
/// The store fails.
pub fn stray_machine(session: &Session) -> Result<Option<String>, Error> {
    let report = session.setting(STRAY)?;
    let Some((time, key)) = report.split_once(' ') else { return Ok(None) };
    let is_recent = time.parse().is_ok_and(|time: u64| real_time().get().saturating_sub(time) < REPORT_LIFETIME);
    Ok((is_recent && !is_registered(session, key)?).then(|| {
        format!("the machine {key} has not joined the bank's database: set `bank_database` there, or list it in `bank_outsiders`")
    }))
}

impl Api {
    /// Why this node's store may lack records that the bank has received.
    pub(crate) fn unshared_records(&self) -> Result<Option<String>, Error> {
        if let Some(doubt) = self.bank_store.doubt()? {
            Ok(Some(doubt))
        } else if !self.bank_store.is_shared() {
            Ok((!neighbours(self).is_empty()).then(|| NOT_SHARED.to_owned()))
        } else if Store::found_in(&self.shared.data).is_some() {
            Ok(Some("this machine is still moving its records to the database".to_owned()))
        } else {
            self.bank_store.read(stray_machine)
        }
    }
}
