//! What the command line shows to a token with a narrow scope.

use super::tls::bash;
use syndic_tests::network::processes::Network;

#[test]
fn a_creditor_sees_its_receivables_and_an_outsider_hears_that_its_view_is_filtered() {
    let mut network = Network::found(&["AB", "CD", "EF", "GH"]);
    let url = network.nodes[0].add_tls();
    let creditor = network.nodes[0].token("treasury", &["--role", "reader"]);
    let outsider = network.nodes[0].token("outsider", &["--role", "reader", "--scope", "EF"]);
    network.start_all();
    let signed = |arguments: &[&str], keys: &[&str]| {
        let files: Vec<String> = keys.iter().map(|name| network.argument(&format!("{name}.key"))).collect();
        let options: Vec<&str> = files.iter().flat_map(|file| ["--key", file.as_str()]).collect();
        network.syndic_at_head(&[arguments, options.as_slice()].concat()).done();
    };
    signed(&["asset", "create", "EUR", "--issuer", "AB", "--name", "Euro"], &["AB"]);
    signed(&["settlement", "open", "EUR", "--every", "1d"], &["AB"]);
    let desk = network.new_key("desk.key");
    for code in ["AB", "CD"] {
        let account = network.open(code, 1, &desk);
        signed(&["settlement", "join", "EUR", "--account", account.as_str()], &[code, "desk"]);
    }
    signed(&["settlement", "owe", "900.00", "EUR", "--from", "CD", "--to", "AB"], &["desk"]);

    let height = network.height();
    let ask = |token: &str, command: &str| {
        let syndic = format!("syndic --node {url} --ca tls/ca.pem --token {token} --min-height {height}");
        bash(&network.nodes[0], &format!("{syndic} settlement {command}")).done()
    };
    let positions = ask(&creditor, "positions EUR");
    assert!(positions.out.contains("900.00") && positions.err.contains("filtered"), "{positions:?}");
    for command in ["positions EUR", "queue EUR CD"] {
        let said = ask(&outsider, command);
        assert!(said.out.contains("in this credential's view") && !said.out.contains("900.00"), "{said:?}");
        assert!(said.err.contains("sees only the data of institution EF"), "{said:?}");
    }
}
