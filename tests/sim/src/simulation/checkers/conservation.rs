//! Money is conserved, by a second set of books that knows only which instructions were applied.
//!
//! - after every block the balances add up to what the genesis issued, and each is what the books say;
//! - an order is paid at most once, however many nodes it reached;
//! - a hold is made at most once, and pays no more than it reserved.

use super::Broken;
use crate::simulation::ledger::State;
use crate::simulation::members;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::AccountId;
use syndic_types::block::Block;
use syndic_types::families::hold::{Action, HoldId};
use syndic_types::families::payment::TransferAmount;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;

/// A hold in the books.
#[derive(Debug, Clone, Copy, Default)]
struct Reserved {
    total: i128,
    left: i128,
    multiple_captures: bool,
}

/// What the instructions applied up to a block imply.
#[derive(Debug, Clone, Default)]
struct Books {
    /// What each account has received, less what it has paid.
    gained: BTreeMap<AccountId, i128>,
    orders: BTreeSet<(AccountId, String)>,
    holds: BTreeMap<HoldId, Reserved>,
}

/// The books after each executed block.
#[derive(Debug, Default)]
pub(super) struct ConservationChecker {
    books: BTreeMap<Digest, Books>,
}

impl ConservationChecker {
    /// A block was executed for the first time: it applied these instructions and left this state.
    pub(super) fn executed(
        &mut self,
        (digest, block): (Digest, &Block),
        applied: &[Instruction],
        state: &State,
    ) -> Result<(), Broken> {
        let mut books = self.books.get(&block.parent).cloned().unwrap_or_default();
        let result = applied.iter().try_for_each(|each| books.enter(each)).and_then(|()| books.agree_with(state));
        self.books.insert(digest, books);
        result.map_err(|broken| format!("block {}: {broken}", block.height))
    }
}

impl Books {
    fn pay(&mut self, from: AccountId, to: AccountId, amount: i128) {
        *self.gained.entry(from).or_default() -= amount;
        *self.gained.entry(to).or_default() += amount;
    }

    fn enter(&mut self, instruction: &Instruction) -> Result<(), Broken> {
        match instruction {
            Instruction::Transfer(transfer) => {
                let (TransferAmount::Exact(amount), Some(order)) = (transfer.amount, &transfer.order) else {
                    return Err(format!("no customer sent {transfer:?}"));
                };
                self.pay(transfer.from, transfer.to, amount.get().into());
                let is_first = self.orders.insert((transfer.from, order.id.as_str().to_owned()));
                is_first.then_some(()).ok_or_else(|| format!("{order:?} is paid twice"))
            }
            Instruction::Hold(instruction) => self.enter_hold(&instruction.hold, &instruction.action),
            _ => Ok(()),
        }
    }

    fn enter_hold(&mut self, id: &HoldId, action: &Action) -> Result<(), Broken> {
        let known = self.holds.get(id).copied();
        let mut hold = known.unwrap_or_default();
        match action {
            Action::Reserve { .. } if known.is_some() => return Err(format!("{id:?} is reserved again, or too late")),
            Action::Reserve { amount, terms } => {
                let total = amount.get().into();
                hold = Reserved { total, left: total, multiple_captures: terms.multiple_captures };
            }
            Action::Increase { total } => {
                hold.left += i128::from(total.get()) - hold.total;
                hold.total = total.get().into();
            }
            Action::Capture { amount, is_final, .. } => {
                let amount = i128::from(amount.get());
                if amount > hold.left {
                    return Err(format!("{id:?} pays {amount}, and reserves {}", hold.left));
                }
                self.pay(id.payer, id.payee, amount);
                hold.left = if *is_final || !hold.multiple_captures { 0 } else { hold.left - amount };
            }
            Action::Release { .. } | Action::Expire => hold.left = 0,
            Action::Defer { .. } => return Err(format!("{id:?} has a deferred capture, but no asset is ever paused")),
        }
        self.holds.insert(id.clone(), hold);
        Ok(())
    }

    fn agree_with(&self, state: &State) -> Result<(), Broken> {
        let mut total = 0;
        for account in (0..members::CUSTOMERS).map(members::account) {
            let (available, held) = state.balance(account);
            let has = (i128::from(available) + i128::from(held), i128::from(held));
            let gained = self.gained.get(&account).copied().unwrap_or_default();
            let reserved = self.holds.iter().filter(|(id, _)| id.payer == account).map(|(_, hold)| hold.left).sum();
            let expected = (i128::from(members::OPENING_BALANCE) + gained, reserved);
            if has != expected {
                return Err(format!("{account} has {has:?} in all and held, and the books say {expected:?}"));
            }
            total += available + held;
        }
        let is_conserved = total == members::SUPPLY;
        is_conserved.then_some(()).ok_or_else(|| format!("the balances add up to {total}"))
    }
}
