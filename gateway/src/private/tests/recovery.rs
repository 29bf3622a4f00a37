//! Repeats of lost payments, frozen proxy accounts, and direct debits that were taken back.

use super::*;
use syndic_types::families::mandate::{self, Action, Collect, Limits, MandateId, Scheme, Terms};
use syndic_types::families::payment::Order;
use syndic_types::numbers::Timestamp;

fn transfer(payer: u64, payee: u64, amount: u64, reference: &str) -> Instruction {
    booking::Money(asset("EUR"), Amount::new(amount)).transfer(own(payer), foreign(payee), reference, "")
}

#[tokio::test]
async fn only_a_payment_that_matches_a_lost_line_is_a_repeat() {
    let bank = Bank::new().await;
    bank.books.open_payee(own(1), foreign(2)).await.unwrap().unwrap();
    let channel = bank.sent().channel;
    let backup = bank.ledger.history().clone();
    bank.run(vec![transfer(1, 1, 5, "a"), transfer(1, 1, 7, "")]);
    let lost: Vec<Line> = queued(&bank.books, "EUR", 100).await.into_iter().map(|payment| payment.line).collect();
    *bank.ledger.history() = backup;
    for _ in 0..2 {
        bank.restarted().readmit(channel, &lost).await.unwrap();
    }

    bank.run(vec![transfer(1, 1, 5, "a"), transfer(1, 1, 7, "")]);
    bank.run(vec![transfer(2, 1, 5, "a"), transfer(1, 2, 5, "a"), transfer(1, 1, 6, "a"), transfer(1, 1, 5, "b")]);
    let books = bank.restarted();
    let payments = queued(&books, "EUR", 100).await;
    assert_eq!(payments.len(), 6);
    let repeats = books.repeats(channel, &payments).await.unwrap();
    assert_eq!(Vec::from_iter(repeats), [payments[0].mark.position, payments[1].mark.position]);
    assert!(books.repeats(Channel { currency: asset("USD"), ..channel }, &payments).await.unwrap().is_empty());
}

#[tokio::test]
async fn a_frozen_proxy_account_delays_only_its_own_bookings() {
    let (account, grade, eur) = (foreign(1), FreezeGrade::HoldAll, asset("EUR"));
    let bank = Bank::new().await;
    bank.books.open_payee(own(2), foreign(2)).await.unwrap().unwrap();
    bank.run(vec![transfer(1, 1, 1, "a"), transfer(1, 1, 2, "b"), transfer(2, 2, 4, "c")]);
    bank.run(vec![Instruction::AccountFreeze { account, grade, reason: "court order".parse().unwrap() }]);
    let payments = queued(&bank.books, "EUR", 100).await;
    let ids: Vec<OutboundId> = payments.iter().map(|payment| payment.id.unwrap()).collect();
    let decided = [Outcome::Settled, Outcome::Returned(Reason::AC04), Outcome::Settled];
    for books in [bank.restarted(), bank.restarted()] {
        books.conclude(&bank.sent(), &with(&payments, &decided)).await.unwrap();
        books.sweep().await.unwrap();
    }
    assert_eq!(bank.balances(), [FUNDS - 3, 3, FUNDS + 4, FUNDS]);
    assert_eq!(bank.ledger.history().balance(foreign(2), eur), 0);
    let reversed = bank.books.conclude(&bank.sent(), &with(&payments, &decided[1..2])).await;
    assert!(matches!(reversed, Err(Fault::Stopped(_))), "{reversed:?}");

    bank.run(vec![Instruction::AccountUnfreeze { account }]);
    let other = bank.restarted();
    let (one, two) = tokio::join!(other.sweep(), bank.books.sweep());
    one.and(two).unwrap();
    assert_eq!(bank.balances(), [FUNDS - 1, 0, FUNDS + 5, FUNDS]);
    let tracked = bank.restarted().payments(&ids).await.unwrap();
    let outcomes: Vec<_> = tracked.iter().map(|each| each.outcome).collect();
    assert_eq!(outcomes, decided.map(|outcome| Some((outcome, Some(SHARED)))));
}

#[tokio::test]
async fn a_rejected_direct_debit_is_parked_if_its_payer_has_taken_it_back() {
    for is_taken_back in [false, true] {
        let (bank, eur, amount) = (Bank::new().await, asset("EUR"), Amount::new(5));
        let id = MandateId { payer: own(1), creditor: own(2), reference: "contract".parse().unwrap() };
        let act = |action: Action| bank.run(vec![mandate::Instruction::Mandate(id.clone(), action).into()]);
        let terms = Terms {
            asset: eur,
            payees: List::try_from(vec![foreign(1)]).unwrap(),
            purpose: "rent".parse().unwrap(),
            scheme: Scheme::Core,
            from: bank.ledger.now(),
            until: Timestamp::MAX,
            utc_offset: 0,
            notice: 0,
            interval: 0,
            dormant_after: 1_000_000,
            kyc_level: 0,
        };
        act(Action::Grant(terms, Limits { each: amount, periodic: List::new() }));
        let (payee, order) = (foreign(1), Order { run: "june".parse().unwrap(), id: "1".parse().unwrap() });
        act(Action::Collect(Collect { payee, asset: eur, amount, order, end_to_end_id: None, remittance: None }));
        let payments = queued(&bank.books, "EUR", 100).await;
        if is_taken_back {
            act(Action::Refund(payments[0].id.unwrap().0.instruction));
        }
        bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Returned(Reason::AC04)])).await.unwrap();
        let parked = if is_taken_back { 5 } else { 0 };
        assert_eq!(bank.balances(), [FUNDS, 0, FUNDS, FUNDS + parked], "{is_taken_back}");
        assert_eq!(bank.ledger.history().balance(own(2), eur), FUNDS - parked);
    }
}
