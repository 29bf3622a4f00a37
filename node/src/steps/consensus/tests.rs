//! Tests of the host across epoch changes and restarts, with a real vote journal and a real chain store.

use super::*;
use syndic_consensus::agreement::Recovered;
use syndic_node_core::testing::{TestNode, vote_keys};
use syndic_storage::next_journal_directory;
use syndic_types::block::Block;
use syndic_types::certificate::Certificate;
use syndic_types::codec::{List, Version};
use syndic_types::numbers::{Epoch, Height};
use syndic_types::signature::SecretKey;
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote, Vote};

/// The first validator's host, started with an optional attestation certificate, and its executor's queue.
fn host(world: &TestNode, attested: Option<Verified<AttestationCertificate>>) -> (Host, Receiver<ForChain>) {
    let (shared, vote_key) = (&world.shared, vote_keys().remove(0));
    VoteJournal::create(&shared.data, &vote_key).unwrap();
    let (journal, _) = VoteJournal::open(&shared.data, shared.chain).unwrap();
    let ((executor, given), (stopper, _)) = (std::sync::mpsc::channel(), Supervisor::new(shared.board.clone()));
    let wiring = Wiring {
        next_key: Arc::new(NextKey::new(shared.data.clone(), shared.chain)),
        executor,
        fetcher: mpsc::channel(1).0,
        open: Arc::default(),
        alarm: Alarm::new(stopper.clone()).0,
        stopper,
    };
    let recovered = Recovered { attested, ..Recovered::genesis(shared.chain, shared.genesis.created) };
    let voter = Voter::new(Some(vote_key), (1, [0; 16]), Epoch::ZERO);
    (Host::start(shared, wiring, (voter, Some(journal)), recovered).0, given)
}

/// The second epoch, in which the first validator has this key, and the certificate that ends the first one.
fn next(world: &TestNode, vote_key: &SecretKey) -> (EpochInForce, Verified<AttestationCertificate>) {
    let first = world.shared.epoch();
    let (mut terms, mut validators) = (first.terms.clone(), first.set.validators().to_vec());
    validators[0].vote_key = vote_key.public();
    (terms.validators.epoch, terms.validators.validators) = (Epoch::new(1), List::try_from(validators).unwrap());
    let attestation = Attestation {
        version: Version,
        chain: world.shared.chain,
        epoch: Epoch::ZERO,
        height: Height::ZERO,
        block: Digest::ZERO,
        state_root: Digest::ZERO,
        receipts_root: Digest::ZERO,
        next_terms: Some(terms.digest()),
    };
    let sign = |(index, key)| AttestationVote::sign(attestation, index, &first.set, &key);
    let votes: Vec<_> = first.set.indices().zip(vote_keys()).map(sign).collect();
    (EpochInForce::of(terms).unwrap(), AttestationCertificate::collect(&first.set, &votes).unwrap())
}

fn enter(host: &mut Host, next: EpochInForce) {
    host.coming.elected = Some(next);
    host.enter_next().unwrap();
    assert_eq!(host.epochs.present().terms.epoch(), Epoch::new(1));
}

/// A validator stops voting after executing the last block, even across a restart, and may hold the only proof that the
/// block is final.
#[tokio::test]
async fn the_finalization_of_a_closing_block_is_durable_before_the_last_block_is_executed() {
    let world = TestNode::new().await;
    let ((mut host, given), epoch) = (host(&world, None), world.shared.epoch());
    let sign = |(index, key)| Vote::sign(View::new(2), Subject::Finalize(Digest::ZERO), index, &epoch.set, &key);
    let votes: Vec<_> = epoch.set.indices().zip(vote_keys()).map(sign).collect();
    let finalization = Certificate::collect(&epoch.set, &votes).unwrap();
    let block =
        Block { view: View::new(1), height: Height::new(1), ..Block::genesis(epoch.set.chain(), epoch.terms.ends) };
    host.obey(vec![Output::KeepCertificate(finalization.clone()), Output::Finalized { block, finalization: None }])
        .unwrap();
    assert!(matches!(given.try_recv(), Ok(ForChain::Block(_))));
    assert_eq!(host.journal.unwrap().recall(&epoch.set).unwrap().certificates, [finalization]);
}

/// Models a power failure that lost the end of the previous epoch from the chain store.
#[tokio::test]
async fn who_enters_an_epoch_again_gives_others_the_blocks_that_it_voted_for() {
    let world = TestNode::new().await;
    let (next, end) = next(&world, &vote_keys()[0]);
    let (mut host, _given) = host(&world, None);
    let first = Block::genesis(world.shared.chain, clock::now());
    let block = Block { epoch: Epoch::new(1), view: View::new(1), height: Height::new(1), ..first };
    host.write(vec![JournalRecord::Block(block.clone())]).unwrap();
    host.obey(vec![Output::NewAttested(end)]).unwrap();
    enter(&mut host, next);
    assert_eq!(host.open.lock().unwrap().get(&block.digest()), Some(&block));
}

/// The node does not attest a height that already has a certificate, and it may hold the only copy of this one.
#[tokio::test]
async fn who_starts_with_the_epoch_certificate_goes_on_once_it_has_executed_the_last_block() {
    let world = TestNode::new().await;
    let (next, end) = next(&world, &vote_keys()[0]);
    enter(&mut host(&world, Some(end)).0, next);
}

/// Otherwise the node could restart in the previous epoch, where its old vote key may be needed.
#[tokio::test]
async fn the_chain_has_the_epoch_certificate_before_the_old_vote_key_is_erased() {
    let (world, vote_key) = (TestNode::new().await, SecretKey::from_seed(&[77; 32]));
    let (next, end) = next(&world, &vote_key);
    let (mut host, _not_executed) = host(&world, None);
    let directory = next_journal_directory(&world.shared.data);
    std::fs::create_dir_all(&directory).unwrap();
    VoteJournal::create(&directory, &vote_key).unwrap();
    host.obey(vec![Output::NewAttested(end.clone())]).unwrap();
    enter(&mut host, next);
    assert_eq!(host.journal.unwrap().vote_key().public(), vote_key.public());
    assert_eq!(world.shared.store.newest_attested().unwrap(), Some(end.into_inner()));
}
