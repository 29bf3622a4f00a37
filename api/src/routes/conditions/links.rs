//! The conditions `link`, `upstream`, `partner` and `replica`: the connections that a node should have.

use std::collections::BTreeMap;
use syndic_api_schema::health::HealthCondition;
use syndic_api_schema::health::HealthVerdict::{self, Failed, Warning};
use syndic_api_schema::node::{LinkedMachine, NodeInfo, NodeRole};
use syndic_network::{NetworkHandle, PeerState, TURNED_AWAY};
use syndic_node_core::chain::members::{self, standbys::Machine};
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::health::presence::Neighbour;
use syndic_types::institution::InstitutionCode;

const NO_ADDRESS: &str = "no attempt to connect has ended; if no address of it is known, it must connect to this node";
const CHECK_THE_LINK: &str = "check that its node runs, its address, and the firewalls";
const CHECK_THE_UPSTREAM: &str = "check that it runs, that `upstream` has its present key and address, and that its `replicas` lists this node's key";

/// The last failure of each of these machines that is not connected.
fn failures<'a>(network: &NetworkHandle, machines: impl Iterator<Item = &'a PeerState>) -> String {
    let failure = |peer: &PeerState| {
        let is_second = Machine::named(&peer.name).is_some_and(|machine| machine.is_second);
        Some(format!("{}{}", if is_second { "its second machine: " } else { "" }, network.failure_of(&peer.key)?))
    };
    let mut found = Vec::from_iter(machines.filter(|peer| !peer.connected).filter_map(failure));
    found.dedup();
    if found.is_empty() { NO_ADDRESS.to_owned() } else { found.join("; ") }
}

fn is_of(peer: &PeerState, code: InstitutionCode) -> bool {
    Machine::named(&peer.name).is_some_and(|machine| machine.institution == code)
}

/// One condition for each other member that runs a node.
pub(super) fn of_members(
    shared: &NodeContext,
    info: &NodeInfo,
    neighbours: &BTreeMap<InstitutionCode, Neighbour>,
    shows_addresses: bool,
) -> Vec<HealthCondition> {
    // The other members refuse a suspended or removed node, so no firewall is to blame.
    if info.role == NodeRole::Replica || shared.board.is_simulating() || shared.members.is_out(&shared.institution) {
        return Vec::new();
    }
    let (list, peers, topology) = (shared.members.present(), shared.network.peers(), shared.board.topology());
    let link = |code: InstitutionCode| {
        let machines = || peers.iter().filter(|peer| is_of(peer, code));
        let is_signer =
            |peer: &PeerState| Machine::named(&peer.name).is_some_and(|it| shared.members.standbys().is_signer(it));
        // A link to the standby is no substitute for the one to a validator that is running.
        let lacks_validator =
            !topology.detours_to(code).is_empty() && !machines().any(|peer| peer.connected && is_signer(peer));
        let cause = match neighbours.get(&code) {
            Some(peer) if peer.is_silent => "connected, but it has stopped sending",
            Some(_) if lacks_validator => "connected only to its standby",
            Some(_) => return HealthCondition::ok("link", "connected").about(code),
            None => "not connected",
        };
        let has_failure = shows_addresses && machines().any(|peer| !peer.connected);
        let cause =
            if has_failure { format!("{cause}: {}", failures(&shared.network, machines())) } else { cause.to_owned() };
        HealthCondition::new("link", Failed, cause, CHECK_THE_LINK).about(code)
    };
    members::present(&list).map(|(code, _)| code).filter(|code| *code != shared.institution).map(link).collect()
}

/// One condition for each other machine of the node's own institution.
pub(super) fn of_own_machines(shared: &NodeContext, info: &NodeInfo, shows_addresses: bool) -> Vec<HealthCondition> {
    let judge = |name: &str, link: &LinkedMachine, when_down: HealthVerdict, step: &str| {
        let is_behind = link.blocks_behind.is_some_and(|blocks| blocks.0 > shared.ready.behind);
        let failure = link.key.parse().ok().and_then(|key| shared.network.failure_of(&key));
        let failure = failure.filter(|_| shows_addresses && !link.is_connected).map(|text| format!(": {text}"));
        let (verdict, step) = match (link.is_connected, is_behind) {
            (true, false) => (HealthVerdict::Ok, step),
            (true, true) => (Warning, "run `syndic-node doctor` on that machine"),
            (false, _) => (when_down, step),
        };
        HealthCondition::new(name, verdict, link.summary() + &failure.unwrap_or_default(), step).about(&link.key)
    };
    // One upstream is enough.
    let without_upstream = if info.upstreams.iter().any(|link| link.is_connected) { Warning } else { Failed };
    let start_it = "start that machine, and run `syndic-node doctor` there";
    let upstreams = info.upstreams.iter().map(|link| judge("upstream", link, without_upstream, CHECK_THE_UPSTREAM));
    let partner = info.partner.iter().map(|link| judge("partner", link, Warning, start_it));
    upstreams.chain(partner).chain(info.replicas.iter().map(|link| judge("replica", link, Warning, start_it))).collect()
}

/// The links of a node that has no chain yet. Waiting for admission is no failure, and one peer is enough.
pub(crate) fn while_joining(network: &NetworkHandle) -> Vec<HealthCondition> {
    let (peers, is_replica) = (network.peers(), network.is_replica());
    let mut by_subject: BTreeMap<String, Vec<&PeerState>> = BTreeMap::new();
    for peer in &peers {
        let member = Machine::named(&peer.name).filter(|_| !is_replica).map(|machine| machine.institution.to_string());
        by_subject.entry(member.unwrap_or_else(|| peer.key.to_string())).or_default().push(peer);
    }
    // A node that turns this one away is connected for a moment.
    let is_up = |peer: &PeerState| peer.connected && network.shortest_round_trip(&peer.key).is_some();
    let is_turned_away = |peer: &PeerState| network.failure_of(&peer.key).is_some_and(|failure| failure == TURNED_AWAY);
    let can_wait = peers.iter().any(|peer| is_up(peer) || !is_replica && is_turned_away(peer));
    let name = if is_replica { "upstream" } else { "link" };
    let link = |(subject, machines): (String, Vec<&PeerState>)| {
        if machines.iter().any(|peer| is_up(peer)) {
            return HealthCondition::ok(name, "connected").about(subject);
        }
        let down = Vec::from_iter(machines.iter().map(|peer| PeerState { connected: false, ..(*peer).clone() }));
        let cause = failures(network, down.iter());
        let step = match is_replica {
            true => CHECK_THE_UPSTREAM,
            false if cause.contains(TURNED_AWAY) => {
                "wait for the admission; a standby must be registered with `syndic institution standby set`"
            }
            false if cause.contains("node key") => {
                "if it has replaced its node key, get a network file from a member (`syndic-node invite --member`), run \
                 `syndic-node join FILE` here, and reload"
            }
            false => "check that its node runs, and the firewalls; after a change of `peers`, reload",
        };
        HealthCondition::new(name, if can_wait { Warning } else { Failed }, cause, step).about(subject)
    };
    by_subject.into_iter().map(link).collect()
}
