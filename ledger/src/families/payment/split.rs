//! Split: one payment divided among several payees, exact to the last unit.

use crate::execution::not_zero;
use crate::execution::{Execution, Standing, Stop};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::SplitPart;
use syndic_types::numbers::Amount;
use syndic_types::receipt::RefusalReason;
use syndic_types::split::divide;

impl Execution<'_, '_> {
    pub(crate) fn split(
        &mut self,
        from: AccountId,
        asset: AssetCode,
        amount: Amount,
        parts: &[SplitPart],
    ) -> Result<(), Stop> {
        self.existing_asset(asset)?;
        let payer = self.standing(from)?;
        let payees = parts.iter().map(|part| self.standing(part.to)).collect::<Result<Vec<Standing>, Stop>>()?;
        payer.not_closed()?;
        payees.iter().try_for_each(|payee| payee.not_closed().map(drop))?;
        if parts.iter().any(|part| part.to == from) {
            return Err(RefusalReason::SelfTransfer(from).into());
        }
        not_zero(amount)?;
        let amounts = divide(amount, parts)?;
        self.pay_many(from, asset, &parts.iter().map(|part| part.to).zip(amounts).collect::<Vec<_>>())
    }
}
