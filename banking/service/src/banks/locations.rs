//! Lets a wallet or a till use the consortium's other ledgers.
//!
//! - Those pages may connect to the public listeners in the bank directory.
//! - Only a public listener answers another origin, and only a member's. It grants nothing for a cookie, a client
//!   certificate or an address, so such a page can do no more than any visitor.

use crate::Service;
use crate::banks::directory::directory;
use crate::failure::{Failure, parsed};
use crate::statuses::other_banks::other_banks;
use std::sync::Arc;
use syndic_api_schema::location::AccountLocation;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::families::directory::Location;
use syndic_types::state::StateKey;

/// Tells whether a payment from the shared ledger to an account id must be a deposit.
pub async fn get_location(service: Arc<Service>, account: String) -> Result<AccountLocation, Failure> {
    let account: AccountId = parsed("account", &account)?;
    if other_banks(&service)?.is_some() {
        return Err(Failure::not_found("only the shared ledger locates accounts: this is a private ledger"));
    }
    Ok(AccountLocation { account: AccountText(account), is_in_books: is_in_books(&service, account)? })
}

/// On the shared ledger, whether an id can only be in its bank's own books.
pub(crate) fn is_in_books(service: &Service, account: AccountId) -> Result<bool, Failure> {
    let exists = service.shared.store.state(&StateKey::Account(account))?.is_some();
    let is_member = service.shared.store.state(&StateKey::Institution(account.institution))?.is_some();
    Ok(is_member && directory(service)?.locate(account, exists) == Location::Books)
}
