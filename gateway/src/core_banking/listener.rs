//! The listener for the core system: its TLS, its connections, and the bearer token that every request needs.

use super::config::{CoreBankingConfig, read_secret};
use super::connections::ConnectionLimit;
use axum::Router;
use axum::http::{HeaderMap, header};
use axum_server::tls_rustls::{RustlsAcceptor, RustlsConfig};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::{RootCertStore, ServerConfig};
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;

const TOKEN_CHARACTERS_MIN: usize = 16;
/// The most open connections: four for each request that is served at a time, and a quarter of the usual file limit.
const CONNECTIONS_MAX: usize = 256;
/// The most bytes that are buffered for the head of a request.
const HEAD_BYTES_MAX: usize = 64 * 1024;
/// How long a client may take to send the head of a request, and so how long a connection may be idle.
const HEAD_TIMEOUT: Duration = Duration::from_secs(30);

pub(super) struct Listener {
    pub(super) address: SocketAddr,
    tls: Option<Arc<ServerConfig>>,
    /// Hashes are compared in constant time.
    token: blake3::Hash,
    connections: ConnectionLimit,
}

fn certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>, String> {
    let read = CertificateDer::pem_file_iter(path).and_then(|all| all.collect::<Result<Vec<_>, _>>());
    let all = read.map_err(|error| format!("cannot read {}: {error}", path.display()))?;
    if all.is_empty() { Err(format!("{} has no certificate in PEM form", path.display())) } else { Ok(all) }
}

fn tls(chain: &Path, key: &Path, client_ca: Option<&Path>) -> Result<ServerConfig, String> {
    let provider = Arc::new(syndic_client::tls::provider());
    let builder = ServerConfig::builder_with_provider(provider.clone()).with_safe_default_protocol_versions();
    let builder = builder.map_err(|error| error.to_string())?;
    let builder = match client_ca {
        None => builder.with_no_client_auth(),
        Some(path) => {
            let mut roots = RootCertStore::empty();
            roots.add_parsable_certificates(certificates(path)?);
            let verifier = WebPkiClientVerifier::builder_with_provider(Arc::new(roots), provider).build();
            builder.with_client_cert_verifier(verifier.map_err(|error| format!("{}: {error}", path.display()))?)
        }
    };
    let secret =
        PrivateKeyDer::from_pem_file(key).map_err(|error| format!("cannot read {}: {error}", key.display()))?;
    let mut server = builder
        .with_single_cert(certificates(chain)?, secret)
        .map_err(|error| format!("the key {} cannot be used with {}: {error}", key.display(), chain.display()))?;
    server.alpn_protocols = vec![b"http/1.1".to_vec()];
    Ok(server)
}

impl Listener {
    pub(super) fn new(config: &CoreBankingConfig, directory: &Path) -> Result<Self, String> {
        let client_ca = config.client_ca.as_ref().map(|file| directory.join(file));
        let tls = match (&config.certificate, &config.certificate_key) {
            (Some(chain), Some(key)) => Some(tls(&directory.join(chain), &directory.join(key), client_ca.as_deref())?),
            (None, None) if config.listen.ip().is_loopback() && client_ca.is_none() => None,
            _ => {
                let rule = "only a loopback address without `client_ca` works without them";
                return Err(format!("set `certificate` and `certificate_key`: {rule}"));
            }
        };
        let token = read_secret(directory, &config.token_file)?;
        if token.len() < TOKEN_CHARACTERS_MIN || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(format!("`token_file` must have one word of at least {TOKEN_CHARACTERS_MIN} ASCII characters"));
        }
        let (token, connections) = (blake3::hash(token.as_bytes()), ConnectionLimit::new(CONNECTIONS_MAX));
        Ok(Self { address: config.listen, tls: tls.map(Arc::new), token, connections })
    }

    /// Whether a request has the token. Its connection is then never evicted.
    pub(super) fn authorise(&self, peer: SocketAddr, headers: &HeaderMap) -> bool {
        let credential = headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok()?.split_once(' '));
        let is_authorised = credential.is_some_and(|(scheme, token)| {
            scheme.eq_ignore_ascii_case("bearer") && blake3::hash(token.trim().as_bytes()) == self.token
        });
        if is_authorised {
            self.connections.keep(peer);
        }
        is_authorised
    }

    pub(super) async fn serve(&self, socket: TcpListener, router: Router) -> io::Result<()> {
        let mut server =
            axum_server::Server::<SocketAddr>::from_listener(socket).first_request_timeout(HEAD_TIMEOUT).http1_only();
        server.http_builder().http1().header_read_timeout(HEAD_TIMEOUT).max_buf_size(HEAD_BYTES_MAX);
        let (service, limit) = (router.into_make_service_with_connect_info::<SocketAddr>(), self.connections.clone());
        match self.tls.clone() {
            // The limit comes first, so that it counts handshakes too.
            Some(tls) => {
                server
                    .acceptor(RustlsAcceptor::new(RustlsConfig::from_config(tls)).acceptor(limit))
                    .serve(service)
                    .await
            }
            None => server.acceptor(limit).serve(service).await,
        }
    }
}
