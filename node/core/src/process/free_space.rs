//! Free space on the disk of the data directory.

use std::path::Path;

/// Bytes that a process without privileges may still write beside the data.
///
/// # Errors
/// The system does not say.
pub fn free_bytes(data: &Path) -> std::io::Result<u64> {
    let system = rustix::fs::statvfs(data)?;
    Ok(system.f_bavail.saturating_mul(system.f_frsize))
}
