//! Compares what the clients were told with the blocks, and with a serial model of the accounts. It sees no node.

use super::blocks::Block;
use super::history::{ACCOUNTS, Call, Calm, FUNDS, History, Payment, Question, Reply, available, number};
use super::{Check, Failure};
use crate::network::processes;
use serde_json::Value;
use std::collections::BTreeMap;

/// How old a current node's state may be, in milliseconds. It hears of a block within 8 s, executes it within 10 s more, and
/// looks at that twice a second.
const AGE_MAX: u64 = 8_000 + 10_000 + 1_000;
/// The message delays of a payment in a calm period: five of its own, two for the view before it, and five for an epoch's end.
const DELAYS_MAX: u64 = 12;
/// What the ticks add to each message, and how long a leader may pause after a block, in milliseconds.
const TICKS: u64 = 20;
const PAUSE_MAX: u64 = 200;

/// The result of executing the payments one after another, in the order of the blocks.
struct Model {
    /// By height.
    balances: Vec<[u64; ACCOUNTS]>,
    /// By transaction: its height, and whether it was applied.
    outcomes: BTreeMap<String, (u64, bool)>,
    /// By order: the height at which it was paid.
    paid: BTreeMap<usize, u64>,
}

impl Model {
    fn of(history: &History, blocks: &[Block]) -> Result<Self, Failure> {
        let payments: BTreeMap<_, _> = history.payments.iter().map(|payment| (&payment.id, payment)).collect();
        let mut balances = [FUNDS; ACCOUNTS];
        let mut model = Self { balances: vec![balances], outcomes: BTreeMap::new(), paid: BTreeMap::new() };
        for Block { height, time, transactions, .. } in blocks {
            for (id, is_applied) in transactions {
                if let Some((first, _)) = model.outcomes.insert(id.clone(), (*height, *is_applied)) {
                    return Check::Outcome.failed(format!("{id} is in blocks {first} and {height}"));
                }
                let Some(payment) = payments.get(id) else { continue };
                let is_payable = !model.paid.contains_key(&payment.order)
                    && balances[payment.from] >= payment.amount
                    && payment.is_in_window(*time)
                    && *time < payment.valid_until.get();
                if is_payable != *is_applied {
                    return Check::Serial.failed(format!("block {height} says applied = {is_applied} of {payment:?}"));
                }
                if is_payable {
                    balances[payment.from] -= payment.amount;
                    balances[payment.to] += payment.amount;
                    model.paid.insert(payment.order, *height);
                }
            }
            model.balances.push(balances);
        }
        Ok(model)
    }
}

struct Checker<'a> {
    history: &'a History,
    blocks: &'a [Block],
    model: Model,
    /// By height: when a client first heard of that block or a later one.
    known_since: Vec<u64>,
    state_roots: BTreeMap<u64, &'a Value>,
}

pub(super) fn check(history: &History, blocks: &[Block]) -> Result<(), Failure> {
    let model = Model::of(history, blocks)?;
    let mut checker = Checker { history, blocks, model, known_since: Vec::new(), state_roots: BTreeMap::new() };
    for call in &history.calls {
        if let Some(reply) = &call.reply {
            checker.check_reply(call, reply)?;
        }
    }
    history.calms.iter().try_for_each(|calm| check_calm(&checker, calm))?;
    let last_calm = history.calms.last().unwrap().times.start;
    match history.unanswered.first().filter(|(sent, _)| *sent < last_calm) {
        Some((sent, request)) => Check::Stuck.failed(format!("{request}, sent at {sent} ms, was never answered")),
        None => Ok(()),
    }
}

impl<'a> Checker<'a> {
    fn check_reply(&mut self, call: &Call, reply: &'a Reply) -> Result<(), Failure> {
        let (body, height) = (&reply.body, processes::number(&reply.body, "height"));
        let unless = |holds: bool, check: Check, truth: &dyn std::fmt::Debug| {
            if holds { Ok(()) } else { check.failed(format!("expected {truth:?}, but {call:?}")) }
        };
        unless(reply.status != 500, Check::Crash, &"no internal error")?;
        if let Some(height) = height {
            unless(height <= self.blocks.len() as u64, Check::Fork, &"a height of the chain")?;
            self.known_since.resize(self.known_since.len().max(height as usize + 1), call.answered);
        }
        // The first block that the answer does not have.
        let lacked = match (call.question, reply.status) {
            (Question::Submit(payment) | Question::Outcome(payment), 200 | 202) => {
                let outcome = self.model.outcomes.get(&self.history.payments[payment].id).copied();
                let told = match body["state"].as_str().unwrap() {
                    "unknown" => return Ok(()),
                    "expired" => None,
                    state => Some((number(body, "height"), state == "applied")),
                };
                return unless(told == outcome, Check::Outcome, &outcome);
            }
            (Question::Submit(payment), 409 | 410 | 422) => {
                let is_repeated = self.history.calls.iter().filter(|other| other.question == call.question).count() > 1;
                let is_applied = self.model.outcomes.get(&self.history.payments[payment].id).is_some_and(|(_, is)| *is);
                return unless(is_repeated || !is_applied, Check::Outcome, &"no refusal of a payment that was made");
            }
            (Question::IsOrderPaid(payment), 200) => {
                let paid = self.model.paid.get(&self.history.payments[payment].order).copied();
                if body["is_paid"] == true {
                    // A node that lacks the block gives no height.
                    let told = self.model.outcomes.get(body["transaction"].as_str().unwrap()).copied();
                    let is_true = paid.is_some_and(|paid| told == Some((paid, true)) && height.unwrap_or(paid) == paid);
                    return unless(is_true, Check::Outcome, &paid);
                }
                unless(!reply.is_stale, Check::Stale, &"no stale node to call an order unpaid")?;
                paid
            }
            (Question::Balance(account), 200) => {
                let height = number(body, "height");
                let balance = self.model.balances[height as usize][account];
                unless(available(body) == balance, Check::Serial, &balance)?;
                Some(height + 1)
            }
            (Question::Status, 200) => {
                let height = number(body, "height");
                if let Some(block) = height.checked_sub(1).map(|place| &self.blocks[place as usize]) {
                    unless(body["block"] == block.digest, Check::Fork, &block.digest)?;
                }
                let root = *self.state_roots.entry(height).or_insert(&body["state_root"]);
                unless(body["state_root"] == *root, Check::Fork, root)?;
                Some(height + 1)
            }
            (_, status) => return unless(matches!(status, 404 | 429 | 503), Check::Crash, &"a known status"),
        };
        match lacked.and_then(|lacked| Some((lacked, self.known_since.get(lacked as usize)?))) {
            Some((lacked, since)) if !reply.is_stale && call.sent > since + AGE_MAX => {
                Check::Stale.failed(format!("block {lacked} was known at {since} ms, but {call:?}"))
            }
            _ => Ok(()),
        }
    }
}

fn check_calm(Checker { history, blocks, model, .. }: &Checker<'_>, calm: &Calm) -> Result<(), Failure> {
    // The block of a height is at the place before it.
    for place in calm.heights.clone().map(|height| height as usize).filter(|place| *place > 0) {
        let (before, block) = (&blocks[place - 1], &blocks[place]);
        let next_view = if before.epoch == block.epoch { before.view + 1 } else { 1 };
        if block.view != next_view {
            let Block { epoch, height, time, .. } = block;
            let detail = format!("view {next_view} of epoch {epoch} has no block; block {height} is dated {time}");
            return Check::MissedSlot.failed(detail);
        }
    }
    let [before, after] = calm.members.each_ref().map(|list| {
        let members = list["institutions"].as_array().unwrap().iter();
        Vec::from_iter(members.map(|member| ["code", "vote_key", "jailed_since"].map(|name| member[name].to_string())))
    });
    if before != after {
        return Check::LostSeat.failed(format!("in {:?} ms, {before:?} became {after:?}", calm.times));
    }
    let bound = DELAYS_MAX * (calm.delay + TICKS) + PAUSE_MAX + calm.clock_spread;
    let balances = &model.balances[calm.heights.start as usize..=calm.heights.end as usize];
    let may_bounce = |payment: &Payment| balances.iter().any(|balances| balances[payment.from] < payment.amount);
    for call in
        history.calls.iter().filter(|call| calm.times.contains(&call.sent) && calm.machines.contains(&call.machine))
    {
        let is_served = call.reply.as_ref().filter(|reply| !reply.is_stale).is_some_and(|reply| {
            match (call.question, reply.status) {
                (Question::Submit(payment), 422) => may_bounce(&history.payments[payment]),
                (_, status) => status == 200,
            }
        });
        if !is_served || call.answered - call.sent > bound {
            return Check::Slow.failed(format!("expected a current answer within {bound} ms, but {call:?}"));
        }
    }
    Ok(())
}
