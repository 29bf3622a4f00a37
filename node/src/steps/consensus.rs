//! The host of the agreement core: the one thread that feeds it and obeys it, in order.
//!
//! - what the core promises is in the vote journal before any message of the same round of steps leaves; several
//!   steps share one write;
//! - what nobody waits for (attestations, finalizations for those who lack them, certificates to be kept) shares the write
//!   and the packets of the next vote, or goes by itself a moment later;
//! - only this thread has the vote key, inside the journal;
//! - while the node rests nothing is promised, told or asked for: what comes is dropped, and comes again by itself when
//!   the node goes on;
//! - once a quorum is known to have found another result than this node nothing more leaves, not even what was promised in the
//!   same round.

pub mod restart;

use crate::steps::execute::{FinalBlock, ForChain};
use crate::steps::fetch::Wanted;
use crate::steps::serve::OpenBlocks;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender};
use std::time::{Duration, Instant};
use syndic_consensus::agreement::{Config, Fetch, Input, Output, Promise, Recovered, Simplex, Timer, To};
use syndic_network::NetworkHandle;
use syndic_node_core::chain::certificate_cache::KnownCertificates;
use syndic_node_core::chain::epochs::{self, EpochInForce, Epochs};
use syndic_node_core::chain::members::Members;
use syndic_node_core::chain::voter::Voter;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::protocol;
use syndic_node_core::keys::next_vote_key::NextKey;
use syndic_node_core::mempool::author_quota::AuthorQuota;
use syndic_node_core::process::alarm::Alarm;
use syndic_node_core::process::clock;
use syndic_node_core::process::entropy;
use syndic_node_core::process::status::{AgreementReport, StatusBoard, add};
use syndic_node_core::process::supervisor::Supervisor;
use syndic_storage::{ChainStore, DurableHead, JournalError, JournalRecord, Journaled, VoteJournal};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Timestamp, View};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::Subject;
use tokio::sync::mpsc;

/// What waits for the agreement thread at most; beyond that whoever brings it waits.
pub const EVENTS_MAX: usize = 8192;
/// Inputs that share one journal write.
const GROUP_MAX: usize = 128;
/// What can wait for the next vote waits no longer.
const WAIT_MAX: Duration = Duration::from_millis(20);
/// How often the thread reports to the board at least.
const REPORT_EVERY: Duration = Duration::from_millis(100);

/// What the agreement thread is told.
pub enum Event {
    /// An input of the core.
    Input(Box<Input>),
    /// The last block of the epoch was executed; this is the next one.
    Elected(Box<EpochInForce>),
    /// The chain has the block from which the operators let the consortium go on; this is the epoch that follows.
    Recovered(Box<EpochInForce>),
    /// The chain is durable up to here: the journal can forget what lies below.
    Durable(DurableHead),
    /// The node ends.
    Stop,
}

/// What a host is connected with, besides what all steps share.
pub struct Wiring {
    /// The vote key that is to replace the present one.
    pub next_key: Arc<NextKey>,
    /// The executor. Agreement runs ahead of a quorum's execution by K blocks with content, and of this node's by about
    /// [`super::inbound::WAITING_TO_EXECUTE_MAX`] at most, which bounds this queue. The fetcher waits for it.
    pub executor: Sender<ForChain>,
    /// The fetcher. If it is busy, the core names what it lacks again.
    pub fetcher: mpsc::Sender<Wanted>,
    /// Blocks that are not final yet, for peers that missed a proposal.
    pub open: OpenBlocks,
    /// The end.
    pub stopper: Supervisor,
    /// Raised where a quorum found another result than this node.
    pub alarm: Alarm,
}

/// The host.
pub struct Host {
    core: Simplex,
    /// None for an observer.
    journal: Option<VoteJournal>,
    store: Arc<ChainStore>,
    network: NetworkHandle,
    outstanding: Arc<AuthorQuota>,
    epochs: Arc<Epochs>,
    members: Arc<Members>,
    voter: Voter,
    next_key: Arc<NextKey>,
    coming: Coming,
    executor: Sender<ForChain>,
    fetcher: mpsc::Sender<Wanted>,
    open: OpenBlocks,
    board: Arc<StatusBoard>,
    stopper: Supervisor,
    alarm: Alarm,
    /// When each timer fires.
    timers: BTreeMap<Timer, Timestamp>,
    /// The newest view in which this node voted.
    last_vote: Option<View>,
    later: Later,
    /// The newest version of the protocol that this node knows.
    protocol: u32,
    /// Certificates that need not be verified when peers send them.
    known: Arc<KnownCertificates>,
}

/// What leaves after the journal write.
enum Departure {
    Promise,
    Message(To, Box<Message>),
    Fetch(Fetch),
    Other(Box<Output>),
}

impl Departure {
    fn of(output: Output) -> Self {
        match output {
            Output::Send(to, message) => Self::Message(to, Box::new(message)),
            Output::Fetch(fetch) => Self::Fetch(fetch),
            other => Self::Other(Box::new(other)),
        }
    }

    /// Whether it needs the journal first, or only helps who lacks the votes that it is made of.
    fn can_wait(&self) -> bool {
        match self {
            Self::Promise => true,
            // An attestation that is sent again may be one that still waits to be written.
            Self::Message(To::All, message) => {
                matches!(&**message, Message::Attestation(_))
                    || matches!(&**message, Message::Certificate(certificate) if matches!(certificate.subject, Subject::Finalize(_)))
            }
            // This node's own attestation may have completed it.
            Self::Other(output) => matches!(**output, Output::NewAttested(_)),
            Self::Message(To::One(_), _) | Self::Fetch(_) => false,
        }
    }
}

/// The next epoch is in force when this node knows whom its state elects, and that a quorum found the same.
#[derive(Default)]
struct Coming {
    elected: Option<EpochInForce>,
    named: Option<Digest>,
    /// The epoch certificate; a recovery has none.
    end: Option<AttestationCertificate>,
}

impl Coming {
    fn hear(&mut self, attested: &AttestationCertificate) {
        if self.named.is_none() && attested.attestation.next_terms.is_some() {
            (self.named, self.end) = (attested.attestation.next_terms, Some(attested.clone()));
        }
    }
}

/// What waits for the next vote.
#[derive(Default)]
struct Later {
    records: Vec<JournalRecord>,
    departures: Vec<Departure>,
    due: Option<Instant>,
}

impl Host {
    /// Starts the core of the epoch in force from what the disk holds; gives what is to be done first.
    pub fn start(
        shared: &NodeContext,
        Wiring { next_key, executor, fetcher, open, stopper, alarm }: Wiring,
        (mut voter, journal): (Voter, Option<VoteJournal>),
        recovered: Recovered,
    ) -> (Self, Vec<Output>) {
        let mut coming = Coming::default();
        // The epoch certificate may have come before the last block.
        recovered.attested.iter().for_each(|attested| coming.hear(attested));
        let (core, first) = start_core(voter.config(&shared.epoch()), recovered, &open);
        let host = Self {
            core,
            journal,
            store: shared.store.clone(),
            network: shared.network.clone(),
            outstanding: shared.outstanding.clone(),
            epochs: shared.epochs.clone(),
            members: shared.members.clone(),
            voter,
            next_key,
            coming,
            executor,
            fetcher,
            open,
            board: shared.board.clone(),
            stopper,
            alarm,
            timers: BTreeMap::new(),
            last_vote: None,
            later: Later::default(),
            protocol: shared.protocol,
            known: shared.known.clone(),
        };
        (host, first)
    }

    /// Runs until the node ends. `first` are the core's outputs at its start.
    pub fn run(mut self, first: Vec<Output>, events: &Receiver<Event>) {
        let mut outputs = first;
        let mut reported = Instant::now();
        loop {
            if let Some(quorum) = other_result(&outputs) {
                self.alarm.raise(quorum);
            }
            if self.board.is_resting() {
                return rest(events);
            }
            if let Err(error) = self.obey(std::mem::take(&mut outputs)) {
                self.stopper.meet_journal(&error);
                return rest(events);
            }
            match self.enter_next() {
                Ok(first) if first.is_empty() => {}
                Ok(first) => {
                    outputs = first;
                    continue;
                }
                Err(error) => {
                    self.stopper.meet_journal(&error);
                    return rest(events);
                }
            }
            if reported.elapsed() >= REPORT_EVERY || self.board.agreement().is_none() {
                self.report();
                reported = Instant::now();
            }
            match events.recv_timeout(self.patience()) {
                Ok(Event::Stop) | Err(RecvTimeoutError::Disconnected) => return self.end(),
                Ok(event) => {
                    if !self.take_group(event, events, &mut outputs) {
                        return self.end();
                    }
                }
                Err(RecvTimeoutError::Timeout) => {}
            }
            self.fire_timers(&mut outputs);
        }
    }

    /// Takes an event and those that came with it. `false` at the end.
    fn take_group(&mut self, first: Event, events: &Receiver<Event>, outputs: &mut Vec<Output>) -> bool {
        let mut next = Some(first);
        let mut taken = 0;
        while let Some(event) = next {
            match event {
                Event::Input(input) => outputs.extend(self.core.step(clock::now(), *input)),
                Event::Durable(head) => self.prune(&head),
                Event::Elected(next) => self.coming.elected = Some(*next),
                // The operators' word stands in place of the quorum's.
                Event::Recovered(next) => {
                    self.coming = Coming { named: Some(next.terms.digest()), elected: Some(*next), end: None };
                }
                Event::Stop => return false,
            }
            taken += 1;
            next = (taken < GROUP_MAX).then(|| events.try_recv().ok()).flatten();
        }
        true
    }

    /// Lets the core of the next epoch take over once this one is over. Its journal may hold promises of that epoch: the
    /// chain can lose its end in a power failure, and be executed again.
    fn enter_next(&mut self) -> Result<Vec<Output>, JournalError> {
        let Coming { elected: Some(next), named, .. } = &self.coming else { return Ok(Vec::new()) };
        if *named != Some(next.terms.digest()) {
            return Ok(Vec::new());
        }
        let Coming { elected: Some(next), end, .. } = std::mem::take(&mut self.coming) else { return Ok(Vec::new()) };
        if let Err(error) = protocol::check(&next.terms, self.protocol) {
            // What is over is served until the process ends.
            self.stopper.fail(error);
            return Ok(Vec::new());
        }
        let (last, after) = (self.core.last_final().0, next.terms.after);
        if last != after {
            self.stopper.fail(format!(
                "the network continues after block {after}, which would discard this node's finalized block {last}; \
                 agree with the other members on a recovery that continues from this node's last block"
            ));
            return Ok(Vec::new());
        }
        self.hurry()?;
        let mut recovered = self.core.end();
        if let Some(present) = self.journal.take() {
            let (journal, content) = self.next_key.take_over(present, &next.set, &self.store, end.as_ref())?;
            if let Some(content) = content {
                match entropy::bytes() {
                    Ok(nonce) => self.voter.replace(journal.vote_key().clone(), content.starts(), nonce),
                    Err(error) => self.stopper.fail(error),
                }
                recovered.stopped = None;
            }
            self.journal = Some(journal);
        }
        if let Some(journal) = &self.journal {
            restart::recall(&mut recovered, journal.recall(&next.set)?);
        }
        let (epoch, validators) = (next.terms.epoch().get(), next.set.len());
        let config = self.voter.config(&next);
        tracing::info!(
            epoch,
            validators,
            votes = config.me.is_some(),
            after = next.terms.after.get(),
            "new epoch started"
        );
        self.outstanding.begin(next.terms.epoch());
        self.epochs.enter(next);
        self.timers.clear();
        self.last_vote = None;
        let (core, first) = start_core(config, recovered, &self.open);
        self.core = core;
        Ok(first)
    }

    fn patience(&self) -> Duration {
        let now = clock::now();
        let due = self.timers.values().min().map_or(REPORT_EVERY.as_millis() as u64, |at| at.since(now));
        let later = self.later.due.map_or(REPORT_EVERY, |due| due.saturating_duration_since(Instant::now()));
        Duration::from_millis(due).min(later).min(REPORT_EVERY)
    }

    fn fire_timers(&mut self, outputs: &mut Vec<Output>) {
        let now = clock::now();
        let due: Vec<Timer> = self.timers.iter().filter(|(_, at)| **at <= now).map(|(timer, _)| *timer).collect();
        for timer in due {
            self.timers.remove(&timer);
            outputs.extend(self.core.step(now, Input::Timer(timer)));
        }
    }

    fn obey(&mut self, outputs: Vec<Output>) -> Result<(), JournalError> {
        let mut departures = Vec::new();
        let mut is_urgent = self.later.due.is_some_and(|due| due <= Instant::now());
        for output in outputs {
            let record = match output {
                Output::Promise(promise) => {
                    self.note_vote(&promise);
                    departures.push(Departure::Promise);
                    is_urgent |= !matches!(promise, Promise::Attestation(_));
                    JournalRecord::Promise(promise)
                }
                Output::KeepBlock(block) => {
                    if let Ok(mut open) = self.open.lock() {
                        open.insert(block.digest(), block.clone());
                    }
                    departures.push(Departure::Other(Box::new(Output::KeepBlock(block.clone()))));
                    JournalRecord::Block(block)
                }
                Output::KeepCertificate(certificate) => {
                    self.known.add(&(certificate.epoch, certificate.view, certificate.subject));
                    JournalRecord::Certificate(certificate)
                }
                Output::KeepStart(start) => JournalRecord::Start(start),
                Output::StopVoting { reason } => {
                    tracing::error!("this node stops voting: {reason}");
                    is_urgent = true;
                    JournalRecord::Stopped(reason)
                }
                Output::SetTimer(timer, at) => {
                    self.timers.insert(timer, at);
                    continue;
                }
                other => {
                    is_urgent |= self.ends_epoch(&other);
                    departures.push(Departure::of(other));
                    continue;
                }
            };
            self.later.records.push(record);
        }
        if is_urgent {
            self.later.departures.extend(departures);
            return self.hurry();
        }
        for departure in departures {
            if departure.can_wait() {
                self.later.departures.push(departure);
            } else {
                self.depart(departure);
            }
        }
        if self.later.due.is_none() && !(self.later.records.is_empty() && self.later.departures.is_empty()) {
            self.later.due = Some(Instant::now() + WAIT_MAX);
        }
        Ok(())
    }

    /// Whether it is the epoch certificate, for which the next epoch waits; or the last block, final by a closing one's
    /// finalization. That must be on the disk first: who has executed the last block votes no more, and others may need the proof.
    fn ends_epoch(&self, output: &Output) -> bool {
        match output {
            Output::NewAttested(last) => last.attestation.next_terms.is_some(),
            Output::Finalized { block, finalization: None } => epochs::ends(block, self.epochs.present().terms.ends),
            _ => false,
        }
    }

    /// Writes and sends what waited.
    fn hurry(&mut self) -> Result<(), JournalError> {
        let Later { records, departures, due: _ } = std::mem::take(&mut self.later);
        let mut journaled = self.write(records)?.into_iter();
        for departure in departures {
            match departure {
                // Only what the journal gives back can leave, in the order in which it was promised.
                Departure::Promise => {
                    if let Some(Some(promise)) = journaled.next() {
                        self.network.send_all(&promise.message());
                    }
                }
                other => self.depart(other),
            }
        }
        Ok(())
    }

    /// The node ends. What the disk does not take any more was promised to nobody.
    fn end(mut self) {
        let _ = self.hurry();
    }

    fn note_vote(&mut self, promise: &Promise) {
        if let Promise::Vote(vote) = promise
            && !matches!(vote.subject, Subject::Nullify)
        {
            self.last_vote = self.last_vote.max(Some(vote.view));
        }
    }

    /// Writes records; gives back each promise among them in its order, or nothing for one that is not to be made.
    fn write(&mut self, records: Vec<JournalRecord>) -> Result<Vec<Option<Journaled>>, JournalError> {
        let Some(journal) = &mut self.journal else { return Ok(Vec::new()) };
        if records.is_empty() {
            return Ok(Vec::new());
        }
        let begun = Instant::now();
        let journaled = match journal.append(records.clone()) {
            Ok(journaled) => journaled.into_iter().map(Some).collect(),
            // The chain was moved away and executes again what was attested long ago: nobody waits for that.
            Err(JournalError::TooOld { .. }) => append_singly(journal, records)?,
            Err(error) => return Err(error),
        };
        self.board.note_journal_write(begun.elapsed());
        Ok(journaled)
    }

    fn depart(&mut self, departure: Departure) {
        match departure {
            Departure::Promise => {}
            Departure::Message(To::All, message) => {
                self.network.send_all(&message);
            }
            Departure::Message(To::One(index), message) => self.send_to(index, &message),
            Departure::Fetch(fetch) => {
                // A busy fetcher is asked again by the core's own resend.
                let _ = self.fetcher.try_send(Wanted::Fetch(fetch));
            }
            Departure::Other(output) => self.tell(*output),
        }
    }

    fn send_to(&self, index: ValidatorIndex, message: &Message) {
        let epoch = self.epochs.present();
        let Some(code) = epoch.set.get(index).map(|validator| validator.institution) else { return };
        // A node that gets another key may be connected with either until the epoch is over.
        let keys = [self.members.node_key_of(&code), epoch.terms.node_key_of(&code)];
        for key in keys.into_iter().flatten() {
            if self.network.send(&key, message) {
                return;
            }
        }
    }

    fn tell(&mut self, output: Output) {
        match output {
            Output::Finalized { block, finalization } => {
                add(&self.board.waiting_to_execute, 1);
                self.known.finalized(block.epoch, block.view);
                if let Ok(mut open) = self.open.lock() {
                    open.retain(|_, kept| kept.height >= block.height);
                }
                let finalization = finalization.map(syndic_types::verified::Verified::into_inner);
                // The executor ends only when the node does.
                let _ = self.executor.send(ForChain::Block(Box::new(FinalBlock { block, finalization })));
            }
            Output::NewAttested(certificate) => {
                self.known.add(&certificate.attestation);
                self.known.attested(certificate.attestation.height);
                self.coming.hear(&certificate);
                // The ledger's disk never keeps a vote waiting. The executor ends only when the node does.
                let _ = self.executor.send(ForChain::Attested(Box::new(certificate.into_inner())));
            }
            Output::Evidence(evidence) => {
                let offence = evidence.offence();
                if self.board.post_evidence(evidence)
                    && let Some((validator, _, view)) = offence
                {
                    tracing::warn!(%validator, %view, "a validator equivocated; the evidence was saved");
                }
            }
            Output::KeepBlock(block) => {
                let _ = self.executor.send(ForChain::Voted(Box::new(block)));
            }
            // Looked at before anything of its round is obeyed.
            Output::Diverged { .. }
            | Output::Promise(_)
            | Output::KeepCertificate(_)
            | Output::KeepStart(_)
            | Output::StopVoting { .. }
            | Output::Send(..)
            | Output::Fetch(_)
            | Output::SetTimer(..) => {}
        }
    }

    fn prune(&mut self, head: &DurableHead) {
        // What waits may be older than what the journal knows after this.
        let pruned = self.hurry().and_then(|()| self.journal.as_mut().map_or(Ok(()), |journal| journal.prune(head)));
        if let Err(error) = pruned {
            self.stopper.meet_journal(&error);
        }
    }

    fn report(&self) {
        let (view, epoch) = (self.core.view(), self.epochs.present());
        let disagreement = self.core.disagreement().map(|disagreement| epoch.told(&disagreement));
        if let Some(told) = &disagreement
            && self.board.agreement().is_none_or(|before| before.disagreement != disagreement)
        {
            tracing::error!("{told}");
        }
        self.board.post_agreement(AgreementReport {
            epoch: epoch.terms.epoch(),
            view,
            leader: self.core.leader_of(view),
            final_height: self.core.last_final().0,
            voting: self.core.voting_state(),
            recent: self.core.missed_recent(),
            last_vote: self.last_vote,
            disagreement,
        });
    }
}

fn start_core(config: Config, recovered: Recovered, open: &OpenBlocks) -> (Simplex, Vec<Output>) {
    // Others may lack a block that only those have who voted for it before they stopped.
    if let Ok(mut open) = open.lock() {
        open.extend(recovered.blocks.iter().map(|block| (block.digest(), block.clone())));
    }
    Simplex::new(config, recovered, clock::now())
}

/// What a quorum found where this node found something else.
fn other_result(outputs: &[Output]) -> Option<AttestationCertificate> {
    outputs.iter().find_map(|output| match output {
        Output::Diverged { quorum, .. } => Some((**quorum).clone()),
        _ => None,
    })
}

/// Drops what comes until the node ends, so that nobody who brings it waits.
fn rest(events: &Receiver<Event>) {
    while !matches!(events.recv(), Ok(Event::Stop) | Err(_)) {}
}

fn append_singly(
    journal: &mut VoteJournal,
    records: Vec<JournalRecord>,
) -> Result<Vec<Option<Journaled>>, JournalError> {
    let mut journaled = Vec::new();
    for record in records {
        let is_promise = matches!(record, JournalRecord::Promise(_));
        match journal.append(vec![record]) {
            Ok(written) => journaled.extend(written.into_iter().map(Some)),
            Err(JournalError::TooOld { .. }) if is_promise => journaled.push(None),
            Err(JournalError::TooOld { .. }) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(journaled)
}

#[cfg(test)]
mod tests;
