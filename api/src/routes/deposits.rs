//! Deposits, and the sealed lines of direct payments.

use super::openapi::Problems;
use crate::access::caller::Caller;
use crate::query::Api;
use crate::query::bookings::BookingReader;
use crate::query::pagination::{PageLimit, scan_prefixes};
use crate::server::error::{Failure, parsed};
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::{Path, State};
use std::sync::Arc;
use syndic_api_schema::families::direct::views::{
    DEPOSIT, DEPOSIT_ADDRESS, DEPOSITS, DIRECT, DepositAddress, DepositAddressQuery, DepositPage, DepositStatus,
    DepositsQuery, DirectInstruction, DirectInstructions,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, Hex, HexText};
use syndic_api_schema::uetr::Uetr;
use syndic_storage::StateSnapshot;
use syndic_types::codec;
use syndic_types::families::direct::{Key, OPEN_TAG, State as Entry, UetrBytes, uetr_of};
use syndic_types::families::{sealed, settlement};
use syndic_types::instruction::Instruction;
use syndic_types::parties::NamesParties;
use syndic_types::receipt::Outcome;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// Returns the account and the keys for a deposit.
///
/// To pay a customer in a bank's own books, transfer to this account, and seal the payee to these keys.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DEPOSIT_ADDRESS,
    tag = "settlement",
    params(DepositAddressQuery),
    responses((status = 200, description = "The account and the keys.", body = DepositAddress), Problems)
))]
pub(crate) async fn get_deposit_address(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<DepositAddressQuery>,
) -> Result<Json<DepositAddress>, Failure> {
    let (bank, currency) = (query.bank.0, query.currency.0);
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        if let Some(StateValue::Settlement(entry)) =
            snapshot.get(&StateKey::Settlement(settlement::Key::Clearing(currency)))?
            && let settlement::State::Clearing(clearing) = *entry
            && let Some(account) = clearing.account_of(bank)
            && let Some(StateValue::Sealed(keys)) = snapshot.get(&StateKey::Sealed(sealed::Key(bank)))?
        {
            let readers = [keys.key].into_iter().chain(keys.auditor).map(|key| HexText(Hex(key.to_vec()))).collect();
            return Ok(DepositAddress { account: AccountText(account), readers });
        }
        Err(Failure::not_found(format!(
            "{bank} takes no deposits in {currency}: it is not in that clearing, or has published no sealing key"
        )))
    };
    api.long_read(read).await.map(Json)
}

/// Returns a deposit.
///
/// Like a payment request, it can be read by anybody who knows its id. It does not name the customer.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DEPOSIT,
    tag = "settlement",
    params(("deposit" = String, Path, description = "The id of its transfer, claim or message; or its UETR.")),
    responses((status = 200, description = "The deposit.", body = DepositStatus), Problems)
))]
pub(crate) async fn get_deposit(
    State(api): State<Arc<Api>>,
    Path(deposit): Path<String>,
) -> Result<Json<DepositStatus>, Failure> {
    let uetr = match deposit.parse::<Uetr>() {
        Ok(uetr) => uetr.0,
        Err(_) => uetr_of(parsed("deposit", &deposit)?),
    };
    let unknown = "deposit not found: it does not exist, or its retention period has passed";
    let read = move |api: &Api| find(&api.shared.store.snapshot()?, uetr)?.ok_or_else(|| Failure::not_found(unknown));
    api.long_read(read).await.map(Json)
}

/// Lists a bank's open deposits.
///
/// A credential sees those whose payer or settlement account it may see.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DEPOSITS,
    tag = "settlement",
    params(DepositsQuery),
    responses((status = 200, description = "A page of open deposits.", body = DepositPage), Problems)
))]
pub(crate) async fn list_deposits(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<DepositsQuery>,
) -> Result<Json<DepositPage>, Failure> {
    let read = move |api: &Api| -> Result<DepositPage, Failure> {
        let (snapshot, bank) = (api.shared.store.snapshot()?, query.bank.0);
        let prefix = KeyPrefix::Direct.then(&OPEN_TAG).then(&bank);
        let is_seen = |own: &DepositStatus| caller.scope.has(own.payer.0) || caller.scope.has(own.payee.0);
        let (found, next) =
            scan_prefixes(&snapshot, &[prefix], query.after.as_deref(), PageLimit::SPARSE, |key, _| {
                let StateKey::Direct(Key::Open(_, uetr)) = key else { return None };
                find(&snapshot, uetr).map(|found| found.filter(is_seen)).transpose()
            })?;
        let deliveries =
            if let Some(Entry::Count(count)) = entry(&snapshot, Key::Deliveries(bank))? { count } else { 0 };
        let (height, time) = (Whole(snapshot.head().height.get()), Whole(snapshot.head().timestamp.get()));
        let deposits = found.into_iter().collect::<Result<_, _>>()?;
        Ok(DepositPage { height, time, deliveries: Whole(deliveries), deposits, next })
    };
    api.scan(read).await.map(Json)
}

/// Returns the direct payments of an applied transaction.
///
/// A bank reads the sealed lines here, because it may not see the other instructions of a payer's transaction.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = DIRECT,
    tag = "settlement",
    params(("id" = String, Path, description = "The transaction id.")),
    responses((status = 200, description = "The instructions.", body = DirectInstructions), Problems)
))]
pub(crate) async fn get_direct_instructions(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<DirectInstructions>, Failure> {
    let id: TransactionId = parsed("id", &id)?;
    let unknown =
        move || Failure::not_found(format!("this node does not have the content of an applied transaction {id}"));
    let read = move |api: &Api| -> Result<DirectInstructions, Failure> {
        let at = api.locate(&id)?.ok_or_else(unknown)?;
        let seen = |(index, instruction): (u8, &Instruction)| {
            let Instruction::Direct(own) = instruction else { return None };
            let is_seen =
                caller.scope.is_all() || own.named_parties().into_iter().any(|party| caller.scope.covers(party));
            is_seen.then(|| DirectInstruction { index, encoded: HexText(Hex(codec::encode(&**own))) })
        };
        let found = BookingReader::new(api).any_at((at.height, at.position), |posted| {
            let all = posted.instructions.filter(|_| matches!(posted.receipt.outcome, Outcome::Applied { .. }))?;
            Some((0u8..).zip(all).filter_map(seen).collect::<Vec<_>>())
        })?;
        Ok(DirectInstructions { instructions: found.flatten().ok_or_else(unknown)? })
    };
    api.long_read(read).await.map(Json)
}

fn entry(snapshot: &StateSnapshot<'_>, key: Key) -> Result<Option<Entry>, Failure> {
    Ok(if let Some(StateValue::Direct(entry)) = snapshot.get(&StateKey::Direct(key))? { Some(*entry) } else { None })
}

pub(super) fn find(snapshot: &StateSnapshot<'_>, uetr: UetrBytes) -> Result<Option<DepositStatus>, Failure> {
    Ok(if let Some(Entry::Deposit(own)) = entry(snapshot, Key::Deposit(uetr))? { Some((&own).into()) } else { None })
}
