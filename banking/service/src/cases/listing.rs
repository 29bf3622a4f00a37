//! Reading cases, and who counts as the bank's staff.

use super::follow::catch_up;
use super::steps;
use crate::Service;
use crate::access::caller::{Caller, forbidden};
use crate::failure::Failure;
use crate::state::ledger_view::LedgerView;
use std::sync::Arc;
use syndic_api_schema::bank_records::{BankCase, BankCasePage, CasesQuery};
use syndic_api_schema::text::AccountText;
use syndic_bank_store::Store;
use syndic_types::account::AccountId;
use syndic_types::instruction::Actor;

/// Lists the bank's cases. A caller who is not staff sees those of one account, without requests and steps.
pub async fn list_cases(service: Arc<Service>, caller: Caller, query: CasesQuery) -> Result<BankCasePage, Failure> {
    let is_staff = is_staff(&service, &caller, query.account.as_ref())?;
    query.account.iter().try_for_each(|account| check_bank(&service, account.0))?;
    let account = query.account.map(|account| account.0.to_string());
    let list = move |service: &Service, store: &Store| {
        let partial = catch_up(service)?.gap();
        let view = LedgerView::of(service)?;
        let (stored, next) = store
            .read(|session| session.cases(account.as_deref(), query.open == Some(true), query.after.as_deref()))?;
        let cases =
            stored.into_iter().map(|case| steps::describe(service, &view, case, is_staff)).collect::<Result<_, _>>()?;
        Ok(BankCasePage { cases, next, partial })
    };
    service.with_bank_store(list).await
}

/// Returns a case to the bank's staff.
pub async fn get_case(service: Arc<Service>, caller: Caller, id: String) -> Result<BankCase, Failure> {
    check_staff(&service, &caller)?;
    service.with_bank_store(move |service, _| find(service, &id)).await
}

pub fn find(service: &Service, id: &str) -> Result<BankCase, Failure> {
    match (catch_up(service)?.gap(), service.bank_store.read(|session| session.case(id))?) {
        (_, Some(case)) => steps::describe(service, &LedgerView::of(service)?, case, true),
        (Some(gap), None) => Err(Failure::new(syndic_api_schema::problem::ProblemKind::NotReady, gap)),
        (None, None) => Err(Failure::not_found("there is no such case")),
    }
}

pub fn check_staff(service: &Service, caller: &Caller) -> Result<(), Failure> {
    caller.scope.check(Actor::Institution(service.bank()?))
}

/// Whether the caller's scope has the whole bank. Any other caller must name one of its accounts.
pub fn is_staff(service: &Service, caller: &Caller, account: Option<&AccountText>) -> Result<bool, Failure> {
    let is_staff = check_staff(service, caller).is_ok();
    match account {
        Some(account) => caller.scope.check(Actor::Account(account.0)).map(|()| is_staff),
        None if is_staff => Ok(true),
        None => Err(forbidden("`account` must name an account in the scope of this credential")),
    }
}

pub fn check_bank(service: &Service, account: AccountId) -> Result<(), Failure> {
    match service.bank()? {
        bank if bank == account.institution => Ok(()),
        bank => {
            Err(Failure::malformed(format!("account: this node has only the records of {bank}")).with_field("account"))
        }
    }
}
