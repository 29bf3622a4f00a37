//! Reading an account, and the cursors of its history.

use crate::Service as Api;
use crate::access::caller::Caller;
use crate::failure::{Failure, parsed};
use std::sync::Arc;
use syndic_api_schema::account::{Account, AccountStatus, FreezeGrade};
use syndic_api_schema::account::{AccountsAnswer, AccountsRequest, RestrictedAccount};
use syndic_api_schema::instruction::weighted_keys;
use syndic_api_schema::number::Whole;
use syndic_api_schema::page::PAGE_LIMIT_MAX;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Height;
use syndic_types::state;
use syndic_types::state::{AccountState, StateKey, StateValue};

/// Before which block a page ends, or before which position in a block.
pub type Before = (Height, Option<u32>);

/// Reads what [`place_text`] wrote.
pub fn read_place(text: &str) -> Result<Before, Failure> {
    let (height, position) = text.split_once(':').map_or((text, None), |(height, position)| (height, Some(position)));
    let height = Height::new(parsed::<Whole>("before", height)?.0);
    Ok((height, position.map(|position| parsed("before", position)).transpose()?))
}

/// Tells which of many accounts are missing, frozen or closed.
pub async fn query_accounts(
    api: Arc<Api>,
    caller: Caller,
    request: AccountsRequest,
) -> Result<AccountsAnswer, Failure> {
    if request.accounts.len() > PAGE_LIMIT_MAX as usize {
        let detail = format!("accounts: at most {PAGE_LIMIT_MAX} are allowed per request");
        return Err(Failure::malformed(detail).with_field("accounts"));
    }
    let read = move |api: &Api| {
        let (seen, hidden): (Vec<_>, _) = request.accounts.into_iter().partition(|account| caller.scope.has(account.0));
        let mut answer = AccountsAnswer { hidden, ..AccountsAnswer::default() };
        for account in seen {
            let Some(StateValue::Account(found)) = api.shared.store.state(&StateKey::Account(account.0))? else {
                answer.missing.push(account);
                continue;
            };
            let (status, freeze_grade) = match found.status {
                state::AccountStatus::Active => continue,
                state::AccountStatus::Frozen { grade, .. } => (AccountStatus::Frozen, Some(grade.into())),
                state::AccountStatus::Closed => (AccountStatus::Closed, None),
            };
            answer.restricted.push(RestrictedAccount { account, status, freeze_grade });
        }
        Ok(answer)
    };
    api.long_read(read).await
}

impl Api {
    /// An account's available units of an asset.
    pub(crate) fn available(&self, account: AccountId, asset: AssetCode) -> Result<u64, Failure> {
        Ok(match self.shared.store.state(&StateKey::Holding(account, asset))? {
            Some(StateValue::Holding(holding)) => holding.available.get(),
            _ => 0,
        })
    }

    pub fn account_state(&self, account: AccountId) -> Result<AccountState, Failure> {
        let missing = || Failure::not_found(format!("there is no account {account}")).with_instance(account);
        self.find_account(account)?.ok_or_else(missing)
    }

    /// The state of an account, if it exists.
    pub fn find_account(&self, account: AccountId) -> Result<Option<AccountState>, Failure> {
        let Some(StateValue::Account(state)) = self.shared.store.state(&StateKey::Account(account))? else {
            return Ok(None);
        };
        Ok(Some(state))
    }

    /// The name of an account, if it has one.
    pub fn label_of(&self, account: AccountId) -> Result<Option<String>, Failure> {
        Ok(match self.shared.store.state(&StateKey::Account(account))? {
            Some(StateValue::Account(state)) => Some(state.label.to_string()).filter(|label| !label.is_empty()),
            _ => None,
        })
    }

    pub fn account(&self, account: AccountId) -> Result<Account, Failure> {
        let state = self.account_state(account)?;
        let (status, freeze) = match state.status {
            state::AccountStatus::Active => (AccountStatus::Active, None),
            state::AccountStatus::Frozen { grade, reason } => {
                (AccountStatus::Frozen, Some((FreezeGrade::from(grade), reason.to_string())))
            }
            state::AccountStatus::Closed => (AccountStatus::Closed, None),
        };
        let (freeze_grade, freeze_reason) = freeze.unzip();
        Ok(Account {
            account: account.to_string(),
            institution: account.institution.to_string(),
            label: state.label.to_string(),
            status,
            freeze_grade,
            freeze_reason,
            opened: Whole(state.opened.get()),
            threshold: state.keys.threshold,
            keys: weighted_keys(&state.keys),
            holdings: state.holdings,
        })
    }
}
