//! Walking through a message: the path, text and line of each element below `Document`.

use crate::decimal::Decimal;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use std::io::BufRead;

/// How deep elements may be nested.
const DEPTH_MAX: usize = 64;
/// The longest text, tag or comment, in bytes.
const PIECE_BYTES_MAX: u64 = 1024 * 1024;
/// The longest text that a reader keeps, in bytes. The schemas allow at most 140 characters there.
pub(crate) const FIELD_BYTES_MAX: usize = 1024;
/// The longest name of an element or a message, and the longest currency, in bytes.
const NAME_BYTES_MAX: usize = 128;
const ATTRIBUTES_MAX: usize = 128;

/// Why a message can't be read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {reason}")]
pub struct ReadError {
    /// Where, from 1.
    pub line: usize,
    /// What is wrong.
    pub reason: String,
}

/// An element that has ended.
pub(crate) struct Element<'a> {
    /// The message's name and version, such as `pain.001.001.09`.
    pub(crate) message: &'a str,
    /// The local names below the message's root element, joined by `/`.
    pub(crate) path: &'a str,
    /// Its text, without white space around it.
    pub(crate) text: &'a str,
    /// The last `Ccy` attribute.
    pub(crate) currency: &'a str,
    /// The line on which it begins.
    pub(crate) line: usize,
    /// Its text with the white space around it.
    pub(crate) untrimmed: &'a str,
    pub(crate) tag: &'a Tag,
    ancestors: &'a [Tag],
}

/// The start of an element.
#[derive(Default)]
pub(crate) struct Tag {
    /// The length of the path before it.
    path_bytes: usize,
    line: usize,
    prefix: String,
    /// Names and values, including namespace declarations.
    pub(crate) attributes: Vec<(String, String)>,
    /// Whether a text precedes one of its children.
    pub(crate) is_mixed: bool,
}

impl Element<'_> {
    /// Its namespace; empty if it has none.
    pub(crate) fn namespace(&self) -> &str {
        let key = if self.tag.prefix.is_empty() { "xmlns".to_owned() } else { format!("xmlns:{}", self.tag.prefix) };
        let mut attributes = self.ancestors.iter().chain([self.tag]).rev().flat_map(|tag| &tag.attributes);
        attributes.find(|(name, _)| *name == key).map_or("", |(_, value)| value.as_str())
    }

    pub(crate) fn fault(&self, reason: impl std::fmt::Display) -> ReadError {
        let name = self.path.rsplit('/').next().unwrap_or_default();
        ReadError {
            line: self.line,
            reason: format!("{name} {:?}: {reason}", self.text.chars().take(60).collect::<String>()),
        }
    }

    /// Its text, if that is short enough to keep, and to repeat for every transaction.
    pub(crate) fn field(&self) -> Result<&str, ReadError> {
        if self.text.len() > FIELD_BYTES_MAX {
            return Err(
                self.fault(format_args!("it has {} bytes, more than the limit of {FIELD_BYTES_MAX}", self.text.len()))
            );
        }
        Ok(self.text)
    }

    pub(crate) fn decimal(&self) -> Result<Decimal, ReadError> {
        self.text.parse().map_err(|reason| self.fault(reason))
    }
}

/// The name and version of the message in an XML file, such as `pain.001.001.09`.
///
/// # Errors
/// The file has no ISO 20022 message.
pub fn message_of(input: impl BufRead) -> Result<String, ReadError> {
    walk(input, |_| Ok(false))
}

/// The message that a namespace names: `urn:iso:std:iso:20022:tech:xsd:pain.001.001.09`, or `…/pain.001.001.03.ch.02.xsd`.
fn named_by(namespace: &str) -> Option<&str> {
    let name = namespace.rsplit([':', '/']).next()?.trim_end_matches(".xsd");
    let mut parts = name.split('.');
    let is_area = parts.next()?.len() == 4 && name.len() <= NAME_BYTES_MAX;
    (is_area && parts.take(3).filter(|part| part.parse::<u16>().is_ok()).count() == 3).then_some(name)
}

#[derive(Default)]
struct Walker {
    open: Vec<Tag>,
    /// The depth of the `Document` that is open.
    document: Option<usize>,
    /// The last message that a namespace named, and that of the `Document`.
    named: String,
    message: String,
    path: String,
    text: String,
    currency: String,
}

impl Walker {
    fn start(&mut self, tag: &BytesStart<'_>, line: usize) -> Result<(), String> {
        if self.open.len() >= DEPTH_MAX {
            return Err(format!("elements are nested more than {DEPTH_MAX} deep"));
        }
        let name = tag.local_name();
        let name: &str = name.as_ref();
        if name.len() > NAME_BYTES_MAX {
            return Err(format!("the name of an element is longer than {NAME_BYTES_MAX} bytes"));
        }
        // An amount without a currency must not take that of an earlier one.
        if matches!(name, "Amt" | "InstdAmt") || name.ends_with("IntrBkSttlmAmt") {
            self.currency.clear();
        }
        let mut attributes = Vec::new();
        for (count, attribute) in tag.attributes().enumerate() {
            if count >= ATTRIBUTES_MAX {
                return Err(format!("the element {name} has more than {ATTRIBUTES_MAX} attributes"));
            }
            let attribute = attribute.map_err(|error| error.to_string())?;
            let key: &str = attribute.key.as_ref();
            let value = attribute.normalized_value(XmlVersion::Implicit1_0).map_err(|error| error.to_string())?;
            attributes.push((key.to_owned(), value.to_string()));
            if key == "Ccy" {
                if value.len() > NAME_BYTES_MAX {
                    return Err(format!("the currency of {name} is longer than {NAME_BYTES_MAX} bytes"));
                }
                value.trim().clone_into(&mut self.currency);
            } else if let Some(name) =
                named_by(&value).filter(|name| key.starts_with("xmlns") && !name.starts_with("head"))
            {
                name.clone_into(&mut self.named);
            }
        }
        if let Some(parent) = self.open.last_mut() {
            parent.is_mixed |= !self.text.trim().is_empty();
        }
        let qualified = tag.name();
        let qualified: &str = qualified.as_ref();
        let prefix = qualified.split_once(':').map_or("", |(prefix, _)| prefix).to_owned();
        self.open.push(Tag { path_bytes: self.path.len(), line, prefix, attributes, is_mixed: false });
        self.text.clear();
        match self.document {
            Some(depth) if self.open.len() > depth + 1 => self.path.extend(["/", name]),
            None if name == "Document" && !self.message.is_empty() => {
                return Err("the file has a second message: put each into a file of its own".to_owned());
            }
            None if name == "Document" && self.named.is_empty() => {
                return Err("the Document element has no ISO 20022 namespace".to_owned());
            }
            None if name == "Document" => (self.document, self.message) = (Some(self.open.len()), self.named.clone()),
            Some(_) | None => {}
        }
        Ok(())
    }

    fn end(&mut self, visit: &mut impl FnMut(&Element<'_>) -> Result<bool, ReadError>) -> Result<bool, ReadError> {
        self.document.take_if(|depth| *depth == self.open.len());
        let tag = self.open.pop().unwrap_or_default();
        let goes_on = match self.path.strip_prefix('/') {
            Some(path) => visit(&Element {
                message: &self.message,
                path,
                text: self.text.trim(),
                currency: &self.currency,
                line: tag.line,
                untrimmed: &self.text,
                tag: &tag,
                ancestors: &self.open,
            })?,
            None => true,
        };
        self.path.truncate(tag.path_bytes);
        self.text.clear();
        Ok(goes_on)
    }

    fn append(&mut self, text: &str) -> Result<(), String> {
        self.text.push_str(text);
        if self.text.len() as u64 > PIECE_BYTES_MAX { Err("a text is longer than 1 MiB".to_owned()) } else { Ok(()) }
    }
}

/// Visits each element when it ends, for as long as `visit` says so; gives the message's name.
pub(crate) fn walk(
    input: impl BufRead,
    mut visit: impl FnMut(&Element<'_>) -> Result<bool, ReadError>,
) -> Result<String, ReadError> {
    let mut reader = Reader::from_reader(input.take(PIECE_BYTES_MAX));
    reader.config_mut().expand_empty_elements = true;
    let (mut walker, mut buffer, mut line) = (Walker::default(), Vec::new(), 1);
    loop {
        buffer.clear();
        reader.get_mut().set_limit(PIECE_BYTES_MAX);
        let (event, fault) = (reader.read_event_into(&mut buffer), |reason: String| ReadError { line, reason });
        if reader.get_ref().limit() == 0 {
            return Err(fault("a text, tag or comment is longer than 1 MiB".to_owned()));
        }
        match event.map_err(|error| fault(format!("invalid XML: {error}")))? {
            Event::Start(tag) => walker.start(&tag, line).map_err(fault)?,
            Event::End(_) if !walker.end(&mut visit)? => return Ok(walker.message),
            Event::Text(text) => walker.append(&text.xml10_content()).map_err(fault)?,
            Event::CData(text) => walker.append(&text.xml10_content()).map_err(fault)?,
            Event::GeneralRef(name) => {
                let character = name.resolve_char_ref().ok().flatten().map(String::from);
                let name = name.xml10_content();
                let text = character.as_deref().or_else(|| resolve_predefined_entity(&name));
                walker
                    .append(text.ok_or_else(|| fault(format!("the entity &{name}; is not allowed")))?)
                    .map_err(fault)?;
            }
            Event::DocType(_) => return Err(fault("a DOCTYPE is not allowed in an ISO 20022 message".to_owned())),
            Event::Eof if !walker.open.is_empty() => {
                return Err(fault("the file is cut off: it ends inside an element".to_owned()));
            }
            Event::Eof if walker.message.is_empty() => {
                return Err(ReadError {
                    line: 1,
                    reason: "this XML file has no ISO 20022 Document element".to_owned(),
                });
            }
            Event::Eof => return Ok(walker.message),
            _ => {}
        }
        line += buffer.iter().filter(|byte| **byte == b'\n').count();
    }
}
