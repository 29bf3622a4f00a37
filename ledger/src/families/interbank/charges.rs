//! What open bundles have used of restricted keys' daily limits.
//!
//! - a closing gives back what did not settle, but only to the grant and on the day that were charged;
//! - a grant starts at zero, so it voids the key's charges, all at once, by deleting the entry of their series;
//! - no entry outlives the open bundles.

use super::BundleId;
use crate::execution::{Execution, Stop};
use syndic_types::families::interbank::{Bundle, Key, State};
use syndic_types::families::restricted_key;
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::Amount;

impl Execution<'_, '_> {
    /// Records which restricted key, if any, is charged for a new bundle.
    pub(super) fn note_bundle_charge(&mut self, (channel, sequence): BundleId, bundle: &Bundle) -> Result<(), Stop> {
        let is_restorable = self.config.unpaid_bundles_restore_limits && !bundle.total.is_zero();
        let Some(key) = self.spender.filter(|_| is_restorable) else { return Ok(()) };
        let (spender, day) = (Key::Spender(bundle.payer, key), restricted_key::State::day_of(self.now));
        let (series, open) = self.charge_series(spender)?.unwrap_or((bundle.sent, 0));
        self.put_interbank(spender, Some(State::Spender { series, open: open.saturating_add(1) }))?;
        self.put_interbank(Key::Charge(channel, sequence), Some(State::Charge { key, day, series }))
    }

    /// Deletes the charge of a bundle that closes, and gives back the part that did not settle.
    pub(super) fn end_bundle_charge(
        &mut self,
        (channel, sequence): BundleId,
        bundle: &Bundle,
        settled: Amount,
    ) -> Result<(), Stop> {
        if !self.config.unpaid_bundles_restore_limits {
            return Ok(());
        }
        let charge = Key::Charge(channel, sequence);
        let Some(&State::Charge { key, day, series }) = self.overlay.interbank(charge)? else { return Ok(()) };
        self.put_interbank(charge, None)?;
        let spender = Key::Spender(bundle.payer, key);
        let Some((_, open)) = self.charge_series(spender)?.filter(|(current, _)| *current == series) else {
            return Ok(());
        };
        let open = open.saturating_sub(1);
        self.put_interbank(spender, (open > 0).then_some(State::Spender { series, open }))?;
        let unpaid = bundle.total.saturating_sub(settled.get());
        if unpaid.is_zero() || day != restricted_key::State::day_of(self.now) {
            return Ok(());
        }
        self.restore_limit(restricted_key::Key { owner: Actor::Account(bundle.payer), key }, bundle.currency, unpaid)
    }

    /// Keeps the bundles that a key has sent so far from restoring its limit.
    pub(crate) fn void_bundle_charges(&mut self, granted: restricted_key::Key) -> Result<(), Stop> {
        let Actor::Account(owner) = granted.owner else { return Ok(()) };
        let spender = Key::Spender(owner, granted.key);
        if self.config.unpaid_bundles_restore_limits && self.charge_series(spender)?.is_some() {
            self.put_interbank(spender, None)?;
        }
        Ok(())
    }

    /// A key's series, and how many open bundles it has.
    fn charge_series(&mut self, spender: Key) -> Result<Option<(PaymentId, u64)>, Stop> {
        let stored = self.overlay.interbank(spender)?;
        Ok(if let Some(&State::Spender { series, open }) = stored { Some((series, open)) } else { None })
    }
}
