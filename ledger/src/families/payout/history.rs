//! The replay of payouts: their headers and status, the transaction that staged or paid each chunk, and stored files.

use crate::families::replay::Fact::Known;
use crate::families::replay::{Applied, Entries, Fact, Rebuild, TWO_HOURS, digest};
use crate::partition::Partition;
use syndic_types::calendar::DAY;
use syndic_types::families::payout::{
    Change, Chunk, FileChunk, Header, Instruction, Key, MandateReference, Mode, PayoutId, STORED_RETENTION, State,
    Status, Step,
};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Payout(Payout),
    Staged(TransactionId),
    Done(TransactionId, Fact<Timestamp>),
    File { header: Digest, stored: u32, is_released: bool, kept_until: Timestamp },
    Stored { chunk: Digest, kept_until: Timestamp },
}

#[derive(Debug, PartialEq)]
pub(crate) struct Payout {
    /// The header without `until`, which the release of a stored file can bring forward.
    header: Digest,
    mode: Mode,
    until: Fact<Timestamp>,
    /// How many chunks were accepted.
    chunks: u32,
    status: Status,
}

fn opened(header: &Header) -> Payout {
    let rest = digest(&Header { until: Timestamp::ZERO, ..header.clone() });
    Payout { header: rest, mode: header.mode, until: Known(header.until), chunks: 0, status: Status::Open }
}

fn file(header: &Header, stored: u32, is_released: bool) -> Facts {
    Facts::File {
        header: digest(header),
        stored,
        is_released,
        kept_until: header.until.saturating_add(STORED_RETENTION),
    }
}

fn store(entries: &mut Replay, chunk: &FileChunk, mandates: &[MandateReference], identities: &[Identity]) {
    let mut until = None;
    entries.change(StateKey::Payout(Key::File(chunk.payout)), |file| {
        if let Facts::File { stored, kept_until, .. } = file {
            *stored = stored.saturating_add(1);
            until = Some(*kept_until);
        }
    });
    let facts = |chunk| until.map(|kept_until| Facts::Stored { chunk, kept_until });
    let (opened, index) = (chunk.payout.opened, chunk.path.position);
    entries.set(StateKey::Payout(Key::Stored(opened, index)), facts(digest(&(chunk, mandates))));
    if !identities.is_empty() {
        entries.set(StateKey::Payout(Key::Identities(opened, index)), facts(digest(&identities)));
    }
}

fn release(entries: &mut Replay, id: PayoutId, header: &Header, now: Fact<Timestamp>) {
    let until = match header.mode {
        Mode::AllOrNothing => now.map(|now| now.max(header.from).saturating_add(DAY).min(header.until)),
        Mode::LineByLine | Mode::Collect => Known(header.until),
    };
    entries.put(StateKey::Payout(Key::Payout(id)), Facts::Payout(Payout { until, ..opened(header) }));
    entries.put(StateKey::Payout(Key::File(id)), file(header, header.chunks(), true));
}

fn change(entries: &mut Replay, id: PayoutId, change: impl FnOnce(&mut Payout)) {
    entries.change(StateKey::Payout(Key::Payout(id)), |facts| {
        if let Facts::Payout(payout) = facts {
            change(payout);
        }
    });
}

fn take_chunk(entries: &mut Replay, chunk: &Chunk, applied: Applied<'_>) {
    let is_discarded =
        applied.events().any(|event| matches!(event, EventKind::Payout(own) if own.change == Change::Discarded));
    let facts = match chunk.step {
        Step::Stage => Facts::Staged(applied.id.transaction),
        Step::Pay | Step::Settle => Facts::Done(applied.id.transaction, applied.now),
    };
    let key = Key::Chunk(chunk.payout.opened, chunk.path.position);
    entries.set(StateKey::Payout(key), (!is_discarded).then_some(facts));
    if chunk.step != Step::Settle {
        change(entries, chunk.payout, |payout| payout.chunks = payout.chunks.saturating_add(1));
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        if let Any::Payout(instruction) = applied.instruction {
            match &**instruction {
                Instruction::Open(header) => {
                    let id = PayoutId { payer: header.payer, opened: applied.id };
                    entries.put(StateKey::Payout(Key::Payout(id)), Self::Payout(opened(header)));
                }
                Instruction::Chunk(chunk) | Instruction::IdentifiedChunk { chunk, .. } => {
                    take_chunk(entries, chunk, applied)
                }
                Instruction::Prepare { header, .. } => {
                    let id = PayoutId { payer: header.payer, opened: applied.id };
                    entries.put(StateKey::Payout(Key::File(id)), file(header, 0, false));
                }
                Instruction::Store(chunk) | Instruction::IdentifiedStore { chunk, .. } => {
                    store(entries, chunk, &[], instruction.identities())
                }
                Instruction::StoreDebits { chunk, mandates, identities } => store(entries, chunk, mandates, identities),
                Instruction::Release { payout, header } => release(entries, *payout, header, applied.now),
                Instruction::Line(_) | Instruction::Debit(_) | Instruction::Cancel(_) => {}
            }
        }
        for event in applied.events() {
            if let EventKind::Payout(event) = event
                && let Change::Status(status) = event.change
            {
                change(entries, event.payout, |payout| payout.status = status);
            }
        }
    }

    fn is_in(&self, key: &StateKey, partition: Partition) -> bool {
        match key {
            StateKey::Payout(Key::File(id)) => partition.contains(&id.opened),
            StateKey::Payout(Key::Stored(opened, _) | Key::Identities(opened, _)) => partition.contains(opened),
            _ => partition.contains(key),
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Payout(state) = value else { return None };
        match &**state {
            State::Payout(payout) => {
                Some(Self::Payout(Payout { chunks: payout.chunks, status: payout.status, ..opened(&payout.header) }))
            }
            State::Staged(staged) => Some(Self::Staged(staged.transaction)),
            State::Done(done) => Some(Self::Done(done.transaction, Known(done.time))),
            State::File(own) => Some(file(&own.header, own.stored, own.next > 0)),
            State::Stored(_) | State::StoredDebits(..) => {
                let (own, mandates) = state.stored()?;
                Some(Self::Stored { chunk: digest(&(&own.chunk, mandates)), kept_until: own.until })
            }
            State::Identities(own) if own.until != Timestamp::ZERO => {
                Some(Self::Stored { chunk: digest(&&*own.identities), kept_until: own.until })
            }
            State::Claim(_) | State::Incoming(_) | State::Identities(_) => None,
        }
    }

    fn until(&self, retention: u64) -> Timestamp {
        match self {
            Self::Payout(Payout { mode: Mode::AllOrNothing, status: Status::Open | Status::Committed, .. })
            | Self::Staged(_) => Timestamp::MAX,
            Self::Payout(payout) => payout.until.after(retention.max(TWO_HOURS)),
            Self::File { kept_until, .. } | Self::Stored { kept_until, .. } => *kept_until,
            Self::Done(_, time) => time.after(retention),
        }
    }
}
