//! `syndic-node restore`: a backup where a chain was lost. The chain is there whole and checked, or not at all; the vote journal
//! stays as it is, and none is made.

use super::backup_records;
use super::backup_source::{self, Source};
use super::copying::{self, STORES, at};
use crate::output::say;
use crate::tasks::backup;
use crate::tasks::backup::manifest::Manifest;
use std::path::Path;
use syndic_node_core::chain::disaster_recovery::RECOVERIES;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::RunError;
use syndic_node_core::process::run_error::said;
use syndic_storage::VoteJournal;

/// Puts a backup into a data directory without chain and batches. What came later the node fetches from its peers.
///
/// # Errors
/// The backup is interrupted, changed or of another chain, there is a chain, or a disk fails.
pub fn execute(config: &Config, directory: &Path) -> Result<(), RunError> {
    execute_with(config, directory, None)
}

/// The same for a backup that may be encrypted, with the age identity file that opens it. `-` stands for standard input.
///
/// # Errors
/// As for [`execute`], or the backup can't be decrypted.
pub fn execute_with(config: &Config, directory: &Path, identity: Option<&Path>) -> Result<(), RunError> {
    let data = &config.data;
    let source = Source::of(directory, identity)?;
    let chain = syndic_node_core::keys::identity::read_chain(config)?;
    let manifest_in =
        |place: &Path| Manifest::read(place).and_then(|found| found.check(source.name, chain).map(|()| found));
    if source.packed.is_none() {
        manifest_in(directory)?;
    }
    for store in STORES {
        let place = data.join(store);
        if !copying::is_free(&place)? {
            return Err(said(format!(
                "{} already exists, and a restore never overwrites data: stop the node, move chain and batches out of \
                 {}, and run this command again",
                place.display(),
                data.display()
            )));
        }
    }
    // Beside them, so that they come to their places whole; what an interrupted attempt left has no value.
    let unfinished = backup::restoring(data);
    backup::remove(&unfinished).map_err(at(&unfinished))?;
    let parts_in = |place: &Path| -> Vec<&str> {
        let has_recoveries = place.join(RECOVERIES).exists() && !data.join(RECOVERIES).exists();
        has_recoveries.then_some(RECOVERIES).into_iter().chain(STORES).collect()
    };
    let prepare = || {
        let manifest = match &source.packed {
            Some(packed) => packed.unpack(&unfinished).and_then(|()| manifest_in(&unfinished)),
            None => copying::copy(
                directory,
                &unfinished,
                &[parts_in(directory), backup_records::parts_in(directory)].concat(),
            )
            .and_then(|()| manifest_in(directory)),
        }?;
        let advice = "use another backup, or start the node without one to fetch the chain from its peers";
        let verified =
            backup_source::verify(&unfinished, &manifest, &unfinished, |cause| source.unusable(cause, advice))?;
        if verified.lacks_indexes() && config.has_indexes() {
            return Err(said(format!(
                "{} has no indexes, and this node needs them: set `indexes = false`, or {advice}",
                source.name.display()
            )));
        }
        backup_records::restore(config, &unfinished)?;
        Ok(verified)
    };
    let manifest = prepare().inspect_err(|_| drop(backup::remove(&unfinished)))?;
    // Otherwise the next start would resume a state sync, and replace the restored chain.
    crate::sync::state_sync::abandon(config)?;
    for part in parts_in(&unfinished) {
        std::fs::rename(unfinished.join(part), data.join(part)).map_err(at(&data.join(part)))?;
    }
    copying::sync(data)?;
    backup::remove(&unfinished).map_err(at(&unfinished))?;
    say!(
        "{} now has the chain up to block {}: start the node, and it will fetch the later blocks",
        data.display(),
        manifest.height
    );
    say!("{}", manifest.history_text());
    if config.is_replica() {
        return Ok(());
    }
    if VoteJournal::is_expected(&config.journal_directory()) {
        say!("the existing vote journal is unchanged: the node keeps its vote key");
    } else if !config.observe {
        say!(
            "there is no vote journal, because backups never include it; to vote, create a new vote key before you \
             start the node:\n  syndic-node new-vote-key --config {}",
            super::file_of(config).display()
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::check_backup;
    use std::collections::BTreeSet;
    use syndic_node_core::testing::{config, found};
    use syndic_storage::{BatchStore, ChainStore, Head, last_backup};
    use syndic_types::batch::{BatchLabel, seal};
    use syndic_types::numbers::Epoch;
    use syndic_types::signature::SecretKey;

    fn names(directory: &Path) -> BTreeSet<String> {
        let entries = std::fs::read_dir(directory).unwrap();
        entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect()
    }

    /// The node of a bank with a chain, its last block, and a backup of it.
    fn backed_up(directory: &Path) -> (Config, Head, std::path::PathBuf) {
        found(directory);
        let config = config(directory);
        let genesis = syndic_node_core::keys::identity::read_genesis(&config).unwrap();
        let (store, _) = ChainStore::open(&config.data, &genesis).unwrap();
        let head = store.head();
        store.close().unwrap();
        drop((store, BatchStore::open(&config.data, genesis.chain()).unwrap()));
        let backup = directory.join("backups/today");
        crate::commands::backup::execute(&config, &backup).unwrap();
        (config, head, backup)
    }

    fn lose_chain(config: &Config) {
        STORES.iter().for_each(|store| std::fs::remove_dir_all(config.data.join(store)).unwrap());
    }

    fn check_refused(config: &Config, backup: &Path, expected: &str) {
        let before = names(&config.data);
        let error = execute(config, backup).unwrap_err().to_string();
        assert!(error.contains(expected) && error.lines().count() == 1, "{error}");
        assert_eq!(names(&config.data), before);
    }

    #[test]
    fn a_backup_without_indexes_is_restored_only_to_a_node_without_them() {
        let directory = tempfile::tempdir().unwrap();
        let (config, _, _) = backed_up(directory.path());
        let chain = syndic_node_core::keys::identity::read_chain(&config).unwrap();
        ChainStore::switch_off_indexes(&config.data, chain).unwrap();
        let backup = directory.path().join("backups/lean");
        crate::commands::backup::execute(&config, &backup).unwrap();
        assert!(Manifest::read(&backup).unwrap().history_text().contains("it has no indexes"));
        lose_chain(&config);
        check_refused(&config, &backup, "has no indexes, and this node needs them");
        let flags = [("indexes".to_owned(), "false".to_owned())];
        execute(&Config::load(config.file.as_ref().unwrap(), std::iter::empty(), &flags).unwrap(), &backup).unwrap();
    }

    #[test]
    fn a_backup_has_the_chain_and_no_key_and_gives_back_what_was_lost() {
        let directory = tempfile::tempdir().unwrap();
        let (config, head, backup) = backed_up(directory.path());
        assert!(names(&backup).iter().eq(["backup.json", "batches", "chain"]));
        assert!(names(&config.data).iter().eq(["batches", "chain", "journal", "last-backup", "vote-journal.mark"]));
        let again = crate::commands::backup::execute(&config, &backup).unwrap_err().to_string();
        assert!(again.contains("is not empty"), "{again}");
        check_refused(&config, &backup, "a restore never overwrites data");

        let (journal, content) =
            VoteJournal::open(&config.data, syndic_node_core::keys::identity::read_chain(&config).unwrap()).unwrap();
        let (vote_key, starts) = (journal.vote_key().public(), content.starts());
        journal.close().unwrap();
        lose_chain(&config);
        execute(&config, &backup).unwrap();
        assert!(names(&config.data).iter().eq(["batches", "chain", "journal", "last-backup", "vote-journal.mark"]));
        let genesis = syndic_node_core::keys::identity::read_genesis(&config).unwrap();
        assert_eq!(ChainStore::open(&config.data, &genesis).unwrap().0.head(), head);
        let (journal, content) = VoteJournal::open(&config.data, genesis.chain()).unwrap();
        assert_eq!((journal.vote_key().public(), content.starts()), (vote_key, starts + 1));
        // The backup is as it was, and serves again.
        drop(journal);
        lose_chain(&config);
        execute(&config, &backup).unwrap();
    }

    #[test]
    fn a_backup_has_the_bank_store_and_a_restore_keeps_newer_records() {
        let directory = tempfile::tempdir().unwrap();
        let (config, ..) = backed_up(directory.path());
        let store = || syndic_api::access::bank_store::store_of(&config).unwrap();
        let desks = || ["old", "new"].map(|key| store().read(|session| session.desk(key, 1)).unwrap().is_some());
        let [backup, shared] = ["whole", "chain"].map(|name| directory.path().join(name));
        store().write(|session| session.name_desk("old", 1, "Desk")).unwrap();
        crate::commands::backup::execute(&config, &backup).unwrap();
        crate::commands::backup::execute_for_chain(&config, &shared, &[]).unwrap();
        assert!(!names(&shared).contains("bank-store"));
        for has_newer in [false, true] {
            lose_chain(&config);
            std::fs::remove_dir_all(config.data.join("bank-store")).unwrap();
            if has_newer {
                store().write(|session| session.name_desk("new", 1, "Desk")).unwrap();
            }
            execute(&config, &backup).unwrap();
            assert_eq!(desks(), [true, has_newer]);
        }
        lose_chain(&config);
        std::fs::write(backup.join("bank-store/records.sqlite"), "").unwrap();
        check_refused(&config, &backup, "its bank store is missing or was changed");
    }

    #[test]
    fn no_backup_is_made_or_recorded_of_damaged_data() {
        let directory = tempfile::tempdir().unwrap();
        let (config, _, _) = backed_up(directory.path());
        assert!(last_backup(&config.data).is_some());
        std::fs::remove_file(config.data.join("last-backup")).unwrap();
        let target = directory.path().join("unrecorded");
        crate::commands::backup::execute_unrecorded(&config, &target, &[]).unwrap();
        assert_eq!(last_backup(&config.data), None);

        let genesis = syndic_node_core::keys::identity::read_genesis(&config).unwrap();
        let batches = BatchStore::open(&config.data, genesis.chain()).unwrap();
        let key = SecretKey::from_seed(&[1; 32]);
        let (chain, author) = (genesis.chain(), "AB".parse().unwrap());
        let label = BatchLabel { chain, epoch: Epoch::ZERO, author, created: genesis.created, sequence: 0 };
        let batch = seal(label, Vec::new(), &key).unwrap();
        batches.put_all(&[&batch]).unwrap();
        let before = names(&config.data.join("batches"));
        batches.close().unwrap();
        drop(batches);
        // No start reads these tables.
        for name in names(&config.data.join("batches")).difference(&before).filter(|name| name.ends_with(".sst")) {
            let path = config.data.join("batches").join(name);
            let mut bytes = std::fs::read(&path).unwrap();
            bytes[2] ^= 1;
            std::fs::write(&path, bytes).unwrap();
        }
        let target = directory.path().join("damaged");
        let error = crate::commands::backup::execute(&config, &target).unwrap_err().to_string();
        assert!(error.contains("no backup was made") && error.contains(".sst"), "{error}");
        assert!(names(&target).is_empty() && !backup::copy(&config.data).exists());
        assert_eq!(last_backup(&config.data), None);
        // A store remembers the error, for the node's health.
        let batches = BatchStore::open(&config.data, chain).unwrap();
        assert!(batches.get(&batch.digest).is_err() && batches.damage().is_some());
    }

    #[test]
    fn a_manifest_states_the_history_and_one_of_an_earlier_release_is_accepted() {
        let directory = tempfile::tempdir().unwrap();
        let (config, _, backup) = backed_up(directory.path());
        let path = backup.join("backup.json");
        let mut manifest: serde_json::Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
        assert_eq!(manifest["history"], serde_json::json!({"complete": true}));
        lose_chain(&config);
        manifest["history"] = serde_json::json!({"complete": false, "after_height": "7", "after_time": "2026-01-01"});
        std::fs::write(&path, manifest.to_string()).unwrap();
        assert!(Manifest::read(&backup).unwrap().history_text().contains("partial; it begins after block 7"));
        check_refused(&config, &backup, "its history does not match its manifest");
        manifest.as_object_mut().unwrap().remove("history");
        std::fs::write(&path, manifest.to_string()).unwrap();
        check_backup::execute(&backup, None, None).unwrap();
        execute(&config, &backup).unwrap();
    }

    #[test]
    fn an_encrypted_backup_opens_with_any_of_its_keys_and_not_when_it_was_changed() {
        use age::secrecy::ExposeSecret;
        let directory = tempfile::tempdir().unwrap();
        let (config, head, _) = backed_up(directory.path());
        let keys = [(); 3].map(|()| age::x25519::Identity::generate());
        let (backup, identity) = (directory.path().join("encrypted"), directory.path().join("key.txt"));
        crate::commands::backup::execute_for(&config, &backup, &[keys[0].to_public(), keys[1].to_public()]).unwrap();
        assert!(names(&backup).iter().eq(["backup.tar.age"]));
        lose_chain(&config);
        check_refused(&config, &backup, "add --identity FILE");
        let restore = |key: usize| {
            std::fs::write(&identity, keys[key].to_string().expose_secret()).unwrap();
            let before = names(&config.data);
            let restored = execute_with(&config, &backup, Some(&identity)).map_err(|error| error.to_string());
            restored.inspect_err(|_| assert_eq!(names(&config.data), before))
        };
        assert!(restore(2).unwrap_err().contains("not encrypted to a key in"));
        let archive = backup.join("backup.tar.age");
        let bytes = std::fs::read(&archive).unwrap();
        assert!(!bytes.windows(10).any(|text| text == b"state_root"));
        let scratch = tempfile::tempdir().unwrap();
        let check = || check_backup::execute(&archive, Some(&identity), Some(scratch.path()));
        std::fs::write(&archive, &bytes[..bytes.len() - 1]).unwrap();
        assert!(restore(1).unwrap_err().contains("cannot unpack") && check().is_err());
        for length in [0, 100, bytes.len() / 2] {
            std::fs::write(&archive, &bytes[..length]).unwrap();
            assert!(restore(1).is_err() && check().is_err(), "{length}");
        }
        std::fs::write(&archive, &bytes).unwrap();
        check().unwrap();
        assert!(names(scratch.path()).is_empty());
        restore(1).unwrap();
        let genesis = syndic_node_core::keys::identity::read_genesis(&config).unwrap();
        assert_eq!(ChainStore::open(&config.data, &genesis).unwrap().0.head(), head);
    }

    #[test]
    fn a_backup_that_was_interrupted_or_changed_or_is_of_another_chain_leaves_the_data_as_it_was() {
        let [directory, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let (config, _, backup) = backed_up(directory.path());
        let (_, _, foreign) = backed_up(other.path());
        lose_chain(&config);
        check_refused(&config, &foreign, "is a backup of chain");
        let manifest = backup.join("backup.json");
        let text = std::fs::read_to_string(&manifest).unwrap();
        std::fs::write(&manifest, text.replace("\"height\": \"0\"", "\"height\": \"1\"")).unwrap();
        check_refused(&config, &backup, "does not match its manifest");
        std::fs::write(&manifest, text.replace("\"format\": \"", "\"format\": \"0")).unwrap();
        check_refused(&config, &backup, "this release supports format");
        std::fs::write(&manifest, &text[..text.len() / 2]).unwrap();
        check_refused(&config, &backup, "was interrupted or modified");
        std::fs::remove_file(&manifest).unwrap();
        check_refused(&config, &backup, "it is not a backup, or the backup was interrupted");
        std::fs::write(&manifest, &text).unwrap();
        let files = STORES.iter().flat_map(|store| std::fs::read_dir(backup.join(store)).unwrap());
        let tables =
            files.map(|file| file.unwrap().path()).filter(|path| path.extension().is_some_and(|end| end == "sst"));
        let tables: Vec<_> = tables.collect();
        assert!(!tables.is_empty());
        for table in tables {
            let mut bytes = std::fs::read(&table).unwrap();
            bytes[2] ^= 1;
            std::fs::write(&table, &bytes).unwrap();
            check_refused(&config, &backup, "the backup cannot be used");
            assert!(check_backup::execute(&backup, None, None).is_err(), "{}", table.display());
            bytes[2] ^= 1;
            std::fs::write(&table, &bytes).unwrap();
        }
        let (batches, aside) = (backup.join("batches"), directory.path().join("aside"));
        std::fs::rename(&batches, &aside).unwrap();
        std::fs::create_dir(&batches).unwrap();
        check_refused(&config, &backup, "its batches are missing");
        std::fs::remove_dir(&batches).unwrap();
        std::fs::rename(&aside, &batches).unwrap();
        std::fs::remove_file(backup.join("chain/CURRENT")).unwrap();
        check_refused(&config, &backup, "the backup cannot be used");
        std::fs::remove_dir_all(backup.join("batches")).unwrap();
        check_refused(&config, &backup, "batches: ");
    }
}
