//! What restricted keys may sign, and what they spend.
//!
//! - an instruction that is not listed here needs the owner's own keys;
//! - spending is whatever an instruction takes from the available balance, whether it pays or only reserves it;
//! - no instruction is permitted that lets others debit the account later, such as funding a campaign or sealing a bid.

use super::{Execution, Stop};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::codec::List;
use syndic_types::families::restricted_key::{Key, Limit, Permission, Refusal, State, Terms};
use syndic_types::families::{policy, sealed};
use syndic_types::instruction::{
    Actor, AssetInstruction, AuctionInstruction, FamilyInstruction, GiftInstruction, Instruction, PaymentInstruction,
    RequestInstruction, VoucherInstruction,
};
use syndic_types::numbers::Amount;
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
    /// A permission to spend. Other keys could only use up idempotency keys that the owner will need.
    Spending,
}

impl Need {
    pub(crate) fn of(instruction: &Instruction) -> Self {
        use Permission as P;
        Self::Permission(match instruction.family() {
            FamilyInstruction::Payment(PaymentInstruction::Transfer(_) | PaymentInstruction::Split { .. })
            | FamilyInstruction::Request(RequestInstruction::RequestPay { .. }) => P::Transfer,
            FamilyInstruction::Payment(PaymentInstruction::Refund { .. }) => P::Refund,
            FamilyInstruction::PaymentReturn(_) => P::Refund,
            FamilyInstruction::Sealed(sealed::Instruction::Attach { .. }) => P::Transfer,
            FamilyInstruction::Hold(_) => P::Hold,
            FamilyInstruction::Gift(GiftInstruction::GiftCreate(_) | GiftInstruction::GiftReturn { .. }) => P::Gift,
            FamilyInstruction::Campaign(_) => P::Gift,
            FamilyInstruction::Offer(_) => P::Offer,
            FamilyInstruction::Auction(
                AuctionInstruction::AuctionCreate(_)
                | AuctionInstruction::AuctionBid { .. }
                | AuctionInstruction::AuctionSettle { .. },
            ) => P::Auction,
            FamilyInstruction::Request(
                RequestInstruction::RequestCreate(_) | RequestInstruction::RequestCancel { .. },
            ) => P::Request,
            FamilyInstruction::Voucher(
                VoucherInstruction::VoucherShow { .. } | VoucherInstruction::VoucherWithdraw { .. },
            ) => P::Present,
            FamilyInstruction::Voucher(VoucherInstruction::VoucherAccept { .. }) => P::Redeem,
            FamilyInstruction::Voucher(VoucherInstruction::VoucherReverse { .. }) => P::Reverse,
            FamilyInstruction::Record(_) => P::Record,
            FamilyInstruction::Voucher(VoucherInstruction::VoucherTerms { asset, .. })
            | FamilyInstruction::Asset(
                AssetInstruction::AssetCreate { asset, .. } | AssetInstruction::AssetMint { asset, .. },
            ) => return Self::Campaign(*asset),
            FamilyInstruction::Idempotency(_) => return Self::Spending,
            FamilyInstruction::Payment(PaymentInstruction::Require(_))
            | FamilyInstruction::Gift(GiftInstruction::GiftClaim { .. } | GiftInstruction::Sponsor { .. })
            | FamilyInstruction::Auction(
                AuctionInstruction::AuctionSeal { .. } | AuctionInstruction::AuctionReveal { .. },
            )
            | FamilyInstruction::Asset(
                AssetInstruction::AssetBurn { .. } | AssetInstruction::AssetFreezeHolder { .. },
            )
            | FamilyInstruction::Account(_)
            | FamilyInstruction::Governance(_)
            | FamilyInstruction::Validator(_)
            | FamilyInstruction::RestrictedKey(_)
            | FamilyInstruction::Alias(_)
            | FamilyInstruction::Payout(_)
            | FamilyInstruction::Mandate(_)
            | FamilyInstruction::StandingOrder(_)
            | FamilyInstruction::Attestation(_)
            | FamilyInstruction::Agreement(_)
            | FamilyInstruction::Settlement(_)
            | FamilyInstruction::Fx(_)
            | FamilyInstruction::Policy(_)
            | FamilyInstruction::Distribution(_)
            | FamilyInstruction::Kyc(_)
            | FamilyInstruction::Contract(_)
            | FamilyInstruction::Sealed(_)
            | FamilyInstruction::KeyRecovery(_) => return Self::OwnKeys,
        })
    }

    /// Whether terms meet it. An asset that is not stored is judged by every instruction of the transaction that creates it.
    pub(crate) fn is_met_by(
        self,
        terms: &Terms,
        overlay: &mut Overlay<'_>,
        instructions: &[Instruction],
    ) -> Result<bool, Unreadable> {
        Ok(match self {
            Self::OwnKeys => false,
            Self::Permission(permission) => terms.permissions.contains(&permission),
            Self::Spending => {
                use Permission::{Auction, Gift, Hold, Offer, Refund, Transfer};
                [Transfer, Refund, Hold, Gift, Offer, Auction].iter().any(|each| terms.permissions.contains(each))
            }
            Self::Campaign(wanted) => {
                let creates_currency = |instruction: &Instruction| matches!(instruction, Instruction::AssetCreate { asset, kind: AssetKind::Currency, .. } if *asset == wanted);
                terms.permissions.contains(&Permission::Campaign)
                    && wanted.as_str().starts_with(terms.asset_prefix.as_str())
                    && overlay.asset(wanted)?.is_none_or(|state| state.kind != AssetKind::Currency)
                    && !matches!(overlay.policy(policy::Key::Policy(wanted))?, Some(policy::State::Policy(own)) if own.terms.is_security)
                    && !instructions.iter().any(creates_currency)
            }
        })
    }

    /// A redemption and its reversal move what the voucher's terms say, whatever the key's limits are.
    pub(crate) const fn counts_as_spending(self) -> bool {
        !matches!(self, Self::Permission(Permission::Redeem | Permission::Reverse))
    }
}

pub(crate) fn stored(overlay: &mut Overlay<'_>, key: Key) -> Result<Option<State>, Unreadable> {
    match overlay.get(StateKey::RestrictedKey(key))? {
        None => Ok(None),
        Some(StateValue::RestrictedKey(state)) => Ok(Some((**state).clone())),
        Some(_) => Err(Unreadable),
    }
}

/// A holding that the transaction has written: its asset, and what was available at the start and is now.
type Written = (AssetCode, Amount, Amount);

impl Execution<'_, '_> {
    /// Runs an instruction that a restricted key signed, and charges the key with what leaves the owner's available balances.
    pub(crate) fn charged_to(&mut self, key: Key, run: impl FnOnce(&mut Self) -> Result<(), Stop>) -> Result<(), Stop> {
        let Actor::Account(account) = key.owner else { return run(self) };
        let earlier = self.written_holdings(account);
        run(self)?;
        for (asset, at_start, now) in self.written_holdings(account) {
            let before = earlier.iter().find(|(other, ..)| *other == asset).map_or(at_start, |(_, _, then)| *then);
            if before > now {
                self.charge(key, asset, Amount::new(before.get().saturating_sub(now.get())))?;
            }
        }
        Ok(())
    }

    fn written_holdings(&self, owner: AccountId) -> Vec<Written> {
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

    fn charge(&mut self, key: Key, asset: AssetCode, wanted: Amount) -> Result<(), Stop> {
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
