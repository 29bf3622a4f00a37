use super::*;
use crate::genesis_state;
use syndic_types::account::{AccountNumber, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::codec::{List, Version};
use syndic_types::genesis::{Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::numbers::{Timestamp, Weight};
use syndic_types::signature::SecretKey;

fn account() -> AccountId {
    AccountId { institution: "YZ".parse().unwrap(), number: AccountNumber::from(1) }
}

fn asset() -> AssetCode {
    "CZK".parse().unwrap()
}

fn state() -> BTreeMap<StateKey, StateValue> {
    let keys = KeySet::single(SecretKey::from_seed(&[1; 32]).public());
    let institution = GenesisInstitution {
        code: "YZ".parse().unwrap(),
        name: "bank".parse().unwrap(),
        operator: keys.clone(),
        node_key: None,
        candidate: None,
        stake: Weight::new(1),
        approvals: List::new(),
    };
    let terms = GenesisAsset {
        asset: asset(),
        issuer: "YZ".parse().unwrap(),
        kind: AssetKind::Currency,
        decimals: 2,
        name: "koruna".parse().unwrap(),
        supply_max: Some(Amount::new(100)),
        powers: Powers { freeze: Power::Never },
    };
    let holdings = List::try_from(vec![(asset(), Amount::new(100))]).unwrap();
    let open = GenesisAccount { account: account(), keys, label: "member".parse().unwrap(), holdings };
    let genesis = Genesis {
        version: Version,
        name: "audit".parse().unwrap(),
        created: Timestamp::new(1),
        parameters: Parameters::DEFAULT,
        institutions: List::try_from(vec![institution]).unwrap(),
        assets: List::try_from(vec![terms]).unwrap(),
        accounts: List::try_from(vec![open]).unwrap(),
    };
    genesis.check().unwrap();
    genesis_state(&genesis)
}

/// Audits the genesis state after a change; `expected` are the violations, in order.
fn check(change: impl FnOnce(&mut BTreeMap<StateKey, StateValue>), expected: &[Violation]) {
    let mut state = state();
    change(&mut state);
    assert_eq!(audit(state.into_iter()).violations, expected);
}

fn set_holding(state: &mut BTreeMap<StateKey, StateValue>, units: u64) {
    let Some(StateValue::Holding(holding)) = state.get_mut(&StateKey::Holding(account(), asset())) else { panic!() };
    holding.available = Amount::new(units);
}

#[test]
fn a_sound_state_has_no_violation_and_its_totals_are_told() {
    let report = audit(state().into_iter());
    let expected = AssetAudit { asset: asset(), decimals: 2, supply: Amount::new(100), held: 100, holders: 1 };
    assert_eq!((report.assets, report.accounts, report.holdings, report.violations), (vec![expected], 1, 1, vec![]));
}

#[test]
fn a_holding_that_the_supply_does_not_cover_is_found() {
    check(
        |state| set_holding(state, 101),
        &[Violation::SupplyDiffers { asset: asset(), supply: Amount::new(100), held: 101 }],
    );
}

#[test]
fn a_supply_above_its_bound_is_found() {
    check(
        |state| {
            set_holding(state, 101);
            let Some(StateValue::Asset(asset)) = state.get_mut(&StateKey::Asset(asset())) else { panic!() };
            asset.supply = Amount::new(101);
        },
        &[Violation::SupplyAboveBound { asset: asset(), supply: Amount::new(101), max: Amount::new(100) }],
    );
}

#[test]
fn holdings_of_nobody_of_nothing_and_miscounted_ones_are_found() {
    check(|state| drop(state.remove(&StateKey::Account(account()))), &[Violation::UnknownAccount(account())]);
    check(|state| drop(state.remove(&StateKey::Asset(asset()))), &[Violation::UnknownAsset(asset())]);
    check(
        |state| set_holding(state, 0),
        &[
            Violation::EmptyHolding { account: account(), asset: asset() },
            Violation::SupplyDiffers { asset: asset(), supply: Amount::new(100), held: 0 },
            Violation::HoldingsMiscounted { account: account(), recorded: 1, found: 0 },
        ],
    );
}

#[test]
fn a_value_of_another_kind_and_a_closed_account_that_holds_are_found() {
    check(
        |state| {
            let value = state[&StateKey::Parameters].clone();
            state.insert(StateKey::Chain, value);
        },
        &[Violation::WrongKind(StateKey::Chain)],
    );
    check(
        |state| {
            let Some(StateValue::Account(account)) = state.get_mut(&StateKey::Account(account())) else { panic!() };
            account.status = AccountStatus::Closed;
        },
        &[Violation::ClosedAccountHolds(account())],
    );
}

/// Audits what a program leaves after a change of its values; `expected` are the violations, in order.
fn check_after(program: &str, change: fn(&mut StateValue), expected: &[Violation]) {
    let (_, mut state) = crate::testing::history_of(program);
    assert!(audit(state.clone().into_iter()).violations.is_empty(), "{program}");
    state.values_mut().for_each(change);
    assert_eq!(audit(state.into_iter()).violations, expected);
}

/// A has redeemed a voucher at B and shows another. Terms: passed on once, one for each holder, 9 CZK in all.
const VOUCHERS: &str = "create TEA BK 0 voucher ; terms TEA 5^1#1$9 from C at B until 300000 ; mint 10 TEA A | present A TEA code1 until 50000 | accept code1 B 80 | present A TEA code2 until 50000";

#[test]
fn vouchers_beyond_their_terms_are_found() {
    let asset: AssetCode = "TEA".parse().unwrap();
    let terms = |change: fn(&mut StateValue), violation| check_after(VOUCHERS, change, &[violation]);
    let (budget, paid) = (Amount::new(9), Amount::new(10));
    let change = |value: &mut StateValue| {
        if let StateValue::VoucherTerms(state) = value {
            state.paid = Amount::new(10);
        }
    };
    terms(change, Violation::BudgetExceeded { asset, budget, paid });
    let change = |value: &mut StateValue| {
        if let StateValue::VoucherTerms(state) = value {
            state.redeemed = 0;
        }
    };
    terms(change, Violation::RedemptionsMissing(asset));
    let change = |value: &mut StateValue| {
        if let StateValue::VoucherHolder(state) = value {
            state.redeemed = 2;
        }
    };
    terms(change, Violation::RedeemedTooOften { account: account(), asset, redeemed: 2, most: 1 });
    let change = |value: &mut StateValue| {
        if let StateValue::Sale(state) = value {
            state.paid = Amount::new(4);
        }
    };
    let merchant = AccountId { number: AccountNumber::from(2), ..account() };
    terms(change, Violation::SaleMiscounted(merchant));
}

#[test]
fn vouchers_that_are_miscounted_or_have_no_terms_are_found() {
    let asset: AssetCode = "TEA".parse().unwrap();
    let miscounted =
        |change| check_after(VOUCHERS, change, &[Violation::VouchersMiscounted { account: account(), asset }]);
    miscounted(|value| {
        if let StateValue::VoucherHolder(state) = value {
            state.shown = Amount::ZERO;
        }
    });
    // One was redeemed: nine are left.
    miscounted(|value| {
        if let StateValue::VoucherHolder(state) = value {
            state.passed = List::try_from(vec![Amount::new(10)]).unwrap();
        }
    });
    let (_, mut state) = crate::testing::history_of(VOUCHERS);
    state.remove(&StateKey::VoucherTerms(asset));
    assert_eq!(audit(state.into_iter()).violations, [Violation::NoTerms(asset)]);
}

#[test]
fn a_request_that_was_paid_too_often_is_found() {
    let program = "ask A 5CZK of anybody times 1 until 50000 | answer B 5";
    let (_, state) = crate::testing::history_of(program);
    let request = state.keys().find_map(|key| if let StateKey::Request(request) = key { Some(*request) } else { None });
    let change = |value: &mut StateValue| {
        if let StateValue::Request(state) = value {
            state.paid = 2;
        }
    };
    let request = request.expect("the request is known");
    check_after(program, change, &[Violation::RequestPaidTooOften { request, times: 1, paid: 2 }]);
}
