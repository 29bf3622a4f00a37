//! `syndic-node check-backup`: verifies a backup as a restore would. It needs no node and no configuration, so it can run on the
//! machine that keeps the age identity.

use super::backup_source::{self, Source};
use super::copying::at;
use crate::output::say;
use crate::tasks::backup;
use crate::tasks::backup::manifest::Manifest;
use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt;
use std::path::Path;
use syndic_node_core::process::clock;
use syndic_node_core::process::run_error::RunError;

/// Checks a directory, an archive, or `-` for standard input. An encrypted or incremental backup is unpacked into a temporary directory in
/// `scratch`, which defaults to the system's.
///
/// # Errors
/// The backup cannot be restored, or a disk fails.
pub fn execute(path: &Path, identity: Option<&Path>, scratch: Option<&Path>) -> Result<(), RunError> {
    let source = Source::of(path, identity)?;
    let scratch = scratch.map_or_else(std::env::temp_dir, Path::to_owned);
    let check = |stores: &Path| -> Result<Manifest, RunError> {
        let manifest = Manifest::read(stores)?;
        manifest.check(source.name, manifest.chain(source.name)?)?;
        backup_source::verify(stores, &manifest, &scratch, |cause| source.unusable(cause, "make a new backup"))
    };
    let manifest = match &source.packed {
        None => check(path)?,
        Some(packed) => {
            let unpacked = scratch.join(format!("syndic-backup-{}-{}", std::process::id(), clock::now().get()));
            // This fails on a directory that another user has prepared.
            DirBuilder::new().mode(0o700).create(&unpacked).map_err(at(&unpacked))?;
            let checked = packed.unpack(&unpacked).and_then(|()| check(&unpacked));
            backup::remove(&unpacked).map_err(at(&unpacked))?;
            checked?
        }
    };
    say!(
        "the backup is intact: chain {} up to block {}, dated {}",
        manifest.chain(source.name)?,
        manifest.height,
        manifest.made
    );
    say!("{}", manifest.history_text());
    Ok(())
}
