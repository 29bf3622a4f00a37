//! A process without a vote key gives way to the validator whose node key it shares.
//!
//! A peer keeps the first connection of a key, refuses later ones, and reports them in its presence. This process then leaves that
//! peer for a while, and only that one, so a false report costs no other link.

use std::collections::BTreeMap;
use std::time::Duration;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::health::presence;
use syndic_node_core::process::clock;
use syndic_types::institution::InstitutionCode;
use tokio::time::Instant;

/// Several of the longest waits between the validator's dials.
const AWAY_FOR: Duration = Duration::from_secs(60);

const NOTICE: &str = "a second process uses the same node key, so this node, which never votes, has left its peers \
                      to the validator. Stop one of the two; for a read-only copy, create a replica with \
                      `syndic-node init --replica`";

/// The institutions that this process stays away from, and since when.
#[derive(Default)]
pub(super) struct GivingWay(BTreeMap<InstitutionCode, Instant>);

impl GivingWay {
    pub(super) fn look(&mut self, shared: &NodeContext) {
        let own = shared.institution;
        let stands = || shared.members.present().get(&own).is_some_and(|member| member.candidate.is_some());
        if shared.vote_key.is_some() || !stands() && self.0.is_empty() {
            return;
        }
        let peers = presence::neighbours(shared, clock::now());
        let reporting =
            peers.iter().filter(|(_, peer)| peer.presence.as_ref().is_some_and(|said| said.duplicates.contains(&own)));
        let was_away = !self.0.is_empty();
        self.take(reporting.map(|(code, _)| *code), Instant::now());
        if !was_away && !self.0.is_empty() {
            tracing::warn!("{NOTICE}");
        }
    }

    fn take(&mut self, reporting: impl Iterator<Item = InstitutionCode>, now: Instant) {
        self.0.retain(|_, since| now.duration_since(*since) < AWAY_FOR);
        self.0.extend(reporting.map(|code| (code, now)));
    }

    pub(super) fn avoids(&self, code: &InstitutionCode) -> bool {
        self.0.contains_key(code)
    }

    /// What the operator is told meanwhile.
    pub(super) fn notice(&self) -> Option<String> {
        (!self.0.is_empty()).then(|| NOTICE.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_peer_that_reports_a_second_process_is_left_and_only_for_a_while() {
        let [reports, other]: [InstitutionCode; 2] = ["CD", "EF"].map(|code| code.parse().unwrap());
        let (mut giving_way, start) = (GivingWay::default(), Instant::now());
        giving_way.take([reports].into_iter(), start);
        giving_way.take(std::iter::empty(), start + AWAY_FOR / 2);
        assert!(giving_way.avoids(&reports) && !giving_way.avoids(&other) && giving_way.notice().is_some());
        giving_way.take(std::iter::empty(), start + AWAY_FOR);
        assert!(!giving_way.avoids(&reports) && giving_way.notice().is_none());
    }
}
