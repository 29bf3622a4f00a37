//! Keys and checks at a replica that is behind.

use super::*;
use syndic_api_schema::access::{FullSignedRead, ReadClaim, SIGNED_READ_SCHEME};
use syndic_node_core::process::machines::MachineLink;
use syndic_types::numbers::Height;
use syndic_types::scheme::{AnySecretKey, Scheme};

/// A replica whose state is so many milliseconds old. Returns it with the key of account 1.
async fn replica(age: u64) -> (Doors, AnySecretKey) {
    let (mut genesis, holder) = (genesis(), AnySecretKey::from_bytes(Scheme::Ed25519, &[7; 32]).unwrap());
    let mut accounts = genesis.accounts.into_vec();
    accounts[0].keys = KeySet::single(holder.public());
    genesis.accounts = List::try_from(accounts).unwrap();
    genesis.created = real_time().saturating_sub(age);
    let doors = Doors::of(genesis, "").await;
    hear_height(&doors, 30);
    (doors, holder)
}

fn hear_height(doors: &Doors, height: u64) {
    let link =
        MachineLink { key: key(9).public(), is_connected: true, address: None, height: Some(Height::new(height)) };
    doors.world.shared.board.post_machines(|machines| machines.upstreams = vec![link]);
}

fn signed_by(holder: &AnySecretKey, path: &str) -> String {
    // A node that has just started accepts only reads that are dated ahead.
    let claim = ReadClaim { account: account(1), time: real_time().saturating_add(5_000), nonce: [0; 16] };
    let signature = holder.sign(claim.message(Scheme::Ed25519, &format!("{PUBLIC_URL}{path}")).as_bytes());
    format!("{SIGNED_READ_SCHEME} {}", FullSignedRead { claim, signature })
}

#[tokio::test]
async fn recent_state_admits_its_keys_and_calls_no_other_unknown() {
    let ((doors, holder), path) = (replica(1_000).await, format!("/v1/accounts/{}", account(1)));
    let read = signed_by(&holder, &path);
    let strict = [("authorization", read.as_str()), ("syndic-require-current", "true")];
    assert_eq!(open(&doors.public, &path, &strict, None).await.status().as_u16(), 503);
    assert_eq!(ask(&doors.public, &read, &path, None).await.0, 200, "the refusal used no nonce");
    let newcomer = AnySecretKey::from_bytes(Scheme::Ed25519, &[6; 32]).unwrap();
    assert_eq!(ask(&doors.public, &signed_by(&newcomer, &path), &path, None).await.0, 503);
}

#[tokio::test]
async fn old_state_admits_no_key_and_answers_no_check_until_the_node_is_current() {
    let ((doors, holder), path) = (replica(61_000).await, format!("/v1/accounts/{}", account(1)));
    let (token, check) =
        (doors.token(Role::Reader, "all", |_| {}), format!("/v1/payment-checks/recent?account={}", account(1)));
    let (status, body) = ask(&doors.public, &signed_by(&holder, routes::STATUS), routes::STATUS, None).await;
    assert_eq!(status, 200, "{body}");
    assert!(ask(&doors.api, &token, &check, None).await.1.contains("30 blocks behind"));
    for (height, expected) in [(30, 503), (0, 200)] {
        hear_height(&doors, height);
        assert_eq!(ask(&doors.public, &signed_by(&holder, &path), &path, None).await.0, expected);
        assert_eq!(ask(&doors.api, &token, &check, None).await.0, expected);
        assert_eq!(ask(&doors.api, &token, routes::EVENTS, None).await.0, expected);
    }
}
