//! What went wrong in systems like ours where one epoch follows another, or somebody comes back, by the number of the
//! case in `docs/internals/field-cases.md`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use syndic_consensus::agreement::{Fetch, Input, Recovered};
use syndic_consensus::election::{Elector, elect, next_terms};
use syndic_consensus::turns::Turns;
use syndic_sim::simulation::byzantine::Kind;
use syndic_sim::simulation::members::{self, PARAMETERS};
use syndic_sim::simulation::plan::Plan;
use syndic_sim::simulation::random::Random;
use syndic_sim::simulation::run::{reaches, run, run_world, runs};
use syndic_sim::simulation::stage::{Stage, genesis};
use syndic_sim::simulation::world::{World, first_terms};
use syndic_testkit::{assert_timing, suite_or_soak};
use syndic_types::block::Block;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::List;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::{Candidate, ElectionMethod, Parameters};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp, View, Weight};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet, ValidatorSetContent};
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote, Subject};

/// Epochs of two seconds in a network in which nothing goes wrong by itself.
fn plan(validators: usize) -> Plan {
    let parameters = Parameters { epoch_length: 2_000, jail_share: 10_000, ..PARAMETERS };
    Plan { parameters, batch_every: 20, ..Plan::calm(validators) }
}

fn world(plan: &Plan) -> World {
    World::new(plan.clone(), Random::new(1))
}

/// Who validates in the present epoch of node 0.
fn seats(world: &World) -> Vec<usize> {
    let host = &world.nodes[0];
    let validators = &host.disk.terms[host.epoch].validators.validators;
    validators.iter().map(|seat| members::validator_of(seat.institution)).collect()
}

fn until(world: &mut World, within: u64, what: &str, is_so: impl Fn(&World) -> bool) {
    world.run_until(world.now + within, &is_so).unwrap();
    assert!(is_so(world), "not within {within} ms: {what}; validators {:?} at {}", seats(world), world.now);
}

/// Seed 16010010546600080340: the quorum was lost when an epoch's last block was final by a closing one, and not attested. No
/// certificate that a chain keeps proved it, so who began anew never came to the recovery.
#[test]
fn who_begins_anew_comes_to_a_recovery_whose_block_no_certificate_proves() {
    let plan = Plan { loses_quorum: true, faults_until: 500, ..plan(5) };
    let is_unproven = |luck: u64| {
        let mut world = World::new(plan.clone(), Random::new(luck));
        run_world(&mut world, &plan).unwrap();
        let height = world.nodes[0].disk.recovery.as_ref().unwrap().content.height;
        let mut disks = world.nodes.iter().map(|node| &node.disk);
        disks.all(|disk| {
            disk.chain[height.get() as usize].finalization.is_none()
                && disk.ended.iter().all(|end| end.attestation.height != height)
        })
    };
    assert!((0..20).any(is_unproven), "no run had such a block");
}

/// A member with 11 of 28 went out in the last blocks before a recovery, which no certificate proves. Without its signature a node
/// below them never had enough.
#[test]
fn who_went_out_in_the_last_blocks_signs_the_recovery_for_those_who_are_behind() {
    run(11_661_019_497_888_604_177).unwrap();
}

/// Who gave its seat to another one has signed for the old set, and signs for the new one.
#[test]
fn case_9_an_epoch_ends_by_members_of_exactly_its_own_set() {
    let mut stage = Stage::voting(0);
    let five = members::set(&[1; 5]);
    let validators = List::try_from(five.validators()[1..].to_vec()).unwrap();
    let content = ValidatorSetContent { epoch: Epoch::new(1), validators, ..five.content().clone() };
    let (first, second) = (stage.set.clone(), ValidatorSet::new(content).unwrap());
    let sign = |attestation: Attestation, index: u16, set: &ValidatorSet, by: usize| {
        AttestationVote::sign(attestation, ValidatorIndex(index), set, &members::keys()[by].0)
    };
    let end = Attestation { next_terms: Some(Stage::other()), ..stage.attested(1).attestation };
    let certificate = |signers: [(u16, usize); 3]| {
        let votes: Vec<Verified<AttestationVote>> =
            signers.into_iter().map(|(index, by)| sign(end, index, &first, by)).collect();
        AttestationCertificate::collect(&first, &votes).unwrap().into_inner()
    };
    let honest = certificate([(1, 1), (2, 2), (3, 3)]);
    assert!(honest.clone().verify(&first).is_ok() && honest.verify(&second).is_err());
    assert!(certificate([(1, 1), (2, 2), (3, 4)]).verify(&first).is_err(), "the last one is of the second set");
    let later = Attestation { epoch: Epoch::new(1), ..end };
    assert!(sign(later, 0, &second, 0).into_inner().verify(&second).is_err(), "its seat is another one's");
    assert!(sign(later, 0, &first, 1).into_inner().verify(&second).is_err(), "it was signed for the first set");
    let vote = sign(later, 0, &second, 1);
    assert!((*vote).verify(&second).is_ok());
    assert_eq!(stage.step(Input::Attestation(vote)), [], "the first epoch's core takes what is of the second");
}

/// Its caches are cold, and a power failure has taken the blocks with which the epoch ended: it executes them and
/// elects again.
#[test]
fn case_21_who_starts_anew_at_an_epochs_end_elects_the_same_validators() {
    let mut world = world(&Plan { governance: Some(21), ..plan(5) });
    for epoch in 1..=10 {
        let node = epoch % 5;
        let elects = |world: &World| world.nodes[node].disk.terms.len() > epoch;
        until(&mut world, 20_000, "the epoch ends", elects);
        let elected = world.nodes[node].disk.terms[epoch].clone();
        world.crash(node, Some(epoch % 4));
        world.boot(node);
        let height = world.highest();
        reaches(&mut world, height + 5, 20_000, &[0, 1, 2, 3, 4]);
        assert_eq!(world.nodes[node].disk.terms[epoch], elected);
    }
}

/// Seed 13154872298047101873: nobody can send the last block as a final one before it is attested, and with one validator gone that
/// needed this one.
#[test]
fn an_epochs_last_block_is_final_also_where_the_proposals_come_after_the_finalization() {
    let ends = members::BEGIN.saturating_add(500);
    let mut stage = Stage::start_until(ends, 3, 1, Recovered::genesis(members::chain(), members::BEGIN));
    stage.confirm();
    let last = stage.block(1, &genesis());
    let closing = Block { height: last.height, ..stage.block(2, &last) };
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(last.digest()))));
    stage.step(Input::Certificate(stage.certificate(2, Subject::Finalize(closing.digest()))));
    for block in [last.clone(), closing] {
        stage.step(Input::Proposal(stage.proposal(block)));
    }
    assert_eq!(stage.core.last_final(), (last.height, last.digest()));
}

/// Votes to finalize are held back from the block on that ends the epoch; once all have left its view, its leader dies,
/// and the others go on without it for a while.
fn the_last_leader_dies(world: &mut World) {
    let epoch = world.nodes[0].epoch;
    let ends = world.nodes[0].disk.terms[epoch].ends;
    let last: Arc<Mutex<Option<(View, ValidatorIndex)>>> = Arc::default();
    let proposed = last.clone();
    world.filter = Some(Box::new(move |_, _, input| {
        let mut last = proposed.lock().unwrap();
        match input {
            Input::Proposal(proposal) if proposal.block.timestamp >= ends => {
                last.get_or_insert((proposal.block.view, proposal.leader));
                true
            }
            Input::Vote(vote) => last.is_none() || !matches!(vote.subject, Subject::Finalize(_)),
            _ => true,
        }
    }));
    until(world, 20_000, "the last block is notarized", |world| {
        let Some((view, _)) = *last.lock().unwrap() else { return false };
        (0..6).all(|node| world.nodes[node].core.as_ref().is_some_and(|core| core.view() > view))
    });
    assert_eq!(world.nodes[0].epoch, epoch, "the last block was final");
    let last = *last.lock().unwrap();
    let (_, leader) = last.unwrap();
    let leader = seats(world)[usize::from(leader.0)];
    world.crash(leader, None);
    world.filter = None;
    let others: Vec<usize> = (0..6).filter(|node| *node != leader).collect();
    let height = world.highest();
    reaches(world, height + 5, 20_000, &others);
    assert!(world.nodes[others[0]].epoch > epoch, "the epoch goes on");
    world.boot(leader);
}

#[test]
fn case_23_others_finish_the_epoch_whose_last_leader_died_and_whose_validators_change() {
    let mut world = world(&Plan { absent: vec![6], ..plan(7) });
    the_last_leader_dies(&mut world);
    until(&mut world, 20_000, "who never started has no seat", |world| !seats(world).contains(&6));
    world.boot(6);
    let epoch = world.nodes[0].epoch;
    until(&mut world, 20_000, "another epoch begins", |world| world.nodes[..6].iter().all(|node| node.epoch > epoch));
    the_last_leader_dies(&mut world);
    until(&mut world, 20_000, "who came has a seat", |world| seats(world).contains(&6));
}

/// By the last block of an epoch one goes and two come; by that of the next one all are others.
#[test]
fn case_23_several_validators_change_by_one_block_and_then_all_of_them() {
    let mut plan = plan(10);
    // Long enough for each of ten to make some batches in the half in which it can say that it is ready.
    plan.parameters.epoch_length = 8_000;
    let mut world = world(&plan);
    for (unready, expected) in [
        (vec![5, 6, 7, 8, 9], vec![0, 1, 2, 3, 4]),
        (vec![4, 7, 8, 9], vec![0, 1, 2, 3, 5, 6]),
        (vec![0, 1, 2, 3, 5, 6], vec![4, 7, 8, 9]),
    ] {
        world.unready = unready;
        let epoch = world.nodes[0].epoch;
        until(&mut world, 20_000, "the epoch ends", |world| world.nodes[0].epoch > epoch);
        assert_eq!(seats(&world), expected);
    }
    let height = world.highest();
    reaches(&mut world, height + 20, 20_000, &[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
}

/// All institutions that there can be approve each other, and all are elected.
#[test]
fn case_129_the_largest_election_takes_a_part_of_a_leaders_timeout() {
    let code = |place: u8| -> InstitutionCode {
        let letters = [place / 16, place % 16].map(|letter| char::from(b'A' + letter));
        letters.iter().collect::<String>().parse().unwrap()
    };
    let approvals: Vec<InstitutionCode> = (0..=u8::MAX).map(code).collect();
    let elector = |place: u8| Elector {
        code: code(place),
        stake: Weight::new(1_000 + u64::from(place)),
        approvals: approvals.clone(),
        node_key: None,
        candidate: Some(Candidate {
            vote_key: SecretKey::from_seed(&[place; 32]).public(),
            reveal: RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO },
        }),
        is_ready: true,
        is_barred: false,
        protocol: PARAMETERS.protocol,
        unjailed: None,
    };
    let electors: Vec<Elector> = (0..=u8::MAX).map(elector).collect();
    for election in [ElectionMethod::Top, ElectionMethod::Proportional] {
        let parameters = Parameters { election, validators_max: 256, ..PARAMETERS };
        let took = |_| {
            let begun = Instant::now();
            let set = elect(members::chain(), Epoch::new(1), &parameters, &electors).unwrap();
            assert_eq!(set.len(), 256);
            begun.elapsed()
        };
        let took = (0..suite_or_soak(1, 3)).map(took).min().unwrap();
        assert_timing!(
            took < Duration::from_millis(Parameters::DEFAULT.leader_timeout / 2),
            "{election:?} takes {took:?}"
        );
    }
}

/// A fifth one would count in the quorum of four: where it is not there, one more that fails would stop the chain.
#[test]
fn case_39_who_is_not_in_sync_is_not_elected_and_counts_in_no_quorum() {
    let mut world = world(&Plan { absent: vec![4], ..plan(5) });
    until(&mut world, 20_000, "the absent one loses its seat", |world| seats(world) == [0, 1, 2, 3]);
    world.crash(3, None);
    let height = world.highest();
    reaches(&mut world, height + 20, 30_000, &[0, 1, 2]);
    world.boot(3);
    world.boot(4);
    until(&mut world, 30_000, "all have seats", |world| seats(world) == [0, 1, 2, 3, 4]);
}

/// Three parts, none of which is a quorum, while epochs would end; healed in two steps.
#[test]
fn case_45_parts_that_were_apart_at_an_epochs_end_meet_by_certificates_alone() {
    let mut world = world(&Plan { batch_every: 100, ..plan(7) });
    reaches(&mut world, 5, 10_000, &[0, 1, 2, 3, 4, 5, 6]);
    for parts in [[0, 0, 0, 1, 1, 2, 2], [0, 0, 0, 0, 0, 2, 2]] {
        world.filter = Some(Box::new(move |from, to, _| parts[from] == parts[to]));
        let epoch = world.nodes[0].epoch;
        if parts[3] != parts[0] {
            world.run_until(world.now + 60_000, |_| false).unwrap();
            assert!(world.nodes.iter().all(|node| node.epoch <= epoch + 1), "an epoch ended without a quorum");
        } else {
            until(&mut world, 30_000, "five of seven go on", |world| {
                world.nodes[..5].iter().all(|node| node.epoch > epoch)
            });
        }
    }
    world.filter = None;
    let height = world.highest();
    reaches(&mut world, height + 3, 20_000, &[0, 1, 2, 3, 4, 5, 6]);
}

/// All nodes are stopped until the hour is over, as for work on them. The first leader after that lists the word of those alone
/// whom it wants to sit with it, and may date its block back into the epoch.
#[test]
fn where_nodes_had_no_time_to_say_that_they_are_ready_the_sitting_validators_go_on() {
    let parameters = Parameters { epoch_length: 60 * 60 * 1000, ..PARAMETERS };
    let set = members::set(&[1; 7]);
    let terms = EpochTerms { ends: Timestamp::new(parameters.epoch_length), ..first_terms(&set, parameters) };
    let elector = |place: usize| {
        let (code, (vote_key, reveal)) = (members::code(place), &members::keys()[place]);
        Elector {
            code,
            stake: Weight::new(1),
            approvals: vec![code],
            node_key: None,
            candidate: Some(Candidate { vote_key: vote_key.public(), reveal: reveal.anchor() }),
            is_ready: place < 5,
            is_barred: false,
            protocol: parameters.protocol,
            unjailed: None,
        }
    };
    // Blocks came at these seconds of the epoch.
    let check = |seconds: &[u64], seats: usize| {
        let (mut turns, mut last) = (Turns::new(&set), genesis());
        for (view, second) in (1..).zip(seconds) {
            (last.view, last.timestamp) = (View::new(view), Timestamp::new(second * 1000));
            turns.take(&last, &terms);
        }
        let next = next_terms(&terms, &last, &parameters, (0..7).map(elector).collect(), &turns);
        assert_eq!(next.validators.validators.len(), seats, "{seconds:?}");
    };
    check(&[1_500, 3_605], 7);
    check(&[1_500, 3_596, 3_605], 7);
    // Two were away, and all others could speak.
    check(&[1_500, 1_801, 3_599, 3_600], 5);
}

/// A validator and an observer, a block or many epochs behind: more than one answer, and just as many as one holds.
#[test]
fn case_55_who_was_away_catches_up_however_many_blocks_and_epochs_it_missed() {
    let mut world = world(&Plan { observers: 1, ..plan(4) });
    reaches(&mut world, 3, 10_000, &[0, 1, 2, 3, 4]);
    for (missed, node) in [1, 63, 65, 200].into_iter().flat_map(|missed| [(missed, 3), (missed, 4)]) {
        let others: Vec<usize> = (0..5).filter(|other| *other != node).collect();
        let height = world.highest();
        world.crash(node, None);
        reaches(&mut world, height + missed, 120_000, &others);
        world.boot(node);
        let height = world.highest();
        reaches(&mut world, height + 1, 8_000 + 50 * missed, &[0, 1, 2, 3, 4]);
    }
}

/// Members refuse a batch with an invalid transaction whole, so it is as if they could not get it: no leader's list
/// helps it.
#[test]
fn case_87_a_batch_that_nobody_accepts_costs_its_leader_a_view_and_halts_nobody() {
    let leader = Stage::voting(0).leader(1).0;
    let mut stage = Stage::voting((leader + 1) % 4);
    let batches = List::try_from(vec![Stage::other()]).unwrap();
    let block = Block { batches, ..stage.block(1, &genesis()) };
    stage.step(Input::Proposal(stage.proposal(block)));
    assert!(stage.fetched.contains(&Fetch::Proposed(vec![Stage::other()])));
    stage.wait(PARAMETERS.leader_timeout);
    assert_eq!(stage.votes(1), [Subject::Nullify]);
    let world = runs(&Plan { liars: vec![(3, Kind::WithheldBatches)], ..Plan::calm(4) });
    let ordered = world.checkers.final_blocks.blocks.iter().map(|block| block.batches.len()).sum::<usize>();
    assert!(ordered > 20, "{ordered} batches are ordered");
}
