//! Who may do what: credentials, roles and scopes, TLS, rate limits and the access log.
//!
//! - [`enforce`] is the one place that decides. It looks up the [`policy::Rule`] of the route, and refuses a route without one;
//! - a handler that returns the data of several accounts narrows its answer with the caller's [`Scope`];
//! - a reload that fails changes no certificate, and [`Access::warnings`] reports it until one succeeds.

#[doc(hidden)]
pub mod bank_store;
pub mod credentials;
#[doc(hidden)]
pub mod revocations;
#[doc(hidden)]
pub mod shared_credentials;

pub(crate) mod allowances;
pub(crate) mod author;
pub(crate) mod enforce;
pub(crate) mod names;
pub(crate) mod observe;
pub(crate) mod policy;

mod certificates;
mod log;
mod oidc;
mod rate_limit;
pub(crate) mod signed_read;
mod staff;
mod tls;

pub use certificates::{CertificateFacts, inspect_certificate};
pub use syndic_service::access::caller::{Role, Scope};
#[doc(hidden)]
pub use syndic_service::history::unsealing::Unsealer;

use axum_server::tls_rustls::RustlsConfig;
use credentials::CredentialStore;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::SystemTime;
use syndic_node_core::config::{AccessConfig, Config};
use syndic_node_core::process::run_error::{RunError, said};
use syndic_service::banks::gateways::Gateways;
use syndic_types::institution::InstitutionCode;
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
    /// The copy of those that work on all machines of the bank.
    shared_credentials: CredentialStore,
    pub(crate) revocations: revocations::Revocations,
    pub(crate) bank_store: bank_store::StoreSettings,
    oidc: Option<oidc::Provider>,
    tls: Vec<(Listener, Tls)>,
    limits: rate_limit::Limits,
    pub(crate) names: names::CustomerNames,
    /// Set on a private ledger.
    pub(crate) gateways: Option<Arc<Gateways>>,
    /// On the shared ledger, the gateways of the bank's core system.
    pub(crate) core_gateways: Option<Gateways>,
    /// Set if the node has its bank's sealing keys.
    pub(crate) unsealer: Option<Unsealer>,
    pub(crate) public_transactions: rate_limit::Accepted,
    pub(crate) allowances: allowances::Allowances,
    /// The other members' public URLs.
    pub(crate) member_urls: Vec<(InstitutionCode, String)>,
    pub(crate) top_up_instructions: String,
    pub(crate) brand: crate::brand::Brand,
    signed_reads: signed_read::SignedReads,
    log: Option<log::AccessLog>,
    pub(crate) requests: observe::RequestMetrics,
    /// Why the last reload failed, if it did.
    reload_fault: Mutex<Option<String>>,
}

impl Default for Access {
    /// For a node that listens on loopback only.
    fn default() -> Self {
        Self {
            config: AccessConfig::default(),
            credentials: CredentialStore::default(),
            shared_credentials: CredentialStore::default(),
            revocations: revocations::Revocations::default(),
            bank_store: bank_store::StoreSettings::default(),
            oidc: None,
            tls: Vec::new(),
            limits: rate_limit::Limits::default(),
            names: names::CustomerNames::default(),
            gateways: None,
            core_gateways: None,
            unsealer: None,
            public_transactions: rate_limit::Accepted::default(),
            allowances: allowances::Allowances::default(),
            member_urls: Vec::new(),
            top_up_instructions: String::new(),
            brand: Default::default(),
            signed_reads: signed_read::SignedReads::since(real_time()),
            log: None,
            requests: observe::RequestMetrics::default(),
            reload_fault: Mutex::default(),
        }
    }
}

impl Access {
    /// Reads the certificates and credentials that a configuration needs. Writes nothing.
    ///
    /// # Errors
    /// A listener would be unprotected or unusable; the message says what to do.
    pub fn load(config: &AccessConfig) -> Result<Self, RunError> {
        Self::load_with(config, oidc::Options::default())
    }

    /// The same with the settings that [`AccessConfig`] does not have. Internal to Syndic's crates.
    ///
    /// # Errors
    /// As for [`Self::load`].
    #[doc(hidden)]
    pub fn load_for(config: &Config) -> Result<Self, RunError> {
        let access = Self::load_with(&config.access, oidc::Options::of(config).map_err(said)?)?;
        let member_urls = config.member_urls().map_err(|error| said(error.to_string()))?;
        Ok(Self {
            gateways: Gateways::of(config).map_err(said)?.map(Arc::new),
            core_gateways: Gateways::of_core(config).map_err(said)?,
            member_urls,
            shared_credentials: CredentialStore::at(&shared_credentials::file(&config.data)),
            top_up_instructions: config.setting("top_up_instructions").trim().to_owned(),
            brand: crate::brand::Brand::of(config).map_err(said)?,
            bank_store: bank_store::StoreSettings::of(config)?,
            ..access
        })
    }

    fn load_with(config: &AccessConfig, options: oidc::Options) -> Result<Self, RunError> {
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
            oidc: config
                .oidc
                .clone()
                .map(|provider| oidc::Provider::new(provider, options))
                .transpose()
                .map_err(said)?,
            tls: tls.collect(),
            ..Self::default()
        })
    }

    /// The same for a node that is about to serve: it also opens the access log.
    ///
    /// # Errors
    /// As for [`Self::load`], or the log can't be opened.
    pub fn open(config: &AccessConfig) -> Result<Self, RunError> {
        Self::load(config)?.with_log()
    }

    /// The same with the settings that [`AccessConfig`] does not have. Internal to Syndic's crates.
    ///
    /// # Errors
    /// As for [`Self::open`].
    #[doc(hidden)]
    pub fn open_for(config: &Config) -> Result<Self, RunError> {
        let revocations = revocations::Revocations::for_node(config).map_err(said)?;
        Self { revocations, ..Self::load_for(config)? }.with_log()
    }

    /// The same for a node that opens sealed lines for its bank's customers. Internal to Syndic's crates.
    #[doc(hidden)]
    #[must_use]
    pub fn with_unsealer(self, unsealer: Option<Unsealer>) -> Self {
        Self { unsealer, ..self }
    }

    fn with_log(self) -> Result<Self, RunError> {
        let config = &self.config;
        let path = config.log.as_deref().filter(|_| config.is_protected() || config.public.is_some());
        let log = path.map(log::AccessLog::open).transpose().map_err(said)?;
        Ok(Self { log, ..self })
    }

    /// Reads the certificates that a new configuration names and the credentials again, and reopens the access log. Open
    /// connections stay open.
    ///
    /// # Errors
    /// A file can't be used, or a new certificate is not valid now. All certificates are then as before.
    pub fn reload(&self, config: &AccessConfig) -> Result<(), RunError> {
        self.log.iter().for_each(log::AccessLog::reopen);
        let listeners: Vec<Listener> = self.tls.iter().map(|(listener, _)| *listener).collect();
        let loaded = load_tls(config, &listeners)?;
        let objection = self.tls.iter().zip(&loaded).find_map(|((_, tls), (_, next))| tls.objection(next, real_time()));
        if let Some(objection) = objection {
            return Err(said(objection));
        }
        if self.config.is_protected() {
            self.credentials.reload().map_err(said)?;
        }
        self.oidc.as_ref().map_or(Ok(()), oidc::Provider::reload).map_err(said)?;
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
        self.note_reload_fault((!has_succeeded).then(|| "the cause is in the log".to_owned()));
    }

    /// Records why the node's last reload failed, or that it succeeded. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn note_reload_fault(&self, fault: Option<String>) {
        *self.reload_fault.lock().unwrap_or_else(PoisonError::into_inner) = fault;
    }

    fn reload_fault(&self) -> Option<String> {
        self.reload_fault.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// The credentials file is reloaded whenever it changes, so its damage counts too.
    pub(crate) fn has_failed_reload(&self) -> bool {
        self.reload_fault().is_some() || self.credentials_fault().is_some()
    }

    fn credentials_fault(&self) -> Option<String> {
        self.config
            .is_protected()
            .then(|| self.credentials.fault().or_else(|| self.shared_credentials.fault()))
            .flatten()
    }

    /// Why clients can't use a listener's certificates now. A node starts all the same, because it must vote. Internal to
    /// Syndic's crates.
    #[doc(hidden)]
    pub fn certificate_fault(&self) -> Option<String> {
        self.tls.iter().find_map(|(_, tls)| tls.fault(real_time()))
    }

    /// Faults that lock clients out, now or after a restart, each with a constant key. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn warnings(&self) -> Vec<(String, String)> {
        let reload = self.reload_fault().map(|fault| format!("the node refused its last reload: {fault}"));
        let credentials =
            self.credentials_fault().map(|fault| format!("the node keeps the credentials that it last read: {fault}"));
        let all = [
            ("reload", reload),
            ("credentials", credentials),
            ("bank store", self.bank_store.fault()),
            ("certificate", self.certificate_fault()),
            ("gateway", self.gateways.as_deref().into_iter().chain(&self.core_gateways).find_map(Gateways::fault)),
            ("oidc", self.oidc.as_ref().and_then(oidc::Provider::fault)),
        ];
        all.into_iter().filter_map(|(key, text)| Some((key.to_owned(), text?))).collect()
    }

    /// The name and expiry of each token and client certificate name. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn credential_expiries(&self) -> Vec<(String, Timestamp)> {
        let stores = [&self.shared_credentials, &self.credentials].into_iter().filter(|_| self.config.is_protected());
        // One for each name.
        BTreeMap::from_iter(stores.flat_map(CredentialStore::expiries)).into_iter().collect()
    }

    /// When the CA beside the node's certificate (`node`) and `tls_client_ca` (`client`) expire. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn authority_expiries(&self) -> Vec<(&'static str, Timestamp)> {
        let mut earliest: BTreeMap<&'static str, Timestamp> = BTreeMap::new();
        let all = self.tls.iter().flat_map(|(_, tls)| tls.authority_expiries());
        for (name, expires) in all.filter_map(|(name, expires)| Some((name, expires?))) {
            earliest.entry(name).and_modify(|known| *known = expires.min(*known)).or_insert(expires);
        }
        earliest.into_iter().collect()
    }

    /// The name of each listener with TLS, and when its certificate chain expires.
    pub fn certificate_expiries(&self) -> Vec<(&'static str, Timestamp)> {
        self.tls.iter().map(|(listener, tls)| (listener.name(), tls.expires())).collect()
    }

    pub(crate) fn log_lines_dropped(&self) -> u64 {
        self.log.as_ref().map_or(0, log::AccessLog::dropped)
    }

    fn credential(&self, proof: &credentials::Proof) -> Option<std::sync::Arc<credentials::Credential>> {
        let mut found = [&self.credentials, &self.shared_credentials].into_iter().filter_map(|store| store.find(proof));
        found.find(|credential| !self.revocations.has(credential))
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
    let since = syndic_node_core::process::clock::system().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
    Timestamp::new(u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
}
