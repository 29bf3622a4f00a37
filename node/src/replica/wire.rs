//! The messages of the protocols `follow/1` and `forward/1`, each encoded as a tuple of its fields.

use syndic_ledger::SkipReason;
use syndic_network::FORWARD_BYTES_MAX;
use syndic_node_core::mempool::forwarding::{Answer, Encoded};
use syndic_types::batch::Batch;
use syndic_types::block::Block;
use syndic_types::certificate::{AttestationCertificate, Finality};
use syndic_types::codec::{self, Bytes, List};
use syndic_types::message::{ANSWER_BLOCKS_MAX, ANSWER_BYTES_MAX, NodeStatus};
use syndic_types::numbers::{Epoch, Height};
use syndic_types::receipt::Refusal;
use syndic_types::transaction::{TRANSACTION_BYTES_MAX, TransactionId};

/// The most batches in one update.
pub(super) const BATCHES_MAX: usize = 1024;
/// The most attestation certificates in one update.
pub(super) const CERTIFICATES_MAX: usize = 16;
/// The most transactions in one request.
const TRANSACTIONS_MAX: usize = 1000;
/// An upper bound of the length prefix of a list or a transaction, in bytes.
const PREFIX_BYTES: usize = 9;

/// A replica's position, and its request for what follows.
#[derive(Debug, Clone, Copy)]
pub(super) struct Poll {
    /// The epoch whose certificates the replica can verify.
    pub(super) epoch: Epoch,
    /// Its last finalized block.
    pub(super) after: Height,
    /// Its newest attested height.
    pub(super) attested: Height,
    /// False while it cannot take more blocks, and asks only for the upstream's status.
    pub(super) wants_blocks: bool,
    /// Whether the upstream holds the request until it has something new.
    pub(super) waits: bool,
}

impl Poll {
    pub(super) fn encode(self) -> Vec<u8> {
        codec::encode(&(self.epoch, self.after, self.attested, self.wants_blocks, self.waits))
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let (epoch, after, attested, wants_blocks, waits) = codec::decode(bytes, bytes.len()).ok()?;
        Some(Self { epoch, after, attested, wants_blocks, waits })
    }
}

/// What follows a replica's position, all of the replica's epoch.
#[derive(Debug, Default)]
pub(super) struct News {
    pub(super) blocks: List<Block, ANSWER_BLOCKS_MAX>,
    /// Of the last block.
    pub(super) finality: Option<Finality>,
    /// The blocks' first batches. The replica fetches the rest.
    pub(super) batches: List<Batch, BATCHES_MAX>,
    /// Ascending by height.
    pub(super) attested: List<AttestationCertificate, CERTIFICATES_MAX>,
}

impl News {
    pub(super) fn is_empty(&self) -> bool {
        self.blocks.is_empty() && self.attested.is_empty()
    }
}

/// The reply to a [`Poll`].
#[derive(Debug)]
pub(super) struct Update {
    /// The height is the newest that the upstream knows to be final, whether or not it has that block.
    pub(super) status: NodeStatus,
    /// Whether the upstream is synced and reports no problem.
    pub(super) is_healthy: bool,
    pub(super) news: News,
}

impl Update {
    pub(super) fn encode(self) -> Vec<u8> {
        let News { blocks, finality, batches, attested } = self.news;
        codec::encode(&(self.status, self.is_healthy, blocks, finality, batches, attested))
    }

    pub(super) fn decode(bytes: &[u8]) -> Option<Self> {
        let (status, is_healthy, blocks, finality, batches, attested) = codec::decode(bytes, ANSWER_BYTES_MAX).ok()?;
        Some(Self { status, is_healthy, news: News { blocks, finality, batches, attested } })
    }
}

/// Encoded transactions.
pub(super) type Transactions = List<Bytes<TRANSACTION_BYTES_MAX>, TRANSACTIONS_MAX>;

/// How many of the first of these transactions fit into one request; at least one.
pub(super) fn fitting<'a>(transactions: impl Iterator<Item = &'a Encoded>) -> usize {
    let mut bytes = PREFIX_BYTES;
    let fits = |transaction: &&Encoded| {
        bytes += transaction.bytes.len() + PREFIX_BYTES;
        bytes <= FORWARD_BYTES_MAX
    };
    transactions.take(TRANSACTIONS_MAX).take_while(fits).count().max(1)
}

/// `None` if a transaction is too large, or if there are too many.
pub(super) fn encode_transactions<'a>(transactions: impl Iterator<Item = &'a Encoded>) -> Option<Vec<u8>> {
    let each: Option<Vec<_>> = transactions.map(|each| Bytes::try_from(each.bytes.to_vec()).ok()).collect();
    Some(codec::encode(&Transactions::try_from(each?).ok()?))
}

pub(super) fn decode_transactions(bytes: &[u8]) -> Option<Transactions> {
    codec::decode(bytes, FORWARD_BYTES_MAX).ok()
}

/// An answer's code, with the detail that two of the codes have.
type Coded = (u8, Option<Refusal>, Option<TransactionId>);

/// The answers without a detail, by their codes.
const PLAIN: [Answer; 12] = [
    Answer::Accepted,
    Answer::Unavailable,
    Answer::QueueFull,
    Answer::Backlog,
    Answer::Inactive,
    Answer::NoAuthor,
    Answer::Skipped(SkipReason::WrongChain),
    Answer::Skipped(SkipReason::Expired),
    Answer::Skipped(SkipReason::TooFarAhead),
    Answer::Skipped(SkipReason::Duplicate),
    Answer::Skipped(SkipReason::IdTableFull),
    Answer::Skipped(SkipReason::BlockFull),
];
const UNAVAILABLE: u8 = 1;
const DETAILED: u8 = u8::MAX;

pub(super) fn encode_answers(answers: impl Iterator<Item = Answer>) -> Vec<u8> {
    let coded = |answer: Answer| -> Coded {
        match answer {
            Answer::Refused(refusal) => (DETAILED, Some(*refusal), None),
            Answer::ReferenceReused(first) => (DETAILED, None, Some(first)),
            plain => {
                let code = PLAIN.iter().position(|known| *known == plain).and_then(|code| u8::try_from(code).ok());
                (code.unwrap_or(UNAVAILABLE), None, None)
            }
        }
    };
    let answers: Vec<Coded> = answers.map(coded).collect();
    codec::encode(&List::<Coded, TRANSACTIONS_MAX>::try_from(answers).unwrap_or_default())
}

pub(super) fn decode_answers(bytes: &[u8]) -> Option<Vec<Answer>> {
    let answers: List<Coded, TRANSACTIONS_MAX> = codec::decode(bytes, ANSWER_BYTES_MAX).ok()?;
    let answer = |coded: Coded| match coded {
        (DETAILED, Some(refusal), None) => Some(Answer::Refused(Box::new(refusal))),
        (DETAILED, None, Some(first)) => Some(Answer::ReferenceReused(first)),
        (code, None, None) => PLAIN.get(usize::from(code)).cloned(),
        _ => None,
    };
    answers.into_vec().into_iter().map(answer).collect()
}

/// Decodes a message and encodes it again; `None` if it is invalid, or if no message has this name.
pub(crate) fn reencode(name: &str, bytes: &[u8]) -> Option<Vec<u8>> {
    match name {
        "poll" => Poll::decode(bytes).map(Poll::encode),
        "update" => Update::decode(bytes).map(Update::encode),
        "transactions" => decode_transactions(bytes).map(|all| codec::encode(&all)),
        "answers" => decode_answers(bytes).map(|all| encode_answers(all.into_iter())),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::hash::Digest;
    use syndic_types::numbers::Timestamp;

    #[test]
    fn answers_survive_the_wire_and_unknown_codes_do_not() {
        let mut answers = PLAIN.to_vec();
        answers.push(Answer::ReferenceReused(TransactionId(Digest::ZERO)));
        assert_eq!(decode_answers(&encode_answers(answers.iter().cloned())), Some(answers));
        let unknown = List::<Coded, 1>::try_from(vec![(200, None, None)]).unwrap();
        assert_eq!(decode_answers(&codec::encode(&unknown)), None);
    }

    #[test]
    fn a_full_request_is_within_what_the_upstream_reads() {
        for size in [1, 519, 520, TRANSACTION_BYTES_MAX] {
            let bytes = vec![7u8; size].into();
            let many = vec![Encoded { id: TransactionId(Digest::ZERO), valid_until: Timestamp::MAX, bytes }; 2000];
            let count = fitting(many.iter());
            let request = encode_transactions(many.iter().take(count)).unwrap();
            assert_eq!(decode_transactions(&request).map(|all| all.len()), Some(count), "{size} bytes each");
            assert!(count >= 7);
        }
    }
}
