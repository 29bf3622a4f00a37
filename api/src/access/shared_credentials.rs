//! Credentials that work on all machines of a bank. Internal to Syndic's crates.
//!
//! - Authentication reads only the machine's own copy, and never waits for the bank store.
//! - A machine copies a credential from the store only if a linked machine vouches for it, so the database's password alone
//!   creates none.
//! - None has the role operator, which would give every replica the control of its validator.

use super::credentials::{self, Credential};
use super::revocations::Revocations;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use syndic_bank_store::{Error, Session, Store};
use syndic_service::access::caller::Role;

/// Begins the name of a setting that has a credential.
const PREFIX: &str = "credential ";
/// Their digests must fit into a note to the other machines.
const CREDENTIALS_MAX: usize = 1000;

/// The machine's copy, in the format of a credentials file.
pub fn file(data: &Path) -> PathBuf {
    data.join("shared-credentials.json")
}

fn failed(error: impl ToString) -> Error {
    Error(error.to_string())
}

fn digest(credential: &Credential) -> String {
    hex::encode(ring::digest::digest(&ring::digest::SHA256, serde_json::json!(credential).to_string().as_bytes()))
}

/// A row that cannot be read may be from a later release, and is left out.
fn stored(session: &Session) -> Result<Vec<Credential>, Error> {
    Ok(session.settings(PREFIX)?.iter().filter_map(|(_, text)| serde_json::from_str(text).ok()).collect())
}

/// Adds a credential to the store and to this machine's copy.
///
/// # Errors
/// Its role or name cannot be used, or the store or the disk fails.
pub fn create(store: &Store, data: &Path, credential: &Credential) -> Result<(), Error> {
    let name = &credential.name;
    if credential.role == Role::Operator {
        return Err(failed(
            "--all-machines cannot be used with the role operator, because a replica could then control the validator: \
             create an operator's token on each machine",
        ));
    }
    std::fs::create_dir_all(data)?;
    let revoked = Revocations::read(data)?;
    revoked.exchange(store)?;
    if revoked.has_shared_name(credential) {
        return Err(failed(format!(
            "{name} was just revoked on a machine whose clock is ahead: wait, or choose another name"
        )));
    }
    store.write(|session| {
        let valid = Vec::from_iter(stored(session)?.into_iter().filter(|other| !revoked.has(other)));
        if let Some(other) = valid.iter().find(|other| other.name == *name || other.proof == credential.proof) {
            return Err(failed(format!(
                "the bank's machines already have the credential {0}: choose another name, or run `syndic-node token \
                 revoke {0}`",
                other.name
            )));
        }
        if valid.len() >= CREDENTIALS_MAX {
            return Err(failed(format!(
                "the bank's machines share {CREDENTIALS_MAX} credentials: revoke the expired ones"
            )));
        }
        session.note_change(format!("shared credential {name}"));
        session.set(&format!("{PREFIX}{name}"), &serde_json::json!(credential).to_string())?;
        // Before the commit: a credential that no machine has would only block its name.
        let add = |all: &mut Vec<Credential>| {
            all.retain(|other| !revoked.has(other) && other.name != *name);
            all.push(credential.clone());
            Ok(())
        };
        credentials::update(&file(data), add).map_err(failed)
    })
}

/// The credential of a name that this machine may not have copied yet.
///
/// # Errors
/// The store fails.
pub fn find(store: &Store, name: &str) -> Result<Option<Credential>, Error> {
    Ok(store.read(stored)?.into_iter().find(|credential| credential.name == name))
}

/// The digests of the credentials for which this machine vouches.
pub(crate) fn vouched(data: &Path) -> Result<BTreeSet<String>, Error> {
    Ok(credentials::read(&file(data)).map_err(failed)?.iter().take(CREDENTIALS_MAX).map(digest).collect())
}

/// Copies the stored credentials for which other machines vouch, and deletes the revoked ones from both places.
pub(crate) fn copy(store: &Store, data: &Path, vouched: &BTreeSet<String>, revoked: &Revocations) -> Result<(), Error> {
    let (ended, mut new): (Vec<_>, Vec<_>) = store.read(stored)?.into_iter().partition(|each| revoked.has(each));
    let own = credentials::read(&file(data)).map_err(failed)?;
    new.retain(|each| !own.contains(each) && each.role != Role::Operator && vouched.contains(&digest(each)));
    if !new.is_empty() || own.iter().any(|each| revoked.has(each)) {
        let change = |all: &mut Vec<Credential>| {
            all.retain(|each| !revoked.has(each) && !new.contains(each));
            all.extend(new);
            Ok(())
        };
        credentials::update(&file(data), change).map_err(failed)?;
    }
    if ended.is_empty() {
        return Ok(());
    }
    store.write(|session| {
        let mut ended = stored(session)?.into_iter().filter(|each| revoked.has(each));
        ended.try_for_each(|each| session.unset(&format!("{PREFIX}{}", each.name)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::access::credentials::Proof;
    use syndic_api_schema::number::Whole;
    use syndic_service::access::caller::Scope;

    #[test]
    fn a_machine_copies_only_what_another_vouches_for_and_drops_it_when_it_is_revoked() {
        let [first, second] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let (first, second) = (first.path(), second.path());
        let store = Store::new(None, first, "AB");
        let credential = |name: &str, role| Credential {
            name: name.to_owned(),
            proof: Proof::of_token(name),
            role,
            scope: Scope::All,
            created: Whole(0),
            expires: Whole(5),
            rate_limit: None,
        };
        let [app, forged, operator] = [("app", Role::Reader), ("forged", Role::Reader), ("root", Role::Operator)]
            .map(|(name, role)| credential(name, role));
        create(&store, first, &app).unwrap();
        assert!(create(&store, second, &app).unwrap_err().0.contains("already have"));
        assert!(create(&store, first, &operator).unwrap_err().0.contains("role operator"));
        for planted in [&forged, &operator] {
            let text = serde_json::json!(planted).to_string();
            store.write(|session| session.set(&format!("{PREFIX}{}", planted.name), &text)).unwrap();
        }
        let mut digests = vouched(first).unwrap();
        digests.insert(digest(&operator));
        let revoked = Revocations::read(second).unwrap();
        let copied = || copy(&store, second, &digests, &revoked).map(|()| credentials::read(&file(second)).unwrap());
        assert_eq!(copied().unwrap(), std::slice::from_ref(&app));
        revoked.add(&app).unwrap();
        assert_eq!((copied().unwrap(), find(&store, "app").unwrap()), (Vec::new(), None));

        // Only the first machine has this one, as after a restore of the store. The second revokes its namesake.
        let lost = credential("late", Role::Reader);
        create(&store, first, &lost).unwrap();
        store.write(|session| session.unset(&format!("{PREFIX}late"))).unwrap();
        revoked.add_shared_name(&Credential { proof: Proof::of_token("another"), ..lost.clone() }).unwrap();
        revoked.exchange(&store).unwrap();
        let elsewhere = Revocations::read(first).unwrap();
        assert!(!elsewhere.has(&lost));
        elsewhere.exchange(&store).unwrap();
        assert!(elsewhere.has(&lost));
    }
}
