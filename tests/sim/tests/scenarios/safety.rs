//! What went wrong with agreement safety in systems like ours, tried on the agreement core: the cases that concern one
//! epoch, by the number of the case in `docs/internals/field-cases.md`; and schedules of the simulation.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use syndic_consensus::agreement::{Input, Output, Promise, Recovered, StopReason, Timer, To, VotingState};
use syndic_sim::simulation::byzantine::Kind;
use syndic_sim::simulation::disk::Disk;
use syndic_sim::simulation::members::{self, BEGIN, PARAMETERS};
use syndic_sim::simulation::plan::{Imaged, Plan};
use syndic_sim::simulation::random::Random;
use syndic_sim::simulation::run::{reaches, run, runs};
use syndic_sim::simulation::stage::{Stage, genesis};
use syndic_sim::simulation::world::World;
use syndic_types::block::Proposal;
use syndic_types::codec::{List, Version};
use syndic_types::evidence::Evidence;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Height, View};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::{Attestation, AttestationVote, Start, Subject, Vote};

fn world(plan: &Plan) -> World {
    World::new(plan.clone(), Random::new(1))
}

/// Case 1: exactly a quorum has said something in view 1 that nobody heard; all crash.
fn a_quorum_crashes_after(subject: Subject) {
    let mut world = world(&Plan { absent: vec![3], ..Plan::calm(4) });
    let awaited = subject;
    world.filter = Some(Box::new(move |_, _, input| match input {
        // What comes before the awaited vote passes.
        Input::Vote(vote) => matches!((&awaited, &vote.subject), (Subject::Finalize(_), Subject::Notarize(_))),
        Input::Proposal(_) => !matches!(awaited, Subject::Nullify),
        Input::Certificate(_) => matches!(awaited, Subject::Finalize(_)),
        _ => true,
    }));
    let quorum_said = |world: &World| (0..3).all(|node| world.checkers.promises.has_said(node, 1, &subject));
    world.run_until(20_000, quorum_said).unwrap();
    assert!(quorum_said(&world), "the votes were never promised");
    for node in 0..3 {
        world.crash(node, Some(0));
    }
    world.filter = None;
    for node in 0..3 {
        world.boot(node);
    }
    let two_timeouts = 2 * PARAMETERS.leader_timeout;
    let view = |world: &World, node: usize| world.nodes[node].core.as_ref().unwrap().view().get();
    world.run_until(world.now + two_timeouts, |world| (0..3).all(|node| view(world, node) > 1)).unwrap();
    assert!((0..3).all(|node| view(&world, node) > 1), "view 1 did not end");
    reaches(&mut world, 3, 10_000, &[0, 1, 2]);
}

#[test]
fn case_1_a_quorum_that_crashed_after_nullifying_counts_its_own_votes_again() {
    a_quorum_crashes_after(Subject::Nullify);
}

#[test]
fn case_1_a_quorum_that_crashed_after_notarizing_counts_its_own_votes_again() {
    a_quorum_crashes_after(Subject::Notarize(Digest::ZERO));
}

#[test]
fn case_1_a_quorum_that_crashed_after_finalizing_counts_its_own_votes_again() {
    a_quorum_crashes_after(Subject::Finalize(Digest::ZERO));
}

/// A block that was notarized and passed over gets no vote later on, when the votes of views below the final one are sent again.
#[test]
fn case_3_a_block_that_was_passed_over_gets_no_vote_to_finalize() {
    let mut stage = Stage::voting(0);
    let first = stage.block(1, &genesis());
    let passed = stage.block(2, &first);
    let third = stage.block(3, &first);
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(first.digest()))));
    stage.step(Input::Certificate(stage.certificate(2, Subject::Nullify)));
    stage.step(Input::Certificate(stage.certificate(2, Subject::Notarize(passed.digest()))));
    stage.wait(10_000);
    stage.step(Input::Certificate(stage.certificate(3, Subject::Finalize(third.digest()))));
    stage.step(Input::Block(third.clone()));
    let outputs = stage.step(Input::Block(first.clone()));
    let is_final = |output: &Output| matches!(output, Output::Finalized { .. });
    assert_eq!(outputs.iter().filter(|output| is_final(output)).count(), 2, "{outputs:?}");
    stage.step(Input::Block(passed));
    stage.wait(30_000);
    assert_eq!(stage.votes(2), []);
    assert_eq!(stage.core.last_final().1, third.digest());
}

/// A journal may hold a notarization and a nullification of one view, in any order, and end after any record.
#[test]
fn case_5_both_certificates_of_a_view_in_the_journal_in_any_order_and_cut_anywhere() {
    let sample = Stage::voting(0);
    let block = sample.block(1, &genesis());
    let digest = block.digest();
    let both = [sample.certificate(1, Subject::Notarize(digest)), sample.certificate(1, Subject::Nullify)];
    let histories: [&[Subject]; 4] = [
        &[Subject::Notarize(digest), Subject::Nullify],
        &[Subject::Nullify],
        &[Subject::Notarize(digest), Subject::Finalize(digest)],
        &[Subject::Notarize(digest)],
    ];
    for own in histories {
        for (promises, certificates, reverse) in (0..=own.len())
            .flat_map(|promises| (0..=2).flat_map(move |kept| [(promises, kept, false), (promises, kept, true)]))
        {
            let mut recovered = Recovered::genesis(members::chain(), BEGIN);
            let votes = own.iter().take(promises).map(|subject| Promise::Vote(sample.vote(0, 1, *subject)));
            recovered.promises = votes.collect();
            recovered.blocks = vec![block.clone()];
            let mut kept = both.to_vec();
            if reverse {
                kept.reverse();
            }
            kept.truncate(certificates);
            recovered.certificates = kept;
            let mut stage = Stage::start(0, 2, recovered);
            stage.confirm();
            assert_eq!(stage.core.view().get(), if certificates == 0 { 1 } else { 2 });
            stage.wait(30_000);
            let said: Vec<Subject> = own.iter().take(promises).copied().chain(stage.votes(1)).collect();
            let finalized = said.iter().any(|subject| matches!(subject, Subject::Finalize(_)));
            assert!(!(finalized && said.contains(&Subject::Nullify)), "{said:?}");
            let notarized = said.iter().filter(|subject| matches!(subject, Subject::Notarize(_))).count();
            assert!(notarized <= 1, "{said:?}");
        }
    }
}

/// A proposal whose signature was forged, or whose content was changed, is refused whether or not the genuine one was
/// verified before; one that is validly signed by somebody who does not lead the view moves nobody.
#[test]
fn case_7_a_proposal_counts_only_with_its_leaders_signature_over_just_these_bytes() {
    let leader = Stage::voting(0).leader(1).0;
    let mut stage = Stage::voting((leader + 1) % 4);
    let hostile = (leader + 2) % 4;
    let block = stage.block(1, &genesis());
    let genuine = stage.proposal(block.clone()).into_inner();
    assert!(genuine.clone().verify(&stage.set).is_ok());
    let key = &members::keys()[usize::from(hostile)].0;
    let by_other = Proposal::sign(block, None, ValidatorIndex(hostile), &stage.set, key).into_inner();
    let forged = Proposal { signature: by_other.signature, ..genuine.clone() };
    assert!(forged.verify(&stage.set).is_err(), "another key signed it");
    let mut changed = genuine.clone();
    changed.block.batches = List::try_from(vec![Stage::other()]).unwrap();
    assert!(changed.verify(&stage.set).is_err(), "its batches are not those that were signed");
    let outputs = stage.step(Input::Proposal(by_other.verify(&stage.set).unwrap()));
    assert_eq!((outputs, stage.votes(1)), (vec![], vec![]));
    // The genuine one is not blamed for the others.
    let outputs = stage.step(Input::Proposal(genuine.verify(&stage.set).unwrap()));
    assert!(!outputs.iter().any(|output| matches!(output, Output::Evidence(_))), "{outputs:?}");
    assert_eq!(stage.votes(1).len(), 1);
}

/// The same vote again, once or a thousand times, makes no quorum and breaks none.
#[test]
fn case_11_repeated_votes_change_nothing() {
    let mut stage = Stage::voting(0);
    stage.wait(10);
    let vote = stage.vote(3, 1, Subject::Nullify);
    stage.step(Input::Vote(vote.clone()));
    for _ in 0..1000 {
        assert_eq!(stage.step(Input::Vote(vote.clone())), []);
    }
    stage.step(Input::Vote(stage.vote(2, 1, Subject::Nullify)));
    assert_eq!(stage.core.view().get(), 1, "two of four are no quorum, however often they say it");
    stage.step(Input::Vote(stage.vote(1, 1, Subject::Nullify)));
    assert_eq!(stage.core.view().get(), 2);
    runs(&Plan { duplicate_permille: 1000, faults_until: 3_000, ..Plan::calm(4) });
}

/// A machine is restored from an older backup: its key has signed since what it does not know.
#[test]
fn case_13_a_disk_that_was_rolled_back_never_votes() {
    let mut world = world(&Plan::calm(4));
    reaches(&mut world, 5, 10_000, &[0, 1, 2, 3]);
    let old = world.image(1);
    world.crash(1, None);
    world.boot(1);
    reaches(&mut world, 20, 20_000, &[0, 1, 2, 3]);
    world.crash(1, None);
    // The image is of the first start: it counts to 2 again, with other random bytes.
    world.may_stop = true;
    let before = world.checkers.promises.newest_view(1);
    world.start_from(1, old);
    reaches(&mut world, 30, 20_000, &[0, 2, 3]);
    let state = world.nodes[1].core.as_ref().unwrap().voting_state();
    assert!(matches!(state, VotingState::Stopped { reason: StopReason::NewerStart { .. } }), "{state:?}");
    assert_eq!(world.checkers.promises.newest_view(1), before, "it voted");
    // However often it starts: its counter passes the one that stopped it, the stop stays.
    for height in 31..36 {
        world.crash(1, None);
        world.boot(1);
        reaches(&mut world, height, 20_000, &[0, 2, 3]);
        let state = world.nodes[1].core.as_ref().unwrap().voting_state();
        assert!(matches!(state, VotingState::Stopped { reason: StopReason::NewerStart { .. } }), "{state:?}");
    }
    assert_eq!(world.checkers.promises.newest_view(1), before, "it voted");
    assert_eq!(world.totals.evidence, 0);
}

/// The image is of the same run, so that its start counts on as if nothing had been lost.
#[test]
fn case_13_an_image_of_the_same_run_signs_nothing_that_contradicts_the_votes_after_it() {
    let mut stopped = 0;
    for seed in 0..200 {
        let plan = Plan { batch_every: 25, delay_max: 30, ..Plan::calm(4) };
        let mut world = World::new(plan, Random::new(seed));
        reaches(&mut world, 5, 10_000, &[0, 1, 2, 3]);
        let image = world.image(1);
        // The image is restored moments later, and counts on as if nothing had been lost.
        world.run_until(world.now + 20 + 3 * seed, |_| false).unwrap();
        world.crash(1, None);
        world.may_stop = true;
        world.start_from(1, image);
        let target = world.nodes[0].core.as_ref().unwrap().last_final().0.get() + 20;
        reaches(&mut world, target, 30_000, &[0, 2, 3]);
        assert_eq!(world.totals.evidence, 0, "seed {seed}");
        let state = world.nodes[1].core.as_ref().unwrap().voting_state();
        stopped += u32::from(matches!(state, VotingState::Stopped { .. }));
    }
    assert!(stopped > 0, "no image was restored while its key's votes were open");
}

/// Only the newest start of a validator is recorded: an older one is answered with it, however much later it comes.
#[test]
fn case_13_an_older_start_is_not_recorded_and_is_shown_the_newer_one() {
    let mut stage = Stage::voting(0);
    let start = |counter: u64, stage: &Stage| {
        Start::sign(counter, [2; 16], ValidatorIndex(1), &stage.set, &members::keys()[1].0)
    };
    let records = |outputs: &[Output]| {
        outputs.iter().any(|output| matches!(output, Output::Promise(Promise::StartRecord(_)) | Output::KeepStart(_)))
    };
    let newer = start(5, &stage);
    assert!(records(&stage.step(Input::Start(newer.clone()))));
    stage.wait(5_000);
    let outputs = stage.step(Input::Start(start(3, &stage)));
    assert!(!records(&outputs), "{outputs:?}");
    assert!(outputs.contains(&Output::Send(To::One(ValidatorIndex(1)), Message::Start(*newer))), "{outputs:?}");
}

/// Found by seed 12584628609948489112: others were the quorum that recorded a start from an older disk, and the one that knew what
/// that disk lacked kept silent, for it had recorded another start of the validator a moment before.
#[test]
fn case_13_what_only_one_knows_of_a_starting_validator_is_shown_though_its_record_waits() {
    let mut stage = Stage::voting(0);
    let start = |counter: u64, stage: &Stage| {
        Start::sign(counter, [2; 16], ValidatorIndex(1), &stage.set, &members::keys()[1].0)
    };
    stage.step(Input::Start(start(1, &stage)));
    let vote = stage.vote(1, 1, Subject::Nullify);
    stage.step(Input::Vote(vote.clone()));
    let outputs = stage.step(Input::Start(start(2, &stage)));
    let is_record = |output: &Output| matches!(output, Output::Promise(Promise::StartRecord(_)));
    assert!(!outputs.iter().any(is_record), "{outputs:?}");
    assert!(outputs.contains(&Output::Send(To::One(ValidatorIndex(1)), Message::Vote(*vote))), "{outputs:?}");
}

/// The data is gone and the key is not: nothing says what it has signed.
#[test]
fn case_13_a_validator_without_its_data_never_votes() {
    let mut world = world(&Plan::calm(4));
    reaches(&mut world, 5, 10_000, &[0, 1, 2, 3]);
    world.crash(1, None);
    world.nodes[1].disk = Disk::new(genesis(), world.nodes[1].disk.terms[0].clone());
    world.nodes[1].held.clear();
    let empty = world.image(1);
    world.may_stop = true;
    let before = world.checkers.promises.newest_view(1);
    world.start_from(1, empty);
    reaches(&mut world, 30, 30_000, &[0, 1, 2, 3]);
    let state = world.nodes[1].core.as_ref().unwrap().voting_state();
    assert!(matches!(state, VotingState::Stopped { .. }), "it follows and does not vote: {state:?}");
    assert_eq!(world.checkers.promises.newest_view(1), before, "it voted");
}

/// The data folder is copied and a second process runs with the same key.
#[test]
fn case_13_of_a_validator_and_its_copy_one_stops_and_neither_contradicts_the_other() {
    for at in (1_100..1_500).step_by(20) {
        let imaged = Imaged { node: 1, at, restored_after: 100, is_beside: true };
        let plan = Plan { imaged: Some(imaged), faults_until: 3_000, ..Plan::calm(4) };
        let world = runs(&plan);
        let votes = |node: usize| {
            let core = world.nodes[node].core.as_ref().unwrap();
            core.voting_state() == VotingState::Voting
        };
        assert!(!(votes(1) && votes(4)), "both vote at the end, copied at {at}");
        assert_eq!(world.totals.evidence, 0, "copied at {at}");
    }
}

/// The guard against contradictions must not keep a validator from views in which it has signed nothing.
#[test]
fn case_15_after_each_of_many_kills_a_validator_votes_in_the_next_view_and_never_contradicts_itself() {
    let mut world = world(&Plan { batch_every: 25, ..Plan::calm(4) });
    reaches(&mut world, 3, 10_000, &[0, 1, 2, 3]);
    let mut random = Random::new(15);
    for _ in 0..100 {
        let node = random.between(0, 3) as usize;
        let down = random.between(1, 40);
        world.crash(node, Some(0));
        world.run_until(world.now + down, |_| false).unwrap();
        world.boot(node);
        let newest = world.checkers.promises.newest_view(node);
        let may_vote = |world: &World| world.nodes[node].core.as_ref().unwrap().voting_state() == VotingState::Voting;
        world.run_until(world.now + 6_000, may_vote).unwrap();
        let view = world.nodes.iter().map(|node| node.core.as_ref().unwrap().view().get()).max().unwrap();
        world.run_until(world.now + 6_000, |world| world.checkers.promises.newest_view(node) > newest).unwrap();
        let voted = world.checkers.promises.newest_view(node);
        assert!(voted > newest, "node {node} is silent after a restart");
        // A view that ends just then may be over before it has heard of it.
        assert!(voted <= view + 2, "node {node} may vote since view {view}, and did in view {voted} only");
    }
    assert_eq!(world.totals.evidence, 0);
}

/// A leader shows one block to some and another to the rest, at times both to one.
#[test]
fn case_17_two_proposals_of_one_leader_become_evidence_and_nobody_is_stuck() {
    let world = runs(&Plan { liars: vec![(0, Kind::EquivocatingLeader)], ..Plan::calm(4) });
    let is_evidence = |output: &Output| matches!(output, Output::Evidence(Evidence::Proposals { .. }));
    assert!(world.notable.iter().any(|(_, output)| is_evidence(output)));
}

/// Who saw one block of such a leader goes on with the other, once that is notarized.
#[test]
fn case_17_who_saw_the_other_proposal_first_moves_on_with_the_notarized_one() {
    let leader = Stage::voting(0).leader(1).0;
    let mut stage = Stage::voting((leader + 1) % 4);
    let seen = stage.block(1, &genesis());
    let mut other = seen.clone();
    other.timestamp = other.timestamp.saturating_add(1);
    stage.step(Input::Proposal(stage.proposal(seen.clone())));
    let outputs = stage.step(Input::Proposal(stage.proposal(other.clone())));
    assert!(outputs.iter().any(|output| matches!(output, Output::Evidence(Evidence::Proposals { .. }))), "{outputs:?}");
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(other.digest()))));
    stage.step(Input::Block(other.clone()));
    stage.step(Input::Certificate(stage.certificate(1, Subject::Finalize(other.digest()))));
    assert_eq!(stage.votes(1).first(), Some(&Subject::Notarize(seen.digest())));
    assert_eq!((stage.core.view().get(), stage.core.last_final().1), (2, other.digest()));
    // With no certificate at all the view is nullified.
    let mut stage = Stage::voting((leader + 1) % 4);
    stage.step(Input::Proposal(stage.proposal(seen)));
    stage.step(Input::Proposal(stage.proposal(other)));
    stage.wait(PARAMETERS.leader_timeout_max);
    assert!(stage.votes(1).contains(&Subject::Nullify));
}

/// Both of two contradicting votes of one validator must not count, each in a tally of its own.
#[test]
fn case_19_a_second_contradicting_vote_counts_for_nothing_and_is_evidence() {
    let mut stage = Stage::voting(0);
    let (one, other) = (Digest::from_bytes([1; 32]), Stage::other());
    let is_evidence = |outputs: &[Output]| outputs.iter().any(|output| matches!(output, Output::Evidence(_)));
    assert!(!is_evidence(&stage.step(Input::Vote(stage.vote(3, 1, Subject::Notarize(one))))));
    assert!(is_evidence(&stage.step(Input::Vote(stage.vote(3, 1, Subject::Notarize(other))))));
    for by in [1, 2] {
        stage.step(Input::Vote(stage.vote(by, 1, Subject::Notarize(other))));
    }
    assert_eq!(stage.core.view().get(), 1, "the second vote counted");
    // A nullification after a notarization is legal, a finalization with a nullification is not.
    assert!(!is_evidence(&stage.step(Input::Vote(stage.vote(2, 1, Subject::Nullify)))));
    assert!(is_evidence(&stage.step(Input::Vote(stage.vote(2, 1, Subject::Finalize(other))))));
    runs(&Plan { liars: vec![(3, Kind::DoubleVoter)], ..Plan::calm(4) });
}

/// A stand-by runs with the same key: the first word of it that contradicts our own stops us.
#[test]
fn case_25_a_validator_that_hears_its_own_key_say_something_else_stops_voting() {
    let mut stage = Stage::voting(0);
    let foreign = stage.vote(0, 1, Subject::Notarize(Stage::other()));
    let outputs = stage.step(Input::Vote(foreign));
    assert!(
        matches!(outputs.as_slice(), [Output::StopVoting { reason: StopReason::ForeignVote { .. } }]),
        "{outputs:?}"
    );
    let promised = stage.promised.len();
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(Stage::other()))));
    stage.wait(60_000);
    assert_eq!(stage.promised.len(), promised, "it signed something");
    assert_eq!(stage.core.view().get(), 2, "it follows all the same");
}

/// The same, noticed at its start already. A false record of a start by another validator once stopped an honest one for
/// good: only what the key itself signed may.
#[test]
fn case_25_a_start_of_the_same_key_stops_voting_and_the_word_of_others_does_not() {
    let mut stage = Stage::voting(0);
    let own_key = &members::keys()[0].0;
    let older = Start::sign(0, [2; 16], ValidatorIndex(0), &stage.set, own_key);
    assert_eq!(stage.step(Input::Start(older)), []);
    let equal = Start::sign(1, [2; 16], ValidatorIndex(0), &stage.set, own_key);
    let record = syndic_types::vote::StartRecord::sign(&equal, ValidatorIndex(3), &stage.set, &members::keys()[3].0);
    stage.step(Input::StartRecord(record));
    assert_eq!(stage.core.voting_state(), VotingState::Voting);
    stage.step(Input::Start(equal));
    assert!(matches!(stage.core.voting_state(), VotingState::Stopped { .. }));
}

/// A stand-by, a copy of the validator, is cut off while it starts; later the link heals.
#[test]
fn case_25_a_stand_by_that_was_cut_off_does_not_vote_beside_the_primary() {
    let imaged = Imaged { node: 1, at: 1_200, restored_after: 100, is_beside: true };
    let mut world = world(&Plan { imaged: Some(imaged), ..Plan::calm(4) });
    world.filter = Some(Box::new(|from, to, _| from != 4 && to != 4));
    world.run_until(5_000, |_| false).unwrap();
    let state = |world: &World, node: usize| world.nodes[node].core.as_ref().unwrap().voting_state();
    assert!(matches!(state(&world, 4), VotingState::WaitingForStartRecords { .. }), "{:?}", state(&world, 4));
    assert_eq!(state(&world, 1), VotingState::Voting);
    world.filter = None;
    let height = world.highest();
    reaches(&mut world, height + 40, 20_000, &[0, 1, 2, 3]);
    let voting = [1, 4].iter().filter(|node| state(&world, **node) == VotingState::Voting).count();
    assert!(voting <= 1, "primary {:?}, stand-by {:?}", state(&world, 1), state(&world, 4));
    assert_eq!(world.totals.evidence, 0);
}

/// The primary is stopped for ten minutes and goes on where it was, while a stand-by has taken over.
#[test]
fn case_25_a_primary_that_was_frozen_does_not_contradict_the_stand_by() {
    let imaged = Imaged { node: 1, at: 1_500, restored_after: 500, is_beside: true };
    let mut world = world(&Plan { imaged: Some(imaged), batch_every: 1_000, ..Plan::calm(4) });
    world.run_until(1_499, |_| false).unwrap();
    world.pause(1, 600_000);
    reaches(&mut world, 20, 60_000, &[0, 2, 3, 4]);
    world.run_until(world.now + 600_000, |_| false).unwrap();
    let height = world.highest();
    reaches(&mut world, height + 10, 60_000, &[0, 1, 2, 3]);
    let state = |node: usize| world.nodes[node].core.as_ref().unwrap().voting_state();
    assert!(matches!(state(1), VotingState::Stopped { .. }), "{:?}", state(1));
    assert_eq!(world.totals.evidence, 0);
}

/// A voter whose clock is behind keeps what is early and handles everything else meanwhile.
#[test]
fn case_27_a_proposal_that_is_early_waits_and_delays_nothing() {
    // Of the four, one that does not lead view 1.
    let leader = Stage::voting(0).leader(1).0;
    let mut stage = Stage::voting((leader + 1) % 4);
    let mut block = stage.block(1, &genesis());
    block.timestamp = stage.now.saturating_add(PARAMETERS.clock_drift_max + 200);
    let outputs = stage.step(Input::Proposal(stage.proposal(block.clone())));
    let at = stage.now.saturating_add(200);
    assert!(outputs.contains(&Output::SetTimer(Timer::Judge, at)), "{outputs:?}");
    stage.wait(199);
    assert_eq!(stage.votes(1), []);
    // Other messages are handled meanwhile.
    let contradiction = stage.vote(leader, 1, Subject::Finalize(block.digest()));
    stage.step(Input::Vote(stage.vote(leader, 1, Subject::Nullify)));
    assert!(stage.step(Input::Vote(contradiction)).iter().any(|output| matches!(output, Output::Evidence(_))));
    stage.wait(1);
    assert_eq!(stage.votes(1), [Subject::Notarize(block.digest())]);
}

#[test]
fn a_vote_is_verified_before_it_reaches_the_core() {
    let set = members::set(&[1; 4]);
    let vote = Vote::sign(
        syndic_types::numbers::View::new(1),
        Subject::Nullify,
        ValidatorIndex(1),
        &set,
        &members::keys()[2].0,
    );
    assert!(vote.into_inner().verify(&set).is_err(), "another key signed it");
}

#[test]
fn schedules_of_faults_keep_every_promise() {
    // The full suite also runs `simulate`, with 500 more.
    for seed in 0..syndic_testkit::suite_or_soak(10, 100) {
        run(seed).unwrap_or_else(|what| panic!("seed {seed}: {what}"));
    }
}

#[test]
fn who_executes_heights_behind_the_quorum_and_finds_another_result_is_told() {
    let mut stage = Stage::voting(0);
    let (chain, epoch) = (stage.set.chain(), stage.set.epoch());
    let attestation = |height: u64, root: u8| Attestation {
        version: Version,
        chain,
        epoch,
        height: Height::new(height),
        block: Digest::from_bytes([9; 32]),
        state_root: Digest::from_bytes([root; 32]),
        receipts_root: Digest::from_bytes([0; 32]),
        next_terms: None,
    };
    let attested: Vec<_> = (1..=3)
        .flat_map(|height| [1u16, 2, 3].map(|by| (by, attestation(height, 1))))
        .map(|(by, attestation)| {
            AttestationVote::sign(attestation, ValidatorIndex(by), &stage.set, &members::keys()[usize::from(by)].0)
        })
        .collect();
    for vote in attested {
        stage.step(Input::Attestation(vote));
    }
    for (height, root) in [(1, 1), (2, 7), (3, 1)] {
        let found = attestation(height, root);
        let Attestation { height: at, block, state_root, receipts_root, .. } = found;
        let outputs = stage.step(Input::Executed { height: at, block, state_root, receipts_root, next_terms: None });
        let is_told = outputs.iter().any(|output| matches!(output, Output::Diverged { height, .. } if *height == at));
        assert_eq!(is_told, root != 1, "height {height}");
    }
}

/// Executing a height again gave another result: the disk or the software is faulty, and the first word stands.
#[test]
fn a_height_is_attested_once_and_another_result_stops_the_validator() {
    let mut stage = Stage::voting(0);
    let executed = |root: u8| Input::Executed {
        height: Height::new(1),
        block: Digest::from_bytes([9; 32]),
        state_root: Digest::from_bytes([root; 32]),
        receipts_root: Digest::ZERO,
        next_terms: None,
    };
    stage.step(executed(1));
    stage.step(executed(1));
    stage.step(executed(2));
    let attested = stage.promised.iter().filter(|promise| matches!(promise, Promise::Attestation(_))).count();
    assert_eq!(attested, 1);
    let state = stage.core.voting_state();
    assert!(matches!(state, VotingState::Stopped { reason: StopReason::ForeignAttestation { .. } }), "{state:?}");
}

/// A node that builds its chain anew passes views of which its pruned journal no longer has what it signed. Peers show it its
/// own old votes.
#[test]
fn what_the_pruned_journal_no_longer_has_neither_stops_a_validator_nor_is_signed_again() {
    let mut recovered = Recovered::genesis(members::chain(), BEGIN);
    recovered.forgotten_below = View::new(5);
    let mut stage = Stage::start(0, 2, recovered);
    stage.confirm();
    stage.step(Input::Vote(stage.vote(0, 1, Subject::Notarize(Stage::other()))));
    let own = (1..5).find(|view| stage.leader(*view) == ValidatorIndex(0)).unwrap();
    let proposal = stage.proposal(stage.block(own, &genesis()));
    stage.step(Input::Proposal(proposal));
    stage.wait(60_000);
    assert!((1..5).all(|view| stage.votes(view).is_empty()));
    assert_eq!(stage.core.voting_state(), VotingState::Voting);
    stage.step(Input::Vote(stage.vote(0, 5, Subject::Notarize(Stage::other()))));
    assert!(matches!(stage.core.voting_state(), VotingState::Stopped { .. }));
}

/// After a restart the results above the newest attested height are told first: only they let the others go on.
#[test]
fn what_lies_above_the_newest_attested_height_is_attested_again_first() {
    let sample = Stage::voting(0);
    let attestation = |height: u64| Attestation { height: Height::new(height), ..sample.attested(height).attestation };
    let sign = |height| {
        let key = &members::keys()[0].0;
        Promise::Attestation(AttestationVote::sign(attestation(height), ValidatorIndex(0), &sample.set, key))
    };
    let mut recovered = Recovered::genesis(members::chain(), BEGIN);
    recovered.attested = Some(sample.attested(100));
    recovered.promises = (30..=103).map(sign).collect();
    let mut stage = Stage::start(0, 2, recovered);
    stage.now = stage.now.saturating_add(1_000);
    let outputs = stage.step(Input::Timer(Timer::Resend));
    let heights: Vec<u64> = outputs
        .iter()
        .filter_map(|output| match output {
            Output::Send(To::All, Message::Attestation(vote)) => Some(vote.attestation.height.get()),
            _ => None,
        })
        .collect();
    assert_eq!(heights.iter().take(3).collect::<Vec<_>>(), [&101, &102, &103]);
}

/// Peers 0 and 2 are connected with the copy, and record its start. Peer 3 is connected with the primary alone.
#[test]
fn case_25_a_replaced_process_stops_though_only_a_peer_that_never_saw_the_new_one_hears_it() {
    let imaged = Imaged { node: 1, at: 1_200, restored_after: 0, is_beside: true };
    let mut world = world(&Plan { imaged: Some(imaged), ..Plan::calm(4) });
    world.run_until(15_000, |_| false).unwrap();
    let primary = world.nodes[1].core.as_ref().unwrap().voting_state();
    assert!(matches!(primary, VotingState::Stopped { reason: StopReason::NewerStart { .. } }), "{primary:?}");
}

#[test]
fn case_13_an_image_of_the_same_run_stops_though_all_that_it_lacks_is_final() {
    let mut world = world(&Plan::calm(4));
    reaches(&mut world, 5, 10_000, &[0, 1, 2, 3]);
    let old = world.image(1);
    reaches(&mut world, 20, 20_000, &[0, 1, 2, 3]);
    world.crash(1, None);
    reaches(&mut world, 30, 30_000, &[0, 2, 3]);
    world.may_stop = true;
    world.start_from(1, old);
    reaches(&mut world, 40, 30_000, &[0, 2, 3]);
    let state = world.nodes[1].core.as_ref().unwrap().voting_state();
    assert!(matches!(state, VotingState::Stopped { reason: StopReason::ForeignVote { .. } }), "{state:?}");
}
