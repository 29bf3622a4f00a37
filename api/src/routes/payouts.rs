//! Payouts: an account's list, and the proof of one line.

use super::openapi::Problems;
use super::proofs::epoch;
use crate::access::caller::{Caller, forbidden};
use crate::query::Api;
use crate::query::content::BatchReader;
use crate::query::history::unless_missing;
use crate::query::pagination::{PageLimit, scan_page};
use crate::server::error::Failure;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::sync::Arc;
use syndic_api_schema::families::payout::{LineProofQuery, PAYOUTS, PROOF_LINE, Payout, PayoutPage, PayoutsQuery};
use syndic_api_schema::proof::ProofDocument;
use syndic_api_schema::text::PaymentText;
use syndic_types::families::payout::{self, Instruction, Key, Line, PayoutId, leaves, line_salt};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, Instruction as AnyInstruction, PaymentId};
use syndic_types::proof::{LineProof, Statement};
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

/// The tag of `Key::Payout`.
const PAYOUTS_TAG: u8 = 0;

/// Lists an account's payouts that the ledger still remembers.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = PAYOUTS,
    tag = "orders",
    params(PayoutsQuery),
    responses((status = 200, description = "A page of payouts.", body = PayoutPage), Problems)
))]
pub(crate) async fn list_payouts(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<PayoutsQuery>,
) -> Result<Json<PayoutPage>, Failure> {
    let payer = query.payer.0;
    let after = query.after.map(|after| StateKey::Payout(Key::Payout(PayoutId { payer, opened: after.0 })));
    let read = move |api: &Api| {
        let (snapshot, prefix) = (api.shared.store.snapshot()?, KeyPrefix::Payout.then(&PAYOUTS_TAG).then(&payer));
        let (payouts, next) = scan_page(&snapshot, prefix, after, PageLimit::DENSE, |key, value| {
            let (StateKey::Payout(Key::Payout(id)), StateValue::Payout(state)) = (key, value) else { return None };
            let payout::State::Payout(state) = *state else { return None };
            let is_wanted = |found: &Payout| query.run.as_ref().is_none_or(|run| *run == found.run);
            Some((PaymentText(id.opened), Some(Payout::of(id, &state)).filter(is_wanted)))
        })?;
        Ok(PayoutPage { payouts, next })
    };
    api.scan(read).await.map(Json)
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

/// The own instruction of a payout.
pub(crate) fn own(instruction: &AnyInstruction) -> Option<&Instruction> {
    if let AnyInstruction::Payout(own) = instruction { Some(own) } else { None }
}

impl Api {
    /// The key of the chunk that ran a line, and the line with its salt and its path.
    fn line_of(&self, payment: PaymentId) -> Result<Option<(StateKey, Line, Digest, ReceiptPath)>, Failure> {
        let (location, mut batches) = (self.locate(&payment.transaction)?, BatchReader::new(self));
        let signed = location.and_then(|at| batches.transaction(&payment.transaction, &at));
        let mut instructions = signed.iter().flat_map(|signed| &signed.content.instructions).filter_map(own);
        let Some(Instruction::Chunk(chunk)) = instructions.next() else { return Ok(None) };
        let lines: Vec<&Line> = instructions
            .filter_map(|each| if let Instruction::Line(line) = each { Some(line) } else { None })
            .collect();
        let (index, key) = (chunk.path.position, Key::Chunk(chunk.payout.opened, chunk.path.position));
        let state = |key| {
            self.shared.store.state(&StateKey::Payout(key)).map(|value| match value {
                Some(StateValue::Payout(state)) => Some(*state),
                _ => None,
            })
        };
        let (Some(payout::State::Payout(payout)), Some(payout::State::Done(done))) =
            (state(Key::Payout(chunk.payout))?, state(key)?)
        else {
            return Ok(None);
        };
        let place = payment.instruction.checked_sub(1).filter(|_| done.transaction == payment.transaction);
        Ok(place.and_then(|place| {
            let (salt, line) = (&payout.header.salt, (*lines.get(usize::from(place))?).clone());
            let path = ReceiptPath::new(&leaves(salt, index, lines.iter().copied()), u32::from(place))?;
            Some((StateKey::Payout(key), line, line_salt(salt, index, place), path))
        }))
    }
}
