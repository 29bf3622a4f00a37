//! Pipelined execution: while one block is hashed and written, a second thread executes the next finalized one.

use super::{ExecuteError, Executor, ForChain, execute_on};
use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::mpsc::Receiver;
use syndic_ledger::Effects;
use syndic_storage::{Commit, PendingState};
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
    pub(super) fn next_block(&mut self, queue: &Receiver<ForChain>) -> Option<&Block> {
        self.seen.extend(queue.try_iter().take(LOOK_AHEAD_MAX - self.seen.len()));
        self.seen.iter().find_map(|input| if let ForChain::Block(next) = input { Some(&next.block) } else { None })
    }
}

impl Executor {
    /// Commits a block. If its child is finalized, is of the same epoch and has its batches in the cache, executes that
    /// meanwhile. An error there is ignored: it recurs, and is reported, in the child's turn.
    pub(super) fn commit_and_execute_next(
        &mut self,
        commit: &Commit<'_>,
        executed: &(Effects, u64),
        next: Option<&Block>,
    ) -> Result<(), ExecuteError> {
        let follows = |next: &&Block| next.epoch == commit.block.epoch && next.parent == commit.block.digest();
        let next = next.filter(|_| commit.effects.changes.len() >= CHANGES_MIN).filter(follows);
        let batches: Option<Vec<_>> =
            next.and_then(|next| next.batches.iter().map(|digest| self.cache.get(digest)).collect());
        let Some((next, batches)) = next.zip(batches) else { return self.commit(commit) };
        let protocol = self.epochs.of(&self.store, next.epoch)?.terms.parameters.protocol;
        let (store, board) = (Arc::clone(&self.store), Arc::clone(&self.board));
        let execute = || execute_on(&PendingState::new(&store, executed), next, protocol, &batches, &board);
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
