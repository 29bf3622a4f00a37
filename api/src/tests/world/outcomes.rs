//! What is told of transactions that are repeated late, and of those that moved very much.

use super::*;
use crate::context::Api;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::order::{OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_api_schema::transaction::BatchItem;
use syndic_service::objects::accounts::read_place;
use syndic_types::instruction::{Share, SplitPart};

impl World {
    async fn submit_batch(&self, signed: &[&SignedTransaction]) -> Vec<BatchItem> {
        let transactions = signed.iter().map(|signed| hex::encode(encode(*signed))).collect();
        let (_, answer): (_, BatchAnswer) = self.post(routes::TRANSACTIONS_BATCH, &BatchRequest { transactions }).await;
        answer.items
    }

    async fn ask(&self, ids: Vec<String>) -> Vec<TransactionStatus> {
        let (_, answer): (_, StatusesAnswer) =
            self.post(routes::TRANSACTIONS_QUERY, &StatusesRequest { ids, wait: None }).await;
        answer.transactions
    }

    /// A payment that is valid for so many milliseconds.
    fn pay_within(&self, milliseconds: u64) -> SignedTransaction {
        let content = self.pay(10, None).content;
        let instruction = content.instructions.first().unwrap().clone();
        self.sign(instruction, clock::now().saturating_add(milliseconds))
    }
}

/// Waits until a transaction's time is over.
async fn after_its_end(transaction: &SignedTransaction) {
    let end = transaction.content.valid_until;
    while clock::now() <= end {
        tokio::time::sleep(Duration::from_millis(end.since(clock::now()).saturating_add(1))).await;
    }
}

#[tokio::test]
async fn who_repeats_an_applied_payment_after_its_end_learns_that_it_was_applied() {
    let mut world = World::new().await;
    // Time enough to hand it in and execute it on a busy machine; then its end has to pass.
    let payment = world.pay_within(2_000);
    assert!(world.submit_batch(&[&payment]).await[0].is_accepted);
    world.step();
    after_its_end(&payment).await;
    let item = world.submit_batch(&[&payment]).await.remove(0);
    assert_eq!(item.problem.unwrap().code, ProblemKind::Duplicate);
    let (status, found): (_, TransactionStatus) = world.submit(&payment).await;
    assert_eq!((status, found.state), (200, TransactionState::Applied));
}

#[tokio::test]
async fn nothing_is_called_expired_that_a_block_of_an_earlier_time_may_still_execute() {
    let mut world = World::new().await;
    // Handed in at another node, whose batch is on its way.
    let (paid, lost) = (world.pay_within(300), world.pay_within(300));
    after_its_end(&lost).await;
    for item in world.submit_batch(&[&paid, &lost]).await {
        let problem = item.problem.unwrap();
        assert_eq!((item.is_accepted, problem.code), (false, ProblemKind::TryLater));
        let said = format!("{}; {}", problem.detail, problem.hint.unwrap());
        assert!(said.contains("the same transaction again") && !said.contains("new"), "{said}");
    }
    let (status, found): (_, TransactionStatus) = world.submit(&paid).await;
    assert_eq!((status, found.state), (202, TransactionState::Unknown));
    world.step();
    let problem = world.submit_batch(&[&lost]).await.remove(0).problem.unwrap();
    assert_eq!((problem.code, problem.instance), (ProblemKind::Expired, Some(lost.content.id().to_string())));
}

#[tokio::test]
async fn an_order_that_was_paid_names_its_transaction() {
    let mut world = World::new().await;
    let payment = world.pay(10, Some("17"));
    world.submit::<TransactionStatus>(&payment).await;
    world.step();
    let path = |id: &str| format!("/v1/orders?payer={}&run=2026-11&id={id}", account(1));
    let paid: OrderState = world.get(&path("17")).await;
    assert_eq!((paid.is_paid, paid.height), (true, Some(Whole(1))));
    assert_eq!(paid.transaction, Some(payment.content.id().to_string()));
    assert!(!world.get::<OrderState>(&path("18")).await.is_paid);
    let order = |id: &str| OrderQuery { payer: account(1).to_string(), run: "2026-11".to_owned(), id: id.to_owned() };
    let request = OrdersRequest { orders: vec![order("18"), order("17")] };
    let (_, answer): (_, OrdersAnswer) = world.post(routes::ORDERS_QUERY, &request).await;
    assert_eq!(answer.orders.iter().map(|order| order.is_paid).collect::<Vec<_>>(), [false, true]);
    let document = format!("/v1/records?author=AA&document=sha256:{}", "0".repeat(64));
    assert_eq!(world.problem(&document).await.code, ProblemKind::NotFound);
}

#[tokio::test]
async fn an_order_that_is_paid_is_not_to_be_paid_again() {
    let mut world = World::new().await;
    world.submit::<TransactionStatus>(&world.pay(10, Some("17"))).await;
    world.step();
    let (_, problem): (_, Problem) = world.submit(&world.pay(10, Some("17"))).await;
    assert!(problem.hint.unwrap().contains("do not pay it again"));
}

#[tokio::test]
async fn an_answer_stays_short_however_much_was_moved_and_however_often_it_is_asked_for() {
    let mut world = World::new().await;
    let part = SplitPart { to: account(2), share: Share::Exact(Amount::new(1)) };
    let parts = || List::try_from(vec![part; 64]).unwrap();
    let split = || Instruction::Split {
        from: account(1),
        asset: "CZK".parse().unwrap(),
        amount: Amount::new(64),
        parts: parts(),
    };
    let mut content = world.pay(1, None).content;
    content.instructions = List::try_from(vec![split(); 15]).unwrap();
    let large = content.sign(&[key(9)]);
    let small = world.pay(10, None);
    world.submit_batch(&[&large, &small]).await;
    world.step();
    let (large, small) = (large.content.id().to_string(), small.content.id().to_string());
    let mut ids = vec![large.clone(); 999];
    ids.push(small);
    let found = world.ask(ids.clone()).await;
    assert!(found.iter().map(|status| &status.id).eq(&ids));
    let postings: usize = found.iter().map(|status| status.postings.len()).sum();
    assert!((20_000..22_000).contains(&postings), "{postings}");
    let rest: Vec<String> =
        found.into_iter().filter(|status| status.state == TransactionState::Unknown).map(|status| status.id).collect();
    assert!(rest.len() > 900);
    assert_eq!(world.ask(rest).await[0].state, TransactionState::Applied, "who asks again for the rest gets it");
}

#[tokio::test]
async fn a_history_is_whole_wherever_its_pages_end() {
    let mut world = World::new().await;
    for _ in 0..3 {
        let payments = [world.pay(10, None), world.pay(10, None), world.pay(10, None)];
        world.submit_batch(&payments.each_ref()).await;
        world.step();
    }
    let api = Api::new(Arc::clone(&world.shared), Default::default());
    let whole = api.history(&crate::access::Scope::All, account(1), None, 100, usize::MAX).unwrap();
    assert_eq!((whole.entries.len(), &whole.next), (9, &None));
    for (limit, size_max) in [(1, 1), (4, 1), (100, 1), (1, usize::MAX), (4, usize::MAX), (100, 700)] {
        let (mut entries, mut before) = (Vec::new(), None);
        loop {
            let page = api.history(&crate::access::Scope::All, account(1), before, limit, size_max).unwrap();
            assert!(!page.entries.is_empty() || page.next.is_none());
            entries.extend(page.entries);
            let Some(next) = page.next else { break };
            before = Some(read_place(&next).unwrap());
        }
        assert_eq!(entries, whole.entries, "{limit} entries of {size_max} bytes");
    }
}

#[tokio::test]
async fn who_waits_for_what_a_block_passes_over_is_told_at_once_that_its_outcome_is_not_known() {
    let world = World::new().await;
    // Valid for more than an hour ahead: the block passes it over.
    let payment = world.pay_within(2 * 60 * 60 * 1000);
    let path = format!("{}?wait=60000", routes::path(routes::TRANSACTION, &payment.content.id().to_string()));
    let passes_over = async {
        while world.shared.waiters.is_empty() {
            tokio::task::yield_now().await;
        }
        world.execute(vec![payment.clone().verify(world.shared.chain).unwrap()], clock::now());
    };
    let waits = tokio::time::timeout(Duration::from_secs(20), world.get::<TransactionStatus>(&path));
    assert_eq!(tokio::join!(waits, passes_over).0.unwrap().state, TransactionState::Unknown);
}

#[tokio::test]
async fn a_transaction_of_another_chain_is_never_reported_as_expired() {
    let mut world = World::new().await;
    world.step();
    let own = Transaction { valid_until: clock::now().saturating_sub(500), ..world.pay(1, None).content };
    let foreign = Transaction { chain: five_banks().chain(), ..own.clone() };
    for (content, expected) in [(own, TransactionState::Expired), (foreign, TransactionState::Unknown)] {
        let path = routes::path(routes::TRANSACTION, &content.id().to_string());
        world.submit::<Problem>(&content.sign(&[key(9)])).await;
        assert_eq!(world.get::<TransactionStatus>(&path).await.state, expected);
    }
}
