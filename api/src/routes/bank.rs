//! The bank that runs the node: who it is, and the alerts for its staff.

use super::openapi::Problems;
use crate::access::caller::Caller;
use crate::query::Api;
use crate::query::directory::{banks, directory};
use crate::query::ledger_view::LedgerView;
use crate::server::error::Failure;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::bank::{
    ALERTS, Alert, Alerts, BANK, Bank, MemberWallet, TOP_UP_INSTRUCTIONS, TopUpInstructions, cash_account,
    suspense_account,
};
use syndic_api_schema::families::directory::{BANKS, BankList};
use syndic_api_schema::text::{AccountText, InstitutionText};
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_node_core::process::status::Health;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::families::key_recovery;
use syndic_types::governance::Change;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::{AccountStatus, InstitutionState, InstitutionStatus, StateKey, StateValue};

/// The codes of the faults that keep a node from following the chain.
const CRITICAL: [&str; 6] = ["stalled", "no-upstream", "no-peers", "chain-time", "halted", "no-quorum"];

/// Returns the bank that runs this node, and the addresses of the other members' wallets.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BANK,
    tag = "bank",
    responses((status = 200, description = "The bank.", body = Bank), Problems)
))]
pub(crate) async fn get_bank(State(api): State<Arc<Api>>) -> Result<Json<Bank>, Failure> {
    let (shared, bank) = (&*api.shared, api.access.bank(&api.shared)?);
    let mut wallets = Vec::new();
    let mut urls = api.access.member_urls.clone();
    for (code, profile) in directory(&api)?.iter() {
        if urls.iter().all(|(configured, _)| *configured != code) {
            urls.extend(profile.public_url.as_ref().map(|url| (code, url.to_string())));
        }
    }
    for (code, url) in urls.iter().filter(|(code, _)| *code != bank) {
        // A wallet sends a gift's secret to this address, so a former member must not be offered.
        if let Some(member) = institution(shared, *code)?.filter(|member| member.status == InstitutionStatus::Active) {
            let (name, public_url) = (member.name.to_string(), url.clone());
            wallets.push(MemberWallet { institution: InstitutionText(*code), name, public_url });
        }
    }
    Ok(Json(Bank {
        institution: InstitutionText(bank),
        name: institution(shared, bank)?.map_or_else(|| bank.to_string(), |own| own.name.to_string()),
        wallets,
        cash_account: open_cash_account(shared, bank)?.map(AccountText),
        suspense_account: api.access.gateways.is_some().then(|| AccountText(suspense_account(bank))),
    }))
}

/// Lists the banks, with where each keeps its customers and how they are addressed.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BANKS,
    tag = "institutions",
    responses((status = 200, description = "The bank directory.", body = BankList), Problems)
))]
pub(crate) async fn list_banks(State(api): State<Arc<Api>>) -> Result<Json<BankList>, Failure> {
    banks(&LedgerView::of(&api)?).map(Json)
}

/// Returns where customers pay for a top-up.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = TOP_UP_INSTRUCTIONS,
    tag = "bank",
    responses((status = 200, description = "The bank's instructions.", body = TopUpInstructions), Problems)
))]
pub(crate) async fn get_top_up_instructions(State(api): State<Arc<Api>>) -> Json<TopUpInstructions> {
    Json(TopUpInstructions::new(&api.access.top_up_instructions))
}

fn institution(shared: &NodeContext, code: InstitutionCode) -> Result<Option<InstitutionState>, Failure> {
    Ok(match shared.store.state(&StateKey::Institution(code))? {
        Some(StateValue::Institution(state)) => Some(*state),
        _ => None,
    })
}

/// The cash account, if it has the operator's keys. Under protocol 4, two officers could open an account of that number for any key.
pub(super) fn open_cash_account(shared: &NodeContext, bank: InstitutionCode) -> Result<Option<AccountId>, Failure> {
    let account = cash_account(bank);
    Ok(has_operator_keys(shared, account)?.then_some(account))
}

/// Whether an account is open, and has exactly the keys of its bank's operator.
pub(super) fn has_operator_keys(shared: &NodeContext, account: AccountId) -> Result<bool, Failure> {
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
pub(super) fn cash_left_behind(shared: &NodeContext, change: &Change) -> Result<Option<String>, Failure> {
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
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ALERTS,
    tag = "bank",
    responses((status = 200, description = "The alerts.", body = Alerts), Problems)
))]
pub(crate) async fn list_alerts(State(api): State<Arc<Api>>, caller: Caller) -> Result<Json<Alerts>, Failure> {
    let (shared, bank) = (&*api.shared, api.access.bank(&api.shared)?);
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
        if api.access.gateways.is_some()
            && let Some(StateValue::Account(state)) = shared.store.state(&StateKey::Account(suspense))?
            && state.holdings > 0
        {
            let text = format!("the suspense account {suspense} holds money that the gateway could not deliver");
            alerts.push(alert("suspense", text));
        }
    }
    alerts.sort_by_key(|each| !each.is_critical);
    Ok(Json(Alerts { alerts }))
}

/// `key` is the health monitor's, such as `reveal chain of AB`.
fn alert(key: &str, message: String) -> Alert {
    let code = match key.split_once(" of ").map_or(key, |(kind, _)| kind) {
        "halt" => "halted".to_owned(),
        kind => kind.replace(' ', "-"),
    };
    Alert { is_critical: CRITICAL.contains(&code.as_str()), code, message }
}
