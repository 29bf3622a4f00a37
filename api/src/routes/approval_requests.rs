//! Approval requests: one by its reference, those of an owner, and those that await a key.

use super::openapi::Problems;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::approval_request::{ApprovalPage, ApprovalRequest};
use syndic_api_schema::families::approvals::{APPROVAL, APPROVALS, ApprovalQuery, ApprovalsQuery};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::objects::approval_requests;

/// Returns an approval request, with the reason why an approved one has not executed.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = APPROVAL,
    tag = "transactions",
    params(ApprovalQuery),
    responses((status = 200, description = "The request.", body = ApprovalRequest), Problems)
))]
pub(crate) async fn get_approval(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<ApprovalQuery>,
) -> Result<Json<ApprovalRequest>, Failure> {
    approval_requests::get_approval(service, caller, query).await.map(Json)
}

/// Lists the approval requests in the credential's scope: all, those of an owner, or those that await a key.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = APPROVALS,
    tag = "transactions",
    params(ApprovalsQuery),
    responses((status = 200, description = "A page of requests.", body = ApprovalPage), Problems)
))]
pub(crate) async fn list_approvals(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<ApprovalsQuery>,
) -> Result<Json<ApprovalPage>, Failure> {
    approval_requests::list_approvals(service, caller, query).await.map(Json)
}
