//! The rules and instructions of protocol 4, by subject. Where a rule corrects a fault, a test also shows what protocol 3 does.

mod agreements;
mod authority;
mod distributions;
mod exchanges;
mod key_types;
mod payments;
mod policies;

use crate::testing::{COMBINED as V4, Script, check_recorded};

/// The same language under protocol 3. The step `protocol 4` upgrades.
const V3: Script = Script { protocol: 3, ..V4 };

#[test]
fn no_new_instruction_runs_under_protocol_3() {
    let mut world = V3.play("sign A of A when secret:1 pays A>B:5CZK");
    for step in [
        "return B A 5CZK part 1",
        "defer A B 5",
        "confirm A",
        "repay B",
        "closeout YZ BK",
        "limit 5 5",
        "delay 5000",
        "end CZK A",
        "abandon CZK A",
        "trust CZK YZ",
        "suspend A",
        "redeem SHR A C CZK",
        "quote B 1PTS 1CZK limit 5 firm",
        "lapse B PTS CZK",
        "propose YZ succeed:BK:YZ",
        "propose YZ assign:800:YZ",
    ] {
        world.play(&format!("{step} => protocol_not_active"));
    }
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let programs = [
        ("suspension of consents", "schedule A B 5CZK 20000 dates 2 | suspend A | at +20000 confirm A | keys A A2"),
        (
            "unpaid coupon",
            "create SHR BK 0; declare SHR security; mint 3 SHR A | announce 5CZK 0; delay 2000; limit 15 15 | \
             freeze A all | distribute | unfreeze A | redeem SHR A C CZK",
        ),
        (
            "waiting principal",
            "create SHR BK 0; declare SHR security redeemable; mint 3 SHR A | at +1d freeze A SHR all | \
             announce 0CZK 0 principal 10 | distribute | unfreeze A SHR | redeem SHR A C CZK",
        ),
        (
            "firm quote",
            "mint 2 PTS A | quote B 1PTS 5CZK limit 20 firm | send A C 2PTS 10CZK B:CZK | at +50000 lapse B PTS CZK",
        ),
        (
            "successor",
            "propose YZ bare:NEW; vote BK 1 yes | propose YZ remove:NEW succeed:NEW:YZ assign:800:BK; vote BK 2 yes",
        ),
        (
            "claw-back of reserved units",
            "create GEM BK 0; declare GEM claw; mint 9 GEM A | give A 5 GEM for 1 until 50000 | \
             end GEM A; claw A B 9GEM | abandon GEM B; abandon CZK B; close B",
        ),
    ];
    check_recorded(V4, include_str!("../../../docs/reference/ledger/effect-digests.md"), &programs);
}
