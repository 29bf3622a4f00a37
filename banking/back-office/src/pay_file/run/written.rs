//! A run's label, and the files that it writes.

use super::PayFile;
use crate::failure::Failure;
use crate::pay_file::outputs;
use crate::pay_file::report::{self, beside};
use std::path::{Path, PathBuf};
use syndic_types::codec::Text;
use syndic_types::instruction::RUN_LABEL_BYTES_MAX;

/// The files that a run writes.
pub(super) struct Written {
    pub(super) result: PathBuf,
    pub(super) journal: PathBuf,
    pub(super) questions: PathBuf,
    pub(super) status_report: Option<PathBuf>,
}

/// Blanks around a label, which nobody sees, would make it that of another run, and pay everything again.
pub(super) fn run_label(text: &str) -> Result<Text<RUN_LABEL_BYTES_MAX>, Failure> {
    if text.is_empty() || text.trim() != text {
        let needed = "expected a label such as 2026-11, without leading or trailing spaces";
        return Err(Failure::usage(format!("--run {text:?}: {needed}")));
    }
    crate::failure::parse("--run", text)
}

impl PayFile {
    /// Where the results of a run go, unless that would overwrite an input.
    pub(super) fn written(&self, run: &str, is_message: bool) -> Result<Written, Failure> {
        let result = self.result.clone().unwrap_or_else(|| beside(&self.input.file, &format!(".{run}.result.csv")));
        let by_default = || is_message.then(|| beside(&self.input.file, &format!(".{run}.pain.002.xml")));
        let (journal, status_report) = (beside(&result, ".journal"), self.status_report.clone().or_else(by_default));
        let keys = self.payer_key.iter().map(PathBuf::as_path);
        let operators = self.operator_key.iter().filter_map(|text| Some(Path::new(text.split_once('=')?.1)));
        let inputs: Vec<outputs::Named<'_>> = std::iter::once(("the payment file", self.input.file.as_path()))
            .chain(self.input.layout.as_deref().map(|path| ("the layout", path)))
            .chain(keys.chain(operators).map(|path| ("a key file", path)))
            .collect();
        let partial = report::partial(&result);
        let questions = beside(self.result.as_ref().unwrap_or(&self.input.file), &format!(".{run}.questions.csv"));
        let always = [
            ("the questions", questions.as_path()),
            ("--result", result.as_path()),
            ("the journal", &journal),
            ("--result", &partial),
        ];
        let optional = [("--skip-bad", &self.skip_bad), ("--status-report", &status_report)];
        let optional = optional.into_iter().filter_map(|(name, path)| Some((name, path.as_deref()?)));
        outputs::check(&inputs, &always.into_iter().chain(optional).collect::<Vec<_>>())?;
        Ok(Written { result, journal, questions, status_report })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::failure::Exit;

    #[test]
    fn a_label_with_blanks_around_it_is_not_taken_for_another_run() {
        for text in ["2026-11", "November 2026"] {
            assert_eq!(run_label(text).unwrap().as_str(), text);
        }
        for text in ["", " ", "2026-11 ", "\u{a0}2026-11"] {
            assert_eq!(run_label(text).unwrap_err().exit, Exit::Usage, "{text:?}");
        }
    }
}
