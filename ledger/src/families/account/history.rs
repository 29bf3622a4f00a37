//! The replay of accounts: their keys, labels and status.

use crate::families::replay::{Applied, Entries, Note, Rebuild, digest};
use syndic_types::account::{AccountId, KeySet, Label};
use syndic_types::families::key_recovery::Action;
use syndic_types::genesis::GenesisAccount;
use syndic_types::gift::Receiver;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts {
    keys: Digest,
    label: Digest,
    status: AccountStatus,
    /// The keys of the last recovery that was started.
    recovery: Note<Option<Digest>>,
}

fn opened(keys: &KeySet, label: &Label) -> Facts {
    Facts { keys: digest(keys), label: digest(label), status: AccountStatus::Active, recovery: Note(None) }
}

impl Replay {
    /// Takes an account of the genesis, before it is first changed or compared.
    pub(crate) fn found(&mut self, founding: &GenesisAccount) {
        self.put_new(StateKey::Account(founding.account), || opened(&founding.keys, &founding.label));
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let key = |account: &AccountId| StateKey::Account(*account);
        match applied.instruction {
            Instruction::AccountOpen { account, keys, label } => entries.put(key(account), opened(keys, label)),
            Instruction::GiftClaim { to: to @ Receiver::New { keys, .. }, .. } => {
                entries.put_new(key(&to.account()), || opened(keys, &Label::default()));
            }
            Instruction::AccountSetKeys { account, keys } => {
                entries.change(key(account), |facts| facts.keys = digest(keys))
            }
            Instruction::AccountLabel { account, label } => {
                entries.change(key(account), |facts| facts.label = digest(label))
            }
            Instruction::AccountFreeze { account, grade, reason } => {
                let status = AccountStatus::Frozen { grade: *grade, reason: reason.clone() };
                entries.change(key(account), |facts| facts.status = status);
            }
            Instruction::AccountUnfreeze { account } => {
                entries.change(key(account), |facts| facts.status = AccountStatus::Active)
            }
            Instruction::AccountClose { account } => {
                entries.change(key(account), |facts| facts.status = AccountStatus::Closed)
            }
            Instruction::KeyRecovery(recovery) => {
                entries.change(key(&recovery.account), |facts| match &recovery.action {
                    Action::Start { keys, .. } => facts.recovery = Note(Some(digest(keys))),
                    Action::Complete => facts.keys = facts.recovery.0.unwrap_or(facts.keys),
                    Action::Object | Action::Withdraw => {}
                })
            }
            _ => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Account(state) = value else { return None };
        Some(Self { status: state.status.clone(), ..opened(&state.keys, &state.label) })
    }
}
