//! Deposits as payments to other banks, so that clients follow them like the payments of a private ledger.

use crate::Service;
use crate::access::caller::Scope;
use crate::failure::Failure;
use crate::limits::WAITS_MAX;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::gateway::{GATEWAY_WAIT_MILLISECONDS_MAX, OutboundId, OutboundPayment, OutboundState};
use syndic_api_schema::uetr::Uetr;
use syndic_types::families::direct::{Key, State, Status, uetr_of};
use syndic_types::state::{StateKey, StateValue};
use tokio_util::sync::CancellationToken;

/// The deposit that a payment made, if it made one. Its payee is the bank's settlement account.
pub(crate) fn deposit(service: &Service, id: OutboundId) -> Result<Option<OutboundPayment>, Failure> {
    let uetr = uetr_of(id.0.instruction);
    let Some(StateValue::Direct(entry)) = service.shared.store.state(&StateKey::Direct(Key::Deposit(uetr)))? else {
        return Ok(None);
    };
    let (State::Deposit(own), 0) = (*entry, id.0.part) else { return Ok(None) };
    let mut payment = OutboundPayment::queued(id, own.payer, own.payee, own.currency, own.amount);
    payment.uetr = Some(Uetr(uetr).to_string());
    (payment.state, payment.reason_code) = match own.status {
        Status::Open => (OutboundState::Sent, None),
        Status::Accepted => (OutboundState::Settled, None),
        Status::Rejected => (OutboundState::Returned, own.code.map(|code| code.to_string())),
    };
    Ok(Some(payment))
}

/// The deposits among some payments whose payer is in the scope, once all are closed or the wait is over.
pub(crate) async fn awaited(
    service: &Arc<Service>,
    scope: &Scope,
    ids: Vec<OutboundId>,
    wait: Option<u32>,
) -> Result<Vec<OutboundPayment>, Failure> {
    let wait = Duration::from_millis(wait.unwrap_or_default().min(GATEWAY_WAIT_MILLISECONDS_MAX).into());
    let started = tokio::time::Instant::now();
    let mut executed = service.shared.executed.clone();
    let must_go = CancellationToken::new();
    let mut stopping = service.shared.stopping.clone();
    let _place = (!wait.is_zero()).then(|| service.waits.enter_within(WAITS_MAX, must_go.clone()));
    loop {
        executed.mark_unchanged();
        let ids = ids.clone();
        let read = move |service: &Service| {
            ids.iter().filter_map(|id| deposit(service, *id).transpose()).collect::<Result<Vec<_>, _>>()
        };
        let mut found = service.long_read(read).await?;
        found.retain(|payment| scope.has(payment.payer.0));
        if started.elapsed() >= wait || found.iter().all(|payment| payment.state.is_final()) {
            return Ok(found);
        }
        tokio::select! {
            Ok(()) = executed.changed() => {}
            () = tokio::time::sleep(wait.saturating_sub(started.elapsed())) => {}
            () = must_go.cancelled() => return Ok(found),
            true = async { stopping.wait_for(|stops| *stops).await.is_ok() } => return Ok(found),
        }
    }
}
