//! What an audit of the history says where the node's own files are not as they were.

use super::*;
use crate::context::Api;
use std::sync::Arc;

const WITH_HISTORY: &str = "/v1/audit?history=true";

#[tokio::test]
async fn an_audit_that_cannot_read_a_batch_is_not_sound_and_names_it_once() {
    let mut world = World::new().await;
    for amount in [10, 20] {
        world.submit::<TransactionStatus>(&world.pay(amount, None)).await;
    }
    world.loses_batches = true;
    world.step();
    let batch = world.shared.store.block(world.shared.store.head().height).unwrap().unwrap().batches[0];
    let audit: Audit = world.get(WITH_HISTORY).await;
    assert!(!audit.is_sound && audit.findings.len() == 1, "{audit:?}");
    assert!(audit.findings[0].contains(&format!("batch {batch} of block 1 is missing")), "{audit:?}");
}

#[tokio::test]
async fn no_history_is_audited_against_a_genesis_file_that_was_changed() {
    let world = World::new().await;
    let other = Genesis { name: "Other banks".parse().unwrap(), ..world.shared.whole_genesis().unwrap() };
    std::fs::write(world.shared.data.join("genesis.json"), genesis_file::to_text(&other)).unwrap();
    let problem = world.problem(WITH_HISTORY).await;
    assert!(problem.detail.contains("genesis file was changed"), "{problem:?}");
}

#[tokio::test]
async fn the_state_is_not_added_up_for_somebody_who_is_gone() {
    let world = World::new().await;
    let (api, is_gone) =
        (Api::new(Arc::clone(&world.shared), Default::default()), tokio_util::sync::CancellationToken::new());
    assert!(api.audit(false, &is_gone).unwrap().is_sound);
    is_gone.cancel();
    assert!(api.audit(false, &is_gone).unwrap_err().0.detail.contains("was cancelled"));
}

#[tokio::test]
async fn an_audit_in_several_passes_gives_the_answer_of_a_single_pass() {
    let mut world = World::new().await;
    let (api, is_gone) = (Api::new(Arc::clone(&world.shared), Default::default()), Default::default());
    for (amount, loses_batches) in [(10, false), (20, false), (30, true)] {
        world.submit::<TransactionStatus>(&world.pay(amount, None)).await;
        world.loses_batches = loses_batches;
        world.step();
        let whole = api.audit(true, &is_gone).unwrap();
        assert_eq!(whole.is_sound, !loses_batches);
        assert_eq!(api.audit_within(1, true, &is_gone).unwrap(), whole);
    }
}
