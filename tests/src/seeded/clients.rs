//! The clients of a seeded run. They pay, repeat themselves and read through any machine, and record every answer.

use super::history::{ACCOUNTS, Call, Payment, Question, Reply, available};
use super::world::{ARCHIVE, Role, World};
use super::{Check, Failure};
use crate::network::accounts::ASSET;
use crate::network::cluster::Cluster;
use axum::http::Method;
use std::rc::Rc;
use std::time::Duration;
use syndic_types::codec::{Version, encode};
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;
use syndic_types::instruction::{Actor, Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::protocol::ProtocolConfig;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};

/// Longer than a run, in milliseconds.
pub(super) const VALIDITY: u64 = 50 * 60_000;
const RUN: &str = "run";

/// Signs a transaction with some instructions.
pub(super) fn sign(
    world: &World,
    key: &SecretKey,
    instructions: Vec<Instruction>,
    valid_until: Timestamp,
) -> SignedTransaction {
    let (keys, reference) = (std::slice::from_ref(key), world.random.borrow_mut().bytes()[..16].try_into().unwrap());
    let (signers, instructions) = (signers_of(keys), instructions.try_into().unwrap());
    Transaction { version: Version, chain: world.chain, valid_until, reference, signers, instructions }.sign(keys)
}

/// Draws a new order of at most `amount_max`. On a chain that begins with dated keys, every second order has one, of one of these
/// days after today.
fn new_order(world: &World, amount_max: u64, days: &[i16]) -> Payment {
    let (from, step) = (world.draw(0, ACCOUNTS as u64 - 1) as usize, world.draw(1, ACCOUNTS as u64 - 1) as usize);
    let (order, valid_until) = (world.history.borrow().payments.len(), world.cluster.now().saturating_add(VALIDITY));
    let is_dated = order % 2 == 1 && ProtocolConfig::for_version(world.parameters.protocol).keys_can_be_dated;
    let date = KeyDate::of(world.cluster.now()).get().saturating_add_signed(days[order / 2 % days.len()]);
    Payment {
        id: String::new(),
        from,
        to: (from + step) % ACCOUNTS,
        amount: world.draw(1, amount_max),
        order,
        date: is_dated.then_some(KeyDate::new(date)),
        valid_until,
    }
}

/// Makes a new transaction for a payment. Returns its number in the history, and its bytes.
fn prepare(world: &World, payment: Payment) -> (usize, Vec<u8>) {
    let name = payment.order.to_string();
    let transfer = Transfer {
        from: world.accounts.id(payment.from as u32),
        to: world.accounts.id(payment.to as u32),
        asset: ASSET.parse().unwrap(),
        amount: TransferAmount::Exact(Amount::new(payment.amount)),
        order: payment.date.is_none().then(|| Order { run: RUN.parse().unwrap(), id: name.parse().unwrap() }),
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    };
    let key = world.accounts.key(payment.from as u32);
    let claim = idempotency::Instruction::new(Actor::Account(transfer.from), payment.date, name.parse().unwrap());
    let instructions = payment.date.map(|_| claim.into()).into_iter().chain([Instruction::Transfer(transfer)]);
    let signed = sign(world, &key, instructions.collect(), payment.valid_until);
    let payments = &mut world.history.borrow_mut().payments;
    payments.push(Payment { id: signed.content.id().to_string(), ..payment });
    (payments.len() - 1, encode(&signed))
}

fn record(world: &World, place: usize, question: Question, (sent, wait): (u64, u64), reply: Option<Reply>) {
    let call = Call { question, machine: world.name(place), sent, wait, answered: world.now(), reply };
    world.history.borrow_mut().calls.push(call);
}

async fn submit(world: &World, (payment, bytes): (usize, Vec<u8>), wait: u64) {
    let (place, sent) = (world.pick(&world.machines_in_service()), world.now());
    let reply = world.call(place, Method::POST, &format!("/v1/transactions?wait={wait}"), bytes).await;
    record(world, place, Question::Submit(payment), (sent, wait), reply);
}

/// Makes a small payment, and waits for its outcome.
pub(super) async fn pay_once(world: &World) {
    submit(world, prepare(world, new_order(world, 5, &[0, -6, 1, -3])), 20_000).await;
}

/// Pays until a time, without waiting for answers. Some payments are too large, expire soon, or are repeated.
pub(super) async fn pay_until(world: Rc<World>, end: impl Fn() -> bool) -> Result<(), Failure> {
    while !end() {
        let mut payment = new_order(&world, world.pick(&[20, 20, 900]), &[0, -7, 1, -7, 0, -8, 2]);
        // An early payment again, whose key may have left the window, or have reached a node through a snapshot.
        if payment.order % 10 == 9 {
            let early = world.history.borrow().payments[(payment.order / 10 * 2 + 1) % 24 % payment.order].clone();
            payment = Payment { valid_until: payment.valid_until, ..early };
        }
        if world.chance(100) {
            payment.valid_until = world.cluster.now().saturating_add(world.draw(100, 8_000));
        }
        let first = prepare(&world, payment.clone());
        // The same transaction again, or the same order in a new one.
        let second =
            world.chance(250).then(|| if world.chance(400) { first.clone() } else { prepare(&world, payment) });
        for (prepared, after) in [(first, 0)].into_iter().chain(second.zip(Some(world.pick(&[0, 0, 300, 5_000])))) {
            let client = world.clone();
            world.spawn(async move {
                client.sleep(after).await;
                submit(&client, prepared, client.pick(&[0, 2_000, 10_000])).await;
                Ok(())
            });
        }
        world.sleep(world.draw(10, world.plan.storm_pause_max)).await;
    }
    Ok(())
}

async fn ask(world: &World, place: usize, question: Question) -> Option<Reply> {
    let payment = |number: usize| world.history.borrow().payments[number].clone();
    let path = match question {
        Question::Submit(number) | Question::Outcome(number) => {
            format!("/v1/transactions/{}?valid_until={}", payment(number).id, payment(number).valid_until.get())
        }
        Question::IsOrderPaid(number) => {
            let Payment { from, order, .. } = payment(number);
            format!("/v1/orders?payer={}&run={RUN}&id={order}", world.accounts.id(from as u32))
        }
        Question::Balance(account) => format!("/v1/accounts/{}/balances", world.accounts.id(account as u32)),
        Question::Status => "/v1/status".to_owned(),
    };
    let (sent, reply) = (world.now(), world.get(place, &path).await);
    record(world, place, question, (sent, 0), reply.clone());
    reply
}

/// Asks each machine something about twice a second, also one whose institution has left.
pub(super) async fn read(world: Rc<World>) -> Result<(), Failure> {
    loop {
        let (place, count) =
            (world.draw(0, world.machines.len() as u64 - 1), world.history.borrow().payments.len() as u64);
        let payment = count.checked_sub(world.draw(1, world.pick(&[3, 30, 300]))).map(|number| number as usize);
        let question = match (world.draw(0, 5), payment) {
            (0, Some(payment)) => Question::Outcome(payment),
            (1, Some(payment)) if world.history.borrow().payments[payment].date.is_none() => {
                Question::IsOrderPaid(payment)
            }
            (2, _) => Question::Status,
            _ => Question::Balance(world.draw(0, ACCOUNTS as u64 - 1) as usize),
        };
        let client = world.clone();
        world.spawn(async move {
            ask(&client, place as usize, question).await;
            Ok(())
        });
        world.sleep(500 / world.machines.len() as u64).await;
    }
}

fn has_ended(reply: Option<&Reply>) -> bool {
    reply.is_some_and(|reply| ["applied", "refused", "expired"].iter().any(|end| reply.body["state"] == *end))
}

/// Whether a dry run would refuse a payment now.
async fn is_unpayable(world: &World, payment: usize) -> bool {
    let all = world.history.borrow().payments.clone();
    let (own, mut is_paid) = (&all[payment], false);
    let balances = ask(world, ARCHIVE, Question::Balance(own.from)).await.unwrap().body;
    for other in (0..all.len()).filter(|other| all[*other].order == own.order) {
        is_paid |= ask(world, ARCHIVE, Question::Outcome(other)).await.unwrap().body["state"] == "applied";
    }
    is_paid || available(&balances) < own.amount || !own.is_in_window(world.cluster.now().get())
}

/// Waits until every accepted payment has an outcome, and then asks every machine for its state.
pub(super) async fn conclude(world: &World) -> Result<(), Failure> {
    let is_open = |call: &&Call| call.reply.as_ref().is_some_and(|reply| reply.status == 202);
    let open: Vec<Call> = world.history.borrow().calls.iter().filter(is_open).cloned().collect();
    let has_outcome = async |payment| has_ended(ask(world, ARCHIVE, Question::Outcome(payment)).await.as_ref());
    // A batch that no block lists is sealed again after two epochs.
    let (deadline, mut expiring) = (world.now() + 3 * world.plan.epoch_length, Vec::new());
    let replica = world.with_role(Role::Replica).map(|place| world.name(place));
    for call in open {
        let Question::Submit(payment) = call.question else { continue };
        while !has_outcome(payment).await {
            // A replica resends what an upstream may have got, but that takes it only if it passes the dry run.
            let is_held_back = replica.as_ref() == Some(&call.machine) && is_unpayable(world, payment).await;
            if is_held_back || world.history.borrow().may_be_lost(&call) {
                expiring.push(payment);
                break;
            }
            if world.now() > deadline {
                return Check::Stranded.failed(format!("this payment was never executed: {call:?}"));
            }
            world.sleep(500).await;
        }
    }
    if !expiring.is_empty() {
        world.note("expiry", format_args!("of the payments {expiring:?}"));
        Cluster::skip(Duration::from_millis(VALIDITY));
        for payment in expiring {
            world.until(&format!("payment {payment} expires"), async || has_outcome(payment).await).await?;
        }
    }
    for place in world.machines_in_service() {
        for question in (0..ACCOUNTS).map(Question::Balance).chain([Question::Status]) {
            ask(world, place, question).await;
        }
    }
    Ok(())
}
