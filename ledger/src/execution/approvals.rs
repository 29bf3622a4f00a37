//! Signatures that gather over days. A party has signed when the signatures meet the keys that it has at the last signature, so
//! that of a key which was replaced meanwhile does not count.

use super::{Execution, Stop, listed};
use syndic_types::account::AccountId;
use syndic_types::families::approval::{Signatures, Signed};
use syndic_types::signature::PublicKey;

/// What new signatures came to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Signing {
    /// All of them were there before, and some are still missing.
    Repeated,
    Incomplete,
    Complete,
}

/// Whether there are parties, and none twice.
pub(crate) fn are_distinct(parties: &[AccountId]) -> bool {
    !parties.is_empty()
        && parties.iter().enumerate().all(|(place, party)| !parties.iter().take(place).any(|other| other == party))
}

impl Execution<'_, '_> {
    /// Adds keys of a party, which were checked.
    pub(crate) fn add_signatures(
        &mut self,
        signatures: &mut Signatures,
        parties: &[AccountId],
        party: AccountId,
        keys: &[PublicKey],
    ) -> Result<Signing, Stop> {
        self.standing(party)?.not_closed()?.may_act()?;
        let is_new = keys.iter().any(|key| !signatures.contains(&Signed { party, key: *key }));
        let (mut kept, mut is_complete) = (Vec::new(), true);
        for account in parties.iter().copied() {
            self.standing(account)?.not_closed()?;
            let own = self.overlay.account(account)?.map(|state| &state.keys);
            let has_signed = |key: &PublicKey| {
                account == party && keys.contains(key) || signatures.contains(&Signed { party: account, key: *key })
            };
            let signed: Vec<_> = own.iter().flat_map(|own| &own.keys).map(|each| each.key).filter(has_signed).collect();
            is_complete &= own.is_some_and(|own| own.is_met_by(&signed));
            kept.extend(signed.into_iter().map(|key| Signed { party: account, key }));
        }
        *signatures = listed(kept);
        Ok(match (is_complete, is_new) {
            (true, _) => Signing::Complete,
            (false, true) => Signing::Incomplete,
            (false, false) => Signing::Repeated,
        })
    }
}
