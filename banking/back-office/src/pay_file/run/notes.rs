//! What a run tells its clerk while it works.

use super::PayFile;
use crate::feedback;
use crate::pay_file::columns::Fault;
use crate::pay_file::input::Input;

/// How many faults are shown; the rest are counted.
pub(super) const FAULTS_SHOWN: usize = 20;

impl PayFile {
    /// Shows what is wrong with rows; beyond some, only how many there are.
    pub(super) fn show(&self, input: &Input<'_>, faults: impl ExactSizeIterator<Item = Fault>) {
        let more = faults.len().saturating_sub(FAULTS_SHOWN);
        for fault in faults.take(FAULTS_SHOWN) {
            let fault = input.describe(&fault);
            feedback::note(format_args!("{} {fault}", self.input.file.display()));
            self.rejection.note(fault);
        }
        if more > 0 {
            feedback::note(format_args!("and {more} more"));
        }
    }
}

/// Shows warnings; beyond some, only how many there are.
pub(super) fn note_warnings(warnings: &[String]) {
    warnings.iter().take(FAULTS_SHOWN).for_each(|warning| feedback::note(format_args!("warning: {warning}")));
    if warnings.len() > FAULTS_SHOWN {
        feedback::note(format_args!("and {} more warnings (--json lists all)", warnings.len() - FAULTS_SHOWN));
    }
}

/// Lists the accounts to open: a mistyped number is among them.
pub(super) fn note_opened(accounts: &[String], when: &str) {
    if accounts.is_empty() {
        return;
    }
    let listed: Vec<&str> = accounts.iter().take(FAULTS_SHOWN).map(String::as_str).collect();
    let more = match accounts.len().saturating_sub(FAULTS_SHOWN) {
        0 => String::new(),
        more => format!(" and {more} more (--json lists all)"),
    };
    feedback::note(format_args!("note:  {} account(s) {when}: {}{more}", accounts.len(), listed.join(", ")));
}
