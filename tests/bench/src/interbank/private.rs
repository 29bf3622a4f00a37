//! Payments from Alice on one bank's private ledger to Bob on another's, through both gateways and the shared ledger.
//!
//! A lone payment is timed from its submission until all four nodes of Bob's ledger have executed his credit.
#![allow(clippy::unwrap_used, reason = "a step that fails ends the measurement")]

use futures::future::join_all;
use std::time::{Duration, Instant};
use syndic_client::api::event::{EventKind, EventsQuery};
use syndic_client::api::gateway::{OutboundId, OutboundState};
use syndic_client::client::Client;
use syndic_client::events::Events;
use syndic_client::signer::Signer;
use syndic_client::submission::{fresh_reference, valid_for};
use syndic_tests::network::shell::Shell;
use syndic_types::codec;
use syndic_types::hash::parse_hex;
use syndic_types::instruction::{Instruction, PaymentId, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::SignedTransaction;

/// The customers and the currency of `syndic testnet up --private AB,CD`.
const ALICE: &str = "AB11-1001";
const BOB: &str = "CD23-2002";
pub(super) const CURRENCY: &str = "DEM";
/// These are not timed: connections are still being opened.
const WARM_UP: u32 = 5;
/// Long enough for the payer's gateway to book the outcome, so that the next payment is alone.
const PAUSE: Duration = Duration::from_millis(100);
pub(super) const PATIENCE: Duration = Duration::from_secs(30);
/// The sustained load ends after this time, or before Alice's funds do.
pub(super) const LOAD_TIME: Duration = Duration::from_secs(15);
const LOAD_PAYMENTS_MAX: u64 = 60_000;
/// Enough payments in transit to fill several bundles.
pub(super) const IN_TRANSIT_MAX: u64 = 2_000;
const BATCH: u64 = 100;

/// How long each lone payment took, ascending, in milliseconds; and the sustained payments per second.
/// The load ends after [`LOAD_TIME`], or after `most` payments.
pub(super) fn payments(count: u32, most: u64) -> (Vec<f64>, f64) {
    eprintln!("  starting a shared ledger and two private ledgers of four nodes each, and two gateways");
    let shell = Shell::installed();
    shell.run("syndic testnet up --private AB,CD --epoch 0").done();
    let key = std::fs::read_to_string(shell.path("testnet/keys/alice.key")).unwrap();
    let seed = key.lines().find_map(|line| line.strip_prefix("secret: ")).and_then(parse_hex).unwrap();
    let (payers, payees) = (client_of(&shell, "AB"), client_of(&shell, "CD"));
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
    let mut latencies = runtime.block_on(measure(&payers, &payees, &SecretKey::from_seed(&seed), count));
    latencies.sort_by(f64::total_cmp);
    (latencies, runtime.block_on(sustained(&payers, &payees, &SecretKey::from_seed(&seed), most)))
}

/// The rate of one lane, from the first submission until Bob has every credit and Alice's bank has booked every outcome.
async fn sustained(payers: &Client, payees: &Client, key: &SecretKey, most: u64) -> f64 {
    let (before, start, mut sent) = (balance(payees).await, Instant::now(), 0);
    while start.elapsed() < LOAD_TIME && sent < most.min(LOAD_PAYMENTS_MAX) {
        if before + sent >= balance(payees).await + IN_TRANSIT_MAX {
            tokio::time::sleep(PAUSE / 10).await;
            continue;
        }
        let batch = join_all((0..BATCH).map(|_| payment(payers, key))).await;
        let answer = payers.send_batch(&batch.iter().map(codec::encode).collect::<Vec<_>>()).await.unwrap();
        assert_eq!(answer.items.iter().find_map(|item| item.problem.as_ref()), None);
        sent += BATCH;
    }
    // On Alice's ledger, Bob's proxy account holds the payments without an outcome.
    while balance(payees).await != before + sent || balance(payers).await != 0 {
        assert!(start.elapsed() < LOAD_TIME + PATIENCE, "not all of {sent} payments were credited and booked");
        tokio::time::sleep(PAUSE / 10).await;
    }
    sent as f64 / start.elapsed().as_secs_f64()
}

fn client_of(shell: &Shell, bank: &str) -> Client {
    let members = std::fs::read_to_string(shell.path(&format!("testnet/private-{bank}/members"))).unwrap();
    let apis = members.lines().filter_map(|line| line.split(' ').nth(3)).filter(|api| *api != "-");
    Client::of_nodes(&apis.map(|api| format!("http://{api}")).collect::<Vec<_>>()).unwrap()
}

async fn measure(payers: &Client, payees: &Client, key: &SecretKey, count: u32) -> Vec<f64> {
    // The test network's own first payment must have arrived, or it would be taken for one of these.
    let deadline = Instant::now() + PATIENCE;
    while balance(payees).await == 0 {
        assert!(Instant::now() < deadline, "the test network's first payment did not reach {BOB}");
        tokio::time::sleep(PAUSE).await;
    }
    let (before, height) = (balance(payees).await, payees.status().await.unwrap().height.0);
    let query = EventsQuery { account: Some(BOB.to_owned()), ..EventsQuery::default() };
    let mut streams: Vec<Events<'_>> = payees.nodes().iter().map(|node| payees.events_of(node, &query)).collect();
    for stream in &mut streams {
        stream.connect().await.unwrap();
    }
    let mut latencies = Vec::new();
    for number in 0..WARM_UP + count {
        tokio::time::sleep(PAUSE).await;
        payers.use_next_node();
        let payment = payment(payers, key).await;
        let sent = Instant::now();
        payers.send(&payment, Duration::ZERO).await.unwrap();
        let credited = join_all(streams.iter_mut().map(|stream| next_transaction(stream, height)));
        tokio::time::timeout(PATIENCE, credited).await.unwrap_or_else(|_| panic!("payment {number} was not credited"));
        if number >= WARM_UP {
            latencies.push(sent.elapsed().as_secs_f64() * 1000.0);
        }
        assert_eq!(balance(payees).await, before + u64::from(number) + 1, "the balance of {BOB}");
        payers.submit_again(&payment, PATIENCE).await.unwrap();
        let id = OutboundId::from(PaymentId { transaction: payment.content.id(), instruction: 0 });
        assert_eq!(payers.outbound(id, PATIENCE).await.unwrap().state, OutboundState::Settled);
    }
    latencies
}

async fn payment(client: &Client, key: &SecretKey) -> SignedTransaction {
    let transfer = Instruction::Transfer(Transfer {
        from: ALICE.parse().unwrap(),
        to: BOB.parse().unwrap(),
        asset: CURRENCY.parse().unwrap(),
        amount: TransferAmount::Exact(Amount::new(1)),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    });
    let (valid_until, signers) = (valid_for(2 * PATIENCE), [key as &dyn Signer]);
    client.build_and_sign(vec![transfer], &signers, fresh_reference(valid_until), valid_until).await.unwrap()
}

/// Waits for the stream's next transaction above a height.
async fn next_transaction(stream: &mut Events<'_>, height: u64) {
    loop {
        let event = stream.next().await.unwrap();
        if event.kind == EventKind::Transaction && event.height.0 > height {
            return;
        }
    }
}

async fn balance(client: &Client) -> u64 {
    balance_of(client, BOB).await
}

pub(super) async fn balance_of(client: &Client, account: &str) -> u64 {
    let balances = client.balances(account).await.unwrap().balances;
    balances.iter().find(|balance| balance.asset == CURRENCY).map_or(0, |balance| balance.available.0)
}
