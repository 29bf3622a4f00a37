//! Fetching one backup from a repository, as a self-contained one.

use super::{ENCRYPTED_ENDING, LIST_ENDING, LISTS, List, Listed, PARTS, Place, copy_hashing};
use crate::commands::copying::{self, Progress, at};
use crate::commands::encrypted_backup;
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
        let text = path.to_string_lossy();
        let text = if text.starts_with(&format!("{LISTS}/")) { format!("./{text}") } else { text.into_owned() };
        let listed = text
            .rsplit_once(&format!("{LISTS}/"))
            .filter(|(root, name)| root.ends_with(['/', ':']) && name.ends_with(LIST_ENDING) && !name.contains('/'));
        let place = Place::of(listed.map_or(path, |(root, _)| Path::new(root)));
        if matches!(&place, Place::Directory(root) if listed.is_none() && !root.join(PARTS).is_dir()) {
            return Ok(None);
        }
        let mut names = List::names(&place)?.into_iter();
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
        let unusable = |cause: String| said(format!("the backup {name} cannot be used: {cause}; use another backup"));
        if let Some(file) = files.iter().find(|file| !is_below(&file.path)) {
            return Err(unusable(format!("{:?} is no file of a backup", file.path)));
        }
        let missing: Vec<_> = files.iter().filter(|file| !present.contains_key(&file.part)).collect();
        if let Some(Listed { part, path, .. }) = missing.first() {
            let count = missing.len();
            return Err(unusable(format!(
                "the parts for {count} of its files are missing, such as {place}/{PARTS}/{part} ({path})"
            )));
        }
        if identity.is_none() && files.iter().any(|file| file.part.ends_with(ENCRYPTED_ENDING)) {
            return Err(said(format!("the backup {name} is encrypted: add --identity FILE, with the age key")));
        }
        let keys = identity.map(encrypted_backup::identities).transpose()?.unwrap_or_default();
        eprintln!("fetching the backup {name}");
        let mut progress =
            Progress::new("fetched", Some(files.iter().fold(0, |sum, file| file.bytes.saturating_add(sum))));
        let mut folders = BTreeSet::from([into.to_owned()]);
        for file in &files {
            let target = into.join(&file.path);
            let folder = target.parent().unwrap_or(into);
            copying::create(folder)?;
            folders.insert(folder.to_owned());
            let output = File::create_new(&target).map_err(at(&target))?;
            place.read(&format!("{PARTS}/{}", file.part), |input| unpack(input, &output, file, &keys))?;
            progress.add(file.bytes);
        }
        folders.iter().try_for_each(|folder| copying::sync(folder))
    }
}

/// Anybody who can write to the repository can change a list.
fn is_below(path: &str) -> bool {
    !path.is_empty() && Path::new(path).components().all(|part| matches!(part, Component::Normal(_)))
}

fn unpack(input: &mut dyn Read, output: &File, file: &Listed, keys: &[encrypted_backup::Key]) -> io::Result<()> {
    let damaged = || {
        io::Error::other(format!(
            "this part ({}) is damaged: delete it, so that the next backup stores it again, and use another backup",
            file.path
        ))
    };
    let plain: Box<dyn Read + '_> = if file.part.ends_with(ENCRYPTED_ENDING) {
        let opened = age::Decryptor::new_buffered(BufReader::new(input));
        match opened.and_then(|opened| opened.decrypt(keys.iter().map(|key| key.as_ref() as _))) {
            Ok(plain) => Box::new(plain),
            Err(age::DecryptError::NoMatchingKeys) => {
                return Err(io::Error::other("it was not encrypted to a key in the identity file"));
            }
            Err(_) => return Err(damaged()),
        }
    } else {
        Box::new(input)
    };
    match copy_hashing(plain.take(file.bytes.saturating_add(1)), output) {
        Ok(hash) if hash == file.hash => output.sync_all(),
        Err(error) if !matches!(error.kind(), ErrorKind::InvalidData | ErrorKind::UnexpectedEof) => {
            Err(io::Error::other(format!("cannot copy it to {}: {error}", file.path)))
        }
        _ => Err(damaged()),
    }
}
