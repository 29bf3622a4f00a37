//! Consents, firm quotes, reserved units and merchants' names, and what clients of release 0.2.0 get of protocol 4.

use super::*;
use crate::access::Listener;
use crate::context::Api;
use crate::routes::router_for;
use crate::server::guard::Hosts;
use serde_json::{Value, json};
use syndic_api_schema::families::authority::{ConsentKind, ConsentPage, SUCCESSORS, Successors};
use syndic_api_schema::families::firm_quote::QuoteStatus;
use syndic_api_schema::families::fx::QuotePage;
use syndic_api_schema::families::policy::ReservationPage;
use syndic_api_schema::families::standby::{STANDBYS, StandbyFile};
use syndic_api_schema::governance::{ChangeKind, Proposal};
use syndic_api_schema::payment_check::KEY_CHECKS;
use syndic_api_schema::voucher::Voucher;
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::families::restricted_key::{self, Permission};
use syndic_types::families::standby::Registration;
use syndic_types::genesis::Candidate;
use syndic_types::instruction::Actor;
use syndic_types::voucher::{VoucherTerms, Worth};

/// The seed of the first bank's operator key.
const OPERATOR: u8 = 100 + b'A';

/// Executes one instruction, given as JSON, and returns the id of its transaction.
async fn apply(world: &mut World, seed: u8, instruction: Value) -> String {
    let fields: InstructionFields = serde_json::from_str(&instruction.to_string()).unwrap();
    execute(world, &[seed], vec![Instruction::try_from(&fields).unwrap()]).await
}

/// Executes instructions that the keys with these seeds sign, and returns the id of their transaction.
pub(super) async fn execute(world: &mut World, seeds: &[u8], instructions: Vec<Instruction>) -> String {
    let keys: Vec<_> = seeds.iter().copied().map(key).collect();
    let content = Transaction { instructions: List::try_from(instructions).unwrap(), ..world.pay(1, None).content };
    let signed = Transaction { signers: signers_of(&keys), ..content }.sign(&keys);
    let id = signed.content.id().to_string();
    world.submit_directly(signed).await;
    world.step();
    assert_eq!(world.state_of(&id).await, TransactionState::Applied);
    id
}

/// A chain with a second currency, EUR, for which the accounts can quote their CZK.
async fn two_currencies() -> World {
    let genesis = genesis();
    let czk = genesis.assets[0].clone();
    let eur = GenesisAsset { asset: "EUR".parse().unwrap(), ..czk.clone() };
    World::of(Genesis { assets: List::try_from(vec![czk, eur]).unwrap(), ..genesis }).await
}

fn in_an_hour() -> String {
    clock::now().saturating_add(3_600_000).get().to_string()
}

/// A quote of account 1, which has 1000 minor units of CZK.
fn quote(kind: &str, limit: u64) -> Value {
    json!({"kind": kind, "provider": account(1).to_string(), "from_asset": "EUR", "to_asset": "CZK", "quote": {
        "takes": "1", "gives": "25", "fee_basis_points": 0, "fee": "0", "limit": limit.to_string(), "expires": in_an_hour()
    }})
}

async fn quote_status(world: &World) -> (bool, bool) {
    let path = format!("/v1/quote-status?from_asset=EUR&to_asset=CZK&provider={}", account(1));
    let status: QuoteStatus = world.get(&path).await;
    (status.is_firm, status.is_funded)
}

/// The consents of account 1, read in pages of one.
async fn consents(world: &World) -> Vec<(ConsentKind, bool)> {
    let (mut found, mut after) = (Vec::new(), String::new());
    loop {
        let page: ConsentPage = world.get(&format!("/v1/consents?account={}&limit=1{after}", account(1))).await;
        found.extend(page.consents.iter().map(|consent| (consent.kind, consent.is_suspended)));
        let Some(next) = page.next else { return found };
        after = format!("&after={next}");
    }
}

#[tokio::test]
async fn suspended_consents_are_listed_until_each_is_confirmed() {
    let (mut world, payer, payee) = (two_currencies().await, account(1).to_string(), account(2).to_string());
    let terms = json!({"payee": payee, "asset": "CZK", "amount": "5", "first": in_an_hour(), "period": "month"});
    apply(&mut world, 9, json!({"kind": "standing-order-create", "payer": payer, "reference": "rent", "terms": terms}))
        .await;
    apply(&mut world, 9, quote("fx-quote", 2_000)).await;
    assert_eq!(consents(&world).await, [(ConsentKind::StandingOrder, false), (ConsentKind::Quote, false)]);
    assert_eq!(world.get::<QuotePage>("/v1/quotes").await.quotes.len(), 1);
    assert_eq!(quote_status(&world).await, (false, false));

    let id = apply(&mut world, 9, json!({"kind": "authority-suspend", "account": payer})).await;
    assert_eq!(consents(&world).await, [(ConsentKind::StandingOrder, true), (ConsentKind::Quote, true)]);
    assert!(world.get::<QuotePage>("/v1/quotes").await.quotes.is_empty());
    assert_eq!(world.get::<QuotePage>(&format!("/v1/quotes?provider={payer}")).await.quotes.len(), 1);
    apply(&mut world, 9, json!({"kind": "standing-order-resume", "payer": payer, "reference": "rent"})).await;
    assert_eq!(consents(&world).await, [(ConsentKind::StandingOrder, false), (ConsentKind::Quote, true)]);
    assert_eq!(world.problem(&format!("/v1/consents?account={payer}&after=zz")).await.code, ProblemKind::Malformed);

    let path = routes::path(routes::TRANSACTION, &id);
    let written: Value = world.get(&path).await;
    assert_eq!(written["content"]["instructions"], json!([]));
    assert_eq!(written["content"]["all_instructions"][0]["kind"], "authority-suspend");
    assert_eq!(world.get::<TransactionStatus>(&path).await.content.unwrap().instructions.len(), 1);
}

#[tokio::test]
async fn a_firm_quote_is_a_reservation_and_no_consent() {
    let (mut world, provider) = (two_currencies().await, account(1));
    apply(&mut world, 9, quote("firm-quote-publish", 1_000)).await;
    assert_eq!(quote_status(&world).await, (true, true));
    assert_eq!(world.get::<QuotePage>("/v1/quotes").await.quotes.len(), 1, "although nothing is available");
    assert!(consents(&world).await.is_empty());
    for (asset, expected) in [("CZK", vec![Whole(1_000)]), ("EUR", Vec::new())] {
        let page: ReservationPage = world.get(&format!("/v1/reserved-units?account={provider}&asset={asset}")).await;
        assert_eq!(page.reservations.iter().map(|own| own.amount).collect::<Vec<_>>(), expected, "{asset}");
    }
    for (query, is_listed) in [("", false), ("&all=true", true)] {
        let (_, text) = world.get_text(&format!("/v1/reservations?account={provider}{query}")).await;
        assert_eq!(text.contains("firm-quote-expire"), is_listed, "{text}");
    }
}

#[tokio::test]
async fn dated_keys_and_their_window_appear_only_where_released_clients_skip_them() {
    let mut genesis = five_banks();
    genesis.parameters.protocol = 7;
    let mut world = World::of(genesis).await;
    let changes = json!([{"kind": "remove", "institution": "EE"}, {"kind": "set-key-window", "days": "30"}]);
    apply(&mut world, OPERATOR, json!({"kind": "propose", "by": "AA", "changes": changes})).await;
    let written: serde_json::Value = world.get("/v1/proposals/1").await;
    let released = json!([changes[0]]);
    assert_eq!(["changes", "all_changes", "changes_v7"].map(|list| &written[list]), [&released, &released, &changes]);
    assert_eq!(world.get::<Proposal>("/v1/proposals/1").await.changes.len(), 2);
    let path = format!("/v1/transactions/{}", written["transaction"].as_str().unwrap());
    let content = &world.get::<serde_json::Value>(&path).await["content"];
    assert_eq!((&content["instructions"], &content["instructions_v7"][0]["changes"]), (&json!([]), &changes));
    let outside = world.problem("/v1/key-window?date=2020-01-01").await;
    assert_eq!((outside.status, outside.refusal.unwrap().code.as_str()), (422, "idempotency_key_too_old"));
}

#[tokio::test]
async fn a_key_check_takes_the_date_from_its_field_or_from_the_claim() {
    let mut genesis = five_banks();
    genesis.parameters.protocol = 7;
    let mut world = World::of(genesis).await;
    let date = world.get::<Value>("/v1/key-window").await["newest"].clone();
    let claim = json!({"kind": "idempotency-dated-key", "by": "AA", "date": date, "key": "k"});
    let changes = json!([{"kind": "set-key-window", "days": "30"}]);
    let both = json!([claim, {"kind": "propose", "by": "AA", "changes": changes}]);
    let fields: Vec<InstructionFields> = serde_json::from_str(&both.to_string()).unwrap();
    execute(&mut world, &[OPERATOR], fields.iter().map(|each| Instruction::try_from(each).unwrap()).collect()).await;
    let key = |instructions: &Value| json!({"kind": "idempotency-key", "owner": "AA", "id": "k", "instructions": instructions});
    let old = json!({"kind": "idempotency-dated-key", "by": "AA", "date": "2020-01-01", "key": "k"});
    let check = async |keys: &[Value]| world.post::<Value>(KEY_CHECKS, &json!({ "keys": keys })).await;
    let (_, answer) = check(&[key(&both), key(&json!([claim])), key(&json!([]))]).await;
    assert_eq!([0, 1, 2].map(|index| &answer["checks"][index]["status"]), ["same", "different", "new"]);
    assert_eq!(check(&[key(&json!([claim, old]))]).await.1["field"], "keys[0].instructions");
    let (status, problem) = check(&[key(&both), key(&json!([old]))]).await;
    assert!(status == 422 && problem["detail"].as_str().unwrap().starts_with("key 1: "), "{problem}");
}

#[tokio::test]
async fn a_review_shows_the_stakes_to_no_visitor() {
    let world = World::of(five_banks()).await;
    let public = router_for(Arc::new(Api::new(world.shared.clone(), Arc::default())), Listener::Public, Hosts::any());
    let changes = json!([{"kind": "set-stake", "institution": "BB", "stake": "101"}]);
    let body = json!({"instructions": [{"kind": "propose", "by": "AA", "changes": changes}]}).to_string();
    for (router, expected) in [(&world.router, "stake_shares"), (&public, "not_checked")] {
        let request =
            Request::post("/v1/reviews").header("host", "localhost").header("content-type", "application/json");
        let answer = router.clone().oneshot(request.body(Body::from(body.clone())).unwrap()).await.unwrap();
        let bytes = axum::body::to_bytes(answer.into_body(), 1 << 20).await.unwrap();
        let review: Value = serde_json::from_slice(&bytes).unwrap();
        assert_eq!(review["findings"][0]["code"], expected, "{review}");
    }
}

#[tokio::test]
async fn a_proposal_names_its_new_changes_where_released_clients_skip_them() {
    let mut world = World::of(five_banks()).await;
    let changes =
        json!([{"kind": "remove", "institution": "EE"}, {"kind": "succeed", "institution": "EE", "successor": "BB"}]);
    apply(&mut world, OPERATOR, json!({"kind": "propose", "by": "AA", "changes": changes})).await;
    let proposal: Proposal = world.get("/v1/proposals/1").await;
    let written: serde_json::Value = world.get("/v1/proposals/1").await;
    assert_eq!((&written["changes"], &written["all_changes"]), (&json!([changes[0]]), &changes));
    assert_eq!(
        proposal.changes.iter().map(|change| change.kind).collect::<Vec<_>>(),
        [ChangeKind::Remove, ChangeKind::Succeed]
    );
    assert!(proposal.differences[1].meaning.contains("let BB administer"), "{proposal:?}");
    assert!(world.get::<Successors>(SUCCESSORS).await.successors.is_empty());
    for by in *b"BCD" {
        if world.get::<Proposal>("/v1/proposals/1").await.decided.is_none() {
            let code = char::from(by).to_string().repeat(2);
            apply(&mut world, 100 + by, json!({"kind": "vote", "by": code, "proposal": "1", "approves": true})).await;
        }
    }
    assert_eq!(world.get::<Value>(SUCCESSORS).await["successors"], json!([{"institution": "EE", "successor": "BB"}]));
}

#[tokio::test]
async fn the_list_of_standbys_follows_a_registration_and_a_take_over() {
    let mut world = World::of(five_banks()).await;
    let first = five_banks().institutions[0].candidate.unwrap();
    let (by, second) = ("AA".parse().unwrap(), Candidate { vote_key: key(31).public(), ..first });
    let file = StandbyFile::new(by, &Registration::new(by, &key(32), second));
    apply(&mut world, OPERATOR, json!({"kind": "standby-set", "by": "AA", "standby": file.standby})).await;
    let mut expected = json!({"institution": "AA", "link_key": key(32).public().to_string(),
        "vote_key": second.vote_key.to_string(), "is_swapped": false});
    assert_eq!(world.get::<Value>(STANDBYS).await["standbys"], json!([expected]));

    apply(&mut world, 31, json!({"kind": "standby-take-over", "by": "AA", "epoch": "0"})).await;
    expected["vote_key"] = json!(first.vote_key.to_string());
    expected["is_swapped"] = json!(true);
    expected["took_over_in"] = json!("0");
    assert_eq!(world.get::<Value>(STANDBYS).await["standbys"], json!([expected]));

    apply(&mut world, OPERATOR, json!({"kind": "standby-set", "by": "AA"})).await;
    assert_eq!(world.get::<Value>(STANDBYS).await["standbys"], json!([]));
}

#[tokio::test]
async fn a_voucher_shows_visitors_only_the_names_that_a_bank_approved() {
    let mut world = World::new().await;
    let (asset, fund, until) = ("TEA".parse().unwrap(), account(1), clock::now().saturating_add(600_000));
    let terms = VoucherTerms {
        currency: "CZK".parse().unwrap(),
        worth: Worth::Face(Amount::new(50)),
        spend_min: Amount::ZERO,
        from: Timestamp::ZERO,
        until,
        redeemers: List::try_from(vec![fund, account(2)]).unwrap(),
        fund,
        reversible: 60_000,
        passes: None,
        per_holder: None,
        group: Default::default(),
        budget: None,
    };
    let (issuer, name, powers) = (fund.institution, "Tea".parse().unwrap(), Powers { freeze: Power::Never });
    let create = Instruction::AssetCreate {
        asset,
        issuer,
        kind: AssetKind::Voucher,
        decimals: 0,
        name,
        supply_max: None,
        powers,
    };
    execute(&mut world, &[9, OPERATOR], vec![create, Instruction::VoucherTerms { asset, terms: Box::new(terms) }])
        .await;
    let public = router_for(Arc::new(Api::new(world.shared.clone(), Arc::default())), Listener::Public, Hosts::any());
    let names = async |router: &Router| {
        let request = Request::builder().uri("/v1/vouchers/TEA").header("host", "localhost").body(Body::empty());
        let answer = router.clone().oneshot(request.unwrap()).await.unwrap();
        let bytes = axum::body::to_bytes(answer.into_body(), 1 << 20).await.unwrap();
        let voucher: Voucher = serde_json::from_slice(&bytes).unwrap();
        voucher.shops.into_iter().map(|shop| shop.label.unwrap_or_default()).collect::<Vec<_>>()
    };
    assert_eq!(names(&world.router).await, ["holder 1", "holder 2"]);
    assert_eq!(names(&public).await, ["", ""]);

    let till = restricted_key::Key { owner: Actor::Account(account(2)), key: key(40).public() };
    let terms = restricted_key::Terms {
        permissions: List::try_from(vec![Permission::Redeem]).unwrap(),
        daily_limits: List::new(),
        asset_prefix: Default::default(),
        until,
        label: Default::default(),
    };
    execute(&mut world, &[9], vec![restricted_key::Instruction::Grant(till, terms.clone()).into()]).await;
    assert_eq!(names(&public).await, ["", ""]);

    let shop = restricted_key::Key { owner: Actor::Institution(issuer), key: key(9).public() };
    let terms = restricted_key::Terms {
        permissions: List::try_from(vec![Permission::Campaign]).unwrap(),
        asset_prefix: "CAFE".parse().unwrap(),
        label: "holder 2".parse().unwrap(),
        ..terms
    };
    execute(&mut world, &[OPERATOR], vec![restricted_key::Instruction::Grant(shop, terms).into()]).await;
    assert_eq!(names(&public).await, ["", "holder 2"]);
}
