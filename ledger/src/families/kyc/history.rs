//! The replay of customer checks and consents.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::account::AccountId;
use syndic_types::families::kyc::{Event, Instruction, Key, State};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction as Any;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::EventKind;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    expires: Timestamp,
    /// The level, the documents and the account relied on; none for a consent.
    check: Option<(u8, Digest, Option<AccountId>)>,
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Kyc(instruction) = applied.instruction else { return };
        let (key, facts) = match **instruction {
            Instruction::Attest { account, level, expires, documents } => {
                (Key::Check(account), Some(Self { expires, check: Some((level, documents, None)) }))
            }
            Instruction::Rely { account, on, documents } => {
                let relied = applied.events().find_map(|event| match *event {
                    EventKind::Kyc(Event::Checked { level, expires, .. }) => {
                        Some(Self { expires, check: Some((level, documents, Some(on))) })
                    }
                    _ => None,
                });
                (Key::Check(account), relied)
            }
            Instruction::Revoke { account } => (Key::Check(account), None),
            Instruction::Consent { account, to, expires } => {
                (Key::Consent(account, to), Some(Self { expires, check: None }))
            }
            Instruction::Withdraw { account, to } => (Key::Consent(account, to), None),
        };
        entries.set(StateKey::Kyc(key), facts);
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Kyc(state) = value else { return None };
        Some(match **state {
            State::Check(own) => Self { expires: own.expires, check: Some((own.level, own.documents, own.relies_on)) },
            State::Consent(expires) => Self { expires, check: None },
        })
    }

    fn until(&self, _: u64) -> Timestamp {
        self.expires
    }
}
