//! The gateway's API, served over the simulated engine and asked by the Rust client.

use super::Simulation;
use super::ports::Port;
use super::world::{AB, CD, CLOSED, OPEN, account, currency};
use crate::books::{Customers, Tracked};
use crate::fault::Fault;
use crate::server::{Api, router};
use crate::shared::node::SharedNodes;
use async_trait::async_trait;
use std::sync::Arc;
use std::time::Duration;
use syndic_client::api::gateway::{OutboundId, OutboundRequest, OutboundState, PayeeRequest};
use syndic_client::api::name::NameMatch;
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::{Client, ClientError, ClientOptions};
use syndic_types::account::AccountId;
use syndic_types::hash::Digest;
use syndic_types::instruction::PaymentId;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::TransactionId;

const TOKEN: &str = "a-token-for-the-tests";

/// The id of a bank's payment with this index.
fn id(index: u8) -> OutboundId {
    PaymentId { transaction: TransactionId(Digest::ZERO), instruction: index }.into()
}

#[async_trait]
impl Customers for Port {
    async fn open_payee(&self, payer: AccountId, payee: AccountId) -> Result<Option<u64>, Fault> {
        Ok((payer == account(self.bank, 1001) && payee.institution != payer.institution).then_some(7))
    }

    async fn payments(&self, ids: &[OutboundId]) -> Result<Vec<Tracked>, Fault> {
        let world = self.world.lock().unwrap();
        let books = &world.books[self.bank];
        let tracked = ids.iter().filter_map(|id| {
            let payment = books.payments.get(usize::from(id.0.instruction.instruction))?.clone();
            let outcome = books.decided.get(&payment.mark.position).map(|(outcome, closed)| (*outcome, Some(*closed)));
            Some(Tracked { id: *id, asset: currency(), payment, outcome })
        });
        Ok(tracked.collect())
    }
}

/// Serves AB's API, and returns a client with this token.
async fn serve(simulation: &Simulation, token: &str) -> Client {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let (gateway, key) = (&simulation.gateways[AB], SecretKey::from_seed(&[1; 32]).into());
    let api = Api {
        engine: gateway.engine.clone(),
        customers: Arc::new(Port { bank: AB, world: simulation.world.clone() }),
        // Only the proof of a concluded payment asks a node.
        shared: Arc::new(SharedNodes::new(Client::new(&url).unwrap(), key, gateway.settings.clone())),
        keys: Vec::new(),
    };
    tokio::spawn(axum::serve(listener, router(api, TOKEN)).into_future());
    let options = ClientOptions::default().token(&url, token).unwrap();
    Client::with_options(&[url], options).unwrap()
}

fn problem<T>(result: Result<T, ClientError>) -> Option<ProblemKind> {
    result.err()?.problem().map(|problem| problem.code)
}

#[tokio::test]
async fn a_payment_is_queued_then_sent_and_then_settled_or_returned() {
    let mut simulation = Simulation::new(1, 1, |_| {});
    let client = serve(&simulation, TOKEN).await;
    let uetr = simulation.pay(AB, 1001, OPEN, 5);
    simulation.pay(AB, 1001, CLOSED, 6);
    let queued = client.outbound(id(0), Duration::ZERO).await.unwrap();
    assert_eq!((queued.state, queued.uetr), (OutboundState::Queued, Some(uetr.to_string())));
    simulation.freeze(CD, 1000);
    simulation.run_for(900);
    assert_eq!(client.outbound(id(0), Duration::from_millis(10)).await.unwrap().state, OutboundState::Sent);
    simulation.settle();
    let request = OutboundRequest::new([id(1), id(9), id(0)], Some(30_000));
    let payments = client.outbound_payments(&request).await.unwrap().payments;
    let states: Vec<_> = payments.iter().map(|own| (own.state, own.reason_code.as_deref())).collect();
    assert_eq!(states, [(OutboundState::Returned, Some("AC04")), (OutboundState::Settled, None)]);
    assert_eq!(problem(client.outbound(id(9), Duration::ZERO).await), Some(ProblemKind::NotFound));
}

#[tokio::test]
async fn a_payee_is_confirmed_only_for_a_customer_and_only_with_the_token() {
    let mut simulation = Simulation::new(1, 1, |_| {});
    simulation.run_for(1000);
    let (client, stranger) = (serve(&simulation, TOKEN).await, serve(&simulation, "another-token").await);
    let request = PayeeRequest::new(account(AB, 1001), account(CD, OPEN), Some("Carol Jones".to_owned()));
    assert_eq!(problem(stranger.add_payee(&request).await), Some(ProblemKind::NotAllowed));
    assert_eq!(client.add_payee(&request).await.unwrap().result, None);
    simulation.run_for(2000);
    assert_eq!(client.add_payee(&request).await.unwrap().result, Some(NameMatch::NoMatch));
    for malformed in [
        PayeeRequest::new(account(AB, 1002), account(CD, OPEN), None),
        PayeeRequest::new(account(AB, 1001), account(AB, OPEN), None),
        PayeeRequest::new(account(AB, 1001), account(CD, OPEN), Some("x".repeat(141))),
    ] {
        assert_eq!(problem(client.add_payee(&malformed).await), Some(ProblemKind::Malformed));
    }
}
