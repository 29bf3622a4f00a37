//! Payments whose answers get lost on the way: a proxy before each node drops 30 % of them, and some requests. The
//! client library and the command line repeat, every payment happens exactly once, and each call ends with the true
//! outcome or says that it does not know it. An event stream that is cut all the time tells of each of them once, in order.
//!
//! `SYNDIC_PAYMENTS` says how many payments there are, 1000 if it is not set.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::process::Command;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use syndic_client::api::account::HistoryEntry;
use syndic_client::api::event::{Event, EventKind, EventsQuery};
use syndic_client::api::number::Whole;
use syndic_client::api::page::BeforeQuery;
use syndic_client::api::transaction::{TransactionState, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::signer::sign;
use syndic_client::submission::{SubmitError, build, fresh_reference, valid_for};
use syndic_sim::simulation::random::Random;
use syndic_tests::faults::cutting_proxy::CuttingProxy;
use syndic_tests::faults::lossy_proxy::LossyProxy;
use syndic_tests::network::processes::{Network, Said, number, programs, text};
use syndic_types::account::AccountId;
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::SignedTransaction;
use tokio::task::JoinHandle;

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
const SEED: u64 = 0x10_57;
/// What the payer begins with, in minor units.
const FUNDS: u64 = 100_000_000_000;
/// How many payments of the library are on their way at once.
const AT_ONCE: usize = 48;
/// How often a command or a call is repeated before the test gives up on it.
const REPETITIONS_MAX: usize = 40;

fn payments() -> u64 {
    std::env::var("SYNDIC_PAYMENTS").map_or(1000, |text| text.parse().unwrap())
}

/// A network, a payer with funds, a payee, and a proxy before each node.
struct Lossy {
    network: Network,
    /// Pays by the library, with a key of this program.
    payer: AccountId,
    /// Pays by commands, with a key in a file.
    commander: String,
    payee: AccountId,
    key: SecretKey,
    proxies: Vec<LossyProxy>,
    runtime: tokio::runtime::Runtime,
}

impl Lossy {
    fn new() -> Self {
        let network = Network::running(&CODES);
        let key = SecretKey::from_seed(&[7; 32]);
        let holder = network.new_key("holder.key");
        let operator = network.argument("AB.key");
        network.syndic(&["asset", "create", "CZK", "--issuer", "AB", "--name", "Koruna", "--key", &operator]).done();
        let (payer, commander) = (network.open("AB", 1, &key.public().to_string()), network.open("AB", 3, &holder));
        let payee = network.open("CD", 2, &holder);
        for account in [&payer, &commander] {
            let funds = (FUNDS / 100).to_string();
            network.syndic(&["asset", "mint", "CZK", &funds, "--to", account, "--key", &operator]).done();
        }
        let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
        let proxies = runtime.block_on(async {
            let ports = network.nodes.iter().map(|node| node.api).zip(SEED..);
            futures::stream::iter(ports).then(|(port, seed)| LossyProxy::start(port, seed)).collect().await
        });
        let (payer, payee) = (payer.parse().unwrap(), payee.parse().unwrap());
        Self { network, payer, commander, payee, key, proxies, runtime }
    }

    /// The addresses of the proxies, beginning with one of them.
    fn urls(&self, first: usize) -> Vec<String> {
        let count = self.proxies.len();
        (first..first + count).map(|place| self.proxies[place % count].url().to_owned()).collect()
    }

    /// A command of `syndic` that reaches the nodes through the proxies only.
    fn syndic(&self, first: usize, arguments: &[&str]) -> Said {
        let mut command = Command::new(programs().join("syndic"));
        command.args(["--json", "--node", &self.urls(first).join(",")]).args(arguments).env_remove("SYNDIC_KEY");
        Said::of(&mut command)
    }

    /// What happened to a transaction, asked past the proxies.
    fn truth(&self, id: &str) -> TransactionStatus {
        let (status, body) = self.network.nodes[0].get(&format!("/v1/transactions/{id}")).unwrap();
        assert_eq!(status, 200, "{body}");
        serde_json::from_str(&body).unwrap()
    }

    /// What the payee has got, in minor units and in payments, on every node.
    fn check_received(&self, amount: u64, count: usize) {
        self.network.wait_height(self.network.height());
        for node in &self.network.nodes {
            assert_eq!(self.network.available(node, &self.payee.to_string(), "CZK"), amount, "{}", node.code);
        }
        let history = self.history();
        let received = history.iter().filter(|entry| entry.state == TransactionState::Applied);
        // One transaction of a payout makes many payments.
        let received =
            received.flat_map(|entry| entry.postings.iter().map(|posting| (&entry.transaction, posting.instruction)));
        assert_eq!(received.collect::<BTreeSet<_>>().len(), count, "payments in the payee's history");
        let audit = self.network.syndic(&["--json", "audit"]).done().json();
        assert_eq!(audit["is_sound"], true, "{audit}");
        self.network.check_same_chain();
        self.network.check_logs();
    }

    /// What touched the payee, newest first.
    fn history(&self) -> Vec<HistoryEntry> {
        let client = Client::new(&self.network.nodes[1].url()).unwrap();
        let (payee, mut entries) = (self.payee.to_string(), Vec::new());
        let mut query = BeforeQuery { before: None, limit: Some(1000) };
        loop {
            let page = self.runtime.block_on(client.history(&payee, &query)).unwrap();
            entries.extend(page.entries);
            if page.next.is_none() {
                return entries;
            }
            query.before = page.next;
        }
    }

    /// Says what was lost, and that it was as much as promised.
    fn report(&self) {
        let total = |of: fn(&LossyProxy) -> u64| self.proxies.iter().map(of).sum::<u64>();
        let requests = total(|proxy| proxy.counts().requests.load(Ordering::Relaxed));
        let answers = total(|proxy| proxy.counts().answers_lost.load(Ordering::Relaxed));
        let lost = total(|proxy| proxy.counts().requests_lost.load(Ordering::Relaxed));
        let late = total(|proxy| proxy.counts().late.load(Ordering::Relaxed));
        println!("{requests} requests: {answers} answers lost, {lost} requests lost, {late} late");
        assert!(requests < 200 || answers * 4 > requests, "too few answers were lost");
    }
}

/// Reads the payee's events since the beginning by a stream that is cut again and again.
struct Follower {
    proxy: CuttingProxy,
    events: Arc<Mutex<Vec<Event>>>,
    task: JoinHandle<()>,
}

impl Lossy {
    fn follow(&self) -> Follower {
        let proxy = self.runtime.block_on(CuttingProxy::start(self.network.nodes[2].api, SEED));
        let client = Client::new(proxy.url()).unwrap();
        let account = Some(self.payee.to_string());
        let query =
            EventsQuery { chain: None, details: None, after: Some("0:0".to_owned()), transactions: None, account };
        let events = Arc::<Mutex<Vec<Event>>>::default();
        let told = Arc::clone(&events);
        let task = self.runtime.spawn(async move {
            let mut stream = client.events(&query);
            loop {
                match stream.next().await {
                    Ok(event) => told.lock().unwrap().push(event),
                    Err(ClientError::Interrupted { .. }) => {}
                    // Such as that too many streams are open, if a node kept those that were cut.
                    Err(error) => panic!("{error}"),
                }
            }
        });
        Follower { proxy, events, task }
    }

    /// Every block, and every transaction of the payee's history, was told of once and in order.
    fn check_events(&self, follower: Follower) {
        let height = self.network.height();
        let is_later = |event: &Event| event.height.0 > height;
        self.network.wait("the stream has told of everything", || {
            follower.events.lock().unwrap().last().is_some_and(is_later).then_some(())
        });
        follower.task.abort();
        let mut events = std::mem::take(&mut *follower.events.lock().unwrap());
        events.retain(|event| !is_later(event));
        let cuts = follower.proxy.cuts();
        println!("{} events by a stream that was cut {cuts} times", events.len());
        assert!(cuts as usize * 4 > events.len(), "the stream was hardly cut");
        let place = |event: &Event| {
            let (height, position) = event.cursor.split_once(':').unwrap();
            (height.parse::<u64>().unwrap(), position.parse::<u32>().unwrap())
        };
        assert!(events.is_sorted_by(|event, next| place(event) < place(next)), "events are doubled or out of order");
        let (blocks, transactions): (Vec<_>, Vec<_>) =
            events.into_iter().partition(|event| event.kind == EventKind::Block);
        assert!(blocks.iter().map(|block| block.height.0).eq(1..=height), "blocks are missing");
        let told = transactions.into_iter().map(|event| (event.cursor, event.transaction, event.state));
        let history = self.history().into_iter().rev().filter(|entry| entry.height.0 <= height);
        let history = history
            .map(|entry| (format!("{}:{}", entry.height, entry.position), Some(entry.transaction), Some(entry.state)));
        assert_eq!(told.collect::<Vec<_>>(), history.collect::<Vec<_>>());
    }
}

/// A payment of the library.
#[derive(Clone)]
struct Payment {
    /// Payments of the same order are the same payment, signed anew.
    order: u64,
    amount: u64,
    /// More than the payer has.
    is_unaffordable: bool,
    patience: Duration,
    first: usize,
    signed: SignedTransaction,
}

/// How a call ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Ending {
    Applied(Option<Whole>),
    Refused,
    Expired,
    BeforeSending,
    Unknown,
}

impl Lossy {
    /// Payments of all kinds: most of an order of their own, every fifth order signed twice, every tenth too much.
    fn payments(&self, count: u64) -> Vec<Payment> {
        let chain = self.runtime.block_on(Client::new(&self.network.nodes[0].url()).unwrap().chain()).unwrap();
        let mut random = Random::new(SEED);
        let mut payments = Vec::new();
        for order in 1..=count {
            let is_unaffordable = order % 10 == 9;
            let amount = if is_unaffordable { FUNDS * 10 + order } else { order };
            for _ in 0..if order % 5 == 0 { 2 } else { 1 } {
                let validity = Duration::from_secs(if is_unaffordable { 20 } else { 600 });
                let valid_until = valid_for(validity);
                let instruction = Instruction::Transfer(Transfer {
                    from: self.payer,
                    to: self.payee,
                    asset: "CZK".parse().unwrap(),
                    amount: TransferAmount::Exact(Amount::new(amount)),
                    order: Some(Order { run: "library".parse().unwrap(), id: order.to_string().parse().unwrap() }),
                    end_to_end_id: None,
                    remittance: None,
                    refundable_until: None,
                });
                let reference = fresh_reference(valid_until);
                let content = build(chain, vec![instruction], &[self.key.public()], reference, valid_until).unwrap();
                let signed = sign(content, &[&self.key]).unwrap();
                let patience = Duration::from_millis([150, 1000, 10_000][random.below(3)]);
                payments.push(Payment { order, amount, is_unaffordable, patience, first: random.below(4), signed });
            }
        }
        payments
    }

    /// Calls until the outcome is known; gives the ending of every call.
    async fn pay(&self, payment: &Payment) -> Vec<Ending> {
        let mut endings = Vec::new();
        for repetition in 0..REPETITIONS_MAX {
            // Whoever repeats may do so by another program, and through other nodes.
            let client = Client::of_nodes(&self.urls(payment.first + repetition)).unwrap();
            let ending = match client.submit(&payment.signed, payment.patience).await {
                Ok(status) => Ending::Applied(status.height),
                Err(SubmitError::Refused(_)) => Ending::Refused,
                Err(SubmitError::Expired { .. }) => Ending::Expired,
                Err(SubmitError::RefusedBeforeSending(_)) => Ending::BeforeSending,
                Err(SubmitError::Unknown { .. }) => Ending::Unknown,
                Err(error) => panic!("{error}"),
            };
            endings.push(ending);
            if ending != Ending::Unknown {
                return endings;
            }
        }
        panic!("not known after {REPETITIONS_MAX} calls: {}", payment.signed.content.id());
    }

    /// Compares what each call said with what is so, and gives the sum and the number of what was paid.
    fn check_endings(&self, ended: &[(Payment, Vec<Ending>)]) -> (u64, usize) {
        let mut applied: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for (payment, endings) in ended {
            let truth = self.truth(&payment.signed.content.id().to_string());
            let is_applied = truth.state == TransactionState::Applied;
            for ending in endings {
                let is_true = match ending {
                    Ending::Applied(height) => is_applied && truth.height == *height,
                    Ending::Refused => truth.state == TransactionState::Refused,
                    Ending::Expired => matches!(truth.state, TransactionState::Unknown | TransactionState::Expired),
                    // An earlier call may have left a copy on its way, which the ledger then refused for the same reason.
                    Ending::BeforeSending => !is_applied,
                    Ending::Unknown => true,
                };
                assert!(is_true, "{ending:?}, but it is {truth:?} ({endings:?})");
                let kind = format!("{ending:?}");
                *counts.entry(kind.split('(').next().unwrap().to_owned()).or_default() += 1;
            }
            assert!(!(is_applied && payment.is_unaffordable));
            let of_order = applied.entry(payment.order).or_default();
            of_order.extend(is_applied.then_some(payment.amount));
        }
        println!("calls ended: {counts:?}");
        for (order, amounts) in &applied {
            assert_eq!(amounts.len(), usize::from(order % 10 != 9), "order {order} was paid so many times");
        }
        (applied.values().flatten().sum(), applied.values().flatten().count())
    }
}

#[test]
fn every_payment_of_the_library_happens_once_and_every_call_tells_the_truth() {
    let lossy = Lossy::new();
    let follower = lossy.follow();
    let all = lossy.payments(payments() * 7 / 10);
    let ended: Vec<(Payment, Vec<Ending>)> = lossy.runtime.block_on(async {
        let pay = async |payment: Payment| {
            let endings = lossy.pay(&payment).await;
            (payment, endings)
        };
        futures::stream::iter(all).map(pay).buffer_unordered(AT_ONCE).collect().await
    });
    lossy.report();
    let (amount, count) = lossy.check_endings(&ended);
    lossy.check_received(amount, count);
    lossy.check_events(follower);
    let unknown = ended.iter().flat_map(|(_, endings)| endings).filter(|ending| **ending == Ending::Unknown).count();
    assert!(unknown > 0, "no call ever ended without knowing: the losses were not felt");
}

#[test]
fn every_payment_of_the_commands_happens_once_and_the_exit_status_tells_the_truth() {
    let lossy = Lossy::new();
    let (orders, transfers) = (payments() * 25 / 100, payments() * 5 / 100);
    let paid_by_file = pay_file(&lossy, orders);
    let places: Vec<u64> = (1..=transfers).collect();
    let lossy_ref = &lossy;
    std::thread::scope(|scope| {
        let workers: Vec<_> = places
            .chunks(places.len().div_ceil(8).max(1))
            .map(|chunk| scope.spawn(move || chunk.iter().for_each(|place| transfer(lossy_ref, *place))))
            .collect();
        workers.into_iter().for_each(|worker| worker.join().unwrap());
    });
    lossy.report();
    let paid = paid_by_file + (1..=transfers).sum::<u64>();
    lossy.check_received(paid, usize::try_from(orders + transfers).unwrap());
}

/// Pays a file by giving the same command until it succeeds; gives the sum.
fn pay_file(lossy: &Lossy, orders: u64) -> u64 {
    let mut rows = "id,payer,payee,amount\n".to_owned();
    for id in 1..=orders {
        writeln!(rows, "{id},{},{},{}.{:02}", lossy.commander, lossy.payee, id / 100, id % 100).unwrap();
    }
    std::fs::write(lossy.network.path("orders.csv"), rows).unwrap();
    let layout = "[payer]\naccount_column = \"payer\"\n[payee]\naccount_column = \"payee\"\n\
                  [amount]\ncolumn = \"amount\"\nasset = \"CZK\"\n[order]\ncolumn = \"id\"\n";
    std::fs::write(lossy.network.path("layout.toml"), layout).unwrap();
    let [file, layout, key] = ["orders.csv", "layout.toml", "holder.key"].map(|name| lossy.network.argument(name));
    let command = ["pay-file", &file, "--layout", &layout, "--run", "2026-11", "--payer-key", &key, "--timeout", "20"];
    for repetition in 0..REPETITIONS_MAX {
        let said = lossy.syndic(repetition, &command);
        match said.status {
            0 => {
                let summary = said.json();
                assert_eq!((&summary["refused"], &summary["unknown"]), (&0.into(), &0.into()), "{summary}");
                return (1..=orders).sum();
            }
            // No answer to a question, or an outcome that is not known.
            3 | 4 => println!("pay-file ended with {}: {}", said.status, said.err.trim()),
            _ => panic!("pay-file: {said:?}"),
        }
    }
    panic!("the file is not paid after {REPETITIONS_MAX} commands");
}

/// Transfers by a command with little patience, and repeats it with its reference until it succeeds.
fn transfer(lossy: &Lossy, place: u64) {
    let key = lossy.network.argument("holder.key");
    let amount = format!("{}.{:02}", place / 100, place % 100);
    let payee = lossy.payee.to_string();
    let mut reference: Option<String> = None;
    for repetition in 0..REPETITIONS_MAX {
        let first = usize::try_from(place).unwrap() + repetition;
        let mut arguments = vec!["transfer", &amount, "CZK", "--from", &lossy.commander, "--to", &payee];
        arguments.extend(["--key", &key, "--timeout", "1"]);
        if let Some(reference) = &reference {
            arguments.extend(["--reference", reference]);
        }
        let said = lossy.syndic(first, &arguments);
        match said.status {
            0 => {
                let paid = said.json();
                let height = number(&paid, "height").unwrap();
                // The node that is asked for the truth may be a block behind the one that answered.
                lossy.network.wait_height(height);
                let truth = lossy.truth(&text(&paid, "transaction"));
                assert_eq!((truth.state, truth.height), (TransactionState::Applied, Some(Whole(height))));
                return;
            }
            // Nothing was sent by this command; what an earlier one sent, its reference still stands for.
            3 => {}
            4 => {
                let hint = text(&said.json(), "hint");
                let named = hint.split("--reference ").nth(1).and_then(|rest| rest.split(',').next());
                let named = named.unwrap_or_else(|| panic!("the hint names no reference: {hint}")).to_owned();
                assert!(reference.as_ref().is_none_or(|reference| *reference == named), "another reference");
                reference = Some(named);
            }
            _ => panic!("transfer {place}: {said:?}"),
        }
    }
    panic!("transfer {place} is not known after {REPETITIONS_MAX} commands");
}
