//! The jobs that keep the engine's state current: start, follow, watch, record, anchor and sweep.

use super::state::Unbooked;
use super::{Engine, HEARTBEAT_MILLISECONDS, VALIDITY_MILLISECONDS};
use crate::bookmark::Bookmark;
use crate::books::{Cursor, Mark, Progress, lane_key};
use crate::fault::Fault;
use crate::shared::{Change, ChannelHead, ClosedBundle, Ending, Snapshot, Submitted};
use syndic_types::families::interbank::Channel;
use syndic_types::numbers::Timestamp;

/// How soon books that had nothing to anchor are asked again, in milliseconds.
const ANCHOR_RETRY_MILLISECONDS: u64 = 10 * 1000;
/// How often the books repeat the returns that they had to put off, in milliseconds.
const SWEEP_MILLISECONDS: u64 = 60 * 1000;

impl Engine {
    /// Checks that the books, the shared ledger and the sealing keys belong together, and returns the books' progress.
    pub(super) async fn connect(&self) -> Result<Option<Progress>, Fault> {
        let chain = self.parts.shared.chain().await?;
        let recorded = self.parts.books.progress().await?;
        if let Some(other) = recorded.map(|progress| progress.chain).filter(|other| *other != chain) {
            return Err(Fault::stopped(format!(
                "the books belong to the shared ledger {other}, but the nodes serve {chain}; correct `shared.nodes`"
            )));
        }
        self.chain.get_or_init(|| chain);
        self.own_key().await?;
        self.read_directory().await?;
        Ok(recorded)
    }

    pub(super) async fn start(&self) -> Result<(), Fault> {
        let recorded = self.connect().await?;
        let snapshot = self.parts.shared.snapshot(recorded.map_or(0, |progress| progress.cursor.height)).await?;
        let cursor = match recorded {
            Some(progress) => progress.cursor,
            None => self.begin(&snapshot).await?,
        };
        self.with(|state| state.recorded = cursor);
        for head in &snapshot.channels {
            // A restart is a heartbeat too, or a gateway that restarts often would never make one.
            self.note_head(head, Timestamp::ZERO)?;
        }
        let ends = self.with(|state| state.ends());
        for end in &ends {
            self.verify(*end).await?;
        }
        self.enable_waiting().await?;
        self.parts.books.note_start();
        let now = self.now();
        self.with(|state| {
            state.witness = ends.iter().copied().max().unwrap_or(Mark::START);
            state.open = snapshot.open.iter().map(|own| ((own.channel, own.sequence), *own)).collect();
            (state.cursor, state.snapshot) = (cursor, snapshot.cursor);
            (state.recorded_at, state.is_started) = (now, true);
        });
        tracing::info!("started for {}, after event {cursor} of the shared ledger", self.bank());
        Ok(())
    }

    /// The first cursor of books that had no progress before the snapshot was read.
    async fn begin(&self, snapshot: &Snapshot) -> Result<Cursor, Fault> {
        // Another gateway records progress before its first bundle, and may have done both in the meantime.
        if let Some(progress) = self.parts.books.progress().await? {
            return Ok(progress.cursor.min(snapshot.cursor));
        }
        if let Some(head) = snapshot.channels.first() {
            return Err(Fault::stopped(format!(
                "the shared ledger has {} bundles on {}, but the books have no record of a gateway: they were restored \
                 to an earlier state, or are not the books that sent those bundles",
                head.next_sequence.saturating_sub(1),
                head.channel
            )));
        }
        self.parts.books.record_progress(Progress { chain: self.chain()?, cursor: snapshot.cursor }).await?;
        Ok(snapshot.cursor)
    }

    /// Reads the channels again, because another gateway may have sent a bundle.
    pub(super) async fn refresh(&self) -> Result<(), Fault> {
        let snapshot = self.parts.shared.snapshot(self.with(|state| state.cursor.height)).await?;
        let heartbeat_at = self.now().saturating_add(HEARTBEAT_MILLISECONDS);
        snapshot.channels.iter().try_for_each(|head| self.note_head(head, heartbeat_at))
    }

    fn note_head(&self, head: &ChannelHead, heartbeat_at: Timestamp) -> Result<(), Fault> {
        let ChannelHead { channel, next_sequence, .. } = *head;
        if !self.with(|state| state.lanes.get(&channel).is_some_and(|lane| lane.next_sequence < next_sequence)) {
            return Ok(());
        }
        let bookmark = self.open_bookmark(channel, next_sequence.saturating_sub(1), &head.bookmark)?;
        if bookmark.resumed_at > self.with(|state| state.recorded.height) {
            return Err(Fault::stopped(format!(
                "{channel} was resumed after the books were restored: repeat `syndic-gateway resume --accept-loss` unless \
                 it has succeeded, and then restart the gateway"
            )));
        }
        if bookmark.lanes != self.settings.lanes {
            return Err(Fault::stopped(format!(
                "{channel} is one of {0} lanes, but `sending.lanes` is {1}; another number would send payments twice, so \
                 set it to {0}",
                bookmark.lanes, self.settings.lanes
            )));
        }
        let account = self.settings.settlement_account;
        if bookmark.account != lane_key(account) && !self.settings.reads_all_events {
            return Err(Fault::stopped(format!(
                "{channel} was last used with another settlement account than {account}; to change the account, set \
                 `shared.all_events = true`"
            )));
        }
        self.with(|state| state.advance(channel, next_sequence, bookmark, heartbeat_at));
        Ok(())
    }

    pub(super) fn open_bookmark(&self, channel: Channel, sequence: u64, sealed: &[u8]) -> Result<Bookmark, Fault> {
        Bookmark::open(sealed, self.bundle_id(channel, sequence)?, &self.parts.keys).ok_or_else(|| {
            Fault::stopped(format!(
                "cannot read the bookmark of bundle {sequence} of {channel}: add the sealing key that was published at \
                 that time to `sealing_key_files`, and check that only gateways send bundles for this bank"
            ))
        })
    }

    pub(super) async fn follow(&self) -> Result<(), Fault> {
        let resume = self.with(|state| state.cursor);
        let changes = self.parts.shared.changes(resume).await?;
        let heartbeat_at = self.now().saturating_add(HEARTBEAT_MILLISECONDS);
        for change in changes.changes.into_iter().filter(|change| change.concerns(self.bank())) {
            match change {
                Change::Sent { bundle, bookmark, .. } if bundle.channel.from == self.bank() => {
                    let next_sequence = bundle.sequence.saturating_add(1);
                    self.note_head(&ChannelHead { channel: bundle.channel, next_sequence, bookmark }, heartbeat_at)?;
                }
                Change::Sent { bundle, .. } => self.with(|state| {
                    if changes.cursor > state.snapshot {
                        state.open.insert((bundle.channel, bundle.sequence), bundle);
                    }
                }),
                Change::Closed(bundle) => self.note_closing(bundle, resume)?,
                Change::Deposited(deposit) => self.with(|state| {
                    if changes.cursor > state.snapshot {
                        state.deposits.add(deposit);
                    }
                }),
                Change::DepositClosed(id) => self.with(|state| _ = state.deposits.open.remove(&id)),
            }
        }
        self.with(|state| state.cursor = changes.cursor);
        Ok(())
    }

    /// Checks that no acceptance is missing between the channel's previous closing and this one.
    pub(super) fn check_order(&self, bundle: &ClosedBundle) -> Result<(), Fault> {
        let (channel, sequence) = (bundle.closing.channel, bundle.closing.sequence);
        if matches!(bundle.ending, Ending::Delivered(_)) {
            return self.with(|state| state.deposits.check_order(sequence));
        }
        let is_accepted = matches!(bundle.ending, Ending::Accepted(_));
        let earlier = self.with(|state| state.accepted.insert(channel, bundle.accepted));
        if earlier.is_some_and(|earlier| earlier.saturating_add(u64::from(is_accepted)) != bundle.accepted) {
            return Err(Fault::stopped(format!(
                "the node left out an acceptance on {channel} before bundle {sequence} closed; check the node's \
                 history and the scope of the gateway's credential"
            )));
        }
        Ok(())
    }

    fn note_closing(&self, bundle: ClosedBundle, resume: Cursor) -> Result<(), Fault> {
        self.check_order(&bundle)?;
        let (channel, sequence) = (bundle.closing.channel, bundle.closing.sequence);
        let direction = if bundle.is_from(self.bank()) { "outgoing" } else { "incoming" };
        self.parts.metrics.bundles.with_label_values(&[direction, bundle.ending.label()]).inc();
        self.with(|state| {
            state.open.remove(&(channel, sequence));
            // The channel may have been full, or its funds reserved.
            state.wake(channel);
            if bundle.is_booked_by(self.bank()) {
                state.unbooked.push_back(Unbooked { resume, bundle });
            }
        });
        Ok(())
    }

    pub(super) async fn watch(&self) -> Result<(), Fault> {
        let known = self.with(|state| state.head);
        let head = self.parts.books.head(known).await?.position;
        if head > known {
            self.with(|state| {
                state.head = head;
                state.lanes.values_mut().for_each(|lane| lane.due_at = Timestamp::ZERO);
            });
        } else if head < known {
            self.verify_witness().await?;
            return Err(Fault::unavailable("the books have become shorter: their server lags, or they were restored"));
        }
        Ok(())
    }

    pub(super) async fn record(&self) -> Result<(), Fault> {
        let (cursor, recorded, ends) = self.with(|state| (state.progress(), state.recorded, state.ends()));
        // Restored books must not learn of progress whose bookings they have lost, or that passes a lost bookmark.
        self.verify_witness().await?;
        for end in ends {
            self.verify(end).await?;
        }
        if cursor > recorded {
            self.parts.books.record_progress(Progress { chain: self.chain()?, cursor }).await?;
        }
        let now = self.now();
        self.with(|state| {
            (state.recorded, state.recorded_at) = (cursor, now);
            state.cover_witness();
        });
        Ok(())
    }

    pub(super) async fn sweep(&self) -> Result<(), Fault> {
        self.verify_witness().await?;
        self.parts.books.sweep().await?;
        let next = self.now().saturating_add(SWEEP_MILLISECONDS);
        self.with(|state| state.sweep_at = next);
        Ok(())
    }

    pub(super) async fn anchor(&self) -> Result<(), Fault> {
        let mut pause = ANCHOR_RETRY_MILLISECONDS;
        if let Some(instruction) = self.parts.books.anchor(self.settings.settlement_account).await? {
            self.verify_witness().await?;
            let valid_until = self.now().saturating_add(VALIDITY_MILLISECONDS);
            match self.parts.shared.submit(instruction, valid_until).await? {
                Submitted::Refused { code, message } if code != "record_exists" => {
                    return Err(Fault::unavailable(format!("the shared ledger refused the anchor: {message}")));
                }
                _ => pause = HEARTBEAT_MILLISECONDS,
            }
        }
        let next = self.now().saturating_add(pause);
        self.with(|state| state.anchor_at = next);
        Ok(())
    }
}
