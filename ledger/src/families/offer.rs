//! Offers: create, take, return.
//!
//! - what is offered stays with who offers it, reserved: so it is there when somebody takes it, and never escapes a freeze;
//! - an exchange rounds against who takes, by less than a unit, and gives nothing for a payment that is worth less than one.

mod checks;
mod history;

use crate::checks::Rule;
use crate::execution::expiry::{self, is_over};
use crate::execution::expiry::{Expires, Reservation};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::families::{Class, Expiry, Family, HoldingKey, Profile};
use crate::state::{Overlay, Unreadable};
use std::collections::BTreeSet;
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Version};
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::Instruction;
use syndic_types::instruction::OfferInstruction;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::numbers::Timestamp;
use syndic_types::offer::{Leg, Offer, OfferState, exchanged, price};
use syndic_types::receipt::Invariant;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::KeyPrefix;
use syndic_types::state::{EndingKey, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = OfferInstruction<'a>;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] =
        &[(Invariant::ReservesAreExplained, checks::offers_keep_their_terms)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: OfferInstruction<'_>) -> Profile {
        let class = match instruction {
            OfferInstruction::OfferReturn { .. } => Class::Releases,
            OfferInstruction::OfferCreate(_) | OfferInstruction::OfferTake { .. } => Class::Ordinary,
        };
        Profile { class, long_entry: None }
    }

    fn permission(_: OfferInstruction<'_>) -> Need {
        Need::Permission(Permission::Offer)
    }

    fn authorise(instruction: OfferInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            OfferInstruction::OfferCreate(offer) => signers.account(offer.from),
            OfferInstruction::OfferTake { by, .. } => signers.account(*by),
            OfferInstruction::OfferReturn { offer } => {
                let found = known_offer(signers.overlay, *offer, signers.now)?;
                signers.owner_until_expiry(found, RefusalReason::NoOffer(*offer))
            }
        }
    }

    fn apply(instruction: OfferInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            OfferInstruction::OfferCreate(offer) => execution.offer_create(offer),
            OfferInstruction::OfferTake { offer, by, pay } => execution.offer_take(*offer, *by, *pay),
            OfferInstruction::OfferReturn { offer } => execution.offer_return(*offer),
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Offer];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (StateKey::Offer(offer), StateValue::Offer(state)) = (key, value) else { return None };
        Reservation::of(&**state, || format!("offer {offer}"), Instruction::OfferReturn { offer: *offer })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Offer(key) = key else { return Ok(false) };
        let stored = overlay.offer(key)?.cloned();
        expiry::is_forgotten(overlay, stored, now)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        if let StateKey::Offer(offer) = key { execution.offer_return(offer) } else { Ok(()) }
    }
}

impl Expires for OfferState {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.offer.until
    }

    fn is_open(&self) -> bool {
        !self.left.is_empty()
    }

    fn owner(&self) -> AccountId {
        self.offer.from
    }
}

fn known_offer(overlay: &mut Overlay<'_>, key: PaymentId, now: Timestamp) -> Result<Option<OfferState>, Unreadable> {
    let stored = overlay.offer(key)?.cloned();
    expiry::known(overlay, stored, now)
}

impl Execution<'_, '_> {
    fn offer_create(&mut self, offer: &Offer) -> Result<(), Stop> {
        for leg in offer.give.iter().chain(&offer.want) {
            self.existing_asset(leg.asset)?;
        }
        let maker = self.standing(offer.from)?;
        if let Some(to) = offer.to {
            self.standing(to)?;
        }
        maker.not_closed()?;
        check_form(offer)?;
        self.check_deadline(offer.until)?;
        for leg in &offer.give {
            self.reserve_for_payment(offer.from, leg.asset, leg.amount)?;
            offer.to.map_or(Ok(()), |taker| self.check_future_payee(taker, leg.asset))?;
        }
        for leg in &offer.want {
            self.check_future_payee(offer.from, leg.asset)?;
        }
        offer.give.iter().chain(&offer.want).try_for_each(|leg| self.check_valid_at(leg.asset, self.now))?;
        let left = offer.give.iter().map(|leg| leg.amount).collect::<Vec<_>>();
        let state = OfferState {
            version: Version,
            offer: offer.clone(),
            created: self.now,
            left: List::try_from(left).unwrap_or_default(),
            taken: None,
        };
        let id = self.payment_id();
        self.overlay.set_new(StateKey::Offer(id), StateValue::Offer(Box::new(state)));
        Ok(())
    }

    fn offer_take(&mut self, id: PaymentId, by: AccountId, pay: Option<Amount>) -> Result<(), Stop> {
        let mut state = known_offer(self.overlay, id, self.now)?.ok_or(RefusalReason::NoOffer(id))?;
        let taker = self.standing(by)?;
        if let (true, Some((account, at))) = (state.left.is_empty(), state.taken) {
            return Err(RefusalReason::OfferTaken { by: account, at }.into());
        }
        if state.left.is_empty() || is_over(state.offer.until, self.now) {
            return Err(RefusalReason::OfferOver(state.offer.until).into());
        }
        taker.not_closed()?;
        let from = state.offer.from;
        if from == by {
            return Err(RefusalReason::SelfTransfer(by).into());
        }
        if let Some(to) = state.offer.to.filter(|to| *to != by) {
            return Err(RefusalReason::OfferForAnother(to).into());
        }
        let (paid, got) = exchange(&state, pay)?;
        let maker = self.standing(from)?;
        taker.may_act()?;
        maker.may_be_taken_from(self.config)?;
        for leg in &paid {
            self.check_usable(from, leg.asset, leg.amount)?;
            self.pay((by, from), leg.asset, leg.amount)?;
        }
        for leg in &got {
            self.holding(from, leg.asset)?.may_be_taken_from(self.config)?;
            self.check_still_offered(from, leg.asset)?;
            self.check_usable(by, leg.asset, leg.amount)?;
            self.pay_reserved((from, by), leg.asset, leg.amount)?;
        }
        let left: Vec<Amount> =
            state.left.iter().zip(&got).filter_map(|(left, taken)| left.minus(taken.amount)).collect();
        let is_empty = left.iter().all(|amount| amount.is_zero());
        state.left = if is_empty { List::new() } else { List::try_from(left).unwrap_or_default() };
        state.taken = Some((by, self.now));
        self.put_offer(id, state)
    }

    fn offer_return(&mut self, id: PaymentId) -> Result<(), Stop> {
        let mut state = known_offer(self.overlay, id, self.now)?.ok_or(RefusalReason::NoOffer(id))?;
        if state.left.is_empty() {
            return Err(RefusalReason::OfferOver(state.offer.until).into());
        }
        for (leg, left) in state.offer.give.iter().zip(&state.left) {
            self.release_to(state.offer.from, leg.asset, *left)?;
        }
        self.concerned.push(state.offer.from);
        (state.left, state.taken) = (List::new(), None);
        self.put_offer(id, state)
    }

    fn put_offer(&mut self, id: PaymentId, state: OfferState) -> Result<(), Stop> {
        if state.left.is_empty() {
            expiry::forget(self.overlay, &state, self.now, EndingKey::Offer(id))?;
        }
        Ok(self.overlay.set(StateKey::Offer(id), Some(StateValue::Offer(Box::new(state))))?)
    }
}

fn check_form(offer: &Offer) -> Result<(), RefusalReason> {
    let legs = || offer.give.iter().chain(&offer.want);
    let assets: BTreeSet<_> = legs().map(|leg| leg.asset).collect();
    let is_right = !offer.give.is_empty()
        && !offer.want.is_empty()
        && assets.len() == offer.give.len().saturating_add(offer.want.len())
        && legs().all(|leg| !leg.amount.is_zero())
        && (!offer.is_divisible || assets.len() == 2)
        && offer.to != Some(offer.from);
    if is_right { Ok(()) } else { Err(RefusalReason::OfferMalformed) }
}

/// What somebody pays and gets who takes an offer: all of it, or for `pay` what that is worth.
fn exchange(state: &OfferState, pay: Option<Amount>) -> Result<(Vec<Leg>, Vec<Leg>), RefusalReason> {
    let Offer { give, want, is_divisible, .. } = &state.offer;
    match (is_divisible, pay, &**give, &**want, &*state.left) {
        (false, None, ..) => Ok((want.to_vec(), give.to_vec())),
        (true, Some(pay), [give], [want], [left]) => {
            let amount = exchanged(give.amount, want.amount, pay).unwrap_or(Amount::MAX);
            if amount.is_zero() {
                return Err(RefusalReason::AmountZero);
            }
            if amount > *left {
                return Err(RefusalReason::OfferShort { left: *left, wanted: amount });
            }
            // What is paid beyond that buys nothing, and stays. It is no more than `pay`.
            let price = price(give.amount, want.amount, amount).unwrap_or(pay);
            Ok((vec![Leg { amount: price, ..*want }], vec![Leg { amount, ..*give }]))
        }
        _ => Err(RefusalReason::OfferMalformed),
    }
}
