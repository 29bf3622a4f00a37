//! Whom a joining node connects to: the machines that its configuration, its network file or its earlier chain have named.

use crate::address_book::AddressBook;
use crate::logging;
use syndic_api::access::Access;
use syndic_network::{NetworkHandle, Peer};
use syndic_node_core::chain::members;
use syndic_node_core::config::Config;
use syndic_types::epoch::EpochTerms;

/// The members' machines. `first` are the terms of the genesis.
pub(super) fn allowed(config: &Config, first: &EpochTerms) -> Vec<Peer> {
    if config.is_replica() { Vec::new() } else { members::allowed_to_join(config, first) }
}

/// Tells the network the institution's own machines, and the addresses that the members have published.
pub(super) fn apply(network: &NetworkHandle, config: &Config, first: &EpochTerms) {
    network.set_upstreams(config.upstreams());
    network.set_replicas(config.replicas());
    if !config.is_replica() {
        let book = AddressBook::read(&config.data, first.validators.chain);
        let published = book.machines().map(|(key, _, addresses)| (key, addresses.to_vec()));
        network.set_published(published.collect(), config.dial_policy());
    }
}

/// Reads the configuration again, and returns the members' machines; `None` if it is invalid.
pub(super) async fn reload(
    network: &NetworkHandle,
    started_with: &Config,
    first: &EpochTerms,
    access: &Access,
) -> Option<Vec<Peer>> {
    let failed = |error: &dyn std::fmt::Display| {
        tracing::error!("the reload failed, and the node keeps its previous settings: {error}");
    };
    let config = started_with.reload().inspect_err(|error| failed(error)).ok()?;
    if config.is_replica() != started_with.is_replica() {
        failed(&"a change of role needs a restart");
        return None;
    }
    access.reload(&config.access).inspect_err(|error| failed(error)).ok()?;
    let allowed = allowed(&config, first);
    network.set_allowed(allowed.clone()).await;
    apply(network, &config, first);
    logging::set_level(config.log_level);
    tracing::info!("reloaded the peers, log level, certificates and credentials");
    Some(allowed)
}
