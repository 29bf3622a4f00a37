//! Notifications for systemd (`Type=notify`, `WatchdogSec=`). Without systemd, nothing is sent.

use sd_notify::NotifyState;
use std::sync::{Arc, OnceLock, Weak};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::status::Health;

/// The node's listeners answer.
pub(crate) fn ready(status: &str) {
    notify(&[NotifyState::Ready, NotifyState::Status(status)]);
}

pub(crate) fn stopping() {
    notify(&[NotifyState::Stopping]);
}

fn notify(states: &[NotifyState<'_>]) {
    if let Err(error) = sd_notify::notify(states) {
        tracing::warn!("cannot notify systemd: {error}");
    }
}

/// Feeds the watchdog until the node's threads have been stalled so long that only a restart helps. A lost quorum or a full disk
/// is no such case.
pub(crate) struct Watchdog(Arc<OnceLock<Weak<NodeContext>>>);

impl Watchdog {
    pub(crate) fn start() -> Self {
        let watched: Arc<OnceLock<Weak<NodeContext>>> = Arc::default();
        if let Some(limit) = sd_notify::watchdog_enabled() {
            let watched = watched.clone();
            tokio::spawn(async move {
                loop {
                    if !watched.get().and_then(Weak::upgrade).is_some_and(|shared| Health::of(&shared).is_dead) {
                        notify(&[NotifyState::Watchdog]);
                    }
                    tokio::time::sleep(limit / 4).await;
                }
            });
        }
        Self(watched)
    }

    /// From now on, the node's health counts.
    pub(crate) fn follow(&self, shared: &Arc<NodeContext>) {
        self.0.get_or_init(|| Arc::downgrade(shared));
    }
}
