//! New keys, suspended consents, successors, the default procedure, and names.

use super::{V3, V4};

#[test]
fn restricted_keys_and_open_payouts_stay_void_when_the_earlier_keys_return() {
    let (start, pay) = ("permit A till transfer 50CZK | payout A B 5CZK each", "chunk A B 5CZK pay; line A B 5CZK");
    for change in ["keys A A2", "recover A A2 | wait 4d | by A2 recovered A"] {
        let back = format!("{start} | {change} | by A2 keys A A");
        V3.play(&back).play(&format!("by till pay A B 1 CZK | {pay}"));
        V4.play(&back).play(&format!(
            "by till pay A B 1 CZK => unauthorised | {pay} => payout_keys_changed | permit A till transfer 50CZK
             by till pay A B 1 CZK"
        ));
    }
    V3.play(start).play(&format!(
        "protocol 4 | by till pay A B 1 CZK | {pay} | keys A A2 | by A2 keys A A | by till pay A B 1 CZK => unauthorised"
    ));
}

#[test]
fn suspended_consents_are_confirmed_one_by_one_and_reservations_stay() {
    for script in [V3, V4] {
        script.play(
            "mint 9 PTS C | mandate A B 10CZK grant | mandate A C 10CZK grant | quote A 1PTS 10CZK | hold A B 5CZK
             protocol 4 | by YZ,B suspend A => unauthorised | by A suspend A
             mandate A B 10CZK collect 1 => consent_suspended | send C C 1PTS 10CZK A:CZK => consent_suspended
             charge A B 5 | by B mandate A B 10CZK resume => unauthorised | by A mandate A B 10CZK resume
             mandate A B 10CZK collect 1 | mandate A C 10CZK collect 1 => consent_suspended | quote A 1PTS 10CZK
             send C C 1PTS 10CZK A:CZK | suspend A | mandate A B 10CZK collect 2 => consent_suspended
             show CZK of A => 75",
        );
    }
}

#[test]
fn a_consent_given_after_a_suspension_works() {
    V4.play(
        "suspend A | mandate A B 10CZK grant | mandate A B 10CZK collect 1 | schedule A C 5CZK 20000 | wait 20000
         nodes | show CZK of A B C => 85 110 105",
    );
}

#[test]
fn a_suspended_standing_order_skips_its_dates() {
    V4.play(
        "confirm A => no_standing_order | schedule A B 10CZK 1d dates 3 | suspend A | wait 1d | nodes
         show CZK of B => 100 | by B confirm A => unauthorised | by A confirm A | nodes | show CZK of B => 100
         wait 2d | nodes | show CZK of B => 110",
    );
}

/// NEW has the account N, which it has frozen, and the currency EUR, which it has paused.
const MEMBER: &str = "propose YZ bare:NEW; vote BK 1 yes | also NEW,N | open N
     currency EUR NEW; declare EUR pause; mint 50 EUR N | pause EUR; freeze N all";

#[test]
fn a_successor_administers_the_accounts_and_assets_of_a_removed_institution() {
    V3.play(MEMBER).play(
        "propose YZ remove:NEW; vote BK 2 yes | unfreeze N => institution_inactive | protocol 4
         resume EUR => institution_inactive | propose YZ succeed:NEW:BK; vote BK 3 yes
         by NEW,YZ unfreeze N => unauthorised | by NEW,YZ resume EUR => unauthorised | by BK unfreeze N; resume EUR
         by N pay N A 50 EUR | by BK mint 1 EUR A | by BK alias N CZ65 | by BK identify N 2 passport 9d
         by BK recover N N2 | by BK,N close N",
    );
}

#[test]
fn a_successor_does_not_vote_open_create_or_attest_for_the_removed_institution() {
    let mut world = V4.play(MEMBER);
    world.play("propose YZ remove:NEW succeed:NEW:BK; vote BK 2 yes | propose YZ stake:YZ:2");
    for step in
        ["vote NEW 3 yes", "propose NEW stake:BK:2", "stand NEW", "open N1", "create GEM NEW 0", "attest NEW rate 1"]
    {
        world.play(&format!("{step} => institution_inactive"));
    }
}

#[test]
fn only_a_removed_institution_has_a_successor_and_it_can_be_named_again() {
    V4.play(MEMBER).play(
        "propose YZ succeed:NEW:BK => institution_not_removed | propose YZ remove:NEW bare:OLD; vote BK 2 yes
         propose YZ succeed:NEW:NEW => institution_inactive | propose YZ succeed:NEW:ZZ => no_institution
         propose YZ succeed:NEW:BK; vote BK 3 yes | propose YZ succeed:NEW:OLD; vote BK 4 yes
         by BK unfreeze N => unauthorised | by OLD unfreeze N | propose YZ remove:OLD; vote BK 5 yes
         by OLD resume EUR => institution_inactive | propose YZ succeed:OLD:YZ; vote BK 6 yes | by YZ resume EUR",
    );
}

/// YZ settles through A, which has 100; BK through E, which has nothing; and NEW through N, which has 30.
const CLEARING: &str = "propose YZ bare:NEW; vote BK 1 yes | also NEW,N | open E; open N; mint 30 CZK N
     clearing 100000 | join A; join E; join N";
const REMOVE: &str = "propose YZ remove:NEW; vote BK 2 yes";

#[test]
fn the_debtor_of_a_removed_member_pays_its_net_debt_and_can_leave() {
    V3.play(CLEARING)
        .play("owe YZ NEW:50; owe NEW YZ:10 | protocol 4 | closeout YZ NEW => institution_not_removed")
        .play(REMOVE)
        .play(
            "leave YZ => clearing_obligations_open | by YZ,N,E closeout YZ NEW => unauthorised | by A closeout YZ NEW
         show CZK of A N => 60 70 | closeout YZ NEW => no_clearing_member | leave YZ",
        );
    V4.play(CLEARING).play("owe YZ NEW:150").play(REMOVE).play("closeout YZ NEW => short");
}

#[test]
fn the_creditors_of_a_removed_member_share_its_funds_in_any_order() {
    for by in ["YZ", "BK"] {
        V4.play(CLEARING).play("owe NEW YZ:40 BK:20").play(REMOVE).play(&format!(
            "closeout {by} NEW | show CZK of A E N => 120 10 0 | closeout YZ NEW => nothing_to_close_out
             pay C N 15 CZK | closeout {by} NEW | show CZK of A E N => 130 15 0 | leave BK => clearing_obligations_open
             waive NEW 6 YZ | waive NEW 5 BK | leave BK"
        ));
    }
    // A creditor that can't be paid keeps its share, and does not keep a debtor from paying.
    V4.play(CLEARING).play("owe NEW BK:90; owe YZ NEW:20 | freeze E all").play(REMOVE).play(
        "closeout YZ NEW | show CZK of A E N => 80 0 50 | unfreeze E | closeout BK NEW | show CZK of E N => 50 0",
    );
    V4.play(CLEARING).play("owe NEW YZ:10").play(REMOVE).play("closeout YZ NEW | show CZK of A N => 110 20");
}

#[test]
fn a_removed_member_with_a_successor_settles_again() {
    V4.play(CLEARING).play("owe YZ NEW:50").play(REMOVE).play(
        "at +100000 cycle 1 | show CZK of N => 30 | propose YZ succeed:NEW:BK; vote BK 3 yes | at +200000 cycle 2
         show CZK of A N => 50 80 | by NEW,YZ leave NEW => unauthorised | by BK leave NEW",
    );
}

#[test]
fn only_the_owner_of_a_bank_code_registers_numbers_under_it() {
    let start = "open E | alias BK 37040044; alias BK COBADEFF; alias BK 800";
    for alias in ["DE89370400440532013000", "COBADEFF370", "19-2000145399/0800"] {
        V3.play(start).play(&format!("alias A {alias}"));
        V3.play(start).play(&format!("protocol 4 | alias A {alias} => foreign_bank_code | alias E {alias}"));
    }
    V4.play(start).play("alias YZ 37040044 => foreign_bank_code | alias A DE89370400450532013000");
}

#[test]
fn governance_assigns_a_bank_code_to_another_institution() {
    V4.play(
        "open E | alias YZ 37040044 | alias E DE89370400440532013000 => foreign_bank_code
         propose YZ assign:37040044:ZZ => no_institution | propose YZ assign:37040044:BK; vote BK 1 yes
         alias E DE89370400440532013000 | alias A DE89370400440532013001 => foreign_bank_code",
    );
}

#[test]
fn an_alias_shadows_no_account_whether_it_is_opened_earlier_or_later() {
    // The number of D is 4.
    V3.play("alias A 4 | open D");
    V4.play("alias A 4 | open D => alias_taken | alias A 2 => alias_taken | alias YZ BK => alias_taken");
    let id = crate::testing::account("B");
    V4.play(&format!("open E | alias E {id} => alias_taken | alias A {id} => alias_taken | alias B {id}"));
}
