//! Submits a load of transfers over gRPC.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::load::{Offer, Prepared};
use futures::{StreamExt, stream};
use std::sync::Arc;
use syndic_grpc::ledger_client::LedgerClient;
use syndic_grpc::{State, SubmitRequest};
use tokio::sync::Semaphore;
use tonic::transport::Endpoint;

/// Sends transfers through one stream to each node, with as many unfinished as over HTTP, until all are applied.
pub(super) async fn send(urls: &[String], transfers: &[Prepared], offer: Offer, room: &Arc<Semaphore>) {
    let to_node = async |(place, url): (usize, &String)| {
        let channel = Endpoint::from_shared(url.clone()).unwrap().connect().await.unwrap();
        let request = |own: &Prepared| SubmitRequest { transaction: own.bytes.clone() };
        let chunks = transfers.chunks(offer.in_request).skip(place).step_by(urls.len());
        let mut chunks: Vec<Vec<SubmitRequest>> = chunks.map(|chunk| chunk.iter().map(request).collect()).collect();
        let mut room = Some(room.clone());
        while !chunks.is_empty() {
            let (sent, first_room) = (chunks.concat(), room.take());
            let admitted = stream::iter(chunks).zip(stream::repeat(first_room)).then(|(chunk, room)| async move {
                if let Some(room) = room {
                    room.acquire_many(u32::try_from(chunk.len()).unwrap()).await.unwrap().forget();
                }
                stream::iter(chunk)
            });
            let call = LedgerClient::new(channel.clone()).submit_stream(admitted.flatten()).await;
            let outcomes: Vec<_> = call.unwrap().into_inner().map(Result::unwrap).collect().await;
            assert_eq!(outcomes.len(), sent.len(), "an outcome for each transfer");
            let mut again = Vec::new();
            for (request, outcome) in sent.into_iter().zip(outcomes).filter(|(_, own)| own.state() != State::Applied) {
                let is_busy = outcome.error.as_ref().is_some_and(|error| error.code == "try-later");
                assert!(is_busy || outcome.state() == State::Unknown, "{url}: {outcome:?}");
                again.push(request);
            }
            chunks = again.chunks(offer.in_request).map(<[_]>::to_vec).collect();
        }
    };
    futures::future::join_all(urls.iter().enumerate().map(to_node)).await;
}
