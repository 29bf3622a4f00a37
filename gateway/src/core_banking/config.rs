//! The table `[core_banking]` of the gateway's configuration. `docs/integrate/core-banking.md` describes its keys.

use crate::connection::read_text;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fmt;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use syndic_types::families::alias::Alias;
use syndic_types::institution::InstitutionCode;

/// The listener for a core banking system, the database, and the names of banks and accounts in messages.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CoreBankingConfig {
    pub(super) listen: SocketAddr,
    pub(super) token_file: PathBuf,
    pub(super) certificate: Option<PathBuf>,
    pub(super) certificate_key: Option<PathBuf>,
    pub(super) client_ca: Option<PathBuf>,
    pub(super) suspense_account: String,
    /// By default only with line version 2: a gateway of 0.3.0 would reject the repeat of a payment that this one accepted.
    pub(super) derive_uetrs: Option<bool>,
    pub(super) database: DatabaseConfig,
    #[serde(default)]
    pub(super) banks: BTreeMap<String, BankConfig>,
}

impl CoreBankingConfig {
    /// The BIC and the IBAN pattern that are configured for a bank.
    pub(crate) fn names_of(&self, bank: InstitutionCode) -> [Option<Alias>; 2] {
        let Some(own) = self.banks.get(bank.as_str()) else { return [None, None] };
        [&own.bic, &own.iban].map(|text| text.as_ref()?.parse().ok())
    }
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DatabaseConfig {
    pub(super) url: String,
    pub(super) schema: Option<String>,
    pub(super) password_file: Option<PathBuf>,
    pub(super) ca: Option<PathBuf>,
    pub(super) client_certificate: Option<PathBuf>,
}

/// Leaves out the URL, which may contain a password.
impl fmt::Debug for DatabaseConfig {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("DatabaseConfig").field("schema", &self.schema).finish_non_exhaustive()
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct BankConfig {
    pub(super) bic: Option<String>,
    pub(super) iban: Option<String>,
}

/// A file's text without the white space around it.
pub(super) fn read_secret(directory: &Path, file: &Path) -> Result<String, String> {
    read_text(&directory.join(file)).map_err(|fault| fault.to_string())
}
