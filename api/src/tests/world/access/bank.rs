//! Requests to the bank, staff reads, shops' names and the limits on payment codes, at the public listener.

mod checkouts;
mod records;

use super::back_office;
use super::pages::{OPERATOR, apply};
use super::*;
use crate::tests::world::authority::execute;
use syndic_api_schema::bank::{BANK_REQUESTS, cash_account, request_message};
use syndic_node_core::process::entropy;
use syndic_types::families::restricted_key::{self, Key, Limit, Permission, Terms};
use syndic_types::families::{hold, idempotency, staff};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::Actor;
use syndic_types::scheme::FullKey;

const TELLER: u8 = 40;
const SHOP: u8 = 41;

fn bank() -> Actor {
    Actor::Institution(account(1).institution)
}

fn terms(permission: Permission, prefix: &str) -> Terms {
    Terms {
        permissions: List::try_from(vec![permission]).unwrap(),
        daily_limits: List::new(),
        asset_prefix: prefix.parse().unwrap(),
        until: clock::now().saturating_add(600_000),
        label: Default::default(),
    }
}

fn shop_terms(prefix: &str) -> Terms {
    Terms { label: "Lotus Café".parse().unwrap(), ..terms(Permission::Campaign, prefix) }
}

fn grant(owner: Actor, seed: u8, terms: Terms) -> Instruction {
    restricted_key::Instruction::Grant(Key { owner, key: key(seed).public() }, terms).into()
}

fn claim(by: Actor, key: &str) -> Instruction {
    idempotency::Instruction::Claim { by, key: key.parse().unwrap() }.into()
}

fn opening(account: AccountId, seed: u8, label: &str) -> Instruction {
    Instruction::AccountOpen { account, keys: KeySet::single(key(seed).public()), label: label.parse().unwrap() }
}

fn sign_up() -> Value {
    json!({"kind": "shop", "shop_name": "Lotus Café", "contact": "mei@example.org"})
}

fn money(kind: &str) -> Value {
    json!({"kind": kind, "account": account(1).to_string(), "asset": "CZK", "amount": "500", "note": "counter 3"})
}

fn with(mut fields: Value, name: &str, value: Value) -> Value {
    fields[name] = value;
    fields
}

async fn with_teller(settings: &str) -> Doors {
    let mut doors = Doors::new(settings).await;
    apply(&mut doors.world, &[OPERATOR], vec![grant(bank(), TELLER, terms(Permission::Teller, ""))]).await;
    doors
}

/// The body that sends a request with these fields.
fn signed(doors: &Doors, seed: u8, fields: &Value) -> Value {
    let nonce = hex::encode(entropy::bytes::<16>().unwrap());
    let mut content = json!({"bank": "AA", "created": clock::now().get().to_string(), "nonce": nonce});
    content.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    let (content, full_key) = (content.to_string(), FullKey::try_from(key(seed).public()).unwrap());
    let signature = key(seed).sign_digest(&request_message(doors.world.shared.chain, &full_key, &content));
    json!({"content": content, "key": full_key.to_string(), "signature": signature.to_string()})
}

async fn send(doors: &Doors, body: &Value) -> (u16, Value) {
    let (status, text) = ask(&doors.public, "", BANK_REQUESTS, Some(body)).await;
    (status, serde_json::from_str(&text).unwrap())
}

/// The header of a signed read for an account or an institution. It is dated ahead, since the node has only just started.
fn read_header(reader: &str, seed: u8, path: &str) -> String {
    let (time, nonce) = (real_time().get() + 5_000, hex::encode(entropy::bytes::<16>().unwrap()));
    let text = format!("GET\n{PUBLIC_URL}{path}\n{reader}\n{time}\n{nonce}");
    let signature = key(seed).sign_digest(&hash::hash(Context::SignedRead, text.as_bytes()));
    format!(
        "Syndic-Signature account={reader},time={time},nonce={nonce},key={},signature={signature}",
        key(seed).public()
    )
}

async fn read(doors: &Doors, reader: Option<(&str, u8)>, path: &str) -> (u16, Value) {
    let header = reader.map(|(reader, seed)| read_header(reader, seed, path)).unwrap_or_default();
    let (status, text) = ask(&doors.public, &header, path, None).await;
    (status, serde_json::from_str(&text).unwrap())
}

async fn reread(doors: &Doors, request: &Value) -> Value {
    read(doors, None, &format!("{BANK_REQUESTS}/{}", request["id"].as_str().unwrap())).await.1
}

#[tokio::test]
async fn a_shop_signs_up_and_a_teller_approves_it_with_one_transaction() {
    let mut doors = with_teller("").await;
    let body = signed(&doors, SHOP, &sign_up());
    let (status, request) = send(&doors, &body).await;
    assert_eq!((status, &request["status"], &request["contact"]), (200, &json!("pending"), &Value::Null), "{request}");
    assert_eq!(send(&doors, &body).await.1, request);
    let queue = format!("{BANK_REQUESTS}?open=true");
    let listed = read(&doors, Some(("AA", TELLER)), &queue).await.1;
    assert_eq!(listed["requests"], json!([with(request.clone(), "contact", json!("mei@example.org"))]));

    let shop: AccountId = request["account"].as_str().unwrap().parse().unwrap();
    let approval = vec![
        claim(bank(), request["reference"].as_str().unwrap()),
        opening(shop, SHOP, "Lotus Café"),
        grant(bank(), SHOP, shop_terms(&staff::shop_prefix(shop).unwrap())),
    ];
    apply(&mut doors.world, &[TELLER], approval).await;
    assert_eq!(read(&doors, Some(("AA", TELLER)), &queue).await.1["requests"], json!([]));
    // This router has not seen the request, as after a restart.
    let restarted: Value = doors.world.get(&format!("{BANK_REQUESTS}/{}", request["id"].as_str().unwrap())).await;
    assert_eq!([&restarted["status"], &restarted["account"]], [&json!("approved"), &request["account"]]);

    // Another account takes the shop's key and name.
    let keys = KeySet::single(key(SHOP).public());
    let label = Instruction::AccountLabel { account: account(3), label: "Lotus Café".parse().unwrap() };
    apply(&mut doors.world, &[9], vec![label, Instruction::AccountSetKeys { account: account(3), keys }]).await;
    let names = format!("/v1/shops?accounts={},{shop},{},{}", account(1), account(3), account(77));
    let expected = json!({"shops": [{"account": shop.to_string(), "label": "Lotus Café"}]});
    assert_eq!(read(&doors, None, &names).await, (200, expected.clone()));
    // A prefix that names no account does not help it either.
    apply(&mut doors.world, &[OPERATOR], vec![grant(bank(), SHOP, shop_terms("LOTUS"))]).await;
    assert_eq!(read(&doors, None, &names).await, (200, expected));

    let renaming = Instruction::AccountLabel { account: shop, label: "Corner Café".parse().unwrap() };
    apply(&mut doors.world, &[SHOP], vec![renaming]).await;
    assert_eq!(read(&doors, None, &names).await, (200, json!({"shops": []})));
}

#[tokio::test]
async fn a_request_is_approved_only_if_the_decision_carries_it_out() {
    let mut doors = with_teller("").await;
    let mint = |to, amount| {
        Some(Instruction::AssetMint { asset: "CZK".parse().unwrap(), to: account(to), amount: Amount::new(amount) })
    };
    for (signer, step, status) in [
        (OPERATOR, None, "declined"),
        (OPERATOR, mint(2, 500), "declined"),
        (OPERATOR, mint(1, 499), "declined"),
        (OPERATOR, mint(1, 500), "approved"),
    ] {
        let request = send(&doors, &signed(&doors, 9, &money("top-up"))).await.1;
        let decision = [claim(bank(), request["reference"].as_str().unwrap())].into_iter().chain(step).collect();
        apply(&mut doors.world, &[signer], decision).await;
        assert_eq!(reread(&doors, &request).await["status"], status);
    }
    for (applicant, holder, status) in [(50, SHOP, "declined"), (51, 51, "approved")] {
        let request = send(&doors, &signed(&doors, applicant, &json!({"kind": "account", "name": "Mei"}))).await.1;
        let new: AccountId = request["account"].as_str().unwrap().parse().unwrap();
        let decision = vec![claim(bank(), request["reference"].as_str().unwrap()), opening(new, holder, "")];
        apply(&mut doors.world, &[TELLER], decision).await;
        assert_eq!(reread(&doors, &request).await["status"], status);
    }
}

#[tokio::test]
async fn an_account_that_was_opened_earlier_counts_only_if_it_was_opened_for_the_applicant_alone() {
    let mut doors = with_teller("").await;
    for (applicant, is_shared, status) in [(50, true, "declined"), (51, false, "approved")] {
        let request = send(&doors, &signed(&doors, applicant, &json!({"kind": "account", "name": "Mei"}))).await.1;
        let new: AccountId = request["account"].as_str().unwrap().parse().unwrap();
        let alone = KeySet::single(key(applicant).public());
        let mut both = vec![alone.keys[0], KeySet::single(key(SHOP).public()).keys[0]];
        both.sort_by_key(|own| own.key);
        let shared = KeySet { threshold: 1, keys: List::try_from(both).unwrap() };
        let (first, second) = if is_shared { (shared, alone) } else { (alone, shared) };
        let open = Instruction::AccountOpen { account: new, keys: first, label: Default::default() };
        execute(&mut doors.world, &[TELLER], vec![open]).await;
        execute(&mut doors.world, &[TELLER], vec![claim(bank(), request["reference"].as_str().unwrap())]).await;
        assert_eq!(reread(&doors, &request).await["status"], status);
        let signer = if is_shared { SHOP } else { applicant };
        execute(&mut doors.world, &[signer], vec![Instruction::AccountSetKeys { account: new, keys: second }]).await;
        assert_eq!(reread(&doors, &request).await["status"], status, "after a change of keys");
        let wallet = read(&doors, None, &format!("/v1/wallets/{}", key(applicant).public())).await.1;
        assert_eq!(wallet["accounts"], json!([]));
    }
}

#[tokio::test]
async fn a_pay_out_is_approved_only_for_its_whole_amount() {
    let (mut doors, cash) = (with_teller("").await, cash_account(account(1).institution));
    apply(&mut doors.world, &[OPERATOR], vec![opening(cash, OPERATOR, "Cash")]).await;
    for (captured, status) in [(49, "declined"), (50, "approved")] {
        let request = send(&doors, &signed(&doors, 9, &with(money("pay-out"), "amount", json!("50")))).await.1;
        let reference = request["reference"].as_str().unwrap();
        let reserve = json!([{"kind": "hold-reserve", "payer": account(1).to_string(), "payee": cash.to_string(),
            "reference": reference, "asset": "CZK", "amount": "50", "expires": (clock::now().get() + 600_000).to_string()}]);
        execute(&mut doors.world, &[9], back_office::read(&reserve)).await;
        let hold = hold::HoldId { payer: account(1), payee: cash, reference: reference.parse().unwrap() };
        let action = hold::Action::Capture { sequence: 1, amount: Amount::new(captured), is_final: true };
        let decision = vec![claim(Actor::Account(cash), reference), hold::Instruction { hold, action }.into()];
        execute(&mut doors.world, &[OPERATOR], decision).await;
        assert_eq!(reread(&doors, &request).await["status"], status);
    }
}

#[tokio::test]
async fn only_the_payer_and_the_staff_read_a_distribution() {
    let doors = with_teller("").await;
    back_office::issue_bond(&doors.world, 1).await;
    let (holder, payer) = (account(1).to_string(), account(2).to_string());
    let terms = json!({"payer": payer, "currency": "CZK", "amount": "1", "is_total": false,
        "first": (clock::now().get() + 600_000).to_string(), "period": "year", "count": 1, "reference": "coupon"});
    let announce = json!([{"kind": "distribution-announce", "asset": "BOND", "terms": terms}]);
    back_office::apply(&doors.world, announce, &[OPERATOR, 8]).await;
    for (reader, expected) in
        [(None, 401), (Some((holder.as_str(), 9)), 403), (Some((payer.as_str(), 8)), 200), (Some(("AA", TELLER)), 200)]
    {
        let (status, answer) = read(&doors, reader, "/v1/distributions?asset=BOND").await;
        assert_eq!((status, answer.to_string().contains(&payer)), (expected, expected == 200), "{answer}");
    }
}

#[tokio::test]
async fn a_declined_request_cannot_also_be_approved() {
    let mut doors = with_teller("").await;
    let request = send(&doors, &signed(&doors, 9, &money("top-up"))).await.1;
    let reference = request["reference"].as_str().unwrap();
    assert!(!request["id"].as_str().unwrap().contains(&reference["request-".len()..]));
    let decline = vec![claim(bank(), reference), claim(bank(), &format!("{reference}:funds"))];
    assert!(reference.starts_with(staff::OFFICER_PREFIX));
    apply(&mut doors.world, &[TELLER], vec![claim(bank(), &reference.replace("officer", "request"))]).await;
    assert_eq!(reread(&doors, &request).await["status"], "pending");
    apply(&mut doors.world, &[OPERATOR], decline).await;
    let declined = reread(&doors, &request).await;
    assert_eq!([&declined["status"], &declined["reason"]], [&json!("declined"), &json!("funds")]);

    let operator = [key(OPERATOR)];
    let mint = Instruction::AssetMint { asset: "CZK".parse().unwrap(), to: account(1), amount: Amount::new(500) };
    let instructions = List::try_from(vec![claim(bank(), reference), mint]).unwrap();
    let late = Transaction { signers: signers_of(&operator), instructions, ..doors.world.pay(1, None).content };
    let (_, problem): (_, Problem) = doors.world.submit(&late.sign(&operator)).await;
    assert_eq!(problem.refusal.unwrap().code, "idempotency_key_conflict");
}

#[tokio::test]
async fn a_pay_out_needs_a_cash_account_with_the_operators_keys() {
    let cash = cash_account(account(1).institution);
    for (seed, is_trusted) in [(TELLER, false), (OPERATOR, true)] {
        let mut doors = with_teller("member_urls = 'BB=https://bb.example,ZZ=https://zz.example'").await;
        apply(&mut doors.world, &[OPERATOR], vec![opening(cash, seed, "Cash")]).await;
        let expected = if is_trusted { json!(cash.to_string()) } else { Value::Null };
        let described = read(&doors, None, "/v1/bank").await.1;
        let wallets = json!([{"institution": "BB", "name": "Bank BB", "public_url": "https://bb.example"}]);
        assert_eq!([&described["cash_account"], &described["wallets"]], [&expected, &wallets]);
        assert_eq!(send(&doors, &signed(&doors, 9, &money("pay-out"))).await.1["decided_by"], expected);
        let (status, alerts) = read(&doors, Some(("AA", TELLER)), "/v1/bank/alerts").await;
        assert_eq!((status, alerts.to_string().contains("cash-account")), (200, !is_trusted));
    }
}

#[tokio::test]
async fn anyone_reads_where_to_pay_for_a_top_up() {
    for (setting, expected) in [("", json!({})), ("top_up_instructions = 'Desk 4'", json!({"text": "Desk 4"}))] {
        let doors = Doors::new(setting).await;
        assert_eq!(read(&doors, None, "/v1/bank/top-up-instructions").await, (200, expected));
    }
}

#[tokio::test]
async fn a_bad_request_is_refused_with_its_field_and_is_not_stored() {
    let doors = Doors::new("public_rate_limit = 0").await;
    let time = |offset: i64| json!(clock::now().get().saturating_add_signed(offset).to_string());
    for (fields, name, value, field) in [
        (sign_up(), "shop_name", Value::Null, "shop_name"),
        (sign_up(), "shop_name", json!(" "), "shop_name"),
        (sign_up(), "shop_name", json!("茶".repeat(24)), "shop_name"),
        (sign_up(), "shop_name", json!("a\u{202e}b"), "shop_name"),
        (sign_up(), "contact", json!("a\nb"), "contact"),
        (sign_up(), "amount", json!("1"), "amount"),
        (sign_up(), "other", json!("1"), "content"),
        (sign_up(), "note", json!("x".repeat(5000)), "content"),
        (sign_up(), "bank", json!("BB"), "bank"),
        (sign_up(), "nonce", json!("1"), "nonce"),
        (sign_up(), "created", time(600_000), "created"),
        (sign_up(), "created", time(-90_000_000), "created"),
        (money("top-up"), "amount", json!("0"), "amount"),
        (money("top-up"), "asset", json!("NOSUCH"), "asset"),
    ] {
        let (status, problem) = send(&doors, &signed(&doors, 9, &with(fields, name, value))).await;
        assert_eq!((status, &problem["field"]), (400, &json!(field)), "{problem}");
    }
    let other_key = with(signed(&doors, SHOP, &sign_up()), "key", json!(key(9).public().to_string()));
    assert_eq!(
        [send(&doors, &other_key).await.0, send(&doors, &signed(&doors, 8, &money("top-up"))).await.0],
        [401, 401]
    );
    assert_eq!(doors.world.get::<Value>(BANK_REQUESTS).await, json!({"requests": []}));
}

#[tokio::test]
async fn only_the_banks_staff_read_personal_fields_and_other_accounts() {
    let mut doors = with_teller("public_rate_limit = 0").await;
    let other_bank = Actor::Institution("BB".parse().unwrap());
    apply(&mut doors.world, &[OPERATOR], vec![grant(bank(), SHOP, terms(Permission::Campaign, "CAFE"))]).await;
    apply(&mut doors.world, &[OPERATOR + 1], vec![grant(other_bank, 42, terms(Permission::Teller, ""))]).await;
    let (own, other) = (account(1).to_string(), account(2).to_string());
    let recovery = json!({"kind": "recovery", "account": own, "name": "Mei", "contact": "555"});
    assert_eq!(send(&doors, &signed(&doors, 43, &recovery)).await.0, 200);
    let top_up = send(&doors, &signed(&doors, 9, &money("top-up"))).await.1;

    let of_account = format!("{BANK_REQUESTS}?account={own}");
    assert_eq!(read(&doors, Some((own.as_str(), 9)), &of_account).await.1["requests"], json!([top_up]));
    assert_eq!(read(&doors, Some((other.as_str(), 8)), &of_account).await.0, 403);
    assert_eq!(read(&doors, Some((own.as_str(), 9)), BANK_REQUESTS).await.0, 403);
    for (filter, status) in
        [(format!("account={own}"), 200), (format!("account={other}"), 403), ("institution=AA".to_owned(), 403)]
    {
        assert_eq!(read(&doors, Some((own.as_str(), 9)), &format!("/v1/returned-payments?{filter}")).await.0, status);
    }
    assert_eq!(read(&doors, Some((own.as_str(), 9)), &format!("/v1/holds?payer={own}")).await.0, 200);
    assert_eq!(read(&doors, Some((own.as_str(), 9)), &format!("/v1/holds?payee={own}")).await.0, 403);
    for (reader, status) in [(("AA", TELLER), 200), (("AA", OPERATOR), 200), (("AA", SHOP), 401), (("BB", 42), 401)] {
        for path in [BANK_REQUESTS, routes::ACCOUNTS] {
            assert_eq!(read(&doors, Some(reader), path).await.0, status, "{reader:?} {path}");
        }
    }
    assert_eq!(read(&doors, Some(("AA", TELLER)), "/metrics").await.0, 403);
    let header = read_header("AA", TELLER, BANK_REQUESTS);
    for status in [200, 401] {
        assert_eq!(ask(&doors.public, &header, BANK_REQUESTS, None).await.0, status);
    }
    let revoke = restricted_key::Instruction::Revoke(Key { owner: bank(), key: key(TELLER).public() });
    apply(&mut doors.world, &[OPERATOR], vec![revoke.into()]).await;
    assert_eq!(read(&doors, Some(("AA", TELLER)), BANK_REQUESTS).await.0, 401);
}

#[tokio::test]
async fn sign_ups_are_rate_limited_but_a_repeat_and_an_account_holder_are_not() {
    let doors = Doors::new("public_rate_limit = 1000").await;
    let bodies: Vec<Value> = (200..=230).map(|seed| signed(&doors, seed, &sign_up())).collect();
    for (place, body) in bodies.iter().enumerate() {
        assert_eq!(send(&doors, body).await.0, if place < 30 { 200 } else { 429 }, "{place}");
    }
    assert_eq!(
        [send(&doors, &bodies[0]).await.0, send(&doors, &signed(&doors, 9, &money("top-up"))).await.0],
        [200, 200]
    );
}

#[tokio::test]
async fn payment_codes_are_rate_limited_but_the_holders_own_payments_are_not() {
    let doors = Doors::new("public_rate_limit = 100000").await;
    let submit = async |seed: u8, instruction: Instruction| {
        let (keys, instructions) = ([key(seed)], List::try_from(vec![instruction]).unwrap());
        let content = Transaction { signers: signers_of(&keys), instructions, ..doors.world.pay(1, None).content };
        let body = json!({"transaction": hex::encode(encode(&content.sign(&keys)))});
        ask(&doors.public, "", routes::TRANSACTIONS, Some(&body)).await.0
    };
    let code = |seed: u8| {
        let limit = Limit { asset: "CZK".parse().unwrap(), amount: Amount::new(5) };
        let daily_limits = List::try_from(vec![limit]).unwrap();
        grant(Actor::Account(account(1)), seed, Terms { daily_limits, ..terms(Permission::PayOnce, "") })
    };
    let (mut guesses, mut forged, mut grants) = (Vec::new(), Vec::new(), Vec::new());
    for seed in 100..=255 {
        guesses.push(submit(seed, transfer(1, 2, 1)).await);
    }
    for seed in 200..240 {
        forged.push(submit(8, code(seed)).await);
    }
    for seed in 200..240 {
        grants.push(submit(9, code(seed)).await);
    }
    assert!(guesses[..60] == [422; 60] && guesses.contains(&429), "{guesses:?}");
    assert_eq!(forged, [422; 40], "a refused grant does not count");
    assert!(grants[..30] == [202; 30] && grants.contains(&429), "{grants:?}");
    assert_eq!(submit(9, transfer(1, 2, 1)).await, 202);
}
