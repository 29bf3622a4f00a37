//! Repositories in directories. `scripts/lib/soak-backups` has one in object storage.

use super::*;
use crate::commands::{check_backup, restore};
use age::secrecy::ExposeSecret;
use age::x25519::{Identity, Recipient};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use syndic_node_core::config::Config;
use syndic_node_core::testing::{config, found};
use syndic_storage::{BatchStore, ChainStore, last_backup};
use syndic_types::batch::{BatchLabel, seal};
use syndic_types::genesis::Genesis;
use syndic_types::hash::Digest;
use syndic_types::numbers::Epoch;
use syndic_types::signature::SecretKey;

struct Bank {
    directory: tempfile::TempDir,
    config: Config,
    genesis: Genesis,
    repository: PathBuf,
}

fn files(directory: &Path) -> BTreeSet<PathBuf> {
    std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()).collect()
}

fn is_table_of_batches(file: &Listed) -> bool {
    file.path.starts_with("batches/") && file.path.ends_with(".sst")
}

fn change(path: &Path, at: impl Fn(usize) -> usize) {
    let mut bytes = std::fs::read(path).unwrap();
    let at = at(bytes.len());
    bytes[at] ^= 1;
    std::fs::write(path, bytes).unwrap();
}

impl Bank {
    fn new() -> Self {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let (config, repository) = (config(directory.path()), directory.path().join("repository"));
        let genesis = syndic_node_core::keys::identity::read_genesis(&config).unwrap();
        ChainStore::open(&config.data, &genesis).unwrap().0.close().unwrap();
        Self { directory, config, genesis, repository }
    }

    fn batches(&self) -> BatchStore {
        BatchStore::open(&self.config.data, self.genesis.chain()).unwrap()
    }

    /// Each batch gets table files of its own.
    fn add_batch(&self, sequence: u64) -> Digest {
        let (chain, author, created) = (self.genesis.chain(), "AB".parse().unwrap(), self.genesis.created);
        let label =
            BatchLabel { chain, epoch: Epoch::ZERO, author, created: created.saturating_add(sequence), sequence };
        let (batch, batches) = (seal(label, Vec::new(), &SecretKey::from_seed(&[1; 32])).unwrap(), self.batches());
        batches.put_all(&[&batch]).and_then(|()| batches.close()).unwrap();
        batch.digest
    }

    /// Returns the path of the new list.
    fn back_up(&self, recipients: &[Recipient]) -> Result<PathBuf, String> {
        execute(&self.config, &self.repository, recipients, true).map_err(|error| error.to_string())?;
        Ok(files(&self.repository.join(LISTS)).pop_last().unwrap())
    }

    fn restore(&self, backup: &Path, key: Option<&Identity>) -> Result<(), String> {
        let (data, identity) = (&self.config.data, self.directory.path().join("key.txt"));
        key.inspect(|key| std::fs::write(&identity, key.to_string().expose_secret()).unwrap());
        ["chain", "batches"].iter().for_each(|store| drop(std::fs::remove_dir_all(data.join(store))));
        let (before, identity) = (files(data), key.map(|_| identity.as_path()));
        let checked = check_backup::execute(backup, identity, Some(self.directory.path()));
        let restored = restore::execute_with(&self.config, backup, identity).map_err(|error| error.to_string());
        assert_eq!(checked.is_ok(), restored.is_ok(), "{restored:?}");
        restored.inspect_err(|_| assert_eq!(files(data), before))
    }

    fn listed(&self, list: &Path) -> Vec<Listed> {
        List::read(&Place::of(&self.repository), list.file_name().unwrap().to_str().unwrap()).unwrap().files
    }

    fn part(&self, file: &Listed) -> PathBuf {
        self.repository.join(PARTS).join(&file.part)
    }
}

#[test]
fn backups_share_their_tables_and_each_restores_whole_after_the_others_are_deleted() {
    let bank = Bank::new();
    let store = || syndic_api::access::bank_store::store_of(&bank.config).unwrap();
    store().write(|session| session.name_desk("old", 1, "Desk")).unwrap();
    let (one, first) = (bank.add_batch(1), bank.back_up(&[]).unwrap());
    let table = bank.listed(&first).into_iter().find(is_table_of_batches).unwrap();
    let written = || bank.part(&table).metadata().unwrap().modified().unwrap();
    let (before, two, second) = (written(), bank.add_batch(2), bank.back_up(&[]).unwrap());
    assert!(bank.listed(&second).iter().any(|file| file.part == table.part) && written() == before);
    assert!(last_backup(&bank.config.data).is_some() && files(&bank.repository.join(LOCKS)).is_empty());

    let has = || [one, two].map(|batch| bank.batches().contains(&batch).unwrap());
    bank.restore(&first, None).unwrap();
    assert_eq!(has(), [true, false]);
    std::fs::remove_file(&first).unwrap();
    std::fs::write(bank.part(&table).with_extension("partial"), "left by a killed backup").unwrap();
    let third = bank.back_up(&[]).unwrap();
    let needed = [&second, &third].into_iter().flat_map(|list| bank.listed(list)).map(|file| bank.part(&file));
    assert_eq!(files(&bank.repository.join(PARTS)), needed.collect());
    std::fs::remove_dir_all(bank.config.data.join("bank-store")).unwrap();
    bank.restore(&second, None).unwrap();
    assert!(has() == [true, true] && store().read(|session| session.desk("old", 1)).unwrap().is_some());
    bank.restore(&bank.repository, None).unwrap();
    assert_eq!(has(), [true, false], "the newest backup is the default");
    assert!(bank.restore(&first, None).unwrap_err().contains("does not exist"));
}

#[test]
fn a_repository_takes_no_backup_of_another_chain() {
    let (bank, other) = (Bank::new(), Bank::new());
    assert_ne!(bank.genesis.chain(), other.genesis.chain());
    [&bank, &other].iter().for_each(|bank| _ = bank.add_batch(1));
    bank.back_up(&[]).unwrap();
    let refusal = Bank { repository: bank.repository.clone(), ..other }.back_up(&[]).unwrap_err();
    assert!(refusal.contains(&format!("has backups of chain {}", bank.genesis.chain())), "{refusal}");
}

#[test]
fn a_damaged_or_missing_part_is_named_and_the_next_backup_replaces_it() {
    let key = Identity::generate();
    for recipients in [vec![], vec![key.to_public()]] {
        let bank = Bank::new();
        bank.add_batch(1);
        let list = bank.back_up(&recipients).unwrap();
        let table = bank.listed(&list).into_iter().find(is_table_of_batches).unwrap();
        let check = || {
            let identity = bank.directory.path().join("key.txt");
            std::fs::write(&identity, key.to_string().expose_secret()).unwrap();
            check_backup::execute(&list, Some(&identity), Some(bank.directory.path()))
                .map_err(|error| error.to_string())
        };
        change(&bank.part(&table), |length| length - 1);
        let damaged = check().unwrap_err();
        assert!(damaged.contains(&table.part) && damaged.contains("is damaged"), "{damaged}");
        std::fs::remove_file(bank.part(&table)).unwrap();
        let missing = check().unwrap_err();
        assert!(missing.contains(&table.part) && missing.contains("is missing"), "{missing}");
        bank.back_up(&recipients).unwrap();
        check().unwrap();
        let bytes = std::fs::read(bank.part(&table)).unwrap();
        std::fs::write(bank.part(&table), &bytes[..bytes.len() - 1]).unwrap();
        bank.back_up(&recipients).unwrap();
        check().unwrap();
        let (text, mut outside) = (std::fs::read_to_string(&list).unwrap(), bank.listed(&list));
        outside[0].path.insert_str(0, "../");
        std::fs::write(&list, serde_json::to_vec(&List::of(bank.genesis.chain().to_string(), outside)).unwrap())
            .unwrap();
        assert!(check().unwrap_err().contains("is no file of a backup"));
        std::fs::write(&list, text.replace(&table.hash, &"0".repeat(64))).unwrap();
        assert!(check().unwrap_err().contains(".json is damaged"));
        // An unreadable list may need any part.
        std::fs::write(&list, &text[..text.len() / 2]).unwrap();
        bank.back_up(&recipients).unwrap();
        std::fs::write(&list, text).unwrap();
        check().unwrap();
    }
}

#[test]
fn an_encrypted_backup_opens_with_its_own_keys_only() {
    let (bank, [old, new]) = (Bank::new(), [(); 2].map(|()| Identity::generate()));
    let batch = bank.add_batch(1);
    let [first, second] = [&old, &new].map(|key| bank.back_up(&[key.to_public()]).unwrap());
    let is_encrypted = |part: PathBuf| std::fs::read(part).unwrap().starts_with(b"age-encryption.org/");
    assert!(files(&bank.repository.join(PARTS)).into_iter().all(is_encrypted));
    assert!(bank.restore(&second, None).unwrap_err().contains("add --identity FILE"));
    assert!(bank.restore(&second, Some(&old)).unwrap_err().contains("not encrypted to a key"));
    for (backup, key) in [(&first, &old), (&second, &new)] {
        bank.restore(backup, Some(key)).unwrap();
        assert!(bank.batches().contains(&batch).unwrap());
    }
}

#[test]
fn no_backup_is_made_of_a_damaged_new_table_or_beside_that_of_another_node() {
    let bank = Bank::new();
    bank.add_batch(1);
    let first = bank.back_up(&[]).unwrap();
    let (lock, batches) = (bank.repository.join(LOCKS).join("other"), bank.config.data.join("batches"));
    std::fs::write(&lock, "").unwrap();
    assert!(bank.back_up(&[]).unwrap_err().contains("delete locks/other"));
    std::fs::remove_file(&lock).unwrap();
    let before = files(&batches);
    bank.add_batch(2);
    let is_new_table = |path: &PathBuf| !before.contains(path) && path.extension().is_some_and(|end| end == "sst");
    let table = files(&batches).into_iter().find(is_new_table).unwrap();
    change(&table, |_| 2);
    let said = bank.back_up(&[]).unwrap_err();
    assert!(
        said.contains("no backup was made") && said.contains(table.file_name().unwrap().to_str().unwrap()),
        "{said}"
    );
    assert!(files(&bank.repository.join(LISTS)) == [first].into() && files(&bank.repository.join(LOCKS)).is_empty());
}
