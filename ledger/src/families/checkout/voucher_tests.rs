//! Tests of checkouts that accept vouchers.

use crate::testing::{Script, World};

const SCRIPT: Script = Script::of(6);
/// A is the shop, and B has two of its vouchers of 5, and 30 on its gift card. C owes MALL, which A accepts.
const VOUCHERS: &str = "create TEA YZ 0 voucher; terms TEA 5@G from A at A until 900000; mint 2 TEA B
    create CARD YZ 2 voucher; terms CARD balance from A at A until 900000; mint 30 CARD B
    create MALL YZ 0 voucher; terms MALL 7 from C at A until 900000; mint 1 MALL B";
const TEA: &str = "present B TEA t until 60000; accept t A 48 sale 17";
const CARD: &str = "present B 30 CARD c until 60000; accept c A 48 sale 17";

fn asked(kind: &str) -> World {
    SCRIPT.play(&format!("{VOUCHERS} | ask A 48CZK of anybody times 1 until 50000; checkout A {kind}"))
}

#[test]
fn vouchers_and_money_pay_the_amount_together_or_not_at_all() {
    asked("vouchers").play(&format!(
        "by B,t,c {TEA}; {CARD}; answer B 12 => request_amount | by B,t,c {TEA}; {CARD}; answer B 48 => request_amount
         show TEA of B => 2 | show CARD of B => 30 | by B,t,c {TEA}; {CARD}; answer B 13
         show TEA of B => 1 | show CARD of B => 0 | show CZK of A B => 113 87
         by B,u present B TEA u until 60000; accept u A 48 sale 17; answer B 43 => one_per_sale | answer C 48 => request_paid
         by A reverse t; reverse c | show TEA of B => 2 | show CARD of B => 30"
    ));
}

#[test]
fn a_partner_is_paid_by_the_fund_and_a_card_can_pay_everything() {
    asked("vouchers").play(
        "by B,m present B MALL m until 60000; accept m A 48 sale 17; answer B 41 | show CZK of A B C => 148 59 93",
    );
    let all = "mint 20 CARD B | by B,c present B 50 CARD c until 60000; accept c A 48 sale 17; answer B 0";
    asked("vouchers")
        .play(&format!("{all} | show CARD of B => 2 | show CZK of A B => 100 100 | cancel => request_paid"));
    asked("vouchers").play("answer B 0 => request_amount | answer B 48");
}

#[test]
fn the_offer_signs_only_for_the_payers_own_redemptions_of_its_request() {
    asked("payment")
        .play(&format!("by B,t {TEA}; answer B 43 => unauthorised | by A,B,t {TEA}; answer B 43 => request_amount"));
    asked("vouchers").play(&format!(
        "by B,t {TEA} => unauthorised | by B,C,t {TEA}; answer C 43 => unauthorised
         by B,t {TEA}; pay B C 1 CZK; answer B 43 => unauthorised
         by B,t present B TEA t until 60000; accept t A 99 sale 17; answer B 43 => unauthorised
         by B,t present B TEA t until 60000; accept t A 48 sale 18; answer B 43 => unauthorised
         present B TEA t until 60000 | by B,t accept t A 48 sale 17; answer B 43 => unauthorised
         cancel | by B,c {CARD}; answer B 18 => request_over | show CARD of B => 30"
    ));
}

#[test]
fn a_voucher_in_another_currency_pays_nothing() {
    asked("vouchers").play(
        "currency EUR YZ; create ALT YZ 0 voucher; terms ALT 5 from A at A until 900000 in EUR; mint 1 ALT B
         by B,x present B ALT x until 60000; accept x A 48 sale 17; answer B 43 => checkout_terms_differ",
    );
}

#[test]
fn it_needs_protocol_6_and_may_name_its_payer() {
    let ask = "ask A 5CZK of B times 1 until 50000; checkout A vouchers";
    Script::of(5).play(&format!("{ask} => protocol_not_active"));
    SCRIPT.play(&format!("{ask} | answer C 5 => request_for_another | answer B 5"));
    assert_eq!(SCRIPT.audit_history(&format!("{ask} | answer B 5"), |_| {}), Vec::<String>::new());
}
