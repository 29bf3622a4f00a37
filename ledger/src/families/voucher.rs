//! Vouchers: terms, show, accept, reverse, withdraw.
//!
//! - a voucher is a unit of an asset with terms, so it is issued, given, offered and swapped like any other;
//! - to redeem one takes two: its holder shows it for a while, and a merchant accepts it with the code that it was shown;
//! - the merchant is paid in the same moment, by the account that agreed to the terms; in that account's own shop no money moves;
//! - all vouchers of a sale together are worth at most what is bought for.

mod audit;
pub(crate) mod availability;
mod checks;
mod codes_serve_once;
pub(crate) mod redemptions;
mod sales_are_bounded;
mod terms_are_kept;
mod transfer_limit;
pub(crate) mod vouchers_are_counted;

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
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::codec::{List, Text, Version};
use syndic_types::families::restricted_key::Permission;
use syndic_types::instruction::Instruction;
use syndic_types::instruction::VoucherInstruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::Invariant;
use syndic_types::receipt::{KeyFault, RefusalReason};
use syndic_types::state::KeyPrefix;
use syndic_types::state::{AssetState, EndingKey, StateKey, StateValue};
use syndic_types::voucher::{
    PASSES_MAX, Redemption, SALE_BYTES_MAX, SALE_MILLISECONDS, SHOWN_MILLISECONDS_MAX, SaleState, Shown, ShownCode,
    ShownState, VoucherHolderState, VoucherTerms, VoucherTermsState, Worth, sale_digest,
};

const ONE: Amount = Amount::new(1);

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = VoucherInstruction<'a>;
    type Expiry = Self;
    type Audit = audit::Vouchers;
    type History = checks::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[
        (Invariant::ReservesAreExplained, checks::codes_stay),
        (Invariant::CodesServeOnce, codes_serve_once::holds),
        (Invariant::TermsAreKept, terms_are_kept::holds),
        (Invariant::VouchersAreCounted, vouchers_are_counted::holds),
        (Invariant::SalesAreBounded, sales_are_bounded::holds),
    ];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: VoucherInstruction<'_>) -> Profile {
        let class = match instruction {
            VoucherInstruction::VoucherReverse { .. } | VoucherInstruction::VoucherWithdraw { .. } => Class::Releases,
            VoucherInstruction::VoucherTerms { .. }
            | VoucherInstruction::VoucherShow { .. }
            | VoucherInstruction::VoucherAccept { .. } => Class::Ordinary,
        };
        Profile { class, long_entry: None }
    }

    fn permission(instruction: VoucherInstruction<'_>) -> Need {
        match instruction {
            VoucherInstruction::VoucherShow { .. } | VoucherInstruction::VoucherWithdraw { .. } => {
                Need::Permission(Permission::Present)
            }
            VoucherInstruction::VoucherAccept { .. } => Need::Permission(Permission::Redeem),
            VoucherInstruction::VoucherReverse { .. } => Need::Permission(Permission::Reverse),
            VoucherInstruction::VoucherTerms { asset, .. } => Need::Campaign(*asset),
        }
    }

    fn authorise(instruction: VoucherInstruction<'_>, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match instruction {
            VoucherInstruction::VoucherTerms { asset, terms } => {
                signers.issuer_of(*asset)?;
                signers.account(terms.fund)
            }
            VoucherInstruction::VoucherShow { from, .. } => signers.account(*from),
            VoucherInstruction::VoucherAccept { code, by, .. } => {
                if !signers.redeems_for_checkout()? {
                    signers.account(*by)?;
                }
                signers.link(*code)
            }
            VoucherInstruction::VoucherReverse { code } => match known_shown(signers.overlay, *code, signers.now)? {
                None => signers.refuse(RefusalReason::NoCode(*code)),
                Some(ShownState { shown: Shown::Redeemed(redemption), .. }) => signers.account(redemption.by),
                Some(_) => signers.refuse(RefusalReason::NotRedeemed(*code)),
            },
            VoucherInstruction::VoucherWithdraw { code } => {
                let found = known_shown(signers.overlay, *code, signers.now)?;
                signers.owner_until_expiry(found, RefusalReason::NoCode(*code))
            }
        }
    }

    fn apply(instruction: VoucherInstruction<'_>, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match instruction {
            VoucherInstruction::VoucherTerms { asset, terms } => execution.voucher_terms(*asset, terms),
            VoucherInstruction::VoucherShow { from, asset, amount, code, until } => {
                execution.voucher_show(*from, *asset, *amount, *code, *until)
            }
            VoucherInstruction::VoucherAccept { code, by, spend, sale } => {
                execution.voucher_accept(*code, *by, *spend, sale)
            }
            VoucherInstruction::VoucherReverse { code } => execution.voucher_reverse(*code, None),
            VoucherInstruction::VoucherWithdraw { code } => execution.voucher_withdraw(*code),
        }
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Shown];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (StateKey::Shown(code), StateValue::Shown(state)) = (key, value) else { return None };
        Reservation::of(state, || format!("presented voucher {code}"), Instruction::VoucherWithdraw { code: *code })
    }

    fn can_forget(overlay: &mut Overlay<'_>, key: StateKey, now: Timestamp) -> Result<bool, Unreadable> {
        let until = match key {
            StateKey::Shown(code) => {
                let stored = overlay.shown(code)?.cloned();
                return expiry::is_forgotten(overlay, stored, now);
            }
            StateKey::Sale(by, sale) => overlay.sale(by, sale)?.map(|state| state.until),
            StateKey::VoucherHolder(account, asset) => {
                let is_stored = overlay.voucher_holder(account, asset)?.is_some();
                overlay.voucher_terms(asset)?.map(|state| state.terms.until).filter(|_| is_stored)
            }
            _ => None,
        };
        Ok(until.is_some_and(|until| is_over(until, now)))
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        if let StateKey::Shown(code) = key { execution.voucher_withdraw(code) } else { Ok(()) }
    }
}

impl Expires for ShownState {
    const RETENTION_MIN: u64 = 0;

    fn expires(&self) -> Timestamp {
        self.until
    }

    fn is_open(&self) -> bool {
        self.shown == Shown::Open
    }

    fn owner(&self) -> AccountId {
        self.from
    }
}

fn known_shown(overlay: &mut Overlay<'_>, key: ShownCode, now: Timestamp) -> Result<Option<ShownState>, Unreadable> {
    let stored = overlay.shown(key)?.cloned();
    expiry::known(overlay, stored, now)
}

impl Execution<'_, '_> {
    fn voucher_terms(&mut self, asset: AssetCode, terms: &VoucherTerms) -> Result<(), Stop> {
        let state = self.existing_asset(asset)?.clone();
        let currency = self.existing_asset(terms.currency)?.clone();
        let fund = self.standing(terms.fund)?;
        for redeemer in &terms.redeemers {
            self.standing(*redeemer)?;
        }
        if self.overlay.voucher_terms(asset)?.is_some() || !state.supply.is_zero() {
            return Err(RefusalReason::TermsFixed(asset).into());
        }
        fund.not_closed()?;
        if !is_well_formed(terms, &state, &currency)
            || terms.reversible > self.parameters.order_retention
            || (terms.redeemers.contains(&terms.fund) && !self.config.fund_may_redeem)
        {
            return Err(RefusalReason::TermsMalformed.into());
        }
        fund.may_act()?;
        let (redeemed, paid) = (0, Amount::ZERO);
        let value = VoucherTermsState { version: Version, terms: terms.clone(), redeemed, paid };
        Ok(self.overlay.set(StateKey::VoucherTerms(asset), Some(StateValue::VoucherTerms(value)))?)
    }

    pub(super) fn voucher_show(
        &mut self,
        from: AccountId,
        asset: AssetCode,
        amount: Amount,
        code: ShownCode,
        until: Timestamp,
    ) -> Result<(), Stop> {
        self.existing_asset(asset)?;
        let terms = self.terms(asset)?.terms;
        let holder = self.standing(from)?;
        self.check_code_unused(code)?;
        holder.not_closed()?;
        self.check_window(&terms)?;
        not_zero(amount)?;
        if amount != ONE && terms.worth != Worth::Balance {
            return Err(RefusalReason::OneAtATime(asset).into());
        }
        if is_over(until, self.now) {
            return Err(RefusalReason::TimePassed { time: until, now: self.now }.into());
        }
        let latest = self.now.saturating_add(SHOWN_MILLISECONDS_MAX);
        if until > latest {
            return Err(RefusalReason::TimeTooFar { time: until, latest }.into());
        }
        code.check_registrable().map_err(|_| RefusalReason::BadKeys(KeyFault::Unusable))?;
        self.reserve_for_redemption(from, asset, amount)?;
        self.change_shown(from, asset, |shown| shown.saturating_add(amount.get()))?;
        let state = ShownState { version: Version, asset, amount, from, until, shown: Shown::Open };
        self.put_shown(code, state)
    }

    pub(super) fn voucher_accept(
        &mut self,
        code: ShownCode,
        by: AccountId,
        spend: Amount,
        number: &Text<SALE_BYTES_MAX>,
    ) -> Result<(), Stop> {
        let mut state = self.shown(code)?;
        let kind = self.terms(state.asset)?;
        let terms = &kind.terms;
        let merchant = self.standing(by)?;
        match &state.shown {
            Shown::Open if !is_over(state.until, self.now) => {}
            Shown::Redeemed(first) => {
                return Err(RefusalReason::VoucherRedeemed { by: first.by, at: first.at }.into());
            }
            Shown::Open | Shown::Reversed(_) | Shown::Withdrawn => {
                return Err(RefusalReason::CodeOver(state.until).into());
            }
        }
        merchant.not_closed()?;
        self.check_window(terms)?;
        if !terms.redeemers.contains(&by) {
            return Err(RefusalReason::NoRedeemer(by).into());
        }
        if spend < terms.spend_min {
            return Err(RefusalReason::SpendTooLittle { least: terms.spend_min }.into());
        }
        let sale = self.sale_with(by, number, terms)?;
        let covered = sale.as_ref().map_or(Amount::ZERO, |sale| sale.paid);
        let left = spend.saturating_sub(covered.get());
        let is_other = sale.as_ref().is_some_and(|sale| sale.currency != terms.currency);
        if !covered.is_zero() && (left.is_zero() || is_other) {
            return Err(RefusalReason::SaleCovered.into());
        }
        let paid = terms.worth_of(state.amount, left);
        not_zero(paid)?;
        self.check_limits(&kind, &state, paid)?;
        let (fund, holder) = (self.standing(terms.fund)?, self.standing(state.from)?);
        holder.may_act()?;
        fund.may_act()?;
        merchant.may_receive()?;
        self.holding(state.from, state.asset)?.may_pay()?;
        self.holding(terms.fund, terms.currency)?.may_pay()?;
        self.holding(by, terms.currency)?.may_receive()?;
        let units = if terms.worth == Worth::Balance { paid } else { ONE };
        self.burn_reserved(state.asset, state.from, units)?;
        if by != terms.fund && !self.clear_redemption(state.asset, (terms.fund, by), terms.currency, paid)? {
            self.reimburse((terms.fund, by), terms.currency, paid)?;
        }
        self.release_to(state.from, state.asset, state.amount.saturating_sub(units.get()))?;
        if let Some(sale) = sale {
            let paid = sale.paid.saturating_add(paid.get());
            self.put_sale(by, number, SaleState { currency: terms.currency, paid, ..sale })?;
        }
        let redeemed = |holder: &mut VoucherHolderState| holder.redeemed = holder.redeemed.saturating_add(1);
        self.change_voucher_holder(state.from, state.asset, terms.until, redeemed)?;
        self.change_shown(state.from, state.asset, |shown| shown.saturating_sub(state.amount.get()))?;
        let (count, sum) = (kind.redeemed.saturating_add(1), kind.paid.saturating_add(paid.get()));
        self.put_terms(state.asset, VoucherTermsState { redeemed: count, paid: sum, ..kind })?;
        state.shown = Shown::Redeemed(Redemption { by, at: self.now, spend, paid, units, sale: number.clone() });
        expiry::forget(self.overlay, &state, self.now, EndingKey::Shown(code))?;
        self.put_shown(code, state)
    }

    /// Reverses a redemption, or a smaller part of a stored balance's, whose rest then stays redeemed.
    pub(super) fn voucher_reverse(&mut self, code: ShownCode, part: Option<Amount>) -> Result<(), Stop> {
        let mut state = self.shown(code)?;
        let kind = self.terms(state.asset)?;
        let terms = &kind.terms;
        let Shown::Redeemed(redemption) = state.shown.clone() else {
            return Err(RefusalReason::NotRedeemed(code).into());
        };
        let until = redemption.at.saturating_add(terms.reversible);
        if is_over(until, self.now) {
            return Err(RefusalReason::TimePassed { time: until, now: self.now }.into());
        }
        let merchant = self.standing(redemption.by)?.not_closed()?;
        self.standing(terms.fund)?.not_closed()?;
        self.standing(state.from)?.not_closed()?;
        merchant.may_act()?;
        self.holding(redemption.by, terms.currency)?.may_pay()?;
        let (paid, units) = (part.unwrap_or(redemption.paid), part.unwrap_or(redemption.units));
        if redemption.by != terms.fund {
            self.reimburse((redemption.by, terms.fund), terms.currency, paid)?;
        }
        self.restore_redeemed(code, &state, units)?;
        self.take_from_sale(&redemption, paid, terms)?;
        if part.is_none() && !is_over(terms.until, self.now) {
            let reversed = |holder: &mut VoucherHolderState| holder.redeemed = holder.redeemed.saturating_sub(1);
            self.change_voucher_holder(state.from, state.asset, terms.until, reversed)?;
        }
        let (count, sum) =
            (kind.redeemed.saturating_sub(u64::from(part.is_none())), kind.paid.saturating_sub(paid.get()));
        self.put_terms(state.asset, VoucherTermsState { redeemed: count, paid: sum, ..kind })?;
        state.shown = match part.map(|part| redemption.paid.saturating_sub(part.get())) {
            Some(rest) => Shown::Redeemed(Redemption { paid: rest, units: rest, ..redemption }),
            None => Shown::Reversed(redemption),
        };
        self.put_shown(code, state)
    }

    fn voucher_withdraw(&mut self, code: ShownCode) -> Result<(), Stop> {
        let mut state = self.shown(code)?;
        if state.shown != Shown::Open {
            return Err(RefusalReason::CodeOver(state.until).into());
        }
        self.release_to(state.from, state.asset, state.amount)?;
        self.change_shown(state.from, state.asset, |shown| shown.saturating_sub(state.amount.get()))?;
        self.concerned.push(state.from);
        state.shown = Shown::Withdrawn;
        expiry::forget(self.overlay, &state, self.now, EndingKey::Shown(code))?;
        self.put_shown(code, state)
    }

    /// The sale as it is with another voucher of these terms, before what that is worth; none if it has no number.
    fn sale_with(
        &mut self,
        by: AccountId,
        number: &Text<SALE_BYTES_MAX>,
        terms: &VoucherTerms,
    ) -> Result<Option<SaleState>, Stop> {
        let is_grouped = !terms.group.as_str().is_empty();
        if number.as_str().is_empty() {
            return if is_grouped { Err(RefusalReason::OnePerSale(terms.group.clone()).into()) } else { Ok(None) };
        }
        let until = self.now.saturating_add(SALE_MILLISECONDS);
        let (currency, paid, groups) = (terms.currency, Amount::ZERO, List::new());
        let new = SaleState { version: Version, until, currency, paid, groups };
        let mut sale = self.sale(by, number)?.unwrap_or(new);
        if is_grouped {
            let is_taken = sale.groups.contains(&terms.group) || sale.groups.push(terms.group.clone()).is_err();
            if is_taken {
                return Err(RefusalReason::OnePerSale(terms.group.clone()).into());
            }
        }
        Ok(Some(sale))
    }

    /// What was accepted for a sale, while others can be.
    fn sale(&mut self, by: AccountId, number: &Text<SALE_BYTES_MAX>) -> Result<Option<SaleState>, Stop> {
        let now = self.now;
        Ok(self.overlay.sale(by, sale_digest(number))?.filter(|sale| !is_over(sale.until, now)).cloned())
    }

    fn put_sale(&mut self, by: AccountId, number: &Text<SALE_BYTES_MAX>, sale: SaleState) -> Result<(), Stop> {
        if self.sale(by, number)?.is_none() {
            expiry::note(self.overlay, sale.until, EndingKey::Sale(by, sale_digest(number)))?;
        }
        Ok(self.overlay.set(StateKey::Sale(by, sale_digest(number)), Some(StateValue::Sale(sale)))?)
    }

    /// What was reversed makes room for other vouchers of the same sale.
    fn take_from_sale(&mut self, redemption: &Redemption, amount: Amount, terms: &VoucherTerms) -> Result<(), Stop> {
        if redemption.sale.as_str().is_empty() {
            return Ok(());
        }
        let Some(sale) = self.sale(redemption.by, &redemption.sale)? else { return Ok(()) };
        // The number may serve another sale by now.
        if redemption.at.saturating_add(SALE_MILLISECONDS) < sale.until {
            return Ok(());
        }
        let mut groups = sale.groups.into_vec();
        groups.retain(|group| *group != terms.group || amount < redemption.paid);
        let groups = List::try_from(groups).unwrap_or_default();
        let paid = sale.paid.saturating_sub(amount.get());
        self.put_sale(redemption.by, &redemption.sale, SaleState { paid, groups, ..sale })
    }

    /// What the terms allow a holder and the fund.
    fn check_limits(&mut self, kind: &VoucherTermsState, state: &ShownState, paid: Amount) -> Result<(), Stop> {
        let (account, asset) = (state.from, state.asset);
        let redeemed = self.overlay.voucher_holder(account, asset)?.map_or(0, |holder| holder.redeemed);
        if let Some(most) = kind.terms.per_holder.filter(|most| redeemed >= *most) {
            return Err(RefusalReason::RedeemedEnough { account, asset, most }.into());
        }
        let left = kind.terms.budget.map(|budget| budget.saturating_sub(kind.paid.get()));
        match left {
            Some(left) if left < paid => Err(RefusalReason::BudgetSpent { asset, left }.into()),
            Some(_) | None => Ok(()),
        }
    }

    fn put_shown(&mut self, code: ShownCode, state: ShownState) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Shown(code), Some(StateValue::Shown(state)))?)
    }

    fn put_terms(&mut self, asset: AssetCode, state: VoucherTermsState) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::VoucherTerms(asset), Some(StateValue::VoucherTerms(state)))?)
    }

    pub(super) fn terms(&mut self, asset: AssetCode) -> Result<VoucherTermsState, Stop> {
        Ok(self.overlay.voucher_terms(asset)?.ok_or(RefusalReason::NoVoucher(asset))?.clone())
    }

    pub(super) fn shown(&mut self, code: ShownCode) -> Result<ShownState, Stop> {
        Ok(known_shown(self.overlay, code, self.now)?.ok_or(RefusalReason::NoCode(code))?)
    }

    pub(super) fn check_code_unused(&mut self, code: ShownCode) -> Result<(), Stop> {
        if known_shown(self.overlay, code, self.now)?.is_some() {
            return Err(RefusalReason::CodeUsed(code).into());
        }
        Ok(())
    }

    fn check_window(&self, terms: &VoucherTerms) -> Result<(), RefusalReason> {
        self.check_validity(terms.from, terms.until)
    }
}

fn is_well_formed(terms: &VoucherTerms, asset: &AssetState, currency: &AssetState) -> bool {
    let is_worth = match terms.worth {
        Worth::Face(face) => !face.is_zero(),
        Worth::Share { basis_points, most } => (1..=10_000).contains(&basis_points) && !most.is_zero(),
        Worth::Balance => true,
    };
    let decimals = if terms.worth == Worth::Balance { currency.decimals } else { 0 };
    is_worth
        && asset.kind == AssetKind::Voucher
        && currency.kind != AssetKind::Voucher
        && asset.decimals == decimals
        && !terms.redeemers.is_empty()
        && terms.redeemers.is_sorted_by(|left, right| left < right)
        && terms.from < terms.until
        && terms.passes.is_none_or(|passes| usize::from(passes) <= PASSES_MAX)
        && terms.per_holder != Some(0)
        && terms.budget != Some(Amount::ZERO)
}
