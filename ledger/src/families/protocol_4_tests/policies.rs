//! Claw-back of reserved units, abandoning a holding, and trusted attesters.

use super::V4;

const GEM: &str = "currency GEM BK; declare GEM claw; mint 20 GEM A";

#[test]
fn the_issuer_ends_a_reservation_only_to_claw_back_from_that_account() {
    V4.play(GEM).play(
        "end GEM A; claw A C 1GEM => no_reservation | mint 1 GEM B | hold A B 15GEM | freeze A all
         claw A C 20GEM => short | end GEM A => policy_instruction_misplaced
         claw A C 1GEM; end GEM A => policy_instruction_misplaced
         end GEM A; claw B C 1GEM => policy_instruction_misplaced
         by A,B,YZ end GEM A; claw A C 20GEM => unauthorised | by BK end GEM A; claw A C 20GEM
         show GEM of A C => 0 20 | unfreeze A | charge A B 15 => hold_released",
    );
    V4.play("hold A B 5CZK | end CZK A; claw A C 5CZK => policy_no_power");
}

#[test]
fn ending_an_exchange_gives_the_other_side_its_funds_back() {
    for reserve in [
        "auction A 10GEM for 5CZK until 50000 | bid B 5",
        "auction B 5CZK for 10GEM until 50000 | bid A 10",
        "sign A of A,B when secret:1 pays A>B:10GEM,B>A:5CZK; sign B",
        "contract upload nothing nothing nothing
         contract sign A of A,B cap=A:10GEM:10:reserved cap=B:5:5:reserved; contract sign B",
    ] {
        V4.play(GEM).play(reserve).play(
            "show CZK of B => 95+5 | end GEM A; claw A C 20GEM | show CZK of A B => 100 100
             show GEM of A B C => 0 0 20 | show due => none",
        );
    }
}

#[test]
fn other_clauses_and_other_deposits_stay() {
    V4.play(GEM).play(
        "sign A of A when secret:1 pays A>B:10GEM when secret:2 pays A>B:5CZK | end GEM A; claw A C 20GEM
         show CZK of A => 95+5 | reveal 2 | show CZK of B => 105",
    );
    V4.play(GEM).play(
        "mint 7 GEM B | contract upload nothing nothing nothing | contract sign C of C public
         contract call A go deposit 10GEM; contract call B go deposit 7GEM | end GEM A; claw A C 20GEM
         show GEM of A B => 0 0+7 | contract call B go",
    );
}

#[test]
fn a_committed_payout_cannot_be_ended() {
    let mut world = V4.play(GEM);
    world.play("payout A B 10GEM all until 1d | chunk A B 10GEM stage; line A B 10GEM");
    world.play("end GEM A; claw A C 20GEM => payout_final | chunk A B 10GEM settle; line A B 10GEM");
}

#[test]
fn a_holder_abandons_even_a_frozen_holding_but_only_to_close_the_account() {
    V4.play(
        "create GEM BK 0; mint 1 GEM A; freeze A GEM all | pay A B 100 CZK | close A => account_not_empty
         abandon GEM A => policy_instruction_misplaced | abandon GEM A; close B => policy_instruction_misplaced
         by YZ,BK abandon GEM A; close A => unauthorised | by A,YZ abandon GEM A; close A | show GEM => 0",
    );
    V4.play("hold A B 5CZK | quit A => account_not_empty | show CZK of A => 95+5");
}

const TRUSTING: &str = "open E | create GEM BK 0; declare GEM kyc; trust GEM BK";

#[test]
fn only_the_checks_of_trusted_institutions_count() {
    V4.play(TRUSTING).play(
        "identify A 2 passport 9d; identify E 2 passport 9d | mint 9 GEM A => attester_not_trusted | mint 9 GEM E
         pay E A 1 GEM => attester_not_trusted | by YZ trust GEM BK,YZ => unauthorised
         trust GEM - => attesters_malformed | by BK trust GEM BK,YZ | pay E A 1 GEM
         pay E B 1 GEM => kyc_level_too_low",
    );
}

#[test]
fn an_adopted_check_counts_as_that_of_the_institution_that_made_it() {
    V4.play(TRUSTING).play("identify E 2 passport 9d | consent E A | rely A E passport | mint 1 GEM A");
    V4.play(TRUSTING)
        .play("identify A 2 passport 9d | consent A E | rely E A passport | mint 1 GEM E => attester_not_trusted");
}

#[test]
fn trusting_gives_an_issuer_no_power_that_it_did_not_declare() {
    V4.play(
        "create GEM BK 0; declare GEM kyc | trust GEM BK => attesters_malformed
         create ORE BK 0; declare ORE list; trust ORE BK => attesters_malformed
         create TIN BK 0; declare TIN list kyc | trust TIN BK",
    );
}
