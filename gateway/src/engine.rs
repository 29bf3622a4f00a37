//! The engine: the jobs that move payments between a bank's books and the shared ledger.
//!
//! - the shared ledger accepts each sequence number once, and each bookmark continues the one before, so every outgoing
//!   payment belongs to exactly one bundle, whichever gateway sent it;
//! - the books are written only for a final closing event. The clock decides what is proposed, never what is booked;
//! - progress is recorded only up to closings that are booked, and booking is idempotent;
//! - all state here is a cache. A job can be cancelled at any `await`, and the process killed at any time.
//!
//! The engine has no timers, tasks or randomness. A driver calls [`Engine::take_due`], runs those jobs concurrently, and
//! reports each to [`Engine::finish`].

mod answer;
mod book;
mod cancelling;
mod deposits;
mod direct;
mod enquiries;
mod follow;
mod passing;
mod plan;
mod resume;
mod review;
mod route;
mod send;
mod state;
mod wait;

pub use enquiries::EnquiryRefused;
pub use resume::{Loss, Missing};

use crate::books::{Books, Mark, Membership, Position, lane_of};
use crate::fault::Fault;
use crate::metrics::Metrics;
use crate::screening::Screening;
use crate::settings::Settings;
use crate::shared::{PublishedKeys, SharedLedger};
use state::State;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::{BundleId, Line, LineKind, Party, Reason, Uetr};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::families::interbank::Channel;
use syndic_types::families::sealed::SealingKey;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::{Amount, Timestamp};
use tokio::sync::watch;

/// How often an idle gateway moves its bookmarks, records its progress and anchors its books, in milliseconds.
const HEARTBEAT_MILLISECONDS: u64 = 10 * 60 * 1000;
/// How long a transaction without a bundle's expiry stays valid, in milliseconds.
const VALIDITY_MILLISECONDS: u64 = 60 * 1000;

/// What an engine works with.
pub struct Parts {
    /// The shared ledger.
    pub shared: Arc<dyn SharedLedger>,
    /// The bank's books.
    pub books: Arc<dyn Books>,
    /// The bank's screening.
    pub screening: Arc<dyn Screening>,
    /// The bank's sealing keys, current and former.
    pub keys: Vec<Opener>,
    /// The present time.
    pub clock: Box<dyn Fn() -> Timestamp + Send + Sync>,
    /// The metrics.
    pub metrics: Metrics,
}

/// A unit of work. No job runs twice at the same time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Job {
    /// Recovers the state from both ledgers, and checks that they belong together.
    Start,
    /// Reads the shared ledger's next events.
    Follow,
    /// Waits for the books to grow.
    Watch,
    /// Sends a channel's next bundle.
    Send(Channel),
    /// Answers an open bundle.
    Answer(Channel, u64),
    /// Reads the banks' profiles.
    Directory,
    /// Lists the open deposits.
    ListDeposits,
    /// Answers an open deposit.
    Deposit(PaymentId),
    /// Books a channel's oldest closing.
    Book(Channel),
    /// Records progress in the books.
    Record,
    /// Anchors the books on the shared ledger.
    Anchor,
    /// Repeats the returns that the books had to put off.
    Sweep,
    /// Puts waiting payments into their queues again.
    Wait,
}

impl Job {
    /// Every value of [`Self::label`].
    pub const LABELS: [&str; 10] =
        ["start", "follow", "watch", "send", "answer", "book", "record", "anchor", "sweep", "wait"];

    /// Its value of the metrics' label `task`.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Follow | Self::Directory | Self::ListDeposits => "follow",
            Self::Watch => "watch",
            Self::Send(_) => "send",
            Self::Answer(..) | Self::Deposit(_) => "answer",
            Self::Book(_) => "book",
            Self::Record => "record",
            Self::Anchor => "anchor",
            Self::Sweep => "sweep",
            Self::Wait => "wait",
        }
    }
}

impl fmt::Display for Job {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Send(channel) | Self::Book(channel) => write!(formatter, "{} {channel}", self.label()),
            Self::Answer(channel, sequence) => write!(formatter, "answer bundle {sequence} of {channel}"),
            Self::Deposit(id) => write!(formatter, "answer deposit {id}"),
            Self::Directory => formatter.write_str("follow the bank directory"),
            Self::ListDeposits => formatter.write_str("list deposits"),
            _ => formatter.write_str(self.label()),
        }
    }
}

/// One gateway's engine.
pub struct Engine {
    settings: Settings,
    parts: Parts,
    chain: OnceLock<ChainId>,
    state: Mutex<State>,
    /// Signals that an outgoing bundle was booked.
    booked: watch::Sender<()>,
    /// Keeps this gateway's jobs from competing for the next entry of the log.
    log_turn: futures::lock::Mutex<()>,
}

impl Engine {
    /// An engine that has read nothing yet.
    pub fn new(settings: Settings, parts: Parts) -> Self {
        let state = Mutex::new(State::new(&settings));
        parts.metrics.prepare(&Job::LABELS);
        Self {
            settings,
            parts,
            chain: OnceLock::new(),
            state,
            booked: watch::channel(()).0,
            log_turn: futures::lock::Mutex::default(),
        }
    }

    /// The jobs that should start now. They count as running until they are [finished](Self::finish).
    pub fn take_due(&self) -> Vec<Job> {
        let now = self.now();
        self.parts.books.note_bookmark(self.with(|state| state.furthest_end()));
        let awaited = self.parts.books.awaited_bookmark();
        self.with(|state| {
            state.publish(&self.parts.metrics, now);
            state.cover_awaited(awaited, now);
            state.take_due(now)
        })
    }

    /// Runs a job.
    ///
    /// # Errors
    /// The fault, for [`Self::finish`].
    pub async fn run(&self, job: Job) -> Result<(), Fault> {
        match job {
            Job::Start => self.start().await,
            Job::Follow => self.follow().await,
            Job::Watch => self.watch().await,
            Job::Send(channel) => self.send(channel).await,
            Job::Answer(channel, sequence) => self.answer(channel, sequence).await,
            Job::Directory => self.read_directory().await,
            Job::ListDeposits => self.list_deposits().await,
            Job::Deposit(id) => self.answer_deposit(id).await,
            Job::Book(channel) => self.book(channel).await,
            Job::Record => self.record().await,
            Job::Anchor => self.anchor().await,
            Job::Sweep => self.sweep().await,
            Job::Wait => self.wait().await,
        }
    }

    /// Ends a job that has returned or was cancelled. A failed one is due again after a pause.
    pub fn finish(&self, job: Job, result: Result<(), Fault>) {
        let now = self.now();
        if result.is_err() {
            self.parts.metrics.failures.with_label_values(&[job.label()]).inc();
        }
        self.with(|state| state.finish(job, result, now));
    }

    /// The report of the fault that stopped the engine, if one did.
    pub fn stopped(&self) -> Option<String> {
        self.with(|state| state.stopped.clone())
    }

    /// Why the engine is not moving payments, if it is not.
    pub fn problem(&self) -> Option<String> {
        self.with(|state| state.problem())
    }

    /// One line for each channel whose payments wait because of a refusal, and for each screening hook that fails.
    pub(crate) fn delays(&self) -> String {
        self.with(|state| {
            let hooks = state.failing_hooks.iter().map(|direction| {
                format!("{direction} payments are rejected: the last request to their screening hook failed\n")
            });
            state
                .lanes
                .iter()
                .filter_map(|(channel, lane)| lane.delay(*channel, &state.waits.log))
                .chain(hooks)
                .collect()
        })
    }

    /// Whether a core banking system keeps the bank's balances.
    pub(crate) fn has_core_system(&self) -> bool {
        self.parts.books.has_core_system()
    }

    /// The bank, its counterparties and its currencies.
    pub const fn membership(&self) -> &Membership {
        &self.settings.membership
    }

    /// Changes whenever outcomes were booked or enquiries answered.
    pub fn subscribe(&self) -> watch::Receiver<()> {
        self.booked.subscribe()
    }

    /// The channel of an outgoing payment.
    pub fn channel_of(&self, currency: AssetCode, line: &Line) -> Channel {
        let lane = lane_of(line.payer.account, self.settings.lanes);
        Channel { currency, from: self.bank(), to: line.payee.account.institution, lane }
    }

    /// For each IBAN, the account that the shared ledger's directory and aliases give it.
    pub(crate) async fn resolve(&self, ibans: &[String]) -> Result<Vec<Option<AccountId>>, Fault> {
        if !self.parts.shared.directory().await?.reads_v3(self.bank()) {
            return Ok(vec![None; ibans.len()]);
        }
        self.parts.shared.resolve(ibans).await
    }

    /// Whether a bundle covers the latest attempt of the payment at this position of a channel's queue.
    pub fn is_sent(&self, channel: Channel, position: Position) -> bool {
        self.with(|state| {
            let Some(position) = state.waits.log.place_of(position) else { return false };
            state.lanes.get(&channel).and_then(|lane| lane.end).is_some_and(|end| position <= end.position)
        })
    }

    /// Asks the payee's bank whether a name is the payee's, and returns the answer once there is one. Repeating the call
    /// sends no second enquiry.
    ///
    /// # Errors
    /// The payer has reached its limit, or the gateway cannot take the enquiry now.
    pub fn enquire(
        &self,
        payer: AccountId,
        payee: AccountId,
        name: &str,
    ) -> Result<Option<(NameMatch, Option<Reason>)>, EnquiryRefused> {
        let chain = self.chain().map_err(|_| EnquiryRefused::Busy)?;
        let currency = *self.settings.membership.currencies.keys().next().ok_or(EnquiryRefused::Busy)?;
        let channel = Channel { currency, from: self.bank(), to: payee.institution, lane: 0 };
        let uetr = Uetr::derive(chain, &codec::encode(&("enquiry", payer, payee, name)));
        let line = Line::new(uetr, LineKind::Enquiry, Amount::ZERO, Party::new(payer, ""), Party::new(payee, name));
        line.check(channel).map_err(|_| EnquiryRefused::Invalid)?;
        let (now, limit) = (self.now(), self.settings.enquiries_per_customer);
        self.with(|state| {
            let is_usable = state.is_usable(channel);
            let lane = state.lanes.get_mut(&channel).filter(|_| is_usable).ok_or(EnquiryRefused::Invalid)?;
            let answer = state.enquiries.ask(channel, line, limit, now)?;
            if answer.is_none() {
                lane.due_at = Timestamp::ZERO;
            }
            Ok(answer)
        })
    }

    /// The closure cannot `await`, so the lock is never held across one.
    fn with<T>(&self, act: impl FnOnce(&mut State) -> T) -> T {
        act(&mut self.state.lock().unwrap_or_else(PoisonError::into_inner))
    }

    fn now(&self) -> Timestamp {
        (self.parts.clock)()
    }

    const fn bank(&self) -> InstitutionCode {
        self.settings.membership.bank
    }

    fn chain(&self) -> Result<ChainId, Fault> {
        self.chain.get().copied().ok_or_else(|| Fault::unavailable("the gateway has not reached the shared ledger yet"))
    }

    fn bundle_id(&self, channel: Channel, sequence: u64) -> Result<BundleId, Fault> {
        Ok(BundleId { chain: self.chain()?, channel, sequence })
    }

    /// The bank's published key, which every gateway of the bank must have, and that key with its auditor's.
    async fn own_key(&self) -> Result<(&Opener, BTreeSet<SealingKey>), Fault> {
        self.check_own_key(self.parts.shared.keys(self.bank()).await?)
    }

    fn check_own_key(&self, published: PublishedKeys) -> Result<(&Opener, BTreeSet<SealingKey>), Fault> {
        let bank = self.bank();
        let Some((key, auditor)) = published else {
            return Err(Fault::unavailable(format!("{bank} has no sealing key; run `syndic sealing-key publish`")));
        };
        let Some(own) = self.parts.keys.iter().find(|own| own.public() == key) else {
            return Err(Fault::unavailable(format!(
                "{bank} has published the sealing key {}, which is not among `sealing_key_files`; add its key file",
                hex::encode(key)
            )));
        };
        Ok((own, std::iter::once(key).chain(auditor).collect()))
    }

    /// The bank's published key, and the readers of a note between the bank and another.
    async fn readers(&self, other: InstitutionCode) -> Result<(&Opener, BTreeSet<SealingKey>), Fault> {
        let [own, theirs] = self.parts.shared.keys_of_both([self.bank(), other]).await?;
        let (own, mut readers) = self.check_own_key(own)?;
        // If the other bank has no key, the ledger refuses the bundle and says so.
        if let Some((key, auditor)) = theirs {
            readers.extend(std::iter::once(key).chain(auditor));
        }
        Ok((own, readers))
    }

    async fn verify(&self, mark: Mark) -> Result<(), Fault> {
        if mark.position == Mark::START.position { Ok(()) } else { self.parts.books.verify(mark).await }
    }

    /// Checks that the books have lost nothing that this gateway wrote or that a bookmark covers.
    async fn verify_witness(&self) -> Result<(), Fault> {
        self.verify(self.with(|state| state.witness)).await
    }

    /// Moves the witness to a later mark. The earlier one is verified last, so that a restore in between is noticed.
    async fn advance_witness(&self, mark: Mark) -> Result<(), Fault> {
        loop {
            let earlier = self.with(|state| state.witness);
            self.verify(earlier).await?;
            let is_done = self.with(|state| {
                let is_unchanged = state.witness == earlier;
                if is_unchanged {
                    state.witness = earlier.max(mark);
                }
                is_unchanged
            });
            if is_done {
                return Ok(());
            }
        }
    }
}
