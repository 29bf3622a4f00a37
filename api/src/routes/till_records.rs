//! The sales and closes of shops' tills. Cash and card payments are recorded nowhere else.

use super::bank_requests::marked;
use super::openapi::Problems;
use crate::access::author::Author;
use crate::access::author::Authored;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use axum::response::Response;
use std::sync::Arc;
use syndic_api_schema::bank_records::{BodyDigest, TILL_RECORDS, TillRecord, TillRecordPage, TillRecordsQuery};
use syndic_bank_store::Store;
use syndic_node_core::process::clock;
use syndic_service::access::caller::forbidden;
use syndic_service::access::grants::is_granted;
use syndic_service::cases::checks::check_text;
use syndic_service::cases::listing::check_bank;
use syndic_service::failure::Failure;
use syndic_service::failure::parsed;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::Actor;
use syndic_types::signature::PublicKey;
use syndic_types::state::AccountStatus;
use tokio::time::Instant;

const ID_BYTES_MAX: usize = 100;
const BODY_BYTES_MAX: usize = 32 * 1024;

/// Stores a till's sale or close.
///
/// It returns the stored record, which is another one if that has the same or a higher version. Repeating it is safe.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = TILL_RECORDS,
    tag = "bank",
    params(BodyDigest),
    request_body = TillRecord,
    responses((status = 200, description = "The stored record.", body = TillRecord), Problems)
))]
pub(crate) async fn put_till_record(
    State(api): State<Arc<Api>>,
    Authored(author, record): Authored<TillRecord>,
) -> Result<Json<TillRecord>, Failure> {
    let (account, till) = (record.account.0, parsed::<PublicKey>("till", &record.till)?);
    check_till(&api, &author, account, till)?;
    let opened = api.account_state(account)?.opened.get();
    check_text("id", &record.id, ID_BYTES_MAX)?;
    for (field, is_valid, expected) in [
        ("kind", matches!(record.kind.as_str(), "sale" | "close"), "`sale` or `close`"),
        (
            "body",
            record.body.len() <= BODY_BYTES_MAX && !record.body.contains('\0'),
            "at most 32,768 bytes, without NUL",
        ),
        (
            "time",
            (opened.saturating_sub(DAY)..=clock::now().get() + DAY).contains(&record.time.0),
            "milliseconds since 1970, between the account's opening and now",
        ),
    ] {
        if !is_valid {
            return Err(Failure::malformed(format!("{field}: expected {expected}")).with_field(field));
        }
    }
    let (limit, name) = (&api.access.allowances.till_kilobytes, account.to_string());
    limit.check(&name, Instant::now())?;
    (0..=record.body.len() / 1024).for_each(|_| limit.count(&name, Instant::now()));
    let record = TillRecord { till: till.to_string(), ..record };
    api.with_bank_store(move |_, store| Ok(store.write(|session| session.put_till_record(&record))?)).await.map(Json)
}

/// Lists the sales and closes of a shop's tills.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = TILL_RECORDS,
    tag = "bank",
    params(TillRecordsQuery),
    responses((status = 200, description = "A page of records.", body = TillRecordPage), Problems)
))]
pub(crate) async fn list_till_records(
    State(api): State<Arc<Api>>,
    Arguments(mut query): Arguments<TillRecordsQuery>,
) -> Result<Response, Failure> {
    check_bank(&api, query.account.0)?;
    query.till = query.till.map(|till| parsed::<PublicKey>("till", &till)).transpose()?.map(|key| key.to_string());
    let list = move |api: &Api, store: &Store| {
        let (records, next) = store.read(|session| session.till_records(&query))?;
        Ok(TillRecordPage { records, next, partial: api.unshared_records()? })
    };
    api.with_bank_store(list).await.map(marked)
}

fn check_till(api: &Api, author: &Author, account: AccountId, till: PublicKey) -> Result<(), Failure> {
    author.caller.scope.check(Actor::Account(account))?;
    author.check_writer()?;
    check_bank(api, account)?;
    let keys = match api.find_account(account)? {
        Some(state) if state.status != AccountStatus::Closed => state.keys,
        _ => return Err(Failure::not_found(format!("account {account} does not exist, or is closed"))),
    };
    let has = |permission| is_granted(&api.shared, account, till, permission);
    let may_sell = keys.keys.iter().any(|own| own.key == till) || has(Permission::Request)? || has(Permission::Redeem)?;
    if author.key.is_some_and(|key| key != till || !may_sell) {
        return Err(forbidden(
            "only the till's own key can store its records, with the permission `request` or `redeem`",
        ));
    }
    Ok(())
}
