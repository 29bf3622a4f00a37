//! Peer admission: keeps the network's allow-list equal to the members of the newest state, and their standbys.

mod addresses;
mod giving_way;

pub(crate) use addresses::Advertising;

use addresses::Exchange;
use giving_way::GivingWay;
use std::sync::Arc;
use std::time::Duration;
use syndic_network::Peer;
use syndic_node_core::chain::members::standbys::Machine;
use syndic_node_core::chain::members::{
    Addresses, MemberList, NamedKeys, ThisMachine, forget_known, noted_keys, present, replaced,
};
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::freshness::Stale;
use syndic_node_core::keys::node_key_rotation::OwnKey;
use syndic_node_core::process::machines::MachineLink;
use tokio::sync::watch;
use tokio::time::Instant;

/// How long a node that got another key just before the end of an epoch may still use the old one: it may be behind.
const CHANGE_OVER_MAX: Duration = Duration::from_secs(10);
/// How often the links to the partner and the reports of second processes are looked at.
const LOOK_EVERY: Duration = Duration::from_millis(500);

/// Tells the network who may connect, and with which key this node does, whenever that changes, until the node ends.
pub(crate) async fn admit(
    shared: Arc<NodeContext>,
    mut own: OwnKey,
    mut configured: watch::Receiver<(Addresses, NamedKeys, Advertising)>,
) {
    let (mut addresses, mut named_keys, mut advertising) = configured.borrow_and_update().clone();
    let (mut members, mut epochs, mut stopping) =
        (shared.members.subscribe(), shared.epochs.subscribe(), shared.stopping.clone());
    let mut known: Vec<Peer> = Vec::new();
    let mut noted = noted_keys::Machines::new();
    let mut late_until: Option<Instant> = None;
    let this = Machine { institution: shared.institution, is_second: own.link_key().is_some() };
    let mut giving_way = GivingWay::default();
    let mut exchange = Exchange::new(&shared);
    loop {
        let (list, epoch) = (members.borrow_and_update().clone(), epochs.borrow_and_update().clone());
        forget_known(&mut named_keys, &list, &epoch);
        note_machines(&shared, &list, &mut noted, &mut named_keys);
        let mut allowed = shared.members.standbys().allowed(&list, &epoch, this, &addresses, &named_keys);
        giving_way.look(&shared);
        allowed
            .retain(|peer| Machine::named(&peer.name).is_none_or(|machine| !giving_way.avoids(&machine.institution)));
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
            known = allowed;
        }
        exchange.look(&shared, (this, own.shown()), &known, &advertising);
        let isolation = giving_way.notice().or_else(|| own.refusal());
        shared.members.post_this_machine(ThisMachine { link_key: own.link_key(), isolation });
        let partner = partner(&shared, this);
        let named = shared.members.node_key_of(&shared.institution);
        let lacked = own.lacked(named);
        shared.board.post_machines(|machines| (machines.partner, machines.lacked_node_key) = (partner, lacked));
        tokio::select! {
            _ = members.changed() => {}
            _ = epochs.changed() => {}
            Ok(()) = configured.changed() => (addresses, named_keys, advertising) = configured.borrow_and_update().clone(),
            _ = stopping.changed() => return,
            () = tokio::time::sleep(LOOK_EVERY) => {}
            // Nobody else is let in or cut off for the seconds that this takes.
            key = own.next(&shared.network, named) => tokio::select! {
                () = own.show(key, &shared.network, &known) => {}
                _ = stopping.changed() => return,
            },
        }
    }
}

/// Keeps the note of the members' keys equal to the chain's. Once the node is current, no other source knows better.
fn note_machines(shared: &NodeContext, list: &MemberList, noted: &mut noted_keys::Machines, named: &mut NamedKeys) {
    let (data, height, machines) = (&shared.data, shared.store.head().height, machines(shared, list));
    if noted_keys::is_ahead(data, shared.chain, height) {
        if Stale::of(shared).is_some() {
            return;
        }
        for (machine, key) in noted_keys::read(data, shared.chain).into_iter().flat_map(|(_, earlier)| earlier) {
            named.remove(&(machine.institution, key));
        }
    } else if machines == *noted {
        return;
    }
    if let Err(error) = noted_keys::replace(data, shared.chain, height, &machines)
        && machines != *noted
    {
        tracing::warn!("{}: cannot note the members' keys: {error}", data.display());
    }
    *noted = machines;
}

/// The machines of the members that take part, with their present keys.
fn machines(shared: &NodeContext, list: &MemberList) -> noted_keys::Machines {
    let both = present(list).flat_map(|(institution, node_key)| {
        let link_key = shared.members.standbys().of(&institution).map(|standby| standby.link_key);
        let second = link_key.map(|key| (Machine { institution, is_second: true }, key));
        [(Machine { institution, is_second: false }, node_key)].into_iter().chain(second)
    });
    both.collect()
}

/// The link to the other machine of this institution, while it has a standby.
fn partner(shared: &NodeContext, this: Machine) -> Option<MachineLink> {
    shared.members.standbys().of(&this.institution)?;
    let other = Machine { is_second: !this.is_second, ..this };
    let peer = shared.machines().into_iter().find(|peer| Machine::named(&peer.name) == Some(other))?;
    let height = shared.board.peers().get(&shared.present_key_of(peer.key)).map(|report| report.status.height);
    Some(MachineLink { key: peer.key, is_connected: peer.connected, address: peer.address, height })
}
