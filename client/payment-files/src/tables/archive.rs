//! The ZIP archive of an .xlsx workbook: how large its parts are, which of them are sheets, and which rows these hide.

use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use std::collections::{BTreeSet, HashMap};
use std::fmt::Display;
use std::io::{BufReader, Cursor, Read};
use std::sync::Arc;
use zip::ZipArchive;

/// The most that a workbook may unpack to, and the most for a part that is held in memory whole.
const UNPACKED_BYTES_MAX: u64 = 1024 * 1024 * 1024;
const PART_BYTES_MAX: u64 = 256 * 1024 * 1024;
/// Real sheets shrink to about a tenth.
const RATIO_MAX: u64 = 200;
const SHEETS_MAX: usize = 1_000;
const PATH_BYTES_MAX: usize = 1_024;

/// A part of an archive.
#[derive(Debug, Clone, Copy)]
pub(super) struct Part {
    index: usize,
    /// Its size when it is unpacked.
    pub(super) bytes: u64,
}

/// An archive that unpacks within the limits.
pub(super) struct Archive {
    zip: ZipArchive<Cursor<Arc<[u8]>>>,
    parts: HashMap<String, Part>,
}

fn damaged(error: impl Display) -> String {
    format!("the workbook is damaged: {error}")
}

/// The refusal of an archive that is something else.
pub(super) fn no_workbook(error: impl Display) -> String {
    format!("this archive is no .xlsx workbook ({error}): unpack it, or save it as .xlsx or CSV")
}

/// The same for every spelling of a part's path.
fn normalised(path: &str) -> String {
    path.replace('\\', "/").trim_start_matches('/').to_ascii_lowercase()
}

/// The value of an attribute, whatever its namespace.
fn attribute(tag: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut attributes = tag.attributes();
    attributes.with_checks(false);
    let found = attributes.map_while(Result::ok).find(|attribute| {
        let key: &str = attribute.key.as_ref();
        key.rsplit(':').next() == Some(name)
    })?;
    let value = found.normalized_value(XmlVersion::Implicit1_0).ok()?;
    Some(value.into_owned())
}

impl Archive {
    /// Refuses an archive that would unpack to too much, whatever it says of itself.
    pub(super) fn open(bytes: Arc<[u8]>) -> Result<Self, String> {
        let limit = (bytes.len() as u64 * RATIO_MAX).clamp(16 << 20, UNPACKED_BYTES_MAX);
        let mut zip = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
        let (mut left, mut parts) = (limit, HashMap::new());
        for index in 0..zip.len() {
            let mut part = zip.by_index(index).map_err(damaged)?;
            let name = String::from_utf8_lossy(part.name_raw()).into_owned();
            let most = if name.starts_with("xl/worksheets/") { left } else { left.min(PART_BYTES_MAX) };
            let size = match part.size() {
                declared if declared > most => declared,
                _ => std::io::copy(&mut (&mut part).take(most + 1), &mut std::io::sink()).map_err(damaged)?,
            };
            if size > most {
                return Err(format!(
                    "{} unpacks to more than the limit of {} MiB for this file, like an archive bomb: save the data as CSV",
                    super::excerpt(&name),
                    most.min(limit) >> 20
                ));
            }
            left -= size;
            if parts.insert(normalised(&name), Part { index, bytes: size }).is_some() && size > 0 {
                return Err(damaged(format_args!("it has the part {} twice", super::excerpt(&name))));
            }
        }
        Ok(Self { zip, parts })
    }

    fn part(&self, path: &str) -> Result<Part, String> {
        self.parts
            .get(&normalised(path))
            .copied()
            .ok_or_else(|| no_workbook(format_args!("it has no {}", super::excerpt(path))))
    }

    /// Gives each start tag with a name to `each`.
    fn each_tag(
        &mut self,
        part: Part,
        name: &str,
        mut each: impl FnMut(&BytesStart<'_>) -> Result<(), String>,
    ) -> Result<(), String> {
        let mut reader = Reader::from_reader(BufReader::new(self.zip.by_index(part.index).map_err(damaged)?));
        reader.config_mut().check_end_names = false;
        let mut buffer = Vec::new();
        loop {
            buffer.clear();
            match reader.read_event_into(&mut buffer).map_err(damaged)? {
                Event::Start(tag) | Event::Empty(tag) => {
                    let found = tag.local_name();
                    let found: &str = found.as_ref();
                    if found == name {
                        each(&tag)?;
                    }
                }
                Event::Eof => return Ok(()),
                _ => {}
            }
        }
    }

    /// The id, type and target of each relationship in a part.
    fn relationships(&mut self, path: &str) -> Result<Vec<[String; 3]>, String> {
        let (part, mut found) = (self.part(path)?, Vec::new());
        self.each_tag(part, "Relationship", |tag| {
            let values = ["Id", "Type", "Target"].map(|name| attribute(tag, name).unwrap_or_default());
            if values.iter().any(|value| value.len() > PATH_BYTES_MAX) || found.len() >= 100 * SHEETS_MAX {
                return Err(damaged("its relationships are too long"));
            }
            found.push(values);
            Ok(())
        })?;
        Ok(found)
    }

    /// The part of each sheet, in the workbook's order. No two share one, so that reading them all reads the archive once.
    pub(super) fn sheets(&mut self) -> Result<Vec<Option<Part>>, String> {
        let package = self.relationships("_rels/.rels")?;
        let [_, _, main] = package
            .iter()
            .rfind(|[_, kind, _]| kind.ends_with("/relationships/officeDocument"))
            .ok_or_else(|| no_workbook("it names no main part"))?;
        let (directory, name) = main.split_at(main.rfind('/').map_or(0, |slash| slash + 1));
        let name = if name.is_empty() { "workbook.xml" } else { name };
        let mut targets: HashMap<String, Option<Part>> = HashMap::new();
        for [id, _, target] in self.relationships(&format!("{directory}_rels/{name}.rels"))? {
            let path = if target.starts_with('/') { target } else { format!("{directory}{target}") };
            targets.insert(id, self.part(&path).ok());
        }
        let workbook = self.part(&format!("{directory}{name}"))?;
        let (mut sheets, mut taken) = (Vec::new(), BTreeSet::new());
        self.each_tag(workbook, "sheet", |tag| {
            let part = attribute(tag, "id").and_then(|id| targets.get(&id).copied().flatten());
            if sheets.len() >= SHEETS_MAX {
                return Err(format!(
                    "the workbook has more than the limit of {SHEETS_MAX} sheets: save the data as CSV"
                ));
            }
            if part.is_some_and(|part| !taken.insert(part.index)) {
                return Err(damaged("two sheets share their content"));
            }
            sheets.push(part);
            Ok(())
        })?;
        Ok(sheets)
    }

    /// The lines of a sheet's rows that are hidden, filtered out or without height, in ascending order.
    pub(super) fn hidden_lines(&mut self, sheet: Part) -> Result<Vec<usize>, String> {
        let (mut hidden, mut line) = (Vec::new(), 0_usize);
        self.each_tag(sheet, "row", |tag| {
            line = attribute(tag, "r").and_then(|number| number.parse().ok()).unwrap_or(line.saturating_add(1));
            let is_flat =
                attribute(tag, "ht").is_some_and(|height| height.parse::<f64>().is_ok_and(|points| points < 1.0));
            if is_flat || matches!(attribute(tag, "hidden").as_deref(), Some("1" | "true")) {
                hidden.push(line);
            }
            Ok(())
        })?;
        hidden.sort_unstable();
        Ok(hidden)
    }
}
