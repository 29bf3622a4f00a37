//! Who can really exchange votes: each node publishes whether it votes and which validators it is connected with.

use crate::context::NodeContext;
use crate::process::machines::Holding;
use crate::process::topology::{Peer, Topology};
use std::collections::BTreeMap;
use syndic_types::codec::{self, List};
use syndic_types::institution::{INSTITUTIONS_MAX, InstitutionCode};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;

/// A peer sends its status every second. One that has not for so many milliseconds is frozen or cut off.
pub(crate) const SILENCE_MAX: u64 = 8_000;

type Codes = List<InstitutionCode, INSTITUTIONS_MAX>;

/// What a node says of itself. It is a hint for operators and for relaying, and decides nothing about votes or money.
#[derive(Debug, Clone)]
pub struct Presence {
    pub is_voting: bool,
    /// The validators that it is connected with.
    pub links: Vec<InstitutionCode>,
    /// The institutions whose node key a second process has shown it.
    pub duplicates: Vec<InstitutionCode>,
}

impl Presence {
    pub(super) fn encode(self) -> Vec<u8> {
        let codes = |codes| Codes::try_from(codes).unwrap_or_default();
        codec::encode(&(self.is_voting, codes(self.links), codes(self.duplicates)))
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        decode_parts(bytes).map(|(presence, ..)| presence)
    }
}

/// A presence, its seat report from protocol 6 on, and the byte that a machine appends while its institution has a standby.
/// Standbys need protocol 4, so no node receives a part that it does not know.
fn decode_parts(bytes: &[u8]) -> Option<(Presence, Option<SeatReport>, Option<u8>)> {
    type Base = (bool, Codes, Codes);
    let decode = |bytes: &[u8], last: Option<u8>| {
        let with_report = codec::decode::<(Base, SeatReport)>(bytes, bytes.len()).map(|(base, it)| (base, Some(it)));
        let ((is_voting, links, duplicates), report) =
            with_report.or_else(|_| codec::decode(bytes, bytes.len()).map(|base| (base, None))).ok()?;
        Some((Presence { is_voting, links: links.into_vec(), duplicates: duplicates.into_vec() }, report, last))
    };
    decode(bytes, None).or_else(|| bytes.split_last().and_then(|(last, rest)| decode(rest, Some(*last))))
}

/// The vote key that a machine says it has.
pub(crate) fn holding_in(bytes: &[u8]) -> Option<Holding> {
    let last = decode_parts(bytes)?.2?;
    [Holding::Neither, Holding::Standby, Holding::Candidate].into_iter().find(|holding| *holding as u8 == last)
}

/// A node's round trip to its nearest quorum in milliseconds, and the validators without leader slots that it does not hear.
pub(super) type SeatReport = (u64, Codes);

pub(super) fn seat_report_in(bytes: &[u8]) -> Option<SeatReport> {
    decode_parts(bytes)?.1
}

/// A connected peer.
#[derive(Debug, Clone)]
pub struct Neighbour {
    /// None for a node of release 0.1.0.
    pub presence: Option<Presence>,
    pub is_silent: bool,
    /// Where a second process with its key dialled from.
    pub duplicate: Option<String>,
}

impl Neighbour {
    /// Whether it votes, if that is known.
    pub fn is_voting(&self) -> Option<bool> {
        if self.is_silent { Some(false) } else { self.presence.as_ref().map(|presence| presence.is_voting) }
    }
}

/// The connected peers.
pub fn neighbours(shared: &NodeContext, now: Timestamp) -> BTreeMap<InstitutionCode, Neighbour> {
    let reports = shared.board.peers();
    let connected = shared.peers().into_iter().filter(|(_, peer)| peer.connected);
    let neighbours = connected.filter_map(|(key, peer)| {
        let is_new = shared.network.connected_for(&peer.key).is_some_and(|age| age.as_millis() < SILENCE_MAX.into());
        let neighbour = Neighbour {
            presence: shared.network.presence_of(&peer.key).and_then(|bytes| Presence::decode(&bytes)),
            is_silent: !is_new && reports.get(&key).is_none_or(|report| now.since(report.heard) > SILENCE_MAX),
            duplicate: shared.network.duplicate_of(&peer.key),
        };
        Some((shared.institution_of(&peer.key)?, neighbour))
    });
    neighbours.collect()
}

/// The validators that this node hears directly. A standby is not its institution's validator: votes do not reach that through it.
pub(super) fn linked_validators(
    shared: &NodeContext,
    neighbours: &BTreeMap<InstitutionCode, Neighbour>,
) -> Vec<InstitutionCode> {
    let epoch = shared.epoch();
    let heard = signers(shared, neighbours).filter(|(.., neighbour)| !neighbour.is_silent);
    let mut linked = Vec::from_iter(heard.map(|(code, ..)| code));
    linked.retain(|code| epoch.set.index_of(*code).is_some());
    linked.sort_unstable();
    linked
}

/// The connected machines that vote for their institutions, or would.
fn signers<'a>(
    shared: &'a NodeContext,
    neighbours: &'a BTreeMap<InstitutionCode, Neighbour>,
) -> impl Iterator<Item = (InstitutionCode, PublicKey, &'a Neighbour)> {
    shared.peers().into_values().filter_map(|state| {
        let machine = shared.machine_of(&state.key)?;
        let neighbour = neighbours.get(&machine.institution)?;
        let signs = shared.members.standbys().is_signer(machine) || neighbour.is_voting() == Some(true);
        signs.then_some((machine.institution, state.key, neighbour))
    })
}

/// This node's place among its connected peers.
pub(super) fn topology(
    shared: &NodeContext,
    neighbours: &BTreeMap<InstitutionCode, Neighbour>,
    now: Timestamp,
) -> Topology {
    let heard = signers(shared, neighbours).filter(|(code, _, peer)| *code != shared.institution && !peer.is_silent);
    let peers = heard.map(|(code, key, neighbour)| {
        let round_trip = shared.network.shortest_round_trip(&key).unwrap_or_default().as_millis() as u64;
        let links = neighbour.presence.as_ref().map(|presence| presence.links.iter().copied().collect());
        (code, Peer { key, round_trip, links, is_voting: neighbour.is_voting() })
    });
    shared.board.topology().next(shared.institution, &shared.epoch().set, &peers.collect(), now)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_presence_is_read_with_and_without_its_optional_parts() {
        for report in [None, Some((0, Codes::new())), Some((80, vec!["AB".parse().unwrap()].try_into().unwrap()))] {
            for holding in [None, Some(Holding::Neither), Some(Holding::Standby)] {
                let mut bytes = Presence { is_voting: true, links: Vec::new(), duplicates: Vec::new() }.encode();
                report.iter().for_each(|report| codec::append(report, &mut bytes));
                bytes.extend(holding.map(|holding| holding as u8));
                assert!(Presence::decode(&bytes).unwrap().is_voting);
                assert_eq!((seat_report_in(&bytes), holding_in(&bytes)), (report.clone(), holding));
            }
        }
    }
}
