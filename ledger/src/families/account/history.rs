//! The replay of accounts: their keys, labels and status.

use crate::families::replay::{Applied, Entries, Rebuild, digest};
use syndic_types::account::{AccountId, KeySet, Label};
use syndic_types::families::directory;
use syndic_types::families::key_recovery::Action;
use syndic_types::families::staff::{cash_account, is_cash};
use syndic_types::genesis::GenesisAccount;
use syndic_types::gift::Receiver;
use syndic_types::governance::Change;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::state::{AccountStatus, StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug)]
pub(crate) struct Facts {
    keys: Digest,
    label: Digest,
    /// None in the entry of an institution, which only keeps `proposed` until its cash account is opened.
    status: Option<AccountStatus>,
    /// The keys of the last recovery that was started.
    recovery: Option<Digest>,
    /// The operator keys that were proposed for a cash account's bank. No receipt shows which of them it received.
    proposed: Vec<Digest>,
}

impl PartialEq for Facts {
    fn eq(&self, other: &Self) -> bool {
        (self.keys == other.keys || self.proposed.contains(&other.keys) || other.proposed.contains(&self.keys))
            && (self.label, &self.status) == (other.label, &other.status)
    }
}

fn opened(keys: &KeySet, label: &Label) -> Facts {
    Facts {
        keys: digest(keys),
        label: digest(label),
        status: Some(AccountStatus::Active),
        recovery: None,
        proposed: Vec::new(),
    }
}

impl Replay {
    /// Takes an account of the genesis, before it is first changed or compared.
    pub(crate) fn found(&mut self, founding: &GenesisAccount) {
        let proposed = proposed_for(self, founding.account);
        self.put_new(StateKey::Account(founding.account), || Facts {
            proposed,
            ..opened(&founding.keys, &founding.label)
        });
    }
}

fn proposed_for(entries: &Replay, account: AccountId) -> Vec<Digest> {
    let bank = entries.get(StateKey::Institution(account.institution)).filter(|_| is_cash(account));
    bank.map(|facts| facts.proposed.clone()).unwrap_or_default()
}

fn propose(entries: &mut Replay, change: &Change) {
    let Change::SetOperatorKeys { institution, operator } = change else { return };
    let bank = StateKey::Institution(*institution);
    entries.put_new(bank, || Facts { status: None, ..opened(operator, &Label::default()) });
    for key in [bank, StateKey::Account(cash_account(*institution))] {
        entries.change(key, |facts| facts.proposed.push(digest(operator)));
    }
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let key = |account: &AccountId| StateKey::Account(*account);
        match applied.instruction {
            Instruction::AccountOpen { account, keys, label } => {
                let proposed = proposed_for(entries, *account);
                entries.put(key(account), Facts { proposed, ..opened(keys, label) });
            }
            Instruction::Directory(own) => {
                if let directory::Instruction::OpenProxy { account, label } = &**own {
                    let proposed = proposed_for(entries, *account);
                    entries.put(key(account), Facts { proposed, ..opened(&directory::proxy_keys(), label) });
                }
            }
            Instruction::Propose { changes, .. } => changes.iter().for_each(|change| propose(entries, change)),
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
                entries.change(key(account), |facts| facts.status = Some(status));
            }
            Instruction::AccountUnfreeze { account } => {
                entries.change(key(account), |facts| facts.status = Some(AccountStatus::Active))
            }
            Instruction::AccountClose { account } => {
                entries.change(key(account), |facts| facts.status = Some(AccountStatus::Closed))
            }
            Instruction::KeyRecovery(recovery) => {
                entries.change(key(&recovery.account), |facts| match &recovery.action {
                    Action::Start { keys, .. } => facts.recovery = Some(digest(keys)),
                    Action::Complete => facts.keys = facts.recovery.unwrap_or(facts.keys),
                    Action::Object | Action::Withdraw => {}
                })
            }
            _ => {}
        }
    }

    fn is_required(&self) -> bool {
        self.status.is_some()
    }

    fn is_shared(&self) -> bool {
        self.status.is_none()
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Account(state) = value else { return None };
        Some(Self { status: Some(state.status.clone()), ..opened(&state.keys, &state.label) })
    }
}
