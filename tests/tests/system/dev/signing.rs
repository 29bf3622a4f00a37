//! Ways to sign: transaction files, P-256 and SM2 keys, a signing command, a PKCS#11 token, and restricted keys.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_client::test_network::TestNetwork;
use syndic_tests::network::dev::DevNode;
use syndic_tests::network::processes::{Said, programs, text};
use syndic_tests::network::shell::Shell;

/// A network with the asset EUR, and 100.00 of it in AB83-3003, whose keys the script chooses in `$holders`.
fn bank(before: &str) -> (Shell, DevNode) {
    let shell = Shell::installed();
    let node = DevNode::start(&shell, "net");
    let script = format!(
        "set -eu
         operator=net/keys/AB.key
         {before}
         syndic asset create EUR --issuer AB --name Euro --key $operator
         syndic account open AB-3003 $holders --key $operator
         cp net/keys/bob.key payee.key
         syndic asset mint EUR 100 --to AB83-3003 --key $operator"
    );
    shell.run(&script).done();
    (shell, node)
}

#[track_caller]
fn refused(said: &Said, expected: &str) {
    assert!(said.status != 0 && said.err.contains(expected), "{said:?}");
}

const PAY: &str = "syndic transfer 12.50 EUR --from AB83-3003 --to CD23-2002";

#[test]
fn a_new_sealing_key_keeps_the_auditor_unless_it_is_replaced_or_removed() {
    let shell = Shell::installed();
    let _node = DevNode::start(&shell, "net");
    let [old, new, first, second] = ["old", "new", "first", "second"].map(|name| {
        shell.run(&format!("syndic keys new --unprotected --out {name}.key")).done();
        text(&shell.run(&format!("syndic --json sealing-key show {name}.key")).done().json(), "public")
    });
    for (key, options, auditor) in [
        (&old, format!("--auditor {first}"), Some(first.as_str())),
        (&new, String::new(), Some(first.as_str())),
        (&new, format!("--auditor {second}"), Some(second.as_str())),
        (&new, "--no-auditor".to_owned(), None),
        (&old, String::new(), None),
    ] {
        shell.run(&format!("syndic sealing-key publish {key} --institution AB {options} --key net/keys/AB.key")).done();
        let list = shell.run("syndic --json sealing-key list").done().json();
        let own = &list["institutions"][0];
        assert_eq!((own["key"].as_str(), own["auditor"].as_str()), (Some(key.as_str()), auditor), "{options}");
    }
}

#[test]
fn two_officers_sign_copies_without_a_network_and_the_payment_is_made_once() {
    let (shell, _node) = bank(
        "holders=\"--threshold 2 $(for name in a b; do echo --holder $(syndic keys new --unprotected --out $name.key); done)\"",
    );
    shell
        .run(&format!("{PAY} --remittance 'invoice 7' --unsigned pay.json --key a.key --key $(syndic keys show b.key)"))
        .done();
    refused(&shell.run(&format!("{PAY} --unsigned pay.json --key a.key")), "never overwritten");
    let sign = |options: &str| shell.run(&format!("SYNDIC_NODE=http://127.0.0.1:1 syndic sign {options}"));
    let shown = sign("pay.json --genesis net/genesis.json --decimals EUR=2").done().out;
    assert!(shown.contains("AB83-3003 pays 12.50 EUR to CD23-2002") && shown.contains("invoice 7"), "{shown}");
    refused(&sign("pay.json --key a.key"), "add --yes");
    refused(&sign("pay.json --key payee.key --yes"), "does not list the key");
    sign("pay.json --key a.key --yes --out a.json").done();
    refused(&shell.run("syndic submit a.json"), "not signed by");
    sign("pay.json --key b.key --yes").done();
    refused(
        &shell.run("sed 's/\"EUR\": 2/\"EUR\": 4/' a.json > lie.json; syndic submit lie.json pay.json"),
        "different decimals",
    );
    refused(&sign("lie.json --decimals EUR=2"), "has 4 decimals");
    assert!(sign("lie.json").done().out.contains("1. AB83-3003 pays 1250 minor units of EUR"));
    shell.run("syndic submit pay.json a.json && syndic submit a.json pay.json").done();
    assert!(shell.run("syndic balance CD23-2002").done().out.contains("12.50"));

    // The link of a gift is known when its file is written.
    let gift = shell
        .run("syndic --json gift create 1 EUR --from AB83-3003 --key a.key,b.key --unsigned gift.json")
        .done()
        .json();
    shell.run(&format!("set -e; syndic sign gift.json --key a.key,b.key --yes; syndic submit gift.json; syndic gift claim {} --to CD23-2002", gift["link"])).done();
}

#[test]
#[ignore = "needs softhsm"]
fn account_and_operator_keys_sign_in_a_pkcs11_token() {
    const TOKEN: &str = "export SOFTHSM2_CONF=$PWD/softhsm.conf SYNDIC_PIN_FILE=pin
        uri() { echo \"pkcs11:token=Bank%20AB;object=$1?module-path=/usr/lib/softhsm/libsofthsm2.so\"; }\n";
    let (shell, _node) = bank(&format!(
        "{TOKEN} mkdir tokens; echo \"directories.tokendir = $PWD/tokens\" > softhsm.conf; echo 123456 > pin
         softhsm2-util --init-token --free --label 'Bank AB' --pin 123456 --so-pin 654321
         holders=\"--threshold 2 --holder $(syndic keys new --pkcs11 $(uri a) --out a.key) --holder $(syndic keys new --scheme p256 --pkcs11 $(uri b) --out b.key)\""
    ));
    let run = |script: &str| shell.run(&format!("set -e; {TOKEN}{script}"));
    run(&format!("{PAY} --key a.key --key b.key; syndic gift create 1 EUR --from AB83-3003 --key a.key,b.key")).done();
    assert!(run("syndic balance CD23-2002").done().out.contains("12.50"));
    refused(&run(&format!("echo 000000 > wrong; SYNDIC_PIN_FILE=wrong {PAY} --key a.key")), "wrong PIN");
    refused(
        &run(&format!("sed 's/Bank%20AB/Other/' a.key > other.key; {PAY} --key other.key")),
        "no token is labelled \"Other\"",
    );
    refused(
        &run(&format!("sed 's/object=a/object=b/' a.key > swapped.key; {PAY} --key swapped.key")),
        "holds another key",
    );
    refused(&run("syndic keys new --pkcs11 $(uri a) --out again.key"), "already has a key");

    // The token signs differently each time, but derived secrets stay the same.
    let sealing_key = || run("syndic sealing-key show b.key").done().out;
    assert_eq!(sealing_key(), sealing_key());

    // An operator key that somebody else's tool put into the token.
    run("seed=$(sed -n 's/^secret: //p' net/keys/AB.key)
         printf 302E020100300506032B657004220420%s ${seed^^} | basenc -d --base16 | openssl pkey -inform DER -out operator.pem
         softhsm2-util --import operator.pem --token 'Bank AB' --label operator --id 01 --pin 123456
         test $(syndic keys import --pkcs11 $(uri operator) --out operator.key) = $(syndic keys show net/keys/AB.key)
         syndic asset mint EUR 1 --to AB83-3003 --key operator.key")
    .done();
}

#[test]
#[ignore = "needs softhsm"]
fn a_uri_selects_one_of_two_tokens_with_one_label_and_a_failure_leaves_no_key() {
    let shell = Shell::installed();
    let run = |script: &str| {
        shell.run(&format!(
            "set -e; export SOFTHSM2_CONF=$PWD/softhsm.conf SYNDIC_PIN_FILE=pin
             uri() {{ echo \"pkcs11:token=bank;$1?module-path=/usr/lib/softhsm/libsofthsm2.so$2\"; }}
             {script}"
        ))
    };
    let serials = run("mkdir tokens; echo \"directories.tokendir = $PWD/tokens\" > softhsm.conf; echo 123456 > pin
         for _ in 1 2; do softhsm2-util --init-token --free --label bank --pin 123456 --so-pin 654321 > /dev/null; done
         softhsm2-util --show-slots | awk '/Serial number/ && $3 { print $3 }'")
    .done()
    .out;
    let [first, second] = serials.split_whitespace().collect::<Vec<_>>()[..] else { panic!("{serials}") };
    let keys = |command: &str, selectors: &str, name: &str| {
        run(&format!("syndic keys {command} --pkcs11 $(uri {selectors}) --out {name}.key"))
    };
    refused(&keys("new", "object=k", "none"), "several tokens match");
    refused(&keys("new", "'serial=0;object=k'", "none"), "no token matches");

    let selectors = format!("'serial={second};object=k;id=%01'");
    refused(&keys("new --scheme sm2", &selectors, "none"), "no standard mechanism");
    refused(&keys("new --scheme p256", &format!("{selectors} '&x-mechanism=0x80000001'"), "none"), "was deleted");
    let public = keys("new --scheme p256", &selectors, "new").done().out;
    assert!(public.starts_with("p256:"), "{public}");
    assert_eq!(keys("import", &format!("'serial={second};id=%01'"), "copy").done().out, public);
    refused(&keys("import", &format!("'serial={second};object=k;id=%02'"), "none"), "has no private key");
    refused(&keys("import", &format!("'serial={first};object=k'"), "none"), "has no private key");
}

#[test]
fn p256_and_sm2_keys_sign_online_and_offline_from_protocol_4() {
    let shell = Shell::installed();
    let start = |protocol: &str| {
        let directory = shell.path(&format!("net{protocol}"));
        let arguments = ["--dir", directory.to_str().unwrap(), "--protocol", protocol];
        TestNetwork::start_with(programs().join("syndic-node"), &arguments).unwrap()
    };
    let on = |network: &TestNetwork, script: &str| {
        shell.run(&format!("set -e; export SYNDIC_NODE={} no_proxy='*'; {script}", network.client().node()))
    };
    shell
        .run(
            "set -e; syndic keys new --scheme p256 --unprotected --out p256.key > p256.public
             openssl genpkey -algorithm SM2 -out sm2.pem; openssl pkey -in sm2.pem -pubout -out public.pem
             sign='openssl pkeyutl -sign -rawin -inkey sm2.pem -digest sm3 -pkeyopt'
             if syndic keys import --public public.pem --out sm2.key -- $sign distid:another; then exit 1; fi
             syndic keys import --public public.pem --out sm2.key -- $sign distid:1234567812345678 > sm2.public",
        )
        .done();
    let holders = "--holder $(< p256.public) --holder $(< sm2.public) --threshold 2";
    let pay = "syndic transfer 1 DEM --from AB11-1001 --to CD23-2002";

    let old = start("3");
    refused(&on(&old, &format!("syndic account set-keys AB11-1001 {holders} --key net3/keys/alice.key")), "protocol 4");
    refused(&on(&old, &format!("{pay} --key sm2.key")), "SM2 signatures need protocol 4");
    refused(&on(&old, &format!("{pay} --key $(< p256.public) --unsigned early.json")), "P-256 signatures need");
    drop(old);

    let network = start("4");
    let run = |script: &str| on(&network, script);
    run(&format!(
        "syndic account set-keys AB11-1001 {holders} --key net4/keys/alice.key < /dev/null
         {pay} --key p256.key,sm2.key
         {pay} --key $(< p256.public) --key sm2.key --unsigned pay.json
         for name in p256 sm2; do syndic sign pay.json --key $name.key --out $name.json --yes; done
         syndic submit p256.json sm2.json"
    ))
    .done();
    refused(&run(&format!("{pay} --key sm2.key")), "not authorised");

    // OpenSSL signs differently each time, but a repeated command must derive the same link.
    let gift = "syndic --json gift create 1 DEM --from AB11-1001 --key sm2.key,p256.key";
    let first = run(gift).done().json();
    let again = run(&format!("{gift} --reference {}", text(&first, "reference"))).done().json();
    assert_eq!(text(&again, "link"), text(&first, "link"));
    run(&format!("syndic gift claim {} --to CD23-2002", first["link"])).done();
}

#[test]
fn a_merchant_runs_a_campaign_and_its_till_redeems_but_does_not_spend() {
    let (shell, _node) = bank("holders=\"--holder $(syndic keys new --unprotected --out shop.key)\"");
    let run = |script: &str| shell.run(&format!("set -e; {script}"));
    run("syndic restricted-key grant AB shop.key --allow campaign --asset-prefix CAFE --key net/keys/AB.key
         syndic account open AB-7 --holder $(syndic keys show shop.key) --key net/keys/AB.key
         syndic --json account list --institution AB | grep -o 'AB[0-9]*-7\\b' | head -n 1 > branch
         syndic voucher create CAFE1 --issuer AB --name Coffee --for 7d --worth '3 EUR' --fund AB83-3003 --redeemers $(< branch) --key shop.key
         syndic asset mint CAFE1 1 --to CD23-2002 --key shop.key
         syndic keys new --unprotected --out till.key
         syndic restricted-key grant $(< branch) till.key --allow redeem,reverse --label 'till 1' --key shop.key
         syndic --json voucher show CAFE1 --from CD23-2002 --key payee.key | sed 's/.*\"voucher_code\":\"\\([0-9a-f]*\\).*/\\1/' > code
         syndic voucher accept $(< code) --by $(< branch) --spend 4 --key till.key")
    .done();
    refused(&run("syndic asset mint EUR 1 --to AB83-3003 --key shop.key"), "not permitted");
    refused(&run("syndic transfer 1 EUR --from $(< branch) --to CD23-2002 --key till.key"), "not permitted");
    assert!(
        run("syndic voucher reverse $(< code) --key till.key; syndic restricted-key list $(< branch)")
            .done()
            .out
            .contains("till 1")
    );

    run(&format!("syndic restricted-key grant AB83-3003 till.key --allow transfer --daily-limit '12.50 EUR' --key shop.key; {PAY} --key till.key")).done();
    refused(&run("syndic transfer 12.51 EUR --from AB83-3003 --to CD23-2002 --key till.key"), "daily limit exceeded");
    run("syndic restricted-key revoke AB83-3003 till.key --key shop.key").done();
    refused(&run(&format!("{PAY} --key till.key")), "not authorised");

    run("syndic key-recovery start AB83-3003 --holder $(syndic keys show till.key) --key net/keys/AB.key").done();
    assert!(
        run("syndic key-recovery show AB83-3003; syndic history AB83-3003").done().out.contains("7 days to object")
    );
    refused(&run("syndic key-recovery complete AB83-3003 --key till.key"), "cannot be completed before");
    run("syndic key-recovery object AB83-3003 --key shop.key; syndic audit").done();
    refused(&run("syndic key-recovery show AB83-3003"), "no key recovery is pending");
}
