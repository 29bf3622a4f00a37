//! The ways to run a program of the test language.

use super::World;
use super::filtering::Exact;
use crate::audit::{HistoryAudit, Redemptions, audit};
use crate::context::BlockContext;
use crate::partition::Partition;
use crate::state::KeyGroup;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::codec;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Height;
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::PROTOCOL_NEWEST;
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::Transaction;

/// A protocol version to run programs in, and the words that a family adds to the language.
#[derive(Clone, Copy)]
pub(crate) struct Script {
    pub(crate) protocol: u32,
    pub(crate) verbs: fn(&[&str]) -> Option<Instruction>,
}

impl Script {
    pub(crate) const fn of(protocol: u32) -> Self {
        Self { protocol, verbs: |_| None }
    }

    fn run(self, program: &str, fails_too: bool) -> (World, String) {
        let mut world = World { protocol: self.protocol, verbs: self.verbs, fails_too, ..World::new() };
        let printed: Vec<String> = program.split('|').map(|step| world.step(step.trim())).collect();
        (world, printed.join(" | "))
    }

    /// Compares what a program prints, step by step, with what is expected; then the audit must find nothing.
    pub(crate) fn check(self, program: &str, expected: &str) {
        let (world, printed) = self.run(program, false);
        assert_eq!(printed, expected, "protocol {}: {program}", self.protocol);
        assert_eq!(audit(world.values.clone().into_iter()).violations, [], "{program}");
    }

    /// What the audit of the history finds after a program, if its final state is changed like this. In partitions it
    /// must find the same.
    pub(crate) fn audit_history(self, program: &str, change: impl Fn(&mut StateValue)) -> Vec<String> {
        let (mut world, genesis) = (self.run(program, false).0, super::genesis());
        world.values.values_mut().for_each(change);
        let find = |partitions: &[Partition]| -> Vec<String> {
            let (mut found, mut redemptions) = (Vec::new(), Redemptions::default());
            for partition in partitions {
                let mut audit = HistoryAudit::of_partition(&genesis, *partition);
                for (receipt, transaction) in world.receipts.iter().zip(&world.sent) {
                    assert_eq!(audit.take(Height::ZERO, 0, receipt), []);
                    if matches!(receipt.outcome, Outcome::Applied { .. }) {
                        audit.take_instructions(receipt, Some(&transaction.instructions));
                    }
                }
                found.extend(world.values.iter().filter_map(|(key, value)| audit.compare(key, value)));
                found.extend(audit.finish_partition(&mut redemptions));
            }
            found.iter().chain(&redemptions.finish()).map(ToString::to_string).collect()
        };
        let (whole, parts) = (find(&[Partition::default()]), find(&Partition::uneven()));
        assert_eq!(BTreeSet::from_iter(&whole), BTreeSet::from_iter(&parts), "{program}");
        whole
    }

    /// What the last step of a program prints if one key in its instructions is replaced. A batch must accept that step.
    pub(crate) fn outcome_with_key(self, program: &str, old: PublicKey, new: PublicKey) -> String {
        let (start, last) = program.rsplit_once('|').unwrap_or(("unlimited", program));
        let mut world = self.run(start, false).0;
        world.use_default_retention();
        world.now += 1000;
        let mut transaction = world.transaction(last.trim(), None);
        let mut bytes = codec::encode(&transaction.instructions);
        let place = bytes.windows(32).position(|window| window == old.as_bytes()).unwrap();
        bytes[place..place + 32].copy_from_slice(new.as_bytes());
        transaction.instructions = codec::decode(&bytes, bytes.len()).unwrap();
        assert_eq!(transaction.check_protocol(self.protocol), Ok(()));
        world.send(transaction)
    }

    /// Whether admission's shortcut accepts the last step of a program under a state quota, and what that step then prints.
    pub(crate) fn admit_last(self, program: &str, quota: u64) -> (bool, String) {
        let (start, last) = program.rsplit_once('|').unwrap();
        let mut world = self.run(start, false).0;
        let Some(StateValue::Parameters(state)) = world.values.get_mut(&StateKey::Parameters) else { panic!() };
        state.parameters.state_entries_max = quota;
        world.now += 1000;
        let transaction = world.transaction(last.trim(), None);
        let moment = BlockContext {
            now: Timestamp::new(world.now),
            ..BlockContext::of(&world.block, self.protocol, Digest::ZERO)
        };
        let state = Exact { state: &world, groups: world.values.keys().filter_map(KeyGroup::of).collect() };
        let is_acceptable = crate::is_acceptable_chunk(&state, moment, transaction.id(), &transaction).unwrap();
        (is_acceptable, world.send(transaction))
    }

    /// The receipts of a program, a block each, and the state that it leaves.
    pub(crate) fn history(self, program: &str) -> (Vec<Receipt>, BTreeMap<StateKey, StateValue>) {
        let (world, _) = self.run(program, false);
        (world.receipts, world.values)
    }

    /// The digest of all that a program's transactions did: receipts and changes, block by block. Each transaction also runs
    /// as often as it reads the state, with one read failing each time, and must then have no verdict.
    fn digest(self, program: &str) -> Digest {
        hash::hash(Context::Document, &self.run(program, true).0.recorded)
    }
}

/// Checks a program whose outcome is the same from protocol 2 on.
pub(crate) fn check(program: &str, expected: &str) {
    (2..=PROTOCOL_NEWEST).for_each(|protocol| check_in(protocol, program, expected));
}

/// Checks a program in one protocol version.
pub(crate) fn check_in(protocol: u32, program: &str, expected: &str) {
    Script::of(protocol).check(program, expected);
}

/// Requires a page of the reference to have the effect digest of each program in each protocol version from the script's on.
/// A later version has a row of its own only where its digest differs from that of the version before.
pub(crate) fn check_recorded(first: Script, page: &str, programs: &[(&str, &str)]) {
    let mut missing = Vec::new();
    for (name, program) in programs {
        let mut before = None;
        for protocol in first.protocol..=PROTOCOL_NEWEST {
            let digest = Script { protocol, ..first }.digest(program);
            let version = if before.is_some() { format!(" (protocol {protocol})") } else { String::new() };
            let row = format!("| {name}{version} | `{}` | `{digest}` |", program.replace('|', "then"));
            if before.replace(digest) != Some(digest) && !page.contains(&row) {
                missing.push(row);
            }
        }
    }
    assert!(missing.is_empty(), "the page lacks these rows; effects changed, or programs did:\n{}", missing.join("\n"));
}

/// The receipts of a program, a block each, and the state that it leaves.
pub(crate) fn history_of(program: &str) -> (Vec<Receipt>, BTreeMap<StateKey, StateValue>) {
    Script::of(PROTOCOL_NEWEST).history(program)
}

/// The transactions of a program, in order.
pub(crate) fn transactions_of(program: &str) -> Vec<Transaction> {
    Script::of(PROTOCOL_NEWEST).run(program, false).0.sent
}
