//! The pain.002 report of an ISO 20022 file that is refused as a whole, so that the system that made the file learns of it.
//!
//! A rejection is written only if nothing was sent, and never replaces a report of the same message's payments.

use super::PayFile;
use super::written::run_label;
use crate::clock::now;
use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::pay_file::report::beside;
use crate::tables::source::{self, Source};
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use syndic_client::api::problem::ProblemKind;
use syndic_client::time_text::utc;
use syndic_iso20022::initiation::{Control, Initiation, message_id};
use syndic_iso20022::reasons::NARRATIVE;
use syndic_iso20022::status::{Header, write_group_status};

/// The code of a failure to read a file.
pub(super) const INVALID_FILE: &str = "invalid_file";
/// The code of a failure to load the keys, which says nothing about the file.
pub(super) const SIGNING_KEY: &str = "signing_key";
const INVALID_FORMAT: &str = "FF01";
const EARLIER_PAYMENTS: &str = "This attempt paid nothing. Payments that earlier attempts made are not affected.";

/// What a command collects for the rejection of its file.
#[derive(Debug, Default)]
pub struct Rejection {
    is_ruled_out: AtomicBool,
    has_wrong_count: AtomicBool,
    faults: Mutex<Vec<String>>,
}

impl Rejection {
    /// Notes that orders may be sent from now on.
    pub(super) fn rule_out(&self) {
        self.is_ruled_out.store(true, Ordering::Relaxed);
    }

    /// Notes whether the first wrong control total of a message is a count, rather than a sum.
    pub(super) fn note_totals(&self, initiation: &Initiation) {
        let has_wrong_count =
            |control: &Control| control.declared_count.is_some_and(|(_, count)| count != control.count);
        let has_wrong_sum = |control: &Control| control.declared_sum.is_some_and(|(_, sum)| sum != control.sum);
        let mut controls =
            [&initiation.control].into_iter().chain(initiation.batches.iter().map(|batch| &batch.control));
        let first_wrong = controls.find(|control| has_wrong_count(control) || has_wrong_sum(control));
        self.has_wrong_count.store(first_wrong.is_some_and(has_wrong_count), Ordering::Relaxed);
    }

    /// Notes a fault of a transaction that was shown.
    pub(super) fn note(&self, fault: String) {
        if let Ok(mut faults) = self.faults.lock() {
            faults.push(fault);
        }
    }
}

/// The ISO reason code of a refusal.
fn reason_code(failure: &Failure, has_wrong_count: bool) -> &'static str {
    match failure.code.as_deref().unwrap_or_default() {
        INVALID_FILE => INVALID_FORMAT,
        "control_totals_differ" if has_wrong_count => "AM18",
        "control_totals_differ" => "AM10",
        "currency_conversion" => "AM03",
        "payment_method" => "AG03",
        "similar_order" | "edited_rows" => "AM05",
        "execution_date_in_future" => "DT01",
        "payee_name" => "BE01",
        _ => NARRATIVE,
    }
}

/// Whether a path has a report on the same message as `rejection`, by which something was or may yet be paid.
fn reports_payments(path: &Path, rejection: &str) -> bool {
    let mut start = Vec::new();
    if !path.is_file() || File::open(path).and_then(|file| file.take(4096).read_to_end(&mut start)).is_err() {
        return false;
    }
    let start = String::from_utf8_lossy(&start);
    let original = rejection.lines().find(|line| line.contains("<OrgnlMsgId>"));
    original.is_some_and(|line| start.contains(line.trim())) && !start.contains("<GrpSts>RJCT")
}

impl PayFile {
    /// Writes the report for a failure that refuses an ISO 20022 file, and returns the failure.
    pub(super) fn reject(&self, failure: Failure) -> Failure {
        let is_about_access =
            failure.code.as_deref().is_some_and(|code| code == SIGNING_KEY || code == ProblemKind::NotAllowed.code());
        // A pipe cannot be read again.
        let is_refusal = failure.exit == Exit::Usage && !is_about_access && self.input.file.is_file();
        if is_refusal && !self.dry_run && !self.rejection.is_ruled_out.load(Ordering::Relaxed) {
            match self.write_rejection(&failure) {
                Ok(Some(path)) => feedback::note(format_args!("note:  {} reports the rejection", path.display())),
                Ok(None) => {}
                Err(reason) => feedback::note(format_args!("warning: no status report was written: {reason}")),
            }
        }
        failure
    }

    /// Gives the path of the report; none if the file is no payment initiation.
    fn write_rejection(&self, failure: &Failure) -> Result<Option<PathBuf>, String> {
        let Ok(Source::Xml(xml)) = source::read(&self.input.file) else { return Ok(None) };
        let has_wrong_count = self.rejection.has_wrong_count.load(Ordering::Relaxed);
        let (name, code) = match syndic_iso20022::message_of(xml.reader()?) {
            Ok(name) if name.starts_with("pain.001") || name.starts_with("pain.008") => {
                (name, reason_code(failure, has_wrong_count))
            }
            Ok(_) => return Ok(None),
            Err(_) => ("NOTPROVIDED".to_owned(), INVALID_FORMAT),
        };
        let id = message_id(xml.reader()?).filter(|id| !id.is_empty()).or_else(|| self.run.clone());
        let id = id.unwrap_or_else(|| "NOTPROVIDED".to_owned());
        let run =
            self.run.iter().chain([&id]).find(|label| run_label(label).is_ok()).map_or("NOTPROVIDED", String::as_str);
        let Some(path) = self.written(run, true).map_err(|failure| failure.error)?.status_report else {
            return Ok(None);
        };
        let faults = self.rejection.faults.lock().map(|faults| faults.to_vec()).unwrap_or_default();
        let mut reasons = vec![(code, failure.error.as_str())];
        reasons.extend(faults.iter().map(|fault| (code, fault.as_str())));
        reasons.push((NARRATIVE, EARLIER_PAYMENTS));
        let own_id = format!("STS-{}", now());
        let created = utc(now());
        let mut report = Vec::new();
        let header = Header {
            id: &own_id,
            created: &created,
            original_id: &id,
            original_message: &name,
            count: 0,
            status: "RJCT",
        };
        write_group_status(&mut report, &header, &reasons).map_err(|error| error.to_string())?;
        let path = if reports_payments(&path, &String::from_utf8_lossy(&report)) {
            beside(&path, ".rejected.xml")
        } else {
            path
        };
        std::fs::write(&path, report).map_err(|error| format!("{}: {error}", path.display()))?;
        Ok(Some(path))
    }
}
