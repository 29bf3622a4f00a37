//! Payouts: open, run chunk by chunk, cancel.
//!
//! - only lines under the signed root are paid, within the signed totals and window, and each chunk runs at most once;
//! - line by line, a refused line leaves an event and nothing else;
//! - all or nothing, the payout commits when its last chunk is staged. From then on only a `hold-all` freeze of the payer delays
//!   a line: the funds are reserved, the order keys claimed, and the payees can't be closed;
//! - a line that is a direct debit is collected only as its mandate allows, and is otherwise refused like any line;
//! - nodes finish staged chunks by themselves, whichever way the payout ended.

mod checks;
mod chunk;
mod file;
mod history;

pub(crate) use file::unpaid_file_kept_until;

use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::expiry::{self, Expires, Reservation, is_over};
use crate::execution::orders::is_order_over;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::codec::{List, Version};
use syndic_types::families::payout::{
    Change, Chunk, Event, Header, Instruction, Key, Mode, Payout, PayoutId, Refusal, State, Status, Step,
};
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::{Actor, Instruction as AnyInstruction};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};

/// Nodes leave a staged chunk to its client for so many milliseconds.
const LEFT_TO_CLIENT: u64 = 20_000;
/// A restricted key's payout ends within so many milliseconds. Its totals count on the day on which it opens, so later windows
/// would let the key save up many days' limits, and pay long after its revocation.
const RESTRICTED_WINDOW_MAX: u64 = 2 * expiry::HOUR_MILLISECONDS;

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[
        (Invariant::FamilyRulesHold, checks::payouts_keep_their_totals),
        (Invariant::FamilyRulesHold, checks::files_keep_their_lines),
    ];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = match instruction {
            // The chunk instruction decides for its lines.
            Instruction::Cancel(_)
            | Instruction::Line(_)
            | Instruction::Debit(_)
            | Instruction::Chunk(Chunk { step: Step::Settle, .. })
            | Instruction::IdentifiedChunk { chunk: Chunk { step: Step::Settle, .. }, .. } => Class::Releases,
            Instruction::Open(_)
            | Instruction::Chunk(_)
            | Instruction::Prepare { .. }
            | Instruction::Store(_)
            | Instruction::IdentifiedChunk { .. }
            | Instruction::IdentifiedStore { .. }
            | Instruction::StoreDebits { .. }
            | Instruction::Release { .. } => Class::Ordinary,
        };
        let long_entry = if let Instruction::Release { payout, .. } = instruction {
            Some(StateKey::Payout(Key::Stored(payout.opened, 0)))
        } else {
            None
        };
        Profile { class, long_entry }
    }

    fn permission(instruction: &Instruction) -> Need {
        if matches!(instruction, Instruction::Open(Header { mode: Mode::LineByLine, .. })) {
            return Need::Permission(Permission::Payout);
        }
        if matches!(instruction, Instruction::Prepare { .. }) { file::PREPARING } else { Need::OwnKeys }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            Instruction::Open(header) => {
                if header.until > signers.now.saturating_add(RESTRICTED_WINDOW_MAX) {
                    signers.need = Need::OwnKeys;
                }
                signers.account(header.payer)
            }
            Instruction::Cancel(id) => file::authorise_cancel(*id, signers),
            Instruction::Prepare { header, by } => signers.key_of(Actor::Account(header.payer), *by),
            Instruction::Release { payout, .. } => signers.account(payout.payer),
            Instruction::Chunk(_)
            | Instruction::Line(_)
            | Instruction::Store(_)
            | Instruction::IdentifiedChunk { .. }
            | Instruction::IdentifiedStore { .. }
            | Instruction::StoreDebits { .. }
            | Instruction::Debit(_) => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match (instruction, execution.instructions.first()) {
            (Instruction::Open(header), _) => {
                let id = PayoutId { payer: header.payer, opened: execution.payment_id() };
                execution.payout_open(id, header)
            }
            (Instruction::Prepare { header, by }, _) => execution.prepare_file(header, *by),
            (Instruction::Store(chunk) | Instruction::IdentifiedStore { chunk, .. }, _) => {
                execution.store_chunk(chunk, &[], instruction.identities())
            }
            (Instruction::StoreDebits { chunk, mandates, identities }, _) => {
                execution.store_chunk(chunk, mandates, identities)
            }
            (Instruction::Release { payout, header }, _) => execution.release_file(*payout, header),
            (Instruction::Cancel(id), _) => execution.payout_cancel(*id),
            (Instruction::Chunk(chunk) | Instruction::IdentifiedChunk { chunk, .. }, _) => {
                execution.payout_chunk(chunk, instruction.identities())
            }
            // That chunk has run every instruction after it.
            (Instruction::Line(_) | Instruction::Debit(_), Some(AnyInstruction::Payout(first)))
                if first.chunk().is_some() =>
            {
                Ok(())
            }
            (Instruction::Line(_) | Instruction::Debit(_), _) => Err(refused(Refusal::ChunkMalformed)),
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Payout];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let StateValue::Payout(state) = value else { return None };
        match (key, &**state) {
            (StateKey::Payout(Key::Payout(id)), State::Payout(payout)) if payout.status == Status::Open => {
                Reservation::of(payout, || format!("payout {}", id.opened.transaction), Instruction::Cancel(*id).into())
            }
            (_, State::Staged(staged)) => {
                let (id, due) = (staged.chunk.payout, staged.time.saturating_add(LEFT_TO_CLIENT));
                let name = format!("chunk {} of payout {}", staged.chunk.path.position, id.opened.transaction);
                let settle = Instruction::Chunk(Chunk { step: Step::Settle, ..staged.chunk.clone() });
                Some(Reservation {
                    others: staged.lines.iter().map(|line| line.payee).collect(),
                    followed_by: staged.lines.iter().map(|line| Instruction::Line(line.clone()).into()).collect(),
                    is_alone: true,
                    ..Reservation::at(due, id.payer, name, settle.into())
                })
            }
            (StateKey::Payout(Key::File(id)), State::File(own)) => file::file_reservation(*id, own),
            (_, other) => other.stored().and_then(|(chunk, mandates)| file::chunk_reservation(chunk, mandates)),
        }
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Payout(key) = key else { return Ok(false) };
        match overlay.payout(key)?.cloned() {
            Some(State::Payout(payout)) => expiry::is_forgotten(overlay, Some(payout), now),
            Some(State::Done(done)) if is_over(done.until, now) => {
                for order in &done.orders {
                    if is_order_over(overlay, done.payer, *order, now)? {
                        overlay.set(StateKey::Order(done.payer, *order), None)?;
                    }
                }
                Ok(true)
            }
            Some(State::File(own)) => Ok(is_over(file::kept_until(&own.header), now)),
            Some(State::Stored(chunk) | State::StoredDebits(chunk, _)) => Ok(is_over(chunk.until, now)),
            Some(State::Identities(own)) => {
                let Key::Identities(opened, index) = key else { return Ok(false) };
                // Settling needs them, and then deletes them.
                let is_staged = matches!(overlay.payout(Key::Chunk(opened, index))?, Some(State::Staged(_)));
                Ok(is_over(own.until, now) && !is_staged)
            }
            _ => Ok(false),
        }
    }

    fn check_closing(overlay: &mut Overlay<'_>, account: AccountId) -> Result<(), Stop> {
        match overlay.payout(Key::Incoming(account))? {
            Some(State::Incoming(count)) => Err(refused(Refusal::Incoming(*count))),
            _ => Ok(()),
        }
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        if let StateKey::Payout(Key::Payout(id)) = key { execution.payout_cancel(id) } else { Ok(()) }
    }
}

impl Expires for Payout {
    const RETENTION_MIN: u64 = 2 * expiry::HOUR_MILLISECONDS;

    fn expires(&self) -> Timestamp {
        self.header.until
    }

    fn is_open(&self) -> bool {
        !self.reserved.is_empty()
    }

    fn owner(&self) -> AccountId {
        self.header.payer
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Payout(refusal))
}

fn stored(overlay: &mut Overlay<'_>, id: PayoutId) -> Result<Option<Payout>, Unreadable> {
    Ok(if let Some(State::Payout(payout)) = overlay.payout(Key::Payout(id))? { Some(payout.clone()) } else { None })
}

fn is_malformed(header: &Header) -> bool {
    let is_ascending = header.totals.is_sorted_by(|left, right| left.0 < right.0);
    header.count == 0 || header.totals.is_empty() || !is_ascending || header.from >= header.until
}

impl Execution<'_, '_> {
    fn payout_open(&mut self, id: PayoutId, header: &Header) -> Result<(), Stop> {
        let Header { payer, totals, .. } = header;
        let standing = self.standing(*payer)?.not_closed()?;
        let reserves = header.mode == Mode::AllOrNothing;
        // Staged lines keep their payees from closing, and nodes keep trying to finish them.
        let is_too_long = reserves && header.until.since(header.from.max(self.now)) > DAY;
        if is_malformed(header) || is_too_long {
            return Err(refused(Refusal::HeaderMalformed));
        }
        self.check_deadline(header.until)?;
        standing.may_act()?;
        for (asset, amount) in totals {
            self.existing_asset(*asset)?;
            not_zero(*amount)?;
            if reserves {
                self.check_unrestricted(*asset)?;
                self.reserve_for_payment(*payer, *asset, *amount)?;
                // A committed payout is paid whatever has expired since.
                self.check_points_last(*payer, *asset, *amount, header.until)?;
            } else if header.mode == Mode::LineByLine {
                self.promised.push((*asset, *amount));
            }
        }
        let payout = Payout {
            version: Version,
            header: header.clone(),
            keys: self.delegating_keys(Actor::Account(*payer))?.ok_or(Unreadable)?,
            left: totals.clone(),
            reserved: if reserves { totals.clone() } else { List::new() },
            chunks: 0,
            paid: 0,
            status: Status::Open,
        };
        expiry::forget(self.overlay, &payout, self.now, EndingKey::Entry(StateKey::Payout(Key::Payout(id))))?;
        self.put_status(id, payout, Status::Open)
    }

    fn payout_cancel(&mut self, id: PayoutId) -> Result<(), Stop> {
        let Some(payout) = stored(self.overlay, id)? else { return self.cancel_file(id) };
        match payout.status {
            Status::Open => {}
            Status::Cancelled => return Err(refused(Refusal::Cancelled)),
            Status::Committed | Status::Completed => return Err(refused(Refusal::Final)),
        }
        for (asset, amount) in &payout.reserved {
            self.release_to(id.payer, *asset, *amount)?;
        }
        self.concerned.push(id.payer);
        self.put_status(id, Payout { reserved: List::new(), ..payout }, Status::Cancelled)
    }

    /// Stores a payout with a new status, and reports that.
    fn put_status(&mut self, id: PayoutId, payout: Payout, status: Status) -> Result<(), Stop> {
        // Garbage collection has passed it by while it reserved funds.
        if !payout.is_open() && is_over(payout.forgotten_at(self.overlay)?, self.now) {
            expiry::forget(self.overlay, &payout, self.now, EndingKey::Entry(StateKey::Payout(Key::Payout(id))))?;
        }
        self.follow_payout(id, status, payout.header.until)?;
        self.report_payout(id, Change::Status(status));
        self.put_payout(Key::Payout(id), Some(State::Payout(Payout { status, ..payout })))
    }

    fn put_payout(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Payout(key), state.map(|state| StateValue::Payout(Box::new(state))))?)
    }

    fn report_payout(&mut self, payout: PayoutId, change: Change) {
        self.emit(EventKind::Payout(Event { payout, change }));
    }
}

#[cfg(test)]
mod debit_tests;
#[cfg(test)]
mod tests;
