//! Gift cards: issue, pay, refund, cancel, reissue, convert.
//!
//! - a card's balance stays reserved in its shop's holding, until the voucher expires;
//! - a payment presents and accepts that many vouchers at once, so it is an ordinary redemption;
//! - a refund follows the balance: to the card, its newest replacement, or the account to which it was moved;
//! - cards and gifts share their keys, and a card that has ended never pays again.

mod checks;
mod history;

use super::{Class, Expiry, Family, HoldingKey, Profile, voucher};
use crate::checks::Rule;
use crate::execution::expiry::{self, Expires, Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, not_zero};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::codec::{Text, Version};
use syndic_types::families::card::{Ending, Instruction, Key, Paper, Refusal, State};
use syndic_types::families::restricted_key::{self, Permission};
use syndic_types::gift::Receiver;
use syndic_types::instruction::{Instruction as Any, VoucherInstruction};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{Invariant, KeyFault, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{EndingKey, KeyPrefix, StateKey, StateValue};
use syndic_types::voucher::{SALE_BYTES_MAX, Shown, ShownCode, ShownState, Worth};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::ReservesAreExplained, checks::cards_go_on)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let (class, gift) = match *instruction {
            Instruction::Issue { card, .. }
            | Instruction::Convert { card, .. }
            | Instruction::Reissue { replacement: card, .. } => (Class::Ordinary, Some(card)),
            Instruction::Pay { .. } => (Class::Ordinary, None),
            Instruction::Refund { .. } => (Class::Corrects, None),
            Instruction::Cancel { .. } => (Class::Releases, None),
        };
        Profile { class, long_entry: gift.map(StateKey::Gift) }
    }

    fn permission(instruction: &Instruction) -> Need {
        match instruction {
            Instruction::Issue { .. } | Instruction::Cancel { .. } => Need::Permission(Permission::Gift),
            Instruction::Pay { .. } => Need::Permission(Permission::Redeem),
            Instruction::Refund { .. } => Need::Permission(Permission::Reverse),
            // A reissue takes nothing from the available balance, so no daily limit would bound it.
            Instruction::Reissue { .. } | Instruction::Convert { .. } => Need::OwnKeys,
        }
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match *instruction {
            Instruction::Issue { from, till, .. } => shop_or_till(signers, from, till),
            Instruction::Pay { card, by, .. } => {
                signers.account(by)?;
                signers.link(card)
            }
            Instruction::Refund { code, .. } => {
                voucher::Rules::authorise(VoucherInstruction::VoucherReverse { code: &code }, signers)
            }
            Instruction::Cancel { card, .. } | Instruction::Reissue { card, .. } => {
                match stored(signers.overlay, card)? {
                    None => signers.refuse(RefusalReason::Card(Refusal::Unknown)),
                    Some(paper) if signers.keys.contains(&card) => signers.account(paper.from),
                    Some(paper) => shop_or_till(signers, paper.from, paper.till),
                }
            }
            Instruction::Convert { card, .. } => signers.link(card),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match *instruction {
            Instruction::Issue { card, from, asset, amount, ref sale, till } => {
                execution.card_issue(card, (from, asset), amount, sale, till)
            }
            Instruction::Pay { card, code, by, amount, spend, ref sale } => {
                execution.present_card(card, code, amount)?;
                execution.voucher_accept(code, by, spend, sale)?;
                let is_exact = matches!(execution.shown(code)?.shown, Shown::Redeemed(made) if made.paid == amount);
                if is_exact { Ok(()) } else { Err(RefusalReason::SaleCovered.into()) }
            }
            Instruction::Refund { code, amount, paid } => execution.card_refund(code, amount, paid),
            Instruction::Cancel { card, left } => {
                let paper = execution.unchanged_card(card, left)?;
                execution.release_to(paper.from, paper.asset, left)?;
                execution.end_card(card, paper, Ending::Cancelled)
            }
            Instruction::Reissue { card, left, replacement } => execution.card_reissue(card, left, replacement),
            Instruction::Convert { card, from, asset, amount } => execution.card_convert(card, (from, asset), amount),
        }
    }
}

/// Requires a shop's own keys, or one particular restricted key of it.
fn shop_or_till(signers: &mut Signers<'_, '_>, shop: AccountId, till: Option<PublicKey>) -> Result<(), Unreadable> {
    signers.account(shop)?;
    let is_other = signers.restricted.iter().any(|(place, signer)| *place == signers.place && Some(signer.key) != till);
    if is_other { signers.refuse(RefusalReason::RestrictedKey(restricted_key::Refusal::NotPermitted)) } else { Ok(()) }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Card];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (StateKey::Card(Key::Card(card)), StateValue::Card(state)) = (key, value) else { return None };
        Reservation::of(state.paper()?, || format!("gift card {card}"), Any::GiftReturn { gift: *card })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let StateKey::Card(key) = key else { return Ok(false) };
        match (key, overlay.card(key)?.cloned()) {
            (Key::Card(card), Some(State::Card(paper))) => {
                let listed = StateKey::Card(paper.listed(card));
                let is_forgotten = expiry::is_forgotten(overlay, Some(*paper), now)?;
                if is_forgotten {
                    overlay.set(listed, None)?;
                }
                Ok(is_forgotten)
            }
            (_, Some(State::Purchase { until, .. })) => {
                let retention = overlay.parameters()?.ok_or(Unreadable)?.parameters.order_retention;
                Ok(is_over(until.saturating_add(retention), now))
            }
            _ => Ok(false),
        }
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    /// A voucher has no policy, and so no claw-back.
    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

impl Expires for Paper {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.until
    }

    fn is_open(&self) -> bool {
        self.ended.is_none() && !self.left.is_zero()
    }

    fn owner(&self) -> AccountId {
        self.from
    }
}

pub(super) fn stored(overlay: &mut Overlay<'_>, card: PublicKey) -> Result<Option<Paper>, Unreadable> {
    Ok(overlay.card(Key::Card(card))?.and_then(State::paper).cloned())
}

fn refused(refusal: Refusal) -> Stop {
    RefusalReason::Card(refusal).into()
}

impl Execution<'_, '_> {
    fn card_issue(
        &mut self,
        card: PublicKey,
        (from, asset): HoldingKey,
        amount: Amount,
        sale: &Text<SALE_BYTES_MAX>,
        till: Option<PublicKey>,
    ) -> Result<(), Stop> {
        let terms = self.terms(asset)?.terms;
        self.check_new_card(card)?;
        self.standing(from)?.not_closed()?;
        if !Paper::suits(&terms, from) {
            return Err(refused(Refusal::Unsuitable));
        }
        not_zero(amount)?;
        // A sale number is shorter than a note.
        let (note, created, until) = (sale.as_str().parse().unwrap_or_default(), self.now, terms.until);
        self.reserve_for_payment(from, asset, amount)?;
        let paper = Paper {
            version: Version,
            first: card,
            from,
            asset,
            amount,
            left: amount,
            created,
            until,
            note,
            till,
            ended: None,
        };
        self.add_card(card, paper)
    }

    fn card_convert(&mut self, card: PublicKey, (from, asset): HoldingKey, amount: Amount) -> Result<(), Stop> {
        let gift = self.overlay.gift(card)?.cloned().ok_or(RefusalReason::NoGift(card))?;
        if gift.left.is_empty() || is_over(gift.until, self.now) {
            return Err(RefusalReason::GiftOver(gift.until).into());
        }
        let paper = Paper::of_gift(card, &gift, &self.terms(gift.asset)?.terms)
            .filter(|paper| (paper.from, paper.asset, paper.amount) == (from, asset, amount))
            .ok_or(RefusalReason::Card(Refusal::Unsuitable))?;
        // A link may have been given away, and a pause is how its sender stops one that has leaked.
        self.check_not_paused(from, asset)?;
        self.gift_return(card)?;
        self.reserve_for_payment(from, asset, amount)?;
        self.add_card(card, paper)
    }

    /// Presents a part of a card's balance under a code that is valid only in this block.
    fn present_card(&mut self, card: PublicKey, code: ShownCode, amount: Amount) -> Result<(), Stop> {
        // Before the balance, so that a repeat is recognised as one.
        self.check_code_unused(code)?;
        let paper = self.active_card(card)?;
        let left = paper.left.minus(amount).ok_or(RefusalReason::Card(Refusal::Short(paper.left)))?;
        let (purchase, until) = (Key::Purchase(code), self.now.saturating_add(1));
        self.release_to(paper.from, paper.asset, amount)?;
        self.voucher_show(paper.from, paper.asset, amount, code, until)?;
        self.put_card_entry(purchase, State::Purchase { first: paper.first, until })?;
        let forgotten = until.saturating_add(self.parameters.order_retention);
        expiry::note(self.overlay, forgotten, EndingKey::Entry(StateKey::Card(purchase)))?;
        self.put_card(card, Paper { left, ..paper })
    }

    fn card_refund(&mut self, code: ShownCode, amount: Amount, paid: Amount) -> Result<(), Stop> {
        let state = self.shown(code)?;
        let terms = self.terms(state.asset)?.terms;
        let Shown::Redeemed(redemption) = state.shown else { return Err(RefusalReason::NotRedeemed(code).into()) };
        if terms.worth != Worth::Balance {
            return Err(refused(Refusal::Unsuitable));
        }
        if paid != redemption.paid {
            return Err(refused(Refusal::Changed(redemption.paid)));
        }
        not_zero(amount)?;
        if amount > paid {
            return Err(refused(Refusal::RefundExceeded(paid)));
        }
        if is_over(terms.until, self.now) {
            return Err(refused(Refusal::Ended));
        }
        self.voucher_reverse(code, (amount < paid).then_some(amount))
    }

    /// Gives back units of a redemption: to the account that presented them, or to where the balance of its card is now.
    pub(super) fn restore_redeemed(&mut self, code: ShownCode, shown: &ShownState, units: Amount) -> Result<(), Stop> {
        let first = match self.overlay.card(Key::Purchase(code))?.cloned() {
            // A code can serve again once it is forgotten.
            Some(State::Purchase { first, until }) if until == shown.until => first,
            _ => return self.restore(shown.asset, shown.from, units),
        };
        let card = match self.existing_card(first)?.ended {
            Some((_, Ending::Replaced(newest))) => newest,
            _ => first,
        };
        if let Some((_, Ending::Moved(wallet))) = self.existing_card(card)?.ended {
            return self.restore(shown.asset, wallet, units);
        }
        let paper = self.active_card(card)?;
        self.restore(paper.asset, paper.from, units)?;
        self.reserve_for_redemption(paper.from, paper.asset, units)?;
        self.put_card(card, Paper { left: paper.left.saturating_add(units.get()), ..paper })
    }

    fn card_reissue(&mut self, card: PublicKey, left: Amount, replacement: PublicKey) -> Result<(), Stop> {
        let paper = self.unchanged_card(card, left)?;
        self.check_new_card(replacement)?;
        self.standing(paper.from)?.not_closed()?.may_act()?;
        self.holding(paper.from, paper.asset)?.may_pay()?;
        self.add_card(replacement, Paper { created: self.now, ..paper.clone() })?;
        if paper.first != card {
            let first = self.existing_card(paper.first)?;
            self.end_card(paper.first, first, Ending::Replaced(replacement))?;
        }
        self.end_card(card, paper, Ending::Replaced(replacement))
    }

    /// `gift-claim` for a card.
    pub(super) fn move_card(&mut self, card: PublicKey, paper: Paper, to: &Receiver) -> Result<(), Stop> {
        let account = to.account();
        if let Some((at, Ending::Moved(by))) = paper.ended {
            let reason =
                if by == account { RefusalReason::GiftClaimed { by, at } } else { RefusalReason::GiftEmpty(at) };
            return Err(reason.into());
        }
        self.active_card(card)?;
        self.admit_claimant(paper.from, paper.asset, to)?;
        self.pay_reserved((paper.from, account), paper.asset, paper.left)?;
        self.end_card(card, paper, Ending::Moved(account))
    }

    /// `gift-return` for a card. It states no balance, so it cannot cancel a valid one.
    pub(super) fn expire_card(&mut self, card: PublicKey, paper: Paper) -> Result<(), Stop> {
        if paper.ended.is_some() {
            return Err(refused(Refusal::Ended));
        }
        if !is_over(paper.until, self.now) {
            return Err(refused(Refusal::Changed(paper.left)));
        }
        self.release_to(paper.from, paper.asset, paper.left)?;
        self.concerned.push(paper.from);
        // Its first place in the queue may have passed while it was still open.
        expiry::forget(self.overlay, &paper, self.now, EndingKey::Entry(StateKey::Card(Key::Card(card))))?;
        self.end_card(card, paper, Ending::Expired)
    }

    fn check_new_card(&mut self, card: PublicKey) -> Result<(), Stop> {
        if self.overlay.gift(card)?.is_some() || stored(self.overlay, card)?.is_some() {
            return Err(RefusalReason::GiftExists(card).into());
        }
        card.check_registrable().map_err(|_| RefusalReason::BadKeys(KeyFault::Unusable))?;
        Ok(())
    }

    fn existing_card(&mut self, card: PublicKey) -> Result<Paper, Stop> {
        stored(self.overlay, card)?.ok_or_else(|| refused(Refusal::Unknown))
    }

    fn active_card(&mut self, card: PublicKey) -> Result<Paper, Stop> {
        let paper = self.existing_card(card)?;
        if paper.ended.is_some() || is_over(paper.until, self.now) { Err(refused(Refusal::Ended)) } else { Ok(paper) }
    }

    fn unchanged_card(&mut self, card: PublicKey, left: Amount) -> Result<Paper, Stop> {
        let paper = self.active_card(card)?;
        if paper.left == left { Ok(paper) } else { Err(refused(Refusal::Changed(paper.left))) }
    }

    fn add_card(&mut self, card: PublicKey, paper: Paper) -> Result<(), Stop> {
        self.check_validity(Timestamp::ZERO, paper.until)?;
        expiry::forget(self.overlay, &paper, self.now, EndingKey::Entry(StateKey::Card(Key::Card(card))))?;
        self.put_card_entry(paper.listed(card), State::Listed)?;
        self.put_card(card, paper)
    }

    fn end_card(&mut self, card: PublicKey, paper: Paper, ending: Ending) -> Result<(), Stop> {
        let at = paper.ended.map_or(self.now, |(at, _)| at);
        self.put_card(card, Paper { ended: Some((at, ending)), ..paper })
    }

    fn put_card(&mut self, card: PublicKey, paper: Paper) -> Result<(), Stop> {
        self.put_card_entry(Key::Card(card), State::Card(Box::new(paper)))
    }

    fn put_card_entry(&mut self, key: Key, state: State) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Card(key), Some(StateValue::Card(Box::new(state))))?)
    }
}

#[cfg(test)]
mod tests;
