//! Which orders stop a payment, and which only warn.

use super::*;
use syndic_client::api::number::Whole;
use syndic_types::numbers::Amount;

fn order(line: usize, id: &str, units: u64) -> Order {
    let account = |number: u64| AccountId { institution: "AB".parse().unwrap(), number: number.into() };
    Order {
        line,
        id: id.parse().unwrap(),
        payer: account(1),
        payee: account(2),
        asset: "EUR".parse().unwrap(),
        amount: Amount::new(units),
        remittance: None,
        end_to_end_id: None,
        debit: None,
    }
}

/// Compares new orders of the run `Dec-2026` with paid ones; gives the numbers of stops, warnings and other runs.
fn compare(new: &[(&str, u64)], paid: &[(&str, &str, u64)]) -> (usize, usize, usize) {
    let orders: Vec<Order> = new.iter().zip(2..).map(|((id, units), line)| order(line, id, *units)).collect();
    let assets = AssetBook::default();
    let mut comparison = Comparison::new("Dec-2026", &assets, orders.iter().collect(), orders.iter().collect());
    for (run, id, units) in paid {
        comparison.add_paid(&PaidOrder {
            run: (*run).to_owned(),
            id: (*id).to_owned(),
            payee: orders[0].payee.to_string(),
            asset: "EUR".to_owned(),
            amount: Whole(*units),
            end_to_end_id: None,
            remittance: None,
            transaction: "t".to_owned(),
            height: Whole(1),
            time: Whole(1),
        });
    }
    let Findings { stops, warnings, other_runs, .. } = comparison.found;
    (stops.len(), warnings.len(), other_runs.len())
}

#[test]
fn another_spelling_of_a_paid_order_stops_whatever_its_amount() {
    assert_eq!(compare(&[("1", 5)], &[("Dec-2026", "0001", 7)]), (1, 0, 0));
    assert_eq!(compare(&[("A1", 5)], &[("dec-2026", "A1", 7)]), (1, 0, 0));
    assert_eq!(compare(&[("2.02612E+11", 5)], &[]), (1, 0, 0));
    assert_eq!(compare(&[("1", 5), ("0001", 5)], &[]), (1, 0, 0));
}

#[test]
fn an_id_that_may_be_converted_stops_only_beside_the_same_payment() {
    assert_eq!(compare(&[("1-Mar", 5)], &[("Dec-2026", "3-1", 5)]).0, 1);
    assert_eq!(compare(&[("202612260001", 5)], &[("Dec-2026", "2.02612E+11", 5)]).0, 1);
    assert_eq!(compare(&[("1-Mar", 5)], &[("Dec-2026", "3-1", 7)]).0, 0);
    for (paid, saved) in [("01/03/2026", "01/03/26"), ("Mar-01", "1-Mar"), ("2026-03", "Mrz 26"), ("12E3", "12000")] {
        assert_eq!(compare(&[(saved, 5)], &[("Dec-2026", paid, 5)]).0, 1, "{saved}");
    }
    assert_eq!(compare(&[("Feb-26", 5)], &[("Dec-2026", "Jan-26", 5)]).0, 0);
}

#[test]
fn equal_rows_and_other_runs_only_warn() {
    assert_eq!(compare(&[("A1", 5), ("A2", 5)], &[]), (0, 1, 0));
    assert_eq!(compare(&[("A2", 5)], &[("Dec-2026", "A1", 5)]), (0, 1, 0));
    assert_eq!(compare(&[("A1", 5)], &[("Nov-2026", "A1", 5)]), (0, 0, 1));
    assert_eq!(compare(&[("1.1", 5), ("1.10", 6)], &[("Nov-2026", "1.1", 7)]), (0, 0, 0));
}
