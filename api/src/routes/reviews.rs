//! The routes of the banking rules: reviews, payees, returns and work lists.

use super::openapi::Problems;
use super::preparing::{prepare_transaction, read_each, read_signers};
use crate::access::author::Authored;
use crate::context::Api;
use crate::server::extract::{Arguments, JsonBody};
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::bank_records::BodyDigest;
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::location::{LOCATIONS_QUERY, PayeeLocations, PayeeLocationsRequest};
use syndic_api_schema::prepare::{PrepareRequest, PrepareReturnRequest, RETURNS_PREPARE, ReviewedTransaction};
use syndic_api_schema::review::{REVIEWS, Review, ReviewRequest};
use syndic_api_schema::work_list::{EXCEPTIONS, ExceptionList, ExceptionsQuery, RECOURSE_CLAIMS, RecourseClaims};
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::failure::Failure;
use syndic_service::review::{self, Plan};
use syndic_types::codec;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::TRANSACTION_BYTES_MAX;

/// Reviews a transaction before it is signed.
///
/// The findings say what the ledger would accept although it is probably a mistake, such as a refund to a settlement
/// account or a closure that strands vouchers, and what cannot reach another ledger. They are advice: a node admits a
/// transaction whether or not it was reviewed. This is no dry run, so it does not check funds or signatures.
///
/// The findings show only what the caller may read. A check that cannot be made gives the finding `not_checked`. At the
/// public listener, sign the request to have the account's history checked.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = REVIEWS,
    tag = "transactions",
    params(BodyDigest),
    request_body = ReviewRequest,
    responses((status = 200, description = "The findings.", body = Review), Problems)
))]
pub(crate) async fn review_transaction(
    State(service): State<Arc<Service>>,
    Authored(author, request): Authored<ReviewRequest>,
) -> Result<Json<Review>, Failure> {
    let plan = Plan {
        instructions: read_instructions(&request)?,
        payments: request.payments,
        signers: if request.signers.is_empty() { Vec::new() } else { read_signers(&request.signers)?.to_vec() },
        overrides: request.overrides.into_iter().collect(),
    };
    review::review(service, author.caller, plan).await.map(Json)
}

fn read_instructions(request: &ReviewRequest) -> Result<Vec<Instruction>, Failure> {
    if request.encoded_instructions.is_empty() {
        return read_each(&request.instructions);
    }
    if !request.instructions.is_empty() {
        let detail = "encoded_instructions: give either these or `instructions`";
        return Err(Failure::malformed(detail).with_field("encoded_instructions"));
    }
    let decode = |(index, text): (usize, &String)| {
        let field = format!("encoded_instructions[{index}]");
        let invalid = |reason: String| Failure::malformed(format!("{field}: {reason}")).with_field(&field);
        let bytes = hex::decode(text).map_err(|error| invalid(error.to_string()))?;
        codec::decode(&bytes, TRANSACTION_BYTES_MAX).map_err(|error| invalid(error.to_string()))
    };
    request.encoded_instructions.iter().enumerate().map(decode).collect()
}

/// Says where payees' accounts are kept, and how to pay them.
///
/// A payee is an account id, an IBAN or another alias. Before you seal a deposit, check that `account` is the id that you
/// asked for, and that the settlement account is of the same bank.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = LOCATIONS_QUERY,
    tag = "accounts",
    params(BodyDigest),
    request_body = PayeeLocationsRequest,
    responses((status = 200, description = "The answer for each payee.", body = PayeeLocations), Problems)
))]
pub(crate) async fn locate_payees(
    State(service): State<Arc<Service>>,
    Authored(author, request): Authored<PayeeLocationsRequest>,
) -> Result<Json<PayeeLocations>, Failure> {
    review::locate_payees(service, author.caller, request).await.map(Json)
}

/// Builds the unsigned return of a payment.
///
/// The node fills in the payment's details and the return's number. Sign and submit the answer like that of
/// `POST /v1/transactions/prepare`. To retry, send the same request again: once the return is made, the answer is 409
/// `duplicate`, with its transaction as `instance`. If the key was used for another request, it is 422 with the refusal
/// `idempotency_key_conflict`.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = RETURNS_PREPARE,
    tag = "transactions",
    request_body = PrepareReturnRequest,
    responses((status = 200, description = "The unsigned transaction, with its instructions.", body = ReviewedTransaction), Problems)
))]
pub(crate) async fn prepare_return(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<PrepareReturnRequest>,
) -> Result<Json<ReviewedTransaction>, Failure> {
    let (planned, findings) =
        syndic_service::shop::refund_routes::plan_return(api.service.clone(), caller.clone(), &request).await?;
    let instructions: Vec<InstructionFields> = planned.iter().map(InstructionFields::from).collect();
    let request = PrepareRequest {
        instructions: instructions.clone(),
        signers: request.signers,
        valid_for_seconds: request.valid_for_seconds,
        valid_until: None,
        reference: None,
    };
    let mut answer = prepare_transaction(State(api), caller, JsonBody(request)).await?;
    answer.instructions = Some(instructions);
    answer.findings.extend(findings);
    Ok(answer)
}

/// Lists what needs a person: returns, recalls, refused payments, waiting approvals, expiring keys and ended checks.
///
/// This is the list of `syndic exceptions`. A list that would take more than about 300,000 rows to make is refused: ask
/// for a shorter period then.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = EXCEPTIONS,
    tag = "accounts",
    params(ExceptionsQuery),
    responses((status = 200, description = "The exceptions.", body = ExceptionList), Problems)
))]
pub(crate) async fn list_exceptions(
    State(service): State<Arc<Service>>,
    caller: Caller,
    Arguments(query): Arguments<ExceptionsQuery>,
) -> Result<Json<ExceptionList>, Failure> {
    review::list_exceptions(service, caller, query).await.map(Json)
}

/// Lists the refunds of direct debits that a private ledger's bank has paid and not got back.
///
/// This is the list of `syndic mandate owed`.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = RECOURSE_CLAIMS,
    tag = "accounts",
    responses((status = 200, description = "The claims.", body = RecourseClaims), Problems)
))]
pub(crate) async fn list_recourse_claims(
    State(service): State<Arc<Service>>,
    caller: Caller,
) -> Result<Json<RecourseClaims>, Failure> {
    review::list_recourse_claims(service, caller).await.map(Json)
}
