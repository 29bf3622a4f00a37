//! Guessing that one record is the sum of several on the other side: a whole run, a whole day, or a few near ones.

use super::{BOOKS, By, Contest, Extent, Kind, LEDGER, Matcher, Member, day, total};
use crate::reconcile::references::Key;
use std::collections::BTreeMap;
use syndic_iso20022::Decimal;

/// A sum of a few records has at most so many parts, which are chosen among at most so many candidates.
const PARTS_MAX: usize = 4;
const PARTS_AMONG_MAX: usize = 24;
/// Such sums are searched only among the first so many unmatched records of each side.
const SEARCHED_MAX: usize = 2_000;
/// So many runs or days with the right total and close dates are examined for one record.
const WHOLES_EXAMINED_MAX: usize = 16;

/// The credits or the debits of a run or of a day.
struct Whole<'a> {
    parts: Vec<Member<'a>>,
    extent: Extent,
    /// Whether the parts' references forbid a sum that has a reference too. Books give a run a reference of their own.
    is_named: bool,
}

/// Wholes by their total, their first day and a serial number.
type Wholes<'a> = BTreeMap<(Decimal, i32, usize), Whole<'a>>;

impl<'a> Matcher<'a> {
    pub(super) fn by_sum(&mut self, side: usize) {
        let other = if side == BOOKS { LEDGER } else { BOOKS };
        let singles: Vec<Member<'a>> = self.open(side).collect();
        if singles.is_empty() {
            return;
        }
        let mut wholes = self.wholes(other);
        let few = Vec::from_iter(self.open(other).take(SEARCHED_MAX));
        for (number, one) in singles.into_iter().enumerate() {
            if self.match_whole(one, &mut wholes) || number >= SEARCHED_MAX {
                continue;
            }
            let amount = one.record.amount;
            let fits = |part: &Member<'a>| {
                (part.record.amount > Decimal::ZERO) == (amount > Decimal::ZERO)
                    && part.record.amount.abs() < amount.abs()
                    && !(one.is_named && part.is_named)
                    && self.is_open(*part)
                    && self.difference(&[one], &[*part]).is_none()
            };
            let among: Vec<Member<'a>> = few.iter().copied().filter(fits).take(PARTS_AMONG_MAX + 1).collect();
            if let Some(mut parts) = only_sum(&among, amount.abs()) {
                parts.push(one);
                self.group(Kind::Matched, By::Sum, &parts);
            }
        }
    }

    fn wholes(&self, side: usize) -> Wholes<'a> {
        let mut runs: BTreeMap<(Key, bool), Vec<Member<'a>>> = BTreeMap::new();
        let mut days: BTreeMap<(Option<i32>, bool), Vec<Member<'a>>> = BTreeMap::new();
        for member in self.open(side) {
            let is_credit = member.record.amount > Decimal::ZERO;
            if let Some(run) = member.record.references.run {
                runs.entry((run, is_credit)).or_default().push(member);
            }
            days.entry((day(member.record.date), is_credit)).or_default().push(member);
        }
        let all = runs.into_values().map(|parts| (true, parts)).chain(days.into_values().map(|parts| (false, parts)));
        let mut wholes = Wholes::new();
        for (number, (is_run, parts)) in all.filter(|(_, parts)| parts.len() > 1).enumerate() {
            let sum = total(&parts);
            let extent = Extent::of(&parts);
            let is_named = !is_run && parts.iter().any(|part| part.is_named);
            wholes.insert((sum, extent.days.map_or(0, |(first, _)| first), number), Whole { parts, extent, is_named });
        }
        wholes
    }

    /// Matches a record with the run or day of the closest date that has its amount as total, and says whether there is one.
    fn match_whole(&mut self, one: Member<'a>, wholes: &mut Wholes<'a>) -> bool {
        let amount = one.record.amount;
        let days = self.rules.days;
        let extent = Extent::of(&[one]);
        let own_day = day(one.record.date);
        let (first, last) = own_day.map_or((i32::MIN, i32::MAX), |day| (day - days, day + days));
        let between = |first: i32, last: i32| (amount, first, 0usize)..=(amount, last, usize::MAX);
        let undated = wholes.range(between(0, 0)).filter(|_| own_day.is_some());
        let mut fitting: Vec<(i32, (Decimal, i32, usize))> = wholes
            .range(between(first, last))
            .chain(undated)
            .take(WHOLES_EXAMINED_MAX)
            .filter(|(_, whole)| !(one.is_named && whole.is_named) && extent.difference(whole.extent, days).is_none())
            .map(|(place, _)| (own_day.map_or(0, |day| (day - place.1).abs()), *place))
            .collect();
        fitting.sort_unstable();
        for (index, (distance, place)) in fitting.iter().enumerate() {
            let Some(Whole { mut parts, .. }) = wholes.remove(place) else { continue };
            if !parts.iter().all(|part| self.is_open(*part)) {
                continue;
            }
            parts.push(one);
            let groups = vec![self.group(Kind::Matched, By::Sum, &parts)];
            // A day that contains this run has matched parts now, and is no rival.
            let tied = fitting.iter().skip(index + 1).filter(|(other, _)| other == distance);
            let mut rivals = tied.filter_map(|(_, place)| wholes.get(place));
            if let Some(rival) = rivals.find(|rival| rival.parts.iter().all(|part| self.is_open(*part))) {
                self.contests.push(Contest { groups, rivals: rival.parts.clone() });
            }
            return true;
        }
        false
    }
}

/// The only choice of two to [`PARTS_MAX`] records whose amounts, without their signs, add up to a total.
fn only_sum<'a>(among: &[Member<'a>], total: Decimal) -> Option<Vec<Member<'a>>> {
    fn search<'a>(among: &[Member<'a>], left: Decimal, chosen: &mut Vec<Member<'a>>, found: &mut Vec<Vec<Member<'a>>>) {
        if left == Decimal::ZERO {
            return found.extend((chosen.len() > 1).then(|| chosen.clone()));
        }
        for (place, part) in among.iter().enumerate().filter(|(_, part)| part.record.amount.abs() <= left) {
            if chosen.len() < PARTS_MAX && found.len() < 2 {
                chosen.push(*part);
                search(among.get(place + 1..).unwrap_or_default(), left + -part.record.amount.abs(), chosen, found);
                chosen.pop();
            }
        }
    }
    let mut found = Vec::new();
    if among.len() <= PARTS_AMONG_MAX {
        search(among, total, &mut Vec::new(), &mut found);
    }
    found.pop().filter(|_| found.is_empty())
}
