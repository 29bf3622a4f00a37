//! TLS for the listeners, with certificates that can be replaced while they run.
//!
//! The handshake only proves that a client holds the key of the certificate that it presents. Whether that certificate is
//! trusted is decided for each request: so a bad one gets a problem document, and an expiry or a new `tls_client_ca` also
//! binds connections that are open.

use super::certificates::{PemFile, names_of};
use axum_server::tls_rustls::RustlsConfig;
use rustls::client::danger::HandshakeSignatureValid;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::server::{ParsedCertificate, WebPkiClientVerifier};
use rustls::{DigitallySignedStruct, DistinguishedName, RootCertStore, ServerConfig, SignatureScheme};
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use syndic_node_core::config::CertificateFiles;
use syndic_types::numbers::Timestamp;

/// The files of a listener, read and checked.
#[derive(Clone)]
pub(super) struct Loaded {
    server: Arc<ServerConfig>,
    clients: Option<Arc<dyn ClientCertVerifier>>,
    chain: PemFile,
    client_ca: Option<PemFile>,
    /// The CA of `syndic-node certificate`, if it lies beside the chain.
    own_ca: Option<PemFile>,
}

impl Loaded {
    pub(super) fn read(files: &CertificateFiles, client_ca: Option<&Path>) -> Result<Self, String> {
        let provider = Arc::new(syndic_service::tls::provider());
        let client_ca_file = client_ca.map(PemFile::read_authorities).transpose()?;
        let verifier = |(path, file): (&Path, &PemFile)| {
            let mut roots = RootCertStore::empty();
            roots.add_parsable_certificates(file.certificates.clone());
            let built = WebPkiClientVerifier::builder_with_provider(Arc::new(roots), provider.clone()).build();
            built.map_err(|error| format!("{}: {error}", path.display()))
        };
        let clients = client_ca.zip(client_ca_file.as_ref()).map(verifier).transpose()?;
        let hint = "create one with `syndic-node certificate new --host NAME`";
        let chain = PemFile::read(&files.chain).map_err(|reason| format!("TLS certificate {reason}; {hint}"))?;
        let key = PrivateKeyDer::from_pem_file(&files.key)
            .map_err(|error| format!("TLS key {}: {error}; expected an unencrypted PEM key", files.key.display()))?;
        let builder = ServerConfig::builder_with_provider(provider.clone()).with_safe_default_protocol_versions();
        let builder = builder.map_err(|error| error.to_string())?;
        let builder = match &clients {
            Some(clients) => builder.with_client_cert_verifier(Arc::new(PossessionOnly(clients.clone()))),
            None => builder.with_no_client_auth(),
        };
        let mut server = builder.with_single_cert(chain.certificates.clone(), key).map_err(|error| {
            format!("the TLS key {} cannot be used with {}: {error}", files.key.display(), files.chain.display())
        })?;
        server.alpn_protocols = vec![b"http/1.1".to_vec()];
        let own_ca = PemFile::read(&files.chain.with_file_name("ca.pem")).ok();
        Ok(Self { server: Arc::new(server), clients, chain, client_ca: client_ca_file, own_ca })
    }

    /// Why clients can't use it at a time. Certificates that `present` has too are not judged.
    fn fault(&self, now: Timestamp, present: Option<&Self>) -> Option<String> {
        let is_new =
            |file: &PemFile, old: Option<&PemFile>| old.is_none_or(|old| old.certificates != file.certificates);
        let chain = Some(&self.chain).filter(|file| is_new(file, present.map(|present| &present.chain)));
        let present_ca = present.and_then(|present| present.client_ca.as_ref());
        let client_ca = self.client_ca.as_ref().filter(|file| is_new(file, present_ca));
        chain.and_then(|file| file.chain_fault(now)).or_else(|| client_ca?.authority_fault(now))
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
        self.loaded.lock().unwrap_or_else(PoisonError::into_inner).chain.expires()
    }

    /// When the node's own CA and the clients' CA expire.
    pub(super) fn authority_expiries(&self) -> [(&'static str, Option<Timestamp>); 2] {
        let loaded = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        [("node", &loaded.own_ca), ("client", &loaded.client_ca)]
            .map(|(name, file)| (name, file.as_ref().map(PemFile::expires)))
    }

    /// Why clients can't use the present certificates.
    pub(super) fn fault(&self, now: Timestamp) -> Option<String> {
        self.loaded.lock().unwrap_or_else(PoisonError::into_inner).fault(now, None)
    }

    /// Why other certificates must not replace the present ones.
    pub(super) fn objection(&self, next: &Loaded, now: Timestamp) -> Option<String> {
        let present = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        next.fault(now, Some(&*present))
    }

    /// The names of a client's certificate, if its chain is trusted now.
    pub(super) fn verify_client(&self, chain: &[Vec<u8>]) -> Result<Vec<String>, String> {
        let clients = self.loaded.lock().unwrap_or_else(PoisonError::into_inner).clients.clone();
        let chain: Vec<CertificateDer<'_>> = chain.iter().map(|bytes| bytes.as_slice().into()).collect();
        let (Some(clients), Some((own, issuers))) = (clients, chain.split_first()) else {
            return Err("this node accepts no client certificates".to_owned());
        };
        if is_unreadable(own) {
            return Err("it is malformed or not X.509 version 3: issue it again with an extension, such as \
                        extendedKeyUsage=clientAuth"
                .to_owned());
        }
        clients.verify_client_cert(own, issuers, UnixTime::now()).map_err(|error| match error {
            rustls::Error::InvalidCertificate(rustls::CertificateError::ExpiredContext { .. }) => {
                "it has expired".into()
            }
            rustls::Error::InvalidCertificate(
                rustls::CertificateError::UnknownIssuer | rustls::CertificateError::BadSignature,
            ) => "its issuer is not in this node's `tls_client_ca`".into(),
            other => other.to_string(),
        })?;
        names_of(own)
    }
}

/// The TLS library can't check a signature with such a certificate. The handshake goes on without that check, so that the
/// client gets a problem document; [`Tls::verify_client`] never accepts the certificate.
fn is_unreadable(certificate: &CertificateDer<'_>) -> bool {
    ParsedCertificate::try_from(certificate).is_err()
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
        if is_unreadable(certificate) {
            return Ok(HandshakeSignatureValid::assertion());
        }
        self.0.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        if is_unreadable(certificate) {
            return Ok(HandshakeSignatureValid::assertion());
        }
        self.0.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_verify_schemes()
    }
}
