//! Requests, pulls, recalls and guaranteed refunds.

use super::*;
use syndic_client::api::families::notice::NoticeKind;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::{signer, submission};
use syndic_types::calendar::Period;
use syndic_types::codec::{self, Text};
use syndic_types::families::directory::{self, BooksKind, Profile};
use syndic_types::families::mandate::{self, MandateId, guarantee_account};
use syndic_types::families::restricted_key::{self, Limit, Permission};
use syndic_types::families::{checkout, notice, payment_return};
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::request::PaymentRequest;
use syndic_types::signature::SecretKey;

/// A request on the other bank's ledger.
const REQUEST: PaymentId = PaymentId { transaction: SHARED, instruction: 0 };

impl Bank {
    fn made(&self, instruction: impl Into<Instruction>) -> PaymentId {
        match self.ledger.history().run(vec![instruction.into()]) {
            Verdict::Applied(transaction, _) => PaymentId { transaction, instruction: 0 },
            verdict => panic!("{verdict:?}"),
        }
    }

    fn request(&self, to: AccountId) -> PaymentRequest {
        PaymentRequest {
            to,
            asset: asset("EUR"),
            amount: Some(Amount::new(40)),
            from: None,
            times: Some(1),
            until: self.ledger.now().saturating_add(60_000),
            reference: "gym".parse().unwrap(),
            note: Text::default(),
        }
    }

    fn ask(&self) -> PaymentId {
        self.made(Instruction::RequestCreate(Box::new(self.request(own(1)))))
    }

    /// Customer 1 grants a refundable mandate for 40 a month, and the bank guarantees so much.
    fn grant(&self, guaranteed: u64) {
        let (institution, profile) = (own(1).institution, Profile::new(BooksKind::PrivateLedger, 2));
        self.made(directory::Instruction::Adopt { institution, profile, is_final: false });
        let (account, keys) =
            (guarantee_account(institution), syndic_types::account::KeySet::single(self.ledger.key()));
        self.made(Instruction::AccountOpen { account, keys, label: Text::default() });
        self.made(Instruction::AssetMint { asset: asset("EUR"), to: account, amount: Amount::new(guaranteed) });
        let kind = checkout::Kind::Mandate { period: Period::Month };
        self.made(kind.acceptance::<Instruction>(&self.request(foreign(1)), self.ledger.now(), own(1)).unwrap());
    }

    fn guaranteed(&self) -> u64 {
        self.ledger.history().balance(guarantee_account(own(1).institution), asset("EUR"))
    }

    async fn objection(&self, line: Line) -> Option<Reason> {
        self.books.check(self.received(1).channel, &[line]).await.unwrap()[0]
    }

    /// Books lines with a crash after each transaction in turn, and then with two gateways at once.
    async fn receive(&self, sequence: u64, lines: &[(u8, Line)]) {
        let closing = self.received(sequence);
        for step in 0..6 {
            *self.ledger.breaks_after.lock().unwrap() = Some(step);
            let _ = self.restarted().credit(&closing, lines).await;
        }
        *self.ledger.breaks_after.lock().unwrap() = None;
        let second = self.restarted();
        futures::try_join!(self.books.credit(&closing, lines), second.credit(&closing, lines)).unwrap();
    }

    /// The queue, which a restarted gateway must read alike.
    async fn queue(&self) -> Vec<Outgoing> {
        let all = queued(&self.books, "EUR", 100).await;
        assert_eq!(queued(&self.restarted(), "EUR", 1).await, all);
        assert!(all.iter().all(|each| each.line.check(self.sent().channel).is_ok()));
        all
    }

    pub(super) async fn summary(&self) -> Vec<String> {
        let text = |Outgoing { line, .. }: Outgoing| {
            let reason = line.kind.subject().map(|(_, reason)| format!(" {reason}")).unwrap_or_default();
            format!("{} {}{reason}", line.kind.name(), line.amount.get())
        };
        self.queue().await.into_iter().map(text).collect()
    }
}

fn paying(number: u8, request: PaymentId, amount: u64, payee: u64) -> (u8, Line) {
    let (number, mut line) = incoming(number, LineKind::Payment, amount, own(payee));
    line.details.request = Some(request);
    (number, line)
}

fn pulling(number: u8, pull: &notice::Instruction) -> (u8, Line) {
    let (number, mut line) = incoming(number, LineKind::Pull, 0, own(1));
    line.details.object = codec::encode(pull);
    (number, line)
}

fn collection((from, to): (AccountId, AccountId), request: PaymentId, order: &str, amount: u64) -> notice::Instruction {
    notice::Instruction::PullMandate {
        from,
        to,
        asset: asset("EUR"),
        amount: Amount::new(amount),
        request,
        mandate: "gym".parse().unwrap(),
        run: "may".parse().unwrap(),
        order: order.parse().unwrap(),
        end_to_end_id: None,
        remittance: None,
    }
}

fn collecting(number: u8, order: &str, amount: u64) -> (u8, Line) {
    pulling(number, &collection((foreign(1), own(1)), REQUEST, order, amount))
}

#[tokio::test]
async fn a_request_is_paid_once_and_only_as_it_asks() {
    let bank = Bank::new().await;
    let request = bank.ask();
    assert_eq!(bank.objection(paying(0, request, 40, 1).1).await, None);
    assert_eq!(bank.objection(paying(0, request, 39, 1).1).await, Some(Reason::AM09));
    assert_eq!(bank.objection(paying(0, request, 40, 2).1).await, Some(Reason::AG01));
    assert_eq!(bank.objection(paying(0, REQUEST, 40, 1).1).await, Some(Reason::TM01));
    bank.receive(1, &[paying(0, request, 40, 2), paying(1, request, 40, 1), paying(2, request, 40, 1)]).await;
    assert_eq!(bank.balances(), [FUNDS + 40, 80, FUNDS - 120, FUNDS]);
    assert_eq!(bank.summary().await, ["return 40 AG01", "return 40 AM05"]);
}

#[tokio::test]
async fn a_payment_goes_back_if_its_request_ends_after_the_check() {
    let bank = Bank::new().await;
    let request = bank.ask();
    assert_eq!(bank.objection(paying(0, request, 40, 1).1).await, None);
    bank.made(Instruction::RequestCancel { request });
    bank.receive(1, &[paying(0, request, 40, 1)]).await;
    assert_eq!((bank.balances()[0], bank.summary().await), (FUNDS, vec!["return 40 TM01".to_owned()]));
}

/// Gives customer 1 a code for up to 30. The result makes its pulls.
fn payment_code(bank: &Bank) -> impl Fn(u8, AccountId, u64, ChainId) -> (u8, Line) {
    let code = SecretKey::from_seed(&[9; 32]);
    let until = bank.ledger.now().saturating_add(60_000);
    let terms = restricted_key::Terms {
        permissions: vec![Permission::PayOnce].try_into().unwrap(),
        daily_limits: vec![Limit { asset: asset("EUR"), amount: Amount::new(30) }].try_into().unwrap(),
        asset_prefix: Text::default(),
        until,
        label: Text::default(),
    };
    let key = restricted_key::Key { owner: Actor::Account(own(1)), key: code.public() };
    bank.made(restricted_key::Instruction::Grant(key, terms));
    move |number: u8, payee: AccountId, units: u64, chain: ChainId| {
        let (asset, amount, mut details) = (asset("EUR"), Amount::new(units), PaymentDetails::default());
        details.request = REQUEST.to_string();
        let pay = booking::Money(asset, amount).transfer(own(1), payee, "", "");
        let instructions = vec![pay, details.attach(own(1), payee).unwrap().unwrap()];
        let content = submission::build(chain, instructions, &[code.public()], [number; 16], until).unwrap();
        let transfer = codec::encode(&signer::sign(content, &[&code]).unwrap()).try_into().unwrap();
        let (from, to) = (foreign(1), own(1));
        pulling(number, &notice::Instruction::PullCode { from, to, asset, amount, request: REQUEST, transfer })
    }
}

#[tokio::test]
async fn a_code_is_either_refused_or_sent_whenever_another_gateway_applies_it() {
    use crate::private::answers::Pull;
    // The first gateway's dry run has failed, and it takes so many of its two steps before the transaction is applied.
    for (steps, expected) in [(0, "payment 20"), (1, "payment 20, refusal 0 AG01"), (2, "refusal 0 AM04, payment 20")] {
        let bank = Bank::new().await;
        let lines = [payment_code(&bank)(0, foreign(1), 20, CHAIN)];
        let Ok(Pull::Code(signed)) = Pull::of(CHAIN, asset("EUR"), &lines[0].1) else { panic!("not a code") };
        let all = booking::Money(asset("EUR"), Amount::new(FUNDS));
        bank.made(all.transfer(own(1), own(2), "", ""));
        if steps == 1 {
            bank.books.decide_code(signed.content.id(), Some(Reason::AM04)).await.unwrap();
        }
        if steps == 2 {
            bank.receive(1, &lines).await;
        }
        bank.made(all.transfer(own(2), own(1), "", ""));
        assert!(matches!(bank.ledger.relay(&signed).await, Ok(Verdict::Applied(..))));
        if steps == 0 {
            assert_eq!(bank.books.decide_code(signed.content.id(), Some(Reason::AM04)).await, Ok(None));
        }
        bank.receive(1, &lines).await;
        assert_eq!(bank.summary().await.join(", "), expected);
        let mut queue = bank.queue().await;
        let voided = bank.restarted().voided(&queue).await.unwrap();
        queue.retain(|each| voided.contains(&each.mark.position));
        assert_eq!(queue.len(), usize::from(steps > 0));
        if steps > 0 {
            bank.books.conclude(&bank.sent(), &with(&queue, &[Outcome::Returned(Reason::AG01)])).await.unwrap();
            assert_eq!(bank.balances(), [FUNDS, 0, FUNDS, FUNDS]);
        }
    }
}

#[tokio::test]
async fn a_payment_code_pays_the_pulling_shop_once_and_within_its_limit() {
    let bank = Bank::new().await;
    let scan = payment_code(&bank);
    assert_eq!(bank.objection(scan(0, foreign(1), 20, CHAIN).1).await, None);
    assert_eq!(bank.objection(scan(0, own(2), 20, CHAIN).1).await, Some(Reason::FF01));
    assert_eq!(bank.objection(scan(0, foreign(1), 20, ChainId(SHARED.0)).1).await, Some(Reason::DS0H));
    for (number, units) in [(1, 31), (2, 20), (3, 5)] {
        bank.receive(number.into(), &[scan(number, foreign(1), units, CHAIN)]).await;
    }
    assert_eq!(bank.summary().await, ["refusal 0 AM14", "payment 20", "refusal 0 AM05"]);
    let queue = bank.queue().await;
    assert_eq!((queue[0].line.payer.account, queue[1].line.details.request), (own(1), Some(REQUEST)));
    assert_eq!(bank.balances(), [FUNDS - 20, 20, FUNDS, FUNDS]);
    // The shop's bank rejects the payment, and the shop sends the same transaction again.
    bank.books.conclude(&bank.sent(), &with(&queue[1..2], &[Outcome::Returned(Reason::TM01)])).await.unwrap();
    bank.receive(4, &[scan(2, foreign(1), 20, CHAIN)]).await;
    assert_eq!(bank.balances(), [FUNDS, 0, FUNDS, FUNDS]);
}

#[tokio::test]
async fn a_collection_needs_a_mandate_and_a_guarantee_and_a_rejected_one_is_reversed() {
    let bank = Bank::new().await;
    let imitation = pulling(0, &collection((foreign(2), own(1)), REQUEST, "1", 5));
    assert_eq!(bank.objection(imitation.1).await, Some(Reason::FF01));
    bank.receive(1, &[collecting(0, "1", 5)]).await;
    bank.grant(30);
    for (number, order, units) in [(2, "1", 41), (3, "1", 31), (4, "1", 10), (5, "1", 10)] {
        bank.receive(number.into(), &[collecting(number, order, units)]).await;
    }
    let expected = ["refusal 0 MD01", "refusal 0 AM14", "refusal 0 AG01", "payment 10", "refusal 0 AM05"];
    assert_eq!(bank.summary().await, expected);
    let queue = bank.queue().await;
    let details = &queue[3].line.details;
    assert_eq!((details.request, details.answers), (Some(REQUEST), Some(collecting(4, "1", 10).1.uetr)));
    bank.books.conclude(&bank.sent(), &with(&queue, &[Outcome::Returned(Reason::TM01); 5])).await.unwrap();
    assert_eq!((bank.balances(), bank.queue().await), ([FUNDS, 0, FUNDS, FUNDS], queue));
}

#[tokio::test]
async fn the_guarantee_pays_a_refund_and_gets_the_creditors_return() {
    for is_booked_first in [true, false] {
        let bank = Bank::new().await;
        bank.grant(100);
        bank.receive(1, &[collecting(0, "1", 40)]).await;
        let settled = with(&bank.queue().await, &[Outcome::Settled]);
        if is_booked_first {
            bank.books.conclude(&bank.sent(), &settled).await.unwrap();
        }
        // Another customer's payment in transit would cover the refund.
        bank.pay(2, 500, "EUR");
        let id = MandateId { payer: own(1), creditor: foreign(1), reference: "gym".parse().unwrap() };
        bank.made(mandate::Instruction::Mandate(id, mandate::Action::Refund(settled[0].0.id.unwrap().0.instruction)));
        let (original, reason) = (settled[0].0.line.uetr, Reason::MD06);
        assert_eq!((bank.guaranteed(), bank.queue().await[2].line.kind), (60, LineKind::Recall { original, reason }));
        // The creditor declines at first, which the bank can see, and which does not end its claim.
        bank.receive(3, &[incoming(2, LineKind::Refusal { original, reason: Reason::MS02 }, 0, own(1))]).await;
        let declined = bank.ledger.history().notices.last().cloned().unwrap();
        assert_eq!((declined.from.0, declined.original), (foreign(1), Some(original.to_string())));
        bank.receive(2, &[incoming(1, LineKind::Return { original, reason }, 40, own(1))]).await;
        bank.books.conclude(&bank.sent(), &settled).await.unwrap();
        assert_eq!((bank.guaranteed(), bank.balances()), (100, [FUNDS, 500, FUNDS, FUNDS]));
    }
}

#[tokio::test]
async fn pulls_and_recalls_travel_in_the_queue_and_get_an_outcome() {
    let bank = Bank::new().await;
    bank.run(vec![split(&[5, 7])]);
    let original = bank.ledger.history().payments.last().unwrap().original().unwrap();
    let (action, code) = (payment_return::Action::Recall, "FRAD".parse().unwrap());
    let recall = bank.made(payment_return::Instruction { original, action, code, reason: Text::default() });
    let (request, parties) = (bank.ask(), (own(1), foreign(1)));
    let differing = bank.ledger.history().run(vec![collection(parties, request, "1", 41).into()]);
    assert!(matches!(differing, Verdict::Refused { code, .. } if code == "pull_request_differs"));
    let pull = bank.made(collection(parties, request, "1", 40));
    let queue = bank.queue().await;
    assert_eq!(queue[2].line.kind, LineKind::Recall { original: queue[1].line.uetr, reason: Reason::FRAD });
    assert_eq!(queue[3].line.details.object, codec::encode(&collection(parties, request, "1", 40)));
    let ids = [recall.into(), queue[0].id.unwrap(), pull.into()];
    let outcomes = async || {
        let all = bank.books.payments(&ids).await.unwrap();
        all.into_iter().map(|each| each.outcome.map(|(outcome, _)| outcome)).collect::<Vec<_>>()
    };
    assert_eq!(outcomes().await, [None; 3]);
    let late = Outcome::Returned(Reason::AB05);
    for _ in 0..2 {
        bank.books.conclude(&bank.sent(), &with(&queue[2..], &[Outcome::Settled, late])).await.unwrap();
    }
    assert_eq!(outcomes().await, [Some(Outcome::Settled), None, Some(late)]);
    assert_eq!(bank.ledger.history().notices.len(), 3);
}

#[tokio::test]
async fn a_recall_reaches_only_the_payee_of_its_payment_even_if_frozen() {
    let (bank, payment) = (Bank::new().await, incoming(0, LineKind::Payment, 9, own(1)));
    let kind = LineKind::Recall { original: payment.1.uetr, reason: Reason::FRAD };
    bank.receive(1, &[payment, incoming(1, kind, 0, own(1)), incoming(2, kind, 0, own(2))]).await;
    bank.freeze(1);
    assert_eq!(bank.objection(incoming(3, kind, 0, own(1)).1).await, None);
    let notices = bank.ledger.history().notices.clone();
    assert_eq!((notices.len(), notices[0].kind, notices[0].to.0), (2, NoticeKind::Recall, own(1)));
    assert_eq!(bank.summary().await, ["refusal 0 NOOR"]);
}

#[tokio::test]
async fn a_collection_that_is_refunded_and_then_rejected_repays_the_customer_once() {
    let bank = Bank::new().await;
    bank.grant(100);
    bank.receive(1, &[collecting(0, "1", 40)]).await;
    let rejected = with(&bank.queue().await, &[Outcome::Returned(Reason::TM01)]);
    let id = MandateId { payer: own(1), creditor: foreign(1), reference: "gym".parse().unwrap() };
    bank.made(mandate::Instruction::Mandate(id, mandate::Action::Refund(rejected[0].0.id.unwrap().0.instruction)));
    for _ in 0..2 {
        bank.books.conclude(&bank.sent(), &rejected).await.unwrap();
    }
    assert_eq!((bank.balances(), bank.guaranteed()), ([FUNDS, 0, FUNDS, FUNDS + 40], 60));
}

#[tokio::test]
async fn a_recall_is_early_until_its_own_payment_has_an_outcome() {
    let bank = Bank::new().await;
    bank.run(vec![split(&[5, 7])]);
    let original = bank.ledger.history().payments.last().unwrap().original().unwrap();
    let (action, code) = (payment_return::Action::Recall, "FRAD".parse().unwrap());
    bank.made(payment_return::Instruction { original, action, code, reason: Text::default() });
    let queue = bank.queue().await;
    for payment in queue[..2].chunks(1) {
        let waiting = (queue[2].mark.position, crate::books::Unsettled::Waiting(queue[1].mark.position));
        assert_eq!(Vec::from_iter(bank.books.unsettled_recalls(&queue).await.unwrap()), [waiting]);
        bank.books.conclude(&bank.sent(), &with(payment, &[Outcome::Settled])).await.unwrap();
    }
    assert!(bank.books.unsettled_recalls(&queue).await.unwrap().is_empty());
}

#[tokio::test]
async fn the_pull_of_a_rejected_collection_is_refused_once() {
    for (cause, reason) in [(Reason::RR04, Reason::RR04), (Reason::AM04, Reason::MS03)] {
        let (bank, original) = (Bank::new().await, collecting(0, "1", 40).1.uetr);
        bank.grant(100);
        bank.receive(1, &[collecting(0, "1", 40)]).await;
        let rejected = with(&bank.queue().await, &[Outcome::Returned(cause)]);
        for _ in 0..2 {
            bank.books.conclude(&bank.sent(), &rejected).await.unwrap();
        }
        let queue = bank.queue().await;
        assert_eq!((queue.len(), bank.balances()), (2, [FUNDS, 0, FUNDS, FUNDS]));
        assert_eq!((queue[1].line.kind, queue[1].line.payer.account), (LineKind::Refusal { original, reason }, own(1)));
    }
}

#[tokio::test]
async fn a_creditor_gets_the_recall_of_a_refunded_collection() {
    let bank = Bank::new().await;
    let collected = paying(0, bank.ask(), 40, 1);
    let kind = LineKind::Recall { original: collected.1.uetr, reason: Reason::MD06 };
    bank.receive(1, &[collected, incoming(1, kind, 0, own(1))]).await;
    let recall = bank.ledger.history().notices.last().cloned().unwrap();
    assert_eq!((recall.kind, recall.to.0, recall.reason_code.as_deref()), (NoticeKind::Recall, own(1), Some("MD06")));
}

#[tokio::test]
async fn a_creditor_cannot_repay_the_guarantee_by_transfer_but_its_bank_can() {
    let bank = Bank::new().await;
    bank.grant(100);
    bank.receive(1, &[collecting(0, "1", 40)]).await;
    let settled = with(&bank.queue().await, &[Outcome::Settled]);
    bank.books.conclude(&bank.sent(), &settled).await.unwrap();
    let (_, mut line) = incoming(1, LineKind::Payment, 40, guarantee_account(own(1).institution));
    line.end_to_end_id = clean_text(&settled[0].0.line.uetr.to_string());
    assert_eq!(bank.objection(line.clone()).await, Some(Reason::AG01));
    line.payer.account = foreign(2);
    assert_eq!(bank.objection(line).await, None);
}

#[tokio::test]
async fn a_failed_return_is_repeated_as_a_return_of_the_same_payment() {
    let (bank, paid) = (Bank::new().await, incoming(0, LineKind::Payment, 9, own(1)));
    let (mut closing, kind) = (bank.received(1), LineKind::Return { original: paid.1.uetr, reason: Reason::CUST });
    closing.channel.lane = crate::books::DEPOSIT_LANE;
    bank.books.credit(&closing, &[paid]).await.unwrap();
    for attempt in 0..3 {
        let original = bank.ledger.history().payments.last().unwrap().original().unwrap();
        let action = payment_return::Action::Return { amount: Amount::new(4), sequence: 1 };
        bank.made(payment_return::Instruction {
            original,
            action,
            code: "CUST".parse().unwrap(),
            reason: Text::default(),
        });
        let failed = with(&bank.queue().await[attempt..], &[Outcome::Returned(Reason::AB05)]);
        assert_eq!(failed[0].0.line.kind, kind);
        bank.books.conclude(&bank.sent(), &failed).await.unwrap();
    }
}
