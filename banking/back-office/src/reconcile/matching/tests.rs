//! Small books and ledgers, with the result for each record.

use super::*;
use crate::reconcile::Origin;
use crate::reconcile::parties::Parties;
use crate::reconcile::references::Texts;

/// Records such as `A 10 day=3 run=dec`: a reference (`-` for none), an amount, and optional fields.
fn records(text: &str, parties: &mut Parties) -> Vec<Record> {
    let record = |text: &str| {
        let words: Vec<&str> = text.split_whitespace().collect();
        let field = |name: &str| words.iter().find_map(|word| word.strip_prefix(name)).unwrap_or("");
        let remittance = field("text=").replace('+', " ");
        let order = field("order=");
        let run = field("run=");
        Record {
            origin: Origin::Line(0),
            asset: "EUR".parse().unwrap(),
            amount: words[1].parse().unwrap(),
            date: Date::new(2026, 12, field("day=").parse().unwrap_or(1)).ok(),
            references: References::of(Texts { reference: words[0], order, run, entry: "", remittance: &remittance }),
            account: parties.named(field("on=")),
            counterparty: parties.named(field("with=")),
        }
    };
    text.split(',').map(record).collect()
}

/// One letter for each record of the books, and then of the ledger. Guesses are `A` and `S`.
fn letters(books: &str, ledger: &str) -> String {
    let mut parties = Parties::default();
    let rules = Rules { amount: "0.01".parse().unwrap(), days: 2, has_end_to_end_ids: false, period: (None, None) };
    let found = reconcile(&records(books, &mut parties), &records(ledger, &mut parties), rules);
    let letter = |group: &Option<u32>| match found.groups[group.unwrap() as usize] {
        (Kind::Matched, By::Reference) => 'R',
        (Kind::Matched, By::Text) => 'T',
        (Kind::Matched, By::AmountAndDate) => 'A',
        (Kind::Matched, _) => 'S',
        (Kind::DifferentAmount | Kind::DifferentBalance, _) => '≠',
        (Kind::DifferentAccount, _) => 'a',
        (Kind::DifferentCounterparty, _) => 'c',
        (Kind::DifferentDate, _) => 'd',
        (Kind::DifferentReference, _) => 'r',
        (Kind::Ambiguous, _) => '~',
        (Kind::Duplicate, _) => '2',
        (Kind::OnlyInBooks | Kind::OnlyOnLedger, _) => '?',
    };
    found.of_records.each_ref().map(|side| side.iter().map(letter).collect::<String>()).join(" ")
}

#[track_caller]
fn check(books: &str, ledger: &str, expected: &str) {
    assert_eq!(letters(books, ledger), expected, "{books} | {ledger}");
}

#[test]
fn references_decide_first_and_show_each_kind_of_break() {
    check("a 10, b 20, c 30, c 30, d 40, 007 5, f 9", "A 10, b 21, c 30, e 50, 7 5, f 9, f 9", "R≠R2?RR R≠R?RR2");
    check("a -10, a 10", "a 10, a -10", "RR RR");
    check("a -10", "a 10", "≠ ≠");
}

#[test]
fn a_common_reference_does_not_hide_another_account_counterparty_date_or_reference() {
    check("a 10 on=X", "a 10 on=Y", "a a");
    check("a 10 with=X", "a 10 with=Y", "c c");
    check("a 10 day=1", "a 10 day=28", "d d");
    check("a 10 order=1, b 10 order=2", "a 10 order=1, c 10 order=2", "Rr Rr");
    check("a 10 with=X, a 20 with=Y", "a 20 with=X, a 10 with=Y", "cc cc");
    check("a 30 with=X", "a 10 with=X, a 20 with=Y", "c cc");
}

#[test]
fn a_field_that_only_one_side_states_is_no_difference() {
    check("a 10 with=X, b 5", "a 10, b 5 with=Y on=Z", "RR RR");
    check("a 10 order=7, b 10 order=8", "a 10 order=1, b 10 order=2", "RR RR");
    check("rent 10 day=20, rent 10 day=1", "rent 10 day=2, rent 10 day=21", "RR RR");
}

#[test]
fn a_typed_number_matches_one_sale_of_its_day() {
    let (first, second) = ("17~9F3A-K7M2QX", "17~9F3A-A7M2QY");
    check("17 12, 17 30", &format!("{first} 30, {second} 12"), "RR RR");
    check("17 42", &format!("{first} 30, {first} 12"), "R RR");
    check("17 42 day=2", &format!("{first} 12, {second} 30 day=2"), "≠ ?≠");
    check("17 42, 17 5", &format!("{first} 30, {second} 2, {first} 12, {second} 3"), "RR RRRR");
    for ledger in [format!("{first} 30, {second} 12"), format!("{first} 42 day=2")] {
        assert!(!letters("17 42", &ledger).contains('R'), "{ledger}");
    }
}

#[test]
fn references_are_found_inside_texts() {
    check("INV-7 10, INV-8 10", "- 10 text=for+INV-8, - 10 text=for+INV-7", "TT TT");
    check("- 10 text=paid+4711", "4711 10", "T T");
    check("INV-7 10, INV-8 20", "- 30 text=INV-7+INV-8", "TT T");
    check("INV-7 10", "- 9 text=INV-7", "≠ ≠");
    check("INV-7 10", "- 10 text=INV-8", "? ?");
    check("- 10 text=Q4, - 10 text=Q4", "- 10 text=Q4, - 10 text=Q4", "AA AA");
}

#[test]
fn equal_amounts_do_not_hide_a_missing_and_an_extra_payment() {
    check("a 10, b 20", "a 10, c 20", "R? R?");
    check("INV-7 10, INV-8 20", "INV-1 10, INV-2 20", "?? ??");
    check("a 10, - 20", "a 10, c 20", "RA RA");
    check("doc1 10, doc2 20", "a 10, c 20", "AA AA");
    check("- 10 with=X", "- 10 with=Y", "? ?");
}

#[test]
fn without_references_amounts_and_dates_match_within_their_tolerances() {
    check("- 10, - 20, - 30.01, - 40.02", "- 10 day=3, - 20 day=4, - 30, - 40", "A?A? A?A?");
    check("- 10 day=1, - 10 day=3", "- 10 day=3", "?A A");
    check("- 10, - 10", "- 10", "A2 A");
    check("- 10 day=1, - 10 day=3, - 10 day=5", "- 10 day=3, - 10 day=5, - 10 day=7", "AAA AAA");
}

#[test]
fn a_guess_with_a_rival_is_reported_as_ambiguous() {
    check("- 10", "a 10 with=X, b 10 with=Y", "~ ~~");
    check("doc1 10, doc2 10", "a 10", "~~ ~");
    check("- 10 with=X, - 10", "a 10 with=X, b 10 with=X", "AA AA");
    check("- 30", "a 10 run=x, b 20 run=x, c 5 run=y, d 25 run=y", "~ ~~~~");
}

#[test]
fn one_record_matches_several_only_where_their_choice_is_certain() {
    check("a 30", "a 10, a 20", "R RR");
    check("dec 60", "a 10 run=dec, b 20 run=dec, c 30 run=dec", "R RRR");
    check("x 1, payroll 30", "x 1, a 10 run=dec, b 20 run=dec", "RS RSS");
    check("dec 61", "a 10 run=dec, b 51.5 run=dec", "≠ ≠≠");
    check("- 10, - 25, - 7", "- 35", "SS? S");
    check("- 50", "- 10, - 40, - 20, - 30", "? ????");
}

#[test]
fn many_equal_amounts_match_in_any_order() {
    let rows: Vec<String> = (0..5_000).map(|number| format!("- 0.50 with=P{number}")).collect();
    let reversed: Vec<String> = rows.iter().rev().cloned().collect();
    assert_eq!(letters(&reversed.join(","), &rows.join(",")).matches('A').count(), 10_000);
}

#[test]
fn a_bank_reference_does_not_hide_another_declared_end_to_end_id() {
    let kind = |written: &str, id: &str| {
        let [books, ledger] = [(written, true), (id, false)].map(|(reference, is_declared)| {
            let mut all = records("- 10", &mut Parties::default());
            let texts = Texts { reference, entry: "0123456789abcdef", ..Texts::default() };
            all[0].references = References { is_declared, ..References::of(texts) };
            all
        });
        let found = reconcile(
            &books,
            &ledger,
            Rules { amount: Decimal::ZERO, days: 0, has_end_to_end_ids: false, period: (None, None) },
        );
        found.groups[found.of_records[0][0].unwrap() as usize].0
    };
    assert_eq!(kind("INV-1003", "INV-1002"), Kind::DifferentReference);
    assert_eq!(kind("INV.1002", "INV_1002"), Kind::Matched);
}
