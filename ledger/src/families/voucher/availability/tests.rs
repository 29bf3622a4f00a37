use super::*;
use crate::testing::{COMBINED, Script, World, account, asset};
use proptest::prelude::*;
use syndic_types::numbers::Epoch;

const V5: Script = Script { protocol: 5, ..COMBINED };
const V6: Script = Script { protocol: 6, ..COMBINED };

fn availability(world: &World, at: u64, holder: Option<&str>, units: u64) -> Availability {
    let now = Timestamp::new(crate::testing::START + at);
    let moment = BlockContext { now, epoch: Epoch::ZERO, protocol: 6, randomness: Digest::ZERO };
    voucher_availability(world, moment, asset("TEA"), holder.map(account), Amount::new(units)).unwrap().unwrap()
}

/// C owes the vouchers, which the shops C and D accept. A has 40 units, and they expire at +200000.
fn campaign(script: Script, worth: &str) -> World {
    let decimals = if worth.starts_with("balance") { 2 } else { 0 };
    script.play(&format!(
        "also code3 | open D | create TEA BK {decimals} voucher; terms TEA {worth} from C at C,D until 200000; mint 40 TEA A"
    ))
}

const WORTHS: [&str; 10] =
    ["5", "5>=20", "30>=60$50", "30$50", "5#1", "5^1@G", "25%9", "25%9>=20$7", "balance", "balance>=10$25"];

/// Each may be refused, which then changes nothing.
const EVENTS: [&str; 13] = [
    "pay C B 100 CZK",
    "pay C B 97 CZK",
    "freeze A new",
    "freeze A TEA new",
    "freeze C new",
    "freeze C CZK new",
    "freeze D new",
    "freeze D all",
    "freeze D CZK all",
    "close D",
    "quit C",
    "present A 1 TEA code1 until 90000 | accept code1 D 60 sale 1",
    "present A 20 TEA code2 until 90000 | accept code2 C 60 sale 2",
];

proptest! {
    #![proptest_config(ProptestConfig { cases: 150, rng_seed: proptest::test_runner::RngSeed::Fixed(73), ..ProptestConfig::default() })]

    #[test]
    fn a_voucher_is_available_exactly_where_a_redemption_is_applied(
        worth in proptest::sample::select(&WORTHS[..]),
        events in proptest::collection::vec(proptest::sample::select(&EVENTS[..]), 0..4),
        at in prop_oneof![9 => Just(100_000_u64), 1 => Just(200_000)],
        shop in proptest::sample::select(&["C", "D"][..]),
    ) {
        let mut world = campaign(V6, worth);
        for step in events.iter().flat_map(|event| event.split('|')) {
            world.attempt(step);
        }
        let units = if worth.starts_with("balance") { 15 } else { 1 };
        let found = availability(&world, at, Some("A"), units);
        let Some(StateValue::VoucherTerms(kind)) = world.get(&StateKey::VoucherTerms(asset("TEA"))).unwrap() else { panic!() };
        let refusal = world.attempt(&format!(
            "at +{at} present A {units} TEA code3 until {} | at +{} accept code3 {shop} {} sale 3",
            at + 5000,
            at + 1,
            kind.terms.smallest_purchase()
        ));
        let obstacle = found.shops.iter().find(|(own, _)| *own == account(shop)).unwrap().1;
        prop_assert_eq!(obstacle.is_none(), refusal.is_none(), "{:?}, but {:?}", obstacle, refusal);
        prop_assert_eq!(found.obstacle.is_none(), found.shops.iter().any(|(_, obstacle)| obstacle.is_none()));
    }
}

#[test]
fn each_obstacle_is_named_for_its_shop() {
    use Obstacle::*;
    let used = "present A TEA code1 until 90000 | accept code1 D 60";
    for (worth, steps, shops, limit) in [
        ("5", "", [None, None], None),
        ("5>=20", "pay C B 100 CZK", [None, Some(FundCannotPay)], None),
        ("5", "pay C B 97 CZK", [None, None], Some(FundCannotPay)),
        ("5", "freeze C new", [Some(FundCannotPay); 2], None),
        ("5", "freeze D all", [None, Some(ShopUnavailable)], None),
        ("5", "close D", [None, Some(ShopClosed)], None),
        ("5", "freeze A new", [Some(HolderRestricted); 2], None),
        ("5#1", used, [Some(HolderLimit); 2], None),
        ("30>=60$50", used, [Some(BudgetSpent); 2], None),
        ("30$50", used, [None, None], Some(BudgetSpent)),
    ] {
        let found = availability(campaign(V6, worth).play(steps), 100_000, Some("A"), 1);
        assert_eq!(
            (found.shops, found.limit),
            ([account("C"), account("D")].into_iter().zip(shops).collect(), limit),
            "{steps}"
        );
    }
    let mut world = campaign(V6, "5#1");
    world.play(used);
    assert_eq!([None, Some("B")].map(|holder| availability(&world, 100_000, holder, 1).obstacle), [None, None]);
    assert_eq!(availability(&world, 200_000, None, 1).obstacle, Some(Expired));
}

/// After it, 20 of the budget are left.
const SPEND: &str = "present A TEA code1 until 90000 | accept code1 D 60";

#[test]
fn a_voucher_that_the_rest_of_its_budget_cannot_pay_is_sold_only_to_its_fund() {
    for (open, buy) in [
        ("offer A 1TEA for 5CZK until 50000", "take B"),
        ("offer B 5CZK for 1TEA until 50000", "take A"),
        ("quote A 5CZK 1TEA", "send B B 5CZK 1TEA A:TEA"),
        ("auction A 1TEA for 5CZK until 50000", "bid B 5"),
    ] {
        campaign(V5, "30$50").play(&format!("{open} | {SPEND} | {buy}"));
        campaign(V6, "30$60").play(&format!("{open} | {SPEND} | {buy}"));
        campaign(V6, "30$50").play(&format!("{open} | {SPEND} | {buy} => delivery_unusable"));
    }
    campaign(V6, "30$50").play(&format!("offer A 1TEA for 5CZK until 50000 | {SPEND} | take C"));
    campaign(V6, "30$50").play("offer A 2TEA for 5CZK until 50000 | take B => delivery_unusable");
    campaign(V6, "balance$25").play("offer A 30TEA for 5CZK until 50000 | take B => delivery_unusable");
}

#[test]
fn a_bid_for_a_voucher_whose_budget_is_spent_meanwhile_comes_back() {
    let auction = format!("auction A 1TEA for 5CZK until 50000 | bid B 5 | {SPEND} | wait 60000 | nodes");
    campaign(V5, "30$50").play(&format!("{auction} | show CZK of A B => 105 95"));
    campaign(V6, "30$50").play(&format!("{auction} | show CZK of A B => 100 100 | show TEA of A B => 39 0"));
}
