//! The duplicate check against a node that lacks its route, as those of release 0.3.0 do.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::office::{EMPLOYER, HEADINGS, Office, STAFF};
use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};

const CHECK: &[u8] = b"POST /v1/payment-checks ";
static HIDDEN: AtomicUsize = AtomicUsize::new(0);

/// Starts a proxy that misspells the route, so that the node itself answers 404. Returns its URL.
fn without_the_route(port: u16) -> String {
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
                    if bytes[..length].starts_with(CHECK) {
                        bytes[CHECK.len() - 2] = b'x';
                        HIDDEN.fetch_add(1, Ordering::Relaxed);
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
    let office = Office::open();
    let earlier = format!("SYNDIC_NODE={}", without_the_route(office.shell.base_port + 100));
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
