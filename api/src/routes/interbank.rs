//! Interbank channels and their open bundles.

use super::openapi::Problems;
use crate::access::caller::{Caller, Scope};
use crate::query::Api;
use crate::query::pagination::{PageLimit, scan_prefixes};
use crate::server::error::Failure;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::interbank::views::{
    BUNDLES, BundlePage, CHANNELS, ChannelPage, ChannelStatus, InterbankQuery, OpenBundle,
};
use syndic_api_schema::number::Whole;
use syndic_storage::StateSnapshot;
use syndic_types::families::interbank::{Channel, Key, State as Entry};
use syndic_types::families::settlement;
use syndic_types::instruction::Actor;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Channel`.
const CHANNELS_TAG: u8 = 0;
/// The tag of `Key::Bundle`.
const BUNDLES_TAG: u8 = 1;

/// Lists interbank channels.
///
/// A channel exists from its first bundle on. A credential sees the channels of the banks whose settlement accounts it may see.
/// For a bank that has left the clearing, that is its last one.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CHANNELS,
    tag = "settlement",
    params(InterbankQuery),
    responses((status = 200, description = "A page of channels.", body = ChannelPage), Problems)
))]
pub(crate) async fn list_interbank_channels(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<InterbankQuery>,
) -> Result<Json<ChannelPage>, Failure> {
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let (channels, next) = page(&snapshot, CHANNELS_TAG, &caller.scope, &query, |key, entry| match (key, entry) {
            (Key::Channel(channel), Entry::Channel(state)) => Some(ChannelStatus::of(channel, state)),
            _ => None,
        })?;
        let (height, time) = (Whole(snapshot.head().height.get()), Whole(snapshot.head().timestamp.get()));
        Ok(ChannelPage { height, time, channels, next })
    };
    api.scan(read).await.map(Json)
}

/// Lists open interbank bundles.
///
/// A closed bundle leaves nothing in the state: its outcome is in its `interbank-closed` event. The encrypted lines are in the
/// transaction that `sent` names.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BUNDLES,
    tag = "settlement",
    params(InterbankQuery),
    responses((status = 200, description = "A page of open bundles.", body = BundlePage), Problems)
))]
pub(crate) async fn list_interbank_bundles(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<InterbankQuery>,
) -> Result<Json<BundlePage>, Failure> {
    let read = move |api: &Api| {
        let snapshot = api.shared.store.snapshot()?;
        let (bundles, next) = page(&snapshot, BUNDLES_TAG, &caller.scope, &query, |key, entry| match (key, entry) {
            (Key::Bundle(channel, sequence), Entry::Bundle(bundle)) => Some(OpenBundle::of(channel, sequence, bundle)),
            _ => None,
        })?;
        let (height, time) = (Whole(snapshot.head().height.get()), Whole(snapshot.head().timestamp.get()));
        Ok(BundlePage { height, time, bundles, next })
    };
    api.scan(read).await.map(Json)
}

/// The entries of one kind on the channels that the query selects and the scope may see, and the next cursor.
fn page<T>(
    snapshot: &StateSnapshot<'_>,
    tag: u8,
    scope: &Scope,
    query: &InterbankQuery,
    json: impl Fn(Key, &Entry) -> Option<T>,
) -> Result<(Vec<T>, Option<String>), Failure> {
    let all = KeyPrefix::Interbank.then(&tag);
    let prefix = match (&query.currency, &query.from) {
        (Some(currency), Some(from)) => all.then(&currency.0).then(&from.0),
        (Some(currency), None) => all.then(&currency.0),
        (None, _) => all,
    };
    let (found, next) = scan_prefixes(snapshot, &[prefix], query.after.as_deref(), PageLimit::SPARSE, |key, value| {
        let (StateKey::Interbank(key), StateValue::Interbank(entry)) = (key, value) else { return None };
        let (Key::Channel(channel) | Key::Bundle(channel, _)) = key else { return None };
        let json = query.selects(channel).then(|| json(key, &entry)).flatten()?;
        sees(snapshot, scope, channel).map(|is_seen| is_seen.then_some(json)).transpose()
    })?;
    Ok((found.into_iter().collect::<Result<_, _>>()?, next))
}

fn sees(snapshot: &StateSnapshot<'_>, scope: &Scope, channel: Channel) -> Result<bool, Failure> {
    let banks = [channel.from, channel.to];
    if banks.into_iter().any(|bank| scope.covers(Actor::Institution(bank))) {
        return Ok(true);
    }
    // A bank that has left the clearing still signs with its last settlement account.
    for bank in banks {
        if let Some(StateValue::Interbank(entry)) =
            snapshot.get(&StateKey::Interbank(Key::Sender(channel.currency, bank)))?
            && matches!(*entry, Entry::Sender(sender) if scope.has(sender.account))
        {
            return Ok(true);
        }
    }
    let key = StateKey::Settlement(settlement::Key::Clearing(channel.currency));
    let Some(StateValue::Settlement(entry)) = snapshot.get(&key)? else { return Ok(false) };
    let settlement::State::Clearing(clearing) = *entry else { return Ok(false) };
    Ok(banks.into_iter().filter_map(|bank| clearing.account_of(bank)).any(|account| scope.has(account)))
}
