//! Vouchers, as `docs/reference/ledger/vouchers.md` says.

use crate::reference::{Model, Rule};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::signature::PublicKey;
use syndic_types::voucher::{VoucherTerms, Worth};

const QUARTER_OF_AN_HOUR: u64 = 900_000;
const DAY: u64 = 86_400_000;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Kind {
    pub(crate) terms: VoucherTerms,
    pub(crate) redeemed: u64,
    pub(crate) paid: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Became {
    Open,
    Redeemed { by: AccountId, at: u64, paid: u64, units: u64, sale: String },
    Reversed,
    Withdrawn,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Shown {
    pub(crate) asset: AssetCode,
    pub(crate) units: u64,
    pub(crate) from: AccountId,
    pub(crate) until: u64,
    pub(crate) became: Became,
}

/// What a merchant accepted for one sale: since when, what it was worth, of which groups.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Sale {
    pub(crate) since: u64,
    pub(crate) currency: AssetCode,
    pub(crate) paid: u64,
    pub(crate) groups: Vec<String>,
}

impl Model {
    pub(crate) fn known_shown(&self, now: u64, code: &PublicKey) -> Result<&Shown, &'static str> {
        let is_known = |shown: &&Shown| shown.became == Became::Open || now < shown.until + self.retention;
        self.shown.get(code).filter(is_known).ok_or("no_code")
    }

    pub(crate) fn fix_terms(&mut self, asset: AssetCode, terms: &VoucherTerms) -> Rule {
        let state = self.assets.get(&asset).ok_or("no_asset")?.clone();
        let currency = self.assets.get(&terms.currency).ok_or("no_asset")?.clone();
        self.status(terms.fund)?;
        for redeemer in &terms.redeemers {
            self.status(*redeemer)?;
        }
        if self.terms.contains_key(&asset) || state.supply > 0 {
            return Err("terms_fixed");
        }
        self.open(terms.fund)?;
        let mut sorted = terms.redeemers.to_vec();
        sorted.sort();
        sorted.dedup();
        let (is_worth_nothing, decimals) = match terms.worth {
            Worth::Face(face) => (face.get() == 0, 0),
            Worth::Share { basis_points, most } => (basis_points == 0 || basis_points > 10_000 || most.get() == 0, 0),
            Worth::Balance => (false, currency.decimals),
        };
        if is_worth_nothing
            || !state.is_voucher
            || currency.is_voucher
            || state.decimals != decimals
            || sorted.is_empty()
            || sorted[..] != terms.redeemers[..]
            || (sorted.contains(&terms.fund) && self.protocol < 3)
            || terms.until <= terms.from
            || terms.reversible > self.retention
            || terms.passes > Some(8)
            || terms.per_holder == Some(0)
            || terms.budget.is_some_and(|budget| budget.get() == 0)
        {
            return Err("terms_malformed");
        }
        self.acts(terms.fund)?;
        self.terms.insert(asset, Kind { terms: terms.clone(), redeemed: 0, paid: 0 });
        Ok(())
    }

    fn in_window(&self, now: u64, terms: &VoucherTerms) -> Rule {
        match (now < terms.from.get(), now >= terms.until.get()) {
            (false, false) => Ok(()),
            _ if self.protocol < 3 => Err("required_time"),
            (true, _) => Err("not_yet_valid"),
            _ => Err("expired"),
        }
    }

    pub(crate) fn show(
        &mut self,
        now: u64,
        from: AccountId,
        what: (AssetCode, u64),
        code: PublicKey,
        until: u64,
    ) -> Rule {
        let (asset, units) = what;
        self.assets.get(&asset).ok_or("no_asset")?;
        let terms = self.terms.get(&asset).ok_or("no_voucher")?.terms.clone();
        self.status(from)?;
        if self.known_shown(now, &code).is_ok() {
            return Err("code_used");
        }
        self.open(from)?;
        self.in_window(now, &terms)?;
        match units {
            0 => return Err("amount_zero"),
            1 => {}
            _ if terms.worth == Worth::Balance => {}
            _ => return Err("one_at_a_time"),
        }
        if until <= now {
            return Err("time_passed");
        }
        if until > now + QUARTER_OF_AN_HOUR {
            return Err("time_too_far");
        }
        self.acts(from)?;
        self.pays_from(from, asset)?;
        self.take(from, asset, units)?;
        self.shown.insert(code, Shown { asset, units, from, until, became: Became::Open });
        Ok(())
    }

    pub(crate) fn accept(&mut self, now: u64, code: PublicKey, by: AccountId, spend: u64, number: &str) -> Rule {
        let mut shown = self.known_shown(now, &code)?.clone();
        let kind = self.terms[&shown.asset].clone();
        let terms = &kind.terms;
        self.status(by)?;
        match shown.became {
            Became::Redeemed { .. } => return Err("voucher_redeemed"),
            Became::Open if now < shown.until => {}
            _ => return Err("code_over"),
        }
        self.open(by)?;
        self.in_window(now, terms)?;
        if !terms.redeemers.contains(&by) {
            return Err("no_redeemer");
        }
        if spend < terms.spend_min.get() {
            return Err("spend_too_little");
        }
        let place = (by, number.to_owned());
        let known = self.sales.get(&place).filter(|sale| now < sale.since + DAY);
        let mut sale =
            known.cloned().unwrap_or(Sale { since: now, currency: terms.currency, paid: 0, groups: Vec::new() });
        let group = terms.group.to_string();
        if !group.is_empty() && (number.is_empty() || sale.groups.contains(&group)) {
            return Err("one_per_sale");
        }
        if number.is_empty() {
            sale.paid = 0;
        }
        if sale.paid > 0 && (sale.paid >= spend || sale.currency != terms.currency) {
            return Err("sale_covered");
        }
        let left = spend - sale.paid;
        let paid = match terms.worth {
            Worth::Face(face) => face.get(),
            Worth::Share { basis_points, most } => {
                let part = u128::from(left) * u128::from(basis_points) / 10_000;
                u64::try_from(part.min(u128::from(most.get()))).unwrap()
            }
            Worth::Balance => shown.units,
        };
        let paid = paid.min(left);
        if paid == 0 {
            return Err("amount_zero");
        }
        let own = self.redeemed.get(&(shown.from, shown.asset)).copied().unwrap_or(0);
        if terms.per_holder.is_some_and(|most| own >= most) {
            return Err("redeemed_enough");
        }
        if terms.budget.is_some_and(|budget| u128::from(kind.paid) + u128::from(paid) > u128::from(budget.get())) {
            return Err("budget_spent");
        }
        self.acts(shown.from)?;
        self.acts(terms.fund)?;
        self.receives(by)?;
        self.pays_from(shown.from, shown.asset)?;
        self.pays_from(terms.fund, terms.currency)?;
        self.receives_in(by, terms.currency)?;
        let units = if terms.worth == Worth::Balance { paid } else { 1 };
        self.assets.get_mut(&shown.asset).unwrap().supply -= u128::from(units);
        self.count_units(shown.from, shown.asset, -(units as i64));
        if by != terms.fund {
            self.take(terms.fund, terms.currency, paid)?;
            self.give(by, terms.currency, paid)?;
        }
        self.give(shown.from, shown.asset, shown.units - units)?;
        *self.redeemed.entry((shown.from, shown.asset)).or_default() += 1;
        if !number.is_empty() {
            (sale.currency, sale.paid) = (terms.currency, sale.paid + paid);
            sale.groups.extend(Some(group).filter(|group| !group.is_empty()));
            self.sales.insert(place, sale);
        }
        let kind = Kind { redeemed: kind.redeemed + 1, paid: kind.paid + paid, ..kind };
        self.terms.insert(shown.asset, kind);
        shown.became = Became::Redeemed { by, at: now, paid, units, sale: number.to_owned() };
        self.shown.insert(code, shown);
        Ok(())
    }

    pub(crate) fn reverse(&mut self, now: u64, code: PublicKey) -> Rule {
        let mut shown = self.known_shown(now, &code)?.clone();
        let terms = self.terms[&shown.asset].terms.clone();
        let Became::Redeemed { by, at, paid, units, sale } = shown.became else { return Err("not_redeemed") };
        if now >= at + terms.reversible {
            return Err("time_passed");
        }
        self.open(by)?;
        self.open(terms.fund)?;
        self.open(shown.from)?;
        self.acts(by)?;
        self.pays_from(by, terms.currency)?;
        if by != terms.fund {
            self.take(by, terms.currency, paid)?;
            self.give(terms.fund, terms.currency, paid)?;
        }
        let asset = self.assets.get_mut(&shown.asset).unwrap();
        asset.supply += u128::from(units);
        if asset.supply > u128::from(asset.max.unwrap_or(u64::MAX)) {
            return Err("supply_exceeded");
        }
        self.give(shown.from, shown.asset, units)?;
        self.count_units(shown.from, shown.asset, units as i64);
        if now < terms.until.get() {
            *self.redeemed.get_mut(&(shown.from, shown.asset)).unwrap() -= 1;
        }
        // The sale that it was accepted for, not a later one with its number.
        if let Some(sale) = self.sales.get_mut(&(by, sale)).filter(|sale| now < sale.since + DAY && at >= sale.since) {
            sale.paid -= paid;
            sale.groups.retain(|group| *group != terms.group.as_str());
        }
        let kind = self.terms.get_mut(&shown.asset).unwrap();
        (kind.redeemed, kind.paid) = (kind.redeemed - 1, kind.paid - paid);
        shown.became = Became::Reversed;
        self.shown.insert(code, shown);
        Ok(())
    }

    pub(crate) fn withdraw(&mut self, now: u64, code: PublicKey) -> Rule {
        let mut shown = self.known_shown(now, &code)?.clone();
        if shown.became != Became::Open {
            return Err("code_over");
        }
        self.give(shown.from, shown.asset, shown.units)?;
        shown.became = Became::Withdrawn;
        self.shown.insert(code, shown);
        Ok(())
    }
}
