//! Group commit for admission: small requests that wait at the same time are verified, dry-run and queued together.
//!
//! A group forms while the one before it is being checked, so no request waits for others to arrive. While the queue is long,
//! up to half of the cores check one group each.

use super::{Decoded, Refused, Submitter, Verdict};
use crate::process::host;
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use syndic_types::instruction::Instruction;
use syndic_types::transaction::Transaction;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};

/// The most requests of a group. Verifying more signatures together saves little.
const GROUP_MAX: usize = 64;
/// A longer queue gets a further thread.
const QUEUE_SHORT: usize = 8;
/// The most transactions of a small request, and the most signers and instructions of each.
const SMALL_MAX: usize = 4;

struct Request {
    decoded: Vec<Decoded>,
    /// The callers' permits bound the queue.
    place: OwnedSemaphorePermit,
    answer: oneshot::Sender<(Vec<Verdict>, Refused)>,
}

/// A queue for each semaphore of permits, which exists while a thread works on it. Each listener has its own semaphore, so
/// that no request waits behind those of the public listener, whose threads have a low priority.
#[derive(Default)]
pub(super) struct Groups(Mutex<Vec<Queue>>);

struct Queue {
    permits: Arc<Semaphore>,
    requests: VecDeque<Request>,
    threads: usize,
}

impl Queue {
    fn is_of(&self, permits: &Arc<Semaphore>) -> bool {
        Arc::ptr_eq(&self.permits, permits)
    }
}

impl Groups {
    fn lock(&self) -> MutexGuard<'_, Vec<Queue>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Queues a request. Returns whether a thread has to be started for its queue.
    fn join(&self, request: Request, threads_max: usize) -> bool {
        let mut queues = self.lock();
        let Some(queue) = queues.iter_mut().find(|queue| queue.is_of(request.place.semaphore())) else {
            let permits = Arc::clone(request.place.semaphore());
            queues.push(Queue { permits, requests: VecDeque::from([request]), threads: 1 });
            return true;
        };
        queue.requests.push_back(request);
        let needs_thread = queue.requests.len() > QUEUE_SHORT && queue.threads < threads_max;
        queue.threads += usize::from(needs_thread);
        needs_thread
    }

    /// The next group; `None` if the queue is empty, which ends the caller's thread. The last thread ends the queue.
    fn next(&self, permits: &Arc<Semaphore>) -> Option<Vec<Request>> {
        let mut queues = self.lock();
        let Queue { requests, threads, .. } = queues.iter_mut().find(|queue| queue.is_of(permits))?;
        if !requests.is_empty() {
            return Some(requests.drain(..requests.len().min(GROUP_MAX)).collect());
        }
        *threads -= 1;
        queues.retain(|queue| queue.threads > 0);
        None
    }
}

/// Whether a request has only a few plain payments. Anything else may take long, and gets a thread of its own.
pub(super) fn is_small(decoded: &[Decoded]) -> bool {
    let is_plain = |content: &Transaction| {
        content.signers.len().max(content.instructions.len()) <= SMALL_MAX
            && content.fingerprint_weight() == 0
            && content
                .instructions
                .iter()
                .all(|each| matches!(each, Instruction::Transfer(_) | Instruction::Idempotency(_)))
    };
    decoded.len() <= SMALL_MAX && decoded.iter().flatten().all(|signed| is_plain(&signed.content))
}

impl Submitter {
    /// [`Self::take_all`] together with the other requests that are waiting; `None` if that failed.
    pub(super) async fn take_grouped(
        &self,
        decoded: Vec<Decoded>,
        place: OwnedSemaphorePermit,
    ) -> Option<(Vec<Verdict>, Refused)> {
        let ((answer, answered), permits) = (oneshot::channel(), Arc::clone(place.semaphore()));
        if self.groups.join(Request { decoded, place, answer }, syndic_storage::cores() / 2) {
            let this = self.clone();
            host::blocking(move || {
                while let Some(group) = this.groups.next(&permits) {
                    // A panic must not leave the queue without its thread.
                    let _ = catch_unwind(AssertUnwindSafe(|| this.take_group(group)));
                }
            });
        }
        answered.await.ok()
    }

    fn take_group(&self, mut group: Vec<Request>) {
        let counts: Vec<usize> = group.iter().map(|request| request.decoded.len()).collect();
        let all = group.iter_mut().flat_map(|request| std::mem::take(&mut request.decoded)).collect();
        let (verdicts, Refused { transactions, after }) = self.take_all(all);
        let (mut verdicts, mut refused, mut first) = (verdicts.into_iter(), transactions.into_iter().peekable(), 0);
        for (Request { place, answer, .. }, count) in group.into_iter().zip(counts) {
            let own = std::iter::from_fn(|| refused.next_if(|(index, _)| *index < first + count));
            let transactions = own.map(|(index, transaction)| (index - first, transaction)).collect();
            drop(place);
            // The send fails only if the client has disconnected.
            let _ = answer.send((verdicts.by_ref().take(count).collect(), Refused { transactions, after }));
            first += count;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_queue_gets_more_threads_up_to_a_limit_and_ends_with_the_last() {
        let (groups, permits) = (Groups::default(), Arc::new(Semaphore::new(100)));
        let join = || {
            let place = Arc::clone(&permits).try_acquire_owned().unwrap();
            groups.join(Request { decoded: Vec::new(), place, answer: oneshot::channel().0 }, 3)
        };
        let started: Vec<usize> = (0..20).filter(|_| join()).collect();
        assert_eq!(started, [0, QUEUE_SHORT, QUEUE_SHORT + 1]);
        assert_eq!(groups.next(&permits).unwrap().len(), 20);
        assert!(groups.next(&permits).is_none() && groups.next(&permits).is_none());
        assert!(!join(), "one thread is left");
        assert!(groups.next(&permits).is_some() && groups.next(&permits).is_none() && join());
    }
}
