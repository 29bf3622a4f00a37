//! What the nodes do in bulk by themselves, a settlement cycle and a dividend, and how long other payments wait meanwhile.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::ASSET;
use super::cases::{ACCOUNTS, Extent, FULL, Running};
use super::load::{Offer, Payees, prepare, prepared};
use super::members::act;
use super::meters;
use super::report::{Report, quantile, rounded};
use serde_json::{Value, json};
use std::time::{Duration, Instant};
use syndic_client::api::families::settlement::views::{CycleReport, REPORTS};
use syndic_client::client::Client;
use syndic_client::submission::now;
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::calendar::Period;
use syndic_types::codec::{List, Text};
use syndic_types::families::{distribution, policy, settlement};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::SecretKey;

const MEMBERS: u32 = 4;
/// What one share earns. It is more than the other payments can change a balance by.
const DIVIDEND: u64 = 100;
/// Large transactions go a few at a time.
const FEW: Offer = Offer { in_request: 2, requests: 2, unfinished: 8, ..FULL };
const DAY: u64 = 24 * 60 * 60 * 1000;
/// The work is due so many milliseconds after it is ordered, so that payments are already being made.
const NOTICE: u64 = 1000;
/// Payments that are signed for the time of the work, and the pause between two.
const PROBES: u32 = 5000;
const PROBE_PAUSE: Duration = Duration::from_millis(20);
const PATIENCE: Duration = Duration::from_secs(60);

/// One cycle of many obligations, and one dividend to many holders.
pub fn bulk(extent: &Extent, report: &mut Report) {
    report.set("cycle", cycle(extent.orders));
    report.set("dividend", dividend(extent.orders));
}

/// Orders the work, then pays one by one, to the nodes in turn, until it is done.
fn beside_payments(
    running: &Running,
    order: impl Fn(Timestamp) -> Instruction,
    keys: &[SecretKey],
    is_done: impl AsyncFn(&Client) -> bool,
) -> Value {
    let nodes = &running.founded.network.nodes;
    let clients: Vec<Client> = nodes.iter().map(|node| Client::of_nodes(&[node.url()]).unwrap()).collect();
    let probes = prepare(&running.founded, PROBES, Payees::Everybody, u32::MAX);
    let order = prepared(&running.founded, vec![order(now().saturating_add(NOTICE))], keys);
    let begun = Instant::now();
    let mut latencies = running.runtime.block_on(async {
        clients.first().unwrap().submit(&order.signed, PATIENCE).await.unwrap();
        let mut latencies = Vec::new();
        for (probe, client) in probes.iter().zip(clients.iter().cycle()) {
            let sent = Instant::now();
            client.submit(&probe.signed, PATIENCE).await.unwrap();
            latencies.push(sent.elapsed().as_secs_f64() * 1000.0);
            if is_done(client).await {
                return latencies;
            }
            tokio::time::sleep(PROBE_PAUSE).await;
        }
        panic!("the work was not done after {PROBES} payments")
    });
    let seconds = begun.elapsed().saturating_sub(Duration::from_millis(NOTICE)).as_secs_f64();
    latencies.sort_by(f64::total_cmp);
    let (slowest, memory) = (quantile(&latencies, 1.0), meters::peak_memory(nodes));
    eprintln!(
        "  done in {seconds:.1} s; the slowest of {} payments took {slowest:.0} ms; {memory} MB at most",
        latencies.len()
    );
    json!({
        "seconds": rounded(seconds, 1), "payments": latencies.len(), "payment_p50_ms": rounded(quantile(&latencies, 0.5), 1),
        "payment_max_ms": rounded(slowest, 1), "peak_rss_mb": memory,
    })
}

/// Each member owes the others far more than it has, so that the cycle has a gridlock to resolve.
fn cycle(count: u32) -> Value {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let accounts = running.founded.accounts.clone();
    let currency: AssetCode = ASSET.parse().unwrap();
    let network = &running.founded.network;
    let operators: Vec<_> =
        (0..MEMBERS).map(|place| network.operator_key(&accounts.id(place).institution.to_string())).collect();
    let issuer = operators.get(..1).unwrap();
    let open = |anchor| Instruction::from(settlement::Instruction::Open { currency, anchor, interval: DAY });
    act(&mut running, issuer, vec![open(now().saturating_add(DAY / 2))]);
    for (place, operator) in (0..).zip(&operators) {
        let join = settlement::Instruction::Join { currency, account: accounts.id(place) };
        act(&mut running, &[operator.clone(), accounts.key(place)], vec![Instruction::from(join)]);
    }
    eprintln!("  queueing {count} obligations");
    for place in 0..MEMBERS {
        let obligation = |number: u32| settlement::Obligation {
            creditor: accounts.id((place + 1 + number % (MEMBERS - 1)) % MEMBERS).institution,
            amount: Amount::new(1 + u64::from(number * MEMBERS + place).pow(2) * 654_435_761 % 100_000_007),
            priority: u8::try_from(number % 3).unwrap(),
            reference: format!("order-{number}").parse().unwrap(),
        };
        let all: Vec<_> = (0..count / MEMBERS).map(obligation).collect();
        let owe = |some: &[settlement::Obligation]| {
            let (debtor, obligations) = (accounts.id(place).institution, List::try_from(some.to_vec()).unwrap());
            let owe = Instruction::from(settlement::Instruction::Owe { currency, debtor, obligations });
            prepared(&running.founded, vec![owe], &[accounts.key(place)])
        };
        running.make(&all.chunks(settlement::OWED_MAX / 2).map(owe).collect::<Vec<_>>(), FEW);
    }
    let first = json!({ "currency": ASSET, "cycle": 1 });
    let closed = async |client: &Client| client.fetch::<CycleReport>(REPORTS, &first).await;
    let mut figures = beside_payments(&running, open, issuer, async |client| closed(client).await.is_ok());
    let positions = running.runtime.block_on(closed(&running.client())).unwrap().positions;
    let settled: u32 = positions.iter().map(|position| position.settled).sum();
    let queued: u32 = positions.iter().map(|position| position.queued).sum();
    assert!(settled > 0 && settled + queued == count / MEMBERS * MEMBERS, "{positions:?}");
    eprintln!("  {settled} obligations settled, {queued} stay queued");
    figures
        .as_object_mut()
        .unwrap()
        .extend([("settled".to_owned(), json!(settled)), ("queued".to_owned(), json!(queued))]);
    figures
}

/// Every account but the payer's holds one share.
fn dividend(holders: u32) -> Value {
    let mut running = Running::start(4, holders + 1, Payees::Everybody);
    let accounts = running.founded.accounts.clone();
    let (payer, asset): (_, AssetCode) = (accounts.id(0), "SHARE".parse().unwrap());
    let operator = running.founded.network.operator_key(&payer.institution.to_string());
    let created = Instruction::AssetCreate {
        asset,
        issuer: payer.institution,
        kind: AssetKind::Points,
        decimals: 0,
        name: "A share".parse().unwrap(),
        supply_max: None,
        powers: Powers { freeze: Power::Never },
    };
    let terms = policy::Terms { is_security: true, ..policy::Terms::default() };
    let issuer = std::slice::from_ref(&operator);
    act(&mut running, issuer, vec![created, Instruction::from(policy::Instruction::Declare { asset, terms })]);
    eprintln!("  minting for {holders} holders");
    let mint = |place: u32| Instruction::AssetMint { asset, to: accounts.id(place), amount: Amount::new(1) };
    act(&mut running, issuer, (1..=holders).map(mint).collect());
    let announce = |first| {
        let terms = distribution::Terms {
            payer,
            currency: ASSET.parse().unwrap(),
            amount: Amount::new(DIVIDEND),
            is_total: false,
            first,
            period: Period::Year,
            count: 1,
            principal: None,
            reference: Text::default(),
        };
        Instruction::from(distribution::Instruction::Announce { asset, terms })
    };
    let cash = async |client: &Client| {
        let balances = client.balances(&payer.to_string()).await.unwrap().balances;
        balances.iter().find(|balance| balance.asset == ASSET).map(|own| (own.available.0, own.held.0)).unwrap()
    };
    let before = running.runtime.block_on(cash(&running.client())).0;
    let keys = [operator.clone(), accounts.key(0)];
    let figures = beside_payments(&running, announce, &keys, async |client| {
        let (available, held) = cash(client).await;
        held == 0 && before.saturating_sub(available) > DIVIDEND
    });
    let paid = before - running.runtime.block_on(cash(&running.client())).0;
    assert!(paid.abs_diff(DIVIDEND * u64::from(holders)) < DIVIDEND, "{paid} was paid to {holders} holders");
    figures
}
