//! A toy node with one shared ledger, which loses requests and answers as a script says.

use super::*;
use crate::assets::AssetBook;
use crate::pay_file::paid::Payments;
use std::collections::VecDeque;
use std::path::PathBuf;
use std::sync::Arc;
use syndic_client::api::number::Whole;
use syndic_client::api::order::{OrderQuery, OrderState, OrdersAnswer, OrdersRequest};
use syndic_client::api::payment_check::KEY_CHECKS;
use syndic_client::api::routes;
use syndic_client::api::transaction::{BatchAnswer, BatchItem, Direction, Posting, StatusesAnswer, StatusesRequest};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;
use syndic_types::transaction::SignedTransaction;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;

/// What happens to a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fate {
    Answered,
    LostBefore,
    LostAfter,
    Busy,
    /// Taken, and forgotten before it came into a block.
    Forgotten,
    /// Taken, and it expires.
    Expires,
}

#[derive(Debug, Default)]
struct Toy {
    script: VecDeque<Fate>,
    /// By order id: the transaction that paid it, and how often it was paid.
    paid: BTreeMap<String, (String, u32)>,
    statuses: BTreeMap<String, TransactionStatus>,
}

fn status(id: &str, state: TransactionState) -> TransactionStatus {
    TransactionStatus {
        events: Default::default(),
        id: id.to_owned(),
        state,
        is_safe_to_repeat: true,
        height: Some(Whole(7)),
        position: Some(0),
        block: None,
        time: None,
        refusal: None,
        postings: Vec::new(),
        content: None,
    }
}

fn repeated(transaction: &str) -> Refusal {
    Refusal {
        first_payment: None,
        differs: None,
        code: ORDER_REPEATED.to_owned(),
        instruction: 0,
        message: "paid before".to_owned(),
        payment_transaction: Some(transaction.to_owned()),
    }
}

impl Toy {
    fn take(&mut self, bytes: &[u8], fate: Fate) -> BatchItem {
        let signed = SignedTransaction::decode(bytes).unwrap();
        let id = signed.content.id().to_string();
        let Instruction::Transfer(transfer) = &signed.content.instructions[0] else { panic!("no transfer") };
        let order = transfer.order.as_ref().unwrap().id.to_string();
        let problem = |problem: Problem| BatchItem { id: Some(id.clone()), is_accepted: false, problem: Some(problem) };
        let accepted = BatchItem { id: Some(id.clone()), is_accepted: true, problem: None };
        if fate == Fate::Busy {
            return problem(Problem::new(ProblemKind::TryLater, "full"));
        }
        if self.statuses.contains_key(&id) {
            return problem(Problem::new(ProblemKind::Duplicate, "known"));
        }
        match fate {
            Fate::Forgotten => return accepted,
            Fate::Expires => {
                self.statuses.insert(id.clone(), status(&id, TransactionState::Expired));
                return accepted;
            }
            _ => {}
        }
        if transfer.amount == syndic_types::instruction::TransferAmount::Exact(Amount::new(666)) {
            return problem(Problem::new(ProblemKind::RefusedDryRun, "not enough"));
        }
        if let Some((first, _)) = self.paid.get(&order) {
            let mut refused = Problem::new(ProblemKind::RefusedDryRun, "paid before");
            refused.refusal = Some(repeated(first));
            return problem(refused);
        }
        let paid = self.paid.entry(order).or_insert((id.clone(), 0));
        paid.1 += 1;
        self.statuses.insert(id.clone(), status(&id, TransactionState::Applied));
        accepted
    }

    /// Has an order paid by a transaction, to the payee of [`order`].
    fn pay(&mut self, order: &str, transaction: &str, units: u64) {
        let posting = Posting {
            instruction: 0,
            account: Some(self::order(0, 0).payee.to_string()),
            asset: "CZK".to_owned(),
            amount: Whole(units),
            direction: Direction::Credit,
            after: Whole(units),
        };
        let status = TransactionStatus { postings: vec![posting], ..status(transaction, TransactionState::Applied) };
        self.paid.insert(order.to_owned(), (transaction.to_owned(), 1));
        self.statuses.insert(transaction.to_owned(), status);
    }

    fn order_state(&self, query: OrderQuery) -> OrderState {
        let transaction = self.paid.get(&query.id).map(|(transaction, _)| transaction.clone());
        OrderState {
            payer: query.payer,
            run: query.run,
            id: query.id,
            is_paid: transaction.is_some(),
            transaction,
            instruction: Some(0),
            height: Some(Whole(7)),
            remembered_until: None,
        }
    }

    fn answer(&mut self, path: &str, body: &[u8], fate: Fate) -> String {
        // Like a node of release 0.2.0, the toy cannot check keys.
        if path == KEY_CHECKS {
            return serde_json::to_string(&Problem::new(ProblemKind::NotFound, "no such route")).unwrap();
        }
        if path == routes::ORDERS_QUERY {
            let request: OrdersRequest = serde_json::from_slice(body).unwrap();
            let orders = request.orders.into_iter().map(|query| self.order_state(query)).collect();
            return serde_json::to_string(&OrdersAnswer { height: Whole(7), orders }).unwrap();
        }
        if path.ends_with("/batch") {
            let mut items = Vec::new();
            let mut rest = body;
            while let Some((head, tail)) = rest.split_first_chunk::<4>() {
                let (transaction, next) = tail.split_at(u32::from_le_bytes(*head) as usize);
                items.push(self.take(transaction, fate));
                rest = next;
            }
            return serde_json::to_string(&BatchAnswer { items }).unwrap();
        }
        let request: StatusesRequest = serde_json::from_slice(body).unwrap();
        let unknown = |id: &String| status(id, TransactionState::Unknown);
        let transactions =
            request.ids.iter().map(|id| self.statuses.get(id).cloned().unwrap_or_else(|| unknown(id))).collect();
        serde_json::to_string(&StatusesAnswer { transactions }).unwrap()
    }
}

/// Serves a toy on a port of its own.
async fn serve(toy: Arc<Mutex<Toy>>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        loop {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut request = Vec::new();
            let mut chunk = vec![0; 65536];
            let (head_end, length) = loop {
                let read = stream.read(&mut chunk).await.unwrap();
                request.extend_from_slice(&chunk[..read]);
                let Some(end) = request.windows(4).position(|window| window == b"\r\n\r\n") else { continue };
                let head = String::from_utf8_lossy(&request[..end]).to_lowercase();
                let length = head.split("content-length: ").nth(1).and_then(|rest| rest.split("\r\n").next());
                let length: usize = length.map_or(0, |length| length.parse().unwrap());
                if request.len() >= end + 4 + length {
                    break (end + 4, length);
                }
            };
            let path = String::from_utf8_lossy(&request).split(' ').nth(1).unwrap().to_owned();
            let body = &request[head_end..head_end + length];
            let answer = {
                let mut toy = toy.lock().unwrap();
                let fate = toy.script.pop_front().unwrap_or(Fate::Answered);
                let answer = (fate != Fate::LostBefore).then(|| toy.answer(&path, body, fate));
                answer.filter(|_| fate != Fate::LostAfter)
            };
            if let Some(answer) = answer {
                let status = if path == KEY_CHECKS { "404 Not Found" } else { "200 OK" };
                let head =
                    format!("HTTP/1.1 {status}\r\ncontent-length: {}\r\nconnection: close\r\n\r\n", answer.len());
                stream.write_all(head.as_bytes()).await.unwrap();
                stream.write_all(answer.as_bytes()).await.unwrap();
            }
        }
    });
    url
}

fn order(id: usize, amount: u64) -> Order {
    let account = |code: &str, number: u64| AccountId { institution: code.parse().unwrap(), number: number.into() };
    Order {
        line: id + 2,
        id: id.to_string().parse().unwrap(),
        payer: account("KA", 1),
        payee: account("YZ", 9),
        asset: "CZK".parse().unwrap(),
        amount: Amount::new(amount),
        remittance: None,
        end_to_end_id: None,
        debit: None,
        execution: None,
        payee_name: None,
        routed: None,
        declared: None,
    }
}

fn journal(name: &str) -> (PathBuf, Mutex<Journal>) {
    let path = std::env::temp_dir().join(format!("syndic-sending-{}-{name}", std::process::id()));
    let _ = std::fs::remove_file(&path);
    (path.clone(), Mutex::new(Journal::open(&path, "chain", "run").unwrap()))
}

/// Sends orders through two toy nodes of one ledger; gives the outcomes, and checks that nothing is paid twice.
async fn send(name: &str, script: &[Fate], orders: &[Order], paid: &[(&str, &str)]) -> BTreeMap<usize, Outcome> {
    let paid = paid.iter().map(|(order, transaction)| ((*order).to_owned(), ((*transaction).to_owned(), 1))).collect();
    let toy = Arc::new(Mutex::new(Toy { script: script.iter().copied().collect(), paid, ..Toy::default() }));
    let nodes = [serve(Arc::clone(&toy)).await, serve(Arc::clone(&toy)).await];
    let client = Client::of_nodes(&nodes).unwrap();
    let (path, journal) = journal(name);
    let signers =
        BTreeMap::from([(orders[0].payer, vec![syndic_types::signature::SecretKey::from_seed(&[1; 32]).into()])]);
    let sender = Sender {
        client: &client,
        chain: ChainId(Digest::ZERO),
        run: &"run".parse().unwrap(),
        signers: &signers,
        journal: &journal,
        noted: &Noted::default(),
        progress: &Progress::start(0, "orders"),
        patience: Duration::from_secs(3),
        in_flight: 400,
    };
    let all: Vec<(usize, &Order)> = orders.iter().enumerate().collect();
    let outcomes = sender.send(&all).await.unwrap();
    let toy = toy.lock().unwrap();
    for (order, (_, times)) in &toy.paid {
        assert_eq!(*times, 1, "order {order} was paid {times} times");
    }
    for (place, outcome) in &outcomes {
        if let Outcome::Paid { transaction, .. } = outcome {
            let noted = Noted::load(&path, "chain", "run").unwrap();
            assert_eq!(noted.is_unchanged(&orders[*place], transaction), Some(true), "sent without a note");
        }
    }
    std::fs::remove_file(&path).unwrap();
    outcomes
}

fn count(outcomes: &BTreeMap<usize, Outcome>) -> (usize, usize, usize, usize) {
    let number = |is_it: fn(&Outcome) -> bool| outcomes.values().filter(|outcome| is_it(outcome)).count();
    (
        number(|outcome| matches!(outcome, Outcome::Paid { .. })),
        number(|outcome| matches!(outcome, Outcome::PaidBefore { .. })),
        number(|outcome| matches!(outcome, Outcome::Refused { .. })),
        number(|outcome| matches!(outcome, Outcome::Unknown { .. })),
    )
}

#[tokio::test]
async fn every_order_is_paid_once_whatever_is_lost() {
    use Fate::{Answered, Busy, Expires, Forgotten, LostAfter, LostBefore};
    let orders: Vec<Order> = (0..450).map(|id| order(id, 100)).collect();
    let scripts: [&[Fate]; 6] = [
        &[],
        &[LostBefore, LostAfter, LostAfter, LostBefore],
        &[Busy, Busy, LostAfter, Answered, LostBefore],
        &[Answered, LostAfter, Answered, LostAfter],
        &[Expires, Answered, LostAfter],
        &[LostAfter, LostAfter, LostAfter, LostAfter, LostAfter, LostAfter],
    ];
    for (number, script) in scripts.into_iter().enumerate() {
        let outcomes = send(&format!("lost-{number}"), script, &orders, &[]).await;
        assert_eq!(count(&outcomes), (450, 0, 0, 0), "{script:?}");
    }
    // A node that forgets what it took is told again, but here patience ends first.
    let outcomes = send("forgotten", &[Forgotten], &orders[..1], &[]).await;
    assert_eq!(count(&outcomes), (0, 0, 0, 1));
}

#[tokio::test]
async fn a_machine_whose_clock_is_behind_signs_with_pauses_and_is_told_of_it() {
    let script = [Fate::Expires, Fate::Answered].repeat(1000);
    let outcomes = send("clock", &script, &[order(0, 100)], &[]).await;
    let Outcome::Unknown { detail, .. } = &outcomes[&0] else { panic!("{outcomes:?}") };
    assert!(detail.contains("clock"), "{detail}");
}

#[tokio::test]
async fn an_order_that_was_paid_before_is_no_refusal_and_others_say_why() {
    let orders = [order(0, 100), order(1, 666), order(2, 100)];
    let outcomes = send("before", &[], &orders, &[("2", "earlier")]).await;
    assert_eq!(count(&outcomes), (1, 1, 1, 0));
    assert_eq!(outcomes[&2], Outcome::PaidBefore { transaction: "earlier".into(), height: None });
    assert_eq!(outcomes[&1], Outcome::not_sent("not enough".to_owned()));
}

#[tokio::test]
async fn a_refusal_by_one_node_is_no_outcome_while_another_may_have_the_order() {
    use Fate::{Answered, LostBefore};
    let orders = [order(1, 666)];
    let outcomes = send("may-be-queued", &[LostBefore, Answered], &orders, &[]).await;
    assert_eq!(count(&outcomes), (0, 0, 0, 1), "{outcomes:?}");
    let outcomes = send("never-queued", &[Answered], &orders, &[]).await;
    assert_eq!(count(&outcomes), (0, 0, 1, 0), "{outcomes:?}");
}

#[tokio::test]
async fn a_row_that_was_edited_is_never_said_to_be_paid_when_its_old_content_was() {
    let [before, edited, unnoted] = ["a", "b", "c"].map(|digit| digit.repeat(64));
    let mut toy = Toy::default();
    for (order, transaction, units) in
        [("0", &before, 100), ("1", &edited, 100), ("2", &unnoted, 100), ("3", &unnoted, 100)]
    {
        toy.pay(order, transaction, units);
    }
    let client = Client::new(&serve(Arc::new(Mutex::new(toy))).await).unwrap();
    let (path, journal) = journal("edited");
    // All were sent with 1.00; two rows say 3.00 now, of which the journal knows one, and knows it as sent so too.
    let orders = [order(0, 100), order(1, 300), order(2, 300), order(3, 100)];
    let noted = [(&order(0, 100), before.clone()), (&order(1, 100), edited), (&orders[1], "later".to_owned())];
    journal.lock().unwrap().note(&noted, Timestamp::ZERO).unwrap();
    let (noted, assets) = (Noted::load(&path, "chain", "run").unwrap(), AssetBook::default());
    let payments = Payments { client: &client, run: &"run".parse().unwrap(), noted: &noted, assets: &assets };
    let all: Vec<(usize, &Order)> = orders.iter().enumerate().collect();
    let check = |outcomes: &BTreeMap<usize, Outcome>| {
        assert_eq!(count(outcomes), (0, 2, 0, 0), "{outcomes:?}");
        for place in [1, 2] {
            let Outcome::PaidOtherwise { payment, height, .. } = &outcomes[&place] else { panic!("{outcomes:?}") };
            assert_eq!((payment.amount, *height), (Amount::new(100), Some(7)));
        }
    };
    check(&payments.find(&all).await.unwrap().outcomes);
    // What comes out of sending is compared too.
    let by = |transaction: &str| Outcome::PaidBefore { transaction: transaction.into(), height: None };
    let mut sent: BTreeMap<usize, Outcome> = (0..4).map(|place| (place, by("x"))).collect();
    payments.settle(&orders, &mut sent).await;
    check(&sent);
    // This command's own transaction paid, though its answer came too late.
    let mut late = BTreeMap::from([(0, Outcome::Unknown { transaction: Some(before.into()), detail: String::new() })]);
    payments.settle(&orders, &mut late).await;
    assert_eq!(count(&late), (1, 0, 0, 0), "{late:?}");
    std::fs::remove_file(&path).unwrap();
}

#[tokio::test]
async fn an_order_that_another_machine_paid_meanwhile_is_not_reported_as_refused() {
    let mut toy = Toy::default();
    toy.pay("0", &"a".repeat(64), 100);
    let client = Client::new(&serve(Arc::new(Mutex::new(toy))).await).unwrap();
    let (noted, assets) = (Noted::default(), AssetBook::default());
    let payments = Payments { client: &client, run: &"run".parse().unwrap(), noted: &noted, assets: &assets };
    let refused = |place| (place, Outcome::not_sent("not enough".to_owned()));
    let mut outcomes = BTreeMap::from([refused(0), refused(1)]);
    payments.settle(&[order(0, 100), order(1, 100)], &mut outcomes).await;
    assert_eq!(count(&outcomes), (0, 1, 1, 0), "{outcomes:?}");
}

/// One more command with the journal at a path.
async fn send_to(node: &str, path: &std::path::Path, orders: &[Order], patience: Duration) -> BTreeMap<usize, Outcome> {
    let sender = Sender {
        client: &Client::new(node).unwrap(),
        chain: ChainId(Digest::ZERO),
        run: &"run".parse().unwrap(),
        signers: &BTreeMap::from([(
            orders[0].payer,
            vec![syndic_types::signature::SecretKey::from_seed(&[1; 32]).into()],
        )]),
        noted: &Noted::load(path, "chain", "run").unwrap(),
        journal: &Mutex::new(Journal::open(path, "chain", "run").unwrap()),
        progress: &Progress::start(0, "orders"),
        patience,
        in_flight: CHUNK_ORDERS,
    };
    sender.send(&orders.iter().enumerate().collect::<Vec<_>>()).await.unwrap()
}

#[tokio::test]
async fn no_order_is_called_refused_while_what_a_killed_command_sent_may_pay_it() {
    let (node, (path, journal)) = (serve(Arc::default()).await, journal("killed"));
    let orders = [order(0, 666), order(1, 666), order(2, 666)];
    let sent = |place: usize, until| journal.lock().unwrap().note(&[(&orders[place], "earlier".to_owned())], until);
    sent(0, valid_for(VALIDITY_DEFAULT)).and(sent(1, now().saturating_sub(LATE_MAX))).unwrap();
    // What the first of these has seen refused is not open to the second.
    for _ in 0..2 {
        let outcomes = send_to(&node, &path, &orders, Duration::from_secs(20)).await;
        assert!(matches!(&outcomes[&0], Outcome::Unknown { detail, .. } if detail.starts_with("not enough; however")));
        assert_eq!(count(&outcomes), (0, 0, 2, 1), "{outcomes:?}");
    }
    std::fs::remove_file(&path).unwrap();
}

#[tokio::test]
async fn once_patience_is_over_the_rest_of_a_file_is_not_waited_for_chunk_by_chunk() {
    let (orders, (path, _)): (Vec<Order>, _) =
        ((0..5 * CHUNK_ORDERS).map(|id| order(id, 1)).collect(), journal("rest"));
    let outcomes = send_to("http://127.0.0.1:1", &path, &orders, Duration::from_millis(200)).await;
    assert_eq!(count(&outcomes), (0, 0, 0, orders.len()));
    let noted = Noted::load(&path, "chain", "run").unwrap();
    assert_eq!(orders.iter().filter(|order| !noted.sent(order).is_empty()).count(), CHUNK_ORDERS);
    std::fs::remove_file(&path).unwrap();
}

#[tokio::test]
async fn a_payment_that_a_node_has_forgotten_is_asked_of_the_others_and_holds_up_no_other_order() {
    let [mut pruned, mut whole] = [Toy::default(), Toy::default()];
    [&mut pruned, &mut whole].into_iter().for_each(|toy| toy.pay("0", &"a".repeat(64), 100));
    pruned.statuses.clear();
    let nodes = [serve(Arc::new(Mutex::new(pruned))).await, serve(Arc::new(Mutex::new(whole))).await];
    let (orders, noted, assets) = ([order(0, 100), order(1, 100)], Noted::default(), AssetBook::default());
    for (asked, expected) in [(1, (0, 0, 0, 1)), (2, (0, 1, 0, 0))] {
        let client = Client::of_nodes(&nodes[..asked]).unwrap();
        let payments = Payments { client: &client, run: &"run".parse().unwrap(), noted: &noted, assets: &assets };
        assert_eq!(
            count(&payments.find(&orders.iter().enumerate().collect::<Vec<_>>()).await.unwrap().outcomes),
            expected
        );
    }
}
