//! Opening a table or a message, within stated limits. Its kind is told by its content, and never by its name.

use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;
use syndic_payment_files::tables::source::{START_BYTES, Xml, is_streamable};

pub use syndic_payment_files::tables::source::{Source, guessed_text, readings};

/// The largest file that is read into memory: any but XML in UTF-8.
const BYTES_MAX: u64 = 512 * 1024 * 1024;
const XML_BYTES_MAX: u64 = 4 * 1024 * 1024 * 1024;

pub fn read(path: &Path) -> Result<Source, String> {
    let too_large = |limit: u64| Err(format!("the file is larger than the limit of {} MiB: split it", limit >> 20));
    let mut file = File::open(path).map_err(|error| error.to_string())?;
    let mut bytes = Vec::new();
    let length = file.metadata().ok().filter(std::fs::Metadata::is_file).map(|found| found.len());
    (&mut file).take(START_BYTES as u64).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
    if bytes.len() == START_BYTES && bytes.iter().all(|byte| *byte == 0) {
        return Err("the file begins with NUL bytes, so it is damaged or no table: export it again".to_owned());
    }
    match (length, is_streamable(&bytes)) {
        (Some(..=XML_BYTES_MAX), true) => {
            let path = path.to_owned();
            let reopen = move || -> Result<Box<dyn BufRead>, String> {
                Ok(Box::new(BufReader::new(File::open(&path).map_err(|error| error.to_string())?)))
            };
            return Ok(Source::Xml(Xml::Streamed(Box::new(reopen))));
        }
        (Some(_), true) => return too_large(XML_BYTES_MAX),
        (Some(length), _) if length > BYTES_MAX => return too_large(BYTES_MAX),
        _ => {}
    }
    file.take(BYTES_MAX).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
    if bytes.len() as u64 > BYTES_MAX { too_large(BYTES_MAX) } else { Source::of(bytes) }
}
