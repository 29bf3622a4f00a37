//! An encrypted backup: the files of a backup as one tar archive, encrypted with age. `age -d | tar -x` gives a plain backup.
//!
//! Nothing unencrypted is written to the backup's directory, and the node's machine needs only the public key.

use super::copying::{self, at};
use age::x25519::Recipient;
use std::fs::File;
use std::io::{self, BufReader, BufWriter};
use std::path::{Path, PathBuf};
use syndic_node_core::process::run_error::{RunError, said};

/// The name of the archive in the backup's directory.
pub(super) const ARCHIVE: &str = "backup.tar.age";

/// Writes an archive of files and directories, each under its own name. It gets its name only if `is_whole` agrees afterwards.
pub(super) fn write(
    directory: &Path,
    parts: &[PathBuf],
    recipients: &[Recipient],
    is_whole: impl FnOnce() -> Result<(), RunError>,
) -> Result<(), RunError> {
    let unfinished = directory.join("backup.partial");
    let encryptor = age::Encryptor::with_recipients(recipients.iter().map(|each| each as _)).map_err(said)?;
    let pack = || {
        let mut archive = tar::Builder::new(encryptor.wrap_output(BufWriter::new(File::create_new(&unfinished)?))?);
        for part in parts {
            let name = part.file_name().unwrap_or_default();
            eprintln!("encrypting {}", name.display());
            if part.is_dir() { archive.append_dir_all(name, part) } else { archive.append_path_with_name(part, name) }?;
        }
        archive.into_inner()?.finish()?.into_inner()?.sync_all()
    };
    pack()
        .map_err(at(&unfinished))
        .and_then(|()| is_whole())
        .inspect_err(|_| drop(std::fs::remove_file(&unfinished)))?;
    std::fs::rename(&unfinished, directory.join(ARCHIVE)).map_err(at(directory))?;
    copying::sync(directory)
}

/// Unpacks an archive into a new directory, durably.
pub(super) fn read(archive: &Path, identity: &Path, into: &Path) -> Result<(), RunError> {
    let identities = File::open(identity).and_then(|file| age::IdentityFile::from_buffer(BufReader::new(file)));
    let identities = identities.map_err(at(identity))?.into_identities().map_err(said)?;
    let opened = age::Decryptor::new_buffered(BufReader::new(File::open(archive).map_err(at(archive))?));
    let plain = opened.and_then(|opened| opened.decrypt(identities.iter().map(|each| each.as_ref() as _))).map_err(
        |error| {
            let reason = match error {
                age::DecryptError::NoMatchingKeys => format!("it was not encrypted to a key in {}", identity.display()),
                other => format!("it is damaged, or not an age file: {other}"),
            };
            said(format!("{}: {reason}", archive.display()))
        },
    )?;
    copying::create(into)?;
    eprintln!("decrypting {}", archive.display());
    let unpack = || {
        let (mut unpacked, mut files) = (Vec::new(), tar::Archive::new(plain));
        for entry in files.entries()? {
            let mut entry = entry?;
            // Anybody can encrypt to the public key, so the archive may hold links that lead out of the directory.
            let kind = entry.header().entry_type();
            if !(kind.is_file() || kind.is_dir() || kind.is_gnu_sparse()) || !entry.unpack_in(into)? {
                return Err(io::Error::other("it holds something that is no file of a backup"));
            }
            unpacked.push(into.join(entry.path()?.strip_prefix("/").unwrap_or(&entry.path()?)));
        }
        // The last chunk is authenticated only when it is read.
        io::copy(&mut files.into_inner(), &mut io::sink())?;
        unpacked.iter().try_for_each(|path| File::open(path)?.sync_all())
    };
    unpack().map_err(|error| said(format!("{}: cannot unpack the backup: {error}", archive.display())))
}
