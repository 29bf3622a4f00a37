//! A paced first-in, first-out queue for reads that are cheap to request but expensive to serve, so that they do not
//! delay payments. Without it, hundreds of event streams would all read at once after each block.

use crate::failure::Failure;
use std::sync::Arc;
use std::time::Duration;
use syndic_node_core::process::host;
use tokio::sync::{Mutex, Semaphore, oneshot};
use tokio::task::JoinSet;
use tokio::time::Instant;

/// The minimum interval between the starts of two reads. Timer granularity can double it.
const PAUSE: Duration = Duration::from_millis(1);

/// The queue for one kind of read. Cheap to clone.
#[derive(Clone)]
pub struct ReadQueue {
    readers: Arc<Semaphore>,
    last_begun: Arc<Mutex<Option<Instant>>>,
}

impl ReadQueue {
    /// A queue that runs at most `readers` reads concurrently.
    pub fn new(readers: usize) -> Self {
        Self { readers: Arc::new(Semaphore::new(readers)), last_begun: Arc::default() }
    }

    /// Waits for a turn, then runs `work` on a blocking thread. A caller that cancels while waiting uses no turn.
    pub async fn read<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let (job, result) = erased(work);
        self.run(job).await;
        result.await.unwrap_or_else(|_| Err(unfinished()))
    }

    async fn run(&self, job: Job) {
        // Wait in a separate task: a response that its client does not read is not polled, and would block the queue.
        let (turns, mut task) = (self.clone(), JoinSet::new());
        task.spawn(async move {
            let permit = Arc::clone(&turns.readers).acquire_owned().await;
            turns.pause().await;
            host::blocking(move || {
                let _permit = permit;
                job();
            });
        });
        task.join_next().await;
    }

    async fn pause(&self) {
        let mut last = self.last_begun.lock().await;
        if let Some(last) = last.filter(|last| last.elapsed() < PAUSE) {
            tokio::time::sleep_until(last + PAUSE).await;
        }
        *last = Some(Instant::now());
    }
}

/// Runs `work` on a blocking thread. The permit is held until it finishes, even if the client disconnects.
pub(crate) async fn read_holding<T: Send + 'static>(
    permit: impl Send + 'static,
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    let (job, result) = erased(move || {
        let _permit = permit;
        work()
    });
    host::blocking(job);
    result.await.unwrap_or_else(|_| Err(unfinished()))
}

type Job = Box<dyn FnOnce() + Send>;

/// Gives every read one type. Otherwise Tokio's task code is compiled once for each route.
fn erased<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> (Job, oneshot::Receiver<T>) {
    let (done, result) = oneshot::channel();
    (Box::new(move || drop(done.send(work()))), result)
}

fn unfinished() -> Failure {
    Failure::failed("the node failed to complete the read")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::pin::pin;
    use std::sync::atomic::{AtomicUsize, Ordering};

    #[tokio::test]
    async fn turns_begin_a_pause_apart() {
        let (turns, begun) = (ReadQueue::new(4), Instant::now());
        futures::future::try_join_all((0..=50).map(|_| turns.read(|| Ok(())))).await.unwrap();
        assert!(begun.elapsed() >= 50 * PAUSE);
    }

    #[tokio::test]
    async fn who_gives_up_reads_nothing_and_who_is_not_polled_holds_nobody_up() {
        let (turns, reads) = (ReadQueue::new(1), Arc::new(AtomicUsize::new(0)));
        let read = || {
            let reads = Arc::clone(&reads);
            turns.read(move || Ok(reads.fetch_add(1, Ordering::Relaxed)))
        };
        let busy = turns.readers.acquire().await.unwrap();
        let (mut gone, mut stalled) = (Box::pin(read()), pin!(read()));
        assert!(futures::poll!(&mut gone).is_pending() && futures::poll!(&mut stalled).is_pending());
        tokio::task::yield_now().await;
        drop((gone, busy));
        let before = tokio::time::timeout(Duration::from_secs(20), read()).await.unwrap().unwrap();
        assert_eq!(before, 1);
    }
}
