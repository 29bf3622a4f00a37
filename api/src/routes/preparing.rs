//! The route that prepares a transaction for a client without the wire codec.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::JsonBody;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::instruction::{FieldError, InstructionFields};
use syndic_api_schema::number::Whole;
use syndic_api_schema::prepare::{
    PrepareAnswer, PrepareRequest, ReviewedTransaction, VALID_FOR_SECONDS_DEFAULT, VALID_FOR_SECONDS_MAX,
};
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::{clock, entropy};
use syndic_service::access::caller::Caller;
use syndic_service::admission::Candidate;
use syndic_service::failure::{Failure, parsed};
use syndic_service::review::{Plan, review_if_possible};
use syndic_types::codec::{self, List, Version};
use syndic_types::hash::parse_hex;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{SIGNERS_MAX, TRANSACTION_BYTES_MAX, Transaction};

/// Builds an unsigned transaction from instructions.
///
/// For clients that do not implement the wire format: sign `signing_bytes`, then submit `content` with the signatures.
/// `meaning` is derived from the encoded content, not from the request. To retry safely, send the `reference` and
/// `valid_until` of the first response. `findings` has the result of the review, as `POST /v1/reviews` gives it.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = routes::TRANSACTIONS_PREPARE,
    tag = "transactions",
    request_body = PrepareRequest,
    responses((status = 200, description = "The unsigned transaction and the bytes to sign.", body = ReviewedTransaction), Problems)
))]
pub(crate) async fn prepare_transaction(
    State(api): State<Arc<Api>>,
    caller: Caller,
    JsonBody(request): JsonBody<PrepareRequest>,
) -> Result<Json<ReviewedTransaction>, Failure> {
    let seconds = request.valid_for_seconds.unwrap_or(VALID_FOR_SECONDS_DEFAULT);
    if !(1..=VALID_FOR_SECONDS_MAX).contains(&seconds) {
        let detail = format!("valid_for_seconds must be 1 to {VALID_FOR_SECONDS_MAX}, but is {seconds}");
        return Err(Failure::malformed(detail).with_field("valid_for_seconds"));
    }
    if request.valid_until.is_some() && request.valid_for_seconds.is_some() {
        return Err(Failure::malformed("provide valid_until or valid_for_seconds, not both").with_field("valid_until"));
    }
    let from_now = clock::now().saturating_add(u64::from(seconds).saturating_mul(1000));
    let reference = match &request.reference {
        Some(text) => parse_hex::<16>(text).ok_or_else(|| {
            Failure::malformed("the reference must be 32 lower-case hexadecimal digits").with_field("reference")
        })?,
        None => entropy::bytes().map_err(|error| Failure::new(ProblemKind::NotReady, error.to_string()))?,
    };
    let mut content = Transaction {
        version: Version,
        chain: api.shared.chain,
        valid_until: request.valid_until.map_or(from_now, |until| Timestamp::new(until.0)),
        reference,
        signers: read_signers(&request.signers)?,
        instructions: List::try_from(read_instructions(&request)?)
            .map_err(|error| Failure::malformed(format!("instructions: {error}")).with_field("instructions"))?,
    };
    content.check_protocol(api.shared.epoch().terms.parameters.protocol).map_err(SubmitError::from)?;
    api.admit(&caller, Candidate::Unsigned(&content))?;
    if let Some(holder) = api.shared.submitter.references().holder(&content, &api.shared.store)? {
        content.valid_until = holder.valid_until;
        if content.id() != holder.id {
            return Err(SubmitError::ReferenceReused(holder.id).into());
        }
    }
    let bytes = codec::encode(&content);
    if bytes.len() > TRANSACTION_BYTES_MAX {
        let detail = format!("the transaction has {} bytes; the limit is {TRANSACTION_BYTES_MAX} bytes", bytes.len());
        return Err(Failure::malformed(detail).with_field("instructions"));
    }
    let id = content.id();
    let prepared = PrepareAnswer {
        content: hex::encode(bytes),
        id: id.to_string(),
        signing_bytes: hex::encode(id.0.as_bytes()),
        signers: content.signers.iter().map(ToString::to_string).collect(),
        meaning: api.meaning_of(&content),
        reference: hex::encode(reference),
        valid_until: Whole(content.valid_until.get()),
    };
    let plan =
        Plan { instructions: content.instructions.to_vec(), signers: content.signers.to_vec(), ..Plan::default() };
    Ok(Json(ReviewedTransaction::new(prepared, review_if_possible(api.service.clone(), caller, plan).await)))
}

pub(crate) fn read_instructions(request: &PrepareRequest) -> Result<Vec<Instruction>, Failure> {
    if request.instructions.is_empty() {
        return Err(Failure::malformed("at least one instruction is required").with_field("instructions"));
    }
    read_each(&request.instructions)
}

pub(super) fn read_each(instructions: &[InstructionFields]) -> Result<Vec<Instruction>, Failure> {
    let read = |(place, fields)| {
        Instruction::try_from(fields).map_err(|error: FieldError| {
            let field = format!("instructions[{place}].{}", error.field());
            Failure::malformed(format!("instruction {place}: {error}")).with_field(field)
        })
    };
    instructions.iter().enumerate().map(read).collect()
}

/// Parses the signers' keys, sorted and without duplicates.
pub(crate) fn read_signers(texts: &[String]) -> Result<List<PublicKey, SIGNERS_MAX>, Failure> {
    let fault = |detail: String| Failure::malformed(detail).with_field("signers");
    let keys: Result<std::collections::BTreeSet<PublicKey>, Failure> =
        texts.iter().map(|text| parsed("signers", text)).collect();
    let keys: Vec<PublicKey> = keys?.into_iter().collect();
    if keys.is_empty() {
        return Err(fault("at least one signer is required".to_owned()));
    }
    List::try_from(keys).map_err(|error| fault(format!("signers: {error}")))
}
