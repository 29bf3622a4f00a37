//! Holds against a reference model of `docs/reference/ledger/holds.md`: plain maps, and nothing that the ledger uses.

use crate::world::Store;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::{BTreeMap, BTreeSet};
use syndic_ledger::{HistoryAudit, audit, execute, genesis_state};
use syndic_types::account::{AccountId, FreezeGrade, KeySet};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::families::hold::{self, Action, HoldId, Party, Terms};
use syndic_types::genesis::{Genesis, GenesisAccount, GenesisAsset};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Epoch, Timestamp};
use syndic_types::receipt::Outcome;
use syndic_types::signature::{PublicKey, Signature};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, Transaction};

const TWO_HOURS: u64 = 7_200_000;
/// What each of the three accounts has at first. The last can be closed.
const FUNDS: [u64; 3] = [100, 60, 0];

/// Payer, payee, reference.
type Name = (usize, usize, u8);

#[derive(Debug, Clone, Copy)]
enum Step {
    Reserve {
        amount: u64,
        lasts: u64,
        many: bool,
        grows: bool,
        revocable: bool,
    },
    Increase(u64),
    Capture(u32, u64, bool),
    Release {
        by_payer: bool,
    },
    Expire,
    /// Of the payee, as are the next two.
    Freeze(FreezeGrade),
    Unfreeze,
    Close,
}

#[derive(Debug, Clone, Default)]
struct Held {
    total: u64,
    captures: Vec<u64>,
    until: u64,
    flags: (bool, bool, bool),
    /// The refusal that it gives once it is closed.
    closed: Option<&'static str>,
}

impl Held {
    fn left(&self) -> u64 {
        if self.closed.is_some() { 0 } else { self.total - self.captures.iter().sum::<u64>() }
    }
}

#[derive(Debug, Clone, Default)]
struct Model {
    owned: [u64; 3],
    frozen: [Option<FreezeGrade>; 3],
    closed: [bool; 3],
    holds: BTreeMap<Name, Held>,
}

fn refuse_if(is_so: bool, code: &'static str) -> Result<(), &'static str> {
    if is_so { Err(code) } else { Ok(()) }
}

impl Model {
    fn reserved(&self, account: usize) -> u64 {
        self.holds.iter().filter(|(name, _)| name.0 == account).map(|(_, hold)| hold.left()).sum()
    }

    fn can_reserve(&self, payer: usize, amount: u64) -> Result<(), &'static str> {
        refuse_if(self.frozen[payer].is_some(), "account_frozen")?;
        refuse_if(self.reserved(payer) + amount > self.owned[payer], "short")
    }

    fn step(&mut self, now: u64, name: Name, step: Step) -> Result<(), &'static str> {
        let (payer, payee, _) = name;
        self.holds.retain(|_, hold| hold.closed.is_none() || now < hold.until + TWO_HOURS);
        let stopped = self.frozen.map(|grade| grade == Some(FreezeGrade::HoldAll));
        let mut hold = match (step, self.holds.get(&name).cloned()) {
            (Step::Freeze(_) | Step::Unfreeze | Step::Close, _) => return self.manage(payee, step),
            (_, Some(Held { closed: Some("released_before"), .. })) => return Err("released_before"),
            (Step::Reserve { .. }, Some(_)) => return Err("hold_exists"),
            (_, Some(hold)) => hold,
            (Step::Reserve { .. } | Step::Release { .. }, None) if payer == payee => return Err("self_transfer"),
            (Step::Reserve { .. }, None) => Held::default(),
            (Step::Release { .. }, None) => {
                self.holds.insert(name, Held { until: now, closed: Some("released_before"), ..Held::default() });
                return Ok(());
            }
            (_, None) => return Err("no_hold"),
        };
        if let Step::Capture(sequence, ..) = step {
            refuse_if(sequence > 0 && sequence as usize <= hold.captures.len(), "capture_repeated")?;
        }
        hold.closed.map_or(Ok(()), Err)?;
        let ((many, grows, revocable), is_over) = (hold.flags, now >= hold.until);
        match step {
            Step::Reserve { amount, lasts, many, grows, revocable } => {
                refuse_if(self.closed[payer] || self.closed[payee], "account_closed")?;
                refuse_if(amount == 0, "amount_zero")?;
                refuse_if(lasts == 0, "time_passed")?;
                refuse_if(stopped[payee], "account_frozen")?;
                self.can_reserve(payer, amount)?;
                hold = Held { total: amount, until: now + lasts, flags: (many, grows, revocable), ..hold };
            }
            Step::Increase(_) | Step::Capture(..) if is_over => return Err("hold_expired"),
            Step::Increase(total) => {
                refuse_if(!grows, "hold_not_increasable")?;
                refuse_if(total <= hold.total, "hold_total_not_higher")?;
                self.can_reserve(payer, total - hold.total)?;
                hold.total = total;
            }
            Step::Capture(sequence, amount, is_final) => {
                refuse_if(sequence as usize != hold.captures.len() + 1, "capture_out_of_order")?;
                refuse_if(amount == 0, "amount_zero")?;
                refuse_if(amount > hold.left(), "capture_exceeds_hold")?;
                refuse_if(stopped[payer] || stopped[payee], "account_frozen")?;
                self.owned[payer] -= amount;
                self.owned[payee] += amount;
                hold.captures.push(amount);
                hold.closed = (is_final || !many || hold.left() == 0 && !grows).then_some("hold_captured");
            }
            _ if is_over => hold.closed = Some("hold_expired"),
            Step::Release { by_payer: true } if !revocable => return Err("hold_payee_releases"),
            Step::Release { .. } => hold.closed = Some("hold_released"),
            _ => return Err("hold_not_expired"),
        }
        self.holds.insert(name, hold);
        Ok(())
    }

    fn manage(&mut self, account: usize, step: Step) -> Result<(), &'static str> {
        refuse_if(self.closed[account], "account_closed")?;
        match step {
            Step::Freeze(grade) => self.frozen[account] = Some(grade),
            Step::Unfreeze => drop(self.frozen[account].take().ok_or("not_frozen")?),
            _ => {
                refuse_if(self.owned[account] > 0, "account_not_empty")?;
                let is_payee = self.holds.iter().any(|(name, hold)| name.1 == account && hold.closed.is_none());
                refuse_if(is_payee, "account_has_incoming_holds")?;
                (self.closed[account], self.frozen[account]) = (true, None);
            }
        }
        Ok(())
    }
}

/// The pause before a step in milliseconds, its hold, and the step.
fn any_program() -> impl Strategy<Value = Vec<(u64, Name, Step)>> {
    let reserve = (0u64..50, prop::sample::select(vec![0, 4000, 30_000, 30_000]), any::<[bool; 3]>());
    let step = prop_oneof![
        8 => reserve.prop_map(|(amount, lasts, [many, grows, revocable])| Step::Reserve { amount, lasts, many, grows, revocable }),
        3 => (0u64..90).prop_map(Step::Increase),
        10 => (prop::sample::select(vec![0, 1, 1, 1, 2, 2, 3]), 0u64..20, prop::bool::weighted(0.2))
            .prop_map(|(sequence, amount, is_final)| Step::Capture(sequence, amount, is_final)),
        2 => any::<bool>().prop_map(|by_payer| Step::Release { by_payer }),
        2 => Just(Step::Expire),
        1 => prop::sample::select(vec![FreezeGrade::HoldNew, FreezeGrade::HoldAll]).prop_map(Step::Freeze),
        2 => Just(Step::Unfreeze),
        1 => Just(Step::Close),
    ];
    let name = (prop::sample::select(vec![(0, 1), (0, 1), (0, 1), (0, 2), (1, 0), (2, 1), (0, 0)]), 0u8..2);
    let pause = prop_oneof![30 => Just(1000u64), 1 => Just(TWO_HOURS)];
    prop::collection::vec((pause, name.prop_map(|((payer, payee), reference)| (payer, payee, reference)), step), 1..80)
}

/// Three accounts of one asset. One key signs for everybody.
fn genesis() -> (Genesis, PublicKey) {
    let mut genesis = crate::world::genesis(0);
    let (bank, asset) = (genesis.institutions[1].clone(), genesis.assets[0].clone());
    let key = bank.operator.keys[0].key;
    let account = |(number, funds): (u64, u64)| GenesisAccount {
        account: AccountId { institution: bank.code, number: number.into() },
        keys: KeySet::single(key),
        label: Default::default(),
        holdings: List::try_from(vec![(asset.asset, Amount::new(funds))]).unwrap(),
    };
    genesis.accounts = List::try_from((1..).zip(FUNDS).map(account).collect::<Vec<_>>()).unwrap();
    genesis.assets = List::try_from(vec![GenesisAsset { supply_max: None, ..asset }]).unwrap();
    (genesis.parameters.order_retention, genesis.parameters.ids_per_institution_max) = (60_000, 1000);
    (genesis, key)
}

fn instruction(genesis: &Genesis, now: u64, (payer, payee, reference): Name, step: Step) -> Instruction {
    let [payer, payee] = [payer, payee].map(|place| genesis.accounts[place].account);
    let action = match step {
        Step::Freeze(grade) => return Instruction::AccountFreeze { account: payee, grade, reason: Default::default() },
        Step::Unfreeze => return Instruction::AccountUnfreeze { account: payee },
        Step::Close => return Instruction::AccountClose { account: payee },
        Step::Reserve { amount, lasts, many, grows, revocable } => Action::Reserve {
            amount: Amount::new(amount),
            terms: Terms {
                asset: genesis.assets[0].asset,
                expires: Timestamp::new(now + lasts),
                multiple_captures: many,
                allow_increase: grows,
                payer_may_release: revocable,
                remittance: Default::default(),
            },
        },
        Step::Increase(total) => Action::Increase { total: Amount::new(total) },
        Step::Capture(sequence, amount, is_final) => {
            Action::Capture { sequence, amount: Amount::new(amount), is_final }
        }
        Step::Release { by_payer } => Action::Release { by: if by_payer { Party::Payer } else { Party::Payee } },
        Step::Expire => Action::Expire,
    };
    hold::Instruction { hold: HoldId { payer, payee, reference: reference.to_string().parse().unwrap() }, action }
        .into()
}

/// Runs each step as a block in the ledger and in the model, and gives the outcomes that occurred.
fn run(program: &[(u64, Name, Step)]) -> BTreeSet<&'static str> {
    let (genesis, key) = genesis();
    let (chain, author) = (genesis.chain(), genesis.institutions[0].code);
    let mut store = Store { values: genesis_state(&genesis), executed: BTreeMap::new() };
    let (mut model, mut history) = (Model { owned: FUNDS, ..Model::default() }, HistoryAudit::new(&genesis));
    let (mut block, mut outcomes) = (Block::genesis(chain, genesis.created), BTreeSet::new());
    for (pause, name, step) in program {
        let now = block.timestamp.saturating_add(*pause);
        let instructions = List::try_from(vec![instruction(&genesis, now.get(), *name, *step)]).unwrap();
        let (valid_until, signers) = (now.saturating_add(1), List::try_from(vec![key]).unwrap());
        let content = Transaction { version: Version, chain, valid_until, reference: [0; 16], signers, instructions };
        let transactions =
            List::try_from(vec![SignedTransaction { content: content.clone(), signatures: List::new() }]).unwrap();
        let batch = BatchContent {
            version: Version,
            chain,
            epoch: Epoch::ZERO,
            author,
            created: now,
            sequence: 0,
            transactions,
        };
        let (digest, batch) = (batch.digest(), Batch { content: batch, signature: Signature::Ed25519([0; 64]) });
        let (height, batches) = (block.height.next().unwrap(), List::try_from(vec![digest]).unwrap());
        block = Block { height, timestamp: now, batches, ..block };
        let effects =
            execute(&store, &block, 3, &[&CheckedBatch { digest, ids: vec![content.id()], batch, bytes: 0 }]).unwrap();
        for (key, value) in effects.changes {
            store.values.remove(&key);
            store.values.extend(value.map(|value| (key, value)));
        }
        let receipt = &effects.receipts[0];
        let outcome = if let Outcome::Refused(refusal) = &receipt.outcome { refusal.reason.code() } else { "applied" };
        assert_eq!(outcome, model.step(now.get(), *name, *step).err().unwrap_or("applied"), "{name:?} {step:?}");
        outcomes.insert(outcome);
        for (place, account) in genesis.accounts.iter().enumerate() {
            let stored = match store.values.get(&StateKey::Holding(account.account, genesis.assets[0].asset)) {
                Some(StateValue::Holding(holding)) => {
                    (holding.available.get() + holding.held.get(), holding.held.get())
                }
                _ => (0, 0),
            };
            assert_eq!(stored, (model.owned[place], model.reserved(place)));
        }
        history.begin_block(now);
        assert_eq!(history.take(height, 0, receipt), []);
        if outcome == "applied" {
            history.take_instructions(receipt, Some(&content.instructions));
        }
    }
    assert_eq!(store.values.iter().find_map(|(key, value)| history.compare(key, value)), None);
    assert_eq!((history.finish(), audit(store.values.into_iter()).violations), (vec![], vec![]));
    outcomes
}

proptest! {
    #[test]
    fn holds_do_what_the_model_does(program in any_program()) {
        run(&program);
    }
}

#[test]
fn the_programs_reach_every_refusal_of_holds() {
    let mut runner = TestRunner::deterministic();
    let reached: BTreeSet<_> =
        (0..400).flat_map(|_| run(&any_program().new_tree(&mut runner).unwrap().current())).collect();
    let missed: Vec<_> =
        hold::Refusal::codes().into_iter().map(|kind| kind.code).filter(|code| !reached.contains(code)).collect();
    let expected = ["hold_reference_empty", "hold_asset_not_paused", "capture_deferred"];
    assert_eq!(missed, expected, "only these are left to the tests beside the code");
}
