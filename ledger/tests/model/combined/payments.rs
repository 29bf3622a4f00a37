//! Transfers and their order keys, returns and recalls, and standing orders.

use super::calendar::Periods;
use super::model::Place;
use super::*;
use families::payment_return::{self, Original};
use families::standing_order::{self, Action, StandingOrderId, Terms};
use syndic_types::instruction::{Transfer, TransferAmount};

/// An order key. Payments and collections have separate ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum OrderKey {
    Payment(AccountId, Digest),
    Collection(AccountId, Digest),
}

/// What was given back of a payment.
#[derive(Clone)]
pub(super) struct Returns {
    pub(super) payment: u64,
    pub(super) amounts: Vec<u64>,
    until: u64,
}

#[derive(Clone, Default)]
pub(super) struct State {
    /// When each was paid.
    pub(super) orders: BTreeMap<OrderKey, u64>,
    returns: BTreeMap<PaymentId, Returns>,
    /// The last few transfers and collections, for the generator.
    recent: Vec<Original>,
    /// The terms and the number of the next payment.
    standing: BTreeMap<(AccountId, String), (Rc<Terms>, u32)>,
}

impl Model {
    pub(super) fn check_order(&self, key: OrderKey) -> Verdict {
        refuse_if(
            self.payments.orders.get(&key).is_some_and(|paid| self.now < paid + self.retention),
            "order_repeated",
        )?;
        refuse_if(self.is_staged_order(key), "order_pending")
    }

    pub(super) fn note_payment(
        &mut self,
        id: PaymentId,
        (payer, payee): (AccountId, AccountId),
        asset: AssetCode,
        amount: Amount,
    ) {
        let time = Timestamp::new(self.now);
        self.payments.recent.insert(0, Original { id, payer, payee, asset, amount, time, end_to_end_id: None });
        self.payments.recent.truncate(4);
    }

    pub(super) fn transfer(&mut self, any: &Any, place: Place<'_>) -> Verdict {
        let Any::Transfer(transfer @ Transfer { amount: TransferAmount::Exact(amount), .. }) = any else {
            panic!("another model has {any:?}");
        };
        let Transfer { from, to, asset, .. } = *transfer;
        self.asset(asset)?;
        self.existing(to)?;
        if let Some(key) = transfer.order.as_ref().map(|order| OrderKey::Payment(from, order.digest())) {
            self.check_order(key)?;
            self.payments.orders.insert(key, self.now);
        }
        self.pay(from, to, asset, amount.get())?;
        self.count_for_agreement(transfer, amount.get());
        self.note_payment(place.id, (from, to), asset, *amount);
        Ok(())
    }

    /// The returns of a payment so far, or a new record for a payment of this amount.
    pub(super) fn returns_of(&mut self, id: PaymentId, payment: u64) -> &mut Returns {
        let (now, returns) = (self.now, &mut self.payments.returns);
        returns.retain(|_, own| now < own.until);
        returns.entry(id).or_insert(Returns { payment, amounts: Vec::new(), until: now + self.retention.max(56 * DAY) })
    }

    pub(super) fn payment_return(&mut self, instruction: &payment_return::Instruction) -> Verdict {
        let Original { id, payer, payee, asset, amount, time, .. } = instruction.original;
        refuse_if(time.get() + self.retention <= self.now, "return_too_late")?;
        let is_ahead = time.get() > self.now;
        let returns = self.returns_of(id, amount.get());
        refuse_if(returns.payment != amount.get() || is_ahead, "return_original_differs")?;
        let left = returns.payment - returns.amounts.iter().sum::<u64>();
        refuse_if(left == 0, "already_returned")?;
        let payment_return::Action::Return { amount, sequence } = instruction.action else {
            self.payments.returns.retain(|_, own| !own.amounts.is_empty());
            return Ok(());
        };
        refuse_if(sequence > 0 && sequence as usize <= returns.amounts.len(), "return_repeated")?;
        refuse_if(sequence as usize != returns.amounts.len() + 1, "return_sequence")?;
        refuse_if(amount.get() > left, "return_exceeds_payment")?;
        returns.amounts.push(amount.get());
        self.pay(payee, payer, asset, amount.get())
    }

    pub(super) fn standing_order(&mut self, instruction: &standing_order::Instruction) -> Verdict {
        let (payer, name) =
            (instruction.order.payer, (instruction.order.payer, instruction.order.reference.to_string()));
        let stored = self.payments.standing.remove(&name);
        match &instruction.action {
            Action::Create(terms) => {
                refuse_if(stored.is_some(), "standing_order_exists")?;
                self.check_parties(payer, terms.payee, terms.asset, terms.amount.get())?;
                let is_malformed = name.1.is_empty()
                    || terms.count == Some(0)
                    || terms.first.get() + DAY <= self.now
                    || terms.utc_offset.abs() > 14 * 60;
                refuse_if(is_malformed, "standing_order_malformed")?;
                self.payments.standing.insert(name, (Rc::new(terms.clone()), 1));
            }
            Action::Resume => unreachable!("the model is of protocol 3"),
            Action::Cancel => _ = stored.ok_or("no_standing_order")?,
            Action::Run(number, repeated) => {
                let (terms, next) = stored.filter(|(terms, _)| **terms == *repeated).ok_or("no_standing_order")?;
                let dates = Periods { first: terms.first.get(), period: terms.period, utc_offset: terms.utc_offset };
                refuse_if(*number != next || self.now < dates.start(u64::from(next) - 1), "standing_order_not_due")?;
                let paid = self.pay(payer, terms.payee, terms.asset, terms.amount.get());
                if terms.count != Some(next) && paid != Err("account_closed") {
                    self.payments.standing.insert(name, (terms, next + 1));
                }
            }
        }
        Ok(())
    }
}

pub(super) fn transfer(from: AccountId, to: AccountId, asset: AssetCode, amount: Amount) -> Transfer {
    let amount = TransferAmount::Exact(amount);
    Transfer { from, to, asset, amount, order: None, end_to_end_id: None, remittance: None, refundable_until: None }
}

pub(super) fn any_transfer(dice: &Dice, model: &Model) -> Vec<Any> {
    let (from, asset) = (dice.account(), dice.asset());
    let amount = dice.mostly(dice.amount(), 8, Amount::new(model.available(from, asset) + dice.below(2)));
    let order = dice.maybe(25, dice.order());
    let transfer = Any::Transfer(Transfer { order, ..transfer(from, dice.other_than(from), asset, amount) });
    let claims = (0..2).filter(|_| dice.chance(8)).map(|_| keys::claim(dice, Actor::Account(from)));
    [transfer].into_iter().chain(claims).collect()
}

pub(super) fn any_return(dice: &Dice, model: &Model) -> Vec<Any> {
    let Some(mut original) = dice.among(model.payments.recent.clone()) else { return any_transfer(dice, model) };
    let (whole, returns) = (original.amount.get(), model.payments.returns.get(&original.id));
    dice.deadline(original.time.get() + model.retention);
    // The ledger can tell a wrong amount only once something was returned. Before that, nodes check it.
    if returns.is_some() && dice.chance(8) {
        original.amount = Amount::new(whole + 1);
    }
    let sequence = dice.mostly(returns.map_or(0, |own| own.amounts.len() as u32) + 1, 20, dice.below(3) as u32);
    let amount = Amount::new(dice.mostly(dice.below(whole / 2 + 2), 20, whole));
    let action = dice.mostly(payment_return::Action::Return { amount, sequence }, 20, payment_return::Action::Recall);
    vec![payment_return::Instruction { original, action, code: text(""), reason: text("") }.into()]
}

pub(super) fn any_standing_order(dice: &Dice, model: &Model) -> Vec<Any> {
    let (payer, reference, action) = match dice.among(&model.payments.standing).filter(|_| dice.chance(60)) {
        Some(((payer, reference), (terms, next))) => {
            let terms = Terms { amount: dice.mostly(terms.amount, 5, dice.amount()), ..(**terms).clone() };
            let run = Action::Run(dice.mostly(*next, 10, dice.below(3) as u32), terms);
            (*payer, text(dice.mostly(reference.as_str(), 10, "c")), dice.mostly(run, 35, Action::Cancel))
        }
        None => {
            let payer = dice.account();
            let terms = Terms {
                payee: dice.other_than(payer),
                asset: dice.asset(),
                amount: dice.amount(),
                first: dice.mostly(dice.later(), 40, Timestamp::new(model.now - DAY + dice.pick(&[0, 1, 20_000]))),
                period: dice.period(),
                utc_offset: dice.utc_offset(),
                count: dice.maybe(85, dice.pick(&[0, 1, 2, 2, 3, 3, 5])),
                remittance: text(""),
            };
            (payer, dice.reference(), Action::Create(terms))
        }
    };
    vec![standing_order::Instruction { order: StandingOrderId { payer, reference }, action }.into()]
}
