//! `syndic-gateway replace-key`, and the search for proxy accounts that have another key than the gateway's.
//!
//! - each account changes in one transaction, and the ledger shows what is left, so an interrupted run can be repeated;
//! - proxy accounts change only after their banks' operator keys: until then, the old key could open more of them, or start
//!   a key recovery for one that has changed.

use super::PrivateConfig;
use super::ledger::{Ledger, Verdict};
use super::node::{Nodes, unavailable};
use super::setup::{set_up_through, signs_alone};
use crate::books::Membership;
use crate::fault::Fault;
use std::path::Path;
use syndic_client::api::account::{Account, AccountStatus, AccountsQuery, WeightedKey};
use syndic_client::api::gateway::{GatewayInfo, PROXY_RECORD};
use syndic_client::api::institution::InstitutionStatus;
use syndic_client::interbank::private_ledger::{position_account, suspense_account};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::families::authority;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};

const ACCOUNTS_PER_PAGE: u32 = 1_000;
const CHANGES_PER_PROPOSAL: usize = 16;
/// How many accounts a report names.
const NAMED_MAX: usize = 20;

/// Gives everything that the old key controls to the configured key, and then runs `setup`. Repeating it is safe.
///
/// # Errors
/// No node answers, or the old key still controls something; the report then says what to do.
pub async fn replace_key(config: &PrivateConfig, membership: &Membership, old_file: &Path) -> Result<String, Fault> {
    let old = Nodes::new(&PrivateConfig { key_file: old_file.to_owned(), ..config.clone() })?;
    let new = Nodes::new(config)?;
    if old.key() == new.key() {
        return Err(Fault::stopped("`private.key_file` still has the old key: put the new key there first"));
    }
    let mut replacement = Replacement { old, new, changed: 0, failures: Findings::default() };
    replacement.change_internal_accounts(membership.bank).await?;
    let mut missing = replacement.missing_proposals(membership.bank).await?;
    if missing.is_empty() {
        replacement.change_proxies(membership).await?;
    }
    let Replacement { new, changed, failures, .. } = replacement;
    missing.extend(failures.lines());
    let done = format!("accounts that got the new key: {changed}");
    if !missing.is_empty() {
        let steps = missing.join("\n- ");
        return Err(Fault::stopped(format!(
            "the key is not replaced everywhere yet ({done}); repeat this command after these steps:\n- {steps}"
        )));
    }
    Ok(format!("{done}\n{}", set_up_through(new, config, membership).await?))
}

/// A line for each proxy account that does not have exactly the gateway's key.
pub(super) async fn stale_proxy_steps(nodes: &Nodes, membership: &Membership) -> Result<Vec<String>, Fault> {
    let (mut search, mut findings) = (StaleProxies::of(nodes, membership).await?, Findings::default());
    while let Some(accounts) = search.next_page(nodes).await? {
        for own in accounts.iter().filter(|own| !own.keys.is_empty()) {
            findings.add(format!("proxy account {} has another key", own.account));
        }
    }
    let mut steps = findings.lines();
    if !steps.is_empty() {
        steps.push("run: syndic-gateway replace-key --config FILE --old-key FILE".to_owned());
    }
    Ok(steps)
}

fn has_key(keys: &[WeightedKey], key: &str) -> bool {
    keys.iter().any(|each| each.key == key)
}

struct Replacement {
    old: Nodes,
    new: Nodes,
    changed: usize,
    failures: Findings,
}

impl Replacement {
    async fn change_internal_accounts(&mut self, bank: InstitutionCode) -> Result<(), Fault> {
        let mut accounts = Vec::new();
        for account in [position_account(bank), suspense_account(bank)] {
            accounts.push(self.new.client.account(&account.to_string()).await.map_err(unavailable)?);
        }
        let (old, new) = (self.old.key().to_string(), self.new.key().to_string());
        accounts.retain(|own| has_key(&own.keys, &old) || !has_key(&own.keys, &new));
        self.change(accounts).await
    }

    /// The commands that take the institutions from the old key. They need the bank's operator keys, which no gateway has.
    async fn missing_proposals(&self, bank: InstitutionCode) -> Result<Vec<String>, Fault> {
        let (old, new) = (self.old.key().to_string(), self.new.key());
        let institutions = self.new.client.institutions().await.map_err(unavailable)?.institutions;
        let options: Vec<String> = institutions
            .iter()
            .filter(|own| own.status != InstitutionStatus::Removed && has_key(&own.operator_keys, &old))
            .map(|own| format!("--operator-key {}={new}", own.code))
            .collect();
        let command =
            |some: &[String]| format!("run, and vote for it: syndic proposal create --by {bank} {}", some.join(" "));
        Ok(options.chunks(CHANGES_PER_PROPOSAL).map(command).collect())
    }

    async fn change_proxies(&mut self, membership: &Membership) -> Result<(), Fault> {
        let mut search = StaleProxies::of(&self.new, membership).await?;
        while let Some(accounts) = search.next_page(&self.new).await? {
            let (keyless, others): (Vec<Account>, Vec<Account>) =
                accounts.into_iter().partition(|own| own.keys.is_empty());
            self.suspend(&keyless).await?;
            self.change(others).await?;
        }
        Ok(())
    }

    /// The new key already signs for accounts without keys, but a thief may have added mandates and standing orders.
    async fn suspend(&mut self, accounts: &[Account]) -> Result<(), Fault> {
        let mut transactions: Vec<Vec<Instruction>> = Vec::new();
        for own in accounts {
            let account = own.account.parse::<AccountId>().map_err(unavailable)?;
            transactions.push(vec![authority::Instruction::Suspend { account }.into()]);
        }
        for (own, verdict) in accounts.iter().zip(self.new.submit(transactions).await?) {
            if let Verdict::Refused { message, .. } = verdict {
                self.failures.add(format!("{}: {message}", own.account));
            }
        }
        Ok(())
    }

    /// Leaves accounts with only the new key, and suspends their mandates and standing orders: a thief may have added any of these.
    async fn change(&mut self, accounts: Vec<Account>) -> Result<(), Fault> {
        let mut rest = accounts;
        for signer in [&self.old, &self.new] {
            let key = signer.key().to_string();
            let (signed, others): (Vec<Account>, Vec<Account>) =
                rest.into_iter().partition(|own| signs_alone(&key, &own.keys, own.threshold));
            rest = others;
            let mut transactions: Vec<Vec<Instruction>> = Vec::new();
            for own in &signed {
                let account = own.account.parse::<AccountId>().map_err(unavailable)?;
                let set_keys = Instruction::AccountSetKeys { account, keys: KeySet::single(self.new.key()) };
                transactions.push(vec![authority::Instruction::Suspend { account }.into(), set_keys]);
            }
            let verdicts = signer.submit(transactions).await?;
            for (own, verdict) in signed.iter().zip(verdicts) {
                match verdict {
                    Verdict::Refused { message, .. } => self.failures.add(format!("{}: {message}", own.account)),
                    Verdict::Applied(..) | Verdict::Claimed(_) => self.changed += 1,
                }
            }
        }
        self.new.require_height(self.old.required_height());
        for own in rest {
            self.failures.add(format!(
                "neither key signs for {}: give its key as --old-key, or use `syndic key-recovery`",
                own.account
            ));
        }
        Ok(())
    }
}

/// A cursor over the open proxy accounts that do not have exactly the gateway's key.
struct StaleProxies {
    /// The banks that are left; the last one is being read.
    banks: Vec<InstitutionCode>,
    after: Option<String>,
    /// Tells the proxy accounts among the bank's own, if it can have any.
    own: Option<GatewayInfo>,
}

impl StaleProxies {
    /// It includes banks that are no longer configured, whose proxy accounts can still be paid.
    async fn of(nodes: &Nodes, membership: &Membership) -> Result<Self, Fault> {
        let (institutions, mut banks) =
            (nodes.client.institutions().await.map_err(unavailable)?.institutions, Vec::new());
        for own in institutions {
            let code = own.code.parse::<InstitutionCode>().map_err(unavailable)?;
            if own.node_key.is_none()
                && (membership.other_banks.contains(&code)
                    || nodes.record(Actor::Institution(code), PROXY_RECORD).await?.is_some())
            {
                banks.push(code);
            }
        }
        let own = nodes.client.gateway().await.map_err(unavailable)?.filter(|own| own.shared_numbers.is_some());
        banks.extend(own.as_ref().map(|own| own.bank.0));
        Ok(Self { banks, after: None, own })
    }

    async fn next_page(&mut self, nodes: &Nodes) -> Result<Option<Vec<Account>>, Fault> {
        let Some(bank) = self.banks.last().map(ToString::to_string) else { return Ok(None) };
        let query = AccountsQuery {
            institution: Some(bank),
            after: self.after.take(),
            limit: Some(ACCOUNTS_PER_PAGE),
            label: None,
        };
        let page = nodes.client.accounts(&query).await.map_err(unavailable)?;
        nodes.check_scope()?;
        self.after = page.next;
        if self.after.is_none() {
            self.banks.pop();
        }
        let (key, mut accounts) = (nodes.key().to_string(), page.accounts);
        accounts.retain(|own| {
            own.status != AccountStatus::Closed && !matches!(own.keys.as_slice(), [only] if only.key == key)
        });
        if let Some(gateway) = &self.own {
            let is_proxy = |id: AccountId| id.institution != gateway.bank.0 || gateway.is_proxy(id);
            accounts.retain(|own| own.account.parse().is_ok_and(is_proxy));
        }
        Ok(Some(accounts))
    }
}

/// Lines of a report, each about one account.
#[derive(Default)]
struct Findings {
    named: Vec<String>,
    more: usize,
}

impl Findings {
    fn add(&mut self, line: String) {
        if self.named.len() < NAMED_MAX {
            self.named.push(line);
        } else {
            self.more += 1;
        }
    }

    fn lines(self) -> Vec<String> {
        let Self { mut named, more } = self;
        named.extend((more > 0).then(|| format!("further accounts like these: {more}")));
        named
    }
}
