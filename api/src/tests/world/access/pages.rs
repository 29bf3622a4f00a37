//! Serving the pages, and the routes that they rely on. The pages themselves are tested in browsers: see `web/e2e`.

use super::*;
use std::io::Read;
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::families::campaign;
use syndic_types::gift::{Gift, GiftDivision, Receiver};
use syndic_types::voucher::{VoucherTerms, Worth};

#[tokio::test]
async fn a_page_needs_no_credential_is_compressed_and_is_found_as_a_chat_spells_it() {
    let doors = Doors::new("").await;
    for router in [&doors.api, &doors.public] {
        let (status, text) = ask(router, "", "/gift?from=chat", None).await;
        let compressed = open(router, "/gift", &[("accept-encoding", "br, gzip")], None).await;
        let tag = compressed.headers()["etag"].to_str().unwrap().to_owned();
        assert_eq!(compressed.headers()["content-security-policy"], syndic_web::CONTENT_SECURITY_POLICY);
        let (bytes, mut unpacked) =
            (axum::body::to_bytes(compressed.into_body(), 1 << 20).await.unwrap(), String::new());
        flate2::read::GzDecoder::new(&bytes[..]).read_to_string(&mut unpacked).unwrap();
        assert_eq!((status, unpacked), (200, text));
        assert_eq!(open(router, "/gift", &[("if-none-match", &tag)], None).await.status(), 304);
        for (path, target) in [("/gift/", "../gift"), ("/GIFT", "gift"), ("/Wallet/", "../wallet")] {
            assert_eq!(open(router, path, &[], None).await.headers()["location"], target);
        }
    }
}

#[tokio::test]
async fn a_link_with_an_encoded_hash_sign_is_repaired() {
    let (doors, secret) = (Doors::new("").await, "5e".repeat(32));
    for (path, target) in [
        (format!("/gift%23{secret}"), Some(format!("gift#{secret}"))),
        (format!("/Gift/%23{secret}"), Some(format!("../gift#{secret}"))),
        (format!("/gift?l=zh%23{secret}"), Some(format!("gift?l=zh#{secret}"))),
        ("/wallet%23pay%3Dab%3A0".to_owned(), Some("wallet#pay=ab:0".to_owned())),
        ("/gift?from=%23chat".to_owned(), None),
        ("/v1/status%23x".to_owned(), None),
    ] {
        let answer = open(&doors.public, &path, &[], None).await;
        assert_eq!(answer.headers().get("location").map(|found| found.to_str().unwrap()), target.as_deref(), "{path}");
    }
}

/// Applies instructions that the keys with these seeds sign.
pub(super) async fn apply(world: &mut World, seeds: &[u8], instructions: Vec<Instruction>) {
    let keys: Vec<_> = seeds.iter().copied().map(key).collect();
    let (signers, instructions) = (signers_of(&keys), List::try_from(instructions).unwrap());
    world.submit_directly(Transaction { signers, instructions, ..world.pay(1, None).content }.sign(&keys)).await;
    world.step();
}

pub(super) const OPERATOR: u8 = 100 + b'A';

#[tokio::test]
async fn a_wallet_is_found_by_its_key_and_an_open_gift_by_its_sender() {
    let Doors { mut world, .. } = Doors::new("").await;
    let (asset, link, until) = ("CZK".parse().unwrap(), key(20).public(), clock::now().saturating_add(600_000));
    let (amount, division, note) = (Amount::new(10), GiftDivision::Equal, Default::default());
    let gift = Gift { from: account(1), asset, amount, shares: 2, division, key: link, until, note };
    let sponsor = Instruction::Sponsor { by: account(1).institution, accounts: 5 };
    apply(&mut world, &[9, OPERATOR], vec![sponsor, Instruction::GiftCreate(Box::new(gift))]).await;
    let to = Receiver::New { institution: account(1).institution, keys: KeySet::single(key(21).public()) };
    apply(&mut world, &[20], vec![Instruction::GiftClaim { gift: link, to: to.clone() }]).await;
    apply(&mut world, &[9], vec![campaign::Instruction::Pause { by: account(1), asset }.into()]).await;

    for (seed, accounts) in [(21, json!([to.account().to_string()])), (9, json!([]))] {
        assert_eq!(world.get::<Value>(&format!("/v1/wallets/{}", key(seed).public())).await["accounts"], accounts);
    }
    let campaigns: Value = world.get(&format!("/v1/campaigns?account={}", account(1))).await;
    assert_eq!(campaigns, json!({"paused": ["CZK"], "accounts_sponsored": 4}));
    assert_eq!(world.get::<Value>(&format!("/v1/gifts/{link}")).await["is_paused"], true);
    let path = |number| format!("/v1/reservations?account={}", account(number));
    let open: Value = world.get(&path(1)).await;
    assert_eq!(open["reservations"][0]["release"], json!({"kind": "gift-return", "gift": link.to_string()}));
    assert_eq!(world.get::<Value>(&path(3)).await, json!({"reservations": []}));

    let label = Instruction::AccountLabel { account: to.account(), label: "Mei".parse().unwrap() };
    let resume = campaign::Instruction::Resume { by: account(1), asset }.into();
    let last = Instruction::GiftClaim { gift: link, to: Receiver::Account(account(2)) };
    apply(&mut world, &[9, 20, 21], vec![label, resume, last]).await;
    let digits = link.to_string().replace("ed25519:", "");
    for (query, title) in [
        (format!("g={digits}"), "A red packet for you"),
        (format!("g={digits}&l=zh&from=chat"), "送你一个红包"),
        (format!("g={}", &digits[2..]), "A gift for you"),
    ] {
        let (_, page) = world.get_text(&format!("/gift?{query}")).await;
        assert!(page.contains(&format!("<title>{title}</title>")) && !page.contains("holder 1"), "{page}");
    }
    let claimed = world.get::<Value>(&format!("/v1/gifts/{link}")).await["claimed"].take();
    assert_eq!(
        [&claimed[0]["label"], &claimed[1]["label"]],
        [&json!("Mei"), &Value::Null],
        "a bank's customer is not named"
    );
    assert_eq!(world.get::<Value>(&path(1)).await, json!({"reservations": []}));
}

#[tokio::test]
async fn redemptions_are_listed_for_the_shop_and_the_fund_but_not_for_the_customer() {
    let Doors { mut world, public, .. } = Doors::new("").await;
    let (asset, until, [fund, partner, customer]) =
        ("TEA".parse().unwrap(), clock::now().saturating_add(600_000), [1, 2, 3].map(account));
    let terms = VoucherTerms {
        currency: "CZK".parse().unwrap(),
        worth: Worth::Face(Amount::new(5)),
        spend_min: Amount::ZERO,
        from: Timestamp::ZERO,
        until,
        redeemers: List::try_from(vec![fund, partner]).unwrap(),
        fund,
        reversible: 60_000,
        passes: None,
        per_holder: None,
        group: Default::default(),
        budget: None,
    };
    let (issuer, name, powers) = (fund.institution, "Tea".parse().unwrap(), Powers { freeze: Power::Never });
    let campaign = vec![
        Instruction::AssetCreate {
            asset,
            issuer,
            kind: AssetKind::Voucher,
            decimals: 0,
            name,
            supply_max: None,
            powers,
        },
        Instruction::VoucherTerms { asset, terms: Box::new(terms) },
        Instruction::AssetMint { asset, to: customer, amount: Amount::new(3) },
    ];
    apply(&mut world, &[9, OPERATOR], campaign).await;
    for (seed, by, own, sale) in [(30, fund, 9, "a"), (31, partner, 8, "b"), (32, fund, 9, "c")] {
        let (code, amount, spend, sale) = (key(seed).public(), Amount::new(1), Amount::new(80), sale.parse().unwrap());
        apply(&mut world, &[9], vec![Instruction::VoucherShow { from: customer, asset, amount, code, until }]).await;
        apply(&mut world, &[own, seed], vec![Instruction::VoucherAccept { code, by, spend, sale }]).await;
    }
    apply(&mut world, &[9], vec![Instruction::VoucherReverse { code: key(30).public() }]).await;

    let sales = async |account: AccountId, filter: &str| {
        let (mut before, mut sales) = (String::new(), Vec::new());
        loop {
            let page: Value = world.get(&format!("/v1/redemptions?account={account}&limit=1{filter}{before}")).await;
            let text = |own: &Value| format!("{} {}", own["sale"].as_str().unwrap(), own["status"].as_str().unwrap());
            sales.extend(page["redemptions"].as_array().unwrap().iter().map(text));
            let Some(next) = page["next"].as_str() else { return sales.join(", ") };
            before = format!("&before={next}");
        }
    };
    assert_eq!(sales(fund, "").await, "c redeemed, b redeemed, a reversed");
    assert_eq!(sales(fund, "&sale=a").await, "a reversed");
    assert_eq!(sales(fund, &format!("&from={until}")).await, "");
    assert_eq!([sales(partner, "").await, sales(customer, "").await], ["b redeemed", ""]);
    assert_eq!(world.get::<Value>("/v1/vouchers/TEA").await["shops"][1]["label"], "holder 2");

    assert_eq!(world.get::<Value>("/v1/vouchers/TEA").await["redeemed"], "2");
    for path in ["/v1/vouchers/TEA", "/v1/vouchers"] {
        let (_, text) = ask(&public, "", path, None).await;
        assert!(
            text.contains(r#""redeemed":"0","paid":"0""#) && text.contains(r#""are_totals_hidden":true"#),
            "{text}"
        );
    }
}

#[tokio::test]
async fn holders_and_the_search_by_name_keep_to_the_scope() {
    let doors = Doors::new("").await;
    for (scope, holders, named) in
        [("all".to_owned(), vec![2, 1, 3], vec![2]), (account(3).to_string(), vec![3], vec![])]
    {
        let token = doors.token(Role::Reader, &scope, |_| {});
        for (path, field, expected) in
            [("/v1/assets/CZK/holders", "holders", holders), ("/v1/accounts?label=ER%202", "accounts", named)]
        {
            let page: Value = serde_json::from_str(&ask(&doors.api, &token, path, None).await.1).unwrap();
            let found: Vec<&str> =
                page[field].as_array().unwrap().iter().map(|own| own["account"].as_str().unwrap()).collect();
            assert_eq!(
                found,
                expected.into_iter().map(|number| account(number).to_string()).collect::<Vec<_>>(),
                "{path}"
            );
        }
    }
}

#[tokio::test]
async fn a_browser_without_fetch_metadata_can_post_from_the_nodes_own_origin_only() {
    let doors = Doors::new("").await;
    for (origin, status) in [("https://bank.example", 400), ("https://bank.example:444", 403), ("null", 403)] {
        let answer = open(&doors.public, routes::TRANSACTIONS, &[("origin", origin)], Some(&json!({}))).await;
        assert_eq!(answer.status(), status, "{origin}");
    }
}

#[tokio::test]
async fn only_the_public_listener_answers_another_origin_and_only_a_members() {
    let doors = Doors::new("member_urls = 'BB=https://bb.example/pay'").await;
    let token = doors.token(Role::Operator, "all", |_| {});
    for (router, origin, status) in [
        (&doors.public, "https://bb.example", 400),
        (&doors.public, "https://bb.example.org", 403),
        (&doors.public, "http://127.0.0.1:7100", 403),
        (&doors.api, "https://bb.example", 403),
    ] {
        let headers = [("origin", origin), ("authorization", token.as_str())];
        let answer = open(router, routes::TRANSACTIONS, &headers, Some(&json!({}))).await;
        let allowed = answer.headers().get("access-control-allow-origin").map(|found| found.to_str().unwrap());
        assert_eq!((answer.status().as_u16(), allowed), (status, (status == 400).then_some(origin)), "{origin}");
    }
}

#[tokio::test]
async fn the_treasury_gets_its_reader_and_may_compile_it() {
    let doors = Doors::new("").await;
    let (path, content) = syndic_web::MODULES[0];
    let module = open(&doors.public, path, &[], None).await;
    assert_eq!(module.headers()["content-type"], "application/wasm");
    assert!(axum::body::to_bytes(module.into_body(), 1 << 24).await.unwrap() == content);
    let policy =
        syndic_web::CONTENT_SECURITY_POLICY.replace("script-src 'self'", "script-src 'self' 'wasm-unsafe-eval'");
    assert_eq!(open(&doors.public, "/treasury", &[], None).await.headers()["content-security-policy"], policy);
}
