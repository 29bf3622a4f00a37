//! Writing the mirror's rows. Each statement is constant and takes its columns as arrays, so users' text is only ever data.

use serde::Serialize;
use std::collections::BTreeMap;
use syndic_client::api::account::{Account, Balances};
use syndic_client::api::asset::Asset;
use syndic_client::api::booking::Booking;
use syndic_client::api::event::EventWithActions;
use syndic_client::api::number::Whole;
use tokio_postgres::types::ToSql;
use tokio_postgres::{Error, GenericClient};

const ASSETS: &str =
    "INSERT INTO assets (asset, name, decimals) SELECT * FROM unnest($1::text[], $2::text[], $3::int[])
    ON CONFLICT DO NOTHING";
const ACCOUNTS: &str = "INSERT INTO accounts (account, institution, label, status)
    SELECT * FROM unnest($1::text[], $2::text[], $3::text[], $4::text[])
    ON CONFLICT (account) DO UPDATE SET label = excluded.label, status = excluded.status";
/// The balances that were copied at the first start can be newer than the postings that follow.
const BALANCES: &str = "INSERT INTO balances (account, asset, balance, height)
    SELECT * FROM unnest($1::text[], $2::text[], $3::text[]::numeric[], $4::bigint[])
    ON CONFLICT (account, asset) DO UPDATE SET balance = excluded.balance, height = excluded.height
    WHERE excluded.height >= balances.height";
const TRANSACTIONS: &str = "INSERT INTO transactions (id, height, position, time, state, kinds, refusal)
    SELECT id, height, position, timestamptz 'epoch' + time * interval '1 millisecond',
        CASE WHEN refusal IS NULL THEN 'applied' ELSE 'refused' END, string_to_array(kinds, ' '), refusal
    FROM unnest($1::text[], $2::bigint[], $3::int[], $4::bigint[], $5::text[], $6::text[])
        AS given (id, height, position, time, kinds, refusal)";
const POSTINGS: &str = "INSERT INTO postings (time, height, position, line, transaction, instruction, account, asset,
        amount, balance, kind, counterparty, run, order_id, end_to_end_id, remittance)
    SELECT timestamptz 'epoch' + time * interval '1 millisecond', height, position, line, transaction, instruction, account,
        asset, amount, balance, kind, counterparty, run, order_id, end_to_end_id, remittance
    FROM unnest($1::bigint[], $2::bigint[], $3::int[], $4::int[], $5::text[], $6::int[], $7::text[], $8::text[],
        $9::text[]::numeric[], $10::text[]::numeric[], $11::text[], $12::text[], $13::text[], $14::text[], $15::text[], $16::text[])
        AS given (time, height, position, line, transaction, instruction, account, asset, amount, balance, kind, counterparty,
            run, order_id, end_to_end_id, remittance)";

/// Runs a statement with one array for each column of some rows; nothing if there are none.
macro_rules! insert {
    ($database:expr, $statement:expr, $rows:expr, |$row:pat_param| [$($column:expr),* $(,)?]) => {
        if $rows.is_empty() {
            Ok(0)
        } else {
            #[allow(unused_variables, reason = "each column uses a part of the row")]
            let columns: &[&(dyn ToSql + Sync)] = &[$(&$rows.iter().map(|$row| $column).collect::<Vec<_>>()),*];
            $database.execute($statement, columns).await
        }
    };
}

fn signed(number: Whole) -> i64 {
    i64::try_from(number.0).unwrap_or(i64::MAX)
}

/// The name of an enum's variant in the HTTP API.
fn name(variant: &impl Serialize) -> String {
    serde_json::to_value(variant).ok().and_then(|name| name.as_str().map(str::to_owned)).unwrap_or_default()
}

pub(super) async fn write_assets(database: &(impl GenericClient + Sync), assets: &[Asset]) -> Result<u64, Error> {
    insert!(database, ASSETS, assets, |row| [&row.asset, &row.name, i32::from(row.decimals)])
}

pub(super) async fn write_accounts(database: &(impl GenericClient + Sync), accounts: &[Account]) -> Result<u64, Error> {
    insert!(database, ACCOUNTS, accounts, |row| [&row.account, &row.institution, &row.label, name(&row.status)])
}

pub(super) async fn write_first_balances(
    database: &(impl GenericClient + Sync),
    all: &[Balances],
) -> Result<u64, Error> {
    let rows: Vec<_> = all.iter().flat_map(|own| own.balances.iter().map(move |balance| (own, balance))).collect();
    insert!(database, BALANCES, rows, |(own, balance)| [
        &own.account,
        &balance.asset,
        (u128::from(balance.available.0) + u128::from(balance.held.0)).to_string(),
        signed(own.height),
    ])
}

/// Writes transactions, postings and balances, and returns the number of postings.
pub(super) async fn write_events(
    database: &(impl GenericClient + Sync),
    events: &[EventWithActions],
) -> Result<u64, Error> {
    let position =
        |event: &EventWithActions| event.cursor.split_once(':').and_then(|(_, position)| position.parse::<i32>().ok());
    let transactions: Vec<_> =
        events.iter().filter(|event| event.transaction.is_some()).map(|event| (event, position(event))).collect();
    insert!(database, TRANSACTIONS, transactions, |(event, position)| [
        &event.transaction,
        signed(event.height),
        position,
        signed(event.time),
        event.kinds.join(" "),
        &event.refusal,
    ])?;
    let mut postings: Vec<(&EventWithActions, Option<i32>, i32, &Booking)> = Vec::new();
    for (event, position) in &transactions {
        postings.extend((0..).zip(&event.bookings).map(|(line, booking)| (*event, *position, line, booking)));
    }
    let latest: BTreeMap<_, _> = postings.iter().map(|(.., own)| ((own.account.0, own.asset.0), *own)).collect();
    insert!(database, BALANCES, latest, |((account, asset), booking)| [
        account.to_string(),
        asset.as_str(),
        booking.balance.to_string(),
        signed(booking.height),
    ])?;
    insert!(database, POSTINGS, postings, |(event, position, line, booking)| [
        signed(booking.time),
        signed(booking.height),
        position,
        line,
        &event.transaction,
        i32::from(booking.payment.0.instruction),
        booking.account.0.to_string(),
        booking.asset.0.as_str(),
        booking.signed().to_string(),
        booking.balance.to_string(),
        name(&booking.kind),
        booking.counterparty.as_ref().map(|account| account.0.to_string()),
        &booking.run,
        &booking.order,
        &booking.end_to_end_id,
        &booking.remittance,
    ])
}
