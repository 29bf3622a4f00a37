//! The bank directory.

use super::{Client, ClientError};
use crate::api::account::AccountsQuery;
use crate::api::families::alias::{ALIASES, Aliases, AliasesQuery};
use crate::api::families::directory::{BANKS, BankList};
use crate::api::page::PAGE_LIMIT_MAX;
use syndic_types::account::AccountId;
use syndic_types::families::directory::{Directory, IbanPattern, NumberRange};
use syndic_types::institution::InstitutionCode;

/// How many accounts' aliases are read at once.
const LOOKUPS_AT_ONCE: usize = 16;

impl Client {
    /// The reason why a bank must not publish some IBAN patterns, if this ledger has one: they would give an alias of one
    /// account to another, or the credential cannot rule that out. Internal to Syndic's crates.
    ///
    /// # Errors
    /// A request failed.
    #[doc(hidden)]
    pub async fn pattern_conflict(
        &self,
        institution: InstitutionCode,
        patterns: &[IbanPattern],
    ) -> Result<Option<String>, ClientError> {
        if patterns.is_empty() {
            return Ok(None);
        }
        let bank = institution.to_string();
        if self.status().await?.credential.is_some_and(|own| own.scope != "all" && own.scope != bank) {
            return Ok(Some(format!("checking the IBANs of {bank} needs a credential for all its accounts")));
        }
        let mut query =
            AccountsQuery { institution: Some(bank), after: None, limit: Some(PAGE_LIMIT_MAX), label: None };
        loop {
            let page = self.accounts(&query).await?;
            for some in page.accounts.chunks(LOOKUPS_AT_ONCE) {
                let lookups: Vec<_> =
                    some.iter().map(|own| self.alias_conflict(institution, &own.account, patterns)).collect();
                let found = futures::future::try_join_all(lookups).await?;
                if let Some(conflict) = found.into_iter().flatten().next() {
                    return Ok(Some(conflict));
                }
            }
            query.after = page.next;
            if query.after.is_none() {
                return Ok(None);
            }
        }
    }

    async fn alias_conflict(
        &self,
        institution: InstitutionCode,
        owner: &str,
        patterns: &[IbanPattern],
    ) -> Result<Option<String>, ClientError> {
        let listed: Aliases = self.fetch(ALIASES, &AliasesQuery { owner: owner.to_owned() }).await?;
        Ok(listed.aliases.iter().find_map(|iban| {
            let number = patterns.iter().find_map(|pattern| pattern.number(iban))?;
            let other = AccountId { institution, number }.to_string();
            (other != owner).then(|| {
                format!(
                    "{iban} is an alias of {owner}, but the IBAN pattern gives it to {other}: choose another pattern, or \
                     remove the alias once nobody pays to it"
                )
            })
        }))
    }

    /// `GET /v1/banks`; empty if the node is of a release without it. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The request failed.
    #[doc(hidden)]
    pub async fn banks(&self) -> Result<BankList, ClientError> {
        match self.fetch(BANKS, &()).await {
            Err(ClientError::Problem(problem)) if problem.status == 404 => Ok(BankList::default()),
            answer => answer,
        }
    }

    /// A bank's first account in a range, open or closed. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The request failed.
    #[doc(hidden)]
    pub async fn first_account(
        &self,
        institution: InstitutionCode,
        range: NumberRange,
    ) -> Result<Option<AccountId>, ClientError> {
        let after = range.before().map(|number| AccountId { institution, number }.to_string());
        let query = AccountsQuery { institution: Some(institution.to_string()), after, limit: Some(1), label: None };
        let first = self.accounts(&query).await?.accounts.first().map(|first| first.account.parse::<AccountId>());
        let first = first
            .transpose()
            .map_err(|error| ClientError::Answer { url: self.node().to_owned(), reason: error.to_string() })?;
        Ok(first.filter(|account| account.number <= range.last))
    }

    /// The banks' profiles. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The request failed.
    #[doc(hidden)]
    pub async fn directory(&self) -> Result<Directory, ClientError> {
        let directory = self.banks().await?.directory();
        directory.map_err(|error| ClientError::Answer { url: self.node().to_owned(), reason: error.to_string() })
    }
}
