//! Jail: whose validators are kept out of elections because they missed their turns.
//!
//! - who missed more than the set share of its turns in an epoch, and of the newest of them, and says all the same that it is
//!   ready, is out from the next election on, until its operator asks it back in; but who has a new vote key could not lead
//!   with it;
//! - where validators with more than half of the slots missed that much it says nothing of any of them, and nobody is jailed;
//! - nobody is jailed if too few would be left to elect, the worst ones first as long as there are enough: so an outage of
//!   many jails nobody who is needed.

use super::Elector;
use crate::turns::{Missed, Turns};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Parameters;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Epoch;

/// Fewer missed turns jail nobody: a short epoch says little.
const MISSED_MIN: u64 = 3;
/// Shares are in hundredths of a per cent.
const WHOLE: u128 = 10_000;

/// Who is jailed after an epoch, and since which one.
pub(super) fn jailed(
    before: &EpochTerms,
    parameters: &Parameters,
    electors: &[Elector],
    turns: &Turns,
) -> BTreeMap<InstitutionCode, Epoch> {
    let asked_back = |code: InstitutionCode, since: Epoch| {
        let elector = electors.iter().find(|elector| elector.code == code);
        elector.is_none_or(|elector| elector.unjailed.is_some_and(|asked| asked > since))
    };
    let still = before.jailed.iter().copied().filter(|(code, since)| !asked_back(*code, *since));
    let mut jailed: BTreeMap<InstitutionCode, Epoch> = still.collect();
    let supporters = electors.iter().filter(|elector| elector.stake.get() > 0);
    let supported: BTreeSet<InstitutionCode> = supporters.flat_map(|elector| &elector.approvals).copied().collect();
    // Whose node is not there is not ready, so it is not elected, and comes back by itself; nor is one without stake behind it.
    let can_be_elected = |elector: &&Elector| elector.electable().is_some() && supported.contains(&elector.code);
    let electable: BTreeSet<InstitutionCode> =
        electors.iter().filter(can_be_elected).map(|elector| elector.code).collect();
    let has_led = |code: &InstitutionCode| {
        let seat = before.validators.validators.iter().find(|seat| seat.institution == *code);
        let candidate = electors.iter().find(|elector| elector.code == *code).and_then(Elector::electable);
        seat.zip(candidate).is_some_and(|(seat, candidate)| seat.vote_key == candidate.vote_key)
    };
    let free: BTreeSet<InstitutionCode> = electable.into_iter().filter(|code| !jailed.contains_key(code)).collect();
    let to_spare = free.len().saturating_sub(usize::from(parameters.validators_min.max(4)));
    let exceeds = |each: &Missed| {
        each.missed >= MISSED_MIN
            && u128::from(each.missed).saturating_mul(WHOLE)
                > u128::from(each.turns).saturating_mul(u128::from(parameters.jail_share))
    };
    // Under load the newest turns are the last seconds of the epoch: who starts anew just then is as good as the others.
    let (newest, all) = (turns.each(), turns.in_epoch());
    let exceeding = newest.iter().filter(|(code, each)| exceeds(each) && all.get(code).is_some_and(exceeds));
    if weigh_most(before, &exceeding.clone().map(|(code, _)| *code).collect()) {
        return jailed;
    }
    let exceeding = exceeding.filter(|(code, _)| free.contains(code) && has_led(code));
    let mut worst: Vec<(InstitutionCode, &Missed)> = exceeding.map(|(code, each)| (*code, each)).collect();
    worst.sort_by(|(code, each), (other_code, other)| other.missed.cmp(&each.missed).then(code.cmp(other_code)));
    worst.truncate(to_spare);
    jailed.extend(worst.into_iter().map(|(code, _)| (code, before.epoch())));
    jailed
}

/// Whether some validators have more than half of the leaders' weight: more than liars can muster, to hide among them.
fn weigh_most(terms: &EpochTerms, some: &BTreeSet<InstitutionCode>) -> bool {
    let weight = |are_among: bool| -> u128 {
        let seats = terms.validators.validators.iter().filter(|seat| some.contains(&seat.institution) == are_among);
        seats.map(|seat| u128::from(seat.leader_weight().get())).sum()
    };
    weight(true) > weight(false)
}
