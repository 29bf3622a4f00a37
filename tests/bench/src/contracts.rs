//! Calls of the stamp card a second, beside transfers in the same run.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::ASSET;
use super::cases::{ACCOUNTS, Extent, FULL, Running};
use super::load::{Payees, Prepared, prepared};
use super::members::act;
use super::report::{Report, rounded};
use rayon::prelude::*;
use serde_json::json;
use syndic_client::submission::now;
use syndic_types::codec::{List, Text};
use syndic_types::families::contract::{self, Call, Cap, Code, Parameter, Terms, code_hash};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;

const MODULE: &[u8] = include_bytes!("../../../sdk/contracts/compiled/stamp-card.wasm");
/// The first accounts are the merchants, and the others their customers.
const MERCHANTS: u32 = 4;
const HOUR: u64 = 60 * 60 * 1000;

/// Each call is a transaction of its own. It stamps a card, and every tenth stamp of a card pays a reward.
pub fn contracts(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let contract = deploy(&mut running);
    let transfers = running.rate(extent.transfers, Payees::Everybody);
    let accounts = &running.founded.accounts;
    let stamp = |number: u32| {
        let (merchant, customer) = (number % MERCHANTS, MERCHANTS + number % (ACCOUNTS - MERCHANTS));
        let call = Call {
            by: accounts.id(merchant),
            method: "stamp".parse().unwrap(),
            arguments: List::new(),
            subject: Some(accounts.id(customer)),
            deposit: None,
        };
        let call = Instruction::from(contract::Instruction::Call { contract, call });
        prepared(&running.founded, vec![call], &[accounts.key(merchant)])
    };
    let stamps: Vec<Prepared> = (0..extent.transfers).into_par_iter().map(stamp).collect();
    let calls = running.rate_of(&stamps, FULL);
    let ratio = rounded(calls.per_second / transfers.per_second, 2);
    eprintln!("  calls: {ratio} of the rate of transfers");
    report.set("contracts", json!({ "transfers": transfers.json(), "calls": calls.json(), "ratio": ratio }));
}

fn deploy(running: &mut Running) -> Digest {
    let accounts = running.founded.accounts.clone();
    let (by, asset, code) =
        (accounts.id(0).institution, ASSET.parse().unwrap(), Code::try_from(MODULE.to_vec()).unwrap());
    let parties: Vec<_> = (0..MERCHANTS).map(|place| accounts.id(place)).collect();
    let (total, payees) = (Amount::new(100_000_000), List::new());
    let cap = |party| Cap { party, asset, total, per_day: total, payees: payees.clone(), is_reserved: false };
    let parameters = vec![
        Parameter::Number { name: "stamps".parse().unwrap(), value: 10 },
        Parameter::Money { name: "reward".parse().unwrap(), asset, amount: Amount::new(100) },
    ];
    let terms = Terms {
        title: "Stamp card".parse().unwrap(),
        reference: Text::default(),
        code: code_hash(&code),
        caps: List::try_from(parties.iter().copied().map(cap).collect::<Vec<_>>()).unwrap(),
        parties: List::try_from(parties).unwrap(),
        sign_by: now().saturating_add(HOUR),
        until: now().saturating_add(2 * HOUR),
        parameters: List::try_from(parameters).unwrap(),
        inputs: List::new(),
        is_public: false,
        fuel: 100_000,
        records_max: ACCOUNTS,
    };
    let operator = running.founded.network.operator_key(&by.to_string());
    act(running, &[operator], vec![Instruction::from(contract::Instruction::Upload { by, code })]);
    for place in 0..MERCHANTS {
        let (party, key) = (accounts.id(place), accounts.key(place));
        let keys = List::try_from(vec![key.public()]).unwrap();
        act(
            running,
            &[key],
            vec![Instruction::from(contract::Instruction::Sign { terms: terms.clone(), party, keys })],
        );
    }
    terms.id()
}
