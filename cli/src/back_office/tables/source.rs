//! What kind of file a path names, by its content and never by its name.

use super::decoding::{decode, detect};
use super::rows::{Text, named_delimiter};
use super::workbook::Workbook;
use super::{ROWS_MAX, Table, too_many_rows};
use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use std::path::{Path, PathBuf};

/// The largest file that is read into memory: any but XML in UTF-8.
const BYTES_MAX: u64 = 512 * 1024 * 1024;
/// The largest XML file.
const XML_BYTES_MAX: u64 = 4 * 1024 * 1024 * 1024;
const DELIMITERS: [char; 4] = [',', ';', '\t', '|'];

/// A file.
pub(crate) enum Source {
    Text(Vec<u8>),
    Workbook(Workbook),
    Xml(Xml),
}

/// An XML file, which can be read any number of times.
pub(crate) enum Xml {
    OnDisk(PathBuf),
    Decoded(String),
}

impl Xml {
    pub(crate) fn reader(&self) -> Result<Box<dyn BufRead + '_>, String> {
        Ok(match self {
            Self::OnDisk(path) => Box::new(BufReader::new(File::open(path).map_err(|error| error.to_string())?)),
            Self::Decoded(text) => Box::new(text.as_bytes()),
        })
    }
}

/// The encoding of a file that begins like XML.
fn xml_encoding(start: &[u8]) -> Option<String> {
    let (text, marked, _) = encoding_rs::UTF_8.decode(start);
    let tag = text.trim_start().strip_prefix('<')?.split('>').next()?;
    let declared = tag.strip_prefix("?xml").and_then(|tag| tag.split_once("encoding")?.1.split(['"', '\'']).nth(1));
    let declared = declared.map(str::to_ascii_lowercase).filter(|name| !name.starts_with("utf"));
    let is_xml = tag.starts_with(['?', '!']) || tag.contains("xmlns") || tag.contains("Document");
    is_xml.then(|| {
        if marked == encoding_rs::UTF_8 { declared.unwrap_or_else(|| "utf-8".to_owned()) } else { "utf-16".to_owned() }
    })
}

impl Source {
    pub(crate) fn open(path: &Path) -> Result<Self, String> {
        let too_large = |limit: u64| Err(format!("the file is larger than the limit of {} MiB: split it", limit >> 20));
        let (mut file, mut bytes) = (File::open(path).map_err(|error| error.to_string())?, Vec::new());
        let length = file.metadata().ok().filter(std::fs::Metadata::is_file).map(|found| found.len());
        (&mut file).take(4096).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
        if bytes.len() == 4096 && bytes.iter().all(|byte| *byte == 0) {
            return Err("the file begins with NUL bytes, so it is damaged or no table: export it again".to_owned());
        }
        let encoding = xml_encoding(&bytes);
        match (length, encoding.as_deref()) {
            (Some(..=XML_BYTES_MAX), Some("utf-8")) => return Ok(Self::Xml(Xml::OnDisk(path.to_owned()))),
            (Some(_), Some("utf-8")) => return too_large(XML_BYTES_MAX),
            (Some(length), _) if length > BYTES_MAX => return too_large(BYTES_MAX),
            _ => {}
        }
        file.take(BYTES_MAX).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
        match (bytes.as_slice(), encoding) {
            (all, _) if all.len() as u64 > BYTES_MAX => too_large(BYTES_MAX),
            (_, Some(encoding)) => {
                let text = decode(&bytes, &encoding)
                    .or_else(|error| String::from_utf8(bytes).map_err(|_| error.to_string()))?;
                Ok(Self::Xml(Xml::Decoded(text)))
            }
            ([b'P', b'K', 3, 4, ..], _) => Workbook::open(bytes).map(Self::Workbook),
            ([0xd0, 0xcf, 0x11, 0xe0, ..], _) => {
                Err("this is an .xls or a password-protected workbook: save it as .xlsx without a password, or as CSV"
                    .to_owned())
            }
            ([0x1f, 0x8b, ..], _) => Err("this is a gzip archive: unpack it first".to_owned()),
            ([b'%', b'P', b'D', b'F', ..], _) => Err("this is a PDF file: export the data as CSV or .xlsx".to_owned()),
            _ => Ok(Self::Text(bytes)),
        }
    }
}

/// A text in the encoding that it most likely has, and the name of that. `is_right` may prefer another one that decodes it:
/// a few Chinese headings are too little for statistics.
pub(crate) fn guessed_text(bytes: &[u8], is_right: impl Fn(&str) -> bool) -> Result<(String, String), String> {
    let likely = detect(bytes);
    if !likely.starts_with("utf")
        && let Some(text) = decode(bytes, "gbk").ok().filter(|text| is_right(text))
    {
        return Ok((text, "gbk".to_owned()));
    }
    Ok((decode(bytes, &likely).map_err(|error| error.to_string())?, likely))
}

/// The tables that a text may be: one for each delimiter that it may have.
pub(crate) fn readings<'a>(
    text: &'a str,
    delimiter: Option<char>,
    quote: Option<char>,
) -> Result<Vec<Box<dyn Table + 'a>>, String> {
    // Room for titles and empty lines: the rows are counted exactly when they are read.
    if text.lines().filter(|line| !line.is_empty()).count() > ROWS_MAX + 1_000 {
        return Err(too_many_rows());
    }
    let delimiters = named_delimiter(text).or(delimiter).map_or(DELIMITERS.to_vec(), |one| vec![one]);
    Ok(delimiters.into_iter().map(|delimiter| Box::new(Text { text, delimiter, quote }) as Box<dyn Table>).collect())
}
