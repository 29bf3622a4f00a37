//! The two halves of a consensus step, neither of which waits, and the thread that alternates between them.

use super::{Event, Host, REPORT_EVERY, other_result};
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use syndic_consensus::agreement::Output;
use tokio::time::Instant;

impl Host {
    /// Runs until shutdown. `first` holds the outputs returned by `start`.
    pub fn run(mut self, first: Vec<Output>, events: &Receiver<Event>) {
        let mut outputs = first;
        while self.carry_out(outputs) {
            let event = match events.recv_timeout(self.patience()) {
                Ok(event) => Some(event),
                Err(RecvTimeoutError::Disconnected) => Some(Event::Stop),
                Err(RecvTimeoutError::Timeout) => None,
            };
            let Some(next) = self.take_inputs(event, events) else { return };
            outputs = next;
        }
        // Read-only mode: discard events until shutdown, so that senders do not block.
        while !matches!(events.recv(), Ok(Event::Stop) | Err(_)) {}
    }

    /// Feeds the core an event, those queued behind it, and the due timers. Returns its outputs, or `None` at shutdown.
    pub(crate) fn take_inputs(&mut self, event: Option<Event>, events: &Receiver<Event>) -> Option<Vec<Output>> {
        let mut outputs = Vec::new();
        if event.is_some_and(|event| !self.take_group(event, events, &mut outputs)) {
            // A failed write is harmless, because its messages were never sent.
            let _ = self.hurry();
            return None;
        }
        self.fire_timers(&mut outputs);
        Some(outputs)
    }

    /// Carries out the core's outputs, and enters the next epoch if this one is over. Returns `false` in read-only mode,
    /// after which the host must not be used again.
    pub(crate) fn carry_out(&mut self, mut outputs: Vec<Output>) -> bool {
        loop {
            if let Some(quorum) = other_result(&outputs) {
                self.alarm.raise(quorum);
            }
            if self.board.is_resting() {
                return false;
            }
            match self.obey(outputs).and_then(|()| self.enter_next()) {
                Ok(first) if first.is_empty() => break,
                Ok(first) => outputs = first,
                Err(error) => {
                    self.stopper.meet_journal(&error);
                    return false;
                }
            }
        }
        if self.reported.is_none_or(|reported| reported.elapsed() >= REPORT_EVERY) {
            self.follow_distance();
            self.report();
            self.reported = Some(Instant::now());
        }
        true
    }
}
