//! The copy of the bank directory, and the bank's own shared accounts.

use super::*;
use syndic_types::account::KeySet;
use syndic_types::families::directory::{BooksKind, Directory, Profile};

pub(super) fn published(numbers: &str, line_version: u8) -> Directory {
    let private_numbers = vec![numbers.parse().unwrap()].try_into().unwrap();
    let profile = Profile { private_numbers, ..Profile::new(BooksKind::PrivateLedger, line_version) };
    [own(1), foreign(1)].into_iter().map(|account| (account.institution, profile.clone())).collect()
}

fn pay_own(bank: &Bank, payee: u64, amount: u64) {
    bank.run(vec![booking::Money(asset("EUR"), Amount::new(amount)).transfer(own(1), own(payee), "", "")]);
}

/// The amounts that wait for the bank's own shared accounts.
async fn leaving(books: &PrivateBooks) -> Vec<u64> {
    let queue = Queue { channel: channel("EUR", own(1), own(1)), lanes: 1 };
    let (head, mut after, mut all) = (books.head(Position(0)).await.unwrap(), Position(0), Vec::new());
    while after < head.position {
        let page = books.outgoing(queue, after, None, 100).await.unwrap();
        after = page.end.position;
        all.extend(amounts(&page.payments));
    }
    all
}

#[tokio::test]
async fn nothing_is_copied_while_a_gateway_of_an_earlier_release_may_run() {
    let bank = Bank::new().await;
    let before = bank.ledger.tip().await.unwrap();
    bank.books.note_directory(&published("1-9", 1).into()).await.unwrap();
    assert_eq!(bank.ledger.tip().await.unwrap(), before);
}

#[tokio::test]
async fn a_customer_outside_the_ranges_never_becomes_a_proxy_even_when_closed() {
    let bank = Bank::new().await;
    pay_own(&bank, 3, 5);
    bank.close(3);
    bank.books.note_directory(&published("1-2", 2).into()).await.unwrap();
    assert_eq!(bank.books.open_payee(own(1), own(50)).await.unwrap(), None);
    assert!(leaving(&bank.books).await.is_empty());

    bank.books.note_directory(&published("1-9", 2).into()).await.unwrap();
    bank.books.open_payee(own(1), own(50)).await.unwrap().unwrap();
    pay_own(&bank, 50, 7);
    bank.books.note_directory(&published("1-99", 2).into()).await.unwrap();
    assert_eq!(leaving(&bank.restarted()).await, [7]);
}

#[tokio::test]
async fn a_gateway_that_was_not_told_of_added_numbers_does_not_forward_payments_to_them() {
    let bank = Bank::new().await;
    bank.books.note_directory(&published("1-9", 2).into()).await.unwrap();
    bank.books.open_payee(own(1), own(50)).await.unwrap().unwrap();
    bank.restarted().note_directory(&published("1-49", 2).into()).await.unwrap();
    let keys = KeySet::single(bank.ledger.key());
    bank.run(vec![Instruction::AccountOpen { account: own(40), keys, label: Default::default() }]);
    pay_own(&bank, 40, 5);
    pay_own(&bank, 50, 7);
    assert_eq!(leaving(&bank.books).await, [7]);
}

#[tokio::test]
async fn an_interrupted_copy_is_finished_and_a_gateway_that_was_not_told_reads_the_same_queue() {
    for transactions in 0..3 {
        let (bank, directory) = (Bank::new().await, published("1-9", 2));
        let other = bank.restarted();
        *bank.ledger.breaks_after.lock().unwrap() = Some(transactions);
        other.note_directory(&directory.clone().into()).await.unwrap_err();
        other.sweep().await.unwrap();
        assert_eq!(bank.ledger.directory(own(1).institution).await.unwrap().0, directory);
        let keys = KeySet::single(bank.ledger.key());
        let open = Instruction::AccountOpen { account: own(50), keys, label: Default::default() };
        let verdict = bank.ledger.history().run(vec![open]);
        assert!(matches!(verdict, Verdict::Refused { code, .. } if code == "number_is_shared"));
        for payee in [own(50), foreign(2)] {
            other.open_payee(own(1), payee).await.unwrap().unwrap();
        }
        pay_own(&bank, 2, 5);
        pay_own(&bank, 50, 7);
        assert_eq!(leaving(&bank.books).await, [7]);
        let lines = [2, 50].map(|payee| incoming(0, LineKind::Payment, 1, own(payee)).1);
        assert_eq!(bank.restarted().check(bank.received(1).channel, &lines).await.unwrap(), [None, Some(Reason::AC01)]);
    }
}

#[tokio::test]
async fn a_gateway_that_was_not_told_finds_a_notice_to_a_shared_account_of_its_bank() {
    let bank = Bank::new().await;
    let other = bank.restarted();
    other.note_directory(&published("1-9", 2).into()).await.unwrap();
    other.open_payee(own(1), own(50)).await.unwrap().unwrap();
    bank.run(vec![notices::refusal((own(1), own(50), asset("EUR")), Uetr::derive(CHAIN, &[1]), Reason::CUST, "")]);
    assert_eq!(leaving(&bank.books).await, [0]);
}

#[tokio::test]
async fn an_account_whose_iban_is_an_older_alias_of_another_is_not_paid() {
    use syndic_types::families::alias::{self, Action};
    let bank = Bank::new().await;
    let mut profile = Profile::new(BooksKind::PrivateLedger, 2);
    profile.ibans.push("DEkk37040044nnnnnnnnnn".parse().unwrap()).unwrap();
    let iban = profile.patterns().next().unwrap().iban(own(2).number).unwrap();
    let directory: Directory = [(own(1).institution, profile)].into_iter().collect();
    let lines = [1, 2].map(|payee| incoming(0, LineKind::Payment, 1, own(payee)).1);
    for (action, expected) in [(Action::Add, Some(Reason::AC01)), (Action::Remove, None)] {
        let owner = syndic_types::instruction::Actor::Account(own(1));
        bank.run(vec![alias::Instruction { owner, alias: iban.parse().unwrap(), action }.into()]);
        bank.books.note_directory(&directory.clone().into()).await.unwrap();
        assert_eq!(bank.books.check(bank.received(1).channel, &lines).await.unwrap(), [None, expected]);
    }
}

#[tokio::test]
async fn a_range_with_a_proxy_account_blocks_neither_other_proxies_nor_later_ranges() {
    let (bank, code) = (Bank::new().await, own(1).institution);
    bank.books.note_directory(&published("1-9", 2).into()).await.unwrap();
    bank.books.open_payee(own(1), own(50)).await.unwrap().unwrap();
    bank.books.note_directory(&published("1-99", 2).into()).await.unwrap();
    bank.books.open_payee(own(1), own(51)).await.unwrap().unwrap();
    let mut profile = published("1-99", 2).get(code).unwrap().clone();
    profile.private_numbers.push("60-99".parse().unwrap()).unwrap();
    let directory: Directory = [(code, profile)].into_iter().collect();
    bank.books.note_directory(&directory.clone().into()).await.unwrap();
    assert_eq!([9, 50, 60].map(|number| bank.books.is_customer(own(number))), [true, false, true]);
    let before = bank.ledger.tip().await.unwrap();
    bank.books.note_directory(&directory.clone().into()).await.unwrap();
    assert_eq!(bank.ledger.tip().await.unwrap(), before);
}

#[tokio::test]
async fn a_payment_whose_payers_number_became_private_does_not_stop_the_channel() {
    use syndic_types::families::directory::Instruction::Adopt;
    for steps in [1, 2] {
        let (bank, institution) = (Bank::new().await, own(1).institution);
        bank.books.note_directory(&published("1-9", 2).into()).await.unwrap();
        let mut lines = [incoming(0, LineKind::Payment, 5, own(1)), incoming(1, LineKind::Payment, 7, own(1))];
        lines[0].1.payer.account = own(50);
        let (closing, asked) = (bank.received(1), [lines[0].1.clone()]);
        assert_eq!(bank.books.check(closing.channel, &asked).await.unwrap(), [None]);
        for is_final in [false, true].into_iter().take(steps) {
            let profile = published("1-99", 2).get(institution).unwrap().clone();
            bank.run(vec![Adopt { institution, profile, is_final }.into()]);
        }
        let [customer, proxy, position, suspense] = bank.balances();
        bank.books.credit(&closing, &lines).await.unwrap();
        assert_eq!(bank.balances(), [customer + 7, proxy, position - 12, suspense + 5]);
        assert_eq!(bank.books.check(closing.channel, &asked).await.unwrap(), [Some(Reason::RC01)]);
    }
}
