//! Who validates in an epoch, restated from what institutions and nodes said on the ledger before it, and from the
//! views that the chain shows as nullified.
//!
//! - elected is only who stands, said in the epoch before that it is ready, is not jailed, and is not barred: evidence
//!   bars until somebody readmits;
//! - no weight reaches a third, and no seat goes past somebody with more stake behind it;
//! - there are enough, or the sitting validators go on with the weights that they had; so they do if the epoch's last
//!   block came late, by more than four of the longest timeouts, or the first of its second half so shortly before that
//!   nodes had no time to speak;
//! - jailed is who missed its turns in views that a quorum nullified, so nobody for an outage in which there was none;
//!   only where enough others are left; and until its operator asks;
//! - who is suspended or removed makes no batches, and its stake elects nobody; it keeps no seat where four others sit, nor does who
//!   is barred;
//! - who is ready votes with the key that it registered last;
//! - only who asked for it has no leader slots, and the leaders have more than two thirds of the weight;
//! - a new protocol begins only as governance wants it, and only with validators that know it;
//! - every node elects the same, and an epoch ends by one certificate.

use super::Broken;
use super::ballots::{Ballots, Mask, bit, place};
use super::leaders::Leaders;
use crate::simulation::members;
use crate::simulation::plan::Plan;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::epoch::EpochTerms;
use syndic_types::families::standby;
use syndic_types::genesis::{ElectionMethod, Parameters};
use syndic_types::governance::Change;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Epoch, View};
use syndic_types::recovery::Recovery;
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::Validator;
use syndic_types::vote::Subject;

/// Who misses fewer turns is not jailed, and only the newest so many count.
const MISSED_MIN: usize = 3;
const TURNS_MAX: usize = 16;

/// An institution, by what took effect.
#[derive(Debug, Clone)]
struct Member {
    stake: u64,
    approves: BTreeSet<usize>,
    is_active: bool,
    /// None while it does not stand.
    vote_key: Option<PublicKey>,
    /// The vote key of its standby.
    standby: Option<PublicKey>,
    /// The newest version that its node knows.
    protocol: u32,
    ready: Option<u64>,
    /// The last epoch in which it asked for no leader slots.
    declined: Option<u64>,
    asked_back: Option<u64>,
    is_barred: bool,
}

/// What was said, and who was elected.
#[derive(Debug)]
pub(super) struct ElectionsChecker {
    members: Vec<Member>,
    /// As governance wants them.
    parameters: Parameters,
    /// The version in force.
    protocol: u32,
    /// Whether the last election divided stake exactly, as those at the end of an epoch of protocol 3 or later do.
    is_exact: bool,
    /// Who lies, or may run from an older disk: the schedule keeps their weight below a third, and lets some of them go
    /// for it.
    lying: Mask,
    /// Since when each is jailed.
    jailed: BTreeMap<usize, u64>,
    /// The terms of each epoch.
    terms: BTreeMap<u64, Digest>,
}

impl ElectionsChecker {
    /// Every validator of the first epoch approves itself.
    pub(super) fn new(plan: &Plan) -> Self {
        let member = |(place, stake): (usize, &u64)| Member {
            stake: *stake,
            approves: BTreeSet::from([place]),
            is_active: place < plan.weights.len(),
            vote_key: Some(members::keys()[place].0.public()),
            standby: None,
            protocol: plan.first_protocol(),
            ready: None,
            declined: None,
            asked_back: None,
            is_barred: false,
        };
        Self {
            members: plan.weights.iter().chain(plan.admits.then_some(&0)).enumerate().map(member).collect(),
            parameters: plan.parameters,
            protocol: plan.first_protocol(),
            is_exact: false,
            lying: (0..plan.weights.len())
                .filter(|place| plan.is_lying(*place))
                .fold(0, |mask, place| mask | bit(place)),
            jailed: BTreeMap::new(),
            terms: BTreeMap::new(),
        }
    }

    /// An instruction took effect in an epoch.
    pub(super) fn took_effect(&mut self, epoch: Epoch, instruction: &Instruction) {
        let epoch = Some(epoch.get());
        match instruction {
            Instruction::Delegate { by, approvals } => {
                self.member(*by).approves = approvals.iter().map(|code| members::validator_of(*code)).collect();
            }
            Instruction::Stand { by, candidate } => {
                let member = self.member(*by);
                (member.vote_key, member.ready) = (candidate.map(|candidate| candidate.vote_key), None);
            }
            Instruction::Ready { by, protocol, reveal } => {
                let member = self.member(*by);
                member.declined = if reveal.declines_to_lead() { epoch } else { member.declined };
                (member.ready, member.protocol) = (epoch, *protocol);
            }
            Instruction::Standby(own) => match **own {
                standby::Instruction::Set { by, standby: registration } => {
                    self.member(by).standby = registration.map(|registration| registration.candidate.vote_key);
                }
                standby::Instruction::TakeOver { by, .. } => {
                    let member = self.member(by);
                    (member.vote_key, member.standby, member.ready) = (member.standby, member.vote_key, None);
                }
            },
            Instruction::Unjail { by } => self.member(*by).asked_back = epoch,
            Instruction::Accuse(accusation) => self.member(accusation.accused).is_barred = true,
            Instruction::Propose { changes, .. } => changes.iter().for_each(|change| match change {
                Change::SetStake { institution, stake } => self.member(*institution).stake = stake.get(),
                Change::Admit(admission) => {
                    let member = self.member(admission.institution);
                    (member.is_active, member.stake) = (true, admission.stake.get());
                }
                Change::Reinstate { institution } => {
                    let member = self.member(*institution);
                    (member.is_active, member.is_barred) = (true, false);
                }
                Change::Suspend { institution } | Change::Remove { institution } => {
                    self.member(*institution).is_active = false
                }
                _ => {}
            }),
            _ => {}
        }
    }

    fn member(&mut self, code: InstitutionCode) -> &mut Member {
        &mut self.members[members::validator_of(code)]
    }

    /// A node elected the terms after an epoch whose blocks are of these views and times, ascending, and which was to end at
    /// this one.
    pub(super) fn elected(
        &mut self,
        next: &EpochTerms,
        (blocks, ends): (&[(u64, u64)], u64),
        ballots: &Ballots,
    ) -> Result<(), Broken> {
        let (epoch, digest) = (next.epoch().get(), next.digest());
        if let Some(known) = self.terms.insert(epoch, digest) {
            let are_same = known == digest;
            return are_same.then_some(()).ok_or_else(|| format!("nodes elect different terms of epoch {epoch}"));
        }
        self.is_exact = self.protocol >= 3;
        let views: Vec<u64> = blocks.iter().map(|(view, _)| *view).collect();
        self.jail(next, &views, ballots).map_err(|broken| format!("epoch {epoch}: {broken}"))?;
        self.upgrade(next).and_then(|()| self.keys(next)).map_err(|broken| format!("epoch {epoch}: {broken}"))?;
        self.leaders(next, ballots).map_err(|broken| format!("epoch {epoch}: {broken}"))?;
        let before = ballots.weights(epoch - 1);
        let mut weights = vec![0; before.len()];
        for seat in &next.validators.validators {
            weights[members::validator_of(seat.institution)] = seat.weight.get();
        }
        self.seats((epoch - 1, self.could_speak(blocks, ends)), before, &weights)
            .map_err(|broken| format!("epoch {epoch}: {broken}: {weights:?} after {before:?}, {:?}", self.members))
    }

    /// The terms of a recovery: those who are listed sit as far as there are seats, with the keys that the operators signed, by
    /// their own stake and none with a third; nobody is jailed.
    pub(super) fn recovered(&mut self, recovery: &Recovery, terms: &EpochTerms) -> Result<(), Broken> {
        self.terms.insert(terms.epoch().get(), terms.digest());
        (self.jailed, self.protocol) = (BTreeMap::new(), terms.parameters.protocol);
        // From protocol 3 on, weights have a scale of their own.
        let is_scaled = self.protocol >= 3;
        let seats = &terms.validators.validators;
        let total: u64 = seats.iter().map(|seat| seat.weight.get()).sum();
        let is_right = |seat: &Validator| {
            let (weight, stake) = (seat.weight.get(), self.members[members::validator_of(seat.institution)].stake);
            let mut listed = recovery.validators.iter().map(|(code, candidate)| (*code, candidate.vote_key));
            listed.any(|listed| listed == (seat.institution, seat.vote_key))
                && !seat.reveal.declines_to_lead()
                && (is_scaled || weight <= stake)
                && 3 * weight < total
        };
        let count = recovery.validators.len().min(usize::from(self.parameters.validators_max));
        if seats.len() == count && seats.iter().all(is_right) && terms.jailed.is_empty() {
            return Ok(());
        }
        Err(format!("{recovery:?} gives {terms:?}"))
    }

    /// Every node that comes to a recovery finds the same terms.
    pub(super) fn reaches(&self, terms: &EpochTerms) -> Result<(), Broken> {
        let are_same = self.terms.get(&terms.epoch().get()) == Some(&terms.digest());
        are_same.then_some(()).ok_or_else(|| "nodes find different terms of the recovery".to_owned())
    }

    fn upgrade(&mut self, next: &EpochTerms) -> Result<(), Broken> {
        let protocol = next.parameters.protocol;
        if std::mem::replace(&mut self.protocol, protocol) == protocol {
            return Ok(());
        }
        if protocol != self.parameters.protocol || next.epoch() < self.parameters.protocol_from {
            return Err(format!("protocol {protocol} begins, and governance does not want it yet"));
        }
        let mut seats = next.validators.validators.iter().map(|seat| members::validator_of(seat.institution));
        match seats.find(|validator| self.members[*validator].protocol < protocol) {
            Some(validator) => Err(format!("protocol {protocol} begins, and validator {validator} does not know it")),
            None => Ok(()),
        }
    }

    fn keys(&self, next: &EpochTerms) -> Result<(), Broken> {
        for (validator, member) in self.members.iter().enumerate() {
            let code = members::code(validator);
            if next.node_key_of(&code).is_some() != member.is_active {
                return Err(format!("whether validator {validator} makes batches is not whether it takes part"));
            }
            let seat = next.validators.validators.iter().find(|seat| seat.institution == code);
            // The schedule lets liars count as not ready where they would weigh too much.
            let is_ready = self.lying & bit(validator) == 0 && self.is_free(validator, next.epoch().get() - 1);
            if is_ready && seat.is_some_and(|seat| Some(seat.vote_key) != member.vote_key) {
                return Err(format!("validator {validator} sits with a key that it gave up"));
            }
        }
        Ok(())
    }

    fn leaders(&self, next: &EpochTerms, ballots: &Ballots) -> Result<(), Broken> {
        let (ended, seats) = (next.epoch().get() - 1, &next.validators.validators);
        let mut without_slots = 0;
        for seat in seats.iter().filter(|seat| seat.reveal.declines_to_lead()) {
            let validator = members::validator_of(seat.institution);
            let sat_without_slots = ballots.leader_weights(ended)[validator] < ballots.weights(ended)[validator];
            if self.members[validator].declined != Some(ended) && !sat_without_slots {
                return Err(format!("validator {validator} has no leader slots, and did not ask for that"));
            }
            without_slots += seat.weight.get();
        }
        let are_enough = 3 * without_slots < seats.iter().map(|seat| seat.weight.get()).sum();
        are_enough.then_some(()).ok_or_else(|| "the leaders have two thirds of the weight at most".to_owned())
    }

    /// Whether nodes had time to say in an epoch's second half that they are ready.
    fn could_speak(&self, blocks: &[(u64, u64)], ends: u64) -> bool {
        let (length, long) = (self.parameters.epoch_length, 4 * self.parameters.leader_timeout_max);
        let times = || blocks.iter().map(|(_, time)| *time);
        let (first, last) = (times().find(|time| *time >= ends - length / 2), times().next_back());
        let time = last.zip(first).map_or(0, |(last, first)| last - first);
        last <= Some(ends + long) && time >= long.min(length / 8)
    }

    /// Whether somebody can be elected after an epoch.
    fn may_sit(&self, validator: usize, ended: u64) -> bool {
        self.is_free(validator, ended) && self.members[validator].protocol >= self.protocol
    }

    /// Whether nothing but an old program would keep somebody from being elected.
    fn is_free(&self, validator: usize, ended: u64) -> bool {
        let member = &self.members[validator];
        let stands = member.is_active && member.vote_key.is_some();
        stands && member.ready == Some(ended) && !member.is_barred && !self.jailed.contains_key(&validator)
    }

    /// The stake of all who approve somebody.
    fn standing(&self, validator: usize) -> u64 {
        let supporters = self.members.iter().filter(|member| member.is_active && member.approves.contains(&validator));
        supporters.map(|member| member.stake).sum()
    }

    /// Whether somebody who has a seat gets a whole unit of stake, whoever else has one.
    fn has_unit(&self, validator: usize) -> bool {
        let least = |member: &Member| if self.is_exact { 1 } else { member.approves.len() as u64 };
        let gives = |member: &Member| member.is_active && member.stake >= least(member);
        self.members.iter().any(|member| member.approves.contains(&validator) && gives(member))
    }

    fn needed(&self) -> usize {
        usize::from(self.parameters.validators_min.max(4))
    }

    /// The weights with which the sitting validators go on: without those who are out or barred, and the heaviest cut below a third.
    fn sitting(&self, before: &[u64]) -> Vec<u64> {
        let those = |stays: fn(&Member) -> bool| -> Vec<u64> {
            before.iter().zip(&self.members).map(|(weight, member)| if stays(member) { *weight } else { 0 }).collect()
        };
        let choices = [those(|member| member.is_active && !member.is_barred), those(|member| member.is_active)];
        let are_enough = |weights: &Vec<u64>| weights.iter().filter(|weight| **weight > 0).count() >= 4;
        let Some(mut left) = choices.into_iter().find(are_enough) else { return before.to_vec() };
        let total: u64 = left.iter().sum();
        if self.is_exact && left.iter().any(|weight| 3 * weight >= total) {
            // In lowest terms, then times ten until the total is at least 1000.
            let divides_all = |divisor: &u64| left.iter().all(|weight| weight.is_multiple_of(*divisor));
            let least = left.iter().copied().filter(|weight| *weight > 0).min().unwrap_or(1);
            let divisor = (1..=least).rev().find(divides_all).unwrap_or(1);
            let factor = [1, 10, 100].into_iter().find(|factor| total / divisor * factor >= 1000).unwrap_or(1000);
            left.iter_mut().for_each(|weight| *weight = *weight / divisor * factor);
        }
        while let Some(heavy) = left.iter().position(|weight| 3 * weight >= left.iter().sum()) {
            left[heavy] = (left.iter().sum::<u64>() - left[heavy] - 1) / 2;
        }
        left
    }

    fn seats(&self, (ended, could_speak): (u64, bool), before: &[u64], weights: &[u64]) -> Result<(), Broken> {
        let total: u64 = weights.iter().sum();
        let elected: Vec<usize> = (0..weights.len()).filter(|validator| weights[*validator] > 0).collect();
        if weights.iter().any(|weight| 3 * weight >= total) {
            return Err("a weight reaches a third".to_owned());
        }
        let lying: u64 = elected.iter().filter(|seat| self.lying & bit(**seat) != 0).map(|seat| weights[*seat]).sum();
        if 3 * lying >= total {
            return Err("the schedule lets liars weigh a third".to_owned());
        }
        // Those who would be elected in any case.
        let sure = |validator: &usize| {
            self.lying & bit(*validator) == 0 && self.may_sit(*validator, ended) && self.has_unit(*validator)
        };
        let sure: Vec<usize> = (0..weights.len()).filter(sure).collect();
        let seats = usize::from(self.parameters.validators_max);
        let wrong = elected.iter().find(|validator| !self.may_sit(**validator, ended));
        if weights == self.sitting(before) {
            let is_wrong = could_speak && wrong.is_some() && seats >= weights.len() && sure.len() >= self.needed();
            return if is_wrong { Err("the sitting validators go on though others could".to_owned()) } else { Ok(()) };
        }
        if !could_speak {
            return Err("others are elected after an outage at the epoch's end".to_owned());
        }
        if let Some(wrong) = wrong {
            return Err(format!("validator {wrong} may not be elected"));
        }
        if elected.len() < self.needed() || elected.len() > seats {
            return Err("too few are elected, or too many".to_owned());
        }
        if self.is_exact {
            self.in_proportion(&elected, weights)?;
        } else if let Some(heavy) = elected.iter().find(|seat| weights[**seat] > self.standing(**seat)) {
            return Err(format!("validator {heavy} weighs more than the stake behind it"));
        }
        let least = elected.iter().map(|validator| self.standing(*validator)).min().unwrap_or_default();
        let passed_over = |validator: &&usize| weights[**validator] == 0 && self.standing(**validator) > least;
        match sure.iter().find(passed_over) {
            Some(passed) if self.parameters.election == ElectionMethod::Top => {
                Err(format!("validator {passed} is passed over"))
            }
            _ => Ok(()),
        }
    }

    /// Below the cap, weights are in the proportions of the stakes, each divided equally among its elected approvals.
    fn in_proportion(&self, elected: &[usize], weights: &[u64]) -> Result<(), Broken> {
        // Every number of approvals up to ten divides this.
        const PARTS: u64 = 2520;
        let share = |seat: usize| -> u64 {
            let supporters = self.members.iter().filter(|member| member.is_active && member.approves.contains(&seat));
            let among = |member: &Member| elected.iter().filter(|each| member.approves.contains(each)).count() as u64;
            supporters.map(|member| member.stake * PARTS / among(member)).sum()
        };
        let cap = weights.iter().copied().max().unwrap_or_default();
        for (one, other) in elected.iter().flat_map(|one| elected.iter().map(move |other| (*one, *other))) {
            if weights[one] < cap && weights[one] * share(other) < weights[other] * share(one) {
                return Err(format!("validator {one} weighs too little beside validator {other}"));
            }
        }
        Ok(())
    }

    fn jail(&mut self, next: &EpochTerms, views: &[u64], ballots: &Ballots) -> Result<(), Broken> {
        let ended = next.epoch().get() - 1;
        let jailed = next.jailed.iter().map(|(code, since)| (members::validator_of(*code), since.get()));
        let jailed: BTreeMap<usize, u64> = jailed.collect();
        let asked = |validator: &usize, since: &u64| {
            // Who is out comes back by a vote of all, which is more than asking.
            !self.members[*validator].is_active || self.members[*validator].asked_back > Some(*since)
        };
        let before = std::mem::take(&mut self.jailed);
        for (validator, since) in before.iter().filter(|(validator, since)| !asked(validator, since)) {
            if jailed.get(validator) != Some(since) {
                return Err(format!("validator {validator} is let go, and nobody asked"));
            }
        }
        let is_new = |(validator, since): &(&usize, &u64)| before.get(*validator) != Some(*since);
        let new: Vec<usize> = jailed.iter().filter(is_new).map(|(validator, _)| *validator).collect();
        for validator in &new {
            let turns = missed_turns(*validator, views, ballots.leader_weights(ended));
            let missed: Vec<u64> = turns.iter().copied().flatten().collect();
            let share = usize::from(self.parameters.jail_share);
            if jailed[validator] != ended || missed.len() < MISSED_MIN || missed.len() * 10_000 <= turns.len() * share {
                return Err(format!("validator {validator} is jailed for missing {missed:?} of {} turns", turns.len()));
            }
            let by_quorum =
                |view: &u64| ballots.could_be_certified(place(Epoch::new(ended), View::new(*view)), &Subject::Nullify);
            if !missed.iter().all(by_quorum) {
                return Err(format!("validator {validator} is jailed for views that no quorum nullified: {missed:?}"));
            }
        }
        self.jailed = jailed;
        let left = (0..self.members.len()).filter(|validator| self.is_free(*validator, ended)).count();
        if !new.is_empty() && left < self.needed() {
            return Err(format!("{new:?} are jailed, and {left} are left"));
        }
        Ok(())
    }

    /// A quorum attested a result: that of an epoch's last block names the terms that were elected, and only that does.
    pub(super) fn attested(&self, certificate: &AttestationCertificate) -> Result<(), Broken> {
        let attestation = &certificate.attestation;
        let Some(named) = attestation.next_terms else { return Ok(()) };
        if self.terms.get(&(attestation.epoch.get() + 1)).is_none_or(|elected| *elected == named) {
            return Ok(());
        }
        Err(format!("epoch {} has ended by terms that nobody elected", attestation.epoch))
    }
}

/// The newest turns of a validator in an epoch: the view if it came to nothing.
fn missed_turns(validator: usize, views: &[u64], weights: &[u64]) -> Vec<Option<u64>> {
    let last = views.last().copied().unwrap_or_default();
    let mut leaders = Leaders::new(weights.len());
    let order = (1..).zip(leaders.through(last, weights));
    let of = |(view, (leader, _)): (u64, &(usize, u64))| {
        (*leader == validator).then(|| Some(view).filter(|view| views.binary_search(view).is_err()))
    };
    let turns: Vec<Option<u64>> = order.filter_map(of).collect();
    turns[turns.len().saturating_sub(TURNS_MAX)..].to_vec()
}
