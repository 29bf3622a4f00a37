//! Mandates. A limit is checked by adding up the list of all collections that were made under it.

use super::calendar::Periods;
use super::model::Place;
use super::payments::OrderKey;
use super::*;
use families::mandate::{Action, Collect, Instruction, Limit, Limits, MandateId, Scheme, Terms};

/// The time and the amount of each collection.
type Usage = Vec<(u64, u64)>;

/// The period with its offset from UTC, the most in it, and what counts against that.
type Ceiling = ((Period, i16), u64, Usage);

#[derive(Clone)]
struct Announcement {
    order: Order,
    amount: Amount,
    due: u64,
    is_refused: bool,
}

#[derive(Clone)]
struct Mandate {
    id: MandateId,
    terms: Terms,
    each: Amount,
    limits: Vec<(Limit, Usage)>,
    granted: u64,
    collected: Option<u64>,
    announcements: Vec<Announcement>,
    is_paused: bool,
    revoked: Option<u64>,
}

/// A collection that can be refunded.
#[derive(Clone, Copy)]
struct Collection {
    mandate: Digest,
    asset: AssetCode,
    amount: u64,
    time: u64,
}

#[derive(Clone, Default)]
pub(super) struct State {
    all: BTreeMap<Digest, Rc<Mandate>>,
    collections: BTreeMap<PaymentId, Collection>,
    ceilings: BTreeMap<(AccountId, AssetCode), Ceiling>,
    /// The account that pays for a creditor, and what is left.
    guarantees: BTreeMap<(AccountId, AssetCode), (AccountId, u64)>,
}

/// Adds a collection, and gives the number and the sum of those in the present period.
fn add(usage: &mut Usage, periods: Periods, now: u64, amount: u64) -> (usize, u64) {
    usage.push((now, amount));
    let start = periods.start(periods.number_at(now));
    let present = usage.iter().filter(|(time, _)| *time >= start);
    (present.clone().count(), present.map(|(_, amount)| amount).sum())
}

/// A collection of nothing is beyond no limit, even one that was lowered below the sum. It is refused later.
fn is_over(sum: u64, amount: Amount, most: u64) -> bool {
    amount.get() > 0 && sum > most
}

impl Mandate {
    /// A limit for the same periods as an earlier one keeps its usage.
    fn set_limits(&mut self, limits: &Limits) -> Verdict {
        let periods = |limit: &Limit| (limit.period, limit.is_anchored);
        let is_void = |limit: &Limit| {
            limit.amount.is_none() && limit.count.is_none()
                || limit.amount == Some(Amount::ZERO)
                || limit.count == Some(0)
        };
        let repeats = has_repeats(&limits.periodic.iter().map(periods).collect::<Vec<_>>());
        refuse_if(limits.each.get() == 0 || repeats || limits.periodic.iter().any(is_void), "mandate_malformed")?;
        let usage =
            |limit: &Limit| self.limits.iter().find(|own| periods(&own.0) == periods(limit)).map(|own| own.1.clone());
        self.limits = limits.periodic.iter().map(|limit| (*limit, usage(limit).unwrap_or_default())).collect();
        self.each = limits.each;
        Ok(())
    }

    fn count(&mut self, collect: &Collect, now: u64) -> Verdict {
        let terms = &self.terms;
        refuse_if(now < terms.from.get(), "mandate_not_yet_valid")?;
        refuse_if(collect.asset != terms.asset, "mandate_other_asset")?;
        let payees = if terms.payees.is_empty() { vec![self.id.creditor] } else { terms.payees.to_vec() };
        refuse_if(!payees.contains(&collect.payee), "mandate_other_payee")?;
        match self.announcements.iter().position(|each| each.order == collect.order) {
            None => refuse_if(terms.notice > 0, "collection_not_announced")?,
            Some(place) => {
                let announced = self.announcements.remove(place);
                refuse_if(announced.is_refused, "collection_refused")?;
                refuse_if(announced.amount != collect.amount, "collection_not_announced")?;
                refuse_if(now < announced.due, "collection_not_due")?;
            }
        }
        refuse_if(collect.amount > self.each, "mandate_collection_limit")?;
        refuse_if(self.collected.replace(now).is_some_and(|last| now < last + terms.interval), "collection_too_soon")?;
        for (limit, usage) in &mut self.limits {
            let calendar = Periods::of_calendar(limit.period, terms.utc_offset);
            let periods = if limit.is_anchored { Periods { first: terms.from.get(), ..calendar } } else { calendar };
            let (count, sum) = add(usage, periods, now, collect.amount.get());
            refuse_if(limit.count.is_some_and(|most| count > most as usize), "mandate_count_limit")?;
            refuse_if(
                limit.amount.is_some_and(|most| is_over(sum, collect.amount, most.get())),
                "mandate_period_limit",
            )?;
        }
        Ok(())
    }
}

impl Model {
    fn kept_mandate(&self, id: &MandateId) -> Option<&Mandate> {
        let own = self.mandates.all.get(&id.digest())?;
        (self.now < own.revoked.unwrap_or(own.terms.until.get()).saturating_add(self.retention)).then_some(&**own)
    }

    fn valid_mandate(&self, id: &MandateId) -> Verdict<Mandate> {
        let mut own = self.kept_mandate(id).ok_or("no_mandate")?.clone();
        refuse_if(own.revoked.is_some(), "mandate_revoked")?;
        refuse_if(own.terms.until.get() <= self.now, "mandate_expired")?;
        own.announcements.retain(|each| self.now < each.due + 3 * DAY);
        Ok(own)
    }

    fn usable_mandate(&self, id: &MandateId) -> Verdict<Mandate> {
        let own = self.valid_mandate(id)?;
        self.active(id.creditor)?;
        refuse_if(own.is_paused, "mandate_paused")?;
        refuse_if(own.terms.scheme == Scheme::Once && own.collected.is_some(), "mandate_used")?;
        let idle_since = own.collected.unwrap_or(own.granted.max(own.terms.from.get()));
        refuse_if(idle_since + own.terms.dormant_after <= self.now, "mandate_dormant")?;
        Ok(own)
    }

    fn grant(&self, id: &MandateId, terms: &Terms, limits: &Limits) -> Verdict<Mandate> {
        self.asset(terms.asset)?;
        refuse_if(self.kept_mandate(id).is_some(), "mandate_exists")?;
        for payee in terms.payees.iter().chain([&id.creditor]) {
            self.not_closed(*payee).and(refuse_if(*payee == id.payer, "self_transfer"))?;
        }
        let is_malformed = id.reference.as_str().is_empty()
            || terms.until <= terms.from
            || terms.until.get() <= self.now
            || terms.dormant_after == 0
            || terms.utc_offset.abs() > 14 * 60;
        refuse_if(is_malformed, "mandate_malformed")?;
        let mut own = Mandate {
            id: id.clone(),
            terms: terms.clone(),
            each: limits.each,
            limits: Vec::new(),
            granted: self.now,
            collected: None,
            announcements: Vec::new(),
            is_paused: false,
            revoked: None,
        };
        own.set_limits(limits).and(self.active(id.payer)).and(self.check_kyc(id.payer, terms.kyc_level))?;
        Ok(own)
    }

    fn collect(&mut self, id: &MandateId, collect: &Collect, place: Place<'_>) -> Verdict<Mandate> {
        let (&Collect { payee, asset, amount, .. }, now) = (collect, self.now);
        let order = OrderKey::Collection(id.creditor, collect.order.digest());
        self.check_order(order)?;
        let mut own = self.usable_mandate(id)?;
        own.count(collect, now).and(self.check_kyc(id.payer, own.terms.kyc_level))?;
        if let Some(((period, utc_offset), most, usage)) = self.mandates.ceilings.get_mut(&(id.payer, asset)) {
            let (_, sum) = add(usage, Periods::of_calendar(*period, *utc_offset), now, amount.get());
            refuse_if(is_over(sum, amount, *most), "mandate_ceiling")?;
        }
        self.pay(id.payer, payee, asset, amount.get())?;
        self.payments.orders.insert(order, now);
        self.note_payment(place.id, (id.payer, payee), asset, amount);
        if own.terms.scheme != Scheme::Business {
            let collection = Collection { mandate: id.digest(), asset, amount: amount.get(), time: now };
            self.mandates.collections.insert(place.id, collection);
        }
        Ok(own)
    }

    fn refund(&mut self, id: &MandateId, payment: PaymentId) -> Verdict {
        let found = self.mandates.collections.remove(&payment);
        let found = found.filter(|own| own.mandate == id.digest() && self.now < own.time + 56 * DAY);
        let Collection { asset, amount, .. } = found.ok_or("collection_not_refundable")?;
        let returns = self.returns_of(payment, amount);
        let left = amount - returns.amounts.iter().sum::<u64>();
        returns.amounts.push(left);
        refuse_if(left == 0, "collection_not_refundable").and(self.not_closed(id.payer))?;
        let can_pay = |account| {
            self.not_frozen(account).and(self.holding_not_frozen(account, asset)).is_ok()
                && self.available(account, asset) >= left
        };
        let guarantee = self.mandates.guarantees.get(&(id.creditor, asset)).copied();
        let source = match guarantee {
            _ if can_pay(id.creditor) => id.creditor,
            Some((account, most)) if most >= left && account != id.payer && can_pay(account) => {
                self.mandates.guarantees.insert((id.creditor, asset), (account, most - left));
                self.mandates.guarantees.retain(|_, (_, most)| *most > 0);
                account
            }
            _ => return Err("refund_unfunded"),
        };
        let units = self.take(source, asset, left)?;
        self.give(id.payer, asset, units);
        self.check_receiver(id.payer, asset)
    }

    fn mandate_action(&mut self, id: &MandateId, action: &Action, place: Place<'_>) -> Verdict {
        if matches!(action, Action::Amend(_) | Action::Resume) {
            self.not_frozen(id.payer)?;
        }
        let mut own = match action {
            Action::Refund(payment) => return self.refund(id, *payment),
            Action::Grant(terms, limits) => self.grant(id, terms, limits)?,
            Action::Collect(collect) => self.collect(id, collect, place)?,
            Action::Announce(..) => self.usable_mandate(id)?,
            _ => self.valid_mandate(id)?,
        };
        match action {
            Action::Grant(..) | Action::Collect(_) | Action::Refund(_) => {}
            Action::Amend(limits) => own.set_limits(limits)?,
            Action::Announce(order, amount, due) => {
                let (earliest, due) = (self.now + own.terms.notice, due.get());
                refuse_if(amount.get() == 0, "amount_zero")?;
                refuse_if(due < earliest, "notice_too_short")?;
                refuse_if(due > earliest + 366 * DAY, "collection_due_too_late")?;
                refuse_if(*amount > own.each, "mandate_collection_limit")?;
                let is_repeated = own.announcements.iter().any(|each| each.order == *order);
                refuse_if(is_repeated || own.announcements.len() == 4, "collection_announced")?;
                own.announcements.push(Announcement { order: order.clone(), amount: *amount, due, is_refused: false });
            }
            Action::Refuse(order) => {
                let announced = own.announcements.iter_mut().find(|each| each.order == *order);
                announced.ok_or("collection_not_announced")?.is_refused = true;
            }
            Action::Pause | Action::Resume => own.is_paused = *action == Action::Pause,
            Action::Revoke | Action::Surrender => own.revoked = Some(self.now),
        }
        self.mandates.all.insert(id.digest(), Rc::new(own));
        Ok(())
    }

    pub(super) fn mandate(&mut self, instruction: &Instruction, place: Place<'_>) -> Verdict {
        let collects = |any: &Any| match any {
            Any::Mandate(own) => matches!(**own, Instruction::Mandate(_, Action::Collect(_))),
            _ => false,
        };
        let sets_limits =
            matches!(instruction, Instruction::Ceiling { .. } | Instruction::Mandate(_, Action::Amend(_)));
        refuse_if(sets_limits && place.all.iter().any(collects), "mandate_change_with_collection")?;
        match *instruction {
            Instruction::Mandate(ref id, ref action) => self.mandate_action(id, action, place)?,
            Instruction::Ceiling { account, asset, limit, utc_offset } => {
                self.asset(asset).and(self.active(account))?;
                refuse_if(utc_offset.abs() > 14 * 60, "mandate_malformed")?;
                let before = self.mandates.ceilings.remove(&(account, asset));
                if let Some((period, most)) = limit {
                    let usage = before.filter(|own| own.0 == (period, utc_offset)).map(|own| own.2).unwrap_or_default();
                    self.mandates.ceilings.insert((account, asset), ((period, utc_offset), most.get(), usage));
                }
            }
            Instruction::Guarantee { creditor, account, asset, amount: Amount::ZERO } => {
                let before = self.mandates.guarantees.remove(&(creditor, asset));
                refuse_if(before.is_none_or(|(named, _)| named != account), "no_change")?;
            }
            Instruction::Guarantee { creditor, account, asset, amount } => {
                self.asset(asset).and(self.existing(creditor)).and(self.active(account))?;
                self.mandates.guarantees.insert((creditor, asset), (account, amount.get()));
            }
        }
        Ok(())
    }
}

fn any_limits(dice: &Dice) -> Limits {
    let limit = || Limit {
        period: dice.period(),
        is_anchored: dice.chance(50),
        amount: dice.maybe(90, Amount::new(dice.below(60))),
        count: dice.maybe(40, dice.pick(&[0, 1, 2, 2, 3, 3, 4])),
    };
    Limits { each: dice.mostly(Amount::new(14), 20, dice.amount()), periodic: dice.some(0, 2, limit) }
}

fn any_grant(dice: &Dice, now: u64) -> Instruction {
    let payer = dice.account();
    let terms = Terms {
        asset: dice.mostly(asset(EUR), 50, dice.asset()),
        payees: dice.some(0, dice.mostly(0, 30, 2), || dice.other_than(payer)),
        purpose: text(""),
        scheme: dice.pick(&[Scheme::Core, Scheme::Core, Scheme::Core, Scheme::Business, Scheme::Once]),
        from: dice.mostly(Timestamp::new(now - dice.pick(&[0, DAY - 30_000, 25 * DAY])), 15, dice.later()),
        until: dice.mostly(Timestamp::MAX, 25, dice.later()),
        utc_offset: dice.utc_offset(),
        notice: dice.mostly(0, 30, 3_000),
        interval: dice.mostly(0, 25, 10_000),
        dormant_after: dice.mostly(100 * DAY, 20, dice.pick(&[0, 20_000, 60_000, HOUR])),
        kyc_level: dice.mostly(0, 20, 2),
    };
    let id = MandateId { payer, creditor: dice.other_than(payer), reference: dice.reference() };
    Instruction::Mandate(id, Action::Grant(terms, any_limits(dice)))
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    let is_any = dice.chance(20);
    let is_alive = |own: &Mandate| matches!(model.usable_mandate(&own.id), Ok(_) | Err("mandate_paused"));
    let candidates = model.mandates.all.values().filter(|own| is_any || is_alive(own));
    let Some(own) = dice.among(candidates).filter(|_| dice.chance(93)) else {
        return vec![any_grant(dice, model.now).into()];
    };
    let (id, asset) = (own.id.clone(), dice.mostly(own.terms.asset, 4, dice.asset()));
    let announced = dice.among(&own.announcements).filter(|_| dice.chance(85));
    let (order, amount) = announced.map_or((dice.order(), dice.amount()), |each| (each.order.clone(), each.amount));
    let collections = model.mandates.collections.iter().filter(|(_, each)| is_any || each.mandate == id.digest());
    let action = match (dice.below(42), dice.among(collections)) {
        (0..=1, _) => Action::Amend(any_limits(dice)),
        (2..=7, _) => {
            let wait = dice.mostly(dice.pick(&[0, 2_999, 3_000, 3_000, 9_000]), 3, 367 * DAY);
            dice.deadline(model.now + wait + 3 * DAY);
            Action::Announce(dice.mostly(dice.order(), 15, order), dice.amount(), dice.deadline(model.now + wait))
        }
        (8..=9, _) => Action::Refuse(order),
        (10, _) => Action::Pause,
        (11..=13, _) => Action::Resume,
        (draw, _) if draw == 14 || is_any && draw > 36 => {
            dice.pick(&[Action::Revoke, Action::Surrender, Action::Pause])
        }
        (15..=19, Some((payment, collection))) => {
            dice.deadline(collection.time + 56 * DAY);
            if dice.chance(30) {
                // A creditor without funds needs a guarantee.
                let (creditor, funds) = (id.creditor, Amount::new(model.available(id.creditor, asset)));
                let guarantee =
                    Instruction::Guarantee { creditor, account: dice.account(), asset, amount: dice.amount() };
                let drain = Any::Transfer(payments::transfer(creditor, id.payer, asset, funds));
                return vec![guarantee.into(), drain, Instruction::Mandate(id, Action::Refund(*payment)).into()];
            }
            Action::Refund(*payment)
        }
        (20..=21, _) => {
            let limit = dice.maybe(80, (dice.period(), Amount::new(dice.below(50))));
            let utc_offset = dice.mostly(0, 30, dice.utc_offset());
            return vec![Instruction::Ceiling { account: id.payer, asset, limit, utc_offset }.into()];
        }
        (22..=23, _) => {
            let (account, amount) = (dice.mostly(account(6), 30, dice.account()), Amount::new(dice.pick(&[0, 9, 30])));
            return vec![Instruction::Guarantee { creditor: id.creditor, account, asset, amount }.into()];
        }

        _ => {
            let payee = dice.mostly(dice.among(&own.terms.payees).map_or(id.creditor, |each| *each), 5, dice.account());
            let amount = dice.mostly(amount, 5, dice.amount());
            Action::Collect(Collect { payee, asset, amount, order, end_to_end_id: None, remittance: None })
        }
    };
    vec![Instruction::Mandate(id, action).into()]
}
