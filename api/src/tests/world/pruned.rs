//! What a node says that keeps less than everything.

use super::*;
use syndic_types::numbers::Height;
use syndic_types::validator_set::ValidatorSetContent;

/// A payment in each of a hundred blocks, and an epoch that ended with the third; gives their ids.
fn with_an_old_epoch(world: &World) -> Vec<String> {
    let pay = |_| {
        let payment = world.pay(1, None).verify(world.shared.chain).unwrap();
        let id = payment.id.to_string();
        world.execute(vec![payment], clock::now().max(world.shared.store.head().timestamp.saturating_add(1)));
        id
    };
    let ids = (0..100).map(pay).collect();
    let mut next = world.shared.epoch().terms.clone();
    next.validators = ValidatorSetContent { epoch: Epoch::new(1), ..next.validators };
    next.after = Height::new(3);
    world.shared.store.save_epoch(&next).unwrap();
    ids
}

#[tokio::test]
async fn what_is_left_of_a_history_is_told_and_that_more_is_missing() {
    let world = World::new().await;
    let ids = with_an_old_epoch(&world);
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
    with_an_old_epoch(&world);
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
