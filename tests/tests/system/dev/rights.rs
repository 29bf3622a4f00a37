//! Shops' grants, disputed recoveries and officers' limits through the command line, on `syndic-node dev`.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use super::command_retries::Scene;
use serde_json::json;
use syndic_tests::network::http::CLIENT;
use syndic_tests::network::time::block_on;

const BANK: &str = "--key net/keys/AB.key";

#[test]
fn a_grant_to_a_key_is_found_after_a_key_change_and_ends_with_a_recovery() {
    let scene = Scene::start();
    let new = scene.run("keys new --unprotected --out new.key").done().out.trim().to_owned();
    let old =
        format!("restricted-key grant AB net/keys/alice.key --allow campaign --asset-prefix TEA --label Tea {BANK}");
    scene.done("account label $A Tea $ALICE");
    scene.done("key-recovery consent $A $ALICE");
    scene.done(&old);
    assert!(scene.run(&format!("account set-keys $A --holder {new} $ALICE")).done().err.contains("(TEA*)"));
    assert_eq!(scene.done("shop list AB")["grants"][0]["account"], "AB11-1001");
    scene.done(&format!("shop convert $A {BANK}"));
    let converted = scene.done("shop list AB");
    assert!(converted["grants"][0]["key"].is_null() && converted["grants"][1].is_null(), "{converted}");
    scene.done(&old);
    scene.done(&format!("account freeze $A {BANK}"));
    let phone = scene.run("keys new --unprotected --out phone.key").done().out.trim().to_owned();
    scene.done(&format!("key-recovery start $A --holder {phone} {BANK}"));
    assert_eq!(scene.done("shop list AB"), converted);
    scene.done("key-recovery object $A --key new.key");
    assert_eq!(scene.done("key-recovery status $A --new-key phone.key")["status"], "disputed");
    assert_ne!(scene.run("key-recovery status $A --new-key new.key").status, 0);
    scene.refused("key-recovery object $A --key new.key", "key_recovery_disputed");
    scene.done(&format!("shop revoke $A {BANK}"));
    assert_eq!(scene.done("shop list AB")["grants"], json!([]));
}

#[test]
fn a_recovery_names_a_grant_whose_shop_is_unknown_and_no_prefix_overlaps_another() {
    let scene = Scene::start();
    let lost = scene.run("keys new --unprotected --out lost.key").done().out.trim().to_owned();
    scene.done(&format!("restricted-key grant AB {lost} --allow campaign --asset-prefix BAKE {BANK}"));
    let said = scene.run(&format!("key-recovery start $A --holder {lost} {BANK}")).done();
    assert!(said.err.contains(&format!("restricted-key revoke AB {lost}")), "{said:?}");
    scene.done(&format!("shop grant AB83-3003 --asset-prefix CAFE2 {BANK}"));
    assert_eq!(
        scene.run(&format!("shop grant $A --asset-prefix CAFE {BANK} --json")).json()["code"],
        "asset_prefix_taken"
    );
}

#[test]
fn a_renewed_officer_keeps_the_limit_and_a_blocked_request_says_so() {
    let scene = Scene::start();
    let add = |name: &str| format!("staff add AB net/keys/{name}.key --role officer {BANK}");
    assert!(scene.run(&add("carol")).done().err.contains("any amount"));
    scene.done(&format!("{} --daily-limit '10 DEM'", add("bob")));
    scene.done(&add("bob"));
    assert!(scene.run("staff list AB").done().out.contains("of 10.00 DEM"));
    scene.run("asset mint DEM 11 --to $A --for-approval big $BOB");
    scene.run("approval approve AB big --yes $BOB --key net/keys/carol.key");
    assert_eq!(scene.done("approval show AB big")["blocked"]["code"], "key_daily_limit");
    scene.run("account freeze AB98-9999999999999999903 --for-approval cash $BOB");
    assert_eq!(scene.done("approval show AB cash")["status"], "pending");
}

#[test]
fn a_return_of_its_debit_ends_a_pay_out_and_a_change_of_keys_disputes_a_recovery() {
    let (scene, parties) = (Scene::start(), "--from $A --to AB98-9999999999999999903");
    let newest = || {
        let url = format!("{}/v1/bank/cases", scene.network.client().node());
        block_on(async { CLIENT.get(url).send().await?.json::<serde_json::Value>().await }).unwrap()["cases"][0].clone()
    };
    scene.done(&format!("staff add AB net/keys/carol.key {BANK}"));
    scene.done(&format!("hold reserve cash 5 DEM {parties} --key net/keys/alice.key"));
    scene.done(&format!("hold capture cash {parties} {BANK}"));
    scene.done(&format!("return {} {BANK}", newest()["transaction"]));
    assert_eq!(newest()["status"], "returned");
    scene.done(&format!("hold reserve claimed 6 DEM {parties} --key net/keys/alice.key"));
    scene.done(&format!("hold capture claimed {parties} {BANK}"));
    scene.done(&format!("asset mint DEM 1 --to AB83-3003 --idempotency-key AB/{} {BANK}", newest()["id"]));
    let refused = scene.run(&format!("return {} {BANK}", newest()["transaction"]));
    assert!(refused.status == 2 && refused.err.contains("which is claimed"), "{refused:?}");
    let key = scene.run("keys new --unprotected --out new.key").done().out.trim().to_owned();
    scene.done(&format!("key-recovery start $A --holder {key} {BANK}"));
    scene.done(&format!("account set-keys $A --holder {key} --key net/keys/alice.key"));
    assert_eq!(newest()["kind"], "disputed-recovery");
}
