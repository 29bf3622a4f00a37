//! The thread that drives a test network: it makes blocks, submits due work, and carries out the control routes'
//! commands between two blocks.

use super::blocks::BlockMaker;
use super::directory::Keys;
use super::genesis::{ALICE, BOB, HOST, INSTITUTIONS, MONEY, Preset, account_id, describe_account, parse};
use crate::tasks::expiry;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::time::Duration;
use syndic_api::dev::{Command, NewAccount};
use syndic_api_schema::problem::{Problem, ProblemKind};
use syndic_client::test_network::first_payment::{MINTED, ORDER, PAID, PAYER, RUN};
use syndic_node_core::mempool::submit::Waiting;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_node_core::process::{clock, entropy};
use syndic_types::account::{AccountId, KeySet, Label};
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::codec::{List, Version};
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::receipt::Outcome;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{Transaction, signers_of};
use tokio::runtime::Handle;
use tokio::sync::mpsc;

/// How often an idle network looks for due work.
const TICK: Duration = Duration::from_millis(100);
/// How far the clock can be ahead of the real time, in milliseconds: about 100 years.
const AHEAD_MAX: u64 = 36_525 * DAY;
/// The most rounds of due work that a command waits for. A standing order needs one for each date that has passed.
const ROUNDS_MAX: usize = 10_000;
/// The number of a new account is this plus the height of the chain.
const NEW_ACCOUNTS_FROM: u64 = 9_000_000_000;
/// How long a transaction of the driver is valid, in milliseconds.
const VALIDITY: u64 = 60_000;

pub(super) struct Driver {
    pub(super) maker: BlockMaker,
    pub(super) commands: mpsc::Receiver<Command>,
    pub(super) keys: Keys,
    pub(super) runtime: Handle,
    pub(super) is_paused: bool,
}

enum Next {
    Stop,
    Command(Command),
    Transaction(Box<Waiting>),
    Tick,
}

/// The answer to a command.
type Answer<T> = Result<T, Box<Problem>>;

fn malformed(field: &str, reason: impl Display) -> Box<Problem> {
    Box::new(Problem::new(ProblemKind::Malformed, format!("{field}: {reason}")).with_field(field))
}

fn failed(reason: impl Display) -> Box<Problem> {
    Box::new(Problem::new(ProblemKind::Failed, format!("the account was not opened: {reason}")))
}

impl Driver {
    /// Runs until the node stops.
    pub(super) fn run(mut self) -> Result<(), RunError> {
        loop {
            self.maker.report();
            match self.wait() {
                Next::Stop => return Ok(()),
                Next::Command(command) => self.obey(command)?,
                Next::Transaction(first) => _ = self.maker.make(Some(*first))?,
                Next::Tick => {}
            }
            if self.is_paused {
                continue;
            }
            self.submit_due();
            let shared = &self.maker.shared;
            if clock::now().since(shared.store.head().timestamp) >= shared.genesis.parameters.idle_interval {
                self.maker.make(None)?;
            }
        }
    }

    fn wait(&mut self) -> Next {
        let Self { maker, commands, runtime, is_paused, .. } = self;
        let (mut stopping, is_running) = (maker.shared.stopping.clone(), !*is_paused);
        runtime.block_on(async {
            tokio::select! {
                _ = stopping.wait_for(|stops| *stops) => Next::Stop,
                Some(command) = commands.recv() => Next::Command(command),
                Some(first) = maker.waiting.recv(), if is_running => Next::Transaction(Box::new(first)),
                () = tokio::time::sleep(TICK) => Next::Tick,
            }
        })
    }

    /// A reply fails only if the caller has disconnected.
    fn obey(&mut self, command: Command) -> Result<(), RunError> {
        match command {
            Command::Advance(milliseconds, reply) => _ = reply.send(self.advance(milliseconds)?),
            Command::Pause(reply) => {
                self.order_accepted()?;
                self.is_paused = true;
                _ = reply.send(Ok(()));
            }
            Command::Resume(reply) => {
                let is_new = self.maker.shared.store.head().height.get() == 0;
                self.is_paused = false;
                self.settle()?;
                if is_new && Preset::of(&self.maker.shared.genesis) == Preset::Testnet {
                    self.make_first_payment()?;
                }
                _ = reply.send(Ok(()));
            }
            Command::Open(account, reply) => _ = reply.send(self.open(&account)),
        }
        Ok(())
    }

    fn advance(&mut self, milliseconds: u64) -> Result<Answer<()>, RunError> {
        let left = AHEAD_MAX.saturating_sub(clock::ahead());
        if milliseconds > left {
            let reason = format!("the clock can advance by 100 years in total, of which {} days are left", left / DAY);
            return Ok(Err(Box::new(Problem::new(ProblemKind::Malformed, reason))));
        }
        self.order_accepted()?;
        clock::advance(milliseconds);
        if !self.is_paused {
            self.settle()?;
        }
        Ok(Ok(()))
    }

    /// Executes the transactions that were accepted before a command, so that the command cannot overtake them.
    fn order_accepted(&mut self) -> Result<(), RunError> {
        if self.is_paused || self.maker.waiting.is_empty() { Ok(()) } else { self.maker.make_all() }
    }

    /// Makes a block of the current time, and further ones until no work is due.
    fn settle(&mut self) -> Result<(), RunError> {
        for _ in 0..ROUNDS_MAX {
            self.maker.make_all()?;
            if !self.submit_due() {
                break;
            }
        }
        Ok(())
    }

    /// Submits due work in place of every member's node. Returns whether the mempool accepted any.
    fn submit_due(&self) -> bool {
        let (shared, mut is_any_accepted) = (&self.maker.shared, false);
        for owner in shared.members.present().keys() {
            let submit = expiry::submit_due(shared, &shared.reservations, *owner, &self.maker.node_key);
            is_any_accepted |= self.runtime.block_on(submit);
        }
        is_any_accepted
    }

    fn make_first_payment(&mut self) -> Result<(), RunError> {
        let amount = |text: &str| Amount::from_decimal(text, MONEY.decimals, '.').map_err(said);
        let (asset, from) = (parse::<AssetCode>(MONEY.code)?, account_id(ALICE)?);
        let (issuer, payer) = (self.keys.read(HOST)?, self.keys.read(PAYER.0)?);
        self.apply(vec![Instruction::AssetMint { asset, to: from, amount: amount(MINTED)? }], &[issuer])?;
        let transfer = Transfer {
            from,
            to: account_id(BOB)?,
            asset,
            amount: TransferAmount::Exact(amount(PAID)?),
            order: Some(Order { run: parse(RUN)?, id: parse(ORDER)? }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        };
        self.apply(vec![Instruction::Transfer(transfer)], &[payer])
    }

    /// Opens and funds an account with an ordinary transaction of the operators.
    fn open(&mut self, request: &NewAccount) -> Answer<Value> {
        let code = request.institution.as_deref().unwrap_or(HOST);
        if !INSTITUTIONS.contains(&code) {
            return Err(malformed("institution", format!("expected one of {}", INSTITUTIONS.join(", "))));
        }
        let label = request.label.as_deref().unwrap_or_default();
        let label: Label = parse(label).map_err(|reason| malformed("label", reason))?;
        let funds = funds(Preset::of(&self.maker.shared.genesis), request.balances.as_ref())?;
        if self.is_paused {
            let problem = Problem::new(ProblemKind::TryLater, "no account can be opened while blocks are paused");
            return Err(Box::new(problem.with_hint("call POST /dev/blocks/resume first")));
        }
        let number = NEW_ACCOUNTS_FROM.saturating_add(self.maker.shared.store.head().height.get());
        let account = AccountId { institution: parse(code).map_err(failed)?, number: number.into() };
        let name = account.to_string();
        let key = self.keys.create(&name).map_err(failed)?;
        let operators = BTreeSet::from([code, if funds.is_empty() { code } else { HOST }]);
        let operators: Result<Vec<_>, _> = operators.into_iter().map(|code| self.keys.read(code)).collect();
        let mut instructions = vec![Instruction::AccountOpen { account, keys: KeySet::single(key.public()), label }];
        instructions.extend(funds.into_iter().map(|(asset, amount)| Instruction::AssetMint {
            asset,
            to: account,
            amount,
        }));
        self.apply(instructions, &operators.map_err(failed)?).map_err(failed)?;
        Ok(describe_account(&self.keys, &name, account, &key))
    }

    fn apply(&mut self, instructions: Vec<Instruction>, keys: &[SecretKey]) -> Result<(), RunError> {
        let shared = self.maker.shared.clone();
        let transaction = Transaction {
            version: Version,
            chain: shared.chain,
            valid_until: clock::now().saturating_add(VALIDITY),
            reference: entropy::bytes().map_err(said)?,
            signers: signers_of(keys),
            instructions: List::try_from(instructions).map_err(said)?,
        };
        let id = transaction.id();
        let verdicts = self.runtime.block_on(shared.submitter.submit_all(vec![Ok(transaction.sign(keys))], None));
        if let Some(error) = verdicts.into_iter().find_map(Result::err) {
            return Err(said(error));
        }
        self.maker.make_all()?;
        let receipt = match shared.store.transaction_location(&id).map_err(said)? {
            Some(location) => shared.store.receipt(location.height, location.position).map_err(said)?,
            None => None,
        };
        if receipt.is_some_and(|receipt| matches!(receipt.outcome, Outcome::Applied { .. })) {
            Ok(())
        } else {
            Err(said(format!("transaction {id} was not applied")))
        }
    }
}

/// The amounts to mint for a new account.
fn funds(preset: Preset, balances: Option<&BTreeMap<String, String>>) -> Answer<Vec<(AssetCode, Amount)>> {
    let known: Vec<&str> = preset.assets().iter().map(|asset| asset.code).collect();
    if balances.is_some_and(|balances| balances.keys().any(|code| !known.contains(&code.as_str()))) {
        return Err(malformed("balances", format!("expected only the assets {}", known.join(" and "))));
    }
    let mut funds = Vec::new();
    for asset in preset.assets() {
        let amount = match balances.map(|balances| balances.get(asset.code)) {
            None => asset.funds,
            Some(None) => Amount::ZERO,
            Some(Some(text)) => Amount::from_decimal(text, asset.decimals, '.')
                .map_err(|reason| malformed(&format!("balances.{}", asset.code), reason))?,
        };
        if !amount.is_zero() {
            funds.push((parse(asset.code).map_err(failed)?, amount));
        }
    }
    Ok(funds)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_account_gets_the_exact_amounts_asked_for() {
        let amounts = |asked: Option<&[(&str, &str)]>| {
            let pair = |(code, amount): &(&str, &str)| ((*code).to_owned(), (*amount).to_owned());
            let balances = asked.map(|asked| asked.iter().map(pair).collect::<BTreeMap<_, _>>());
            let minted = funds(Preset::Funded, balances.as_ref()).map_err(|problem| problem.field.clone().unwrap());
            minted.map(|minted| minted.iter().map(|(_, amount)| amount.get()).collect::<Vec<_>>())
        };
        assert_eq!(amounts(None), Ok(vec![100_000_000, 1_000_000]));
        assert_eq!(amounts(Some(&[("DEM", "25.50"), ("PTS", "0")])), Ok(vec![2550]));
        assert_eq!(amounts(Some(&[("DEM", "0.001")])), Err("balances.DEM".to_owned()));
        assert_eq!(amounts(Some(&[("DME", "1")])), Err("balances".to_owned()));
    }
}
