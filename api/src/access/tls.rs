//! TLS for the listeners, with certificates that can be replaced while they run.
//!
//! The handshake only proves that a client holds the key of the certificate that it presents. Whether that certificate is
//! trusted is decided for each request: so a bad one gets a problem document, and an expiry or a new `tls_client_ca` also
//! binds connections that are open.

use axum_server::tls_rustls::RustlsConfig;
use rustls::client::danger::HandshakeSignatureValid;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, UnixTime};
use rustls::server::WebPkiClientVerifier;
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{DigitallySignedStruct, DistinguishedName, RootCertStore, ServerConfig, SignatureScheme};
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use syndic_node_core::config::CertificateFiles;
use syndic_types::numbers::Timestamp;
use x509_parser::extensions::GeneralName;

/// What a certificate says.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CertificateFacts {
    /// Its common names and DNS names.
    pub names: Vec<String>,
    /// When it expires.
    pub expires: Timestamp,
}

fn facts_of(certificate: &[u8]) -> Result<CertificateFacts, String> {
    let (_, parsed) =
        x509_parser::parse_x509_certificate(certificate).map_err(|error| format!("invalid certificate: {error}"))?;
    let common = parsed.subject().iter_common_name().filter_map(|name| name.as_str().ok());
    let alternatives = parsed.subject_alternative_name().ok().flatten();
    let dns = alternatives.iter().flat_map(|names| &names.value.general_names).filter_map(|name| match name {
        GeneralName::DNSName(name) => Some(*name),
        _ => None,
    });
    let seconds = u64::try_from(parsed.validity().not_after.timestamp()).unwrap_or_default();
    let names = common.chain(dns).map(str::to_owned).collect();
    Ok(CertificateFacts { names, expires: Timestamp::new(seconds.saturating_mul(1000)) })
}

fn certificates(path: &Path) -> Result<Vec<CertificateDer<'static>>, String> {
    let found = CertificateDer::pem_file_iter(path).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    match found.map_err(|error| format!("{}: {error}", path.display()))? {
        found if found.is_empty() => Err(format!("{}: the file contains no certificate in PEM form", path.display())),
        found => Ok(found),
    }
}

/// The names of the first certificate in a PEM file, and the earliest expiry of all that it contains.
///
/// # Errors
/// The file can't be read, or holds no certificate.
pub fn inspect_certificate(path: &Path) -> Result<CertificateFacts, String> {
    let all = certificates(path)?.iter().map(|each| facts_of(each)).collect::<Result<Vec<_>, _>>();
    let all = all.map_err(|reason| format!("{}: {reason}", path.display()))?;
    let expires = all.iter().map(|facts| facts.expires).min().unwrap_or_default();
    Ok(CertificateFacts { names: all.into_iter().next().map(|facts| facts.names).unwrap_or_default(), expires })
}

/// The files of a listener, read and checked.
#[derive(Clone)]
pub(super) struct Loaded {
    server: Arc<ServerConfig>,
    clients: Option<Arc<dyn ClientCertVerifier>>,
    expires: Timestamp,
}

impl Loaded {
    pub(super) fn read(files: &CertificateFiles, client_ca: Option<&Path>) -> Result<Self, String> {
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let verifier = |path: &Path| {
            let mut roots = RootCertStore::empty();
            roots.add_parsable_certificates(certificates(path)?);
            let built = WebPkiClientVerifier::builder_with_provider(Arc::new(roots), provider.clone()).build();
            built.map_err(|error| format!("{}: {error}", path.display()))
        };
        let clients = client_ca.map(verifier).transpose()?;
        let hint = "create one with `syndic-node certificate new --host NAME`";
        let chain = certificates(&files.chain).map_err(|reason| format!("TLS certificate {reason}; {hint}"))?;
        let key = PrivateKeyDer::from_pem_file(&files.key)
            .map_err(|error| format!("TLS key {}: {error}; expected an unencrypted PEM key", files.key.display()))?;
        let builder = ServerConfig::builder_with_provider(provider.clone()).with_safe_default_protocol_versions();
        let builder = builder.map_err(|error| error.to_string())?;
        let builder = match &clients {
            Some(clients) => builder.with_client_cert_verifier(Arc::new(PossessionOnly(clients.clone()))),
            None => builder.with_no_client_auth(),
        };
        let mut server = builder.with_single_cert(chain, key).map_err(|error| {
            format!("the TLS key {} cannot be used with {}: {error}", files.key.display(), files.chain.display())
        })?;
        server.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Self { server: Arc::new(server), clients, expires: inspect_certificate(&files.chain)?.expires })
    }

    fn for_grpc(&self) -> Arc<ServerConfig> {
        let mut server = ServerConfig::clone(&self.server);
        server.alpn_protocols = vec![b"h2".to_vec()];
        Arc::new(server)
    }
}

/// The TLS of a listener.
pub(super) struct Tls {
    server: RustlsConfig,
    grpc_server: RustlsConfig,
    loaded: Mutex<Loaded>,
}

impl Tls {
    pub(super) fn new(loaded: Loaded) -> Self {
        let [server, grpc_server] = [loaded.server.clone(), loaded.for_grpc()].map(RustlsConfig::from_config);
        Self { server, grpc_server, loaded: Mutex::new(loaded) }
    }

    pub(super) fn replace(&self, loaded: Loaded) {
        // Not `reload_from_pem`, which would drop client authentication.
        self.server.reload_from_config(loaded.server.clone());
        self.grpc_server.reload_from_config(loaded.for_grpc());
        *self.loaded.lock().unwrap_or_else(PoisonError::into_inner) = loaded;
    }

    pub(super) fn server(&self) -> RustlsConfig {
        self.server.clone()
    }

    pub(super) fn grpc_server(&self) -> RustlsConfig {
        self.grpc_server.clone()
    }

    pub(super) fn expires(&self) -> Timestamp {
        self.loaded.lock().unwrap_or_else(PoisonError::into_inner).expires
    }

    /// The names of a client's certificate, if its chain is trusted now.
    pub(super) fn verify_client(&self, chain: &[Vec<u8>]) -> Result<Vec<String>, String> {
        let clients = self.loaded.lock().unwrap_or_else(PoisonError::into_inner).clients.clone();
        let chain: Vec<CertificateDer<'_>> = chain.iter().map(|bytes| bytes.as_slice().into()).collect();
        let (Some(clients), Some((own, issuers))) = (clients, chain.split_first()) else {
            return Err("this node accepts no client certificates".to_owned());
        };
        clients.verify_client_cert(own, issuers, UnixTime::now()).map_err(|error| match error {
            rustls::Error::InvalidCertificate(rustls::CertificateError::ExpiredContext { .. }) => {
                "it has expired".into()
            }
            rustls::Error::InvalidCertificate(
                rustls::CertificateError::UnknownIssuer | rustls::CertificateError::BadSignature,
            ) => "its issuer is not in this node's `tls_client_ca`".into(),
            other => other.to_string(),
        })?;
        Ok(facts_of(own)?.names)
    }
}

/// Asks for a certificate without requiring one, and checks only the handshake's signature.
#[derive(Debug)]
struct PossessionOnly(Arc<dyn ClientCertVerifier>);

impl ClientCertVerifier for PossessionOnly {
    fn client_auth_mandatory(&self) -> bool {
        false
    }

    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        self.0.root_hint_subjects()
    }

    fn verify_client_cert(
        &self,
        _: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: UnixTime,
    ) -> Result<ClientCertVerified, rustls::Error> {
        Ok(ClientCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.0.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.0.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_verify_schemes()
    }
}
