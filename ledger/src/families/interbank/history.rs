//! The replay of interbank channels, their open bundles and their senders.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::account::AccountId;
use syndic_types::codec::Version;
use syndic_types::families::interbank::{Bookmark, Bundle, Channel, Event, Instruction, Key, State};
use syndic_types::families::settlement;
use syndic_types::instruction::Instruction as Any;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Channel(Counts),
    Bundle(Bundle),
    Sender(AccountId),
}

#[derive(Debug, Default, PartialEq)]
pub(crate) struct Counts {
    /// Counted, not read from the instructions, so that a gap in the sequence numbers shows.
    sent: u64,
    accepted: u64,
    bookmark: Bookmark,
    open: Vec<u64>,
    obligation: Option<u64>,
}

fn change(entries: &mut Replay, channel: Channel, change: impl FnOnce(&mut Counts)) {
    let key = StateKey::Interbank(Key::Channel(channel));
    entries.put_new(key, || Facts::Channel(Counts::default()));
    entries.change(key, |facts| {
        if let Facts::Channel(counts) = facts {
            change(counts);
        }
    });
}

fn close(entries: &mut Replay, channel: Channel, sequence: u64) {
    entries.remove(StateKey::Interbank(Key::Bundle(channel, sequence)));
    change(entries, channel, |counts| counts.open.retain(|other| *other != sequence));
}

fn take(entries: &mut Replay, instruction: &Instruction, applied: Applied<'_>) {
    let event = applied.events().find_map(|event| if let EventKind::Interbank(own) = event { Some(own) } else { None });
    match *instruction {
        Instruction::Send { channel, sequence, total, root, mode, expires, ref bookmark, ref body, .. } => {
            change(entries, channel, |counts| {
                (counts.sent, counts.bookmark) = (counts.sent.saturating_add(1), bookmark.clone());
                counts.open.extend((!body.is_empty()).then_some(sequence));
            });
            let Some(&Event::Sent { payer, .. }) = event else { return };
            entries.put_new(StateKey::Interbank(Key::Sender(channel.currency, channel.from)), || Facts::Sender(payer));
            if !body.is_empty() {
                let (sent, currency) = (applied.id, channel.currency);
                let bundle = Bundle { version: Version, sent, payer, currency, total, root, mode, expires };
                entries.put(StateKey::Interbank(Key::Bundle(channel, sequence)), Facts::Bundle(bundle));
            }
        }
        Instruction::Accept { channel, sequence, .. } => {
            close(entries, channel, sequence);
            change(entries, channel, |counts| {
                counts.accepted = counts.accepted.saturating_add(1);
                if let Some(&Event::Closed { obligation: Some(number), .. }) = event {
                    counts.obligation = Some(number);
                }
            });
        }
        Instruction::Reject { channel, sequence, .. } | Instruction::Expire { channel, sequence } => {
            close(entries, channel, sequence);
        }
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        if let Any::Interbank(instruction) = applied.instruction {
            take(entries, instruction, applied);
        } else if let Any::Settlement(instruction) = applied.instruction
            && let settlement::Instruction::Join { currency, account } = **instruction
        {
            let key = StateKey::Interbank(Key::Sender(currency, account.institution));
            entries.change(key, |facts| *facts = Self::Sender(account));
        } else if let Some(StateKey::Interbank(Key::Bundle(channel, sequence))) = applied.ended_reservation() {
            close(entries, channel, sequence);
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Interbank(state) = value else { return None };
        Some(match &**state {
            State::Channel(own) => Self::Channel(Counts {
                sent: own.next_sequence.wrapping_sub(1),
                accepted: own.accepted,
                bookmark: own.bookmark.clone(),
                open: own.open.to_vec(),
                obligation: own.obligation,
            }),
            State::Bundle(bundle) => Self::Bundle(*bundle),
            State::Sender(sender) => Self::Sender(sender.account),
            // Like a restricted key's spending, these depend on who signed, which is not replayed.
            State::Charge { .. } | State::Spender { .. } => return None,
        })
    }

    fn name(&self, key: &StateKey) -> String {
        match *key {
            StateKey::Interbank(Key::Channel(channel)) => format!("channel {channel}"),
            StateKey::Interbank(Key::Bundle(channel, sequence)) => format!("bundle {sequence} of {channel}"),
            StateKey::Interbank(Key::Sender(currency, bank)) => format!("the account that sends {currency} for {bank}"),
            _ => format!("the entry {key:?}"),
        }
    }
}
