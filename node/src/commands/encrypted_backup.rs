//! An encrypted backup: the files of a backup as one tar archive, encrypted with age. `age -d | tar -x` gives a plain backup.
//!
//! Nothing unencrypted is written to the backup's directory, and the node's machine needs only the public key.

use super::copying::{self, Metered, at};
use age::x25519::Recipient;
use std::fs::File;
use std::io::{self, BufReader, BufWriter, Read, Write};
use std::os::fd::AsFd;
use std::path::{Path, PathBuf};
use syndic_node_core::process::run_error::{RunError, said};

/// The name of the archive in the backup's directory.
pub(super) const ARCHIVE: &str = "backup.tar.age";
/// What messages call an archive that is read from a stream.
pub(super) const STANDARD_INPUT: &str = "standard input";

/// Whether a path stands for standard input or output.
pub(super) fn is_stream(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// Writes an archive into a directory, where it gets its name only once it is complete. See [`pack`].
pub(super) fn write(
    directory: &Path,
    parts: &[PathBuf],
    recipients: &[Recipient],
    is_whole: impl FnOnce() -> Result<(), RunError>,
) -> Result<(), RunError> {
    let unfinished = directory.join("backup.partial");
    let file = File::create_new(&unfinished).map_err(at(&unfinished))?;
    pack(&file, &unfinished, parts, recipients, is_whole).inspect_err(|_| drop(std::fs::remove_file(&unfinished)))?;
    std::fs::rename(&unfinished, directory.join(ARCHIVE)).map_err(at(directory))?;
    copying::sync(directory)
}

/// Writes an archive to standard output. See [`pack`].
pub(super) fn stream(
    parts: &[PathBuf],
    recipients: &[Recipient],
    is_whole: impl FnOnce() -> Result<(), RunError>,
) -> Result<(), RunError> {
    let name = Path::new("standard output");
    // `Stdout` would flush at every line feed.
    let output = File::from(io::stdout().as_fd().try_clone_to_owned().map_err(at(name))?);
    pack(&output, name, parts, recipients, is_whole)
}

/// Writes an archive of files and directories, each under its own name. The final age chunk is written only if `is_whole`
/// agrees afterwards, and without it no reader accepts the archive.
fn pack(
    output: &File,
    name: &Path,
    parts: &[PathBuf],
    recipients: &[Recipient],
    is_whole: impl FnOnce() -> Result<(), RunError>,
) -> Result<(), RunError> {
    let encryptor = age::Encryptor::with_recipients(recipients.iter().map(|each| each as _)).map_err(said)?;
    let append = || {
        let mut archive = tar::Builder::new(encryptor.wrap_output(BufWriter::new(Metered::new(output, "wrote")))?);
        for part in parts {
            let name = part.file_name().unwrap_or_default();
            eprintln!("encrypting {}", name.display());
            if part.is_dir() { archive.append_dir_all(name, part) } else { archive.append_path_with_name(part, name) }?;
        }
        archive.into_inner()
    };
    let appended = append();
    is_whole()?;
    let finish = || -> io::Result<()> {
        appended?.finish()?.flush()?;
        if output.metadata()?.is_file() { output.sync_all() } else { Ok(()) }
    };
    finish().map_err(|error| said(format!("{}: {error}; the backup is incomplete", name.display())))
}

/// Reads a decrypted archive to its end, and returns the relative paths of its entries. `unpack` can refuse an entry.
pub(crate) fn read_entries<R: Read>(
    plain: R,
    mut unpack: impl FnMut(&mut tar::Entry<'_, R>) -> io::Result<bool>,
) -> io::Result<Vec<PathBuf>> {
    let (mut unpacked, mut files) = (Vec::new(), tar::Archive::new(plain));
    for entry in files.entries()? {
        let mut entry = entry?;
        // Anybody can encrypt to the public key, so the archive may hold links that lead out of the directory.
        let kind = entry.header().entry_type();
        if !(kind.is_file() || kind.is_dir() || kind.is_gnu_sparse()) || !unpack(&mut entry)? {
            return Err(io::Error::other("it holds something that is no file of a backup"));
        }
        let path = entry.path()?.into_owned();
        unpacked.push(path.strip_prefix("/").unwrap_or(&path).to_owned());
    }
    // The last chunk is authenticated only when it is read.
    io::copy(&mut files.into_inner(), &mut io::sink())?;
    Ok(unpacked)
}

/// A private key of age.
pub(super) type Key = Box<dyn age::Identity + Send + Sync>;

/// The keys in an identity file.
pub(super) fn identities(path: &Path) -> Result<Vec<Key>, RunError> {
    let file = File::open(path).and_then(|file| age::IdentityFile::from_buffer(BufReader::new(file)));
    file.map_err(at(path))?.into_identities().map_err(said)
}

/// Unpacks an archive, or standard input, into a directory, durably.
pub(super) fn read(archive: &Path, identity: &Path, into: &Path) -> Result<(), RunError> {
    let identities = identities(identity)?;
    let (input, archive) = if is_stream(archive) {
        (io::stdin().as_fd().try_clone_to_owned().map(File::from), Path::new(STANDARD_INPUT))
    } else {
        (File::open(archive), archive)
    };
    let opened = age::Decryptor::new_buffered(BufReader::new(Metered::new(input.map_err(at(archive))?, "read")));
    let plain = opened.and_then(|opened| opened.decrypt(identities.iter().map(|each| each.as_ref() as _))).map_err(
        |error| {
            let reason = match error {
                age::DecryptError::NoMatchingKeys => format!("it was not encrypted to a key in {}", identity.display()),
                other => format!("it is empty, damaged or not an age file: {other}"),
            };
            said(format!("{}: {reason}", archive.display()))
        },
    )?;
    copying::create(into)?;
    eprintln!("decrypting {}", archive.display());
    let unpack = || {
        let unpacked = read_entries(plain, |entry| entry.unpack_in(into))?;
        unpacked.iter().try_for_each(|path| File::open(into.join(path))?.sync_all())
    };
    unpack().map_err(|error| {
        let advice = match error.kind() {
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => format!("free space in {}", into.display()),
            _ => "it is probably truncated or damaged: fetch it again, or use another backup".to_owned(),
        };
        said(format!("{}: cannot unpack the backup: {error}; {advice}", archive.display()))
    })
}
