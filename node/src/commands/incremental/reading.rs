//! Fetching one backup from a repository, as a self-contained one.

use super::{ENCRYPTED_ENDING, LIST_ENDING, LISTS, List, Listed, PARTS, Place, copy_hashing};
use crate::commands::copying::{self, Progress, at};
use crate::commands::encrypted_backup;
use crate::tasks::backup::manifest;
use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufReader, ErrorKind, Read};
use std::path::{Component, Path};
use syndic_node_core::process::run_error::{RunError, said};

/// A backup in a repository.
pub(in crate::commands) struct Saved {
    place: Place,
    name: String,
}

impl Saved {
    /// The backup whose list a path names, or the newest of the repository that it names. `None` for any other path.
    pub(in crate::commands) fn find(path: &Path) -> Result<Option<Self>, RunError> {
        if path.join(manifest::NAME).exists() || path.join(encrypted_backup::ARCHIVE).exists() {
            return Ok(None);
        }
        let whole = if path.is_file() { std::path::absolute(path).map_err(at(path))? } else { path.to_owned() };
        let text = whole.to_string_lossy();
        let listed = text
            .rsplit_once(&format!("{LISTS}/"))
            .filter(|(root, name)| root.ends_with(['/', ':']) && name.ends_with(LIST_ENDING) && !name.contains('/'));
        let place = Place::of(listed.map_or(path, |(root, _)| Path::new(root)));
        if matches!(&place, Place::Directory(root) if listed.is_none() && !root.join(PARTS).is_dir()) {
            return Ok(None);
        }
        let mut names = List::names(&place)?.into_iter();
        if listed.is_none() && names.len() > 1 {
            eprintln!("using only the newest of {} backups; for another one, name its file in {LISTS}/", names.len());
        }
        match names.rfind(|own| listed.is_none_or(|(_, name)| own == name)) {
            Some(name) => Ok(Some(Self { place, name })),
            None if listed.is_some() => Err(said(format!("{text} does not exist: choose another file in {LISTS}/"))),
            None => Err(said(format!("{place} has no finished backup in {LISTS}/"))),
        }
    }

    /// Writes its files into a directory, durably, and compares each with its hash.
    pub(in crate::commands) fn fetch(&self, identity: Option<&Path>, into: &Path) -> Result<(), RunError> {
        let Self { place, name } = self;
        let (files, present) = (List::read(place, name)?.files, place.list(PARTS)?);
        let unusable = |cause: String| said(format!("the backup {name} cannot be used: {cause}, or use another one"));
        if let Some(file) = files.iter().find(|file| !is_below(&file.path)) {
            return Err(unusable(format!("{:?} is no file of a backup; make a new backup", file.path)));
        }
        let name_all = |bad: &[&Listed], fault: &str, advice: &str| {
            let [first, ..] = bad else { return Ok(()) };
            let line = |file: &Listed| format!("{place}/{PARTS}/{} ({}) is {fault}", file.part, file.path);
            bad.iter().skip(1).for_each(|file| eprintln!("{}", line(file)));
            let others = if bad.len() > 1 { ", like the parts above" } else { "" };
            Err(unusable(format!("{}{others}; {advice}", line(first))))
        };
        let missing: Vec<_> = files.iter().filter(|file| !present.contains_key(&file.part)).collect();
        name_all(&missing, "missing", "make a new backup if the node is intact")?;
        if identity.is_none() && files.iter().any(|file| file.part.ends_with(ENCRYPTED_ENDING)) {
            return Err(said(format!("the backup {name} is encrypted: add --identity FILE, with the age key")));
        }
        let keys = identity.map(encrypted_backup::identities).transpose()?.unwrap_or_default();
        eprintln!("fetching the backup {name}");
        let mut progress =
            Progress::new("fetched", Some(files.iter().fold(0, |sum, file| file.bytes.saturating_add(sum))));
        let (mut folders, mut damaged) = (BTreeSet::from([into.to_owned()]), Vec::new());
        for file in &files {
            let target = into.join(&file.path);
            let folder = target.parent().unwrap_or(into);
            copying::create(folder)?;
            folders.insert(folder.to_owned());
            let output = File::create_new(&target).map_err(at(&target))?;
            if !place.read(&format!("{PARTS}/{}", file.part), |input| unpack(input, &output, file, &keys))? {
                damaged.push(file);
            }
            progress.add(file.bytes);
        }
        name_all(&damaged, "damaged", &format!("move each out of {PARTS}/ and make a new backup"))?;
        folders.iter().try_for_each(|folder| copying::sync(folder))
    }
}

/// Anybody who can write to the repository can change a list.
fn is_below(path: &str) -> bool {
    !path.is_empty() && Path::new(path).components().all(|part| matches!(part, Component::Normal(_)))
}

/// Returns false if the part is damaged.
fn unpack(input: &mut dyn Read, output: &File, file: &Listed, keys: &[encrypted_backup::Key]) -> io::Result<bool> {
    let failed = |error: io::Error| match error.kind() {
        ErrorKind::InvalidData | ErrorKind::UnexpectedEof => Ok(false),
        _ => Err(io::Error::other(format!("cannot copy it to {}: {error}", file.path))),
    };
    let plain: Box<dyn Read + '_> = if file.part.ends_with(ENCRYPTED_ENDING) {
        let opened = age::Decryptor::new_buffered(BufReader::new(input));
        match opened.and_then(|opened| opened.decrypt(keys.iter().map(|key| key.as_ref() as _))) {
            Ok(plain) => Box::new(plain),
            Err(age::DecryptError::NoMatchingKeys) => {
                return Err(io::Error::other("it was not encrypted to a key in the identity file"));
            }
            Err(age::DecryptError::Io(error)) => return failed(error),
            Err(_) => return Ok(false),
        }
    } else {
        Box::new(input)
    };
    match copy_hashing(plain.take(file.bytes.saturating_add(1)), output) {
        Ok(hash) => output.sync_all().map(|()| hash == file.hash),
        Err(error) => failed(error),
    }
}
