//! Whether an account is on this ledger or in its bank's own books.

use crate::Service;
use crate::banks::directory::addressing;
use crate::failure::{Failure, parsed};
use crate::state::ledger_view::LedgerView;
use crate::statuses::other_banks::other_banks;
use std::sync::Arc;
use syndic_api_schema::addressing::SharedAccount;
use syndic_api_schema::location::AccountLocation;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::families::directory::Location;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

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
    let view = LedgerView::of(service)?;
    let found = shared_account(&view, account)?;
    if found.is_some_and(|found| !found.has_moved) {
        return Ok(false);
    }
    let is_member = view.snapshot.get(&StateKey::Institution(account.institution))?.is_some();
    Ok(is_member && addressing(&view)?.locate(account, found) == Location::Books)
}

/// What the location of an account depends on, if this ledger has it.
pub(crate) fn shared_account(view: &LedgerView<'_>, account: AccountId) -> Result<Option<SharedAccount>, Failure> {
    let Some(StateValue::Account(state)) = view.snapshot.get(&StateKey::Account(account))? else { return Ok(None) };
    Ok(Some(SharedAccount::new(state.opened, state.status == AccountStatus::Closed, state.label.as_str())))
}
