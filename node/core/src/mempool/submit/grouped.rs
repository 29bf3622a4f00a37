//! Group commit for admission: small requests that wait at the same time are verified, dry-run and queued together.
//!
//! A request never waits for company. A group forms while the one before it is being checked.

use super::{Decoded, Refused, Submitter, Verdict};
use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use syndic_types::instruction::Instruction;
use syndic_types::transaction::Transaction;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};

/// The most requests of a group. Verifying more signatures together saves little.
const GROUP_MAX: usize = 64;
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

type Queue = (Arc<Semaphore>, VecDeque<Request>);

impl Groups {
    fn lock(&self) -> MutexGuard<'_, Vec<Queue>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Queues a request. Returns whether a thread has to be started for its queue.
    fn join(&self, request: Request) -> bool {
        let mut queues = self.lock();
        if let Some((_, queue)) = queues.iter_mut().find(|(own, _)| Arc::ptr_eq(own, request.place.semaphore())) {
            queue.push_back(request);
            return false;
        }
        queues.push((Arc::clone(request.place.semaphore()), VecDeque::from([request])));
        true
    }

    /// The next group; `None` if the queue is empty, which ends it.
    fn next(&self, permits: &Arc<Semaphore>) -> Option<Vec<Request>> {
        let mut queues = self.lock();
        queues.retain(|(own, queue)| !(Arc::ptr_eq(own, permits) && queue.is_empty()));
        let (_, queue) = queues.iter_mut().find(|(own, _)| Arc::ptr_eq(own, permits))?;
        Some(queue.drain(..queue.len().min(GROUP_MAX)).collect())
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
        if self.groups.join(Request { decoded, place, answer }) {
            let this = self.clone();
            tokio::task::spawn_blocking(move || {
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
