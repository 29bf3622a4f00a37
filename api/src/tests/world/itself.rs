//! What the node tells of itself.

use super::*;
use crate::routes::ROUTED;
use syndic_api_schema::node::{BLOCK_AGE_HEADER, Membership, NODE, NodeInfo, NodeRole};
use syndic_api_schema::proof::StepList;
use syndic_consensus::agreement::{Disagreement, VotingState};
use syndic_node_core::process::machines::MachineLink;
use syndic_node_core::process::status::{AgreementReport, Health};
use syndic_types::numbers::Height;
use syndic_types::validator_set::ValidatorIndex;

#[tokio::test]
async fn the_node_tells_its_state_and_describes_itself() {
    let mut world = World::new().await;
    world.step();
    let status: Status = world.get(routes::STATUS).await;
    assert_eq!((status.height, status.attested_height, status.is_synced), (Whole(1), Whole(1), true));
    assert_eq!((status.peers.len(), status.voting.weight_heard), (3, Whole(100)));
    assert!(status.disk.iter().any(|part| part.part == "chain/state"), "{:?}", status.disk);
    assert_eq!(world.get_text("/health/live").await.0, StatusCode::OK);
    assert_eq!(world.get_text("/health/ready").await, (StatusCode::OK, "ready\n".to_owned()));
    let (_, metrics) = world.get_text("/metrics").await;
    assert!(metrics.contains("\nsyndic_height 1\n"), "{metrics}");
    let (_, genesis) = world.get_text(routes::GENESIS).await;
    assert_eq!(genesis_file::parse(&genesis).unwrap().chain(), world.shared.chain);
    let description: serde_json::Value = world.get("/openapi.json").await;
    let operations = description["paths"].as_object().unwrap().values().map(|path| path.as_object().unwrap().len());
    assert_eq!(operations.sum::<usize>(), ROUTED.len());
    world.shared.board.post_fault("the disk is full".to_owned(), false);
    for path in ["/health/live", "/health/ready", "/health/serving"] {
        let problem = world.problem(path).await;
        assert_eq!((problem.status, problem.detail.as_str()), (503, "the disk is full"));
    }
}

/// What the agreement thread says at its start.
fn reported(voting: VotingState) -> AgreementReport {
    AgreementReport {
        epoch: Epoch::ZERO,
        view: View::new(1),
        leader: ValidatorIndex(0),
        final_height: Height::ZERO,
        voting,
        recent: Vec::new(),
        last_vote: None,
        disagreement: None,
    }
}

#[tokio::test]
async fn where_validators_found_different_results_status_and_readiness_say_who_found_what() {
    let world = World::new().await;
    let sides = [[0, 2], [1, 3]].map(|side| side.map(ValidatorIndex).to_vec()).to_vec();
    let told = world.shared.epoch().told(&Disagreement { height: Height::new(7), sides });
    assert!(
        told.contains("different results for block 7, and no result has a quorum: AA, CC against BB, DD"),
        "{told}"
    );
    let disagreement = Some(told.clone());
    world.shared.board.post_agreement(AgreementReport { disagreement, ..reported(VotingState::Voting) });
    assert_eq!(world.get::<Status>(routes::STATUS).await.lacks, Some(told.clone()));
    assert_eq!(world.problem("/health/ready").await.detail, told);
}

#[tokio::test]
async fn a_listed_validator_that_observes_says_so() {
    let world = World::new().await;
    world.shared.board.post_agreement(reported(VotingState::Observer));
    let status: Status = world.get(routes::STATUS).await;
    assert!(status.voting.reason.contains("observe = true"), "{}", status.voting.reason);
    assert_eq!((status.voting.vote_key, status.voting.weight_heard), (None, Whole(0)));
}

#[tokio::test]
async fn without_a_quorum_reads_are_served_and_show_their_age() {
    let world = World::new().await;
    world.shared.board.post_health(Health { problem: Some("the chain is halted".to_owned()), ..Health::default() });
    assert_eq!(world.problem("/health/ready").await.status, 503);
    assert_eq!(world.get_text("/health/serving").await, (StatusCode::OK, "serving\n".to_owned()));
    let age_now = || clock::now().since(world.shared.store.head().timestamp);
    let request = Request::builder().uri(routes::ASSETS).header("host", "localhost").body(Body::empty()).unwrap();
    let before = age_now();
    let response = world.router.clone().oneshot(request).await.unwrap();
    let age: u64 = response.headers()[BLOCK_AGE_HEADER].to_str().unwrap().parse().unwrap();
    assert!((before..=age_now()).contains(&age), "{age}");
}

#[tokio::test]
async fn a_node_tells_its_role_and_the_lag_of_the_machines_around_it() {
    let mut world = World::new().await;
    world.step();
    let (board, key) = (&world.shared.board, syndic_types::signature::SecretKey::from_seed(&[9; 32]).public());
    let link = |height| MachineLink { key, is_connected: true, address: None, height: Some(Height::new(height)) };
    board.post_agreement(reported(VotingState::Voting));
    board.post_machines(|machines| machines.replicas = vec![link(0)]);
    let info: NodeInfo = world.get(NODE).await;
    assert_eq!((info.role, info.membership), (NodeRole::Validator, Membership::Elected));
    assert_eq!(info.replicas[0].blocks_behind, Some(Whole(1)));
    let (_, metrics) = world.get_text("/metrics").await;
    for line in ["role{role=\"validator\"} 1", "replicas_connected 1", "replica_lag_blocks 1", "history_first_height 0"]
    {
        assert!(metrics.contains(&format!("\nsyndic_{line}\n")), "{line} in {metrics}");
    }

    board.post_agreement(reported(VotingState::Observer));
    board.post_machines(|machines| (machines.partner, machines.is_standby) = (Some(link(1)), true));
    assert_eq!(world.get::<NodeInfo>(NODE).await.role, NodeRole::Standby);

    board.post_machines(|machines| machines.upstreams = vec![link(1_000)]);
    assert_eq!(world.get::<NodeInfo>(NODE).await.role, NodeRole::Replica);
    let status: Status = world.get(routes::STATUS).await;
    assert!(!status.is_synced && status.voting.reason.contains("replica"), "{status:?}");
    assert!(world.problem("/health/serving").await.detail.contains("999 blocks behind"));
    assert!(!world.get_text("/metrics").await.1.contains("syndic_quorum_weight_connected"));
}

#[tokio::test]
async fn a_journal_outside_the_data_directory_counts_as_disk_usage() {
    let (world, volume) = (World::new().await, tempfile::tempdir().unwrap());
    std::fs::create_dir(volume.path().join("journal")).unwrap();
    std::fs::write(volume.path().join("journal/000004.log"), [0; 321]).unwrap();
    world.shared.board.post_journal_directory(volume.path().to_owned());
    let (_, metrics) = world.get_text("/metrics").await;
    assert!(metrics.contains("syndic_disk_bytes{part=\"journal/log\"} 321\n"), "{metrics}");
}

#[tokio::test]
async fn the_search_index_and_the_snapshots_count_as_disk_usage() {
    let world = World::new().await;
    let directory = world.shared.data.join("snapshots/7");
    std::fs::create_dir_all(&directory).unwrap();
    std::fs::write(directory.join("part"), [0; 300]).unwrap();
    let (_, metrics) = world.get_text("/metrics").await;
    assert!(metrics.contains("syndic_disk_bytes{part=\"snapshots\"} 300\n"), "{metrics}");
    assert!(metrics.contains("syndic_disk_bytes{part=\"search\"}"), "{metrics}");
}

#[tokio::test]
async fn from_the_present_validators_nothing_leads_on_and_from_later_ones_nothing_back() {
    let mut world = World::new().await;
    world.step();
    let way: StepList = world.get("/v1/proofs/steps?since=0").await;
    assert!(way.steps.is_empty());
    let later = format!("/v1/proofs/balance?account={}&asset=CZK&since=1", account(1));
    assert_eq!(world.problem(&later).await.field.as_deref(), Some("since"));
    assert_eq!(world.problem("/v1/proofs/steps?since=x").await.code, ProblemKind::Malformed);
}
