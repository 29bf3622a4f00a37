//! Answers a machine that copies recent history. The work for one answer is bounded by a page, or by the number of epochs.

use syndic_node_core::chain::epoch_proofs;
use syndic_storage::{ChainStore, StorageError};
use syndic_types::codec::{self, List};
use syndic_types::history::{NamedTerms, PAGE_BYTES, Page, PastBlock, Query, Start, response};
use syndic_types::message::{ANSWER_BLOCKS_MAX, ANSWER_BYTES_MAX, Response};
use syndic_types::numbers::{Epoch, Height, Timestamp};
use syndic_types::receipt::Receipt;

/// Answers an encoded query. One of a later release gets an empty answer.
pub(crate) fn answer(store: &ChainStore, query: &[u8]) -> Result<Response, StorageError> {
    Ok(match codec::decode::<Query>(query, query.len()).ok().filter(|_| store.has_indexes()) {
        None => Response::History(None),
        Some(Query::Start { from, through }) => response(start(store, from, through)?),
        Some(Query::Epochs(after)) => response(page(epochs(store, after)?)),
        Some(Query::Blocks { after, through }) => response(page(blocks(store, after, through)?)),
        Some(Query::Receipts(height, first)) => {
            response(page(fitting(store.receipts(height)?.unwrap_or_default(), first)))
        }
        Some(Query::Index { through, .. }) if through > store.head().height => Response::History(None),
        Some(Query::Index { after, through, from }) => response(Some(store.index_page((after, through), from)?)),
    })
}

fn page<T>(items: Vec<T>) -> Option<Page<T>> {
    Page::try_from(items).ok().filter(|items| !items.is_empty())
}

fn start(store: &ChainStore, from: Timestamp, through: Height) -> Result<Option<Start>, StorageError> {
    let helps = |floor: &Height| *floor < through && through <= store.head().height;
    let Some(height) = store.copy_floor(from)?.filter(helps) else { return Ok(None) };
    let Some(floor) = without_receipts(store, height)? else { return Ok(None) };
    let Some(terms) = store.epoch(floor.block.epoch)? else { return Ok(None) };
    let way = match &floor.attested {
        Some(attested) => epoch_proofs::since(store, Epoch::ZERO, attested, ANSWER_BYTES_MAX - PAGE_BYTES)?,
        None => None,
    };
    let steps = way.filter(|way| way.is_whole).and_then(|way| List::try_from(way.steps).ok()).unwrap_or_default();
    Ok(Some(Start { floor, terms, steps }))
}

fn epochs(store: &ChainStore, mut after: Epoch) -> Result<Vec<NamedTerms>, StorageError> {
    let (mut found, mut bytes) = (Vec::new(), 0);
    while bytes < PAGE_BYTES
        && after.checked_add(1).is_some()
        && let Some(terms) = store.epoch_after(after)?
    {
        after = terms.epoch();
        let naming = store.attested(terms.after)?;
        bytes += codec::encoded_length(&terms) + codec::encoded_length(&naming);
        found.push((terms, naming));
    }
    Ok(found)
}

fn blocks(store: &ChainStore, after: Height, through: Height) -> Result<Vec<PastBlock>, StorageError> {
    let (mut found, mut bytes, mut height) = (Vec::new(), 0, through);
    while height > after && bytes < PAGE_BYTES && found.len() < ANSWER_BLOCKS_MAX {
        let (Some(mut past), Some(receipts)) = (without_receipts(store, height)?, store.receipts(height)?) else {
            break;
        };
        past.receipt_count = u32::try_from(receipts.len()).unwrap_or(u32::MAX);
        past.receipts = page(fitting(receipts, 0)).unwrap_or_default();
        bytes += codec::encoded_length(&past);
        found.push(past);
        height = height.saturating_sub(1);
    }
    Ok(found)
}

fn without_receipts(store: &ChainStore, height: Height) -> Result<Option<PastBlock>, StorageError> {
    let (Some(block), Some(roots)) = (store.block(height)?, store.roots(height)?) else { return Ok(None) };
    let (finalization, attested) = (store.finalization(height)?, store.attested(height)?);
    Ok(Some(PastBlock { block, roots, finalization, attested, receipts: List::new(), receipt_count: 0 }))
}

/// A page of receipts from a position on.
fn fitting(receipts: Vec<Receipt>, first: u32) -> Vec<Receipt> {
    let mut bytes = 0;
    let fits = |receipt: &Receipt| {
        let has_room = bytes < PAGE_BYTES;
        bytes += codec::encoded_length(receipt);
        has_room
    };
    receipts.into_iter().skip(first as usize).take_while(fits).collect()
}
