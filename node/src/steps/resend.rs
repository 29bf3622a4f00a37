//! Makes the consensus core resend its current messages as soon as a peer connects (a "greeting"). The peer missed
//! everything sent while it was disconnected, and the core's own resend timer may have backed off to seconds.

use super::consensus::Event;
use std::collections::BTreeMap;
use std::sync::mpsc::SyncSender;
use std::time::Duration;
use syndic_consensus::agreement::{Input, Timer};
use syndic_network::PeerChange;
use syndic_types::signature::PublicKey;
use tokio::sync::mpsc;
use tokio::time::Instant;

/// The interval between resends, however many peers connect. It equals the core's shortest resend interval.
const PAUSE: Duration = Duration::from_millis(250);
/// The number of resends after a connection. The first may go out on a connection that is closed at once because both
/// sides dialled, and a peer records a validator's start announcements at most once a second.
const GREETINGS: u32 = 5;
/// Each peer triggers resends at most once in this period. They go to all peers, so a flapping peer must not cost more
/// than the core's own timer does.
const PEER_PAUSE: Duration = Duration::from_secs(20);

/// The peers that triggered resends recently, and when.
#[derive(Debug, Default)]
struct Greeted(BTreeMap<PublicKey, Instant>);

impl Greeted {
    /// Records a connection change, and returns whether it should trigger resends.
    fn take(&mut self, change: PeerChange, now: Instant) -> bool {
        let PeerChange::Up(peer) = change else { return false };
        self.0.retain(|_, at| now.duration_since(*at) < PEER_PAUSE);
        let is_due = !self.0.contains_key(&peer);
        self.0.entry(peer).or_insert(now);
        is_due
    }
}

/// Triggers resends for new connections until the network shuts down.
pub async fn peers(mut changes: mpsc::Receiver<PeerChange>, agreement: SyncSender<Event>) {
    let (mut greeted, mut left, mut next) = (Greeted::default(), 0, Instant::now());
    loop {
        tokio::select! {
            change = changes.recv() => match change {
                Some(change) if greeted.take(change, Instant::now()) => left = GREETINGS,
                Some(_) => {}
                None => return,
            },
            () = tokio::time::sleep_until(next), if left > 0 => {
                // If the consensus queue is full, the core's own timer resends later.
                let _ = agreement.try_send(Event::Input(Box::new(Input::Timer(Timer::Resend))));
                (left, next) = (left - 1, Instant::now() + PAUSE);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::signature::SecretKey;

    #[test]
    fn a_peer_that_comes_and_goes_is_greeted_now_and_then_and_another_at_once() {
        let [flapping, other] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]).public());
        let (mut greeted, start) = (Greeted::default(), Instant::now());
        let at = |second| start + Duration::from_secs(second);
        let due: Vec<u64> = (0..50).filter(|second| greeted.take(PeerChange::Up(flapping), at(*second))).collect();
        assert_eq!(due, [0, 20, 40]);
        assert!(!greeted.take(PeerChange::Down(other), at(50)));
        assert!(greeted.take(PeerChange::Up(other), at(50)));
    }
}
