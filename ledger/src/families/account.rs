//! Accounts: open, set keys, freeze, unfreeze, close, label.
//!
//! - an account that was opened exists for ever; closed is the end, and frees its number for nobody;
//! - the holder of a frozen account changes nothing about it: keys that a court or a theft has frozen can't be
//!   handed on; its institution can lift the freeze, and can close it if it holds nothing.

mod history;

use crate::checks::Rule;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Family, Nothing, Profile};
use crate::state::Unreadable;
use syndic_types::account::{AccountId, FreezeGrade, KeySet, Label};
use syndic_types::codec::{Text, Version};
use syndic_types::families::rights;
use syndic_types::families::staff::{cash_account, is_cash};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::AccountInstruction;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{AccountState, AccountStatus, InstitutionStatus, StateKey, StateValue};

/// An account that was just opened.
pub(crate) const fn opened(keys: KeySet, label: Label, now: Timestamp) -> AccountState {
    AccountState { version: Version, keys, label, status: AccountStatus::Active, opened: now, holdings: 0 }
}

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = AccountInstruction<'a>;
    type Expiry = Nothing;
    type Audit = Nothing;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[];
    const USES_WORK_BUDGET: bool = false;

    fn profile(_: AccountInstruction<'_>) -> Profile {
        Profile { class: Class::Ordinary, long_entry: None }
    }

    fn permission(_: AccountInstruction<'_>) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: AccountInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            AccountInstruction::AccountOpen { account, .. } => signers.institution(account.institution),
            AccountInstruction::AccountFreeze { account, .. }
            | AccountInstruction::AccountUnfreeze { account }
            | AccountInstruction::AccountClose { account } => signers.administrator_of(account.institution),
            AccountInstruction::AccountSetKeys { account, .. } | AccountInstruction::AccountLabel { account, .. } => {
                signers.account(*account)
            }
        }
    }

    fn apply(instruction: AccountInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        // The history of an account also shows what its institution does to it.
        let (AccountInstruction::AccountOpen { account, .. }
        | AccountInstruction::AccountFreeze { account, .. }
        | AccountInstruction::AccountUnfreeze { account }
        | AccountInstruction::AccountClose { account }
        | AccountInstruction::AccountSetKeys { account, .. }
        | AccountInstruction::AccountLabel { account, .. }) = instruction;
        execution.concerned.push(*account);
        match instruction {
            AccountInstruction::AccountOpen { account, keys, label } => execution.account_open(*account, keys, label),
            AccountInstruction::AccountSetKeys { account, keys } => execution.account_set_keys(*account, keys),
            AccountInstruction::AccountFreeze { account, grade, reason } => {
                execution.account_freeze(*account, *grade, reason)
            }
            AccountInstruction::AccountUnfreeze { account } => execution.account_unfreeze(*account),
            AccountInstruction::AccountClose { account } => execution.account_close(*account),
            AccountInstruction::AccountLabel { account, label } => execution.account_label(*account, label),
        }
    }
}

impl Execution<'_, '_> {
    fn account_open(&mut self, account: AccountId, keys: &KeySet, label: &Label) -> Result<(), Stop> {
        self.check_unopened(account)?;
        self.check_keys(keys)?;
        self.check_number_range(account)?;
        self.put_new_account(account, keys, label)
    }

    pub(super) fn check_unopened(&mut self, account: AccountId) -> Result<(), Stop> {
        if self.overlay.account(account)?.is_some() {
            self.standing(account)?.not_closed()?;
            return Err(RefusalReason::AccountExists(account).into());
        }
        Ok(())
    }

    pub(super) fn put_new_account(&mut self, account: AccountId, keys: &KeySet, label: &Label) -> Result<(), Stop> {
        self.check_not_shadowed(account)?;
        let state = opened(keys.clone(), label.clone(), self.now);
        Ok(self.overlay.set(StateKey::Account(account), Some(StateValue::Account(state)))?)
    }

    fn account_set_keys(&mut self, account: AccountId, keys: &KeySet) -> Result<(), Stop> {
        let standing = self.standing(account)?.not_closed()?;
        self.check_keys(keys)?;
        standing.may_act()?;
        super::key_recovery::end(self, account)?;
        self.replace_keys(account, keys)
    }

    pub(super) fn replace_keys(&mut self, account: AccountId, keys: &KeySet) -> Result<(), Stop> {
        if self.overlay.account(account)?.is_some_and(|state| state.keys != *keys) {
            self.note_key_change(Actor::Account(account))?;
        }
        self.change_account(account, |state| state.keys = keys.clone())
    }

    /// Gives a bank's cash account the bank's new operator keys, whatever keys it has.
    pub(super) fn hand_over_cash(&mut self, bank: InstitutionCode, operator: &KeySet) -> Result<(), Stop> {
        let cash = cash_account(bank);
        if self.config.cash_follows_operator
            && self.overlay.account(cash)?.is_some_and(|state| state.status != AccountStatus::Closed)
        {
            self.concerned.push(cash);
            self.replace_keys(cash, operator)?;
        }
        Ok(())
    }

    fn account_freeze(&mut self, account: AccountId, grade: FreezeGrade, reason: &Text<140>) -> Result<(), Stop> {
        self.standing(account)?.not_closed()?;
        self.change_account(account, |state| state.status = AccountStatus::Frozen { grade, reason: reason.clone() })
    }

    fn account_unfreeze(&mut self, account: AccountId) -> Result<(), Stop> {
        let standing = self.standing(account)?.not_closed()?;
        if standing.may_act().is_ok() {
            return Err(RefusalReason::NotFrozen(account).into());
        }
        self.change_account(account, |state| state.status = AccountStatus::Active)
    }

    fn account_close(&mut self, account: AccountId) -> Result<(), Stop> {
        self.standing(account)?.not_closed()?;
        if self.config.cash_follows_operator
            && is_cash(account)
            && self
                .overlay
                .institution(account.institution)?
                .is_some_and(|bank| bank.status != InstitutionStatus::Removed)
        {
            return Err(RefusalReason::Rights(rights::Refusal::CashAccount).into());
        }
        let holdings = self.overlay.account(account)?.map_or(0, |state| state.holdings);
        if holdings > 0 {
            return Err(RefusalReason::AccountNotEmpty { account, holdings }.into());
        }
        super::check_closing(self.overlay, account)?;
        self.change_account(account, |state| state.status = AccountStatus::Closed)
    }

    fn account_label(&mut self, account: AccountId, label: &Label) -> Result<(), Stop> {
        self.standing(account)?.not_closed()?.may_act()?;
        self.change_account(account, |state| state.label = label.clone())
    }

    /// Refuses keys of an account or operator that could not act, or whose type is not active yet.
    pub(crate) fn check_keys(&self, keys: &KeySet) -> Result<(), RefusalReason> {
        keys.check_in(self.config).map_err(|fault| RefusalReason::BadKeys(fault.into()))
    }
}
