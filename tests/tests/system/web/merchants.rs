//! Vouchers, offers and auctions on a network: shown, redeemed at one of several tills and paid at once, at the command line and in two
//! browsers; swapped, exchanged and auctioned.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use qrcode::bits::Bits;
use qrcode::canvas::{Canvas, MaskPattern};
use qrcode::{Color, EcLevel, Version};
use std::time::Duration;
use syndic_tests::network::browser::Browser;
use syndic_tests::network::market::Market;
use syndic_tests::network::processes::{Network, text, until};
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::auction;
use syndic_types::codec::{self, List, Text};
use syndic_types::gift::{Gift, GiftDivision};
use syndic_types::hash::{Context, hash};
use syndic_types::instruction::{Instruction, PaymentId, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::offer::{Leg, Offer};
use syndic_types::request::PaymentRequest;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::TransactionId;
use syndic_types::voucher::{VoucherTerms, Worth};

#[test]
fn a_voucher_is_redeemed_at_one_till_and_the_merchant_is_paid_at_once() {
    let market = Market::new("3");
    let network = &market.network;
    let terms = network.syndic(&["voucher", "terms", "TEA"]).done().out;
    assert!(terms.contains("worth 5.00 EUR, minimum purchase 3.00 EUR") && terms.contains(&market.shop), "{terms}");

    let code = market.show("5m");
    assert!(market.accept(&code, "2.99", 1).err.contains("a purchase of at least 3.00 EUR"));
    // Two tills at a time, at two nodes.
    let (first, second) = std::thread::scope(|scope| {
        let other = scope.spawn(|| market.accept(&code, "4", 2));
        (market.accept(&code, "4", 1), other.join().unwrap())
    });
    let (won, lost) = if first.status == 0 { (first, second) } else { (second, first) };
    assert_eq!(won.status, 0, "{}", won.err);
    assert!(lost.err.contains(&format!("{} already redeemed the voucher, at ", market.shop)), "{}", lost.err);
    // Never more than the purchase.
    assert_eq!((market.has(&market.shop, "EUR"), market.has(&market.fund, "EUR")), (400, 9_600));
    let look = network.syndic(&["voucher", "look", &code]).done().out;
    assert!(look.contains("for 4.00 EUR, sale 17"), "{look}");

    // Returned goods: the voucher is Alice's again, the money the fund's.
    let key = network.argument("shop.key");
    network.syndic(&["voucher", "reverse", &code, "--key", &key]).done();
    assert_eq!((market.has(&market.shop, "EUR"), market.has(&market.alice, "TEA")), (0, 3));
    assert!(network.syndic(&["voucher", "look", &code]).done().out.contains("later reversed"));

    // What nobody accepts is free again by itself.
    let late = market.show("2s");
    assert_eq!(market.has(&market.alice, "TEA"), 2);
    network.wait("the voucher is free", || (market.has(&market.alice, "TEA") == 3).then_some(()));
    assert!(market.accept(&late, "4", 0).err.contains("present the voucher again"));
    network.wait_height(network.height());
    network.check_same_chain();
    network.check_logs();
}

#[test]
fn offers_are_swapped_whole_and_exchanged_in_parts_and_come_back_by_themselves() {
    let market = Market::new("10");
    let (network, alice, fund) = (&market.network, &market.alice, &market.fund);
    let offer = |options: &[&str]| {
        let (from, key) = (["--from", alice.as_str()], network.argument("alice.key"));
        let said = network.syndic(&[&["offer", "create"], &from[..], options, &["--key", &key, "--json"]].concat());
        text(&said.done().json(), "transaction")
    };
    let take = |id: &str, options: &[&str]| {
        let key = network.argument("fund.key");
        network.syndic(&[&["offer", "take", id, "--by", fund], options, &["--key", &key]].concat())
    };
    let swap = offer(&["--give", "2 TEA", "--want", "9 EUR"]);
    assert_eq!(market.has(alice, "TEA"), 8);
    take(&swap, &[]).done();
    assert_eq!((market.has(alice, "EUR"), market.has(fund, "TEA")), (900, 2));
    assert!(take(&swap, &[]).err.contains("took the offer"), "{}", take(&swap, &[]).err);

    // Six for 10 EUR: 3.34 EUR are worth two, with a rest that the taker loses.
    let exchange = offer(&["--give", "6 TEA", "--want", "10 EUR", "--parts"]);
    take(&exchange, &["--pay", "3.34"]).done();
    assert_eq!((market.has(alice, "EUR"), market.has(fund, "TEA")), (1_234, 4));
    network.syndic(&["offer", "return", &exchange, "--key", &network.argument("alice.key")]).done();
    assert_eq!(market.has(alice, "TEA"), 6);

    offer(&["--give", "6 TEA", "--want", "10 EUR", "--for", "2s"]);
    network.wait("the offer is back", || (market.has(alice, "TEA") == 6).then_some(()));
    assert!(network.syndic(&["offer", "list"]).done().out.contains("no open offers"));
    network.syndic(&["audit"]).done();
}

#[test]
fn the_highest_bid_has_the_lot_when_the_time_is_over_and_nobody_has_to_ask_for_it() {
    let market = Market::new("10");
    let (network, alice, fund, shop) = (&market.network, &market.alice, &market.fund, &market.shop);
    let key = |name: &str| network.argument(&format!("{name}.key"));
    network.syndic(&["transfer", "40", "EUR", "--from", fund, "--to", shop, "--key", &key("fund")]).done();
    let create = ["auction", "create", "--from", alice, "--lot", "4 TEA", "--least", "10 EUR", "--step", "0.50"];
    let lasts = ["--for", "6s", "--extension", "2s", "--key", &key("alice"), "--json"];
    let id = text(&network.syndic(&[&create[..], &lasts].concat()).done().json(), "transaction");
    let bid = |by: &str, name: &str, amount: &str| {
        network.syndic(&["auction", "bid", &id, amount, "--by", by, "--key", &key(name)])
    };
    assert!(network.syndic(&["auction", "list"]).done().out.contains("10.00 EUR"));
    bid(fund, "fund", "10").done();
    assert!(bid(shop, "shop", "10.49").err.contains("the minimum is 10.50 EUR"));
    bid(shop, "shop", "10.50").done();
    // Whoever is outbid has everything back at once.
    assert_eq!((market.has(fund, "EUR"), market.has(shop, "EUR"), market.has(alice, "TEA")), (6_000, 2_950, 6));
    network.wait("the lot is the shop's", || (market.has(shop, "TEA") == 4).then_some(()));
    assert_eq!((market.has(alice, "EUR"), market.has(shop, "EUR")), (1_050, 2_950));
    assert!(network.syndic(&["auction", "show", &id]).done().out.contains("sold for 10.50 EUR"));
    assert!(bid(fund, "fund", "20").err.contains("takes no more bids"));
    network.syndic(&["audit"]).done();
}

#[test]
#[ignore = "needs browser"]
fn a_friend_without_an_account_claims_vouchers_shows_one_to_a_cashier_and_forwards_the_other() {
    let market = Market::new("9");
    let network = &market.network;
    network.syndic(&["institution", "sponsor", "EF", "5", "--key", &network.argument("EF.key")]).done();
    let alice = network.argument("alice.key");
    let give = ["gift", "create", "2", "TEA", "--from", &market.alice, "--key", &alice, "--json"];
    let given = network.syndic(&give).done().json();
    let link = text(&given, "link");
    // Repeated with its reference, the command makes no second gift.
    let reference = text(&given, "reference");
    let again = network.syndic(&[&give[..], &["--reference", &reference]].concat()).done().json();
    assert_eq!((text(&again, "link"), &again["transaction"]), (link.clone(), &given["transaction"]));

    let friend = Browser::start("en-US");
    friend.open(&link);
    friend.wait_text("2 TEA");
    friend.act("#new", None);
    friend.wait_text("It is yours:");
    friend.act("#wallet", None);
    friend.act_when("[data-asset=TEA]", None);
    friend.wait_text("A cup of tea");
    friend.act_when("#present", None);
    friend.wait_text("Let the cashier scan this.");
    let code = friend.run("return document.getElementById('secret').textContent").as_str().unwrap().to_owned();

    // The merchant's phone talks to another node.
    let till = Browser::start("en-US");
    till.open(&format!("{}/cashier", network.nodes[1].url()));
    till.act_when("#keyfile", Some(&network.argument("shop.key")));
    till.act("#account", Some(&market.shop));
    // Chromium reads codes by itself on phones only: here the reader is a stand-in, and the camera shows a test picture.
    till.run(&format!(
        "globalThis.BarcodeDetector = class {{ static getSupportedFormats = async () => ['qr_code']; \
         detect = async (video) => video.videoWidth ? [{{ rawValue: 'https://elsewhere' }}, {{ rawValue: '{code}' }}] : [] }}"
    ));
    till.act("#enter", None);
    till.act_when("#code", Some(&code[1..]));
    till.act("#spend", Some("4.50"));
    till.act("#take", None);
    till.wait_text("That is no whole code.");
    till.act("#scan", None);
    let scanned = "return document.getElementById('code').value";
    until(Duration::from_secs(20), || (till.run(scanned) == code.as_str()).then_some(())).expect("nothing is scanned");
    till.act("#sale", Some("18"));
    till.act("#take", None);
    till.wait_text("Together: 4.50 EUR");
    friend.wait_text("Redeemed: 4.50 EUR");
    assert_eq!(market.has(&market.shop, "EUR"), 450);
    // Shown again to another cashier it says what became of it.
    till.act("#code", Some(&code));
    till.act("#spend", Some("4.50"));
    till.act("#take", None);
    till.wait_text("already redeemed the voucher");

    // The other voucher goes on to somebody else; the link is no request of the browser.
    friend.act("[data-asset=TEA]", None);
    friend.act("#amount", Some("1"));
    friend.act("#give", None);
    friend.wait_text("Send the link to whom it is for.");
    let next = friend.run("return document.getElementById('secret').textContent").as_str().unwrap().to_owned();
    network.syndic(&["gift", "claim", &next, "--to", &market.fund]).done();
    assert_eq!(market.has(&market.fund, "TEA"), 1);

    // Returned goods.
    till.act("#sales button", None);
    till.wait_text("returned: 4.50 EUR");
    friend.wait_text("1 TEA");
    assert_eq!(market.has(&market.shop, "EUR"), 0);
    let (_, secret) = next.split_once('#').unwrap();
    for browser in [&friend, &till] {
        // A voucher that is none, and a refusal, are answers with a status that the console notes.
        let errors = browser.log("browser").into_iter().filter(|line| !line.contains("Failed to load resource"));
        assert_eq!(errors.collect::<Vec<_>>(), Vec::<String>::new());
    }
    for event in friend.log("performance") {
        assert!(!(event.contains("\"Network.") && event.contains(secret)), "the secret is sent: {event}");
    }
    assert!(network.nodes.iter().all(|node| !node.log().contains(secret) && !node.log().contains(&code)));
    network.syndic(&["audit"]).done();
}

#[test]
#[ignore = "needs browser"]
fn the_pages_encode_and_draw_what_the_rest_of_the_world_reads() {
    let network = Network::running(&["AB", "CD", "EF", "GH"]);
    let browser = Browser::start("en-US");
    browser.open(&format!("{}/wallet", network.nodes[0].url()));
    let secret = SecretKey::from_seed(&[7; 32]);
    let checked =
        |code: &str, number: u64| AccountId { institution: code.parse().unwrap(), number: AccountNumber::from(number) };
    let (payer, payee, asset) = (checked("AB", 1), checked("CD", 300), "TEA".parse().unwrap());
    let (big, until) = (Amount::new(u64::MAX), Timestamp::new(1_795_564_800_123));
    let gift = Gift {
        from: payer,
        asset,
        amount: big,
        shares: 1,
        division: GiftDivision::Equal,
        key: secret.public(),
        until,
        note: "für 你".parse().unwrap(),
    };
    let transfer = Transfer {
        from: payer,
        to: payee,
        asset,
        amount: TransferAmount::Exact(Amount::new(251)),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    };
    let code = secret.public();
    let id = PaymentId { transaction: TransactionId(hash(Context::Document, b"x")), instruction: 3 };
    let seal = auction::sealed(&id, &payee, Amount::new(700), &[9; 32]);
    let leg = |code: &str, amount: Amount| List::try_from(vec![Leg { asset: code.parse().unwrap(), amount }]).unwrap();
    let offer = Offer {
        from: payer,
        give: leg("TEA", Amount::new(2)),
        want: leg("EUR", big),
        to: None,
        is_divisible: false,
        until,
        note: Text::default(),
    };
    let request = PaymentRequest {
        to: payee,
        asset,
        amount: Some(Amount::new(5)),
        from: None,
        times: Some(1),
        until,
        reference: Text::default(),
        note: Text::default(),
    };
    let created = Instruction::AssetCreate {
        asset,
        issuer: "AB".parse().unwrap(),
        kind: AssetKind::Voucher,
        decimals: 0,
        name: "Tea".parse().unwrap(),
        supply_max: None,
        powers: Powers { freeze: Power::Never },
    };
    let terms = VoucherTerms {
        currency: "EUR".parse().unwrap(),
        worth: Worth::Share { basis_points: 2_500, most: Amount::new(500) },
        spend_min: Amount::ZERO,
        from: Timestamp::new(1),
        until,
        redeemers: List::try_from(vec![payee]).unwrap(),
        fund: payer,
        reversible: 9,
        passes: Some(3),
        per_holder: Some(300),
        group: Text::default(),
        budget: Some(big),
    };
    let cases = [
        (
            "giftCreate({ from, asset: 'TEA', amount: big, key, until, note: 'für 你' })",
            Instruction::GiftCreate(Box::new(gift)),
        ),
        ("transfer({ from, to, asset: 'TEA', amount: 251 })", Instruction::Transfer(transfer)),
        (
            "voucherShow({ from, asset: 'TEA', amount: 2, code: key, until })",
            Instruction::VoucherShow { from: payer, asset, amount: Amount::new(2), code, until },
        ),
        (
            "offerCreate({ from, give: [{ asset: 'TEA', amount: 2 }], want: [{ asset: 'EUR', amount: big }], until })",
            Instruction::OfferCreate(Box::new(offer)),
        ),
        ("offerTake({ offer: made, by: to })", Instruction::OfferTake { offer: id, by: payee, pay: None }),
        (
            "offerTake({ offer: made, by: to, pay: 7 })",
            Instruction::OfferTake { offer: id, by: payee, pay: Some(Amount::new(7)) },
        ),
        (
            "auctionBid({ auction: made, by: to, amount: 7 })",
            Instruction::AuctionBid { auction: id, by: payee, amount: Amount::new(7) },
        ),
        (
            "auctionSeal({ auction: made, by: to, amount: 700, salt })",
            Instruction::AuctionSeal { auction: id, by: payee, seal },
        ),
        (
            "auctionReveal({ auction: made, by: to, amount: 700, salt })",
            Instruction::AuctionReveal { auction: id, by: payee, amount: Amount::new(700), salt: [9; 32] },
        ),
        ("requestCreate({ to, asset: 'TEA', amount: 5, until })", Instruction::RequestCreate(Box::new(request))),
        (
            "requestPay({ request: made, by: from, amount: 5 })",
            Instruction::RequestPay { request: id, by: payer, amount: Amount::new(5) },
        ),
        ("voucherCreate({ asset: 'TEA', issuer: 'AB', name: 'Tea' })", created),
        (
            "voucherTerms({ asset: 'TEA', currency: 'EUR', worth: 500, percent: 25, spendMin: 0, from: 1, until, redeemers: [to], fund: from, reversible: 9, passes: 3, perHolder: 300, budget: big })",
            Instruction::VoucherTerms { asset, terms: Box::new(terms) },
        ),
        (
            "assetMint({ asset: 'TEA', to, amount: 251 })",
            Instruction::AssetMint { asset, to: payee, amount: Amount::new(251) },
        ),
        (
            "voucherAccept({ code: key, by: to, spend: big, sale: '18' })",
            Instruction::VoucherAccept { code, by: payee, spend: big, sale: "18".parse().unwrap() },
        ),
        ("voucherReverse(key)", Instruction::VoucherReverse { code }),
    ];
    for (call, instruction) in cases {
        let script = format!(
            "return import('/pages/syndic.js').then(async (own) => {{
               const key = await own.keyOf(new Uint8Array(32).fill(7));
               const [from, to, big, until] = ['{payer}', '{payee}', {}n, {}];
               const [made, salt] = ['{}:3', new Uint8Array(32).fill(9)];
               return own.{call};
             }})",
            big.get(),
            until.get(),
            id.transaction
        );
        let bytes: Vec<u8> = serde_json::from_value(browser.run(&script)).unwrap();
        assert_eq!(bytes, codec::encode(&instruction), "{call}");
    }

    // One chunk, two, and trees that are not even.
    for length in [0, 1, 64, 1_024, 1_025, 2_048, 2_049, 5_000, 9_300] {
        let script = format!(
            "return import('/pages/syndic.js').then((own) => own.hex(own.hash('{}', new Uint8Array({length}).fill(3))))",
            Context::Document.text()
        );
        let digest = hash(Context::Document, &vec![3; length]).to_string();
        assert_eq!(browser.run(&script).as_str(), Some(digest.as_str()), "{length} bytes");
    }

    // Of an asset with three decimals 1,250 may be one and a quarter or a thousand times as much: it is not guessed.
    for (written, units) in [("1.250", "1250"), ("1,25", "1250"), ("1250", "1250000"), ("1,250", "amount")] {
        let script = format!(
            "return import('/pages/page.js').then((own) => String(own.unitsOf('{written}', 3))).catch((no) => no.message)"
        );
        assert_eq!(browser.run(&script).as_str(), Some(units), "{written}");
    }

    // Texts of every version: the same modules as another encoder draws.
    for (version, length) in [(1, 1), (1, 17), (2, 32), (3, 53), (4, 64), (5, 79), (5, 106)] {
        let text: String = (0..length).map(|place| char::from(b'0' + u8::try_from(place % 43).unwrap())).collect();
        let script = "return import('/pages/qr.js').then((own) => own.modules(TEXT))";
        let drawn = browser.run(&script.replace("TEXT", &serde_json::to_string(&text).unwrap()));
        let drawn: Vec<Vec<bool>> = serde_json::from_value(drawn).unwrap();
        let version = Version::Normal(version);
        let mut bits = Bits::new(version);
        bits.push_byte_data(text.as_bytes()).unwrap();
        bits.push_terminator(EcLevel::L).unwrap();
        let (data, correction) = qrcode::ec::construct_codewords(&bits.into_bytes(), version, EcLevel::L).unwrap();
        let mut canvas = Canvas::new(version, EcLevel::L);
        canvas.draw_all_functional_patterns();
        canvas.draw_data(&data, &correction);
        canvas.apply_mask(MaskPattern::Checkerboard);
        let colors: Vec<bool> = canvas.into_colors().into_iter().map(|color| color == Color::Dark).collect();
        assert_eq!(drawn.concat(), colors, "{length} bytes");
    }
}
