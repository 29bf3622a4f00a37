//! What the handlers share: the node, concurrency limits, and the caches and readers behind the queries.

pub(crate) mod account_index;
pub(crate) mod account_opening;
pub(crate) mod block_cache;
pub(crate) mod bookings;
pub(crate) mod content;
pub(crate) mod current;
pub(crate) mod cursor;
mod debtors;
pub(crate) mod directory;
pub(crate) mod due_work;
mod duplicates;
pub(crate) mod fees;
pub(crate) mod history;
pub(crate) mod incidents;
pub(crate) mod indexes;
pub(crate) mod key_checks;
pub(crate) mod leaders;
pub(crate) mod ledger_view;
mod merged_history;
pub(crate) mod order_keys;
pub(crate) mod other_banks;
pub(crate) mod outbound_deposits;
pub(crate) mod outcome;
pub(crate) mod outstanding;
pub(crate) mod pagination;
pub(crate) mod readiness;
pub(crate) mod recent_payments;
pub(crate) mod references;
mod same_request;
pub(crate) mod search;
mod singles;
pub(crate) mod stored_files;
pub(crate) mod top_k;
pub(crate) mod tracking;

use crate::access::Access;
use crate::server::error::Failure;
use crate::server::eviction;
use crate::server::read_queue::{self, ReadQueue};
use std::sync::{Arc, Mutex};
use syndic_api_schema::status::DiskPart;
use syndic_node_core::chain::epoch_proofs::LastWay;
use syndic_node_core::context::NodeContext;
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// Long reads (pages of history and blocks) that run at a time: they compete with execution for the disk.
pub(crate) const LONG_READS_MAX: usize = 8;
/// Single transactions that are verified at a time, also of those who hung up; a further one waits.
pub(crate) const SINGLES_MAX: usize = 16;
/// Requests of one listener that use the bank store at a time. If it hangs, they leave threads for the other requests.
const BANK_TURNS_MAX: usize = 2;
/// Audits that run at a time; a further one is told to try later.
pub(crate) const AUDITS_MAX: usize = 1;
/// Event streams at a time; a further one is told to try later.
pub(crate) const EVENT_STREAMS_MAX: usize = 256;
/// Requests that wait for the outcome of transactions at a time: half of the seats. For a further one the one that has
/// waited longest is answered with what is known.
pub(crate) const WAITS_MAX: usize = 512;

/// What the handlers share.
pub(crate) struct Api {
    pub(crate) shared: Arc<NodeContext>,
    pub(crate) access: Arc<Access>,
    pub(crate) long_reads: Arc<Semaphore>,
    pub(crate) audits: Arc<Semaphore>,
    pub(crate) event_streams: Arc<Semaphore>,
    /// For event streams.
    pub(crate) streams: ReadQueue,
    /// For pieces of the genesis file.
    pub(crate) downloads: ReadQueue,
    /// For lists that go through all objects of a kind.
    pub(crate) scans: ReadQueue,
    pub(crate) batches: Arc<Semaphore>,
    pub(crate) singles: Arc<Semaphore>,
    backlog: singles::Backlog,
    pub(crate) waits: eviction::Places,
    /// For requests that wait until the node is current.
    pub(crate) recovery_waits: Semaphore,
    pub(crate) validities: outcome::Validities,
    pub(crate) executed: block_cache::ExecutedBlocks,
    debtors: debtors::Debtors,
    ended_terms: references::EndedTerms,
    pub(crate) leaders: leaders::Leaders,
    pub(crate) accounts: account_index::AccountIndex,
    /// Shared by all listeners, because the index can be opened only once.
    pub(crate) search: Arc<search::Search>,
    /// Shared by all listeners.
    pub(crate) bank_store: Arc<syndic_bank_store::Store>,
    pub(crate) bank_turns: Arc<Semaphore>,
    pub(crate) last_way: LastWay,
    pub(crate) disk: DiskCache,
    pub(crate) readiness: readiness::Readiness,
}

/// What the data directory takes, measured now and then.
#[derive(Default)]
pub(crate) struct DiskCache(pub(crate) Mutex<Option<(Instant, Vec<DiskPart>)>>);

/// How many processors one kind of costly requests may take (many transactions at once, streams, scans); a further request
/// waits. The other half is for agreement and execution.
pub(crate) fn processors_shared() -> usize {
    std::thread::available_parallelism().map_or(1, |all| (all.get() / 2).max(1))
}

impl Api {
    pub(crate) fn new(shared: Arc<NodeContext>, access: Arc<Access>) -> Self {
        Self {
            long_reads: Arc::new(Semaphore::new(LONG_READS_MAX)),
            audits: Arc::new(Semaphore::new(AUDITS_MAX)),
            event_streams: Arc::new(Semaphore::new(EVENT_STREAMS_MAX)),
            streams: ReadQueue::new(processors_shared()),
            downloads: ReadQueue::new(1),
            scans: ReadQueue::new(processors_shared()),
            batches: Arc::new(Semaphore::new(processors_shared())),
            singles: Arc::new(Semaphore::new(SINGLES_MAX)),
            backlog: singles::Backlog::default(),
            waits: eviction::Places::default(),
            recovery_waits: Semaphore::new(crate::server::current::WAITS_MAX),
            validities: outcome::Validities::default(),
            executed: block_cache::ExecutedBlocks::default(),
            debtors: debtors::Debtors::default(),
            ended_terms: references::EndedTerms::default(),
            leaders: leaders::Leaders::default(),
            accounts: account_index::AccountIndex::default(),
            search: Arc::default(),
            bank_store: Arc::new(access.bank_store.store(&shared.data, shared.institution, shared.chain)),
            bank_turns: Arc::new(Semaphore::new(BANK_TURNS_MAX)),
            last_way: LastWay::default(),
            disk: DiskCache::default(),
            readiness: readiness::Readiness::new(shared.ready),
            shared,
            access,
        }
    }

    /// The same node for the public listener, with queues and caches of its own.
    pub(crate) fn for_visitors(&self) -> Self {
        let (search, bank_store) = (self.search.clone(), self.bank_store.clone());
        Self { search, bank_store, ..Self::new(self.shared.clone(), self.access.clone()) }
    }

    /// Runs a read that goes through all objects of a kind, in its turn.
    pub(crate) async fn scan<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let api = Arc::clone(self);
        self.scans.read(move || work(&api)).await
    }

    /// Runs a long read where it blocks nobody who waits on sockets. It ends by itself, also when the asker is
    /// gone, and counts against the bound until then.
    pub(crate) async fn long_read<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let permit = Arc::clone(&self.long_reads).acquire_owned().await;
        let api = Arc::clone(self);
        read_queue::read_holding(permit, move || work(&api)).await
    }
}
