//! The replay of contracts: their terms and status; and of the uploaded modules. No module is run.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::families::approval::Status;
use syndic_types::families::contract::{Change, Event, Instruction, Key, State, code_hash};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    /// The id is a digest of the terms.
    Contract { id: Digest, until: Timestamp, status: Status },
    /// Who uploaded it, and its hash.
    Code(InstitutionCode, Digest),
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        if let Any::Contract(instruction) = applied.instruction {
            match &**instruction {
                Instruction::Upload { by, code } => {
                    let module = code_hash(code);
                    entries.put(StateKey::Contract(Key::Code(module)), Self::Code(*by, module));
                }
                Instruction::Sign { terms, .. } => {
                    let id = terms.id();
                    let draft = Self::Contract { id, until: terms.until, status: Status::Draft };
                    entries.put_new(StateKey::Contract(Key::Contract(id)), || draft);
                }
                _ => {}
            }
        }
        for event in applied.events() {
            let EventKind::Contract(Event::Changed { contract, stage, .. }) = event else { continue };
            let reached = match stage {
                Change::Activated => Status::Active,
                Change::Completed => Status::Completed,
                Change::Cancelled => Status::Cancelled,
                Change::Signed | Change::CancelRequested | Change::Stalled => continue,
            };
            entries.change(StateKey::Contract(Key::Contract(*contract)), |facts| {
                if let Self::Contract { status, .. } = facts {
                    *status = reached;
                }
            });
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Contract(state) = value else { return None };
        match &**state {
            State::Contract(own) => {
                Some(Self::Contract { id: own.terms.id(), until: own.terms.until, status: own.status })
            }
            State::Code(by, code) => Some(Self::Code(*by, code_hash(code))),
            State::Record(..) => None,
        }
    }

    fn until(&self, retention: u64) -> Timestamp {
        match self {
            Self::Contract { status: Status::Active, .. } | Self::Code(..) => Timestamp::MAX,
            Self::Contract { until, .. } => until.saturating_add(retention),
        }
    }
}
