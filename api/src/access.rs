//! Who may do what: credentials, roles and scopes, TLS, rate limits and the access log.
//!
//! - [`enforce`] is the one place that decides. It looks up the [`policy::Rule`] of the route, and refuses a route without one;
//! - a handler that returns the data of several accounts narrows its answer with the caller's [`Scope`];
//! - a reload that fails changes nothing.

pub mod credentials;

pub(crate) mod caller;
pub(crate) mod enforce;
pub(crate) mod names;
pub(crate) mod observe;
pub(crate) mod policy;

mod log;
mod oidc;
mod rate_limit;
mod redact;
mod signed_read;
mod tls;

pub use caller::{Role, Scope};
pub use tls::{CertificateFacts, inspect_certificate};

use axum_server::tls_rustls::RustlsConfig;
use credentials::CredentialStore;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::SystemTime;
use syndic_node_core::config::{AccessConfig, Config};
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::numbers::Timestamp;
use tls::{Loaded, Tls};

/// What a listener is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Listener {
    /// The API on loopback: the operator, without a credential.
    Local,
    /// The API with TLS and credentials.
    Protected,
    Public,
    Metrics,
}

impl Listener {
    /// Its name in metrics and logs.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Local => "local",
            Self::Protected => "api",
            Self::Public => "public",
            Self::Metrics => "metrics",
        }
    }
}

/// All that protects the listeners of a node.
pub struct Access {
    pub(crate) config: AccessConfig,
    credentials: CredentialStore,
    oidc: Option<oidc::Provider>,
    tls: Vec<(Listener, Tls)>,
    limits: rate_limit::Limits,
    pub(crate) names: names::CustomerNames,
    pub(crate) public_transactions: rate_limit::Accepted,
    signed_reads: signed_read::SignedReads,
    log: Option<log::AccessLog>,
    pub(crate) requests: observe::RequestMetrics,
    has_failed_reload: AtomicBool,
}

impl Default for Access {
    /// For a node that listens on loopback only.
    fn default() -> Self {
        Self {
            config: AccessConfig::default(),
            credentials: CredentialStore::default(),
            oidc: None,
            tls: Vec::new(),
            limits: rate_limit::Limits::default(),
            names: names::CustomerNames::default(),
            public_transactions: rate_limit::Accepted::default(),
            signed_reads: signed_read::SignedReads::since(real_time()),
            log: None,
            requests: observe::RequestMetrics::default(),
            has_failed_reload: AtomicBool::new(false),
        }
    }
}

impl Access {
    /// Reads the certificates and credentials that a configuration needs. Writes nothing.
    ///
    /// # Errors
    /// A listener would be unprotected or unusable; the message says what to do.
    pub fn load(config: &AccessConfig) -> Result<Self, RunError> {
        if let Some(endpoint) = config.protected() {
            let lacks = [
                (
                    !config.certificate.chain.exists(),
                    "a TLS certificate: run `syndic-node certificate new --host NAME`, or set `tls_certificate` and \
                     `tls_key`",
                ),
                (
                    !config.credentials.exists() && config.oidc.is_none(),
                    "a credential: run `syndic-node token create NAME --role ROLE --scope SCOPE`, or set `oidc_issuer`",
                ),
            ];
            let lacks: Vec<&str> = lacks.iter().filter(|(is_missing, _)| *is_missing).map(|(_, what)| *what).collect();
            if !lacks.is_empty() {
                return Err(said(format!("the API on {} needs {}", endpoint.address, lacks.join("; and "))));
            }
        }
        let tls =
            load_tls(config, &with_tls(config))?.into_iter().map(|(listener, loaded)| (listener, Tls::new(loaded)));
        let credentials = CredentialStore::at(&config.credentials);
        if config.is_protected() {
            credentials.reload().map_err(said)?;
        }
        Ok(Self {
            config: config.clone(),
            credentials,
            oidc: config.oidc.clone().map(oidc::Provider::new).transpose().map_err(said)?,
            tls: tls.collect(),
            ..Self::default()
        })
    }

    /// The same for a node that is about to serve: it also opens the access log.
    ///
    /// # Errors
    /// As for [`Self::load`], or the log can't be opened.
    pub fn open(config: &AccessConfig) -> Result<Self, RunError> {
        let path = config.log.as_deref().filter(|_| config.is_protected() || config.public.is_some());
        let access = Self::load(config)?;
        Ok(Self { log: path.map(log::AccessLog::open).transpose().map_err(said)?, ..access })
    }

    /// Reads the certificates that a new configuration names and the credentials again, and reopens the access log. Open
    /// connections stay open.
    ///
    /// # Errors
    /// A file can't be used. All certificates are then as before.
    pub fn reload(&self, config: &AccessConfig) -> Result<(), RunError> {
        self.log.iter().for_each(log::AccessLog::reopen);
        let listeners: Vec<Listener> = self.tls.iter().map(|(listener, _)| *listener).collect();
        let loaded = load_tls(config, &listeners)?;
        if self.config.is_protected() {
            self.credentials.reload().map_err(said)?;
        }
        self.tls.iter().zip(loaded).for_each(|((_, tls), (_, loaded))| tls.replace(loaded));
        Ok(())
    }

    /// Reads the account holders' names that a configuration names, in place of any earlier ones. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The file can't be used. The names are then as before.
    #[doc(hidden)]
    pub fn load_names(&self, config: &Config) -> Result<(), RunError> {
        self.names.load(config.customer_names().as_deref(), config.institution).map_err(said)
    }

    /// Records for the metrics whether the node's last reload succeeded.
    pub fn note_reload(&self, has_succeeded: bool) {
        self.has_failed_reload.store(!has_succeeded, Ordering::Relaxed);
    }

    pub(crate) fn has_failed_reload(&self) -> bool {
        self.has_failed_reload.load(Ordering::Relaxed)
    }

    /// The name of each listener with TLS, and when its certificate chain expires.
    pub fn certificate_expiries(&self) -> Vec<(&'static str, Timestamp)> {
        self.tls.iter().map(|(listener, tls)| (listener.name(), tls.expires())).collect()
    }

    pub(crate) fn log_lines_dropped(&self) -> u64 {
        self.log.as_ref().map_or(0, log::AccessLog::dropped)
    }

    fn tls_of(&self, listener: Listener) -> Option<&Tls> {
        self.tls.iter().find(|(of, _)| *of == listener).map(|(_, tls)| tls)
    }

    pub(crate) fn server_tls(&self, listener: Listener) -> Option<RustlsConfig> {
        self.tls_of(listener).map(Tls::server)
    }

    /// The same for gRPC, which negotiates HTTP/2.
    pub(crate) fn grpc_tls(&self, listener: Listener) -> Option<RustlsConfig> {
        self.tls_of(listener).map(Tls::grpc_server)
    }
}

fn with_tls(config: &AccessConfig) -> Vec<Listener> {
    let listeners = [
        (Listener::Protected, config.is_protected()),
        (Listener::Public, config.public.as_ref().is_some_and(|public| public.endpoint.has_tls)),
        (Listener::Metrics, config.metrics.is_some_and(|endpoint| endpoint.has_tls)),
    ];
    listeners.into_iter().filter_map(|(listener, has_tls)| has_tls.then_some(listener)).collect()
}

fn load_tls(config: &AccessConfig, listeners: &[Listener]) -> Result<Vec<(Listener, Loaded)>, RunError> {
    let load = |listener: &Listener| {
        let public = config.public.as_ref().filter(|_| *listener == Listener::Public);
        let client_ca = config.client_ca.as_deref().filter(|_| *listener == Listener::Protected);
        let files = public.map_or(&config.certificate, |public| &public.certificate);
        Ok((*listener, Loaded::read(files, client_ca).map_err(said)?))
    };
    listeners.iter().map(load).collect()
}

/// The system's time. Credentials expire by it, also while the chain's time is ahead.
pub fn real_time() -> Timestamp {
    let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    Timestamp::new(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}
