//! The bank that runs the node: who it is, and the alerts for its staff.

use super::openapi::Problems;
use crate::context::Api;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::bank::{
    ALERTS, Alerts, BANK, Bank, MemberWallet, TOP_UP_INSTRUCTIONS, TopUpInstructions, suspense_account,
};
use syndic_api_schema::families::directory::{BANKS, BankList};
use syndic_api_schema::text::{AccountText, InstitutionText};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::banks::directory::directory;
use syndic_service::banks::profile;
use syndic_service::banks::profile::institution;
use syndic_service::banks::profile::open_cash_account;
use syndic_service::failure::Failure;
use syndic_types::state::InstitutionStatus;

/// Returns the bank that runs this node, and the addresses of the other members' wallets.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = BANK,
    tag = "bank",
    responses((status = 200, description = "The bank.", body = Bank), Problems)
))]
pub(crate) async fn get_bank(State(api): State<Arc<Api>>) -> Result<Json<Bank>, Failure> {
    let (shared, bank) = (&*api.shared, api.bank()?);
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
pub(crate) async fn list_banks(State(service): State<Arc<Service>>) -> Result<Json<BankList>, Failure> {
    profile::list_banks(service).await.map(Json)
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

/// Lists the faults of the node, and of the bank's cash and suspense accounts.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ALERTS,
    tag = "bank",
    responses((status = 200, description = "The alerts.", body = Alerts), Problems)
))]
pub(crate) async fn list_alerts(State(service): State<Arc<Service>>, caller: Caller) -> Result<Json<Alerts>, Failure> {
    profile::list_alerts(service, caller).await.map(Json)
}
