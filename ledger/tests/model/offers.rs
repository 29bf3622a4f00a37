//! Offers, as `docs/reference/ledger/offers.md` says.

use crate::reference::{Model, Rule};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::instruction::PaymentId;
use syndic_types::offer;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Offer {
    pub(crate) terms: offer::Offer,
    /// Empty when it is over.
    pub(crate) left: Vec<u64>,
    pub(crate) taken_by: Option<AccountId>,
}

impl Model {
    pub(crate) fn known_offer(&self, now: u64, id: &PaymentId) -> Result<&Offer, &'static str> {
        let is_known = |offer: &&Offer| !offer.left.is_empty() || now < offer.terms.until.get() + self.retention;
        self.offers.get(id).filter(is_known).ok_or("no_offer")
    }

    pub(crate) fn offer(&mut self, now: u64, id: PaymentId, terms: &offer::Offer) -> Rule {
        let legs = || terms.give.iter().chain(&terms.want);
        for leg in legs() {
            self.assets.get(&leg.asset).ok_or("no_asset")?;
        }
        self.status(terms.from)?;
        terms.to.map_or(Ok(()), |to| self.status(to).map(drop))?;
        self.open(terms.from)?;
        let mut assets: Vec<AssetCode> = legs().map(|leg| leg.asset).collect();
        let count = assets.len();
        assets.sort();
        assets.dedup();
        if terms.give.is_empty()
            || terms.want.is_empty()
            || assets.len() < count
            || legs().any(|leg| leg.amount.get() == 0)
            || terms.is_divisible && count != 2
            || terms.to == Some(terms.from)
        {
            return Err("offer_malformed");
        }
        self.deadline(now, terms.until.get())?;
        self.acts(terms.from)?;
        for leg in &terms.give {
            self.pays_from(terms.from, leg.asset)?;
            self.promise(now, terms.from, leg.asset, leg.amount.get())?;
        }
        let left = terms.give.iter().map(|leg| leg.amount.get()).collect();
        self.offers.insert(id, Offer { terms: terms.clone(), left, taken_by: None });
        Ok(())
    }

    pub(crate) fn take_offer(&mut self, now: u64, id: PaymentId, by: AccountId, pay: Option<u64>) -> Rule {
        let mut offer = self.known_offer(now, &id)?.clone();
        self.status(by)?;
        let terms = offer.terms.clone();
        if offer.left.is_empty() && offer.taken_by.is_some() {
            return Err("offer_taken");
        }
        if offer.left.is_empty() || now >= terms.until.get() {
            return Err("offer_over");
        }
        self.open(by)?;
        if terms.from == by {
            return Err("self_transfer");
        }
        if terms.to.is_some_and(|to| to != by) {
            return Err("offer_for_another");
        }
        let units = |legs: &[offer::Leg]| legs.iter().map(|leg| (leg.asset, leg.amount.get())).collect::<Vec<_>>();
        let (mut want, mut give) = (units(&terms.want), units(&terms.give));
        match pay {
            None if !terms.is_divisible => {}
            Some(pay) if terms.is_divisible => {
                let worth = u128::from(pay) * u128::from(give[0].1) / u128::from(want[0].1);
                // What buys nothing more stays with who pays.
                let price = (worth * u128::from(want[0].1)).div_ceil(u128::from(give[0].1));
                (want[0].1, give[0].1) =
                    (u64::try_from(price).unwrap_or(pay), u64::try_from(worth).unwrap_or(u64::MAX));
                if worth == 0 {
                    return Err("amount_zero");
                }
                if worth > u128::from(offer.left[0]) {
                    return Err("offer_short");
                }
            }
            _ => return Err("offer_malformed"),
        }
        self.acts(by)?;
        self.yields(terms.from)?;
        for (asset, amount) in want {
            self.pays_from(by, asset)?;
            self.receives_in(terms.from, asset)?;
            self.hand_over(now, by, terms.from, asset, amount)?;
        }
        for (asset, amount) in &give {
            self.yields_from(terms.from, *asset)?;
            self.receives_in(by, *asset)?;
            self.keep_promise(now, terms.from, by, *asset, *amount)?;
        }
        offer.left.iter_mut().zip(give).for_each(|(left, (_, amount))| *left -= amount);
        if offer.left.iter().all(|left| *left == 0) {
            offer.left.clear();
        }
        offer.taken_by = Some(by);
        self.offers.insert(id, offer);
        Ok(())
    }

    pub(crate) fn return_offer(&mut self, now: u64, id: PaymentId) -> Rule {
        let mut offer = self.known_offer(now, &id)?.clone();
        if offer.left.is_empty() {
            return Err("offer_over");
        }
        for (leg, left) in offer.terms.give.iter().zip(std::mem::take(&mut offer.left)) {
            self.give(offer.terms.from, leg.asset, left)?;
        }
        offer.taken_by = None;
        self.offers.insert(id, offer);
        Ok(())
    }
}
