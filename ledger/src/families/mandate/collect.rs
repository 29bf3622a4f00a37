//! Collections and their refunds.
//!
//! - a collection is paid in full or refused, and only a paid one counts against the limits;
//! - unused room is carried over only as the arrears of a subscription, and a refund gives none back;
//! - the creditor pays a refund without signing, or else its guarantee does. A sub-merchant never does: it signed nothing;
//! - a proxy account holds only payments in transit, so the payer's bank guarantees the refunds of such a creditor.

use super::refused;
use crate::execution::expiry::{self, is_over};
use crate::execution::{Execution, Stop};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Series;
use syndic_types::codec::List;
use syndic_types::families::mandate::{
    Arrears, Change, Collect, Collection, Key, Mandate, MandateId, Meter, REFUND_WINDOW, Refusal, Scheme, State,
    guarantee_account,
};
use syndic_types::families::payment_order::{Details, OrderKind, remittance_digest};
use syndic_types::families::record::PROXY_RECORD;
use syndic_types::families::{directory, payment_return};
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::state::{EndingKey, StateKey};

/// A meter with one more collection on it. Only the part beyond the arrears counts.
fn metered(
    meter: Meter,
    series: Series,
    now: Timestamp,
    collect: &Collect,
    arrears: Amount,
) -> Result<Meter, (Refusal, Timestamp)> {
    let meter = meter.in_period(series.index_at(now));
    let (period, ends) = (meter.limit.period, series.start(meter.index.saturating_add(1)));
    if meter.limit.count.is_some_and(|most| meter.count >= most) {
        return Err((Refusal::OverCount(period, ends), ends));
    }
    let left = meter.limit.amount.map(|most| most.saturating_sub(meter.amount.get()).saturating_add(arrears.get()));
    if let Some(left) = left.filter(|left| collect.amount > *left) {
        return Err((Refusal::OverAmount(collect.asset, left, period, ends), ends));
    }
    Ok(Meter {
        amount: meter.amount.saturating_add(collect.amount.saturating_sub(arrears.get()).get()),
        count: meter.count.saturating_add(1),
        ..meter
    })
}

/// A mandate with one more collection, if its terms allow that.
fn with_collection(mandate: Mandate, collect: &Collect, now: Timestamp, arrears: Amount) -> Result<Mandate, Refusal> {
    let Mandate { id, terms, .. } = &mandate;
    if now < terms.from {
        return Err(Refusal::NotYet(terms.from));
    }
    if collect.asset != terms.asset {
        return Err(Refusal::OtherAsset(terms.asset));
    }
    if !(terms.payees.contains(&collect.payee) || terms.payees.is_empty() && collect.payee == id.creditor) {
        return Err(Refusal::OtherPayee(collect.payee));
    }
    let (own, others): (Vec<_>, Vec<_>) =
        mandate.announcements.iter().cloned().partition(|announced| announced.order == collect.order);
    match own.first() {
        Some(announced) if announced.is_refused => return Err(Refusal::CollectionRefused),
        Some(announced) if announced.amount != collect.amount => return Err(Refusal::NotAnnounced),
        Some(announced) if now < announced.due => return Err(Refusal::NotDue(announced.due)),
        None if terms.notice > 0 => return Err(Refusal::NotAnnounced),
        Some(_) | None => {}
    }
    if collect.amount > mandate.each {
        return Err(Refusal::OverEach(terms.asset, mandate.each));
    }
    if let Some(next) = mandate.collected.map(|last| last.saturating_add(terms.interval)).filter(|next| now < *next) {
        return Err(Refusal::TooSoon(next));
    }
    let count = |meter: &Meter| metered(*meter, meter.series(terms.from, terms.utc_offset), now, collect, arrears);
    let meters = mandate.meters.iter().map(count).collect::<Result<Vec<_>, _>>().map_err(|(refusal, _)| refusal)?;
    // Neither list has grown.
    let (meters, announcements) =
        (List::try_from(meters).unwrap_or_default(), List::try_from(others).unwrap_or_default());
    Ok(Mandate { meters, announcements, collected: Some(now), ..mandate })
}

impl Execution<'_, '_> {
    /// Collects, and gives the mandate as it is afterwards.
    pub(super) fn collect(&mut self, id: &MandateId, collect: &Collect) -> Result<Mandate, Stop> {
        let Collect { payee, asset, amount, .. } = *collect;
        let order = self.order_key(OrderKind::Collection, id.creditor, &collect.order);
        // First, so that a repeat learns that it was made, whatever became of the mandate since.
        self.check_order(order)?;
        self.check_collection_key(id.creditor, &collect.order)?;
        let arrears = self.arrears(id)?;
        let owed = arrears.as_ref().map_or(Amount::ZERO, Arrears::total);
        let mandate = with_collection(self.usable_mandate(id)?, collect, self.now, owed).map_err(refused)?;
        if let Some(arrears) = arrears {
            self.put_arrears(id, Some(arrears.after(amount)))?;
        }
        self.check_kyc(id.payer, mandate.terms.kyc_level)?;
        let ceiling = Key::Ceiling(id.payer, asset);
        if let Some(&State::Ceiling(meter, offset)) = self.overlay.mandate(ceiling)? {
            let meter =
                metered(meter, Series::of_calendar(meter.limit.period, offset), self.now, collect, Amount::ZERO);
            // The creditor does not learn what other creditors have collected.
            let meter = meter.map_err(|(_, ends)| refused(Refusal::OverCeiling(ends)))?;
            self.put_mandate_entry(ceiling, Some(State::Ceiling(meter, offset)))?;
        }
        self.pay((id.payer, payee), asset, amount)?;
        self.promised.push((asset, amount));
        self.remember_order(order, || Details {
            counterparty: id.payer,
            collected_for: Some(payee),
            asset,
            amount,
            end_to_end_id: collect.end_to_end_id.clone().unwrap_or_default(),
            remittance: remittance_digest(collect.remittance.as_ref().map(|text| text.as_str())),
        })?;
        if mandate.terms.scheme != Scheme::Business {
            if self.has_proxy_creditor(id)? {
                self.bank_guarantee(id, asset, amount)?;
            }
            let (key, until) = (Key::Collection(self.payment_id()), self.now.saturating_add(REFUND_WINDOW));
            let collection = Collection { mandate: id.digest(), payee, asset, amount, until };
            self.put_mandate_entry(key, Some(State::Collection(collection)))?;
            expiry::note(self.overlay, until, EndingKey::Entry(StateKey::Mandate(key)))?;
        }
        Ok(mandate)
    }

    pub(super) fn refund_collection(&mut self, id: &MandateId, payment: PaymentId) -> Result<Change, Stop> {
        let Collection { payee, asset, amount, .. } = match self.overlay.mandate(Key::Collection(payment))? {
            Some(State::Collection(found)) if found.mandate == id.digest() && !is_over(found.until, self.now) => *found,
            _ => return Err(refused(Refusal::NoRefund)),
        };
        let key = payment_return::Key::of(payment, id.payer, payee, asset);
        let (returned, sequence) =
            self.returned(key)?.map_or((Amount::ZERO, 0), |state| (state.returned, state.sequence));
        let left = amount.minus(returned).filter(|left| !left.is_zero()).ok_or(refused(Refusal::NoRefund))?;
        self.standing(id.payer)?.not_closed()?;
        let (source, change) = if !self.has_proxy_creditor(id)? && self.can_refund(id.creditor, asset, left)? {
            (id.creditor, Change::Refunded(asset, left, payment))
        } else {
            let account = self.draw_guarantee(id, asset, left)?;
            (account, Change::Guaranteed(asset, left, payment, account))
        };
        self.reimburse((source, id.payer), asset, left)?;
        self.put_returned(key, amount, amount, sequence.saturating_add(1))?;
        self.put_mandate_entry(Key::Collection(payment), None)?;
        Ok(change)
    }

    /// Counts a refund against the creditor's guarantee, and gives the account that pays it.
    fn draw_guarantee(&mut self, id: &MandateId, asset: AssetCode, amount: Amount) -> Result<AccountId, Stop> {
        let (key, unfunded) = (Key::Guarantee(id.creditor, asset), || refused(Refusal::RefundUnfunded(id.creditor)));
        let Some(&State::Guarantee(account, left)) = self.overlay.mandate(key)? else {
            return if self.has_proxy_creditor(id)? { self.bank_guarantee(id, asset, amount) } else { Err(unfunded()) };
        };
        let left = left.minus(amount).filter(|_| account != id.payer).ok_or_else(unfunded)?;
        if !self.can_refund(account, asset, amount)? {
            return Err(unfunded());
        }
        self.put_mandate_entry(key, (!left.is_zero()).then_some(State::Guarantee(account, left)))?;
        Ok(account)
    }

    /// Whether this is the private ledger of the payer's bank, and the creditor is elsewhere. Before protocol 5 no ledger says so.
    fn has_proxy_creditor(&mut self, id: &MandateId) -> Result<bool, Stop> {
        Ok(self.overlay.directory(directory::Key(id.payer.institution))?.is_some_and(|state| state.home.is_some())
            && (self.overlay.account(id.creditor)?.is_some_and(|state| state.keys.keys.is_empty())
                || self.overlay.record(Actor::Institution(id.creditor.institution), PROXY_RECORD)?.is_some()))
    }

    /// The guarantee account of the payer's bank, if it covers an amount.
    fn bank_guarantee(&mut self, id: &MandateId, asset: AssetCode, amount: Amount) -> Result<AccountId, Stop> {
        let account = guarantee_account(id.payer.institution);
        if account != id.payer && self.overlay.account(account)?.is_some() && self.can_refund(account, asset, amount)? {
            return Ok(account);
        }
        Err(refused(Refusal::RefundUnfunded(id.creditor)))
    }

    /// Whether an account's holding is not frozen, and covers a refund.
    fn can_refund(&mut self, account: AccountId, asset: AssetCode, amount: Amount) -> Result<bool, Stop> {
        let may_act = self.standing(account)?.may_act().is_ok();
        Ok(self.holding(account, asset)?.may_pay().is_ok_and(|holding| may_act && holding.state.available >= amount))
    }
}
