//! The bank directory.

use super::{Client, ClientError};
use crate::api::account::AccountsQuery;
use crate::api::addressing::{Banks, iban};
use crate::api::families::alias::{ALIASES, ALIASES_QUERY, AliasOwners, Aliases, AliasesQuery};
use crate::api::families::directory::{BANKS, BankList};
use crate::api::page::PAGE_LIMIT_MAX;
use syndic_types::account::AccountId;
use syndic_types::families::directory::{Directory, IbanPattern, NumberRange};
use syndic_types::institution::InstitutionCode;

/// How many accounts' aliases are read at once.
const LOOKUPS_AT_ONCE: usize = 16;
/// The most aliases that a node resolves from one URL.
const ALIASES_IN_URL_MAX: usize = 100;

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

    /// The banks' profiles with what they have recorded beside them. Internal to Syndic's crates.
    ///
    /// # Errors
    /// The request failed.
    #[doc(hidden)]
    pub async fn addressing(&self) -> Result<Banks, ClientError> {
        Banks::of(&self.banks().await?).map_err(|error| self.unreadable(&error.to_string()))
    }

    /// The owners of up to 1,000 aliases, with an id of its own for each branch's customer at a bank that has several IBAN
    /// patterns. Internal to Syndic's crates.
    ///
    /// # Errors
    /// A request failed.
    #[doc(hidden)]
    pub async fn alias_owners(&self, request: &Aliases) -> Result<AliasOwners, ClientError> {
        let mut answer: AliasOwners = self.query(ALIASES_QUERY, request).await?;
        let mut ibans = Vec::new();
        for (text, owners) in request.aliases.iter().zip(&mut answer.owners) {
            let account = owners.iter().find_map(|owner| owner.parse::<AccountId>().ok());
            ibans.extend(iban(text).zip(account).map(|(iban, account)| (iban, account, owners)));
        }
        if ibans.is_empty() {
            return Ok(answer);
        }
        let banks = self.addressing().await?;
        ibans.retain(|(_, account, _)| banks.reads_v3(account.institution) && banks.has_several_ibans(*account));
        for some in ibans.chunks_mut(ALIASES_IN_URL_MAX) {
            let aliases = some.iter().map(|(iban, ..)| iban.as_str()).collect::<Vec<_>>().join(",");
            let apart: AliasOwners = self.fetch(ALIASES_QUERY, &serde_json::json!({ "aliases": aliases })).await?;
            some.iter_mut().zip(apart.owners).for_each(|((.., owners), found)| **owners = found);
        }
        Ok(answer)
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
