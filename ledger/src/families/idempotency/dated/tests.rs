use crate::testing::{START, Script, World, account, actor, check_recorded};
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency::Instruction;
use syndic_types::families::payment_order::Key;
use syndic_types::families::payout::{self, Header, Mode};
use syndic_types::hash::Digest;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

/// `on -2 A key` claims a key dated two days before the start, which is a midnight. `once A key` has no date.
const SCRIPT: Script = Script {
    protocol: 7,
    verbs: |words| match *words {
        ["once", by, key] => Some(Instruction::new(actor(by), None, key.parse().unwrap()).into()),
        ["on", days, by, key] => {
            Some(Instruction::new(actor(by), Some(date(days.parse().unwrap())), key.parse().unwrap()).into())
        }
        ["file"] => {
            let (from, until) = (Timestamp::new(START), Timestamp::new(START + 60_000));
            let (payer, run, totals) = (account("A"), "run".parse().unwrap(), Default::default());
            let header = Header {
                payer,
                run,
                root: Digest::ZERO,
                salt: [0; 16],
                count: 1,
                totals,
                from,
                until,
                mode: Mode::LineByLine,
            };
            Some(payout::Instruction::Open(header).into())
        }
        _ => None,
    },
};

fn date(days: i16) -> KeyDate {
    KeyDate::new(KeyDate::of(Timestamp::new(START)).get().saturating_add_signed(days))
}

/// The dates that have a digest.
fn committed(world: &World) -> Vec<KeyDate> {
    let date = |key: &StateKey| if let StateKey::PaymentOrder(Key::Date(date)) = key { Some(*date) } else { None };
    world.values.keys().filter_map(date).collect()
}

#[test]
fn the_date_is_part_of_the_key() {
    SCRIPT.play(
        "on 0 A k; pay A B 1 CZK | on 0 A k; pay A B 1 CZK => idempotency_key_repeated
         pay A B 1 CZK; on 0 A k => idempotency_key_repeated | on 0 A k; pay A B 2 CZK => idempotency_key_conflict
         on 1 A k; pay A B 1 CZK | once A k; pay A B 1 CZK | on -1 A k; pay A B 1 CZK | on 0 B k
         on 0 A twice; on 0 A twice => idempotency_key_malformed | show CZK of A => 96",
    );
}

#[test]
fn a_key_lasts_from_the_day_before_its_date_through_seven_days_after_it() {
    let mut world = SCRIPT.play(
        "on 2 A k => idempotency_key_too_new | on 1 A k | on -7 A k | on -8 A k => idempotency_key_too_old
         on 0 A k; pay A B 1 CZK",
    );
    assert_eq!(committed(&world), [-7, 0, 1].map(date));
    // A step's block is a second after the last time.
    world.now = date(7).end_after(0).get() - 1_001;
    world.play("on 0 A k; pay A B 1 CZK => idempotency_key_repeated");
    assert_eq!(committed(&world), [0, 1].map(date));
    world.play("on 0 A k; pay A B 1 CZK => idempotency_key_too_old | on 0 A new => idempotency_key_too_old");
    assert_eq!(committed(&world), [date(1)]);
    assert_eq!(committed(world.play("wait 900d | on 0 A k => idempotency_key_too_old | show CZK of A => 99")), []);
}

#[test]
fn no_other_refusal_hides_that_a_key_is_outside_the_window() {
    SCRIPT.play(
        "pay A B 1000 CZK; on -8 A k => idempotency_key_too_old | by C pay A B 1 CZK; on -8 A k => idempotency_key_too_old
         by C on -8 A k; pay A B 1 CZK => idempotency_key_too_old
         once A used | on -8 A k; once A used => idempotency_key_too_old | once A used; on -8 A k => idempotency_key_too_old",
    );
}

#[test]
fn a_new_window_applies_at_once_and_never_revives_a_forgotten_day() {
    let mut world = SCRIPT.play(
        "on -5 A k | on -2 A k | propose YZ window:2; vote BK 1 yes | on -5 A k => idempotency_key_too_old
         propose YZ window:30; vote BK 2 yes | on -5 A k => idempotency_key_too_old | on -3 A new => idempotency_key_too_old
         wait 28d | on -2 A k => idempotency_key_repeated | on 0 A late",
    );
    assert_eq!(committed(&world), [-2, 0].map(date));
    world.play("wait 29d | on -2 A k => idempotency_key_too_old");
    let effects =
        world.block_of(&["on 20 A k", "propose YZ window:1; vote BK 3 yes", "propose YZ window:90; vote BK 4 yes"]);
    assert!(effects.changes.keys().any(|key| !key.is_in_tree()));
    assert_eq!(committed(world.play("on 20 A k => idempotency_key_too_old")), []);
    world.play("propose YZ window:0 => parameter_refused | propose YZ window:91 => parameter_refused | propose YZ window:90 => no_change");
}

#[test]
fn requests_and_files_refuse_dated_keys_and_so_does_protocol_6() {
    SCRIPT
        .play("file; on 0 A k => dated_key_not_allowed")
        .ask("A", "A", "pay A B 1 CZK; on 0 A k", "dated_key_not_allowed")
        .ask("A", "A", "pay A B 1 CZK; once A k", "applied");
    Script { protocol: 6, ..SCRIPT }
        .play("on 0 A k => protocol_not_active | propose YZ window:3 => protocol_not_active");
}

#[test]
fn the_audit_of_the_history_covers_dated_keys() {
    let forge = |value: &mut StateValue| {
        if let StateValue::Idempotency(state) = value {
            state.transaction.0 = Digest::ZERO;
        }
    };
    assert_eq!((SCRIPT.audit_history("on 0 A k", |_| {}).len(), SCRIPT.audit_history("on 0 A k", forge).len()), (0, 1));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../../docs/reference/ledger/effect-digests.md");
    let program = "on -5 A k; pay A B 1 CZK | on -5 A k | on 0 A k | propose YZ window:2; vote BK 1 yes | on -5 A k";
    check_recorded(SCRIPT, page, &[("dated key", program)]);
}
