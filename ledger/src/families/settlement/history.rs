//! The replay of clearings: their schedules, members and reports, how many obligations each member has numbered, and the
//! tariffs and cleared vouchers. The queues are not rebuilt.

use crate::families::replay::{Applied, Entries, Rebuild, digest};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{Event, Instruction, Key, REPORTS_KEPT, State, Tariff};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Clearing(Clearing),
    /// The number of its last obligation.
    Member(u64),
    /// Its transaction and positions.
    Report(Digest),
    Voucher,
    Tariff(AssetCode, Tariff),
    ProposedTariff(InstitutionCode, AssetCode, Tariff),
}

#[derive(Debug, PartialEq)]
pub(crate) struct Clearing {
    /// The anchor and the interval.
    schedule: (Timestamp, u64),
    cycle: u64,
    /// The settlement accounts, in ascending order.
    members: Vec<AccountId>,
}

fn change(entries: &mut Replay, currency: AssetCode, change: impl FnOnce(&mut Clearing)) {
    entries.change(StateKey::Settlement(Key::Clearing(currency)), |facts| {
        if let Facts::Clearing(clearing) = facts {
            change(clearing);
        }
    });
}

fn take_instruction(entries: &mut Replay, instruction: &Instruction) {
    let key = StateKey::Settlement;
    match *instruction {
        Instruction::Open { currency, anchor, interval } => {
            let schedule = (anchor, interval);
            entries.put_new(key(Key::Clearing(currency)), || {
                Facts::Clearing(Clearing { schedule, cycle: 1, members: Vec::new() })
            });
            change(entries, currency, |clearing| clearing.schedule = schedule);
        }
        Instruction::Join { currency, account } => {
            entries.put_new(key(Key::Member(currency, account.institution)), || Facts::Member(0));
            change(entries, currency, |clearing| {
                clearing.members.retain(|other| other.institution != account.institution);
                clearing.members.push(account);
                clearing.members.sort_unstable();
            });
        }
        Instruction::Voucher { voucher, is_cleared, .. } => {
            entries.set(key(Key::Voucher(voucher)), is_cleared.then_some(Facts::Voucher))
        }
        Instruction::Tariff { currency, from_asset, to_asset, tariff } => {
            entries.put(key(Key::Tariff(from_asset, to_asset)), Facts::Tariff(currency, tariff));
        }
        Instruction::ProposeTariff { currency, by, from_asset, to_asset, tariff } => entries.set(
            key(Key::ProposedTariff(from_asset, to_asset)),
            tariff.map(|tariff| Facts::ProposedTariff(by, currency, tariff)),
        ),
        Instruction::AcceptTariff { currency, from_asset, to_asset, tariff, .. } => {
            entries.set(key(Key::ProposedTariff(from_asset, to_asset)), None);
            entries.put(key(Key::Tariff(from_asset, to_asset)), Facts::Tariff(currency, tariff));
        }
        Instruction::EndTariff { from_asset, to_asset, .. } => {
            entries.set(key(Key::Tariff(from_asset, to_asset)), None)
        }
        _ => {}
    }
}

/// Voucher redemptions and conversions queue obligations too, so an event can come from any instruction.
fn take_event(entries: &mut Replay, event: &Event, transaction: TransactionId) {
    let key = StateKey::Settlement;
    match *event {
        Event::Membership { currency, institution, is_member: false } => {
            entries.remove(key(Key::Member(currency, institution)));
            change(entries, currency, |clearing| clearing.members.retain(|other| other.institution != institution));
        }
        Event::Queued { currency, debtor, count, .. } => entries.change(key(Key::Member(currency, debtor)), |facts| {
            if let Facts::Member(last) = facts {
                *last = last.saturating_add(u64::from(count));
            }
        }),
        Event::Closed { currency, cycle, ref positions } => {
            entries.put(key(Key::Report(currency, cycle)), Facts::Report(digest(&(transaction, positions))));
            if let Some(old) = cycle.checked_sub(REPORTS_KEPT) {
                entries.remove(key(Key::Report(currency, old)));
            }
            change(entries, currency, |clearing| clearing.cycle = clearing.cycle.saturating_add(1));
        }
        Event::Membership { .. } | Event::Amended { .. } => {}
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        if let Any::Settlement(instruction) = applied.instruction {
            take_instruction(entries, instruction);
        }
        for event in applied.events() {
            if let EventKind::Settlement(event) = event {
                take_event(entries, event, applied.id.transaction);
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Settlement(state) = value else { return None };
        Some(match &**state {
            State::Clearing(own) => Self::Clearing(Clearing {
                schedule: (own.anchor, own.interval),
                cycle: own.cycle,
                members: own.members.to_vec(),
            }),
            State::Member(member) => Self::Member(member.last_number),
            State::Report(report) => Self::Report(digest(&(report.transaction, &report.positions))),
            State::Voucher => Self::Voucher,
            State::Tariff(currency, tariff) => Self::Tariff(*currency, *tariff),
            State::ProposedTariff(own) => Self::ProposedTariff(own.by, own.currency, own.tariff),
            State::Page(_) => return None,
        })
    }
}
