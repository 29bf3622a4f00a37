//! The banking service in a node: admission, statuses, reports and cases. Internal to Syndic's crates.
//!
//! - It knows no protocol. `syndic-api` authenticates a request, calls the service, and writes the answer as HTTP or gRPC.
//! - A call that may show several parties' data takes the caller or its scope, and leaves out the rest. For a call about
//!   one account, the route's access rule has checked that account.
//! - Long reads take turns, so that they do not delay payments.

pub mod access;
pub mod admission;
pub mod banks;
pub mod billing;
pub mod cases;
pub mod duplicates;
pub mod failure;
pub mod history;
pub mod limits;
pub mod market;
pub mod objects;
pub mod reports;
pub mod review;
pub mod search_index;
pub mod shop;
mod source;
pub mod state;
pub mod statuses;
pub mod tls;

use crate::admission::singles;
use crate::banks::gateways::Gateways;
use crate::duplicates::debtors;
use crate::failure::Failure;
use crate::history::outcome;
use crate::history::{block_cache, references};
use crate::limits::eviction;
use crate::limits::read_queue::{self, ReadQueue};
use crate::limits::readiness;
use crate::limits::{AUDITS_MAX, EVENT_STREAMS_MAX, LONG_READS_MAX, SINGLES_MAX, processors_shared};
use crate::state::leaders;
use std::sync::Arc;
use syndic_node_core::chain::epoch_proofs::LastWay;
use syndic_node_core::context::NodeContext;
use tokio::sync::Semaphore;

/// Requests of one listener that use the bank store at a time. If it hangs, they leave threads for the other requests.
const BANK_TURNS_MAX: usize = 2;

/// The banking service of one listener: the node, the limits on its work, and its caches. Each module adds its methods.
pub struct Service {
    pub shared: Arc<NodeContext>,
    /// Set on a private ledger.
    pub gateways: Option<Arc<Gateways>>,
    /// Set if the node has its bank's sealing keys.
    pub unsealer: Option<history::unsealing::Unsealer>,
    pub(crate) long_reads: Arc<Semaphore>,
    pub audits: Arc<Semaphore>,
    pub event_streams: Arc<Semaphore>,
    /// For event streams.
    pub streams: ReadQueue,
    /// For pieces of the genesis file.
    pub downloads: ReadQueue,
    /// For lists that go through all objects of a kind.
    pub(crate) scans: ReadQueue,
    /// For work lists, each of which makes many reads.
    work_lists: Semaphore,
    pub batches: Arc<Semaphore>,
    pub singles: Arc<Semaphore>,
    pub(crate) backlog: singles::Backlog,
    pub waits: eviction::Places,
    /// None for the public listener.
    pub(crate) wait_places: Option<Arc<Semaphore>>,
    /// For requests that wait until the node is current.
    pub recovery_waits: Semaphore,
    pub validities: outcome::Validities,
    pub executed: block_cache::ExecutedBlocks,
    pub(crate) debtors: debtors::Debtors,
    pub(crate) ended_epochs: history::epochs::EndedEpochs,
    pub(crate) ended_terms: references::EndedTerms,
    pub leaders: leaders::Leaders,
    /// Shared by all listeners.
    pub(crate) catalogue: Arc<market::index::Cache>,
    /// Shared by all listeners, because the index can be opened only once.
    pub search: Arc<search_index::Search>,
    /// Shared by all listeners.
    pub bank_store: Arc<syndic_bank_store::Store>,
    pub(crate) bank_turns: Arc<Semaphore>,
    pub last_way: LastWay,
    pub readiness: readiness::Readiness,
}

impl Service {
    pub fn new(
        shared: Arc<NodeContext>,
        bank_store: Arc<syndic_bank_store::Store>,
        gateways: Option<Arc<Gateways>>,
    ) -> Self {
        Self {
            long_reads: Arc::new(Semaphore::new(LONG_READS_MAX)),
            audits: Arc::new(Semaphore::new(AUDITS_MAX)),
            event_streams: Arc::new(Semaphore::new(EVENT_STREAMS_MAX)),
            streams: ReadQueue::new(processors_shared()),
            downloads: ReadQueue::new(1),
            scans: ReadQueue::new(processors_shared()),
            work_lists: Semaphore::new(processors_shared()),
            batches: Arc::new(Semaphore::new(processors_shared())),
            singles: Arc::new(Semaphore::new(SINGLES_MAX * processors_shared())),
            backlog: singles::Backlog::default(),
            waits: eviction::Places::default(),
            wait_places: Some(Arc::new(Semaphore::new(limits::waiting::PLACES))),
            recovery_waits: Semaphore::new(crate::limits::recovery::WAITS_MAX),
            validities: outcome::Validities::default(),
            executed: block_cache::ExecutedBlocks::default(),
            debtors: debtors::Debtors::default(),
            ended_epochs: history::epochs::EndedEpochs::default(),
            ended_terms: references::EndedTerms::default(),
            leaders: leaders::Leaders::default(),
            catalogue: Arc::default(),
            search: Arc::default(),
            bank_store,
            bank_turns: Arc::new(Semaphore::new(BANK_TURNS_MAX)),
            last_way: LastWay::default(),
            readiness: readiness::Readiness::new(shared.ready),
            unsealer: None,
            shared,
            gateways,
        }
    }

    /// A service for the public listener, with queues and caches of its own.
    pub fn with_own_queues(&self) -> Self {
        Self {
            wait_places: None,
            catalogue: self.catalogue.clone(),
            search: self.search.clone(),
            unsealer: self.unsealer.clone(),
            ..Self::new(self.shared.clone(), self.bank_store.clone(), self.gateways.clone())
        }
    }

    /// Runs a read that goes through all objects of a kind, in its turn.
    pub async fn scan<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let service = Arc::clone(self);
        self.scans.read(move || work(&service)).await
    }

    /// Runs a long read where it blocks nobody who waits on sockets. It ends by itself, also when the asker is
    /// gone, and counts against the bound until then.
    pub async fn long_read<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let permit = Arc::clone(&self.long_reads).acquire_owned().await;
        let service = Arc::clone(self);
        read_queue::read_holding(permit, move || work(&service)).await
    }
}
