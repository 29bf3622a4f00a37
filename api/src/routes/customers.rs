//! The bank's customers: finding, recording, exporting and erasing them.

use super::bank_requests::marked;
use super::cases::describe_action;
use super::openapi::Problems;
use crate::access::author::Author;
use crate::access::author::Authored;
use crate::bank::upkeep;
use crate::context::Api;
use crate::server::extract::Segment;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::Response;
use std::sync::Arc;
use syndic_api_schema::bank_records::{
    BodyDigest, CUSTOMER, CUSTOMER_ERASURE, CUSTOMER_EXPORT, CUSTOMERS_QUERY, CustomerChange, CustomerConfirmation,
    CustomerDetails, CustomerExport, CustomerPage, CustomerSearch,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_bank_store::RequestState;
use syndic_bank_store::{Action, Error, Session, Store};
use syndic_node_core::process::clock;
use syndic_service::access::caller::Caller;
use syndic_service::cases::checks::check_text;
use syndic_service::cases::follow::{Coverage, catch_up};
use syndic_service::cases::listing::check_bank;
use syndic_service::cases::listing::check_staff;
use syndic_service::cases::{all_pages, requests, steps};
use syndic_service::failure::Failure;
use syndic_service::failure::parsed;
use syndic_service::state::ledger_view::LedgerView;
use syndic_types::account::AccountId;
use syndic_types::state::{AccountState, AccountStatus};

const NAMES_MAX: usize = 16;
const NAME_BYTES_MAX: usize = 200;

/// Finds the bank's customers by name.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = CUSTOMERS_QUERY,
    tag = "bank",
    params(BodyDigest),
    request_body = CustomerSearch,
    responses((status = 200, description = "A page of customers.", body = CustomerPage), Problems)
))]
pub(crate) async fn search_customers(
    State(api): State<Arc<Api>>,
    Authored(author, search): Authored<CustomerSearch>,
) -> Result<Response, Failure> {
    check_staff(&api, &author.caller)?;
    check_text("name", &search.name, NAME_BYTES_MAX)?;
    let find = move |api: &Api, store: &Store| {
        let partial = missing_customers(api, catch_up(api)?)?;
        let (customers, next) = store.read(|session| session.search(&search.name, search.after.as_deref()))?;
        Ok(CustomerPage { customers, next, partial })
    };
    api.with_bank_store(find).await.map(marked)
}

/// Returns the bank's record of an account's holder.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CUSTOMER,
    tag = "bank",
    params(("account" = String, Path, description = "The account.")),
    responses((status = 200, description = "The record.", body = CustomerDetails), Problems)
))]
pub(crate) async fn get_customer(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Segment(account): Segment,
) -> Result<Response, Failure> {
    let account = own_account(&api, &caller, &account)?;
    api.with_bank_store(move |api, _| details(api, account)).await.map(marked)
}

/// Records the names and contact of an account's holder.
///
/// Only an officer or the operator can replace a record, or add one to an account that is more than a day old.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = CUSTOMER,
    tag = "bank",
    params(("account" = String, Path, description = "The account."), BodyDigest),
    request_body = CustomerChange,
    responses((status = 200, description = "The record.", body = CustomerDetails), Problems)
))]
pub(crate) async fn change_customer(
    State(api): State<Arc<Api>>,
    Segment(account): Segment,
    Authored(author, change): Authored<CustomerChange>,
) -> Result<Response, Failure> {
    let account = own_account(&api, &author.caller, &account)?;
    author.check_writer()?;
    if !(1..=NAMES_MAX).contains(&change.names.len()) {
        return Err(Failure::malformed(format!("names: expected 1 to {NAMES_MAX} names")).with_field("names"));
    }
    change.names.iter().try_for_each(|name| check_text("names", name, NAME_BYTES_MAX))?;
    change.contact.iter().try_for_each(|contact| check_text("contact", contact, NAME_BYTES_MAX))?;
    let record = move |api: &Api, store: &Store| {
        let (old, now) = (details(api, account)?.customer, clock::now());
        if old.erased.is_some() {
            return Err(Failure::malformed("this customer's data was erased").with_status(StatusCode::CONFLICT));
        }
        if (&old.names, &old.contact) != (&change.names, &change.contact) {
            // Officers compare a recovery with this record, so a teller must not choose whose account it is.
            if !old.names.is_empty()
                || !old.listed_names.is_empty()
                || now.since(state_of(api, account)?.opened) > syndic_types::calendar::DAY
            {
                author.check_officer(&api.shared, account.institution)?;
            }
            store.write(|session| {
                log(session, &author, "change", account)?;
                session.change_customers(&[account.to_string()], &|_, own| {
                    (own.names, own.contact, own.changed) =
                        (change.names.clone(), change.contact.clone(), Some(Whole(now.get())));
                })
            })?;
        }
        details(api, account)
    };
    api.with_bank_store(record).await.map(marked)
}

/// Exports a customer's personal data, and logs that. It needs an officer or the operator.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = CUSTOMER_EXPORT,
    tag = "bank",
    params(("account" = String, Path, description = "The account."), BodyDigest),
    request_body = CustomerConfirmation,
    responses((status = 200, description = "The records.", body = CustomerExport), Problems)
))]
pub(crate) async fn export_customer(
    State(api): State<Arc<Api>>,
    Segment(account): Segment,
    Authored(author, confirmation): Authored<CustomerConfirmation>,
) -> Result<Response, Failure> {
    let account = confirmed(&api, &author, &account, &confirmation)?;
    let export = move |api: &Api, store: &Store| {
        let CustomerDetails { customer, partial, .. } = details(api, account)?;
        let (partial, id, view) = (partial.or(catch_up(api)?.gap()), account.to_string(), LedgerView::of(api)?);
        let mut export =
            CustomerExport { customer, partial, requests: Vec::new(), cases: Vec::new(), actions: Vec::new() };
        store.write(|session| session.adopt_sign_ups(&id).and_then(|()| log(session, &author, "export", account)))?;
        for row in store.read(|session| all_pages(|after| session.requests(Some(&id), None, after)))? {
            // A recovery that was not approved may have a stranger's personal data.
            if row.class != "recovery" || row.state == RequestState::Kept {
                export.requests.extend(requests::describe(api, &view, &row, true)?);
            }
        }
        for case in store.read(|session| all_pages(|after| session.cases(Some(&id), false, after)))? {
            export.cases.push(steps::describe(api, &view, case, true)?);
        }
        for action in store.read(|session| all_pages(|after| session.actions(Some(&id), after)))? {
            export.actions.push(describe_action(api, &author.caller, Action { content: String::new(), ..action })?);
        }
        Ok(export)
    };
    api.with_bank_store(export).await.map(marked)
}

/// Erases a customer's personal data, and logs that. It needs an officer or the operator.
///
/// The status is 409 while the record has `erasure_obstacles`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = CUSTOMER_ERASURE,
    tag = "bank",
    params(("account" = String, Path, description = "The account."), BodyDigest),
    request_body = CustomerConfirmation,
    responses((status = 200, description = "The erased record.", body = CustomerDetails), Problems)
))]
pub(crate) async fn erase_customer(
    State(api): State<Arc<Api>>,
    Segment(account): Segment,
    Authored(author, confirmation): Authored<CustomerConfirmation>,
) -> Result<Response, Failure> {
    let account = confirmed(&api, &author, &account, &confirmation)?;
    let erase = move |api: &Api, store: &Store| {
        if catch_up(api)? == Coverage::Reading {
            return Err(Failure::new(
                ProblemKind::NotReady,
                "the node is still reading older blocks, which may open a case",
            ));
        }
        let before = details(api, account)?;
        let is_first = before.customer.erased.is_none();
        if is_first && !before.erasure_obstacles.is_empty() {
            let detail = format!("nothing was erased, because of: {}", before.erasure_obstacles.join(", "));
            return Err(Failure::malformed(detail).with_status(StatusCode::CONFLICT));
        }
        store.write(|session| {
            if is_first {
                log(session, &author, "erasure", account)?;
            }
            session.erase(&account.to_string(), clock::now().get())
        })?;
        store.purge().map_err(|error| {
            Failure::new(ProblemKind::NotReady, format!("the erasure is not finished: {error}"))
                .with_hint("the node finishes it by itself; repeat the request later to have it confirmed")
        })?;
        details(api, account)
    };
    api.with_bank_store(erase).await.map(marked)
}

fn confirmed(
    api: &Api,
    author: &Author,
    text: &str,
    confirmation: &CustomerConfirmation,
) -> Result<AccountId, Failure> {
    let account = own_account(api, &author.caller, text)?;
    author.check_officer(&api.shared, account.institution)?;
    if confirmation.account.as_ref().is_some_and(|named| named.0 != account) {
        return Err(Failure::malformed("account: it differs from the account in the path").with_field("account"));
    }
    Ok(account)
}

/// Whether an account has an open case, or an approved pay-out whose case is in blocks that the store lacks.
fn may_have_case(session: &Session, account: &str) -> Result<bool, Error> {
    let cases = all_pages(|after| session.cases(Some(account), false, after))?;
    let lacks_case = |reference: &String| cases.iter().all(|case| case.reference.as_ref() != Some(reference));
    let rows = all_pages(|after| session.requests(Some(account), None, after))?;
    Ok(cases.iter().any(|case| case.is_open)
        || rows.iter().any(|row| {
            requests::is_approved_pay_out(row)
                && lacks_case(&row.reference)
                && cases.iter().all(|case| !row.outcome.contains(&case.transaction))
        }))
}

fn own_account(api: &Api, caller: &Caller, text: &str) -> Result<AccountId, Failure> {
    check_staff(api, caller)?;
    let account = parsed("account", text)?;
    check_bank(api, account)?;
    Ok(account)
}

fn state_of(api: &Api, account: AccountId) -> Result<AccountState, Failure> {
    api.find_account(account)?.ok_or_else(|| Failure::not_found(format!("account {account} does not exist")))
}

fn log(session: &Session, author: &Author, kind: &str, account: AccountId) -> Result<(), Error> {
    session.note_change(format!("{kind} of the customer's record of {account}"));
    let (kind, by, object) = (kind.to_owned(), author.name.clone(), account.to_string());
    session.log(&Action { time: clock::now().get(), kind, by, object, ..Action::default() }, &[account.to_string()])
}

fn missing_customers(api: &Api, coverage: Coverage) -> Result<Option<String>, Failure> {
    let importing = upkeep::is_importing(api)?.then(|| "the `customer_names` file is still being imported".to_owned());
    Ok(api.unshared_records()?.or(importing).or(coverage.gap().filter(|_| coverage == Coverage::Reading)))
}

fn details(api: &Api, account: AccountId) -> Result<CustomerDetails, Failure> {
    let (state, store, id, now) = (state_of(api, account)?, &api.bank_store, account.to_string(), clock::now().get());
    let (partial, is_closed) = (missing_customers(api, catch_up(api)?)?, state.status == AccountStatus::Closed);
    let mut customer = store.read(|session| session.customer(&id))?;
    // Without the block that closed the account, the retention period starts now.
    if is_closed && customer.closed.is_none() {
        customer.closed = Some(Whole(now));
        store.write(|session| {
            session.change_customers(&[account.to_string()], &|_, own| own.closed = customer.closed)
        })?;
    }
    let retention = api.retention()?.period;
    let retained_until = customer.closed.map(|closed| Whole(closed.0.saturating_add(retention)));
    let obstacles = [
        ("money", state.holdings > 0),
        ("open-account", !is_closed),
        ("case", store.read(|session| may_have_case(session, &id))?),
        ("request", !store.read(|session| session.requests(Some(&id), Some(now), None))?.0.is_empty()),
        ("retention", retained_until.is_some_and(|until| now < until.0)),
        (
            "names-file",
            !customer.listed_names.is_empty()
                || api.access.names.records().is_some_and(|file| file.name_of(account).is_some()),
        ),
    ];
    let erasure_obstacles =
        obstacles.iter().filter(|(_, applies)| *applies).map(|(name, _)| (*name).to_owned()).collect();
    Ok(CustomerDetails { customer, erasure_obstacles, retained_until, partial })
}
