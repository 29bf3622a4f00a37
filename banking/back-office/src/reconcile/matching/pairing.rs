//! Pairing single records that agree in everything that both state.
//!
//! The books' records are divided into classes by the fields that they state. For each class, both sides are sorted by
//! those fields, so that partners are neighbours and no record is compared with more than a few others.

use super::{BOOKS, By, Contest, Kind, Matcher, Member, content, day};
use crate::reconcile::parties::Party;
use crate::reconcile::references::Key;
use std::collections::BTreeMap;
use syndic_iso20022::Decimal;

/// Records, each with the reference that its partner must have, if any.
pub(super) type Keyed<'a> = Vec<(Option<Key>, Member<'a>)>;

/// The fields that a record of the books lacks. Records that state more sort first, and choose their partners first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Class {
    lacks_counterparty: bool,
    lacks_account: bool,
    lacks_date: bool,
    /// Whether its partner may have a reference of its own.
    accepts_named: bool,
}

/// The reference, account and counterparty that partners have in common.
type Bucket = (Option<Key>, Option<Party>, Option<Party>);

#[derive(Clone, Copy)]
struct Slot<'a> {
    bucket: Bucket,
    day: i32,
    member: Member<'a>,
}

impl<'a> Matcher<'a> {
    /// Pairs equal amounts first, so that a near amount takes no record from an equal one.
    pub(super) fn pair(&mut self, own: Keyed<'a>, theirs: Keyed<'a>, by: By) {
        let mut classes: BTreeMap<Class, Keyed<'a>> = BTreeMap::new();
        for (key, member) in own {
            let class = Class {
                lacks_counterparty: member.record.counterparty.is_none(),
                lacks_account: member.record.account.is_none(),
                lacks_date: member.record.date.is_none(),
                accepts_named: !by.is_guess() || !member.is_named,
            };
            classes.entry(class).or_default().push((key, member));
        }
        let stages: &[bool] = if self.rules.amount == Decimal::ZERO { &[true] } else { &[true, false] };
        for &is_exact in stages {
            for (class, own) in &classes {
                // A mint or a burn has no counterparty, so it contradicts none.
                let silences: &[bool] = if class.lacks_counterparty { &[false] } else { &[false, true] };
                for &is_ledger_silent in silences {
                    let slots = self.slots(*class, is_ledger_silent, own, &theirs);
                    if is_exact {
                        self.pair_equal_amounts(slots, by);
                    } else {
                        self.pair_near_amounts(slots, by);
                    }
                }
            }
        }
    }

    fn slots(&self, class: Class, is_ledger_silent: bool, own: &Keyed<'a>, theirs: &Keyed<'a>) -> Vec<Slot<'a>> {
        let theirs = theirs.iter().filter(|(_, member)| {
            (class.accepts_named || !member.is_named) && (!is_ledger_silent || member.record.counterparty.is_none())
        });
        let open = own.iter().chain(theirs).filter(|(_, member)| self.is_open(*member));
        open.map(|&(key, member)| Slot {
            bucket: (
                key,
                member.record.account.filter(|_| !class.lacks_account),
                member.record.counterparty.filter(|_| !class.lacks_counterparty && !is_ledger_silent),
            ),
            day: day(member.record.date).filter(|_| !class.lacks_date).unwrap_or(0),
            member,
        })
        .collect()
    }

    fn pair_equal_amounts(&mut self, mut slots: Vec<Slot<'a>>, by: By) {
        let days = self.rules.days;
        slots.sort_unstable_by_key(|slot| (slot.bucket, slot.member.record.amount, slot.day, slot.member.place));
        let clusters = slots.chunk_by(|one, next| {
            one.bucket == next.bucket
                && one.member.record.amount == next.member.record.amount
                && next.day - one.day <= days
        });
        for cluster in clusters.filter(|cluster| cluster.len() > 1) {
            if self.pair_all(cluster, by) {
                continue;
            }
            for same_day in cluster.chunk_by(|one, next| one.day == next.day) {
                self.pair_all(same_day, by);
            }
            let rest: Vec<Slot<'a>> = cluster.iter().copied().filter(|slot| self.is_open(slot.member)).collect();
            for near in rest.chunk_by(|one, next| next.day - one.day <= days) {
                self.pair_most(near, by);
            }
        }
    }

    /// The open records of the books, and those of the ledger.
    fn sides(&self, slots: &[Slot<'a>]) -> (Vec<Slot<'a>>, Vec<Slot<'a>>) {
        slots.iter().copied().filter(|slot| self.is_open(slot.member)).partition(|slot| slot.member.side == BOOKS)
    }

    /// Pairs the records in the order of their dates if that gives every one a partner, and says whether it did.
    fn pair_all(&mut self, slots: &[Slot<'a>], by: By) -> bool {
        let (own, theirs) = self.sides(slots);
        let fits = own.len() == theirs.len()
            && own.iter().zip(&theirs).all(|(one, other)| (one.day - other.day).abs() <= self.rules.days);
        if fits {
            for (one, other) in own.iter().zip(&theirs) {
                self.group(Kind::Matched, by, &[one.member, other.member]);
            }
        }
        fits
    }

    /// Pairs as many records as possible. The others are rivals of these pairs, unless they only repeat a line of the books.
    fn pair_most(&mut self, slots: &[Slot<'a>], by: By) {
        let (own, theirs) = self.sides(slots);
        let mut groups = Vec::new();
        let mut next_own = 0;
        let mut next_theirs = 0;
        while let (Some(one), Some(other)) = (own.get(next_own), theirs.get(next_theirs)) {
            if (one.day - other.day).abs() <= self.rules.days {
                groups.push(self.group(Kind::Matched, by, &[one.member, other.member]));
                next_own += 1;
                next_theirs += 1;
            } else if one.day < other.day {
                next_own += 1;
            } else {
                next_theirs += 1;
            }
        }
        let are_repeats = groups.len() == theirs.len()
            && own
                .iter()
                .zip(own.iter().skip(1))
                .all(|(one, next)| content(one.member.record) == content(next.member.record));
        if by.is_guess() && !groups.is_empty() && !are_repeats {
            let rivals = slots.iter().map(|slot| slot.member).filter(|member| self.is_open(*member)).collect();
            self.contests.push(Contest { groups, rivals });
        }
    }

    /// Gives each record of the books, smallest first, the smallest amount within the tolerance on the closest day.
    fn pair_near_amounts(&mut self, slots: Vec<Slot<'a>>, by: By) {
        let (mut own, theirs) = self.sides(&slots);
        own.sort_unstable_by_key(|slot| (slot.member.record.amount, slot.day, slot.member.place));
        let mut index: BTreeMap<(Bucket, i32, Decimal, u32), Member<'a>> = theirs
            .iter()
            .map(|slot| ((slot.bucket, slot.day, slot.member.record.amount, slot.member.place), slot.member))
            .collect();
        let tolerance = self.rules.amount;
        let days = self.rules.days;
        for Slot { bucket, day, member } in own {
            let amount = member.record.amount;
            let on = |day: i32| (bucket, day, amount + -tolerance, 0u32)..=(bucket, day, amount + tolerance, u32::MAX);
            for near in (0..=days).flat_map(|distance| [day - distance, day + distance]) {
                while self.is_open(member) {
                    let Some((&place, &other)) = index.range(on(near)).next() else { break };
                    index.remove(&place);
                    if !self.is_open(other) {
                        continue;
                    }
                    let groups = vec![self.group(Kind::Matched, by, &[member, other])];
                    if let Some((_, &rival)) = index.range(on(near)).next().filter(|_| by.is_guess()) {
                        self.contests.push(Contest { groups, rivals: vec![rival] });
                    }
                }
            }
        }
    }
}
