//! The model's institutions and proposals: who takes part, what they changed together.

use crate::reference::{Model, Rule};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::KeySet;
use syndic_types::genesis::{Candidate, Parameters};
use syndic_types::governance::{Admission, Change};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::signature::PublicKey;
use syndic_types::state::{InstitutionState, InstitutionStatus};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Standing {
    In,
    Suspended,
    Out,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Member {
    pub(crate) keys: KeySet,
    pub(crate) stake: u64,
    pub(crate) standing: Standing,
    pub(crate) node_key: Option<PublicKey>,
    pub(crate) vote_key: Option<PublicKey>,
    pub(crate) is_ready: bool,
    pub(crate) is_barred: bool,
    pub(crate) approvals: Vec<InstitutionCode>,
}

impl Member {
    /// What the ledger's state says of one.
    pub(crate) fn of(state: &InstitutionState) -> Self {
        Self {
            keys: state.operator.clone(),
            stake: state.stake.get(),
            standing: match state.status {
                InstitutionStatus::Active => Standing::In,
                InstitutionStatus::Suspended => Standing::Suspended,
                InstitutionStatus::Removed => Standing::Out,
            },
            node_key: state.node_key,
            vote_key: state.candidate.map(|candidate| candidate.vote_key),
            is_ready: state.ready.is_some(),
            is_barred: state.offence.is_some(),
            approvals: state.approvals.to_vec(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Fate {
    Open,
    Enacted,
    Rejected,
    Void,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Motion {
    pub(crate) changes: Vec<Change>,
    pub(crate) yes: BTreeSet<InstitutionCode>,
    pub(crate) no: BTreeSet<InstitutionCode>,
    pub(crate) until: u64,
    pub(crate) fate: Fate,
    /// The one parameter that these programs change, when it was made.
    idle_interval: u64,
    /// Whether a proposal about one of its subjects has taken effect since.
    is_overtaken: bool,
}

type Members = BTreeMap<InstitutionCode, Member>;

impl Model {
    /// What institutions decide, alone or together.
    pub(crate) fn govern(&mut self, now: u64, instruction: &Instruction) -> Rule {
        match instruction {
            Instruction::Delegate { by, approvals } => {
                let mut sorted: Vec<InstitutionCode> = approvals.iter().copied().collect();
                sorted.sort();
                sorted.dedup();
                if sorted[..] != approvals[..] {
                    return Err("approvals_malformed");
                }
                let stands = |code| self.members.get(code).is_some_and(|member| member.vote_key.is_some());
                if !sorted.iter().all(stands) {
                    return Err("no_candidate");
                }
                self.members.get_mut(by).unwrap().approvals = sorted;
                Ok(())
            }
            Instruction::Propose { by, changes, .. } => self.propose(now, *by, changes),
            Instruction::Vote { by, proposal, approves } => self.vote(now, *by, proposal.0, *approves),
            Instruction::Stand { by, candidate } => self.stand(*by, *candidate),
            Instruction::Ready { by, reveal, .. } => {
                // All is in epoch 0 here.
                if reveal.links == 0 || reveal.epoch.get() != 0 {
                    return Err("reveal_malformed");
                }
                let vote_key = self.members[by].vote_key.ok_or("no_candidate")?;
                if self.protocol >= 3 && !self.members[by].is_ready {
                    unused(self.protocol, &self.members, vote_key)?;
                }
                self.members.get_mut(by).unwrap().is_ready = true;
                Ok(())
            }
            Instruction::Unjail { by } => self.members[by].vote_key.ok_or("no_candidate").map(drop),
            Instruction::Accuse(accusation) => {
                let member = self.members.get_mut(&accusation.accused).ok_or("no_institution")?;
                if member.is_barred {
                    return Err("barred_already");
                }
                // The messages of these programs prove nothing: what does is tested beside the code.
                Err("no_offence")
            }
            _ => unreachable!("it is about money"),
        }
    }

    pub(crate) fn propose(&mut self, now: u64, by: InstitutionCode, changes: &[Change]) -> Rule {
        if changes.is_empty() {
            return Err("no_change");
        }
        for change in changes {
            changed(self.protocol, &self.members, &self.parameters, change)?;
        }
        let (yes, no) = Default::default();
        let until = now + self.parameters.proposal_lifetime;
        self.motions.push(Motion {
            changes: changes.to_vec(),
            yes,
            no,
            until,
            fate: Fate::Open,
            idle_interval: self.parameters.idle_interval,
            is_overtaken: false,
        });
        self.decide(self.motions.len(), by, true)
    }

    pub(crate) fn vote(&mut self, now: u64, by: InstitutionCode, number: u64, approves: bool) -> Rule {
        let place = usize::try_from(number).unwrap();
        let motion = place.checked_sub(1).and_then(|place| self.motions.get(place)).ok_or("no_proposal")?;
        if motion.fate != Fate::Open || now >= motion.until {
            return Err("proposal_over");
        }
        let sets_parameters = motion.changes.iter().any(|change| matches!(change, Change::SetParameters(_)));
        if self.protocol >= 3
            && (motion.is_overtaken || sets_parameters && motion.idle_interval != self.parameters.idle_interval)
        {
            self.motions[place - 1].fate = Fate::Void;
            return Ok(());
        }
        self.decide(place, by, approves)
    }

    fn decide(&mut self, number: usize, by: InstitutionCode, approves: bool) -> Rule {
        let mut motion = self.motions[number - 1].clone();
        motion.yes.remove(&by);
        motion.no.remove(&by);
        if approves {
            motion.yes.insert(by)
        } else {
            motion.no.insert(by)
        };
        let stake = |is_counted: &dyn Fn(&InstitutionCode) -> bool| -> f64 {
            let counted =
                self.members.iter().filter(|(code, member)| member.standing == Standing::In && is_counted(code));
            counted.map(|(_, member)| member.stake as f64).sum()
        };
        let all = stake(&|_| true);
        // Stakes are small here: floating point is exact enough to be another way of counting.
        let threshold = all * f64::from(self.parameters.approval_share) / 10_000.0;
        if stake(&|code| motion.yes.contains(code)) > threshold {
            let (mut members, mut parameters) = (self.members.clone(), self.parameters);
            for change in &motion.changes {
                (members, parameters) = changed(self.protocol, &members, &parameters, change)?;
            }
            let electable = |members: &Members| {
                let can = |member: &&Member| {
                    member.standing == Standing::In && member.vote_key.is_some() && !member.is_barred
                };
                members.values().filter(can).count()
            };
            let (before, left) = (electable(&self.members), electable(&members));
            if left < before && left < usize::from(parameters.validators_min) {
                return Err("too_few_candidates");
            }
            if members.values().all(|member| member.standing != Standing::In || member.stake == 0) {
                return Err("too_few_candidates");
            }
            (self.members, self.parameters) = (members, parameters);
            motion.fate = Fate::Enacted;
            let subjects: Vec<_> = motion.changes.iter().filter_map(subject).collect();
            for other in &mut self.motions {
                other.is_overtaken |= other.changes.iter().filter_map(subject).any(|named| subjects.contains(&named));
            }
        } else if all - stake(&|code| motion.no.contains(code)) <= threshold {
            motion.fate = Fate::Rejected;
        }
        self.motions[number - 1] = motion;
        Ok(())
    }

    pub(crate) fn stand(&mut self, by: InstitutionCode, candidate: Option<Candidate>) -> Rule {
        if let Some(candidate) = candidate {
            let mut others = self.members.clone();
            others.get_mut(&by).unwrap().vote_key = None;
            unused(self.protocol, &others, candidate.vote_key)?;
            if self.members[&by].node_key.is_none() {
                return Err("candidate_without_node");
            }
        }
        let member = self.members.get_mut(&by).unwrap();
        (member.vote_key, member.is_ready) = (candidate.map(|candidate| candidate.vote_key), false);
        Ok(())
    }
}

fn unused(protocol: u32, members: &Members, key: PublicKey) -> Rule {
    let used = members
        .values()
        .flat_map(|member| [member.node_key, member.vote_key.filter(|_| member.is_ready || protocol < 3)])
        .flatten();
    if used.into_iter().any(|used| used == key) { Err("key_in_use") } else { Ok(()) }
}

fn changed(
    protocol: u32,
    members: &Members,
    parameters: &Parameters,
    change: &Change,
) -> Result<(Members, Parameters), &'static str> {
    let (mut members, mut parameters) = (members.clone(), *parameters);
    match change {
        Change::SetParameters(new) => {
            if new.check().is_err() || new.order_retention != parameters.order_retention {
                return Err("parameter_refused");
            }
            if **new == parameters {
                return Err("no_change");
            }
            parameters = **new;
            return Ok((members, parameters));
        }
        Change::Admit(admission) => {
            let Admission { institution, operator, node_key, candidate, stake, .. } = &**admission;
            if members.contains_key(institution) {
                return Err("institution_exists");
            }
            let vote_key = candidate.map(|candidate| candidate.vote_key);
            for key in [*node_key, vote_key].into_iter().flatten() {
                unused(protocol, &members, key)?;
            }
            let member = Member {
                keys: operator.clone(),
                stake: stake.get(),
                standing: Standing::In,
                node_key: *node_key,
                vote_key,
                is_ready: false,
                is_barred: false,
                approvals: vote_key.map(|_| *institution).into_iter().collect(),
            };
            members.insert(*institution, member);
            return Ok((members, parameters));
        }
        _ => {}
    }
    if let Change::SetNodeKey { node_key: Some(key), .. } = change {
        unused(protocol, &members, *key)?;
    }
    let code = change.institution().unwrap();
    let member = members.get_mut(&code).ok_or("no_institution")?;
    let before = member.clone();
    if member.standing == Standing::Out {
        return Err("institution_inactive");
    }
    match change {
        Change::Suspend { .. } if member.standing == Standing::Suspended => return Err("institution_inactive"),
        Change::Suspend { .. } => member.standing = Standing::Suspended,
        Change::Reinstate { .. } => (member.standing, member.is_barred) = (Standing::In, false),
        Change::Remove { .. } => (member.standing, member.vote_key) = (Standing::Out, None),
        Change::SetStake { stake, .. } => member.stake = stake.get(),
        Change::SetOperatorKeys { operator, .. } => member.keys = operator.clone(),
        Change::SetNodeKey { node_key: None, .. } if member.vote_key.is_some() => return Err("candidate_without_node"),
        Change::SetNodeKey { node_key, .. } => member.node_key = *node_key,
        _ => {}
    }
    if *member == before { Err("no_change") } else { Ok((members, parameters)) }
}

/// Of which institution a change sets what.
fn subject(change: &Change) -> Option<(InstitutionCode, &'static str)> {
    let what = match change {
        Change::SetStake { .. } => "stake",
        Change::SetNodeKey { .. } => "node key",
        Change::SetOperatorKeys { .. } => "operator keys",
        _ => "status",
    };
    Some((change.institution()?, what))
}
