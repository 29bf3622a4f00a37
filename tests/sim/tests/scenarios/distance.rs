//! Long links and silent leaders: what is gained by skipping views and by listing batches promptly, and that no Byzantine
//! author can turn either against an honest leader.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use syndic_consensus::agreement::{Input, Output, Promise, To};
use syndic_consensus::distance::Distance;
use syndic_consensus::turns::Turns;
use syndic_sim::simulation::latency::{Latency, Load, measure};
use syndic_sim::simulation::members::{self, PARAMETERS};
use syndic_sim::simulation::plan::Plan;
use syndic_sim::simulation::random::Random;
use syndic_sim::simulation::run::reaches;
use syndic_sim::simulation::stage::{Stage, genesis};
use syndic_sim::simulation::world::World;
use syndic_types::block::Block;
use syndic_types::codec::List;
use syndic_types::genesis::{PROTOCOL_NEWEST, Parameters};
use syndic_types::numbers::Epoch;
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::{Start, Subject};

/// The one-way delay of a long link, in milliseconds.
const DELAY: u64 = 100;

/// A network with the default timeouts that has made its first block, and has no load.
fn started(plan: Plan) -> World {
    let parameters = Parameters { epoch_length: 0, protocol: 1, ..Parameters::DEFAULT };
    let nodes: Vec<usize> = (0..plan.weights.len()).collect();
    let mut world = World::new(Plan { parameters, ..plan }.without_load(), Random::new(1));
    reaches(&mut world, 1, 30_000, &nodes);
    world.pass(1_000).unwrap();
    world
}

fn far_apart(validators: usize) -> Plan {
    Plan { remoteness: vec![DELAY; validators], ..Plan::calm(validators) }
}

/// Seals a batch at a node, and gives the milliseconds until it is final there.
fn pay(world: &mut World, node: usize) -> u64 {
    let (batch, sealed) = (world.seal_by(node), world.now);
    let is_final = |world: &World| world.nodes[node].disk.chain.iter().any(|each| each.block.batches.contains(&batch));
    world.run_until(sealed + 60_000, is_final).unwrap();
    assert!(is_final(world), "the batch of node {node} is not final");
    world.now - sealed
}

/// The same, followed by a pause in which the chain comes to rest.
fn pay_alone(world: &mut World, node: usize) -> u64 {
    let took = pay(world, node);
    world.pass(900).unwrap();
    took
}

fn view(world: &World) -> u64 {
    world.nodes[0].core.as_ref().unwrap().view().get()
}

/// The leader slots that the chain shows as missed, by validator, and the most that anybody has missed in a row.
fn missed_slots(world: &World) -> (Vec<u64>, u32) {
    let (mut turns, mut in_a_row) = (Turns::new(&world.set), 0);
    for block in world.checkers.final_blocks.blocks.iter().filter(|block| block.height.get() > 0) {
        turns.block(block.view);
        in_a_row = turns.in_epoch().keys().map(|code| turns.missed_in_a_row(code)).fold(in_a_row, u32::max);
    }
    (turns.in_epoch().values().map(|each| each.missed).collect(), in_a_row)
}

#[test]
fn a_lone_payment_takes_four_delays_where_awaiting_announcements_takes_five() {
    let slowest = |plan: Plan| {
        let mut world = started(plan);
        (0..12).map(|turn| pay_alone(&mut world, turn % 3)).max().unwrap() / DELAY
    };
    let unaware = Plan { believed_distances: vec![Distance::default(); 4], ..far_apart(4) };
    assert_eq!([slowest(far_apart(4)), slowest(unaware)], [4, 5]);
}

#[test]
fn a_dead_leader_costs_one_timeout_and_then_nothing() {
    let mut world = started(Plan::calm(4));
    world.crash(3, None);
    let times: Vec<u64> = (0..20).map(|turn| pay_alone(&mut world, turn % 3)).collect();
    assert_eq!(times.iter().filter(|time| **time > 50).count(), 1, "{times:?}");
}

#[test]
fn a_skipped_leader_leads_again_after_its_restart() {
    let mut world = started(far_apart(4));
    world.crash(3, None);
    (0..8).for_each(|turn| _ = pay_alone(&mut world, turn % 3));
    world.boot(3);
    world.pass(3_000).unwrap();
    pay_alone(&mut world, 0);
    let (before, _) = missed_slots(&world);
    (0..12).for_each(|turn| _ = pay_alone(&mut world, turn % 4));
    assert!(before[3] >= 2, "{before:?}");
    assert_eq!(missed_slots(&world).0, before);
}

#[test]
fn an_idle_chain_does_not_spin_through_the_views_of_dead_leaders() {
    let mut world = started(Plan::calm(7));
    [5, 6].into_iter().for_each(|node| world.crash(node, None));
    (0..10).for_each(|turn| _ = pay_alone(&mut world, turn % 5));
    let (first_view, first_height) = (view(&world), world.highest());
    world.pass(20 * Parameters::DEFAULT.idle_interval).unwrap();
    let (views, blocks) = (view(&world) - first_view, world.highest() - first_height);
    assert!((19..=20).contains(&blocks) && views <= blocks * 7 / 5 + 2, "{views} views for {blocks} blocks");
}

/// Certificates end views without their signers being heard, so each leader in turn can seem to be gone.
#[test]
fn a_validator_that_hears_no_quorum_of_present_leaders_skips_nobody() {
    let mut stage = Stage::voting(0);
    stage.wait(PARAMETERS.idle_interval);
    for view in 1..=12 {
        stage.wait(1);
        stage.step(Input::Certificate(stage.certificate(view, Subject::Nullify)));
    }
    let skipped: Vec<u64> = (2..=12).filter(|view| stage.votes(*view).contains(&Subject::Nullify)).collect();
    assert_eq!(skipped, [0; 0]);
}

/// The last validator gives each of the others, again and again, a batch that only this one accepts.
#[test]
fn an_author_whose_batches_only_the_leader_accepts_costs_each_leader_one_slot() {
    let one_distant = Plan { remoteness: vec![300], ..Plan::calm(4) };
    for (plan, expected) in
        [(far_apart(4), vec![1, 1, 1, 0]), (far_apart(7), vec![1; 6]), (one_distant, vec![1, 0, 0, 0])]
    {
        let author = plan.weights.len() - 1;
        let mut world = started(plan);
        let mut slowest = 0;
        for turn in 0..40 {
            (0..author).for_each(|victim| world.plant_batch(author, victim));
            slowest = slowest.max(pay(&mut world, 1 + turn % (author - 1)));
        }
        let (missed, in_a_row) = missed_slots(&world);
        assert_eq!((&missed[..expected.len()], in_a_row), (expected.as_slice(), 1));
        // No two views in a row are lost, so no timeout doubles.
        assert!(slowest < 2 * Parameters::DEFAULT.leader_timeout + 5 * DELAY, "a payment took {slowest} ms");
    }
}

/// It has forgotten the slot that it lost, and must not lose the next one too.
#[test]
fn a_leader_that_has_restarted_awaits_announcements_in_its_first_slot() {
    let mut world = started(far_apart(4));
    for turn in 0..40 {
        world.plant_batch(3, 0);
        let lost_before = missed_slots(&world).0[0];
        pay(&mut world, 1 + turn % 2);
        if missed_slots(&world).0[0] > lost_before {
            world.crash(0, None);
            world.boot(0);
            world.pass(1_000).unwrap();
        }
    }
    let (missed, in_a_row) = missed_slots(&world);
    assert!(missed[0] > 1 && in_a_row == 1, "{missed:?}, {in_a_row} in a row");
}

#[test]
fn a_batch_that_only_a_voter_holds_starts_no_timer() {
    let mut stage = Stage::voting((Stage::voting(0).leader(1).0 + 1) % 4);
    stage.core.set_distance(Distance::direct(2 * DELAY));
    stage.step(Input::BatchHeld(stage.batch(0, Stage::other(), stage.now)));
    stage.wait(2 * PARAMETERS.leader_timeout);
    assert_eq!(stage.votes(1), []);
}

#[test]
fn on_long_links_a_voter_gives_gossip_one_delay_before_it_fetches_what_nobody_has_announced() {
    let waits = |round_trip: u64, announcers: u16| {
        let voter = (Stage::voting(0).leader(1).0 + 1) % 4;
        let mut stage = Stage::voting(voter);
        stage.core.set_distance(Distance::direct(round_trip));
        for from in (1..=announcers).map(|next| ValidatorIndex((voter + next) % 4)) {
            stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![Stage::other()] });
        }
        let block = Block { batches: List::try_from(vec![Stage::other()]).unwrap(), ..stage.block(1, &genesis()) };
        stage.step(Input::Proposal(stage.proposal(block)));
        (0..200).find(|_| {
            let has_asked = !stage.fetched.is_empty();
            stage.wait(1);
            has_asked
        })
    };
    let longest = PARAMETERS.leader_timeout / 8;
    assert_eq!([waits(60, 0), waits(60, 2), waits(10, 0), waits(14_000, 0)], [30, 0, 0, longest].map(Some));
}

#[test]
fn a_batch_that_too_few_have_announced_is_not_listed_once_the_links_are_back() {
    let leader = Stage::voting(0).leader(2).0;
    let mut stage = Stage::voting(leader);
    stage.core.set_distance(Distance::RELAYED);
    stage.step(Input::BatchHeld(stage.batch(0, Stage::other(), stage.now)));
    let from = ValidatorIndex((leader + 1) % 4);
    stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![Stage::other()] });
    stage.core.set_distance(Distance::default());
    stage.step(Input::Certificate(stage.certificate(1, Subject::Nullify)));
    stage.wait(PARAMETERS.idle_interval);
    let is_empty =
        |promise: &Promise| matches!(promise, Promise::Proposal(proposal) if proposal.block.batches.is_empty());
    assert!(stage.promised.iter().any(is_empty), "{:?}", stage.promised);
}

/// The answers go to the starter, which bans a peer that sends it too much.
#[test]
fn a_replayed_start_is_answered_a_bounded_number_of_times() {
    let mut stage = Stage::voting(0);
    let start = |counter| Start::sign(counter, [1; 16], ValidatorIndex(1), &stage.set, &members::keys()[1].0);
    let starts = [start(2), start(1)];
    let mut answers = 0;
    for replayed in starts.iter().cycle().take(2_000) {
        let outputs = stage.step(Input::Start(replayed.clone()));
        answers += outputs.iter().filter(|output| matches!(output, Output::Send(To::One(_), _))).count();
        stage.now = stage.now.saturating_add(1);
    }
    assert!((100..=250).contains(&answers), "{answers} answers in 2 s");
}

#[test]
fn a_leader_without_a_direct_quorum_needs_the_announcement_of_an_honest_validator() {
    let proposes = |distance: Distance, announcers: u16| {
        let leader = Stage::voting(0).leader(1).0;
        let mut stage = Stage::voting(leader);
        stage.step(Input::BatchHeld(stage.batch(0, Stage::other(), stage.now)));
        for from in (1..=announcers).map(|next| ValidatorIndex((leader + next) % 4)) {
            stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![Stage::other()] });
        }
        stage.core.set_distance(distance);
        stage.wait(250);
        stage.promised.iter().any(|promise| matches!(promise, Promise::Proposal(_)))
    };
    assert!(proposes(Distance::RELAYED, 1));
    assert!(!proposes(Distance::RELAYED, 0) && !proposes(Distance::default(), 1));
}

/// With a block of 16 batches, a fixed interval of 150 ms would seal a third more than blocks can take.
#[test]
fn sixteen_distant_authors_build_no_backlog() {
    for (block_batches_max, delays_max) in [(64, 6), (16, 8)] {
        let Latency { middle, last } =
            measure(Load { validators: 16, delay: DELAY, block_batches_max, duration: 4_500 }).unwrap();
        assert!(last <= delays_max * DELAY && last <= middle + DELAY / 2, "{middle} ms, then {last} ms");
    }
}

/// Five validators in epochs of 20 seconds, of which these decline to lead in every epoch. The last one is 300 ms away.
fn with_a_distant_validator(declining: &[usize]) -> World {
    let parameters = Parameters { epoch_length: 20_000, protocol: PROTOCOL_NEWEST, ..Parameters::DEFAULT };
    let declining = u64::from_le_bytes([declining.iter().map(|validator| 1 << validator).sum(); 8]);
    let plan = Plan { parameters, declining, remoteness: vec![0, 0, 0, 0, 300], batch_every: 200, ..Plan::calm(5) };
    World::new(plan, Random::new(1))
}

/// Runs until the next epoch begins, and gives the validators that lead in it and those that have a seat.
fn next_epoch(world: &mut World) -> (Vec<usize>, usize) {
    let epoch = world.nodes[0].epoch + 1;
    world.run_until(world.now + 40_000, |world| world.nodes[0].epoch == epoch).unwrap();
    let terms = &world.nodes[0].disk.terms[epoch];
    assert!(terms.jailed.is_empty(), "{:?}", terms.jailed);
    let leaders = terms.validators.validators.iter().filter(|seat| !seat.reveal.declines_to_lead());
    (leaders.map(|seat| members::validator_of(seat.institution)).collect(), terms.validators.validators.len())
}

#[test]
fn a_distant_validator_that_declines_to_lead_delays_nobody_and_loses_its_seat_only_when_it_dies() {
    let mut world = with_a_distant_validator(&[4]);
    let slowest = |world: &mut World| (0..12).map(|turn| pay(world, turn % 4)).max().unwrap();
    next_epoch(&mut world);
    assert!(slowest(&mut world) > 300);
    // The upgrade to protocol 6 takes some epochs.
    assert!((0..3).any(|_| next_epoch(&mut world) == (vec![0, 1, 2, 3], 5)));
    assert_eq!(next_epoch(&mut world), (vec![0, 1, 2, 3], 5));
    assert!(slowest(&mut world) < 100);
    pay(&mut world, 4);
    world.crash(4, None);
    assert_eq!(next_epoch(&mut world), (vec![0, 1, 2, 3], 4));
}

#[test]
fn when_all_decline_to_lead_more_than_two_thirds_still_do() {
    let mut world = with_a_distant_validator(&[0, 1, 2, 3, 4]);
    let leaders: Vec<usize> = (0..5).map(|_| next_epoch(&mut world).0.len()).collect();
    assert_eq!(leaders[3..], [4, 4]);
}
