//! A client that pays orders without end, through all nodes of a network, and remembers what it was told.
//!
//! - an order counts as unanswered from when a node took it until a node says what became of it;
//! - it is repeated until then, at the next node when one does not answer; now and then as by a client that has
//!   forgotten everything but the order: signed anew, with the same order key;
//! - what was reported final is kept, and compared with what every node says later;
//! - an order takes from when it was signed first until its payment is reported final, whatever happens meanwhile.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use crate::network::processes::{Network, Node, PATIENCE, until};
use crate::network::time::{self, valid_for};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use syndic_client::api::order::{OrderQuery, OrdersRequest};
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::transaction::{TransactionState, TransactionStatus};
use syndic_client::client::{Client, ClientError};
use syndic_client::signer::sign;
use syndic_client::submission::{build, fresh_reference};
use syndic_sim::simulation::random::Random;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Text};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, ORDER_ID_BYTES_MAX, Order, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::TransactionId;

/// How many requests are on their way at once.
const REQUESTS: usize = 8;
/// Orders of one request.
const ORDERS_AT_ONCE: u64 = 40;
/// Accounts that are paid.
const PAYEES: u64 = 8;
/// How long a transaction is valid: less than an hour, which is the most that the ledger takes.
const VALIDITY: Duration = Duration::from_secs(50 * 60);
/// The same where the ledger shall forget it soon.
const VALIDITY_SHORT: Duration = Duration::from_secs(60);
/// How long an answer may take before the next node is asked.
const ANSWER_PATIENCE: Duration = Duration::from_secs(5);
/// How long a node is asked to wait for outcomes.
const OUTCOME_WAIT: Duration = Duration::from_secs(1);
/// Between two tries that failed.
const PAUSE: Duration = Duration::from_millis(50);
/// How often of a thousand a client whose node died forgets what it had signed.
const FORGETS_PERMILLE: u64 = 125;
/// The funds of the payer, in minor units.
const FUNDS: u64 = 100_000_000_000;
const ASSET: &str = "CZK";
const RUN: &str = "crashes";

/// What is paid, and how fast.
#[derive(Debug, Clone, Copy)]
pub struct Load {
    seed: u64,
    pause: Duration,
    validity: Duration,
    has_orders: bool,
    at_once: u64,
}

impl Load {
    /// Orders, each with its key, of which everything that was reported is remembered. Each request rests for `pause`
    /// after it was answered; zero for as much as goes.
    pub const fn of_orders(seed: u64, pause: Duration) -> Self {
        Self { seed, pause, validity: VALIDITY, has_orders: true, at_once: ORDERS_AT_ONCE }
    }

    /// Orders that go on beside a test of something else. The suite sends few at a time, which makes as many blocks: the full
    /// load alone takes all of a slow machine.
    pub fn in_background(seed: u64) -> Self {
        let at_once = syndic_testkit::suite_or_soak(4, ORDERS_AT_ONCE);
        Self { at_once, ..Self::of_orders(seed, Duration::from_millis(200)) }
    }

    /// Transfers without order keys, soon forgotten by the ledger and at once by the client: a load under which
    /// nothing that a node keeps in memory has a reason to grow.
    pub const fn of_transfers(seed: u64, pause: Duration) -> Self {
        Self { seed, pause, validity: VALIDITY_SHORT, has_orders: false, at_once: ORDERS_AT_ONCE }
    }

    /// The same with two orders a request: as many blocks for far less work.
    pub const fn light(self) -> Self {
        Self { at_once: 2, ..self }
    }
}

/// What a client was told.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Told {
    state: TransactionState,
    height: u64,
    position: u32,
    block: Digest,
}

impl Told {
    fn of(status: &TransactionStatus) -> Option<Self> {
        let block = status.block.as_deref()?.parse().ok()?;
        Some(Self { state: status.state, height: status.height?.0, position: status.position?, block })
    }
}

/// What the client knows.
#[derive(Debug, Default)]
struct Book {
    /// Orders that a node took and that are not answered.
    unanswered: BTreeSet<u64>,
    /// What was reported final, in the order of the reports.
    told: Vec<(TransactionId, Told)>,
    /// The transaction that paid each answered order.
    paid: BTreeMap<u64, TransactionId>,
    /// How many orders were answered.
    answered: u64,
    /// When each was signed first that was answered since that was asked last, and how long it took.
    taken: Vec<(Instant, Duration)>,
    /// How many orders were handed to a node that said it was not ready, since that was asked last.
    turned_away: u64,
    /// What no client should be told.
    trouble: Option<String>,
}

#[derive(Debug)]
struct Shared {
    nodes: Vec<Client>,
    chain: ChainId,
    key: SecretKey,
    payer: AccountId,
    payees: Vec<AccountId>,
    next: AtomicU64,
    ends: AtomicBool,
    load: Load,
    book: Mutex<Book>,
}

/// The client.
#[derive(Debug)]
pub struct Payer {
    workers: Vec<tokio::task::JoinHandle<()>>,
    shared: Arc<Shared>,
}

impl Drop for Payer {
    fn drop(&mut self) {
        self.workers.iter().for_each(tokio::task::JoinHandle::abort);
    }
}

fn amount_of(order: u64) -> u64 {
    1 + order % 97
}

fn key_of(order: u64) -> Text<ORDER_ID_BYTES_MAX> {
    order.to_string().parse().unwrap()
}

/// An order on its way: the transaction that was signed for it.
#[derive(Debug, Clone)]
struct Sent {
    order: u64,
    /// When it was signed first.
    since: Instant,
    id: TransactionId,
    bytes: Vec<u8>,
}

impl Payer {
    /// Opens accounts, fills the payer's and begins to pay.
    ///
    /// # Panics
    /// The network does not take it.
    pub fn begin(network: &Network, load: &Load) -> Self {
        let key = SecretKey::from_seed(&Random::new(load.seed).bytes());
        let (holder, operator) = (key.public().to_string(), network.argument("AB.key"));
        network.syndic(&["asset", "create", ASSET, "--issuer", "AB", "--name", "Koruna", "--key", &operator]).done();
        let payer = network.open("AB", 1, &holder);
        let code = |place: u64| network.nodes.get(place as usize % network.nodes.len()).unwrap().code.clone();
        let payees = (0..PAYEES).map(|place| network.open(&code(place), 100 + place, &holder).parse().unwrap());
        let payees = payees.collect();
        let funds = format!("{}", FUNDS / 100);
        network.syndic_at_head(&["asset", "mint", ASSET, &funds, "--to", &payer, "--key", &operator]).done();
        let nodes: Vec<Client> = network.nodes.iter().map(|node| Client::new(&node.url()).unwrap()).collect();
        let chain = time::block_on(nodes.first().unwrap().chain()).unwrap();
        // A node that has not yet executed the mint would refuse the first orders for insufficient funds.
        let funded_at = network.height();
        nodes.iter().for_each(|node| node.require_height(funded_at));
        let shared = Arc::new(Shared {
            nodes,
            chain,
            key,
            payer: payer.parse().unwrap(),
            payees,
            next: AtomicU64::new(1),
            ends: AtomicBool::new(false),
            load: *load,
            book: Mutex::new(Book::default()),
        });
        let work = |place: usize| {
            let random = Random::new(load.seed ^ (place as u64 + 1));
            time::runtime().spawn(Worker { shared: shared.clone(), node: place, random }.run())
        };
        let workers = (0..REQUESTS).map(work).collect();
        Self { workers, shared }
    }

    /// The account that pays.
    pub fn payer(&self) -> AccountId {
        self.shared.payer
    }

    /// Waits until at least so many orders are unanswered, and calls `crash` before the client takes in another answer. Gives
    /// their number.
    ///
    /// # Panics
    /// There are never that many.
    pub fn crash_with_unanswered(&self, least: usize, crash: impl FnOnce()) -> usize {
        let book = until(PATIENCE, || {
            self.answered();
            Some(self.shared.book.lock().unwrap()).filter(|book| book.unanswered.len() >= least)
        });
        let book = book.unwrap_or_else(|| panic!("{least} orders were never unanswered at once"));
        crash();
        book.unanswered.len()
    }

    /// How many orders were answered.
    ///
    /// # Panics
    /// The client was told what no client should be.
    pub fn answered(&self) -> u64 {
        let book = self.shared.book.lock().unwrap();
        assert!(book.trouble.is_none(), "{:?}", book.trouble);
        book.answered
    }

    /// When each order was signed first that was answered since this was asked last, and how long it took. Those that are on their
    /// way are waited for, so that none is left out between two answers.
    ///
    /// # Panics
    /// One is not answered, or the client was told what no client should be.
    pub fn taken(&self) -> Vec<(Instant, Duration)> {
        let next = self.shared.next.load(Ordering::Relaxed);
        let taken = until(PATIENCE, || {
            self.answered();
            let mut book = self.shared.book.lock().unwrap();
            let are_answered = book.paid.range(..next).count() as u64 == next - 1;
            are_answered.then(|| std::mem::take(&mut book.taken))
        });
        taken.unwrap_or_else(|| panic!("an order is not answered after {PATIENCE:?}"))
    }

    /// How many orders were handed to a node that said it was not ready, since this was asked last.
    ///
    /// # Panics
    /// The client was told what no client should be.
    pub fn turned_away(&self) -> u64 {
        let mut book = self.shared.book.lock().unwrap();
        assert!(book.trouble.is_none(), "{:?}", book.trouble);
        std::mem::take(&mut book.turned_away)
    }

    /// Compares the newest `count` reports with what each node says now.
    ///
    /// # Panics
    /// A report is missing or was changed.
    pub fn check_newest(&self, nodes: &[Node], count: usize) {
        let newest = |told: &Vec<_>| told.iter().skip(told.len().saturating_sub(count)).copied().collect::<Vec<_>>();
        let told = newest(&self.shared.book.lock().unwrap().told);
        self.check(nodes, &told);
    }

    fn check(&self, nodes: &[Node], told: &[(TransactionId, Told)]) {
        for node in nodes {
            let client = Client::new(&node.url()).unwrap();
            let first = node.first_height();
            let told: Vec<_> = told.iter().filter(|(_, told)| told.height >= first).copied().collect();
            for some in told.chunks(1000) {
                let ids = some.iter().map(|(id, _)| id.to_string()).collect();
                let answer = time::block_on(client.transactions(ids, Duration::from_secs(30))).unwrap();
                assert_eq!(answer.transactions.len(), some.len());
                for ((id, expected), status) in some.iter().zip(&answer.transactions) {
                    let found = Told::of(status);
                    let place = format!("{} about {id}: {status:?}", node.code);
                    assert_eq!(found, Some(*expected), "reported final, and now missing or changed: {place}");
                }
            }
        }
    }

    /// Takes no new order. Those already signed are still sent until they are answered.
    pub fn stop(&self) {
        self.shared.ends.store(true, Ordering::Relaxed);
    }

    /// Takes no new order, waits until all are answered, and checks: every report is still true at every node, each
    /// order was paid once, each account has exactly its sum. Gives the number of orders.
    ///
    /// # Panics
    /// Something does not hold.
    pub fn finish(self, network: &Network) -> u64 {
        self.stop();
        network.wait("all orders are answered", || {
            self.answered();
            self.workers.iter().all(tokio::task::JoinHandle::is_finished).then_some(())
        });
        network.wait_height(network.height());
        let book = std::mem::take(&mut *self.shared.book.lock().unwrap());
        self.check(&network.nodes, &book.told);
        let orders = self.shared.next.load(Ordering::Relaxed) - 1;
        assert_eq!((book.paid.len() as u64, book.unanswered.len()), (orders, 0));
        assert!(book.paid.keys().copied().eq(1..=orders));
        let once: BTreeSet<&TransactionId> = book.paid.values().collect();
        assert_eq!(once.len(), book.paid.len(), "one transaction paid two orders");
        let mut sums = vec![0; self.shared.payees.len()];
        (1..=orders).for_each(|order| *sums.get_mut((order % PAYEES) as usize).unwrap() += amount_of(order));
        for node in &network.nodes {
            for (payee, sum) in self.shared.payees.iter().zip(&sums) {
                assert_eq!(network.available(node, &payee.to_string(), ASSET), *sum, "{payee} at {}", node.code);
            }
            let left = FUNDS - sums.iter().sum::<u64>();
            assert_eq!(network.available(node, &self.shared.payer.to_string(), ASSET), left, "at {}", node.code);
        }
        orders
    }
}

/// One request after another.
struct Worker {
    shared: Arc<Shared>,
    node: usize,
    random: Random,
}

impl Worker {
    async fn run(mut self) {
        while !self.shared.ends.load(Ordering::Relaxed) {
            let first = self.shared.next.fetch_add(self.shared.load.at_once, Ordering::Relaxed);
            let since = time::instant();
            let mut open: Vec<Sent> =
                (first..first + self.shared.load.at_once).map(|order| self.sign(order, since)).collect();
            while !open.is_empty() {
                if let Err(error) = self.pay(&mut open).await {
                    match error {
                        Failed::NoAnswer => self.node += 1,
                        Failed::Trouble(trouble) => {
                            self.shared.book.lock().unwrap().trouble.get_or_insert(trouble);
                            return;
                        }
                    }
                    if self.shared.load.has_orders && self.random.permille(FORGETS_PERMILLE) {
                        open = open.iter().map(|sent| self.sign(sent.order, sent.since)).collect();
                    }
                    tokio::time::sleep(PAUSE).await;
                }
            }
            tokio::time::sleep(self.shared.load.pause).await;
        }
    }

    fn client(&self) -> &Client {
        self.shared.nodes.get(self.node % self.shared.nodes.len()).unwrap()
    }

    fn sign(&self, order: u64, since: Instant) -> Sent {
        let shared = &self.shared;
        let transfer = Instruction::Transfer(Transfer {
            from: shared.payer,
            to: *shared.payees.get((order % PAYEES) as usize).unwrap(),
            asset: ASSET.parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(amount_of(order))),
            order: shared.load.has_orders.then(|| Order { run: RUN.parse().unwrap(), id: key_of(order) }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        });
        let (keys, until) = ([shared.key.public()], valid_for(shared.load.validity));
        let content = build(shared.chain, vec![transfer], &keys, fresh_reference(until), until).unwrap();
        let signed = sign(content, &[&shared.key]).unwrap();
        Sent { order, since, id: signed.content.id(), bytes: codec::encode(&signed) }
    }

    /// Sends what is open and asks for the outcomes; what is answered is no longer open.
    async fn pay(&self, open: &mut Vec<Sent>) -> Result<(), Failed> {
        let bodies: Vec<Vec<u8>> = open.iter().map(|sent| sent.bytes.clone()).collect();
        let answer = in_time(self.client().send_batch(&bodies)).await?;
        let taken = open.iter().zip(&answer.items).filter(|(_, item)| item.is_accepted).map(|(sent, _)| sent.order);
        self.shared.book.lock().unwrap().unanswered.extend(taken);
        let (mut elsewhere, mut is_of_use) = (Vec::new(), true);
        for (sent, item) in open.iter_mut().zip(answer.items) {
            let Some(problem) = item.problem else { continue };
            match problem.code {
                ProblemKind::Duplicate => {}
                ProblemKind::NotReady => {
                    is_of_use = false;
                    self.shared.book.lock().unwrap().turned_away += 1;
                }
                ProblemKind::TryLater | ProblemKind::Failed => is_of_use = false,
                ProblemKind::Expired => *sent = self.sign(sent.order, sent.since),
                // An earlier transaction, which this client has forgotten, may have paid the order.
                ProblemKind::RefusedDryRun => elsewhere.push((sent.order, problem.detail)),
                _ => return Err(Failed::Trouble(format!("order {}: {problem:?}", sent.order))),
            }
        }
        self.ask_for_payments(&elsewhere, open).await?;
        let ids = open.iter().map(|sent| sent.id.to_string()).collect();
        let statuses = in_time(self.client().transactions(ids, OUTCOME_WAIT)).await?.transactions;
        let refused = self.take_outcomes(open, statuses);
        self.ask_for_payments(&refused, open).await?;
        if is_of_use { Ok(()) } else { Err(Failed::NoAnswer) }
    }

    /// Takes what is final out of what is open. Gives the orders whose transactions the ledger refused.
    fn take_outcomes(&self, open: &mut Vec<Sent>, statuses: Vec<TransactionStatus>) -> Vec<(u64, String)> {
        let mut refused = Vec::new();
        let mut book = self.shared.book.lock().unwrap();
        let sent = std::mem::take(open);
        for (sent, status) in sent.into_iter().zip(statuses) {
            match (status.state, Told::of(&status)) {
                (TransactionState::Applied, Some(told)) => {
                    book.take(&sent, sent.id, told, self.shared.load.has_orders);
                }
                (TransactionState::Refused, Some(told)) => {
                    book.told.push((sent.id, told));
                    refused.push((sent.order, format!("{:?}", status.refusal)));
                    open.push(sent);
                }
                (TransactionState::Expired, _) => open.push(self.sign(sent.order, sent.since)),
                _ => open.push(sent),
            }
        }
        refused
    }

    /// Looks for the transactions that paid orders which this client's own did not pay.
    async fn ask_for_payments(&self, orders: &[(u64, String)], open: &mut Vec<Sent>) -> Result<(), Failed> {
        if orders.is_empty() {
            return Ok(());
        }
        let query = |(order, _): &(u64, String)| OrderQuery {
            payer: self.shared.payer.to_string(),
            run: RUN.to_owned(),
            id: order.to_string(),
        };
        let request = OrdersRequest { orders: orders.iter().map(query).collect() };
        let answer = in_time(self.client().orders(&request)).await?;
        for ((order, reason), state) in orders.iter().zip(answer.orders) {
            let Some(transaction) = state.transaction.filter(|_| state.is_paid) else {
                return Err(Failed::Trouble(format!("order {order} is refused, but not paid: {reason}")));
            };
            let id: TransactionId = transaction.parse().unwrap();
            let status = in_time(self.client().transaction(id, None, OUTCOME_WAIT)).await?;
            let told = Told::of(&status).filter(|told| told.state == TransactionState::Applied);
            let Some(told) = told else {
                return Err(Failed::Trouble(format!("order {order} is paid by {id}, which is {status:?}")));
            };
            if let Some(place) = open.iter().position(|sent| sent.order == *order) {
                self.shared.book.lock().unwrap().take(&open.remove(place), id, told, true);
            }
        }
        Ok(())
    }
}

impl Book {
    /// An order was paid, by the transaction that was signed for it last or by an earlier one.
    fn take(&mut self, sent: &Sent, id: TransactionId, told: Told, has_orders: bool) {
        let order = sent.order;
        self.unanswered.remove(&order);
        self.answered += 1;
        if !has_orders {
            return;
        }
        self.taken.push((sent.since, time::instant() - sent.since));
        self.told.push((id, told));
        if let Some(other) = self.paid.insert(order, id) {
            self.trouble = Some(format!("order {order} was paid by {other} and by {id}"));
        }
    }
}

enum Failed {
    NoAnswer,
    Trouble(String),
}

async fn in_time<T>(asking: impl Future<Output = Result<T, ClientError>>) -> Result<T, Failed> {
    match tokio::time::timeout(ANSWER_PATIENCE, asking).await {
        Ok(Ok(answer)) => Ok(answer),
        // A node that starts, or has stopped with a fault, says so; what is malformed, every node says.
        Ok(Err(ClientError::Problem(problem))) if problem.code == ProblemKind::Malformed => {
            Err(Failed::Trouble(format!("{problem:?}")))
        }
        Ok(Err(_)) | Err(_) => Err(Failed::NoAnswer),
    }
}
