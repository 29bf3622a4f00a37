//! Require: asserts a fact of the state as the instructions before it left it.
//!
//! - it changes nothing, and nobody signs for it;
//! - a balance is what is recorded as free, frozen or not.

use crate::execution::{Execution, Stop};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::Requirement;
use syndic_types::numbers::Amount;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::RefusalReason;

impl Execution<'_, '_> {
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
            Requirement::Time { from, until } => Ok(self.check_validity(from, until)?),
        }
    }

    /// Requires the block's time to lie in a period.
    pub(crate) fn check_validity(&self, from: Timestamp, until: Timestamp) -> Result<(), RefusalReason> {
        let now = self.now;
        if (from..until).contains(&now) {
            Ok(())
        } else if !self.config.distinct_validity_refusals {
            Err(RefusalReason::RequiredTime { now, from, until })
        } else if now < from {
            Err(RefusalReason::NotYetValid(from))
        } else {
            Err(RefusalReason::Expired(until))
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
