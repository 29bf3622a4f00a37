use super::*;
use crate::families::History;
use crate::testing;
use syndic_types::account::AccountId;

/// Runs a program and audits what it left, after a change of its receipts and state; gives what is found.
fn audited(change: impl FnOnce(&mut Vec<Receipt>, &mut BTreeMap<StateKey, StateValue>)) -> Vec<String> {
    audited_after(
        "pay A B 30 CZK | mint 7 PTS A | burn 5 CZK B | pay A B 500 CZK | split A 10 CZK B:33% C:rest | pay B A all-0 CZK",
        change,
    )
}

fn audited_after(
    program: &str,
    change: impl FnOnce(&mut Vec<Receipt>, &mut BTreeMap<StateKey, StateValue>),
) -> Vec<String> {
    let (mut receipts, mut state) = testing::history_of(program);
    change(&mut receipts, &mut state);
    let genesis = testing::genesis();
    let (mut audit, mut found) = replayed(&genesis, program, &receipts);
    found.extend(state.iter().filter_map(|(key, value)| audit.compare(key, value)));
    found.extend(audit.finish());
    found.iter().map(ToString::to_string).collect()
}

fn replayed<'a>(
    genesis: &'a Genesis,
    program: &str,
    receipts: &[Receipt],
) -> (HistoryAudit<'a>, Vec<HistoryViolation>) {
    let transactions = testing::transactions_of(program);
    let (mut audit, mut found) = (HistoryAudit::new(genesis), Vec::new());
    for (height, receipt) in (1..).zip(receipts) {
        let transaction = transactions.iter().find(|transaction| transaction.id() == receipt.transaction);
        // A step is valid for a minute.
        transaction.inspect(|transaction| audit.begin_block(transaction.valid_until.saturating_sub(60_000)));
        found.extend(audit.take(Height::new(height), 0, receipt));
        if matches!(receipt.outcome, Outcome::Applied { .. }) {
            audit.take_instructions(receipt, transaction.map(|transaction| &*transaction.instructions));
        }
    }
    (audit, found)
}

fn holding(name: u64) -> StateKey {
    StateKey::Holding(AccountId { institution: "YZ".parse().unwrap(), number: name.into() }, "CZK".parse().unwrap())
}

fn edit(receipt: &mut Receipt, change: impl FnOnce(&mut Vec<Posting>)) {
    let Outcome::Applied { postings: list } = &mut receipt.outcome else { panic!("refused") };
    let mut all = list.to_vec();
    change(&mut all);
    *list = all.try_into().unwrap();
}

#[test]
fn what_the_ledger_does_is_what_its_receipts_say() {
    assert_eq!(audited(|_, _| {}), Vec::<String>::new());
}

#[test]
fn a_holding_or_a_supply_without_its_receipts_is_found() {
    let found = audited(|_, state| {
        let Some(StateValue::Holding(state)) = state.get_mut(&holding(1)) else { panic!("A holds nothing") };
        state.available = Amount::new(state.available.get() + 1);
    });
    assert!(
        found.len() == 1 && found[0].contains("holds 189 minor units of CZK, but the receipts add up to 188"),
        "{found:?}"
    );
    let found = audited(|_, state| drop(state.remove(&holding(1))));
    assert!(found.len() == 1 && found[0].contains("holds 0 minor units of CZK"), "{found:?}");
    let found = audited(|_, state| {
        let Some(StateValue::Asset(state)) = state.get_mut(&StateKey::Asset("CZK".parse().unwrap())) else {
            panic!("there is no CZK")
        };
        state.supply = Amount::new(300);
    });
    assert_eq!(found, ["CZK: the supply is 300 minor units, but the receipts add up to 295"]);
}

#[test]
fn a_receipt_that_is_missing_doubled_or_changed_is_found() {
    let found = audited(|receipts, _| drop(receipts.remove(0)));
    assert!(found.iter().any(|text| text.contains("the earlier receipts add up to")), "{found:?}");
    let found = audited(|receipts, _| receipts.insert(1, receipts[0].clone()));
    assert!(found.iter().any(|text| text.contains("receipt 0 of block 2 leaves")), "{found:?}");
    let found = audited(|receipts, _| {
        edit(&mut receipts[0], |postings| postings[0].change = Change::Debit(Amount::new(29)));
    });
    assert!(found.iter().any(|text| text == "receipt 0 of block 1: credits and debits of CZK differ"), "{found:?}");
    let found = audited(|receipts, _| edit(&mut receipts[0], |postings| postings.truncate(1)));
    assert!(found.iter().any(|text| text == "receipt 0 of block 1: credits and debits of CZK differ"), "{found:?}");
}

#[test]
fn requests_and_vouchers_that_no_transaction_explains_are_found() {
    let program = "create TEA BK 0 voucher ; terms TEA 5 from C at B until 300000 ; mint 10 TEA A | present A TEA code1 until 50000 | accept code1 B 80 | present A TEA code2 until 50000 | accept code2 B 80 sale 2 | reverse code2 | ask A 5CZK of anybody times 2 until 50000 | answer B 5 | answer B 500 | cancel";
    assert_eq!(audited_after(program, |_, _| {}), Vec::<String>::new());
    let differs = |change: fn(&mut StateValue), text: &str| {
        let found = audited_after(program, |_, state| state.values_mut().for_each(change));
        assert!(found.len() == 1 && found[0].contains(text), "{found:?}");
    };
    let redeemed: fn(&mut StateValue) = |value| {
        if let StateValue::VoucherTerms(state) = value {
            state.redeemed = 2;
        }
    };
    differs(redeemed, "the redemption count of TEA");
    let reopened: fn(&mut StateValue) = |value| {
        if let StateValue::Request(state) = value {
            state.is_cancelled = false;
        }
    };
    differs(reopened, "the request by instruction 0");
    let lost = |is_it: fn(&StateKey) -> bool| audited_after(program, |_, state| state.retain(|key, _| !is_it(key)));
    assert!(matches!(&lost(|key| matches!(key, StateKey::Request(_)))[..], [one] if one.contains("the request by")));
    assert!(
        matches!(&lost(|key| matches!(key, StateKey::VoucherTerms(_)))[..], [one] if one.contains("redemption count of TEA"))
    );
    // Where a transaction is gone, only the postings are compared.
    let found = audited_after(program, |receipts, state| {
        receipts[0].transaction = syndic_types::transaction::TransactionId(syndic_types::hash::Digest::ZERO);
        state.values_mut().for_each(redeemed);
    });
    assert_eq!(found, Vec::<String>::new());
}

#[test]
fn what_the_state_forgets_the_audit_forgets_too() {
    let made = "create TEA BK 0 voucher ; terms TEA 5 from C at B until 9000000 ; mint 10 TEA A ; mint 7 PTS A | present A TEA code1 until 50000 | accept code1 B 80 | ask A 5CZK of anybody times 2 until 50000 | pay A B 7 PTS | pay B C 7 PTS";
    let genesis = testing::genesis();
    let kept = |rest: &str| {
        let program = format!("{made} | {rest}");
        let (receipts, _) = testing::history_of(&program);
        assert!(receipts.iter().all(|receipt| matches!(receipt.outcome, Outcome::Applied { .. })), "{receipts:?}");
        assert_eq!(audited_after(&program, |_, _| {}), Vec::<String>::new(), "{rest}");
        let (audit, _) = replayed(&genesis, &program, &receipts);
        let points = audit.touched.keys().filter(|(_, asset)| asset.to_string() == "PTS").count();
        (audit.families.request.items() + audit.families.voucher.items(), points)
    };
    // Of the points the supply and C's holding; request and code for a minute after their time.
    assert_eq!(kept("at +109999 require A active"), (2, 2));
    assert_eq!(kept("at +110000 require A active"), (0, 2));
    assert_eq!(kept("at +110000 present A TEA code1 until 150000 | accept code1 B 80 sale 2"), (1, 2));
    assert_eq!(kept("at +7200000 require A active"), (0, 2));
}
