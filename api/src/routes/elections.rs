//! The next election, held on trial: who would validate if the epoch ended now, and whether enough of them are there.
//!
//! - the election is that of `consensus`, over the newest state or what a change would make of it;
//! - a node that is heard counts as ready as long as there is time to say so; one that is not heard does only if it has said
//!   so in this epoch;
//! - nothing here decides anything.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::collections::BTreeSet;
use std::sync::Arc;
use syndic_api_schema::election::{Elected, ElectionQuery, LeftOut, LeftOutReason, TrialElection};
use syndic_api_schema::node::NodeRole;
use syndic_api_schema::number::Whole;
use syndic_api_schema::routes;
use syndic_consensus::agreement::VotingState;
use syndic_consensus::election::{self, Elector};
use syndic_consensus::turns::Turns;
use syndic_node_core::chain::epochs::{self, EpochInForce};
use syndic_node_core::chain::members::MemberList;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_service::failure::{Failure, parsed};
use syndic_service::state::parameters::parameters;
use syndic_types::block::Block;
use syndic_types::codec::List;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::Parameters;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp, Weight};
use syndic_types::signature::PublicKey;
use syndic_types::state::{InstitutionState, InstitutionStatus, StateKey, StateValue};

/// Performs a dry run of the next election.
///
/// Use it to check whether the other validators would still have a quorum before a validator withdraws or changes its
/// vote key. A replica cannot tell, and answers with status 404.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::ELECTION,
    tag = "institutions",
    params(ElectionQuery),
    responses((status = 200, description = "The candidates that would and would not be elected.", body = TrialElection), Problems)
))]
pub(crate) async fn hold_election(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<ElectionQuery>,
) -> Result<Json<TrialElection>, Failure> {
    let read = move |api: &Api| {
        let shared = &api.shared;
        // Not 503, after which a load balancer would take the replica out of service.
        if let Some(reason) = cannot_tell(shared) {
            return Err(Failure::not_found(reason));
        }
        let mut trial = Trial::of(shared, parameters(shared), (*shared.members.present()).clone());
        if let Some(text) = &query.withdraws {
            trial.withdraw(parsed("withdraws", text)?)?;
        }
        if let Some(text) = &query.renews {
            trial.renew(parsed("renews", text)?)?;
        }
        if let Some(text) = &query.delegates {
            let codes = query.to.iter().flat_map(|codes| codes.split(',')).filter(|code| !code.is_empty());
            let codes: Vec<InstitutionCode> = codes.map(|code| parsed("to", code)).collect::<Result<_, _>>()?;
            let approvals =
                List::try_from(codes).map_err(|error| Failure::malformed(format!("to: {error}")).with_field("to"))?;
            trial.member(parsed("delegates", text)?)?.approvals = approvals;
        }
        Ok(trial.hold())
    };
    api.long_read(read).await.map(Json)
}

/// Why this node cannot tell which candidates are online, if it cannot.
pub(super) fn cannot_tell(shared: &NodeContext) -> Option<String> {
    (super::node::role(shared) == NodeRole::Replica).then(|| {
        "cannot tell whether the next validators would have a quorum, because this node is a replica and is not \
         connected to the other members: ask the validator or its standby (--node URL)"
            .to_owned()
    })
}

/// The institutions as the election at the end of an epoch sees them.
pub(crate) fn electors(epoch: Epoch, members: &MemberList) -> Vec<Elector> {
    let elector = |(code, member): (&InstitutionCode, &InstitutionState)| {
        epochs::elector(epoch, &StateKey::Institution(*code), &StateValue::Institution(Box::new(member.clone())))
    };
    members.iter().filter_map(elector).collect()
}

/// What a trial election is held over.
pub(crate) struct Trial {
    /// The present epoch.
    pub(crate) epoch: Arc<EpochInForce>,
    /// The parameters of the next one.
    pub(crate) parameters: Parameters,
    /// The institutions.
    pub(crate) members: MemberList,
    /// Those whose nodes are there.
    pub(crate) heard: BTreeSet<InstitutionCode>,
    /// What the turns of the present epoch came to so far.
    pub(crate) turns: Turns,
    /// When it is held.
    pub(crate) now: Timestamp,
}

impl Trial {
    /// An election over these institutions and parameters, by what this node knows now.
    pub(crate) fn of(shared: &NodeContext, parameters: Parameters, members: MemberList) -> Self {
        let epoch = shared.epoch();
        let turns = shared.board.turns(epoch.terms.epoch()).unwrap_or_else(|| Turns::new(&epoch.set));
        let heard = heard(shared, &epoch.terms, &members);
        Self { epoch, parameters, members, heard, turns, now: clock::now() }
    }

    /// An institution stands no longer.
    fn withdraw(&mut self, code: InstitutionCode) -> Result<(), Failure> {
        let member = self.member(code)?;
        (member.candidate, member.ready) = (None, None);
        Ok(())
    }

    /// An institution has another vote key, with which its node may or may not vote.
    fn renew(&mut self, code: InstitutionCode) -> Result<(), Failure> {
        self.member(code)?.ready = None;
        self.heard.remove(&code);
        Ok(())
    }

    fn member(&mut self, code: InstitutionCode) -> Result<&mut InstitutionState, Failure> {
        self.members.get_mut(&code).ok_or_else(|| Failure::not_found(format!("there is no institution {code}")))
    }

    /// Holds it.
    pub(crate) fn hold(&self) -> TrialElection {
        let (terms, electors) = (&self.epoch.terms, self.electors());
        let (next, fallback) = if self.has_elections() {
            let last = Block::genesis(terms.validators.chain, self.now.max(terms.ends));
            election::explained_terms(terms, &last, &self.parameters, electors.clone(), &self.turns)
        } else {
            (terms.clone(), None)
        };
        let seats = &next.validators.validators;
        let elected = seats.iter().map(|seat| Elected {
            institution: seat.institution.to_string(),
            weight: Whole(seat.weight.get()),
            is_heard: self.heard.contains(&seat.institution),
        });
        let validators: Vec<Elected> = elected.collect();
        let weight = |counts: fn(&Elected) -> bool| {
            let counted = validators.iter().filter(|validator| counts(validator));
            // A part of the set's total, which fits.
            Weight::new(counted.fold(0u64, |sum, validator| sum.saturating_add(validator.weight.0)))
        };
        let (heard, total) = (weight(|validator| validator.is_heard), weight(|_| true));
        let sitting_go_on = fallback.is_some();
        let is_elected = |code: &InstitutionCode| seats.iter().any(|seat| seat.institution == *code);
        let others = self.members.iter().filter(|(code, member)| member.candidate.is_some() && !is_elected(code));
        let left_out = others.map(|(code, _)| {
            let reason = match self.obstacle(code, &next, &electors) {
                _ if !self.has_elections() => LeftOutReason::NoElections,
                Some(reason) => reason,
                None if sitting_go_on => LeftOutReason::SittingGoOn,
                None => LeftOutReason::LessStake,
            };
            LeftOut { institution: code.to_string(), reason, advice: self.advice(code, reason, &next) }
        });
        TrialElection {
            epoch: Whole(next.epoch().get()),
            weight_total: Whole(total.get()),
            weight_heard: Whole(heard.get()),
            is_quorum: heard.is_quorum_of(total),
            sitting_go_on,
            failure: fallback.map(|reason| reason.to_string()),
            left_out: left_out.collect(),
            validators,
        }
    }

    /// Whether the epoch ends at all.
    fn has_elections(&self) -> bool {
        self.epoch.terms.parameters.epoch_length > 0
    }

    fn electors(&self) -> Vec<Elector> {
        let terms = &self.epoch.terms;
        // Nodes say it in the second half of the epoch: who is there and has not when a quarter is left has a reason.
        let has_time = self.now < terms.ends.saturating_sub(terms.parameters.epoch_length / 4);
        let mut electors = electors(terms.epoch(), &self.members);
        for elector in &mut electors {
            let Some(member) = self.members.get(&elector.code) else { continue };
            // Who was admitted or reinstated in this epoch makes no batches in it, and so can't say it.
            let can_say = has_time && terms.node_key_of(&elector.code).is_some();
            if can_say && member.offence.is_none() && self.heard.contains(&elector.code) {
                elector.is_ready = true;
            }
            // It has not said yet what it knows; it follows the chain with what is in force.
            if member.ready.is_none() {
                elector.protocol = terms.parameters.protocol;
            }
        }
        electors
    }

    /// What keeps an institution out of an election that gives these terms, whoever else stands.
    fn obstacle(&self, code: &InstitutionCode, next: &EpochTerms, electors: &[Elector]) -> Option<LeftOutReason> {
        let supports = |elector: &Elector| elector.stake > Weight::ZERO && elector.approvals.contains(code);
        let is_barred = self.members.get(code).is_some_and(|member| member.offence.is_some());
        match electors.iter().find(|elector| elector.code == *code) {
            // Only those that take part are electors.
            None => Some(LeftOutReason::Suspended),
            Some(_) if is_barred => Some(LeftOutReason::Barred),
            Some(_) if next.jailed.iter().any(|(jailed, _)| jailed == code) => Some(LeftOutReason::Jailed),
            Some(elector) if elector.candidate.is_none() || !elector.is_ready => Some(LeftOutReason::NotReady),
            Some(elector) if elector.protocol < next.parameters.protocol => Some(LeftOutReason::OldProtocol),
            Some(_) if !electors.iter().any(supports) => Some(LeftOutReason::NoStake),
            Some(_) => None,
        }
    }

    /// Why a candidate is left out, in words that say what to do.
    fn advice(&self, code: &InstitutionCode, reason: LeftOutReason, next: &EpochTerms) -> String {
        let jailed = next.jailed.iter().find(|(jailed, _)| jailed == code).map(|(_, since)| *since);
        match reason {
            LeftOutReason::NoElections => {
                "the chain has a single epoch, so the genesis validator set never changes".to_owned()
            }
            LeftOutReason::Suspended => {
                format!("it is suspended: reinstate it through a proposal with --reinstate {code}")
            }
            LeftOutReason::Barred => format!(
                "it is banned for equivocation (see `syndic evidence show {code}`): lift the ban through a \
                 proposal with --reinstate {code}"
            ),
            LeftOutReason::Jailed => match jailed.filter(|since| *since < self.epoch.terms.epoch()) {
                Some(since) => format!(
                    "it has been jailed since epoch {since} for missed leader slots: fix the cause, then \
                     run `syndic institution unjail {code}`"
                ),
                None => "it missed too many leader slots and will be jailed when the epoch ends: check its node".into(),
            },
            LeftOutReason::NotReady if self.epoch.terms.node_key_of(code).is_none() => {
                "it is new in this epoch: its node reports ready in the next epoch, and it can be elected \
                 at the end of that epoch"
                    .to_owned()
            }
            LeftOutReason::NotReady => {
                "its node has not reported ready in this epoch (nodes do so automatically in the second \
                 half of each epoch): check that the node is running, is synced and has the registered vote \
                 key"
                .to_owned()
            }
            LeftOutReason::OldProtocol => {
                let needed = next.parameters.protocol;
                format!("its node does not support protocol version {needed}: install a newer release")
            }
            LeftOutReason::NoStake => {
                format!("no stake is delegated to it: delegate with `syndic delegate CODE --to {code}`")
            }
            LeftOutReason::SittingGoOn => {
                "the election would fail, so the current validator set would stay in place".to_owned()
            }
            LeftOutReason::LessStake => "all validator slots go to candidates with more delegated stake".to_owned(),
        }
    }
}

/// The institutions whose nodes are online, this one's included: connected with the node keys that they would have, or
/// reached through a relay.
fn heard(shared: &NodeContext, terms: &EpochTerms, members: &MemberList) -> BTreeSet<InstitutionCode> {
    let mut keys: BTreeSet<PublicKey> =
        shared.peers().into_iter().filter(|(_, peer)| peer.connected).map(|(key, _)| key).collect();
    let observes = shared.vote_key.is_none()
        && shared.board.agreement().is_some_and(|report| report.voting == VotingState::Observer);
    if !observes {
        keys.extend(shared.members.present().get(&shared.institution).and_then(|own| own.node_key));
    }
    // Who takes no part is let in after the epoch only for a seat that nobody else can take, and can't be counted on to stay.
    let stays =
        |member: &InstitutionState| member.status == InstitutionStatus::Active || terms.parameters.epoch_length == 0;
    let topology = shared.board.topology();
    let is_there = |code: InstitutionCode, member: &InstitutionState| {
        shared.board.is_simulating()
            || member.node_key.is_some_and(|key| keys.contains(&key))
            || !topology.detours_to(code).is_empty()
    };
    members.iter().filter(|(code, member)| stays(member) && is_there(**code, member)).map(|(code, _)| *code).collect()
}
