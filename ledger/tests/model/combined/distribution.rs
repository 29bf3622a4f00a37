//! Dividends, coupons and redemptions, from a full copy of the holdings at the record date.

use super::calendar::Periods;
use super::model::Place;
use super::*;
use families::distribution::{Instruction, Terms};

#[derive(Clone)]
pub(super) struct Distribution {
    terms: Terms,
    /// Of the next date, from 1.
    number: u16,
    pub(super) record_date: u64,
    copy: Option<BTreeMap<AccountId, u64>>,
    reserved: u64,
    was_unfunded: bool,
}

fn date(terms: &Terms, number: u16) -> u64 {
    Periods { first: terms.first.get(), period: terms.period, utc_offset: 0 }.start(u64::from(number) - 1)
}

impl Distribution {
    pub(super) fn redeems(&self) -> bool {
        self.terms.principal.is_some() && self.number == self.terms.count
    }
}

impl Model {
    fn holders(&self, asset: AssetCode) -> BTreeMap<AccountId, u64> {
        self.accounts.keys().map(|account| (*account, self.holding(*account, asset).owned)).collect()
    }

    pub(super) fn copy_holdings_at_record_dates(&mut self) {
        for (asset, mut own) in std::mem::take(&mut self.distributions) {
            if own.record_date <= self.now && own.copy.is_none() {
                own.copy = Some(self.holders(asset));
            }
            self.distributions.insert(asset, own);
        }
    }

    /// What is to be reserved, and the share of each holder in the order of the register.
    fn shares(&self, asset: AssetCode) -> (u64, Vec<(AccountId, u64)>) {
        let (own, state) = (&self.distributions[&asset], &self.assets[&asset]);
        let mut units = own.copy.clone().unwrap_or_else(|| self.holders(asset));
        // Units that were reserved at the redemption earn nothing, but still count towards the reservation.
        let paid_off = &state.policy.paid_off;
        units.retain(|account, _| *account != own.terms.payer || paid_off.contains(account));
        let all: u64 = units.values().sum();
        units.retain(|account, _| !paid_off.contains(account));
        let pays = own.terms.amount.get() + own.terms.principal.filter(|_| own.redeems()).map_or(0, Amount::get);
        let per = if own.terms.is_total { all.max(1) } else { 10u64.pow(state.decimals.into()) };
        let holders = &state.policy.holders;
        let up_to = |end: usize| holders[..end].iter().filter_map(|each| units.get(each)).sum::<u64>() * pays / per;
        (all * pays / per, (0..holders.len()).map(|place| (holders[place], up_to(place + 1) - up_to(place))).collect())
    }

    /// Changes what a distribution reserves.
    fn fund(&mut self, asset: AssetCode, wanted: u64) -> Verdict {
        let Distribution { terms, reserved, .. } = self.distributions[&asset].clone();
        match wanted > reserved {
            true => self.reserve(terms.payer, terms.currency, wanted - reserved)?,
            false => self.release(terms.payer, terms.currency, reserved - wanted),
        }
        self.distributions.get_mut(&asset).unwrap().reserved = wanted;
        Ok(())
    }

    /// A date that has passed counts as now.
    fn schedule(&mut self, asset: AssetCode, terms: Terms, number: u16) {
        let record_date = date(&terms, number).max(self.now);
        let own = Distribution { terms, number, record_date, copy: None, reserved: 0, was_unfunded: false };
        self.distributions.insert(asset, own);
        self.copy_holdings_at_record_dates();
    }

    fn distribute(&mut self, asset: AssetCode, own: Distribution) -> Verdict {
        let (&Terms { payer, currency, .. }, (total, shares)) = (&own.terms, self.shares(asset));
        self.check_moving(currency)?;
        if let Err(code) = self.fund(asset, total) {
            refuse_if(own.was_unfunded, code)?;
            self.distributions.get_mut(&asset).unwrap().was_unfunded = true;
            return self.fund(asset, 0);
        }
        self.not_stopped(payer).and(self.holding_not_stopped(payer, currency))?;
        self.fund(asset, 0)?;
        for (holder, share) in shares {
            if share > 0 {
                if self.check_payee(holder, currency).is_err() {
                    continue;
                }
                let units = self.take(payer, currency, share).unwrap();
                self.give(holder, currency, units);
            }
            if own.redeems() {
                self.take_oldest(holder, asset, self.available(holder, asset));
                self.assets.get_mut(&asset).unwrap().policy.paid_off.push(holder);
            }
        }
        self.assets.get_mut(&asset).unwrap().policy.is_redeemed |= own.redeems();
        self.distributions.remove(&asset);
        if own.number < own.terms.count {
            self.schedule(asset, own.terms, own.number + 1);
        }
        Ok(())
    }

    pub(super) fn distribution(&mut self, instruction: &Instruction, place: Place<'_>) -> Verdict {
        match *instruction {
            Instruction::Announce { asset, ref terms } => {
                refuse_if(self.distributions.contains_key(&asset), "distribution_exists")?;
                refuse_if(!self.asset(asset)?.policy.is_security, "no_security")?;
                let kind = self.asset(terms.currency)?.kind;
                self.active(terms.payer)?;
                let is_malformed = kind != AssetKind::Currency
                    || terms.count == 0
                    || terms.principal.unwrap_or(terms.amount).get() == 0
                    || terms.principal.is_some() && terms.is_total;
                refuse_if(is_malformed, "distribution_malformed")?;
                let first = Timestamp::new(terms.first.get().max(self.now));
                if first.get() > self.now {
                    self.check_deadline(first)?;
                }
                let terms = Terms { first, ..terms.clone() };
                if let Some(principal) = terms.principal {
                    let right = self.assets[&asset].policy.redemption.filter(|right| right.currency == terms.currency);
                    let is_allowed = right
                        .is_some_and(|right| right.price <= principal && right.from.get() <= date(&terms, terms.count));
                    refuse_if(!is_allowed, "security_not_redeemable")?;
                }
                self.schedule(asset, terms, 1);
                self.fund(asset, self.shares(asset).0)
            }
            Instruction::Cancel { asset } => {
                self.distributions.get(&asset).ok_or("no_distribution")?;
                self.fund(asset, 0)?;
                self.distributions.remove(&asset);
                Ok(())
            }
            Instruction::Pay { asset, ref reference } => {
                let own = self.distributions.get(&asset).filter(|own| own.terms.reference == *reference);
                let own = own.ok_or("no_distribution")?.clone();
                refuse_if(!place.is_last(), "distribution_not_last")?;
                refuse_if(self.now < own.record_date, "distribution_not_due")?;
                self.distribute(asset, own)
            }
            Instruction::Limit { .. } | Instruction::Defer { .. } => unreachable!("the model is of protocol 3"),
        }
    }
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    let asset = dice.mostly(asset(BOND), 8, dice.asset());
    let announces = dice.chance(if model.distributions.contains_key(&asset) { 5 } else { 85 });
    let instruction = if announces {
        let is_total = dice.chance(50);
        let terms = Terms {
            payer: dice.account(),
            currency: dice.currency(),
            amount: if is_total { Amount::new(dice.below(120)) } else { Amount::new(dice.pick(&[0, 1, 1, 2, 3, 7])) },
            is_total,
            first: dice.mostly(dice.later(), 35, Timestamp::new(model.now - dice.below(2))),
            period: dice.period(),
            count: dice.mostly(1, 30, dice.pick(&[0, 2, 2, 3])),
            principal: dice.maybe(if is_total { 3 } else { 25 }, Amount::new(dice.below(4))),
            reference: text("a"),
        };
        Instruction::Announce { asset, terms }
    } else if dice.chance(12) {
        Instruction::Cancel { asset }
    } else if dice.chance(50) {
        let from = dice.account();
        return vec![Any::Transfer(payments::transfer(from, dice.other_than(from), asset, dice.amount()))];
    } else {
        Instruction::Pay { asset, reference: text(dice.mostly("a", 5, "b")) }
    };
    vec![instruction.into()]
}
