//! Matching by references. Records that agree in everything are paired under every kind of reference first; only then do
//! the records that are left under one reference become sums, duplicates or differences.

use super::pairing::Keyed;
use super::{BOOKS, By, Kind, LEDGER, Matcher, Member, Rules, total};
use crate::reconcile::references::{Key, key, on_day};
use crate::reconcile::{Origin, Record};
use std::collections::{HashMap, HashSet};
use syndic_iso20022::Decimal;

/// An ISO 20022 message cuts a longer id.
const ISO_ID_CHARACTERS_MAX: usize = 35;

/// A kind of reference.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Field {
    BothIds,
    FirstId,
    SecondId,
    /// The number that the cashier typed for a till's sale.
    Typed,
    /// The ledger's id of the payment, in full and in the 35 characters of an ISO 20022 reference.
    Payment,
    Run,
    Transaction,
    Words,
}

/// The field of the books and the field of the ledger that are compared, the most specific first.
const PASSES: [(Field, Field); 18] = [
    (Field::BothIds, Field::BothIds),
    (Field::FirstId, Field::FirstId),
    (Field::SecondId, Field::FirstId),
    (Field::FirstId, Field::SecondId),
    (Field::SecondId, Field::SecondId),
    (Field::FirstId, Field::Payment),
    (Field::SecondId, Field::Payment),
    (Field::Transaction, Field::Transaction),
    (Field::FirstId, Field::Typed),
    (Field::SecondId, Field::Typed),
    (Field::FirstId, Field::Run),
    (Field::SecondId, Field::Run),
    (Field::FirstId, Field::Words),
    (Field::SecondId, Field::Words),
    (Field::Words, Field::FirstId),
    (Field::Words, Field::SecondId),
    (Field::Words, Field::Typed),
    (Field::Words, Field::Words),
];

/// For each pass, the records of the books that it paired.
pub(super) type Paired<'a> = Vec<Vec<&'a Record>>;

impl Field {
    fn keys(self, record: &Record) -> Vec<Key> {
        let [first, second] = record.references.ids;
        let references = &record.references;
        let single = match (self, record.origin) {
            (Self::BothIds, _) => {
                first.zip(second).and_then(|(one, other)| Key::new(one.get().rotate_left(1) ^ other.get()))
            }
            (Self::FirstId, _) => first,
            (Self::SecondId, _) => second,
            (Self::Typed, _) => references.typed,
            (Self::Run, _) => references.run,
            (Self::Transaction, _) => references.transaction,
            (Self::Words, _) => return references.words.to_vec(),
            (Self::Payment, Origin::Line(_)) => None,
            (Self::Payment, Origin::Payment(payment)) => {
                let long = payment.to_string();
                let (transaction, instruction) = long.split_once(':').unwrap_or_default();
                return [key(&format!("{transaction:.32}-{instruction}")), key(&long)].into_iter().flatten().collect();
            }
        };
        Vec::from_iter(single)
    }
}

/// A record's keys in a pass. Cashiers type a number again on other days, so it counts only on its day, or else in the books' period.
fn keys_in(rules: Rules, fields: (Field, Field), side: usize, record: &Record) -> Vec<Key> {
    let keys = if side == BOOKS { fields.0 } else { fields.1 }.keys(record);
    let Some(day) = record.date.filter(|_| fields.1 == Field::Typed) else { return keys };
    let is_within = Some(day) >= rules.period.0 && rules.period.1.is_none_or(|last| day <= last);
    let undated = keys.iter().copied().filter(|_| side == LEDGER && is_within);
    undated.chain(keys.iter().filter_map(|key| on_day(*key, day))).collect()
}

fn evidence(fields: (Field, Field)) -> By {
    if fields.0 == Field::Words || fields.1 == Field::Words { By::Text } else { By::Reference }
}

/// Whether a bank's format can have written an id in this way: it replaces the characters that it lacks, and cuts a long id.
fn may_be_written_as(id: &str, written: &str) -> bool {
    let is_kept =
        |character: &char| if id.is_ascii() { character.is_ascii_alphanumeric() } else { character.is_ascii_digit() };
    let [whole, kept] = [id, written].map(|text| text.chars().filter(is_kept).collect::<String>().to_ascii_lowercase());
    whole == kept || (written.chars().count() >= ISO_ID_CHARACTERS_MAX && whole.starts_with(&kept))
}

/// Keeps the records whose key no other record has.
fn keep_unique(keyed: &mut Keyed<'_>) {
    let mut counts: HashMap<Option<Key>, usize> = HashMap::new();
    keyed.iter().for_each(|(key, _)| *counts.entry(*key).or_default() += 1);
    keyed.retain(|(key, _)| counts.get(key) == Some(&1));
}

fn keep_common(keyed: &mut Keyed<'_>, others: &Keyed<'_>) {
    let keys: HashSet<Option<Key>> = others.iter().map(|(key, _)| *key).collect();
    keyed.retain(|(key, _)| keys.contains(key));
}

impl<'a> Matcher<'a> {
    fn keyed(&self, side: usize, fields: (Field, Field)) -> Keyed<'a> {
        let keys = |member: Member<'a>| {
            keys_in(self.rules, fields, side, member.record).into_iter().map(move |key| (Some(key), member))
        };
        self.open(side).flat_map(keys).collect()
    }

    /// Pairs the records that have a common reference and agree in everything else.
    pub(super) fn pair_by_references(&mut self) -> Paired<'a> {
        let mut paired = Vec::new();
        for fields in PASSES {
            let mut own = self.keyed(BOOKS, fields);
            let mut theirs = if own.is_empty() { Vec::new() } else { self.keyed(LEDGER, fields) };
            // A word that many texts have identifies no payment.
            if fields == (Field::Words, Field::Words) {
                keep_unique(&mut own);
                keep_unique(&mut theirs);
            }
            keep_common(&mut theirs, &own);
            keep_common(&mut own, &theirs);
            let by = evidence(fields);
            self.shares_references |= by == By::Reference && !own.is_empty();
            let members: Vec<Member<'a>> = own.iter().map(|(_, member)| *member).collect();
            self.pair(own, theirs, by);
            paired.push(members.iter().filter(|member| !self.is_open(**member)).map(|member| member.record).collect());
        }
        paired
    }

    /// Turns a pair into a break if one reference agrees and another does not. A column of the books may hold their own
    /// numbers, so it is compared with an id of the ledger only if at least half of the pairs agree in the two.
    pub(super) fn compare_references(&mut self) {
        let books = self.books;
        let ledger = self.ledger;
        let partners: HashMap<u32, &Record> =
            (0u32..).zip(ledger).filter_map(|(place, record)| Some((self.group_of(LEDGER, place)?, record))).collect();
        let pairs: Vec<(u32, &Record, &Record)> = (0u32..)
            .zip(books)
            .filter_map(|(place, own)| {
                let number = self.group_of(BOOKS, place)?;
                Some((number, own, *partners.get(&number)?))
            })
            .collect();
        let id = |record: &Record, place: usize| record.references.ids.get(place).copied().flatten();
        for places in [(0, 0), (0, 1), (1, 0), (1, 1)] {
            let is_certain = places == (0, 0) && self.rules.has_end_to_end_ids;
            let mut stated = 0usize;
            let mut equal = 0usize;
            let mut differing = Vec::new();
            for &(number, own, theirs) in &pairs {
                let Some((one, other)) = id(own, places.0).zip(id(theirs, places.1)) else { continue };
                stated += 1;
                equal += usize::from(one == other || (places.1 == 0 && theirs.references.typed == Some(one)));
                // A statement that names the transaction may have shortened a long id.
                let is_identified =
                    own.references.transaction.is_some() && own.references.transaction == theirs.references.transaction;
                let is_whole = is_certain && theirs.references.shown.chars().count() <= ISO_ID_CHARACTERS_MAX;
                let is_payment_id = || Field::Payment.keys(theirs).contains(&one);
                if theirs.references.contains(one) || is_payment_id() {
                    continue;
                }
                let is_declared = places == (0, 0) && own.references.is_declared;
                if is_declared && !may_be_written_as(&theirs.references.shown, &own.references.shown) {
                    self.set_kind(number, Kind::DifferentReference);
                } else if is_whole || !is_identified {
                    differing.push(number);
                }
            }
            if is_certain || equal * 2 >= stated {
                for number in differing {
                    self.set_kind(number, Kind::DifferentReference);
                }
            }
        }
    }

    /// Matches a record whose text lists several references with the records of the other side that have them.
    pub(super) fn sum_by_text(&mut self, side: usize) {
        let listing: Vec<Member<'a>> = self.open(side).filter(|one| one.record.references.words.len() > 1).collect();
        if listing.is_empty() {
            return;
        }
        // None for a reference that several records have.
        let mut owners: HashMap<Key, Option<Member<'a>>> = HashMap::new();
        for member in self.open(if side == BOOKS { LEDGER } else { BOOKS }) {
            for key in member.record.references.ids.into_iter().flatten() {
                let owner = owners.entry(key).or_insert(Some(member));
                *owner = owner.filter(|owner| owner.place == member.place);
            }
        }
        for one in listing {
            let named = one.record.references.words.iter().filter_map(|word| owners.get(word).copied().flatten());
            let mut parts: Vec<Member<'a>> = named.filter(|part| self.is_open(*part)).collect();
            parts.sort_unstable_by_key(|part| part.place);
            parts.dedup_by_key(|part| part.place);
            if parts.len() > 1 && self.is_near(one.record.amount, total(&parts)) {
                let kind = self.difference(&[one], &parts).unwrap_or(Kind::Matched);
                parts.push(one);
                self.group(kind, By::Text, &parts);
            }
        }
    }

    /// Decides the records that are left under each reference, in the passes with one kind of evidence.
    pub(super) fn decide_by_references(&mut self, by: By, paired: &Paired<'a>) {
        for (fields, paired) in PASSES.into_iter().zip(paired) {
            if evidence(fields) != by || fields == (Field::Words, Field::Words) {
                continue;
            }
            let mut open = self.keyed(BOOKS, fields);
            if open.is_empty() && paired.is_empty() {
                continue;
            }
            open.extend(self.keyed(LEDGER, fields));
            open.sort_unstable_by_key(|(key, member)| (*key, member.record.amount, member.record.date, member.place));
            // The lines of one transaction or run may have equal amounts, and texts repeat: neither shows a duplicate.
            let shows_duplicates = by == By::Reference && !matches!(fields.1, Field::Transaction | Field::Run);
            let repeatable = paired.iter().filter(|_| shows_duplicates && !open.is_empty());
            let settled: HashSet<(Option<Key>, Decimal)> =
                repeatable.map(|record| (keys_in(self.rules, fields, BOOKS, record).pop(), record.amount)).collect();
            for same in open.chunk_by(|one, next| one.0 == next.0) {
                let key = same.first().and_then(|(key, _)| *key);
                let members = same.iter().map(|(_, member)| *member).filter(|member| self.is_open(*member));
                let (own, theirs): (Vec<Member<'a>>, Vec<Member<'a>>) =
                    members.partition(|member| member.side == BOOKS);
                // Several payments can make up one sale, but sales with the same typed number are never added up.
                let sale = |member: &Member<'_>| member.record.references.sale;
                if fields.1 == Field::Typed && theirs.iter().any(|each| Some(sale(each)) != theirs.first().map(sale)) {
                    self.sum_sales(&own, theirs, by);
                    continue;
                }
                self.decide(&own, &theirs, by, |amount| settled.contains(&(key, amount)));
            }
        }
    }

    /// Matches each sale that was paid in parts with a record of the books that has its total.
    fn sum_sales(&mut self, own: &[Member<'a>], mut theirs: Vec<Member<'a>>, by: By) {
        theirs.sort_by_key(|member| member.record.references.sale);
        for parts in theirs.chunk_by(|one, next| one.record.references.sale == next.record.references.sale) {
            let fits = |one: &&Member<'a>| self.is_open(**one) && self.is_near(one.record.amount, total(parts));
            if let Some(&one) = own.iter().find(fits) {
                let kind = self.difference(&[one], parts).unwrap_or(Kind::Matched);
                self.group(kind, by, &[&[one], parts].concat());
            }
        }
    }

    /// Decides records that all have one reference, sorted by amount. `is_settled` says whether a pair has an amount.
    fn decide(&mut self, own: &[Member<'a>], theirs: &[Member<'a>], by: By, is_settled: impl Fn(Decimal) -> bool) {
        if !own.is_empty() && !theirs.is_empty() && self.is_near(total(own), total(theirs)) {
            let difference = self.difference(own, theirs);
            if difference.is_none() || own.len() == 1 || theirs.len() == 1 {
                self.group(difference.unwrap_or(Kind::Matched), by, &[own, theirs].concat());
                return;
            }
        }
        let mut next_own = 0;
        let mut next_theirs = 0;
        while let (Some(&one), Some(&other)) = (own.get(next_own), theirs.get(next_theirs)) {
            if self.is_near(one.record.amount, other.record.amount) {
                let kind = self.difference(&[one], &[other]).unwrap_or(Kind::Matched);
                self.group(kind, by, &[one, other]);
                next_own += 1;
                next_theirs += 1;
            } else if one.record.amount < other.record.amount {
                next_own += 1;
            } else {
                next_theirs += 1;
            }
        }
        let left = own.iter().chain(theirs).copied().filter(|member| self.is_open(*member));
        let (repeats, left): (Vec<Member<'a>>, Vec<Member<'a>>) =
            left.partition(|member| is_settled(member.record.amount));
        for repeat in repeats {
            self.group(Kind::Duplicate, by, &[repeat]);
        }
        if [BOOKS, LEDGER].into_iter().all(|side| left.iter().any(|member| member.side == side)) {
            self.group(Kind::DifferentAmount, by, &left);
        }
    }
}
