//! Who validates and why, who would validate next, and what a proposal would do to that.

use super::*;
use crate::routes::elections::Trial;
use syndic_api_schema::election::TrialElection;
use syndic_api_schema::governance::{Proposal, TrialAnswer, TrialRequest};
use syndic_api_schema::validator::StakeShare;
use syndic_consensus::turns::Turns;
use syndic_node_core::process::machines::MachineLink;
use syndic_types::governance::Change;
use syndic_types::institution::InstitutionCode;
use syndic_types::state::{InstitutionState, InstitutionStatus, Offence};
use syndic_types::transaction::TransactionId;

/// An election at the beginning of an epoch, when these are heard.
fn trial(world: &World, heard: &str) -> Trial {
    let (shared, parameters) = (&world.shared, world.shared.epoch().terms.parameters);
    let trial = Trial::of(shared, parameters, (*shared.members.present()).clone());
    let now = trial.epoch.terms.ends.saturating_sub(parameters.epoch_length);
    Trial { heard: heard.split_whitespace().map(|code| code.parse().unwrap()).collect(), now, ..trial }
}

fn text(election: &TrialElection) -> String {
    let elected: Vec<&str> = election.validators.iter().map(|each| each.institution.as_str()).collect();
    let left_out = election.left_out.iter().map(|each| format!("; {} {:?}", each.institution, each.reason));
    let sitting = if election.sitting_go_on { " go on" } else { "" };
    let left_out: String = left_out.collect();
    format!("{}{sitting}, {} of {}{left_out}", elected.join(" "), election.weight_heard, election.weight_total)
}

fn check(trial: &Trial, expected: &str) {
    assert_eq!(text(&trial.hold()), expected);
}

#[tokio::test]
async fn validators_show_by_whose_stake_they_sit_who_leads_next_and_who_missed_turns() {
    let mut world = World::new().await;
    let list: ValidatorList = world.get(routes::VALIDATORS).await;
    assert_eq!((list.is_explained, list.next_leaders.join(" ")), (true, "AA BB CC DD AA BB CC DD".to_owned()));
    assert_eq!(
        list.validators[1].stake_behind,
        [StakeShare { hundredths: Default::default(), by: "BB".to_owned(), stake: Whole(100) }]
    );
    assert_eq!(list.validators[1].views_led, None);
    world.step();
    let list: ValidatorList = world.get(routes::VALIDATORS).await;
    assert_eq!((list.next_leaders[0].as_str(), list.validators[0].views_led), ("BB", Some(Whole(1))));
    // The third view had the first block.
    let mut turns = Turns::new(&world.shared.epoch().set);
    turns.block(View::new(3));
    world.shared.board.post_turns(Epoch::ZERO, turns);
    let list: ValidatorList = world.get(routes::VALIDATORS).await;
    let counts: Vec<_> =
        list.validators.iter().map(|each| (each.views_led, each.views_missed, each.recent_missed)).collect();
    let counted = |led, missed| (Some(Whole(led)), Some(Whole(missed)), Some(Whole(missed)));
    assert_eq!(counts, [counted(1, 1), counted(1, 1), counted(1, 0), counted(0, 0)]);
}

#[tokio::test]
async fn an_election_on_trial_counts_the_weight_that_is_there_and_says_who_is_left_out() {
    let world = World::of(five_banks()).await;
    check(&trial(&world, "AA BB CC DD EE"), "AA BB CC DD EE, 500 of 500");
    check(&trial(&world, "AA BB CC DD"), "AA BB CC DD, 400 of 400; EE NotReady");
    let few = trial(&world, "AA BB CC");
    check(&few, "AA BB CC DD EE go on, 300 of 500");
    assert!(few.hold().warning().unwrap().contains("unless the nodes of DD, EE reconnect"));
    // There is no time left to say that one is ready.
    let late = trial(&world, "AA BB CC DD EE");
    check(&Trial { now: late.epoch.terms.ends, ..late }, "AA BB CC DD EE go on, 500 of 500");

    let last: InstitutionCode = "EE".parse().unwrap();
    let changed = |change: fn(&mut InstitutionState)| {
        let mut trial = trial(&world, "AA BB CC DD EE");
        change(trial.members.get_mut(&last).unwrap());
        trial
    };
    check(&changed(|member| member.status = InstitutionStatus::Suspended), "AA BB CC DD, 400 of 400; EE Suspended");
    check(&changed(|member| member.approvals = List::new()), "AA BB CC DD, 400 of 400; EE NoStake");
    let barred = changed(|member| {
        let transaction = TransactionId(Digest::ZERO);
        member.offence = Some(Offence { set: Digest::ZERO, view: View::ZERO, transaction });
    });
    check(&barred, "AA BB CC DD, 400 of 400; EE Barred");
    // It missed each fifth view.
    let mut absent = trial(&world, "AA BB CC DD EE");
    (1..=21).filter(|view| view % 5 != 0).for_each(|view| absent.turns.block(View::new(view)));
    check(&absent, "AA BB CC DD, 400 of 400; EE Jailed");
    let mut full = trial(&world, "AA BB CC DD EE");
    full.parameters.validators_max = 4;
    check(&full, "AA BB CC DD, 400 of 400; EE LessStake");
}

#[tokio::test]
async fn who_is_admitted_in_an_epoch_is_not_counted_on_at_its_end() {
    let world = World::of(five_banks()).await;
    let mut trial = trial(&world, "AA BB CC FF");
    let (code, mut new) = ("FF".parse().unwrap(), trial.members.values().last().unwrap().clone());
    new.approvals = List::try_from(vec![code]).unwrap();
    new.candidate.as_mut().unwrap().vote_key = key(6).public();
    trial.members.values_mut().skip(3).for_each(|member| member.status = InstitutionStatus::Suspended);
    trial.members.insert(code, new);
    check(&trial, "AA BB CC DD EE go on, 300 of 500; FF NotReady");
    assert!(trial.hold().left_out[0].advice.contains("new in this epoch"));
}

#[tokio::test]
async fn changes_are_tried_before_they_are_proposed() {
    let world = World::of(five_banks()).await;
    let change = Change::Remove { institution: "EE".parse().unwrap() };
    let request = |count| TrialRequest { by: "AA".to_owned(), changes: vec![(&change).into(); count] };
    let (_, answer): (_, TrialAnswer) = world.post(routes::PROPOSALS_TRIAL, &request(1)).await;
    assert_eq!(text(&answer.election.unwrap()), "AA BB CC DD go on, 100 of 400");
    assert!(!answer.is_decided_alone && answer.warnings[0].contains("no quorum"), "{:?}", answer.warnings);
    let (_, answer): (_, TrialAnswer) = world.post(routes::PROPOSALS_TRIAL, &request(2)).await;
    assert!(answer.election.is_none() && answer.warnings[0].contains("cannot take effect"), "{answer:?}");
    let (status, _): (_, Problem) = world.post(routes::PROPOSALS_TRIAL, &request(17)).await;
    assert_eq!(status, 400);
}

#[tokio::test]
async fn who_gives_up_its_vote_key_sees_beforehand_what_the_others_have() {
    let world = World::of(five_banks()).await;
    // The only node that is heard here is its own.
    let election: TrialElection = world.get("/v1/election?renews=AA").await;
    assert_eq!((election.weight_heard, election.weight_total, election.is_quorum), (Whole(0), Whole(500), false));
    let election: TrialElection = world.get("/v1/election?withdraws=EE").await;
    assert!(election.sitting_go_on && election.left_out.is_empty(), "{election:?}");
    assert_eq!(world.problem("/v1/election?withdraws=ZZ").await.code, ProblemKind::NotFound);
    assert_eq!(world.problem("/v1/election?renews=1").await.code, ProblemKind::Malformed);
    // A chain of one epoch elects nobody.
    let election: TrialElection = World::new().await.get(routes::ELECTION).await;
    assert_eq!(text(&election), "AA BB CC DD, 100 of 400");
}

#[tokio::test]
async fn a_proposal_shows_what_weight_it_leaves_and_how_it_is_taken_back() {
    let mut world = World::of(five_banks()).await;
    let changes = vec![
        Change::Remove { institution: "EE".parse().unwrap() },
        Change::SetStake { institution: "BB".parse().unwrap(), stake: Weight::new(300) },
    ];
    let changes = List::try_from(changes).unwrap();
    let instruction = Instruction::Propose { by: "AA".parse().unwrap(), changes, reason: "a test".parse().unwrap() };
    let operator = [key(100 + b'A')];
    let mut content = world.sign(instruction, clock::now().saturating_add(60_000)).content;
    content.signers = signers_of(&operator);
    let (status, _): (_, TransactionStatus) = world.submit(&content.sign(&operator)).await;
    assert_eq!(status, 202);
    world.step();
    let proposal: Proposal = world.get("/v1/proposals/1").await;
    assert_eq!(text(&proposal.election.unwrap()), "AA BB CC DD go on, 100 of 400");
    assert!(proposal.warnings[0].contains("no quorum (connected voting weight 100 of 400)"), "{:?}", proposal.warnings);
    let undo: Vec<String> = proposal.differences.into_iter().filter_map(|difference| difference.undo).collect();
    assert!(undo[0].starts_with("not possible: "), "{undo:?}");
    assert_eq!(undo[1], "only with the vote of BB: a proposal with --stake BB=100");
}

#[tokio::test]
async fn a_replica_says_that_it_cannot_tell_whether_a_quorum_would_be_left() {
    let world = World::of(five_banks()).await;
    let upstream = MachineLink { key: key(9).public(), is_connected: true, address: None, height: None };
    world.shared.board.post_machines(|machines| machines.upstreams = vec![upstream]);
    assert!(world.problem("/v1/election?withdraws=EE").await.detail.starts_with("cannot tell"));
    let change = Change::Remove { institution: "EE".parse().unwrap() };
    let request = TrialRequest { by: "AA".to_owned(), changes: vec![(&change).into()] };
    let (_, answer): (_, TrialAnswer) = world.post(routes::PROPOSALS_TRIAL, &request).await;
    assert!(answer.election.is_none(), "{answer:?}");
    assert!(matches!(&answer.warnings[..], [only] if only.starts_with("cannot tell")), "{answer:?}");
}
