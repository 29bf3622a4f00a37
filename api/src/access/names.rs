//! The institution's own records of its account holders' names, and the limit on guessing them.
//!
//! - no name appears in an error or in the log;
//! - a file that cannot be read leaves the previous records in force.

use std::collections::{BTreeMap, HashMap};
use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::name::{NAME_CHARACTERS_MAX, NameMatch};
use syndic_api_schema::name_matching;
use syndic_api_schema::problem::ProblemKind;
use syndic_service::failure::Failure;
use syndic_types::account::AccountId;
use syndic_types::hash::{Context, hash};
use syndic_types::institution::InstitutionCode;
use tokio::time::Instant;

/// The largest file of records: about five million accounts.
const FILE_BYTES_MAX: u64 = 256 << 20;
/// The most names of one account: joint holders and trading names.
const NAMES_PER_ACCOUNT_MAX: usize = 16;
/// The wrong names that one credential may try in a [`GUESS_PERIOD`]. Matches are free, so a correct file of any size passes.
const GUESSES_MAX: usize = 10_000;
const GUESS_PERIOD: Duration = Duration::from_secs(60 * 60);

/// The names of each account, in the order of the file, and the file's digest.
pub(crate) struct Records(HashMap<AccountId, Vec<Box<str>>>, String);

impl Records {
    fn read(path: &Path, institution: InstitutionCode) -> Result<Self, String> {
        let mut bytes = Vec::new();
        let read = File::open(path).and_then(|file| file.take(FILE_BYTES_MAX + 1).read_to_end(&mut bytes));
        if read.map_err(|error| error.to_string())? as u64 > FILE_BYTES_MAX {
            return Err(format!("the file is larger than the limit of {} MiB", FILE_BYTES_MAX >> 20));
        }
        let text = std::str::from_utf8(&bytes)
            .map_err(|error| format!("byte {} is not UTF-8: save the file as CSV in UTF-8", error.valid_up_to()))?;
        Self::parse(text.trim_start_matches('\u{feff}'), institution)
    }

    fn parse(text: &str, institution: InstitutionCode) -> Result<Self, String> {
        let delimiter = text.bytes().find(|byte| b",;\t".contains(byte)).unwrap_or(b',');
        let mut reader = csv::ReaderBuilder::new()
            .delimiter(delimiter)
            .flexible(true)
            .trim(csv::Trim::All)
            .from_reader(text.as_bytes());
        let headings = reader.headers().map_err(|error| error.to_string())?;
        let column = |name: &str| headings.iter().position(|heading| heading.eq_ignore_ascii_case(name));
        let (account_column, name_column) =
            column("account").zip(column("name")).ok_or("line 1: expected the columns `account` and `name`")?;
        let width = headings.len();
        let mut records: HashMap<AccountId, Vec<Box<str>>> = HashMap::new();
        for row in reader.records() {
            let row = row.map_err(|error| error.to_string())?;
            let fault = |reason: String| format!("line {}: {reason}", line_of(&row, text));
            let (account, name) =
                (row.get(account_column).unwrap_or_default(), row.get(name_column).unwrap_or_default());
            if row.iter().all(str::is_empty) {
                continue;
            }
            if row.len() != width {
                return Err(fault(format!(
                    "{} cells for {width} columns: put a name with a comma in quotes",
                    row.len()
                )));
            }
            // The cell is not shown: with swapped columns it holds a name.
            let account = account.parse::<AccountId>().map_err(|reason| fault(reason.to_string()))?;
            if account.institution != institution {
                return Err(fault(format!("{account} is not an account of {institution}")));
            }
            if !(1..=NAME_CHARACTERS_MAX).contains(&name.chars().count()) || name.contains(char::is_control) {
                return Err(fault(format!(
                    "the name of {account} must have 1 to {NAME_CHARACTERS_MAX} characters, on one line"
                )));
            }
            let names = records.entry(account).or_default();
            if names.len() == NAMES_PER_ACCOUNT_MAX {
                return Err(fault(format!("{account} has more than {NAMES_PER_ACCOUNT_MAX} names")));
            }
            names.reserve_exact(1);
            names.push(name.into());
        }
        Ok(Self(records, hash(Context::Name, text.as_bytes()).to_string()))
    }

    pub(crate) fn digest(&self) -> &str {
        &self.1
    }

    pub(crate) fn by_account(&self) -> BTreeMap<String, Vec<String>> {
        self.0
            .iter()
            .map(|(account, names)| (account.to_string(), names.iter().map(ToString::to_string).collect()))
            .collect()
    }

    /// The name that statements show.
    pub(crate) fn name_of(&self, account: AccountId) -> Option<&str> {
        self.0.get(&account)?.first().map(|name| &**name)
    }

    /// The best result among the names of an account.
    pub(crate) fn check(&self, account: AccountId, given: &str) -> NameMatch {
        self.0.get(&account).map_or(NameMatch::NotAvailable, |names| name_matching::best(given, names))
    }
}

/// The line on which a row begins. The reader's own position precedes the line breaks that it skipped.
fn line_of(row: &csv::StringRecord, text: &str) -> usize {
    let position = row.position().and_then(|position| usize::try_from(position.byte()).ok()).unwrap_or_default();
    let rest = text.get(position..).unwrap_or_default().trim_start_matches(['\r', '\n']);
    1 + text.matches('\n').count() - rest.matches('\n').count()
}

/// The records in force, and each credential's wrong guesses since the start of its period.
#[derive(Default)]
pub(crate) struct CustomerNames {
    records: Mutex<Option<Arc<Records>>>,
    /// How often they were loaded, and which of those loads the bank store has.
    loads: AtomicU64,
    imported: AtomicU64,
    guesses: Mutex<HashMap<String, (Instant, usize)>>,
}

impl CustomerNames {
    /// Replaces the records by those of a file, or by none.
    pub(super) fn load(&self, path: Option<&Path>, institution: InstitutionCode) -> Result<(), String> {
        let read = |path: &Path| {
            Records::read(path, institution).map_err(|reason| format!("`customer_names`: {}: {reason}", path.display()))
        };
        let records = path.map(read).transpose()?.map(Arc::new);
        *self.records.lock().unwrap_or_else(PoisonError::into_inner) = records;
        self.loads.fetch_add(1, Ordering::SeqCst);
        Ok(())
    }

    /// The number of the last load, unless the bank store has it.
    pub(crate) fn unimported(&self) -> Option<u64> {
        Some(self.loads.load(Ordering::SeqCst)).filter(|load| *load != self.imported.load(Ordering::SeqCst))
    }

    pub(crate) fn note_imported(&self, load: u64) {
        self.imported.store(load, Ordering::SeqCst);
    }

    pub(crate) fn records(&self) -> Option<Arc<Records>> {
        self.records.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Refuses a credential that has used up its guesses. This precedes the comparison, so a refusal reveals no result.
    pub(crate) fn admit(&self, credential: &str, now: Instant) -> Result<(), Failure> {
        let mut guesses = self.guesses.lock().unwrap_or_else(PoisonError::into_inner);
        guesses.retain(|_, (since, _)| now.duration_since(*since) < GUESS_PERIOD);
        let Some((since, _)) = guesses.get(credential).filter(|(_, count)| *count >= GUESSES_MAX) else {
            return Ok(());
        };
        let minutes = GUESS_PERIOD.saturating_sub(now.duration_since(*since)).as_secs().div_ceil(60);
        let detail = format!(
            "rate limit exceeded: {GUESSES_MAX} names did not match within an hour; checks resume in {minutes} minutes"
        );
        Err(Failure::new(ProblemKind::TryLater, detail).with_hint("correct the names, and send the request again then"))
    }

    pub(crate) fn count_guesses(&self, credential: &str, count: usize, now: Instant) {
        let mut guesses = self.guesses.lock().unwrap_or_else(PoisonError::into_inner);
        guesses.entry(credential.to_owned()).or_insert((now, 0)).1 += count;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<Records, String> {
        Records::parse(text, "AB".parse().unwrap())
    }

    #[test]
    fn an_account_can_have_several_names_and_the_first_is_shown() {
        let records = parse("Name;Account\r\n\"Weber; Anna\";AB11-1001\r\n;\r\nJonas Weber; AB11-1001\r\n").unwrap();
        let account = "AB11-1001".parse().unwrap();
        assert_eq!(records.name_of(account), Some("Weber; Anna"));
        assert_eq!(records.check(account, "Jonas Weber"), NameMatch::Match);
        assert_eq!(records.check("AB42-5002".parse().unwrap(), "Jonas Weber"), NameMatch::NotAvailable);
    }

    #[test]
    fn a_fault_names_its_line_and_no_customer() {
        for (rows, expected) in [
            ("Weber,AB11-1001".to_owned(), "line 2: an account is written as"),
            ("AB11-1001,Weber\r\n\r\nCD11-6001,Weber".to_owned(), "line 4: CD11-6001 is not an account of AB"),
            ("AB11-1001,".to_owned(), "line 2: the name of AB11-1001 must have"),
            (format!("AB11-1001,{}", "Weber".repeat(29)), "line 2: the name of AB11-1001 must have"),
            ("AB11-1001,Weber, Anna".to_owned(), "line 2: 3 cells for 2 columns"),
            ("AB11-1001,Weber\n".repeat(17), "line 18: AB11-1001 has more than 16 names"),
        ] {
            let fault = parse(&format!("account,name\n{rows}")).err().unwrap();
            assert!(fault.contains(expected) && !fault.contains("Weber"), "{fault}");
        }
        assert!(parse("AB11-1001,Weber").err().unwrap().contains("expected the columns"));
    }

    #[test]
    fn guesses_are_limited_for_each_credential_and_hour() {
        let (names, start) = (CustomerNames::default(), Instant::now());
        names.count_guesses("erp", GUESSES_MAX - 1, start);
        assert!(names.admit("erp", start).is_ok());
        names.count_guesses("erp", 1, start + GUESS_PERIOD / 2);
        assert!(names.admit("erp", start + GUESS_PERIOD / 2).unwrap_err().0.detail.contains("in 30 minutes"));
        assert!(names.admit("other", start).is_ok());
        assert!(names.admit("erp", start + GUESS_PERIOD).is_ok());
    }
}
