//! A node's disk: what it wrote, and how much of that is durable.
//!
//! - the journal is written in order and durable up to the last sync; a power failure keeps any prefix that includes
//!   everything synced, a killed process loses nothing that was written;
//! - a disk that forgets loses its certificates whenever the process ends: more than the protocol allows for, and still
//!   nothing may be contradicted;
//! - the ledger takes a final block when it executes it, all or nothing, and lags behind the journal; a power failure takes
//!   its last blocks away, and with them what was known of the epochs that they ended.

use super::world::epoch_of_promise;
use syndic_consensus::agreement::{BatchInfo, Promise, Recovered, StopReason};
use syndic_types::batch::BATCH_WINDOW_MILLISECONDS;
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::epoch::EpochTerms;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, View};
use syndic_types::recovery::SignedRecovery;
use syndic_types::verified::Verified;
use syndic_types::vote::{Start, Subject};

/// How many blocks a power failure takes from the ledger at most: the journal keeps what belongs to them.
const BLOCKS_LOST_MAX: usize = 6;

/// A record of the journal.
#[derive(Debug, Clone)]
#[expect(clippy::large_enum_variant, reason = "a few hundred of them live at a time")]
pub enum Record {
    /// Our own word.
    Promise(Promise),
    /// A block, with its digest.
    Block(Digest, Block),
    /// A certificate.
    Certificate(Verified<Certificate>),
    /// Another's start.
    Start(Verified<Start>),
    /// The validator stopped for good.
    Stopped(StopReason),
}

/// A final block as the ledger has it.
#[derive(Debug, Clone)]
pub struct FinalBlock {
    /// The block.
    pub block: Block,
    /// Its digest.
    pub digest: Digest,
    /// Its finalization, if one is known.
    pub finalization: Option<Verified<Certificate>>,
}

/// The disk of one node.
#[derive(Debug, Clone)]
pub struct Disk {
    journal: Vec<Record>,
    synced: usize,
    /// The final blocks, from the genesis block on.
    pub chain: Vec<FinalBlock>,
    /// How many of them are executed and durable.
    pub chain_synced: usize,
    /// How many the present process found: opening the store made them durable.
    chain_found: usize,
    /// The batches held.
    pub batches: Vec<BatchInfo>,
    /// The terms of every epoch that was elected here.
    pub terms: Vec<EpochTerms>,
    /// The certificates that ended epochs, from the first on.
    pub ended: Vec<Verified<AttestationCertificate>>,
    /// The newest attestation certificate.
    pub attested: Option<Verified<AttestationCertificate>>,
    /// The recovery that the node follows.
    pub recovery: Option<SignedRecovery>,
    /// How often the node has started.
    pub starts: u64,
    /// Whether it loses certificates.
    pub forgets: bool,
}

impl Disk {
    /// A disk with nothing but the genesis block.
    pub fn new(genesis: Block, first: EpochTerms) -> Self {
        let digest = genesis.digest();
        let chain = vec![FinalBlock { block: genesis, digest, finalization: None }];
        Self {
            journal: Vec::new(),
            synced: 0,
            chain,
            chain_synced: 1,
            chain_found: 1,
            batches: Vec::new(),
            terms: vec![first],
            ended: Vec::new(),
            attested: None,
            recovery: None,
            starts: 0,
            forgets: false,
        }
    }

    /// Appends to the journal; not durable yet.
    pub fn write(&mut self, record: Record) {
        self.journal.push(record);
    }

    /// Makes the journal durable up to and including its last promise: what comes after may wait.
    pub fn sync(&mut self) {
        let last = self.journal.iter().rposition(|record| matches!(record, Record::Promise(_) | Record::Stopped(_)));
        self.synced = self.synced.max(last.map_or(0, |last| last + 1));
    }

    /// Makes all executed blocks durable.
    pub const fn sync_chain(&mut self) {
        self.chain_found = self.chain_synced;
    }

    fn known_terms(&self, epoch: usize) -> Option<&EpochTerms> {
        self.terms.iter().rfind(|terms| terms.epoch().get() == epoch as u64)
    }

    /// The terms of an epoch.
    ///
    /// # Panics
    /// They are not known here.
    pub fn terms_of(&self, epoch: usize) -> &EpochTerms {
        self.known_terms(epoch).unwrap()
    }

    /// Keeps the terms of the epoch that comes next.
    pub fn keep_terms(&mut self, next: EpochTerms) {
        self.terms.retain(|terms| terms.epoch() < next.epoch());
        self.terms.push(next);
    }

    /// The certificate that ended an epoch.
    pub fn end_of(&self, epoch: usize) -> Option<&Verified<AttestationCertificate>> {
        self.ended.iter().rfind(|end| end.attestation.epoch.get() == epoch as u64)
    }

    /// The node signs nothing of an older epoch.
    pub fn signs_from(&self) -> usize {
        self.recovery.as_ref().map_or(0, |recovery| recovery.content.epoch().get() as usize)
    }

    /// The certificates in the journal, newest first.
    pub fn certificates(&self) -> impl Iterator<Item = &Certificate> {
        self.journal.iter().rev().filter_map(|record| match record {
            Record::Certificate(certificate) => Some(&**certificate),
            _ => None,
        })
    }

    /// The newest view in which it has voted to finalize.
    pub fn last_finalize_vote(&self) -> Option<(Epoch, View)> {
        let views = self.journal.iter().filter_map(|record| match record {
            Record::Promise(Promise::Vote(vote)) if matches!(vote.subject, Subject::Finalize(_)) => {
                Some((vote.epoch, vote.view))
            }
            _ => None,
        });
        views.max()
    }

    /// The blocks in the journal, newest first, with their digests.
    pub fn blocks(&self) -> impl Iterator<Item = (Digest, &Block)> {
        self.journal.iter().rev().filter_map(|record| match record {
            Record::Block(digest, block) => Some((*digest, block)),
            _ => None,
        })
    }

    /// The starts of others in the journal, newest first.
    pub fn recorded_starts(&self) -> impl Iterator<Item = &Start> {
        self.journal.iter().rev().filter_map(|record| match record {
            Record::Start(start) => Some(&**start),
            _ => None,
        })
    }

    /// The last final block that was executed.
    pub fn last_executed(&self) -> &Block {
        &self.chain[self.chain_synced - 1].block
    }

    /// Its digest.
    pub fn last_executed_digest(&self) -> Digest {
        self.chain[self.chain_synced - 1].digest
    }

    /// The last final block.
    pub fn last(&self) -> &Block {
        &self.chain[self.chain.len() - 1].block
    }

    /// The ledger loses its newest blocks, up to a number, and none that were there when the process began: a store writes
    /// out what it recovers before it is open.
    fn lose_blocks(&mut self, count: usize) {
        let left = self.chain_synced.saturating_sub(count.min(BLOCKS_LOST_MAX));
        self.chain_synced = left.max(self.chain_found);
        self.chain.truncate(self.chain_synced);
        let last = self.last_executed();
        let (height, epoch) = (last.height, last.epoch.get());
        self.ended.retain(|end| end.attestation.height <= height);
        self.terms.retain(|terms| terms.epoch().get() <= epoch + 1);
        self.attested = self.attested.take().filter(|certificate| certificate.attestation.height <= height);
    }

    /// The process ended: final blocks that the ledger had not executed are lost. If the power failed, so is what the
    /// journal had not synced but for the first `kept` records. Gives how many records were lost.
    pub fn process_ended(&mut self, power_kept: Option<usize>) -> usize {
        self.chain.truncate(self.chain_synced);
        let journal = self.journal.len();
        if let Some(kept) = power_kept {
            self.lose_blocks(kept);
            self.journal.truncate((self.synced + kept).min(journal));
        }
        self.sync_chain();
        let lost = journal - self.journal.len();
        if self.forgets {
            self.journal.retain(|record| !matches!(record, Record::Certificate(_)));
        }
        self.synced = self.journal.len();
        lost
    }

    /// Replaces the ledger with that of another disk as an epoch began. A snapshot has blocks, and no finalization or batch.
    pub fn adopt(&mut self, other: &Self, epoch: usize) {
        let blocks = other.chain.iter().take(usize::try_from(other.terms[epoch].after.get()).unwrap() + 1);
        self.chain = blocks.map(|found| FinalBlock { finalization: None, ..found.clone() }).collect();
        (self.chain_synced, self.chain_found) = (self.chain.len(), self.chain.len());
        (self.terms, self.ended) = (other.terms[..=epoch].to_vec(), other.ended[..epoch].to_vec());
        self.attested = self.ended.last().cloned();
    }

    /// A block that is in the journal or final.
    pub fn block(&self, digest: &Digest) -> Option<&Block> {
        let kept = self.journal.iter().rev().find_map(|record| match record {
            Record::Block(of, block) if of == digest => Some(block),
            _ => None,
        });
        kept.or_else(|| self.chain.iter().rev().find(|block| block.digest == *digest).map(|found| &found.block))
    }

    /// Drops what the durable chain has made superfluous.
    pub fn prune(&mut self) {
        let last = &self.chain[self.chain_synced.saturating_sub(1 + BLOCKS_LOST_MAX)].block;
        let last = (last.epoch, last.view);
        if self.synced != self.journal.len() || self.journal.len() < 256 {
            return;
        }
        // A real journal notes below which view it has forgotten. This one keeps its newest vote instead.
        let place = |record: &Record| match record {
            Record::Promise(Promise::Vote(vote)) => Some((vote.epoch, vote.view)),
            _ => None,
        };
        let newest = self.journal.iter().filter_map(place).max();
        self.journal.retain(|record| match record {
            Record::Promise(Promise::Vote(vote)) => (vote.epoch, vote.view) > last || place(record) == newest,
            Record::Promise(Promise::Proposal(proposal)) => (proposal.block.epoch, proposal.block.view) > last,
            Record::Promise(Promise::StartRecord(_)) => false,
            Record::Promise(Promise::Attestation(_) | Promise::Start(_)) | Record::Start(_) | Record::Stopped(_) => {
                true
            }
            Record::Block(_, block) => (block.epoch, block.view) > last,
            Record::Certificate(certificate) => (certificate.epoch, certificate.view) >= last,
        });
        self.synced = self.journal.len();
    }

    /// The epoch in force: the one after that of the last executed block, if that one ended it and a quorum says so, or that of a
    /// recovery which goes on from there.
    pub fn epoch(&self) -> usize {
        let last = self.last_executed();
        if self.recovery.is_some()
            && self.known_terms(self.signs_from()).is_some_and(|terms| terms.after == last.height)
        {
            return self.signs_from();
        }
        let epoch = usize::try_from(last.epoch.get()).unwrap();
        let is_over = self.end_of(epoch).is_some_and(|end| end.attestation.height == last.height);
        epoch + usize::from(is_over && self.known_terms(epoch + 1).is_some())
    }

    /// Adds what the journal has of an epoch.
    pub fn recall(&self, epoch: usize, recovered: &mut Recovered) {
        let (epoch, last) = (Epoch::new(epoch as u64), &recovered.last_final);
        let view = if last.epoch == epoch { last.view } else { View::ZERO };
        let attested = recovered.attested.as_ref().map(|certificate| certificate.attestation.height);
        for record in &self.journal {
            match record {
                Record::Stopped(reason) => recovered.stopped = Some(reason.clone()),
                Record::Promise(promise) if epoch_of_promise(promise) != epoch => {}
                Record::Promise(Promise::Attestation(vote)) if Some(vote.attestation.height) <= attested => {}
                Record::Promise(promise) => recovered.promises.push(promise.clone()),
                Record::Block(_, block) if block.epoch == epoch && block.view > view => {
                    recovered.blocks.push(block.clone());
                }
                Record::Certificate(certificate) if certificate.epoch == epoch && certificate.view >= view => {
                    recovered.certificates.push(certificate.clone());
                }
                Record::Start(start) if start.epoch == epoch => recovered.starts.push(start.clone()),
                Record::Block(_, _) | Record::Certificate(_) | Record::Start(_) => {}
            }
        }
    }

    /// What a starting node finds.
    pub fn recover(&self) -> Recovered {
        let last = self.chain.last().unwrap();
        let epoch = self.epoch();
        let mut recovered = Recovered::new(last.block.clone(), last.digest);
        let is_present =
            |certificate: &&Verified<AttestationCertificate>| certificate.attestation.epoch.get() == epoch as u64;
        recovered.attested = self.attested.as_ref().filter(is_present).cloned();
        self.recall(epoch, &mut recovered);
        let until = |block: &Block| block.timestamp.saturating_add(BATCH_WINDOW_MILLISECONDS);
        let ordered = self
            .chain
            .iter()
            .flat_map(|found| found.block.batches.iter().map(move |batch| (*batch, until(&found.block))));
        recovered.ordered = ordered.filter(|(_, until)| *until > last.block.timestamp).collect();
        recovered.batches = self.batches.clone();
        recovered
    }
}
