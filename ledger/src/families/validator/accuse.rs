//! Accusations: who proves that a validator contradicted itself bars it from elections until governance reinstates it.
//!
//! - the two messages prove it by themselves, whoever brings them; nobody signs for it;
//! - the key that signed them must be the validator's present vote key, its standby's, or one that it gave up in this epoch or
//!   the last;
//! - evidence counts once: what a key signed in an epoch whose evidence governance has settled bars nobody.

use crate::execution::{Execution, Stop};
use syndic_types::evidence::Accusation;
use syndic_types::families::standby;
use syndic_types::governance::Setting;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::Offence;

impl Execution<'_, '_> {
    pub(crate) fn accuse(&mut self, accusation: &Accusation) -> Result<(), Stop> {
        let Accusation { accused, set, view, .. } = accusation;
        let (transaction, epoch) = (self.transaction, self.moment.epoch);
        let former = self.overlay.former_vote_keys(*accused)?.cloned();
        let standby = self.overlay.standby(standby::Key(*accused))?.copied();
        self.change_institution(*accused, |member| {
            if member.offence.is_some() {
                return Err(RefusalReason::BarredAlready(*accused));
            }
            if !accusation.bars(member, former.as_ref(), epoch)
                && !standby.is_some_and(|standby| standby.answers_for(accusation, member))
            {
                return Err(RefusalReason::NoOffence(*accused));
            }
            member.offence = Some(Offence { set: *set, view: *view, transaction });
            Ok(())
        })?;
        // An open proposal to reinstate it was made without this evidence.
        self.record_change(Setting::Offence(*accused))
    }
}
