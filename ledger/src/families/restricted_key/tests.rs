use super::*;
use crate::testing::{START, Script, actor, amount, asset, check_recorded, key};
use proptest::prelude::*;
use syndic_types::families::restricted_key::Limit;

/// `grant A till transfer,gift 30CZK until 60000`, with a prefix such as `TEA*` or `-` in place of the limit; `revoke A till`.
pub(in crate::families) const SCRIPT: Script = Script {
    protocol: 3,
    verbs: |words| match *words {
        ["grant", owner, name, permissions, limit, "until", until] => {
            let permissions = permissions.split(',').filter(|name| *name != "-").map(permission);
            let limits = limit.strip_suffix("CZK").map(|units| Limit { asset: asset("CZK"), amount: amount(units) });
            let terms = Terms {
                permissions: List::try_from(permissions.collect::<Vec<_>>()).unwrap(),
                daily_limits: List::try_from(Vec::from_iter(limits)).unwrap(),
                asset_prefix: limit.strip_suffix('*').unwrap_or_default().parse().unwrap(),
                until: Timestamp::new(START + until.parse::<u64>().unwrap()),
                label: name.parse().unwrap(),
            };
            Some(Instruction::Grant(Key { owner: actor(owner), key: key(name) }, terms).into())
        }
        ["revoke", owner, name] => Some(Instruction::Revoke(Key { owner: actor(owner), key: key(name) }).into()),
        ["once", by, text] => {
            let key = text.parse().unwrap();
            Some(syndic_types::families::idempotency::Instruction::Claim { by: actor(by), key }.into())
        }
        _ => None,
    },
};

fn permission(name: &str) -> Permission {
    use Permission::*;
    let all = [Read, Transfer, Refund, Hold, Gift, Offer, Auction, Request, Present, Redeem, Reverse, Record, Campaign];
    all.into_iter()
        .chain([PayOnce, Teller, Officer, Capped, Collect, Payout])
        .find(|each| format!("{each:?}").to_lowercase() == name)
        .unwrap()
}

const CAMPAIGN: &str = "create TEA BK 0 voucher; terms TEA 5 from C at B until 60000; mint 2 TEA A";

#[test]
fn a_till_redeems_and_reverses_but_does_not_spend() {
    SCRIPT.check(
        &format!(
            "{CAMPAIGN} | grant B till redeem,reverse - until 60000 | present A TEA code1 until 60000 \
             | by till,code1 accept code1 B 18 | show B CZK | by till pay B A 1 CZK | by till reverse code1 | show B CZK"
        ),
        "applied | applied | applied | applied | 105 | refused 0 key_not_permitted | applied | 100",
    );
}

#[test]
fn a_key_with_every_permission_changes_no_keys_and_lets_nobody_debit_the_account_later() {
    let grant = "grant A app read,transfer,refund,hold,gift,offer,auction,request,present,redeem,reverse,record 100CZK until 60000";
    let before =
        "create TEA BK 0 voucher; mint 4 PTS B | auction B 4PTS sealed for 10CZK second until 20000 reveal until 40000";
    for (signers, instruction) in [
        ("app", "keys A app"),
        ("app", "label A x"),
        ("app", "burn 1 CZK A"),
        ("app", "grant A other transfer 100CZK until 60000"),
        ("app", "revoke A app"),
        ("app", "seal A 30"),
        ("app,BK", "terms TEA 5 from A at B until 60000"),
    ] {
        SCRIPT.check(
            &format!("{before} | {grant} | by {signers} {instruction}"),
            "applied | applied | applied | refused 0 key_not_permitted",
        );
    }
}

#[test]
fn paying_and_reserving_count_against_the_limit_and_what_comes_back_does_not_lift_it() {
    SCRIPT.check(
        "grant A app transfer,offer 30CZK until 60000 | by app pay A B 10 CZK | by app offer A 15CZK for 5PTS until 60000 \
         | by app return offer; pay A B 6 CZK | by app,B pay B A 50 CZK; pay A B 6 CZK | by app pay A B 5 CZK | pay A B 20 CZK",
        "applied | applied | applied | refused 1 key_daily_limit | refused 1 key_daily_limit | applied | applied",
    );
    SCRIPT.check(
        "mint 5 PTS A | grant A app transfer 30CZK until 60000 | by app pay A B 1 PTS",
        "applied | applied | refused 0 key_daily_limit",
    );
}

#[test]
fn a_key_ends_with_its_expiry_its_revocation_or_new_keys_of_its_owner() {
    let grant = "grant A app transfer 30CZK until 50000";
    let pay = "by app pay A B 1 CZK";
    SCRIPT.check(&format!("{grant} | at +49999 {pay} | at +50000 {pay}"), "applied | applied | refused 0 key_expired");
    SCRIPT.check(
        &format!("{grant} | freeze A all | revoke A app | unfreeze A | {pay} | revoke A app"),
        "applied | applied | applied | applied | refused 0 unauthorised | refused 0 no_restricted_key",
    );
    SCRIPT.check(&format!("{grant} | keys A A2 | {pay}"), "applied | applied | refused 0 unauthorised");
    SCRIPT.check(&format!("{grant} | by app pay B A 1 CZK"), "applied | refused 0 unauthorised");
    SCRIPT.check(&format!("{grant} | by app,w,x,y,z pay A B 1 CZK"), "applied | refused 0 unauthorised");
    let (_, state) = SCRIPT.history(&format!("{grant} | at +3600000 pay A B 1 CZK"));
    assert!(!state.keys().any(|key| matches!(key, StateKey::RestrictedKey(_))), "it is deleted");
}

#[test]
fn a_merchant_runs_campaigns_under_its_prefix_and_never_issues_a_currency() {
    let grant = "grant BK shop campaign TE* until 60000";
    SCRIPT.check(
        &format!("{grant} | by shop,C {CAMPAIGN} | by shop mint 1 TEA B | by shop create COF BK 0 voucher | by shop mint 1 PTS A"),
        "applied | applied | applied | refused 0 key_not_permitted | refused 0 key_not_permitted",
    );
    SCRIPT.check(&format!("{grant} | by shop {CAMPAIGN}"), "applied | refused 1 unauthorised");
    SCRIPT.check(
        "grant YZ shop campaign C* until 60000 | by shop mint 1 CZK A | by shop open D | by shop once YZ k",
        "applied | refused 0 key_not_permitted | refused 0 key_not_permitted | refused 0 key_not_permitted",
    );
}

#[test]
fn only_a_key_that_spends_can_use_idempotency_keys() {
    SCRIPT.check(
        "grant A app transfer 30CZK until 60000; grant A viewer read,redeem - until 60000 | by viewer once A k \
         | by app pay A B 30 CZK; once A k | by app pay A B 30 CZK; once A k",
        "applied | refused 0 key_not_permitted | applied | refused 1 idempotency_key_repeated",
    );
}

#[test]
fn from_protocol_5_a_key_can_make_what_it_signs_idempotent_but_cannot_use_up_keys() {
    let check = |protocol: u32, steps: &str, expected: &str| {
        let steps = format!("grant A app record - until 60000 | {steps}");
        Script { protocol, ..SCRIPT }.check(&steps, &format!("applied | {expected}"));
    };
    check(4, "by app once A k; record A deed", "refused 0 key_not_permitted");
    check(
        5,
        "by app once A k; record A deed | by app record A deed; once A k",
        "applied | refused 1 idempotency_key_repeated",
    );
    for steps in [
        "by app once A k",
        "by app,B once A k; record B deed",
        "by app once A k; once A l; once A m; record A deed",
        "by app once A decision:1; record A deed",
    ] {
        check(5, steps, "refused 0 key_not_permitted");
    }
}

#[test]
fn terms_that_make_no_sense_are_refused() {
    for terms in [
        "A k - -",
        "A k gift,transfer -",
        "A k gift,gift -",
        "A k campaign T*",
        "A k gift T*",
        "YZ k campaign -",
        "YZ k transfer -",
    ] {
        SCRIPT.check(&format!("grant {terms} until 60000"), "refused 0 key_terms_malformed");
    }
    SCRIPT.check(
        "grant A k gift - until 0 | grant A k gift - until 9999999",
        "refused 0 time_passed | refused 0 time_too_far",
    );
    SCRIPT.check("by B grant A k gift - until 60000", "refused 0 unauthorised");
    Script { protocol: 2, ..SCRIPT }.check("grant A k gift - until 60000", "refused 0 protocol_not_active");
}

proptest! {
    /// The model: a sum that begins again at midnight. The grant is made half a minute before one.
    #[test]
    fn the_limit_holds_for_each_day(limit in 0..40u64, steps in proptest::collection::vec((1..5_000u64, 1..12u64), 1..9)) {
        const MIDNIGHT: u64 = 86_400_000;
        let mut now = MIDNIGHT - 15_000;
        let mut program = format!("at +{now} grant A app transfer {limit}CZK until {}", now + 60_000);
        let (mut expected, mut spent) = ("applied".to_owned(), [0, 0]);
        for (pause, units) in steps {
            now += pause;
            program += &format!(" | at +{now} by app pay A B {units} CZK");
            let today = &mut spent[usize::from(now >= MIDNIGHT)];
            let fits = *today + units <= limit;
            *today += if fits { units } else { 0 };
            expected += if fits { " | applied" } else { " | refused 0 key_daily_limit" };
        }
        SCRIPT.check(&program, &expected);
    }
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let programs = [
        (
            "restricted key grant",
            "grant A app transfer 30CZK until 60000 | by app pay A B 20 CZK | by app pay A B 20 CZK",
        ),
        ("restricted key revoke", "grant A app transfer 30CZK until 60000 | revoke A app"),
    ];
    check_recorded(SCRIPT, page, &programs);
}

#[test]
fn a_key_that_may_make_gifts_may_pause_them() {
    SCRIPT.play(
        "grant A desk gift - until 60000 | grant A till redeem - until 60000
         by till campaign A pause CZK => key_not_permitted | by desk campaign A pause CZK",
    );
}
