//! Gift cards at the command line: what the API says of them from the sale to the wallet.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{Office, STAFF};
use syndic_tests::network::dev::DevNode;
use syndic_tests::network::processes::text;
use syndic_tests::network::shell::Shell;

const NAMES: &str = "SHOP='--key net/keys/alice.key' BANK='--key net/keys/AB.key' A=AB11-1001 B=CD23-2002";

#[test]
fn a_card_pays_is_replaced_and_moves_into_an_account_and_a_link_becomes_a_card() {
    let shell = Shell::installed();
    let _node = DevNode::start(&shell, "net");
    let run = |command: &str| shell.run(&format!("{NAMES}; syndic {command}"));
    let json = |command: &str| run(&format!("{command} --json")).done().json();
    let link = |command: &str| text(&json(command), "link");
    let listed = || {
        let page = json("card list $A");
        let cards = page["cards"].as_array().unwrap().iter();
        cards.map(|card| ["sale", "left", "status"].map(|field| text(card, field)).join(" ")).collect::<Vec<_>>()
    };
    json(
        "voucher create CARD --name Card --issuer AB --balance DEM --fund $A --redeemers $A --for 900d --reversible 1d $SHOP $BANK",
    );
    json("asset mint CARD 100 --to $A $BANK");
    let old = link("gift create 20 CARD --from $A --note '6 · 2026-12-01 10:00 UTC' $SHOP");
    let card = link("card issue 50 CARD --from $A --sale 7 $SHOP");
    let paid = json(&format!("card pay '{card}' 30 --by $A --sale 8 $SHOP"));
    let refund = format!("card refund {} 4 --of 30 $SHOP", text(&paid, "voucher_code"));
    assert!(run(&refund).done().out.contains("refund 4.00 DEM"));
    assert!(run(&refund).err.contains("now 26.00 DEM"));
    assert_eq!(listed(), ["7 2400 active", "6 2000 active"]);

    let new = link(&format!("card reissue '{card}' --left 24 $SHOP"));
    assert_eq!(json(&format!("gift show '{new}'"))["amount"], "2400");
    json(&format!("gift claim '{new}' --to $B"));
    json(&format!("card convert '{old}'"));
    json(&format!("card cancel '{old}' --left 20 $SHOP"));
    assert_eq!(listed(), ["7 2400 moved", "7 2400 replaced", "6 2000 cancelled"]);
    let of_sale = json("payments --asset CARD --end-to-end-id 8");
    assert_eq!(of_sale["payments"].as_array().unwrap().len(), 2, "the payment and its refund: {of_sale}");
    assert!(!run("card list $A").done().out.contains("24.00"));

    run("keys new --unprotected --out till.key").done();
    json("restricted-key grant $A till.key --allow gift --daily-limit '50 CARD' $SHOP");
    assert!(run("card issue 9 CARD --from $A --key till.key").err.contains("--till"));
    let other = link("card issue 9 CARD --from $A $SHOP");
    assert!(
        run(&format!("card pay '{other}' 3 --by $A --unsigned pay.json $SHOP")).done().out.contains("pays 3.00 DEM")
    );
    run("sign pay.json --genesis net/genesis.json --yes $SHOP").done();
    assert!(run("submit pay.json").done().out.contains("pays 3.00 DEM"));
    json(&format!("card cancel '{other}' --left 6 --key till.key"));
}

#[test]
fn a_partners_reimbursement_is_given_back_by_a_refund_or_by_a_return_but_not_by_both() {
    let office = Office::open();
    let run = |command: &str| office.run(&format!("PARTNER={}; syndic {command}", STAFF[0]));
    let json = |command: &str| run(&format!("{command} --json")).done().json();
    json(
        "voucher create CARD --name Card --issuer AB --balance EUR --fund $EMPLOYER --redeemers $PARTNER --for 900d --reversible 1d $ALICE $AB",
    );
    json("asset mint CARD 100 --to $EMPLOYER $AB");
    let card = text(&json("card issue 100 CARD --from $EMPLOYER $ALICE"), "link");
    let paid = [1, 2, 3].map(|sale| json(&format!("card pay '{card}' 30 --by $PARTNER --sale {sale} $BOB")));
    let give_back = |sale: usize| run(&format!("return {} $BOB", text(&paid[sale], "transaction")));
    assert!(give_back(0).err.contains("syndic card refund"));
    json(&format!("card refund {} 4 --of 30 $BOB", text(&paid[1], "voucher_code")));
    json(&format!("voucher reverse {} $BOB", text(&paid[2], "voucher_code")));
    office.advance_days(2);
    for sale in [1, 2] {
        assert!(give_back(sale).err.contains("a reversal gives it back"));
    }
    give_back(0).done();
    assert_eq!(office.available(STAFF[0]), 2_600);
}
