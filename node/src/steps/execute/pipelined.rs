//! Pipelined execution: while one block is hashed and written, a second thread executes its child.

use super::{ExecuteError, Executor, ForChain, execute_on, speculative};
use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::mpsc::Receiver;
use syndic_ledger::Effects;
use syndic_storage::{Commit, PendingState};
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;

/// A commit of fewer changes is over before a thread would have started.
const CHANGES_MIN: usize = 64;
/// The most inputs that are searched for the next block.
const LOOK_AHEAD_MAX: usize = 16;

/// The inputs that the executor has taken from its queue and not handled yet.
#[derive(Default)]
pub(crate) struct Inputs {
    pub(super) seen: VecDeque<ForChain>,
    /// When the missing batches of the first one were last requested.
    pub(super) asked: Option<tokio::time::Instant>,
}

impl Inputs {
    /// Takes more inputs from the queue, so that the next block can be found among them.
    pub(super) fn look_ahead(&mut self, queue: &Receiver<ForChain>) -> &Self {
        self.seen.extend(queue.try_iter().take(LOOK_AHEAD_MAX - self.seen.len()));
        self
    }
}

impl Executor {
    /// The child of a block in its epoch, with its batches if the cache has them: the finalized one, or else the newest that this
    /// node has voted for.
    fn child_of(&self, parent: &Block, inputs: &Inputs) -> Option<(Block, Vec<Arc<CheckedBatch>>)> {
        let (mut finalized, mut voted) = (None, Vec::from_iter(self.ahead.voted.as_deref()));
        for input in &inputs.seen {
            match input {
                ForChain::Block(next) => finalized = finalized.or(Some(&next.block)),
                ForChain::Voted(block) => voted.push(block),
                ForChain::Attested(_) => {}
            }
        }
        let digest = parent.digest();
        // The height test excludes closing blocks, which are never executed.
        let follows = |next: &&Block| {
            next.epoch == parent.epoch && next.parent == digest && Some(next.height) == parent.height.next()
        };
        let child = if finalized.is_some() { finalized.filter(follows) } else { voted.into_iter().rfind(follows) }?;
        let batches: Vec<_> = child.batches.iter().map(|digest| self.cache.get(digest)).collect::<Option<_>>()?;
        (finalized.is_some() || speculative::pays(&batches)).then(|| (child.clone(), batches))
    }

    /// Commits a block, and executes its child meanwhile. An error there is ignored: it recurs, and is reported, in the child's turn.
    pub(super) fn commit_and_execute_next(
        &mut self,
        commit: &Commit<'_>,
        executed: &(Effects, u64),
        inputs: &Inputs,
    ) -> Result<(), ExecuteError> {
        let is_large = commit.effects.changes.len() >= CHANGES_MIN;
        let Some((next, batches)) = is_large.then(|| self.child_of(commit.block, inputs)).flatten() else {
            return self.commit(commit);
        };
        let protocol = self.epochs.of(&self.store, next.epoch)?.terms.parameters.protocol;
        let (store, board) = (Arc::clone(&self.store), Arc::clone(&self.board));
        let execute = || execute_on(&PendingState::new(&store, executed), &next, protocol, &batches, &board);
        std::thread::scope(|scope| {
            let thread = std::thread::Builder::new().name("execute-next".to_owned()).spawn_scoped(scope, execute);
            let committed = self.commit(commit);
            if let Ok(Ok(Ok(Ok(executed)))) = thread.map(|thread| thread.join()) {
                self.ahead.effects = Some((next.digest(), executed));
            }
            committed
        })
    }
}
