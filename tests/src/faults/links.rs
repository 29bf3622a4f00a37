//! The links between the nodes of a network: slow, lossy, cut, in one direction or both, and changed at any moment.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

mod namespaces;
mod relays;

pub use namespaces::can_make_namespaces;

use crate::network::cluster::Cluster;
use crate::network::processes::{Network, Node};
use std::any::Any;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_sim::simulation::random::Random;
use tokio::sync::watch;

/// What one direction of a link does.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Condition {
    /// How long everything takes.
    pub delay: Duration,
    /// How much longer it may take, by chance.
    pub jitter: Duration,
    /// How many packets of a thousand are lost.
    pub loss_permille: u64,
    /// Whether nothing passes.
    pub is_cut: bool,
}

impl Condition {
    /// How long one packet takes.
    fn takes(&self, random: &mut Random) -> Duration {
        self.delay + Duration::from_micros(random.next() % (self.jitter.as_micros() as u64 + 1))
    }
}

/// Who speaks, and who hears: places of nodes.
type Direction = (usize, usize);

/// The links of one network; they end when it is dropped.
#[derive(Debug)]
pub struct Links {
    /// Relays or namespaces, which end with it.
    _carrier: Box<dyn Any + Send + Sync>,
    conditions: BTreeMap<Direction, watch::Sender<Condition>>,
}

impl Links {
    /// Puts a relay between each two processes, before they start. In a cluster it controls the in-memory links.
    ///
    /// # Panics
    /// Configurations can't be changed, or no port is free.
    pub fn between(network: &Network) -> Self {
        let links = Self::of(network);
        let Some(cluster) = Cluster::current() else {
            return Self { _carrier: Box::new(relays::connect(network, &links)), ..links };
        };
        let port = |place: usize| network.nodes.get(place).unwrap().listen;
        let by_port = links.conditions.keys().map(|&(from, to)| ((port(from), port(to)), links.watch(from, to)));
        let (by_port, mut random): (BTreeMap<_, _>, _) = (by_port.collect(), Random::new(1));
        cluster.set_latency(Box::new(move |from, to| {
            let condition = by_port.get(&(from, to)).map_or_else(Condition::default, |condition| *condition.borrow());
            assert_eq!(condition.loss_permille, 0, "packet loss needs real processes");
            (!condition.is_cut).then(|| condition.takes(&mut random))
        }));
        links
    }

    /// Puts each node into a network namespace of its own. Call it before they start.
    ///
    /// # Panics
    /// [`can_make_namespaces`] says that it can't be done.
    pub fn between_namespaces(network: &mut Network) -> Self {
        let links = Self::of(network);
        Self { _carrier: Box::new(namespaces::connect(network, &links)), ..links }
    }

    fn of(network: &Network) -> Self {
        let places = 0..network.nodes.len();
        let directions = places.clone().flat_map(|from| places.clone().map(move |to| (from, to)));
        let directions = directions.filter(|(from, to)| from != to);
        let conditions = directions.map(|direction| (direction, watch::Sender::default())).collect();
        Self { _carrier: Box::new(()), conditions }
    }

    fn watch(&self, from: usize, to: usize) -> watch::Receiver<Condition> {
        self.conditions.get(&(from, to)).unwrap().subscribe()
    }

    /// Changes the direction from one node to another.
    ///
    /// # Panics
    /// There is no such link.
    pub fn set(&self, from: usize, to: usize, change: impl FnOnce(&mut Condition)) {
        self.conditions.get(&(from, to)).unwrap().send_modify(change);
    }

    /// Changes every direction.
    pub fn set_all(&self, mut change: impl FnMut(&mut Condition)) {
        self.conditions.values().for_each(|condition| condition.send_modify(&mut change));
    }

    /// Changes all that a node says and hears.
    pub fn set_of(&self, node: usize, mut change: impl FnMut(&mut Condition)) {
        let of_node = self.conditions.iter().filter(|((from, to), _)| *from == node || *to == node);
        of_node.for_each(|(_, condition)| condition.send_modify(&mut change));
    }

    /// Cuts all links between nodes of different groups, and mends those within one.
    pub fn part(&self, group_of: impl Fn(usize) -> usize) {
        for ((from, to), condition) in &self.conditions {
            let is_cut = group_of(*from) != group_of(*to);
            condition.send_modify(|condition| condition.is_cut = is_cut);
        }
    }

    /// Mends all cuts; what is slow stays slow.
    pub fn mend(&self) {
        self.part(|_| 0);
    }
}

/// Lets a node look for a peer at another address.
fn readdress(node: &Node, peer: &Node, address: &str) {
    let path = node.directory.join("node.toml");
    let configuration = std::fs::read_to_string(&path).unwrap();
    let direct = format!("{}=127.0.0.1:{}", peer.code, peer.listen);
    assert!(configuration.contains(&direct), "{configuration}");
    std::fs::write(&path, configuration.replace(&direct, &format!("{}={address}", peer.code))).unwrap();
}
