//! Which rows and single payments are stopped, and what `--only-new` does with them.

use super::single::Single;
use super::*;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::instruction::Order as OrderKey;
use syndic_types::numbers::Timestamp;

const RUN: &str = "Dec-2026";
const NOTHING: Allowed = Allowed { similar: false, only_new: false };
const SIMILAR: Allowed = Allowed { similar: true, only_new: false };
const ONLY_NEW: Allowed = Allowed { similar: false, only_new: true };

fn account(number: u64) -> AccountId {
    AccountId { institution: "AB".parse().unwrap(), number: number.into() }
}

/// Reads `id,payee,amount[,end-to-end id[,remittance[,payer]]]`.
fn order(line: usize, text: &str) -> Order {
    let cells: Vec<&str> = text.split(',').collect();
    let cell = |place: usize| cells.get(place).copied().filter(|cell| !cell.is_empty());
    Order {
        line,
        id: cells[0].parse().unwrap(),
        payer: account(cell(5).map_or(100, |number| number.parse().unwrap())),
        payee: account(cells[1].parse().unwrap()),
        asset: "EUR".parse().unwrap(),
        amount: Amount::new(cells[2].parse().unwrap()),
        end_to_end_id: cell(3).map(|id| id.parse().unwrap()),
        remittance: cell(4).map(|text| text.parse().unwrap()),
        debit: None,
        execution: None,
        payee_name: None,
    }
}

/// Reads `run:row`, or a row of [`RUN`]. With an empty run the payment has no order key. After `?` it is pending.
fn earlier(text: &str) -> Earlier {
    if let Some(pending) = text.strip_prefix('?') {
        return Earlier { time: None, ..earlier(pending) };
    }
    let (run, row) = text.split_once(':').unwrap_or((RUN, text));
    let paid = order(0, row);
    Earlier {
        is_split: false,
        is_key_expired: false,
        account: paid.payer,
        counterparty: paid.payee,
        asset: paid.asset,
        amount: paid.amount.get(),
        run: (!run.is_empty()).then(|| run.to_owned()),
        id: (!run.is_empty()).then(|| paid.id.to_string()),
        is_of_run: fold(run) == fold(RUN),
        end_to_end_id: paid.end_to_end_id.as_ref().map(ToString::to_string),
        remittance: remittance_digest(paid.remittance.as_ref().map(Text::as_str)),
        transaction: "ab".repeat(32).parse().unwrap(),
        instruction: Some(0),
        time: Some(Timestamp::new(1)),
        approval: None,
    }
}

/// Compares a file with earlier payments. Rows are separated by ` | `.
fn compare(paid: &str, file: &str) -> Findings {
    let orders: Vec<Order> = file.split(" | ").zip(2..).map(|(text, line)| order(line, text)).collect();
    let mut history = History::default();
    let mut states = vec![KeyState::Free; orders.len()];
    for payment in paid.split(" | ").filter(|text| !text.is_empty()).map(earlier) {
        if let Some(run) = payment.run.clone().filter(|_| !payment.is_of_run) {
            *history.run_sizes.entry((payment.account, run)).or_default() += 1;
        }
        let has_key = |row: &Order| row.payer == payment.account && payment.id_in(RUN) == Some(row.id.as_str());
        if let Some(place) = orders.iter().position(has_key) {
            let row = &orders[place];
            let is_same = money_of(row) == payment.money()
                && remittance_of(row) == payment.remittance
                && row.end_to_end_id.as_ref().map(Text::as_str) == payment.end_to_end_id.as_deref();
            states[place] = if is_same { KeyState::Settled } else { KeyState::Taken };
            if is_same {
                continue;
            }
        }
        history.payments.push(payment);
    }
    let (run, missing) = (RUN.parse().unwrap(), BTreeSet::new());
    let comparison = Comparison { run: &run, is_run_chosen: true, orders: &orders, states: &states, missing: &missing };
    comparison.judge(&history, &AssetBook::default())
}

fn stops(paid: &str, file: &str) -> bool {
    compare(paid, file).verdict(&"file", NOTHING).is_err()
}

/// What `--only-new` does with each row: `paid` before, paid `otherwise`, `renamed`, or `-` for nothing.
fn resolved(paid: &str, file: &str) -> String {
    let findings = compare(paid, file);
    findings.verdict(&"file", ONLY_NEW).unwrap();
    let mut words = vec!["-"; file.split(" | ").count()];
    for (place, resolution) in &findings.resolutions {
        words[*place] = match resolution {
            Resolution::Skip { outcome: Outcome::PaidBefore { .. }, .. } => "paid",
            Resolution::Skip { .. } => "otherwise",
            Resolution::Rename(_) => "renamed",
            Resolution::Stored { .. } => "stored",
        };
    }
    words.join(" ")
}

#[test]
fn another_spelling_of_a_paid_order_stops_whatever_its_amount() {
    assert!(stops("0001,1,7", "1,2,5"));
    assert!(stops("dec-2026:A1,1,7", "A1,1,5"));
    assert!(stops("", "2.02612E+11,1,5"));
    assert!(stops("", "1,1,5 | 0001,1,5"));
    assert!(!stops("Nov-2026:1.1,1,7", "1.1,1,5 | 1.10,1,6"));
}

#[test]
fn shifted_rows_are_paid_only_with_only_new() {
    let (paid, file) = ("1,2,20 | 2,3,30", "1,1,10 | 2,2,20 | 3,3,30");
    let failure = compare(paid, file).verdict(&"file", SIMILAR).unwrap_err();
    assert_eq!(failure.code.as_deref(), Some("similar_order"));
    assert!(!failure.hint.unwrap().contains("--allow-similar"));
    assert_eq!(resolved(paid, file), "renamed paid paid");
    assert_eq!(resolved(paid, "1,3,30 | 2,2,20"), "paid paid");
    assert_eq!(resolved("0001,2,20 | 0002,3,30", file), "- paid paid");
}

#[test]
fn a_resaved_row_is_compared_with_its_pending_line() {
    let stored = "?001,1,30 | ?002,1,20";
    for file in ["1,1,30 | 2,1,20", "1,1,35 | 2,1,20", "1,2,35 | 2,1,20"] {
        assert_eq!(resolved(stored, file), "stored stored", "{file}");
    }
    assert_eq!(resolved(stored, "1,3,5 | 2,1,30 | 3,1,20"), "- stored stored");
    let failure = compare("?Nov:1,2,20 | ?Nov:2,3,30", "1,2,20 | 2,3,35").verdict(&"file", ONLY_NEW).unwrap_err();
    assert_eq!(failure.code.as_deref(), Some("stored_file_differs"));
}

#[test]
fn an_approval_stops_for_a_payment_with_the_same_money_and_name() {
    let stops = |own: &str, paid: &str| requested::first_repeat(&[earlier(own), earlier(paid)]).is_some();
    assert!(stops("?:x,1,11,INV-9,a", ":x,1,11,inv-9,b") && stops("?INV-9,1,11", ":x,1,11,INV-9"));
    assert!(stops("?001,1,11", "Nov:1,1,11"));
    assert!(!stops("?:x,1,11,INV-9", ":x,1,12,INV-9") && !stops("?1,1,11,,December", "Nov:1,1,11,,November"));
}

#[test]
fn an_approval_stops_for_a_split_that_was_paid_meanwhile_but_not_for_any_equal_amount() {
    let part = |text: &str| Earlier { is_split: true, ..earlier(text) };
    let stops = |paid: Earlier| requested::first_repeat(&[part("?:x,1,11"), paid]).is_some();
    assert!(stops(part(":x,1,11")));
    assert!(!stops(part(":x,1,12")) && !stops(earlier(":x,1,11")));
}

#[test]
fn the_approval_of_a_collection_is_compared_with_the_credits_of_its_payee() {
    use syndic_types::families::mandate::{Action, Collect, Instruction, MandateId};
    let id = MandateId { payer: account(1), creditor: account(2), reference: "M1".parse().unwrap() };
    let collect = Collect {
        payee: account(3),
        asset: "EUR".parse().unwrap(),
        amount: Amount::new(5),
        order: OrderKey { run: RUN.parse().unwrap(), id: "1".parse().unwrap() },
        end_to_end_id: None,
        remittance: None,
    };
    let credited = |action: Action| -> Vec<Vec<(AccountId, AccountId)>> {
        let questions = requested::questions(account(2), &[Instruction::Mandate(id.clone(), action).into()]);
        questions.into_iter().map(|question| question.credited.into_iter().collect()).collect()
    };
    assert_eq!(credited(Action::Collect(collect)), [[(account(3), account(2))]]);
    assert!(credited(Action::Surrender).is_empty());
}

#[test]
fn a_text_has_both_unicode_forms() {
    assert_eq!(unicode_forms("Mu\u{308}ller"), ["M\u{fc}ller", "Mu\u{308}ller"]);
}

#[test]
fn equal_rows_are_counted() {
    assert_eq!(resolved("1,2,20 | 2,2,20", "1,1,10 | 2,2,20 | 3,2,20 | 4,2,20"), "renamed - paid -");
    assert_eq!(resolved("1,2,20,E1 | 2,2,20,E2", "1,2,20,E0 | 2,2,20,E1 | 3,2,20,E2"), "renamed paid paid");
    let findings = compare("A1,1,5", "A1,1,5 | A2,1,5");
    assert_eq!((findings.verdict(&"file", NOTHING).is_ok(), findings.warnings.len()), (true, 1));
}

#[test]
fn a_corrected_row_is_never_new_wherever_it_moved() {
    assert_eq!(resolved("1,2,20 | 2,3,30,,old", "1,2,20 | 2,1,10 | 3,3,35,,new"), "- renamed otherwise");
    assert_eq!(resolved("Nov:1,2,20 | Nov:2,3,30", "1,2,20 | 2,3,35"), "paid otherwise");
    // Under its own id it is only edited.
    assert!(!stops("1,2,20 | 2,3,30", "1,2,25 | 2,4,30"));
    assert_eq!(resolved("1,2,20 | 2,3,30", "1,2,25 | 2,4,30"), "- -");
}

#[test]
fn a_new_id_is_the_same_on_a_retry_and_unused() {
    let (paid, file) = ("1,2,20", "1,1,10 | 2,2,20");
    let new_id = |paid: &str| {
        compare(paid, file).resolutions.into_iter().find_map(|(_, resolution)| match resolution {
            Resolution::Rename(id) => Some(id.to_string()),
            Resolution::Skip { .. } | Resolution::Stored { .. } => None,
        })
    };
    let id = new_id(paid).unwrap();
    assert_eq!(new_id(paid).as_ref(), Some(&id));
    assert_ne!(new_id(&format!("{paid} | {id},9,9")).unwrap(), id);
    assert_eq!(resolved(&format!("{paid} | {id},1,10"), file), "paid paid");
}

#[test]
fn a_reference_is_recognised_under_any_key() {
    assert!(stops(":x,1,90,INV-77", "A,1,90,inv-077,other text"));
    assert!(stops(":x,1,90,INV-77", "INV-77,1,90"));
    assert!(stops("Nov:INV-77,1,90,,a", "A,1,90,INV-77,b"));
    assert!(stops("", "A,1,90,INV-77 | B,1,90,INV-77"));
    assert!(!stops(":x,1,90,INV-77", "A,1,91,INV-77 | B,2,90,INV-77"));
    assert!(!stops(":x,1,90,NOTPROVIDED", "A,1,90,NOTPROVIDED"));
}

#[test]
fn a_file_that_repeats_another_run_stops_and_a_coincidence_warns() {
    assert!(stops("Nov:1,1,10 | Nov:2,2,20", "a,1,10 | b,2,20 | c,3,30 | d,4,40 | e,5,50"));
    assert!(stops("Nov:1,1,10,,Salary", "a,1,10"));
    assert!(!stops("Nov:1,1,10,,November", "1,1,10,,December"));
    assert!(!stops("Nov:INV-1,1,10,INV-1", "INV-2,1,10,INV-2"));
    for (paid, file) in [
        ("Nov:1,1,10 | Nov:2,2,20 | Nov:3,3,30", "a,1,10 | b,2,21 | c,3,31"),
        ("Nov:1,1,10,,,100", "1,1,10,,,100 | 2,1,10,,,101"),
    ] {
        let findings = compare(paid, file);
        assert_eq!((findings.verdict(&"file", NOTHING).is_ok(), findings.general_warnings.len()), (true, 1), "{file}");
    }
}

#[test]
fn a_check_that_cannot_be_made_stops_until_it_is_waived() {
    let findings = Findings { gap: Some("no history".to_owned()), ..Findings::default() };
    assert_eq!(
        [NOTHING, ONLY_NEW, SIMILAR].map(|allowed| findings.verdict(&"file", allowed).is_ok()),
        [false, false, true]
    );
}

/// Whether a single payment of [`RUN`] is stopped, and whether it equals the earlier one.
fn single(paid: &str, row: &str) -> (bool, bool) {
    let (paid, row) = (earlier(paid), order(0, row));
    let key = OrderKey { run: RUN.parse().unwrap(), id: row.id.clone() };
    let payment = Single {
        payer: row.payer,
        payee: Some(row.payee),
        credited: None,
        asset: row.asset,
        amount: Some(row.amount),
        order: Some(&key),
        end_to_end_id: row.end_to_end_id.as_ref().map(Text::as_str),
        remittance: None,
    };
    (payment.repeats(&paid), payment.equals(&paid))
}

#[test]
fn a_single_payment_stops_for_its_key_or_reference_and_otherwise_only_warns() {
    for (paid, saved) in
        [("3-1", "1-Mar"), ("01/03/2026", "01/03/26"), ("Mar-01", "1-Mar"), ("2026-03", "Mrz 26"), ("12E3", "12000")]
    {
        assert!(single(&format!("{paid},1,5"), &format!("{saved},1,5")).0, "{saved}");
        assert!(stops(&format!("{paid},1,5,,a"), &format!("{saved},1,5,,b")), "{saved}");
    }
    assert!(single("0001,2,7", "1,1,5").0 && single(":x,1,5,INV-1", "A,1,5,INV-1").0);
    assert!(single("Nov:INV-1,1,5", "A,1,5,INV-1").0 && single(":x,1,5,INV-1", "INV-1,1,5").0);
    assert_eq!(single("3-1,1,7", "1-Mar,1,5"), (false, false));
    assert_eq!(single("Jan-26,1,5", "Feb-26,1,5"), (false, true));
    assert_eq!(single("Nov:A1,1,5", "A1,1,5"), (false, true));
    assert_eq!(single("A1,1,5,INV-1", "A1,1,5,INV-1"), (false, false));
}

#[test]
fn rows_whose_keys_the_ledger_has_forgotten_are_judged_as_before() {
    const DAY: u64 = 86_400_000;
    let paid = "1,2,20 | 2,3,30,E2";
    let after = |age: u64, file: &str| {
        let mut history = History { payments: paid.split(" | ").map(earlier).collect(), ..History::default() };
        history.mark_expired_keys(DAY, Timestamp::new(1 + age));
        let orders: Vec<_> = file.split(" | ").zip(2..).map(|(text, line)| order(line, text)).collect();
        let (run, states, missing) = (&RUN.parse().unwrap(), &vec![KeyState::Free; orders.len()], &BTreeSet::new());
        let (free, assets) =
            (Comparison { run, is_run_chosen: true, orders: &orders, states, missing }, AssetBook::default());
        let (states, found) = free.with_expired_keys(&mut history, &assets);
        let findings = Comparison { states: &states, ..free }.judge(&history, &assets);
        ((found.outcomes.len(), found.payments.len()), findings.resolutions)
    };
    assert_eq!(after(1000, paid).0, (0, 0));
    // With each file: how many of its keys are used, and how many of those were paid as it says.
    let files =
        [(paid, (2, 2)), ("1,1,10 | 2,2,20 | 3,3,30", (2, 0)), ("1,2,20 | 9,3,35", (1, 1)), ("2,3,30,E3", (1, 0))];
    for (file, counts) in files {
        for age in [DAY - 1000, 2 * DAY] {
            assert_eq!(after(age, file), (counts, compare(paid, file).resolutions), "{file}");
        }
    }
}
