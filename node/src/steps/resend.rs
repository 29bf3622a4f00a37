//! Greeting: when a peer connects the core sends again what matters, at once. Nothing that was said meanwhile has reached that peer,
//! and the core's own timer has backed off to seconds.

use super::consensus::Event;
use std::collections::BTreeMap;
use std::sync::mpsc::SyncSender;
use std::time::Duration;
use syndic_consensus::agreement::{Input, Timer};
use syndic_network::PeerChange;
use syndic_types::signature::PublicKey;
use tokio::sync::mpsc;
use tokio::time::Instant;

/// Between two greetings, however many peers connect: the core's own shortest pause.
const PAUSE: Duration = Duration::from_millis(250);
/// So many follow a connection. The first may go out on one that is closed at once because both sides dialled, and a start is
/// recorded only a second after the one before.
const GREETINGS: u32 = 5;
/// A peer causes them once in this time: all peers get them, and one that comes and goes must cost no more than the core's timer.
const PEER_PAUSE: Duration = Duration::from_secs(20);

/// The peers that were greeted lately, and when.
#[derive(Debug, Default)]
struct Greeted(BTreeMap<PublicKey, Instant>);

impl Greeted {
    /// Takes a change, and tells whether it calls for greetings.
    fn take(&mut self, change: PeerChange, now: Instant) -> bool {
        let PeerChange::Up(peer) = change else { return false };
        self.0.retain(|_, at| now.duration_since(*at) < PEER_PAUSE);
        let is_due = !self.0.contains_key(&peer);
        self.0.entry(peer).or_insert(now);
        is_due
    }
}

/// Greets until the network ends.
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
                // If the core is too busy for it, its timer does the same.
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
