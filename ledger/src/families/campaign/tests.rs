use crate::testing::{Script, check_recorded};

const SCRIPT: Script = Script::of(3);
const OWN_SHOP: &str = "create TEA BK 0 voucher; terms TEA 500$700 from C at B,C until 300000; mint 10 TEA A";

#[test]
fn a_pause_stops_the_claims_of_that_accounts_gifts_in_that_asset_until_it_resumes() {
    SCRIPT.play(
        "give A 30 CZK for 3 until 60000 | campaign B pause CZK | campaign A pause PTS | claim B
         by B campaign A pause CZK => unauthorised | by A campaign A pause CZK ~ Paused
         claim C => campaign_paused | campaign A pause CZK => campaign_paused | pay A C 1 CZK
         by B campaign A resume CZK => unauthorised | by A campaign A resume CZK ~ Resumed | claim C
         campaign A resume CZK => campaign_not_paused | campaign A pause NONE => no_asset",
    );
    Script::of(2).play("campaign A pause CZK => protocol_not_active");
}

#[test]
fn a_pause_leaves_the_vouchers_of_customers_valid() {
    SCRIPT.play(&format!("{OWN_SHOP} | campaign C pause TEA | present A TEA code1 until 50000 | accept code1 B 80"));
}

#[test]
fn in_the_funds_own_shop_no_money_moves_but_the_budget_counts() {
    // C has 100, and grants a discount of 500.
    SCRIPT.check(
        &format!(
            "{OWN_SHOP} | present A TEA code1 until 50000; present A TEA code2 until 50000 | accept code1 B 900 \
             | accept code1 C 900 | show C CZK | show TEA | accept code2 C 900 | reverse code1 | show C CZK | show TEA \
             | accept code2 C 900"
        ),
        "applied | applied | refused 0 short | applied | 100 | 9 | refused 0 budget_spent | applied | 100 | 10 | applied",
    );
    Script::of(2).play(&format!("{OWN_SHOP} => terms_malformed"));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let redeemed = format!("{OWN_SHOP} | present A TEA code1 until 50000 | accept code1 C 900 | reverse code1");
    let paused = "give A 30 CZK for 3 until 60000 | campaign A pause CZK | claim B | campaign A resume CZK";
    check_recorded(SCRIPT, page, &[("campaign pause", paused), ("redemption in the own shop", &redeemed)]);
}
