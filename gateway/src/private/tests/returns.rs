//! Customers' returns, frozen payers, and the texts of the bookings that give money back.

use super::*;
use syndic_client::api::payment_record::PaymentRecord;
use syndic_types::families::payment_return::{self, Action};

fn last_payment(bank: &Bank) -> PaymentRecord {
    bank.ledger.history().payments.last().unwrap().clone()
}

fn give_back(bank: &Bank, credit: &PaymentRecord, amount: u64, sequence: u32) {
    let instruction = payment_return::Instruction {
        original: credit.original().unwrap(),
        action: Action::Return { amount: Amount::new(amount), sequence },
        code: booking::fitted("AM05"),
        reason: booking::fitted("too much"),
    };
    bank.run(vec![instruction.into()]);
}

/// Credits 30 to customer 1.
async fn receive(bank: &Bank) -> (Uetr, PaymentRecord) {
    let line = incoming(0, LineKind::Payment, 30, own(1));
    bank.books.credit(&bank.received(1), std::slice::from_ref(&line)).await.unwrap();
    (line.1.uetr, last_payment(bank))
}

#[tokio::test]
async fn a_full_return_is_a_return_line_and_goes_back_to_the_customer_if_it_fails() {
    let bank = Bank::new().await;
    let (original, credit) = receive(&bank).await;
    give_back(&bank, &credit, 30, 1);
    let payments = queued(&bank.books, "EUR", 100).await;
    assert_eq!(queued(&bank.restarted(), "EUR", 1).await, payments);
    let line = &payments[0].line;
    assert_eq!(line.kind, LineKind::Return { original, reason: Reason::AM05 });
    // The audit derives the same UETR.
    assert_eq!((line.uetr, line.remittance.as_str()), (Uetr::of_payment(CHAIN, payments[0].id.unwrap().0), "too much"));

    bank.books.readmit(bank.sent().channel, std::slice::from_ref(line)).await.unwrap();
    assert_eq!(bank.books.repeats(bank.sent().channel, &payments).await.unwrap().len(), 1);

    bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Returned(Reason::AB05)])).await.unwrap();
    assert_eq!(bank.balances(), [FUNDS + 30, 0, FUNDS - 30, FUNDS]);
    assert_eq!(queued(&bank.books, "EUR", 100).await.len(), 1);
}

#[tokio::test]
async fn partial_returns_are_payments_that_name_the_original() {
    let bank = Bank::new().await;
    let (original, credit) = receive(&bank).await;
    give_back(&bank, &credit, 10, 1);
    give_back(&bank, &credit, 20, 2);
    let payments = queued(&bank.books, "EUR", 100).await;
    assert_eq!(amounts(&payments), [10, 20]);
    let text = format!("return of {original}: AM05 too much");
    for payment in &payments {
        assert_eq!((payment.line.kind, payment.line.remittance.as_str()), (LineKind::Payment, text.as_str()));
    }
}

#[tokio::test]
async fn an_incoming_return_is_booked_with_its_reason_and_its_own_return_is_a_payment() {
    let bank = Bank::new().await;
    bank.pay(1, 10, "EUR");
    let payments = queued(&bank.books, "EUR", 100).await;
    bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Settled])).await.unwrap();
    let kind = LineKind::Return { original: payments[0].line.uetr, reason: Reason::AM05 };
    bank.books.credit(&bank.received(1), &[incoming(0, kind, 10, own(1))]).await.unwrap();
    let credit = last_payment(&bank);
    assert_eq!((credit.reason_code.as_deref(), credit.remittance.as_deref()), (Some("AM05"), Some("rent")));
    give_back(&bank, &credit, 10, 1);
    assert_eq!(queued(&bank.books, "EUR", 100).await[1].line.kind, LineKind::Payment);
}

#[tokio::test]
async fn a_freeze_stops_the_customers_unsent_payments_but_not_the_banks_returns() {
    let bank = Bank::new().await;
    bank.pay(1, 5, "EUR");
    bank.pay(2, 6, "EUR");
    bank.freeze(1);
    receive(&bank).await;
    let payments = queued(&bank.books, "EUR", 100).await;
    assert_eq!(amounts(&payments), [5, 6, 30]);
    let blocked = bank.books.blocked(bank.sent().channel, &payments).await.unwrap();
    assert_eq!(blocked, BTreeSet::from([payments[0].mark.position]));
    bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Returned(Reason::AC06)])).await.unwrap();
    assert_eq!(bank.balances()[0], FUNDS);
}

#[tokio::test]
async fn a_refund_labels_the_shared_transaction_and_in_suspense_names_the_payer() {
    let bank = Bank::new().await;
    bank.pay(1, 5, "EUR");
    bank.pay(2, 6, "EUR");
    bank.close(2);
    let payments = queued(&bank.books, "EUR", 100).await;
    let (returned, texts) =
        (Outcome::Returned(Reason::AG01), [Reason::AG01.meaning().to_owned(), format!("AG01 paid by {}", own(2))]);
    for (payment, text) in payments.iter().zip(texts) {
        bank.books.conclude(&bank.sent(), &[(payment.clone(), returned)]).await.unwrap();
        assert_eq!(last_payment(&bank).remittance, Some(format!("{text}; shared transaction {SHARED}")));
        let tracked = bank.restarted().payments(&[payment.id.unwrap()]).await.unwrap();
        assert_eq!(tracked[0].outcome, Some((returned, Some(SHARED))));
    }
    assert_eq!(last_payment(&bank).end_to_end_id, Some(payments[1].line.uetr.to_string()));
}

#[tokio::test]
async fn incoming_partial_returns_are_returns_of_the_original_up_to_its_amount() {
    let bank = Bank::new().await;
    bank.pay(1, 10, "EUR");
    let paid = last_payment(&bank).record_id().unwrap().instruction.to_string();
    let payments = queued(&bank.books, "EUR", 100).await;
    bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Settled])).await.unwrap();
    let text = format!("return of {}: AM05 too much", payments[0].line.uetr);
    let part = |number: u8, amount: u64, payee: u64| {
        let (index, line) = incoming(number, LineKind::Payment, amount, own(payee));
        (index, Line { remittance: clean_text(&text), ..line })
    };
    // The last two are for another customer, and for more than is left.
    let lines = [part(0, 2, 1), part(1, 3, 1), part(2, 1, 2), part(3, 9, 1)];
    bank.books.credit(&bank.received(1), &lines).await.unwrap();
    bank.restarted().credit(&bank.received(1), &lines).await.unwrap();
    let all = bank.ledger.history().payments.clone();
    let returns = all.iter().filter(|record| record.returns.as_ref() == Some(&paid));
    let found: Vec<_> = returns.map(|record| (record.amount.0, record.reason_code.as_deref())).collect();
    assert_eq!(found, [(2, Some("AM05")), (3, Some("AM05"))]);
    assert_eq!(bank.balances(), [FUNDS + 4, 0, FUNDS - 5, FUNDS]);
}

#[tokio::test]
async fn a_payers_own_text_does_not_make_its_payment_a_return() {
    let bank = Bank::new().await;
    bank.pay(1, 10, "EUR");
    let payments = queued(&bank.books, "EUR", 100).await;
    bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Settled])).await.unwrap();
    let original = payments[0].line.uetr;

    let (sender, money) = (Bank::new().await, booking::Money(asset("EUR"), Amount::new(2)));
    sender.run(vec![money.transfer(own(1), foreign(1), "", &format!("return of {original}: AC04"))]);
    let remittance = queued(&sender.books, "EUR", 100).await[0].line.remittance.clone();

    let (index, line) = incoming(0, LineKind::Payment, 2, own(1));
    bank.books.credit(&bank.received(1), &[(index, Line { remittance, ..line })]).await.unwrap();
    let credit = last_payment(&bank);
    assert_eq!((credit.returns, credit.reason_code), (None, None));
    assert_eq!(credit.remittance, Some(format!("Return of {original}: AC04")));
}

#[tokio::test]
async fn a_partial_return_is_a_return_line_if_its_payment_arrived_under_version_2() {
    let bank = Bank::new().await;
    let (_, earlier) = receive(&bank).await;
    bank.books.note_directory(&super::directory::published("1-9", 2).into()).await.unwrap();
    let (index, line) = incoming(1, LineKind::Payment, 30, own(1));
    let (original, remittance) = (line.uetr, clean_text(&format!("return of {}: AC04", line.uetr)));
    bank.books.credit(&bank.received(2), &[(index, Line { remittance, ..line })]).await.unwrap();
    let later = last_payment(&bank);
    assert_eq!(later.remittance, Some(format!("Return of {original}: AC04")));
    give_back(&bank, &earlier, 10, 1);
    give_back(&bank, &later, 10, 1);
    // A gateway that has not read the directory yet derives the same lines.
    let kinds: Vec<_> = queued(&bank.restarted(), "EUR", 100).await.iter().map(|payment| payment.line.kind).collect();
    assert_eq!(kinds, [LineKind::Payment, LineKind::Return { original, reason: Reason::AM05 }]);
}

#[tokio::test]
async fn the_books_remember_how_each_credit_arrived() {
    let bank = Bank::new().await;
    for (lane, route) in [(0, Route::Bundle), (crate::books::DEPOSIT_LANE, Route::Direct)] {
        let (line, mut closing) = (incoming(lane, LineKind::Payment, 30, own(1)), bank.received(1));
        closing.channel.lane = lane;
        bank.books.credit(&closing, std::slice::from_ref(&line)).await.unwrap();
        assert_eq!(bank.restarted().arrivals(line.1.uetr, foreign(1)).await.unwrap(), [route]);
        assert_eq!(bank.restarted().arrivals(line.1.uetr, foreign(2)).await.unwrap(), []);
    }
}

#[tokio::test]
async fn a_shared_accounts_return_is_parked_once_if_it_is_flagged_or_from_an_unknown_bank() {
    let bank = Bank::new().await;
    let direct = Channel { lane: crate::books::DEPOSIT_LANE, ..bank.received(1).channel };
    let kind = LineKind::Return { original: Uetr::derive(CHAIN, &[9]), reason: Reason::CUST };
    let mut lines = [incoming(0, kind, 5, own(1))];
    bank.books.credit_flagged(&bank.closing(direct, 1), &lines).await.unwrap();
    bank.books.credit(&bank.closing(direct, 1), &lines).await.unwrap();
    assert_eq!(bank.balances(), [FUNDS, 0, FUNDS - 5, FUNDS + 5]);

    let unknown = Channel { from: "EF".parse().unwrap(), ..direct };
    lines[0].1.payer.account.institution = unknown.from;
    bank.books.credit(&bank.closing(unknown, 2), &lines).await.unwrap();
    assert_eq!(bank.balances(), [FUNDS, 0, FUNDS - 10, FUNDS + 10]);
    let bundle = bank.closing(Channel { lane: 0, ..unknown }, 1);
    assert!(matches!(bank.books.credit(&bundle, &lines).await, Err(Fault::Stopped(_))));
}
