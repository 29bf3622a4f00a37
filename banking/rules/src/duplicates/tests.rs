//! The rules of the duplicate check, on small files.

use super::decisions::{Decision, identities};
use super::{Evidence, With};
use syndic_api_schema::duplicates::*;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::*;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::identity::Identity;

/// 1 January 2027.
const TODAY: u64 = 20_819 * DAY;

impl With for IntendedPayment {}
impl With for PaymentChecksRequest {}

fn account(number: &str) -> AccountId {
    AccountId { institution: "AB".parse().unwrap(), number: number.parse::<u64>().unwrap().into() }
}

/// Reads `[run:]id,payee,amount[,end-to-end id[,text]][@days from today]`. With an empty run it has no order key.
fn row(text: &str) -> IntendedPayment {
    let (text, day) = text.split_once('@').unwrap_or((text, ""));
    let (run, cells) = text.split_once(':').unwrap_or(("Dec", text));
    let cell = |place| cells.split(',').nth(place).filter(|cell| !cell.is_empty());
    IntendedPayment::new(
        account("100"),
        cell(1).map(account),
        "EUR".parse().unwrap(),
        cell(2).map(|sum| sum.parse().unwrap()),
    )
    .with(|row| {
        row.run = (!run.is_empty()).then(|| RunText(run.parse().unwrap()));
        row.order = cell(0).map(|id| IdText(id.parse().unwrap()));
        row.end_to_end_id = cell(3).map(Into::into);
        row.remittance = cell(4).map(|text| RemittanceText(text.parse().unwrap()));
        row.due = day.parse::<i64>().ok().map(|days| Whole(TODAY.wrapping_add_signed(days * DAY as i64)));
    })
}

/// A row that was paid on its day, unless it begins with a state.
fn existing((number, text): (u8, &str)) -> ExistingPayment {
    let stated = text.split_once(' ').and_then(|(word, rest)| Some((serde_json::from_value(word.into()).ok()?, rest)));
    let (state, text) = stated.unwrap_or((ExistingState::Paid, text));
    let mut payment = ExistingPayment::of_intended(state, &row(text));
    payment.time = Some(Whole(payment.due.map_or(TODAY, |due| due.0).min(TODAY) + 1));
    if payment.was_paid() {
        (payment.payment, payment.due) =
            (Some(PaymentText(format!("{}:{number}", "ab".repeat(32)).parse().unwrap())), None);
    } else {
        (payment.source, payment.kind) = (Some("file".to_owned()), Some(PaymentRecordKind::Payout));
    }
    payment
}

/// Each row's status; `?` and the reason for a question, `warning`, and `+` if it needs another id.
fn check_with(ledger: &str, file: &str, adjust: impl Fn(&mut PaymentChecksRequest, &mut Evidence)) -> String {
    let mut request = PaymentChecksRequest::default().with(|request| {
        request.payments = file.split(" | ").map(row).collect();
        request.file = true;
    });
    let payments = (0..).zip(ledger.split(" | ").filter(|text| !text.is_empty())).map(existing).collect();
    let mut evidence = Evidence { now: TODAY + DAY / 2, payments, ..Evidence::default() };
    adjust(&mut request, &mut evidence);
    let checks = super::check(&request, &evidence);
    evidence.payments.reverse();
    assert_eq!(super::check(&request, &evidence), checks, "the order of the evidence matters");
    let word = |check: &PaymentCheck| {
        let word = match (check.status, check.reason) {
            (PaymentCheckStatus::Resembles, Some(reason)) => format!("?{reason:?}"),
            (PaymentCheckStatus::New, Some(_)) => "warning".to_owned(),
            (status, _) => format!("{status:?}"),
        };
        word.to_lowercase() + check.free_order.as_ref().map_or("", |_| "+")
    };
    checks.iter().map(word).collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn check(cases: &[(&str, &str, &str)]) {
    let wrong =
        cases.iter().map(|case| (case, check_with(case.0, case.1, |_, _| {}))).filter(|(case, found)| case.2 != found);
    assert_eq!(wrong.collect::<Vec<_>>(), []);
}

#[test]
fn only_a_key_says_that_a_row_is_paid_pending_or_cancelled() {
    check(&[
        (
            "1,1,10 | pending 2,2,20 | cancelled 3,3,30 | failed 4,4,40",
            "1,1,10 | 2,2,20 | 3,3,30 | 4,4,40",
            "paid pending cancelled new",
        ),
        ("1,2,20 | 2,3,30", "1,2,25 | 2,4,30", "keyconflict keyconflict"),
        ("1,1,10,,Mu\u{308}ller | 2,2,20", "1,1,10,,M\u{fc}ller | 2,2,20,E2,text", "paid paid"),
        ("cancelled 1,1,10@2 | cancelled 2,2,20@2", "1,1,11@2 | 2,2,20@3", "new new"),
        ("draft 1,1,10,A | draft 2,2,20,B | :,1,10,A", "1,1,10,A | 2,2,20,B", "?reference pending"),
    ]);
    assert_eq!(
        check_with("cancelled 1,1,10 | pending 2,2,9", "1,1,10 | 2,2,20", |request, _| request.ignore =
            vec!["file".into()]),
        "new new"
    );
}

#[test]
fn an_invoice_reference_is_a_question_while_it_is_pending_recent_or_settles_an_exception() {
    check(&[
        (":,1,90,INV-77", "A,1,90,inv-077,other text@30", "?reference"),
        (":,1,90,X77", "X77,1,90", "?reference"),
        ("Nov:X77,1,90,,a", "A,1,90,X77,b", "?reference"),
        (":,1,90,X77", "A,1,90,X77 | B,2,90,X77 | C,3,5", "?reference new new"),
        ("pending Nov:A,1,90,X77@40", "B,1,90,X77", "?reference"),
        (":,1,90,RENT@-6", "A,1,90,RENT", "warning"),
        ("failed A,1,90,X77@-20 | :,1,90,X77@-19", "A,1,90,X77", "?reference"),
        ("failed A,1,90,RENT@-2 | :,1,90,RENT@-32", "A,1,90,RENT", "warning"),
        ("returned :,1,90,X77", "A,1,90,X77", "warning"),
        (":,1,90,NOTPROVIDED", "A,1,90,NOTPROVIDED", "new"),
        ("Nov:1,1,10,X1,Goods | Nov:INV-1,2,20", "1,1,10,X2,Goods | INV-2,2,20", "warning new"),
    ]);
    assert_eq!(check_with(":,1,90,X7@-300", "A,1,90,X7", |request, _| request.unique_references = true), "?reference");
}

#[test]
fn another_amount_under_a_reference_is_a_warning_unless_the_file_corrects_that_run() {
    check(&[
        (":,1,30,INV-9@-2", "A,1,100,INV-9 | B,1,70,INV-9 | C,2,30,INV-9", "warning warning new"),
        ("1,1,30,INV-9@-2", "2,1,170,INV-9", "warning"),
        ("1,1,30,INV-9@-2", "1,1,30,INV-9 | 2,1,170,INV-9", "paid new"),
        ("Nov:INV-9,1,30,INV-9@-2", "INV-9,1,170,INV-9", "warning"),
        ("pending Nov:A,1,170,X77@40", "B,1,30,X77", "warning"),
        ("pending Nov:X77,1,170,X77@40", "X77,1,30,X77@0", "warning"),
        ("Nov:A,1,10,A | Nov:B,2,20,B", "A,1,10,A | B,2,25,B,corrected", "?reference ?reference"),
        ("A,1,10,X | B,2,20,Y", "A,1,10,X | C,2,25,Y", "paid ?reference"),
        ("Nov:A,1,10,X | Nov:B,1,20,X", "C,1,12,X", "warning"),
        ("Nov:A,1,10,X@-2 | Nov:B,2,20,Y@-2", "A,1,12,X | B,2,24,Y", "?reference ?reference"),
        ("Nov:A,1,10,X,Deposit | Nov:B,2,20,Y,Deposit", "A,1,12,X,Rest | B,2,24,Y,Rest", "warning warning"),
        ("Nov:A,1,10,A,Steel | Nov:B,2,20,B,Paper", "A,1,12,A,Steel | B,2,24,B,Paper", "?reference ?reference"),
        ("Nov:A,1,10,A,Sales@-1 | Nov:B,2,20,B,Sales@-1", "A,1,12,A,Sales | B,2,24,B,Sales", "warning warning"),
        ("A,1,10,X,first", "A,1,15,X,second", "keyconflict"),
        ("Nov:A,1,10,X,Goods@0", "B,1,15,X,Goods@0", "?reference"),
        ("pending Nov:X77,1,90,X77@40", "X77,1,91,X77@40", "?reference"),
        ("failed A,1,90,X77@-20 | :,1,50,X77@-19", "A,1,90,X77", "?reference"),
    ]);
    for ledger in ["1,1,30,INV-9@-2", "pending :,1,300,INV-9"] {
        let single = |row: &str, is_unique: bool| {
            check_with(ledger, row, |request, _| (request.file, request.unique_references) = (false, is_unique))
        };
        for row in ["2,1,170,INV-9", ":,1,170,INV-9"] {
            assert_eq!([single(row, false), single(row, true)], ["warning", "?reference"], "{ledger}, then {row}");
        }
        assert_eq!(single(":,1,,INV-9", false), "?reference", "an open amount may be the same one");
    }
}

#[test]
fn references_that_recur_in_each_day_s_run_stop_only_a_copy() {
    let paid = "s-2026-12-31:A,1,10,A@-1 | s-2026-12-31:B,2,20,B@-1 | s-2026-12-31:C,3,30,C@-1";
    let today =
        |[a, b, c]: [u8; 3]| format!("s-2027-01-01:A,1,{a},A | s-2027-01-01:B,2,{b},B | s-2027-01-01:C,3,{c},C");
    let as_invoices = |text: &str| text.replace('A', "INV-1");
    check(&[
        (paid, &today([11, 21, 31]), "warning warning warning"),
        (paid, &today([10, 21, 31]), "warning warning warning"),
        (paid, &today([10, 20, 31]), "?reference ?reference ?reference"),
        (&as_invoices(paid), &as_invoices(&today([10, 21, 31])), "?reference ?reference ?reference"),
    ]);
}

#[test]
fn a_few_rows_that_equal_orders_of_another_run_are_a_warning_and_a_copy_is_a_question() {
    let paid = "Mon:1,1,50,,Travel@-2 | Mon:2,2,20@-2 | Mon:3,3,30@-2";
    check(&[
        (paid, "7,1,50 | 8,2,21 | 9,4,40", "warning new new"),
        (paid, "1,1,50,,Travel | 2,2,21 | 3,4,40", "warning new new"),
        (paid, "7,1,50", "warning"),
        (paid, "1,1,50", "?details"),
        (paid, "7,1,50,,Travel", "?details"),
        (paid, "7,1,50 | 8,2,20 | 9,3,31", "?details ?details ?correction"),
        (paid, "7,1,50 | 8,2,20 | 9,4,1 | 10,5,1 | 11,6,1", "?amount ?amount new new new"),
        ("Mon:1,1,50@-2", "1,1,50 | 2,2,20 | 3,3,30", "?details new new"),
        ("Mon:1,1,50@-2", "7,1,50 | 8,2,20 | 9,3,30", "warning new new"),
        ("pending Mon:1,1,50@3 | pending Mon:2,2,20@3", "7,1,50@3 | 8,3,1@3 | 9,4,1@3", "warning new new"),
    ]);
    let export =
        |day: i8| format!("Mon:1,1,50,,Taxi@{day} | Mon:2,2,20,,Hotel@{day} | Mon:3,3,30@{day} | Mon:4,4,40@{day}");
    check(&[
        (&export(-2), "1,1,50,,Taxi | 2,2,20,,Hotel | 5,5,1 | 6,6,1 | 7,7,1", "?details ?details new new new"),
        (&export(0), "1,1,50,,Taxi | 5,5,1 | 6,6,1", "?details new new"),
        (&export(0), "1,1,50,,Taxi | 5,5,1,,Taxi | 6,6,1", "warning new new"),
    ]);
    let dated = "e-2026-12-31:1,1,50,,Taxi@-1 | e-2026-12-31:2,2,20,,Hotel@-1";
    check(&[
        (dated, "e-2027-01-01:1,1,50,,Taxi | e-2027-01-01:2,2,20,,Hotel", "warning warning"),
        ("Mon:1,1,50,,Taxi | Mon:2,2,20,,Hotel", "1,1,55,,Taxi | 2,2,22,,Hotel", "?correction ?correction"),
        ("Mon:1,1,50,,Wages | Mon:2,2,20,,Wages", "1,1,55,,Wages | 2,2,22,,Wages", "new new"),
    ]);
    let generated = check_with(paid, "7,1,50", |request, _| request.run_is_generated = true);
    assert_eq!(generated, "?amount");
    let of_two_payers = |file: &str| {
        check_with("Mon:1,1,50@-2 | Mon:2,2,20@-2", file, |request, evidence| {
            request.payments[1].payer = AccountText(account("200"));
            evidence.payments[1].payer = AccountText(account("200"));
        })
    };
    assert_eq!(of_two_payers("1,1,50 | 2,2,21"), "warning new");
    assert_eq!(of_two_payers("1,1,50 | 2,2,20"), "?details ?details");
}

#[test]
fn rows_without_a_reference_are_told_apart_by_dates_runs_and_texts() {
    check(&[
        ("Mon:E1,1,30@-1", "Tue:E1,1,30", "?details"),
        ("Mon:E1,1,30@-1", "Tue:E1,1,30@-1", "?details"),
        ("Mon:E1,1,30@-1", "Tue:E1,1,30@0", "new"),
        ("Mon:E1,1,30@-6", "Tue:E1,1,30", "new"),
        ("pending Mon:E1,1,30@3", "Tue:E1,1,30@4", "warning"),
        ("pending Mon:E1,1,30,,Wages@3", "Tue:E1,1,30,,Wages@4", "warning"),
        ("pending Mon:E1,1,30,,Wages@3", "Tue:E1,1,30,,Wages@2", "?details"),
        ("pending w-2027-01-04:E1,1,30@3", "w-2027-01-03:E1,1,30@2", "?details"),
        ("pending Mon:E1,1,30,,Wages@3", "Tue:E1,1,30@2", "?details"),
        ("pending Mon:E1,1,30@3", "Tue:E1,1,30,,Salary January@4", "?details"),
        ("pending Mon:E1,1,30@3", "Tue:E1,1,31@2", "?correction"),
        ("pending Mon:E1,1,30@3", "Tue:E2,1,30@2", "?amount"),
        ("pending Mon:E1,1,30@3", "Tue:E2,1,31@2", "new"),
        ("pending Mon:E1,1,30,,Wages@3", "Tue:E1,1,30,,Bonus@2", "new"),
        ("pending Mon:E1,1,30,,Salary January@3", "Tue:E1,1,30,,Salary January@4", "?details"),
        ("failed 1,1,30,,Salary@-9 | :,1,30,,by hand@-8", "1,1,30,,Salary", "?amount"),
        (":,1,30,,X7 | :,2,30", "1,1,30,X7,X7 | 2,2,30", "?details new"),
        ("Nov:a,1,10", "b,1,10", "?amount"),
        ("cancelled 0101,1,30", "101,1,30", "cancelled"),
        ("pending Nov:A,1,10,A | pending Nov:B,2,20,B", "A,1,10,A | B,3,20,B", "?reference ?correction"),
        ("pending Mon:E1,1,30@3", "Tue:E1,1,31@3", "?correction"),
        ("w-2026-12-31:E1,1,30", "w-2027-01-01:E1,1,30", "warning"),
        ("w-2026-12-31:E1,1,30,,Wages@-1", "w-2027-01-01:E1,1,30,,Wages | w-2027-01-01:E2,2,9,,Wages", "warning new"),
        ("w-2026-12-31:E1,1,30,,Wages@-1", "w-2027-01-01:E1,1,30,,Wages@0 | w-2027-01-01:E2,2,9,,Wages@0", "new new"),
        ("w-2026-12-31:1,1,30,,Ann@-1", "w-2027-01-01:1,2,9,,Ben | w-2027-01-01:2,1,30,,Ann", "new warning"),
        ("w-2026-12-25:E1,1,30@-7", "w-2027-01-01:E1,1,30", "new"),
        ("w-2027-01-01:E1,1,30", "w-2027-01-01-b:E1,1,30", "?details"),
        ("Nov:1,1,10,,November", "1,1,10,,December", "new"),
        ("Nov:1,1,10 | Nov:2,2,20", "a,1,10 | b,2,20 | c,3,30", "?details ?details new"),
        ("Nov:1,1,10 | Nov:2,2,20 | Nov:3,3,30", "a,1,10 | b,2,21 | c,3,31", "warning new new"),
    ]);
    assert_eq!(
        check_with("M20261231:1,1,3,M20261231-1,a", "M20270101:2,1,3,M20270101-1,a", |request, _| request
            .run_is_generated =
            true),
        "?details"
    );
    let again = check_with("cancelled 1,1,3 | pending 1,1,3", "1,1,3", |request, evidence| {
        (request.ignore, evidence.payments[0].source) = (vec!["file".into()], Some("first".into()));
    });
    assert_eq!(again, "new");
    let numbered = check_with("Nov:1,2,20,1", "1,1,10,1 | 2,2,20,2", |request, _| request.ids_are_row_numbers = true);
    assert_eq!(numbered, "new ?amount");
}

#[test]
fn a_single_payment_with_the_amount_and_text_of_a_waiting_line_gets_a_warning() {
    let single = |ledger: &str, row: &str| check_with(ledger, row, |request, _| request.file = false);
    let waiting = "pending Wages:101,1,300,,Salary@20";
    for (row, expected) in [
        (":,1,300,,Salary", "warning"),
        ("Early:7,1,300,,Salary", "warning"),
        (":,1,300,,Bonus", "new"),
        (":,1,30,,Salary", "new"),
        (":,1,300", "new"),
    ] {
        assert_eq!(single(waiting, row), expected, "{row}");
    }
    assert_eq!(single("cancelled Wages:101,1,300,,Salary@20", ":,1,300,,Salary"), "new");
}

#[test]
fn an_expense_is_told_from_a_waiting_salary_by_its_text_or_by_two_identities() {
    let waiting = "pending Wages:101,1,300,,Salary@3";
    let declared = |row: &str, sources: [Option<u8>; 2]| {
        let [own, other] = sources.map(|source| Some(IdentityText(Identity::new([source?; 12], [0; 8], 1))));
        check_with(waiting, row, |request, evidence| {
            (request.payments[0].identity, evidence.payments[0].identity) = (own.clone(), other.clone());
        })
    };
    // With an undeclared side, this may be a corrected payroll.
    for sources in [[None, None], [Some(1), None], [None, Some(2)]] {
        assert_eq!(declared("Expenses:101,1,12", sources), "?correction");
        assert_eq!(declared("Expenses:101,1,12,,Taxi", sources), "new");
    }
    for row in ["Expenses:101,1,12", "Expenses:101,1,300,,Salary"] {
        assert_eq!(declared(row, [Some(1), Some(2)]), "new", "{row}");
    }
}

#[test]
fn moved_and_corrected_rows_are_never_new_and_equal_rows_are_counted() {
    check(&[
        ("1,2,20@-90 | 2,3,30@-90", "1,1,10 | 2,2,20 | 3,3,30", "keyconflict+ ?details+ ?details"),
        ("1,2,20 | 2,2,20", "1,1,10 | 2,2,20 | 3,2,20 | 4,2,20", "keyconflict+ paid ?details warning"),
        ("1,2,20,E1 | 2,2,20,E2", "1,2,20,E0 | 2,2,20,E1 | 3,2,20,E2", "keyconflict+ ?reference+ ?reference"),
        ("1,2,20 | 2,3,30,,old", "1,2,20 | 2,1,10 | 3,3,35,,new", "paid keyconflict+ ?correction"),
        ("Nov:1,2,20 | Nov:2,3,30", "1,2,20 | 2,3,35", "?details ?correction"),
        ("A1,1,5", "A1,1,5 | A2,1,5", "paid warning"),
        ("A1,1,5", "A2,1,6", "new"),
        ("Nov:11,2,20 | Nov:12,3,30", "11,2,20,11 | 12,3,35,12", "?reference ?correction"),
    ]);
    let with_new_id = |request: &mut PaymentChecksRequest, evidence: &mut Evidence| {
        let id = super::check(request, evidence)[0].free_order.clone().unwrap().0;
        evidence.payments.push(existing((9, &format!("{id},1,10"))));
    };
    assert_eq!(check_with("1,2,20", "1,1,10 | 2,2,20", with_new_id), "paid+ ?details");
}

#[test]
fn what_a_spreadsheet_does_to_an_id_is_a_question() {
    check(&[
        ("0001,1,7", "1,2,5", "?spelling"),
        ("dec:A1,1,7", "A1,1,5", "?spelling"),
        ("returned 01,1,7", "1,1,7", "?spelling"),
        ("", "2.02612E+11,1,5", "?mangledid"),
        ("", "1,1,5 | 0001,1,5 | A,2,9,X | B,2,9,X", "new ?repeatedrow new ?repeatedrow"),
        ("1.1,1,5", "1.1,1,5 | 1.10,1,6", "paid new"),
    ]);
    let single = |ledger: &str, row: &str| check_with(ledger, row, |request, _| request.file = false);
    for (paid, saved) in [("3-1", "1-Mar"), ("01/03/2026", "01/03/26"), ("2026-03", "Mrz 26"), ("12E3", "12000")] {
        assert_eq!(single(&format!("{paid},1,5,,a"), &format!("{saved},1,5,,b")), "?spelling", "{saved}");
    }
    assert_eq!([single("Jan-26,1,5", "Feb-26,1,5"), single("Nov:A1,1,5", "A1,1,5")], ["warning", "warning"]);
}

#[test]
fn a_decision_follows_its_payment_and_never_calls_an_unpaid_one_paid() {
    for (then, now, expected) in [
        ("Nov:A,1,9,X@-90", "Nov:A,1,9,X@-90", "paid"),
        ("Nov:A,1,8,X@-90", "Nov:A,1,8,X@-90", "keyconflict"),
        ("Nov:A,1,9,X@-90", "", "?decision"),
        ("pending Nov:A,1,9,X", "pending Nov:A,1,9,X", "pending"),
        ("pending Nov:A,1,9,X", "Nov:A,1,9,X@-40", "paid"),
        ("pending Nov:A,1,9,X", "cancelled Nov:A,1,9,X | Jan:A,1,9,X@-40", "?decision"),
        ("pending :,1,9,X", ":,1,9,X@-100", "?decision"),
    ] {
        let then = existing((0, then));
        let (transaction, target) = ("cd".repeat(32).parse().unwrap(), identities(&then).next());
        let decision = Decision { transaction, time: TODAY - 89 * DAY, was_paid: then.was_paid(), target };
        assert_eq!(
            check_with(now, "B,1,9,X", |_, evidence| evidence.decisions = [(0, decision.clone())].into()),
            expected,
            "{now}"
        );
    }
}

#[test]
fn an_approver_is_asked_only_about_what_was_paid_since_the_request() {
    let approving = |ledger: &str, row: &str| {
        check_with(ledger, row, |request, evidence| {
            request.paid_since = Some(Whole(TODAY - 9 * DAY));
            evidence.payments[0].kind = ledger.contains("split").then_some(PaymentRecordKind::Split);
        })
    };
    assert_eq!(approving(":,1,11,inv-9@-8 | pending A,1,11,INV-9", "A,1,11,INV-9"), "?reference");
    assert_eq!(approving(":,1,11,inv-9@-10", "A,1,11,INV-9"), "warning");
    assert_eq!([approving(":,1,11,,split", ":,1,11"), approving(":,1,11", ":,1,11")], ["?amount", "new"]);
}
