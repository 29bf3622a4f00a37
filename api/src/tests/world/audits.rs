//! What an audit of the history says where the node's own files are not as they were.

use super::*;
use crate::context::Api;
use crate::routes::audit::Depth;
use std::sync::Arc;
use syndic_api_schema::audit::{AuditCheckpoint, AuditResult};
use syndic_types::genesis::ChainId;
use syndic_types::numbers::Height;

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
    assert!(api.audit(Depth::State, &is_gone).unwrap().audit.is_sound);
    is_gone.cancel();
    assert!(api.audit(Depth::State, &is_gone).unwrap_err().0.detail.contains("was cancelled"));
}

#[tokio::test]
async fn an_audit_in_several_passes_gives_the_answer_of_a_single_pass() {
    let mut world = World::new().await;
    let (api, is_gone) = (Api::new(Arc::clone(&world.shared), Default::default()), Default::default());
    for (amount, loses_batches) in [(10, false), (20, false), (30, true)] {
        world.submit::<TransactionStatus>(&world.pay(amount, None)).await;
        world.loses_batches = loses_batches;
        world.step();
        let whole = api.audit(Depth::History, &is_gone).unwrap();
        assert_eq!(whole.audit.is_sound, !loses_batches);
        assert_eq!(api.audit_within(1, Depth::History, &is_gone).unwrap(), whole);
    }
}

#[tokio::test]
async fn an_audit_from_a_checkpoint_reads_only_the_later_blocks_and_finds_what_is_wrong_with_them() {
    let mut world = World::new().await;
    let since = |checkpoint: AuditCheckpoint| format!("/v1/audit?since={checkpoint}");
    // The first block is damaged, which only an audit that reads it can notice.
    let mut checkpoint = None;
    for (amount, loses_batches) in [(10, true), (20, false), (30, false)] {
        world.submit::<TransactionStatus>(&world.pay(amount, None)).await;
        world.loses_batches = loses_batches;
        world.step();
        let result: AuditResult = world.get(&checkpoint.map_or(routes::AUDIT.to_owned(), since)).await;
        let read = result.audit.history.map(|history| (history.blocks.0, history.receipts.0, history.postings.0));
        assert_eq!(read, checkpoint.map(|_| (1, 1, 2)), "{:?}", result.audit.findings);
        assert_eq!(result.since.map(|height| height.0), checkpoint.map(|earlier| earlier.height.get()));
        checkpoint = AuditCheckpoint::parse(&result.checkpoint.unwrap());
    }
    let last = checkpoint.unwrap();
    let AuditCheckpoint { chain, height, block, balances, .. } = last;
    let wrong: AuditResult = world.get(&since(AuditCheckpoint::new(chain, height, block, balances ^ 1))).await;
    assert!(wrong.checkpoint.is_none() && wrong.audit.findings[0].contains("do not give the present balances"));
    for (query, says) in [
        (since(AuditCheckpoint::new(chain, height.saturating_add(1), block, balances)), "has only reached block 3"),
        (since(AuditCheckpoint::new(chain, Height::new(2), block, balances)), "not the one that the checkpoint names"),
        (since(AuditCheckpoint::new(ChainId(block), height, block, balances)), "of another chain"),
        (since(last).replace("-3-", "-2-"), "expected the `checkpoint`"),
    ] {
        let problem = world.problem(&query).await;
        assert!(problem.detail.contains(says), "{problem:?}");
    }
    world.submit::<TransactionStatus>(&world.pay(40, None)).await;
    world.loses_batches = true;
    world.step();
    let damaged: AuditResult = world.get(&since(last)).await;
    assert!(damaged.checkpoint.is_none() && damaged.audit.findings[0].contains("of block 4 is missing"));
}
