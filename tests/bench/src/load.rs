//! Transfers: signed beforehand, then handed in to the nodes in turn, as fast as they are taken or at a steady rate.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::{ASSET, Founded};
use futures::StreamExt;
use rayon::prelude::*;
use std::sync::Arc;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use syndic_client::api::problem::ProblemKind;
use syndic_client::client::Client;
use syndic_client::signer::{Signer, sign};
use syndic_client::submission::{build, fresh_reference, valid_for};
use syndic_types::account::AccountId;
use syndic_types::codec;
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::instruction::{Actor, Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{SignedTransaction, Transaction};
use tokio::sync::Semaphore;

/// Longer than any measurement.
const VALIDITY: Duration = Duration::from_secs(50 * 60);
/// How long to wait for a node that is busy.
const PAUSE: Duration = Duration::from_millis(20);
/// How long a node may refuse for being busy.
const PATIENCE: Duration = Duration::from_secs(60);
/// Payers follow each other so far apart among the accounts; a prime, so that all get their turn.
const STRIDE: u64 = 2_654_435_761;

/// Who is paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Payees {
    /// The account after the payer's.
    Everybody,
    /// The first account, by all others.
    OneMerchant,
}

/// A transfer that is ready to be sent.
#[derive(Debug, Clone)]
pub struct Prepared {
    /// Its id, as the API writes it.
    pub id: String,
    /// The transaction.
    pub signed: SignedTransaction,
    pub(super) bytes: Vec<u8>,
}

/// Signs transfers between the accounts of a network. Those of another series are others.
///
/// # Panics
/// Never: a transfer of one signer can be built.
pub fn prepare(founded: &Founded, count: u32, payees: Payees, series: u32) -> Vec<Prepared> {
    let valid_until = valid_for(VALIDITY);
    let accounts = &founded.accounts;
    let of_accounts = |turn: u32, offset: u32| {
        // Each series has other payers, where there are enough.
        let turn = (u64::from(series) * u64::from(count) + u64::from(turn)) % u64::from(accounts.count);
        let place = turn * STRIDE % u64::from(accounts.count);
        (u32::try_from(place).unwrap() + offset) % accounts.count
    };
    let one = |number: u32| {
        let (payer, payee) = match payees {
            Payees::Everybody => (of_accounts(number, 0), of_accounts(number, 1)),
            Payees::OneMerchant => (1 + number % (accounts.count - 1), 0),
        };
        let reference = [series.to_be_bytes(), number.to_be_bytes(), [0; 4], [0; 4]].concat();
        let key = accounts.key(payer);
        let (from, to) = (accounts.id(payer), accounts.id(payee));
        prepare_one(founded, &key, (from, to), reference.try_into().unwrap(), valid_until)
    };
    (0..count).into_par_iter().map(one).collect()
}

/// Signs transfers as the SDKs' task `pay` does: after the claim of an idempotency key, which here is as long as a UUID.
pub(super) fn prepare_keyed(founded: &Founded, count: u32, series: u32, date: Option<KeyDate>) -> Vec<Prepared> {
    let one = |number: u32| {
        let turn = u64::from(series) * u64::from(count) + u64::from(number);
        let payer = u32::try_from(turn * STRIDE % u64::from(founded.accounts.count)).unwrap();
        let (from, to) = (founded.accounts.id(payer), founded.accounts.id(payer + 1));
        let claim = idempotency::Instruction::new(
            Actor::Account(from),
            date,
            format!("{series:018}{number:018}").parse().unwrap(),
        );
        prepared(founded, vec![claim.into(), transfer(from, to)], &[founded.accounts.key(payer)])
    };
    (0..count).into_par_iter().map(one).collect()
}

fn transfer(from: AccountId, to: AccountId) -> Instruction {
    Instruction::Transfer(Transfer {
        from,
        to,
        asset: ASSET.parse().unwrap(),
        amount: TransferAmount::Exact(Amount::new(1)),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    })
}

fn prepare_one(
    founded: &Founded,
    key: &SecretKey,
    (from, to): (AccountId, AccountId),
    reference: [u8; 16],
    valid_until: Timestamp,
) -> Prepared {
    let content = build(founded.chain, vec![transfer(from, to)], &[key.public()], reference, valid_until).unwrap();
    signed(content, &[key])
}

fn signed(content: Transaction, keys: &[&dyn Signer]) -> Prepared {
    let signed = sign(content, keys).unwrap();
    Prepared { id: signed.content.id().to_string(), bytes: codec::encode(&signed), signed }
}

/// Signs instructions of any kind.
///
/// # Panics
/// They do not fit into a transaction.
pub fn prepared(founded: &Founded, instructions: Vec<Instruction>, keys: &[SecretKey]) -> Prepared {
    let valid_until = valid_for(VALIDITY);
    let public: Vec<_> = keys.iter().map(SecretKey::public).collect();
    let content = build(founded.chain, instructions, &public, fresh_reference(valid_until), valid_until).unwrap();
    signed(content, &keys.iter().map(|key| key as &dyn Signer).collect::<Vec<_>>())
}

/// How transfers are handed in.
#[derive(Debug, Clone, Copy)]
pub struct Offer {
    /// So many a second; as fast as they become final if missing.
    pub per_second: Option<f64>,
    /// Transfers in one request.
    pub in_request: usize,
    /// Requests on their way at once.
    pub requests: usize,
    /// Transfers that are on their way to be final at once; beyond that the sender waits.
    pub unfinished: usize,
}

/// Hands all transfers in, to the nodes of the client in turn; gives when each was sent or, at a steady rate, due.
///
/// # Panics
/// A node refuses one.
pub async fn send(client: &Arc<Client>, transfers: &[Prepared], offer: Offer, room: &Arc<Semaphore>) -> Vec<Instant> {
    let begun = Instant::now();
    let sent = Mutex::new(vec![begun; transfers.len()]);
    let nodes = client.nodes();
    let one = async |(number, chunk): (usize, &[Prepared])| {
        let first = number * offer.in_request;
        let mut time = Instant::now();
        if let Some(per_second) = offer.per_second {
            time = begun + Duration::from_secs_f64(first as f64 / per_second);
            tokio::time::sleep_until(time.into()).await;
        } else {
            room.acquire_many(u32::try_from(chunk.len()).unwrap()).await.unwrap().forget();
            time = Instant::now().max(time);
        }
        sent.lock().unwrap().iter_mut().skip(first).take(chunk.len()).for_each(|place| *place = time);
        hand_in(client, nodes.get(number % nodes.len()).unwrap(), chunk).await;
    };
    let chunks = futures::stream::iter(transfers.chunks(offer.in_request).enumerate());
    chunks.map(one).buffer_unordered(offer.requests).for_each(async |()| {}).await;
    sent.into_inner().unwrap()
}

/// Hands some in, again as long as the node is too busy for some.
async fn hand_in(client: &Client, node: &str, chunk: &[Prepared]) {
    let deadline = Instant::now() + PATIENCE;
    let mut left: Vec<&Prepared> = chunk.iter().collect();
    loop {
        let bodies: Vec<Vec<u8>> = left.iter().map(|prepared| prepared.bytes.clone()).collect();
        let answer = client.send_batch_to(node, &bodies).await.unwrap();
        assert_eq!(answer.items.len(), left.len(), "an answer for each transfer");
        let mut again = Vec::new();
        for (prepared, item) in left.into_iter().zip(answer.items) {
            match item.problem {
                None => {}
                Some(problem) if problem.code == ProblemKind::TryLater => again.push(prepared),
                Some(problem) => panic!("{node} refused {}: {}", prepared.id, problem.detail),
            }
        }
        if again.is_empty() {
            return;
        }
        assert!(Instant::now() < deadline, "{node} was busy for {PATIENCE:?}");
        left = again;
        tokio::time::sleep(PAUSE).await;
    }
}
