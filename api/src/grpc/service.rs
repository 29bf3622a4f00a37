//! The methods of the gRPC services `Ledger` and `Submissions`.

use super::status_of;
use super::{messages, submit};
use crate::access::enforce::Lease;
use crate::context::Api;
use crate::routes::events::Feed;
use crate::routes::{accounts, bookings};
use crate::server::extract::{Arguments, Segment};
use axum::Json;
use axum::extract::State;
use futures::stream::{self, BoxStream, TryReadyChunksError};
use futures::{StreamExt, TryStreamExt};
use std::sync::Arc;
use std::time::Duration;
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::event::{CHAIN_HEADER, CURSOR_HEADER, EventsQuery};
use syndic_api_schema::page::AfterQuery;
use syndic_api_schema::text::AccountText;
use syndic_api_schema::transaction::BATCH_SUBMIT_MAX;
use syndic_grpc::ledger_server::Ledger;
use syndic_grpc::submissions_server::Submissions;
use syndic_grpc::{
    Balance, Balances, Event, GetBalancesRequest, GetHistoryRequest, GetOutcomeRequest, History, Outcome,
    StreamEventsRequest, SubmitRequest, SubmitResult,
};
use syndic_service::access::caller::{Caller, forbidden, unauthenticated};
use syndic_service::failure::parsed;
use syndic_types::instruction::Actor;
use syndic_types::numbers::Timestamp;
use tokio::task::JoinSet;
use tonic::{Request, Response, Status, Streaming};

/// The groups of one stream whose outcomes are awaited at a time.
const GROUPS_MAX: usize = 8;
/// The messages of one stream that wait for the client.
const UNREAD_MAX: usize = 64;

type Streamed<T> = BoxStream<'static, Result<T, Status>>;

pub(super) struct Service(pub(super) Arc<Api>);

/// What admission left in a request.
pub(super) fn admitted<T: Clone + Send + Sync + 'static>(request: &Request<impl Sized>) -> Result<T, Status> {
    request.extensions().get().cloned().ok_or_else(|| status_of(forbidden("the request was not authenticated")))
}

pub(super) fn given(text: String) -> Option<String> {
    Some(text).filter(|text| !text.is_empty())
}

/// Ends a stream with an error once its credential no longer holds or the node stops. A task drives the stream, so that
/// this also happens while the client does not read.
fn while_admitted<T: Send + 'static>(
    api: &Api,
    lease: &Lease,
    mut items: BoxStream<'static, Result<T, Status>>,
) -> BoxStream<'static, Result<T, Status>> {
    let (sender, receiver) = tokio::sync::mpsc::channel(UNREAD_MAX);
    let forward = async move {
        while let Some(item) = items.try_next().await?
            && sender.send(item).await.is_ok()
        {}
        Ok(())
    };
    let (ended, mut stopping) = (lease.ended.clone(), api.shared.stopping.clone());
    let task = JoinSet::from_iter([async move {
        tokio::select! {
            () = ended => Err(status_of(unauthenticated("the credential was revoked, has expired or has changed"))),
            true = async { stopping.wait_for(|stops| *stops).await.is_ok() } => Err(Status::unavailable("the node is stopping")),
            result = forward => result,
        }
    }]);
    let next = stream::unfold((receiver, task), |(mut receiver, mut task)| async move {
        let item = match receiver.recv().await {
            Some(item) => Ok(item),
            None => {
                Err(task.join_next().await?.unwrap_or_else(|_| Err(Status::internal("the stream failed"))).err()?)
            }
        };
        Some((item, (receiver, task)))
    });
    next.boxed()
}

fn outcome_of(result: SubmitResult) -> Outcome {
    result.outcome.unwrap_or_default()
}

#[tonic::async_trait]
impl Submissions for Service {
    type SubmitStreamStream = Streamed<SubmitResult>;

    async fn submit(&self, request: Request<SubmitRequest>) -> Result<Response<SubmitResult>, Status> {
        let caller: Caller = admitted(&request)?;
        submit::submit_one(&self.0, &caller, request.into_inner()).await.map(Response::new).map_err(status_of)
    }

    /// Whatever has arrived is submitted as one group, so a slow sender gets low latency and a fast one large batches.
    async fn submit_stream(
        &self,
        request: Request<Streaming<SubmitRequest>>,
    ) -> Result<Response<Streamed<SubmitResult>>, Status> {
        let lease: Lease = admitted(&request)?;
        let (api, renewed) = (self.0.clone(), lease.clone());
        let groups = request.into_inner().try_ready_chunks(BATCH_SUBMIT_MAX).flat_map(|group| {
            stream::iter(match group {
                Ok(requests) => vec![Ok(requests)],
                // What arrived before a message that is too large still gets its outcomes.
                Err(TryReadyChunksError(requests, status)) => vec![Ok(requests), Err(status)],
            })
        });
        let waits = groups.and_then(move |requests| {
            let (api, lease) = (api.clone(), renewed.clone());
            async move {
                let caller = lease.renew().await.map_err(status_of)?;
                let submitted = submit::submit(&api, &caller, requests).await.map_err(status_of)?;
                Ok(async move {
                    submit::outcomes(&api, &caller, submitted, submit::OUTCOME_WAIT.into()).await.map_err(status_of)
                })
            }
        });
        // Tasks do the work: a client that reads no outcomes must not suspend a group while it holds a shared place.
        let (sender, mut receiver) = tokio::sync::mpsc::channel(GROUPS_MAX);
        let mut waits = waits.map_ok(|wait| JoinSet::from_iter([wait])).boxed();
        let submitter = JoinSet::from_iter([async move {
            while let (Ok(place), Some(wait)) = (sender.reserve().await, waits.next().await) {
                place.send(wait);
            }
        }]);
        let waits = stream::poll_fn(move |context| {
            let _ends_with_the_stream = &submitter;
            receiver.poll_recv(context)
        });
        let groups = waits.and_then(|mut wait| async move {
            wait.join_next()
                .await
                .and_then(Result::ok)
                .ok_or_else(|| Status::internal("the node failed to read outcomes"))?
        });
        let outcomes = groups.map_ok(|outcomes| stream::iter(outcomes).map(Ok)).try_flatten();
        Ok(Response::new(while_admitted(&self.0, &lease, outcomes.boxed())))
    }
}

#[tonic::async_trait]
impl Ledger for Service {
    type SubmitStreamStream = Streamed<Outcome>;
    type StreamEventsStream = Streamed<Event>;

    async fn submit(&self, request: Request<SubmitRequest>) -> Result<Response<Outcome>, Status> {
        Ok(Submissions::submit(self, request).await?.map(outcome_of))
    }

    async fn submit_stream(
        &self,
        request: Request<Streaming<SubmitRequest>>,
    ) -> Result<Response<Streamed<Outcome>>, Status> {
        Ok(Submissions::submit_stream(self, request).await?.map(|results| results.map_ok(outcome_of).boxed()))
    }

    async fn get_outcome(&self, request: Request<GetOutcomeRequest>) -> Result<Response<Outcome>, Status> {
        let (caller, request): (Caller, _) = (admitted(&request)?, request.into_inner());
        let asked =
            (parsed("transaction", &request.transaction).map_err(status_of)?, request.valid_until.map(Timestamp::new));
        let status = self.0.await_outcome(&caller.scope, asked, Duration::ZERO).await.map_err(status_of)?;
        Ok(Response::new(messages::outcome(status)))
    }

    async fn get_balances(&self, request: Request<GetBalancesRequest>) -> Result<Response<Balances>, Status> {
        let (caller, request): (Caller, _) = (admitted(&request)?, request.into_inner());
        caller
            .scope
            .check(Actor::Account(parsed("account", &request.account).map_err(status_of)?))
            .map_err(status_of)?;
        let query = Arguments(AfterQuery { after: given(request.after) });
        let Json(page) =
            accounts::get_balances(State(self.0.clone()), Segment(request.account), query).await.map_err(status_of)?;
        let balances = page.balances.into_iter().map(|balance| Balance {
            asset: balance.asset,
            decimals: balance.decimals.into(),
            available: balance.available.0,
            held: balance.held.0,
        });
        Ok(Response::new(Balances {
            height: page.height.0,
            balances: balances.collect(),
            next: page.next.unwrap_or_default(),
        }))
    }

    async fn get_history(&self, request: Request<GetHistoryRequest>) -> Result<Response<History>, Status> {
        let (caller, request): (Caller, _) = (admitted(&request)?, request.into_inner());
        let query = BookingsQuery {
            account: Some(AccountText(parsed("account", &request.account).map_err(status_of)?)),
            after: given(request.after),
            limit: Some(request.limit).filter(|limit| *limit > 0),
            newest_first: Some(request.newest_first),
            ..BookingsQuery::default()
        };
        let headers = axum::http::HeaderMap::new();
        let Json(page) = bookings::list_bookings(State(self.0.clone()), caller, headers, Arguments(query))
            .await
            .map_err(status_of)?;
        Ok(Response::new(History {
            bookings: page.bookings.into_iter().map(|each| messages::booking(each.booking)).collect(),
            next: page.next.unwrap_or_default(),
            missing_through: page.missing_through.map(|height| height.0),
        }))
    }

    async fn stream_events(
        &self,
        request: Request<StreamEventsRequest>,
    ) -> Result<Response<Self::StreamEventsStream>, Status> {
        let (caller, lease): (Caller, Lease) = (admitted(&request)?, admitted(&request)?);
        let StreamEventsRequest { after, account, chain } = request.into_inner();
        let [after, account, chain] = [after, account, chain].map(given);
        let query = EventsQuery { after, account, chain, transactions: None, details: Some(true) };
        let (cursor, feed) = Feed::open(self.0.clone(), caller, &query, None).await.map_err(status_of)?;
        let events = stream::unfold(feed, |mut feed| async move {
            let interrupted = || Status::unavailable("the stream was interrupted: resume it after the last cursor");
            Some((feed.next().await.map(|next| messages::event(next.event)).ok_or_else(interrupted), feed))
        });
        let mut response = Response::new(while_admitted(&self.0, &lease, events.boxed()));
        for (name, value) in [(CURSOR_HEADER, cursor), (CHAIN_HEADER, self.0.shared.chain.to_string())] {
            value.parse().into_iter().for_each(|value| _ = response.metadata_mut().insert(name, value));
        }
        Ok(response)
    }
}
