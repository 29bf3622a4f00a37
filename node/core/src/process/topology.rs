//! What follows from the links between nodes: how far the nearest quorum is, whose votes this node relays, and whose batches
//! it forwards. Internal to Syndic's crates.
//!
//! Peers report their own links. A false report changes what two validators at a time relay or forward for that peer, and matters otherwise only to a
//! node that has no direct quorum.

use std::collections::{BTreeMap, BTreeSet};
use syndic_consensus::distance::Distance;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::ValidatorSet;

/// How many validators bridge one missing link at a time. With two, one remains when the next takes over.
const RELAYS_PER_LINK: usize = 2;
/// How long a validator does so before the next one joins in, in milliseconds. One that drops messages thus only delays them.
const RELAY_TURN: u64 = 1_000;

/// For so many milliseconds a direct quorum must be missing before the node relies on relays. Links come up one after the other.
const RELAYED_AFTER: u64 = 3_000;

/// A connected peer that is not silent.
pub(crate) struct Peer {
    pub(crate) key: PublicKey,
    /// In milliseconds.
    pub(crate) round_trip: u64,
    /// The validators that it is connected with, if it has said so.
    pub(crate) links: Option<BTreeSet<InstitutionCode>>,
    /// Whether it votes, if it has said so.
    pub(crate) is_voting: Option<bool>,
}

type Peers = BTreeMap<InstitutionCode, Peer>;

/// A peer to which this node relays a validator's messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RelayTarget {
    pub institution: InstitutionCode,
    pub key: PublicKey,
    /// How many validators this node relays to it.
    pub sources: usize,
}

/// This node's place in the network.
#[derive(Debug, Default)]
pub struct Topology {
    distance: Distance,
    reaches_quorum: bool,
    /// Since when only relays have connected this node with a quorum.
    relayed_since: Option<Timestamp>,
    /// For each validator whose messages this node relays, the peers that have no link to it.
    relayed: BTreeMap<InstitutionCode, Vec<RelayTarget>>,
    /// For each validator to which this node has no link, the validators that have one to both.
    detours: BTreeMap<InstitutionCode, Vec<PublicKey>>,
    /// The peers whose batches reach the other peers without this node.
    not_forwarded: BTreeSet<InstitutionCode>,
    not_voting: Vec<InstitutionCode>,
}

impl Topology {
    /// The topology that follows this one, given the present peers.
    pub(crate) fn next(&self, own: InstitutionCode, set: &ValidatorSet, peers: &Peers, now: Timestamp) -> Self {
        Self::of(own, set, peers, self.relayed_since, now)
    }

    fn of(
        own: InstitutionCode,
        set: &ValidatorSet,
        peers: &Peers,
        relayed_since: Option<Timestamp>,
        now: Timestamp,
    ) -> Self {
        let turn = (now.get() / RELAY_TURN) as usize;
        let validators = || {
            let seated = peers.iter().filter(|(code, _)| set.index_of(**code).is_some());
            seated.filter_map(|(code, peer)| Some((*code, peer.key, peer.links.as_ref()?)))
        };
        let mut relayed = BTreeMap::<_, Vec<_>>::new();
        let mut detours = BTreeMap::<_, Vec<_>>::new();
        for (institution, key, links) in validators() {
            let is_bridged_here = |(source, _, source_links): &(InstitutionCode, PublicKey, &BTreeSet<_>)| {
                *source != institution
                    && !links.contains(source)
                    && has_turn(own, &Vec::from_iter(source_links.intersection(links).copied()), turn)
            };
            let sources: Vec<InstitutionCode> = validators().filter(is_bridged_here).map(|(code, ..)| code).collect();
            for source in &sources {
                relayed.entry(*source).or_default().push(RelayTarget { institution, key, sources: sources.len() });
            }
            // A relay takes the machine that sends an institution's votes for its validator, so a standby must not ask for one.
            let is_unlinked = |code: &&InstitutionCode| **code != own && !peers.contains_key(code);
            for unlinked in links.iter().filter(is_unlinked).filter(|code| set.index_of(**code).is_some()) {
                detours.entry(*unlinked).or_default().push(key);
            }
        }
        let not_forwarded = peers.keys().filter(|author| !forwards(own, set, peers, **author, turn)).copied().collect();
        let observed = distance(own, set, peers);
        let (reaches_quorum, observed) = (observed.is_some(), observed.unwrap_or_default());
        let relayed_since = (observed == Distance::RELAYED).then(|| relayed_since.unwrap_or(now).min(now));
        let is_brief = relayed_since.is_some_and(|since| now.since(since) < RELAYED_AFTER);
        let distance = if is_brief { Distance::default() } else { observed };
        let not_voting =
            peers.iter().filter(|(_, peer)| peer.is_voting == Some(false)).map(|(code, _)| *code).collect();
        Self { distance, reaches_quorum, relayed_since, relayed, detours, not_forwarded, not_voting }
    }

    /// Whether its peers, and the validators that they hear, are a quorum.
    pub(crate) const fn reaches_quorum(&self) -> bool {
        self.reaches_quorum
    }

    /// The peers that say that they do not vote.
    pub fn not_voting(&self) -> &[InstitutionCode] {
        &self.not_voting
    }

    /// How this node reaches a quorum.
    pub const fn distance(&self) -> Distance {
        self.distance
    }

    /// The peers to which this node relays what a validator sends.
    pub fn relay_targets(&self, source: InstitutionCode) -> &[RelayTarget] {
        self.relayed.get(&source).map_or(&[], Vec::as_slice)
    }

    /// Whether this node relays anything.
    pub fn is_relaying(&self) -> bool {
        !self.relayed.is_empty()
    }

    /// The peers that can relay to a validator to which this node has no link.
    pub fn detours_to(&self, validator: InstitutionCode) -> &[PublicKey] {
        self.detours.get(&validator).map_or(&[], Vec::as_slice)
    }

    /// Whether this node forwards the batches that it gets from their author.
    pub fn forwards_batches_of(&self, author: InstitutionCode) -> bool {
        !self.not_forwarded.contains(&author)
    }
}

/// Whether it is this validator's turn among those that could bridge a link.
fn has_turn(own: InstitutionCode, candidates: &[InstitutionCode], turn: usize) -> bool {
    let first = turn.checked_rem(candidates.len()).unwrap_or_default();
    candidates.iter().cycle().skip(first).take(RELAYS_PER_LINK).any(|code| *code == own)
}

/// Whether it is this node's turn to bridge a missing link between an author and another peer. A peer that no validator bridges
/// fetches what it lacks. An author without a link to any validator depends on all its peers.
fn forwards(own: InstitutionCode, set: &ValidatorSet, peers: &Peers, author: InstitutionCode, turn: usize) -> bool {
    let of_author = peers.get(&author).and_then(|peer| peer.links.as_ref());
    let Some(of_author) = of_author.filter(|links| !links.is_empty()) else { return true };
    let mut receivers = peers.iter().filter_map(|(code, peer)| Some((*code, peer.links.as_ref()?)));
    receivers.any(|(receiver, links)| {
        // Nodes report only their links to validators, so nothing is known of a link between two members without a seat.
        let is_linked =
            if set.index_of(author).is_some() { links.contains(&author) } else { of_author.contains(&receiver) };
        receiver != author && !is_linked && has_turn(own, &Vec::from_iter(of_author.intersection(links).copied()), turn)
    })
}

fn distance(own: InstitutionCode, set: &ValidatorSet, peers: &Peers) -> Option<Distance> {
    let round_trips = peers.iter().map(|(code, peer)| (*code, peer.round_trip)).chain([(own, 0)]);
    let direct = round_trips.filter_map(|(code, round_trip)| Some((set.index_of(code)?, round_trip)));
    Distance::measure(set, direct).or_else(|| {
        let second_hand = peers.values().flat_map(|peer| peer.links.iter().flatten());
        let reached = second_hand.chain(peers.keys()).chain([&own]).filter_map(|code| set.index_of(*code));
        set.is_quorum(reached).then_some(Distance::RELAYED)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{TestNode, key};

    /// The view of the first of four validators, given the pairs that have been connected for a long time.
    fn topology(set: &ValidatorSet, links: &[(usize, usize)]) -> Topology {
        topology_after(set, links, RELAYED_AFTER)
    }

    fn topology_after(set: &ValidatorSet, links: &[(usize, usize)], milliseconds: u64) -> Topology {
        let others =
            |one: usize| links.iter().filter(move |(a, b)| one == *a || one == *b).map(move |(a, b)| a + b - one);
        let peer = |place: usize| Peer {
            key: key(place as u8).public(),
            round_trip: 100 * place as u64,
            is_voting: Some(true),
            links: Some(others(place).map(|other| code(set, other)).collect()),
        };
        let peers = others(0).map(|place| (code(set, place), peer(place))).collect();
        Topology::of(code(set, 0), set, &peers, Some(Timestamp::ZERO), Timestamp::new(milliseconds))
    }

    fn code(set: &ValidatorSet, place: usize) -> InstitutionCode {
        set.validators()[place].institution
    }

    #[tokio::test]
    async fn only_what_a_missing_link_would_carry_is_relayed_or_forwarded() {
        let set = TestNode::new().await.shared.epoch().set.clone();
        let forwards = |found: &Topology| [1, 2, 3].map(|place| found.forwards_batches_of(code(&set, place)));
        let whole = topology(&set, &[(0, 1), (0, 2), (0, 3), (1, 2), (1, 3), (2, 3)]);
        assert_eq!((whole.distance(), whole.is_relaying()), (Distance::direct(200), false));
        assert_eq!(forwards(&whole), [false; 3]);
        let broken = topology(&set, &[(0, 1), (0, 2), (0, 3), (1, 3), (2, 3)]);
        let target = |place| RelayTarget { institution: code(&set, place), key: key(place as u8).public(), sources: 1 };
        assert_eq!(broken.relay_targets(code(&set, 1)), [target(2)]);
        assert_eq!(broken.relay_targets(code(&set, 2)), [target(1)]);
        assert_eq!(broken.relay_targets(code(&set, 3)), []);
        assert_eq!(forwards(&broken), [true, true, false]);
    }

    #[tokio::test]
    async fn a_peer_without_links_makes_at_most_two_nodes_forward() {
        let set = TestNode::new().await.shared.epoch().set.clone();
        let (author, member) = (code(&set, 0), "ZZ".parse().unwrap());
        // How many of the three other validators forward the author's batches, given the links of a member without a seat.
        let forwarders = |reported: Option<&[usize]>, turn| {
            let peer =
                |links: Option<BTreeSet<_>>| Peer { key: key(1).public(), round_trip: 0, is_voting: None, links };
            let others = |own| (0..4).filter(move |place| *place != own);
            let view = |own| {
                let validator =
                    |place| (code(&set, place), peer(Some(others(place).map(|it| code(&set, it)).collect())));
                let links = reported.map(|places| places.iter().map(|it| code(&set, *it)).collect());
                others(own).map(validator).chain([(member, peer(links))]).collect::<Peers>()
            };
            others(0).filter(|own| forwards(code(&set, *own), &set, &view(*own), author, turn)).count()
        };
        for turn in 0..3 {
            let reports: [Option<&[usize]>; 5] = [None, Some(&[]), Some(&[1]), Some(&[1, 2, 3]), Some(&[0, 1, 2, 3])];
            assert_eq!(reports.map(|reported| forwarders(reported, turn)), [0, 0, 1, 2, 0]);
        }
    }

    #[tokio::test]
    async fn a_quorum_is_relayed_only_if_a_peer_reaches_the_rest_of_it() {
        let set = TestNode::new().await.shared.epoch().set.clone();
        let chain = topology(&set, &[(0, 1), (1, 2)]);
        assert_eq!(chain.distance(), Distance::RELAYED);
        assert_eq!(chain.detours_to(code(&set, 2)), [key(1).public()]);
        assert_eq!(chain.detours_to(code(&set, 0)), []);
        assert_eq!(topology_after(&set, &[(0, 1), (1, 2)], RELAYED_AFTER - 1).distance(), Distance::default());
        assert_eq!(topology(&set, &[(0, 1), (2, 3)]).distance(), Distance::default());
    }

    #[test]
    fn two_of_the_candidates_bridge_a_link_in_turn() {
        let candidates: Vec<InstitutionCode> = ["AB", "CD", "EF"].map(|code| code.parse().unwrap()).into();
        let turns = |turn| Vec::from_iter(candidates.iter().map(|own| has_turn(*own, &candidates, turn)));
        assert_eq!([turns(0), turns(2)], [[true, true, false], [true, false, true]]);
        assert!(!has_turn(candidates[0], &[], 1));
    }
}
