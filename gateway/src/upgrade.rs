//! `syndic-gateway upgrade`: publishes that all of a bank's gateways read the newest lines.

use crate::config::{BooksConfig, Config};
use crate::connection::read_key;
use crate::fault::Fault;
use crate::shared::node::SharedNodes;
use crate::shared::{SharedLedger, Submitted};
use std::time::Duration;
use syndic_client::api::addressing::line_version_3_record;
use syndic_client::api::families::interbank::views::InterbankQuery;
use syndic_client::api::text::InstitutionText;
use syndic_client::client::Client;
use syndic_client::submission::valid_for;
use syndic_types::asset::AssetCode;
use syndic_types::families::Described;
use syndic_types::families::alias::Alias;
use syndic_types::families::directory::{BooksKind, IbanPattern, Instruction, LINE_VERSION_NEWEST, Profile};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction as Any};

const VALIDITY: Duration = Duration::from_secs(60);
/// How long a starting gateway tries to publish.
const START_TIMEOUT: Duration = Duration::from_secs(20);
/// How long other banks' gateways take to read and copy a new profile. Until then, they may reject payments to this bank.
const SPREADING: Duration = Duration::from_secs(3);

/// What a gateway publishes for its bank.
pub struct Upgrade {
    shared: SharedNodes,
    client: Client,
    private: Option<Client>,
    bank: InstitutionCode,
    currency: AssetCode,
    /// The configured BIC and IBAN pattern of the bank.
    names: [Option<Alias>; 2],
}

impl Upgrade {
    /// Reads the files that a configuration names.
    ///
    /// # Errors
    /// One of them is unusable.
    pub fn new(config: &Config) -> Result<Self, Fault> {
        let shared = SharedNodes::new(config.shared.client()?, read_key(&config.key_file)?, config.settings.clone());
        let (bank, currencies) = (config.settings.membership.bank, &config.settings.membership.currencies);
        let currency = *currencies.keys().next().ok_or_else(|| Fault::stopped("`currencies` is empty"))?;
        let (private, names) = match &config.books {
            BooksConfig::Private(own, _) => (Some(own.access().client()?), [None, None]),
            BooksConfig::CoreBanking(own) => (None, own.names_of(bank)),
        };
        Ok(Self { shared, client: config.shared.client()?, private, bank, currency, names })
    }

    /// Publishes, and returns a report. Repeating it is safe.
    ///
    /// # Errors
    /// No node answers, a ledger has an older protocol or an alias that contradicts an IBAN pattern, or the shared ledger refuses.
    pub async fn publish(&self) -> Result<String, Fault> {
        let (plain, named) = (self.announcement([None, None]), self.announcement(self.names.clone()));
        for (name, client) in [("shared", Some(&self.client)), ("private", self.private.as_ref())] {
            if let Some(client) = client
                && client.status().await.map_err(Fault::unavailable)?.protocol.in_force < plain.since()
            {
                return Err(Fault::stopped(format!("activate protocol {} on the {name} ledger first", plain.since())));
            }
        }
        self.check_patterns().await?;
        let mut report = match self.record_version_3().await? {
            None => format!("{} has published that its gateways read line version 3", self.bank),
            Some(refusal) => format!(
                "{} has published that its gateways read line version {LINE_VERSION_NEWEST}; for version 3, give \
                 `shared.key_file` the permission `record` and repeat this ({refusal})",
                self.bank
            ),
        };
        let mut outcome = self.shared.submit(named.clone().into(), valid_for(VALIDITY)).await?;
        if let Submitted::Refused { message, .. } = &outcome
            && named != plain
        {
            report = format!("{report}, but not its BIC and IBAN pattern: {message}");
            outcome = self.shared.submit(plain.into(), valid_for(VALIDITY)).await?;
        }
        if let Submitted::Refused { message, .. } = outcome {
            return Err(Fault::stopped(format!("the shared ledger refused the line version: {message}")));
        }
        Ok(report)
    }

    /// Version 3 is a record, because a private ledger of protocol 5 could not copy a profile that had it. Returns the refusal.
    async fn record_version_3(&self) -> Result<Option<String>, Fault> {
        let record = Any::RecordPut {
            by: Actor::Account(self.shared.settlement_account(self.currency).await?),
            document: line_version_3_record(),
            topic: "line version 3".parse().unwrap_or_default(),
            supersedes: None,
        };
        Ok(match self.shared.submit(record, valid_for(VALIDITY)).await? {
            Submitted::Refused { code, message } if code != "record_exists" => Some(message),
            _ => None,
        })
    }

    /// Until the upgrade, a private ledger accepts aliases that contradict the bank's published patterns.
    async fn check_patterns(&self) -> Result<(), Fault> {
        let directory = self.client.directory().await.map_err(Fault::unavailable)?;
        let mut patterns: Vec<IbanPattern> = directory.get(self.bank).into_iter().flat_map(Profile::patterns).collect();
        let [_, configured] = &self.names;
        patterns.extend(configured.as_ref().and_then(|text| IbanPattern::parse(text.as_str())));
        for (name, client) in [("shared", Some(&self.client)), ("private", self.private.as_ref())] {
            if let Some(client) = client
                && let Some(conflict) =
                    client.pattern_conflict(self.bank, &patterns).await.map_err(Fault::unavailable)?
            {
                return Err(Fault::stopped(format!("on the {name} ledger, {conflict}")));
            }
        }
        Ok(())
    }

    /// Publishes for a bank that has never sent a bundle. A gateway works without it, so a failure is only logged.
    pub(crate) async fn at_start(&self) {
        let late = |_| Err(Fault::unavailable("no node answered in time"));
        if let Err(fault) = tokio::time::timeout(START_TIMEOUT, self.publish_if_new()).await.unwrap_or_else(late) {
            tracing::warn!("the line version is unchanged: {fault}; `syndic-gateway upgrade` publishes the newest");
        }
    }

    async fn publish_if_new(&self) -> Result<(), Fault> {
        let banks = self.client.addressing().await.map_err(Fault::unavailable)?;
        if banks.reads_v3(self.bank) {
            return Ok(());
        }
        // Every gateway sends empty bundles when it starts, also to banks that have none yet.
        let query = InterbankQuery { from: Some(InstitutionText(self.bank)), ..InterbankQuery::default() };
        if !self.client.interbank_channels(&query).await.map_err(Fault::unavailable)?.channels.is_empty() {
            let release = if banks.reads_v2(self.bank) { "0.4.0" } else { "0.3.0" };
            return Err(Fault::stopped(format!("the bank may still have a gateway of release {release}")));
        }
        let report = self.publish().await?;
        tracing::info!("{report}");
        tokio::time::sleep(SPREADING).await;
        Ok(())
    }

    fn announcement(&self, [bic, iban]: [Option<Alias>; 2]) -> Instruction {
        let books = if self.private.is_some() { BooksKind::PrivateLedger } else { BooksKind::Core };
        let (institution, currency) = (self.bank, self.currency);
        Instruction::Announce { institution, currency, books, line_version: LINE_VERSION_NEWEST, bic, iban }
    }
}
