//! What restricted keys may sign, and what they spend.
//!
//! - each family declares the permission that its instructions need;
//! - spending is whatever an instruction takes from the available balance, whether it pays or only reserves it, the
//!   total of a net interbank bundle or a payout, and a direct debit, for whose refund the creditor is liable;
//! - no instruction is permitted that lets others debit the account uncounted, such as funding a campaign or sealing a bid.

use super::authority::keys_digest;
use super::expiry::is_over;
use super::{Execution, Stop, listed};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::codec::List;
use syndic_types::families::policy;
use syndic_types::families::restricted_key::{Key, Limit, Permission, Refusal, State, Terms};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{StateKey, StateValue};

/// What a key needs to sign an instruction.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Need {
    /// No restricted key can.
    OwnKeys,
    Permission(Permission),
    /// [`Permission::Campaign`], for an asset with the key's prefix that is no currency or security.
    Campaign(AssetCode),
    /// A permission to spend.
    Spending,
    /// The same; or from protocol 5 on, the permission for another of the owner's instructions in the transaction. Other keys
    /// could only use up idempotency keys that the owner will need.
    Claim,
}

impl Need {
    /// Whether terms meet it.
    pub(crate) fn is_met_by(
        self,
        terms: &Terms,
        overlay: &mut Overlay<'_>,
        instructions: &[Instruction],
    ) -> Result<bool, Unreadable> {
        Ok(match self {
            Self::OwnKeys => false,
            Self::Permission(permission) => terms.permissions.contains(&permission),
            Self::Spending | Self::Claim => {
                use Permission::{Auction, Gift, Hold, Offer, Refund, Transfer};
                [Transfer, Refund, Hold, Gift, Offer, Auction].iter().any(|each| terms.permissions.contains(each))
            }
            Self::Campaign(wanted) => {
                terms.permissions.contains(&Permission::Campaign)
                    && wanted.as_str().starts_with(terms.asset_prefix.as_str())
                    && is_campaign_asset(overlay, wanted, instructions)?
            }
        })
    }

    /// A redemption and its reversal move what the voucher's terms say, whatever the key's limits are.
    pub(crate) const fn counts_as_spending(self) -> bool {
        !matches!(self, Self::Permission(Permission::Redeem | Permission::Reverse))
    }
}

/// Whether an asset is neither a currency nor a security. One that is not stored is judged by every instruction of the
/// transaction that creates it.
pub(super) fn is_campaign_asset(
    overlay: &mut Overlay<'_>,
    wanted: AssetCode,
    instructions: &[Instruction],
) -> Result<bool, Unreadable> {
    let creates_currency = |instruction: &Instruction| matches!(instruction, Instruction::AssetCreate { asset, kind: AssetKind::Currency, .. } if *asset == wanted);
    Ok(overlay.asset(wanted)?.is_none_or(|state| state.kind != AssetKind::Currency)
        && !matches!(overlay.policy(policy::Key::Policy(wanted))?, Some(policy::State::Policy(own)) if own.terms.is_security)
        && !instructions.iter().any(creates_currency))
}

pub(crate) fn stored(overlay: &mut Overlay<'_>, key: Key) -> Result<Option<State>, Unreadable> {
    match overlay.get(StateKey::RestrictedKey(key))? {
        None => Ok(None),
        Some(StateValue::RestrictedKey(state)) => Ok(Some((**state).clone())),
        Some(_) => Err(Unreadable),
    }
}

/// A key that has not expired, and whose owner has kept its own keys.
pub(crate) fn valid(overlay: &mut Overlay<'_>, key: Key, now: Timestamp) -> Result<Option<State>, Unreadable> {
    let Some(state) = stored(overlay, key)? else { return Ok(None) };
    let is_valid = !is_over(state.terms.until, now) && keys_digest(overlay, key.owner)? == Some(state.granted_by);
    Ok(is_valid.then_some(state))
}

/// A holding that the transaction has written: its asset, and what was available at the start and is now.
type Written = (AssetCode, Amount, Amount);

impl Execution<'_, '_> {
    /// Runs an instruction that a restricted key signed, and charges the key with what leaves the owner's available balances.
    pub(crate) fn charged_to(&mut self, key: Key, run: impl FnOnce(&mut Self) -> Result<(), Stop>) -> Result<(), Stop> {
        let Actor::Account(account) = key.owner else { return run(self) };
        let earlier = self.written_holdings(account);
        (self.forgone, self.promised, self.spender) = (None, Vec::new(), Some(key.key));
        let applied = run(self);
        self.spender = None;
        applied?;
        for (asset, amount) in std::mem::take(&mut self.promised) {
            self.charge(key, asset, amount)?;
        }
        if let Some((asset, amount)) = self.forgone.filter(|_| self.config.releases_count_as_spending) {
            // A key without a limit for the asset works only as a payee's, whose task is to capture and release.
            let state = stored(self.overlay, key)?;
            if state.is_some_and(|state| state.terms.daily_limits.iter().any(|limit| limit.asset == asset)) {
                self.charge(key, asset, amount)?;
            }
        }
        self.decreases(account, &earlier).into_iter().try_for_each(|(asset, amount)| self.charge(key, asset, amount))
    }

    /// By how much an account's available balances have fallen since it had the `earlier` written holdings.
    pub(super) fn decreases(&self, account: AccountId, earlier: &[Written]) -> Vec<(AssetCode, Amount)> {
        let fallen = self.written_holdings(account).into_iter().filter_map(|(asset, at_start, now)| {
            let before = earlier.iter().find(|(other, ..)| *other == asset).map_or(at_start, |(_, _, then)| *then);
            (before > now).then(|| (asset, before.saturating_sub(now.get())))
        });
        fallen.collect()
    }

    pub(super) fn written_holdings(&self, owner: AccountId) -> Vec<Written> {
        let available = |value: Option<&StateValue>| {
            if let Some(StateValue::Holding(holding)) = value { holding.available } else { Amount::ZERO }
        };
        let touched = self.overlay.touched();
        let written = touched.iter().filter_map(|touched| {
            let StateKey::Holding(account, asset) = touched.key else { return None };
            (*account == owner).then(|| (*asset, available(touched.before), available(touched.after)))
        });
        written.collect()
    }

    /// Takes back part of what a key was charged today, unless the key is gone.
    pub(crate) fn restore_limit(&mut self, key: Key, asset: AssetCode, amount: Amount) -> Result<(), Stop> {
        let Some(mut state) = stored(self.overlay, key)? else { return Ok(()) };
        state.spent = listed(state.spent.iter().map(|spent| {
            let less = if spent.asset == asset { amount.get() } else { 0 };
            Limit { asset: spent.asset, amount: spent.amount.saturating_sub(less) }
        }));
        Ok(self.overlay.set(StateKey::RestrictedKey(key), Some(StateValue::RestrictedKey(Box::new(state))))?)
    }

    pub(super) fn charge(&mut self, key: Key, asset: AssetCode, wanted: Amount) -> Result<(), Stop> {
        let mut state = stored(self.overlay, key)?.ok_or(RefusalReason::RestrictedKey(Refusal::Unknown))?;
        let limit = state.terms.daily_limits.iter().find(|limit| limit.asset == asset);
        let spent = state.spent_on(self.now, asset);
        let left = Amount::new(limit.map_or(0, |limit| limit.amount.get()).saturating_sub(spent.get()));
        if wanted > left {
            return Err(RefusalReason::RestrictedKey(Refusal::DailyLimit { asset, left, wanted }).into());
        }
        let today = state.terms.daily_limits.iter().map(|limit| {
            let more = if limit.asset == asset { wanted.get() } else { 0 };
            let amount = Amount::new(state.spent_on(self.now, limit.asset).get().saturating_add(more));
            Limit { asset: limit.asset, amount }
        });
        // As many as there are limits.
        state.spent = List::try_from(today.collect::<Vec<_>>()).unwrap_or_default();
        state.day = State::day_of(self.now);
        Ok(self.overlay.set(StateKey::RestrictedKey(key), Some(StateValue::RestrictedKey(Box::new(state))))?)
    }
}
