//! The standby's take-over of its institution's candidacy: by itself when the validator has failed, or on request.
//!
//! Only a machine that is in sync takes over. It votes from the next epoch, like any other candidate.

pub(crate) mod request;
mod trigger;

use super::{LOOK_EVERY, held_key, pause, readiness, submit};
use std::sync::Arc;
use std::time::Duration;
use syndic_consensus::agreement::VotingState;
use syndic_consensus::progress::is_readiness_due;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::health::{presence, seats};
use syndic_node_core::context::sync_status::Standing;
use syndic_node_core::keys::next_vote_key::NextKey;
use syndic_node_core::process::clock;
use syndic_node_core::process::machines::Holding;
use syndic_node_core::process::status::Health;
use syndic_types::epoch::EpochTerms;
use syndic_types::families::standby::{self, State};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::SecretKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::time_text::utc;
use tokio::time::Instant;
use trigger::Facts;

/// How long a standby must have been in sync before it acts by itself, in milliseconds; less where epochs are short. After a halt
/// or a restart, the validator needs that time to be heard.
const SETTLE: u64 = 5_000;

struct Task {
    shared: Arc<NodeContext>,
    own: SecretKey,
    next: Arc<NextKey>,
    in_sync_since: Option<Instant>,
    /// Since when a quorum has reported the institution's seat as silent.
    silent_since: Option<Instant>,
    distance: seats::DistanceRecord,
    sent: Timestamp,
    /// Why the last transaction was not accepted.
    refusal: Option<String>,
}

/// Watches the validator and answers `syndic-node take-over` until the node ends.
pub(super) async fn run(shared: Arc<NodeContext>, own: SecretKey, next: Arc<NextKey>) {
    let mut tick = tokio::time::interval(LOOK_EVERY);
    tick.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    let mut stopping = shared.stopping.clone();
    let mut task = Task {
        shared,
        own,
        next,
        in_sync_since: None,
        silent_since: None,
        distance: Default::default(),
        sent: Timestamp::ZERO,
        refusal: None,
    };
    loop {
        tokio::select! {
            _ = tick.tick() => {}
            _ = stopping.changed() => return,
        }
        task.look(clock::now()).await;
    }
}

impl Task {
    async fn look(&mut self, now: Timestamp) {
        let shared = self.shared.clone();
        let (code, epoch) = (shared.institution, shared.epoch());
        let (standby, waited) = (shared.members.standbys().of(&code), request::age(&shared.data));
        let vote_key = held_key(standby.map(|standby| standby.candidate.vote_key), &self.own, &self.next).await;
        let candidate = standby.and_then(|_| shared.members.present().get(&code).and_then(|member| member.candidate));
        let is_candidate =
            held_key(candidate.map(|candidate| candidate.vote_key), &self.own, &self.next).await.is_some();
        // A standby whose next key became the candidate's must not take over from itself with the key that it retires.
        let vote_key = vote_key.filter(|_| !is_candidate);
        self.post_role(match (is_candidate, vote_key.is_some()) {
            (true, _) => Holding::Candidate,
            (false, true) => Holding::Standby,
            (false, false) => Holding::Neither,
        });
        let Some((standby, vote_key)) = standby.zip(vote_key) else {
            (self.in_sync_since, self.silent_since) = (None, None);
            if waited.is_some() {
                request::answer(&shared.data, &self.outcome(&epoch.terms).await);
            }
            return;
        };
        self.distance.sample(&shared, now, LOOK_EVERY);
        let trouble = trouble(&shared, now);
        self.in_sync_since = trouble.is_none().then(|| self.in_sync_since.unwrap_or_else(Instant::now));
        let is_silent = seats::is_own_seat_silent(&shared, now);
        self.silent_since = is_silent.then(|| self.silent_since.unwrap_or_else(Instant::now));
        let members = shared.members.present();
        let Some(member) = members.get(&code) else { return };
        let facts = Facts {
            code,
            terms: &epoch.terms,
            member,
            standby: &standby,
            missed_in_a_row: shared.board.turns(epoch.terms.epoch()).map_or(0, |turns| turns.missed_in_a_row(&code)),
            silent_for: self.silent_since.map_or(Duration::ZERO, |since| since.elapsed()),
            last_block: shared.store.head().timestamp,
            now,
            is_partner_voting: presence::neighbours(&shared, now)
                .get(&code)
                .is_some_and(|partner| partner.is_voting() == Some(true)),
        };
        let reason = if let Some(waited) = waited {
            let overdue = || (waited >= request::TRIED_FOR).then(|| self.overdue());
            if let Some(obstacle) = facts.obstacle().or(trouble).or_else(overdue) {
                return request::answer(&shared.data, &Err(obstacle));
            }
            Some("`syndic-node take-over` asked for it")
        } else {
            let settle = Duration::from_millis(SETTLE.min(epoch.terms.parameters.epoch_length / 16));
            facts.reason().filter(|_| self.in_sync_since.is_some_and(|since| since.elapsed() >= settle))
        };
        if let Some(reason) = reason
            && clock::is_over(self.sent, pause(&epoch.terms), now)
        {
            tracing::warn!("this standby asks to take over the candidacy of {code}: {reason}");
            self.send(&epoch.terms, &standby, &vote_key, now).await;
        }
    }

    fn post_role(&self, holding: Holding) {
        self.shared.board.post_machines(|machines| machines.holding = holding);
        let is_standby = holding == Holding::Standby;
        if self.shared.board.machines().is_standby != is_standby {
            self.shared.board.post_machines(|machines| machines.is_standby = is_standby);
            tracing::info!("this machine is {} the standby", if is_standby { "now" } else { "no longer" });
        }
    }

    async fn send(&mut self, terms: &EpochTerms, standby: &State, vote_key: &SecretKey, now: Timestamp) {
        let take_over = standby::Instruction::TakeOver { by: self.shared.institution, epoch: terms.epoch() };
        let mut instructions = vec![Instruction::from(take_over)];
        // A take-over clears the readiness, and the epoch may end before a second transaction.
        if is_readiness_due(terms, now) {
            let declines = self.distance.should_decline(&self.shared);
            instructions
                .extend(readiness(&self.shared, terms, vote_key, Some(standby.candidate.reveal), declines).await);
        }
        self.sent = now;
        self.refusal = submit(&self.shared, vote_key, instructions, now).await.err();
        if let Some(refusal) = &self.refusal {
            tracing::warn!("the take-over was not accepted: {refusal}");
        }
    }

    fn overdue(&self) -> String {
        match &self.refusal {
            Some(refusal) => format!("the take-over was not accepted: {refusal}"),
            None => "the take-over was sent but is not final yet: check `syndic institution standby list`".to_owned(),
        }
    }

    /// The answer of a machine that is not the standby, or not any more.
    async fn outcome(&self, terms: &EpochTerms) -> Result<String, String> {
        let code = self.shared.institution;
        // The list of members may be a moment behind that of the standbys.
        let candidate =
            match self.shared.store.state(&StateKey::Institution(code)).map_err(|error| error.to_string())? {
                Some(StateValue::Institution(member)) => member.candidate,
                _ => None,
            };
        let Some(own) = held_key(candidate.map(|candidate| candidate.vote_key), &self.own, &self.next).await else {
            return Err(format!(
                "this machine is not the registered standby of {code}: register it with `syndic institution standby \
                 set {code} --file standby.json --key FILE`"
            ));
        };
        if terms.validators.validators.iter().any(|seat| seat.vote_key == own.public()) {
            return Ok(format!("this machine is the candidate of {code}, and already has the seat"));
        }
        let peers = presence::neighbours(&self.shared, clock::now());
        let others = terms.validators.validators.iter().map(|seat| seat.institution).filter(|other| *other != code);
        let unlinked: Vec<String> =
            others.filter(|other| !peers.contains_key(other)).map(|other| other.to_string()).collect();
        let warning = if unlinked.is_empty() {
            String::new()
        } else {
            format!(
                "\nwarning: this machine is not connected to {}: run `syndic-node doctor`, and repair the links before \
                 it votes",
                unlinked.join(", ")
            )
        };
        Ok(format!(
            "this machine is the candidate of {code}; if elected, it votes from epoch {}, which begins at about {}\n\
             keep the other machine running until `syndic status` shows that this one votes{warning}",
            terms.epoch().saturating_add(1),
            utc(terms.ends)
        ))
    }
}

/// Why this machine is in no state to take over.
fn trouble(shared: &NodeContext, now: Timestamp) -> Option<String> {
    let cause = match shared.board.agreement().map(|report| report.voting) {
        None => Some("it is starting".to_owned()),
        Some(VotingState::Stopped { reason }) => Some(reason.to_string()),
        Some(_) => shared.board.fault().map(|fault| fault.report),
    };
    let behind = || (!Standing::of(shared, now).is_synced()).then(|| "the node is catching up".to_owned());
    let cause = cause.or_else(|| Health::of(shared).keeps_from_voting()).or_else(behind);
    cause.map(|cause| format!("this machine cannot take over now: {cause}"))
}
