//! The Rust SDK's tasks for a shop's orders, its subscriptions and a firm's invoices.
#![allow(clippy::unwrap_used, reason = "a test that can't reach its network has failed")]

use super::office::{EMPLOYER, Office, STAFF};
use syndic_client::api::families::checkout::orders::ShopOrderStatus as Status;
use syndic_client::client::Client;
use syndic_client::signer::Signer;
use syndic_client::tasks::{Call, Collect, MandateName, Pay, RefundOrder, Request, ReturnPayment, TaskOutcome};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::signature::SecretKey;

struct Shop {
    office: Office,
    client: Client,
    account: AccountId,
    key: SecretKey,
    euro: AssetCode,
}

impl Shop {
    fn open() -> Self {
        let office = Office::open();
        let client = Client::new(&format!("http://127.0.0.1:{}", office.shell.base_port + 100)).unwrap();
        let key = read_key(&office, "bob");
        Self { office, client, account: STAFF[0].parse().unwrap(), key, euro: "EUR".parse().unwrap() }
    }
}

fn read_key(office: &Office, name: &str) -> SecretKey {
    let file = office.read(&format!("net/keys/{name}.key"));
    let seed = file.lines().find_map(|line| syndic_types::hash::parse_hex(line.strip_prefix("secret: ")?));
    SecretKey::from_seed(&seed.unwrap())
}

#[tokio::test]
async fn an_order_has_one_payable_link_and_a_paid_one_gets_none() {
    let Shop { office, client, account, key, euro } = Shop::open();
    let signers: [&dyn Signer; 1] = [&key];
    let link = async |amount| {
        let request = Request::new(account, "A-1", euro, amount).order("A-1");
        client.request_payment(request, Call::for_order(&signers)).await.unwrap()
    };
    let state = async || client.get_order(account, "A-1").await.unwrap();
    assert_eq!(state().await.status, Status::Unpaid);
    let first = link("10.00").await.request.unwrap();
    assert_eq!(link("10.00").await.request, Some(first));
    let second = link("12.00").await.request.unwrap();
    office.refused(&format!("syndic request pay {first} --by $EMPLOYER $ALICE --json"), "request_over");
    assert_eq!((state().await.status, state().await.request), (Status::Open, Some(second)));
    office.run(&format!("syndic request pay {second} --by $EMPLOYER $ALICE")).done();
    let late = link("15.00").await;
    assert_eq!((late.result.code.as_deref(), late.link), (Some("order_paid"), None));

    let payment = state().await.payment.unwrap();
    let refund = ReturnPayment::new(account, &payment).amount("2.50");
    client.return_payment(refund, Call::new("refund", &signers)).await.unwrap().require_done().unwrap();
    let again = RefundOrder::new(account, "A-1").amount("2.50");
    let again = client.refund_order(again, Call::new("refund", &signers)).await.unwrap();
    assert_eq!(again.outcome, TaskOutcome::AlreadyDone);
    let last = state().await;
    assert_eq!(
        (last.status, [last.paid, last.refunded, last.refundable].join(" ")),
        (Status::Paid, "12.00 2.50 9.50".into())
    );
    assert_eq!(office.received(), [950, 0]);
}

#[tokio::test]
async fn an_order_whose_hold_was_released_gets_a_new_link() {
    let Shop { office, client, account, key, euro } = Shop::open();
    let signers: [&dyn Signer; 1] = [&key];
    let terms = || Request::new(account, "A-1", euro, "10.00").order("A-1");
    let hold = async || client.request_hold(terms(), None, Call::for_order(&signers)).await;
    let first = hold().await.unwrap().request.unwrap();
    office.run(&format!("syndic request accept {first} --by $EMPLOYER $ALICE")).done();
    assert_eq!(hold().await.unwrap().result.code.as_deref(), Some("order_paid"));
    office.run(&format!("syndic hold release A-1 --from $EMPLOYER --to {account} $BOB")).done();
    assert!(hold().await.unwrap_err().to_string().contains("another reference"));
    let second = client.request_payment(terms(), Call::for_order(&signers)).await.unwrap().request.unwrap();
    office.run(&format!("syndic request pay {second} --by $EMPLOYER $ALICE")).done();
    assert_eq!(client.get_order(account, "A-1").await.unwrap().status, Status::Paid);
}

#[tokio::test]
async fn a_captured_order_is_refunded_once_through_any_entrance() {
    let Shop { office, client, account, key, euro } = Shop::open();
    let signers: [&dyn Signer; 1] = [&key];
    let terms = Request::new(account, "A-1", euro, "10.00").order("A-1");
    let link = client.request_hold(terms, None, Call::for_order(&signers)).await.unwrap().request.unwrap();
    office.run(&format!("syndic request accept {link} --by $EMPLOYER $ALICE")).done();
    let refund = async |amount| {
        client.refund_order(RefundOrder::new(account, "A-1").amount(amount), Call::new("note", &signers)).await.unwrap()
    };
    assert_eq!(refund("3").await.code.as_deref(), Some("order_not_paid"));
    office.run(&format!("syndic hold capture A-1 8 --from $EMPLOYER --to {account} $BOB")).done();
    assert_eq!(refund("3").await.outcome, TaskOutcome::Done);
    assert_eq!(refund("4").await.outcome, TaskOutcome::KeyConflict);
    let payment = client.get_order(account, "A-1").await.unwrap().payment.unwrap();
    let again = client.return_payment(ReturnPayment::new(account, &payment).amount("3"), Call::new("note", &signers));
    assert_eq!(again.await.unwrap().outcome, TaskOutcome::AlreadyDone);
    assert_eq!(office.received(), [500, 0]);
}

#[tokio::test]
async fn a_subscription_begins_with_the_shop_s_day_and_changes_its_plan_in_one_step() {
    let Shop { office, client, account, key, euro } = Shop::open();
    let (signers, payer): ([&dyn Signer; 1], AccountId) = ([&key], EMPLOYER.parse().unwrap());
    for amount in ["9.00", "15.00"] {
        let plan = Request::new(account, "club", euro, amount).time_zone("Asia/Kolkata").arrears(1);
        let request = client.request_mandate(plan, None, Call::new(amount, &signers)).await.unwrap().request.unwrap();
        office.run(&format!("syndic request accept {request} --by $EMPLOYER $ALICE")).done();
        let read = async || client.get_mandate(MandateName::new(payer, account, "club")).await.unwrap().unwrap();
        let mandate = read().await;
        assert_eq!((mandate.period_start.unwrap().get() + 330 * 60_000) % 86_400_000, 0);
        let (rest, key) = (mandate.left.unwrap(), format!("fee {amount}"));
        let debit = Collect::new(payer, account, "club", euro, &rest);
        client.collect(debit, Call::new(&key, &signers)).await.unwrap().require_done().unwrap();
        assert_eq!(read().await.left.as_deref(), Some("0.00"));
    }
    assert_eq!(office.received(), [1500, 0]);
    office.audit();
}

#[tokio::test]
async fn an_invoice_is_paid_once_under_any_idempotency_key() {
    let Shop { office, client, account, euro, .. } = Shop::open();
    let key = read_key(&office, "alice");
    let signers: [&dyn Signer; 1] = [&key];
    let mut outcomes = Vec::new();
    for (key, invoice, amount) in [
        ("a", "INV-7", "5"),
        ("a", "INV-7", "5"),
        ("b", "inv 7", "5"),
        ("c", "INV-7", "6"),
        ("a", "INV-8", "5"),
        ("d", "INV-8", "5"),
    ] {
        let payment = Pay::new(EMPLOYER.parse().unwrap(), account, euro, amount).invoice(invoice);
        outcomes.push(client.pay(payment, Call::new(key, &signers)).await.unwrap().outcome);
    }
    use TaskOutcome::{AlreadyDone, Done, KeyConflict};
    assert_eq!(outcomes, [Done, AlreadyDone, AlreadyDone, KeyConflict, KeyConflict, Done]);
    assert_eq!(office.received(), [1000, 0]);
}

#[tokio::test]
async fn an_order_that_accepts_vouchers_is_refunded_to_each_part_once() {
    let Shop { office, client, account, key, euro } = Shop::open();
    let signers: [&dyn Signer; 1] = [&key];
    let terms = format!("--name Card --balance EUR --for 90d --redeemers {account} --fund {account}");
    office
        .run(&format!(
            "syndic voucher create CARD --issuer CD {terms} $CD $BOB; syndic asset mint CARD 30 --to $EMPLOYER $CD"
        ))
        .done();
    let request = Request::new(account, "A-1", euro, "48.00").order("A-1").accept_vouchers(true);
    let link = client.request_payment(request, Call::for_order(&signers)).await.unwrap().request.unwrap();
    office.run(&format!("syndic request pay {link} --by $EMPLOYER --voucher CARD $ALICE")).done();
    assert_eq!(office.received(), [1800, 0]);
    for (amount, outcome) in
        [("35.00", TaskOutcome::Done), ("35.00", TaskOutcome::AlreadyDone), ("1.00", TaskOutcome::KeyConflict)]
    {
        let refund = RefundOrder::new(account, "A-1").amount(amount);
        assert_eq!(client.refund_order(refund, Call::new("note-1", &signers)).await.unwrap().outcome, outcome);
    }
    let state = client.get_order(account, "A-1").await.unwrap();
    assert_eq!([state.paid, state.refunded, state.refundable].join(" "), "48.00 35.00 13.00");
    assert_eq!(office.received(), [1300, 0]);
}

#[test]
fn a_request_without_a_count_is_done_if_it_ends_after_a_payment() {
    let office = Office::open();
    let create = format!("syndic request create EUR 10 --to {} --times 0 --for 30m $BOB --json", STAFF[0]);
    let [paid, unpaid] = [(); 2].map(|()| syndic_tests::network::processes::text(&office.json(&create), "request"));
    let outcome = |request: &str| {
        let found = office.ask(&format!("/v1/checkouts/{request}"), None);
        ["status", "times_paid"].map(|name| found.get(name).unwrap().to_string()).join(" ")
    };
    office.run(&format!("syndic request pay {paid} --by $EMPLOYER $ALICE")).done();
    assert_eq!(outcome(&paid), r#""open" 1"#);
    office.advance_days(1);
    assert_eq!([outcome(&paid), outcome(&unpaid)], [r#""done" 1"#, r#""expired" 0"#]);
}
