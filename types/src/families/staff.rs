//! The constants of staff keys, which are restricted keys with `teller` or `officer`. Internal to Syndic's crates.

use crate::account::{AccountId, AccountNumber};
use crate::institution::InstitutionCode;

/// How many officers approve a request in place of its owner's own keys.
pub const OFFICERS_NEEDED: usize = 2;
/// The digits of a shop's account number. With one length, no shop's prefix begins with another's.
const SHOP_NUMBER_DIGITS: usize = 7;

/// The beginning of the idempotency keys and approval references that a teller cannot use, from protocol 5 on.
pub const OFFICER_PREFIX: &str = "officer-";

pub(super) const POSITION_NUMBER: u64 = 9_999_999_999_999_999_901;
/// The number of a bank's suspense account.
pub const SUSPENSE_NUMBER: u64 = 9_999_999_999_999_999_902;
const CASH_NUMBER: u64 = 9_999_999_999_999_999_903;

/// The account through which a gateway books on its bank's private ledger.
pub fn position_account(bank: InstitutionCode) -> AccountId {
    AccountId { institution: bank, number: POSITION_NUMBER.into() }
}

/// A bank's cash account.
pub fn cash_account(bank: InstitutionCode) -> AccountId {
    AccountId { institution: bank, number: CASH_NUMBER.into() }
}

/// Whether an account is its bank's cash account.
pub fn is_cash(account: AccountId) -> bool {
    account == cash_account(account.institution)
}

/// Whether an account is its bank's position, suspense or cash account. Programs pay to these numbers.
pub fn is_internal(account: AccountId) -> bool {
    [POSITION_NUMBER, SUSPENSE_NUMBER, CASH_NUMBER].map(AccountNumber::from).contains(&account.number)
}

/// The only asset prefix that a teller can grant to the shop with this account; none if its number has another length.
pub fn shop_prefix(account: AccountId) -> Option<String> {
    let (letters, number) = (account.institution.as_str().get(..2)?, account.number.to_string());
    (number.len() == SHOP_NUMBER_DIGITS).then(|| format!("{letters}{number}"))
}
