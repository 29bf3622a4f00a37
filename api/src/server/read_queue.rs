//! Read queue: reads that cost a node much more than it costs to ask for them wait for each other, first come, first served, and so
//! hold up no payment. Hundreds of event streams would otherwise all wake with each block.

use super::error::Failure;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, Semaphore};
use tokio::task::JoinSet;
use tokio::time::Instant;

/// From the beginning of one turn to that of the next, at least. Timers make it up to twice as long.
const PAUSE: Duration = Duration::from_millis(1);

/// The turns of one kind of reads. Cheap to clone.
#[derive(Clone)]
pub(crate) struct ReadQueue {
    readers: Arc<Semaphore>,
    last_begun: Arc<Mutex<Option<Instant>>>,
}

impl ReadQueue {
    /// So many read at a time.
    pub(crate) fn new(readers: usize) -> Self {
        Self { readers: Arc::new(Semaphore::new(readers)), last_begun: Arc::default() }
    }

    /// Reads when it is its turn, where that blocks nobody who waits on sockets. Who gives up before has used no turn.
    pub(crate) async fn read<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        // A task waits for the turn: an answer that its client does not take is not polled, and would keep all behind it waiting.
        let (turns, mut task) = (self.clone(), JoinSet::new());
        task.spawn(async move {
            let permit = Arc::clone(&turns.readers).acquire_owned().await;
            turns.pause().await;
            read_holding(permit, work).await
        });
        task.join_next().await.and_then(Result::ok).unwrap_or_else(|| Err(unfinished()))
    }

    async fn pause(&self) {
        let mut last = self.last_begun.lock().await;
        if let Some(last) = last.filter(|last| last.elapsed() < PAUSE) {
            tokio::time::sleep_until(last + PAUSE).await;
        }
        *last = Some(Instant::now());
    }
}

/// Reads on a thread that may block. The permit is held until the read ends, also where the asker is gone.
pub(crate) async fn read_holding<T: Send + 'static>(
    permit: impl Send + 'static,
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    let read = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        work()
    });
    read.await.unwrap_or_else(|_| Err(unfinished()))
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
