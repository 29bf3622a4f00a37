//! Times a search by name and the work list with 100,000 and with 1,000,000 customers.
//!
//! `cargo run --release --example bank_scale [CONNECTION_STRING]`. Without an argument it measures the embedded store.

use serde_json::json;
use std::error::Error;
use std::sync::Arc;
use std::time::Instant;
use syndic_bank_store::{Postgres, Server, Session, Settings, Store};
use syndic_types::account::AccountId;

const STEP: u64 = 1_000;
const READS: u64 = 200;

type Outcome<T> = Result<T, Box<dyn Error>>;

fn word(number: u64) -> String {
    blake3::hash(&number.to_le_bytes()).as_bytes().iter().take(7).map(|byte| char::from(b'a' + byte % 26)).collect()
}

/// One of 499 first names and one of 2,003 surnames.
fn name(number: u64) -> String {
    format!("{} {}", word(number % 499), word(1_000 + number % 2_003))
}

/// Adds customers. One in fifty has a pay-out, and half of those are open.
fn fill(session: &Session, first: u64) -> Outcome<()> {
    let institution = "AB".parse()?;
    let accounts = Vec::from_iter(
        (first..first + STEP).map(|number| AccountId { institution, number: number.into() }.to_string()),
    );
    session.change_customers(&accounts, &|index, own| own.names = vec![name(first + index as u64)])?;
    for (number, account) in (first..).zip(&accounts).step_by(50) {
        let case = json!({"id": account, "kind": "pay-out", "status": "", "is_open": true, "account": account, "transaction": "t",
            "opened": number.to_string(), "asset": "EUR", "amount": "1", "steps": []});
        let step = json!({"kind": if number % 100 < 50 { "closed" } else { "claimed" }, "time": "1", "by": "key"});
        session.open_case(&serde_json::from_value(case)?, 1, &number.to_string())?;
        session.add_step(account, &serde_json::from_value(step)?, 1, "")?;
    }
    Ok(())
}

fn read(session: &Session, kind: &str, number: u64) -> Outcome<usize> {
    Ok(match kind {
        "full name" => session.search(&name(number), None)?.0.len(),
        "first name" => session.search(&word(number % 499), None)?.0.len(),
        _ => session.cases(None, true, None)?.0.len(),
    })
}

fn main() -> Outcome<()> {
    let mut stores = Vec::new();
    for count in [100_000, 1_000_000] {
        let (data, mut server) = (tempfile::tempdir()?, None);
        if let Some(text) = &std::env::args().nth(1) {
            let settings = Settings {
                key: "url",
                text,
                ca: None,
                password_file: None,
                directory: ".".as_ref(),
                application: "bench",
                needs_tls: false,
            };
            server = Some(Postgres { server: Arc::new(Server::new(&settings)?), schema: format!("bench_{count}") });
        }
        eprintln!("adding {count} customers");
        let store = Store::new(server, data.path(), "AB");
        (0..count / STEP).try_for_each(|step| store.write(|session| fill(session, 1 + step * STEP)))?;
        stores.push((store, count, data));
    }
    for kind in ["full name", "first name", "work list"] {
        let mut times = [Vec::new(), Vec::new()];
        for round in 0..READS {
            for ((store, count, _), times) in stores.iter().zip(&mut times) {
                let started = Instant::now();
                assert!(store.read(|session| read(session, kind, 1 + round * (count / READS)))? > 0);
                times.push(started.elapsed());
            }
        }
        let [small, large] = times.map(|mut times| *times.select_nth_unstable(READS as usize / 2).1);
        println!("{kind}: median {small:.2?} and {large:.2?}, ratio {:.2}", large.div_duration_f64(small));
    }
    Ok(())
}
