//! A seeded simulation: real engines of two banks, the real ledger rules in memory, and a model of each bank's books.
//!
//! Every call of an engine yields before and after its effect. One step polls one job of one gateway, so a seed decides
//! how jobs interleave, which calls fail or lose their answer, and at which `await` a gateway crashes or freezes.

mod api_tests;
mod direct_tests;
mod model;
mod passing_tests;
mod ports;
mod restore_tests;
mod shared_accounts;
mod tests;
mod waiting_tests;
mod world;

use crate::books::{Books, LOG_ENTRY_BYTES_MAX, Membership, Outcome, Position};
use crate::engine::{Engine, Job, Parts};
use crate::fault::Fault;
use crate::metrics::Metrics;
use crate::settings::Settings;
use futures::FutureExt;
use futures::future::BoxFuture;
use ports::Port;
use std::sync::{Arc, Mutex, MutexGuard};
use std::task::{Context, Poll, Waker};
use syndic_client::interbank::Uetr;
use syndic_types::families::interbank::Mode;
use syndic_types::numbers::Timestamp;
use world::{AB, CD, SETTLEMENT, World, account, code, currency, sealing_key};

/// The time that one step takes.
const STEP_MILLISECONDS: u64 = 2;
/// How long a bundle stays open.
const LIFETIME_MILLISECONDS: u64 = 4000;
/// How long a payment waits for liquidity.
const MAX_WAIT_MILLISECONDS: u64 = 3000;
/// Without faults, every scenario ends long before this.
const STEPS_MAX: usize = 200_000;

struct Process {
    bank: usize,
    settings: Settings,
    engine: Arc<Engine>,
    jobs: Vec<(Job, BoxFuture<'static, Result<(), Fault>>)>,
    frozen_until: Timestamp,
}

pub(crate) struct Simulation {
    seed: u64,
    world: Arc<Mutex<World>>,
    gateways: Vec<Process>,
}

pub(crate) fn settings(bank: usize) -> Settings {
    Settings {
        membership: Membership {
            bank: code(bank),
            other_banks: [code(1 - bank)].into(),
            currencies: [(currency(), 2)].into(),
        },
        settlement_account: account(bank, SETTLEMENT),
        reads_all_events: false,
        mode: Mode::Gross,
        lanes: 1,
        lifetime_milliseconds: LIFETIME_MILLISECONDS,
        max_wait_milliseconds: MAX_WAIT_MILLISECONDS,
        instant_milliseconds: 2000,
        file_wait_milliseconds: 60_000,
        linger_milliseconds: 0,
        min_lines: 1,
        enquiries_per_customer: 3,
        enquiries_per_bank: 100,
    }
}

/// Checks that real books keep their log as the model does, through the connections of two gateways.
pub(crate) async fn check_log(one: &dyn Books, other: &dyn Books) {
    let longest: Vec<u8> = (0..=u8::MAX).cycle().take(LOG_ENTRY_BYTES_MAX).collect();
    let mut last = one.head(Position(0)).await.unwrap();
    let _ = one.append_log(1, b"after a gap", 1).await;
    for (number, content, places) in [(0, longest, 128), (1, vec![0], 1), (2, vec![7, 0], 2)] {
        assert_eq!(other.read_log(number).await.unwrap(), None);
        one.append_log(number, &content, places).await.unwrap();
        other.append_log(number, b"too late", 1).await.unwrap();
        let (read, marks) = other.read_log(number).await.unwrap().unwrap();
        assert_eq!((read, marks.len()), (content, usize::from(places)));
        for mark in marks {
            assert!(std::mem::replace(&mut last, mark).position < mark.position);
            one.verify(mark).await.unwrap();
        }
    }
    assert!(last.position <= one.head(Position(0)).await.unwrap().position);
}

impl Simulation {
    /// Two banks with this number of gateways each.
    pub(crate) fn new(seed: u64, gateways: usize, configure: impl Fn(&mut Settings)) -> Self {
        let mut simulation = Self { seed, world: Arc::new(Mutex::new(World::new(seed))), gateways: Vec::new() };
        for bank in [AB, CD].repeat(gateways) {
            let mut settings = settings(bank);
            configure(&mut settings);
            let process = simulation.process(bank, settings);
            simulation.gateways.push(process);
        }
        simulation
    }

    fn process(&self, bank: usize, settings: Settings) -> Process {
        self.process_with(bank, settings, Arc::new(Port { bank, world: self.world.clone() }))
    }

    /// An engine of AB with real books, after its first job and no other.
    pub(crate) fn start_with(&self, books: Arc<dyn Books>) -> BoxFuture<'static, Arc<Engine>> {
        let engine = self.process_with(AB, settings(AB), books).engine;
        let mut job = Box::pin(async move {
            engine.run(Job::Start).await.unwrap();
            engine
        });
        // The simulated ledger wakes no task.
        Box::pin(std::future::poll_fn(move |context| {
            context.waker().wake_by_ref();
            job.as_mut().poll(context)
        }))
    }

    fn process_with(&self, bank: usize, settings: Settings, books: Arc<dyn Books>) -> Process {
        let (port, world) = (Arc::new(Port { bank, world: self.world.clone() }), self.world.clone());
        let parts = Parts {
            shared: port.clone(),
            books,
            screening: port,
            keys: vec![sealing_key(bank)],
            clock: Box::new(move || world.lock().unwrap().now()),
            metrics: Metrics::new().unwrap(),
        };
        let engine = Arc::new(Engine::new(settings.clone(), parts));
        Process { bank, settings, engine, jobs: Vec::new(), frozen_until: Timestamp::ZERO }
    }

    /// The engine of AB's first gateway.
    pub(crate) fn first_engine(&self) -> Arc<Engine> {
        self.gateways[AB].engine.clone()
    }

    fn world(&self) -> MutexGuard<'_, World> {
        self.world.lock().unwrap()
    }

    /// Kills a gateway in the middle of its jobs, and starts it again.
    fn restart(&mut self, index: usize) {
        self.gateways[index] = self.process(self.gateways[index].bank, self.gateways[index].settings.clone());
    }

    /// Stops a gateway for a while, as a partition or a paused virtual machine does.
    fn freeze(&mut self, index: usize, milliseconds: u64) {
        let until = self.world().now().saturating_add(milliseconds);
        self.gateways[index].frozen_until = until;
    }

    /// Polls one job of one gateway, and returns both.
    fn step(&mut self) -> Option<(usize, Job)> {
        let (now, index, choice) = {
            let mut world = self.world();
            world.pass(STEP_MILLISECONDS);
            (world.now(), world.below(self.gateways.len()), world.below(usize::MAX))
        };
        let process = &mut self.gateways[index];
        if now < process.frozen_until {
            return None;
        }
        if process.engine.stopped().is_some() {
            process.jobs.clear();
        }
        for job in process.engine.take_due() {
            let engine = process.engine.clone();
            process.jobs.push((job, async move { engine.run(job).await }.boxed()));
        }
        let place = choice.checked_rem(process.jobs.len())?;
        let job = process.jobs[place].0;
        if let Poll::Ready(result) = process.jobs[place].1.poll_unpin(&mut Context::from_waker(Waker::noop())) {
            drop(process.jobs.swap_remove(place));
            process.engine.finish(job, result);
        }
        Some((index, job))
    }

    pub(crate) fn run_for(&mut self, milliseconds: u64) {
        for _ in 0..milliseconds / STEP_MILLISECONDS {
            self.step();
        }
    }

    fn run_until(&mut self, goal: &str, is_reached: impl Fn(&Self) -> bool) {
        for _ in 0..STEPS_MAX {
            if is_reached(self) {
                return;
            }
            self.step();
        }
        let problems: Vec<_> = self.gateways.iter().map(|own| own.engine.problem()).collect();
        panic!("seed {}: gave up waiting until {goal}; the gateways report {problems:?}", self.seed);
    }

    /// Runs until every payment has its outcome in both books, and checks them.
    fn settle(&mut self) {
        self.run_until("every payment is booked", |own| own.world().is_settled());
        self.check();
    }

    /// Checks that each line was credited once if it settled and never otherwise, and that the shared ledger moved the
    /// same sum.
    fn check(&self) {
        let stopped: Vec<String> = self.gateways.iter().filter_map(|own| own.engine.stopped()).collect();
        assert!(stopped.is_empty(), "seed {}: {stopped:?}", self.seed);
        let world = self.world();
        for (sender, receiver) in [(AB, CD), (CD, AB)] {
            let (settled, credited) = (world.books[sender].settled(), world.books[receiver].credited());
            assert_eq!(settled, credited, "seed {}: the lines of {}", self.seed, code(sender));
            assert!(credited.windows(2).all(|pair| pair[0].0 != pair[1].0), "seed {}: paid twice", self.seed);
            let sum: u64 = credited.iter().map(|(_, amount)| amount).sum();
            assert_eq!(world.paid_by(sender), sum, "seed {}: the payments of {}", self.seed, code(sender));
        }
    }

    fn pay(&self, bank: usize, payer: u64, payee: u64, amount: u64) -> Uetr {
        self.world().pay(bank, payer, payee, amount)
    }

    /// `pending`, `settled` or a reason code, for each payment of a bank in order.
    fn outcomes(&self, bank: usize) -> String {
        let world = self.world();
        let text = |outcome: Option<Outcome>| match outcome {
            None => "pending".to_owned(),
            Some(Outcome::Settled) => "settled".to_owned(),
            Some(Outcome::Returned(reason)) => reason.to_string(),
        };
        let outcomes: Vec<String> = world.books[bank].outcomes().into_iter().map(text).collect();
        outcomes.join(" ")
    }

    /// The report of a gateway, once it has stopped.
    fn await_stop(&mut self, index: usize) -> String {
        self.run_until("the gateway stops", |own| own.gateways[index].engine.stopped().is_some());
        self.gateways[index].engine.stopped().unwrap()
    }
}
