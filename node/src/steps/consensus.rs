//! The consensus thread: feeds inputs to the `Simplex` core and carries out its outputs, in order.
//!
//! - The vote journal is write-ahead: a signed message (`Promise`) is fsynced before it is sent. Several steps of the
//!   core share one write, and if they signed a vote or proposal, all their messages wait for it.
//! - Output that is off the critical path (attestations, finalizations for lagging peers, certificates to store) is
//!   deferred. It shares the write and the packets of the next vote, or is flushed after `WAIT_MAX`. On long links the next vote
//!   is far off, and proofs wait for attestations, so those are not deferred.
//! - Only this thread has the vote key, inside the journal.
//! - In read-only mode nothing is signed, sent or fetched. Input is dropped; peers resend it after the node resumes.
//! - Once a quorum is known to have attested a different execution result, nothing more is sent, not even messages
//!   signed in the same group of steps.

mod driver;
pub mod restart;

use crate::steps::execute::{FinalBlock, ForChain};
use crate::steps::fetch::Wanted;
use crate::steps::serve::OpenBlocks;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender};
use std::time::Duration;
use syndic_consensus::agreement::{Config, Fetch, Input, Output, Promise, Recovered, Simplex, Timer, To};
use syndic_consensus::distance::Distance;
use syndic_network::NetworkHandle;
use syndic_node_core::chain::certificate_cache::KnownCertificates;
use syndic_node_core::chain::epochs::{self, EpochInForce, Epochs};
use syndic_node_core::chain::members::Members;
use syndic_node_core::chain::voter::Voter;
use syndic_node_core::context::NodeContext;
use syndic_node_core::context::protocol;
use syndic_node_core::keys::next_vote_key::NextKey;
use syndic_node_core::mempool::author_quota::AuthorQuota;
use syndic_node_core::mempool::submit::Submitter;
use syndic_node_core::process::alarm::Alarm;
use syndic_node_core::process::status::{AgreementReport, StatusBoard, add};
use syndic_node_core::process::supervisor::Supervisor;
use syndic_node_core::process::{clock, entropy, host};
use syndic_storage::{ChainStore, DurableHead, JournalError, JournalRecord, Journaled, VoteJournal};
use syndic_types::certificate::AttestationCertificate;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::message::Message;
use syndic_types::numbers::{Timestamp, View};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::Subject;
use tokio::sync::mpsc;
use tokio::time::Instant;

/// The capacity of the consensus thread's queue, in events. Senders block when it is full.
pub const EVENTS_MAX: usize = 8192;
/// The most events that share one journal write.
const GROUP_MAX: usize = 128;
/// The longest that deferred output waits for the next vote.
const WAIT_MAX: Duration = Duration::from_millis(20);
/// The same while a proposal is expected: a flush would cost a write and a message to every peer.
const WAIT_MAX_BUSY: Duration = Duration::from_millis(100);
/// How often the thread publishes its status to the `StatusBoard`.
const REPORT_EVERY: Duration = Duration::from_millis(100);

/// An input of the consensus thread.
pub enum Event {
    /// An input of the core.
    Input(Box<Input>),
    /// The epoch's last block was executed, and elected this next epoch.
    Elected(Box<EpochInForce>),
    /// The chain has reached the last block before a disaster recovery; this is the epoch that follows.
    Recovered(Box<EpochInForce>),
    /// The chain is fsynced up to this head, so the journal can be pruned below it.
    Durable(DurableHead),
    /// The node is shutting down.
    Stop,
}

/// The host's connections to other steps, in addition to the `NodeContext`.
pub struct Wiring {
    /// The vote key that will replace the current one.
    pub next_key: Arc<NextKey>,
    /// The executor's queue. Consensus leads a quorum's execution by at most `execution_lag_max` non-empty blocks, and
    /// this node's by about [`super::inbound::WAITING_TO_EXECUTE_MAX`], which bounds it. The fetcher also waits for it.
    pub executor: Sender<ForChain>,
    /// The fetcher's queue. A request is dropped if it is full; the core repeats it later.
    pub fetcher: mpsc::Sender<Wanted>,
    /// Blocks that are not finalized yet, served to peers that missed a proposal.
    pub open: OpenBlocks,
    /// Shuts the node down or puts it in read-only mode.
    pub stopper: Supervisor,
    /// Raised if a quorum attests an execution result that differs from this node's.
    pub alarm: Alarm,
}

/// Owns the `Simplex` core and performs its I/O.
pub struct Host {
    core: Simplex,
    /// `None` on an observer.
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
    timers: BTreeMap<Timer, Timestamp>,
    /// The newest view in which this node voted.
    last_vote: Option<View>,
    later: Later,
    /// When the status was last published.
    reported: Option<Instant>,
    /// The newest protocol version that this node supports.
    protocol: u32,
    /// Certificates that need not be verified when peers send them.
    known: Arc<KnownCertificates>,
    institution: InstitutionCode,
    /// Told of this institution's batches that expire.
    submitter: Submitter,
    /// As last given to the core.
    distance: Distance,
}

/// An output that may have to wait for the journal write.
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

    /// Whether to defer this output: it depends on the journal write, or only helps peers that missed the votes.
    fn can_wait(&self) -> bool {
        match self {
            Self::Promise => true,
            // A resent attestation may be one that is not in the journal yet.
            Self::Message(To::All, message) => {
                matches!(&**message, Message::Attestation(_))
                    || matches!(&**message, Message::Certificate(certificate) if matches!(certificate.subject, Subject::Finalize(_)))
            }
            // The certificate may contain this node's attestation, which may not be in the journal yet.
            Self::Other(output) => matches!(**output, Output::NewAttested(_)),
            Self::Message(To::One(_), _) | Self::Fetch(_) => false,
        }
    }
}

/// The next epoch. It starts once the terms that this node `elected` match the digest that a quorum `named`.
#[derive(Default)]
struct Coming {
    elected: Option<EpochInForce>,
    named: Option<Digest>,
    /// The certificate that ends the epoch; `None` after a disaster recovery.
    end: Option<AttestationCertificate>,
}

impl Coming {
    fn hear(&mut self, attested: &AttestationCertificate) {
        if self.named.is_none() && attested.attestation.next_terms.is_some() {
            (self.named, self.end) = (attested.attestation.next_terms, Some(attested.clone()));
        }
    }
}

/// Deferred journal records and outputs, flushed with the next vote or at `due`.
#[derive(Default)]
struct Later {
    records: Vec<JournalRecord>,
    departures: Vec<Departure>,
    due: Option<Instant>,
}

impl Host {
    /// Starts the current epoch's core from the state recovered from disk. Also returns the core's first outputs.
    pub fn start(
        shared: &NodeContext,
        Wiring { next_key, executor, fetcher, open, stopper, alarm }: Wiring,
        (mut voter, journal): (Voter, Option<VoteJournal>),
        recovered: Recovered,
    ) -> (Self, Vec<Output>) {
        let mut coming = Coming::default();
        // The epoch certificate may have arrived before the epoch's last block.
        recovered.attested.iter().for_each(|attested| coming.hear(attested));
        let epoch = shared.epoch();
        let expired = restart::expired_batches(&recovered, shared.institution, epoch.terms.epoch());
        if !expired.is_empty() {
            shared.submitter.report_live(restart::live_batches(&recovered, shared.institution, epoch.terms.epoch()));
            shared.submitter.report_expired(expired);
        }
        let (core, first) = start_core(voter.config(&epoch), recovered, &open);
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
            reported: None,
            protocol: shared.protocol,
            known: shared.known.clone(),
            institution: shared.institution,
            submitter: shared.submitter.clone(),
            distance: Distance::default(),
        };
        (host, first)
    }

    /// Handles `first` and the events already queued behind it, up to `GROUP_MAX`. Returns `false` at shutdown.
    fn take_group(&mut self, first: Event, events: &Receiver<Event>, outputs: &mut Vec<Output>) -> bool {
        let mut next = Some(first);
        let mut taken = 0;
        while let Some(event) = next {
            match event {
                Event::Input(input) => outputs.extend(self.core.step(clock::now(), *input)),
                Event::Durable(head) => self.prune(&head),
                Event::Elected(next) => self.coming.elected = Some(*next),
                // In a disaster recovery, the operators' signatures replace the quorum's certificate.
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

    /// Switches to the next epoch's core if this epoch is over. The journal may already hold signed messages of that
    /// epoch, because a power failure can lose the chain's last blocks, which are then executed again.
    fn enter_next(&mut self) -> Result<Vec<Output>, JournalError> {
        let Coming { elected: Some(next), named, .. } = &self.coming else { return Ok(Vec::new()) };
        if *named != Some(next.terms.digest()) {
            return Ok(Vec::new());
        }
        let Coming { elected: Some(next), end, .. } = std::mem::take(&mut self.coming) else { return Ok(Vec::new()) };
        if let Err(error) = protocol::check(&next.terms, self.protocol) {
            // The API and peers can still read the finished epochs until the process exits.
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
        let expired = restart::expired_batches(&recovered, self.institution, next.terms.epoch());
        self.epochs.enter(next);
        self.submitter.report_expired(expired);
        self.timers.clear();
        self.last_vote = None;
        let (core, first) = start_core(config, recovered, &self.open);
        self.core = core;
        self.core.set_distance(self.distance);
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
                    is_urgent |= self.distance.is_long() || !matches!(promise, Promise::Attestation(_));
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
                    is_urgent |= self.distance.is_long() && matches!(other, Output::NewAttested(_));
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
            let wait = if self.core.expects_proposal(clock::now()) { WAIT_MAX_BUSY } else { WAIT_MAX };
            self.later.due = Some(Instant::now() + wait);
        }
        Ok(())
    }

    /// Whether this is the epoch certificate, which the next epoch waits for, or the last block, finalized through a
    /// closing block. That finalization must be journaled first: voting stops after execution, and peers may need it.
    fn ends_epoch(&self, output: &Output) -> bool {
        match output {
            Output::NewAttested(last) => last.attestation.next_terms.is_some(),
            Output::Finalized { block, finalization: None } => epochs::ends(block, self.epochs.present().terms.ends),
            _ => false,
        }
    }

    /// Writes the deferred records to the journal, then sends the deferred outputs.
    fn hurry(&mut self) -> Result<(), JournalError> {
        let Later { records, departures, due: _ } = std::mem::take(&mut self.later);
        let mut journaled = self.write(records)?.into_iter();
        for departure in departures {
            match departure {
                // Send only the signed messages that the journal returned, in the order in which they were signed.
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

    fn note_vote(&mut self, promise: &Promise) {
        if let Promise::Vote(vote) = promise
            && !matches!(vote.subject, Subject::Nullify)
        {
            self.last_vote = self.last_vote.max(Some(vote.view));
        }
    }

    /// Appends to the journal. Returns one entry per signed message, in order: `None` if it must not be sent.
    fn write(&mut self, records: Vec<JournalRecord>) -> Result<Vec<Option<Journaled>>, JournalError> {
        let Some(journal) = &mut self.journal else { return Ok(Vec::new()) };
        if records.is_empty() {
            return Ok(Vec::new());
        }
        let begun = Instant::now();
        let journaled = match journal.append(records.clone()) {
            Ok(journaled) => journaled.into_iter().map(Some).collect(),
            // After the chain directory was moved aside, re-execution attests old heights again. No peer needs those.
            Err(JournalError::TooOld { .. }) => append_singly(journal, records.clone())?,
            Err(error) => return Err(error),
        };
        self.board.note_journal_write(begun.elapsed());
        host::note_write(&records);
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
                let leader = self.core.leader_of(self.core.view());
                self.board.post_leader(self.epochs.present().set.get(leader).map(|seat| seat.institution));
                // If the fetcher's queue is full, the core's resend timer repeats the request.
                let _ = self.fetcher.try_send(Wanted::Fetch(fetch));
            }
            Departure::Other(output) => self.tell(*output),
        }
    }

    fn send_to(&self, index: ValidatorIndex, message: &Message) {
        let epoch = self.epochs.present();
        let Some(code) = epoch.set.get(index).map(|validator| validator.institution) else { return };
        // During a key rotation, a node may be connected with either key until the epoch ends.
        let keys = [self.members.node_key_of(&code), epoch.terms.node_key_of(&code)];
        let is_sent = keys.into_iter().flatten().any(|key| self.network.send(&key, message));
        // These answer a start, without which that validator cannot vote.
        let is_relayed =
            matches!(message, Message::Proposal(_) | Message::Vote(_) | Message::Start(_) | Message::StartRecord(_));
        if is_relayed && !is_sent {
            self.board.topology().detours_to(code).iter().for_each(|relay| _ = self.network.send(relay, message));
        }
        // Either machine of an institution may have the seat.
        if let Some(standby) = self.members.standbys().of(&code) {
            self.network.send(&standby.link_key, message);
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
                // The send fails only at shutdown.
                let _ = self.executor.send(ForChain::Block(Box::new(FinalBlock { block, finalization })));
            }
            Output::NewAttested(certificate) => {
                self.known.add(&certificate.attestation);
                self.known.attested(certificate.attestation.height);
                self.coming.hear(&certificate);
                // The executor stores it, so that the ledger's disk never delays a vote. Fails only at shutdown.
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
            // `run` handles `Diverged` before any other output of the same group.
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
        // Flush first: after pruning, the journal could reject the deferred records as too old.
        let pruned = self.hurry().and_then(|()| self.journal.as_mut().map_or(Ok(()), |journal| journal.prune(head)));
        if let Err(error) = pruned {
            self.stopper.meet_journal(&error);
        }
    }

    /// Takes over the latest measurement of the links, and sets the pace of sealing by it.
    fn follow_distance(&mut self) {
        let topology = self.board.topology();
        self.distance = topology.distance();
        self.core.set_distance(self.distance);
        self.core.set_not_voting(topology.not_voting());
        let parameters = self.epochs.present().terms.parameters;
        let interval = self.distance.seal_interval(self.outstanding.active_authors(), &parameters);
        self.board.post_seal_interval(interval.map(Duration::from_millis));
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
    // Serve the recovered blocks: the validators that voted for one before stopping may hold the only copies.
    if let Ok(mut open) = open.lock() {
        open.extend(recovered.blocks.iter().map(|block| (block.digest(), block.clone())));
    }
    Simplex::new(config, recovered, clock::now())
}

/// The quorum's attestation certificate, if the outputs report that it differs from this node's result.
fn other_result(outputs: &[Output]) -> Option<AttestationCertificate> {
    outputs.iter().find_map(|output| match output {
        Output::Diverged { quorum, .. } => Some((**quorum).clone()),
        _ => None,
    })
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
