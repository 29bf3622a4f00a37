//! What went wrong with liveness in systems like ours, tried on the agreement core: the cases that concern one epoch, by
//! the number of the case in `docs/internals/field-cases.md`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::collections::BTreeSet;
use syndic_consensus::agreement::{Fetch, Input, Output, Promise, Timer, To, ViewEnd, VotingState};
use syndic_sim::simulation::byzantine::Kind;
use syndic_sim::simulation::members::{self, BEGIN, PARAMETERS};
use syndic_sim::simulation::plan::Plan;
use syndic_sim::simulation::random::Random;
use syndic_sim::simulation::run::{reaches, run, runs};
use syndic_sim::simulation::stage::{Stage, genesis};
use syndic_sim::simulation::world::World;
use syndic_types::block::Proposal;
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::{AttestationVote, Subject};

fn world(plan: &Plan) -> World {
    World::new(plan.clone(), Random::new(1))
}

/// All start in one instant, before connections exist: what was said then is said again.
#[test]
fn case_29_all_nodes_start_at_once_and_their_first_messages_are_lost() {
    for seed in 0..20 {
        let plan = Plan::calm(7);
        let mut world = World::new(plan, Random::new(seed));
        let mut messages = 0;
        world.filter = Some(Box::new(move |_, _, _| {
            messages += 1;
            messages > 400
        }));
        let resend_and_timeouts = 4_000 + 3 * PARAMETERS.leader_timeout;
        reaches(&mut world, 1, 1_000 + resend_and_timeouts, &[0, 1, 2, 3, 4, 5, 6]);
    }
}

/// The same with starts up to three seconds apart, under load: the first block comes within three timeouts of a quorum.
#[test]
fn case_29_nodes_that_start_seconds_apart_have_a_block_soon_after_a_quorum_is_up() {
    for seed in 0..20 {
        let mut random = Random::new(seed);
        let plan = Plan { absent: (0..7).collect(), batch_every: 20, ..Plan::calm(7) };
        let mut world = World::new(plan, Random::new(seed));
        let mut starts: Vec<(u64, usize)> = (0..7).map(|node| (1_000 + random.between(0, 3_000), node)).collect();
        starts.sort_unstable();
        for (at, node) in &starts[..5] {
            world.run_until(*at, |_| false).unwrap();
            world.now = *at;
            world.boot(*node);
        }
        let up: Vec<usize> = starts[..5].iter().map(|(_, node)| *node).collect();
        reaches(&mut world, 1, 3 * PARAMETERS.leader_timeout + 4_000, &up);
        for (at, node) in &starts[5..] {
            world.run_until(*at, |_| false).unwrap();
            world.now = world.now.max(*at);
            world.boot(*node);
        }
        let height = world.highest();
        reaches(&mut world, height + 3, 10_000, &[0, 1, 2, 3, 4, 5, 6]);
    }
}

/// More than a third were away for long; those who stayed take part again by themselves, without a restart.
#[test]
fn case_31_the_chain_goes_on_when_those_who_were_away_come_back() {
    for (validators, away) in [(4, vec![2, 3]), (8, vec![3, 4, 5, 6, 7])] {
        let mut world = world(&Plan::calm(validators));
        let all: Vec<usize> = (0..validators).collect();
        reaches(&mut world, 5, 10_000, &all);
        for node in &away {
            world.crash(*node, None);
        }
        world.run_until(world.now + 600_000, |_| false).unwrap();
        let height = world.highest();
        for node in &away {
            world.boot(*node);
        }
        reaches(&mut world, height + 3, 10_000, &all);
    }
}

/// A validator speaks of far views: only certificates move anybody.
#[test]
fn case_33_votes_of_far_views_move_nobody() {
    let mut stage = Stage::voting(0);
    for view in [18, 101, 1_000_001, u64::MAX] {
        for by in [1, 2, 3] {
            for subject in [Subject::Nullify, Subject::Notarize(Stage::other())] {
                let outputs = stage.step(Input::Vote(stage.vote(by, view, subject)));
                assert_eq!(outputs, [], "view {view}");
            }
        }
    }
    assert_eq!(stage.core.view().get(), 1);
    runs(&Plan { liars: vec![(3, Kind::Garbage)], ..Plan::calm(4) });
}

/// Each block is later than its parent, so a fast leader could drive the chain ahead of the honest clocks.
#[test]
fn case_35_a_fast_clock_does_not_drive_the_chain_ahead_of_the_honest() {
    let drift = PARAMETERS.clock_drift_max as i64;
    let fast = drift - 250;
    let (mut world, mut seen) = (world(&Plan { skews: vec![fast, 0, -200, 0], ..Plan::calm(4) }), 0);
    // Each block is looked at as it becomes final: soon after that every clock is past it.
    let look = |world: &World| {
        let blocks = &world.checkers.final_blocks.blocks;
        for block in &blocks[seen..] {
            let ahead = block.timestamp.get() as i64 - (BEGIN.get() + world.now) as i64;
            assert!(ahead <= fast, "block {} is {ahead} ms ahead, the fast clock {fast}", block.height.get());
        }
        seen = blocks.len();
        seen >= 300
    };
    world.run_until(240_000, look).unwrap();
    assert!(seen >= 300, "{seen} blocks");
    // Beyond the bound its own views are lost, and the others' are not.
    let mut world = self::world(&Plan { skews: vec![10 * drift, 0, 0, 0], ..Plan::calm(4) });
    reaches(&mut world, 30, 60_000, &[1, 2, 3]);
    let leads = |index: u16| {
        let leader_of = |view| world.nodes[1].core.as_ref().unwrap().leader_of(view);
        world.checkers.final_blocks.blocks.iter().filter(|block| leader_of(block.view) == ValidatorIndex(index)).count()
    };
    assert_eq!(leads(0), 0);
    assert!(leads(1) > 5);
}

/// One delayed message costs a leader one view and not its place.
#[test]
fn case_37_a_leader_that_missed_a_view_leads_again() {
    let mut world = world(&Plan::calm(4));
    world.filter = Some(Box::new(
        |from, _, input| !matches!(input, Input::Proposal(proposal) if from == 0 && proposal.block.view.get() <= 8),
    ));
    reaches(&mut world, 60, 60_000, &[0, 1, 2, 3]);
    let core = world.nodes[1].core.as_ref().unwrap();
    let led = world
        .checkers
        .final_blocks
        .blocks
        .iter()
        .filter(|block| core.leader_of(block.view) == ValidatorIndex(0))
        .count();
    assert!(led >= 8, "validator 0 led {led} of 60 blocks");
}

/// A hostile leader builds on an older block, so that an honest leader's view would count as missed: it is refused, since
/// no certificate says that the view between was nullified.
#[test]
fn case_37_a_block_that_passes_over_a_view_without_its_nullification_gets_no_vote() {
    let leads = |view| Stage::voting(0).leader(view).0;
    let voter = (0..4).find(|index| ![leads(1), leads(2), leads(3)].contains(index)).unwrap();
    let mut stage = Stage::voting(voter);
    let first = stage.block(1, &genesis());
    stage.step(Input::Proposal(stage.proposal(first.clone())));
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(first.digest()))));
    let second = stage.block(2, &first);
    stage.step(Input::Proposal(stage.proposal(second.clone())));
    stage.step(Input::Certificate(stage.certificate(2, Subject::Notarize(second.digest()))));
    let passing_over = stage.block(3, &first);
    stage.step(Input::Proposal(stage.proposal(passing_over.clone())));
    assert!(!stage.votes(3).contains(&Subject::Notarize(passing_over.digest())));
    // With the proof that nobody needed view 2, the same block is valid.
    stage.step(Input::Certificate(stage.certificate(2, Subject::Nullify)));
    assert!(stage.votes(3).contains(&Subject::Notarize(passing_over.digest())));
}

/// A validator counts in the quorum while it is still far behind; one more goes away for a minute. The chain pauses, and
/// goes on at once when it is back.
#[test]
fn case_39_a_member_that_never_started_costs_a_pause_and_not_the_chain() {
    let mut world = world(&Plan { absent: vec![4], ..Plan::calm(5) });
    reaches(&mut world, 20, 20_000, &[0, 1, 2, 3]);
    world.crash(3, None);
    world.run_until(world.now + 60_000, |_| false).unwrap();
    let height = world.highest();
    world.boot(3);
    reaches(&mut world, height + 3, 10_000, &[0, 1, 2, 3]);
    // It starts at last, and catches up by itself.
    world.boot(4);
    let height = world.highest();
    reaches(&mut world, height + 3, 10_000, &[0, 1, 2, 3, 4]);
}

/// Half of what is collected can never be ordered, or no longer when its turn comes: leaders do not list it again and
/// again, and everything else is ordered.
#[test]
fn case_41_batches_that_can_not_be_ordered_delay_nothing() {
    let world = runs(&Plan { odd_permille: 500, batch_every: 20, ..Plan::calm(4) });
    let blocks = &world.checkers.final_blocks.blocks;
    let ordered: BTreeSet<_> = blocks.iter().flat_map(|block| block.batches.iter()).collect();
    assert!(ordered.len() > 20, "{} batches ordered", ordered.len());
    assert!(blocks.iter().all(|block| block.view.get() <= block.height.get() + 3), "views were lost");
}

/// Nobody can leave the view meanwhile, so whatever time it took, what is waited for afterwards is one capped timeout at most.
#[test]
fn case_43_after_any_time_without_a_quorum_the_chain_goes_on_within_one_capped_timeout() {
    for minutes in [0, 10, 120] {
        let mut world = world(&Plan { batch_every: 1_000, ..Plan::calm(4) });
        reaches(&mut world, 5, 30_000, &[0, 1, 2, 3]);
        world.crash(2, None);
        world.crash(3, None);
        world.run_until(world.now + minutes * 60_000, |_| false).unwrap();
        let height = world.highest();
        world.boot(3);
        reaches(&mut world, height + 1, PARAMETERS.leader_timeout_max + 4_000, &[0, 1, 3]);
    }
}

/// Hosts fire the resend timer when a peer connects, so its back-off costs nothing.
#[test]
fn case_43_after_any_time_without_links_a_block_is_final_within_one_leader_timeout() {
    for (seed, minutes) in (0..).zip([0, 1, 10, 600].repeat(5)) {
        let mut world = World::new(Plan { batch_every: 1_000, ..Plan::calm(4) }, Random::new(seed));
        reaches(&mut world, 5, 30_000, &[0, 1, 2, 3]);
        world.cut_off(minutes * 60_000 + 2_000 + seed * 200).unwrap();
        let height = world.highest();
        (0..4).for_each(|node| world.step(node, Input::Timer(Timer::Resend)));
        reaches(&mut world, height + 1, PARAMETERS.leader_timeout, &[0, 1, 2, 3]);
    }
}

/// Two minutes of nullified views have doubled the timeouts up to the cap: when the present leader is away, the next block
/// still comes within two of them and one resend.
#[test]
fn case_43_a_long_row_of_nullified_views_leaves_the_timeouts_at_their_cap() {
    let mut world = world(&Plan::calm(4));
    reaches(&mut world, 5, 10_000, &[0, 1, 2, 3]);
    world.filter = Some(Box::new(|_, _, input| !matches!(input, Input::Proposal(_))));
    world.run_until(world.now + 120_000, |_| false).unwrap();
    let core = world.nodes[0].core.as_ref().unwrap();
    assert!(core.view().get() > 20, "only {} views went by", core.view());
    let leader = usize::from(core.leader_of(core.view()).0);
    world.crash(leader, None);
    world.filter = None;
    let rest: Vec<usize> = (0..4).filter(|node| *node != leader).collect();
    let height = world.highest();
    reaches(&mut world, height + 1, 2 * PARAMETERS.leader_timeout_max + 4_000, &rest);
}

/// Where a proposal and its votes take longer than the timeout, views end with blocks that nobody may finalize any more. The
/// time has to grow all the same, or nothing becomes final however long the links stay so.
#[test]
fn timeouts_double_where_blocks_come_after_them() {
    let leads = |view| Stage::voting(0).leader(view).0;
    let voter = (0..4).find(|index| ![leads(1), leads(2), leads(3)].contains(index)).unwrap();
    let mut stage = Stage::voting(voter);
    let (mut parent, mut times) = (genesis(), Vec::new());
    for view in 1..=3 {
        let block = stage.block(view, &parent);
        stage.step(Input::Proposal(stage.proposal(block.clone())));
        let time = stage.timers[&Timer::Leader].since(stage.now);
        stage.wait(time);
        assert_eq!(stage.votes(view), [Subject::Notarize(block.digest()), Subject::Nullify]);
        stage.step(Input::Certificate(stage.certificate(view, Subject::Notarize(block.digest()))));
        times.push(time);
        parent = block;
    }
    assert_eq!(times, [1, 2, 4].map(|factor| factor * PARAMETERS.leader_timeout));
}

/// A member that announces a batch to one validator alone makes it wait for a leader who knows of nothing to order. That one
/// gives up the view, and its vote must not be missing when the leader has something.
#[test]
fn who_gave_up_a_view_still_notarizes_its_block() {
    let voter = (Stage::voting(0).leader(1).0 + 1) % 4;
    let mut stage = Stage::voting(voter);
    let batch = stage.batch(0, Stage::other(), stage.now);
    stage.step(Input::BatchHeld(batch));
    for from in [1, 2].map(|next| ValidatorIndex((voter + next) % 4)) {
        stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![batch.digest] });
    }
    stage.wait(PARAMETERS.leader_timeout);
    assert_eq!(stage.votes(1), [Subject::Nullify]);
    let block = stage.block(1, &genesis());
    stage.step(Input::Proposal(stage.proposal(block.clone())));
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(block.digest()))));
    assert_eq!(stage.votes(1), [Subject::Nullify, Subject::Notarize(block.digest())], "it may not finalize the block");
}

/// A member gives a batch to all but the leader, which it has filled with others of its own before. They count the leader's time
/// because of it, and with the liar they are a quorum: each of the leader's turns would come to nothing.
#[test]
fn a_leader_gets_what_others_count_its_time_for() {
    let leader = Stage::voting(0).leader(2);
    let mut stage = Stage::voting(leader.0);
    let block = stage.block(1, &genesis());
    stage.step(Input::Certificate(stage.certificate(1, Subject::Finalize(block.digest()))));
    stage.step(Input::Block(block));
    // Nothing has moved for a while, so it is a second until something is asked for again.
    stage.wait(800);
    let batch = stage.batch(0, Stage::other(), stage.now);
    for from in stage.set.indices().filter(|index| *index != leader).take(2).collect::<Vec<_>>() {
        stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![batch.digest] });
    }
    stage.wait(250);
    assert!(stage.fetched.contains(&Fetch::Batches(vec![batch.digest])), "{:?}", stage.fetched);
    stage.step(Input::BatchHeld(batch));
    let lists = |promise: &Promise| match promise {
        Promise::Proposal(proposal) => proposal.block.batches.contains(&batch.digest),
        _ => false,
    };
    assert!(stage.promised.iter().any(lists), "it does not propose what it got");
}

/// Three parts for a quarter of an hour, two members with slow disks, healed in two steps: certificates alone bring all
/// to one view.
#[test]
fn case_45_parts_at_different_views_meet_by_certificates_alone() {
    let plan = Plan { execution_max: 300, faults_until: 910_000, batch_every: 1_000, ..Plan::calm(7) };
    let mut world = world(&plan);
    reaches(&mut world, 3, 30_000, &[0, 1, 2, 3, 4, 5, 6]);
    let part = |node: usize| [0, 0, 0, 1, 1, 2, 2][node];
    world.filter = Some(Box::new(move |from, to, _| part(from) == part(to)));
    world.run_until(world.now + 15 * 60 * 1000, |_| false).unwrap();
    let height = world.highest();
    let part = |node: usize| [0, 0, 0, 0, 0, 2, 2][node];
    world.filter = Some(Box::new(move |from, to, _| part(from) == part(to)));
    reaches(&mut world, height + 3, 20_000, &[0, 1, 2, 3, 4]);
    world.filter = None;
    let height = world.highest();
    reaches(&mut world, height + 3, 20_000, &[0, 1, 2, 3, 4, 5, 6]);
    let views: Vec<u64> = world.nodes.iter().map(|node| node.core.as_ref().unwrap().view().get()).collect();
    let (lowest, highest) = (views.iter().min().unwrap(), views.iter().max().unwrap());
    assert!(highest - lowest <= 2, "{views:?}");
}

/// Views of others that move faster than the resend timer put it off, so that a node whose first question was lost stayed
/// behind as long as the load lasted. Found by seed 13065862001629928616: an observer stood still for 20 s.
#[test]
fn who_is_behind_asks_again_while_the_views_of_others_move_fast() {
    let mut stage = Stage::voting(0);
    let digest = |view: u64| Digest::from_bytes([view as u8; 32]);
    stage.step(Input::Certificate(stage.certificate(9, Subject::Finalize(digest(9)))));
    stage.fetched.clear();
    for view in 10..110 {
        stage.step(Input::Certificate(stage.certificate(view, Subject::Notarize(digest(view)))));
        stage.wait(20);
    }
    let asked = stage.fetched.iter().filter(|what| **what == Fetch::FinalBlocks).count();
    assert!(asked >= 4, "asked {asked} times in two seconds");
}

/// Votes alone bring no quorum together again if one of its signers has gone silent: the certificate does.
#[test]
fn a_certificate_that_was_sent_is_sent_again_while_nothing_moves() {
    let mut stage = Stage::voting(0);
    let nullification = stage.certificate(1, Subject::Nullify);
    let again = Output::Send(To::All, Message::Certificate((*nullification).clone()));
    assert!(stage.step(Input::Certificate(nullification)).contains(&again));
    stage.now = stage.now.saturating_add(250);
    assert!(stage.step(Input::Timer(Timer::Resend)).contains(&again));
}

#[test]
fn an_observer_follows_and_says_nothing() {
    let plan = Plan { observers: 1, loss_permille: 200, faults_until: 3_000, ..Plan::calm(4) };
    let world = runs(&plan);
    assert_eq!(world.nodes[4].core.as_ref().unwrap().voting_state(), VotingState::Observer);
    assert_eq!(world.checkers.promises.newest_view(4), 0);
}

#[test]
fn a_clock_that_is_set_back_an_hour_stalls_no_timer() {
    let mut stage = Stage::voting(0);
    stage.wait(PARAMETERS.idle_interval);
    stage.now = stage.now.saturating_sub(60 * 60 * 1000);
    stage.timers.clear();
    stage.step(Input::Timer(Timer::Resend));
    let nearest = stage.timers.values().min().unwrap().since(stage.now);
    assert!(nearest <= PARAMETERS.leader_timeout_max, "the next timer is due in {nearest} ms");
}

/// A leader that is gone gets its whole time once, and is then skipped. One that is heard, and only far away, gets it at every fourth turn.
#[test]
fn who_is_gone_for_good_gets_its_whole_time_once() {
    let gone = Stage::voting(0).leader(1);
    let own = (gone.0 + 1) % 4;
    let mut stage = Stage::voting(own);
    let others: Vec<u16> = (0..4).filter(|index| ![gone.0, own].contains(index)).collect();
    let (mut parent, mut full_turns, mut skipped_turns, mut turn) = (genesis(), Vec::new(), Vec::new(), 0);
    for view in 1..=4 * 72 {
        let is_skipped = stage.timers.get(&Timer::Leader) == Some(&stage.now);
        stage.wait(1);
        let block = stage.block(view, &parent);
        if !is_skipped {
            stage.step(Input::Proposal(stage.proposal(block.clone())));
        }
        if stage.leader(view) == gone {
            turn += 1;
            if is_skipped {
                skipped_turns.push(turn);
            } else if stage.timers[&Timer::Leader].since(stage.now) == PARAMETERS.leader_timeout {
                full_turns.push(turn);
            }
            stage.step(Input::Certificate(stage.certificate(view, Subject::Nullify)));
            continue;
        }
        let heard = others.iter().chain((turn == 0 || turn >= 64).then_some(&gone.0));
        for by in heard {
            stage.step(Input::Vote(stage.vote(*by, view, Subject::Notarize(block.digest()))));
        }
        stage.step(Input::Certificate(stage.certificate(view, Subject::Finalize(block.digest()))));
        stage.step(Input::Block(block.clone()));
        parent = block;
    }
    assert_eq!(full_turns, [1, 68, 72]);
    assert_eq!(skipped_turns, Vec::from_iter(2..=64));
}

/// Lets a core execute heights; gives those that it attests.
fn attests(stage: &mut Stage, heights: std::ops::RangeInclusive<u64>) -> Vec<u64> {
    let (block, state_root, receipts_root) = (Stage::other(), Stage::other(), Stage::other());
    let executed = |height| Input::Executed { height, block, state_root, receipts_root, next_terms: None };
    let outputs = heights.flat_map(|height| stage.step(executed(Height::new(height))));
    let attested = |output| match output {
        Output::Promise(Promise::Attestation(vote)) => Some(vote.attestation.height.get()),
        _ => None,
    };
    outputs.filter_map(attested).collect()
}

/// A validator that was away for thousands of heights hears of the newest attested one by the next proposal, and attests
/// from there on, not all that it executes until then.
#[test]
fn who_was_away_for_long_attests_again() {
    let leader = Stage::voting(0).leader(1);
    let mut stage = Stage::voting((leader.0 + 1) % 4);
    let (block, attested) = (stage.block(1, &genesis()), stage.attested(5_000).into_inner());
    let key = &members::keys()[usize::from(leader.0)].0;
    stage.step(Input::Proposal(Proposal::sign(block, Some(attested), leader, &stage.set, key)));
    assert_eq!(attests(&mut stage, 1..=3), [0; 0]);
    assert_eq!(attests(&mut stage, 5_001..=5_001), [5_001]);
}

/// Nobody tells it of a newer certificate: there is none, since the ledger of another validator stood still for hours while a
/// third one was down; or the epoch's last block is final, and nobody proposes any more.
#[test]
fn results_are_attested_however_far_they_are_above_the_newest_certificate() {
    let mut stage = Stage::voting(0);
    assert_eq!(attests(&mut stage, 1..=2_200).len(), 2_200);
    let resent = stage.step(Input::Timer(Timer::Resend));
    let is_resent = |height: u64| {
        resent.iter().any(|output| matches!(output, Output::Send(_, Message::Attestation(vote)) if vote.attestation.height.get() == height))
    };
    assert!(is_resent(1) && is_resent(2_200), "what may have been lost comes again");
    let mut is_certified = |height: u64| {
        let attestation = stage.attested(height).attestation;
        let sign = |by: u16| {
            AttestationVote::sign(attestation, ValidatorIndex(by), &stage.set, &members::keys()[usize::from(by)].0)
        };
        let outputs: Vec<Output> =
            [1, 2].map(sign).into_iter().flat_map(|vote| stage.step(Input::Attestation(vote))).collect();
        outputs.iter().any(|output| matches!(output, Output::NewAttested(_)))
    };
    assert!(!is_certified(1_100), "what is far from both ends is not kept");
    assert!(is_certified(2_200));
}

/// After a payment that is alone nothing is left to order: no view is nullified because its leader rightly does nothing.
#[test]
fn nothing_is_nullified_after_a_lone_payment() {
    let mut world = world(&Plan { batch_every: 400, ..Plan::calm(4) });
    reaches(&mut world, 20, 20_000, &[0, 1, 2, 3]);
    for node in &world.nodes {
        let recent = node.core.as_ref().unwrap().missed_recent();
        let nullified: Vec<_> = recent.iter().filter(|view| view.end == ViewEnd::Nullified).collect();
        assert!(recent.len() > 5 && nullified.is_empty(), "{nullified:?}");
    }
}

/// A liar and a disk that forgets are two of four. Only that excuses a chain that stands still.
#[test]
fn a_chain_may_stand_still_where_a_disk_forgets_the_only_notarization_and_another_lies() {
    let plan = Plan { forgets: Some(1), liars: vec![(3, Kind::Silent)], ..Plan::calm(4) };
    let mut world = world(&plan);
    reaches(&mut world, 5, 20_000, &[0, 1, 2]);
    // From now on only the forgetful one can see a quorum of votes.
    world.filter =
        Some(Box::new(|from, _, input| from != 1 || !matches!(input, Input::Vote(_) | Input::Certificate(_))));
    world.run_until(world.now + 5_000, |_| false).unwrap();
    assert!(!world.is_held_up_by_forgetting(), "it has not forgotten yet");
    world.crash(1, None);
    world.boot(1);
    assert!(world.is_held_up_by_forgetting());
    world.nodes[plan.liars[0].0].liar = None;
    assert!(!world.is_held_up_by_forgetting(), "three sound validators are a quorum");
}

/// In this schedule, a validator's copy would take all of its connections except the one to a silent liar.
#[test]
fn a_validator_with_a_running_copy_follows_the_chain_through_one_honest_peer() {
    run(5_451_663_728_857_787_446).unwrap();
}

#[test]
fn the_signers_of_a_certificate_are_not_reported_as_missing() {
    for subject in [Subject::Nullify, Subject::Notarize(Stage::other()), Subject::Finalize(Stage::other())] {
        let mut stage = Stage::voting(0);
        stage.step(Input::Certificate(stage.certificate(5, subject)));
        let missing = stage.core.missed_recent().pop().unwrap().missing;
        assert_eq!(Vec::from_iter(missing.iter().map(|index| index.0)), [0], "{subject:?}");
    }
}
