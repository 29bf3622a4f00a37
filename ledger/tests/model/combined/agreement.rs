//! Agreements. The model keeps a log of facts, and asks of each time in it whether a clause's condition held then.

use super::*;
use families::agreement::{Clause, Condition, Instruction, Payment, Terms, sha256};
use families::approval::Status;
use syndic_types::instruction::Transfer;

/// For how long after the deadline the payments of `otherwise` are tried.
const GRACE: u64 = 3 * DAY;

/// Payer, payee, asset and end-to-end id.
type Awaited = (AccountId, AccountId, AssetCode, String);

#[derive(Clone, Copy, PartialEq)]
enum Stage {
    Open,
    /// A payment of the branch that is due was refused.
    Blocked,
    /// Its condition has held since this time.
    Performed(u64),
    Closed,
}

#[derive(Clone, PartialEq)]
enum Fact {
    Revealed(Digest),
    Approved(usize, AccountId),
    Paid(Awaited, u64),
}

#[derive(Clone)]
struct Agreement {
    terms: Rc<Terms>,
    status: Status,
    created: u64,
    activated: u64,
    signatures: BTreeSet<(AccountId, PublicKey)>,
    stages: Vec<Stage>,
    facts: Vec<(u64, Fact)>,
    cancelled_by: BTreeSet<AccountId>,
    /// When nodes next run it.
    due: u64,
}

#[derive(Clone, Default)]
pub(super) struct State(BTreeMap<Digest, Rc<Agreement>>);

impl State {
    pub(super) fn active(&self) -> usize {
        self.0.values().filter(|own| own.status == Status::Active).count()
    }
}

fn conditions(clause: &Clause) -> impl Iterator<Item = &Condition> {
    clause.when.iter().flatten()
}

fn awaited(condition: &Condition) -> Option<(Awaited, Payment)> {
    let Condition::Paid { payment, end_to_end_id } = condition else { return None };
    Some(((payment.from, payment.to, payment.asset, end_to_end_id.to_string()), *payment))
}

fn all_awaited(clauses: &[Clause]) -> Vec<(Awaited, Payment)> {
    clauses.iter().flat_map(conditions).filter_map(awaited).collect()
}

fn approvers(clause: &Clause) -> Vec<AccountId> {
    let named = |each: &Condition| if let Condition::Approved { by, .. } = each { by.to_vec() } else { Vec::new() };
    conditions(clause).flat_map(named).collect()
}

fn stakeholders(terms: &Terms) -> BTreeSet<AccountId> {
    let payments = terms.clauses.iter().flat_map(|clause| clause.then.iter().chain(&clause.otherwise));
    payments.map(|payment| payment.to).chain(terms.parties.iter().copied()).collect()
}

fn last_deadline(terms: &Terms) -> Timestamp {
    terms.clauses.iter().map(|clause| clause.deadline).max().unwrap()
}

/// Enough of each payer for either branch.
fn reserves(clause: &Clause) -> BTreeMap<(AccountId, AssetCode), u64> {
    let sum = |branch: &[Payment], at| -> u64 {
        branch.iter().filter(|each| (each.from, each.asset) == at).map(|each| each.amount.get()).sum()
    };
    let holdings = clause.then.iter().chain(&clause.otherwise).map(|each| (each.from, each.asset));
    holdings.map(|at| (at, sum(&clause.then, at).max(sum(&clause.otherwise, at)))).collect()
}

impl Agreement {
    fn is_open(&self, place: usize) -> bool {
        matches!(self.stages.get(place), Some(Stage::Open | Stage::Blocked))
    }

    fn live(&self, number: u8, now: u64) -> Verdict<usize> {
        let is_live = |place: &usize| self.is_open(*place) && now < self.terms.clauses[*place].deadline.get();
        usize::from(number).checked_sub(1).filter(is_live).ok_or("agreement_clause_closed")
    }

    fn knows(&self, fact: &Fact, time: u64) -> bool {
        self.facts.iter().any(|(since, known)| known == fact && *since <= time)
    }

    fn learn(&mut self, fact: Fact, now: u64) -> Verdict {
        refuse_if(self.knows(&fact, now), "agreement_step_repeated")?;
        self.facts.push((now, fact));
        Ok(())
    }
}

impl Model {
    pub(super) fn count_for_agreement(&mut self, transfer: &Transfer, amount: u64) {
        let Some(id) = &transfer.end_to_end_id else { return };
        let paid = Fact::Paid((transfer.from, transfer.to, transfer.asset, id.to_string()), amount);
        for own in self.agreements.0.values_mut().filter(|own| own.status == Status::Active) {
            Rc::make_mut(own).facts.push((self.now, paid.clone()));
        }
    }

    fn holds_at(&self, own: &Agreement, place: usize, condition: &Condition, time: u64) -> bool {
        match condition {
            Condition::After { time: from } => from.get() <= time,
            Condition::Preimage { sha256 } => own.knows(&Fact::Revealed(*sha256), time),
            Condition::Approved { by, at_least } => {
                by.iter().filter(|each| own.knows(&Fact::Approved(place, **each), time)).count()
                    >= usize::from(*at_least)
            }
            Condition::Attested { institution, topic, min, max } => {
                let found = self.registers.attestations.get(&(*institution, topic.clone()));
                found.is_some_and(|(value, at)| min <= value && value <= max && (own.created..=time).contains(at))
            }
            Condition::Paid { .. } => {
                let (wanted, payment) = awaited(condition).unwrap();
                let paid = own.facts.iter().map(|(at, fact)| match fact {
                    Fact::Paid(which, amount) if *which == wanted && *at <= time => *amount,
                    _ => 0,
                });
                paid.sum::<u64>() >= payment.amount.get()
            }
            Condition::Performed { clause } => {
                matches!(own.stages[usize::from(*clause) - 1], Stage::Performed(since) if since <= time)
            }
        }
    }

    /// The first time before the deadline at which the condition of a clause holds, as far as is known now.
    fn met(&self, own: &Agreement, place: usize) -> Option<u64> {
        let mut times = BTreeSet::from([own.activated]);
        times.extend(own.facts.iter().map(|(time, _)| *time));
        times.extend(self.registers.attestations.values().map(|(_, time)| *time));
        for condition in own.terms.clauses.iter().flat_map(conditions) {
            times.extend(if let Condition::After { time } = condition { Some(time.get()) } else { None });
        }
        let clause = &own.terms.clauses[place];
        let holds =
            |time: &u64| clause.when.iter().any(|all| all.iter().all(|each| self.holds_at(own, place, each, *time)));
        times.into_iter().filter(|time| (own.activated..clause.deadline.get()).contains(time)).find(holds)
    }

    /// Makes all of some payments or none, and releases the rest of what the clause reserves.
    fn perform(&mut self, clause: &Clause, payments: &[Payment]) -> Verdict {
        self.attempt(|model| {
            let mut left = reserves(clause);
            for &Payment { from, to, asset, amount } in payments {
                model.pay_reserved(from, to, asset, amount.get())?;
                *left.get_mut(&(from, asset)).unwrap() -= amount.get();
            }
            left.into_iter().for_each(|((payer, asset), amount)| model.release(payer, asset, amount));
            Ok(())
        })
    }

    fn decide(&mut self, own: &mut Agreement) {
        let (terms, now, mut next) = (own.terms.clone(), self.now, Vec::new());
        for (place, clause) in terms.clauses.iter().enumerate() {
            if !own.is_open(place) {
                continue;
            }
            let deadline = clause.deadline.get();
            let (met, retry) = (self.met(own, place), |since: u64| now + 10_000.max((now - since) / 2));
            own.stages[place] = match met.filter(|time| *time <= now) {
                Some(since) if self.perform(clause, &clause.then).is_ok() => Stage::Performed(since),
                Some(since) if now < deadline => {
                    next.push(deadline.min(retry(since)));
                    Stage::Blocked
                }
                None if now < deadline => {
                    next.push(met.unwrap_or(deadline));
                    Stage::Open
                }
                None if self.perform(clause, &clause.otherwise).is_ok() => Stage::Closed,
                None if now < deadline + GRACE => {
                    next.push(retry(deadline).min(deadline + GRACE));
                    Stage::Blocked
                }
                _ => self.perform(clause, &[]).map(|()| Stage::Closed).unwrap(),
            };
        }
        match next.into_iter().min() {
            Some(due) => own.due = due,
            None => own.status = Status::Completed,
        }
    }

    fn check_agreement(&self, terms: &Terms) -> Verdict {
        let payments = |clause: &Clause| -> Vec<Payment> {
            let waited_for = conditions(clause).filter_map(awaited).map(|(_, payment)| payment);
            clause.then.iter().chain(&clause.otherwise).copied().chain(waited_for).collect()
        };
        let is_sound = |(earlier, clause): (usize, &Clause)| {
            let can_hold = |condition: &Condition| match condition {
                Condition::After { time } => *time < clause.deadline,
                Condition::Preimage { .. } => true,
                Condition::Approved { by, at_least } => {
                    !has_repeats(by) && (1..=by.len()).contains(&(*at_least).into())
                }
                Condition::Attested { topic, min, max, .. } => !topic.as_str().is_empty() && min <= max,
                Condition::Paid { end_to_end_id, .. } => !end_to_end_id.as_str().is_empty(),
                Condition::Performed { clause } => (1..=earlier).contains(&(*clause).into()),
            };
            clause.deadline >= terms.sign_by
                && payments(clause).iter().all(|payment| terms.parties.contains(&payment.from))
                && conditions(clause).all(can_hold)
        };
        let is_malformed = terms.parties.is_empty()
            || terms.clauses.is_empty()
            || has_repeats(&terms.parties)
            || !terms.clauses.iter().enumerate().all(is_sound);
        refuse_if(is_malformed, "agreement_malformed")?;
        self.check_deadline(terms.sign_by).and(self.check_deadline(last_deadline(terms)))?;
        let mut named = stakeholders(terms);
        for clause in &terms.clauses {
            named.extend(payments(clause).iter().map(|each| each.to).chain(approvers(clause)).chain(clause.arbiter));
        }
        named.into_iter().try_for_each(|account| self.not_closed(account))?;
        for payment in terms.clauses.iter().flat_map(payments) {
            self.asset(payment.asset)?;
            refuse_if(payment.from == payment.to, "self_transfer")?;
            refuse_if(payment.amount.get() == 0, "amount_zero")?;
        }
        for condition in terms.clauses.iter().flat_map(conditions) {
            if let Condition::Attested { institution: by, topic, .. } = condition {
                refuse_if(*by == institution(3), "no_institution")?;
                refuse_if(self.attested(*by, topic).is_some(), "agreement_attested_before")?;
            }
        }
        Ok(())
    }

    fn activate(&mut self, own: &mut Agreement) -> Verdict {
        let others = self.agreements.0.values().filter(|other| other.status == Status::Active);
        let taken: Vec<_> = others.flat_map(|other| all_awaited(&other.terms.clauses)).map(|(key, _)| key).collect();
        for (place, clause) in own.terms.clauses.iter().enumerate() {
            for ((payer, asset), amount) in reserves(clause) {
                self.reserve(payer, asset, amount)?;
            }
            let so_far = all_awaited(&own.terms.clauses[..=place]);
            let clashes = |(key, payment): &(Awaited, Payment)| {
                taken.contains(key) || so_far.iter().any(|other| other.0 == *key && other.1.amount != payment.amount)
            };
            refuse_if(so_far.iter().any(clashes), "agreement_payment_expected")?;
        }
        (own.status, own.activated) = (Status::Active, self.now);
        Ok(())
    }

    fn divide(&mut self, own: &mut Agreement, number: u8, by: AccountId, basis_points: u64) -> Verdict {
        let place = own.live(number, self.now)?;
        let clause = &own.terms.clauses[place];
        refuse_if(clause.arbiter != Some(by), "agreement_no_role")?;
        refuse_if(basis_points > 10_000, "amount_bounds")?;
        self.active(by)?;
        let is_met = self.met(own, place).is_some_and(|time| time <= self.now);
        refuse_if(own.stages[place] == Stage::Open && is_met, "agreement_clause_closed")?;
        let share =
            |each: &Payment| Payment { amount: Amount::new(each.amount.get() * basis_points / 10_000), ..*each };
        let shares: Vec<_> = clause.then.iter().map(share).filter(|each| each.amount.get() > 0).collect();
        own.stages[place] = Stage::Closed;
        self.perform(clause, &shares)
    }

    fn cancel_agreement(&mut self, own: &mut Agreement, by: AccountId) -> Verdict {
        let stakeholders = stakeholders(&own.terms);
        refuse_if(!stakeholders.contains(&by), "agreement_no_role")?;
        refuse_if(!own.cancelled_by.insert(by), "agreement_step_repeated")?;
        self.active(by)?;
        self.decide(own);
        if own.cancelled_by == stakeholders {
            for (_, clause) in own.terms.clauses.iter().enumerate().filter(|(place, _)| own.is_open(*place)) {
                self.perform(clause, &[])?;
            }
            own.status = Status::Cancelled;
        }
        Ok(())
    }

    fn agreement_for(&self, id: Digest, instruction: &Instruction) -> Verdict<Agreement> {
        let is_kept = |own: &&Rc<Agreement>| {
            own.status == Status::Active || self.now < last_deadline(&own.terms).get() + self.retention
        };
        let own = match (self.agreements.0.get(&id).filter(is_kept), instruction) {
            (Some(own), _) => (**own).clone(),
            (None, Instruction::Sign { terms, .. }) => self.check_agreement(terms).map(|()| Agreement {
                terms: Rc::new(terms.clone()),
                status: Status::Draft,
                created: self.now,
                activated: 0,
                signatures: BTreeSet::new(),
                stages: vec![Stage::Open; terms.clauses.len()],
                facts: Vec::new(),
                cancelled_by: BTreeSet::new(),
                due: 0,
            })?,
            (None, _) => return Err("no_agreement"),
        };
        let is_for_draft = matches!(instruction, Instruction::Sign { .. } | Instruction::Withdraw { .. });
        match own.status {
            Status::Draft if self.now < own.terms.sign_by.get() => refuse_if(!is_for_draft, "agreement_not_signed")?,
            Status::Active => refuse_if(is_for_draft, "agreement_already_signed")?,
            _ => return Err("agreement_ended"),
        }
        Ok(own)
    }

    pub(super) fn agreement(&mut self, instruction: &Instruction) -> Verdict {
        let (id, now) = (instruction.agreement(), self.now);
        let mut own = self.agreement_for(id, instruction)?;
        let (terms, stages, due) = (own.terms.clone(), own.stages.clone(), own.due);
        match *instruction {
            Instruction::Sign { party, .. } | Instruction::Withdraw { party, .. }
                if !terms.parties.contains(&party) =>
            {
                return Err("agreement_no_role");
            }
            Instruction::Sign { party, ref keys, .. } => {
                if self.gather(&mut own.signatures, &terms.parties, (party, keys), "agreement_step_repeated")? {
                    self.activate(&mut own)?;
                }
            }
            Instruction::Withdraw { .. } => own.status = Status::Cancelled,
            Instruction::Approve { clause, by, .. } => {
                let place = own.live(clause, now)?;
                refuse_if(!approvers(&terms.clauses[place]).contains(&by), "agreement_no_role")?;
                own.learn(Fact::Approved(place, by), now).and(self.active(by))?;
            }
            Instruction::Reveal { preimage, .. } => {
                own.learn(Fact::Revealed(sha256(&preimage)), now)?;
                let live = (1..).zip(&terms.clauses).filter(|(number, _)| own.live(*number, now).is_ok());
                let wanted = Condition::Preimage { sha256: sha256(&preimage) };
                let is_wanted = live.flat_map(|(_, clause)| conditions(clause)).any(|each| *each == wanted);
                refuse_if(!is_wanted, "agreement_wrong_secret")?;
            }
            Instruction::Divide { clause, by, basis_points, .. } => {
                self.divide(&mut own, clause, by, basis_points.into())?
            }
            Instruction::Cancel { by, .. } => self.cancel_agreement(&mut own, by)?,
            Instruction::Run { .. } => {}
            Instruction::Refund { .. } => unreachable!("the model is of protocol 3"),
        }
        if own.status == Status::Active {
            self.decide(&mut own);
        }
        let is_idle = own.stages == stages && now < due && due <= own.due;
        refuse_if(is_idle && matches!(instruction, Instruction::Run { .. }), "agreement_not_due")?;
        self.agreements.0.insert(id, Rc::new(own));
        Ok(())
    }
}

/// One or two parties, and seldom none or the same one twice.
pub(super) fn any_parties(dice: &Dice) -> Vec<AccountId> {
    let first = dice.account();
    [first, dice.other_than(first)][..dice.mostly(dice.pick(&[1, 2]), 1, 0)].to_vec()
}

fn any_terms(dice: &Dice, model: &Model) -> Terms {
    let (parties, sign_by) = (any_parties(dice), dice.later());
    let payment = || {
        let from = dice.among(&parties).copied().filter(|_| dice.chance(99)).unwrap_or_else(|| dice.account());
        Payment {
            from,
            to: dice.other_than(from),
            asset: dice.mostly(asset(EUR), 50, dice.asset()),
            amount: dice.amount(),
        }
    };
    let clause = |earlier: u64| {
        let deadline = dice.after(sign_by.get());
        let condition = || match dice.below(7) {
            0 => {
                Condition::After { time: dice.deadline(model.now + dice.below(deadline.get().abs_diff(model.now) + 1)) }
            }
            1 => Condition::Preimage { sha256: sha256(&[dice.below(2) as u8; 32]) },
            // With a short retention the ledger may delete an attestation before a late run reads it.
            2 if model.retention > 300 * DAY => {
                let (min, max) = (dice.pick(&[0, 0, 1, 2]), dice.pick(&[1, 2, 3, 3]));
                Condition::Attested { institution: dice.institution(), topic: registers::topic(dice), min, max }
            }
            3 => {
                let usual = Payment { to: account(7), asset: asset(EUR), ..payment() };
                Condition::Paid { payment: dice.mostly(usual, 50, payment()), end_to_end_id: dice.reference() }
            }
            4 | 5 if earlier > 0 => Condition::Performed { clause: dice.mostly(1 + dice.below(earlier), 4, 3) as u8 },
            _ => {
                let by = any_parties(dice);
                Condition::Approved { at_least: dice.mostly(1, 40, by.len() as u8), by: list(by) }
            }
        };
        Clause {
            when: dice.some(dice.mostly(1, 5, 0), 2, || dice.some(dice.mostly(1, 8, 0), 2, condition)),
            then: dice.some(dice.mostly(1, 5, 0), 2, payment),
            deadline,
            otherwise: dice.some(0, 1, payment),
            arbiter: dice.maybe(50, dice.account()),
        }
    };
    let clauses = list((0..dice.mostly(dice.pick(&[1, 1, 2, 2, 3]), 1, 0)).map(clause));
    Terms { title: text(""), reference: text("a"), parties: list(parties), sign_by, clauses }
}

/// What helps to meet a condition.
fn towards(dice: &Dice, agreement: Digest, clause: u8, condition: &Condition) -> Any {
    match condition {
        Condition::Preimage { .. } => Instruction::Reveal { agreement, preimage: [dice.below(2) as u8; 32] }.into(),
        Condition::Approved { by, .. } => {
            Instruction::Approve { agreement, clause, by: dice.mostly(dice.pick(by), 8, dice.account()) }.into()
        }
        Condition::Attested { institution, topic, .. } => registers::publish(dice, *institution, topic.clone()),
        Condition::Paid { payment, end_to_end_id } => {
            let amount = dice.mostly(payment.amount, 50, dice.amount());
            let transfer = payments::transfer(payment.from, payment.to, payment.asset, amount);
            Any::Transfer(Transfer { end_to_end_id: Some(end_to_end_id.clone()), ..transfer })
        }
        Condition::After { .. } | Condition::Performed { .. } => Instruction::Run { agreement }.into(),
    }
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    let sign = |terms: Terms, signatures| {
        let (party, keys) = model.next_signature(dice, signatures, &terms.parties);
        vec![Instruction::Sign { terms, party, keys: list(keys) }.into()]
    };
    let (is_any, none) = (dice.chance(5), BTreeSet::new());
    let candidates = model.agreements.0.iter().filter(|(_, own)| {
        is_any || own.status == Status::Active || own.status == Status::Draft && model.now < own.terms.sign_by.get()
    });
    let Some((&agreement, own)) = dice.among(candidates).filter(|_| dice.chance(85)) else {
        return sign(any_terms(dice, model), &none);
    };
    let number = dice.below(own.terms.clauses.len() as u64) as usize;
    let (terms, clause) = (&own.terms.clauses[number], dice.mostly(number as u8 + 1, 3, dice.pick(&[0, 4])));
    let party = dice.mostly(dice.pick(&own.terms.parties), 10, dice.account());
    let instruction = match (own.status == Status::Draft) != dice.chance(5) {
        true if dice.chance(88) => return sign((*own.terms).clone(), &own.signatures),
        true => Instruction::Withdraw { agreement, party },
        false => match (dice.below(20), dice.among(conditions(terms))) {
            (0..=10, Some(condition)) => return vec![towards(dice, agreement, clause, condition)],
            (11..=12, _) => {
                let basis_points = dice.pick(&[0, 1, 3_333, 5_000, 9_999, 10_000, 10_001]);
                Instruction::Divide { agreement, clause, by: terms.arbiter.unwrap_or(party), basis_points }
            }
            (13..=17, _) => {
                let missing = stakeholders(&own.terms).into_iter().filter(|each| !own.cancelled_by.contains(each));
                Instruction::Cancel { agreement, by: dice.mostly(dice.among(missing), 15, None).unwrap_or(party) }
            }
            _ => Instruction::Run { agreement: dice.mostly(agreement, 10, Digest::ZERO) },
        },
    };
    vec![instruction.into()]
}
