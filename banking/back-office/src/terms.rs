//! What the TOML files of agreements and contracts share: named accounts, amounts with their assets, and times.

pub mod agreement;

use crate::assets::AssetBook;
use crate::failure::Failure;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::io::Read as _;
use std::path::Path;
use syndic_client::time_text;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::asset::DECIMALS_MAX;
use syndic_types::codec::List;
use syndic_types::numbers::{Amount, Timestamp};

/// The largest file, in bytes.
const BYTES_MAX: u64 = 1024 * 1024;
/// For how long the parties can sign unless the file says otherwise, in milliseconds.
pub const SIGNING_PERIOD: u64 = 7 * 24 * 60 * 60 * 1000;

/// A time: a TOML date or time, one in a string, or a duration from now.
pub type TimeValue = toml::Value;

/// Reads at most so many bytes of a file.
pub fn read_bytes(path: &Path, most: u64) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    let read = std::fs::File::open(path).and_then(|file| file.take(most + 1).read_to_end(&mut bytes));
    match read.map_err(|error| fault(path, error))? as u64 {
        length if length > most => {
            Err(fault(path, format_args!("the file is larger than the limit of {} KiB", most >> 10)))
        }
        _ => Ok(bytes),
    }
}

pub fn fault(path: &Path, reason: impl std::fmt::Display) -> Failure {
    Failure::usage(format!("{}: {reason}", path.display()))
}

/// Reads a file. Also gives its assets, each with the most decimals that the file writes, for use without a node.
pub fn read<T: DeserializeOwned>(path: &Path) -> Result<(T, BTreeMap<AssetCode, u8>), Failure> {
    let bytes = read_bytes(path, BYTES_MAX)?;
    let (content, _, is_damaged) = encoding_rs::UTF_8.decode(&bytes);
    if is_damaged {
        return Err(fault(path, "the file is not UTF-8 text; save it as UTF-8"));
    }
    let content = content.replace("\r\n", "\n").replace('\r', "\n");
    let file = toml::from_str(&content).map_err(|error| fault(path, error.to_string().trim_end()))?;
    let mut assets = BTreeMap::new();
    collect_assets(&toml::Value::Table(content.parse().unwrap_or_default()), &mut assets);
    Ok((file, assets))
}

/// The number and the asset of a text such as `900.00 EUR`.
pub fn money_parts(money: &str) -> Option<(&str, AssetCode)> {
    let (number, code) = money.trim().split_once(' ')?;
    number.starts_with(|first: char| first.is_ascii_digit()).then_some((number, code.trim().parse().ok()?))
}

fn collect_assets(value: &toml::Value, assets: &mut BTreeMap<AssetCode, u8>) {
    match value {
        toml::Value::Array(items) => items.iter().for_each(|item| collect_assets(item, assets)),
        toml::Value::Table(fields) => fields.values().for_each(|field| collect_assets(field, assets)),
        _ => {
            if let Some((number, asset)) =
                value.as_str().and_then(|text| money_parts(text.trim_start_matches(['+', '-'])))
            {
                let digits = number.split_once('.').map_or(0, |(_, fraction)| fraction.len());
                let most = assets.entry(asset).or_default();
                *most = (*most).max(u8::try_from(digits).unwrap_or(u8::MAX).min(DECIMALS_MAX));
            }
        }
    }
}

/// A time, or a duration that counts from one.
pub fn time_or_duration(given: &str, from: Timestamp) -> Result<Timestamp, String> {
    let later = || time_text::duration(given).map(|length| from.saturating_add(length));
    time_text::time(given).or_else(|_| later()).map_err(|_| {
        format!(
            "{given:?}: expected a date such as 2027-01-31, a time such as 2027-01-31T09:00Z, or a duration such as 30d"
        )
    })
}

/// Items as a bounded list.
pub fn bounded<T, const MAX: usize>(
    what: &str,
    items: impl IntoIterator<Item = Result<T, String>>,
) -> Result<List<T, MAX>, String> {
    let items = items.into_iter().collect::<Result<Vec<_>, _>>().map_err(|reason| format!("{what}: {reason}"))?;
    List::try_from(items).map_err(|reason| format!("{what}: {reason}"))
}

/// Reads a value of the ledger.
pub fn value<T: std::str::FromStr<Err: std::fmt::Display>>(what: &str, given: &str) -> Result<T, String> {
    given.parse().map_err(|reason| format!("{what} {given:?}: {reason}"))
}

/// What a file's names, amounts and durations stand for.
pub struct Names<'a> {
    pub accounts: &'a BTreeMap<String, String>,
    pub book: &'a AssetBook,
    pub now: Timestamp,
}

impl Names<'_> {
    /// A name from `[accounts]`, or an account id.
    pub fn account(&self, name: &str) -> Result<AccountId, String> {
        match self.accounts.get(name) {
            Some(id) if name.parse::<AccountId>().is_ok_and(|own| id.parse() != Ok(own)) => {
                Err(format!("{name} is an account id, but [accounts] uses it as a name for {id}: choose another name"))
            }
            Some(id) => value(&format!("the account of {name}"), id),
            None if name.contains('-') && name.starts_with(|first: char| first.is_ascii_uppercase()) => {
                value("account", name)
            }
            None => Err(format!("{name:?} is no account id, and is not named under [accounts]")),
        }
    }

    /// An account with its name in the file.
    pub fn label(&self, account: AccountId) -> String {
        let name = self.accounts.iter().find(|(_, id)| id.parse() == Ok(account));
        name.map_or_else(|| account.to_string(), |(name, _)| format!("{name} ({account})"))
    }

    pub fn money(&self, money: &str) -> Result<(AssetCode, Amount), String> {
        let (number, asset) = money_parts(money)
            .ok_or_else(|| format!("{money:?}: expected an amount and its asset, such as \"900.00 EUR\""))?;
        Ok((asset, self.book.amount(number, asset.as_str()).map_err(|failure| failure.error)?))
    }

    pub fn time(&self, given: &TimeValue) -> Result<Timestamp, String> {
        time_or_duration(&given.as_str().map_or_else(|| given.to_string(), str::to_owned), self.now)
    }
}
