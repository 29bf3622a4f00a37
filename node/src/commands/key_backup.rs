//! `syndic-node backup-keys` and `restore-keys`: the keys and the configuration in one tar archive, encrypted with age.
//!
//! - The archive has only files that are named here or in the configuration, so never the vote journal, which holds the vote key.
//! - A restore replaces no file, and writes nothing unless it can write everything.

use super::copying::at;
use super::encrypted_backup::{Key, identities, read_entries};
use super::init::network_file::{Knowledge, Learnt};
use crate::output::say;
use crate::sync::backfill::former;
use age::secrecy::SecretString;
use age::x25519::Recipient;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{BufReader, Read, Write};
use std::os::unix::fs::{OpenOptionsExt, PermissionsExt};
use std::path::{Component, Path, PathBuf};
use syndic_api::access::bank_store::database_files;
use syndic_api_schema::number::Whole;
use syndic_node_core::config::{Config, Source};
use syndic_node_core::keys::identity::Identity;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::{ChainStore, VoteJournal};
use syndic_types::numbers::Timestamp;

const FORMAT: &str = "syndic key backup 1";
const MANIFEST: &str = "key-backup.json";
/// Holds the files from outside the node's directory, under their absolute paths.
const OUTSIDE: &str = "outside";
const PASSPHRASE_FILE: &str = "SYNDIC_PASSPHRASE_FILE";
/// Guessing a passphrase takes 2 to this power KiB of memory.
const WORK_FACTOR: u8 = 18;
/// The settings that name a file. The PIN of a wrapping key must stay apart from the keys that it protects.
const FILE_SETTINGS: [&str; 7] =
    ["link_key", "bank_database_password", "sealing_passphrase", "gateway_token", "gateway_ca", "oidc_ca", "oidc_keys"];
/// The files that commands create in the node's directory.
const USUAL_FILES: [&str; 3] = ["institution.json", "standby.json", "operator.key"];

#[derive(Serialize, Deserialize)]
struct Manifest {
    format: String,
    /// The name of the configuration file.
    configuration: PathBuf,
    learnt: Learnt,
    /// The time after which the node had every block.
    history_after: Option<Whole>,
}

/// A file's mode and content, by its path in the archive.
type Files = BTreeMap<PathBuf, (u32, Vec<u8>)>;

/// Writes the archive, encrypted to the recipients, or without any with a passphrase.
///
/// # Errors
/// A file cannot be read, or the archive exists or cannot be written.
pub fn back_up(config: &Config, out: &Path, recipients: &[Recipient]) -> Result<(), RunError> {
    if out.exists() {
        return Err(said(format!("{} exists: choose a new name, such as one with the date", out.display())));
    }
    let file = config.file.as_deref().ok_or_else(|| said("the configuration has no file"))?;
    let knowledge = Knowledge::of(config, &Identity::read(config)?)?;
    let mut files = gather(config, file)?;
    let names = Vec::from_iter(files.keys().map(|name| name.display().to_string())).join(", ");
    let manifest = Manifest {
        format: FORMAT.to_owned(),
        configuration: file.file_name().unwrap_or_default().into(),
        learnt: knowledge.learnt(),
        history_after: former::read(&config.data, knowledge.chain).map(|after| Whole(after.get())),
    };
    files.insert(MANIFEST.into(), (0o600, serde_json::to_vec_pretty(&manifest).map_err(said)?));
    write_file(out, 0o600, &encrypted(&files, recipients)?)?;
    say!("created {} with {names}", out.display());
    if !files.contains_key(Path::new("operator.key")) {
        say!(
            "it has no operator key, because there is no operator.key beside {}: back that up separately",
            file.display()
        );
    }
    say!("it has no vote key: after a lost disk, `syndic-node new-vote-key` creates one");
    let overridden =
        config.effective.iter().filter(|(.., source)| matches!(source, Source::Environment | Source::Flag));
    overridden
        .for_each(|(key, ..)| eprintln!("warning: the backup lacks `{key}`, which is set outside {}", file.display()));
    if !config.setting("key_wrap").is_empty() {
        eprintln!("warning: the keys are wrapped, so back up the wrapping key and its PIN too");
    }
    say!("keep it on another machine, and repeat this after a change of keys or settings");
    Ok(())
}

fn gather(config: &Config, file: &Path) -> Result<Files, RunError> {
    let file = std::path::absolute(file).map_err(at(file))?;
    let (directory, access) = (file.parent().unwrap_or(Path::new("/")), &config.access);
    let mut paths = BTreeSet::from([file.clone(), config.genesis.clone(), config.node_key.clone()]);
    paths.extend(FILE_SETTINGS.iter().filter_map(|key| config.setting_path(key)));
    let sealing_keys = config.setting("sealing_keys").split(',').map(str::trim).filter(|name| !name.is_empty());
    paths.extend(sealing_keys.map(str::to_owned).chain(database_files(config)?).map(|name| directory.join(name)));
    let certificates = [&access.certificate].into_iter().chain(access.public.iter().map(|public| &public.certificate));
    let optional = certificates
        .flat_map(|files| [files.chain.clone(), files.key.clone()])
        .chain(["ca.pem", "ca.key"].map(|name| access.certificate.chain.with_file_name(name)))
        .chain(access.client_ca.clone())
        .chain([access.credentials.clone()])
        .chain(USUAL_FILES.map(|name| directory.join(name)));
    paths.extend(optional.filter(|path| path.exists()));
    let mut files = Files::new();
    for path in paths {
        let whole = std::path::absolute(&path).map_err(at(&path))?;
        let name = match whole.strip_prefix(directory).ok().filter(|name| is_restorable(name)) {
            Some(name) => name.to_owned(),
            None => Path::new(OUTSIDE).join(whole.canonicalize().map_err(at(&path))?.strip_prefix("/").map_err(said)?),
        };
        let mode = std::fs::metadata(&path).map_err(at(&path))?.permissions().mode();
        files.insert(name, (mode & 0o644, std::fs::read(&path).map_err(at(&path))?));
    }
    Ok(files)
}

/// Whether a path stays inside the node's directory.
fn is_restorable(name: &Path) -> bool {
    name.components().all(|part| matches!(part, Component::Normal(_)))
}

fn encrypted(files: &Files, recipients: &[Recipient]) -> Result<Vec<u8>, RunError> {
    let encryptor = if recipients.is_empty() {
        let mut recipient = age::scrypt::Recipient::new(passphrase(true)?);
        recipient.set_work_factor(WORK_FACTOR);
        age::Encryptor::with_recipients(std::iter::once(&recipient as _))
    } else {
        age::Encryptor::with_recipients(recipients.iter().map(|each| each as _))
    };
    let mut archive = tar::Builder::new(encryptor.map_err(said)?.wrap_output(Vec::new()).map_err(said)?);
    for (name, (mode, content)) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        header.set_mode(*mode);
        archive.append_data(&mut header, name, content.as_slice()).map_err(at(name))?;
    }
    archive.into_inner().and_then(|writer| writer.finish()).map_err(said)
}

fn passphrase(is_new: bool) -> Result<SecretString, RunError> {
    let prompt = |text: &str| {
        rpassword::prompt_password(text).map_err(|error| {
            said(format!("cannot ask for the passphrase ({error}): name a file with it in {PASSPHRASE_FILE}"))
        })
    };
    let text = match std::env::var_os(PASSPHRASE_FILE).map(PathBuf::from) {
        Some(path) => std::fs::read_to_string(&path).map_err(at(&path))?.trim_end_matches(['\r', '\n']).to_owned(),
        None => {
            let typed = prompt("Passphrase of the key backup: ")?;
            if is_new && prompt("The same passphrase again: ")? != typed {
                return Err(said("the passphrases differ; no file was written"));
            }
            typed
        }
    };
    if text.is_empty() { Err(said("the passphrase is empty; no file was written")) } else { Ok(text.into()) }
}

fn write_file(path: &Path, mode: u32, content: &[u8]) -> Result<(), RunError> {
    let mut file = File::options().write(true).create_new(true).mode(mode).open(path).map_err(at(path))?;
    file.write_all(content)
        .and_then(|()| file.sync_all())
        .inspect_err(|_| drop(std::fs::remove_file(path)))
        .map_err(at(path))
}

/// Writes the files of an archive into a node's directory.
///
/// # Errors
/// The archive cannot be decrypted or is no key backup, or the directory has a different file of the same name.
pub fn restore(archive: &Path, identity: Option<&Path>, directory: &Path) -> Result<(), RunError> {
    let refused =
        |reason: &dyn std::fmt::Display| said(format!("{}: {reason}; nothing was restored", archive.display()));
    let mut files = decrypted(archive, identity).map_err(|error| refused(&error))?;
    let manifest =
        files.remove(Path::new(MANIFEST)).and_then(|(_, text)| serde_json::from_slice::<Manifest>(&text).ok());
    let manifest = manifest.filter(|manifest| manifest.format == FORMAT).ok_or_else(|| refused(&NO_KEY_BACKUP))?;
    let knowledge = Knowledge::parse(&manifest.learnt).map_err(|error| refused(&error))?;
    let text = files.get(&manifest.configuration).ok_or_else(|| refused(&NO_KEY_BACKUP))?;
    let config = Config::parse(&directory.join(&manifest.configuration), &String::from_utf8_lossy(&text.1));
    let config = config.map_err(|error| refused(&error))?;
    let mut missing = Vec::new();
    for (name, (mode, content)) in &files {
        let path = directory.join(name);
        if ["journal", "vote-journal.mark"].iter().any(|part| path.starts_with(config.journal_directory().join(part))) {
            return Err(refused(&"it holds a vote journal, which must never be restored"));
        } else if !path.exists() {
            missing.push((path, *mode, content));
        } else if std::fs::read(&path).map_err(at(&path))? != *content {
            return Err(refused(&format!(
                "{} differs from the backup: move it aside, or choose another --dir",
                path.display()
            )));
        }
    }
    for (path, mode, content) in &missing {
        path.parent().map_or(Ok(()), std::fs::create_dir_all).map_err(at(path))?;
        write_file(path, mode & 0o644, content)?;
    }
    say!(
        "restored {} of the {} files of {} in {}",
        missing.len(),
        files.len(),
        config.institution,
        directory.display()
    );
    for name in files.keys() {
        if let Ok(place) = name.strip_prefix(OUTSIDE) {
            say!("the configuration expects {} at /{}: move it there", directory.join(name).display(), place.display());
        }
    }
    // The environment may name another data directory.
    let config = super::load(&directory.join(&manifest.configuration), &[])?;
    if !config.node_key.exists() {
        eprintln!("warning: the configuration expects the node key at {}", config.node_key.display());
    }
    if ChainStore::is_there(&config.data)? || VoteJournal::is_expected(&config.journal_directory()) {
        return Ok(());
    }
    knowledge.install(&config.data)?;
    manifest.history_after.inspect(|after| former::write(&config.data, knowledge.chain, Timestamp::new(after.0)));
    if files.contains_key(Path::new("credentials.json")) {
        say!("tokens that were revoked after the backup work again: check `syndic-node token list`");
    }
    if !config.observe && !config.is_replica() {
        say!(
            "if the old machine is off for good, create a vote key with `syndic-node new-vote-key --config {}`",
            super::file_of(&config).display()
        );
    }
    Ok(())
}

const NO_KEY_BACKUP: &str =
    "it is not a key backup of this release; for a backup of the chain, use `syndic-node restore`";

fn decrypted(archive: &Path, identity: Option<&Path>) -> Result<Files, RunError> {
    let opened = age::Decryptor::new_buffered(BufReader::new(File::open(archive).map_err(said)?));
    let opened = opened.map_err(|error| said(format!("it is empty, damaged or not an age file ({error})")))?;
    let keys: Vec<Key> = match (opened.is_scrypt(), identity) {
        (true, _) => {
            let mut key = age::scrypt::Identity::new(passphrase(false)?);
            key.set_max_work_factor(WORK_FACTOR + 2);
            vec![Box::new(key)]
        }
        (false, Some(identity)) => identities(identity)?,
        (false, None) => return Err(said("it is encrypted to an age key: name that key's file with --identity")),
    };
    let plain = opened.decrypt(keys.iter().map(|each| each.as_ref() as _));
    let plain = plain.map_err(|error| said(format!("the passphrase or the identity does not open it ({error})")))?;
    let mut files = Files::new();
    let read = read_entries(plain, |entry| {
        let (name, mode, mut content) = (entry.path()?.into_owned(), entry.header().mode()?, Vec::new());
        // A backup of the chain has directories, and is too large for memory.
        if !is_restorable(&name) || !entry.header().entry_type().is_file() {
            return Ok(false);
        }
        entry.read_to_end(&mut content)?;
        Ok(files.insert(name, (mode, content)).is_none())
    });
    read.map_err(|error| said(format!("it is damaged ({error}), or {NO_KEY_BACKUP}")))?;
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::configure;
    use age::secrecy::ExposeSecret;
    use syndic_node_core::testing::{config, found};

    #[test]
    fn a_restore_brings_back_keys_and_settings_but_no_vote_journal_and_replaces_nothing() {
        let directory = tempfile::tempdir().unwrap();
        let path = |name: &str| directory.path().join(name);
        found(directory.path());
        std::fs::write(path("password"), "hunter2").unwrap();
        let changes = [("bank_database", "host=localhost"), ("bank_database_password", "../password")];
        configure::execute(&path("AB/node.toml"), &changes.map(|(key, value)| (key.to_owned(), value.to_owned())))
            .unwrap();
        let (old, key) = (config(directory.path()), age::x25519::Identity::generate());
        let chain = Identity::read(&old).unwrap().set.chain();
        former::write(&old.data, chain, Timestamp::new(7));
        std::fs::write(path("age.key"), key.to_string().expose_secret()).unwrap();
        back_up(&old, &path("keys.age"), &[key.to_public()]).unwrap();
        assert!(back_up(&old, &path("keys.age"), &[key.to_public()]).is_err());

        let into = |name: &str| restore(&path("keys.age"), Some(&path("age.key")), &path(name));
        into("new").unwrap();
        for name in ["node.toml", "node.key", "genesis.json"] {
            assert_eq!(std::fs::read(path("new").join(name)).unwrap(), std::fs::read(path("AB").join(name)).unwrap());
        }
        let outside = path("new/outside").join(path("password").canonicalize().unwrap().strip_prefix("/").unwrap());
        assert_eq!(std::fs::read_to_string(outside).unwrap(), "hunter2");
        assert_eq!(std::fs::metadata(path("new/node.key")).unwrap().permissions().mode() & 0o077, 0);
        assert!(VoteJournal::is_expected(&old.data) && !VoteJournal::is_expected(&path("new/data")));
        assert_eq!(former::read(&path("new/data"), chain), Some(Timestamp::new(7)));
        into("new").unwrap();

        let other_key = std::fs::read(path("CD/node.key")).unwrap();
        assert!(into("CD").unwrap_err().to_string().contains("differs from the backup"));
        assert!(std::fs::read(path("CD/node.key")).unwrap() == other_key && !path("CD/outside").exists());

        let mut bytes = std::fs::read(path("keys.age")).unwrap();
        bytes.pop();
        std::fs::write(path("keys.age"), bytes).unwrap();
        assert!(into("cut").is_err() && !path("cut").exists());
    }
}
