//! What the journal keeps, and its form on the disk: a tag, a length, and the value in the one codec.

use crate::tables;
use std::cmp::Ordering;
use syndic_consensus::agreement::{Promise, StopReason};
use syndic_types::block::{Block, Proposal};
use syndic_types::certificate::Certificate;
use syndic_types::codec::{self, Decode, Encode};
use syndic_types::numbers::{Epoch, Height, View};
use syndic_types::validator_set::ValidatorSet;
use syndic_types::verified::Verified;
use syndic_types::vote::{AttestationVote, Start, StartRecord, Vote};

/// What is kept in the journal.
#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::large_enum_variant, reason = "a few exist at a time, and most are promises")]
pub enum JournalRecord {
    /// Something that this validator signed and is about to send.
    Promise(Promise),
    /// A block that was voted for, or proposed.
    Block(Block),
    /// A certificate by which a view was left.
    Certificate(Verified<Certificate>),
    /// The newest start of another validator.
    Start(Verified<Start>),
    /// This validator signs nothing more, for good.
    Stopped(StopReason),
}

/// A record as it lies on the disk: its signatures were checked before it was written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum StoredRecord {
    Proposal(Proposal),
    Vote(Vote),
    Attestation(AttestationVote),
    OwnStart(Start),
    StartRecord(StartRecord),
    Block(Block),
    Certificate(Certificate),
    Start(Start),
    Stopped(StopReason),
}

impl From<&JournalRecord> for StoredRecord {
    fn from(record: &JournalRecord) -> Self {
        match record {
            JournalRecord::Promise(Promise::Proposal(proposal)) => Self::Proposal((**proposal).clone()),
            JournalRecord::Promise(Promise::Vote(vote)) => Self::Vote(**vote),
            JournalRecord::Promise(Promise::Attestation(vote)) => Self::Attestation(**vote),
            JournalRecord::Promise(Promise::Start(start)) => Self::OwnStart(**start),
            JournalRecord::Promise(Promise::StartRecord(record)) => Self::StartRecord(**record),
            JournalRecord::Block(block) => Self::Block(block.clone()),
            JournalRecord::Certificate(certificate) => Self::Certificate((**certificate).clone()),
            JournalRecord::Start(start) => Self::Start(**start),
            JournalRecord::Stopped(reason) => Self::Stopped(reason.clone()),
        }
    }
}

impl StoredRecord {
    /// Whether it outlives the views in which it was written: what is about starts, and a stop.
    pub(crate) const fn is_lasting(&self) -> bool {
        matches!(self, Self::OwnStart(_) | Self::StartRecord(_) | Self::Start(_) | Self::Stopped(_))
    }

    /// Whether it is about a start in an epoch before this one: nobody asks for that any more.
    pub(crate) fn is_of_epoch_before(&self, present: Epoch) -> bool {
        match self {
            Self::OwnStart(start) | Self::Start(start) => start.epoch < present,
            Self::StartRecord(record) => record.epoch < present,
            Self::Proposal(_)
            | Self::Vote(_)
            | Self::Attestation(_)
            | Self::Block(_)
            | Self::Certificate(_)
            | Self::Stopped(_) => false,
        }
    }

    /// Whether a later lasting record makes this one superfluous.
    pub(crate) fn is_replaced_by(&self, later: &Self) -> bool {
        match (self, later) {
            (Self::OwnStart(old), Self::OwnStart(new)) | (Self::Start(old), Self::Start(new)) => {
                (old.epoch, old.validator) == (new.epoch, new.validator) && old.counter <= new.counter
            }
            (Self::StartRecord(old), Self::StartRecord(new)) => {
                (old.epoch, old.starter) == (new.epoch, new.starter) && old.counter <= new.counter
            }
            (Self::Stopped(old), Self::Stopped(new)) => old == new,
            (_, _) => false,
        }
    }

    fn tag_and_bytes(&self) -> (u8, Vec<u8>) {
        match self {
            Self::Proposal(value) => (0, codec::encode(value)),
            Self::Vote(value) => (1, codec::encode(value)),
            Self::Attestation(value) => (2, codec::encode(value)),
            Self::OwnStart(value) => (3, codec::encode(value)),
            Self::StartRecord(value) => (4, codec::encode(value)),
            Self::Block(value) => (5, codec::encode(value)),
            Self::Certificate(value) => (6, codec::encode(value)),
            Self::Start(value) => (7, codec::encode(value)),
            Self::Stopped(reason) => (8, codec::encode(&encode_stop(reason))),
        }
    }

    fn decode(tag: u8, bytes: &[u8]) -> Result<Self, String> {
        fn value<T: Decode<()> + Encode>(
            bytes: &[u8],
            make: impl FnOnce(T) -> StoredRecord,
        ) -> Result<StoredRecord, String> {
            tables::decode(bytes).map(make)
        }
        match tag {
            0 => value(bytes, Self::Proposal),
            1 => value(bytes, Self::Vote),
            2 => value(bytes, Self::Attestation),
            3 => value(bytes, Self::OwnStart),
            4 => value(bytes, Self::StartRecord),
            5 => value(bytes, Self::Block),
            6 => value(bytes, Self::Certificate),
            7 => value(bytes, Self::Start),
            8 => {
                let stop: EncodedStop = tables::decode(bytes)?;
                decode_stop(stop).map(Self::Stopped).ok_or_else(|| format!("unknown stop reason {}", stop.0))
            }
            other => Err(format!("unknown record type {other}")),
        }
    }
}

/// A kind, and the numbers that it needs; one that it doesn't is zero.
type EncodedStop = (u8, u64, u64);

const fn encode_stop(reason: &StopReason) -> EncodedStop {
    match reason {
        StopReason::NewerStart { own, newer } => (0, *own, *newer),
        StopReason::ForeignVote { view } => (1, view.get(), 0),
        StopReason::ForeignAttestation { height } => (2, height.get(), 0),
        StopReason::ConflictingFinalization { height } => (3, height.get(), 0),
    }
}

const fn decode_stop(stop: EncodedStop) -> Option<StopReason> {
    Some(match stop {
        (0, own, newer) => StopReason::NewerStart { own, newer },
        (1, view, 0) => StopReason::ForeignVote { view: View::new(view) },
        (2, height, 0) => StopReason::ForeignAttestation { height: Height::new(height) },
        (3, height, 0) => StopReason::ConflictingFinalization { height: Height::new(height) },
        _ => return None,
    })
}

pub(crate) fn encode_group<'a>(records: impl Iterator<Item = &'a StoredRecord>) -> Vec<u8> {
    let mut group = Vec::new();
    for record in records {
        let (tag, bytes) = record.tag_and_bytes();
        // Every value is far below 4 GiB: the codec's own limit is 16 MiB.
        let length = u32::try_from(bytes.len()).unwrap_or(u32::MAX);
        group.push(tag);
        group.extend_from_slice(&length.to_be_bytes());
        group.extend_from_slice(&bytes);
    }
    group
}

pub(crate) fn decode_group(mut group: &[u8]) -> Result<Vec<StoredRecord>, String> {
    let mut records = Vec::new();
    while let Some((tag, rest)) = group.split_first() {
        let split = || {
            let (length, rest) = rest.split_first_chunk::<4>()?;
            rest.split_at_checked(usize::try_from(u32::from_be_bytes(*length)).ok()?)
        };
        let (bytes, rest) = split().ok_or("a record is truncated")?;
        records.push(StoredRecord::decode(*tag, bytes)?);
        group = rest;
    }
    Ok(records)
}

/// What an agreement starts from, with the mark of the checks that were made.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RecoveredPromises {
    /// Own promises, in the order in which they were made.
    pub promises: Vec<Promise>,
    /// The certificates by which views were left.
    pub certificates: Vec<Verified<Certificate>>,
    /// The blocks that were kept.
    pub blocks: Vec<Block>,
    /// The newest start of each other validator.
    pub starts: Vec<Verified<Start>>,
    /// Below this view of the epoch the journal no longer has what was signed.
    pub forgotten_below: View,
    /// Why the vote key was stopped for good, if it was: the first reason.
    pub stopped: Option<StopReason>,
}

impl RecoveredPromises {
    /// Nothing yet, of a journal that was pruned up to a place.
    pub(crate) fn pruned(place: (Epoch, View), set: &ValidatorSet) -> Self {
        let forgotten_below = match set.epoch().cmp(&place.0) {
            Ordering::Less => View::MAX,
            Ordering::Equal => place.1,
            Ordering::Greater => View::ZERO,
        };
        Self { forgotten_below, ..Self::default() }
    }

    /// Takes in a record if it is of the set's epoch.
    pub(crate) fn take(&mut self, record: StoredRecord, set: &ValidatorSet) -> Result<(), String> {
        let text = |error: &dyn std::fmt::Display| format!("a previously verified signature is now invalid: {error}");
        let epoch = set.epoch();
        match record {
            StoredRecord::Proposal(value) if value.block.epoch == epoch => {
                self.promises.push(Promise::Proposal(value.verify(set).map_err(|error| text(&error))?));
            }
            StoredRecord::Vote(value) if value.epoch == epoch => {
                self.promises.push(Promise::Vote(value.verify(set).map_err(|error| text(&error))?));
            }
            StoredRecord::Attestation(value) if value.attestation.epoch == epoch => {
                self.promises.push(Promise::Attestation(value.verify(set).map_err(|error| text(&error))?));
            }
            StoredRecord::OwnStart(value) if value.epoch == epoch => {
                let start = value.verify(set).map_err(|error| text(&error))?;
                self.promises.push(Promise::Start(start));
            }
            StoredRecord::StartRecord(value) if value.epoch == epoch => {
                self.promises.push(Promise::StartRecord(value.verify(set).map_err(|error| text(&error))?));
            }
            StoredRecord::Certificate(value) if value.epoch == epoch => {
                self.certificates.push(value.verify(set).map_err(|error| text(&error))?);
            }
            StoredRecord::Start(value) if value.epoch == epoch => {
                self.take_start(value.verify(set).map_err(|error| text(&error))?);
            }
            StoredRecord::Block(block) if block.epoch == epoch => self.blocks.push(block),
            // It is about the key, whatever the epoch.
            StoredRecord::Stopped(reason) => {
                self.stopped.get_or_insert(reason);
            }
            StoredRecord::Proposal(_)
            | StoredRecord::Vote(_)
            | StoredRecord::Attestation(_)
            | StoredRecord::OwnStart(_)
            | StoredRecord::StartRecord(_)
            | StoredRecord::Certificate(_)
            | StoredRecord::Start(_)
            | StoredRecord::Block(_) => {}
        }
        Ok(())
    }

    fn take_start(&mut self, start: Verified<Start>) {
        match self.starts.iter_mut().find(|known| known.validator == start.validator) {
            Some(known) if known.counter <= start.counter => *known = start,
            Some(_) => {}
            None => self.starts.push(start),
        }
    }
}
