//! `syndic-gateway setup`: checks that a private ledger is ready for a gateway, and records its banks and currencies.
//!
//! It never has the bank's operator key. For the steps that need that key, it prints the commands.

use super::keys::stale_proxy_steps;
use super::ledger::Ledger;
use super::node::{Nodes, unavailable};
use super::progress::SUSPENSE_LABEL;
use super::records::CustomerRecords;
use super::{PrivateBooks, PrivateConfig};
use crate::books::Membership;
use crate::fault::Fault;
use std::sync::Arc;
use syndic_client::api::account::{AccountStatus, WeightedKey};
use syndic_client::api::institution::InstitutionStatus;
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError};
use syndic_client::interbank::private_ledger::{position_account, suspense_account};

/// The first protocol in which every payment can be returned.
const PROTOCOL_MIN: u32 = 4;
/// The shortest `order_retention`, in days. A gateway can be down for half as long.
const RETENTION_DAYS_MIN: u64 = 30;

/// Prepares the private ledger, and returns a report. Repeating it is safe.
///
/// # Errors
/// No node answers, or the ledger lacks something; the report then lists everything that is missing.
pub async fn setup(config: &PrivateConfig, membership: &Membership) -> Result<String, Fault> {
    set_up_through(Nodes::new(config)?, config, membership).await
}

pub(super) async fn set_up_through(
    nodes: Nodes,
    config: &PrivateConfig,
    membership: &Membership,
) -> Result<String, Fault> {
    let records = CustomerRecords::open(config.customers_file.as_deref(), membership.bank)?;
    let missing = missing_steps(&nodes.client, &nodes.key().to_string(), membership).await;
    let mut missing = missing.map_err(unavailable)?;
    missing.extend(stale_proxy_steps(&nodes, membership).await?);
    if !missing.is_empty() {
        return Err(Fault::stopped(format!("the private ledger is not ready:\n- {}", missing.join("\n- "))));
    }
    let books = PrivateBooks::on(Arc::new(nodes), membership, records);
    books.set_up().await?;
    let currencies: Vec<String> = membership.currencies.keys().map(ToString::to_string).collect();
    Ok(format!(
        "the private ledger of {} is ready for payments in {}\nposition account: {}\nsuspense account: {}",
        membership.bank,
        currencies.join(", "),
        books.position,
        books.suspense
    ))
}

fn found<T>(answer: Result<T, ClientError>) -> Result<Option<T>, ClientError> {
    match answer {
        Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => Ok(None),
        answer => answer.map(Some),
    }
}

pub(super) fn signs_alone(key: &str, keys: &[WeightedKey], threshold: u32) -> bool {
    keys.iter().any(|each| each.key == key && each.weight >= threshold)
}

async fn missing_steps(client: &Client, key: &str, membership: &Membership) -> Result<Vec<String>, ClientError> {
    let mut missing = missing_members(client, key, membership).await?;
    if client.status().await?.protocol.in_force < PROTOCOL_MIN {
        missing.push(format!("activate protocol {PROTOCOL_MIN} or later"));
    }
    if client.parameters().await?.order_retention.0 < RETENTION_DAYS_MIN * 24 * 60 * 60 * 1000 {
        missing
            .push(format!("use a ledger whose genesis sets `order_retention` to at least {RETENTION_DAYS_MIN} days"));
    }
    let (bank, position) = (membership.bank, position_account(membership.bank));
    for (account, label) in [(position, "Interbank position"), (suspense_account(bank), SUSPENSE_LABEL)] {
        match found(client.account(&account.to_string()).await)? {
            None => missing.push(format!("run: syndic account open {account} --holder {key} --label '{label}'")),
            Some(own) if own.status == AccountStatus::Active && signs_alone(key, &own.keys, own.threshold) => {}
            Some(_) => missing.push(format!("account {account} must be active, and the key {key} must sign for it")),
        }
    }
    let balances = found(client.balances(&position.to_string()).await)?.map(|all| all.balances).unwrap_or_default();
    for (currency, decimals) in &membership.currencies {
        match found(client.asset(&currency.to_string()).await)? {
            None => missing.push(format!(
                "run: syndic asset create {currency} --issuer {bank} --name {currency} --decimals {decimals}"
            )),
            Some(asset) if asset.decimals == *decimals => {}
            Some(asset) => {
                missing.push(format!(
                    "{currency} has {} decimals here, but is configured with {decimals}",
                    asset.decimals
                ));
            }
        }
        if !balances.iter().any(|own| own.asset == currency.to_string() && own.available.0 > 0) {
            missing.push(format!("run: syndic asset mint {currency} AMOUNT --to {position}"));
        }
    }
    Ok(missing)
}

async fn missing_members(client: &Client, key: &str, membership: &Membership) -> Result<Vec<String>, ClientError> {
    let (institutions, mut missing) = (client.institutions().await?.institutions, Vec::new());
    for bank in &membership.other_banks {
        let own = institutions.iter().find(|each| each.code == bank.as_str());
        let is_usable = own.is_some_and(|own| {
            own.status == InstitutionStatus::Active
                && own.node_key.is_none()
                && signs_alone(key, &own.operator_keys, own.threshold)
        });
        if !is_usable {
            missing.push(format!("{bank} must be an active institution without a node, with the operator key {key}"));
        }
    }
    Ok(missing)
}
