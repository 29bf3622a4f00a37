//! The decoded entries and the filter of key groups save reads, and must never change what a read finds.

use crate::fixture::{Executed, account, asset, genesis, next_block, open};
use syndic_ledger::{KeyGroup, StateRead};
use syndic_storage::{ChainStore, PendingState};
use syndic_types::codec::Version;
use syndic_types::families::{agreement, idempotency, payout};
use syndic_types::genesis::Genesis;
use syndic_types::hash::{Context, Digest, hash_of};
use syndic_types::numbers::Amount;
use syndic_types::state::{HoldingState, StateKey, StateValue};

/// The store does not interpret values, so this one serves for any key.
fn value(units: u64) -> Option<StateValue> {
    (units > 0).then_some(StateValue::Holding(HoldingState {
        version: Version,
        available: Amount::new(units),
        held: Amount::ZERO,
        frozen: None,
    }))
}

fn setting(store: &ChainStore, genesis: &Genesis, keys: &[StateKey], units: u64) -> Executed {
    let mut executed = next_block(store, genesis, &[]);
    executed.effects.changes.extend(keys.iter().map(|key| (*key, value(units))));
    executed
}

fn groups_present(state: &impl StateRead, keys: &[StateKey]) -> usize {
    keys.iter().filter(|key| state.may_have(KeyGroup::of(key).unwrap())).count()
}

#[test]
fn a_group_is_present_while_its_first_key_is_pending_in_a_run_or_in_a_table() {
    let keys_of = |payer| {
        [
            StateKey::Order(account(payer), Digest::ZERO),
            StateKey::Payout(payout::Key::Claim(account(payer), Digest::ZERO)),
            StateKey::Agreement(agreement::Key::Expected(account(payer), Digest::ZERO)),
            StateKey::Idempotency(idempotency::Key(Digest::ZERO)),
        ]
    };
    let present =
        |store: &ChainStore| store.with_state(|state| [1, 2].map(|payer| groups_present(state, &keys_of(payer))));
    for run_bytes in [1, 1 << 20] {
        let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(2));
        let store = open(directory.path(), &genesis).0.with_runs_of(run_bytes);
        assert_eq!(present(&store), [0, 0]);
        let executed = setting(&store, &genesis, &keys_of(1), 1);
        assert_eq!(groups_present(&PendingState::new(&store, &(executed.effects.clone(), 0)), &keys_of(1)), 4);
        store.commit(&executed.commit()).unwrap();
        for _ in 0..3 {
            assert_eq!(present(&store), [4, 1]);
            store.commit(&next_block(&store, &genesis, &[]).commit()).unwrap();
        }
        drop(store);
        assert_eq!(present(&open(directory.path(), &genesis).0), [4, 1]);
    }
}

#[test]
fn no_group_is_missed_beyond_the_limits_of_the_filter() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(2));
    let many_payers = (1..51_000).map(|payer| StateKey::Order(account(payer), Digest::ZERO));
    let claim = |number: u64| payout::Key::Claim(account(1 + number / 50_500), hash_of(Context::Order, &number));
    let keys: Vec<_> = many_payers.chain((0..51_000).map(claim).map(StateKey::Payout)).collect();
    for is_new in [true, false] {
        let (store, _) = open(directory.path(), &genesis);
        if is_new {
            store.commit(&setting(&store, &genesis, &keys, 1).commit()).unwrap();
        }
        assert_eq!(store.with_state(|state| groups_present(state, &keys)), keys.len());
    }
}

#[test]
fn reads_follow_changes_and_deletions_with_more_entries_than_stay_decoded() {
    let (directory, genesis) = (tempfile::tempdir().unwrap(), genesis(2));
    let (store, _) = open(directory.path(), &genesis);
    for count in [10, 15_000] {
        let keys: Vec<_> = (1..=count).map(|number| StateKey::Holding(account(number), asset())).collect();
        for units in [5, 6, 0, 7] {
            store.commit(&setting(&store, &genesis, &keys, units).commit()).unwrap();
            store.with_state(|state| {
                let mut found = Vec::new();
                state.get_each(&keys, |key, value| found.push((key, value))).unwrap();
                assert!(found.into_iter().eq(keys.iter().map(|key| (*key, value(units)))));
                assert!(keys.iter().rev().all(|key| state.get(key) == Ok(value(units))));
            });
        }
    }
}
