//! Require: asserts a fact of the state as the instructions before it left it.
//!
//! - it changes nothing, and nobody signs for it;
//! - a balance is what is recorded as free, frozen or not.

use crate::execution::expiry::is_over;
use crate::execution::{Execution, Stop};
use crate::state::StateRead;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::Requirement;
use syndic_types::numbers::Amount;
use syndic_types::receipt::RefusalReason;

impl<S: StateRead> Execution<'_, '_, S> {
    pub(crate) fn require(&mut self, requirement: &Requirement) -> Result<(), Stop> {
        match *requirement {
            Requirement::BalanceAtLeast { account, asset, amount } => {
                self.require_balance(account, asset, amount, |free| free >= amount)
            }
            Requirement::BalanceAtMost { account, asset, amount } => {
                self.require_balance(account, asset, amount, |free| free <= amount)
            }
            Requirement::AccountActive { account } => {
                self.standing(account)?.not_closed()?.may_act()?;
                Ok(())
            }
            Requirement::SupplyIs { asset, amount } => {
                let supply = self.existing_asset(asset)?.supply;
                if supply == amount {
                    Ok(())
                } else {
                    Err(RefusalReason::RequiredSupply { asset, supply, wanted: amount }.into())
                }
            }
            Requirement::Time { from, until } => {
                let now = self.now;
                if from <= now && !is_over(until, now) {
                    Ok(())
                } else {
                    Err(RefusalReason::RequiredTime { now, from, until }.into())
                }
            }
        }
    }

    fn require_balance(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        bound: Amount,
        holds: impl FnOnce(Amount) -> bool,
    ) -> Result<(), Stop> {
        self.existing_asset(asset)?;
        self.standing(account)?;
        let free = self.holding(account, asset)?.state.available;
        if holds(free) { Ok(()) } else { Err(RefusalReason::RequiredBalance { account, asset, free, bound }.into()) }
    }
}
