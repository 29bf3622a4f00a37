mod details;
mod directory;
mod log;
mod memory;
mod payees;
mod recovery;
mod retail;
mod returns;

use super::ledger::Verdict;
use super::*;
use crate::books::Cursor;
use memory::{CHAIN, Memory};
use syndic_client::interbank::private_ledger::PositionEntry;
use syndic_client::interbank::{LineKind, Uetr, clean_text};
use syndic_types::account::FreezeGrade;
use syndic_types::asset::AssetCode;
use syndic_types::codec::List;
use syndic_types::genesis::{ChainId, Parameters};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Share, SplitPart};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

/// What every account of the bank has of each asset at the start.
const FUNDS: u64 = 1_000;
const SHARED: TransactionId = TransactionId(Digest::from_bytes([7; 32]));

fn own(number: u64) -> AccountId {
    AccountId { institution: "AB".parse().unwrap(), number: number.into() }
}

fn foreign(number: u64) -> AccountId {
    AccountId { institution: "CD".parse().unwrap(), number: number.into() }
}

fn asset(code: &str) -> AssetCode {
    code.parse().unwrap()
}

fn channel(currency: &str, from: AccountId, to: AccountId) -> Channel {
    Channel { currency: asset(currency), from: from.institution, to: to.institution, lane: 0 }
}

fn incoming(number: u8, kind: LineKind, amount: u64, payee: AccountId) -> (u8, Line) {
    let (payer, payee) = (Party::new(foreign(1), "Bob Brown"), Party::new(payee, "Alice Adams"));
    let line = Line::new(Uetr::derive(CHAIN, &[number]), kind, Amount::new(amount), payer, payee);
    (number, Line { remittance: clean_text("rent"), ..line })
}

/// Bank AB with the customers 1 to 3, which pays CD in EUR. USD exists, but does not travel.
struct Bank {
    ledger: Arc<Memory>,
    books: PrivateBooks,
}

impl Bank {
    async fn new() -> Self {
        let code = own(1).institution;
        let accounts = [own(1), own(2), own(3), position_account(code), suspense_account(code)];
        let ledger = Arc::new(Memory::new(&accounts, foreign(1).institution, &[asset("EUR"), asset("USD")], FUNDS));
        let bank = Self { books: Self::gateway(&ledger, &["EUR"]), ledger };
        assert!(bank.books.head(Position(0)).await.unwrap_err().to_string().contains("syndic-gateway setup"));
        assert!(bank.books.open_payee(own(1), foreign(1)).await.is_err());
        bank.books.set_up().await.unwrap();
        bank.books.head(Position(0)).await.unwrap();
        bank.books.open_payee(own(1), foreign(1)).await.unwrap().unwrap();
        bank
    }

    fn gateway(ledger: &Arc<Memory>, currencies: &[&str]) -> PrivateBooks {
        let membership = Membership {
            bank: own(1).institution,
            other_banks: [foreign(1).institution].into(),
            currencies: currencies.iter().map(|code| (asset(code), 2)).collect(),
        };
        PrivateBooks::on(ledger.clone(), &membership, records::CustomerRecords::default())
    }

    /// A gateway with nothing in its memory.
    fn restarted(&self) -> PrivateBooks {
        Self::gateway(&self.ledger, &["EUR"])
    }

    fn run(&self, instructions: Vec<Instruction>) {
        let verdict = self.ledger.history().run(instructions);
        assert!(matches!(verdict, Verdict::Applied(..)), "{verdict:?}");
    }

    fn pay(&self, payer: u64, amount: u64, currency: &str) {
        let money = booking::Money(asset(currency), Amount::new(amount));
        self.run(vec![money.transfer(own(payer), foreign(1), "invoice-1", "thanks")]);
    }

    fn close(&self, number: u64) {
        let burn = |code: &str| {
            let amount = Amount::new(self.ledger.history().balance(own(number), asset(code)));
            Instruction::AssetBurn { asset: asset(code), from: own(number), amount }
        };
        self.run(vec![burn("EUR"), burn("USD"), Instruction::AccountClose { account: own(number) }]);
    }

    fn freeze(&self, number: u64) {
        let reason = "court order".parse().unwrap();
        self.run(vec![Instruction::AccountFreeze { account: own(number), grade: FreezeGrade::HoldAll, reason }]);
    }

    fn closing(&self, channel: Channel, sequence: u64) -> Closing {
        Closing { channel, sequence, transaction: SHARED, time: self.ledger.now() }
    }

    fn sent(&self) -> Closing {
        self.closing(channel("EUR", own(1), foreign(1)), 1)
    }

    fn received(&self, sequence: u64) -> Closing {
        self.closing(channel("EUR", foreign(1), own(1)), sequence)
    }

    /// In EUR: customer 1, the proxy account, the position and suspense.
    fn balances(&self) -> [u64; 4] {
        [own(1), foreign(1), self.books.position, self.books.suspense]
            .map(|account| self.ledger.history().balance(account, asset("EUR")))
    }
}

/// A whole queue, read in pages.
async fn queued(books: &PrivateBooks, currency: &str, limit: usize) -> Vec<Outgoing> {
    let queue = Queue { channel: channel(currency, own(1), foreign(1)), lanes: 1 };
    let (head, mut after, mut all) = (books.head(Position(0)).await.unwrap(), Position(0), Vec::new());
    while after < head.position {
        let page = books.outgoing(queue, after, None, limit).await.unwrap();
        assert!(page.end.position > after && page.payments.len() <= limit);
        books.verify(page.end).await.unwrap();
        after = page.end.position;
        all.extend(page.payments);
    }
    all
}

fn with(payments: &[Outgoing], outcomes: &[Outcome]) -> Vec<(Outgoing, Outcome)> {
    payments.iter().cloned().zip(outcomes.iter().copied()).collect()
}

fn amounts(payments: &[Outgoing]) -> Vec<u64> {
    payments.iter().map(|payment| payment.line.amount.get()).collect()
}

fn split(amounts: &[u64]) -> Instruction {
    let part = |amount: &u64| SplitPart { to: foreign(1), share: Share::Exact(Amount::new(*amount)) };
    let parts = List::try_from(amounts.iter().map(part).collect::<Vec<_>>()).unwrap();
    Instruction::Split { from: own(1), asset: asset("EUR"), amount: Amount::new(amounts.iter().sum()), parts }
}

#[tokio::test]
async fn every_gateway_reads_the_same_queue_whatever_its_pages_and_its_memory() {
    let bank = Bank::new().await;
    for amount in 1..=7 {
        bank.pay(1 + amount % 3, amount, "EUR");
        bank.books.head(Position(0)).await.unwrap();
    }
    bank.run(vec![booking::Money(asset("EUR"), Amount::new(50)).transfer(own(1), own(2), "", "")]);
    bank.books.credit(&bank.received(1), &[incoming(0, LineKind::Payment, 60, own(1))]).await.unwrap();
    bank.run(vec![split(&[8, 9, 10])]);
    let all = queued(&bank.books, "EUR", 100).await;
    assert_eq!(amounts(&all), Vec::from_iter(1..=10u64));
    assert!(all.iter().all(|payment| payment.line.check(bank.sent().channel).is_ok()));
    assert_eq!((all[0].line.end_to_end_id.as_str(), all[0].line.payee.name.as_str()), ("invoice-1", "Bob Brown"));
    for limit in [1, 2, 100] {
        assert_eq!(queued(&bank.restarted(), "EUR", limit).await, all, "{limit}");
    }

    let warm = bank.restarted();
    let start = warm.head(Position(0)).await.unwrap();
    bank.run(vec![split(&[11, 12, 13])]);
    let queue = Queue { channel: bank.sent().channel, lanes: 1 };
    let new = warm.outgoing(queue, start.position, None, 100).await.unwrap().payments;
    assert_eq!(amounts(&new), [11, 12, 13]);
    for books in [warm, bank.restarted()] {
        let middle = books.outgoing(queue, new[0].mark.position, Some(new[1].mark.position), 100).await.unwrap();
        assert_eq!(middle.payments, [new[1].clone()]);
    }
}

#[tokio::test]
async fn outcomes_and_credits_are_booked_once_with_a_break_after_any_transaction_and_two_gateways() {
    for transactions in 0..11 {
        let bank = Bank::new().await;
        bank.run(vec![split(&[1, 2, 4])]);
        bank.pay(2, 8, "EUR");
        bank.close(2);
        let returned = Outcome::Returned(Reason::AC04);
        let payments = queued(&bank.books, "EUR", 100).await;
        let outcomes = with(&payments, &[Outcome::Settled, returned, returned, returned]);
        // The second line repeats the UETR of the first, and is a payment of its own.
        let first = incoming(0, LineKind::Payment, 16, own(1));
        let lines = [first.clone(), (1, first.1), incoming(2, LineKind::Payment, 64, own(2))];
        let (sent, received) = (bank.sent(), bank.received(1));
        let book = async |books: PrivateBooks| {
            books.conclude(&sent, &outcomes).await?;
            books.credit(&received, &lines).await
        };
        *bank.ledger.breaks_after.lock().unwrap() = Some(transactions);
        assert!(matches!(book(bank.restarted()).await, Err(Fault::Unavailable(_))), "{transactions}");
        let (one, other) = tokio::join!(book(bank.restarted()), book(bank.restarted()));
        bank.books.verify(one.unwrap()).await.unwrap();
        other.unwrap();
        assert_eq!(bank.balances(), [FUNDS - 1 + 32, 64, FUNDS + 1 - 96, FUNDS + 8], "{transactions}");

        let ids: Vec<OutboundId> = payments.iter().map(|payment| payment.id.unwrap()).collect();
        let tracked = bank.restarted().payments(&ids).await.unwrap();
        let expected: Vec<_> = outcomes.iter().map(|(_, outcome)| Some((*outcome, Some(SHARED)))).collect();
        assert_eq!(tracked.iter().map(|each| each.outcome).collect::<Vec<_>>(), expected);
        let records = bank.ledger.history().payments.clone();
        let entries: Vec<_> = records.iter().filter_map(|each| PositionEntry::of(own(1).institution, each)).collect();
        let mut expected = vec![PositionEntry::Settled(payments[0].line.uetr)];
        expected.extend(lines.iter().map(|(_, line)| PositionEntry::Received(line.uetr)));
        assert_eq!(entries, expected);
        let codes = records.iter().filter(|each| each.returns.is_some()).map(|each| each.reason_code.as_deref());
        assert_eq!(codes.collect::<Vec<_>>(), [Some("AC04"); 2]);
    }
}

#[tokio::test]
async fn a_payment_is_never_both_settled_and_returned() {
    let returned = Outcome::Returned(Reason::AB05);
    for (first, second) in [(Outcome::Settled, returned), (returned, Outcome::Settled)] {
        let bank = Bank::new().await;
        bank.pay(1, 5, "EUR");
        bank.pay(1, 5, "EUR");
        let payments = queued(&bank.books, "EUR", 100).await;
        bank.books.conclude(&bank.sent(), &with(&payments, &[first])).await.unwrap();
        let before = bank.balances();
        let fault = bank.restarted().conclude(&bank.sent(), &with(&payments, &[second])).await;
        assert!(matches!(fault, Err(Fault::Stopped(_))), "{fault:?}");
        assert_eq!(bank.balances(), before);
    }
}

#[tokio::test]
async fn an_undeliverable_credit_goes_back_until_it_fails_for_good_and_is_then_parked() {
    let bank = Bank::new().await;
    let line = incoming(0, LineKind::Payment, 30, own(1));
    bank.freeze(1);
    bank.books.credit(&bank.received(1), std::slice::from_ref(&line)).await.unwrap();
    let first = queued(&bank.books, "EUR", 100).await;
    let back = &first[0].line;
    assert_eq!(back.kind, LineKind::Return { original: line.1.uetr, reason: Reason::AC06 });
    assert_eq!((back.uetr, back.payer.account, back.payee.account), (Uetr::of_return(line.1.uetr), own(1), foreign(1)));

    bank.books.conclude(&bank.sent(), &with(&first, &[Outcome::Returned(Reason::AB05)])).await.unwrap();
    let both = queued(&bank.books, "EUR", 100).await;
    assert_eq!((both.len(), &both[1].line), (2, back));
    bank.books.conclude(&bank.sent(), &with(&both[1..], &[Outcome::Returned(Reason::RR04)])).await.unwrap();
    assert_eq!(queued(&bank.books, "EUR", 100).await.len(), 2);
    assert_eq!(bank.balances(), [FUNDS, 0, FUNDS - 30, FUNDS + 30]);
}

#[tokio::test]
async fn an_incoming_return_reaches_a_frozen_payer_and_is_never_sent_back() {
    let bank = Bank::new().await;
    bank.pay(1, 10, "EUR");
    let payments = queued(&bank.books, "EUR", 100).await;
    bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Settled])).await.unwrap();
    bank.freeze(1);
    bank.close(2);
    let kind = LineKind::Return { original: payments[0].line.uetr, reason: Reason::AC04 };
    // The first names the payment of another customer, which must not decide who gets the money.
    let lines = [incoming(0, kind, 3, own(3)), incoming(1, kind, 10, own(1)), incoming(2, kind, 5, own(2))];
    bank.restarted().credit(&bank.received(1), &lines).await.unwrap();
    assert_eq!(bank.balances(), [FUNDS, 0, FUNDS - 8, FUNDS + 5]);
    assert_eq!(bank.ledger.history().balance(own(3), asset("EUR")), FUNDS + 3);
    assert_eq!(queued(&bank.books, "EUR", 100).await.len(), 1);
}

#[tokio::test]
async fn lines_that_cannot_be_credited_are_rejected_and_an_empty_position_only_delays_a_credit() {
    let bank = Bank::new().await;
    bank.close(2);
    bank.freeze(3);
    let payees = [own(1), own(2), own(3), own(4), bank.books.position, own(1)];
    let lines = payees.map(|payee| incoming(0, LineKind::Payment, 600, payee).1);
    let reasons = bank.books.check(bank.received(1).channel, &lines).await.unwrap();
    let expected = [Reason::AC04, Reason::AC06, Reason::AC01, Reason::AC01, Reason::AM04].map(Some);
    assert_eq!((reasons[0], &reasons[1..]), (None, &expected[..]));

    let large = [incoming(0, LineKind::Payment, FUNDS + 1, own(1))];
    assert!(matches!(bank.books.credit(&bank.received(1), &large).await, Err(Fault::Unavailable(_))));
    bank.run(vec![Instruction::AssetMint { asset: asset("EUR"), to: bank.books.position, amount: Amount::new(1) }]);
    bank.books.credit(&bank.received(1), &large).await.unwrap();
    assert_eq!(bank.balances(), [2 * FUNDS + 1, 0, 0, FUNDS]);
}

#[tokio::test]
async fn a_label_never_confirms_a_name() {
    let bank = Bank::new().await;
    bank.run(vec![Instruction::AccountLabel { account: own(1), label: "Alice Adams".parse().unwrap() }]);
    let lines = [own(1), own(4)].map(|payee| incoming(0, LineKind::Enquiry, 0, payee).1);
    let expected = [(NameMatch::NotAvailable, None), (NameMatch::NotAvailable, Some(Reason::AC01))];
    assert_eq!(bank.books.confirm(&lines).await.unwrap(), expected);
    for (payer, payee) in [(own(4), foreign(2)), (foreign(1), foreign(2)), (own(1), own(5))] {
        assert_eq!(bank.books.open_payee(payer, payee).await, Ok(None));
    }
}

#[tokio::test]
async fn a_payee_keeps_the_first_confirmed_name() {
    let bank = Bank::new().await;
    bank.pay(1, 5, "EUR");
    for name in ["Bob Brown", "BROWN, BOB"] {
        bank.books.name_payee(foreign(1), name).await.unwrap();
        assert_eq!(queued(&bank.books, "EUR", 100).await[0].line.payee.name.as_str(), "Bob Brown");
    }
}

#[tokio::test]
async fn a_mint_or_an_asset_that_does_not_travel_is_never_sent_even_after_it_becomes_a_currency() {
    let bank = Bank::new().await;
    bank.pay(1, 5, "USD");
    bank.run(vec![Instruction::AssetMint { asset: asset("EUR"), to: foreign(1), amount: Amount::new(6) }]);
    let later = Bank::gateway(&bank.ledger, &["EUR", "USD"]);
    later.set_up().await.unwrap();
    bank.pay(1, 7, "USD");
    assert_eq!(amounts(&queued(&later, "USD", 100).await), [7]);
    let payments = queued(&bank.books, "EUR", 100).await;
    assert_eq!(queued(&later, "EUR", 100).await, payments);
    let fault = |payment: &Outgoing| Outcome::Returned(payment.line.check(bank.sent().channel).unwrap_err().reason());
    let outcomes: Vec<Outcome> = payments.iter().map(fault).collect();
    bank.books.conclude(&bank.sent(), &with(&payments, &outcomes)).await.unwrap();
    assert_eq!(bank.balances(), [FUNDS, 0, FUNDS, FUNDS + 6]);
    assert_eq!(bank.ledger.history().balance(own(1), asset("USD")), FUNDS - 7);
    let tracked = later.payments(&[payments[0].id.unwrap()]).await.unwrap().remove(0);
    assert_eq!(
        (tracked.payment.line.amount.get(), tracked.outcome),
        (5, Some((Outcome::Returned(Reason::AM03), None)))
    );
}

#[tokio::test]
async fn a_return_that_the_ledger_refuses_is_made_later_by_any_gateway() {
    // What is taken from the proxy account meanwhile, as by an expiry, and what the payer and suspense then get.
    for (burned, returned, parked) in [(0, 5, 0), (2, 0, 3), (5, 0, 0)] {
        let (bank, usd, proxy) = (Bank::new().await, asset("USD"), foreign(1));
        bank.pay(1, 5, "USD");
        let reason = "court order".parse().unwrap();
        bank.run(vec![Instruction::AccountFreeze { account: proxy, grade: FreezeGrade::HoldAll, reason }]);
        let payments = queued(&bank.books, "EUR", 100).await;
        let outcome = async || bank.restarted().payments(&[payments[0].id.unwrap()]).await.unwrap()[0].outcome;
        bank.books.conclude(&bank.sent(), &with(&payments, &[Outcome::Returned(Reason::AM01)])).await.unwrap();
        bank.books.sweep().await.unwrap();
        assert_eq!(outcome().await, None);

        bank.run(vec![Instruction::AccountUnfreeze { account: proxy }]);
        if burned > 0 {
            bank.run(vec![Instruction::AssetBurn { asset: usd, from: proxy, amount: Amount::new(burned) }]);
        }
        let other = bank.restarted();
        let (one, two) = tokio::join!(other.sweep(), bank.books.sweep());
        one.and(two).unwrap();
        assert_eq!(outcome().await, Some((Outcome::Returned(Reason::AM03), None)), "{burned}");
        let balances = [own(1), proxy, other.suspense].map(|account| bank.ledger.history().balance(account, usd));
        assert_eq!(balances, [FUNDS - 5 + returned, 0, FUNDS + parked], "{burned}");
    }
}

#[tokio::test]
async fn a_restored_ledger_stops_the_gateway_and_a_lagging_node_does_not() {
    let bank = Bank::new().await;
    let backup = bank.ledger.history().clone();
    (0..3).for_each(|_| bank.pay(1, 5, "EUR"));
    let mark = bank.books.head(Position(0)).await.unwrap();
    *bank.ledger.history() = backup;
    assert!(matches!(bank.books.verify(mark).await, Err(Fault::Unavailable(_))));
    bank.ledger.history().wait(60_000);
    assert!(matches!(bank.books.verify(mark).await, Err(Fault::Unavailable(_))));
    bank.pay(2, 5, "EUR");
    let fault = bank.books.head(mark.position).await;
    assert!(matches!(&fault, Err(Fault::Stopped(report)) if report.contains("but had reached block")), "{fault:?}");
    (0..3).for_each(|_| bank.pay(2, 5, "EUR"));
    let fault = bank.restarted().verify(mark).await;
    assert!(matches!(&fault, Err(Fault::Stopped(report)) if report.contains("restored")), "{fault:?}");
}

#[tokio::test]
async fn a_closing_whose_keys_may_be_forgotten_is_not_booked_again() {
    let bank = Bank::new().await;
    bank.pay(1, 5, "EUR");
    let (payments, sent, received) = (queued(&bank.books, "EUR", 100).await, bank.sent(), bank.received(1));
    let (outcomes, lines) = (with(&payments, &[Outcome::Settled]), [incoming(0, LineKind::Payment, 9, own(1))]);
    bank.books.conclude(&sent, &outcomes).await.unwrap();
    bank.books.credit(&received, &lines).await.unwrap();
    bank.ledger.history().wait(Parameters::DEFAULT.order_retention + 1_000);
    assert!(matches!(bank.books.conclude(&sent, &outcomes).await, Err(Fault::Stopped(_))));
    assert!(matches!(bank.books.credit(&received, &lines).await, Err(Fault::Stopped(_))));
    assert_eq!(bank.restarted().payments(&[payments[0].id.unwrap()]).await, Ok(Vec::new()));
}

#[tokio::test]
async fn progress_is_kept_for_one_shared_ledger() {
    let bank = Bank::new().await;
    assert_eq!(bank.books.progress().await, Ok(None));
    for height in [1, u64::MAX] {
        let progress = Progress { chain: ChainId(SHARED.0), cursor: Cursor { height, position: u32::MAX } };
        bank.books.record_progress(progress).await.unwrap();
        assert_eq!(bank.restarted().progress().await, Ok(Some(progress)));
    }
    let other = Progress { chain: CHAIN, cursor: Cursor::default() };
    assert!(matches!(bank.books.record_progress(other).await, Err(Fault::Stopped(_))));
}
