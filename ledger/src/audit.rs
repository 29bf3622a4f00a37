//! The audit: reads a whole state and proves conservation, with arithmetic of its own.
//!
//! - it calls nothing that execution uses;
//! - every asset's supply is the sum of its holdings, every account's count that of its holdings;
//! - what is set aside, asked for and redeemed keeps to its terms.

mod history;
mod vouchers;

pub use history::{HistoryAudit, HistoryViolation};

use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::auction::AuctionKind;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::request::RequestState;
use syndic_types::state::{AccountStatus, AssetState, HoldingState, PaymentState, StateKey, StateValue};
use syndic_types::voucher::Shown;
use vouchers::Vouchers;

/// The most violations that a report lists; further ones are only counted.
pub const VIOLATIONS_LISTED_MAX: usize = 1000;

/// What an audit found.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AuditReport {
    /// Every asset, in ascending order of codes.
    pub assets: Vec<AssetAudit>,
    /// How many accounts there are.
    pub accounts: u64,
    /// How many holdings there are.
    pub holdings: u64,
    /// What is wrong, at most [`VIOLATIONS_LISTED_MAX`] of it.
    pub violations: Vec<Violation>,
    /// How much more is wrong.
    pub violations_omitted: u64,
}

/// One asset in an audit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AssetAudit {
    /// The asset.
    pub asset: AssetCode,
    /// Digits after the decimal sign.
    pub decimals: u8,
    /// What was minted less what was burned, in minor units.
    pub supply: Amount,
    /// What the holdings sum to, in minor units.
    pub held: u128,
    /// How many accounts hold some.
    pub holders: u64,
}

/// A rule that a state breaks.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Violation {
    /// A supply is not what the holdings sum to.
    #[error("{asset}: the supply is {supply} minor units, the holdings sum to {held}")]
    SupplyDiffers {
        /// Which asset.
        asset: AssetCode,
        /// The supply.
        supply: Amount,
        /// The sum.
        held: u128,
    },
    /// A supply is above its bound.
    #[error("{asset}: the supply is {supply} minor units, the bound is {max}")]
    SupplyAboveBound {
        /// Which asset.
        asset: AssetCode,
        /// The supply.
        supply: Amount,
        /// The bound.
        max: Amount,
    },
    /// A holding of an asset that does not exist.
    #[error("there are holdings of {0}, which does not exist")]
    UnknownAsset(AssetCode),
    /// A holding of an account that does not exist.
    #[error("there are holdings of {0}, which does not exist")]
    UnknownAccount(AccountId),
    /// A holding of nothing that is not frozen is stored.
    #[error("{account} has a stored holding of no {asset}")]
    EmptyHolding {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
    },
    /// An account's count of holdings is wrong.
    #[error("{account} counts {recorded} holdings, it has {found}")]
    HoldingsMiscounted {
        /// Which account.
        account: AccountId,
        /// What it counts.
        recorded: u64,
        /// What there is.
        found: u64,
    },
    /// A closed account holds something.
    #[error("{0} is closed and holds something")]
    ClosedAccountHolds(AccountId),
    /// More was refunded than paid.
    #[error("{refunded} of {amount} minor units were refunded of the payment by instruction {} of transaction {}", .payment.instruction, .payment.transaction)]
    RefundedTooMuch {
        /// Which payment.
        payment: PaymentId,
        /// How much was paid.
        amount: Amount,
        /// How much was given back.
        refunded: Amount,
    },
    /// What a holding has reserved is not what is left of its holder's gifts and offers.
    #[error("{account} has other {asset} reserved than its gifts and offers have left")]
    ReservedDiffers {
        /// Whose.
        account: AccountId,
        /// Of what.
        asset: AssetCode,
    },
    /// There are codes or redemptions of an asset that is no voucher.
    #[error("{0} was shown or redeemed as a voucher, and has no terms")]
    NoTerms(AssetCode),
    /// A fund has paid more for vouchers than their terms say.
    #[error("{paid} minor units were paid for {asset}, the budget is {budget}")]
    BudgetExceeded {
        /// Which vouchers.
        asset: AssetCode,
        /// The most that is paid for them in all.
        budget: Amount,
        /// What was paid.
        paid: Amount,
    },
    /// The terms count fewer redemptions, or less paid for them, than their codes say.
    #[error("more {0} were redeemed, or for more, than its terms count")]
    RedemptionsMissing(AssetCode),
    /// An account has redeemed more vouchers than their terms say.
    #[error("{account} has redeemed {redeemed} {asset}, {most} are allowed")]
    RedeemedTooOften {
        /// Whose.
        account: AccountId,
        /// Which vouchers.
        asset: AssetCode,
        /// How many it redeemed.
        redeemed: u32,
        /// How many the terms allow.
        most: u32,
    },
    /// What is noted of an account's vouchers is not what it has, shows and redeemed.
    #[error("what is noted of the {asset} of {account} is not what it has, shows and redeemed")]
    VouchersMiscounted {
        /// Whose.
        account: AccountId,
        /// Which vouchers.
        asset: AssetCode,
    },
    /// A sale counts less than its vouchers were worth, or a group twice.
    #[error("a sale of {0} counts less than its vouchers were worth, or a group twice")]
    SaleMiscounted(AccountId),
    /// A request was paid more often than it says.
    #[error("{paid} payments of the request by instruction {} of transaction {}, which wants {times}", .request.instruction, .request.transaction)]
    RequestPaidTooOften {
        /// Which request.
        request: PaymentId,
        /// How often it can be paid.
        times: u32,
        /// How often it was.
        paid: u32,
    },
    /// A key holds a value of another kind.
    #[error("a key holds a value of another kind: {0:?}")]
    WrongKind(StateKey),
}

/// Audits a state, given as all its entries in any order, each once.
pub fn audit(entries: impl Iterator<Item = (StateKey, StateValue)>) -> AuditReport {
    let mut audit = Audit::default();
    for (key, value) in entries {
        audit.take(key, &value);
    }
    audit.finish()
}

#[derive(Default)]
struct Audit {
    report: AuditReport,
    assets: BTreeMap<AssetCode, AssetFinding>,
    accounts: BTreeMap<AccountId, AccountFinding>,
    reserved: BTreeMap<(AccountId, AssetCode), i128>,
    vouchers: Vouchers,
}

#[derive(Default)]
struct AssetFinding {
    state: Option<AssetState>,
    held: u128,
    holders: u64,
}

#[derive(Default)]
struct AccountFinding {
    /// Its own count, and whether it is closed.
    recorded: Option<(u64, bool)>,
    found: u64,
}

impl Audit {
    fn violation(&mut self, violation: Violation) {
        if self.report.violations.len() < VIOLATIONS_LISTED_MAX {
            self.report.violations.push(violation);
        } else {
            self.report.violations_omitted = self.report.violations_omitted.saturating_add(1);
        }
    }

    fn take(&mut self, key: StateKey, value: &StateValue) {
        match (key, value) {
            (StateKey::Asset(asset), StateValue::Asset(state)) => {
                self.assets.entry(asset).or_default().state = Some(state.clone());
            }
            (StateKey::Account(account), StateValue::Account(state)) => {
                let is_closed = state.status == AccountStatus::Closed;
                self.accounts.entry(account).or_default().recorded = Some((u64::from(state.holdings), is_closed));
            }
            (StateKey::Holding(account, asset), StateValue::Holding(state)) => self.take_holding(account, asset, state),
            (StateKey::Payment(payment), StateValue::Payment(state)) => self.take_payment(payment, state),
            (StateKey::Chain, StateValue::Chain(state)) => self.vouchers.now = state.timestamp,
            (StateKey::Request(request), StateValue::Request(state)) => self.take_request(request, state),
            (StateKey::VoucherTerms(asset), StateValue::VoucherTerms(state)) => self.vouchers.take_terms(asset, state),
            (StateKey::VoucherHolder(account, asset), StateValue::VoucherHolder(state)) => {
                self.vouchers.take_holder(account, asset, state);
            }
            (StateKey::Sale(by, number), StateValue::Sale(state)) => self.vouchers.take_sale(by, number, state),
            (StateKey::Parameters, StateValue::Parameters(_))
            | (StateKey::Institution(_), StateValue::Institution(_))
            | (StateKey::Order(..), StateValue::Order(_))
            | (StateKey::Record(..), StateValue::Record(_))
            | (StateKey::TransactionIds(_), StateValue::TransactionIds(_))
            | (StateKey::OrderedBatches(_), StateValue::OrderedBatches(_))
            | (StateKey::Ending(_), StateValue::Ending(_))
            | (StateKey::EndingItem(..), StateValue::EndingItem(_))
            | (StateKey::Roster, StateValue::Roster(_))
            | (StateKey::Proposal(_), StateValue::Proposal(_))
            | (StateKey::FormerVoteKeys(_), StateValue::FormerVoteKeys(_))
            | (StateKey::Sponsorship(_), StateValue::Sponsorship(_)) => {}
            (StateKey::Gift(_), StateValue::Gift(gift)) => {
                let left = gift.left.iter().map(|share| i128::from(share.get())).fold(0, i128::saturating_add);
                self.reserve(gift.from, gift.asset, left.saturating_neg());
            }
            (StateKey::Auction(_), StateValue::Auction(state)) if state.is_settled => {}
            (StateKey::Auction(_), StateValue::Auction(state)) => {
                let (lot, currency) = (state.auction.lot, state.auction.least.asset);
                self.reserve(state.auction.from, lot.asset, i128::from(lot.amount.get()).saturating_neg());
                if let Some(best) = state.best {
                    self.reserve(best.by, currency, i128::from(best.amount.get()).saturating_neg());
                }
                if let AuctionKind::Sealed { deposit, .. } = state.auction.kind {
                    for bid in state.sealed.iter().filter(|bid| bid.revealed.is_none()) {
                        self.reserve(bid.by, currency, i128::from(deposit.get()).saturating_neg());
                    }
                }
            }
            (StateKey::Shown(_), StateValue::Shown(state)) => {
                let units = if state.shown == Shown::Open { i128::from(state.amount.get()) } else { 0 };
                self.reserve(state.from, state.asset, units.saturating_neg());
                self.vouchers.take_code(state);
            }
            (StateKey::Offer(_), StateValue::Offer(state)) => {
                for (leg, left) in state.offer.give.iter().zip(&state.left) {
                    self.reserve(state.offer.from, leg.asset, i128::from(left.get()).saturating_neg());
                }
            }
            (key, _) => self.violation(Violation::WrongKind(key)),
        }
    }

    /// What a holding has reserved counts up, what is left of its gifts and offers counts down: in the end nothing may remain.
    fn reserve(&mut self, account: AccountId, asset: AssetCode, units: i128) {
        if units != 0 {
            let sum = self.reserved.entry((account, asset)).or_default();
            *sum = sum.saturating_add(units);
            if *sum == 0 {
                self.reserved.remove(&(account, asset));
            }
        }
    }

    fn take_holding(&mut self, account: AccountId, asset: AssetCode, state: &HoldingState) {
        self.reserve(account, asset, i128::from(state.held.get()));
        let total = u128::from(state.available.get()).saturating_add(u128::from(state.held.get()));
        self.report.holdings = self.report.holdings.saturating_add(1);
        if total == 0 && state.frozen.is_none() {
            self.violation(Violation::EmptyHolding { account, asset });
        }
        // Entries may come in any order: what is not known yet may be a voucher.
        let kind = self.assets.get(&asset).and_then(|finding| finding.state.as_ref()).map(|state| state.kind);
        if kind.is_none_or(|kind| kind == AssetKind::Voucher) {
            self.vouchers.take_units(account, asset, total);
        }
        let one = u64::from(total > 0);
        let of_asset = self.assets.entry(asset).or_default();
        // 2^64 holdings of 2^65 units do not fill 129 bits; saturation would show as a difference.
        of_asset.held = of_asset.held.saturating_add(total);
        of_asset.holders = of_asset.holders.saturating_add(one);
        let of_account = self.accounts.entry(account).or_default();
        of_account.found = of_account.found.saturating_add(one);
    }

    fn take_payment(&mut self, payment: PaymentId, state: &PaymentState) {
        if state.refunded > state.amount {
            self.violation(Violation::RefundedTooMuch { payment, amount: state.amount, refunded: state.refunded });
        }
    }

    fn take_request(&mut self, request: PaymentId, state: &RequestState) {
        let paid = state.paid;
        if let Some(times) = state.request.times.filter(|times| paid > *times) {
            self.violation(Violation::RequestPaidTooOften { request, times, paid });
        }
    }

    fn finish(mut self) -> AuditReport {
        for (account, asset) in std::mem::take(&mut self.reserved).into_keys() {
            self.violation(Violation::ReservedDiffers { account, asset });
        }
        for (asset, finding) in std::mem::take(&mut self.assets) {
            let Some(state) = finding.state else {
                self.violation(Violation::UnknownAsset(asset));
                continue;
            };
            let (supply, held) = (state.supply, finding.held);
            if u128::from(supply.get()) != held {
                self.violation(Violation::SupplyDiffers { asset, supply, held });
            }
            if let Some(max) = state.supply_max.filter(|max| supply > *max) {
                self.violation(Violation::SupplyAboveBound { asset, supply, max });
            }
            let holders = finding.holders;
            self.report.assets.push(AssetAudit { asset, decimals: state.decimals, supply, held, holders });
        }
        for (account, finding) in std::mem::take(&mut self.accounts) {
            let Some((recorded, is_closed)) = finding.recorded else {
                self.violation(Violation::UnknownAccount(account));
                continue;
            };
            self.report.accounts = self.report.accounts.saturating_add(1);
            if recorded != finding.found {
                self.violation(Violation::HoldingsMiscounted { account, recorded, found: finding.found });
            }
            if is_closed && finding.found > 0 {
                self.violation(Violation::ClosedAccountHolds(account));
            }
        }
        for violation in std::mem::take(&mut self.vouchers).finish() {
            self.violation(violation);
        }
        self.report
    }
}

#[cfg(test)]
mod tests;
