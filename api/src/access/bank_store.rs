//! Where a configuration keeps the bank store, and whether it works. Internal to Syndic's crates.

use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use syndic_api_schema::time_text::duration;
use syndic_bank_store::{Error, Postgres, Server, Settings, Store};
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::read_chain;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::calendar::DAY;
use syndic_types::genesis::ChainId;
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::PublicKey;

/// How long a closed account's records and tills' records are kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Retention {
    /// In milliseconds.
    pub period: u64,
    /// Whether the operator has confirmed a period under a day.
    pub is_confirmed: bool,
}

impl Retention {
    /// That of a configuration.
    ///
    /// # Errors
    /// A setting is invalid.
    pub fn of(config: &Config) -> Result<Self, RunError> {
        let period = duration(config.setting("bank_retention"));
        Ok(Self {
            period: period.map_err(|reason| said(config.bad_setting("bank_retention", reason)))?,
            is_confirmed: config.setting("bank_retention_confirmed") == "true",
        })
    }

    /// The age at which tills' records are deleted. A period under a day is probably a mistake, such as `120m` for months.
    pub const fn deletes_after(self) -> Option<u64> {
        if self.period >= DAY || self.is_confirmed { Some(self.period) } else { None }
    }
}

fn database<'a>(config: &'a Config, password_file: Option<&'a Path>) -> Settings<'a> {
    Settings {
        key: "bank_database",
        text: config.setting("bank_database"),
        ca: None,
        password_file,
        directory: config.file.as_deref().and_then(Path::parent).unwrap_or(Path::new(".")),
        application: "syndic-node",
        needs_tls: true,
    }
}

/// The files that `bank_database` names, as it gives them.
///
/// # Errors
/// The setting is invalid.
pub fn database_files(config: &Config) -> Result<Vec<String>, RunError> {
    database(config, None).files().map_err(said)
}

pub(crate) struct StoreSettings {
    server: Option<Arc<Server>>,
    is_private_ledger: bool,
    /// This machine's setting. The bank's is the longest of all its machines.
    pub(crate) retention: Retention,
    /// Connected machines that are not the bank's.
    pub(crate) outsiders: Vec<PublicKey>,
    /// The key of a replica, or the link key of a second machine.
    pub(crate) machine_key: OnceLock<PublicKey>,
    fault: Mutex<Option<String>>,
}

impl Default for StoreSettings {
    fn default() -> Self {
        Self {
            server: None,
            is_private_ledger: false,
            retention: Retention { period: 1825 * DAY, is_confirmed: false },
            outsiders: Vec::new(),
            machine_key: OnceLock::new(),
            fault: Mutex::default(),
        }
    }
}

/// The store of a configuration.
///
/// # Errors
/// Its settings or the genesis cannot be used.
pub fn store_of(config: &Config) -> Result<Store, RunError> {
    Ok(StoreSettings::of(config)?.store(&config.data, config.institution, read_chain(config)?))
}

/// Its embedded store, even if it names a database.
///
/// # Errors
/// As for [`store_of`].
pub fn embedded_store_of(config: &Config) -> Result<Store, RunError> {
    Ok(StoreSettings::embedded(config).store(&config.data, config.institution, read_chain(config)?))
}

impl super::Access {
    /// Sets the key by which the bank's other machines know this one, unless that is the institution's node key.
    #[doc(hidden)]
    pub fn set_machine_key(&self, key: PublicKey) {
        let _ = self.bank_store.machine_key.set(key);
    }
}

impl StoreSettings {
    fn embedded(config: &Config) -> Self {
        Self { is_private_ledger: !config.setting("gateways").is_empty(), ..Self::default() }
    }

    pub(super) fn of(config: &Config) -> Result<Self, RunError> {
        let password_file = config.setting_path("bank_database_password");
        let settings = database(config, password_file.as_deref());
        let outsiders =
            config.setting("bank_outsiders").split(',').map(str::trim).filter(|key| !key.is_empty()).map(str::parse);
        Ok(Self {
            outsiders: outsiders
                .collect::<Result<_, _>>()
                .map_err(|_| said(config.bad_setting("bank_outsiders", "expected node keys")))?,
            server: (!settings.text.is_empty())
                .then(|| Server::for_writing(&settings).map(Arc::new))
                .transpose()
                .map_err(said)?,
            retention: Retention::of(config)?,
            ..Self::embedded(config)
        })
    }

    pub(crate) fn store(&self, data: &Path, institution: InstitutionCode, chain: ChainId) -> Store {
        let (schema, owner) = if self.is_private_ledger {
            (format!("syndic_private_{:.8}", chain.to_string()), format!("chain {chain}"))
        } else {
            (format!("syndic_{institution}").to_lowercase(), format!("bank {institution} on chain {chain}"))
        };
        Store::new(self.server.clone().map(|server| Postgres { server, schema }), data, &owner)
    }

    pub(crate) fn note_fault(&self, error: Option<&Error>) {
        let text =
            |error| format!("customers' requests and the console's lists fail, because the bank store does: {error}");
        *self.fault.lock().unwrap_or_else(PoisonError::into_inner) = error.map(text);
    }

    pub(crate) fn fault(&self) -> Option<String> {
        self.fault.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
