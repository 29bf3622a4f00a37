//! What customers do across institutions, and institutions settle later: voucher redemptions and point conversions.
//!
//! The creditor institution gives value at once, so each needs room under the credit line that it has granted the debtor.

use super::{check_form, refused};
use crate::execution::authority::keys_digest;
use crate::execution::{Execution, Stop, attempted, not_zero};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::codec::Version;
use syndic_types::families::settlement::{Key, Obligation, PRIORITY_NORMAL, ProposedTariff, Refusal, State, Tariff};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Amount;
use syndic_types::receipt::RefusalReason;

type Pair = (AssetCode, AssetCode);

impl Execution<'_, '_> {
    /// Queues an obligation under a credit line. Its reference is the asset that it pays for.
    fn owe_on_credit(
        &mut self,
        currency: AssetCode,
        (debtor, creditor): (InstitutionCode, InstitutionCode),
        amount: Amount,
        asset: AssetCode,
    ) -> Result<(), Stop> {
        self.check_credit_line(currency, (debtor, creditor), amount)?;
        let reference = asset.as_str().parse().unwrap_or_default();
        self.owe(currency, debtor, &[Obligation { creditor, amount, priority: PRIORITY_NORMAL, reference }])
    }

    pub(super) fn clear_voucher(
        &mut self,
        currency: AssetCode,
        by: InstitutionCode,
        voucher: AssetCode,
        is_cleared: bool,
    ) -> Result<(), Stop> {
        let terms =
            self.overlay.voucher_terms(voucher)?.map(|state| (state.terms.currency, state.terms.fund.institution));
        check_form(terms == Some((currency, by)))?;
        self.put_settlement(Key::Voucher(voucher), is_cleared.then_some(State::Voucher))
    }

    /// Pays a redemption through the settlement accounts of both institutions. Says whether it did: where clearing is not set up
    /// or has no room, the fund pays the merchant directly.
    pub(crate) fn clear_redemption(
        &mut self,
        voucher: AssetCode,
        (fund, merchant): (AccountId, AccountId),
        currency: AssetCode,
        amount: Amount,
    ) -> Result<bool, Stop> {
        if fund.institution == merchant.institution || self.overlay.settlement(Key::Voucher(voucher))?.is_none() {
            return Ok(false);
        }
        let cleared = self.attempt(|execution| {
            let clearing = execution.clearing(currency)?;
            let account_of = |code| clearing.account_of(code).ok_or(refused(Refusal::NoMember(code)));
            execution.pay((fund, account_of(fund.institution)?), currency, amount)?;
            execution.pay((account_of(merchant.institution)?, merchant), currency, amount)?;
            execution.owe_on_credit(currency, (fund.institution, merchant.institution), amount, voucher)
        });
        Ok(attempted(cleared)?.is_ok())
    }

    /// The issuer of points that are no security.
    fn issuer_of_points(&mut self, asset: AssetCode) -> Result<InstitutionCode, Stop> {
        let (issuer, kind) = self.existing_asset(asset).map(|state| (state.issuer, state.kind))?;
        check_form(kind == AssetKind::Points && self.policy(asset)?.is_none_or(|policy| !policy.terms.is_security))?;
        Ok(issuer)
    }

    fn tariff(&mut self, (from, to): Pair) -> Result<(AssetCode, Tariff, (InstitutionCode, InstitutionCode)), Stop> {
        let Some(&State::Tariff(currency, tariff)) = self.overlay.settlement(Key::Tariff(from, to))? else {
            return Err(refused(Refusal::NoTariff(from, to)));
        };
        Ok((currency, tariff, (self.issuer_of_points(from)?, self.issuer_of_points(to)?)))
    }

    fn check_tariff(&mut self, currency: AssetCode, (from, to): Pair, tariff: Tariff) -> Result<(), Stop> {
        self.clearing(currency)?;
        let issuers = [self.issuer_of_points(from)?, self.issuer_of_points(to)?];
        check_form(
            issuers.first() != issuers.last() && ![tariff.takes, tariff.gives, tariff.price].contains(&Amount::ZERO),
        )?;
        issuers.into_iter().try_for_each(|issuer| self.clearing_member(currency, issuer).map(drop))
    }

    pub(super) fn set_tariff(&mut self, currency: AssetCode, (from, to): Pair, tariff: Tariff) -> Result<(), Stop> {
        self.check_tariff(currency, (from, to), tariff)?;
        self.put_settlement(Key::Tariff(from, to), Some(State::Tariff(currency, tariff)))
    }

    fn check_issuer(&mut self, by: InstitutionCode, (from, to): Pair) -> Result<(), Stop> {
        check_form([self.issuer_of_points(from)?, self.issuer_of_points(to)?].contains(&by))
    }

    pub(super) fn propose_tariff(
        &mut self,
        currency: AssetCode,
        by: InstitutionCode,
        (from, to): Pair,
        tariff: Option<Tariff>,
    ) -> Result<(), Stop> {
        self.check_issuer(by, (from, to))?;
        let key = Key::ProposedTariff(from, to);
        let Some(tariff) = tariff else {
            self.overlay.settlement(key)?.ok_or(refused(Refusal::NotProposed))?;
            return self.put_settlement(key, None);
        };
        self.check_tariff(currency, (from, to), tariff)?;
        let keys = keys_digest(self.overlay, Actor::Institution(by))?.ok_or(RefusalReason::NoInstitution(by))?;
        let proposed = ProposedTariff { version: Version, by, keys, currency, tariff };
        self.put_settlement(key, Some(State::ProposedTariff(proposed)))
    }

    pub(super) fn accept_tariff(
        &mut self,
        currency: AssetCode,
        by: InstitutionCode,
        (from, to): Pair,
        tariff: Tariff,
    ) -> Result<(), Stop> {
        self.check_issuer(by, (from, to))?;
        let key = Key::ProposedTariff(from, to);
        let Some(&State::ProposedTariff(proposed)) = self.overlay.settlement(key)? else {
            return Err(refused(Refusal::NotProposed));
        };
        let has_same_keys = keys_digest(self.overlay, Actor::Institution(proposed.by))? == Some(proposed.keys);
        if proposed.by == by || (proposed.currency, proposed.tariff) != (currency, tariff) || !has_same_keys {
            return Err(refused(Refusal::NotProposed));
        }
        self.put_settlement(key, None)?;
        self.set_tariff(currency, (from, to), tariff)
    }

    pub(super) fn end_tariff(&mut self, by: InstitutionCode, pair: Pair) -> Result<(), Stop> {
        let (.., (first, second)) = self.tariff(pair)?;
        check_form(by == first || by == second)?;
        self.put_settlement(Key::Tariff(pair.0, pair.1), None)
    }

    pub(super) fn convert(
        &mut self,
        account: AccountId,
        pair @ (from, to): Pair,
        amount: Amount,
        least: Amount,
    ) -> Result<(), Stop> {
        let (currency, tariff, issuers) = self.tariff(pair)?;
        not_zero(amount)?;
        let blocks =
            amount.get().checked_div(tariff.takes.get()).filter(|_| amount.get().is_multiple_of(tariff.takes.get()));
        let times = |each: Amount| blocks?.checked_mul(each.get()).map(Amount::new);
        let (received, price) = times(tariff.gives)
            .filter(|received| *received >= least)
            .zip(times(tariff.price))
            .ok_or(refused(Refusal::OffTariff(from, tariff.takes)))?;
        if self.policy(from)?.is_some_and(|policy| policy.is_paused) {
            return Err(RefusalReason::Policy(syndic_types::families::policy::Refusal::Paused(from)).into());
        }
        self.burn(from, account, amount)?;
        self.mint(to, account, received)?;
        self.owe_on_credit(currency, issuers, price, from)
    }
}
