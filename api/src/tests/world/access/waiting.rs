//! Approval requests and stored files: their routes, and what a scope sees of them.

use super::*;
use syndic_api_schema::approval_request::{ApprovalPage, ApprovalRequest};
use syndic_api_schema::families::approvals::ApprovalStatus;
use syndic_api_schema::families::payout::stored::{StoredFilePage, StoredFileStatus, StoredLinePage, StoredLineStatus};
use syndic_api_schema::payment_check::{KEY_CHECKS, RECENT_PAYMENTS_QUERY, RecentPaymentPage};
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::{PENDING_PAYMENTS, REFUSED_PAYMENTS, TrackedPaymentPage};
use syndic_types::calendar::Period;
use syndic_types::families::{approvals, mandate, payout, restricted_key, standing_order};
use syndic_types::instruction::{Actor, Order, PaymentId};
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::state::StateKey;
use syndic_types::transaction::TransactionId;

fn in_an_hour() -> Timestamp {
    clock::now().saturating_add(3_600_000)
}

fn terms(instruction: Instruction) -> approvals::Terms {
    approvals::Terms {
        owner: Actor::Account(account(1)),
        reference: "office-7".parse().unwrap(),
        note: "".parse().unwrap(),
        instructions: approvals::Terms::encode_instructions(&[instruction]).unwrap(),
        expires: in_an_hour(),
    }
}

/// Executes instructions that key 9 signs.
async fn apply(world: &mut World, instructions: Vec<Instruction>) -> TransactionId {
    let content = Transaction { instructions: List::try_from(instructions).unwrap(), ..world.pay(1, None).content };
    let id = content.id();
    world.submit_directly(content.sign(&[key(9)])).await;
    world.step();
    assert_eq!(world.state_of(&id.to_string()).await, TransactionState::Applied);
    id
}

async fn open_items(world: &World) -> Value {
    world.get::<Value>("/v1/open-items?institution=AA").await["items"].clone()
}

/// The order ids in one of account 1's lists of payments.
async fn orders_in(world: &World, route: &str) -> BTreeSet<String> {
    let page: TrackedPaymentPage = world.get(&format!("{route}?account={}", account(1))).await;
    page.payments.into_iter().map(|payment| payment.order.unwrap()).collect()
}

/// Executes the transaction that nodes send for an entry.
async fn run_due(world: &mut World, entry: StateKey) -> TransactionId {
    let due = syndic_ledger::reservation(&entry, &world.shared.store.state(&entry).unwrap().unwrap()).unwrap();
    apply(world, std::iter::once(due.release).chain(due.followed_by).collect()).await
}

#[tokio::test]
async fn a_request_awaits_its_key_says_why_it_is_blocked_and_is_hidden_from_its_payee() {
    let (mut doors, terms, by) = (Doors::new("").await, terms(transfer(1, 3, 1_001)), key(9).public());
    let submit: Instruction = approvals::Instruction::Submit { terms: terms.clone(), by }.into();
    let submitted = apply(&mut doors.world, vec![submit]).await;
    let (one, awaiting) =
        (format!("/v1/approval?owner={}&reference=office-7", account(1)), format!("/v1/approvals?key={by}"));
    let listed = doors.world.get::<ApprovalPage>(&awaiting).await.requests;
    assert_eq!((listed.len(), listed[0].status, listed[0].weight_missing), (1, ApprovalStatus::Pending, 1));
    assert_eq!(listed[0].terms.read().unwrap(), terms);

    let payee = doors.token(Role::Reader, &account(3).to_string(), |_| {});
    assert_eq!(ask(&doors.api, &payee, &one, None).await.0, 403);
    for path in [awaiting.clone(), format!("/v1/transactions/{submitted}")] {
        assert!(!ask(&doors.api, &payee, &path, None).await.1.contains("office-7"), "{path}");
    }

    let keys = List::try_from(vec![by]).unwrap();
    let approve: Instruction = approvals::Instruction::Approve { terms: terms.clone(), keys }.into();
    let meaning = syndic_api_schema::instruction::meaning(&approve, &|_| Some(2));
    assert!(meaning.contains("10.01 CZK") && meaning.contains(&account(3).to_string()), "{meaning}");
    apply(&mut doors.world, vec![approve]).await;
    assert!(doors.world.get::<ApprovalPage>(&awaiting).await.requests.is_empty());
    let approved: ApprovalRequest = doors.world.get(&one).await;
    assert_eq!((approved.status, approved.blocked.unwrap().code.as_str()), (ApprovalStatus::Approved, "short"));
    assert_eq!(open_items(&doors.world).await, json!([{"account": account(1).to_string(), "kind": "approval"}]));

    apply(&mut doors.world, vec![transfer(3, 1, 1)]).await;
    let executed = run_due(&mut doors.world, StateKey::Approvals(terms.key())).await;
    assert_eq!(doors.world.get::<ApprovalRequest>(&one).await.executed_in.unwrap().0, executed.0);
    assert!(doors.world.get::<ApprovalPage>("/v1/approvals?open=true").await.requests.is_empty());
    assert_eq!(open_items(&doors.world).await, json!([]));
}

#[tokio::test]
async fn a_request_of_an_officer_awaits_the_other_officers() {
    let (mut world, terms) = (World::new().await, terms(transfer(1, 2, 5)));
    let officer = restricted_key::Terms {
        permissions: List::try_from(vec![restricted_key::Permission::Officer]).unwrap(),
        daily_limits: List::new(),
        asset_prefix: "".parse().unwrap(),
        until: in_an_hour(),
        label: "".parse().unwrap(),
    };
    let (by, other) = (key(20).public(), key(21).public());
    let grant = |key| -> Instruction {
        restricted_key::Instruction::Grant(restricted_key::Key { owner: terms.owner, key }, officer.clone()).into()
    };
    apply(&mut world, vec![grant(by), grant(other)]).await;
    let keys: Value = world.get(&format!("/v1/restricted-keys?owner={}", account(1))).await;
    assert_eq!(keys["keys"][0]["terms"]["permissions"], json!([]), "clients of release 0.2.0 can read it");
    assert_eq!(keys["keys"][0]["all_permissions"], json!(["officer"]));

    let steps: Vec<Instruction> = vec![
        approvals::Instruction::Submit { terms: terms.clone(), by }.into(),
        approvals::Instruction::Approve { terms, keys: List::try_from(vec![by]).unwrap() }.into(),
    ];
    let (instructions, signers) = (List::try_from(steps).unwrap(), List::try_from(vec![by]).unwrap());
    let content = Transaction { instructions, signers, ..world.pay(1, None).content };
    world.submit_directly(content.sign(&[key(20)])).await;
    world.step();
    let listed = world.get::<ApprovalPage>(&format!("/v1/approvals?key={other}")).await.requests;
    assert_eq!((listed.len(), listed[0].awaited.len(), listed[0].weight_missing), (1, 1, 1));
    assert!(world.get::<ApprovalPage>(&format!("/v1/approvals?key={by}")).await.requests.is_empty());
}

#[tokio::test]
async fn the_splits_standing_orders_and_collections_of_a_request_count_as_pending_payments() {
    let (mut world, owner, other) = (World::new().await, account(1), account(2));
    let (asset, amount) = ("CZK".parse().unwrap(), Amount::new(40));
    let parts = vec![
        SplitPart { to: other, share: Share::BasisPoints(2_500) },
        SplitPart { to: account(3), share: Share::Rest },
    ];
    let split = Instruction::Split { from: owner, asset, amount, parts: List::try_from(parts).unwrap() };
    let standing = |reference: &str, first: Timestamp| -> Instruction {
        let order = standing_order::StandingOrderId { payer: owner, reference: reference.parse().unwrap() };
        let (period, remittance) = (Period::Month, "".parse().unwrap());
        let terms = standing_order::Terms {
            payee: other,
            asset,
            amount,
            first,
            period,
            utc_offset: 0,
            count: None,
            remittance,
        };
        standing_order::Instruction { order, action: standing_order::Action::Create(terms) }.into()
    };
    let id = mandate::MandateId { payer: other, creditor: owner, reference: "M1".parse().unwrap() };
    let order = Order { run: "r".parse().unwrap(), id: "1".parse().unwrap() };
    let collect = mandate::Collect { payee: owner, asset, amount, order, end_to_end_id: None, remittance: None };
    let collection: Instruction = mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)).into();
    let in_a_week = clock::now().saturating_add(7 * 24 * 3_600_000);
    let all = [split.clone(), standing("rent", in_an_hour()), standing("later", in_a_week), collection];
    let terms = approvals::Terms { instructions: approvals::Terms::encode_instructions(&all).unwrap(), ..terms(split) };
    apply(&mut world, vec![approvals::Instruction::Submit { terms, by: key(9).public() }.into()]).await;

    let listed = async |collections: bool| {
        let request = json!({"accounts": [owner.to_string()], "collections": collections});
        let (_, page): (_, RecentPaymentPage) = world.post(RECENT_PAYMENTS_QUERY, &request).await;
        assert!(page.payments.iter().all(|each| each.approval.as_deref() == Some("office-7")), "{page:?}");
        page.payments
            .into_iter()
            .map(|each| (each.kind.unwrap(), each.counterparty.0, each.amount.0))
            .collect::<Vec<_>>()
    };
    let paid = [
        (PaymentRecordKind::Split, other, 10),
        (PaymentRecordKind::Split, account(3), 30),
        (PaymentRecordKind::StandingOrder, other, 40),
    ];
    assert_eq!(listed(false).await, paid);
    assert_eq!(listed(true).await, [(PaymentRecordKind::DirectDebit, other, 40)]);
    let details = json!({"counterparty": other.to_string(), "asset": "CZK", "amount": "40"});
    for (kind, expected) in [("collection", "pending"), ("order", "new")] {
        let keys =
            json!({"keys": [{"kind": kind, "owner": owner.to_string(), "run": "r", "id": "1", "details": details}]});
        assert_eq!(world.post::<Value>(KEY_CHECKS, &keys).await.1["checks"][0]["status"], expected, "{kind}");
    }
}

#[tokio::test]
async fn a_request_cannot_probe_a_balance_outside_the_scope() {
    let doors = Doors::new("").await;
    let token = doors.token(Role::Submitter, &account(1).to_string(), |_| {});
    for (number, expected) in [(2, 403), (1, 202)] {
        let (asset, amount) = ("CZK".parse().unwrap(), Amount::new(1));
        let terms =
            terms(Instruction::Require(Requirement::BalanceAtLeast { account: account(number), asset, amount }));
        let (_, body) = doors.signed(vec![approvals::Instruction::Submit { terms, by: key(9).public() }.into()]);
        assert_eq!(ask(&doors.api, &token, routes::TRANSACTIONS, Some(&body)).await.0, expected);
    }
}

#[tokio::test]
async fn a_stored_file_and_its_lines_show_their_status_at_each_stage() {
    let (mut world, payer) = (World::new().await, account(1));
    let lines = [("1", 2), ("2", 77)].map(|(id, payee)| payout::Line {
        payer,
        payee: account(payee),
        asset: "CZK".parse().unwrap(),
        amount: Amount::new(5),
        order: Order { run: "r".parse().unwrap(), id: id.parse().unwrap() },
        end_to_end_id: None,
        remittance: None,
    });
    let roots = [receipts_root(&payout::leaves(&[7; 16], 0, lines.iter()))];
    let header = payout::Header {
        payer,
        run: "r".parse().unwrap(),
        root: receipts_root(&roots),
        salt: [7; 16],
        count: 2,
        totals: List::try_from(vec![("CZK".parse().unwrap(), Amount::new(10))]).unwrap(),
        from: Timestamp::ZERO,
        until: in_an_hour(),
        mode: payout::Mode::LineByLine,
    };
    let prepare = payout::Instruction::Prepare { header: header.clone(), by: key(9).public() };
    let opened = PaymentId { transaction: apply(&mut world, vec![prepare.into()]).await, instruction: 0 };
    let id = payout::PayoutId { payer, opened };
    // The file's status, the statuses of its lines, and how many of them are pending.
    let seen = async |world: &World| {
        let files = world.get::<StoredFilePage>(&format!("/v1/stored-files?payer={payer}")).await.files;
        assert_eq!((files[0].id(), &files[0].header.read().unwrap()), (id, &header));
        let page: StoredLinePage = world.get(&format!("/v1/stored-files/lines?payer={payer}&payout={opened}")).await;
        let listed: Value = world.get(&format!("/v1/outstanding-payments?account={payer}")).await;
        let pending = listed["payments"].as_array().unwrap().len();
        (files[0].status, page.lines.iter().map(|line| line.status).collect::<Vec<_>>(), pending)
    };
    assert_eq!(seen(&world).await, (StoredFileStatus::Preparing, Vec::new(), 0));

    let (path, lines) = (ReceiptPath::all(&roots).remove(0), List::try_from(lines.to_vec()).unwrap());
    apply(&mut world, vec![payout::Instruction::Store(payout::FileChunk { payout: id, path, lines }).into()]).await;
    assert_eq!(seen(&world).await, (StoredFileStatus::AwaitingApproval, vec![StoredLineStatus::Pending; 2], 2));
    assert_eq!(orders_in(&world, PENDING_PAYMENTS).await, BTreeSet::from(["1", "2"].map(String::from)));
    assert_eq!(open_items(&world).await, json!([{"account": payer.to_string(), "kind": "stored-file"}]));
    let details = json!({"counterparty": account(2).to_string(), "asset": "CZK", "amount": "5"});
    let keys =
        json!({"keys": [{"kind": "order", "owner": payer.to_string(), "run": "r", "id": "1", "details": details}]});
    assert_eq!(world.post::<Value>(KEY_CHECKS, &keys).await.1["checks"][0]["status"], "pending");
    let foreign = format!("/v1/stored-files/lines?payer={}&payout={opened}", account(2));
    assert_eq!(world.problem(&foreign).await.status, 404, "another payer's scope does not reach its lines");

    apply(&mut world, vec![payout::Instruction::Release { payout: id, header: header.clone() }.into()]).await;
    assert_eq!(seen(&world).await.0, StoredFileStatus::Running);
    run_due(&mut world, StateKey::Payout(payout::Key::Stored(opened, 0))).await;
    let outcomes = vec![StoredLineStatus::Paid, StoredLineStatus::Refused];
    assert_eq!(seen(&world).await, (StoredFileStatus::Completed, outcomes, 0));
    assert_eq!(world.post::<Value>(KEY_CHECKS, &keys).await.1["checks"][0]["status"], "same");
    assert!(orders_in(&world, PENDING_PAYMENTS).await.is_empty());
    assert_eq!(orders_in(&world, REFUSED_PAYMENTS).await, BTreeSet::from(["2".to_owned()]));
    assert_eq!(open_items(&world).await, json!([]));
}
