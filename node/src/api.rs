//! The HTTP API: what `syndic_client::api` describes, answered from the stores and the board.
//!
//! - whoever asks is hostile until shown otherwise: `guard` looks at hosts, origins and deadlines, `seats` at
//!   connections, `request` at bodies and queries, each with bounds; where room is short, who waits longest makes it;
//! - every error is a problem (RFC 9457), also those of the routing itself;
//! - handlers only read, and hand transactions to the submitter; nothing here decides about votes or money.

mod places;
mod seats;
mod serve;
mod turns;

mod bodies;
mod failure;
mod first;
mod guard;
mod listing;
mod request;

mod content;
mod executed;
mod outcome;
mod transactions;

mod account_index;
mod accounts;
mod assets;
mod auctions;
mod audit;
mod audit_history;
mod blocks;
mod elections;
mod events;
mod gifts;
mod institutions;
mod leaders;
mod offers;
mod orders;
mod pages;
mod paid_orders;
mod proofs;
mod proposals;
mod records;
mod requests;
mod validators;
mod vouchers;

mod description;
mod health;
mod joining;
mod status;

pub mod decoders;

#[cfg(test)]
pub(crate) mod tests;

pub(crate) use joining::serve_joining;
pub(crate) use seats::HANDLES_MAX;
pub use serve::serve;

use crate::epoch_path::LastWay;
use crate::shared::Shared;
use axum::Router;
use axum::middleware::from_fn_with_state;
use failure::Failure;
use guard::Hosts;
use std::sync::Arc;
use syndic_client::api::routes;
use tokio::sync::Semaphore;
use turns::Turns;

/// Long reads (pages of history and blocks) that run at a time: they compete with execution for the disk.
const LONG_READS_MAX: usize = 8;
/// Single transactions that are verified at a time, also of those who hung up; a further one waits.
const SINGLES_MAX: usize = 16;
/// Audits that run at a time; a further one is told to try later.
const AUDITS_MAX: usize = 1;
/// Event streams at a time; a further one is told to try later.
const EVENT_STREAMS_MAX: usize = 256;
/// Requests that wait for the outcome of transactions at a time: half of the seats. For a further one the one that has
/// waited longest is answered with what is known.
const WAITS_MAX: usize = 512;

/// What the handlers share.
struct Api {
    shared: Arc<Shared>,
    long_reads: Arc<Semaphore>,
    audits: Arc<Semaphore>,
    event_streams: Arc<Semaphore>,
    /// For event streams.
    streams: Turns,
    /// For pieces of the genesis file.
    downloads: Turns,
    /// For lists that go through all objects of a kind.
    scans: Turns,
    batches: Arc<Semaphore>,
    singles: Arc<Semaphore>,
    waits: places::Places,
    validities: outcome::Validities,
    executed: executed::ExecutedBlocks,
    leaders: leaders::Leaders,
    accounts: account_index::AccountIndex,
    last_way: LastWay,
    disk: status::DiskCache,
    readiness: health::Readiness,
}

/// How many processors one kind of costly requests may take (many transactions at once, streams, scans); a further request
/// waits. The other half is for agreement and execution.
fn processors_shared() -> usize {
    std::thread::available_parallelism().map_or(1, |all| (all.get() / 2).max(1))
}

impl Api {
    fn new(shared: Arc<Shared>) -> Self {
        Self {
            long_reads: Arc::new(Semaphore::new(LONG_READS_MAX)),
            audits: Arc::new(Semaphore::new(AUDITS_MAX)),
            event_streams: Arc::new(Semaphore::new(EVENT_STREAMS_MAX)),
            streams: Turns::new(processors_shared()),
            downloads: Turns::new(1),
            scans: Turns::new(processors_shared()),
            batches: Arc::new(Semaphore::new(processors_shared())),
            singles: Arc::new(Semaphore::new(SINGLES_MAX)),
            waits: places::Places::default(),
            validities: outcome::Validities::default(),
            executed: executed::ExecutedBlocks::default(),
            leaders: leaders::Leaders::default(),
            accounts: account_index::AccountIndex::default(),
            last_way: LastWay::default(),
            disk: status::DiskCache::default(),
            readiness: health::Readiness::new(shared.ready),
            shared,
        }
    }

    /// Runs a read that goes through all objects of a kind, in its turn.
    async fn scan<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let api = Arc::clone(self);
        self.scans.read(move || work(&api)).await
    }

    /// Runs a long read where it blocks nobody who waits on sockets. It ends by itself, also when the asker is
    /// gone, and counts against the bound until then.
    async fn long_read<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let permit = Arc::clone(&self.long_reads).acquire_owned().await;
        let api = Arc::clone(self);
        turns::read_holding(permit, move || work(&api)).await
    }
}

macro_rules! routed {
    ($($method:ident $path:expr => $handler:path;)*) => {
        /// Method and path of every route.
        #[cfg(test)]
        const ROUTED: &[(&str, &str)] = &[$((stringify!($method), $path),)*];

        fn routed() -> Router<Arc<Api>> {
            Router::new()$(.route($path, axum::routing::$method($handler)))*
        }
    };
}

routed! {
    get routes::STATUS => status::get_status;
    post routes::TRANSACTIONS => transactions::submit_transaction;
    post routes::TRANSACTIONS_BATCH => transactions::submit_batch;
    post routes::TRANSACTIONS_QUERY => transactions::query_transactions;
    post routes::TRANSACTIONS_PREPARE => transactions::prepare_transaction;
    get routes::TRANSACTION => transactions::get_transaction;
    get routes::ACCOUNTS => accounts::list_accounts;
    get routes::ACCOUNT => accounts::get_account;
    get routes::ACCOUNT_BALANCES => accounts::get_balances;
    get routes::ACCOUNT_HISTORY => accounts::get_history;
    get routes::ACCOUNT_ORDERS => paid_orders::list_paid_orders;
    get routes::ASSETS => assets::list_assets;
    get routes::ASSET => assets::get_asset;
    get routes::INSTITUTIONS => institutions::list_institutions;
    get routes::PROPOSALS => proposals::list_proposals;
    post routes::PROPOSALS_TRIAL => proposals::try_proposal;
    get routes::PROPOSAL => proposals::get_proposal;
    get routes::PARAMETERS => proposals::get_parameters;
    get routes::BLOCKS => blocks::list_blocks;
    get routes::BLOCK => blocks::get_block;
    get routes::VALIDATORS => validators::list_validators;
    get routes::ELECTION => elections::hold_election;
    get routes::PROOF_BALANCE => proofs::prove_balance;
    get routes::PROOF_RECEIPT => proofs::prove_receipt;
    get routes::PROOF_STEPS => proofs::list_steps;
    get routes::AUDIT => audit::get_audit;
    get routes::ORDERS => orders::get_order;
    post routes::ORDERS_QUERY => orders::query_orders;
    get routes::GIFT => gifts::get_gift;
    get routes::OFFERS => offers::list_offers;
    get routes::OFFER => offers::get_offer;
    get routes::VOUCHERS => vouchers::list_vouchers;
    get routes::VOUCHER => vouchers::get_voucher;
    get routes::REQUESTS => requests::list_requests;
    get routes::REQUEST => requests::get_request;
    get routes::SHOWN => vouchers::get_shown;
    get routes::AUCTIONS => auctions::list_auctions;
    get routes::AUCTION => auctions::get_auction;
    get routes::RECORDS => records::get_record;
    get routes::EVENTS => events::stream_events;
    get routes::GENESIS => description::get_genesis;
    get description::OPENAPI => description::get_openapi;
    get health::METRICS => health::get_metrics;
    get health::LIVE => health::get_live;
    get health::READY => health::get_ready;
}

/// The API of a running node, for loopback hosts only.
pub fn router(shared: Arc<Shared>) -> Router {
    router_for(shared, Hosts::loopback())
}

fn router_for(shared: Arc<Shared>, hosts: Hosts) -> Router {
    guarded(routed().merge(pages::routes()).with_state(Arc::new(Api::new(shared))), hosts)
}

/// Puts the guard around routes, and problems where no route is.
fn guarded(routes: Router, hosts: Hosts) -> Router {
    routes
        .fallback(guard::no_such_path)
        .method_not_allowed_fallback(guard::no_such_method)
        .layer(from_fn_with_state((hosts, bodies::Bodies::default()), guard::guard))
}
