//! JWTs of an OpenID Connect provider as credentials.
//!
//! - the keys come from the configured issuer or key file only, never from a token; no symmetric algorithm is accepted;
//! - issuer, audience, subject and expiry are required, and a token without a role and a scope may do nothing;
//! - the provider is asked at most once in [`FETCH_PAUSE`]; while it is down or lists no usable key, the keys known so far stay in use.

mod claims;
mod ring_provider;

use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::jwk::{Jwk, PublicKeyUse};
use jsonwebtoken::{AlgorithmFamily, DecodingKey, Validation};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::config::{Config, OidcConfig, is_secure_url};
use syndic_service::access::caller::{Role, Scope, forbidden, unauthenticated};
use syndic_service::failure::Failure;
use tokio::time::Instant;

/// The least time between two requests for the keys, whatever key ids callers make up.
const FETCH_PAUSE: Duration = Duration::from_secs(5);
/// A key that the provider has withdrawn stays in use for about so long.
const KEYS_FRESH_FOR: Duration = Duration::from_secs(300);
const FETCH_TIMEOUT: Duration = Duration::from_secs(5);
const DOCUMENT_BYTES_MAX: usize = 256 * 1024;
/// How far the provider's clock may differ from this one, in seconds.
const LEEWAY_SECONDS: u64 = 5;

/// The provider's signing keys, each with its id.
type Keys = Arc<Vec<(Option<String>, DecodingKey)>>;

/// The settings that [`OidcConfig`] does not have.
#[derive(Default)]
pub(super) struct Options {
    default_scope: Option<Scope>,
    splits_operator: bool,
    proxy: Option<reqwest::Proxy>,
    key_file: Option<PathBuf>,
}

impl Options {
    pub(super) fn of(config: &Config) -> Result<Self, String> {
        let optional = |key: &str| Some(config.setting(key)).filter(|text| !text.is_empty());
        let default_scope = optional("oidc_default_scope").map(str::parse::<Scope>).transpose();
        let default_scope =
            default_scope.map_err(|reason| config.bad_setting("oidc_default_scope", reason).to_string())?;
        let splits_operator = config
            .setting("oidc_split_operator")
            .parse::<bool>()
            .map_err(|_| config.bad_setting("oidc_split_operator", "expected true or false").to_string())?;
        // Only requests with TLS: a plain one is for loopback, and must not leave the machine. The URL may have a password.
        let proxy = optional("oidc_proxy").map(|url| {
            let is_http = url.starts_with("http://") || url.starts_with("https://");
            let proxy = reqwest::Proxy::https(url).ok().filter(|_| is_http);
            proxy.ok_or("`oidc_proxy`: expected a URL such as http://proxy.example:3128")
        });
        Ok(Self {
            default_scope,
            splits_operator,
            proxy: proxy.transpose()?,
            key_file: config.setting_path("oidc_keys"),
        })
    }
}

pub(super) struct Provider {
    config: OidcConfig,
    options: Options,
    /// Why the last attempt to get the keys failed, if it did.
    fault: Mutex<Option<String>>,
    http: reqwest::Client,
    keys: Mutex<Option<(Instant, Keys)>>,
    /// When the keys were last asked for. Locked while they are.
    last_fetch: tokio::sync::Mutex<Option<Instant>>,
}

impl Provider {
    pub(super) fn new(config: OidcConfig, options: Options) -> Result<Self, String> {
        ring_provider::install();
        syndic_service::tls::install_provider();
        let mut http =
            reqwest::Client::builder().timeout(FETCH_TIMEOUT).no_proxy().redirect(reqwest::redirect::Policy::none());
        if let Some(proxy) = options.proxy.clone() {
            http = http.proxy(proxy);
        }
        if let Some(path) = &config.ca {
            let fault = |error: &dyn std::fmt::Display| format!("oidc_ca {}: {error}", path.display());
            let pem = std::fs::read(path).map_err(|error| fault(&error))?;
            http = http.tls_certs_only(reqwest::Certificate::from_pem_bundle(&pem).map_err(|error| fault(&error))?);
        }
        let http = http.build().map_err(|error| format!("cannot create the client for `oidc_issuer`: {error}"))?;
        let last_fetch = tokio::sync::Mutex::default();
        let provider = Self { config, options, fault: Mutex::default(), http, keys: Mutex::default(), last_fetch };
        provider.reload()?;
        Ok(provider)
    }

    /// Reads the key file again, if there is one.
    pub(super) fn reload(&self) -> Result<(), String> {
        if let Some(path) = &self.options.key_file {
            self.take(Ok(keys_in_file(path)?));
        }
        Ok(())
    }

    pub(super) fn fault(&self) -> Option<String> {
        self.fault.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn take(&self, fetched: Result<Keys, String>) {
        let fault = match fetched {
            Ok(keys) => {
                *self.keys.lock().unwrap_or_else(PoisonError::into_inner) = Some((Instant::now(), keys));
                None
            }
            Err(reason) => {
                let fault = format!("cannot fetch the signing keys of {}: {reason}", self.config.issuer);
                tracing::warn!("{fault}");
                Some(fault)
            }
        };
        *self.fault.lock().unwrap_or_else(PoisonError::into_inner) = fault;
    }

    /// The subject, role and scope of a valid token.
    pub(super) async fn verify(&self, token: &str) -> Result<(String, Role, Scope), Failure> {
        let invalid = |reason: &str| unauthenticated(format!("the JWT is invalid: {reason}"));
        let header = jsonwebtoken::decode_header(token).map_err(|_| invalid("its header cannot be read"))?;
        if !ring_provider::supports(header.alg) {
            return Err(invalid("its algorithm is not accepted"));
        }
        let keys = self.keys_with(header.kid.as_deref()).await?;
        let mut validation = Validation::new(header.alg);
        validation.set_issuer(&[&self.config.issuer]);
        validation.set_audience(&[&self.config.audience]);
        validation.set_required_spec_claims(&["exp", "iss", "aud", "sub"]);
        (validation.leeway, validation.validate_nbf) = (LEEWAY_SECONDS, true);
        let mut reason = "no key of the provider has signed it";
        for (_, key) in keys.iter().filter(|(id, _)| header.kid.is_none() || *id == header.kid) {
            match jsonwebtoken::decode::<Value>(token, key, &validation) {
                Ok(token) => {
                    return claims::grant(&self.config, &self.options, &token.claims).map_err(forbidden);
                }
                Err(error) => match error.kind() {
                    ErrorKind::ExpiredSignature => reason = "it has expired",
                    ErrorKind::ImmatureSignature => reason = "it is not valid yet",
                    ErrorKind::InvalidIssuer => reason = "it has another issuer",
                    ErrorKind::InvalidAudience => reason = "it is meant for another audience",
                    ErrorKind::MissingRequiredClaim(_) => reason = "it needs the claims iss, aud, sub and exp",
                    _ => {}
                },
            }
        }
        Err(invalid(reason))
    }

    /// The keys, fetched again if they are old or lack an id.
    async fn keys_with(&self, id: Option<&str>) -> Result<Keys, Failure> {
        let known = || self.keys.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let has_id = |keys: &Keys| id.is_none() || keys.iter().any(|(known, _)| known.as_deref() == id);
        let mut last_fetch = match known().filter(|(_, keys)| has_id(keys)) {
            Some((fetched, keys)) if fetched.elapsed() < KEYS_FRESH_FOR => return Ok(keys),
            // One request refreshes them; the others do not wait for it.
            Some((_, keys)) => match self.last_fetch.try_lock() {
                Ok(last_fetch) => last_fetch,
                Err(_) => return Ok(keys),
            },
            None => self.last_fetch.lock().await,
        };
        if last_fetch.is_none_or(|at| at.elapsed() >= FETCH_PAUSE) {
            *last_fetch = Some(Instant::now());
            self.take(self.fetch().await);
            *last_fetch = Some(Instant::now());
        }
        known().map(|(_, keys)| keys).ok_or_else(|| {
            Failure::new(ProblemKind::NotReady, "the node cannot fetch the signing keys of the OIDC provider")
                .with_hint("the cause is in the node's log")
        })
    }

    async fn fetch(&self) -> Result<Keys, String> {
        if let Some(path) = &self.options.key_file {
            return keys_in_file(path);
        }
        let issuer = &self.config.issuer;
        let discovery = self.get(&format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'))).await?;
        if discovery.get("issuer").and_then(Value::as_str) != Some(issuer) {
            return Err("its discovery document names another issuer than `oidc_issuer`".to_owned());
        }
        let url = discovery.get("jwks_uri").and_then(Value::as_str).filter(|url| is_secure_url(url));
        let set = self.get(url.ok_or("its discovery document has no `jwks_uri` with TLS")?).await?;
        keys_in(&set)
    }

    async fn get(&self, url: &str) -> Result<Value, String> {
        let failed = |error: reqwest::Error| {
            let causes = std::iter::successors(Some(&error as &dyn std::error::Error), |error| error.source());
            format!("{url}: {}", causes.last().unwrap_or(&error))
        };
        let mut response =
            self.http.get(url).send().await.and_then(reqwest::Response::error_for_status).map_err(failed)?;
        let mut bytes = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(failed)? {
            bytes.extend_from_slice(&chunk);
            if bytes.len() > DOCUMENT_BYTES_MAX {
                return Err(format!("{url}: the document exceeds {DOCUMENT_BYTES_MAX} bytes"));
            }
        }
        serde_json::from_slice(&bytes).map_err(|error| format!("{url}: {error}"))
    }
}

fn keys_in_file(path: &Path) -> Result<Keys, String> {
    let failed =
        |reason: String| format!("oidc_keys {}: {reason}; save the provider's JWKS document there", path.display());
    let bytes = std::fs::read(path).map_err(|error| failed(error.to_string()))?;
    let set: Value = serde_json::from_slice(&bytes).map_err(|error| failed(error.to_string()))?;
    keys_in(&set).map_err(failed)
}

/// The signing keys of a JWKS document; at least one. A key of an unknown kind does not spoil the others.
fn keys_in(set: &Value) -> Result<Keys, String> {
    let keys = set.get("keys").and_then(Value::as_array).into_iter().flatten().filter_map(|key| {
        let key: Jwk = serde_json::from_value(key.clone()).ok()?;
        let signs = matches!(key.common.public_key_use, None | Some(PublicKeyUse::Signature));
        let usable = DecodingKey::from_jwk(&key).ok().filter(|key| signs && key.family() != AlgorithmFamily::Hmac)?;
        Some((key.common.key_id.clone(), usable))
    });
    let keys: Vec<_> = keys.collect();
    if keys.is_empty() { Err("the key set has no usable signing key".to_owned()) } else { Ok(Arc::new(keys)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{BufRead, BufReader};

    fn provider(issuer: &str, line: &str) -> Result<Provider, String> {
        let text = format!("institution = 'YZ'\noidc_issuer = '{issuer}'\noidc_audience = 'syndic'\n{line}");
        let config = Config::parse(Path::new("/n/node.toml"), &text).unwrap();
        Provider::new(config.access.oidc.clone().unwrap(), Options::of(&config)?)
    }

    #[tokio::test]
    async fn a_document_without_a_usable_key_never_replaces_the_known_keys() {
        let directory = tempfile::tempdir().unwrap();
        let file = directory.path().join("keys.json");
        let start = || provider("https://id.invalid", &format!("oidc_keys = '{}'", file.display()));
        let good =
            format!(r#"{{"keys": [{{"kty": "OKP", "kid": "a", "crv": "Ed25519", "x": "{}"}}]}}"#, "A".repeat(43));
        std::fs::write(&file, &good).unwrap();
        let running = start().unwrap();
        for bad in ["", r#"{"error": "later"}"#, r#"{"keys": []}"#, r#"{"keys": [{"kty": "oct", "k": "c2VjcmV0"}]}"#] {
            std::fs::write(&file, bad).unwrap();
            assert!(start().is_err() && running.reload().is_err(), "{bad}");
            *running.last_fetch.lock().await = None;
            assert_eq!(running.keys_with(Some("other")).await.ok().map(|keys| keys.len()), Some(1), "{bad}");
            assert!(running.fault().is_some());
        }
        std::fs::write(&file, good).unwrap();
        running.reload().unwrap();
        assert_eq!(running.fault(), None);
    }

    #[tokio::test]
    async fn the_provider_is_reached_through_the_proxy() {
        let [issuer, proxy] = [(); 2].map(|()| std::net::TcpListener::bind("127.0.0.1:0").unwrap());
        let (issuer, address) = (issuer.local_addr().unwrap(), proxy.local_addr().unwrap());
        let (sender, asked) = std::sync::mpsc::sync_channel(1);
        std::thread::spawn(move || {
            let (stream, _) = proxy.accept().unwrap();
            sender.send(BufReader::new(&stream).lines().next().unwrap().unwrap()).unwrap();
        });
        let issuer_url = format!("https://{issuer}");
        assert!(provider(&issuer_url, &format!("oidc_proxy = 'http://{address}'")).unwrap().fetch().await.is_err());
        assert_eq!(asked.recv_timeout(Duration::from_secs(60)).unwrap(), format!("CONNECT {issuer} HTTP/1.1"));
        assert!(provider(&issuer_url, "oidc_proxy = 'proxy'").is_err());
    }
}
