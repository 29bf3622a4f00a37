//! Tests of shops' grants and of disputed recoveries.

use crate::families::restricted_key;
use crate::testing::{Script, account, after, check_recorded};
use syndic_types::families::key_recovery::{self, Action};
use syndic_types::families::rights::{Instruction, State};
use syndic_types::state::StateValue;

/// `shop A TEA` grants for a minute; `unshop A`; `assent A yes`; `recovery A object`, `withdraw` or `complete`.
pub(super) const SCRIPT: Script = Script {
    protocol: 5,
    verbs: |words| {
        Some(match *words {
            ["shop", name, prefix] => {
                let (account, asset_prefix) = (account(name), prefix.parse().unwrap());
                Instruction::Grant { account, asset_prefix, name: name.parse().unwrap(), until: after("60000") }.into()
            }
            ["unshop", name] => Instruction::Revoke { account: account(name) }.into(),
            ["assent", name, word] => Instruction::Consent { account: account(name), is_given: word == "yes" }.into(),
            ["recovery", name, step] => {
                let action = match step {
                    "object" => Action::Object,
                    "withdraw" => Action::Withdraw,
                    _ => Action::Complete,
                };
                key_recovery::Instruction { account: account(name), action }.into()
            }
            ["clearing" | "join", ..] => return crate::testing::families::settlement::verbs(words),
            _ => return (restricted_key::tests::SCRIPT.verbs)(words),
        })
    },
};
const SHOP: &str = "by YZ shop A TEA | by A create TEA1 YZ 0";
const DISPUTED: &str = "by A assent A yes | by YZ recover A new; freeze A all | at +1d by A recovery A object";

#[test]
fn the_right_to_issue_follows_the_keys_and_threshold_of_the_account() {
    SCRIPT
        .play(SHOP)
        .play(
            "by A create TEA2 YZ 0 voucher; terms TEA2 5 from A at B until 60000; mint 2 TEA2 A
         multisig A x,y,z | by A mint 1 TEA1 B => unauthorised | by x mint 1 TEA1 B => unauthorised
         freeze A new | by x,y mint 1 TEA1 B => account_frozen | unfreeze A",
        )
        .ask("A", "x,y", "mint 3 TEA1 B", "applied")
        .play("show TEA1 of B => 3 | at +59999 by x,y mint 1 TEA1 B | at +60000 by x,y mint 1 TEA1 B => unauthorised");
}

#[test]
fn a_grant_covers_one_prefix_of_one_bank_and_no_money() {
    SCRIPT.play(SHOP).play(
        "by A create TE1 YZ 0 => unauthorised | by A create TEA2 BK 0 => unauthorised | by A currency TEA3 YZ => unauthorised
         by A mint 1 TEA1 A; freeze B all => unauthorised | by A shop A T => unauthorised | shop B tea => asset_prefix_malformed
         shop B TEA1 => asset_prefix_taken | shop B T | by B mint 1 TEA1 A => unauthorised | shop A TEA | unshop B
         shop B TEA => asset_prefix_taken | shop A CZ | by A mint 1 CZK A => unauthorised | by A mint 1 TEA1 A => unauthorised
         shop B TEA | by B mint 1 TEA1 A | unshop B | by B mint 1 TEA1 A => unauthorised | unshop B => no_shop_grant",
    );
    Script { protocol: 4, ..SCRIPT }.play("shop A TEA => protocol_not_active | assent A yes => protocol_not_active");
}

#[test]
fn a_recovery_with_consent_prevails_thirty_days_after_the_objection() {
    SCRIPT.play(DISPUTED).play(
        "by A recovery A object => key_recovery_disputed | by A keys A thief => account_frozen
         by A assent A no => account_frozen | recover A other => key_recovery_pending
         at +31d-1 by new recovery A complete => key_recovery_too_early | at +31d by new recovery A complete
         unfreeze A | by A pay A B 1 CZK => unauthorised | by new pay A B 1 CZK",
    );
    SCRIPT.play(DISPUTED).play(
        "unfreeze A | at +31d by new recovery A complete => not_frozen | by A recovery A object
         freeze A all | by new recovery A complete => no_key_recovery",
    );
}

#[test]
fn only_a_consent_that_is_in_force_at_the_start_counts() {
    let thief = "by A assent A yes | at +1d by A assent A no; keys A thief | by thief keys A A";
    for (before, outcome) in [
        (
            "by YZ assent A yes => unauthorised | assent A no => no_recovery_consent | recover A new".to_owned(),
            "no_key_recovery",
        ),
        ("recover A new | by A assent A yes".to_owned(), "no_key_recovery"),
        (format!("{thief} | at +91d-1 recover A new"), "key_recovery_too_early"),
        (format!("{thief} | at +91d recover A new"), "no_key_recovery"),
    ] {
        SCRIPT
            .play(&before)
            .play(&format!("freeze A new | by A recovery A object | by new recovery A complete => {outcome}"));
    }
}

#[test]
fn the_history_audit_notices_a_forged_grant_or_consent() {
    let program = "shop A OLD | shop A TEA | shop B X | unshop B | assent A yes | assent A no";
    assert_eq!(SCRIPT.audit_history(program, |_| {}), Vec::<String>::new());
    let forge = |value: &mut StateValue| {
        let StateValue::Rights(state) = value else { return };
        match &mut **state {
            State::Shop(shop) => shop.until = after("9d"),
            State::Prefix(shop) => *shop = account("A1"),
            other => *other = State::Consent(None),
        }
    };
    assert_eq!(SCRIPT.audit_history(program, forge).len(), 3);
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(SCRIPT, page, &[("shop issues", SHOP), ("disputed recovery", DISPUTED)]);
}
