//! What kind of file some bytes are.

use super::decoding::{decode, detect};
use super::rows::{Text, named_delimiter};
#[cfg(feature = "xlsx")]
use super::workbook::Workbook;
use super::{ROWS_MAX, Table, too_many_rows};
use std::io::BufRead;

/// The kind of a file shows within so many bytes.
pub const START_BYTES: usize = 4_096;
const DELIMITERS: [char; 4] = [',', ';', '\t', '|'];

/// A file.
pub enum Source {
    Text(Vec<u8>),
    #[cfg(feature = "xlsx")]
    Workbook(Workbook),
    Xml(Xml),
}

/// Begins to read a file that is not held in memory.
pub type Reopen = Box<dyn Fn() -> Result<Box<dyn BufRead>, String> + Send + Sync>;

/// An XML file, which can be read any number of times.
pub enum Xml {
    Streamed(Reopen),
    Decoded(String),
}

impl Xml {
    pub fn reader(&self) -> Result<Box<dyn BufRead + '_>, String> {
        match self {
            Self::Streamed(reopen) => {
                let reader: Box<dyn BufRead> = reopen()?;
                Ok(reader)
            }
            Self::Decoded(text) => Ok(Box::new(text.as_bytes())),
        }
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

/// Whether a file that begins with these bytes is XML in UTF-8, which need not be held in memory.
pub fn is_streamable(start: &[u8]) -> bool {
    xml_encoding(start).as_deref() == Some("utf-8")
}

impl Source {
    pub fn of(bytes: Vec<u8>) -> Result<Self, String> {
        let encoding = xml_encoding(bytes.get(..START_BYTES).unwrap_or(&bytes));
        match (bytes.as_slice(), encoding) {
            (_, Some(encoding)) => {
                let text = decode(&bytes, &encoding)
                    .or_else(|error| String::from_utf8(bytes).map_err(|_| error.to_string()))?;
                Ok(Self::Xml(Xml::Decoded(text)))
            }
            #[cfg(not(feature = "xlsx"))]
            ([b'P', b'K', 3, 4, ..], _) => Err("this is a workbook: save the sheet as CSV".to_owned()),
            #[cfg(feature = "xlsx")]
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
pub fn guessed_text(bytes: &[u8], is_right: impl Fn(&str) -> bool) -> Result<(String, String), String> {
    let likely = detect(bytes);
    if !likely.starts_with("utf")
        && let Some(text) = decode(bytes, "gbk").ok().filter(|text| is_right(text))
    {
        return Ok((text, "gbk".to_owned()));
    }
    Ok((decode(bytes, &likely).map_err(|error| error.to_string())?, likely))
}

/// The tables that a text may be: one for each delimiter that it may have.
pub fn readings<'a>(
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
