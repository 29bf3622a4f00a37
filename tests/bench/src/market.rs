//! The catalogue of a large market, beside that of a market with a tenth of its campaigns and offers.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::{ASSET, found_with};
use super::cases::{ACCOUNTS, Extent, Running};
use super::load::Payees;
use super::members::act;
use super::report::{Report, rounded};
use serde_json::{Value, json};
use std::ops::Range;
use std::time::{Duration, Instant};
use syndic_client::submission::now;
use syndic_tests::network::http::CLIENT;
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::calendar::DAY;
use syndic_types::codec::{List, Text};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::offer::{Leg, Offer};
use syndic_types::voucher::{VoucherTerms, Worth};

const OFFERS_PER_CAMPAIGN: u32 = 10;
/// The campaigns of the shop whose desk is measured. Another shop has all the others.
const OWN_CAMPAIGNS: u32 = 4;
const REPEATS: usize = 200;

fn code(number: u32) -> AssetCode {
    format!("V{number}").parse().unwrap()
}

/// Creates campaigns with their offers, for the shop at a place.
fn add(running: &mut Running, place: u32, numbers: Range<u32>) {
    let accounts = running.founded.accounts.clone();
    let shop = accounts.id(place);
    let keys = [running.founded.network.operator_key(&shop.institution.to_string()), accounts.key(place)];
    let currency = ASSET.parse().unwrap();
    let until = now().saturating_add(DAY);
    let create = |number: u32| Instruction::AssetCreate {
        asset: code(number),
        issuer: shop.institution,
        kind: AssetKind::Voucher,
        decimals: 0,
        name: format!("{} number {number}", if number % 10 == 1 { "Tea" } else { "Cake" }).parse().unwrap(),
        supply_max: None,
        powers: Powers { freeze: Power::Never },
    };
    let terms = VoucherTerms {
        currency,
        worth: Worth::Face(Amount::new(500)),
        spend_min: Amount::ZERO,
        from: Timestamp::ZERO,
        until,
        redeemers: List::try_from(vec![shop]).unwrap(),
        fund: shop,
        reversible: 0,
        passes: None,
        per_holder: None,
        group: Text::default(),
        budget: None,
    };
    let fix = |number| Instruction::VoucherTerms { asset: code(number), terms: Box::new(terms.clone()) };
    let mint = |number| Instruction::AssetMint { asset: code(number), to: shop, amount: Amount::new(100) };
    let offer = |number: u32| {
        let leg = |asset, units: u32| List::try_from(vec![Leg { asset, amount: Amount::new(units.into()) }]).unwrap();
        let (give, want) = (leg(code(number / OFFERS_PER_CAMPAIGN), 1), leg(currency, 100 + number % 397));
        let offer = Offer { from: shop, give, want, to: None, is_divisible: false, until, note: Text::default() };
        Instruction::OfferCreate(Box::new(offer))
    };
    act(running, &keys, numbers.clone().map(create).collect());
    act(running, &keys, numbers.clone().map(fix).collect());
    act(running, &keys, numbers.clone().map(mint).collect());
    act(running, &keys, (numbers.start * OFFERS_PER_CAMPAIGN..numbers.end * OFFERS_PER_CAMPAIGN).map(offer).collect());
}

/// The bytes of some requests to the catalogue, and their median time in milliseconds.
fn measure(running: &Running, queries: &[String]) -> (usize, f64) {
    let url = format!("{}/v1/catalogue", running.client().node().to_string().trim_end_matches('/'));
    let mut bytes = 0;
    let mut times = Vec::new();
    for _ in 0..REPEATS {
        let begun = Instant::now();
        bytes = 0;
        for query in queries {
            let read = async { CLIENT.get(format!("{url}?{query}")).send().await?.error_for_status()?.bytes().await };
            bytes += running.runtime.block_on(read).unwrap().len();
        }
        times.push(begun.elapsed());
    }
    times.sort_unstable();
    (bytes, times.get(REPEATS / 2).map_or(0.0, Duration::as_secs_f64) * 1000.0)
}

/// Measures a page of the market, a search and a desk's refresh at both sizes.
pub fn market(extent: &Extent, report: &mut Report) {
    let campaigns = extent.orders / OFFERS_PER_CAMPAIGN;
    let [small, large] = [campaigns / 10, campaigns].map(|count| {
        let founded = found_with(4, ACCOUNTS, |genesis| genesis.parameters.state_entries_max = 1 << 32);
        let mut running = Running::start_founded(founded, Payees::Everybody, None);
        add(&mut running, 1, 0..OWN_CAMPAIGNS);
        add(&mut running, 0, OWN_CAMPAIGNS..count);
        let shop = running.founded.accounts.id(1);
        let own = |section| format!("section={section}&seller={shop}&ended=true&limit=100");
        [
            ("page", vec!["section=offers&sort=price".to_owned()]),
            ("search", vec!["section=offers&search=tea".to_owned()]),
            ("rare_search", vec!["section=offers&search=tea+number+291".to_owned()]),
            ("desk", ["vouchers", "offers", "auctions"].map(own).to_vec()),
        ]
        .map(|(name, queries)| (name, measure(&running, &queries)))
    });
    let mut figures = json!({ "campaigns": campaigns, "offers": campaigns * OFFERS_PER_CAMPAIGN });
    for ((name, (few_bytes, few_time)), (_, (bytes, time))) in small.into_iter().zip(large) {
        let own = json!({
            "bytes": bytes, "bytes_ratio": rounded(bytes as f64 / few_bytes as f64, 2),
            "milliseconds": rounded(time, 2), "time_ratio": rounded(time / few_time, 2),
        });
        if let Value::Object(all) = &mut figures {
            all.insert(name.to_owned(), own);
        }
    }
    report.set("market", figures);
}
