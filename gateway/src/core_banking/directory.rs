//! The directory of the bank's accounts. The core system keeps it current, and the gateway answers other banks from it.
//!
//! With line version 3, an account is kept under its IBAN id if no pattern gives its IBAN a number that is the account's alone.
//! Its IBAN is recorded in either case, so that a later pattern gives it no second one.

use super::Backend;
use super::database::column;
use crate::attachment::ibans;
use crate::fault::Fault;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::addressing::{digest_start, iban, iban_id, is_iban_id_of};
use syndic_client::api::name::{NAME_CHARACTERS_MAX, NameMatch};
use syndic_client::api::name_matching;
use syndic_client::interbank::{Line, Reason};
use syndic_iso20022::interbank::is_valid_currency;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

/// The most accounts in one request.
const ACCOUNTS_MAX: usize = 1_000;
/// The most names of one account.
const NAMES_MAX: usize = 16;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Update {
    accounts: Vec<Record>,
}

/// An account as the core system reports it.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Record {
    account: String,
    /// `open`, `blocked` or `closed`; in the database also `stale`.
    status: String,
    #[serde(default)]
    names: Vec<String>,
    /// Empty if it takes every currency.
    #[serde(default, deserialize_with = "some_currencies")]
    currencies: Vec<String>,
}

/// A row of the table `ibans`.
#[derive(Serialize)]
struct IbanRow {
    id: String,
    iban: String,
    account: String,
    number: Option<String>,
    /// In a request, whether it has this IBAN, rather than a number to which a pattern gives it.
    is_given: bool,
}

impl IbanRow {
    /// Whether its account is kept under its IBAN id.
    fn has_own_record(&self) -> bool {
        self.id == self.account
    }
}

/// What a request reports.
pub(super) struct Report {
    records: Vec<Record>,
    ibans: Vec<IbanRow>,
}

/// The account that a line names.
#[derive(Clone, Copy)]
pub(super) enum Payee<'a> {
    /// With the IBAN that the core system gets, if its id does not tell it.
    Found {
        record: &'a Record,
        iban: Option<&'a str>,
    },
    /// Several customers have its number.
    Ambiguous,
    Unknown,
}

fn some_currencies<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    let currencies = Vec::<String>::deserialize(deserializer)?;
    if currencies.is_empty() {
        return Err(serde::de::Error::custom("`currencies` is empty: omit it to allow every currency"));
    }
    Ok(currencies)
}

/// Some accounts by their ids, and their IBANs.
#[derive(Default)]
pub(super) struct Directory {
    records: BTreeMap<String, Record>,
    ibans: Vec<IbanRow>,
    /// The ids that patterns give to the IBANs of some IBAN ids.
    numbers: BTreeMap<AccountId, String>,
}

impl Directory {
    fn found<'a>(&'a self, account: &str, iban: Option<&'a str>) -> Payee<'a> {
        self.records.get(account).map_or(Payee::Unknown, |record| Payee::Found { record, iban })
    }

    pub(super) fn find(&self, line: &Line) -> Payee<'_> {
        let id = line.payee.account.to_string();
        if let Some(row) = self.ibans.iter().find(|row| row.id == id) {
            return self.found(&row.account, Some(&row.iban));
        }
        let rows_of =
            |number: &str| Vec::from_iter(self.ibans.iter().filter(|row| row.number.as_deref() == Some(number)));
        // The account was last reported before the bank had line version 3.
        if let Some(number) = self.numbers.get(&line.payee.account) {
            return if rows_of(number).is_empty() { self.found(number, None) } else { Payee::Unknown };
        }
        let mut twins = rows_of(&id);
        if twins.is_empty() {
            return self.found(&id, None);
        }
        let [_, given] = ibans(line);
        if !given.is_empty() {
            let row = twins.iter().find(|row| row.iban == given);
            return row.map_or(Payee::Unknown, |row| self.found(&row.account, Some(&row.iban)));
        }
        let only = if let [one] = twins[..] { Some(one.iban.as_str()) } else { None };
        twins.retain(|row| row.has_own_record());
        let Some(first) = twins.first() else { return self.found(&id, only) };
        // A number alone is enough while all that were ever reported under it are one customer.
        let keys = twins.iter().map(|row| &row.account).chain([&id]);
        let names: BTreeSet<&Vec<String>> =
            keys.filter_map(|key| self.records.get(key)).map(|own| &own.names).collect();
        let is_one_customer = names.len() == 1 && (twins.len() == 1 || names.iter().all(|own| !own.is_empty()));
        if is_one_customer { self.found(&first.account, Some(&first.iban)) } else { Payee::Ambiguous }
    }

    /// Why a line's payee cannot be paid, if it cannot.
    pub(super) fn obstacle(&self, line: &Line, currency: AssetCode) -> Option<Reason> {
        let Payee::Found { record: Record { status, currencies, .. }, .. } = self.find(line) else {
            return Some(Reason::AC01);
        };
        match status.as_str() {
            "open" if currencies.is_empty() || currencies.contains(&currency.to_string()) => None,
            "open" => Some(Reason::AM03),
            "closed" => Some(Reason::AC04),
            "stale" => Some(Reason::AB06),
            _ => Some(Reason::AC06),
        }
    }

    fn compare(&self, line: &Line) -> (NameMatch, Option<Reason>) {
        let record = if let Payee::Found { record, .. } = self.find(line) { Some(record) } else { None };
        match record {
            None => (NameMatch::NotAvailable, Some(Reason::AC01)),
            Some(record) if record.status == "closed" => (NameMatch::NotAvailable, Some(Reason::AC04)),
            Some(record) if record.status == "stale" => (NameMatch::NotAvailable, Some(Reason::AB06)),
            Some(record) if record.names.is_empty() => (NameMatch::NotAvailable, None),
            Some(record) => {
                let names: Vec<Box<str>> = record.names.iter().map(|name| name.as_str().into()).collect();
                (name_matching::best(line.payee.name.as_str(), &names), None)
            }
        }
    }
}

impl Backend {
    /// The key of an account that the core system names, and the rows of its IBANs.
    fn key_of(&self, text: &str) -> Option<(AccountId, Vec<IbanRow>)> {
        let (bank, banks) = (self.translator.membership.bank, self.translator.naming.banks());
        let named = self.translator.naming.account(text);
        if named.is_some_and(|account| account.institution != bank) {
            return None;
        }
        if !self.translator.reads_v3() {
            return Some((named?, Vec::new()));
        }
        let is_given = iban(text).is_some();
        let row = |text: &str, account: Option<AccountId>| {
            let id = iban_id(bank, &iban(text)?);
            let (account, number) = (account.unwrap_or(id), named.as_ref().map(ToString::to_string));
            let row = IbanRow {
                id: id.to_string(),
                iban: iban(text)?.to_string(),
                account: account.to_string(),
                number,
                is_given,
            };
            Some((account, row))
        };
        let own_number = named.filter(|account| !banks.has_several_ibans(*account));
        if let Some((id, row)) = row(text, own_number) {
            return Some((id, vec![row]));
        }
        if let Some(account) = own_number {
            return Some((account, Vec::new()));
        }
        let account = named?;
        let all = banks.profiles.get(bank)?.patterns().filter_map(|pattern| pattern.iban(account.number));
        Some((account, all.filter_map(|text| row(&text, Some(account))).map(|(_, row)| row).collect()))
    }

    /// The records in a request, each with its account's id.
    pub(super) fn read_records(&self, body: &[u8]) -> Result<Report, String> {
        let Update { mut accounts } = serde_json::from_slice(body).map_err(|error| error.to_string())?;
        if accounts.len() > ACCOUNTS_MAX {
            return Err(format!("the request has {} accounts, more than the limit of {ACCOUNTS_MAX}", accounts.len()));
        }
        let bank = self.translator.membership.bank;
        let is_name = |name: &String| {
            (1..=NAME_CHARACTERS_MAX).contains(&name.chars().count()) && !name.contains(char::is_control)
        };
        let (mut seen, mut ibans) = (BTreeSet::new(), BTreeMap::<String, IbanRow>::new());
        for (index, record) in accounts.iter_mut().enumerate() {
            let unknown = || format!("accounts[{index}].account is no account of {bank}");
            let (account, rows) = self.key_of(&record.account).ok_or_else(unknown)?;
            for row in rows {
                if row.is_given || !ibans.contains_key(&row.id) {
                    ibans.insert(row.id.clone(), row);
                }
            }
            if !seen.insert(account) {
                return Err(format!("accounts[{index}].account is listed twice"));
            }
            record.account = account.to_string();
            if !["open", "blocked", "closed"].contains(&record.status.as_str()) {
                return Err(format!("accounts[{index}].status must be open, blocked or closed"));
            }
            if record.names.len() > NAMES_MAX || !record.names.iter().all(is_name) {
                return Err(format!(
                    "accounts[{index}].names must have at most {NAMES_MAX} names, each of 1 to {NAME_CHARACTERS_MAX} \
                     characters without control characters"
                ));
            }
            if !record.currencies.iter().all(|code| is_valid_currency(code)) {
                return Err(format!("accounts[{index}].currencies must have codes of three capital letters"));
            }
        }
        Ok(Report { records: accounts, ibans: ibans.into_values().collect() })
    }

    /// Adds or replaces records, all or none.
    pub(super) async fn store_records(&self, Report { records, ibans }: &Report) -> Result<(), Fault> {
        let upsert = "INSERT INTO accounts (account, status, names, currencies)
            SELECT * FROM json_to_recordset($1::text::json)
            AS given (account text, status text, names text[], currencies text[]) ON CONFLICT (account)
            DO UPDATE SET status = excluded.status, names = excluded.names, currencies = excluded.currencies";
        // `unnest` would flatten the lists of names.
        let json = serde_json::to_string(records).map_err(Fault::unavailable)?;
        let (mut write, mut hasher) = (self.begin_request().await?, blake3::Hasher::new());
        for Record { account, status, names, currencies } in records {
            hasher.update(format!("{account} {status} {} {}\n", currencies.join(","), names.join("\t")).as_bytes());
        }
        write.query(upsert, &[&json]).await?;
        if !ibans.is_empty() {
            let upsert = "INSERT INTO ibans SELECT id, iban, account, number FROM json_to_recordset($1::text::json)
                AS given (id text, iban text, account text, number text, is_given boolean)
                WHERE is_given OR NOT EXISTS (SELECT FROM ibans WHERE ibans.id = given.id)
                ON CONFLICT (id) DO UPDATE SET account = excluded.account, number = excluded.number";
            write.query(upsert, &[&serde_json::to_string(ibans).map_err(Fault::unavailable)?]).await?;
        }
        write.append("accounts", &[hasher.finalize().as_bytes().as_slice()]);
        self.commit(write).await.map(drop)
    }

    /// Marks every record as stale. An account may have been blocked or closed since the backup.
    pub(super) async fn expire_directory(&self) -> Result<(), Fault> {
        let mut write = self.begin().await?;
        write.query("UPDATE accounts SET status = 'stale' WHERE status <> 'stale'", &[]).await?;
        write.append("stale accounts", &[]);
        self.commit(write).await.map(drop)
    }

    /// The records of the payees of some lines.
    pub(super) async fn payees(&self, lines: &[Line]) -> Result<Directory, Fault> {
        let (mut directory, naming) = (Directory::default(), &self.translator.naming);
        if lines.is_empty() {
            return Ok(directory);
        }
        let mut accounts: Vec<String> = lines.iter().map(|line| line.payee.account.to_string()).collect();
        let unclear: Vec<&Line> = lines.iter().filter(|line| naming.needs_iban(line.payee.account)).collect();
        for line in unclear.iter().filter(|line| digest_start(line.payee.account).is_some()) {
            let ([_, given], id) = (ibans(line), line.payee.account);
            let number =
                naming.account(&given).filter(|own| own.institution == id.institution && is_iban_id_of(id, &given));
            directory.numbers.extend(number.map(|number| (id, number.to_string())));
        }
        accounts.extend(directory.numbers.values().cloned());
        if !unclear.is_empty() {
            let select =
                "SELECT id, iban, account, number FROM ibans WHERE id = ANY($1) OR number = ANY($1) ORDER BY iban";
            for row in &self.for_engine.query(select, &[&accounts]).await? {
                let (id, iban) = (column(row, 0)?, column(row, 1)?);
                directory.ibans.push(IbanRow {
                    id,
                    iban,
                    account: column(row, 2)?,
                    number: column(row, 3)?,
                    is_given: false,
                });
            }
        }
        accounts.extend(directory.ibans.iter().map(|row| row.account.clone()));
        let select = "SELECT account, status, names, currencies FROM accounts WHERE account = ANY($1)";
        let rows = self.for_engine.query(select, &[&accounts]).await?;
        for row in &rows {
            let (account, status) = (column(row, 0)?, column(row, 1)?);
            let record = Record { account, status, names: column(row, 2)?, currencies: column(row, 3)? };
            directory.records.insert(record.account.clone(), record);
        }
        Ok(directory)
    }

    pub(super) async fn confirm(&self, lines: &[Line]) -> Result<Vec<(NameMatch, Option<Reason>)>, Fault> {
        let directory = self.payees(lines).await?;
        Ok(lines.iter().map(|line| directory.compare(line)).collect())
    }
}
