//! What the vote journals of dead nodes say, read after each crash from copies and compared with all that was ever
//! read before.
//!
//! - a validator has signed at most one block to notarize in a view; it never both finalized a view and gave it up; its
//!   attestation of a height is one: over all its lives together;
//! - who signed a certificate that any node keeps has that vote in its own journal: nothing was sent that was lost;
//! - starts are counted without repetition;
//! - all this in each epoch, by the validators that the nodes' own chains name for it.
//!
//! The rules are restated here on purpose: nothing that keeps them is asked whether they hold.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use super::sets;
use crate::network::processes::{Network, Node, Said};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use syndic_consensus::agreement::Promise;
use syndic_storage::{RecoveredPromises, VoteJournal};
use syndic_types::certificate::Certificate;
use syndic_types::genesis::Genesis;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, Height, View};
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, Subject};

/// What one vote key has ever been seen to sign.
#[derive(Debug, Default)]
struct Signed {
    proposed: BTreeMap<(Epoch, View), Digest>,
    votes: BTreeMap<(Epoch, View), BTreeSet<Subject>>,
    attested: BTreeMap<Height, Attestation>,
    starts: u64,
}

/// What was read so far.
#[derive(Debug)]
pub struct Journals {
    genesis: Genesis,
    sets: BTreeMap<Epoch, ValidatorSet>,
    signed: BTreeMap<PublicKey, Signed>,
    compared: BTreeMap<Epoch, usize>,
    reads: usize,
}

/// What one journal has of one epoch now.
struct Read {
    epoch: Epoch,
    /// The place of its key among the validators, if it has one.
    validator: Option<ValidatorIndex>,
    votes: BTreeSet<(View, Subject)>,
    /// Below this view it may have forgotten votes.
    forgotten_below: View,
    certificates: Vec<Certificate>,
}

impl Journals {
    /// Nothing was read yet.
    ///
    /// # Panics
    /// The network has no genesis.
    pub fn new(network: &Network) -> Self {
        let text = std::fs::read_to_string(network.path("genesis.json")).unwrap();
        let genesis = syndic_client::genesis_file::parse(&text).unwrap();
        let set = syndic_consensus::election::genesis_set(&genesis).unwrap();
        let sets = BTreeMap::from([(set.epoch(), set)]);
        Self { genesis, sets, signed: BTreeMap::new(), compared: BTreeMap::new(), reads: 0 }
    }

    /// How long an epoch lasts; zero if one is all there is.
    pub const fn epoch_length(&self) -> Duration {
        Duration::from_millis(self.genesis.parameters.epoch_length)
    }

    /// Reads the journals of nodes that do not run. Gives the number of votes that were compared.
    ///
    /// # Panics
    /// One contradicts itself, another, or what was read before; or does not open.
    pub fn read(&mut self, nodes: &[Node]) -> usize {
        // To open a chain takes longer than all else here: each has its turn.
        if let Some(node) = nodes.get(self.reads % nodes.len().max(1)).filter(|_| !self.epoch_length().is_zero()) {
            self.learn_sets(node);
        }
        self.reads += 1;
        let all: Vec<Read> = nodes.iter().flat_map(|node| self.read_one(&node.code, &node.directory)).collect();
        for read in &all {
            read.certificates.iter().for_each(|certificate| check_signers(certificate, &all));
            *self.compared.entry(read.epoch).or_default() += read.votes.len();
        }
        all.iter().map(|read| read.votes.len()).sum()
    }

    /// How many votes were compared in each epoch, of those in which there were any.
    pub fn compared(&self) -> BTreeMap<Epoch, usize> {
        self.compared.iter().filter(|(_, votes)| **votes > 0).map(|(epoch, votes)| (*epoch, *votes)).collect()
    }

    fn learn_sets(&mut self, node: &Node) {
        for (epoch, set) in sets::of(&node.directory, &self.genesis) {
            let known = self.sets.entry(epoch).or_insert_with(|| set.clone());
            assert_eq!(*known, set, "{} has other validators in epoch {epoch}", node.code);
        }
    }

    fn read_one(&mut self, code: &str, directory: &Path) -> Vec<Read> {
        let copy = tempfile::tempdir().unwrap();
        let data = directory.join("data");
        let mut command = Command::new("cp");
        command.arg("-a").arg(data.join("journal")).arg(data.join("vote-journal.mark")).arg(copy.path());
        Said::of(&mut command).done();
        let opened = VoteJournal::open(copy.path(), self.genesis.chain());
        let (journal, content) = opened.unwrap_or_else(|error| panic!("{code}: {error}"));
        let (key, starts) = (journal.vote_key().public(), content.starts());
        let signed = self.signed.entry(key).or_default();
        // Opening counts a start, here in the copy only.
        assert!(starts > signed.starts, "{code} counts start {starts} after start {}", signed.starts);
        signed.starts = starts;
        // Of earlier epochs it has nothing any more.
        let (oldest, _) = journal.forgotten_below();
        let read = |(epoch, set): (&Epoch, &ValidatorSet)| {
            let recovered = journal.recall(set).unwrap_or_else(|error| panic!("{code}: {error}"));
            recovered.promises.iter().for_each(|promise| signed.take(code, *epoch, promise));
            Read::of(*epoch, set.index_of_key(key), recovered)
        };
        self.sets.range(oldest..).map(read).collect()
    }
}

/// Whoever signed a certificate has that vote in its own journal.
fn check_signers(certificate: &Certificate, all: &[Read]) {
    let Certificate { epoch, view, subject, signatures } = certificate;
    for signer in signatures.signers() {
        let own = all.iter().find(|read| read.epoch == *epoch && read.validator == Some(signer));
        let Some(own) = own.filter(|own| own.forgotten_below <= *view) else { continue };
        assert!(
            own.votes.contains(&(*view, *subject)),
            "{signer} sent {subject:?} in view {view} of epoch {epoch}, which its journal does not have"
        );
    }
}

impl Read {
    fn of(epoch: Epoch, validator: Option<ValidatorIndex>, recovered: RecoveredPromises) -> Self {
        let RecoveredPromises { promises, certificates, forgotten_below, .. } = recovered;
        let vote = |promise: &Promise| match promise {
            Promise::Vote(vote) => Some((vote.view, vote.subject)),
            _ => None,
        };
        let votes = promises.iter().filter_map(vote).collect();
        let certificates = certificates.into_iter().map(Verified::into_inner).collect();
        Self { epoch, validator, votes, forgotten_below, certificates }
    }
}

impl Signed {
    fn take(&mut self, code: &str, epoch: Epoch, promise: &Promise) {
        match promise {
            Promise::Proposal(proposal) => {
                let (view, digest) = (proposal.block.view, proposal.block.digest());
                let known = *self.proposed.entry((epoch, view)).or_insert(digest);
                assert_eq!(known, digest, "{code} proposed two blocks in view {view} of epoch {epoch}");
            }
            Promise::Vote(vote) => {
                let subjects = self.votes.entry((epoch, vote.view)).or_default();
                subjects.insert(vote.subject);
                check_view(code, vote.view, subjects);
            }
            Promise::Attestation(vote) => {
                let height = vote.attestation.height;
                let known = *self.attested.entry(height).or_insert(vote.attestation);
                assert_eq!(known, vote.attestation, "{code} attested height {height} twice");
            }
            Promise::Start(_) | Promise::StartRecord(_) => {}
        }
    }
}

fn check_view(code: &str, view: View, subjects: &BTreeSet<Subject>) {
    let count = |kind: fn(&Subject) -> bool| subjects.iter().filter(|subject| kind(subject)).count();
    let notarized = count(|subject| matches!(subject, Subject::Notarize(_)));
    let nullified = count(|subject| matches!(subject, Subject::Nullify));
    let finalized = count(|subject| matches!(subject, Subject::Finalize(_)));
    assert!(notarized <= 1 && finalized <= 1, "{code} contradicts itself in view {view}: {subjects:?}");
    assert!(finalized + nullified <= 1, "{code} contradicts itself in view {view}: {subjects:?}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn contradictions_in_a_view_are_found() {
        let block = |byte| Digest::from_bytes([byte; 32]);
        let is_refused = |subjects: &[Subject]| {
            let subjects: BTreeSet<Subject> = subjects.iter().copied().collect();
            std::panic::catch_unwind(|| check_view("AB", View::new(7), &subjects)).is_err()
        };
        let (notarize, other, finalize) =
            (Subject::Notarize(block(1)), Subject::Notarize(block(2)), Subject::Finalize(block(1)));
        assert!(!is_refused(&[notarize, finalize]));
        assert!(!is_refused(&[notarize, Subject::Nullify]));
        assert!(is_refused(&[notarize, other]));
        assert!(is_refused(&[finalize, Subject::Finalize(block(2))]));
        assert!(is_refused(&[finalize, Subject::Nullify]));
    }
}
