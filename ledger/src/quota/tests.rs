//! With `room:640`, an institution's customers share 320 entries, then get 10 each, up to 600 in all.

use crate::state::{StateRead, Unreadable};
use crate::testing::{World, check_in, history_of, key};
use syndic_types::block::Block;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

const DAY: u64 = 86_400_000;

/// A transaction that adds so many entries.
fn records(by: &str, numbers: std::ops::Range<u32>) -> String {
    numbers.map(|number| format!("record {by} {number}")).collect::<Vec<_>>().join(" ; ")
}

/// Steps after which YZ has used 320 entries; and what they print.
fn half_used() -> (String, String) {
    let filling: Vec<_> = (0..5).map(|round| records("YZ", round * 64..(round + 1) * 64)).collect();
    (format!("propose YZ room:640 ; vote BK 1 yes | {}", filling.join(" | ")), ["applied"; 6].join(" | "))
}

fn check(program: &str, expected: &str) {
    let (before, printed) = half_used();
    check_in(3, &format!("{before} | {program}"), &format!("{printed} | {expected}"));
}

#[test]
fn a_customer_at_its_limit_stops_neither_other_customers_nor_any_institution() {
    check(
        &format!(
            "{} | record A more | pay A B 1 CZK order run 1 | record B doc | open D | record BK doc",
            records("A", 0..10)
        ),
        "applied | refused 0 state_full | refused 0 state_full | applied | applied | applied",
    );
    check(&format!("{} | {}", records("A", 0..11), records("A", 0..10)), "refused 10 state_full | applied");
}

#[test]
fn a_customer_may_use_more_than_its_limit_while_the_quota_is_less_than_half_used() {
    check_in(3, &format!("propose YZ room:640 ; vote BK 1 yes | {}", records("A", 0..64)), "applied | applied");
}

#[test]
fn one_customer_cannot_keep_the_others_at_their_small_limit() {
    let burst: Vec<_> = (0..6).map(|round| records("A", round * 50..(round + 1) * 50)).collect();
    // A tenth of a day frees 64 entries, which A must leave to the others.
    let later = format!("at +{} {} | {}", DAY / 10, records("A", 300..330), records("B", 0..64));
    check_in(
        3,
        &format!("propose YZ room:640 ; vote BK 1 yes | {} | {later}", burst.join(" | ")),
        &format!("{} | refused 29 state_full | applied", ["applied"; 7].join(" | ")),
    );
}

#[test]
fn an_institution_can_propose_at_once_after_its_quota_was_lowered() {
    let filling: Vec<_> = (0..12).map(|round| records("YZ", round * 64..(round + 1) * 64)).collect();
    check_in(
        3,
        &format!(
            "propose BK room:1000 ; vote YZ 1 yes | {} | propose BK room:400 ; vote YZ 2 yes | record YZ doc | \
             propose YZ room:6400 ; vote BK 3 yes | record YZ doc",
            filling.join(" | ")
        ),
        &format!("{} | refused 0 state_full | applied | applied", ["applied"; 14].join(" | ")),
    );
}

#[test]
fn customers_leave_the_last_part_to_their_institution_and_that_leaves_a_reserve_for_governance() {
    let filling: Vec<_> = (0..5).map(|round| records("YZ", 1000 + round * 57..1000 + (round + 1) * 57)).collect();
    check(
        &format!(
            "{} | record A doc | {} | {} | record BK doc | propose YZ room:6400 ; vote BK 2 yes | record A doc",
            filling.join(" | "),
            records("YZ", 2000..2020),
            records("YZ", 3000..3020)
        ),
        &format!(
            "{} | refused 0 state_full | applied | refused 19 state_full | applied | applied | applied",
            ["applied"; 5].join(" | ")
        ),
    );
}

#[test]
fn a_full_quota_blocks_no_plain_payment_and_no_release() {
    let full = "open D ; open F | pay A B 50 CZK refundable 60000 | propose YZ room:1 ; vote BK 1 yes";
    check_in(
        3,
        &format!(
            "{full} | record A doc | pay A D 1 CZK | pay A F 1 CZK ; pay A C 1 CZK | refund 7 number 1 | show D CZK | show F CZK"
        ),
        "applied | applied | applied | refused 0 state_full | applied | applied | applied | 1 | 1",
    );
}

#[test]
fn the_quota_drains_evenly_in_a_day_and_an_accounts_count_is_then_deleted() {
    let (before, _) = half_used();
    let used = format!("{before} | {}", records("A", 0..10));
    let has_count = |program: &str| history_of(program).1.keys().any(|key| matches!(key, StateKey::QuotaUse(_)));
    assert!(has_count(&format!("{used} | at +{} require A active", DAY - 1)));
    assert!(!has_count(&format!("{used} | at +{} require A active", DAY + DAY / 12)));
    // A tenth of a day frees 64 entries, of which some went to the proposal and to the first ten records.
    check(
        &format!("{} | at +{} {} | {}", records("A", 0..10), DAY / 10, records("A", 10..50), records("A", 50..70)),
        "applied | applied | refused 19 state_full",
    );
}

#[test]
fn a_long_value_counts_as_several_entries() {
    use syndic_types::account::{KeySet, WeightedKey};
    let (_, state) = history_of("open D");
    let (key_of_account, short) = state.into_iter().find(|(key, _)| matches!(key, StateKey::Account(_))).unwrap();
    let StateValue::Account(mut account) = short.clone() else { panic!("{short:?}") };
    let keys: Vec<_> = (0..16).map(|number| WeightedKey { key: key(&number.to_string()), weight: 1 }).collect();
    account.keys = KeySet { keys: keys.try_into().unwrap(), ..account.keys };
    let long = StateValue::Account(account);
    let added = |before, after| super::added([super::Touched { key: &key_of_account, before, after }].into_iter()).1;
    assert_eq!([added(None, Some(&short)), added(None, Some(&long)), added(Some(&short), Some(&long))], [1, 3, 2]);
    assert_eq!([added(Some(&long), Some(&short)), added(Some(&long), None)], [0, 0]);
}

/// A state that claims to have so many entries.
struct Large(World, u64);

impl StateRead for Large {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.0.get(key)
    }

    fn entries(&self) -> u64 {
        self.1
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        self.0.is_executed(id, valid_until)
    }
}

#[test]
fn only_protocol_3_makes_the_tree_deep_and_only_once_the_state_has_outgrown_it() {
    let genesis = crate::testing::genesis();
    let first = Block::genesis(genesis.chain(), genesis.created);
    let (height, timestamp) = (first.height.next().unwrap(), first.timestamp.saturating_add(1));
    let block = Block { height, timestamp, parent: first.digest(), ..first };
    for (protocol, entries, is_deep) in [(2, 1 << 30, false), (3, 1 << 22, false), (3, (1 << 22) + 1, true)] {
        let effects = crate::execute(&Large(World::new(), entries), &block, protocol, &[]).unwrap();
        assert_eq!(effects.changes.contains_key(&StateKey::DeepTree), is_deep, "{protocol} {entries}");
    }
}
