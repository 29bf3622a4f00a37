//! Contracts from the command line. The demonstrations show what succeeds; here is what must fail alone.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use crate::dev::office::{EMPLOYER, Office, STAFF};
use std::time::Duration;
use syndic_tests::network::processes::{text, until};

/// Loops on a call of `loop`, recurses on any other, and finishes when an input changes.
const MODULE: &str = r#"(module
    (memory (export "memory") 1)
    (data (i32.const 0) "\08")
    (func (export "buffer") (result i32) i32.const 1024)
    (func $deeper call $deeper)
    (func (export "run") (param i32) (result i64)
        (if (i32.eq (i32.load8_u (i32.const 1024)) (i32.const 1)) (then
            (if (i32.eq (i32.load8_u (i32.const 1105)) (i32.const 108)) (then (loop $again br $again)))
            call $deeper))
        (i64.extend_i32_u (i32.eq (i32.load8_u (i32.const 1024)) (i32.const 3)))))"#;

#[test]
fn a_failing_contract_fails_alone_and_alike_on_every_node_and_after_a_restart() {
    let office = Office::on_four_nodes();
    let install = |source: &str| std::fs::write(office.shell.path("m.wasm"), wat::parse_str(source).unwrap()).unwrap();
    install(&MODULE.replace("call $deeper)\n", "f32.const 1 drop)\n"));
    office.refused("syndic contract deploy m.wasm --by AB $AB", "float");
    install(MODULE);
    let terms = format!(
        "title = 'Trouble'\nmodule = 'm.wasm'\nparties = ['{EMPLOYER}']\nuntil = '1d'\nfuel = 50000\n\
         [[cap]]\nparty = '{EMPLOYER}'\ntotal = '10.00 EUR'\nreserve = true\n\
         [[input]]\nattestation = 'done'\nby = 'CD'\n"
    );
    office.write("contract.toml", &terms);
    office.run("syndic contract deploy --by AB $AB").done();
    let signed = office.json("syndic contract sign contract.toml --as $EMPLOYER $ALICE --yes --json");
    let id = text(&signed, "contract");
    assert_eq!(office.available(EMPLOYER), 99_000);

    let nodes = office.json("syndic testnet status --dir net --json")["nodes"].as_array().unwrap().clone();
    for node in &nodes {
        office
            .run(&format!(
                "syndic contract show {id} --min-height {} --node {}",
                text(&signed, "height"),
                text(node, "api")
            ))
            .done();
    }
    // What each node says of one call, which must be the same.
    let outcome = |method: &str| {
        let call = format!("syndic contract call {id} {method} --as $EMPLOYER $ALICE --json");
        let at = |node| text(&office.run(&format!("{call} --node {}", text(node, "api"))).json(), "error");
        let mut errors: Vec<String> = nodes.iter().map(at).collect();
        errors.dedup();
        assert_eq!(errors.len(), 1, "{errors:?}");
        errors.remove(0)
    };
    let before = ["loop", "recurse"].map(outcome);
    assert!(
        before[0].contains("50000 units of fuel: out of fuel") && before[1].contains("fuel: out of stack"),
        "{before:?}"
    );
    office.run("syndic testnet down --dir net; syndic testnet up --dir net").done();
    assert_eq!(["loop", "recurse"].map(outcome), before);
    office.run(&format!("syndic transfer 1.00 EUR --from $EMPLOYER --to {} $ALICE", STAFF[0])).done();

    // Nodes wake it for its input, also after their restart, and its reservation goes back.
    office.run("syndic attestation publish done --by CD $CD").done();
    until(Duration::from_secs(60), || (office.available(EMPLOYER) == 99_900).then_some(())).unwrap();
    office.audit();
}
