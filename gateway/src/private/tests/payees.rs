//! Payees that are named by an IBAN id or a former id, and recalls that stop a payment.

use super::directory::published;
use super::*;
use syndic_client::api::addressing::{iban, iban_id, moved_alias};
use syndic_types::codec::Text;
use syndic_types::families::alias::{self, Action};
use syndic_types::families::payment_return;
use syndic_types::instruction::Actor;

const IBAN: &str = "IT60X0542811101000000123456";

#[tokio::test]
async fn an_iban_id_and_a_former_id_reach_the_account_that_has_their_alias() {
    let bank = Bank::new().await;
    bank.books.note_directory(&published("1-9", 2).into()).await.unwrap();
    let by_iban = iban_id(own(1).institution, &iban(IBAN).unwrap());
    let lines = [incoming(0, LineKind::Payment, 5, by_iban), incoming(1, LineKind::Payment, 7, own(50))];
    let (closing, asked) = (bank.received(1), lines.clone().map(|(_, line)| line));
    assert_eq!(bank.books.check(closing.channel, &asked).await.unwrap(), [Some(Reason::AC01); 2]);
    for alias in [iban(IBAN).unwrap(), moved_alias(own(50))] {
        bank.run(vec![alias::Instruction { owner: Actor::Account(own(1)), alias, action: Action::Add }.into()]);
    }
    assert_eq!(bank.books.check(closing.channel, &asked).await.unwrap(), [None; 2]);
    for books in [&bank.books, &bank.restarted()] {
        books.credit(&closing, &lines).await.unwrap();
    }
    assert_eq!(bank.balances()[0], FUNDS + 12);

    // The former account may have had a payment that this ledger does not know.
    let kind = LineKind::Recall { original: Uetr::of_return(asked[0].uetr), reason: Reason::FRAD };
    bank.books.credit(&bank.received(2), &[incoming(2, kind, 0, own(50)), incoming(3, kind, 0, own(1))]).await.unwrap();
    let mut refusals = bank.summary().await;
    refusals.sort();
    assert_eq!(refusals, ["refusal 0 AC04", "refusal 0 NOOR"]);
}

#[tokio::test]
async fn a_return_from_the_payees_real_account_is_booked_as_the_return_of_its_payment() {
    let bank = Bank::new().await;
    bank.pay(1, 40, "EUR");
    let paid = queued(&bank.books, "EUR", 9).await;
    bank.books.conclude(&bank.sent(), &with(&paid, &[Outcome::Settled])).await.unwrap();
    let mut returned = incoming(0, LineKind::Return { original: paid[0].line.uetr, reason: Reason::AC04 }, 40, own(1));
    returned.1.payer.account = foreign(77);
    bank.books.credit(&bank.received(1), &[returned]).await.unwrap();
    let last = bank.ledger.history().payments.last().unwrap().clone();
    assert_eq!((last.originator.unwrap().0, last.returns.is_some()), (foreign(1), true));
    assert_eq!(bank.balances()[0], FUNDS);
}

#[tokio::test]
async fn every_gateway_finds_the_recall_that_stops_a_payment() {
    let bank = Bank::new().await;
    for (amount, code) in [(5, "FRAD"), (7, "MD06"), (9, "")] {
        bank.pay(1, amount, "EUR");
        let original = bank.ledger.history().payments.last().unwrap().original().unwrap();
        if !code.is_empty() {
            let (action, code) = (payment_return::Action::Recall, code.parse().unwrap());
            bank.run(vec![payment_return::Instruction { original, action, code, reason: Text::default() }.into()]);
        }
        bank.books.refresh().await.unwrap();
    }
    let queue = queued(&bank.books, "EUR", 9).await;
    let payments: Vec<_> = [0, 2, 4].map(|index| (queue[index].mark.position, &queue[index].line)).into();
    let restarted = bank.restarted();
    restarted.refresh().await.unwrap();
    for books in [&bank.books, &restarted] {
        assert_eq!(Vec::from_iter(books.cancelled(&payments).await.unwrap()), [queue[0].line.uetr]);
    }
    let cancelled = [Outcome::Returned(crate::books::CANCELLED)];
    bank.books.conclude(&bank.sent(), &with(&queue[..1], &cancelled)).await.unwrap();
    let states = bank.books.unsettled_recalls(&queue[..2]).await.unwrap();
    assert_eq!(Vec::from_iter(states), [(queue[1].mark.position, Unsettled::Returned)]);
    let notices = bank.ledger.history().notices.len();
    bank.books.conclude(&bank.sent(), &with(&queue[1..2], &cancelled)).await.unwrap();
    assert_eq!(bank.ledger.history().notices.len(), notices);
    assert_eq!(bank.balances()[0], FUNDS - 16);
}
