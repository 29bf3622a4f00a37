//! Notes between peers, and dialling published addresses.
#![allow(clippy::unwrap_used, reason = "a test fails by panicking")]

use crate::support::{Node, SOON, chain, loopback, secret, until};
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_network::{DialPolicy, NOTE_BYTES_MAX, Peer, Topic};

fn without_address(mark: u8) -> Vec<Peer> {
    vec![Peer { key: secret(mark).public(), name: mark.to_string(), addresses: Vec::new() }]
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_peer_is_found_at_its_published_address_and_gets_the_newest_note_again_after_it_moves() {
    let first = Node::start(1, chain(1), 0, without_address(2)).await;
    let (largest, last): (Arc<[u8]>, Arc<[u8]>) = (vec![7; NOTE_BYTES_MAX].into(), vec![8].into());
    for _ in 0..2 {
        let second = Node::start(2, chain(1), 0, without_address(1)).await;
        let published = BTreeMap::from([(second.key(), vec![second.address().to_string()])]);
        first.handle.set_published(published, DialPolicy::parse("any", loopback(0).ip()).unwrap());
        until("they connect", SOON, || first.is_connected_to(second.key())).await;
        let has = |topic, note: &Arc<[u8]>| second.handle.note_from(&first.key(), topic).as_ref() == Some(note);
        first.handle.set_note(&second.key(), Topic::Addresses, &largest);
        for note in [vec![1].into(), last.clone()] {
            first.handle.set_note(&second.key(), Topic::BankStore, &note);
        }
        until("both notes arrive", SOON, || has(Topic::Addresses, &largest) && has(Topic::BankStore, &last)).await;
        second.handle.set_note(&first.key(), Topic::BankStore, &last);
        let answer = || first.handle.note_from(&second.key(), Topic::BankStore);
        until("the answer arrives", SOON, || answer().is_some()).await;
        second.handle.shutdown().await;
        until("the answer is forgotten", SOON, || answer().is_none()).await;
    }
}
