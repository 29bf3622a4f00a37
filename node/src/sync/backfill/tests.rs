//! A pruned chain backfills from an identical archive, through peers that may lie or lack history.

use super::recent::{Step, Work};
use super::witnesses::Witnessed;
use super::*;
use crate::sync::test_chain::{CREATED, World, account, key};
use syndic_consensus::election;
use syndic_consensus::turns::Turns;
use syndic_node_core::chain::disaster_recovery::Recoveries;
use syndic_types::block::Block;
use syndic_types::certificate::Finality;
use syndic_types::codec::{self, List, Version};
use syndic_types::hash::Digest;
use syndic_types::history::{self, Page, PastBlock};
use syndic_types::message::{Request, Response};
use syndic_types::numbers::Epoch;
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::signature::PublicKey;
use syndic_types::vote::Attestation;

/// Changes a response before it is sent.
type Forgery = fn(&mut Response);

const HONEST: Forgery = |_| {};

/// Peers that answer from chains; the first is named P0.
struct Peers<'a>(Vec<(&'a World, Forgery)>);

impl Link for Peers<'_> {
    fn peers(&self) -> Vec<(PublicKey, String)> {
        (0u8..).take(self.0.len()).map(|number| (key(number).public(), format!("P{number}"))).collect()
    }

    fn ask(&mut self, peer: &PublicKey, request: Request) -> Option<Response> {
        let (_, (world, forge)) = (0u8..).zip(&self.0).find(|(number, _)| key(*number).public() == *peer)?;
        let mut response = match request {
            Request::FinalBlocks { after } => {
                let (blocks, finality) = world.store.final_blocks_after(after, 3).unwrap();
                Response::FinalBlocks { blocks: List::try_from(blocks).unwrap(), finality }
            }
            Request::Batches(digests) => {
                let held = digests.iter().filter_map(|digest| world.batches.get(digest).unwrap());
                Response::Batches(List::try_from(held.map(|held| held.batch.clone()).collect::<Vec<_>>()).unwrap())
            }
            Request::Block(digest) => Response::Block(world.store.block_by_digest(&digest).unwrap()),
            Request::Attested { from } => Response::Attested(world.store.attested_from(from).unwrap()),
            Request::History(query) => crate::steps::serve::history::answer(&world.store, &query.unwrap()).unwrap(),
            probe if probe == history::PROBE => Response::History(None),
            other => panic!("unexpected request {other:?}"),
        };
        forge(&mut response);
        Some(response)
    }
}

fn archive() -> World {
    let mut world = World::new();
    world.blocks(14);
    world
}

/// Prunes up to block 8, and drops the batches, which pruning keeps for another hour.
fn pruned(mut world: World) -> World {
    world.prune();
    world.batches = BatchStore::open(&world.directory.path().join("empty"), world.genesis.chain()).unwrap();
    world
}

/// Runs a new job for at most so many steps; returns the last phase.
fn run(own: &World, peers: &[(&World, Forgery)], from: Timestamp, steps: usize) -> Result<Phase, String> {
    let (data, first) = (own.directory.path().join("data"), election::genesis_terms(&own.genesis).unwrap());
    let genesis = || Ok::<_, String>(own.genesis.clone());
    let node = Node { data: &data, store: &own.store, batches: &own.batches, first: &first, genesis: &genesis };
    let (mut job, mut phase) = (Job::new(node, Peers(peers.to_vec())), Phase::Off);
    for _ in 0..steps {
        phase = job.step(from).map_err(|error| error.to_string())?;
        if phase == Phase::Done {
            assert!(!node.directory().exists());
            break;
        }
    }
    Ok(phase)
}

fn origin(world: &World) -> Option<u64> {
    world.store.origin().unwrap().map(|origin| origin.height.get())
}

fn assert_same_history(own: &World, archive: &World) {
    let read = |world: &World, height: Height| {
        let (store, block) = (&world.store, world.store.block(height).unwrap().unwrap());
        let receipts = store.receipts(height).unwrap().unwrap();
        let places: Vec<_> = receipts.iter().map(|one| store.transaction_location(&one.transaction).unwrap()).collect();
        let batches: Vec<_> = block.batches.iter().map(|digest| world.batches.get(digest).unwrap()).collect();
        let terms = store.epoch(block.epoch).unwrap();
        (block, receipts, places, batches, terms, store.roots(height).unwrap(), store.attested(height).unwrap())
    };
    assert_eq!(origin(own), None);
    for height in (0..=8).map(Height::new) {
        assert_eq!(read(own, height), read(archive, height));
    }
    let history = |world: &World| world.store.history(&account(2), None, usize::MAX).unwrap();
    assert_eq!(history(own), history(archive));
}

#[test]
fn a_backfill_that_restarts_after_every_step_ends_with_the_history_of_the_archive() {
    let (archive, own) = (archive(), pruned(archive()));
    assert!((0..20).any(|_| run(&own, &[(&archive, HONEST)], Timestamp::ZERO, 1).unwrap() == Phase::Done));
    assert_same_history(&own, &archive);
}

#[test]
fn a_backfill_to_a_time_stores_nothing_older_and_an_earlier_target_starts_again() {
    let (archive, own) = (archive(), pruned(archive()));
    let peers = [(&archive, HONEST)];
    assert_eq!(run(&own, &peers, CREATED.saturating_add(6000), 20), Ok(Phase::Done));
    assert_eq!(origin(&own), Some(5));
    let has_batch = |height: u64| {
        let block = archive.store.block(Height::new(height)).unwrap().unwrap();
        own.batches.contains(block.batches.first().unwrap()).unwrap()
    };
    assert!(has_batch(6) && !has_batch(5));
    // The first blocks are executed without being staged.
    assert_eq!(run(&own, &peers, CREATED.saturating_add(3000), 1), Ok(Phase::Executing));
    assert_eq!(run(&own, &peers, Timestamp::ZERO, 20), Ok(Phase::Done));
    assert_same_history(&own, &archive);
}

fn change_blocks(response: &mut Response, change: fn(&mut Vec<Block>)) {
    if let Response::FinalBlocks { blocks, .. } = response {
        let mut changed = blocks.to_vec();
        change(&mut changed);
        *blocks = List::try_from(changed).unwrap();
    }
}

fn change_batch(response: &mut Response, change: fn(&mut syndic_types::batch::Batch)) {
    if let Response::Batches(batches) = response {
        let mut changed = batches.to_vec();
        changed.iter_mut().for_each(change);
        *batches = List::try_from(changed).unwrap();
    }
}

fn change_attestation(response: &mut Response, change: fn(&mut Attestation)) {
    if let Response::Attested(Some(certificate)) = response {
        change(&mut certificate.attestation);
    }
}

#[test]
fn each_forgery_is_refused_its_sender_named_and_another_peer_used() {
    let forgeries: [(Forgery, &str); 9] = [
        (|sent| change_blocks(sent, |blocks| blocks.reverse()), "does not follow block 0"),
        (|sent| change_blocks(sent, |blocks| blocks.first_mut().unwrap().batches = List::new()), "follow block 1"),
        (|sent| change_blocks(sent, |blocks| blocks.last_mut().unwrap().batches = List::new()), "is not for its block"),
        (
            |sent| {
                if let Response::FinalBlocks { finality: Some(Finality::Finalization(certificate)), .. } = sent {
                    certificate.view = certificate.view.saturating_add(1);
                }
            },
            "its certificate of block 3 is invalid",
        ),
        (|sent| change_batch(sent, |batch| batch.content.sequence += 1), "a batch that was not requested"),
        (|sent| change_batch(sent, |batch| *batch = batch.content.clone().sign(&key(99))), "the signature of AA"),
        (|sent| change_attestation(sent, |said| said.block = Digest::ZERO), "is not for block 1"),
        (
            |sent| change_attestation(sent, |said| said.receipts_root = Digest::ZERO),
            "attestation of block 1 is invalid",
        ),
        (|sent| *sent = Response::Snapshot(None), "it answered a different request"),
    ];
    let (archive, own) = (archive(), pruned(archive()));
    for (forgery, expected) in forgeries {
        // A new batch store, so that the batches are requested again.
        let own = pruned(self::archive());
        let error = run(&own, &[(&archive, forgery)], Timestamp::ZERO, 20).unwrap_err();
        assert!(error.contains("P0 is excluded") && error.contains(expected), "{expected}: {error}");
        assert_eq!(origin(&own), Some(8));
    }
    let mut peers: Vec<_> = forgeries.iter().map(|(forgery, _)| (&archive, *forgery)).collect();
    peers.push((&archive, HONEST));
    assert_eq!(run(&own, &peers, Timestamp::ZERO, 20), Ok(Phase::Done));
    assert_same_history(&own, &archive);
}

#[test]
fn a_pruned_peer_is_named_and_skipped() {
    let (archive, other, own) = (archive(), pruned(archive()), pruned(archive()));
    let error = run(&own, &[(&other, HONEST)], Timestamp::ZERO, 20).unwrap_err();
    assert!(error.contains("cannot fetch block 1: P0 does not have it (pruned or state-synced)"), "{error}");
    assert_eq!(run(&own, &[(&other, HONEST), (&archive, HONEST)], Timestamp::ZERO, 20), Ok(Phase::Done));
}

#[test]
fn a_result_that_a_quorum_contradicts_adds_nothing() {
    let (archive, own) = (archive(), pruned(archive()));
    let attested = archive.store.attested(Height::new(2)).unwrap().unwrap().attestation;
    let set = archive.store.epoch(Epoch::ZERO).unwrap().unwrap().set().unwrap();
    archive.attest(Attestation { receipts_root: Digest::ZERO, ..attested }, &set);
    let error = run(&own, &[(&archive, HONEST)], Timestamp::ZERO, 20).unwrap_err();
    assert!(error.contains("executing block 2 gives a different result"), "{error}");
    assert_eq!(origin(&own), Some(8));
}

/// As former validators could forge it with their old keys.
#[test]
fn a_certified_chain_that_does_not_lead_to_the_own_one_adds_nothing() {
    let (mut other, own) = (World::new(), pruned(archive()));
    other.fork = 100;
    other.blocks(14);
    let error = run(&own, &[(&other, HONEST)], Timestamp::ZERO, 20).unwrap_err();
    assert!(error.contains("the blocks from the peers (P0) do not lead to this node's block 8"), "{error}");
    assert_eq!((origin(&own), own.store.block(Height::new(7)).unwrap()), (Some(8), None));
}

/// A chain that continues by a recovery after block 2, which has no certificate.
fn recovered() -> World {
    let mut world = World::new();
    world.block();
    world.knows_vote_keys = false;
    world.block();
    world.knows_vote_keys = true;
    let (head, data) = (world.store.head(), world.directory.path().join("data"));
    let founders = world.genesis.institutions.iter();
    let validators: Vec<_> = founders.filter_map(|founder| Some((founder.code, founder.candidate?))).collect();
    let content = Recovery {
        version: Version,
        chain: world.genesis.chain(),
        number: 1,
        made: head.timestamp,
        height: head.height,
        block: head.block,
        block_epoch: head.epoch,
        validators: List::try_from(validators).unwrap(),
    };
    let signatures = (10..14).map(key).map(|key| (key.public(), key.sign_digest(&content.digest()))).collect();
    Recoveries::keep(&data, &SignedRecovery { content, signatures }).unwrap();
    world.epoch = Recoveries::read(&data, world.genesis.chain()).unwrap().in_force(&world.store).unwrap().unwrap();
    world.turns = Turns::new(&world.epoch.set);
    world.blocks(18);
    world
}

#[test]
fn a_backfill_crosses_a_disaster_recovery() {
    let (archive, mut own) = (recovered(), recovered());
    own.store.prune(&own.batches, 1000, || true).unwrap();
    assert!(origin(&own) > Some(8));
    own.batches = BatchStore::open(&own.directory.path().join("empty"), own.genesis.chain()).unwrap();
    assert_eq!(run(&own, &[(&archive, HONEST)], Timestamp::ZERO, 40), Ok(Phase::Done));
    assert_same_history(&own, &archive);
}

#[test]
fn keep_limits_the_target_only_where_it_would_prune() {
    let at = Timestamp::new;
    let times = (at(10_000), at(100_000));
    assert_eq!(start_of(at(0), 0, times), (at(0), false));
    assert_eq!(start_of(at(0), 95, times), (at(0), false));
    assert_eq!(start_of(at(0), 30, times), (at(70_000), true));
    assert_eq!(start_of(at(80_000), 30, times), (at(80_000), false));
}

#[test]
fn a_replica_fetches_the_certificates_that_it_missed_and_takes_no_false_one() {
    let (archive, mut own) = (archive(), World::new());
    own.knows_vote_keys = false;
    own.blocks(6);
    let held = || (1..=6).filter(|height| own.store.attested(Height::new(*height)).unwrap().is_some()).count();
    let step = |peers: &[(&World, Forgery)], patience: Duration| {
        let mut cursor = certificates::Cursor { next: Height::ZERO, lacking_since: None };
        cursor.step(&own.store, &mut Peers(peers.to_vec()), Height::new(7), patience, || false).unwrap();
        cursor.next.get()
    };
    let forged: Forgery = |response| {
        if let Response::Attested(Some(certificate)) = response {
            certificate.attestation.next_terms = Some(Digest::ZERO);
        }
    };
    assert_eq!((step(&[], Duration::ZERO), held()), (1, 0), "without an answer it waits");
    assert_eq!((step(&[(&archive, forged)], Duration::MAX), held()), (1, 0));
    assert_eq!((step(&[(&archive, forged)], Duration::ZERO), held()), (7, 0), "it gives up what nobody has");
    assert_eq!((step(&[(&archive, forged), (&archive, HONEST)], Duration::MAX), held()), (7, 6));
}

/// Fetches lost batches and the history of the last milliseconds in at most so many steps; returns the last outcome.
fn fetch_recent(own: &World, peer: (&World, Forgery), window: u64, steps: usize) -> Result<Step, String> {
    copy_from(own, &[peer], true, window, steps)
}

/// The same from own machines, or else from members of which two have more than a third of the weight.
fn copy_from(
    own: &World,
    peers: &[(&World, Forgery)],
    are_own: bool,
    window: u64,
    steps: usize,
) -> Result<Step, String> {
    let (data, first) = (own.directory.path().join("data"), election::genesis_terms(&own.genesis).unwrap());
    let genesis = || Err::<Genesis, _>("a copy executes nothing".to_owned());
    let node = Node { data: &data, store: &own.store, batches: &own.batches, first: &first, genesis: &genesis };
    let (is_own, suffice) = (|_: &PublicKey| are_own, |keys: &[PublicKey]| keys.len() > 1);
    let sources = Witnessed {
        link: Peers(peers.to_vec()),
        is_own: &is_own,
        asks_members: !are_own,
        suffice: &suffice,
        misses: Default::default(),
    };
    let mut work = Work::new(node, Peers(peers.to_vec()), sources);
    (0..steps).try_fold(Step::Waiting, |_, _| work.step(Some(window))).map_err(|error| error.to_string())
}

#[test]
fn the_batches_of_a_block_are_checked_once_for_each_store_of_batches() {
    let mut own = archive();
    assert_eq!(fetch_recent(&own, (&own, HONEST), 0, 1), Ok(Step::Complete));
    let note = std::fs::read(own.directory.path().join("data/batches/checked")).unwrap();
    // Only a store that lacks the batches shows which blocks are looked at.
    let empty = own.directory.path().join("empty");
    own.batches = BatchStore::open(&empty, own.genesis.chain()).unwrap();
    std::fs::write(empty.join("batches/checked"), note).unwrap();
    own.blocks(2);
    let missing = || own.store.check_batches(&own.batches, own.store.head().height).unwrap().1;
    assert_eq!(missing(), []);
    std::fs::remove_file(empty.join("batches/checked")).unwrap();
    assert_ne!(missing(), []);
}

#[test]
fn an_interrupted_copy_claims_nothing_and_ends_with_the_history_of_the_archive() {
    let (archive, own) = (archive(), pruned(archive()));
    fetch_recent(&own, (&archive, HONEST), u64::MAX, 3).unwrap();
    assert!(origin(&own) == Some(8) && own.store.has_receipts(Height::new(1)).unwrap());
    assert_eq!(fetch_recent(&own, (&archive, HONEST), u64::MAX, 9), Ok(Step::Complete));
    assert_same_history(&own, &archive);
}

/// Changes an answer of one kind.
fn change<T: codec::Decode<()> + codec::Encode>(response: &mut Response, how: impl Fn(&mut T)) {
    if let Response::History(Some(bytes)) = response
        && let Ok(mut answer) = codec::decode::<T>(bytes, bytes.len())
    {
        how(&mut answer);
        *response = history::response(Some(answer));
    }
}

#[test]
fn another_members_history_counts_only_as_far_as_a_second_one_confirms_it() {
    let hides_bookings: Forgery = |response| {
        change(response, |page: &mut history::IndexPage| {
            let others = page.entries.iter().filter(|((holder, _), _)| *holder != account(2));
            page.entries = List::try_from(Vec::from_iter(others.cloned())).unwrap();
        });
    };
    let forges_roots: Forgery = |response| {
        change(response, |page: &mut Page<PastBlock>| {
            let forged =
                |past: &PastBlock| PastBlock { roots: (Digest::ZERO, past.roots.1), attested: None, ..past.clone() };
            *page = List::try_from(Vec::from_iter(page.iter().map(forged))).unwrap();
        });
    };
    let forges_terms: Forgery =
        |response| change(response, |start: &mut history::Start| start.terms.parameters.idle_interval += 1);
    let archive = archive();
    let own = pruned(self::archive());
    assert_eq!(copy_from(&own, &[(&archive, HONEST)], false, u64::MAX, 9), Ok(Step::Denied));
    for forgery in [hides_bookings, forges_roots, forges_terms] {
        let own = pruned(self::archive());
        assert_ne!(copy_from(&own, &[(&archive, forgery), (&archive, HONEST)], false, u64::MAX, 9), Ok(Step::Complete));
        assert_eq!(origin(&own), Some(8));
        let peers = [(&archive, forgery), (&archive, HONEST), (&archive, HONEST)];
        assert_eq!(copy_from(&own, &peers, false, u64::MAX, 9), Ok(Step::Complete));
        assert_same_history(&own, &archive);
    }
}

#[test]
fn members_whose_pages_end_at_different_places_confirm_each_other() {
    let one_entry: Forgery = |response| {
        change(response, |page: &mut history::IndexPage| {
            page.next = page.entries.get(1).map(|(key, _)| *key).or(page.next);
            page.entries = List::try_from(Vec::from_iter(page.entries.first().cloned())).unwrap();
        });
    };
    let one_block: Forgery = |response| {
        change(response, |page: &mut Page<PastBlock>| {
            *page = List::try_from(Vec::from_iter(page.first().cloned())).unwrap()
        });
    };
    let (archive, own) = (archive(), pruned(archive()));
    assert_eq!(
        copy_from(&own, &[(&archive, one_entry), (&archive, one_block)], false, u64::MAX, 99),
        Ok(Step::Complete)
    );
    assert_same_history(&own, &archive);
}

#[test]
fn a_copy_ends_with_its_period_or_with_the_history_of_a_pruned_source() {
    let (source, own) = (archive(), pruned(archive()));
    assert_eq!((fetch_recent(&own, (&source, HONEST), 8000, 9), origin(&own)), (Ok(Step::Complete), Some(4)));
    source.store.prune(&source.batches, 9500, || true).unwrap();
    let own = pruned(archive());
    assert_eq!((fetch_recent(&own, (&source, HONEST), u64::MAX, 9), origin(&own)), (Ok(Step::Denied), Some(4)));
    let bookings = |world: &World| world.store.history_from(&account(2), Height::new(5), usize::MAX).unwrap();
    assert_eq!(bookings(&own), bookings(&source));
}

#[test]
fn an_older_release_supplies_lost_batches_and_gets_no_request_for_history() {
    let older: Forgery = |response| {
        if let Response::History(answer) = response {
            assert!(answer.is_none(), "it would ban the sender");
            *response = Response::SnapshotParts(List::new());
        }
    };
    let (archive, own) = (archive(), pruned(archive()));
    let start = || own.store.history_start().unwrap().unwrap().height.get();
    assert!(fetch_recent(&own, (&own, HONEST), u64::MAX, 9).unwrap_err().contains("cannot fetch batch"));
    assert_eq!(start(), 14);
    assert_eq!((fetch_recent(&own, (&archive, older), u64::MAX, 9), start()), (Ok(Step::Denied), 8));
}

fn change_past(response: &mut Response, change: fn(&mut PastBlock)) {
    let Response::History(Some(bytes)) = &*response else { return };
    let Ok(page) = codec::decode::<Page<PastBlock>>(bytes, bytes.len()) else { return };
    let mut blocks = page.into_vec();
    change(blocks.last_mut().unwrap());
    *response = history::response(Page::try_from(blocks).ok());
}

#[test]
fn a_copy_refuses_altered_blocks_and_asks_for_receipts_that_did_not_fit() {
    let forgeries: [(Forgery, &str); 3] = [
        (|sent| change_past(sent, |past| past.block.batches = List::new()), "P0 is excluded"),
        (|sent| change_past(sent, |past| past.roots.1 = Digest::ZERO), "the result of block 1"),
        (
            |sent| change_past(sent, |past| (past.receipts, past.receipt_count) = (List::new(), 0)),
            "receipts of block 1",
        ),
    ];
    let (archive, own) = (archive(), pruned(archive()));
    for (forgery, expected) in forgeries {
        let error = fetch_recent(&own, (&archive, forgery), u64::MAX, 9).unwrap_err();
        assert!(error.contains(expected) && origin(&own) == Some(8), "{error}");
    }
    let cut: Forgery = |sent| change_past(sent, |past| past.receipts = List::new());
    assert_eq!(fetch_recent(&own, (&archive, cut), u64::MAX, 9), Ok(Step::Complete));
    assert_same_history(&own, &archive);
}
