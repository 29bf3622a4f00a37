//! Gifts: create, claim, return.
//!
//! - what is given stays with the giver, reserved, until it is claimed; where nothing of the giver's moves, the claim waits;
//! - only the link's key claims, and its signature covers who receives: what is seen on the way can't be turned elsewhere;
//! - an account claims once. Which share of a red packet it gets is drawn from the reveal of the very block that executes the
//!   claim, so no place in the row is better than another; nothing in the transaction comes after the draw that could refuse it;
//! - what is over by time returns by an instruction that needs nobody's signature: every node sends it.

mod checks;
mod history;

use super::account::opened;
use super::card;
use crate::checks::Rule;
use crate::execution::expiry::{self, is_over};
use crate::execution::expiry::{Expires, Reservation};
use crate::execution::not_zero;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Expiry, Family, HoldingKey, Profile};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::account::Label;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{List, Version};
use syndic_types::families::restricted_key::Permission;
use syndic_types::gift::{Claimed, GIFT_SHARES_MAX, Gift, GiftDivision, GiftState, Receiver, draw};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::GiftInstruction;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Invariant;
use syndic_types::receipt::{KeyFault, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::KeyPrefix;
use syndic_types::state::{EndingKey, InstitutionState, InstitutionStatus, SponsorshipState, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = GiftInstruction<'a>;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::ReservesAreExplained, checks::gifts_add_up)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: GiftInstruction<'_>) -> Profile {
        let (class, key) = match instruction {
            GiftInstruction::GiftCreate(gift) => (Class::Ordinary, Some(gift.key)),
            GiftInstruction::GiftClaim { gift, .. } => (Class::Ordinary, Some(*gift)),
            GiftInstruction::GiftReturn { gift } => (Class::Releases, Some(*gift)),
            GiftInstruction::Sponsor { .. } => (Class::Ordinary, None),
        };
        Profile { class, long_entry: key.map(StateKey::Gift) }
    }

    fn permission(instruction: GiftInstruction<'_>) -> Need {
        match instruction {
            GiftInstruction::GiftCreate(_) | GiftInstruction::GiftReturn { .. } => Need::Permission(Permission::Gift),
            GiftInstruction::GiftClaim { .. } | GiftInstruction::Sponsor { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: GiftInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            GiftInstruction::GiftCreate(gift) => signers.account(gift.from),
            GiftInstruction::GiftClaim { gift, .. } => signers.link(*gift),
            GiftInstruction::GiftReturn { gift } => {
                if let Some(paper) = card::stored(signers.overlay, *gift)? {
                    return signers.owner_until_expiry(Some(paper), RefusalReason::NoGift(*gift));
                }
                let found = known_gift(signers.overlay, *gift, signers.now)?;
                signers.owner_until_expiry(found, RefusalReason::NoGift(*gift))
            }
            GiftInstruction::Sponsor { by, .. } => signers.administrator_of(*by),
        }
    }

    fn apply(instruction: GiftInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            GiftInstruction::GiftCreate(gift) => execution.gift_create(gift),
            GiftInstruction::GiftClaim { gift, to } => match card::stored(execution.overlay, *gift)? {
                Some(paper) => execution.move_card(*gift, paper, to),
                None => execution.gift_claim(*gift, to, to.account()).map(drop),
            },
            GiftInstruction::GiftReturn { gift } => match card::stored(execution.overlay, *gift)? {
                Some(paper) => execution.expire_card(*gift, paper),
                None => execution.gift_return(*gift),
            },
            GiftInstruction::Sponsor { by, accounts } => execution.sponsor(*by, *accounts),
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Gift];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (StateKey::Gift(gift), StateValue::Gift(state)) = (key, value) else { return None };
        Reservation::of(state, || format!("gift {gift}"), Instruction::GiftReturn { gift: *gift })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Gift(key) = key else { return Ok(false) };
        let stored = overlay.gift(key)?.cloned();
        expiry::is_forgotten(overlay, stored, now)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        if let StateKey::Gift(gift) = key { execution.gift_return(gift) } else { Ok(()) }
    }
}

impl Expires for GiftState {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.until
    }

    fn is_open(&self) -> bool {
        !self.left.is_empty()
    }

    fn owner(&self) -> AccountId {
        self.from
    }
}

fn known_gift(overlay: &mut Overlay<'_>, key: PublicKey, now: Timestamp) -> Result<Option<GiftState>, Unreadable> {
    let stored = overlay.gift(key)?.cloned();
    expiry::known(overlay, stored, now)
}

impl Execution<'_, '_> {
    fn gift_create(&mut self, gift: &Gift) -> Result<(), Stop> {
        let Gift { from, asset, amount, shares, division, key, until, ref note } = *gift;
        self.existing_asset(asset)?;
        let giver = self.standing(from)?;
        if known_gift(self.overlay, key, self.now)?.is_some() || card::stored(self.overlay, key)?.is_some() {
            return Err(RefusalReason::GiftExists(key).into());
        }
        giver.not_closed()?;
        not_zero(amount)?;
        if shares == 0 || usize::from(shares) > GIFT_SHARES_MAX || u64::from(shares) > amount.get() {
            return Err(RefusalReason::SharesMalformed.into());
        }
        self.check_deadline(until)?;
        key.check_registrable().map_err(|_| RefusalReason::BadKeys(KeyFault::Unusable))?;
        self.reserve_for_payment(from, asset, amount)?;
        let left = divided(amount, shares, division, &self.moment.randomness, &key);
        let state = GiftState {
            version: Version,
            from,
            asset,
            amount,
            shares,
            division,
            created: self.now,
            until,
            note: note.clone(),
            left: List::try_from(left).unwrap_or_default(),
            claimed: List::new(),
            returned: Amount::ZERO,
        };
        self.put_gift(key, state)
    }

    /// Pays a share to `to`, lists it under `by`, and gives its amount.
    pub(super) fn gift_claim(&mut self, gift: PublicKey, to: &Receiver, by: AccountId) -> Result<Amount, Stop> {
        let mut state = known_gift(self.overlay, gift, self.now)?.ok_or(RefusalReason::NoGift(gift))?;
        let account = to.account();
        if let Some(first) = state.claimed.iter().find(|claimed| claimed.by == by) {
            return Err(RefusalReason::GiftClaimed { by, at: first.at }.into());
        }
        if is_over(state.until, self.now) || !state.returned.is_zero() {
            return Err(RefusalReason::GiftOver(state.until).into());
        }
        if state.left.is_empty() {
            let last = state.claimed.iter().last().map_or(state.created, |claimed| claimed.at);
            return Err(RefusalReason::GiftEmpty(last).into());
        }
        self.check_not_paused(state.from, state.asset)?;
        if state.division == GiftDivision::Random && !self.is_last() {
            return Err(RefusalReason::ClaimNotLast.into());
        }
        self.admit_claimant(state.from, state.asset, to)?;
        let mut left = state.left.into_vec();
        let place = match state.division {
            GiftDivision::Equal => 0,
            GiftDivision::Random => {
                let (claims, count) = (state.claimed.len(), u64::try_from(left.len()).unwrap_or_default());
                // After the draws of the division itself, which took less than a thousand.
                let number = u32::try_from(claims).unwrap_or_default().saturating_add(1_000);
                usize::try_from(draw(&self.moment.randomness, &gift, number, count)).unwrap_or_default()
            }
        };
        let amount = left.remove(place);
        self.pay_reserved((state.from, account), state.asset, amount)?;
        let mut claimed = state.claimed.into_vec();
        claimed.push(Claimed { by, amount, at: self.now });
        // As many as there were shares.
        state.left = List::try_from(left).unwrap_or_default();
        state.claimed = List::try_from(claimed).unwrap_or_default();
        self.put_gift(gift, state).map(|()| amount)
    }

    /// Checks that a receiver may take what an account has put up, and opens its account if that is new.
    pub(super) fn admit_claimant(&mut self, from: AccountId, asset: AssetCode, to: &Receiver) -> Result<(), Stop> {
        let account = to.account();
        if let Receiver::New { institution, keys } = to {
            match self.overlay.account(account)?.map(|state| state.keys == *keys) {
                Some(true) => {}
                // Somebody opened the number for keys of his own.
                Some(false) => return Err(RefusalReason::AccountExists(account).into()),
                None => {
                    self.check_keys(keys)?;
                    self.check_not_shadowed(account)?;
                    self.use_sponsorship(*institution)?;
                    let value = StateValue::Account(opened(keys.clone(), Label::default(), self.now));
                    self.overlay.set(StateKey::Account(account), Some(value))?;
                }
            }
        }
        let (giver, receiver) = (self.standing(from)?, self.standing(account)?.not_closed()?);
        if from == account {
            return Err(RefusalReason::SelfTransfer(account).into());
        }
        giver.may_be_taken_from(self.config)?;
        receiver.may_receive()?;
        self.holding(from, asset)?.may_be_taken_from(self.config)?;
        self.check_still_offered(from, asset)
    }

    pub(super) fn gift_return(&mut self, gift: PublicKey) -> Result<(), Stop> {
        let mut state = known_gift(self.overlay, gift, self.now)?.ok_or(RefusalReason::NoGift(gift))?;
        if state.left.is_empty() {
            return Err(RefusalReason::GiftOver(state.until).into());
        }
        // All of it fits into the amount of the gift.
        let sum = state.left.iter().fold(0u64, |sum, share| sum.saturating_add(share.get()));
        self.release_to(state.from, state.asset, Amount::new(sum))?;
        self.concerned.push(state.from);
        (state.left, state.returned) = (List::new(), Amount::new(sum));
        self.put_gift(gift, state)
    }

    fn put_gift(&mut self, key: PublicKey, state: GiftState) -> Result<(), Stop> {
        if state.left.is_empty() {
            // Whoever opens the link again sees for a while what became of it.
            expiry::forget(self.overlay, &state, self.now, EndingKey::Gift(key))?;
        }
        Ok(self.overlay.set(StateKey::Gift(key), Some(StateValue::Gift(state)))?)
    }

    pub(crate) fn sponsor(&mut self, by: InstitutionCode, accounts: u32) -> Result<(), Stop> {
        let state = SponsorshipState { version: Version, accounts };
        let value = (accounts > 0).then_some(StateValue::Sponsorship(state));
        Ok(self.overlay.set(StateKey::Sponsorship(by), value)?)
    }

    /// An institution lets gifts open so many accounts; one less from now on.
    fn use_sponsorship(&mut self, institution: InstitutionCode) -> Result<(), Stop> {
        let left = self.overlay.sponsorship(institution)?.map_or(0, |state| state.accounts);
        let accounts = left.checked_sub(1).ok_or(RefusalReason::NotSponsored(institution))?;
        let is_active = |state: &InstitutionState| state.status == InstitutionStatus::Active;
        if !self.overlay.institution(institution)?.is_some_and(is_active) {
            return Err(RefusalReason::InstitutionInactive(institution).into());
        }
        self.sponsor(institution, accounts)
    }
}

/// The shares of a gift. By chance: each is drawn evenly up to twice the mean of what is left, and the last is the rest; which of
/// them somebody gets is drawn again when it is claimed.
fn divided(amount: Amount, shares: u16, division: GiftDivision, randomness: &Digest, key: &PublicKey) -> Vec<Amount> {
    let mut left = amount.get();
    let mut parts = Vec::new();
    for place in 0..shares {
        let others = u64::from(shares.saturating_sub(place).saturating_sub(1));
        let count = others.saturating_add(1);
        let mean = left.checked_div(count).unwrap_or_default();
        let part = match division {
            _ if others == 0 => left,
            // Rounded up: the first get the units that are over.
            GiftDivision::Equal => left.div_ceil(count),
            GiftDivision::Random => {
                let most = mean.saturating_mul(2).min(left.saturating_sub(others));
                draw(randomness, key, u32::from(place), most).saturating_add(1).min(most)
            }
        };
        left = left.saturating_sub(part);
        parts.push(Amount::new(part));
    }
    parts
}

/// The shares of a red packet, for the test of their fairness.
#[cfg(test)]
pub(crate) fn divided_for_tests(amount: u64, shares: u16, randomness: &Digest, key: &PublicKey) -> Vec<u64> {
    divided(Amount::new(amount), shares, GiftDivision::Random, randomness, key)
        .iter()
        .map(|share| share.get())
        .collect()
}
