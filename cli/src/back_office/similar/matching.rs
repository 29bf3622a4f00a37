//! Pairing the rows of a file with earlier payments, whatever happened to the rows' ids.
//!
//! - an earlier payment stands for at most one row, so equal rows are counted and not merged;
//! - pairs are made in rounds, from the strongest evidence to the weakest, and each round takes linear time;
//! - two different remittance texts tell payments apart, unless an id or an end-to-end id connects them.

use super::earlier::{Earlier, History, Money};
use super::spelling::{date_parts, fold, is_mangled, may_be_converted, reference};
use crate::back_office::pay_file::orders::Order;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::Hash;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::hash::Digest;

/// What the ledger says about the key of a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum KeyState {
    /// No payment has it.
    Free,
    /// A payment with other details has it.
    Taken,
    /// This very payment has it, or one whose details are unknown.
    Settled,
}

pub(super) const fn money_of(order: &Order) -> Money {
    (order.payee, order.asset, order.amount.get())
}

pub(super) fn remittance_of(order: &Order) -> Option<Digest> {
    remittance_digest(order.remittance.as_ref().map(Text::as_str))
}

fn end_to_end_id_of(order: &Order) -> Option<&str> {
    order.end_to_end_id.as_ref().map(Text::as_str)
}

/// The folded id of an order of the run.
fn spelling_of(payment: &Earlier) -> Option<String> {
    payment.id.as_deref().filter(|_| payment.is_of_run).map(fold)
}

/// The label of another run that a payment belongs to.
fn other_run(payment: &Earlier) -> Option<&str> {
    payment.run.as_deref().filter(|_| !payment.is_of_run)
}

/// A file, with the state of each row's key.
#[derive(Clone, Copy)]
pub(super) struct File<'a> {
    pub(super) run: &'a str,
    pub(super) is_run_chosen: bool,
    pub(super) orders: &'a [Order],
    pub(super) states: &'a [KeyState],
}

/// The result. A row that was only edited under its own key is in none of the lists.
#[derive(Debug, Default)]
pub(super) struct Matched<'a> {
    /// Rows, with their places, for which a payment under another key stands.
    pub(super) repeats: Vec<(usize, &'a Order, &'a Earlier)>,
    /// Unpaid rows, with their places, whose id is another spelling of a paid one.
    pub(super) respelled: Vec<(usize, &'a Order, &'a Earlier)>,
    /// The places of unpaid rows whose key another payment has, in ascending order.
    pub(super) displaced: Vec<usize>,
    /// How many rows equal a payment of each other run, although the file does not repeat that run.
    pub(super) coincidences: BTreeMap<&'a str, usize>,
    /// Whether the ids of paid rows now name other rows.
    pub(super) is_shifted: bool,
}

/// A row and its payment, each with its place.
#[derive(Clone, Copy)]
struct Pair<'a> {
    place: usize,
    order: &'a Order,
    number: usize,
    payment: &'a Earlier,
}

struct Matcher<'a> {
    file: File<'a>,
    history: &'a History,
    /// The places of the rows without a payment, in ascending order.
    open: Vec<usize>,
    /// The places of the payments that stand for a row.
    claimed: HashSet<usize>,
    pairs: Vec<Pair<'a>>,
}

impl<'a> File<'a> {
    pub(super) fn compare(self, history: &'a History) -> Matched<'a> {
        if history.payments.is_empty() {
            return Matched::default();
        }
        let open = self.states.iter().enumerate().filter(|(_, state)| **state != KeyState::Settled);
        let open = open.map(|(place, _)| place).collect();
        let mut matcher = Matcher { file: self, history, open, claimed: HashSet::new(), pairs: Vec::new() };
        matcher.pair_identical();
        matcher.pair_by_reference();
        matcher.pair_within_run();
        let (repeated_runs, coincidences) = matcher.pair_with_other_runs();
        matcher.pair_corrections(&repeated_runs);
        Matched { coincidences, ..matcher.finish() }
    }

    fn is_taken(&self, place: usize) -> bool {
        self.states.get(place) == Some(&KeyState::Taken)
    }

    fn has_key_of(&self, order: &Order, payment: &Earlier) -> bool {
        payment.id_in(self.run) == Some(order.id.as_str())
    }
}

impl<'a> Matcher<'a> {
    fn open_rows(&self) -> impl Iterator<Item = (usize, &'a Order)> {
        self.open.iter().filter_map(|place| Some((*place, self.file.orders.get(*place)?)))
    }

    /// Pairs open rows with unclaimed payments of the same account that have the same key.
    fn pair<K: Hash + Eq>(
        &mut self,
        of_payment: impl Fn(&'a Earlier) -> Option<K>,
        of_row: impl Fn(&'a Order) -> Option<K>,
    ) {
        let (orders, history) = (self.file.orders, self.history);
        let mut waiting: HashMap<(AccountId, K), Vec<(usize, &'a Earlier)>> = HashMap::new();
        for (number, payment) in history.payments.iter().enumerate().rev() {
            if !self.claimed.contains(&number)
                && let Some(key) = of_payment(payment)
            {
                waiting.entry((payment.account, key)).or_default().push((number, payment));
            }
        }
        if waiting.is_empty() {
            return;
        }
        for place in std::mem::take(&mut self.open) {
            let Some(order) = orders.get(place) else { continue };
            match of_row(order).and_then(|key| waiting.get_mut(&(order.payer, key))?.pop()) {
                Some((number, payment)) => {
                    self.claimed.insert(number);
                    self.pairs.push(Pair { place, order, number, payment });
                }
                None => self.open.push(place),
            }
        }
    }

    /// The same where the remittance texts are equal, and then where one side has none.
    fn pair_unless_texts_differ<K: Hash + Eq>(
        &mut self,
        of_payment: impl Fn(&'a Earlier) -> Option<K>,
        of_row: impl Fn(&'a Order) -> Option<K>,
    ) {
        self.pair(|each| Some((of_payment(each)?, each.remittance)), |row| Some((of_row(row)?, remittance_of(row))));
        self.pair(|each| of_payment(each).filter(|_| each.remittance.is_none()), &of_row);
        self.pair(&of_payment, |row| of_row(row).filter(|_| row.remittance.is_none()));
    }

    /// Orders of the run with all the same details: under the row's own id first.
    fn pair_identical(&mut self) {
        let run = self.file.run;
        let of_payment = |each: &'a Earlier| (each.money(), each.end_to_end_id.as_deref(), each.remittance);
        let of_row = |row: &'a Order| (money_of(row), end_to_end_id_of(row), remittance_of(row));
        self.pair(|each| Some((each.id_in(run)?, of_payment(each))), |row| Some((row.id.as_str(), of_row(row))));
        self.pair(|each| each.is_of_run.then(|| of_payment(each)), |row| Some(of_row(row)));
    }

    /// The same parties, amount and end-to-end id. An order id counts as one if the other side has an end-to-end id.
    fn pair_by_reference(&mut self) {
        let of_payment = |each: &'a Earlier| Some((reference(each.end_to_end_id.as_deref()?)?, each.money()));
        let of_row = |row: &'a Order| Some((reference(end_to_end_id_of(row)?)?, money_of(row)));
        self.pair(of_payment, of_row);
        self.pair(|each| Some((fold(each.id.as_deref()?), each.money())), of_row);
        self.pair(of_payment, |row| Some((fold(row.id.as_str()), money_of(row))));
    }

    /// Orders of the run that were renumbered or re-saved, or edited under their own id.
    fn pair_within_run(&mut self) {
        let money = |each: &'a Earlier| each.is_of_run.then(|| each.money());
        self.pair(|each| Some((money(each)?, each.remittance?)), |row| Some((money_of(row), remittance_of(row)?)));
        self.pair(|each| Some((spelling_of(each)?, each.money())), |row| Some((fold(row.id.as_str()), money_of(row))));
        self.pair_unless_texts_differ(money, |row| Some(money_of(row)));
        // Two different dates are two orders; a date beside another kind of id may be a conversion.
        self.pair(
            |each| Some((money(each)?, each.id.as_deref().map(|id| is_mangled(id) || may_be_converted(id))?)),
            |row| Some((money_of(row), !may_be_converted(row.id.as_str()))),
        );
        self.pair(
            |each| Some((money(each)?, date_parts(each.id.as_deref()?)?)),
            |row| Some((money_of(row), date_parts(row.id.as_str())?)),
        );
        self.pair(|each| Some((spelling_of(each)?, each.counterparty)), |row| Some((fold(row.id.as_str()), row.payee)));
    }

    /// Pairs the rows of each payer whose file repeats other runs: half of its unpaid rows are theirs, or most of a run
    /// is in the file. Gives the runs that are repeated, and how many rows equal those of a run that is not.
    fn pair_with_other_runs(&mut self) -> (HashSet<(AccountId, &'a str)>, BTreeMap<&'a str, usize>) {
        let certain = self.pairs.len();
        self.pair_unless_texts_differ(|each| other_run(each).map(|_| each.money()), |row| Some(money_of(row)));
        let mut by_run: HashMap<(AccountId, &'a str), usize> = HashMap::new();
        // For each payer: all of its rows, those paired with other runs, and the open ones.
        let mut counts: HashMap<AccountId, (usize, usize, usize)> = HashMap::new();
        for order in self.file.orders {
            counts.entry(order.payer).or_default().0 += 1;
        }
        for Pair { payment, .. } in &self.pairs {
            if let Some(run) = other_run(payment) {
                *by_run.entry((payment.account, run)).or_default() += 1;
                counts.entry(payment.account).or_default().1 += 1;
            }
        }
        for (_, order) in self.open_rows() {
            counts.entry(order.payer).or_default().2 += 1;
        }
        let mut repeating: HashSet<AccountId> =
            counts.iter().filter(|(_, (_, paired, open))| paired >= open).map(|(payer, _)| *payer).collect();
        for (&(payer, run), paired) in &by_run {
            if self.history.run_sizes.get(&(payer, run.to_owned())).is_some_and(|size| paired * 2 > *size) {
                repeating.insert(payer);
            }
        }
        let mut coincidences = BTreeMap::new();
        for pair in self.pairs.split_off(certain) {
            let is_alone = counts.get(&pair.order.payer).is_some_and(|(all, ..)| *all == 1);
            let is_excused = is_alone && is_weak_evidence(&pair, self.file.is_run_chosen && counts.len() > 1);
            if repeating.contains(&pair.order.payer) && !is_excused {
                self.pairs.push(pair);
                continue;
            }
            repeating.remove(&pair.order.payer);
            *coincidences.entry(other_run(pair.payment).unwrap_or_default()).or_default() += 1;
            self.claimed.remove(&pair.number);
            self.open.push(pair.place);
        }
        self.open.sort_unstable();
        (by_run.into_keys().filter(|(payer, _)| repeating.contains(payer)).collect(), coincidences)
    }

    /// In a file that was paid before, a row for the payee of a payment that the file has lost is probably its correction.
    fn pair_corrections(&mut self, repeated_runs: &HashSet<(AccountId, &'a str)>) {
        let file = self.file;
        let moved =
            self.pairs.iter().filter(|pair| pair.payment.is_of_run && !file.has_key_of(pair.order, pair.payment));
        let mut renumbered: HashSet<AccountId> = moved.map(|pair| pair.order.payer).collect();
        renumbered.extend(self.open_rows().filter(|(place, _)| file.is_taken(*place)).map(|(_, order)| order.payer));
        let repeating: HashSet<AccountId> = repeated_runs.iter().map(|(payer, _)| *payer).collect();
        let mut overlapping = repeating.clone();
        let with_key = file.orders.iter().zip(file.states).filter(|(_, state)| **state != KeyState::Free);
        overlapping.extend(with_key.map(|(order, _)| order.payer));
        let is_of_file = |each: &'a Earlier| match other_run(each) {
            Some(run) => repeated_runs.contains(&(each.account, run)),
            None => each.is_of_run && renumbered.contains(&each.account),
        };
        let may_be_of_file = |each: &'a Earlier| match other_run(each) {
            Some(_) => repeating.contains(&each.account),
            None => each.is_of_run && overlapping.contains(&each.account),
        };
        self.pair_unless_texts_differ(
            |each| (is_of_file(each) || may_be_of_file(each)).then_some(each.counterparty),
            |row| Some(row.payee),
        );
        self.pair(|each| is_of_file(each).then_some(each.counterparty), |row| Some(row.payee));
        // The account was corrected.
        self.pair(
            |each| Some((spelling_of(each)?, each.asset, each.amount)),
            |row| Some((fold(row.id.as_str()), row.asset, row.amount.get())),
        );
    }

    fn finish(self) -> Matched<'a> {
        let (file, history, mut matched) = (self.file, self.history, Matched::default());
        let taken = file.orders.iter().zip(file.states).filter(|(_, state)| **state == KeyState::Taken);
        let taken: HashSet<(AccountId, &str)> = taken.map(|(order, _)| (order.payer, order.id.as_str())).collect();
        for &Pair { place, order, payment, .. } in &self.pairs {
            if !file.has_key_of(order, payment) {
                let has_lost_id = payment.id_in(file.run).is_some_and(|id| taken.contains(&(order.payer, id)));
                matched.is_shifted |= has_lost_id || (payment.is_of_run && file.is_taken(place));
                matched.repeats.push((place, order, payment));
            }
        }
        let spellings: HashMap<(AccountId, String), &'a Earlier> =
            history.payments.iter().filter_map(|each| Some(((each.account, spelling_of(each)?), each))).collect();
        for (place, order) in self.open_rows().filter(|_| !spellings.is_empty()) {
            match spellings.get(&(order.payer, fold(order.id.as_str()))).copied() {
                Some(_) if file.is_taken(place) => matched.displaced.push(place),
                Some(payment) if !file.has_key_of(order, payment) => matched.respelled.push((place, order, payment)),
                _ => {}
            }
        }
        matched
    }
}

/// Whether a payer's only row may well equal a payment of another run by chance. Banks pay such rows for many customers
/// under a run label of their choice.
fn is_weak_evidence(&Pair { order, payment, .. }: &Pair<'_>, is_run_of_many: bool) -> bool {
    match order.end_to_end_id {
        None => is_run_of_many,
        Some(_) => payment.end_to_end_id.is_some() && (order.remittance.is_none() || payment.remittance.is_none()),
    }
}
