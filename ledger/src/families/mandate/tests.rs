use super::*;
use crate::testing::{START, Script, account, amount, asset, at, check_recorded, payment_of_step, time};
use syndic_types::calendar::DAY;
use syndic_types::instruction::Instruction as Any;

/// A grants B mandates in CZK, `m` unless `other` follows. `grant 30` allows 30 per collection, and takes the words `month`
/// (50 per calendar month), `anchored` (one per month from 31 January 2027), `notice` (a day), `weekly` (a week apart), `once`,
/// `business`, `platform` (for C), `brief` (valid for a minute), `idle` (lapses after a day) and `identified`
/// (A needs a customer check of level 2).
/// `collect ID 30` takes `for C`; `announce ID 30 OFFSET`; `reclaim STEP` refunds.
pub(crate) const SCRIPT: Script = Script { protocol: 3, verbs };

fn verbs(words: &[&str]) -> Option<Any> {
    let has = |word| words.contains(&word);
    let order = |id: &str| Order { run: "r".parse().unwrap(), id: id.parse().unwrap() };
    let limits = |each: &str| {
        let month = Limit { period: Period::Month, is_anchored: false, amount: Some(amount("50")), count: None };
        let anchored = Limit { period: Period::Month, is_anchored: true, amount: None, count: Some(1) };
        let periodic = [(month, "month"), (anchored, "anchored"), (month, "twice")].into_iter();
        let periodic: Vec<Limit> = periodic.filter(|(_, word)| has(word)).map(|(limit, _)| limit).collect();
        Limits { each: amount(each), periodic: List::try_from(periodic).unwrap() }
    };
    let action = match *words {
        ["grant", .., "until", _] => return (crate::families::restricted_key::tests::SCRIPT.verbs)(words),
        ["grant", each, ..] => {
            let scheme =
                [("once", Scheme::Once), ("business", Scheme::Business)].into_iter().find(|(word, _)| has(word));
            let terms = Terms {
                asset: asset("CZK"),
                payees: List::try_from(Vec::from_iter(has("platform").then(|| account("C")))).unwrap(),
                purpose: "loan".parse().unwrap(),
                scheme: scheme.map_or(Scheme::Core, |(_, scheme)| scheme),
                from: if has("anchored") { time("2027-01-31T00:00") } else { Timestamp::new(START) },
                until: if has("brief") { Timestamp::new(START + 60_000) } else { Timestamp::MAX },
                utc_offset: if has("month") { 480 } else { 0 },
                notice: if has("notice") { DAY } else { 0 },
                interval: if has("weekly") { 7 * DAY } else { 0 },
                dormant_after: if has("idle") { DAY } else { 1_096 * DAY },
                kyc_level: if has("identified") { 2 } else { 0 },
            };
            Action::Grant(terms, limits(each))
        }
        ["amend", each, ..] => Action::Amend(limits(each)),
        ["collect", id, units, ..] => Action::Collect(Collect {
            payee: account(if has("C") { "C" } else { "B" }),
            asset: asset(if has("PTS") { "PTS" } else { "CZK" }),
            amount: amount(units),
            order: order(id),
            end_to_end_id: None,
            remittance: None,
        }),
        ["announce", id, units, due] => {
            Action::Announce(order(id), amount(units), Timestamp::new(START + due.parse::<u64>().unwrap()))
        }
        ["refuse", id] => Action::Refuse(order(id)),
        ["pause"] => Action::Pause,
        ["resume"] => Action::Resume,
        ["revoke"] => Action::Revoke,
        ["surrender"] => Action::Surrender,
        ["reclaim", step, ..] => Action::Refund(payment_of_step(step)),
        ["ceiling", units] => {
            let limit = (units != "none").then(|| (Period::Week, amount(units)));
            return Some(
                Instruction::Ceiling { account: account("A"), asset: asset("CZK"), limit, utc_offset: 0 }.into(),
            );
        }
        ["guarantee", units] => {
            let (creditor, account) = (account("B"), account("C"));
            return Some(
                Instruction::Guarantee { creditor, account, asset: asset("CZK"), amount: amount(units) }.into(),
            );
        }
        _ => return crate::families::payment_return::tests::verbs(words),
    };
    let reference = if has("other") { "other" } else { "m" }.parse().unwrap();
    Some(Instruction::Mandate(MandateId { payer: account("A"), creditor: account("B"), reference }, action).into())
}

/// Checks a program after a grant. Each step is followed by `=>` and the code of its refusal, unless it is applied.
fn check(grant: &str, steps: &[&str]) {
    let steps = steps.iter().map(|step| match step.split_once(" => ") {
        Some((step, value)) if step.starts_with("show") => (step, value.to_owned()),
        Some((step, code)) => (step, format!("refused 0 {code}")),
        None => (*step, "applied".to_owned()),
    });
    let (program, expected): (Vec<_>, Vec<_>) = std::iter::once((grant, "applied".to_owned())).chain(steps).unzip();
    SCRIPT.check(&program.join(" | "), &expected.join(" | "));
}

#[test]
fn a_collection_is_made_once_by_the_creditor_and_within_its_limit() {
    check(
        "by A grant 30",
        &[
            "by A collect 1 30 => unauthorised",
            "collect 1 31 => mandate_collection_limit",
            "collect 1 30 PTS => mandate_other_asset",
            "collect 1 30 other => no_mandate",
            "by B collect 1 30",
            "collect 1 30 => order_repeated",
            "pay B C 1 CZK order r 1",
            "show A CZK => 70",
            "grant 99 => mandate_exists",
            "by B grant 99 other => unauthorised",
            "by B amend 99 => unauthorised",
            "amend 99",
            "collect 2 71 => short",
            "collect 2 70",
        ],
    );
    check("grant 30 once", &["collect 1 1", "collect 2 1 => mandate_used"]);
    SCRIPT.check("grant 0 | grant 1 month twice", "refused 0 mandate_malformed | refused 0 mandate_malformed");
    Script { protocol: 2, ..SCRIPT }.check("grant 30", "refused 0 protocol_not_active");
}

#[test]
fn a_calendar_month_ends_at_local_midnight_and_leaves_no_arrears() {
    check(
        "grant 50 month",
        &[
            "collect 1 20",
            "amend 49 month",
            &format!("{} collect 2 31 => mandate_period_limit", at("2026-11-30T15:59")),
            &format!("{} collect 2 31", at("2026-11-30T16:00")),
            &format!("{} mint 100 CZK A; collect 3 49", at("2027-06-01T00:00")),
            "collect 4 2 => mandate_period_limit",
            "collect 4 1",
        ],
    );
}

#[test]
fn anchored_months_follow_the_month_ends_without_drifting() {
    let step = |day: &str, rest: &str| format!("{} collect {rest}", at(&format!("2027-{day}")));
    check(
        "grant 9 anchored",
        &[
            &step("01-30T23:59", "1 1 => mandate_not_yet_valid"),
            &step("01-31T00:00", "1 1"),
            &step("02-27T23:59", "2 1 => mandate_count_limit"),
            &step("02-28T00:00", "2 1"),
            &step("03-30T23:59", "3 1 => mandate_count_limit"),
            &step("03-31T00:00", "3 1"),
            &step("09-29T23:59", "4 1"),
            "collect 5 1 => mandate_count_limit",
            &step("09-30T00:01", "5 1"),
        ],
    );
}

#[test]
fn one_ceiling_binds_all_mandates_of_an_account() {
    check(
        "grant 30; grant 30 other; ceiling 40",
        &[
            "collect 1 30",
            "collect 2 11 other => mandate_ceiling",
            "by B ceiling none => unauthorised",
            "ceiling 41",
            "collect 2 11 other",
            "collect 3 1 => mandate_ceiling",
            &format!("{} collect 3 30", at("2026-11-30T00:00")),
            "ceiling none",
            "collect 4 29",
        ],
    );
}

#[test]
fn a_collection_with_notice_must_match_its_announcement_and_can_be_refused() {
    check(
        "grant 30 notice",
        &[
            "collect 1 30 => collection_not_announced",
            "announce 1 30 86400000 => notice_too_short",
            "announce 1 30 90000000; announce 2 30 90000000; announce 3 30 90000000",
            "announce 1 20 90000000 => collection_announced",
            "by B refuse 2 => unauthorised",
            "by A refuse 2",
            "at +89999999 collect 1 30 => collection_not_due",
            "at +90000000 collect 1 29 => collection_not_announced",
            "collect 2 30 => collection_refused",
            "at +349199999 collect 1 30",
            "at +349200000 collect 3 30 => collection_not_announced",
        ],
    );
}

#[test]
fn pausing_and_revoking_take_effect_at_once_even_for_a_frozen_payer() {
    check(
        "grant 30",
        &[
            "by A pause",
            "collect 1 1 => mandate_paused",
            "by B resume => unauthorised",
            "resume; collect 1 1",
            "freeze A new",
            "collect 2 1 => account_frozen",
            "by A revoke",
            "collect 2 1 => mandate_revoked",
            "collect 1 1 => order_repeated",
            "pause => mandate_revoked",
            "at +15000000 unfreeze A; grant 30",
            "by B surrender",
        ],
    );
    check("grant 30 brief", &["at +59999 collect 1 1", "at +60000 collect 2 1 => mandate_expired"]);
    check("grant 30 idle", &["at +86400999 collect 1 1", "at +172800999 collect 2 1 => mandate_dormant"]);
    check("grant 30 weekly", &["collect 1 1", "at +604801999 collect 2 1 => collection_too_soon", "collect 2 1"]);
}

#[test]
fn a_platform_collects_only_for_the_named_sub_merchants() {
    check(
        "grant 30 platform",
        &["collect 1 30 => mandate_other_payee", "by B collect 1 30 for C", "show C CZK => 130", "show B CZK => 100"],
    );
    check("grant 30", &["collect 1 30 for C => mandate_other_payee"]);
}

#[test]
fn the_payer_takes_a_collection_back_once_within_eight_weeks() {
    check(
        "grant 30 month",
        &[
            "collect 1 30",
            "collect 2 20",
            "by B reclaim 2 => unauthorised",
            "reclaim 2 other => collection_not_refundable",
            "return 10 1 of 2 30",
            "by A reclaim 2",
            "show A CZK => 80",
            "reclaim 2 => collection_not_refundable",
            "return 1 3 of 2 30 => already_returned",
            "collect 3 1 => mandate_period_limit",
            "at +4838403000 reclaim 3 => collection_not_refundable",
        ],
    );
    check("grant 30", &["collect 1 30", "revoke", "at +4838401999 reclaim 2", "show A CZK => 100"]);
    check("grant 30 business", &["collect 1 30", "reclaim 2 => collection_not_refundable"]);
}

#[test]
fn a_guarantee_pays_what_the_creditor_cannot_up_to_its_amount() {
    check(
        "grant 30",
        &[
            "collect 1 30",
            "collect 2 30",
            "burn 160 CZK B; close B",
            "reclaim 2 => refund_unfunded",
            "by YZ guarantee 59 => unauthorised",
            "by C guarantee 59 => unauthorised",
            "by YZ,C guarantee 59",
            "by A reclaim 2",
            "show C CZK => 70",
            "reclaim 3 => refund_unfunded",
            "by YZ guarantee 0",
            "guarantee 0 => no_change",
        ],
    );
}

#[test]
fn the_platform_pays_a_refund_and_not_its_sub_merchant() {
    check("grant 30 platform", &["collect 1 30 for C", "reclaim 2", "show C CZK => 130", "show B CZK => 70"]);
}

#[test]
fn limits_change_neither_beside_a_collection_nor_during_a_freeze() {
    check(
        "grant 50 month",
        &[
            "ceiling 60",
            "collect 1 50",
            "ceiling none; ceiling 60",
            "amend 50; collect 2 1; amend 50 month => mandate_change_with_collection",
            "announce 2 1 40000000000 => collection_due_too_late",
            "freeze A new",
            "pause",
            "resume => account_frozen",
            "amend 99 => account_frozen",
            "ceiling none => account_frozen",
        ],
    );
}

#[test]
fn a_mandate_that_requires_a_customer_check_needs_it_at_the_grant_and_at_each_collection() {
    SCRIPT.play(
        "grant 30 identified => kyc_level_too_low | identify A 1 passport 1d | grant 30 identified => kyc_level_too_low
         identify A 2 passport 1d | grant 30 identified | at +1d-1 collect 1 1 | at +1d collect 2 1 => kyc_level_too_low
         identify A 3 passport 2d | collect 2 1 | unidentify A | collect 3 1 => kyc_level_too_low | by A reclaim 6",
    );
}

#[test]
fn the_invariant_notices_a_collection_beyond_the_limit() {
    let is_mandate = |(key, _): &(StateKey, StateValue)| matches!(key, StateKey::Mandate(Key::Mandate(..)));
    let entry = |program| SCRIPT.history(program).1.into_iter().find(is_mandate).unwrap();
    let ((key, before), (_, mut after)) = (entry("grant 50 month"), entry("grant 50 month | collect 1 50"));
    let holds = |after: &StateValue| {
        let touched = [crate::state::Touched { key: &key, before: Some(&before), after: Some(after) }];
        let now = Timestamp::new(START + 2_000);
        checks::mandates_keep_their_limits(&crate::checks::TransactionChange {
            now,
            order_retention: 0,
            touched: &touched,
            postings: &[],
        })
    };
    assert!(holds(&after));
    let StateValue::Mandate(state) = &mut after else { panic!() };
    let State::Mandate(mandate) = &mut **state else { panic!() };
    mandate.meters = List::try_from(vec![Meter { amount: amount("51"), ..mandate.meters[0] }]).unwrap();
    assert!(!holds(&after));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[
            (
                "mandate",
                "grant 30 month; ceiling 40; guarantee 50 | collect 1 30 | reclaim 2 | amend 9; pause; resume; revoke",
            ),
            ("announcement", "grant 30 notice | announce 1 30 90000000; refuse 1 | surrender"),
        ],
    );
}

#[test]
fn a_restricted_key_collects_within_its_limit_for_any_payee_and_never_acts_as_a_payer() {
    let check = |steps: &str, expected: &str| {
        let keys = "grant B app collect 30CZK until 60000; grant A own collect 30CZK until 60000; grant B old transfer 30CZK until 60000";
        let steps = format!("unlimited | grant 30 | grant 30 platform other | {keys} | {steps}");
        Script { protocol: 5, ..SCRIPT }.check(&steps, &format!(" | applied | applied | applied | {expected}"));
    };
    check(
        "by app collect 1 20 | by app collect 1 20 | by app collect 2 11 for C other | by app collect 2 10 for C other \
         | by app collect 3 1 | show A CZK",
        "applied | refused 0 order_repeated | refused 0 key_daily_limit | applied | refused 0 key_daily_limit | 70",
    );
    check("by app announce 1 30 50000 | by app surrender", "applied | applied");
    for step in
        ["by old collect 1 1", "by app pay B A 1 CZK", "by own amend 99", "by own revoke", "by own ceiling none"]
    {
        check(step, "refused 0 key_not_permitted");
    }
    Script { protocol: 4, ..SCRIPT }.check("grant B app collect 30CZK until 60000", "refused 0 protocol_not_active");
}
