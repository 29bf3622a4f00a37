//! Keys that are not at hand: transaction files, a PKCS#11 token, and restricted keys.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_tests::network::processes::Said;
use syndic_tests::network::shell::Shell;

/// A network with the asset EUR, and 100.00 of it in AB83-3003, whose keys the script chooses in `$holders`.
fn bank(before: &str) -> Shell {
    let shell = Shell::installed();
    let script = format!(
        "set -eu
         syndic testnet up --dir net > /dev/null
         operator=net/keys/AB.key
         {before}
         syndic asset create EUR --issuer AB --name Euro --key $operator
         syndic account open AB-3003 $holders --key $operator
         cp net/keys/bob.key payee.key
         syndic asset mint EUR 100 --to AB83-3003 --key $operator"
    );
    shell.run(&script).done();
    shell
}

#[track_caller]
fn refused(said: &Said, expected: &str) {
    assert!(said.status != 0 && said.err.contains(expected), "{said:?}");
}

const PAY: &str = "syndic transfer 12.50 EUR --from AB83-3003 --to CD23-2002";

#[test]
fn two_officers_sign_copies_without_a_network_and_the_payment_is_made_once() {
    let shell = bank(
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
    let shell = bank(&format!(
        "{TOKEN} mkdir tokens; echo \"directories.tokendir = $PWD/tokens\" > softhsm.conf; echo 123456 > pin
         softhsm2-util --init-token --free --label 'Bank AB' --pin 123456 --so-pin 654321
         holders=\"--threshold 2 --holder $(syndic keys new --pkcs11 $(uri a) --out a.key) --holder $(syndic keys new --pkcs11 $(uri b) --out b.key)\""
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

    // An operator key that somebody else's tool put into the token.
    run("seed=$(sed -n 's/^secret: //p' net/keys/AB.key)
         printf 302E020100300506032B657004220420%s ${seed^^} | basenc -d --base16 | openssl pkey -inform DER -out operator.pem
         softhsm2-util --import operator.pem --token 'Bank AB' --label operator --id 01 --pin 123456
         test $(syndic keys import --pkcs11 $(uri operator) --out operator.key) = $(syndic keys show net/keys/AB.key)
         syndic asset mint EUR 1 --to AB83-3003 --key operator.key")
    .done();
}

#[test]
fn a_merchant_runs_a_campaign_and_its_till_redeems_but_does_not_spend() {
    let shell = bank("holders=\"--holder $(syndic keys new --unprotected --out shop.key)\"");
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
