//! The bank's own records in a backup: the embedded store, and request files that no start has migrated yet.

use super::copying::{self, at};
use super::move_records::progress;
use std::path::Path;
use syndic_api::access::bank_store::embedded_store_of;
use syndic_api::bank::{FILES, import_files};
use syndic_bank_store::{DIRECTORY, Store};
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::{RunError, said};

/// The directories with records that a backup has.
pub(super) fn parts_in(backup: &Path) -> Vec<&'static str> {
    [DIRECTORY, FILES].into_iter().filter(|name| backup.join(name).exists()).collect()
}

/// Copies the records into a backup, and returns the store's hash.
pub(super) fn add(config: &Config, backup: &Path) -> Result<Option<String>, RunError> {
    if !config.setting("bank_database").is_empty() {
        eprintln!("the bank's records are in PostgreSQL, which needs a backup of its own");
    }
    if config.data.join(FILES).exists() {
        copying::copy(&config.data, backup, &[FILES])?;
    }
    let Some(store) = Store::found_in(&config.data) else { return Ok(None) };
    eprintln!("copying the bank store, which has customers' personal data; for another member, use --chain-only");
    let digest = store.verify().and_then(|()| store.copy_to(backup)).and_then(|()| Store::digest_in(backup));
    digest.map(Some).map_err(|error| said(format!("no backup was made: {error}; run `syndic-node doctor`")))
}

/// Takes over the records of an unpacked backup. Newer records in the data directory stay.
pub(super) fn restore(config: &Config, backup: &Path) -> Result<(), RunError> {
    let own = embedded_store_of(config)?;
    let failed = |error| {
        said(format!("{error}; move {} aside, and run this command again", config.data.join(DIRECTORY).display()))
    };
    if let Some(saved) = Store::found_in(backup) {
        if let Err(error) =
            saved.read(|session| Ok(own.check_owner(session))).map_err(|error: syndic_bank_store::Error| said(error))?
        {
            eprintln!("warning: only the chain is restored: {error}");
            return Ok(());
        }
        if copying::is_free(&config.data.join(DIRECTORY))? {
            std::fs::rename(backup.join(DIRECTORY), config.data.join(DIRECTORY)).map_err(at(&config.data))?;
        } else {
            own.merge(&saved, &mut progress()).map_err(failed)?;
        }
        eprintln!("restored the bank store; later pay-outs will appear in the console's work list");
    }
    import_files(&own, backup, false).map(drop).map_err(failed)
}
