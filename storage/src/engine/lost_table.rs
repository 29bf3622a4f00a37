//! A table whose file the library deleted, since the disk failed as it was entered in the list of tables.

use crate::engine::error::one_line;
use std::path::Path;

/// Opens an instance that misses a table with the file from which that was made: the disk failed just as it was entered
/// ([`crate::engine::database::Database::add_file`]). Nothing if that is not why it does not open.
pub(crate) fn with_lost_table<D>(
    path: &Path,
    error: &rocksdb::Error,
    open: impl Fn() -> Result<D, rocksdb::Error>,
) -> Option<D> {
    let said = one_line(error.as_ref());
    let is_missing = |name: &&str| name.ends_with(".sst") && !path.join(name).exists();
    let missing = path.join(said.split([' ', '/', ':']).find(is_missing)?);
    let files = std::fs::read_dir(path).ok()?.flatten().map(|file| file.path());
    let made = files.filter(|file| file.extension().is_some_and(|extension| extension == "new"));
    // Of several the others were being made when a process was killed.
    let newest = made.max_by_key(|file| file.metadata().and_then(|file| file.modified()).ok())?;
    std::fs::hard_link(&newest, &missing).ok()?;
    let opened = open();
    if opened.is_ok() {
        tracing::warn!(
            "{} was lost in a disk failure and has been restored from {}",
            missing.display(),
            newest.display()
        );
    } else {
        // It was another one, and the first fault is the one to tell. A link more does no harm.
        let _ = std::fs::remove_file(&missing);
    }
    opened.ok()
}
