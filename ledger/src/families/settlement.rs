//! Clearings, their members and their queues.
//!
//! - only a debtor enters an obligation, directly or by a tariff, voucher setting or bundle that it signed;
//! - an obligation reserves nothing. It stays queued until a cycle settles it, its creditor waives it, or
//!   one of the two is removed and the other closes out.

mod checks;
mod close_out;
mod credit;
pub(crate) mod cycle;
mod history;
mod retail;

use super::{Class, Expiry, Family, HoldingKey, Profile};
use crate::checks::Rule;
use crate::execution::expiry::Reservation;
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, listed};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::calendar::DAY;
use syndic_types::codec::{List, Version};
use syndic_types::families::settlement::{
    Bilateral, Clearing, Event, INTERVAL_MIN, Instruction, Key, Member, Obligation, PAGE_OBLIGATIONS, QUEUED_MAX,
    Queued, Refusal, State,
};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

const INTERVAL_MAX: u64 = 400 * DAY;
/// The most that one member owes: then what 64 members owe fits an amount.
const OWED_SUM_MAX: Amount = Amount::new(u64::MAX >> 6);

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::cycles_balance)];
    const USES_WORK_BUDGET: bool = true;

    fn profile(instruction: &Instruction) -> Profile {
        let ends = matches!(
            instruction,
            Instruction::Close { .. }
                | Instruction::Waive { .. }
                | Instruction::CloseOut { .. }
                | Instruction::Leave { .. }
                | Instruction::EndTariff { .. }
        );
        Profile { class: if ends { Class::Releases } else { Class::Ordinary }, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::OwnKeys
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match *instruction {
            Instruction::Open { currency, .. } => signers.issuer_of(currency),
            Instruction::Join { account, .. } => {
                signers.administrator_of(account.institution).and_then(|()| signers.account(account))
            }
            Instruction::Leave { institution: by, .. } | Instruction::EndTariff { by, .. } => {
                signers.administrator_of(by)
            }
            Instruction::ProposeTariff { by, .. }
            | Instruction::AcceptTariff { by, .. }
            | Instruction::CreditLine { by, .. } => signers.institution(by),
            Instruction::Owe { currency, debtor: member, .. }
            | Instruction::Reprioritise { currency, debtor: member, .. }
            | Instruction::Waive { currency, creditor: member, .. }
            | Instruction::Limit { currency, by: member, .. }
            | Instruction::CloseOut { currency, by: member, .. }
            | Instruction::Voucher { currency, by: member, .. } => authorise_member(signers, currency, member),
            Instruction::Tariff { from_asset, to_asset, .. } => {
                signers.issuer_of(from_asset).and_then(|()| signers.issuer_of(to_asset))
            }
            Instruction::Convert { account, .. } => signers.account(account),
            Instruction::Close { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match *instruction {
            Instruction::Open { currency, anchor, interval } => execution.open_clearing(currency, anchor, interval),
            Instruction::Join { currency, account } => execution.join_clearing(currency, account),
            Instruction::Leave { currency, institution } => execution.leave_clearing(currency, institution),
            Instruction::Owe { currency, debtor, ref obligations } => execution.owe(currency, debtor, obligations),
            Instruction::Reprioritise { currency, debtor, number, priority } => {
                execution.amend(currency, debtor, number, Amendment::Priority(priority))
            }
            Instruction::Waive { currency, debtor, number, creditor } => {
                execution.amend(currency, debtor, number, Amendment::Waiver(creditor))
            }
            Instruction::Limit { currency, by, counterparty, net_debit, credit_line } => execution
                .set_bilateral_limits(currency, (by, counterparty), |own| {
                    (own.net_debit, own.credit_line) = (net_debit, credit_line)
                }),
            Instruction::CreditLine { currency, by, counterparty, amount } => {
                execution.set_bilateral_limits(currency, (by, counterparty), |own| own.credit_line = amount)
            }
            Instruction::ProposeTariff { currency, by, from_asset, to_asset, tariff } => {
                execution.propose_tariff(currency, by, (from_asset, to_asset), tariff)
            }
            Instruction::AcceptTariff { currency, by, from_asset, to_asset, tariff } => {
                execution.accept_tariff(currency, by, (from_asset, to_asset), tariff)
            }
            Instruction::CloseOut { currency, by, defaulter } => execution.close_out(currency, by, defaulter),
            Instruction::Close { currency, cycle } => {
                execution.close_cycle(currency, cycle)?;
                let members = execution.clearing(currency)?.members;
                Ok(members.iter().try_for_each(|account| execution.mark_settlement_account(*account))?)
            }
            Instruction::Voucher { currency, by, voucher, is_cleared } => {
                execution.clear_voucher(currency, by, voucher, is_cleared)
            }
            Instruction::Tariff { currency, from_asset, to_asset, tariff } => {
                execution.set_tariff(currency, (from_asset, to_asset), tariff)
            }
            Instruction::EndTariff { by, from_asset, to_asset } => execution.end_tariff(by, (from_asset, to_asset)),
            Instruction::Convert { account, from_asset, to_asset, amount, receive } => {
                execution.convert(account, (from_asset, to_asset), amount, receive)
            }
        }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Settlement(refusal))
}

const fn check_form(is_valid: bool) -> Result<(), Stop> {
    if is_valid { Ok(()) } else { Err(refused(Refusal::Malformed)) }
}

/// Requires the keys of a member's settlement account.
pub(super) fn authorise_member(
    signers: &mut Signers<'_, '_>,
    currency: AssetCode,
    member: InstitutionCode,
) -> Result<(), Unreadable> {
    match clearing(signers.overlay, currency)?.map(|clearing| clearing.account_of(member)) {
        Some(Some(account)) => signers.account(account),
        Some(None) => signers.refuse(RefusalReason::Settlement(Refusal::NoMember(member))),
        None => signers.refuse(RefusalReason::Settlement(Refusal::NoClearing(currency))),
    }
}

pub(super) fn clearing(overlay: &mut Overlay<'_>, currency: AssetCode) -> Result<Option<Clearing>, Unreadable> {
    Ok(if let Some(State::Clearing(clearing)) = overlay.settlement(Key::Clearing(currency))? {
        Some(clearing.clone())
    } else {
        None
    })
}

fn bilateral(member: &Member, counterparty: InstitutionCode) -> Bilateral {
    let none = Bilateral { counterparty, owed: Amount::ZERO, net_debit: None, credit_line: Amount::ZERO };
    member.bilaterals.iter().copied().find(|own| own.counterparty == counterparty).unwrap_or(none)
}

fn change_bilateral(member: &mut Member, counterparty: InstitutionCode, change: impl FnOnce(&mut Bilateral)) {
    let mut own = bilateral(member, counterparty);
    change(&mut own);
    let mut all: Vec<_> =
        member.bilaterals.iter().copied().filter(|other| other.counterparty != counterparty).collect();
    all.extend(Some(own).filter(|own| *own != bilateral(&Member::default(), counterparty)));
    all.sort_by_key(|each| each.counterparty);
    member.bilaterals = listed(all);
}

#[derive(Clone, Copy)]
enum Amendment {
    Priority(u8),
    /// By this creditor.
    Waiver(InstitutionCode),
}

impl Execution<'_, '_> {
    fn put_settlement(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Settlement(key), state.map(|state| StateValue::Settlement(Box::new(state))))?)
    }

    fn set_bilateral_limits(
        &mut self,
        currency: AssetCode,
        (by, counterparty): (InstitutionCode, InstitutionCode),
        change: impl FnOnce(&mut Bilateral),
    ) -> Result<(), Stop> {
        let mut member = self.clearing_member(currency, by)?;
        self.clearing_member(currency, counterparty)?;
        check_form(by != counterparty)?;
        change_bilateral(&mut member, counterparty, change);
        self.put_settlement(Key::Member(currency, by), Some(State::Member(member)))
    }

    fn clearing(&mut self, currency: AssetCode) -> Result<Clearing, Stop> {
        clearing(self.overlay, currency)?.ok_or(refused(Refusal::NoClearing(currency)))
    }

    /// A member's settlement account.
    pub(super) fn member_account(&mut self, currency: AssetCode, member: InstitutionCode) -> Result<AccountId, Stop> {
        let account = self.clearing(currency)?.account_of(member).ok_or(refused(Refusal::NoMember(member)))?;
        // It may have joined before protocol 5.
        self.mark_settlement_account(account)?;
        Ok(account)
    }

    fn clearing_member(&mut self, currency: AssetCode, institution: InstitutionCode) -> Result<Member, Stop> {
        match self.overlay.settlement(Key::Member(currency, institution))? {
            Some(State::Member(member)) => Ok(member.clone()),
            _ => Err(refused(Refusal::NoMember(institution))),
        }
    }

    fn page(&mut self, currency: AssetCode, debtor: InstitutionCode, page: u32) -> Result<&[Queued], Stop> {
        Ok(if let Some(State::Page(queued)) = self.overlay.settlement(Key::Page(currency, debtor, page))? {
            queued
        } else {
            &[]
        })
    }

    /// Stores obligations as the pages from one on, and deletes the pages after them. All but the last page are full.
    fn put_pages(
        &mut self,
        (currency, debtor): (AssetCode, InstitutionCode),
        member: &mut Member,
        first: u32,
        queued: &[Queued],
    ) -> Result<(), Stop> {
        let mut end = first;
        for some in queued.chunks(PAGE_OBLIGATIONS) {
            if self.page(currency, debtor, end)? != some {
                self.put_settlement(Key::Page(currency, debtor, end), Some(State::Page(listed(some.iter().cloned()))))?;
            }
            end = end.saturating_add(1);
        }
        (end..member.pages).try_for_each(|page| self.put_settlement(Key::Page(currency, debtor, page), None))?;
        member.pages = end;
        Ok(())
    }

    /// The obligations on a member's pages from one on.
    fn queued_from(
        &mut self,
        (currency, debtor): (AssetCode, InstitutionCode),
        member: &Member,
        first: u32,
    ) -> Result<Vec<Queued>, Stop> {
        let mut all = Vec::new();
        for page in first..member.pages {
            all.extend_from_slice(self.page(currency, debtor, page)?);
            self.add_work(4);
        }
        Ok(all)
    }

    fn open_clearing(&mut self, currency: AssetCode, anchor: Timestamp, interval: u64) -> Result<(), Stop> {
        let is_currency = self.existing_asset(currency)?.kind == AssetKind::Currency;
        check_form(is_currency && (INTERVAL_MIN..=INTERVAL_MAX).contains(&interval))?;
        let new = Clearing { version: Version, anchor, interval, cycle: 1, cutoff: None, members: List::new() };
        let changed = Clearing { anchor, interval, ..clearing(self.overlay, currency)?.unwrap_or(new) };
        let cutoff = changed.cutoff.map(|cutoff| cutoff.min(changed.cutoff_after(self.now)));
        self.put_settlement(Key::Clearing(currency), Some(State::Clearing(Clearing { cutoff, ..changed })))
    }

    fn join_clearing(&mut self, currency: AssetCode, account: AccountId) -> Result<(), Stop> {
        let (clearing, institution) = (self.clearing(currency)?, account.institution);
        self.standing(account)?.not_closed()?.may_act()?;
        if clearing.account_of(institution).is_none() {
            self.put_settlement(Key::Member(currency, institution), Some(State::Member(Member::default())))?;
        }
        let mut members: Vec<_> = clearing
            .members
            .iter()
            .copied()
            .filter(|other| other.institution != institution)
            .chain([account])
            .collect();
        members.sort();
        let members = List::try_from(members).map_err(|_| refused(Refusal::TooManyMembers))?;
        self.move_sender(currency, account)?;
        self.mark_settlement_account(account)?;
        self.emit(EventKind::Settlement(Event::Membership { currency, institution, is_member: true }));
        self.put_settlement(Key::Clearing(currency), Some(State::Clearing(Clearing { members, ..clearing })))
    }

    fn leave_clearing(&mut self, currency: AssetCode, institution: InstitutionCode) -> Result<(), Stop> {
        let clearing = self.clearing(currency)?;
        let mut is_owing = self.clearing_member(currency, institution)?.queued > 0;
        let members: List<_, _> =
            listed(clearing.members.iter().copied().filter(|other| other.institution != institution));
        for code in members.iter().map(|account: &AccountId| account.institution) {
            let mut other = self.clearing_member(currency, code)?;
            is_owing |= !bilateral(&other, institution).owed.is_zero();
            change_bilateral(&mut other, institution, |own| (own.net_debit, own.credit_line) = (None, Amount::ZERO));
            self.put_settlement(Key::Member(currency, code), Some(State::Member(other)))?;
            self.add_work(1);
        }
        if is_owing {
            return Err(refused(Refusal::StillOwing));
        }
        self.put_settlement(Key::Member(currency, institution), None)?;
        self.emit(EventKind::Settlement(Event::Membership { currency, institution, is_member: false }));
        let cutoff = clearing.cutoff.filter(|_| !members.is_empty());
        self.put_settlement(Key::Clearing(currency), Some(State::Clearing(Clearing { members, cutoff, ..clearing })))
    }

    fn owe(&mut self, currency: AssetCode, debtor: InstitutionCode, obligations: &[Obligation]) -> Result<(), Stop> {
        let (clearing, mut member) = (self.clearing(currency)?, self.clearing_member(currency, debtor)?);
        check_form(
            !obligations.is_empty() && obligations.iter().all(|each| each.creditor != debtor && !each.amount.is_zero()),
        )?;
        if let Some(stranger) = obligations.iter().find(|each| clearing.account_of(each.creditor).is_none()) {
            return Err(refused(Refusal::NoMember(stranger.creditor)));
        }
        let account = clearing.account_of(debtor).ok_or(Unreadable)?;
        self.standing(account)?.not_closed()?.may_act()?;
        let sum = |amounts: &mut dyn Iterator<Item = Amount>| {
            amounts.fold(Amount::ZERO, |sum, each| sum.saturating_add(each.get()))
        };
        let (amount, count) = (sum(&mut obligations.iter().map(|each| each.amount)), obligations.len() as u32);
        let share = QUEUED_MAX.checked_div(clearing.members.len() as u32).unwrap_or_default();
        member.queued = member.queued.saturating_add(count);
        if member.queued > share
            || sum(&mut member.bilaterals.iter().map(|each| each.owed).chain([amount])) > OWED_SUM_MAX
        {
            return Err(refused(Refusal::QueueFull(share)));
        }
        for creditor in clearing.members.iter().map(|account| account.institution) {
            let more = sum(&mut obligations.iter().filter(|each| each.creditor == creditor).map(|each| each.amount));
            if !more.is_zero() {
                change_bilateral(&mut member, creditor, |own| own.owed = own.owed.saturating_add(more.get()));
            }
        }
        let (last, number) = (member.pages.saturating_sub(1), member.last_number.saturating_add(1));
        let mut queued = self.queued_from((currency, debtor), &member, last)?;
        queued.extend(
            (number..).zip(obligations).map(|(number, obligation)| Queued { number, obligation: obligation.clone() }),
        );
        self.put_pages((currency, debtor), &mut member, last, &queued)?;
        member.last_number = member.last_number.saturating_add(count.into());
        self.put_settlement(Key::Member(currency, debtor), Some(State::Member(member)))?;
        self.emit(EventKind::Settlement(Event::Queued { currency, debtor, number, count, amount }));
        if clearing.cutoff.is_some() {
            return Ok(());
        }
        let cutoff = Some(clearing.cutoff_after(self.now));
        self.put_settlement(Key::Clearing(currency), Some(State::Clearing(Clearing { cutoff, ..clearing })))
    }

    fn amend(
        &mut self,
        currency: AssetCode,
        debtor: InstitutionCode,
        number: u64,
        amendment: Amendment,
    ) -> Result<(), Stop> {
        let (mut member, unknown) =
            (self.clearing_member(currency, debtor)?, || refused(Refusal::NoObligation(number)));
        let mut queued = self.queued_from((currency, debtor), &member, 0)?;
        let found = queued.iter_mut().find(|each| each.number == number).ok_or_else(unknown)?;
        let Obligation { creditor, amount, .. } = found.obligation;
        let priority = match amendment {
            Amendment::Priority(priority) => {
                found.obligation.priority = priority;
                Some(priority)
            }
            Amendment::Waiver(by) if by == creditor => {
                queued.retain(|each| each.number != number);
                member.queued = member.queued.saturating_sub(1);
                change_bilateral(&mut member, creditor, |own| own.owed = own.owed.saturating_sub(amount.get()));
                None
            }
            Amendment::Waiver(_) => return Err(unknown()),
        };
        self.put_pages((currency, debtor), &mut member, 0, &queued)?;
        self.emit(EventKind::Settlement(Event::Amended { currency, debtor, creditor, number, priority }));
        self.put_settlement(Key::Member(currency, debtor), Some(State::Member(member)))
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Settlement];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::Settlement(Key::Clearing(currency)), StateValue::Settlement(state)) = (key, value) else {
            return None;
        };
        let State::Clearing(clearing) = &**state else { return None };
        let (name, close) =
            (format!("the settlement cycle of {currency}"), Instruction::Close { currency, cycle: clearing.cycle });
        Some(Reservation {
            is_alone: true,
            ..Reservation::at(clearing.cutoff?, *clearing.members.first()?, name, close.into())
        })
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(_: &mut Execution<'_, '_>, _: StateKey, _: HoldingKey) -> Result<(), Stop> {
        Ok(())
    }
}

#[cfg(test)]
mod tests;
