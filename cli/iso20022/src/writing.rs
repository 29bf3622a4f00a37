//! Writing a message, element by element. A path such as `Id/Othr/Id` opens and closes several at once.

use quick_xml::escape::escape;
use std::io::{self, Write};

pub(crate) struct Writer<W> {
    output: W,
    open: Vec<&'static str>,
}

impl<W: Write> Writer<W> {
    /// Begins a message such as `camt.053.001.08`, with its root element.
    pub(crate) fn begin(mut output: W, message: &str, root: &'static str) -> io::Result<Self> {
        writeln!(output, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>")?;
        writeln!(output, "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:{message}\">")?;
        let mut writer = Self { output, open: vec!["Document"] };
        writer.open(root)?;
        Ok(writer)
    }

    pub(crate) fn open(&mut self, name: &'static str) -> io::Result<()> {
        writeln!(self.output, "{:indent$}<{name}>", "", indent = 2 * self.open.len())?;
        self.open.push(name);
        Ok(())
    }

    pub(crate) fn close(&mut self) -> io::Result<()> {
        let name = self.open.pop().unwrap_or_default();
        writeln!(self.output, "{:indent$}</{name}>", "", indent = 2 * self.open.len())
    }

    /// Writes a text of at most so many characters; nothing if it is empty.
    pub(crate) fn text(&mut self, path: &str, text: &str, characters_max: usize) -> io::Result<()> {
        let is_xml = |character: &char| !character.is_control() && !matches!(character, '\u{fffe}' | '\u{ffff}');
        let text: String = text.chars().filter(is_xml).take(characters_max).collect();
        if text.is_empty() {
            return Ok(());
        }
        let opening: String = path.split('/').map(|name| format!("<{name}>")).collect();
        let closing: String = path.rsplit('/').map(|name| format!("</{name}>")).collect();
        writeln!(self.output, "{:indent$}{opening}{}{closing}", "", escape(&text), indent = 2 * self.open.len())
    }

    /// Writes elements that are known to be well-formed.
    pub(crate) fn elements(&mut self, xml: &str) -> io::Result<()> {
        if xml.is_empty() {
            return Ok(());
        }
        writeln!(self.output, "{:indent$}{xml}", "", indent = 2 * self.open.len())
    }

    /// Writes a code, a number or a date.
    pub(crate) fn value(&mut self, path: &str, value: impl ToString) -> io::Result<()> {
        self.text(path, &value.to_string(), usize::MAX)
    }

    /// Writes an id. `Max35Text` has no room for a UUID with its hyphens, so it loses them; any other long id is cut.
    pub(crate) fn id(&mut self, path: &str, id: &str) -> io::Result<()> {
        let is_uuid = id.len() == 36 && id.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
        self.text(path, &if is_uuid { id.replace('-', "") } else { id.to_owned() }, 35)
    }

    pub(crate) fn amount(&mut self, amount: &str, currency: &str) -> io::Result<()> {
        self.named_amount("Amt", amount, currency)
    }

    pub(crate) fn named_amount(&mut self, name: &str, amount: &str, currency: &str) -> io::Result<()> {
        writeln!(
            self.output,
            "{:indent$}<{name} Ccy=\"{}\">{amount}</{name}>",
            "",
            escape(currency),
            indent = 2 * self.open.len()
        )
    }

    /// Closes all that is open.
    pub(crate) fn end(mut self) -> io::Result<()> {
        while !self.open.is_empty() {
            self.close()?;
        }
        self.output.flush()
    }
}
