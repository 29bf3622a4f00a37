//! Whether a standby may take over, and whether it should do so by itself.

use std::time::Duration;
use syndic_types::epoch::EpochTerms;
use syndic_types::families::standby::State;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{InstitutionState, InstitutionStatus};

/// So many missed leader slots in a row show that a validator has failed.
const MISSED_IN_A_ROW: u32 = 3;
/// So long a silence shows the same of a validator that has no leader slots.
const SILENT_FOR: Duration = Duration::from_secs(5);
/// For so many epochs after a take-over, the standby leaves a partner alone that is connected and votes. If both machines miss
/// slots, the cause is a common one, and swapping them does not help.
const HOLD_DOWN_EPOCHS: u64 = 6;

/// What the standby knows from final blocks, from its partner and from the other validators.
pub(super) struct Facts<'a> {
    pub(super) code: InstitutionCode,
    pub(super) terms: &'a EpochTerms,
    pub(super) member: &'a InstitutionState,
    pub(super) standby: &'a State,
    /// Of the institution's seat, in this epoch.
    pub(super) missed_in_a_row: u32,
    /// How long a quorum has reported that the seat, which has no leader slots, does not vote.
    pub(super) silent_for: Duration,
    /// The time of the last executed block.
    pub(super) last_block: Timestamp,
    pub(super) now: Timestamp,
    pub(super) is_partner_voting: bool,
}

impl Facts<'_> {
    /// Why a take-over would be refused, or could not lead to a seat.
    pub(super) fn obstacle(&self) -> Option<String> {
        let (code, epoch) = (self.code, self.terms.epoch());
        Some(if self.terms.parameters.epoch_length == 0 {
            "a take-over needs an election, and there is none while `epoch_length` is 0".to_owned()
        } else if self.member.status != InstitutionStatus::Active {
            format!("{code} is suspended or removed")
        } else if self.member.offence.is_some() {
            format!("{code} is banned for signing conflicting messages, and a take-over does not lift a ban")
        } else if self.member.candidate.is_none() {
            format!("{code} is not a candidate: its operator must run `syndic institution stand` first")
        } else if self.standby.took_over == Some(epoch) {
            format!("{code} has already had a take-over in epoch {epoch}: try again in the next epoch")
        } else {
            return None;
        })
    }

    /// The failure for which the standby takes over by itself.
    pub(super) fn reason(&self) -> Option<&'static str> {
        let (terms, epoch) = (self.terms, self.terms.epoch());
        let is_recent = self.standby.took_over.is_some_and(|last| epoch.since(last) <= HOLD_DOWN_EPOCHS);
        if self.obstacle().is_some() || self.last_block >= terms.ends || is_recent && self.is_partner_voting {
            return None;
        }
        // The slots of a seat that has another key, such as this machine's, say nothing about the candidate.
        let candidate = self.member.candidate?.vote_key;
        let has_seat = terms.validators.validators.iter().any(|seat| seat.vote_key == candidate);
        if has_seat && self.missed_in_a_row >= MISSED_IN_A_ROW {
            return Some("the validator missed three leader slots in a row");
        }
        if has_seat && self.silent_for >= SILENT_FOR && !self.is_partner_voting {
            return Some("the validator has no leader slots, and a quorum reports that it does not vote");
        }
        // An idle chain may have no block in the last quarter, but the others' readiness gives it some in the second half.
        let is_late = self.now >= terms.ends.saturating_sub(terms.parameters.epoch_length / 4)
            && self.last_block >= terms.second_half();
        let is_ready = self.member.ready.is_some_and(|ready| ready.epoch == epoch);
        (is_late && !is_ready)
            .then_some("the candidate has not declared its readiness after three quarters of the epoch")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::{TestNode, five_banks, key};
    use syndic_types::codec::Version;
    use syndic_types::genesis::Candidate;
    use syndic_types::numbers::Epoch;
    use syndic_types::state::Readiness;

    /// Epoch 10, from time 0 to 1,000, in which AA has a seat and a standby.
    #[derive(Clone)]
    struct Case {
        terms: EpochTerms,
        member: InstitutionState,
        standby: State,
        is_partner_voting: bool,
        silent_for: Duration,
    }

    impl Case {
        async fn new() -> Self {
            let node = TestNode::of(five_banks()).await;
            let mut terms = node.shared.epoch().terms.clone();
            (terms.validators.epoch, terms.parameters.epoch_length, terms.ends) =
                (Epoch::new(10), 1_000, Timestamp::new(1_000));
            let member = node.shared.members.present()[&node.shared.institution].clone();
            let candidate = Candidate { vote_key: key(20).public(), ..member.candidate.unwrap() };
            let standby =
                State { version: Version, link_key: key(21).public(), candidate, is_swapped: false, took_over: None };
            Self { terms, member, standby, is_partner_voting: false, silent_for: Duration::ZERO }
        }

        fn takes_over(&self, missed_in_a_row: u32, last_block: u64, now: u64) -> bool {
            let facts = Facts {
                code: "AA".parse().unwrap(),
                terms: &self.terms,
                member: &self.member,
                standby: &self.standby,
                missed_in_a_row,
                silent_for: self.silent_for,
                last_block: Timestamp::new(last_block),
                now: Timestamp::new(now),
                is_partner_voting: self.is_partner_voting,
            };
            facts.reason().is_some()
        }
    }

    #[tokio::test]
    async fn three_missed_slots_count_only_if_the_candidate_has_the_seat() {
        let mut case = Case::new().await;
        assert_eq!([2, 3].map(|missed| case.takes_over(missed, 100, 100)), [false, true]);
        // The former validator returns while the seat still has its key.
        let former = case.member.candidate.replace(case.standby.candidate);
        case.standby.candidate = former.unwrap();
        assert!(!case.takes_over(9, 100, 100));
    }

    #[tokio::test]
    async fn a_reported_silence_counts_if_it_lasts_and_the_partner_does_not_contradict_it() {
        let mut case = Case::new().await;
        let found = [(4, false), (5, false), (5, true)].map(|(seconds, is_partner_voting)| {
            (case.silent_for, case.is_partner_voting) = (Duration::from_secs(seconds), is_partner_voting);
            case.takes_over(0, 100, 100)
        });
        assert_eq!(found, [false, true, false]);
    }

    #[tokio::test]
    async fn readiness_is_missed_in_the_last_quarter_of_a_live_epoch() {
        let mut case = Case::new().await;
        let times = [(500, 749), (500, 750), (499, 900), (1_000, 1_000)];
        assert_eq!(times.map(|(block, now)| case.takes_over(0, block, now)), [false, true, false, false]);
        let found = [9, 10].map(|epoch| {
            case.member.ready = Some(Readiness { epoch: Epoch::new(epoch), protocol: 4 });
            case.takes_over(0, 800, 800)
        });
        assert_eq!(found, [true, false]);
    }

    #[tokio::test]
    async fn the_machines_do_not_swap_back_and_forth_while_both_are_up() {
        let mut case = Case::new().await;
        let found = [(10, false), (9, false), (9, true), (4, true), (3, true)].map(|(epoch, is_partner_voting)| {
            (case.standby.took_over, case.is_partner_voting) = (Some(Epoch::new(epoch)), is_partner_voting);
            case.takes_over(3, 800, 800)
        });
        assert_eq!(found, [false, true, false, false, true]);
    }

    #[tokio::test]
    async fn nothing_is_taken_over_that_cannot_lead_to_a_seat() {
        let case = Case::new().await;
        let changes: [fn(&mut Case); 3] = [
            |case| case.terms.parameters.epoch_length = 0,
            |case| case.member.status = InstitutionStatus::Suspended,
            |case| case.member.candidate = None,
        ];
        assert!(case.takes_over(3, 800, 800));
        for change in changes {
            let mut changed = case.clone();
            change(&mut changed);
            assert!(!changed.takes_over(3, 800, 800));
        }
    }
}
