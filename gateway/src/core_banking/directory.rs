//! The directory of the bank's accounts. The core system keeps it current, and the gateway answers other banks from it.

use super::Backend;
use super::database::column;
use crate::fault::Fault;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::{BTreeMap, BTreeSet};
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

fn some_currencies<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    let currencies = Vec::<String>::deserialize(deserializer)?;
    if currencies.is_empty() {
        return Err(serde::de::Error::custom("`currencies` is empty: omit it to allow every currency"));
    }
    Ok(currencies)
}

/// Some accounts, by their ids.
pub(super) struct Directory(BTreeMap<String, Record>);

impl Directory {
    /// Why an account cannot be paid, if it cannot.
    pub(super) fn obstacle(&self, account: AccountId, currency: AssetCode) -> Option<Reason> {
        let Some(Record { status, currencies, .. }) = self.0.get(&account.to_string()) else {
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
        match self.0.get(&line.payee.account.to_string()) {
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
    /// The records in a request, each with its account's id.
    pub(super) fn read_records(&self, body: &[u8]) -> Result<Vec<Record>, String> {
        let Update { mut accounts } = serde_json::from_slice(body).map_err(|error| error.to_string())?;
        if accounts.len() > ACCOUNTS_MAX {
            return Err(format!("the request has {} accounts, more than the limit of {ACCOUNTS_MAX}", accounts.len()));
        }
        let bank = self.translator.membership.bank;
        let is_name = |name: &String| {
            (1..=NAME_CHARACTERS_MAX).contains(&name.chars().count()) && !name.contains(char::is_control)
        };
        let mut seen = BTreeSet::new();
        for (index, record) in accounts.iter_mut().enumerate() {
            let account = self.translator.naming.account(&record.account).filter(|account| account.institution == bank);
            let account = account.ok_or_else(|| format!("accounts[{index}].account is no account of {bank}"))?;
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
        Ok(accounts)
    }

    /// Adds or replaces records, all or none.
    pub(super) async fn store_records(&self, records: &[Record]) -> Result<(), Fault> {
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
        let accounts: Vec<String> = lines.iter().map(|line| line.payee.account.to_string()).collect();
        let select = "SELECT account, status, names, currencies FROM accounts WHERE account = ANY($1)";
        let rows = self.for_engine.query(select, &[&accounts]).await?;
        let mut records = BTreeMap::new();
        for row in &rows {
            let (account, status) = (column(row, 0)?, column(row, 1)?);
            let record = Record { account, status, names: column(row, 2)?, currencies: column(row, 3)? };
            records.insert(record.account.clone(), record);
        }
        Ok(Directory(records))
    }

    pub(super) async fn confirm(&self, lines: &[Line]) -> Result<Vec<(NameMatch, Option<Reason>)>, Fault> {
        let directory = self.payees(lines).await?;
        Ok(lines.iter().map(|line| directory.compare(line)).collect())
    }
}
