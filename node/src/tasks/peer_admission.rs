//! Peer admission: keeps the network's allow-list equal to the members of the newest state.

use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_network::Peer;
use syndic_node_core::chain::members::{Addresses, NamedKeys, allowed, forget_known, noted_keys, present, replaced};
use syndic_node_core::context::NodeContext;
use syndic_node_core::keys::node_key_rotation::OwnKey;
use tokio::sync::watch;

/// How long a node that got another key just before the end of an epoch may still use the old one: it may be behind.
const CHANGE_OVER_MAX: Duration = Duration::from_secs(10);

/// Tells the network who may connect, and with which key this node does, whenever that changes, until the node ends.
pub(crate) async fn admit(
    shared: Arc<NodeContext>,
    mut own: OwnKey,
    mut configured: watch::Receiver<(Addresses, NamedKeys)>,
) {
    let (mut addresses, mut named_keys) = configured.borrow_and_update().clone();
    let (mut members, mut epochs, mut stopping) =
        (shared.members.subscribe(), shared.epochs.subscribe(), shared.stopping.clone());
    let mut known: Vec<Peer> = Vec::new();
    let mut late_until: Option<Instant> = None;
    loop {
        let (list, epoch) = (members.borrow_and_update().clone(), epochs.borrow_and_update().clone());
        forget_known(&mut named_keys, &list, &epoch);
        let mut allowed = allowed(&list, &epoch, &shared.institution, &addresses, &named_keys);
        let late = replaced(&known, &allowed);
        if late.is_empty() || late_until.is_some_and(|until| Instant::now() >= until) {
            late_until = None;
        } else {
            late_until = late_until.or(Some(Instant::now() + CHANGE_OVER_MAX));
            allowed.extend(late);
        }
        if allowed != known {
            shared.network.set_allowed(allowed.clone()).await;
            shared.board.keep_peers(&allowed.iter().map(|peer| shared.present_key_of(peer.key)).collect());
            let others: NamedKeys = present(&list).filter(|(code, _)| *code != shared.institution).collect();
            noted_keys::write(&shared.data, shared.chain, shared.store.head().height, &others);
            known = allowed;
        }
        let named = shared.members.node_key_of(&shared.institution);
        let late_for = late_until.map_or(Duration::ZERO, |until| until.saturating_duration_since(Instant::now()));
        tokio::select! {
            _ = members.changed() => {}
            _ = epochs.changed() => {}
            Ok(()) = configured.changed() => (addresses, named_keys) = configured.borrow_and_update().clone(),
            _ = stopping.changed() => return,
            () = tokio::time::sleep(late_for), if late_until.is_some() => {}
            // Nobody else is let in or cut off for the seconds that this takes.
            key = own.next(&shared.network, named) => tokio::select! {
                () = own.show(key, &shared.network, &known) => {}
                _ = stopping.changed() => return,
            },
        }
    }
}
