//! Clearing, with the vouchers and points that are settled through it. A cycle tries every prefix of every queue.

use super::model::Place;
use super::*;
use families::settlement::{Instruction, Obligation, Tariff};
use syndic_types::voucher::{VoucherTerms, Worth};

#[derive(Clone, Copy)]
struct Debt {
    debtor: InstitutionCode,
    creditor: InstitutionCode,
    number: u64,
    priority: u8,
    amount: u64,
}

#[derive(Clone, Default)]
struct Clearing {
    anchor: u64,
    interval: u64,
    closed_cycles: u64,
    cutoff: Option<u64>,
    /// The settlement account, and the number of the last obligation.
    members: BTreeMap<InstitutionCode, (AccountId, u64)>,
    debts: Vec<Debt>,
    /// The net debit limit and the credit line of one member towards another.
    limits: BTreeMap<(InstitutionCode, InstitutionCode), (Option<u64>, u64)>,
}

#[derive(Clone, Default)]
pub(super) struct State {
    clearings: BTreeMap<AssetCode, Clearing>,
    tariffs: BTreeMap<(AssetCode, AssetCode), (AssetCode, Tariff)>,
    is_voucher_cleared: bool,
    /// Each redemption needs a new code.
    redemptions: u8,
}

/// The account that pays for the voucher, its face value in EUR, and the accounts that redeem it.
const FUND: u64 = 1;
const FACE: u64 = 7;
const MERCHANTS: [u64; 4] = [0, 3, 4, 7];

fn owed(debts: &[Debt], is_counted: impl Fn(&Debt) -> bool) -> i64 {
    debts.iter().filter(|debt| is_counted(debt)).map(|debt| debt.amount as i64).sum()
}

fn net_debit(debts: &[Debt], member: InstitutionCode) -> i64 {
    owed(debts, |debt| debt.debtor == member) - owed(debts, |debt| debt.creditor == member)
}

impl Clearing {
    fn next_cutoff(&self, now: u64) -> u64 {
        let some_cutoff = now / self.interval * self.interval + self.anchor % self.interval;
        if some_cutoff > now { some_cutoff } else { some_cutoff + self.interval }
    }

    fn check_member(&self, code: InstitutionCode) -> Verdict {
        refuse_if(!self.members.contains_key(&code), "no_clearing_member")
    }

    /// The largest set of obligations that the members with these funds can settle.
    fn largest_feasible(&self, funds: &BTreeMap<InstitutionCode, u64>) -> Vec<Debt> {
        let mut sets = vec![Vec::new()];
        for member in funds.keys() {
            let is_queued = |debt: &Debt| debt.debtor == *member && funds.contains_key(&debt.creditor);
            let mut queue: Vec<Debt> = self.debts.iter().copied().filter(is_queued).collect();
            queue.sort_by_key(|debt| (debt.priority, debt.number));
            let queue = &queue;
            sets =
                sets.iter().flat_map(|set| (0..=queue.len()).map(move |end| [set, &queue[..end]].concat())).collect();
        }
        let is_feasible = |set: &Vec<Debt>| {
            let pays = |pair| owed(set, |debt| (debt.debtor, debt.creditor) == pair);
            funds.iter().all(|(member, funds)| net_debit(set, *member) <= *funds as i64)
                && self.limits.iter().all(|(&(by, other), (limit, _))| {
                    limit.is_none_or(|limit| pays((by, other)) - pays((other, by)) <= limit as i64)
                })
        };
        sets.into_iter().filter(is_feasible).max_by_key(Vec::len).unwrap()
    }
}

impl Model {
    fn clearing(&mut self, currency: AssetCode) -> Verdict<&mut Clearing> {
        self.settlement.clearings.get_mut(&currency).ok_or("no_clearing")
    }

    pub(super) fn settlement_account(&self, currency: AssetCode, member: InstitutionCode) -> Verdict<AccountId> {
        let clearing = self.settlement.clearings.get(&currency).ok_or("no_clearing")?;
        Ok(clearing.members.get(&member).ok_or("no_clearing_member")?.0)
    }

    fn owe(&mut self, currency: AssetCode, debtor: InstitutionCode, obligations: &[Obligation]) -> Verdict {
        let (account, now) = (self.settlement_account(currency, debtor)?, self.now);
        let is_void = |each: &Obligation| each.creditor == debtor || each.amount.get() == 0;
        refuse_if(obligations.is_empty() || obligations.iter().any(is_void), "settlement_malformed")?;
        let clearing = self.clearing(currency)?;
        for &Obligation { creditor, amount, priority, .. } in obligations {
            clearing.check_member(creditor)?;
            let (_, number) = clearing.members.get_mut(&debtor).unwrap();
            *number += 1;
            clearing.debts.push(Debt { debtor, creditor, number: *number, priority, amount: amount.get() });
        }
        clearing.cutoff = clearing.cutoff.or(Some(clearing.next_cutoff(now)));
        self.active(account)
    }

    fn owe_on_credit(&mut self, currency: AssetCode, pair: (InstitutionCode, InstitutionCode), amount: u64) -> Verdict {
        let (clearing, (debtor, creditor)) = (self.clearing(currency)?, pair);
        clearing.check_member(debtor).and(clearing.check_member(creditor))?;
        let line = clearing.limits.get(&(creditor, debtor)).map_or(0, |(_, line)| *line);
        let before = owed(&clearing.debts, |debt| (debt.debtor, debt.creditor) == pair);
        refuse_if(before as u64 + amount > line, "credit_line_exceeded")?;
        self.owe(
            currency,
            debtor,
            &[Obligation { creditor, amount: Amount::new(amount), priority: 5, reference: text("") }],
        )
    }

    fn close_cycle(&mut self, currency: AssetCode, cycle: u64, place: Place<'_>) -> Verdict {
        let mut clearing = self.clearing(currency)?.clone();
        refuse_if(!place.is_last(), "settlement_malformed")?;
        let is_due = cycle == clearing.closed_cycles + 1 && clearing.cutoff.is_some_and(|time| time <= self.now);
        refuse_if(!is_due, "settlement_not_due")?;
        let takes_part = |account: &AccountId| {
            let may_pay = self.active(*account).and(self.holding_not_frozen(*account, currency));
            may_pay.and(self.check_receiver(*account, currency)).is_ok()
        };
        let accounts: Vec<_> = clearing.members.values().map(|(account, _)| *account).filter(takes_part).collect();
        let funds = accounts.iter().map(|account| (account.institution, self.available(*account, currency))).collect();
        let settled = clearing.largest_feasible(&funds);
        for account in accounts {
            let holding = self.holdings.entry((account, currency)).or_default();
            holding.owned = holding.owned.checked_add_signed(-net_debit(&settled, account.institution)).unwrap();
        }
        clearing
            .debts
            .retain(|debt| settled.iter().all(|paid| (paid.debtor, paid.number) != (debt.debtor, debt.number)));
        clearing.cutoff = (!clearing.debts.is_empty()).then(|| clearing.next_cutoff(self.now));
        clearing.closed_cycles += 1;
        *self.clearing(currency)? = clearing;
        Ok(())
    }

    fn issuers_of_points(&self, from: AssetCode, to: AssetCode) -> Verdict<(InstitutionCode, InstitutionCode)> {
        let (from, to) = (self.asset(from)?, self.asset(to)?);
        let are_points = [from, to].iter().all(|own| own.kind == AssetKind::Points && !own.policy.is_security);
        refuse_if(!are_points || from.issuer == to.issuer, "settlement_malformed")?;
        Ok((from.issuer, to.issuer))
    }

    fn queued(
        &mut self,
        currency: AssetCode,
        debtor: InstitutionCode,
        number: u64,
    ) -> Verdict<(&mut Vec<Debt>, usize)> {
        let clearing = self.clearing(currency)?;
        clearing.check_member(debtor)?;
        let place = clearing.debts.iter().position(|debt| (debt.debtor, debt.number) == (debtor, number));
        Ok((&mut clearing.debts, place.ok_or("no_obligation")?))
    }

    pub(super) fn settlement(&mut self, instruction: &Instruction, place: Place<'_>) -> Verdict {
        match *instruction {
            Instruction::Open { currency, anchor, interval } => {
                let is_currency = self.asset(currency)?.kind == AssetKind::Currency;
                refuse_if(!is_currency || !(1_000..=400 * DAY).contains(&interval), "settlement_malformed")?;
                let clearing = self.settlement.clearings.entry(currency).or_default();
                (clearing.anchor, clearing.interval) = (anchor.get(), interval);
                clearing.cutoff = clearing.cutoff.map(|time| time.min(clearing.next_cutoff(self.now)));
            }
            Instruction::Join { currency, account } => {
                self.clearing(currency)?.members.entry(account.institution).or_insert((account, 0)).0 = account;
                self.active(account)?;
            }
            Instruction::Leave { currency, institution } => {
                let clearing = self.clearing(currency)?;
                clearing.members.remove(&institution).ok_or("no_clearing_member")?;
                let is_involved = clearing.debts.iter().any(|debt| [debt.debtor, debt.creditor].contains(&institution));
                refuse_if(is_involved, "clearing_obligations_open")?;
                clearing.limits.retain(|(by, other), _| ![*by, *other].contains(&institution));
                clearing.cutoff = clearing.cutoff.filter(|_| !clearing.members.is_empty());
            }
            Instruction::Owe { currency, debtor, ref obligations } => self.owe(currency, debtor, obligations)?,
            Instruction::Reprioritise { currency, debtor, number, priority } => {
                let (debts, place) = self.queued(currency, debtor, number)?;
                debts[place].priority = priority;
            }
            Instruction::Waive { currency, debtor, number, creditor } => {
                let (debts, place) = self.queued(currency, debtor, number)?;
                refuse_if(debts.remove(place).creditor != creditor, "no_obligation")?;
            }
            Instruction::Limit { currency, by, counterparty, net_debit, credit_line } => {
                let clearing = self.clearing(currency)?;
                clearing.check_member(by).and(clearing.check_member(counterparty))?;
                refuse_if(by == counterparty, "settlement_malformed")?;
                clearing.limits.insert((by, counterparty), (net_debit.map(Amount::get), credit_line.get()));
            }
            Instruction::CloseOut { .. }
            | Instruction::ProposeTariff { .. }
            | Instruction::AcceptTariff { .. }
            | Instruction::CreditLine { .. } => unreachable!("the model is of protocol 3"),
            Instruction::Close { currency, cycle } => self.close_cycle(currency, cycle, place)?,
            Instruction::Voucher { currency, by, voucher, is_cleared } => {
                let fits = (voucher, currency, by) == (asset(VOU), asset(EUR), account(FUND).institution);
                refuse_if(!fits, "settlement_malformed")?;
                self.settlement.is_voucher_cleared = is_cleared;
            }
            Instruction::Tariff { currency, from_asset, to_asset, tariff } => {
                self.clearing(currency)?;
                let (first, second) = self.issuers_of_points(from_asset, to_asset)?;
                refuse_if([tariff.takes, tariff.gives, tariff.price].contains(&Amount::ZERO), "settlement_malformed")?;
                self.settlement_account(currency, first).and(self.settlement_account(currency, second))?;
                self.settlement.tariffs.insert((from_asset, to_asset), (currency, tariff));
            }
            Instruction::EndTariff { by, from_asset, to_asset } => {
                self.settlement.tariffs.remove(&(from_asset, to_asset)).ok_or("no_tariff")?;
                let (first, second) = self.issuers_of_points(from_asset, to_asset)?;
                refuse_if(by != first && by != second, "settlement_malformed")?;
            }
            Instruction::Convert { account, from_asset, to_asset, amount, receive } => {
                let (currency, tariff) = *self.settlement.tariffs.get(&(from_asset, to_asset)).ok_or("no_tariff")?;
                refuse_if(amount.get() == 0, "amount_zero")?;
                let blocks = (1..=amount.get()).find(|blocks| blocks * tariff.takes.get() == amount.get());
                let blocks =
                    blocks.filter(|blocks| blocks * tariff.gives.get() >= receive.get()).ok_or("tariff_not_met")?;
                refuse_if(self.asset(from_asset)?.policy.is_paused, "asset_paused")?;
                self.burn(account, from_asset, amount.get())?;
                self.mint(account, to_asset, blocks * tariff.gives.get())?;
                self.owe_on_credit(
                    currency,
                    self.issuers_of_points(from_asset, to_asset)?,
                    blocks * tariff.price.get(),
                )?;
            }
        }
        Ok(())
    }

    /// Only what a cleared redemption needs: the terms are fixed, and a voucher is accepted as soon as it is shown.
    pub(super) fn voucher(&mut self, any: &Any, place: Place<'_>) -> Verdict {
        let (voucher, currency, fund) = (asset(VOU), asset(EUR), account(FUND));
        match (any, place.previous()) {
            (Any::VoucherTerms { .. }, _) => Ok(()),
            (&Any::VoucherShow { from, .. }, _) => self.not_closed(from).and_then(|()| self.reserve(from, voucher, 1)),
            (&Any::VoucherAccept { by, spend, .. }, Some(&Any::VoucherShow { from, .. })) => {
                let paid = FACE.min(spend.get());
                self.not_closed(by)?;
                refuse_if(paid == 0, "amount_zero")?;
                self.not_frozen(fund).and(self.not_stopped(by))?;
                self.holding_not_frozen(fund, currency).and(self.holding_not_stopped(by, currency))?;
                self.take_reserved(from, voucher, 1);
                self.settlement.redemptions += 1;
                let cleared = self.attempt(|model| {
                    refuse_if(!model.settlement.is_voucher_cleared || fund.institution == by.institution, "direct")?;
                    model.pay(fund, model.settlement_account(currency, fund.institution)?, currency, paid)?;
                    model.pay(model.settlement_account(currency, by.institution)?, by, currency, paid)?;
                    model.owe_on_credit(currency, (fund.institution, by.institution), paid)
                });
                cleared.or_else(|_| self.take(fund, currency, paid).map(|units| self.give(by, currency, units)))
            }
            _ => panic!("another model has {any:?}"),
        }
    }
}

pub(super) fn voucher_terms() -> Any {
    let terms = VoucherTerms {
        currency: asset(EUR),
        worth: Worth::Face(Amount::new(FACE)),
        spend_min: Amount::ZERO,
        from: Timestamp::ZERO,
        until: Timestamp::new(START + 999 * DAY),
        redeemers: list(MERCHANTS.map(account)),
        fund: account(FUND),
        reversible: 0,
        passes: None,
        per_holder: None,
        group: text(""),
        budget: None,
    };
    Any::VoucherTerms { asset: asset(VOU), terms: Box::new(terms) }
}

fn redemption(dice: &Dice, model: &Model) -> Vec<Any> {
    let (from, code, amount) = (dice.account(), key(120 + model.settlement.redemptions), Amount::new(1));
    let (asset, until) = (asset(VOU), Timestamp::new(model.now + 1_000));
    let accept = Any::VoucherAccept { code, by: account(dice.pick(&MERCHANTS)), spend: dice.amount(), sale: text("") };
    vec![Any::AssetMint { asset, to: from, amount }, Any::VoucherShow { from, asset, amount, code, until }, accept]
}

/// Opens the clearing of EUR for all institutions, mostly with credit lines, a tariff and a cleared voucher.
pub(super) fn set_up(dice: &Dice) -> Vec<Any> {
    let (currency, [first, second, third]) = (asset(EUR), [0, 1, 2].map(institution));
    let joins = [0, 3, 6].map(|number| Instruction::Join { currency, account: account(number) });
    let limits = [second, third].map(|by| {
        let credit_line = Amount::new(dice.below(150));
        Instruction::Limit { currency, by, counterparty: first, net_debit: None, credit_line }
    });
    let [takes, gives, price] = [(); 3].map(|()| Amount::new(1 + dice.below(3)));
    let tariff = Tariff { takes, gives, price };
    let retail = [
        Instruction::Tariff { currency, from_asset: asset(PTS), to_asset: asset(MILES), tariff },
        Instruction::Voucher { currency, by: first, voucher: asset(VOU), is_cleared: true },
    ];
    let optional = limits.into_iter().chain(retail).filter(|_| dice.chance(85));
    [open(dice, currency)].into_iter().chain(joins.into_iter().chain(optional).map(Any::from)).collect()
}

fn open(dice: &Dice, currency: AssetCode) -> Any {
    let interval = dice.mostly(dice.pick(&[1_000, 7_000, 20_000, 60_000]), 5, dice.pick(&[999, DAY, 400 * DAY + 1]));
    Instruction::Open { currency, anchor: Timestamp::new(dice.below(2 * START)), interval }.into()
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    let currency = dice.mostly(asset(EUR), 25, dice.mostly(asset(CHF), 20, dice.currency()));
    let Some(clearing) = model.settlement.clearings.get(&currency).filter(|_| dice.chance(98)) else {
        return vec![open(dice, currency)];
    };
    let by = dice.institution();
    let other = || dice.among((0..3).map(institution).filter(|other| *other != by || dice.chance(5))).unwrap();
    let stray = Debt { debtor: by, creditor: other(), number: dice.below(4), priority: 0, amount: 0 };
    let Debt { debtor, creditor, number, .. } =
        dice.mostly(dice.among(&clearing.debts), 15, None).map_or(stray, |own| *own);
    let points = dice.mostly((asset(PTS), asset(MILES)), 30, (asset(MILES), asset(PTS)));
    let (from_asset, to_asset) = dice.mostly(points, 8, (dice.asset(), dice.asset()));
    let small = || Amount::new(dice.mostly(1 + dice.below(3), 2, 0));
    let instruction = match dice.below(if clearing.members.len() < 3 { 55 } else { 42 }) {
        // Short queues keep the search for the largest set fast.
        0..=11 if clearing.debts.len() < 12 => {
            let funds = clearing.members.get(&by).map_or(0, |(account, _)| model.available(*account, currency));
            let obligation = || Obligation {
                creditor: other(),
                amount: dice.mostly(dice.amount(), 50, Amount::new(dice.below(funds * 3 / 2 + 20))),
                priority: dice.pick(&[1, 5, 5, 9]),
                reference: text(""),
            };
            Instruction::Owe { currency, debtor: by, obligations: dice.some(dice.mostly(1, 4, 0), 3, obligation) }
        }
        0..=14 => Instruction::Waive { currency, debtor, number, creditor: dice.mostly(creditor, 10, by) },
        15..=16 => Instruction::Reprioritise { currency, debtor, number, priority: dice.below(10) as u8 },
        17..=21 => {
            let (net_debit, credit_line) = (dice.maybe(40, Amount::new(dice.below(80))), Amount::new(dice.below(200)));
            Instruction::Limit { currency, by, counterparty: other(), net_debit, credit_line }
        }
        22..=25 => Instruction::Close { currency, cycle: clearing.closed_cycles + dice.mostly(1, 10, dice.below(3)) },
        26 => Instruction::Leave { currency, institution: by },
        27..=28 => {
            let (by, voucher) = dice.mostly((institution(0), asset(VOU)), 20, (by, dice.asset()));
            Instruction::Voucher { currency, by, voucher, is_cleared: dice.chance(85) }
        }
        29..=31 if model.settlement.redemptions < 100 => return redemption(dice, model),
        32..=34 => {
            let tariff = Tariff { takes: small(), gives: small(), price: small() };
            Instruction::Tariff { currency, from_asset, to_asset, tariff }
        }
        35 => Instruction::EndTariff { by, from_asset, to_asset },
        36..=40 => {
            let amount = dice.mostly(Amount::new(6), 30, dice.amount());
            Instruction::Convert { account: dice.account(), from_asset, to_asset, amount, receive: small() }
        }
        _ => Instruction::Join { currency, account: dice.mostly(account(3 * dice.below(3)), 30, dice.account()) },
    };
    vec![instruction.into()]
}
