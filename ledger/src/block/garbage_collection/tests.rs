use super::*;
use crate::execution::expiry::{HOUR_MILLISECONDS, note};
use crate::state::StateRead;
use crate::state::Touched;
use std::cell::Cell;
use std::collections::BTreeMap;
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::codec::Version;
use syndic_types::hash::Digest;
use syndic_types::instruction::PaymentId;
use syndic_types::state::EndingKey;
use syndic_types::state::OrderState;
use syndic_types::transaction::TransactionId;

const ENDINGS_PER_BLOCK_MAX: u32 = ProtocolConfig::ALL[0].expiries_per_block_max;

/// A state in which reading can be made to fail.
#[derive(Default)]
struct Store {
    values: BTreeMap<StateKey, StateValue>,
    is_broken: Cell<bool>,
}

impl StateRead for Store {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        if self.is_broken.get() { Err(Unreadable) } else { Ok(self.values.get(key).cloned()) }
    }

    fn entries(&self) -> u64 {
        self.values.len() as u64
    }

    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }
}

const START: Timestamp = Timestamp::new(500_000 * HOUR_MILLISECONDS);

fn after(milliseconds: u64) -> Timestamp {
    START.saturating_add(milliseconds)
}

fn payer() -> AccountId {
    AccountId { institution: "YZ".parse().unwrap(), number: AccountNumber::from(1) }
}

fn order(number: u64) -> Digest {
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&number.to_le_bytes());
    Digest::from_bytes(bytes)
}

/// A state in which orders of these numbers end at these times.
fn noted(orders: impl Iterator<Item = (u64, Timestamp)>) -> Store {
    let mut store = Store::default();
    let mut overlay = Overlay::new(&store);
    overlay.begin();
    let payment = PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 };
    for (number, until) in orders {
        let key = (payer(), order(number));
        let value = StateValue::Order(OrderState { version: Version, payment, until });
        overlay.set(StateKey::Order(key.0, key.1), Some(value)).unwrap();
        note(&mut overlay, until, EndingKey::Order(key.0, key.1)).unwrap();
    }
    let changes = overlay.into_changes();
    store.values = changes.into_iter().filter_map(|(key, value)| Some((key, value?))).collect();
    store
}

/// Clears once, and gives the hour that was reached, counted from the start, and how many keys are left.
fn cleared(store: &mut Store, from: u64, now: Timestamp) -> (u64, usize) {
    let mut overlay = Overlay::new(&*store);
    overlay.begin();
    let hour = clear(&mut overlay, from, now, ProtocolConfig::for_version(1)).unwrap();
    for (key, value) in overlay.into_changes() {
        match value {
            Some(value) => drop(store.values.insert(key, value)),
            None => drop(store.values.remove(&key)),
        }
    }
    (hour - hour_of(START), store.values.len())
}

#[test]
fn only_whole_hours_that_are_over_are_cleared_and_nothing_of_them_is_left() {
    let mut store = noted([(1, after(10)), (2, after(20)), (3, after(HOUR_MILLISECONDS))].into_iter());
    // Three orders, three items, two hours.
    assert_eq!(store.values.len(), 8);
    assert_eq!(cleared(&mut store, hour_of(START), after(HOUR_MILLISECONDS - 1)), (0, 8));
    assert_eq!(cleared(&mut store, hour_of(START), after(HOUR_MILLISECONDS)), (1, 3));
    assert_eq!(cleared(&mut store, hour_of(START) + 1, after(2 * HOUR_MILLISECONDS)), (2, 0));
}

#[test]
fn what_was_noted_again_for_later_stays_until_then() {
    let mut store = noted([(1, after(10)), (1, after(HOUR_MILLISECONDS + 1))].into_iter());
    assert_eq!(cleared(&mut store, hour_of(START), after(HOUR_MILLISECONDS)), (1, 3));
    assert!(store.values.contains_key(&StateKey::Order(payer(), order(1))));
    assert_eq!(cleared(&mut store, hour_of(START) + 1, after(2 * HOUR_MILLISECONDS)), (2, 0));
}

#[test]
fn a_block_clears_a_bounded_number_and_the_next_goes_on() {
    let many = u64::from(ENDINGS_PER_BLOCK_MAX);
    let mut store = noted((0..many + 5).map(|number| (number, after(number))));
    let now = after(2 * HOUR_MILLISECONDS);
    // One of the budget goes to the hour itself; six orders, six items and the hour are left.
    assert_eq!(cleared(&mut store, hour_of(START), now), (0, 13));
    assert_eq!(cleared(&mut store, hour_of(START), now), (2, 0));
}

#[test]
fn a_long_outage_is_walked_through_in_bounded_steps() {
    let mut store = Store::default();
    let far = after(u64::from(ENDINGS_PER_BLOCK_MAX + 7) * HOUR_MILLISECONDS);
    let (first, _) = cleared(&mut store, hour_of(START), far);
    assert_eq!(first, u64::from(ENDINGS_PER_BLOCK_MAX));
    assert_eq!(cleared(&mut store, hour_of(START) + first, far).0, first + 7);
}

#[test]
fn a_state_that_cannot_be_read_gives_no_verdict() {
    let store = noted([(1, after(10))].into_iter());
    store.is_broken.set(true);
    assert_eq!(
        clear(&mut Overlay::new(&store), hour_of(START), after(HOUR_MILLISECONDS), ProtocolConfig::for_version(1)),
        Err(Unreadable)
    );
}

#[test]
fn a_step_that_is_undone_leaves_no_trace_even_of_a_new_key() {
    let store = Store::default();
    let mut overlay = Overlay::new(&store);
    let key = EndingKey::Order(payer(), order(1));
    overlay.begin();
    note(&mut overlay, after(1), key).unwrap();
    let written = |touched: Vec<Touched<'_>>| touched.iter().filter(|touched| touched.after.is_some()).count();
    assert_eq!(written(overlay.touched()), 2);
    overlay.undo();
    overlay.begin();
    note(&mut overlay, after(1), key).unwrap();
    assert_eq!(overlay.ending(hour_of(START)).unwrap().unwrap().noted, 1);
    overlay.undo();
    assert!(overlay.into_changes().is_empty());
}
