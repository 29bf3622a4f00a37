//! How a client connects: whom it trusts, and what it proves about itself.
//!
//! A token goes only to the node that it is for, and never over a network without TLS.

use super::{ClientError, CoverageRecorder, base, chain_of};
use crate::signer::{Signer, sign_message};
use reqwest::{ClientBuilder, RequestBuilder};
use std::collections::BTreeMap;
use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::SystemTime;
use syndic_api_schema::access::{FullSignedRead, ReadClaim, SIGNED_READ_SCHEME};
use syndic_types::account::AccountId;
use syndic_types::numbers::Timestamp;

/// The options of [`super::Client::with_options`]. The default trusts the system's certificates and has no credential.
#[derive(Clone, Default)]
pub struct ClientOptions {
    tokens: BTreeMap<String, String>,
    ca: Option<Vec<u8>>,
    identity: Option<Vec<u8>>,
    reader: Option<(AccountId, Arc<dyn Signer>)>,
    pub(super) coverage: CoverageRecorder,
    pub(super) accepts_stale: bool,
}

impl fmt::Debug for ClientOptions {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("ClientOptions")
    }
}

/// Why a client can't be made with some options.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum OptionsError {
    /// An address is invalid.
    #[error(transparent)]
    Client(#[from] ClientError),
    /// The token for this node has characters that no token has.
    #[error("the token for {0} is empty or has invalid characters")]
    Token(String),
    /// The token would cross a network in clear.
    #[error("a token is not sent to {0}, because the connection would not be encrypted: use https://")]
    TokenWithoutTls(String),
    /// The CA certificates can't be read.
    #[error("the CA file contains no usable certificate in PEM form")]
    Ca,
    /// The client certificate can't be read.
    #[error("the client certificate needs a certificate and its unencrypted private key, in PEM form: {0}")]
    Identity(String),
}

impl ClientOptions {
    /// Sends an API token or a JWT to the node with this URL.
    ///
    /// # Errors
    /// The URL or the token is invalid, or the URL has no TLS and is not on loopback.
    pub fn token(mut self, node: &str, token: &str) -> Result<Self, OptionsError> {
        let (node, token) = (base(node)?, token.trim_start_matches('\u{feff}').trim());
        if token.is_empty() || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(OptionsError::Token(node));
        }
        let host =
            reqwest::Url::parse(&node).ok().and_then(|url| Some(url.host_str()?.trim_matches(['[', ']']).to_owned()));
        let is_local =
            host.is_some_and(|host| host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback()));
        if !node.starts_with("https://") && !is_local {
            return Err(OptionsError::TokenWithoutTls(node));
        }
        self.tokens.insert(node, token.to_owned());
        Ok(self)
    }

    /// Trusts only these CA certificates, in PEM form.
    #[must_use]
    pub fn ca(self, pem: Vec<u8>) -> Self {
        Self { ca: Some(pem), ..self }
    }

    /// Presents a client certificate: its chain and its private key, in PEM form.
    #[must_use]
    pub fn client_certificate(self, pem: Vec<u8>) -> Self {
        Self { identity: Some(pem), ..self }
    }

    /// Signs read requests with a key of an account, as a public listener requires for that account's data.
    #[must_use]
    pub fn read_as(self, account: AccountId, key: Arc<dyn Signer>) -> Self {
        Self { reader: Some((account, key)), ..self }
    }

    /// Records the limits of the answers here, where several clients can share them.
    #[must_use]
    pub fn coverage(self, coverage: CoverageRecorder) -> Self {
        Self { coverage, ..self }
    }

    pub(super) fn http(&self, mut builder: ClientBuilder) -> Result<ClientBuilder, OptionsError> {
        if let Some(pem) = &self.ca {
            let certificates = reqwest::Certificate::from_pem_bundle(pem).ok().filter(|found| !found.is_empty());
            builder = builder.tls_certs_only(certificates.ok_or(OptionsError::Ca)?);
        }
        if let Some(pem) = &self.identity {
            builder = builder
                .identity(reqwest::Identity::from_pem(pem).map_err(|error| OptionsError::Identity(chain_of(&error)))?);
        }
        Ok(builder)
    }

    /// Whether requests to a node are authenticated by signed reads.
    pub(super) fn signs_reads_at(&self, node: &str) -> bool {
        self.reader.is_some() && !self.tokens.contains_key(node)
    }

    /// Adds the credential for a node to a request; `signed` is the path and query of a `GET`.
    pub(super) fn authorize(
        &self,
        request: RequestBuilder,
        node: &str,
        signed: Option<&str>,
    ) -> Result<RequestBuilder, ClientError> {
        if let Some(token) = self.tokens.get(node) {
            return Ok(request.bearer_auth(token));
        }
        let (Some((account, signer)), Some(route)) = (&self.reader, signed) else { return Ok(request) };
        let unsigned = |reason: String| ClientError::Unreachable { url: node.to_owned(), reason };
        let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
        let time = Timestamp::new(u64::try_from(since.as_millis()).unwrap_or(u64::MAX));
        let mut claim = ReadClaim { account: *account, time, nonce: [0; 16] };
        getrandom::fill(&mut claim.nonce).map_err(|error| unsigned(error.to_string()))?;
        let signature = sign_message(signer.as_ref(), |scheme| claim.message(scheme, &format!("{node}{route}")));
        let read = FullSignedRead { claim, signature: signature.map_err(|error| unsigned(error.to_string()))? };
        Ok(request.header("authorization", format!("{SIGNED_READ_SCHEME} {read}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::scheme::{AnySecretKey, Scheme};

    #[test]
    fn a_read_is_signed_with_a_key_of_any_scheme() {
        let (node, route) = ("http://127.0.0.1:1", "/v1/accounts/AB11-1001");
        crate::tls::install_provider();
        let http = reqwest::Client::new();
        for scheme in Scheme::ALL.iter().copied() {
            let key = AnySecretKey::from_bytes(scheme, &[1; 32]).unwrap();
            let options = ClientOptions::default().read_as("AB11-1001".parse().unwrap(), Arc::new(key.clone()));
            let request = options.authorize(http.get(node), node, Some(route)).unwrap().build().unwrap();
            let header = request.headers()["authorization"].to_str().unwrap();
            let read: FullSignedRead = header.strip_prefix(SIGNED_READ_SCHEME).unwrap().parse().unwrap();
            assert_eq!(read.signature.key(), key.full_key());
            read.signature.verify(read.claim.message(scheme, &format!("{node}{route}")).as_bytes()).unwrap();
        }
    }
}
