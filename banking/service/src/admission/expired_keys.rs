//! Naming an expired restricted key as the cause of a refusal.
//!
//! The ledger deletes a key soon after its expiry, and then only knows that the signatures do not suffice. The history still
//! has the grant.

use crate::Service;
use crate::access::grants::grant_in;
use crate::history::bookings::BookingReader;
use crate::history::terms::grant_term;
use syndic_node_core::process::clock;
use syndic_types::families::restricted_key::{self, Key};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::RefusalReason;
use syndic_types::signature::PublicKey;

impl Service {
    /// The refusal that the ledger gave while it still had an expired key of these signers, if there is one.
    pub(crate) fn expired_key(&self, reason: &RefusalReason, signers: &[PublicKey]) -> Option<RefusalReason> {
        let RefusalReason::Unauthorised(owner) = *reason else { return None };
        let mut keys = signers.iter().take(restricted_key::SIGNERS_MAX).map(|key| Key { owner, key: *key });
        let until = keys.find_map(|key| self.last_grant(key).filter(|until| *until <= clock::now()))?;
        Some(RefusalReason::RestrictedKey(restricted_key::Refusal::Expired(until)))
    }

    /// The expiry of a key's last grant; none if it was revoked since, or the history does not tell.
    fn last_grant(&self, key: Key) -> Option<Timestamp> {
        let heights = self.heights_kept().ok()?;
        let place = self.indexed(&heights).ok()?.find(grant_term(key), heights, true, 1).ok()?.into_iter().next()?;
        let grants = BookingReader::new(self)
            .any_at(place, |posted| posted.instructions.into_iter().flatten().filter_map(grant_in).collect::<Vec<_>>());
        grants.ok()??.into_iter().rfind(|(granted, _)| *granted == key)?.1
    }
}
