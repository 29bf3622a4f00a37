//! The count of active agreements and contracts to which an account is a party. A party that has nothing reserved could
//! otherwise undo what it signed by closing its account.
//!
//! Payees that have not signed are not counted, or anybody could keep any account open.

use crate::execution::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::families::agreement::{Key, State};
use syndic_types::families::approval::Parties;
use syndic_types::hash::Digest;

pub(super) fn count(overlay: &mut Overlay<'_>, account: AccountId) -> Result<u64, Unreadable> {
    Ok(if let Some(State::Party(count)) = overlay.agreement(Key::Party(account))? { *count } else { 0 })
}

impl Execution<'_, '_> {
    /// Keeps the parties of an agreement or a contract from being closed.
    pub(crate) fn bind_parties(&mut self, id: Digest, parties: &Parties) -> Result<(), Stop> {
        if !self.config.reservations_can_complete {
            return Ok(());
        }
        self.change_counts(parties, 1)?;
        self.put_agreement_entry(Key::Counted(id), Some(State::Counted(parties.clone())))
    }

    /// Lets them be closed again. What became active before protocol 4 was never counted.
    pub(crate) fn free_parties(&mut self, id: Digest) -> Result<(), Stop> {
        let Some(State::Counted(parties)) = self.overlay.agreement(Key::Counted(id))?.cloned() else { return Ok(()) };
        self.change_counts(&parties, -1)?;
        self.put_agreement_entry(Key::Counted(id), None)
    }

    fn change_counts(&mut self, parties: &[AccountId], change: i64) -> Result<(), Stop> {
        for party in parties {
            let count = count(self.overlay, *party)?.saturating_add_signed(change);
            self.put_agreement_entry(Key::Party(*party), (count > 0).then_some(State::Party(count)))?;
        }
        Ok(())
    }
}
