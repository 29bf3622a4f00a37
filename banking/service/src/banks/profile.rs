//! The bank that runs the node: who it is, and the alerts for its staff.

use crate::Service;
use crate::access::caller::Caller;
use crate::banks::directory::banks;
use crate::failure::Failure;
use crate::state::ledger_view::LedgerView;
use std::sync::Arc;
use syndic_api_schema::bank::{Alert, Alerts, cash_account, suspense_account};
use syndic_api_schema::families::directory::BankList;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_node_core::process::status::Health;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::families::key_recovery;
use syndic_types::governance::Change;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::{AccountStatus, InstitutionState, StateKey, StateValue};

/// The codes of the faults that keep a node from following the chain.
const CRITICAL: [&str; 6] = ["stalled", "no-upstream", "no-peers", "chain-time", "halted", "no-quorum"];

/// Lists the banks, with where each keeps its customers and how they are addressed.
pub async fn list_banks(service: Arc<Service>) -> Result<BankList, Failure> {
    banks(&LedgerView::of(&service)?)
}

pub fn institution(shared: &NodeContext, code: InstitutionCode) -> Result<Option<InstitutionState>, Failure> {
    Ok(match shared.store.state(&StateKey::Institution(code))? {
        Some(StateValue::Institution(state)) => Some(*state),
        _ => None,
    })
}

/// The cash account, if it has the operator's keys. Under protocol 4, two officers could open an account of that number for any key.
pub fn open_cash_account(shared: &NodeContext, bank: InstitutionCode) -> Result<Option<AccountId>, Failure> {
    let account = cash_account(bank);
    Ok(has_operator_keys(shared, account)?.then_some(account))
}

/// Whether an account is open, and has exactly the keys of its bank's operator.
pub(crate) fn has_operator_keys(shared: &NodeContext, account: AccountId) -> Result<bool, Failure> {
    let Some(StateValue::Account(state)) = shared.store.state(&StateKey::Account(account))? else { return Ok(false) };
    let is_own = institution(shared, account.institution)?.is_some_and(|own| are_same(&own.operator, &state.keys));
    Ok(is_own && state.status != AccountStatus::Closed)
}

/// Whether two key sets are equal in any order. A set has no key twice.
fn are_same(one: &KeySet, other: &KeySet) -> bool {
    (one.threshold, one.keys.len()) == (other.threshold, other.keys.len())
        && one.keys.iter().all(|key| other.keys.contains(key))
}

/// A warning if a change of operator keys would leave other keys in control of the bank's cash account.
pub fn cash_left_behind(shared: &NodeContext, change: &Change) -> Result<Option<String>, Failure> {
    let Change::SetOperatorKeys { institution, operator } = change else { return Ok(None) };
    if ProtocolConfig::for_version(shared.epoch().moment(clock::now()).protocol).cash_follows_operator {
        return Ok(None);
    }
    let account = cash_account(*institution);
    let Some(StateValue::Account(state)) = shared.store.state(&StateKey::Account(account))? else { return Ok(None) };
    let recovery = shared.store.state(&StateKey::KeyRecovery(key_recovery::Key(account)))?;
    let remedy = match recovery {
        _ if state.status == AccountStatus::Closed => return Ok(None),
        _ if !are_same(&state.keys, operator) => {
            "give it exactly the proposed keys and threshold with `syndic account set-keys`"
        }
        Some(StateValue::KeyRecovery(pending)) if !are_same(&pending.keys, operator) => {
            "withdraw its pending key recovery"
        }
        _ => return Ok(None),
    };
    Ok(Some(format!("other keys would keep control of the cash account {account}: {institution} must first {remedy}")))
}

/// Lists the faults of the node, and of the bank's cash and suspense accounts.
pub async fn list_alerts(service: Arc<Service>, caller: Caller) -> Result<Alerts, Failure> {
    let shared = &*service.shared;
    let bank = service.bank()?;
    let mut alerts: Vec<Alert> = shared.board.findings().into_iter().map(|(key, text)| alert(&key, text)).collect();
    // The monitor cannot report that it has stalled itself.
    if !alerts.iter().any(|each| each.is_critical) {
        alerts.extend(Health::of(shared).problem.map(|text| alert("stalled", text)));
    }
    if caller.scope.covers(Actor::Institution(bank)) {
        if open_cash_account(shared, bank)?.is_none() {
            let text = format!(
                "the cash account {} is missing or does not have the operator's keys, so customers cannot ask for \
                 pay-outs: run `syndic staff add`, or `syndic account set-keys` after a change of the operator's keys",
                cash_account(bank)
            );
            alerts.push(alert("cash account", text));
        }
        let suspense = suspense_account(bank);
        for (name, account) in [("cash account", cash_account(bank)), ("suspense account", suspense)] {
            if let Some(StateValue::Account(state)) = shared.store.state(&StateKey::Account(account))?
                && matches!(state.status, AccountStatus::Frozen { .. })
            {
                let text = format!("the {name} {account} is frozen: two officers or the operator can unfreeze it");
                alerts.push(alert(&format!("{name} frozen"), text));
            }
        }
        if service.gateways.is_some()
            && let Some(StateValue::Account(state)) = shared.store.state(&StateKey::Account(suspense))?
            && state.holdings > 0
        {
            let text = format!("the suspense account {suspense} holds money that the gateway could not deliver");
            alerts.push(alert("suspense", text));
        }
    }
    alerts.sort_by_key(|each| !each.is_critical);
    Ok(Alerts { alerts })
}

/// `key` is the health monitor's, such as `reveal chain of AB`.
fn alert(key: &str, message: String) -> Alert {
    let code = match key.split_once(" of ").map_or(key, |(kind, _)| kind) {
        "halt" => "halted".to_owned(),
        kind => kind.replace(' ', "-"),
    };
    Alert { is_critical: CRITICAL.contains(&code.as_str()), code, message }
}
