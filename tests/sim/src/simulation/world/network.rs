//! The network: what is lost, late or doubled on the way, and what liars put in its place.

use super::{CALM_DELAY, Event, World};
use crate::simulation::byzantine::Liar;
use crate::simulation::checkers::Broken;
use crate::simulation::members;
use crate::simulation::totals::Fault;
use std::sync::Arc;
use syndic_consensus::agreement::{Input, Promise, To};
use syndic_consensus::distance::Distance;
use syndic_types::message::Message;
use syndic_types::validator_set::ValidatorIndex;

impl World {
    pub(super) fn split(&mut self) {
        let Some(every) = self.plan.partition_every.filter(|_| self.is_faulty()) else {
            return self.groups.fill(0);
        };
        let is_whole = self.groups.iter().all(|group| *group == 0);
        for group in &mut self.groups {
            *group = if is_whole { self.random.between(0, 1) } else { 0 };
        }
        if is_whole {
            self.totals.count(Fault::Partition);
        }
        let next = self.random.between(every / 2, every);
        self.after(next, Event::Split);
    }

    /// Whether messages pass from one node to another.
    pub(super) fn is_connected(&self, one: usize, other: usize) -> bool {
        self.groups[one] == self.groups[other]
            && self.now >= self.cut_off_until
            && self.has_link(one, other)
            && self.has_link(other, one)
    }

    /// Whether a validator's copy holds the connection to a peer. It holds every second one, but leaves the original at
    /// least one honest peer: a node that is connected only to liars cannot be expected to make progress.
    fn is_linked_to_copy(&self, validator: usize, peer: usize) -> bool {
        let is_honest = |other: &usize| self.nodes[*other].validator != validator && self.nodes[*other].liar.is_none();
        let mut honest = (0..self.nodes.len()).filter(is_honest);
        peer.is_multiple_of(2) && (honest.clone().any(|other| !other.is_multiple_of(2)) || honest.next() != Some(peer))
    }

    /// A peer has one connection for each node key, so of two processes that can reach it, only one is connected.
    fn has_link(&self, process: usize, peer: usize) -> bool {
        let is_rival = |other: usize| {
            other != process
                && self.nodes[other].validator == self.nodes[process].validator
                && self.nodes[other].is_up()
                && self.groups[other] == self.groups[peer]
        };
        self.plan.imaged.is_none()
            || !(0..self.nodes.len()).any(is_rival)
            || self.is_copy(process) == self.is_linked_to_copy(self.nodes[process].validator, peer)
    }

    /// Lets so many milliseconds pass in which nobody reaches anybody.
    ///
    /// # Errors
    /// A promise of the protocol was broken.
    pub fn cut_off(&mut self, milliseconds: u64) -> Result<(), Broken> {
        self.totals.count(Fault::Outage);
        self.totals.outages += milliseconds;
        self.cut_off_until = self.now + milliseconds;
        let ended = self.run_until(self.cut_off_until, |_| false);
        self.now = self.cut_off_until;
        ended
    }

    /// The place of a node's validator in the set of its epoch.
    fn index(&self, node: usize) -> Option<ValidatorIndex> {
        let host = &self.nodes[node];
        self.sets[&(host.epoch as u64)].index_of(members::code(host.validator))
    }

    /// Whether what a node says is changed before it leaves: who has no seat says nothing that counts.
    fn lies(&self, node: usize) -> bool {
        self.nodes[node].liar.is_some() && self.index(node).is_some()
    }

    pub(super) fn send_promise(&mut self, node: usize, promise: &Promise) {
        if self.lies(node) {
            let lies = self.liar(node, |liar| liar.promise(promise));
            self.send_signed(node, lies);
            return self.replay(node);
        }
        if let Some(at) = self.standing(node) {
            self.checkers.says(at, &promise.message(), true);
        }
        self.measure(To::All, || promise.message());
        let input = self.wire.promise(promise);
        self.send(node, To::All, &input);
    }

    /// Sends others what they said long ago, if that is how a node lies.
    fn replay(&mut self, node: usize) {
        if let Some(input) = self.nodes[node].overheard.again(&mut self.random) {
            self.totals.count(Fault::Replay);
            self.send(node, To::All, &input);
        }
    }

    fn liar<T>(&mut self, node: usize, lie: impl FnOnce(&mut Liar<'_>) -> T) -> T {
        let host = &self.nodes[node];
        lie(&mut Liar {
            kind: host.liar.unwrap(),
            validator: host.validator,
            index: self.index(node).unwrap(),
            set: &self.sets[&(host.epoch as u64)],
            parameters: &self.plan.parameters,
            now: self.clock(node),
            disk: &host.disk,
            random: &mut self.random,
            totals: &mut self.totals,
        })
    }

    /// Sends messages as far as their signatures hold.
    fn send_signed(&mut self, node: usize, messages: Vec<(To, Message)>) {
        let code = members::code(self.nodes[node].validator);
        for (to, message) in messages {
            let set = message.epoch().and_then(|epoch| self.sets.get(&epoch.get()));
            // Who is no member of the epoch announces to nobody.
            if let Some(input) = set.and_then(|set| self.wire.message(|| set.index_of(code), message, set)) {
                self.send(node, to, &input);
            }
        }
    }

    pub(super) fn send_message(&mut self, node: usize, to: To, message: Message) {
        if let Some(at) = self.standing(node).filter(|_| self.nodes[node].liar.is_none()) {
            self.checkers.says(at, &message, false);
        }
        self.measure(to, || message.clone());
        let messages =
            if self.lies(node) { self.liar(node, |liar| liar.message(to, message)) } else { vec![(to, message)] };
        self.send_signed(node, messages);
    }

    fn measure(&mut self, to: To, message: impl FnOnce() -> Message) {
        if let Some(traffic) = &mut self.traffic {
            traffic.sent(&message(), if to == To::All { self.nodes.len() - 1 } else { 1 });
        }
    }

    /// Puts a message on its way.
    pub fn send(&mut self, from: usize, to: To, input: &Input) {
        let epoch = input.epoch().map_or(self.nodes[from].epoch, |epoch| epoch.get() as usize);
        let only = match to {
            To::All => None,
            To::One(index) => match self.sets.get(&(epoch as u64)).and_then(|set| set.get(index)) {
                Some(validator) => Some(members::validator_of(validator.institution)),
                None => return,
            },
        };
        let shared = Arc::new(input.clone());
        for receiver in 0..self.nodes.len() {
            // Two processes of one validator have one identity: whichever has the connection hears what it is sent.
            let host = &self.nodes[receiver];
            let is_meant = !host.has_identity_of(&self.nodes[from]) && only.is_none_or(|only| only == host.validator);
            if !is_meant || self.filter.as_mut().is_some_and(|passes| !passes(from, receiver, input)) {
                continue;
            }
            self.carry(from, receiver, epoch, &shared);
        }
    }

    pub(super) fn carry(&mut self, from: usize, to: usize, epoch: usize, input: &Arc<Input>) {
        if !self.is_connected(from, to) {
            return;
        }
        if self.is_faulty() && self.random.permille(self.plan.loss_permille) {
            return self.totals.count(Fault::Loss);
        }
        let copies = if self.is_faulty() && self.random.permille(self.plan.duplicate_permille) { 2 } else { 1 };
        if copies == 2 {
            self.totals.count(Fault::Duplicate);
        }
        for _ in 0..copies {
            let mut delay = self.delay() + self.plan.distance_between(from, to);
            let last = self.last_arrival.entry((from, to)).or_default();
            if self.plan.keeps_order(from, to) {
                delay = delay.max(last.saturating_sub(self.now));
            } else if self.now + delay < *last {
                self.totals.count(Fault::Reorder);
            }
            *last = self.now + delay;
            self.after(delay, Event::Deliver { from, to, epoch, input: input.clone() });
        }
    }

    /// How far a node finds itself from a quorum of its epoch.
    pub fn distance_of(&self, node: usize) -> Distance {
        let set = &self.sets[&(self.nodes[node].epoch as u64)];
        let round_trip = |index: ValidatorIndex| {
            let validator = members::validator_of(set.get(index).unwrap().institution);
            (index, 2 * self.plan.distance_between(node, validator))
        };
        let measured = || Distance::measure(set, set.indices().map(round_trip)).unwrap();
        self.plan.believed_distances.get(node).copied().unwrap_or_else(measured)
    }

    pub(super) fn delay(&mut self) -> u64 {
        if !self.is_faulty() {
            return self.random.between(1, CALM_DELAY);
        }
        let delay = self.random.between(1, self.plan.delay_max);
        if self.random.permille(self.plan.slow_permille) {
            self.totals.count(Fault::Delay);
            return delay * 10;
        }
        delay
    }
}
