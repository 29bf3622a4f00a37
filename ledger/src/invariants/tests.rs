use super::*;
use crate::state::Touched;
use syndic_types::account::{AccountId, AccountNumber, KeySet};
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::codec::{List, Text, Version};
use syndic_types::hash::Digest;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Posting;
use syndic_types::receipt::{Change, Place};
use syndic_types::request::{PaymentRequest, RequestState};
use syndic_types::signature::PublicKey;
use syndic_types::state::{AccountState, AccountStatus, AssetState, HoldingState, PaymentState, StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::voucher::{
    GROUP_BYTES_MAX, Redemption, SALE_MILLISECONDS, SaleState, Shown, ShownState, VoucherHolderState, VoucherTerms,
    VoucherTermsState, Worth, sale_digest,
};

/// For how long what is over is remembered.
const RETENTION: u64 = 1_000;
const PAYMENT: PaymentId = PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 };

fn account(number: u64) -> AccountId {
    AccountId { institution: "YZ".parse().unwrap(), number: AccountNumber::from(number) }
}

fn asset() -> AssetCode {
    "CZK".parse().unwrap()
}

fn holding(units: u64) -> Option<StateValue> {
    let state = HoldingState { version: Version, available: Amount::new(units), held: Amount::ZERO, frozen: None };
    (units > 0).then_some(StateValue::Holding(state))
}

fn supply(units: u64) -> Option<StateValue> {
    Some(StateValue::Asset(AssetState {
        version: Version,
        issuer: "YZ".parse().unwrap(),
        kind: AssetKind::Currency,
        decimals: 2,
        name: "koruna".parse().unwrap(),
        supply: Amount::new(units),
        supply_max: Some(Amount::new(100)),
        powers: Powers { freeze: Power::Never },
    }))
}

fn opened(status: AccountStatus, holdings: u32) -> Option<StateValue> {
    let keys = KeySet::single(PublicKey::Ed25519([1; 32]));
    let (label, opened) = ("x".parse().unwrap(), Timestamp::ZERO);
    Some(StateValue::Account(AccountState { version: Version, keys, label, status, opened, holdings }))
}

fn payment(refunded: u64, sequence: u32) -> Option<StateValue> {
    Some(StateValue::Payment(PaymentState {
        version: Version,
        from: account(1),
        to: account(2),
        asset: asset(),
        amount: Amount::new(10),
        refunded: Amount::new(refunded),
        sequence,
        until: Timestamp::MAX,
    }))
}

fn posting(place: Place, change: Change, after: u64) -> Posting {
    Posting { instruction: 0, place, asset: asset(), change, after: Amount::new(after) }
}

type Written = (StateKey, Option<StateValue>, Option<StateValue>);

fn check(written: &[Written], postings: &[Posting], expected: Option<Invariant>) {
    check_at(Timestamp::ZERO, written, postings, expected);
}

fn check_at(now: Timestamp, written: &[Written], postings: &[Posting], expected: Option<Invariant>) {
    let touched: Vec<Touched<'_>> = written
        .iter()
        .map(|(key, before, after)| Touched { key, before: before.as_ref(), after: after.as_ref() })
        .collect();
    let change = TransactionChange { now, order_retention: RETENTION, touched: &touched, postings };
    assert_eq!(first_violated(&change), expected);
}

fn held(number: u64, before: u64, after: u64) -> Written {
    (StateKey::Holding(account(number), asset()), holding(before), holding(after))
}

fn debit(number: u64, units: u64, after: u64) -> Posting {
    posting(Place::Account(account(number)), Change::Debit(Amount::new(units)), after)
}

fn credit(number: u64, units: u64, after: u64) -> Posting {
    posting(Place::Account(account(number)), Change::Credit(Amount::new(units)), after)
}

#[test]
fn a_payment_that_its_postings_explain_is_fine() {
    check(&[held(1, 9, 4), held(2, 1, 6)], &[debit(1, 5, 4), credit(2, 5, 6)], None);
}

#[test]
fn money_from_nothing_is_a_violation() {
    check(&[held(1, 9, 9), held(2, 1, 6)], &[debit(1, 5, 4), credit(2, 5, 6)], Some(Invariant::SupplyIsConserved));
    check(&[held(2, 1, 6)], &[credit(2, 5, 6)], Some(Invariant::SupplyIsConserved));
}

#[test]
fn a_change_without_its_posting_or_with_a_wrong_one_is_a_violation() {
    let moved = [held(1, 9, 4), held(2, 1, 6)];
    check(&moved, &[], Some(Invariant::PostingsExplainChanges));
    check(&moved, &[debit(1, 5, 4), credit(2, 5, 7)], Some(Invariant::PostingsExplainChanges));
    check(&moved, &[debit(1, 4, 4), credit(2, 4, 6)], Some(Invariant::PostingsExplainChanges));
    check(
        &moved,
        &[debit(1, 5, 4), credit(2, 5, 6), debit(3, 5, 0), credit(4, 5, 5)],
        Some(Invariant::PostingsExplainChanges),
    );
}

#[test]
fn a_supply_above_its_bound_is_a_violation() {
    let minted = |after: u64| {
        let issue = posting(Place::Issue, Change::Debit(Amount::new(after - 99)), after);
        let written = [(StateKey::Asset(asset()), supply(99), supply(after)), held(1, 99, after)];
        (written, [issue, credit(1, after - 99, after)])
    };
    let (written, postings) = minted(100);
    check(&written, &postings, None);
    let (written, postings) = minted(101);
    check(&written, &postings, Some(Invariant::SupplyIsBounded));
}

#[test]
fn a_refund_beyond_its_payment_or_without_a_number_is_a_violation() {
    let key = StateKey::Payment(PAYMENT);
    check(&[(key, payment(3, 1), payment(10, 2))], &[], None);
    check(&[(key, payment(3, 1), payment(11, 2))], &[], Some(Invariant::RefundsAreBounded));
    check(&[(key, payment(3, 1), payment(4, 1))], &[], Some(Invariant::RefundsAreBounded));
    check(&[(key, payment(3, 1), None)], &[], Some(Invariant::RefundsAreBounded));
}

#[test]
fn a_closed_account_that_opens_again_is_a_violation() {
    let key = StateKey::Account(account(1));
    check(&[(key, opened(AccountStatus::Active, 0), opened(AccountStatus::Closed, 0))], &[], None);
    check(
        &[(key, opened(AccountStatus::Closed, 0), opened(AccountStatus::Active, 0))],
        &[],
        Some(Invariant::TerminalStatesStay),
    );
    check(&[(key, opened(AccountStatus::Active, 0), None)], &[], Some(Invariant::TerminalStatesStay));
}

#[test]
fn a_miscounted_holding_is_a_violation() {
    let counts = |before, after| {
        (StateKey::Account(account(1)), opened(AccountStatus::Active, before), opened(AccountStatus::Active, after))
    };
    let postings = [debit(1, 5, 0), credit(2, 5, 6)];
    check(&[held(1, 5, 0), held(2, 1, 6), counts(1, 0)], &postings, None);
    check(&[held(1, 5, 0), held(2, 1, 6), counts(1, 1)], &postings, Some(Invariant::HoldingsAreCounted));
    check(&[held(1, 5, 0), held(2, 1, 6)], &postings, Some(Invariant::HoldingsAreCounted));
}

fn tea() -> AssetCode {
    "TEA".parse().unwrap()
}

/// What a transaction finds or leaves of a voucher that account 1 shows, worth 5 at account 2, paid by account 3.
struct Voucher {
    terms: VoucherTermsState,
    code: ShownState,
    holder: VoucherHolderState,
    sale: Option<SaleState>,
}

impl Voucher {
    fn shown() -> Self {
        let terms = VoucherTerms {
            currency: asset(),
            worth: Worth::Face(Amount::new(5)),
            spend_min: Amount::ZERO,
            from: Timestamp::ZERO,
            until: Timestamp::new(60_000),
            redeemers: List::try_from(vec![account(2)]).unwrap(),
            fund: account(3),
            reversible: 500,
            passes: Some(1),
            per_holder: Some(1),
            group: Text::default(),
            budget: Some(Amount::new(9)),
        };
        let (one, until) = (Amount::new(1), Timestamp::new(50_000));
        Self {
            terms: VoucherTermsState { version: Version, terms, redeemed: 0, paid: Amount::ZERO },
            code: ShownState {
                version: Version,
                asset: tea(),
                amount: one,
                from: account(1),
                until,
                shown: Shown::Open,
            },
            holder: VoucherHolderState { version: Version, passed: List::new(), redeemed: 0, shown: one },
            sale: None,
        }
    }

    /// The same after account 2 accepted it for a purchase of 8.
    fn redeemed() -> Self {
        let (spend, paid, units) = (Amount::new(8), Amount::new(5), Amount::new(1));
        let redemption =
            Redemption { by: account(2), at: Timestamp::ZERO, spend, paid, units, sale: "7".parse().unwrap() };
        let (until, groups) = (Timestamp::new(SALE_MILLISECONDS), List::new());
        let before = Self::shown();
        Self {
            terms: VoucherTermsState { redeemed: 1, paid, ..before.terms },
            code: ShownState { shown: Shown::Redeemed(redemption), ..before.code },
            holder: VoucherHolderState { redeemed: 1, shown: Amount::ZERO, ..before.holder },
            sale: Some(SaleState { version: Version, until, currency: asset(), paid, groups }),
        }
    }
}

/// Two vouchers of account 1, so many of them set aside.
fn vouchers(available: u64, held: u64) -> Option<StateValue> {
    let (available, held) = (Amount::new(available), Amount::new(held));
    Some(StateValue::Holding(HoldingState { version: Version, available, held, frozen: None }))
}

/// Account 2 accepts the voucher, after a change of what was there before and what is there after; account `paid` gets
/// the money.
fn check_redemption(paid: u64, change: impl FnOnce(&mut Voucher, &mut Voucher), expected: Option<Invariant>) {
    let (mut before, mut after) = (Voucher::shown(), Voucher::redeemed());
    change(&mut before, &mut after);
    let written = [
        (StateKey::Holding(account(1), tea()), vouchers(1, 1), vouchers(1, 0)),
        (StateKey::Asset(tea()), supply(2), supply(1)),
        held(3, 9, 4),
        held(paid, 1, 6),
        (
            StateKey::VoucherTerms(tea()),
            Some(StateValue::VoucherTerms(before.terms)),
            Some(StateValue::VoucherTerms(after.terms)),
        ),
        (
            StateKey::Shown(PublicKey::Ed25519([1; 32])),
            Some(StateValue::Shown(before.code)),
            Some(StateValue::Shown(after.code)),
        ),
        (
            StateKey::VoucherHolder(account(1), tea()),
            Some(StateValue::VoucherHolder(before.holder)),
            Some(StateValue::VoucherHolder(after.holder)),
        ),
        (
            StateKey::Sale(account(2), sale_digest(&"7".parse().unwrap())),
            before.sale.map(StateValue::Sale),
            after.sale.map(StateValue::Sale),
        ),
    ];
    let burned = [debit(1, 1, 1), posting(Place::Issue, Change::Credit(Amount::new(1)), 1)];
    let mut postings = burned.map(|posting| Posting { asset: tea(), ..posting }).to_vec();
    postings.extend([debit(3, 5, 4), credit(paid, 5, 6)]);
    check(&written, &postings, expected);
}

#[test]
fn a_redemption_by_the_terms_is_fine() {
    check_redemption(2, |_, _| {}, None);
}

#[test]
fn a_redemption_beside_the_terms_or_beyond_a_bound_is_a_violation() {
    let refused = |change: fn(&mut Voucher, &mut Voucher)| check_redemption(2, change, Some(Invariant::TermsAreKept));
    refused(|_, after| after.terms.terms.reversible = 501);
    refused(|before, after| {
        before.terms.terms.redeemers = List::try_from(vec![account(4)]).unwrap();
        after.terms.terms.redeemers = List::try_from(vec![account(4)]).unwrap();
    });
    // What was redeemed does not count, for the fund or for the holder.
    refused(|_, after| after.terms.redeemed = 0);
    refused(|_, after| after.terms.paid = Amount::new(4));
    refused(|_, after| after.holder.redeemed = 0);
    // The budget is 9, and a holder redeems one.
    refused(|before, after| (before.terms.paid, after.terms.paid) = (Amount::new(5), Amount::new(10)));
    refused(|before, after| (before.holder.redeemed, after.holder.redeemed) = (1, 2));
}

#[test]
fn a_merchant_who_is_not_paid_is_a_violation() {
    check_redemption(4, |_, _| {}, Some(Invariant::PaymentsArePosted));
}

#[test]
fn a_sale_that_counts_too_little_or_exceeds_the_purchase_is_a_violation() {
    let refused =
        |change: fn(&mut Voucher, &mut Voucher)| check_redemption(2, change, Some(Invariant::SalesAreBounded));
    refused(|_, after| after.sale = None);
    refused(|_, after| after.sale.as_mut().unwrap().paid = Amount::new(4));
    refused(|_, after| {
        let group: Text<GROUP_BYTES_MAX> = "G".parse().unwrap();
        after.sale.as_mut().unwrap().groups = List::try_from(vec![group; 2]).unwrap();
    });
    // Another voucher paid for 5 of the 8.
    refused(|before, after| {
        before.sale.clone_from(&after.sale);
        after.sale.as_mut().unwrap().paid = Amount::new(10);
    });
}

#[test]
fn more_vouchers_counted_than_there_are_is_a_violation() {
    let refused =
        |change: fn(&mut Voucher, &mut Voucher)| check_redemption(2, change, Some(Invariant::VouchersAreCounted));
    refused(|_, after| after.holder.passed = List::try_from(vec![Amount::new(2)]).unwrap());
    refused(|_, after| after.holder.shown = Amount::new(1));
}

#[test]
fn a_code_that_opens_again_is_a_violation_until_it_is_forgotten() {
    let code = |shown: &Shown, until: u64| {
        let state = ShownState { shown: shown.clone(), until: Timestamp::new(until), ..Voucher::shown().code };
        Some(StateValue::Shown(state))
    };
    let (key, place) = (StateKey::Shown(PublicKey::Ed25519([1; 32])), StateKey::Holding(account(1), tea()));
    let over = [Voucher::redeemed().code.shown, Shown::Withdrawn];
    for shown in &over {
        let again =
            |until| [(key, code(shown, 50_000), code(&Shown::Open, until)), (place, vouchers(2, 0), vouchers(1, 1))];
        check(&again(50_000), &[], Some(Invariant::CodesServeOnce));
        let forgotten = 50_000 + RETENTION;
        check_at(Timestamp::new(forgotten - 1), &again(60_000), &[], Some(Invariant::CodesServeOnce));
        check_at(Timestamp::new(forgotten), &again(60_000), &[], None);
    }
    let withdrawn = |until| (key, code(&Shown::Open, 50_000), code(&Shown::Withdrawn, until));
    let free = (place, vouchers(1, 1), vouchers(2, 0));
    check(&[withdrawn(50_000), free.clone()], &[], None);
    check(&[withdrawn(50_001), free], &[], Some(Invariant::CodesServeOnce));
}

/// A request of account 2's for 5, twice, after account 1 paid it so often.
fn request(paid: u32, is_cancelled: bool) -> Option<StateValue> {
    let request = PaymentRequest {
        to: account(2),
        asset: asset(),
        amount: Some(Amount::new(5)),
        from: None,
        times: Some(2),
        until: Timestamp::new(60_000),
        reference: Text::default(),
        note: Text::default(),
    };
    let (created, last) = (Timestamp::ZERO, (paid > 0).then_some((account(1), Timestamp::ZERO)));
    Some(StateValue::Request(Box::new(RequestState { version: Version, request, created, paid, last, is_cancelled })))
}

#[test]
fn a_request_paid_too_often_or_after_its_end_is_a_violation() {
    let key = StateKey::Request(PAYMENT);
    let paid = |before, after| [(key, before, after), held(1, 9, 4), held(2, 1, 6)];
    let postings = [debit(1, 5, 4), credit(2, 5, 6)];
    check(&paid(request(0, false), request(1, false)), &postings, None);
    check(&paid(request(2, false), request(3, false)), &postings, Some(Invariant::RequestsAreKept));
    check(&paid(request(1, true), request(2, true)), &postings, Some(Invariant::RequestsAreKept));
    let over = paid(request(0, false), request(1, false));
    check_at(Timestamp::new(60_000), &over, &postings, Some(Invariant::RequestsAreKept));
    // Two payments count, one was made.
    check(&paid(request(0, false), request(2, false)), &postings, Some(Invariant::PaymentsArePosted));
    check(&[(key, request(0, false), request(0, true))], &[], None);
    check(&[(key, request(0, true), request(0, false))], &[], Some(Invariant::RequestsAreKept));
    check(&[(key, request(0, true), None)], &[], Some(Invariant::RequestsAreKept));
}

/// A transaction of 40 kB passes vouchers on to so many holders that looking for each took most of its time. Of these here it
/// would take an hour.
#[test]
fn vouchers_of_many_holders_are_counted_in_one_go() {
    let passed_on = |number: u64| {
        let passed = List::try_from(vec![Amount::new(1)]).unwrap();
        let state = VoucherHolderState { version: Version, passed, redeemed: 0, shown: Amount::ZERO };
        let key = StateKey::VoucherHolder(account(number), asset());
        [(key, None, Some(StateValue::VoucherHolder(state))), held(number, 0, 1)]
    };
    let written: Vec<Written> = (0..300_000).flat_map(passed_on).collect();
    let touched: Vec<Touched<'_>> =
        written.iter().map(|(key, _, after)| Touched { key, before: None, after: after.as_ref() }).collect();
    let change =
        TransactionChange { now: Timestamp::ZERO, order_retention: RETENTION, touched: &touched, postings: &[] };
    assert!(crate::families::voucher::vouchers_are_counted::holds(&change));
}
