//! Netting: the largest set of obligations that can settle together.
//!
//! Each debtor has one strict queue, so a set is a prefix of each queue. Feasible sets are closed under union, so there is one
//! largest. Dropping the last obligation of any debtor that is short never drops a member of it, so the order of dropping does
//! not matter (Bech and Soramäki, "Gridlock Resolution in Interbank Payment Systems", 2001).
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more 64-bit amounts than memory does")]

use std::collections::{BTreeMap, BTreeSet};

/// One participant. Participants are named by their places in a slice.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Participant {
    /// What it can pay, net.
    pub liquidity: u128,
    /// Its obligations in order: creditor and amount.
    pub queue: Vec<(usize, u64)>,
    /// The most that it pays some creditors, net of what they pay it.
    pub limits: BTreeMap<usize, u64>,
}

/// What a participant has left, in all and under each of its limits.
struct Room {
    funds: i128,
    limits: BTreeMap<usize, i128>,
}

/// Books an amount, or takes it back if it is negative.
fn book(rooms: &mut [Room], debtor: usize, creditor: usize, amount: i128) {
    for (own, other, change) in [(debtor, creditor, -amount), (creditor, debtor, amount)] {
        if let Some(room) = rooms.get_mut(own) {
            room.funds += change;
            room.limits.entry(other).and_modify(|left| *left += change);
        }
    }
}

/// How many obligations from the front of each queue settle. The work is linear in the obligations.
pub fn settle(participants: &[Participant]) -> Vec<usize> {
    let room = |own: &Participant| Room {
        funds: i128::try_from(own.liquidity).unwrap_or(i128::MAX).min(i128::MAX / 2),
        limits: own.limits.iter().map(|(creditor, limit)| (*creditor, i128::from(*limit))).collect(),
    };
    let mut rooms: Vec<Room> = participants.iter().map(room).collect();
    let mut kept: Vec<&[(usize, u64)]> = participants.iter().map(|own| own.queue.as_slice()).collect();
    for (debtor, queue) in kept.iter().enumerate() {
        queue.iter().for_each(|(creditor, amount)| book(&mut rooms, debtor, *creditor, i128::from(*amount)));
    }
    let mut unchecked: BTreeSet<usize> = (0..participants.len()).collect();
    while let Some(debtor) = unchecked.pop_first() {
        while rooms.get(debtor).is_some_and(|room| room.funds < 0 || room.limits.values().any(|left| *left < 0))
            && let Some((creditor, amount)) = kept.get_mut(debtor).and_then(|queue| queue.split_off_last())
        {
            book(&mut rooms, debtor, *creditor, -i128::from(*amount));
            unchecked.insert(*creditor);
        }
    }
    kept.into_iter().map(<[_]>::len).collect()
}

/// What each participant pays and receives, gross, if so many obligations of each queue settle.
pub fn totals(participants: &[Participant], settled: &[usize]) -> Vec<(u128, u128)> {
    let mut totals = vec![(0, 0); participants.len()];
    for (debtor, (own, count)) in participants.iter().zip(settled).enumerate() {
        for (creditor, amount) in own.queue.iter().take(*count) {
            totals.get_mut(debtor).into_iter().for_each(|(paid, _)| *paid += u128::from(*amount));
            totals.get_mut(*creditor).into_iter().for_each(|(_, received)| *received += u128::from(*amount));
        }
    }
    totals
}

/// The least liquidity that one participant must add to settle all of its queue that its limits allow, if nobody else adds any.
pub fn lacking(participants: &mut [Participant], place: usize) -> u128 {
    let mut swap =
        |liquidity| participants.get_mut(place).map_or(0, |own| std::mem::replace(&mut own.liquidity, liquidity));
    let liquidity = swap(u128::MAX);
    let (paid, received) = totals(participants, &settle(participants)).get(place).copied().unwrap_or_default();
    participants.get_mut(place).into_iter().for_each(|own| own.liquidity = liquidity);
    paid.saturating_sub(received).saturating_sub(liquidity)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::collection::{btree_map, vec};
    use proptest::prelude::*;

    /// The example in `examples/settlement/gridlock.csv`.
    #[test]
    fn a_small_gridlock_has_its_known_answer() {
        let queues = [
            vec![(1, 40), (3, 90)],
            vec![(2, 45)],
            vec![(3, 35), (4, 20)],
            vec![(0, 30), (1, 70), (4, 3)],
            vec![(0, 25)],
        ];
        let all: Vec<_> = [2, 6, 11, 4, 7]
            .into_iter()
            .zip(queues)
            .map(|(liquidity, queue)| Participant { liquidity, queue, ..Participant::default() })
            .collect();
        let settled = settle(&all);
        assert_eq!(settled, [1, 1, 2, 1, 1]);
        let balances: Vec<_> = all
            .iter()
            .zip(totals(&all, &settled))
            .map(|(own, (paid, received))| own.liquidity + received - paid)
            .collect();
        assert_eq!(balances, [17, 1, 1, 9, 2]);
    }

    fn is_feasible(all: &[Participant], counts: &[usize]) -> bool {
        let flow = |from: usize, to: usize| -> i128 {
            all[from].queue[..counts[from]]
                .iter()
                .filter(|(creditor, _)| *creditor == to)
                .map(|(_, amount)| i128::from(*amount))
                .sum()
        };
        all.iter().enumerate().all(|(place, own)| {
            let net = |other| flow(place, other) - flow(other, place);
            (0..all.len()).map(net).sum::<i128>() <= own.liquidity as i128
                && own.limits.iter().all(|(other, limit)| net(*other) <= i128::from(*limit))
        })
    }

    type Drawn = (u128, Vec<(usize, u64)>, BTreeMap<usize, u64>);

    fn any_participants() -> impl Strategy<Value = Vec<Participant>> {
        vec((0u128..12, vec((1usize..4, 1u64..12), 0..4), btree_map(1usize..4, 0u64..10, 0..2)), 4).prop_map(|all| {
            let participant = |(place, (liquidity, queue, limits)): (usize, Drawn)| {
                let other = |(offset, amount): (usize, u64)| ((place + offset) % 4, amount);
                Participant {
                    liquidity,
                    queue: queue.into_iter().map(other).collect(),
                    limits: limits.into_iter().map(other).collect(),
                }
            };
            all.into_iter().enumerate().map(participant).collect()
        })
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(3000))]

        #[test]
        fn no_feasible_set_has_anything_that_is_not_settled(all in any_participants()) {
            let settled = settle(&all);
            prop_assert!(is_feasible(&all, &settled));
            for choice in 0..256usize {
                let counts: Vec<_> = (0..4).map(|place| (choice >> (2 * place) & 3).min(all[place].queue.len())).collect();
                prop_assert!(!is_feasible(&all, &counts) || counts.iter().zip(&settled).all(|(other, own)| other <= own));
            }
        }

        #[test]
        fn what_is_lacking_is_enough_and_no_less_is(mut all in any_participants()) {
            all[0].limits.clear();
            let (lacks, liquidity) = (lacking(&mut all, 0), all[0].liquidity);
            for added in lacks.saturating_sub(1)..=lacks {
                all[0].liquidity = liquidity + added;
                prop_assert_eq!(settle(&all)[0] == all[0].queue.len(), added == lacks);
            }
        }
    }
}
