use super::*;
use syndic_types::codec::Version;
use syndic_types::hash::Digest;

#[derive(Default)]
struct Store(BTreeMap<StateKey, StateValue>);

impl StateRead for Store {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        Ok(self.0.get(key).cloned())
    }

    fn entries(&self) -> u64 {
        self.0.len() as u64
    }

    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }
}

const START: u64 = 1_795_564_800_000;
const MINUTE: u64 = MINUTE_MILLISECONDS;

fn at(milliseconds: u64) -> Timestamp {
    Timestamp::new(START + milliseconds)
}

fn author() -> InstitutionCode {
    "YZ".parse().unwrap()
}

fn id(number: u8) -> TransactionId {
    TransactionId(Digest::from_bytes([number; 32]))
}

/// A state with one id whose validity ends at each of these times.
fn with_ids(ends: &[u64]) -> Store {
    let empty = Store::default();
    let mut overlay = Overlay::new(&empty);
    overlay.begin();
    let (mut replay, _) = Replay::open(&mut overlay, at(0), at(0), 100).unwrap();
    for (number, end) in (0u8..).zip(ends) {
        replay.consume(author(), &id(number), at(*end));
    }
    replay.close(&mut overlay).unwrap();
    Store(overlay.into_changes().into_iter().filter_map(|(key, value)| Some((key, value?))).collect())
}

/// Which minutes, counted from the start, a block at `now` after one at the start finds expired.
fn expired(store: &Store, now: u64) -> Vec<u64> {
    let mut overlay = Overlay::new(store);
    overlay.begin();
    let (_, minutes) = Replay::open(&mut overlay, at(0), at(now), 100).unwrap();
    let deleted = overlay.into_changes().into_values().filter(Option::is_none).count();
    assert_eq!(deleted, minutes.len());
    minutes.into_iter().map(|minute| minute - START / MINUTE).collect()
}

#[test]
fn a_slot_of_ids_goes_with_the_first_block_after_its_minute() {
    let store = with_ids(&[1, MINUTE - 1, MINUTE, 60 * MINUTE]);
    assert_eq!(store.0.len(), 3);
    assert_eq!(expired(&store, MINUTE - 1), Vec::<u64>::new());
    assert_eq!(expired(&store, MINUTE), [0]);
    assert_eq!(expired(&store, 60 * MINUTE), [0, 1]);
    assert_eq!(expired(&store, 61 * MINUTE), [0, 1, 60]);
    assert_eq!(expired(&store, 1_000_000 * MINUTE), [0, 1, 60]);
}

#[test]
fn the_digest_of_a_slot_chains_its_ids_in_their_order() {
    let one = with_ids(&[1, 2]);
    let Some(StateValue::TransactionIds(slot)) = one.0.values().next() else { panic!() };
    let first = hash::hash_of(Context::TransactionIds, &(Digest::ZERO, id(0).0));
    assert_eq!(slot.digest, hash::hash_of(Context::TransactionIds, &(first, id(1).0)));
    assert_eq!((slot.version, slot.counts.to_vec()), (Version, vec![(author(), 2)]));
}

#[test]
fn an_author_s_ids_count_until_their_minute_is_over() {
    let store = with_ids(&[1, MINUTE, 60 * MINUTE]);
    for (now, count) in [(0, 3), (MINUTE - 1, 3), (MINUTE, 2), (60 * MINUTE, 1), (61 * MINUTE, 0)] {
        assert_eq!(ids_in_use(&store, at(now), author()), Ok(count), "{now}");
    }
    assert_eq!(ids_in_use(&store, at(0), "BK".parse().unwrap()), Ok(0));
}
