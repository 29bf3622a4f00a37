//! Reading a file that the command line names, up to a limit. A device or a pipe has no length, so the bytes are counted.

use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// The limit for files that people write, such as layouts, and for those that describe one institution.
pub const SMALL_BYTES_MAX: u64 = 1024 * 1024;
/// The limit for genesis, recovery, batch and proof files.
pub const DOCUMENT_BYTES_MAX: u64 = 16 * 1024 * 1024;
const STATEMENT_BYTES_MAX: u64 = 1024 * 1024 * 1024;

fn too_large(limit: u64) -> io::Error {
    let limit = if limit >> 20 > 0 { format!("{} MiB", limit >> 20) } else { format!("{} KiB", limit >> 10) };
    io::Error::new(ErrorKind::FileTooLarge, format!("the file is larger than the limit of {limit}"))
}

/// The bytes of a file that has at most `limit` of them.
pub fn bytes(path: &Path, limit: u64) -> io::Result<Vec<u8>> {
    let file = File::open(path)?;
    let mut content = Vec::new();
    if file.metadata().is_ok_and(|found| found.is_file() && found.len() > limit) {
        return Err(too_large(limit));
    }
    file.take(limit + 1).read_to_end(&mut content)?;
    if content.len() as u64 > limit { Err(too_large(limit)) } else { Ok(content) }
}

/// The text of a UTF-8 file that has at most `limit` bytes.
pub fn text(path: &Path, limit: u64) -> io::Result<String> {
    String::from_utf8(bytes(path, limit)?)
        .map_err(|_| io::Error::new(ErrorKind::InvalidData, "the file is not valid UTF-8"))
}

/// The bytes of a proof, a checkpoint or a statement. Only a file that begins like a statement may be large.
pub fn proof(path: &Path) -> io::Result<Vec<u8>> {
    let mut file = File::open(path)?;
    let mut content = Vec::new();
    (&mut file).take(4096).read_to_end(&mut content)?;
    let start = encoding_rs::UTF_8.decode(&content).0.into_owned();
    // With sorted keys, the assets stand before the format.
    let is_statement = start.contains("\"syndic statement") || start.contains("\"assets\"");
    let limit = if is_statement { STATEMENT_BYTES_MAX } else { DOCUMENT_BYTES_MAX };
    if file.metadata().is_ok_and(|found| found.is_file() && found.len() > limit) {
        return Err(too_large(limit));
    }
    file.take(limit).read_to_end(&mut content)?;
    if content.len() as u64 > limit { Err(too_large(limit)) } else { Ok(content) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_endless_file_is_refused_with_the_limit() {
        let endless = Path::new("/dev/zero");
        assert_eq!(text(endless, 16 << 10).unwrap_err().to_string(), "the file is larger than the limit of 16 KiB");
        assert_eq!(proof(endless).unwrap_err().to_string(), "the file is larger than the limit of 16 MiB");
    }

    #[test]
    fn a_file_may_reach_its_limit_and_a_statement_may_be_larger_than_a_proof() {
        let path = std::env::temp_dir().join(format!("syndic-reading-{}", std::process::id()));
        std::fs::write(&path, "{\"format\": \"syndic statement 1\"").unwrap();
        File::options().write(true).open(&path).unwrap().set_len(DOCUMENT_BYTES_MAX + 1).unwrap();
        assert_eq!(proof(&path).unwrap().len() as u64, DOCUMENT_BYTES_MAX + 1);
        assert!(bytes(&path, DOCUMENT_BYTES_MAX + 1).is_ok() && bytes(&path, DOCUMENT_BYTES_MAX).is_err());
        std::fs::remove_file(&path).unwrap();
    }
}
