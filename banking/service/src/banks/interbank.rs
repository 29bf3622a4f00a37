//! Interbank channels and their open bundles.

use crate::Service;
use crate::access::caller::{Caller, Scope};
use crate::failure::Failure;
use crate::state::pagination::{PageLimit, scan_prefixes};
use std::sync::Arc;
use syndic_api_schema::families::interbank::views::{
    BundlePage, ChannelPage, ChannelStatus, InterbankQuery, OpenBundle,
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
pub async fn list_interbank_channels(
    service: Arc<Service>,
    caller: Caller,
    query: InterbankQuery,
) -> Result<ChannelPage, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let (channels, next) = page(&snapshot, CHANNELS_TAG, &caller.scope, &query, |key, entry| match (key, entry) {
            (Key::Channel(channel), Entry::Channel(state)) => Some(ChannelStatus::of(channel, state)),
            _ => None,
        })?;
        let height = Whole(snapshot.head().height.get());
        let time = Whole(snapshot.head().timestamp.get());
        Ok(ChannelPage { height, time, channels, next })
    };
    service.scan(read).await
}

/// Lists open interbank bundles.
pub async fn list_interbank_bundles(
    service: Arc<Service>,
    caller: Caller,
    query: InterbankQuery,
) -> Result<BundlePage, Failure> {
    let read = move |service: &Service| {
        let snapshot = service.shared.store.snapshot()?;
        let (bundles, next) = page(&snapshot, BUNDLES_TAG, &caller.scope, &query, |key, entry| match (key, entry) {
            (Key::Bundle(channel, sequence), Entry::Bundle(bundle)) => Some(OpenBundle::of(channel, sequence, bundle)),
            _ => None,
        })?;
        let height = Whole(snapshot.head().height.get());
        let time = Whole(snapshot.head().timestamp.get());
        Ok(BundlePage { height, time, bundles, next })
    };
    service.scan(read).await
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
