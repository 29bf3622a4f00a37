use super::*;
use crate::state::StateRead;
use crate::testing::{Script, account, after, amount, asset, check_recorded, invariant_holds};
use syndic_types::codec::List;
use syndic_types::families::payout;
use syndic_types::hash::Digest;

/// All are about GEM: `claw A B 5`, `renounce list` (or `pause`, `claw`), `expire A`, and A's `payout all` or
/// `payout each`.
const SCRIPT: Script = Script { protocol: 3, verbs };

fn verbs(words: &[&str]) -> Option<Any> {
    let asset = asset("GEM");
    let instruction = match *words {
        ["claw", from, to, units] => {
            let reason = "court order".parse().unwrap();
            Instruction::ClawBack { asset, from: account(from), to: account(to), amount: amount(units), reason }
        }
        ["renounce", "list"] => Instruction::Renounce { asset, power: Power::AllowList },
        ["renounce", "pause"] => Instruction::Renounce { asset, power: Power::Pause },
        ["renounce", "claw"] => Instruction::Renounce { asset, power: Power::ClawBack },
        ["expire", name] => Instruction::Expire { asset, account: account(name) },
        ["payout", mode] => {
            let header = payout::Header {
                payer: account("A"),
                run: mode.parse().unwrap(),
                root: Digest::ZERO,
                salt: Default::default(),
                count: 1,
                totals: List::try_from(vec![(asset, amount("1"))]).unwrap(),
                from: after("0"),
                until: after("50000"),
                mode: if mode == "all" { payout::Mode::AllOrNothing } else { payout::Mode::LineByLine },
            };
            return Some(payout::Instruction::Open(header).into());
        }
        _ => return None,
    };
    Some(instruction.into())
}

#[test]
fn a_policy_is_declared_only_with_its_asset_and_must_fit_its_kind() {
    SCRIPT.play(
        "declare PTS claw => policy_malformed | create GEM BK 0; declare PTS claw => policy_malformed
         create GEM BK 0; mint 1 GEM A; declare GEM claw => policy_malformed
         create GEM BK 0; declare GEM; declare GEM claw => policy_malformed
         create GEM BK 0 voucher; declare GEM list => policy_malformed
         currency GEM BK; declare GEM expiring => policy_malformed
         currency GEM BK; declare GEM security => policy_malformed
         create GEM BK 0; declare GEM security expiring => policy_malformed
         create GEM BK 0; declare GEM redeemable => policy_malformed
         by BK create GEM BK 0; declare GEM security | declare GEM claw => policy_malformed | mint 5 GEM A
         claw A B 1 => policy_no_power | pause GEM => policy_no_power | allow GEM A => policy_no_power
         pause CZK => policy_no_power",
    );
    Script { protocol: 2, ..SCRIPT }.play("create GEM BK 0; declare GEM => protocol_not_active");
}

#[test]
fn only_the_issuer_uses_a_power_and_a_renounced_one_is_gone_for_good() {
    let mut world = SCRIPT.play("create GEM BK 0; declare GEM list pause claw; allow GEM A; allow GEM B; mint 9 GEM A");
    for step in ["claw A B 1", "pause GEM", "disallow GEM B", "renounce claw", "renounce list", "renounce pause"] {
        world.play(&format!("by YZ,A,B {step} => unauthorised | by BK {step}"));
    }
    world.play(
        "claw A B 1 => policy_no_power | pause GEM => policy_no_power | disallow GEM A => policy_no_power
         renounce claw => policy_no_power | declare GEM claw => policy_malformed | pay A C 1 GEM",
    );
}

#[test]
fn the_allow_list_binds_every_way_of_receiving() {
    let start = "create GEM BK 0; declare GEM list; allow GEM A; allow GEM C; mint 20 GEM A";
    for (prepare, receive) in [
        ("", "mint 5 GEM B"),
        ("", "pay A B 5 GEM"),
        ("", "split A 10 GEM C:5 B:rest"),
        ("offer A 5GEM for 1CZK until 1000000", "take B"),
        ("offer B 1CZK for 5GEM until 1000000", "take A"),
        ("hold A B 5GEM", "charge A B 5"),
        ("give A 5 GEM for 1 until 1000000", "claim B"),
    ] {
        SCRIPT.play(start).play(&format!(
            "allow GEM B | {prepare} | disallow GEM B | {receive} => holder_not_allowed | show GEM of B => 0
             allow GEM B | {receive} | show GEM of B => 5"
        ));
    }
}

#[test]
fn a_pause_stops_transfers_but_no_release_burn_or_claw_back() {
    SCRIPT.play(
        "create GEM BK 0; declare GEM list pause claw; allow GEM A; allow GEM B; mint 20 GEM A
         hold A B 5GEM; offer A 5GEM for 1CZK until 100000; give A 5 GEM for 1 until 100000 | pause GEM
         pay A B 1 GEM => asset_paused | mint 1 GEM A => asset_paused | charge A B 5 => asset_paused
         take B => asset_paused | claim B => asset_paused | hold A C 1GEM => asset_paused | disallow GEM A
         unhold A B | return offer | return | show GEM of A => 20 | burn 1 GEM A | claw A B 1
         resume GEM | pay A B 1 GEM | show GEM of A B => 17 2",
    );
}

#[test]
fn a_claw_back_passes_any_freeze_and_reaches_available_units_only() {
    for grade in ["new", "all"] {
        SCRIPT.play(&format!(
            "create GEM BK 0; declare GEM list claw; allow GEM A; allow GEM B; mint 9 GEM A | hold A B 4GEM
             freeze A {grade}; freeze A GEM {grade}; freeze B {grade} | claw A B 6 => short
             claw A C 5 => holder_not_allowed | claw A A 5 => self_transfer | claw A B 0 => amount_zero
             by BK claw A B 5 | show GEM of A B => 0+4 5"
        ));
    }
}

#[test]
fn a_restricted_asset_is_refused_in_auctions_and_all_or_nothing_payouts() {
    for (rules, prepare) in [("list", "allow GEM A"), ("pause", ""), ("security", ""), ("kyc", "identify A 2 id 1d")] {
        SCRIPT.play(&format!(
            "create GEM BK 0; declare GEM {rules} | {prepare} | mint 9 GEM A
             auction A 1GEM for 5CZK until 60000 => asset_restricted
             auction A 5CZK for 1GEM until 60000 => asset_restricted | payout all => asset_restricted | payout each"
        ));
    }
    SCRIPT.play("create GEM BK 0; declare GEM claw; mint 9 GEM A | auction A 1GEM for 5CZK until 60000 | payout all");
}

/// A has 10 GEM that expire after two days, and 10 that expire after three.
const POINTS: &str =
    "create GEM BK 0; declare GEM expiring; mint 5 GEM A | at +1d-1 mint 5 GEM A | at +1d mint 10 GEM A";

#[test]
fn the_oldest_points_are_spent_first_and_expired_ones_not_at_all() {
    SCRIPT.play(POINTS).play(
        "burn 3 GEM A | show due => 172800000 | at +2d-1 expire A => no_expired_points | at +2d pay A B 11 GEM => short
         hold A B 1GEM => points_expired | pay A B 1 GEM | freeze A all | by C expire A | show GEM of A B => 9 1
         show GEM => 10 | expire A => no_expired_points | show due => 259200000
         at +3d expire A; expire B | show GEM => 0 | show due => none",
    );
}

#[test]
fn points_keep_their_expiry_however_they_move() {
    for steps in [
        "pay A B 12 GEM",
        "split A 13 GEM B:12 C:rest",
        "pay A C 12 GEM; pay C B 12 GEM; mint 1 GEM C",
        "hold A B 12GEM | charge A B 12",
        "offer A 12GEM for 1CZK until 100000000 | take B",
        "give A 12 GEM for 1 until 100000000 | claim B",
        "auction A 12GEM for 1CZK until 100000000 | bid B 1 | at +100000000 settle",
    ] {
        SCRIPT.play(POINTS).play(steps).play(
            "at +2d expire B | show GEM of B => 2 | expire A => no_expired_points | at +3d expire B | \
             show GEM of B => 0",
        );
    }
}

#[test]
fn reserved_points_expire_once_they_are_released() {
    SCRIPT.play(POINTS).play(
        "hold A B 4GEM | at +2d expire A | show GEM of A => 10+4 | expire A => no_expired_points
         offer A 4GEM for 1CZK until 300000000 => points_expired | unhold A B
         pay A B 11 GEM => short | expire A | show GEM of A => 10",
    );
}

#[test]
fn the_audit_notices_lost_expiry_dates_and_a_holder_missing_from_the_register() {
    let tamper = |value: &mut StateValue| match value {
        StateValue::Policy(state) if matches!(**state, State::Holder(_)) => **state = State::Holder(Holder::default()),
        _ => {}
    };
    assert!(SCRIPT.play(POINTS).audit_after(tamper).contains("expiry dates of GEM"));
    let security = SCRIPT.play("create GEM BK 0; declare GEM security; mint 1 GEM A");
    assert!(security.audit_after(tamper).contains("register of GEM"));
}

#[test]
fn the_invariant_notices_a_power_that_is_gained() {
    let key = StateKey::Policy(Key::Policy(asset("GEM")));
    let entry = |rules| SCRIPT.play(&format!("create GEM BK 0; declare GEM {rules}")).get(&key).unwrap();
    let holds = |before: &Option<StateValue>, changed: &Option<StateValue>| {
        invariant_holds(checks::powers_are_never_gained, after("0"), key, (before.as_ref(), changed.as_ref()))
    };
    for (with, without) in ["list", "pause", "claw"].map(|power| (entry(power), entry(""))) {
        assert_eq!([holds(&with, &without), holds(&without, &with), holds(&None, &with)], [true, false, false]);
    }
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[
            (
                "asset policy",
                "create GEM BK 0; declare GEM list pause claw; allow GEM A; allow GEM B | mint 9 GEM A | \
                 pause GEM; claw A B 4 | renounce pause",
            ),
            (
                "expiring points",
                "create GEM BK 0; declare GEM expiring; mint 9 GEM A | at +1d mint 5 GEM A; pay A B 11 GEM | \
                 at +2d expire B",
            ),
        ],
    );
}
