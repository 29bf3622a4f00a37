//! The measurements, each on a network of its own.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::{Founded, found};
use super::ceiling::{self, Ceiling};
use super::load::{Offer, Payees, Prepared, prepare, send};
use super::meters;
use super::report::{Rate, Report, quantile, rounded};
use super::watch::Watch;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_client::client::Client;
use syndic_tests::faults::links::Links;
use syndic_tests::network::processes::{Node, until};
use tokio::sync::Semaphore;

/// How long nodes with a million accounts may take to write their genesis, all at once.
const START_PATIENCE: Duration = Duration::from_secs(900);
/// Accounts where their number is not what is measured.
pub const ACCOUNTS: u32 = 1000;
/// Transfers whose signatures are checked for the ceiling: enough for a quarter of a second.
const CEILING_TRANSFERS: usize = 8000;
/// Sent before anything is measured, so that connections are open and caches are warm.
pub(super) const WARM_UP: u32 = 2000;
/// A leader that is dead is missed after at most so many payments.
const PAYMENTS_TO_A_MISS: u32 = 64;
/// Between two payments that are alone.
const LONE_PAUSE: Duration = Duration::from_millis(30);

/// As fast as transfers become final.
pub const FULL: Offer = Offer { per_second: None, in_request: 250, requests: 12, unfinished: 12_000 };
/// The same in small requests, as many on their way.
pub const SMALL: Offer = Offer { in_request: 25, requests: 120, ..FULL };

/// The rates at which single payments are made.
const SINGLES_PER_SECOND: [u32; 3] = [100, 300, 900];
/// Then these shares of the bulk rate are tried, until p99 reaches so many milliseconds.
const SINGLES_SHARES: [f64; 7] = [0.1, 0.2, 0.25, 0.3, 0.35, 0.4, 0.5];
const PROMPT_MS: f64 = 250.0;

/// How much is measured.
#[derive(Debug, Clone)]
pub struct Extent {
    /// Transfers under full load.
    pub transfers: u32,
    /// Seconds at a steady rate.
    pub steady_seconds: u32,
    /// Rounds of both, one after the other.
    pub rounds: u32,
    /// Where two things are compared, how often each is measured, by turns; latencies a third as often.
    pub pairs: u32,
    /// Payments that are alone.
    pub lone: u32,
    /// Numbers of accounts.
    pub accounts: Vec<u32>,
    /// Numbers of nodes.
    pub nodes: Vec<usize>,
    /// Orders in a file, obligations in a cycle, and holders of a security.
    pub orders: u32,
    /// Accounts and transfers of a chain that a node joins.
    pub joined: (u32, u32),
    /// Transfers of the long load.
    pub sustained: u32,
    /// The state that is larger than memory.
    pub scale: Scale,
}

/// The sizes of the measurement.
#[derive(Debug, Clone, Copy)]
pub struct Scale {
    /// Accounts of the large state.
    pub accounts: u32,
    /// Plain transfers on each state.
    pub transfers: u32,
    /// Payments with order ids.
    pub orders: u32,
}

/// A rate, and the latency at half of it in milliseconds.
struct Round {
    rate: Rate,
    p50: f64,
    p99: f64,
}

impl Round {
    fn json(&self) -> Value {
        let mut json = self.rate.json();
        if let Some(object) = json.as_object_mut() {
            object.insert("final_p50_ms".to_owned(), json!(rounded(self.p50, 1)));
            object.insert("final_p99_ms".to_owned(), json!(rounded(self.p99, 1)));
        }
        json
    }
}

/// A running network and its client.
pub struct Running {
    /// The network.
    pub founded: Founded,
    /// The ceiling, measured before the nodes were started.
    pub ceiling: Ceiling,
    pub(super) runtime: tokio::runtime::Runtime,
    series: u32,
    links: Option<Links>,
    /// The client asks only the first so many nodes, and heeds only when those have executed something.
    asked: usize,
    /// The client to use instead of a plain one.
    pub(super) other_client: Option<Arc<Client>>,
    /// The gRPC listeners to submit to instead, if any.
    pub(super) grpc_urls: Vec<String>,
}

impl Running {
    /// Founds a network, measures the ceiling, and starts the nodes.
    ///
    /// # Panics
    /// They do not start.
    pub fn start(nodes: usize, accounts: u32, payees: Payees) -> Self {
        eprintln!("  founding {nodes} nodes with {accounts} accounts");
        Self::start_founded(found(nodes, accounts), payees, None)
    }

    /// The same, with links between the nodes that can be made worse.
    ///
    /// # Panics
    /// They do not start.
    pub fn start_with_links(nodes: usize, accounts: u32) -> Self {
        let founded = found(nodes, accounts);
        let links = Links::between(&founded.network);
        Self::start_founded(founded, Payees::Everybody, Some(links))
    }

    /// Starts a network that was founded.
    ///
    /// # Panics
    /// The nodes do not start.
    pub fn start_founded(mut founded: Founded, payees: Payees, links: Option<Links>) -> Self {
        let nodes = founded.network.nodes.len();
        let transfers = prepare(&founded, u32::try_from(CEILING_TRANSFERS).unwrap(), payees, 0);
        let transfers: Vec<_> = transfers.into_iter().map(|prepared| prepared.signed).collect();
        let ceiling = ceiling::measure(&transfers, nodes);
        start(&mut founded);
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build().unwrap();
        let mut running = Self {
            founded,
            ceiling,
            runtime,
            series: 1,
            links,
            asked: nodes,
            other_client: None,
            grpc_urls: Vec::new(),
        };
        running.pay(WARM_UP, payees);
        running
    }

    fn nodes(&self) -> &[Node] {
        &self.founded.network.nodes
    }

    /// The links, of a network that was started with some.
    ///
    /// # Panics
    /// It was not.
    pub fn links(&self) -> &Links {
        self.links.as_ref().unwrap()
    }

    /// From now on only the first so many nodes are asked and heeded.
    pub const fn asks_only(&mut self, nodes: usize) {
        self.asked = nodes;
    }

    /// A client of the nodes that run.
    pub(super) fn client(&self) -> Arc<Client> {
        if let Some(client) = &self.other_client {
            return client.clone();
        }
        let running = self.nodes().iter().take(self.asked).filter(|node| node.process_id().is_some());
        Arc::new(Client::of_nodes(&running.map(Node::url).collect::<Vec<_>>()).unwrap())
    }

    pub(super) fn prepare(&mut self, count: u32, payees: Payees) -> Vec<Prepared> {
        self.series += 1;
        prepare(&self.founded, count, payees, self.series)
    }

    /// Makes all transfers; gives how long all of them took, how long each took, and the blocks.
    fn offer(&self, transfers: &[Prepared], offer: Offer) -> (Duration, Vec<f64>, usize) {
        let client = self.client();
        self.runtime.block_on(async {
            let mut watch = Watch::begin(&client).await;
            let room = Arc::new(Semaphore::new(offer.unfinished));
            let begun = Instant::now();
            let sending = async {
                if self.grpc_urls.is_empty() {
                    return send(&client, transfers, offer, &room).await;
                }
                super::grpc_load::send(&self.grpc_urls, transfers, offer, &room).await;
                vec![begun; transfers.len()]
            };
            let (sent, last) = tokio::join!(sending, watch.until(transfers.len() as u64, &room));
            (last - begun, watch.latencies(transfers, &sent).await, watch.full_blocks())
        })
    }

    /// Stops all nodes and starts them again, so that what they do at their founding only does not show; gives the
    /// most memory that a node had until then, in megabytes.
    fn start_again(&mut self) -> u64 {
        let peak = meters::peak_memory(self.nodes());
        for node in &mut self.founded.network.nodes {
            node.stop();
        }
        start(&mut self.founded);
        peak
    }

    /// The rate under full load.
    pub fn rate(&mut self, count: u32, payees: Payees) -> Rate {
        let transfers = self.prepare(count, payees);
        self.rate_of(&transfers, FULL)
    }

    /// Makes transactions, and waits until all are final.
    pub(super) fn make(&self, transactions: &[Prepared], offer: Offer) {
        self.offer(transactions, offer);
    }

    /// The rate at which these become final.
    pub(super) fn rate_of(&mut self, transfers: &[Prepared], offer: Offer) -> Rate {
        let own = std::process::id();
        let (used, own_used) = (meters::Used::by_all(self.nodes()), meters::Used::by(own).cpu_seconds);
        let machine = meters::machine_cpu_seconds();
        eprintln!("  {} transfers in requests of {}", transfers.len(), offer.in_request);
        let begun = Instant::now();
        let (took, _, blocks) = self.offer(transfers, offer);
        let all = begun.elapsed().as_secs_f64();
        let now = meters::Used::by_all(self.nodes());
        let cpu = now.cpu_seconds - used.cpu_seconds;
        let own_cpu = meters::Used::by(own).cpu_seconds - own_used;
        let others = meters::machine_cpu_seconds() - machine - cpu - own_cpu;
        let cores = std::thread::available_parallelism().map_or(1, usize::from) as f64;
        let thousands = transfers.len() as f64 / 1000.0;
        let nodes = self.nodes().iter().filter(|node| node.process_id().is_some()).count() as f64;
        let rate = Rate {
            transfers: transfers.len(),
            per_second: transfers.len() as f64 / took.as_secs_f64(),
            ceiling: self.ceiling,
            blocks,
            cpu_seconds: cpu / thousands,
            client_cpu_seconds: own_cpu / thousands,
            written_bytes: now.written_bytes.saturating_sub(used.written_bytes) as f64 / nodes / thousands,
            peak_memory: meters::peak_memory(self.nodes()),
            others_share: (others / all / cores).max(0.0),
        };
        eprintln!("  {}", rate.text());
        rate
    }

    /// How long transfers take at a steady rate, ascending, in milliseconds.
    pub fn steady(&mut self, per_second: f64, seconds: u32, offer: Offer) -> Vec<f64> {
        let transfers = self.prepare((per_second * f64::from(seconds)) as u32, Payees::Everybody);
        self.steady_of(&transfers, per_second, offer)
    }

    /// The same for given transactions.
    pub(super) fn steady_of(&self, transfers: &[Prepared], per_second: f64, offer: Offer) -> Vec<f64> {
        let steady = Offer { per_second: Some(per_second), requests: 256, ..offer };
        let used = meters::Used::by_all(self.nodes()).cpu_seconds;
        let (took, latencies, blocks) = self.offer(transfers, steady);
        let cpu = meters::Used::by_all(self.nodes()).cpu_seconds - used;
        eprintln!("  at {per_second:.0} a second: {blocks} blocks, {cpu:.1} CPU s in {:.1} s", took.as_secs_f64());
        latencies
    }

    /// Rate, and latency at half of it, in several rounds; the middle one by latency counts: this machine may have been busy
    /// with something else in one of them.
    fn rounds(&mut self, extent: &Extent, offer: Offer) -> Round {
        let mut rounds: Vec<Round> = Vec::new();
        for _ in 0..extent.rounds {
            let transfers = self.prepare(extent.transfers, Payees::Everybody);
            let rate = self.rate_of(&transfers, offer);
            let steady = self.steady(rate.per_second / 2.0, extent.steady_seconds, offer);
            let (p50, p99) = (quantile(&steady, 0.5), quantile(&steady, 0.99));
            eprintln!("  at half of that: final after {p50:.1} ms (p50), {p99:.1} ms (p99)");
            rounds.push(Round { rate, p50, p99 });
        }
        rounds.sort_by(|left, right| left.p99.total_cmp(&right.p99));
        let middle = rounds.len() / 2;
        rounds.swap_remove(middle)
    }

    /// How long payments take that are alone, ascending, in milliseconds.
    pub(super) fn lone(&mut self, count: u32) -> Vec<f64> {
        let payments = self.prepare(count, Payees::Everybody);
        let client = self.client();
        let mut latencies = self.runtime.block_on(async {
            let mut watch = Watch::begin(&client).await;
            let room = Semaphore::new(0);
            let mut latencies = Vec::new();
            for (number, payment) in (1u64..).zip(&payments) {
                client.use_next_node();
                let sent = Instant::now();
                client.send(&payment.signed, Duration::ZERO).await.unwrap();
                latencies.push((watch.until(number, &room).await - sent).as_secs_f64() * 1000.0);
                tokio::time::sleep(LONE_PAUSE).await;
            }
            latencies
        });
        latencies.sort_by(f64::total_cmp);
        latencies
    }

    /// Makes transfers on a network on which others make transactions too; returns when all nodes have executed them.
    pub fn pay(&mut self, count: u32, payees: Payees) {
        let transfers = self.prepare(count, payees);
        let client = self.client();
        for some in transfers.chunks(FULL.unfinished) {
            let before = self.applied();
            self.runtime.block_on(send(&client, some, FULL, &Arc::new(Semaphore::new(some.len()))));
            let is_done = || self.applied().iter().zip(&before).all(|(now, before)| now - before >= some.len() as u64);
            until(START_PATIENCE, || is_done().then_some(())).unwrap();
        }
    }

    /// How many transactions each node has applied since its start.
    fn applied(&self) -> Vec<u64> {
        let read = |node: &Node| {
            let (_, text) = node.get("/metrics").unwrap();
            let line = text.lines().find(|line| line.starts_with("syndic_transactions_applied_total "));
            line.and_then(|line| line.rsplit(' ').next()?.parse().ok()).unwrap()
        };
        self.nodes().iter().map(read).collect()
    }

    /// Pays once while the links are cut, and mends them after a time; gives how long after that the payment is final.
    pub fn pay_in_outage(&mut self, outage: Duration) -> Duration {
        let payment = self.prepare(1, Payees::Everybody).remove(0);
        let client = self.client();
        self.runtime.block_on(async {
            let mut watch = Watch::begin(&client).await;
            client.send(&payment.signed, Duration::ZERO).await.unwrap();
            tokio::time::sleep(outage).await;
            self.links().mend();
            let mended = Instant::now();
            watch.until(1, &Semaphore::new(0)).await.saturating_duration_since(mended)
        })
    }

    /// Pays until the others have missed a turn of the last node, which is gone.
    ///
    /// # Panics
    /// They never do.
    pub fn pay_until_missed(&mut self) {
        let code = self.nodes().last().unwrap().code.clone();
        for _ in 0..PAYMENTS_TO_A_MISS {
            self.lone(1);
            let status = self.nodes().first().unwrap().status().unwrap();
            let views = status.get("views").and_then(Value::as_array).cloned().unwrap_or_default();
            let text = |view: &Value, name: &str| view.get(name).and_then(Value::as_str).map(str::to_owned);
            let is_miss = |view: &Value| {
                text(view, "leader").as_deref() == Some(&code) && text(view, "outcome").as_deref() == Some("nullified")
            };
            if views.iter().any(is_miss) {
                return;
            }
        }
        panic!("{code} is gone, and no view of its was nullified:\n{}", self.founded.network.logs());
    }
}

/// Starts all nodes and waits until they vote.
fn start(founded: &mut Founded) {
    founded.network.nodes.iter_mut().for_each(Node::start);
    let all_ready = || founded.network.nodes.iter().all(Node::is_ready).then_some(());
    until(START_PATIENCE, all_ready).unwrap_or_else(|| panic!("no start:\n{}", founded.network.logs()));
}

/// Rate, latency at half of it, and of lone payments; four nodes, a thousand accounts.
pub fn plain(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    report.set_all(running.rounds(extent, FULL).json());
    let lone = running.lone(extent.lone);
    let (lone_p50, lone_p99) = (quantile(&lone, 0.5), quantile(&lone, 0.99));
    eprintln!("  a lone payment: final after {lone_p50:.1} ms (p50), {lone_p99:.1} ms (p99)");
    report.set_all(json!({ "lone_p50_ms": rounded(lone_p50, 1), "lone_p99_ms": rounded(lone_p99, 1) }));
    eprintln!("  in requests of {}", SMALL.in_request);
    report.set("small_requests", running.rounds(extent, SMALL).json());
    running.founded.network.check_logs();
    // Of nodes that run, logs come and go that are larger than what a round adds.
    let thousands = running.applied().iter().sum::<u64>() as f64 / 1000.0;
    running.founded.network.nodes.iter_mut().for_each(|node| assert!(node.stop().success()));
    let stored = meters::stored_bytes(running.nodes()) as f64 / thousands;
    eprintln!("  at rest a node has {:.0} kB for a thousand transfers", stored / 1000.0);
    report.set("stored_bytes_per_thousand", json!(stored.round()));
}

/// Many who pay one by one, each through a request of their own: how long they wait, and how many blocks that takes.
pub fn singles(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let bulk = running.rate(extent.transfers, Payees::Everybody).per_second;
    let mut measure = |per_second: u32| {
        let used = meters::Used::by_all(running.nodes()).cpu_seconds;
        let latencies = running.steady(f64::from(per_second), extent.steady_seconds, Offer { in_request: 1, ..SMALL });
        let cores = (meters::Used::by_all(running.nodes()).cpu_seconds - used) / f64::from(extent.steady_seconds);
        let (p50, p99) = (quantile(&latencies, 0.5), quantile(&latencies, 0.99));
        eprintln!("  final after {p50:.1} ms (p50), {p99:.1} ms (p99)");
        json!({
            "per_second": per_second, "final_p50_ms": rounded(p50, 1), "final_p99_ms": rounded(p99, 1),
            "cores_used": rounded(cores, 2),
        })
    };
    report.set("singles", json!(SINGLES_PER_SECOND.map(&mut measure)));
    let mut is_prompt =
        |share: &f64| measure((bulk * share) as u32).get("final_p99_ms").and_then(Value::as_f64) < Some(PROMPT_MS);
    let ratio = SINGLES_SHARES.into_iter().take_while(&mut is_prompt).last().unwrap_or_default();
    eprintln!("  p99 stays under {PROMPT_MS} ms up to {ratio} of the bulk rate");
    report.set(
        "singles_limit",
        json!({ "bulk_per_second": bulk.round(), "per_second": (bulk * ratio).round(), "ratio": ratio }),
    );
    running.founded.network.check_logs();
}

/// The rate with one of four nodes dead, after the first turn of its that the others missed.
pub fn one_dead(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let with_all = running.rate(extent.transfers, Payees::Everybody);
    running.founded.network.nodes.last_mut().unwrap().kill();
    running.pay_until_missed();
    let with_one_dead = running.rate(extent.transfers, Payees::Everybody);
    let ratio = with_one_dead.per_second / with_all.per_second;
    eprintln!("  with one node dead: {ratio:.2} of the rate with all");
    let (with_all, with_one_dead) = (with_all.json(), with_one_dead.json());
    report.set("one_dead", json!({ "ratio": rounded(ratio, 2), "with_all": with_all, "with_one_dead": with_one_dead }));
}

/// Everybody pays one account.
pub fn merchant(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::OneMerchant);
    report.set("merchant", running.rate(extent.transfers, Payees::OneMerchant).json());
}

/// The rate by the number of accounts, which are there from the genesis. Each network is founded, stopped and started
/// again: a node is founded once.
pub fn accounts(extent: &Extent, report: &mut Report) {
    let (mut rates, mut compared) = (Vec::new(), Vec::new());
    for count in &extent.accounts {
        // The first network stays, idle, to be compared with the last.
        compared.truncate(1);
        let mut running = Running::start(4, *count, Payees::Everybody);
        let founding = running.start_again();
        let started = meters::peak_memory(running.nodes());
        let rate = running.rate(extent.transfers, Payees::Everybody);
        let mut json = rate.json();
        if let Some(object) = json.as_object_mut() {
            object.insert("accounts".to_owned(), json!(count));
            object.insert("peak_rss_at_founding_mb".to_owned(), json!(founding));
            object.insert("peak_rss_at_start_mb".to_owned(), json!(started));
            object.insert("rss_mb".to_owned(), json!(meters::present_memory(running.nodes())));
        }
        rates.push(json);
        compared.push(running);
    }
    if let [fewest, most] = compared.as_mut_slice() {
        // By turns: a shared machine's speed changes by more than the difference while a large network is founded.
        let rate = |running: &mut Running| running.rate(extent.transfers, Payees::Everybody).per_second;
        let mut ratios: Vec<f64> = (0..extent.pairs).map(|_| rate(most) / rate(fewest)).collect();
        ratios.sort_by(f64::total_cmp);
        let ratio = quantile(&ratios, 0.5);
        eprintln!("  with the most accounts: {ratio:.2} of the rate with the fewest, the median of {ratios:.2?}");
        report.set("accounts_ratio", json!(rounded(ratio, 2)));
        report.set("accounts_peak_rss_mb", json!(meters::peak_memory(most.nodes())));
    }
    report.set("accounts", rates.into());
}

/// The rate by the number of nodes.
pub fn nodes(extent: &Extent, report: &mut Report) {
    let rates = extent.nodes.iter().map(|count| {
        let mut running = Running::start(*count, ACCOUNTS, Payees::Everybody);
        let mut json = running.rate(extent.transfers, Payees::Everybody).json();
        if let Some(object) = json.as_object_mut() {
            object.insert("nodes".to_owned(), json!(count));
        }
        json
    });
    report.set("nodes", rates.collect());
}
