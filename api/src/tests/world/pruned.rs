//! What a node says that keeps less than everything.

use super::*;
use crate::context::Api;
use syndic_service::history::terms::amount_term;
use syndic_storage::SearchIndex;
use syndic_types::numbers::Height;
use syndic_types::validator_set::ValidatorSetContent;

/// A payment in each of a hundred blocks, and an epoch that ended with one of them; gives their ids.
pub(super) fn with_an_old_epoch(world: &World, end: u64) -> Vec<String> {
    let pay = |_| {
        let payment = world.pay(1, None).verify(world.shared.chain).unwrap();
        let id = payment.id.to_string();
        world.execute(vec![payment], clock::now().max(world.shared.store.head().timestamp.saturating_add(1)));
        id
    };
    let ids = (0..100).map(pay).collect();
    let mut next = world.shared.epoch().terms.clone();
    next.validators = ValidatorSetContent { epoch: Epoch::new(1), ..next.validators };
    next.after = Height::new(end);
    world.shared.store.save_epoch(&next).unwrap();
    ids
}

#[tokio::test]
async fn what_is_left_of_a_history_is_told_and_that_more_is_missing() {
    let world = World::new().await;
    let ids = with_an_old_epoch(&world, 3);
    let path = format!("{}?limit=1000", routes::path(routes::ACCOUNT_HISTORY, &account(1).to_string()));
    let page: HistoryPage = world.get(&path).await;
    assert_eq!((page.entries.len(), page.missing_through), (100, None));
    // It is interrupted first.
    for goes_on in [false, true] {
        world.shared.store.prune(&world.shared.batches, 0, || goes_on).unwrap();
        let page: HistoryPage = world.get(&path).await;
        assert_eq!((page.entries.len(), page.next, page.missing_through), (98, None, Some(Whole(3))));
        let request = StatusesRequest { ids: ids[..4].to_vec(), wait: None };
        let (_, answer): (_, StatusesAnswer) = world.post(routes::TRANSACTIONS_QUERY, &request).await;
        let states = answer.transactions.iter().map(|status| status.state);
        let old = if goes_on { TransactionState::Unknown } else { TransactionState::Applied };
        assert!(states.eq([old, old, TransactionState::Applied, TransactionState::Applied]), "{answer:?}");
    }
}

#[tokio::test]
async fn who_wants_events_that_are_gone_hears_it() {
    let world = World::new().await;
    with_an_old_epoch(&world, 3);
    world.shared.store.prune(&world.shared.batches, 0, || true).unwrap();
    let status = async |cursor: &str| {
        let request = Request::builder().uri(format!("{}?after={cursor}", routes::EVENTS)).header("host", "localhost");
        world.router.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap().status()
    };
    for (cursor, expected) in [("0:0", 404), ("2:0", 404), ("3:0", 200), ("4:0", 200)] {
        assert_eq!(status(cursor).await, expected, "{cursor}");
    }
    assert!(world.problem("/v1/events?after=2:0").await.detail.contains("from 4 onwards"));
}

#[tokio::test]
async fn the_search_index_follows_the_history_in_both_directions() {
    let world = World::new().await;
    with_an_old_epoch(&world, 30);
    let (api, all) = (Api::new(world.shared.clone(), Arc::default()), Height::new(1)..Height::new(101));
    let index = api.indexed(&all).unwrap();
    let count = || index.find(amount_term(1), all.clone(), false, 1_000).unwrap().len();
    assert_eq!(count(), 100);
    // As after a backfill, the history now has blocks below the first one of the index.
    index.prune(Height::new(61)).unwrap();
    assert_eq!(index.first().unwrap(), Some(Height::new(61)));
    api.indexed(&all).unwrap();
    assert_eq!(index.first().unwrap(), Some(Height::new(1)));
    world.shared.store.prune(&world.shared.batches, 0, || true).unwrap();
    api.update_index().unwrap();
    assert_eq!(index.first().unwrap(), Some(Height::new(31)));
}

#[tokio::test]
async fn an_upgrade_keeps_the_search_index_and_adds_new_terms_for_the_searches_that_need_them() {
    let world = World::new().await;
    let paid = |id: &str| {
        let mut instruction = world.pay(1, None).content.instructions[0].clone();
        let Instruction::Transfer(transfer) = &mut instruction else { unreachable!() };
        transfer.end_to_end_id = Some(id.parse().unwrap());
        world.sign(instruction, clock::now().saturating_add(60_000)).verify(world.shared.chain).unwrap()
    };
    world.execute(vec![paid("1001"), paid("1001~9F3A-K7M2QX")], clock::now());
    let (first, data) = (Height::new(1), &world.shared.data);
    let index = Api::new(world.shared.clone(), Arc::default()).indexed(&(first..Height::new(2))).unwrap();
    let (last, mark) = index.indexed().unwrap().unwrap();
    drop(index);
    // An index without the later kind. Its term for the amount lacks a payment, which a rebuild would add.
    SearchIndex::delete(data).unwrap();
    let index = SearchIndex::open(data, world.shared.chain).unwrap();
    index.begin_at(first, Vec::new()).and_then(|()| index.add(last, mark, vec![(amount_term(1), 0)])).unwrap();
    drop(index);
    let count = async |filter: &str| {
        let page: serde_json::Value = world.get(&format!("/v1/payments?{filter}")).await;
        page["payments"].as_array().unwrap().len()
    };
    assert_eq!([count("amount=1").await, count("end_to_end_id=1001").await, count("amount=1").await], [1, 2, 1]);
}

#[tokio::test]
async fn a_search_that_cannot_write_its_index_is_unavailable_until_it_can() {
    let world = World::new().await;
    with_an_old_epoch(&world, 3);
    let (obstacle, search) = (world.shared.data.join("search"), "/v1/bookings?amount=1");
    std::fs::write(&obstacle, "").unwrap();
    let problem = world.problem(search).await;
    assert!(problem.status == 503 && problem.detail.contains("its disk is full or failing"), "{problem:?}");
    std::fs::remove_file(&obstacle).unwrap();
    assert_eq!(world.get_text(search).await.0, StatusCode::OK);
}

#[tokio::test]
async fn an_outcome_that_may_be_in_a_missing_block_names_the_history_and_an_archive() {
    let world = World::new().await;
    let ids = with_an_old_epoch(&world, 3);
    let valid_until = clock::now().saturating_add(60_000);
    world.shared.store.prune(&world.shared.batches, 0, || true).unwrap();
    let path = format!("{}?valid_until={}", routes::path(routes::TRANSACTION, &ids[0]), valid_until.get());
    let early: serde_json::Value = world.get(&path).await;
    assert!(early["state"] == "unknown" && early.get("missing_through").is_none(), "{early}");

    world.execute(Vec::new(), valid_until);
    let old = world.sign(world.pay(1, None).content.instructions[0].clone(), clock::now().saturating_sub(1));
    let (status, submitted): (_, serde_json::Value) = world.submit(&old).await;
    assert_eq!(status, 202);
    for answer in [world.get(&path).await, submitted] {
        assert!(answer["state"] == "unknown" && answer["missing_through"] == "3", "{answer}");
        assert!(answer["hint"].as_str().unwrap().contains("archive"), "{answer}");
    }
}
