//! The user's own list of accounts and names, such as an export of suppliers.

use super::one_line;
use crate::failure::Failure;
use crate::feedback;
use crate::naming::{alias_owners, check_spelling};
use crate::tables::read_pairs;
use std::collections::BTreeMap;
use std::path::Path;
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
    let entries = read(path).map_err(|reason| Failure::usage(format!("--names {}: {reason}", path.display())))?;
    let accounts = entries.iter().map(|entry| entry.account.clone());
    let aliases: Vec<String> = accounts.filter(|account| account.parse::<AccountId>().is_err()).collect();
    let owners = BTreeMap::from_iter(alias_owners(client, &aliases).await?);
    let mut names = BTreeMap::new();
    let mut unknown = Vec::new();
    for Entry { line, account, name } in entries {
        let owner = owners.get(&account).filter(|all| all.len() == 1).and_then(|all| all.first());
        if let Ok(account) = owner.unwrap_or(&account).parse::<AccountId>() {
            names.entry(account).or_insert(name);
        } else {
            unknown.push(line);
        }
    }
    if let Some(line) = unknown.first() {
        feedback::note(format_args!(
            "note:  {}: {} row(s) were left out, the first on line {line}: their aliases could not be resolved to one account",
            path.display(),
            unknown.len()
        ));
    }
    Ok(names)
}

fn read(path: &Path) -> Result<Vec<Entry>, String> {
    let mut entries = Vec::new();
    read_pairs(path, ["account iban 账号", "name holder 户名 姓名"], false, &mut |line, account, name| {
        if !account.is_empty() && !name.is_empty() {
            check(account, name)?;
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
