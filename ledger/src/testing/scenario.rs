//! Scenarios: programs in which each step stands beside its expected result. They have the default retention and no
//! state quota, so they can span days and thousands of accounts.
//!
//! Steps are separated by `|` or a line break. A step must be applied, unless `=> CODE` names its refusal, or `=> TEXT`
//! what it shows. ` ~ TEXT` at its end requires that text in the debug form of its receipt. There are more steps:
//!
//! - `show CZK of A B` prints holdings, as `70+30` if 70 are available and 30 reserved;
//! - `show due` prints when nodes would next send something, in milliseconds after the start;
//! - `also a,b` adds keys to those that sign by default;
//! - `wait 3d` sets the time, and `nodes` sends what nodes would send then;
//! - `quit A` abandons all that A has available, and closes it;
//! - `room 640` sets the state quota.

use super::{START, Script, World, account, actor, after, asset, key};
use crate::checks::{Rule, TransactionChange};
use crate::execution::listed;
use crate::state::Touched;
use crate::{Effects, Reservation, audit, reservation};
use syndic_types::families::approvals;
use syndic_types::genesis::Parameters;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::{Change, Outcome, Place, Receipt};
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};

impl Script {
    /// Checks a scenario from genesis, and gives the world in which it can go on.
    #[track_caller]
    pub(crate) fn play(self, scenario: &str) -> World {
        let mut world = World { protocol: self.protocol, verbs: self.verbs, ..World::new() };
        world.use_default_retention();
        world.step("unlimited");
        world.play(scenario);
        world
    }
}

impl World {
    /// Lets objects last for days.
    pub(super) fn use_default_retention(&mut self) {
        let Some(StateValue::Parameters(state)) = self.values.get_mut(&StateKey::Parameters) else { panic!() };
        state.parameters.order_retention = Parameters::DEFAULT.order_retention;
    }

    /// Checks more steps. The audit runs after each of them.
    #[track_caller]
    pub(crate) fn play(&mut self, scenario: &str) -> &mut Self {
        let mut wrong = Vec::new();
        for text in scenario.split(['|', '\n']).map(str::trim).filter(|text| !text.is_empty()) {
            let (step, mention) = text.split_once(" ~ ").unwrap_or((text, ""));
            let (step, expected) = step.split_once(" => ").unwrap_or((step, "applied"));
            let printed = self.scenario_step(step);
            let code = printed.strip_prefix("refused ").and_then(|rest| rest.split_once(' ')).map(|(_, code)| code);
            if code.unwrap_or(&printed) != expected {
                wrong.push(format!("`{text:.200}` gave `{printed}`"));
            } else if !mention.is_empty() && !format!("{:?}", self.receipt()).contains(mention) {
                wrong.push(format!("`{text}` gave {:?}", self.receipt()));
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
        self
    }

    /// Has some keys submit and approve instructions as a request, and executes it. `expected` is the first refusal's code.
    #[track_caller]
    pub(crate) fn ask(&mut self, owner: &str, approvers: &str, text: &str, expected: &str) -> &mut Self {
        let terms = self.request(owner, text);
        let keys: Vec<_> = approvers.split(',').map(key).collect();
        let submit = approvals::Instruction::Submit { terms: terms.clone(), by: keys[0] };
        let approve = |by: PublicKey| approvals::Instruction::Approve { terms: terms.clone(), keys: listed([by]) };
        let mut steps = vec![(vec![Instruction::from(submit)], keys[0])];
        steps.extend(keys.iter().map(|by| (vec![approve(*by).into()], *by)));
        steps.push(([vec![terms.execute().into()], terms.decoded().unwrap()].concat(), key("node of YZ")));
        let refusal = steps.into_iter().map(|(all, by)| self.outcome(all, by)).find(|code| code != "applied");
        assert_eq!(refusal.as_deref().unwrap_or("applied"), expected, "{approvers}: {text}");
        self
    }

    /// The terms of a new approval request.
    pub(crate) fn request(&self, owner: &str, text: &str) -> approvals::Terms {
        let all: Vec<_> = text.split(';').map(|each| self.instruction(each.trim())).collect();
        approvals::Terms {
            owner: actor(owner),
            reference: self.count.to_string().parse().unwrap(),
            note: "".parse().unwrap(),
            instructions: approvals::Terms::encode_instructions(&all).unwrap(),
            expires: after("3d"),
        }
    }

    /// Sends instructions with one signature, and gives `applied` or the refusal's code.
    pub(crate) fn outcome(&mut self, instructions: Vec<Instruction>, by: PublicKey) -> String {
        self.now += 1;
        let transaction = self.signed(instructions, vec![by]);
        self.send(transaction).rsplit(' ').next().unwrap().to_owned()
    }

    fn scenario_step(&mut self, step: &str) -> String {
        match step.split_whitespace().collect::<Vec<_>>()[..] {
            ["show", code, "of", ref names @ ..] => {
                let holding = |name: &&str| match self.values.get(&StateKey::Holding(account(name), asset(code))) {
                    Some(StateValue::Holding(own)) if !own.held.is_zero() => format!("{}+{}", own.available, own.held),
                    _ => self.held(name, code).to_string(),
                };
                names.iter().map(holding).collect::<Vec<_>>().join(" ")
            }
            ["show", "due"] => {
                let first = self.reservations().iter().map(|open| open.until.get() - START).min();
                first.map_or("none".into(), |offset| offset.to_string())
            }
            ["also", names] => {
                self.more_signers.extend(names.split(',').map(key));
                "applied".into()
            }
            ["protocol", _] => {
                self.step(step);
                "applied".into()
            }
            ["wait", time] => {
                self.now = after(time).get();
                "applied".into()
            }
            ["nodes"] => {
                self.run_nodes();
                "applied".into()
            }
            ["room", entries] => {
                let Some(StateValue::Parameters(state)) = self.values.get_mut(&StateKey::Parameters) else { panic!() };
                state.parameters.state_entries_max = entries.parse().unwrap();
                "applied".into()
            }
            ["quit", name] => {
                let abandon = |(key, value): (&StateKey, &StateValue)| match (key, value) {
                    (StateKey::Holding(owner, code), StateValue::Holding(own))
                        if *owner == account(name) && !own.available.is_zero() =>
                    {
                        Some(format!("abandon {code} {name}; "))
                    }
                    _ => None,
                };
                let abandoned: String = self.values.iter().filter_map(abandon).collect();
                self.step(&format!("{abandoned}close {name}"))
            }
            _ => self.step(step),
        }
    }

    /// Runs steps that may be refused, and gives what the first refused one printed.
    pub(crate) fn attempt(&mut self, steps: &str) -> Option<String> {
        let mut first = None;
        for step in steps.split('|').map(str::trim).filter(|step| !step.is_empty()) {
            let printed = self.scenario_step(step);
            if first.is_none() && !printed.starts_with("applied") {
                first = Some(format!("`{step}` gave {printed}"));
            }
        }
        first
    }

    /// All that was ever credited to an account in an asset. Unlike a balance, it includes units that were burned later.
    pub(crate) fn credited(&self, name: &str, code: &str) -> u64 {
        let mut sum = 0;
        for receipt in &self.receipts {
            let Outcome::Applied { postings } = &receipt.outcome else { continue };
            for posting in postings {
                if let Change::Credit(units) = posting.change
                    && posting.place == Place::Account(account(name))
                    && posting.asset == asset(code)
                {
                    sum += units.get();
                }
            }
        }
        sum
    }

    /// How many transactions an account's history shows.
    pub(crate) fn history_length(&self, name: &str) -> usize {
        self.histories.get(&account(name)).map_or(0, Vec::len)
    }

    /// The accounts and assets of which something is reserved.
    pub(crate) fn reserved_holdings(&self) -> Vec<StateKey> {
        let reserves = |value: &StateValue| matches!(value, StateValue::Holding(own) if !own.held.is_zero());
        self.values.iter().filter(|(_, value)| reserves(value)).map(|(key, _)| *key).collect()
    }

    /// Runs several transactions in one batch of one block.
    pub(crate) fn block_of(&mut self, steps: &[&str]) -> Effects {
        self.now += 1000;
        let transactions = steps.iter().map(|step| self.transaction(step, None)).collect();
        let effects = self.execute(transactions);
        self.commit(&effects);
        effects
    }

    /// The last receipt.
    pub(crate) fn receipt(&self) -> &Receipt {
        self.receipts.last().unwrap()
    }

    /// All that nodes wait for.
    pub(crate) fn reservations(&self) -> Vec<Reservation> {
        self.values.iter().filter_map(|(key, value)| reservation(key, value)).collect()
    }

    /// What the audit finds in a copy of the state whose entries are changed like this.
    pub(crate) fn audit_after(&self, change: impl Fn(&mut StateValue)) -> String {
        let mut values = self.values.clone();
        values.values_mut().for_each(change);
        audit(values.into_iter()).violations.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
    }
}

/// Whether a transaction may change one entry like this.
pub(crate) fn invariant_holds(
    rule: Rule,
    now: Timestamp,
    key: StateKey,
    (before, after): (Option<&StateValue>, Option<&StateValue>),
) -> bool {
    rule(&TransactionChange {
        now,
        order_retention: 0,
        touched: &[Touched { key: &key, before, after }],
        postings: &[],
    })
}
