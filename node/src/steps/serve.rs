//! Answers peers' requests for blocks, batches, snapshots and proofs from local storage.

pub(crate) mod history;

use std::sync::Arc;
use syndic_network::InboundRequest;
use syndic_node_core::context::NodeContext;
use syndic_storage::StorageError;
use syndic_types::batch::Batch;
use syndic_types::block::Block;
use syndic_types::codec::{Bytes, List};
use syndic_types::hash::Digest;
use syndic_types::history::PROBE;
use syndic_types::message::{ANSWER_BLOCKS_MAX, ANSWER_BYTES_MAX, ASKED_PARTS_MAX, Request, Response};
use syndic_types::proof::Statement;
use syndic_types::snapshot::PART_BYTES_MAX;
use tokio::sync::{Semaphore, mpsc};

/// The most requests served at once, so that their reads do not starve the vote journal's writes.
const ANSWERS_MAX: usize = 4;
/// The most bytes of batches in one response. The peer requests the remainder again.
const BATCHES_BYTES_MAX: usize = ANSWER_BYTES_MAX - 1024 * 1024;
/// The most bytes in a response with several snapshot parts, which bounds the loss if the connection drops.
const PARTS_BYTES_MAX: usize = 1024 * 1024;

/// Blocks that are not finalized yet, served to peers that missed a proposal.
pub type OpenBlocks = Arc<std::sync::Mutex<std::collections::BTreeMap<Digest, Block>>>;

/// Serves requests until the network shuts down.
pub async fn requests(shared: Arc<NodeContext>, open: OpenBlocks, mut incoming: mpsc::Receiver<InboundRequest>) {
    let permits = Arc::new(Semaphore::new(ANSWERS_MAX));
    while let Some(InboundRequest { token, request, .. }) = incoming.recv().await {
        let Ok(permit) = permits.clone().acquire_owned().await else { return };
        let (shared, open) = (shared.clone(), open.clone());
        tokio::task::spawn_blocking(move || {
            let _permit = permit;
            match answer(&shared, &open, request) {
                // If the response is lost, the requester tries another peer.
                Ok(response) => drop(shared.network.respond(token, &response)),
                Err(error) => tracing::warn!("failed to answer a peer's request: {error}"),
            }
        });
    }
}

fn answer(shared: &NodeContext, open: &OpenBlocks, request: Request) -> Result<Response, StorageError> {
    if request == PROBE {
        return Ok(Response::History(None));
    }
    match request {
        Request::History(query) => history::answer(&shared.store, query.as_deref().unwrap_or_default()),
        Request::FinalBlocks { after } => {
            let (blocks, finality) = shared.store.final_blocks_after(after, ANSWER_BLOCKS_MAX)?;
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
            let mut parts: Vec<Bytes<PART_BYTES_MAX>> = Vec::new();
            let mut bytes = 0;
            for number in (first..first.saturating_add(count)).take(ASKED_PARTS_MAX) {
                let Some(part) = shared.snapshots.part(height, number)? else { break };
                bytes += part.len();
                if bytes > PARTS_BYTES_MAX && !parts.is_empty() {
                    break;
                }
                let Ok(part) = Bytes::try_from(part) else { break };
                parts.push(part);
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
