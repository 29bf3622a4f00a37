//! The command line against a node that lacks the routes of duplicate checks, reviews and work lists, as older ones do.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};
use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};

/// Starts a proxy that misspells the route, so that the node itself answers 404. It counts those requests. Returns its URL.
fn without_the_route(port: u16, route: &'static str, hidden: &'static AtomicUsize) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut client in listener.incoming().flatten() {
            let mut node = TcpStream::connect(("127.0.0.1", port)).unwrap();
            let (mut answers, mut back) = (node.try_clone().unwrap(), client.try_clone().unwrap());
            std::thread::spawn(move || (std::io::copy(&mut answers, &mut back), back.shutdown(Shutdown::Both)));
            std::thread::spawn(move || {
                let mut bytes = [0; 16_384];
                while let Ok(length @ 1..) = client.read(&mut bytes) {
                    if bytes[..length].starts_with(route.as_bytes()) {
                        bytes[route.len() - 2] = b'x';
                        hidden.fetch_add(1, Ordering::Relaxed);
                    }
                    node.write_all(&bytes[..length])?;
                }
                node.shutdown(Shutdown::Both)
            });
        }
    });
    url
}

#[test]
fn the_client_finds_duplicates_and_decisions_in_downloaded_payments() {
    static HIDDEN: AtomicUsize = AtomicUsize::new(0);
    let office = Office::open();
    let proxy = without_the_route(office.shell.base_port + 100, "POST /v1/payment-checks ", &HIDDEN);
    let earlier = format!("SYNDIC_NODE={proxy}");
    let row = |id: &str, invoice: &str| format!("{id},{EMPLOYER},{},7.00,EUR,Goods,{invoice}\n", STAFF[0]);
    office.write("first.csv", &format!("{HEADINGS}{}", row("a", "INV-701")));
    office.write("second.csv", &format!("{HEADINGS}{}{}", row("b", "INV-701"), row("c", "INV-702")));
    office.run(&format!("{earlier} $PAY first.csv --run Monday")).done();
    office.stopped_as_similar(&format!("{earlier} $PAY second.csv --run Tuesday"));
    let by_hand = format!("syndic transfer 7 EUR --from $EMPLOYER --to {} $ALICE --json", STAFF[0]);
    office.stopped_as_similar(&format!("{earlier} {by_hand} --end-to-end-id INV-701"));
    assert_eq!(office.json(&format!("{earlier} $PAY second.csv --run Tuesday --only-new"))["paid"], 1);

    office.advance_days(6);
    for (node, result) in [(earlier.as_str(), "one.csv"), ("", "two.csv")] {
        assert_eq!(office.json(&format!("{node} $PAY second.csv --run Tuesday --result {result}"))["paid"], 0);
    }
    assert_eq!(office.received(), [1400, 0]);
    assert!(HIDDEN.load(Ordering::Relaxed) >= 5);
}

#[test]
fn the_client_reviews_a_closure_as_the_node_does() {
    static HIDDEN: AtomicUsize = AtomicUsize::new(0);
    let office = Office::open();
    let proxy = without_the_route(office.shell.base_port + 100, "POST /v1/reviews ", &HIDDEN);
    let payee = STAFF[0];
    let setup = format!(
        "syndic mandate grant gym --payer $EMPLOYER --creditor {payee} --asset EUR --max-each 30 $ALICE
         syndic mandate collect gym 5 --payer $EMPLOYER --creditor {payee} --run April --end-to-end-id FEE $BOB
         syndic transfer 5 EUR --from {payee} --to $EMPLOYER $BOB
         syndic escrow GOODS 7 EUR --from $EMPLOYER --to {payee} --refund-at 9d --approver $EMPLOYER $ALICE"
    );
    office.run(&setup).done();

    office.run(&format!("syndic recall {} $ALICE", office.payment("FEE"))).done();

    let close = |node: &str| office.run(&format!("{node} syndic account close {payee} $CD --json")).json();
    let served = close("");
    let codes: Vec<_> = served["findings"].as_array().unwrap().iter().map(|finding| &finding["code"]).collect();
    let expected = [
        "closure_strands_payment",
        "closure_has_refundable_debits",
        "closure_has_open_recalls",
        "closure_ends_mandate",
    ];
    assert_eq!(codes.len(), expected.len(), "{served}");
    assert!(expected.iter().all(|code| codes.iter().any(|found| found == code)), "{served}");
    assert_eq!(close(&format!("SYNDIC_NODE={proxy}")), served);
    assert_eq!(HIDDEN.load(Ordering::Relaxed), 1);
}

#[test]
fn the_client_lists_the_exceptions_that_the_node_lists() {
    static HIDDEN: AtomicUsize = AtomicUsize::new(0);
    let office = Office::open();
    let proxy = without_the_route(office.shell.base_port + 100, "GET /v1/exceptions?", &HIDDEN);
    office
        .run(&format!("syndic transfer 7 EUR --from $EMPLOYER --to {} --end-to-end-id INV-1 $ALICE", STAFF[0]))
        .done();
    office.run(&format!("syndic return {} $BOB", office.payment("INV-1"))).done();

    let list = |node: &str| office.run(&format!("{node} syndic exceptions $EMPLOYER --json")).json();
    let served = list("");
    assert_eq!(served["exceptions"][0]["end_to_end_id"], "INV-1", "{served}");
    assert_eq!(list(&format!("SYNDIC_NODE={proxy}")), served);
    // It asks for the whole list, and then for the customer checks alone.
    assert_eq!(HIDDEN.load(Ordering::Relaxed), 2);
}
