//! The configuration file. `docs/reference/gateway-configuration.md` describes its keys.

use crate::books::Membership;
use crate::connection::{NodeAccess, read_text};
use crate::core_banking::CoreBankingConfig;
use crate::fault::Fault;
use crate::private::PrivateConfig;
use crate::screening::ScreeningConfig;
use crate::settings::Settings;
use crate::waiting::FILE_WAIT_MILLISECONDS_MAX;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use syndic_client::api::families::interbank::BundleMode;
use syndic_client::api::text::{AccountText, InstitutionText};
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::{LANES, LIFETIME_DEFAULT, LINES_MAX, Mode};

/// A checked configuration, whose paths are resolved.
pub struct Config {
    /// How the engine behaves.
    pub settings: Settings,
    /// The shared ledger's nodes.
    pub shared: NodeAccess,
    /// The key file that signs for the settlement account.
    pub key_file: PathBuf,
    /// The key files of the bank's sealing keys.
    pub sealing_key_files: Vec<PathBuf>,
    /// The screening hooks.
    pub screening: ScreeningConfig,
    /// The address of metrics and health checks.
    pub metrics: Option<SocketAddr>,
    /// The books.
    pub books: BooksConfig,
    /// With a core system, the API to which the bank's nodes forward the review of held payments.
    pub review_api: Option<ApiConfig>,
    /// The directory of the file.
    pub directory: PathBuf,
}

/// Which books a gateway serves.
pub enum BooksConfig {
    /// A private ledger, and the API to which its nodes forward.
    Private(Box<PrivateConfig>, ApiConfig),
    /// A core banking system.
    CoreBanking(Box<CoreBankingConfig>),
}

/// The table `[api]`.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ApiConfig {
    pub(crate) listen: SocketAddr,
    pub(crate) token_file: PathBuf,
    pub(crate) certificate: Option<PathBuf>,
    pub(crate) certificate_key: Option<PathBuf>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    bank: InstitutionText,
    other_banks: Vec<InstitutionText>,
    currencies: BTreeMap<String, u8>,
    metrics: Option<SocketAddr>,
    shared: Shared,
    #[serde(default)]
    sending: Sending,
    #[serde(default)]
    screening: ScreeningConfig,
    #[serde(default)]
    enquiries: Enquiries,
    api: Option<ApiConfig>,
    private: Option<PrivateConfig>,
    core_banking: Option<CoreBankingConfig>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Shared {
    nodes: Vec<String>,
    token_file: Option<PathBuf>,
    ca: Option<PathBuf>,
    client_certificate: Option<PathBuf>,
    settlement_account: AccountText,
    key_file: PathBuf,
    sealing_key_files: Vec<PathBuf>,
    #[serde(default)]
    all_events: bool,
}

#[derive(Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Sending {
    mode: BundleMode,
    lanes: u8,
    expires_seconds: u64,
    max_wait_seconds: u64,
    instant_seconds: u64,
    file_wait_seconds: u64,
    linger_milliseconds: u64,
    min_lines: u8,
}

#[derive(Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Enquiries {
    per_customer: u32,
    per_bank: u32,
}

impl Default for Sending {
    fn default() -> Self {
        Self {
            mode: BundleMode::Gross,
            lanes: 1,
            expires_seconds: LIFETIME_DEFAULT / 1000,
            max_wait_seconds: 60,
            instant_seconds: 20,
            file_wait_seconds: 6 * 60 * 60,
            linger_milliseconds: 0,
            min_lines: 1,
        }
    }
}

impl Default for Enquiries {
    fn default() -> Self {
        Self { per_customer: 100, per_bank: 100_000 }
    }
}

impl Config {
    /// Reads and checks a configuration file, but none of the files that it names.
    ///
    /// # Errors
    /// The first mistake.
    pub fn read(path: &Path) -> Result<Self, Fault> {
        let parsed = Self::parse(&read_text(path)?, path.parent().unwrap_or(Path::new("")));
        parsed.map_err(|reason| Fault::stopped(format!("{}: {reason}", path.display())))
    }

    fn parse(text: &str, directory: &Path) -> Result<Self, String> {
        let file: File = toml::from_str(text).map_err(|error| error.to_string().trim_end().to_owned())?;
        let settings = file.settings()?;
        let File { shared, mut screening, metrics, api, private, core_banking, .. } = file;
        if shared.sealing_key_files.is_empty() {
            return Err("`shared.sealing_key_files` must list at least one key file".to_owned());
        }
        let resolve = |path: Option<PathBuf>| path.map(|path| directory.join(path));
        screening.ca = resolve(screening.ca.take());
        screening.token_file = resolve(screening.token_file.take());
        let review_api =
            api.clone().filter(|_| core_banking.is_some()).map(|api| api.checked(directory)).transpose()?;
        let books = match (private, core_banking, api) {
            (Some(private), None, Some(api)) => {
                BooksConfig::Private(Box::new(private.resolve(directory)), api.checked(directory)?)
            }
            (None, Some(core_banking), _) => BooksConfig::CoreBanking(Box::new(core_banking)),
            _ => return Err("give either the tables [private] and [api], or the table [core_banking]".to_owned()),
        };
        Ok(Self {
            settings,
            key_file: directory.join(shared.key_file),
            sealing_key_files: shared.sealing_key_files.iter().map(|path| directory.join(path)).collect(),
            shared: NodeAccess {
                nodes: shared.nodes,
                token_file: resolve(shared.token_file),
                ca: resolve(shared.ca),
                client_certificate: resolve(shared.client_certificate),
            },
            screening,
            metrics,
            books,
            review_api,
            directory: directory.to_owned(),
        })
    }
}

impl File {
    fn settings(&self) -> Result<Settings, String> {
        let (sending, settlement_account) = (&self.sending, self.shared.settlement_account.0);
        if settlement_account.institution != self.bank.0 {
            return Err(format!("the settlement account {settlement_account} is not an account of {}", self.bank.0));
        }
        within("sending.lanes", sending.lanes.into(), 1..=u64::from(LANES))?;
        // A minute short of the ledger's limit, which leaves room for a clock that is ahead.
        within("sending.expires_seconds", sending.expires_seconds, 1..=3540)?;
        within("sending.max_wait_seconds", sending.max_wait_seconds, 0..=86_400)?;
        within("sending.instant_seconds", sending.instant_seconds, 1..=86_400)?;
        within("sending.file_wait_seconds", sending.file_wait_seconds, 0..=FILE_WAIT_MILLISECONDS_MAX / 1000)?;
        within("sending.linger_milliseconds", sending.linger_milliseconds, 0..=60_000)?;
        within("sending.min_lines", sending.min_lines.into(), 1..=LINES_MAX as u64)?;
        within("screening.timeout_milliseconds", self.screening.timeout_milliseconds, 1..=60_000)?;
        Ok(Settings {
            membership: self.membership()?,
            settlement_account,
            reads_all_events: self.shared.all_events,
            mode: if sending.mode == BundleMode::Net { Mode::Net } else { Mode::Gross },
            lanes: sending.lanes,
            lifetime_milliseconds: sending.expires_seconds * 1000,
            max_wait_milliseconds: sending.max_wait_seconds * 1000,
            instant_milliseconds: sending.instant_seconds * 1000,
            file_wait_milliseconds: sending.file_wait_seconds * 1000,
            linger_milliseconds: sending.linger_milliseconds,
            min_lines: sending.min_lines.into(),
            enquiries_per_customer: self.enquiries.per_customer,
            enquiries_per_bank: self.enquiries.per_bank,
        })
    }

    fn membership(&self) -> Result<Membership, String> {
        if self.other_banks.is_empty() || self.other_banks.contains(&self.bank) {
            return Err(format!("`other_banks` must list at least one bank, and not {}", self.bank.0));
        }
        let mut currencies = BTreeMap::new();
        for (code, decimals) in &self.currencies {
            let currency = code.parse::<AssetCode>().map_err(|error| format!("`currencies` has {code:?}: {error}"))?;
            currencies.insert(currency, *decimals);
        }
        if currencies.is_empty() {
            return Err(
                "`currencies` must list at least one currency with its decimals, such as { EUR = 2 }".to_owned()
            );
        }
        let other_banks = self.other_banks.iter().map(|bank| bank.0).collect();
        Ok(Membership { bank: self.bank.0, other_banks, currencies })
    }
}

impl ApiConfig {
    fn checked(self, directory: &Path) -> Result<Self, String> {
        if self.certificate.is_some() != self.certificate_key.is_some() {
            return Err("give both `api.certificate` and `api.certificate_key`, or neither".to_owned());
        }
        if self.certificate.is_none() && !self.listen.ip().is_loopback() {
            return Err(format!("`api.listen` is {}, so `api.certificate` is required", self.listen));
        }
        Ok(Self {
            listen: self.listen,
            token_file: directory.join(self.token_file),
            certificate: self.certificate.map(|path| directory.join(path)),
            certificate_key: self.certificate_key.map(|path| directory.join(path)),
        })
    }
}

fn within(key: &str, value: u64, range: RangeInclusive<u64>) -> Result<(), String> {
    if range.contains(&value) {
        return Ok(());
    }
    Err(format!("`{key}` is {value}, but must be from {} to {}", range.start(), range.end()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn example() -> &'static str {
        let page = include_str!("../../docs/reference/gateway-configuration.md");
        page.split("```toml\n").nth(1).unwrap().split("```").next().unwrap()
    }

    #[test]
    fn the_example_in_the_manual_is_valid_and_its_paths_are_relative_to_the_file() {
        let config = Config::parse(example(), Path::new("/etc/gateway")).unwrap();
        assert_eq!(config.key_file, Path::new("/etc/gateway/settlement.key"));
        assert_eq!(config.screening.token_file.unwrap(), Path::new("/etc/gateway/screening.token"));
        assert_eq!((config.settings.mode, config.settings.lifetime_milliseconds), (Mode::Gross, 20_000));
        assert!(matches!(config.books, BooksConfig::Private(..)));
    }

    #[test]
    fn the_example_in_the_package_is_valid() {
        let error = Config::parse(include_str!("../../deploy/packaging/gateway.toml"), Path::new("")).err();
        assert_eq!(error, None);
    }

    #[test]
    fn a_mistake_that_would_misdirect_or_expose_payments_is_refused() {
        for (right, wrong, expected) in [
            ("outgoing_url", "outgoing_uri", "unknown field `outgoing_uri`"),
            ("lanes = 1", "lanes = 0", "`sending.lanes` is 0"),
            ("lanes = 1", "lanes = 17", "from 1 to 16"),
            ("\"gross\"", "\"gros\"", "unknown variant"),
            ("bank = \"AB\"", "bank = \"XY\"", "not an account of XY"),
            ("[\"CD\", \"EF\"]", "[\"CD\", \"AB\"]", "and not AB"),
            ("EUR = 2", "eur = 2", "`currencies` has \"eur\""),
            ("127.0.0.1:7400", "0.0.0.0:7400", "`api.certificate` is required"),
            ("[\"sealing.key\"]", "[]", "at least one key file"),
        ] {
            let error = Config::parse(&example().replacen(right, wrong, 1), Path::new("")).err().unwrap();
            assert!(error.contains(expected), "{error}");
        }
    }
}
