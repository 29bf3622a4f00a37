//! The arrears of subscriptions. Only the acceptance of a checkout allows them.
//!
//! - they are brought up to date before every action on the mandate, because its meter remembers only one period;
//! - a change of plan keeps what earlier periods have left, unless it changes their length. Any other amendment ends them.

use crate::execution::{Execution, Stop};
use syndic_types::asset::AssetCode;
use syndic_types::codec::{List, Version};
use syndic_types::families::checkout;
use syndic_types::families::mandate::{Action, Arrears, Mandate, MandateId, State};
use syndic_types::instruction::Instruction;

impl Execution<'_, '_> {
    pub(super) fn arrears(&mut self, id: &MandateId) -> Result<Option<Arrears>, Stop> {
        if !self.config.checkouts_change_plans {
            return Ok(None);
        }
        let found = self.overlay.mandate(id.arrears_key())?;
        Ok(if let Some(State::Arrears(arrears)) = found { Some(arrears.clone()) } else { None })
    }

    pub(super) fn put_arrears(&mut self, id: &MandateId, arrears: Option<Arrears>) -> Result<(), Stop> {
        self.put_mandate_entry(id.arrears_key(), arrears.map(State::Arrears))
    }

    /// Brings a mandate's arrears up to date before an action, or deletes them if the action ends them.
    pub(super) fn update_arrears(&mut self, id: &MandateId, action: &Action) -> Result<(), Stop> {
        let Some(arrears) = self.arrears(id)? else { return Ok(()) };
        let go_on = |mandate: &Mandate| match action {
            Action::Grant(..) | Action::Revoke | Action::Surrender => false,
            Action::Amend(limits) => {
                let next = self.instructions.get(usize::from(self.instruction).saturating_add(1));
                let periods = mandate.meters.iter().map(|meter| meter.limit.period);
                matches!(next, Some(Instruction::Checkout(own)) if matches!(**own, checkout::Instruction::Accept { .. }))
                    && periods.eq(limits.periodic.iter().map(|limit| limit.period))
            }
            _ => true,
        };
        let mandate = match self.overlay.mandate(id.key())? {
            Some(State::Mandate(mandate)) => Some((**mandate).clone()),
            _ => None,
        };
        let updated = mandate.filter(go_on).map(|mandate| arrears.at(&mandate, self.now));
        self.put_arrears(id, updated)
    }

    /// Sets for how many periods the mandate that was just granted or amended can be collected late. Gives its asset.
    pub(crate) fn accept_plan(&mut self, id: &MandateId, periods: u8) -> Result<AssetCode, Stop> {
        let mandate = self.mandate(id)?;
        let earlier = self.arrears(id)?;
        if periods > 0 || earlier.is_some() {
            let none = || {
                let nothing_owed = Arrears { version: Version, periods: 0, next: 0, owed: List::new() };
                nothing_owed.at(&mandate, self.now)
            };
            let arrears = Arrears { periods, ..earlier.unwrap_or_else(none) }.at(&mandate, self.now);
            self.put_arrears(id, (periods > 0).then_some(arrears))?;
        }
        Ok(mandate.terms.asset)
    }
}
