use super::*;
use crate::testing::families::agreement::verbs;
use crate::testing::{Script, after, check_recorded};

const SCRIPT: Script = Script { protocol: 3, verbs };

#[test]
fn the_last_signature_reserves_enough_for_either_branch_or_is_refused() {
    SCRIPT.play(
        "sign A of A,B when after:20000 pays A>B:30CZK,B>A:5PTS else A>C:40CZK | show CZK of A => 100
         sign A => agreement_step_repeated | sign C => agreement_no_role | by A sign B => unauthorised
         by A sign B with A => unauthorised | run => agreement_not_signed | sign B => short | mint 5 PTS B
         by B sign B | show CZK of A => 60+40 | show PTS of B => 0+5 | sign B => agreement_already_signed
         retract A => agreement_already_signed | show due => 20000 | at +19999 run => agreement_not_due
         at +20000 by D run ~ Completed | show CZK of A B C => 70 130 100 | show PTS of A B => 5 0
         run => agreement_ended | sign A => agreement_ended | show due => none",
    );
    Script { protocol: 2, ..SCRIPT }.play("sign A of A when secret:1 pays A>B:1CZK => protocol_not_active");
}

#[test]
fn a_draft_ends_when_signing_does_or_a_party_withdraws() {
    let draft = "sign A of A,B when secret:1 pays A>B:30CZK";
    SCRIPT.play(draft).play("at +29999 sign B | show CZK of A => 70+30");
    SCRIPT.play(draft).play("at +30000 sign B => agreement_ended");
    SCRIPT.play(draft).play(
        "retract C => agreement_no_role | by A retract B => unauthorised | by B retract B | sign B => agreement_ended",
    );
}

#[test]
fn terms_that_cannot_work_are_refused() {
    let four = "secret:1&secret:2&secret:3&secret:4";
    let too_many = format!("A {}", format!("when {four}/{four}/{four} ").repeat(3));
    for (terms, result) in [
        ("A", "agreement_malformed ~ Parties"),
        ("A,A when secret:1", "agreement_malformed ~ Parties"),
        (too_many.trim(), "agreement_malformed ~ TooLarge"),
        ("A when secret:1 pays A>B:maxCZK,A>C:1CZK", "agreement_malformed ~ TooLarge"),
        ("A when secret:1 until 29999", "agreement_malformed ~ Deadline"),
        ("A when secret:1 else B>A:1CZK", "agreement_malformed ~ Payer"),
        ("A when after:50000", "agreement_malformed ~ Condition"),
        ("A when approved:0:B", "agreement_malformed ~ Condition"),
        ("A when approved:2:B,B", "agreement_malformed ~ Condition"),
        ("A when attested:BK:rate:2:1", "agreement_malformed ~ Condition"),
        ("A when performed:1", "agreement_malformed ~ Condition"),
        ("A when secret:1 pays A>A:1CZK", "self_transfer"),
        ("A when secret:1 pays A>B:0CZK", "amount_zero"),
        ("A when secret:1 pays A>D:1CZK", "no_account"),
        ("A when secret:1 until 401d", "time_too_far"),
    ] {
        SCRIPT.play(&format!("sign A of {terms} => {result}"));
    }
}

/// Two of three keys must sign for A, and the first has signed a payment without further conditions.
const TREASURY: &str = "multisig A a,b,c | by a sign A with a of A by 7d when after:0 pays A>B:60CZK until 7d";

#[test]
fn a_treasury_pays_when_its_second_key_signs_days_later() {
    SCRIPT.play(TREASURY).play(
        "by a sign A with a => agreement_step_repeated | by a sign A with b => unauthorised | show CZK of A => 100
         at +3d by c sign A with c ~ Performed | show CZK of A B => 40 160 | by b sign A with b => agreement_ended",
    );
    SCRIPT.play(TREASURY).play("at +3d by b retract A | by c sign A with c => agreement_ended");
}

#[test]
fn the_signature_of_a_replaced_key_does_not_count() {
    SCRIPT.play(TREASURY).play(
        "by a,b,c,d multisig A d,b,c | by a sign A with a => unauthorised | at +2d by b sign A with b
         show CZK of A B => 100 100 | at +4d by d sign A with d | show CZK of A B => 40 160",
    );
}

#[test]
fn a_secret_releases_an_escrow_until_its_deadline() {
    let escrow = "sign A of A when secret:1 pays A>B:30CZK else A>C:5CZK";
    SCRIPT
        .play(escrow)
        .play("reveal 2 => agreement_wrong_secret | at +49999 by D reveal 1 | show CZK of A B => 70 130");
    SCRIPT.play(escrow).play(
        "at +49999 run => agreement_not_due | at +50000 reveal 1 => agreement_wrong_secret | at +50000 run ~ Lapsed
         show CZK of A B C => 95 100 105",
    );
}

#[test]
fn approvals_count_once_each_and_only_for_their_clause() {
    SCRIPT.play(
        "open D | sign A of A when approved:2:B,C,D pays A>B:30CZK when approved:1:C pays A>B:5CZK
         approve 1 A => agreement_no_role | by A approve 1 B => unauthorised | approve 3 B => agreement_clause_closed
         by B approve 1 B | approve 1 B => agreement_step_repeated | show CZK of A => 65+35 | at +49999 approve 1 C
         show CZK of A B => 65+5 130 | at +50000 approve 2 C => agreement_clause_closed | run | show CZK of A => 70",
    );
}

#[test]
fn an_attestation_counts_from_its_institution_within_its_bounds_and_before_the_deadline() {
    let escrow = "sign A of A when attested:BK:rate:5:7 pays A>B:30CZK";
    for (step, balances) in [
        ("attest BK rate 4", "100 100"),
        ("attest BK rate 5", "70 130"),
        ("attest BK rate 8", "100 100"),
        ("attest YZ rate 6", "100 100"),
        ("at +49999 attest BK rate 7", "70 130"),
        ("at +50000 attest BK rate 7", "100 100"),
    ] {
        SCRIPT.play(escrow).play(&format!("{step} | at +9d run | show CZK of A B => {balances}"));
    }
    SCRIPT.play(&format!("attest BK rate 6 | {escrow} => agreement_attested_before"));
    let watched = StateKey::Attestation(attestation::Key::of("BK".parse().unwrap(), &"rate".parse().unwrap()));
    assert_eq!(SCRIPT.play(escrow).reservations()[0].watches, [watched]);
}

#[test]
fn transfers_with_the_reference_add_up_after_the_last_signature() {
    let terms = "of A,B when paid:rent:B>A:10CZK pays A>C:30CZK";
    let mut world = SCRIPT.play(&format!("sign A {terms} | remit B A 10 CZK rent | sign B"));
    assert_eq!(world.reservations()[0].watches.len(), 1);
    world.play(&format!(
        "sign A {terms} until 60000 | sign B => agreement_payment_expected | sign A {terms} => agreement_already_signed
         remit B A 10 CZK other; remit C A 10 CZK rent; remit B C 10 CZK rent; remit B A 9 CZK rent
         run => agreement_not_due | remit B A 1 CZK rent | run ~ Performed | show CZK of C => 130
         sign B {terms} until 60000 | run => agreement_not_due"
    ));
}

#[test]
fn one_alternative_must_hold_in_full_and_a_clause_can_wait_for_an_earlier_one() {
    let terms = "sign A of A when secret:1&after:20000/approved:1:C pays A>B:30CZK when performed:1 pays A>C:5CZK";
    SCRIPT.play(terms).play("approve 1 C | show CZK of A B C => 65 130 105");
    SCRIPT.play(terms).play("at +50000 run | show CZK of A B C => 100 100 100");
    SCRIPT.play(terms).play(
        "reveal 1 | reveal 1 => agreement_step_repeated | show CZK of A => 65+35 | show due => 20000
         at +30d run | show CZK of A B C => 65 130 105",
    );
}

#[test]
fn a_blocked_clause_pays_nobody_is_retried_and_returns_its_funds_at_the_deadline() {
    let blocked = "sign A of A when secret:1 pays A>C:5CZK,A>B:30CZK else A>C:9CZK | freeze B all
                   at +10000 reveal 1 ~ Blocked | show CZK of A B C => 65+35 100 100 | show due => 20000";
    SCRIPT.play(blocked).play("at +20000 run | unfreeze B | at +49999 run | show CZK of A B C => 65 130 105");
    SCRIPT.play(blocked).play("at +50000 run ~ Returned | show CZK of A B C => 100 100 100 | show due => none");
}

#[test]
fn a_blocked_payment_at_the_deadline_is_retried_for_three_days() {
    let blocked = "sign A of A when secret:1 pays A>C:5CZK until 1d else A>B:9CZK
                   at +1d freeze B all; run ~ Blocked | reveal 1 => agreement_wrong_secret | at +4d-2 run
                   show CZK of A => 91+9 | show due => 345600000";
    SCRIPT.play(blocked).play("at +4d-1 unfreeze B; run ~ Lapsed | show CZK of A B => 91 109");
    SCRIPT.play(blocked).play("at +4d run ~ Returned | show CZK of A B => 100 100");
}

#[test]
fn only_a_full_freeze_stops_a_reserved_payment_and_none_stops_its_return() {
    for frozen in ["A", "B", "A CZK", "B CZK"] {
        for (grade, balances) in [("new", "70 130"), ("all", "100 100")] {
            SCRIPT.play(&format!(
                "sign A of A when after:20000 pays A>B:30CZK | freeze {frozen} {grade} | at +50000 run
                 show CZK of A B => {balances}"
            ));
        }
    }
    SCRIPT.play(
        "sign A of A,B when approved:1:C pays A>B:30CZK arbiter C | freeze A new | sign B => account_frozen | unfreeze A
         sign B | freeze C new | approve 1 C => account_frozen | divide 1 C 0 => account_frozen",
    );
}

#[test]
fn an_arbiter_divides_an_undecided_clause_between_payer_and_payee() {
    let escrow = "sign A of A when secret:1/after:40000 pays A>B:33CZK arbiter C";
    for (share, balances) in [(0, "100 100"), (5_000, "84 116"), (10_000, "67 133")] {
        SCRIPT.play(escrow).play(&format!(
            "divide 1 B 10000 => agreement_no_role | by A,B divide 1 C 1 => unauthorised
             divide 1 C 10001 => amount_bounds | at +39999 by C divide 1 C {share} | show CZK of A B => {balances}
             reveal 1 => agreement_ended"
        ));
    }
    SCRIPT.play(escrow).play("at +40000 divide 1 C 0 => agreement_clause_closed");
}

#[test]
fn cancelling_needs_every_party_and_payee_and_undoes_nothing_that_is_due() {
    let requested = "sign A of A when after:20000 pays A>B:30CZK when secret:1 pays A>B:5CZK
                     cancel C => agreement_no_role | by A cancel B => unauthorised | by A cancel A
                     cancel A => agreement_step_repeated | show CZK of A => 65+35";
    SCRIPT.play(requested).play("at +19999 by B cancel B | show CZK of A B => 100 100 | run => agreement_ended");
    SCRIPT.play(requested).play("at +20000 cancel B | show CZK of A B => 70 130 | reveal 1 => agreement_ended");
}

#[test]
fn a_transaction_whose_receipt_would_be_too_large_is_refused() {
    // Numbers of 20 digits make each event about 5 KB, and each signature has two events.
    let payees: Vec<String> = (0..256).map(|number| format!("D900000000000000{number:03}")).collect();
    let mut world = SCRIPT.play("mint 9000 PTS A");
    for some in payees.chunks(64) {
        world.play(&format!("account {}", some.join("; account ")));
    }
    let branch = |some: &[String]| format!("A>{}:1PTS", some.join(":1PTS,A>"));
    let clause = |some: &[String]| format!(" when secret:1 pays {} else {}", branch(&some[..8]), branch(&some[8..]));
    let clauses: String = payees.chunks(16).map(clause).collect();
    let signing = |count| Vec::from_iter((0..count).map(|n| format!("sign A of A by 400{n:02} {clauses}"))).join(";");
    world.play(&format!("{} => too_many_postings | {}", signing(64), signing(8)));
}

#[test]
fn the_audit_notices_changed_terms_and_a_missing_signature() {
    let world = SCRIPT.play("sign A of A when secret:1 pays A>B:30CZK");
    let changes: [fn(&mut Agreement); 2] =
        [|state| state.terms.sign_by = after("1"), |state| state.signatures = List::new()];
    for change in changes {
        let found = world.audit_after(|value| {
            if let StateValue::Agreement(state) = value
                && let State::Agreement(state) = &mut **state
            {
                change(state);
            }
        });
        assert!(found.contains("does not match its terms and signatures"), "{found}");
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
                "agreement",
                "sign A of A,B when secret:1&approved:1:C&paid:r:B>A:2CZK pays A>B:30CZK \
                 when attested:BK:rate:1:2 pays A>B:5CZK else B>A:1CZK | sign B | reveal 1; approve 1 C | \
                 remit B A 2 CZK r | at +50000 run",
            ),
            (
                "agreement ended early",
                "sign A of A when secret:1 pays A>B:30CZK arbiter C when secret:2 pays A>B:5CZK | divide 1 C 2500 | \
                 cancel A; cancel B | sign A of A,B when secret:1 | retract B",
            ),
        ],
    );
}

#[test]
fn a_draft_is_charged_to_the_institution_of_its_signer_and_not_to_another_that_it_names() {
    let (_, state) = SCRIPT.history("open E | sign A of A,B when after:40000 pays A>B:5CZK arbiter E");
    let Some(StateValue::Chain(chain)) = state.get(&StateKey::Chain) else { panic!("the chain has a state") };
    let charged: Vec<_> = chain.growth.iter().map(|(institution, _)| institution.as_str()).collect();
    assert_eq!(charged, ["YZ"]);
}
