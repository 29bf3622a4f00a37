//! Fees across pages, and at a node that lacks history.

use super::pruned::with_an_old_epoch;
use super::*;
use syndic_api_schema::fees::{FeePage, Offer};

fn execute(world: &World, signed: Vec<SignedTransaction>) {
    let verified = signed.into_iter().map(|each| each.verify(world.shared.chain).unwrap()).collect();
    world.execute(verified, clock::now().max(world.shared.store.head().timestamp.saturating_add(1)));
}

/// Account 2 pays 0.01 CZK for each payment. Returns the path of all its fees too.
async fn with_a_shop() -> (World, String) {
    let mut genesis = genesis();
    let mut accounts = genesis.accounts.into_vec();
    accounts[0].holdings = List::try_from(vec![("CZK".parse().unwrap(), Amount::new(10_000))]).unwrap();
    accounts.push(accounts[0].clone());
    accounts[2].account = account(3);
    genesis.accounts = List::try_from(accounts).unwrap();
    let world = World::of(genesis).await;
    let offer = Offer {
        account: account(3),
        asset: "CZK".parse().unwrap(),
        tariff: "0.00% + 0.01 CZK".to_owned(),
        monthly_limit: Amount::new(10_000),
        utc_offset: 0,
    };
    let instructions = [offer.publish(0).unwrap(), offer.accept(account(2), 1, &[]).unwrap()].concat();
    let keys = [key(9), key(100 + b'A')];
    let content = Transaction {
        signers: signers_of(&keys),
        instructions: List::try_from(instructions).unwrap(),
        ..world.pay(1, None).content
    };
    execute(&world, vec![content.sign(&keys)]);
    (world, format!("/v1/fees?account={}&asset=CZK&arrears=true", account(2)))
}

/// The first page, once the index is built.
pub(super) async fn indexed(world: &World, path: &str) -> String {
    loop {
        let (_, text) = world.get_text(path).await;
        if !text.contains("index is being built") {
            return text;
        }
    }
}

#[tokio::test]
async fn a_bill_that_spans_pages_has_each_payment_once() {
    let (world, path) = with_a_shop().await;
    for _ in 0..21 {
        execute(&world, (0..100).map(|_| world.pay(1, None)).collect());
    }
    let first: FeePage = serde_json::from_str(&indexed(&world, &path).await).unwrap();
    let second: FeePage = world.get(&format!("{path}&after={}", first.next.unwrap())).await;
    assert_eq!((first.lines.len(), second.lines.len(), second.next), (2_000, 100, None));
    assert_eq!(first.bills.iter().chain(&second.bills).map(|bill| bill.fees.0).sum::<u64>(), 2_100);
    assert_eq!(world.problem(&format!("{path}&after=1.2")).await.code, ProblemKind::Malformed);
}

#[tokio::test]
async fn a_day_with_pruned_blocks_has_no_bill() {
    let (world, path) = with_a_shop().await;
    with_an_old_epoch(&world, 3);
    assert_eq!(serde_json::from_str::<FeePage>(&indexed(&world, &path).await).unwrap().lines.len(), 100);
    world.shared.store.prune(&world.shared.batches, 0, || true).unwrap();
    assert!(world.problem(&path).await.detail.contains("incomplete history"));
}

#[tokio::test]
async fn a_day_with_a_lost_batch_has_no_bill() {
    let (mut world, path) = with_a_shop().await;
    world.loses_batches = true;
    execute(&world, vec![world.pay(1, None)]);
    assert!(indexed(&world, &path).await.contains("incomplete history"));
}
