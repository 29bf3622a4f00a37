//! `syndic-node backup --incremental`: checks and stores the files that a repository lacks.

use super::checked::{Checked, Fingerprint};
use super::{ENCRYPTED_ENDING, LIST_ENDING, LISTS, LOCKS, List, Listed, PARTS, Place, copy_hashing};
use crate::commands::copying::{Progress, STORES, at};
use crate::commands::{backup, backup_records, backup_source, encrypted_backup};
use crate::output::say;
use crate::tasks::backup::manifest::{self, Manifest};
use crate::tasks::backup::{self as copies, Request};
use age::x25519::Recipient;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use syndic_node_core::chain::disaster_recovery::RECOVERIES;
use syndic_node_core::config::Config;
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_storage::{check_table_file, inspect_backup};
use syndic_types::numbers::Height;

/// The files of a backup, by their paths in it.
type Files = BTreeMap<String, (PathBuf, Fingerprint)>;

/// Adds a backup to a repository, which is a directory or `rclone:REMOTE:PATH`. Without the bank's records, it does not count as the
/// node's last backup. Internal to Syndic's crates.
///
/// # Errors
/// The data is damaged, the node does not answer, another backup uses the repository, or the repository fails.
pub fn execute(
    config: &Config,
    repository: &Path,
    recipients: &[Recipient],
    has_records: bool,
) -> Result<(), RunError> {
    crate::commands::backup::noting_damage(&config.data, add_backup(config, repository, recipients, has_records))
}

fn add_backup(config: &Config, repository: &Path, recipients: &[Recipient], has_records: bool) -> Result<(), RunError> {
    let (data, place) = (&config.data, Place::of(repository));
    check_place(repository, &place)?;
    let request = backup::request_copy(config)?;
    let mut checked = Checked::read(data)?;
    let lock = format!("{LOCKS}/{}", checked.id);
    let made = take_lock(&place, &checked.id).and_then(|()| {
        let (manifest, files) = gather(config, &request, &mut checked, has_records)?;
        let name = store(&place, &request, &manifest, &files, recipients)?;
        if let Err(error) = tidy(&place) {
            eprintln!("warning: the parts of deleted backups were not deleted: {error}");
        }
        Ok((manifest, name))
    });
    let unlocked = place.delete(&lock);
    // A node that turns read-only deletes the copy, which then looks damaged.
    let (manifest, name) = made.or_else(|error| request.check_standing().and(Err(error)))?;
    if let Err(error) = unlocked {
        eprintln!("warning: other nodes cannot use the repository until its lock is deleted: {error}");
    }
    if has_records {
        backup::record_time(config, manifest.time());
    }
    say!("backed up the chain and its batches up to block {} to {place}/{LISTS}/{name}", manifest.height);
    say!("last block: {}", manifest.made);
    say!("{}", manifest.history_text());
    say!("only new table files were checked; `syndic-node check-backup` checks a whole backup and its state");
    Ok(())
}

/// Refuses the likely mistakes in a repository's name.
fn check_place(repository: &Path, place: &Place) -> Result<(), RunError> {
    if encrypted_backup::is_stream(repository) {
        return Err(said(
            "an incremental backup cannot go to standard output: name a directory, or rclone:REMOTE:PATH",
        ));
    }
    if let Place::Directory(directory) = place {
        if !directory.exists() && directory.iter().next().is_some_and(|first| first.to_string_lossy().contains(':')) {
            return Err(said(format!(
                "{place} looks like a remote: write rclone:{place}, or ./{place} for a directory"
            )));
        }
        if directory.parent().is_some_and(|parent| [PARTS, LOCKS].iter().all(|folder| parent.join(folder).is_dir())) {
            return Err(said(format!("{place} is inside a repository: name the repository itself")));
        }
    }
    if place.list("")?.keys().any(|name| name == manifest::NAME || name == encrypted_backup::ARCHIVE) {
        return Err(said(format!("{place} is a self-contained backup: use another directory for incremental ones")));
    }
    Ok(())
}

/// Each backup writes its lock before it looks for others. A lock of this data directory is left from a backup that was killed.
fn take_lock(place: &Place, id: &str) -> Result<(), RunError> {
    place.write(&format!("{LOCKS}/{id}"), |output| writeln!(output, "{}", clock::now().get()))?;
    match place.list(LOCKS)?.into_keys().find(|other| other != id) {
        None => Ok(()),
        Some(other) => Err(said(format!(
            "another node is writing a backup to {place}: wait for it, or delete {LOCKS}/{other} there if none is running"
        ))),
    }
}

/// Lists the files of the node's copy, and checks the table files that no earlier backup has checked.
fn gather(
    config: &Config,
    request: &Request,
    checked: &mut Checked,
    has_records: bool,
) -> Result<(Manifest, Files), RunError> {
    let (data, copy) = (&config.data, copies::copy(&config.data));
    let damaged = |error| backup_source::explain(error, &copy, |cause| backup::data_is_damaged(data, cause));
    let (mut files, mut known_stores) = (Files::new(), BTreeSet::new());
    let mut progress = Progress::new("checked", None);
    for (name, path) in STORES.into_iter().map(|store| files_in(&copy, store)).collect::<Result<Vec<_>, _>>()?.concat()
    {
        let is_table = name.ends_with(".sst");
        let (fingerprint, is_new) = Fingerprint::of(&path, checked.tables.get(&name).cloned())?;
        if is_table && is_new {
            check_table_file(&path, &copy).map_err(damaged)?;
            progress.add(fingerprint.bytes);
        }
        known_stores.extend(STORES.into_iter().filter(|store| !is_new && name.starts_with(store)));
        files.insert(name, (path, fingerprint));
    }
    // A store without a known file was restored or replaced.
    let since = Height::new(if known_stores.len() == STORES.len() { checked.height } else { 0 });
    let mut stored = Manifest::read(&copy)?;
    let content = inspect_backup(&copy, stored.chain(&copy)?, since).map_err(damaged)?;
    let manifest = stored.confirmed_by(&content).map_err(|cause| backup::data_is_damaged(data, &cause))?;
    request.check_standing()?;
    let tables = files.iter().filter(|(name, _)| name.ends_with(".sst"));
    checked.tables = tables.map(|(name, (_, fingerprint))| (name.clone(), fingerprint.clone())).collect();
    checked.height = if content.lost_batches.is_none() { content.head.height } else { since }.get();
    checked.write(data)?;

    if has_records {
        stored.bank_store = backup_records::add(config, &copy)?;
    }
    // It states no history, which only a check of all blocks can establish.
    std::fs::remove_file(copy.join(manifest::NAME)).and_then(|()| stored.write(&copy)).map_err(at(&copy))?;
    let mut others = vec![(manifest::NAME.to_owned(), copy.join(manifest::NAME))];
    for folder in backup_records::parts_in(&copy) {
        others.extend(files_in(&copy, folder)?);
    }
    if data.join(RECOVERIES).exists() {
        others.extend(files_in(data, RECOVERIES)?);
    }
    for (name, path) in others {
        let (fingerprint, _) = Fingerprint::of(&path, None)?;
        files.insert(name, (path, fingerprint));
    }
    Ok((manifest, files))
}

fn files_in(root: &Path, folder: &str) -> Result<Vec<(String, PathBuf)>, RunError> {
    let directory = root.join(folder);
    let named = |entry: std::fs::DirEntry| (format!("{folder}/{}", entry.file_name().display()), entry.path());
    std::fs::read_dir(&directory).and_then(|all| all.map(|entry| entry.map(named)).collect()).map_err(at(&directory))
}

/// With other recipients, a file is another part, so that each backup opens with its own keys.
fn part_name(hash: &str, recipients: &[Recipient]) -> String {
    if recipients.is_empty() {
        return hash.to_owned();
    }
    let keys: BTreeSet<String> = recipients.iter().map(ToString::to_string).collect();
    let text = keys.into_iter().fold(hash.to_owned(), |text, key| text + " " + &key);
    format!("{}{ENCRYPTED_ENDING}", blake3::hash(text.as_bytes()))
}

/// Stores the missing parts and then the list, whose name it returns.
fn store(
    place: &Place,
    request: &Request,
    manifest: &Manifest,
    files: &Files,
    recipients: &[Recipient],
) -> Result<String, RunError> {
    let (present, mut sizes) = (place.list(PARTS)?, BTreeMap::new());
    let chain = manifest.chain(Path::new(manifest::NAME))?.to_string();
    // The size of an encrypted part is known only from a list. Tidying reports those that are damaged.
    for list in List::names(place)?.iter().filter_map(|name| List::read(place, name).ok()) {
        if list.chain != chain {
            return Err(said(format!(
                "{place} has backups of chain {}: use another repository for this one",
                list.chain
            )));
        }
        sizes.extend(list.files.into_iter().map(|file| (file.part, file.part_bytes)));
    }
    let mut missing = BTreeMap::new();
    for (source, file) in files.values() {
        let part = part_name(&file.hash, recipients);
        let expected = if recipients.is_empty() { Some(&file.bytes) } else { sizes.get(&part) };
        if !present.get(&part).is_some_and(|bytes| expected.map_or(*bytes > file.bytes, |expected| bytes == expected)) {
            missing.insert(part, (source, file));
        }
    }
    let new_bytes: u64 = missing.values().map(|(_, file)| file.bytes).sum();
    let mut progress = Progress::new("stored", Some(new_bytes));
    for (part, (source, file)) in &missing {
        place.write(&format!("{PARTS}/{part}"), |output| fill(output, source, file, recipients))?;
        progress.add(file.bytes);
    }
    let present = place.list(PARTS)?;
    let listed = |(path, (_, file)): (&String, &(PathBuf, Fingerprint))| {
        let part = part_name(&file.hash, recipients);
        let gone = || said(format!("{place}/{PARTS}/{part} was deleted during the backup: run this command again"));
        let part_bytes = *present.get(&part).ok_or_else(gone)?;
        Ok(Listed { path: path.clone(), bytes: file.bytes, hash: file.hash.clone(), part, part_bytes })
    };
    let list = List::of(chain, files.iter().map(listed).collect::<Result<_, RunError>>()?);
    request.check_standing()?;
    let dated: String = manifest.made.chars().take(19).filter(|each| !"-:".contains(*each)).collect();
    let name = format!("{dated}Z-{}{LIST_ENDING}", clock::now().get());
    place.write(&format!("{LISTS}/{name}"), |output| Ok(serde_json::to_writer_pretty(output, &list)?))?;
    let all: u64 = files.values().map(|(_, file)| file.bytes).sum();
    eprintln!(
        "stored {} of {} files, {} of {} MB",
        missing.len(),
        files.len(),
        new_bytes.div_ceil(1_000_000),
        all.div_ceil(1_000_000)
    );
    Ok(name)
}

fn fill(output: &mut dyn Write, source: &Path, file: &Fingerprint, recipients: &[Recipient]) -> io::Result<()> {
    let input = File::open(source)?;
    let hash = if recipients.is_empty() {
        copy_hashing(input, output)?
    } else {
        let encryptor = age::Encryptor::with_recipients(recipients.iter().map(|each| each as _));
        let mut encrypted = encryptor.map_err(io::Error::other)?.wrap_output(output)?;
        let hash = copy_hashing(input, &mut encrypted)?;
        encrypted.finish().map(|_| hash)?
    };
    if hash == file.hash {
        return Ok(());
    }
    let name = source.display();
    Err(io::Error::other(format!(
        "{name} has changed since it was checked: check the disk, and run `syndic-node verify`"
    )))
}

/// Deletes the parts that no backup lists, and warns of backups that have lost one.
fn tidy(place: &Place) -> Result<(), RunError> {
    let (present, mut needed) = (place.list(PARTS)?, BTreeSet::new());
    for name in List::names(place)? {
        let files = List::read(place, &name)?.files;
        if let Some(Listed { part, .. }) = files.iter().find(|file| !present.contains_key(&file.part)) {
            eprintln!(
                "warning: the backup {name} cannot be restored, because {PARTS}/{part} is missing; nothing but this \
                 command may delete from {PARTS}/"
            );
        }
        needed.extend(files.into_iter().map(|file| file.part));
    }
    let is_part = |name: &str| name.get(..64).is_some_and(|hash| hash.bytes().all(|byte| byte.is_ascii_hexdigit()));
    let mut unused = present.keys().filter(|name| is_part(name) && !needed.contains(*name));
    unused.try_for_each(|name| place.delete(&format!("{PARTS}/{name}")))
}
