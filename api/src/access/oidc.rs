//! JWTs of an OpenID Connect provider as credentials.
//!
//! - the keys come from the configured issuer only, never from a token; no symmetric algorithm is accepted;
//! - issuer, audience, subject and expiry are required, and a token without a role and a scope may do nothing;
//! - the provider is asked at most once in [`FETCH_PAUSE`]; while it is down, the keys known so far stay in use.

mod ring_provider;

use super::caller::{Role, Scope, forbidden, unauthenticated};
use crate::server::error::Failure;
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::jwk::{Jwk, PublicKeyUse};
use jsonwebtoken::{DecodingKey, Validation};
use serde_json::Value;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use syndic_api_schema::problem::ProblemKind;
use syndic_node_core::config::{OidcConfig, is_secure_url};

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

pub(super) struct Provider {
    config: OidcConfig,
    http: reqwest::Client,
    keys: Mutex<Option<(Instant, Keys)>>,
    /// When the keys were last asked for. Locked while they are.
    last_fetch: tokio::sync::Mutex<Option<Instant>>,
}

impl Provider {
    pub(super) fn new(config: OidcConfig) -> Result<Self, String> {
        ring_provider::install();
        let _ = rustls::crypto::ring::default_provider().install_default();
        let mut http =
            reqwest::Client::builder().timeout(FETCH_TIMEOUT).no_proxy().redirect(reqwest::redirect::Policy::none());
        if let Some(path) = &config.ca {
            let fault = |error: &dyn std::fmt::Display| format!("oidc_ca {}: {error}", path.display());
            let pem = std::fs::read(path).map_err(|error| fault(&error))?;
            http = http.tls_certs_only(reqwest::Certificate::from_pem_bundle(&pem).map_err(|error| fault(&error))?);
        }
        let http = http.build().map_err(|error| format!("cannot create the client for `oidc_issuer`: {error}"))?;
        Ok(Self { config, http, keys: Mutex::default(), last_fetch: tokio::sync::Mutex::default() })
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
                Ok(token) => return self.grant(&token.claims),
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

    fn grant(&self, claims: &Value) -> Result<(String, Role, Scope), Failure> {
        let OidcConfig { role_claim, scope_claim, .. } = &self.config;
        let texts = |name: &str| -> Vec<&str> {
            // A claim's own name may have dots, as in `https://bank.example/role`.
            let nested = || name.split('.').try_fold(claims, |value, part| value.get(part));
            match claims.get(name).or_else(nested) {
                Some(Value::Array(items)) => items.iter().filter_map(Value::as_str).collect(),
                other => other.and_then(Value::as_str).into_iter().collect(),
            }
        };
        let role = texts(role_claim).into_iter().filter_map(|name| name.parse::<Role>().ok()).max();
        let role = role.ok_or_else(|| forbidden(format!("the JWT's claim `{role_claim}` names no role")))?;
        let scope = texts(scope_claim).join(",").parse();
        let scope =
            scope.map_err(|_| forbidden(format!("the JWT's claim `{scope_claim}` is missing or not a scope")))?;
        Ok((texts("sub").concat(), role, scope))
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
            match self.fetch().await {
                Ok(keys) => *self.keys.lock().unwrap_or_else(PoisonError::into_inner) = Some((Instant::now(), keys)),
                Err(reason) => tracing::warn!("cannot fetch the signing keys of {}: {reason}", self.config.issuer),
            }
            *last_fetch = Some(Instant::now());
        }
        known().map(|(_, keys)| keys).ok_or_else(|| {
            Failure::new(ProblemKind::NotReady, "the node cannot fetch the signing keys of the OIDC provider")
                .with_hint("the cause is in the node's log")
        })
    }

    async fn fetch(&self) -> Result<Keys, String> {
        let issuer = &self.config.issuer;
        let discovery = self.get(&format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'))).await?;
        if discovery.get("issuer").and_then(Value::as_str) != Some(issuer) {
            return Err("its discovery document names another issuer than `oidc_issuer`".to_owned());
        }
        let url = discovery.get("jwks_uri").and_then(Value::as_str).filter(|url| is_secure_url(url));
        let set = self.get(url.ok_or("its discovery document has no `jwks_uri` with TLS")?).await?;
        // A key of an unknown kind does not spoil the others.
        let keys = set.get("keys").and_then(Value::as_array).into_iter().flatten().filter_map(|key| {
            let key: Jwk = serde_json::from_value(key.clone()).ok()?;
            let signs = matches!(key.common.public_key_use, None | Some(PublicKeyUse::Signature));
            Some((key.common.key_id.clone(), DecodingKey::from_jwk(&key).ok().filter(|_| signs)?))
        });
        Ok(Arc::new(keys.collect()))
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
