//! What the core refuses, and where it stops: each branch that a schedule of faults hardly ever takes.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests stop where an expectation breaks")]

use syndic_consensus::agreement::{
    Disagreement, Fetch, Input, Output, Promise, Proven, Recovered, StopReason, Timer, VotingState,
};
use syndic_consensus::recovery::{RecoveryError, Vouched};
use syndic_sim::simulation::ledger::Ledger;
use syndic_sim::simulation::members::{self, BEGIN, PARAMETERS};
use syndic_sim::simulation::plan::Plan;
use syndic_sim::simulation::stage::{Stage, genesis};
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Certificate, Finality};
use syndic_types::codec::{List, Version};
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, Height, View};
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::verified::Verified;
use syndic_types::vote::{Attestation, AttestationVote, Start, Subject};

fn executed(height: u64, root: u8) -> Input {
    Input::Executed {
        height: Height::new(height),
        block: Digest::from_bytes([1; 32]),
        state_root: Digest::from_bytes([root; 32]),
        receipts_root: Digest::ZERO,
        next_terms: None,
    }
}

fn stopped(stage: &Stage) -> Option<StopReason> {
    match stage.core.voting_state() {
        VotingState::Stopped { reason } => Some(reason),
        _ => None,
    }
}

fn finalized(outputs: &[Output]) -> Vec<u64> {
    let heights = outputs.iter().filter_map(|output| match output {
        Output::Finalized { block, .. } => Some(block.height.get()),
        _ => None,
    });
    heights.collect()
}

/// What the three others attest of a block.
fn attested(stage: &Stage, block: &Block) -> Verified<AttestationCertificate> {
    let attestation = Attestation {
        version: Version,
        chain: members::chain(),
        epoch: Epoch::ZERO,
        height: block.height,
        block: block.digest(),
        state_root: Digest::ZERO,
        receipts_root: Digest::ZERO,
        next_terms: None,
    };
    let sign = |index: u16| {
        AttestationVote::sign(attestation, ValidatorIndex(index), &stage.set, &members::keys()[usize::from(index)].0)
    };
    AttestationCertificate::collect(&stage.set, &(1..4).map(sign).collect::<Vec<_>>()).unwrap()
}

fn finality(stage: &Stage, block: &Block) -> Proven {
    let certificate: Certificate = stage.certificate(block.view.get(), Subject::Finalize(block.digest())).into_inner();
    Proven::check(Finality::Finalization(certificate), &stage.set).unwrap()
}

#[test]
fn who_hears_its_own_key_attest_something_else_stops() {
    let mut stage = Stage::voting(0);
    stage.step(executed(1, 1));
    let said = stage.promised.iter().find_map(|promise| match promise {
        Promise::Attestation(vote) => Some(vote.attestation),
        _ => None,
    });
    let other = Attestation { state_root: Digest::ZERO, ..said.unwrap() };
    let vote = AttestationVote::sign(other, ValidatorIndex(0), &stage.set, &members::keys()[0].0);
    stage.step(Input::Attestation(vote));
    assert_eq!(stopped(&stage), Some(StopReason::ForeignAttestation { height: Height::new(1) }));
}

#[test]
fn a_quorum_that_found_another_result_is_reported_when_it_is_heard() {
    let mut stage = Stage::voting(0);
    stage.step(executed(1, 1));
    let quorum = stage.attested(1);
    let outputs = stage.step(Input::Attested(quorum.clone()));
    assert!(outputs.iter().any(|output| matches!(output, Output::Diverged { quorum: found, .. } if *found == quorum)));
}

#[test]
fn final_blocks_count_only_if_they_follow_and_their_last_one_is_proven() {
    let mut stage = Stage::voting(0);
    let first = stage.block(1, &genesis());
    let second = stage.block(2, &first);
    let third = stage.block(3, &second);
    let give = |stage: &mut Stage, blocks: &[&Block], finality: Proven| {
        let blocks = blocks.iter().map(|block| (*block).clone()).collect();
        finalized(&stage.step(Input::FinalBlocks { blocks, finality }))
    };
    let of_second = finality(&stage, &second);
    assert!(give(&mut stage, &[&second], of_second.clone()).is_empty(), "one is missing");
    assert!(give(&mut stage, &[&first], of_second.clone()).is_empty(), "nothing proves the first alone");
    assert_eq!(give(&mut stage, &[&first, &second], of_second), [1, 2]);

    // Attested, without a certificate that ends its view: the view is over all the same.
    let certificate = attested(&stage, &third).into_inner();
    let of_third = Proven::check(Finality::Attested(certificate), &stage.set).unwrap();
    assert_eq!(give(&mut stage, &[&third], of_third), [3]);
    assert_eq!(stage.core.view(), View::new(4));

    // Known blocks bring a newer attestation.
    let newer = attested(&stage, &stage.block(9, &third));
    let known = Input::FinalBlocks { blocks: vec![third], finality: Proven::Attested(newer.clone()) };
    assert!(stage.step(known).contains(&Output::NewAttested(newer)));
}

#[test]
fn a_recovery_proves_the_block_that_more_than_two_thirds_of_the_stake_named_and_no_other() {
    let mut stage = Stage::voting(0);
    let (named, other) = (stage.block(1, &genesis()), stage.block(2, &genesis()));
    let content = Recovery {
        version: Version,
        chain: members::chain(),
        number: 1,
        made: BEGIN,
        height: named.height,
        block: named.digest(),
        block_epoch: named.epoch,
        validators: List::new(),
    };
    let ledger = Ledger::new(&genesis(), &Plan::calm(4));
    let institutions = ledger.state(&genesis().digest()).institutions();
    let institutions: Vec<_> = institutions.map(|(code, state)| (code, state.clone())).collect();
    let signed_by = |count: usize| {
        let signatures = (0..count).map(|place| members::signed_by_operator(members::code(place), &content.digest()));
        Vouched::by(&SignedRecovery { content: content.clone(), signatures: signatures.collect() }, &institutions)
    };
    assert!(matches!(signed_by(2), Err(RecoveryError::FewSigned { .. })));
    let finality = Proven::Recovery(signed_by(3).unwrap());
    let mut give =
        |block: Block| finalized(&stage.step(Input::FinalBlocks { blocks: vec![block], finality: finality.clone() }));
    assert!(give(other).is_empty());
    assert_eq!(give(named), [1]);
}

/// More than a third of the weight lied: there is nothing to go on with, and the node says so.
#[test]
fn a_finalization_beside_the_final_chain_stops_the_node() {
    for height in [1, 2] {
        let mut stage = Stage::voting(0);
        let first = stage.block(1, &genesis());
        let blocks = vec![first.clone()];
        let proof = finality(&stage, &first);
        assert_eq!(finalized(&stage.step(Input::FinalBlocks { blocks, finality: proof })), [1]);
        let elsewhere = Block { height: Height::new(height), parent: Stage::other(), ..stage.block(2, &first) };
        stage.step(Input::Certificate(stage.certificate(2, Subject::Finalize(elsewhere.digest()))));
        assert!(stage.fetched.contains(&Fetch::Block(elsewhere.digest())));
        stage.step(Input::Block(elsewhere));
        assert_eq!(stopped(&stage), Some(StopReason::ConflictingFinalization { height: Height::new(1) }));
    }
}

#[test]
fn a_block_is_put_on_nothing_that_is_not_notarized_yet_or_comes_later() {
    let voter = (Stage::voting(0).leader(2).0 + 1) % 4;
    let notarized = |stage: &Stage, block: &Block| stage.votes(2).contains(&Subject::Notarize(block.digest()));
    let mut stage = Stage::voting(voter);
    let first = stage.block(1, &genesis());
    stage.step(Input::Proposal(stage.proposal(first.clone())));
    stage.step(Input::Certificate(stage.certificate(1, Subject::Nullify)));
    let second = stage.block(2, &first);
    stage.step(Input::Proposal(stage.proposal(second.clone())));
    assert!(!notarized(&stage, &second), "nobody has shown that its parent is notarized");
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(first.digest()))));
    assert!(notarized(&stage, &second), "it was kept, and judged again");

    // A quorum that lies notarizes in view 1 what says that it is of view 9.
    let mut stage = Stage::voting(voter);
    let later = stage.block(9, &genesis());
    stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(later.digest()))));
    stage.step(Input::Block(later.clone()));
    let second = stage.block(2, &later);
    stage.step(Input::Proposal(stage.proposal(second.clone())));
    assert!(!notarized(&stage, &second));
}

#[test]
fn a_leader_whose_reveal_chain_is_at_its_end_proposes_nothing() {
    let far = View::new(4 * (1 << 14) + 8);
    let own = Stage::voting(0).leader(far.get() + 1);
    let mut stage = Stage::voting(own.0);
    let block = Block { view: far, ..stage.block(1, &genesis()) };
    let proof = finality(&stage, &block);
    assert_eq!(finalized(&stage.step(Input::FinalBlocks { blocks: vec![block], finality: proof })), [1]);
    stage.wait(10_000);
    assert_eq!(stage.core.view(), View::new(far.get() + 1));
    assert!(!stage.promised.iter().any(|promise| matches!(promise, Promise::Proposal(_))));
}

#[test]
fn what_a_member_announces_and_nobody_has_is_remembered_up_to_a_bound() {
    let mut stage = Stage::voting(0);
    let digest = |number: u32| {
        let mut bytes = [7; 32];
        bytes[..4].copy_from_slice(&number.to_le_bytes());
        Digest::from_bytes(bytes)
    };
    let announce = |stage: &mut Stage, from: u16, batches: Vec<Digest>| {
        stage.step(Input::Announced { epoch: Epoch::ZERO, from: ValidatorIndex(from), batches })
    };
    announce(&mut stage, 1, (0..16_385).map(digest).collect());
    let wanted = |stage: &mut Stage, number: u32| {
        announce(stage, 2, vec![digest(number)]);
        stage.fetched.clear();
        stage.step(Input::Timer(Timer::Resend));
        stage.fetched.iter().any(|what| matches!(what, Fetch::Batches(batches) if batches.contains(&digest(number))))
    };
    assert!(wanted(&mut stage, 16_383), "two of four have it, and one may lie");
    assert!(!wanted(&mut stage, 16_384), "only one counts: the first one's announcement was one too many");
}

#[test]
fn a_disk_that_knows_a_newer_start_of_its_own_key_never_votes() {
    let stage = Stage::voting(0);
    let newer = Start::sign(2, [3; 16], ValidatorIndex(0), &stage.set, &members::keys()[0].0);
    let recovered = Recovered { starts: vec![newer], ..Recovered::genesis(members::chain(), BEGIN) };
    assert_eq!(stopped(&Stage::start(0, 1, recovered)), Some(StopReason::NewerStart { own: 1, newer: 2 }));
}

#[test]
fn a_timer_that_fires_early_is_set_again() {
    let voter = (Stage::voting(0).leader(1).0 + 1) % 4;
    let mut stage = Stage::voting(voter);
    stage.step(Input::Proposal(stage.proposal(Block { batches: List::new(), ..stage.block(1, &genesis()) })));
    let due = stage.timers[&Timer::Leader];
    let outputs = stage.step(Input::Timer(Timer::Leader));
    assert!(outputs.contains(&Output::SetTimer(Timer::Leader, due)));
    assert!(!stage.votes(1).contains(&Subject::Nullify));
}

#[test]
fn a_batch_that_is_held_already_is_not_announced_again() {
    let mut stage = Stage::voting(0);
    let batch = stage.batch(0, Stage::other(), stage.now);
    let announces = |outputs: &[Output]| {
        outputs.iter().any(|output| {
            matches!(output, Output::Send(_, Message::Announce { .. }) | Output::SetTimer(Timer::Announce, _))
        })
    };
    assert!(announces(&stage.step(Input::BatchHeld(batch))));
    stage.wait(100);
    assert!(!announces(&stage.step(Input::BatchHeld(batch))));
}

#[test]
fn nothing_is_ordered_after_the_last_block_of_an_epoch() {
    let voter = (Stage::voting(0).leader(2).0 + 1) % 4;
    for has_content in [true, false] {
        let ends = BEGIN.saturating_add(1_000);
        let mut stage = Stage::start_until(ends, voter, 1, Recovered::genesis(members::chain(), BEGIN));
        stage.confirm();
        let batch = stage.batch(0, Stage::other(), BEGIN);
        stage.step(Input::BatchHeld(batch));
        let last = stage.block(1, &genesis());
        stage.step(Input::Proposal(stage.proposal(last.clone())));
        stage.step(Input::Certificate(stage.certificate(1, Subject::Notarize(last.digest()))));
        let batches = List::try_from(if has_content { vec![batch.digest] } else { Vec::new() }).unwrap();
        let after = Block { height: last.height, batches, ..stage.block(2, &last) };
        stage.step(Input::Proposal(stage.proposal(after.clone())));
        assert_eq!(stage.votes(2).contains(&Subject::Notarize(after.digest())), !has_content);
    }
}

#[test]
fn content_is_at_most_k_heights_above_what_is_attested() {
    let highest = PARAMETERS.execution_lag_max;
    let order = Stage::voting(0);
    let leads = |voter: u16| [highest, highest + 1].iter().any(|view| order.leader(*view).0 == voter);
    let mut stage = Stage::voting((0..4).find(|voter| !leads(*voter)).unwrap());
    let mut blocks = vec![genesis()];
    for view in 1..highest {
        blocks.push(stage.block(view, &blocks[blocks.len() - 1]));
    }
    let below = blocks[blocks.len() - 1].clone();
    let proof = finality(&stage, &below);
    assert_eq!(finalized(&stage.step(Input::FinalBlocks { blocks: blocks.split_off(1), finality: proof })).len(), 15);

    let mut propose = |view: u64, parent: &Block| {
        let batch = stage.batch(0, Digest::from_bytes([view as u8; 32]), BEGIN);
        stage.step(Input::BatchHeld(batch));
        let block = Block { batches: List::try_from(vec![batch.digest]).unwrap(), ..stage.block(view, parent) };
        stage.step(Input::Proposal(stage.proposal(block.clone())));
        block
    };
    let last = propose(highest, &below);
    let above = propose(highest + 1, &last);
    let notarize = |block: &Block| Subject::Notarize(block.digest());
    assert!(stage.votes(highest).contains(&notarize(&last)));
    stage.step(Input::Certificate(stage.certificate(highest, notarize(&last))));
    assert_eq!(stage.core.view(), View::new(highest + 1));
    assert!(!stage.votes(highest + 1).contains(&notarize(&above)));
    stage.step(Input::Attested(attested(&stage, &stage.block(1, &genesis()))));
    assert!(stage.votes(highest + 1).contains(&notarize(&above)), "it was kept, and judged again");
}

/// Case 151: half of the validators run another program. Nothing is attested any more, and everybody can say who found what.
#[test]
fn case_151_where_no_result_can_get_a_quorum_it_is_known_who_found_what() {
    let mut stage = Stage::voting(0);
    let attest = |stage: &mut Stage, by: u16, height: u64, root: u8| {
        let found = Attestation {
            version: Version,
            chain: members::chain(),
            epoch: Epoch::ZERO,
            height: Height::new(height),
            block: Digest::from_bytes([1; 32]),
            state_root: Digest::from_bytes([root; 32]),
            receipts_root: Digest::ZERO,
            next_terms: None,
        };
        let key = &members::keys()[usize::from(by)].0;
        stage.step(Input::Attestation(AttestationVote::sign(found, ValidatorIndex(by), &stage.set, key)));
    };
    stage.step(executed(1, 1));
    // A liar, and one who has not spoken: two more make a quorum with it.
    attest(&mut stage, 1, 1, 9);
    attest(&mut stage, 2, 1, 1);
    assert_eq!(stage.core.disagreement(), None);
    attest(&mut stage, 3, 1, 1);
    assert_eq!(stage.core.disagreement(), None);
    for height in 2..4 {
        stage.step(executed(height, 1));
        attest(&mut stage, 2, height, 1);
        attest(&mut stage, 3, height, 2);
        assert_eq!(stage.core.disagreement().map(|found| found.height.get()), (height > 2).then_some(2));
        attest(&mut stage, 1, height, 2);
        let sides = [[0, 2], [1, 3]].map(|side| side.map(ValidatorIndex).to_vec()).to_vec();
        assert_eq!(stage.core.disagreement(), Some(Disagreement { height: Height::new(2), sides }));
    }
    assert_eq!(stopped(&stage), None, "nobody knows which of the two is right");
}

#[test]
fn no_certificate_is_kept_ahead_of_the_current_view() {
    let mut stage = Stage::voting(0);
    let mut highest = 0;
    let subjects = [Subject::Nullify, Subject::Notarize(Stage::other()), Subject::Finalize(Stage::other())];
    for (view, subject) in [5_000, 70, 1_000_000].into_iter().zip(subjects) {
        let certificate = stage.certificate(view, subject);
        let outputs = stage.step(Input::Certificate(certificate.clone()));
        let kept = outputs.iter().filter(|output| matches!(output, Output::KeepCertificate(_))).count();
        highest = view.max(highest);
        assert_eq!((kept, stage.core.view().get()), (1, highest + 1));
        let again = stage.step(Input::Certificate(certificate));
        assert!(!again.iter().any(|output| matches!(output, Output::KeepCertificate(_))));
    }
}
