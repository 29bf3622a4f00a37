//! Whether a voucher can be used: now, later or never, where, and why not. Internal to Syndic's crates.
//!
//! There is no second set of rules. The answer is what a redemption does on a copy of the state, in which the holder has the units.

use super::ONE;
use crate::context::BlockContext;
use crate::execution::{Execution, Stop};
use crate::state::{Overlay, StateRead, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::RefusalReason;
use syndic_types::signature::SecretKey;
use syndic_types::state::{HoldingState, StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::voucher::{SALE_BYTES_MAX, VoucherTerms, Worth, sale_digest};

/// Why a redemption is refused. It reveals no amount, and does not tell an empty fund from a frozen one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Obstacle {
    /// Its period has not begun.
    NotYetValid,
    /// The funding account lacks the money, or cannot pay for another reason.
    FundCannotPay,
    /// The shop cannot be paid.
    ShopUnavailable,
    /// The holder, or its holding of the voucher, is frozen or closed.
    HolderRestricted,
    /// Its period has ended.
    Expired,
    /// The rest of the budget is too small.
    BudgetSpent,
    /// The holder has redeemed as many as one account may.
    HolderLimit,
    /// The shop's account is closed.
    ShopClosed,
    /// The funding account is closed.
    FundClosed,
}

impl Obstacle {
    /// Whether waiting does not help. Only the reversal of a redemption can free a budget or a holder's limit.
    pub const fn is_final(self) -> bool {
        matches!(self, Self::Expired | Self::BudgetSpent | Self::HolderLimit | Self::ShopClosed | Self::FundClosed)
    }
}

/// The answer for some units of a voucher.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Availability {
    /// Each shop of the terms, with what refuses even the smallest purchase there.
    pub shops: Vec<(AccountId, Option<Obstacle>)>,
    /// If no shop can accept it: why not, at the shop that may do so first.
    pub obstacle: Option<Obstacle>,
    /// If a shop can accept it: what keeps the holder from using its whole value there.
    pub limit: Option<Obstacle>,
}

/// A redemption to try.
#[derive(Clone, Copy)]
struct Trial {
    asset: AssetCode,
    /// None stands for any holder that has redeemed nothing.
    holder: Option<AccountId>,
    units: Amount,
    shop: AccountId,
    purchase: Amount,
}

impl Execution<'_, '_> {
    fn try_redemption(&mut self, terms: &VoucherTerms, trial: Trial) -> Result<(), Stop> {
        let Trial { asset, units, shop, .. } = trial;
        let holder = trial.holder.unwrap_or(terms.fund);
        let code = SecretKey::from_seed(&[0; 32]).public();
        let sale: Text<SALE_BYTES_MAX> = "trial".parse().unwrap_or_default();
        self.overlay.remove(StateKey::Shown(code))?;
        self.overlay.remove(StateKey::Sale(shop, sale_digest(&sale)))?;
        let own = self.holding(holder, asset)?.state;
        let mut holding = HoldingState { available: own.available.max(units), ..own };
        if trial.holder.is_none() {
            self.overlay.remove(StateKey::VoucherHolder(holder, asset))?;
            holding.frozen = None;
        }
        self.overlay.set(StateKey::Holding(holder, asset), Some(StateValue::Holding(holding)))?;
        let mut state = self.existing_asset(asset)?.clone();
        state.supply = state.supply.max(units);
        self.overlay.set(StateKey::Asset(asset), Some(StateValue::Asset(state)))?;
        self.voucher_show(holder, asset, units, code, self.now.saturating_add(1))?;
        self.voucher_accept(code, shop, trial.purchase, &sale)
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "a redemption has only a few of all refusals")]
fn obstacle_of(reason: &RefusalReason, terms: &VoucherTerms, trial: Trial, now: Timestamp) -> Obstacle {
    match *reason {
        _ if now >= terms.until => Obstacle::Expired,
        RefusalReason::NotYetValid(_) | RefusalReason::RequiredTime { .. } => Obstacle::NotYetValid,
        RefusalReason::BudgetSpent { .. } => Obstacle::BudgetSpent,
        RefusalReason::RedeemedEnough { .. } => Obstacle::HolderLimit,
        RefusalReason::AccountClosed(account) if account == terms.fund => Obstacle::FundClosed,
        RefusalReason::AccountClosed(account) if account == trial.shop => Obstacle::ShopClosed,
        RefusalReason::AccountClosed(_) => Obstacle::HolderRestricted,
        RefusalReason::AccountFrozen { account, .. } | RefusalReason::HoldingFrozen { account, .. } => match account {
            _ if Some(account) == trial.holder => Obstacle::HolderRestricted,
            _ if account == terms.fund => Obstacle::FundCannotPay,
            _ => Obstacle::ShopUnavailable,
        },
        _ => Obstacle::FundCannotPay,
    }
}

/// The purchase that uses the whole value of one voucher, or of a stored balance.
fn full_purchase(terms: &VoucherTerms, units: Amount) -> Amount {
    let purchase = match terms.worth {
        Worth::Face(face) => face,
        Worth::Share { .. } => Amount::MAX,
        Worth::Balance => units,
    };
    purchase.max(terms.spend_min)
}

/// Whether an account could use so many units of a voucher if it had them. Without a holder, the answer is for anybody who has
/// redeemed none. Gives none if the asset is no voucher.
///
/// # Errors
/// The state could not be read.
pub fn voucher_availability(
    state: &impl StateRead,
    moment: BlockContext,
    asset: AssetCode,
    holder: Option<AccountId>,
    units: Amount,
) -> Result<Option<Availability>, Unreadable> {
    let Some(StateValue::VoucherTerms(kind)) = state.get(&StateKey::VoucherTerms(asset))? else { return Ok(None) };
    let terms = &kind.terms;
    let units = units.max(ONE);
    let presented = if terms.worth == Worth::Balance { units } else { ONE };
    let attempt = |shop: AccountId, purchase: Amount| {
        let trial = Trial { asset, holder, units: presented, shop, purchase };
        let mut overlay = Overlay::new(state);
        overlay.begin();
        match Execution::new(&mut overlay, moment, TransactionId(Digest::ZERO), &[])?.try_redemption(terms, trial) {
            Ok(()) => Ok(None),
            Err(Stop::Refused(reason)) => Ok(Some(obstacle_of(&reason, terms, trial, moment.now))),
            Err(Stop::Unreadable) => Err(Unreadable),
        }
    };
    let smallest = terms.smallest_purchase();
    let shops = terms.redeemers.iter().map(|shop| Ok((*shop, attempt(*shop, smallest)?)));
    let shops = shops.collect::<Result<Vec<_>, Unreadable>>()?;
    let mut open = shops.iter().filter(|(_, obstacle)| obstacle.is_none()).map(|(shop, _)| *shop).peekable();
    if open.peek().is_none() {
        let obstacle = shops.iter().filter_map(|(_, obstacle)| *obstacle).min_by_key(|own| own.is_final());
        return Ok(Some(Availability { shops, obstacle, limit: None }));
    }
    let mut limit = (!kind.budget_covers(units)).then_some(Obstacle::BudgetSpent);
    // The fund pays nothing in its own shop, and the same in all others.
    let shop = open.min_by_key(|shop| *shop == terms.fund);
    if let Some(shop) = shop.filter(|_| limit.is_none()) {
        limit = attempt(shop, full_purchase(terms, presented))?;
    }
    Ok(Some(Availability { shops, obstacle: None, limit }))
}

#[cfg(test)]
mod tests;
