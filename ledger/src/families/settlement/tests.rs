use super::*;
use crate::state::StateRead;
use crate::testing::families::settlement::{code, verbs};
use crate::testing::{Script, World, after, asset, check_recorded};

const SCRIPT: Script = Script { protocol: 3, verbs };

/// A clearing with a cut-off every 100 seconds. YZ settles through A, which has 100; BK through E and NEW through N,
/// which have nothing.
fn three_members() -> World {
    SCRIPT.play(
        "propose YZ bare:NEW; vote BK 1 yes | also NEW,N | open E; open N | clearing 100000 | join A; join E; join N",
    )
}

/// The numbers of a member's queued obligations.
fn queue(world: &World, debtor: &str) -> Vec<u64> {
    let page = |page| match world.get(&StateKey::Settlement(Key::Page(asset("CZK"), code(debtor), page))) {
        Ok(Some(StateValue::Settlement(state))) => Some(*state),
        _ => None,
    };
    let queued =
        (0..).map_while(page).flat_map(|state| if let State::Page(all) = state { all.to_vec() } else { panic!() });
    queued.map(|each| each.number).collect()
}

#[test]
fn the_issuer_opens_a_clearing_and_only_a_debtor_enters_its_obligations() {
    SCRIPT.play(
        "open E | join A => no_clearing | by BK clearing 100000 => unauthorised | clearing 999 => settlement_malformed
         by YZ clearing 100000 | by A join A => unauthorised | by YZ join A => unauthorised | by YZ,A join A
         owe YZ BK:5 => no_clearing_member | owe BK YZ:5 => no_clearing_member | join E
         by YZ,BK,E owe YZ BK:5 => unauthorised | owe YZ YZ:5 => settlement_malformed
         owe YZ BK:0 => settlement_malformed | owe YZ BK:max => settlement_queue_full | by A owe YZ BK:5
         leave YZ => clearing_obligations_open | leave BK => clearing_obligations_open
         by A waive YZ 1 BK => unauthorised | waive YZ 1 YZ => no_obligation | by E waive YZ 1 BK
         waive YZ 1 BK => no_obligation | by E leave BK => unauthorised | by BK leave BK
         owe YZ BK:5 => no_clearing_member",
    );
    Script { protocol: 2, ..SCRIPT }.play("clearing 100000 => protocol_not_active");
}

#[test]
fn a_cycle_closes_once_at_its_cutoff_and_only_if_something_is_queued() {
    three_members().play(
        "show due => none | at +100000 cycle 1 => settlement_not_due | at +100000 owe YZ BK:30 | show CZK of A => 100
         show due => 200000 | at +199999 cycle 1 => settlement_not_due | at +200000 cycle 2 => settlement_not_due
         at +200000 cycle 1; pay A B 1 CZK => settlement_malformed | at +200000 by D cycle 1 | show CZK of A E => 70 30
         cycle 1 => settlement_not_due | show due => none",
    );
}

#[test]
fn a_gridlock_settles_net_and_the_rest_rolls_over() {
    let mut world = three_members();
    world.play(
        "owe YZ BK:500 BK:90; owe BK NEW:480; owe NEW YZ:450 | at +100000 cycle 1 | show CZK of A E N => 50 20 30",
    );
    let Ok(Some(StateValue::Settlement(state))) = world.get(&StateKey::Settlement(Key::Report(asset("CZK"), 1))) else {
        panic!()
    };
    let State::Report(report) = *state else { panic!() };
    let positions: Vec<_> =
        report.positions.iter().map(|own| (own.paid.get(), own.received.get(), own.queued)).collect();
    assert_eq!(positions, [(480, 500, 0), (450, 480, 0), (500, 450, 1)]);
    assert_eq!(report.transaction, world.receipt().transaction);
    world.play("show due => 200000 | pay B A 40 CZK | at +200000 cycle 2 | show CZK of A E N => 0 110 30");
}

#[test]
fn a_queue_is_strict_in_the_order_of_priority_and_number() {
    let mut world = three_members();
    world.play("owe YZ BK:60 BK:50 NEW:1 NEW:30@1 | at +100000 cycle 1 | show CZK of A E N => 10 60 30");
    assert_eq!(queue(&world, "YZ"), [2, 3]);
    world.play(
        "at +200000 cycle 2 | show CZK of A => 10 | by N prioritise YZ 3 1 => unauthorised
         prioritise YZ 1 1 => no_obligation | by A prioritise YZ 3 4 | at +300000 cycle 3 | show CZK of A N => 9 31",
    );
    assert_eq!(queue(&world, "YZ"), [2]);
}

#[test]
fn a_bilateral_limit_bounds_the_net_payment_of_each_cycle() {
    three_members().play(
        "by E limit YZ BK 20 0 => unauthorised | limit YZ YZ 20 0 => settlement_malformed | by A limit YZ BK 20 0
         owe YZ NEW:40 BK:30 BK:1; owe BK YZ:10 | at +100000 cycle 1 | show CZK of A E N => 40 20 40
         owe YZ BK:20 | at +200000 cycle 2 | show CZK of E => 21 | at +300000 cycle 3 | show CZK of E => 41",
    );
}

#[test]
fn a_queue_of_several_pages_is_amended_and_settled_in_order() {
    let mut world = three_members();
    world.play(
        "owe YZ BK:1*63 | owe YZ BK:1*2 | owe YZ BK:1*134 NEW:1 | waive YZ 64 BK | prioritise YZ 200 1
         at +100000 cycle 1 | show CZK of A E N => 0 99 1",
    );
    assert_eq!(queue(&world, "YZ"), Vec::from_iter(101..200));
    world.play("owe BK YZ:99 | at +200000 cycle 2 | show CZK of A E => 0 99 | leave YZ");
    assert_eq!(queue(&world, "YZ"), []);
}

#[test]
fn a_member_that_cannot_both_pay_and_receive_is_left_out() {
    for step in ["freeze E new", "freeze E all", "freeze E CZK new", "close E", "propose YZ suspend:BK; vote BK 2 yes"]
    {
        let mut world = three_members();
        world.play("owe YZ BK:30 NEW:20; owe BK NEW:10").play(step);
        world.play("at +100000 cycle 1 ~ is_excluded: true | show CZK of A E N => 80 0 20");
        assert_eq!([queue(&world, "YZ"), queue(&world, "BK")], [[1], [1]]);
    }
    three_members().play("freeze A new | owe YZ BK:1 => account_frozen | join B | owe YZ BK:1");
}

#[test]
fn the_preview_names_the_liquidity_that_each_member_lacks() {
    let owed = "owe YZ BK:130; owe BK NEW:150";
    let mut world = three_members();
    let (_, forecasts) = cycle::settlement_preview(&*world.play(owed), after("50000"), asset("CZK")).unwrap().unwrap();
    let figures =
        |own: &cycle::Forecast| [own.liquidity, own.position.paid, own.lacks, own.lacks_alone].map(Amount::get);
    assert_eq!(forecasts.iter().map(figures).collect::<Vec<_>>(), [[0, 0, 20, 150], [0; 4], [100, 0, 30, 30]]);
    assert_eq!(cycle::settlement_preview(&world, after("50000"), asset("PTS")), Ok(None));
    for (added, received) in [("30 CZK A; mint 20 CZK E", 150), ("30 CZK A; mint 19 CZK E", 0), ("150 CZK E", 150)] {
        three_members().play(&format!("{owed}; mint {added} | at +100000 cycle 1 | show CZK of N => {received}"));
    }
}

/// B presents a voucher worth 5, which C funds, to the merchant E1. BK has 50 to pay in advance, and a credit line of
/// 5.
fn voucher() -> World {
    let mut world = three_members();
    world.play(
        "account E1; create TEA YZ 0 voucher | terms TEA 5 from C at E1 until 1000000 | mint 2 TEA B; mint 50 CZK E
         clear BK TEA => settlement_malformed | by C clear YZ TEA => unauthorised | by A clear YZ TEA
         limit BK YZ none 5 | present B TEA code1 until 60000",
    );
    world
}

#[test]
fn a_cleared_redemption_is_paid_in_advance_up_to_the_credit_line() {
    voucher().play(
        "accept code1 E1 20 sale 1 | show CZK of C A E E1 => 95 105 45 5 | present B TEA code2 until 60000
         accept code2 E1 20 sale 2 | show CZK of C A E E1 => 90 105 45 10
         at +100000 cycle 1 | show CZK of C A E E1 => 90 100 50 10",
    );
}

#[test]
fn the_fund_pays_the_merchant_directly_where_clearing_cannot() {
    for step in [
        "unclear YZ TEA",
        "limit BK YZ none 4",
        "freeze E new",
        "freeze A all",
        "hold E B 46CZK",
        "propose YZ suspend:BK; vote BK 2 yes",
        "leave BK",
    ] {
        let mut world = voucher();
        world.play(step).play("accept code1 E1 20 | show CZK of C A E1 => 95 100 5");
        assert_eq!(queue(&world, "YZ"), []);
    }
}

#[test]
fn a_reversed_redemption_leaves_everybody_as_before_once_the_cycle_closes() {
    voucher().play(
        "accept code1 E1 20 | reverse code1 | show TEA of B => 2 | at +100000 cycle 1
         show CZK of C A E E1 => 100 100 50 0",
    );
}

#[test]
fn points_convert_in_blocks_and_their_issuers_settle_the_price() {
    three_members().play(
        "create GEM YZ 0; declare GEM pause; create ORE BK 0; mint 50 GEM B | convert B 10 3 => no_tariff
         by YZ tariff 10 3 2 => unauthorised | by BK tariff 10 3 2 => unauthorised
         tariff 0 3 2 => settlement_malformed | by YZ,BK tariff 10 3 2 | convert B 10 3 => credit_line_exceeded
         limit BK YZ none 6 | by YZ,BK convert B 20 6 => unauthorised | convert B 15 3 => tariff_not_met
         convert B 20 7 => tariff_not_met | by B convert B 20 6 | show GEM => 30 | show ORE of B => 6
         convert B 20 6 => credit_line_exceeded | pause GEM | convert B 10 3 => asset_paused | resume GEM; freeze B new
         convert B 10 3 => account_frozen | at +100000 cycle 1 | show CZK of A E => 96 4 | unfreeze B; convert B 30 9
         untariff NEW => settlement_malformed | by BK untariff BK | convert B 10 3 => no_tariff
         mint 10 GEM B; tariff 10 3 2; limit BK YZ none 99 | propose YZ suspend:BK; vote BK 2 yes
         convert B 10 3 => institution_inactive",
    );
}

#[test]
fn one_issuer_proposes_a_tariff_and_the_other_accepts_exactly_that() {
    const POINTS: &str = "open E; clearing 100000; create GEM YZ 0; create ORE BK 0 | join A; join E; mint 50 GEM B";
    let script = Script { protocol: 6, ..SCRIPT };
    script.play(POINTS).play(
        "by BK take-tariff BK 10 3 2 => tariff_not_proposed | by BK offer-tariff YZ 10 3 2 => unauthorised
         by YZ offer-tariff YZ 10 0 2 => settlement_malformed | by YZ offer-tariff YZ 10 3 2 | convert B 10 3 => no_tariff
         by YZ take-tariff YZ 10 3 2 => tariff_not_proposed | by BK take-tariff BK 10 3 9 => tariff_not_proposed
         by BK offer-tariff BK none | by BK take-tariff BK 10 3 2 => tariff_not_proposed
         by YZ offer-tariff YZ none => tariff_not_proposed | by YZ offer-tariff YZ 10 3 2 | by BK take-tariff BK 10 3 2
         convert B 10 3 => credit_line_exceeded | by E credit-line BK YZ 2 => unauthorised | by BK credit-line BK YZ 2
         convert B 10 3 | convert B 10 3 => credit_line_exceeded
         by YZ untariff YZ | by BK take-tariff BK 10 3 2 => tariff_not_proposed",
    );
    let limited = "limit YZ BK 1 0 | credit-line YZ BK 9 | owe YZ BK:5 | at +100000 cycle 1 | show CZK of E => 0";
    script.play(POINTS).play(limited);
    Script { protocol: 5, ..SCRIPT }.play(POINTS).play("offer-tariff YZ 10 3 2 => protocol_not_active");
    let history = format!("{POINTS} | offer-tariff YZ 10 3 2 | take-tariff BK 10 3 2 | offer-tariff BK 10 3 4");
    assert_eq!(script.audit_history(&history, |_| {}), Vec::<String>::new());
}

#[test]
fn the_audit_notices_an_obligation_that_has_left_its_queue() {
    let found = three_members().play("owe YZ BK:5 BK:7").audit_after(|value| {
        if let StateValue::Settlement(state) = value
            && let State::Page(queued) = &mut **state
        {
            *queued = listed(queued.iter().skip(1).cloned());
        }
    });
    assert_eq!(found, "what YZ owes in CZK does not match its queue");
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[
            (
                "settlement cycle",
                "open E; clearing 9000 | join A; join E | owe YZ BK:150 BK:9 BK:80; owe BK YZ:90 | \
                 limit YZ BK 70 0; waive YZ 2 BK; prioritise YZ 1 1 | at +9000 cycle 1 | waive YZ 3 BK; leave BK",
            ),
            (
                "point conversion",
                "open E; clearing 9000; create GEM YZ 0; create ORE BK 0 | join A; join E; mint 50 GEM B | \
                 tariff 10 3 2; limit BK YZ none 6 | convert B 20 6 | untariff BK",
            ),
        ],
    );
}
