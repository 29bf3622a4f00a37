//! JWTs as credentials. The provider is two documents on loopback, and openssl makes its keys and signatures.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't run a command has failed")]

use super::tls::{bash, curl};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};
use syndic_client::submission::now;
use syndic_tests::network::processes::{Network, Node};

const BASE64: &str = "basenc --base64url -w0 | tr -d =";

/// Serves the discovery document and some keys; returns the issuer's URL.
fn provider(keys: Arc<Mutex<Vec<Value>>>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let issuer = format!("http://{}/realm", listener.local_addr().unwrap());
    let discovery = json!({"issuer": issuer, "jwks_uri": format!("{issuer}/keys")});
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let head: String =
                BufReader::new(&stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
            let body = if head.starts_with("GET /realm/keys") {
                json!({"keys": *keys.lock().unwrap()})
            } else {
                discovery.clone()
            };
            let _ = write!(stream, "HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{body}");
        }
    });
    issuer
}

fn key(node: &Node, name: &str) -> Value {
    let run = |script: String| bash(node, &script).done().out;
    let point = |bytes: &str| run(format!("openssl pkey -in {name} -pubout -outform DER | {bytes} | {BASE64}"));
    match name {
        "rsa" => {
            let modulus = run(format!(
                "openssl genrsa -out rsa 2048; openssl rsa -in rsa -noout -modulus | cut -d= -f2 | tr -d '\\n' | basenc -d --base16 | {BASE64}"
            ));
            json!({"kty": "RSA", "kid": name, "use": "sig", "n": modulus, "e": "AQAB"})
        }
        "ec" => {
            run("openssl ecparam -name prime256v1 -genkey -out ec".to_owned());
            json!({"kty": "EC", "kid": name, "crv": "P-256", "x": point("tail -c 64 | dd bs=32 count=1 iflag=fullblock status=none"), "y": point("tail -c 32")})
        }
        _ => {
            run(format!("openssl genpkey -algorithm ed25519 -out {name}"));
            json!({"kty": "OKP", "kid": name, "crv": "Ed25519", "x": point("tail -c 32")})
        }
    }
}

fn jwt(node: &Node, (algorithm, id, key): (&str, &str, &str), claims: &Value) -> String {
    let sign = match algorithm {
        "RS256" => format!("openssl dgst -sha256 -sign {key} message"),
        "PS256" => {
            format!("openssl dgst -sha256 -sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32 -sign {key} message")
        }
        "ES256" => format!(
            "openssl dgst -sha256 -sign {key} message | openssl asn1parse -inform DER | awk -F: '/INTEGER/ {{ printf \"%64s\", $NF }}' \
             | tr ' ' 0 | basenc -d --base16"
        ),
        "EdDSA" => format!("openssl pkeyutl -sign -rawin -inkey {key} -in message"),
        "HS256" => format!("openssl dgst -sha256 -binary -hmac {key} message"),
        _ => "true".to_owned(),
    };
    let header = json!({"alg": algorithm, "kid": id, "typ": "JWT"});
    let message = format!("$(printf %s '{header}' | {BASE64}).$(printf %s '{claims}' | {BASE64})");
    bash(node, &format!("printf %s {message} > message; cat message; printf .; {sign} | {BASE64}")).done().out
}

#[test]
fn only_a_jwt_that_the_provider_signed_for_this_node_is_accepted() {
    let mut network = Network::found(&["AB", "CD", "EF", "GH"]);
    let shared_secret = json!({"kty": "oct", "kid": "oct", "k": "c2VjcmV0"});
    let first = ["rsa", "ec", "ed"].map(|name| key(&network.nodes[0], name));
    let keys = Arc::new(Mutex::new([&first[..], &[shared_secret, json!({"kty": "future"})]].concat()));
    let (url, issuer) = (network.nodes[0].add_tls(), provider(keys.clone()));
    for line in [&format!("oidc_issuer = '{issuer}'"), "oidc_audience = 'syndic'", "oidc_role_claim = 'realm.roles'"] {
        network.nodes[0].configure(line);
    }
    network.start_all();
    let (node, seconds) = (&network.nodes[0], now().get() / 1000);
    let claims = json!({
        "iss": issuer, "aud": ["account", "syndic"], "sub": "erp", "exp": seconds + 600,
        "realm": {"roles": ["offline_access", "reader"]}, "syndic_scope": "AB",
    });
    let status = |signer, claims: &Value, path: &str| {
        curl(node, &format!("-H 'Authorization: Bearer {}' {url}{path}", jwt(node, signer, claims))).0
    };
    let next = key(node, "next");
    for (signer, expected) in [
        (("RS256", "rsa", "rsa"), 200),
        (("PS256", "rsa", "rsa"), 200),
        (("ES256", "ec", "ec"), 200),
        (("EdDSA", "ed", "ed"), 200),
        (("EdDSA", "ed", "next"), 401),
        (("EdDSA", "next", "next"), 401),
        (("EdDSA", "rsa", "ed"), 401),
        (("HS256", "oct", "secret"), 401),
        (("none", "rsa", ""), 401),
    ] {
        assert_eq!(status(signer, &claims, "/v1/accounts"), expected, "{signer:?}");
    }
    let signer = ("EdDSA", "ed", "ed");
    for (claim, value, expected) in [
        ("iss", json!("https://other.example"), 401),
        ("iss", Value::Null, 401),
        ("aud", json!("account"), 401),
        ("aud", Value::Null, 401),
        ("aud", json!(7), 401),
        ("exp", json!(seconds - 60), 401),
        ("exp", json!("9999999999"), 401),
        ("exp", Value::Null, 401),
        ("nbf", json!(seconds + 600), 401),
        ("realm", json!({"roles": ["admin"]}), 403),
        ("syndic_scope", Value::Null, 403),
    ] {
        let mut changed = claims.clone();
        changed[claim] = value;
        changed.as_object_mut().unwrap().retain(|_, value| !value.is_null());
        assert_eq!(status(signer, &changed, "/v1/accounts"), expected, "{changed}");
    }
    assert_eq!(["/v1/accounts?institution=CD", "/v1/audit"].map(|path| status(signer, &claims, path)), [403; 2]);

    *keys.lock().unwrap() = vec![next];
    network.wait("the provider's next key is accepted", || {
        (status(("EdDSA", "next", "next"), &claims, "/v1/accounts") == 200).then_some(())
    });
    assert_eq!(status(signer, &claims, "/v1/accounts"), 401, "its former key is withdrawn");
}
