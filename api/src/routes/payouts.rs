//! Payouts: an account's list, and the proof of one line.

use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::payout::{LineProofQuery, PAYOUTS, PROOF_LINE, PayoutPage, PayoutsQuery};
use syndic_api_schema::proof::ProofDocument;
use syndic_service::Service;
use syndic_service::access::caller::Caller;
use syndic_service::access::caller::forbidden;
use syndic_service::failure::Failure;
use syndic_service::history::missing::unless_missing;
use syndic_service::objects::payouts;
use syndic_service::state::parameters::epoch;
use syndic_types::instruction::Actor;
use syndic_types::proof::{LineProof, Statement};

/// Lists an account's payouts that the ledger still remembers.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = PAYOUTS,
    tag = "orders",
    params(PayoutsQuery),
    responses((status = 200, description = "A page of payouts.", body = PayoutPage), Problems)
))]
pub(crate) async fn list_payouts(
    State(service): State<Arc<Service>>,
    Arguments(query): Arguments<PayoutsQuery>,
) -> Result<Json<PayoutPage>, Failure> {
    payouts::list_payouts(service, query).await.map(Json)
}

/// Returns a Merkle proof of one payout line and of whether it was paid.
///
/// Unlike the proof of the transaction's receipt, it shows no other line and no balance. It is available for as long as the
/// ledger remembers the payout, to credentials whose scope has the institution of the payer or the payee.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = PROOF_LINE,
    tag = "proofs",
    params(LineProofQuery),
    responses((status = 200, description = "The proof.", body = ProofDocument), Problems)
))]
pub(crate) async fn prove_line(
    State(api): State<Arc<Api>>,
    caller: Caller,
    Arguments(query): Arguments<LineProofQuery>,
) -> Result<Json<ProofDocument>, Failure> {
    let (payment, since) = (query.payment.0, epoch(query.since.as_deref())?);
    let found = api.long_read(move |api| api.line_of(payment)).await?;
    let found = found.filter(|(_, line, ..)| caller.scope.has(line.payer) || caller.scope.has(line.payee));
    let (key, line, salt, path) = found.ok_or_else(|| {
        let absent = Failure::not_found(format!("this node has no payout line {payment} that this credential may see"))
            .with_hint("search the bookings for the payment's id; prove any other payment by its receipt");
        unless_missing(&api.shared.store, &format!("a payout line {payment} that this credential may see"), absent)
    })?;
    // A payer can choose where in the tree its chunk lies, and the proof has the hashes of its neighbours, such as balances.
    if ![line.payer, line.payee].iter().any(|party| caller.scope.covers(Actor::Institution(party.institution))) {
        return Err(forbidden(
            "a line's proof needs a credential for the payer's or the payee's whole institution".to_owned(),
        ));
    }
    let statement = |chunk| Statement::Line(Box::new(LineProof { line, salt, path, chunk }));
    api.prove_state(key, since, statement).await.map(Json)
}
