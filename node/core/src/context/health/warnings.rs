//! What stops nothing now, but will: missing links, a wrong clock, a copied node key, reveal chains near their end.

use super::presence::{Neighbour, linked_validators};
use crate::context::NodeContext;
use crate::process::clock;
use std::collections::BTreeMap;
use syndic_consensus::turns::Turns;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// A reveal chain is near its end with a quarter of its links left, or with this many: an hour of full load.
const LINKS_LEFT_MIN: u64 = 10_000;

/// Warnings by a key that stays the same while their figures change.
pub(super) type Warnings = BTreeMap<String, String>;

pub(super) fn of_clock(shared: &NodeContext, now: Timestamp, warnings: &mut Warnings) {
    let ahead = shared.board.clock_offset(now);
    if let Some(jump) = clock::review(ahead) {
        let text = format!(
            "the system clock jumped {}, and this node is ignoring the jump: correct the clock, or restart the node if \
             the new time is correct",
            words(jump)
        );
        warnings.insert("clock jump".to_owned(), text);
    }
    if let Some(chain_time) = clock::chain_time() {
        let text = format!(
            "chain time is ahead of real time until {}: until then `syndic` needs SYNDIC_CHAIN_TIME={chain_time}",
            syndic_types::time_text::utc(chain_time.ends())
        );
        warnings.insert("chain time ahead".to_owned(), text);
    }
    if let Some(text) = ahead.and_then(|ahead| of_offset(ahead, shared.epoch().terms.parameters.clock_drift_max)) {
        warnings.insert("clock".to_owned(), text);
    }
}

pub(super) fn of_signatures(warnings: &mut Warnings) {
    if let Some(backend) = syndic_types::signature::backend::disabled() {
        let text = format!(
            "the signature backend {backend} gave a wrong result, so this node now uses dalek: set `signature_backend` to \
             dalek, test the machine's processor and memory, and report it as SECURITY.md describes"
        );
        warnings.insert("signature backend".to_owned(), text);
    }
}

/// Beyond the tolerated milliseconds a validator loses its leader slots.
fn of_offset(ahead: i64, tolerated: u64) -> Option<String> {
    (ahead.unsigned_abs() > tolerated).then(|| {
        format!(
            "this node's clock is {} relative to its peers, and validators tolerate {tolerated} ms: correct the system clock",
            words(ahead)
        )
    })
}

fn words(offset: i64) -> String {
    let (size, side) = (offset.unsigned_abs(), if offset < 0 { "behind" } else { "ahead" });
    if size < 5_000 { format!("{size} ms {side}") } else { format!("{} s {side}", size / 1000) }
}

pub(super) fn of_peers(shared: &NodeContext, peers: &BTreeMap<InstitutionCode, Neighbour>, warnings: &mut Warnings) {
    let (epoch, own) = (shared.epoch(), shared.institution);
    let validators = peers.iter().filter(|(code, _)| epoch.set.index_of(**code).is_some());
    let voting = validators
        .filter_map(|(code, peer)| Some((*code, peer.presence.as_ref().filter(|_| peer.is_voting() == Some(true))?)));
    let (voting, linked): (BTreeMap<_, _>, _) = (voting.collect(), linked_validators(shared, peers));
    // The seat's links are those of the other machine, if that one votes.
    let is_partner_voting = voting.contains_key(&own);
    let unlinked = voting.get(&own).into_iter().flat_map(|partner| &partner.links);
    let unlinked: Vec<String> =
        unlinked.filter(|other| **other != own && !linked.contains(other)).map(ToString::to_string).collect();
    if !unlinked.is_empty() {
        let text = format!(
            "this machine is not connected to {}, unlike the validator of {own}, so its votes would not reach them \
             directly after a take-over: check `peers` here, their `standby_peers`, and the firewalls",
            unlinked.join(", ")
        );
        warnings.insert("standby links".to_owned(), text);
    }
    let mut missing = Vec::new();
    for (code, presence) in &voting {
        missing.extend(
            voting.keys().filter(|other| code < *other && !presence.links.contains(other)).map(|other| (*code, *other)),
        );
        if epoch.set.index_of(own).is_some() && !is_partner_voting {
            missing.extend(
                presence
                    .links
                    .iter()
                    .filter(|other| **other != own && !linked.contains(other))
                    .map(|other| (own, *other)),
            );
        }
    }
    missing.sort_unstable();
    missing.dedup();
    if !missing.is_empty() {
        let pairs: Vec<String> = missing.iter().take(10).map(|(one, other)| format!("{one} and {other}")).collect();
        let text = format!(
            "validators are running but not connected to each other ({}): other validators must relay their votes, \
             which is slower; check their `peers` settings and firewalls",
            pairs.join(", ")
        );
        warnings.insert("links".to_owned(), text);
    }
    for (code, peer) in peers {
        if let Some(address) = &peer.duplicate {
            let text =
                format!("a second process at {address} uses the node key of {code}: contact that node's operator");
            warnings.insert(format!("duplicate of {code}"), text);
        }
        if peer.presence.as_ref().is_some_and(|presence| presence.duplicates.contains(&own)) {
            let text = format!(
                "{code} reports a second process with this node's key: stop that process; its address is in the log of \
                 {code}"
            );
            warnings.entry("duplicate".to_owned()).or_insert(text);
        }
    }
}

/// Gives the fewest turns that any validator has links for. Only a single endless epoch can use them up.
pub(super) fn of_reveals(shared: &NodeContext, warnings: &mut Warnings) -> Option<u64> {
    let epoch = shared.epoch();
    let before_first_block = || (shared.store.head().height == epoch.terms.after).then(|| Turns::new(&epoch.set));
    let left = shared.board.turns(epoch.terms.epoch()).or_else(before_first_block)?.links_left(&epoch.set);
    let is_endless = epoch.terms.parameters.epoch_length == 0;
    for (validator, left) in epoch.set.validators().iter().zip(&left) {
        if is_endless && *left <= u64::from(validator.reveal.length() / 4).max(LINKS_LEFT_MIN) {
            let code = validator.institution;
            let text = format!(
                "{code} has only {left} leader slots left, because `epoch_length` is 0 and its reveal chain is never \
                 renewed; the chain halts when no validator can propose blocks: see \"Reveal chains\" in \
                 docs/operate/keys.md"
            );
            warnings.insert(format!("reveal chain of {code}"), text);
        }
    }
    left.into_iter().min()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_costs_leader_slots_gets_a_warning() {
        assert!(of_offset(-2_000, 500).unwrap().contains("clock is 2000 ms behind"));
        assert!(of_offset(90_000, 500).unwrap().contains("clock is 90 s ahead"));
        assert_eq!(of_offset(-500, 500), None);
    }
}
