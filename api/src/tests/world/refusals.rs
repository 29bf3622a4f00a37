//! What is refused at the entry: at once where the node knows the newest state, after a moment where it does not.

use super::*;
use futures::FutureExt;
use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_api_schema::auction::{Auction as ShownAuction, AuctionStatus};
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::status::PeerReport;
use syndic_service::failure::Failure;
use syndic_service::limits::SINGLES_MAX;
use syndic_service::limits::waiting::PLACES;
use syndic_testkit::assert_timing;
use syndic_types::asset::AssetCode;
use syndic_types::auction::{Auction, AuctionKind, sealed};
use syndic_types::governance::ProposalNumber;
use syndic_types::instruction::PaymentId;
use syndic_types::message::NodeStatus;
use syndic_types::numbers::Height;
use syndic_types::offer::Leg;
use tokio::sync::Semaphore;

impl World {
    fn pay_back(&self, amount: u64) -> SignedTransaction {
        let transfer = Transfer {
            from: account(2),
            to: account(1),
            asset: "CZK".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(amount)),
            order: None,
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        };
        self.sign(Instruction::Transfer(transfer), clock::now().saturating_add(60_000))
    }
}

#[tokio::test]
async fn a_refusal_waits_for_the_blocks_that_may_lift_it_and_for_nothing_else() {
    let mut world = World::new().await;
    let begun = Instant::now();
    let (status, refused): (_, Problem) = world.submit(&world.pay(1400, None)).await;
    assert_eq!((status, refused.code), (422, ProblemKind::RefusedDryRun));
    assert_timing!(begun.elapsed() < Duration::from_millis(400), "an idle node took {:?}", begun.elapsed());

    // 5.00 more are on their way to the payer, in a block that is final and not executed yet.
    let (status, _): (_, TransactionStatus) = world.submit(&world.pay_back(500)).await;
    assert_eq!(status, 202);
    world.shared.board.waiting_to_execute.store(1, Ordering::Relaxed);
    let request = Request::builder().method("POST").uri(routes::TRANSACTIONS).header("host", "localhost");
    let request = request.header("content-type", "application/octet-stream");
    let request = request.body(Body::from(encode(&world.pay(1400, None)))).unwrap();
    let submitted = tokio::spawn(world.router.clone().oneshot(request));
    let deadline = Instant::now() + Duration::from_secs(20);
    loop {
        let status: Status = world.get(routes::STATUS).await;
        if status.queues.iter().any(|queue| queue.name == "refusals judged again" && queue.length.0 == 1) {
            break;
        }
        assert!(Instant::now() < deadline && !submitted.is_finished(), "it was not judged again");
        tokio::task::yield_now().await;
    }
    world.step();
    assert_eq!(submitted.await.unwrap().unwrap().status(), StatusCode::ACCEPTED);
}

#[tokio::test]
async fn nothing_is_refused_by_a_state_that_a_block_has_changed_since() {
    let mut world = World::new().await;
    world.submit::<TransactionStatus>(&world.pay_back(500)).await;
    let (submitter, places) = (world.shared.submitter.clone(), Arc::new(Semaphore::new(1)));
    let place = Arc::clone(&places).try_acquire_owned().ok();
    let mut submitted = std::pin::pin!(submitter.submit_all(vec![Ok(world.pay(1400, None))], place));
    world.shared.board.waiting_to_execute.store(1, Ordering::Relaxed);
    assert!(futures::poll!(&mut submitted).is_pending());
    // It was judged; then the money comes, and nothing else is under way.
    drop(places.acquire().await);
    world.step();
    world.shared.board.waiting_to_execute.store(0, Ordering::Relaxed);
    assert!(matches!(submitted.await[..], [Ok(_)]));
}

#[tokio::test]
async fn a_refusal_comes_however_fast_blocks_follow_each_other() {
    let mut world = World::new().await;
    world.shared.board.waiting_to_execute.store(1, Ordering::Relaxed);
    let (submitter, payment) = (world.shared.submitter.clone(), world.pay(1400, None));
    let submitted = tokio::spawn(async move { submitter.submit_all(vec![Ok(payment)], None).await });
    let deadline = Instant::now() + Duration::from_secs(20);
    while !submitted.is_finished() {
        assert!(Instant::now() < deadline, "it is judged again for ever");
        world.step();
        tokio::time::sleep(Duration::from_millis(1)).await;
    }
    assert!(matches!(submitted.await.unwrap()[..], [Err(SubmitError::DryRun { .. })]));
}

/// One payment that its payer is short of held up every further request of many, for half a second each.
#[tokio::test]
async fn what_is_judged_again_keeps_no_other_request_waiting() {
    let world = World::new().await;
    world.shared.board.waiting_to_execute.store(1, Ordering::Relaxed);
    let submit = |_| {
        let transactions = vec![hex::encode(encode(&world.pay(1400, None)))];
        let body = serde_json::to_vec(&BatchRequest { transactions }).unwrap();
        let request = Request::builder().method("POST").uri(routes::TRANSACTIONS_BATCH).header("host", "localhost");
        let request = request.header("content-type", "application/json").body(Body::from(body)).unwrap();
        tokio::spawn(world.router.clone().oneshot(request))
    };
    // One more than are verified at a time.
    let submitted: Vec<_> = (0..=processors_shared()).map(submit).collect();
    while world.shared.submitter.judged_again().0 < submitted.len() {
        assert!(!submitted.iter().all(|task| task.is_finished()), "one was judged after the other");
        tokio::task::yield_now().await;
    }
}

/// Who hung up at once could have had any number of requests decoded and verified at a time.
#[test]
fn who_hangs_up_keeps_the_place_until_its_transactions_are_verified() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().max_blocking_threads(1).build().unwrap();
    runtime.block_on(async {
        let mut world = World::new().await;
        let (go_on, told) = std::sync::mpsc::channel::<()>();
        // The only thread that could verify them is busy.
        tokio::task::spawn_blocking(move || told.recv());
        let places = Arc::new(Semaphore::new(1));
        let place = Arc::clone(&places).try_acquire_owned().ok();
        let submitted = world.shared.submitter.submit_all(vec![Ok(world.pay(10, None))], place);
        assert!(submitted.now_or_never().is_none());
        assert_eq!(places.available_permits(), 0);
        drop(go_on);
        assert!(places.acquire().await.is_ok() && world.waiting.try_recv().is_ok());
    });
}

#[test]
fn who_hangs_up_again_and_again_leaves_only_so_many_single_transactions_to_be_verified() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().max_blocking_threads(1).build().unwrap();
    runtime.block_on(async {
        let world = World::new().await;
        let (go_on, told) = std::sync::mpsc::channel::<()>();
        tokio::task::spawn_blocking(move || told.recv());
        for _ in 0..2 * SINGLES_MAX * processors_shared() {
            assert!(world.submit::<TransactionStatus>(&world.pay(1, None)).now_or_never().is_none());
            tokio::task::yield_now().await;
        }
        drop(go_on);
        // It comes after all that was left.
        tokio::task::spawn_blocking(|| ()).await.unwrap();
        assert_eq!(world.waiting.len(), SINGLES_MAX * processors_shared());
    });
}

#[test]
fn requests_that_are_checked_together_each_get_their_own_answers() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().max_blocking_threads(1).build().unwrap();
    runtime.block_on(async {
        let mut world = World::new().await;
        world.submit::<TransactionStatus>(&world.pay_back(500)).await;
        world.shared.board.waiting_to_execute.store(1, Ordering::Relaxed);
        let (go_on, told) = std::sync::mpsc::channel::<()>();
        tokio::task::spawn_blocking(move || told.recv());
        let [first, mut forged, second, short] = [1, 2, 3, 1400].map(|amount| world.pay(amount, None));
        forged.signatures = first.signatures.clone();
        let expected = [Some(&first), None, Some(&second), Some(&short)].map(|signed| Some(signed?.content.id()));
        let (submitter, places) = (world.shared.submitter.clone(), Arc::new(Semaphore::new(2)));
        let submit =
            |both: [_; 2]| submitter.submit_all(both.map(Ok).into(), Arc::clone(&places).try_acquire_owned().ok());
        let mut answers = std::pin::pin!(futures::future::join_all([[first, forged], [second, short]].map(submit)));
        assert!(futures::poll!(&mut answers).is_pending());
        drop(go_on);
        // All were checked; then the money for the last one comes.
        drop(places.acquire_many(2).await);
        world.step();
        assert_eq!(answers.await.into_iter().flatten().map(Result::ok).collect::<Vec<_>>(), expected);
    });
}

#[tokio::test]
async fn a_node_past_its_capacity_refuses_new_single_payments_but_not_repeats() {
    let world = World::new().await;
    let payments: Vec<_> = (1..=512).map(|amount| world.pay(amount, None)).collect();
    for payment in &payments {
        assert_eq!(world.submit::<serde_json::Value>(payment).await.0, 202);
    }
    tokio::time::sleep(Duration::from_secs(1)).await;
    let late = world.pay(600, None);
    assert_eq!(world.submit::<serde_json::Value>(&late).await.0, 429);
    assert_eq!(world.submit::<serde_json::Value>(&payments[0]).await.0, 202);
    assert_eq!(world.waiting.len(), payments.len());
    world
        .shared
        .submitter
        .pending()
        .forget(payments.iter().map(|payment| payment.content.id()).collect::<Vec<_>>().iter());
    tokio::time::sleep(Duration::from_millis(10)).await;
    assert_eq!(world.submit::<serde_json::Value>(&late).await.0, 202);
}

#[tokio::test]
async fn twenty_thousand_requests_wait_for_an_outcome_and_a_further_one_is_told_when_to_retry() {
    let mut world = World::new().await;
    let (first, second) = (world.pay(1, None), world.pay(2, None));
    assert_eq!(world.submit::<serde_json::Value>(&first).await.0, 202);
    let router = world.router.clone();
    let ask = |method: &str, path: String, body: Vec<u8>| {
        let request = Request::builder().method(method).uri(format!("{path}?wait=60000")).header("host", "localhost");
        let request = request.header("content-type", "application/octet-stream").body(Body::from(body)).unwrap();
        tokio::spawn(router.clone().oneshot(request))
    };
    let path = routes::path(routes::TRANSACTION, &first.content.id().to_string());
    let mut waiting = Vec::new();
    // Queries get half of the places. The further ones wait without a place.
    for (method, path, body, count) in [
        ("GET", path, Vec::new(), PLACES / 2 + 100),
        ("POST", routes::TRANSACTIONS.to_owned(), encode(&first), PLACES / 2),
    ] {
        for _ in 0..count / 100 {
            waiting.extend((0..100).map(|_| ask(method, path.clone(), body.clone())));
            while world.shared.waiters.len() < waiting.len() {
                assert!(!waiting.iter().any(|task| task.is_finished()), "a wait was ended early");
                tokio::time::sleep(Duration::from_millis(1)).await;
            }
        }
    }
    let submit = || ask("POST", routes::TRANSACTIONS.to_owned(), encode(&second));
    let refused = submit().await.unwrap().unwrap();
    assert_eq!((refused.status().as_u16(), refused.headers().contains_key("retry-after")), (429, true));
    assert_eq!(world.waiting.len(), 1, "the refused transaction was not queued");
    assert_eq!(world.submit::<serde_json::Value>(&second).await.0, 202, "a request without a wait needs no place");
    world.step();
    for task in waiting {
        assert_eq!(task.await.unwrap().unwrap().status(), 200);
    }
    assert_eq!(submit().await.unwrap().unwrap().status(), 200);
}

#[tokio::test]
async fn a_node_that_is_behind_says_so_instead_of_refusing() {
    let world = World::new().await;
    let status = NodeStatus { epoch: Epoch::ZERO, view: View::new(9), height: Height::new(7), clock: clock::now() };
    let report = |code: &str| {
        let peer = world.shared.epoch().terms.node_key_of(&code.parse().unwrap()).unwrap();
        world.shared.board.post_peer(peer, PeerReport { status, heard: clock::now() });
    };
    report("BB");
    assert_eq!(world.submit::<Problem>(&world.pay(1400, None)).await.0, 422, "one validator of four may be lying");
    report("CC");
    let (status, problem): (_, Problem) = world.submit(&world.pay(1400, None)).await;
    assert_eq!((status, problem.code), (503, ProblemKind::NotReady), "{problem:?}");
    assert!(problem.detail.contains("7 blocks behind") && problem.detail.contains("4.00 CZK"), "{}", problem.detail);
    // So it does of more than it judges again.
    let many = world.shared.submitter.judged_again().1 + 1;
    let transactions = vec![hex::encode(encode(&world.pay(1400, None))); many];
    let (_, answer): (_, BatchAnswer) = world.post(routes::TRANSACTIONS_BATCH, &BatchRequest { transactions }).await;
    let is_not_ready = |problem: &Problem| problem.code == ProblemKind::NotReady;
    assert!(answer.items.iter().all(|item| item.problem.as_ref().is_some_and(is_not_ready)), "{:?}", answer.items[0]);
}

#[tokio::test]
async fn who_has_used_up_its_share_of_ids_hears_it_instead_of_waiting_for_nothing() {
    let genesis = genesis();
    let parameters = Parameters { ids_per_institution_max: 2, ..genesis.parameters };
    let mut world = World::of(Genesis { parameters, ..genesis }).await;
    for amount in [10, 20] {
        let (status, _): (_, TransactionStatus) = world.submit(&world.pay(amount, None)).await;
        assert_eq!(status, 202);
    }
    world.step();
    let (status, problem): (_, Problem) = world.submit(&world.pay(30, None)).await;
    assert_eq!((status, problem.code), (429, ProblemKind::TryLater));
    assert!(problem.detail.contains("not yet expired"), "{}", problem.detail);
    // Its validator is heard all the same.
    let (by, keys) = ("AA".parse().unwrap(), [key(1)]);
    let reveal = RevealChain::of_vote_key(&keys[0], Epoch::ZERO, 64).anchor();
    let instructions = List::try_from(vec![Instruction::Ready { by, protocol: PROTOCOL_NEWEST, reveal }]).unwrap();
    let ready = Transaction { instructions, signers: signers_of(&keys), ..world.pay(40, None).content }.sign(&keys);
    let (status, _): (_, TransactionStatus) = world.submit(&ready).await;
    assert_eq!(status, 202);
    world.step();
    assert!(world.shared.store.is_executed(&ready.content.id(), ready.content.valid_until).unwrap());
}

#[tokio::test]
async fn what_no_block_can_lift_is_refused_at_once_and_is_not_to_be_sent_again() {
    let world = World::new().await;
    world.shared.board.waiting_to_execute.store(1, Ordering::Relaxed);
    let (status, refused): (_, Problem) = world.submit(&world.pay(0, None)).await;
    assert_eq!((status, refused.code), (422, ProblemKind::RefusedDryRun));
    assert!(refused.hint.unwrap().contains("will not help"));
}

/// Who paid just before the end, lost the answer, and repeats it at another node just after, must not pay anew.
#[test]
fn what_is_over_by_this_clock_may_have_been_sent_in_time() {
    use syndic_types::receipt::{Refusal, RefusalReason::*};
    let over = [AuctionOver, CodeOver, GiftOver, OfferOver, RequestOver].map(|reason| reason(Timestamp::ZERO));
    for reason in over.into_iter().chain([ProposalOver(ProposalNumber(1))]) {
        let error =
            SubmitError::DryRun { refusal: Refusal { instruction: 0, reason }, message: String::new(), repeated: None };
        let hint = Failure::from(error).0.hint.unwrap();
        assert!(hint.contains("query its outcome") && !hint.contains("sign"), "{hint}");
    }
}

/// One of the two accounts has something to sell, and a leader may date its block back by an hour.
fn with_tea(czk: AssetCode, tea: AssetCode, created: Timestamp) -> Genesis {
    let genesis = genesis();
    let (mut assets, mut accounts) = (genesis.assets.clone().into_vec(), genesis.accounts.clone().into_vec());
    assets.push(GenesisAsset { asset: tea, ..assets[0].clone() });
    accounts[0].holdings = List::try_from(vec![(czk, Amount::new(1_000)), (tea, Amount::new(1))]).unwrap();
    let parameters = Parameters { clock_lag_max: 60 * 60 * 1_000, clock_drift_max: 500, ..genesis.parameters };
    let (assets, accounts) = (List::try_from(assets).unwrap(), List::try_from(accounts).unwrap());
    Genesis { created, parameters, assets, accounts, ..genesis }
}

#[tokio::test]
async fn no_sealed_bid_is_revealed_while_a_block_may_still_take_another_one() {
    let now = clock::now();
    let ago = |seconds: u64| now.saturating_sub(seconds * 1_000);
    let [czk, tea] = ["CZK", "TEA"].map(|code| code.parse().unwrap());
    let mut world = World::of(with_tea(czk, tea, ago(60))).await;
    let reveal_until = now.saturating_add(60 * 60 * 1_000);
    let auction = Auction {
        from: account(1),
        lot: Leg { asset: tea, amount: Amount::new(1) },
        least: Leg { asset: czk, amount: Amount::new(5) },
        kind: AuctionKind::Sealed { deposit: Amount::new(5), reveal_until, is_second_price: false },
        until: ago(5),
        note: "".parse().unwrap(),
    };
    let sign = |instruction| world.sign(instruction, now.saturating_add(60_000));
    let create = sign(Instruction::AuctionCreate(Box::new(auction)));
    let auction = PaymentId { transaction: create.content.id(), instruction: 0 };
    let (by, amount, salt) = (account(2), Amount::new(700), [7; 32]);
    let seal = sign(Instruction::AuctionSeal { auction, by, seal: sealed(&auction, &by, amount, &salt) });
    let reveal = sign(Instruction::AuctionReveal { auction, by, amount, salt });
    let both = [create, seal].map(|signed| signed.verify(world.shared.chain).unwrap());
    world.execute(Vec::from(both), ago(10));

    // By every clock the time for bids is over, and the next leader could still date a block back into it.
    let path = routes::path(routes::AUCTION, &auction.transaction.to_string());
    assert_eq!(world.get::<ShownAuction>(&path).await.status, AuctionStatus::Open);
    let (status, problem): (_, Problem) = world.submit(&reveal).await;
    assert_eq!((status, problem.code), (422, ProblemKind::RefusedDryRun));
    assert_eq!(problem.refusal.unwrap().code, "auction_running");
    world.step();
    assert_eq!(world.get::<ShownAuction>(&path).await.status, AuctionStatus::Revealing);
    let (status, _): (_, TransactionStatus) = world.submit(&reveal).await;
    assert_eq!(status, 202);

    // Where no block comes, voters' clocks end it.
    let epoch = world.shared.epoch();
    assert_eq!(epoch.earliest_next(ago(10), now.saturating_add(60 * 60 * 1_000 + 500)), now);
}

#[tokio::test]
async fn a_node_that_rests_takes_nothing_and_answers_what_it_can_read() {
    let mut world = World::new().await;
    world.step();
    world.shared.board.post_fault("the disk is full".to_owned(), true);
    let (status, problem): (_, Problem) = world.submit(&world.pay(250, None)).await;
    assert_eq!((status, problem.code), (503, ProblemKind::NotReady));
    assert_eq!(world.problem("/health/ready").await.detail, "the disk is full");
    assert_eq!(world.get_text("/health/live").await.1, "live\n");
    let status: Status = world.get(routes::STATUS).await;
    assert_eq!((status.height.0, status.voting.reason.as_str()), (1, "the disk is full"));
}

#[tokio::test]
async fn the_node_of_a_suspended_institution_takes_no_payment() {
    let mut world = World::of(five_banks()).await;
    world.suspend().await;
    // This comes just before the node takes notice of the block.
    let late = world.pay(10, None);
    let (status, _): (_, TransactionStatus) = world.submit(&late).await;
    assert_eq!(status, 202);
    world.shared.members.refresh(&world.shared.store).unwrap();
    assert_eq!(world.shared.epoch().terms.epoch(), Epoch::ZERO, "the epoch goes on with it");
    for payment in [&world.pay(10, None), &late] {
        let (status, problem): (_, Problem) = world.submit(payment).await;
        assert_eq!((status, problem.code), (503, ProblemKind::NotReady));
        assert!(problem.detail.contains("suspended") && problem.hint.unwrap().contains("another node"));
    }
}
