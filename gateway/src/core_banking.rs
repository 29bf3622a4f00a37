//! The books of a bank that keeps its accounts in a core banking system, which exchanges ISO 20022 messages with the gateway.
//!
//! - the inbox has one row and one final status for each UETR that the core system submitted;
//! - an outcome and the outbox message that reports it are written in one SQL transaction;
//! - every write takes the next position of one hash chain, into which bookmarks and outbox cursors point;
//! - nothing is written to a database that lacks an entry which this process has seen, and nothing for the core system before
//!   the engine has compared the database and the configuration with the shared ledger.

mod batch;
mod cancellations;
mod config;
mod connections;
mod credits;
mod database;
mod directory;
mod inbox;
mod journal;
mod listener;
mod log;
mod messages;
mod naming;
mod outbox;
mod outcomes;
mod payment_ids;
mod queue;
mod recalls;
mod rejections;
mod returns;
mod routes;

#[cfg(test)]
mod tests;

use crate::books::{
    Books, Closing, Mark, Membership, Outcome, Outgoing, Page, Position, Progress, Queue, Route, Unsettled,
};
use crate::engine::Engine;
use crate::fault::Fault;
use async_trait::async_trait;
use database::{Pool, Server, column};
use journal::Write;
use listener::Listener;
use messages::Translator;
use prometheus::IntCounter;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;
use syndic_client::api::addressing::Banks;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{Line, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::families::interbank::Channel;
use tokio::net::TcpListener;
use tokio::sync::watch;

pub use config::CoreBankingConfig;

/// How soon a waiting reader notices a write of another gateway.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The inbox and outbox of a core banking system, in PostgreSQL.
#[derive(Clone)]
pub struct CoreBanking(Arc<Backend>);

struct Backend {
    translator: Translator,
    listener: Listener,
    /// The engine has connections of its own, so that requests cannot delay its answer to a bundle.
    for_engine: Pool,
    for_requests: Pool,
    /// Signals each commit of this process.
    commits: watch::Sender<()>,
    /// Whether the engine has started.
    has_started: AtomicBool,
    /// The latest entry of the journal that this process has seen. Unlike a bookmark, it also covers payments that wait.
    witness: Mutex<Mark>,
    /// The furthest end of a bookmark on the shared ledger.
    bookmark: watch::Sender<Position>,
    /// The position that a bookmark must reach before the core system gets its answers.
    awaited_bookmark: watch::Sender<Position>,
    /// The report, once the database is known to have lost writes.
    loss: OnceLock<String>,
    suspense_credits: IntCounter,
}

fn suspense_counter() -> prometheus::Result<IntCounter> {
    let counter =
        IntCounter::new("syndic_gateway_suspense_total", "Amounts that were credited to the suspense account.")?;
    // Only a test has a second back end in its process.
    let _ = prometheus::register(Box::new(counter.clone()));
    Ok(counter)
}

impl CoreBanking {
    /// Checks the configuration and reads its files, whose paths are relative to `directory`. The tables are created at the
    /// first connection.
    ///
    /// # Errors
    /// A key is invalid, or a file cannot be read.
    pub fn new(config: &CoreBankingConfig, directory: &Path, membership: &Membership) -> Result<Self, Fault> {
        let backend = || -> Result<Backend, String> {
            let server = Arc::new(Server::new(&config.database, directory, membership.bank)?);
            Ok(Backend {
                translator: Translator::new(config, membership)?,
                listener: Listener::new(config, directory)?,
                for_engine: Pool::new(server.clone()),
                for_requests: Pool::new(server),
                commits: watch::Sender::new(()),
                has_started: AtomicBool::new(false),
                witness: Mutex::new(Mark::START),
                bookmark: watch::Sender::new(Position::default()),
                awaited_bookmark: watch::Sender::new(Position::default()),
                loss: OnceLock::new(),
                suspense_credits: suspense_counter().map_err(|error| error.to_string())?,
            })
        };
        backend().map(Arc::new).map(Self).map_err(|reason| Fault::Stopped(format!("[core_banking]: {reason}")))
    }

    /// Serves the core banking system until the future is dropped. The engine sends its payee enquiries.
    ///
    /// # Errors
    /// The address cannot be bound.
    pub async fn serve(&self, engine: Arc<Engine>) -> Result<(), Fault> {
        let address = self.0.listener.address;
        let socket = TcpListener::bind(address).await;
        self.serve_on(engine, socket.map_err(|error| Fault::Stopped(format!("cannot listen on {address}: {error}")))?)
            .await
    }

    async fn serve_on(&self, engine: Arc<Engine>, socket: TcpListener) -> Result<(), Fault> {
        let served = self.0.listener.serve(socket, routes::router(self.0.clone(), engine)).await;
        served.map_err(|error| Fault::Stopped(format!("the listener for the core banking system failed: {error}")))
    }
}

impl Backend {
    /// Switches to line version 2 or 3, and locks out the gateways that do not read it.
    async fn upgrade(&self, version: u8) -> Result<(), Fault> {
        self.for_engine.query(database::UPGRADE, &[]).await?;
        if version >= 3 {
            self.for_engine.query(database::UPGRADE_TO_3, &[]).await?;
        }
        self.translator.note_version(version);
        Ok(())
    }

    /// Begins a write of the engine.
    async fn begin(&self) -> Result<Write<'_>, Fault> {
        self.begin_on(&self.for_engine).await
    }

    /// Begins a write for the core system. A payment that entered a wrong or restored database would vanish when the right
    /// one is put back, and one that was read with wrong decimals would be paid with a wrong amount.
    async fn begin_request(&self) -> Result<Write<'_>, Fault> {
        if let Some(report) = self.loss.get() {
            return Err(Fault::Stopped(report.clone()));
        }
        if !self.has_started.load(Ordering::Acquire) {
            return Err(Fault::unavailable("the gateway has not checked its database against the shared ledger yet"));
        }
        self.begin_on(&self.for_requests).await
    }

    async fn begin_on<'a>(&self, pool: &'a Pool) -> Result<Write<'a>, Fault> {
        let (witness, mut write) = (self.witness(), Write::begin(pool).await?);
        self.translator.note_version(write.version);
        let difference = write.difference(witness).await?;
        difference.map_or(Ok(write), |difference| Err(self.report_loss(&difference)))
    }

    async fn commit(&self, write: Write<'_>) -> Result<Mark, Fault> {
        let parked = write.suspense_credits;
        let mark = write.commit().await?;
        self.advance_witness(mark);
        self.suspense_credits.inc_by(parked);
        self.commits.send_replace(());
        Ok(mark)
    }

    fn witness(&self) -> Mark {
        *self.witness.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn advance_witness(&self, mark: Mark) {
        let mut witness = self.witness.lock().unwrap_or_else(PoisonError::into_inner);
        *witness = mark.max(*witness);
    }

    /// The end of the journal. The witness is verified after the reading, so that a restore in between is noticed.
    async fn head(&self) -> Result<Mark, Fault> {
        let (witness, head) = (self.witness(), journal::last(&self.for_engine, None).await?);
        if head != witness {
            self.verify(witness).await?;
            self.advance_witness(head);
        }
        Ok(head)
    }

    /// A connection is always to a primary server, so a missing entry is never just late.
    async fn verify(&self, mark: Mark) -> Result<(), Fault> {
        let difference = journal::difference(&self.for_engine, mark).await?;
        difference.map_or(Ok(()), |difference| Err(self.report_loss(&difference)))
    }

    /// Reports a database that has lost writes. Its answers to the core system could be wrong, so they end too.
    fn report_loss(&self, difference: &str) -> Fault {
        let report = format!(
            "the core banking database was restored to an earlier state or replaced: {difference}. Recover it to its last \
             commit, or run `syndic-gateway resume` if you cannot, and then restart the gateway"
        );
        Fault::Stopped(self.loss.get_or_init(|| report).clone())
    }
}

#[async_trait]
impl Books for CoreBanking {
    async fn head(&self, known: Position) -> Result<Mark, Fault> {
        let mut commits = self.0.commits.subscribe();
        let head = self.0.head().await?;
        if head.position > known {
            return Ok(head);
        }
        let _ = tokio::time::timeout(POLL_INTERVAL, commits.changed()).await;
        self.0.head().await
    }

    async fn verify(&self, mark: Mark) -> Result<(), Fault> {
        self.0.verify(mark).await
    }

    async fn outgoing(
        &self,
        queue: Queue,
        after: Position,
        until: Option<Position>,
        limit: usize,
    ) -> Result<Page, Fault> {
        self.0.outgoing(queue, after, until, limit).await
    }

    async fn conclude(&self, closing: &Closing, outcomes: &[(Outgoing, Outcome)]) -> Result<Mark, Fault> {
        self.0.conclude(closing, outcomes).await
    }

    async fn readmit(&self, channel: Channel, lines: &[Line]) -> Result<(), Fault> {
        self.0.readmit(channel, lines).await
    }

    async fn restore_rejections(&self, lines: &[(Closing, Line, Reason)]) -> Result<(), Fault> {
        self.0.restore_rejections(lines).await
    }

    async fn expire_directory(&self) -> Result<(), Fault> {
        self.0.expire_directory().await
    }

    async fn require_rejections(&self) -> Result<(), Fault> {
        self.0.require_rejections().await
    }

    async fn note_directory(&self, banks: &Banks) -> Result<(), Fault> {
        self.0.translator.naming.note(banks);
        match self.0.translator.membership.bank {
            bank if banks.reads_v3(bank) => self.0.upgrade(3).await,
            bank if banks.reads_v2(bank) => self.0.upgrade(2).await,
            _ => Ok(()),
        }
    }

    async fn cancelled(&self, payments: &[(Position, &Line)]) -> Result<BTreeSet<Uetr>, Fault> {
        self.0.cancelled(payments).await
    }

    async fn unsettled_recalls(&self, lines: &[Outgoing]) -> Result<BTreeMap<Position, Unsettled>, Fault> {
        self.0.unsettled_recalls(lines).await
    }

    async fn sweep(&self) -> Result<(), Fault> {
        self.0.index_ids(&self.0.for_engine, None).await
    }

    fn note_start(&self) {
        self.0.has_started.store(true, Ordering::Release);
    }

    fn note_bookmark(&self, end: Position) {
        self.0.bookmark.send_if_modified(|known| std::mem::replace(known, end) != end);
    }

    fn awaited_bookmark(&self) -> Position {
        *self.0.awaited_bookmark.borrow()
    }

    fn has_core_system(&self) -> bool {
        true
    }

    async fn check(&self, channel: Channel, lines: &[Line]) -> Result<Vec<Option<Reason>>, Fault> {
        self.0.check(channel, lines).await
    }

    async fn confirm(&self, lines: &[Line]) -> Result<Vec<(NameMatch, Option<Reason>)>, Fault> {
        self.0.confirm(lines).await
    }

    async fn credit(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        self.0.credit(closing, lines, false).await
    }

    async fn credit_flagged(&self, closing: &Closing, lines: &[(u8, Line)]) -> Result<Mark, Fault> {
        self.0.credit(closing, lines, true).await
    }

    /// The engine reads this when it starts, which is when the configuration can have changed.
    async fn progress(&self) -> Result<Option<Progress>, Fault> {
        self.0.check_waiting().await?;
        let rows = self.0.for_engine.query("SELECT progress FROM state WHERE progress IS NOT NULL", &[]).await?;
        let Some(row) = rows.first() else { return Ok(None) };
        let invalid = |reason| Fault::Stopped(format!("the column state.progress is invalid: {reason}"));
        column::<&str>(row, 0)?.parse::<Progress>().map(Some).map_err(invalid)
    }

    async fn arrivals(&self, uetr: Uetr, payer: AccountId) -> Result<Vec<Route>, Fault> {
        self.0.arrivals(uetr, payer).await
    }

    async fn read_log(&self, number: u64) -> Result<Option<(Vec<u8>, Vec<Mark>)>, Fault> {
        self.0.read_log(number).await
    }

    async fn append_log(&self, number: u64, content: &[u8], places: u8) -> Result<(), Fault> {
        self.0.append_log(number, content, places).await
    }

    async fn filed(&self, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        self.0.filed(payments).await
    }

    async fn record_progress(&self, progress: Progress) -> Result<(), Fault> {
        let mut write = self.0.begin().await?;
        write.query("UPDATE state SET progress = $1", &[&progress.to_string()]).await?;
        self.0.commit(write).await.map(drop)
    }
}
