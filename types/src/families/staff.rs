//! The constants of staff keys, which are restricted keys with `teller` or `officer`. Internal to Syndic's crates.

use crate::account::AccountId;

/// How many officers approve a request in place of its owner's own keys.
pub const OFFICERS_NEEDED: usize = 2;
/// The digits of a shop's account number. With one length, no shop's prefix begins with another's.
const SHOP_NUMBER_DIGITS: usize = 7;

/// The only asset prefix that a teller can grant to the shop with this account; none if its number has another length.
pub fn shop_prefix(account: AccountId) -> Option<String> {
    let (letters, number) = (account.institution.as_str().get(..2)?, account.number.to_string());
    (number.len() == SHOP_NUMBER_DIGITS).then(|| format!("{letters}{number}"))
}
