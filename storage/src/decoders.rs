//! Every reader of what this crate stores, in one shape, for tests that feed them damage: what a reader accepts it
//! gives back as it would be stored; a refusal is none.

use crate::batches::store::EncodedLookedThrough;
use crate::chain::store::EncodedHead;
use crate::engine::metadata::Metadata;
use crate::engine::table::Table;
use crate::engine::wal_check::{LogEnd, check_log};
use crate::snapshot::export::{EncodedOrigin, Manifest};
use crate::tables;
use crate::tables::attestations::Attestations;
use crate::tables::batch_bodies::BatchBodies;
use crate::tables::batch_index::BatchIndex;
use crate::tables::batch_times::BatchTimes;
use crate::tables::block_heights::BlockHeights;
use crate::tables::blocks::Blocks;
use crate::tables::epochs::Epochs;
use crate::tables::executed_ids::ExecutedIds;
use crate::tables::finalizations::Finalizations;
use crate::tables::histories::Histories;
use crate::tables::journal_groups::JournalGroups;
use crate::tables::receipts::Receipts;
use crate::tables::roots::Roots;
use crate::tables::runs::Runs;
use crate::tables::state::State;
use crate::tables::transactions::Transactions;
use crate::vote_journal::followed::EncodedFollowed;
use crate::vote_journal::{EncodedFloor, mark, record};
use syndic_types::codec;
use syndic_types::genesis::ChainId;

pub use crate::engine::wal_check::with_right_sums;

/// Reads bytes, and gives what they say as it would be stored.
pub type Reader = fn(&[u8]) -> Option<Vec<u8>>;

/// The readers by name.
pub const READERS: &[(&str, Reader)] = &[
    ("attestations_key", key::<Attestations>),
    ("attestations_value", value::<Attestations>),
    ("batch_bodies_key", key::<BatchBodies>),
    ("batch_bodies_value", value::<BatchBodies>),
    ("batch_index_key", key::<BatchIndex>),
    ("batch_index_value", value::<BatchIndex>),
    ("batch_times_key", key::<BatchTimes>),
    ("batch_times_value", value::<BatchTimes>),
    ("block_heights_key", key::<BlockHeights>),
    ("block_heights_value", value::<BlockHeights>),
    ("blocks_key", key::<Blocks>),
    ("blocks_value", value::<Blocks>),
    ("epochs_key", key::<Epochs>),
    ("epochs_value", value::<Epochs>),
    ("executed_ids_key", key::<ExecutedIds>),
    ("executed_ids_value", value::<ExecutedIds>),
    ("finalizations_key", key::<Finalizations>),
    ("finalizations_value", value::<Finalizations>),
    ("histories_key", key::<Histories>),
    ("histories_value", value::<Histories>),
    ("journal_groups_key", key::<JournalGroups>),
    ("journal_groups_value", value::<JournalGroups>),
    ("metadata_key", key::<Metadata>),
    ("metadata_value", value::<Metadata>),
    ("receipts_key", key::<Receipts>),
    ("receipts_value", receipts),
    ("roots_key", key::<Roots>),
    ("roots_value", value::<Roots>),
    ("runs_key", key::<Runs>),
    ("runs_value", value::<Runs>),
    ("state_key", key::<State>),
    ("state_value", value::<State>),
    ("transactions_key", key::<Transactions>),
    ("transactions_value", value::<Transactions>),
    ("note_of_the_chain", note::<ChainId>),
    ("note_of_the_head", note::<EncodedHead>),
    ("note_of_the_beginning", note::<EncodedOrigin>),
    ("note_of_the_floor", note::<EncodedFloor>),
    ("note_of_the_followed_recovery", note::<EncodedFollowed>),
    ("note_of_abandoned_batches", note::<EncodedLookedThrough>),
    ("snapshot_manifest", note::<Manifest>),
    ("vote_journal_group", journal_group),
    ("vote_journal_mark", journal_mark),
    ("write_ahead_log", write_ahead_log),
];

fn key<T: Table>(bytes: &[u8]) -> Option<Vec<u8>> {
    T::decode_key(bytes).map(|key| T::encode_key(&key))
}

fn value<T: Table>(bytes: &[u8]) -> Option<Vec<u8>> {
    T::decode_value(bytes).ok().map(|value| T::encode_value(&value))
}

fn note<T: codec::Decode<()> + codec::Encode>(bytes: &[u8]) -> Option<Vec<u8>> {
    tables::decode::<T>(bytes).ok().map(|value| codec::encode(&value))
}

/// The receipts inside are read too; each may be damaged for itself.
fn receipts(bytes: &[u8]) -> Option<Vec<u8>> {
    let block = Receipts::decode_value(bytes).ok()?;
    let whole = block.all().is_ok();
    let count = u32::try_from(block.leaves().len()).ok()?;
    assert!(block.receipt(count).is_none() && (!whole || (0..count).all(|place| block.receipt(place).is_some())));
    Some(Receipts::encode_value(&block))
}

fn journal_group(bytes: &[u8]) -> Option<Vec<u8>> {
    record::decode_group(bytes).ok().map(|records| record::encode_group(records.iter()))
}

fn journal_mark(bytes: &[u8]) -> Option<Vec<u8>> {
    let (key, confirmed) = mark::parse(std::str::from_utf8(bytes).ok()?)?;
    Some(mark::content(&key, confirmed).into_bytes())
}

/// A log is only judged: as it is, and with right checksums, without which a changed one ends at its first record.
/// One in which a whole write is found is accepted.
fn write_ahead_log(bytes: &[u8]) -> Option<Vec<u8>> {
    let judge = |log: &[u8]| {
        let content = check_log(log).ok()?;
        if let LogEnd::Torn { at } | LogEnd::Damaged { at } = content.end {
            assert!(at < log.len() as u64, "a log of {} bytes is bad from byte {at} on", log.len());
        }
        assert_eq!(content.first.is_some(), content.next.is_some(), "a log has writes from or up to a number only");
        content.first
    };
    judge(bytes);
    judge(&with_right_sums(bytes)).map(|_| bytes.to_vec())
}
