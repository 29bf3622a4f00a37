//! `syndic found`: four institutions found a network with one command each, also when the coordinator is interrupted.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use syndic_tests::network::shell::Shell;

#[test]
fn four_institutions_found_a_network_and_a_stranger_or_an_impostor_does_not_get_in() {
    let shell = Shell::installed();
    let script = r#"
        set -eu
        trap 'kill $(jobs -p) 2> /dev/null || true; wait' EXIT
        base=$SYNDIC_TESTNET_BASE_PORT
        own() { echo --institution $1 --dir $3 --address 127.0.0.1:$((base + $2)) --operator-key $3.key --unprotected -- --api 127.0.0.1:$((base + 100 + $2)) --reveal-links 4096; }
        until_true() { for _ in $(seq 600); do if eval "$1"; then return; fi; sleep 0.1; done; echo "never: $1"; cat ./*.log; exit 1; }
        host() { syndic found host --members CD,EF,GH --description genesis.toml $(own AB 0 ab) > host.log 2>&1 & host=$!; }
        printf 'name = "Founded"\n[stakes]\nCD = 2\n' > genesis.toml
        host
        until_true 'grep -q "found join" host.log'
        invitation=$(awk '$3 == "join" { print $4 }' host.log)
        syndic found join $invitation $(own CD 1 cd) > cd.log 2>&1 & members=($!)
        until_true 'grep -q "CD joined" host.log'

        syndic found join $invitation $(own CD 5 impostor) 2>&1 | grep 'CD has already joined'
        syndic found join $invitation $(own ZZ 6 stranger) 2>&1 | grep 'not among the invited'
        syndic found join x$invitation $(own EF 7 mistyped) 2>&1 | grep 'invalid invitation'
        head -c 100000 /dev/urandom > /dev/tcp/127.0.0.1/$base 2> /dev/null || true

        kill -9 $host; wait $host || true
        syndic found join $invitation $(own EF 2 ef) > ef.log 2>&1 & members+=($!)
        host
        syndic found join $invitation $(own GH 3 gh) > gh.log 2>&1
        for id in $host "${members[@]}"; do wait $id; done
        test "$(grep -h '^chain' host.log cd.log ef.log gh.log | uniq -c | awk '{ print $1 }')" = 4
        test "$(grep -l 'CD could block' host.log cd.log ef.log gh.log | wc -l)" = 4
        test ! -e ab/founding.json
        syndic found join $invitation $(own GH 3 gh) | grep "is ready"

        if syndic-node doctor --config ab/node.toml > doctor.log; then exit 1; fi
        grep 'FAILED *link to CD *cannot connect' doctor.log
        for code in ab cd ef gh; do syndic-node run --config $code/node.toml > $code.log 2>&1 & done
        until_true 'syndic-node doctor --config gh/node.toml > doctor.log 2>&1 && ! grep -q ^unknown doctor.log'
        cat doctor.log
        syndic asset create EUR --issuer CD --name Euro --key cd.key
    "#;
    let said = shell.run(script).done();
    for line in ["link to AB", "link to EF", "clock", "disk", "port `api`", "0 failed", "done: "] {
        assert!(said.out.contains(line), "{line:?} is missing:\n{}", said.out);
    }
}
