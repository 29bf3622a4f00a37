//! The API over TLS, seen with curl, openssl and the command line: certificates, tokens, profiles and reloads.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use std::process::Command;
use syndic_tests::network::processes::{Network, Node, Said, programs};

/// Runs bash in a node's directory.
pub(super) fn bash(node: &Node, script: &str) -> Said {
    let path = format!("{}:{}", programs().display(), std::env::var("PATH").unwrap());
    Said::of(
        Command::new("bash").args(["-euo", "pipefail", "-c", script]).current_dir(&node.directory).env("PATH", path),
    )
}

/// The status and body that curl gets.
pub(super) fn curl(node: &Node, arguments: &str) -> (u16, String) {
    let said =
        bash(node, &format!("curl -sS --noproxy '*' --cacert tls/ca.pem -w '\\n%{{http_code}}' {arguments}")).done();
    let (body, status) = said.out.rsplit_once('\n').unwrap();
    (status.parse().unwrap(), body.to_owned())
}

#[test]
fn an_api_beyond_loopback_does_not_start_without_a_certificate_and_a_credential() {
    let network = Network::found(&["AB", "CD", "EF", "GH"]);
    let node = &network.nodes[0];
    // A documentation address: the refusal comes before anything is bound.
    node.configure("api = \"192.0.2.1:7100\"");
    let refusal = |command| node.maintain(&[command]).err;
    for command in ["run", "check-config"] {
        assert!(
            refusal(command).contains("certificate new") && refusal(command).contains("token create"),
            "{}",
            refusal(command)
        );
    }
    node.maintain(&["certificate", "new", "--host", "192.0.2.1"]).done();
    assert!(!refusal("run").contains("certificate new") && refusal("run").contains("token create"));
    let token = node.token("app", &["--role", "reader"]);
    node.maintain(&["check-config"]).done();
    bash(node, "openssl verify -x509_strict -purpose sslserver -CAfile tls/ca.pem tls/node.pem").done();
    let listed = node.maintain(&["token", "list"]).done().out + &bash(node, "cat credentials.json").out;
    assert!(listed.contains("reader") && !listed.contains(&token[7..]), "{listed}");
    assert_eq!(bash(node, "stat -c %a credentials.json tls/*.key | sort -u").out, "600\n");
    assert!(node.maintain(&["token", "create", "app", "--role", "operator"]).err.contains("already exists"));
}

#[test]
fn client_certificates_and_tokens_hold_across_a_reload_and_a_failed_one() {
    let mut network = Network::found(&["AB", "CD", "EF", "GH"]);
    let url = network.nodes[0].add_tls();
    network.nodes[0].configure("tls_client_ca = \"tls/ca.pem\"");
    let token = network.nodes[0].token("app", &["--role", "reader"]);
    network.start_all();
    let node = &network.nodes[0];
    bash(
        node,
        "syndic-node certificate client till --role reader --out till.pem
         syndic-node token create erp --role reader --certificate-name erp.example
         request() { openssl req -new -newkey ed25519 -nodes -keyout $1.pem -subj /CN=$2; }
         issue() { openssl x509 -req -CA tls/ca.pem -CAkey tls/ca.key -extfile <(echo extendedKeyUsage=clientAuth) -days $1; }
         request erp erp.example | issue 1 > c && cat c >> erp.pem
         request expired erp.example | issue -1 > c && cat c >> expired.pem
         request nameless other.example | issue 1 > c && cat c >> nameless.pem
         request plain erp.example | openssl x509 -req -CA tls/ca.pem -CAkey tls/ca.key > c && cat c >> plain.pem
         openssl req -x509 -newkey ed25519 -nodes -keyout forged.pem -out c -subj /CN=erp.example && cat c >> forged.pem",
    )
    .done();
    let statuses = || {
        let certificates = ["till", "erp", "expired", "nameless", "forged"].map(|name| format!("--cert {name}.pem"));
        let others = [format!("-H 'Authorization: Bearer {token}'"), String::new()];
        let status = |options: &String| {
            let (status, body) = curl(node, &format!("{options} {url}/v1/status"));
            assert_eq!(body.contains("state_root"), status == 200, "{body}");
            status
        };
        certificates.iter().chain(&others).map(status).collect::<Vec<_>>()
    };
    let served = || {
        bash(
            node,
            &format!("openssl s_client -connect {} < /dev/null 2> /dev/null | openssl x509 -noout -serial", &url[8..]),
        )
        .done()
        .out
    };
    let (first, expected) = (served(), [200, 200, 401, 401, 401, 200, 401]);
    assert_eq!(statuses(), expected);
    // Without extensions, OpenSSL issues version 1 before its release 3.2.
    let is_version_1 = bash(node, "openssl x509 -in plain.pem -noout -text").done().out.contains("Version: 1");
    for version in ["--tls-max 1.2", "--tlsv1.3"] {
        let (status, body) = curl(node, &format!("{version} --cert plain.pem {url}/v1/status"));
        assert_eq!((status, body.contains("X.509 version 3")), if is_version_1 { (401, true) } else { (200, false) });
    }

    // Clients keep their copy of the CA's certificate, or take the renewed one.
    bash(node, "cp tls/ca.pem before.pem; syndic-node renew-ca; test \"$(< before.pem)\" != \"$(< tls/ca.pem)\"")
        .done();
    assert_eq!(statuses(), expected);
    node.maintain(&["certificate", "new", "--host", "127.0.0.1", "--expires", "5d"]).done();
    assert_eq!(served(), first);
    node.reload();
    bash(node, "openssl verify -x509_strict -CAfile before.pem tls/node.pem").done();
    let second = served();
    assert_ne!(second, first);
    assert_eq!(statuses(), expected);
    let doctor = node.maintain(&["doctor"]).done().out;
    assert!(doctor.lines().any(|line| line.starts_with("warning") && line.contains("certificate `api`")), "{doctor}");

    bash(node, "mv tls/node.key aside && cp tls/ca.key tls/node.key").done();
    node.reload();
    assert!(node.get("/metrics").unwrap().1.contains("syndic_config_last_reload_successful 0"));
    network.wait("the status warns", || node.get("/v1/status").ok().filter(|(_, body)| body.contains("last reload")));
    assert_eq!((served(), statuses()), (second, expected.to_vec()));
    bash(node, "mv aside tls/node.key; syndic-node token revoke till").done();
    assert_eq!(statuses(), [401, 200, 401, 401, 401, 200, 401]);
    assert!(!(node.log() + &bash(node, "cat data/access.log").done().out).contains(&token[7..]));

    // The command line, with a profile; the environment's credentials are for another node.
    let status = |options: &str| bash(node, &format!("export SYNDIC_PROFILES=profiles.toml; {options} status"));
    let untrusted = status(&format!("syndic --node {url} --token {token}"));
    assert!(untrusted.status == 3 && untrusted.err.contains("--ca FILE"), "{untrusted:?}");
    assert_eq!(status(&format!("syndic --node {url} --ca tls/ca.pem")).status, 2);
    status(&format!("syndic --node {url} --ca tls/ca.pem --client-certificate erp.pem")).done();
    status(&format!("syndic profile set bank --node {url} --ca tls/ca.pem --token {token}; syndic --profile bank"))
        .done();
    status("SYNDIC_NODE=http://127.0.0.1:1 SYNDIC_TOKEN=other SYNDIC_PROFILE=bank syndic").done();
    let elsewhere = status(&format!("syndic --profile bank --node {url}/."));
    assert!(elsewhere.err.contains("needs a token"), "{elsewhere:?}");
}
