//! Agreements, contracts and attestations.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::agreement::{AGREEMENTS, AWARDS, AgreementPage, Awards, AwardsQuery};
use syndic_api_schema::families::approval::SignedTermsQuery;
use syndic_api_schema::families::attestation::{ATTESTATIONS, Attestation, AttestationQuery};
use syndic_api_schema::families::contract::{
    CONTRACTS, ContractModule, ContractPage, ContractRecord, MODULES, ModuleQuery, RECORDS, RecordQuery,
};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::agreements;

/// Lists agreements and escrows, or returns one by its id.
///
/// Without `id`, all agreements are read through, page by page.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = AGREEMENTS,
    tag = "agreements",
    params(SignedTermsQuery),
    responses((status = 200, description = "A page of agreements.", body = AgreementPage), Problems)
))]
pub(crate) async fn list_agreements(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<SignedTermsQuery>,
) -> Result<Json<AgreementPage>, Failure> {
    agreements::list_agreements(service, caller, query).await.map(Json)
}

/// Lists an agreement's awards that wait to be paid.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = AWARDS,
    tag = "agreements",
    params(AwardsQuery),
    responses((status = 200, description = "The awards.", body = Awards), Problems)
))]
pub(crate) async fn list_awards(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<AwardsQuery>,
) -> Result<Json<Awards>, Failure> {
    agreements::list_awards(service, caller, query).await.map(Json)
}

/// Lists contracts, or returns one by its id.
///
/// Any credential can read a public contract by its id. Without `id`, all contracts are read through, page by page.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = CONTRACTS,
    tag = "agreements",
    params(SignedTermsQuery),
    responses((status = 200, description = "A page of contracts.", body = ContractPage), Problems)
))]
pub(crate) async fn list_contracts(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<SignedTermsQuery>,
) -> Result<Json<ContractPage>, Failure> {
    agreements::list_contracts(service, caller, query).await.map(Json)
}

/// Returns the WebAssembly module of a contract.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = MODULES,
    tag = "agreements",
    params(ModuleQuery),
    responses((status = 200, description = "The module.", body = ContractModule), Problems)
))]
pub(crate) async fn get_module(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<ModuleQuery>,
) -> Result<Json<ContractModule>, Failure> {
    agreements::get_module(service, query).await.map(Json)
}

/// Returns what a contract stores about an account.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECORDS,
    tag = "agreements",
    params(RecordQuery),
    responses((status = 200, description = "The record.", body = ContractRecord), Problems)
))]
pub(crate) async fn get_contract_record(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<RecordQuery>,
) -> Result<Json<ContractRecord>, Failure> {
    agreements::get_contract_record(service, query).await.map(Json)
}

/// Returns an attestation.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = ATTESTATIONS,
    tag = "agreements",
    params(AttestationQuery),
    responses((status = 200, description = "The attestation.", body = Attestation), Problems)
))]
pub(crate) async fn get_attestation(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<AttestationQuery>,
) -> Result<Json<Attestation>, Failure> {
    agreements::get_attestation(service, query).await.map(Json)
}
