//! The bank's records of its customers' names and addresses: a CSV file, which is read again when it changes.
//!
//! No name appears in an error or in the log. A file that cannot be read leaves the previous records in force.

use crate::fault::Fault;
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;
use syndic_client::api::name::{NAME_CHARACTERS_MAX, NameMatch};
use syndic_client::api::name_matching;
use syndic_client::interbank::{Address, Party, clean_text};
use syndic_types::account::AccountId;
use syndic_types::institution::InstitutionCode;

/// The largest file: about five million customers with addresses.
const FILE_BYTES_MAX: u64 = 512 << 20;
/// The most names of one account: joint holders and trading names.
const NAMES_PER_ACCOUNT_MAX: usize = 16;

/// The names of each account in the order of the file, and the address of its first row.
#[derive(Default)]
pub(super) struct Records(HashMap<AccountId, (Vec<Box<str>>, Address)>);

/// The time of a file's last change, and its length.
type Stamp = Option<(SystemTime, u64)>;

#[derive(Default)]
pub(super) struct CustomerRecords {
    source: Option<(PathBuf, InstitutionCode)>,
    loaded: tokio::sync::Mutex<(Stamp, Arc<Records>)>,
}

fn stamp_of(path: &Path) -> Stamp {
    let metadata = std::fs::metadata(path).ok()?;
    Some((metadata.modified().ok()?, metadata.len()))
}

impl CustomerRecords {
    pub(super) fn open(path: Option<&Path>, bank: InstitutionCode) -> Result<Self, Fault> {
        let Some(path) = path else { return Ok(Self::default()) };
        let loaded = (stamp_of(path), Arc::new(Records::read(path, bank).map_err(Fault::Stopped)?));
        Ok(Self { source: Some((path.to_owned(), bank)), loaded: tokio::sync::Mutex::new(loaded) })
    }

    pub(super) async fn current(&self) -> Arc<Records> {
        let mut loaded = self.loaded.lock().await;
        if let Some((path, bank)) = self.source.clone() {
            let stamp = stamp_of(&path);
            if stamp != loaded.0 {
                let read = tokio::task::spawn_blocking(move || Records::read(&path, bank)).await;
                match read.unwrap_or_else(|error| Err(error.to_string())) {
                    Ok(records) => loaded.1 = Arc::new(records),
                    Err(reason) => tracing::warn!("the gateway keeps the customers that it last read: {reason}"),
                }
                loaded.0 = stamp;
            }
        }
        Arc::clone(&loaded.1)
    }
}

impl Records {
    fn read(path: &Path, bank: InstitutionCode) -> Result<Self, String> {
        let read = || {
            if stamp_of(path).is_some_and(|(_, bytes)| bytes > FILE_BYTES_MAX) {
                return Err(format!("the file is larger than the limit of {} MiB", FILE_BYTES_MAX >> 20));
            }
            Self::parse(&std::fs::read_to_string(path).map_err(|error| error.to_string())?, bank)
        };
        read().map_err(|reason| format!("customers_file {}: {reason}", path.display()))
    }

    fn parse(text: &str, bank: InstitutionCode) -> Result<Self, String> {
        let text = text.trim_start_matches('\u{feff}');
        let delimiter = text.bytes().find(|byte| b",;\t".contains(byte)).unwrap_or(b',');
        let mut reader =
            csv::ReaderBuilder::new().delimiter(delimiter).trim(csv::Trim::All).from_reader(text.as_bytes());
        let headings = reader.headers().map_err(|error| error.to_string())?.clone();
        let columns = ["account", "name", "street", "building", "post_code", "town", "country"]
            .map(|name| headings.iter().position(|heading| heading.eq_ignore_ascii_case(name)));
        if !matches!(columns, [Some(_), Some(_), ..]) {
            return Err("row 1: expected the columns `account` and `name`".to_owned());
        }
        let mut records = Self::default();
        for (number, row) in (2u64..).zip(reader.records()) {
            let row = row.map_err(|error| error.to_string())?;
            let cells = columns.map(|column| column.and_then(|column| row.get(column)).unwrap_or_default());
            records.add(cells, bank).map_err(|reason| format!("row {number}: {reason}"))?;
        }
        Ok(records)
    }

    fn add(&mut self, cells: [&str; 7], bank: InstitutionCode) -> Result<(), String> {
        let [account, name, street, building, post_code, town, country] = cells;
        let account = account.parse::<AccountId>().map_err(|reason| reason.to_string())?;
        if account.institution != bank {
            return Err(format!("{account} is not an account of {bank}"));
        }
        if !(1..=NAME_CHARACTERS_MAX).contains(&name.chars().count()) {
            return Err(format!("the name of {account} must have 1 to {NAME_CHARACTERS_MAX} characters"));
        }
        if !matches!(country.as_bytes(), [] | [b'A'..=b'Z', b'A'..=b'Z']) {
            return Err(format!("the country of {account} must be two capital letters, such as DE"));
        }
        let address = Address {
            street: clean_text(street),
            building: clean_text(building),
            post_code: clean_text(post_code),
            town: clean_text(town),
            country: clean_text(country),
            ..Address::default()
        };
        let (names, _) = self.0.entry(account).or_insert((Vec::new(), address));
        if names.len() == NAMES_PER_ACCOUNT_MAX {
            return Err(format!("{account} has more than {NAMES_PER_ACCOUNT_MAX} names"));
        }
        names.push(name.into());
        Ok(())
    }

    /// An account's holder, with its first name.
    pub(super) fn party(&self, account: AccountId) -> Option<Party> {
        let (names, address) = self.0.get(&account)?;
        Some(Party { address: address.clone(), ..Party::new(account, names.first()?) })
    }

    /// The best result among the names of an account.
    pub(super) fn compare(&self, account: AccountId, given: &str) -> NameMatch {
        self.0.get(&account).map_or(NameMatch::NotAvailable, |(names, _)| name_matching::best(given, names))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_changed_file_is_read_again_unless_it_is_faulty() {
        let (file, alice) = (tempfile::NamedTempFile::new().unwrap(), "AB11-1001".parse::<AccountId>().unwrap());
        let write = |rows: &str| std::fs::write(file.path(), format!("account;name;country\n{rows}")).unwrap();
        write("AB11-1001;Alice Adams;DE\nAB11-1001;Adams Bakery;\n");
        let records = CustomerRecords::open(Some(file.path()), alice.institution).unwrap();
        let party = records.current().await.party(alice).unwrap();
        assert_eq!((party.name.as_str(), party.address.country.as_str()), ("Alice Adams", "DE"));
        assert_eq!(records.current().await.compare(alice, "ADAMS BAKERY"), NameMatch::Match);

        for (rows, expected) in [
            ("Alice Roth;AB11-1001;DE", "row 2: an account is written as"),
            ("CD23-2002;Alice Roth;DE", "not an account of AB"),
            ("AB11-1001;Alice Roth;Germany", "two capital letters"),
            ("AB11-1001;Alice Roth", "found record with 2 fields"),
        ] {
            write(rows);
            let error = Records::read(file.path(), alice.institution).err().unwrap();
            assert!(error.contains(expected) && !error.contains("Roth"), "{error}");
            assert_eq!(records.current().await.party(alice).as_ref(), Some(&party));
        }
        write("AB11-1001;Alice Roth;AT");
        assert_eq!(records.current().await.party(alice).unwrap().name.as_str(), "Alice Roth");
    }
}
