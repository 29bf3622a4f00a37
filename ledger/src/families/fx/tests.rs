use super::*;
use crate::state::StateRead;
use crate::testing::families::fx::verbs;
use crate::testing::{Script, account, after, asset, check_recorded, invariant_holds};
use proptest::prelude::*;
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

const SCRIPT: Script = Script { protocol: 3, verbs };
const FUNDS: &str = "open D; currency EUR BK; currency USD BK; mint 100 EUR B; mint 100 USD B; mint 100 USD D";

#[test]
fn a_payment_follows_the_quote_after_fees_and_the_payers_worst_rate() {
    // 50 less 10 % and 2 is 43, which buys 8. Exactly 8 need 40, and 47 is the least that leaves 40.
    SCRIPT.play(FUNDS).play(
        "by A quote B 5CZK 1EUR => unauthorised | by B quote B 5CZK 1EUR share 1000 fee 2
         by B,C send A C 50CZK 8EUR B:EUR => unauthorised | send A C 50CZK 9EUR B:EUR => fx_rate_worse
         send A C 7CZK 1EUR B:EUR => fx_amount_out_of_range | by A send A C 50CZK 7EUR B:EUR
         show CZK of A B => 50 150 | show EUR of B C => 92 8 | deliver A A 46CZK 8EUR B:EUR => fx_rate_worse
         deliver A A 50CZK 8EUR B:EUR | show CZK of A B => 3 197 | show EUR of A B => 8 84",
    );
    Script { protocol: 2, ..SCRIPT }.play("quote B 5CZK 1PTS => protocol_not_active");
}

#[test]
fn a_quote_ends_at_its_limit_its_withdrawal_or_its_expiry() {
    SCRIPT.play(FUNDS).play(
        "quote B 1CZK 1EUR limit 5 | send A C 3CZK 1EUR B:EUR | send A C 3CZK 1EUR B:EUR => quote_limit_exceeded
         send A C 2CZK 1EUR B:EUR | by A unquote B CZK EUR => unauthorised | by B unquote B CZK EUR
         send A C 1CZK 1EUR B:EUR => no_quote | quote B 1CZK 1EUR | send C A 1EUR 1CZK B:CZK => no_quote
         at +49999 send A C 1CZK 1EUR B:EUR | at +50000 send A C 1CZK 1EUR B:EUR => no_quote
         quote B 1CZK 1EUR => time_passed",
    );
}

#[test]
fn quotes_and_routes_that_cannot_work_are_refused() {
    SCRIPT.play(FUNDS).play(
        "quote B 0CZK 1EUR => fx_malformed | quote B 1CZK 0EUR => fx_malformed | quote B 1CZK 1CZK => fx_malformed
         quote B 1CZK 1EUR share 10000 => fx_malformed | quote B 1CZK 1EUR limit 0 => fx_malformed
         quote B 1CZK 1GBP => no_asset | quote B 1CZK maxEUR; quote B 1EUR 1CZK | send A C 1CZK 1EUR => fx_malformed
         send A C 1CZK 1CZK B:EUR B:CZK => fx_malformed | send A C 2CZK 1EUR B:EUR => fx_amount_out_of_range",
    );
}

#[test]
fn a_payment_through_an_intermediate_currency_makes_all_legs_or_none() {
    SCRIPT.play(FUNDS).play(
        "quote B 5CZK 1EUR; quote D 1EUR 9USD; quote B 1EUR 2USD | send A C 60CZK 1USD B:EUR D:USD => short
         show CZK of A B => 100 100 | send A C 54CZK 90USD B:EUR D:USD
         show CZK of A B => 46 154 | show EUR of A B D => 0 90 10 | show USD of C D => 90 10
         deliver A C 46CZK 5USD B:EUR B:USD | show CZK of A => 31 | show EUR of B => 90 | show USD of B C => 95 95",
    );
}

#[test]
fn any_freeze_stops_payer_and_provider_and_only_a_full_one_the_payee() {
    for (freeze, result) in [
        ("A new", "account_frozen"),
        ("A all", "account_frozen"),
        ("B new", "account_frozen"),
        ("B EUR new", "holding_frozen"),
        ("B CZK all", "holding_frozen"),
        ("C new", "applied"),
        ("C all", "account_frozen"),
    ] {
        SCRIPT.play(FUNDS).play(&format!(
            "quote B 1CZK 1EUR | freeze {freeze} | send A C 5CZK 5EUR B:EUR => {result} | unquote B CZK EUR"
        ));
    }
}

/// Checks a property of seeded quotes and amounts of all magnitudes.
fn for_all(property: impl Fn(Quote, Amount)) {
    let number = || (any::<u64>(), 0..64u32).prop_map(|(bits, shift)| (bits >> shift).max(1));
    let fees = prop_oneof![Just((0, 0)), (0..WHOLE, 0..1_000u64)];
    let config = ProptestConfig { cases: 20_000, failure_persistence: None, ..ProptestConfig::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let result = runner.run(&(number(), number(), fees, number()), |(takes, gives, (fee_basis_points, fee), units)| {
        let (fee, limit, expires) = (Amount::new(fee), Amount::MAX, Timestamp::MAX);
        property(Quote { takes, gives, fee_basis_points, fee, limit, expires }, Amount::new(units));
        Ok(())
    });
    result.unwrap();
}

#[test]
fn no_round_trip_at_the_inverse_rate_gains_a_unit() {
    for_all(|quote, units| {
        let route = [quote, Quote { takes: quote.gives, gives: quote.takes, ..quote }];
        for is_received in [false, true] {
            assert!(fx::amounts(&route, units, is_received).is_none_or(|amounts| amounts[2] <= amounts[0]));
        }
    });
}

#[test]
fn the_input_for_an_amount_is_the_least_that_buys_it() {
    for_all(|quote, wanted| {
        // In 128 bits, so that an output beyond 64 bits still counts as enough.
        let buys = |input: u64| {
            let net = (u128::from(input) * u128::from(WHOLE - quote.fee_basis_points) / 10_000)
                .saturating_sub(quote.fee.get().into());
            net * u128::from(quote.gives) >= u128::from(wanted.get()) * u128::from(quote.takes)
        };
        let Some(input) = quote.input(wanted) else { return assert!(!buys(u64::MAX)) };
        assert!(buys(input.get()) && !buys(input.get() - 1));
        assert!(quote.output(input).is_none_or(|output| output >= wanted));
        assert!(quote.output(input.saturating_sub(1)) < Some(wanted));
    });
}

#[test]
fn the_invariant_notices_the_use_of_an_expired_quote() {
    let key = StateKey::Fx(Key(asset("CZK"), asset("PTS"), account("B")));
    let entry = SCRIPT.play("quote B 1CZK 1PTS").get(&key).unwrap();
    let holds = |now| invariant_holds(quotes_are_usable, after(now), key, (None, entry.as_ref()));
    assert_eq!(["49999", "50000"].map(holds), [true, false]);
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[(
            "currency exchange",
            "mint 50 PTS B; quote B 5CZK 1PTS share 1000 fee 2 | send A C 50CZK 8PTS B:PTS | \
             deliver A C 50CZK 8PTS B:PTS | unquote B CZK PTS",
        )],
    );
}
