//! Answers peers' requests for blocks, batches, snapshots and proofs from local storage.

pub(crate) mod history;

use std::sync::Arc;
use syndic_network::InboundRequest;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::host;
use syndic_storage::StorageError;
use syndic_types::batch::Batch;
use syndic_types::block::Block;
use syndic_types::codec::{Bytes, List};
use syndic_types::hash::Digest;
use syndic_types::history::PROBE;
use syndic_types::message::{ANSWER_BLOCKS_MAX, ANSWER_BYTES_MAX, ASKED_PARTS_MAX, Request, Response};
use syndic_types::proof::Statement;
use syndic_types::signature::PublicKey;
use syndic_types::snapshot::PART_BYTES_MAX;
use tokio::sync::{Semaphore, mpsc};

/// The most requests served at once, so that their reads do not starve the vote journal's writes.
const ANSWERS_MAX: usize = 4;
/// The same for snapshot parts. They have their own queue, because one may take seconds, and consensus needs the others.
const PART_ANSWERS_MAX: usize = 2;
/// The most requests for snapshot parts that wait: those of ten joining nodes.
const PART_REQUESTS_QUEUED_MAX: usize = 64;
/// The most bytes of batches in one response. The peer requests the remainder again.
const BATCHES_BYTES_MAX: usize = ANSWER_BYTES_MAX - 1024 * 1024;
/// The most bytes in a response with several snapshot parts, which bounds the loss if the connection drops.
const PARTS_BYTES_MAX: usize = 1024 * 1024;

/// Blocks that are not finalized yet, served to peers that missed a proposal.
pub type OpenBlocks = Arc<std::sync::Mutex<std::collections::BTreeMap<Digest, Block>>>;

/// Serves requests until the network shuts down.
pub async fn requests(shared: Arc<NodeContext>, open: OpenBlocks, mut incoming: mpsc::Receiver<InboundRequest>) {
    let (queue, mut queued) = mpsc::channel(PART_REQUESTS_QUEUED_MAX);
    let (shared, open) = (&shared, &open);
    let others = async move {
        let permits = Arc::new(Semaphore::new(ANSWERS_MAX));
        while let Some(inbound) = incoming.recv().await {
            if matches!(inbound.request, Request::SnapshotParts { .. }) && inbound.request != PROBE {
                // If the queue is full, the requester learns that there is no answer, and asks again.
                drop(queue.try_send(inbound));
            } else {
                spawn_answer(shared, open, &permits, inbound).await;
            }
        }
    };
    let parts = async move {
        let permits = Arc::new(Semaphore::new(PART_ANSWERS_MAX));
        while let Some(inbound) = queued.recv().await {
            spawn_answer(shared, open, &permits, inbound).await;
        }
    };
    tokio::select! {
        biased;
        () = others => {}
        () = parts => {}
    }
}

/// Waits for a permit, and answers in the background.
async fn spawn_answer(shared: &Arc<NodeContext>, open: &OpenBlocks, permits: &Arc<Semaphore>, inbound: InboundRequest) {
    let InboundRequest { token, from, request } = inbound;
    let Ok(permit) = Arc::clone(permits).acquire_owned().await else { return };
    let (shared, open) = (Arc::clone(shared), Arc::clone(open));
    host::blocking(move || {
        let _permit = permit;
        match answer(&shared, &open, from, request) {
            // If the response is lost, the requester tries another peer.
            Ok(response) => drop(shared.network.respond(token, &response)),
            Err(error) => tracing::warn!("failed to answer a peer's request: {error}"),
        }
    });
}

/// The first parts that fit into one response.
fn fitting_parts(
    available: impl Iterator<Item = Result<Vec<u8>, StorageError>>,
) -> Result<Vec<Bytes<PART_BYTES_MAX>>, StorageError> {
    let (mut parts, mut bytes) = (Vec::new(), 0);
    for part in available.take(ASKED_PARTS_MAX) {
        let part = part?;
        let length = part.len();
        bytes += length;
        if bytes > PARTS_BYTES_MAX && !parts.is_empty() {
            break;
        }
        let Ok(part) = Bytes::<PART_BYTES_MAX>::try_from(part) else { break };
        parts.push(part);
        // Consecutive parts have similar sizes, so the next would be encoded only to be discarded.
        if bytes + length > PARTS_BYTES_MAX {
            break;
        }
    }
    Ok(parts)
}

fn answer(
    shared: &NodeContext,
    open: &OpenBlocks,
    from: PublicKey,
    request: Request,
) -> Result<Response, StorageError> {
    if request == PROBE {
        return Ok(Response::History(None));
    }
    match request {
        Request::History(query) => history::answer(&shared.store, query.as_deref().unwrap_or_default()),
        Request::FinalBlocks { after } => {
            let (blocks, finality) = shared.store.final_blocks_after(after, ANSWER_BLOCKS_MAX)?;
            if !blocks.is_empty() {
                shared.snapshots.note_replay(from, after);
            }
            Ok(Response::FinalBlocks { blocks: List::try_from(blocks).unwrap_or_default(), finality })
        }
        Request::Block(digest) => {
            let kept = open.lock().ok().and_then(|open| open.get(&digest).cloned());
            let block = match kept {
                Some(block) => Some(block),
                None => shared.store.block_by_digest(&digest)?,
            };
            Ok(Response::Block(block))
        }
        Request::Batches(digests) => {
            let mut batches: Vec<Batch> = Vec::new();
            let mut bytes = 0;
            for digest in &digests {
                if let Some(stored) = shared.batches.get(digest)? {
                    bytes += stored.bytes;
                    if bytes > BATCHES_BYTES_MAX {
                        break;
                    }
                    batches.push(stored.batch.clone());
                }
            }
            Ok(Response::Batches(List::try_from(batches).unwrap_or_default()))
        }
        Request::Snapshot => Ok(Response::Snapshot(shared.snapshots.newest(&shared.store)?.map(Box::new))),
        Request::SnapshotParts { height, first, count } => {
            let numbers = first..first.saturating_add(count);
            let parts = fitting_parts(numbers.map_while(|number| shared.snapshots.part(height, number).transpose()))?;
            if !parts.is_empty() {
                shared.snapshots.note_download(from, height);
            }
            Ok(Response::SnapshotParts(List::try_from(parts).unwrap_or_default()))
        }
        Request::Attested { from } => Ok(Response::Attested(shared.store.attested_from(from)?)),
        Request::Receipt { height, position } => {
            let Some(receipt) = shared.store.receipt(height, position)? else { return Ok(Response::Statement(None)) };
            let path = shared.store.receipt_path(height, position)?;
            let proven = path.map(|path| Statement::Receipt { transaction: receipt.transaction, receipt, path });
            Ok(Response::Statement(proven.map(Box::new)))
        }
        Request::State { key, .. } if !key.is_in_tree() => Ok(Response::Statement(None)),
        Request::State { height, key } => {
            let (head, proof) = shared.store.prove(&key)?;
            Ok(Response::Statement((head.height == height).then(|| Box::new(Statement::State(proof)))))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_equal_size_are_encoded_only_if_they_are_sent() {
        for (length, expected) in [(PARTS_BYTES_MAX + 1, 1), (PARTS_BYTES_MAX / 3, 3), (1, ASKED_PARTS_MAX)] {
            let mut encoded = 0;
            let available = std::iter::repeat_with(|| {
                encoded += 1;
                Ok(vec![0; length])
            });
            let sent = fitting_parts(available).unwrap().len();
            assert_eq!((sent, encoded), (expected, expected));
        }
    }
}
