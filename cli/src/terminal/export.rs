//! Where an export goes: a file, or standard output.

use crate::terminal::output;
use std::fs::File;
use std::io::{self, BufWriter, IsTerminal, Write};
use std::path::Path;
use syndic_back_office::failure::Failure;

/// Where an export goes: a file, which appears only when it is whole, or standard output.
pub(crate) struct Export<'a> {
    path: Option<&'a Path>,
    partial: Option<std::path::PathBuf>,
    writer: Option<BufWriter<Box<dyn Write>>>,
    /// For a terminal, where control characters are escaped.
    shown: Vec<u8>,
}

/// Says so if a file's name promises another format than the default, in which it is about to be written.
pub(crate) fn note_default_format(path: Option<&Path>, default: &str) {
    let extension = path.and_then(Path::extension).and_then(|text| text.to_str()).map(str::to_ascii_lowercase);
    if let Some(named) = extension.filter(|named| ["csv", "json", "xlsx"].contains(&named.as_str()) && named != default)
    {
        output::note(format_args!(
            "note:  the file is written in the format {default}; for {named}, add --format {named}"
        ));
    }
}

impl<'a> Export<'a> {
    pub(crate) fn begin(path: Option<&'a Path>, is_binary: bool) -> Result<Self, Failure> {
        let is_device = |path: &Path| std::fs::metadata(path).is_ok_and(|found| !found.is_file());
        let partial = path.filter(|path| !is_device(path)).map(|path| format!("{}.partial", path.display()).into());
        let mut export = Self { path, partial, writer: None, shown: Vec::new() };
        let writer: Option<Box<dyn Write>> = match export.partial.as_deref().or(path) {
            Some(path) => Some(Box::new(File::create(path).map_err(|error| export.fault(error))?)),
            None if !io::stdout().is_terminal() => Some(Box::new(io::stdout())),
            None if is_binary => {
                return Err(Failure::usage("a workbook cannot be shown in a terminal").hint("add --out FILE"));
            }
            None => None,
        };
        export.writer = writer.map(BufWriter::new);
        Ok(export)
    }

    pub(crate) fn writer(&mut self) -> &mut dyn Write {
        match &mut self.writer {
            Some(writer) => writer,
            None => &mut self.shown,
        }
    }

    fn fault(&self, error: impl std::fmt::Display) -> Failure {
        Failure::usage(format!(
            "cannot write {}: {error}",
            self.path.map_or_else(|| "the output".to_owned(), |path| path.display().to_string())
        ))
    }

    /// Ends it, given how writing went.
    pub(crate) fn end(mut self, written: io::Result<()>) -> Result<(), Failure> {
        let finished =
            written.and_then(|()| self.writer().flush()).and_then(|()| match self.partial.as_ref().zip(self.path) {
                Some((partial, path)) => std::fs::rename(partial, path),
                None => output::print(&String::from_utf8_lossy(&self.shown)).map(drop),
            });
        finished.or_else(|error| if is_closed_pipe(&error) { Ok(()) } else { Err(self.fault(error)) })
    }
}

/// Whether the reader has gone, as `head` does. A CSV writer wraps that error in one of its own.
fn is_closed_pipe(error: &io::Error) -> bool {
    match error.get_ref().and_then(|inner| inner.downcast_ref::<csv::Error>()).map(csv::Error::kind) {
        Some(csv::ErrorKind::Io(inner)) => is_closed_pipe(inner),
        _ => error.kind() == io::ErrorKind::BrokenPipe,
    }
}

impl Drop for Export<'_> {
    fn drop(&mut self) {
        // It is gone already if the export is whole.
        let _ = self.partial.as_ref().map(std::fs::remove_file);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_export_ends_quietly_only_if_its_reader_has_gone() {
        for (kind, is_quiet) in [(io::ErrorKind::BrokenPipe, true), (io::ErrorKind::StorageFull, false)] {
            for error in [io::Error::from(kind), csv::Error::from(io::Error::from(kind)).into()] {
                let export = Export { path: None, partial: None, writer: None, shown: Vec::new() };
                assert_eq!(export.end(Err(error)).is_ok(), is_quiet, "{kind}");
            }
        }
    }
}
