//! Agreements and contracts: cancelling, dividing, closing a party, and pauses.

use super::{V3, V4};
use syndic_types::families::agreement::State;
use syndic_types::state::StateValue;

const ESCROW: &str = "sign A of A,B when secret:1 pays A>B:30CZK; sign B";
const CONTRACT: &str =
    "contract upload nothing nothing nothing | contract sign A of A,B cap=A:30:30:reserved; contract sign B";
const PAUSABLE: &str = "currency EUR BK; declare EUR pause; mint 50 EUR A";

#[test]
fn consent_to_cancel_can_be_withdrawn_also_if_it_was_given_under_protocol_3() {
    for (start, family, code) in [(ESCROW, "", "agreement"), (CONTRACT, "contract ", "contract")] {
        V3.play(start).play(&format!(
            "{family}cancel B | {family}retract B => {code}_already_signed | protocol 4
             by A {family}retract B => unauthorised | by B {family}retract B | {family}cancel A
             show CZK of A => 70+30 | {family}cancel B | show CZK of A => 100"
        ));
    }
}

#[test]
fn only_the_sole_payee_of_the_open_clauses_refunds_alone() {
    V4.play(ESCROW).play(
        "repay A => agreement_not_only_payee | by A repay B => unauthorised | by B repay B
         show CZK of A B => 100 100 | reveal 1 => agreement_ended",
    );
    V4.play("sign A of A,B when secret:1 pays A>B:30CZK | repay B => agreement_not_signed");
    for clause in ["pays A>B:30CZK else A>C:5CZK", "pays A>B:30CZK,B>A:5CZK"] {
        V4.play(&format!("sign A of A,B when secret:1 {clause}; sign B | repay B => agreement_not_only_payee"));
    }
    V4.play(
        "sign A of A when secret:1 pays A>C:5CZK when secret:2 pays A>B:30CZK | repay B => agreement_not_only_payee
         reveal 1 | repay B | show CZK of A B C => 95 100 105",
    );
}

#[test]
fn an_escrow_is_extended_by_cancelling_and_signing_in_one_transaction() {
    V4.play("pay A C 70 CZK").play(ESCROW).play(
        "cancel A; cancel B; sign A of A,B when secret:1 pays A>B:30CZK until 9d; sign B | show CZK of A => 0+30
         wait 8d | nodes | reveal 1 | show CZK of A B => 0 130",
    );
}

#[test]
fn an_arbiter_cannot_round_away_a_leg_of_an_exchange() {
    let sale = |units: u32| {
        format!("mint {units} PTS B | sign A of A,B when secret:1 pays A>B:100CZK,B>A:{units}PTS arbiter C; sign B")
    };
    V3.play(&sale(1)).play("divide 1 C 9900 | show CZK of A => 1 | show PTS of A => 0");
    V4.play(&sale(1)).play("divide 1 C 9900 => agreement_division_uneven | divide 1 C 0 | show CZK of A => 100");
    V4.play(&sale(4)).play(
        "divide 1 C 7400 => agreement_division_uneven | divide 1 C 7500 | show CZK of A => 25 | show PTS of A => 3",
    );
    V4.play("sign A of A when secret:1 pays A>B:3CZK arbiter C | divide 1 C 5000 | show CZK of B => 101");
}

#[test]
fn the_last_signature_is_refused_if_a_payee_could_not_be_paid() {
    let draft =
        "create GEM BK 0; declare GEM list; allow GEM A; mint 9 GEM A | sign A of A,C when secret:1 pays A>B:5GEM";
    V3.play(draft).play("sign C");
    V4.play(draft).play(
        "sign C => holder_not_allowed | allow GEM B; freeze B all | sign C => account_frozen | unfreeze B | sign C",
    );
}

#[test]
fn a_party_cannot_be_closed_while_the_agreement_or_contract_is_active() {
    for start in [ESCROW, CONTRACT] {
        V4.play(start).play("quit B => account_has_agreements | wait 50000 | nodes | quit B");
        V3.play(start).play("protocol 4 | quit B | wait 50000 | nodes | show CZK of A => 100 | quit A");
    }
    V4.play("sign A of A,B when secret:1 pays A>B:30CZK | quit B");
}

#[test]
fn a_payment_earned_before_its_deadline_is_made_after_a_pause() {
    let start = "sign A of A when secret:1 pays A>B:30EUR | pause EUR | reveal 1 ~ Blocked | wait 9d | nodes";
    V3.play(PAUSABLE).play(start).play("show EUR of A B => 50 0");
    V4.play(PAUSABLE).play(start).play("show EUR of A => 20+30 | resume EUR | nodes | show EUR of A B => 20 30");
    V4.play(PAUSABLE).play(start).play("wait 401d | nodes | show EUR of A B => 50 0");
}

#[test]
fn a_division_during_a_pause_is_paid_after_it() {
    V4.play(PAUSABLE).play(
        "sign A of A when secret:1 pays A>B:30EUR arbiter C | pause EUR | divide 1 C 5000 ~ Blocked | wait 20d | nodes
         show EUR of A B => 20+30 0 | resume EUR | nodes | show EUR of A B => 35 15 | show due => none",
    );
}

#[test]
fn a_pause_lets_no_arbiter_overturn_an_earned_payment_or_an_award() {
    for (decision, holdings) in [("reveal 1", "20 30"), ("divide 1 C 5000", "35 15")] {
        V4.play(PAUSABLE).play(&format!(
            "sign A of A when secret:1 pays A>B:30EUR arbiter C | pause EUR | {decision} ~ Blocked
             divide 1 C 0 => agreement_clause_closed | resume EUR | divide 1 C 0 => agreement_clause_closed
             nodes | show EUR of A B => {holdings}"
        ));
    }
}

#[test]
fn an_older_consent_to_cancel_does_not_undo_a_payment_that_is_earned() {
    V4.play(PAUSABLE).play(
        "sign A of A when secret:1 pays A>B:30EUR | cancel B | pause EUR | reveal 1 ~ Blocked | cancel A
         resume EUR | nodes | show EUR of A B => 20 30",
    );
}

#[test]
fn a_closed_payee_counts_as_consenting_to_cancel() {
    let start = "open D | sign A of A when secret:1 pays A>D:30CZK";
    V4.play(start).play("close D | cancel A | show CZK of A => 100");
    V4.play(start).play("cancel A | cancel A => agreement_step_repeated | close D | cancel A | show CZK of A => 100");
    V3.play(start).play("close D | cancel A | show CZK of A => 70+30");
}

#[test]
fn a_payment_without_an_end_to_end_id_counts_by_its_order_id() {
    let start = "sign A of A when paid:rent:A>B:5CZK else A>B:9CZK | pay A B 5 CZK order run rent | nodes";
    V4.play(start).play("show CZK of A B => 95 105");
    V3.play(start).play("show CZK of A B => 86+9 105");
}

#[test]
fn a_pause_moves_no_deadline_and_a_freeze_still_ends_a_clause() {
    V4.play(PAUSABLE)
        .play("sign A of A when secret:1 pays A>B:30EUR | pause EUR | wait 50000 | nodes | show EUR of A B => 50 0");
    V4.play(ESCROW).play("freeze B all | reveal 1 ~ Blocked | wait 50000 | nodes | show CZK of A B => 100 100");
}

#[test]
fn nodes_try_a_blocked_clause_as_soon_as_its_obstacle_is_gone() {
    for (block, lift) in [("freeze B all", "unfreeze B"), ("freeze A CZK all", "unfreeze A CZK")] {
        V4.play(&format!(
            "sign A of A when secret:1 pays A>B:30CZK until 90d | {block} | reveal 1 ~ Blocked | wait 20d | nodes
             {lift} | nodes | show CZK of A B => 70 130"
        ));
    }
}

/// The timer's payment fails five times.
const STALLED: &str = "contract upload timer:20000 trap pay:A:B:10EUR+finish
     contract sign A of A until 9d cap=A:10EUR:10:reserved | pause EUR | at +20000 contract run | at +21000 contract run
     at +25000 contract run | at +41000 contract run | at +105000 contract run ~ Stalled";

#[test]
fn a_stalled_contract_pays_when_the_pause_ends() {
    V3.play(PAUSABLE).play(STALLED).play("resume EUR | contract run => contract_not_due");
    V4.play(PAUSABLE).play(STALLED).play("resume EUR | by D contract run ~ Completed | show EUR of A B => 40 10");
    for script in [V3, V4] {
        script.play(PAUSABLE).play(STALLED).play("protocol 4 | nodes | resume EUR | nodes | show EUR of A B => 40 10");
    }
    V4.play(PAUSABLE).play(STALLED).play(
        "wait 10d | nodes | show EUR of A => 40+10 | resume EUR | nodes | show EUR of A B => 40 10 | show due => none",
    );
}

#[test]
fn a_stalled_contract_is_tried_at_least_every_hour() {
    let mut world = V4.play(PAUSABLE);
    world.play(STALLED);
    let mut last = 105_000;
    for _ in 0..8 {
        let due = world.reservations()[0].until.get() - crate::testing::START;
        assert!((last + 1..=last + 3_600_000).contains(&due), "{due} after {last}");
        world.play(&format!("at +{due} contract run"));
        last = due;
    }
}

#[test]
fn the_group_purchase_survives_a_pause_at_its_closing_time() {
    V4.play(
        "currency EUR YZ; declare EUR pause; mint 5000 EUR B | contract upload group-purchase
         contract sign A of A until 2d public :price=1000EUR :threshold=1 :closes=+20000
         contract call B join deposit 1000EUR | pause EUR | at +20000 contract run | at +21000 contract run
         at +25000 contract run | at +41000 contract run | at +105000 contract run ~ Stalled | at +110000 resume EUR
         nodes | show EUR of A B => 1000 4000",
    );
}

#[test]
fn the_audit_notices_a_wrong_count_of_a_partys_agreements() {
    let found = V4.play(ESCROW).audit_after(|value| {
        if let StateValue::Agreement(state) = value
            && let State::Party(count) = &mut **state
        {
            *count += 1;
        }
    });
    assert_ne!(found, "");
}
