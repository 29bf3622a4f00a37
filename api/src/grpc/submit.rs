//! Submitting transactions in groups, each with a result of its own, and waiting for their outcomes.

use super::results;
use crate::context::Api;
use crate::routes::transactions::answer::StatusAnswer;
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::transaction::{TransactionState, TransactionStatus};
use syndic_grpc::{SubmitRequest, SubmitResult};
use syndic_ledger::SkipReason;
use syndic_node_core::mempool::submit::SubmitError;
use syndic_node_core::process::host;
use syndic_service::access::caller::{Caller, Scope};
use syndic_service::admission::Candidate;
use syndic_service::admission::paid_orders::{OrderReader, Orders, needs_comparison};
use syndic_service::failure::Failure;
use syndic_service::history::bookings::BookingReader;
use syndic_service::history::outcome::Postings;
use syndic_service::history::outcome::{Asked, Found};
use syndic_service::limits::waiting::Wait;
use syndic_types::dated_keys::KeyDate;
use syndic_types::numbers::Height;
use syndic_types::transaction::{SignedTransaction, TransactionId};

/// How long a call waits for an outcome before it answers `unknown`.
pub(super) const OUTCOME_WAIT: Duration = Duration::from_secs(30);

pub(super) struct Submitted {
    /// A transaction that has an outcome or may get one; or why it was not queued.
    queued: Result<Asked, (Option<TransactionId>, Failure)>,
    key_date: Option<KeyDate>,
}

/// Submits transactions in their order.
pub(super) async fn submit(
    api: &Arc<Api>,
    caller: &Caller,
    requests: Vec<SubmitRequest>,
) -> Result<Vec<Submitted>, Failure> {
    let is_lone = requests.len() == 1;
    let place = Arc::clone(if is_lone { &api.singles } else { &api.batches }).acquire_owned().await.ok();
    let (checker, checked_for) = (Arc::clone(api), caller.clone());
    // The work goes on if the client hangs up, so it keeps its place until it is done.
    let check = move || {
        let (mut results, mut accepted, mut orders) = (Vec::new(), Vec::new(), Vec::new());
        for request in requests {
            let undecodable = |error| (None, Failure::malformed(format!("cannot decode the transaction: {error}")));
            let decoded = SignedTransaction::decode(&request.transaction).map_err(undecodable);
            let key_date = decoded.as_ref().ok().and_then(|signed| signed.content.key_date());
            let queued = decoded.and_then(|signed| check(&checker, &checked_for, signed)).map(|(asked, signed)| {
                orders.push(Orders::signed(&signed.content));
                accepted.push(Ok(signed));
                asked
            });
            results.push(Submitted { queued, key_date });
        }
        (results, accepted, orders, place)
    };
    let (mut results, mut accepted, orders, place) =
        host::blocking(check).await.map_err(|_| Failure::failed("the node failed to decode the transactions"))?;
    let verdicts = match accepted.pop_if(|_| is_lone) {
        Some(Ok(signed)) => {
            drop(place);
            vec![api.submit_single(signed.content.id(), signed, || Ok::<_, Failure>(())).await?]
        }
        _ => api.shared.submitter.submit_all(accepted, place).await,
    };
    let places = results.iter().enumerate().filter_map(|(place, result)| Some((place, *result.queued.as_ref().ok()?)));
    let errors: Vec<_> =
        places.zip(orders).zip(verdicts).filter_map(|(asked, verdict)| Some((asked, verdict.err()?))).collect();
    if errors.is_empty() {
        return Ok(results);
    }
    let scope = caller.scope.clone();
    api.long_read(move |api| {
        let mut reader = OrderReader::new(api);
        for (((place, asked), orders), error) in errors {
            if let Some(result) = results.get_mut(place).filter(|_| !has_outcome(api, asked, &error)) {
                let error = api.explain_authority(&scope, error, &orders);
                let mut failure = api.rejection(scope.refusal(error)).with_instance(asked.0);
                reader.explain_problem(&scope, &mut failure.0, &orders);
                result.queued = Err((Some(asked.0), failure));
            }
        }
        Ok(results)
    })
    .await
}

/// Submits one transaction and waits for its outcome. A failure before the dry run is an error, unless the key is outside the window.
pub(super) async fn submit_one(
    api: &Arc<Api>,
    caller: &Caller,
    request: SubmitRequest,
) -> Result<SubmitResult, Failure> {
    let wait = api.reserve_wait(OUTCOME_WAIT)?;
    let submitted = match submit(api, caller, vec![request]).await?.pop() {
        Some(Submitted { queued: Err((id, failure)), key_date }) if failure.0.code != ProblemKind::RefusedDryRun => {
            let Some(date) = key_date.filter(|_| results::says_free(results::effect_of(&failure))) else {
                return Err(failure);
            };
            return match api.long_read(move |api| api.key_window(Some(date))).await {
                Err(outside) if results::is_about_window(&outside) => Ok(results::of_rejection(id, outside)),
                Err(unchecked) if unchecked.0.refusal.is_none() => Err(unchecked),
                _ => Err(failure),
            };
        }
        submitted => Vec::from_iter(submitted),
    };
    let outcome = outcomes(api, caller, submitted, wait).await?.pop();
    outcome.ok_or_else(|| Failure::failed("the submission produced no result: send it again"))
}

fn check(
    api: &Api,
    caller: &Caller,
    signed: SignedTransaction,
) -> Result<(Asked, SignedTransaction), (Option<TransactionId>, Failure)> {
    let (id, valid_until) = (signed.content.id(), signed.content.valid_until);
    api.admit(caller, Candidate::Signed(&signed)).map_err(|refusal| (Some(id), refusal.into()))?;
    api.note_validity(id, &signed.content);
    Ok(((id, Some(valid_until)), signed))
}

/// Whether a transaction that was not queued has, or may get, the outcome of an earlier submission.
fn has_outcome(api: &Api, asked: Asked, error: &SubmitError) -> bool {
    match (error, api.find(asked)) {
        (SubmitError::Malformed(_), _) | (SubmitError::ReferenceReused(_), Ok(Found::Expired)) => false,
        (SubmitError::Skipped(SkipReason::Duplicate | SkipReason::Expired), _) => true,
        (_, found) => matches!(found, Ok(Found::Executed(_) | Found::Expired)),
    }
}

fn reuses_key(status: &TransactionStatus) -> bool {
    status.refusal.as_ref().is_some_and(needs_comparison)
}

/// Compares each transaction that was refused for a used key with the one that used it.
fn explain_repeats(api: &Api, scope: &Scope, statuses: &mut [TransactionStatus]) -> Result<(), Failure> {
    let (mut contents, mut reader) = (BookingReader::new(api), OrderReader::new(api));
    for status in statuses.iter_mut().filter(|status| reuses_key(status)) {
        let Some((height, position)) = status.height.zip(status.position) else { continue };
        let orders =
            contents.any_at((Height::new(height.0), position), |posted| posted.instructions.map(Orders::of))?;
        if let Some((refusal, orders)) = status.refusal.as_mut().zip(orders.flatten()) {
            reader.explain(scope, refusal, &orders);
        }
    }
    Ok(())
}

/// The results, in the same order.
pub(super) async fn outcomes(
    api: &Arc<Api>,
    caller: &Caller,
    submitted: Vec<Submitted>,
    wait: Wait,
) -> Result<Vec<SubmitResult>, Failure> {
    let asked: Vec<Asked> = submitted.iter().flat_map(|each| &each.queued).copied().collect();
    let mut statuses = api.await_outcomes(&caller.scope, asked.clone(), wait, Postings::Omitted).await?;
    // An answer with very many postings leaves the later outcomes unknown.
    loop {
        let is_unknown = |(status, _): &(&mut TransactionStatus, _)| status.state == TransactionState::Unknown;
        let (unknown, again): (Vec<_>, Vec<Asked>) =
            statuses.iter_mut().zip(asked.iter().copied()).filter(is_unknown).unzip();
        let found = if again.is_empty() {
            Vec::new()
        } else {
            api.await_outcomes(&caller.scope, again, Duration::ZERO, Postings::Omitted).await?
        };
        if found.iter().all(|status| status.state == TransactionState::Unknown) {
            break;
        }
        unknown.into_iter().zip(found).for_each(|(status, found)| *status = found);
    }
    if statuses.iter().any(reuses_key) {
        let scope = caller.scope.clone();
        statuses = api.long_read(move |api| explain_repeats(api, &scope, &mut statuses).map(|()| statuses)).await?;
    }
    let mut statuses = statuses.into_iter();
    let (mut all, mut dated) = (Vec::with_capacity(submitted.len()), Vec::new());
    for Submitted { queued, key_date } in submitted {
        let result = match queued {
            Ok(asked) => {
                let Some(status) = statuses.next() else { continue };
                results::of_status(StatusAnswer::of(api, asked, status)?)
            }
            Err((id, failure)) => results::of_rejection(id, failure),
        };
        dated.extend(key_date.filter(|_| results::says_free(result.effect())).map(|date| (all.len(), date)));
        all.push(result);
    }
    if dated.is_empty() {
        return Ok(all);
    }
    api.long_read(move |api| {
        for (place, date) in dated {
            let Some(result) = all.get_mut(place) else { continue };
            results::check_window(result, api.key_window(Some(date)).map(drop));
        }
        Ok(all)
    })
    .await
}
