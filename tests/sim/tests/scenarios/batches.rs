//! How batches come into blocks, tried on the agreement core: when they are announced, which of them a leader lists, and how long
//! it waits before it does.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use std::collections::BTreeSet;
use syndic_consensus::agreement::{BatchInfo, Input, Output, Promise, Timer, To};
use syndic_sim::simulation::members::PARAMETERS;
use syndic_sim::simulation::stage::{Stage, genesis};
use syndic_types::block::Block;
use syndic_types::codec::List;
use syndic_types::hash::{Context, Digest, hash};
use syndic_types::message::Message;
use syndic_types::numbers::Epoch;
use syndic_types::vote::Subject;

/// A core that leads view 3, with a batch of some bytes that it could list, at the moment at which view 2 ends; the block of that was
/// on its way for a while.
fn leads_next(ends_with_block: bool, batches_before: u8, bytes: u64, age: u64) -> Stage {
    let leader = Stage::voting(0).leader(3);
    let mut stage = Stage::voting(leader.0);
    let calm = stage.block(1, &genesis());
    stage.step(Input::Proposal(stage.proposal(calm.clone())));
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(calm.digest()))));
    stage.now = stage.now.saturating_add(1);
    let batch = BatchInfo { bytes, ..stage.batch(0, Stage::other(), stage.now) };
    stage.step(Input::BatchHeld(batch));
    for from in stage.set.indices().filter(|index| *index != leader).collect::<Vec<_>>() {
        stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![batch.digest] });
    }
    let mut block = stage.block(2, &calm);
    let before = (0..batches_before).map(|number| Digest::from_bytes([0xb0 | number; 32]));
    block.batches = List::try_from(before.collect::<Vec<_>>()).unwrap();
    stage.now = stage.now.saturating_add(age);
    let proposal = stage.proposal(block);
    let subject = if ends_with_block { Subject::Notarize(proposal.block.digest()) } else { Subject::Nullify };
    stage.step(Input::Proposal(proposal));
    let certificate = stage.certificate(2, subject);
    stage.step(Input::Certificate(certificate));
    stage
}

/// Under load blocks are fewer and fuller for it; who pays alone does not wait, or not for long beside others' bulk, and what was
/// lost is made up for at once.
#[test]
fn a_leader_pauses_after_a_block_of_several_batches() {
    let has_proposed = |stage: &Stage| stage.promised.iter().any(|promise| matches!(promise, Promise::Proposal(_)));
    for (bytes, age, pause) in [(100_000, 0, 50), (1_000, 0, 10), (100_000, 40, 40)] {
        let mut stage = leads_next(true, 2, bytes, age);
        stage.wait(pause - 1);
        assert!(!has_proposed(&stage), "it did not pause for {bytes} bytes");
        stage.wait(1);
        assert!(has_proposed(&stage), "it pauses for too long for {bytes} bytes");
        assert!(has_proposed(&leads_next(true, 1, bytes, 0)) && has_proposed(&leads_next(false, 2, bytes, 0)));
    }
    assert!(has_proposed(&leads_next(true, 2, 100_000, 80)), "it pauses though the last block took long");
}

/// A member that lets its turn pass while it sends a few batches must not make the payment after the next one wait too.
#[test]
fn what_gathered_in_a_slow_turn_is_no_reason_to_pause_also_once_it_is_final() {
    let proposes_at_once = |took: u64| {
        let leader = Stage::voting(0).leader(3);
        let (mut stage, mut parent) = (Stage::voting(leader.0), genesis());
        for (view, after) in [(1, 1), (2, took)] {
            stage.wait(after);
            let batches = [0xa0, 0xb0].map(|number| Digest::from_bytes([number + view; 32]));
            parent = Block { batches: List::try_from(batches.to_vec()).unwrap(), ..stage.block(view.into(), &parent) };
            stage.step(Input::Certificate(stage.certificate(view.into(), Subject::Finalize(parent.digest()))));
            stage.step(Input::Block(parent.clone()));
        }
        stage.step(Input::BatchHeld(stage.batch(0, Stage::other(), stage.now)));
        for from in stage.set.indices().filter(|index| *index != leader).collect::<Vec<_>>() {
            stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![Stage::other()] });
        }
        stage.promised.iter().any(|promise| matches!(promise, Promise::Proposal(_)))
    };
    assert_eq!([199, 200].map(proposes_at_once), [false, true]);
}

#[test]
fn a_leader_pauses_for_longer_while_final_blocks_wait_to_be_executed() {
    let has_proposed = |stage: &Stage| stage.promised.iter().any(|promise| matches!(promise, Promise::Proposal(_)));
    let after = |blocks: u64| {
        let leader = Stage::voting(0).leader(blocks + 1);
        let (mut stage, mut parent) = (Stage::voting(leader.0), genesis());
        for view in 1..=blocks {
            stage.wait(1);
            parent = stage.block(view, &parent);
            stage.step(Input::Certificate(stage.certificate(view, Subject::Finalize(parent.digest()))));
            stage.step(Input::Block(parent.clone()));
        }
        stage.step(Input::BatchHeld(stage.batch(0, Stage::other(), stage.now)));
        for from in stage.set.indices().filter(|index| *index != leader).collect::<Vec<_>>() {
            stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![Stage::other()] });
        }
        stage
    };
    assert!(has_proposed(&after(3)), "three blocks are no backlog");
    let mut stage = after(4);
    stage.wait(PARAMETERS.leader_timeout_short * 3 / 4 - 1);
    assert!(!has_proposed(&stage), "it did not pause");
    stage.wait(1);
    assert!(has_proposed(&stage), "it pauses for too long");
    let mut stage = after(4);
    stage.step(Input::Attested(stage.attested(1)));
    assert!(has_proposed(&stage), "it pauses though execution has caught up");
}

/// After a slow leader's turn some of what waits is ordered in a block that is executed soon, and the next leader takes the rest. Where
/// all links are slow, blocks are as full as ever.
#[test]
fn after_a_slow_turn_a_small_block_comes_first_and_then_all_others() {
    let digest = |number: u8| Digest::from_bytes([number; 32]);
    let listed = |took: u64, leads: u64, first: &[u8]| {
        let leader = Stage::voting(0).leader(leads);
        let mut stage = Stage::voting(leader.0);
        for number in 1..=8 {
            let created = stage.now.saturating_add(number.into());
            let batch = stage.batch(usize::from(number % 4), digest(number), created);
            stage.step(Input::BatchHeld(BatchInfo { bytes: 20 * 1024, ..batch }));
        }
        for from in stage.set.indices().filter(|index| *index != leader).collect::<Vec<_>>() {
            stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: (1..=8).map(digest).collect() });
        }
        let mut parent = genesis();
        for view in 1..leads {
            let mut block = stage.block(view, &parent);
            // The second has several batches, so that the next leader has a reason to pause.
            let batches = if view == 1 { first } else { &[0xa0, 0xb0] };
            block.batches = List::try_from(batches.iter().copied().map(digest).collect::<Vec<_>>()).unwrap();
            stage.step(Input::Proposal(stage.proposal(block.clone())));
            stage.now = stage.now.saturating_add(if view == 1 { took } else { 1 });
            stage.step(Input::Certificate(stage.certificate(view, Subject::Notarize(block.digest()))));
            parent = block;
        }
        stage.promised.iter().find_map(|promise| match promise {
            Promise::Proposal(proposal) => Some(proposal.block.batches.to_vec()),
            _ => None,
        })
    };
    // Two authors' first ones.
    let is_first = |batch: &Digest| (1..=4).any(|number| *batch == digest(number));
    assert!(listed(200, 2, &[]).is_some_and(|some| some.len() == 2 && some.iter().all(is_first)));
    assert_eq!(listed(200, 3, &[]).map(|all| all.len()), Some(8), "the next leader waits, or leaves some");
    assert_eq!(listed(1, 3, &[]), None, "it does not pause after a turn that took no time");
    assert_eq!(listed(200, 2, &[1, 2]).map(|all| all.len()), Some(6), "a full block is followed by a small one");
}

/// A batch counts by what its instructions ask for, which can be more than a block takes.
#[test]
fn a_batch_that_counts_for_more_than_a_block_has_one_to_itself() {
    let [heavy, light] = [1, 2].map(|number| Digest::from_bytes([number; 32]));
    let holding = |own: u16| {
        let mut stage = Stage::voting(own);
        let bytes = PARAMETERS.block_bytes_max + 1;
        stage.step(Input::BatchHeld(BatchInfo { bytes, ..stage.batch(0, heavy, stage.now.saturating_sub(1)) }));
        stage.step(Input::BatchHeld(stage.batch(0, light, stage.now)));
        stage
    };
    let leader = Stage::voting(0).leader(1);
    let mut stage = holding(leader.0);
    let others: Vec<_> = stage.set.indices().filter(|index| *index != leader).collect();
    for from in &others {
        stage.step(Input::Announced { epoch: Epoch::ZERO, from: *from, batches: vec![heavy, light] });
    }
    let is_alone = |promise: &Promise| matches!(promise, Promise::Proposal(it) if *it.block.batches == [heavy]);
    assert!(stage.promised.iter().any(is_alone), "{:?}", stage.promised);
    let is_notarized = |batches: Vec<Digest>| {
        let mut stage = holding(others[0].0);
        let block = Block { batches: List::try_from(batches).unwrap(), ..stage.block(1, &genesis()) };
        stage.step(Input::Proposal(stage.proposal(block.clone())));
        stage.votes(1).contains(&Subject::Notarize(block.digest()))
    };
    assert_eq!([vec![heavy], vec![heavy, light]].map(is_notarized), [true, false]);
}

/// The first batch after a while is announced at once, those that follow it closely together.
#[test]
fn batches_that_come_closely_are_announced_together() {
    let mut stage = Stage::voting(0);
    let announced = |outputs: &[Output]| -> usize {
        let sizes = outputs.iter().filter_map(|output| match output {
            Output::Send(To::All, Message::Announce { batches, .. }) => Some(batches.len()),
            _ => None,
        });
        sizes.sum()
    };
    for (number, expected) in [(1, 1), (2, 0), (3, 0), (4, 0)] {
        let digest = Digest::from_bytes([number; 32]);
        let batch = stage.batch(0, digest, stage.now);
        assert_eq!(announced(&stage.step(Input::BatchHeld(batch))), expected, "batch {number}");
        stage.wait(1);
    }
    stage.now = stage.now.saturating_add(20);
    assert_eq!(announced(&stage.step(Input::Timer(Timer::Announce))), 3);
}

/// Who waits for one payment before making the next does not wait for the pause between announcements as well.
#[test]
fn after_a_final_block_a_batch_is_announced_at_once() {
    let mut stage = Stage::voting(0);
    let [first, second, third] = [1, 2, 3].map(|number| Digest::from_bytes([number; 32]));
    let hold = |stage: &mut Stage, digest| announced(&stage.step(Input::BatchHeld(stage.batch(0, digest, stage.now))));
    assert_eq!(hold(&mut stage, first), [first]);
    let block = Block { batches: List::try_from(vec![first]).unwrap(), ..stage.block(1, &genesis()) };
    stage.step(Input::Certificate(stage.certificate(1, Subject::Finalize(block.digest()))));
    stage.step(Input::Block(block));
    assert_eq!(hold(&mut stage, second), [second]);
    assert_eq!(hold(&mut stage, third), [], "one block ends one pause");
}

/// The author's clock may be ahead, or this node's behind. Nothing else may happen on a quiet chain.
#[test]
fn the_leader_proposes_and_the_others_start_its_time_when_a_batch_that_is_dated_ahead_can_be_listed() {
    let leader = Stage::voting(0).leader(1);
    for own in 0..4 {
        let mut stage = Stage::voting(own);
        let (begun, [listable, unannounced]) = (stage.now, [1, 2].map(|number| Digest::from_bytes([number; 32])));
        stage.step(Input::BatchHeld(stage.batch(0, listable, begun.saturating_add(30))));
        stage.step(Input::BatchHeld(stage.batch(1, unannounced, begun.saturating_add(10))));
        for from in stage.set.indices().filter(|index| index.0 != own).collect::<Vec<_>>() {
            stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![listable] });
        }
        stage.wait(20);
        stage.timers.remove(&Timer::Idle);
        // A timer that fires early is set again.
        stage.step(Input::Timer(Timer::Idle));
        stage.wait(10);
        let proposed = stage.promised.iter().find_map(|promise| match promise {
            Promise::Proposal(proposal) => Some(proposal.block.batches.to_vec()),
            _ => None,
        });
        assert_eq!(proposed, (own == leader.0).then(|| vec![listable]));
        assert_eq!(stage.timers[&Timer::Leader].since(begun), 30 + PARAMETERS.leader_timeout);
    }
}

/// An institution that makes many batches and dates them back takes only its turn in a block.
#[test]
fn nobodys_batches_keep_out_those_of_others() {
    let leader = Stage::voting(0).leader(1);
    let mut stage = Stage::voting(leader.0);
    let room = usize::from(PARAMETERS.block_batches_max);
    let batches: Vec<(usize, Digest)> =
        (0u8..).take(4 * room).map(|number| (0, Digest::from_bytes([number; 32]))).collect();
    let late = (1, Digest::from_bytes([0xdd; 32]));
    for (author, digest) in batches.into_iter().chain([late]) {
        let created = if author == 0 { stage.now.saturating_sub(1_000_000) } else { stage.now };
        // Held and announced, but not yet by a quorum.
        stage.step(Input::BatchHeld(stage.batch(author, digest, created)));
    }
    let all = |stage: &Stage| {
        let digests = (0u8..).take(4 * room).map(|number| Digest::from_bytes([number; 32]));
        digests.chain([late.1]).filter(|_| stage.core.view().get() == 1).collect::<Vec<_>>()
    };
    for from in stage.set.indices().filter(|index| *index != leader).take(2).collect::<Vec<_>>() {
        // The last announcement completes every quorum in one step.
        let batches = all(&stage);
        stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches });
    }
    let proposed = stage.promised.iter().find_map(|promise| match promise {
        Promise::Proposal(proposal) => Some(proposal.block.batches.to_vec()),
        _ => None,
    });
    let proposed = proposed.unwrap();
    assert!(proposed.len() == room && proposed.contains(&late.1), "{proposed:?}");
}

fn announced(outputs: &[Output]) -> Vec<Digest> {
    let of = |output: &Output| match output {
        Output::Send(To::All, Message::Announce { batches, .. }) => Some(batches.clone().into_vec()),
        _ => None,
    };
    outputs.iter().filter_map(of).flatten().collect()
}

/// One member's many batches, dated ahead, keep nobody else's from being announced again; and no load does.
#[test]
fn every_batch_that_waits_is_announced_again_however_many_there_are_and_whatever_moves() {
    let mut stage = Stage::voting(0);
    let ahead = stage.now.saturating_add(50_000);
    let digest = |number: u32| hash(Context::Batch, &number.to_be_bytes());
    for number in 0..2_000 {
        stage.step(Input::BatchHeld(stage.batch(1, digest(number), ahead.saturating_add(u64::from(number)))));
    }
    let honest = digest(9_999);
    stage.step(Input::BatchHeld(stage.batch(2, honest, stage.now)));
    stage.now = stage.now.saturating_add(100);
    stage.step(Input::Timer(Timer::Announce));
    let mut parent = genesis();
    let (mut again, mut seen) = (0, BTreeSet::new());
    // Views end every tenth of a second, so that nothing ever stands still.
    for view in 1..600 {
        let block = stage.block(view, &parent);
        let mut outputs = stage.step(Input::Certificate(stage.certificate(view, Subject::Finalize(block.digest()))));
        outputs.extend(stage.step(Input::Block(block.clone())));
        parent = block;
        stage.now = stage.now.saturating_add(100);
        if stage.timers.get(&Timer::Resend).is_some_and(|at| *at <= stage.now) {
            stage.timers.remove(&Timer::Resend);
            outputs.extend(stage.step(Input::Timer(Timer::Resend)));
        }
        let batches = announced(&outputs);
        again += usize::from(batches.contains(&honest));
        seen.extend(batches);
    }
    assert!(again >= 10, "announced again {again} times in a minute");
    assert!(seen.len() > 1_900, "{} of 2001", seen.len());
}

#[test]
fn a_leader_that_lost_its_last_slot_dates_its_block_ahead_within_the_tolerance() {
    for (ahead, is_listed) in [(PARAMETERS.clock_drift_max, true), (PARAMETERS.clock_drift_max + 1, false)] {
        let leader = Stage::voting(0).leader(1);
        let mut stage = Stage::voting(leader.0);
        let next_slot = (2..).find(|view| stage.leader(*view) == leader).unwrap();
        for view in 1..next_slot {
            stage.step(Input::Certificate(stage.certificate(view, Subject::Nullify)));
        }
        let (digest, created) = (Stage::other(), stage.now.saturating_add(ahead));
        stage.step(Input::BatchHeld(stage.batch(0, digest, created)));
        for from in stage.set.indices().filter(|index| *index != leader).collect::<Vec<_>>() {
            stage.step(Input::Announced { epoch: Epoch::ZERO, from, batches: vec![digest] });
        }
        let proposed = stage.promised.iter().find_map(|promise| match promise {
            Promise::Proposal(proposal) => Some((proposal.block.timestamp, proposal.block.batches.to_vec())),
            _ => None,
        });
        assert_eq!(proposed, is_listed.then(|| (created, vec![digest])));
    }
}
