//! What the machines of a bank tell each other over their own links, so that none relies on the database alone.

use super::machines::{is_registered, neighbours};
use crate::access::shared_credentials;
use crate::context::Api;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::sync::Arc;
use syndic_bank_store::{Claim, Error};
use syndic_network::Topic;

/// A note, in JSON. Fields of later releases are ignored.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Note {
    store: Option<Claim>,
    /// The digests of the machine's shared credentials.
    credentials: BTreeSet<String>,
}

/// Leaves this machine's note at its neighbours.
pub(super) fn tell(api: &Api, is_store_in_use: bool) -> Result<(), Error> {
    // A damaged file is reported where it is used.
    let credentials = shared_credentials::vouched(&api.shared.data).unwrap_or_default();
    let note = Note { store: api.bank_store.claim(is_store_in_use)?, credentials };
    let bytes = Arc::from(serde_json::to_vec(&note)?);
    for (key, _) in neighbours(api) {
        api.shared.network.set_note(&key, Topic::BankStore, &bytes);
    }
    Ok(())
}

/// Gives the neighbours' claims to the store, and returns the digests of the credentials for which they vouch.
pub(super) fn listen(api: &Api) -> Result<BTreeSet<String>, Error> {
    let (store, replicas) = (&api.bank_store, api.shared.board.machines().replicas);
    let (mut claims, mut vouched) = (Vec::new(), BTreeSet::new());
    for (key, _) in neighbours(api) {
        let bytes = api.shared.network.note_from(&key, Topic::BankStore);
        let Some(note) = bytes.and_then(|bytes| serde_json::from_slice::<Note>(&bytes).ok()) else { continue };
        // A replica may be an auditor's. One that has registered in the store has the database's password.
        let is_replica = replicas.iter().any(|replica| replica.key == key);
        if !is_replica || store.read(|session| is_registered(session, &key.to_string())).unwrap_or(false) {
            claims.extend(note.store);
            vouched.extend(note.credentials);
        }
    }
    store.hear(claims).map(|()| vouched)
}
