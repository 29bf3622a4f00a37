//! The accounts of a file: which are missing, who can sign for the payers, and opening those that are missing.

use super::orders::Order;
use super::other_banks::credited;
use crate::failure::parse;
use crate::failure::{Exit, Failure};
use crate::feedback::Progress;
use crate::sending::send_all;
use crate::signing_key::SigningKey;
use futures::StreamExt;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use syndic_client::api::account::{Account, AccountStatus, AccountsAnswer, AccountsRequest, FreezeGrade};
use syndic_client::api::families::restricted_key::{
    KeyPermission, RESTRICTED_KEYS, RestrictedKey, RestrictedKeyPage, RestrictedKeysQuery,
};
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::api::page::PAGE_LIMIT_MAX;
use syndic_client::api::payment_check::PayerQuery;
use syndic_client::api::problem::ProblemKind;
use syndic_client::api::routes::ACCOUNTS_QUERY;
use syndic_client::api::text::AccountText;
use syndic_client::client::{Client, ClientError};
use syndic_client::tasks::keys::is_unavailable;
use syndic_types::account::{AccountId, KeySet, Label, WeightedKey};
use syndic_types::codec::List;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Actor, Instruction};

/// How many accounts are asked for at once.
const QUESTIONS_AT_ONCE: usize = 32;
/// How many accounts one transaction opens.
const OPENED_AT_ONCE: usize = 64;
/// How many such transactions are on their way at once.
const OPENINGS_AT_ONCE: usize = 8;
/// How long one of them may take.
const OPENING_PATIENCE: Duration = Duration::from_secs(120);

/// What the ledger says about the accounts of a file.
#[derive(Debug, Default)]
pub struct Accounts {
    /// The keys of the payers that exist.
    pub known: BTreeMap<AccountId, KeySet>,
    /// Those that are frozen or closed.
    pub restricted: BTreeMap<AccountId, (AccountStatus, Option<FreezeGrade>)>,
    /// Those that do not exist.
    pub missing: BTreeSet<AccountId>,
    /// Those outside the credential's scope.
    pub hidden: BTreeSet<AccountId>,
    /// The ledger's gateway, if it has one and an order goes to another institution.
    pub gateway: Option<GatewayInfo>,
    /// The proxy accounts that the gateway has yet to open. They count as hidden, not as missing.
    pub(crate) new_payees: BTreeSet<AccountId>,
    /// The payers for which only a restricted key was given, with that key. It signs transfers, but no payout.
    pub delegated: BTreeMap<AccountId, RestrictedKey>,
}

impl Accounts {
    /// Asks for every account of the orders, and which of the keys are restricted keys of their payers.
    pub async fn look_up(client: &Client, orders: &[Order], keys: &[SigningKey]) -> Result<Self, Failure> {
        let mut all = BTreeSet::new();
        all.extend(orders.iter().flat_map(|order| [order.payer, order.payee]));
        let progress = Progress::start(u64::try_from(all.len()).unwrap_or(u64::MAX), "accounts looked up");
        let (payers, mut accounts) = (payers_of(orders), Self::default());
        accounts.gateway =
            client.gateway_for(orders.first().map(|order| (order.payer, credited(order))).as_slice()).await?;
        let payees: Vec<AccountId> = all.difference(&payers).copied().collect();
        for some in payees.chunks(PAGE_LIMIT_MAX as usize) {
            let request = AccountsRequest { accounts: some.iter().copied().map(AccountText).collect() };
            // A node of release 0.1.0 is asked for each account by itself.
            let Ok(answer) = client.query::<AccountsAnswer>(ACCOUNTS_QUERY, &request).await else { break };
            accounts.missing.extend(answer.missing.iter().map(|account| account.0));
            accounts.hidden.extend(answer.hidden.iter().map(|account| account.0));
            accounts
                .restricted
                .extend(answer.restricted.iter().map(|found| (found.account.0, (found.status, found.freeze_grade))));
            some.iter().for_each(|account| _ = all.remove(account));
            progress.advance(some.len() as u64);
        }
        let queries: Vec<PayerQuery> =
            payers.iter().map(|payer| PayerQuery { account: AccountText(*payer), assets: Vec::new() }).collect();
        let states = match client.payers(&queries).await {
            Err(error) if is_unavailable(&error) => Vec::new(),
            states => states?,
        };
        for (payer, state) in payers.iter().zip(states) {
            match state.account {
                Some(found) => accounts.add(*payer, &found)?,
                None => _ = accounts.missing.insert(*payer),
            }
            all.remove(payer);
            progress.advance(1);
        }
        let ask = async |account: AccountId| (account, client.account(&account.to_string()).await);
        let mut answers = futures::stream::iter(all).map(ask).buffer_unordered(QUESTIONS_AT_ONCE);
        while let Some((account, answer)) = answers.next().await {
            progress.advance(1);
            match answer {
                Ok(found) => accounts.add(account, &found)?,
                Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => {
                    accounts.missing.insert(account);
                }
                // A payee outside the credential's scope: the ledger will say whether it can be paid.
                Err(ClientError::Problem(problem)) if problem.status == 403 && !payers.contains(&account) => {
                    accounts.hidden.insert(account);
                }
                Err(error) => return Err(error.into()),
            }
        }
        progress.finish();
        // Only their own bank knows them.
        for order in
            orders.iter().filter(|order| (order.is_deposit() || order.is_pull()) && !payers.contains(&order.payee))
        {
            accounts.missing.remove(&order.payee);
            // A customer who has moved there has left a closed account behind.
            if matches!(accounts.restricted.get(&order.payee), Some((AccountStatus::Closed, _))) {
                accounts.restricted.remove(&order.payee);
            }
            accounts.hidden.insert(order.payee);
        }
        if !keys.is_empty() {
            accounts.find_delegated(client, orders, keys).await?;
        }
        Ok(accounts)
    }

    fn add(&mut self, account: AccountId, found: &Account) -> Result<(), Failure> {
        self.known.insert(account, key_set(found)?);
        if found.status != AccountStatus::Active {
            self.restricted.insert(account, (found.status, found.freeze_grade));
        }
        Ok(())
    }

    /// Looks for a restricted key with the transfer permission for each payer whose own keys were not given. Direct debits
    /// need the collect permission too, which alone cannot record decisions and refusals.
    async fn find_delegated(&mut self, client: &Client, orders: &[Order], keys: &[SigningKey]) -> Result<(), Failure> {
        let (able, given) = (self.signers(orders, keys), BTreeSet::from_iter(keys.iter().map(SigningKey::public)));
        let collects = orders.iter().any(|order| order.debit.is_some());
        let mut others = payers_of(orders);
        others.retain(|payer| self.known.contains_key(payer) && !able.contains_key(payer));
        let ask = async |payer: AccountId| {
            let query = RestrictedKeysQuery { owner: Actor::Account(payer).into(), after: None };
            (payer, client.pages::<RestrictedKeyPage>(RESTRICTED_KEYS, &query).all().await)
        };
        let mut answers = futures::stream::iter(others).map(ask).buffer_unordered(QUESTIONS_AT_ONCE);
        while let Some((payer, answer)) = answers.next().await {
            let granted = match answer {
                Err(error) if is_unavailable(&error) => continue,
                page => page?.keys,
            };
            let may_pay = |each: &RestrictedKey| {
                let may = |permission| each.terms.permissions.contains(&permission);
                given.contains(&each.key.0)
                    && may(KeyPermission::Transfer)
                    && (!collects || may(KeyPermission::Collect))
            };
            self.delegated.extend(granted.into_iter().find(may_pay).map(|key| (payer, key)));
        }
        Ok(())
    }

    /// Whether an order credits a customer of another bank.
    pub fn pays_other_bank(&self, order: &Order) -> bool {
        self.gateway.as_ref().is_some_and(|gateway| gateway.is_proxy(credited(order)))
    }

    /// Leaves the missing proxy accounts to the gateway, so that no other key opens one.
    pub fn set_new_payees_aside(&mut self) {
        let Some(gateway) = &self.gateway else { return };
        (self.new_payees, self.missing) =
            self.missing.iter().copied().partition::<BTreeSet<AccountId>, _>(|account| gateway.is_proxy(*account));
        self.hidden.extend(&self.new_payees);
    }

    /// Leaves out missing accounts that no order names: nobody asked for them.
    pub fn keep_missing_of<'a>(&mut self, orders: impl Iterator<Item = &'a Order>) {
        self.missing = orders
            .flat_map(|order| [order.payer, order.payee])
            .filter(|account| self.missing.contains(account))
            .collect();
    }

    /// For each payer the given keys that act for it; payers for whom none suffice are left out.
    pub fn signers(&self, orders: &[Order], keys: &[SigningKey]) -> BTreeMap<AccountId, Vec<SigningKey>> {
        let by_public: BTreeMap<_, _> = keys.iter().map(|key| (key.public(), key)).collect();
        let signers_of = |payer: AccountId| {
            if let Some(granted) = self.delegated.get(&payer) {
                return Some((payer, vec![by_public.get(&granted.key.0).copied()?.clone()]));
            }
            let set = self.known.get(&payer)?;
            let fitting: Vec<SigningKey> =
                set.keys.iter().filter_map(|known| by_public.get(&known.key).copied()).cloned().collect();
            let public: Vec<_> = fitting.iter().map(SigningKey::public).collect();
            set.is_met_by(&public).then_some((payer, fitting))
        };
        payers_of(orders).into_iter().filter_map(signers_of).collect()
    }

    /// Opens all missing accounts: payers for `payer_key`, others for the operator key of their institution.
    pub async fn open_missing(
        &mut self,
        client: &Client,
        payers: &BTreeSet<AccountId>,
        payer_key: Option<&SigningKey>,
        operators: &BTreeMap<InstitutionCode, SigningKey>,
    ) -> Result<(), Failure> {
        let mut by_institution: BTreeMap<InstitutionCode, Vec<(AccountId, KeySet)>> = BTreeMap::new();
        for account in &self.missing {
            let code = account.institution;
            let operator = operators.get(&code).ok_or_else(|| no_operator(*account))?;
            let holder = if payers.contains(account) { payer_key.unwrap_or(operator) } else { operator };
            by_institution.entry(code).or_default().push((*account, KeySet::single(holder.public())));
        }
        let total = u64::try_from(self.missing.len()).unwrap_or(u64::MAX);
        let progress = Progress::start(total, "accounts opened");
        let jobs: Vec<(&SigningKey, Vec<(AccountId, KeySet)>)> = by_institution
            .iter()
            .filter_map(|(code, accounts)| Some((operators.get(code)?, accounts)))
            .flat_map(|(key, accounts)| accounts.chunks(OPENED_AT_ONCE).map(move |chunk| (key, chunk.to_vec())))
            .collect();
        let open = async |(key, accounts): (&SigningKey, Vec<(AccountId, KeySet)>)| {
            let result = open_some(client, key, &accounts).await;
            progress.advance(u64::try_from(accounts.len()).unwrap_or_default());
            result.map(|()| accounts)
        };
        let mut openings = futures::stream::iter(jobs).map(open).buffer_unordered(OPENINGS_AT_ONCE);
        while let Some(opened) = openings.next().await {
            for (account, keys) in opened? {
                self.missing.remove(&account);
                self.known.insert(account, keys);
            }
        }
        progress.finish();
        Ok(())
    }
}

/// The payers of some orders. Collecting would first copy one for each order.
pub fn payers_of<'a>(orders: impl IntoIterator<Item = &'a Order>) -> BTreeSet<AccountId> {
    let mut payers = BTreeSet::new();
    payers.extend(orders.into_iter().map(|order| order.payer));
    payers
}

/// The failure for a missing account whose institution's operator key was not given.
pub fn no_operator(account: AccountId) -> Failure {
    let code = account.institution;
    Failure::usage(format!("account {account} does not exist, and no operator key was given to open it")).hint(format!(
        "check the number; if it is correct, add --operator-key {code}=FILE with the operator key of {code}"
    ))
}

/// Opens accounts. One that was opened since it was looked up counts only if it has the intended keys: with others, it
/// may be a stranger's.
async fn open_some(client: &Client, operator: &SigningKey, accounts: &[(AccountId, KeySet)]) -> Result<(), Failure> {
    let mut missing = accounts.to_vec();
    while !missing.is_empty() {
        let failure = match submit_opening(client, operator, &missing).await {
            Err(failure) if failure.has_code("account_exists") => failure,
            outcome => return outcome,
        };
        let count = missing.len();
        for (account, keys) in std::mem::take(&mut missing) {
            match client.account(&account.to_string()).await {
                Ok(found) if key_set(&found)? == keys => {}
                Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => {
                    missing.push((account, keys))
                }
                _ => return Err(failure),
            }
        }
        if missing.len() == count {
            return Err(failure);
        }
    }
    Ok(())
}

async fn submit_opening(
    client: &Client,
    operator: &SigningKey,
    accounts: &[(AccountId, KeySet)],
) -> Result<(), Failure> {
    let instructions = accounts
        .iter()
        .map(|(account, keys)| Instruction::AccountOpen {
            account: *account,
            keys: keys.clone(),
            label: Label::default(),
        })
        .collect();
    send_all(client, std::slice::from_ref(operator), instructions, OPENING_PATIENCE).await.map_err(|failure| {
        Failure { error: format!("cannot open the missing accounts: {}", failure.error), ..failure }
            .hint("no order was paid; run the command again, which skips the accounts that are already open")
    })?;
    Ok(())
}

pub(crate) fn key_set(account: &Account) -> Result<KeySet, Failure> {
    let keys = account.keys.iter().map(|key| Ok(WeightedKey { key: parse("key", &key.key)?, weight: key.weight }));
    let keys = keys.collect::<Result<Vec<_>, Failure>>()?;
    let too_many = |reason| Failure::new(Exit::Unreachable, format!("account {}: {reason}", account.account));
    Ok(KeySet { threshold: account.threshold, keys: List::try_from(keys).map_err(too_many)? })
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::numbers::Amount;

    #[test]
    fn an_account_that_only_a_left_out_row_names_is_not_missed() {
        let account = |number: u64| AccountId { institution: "YZ".parse().unwrap(), number: number.into() };
        let order = Order {
            line: 2,
            id: "1".parse().unwrap(),
            payer: account(1),
            payee: account(2),
            asset: "CZK".parse().unwrap(),
            amount: Amount::new(1),
            remittance: None,
            end_to_end_id: None,
            debit: None,
            execution: None,
            payee_name: None,
            routed: None,
            declared: None,
        };
        let missing = BTreeSet::from([account(2), account(3)]);
        let mut accounts = Accounts { missing, ..Accounts::default() };
        accounts.keep_missing_of(std::iter::once(&order));
        assert_eq!(accounts.missing, BTreeSet::from([account(2)]));
    }
}
