//! The user's own list of accounts and names, such as an export of suppliers.

use super::one_line;
use crate::back_office::pay_file::naming::check_spelling;
use crate::back_office::tables::headings::{best, place_among};
use crate::back_office::tables::source::{Source, guessed_text, readings};
use crate::terminal::failure::Failure;
use crate::terminal::output;
use std::collections::BTreeMap;
use std::path::Path;
use syndic_client::api::families::alias::{ALIASES_QUERY, ALIASES_QUERY_MAX, AliasOwners, Aliases};
use syndic_client::api::name::NAME_CHARACTERS_MAX;
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::families::alias::normalised;

/// A row with an account and a name.
struct Entry {
    line: usize,
    /// An account id or an alias.
    account: String,
    name: String,
}

/// The first name that the file gives for each account. Such a list may also have accounts outside the network.
pub(super) async fn load(path: &Path, client: &Client) -> Result<BTreeMap<AccountId, String>, Failure> {
    let mut entries = read(path).map_err(|reason| Failure::usage(format!("--names {}: {reason}", path.display())))?;
    let mut aliased: Vec<&mut Entry> =
        entries.iter_mut().filter(|entry| entry.account.parse::<AccountId>().is_err()).collect();
    for some in aliased.chunks_mut(ALIASES_QUERY_MAX) {
        let request = Aliases { aliases: some.iter().map(|entry| entry.account.clone()).collect() };
        let answer: AliasOwners = match client.query(ALIASES_QUERY, &request).await {
            Err(error) if super::is_not_offered(&error) => break,
            answer => answer?,
        };
        for (entry, owners) in some.iter_mut().zip(answer.owners) {
            if let [owner] = owners.as_slice() {
                entry.account.clone_from(owner);
            }
        }
    }
    let (mut names, mut unknown) = (BTreeMap::new(), Vec::new());
    for Entry { line, account, name } in entries {
        if let Ok(account) = account.parse::<AccountId>() {
            names.entry(account).or_insert(name);
        } else {
            unknown.push(line);
        }
    }
    if let Some(line) = unknown.first() {
        output::note(format_args!(
            "note:  {}: {} row(s) were left out, the first on line {line}: their aliases could not be resolved to one account",
            path.display(),
            unknown.len()
        ));
    }
    Ok(names)
}

fn read(path: &Path) -> Result<Vec<Entry>, String> {
    let (source, text) = (Source::open(path)?, &mut String::new());
    let tables = match &source {
        Source::Text(bytes) => {
            *text = guessed_text(bytes, |_| false)?.0;
            readings(text, None, Some('"'))?
        }
        Source::Workbook(workbook) => workbook.sheets(None)?,
        Source::Xml(_) => return Err("expected a CSV or xlsx file".to_owned()),
    };
    let places = |row: &_| place_among(row, "account iban 账号").zip(place_among(row, "name holder 户名 姓名"));
    let headed = best(tables, 1, |row| usize::from(places(row).is_some()))?;
    let (account, name) = places(&headed.headings).ok_or("expected the columns `account` and `name`")?;
    let mut entries = Vec::new();
    headed.each_row(|row| {
        let (line, account, name) = (row.line, row.cell(account).trim(), row.cell(name).trim());
        if !account.is_empty() && !name.is_empty() {
            check(account, name).map_err(|reason| format!("line {line}: {reason}"))?;
            entries.push(Entry { line, account: account.to_owned(), name: one_line(name) });
        }
        Ok(())
    })?;
    Ok(entries)
}

fn check(account: &str, name: &str) -> Result<(), String> {
    if name.chars().count() > NAME_CHARACTERS_MAX {
        return Err(format!("the name has more than {NAME_CHARACTERS_MAX} characters"));
    }
    if account.starts_with(char::is_alphabetic) && account.contains('-') {
        return account.parse::<AccountId>().map(drop).map_err(|reason| format!("{account:.40}: {reason}"));
    }
    check_spelling(account)?;
    normalised(account)
        .map(drop)
        .ok_or_else(|| format!("{account:.40}: expected an account id, an IBAN or another alias"))
}
