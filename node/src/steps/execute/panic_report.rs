//! Reports a panic in a ledger rule. Execution is deterministic, so every node of the same release panics at the same
//! transaction, again after each restart. The report names that transaction, so that operators can find the trigger.

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};
use syndic_ledger::{Effects, StateRead, Unreadable};
use syndic_node_core::process::supervisor::words_of;
use syndic_types::batch::CheckedBatch;
use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// The block and transaction at which a ledger rule panicked.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "cannot execute block {height} ({block}): a ledger rule panicked {}: {words}. This is a bug; nothing from the \
     block was stored. If the other members' nodes continue, install their release (compare `syndic-node version`); \
     otherwise all nodes need a fixed release. Then start this node, and it will resume at the same block",
    place(*.transaction)
)]
pub struct RuleFailed {
    /// The height of the block.
    pub height: Height,
    /// Its digest.
    pub block: Digest,
    /// The last transaction that was started, if any.
    pub transaction: Option<TransactionId>,
    /// The panic message.
    pub words: String,
}

fn place(transaction: Option<TransactionId>) -> String {
    transaction.map_or_else(|| "before the block's first transaction".to_owned(), |id| format!("at transaction {id}"))
}

/// A state wrapper that tracks the current transaction, through the `is_executed` call that the ledger makes for each.
struct Followed<'a, S> {
    state: &'a S,
    begun: Cell<Option<TransactionId>>,
}

impl<S: StateRead> StateRead for Followed<'_, S> {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        self.state.get(key)
    }

    fn get_each(&self, keys: &[StateKey], take: impl FnMut(StateKey, Option<StateValue>)) -> Result<(), Unreadable> {
        self.state.get_each(keys, take)
    }

    fn may_have(&self, group: syndic_ledger::KeyGroup) -> bool {
        self.state.may_have(group)
    }

    fn entries(&self) -> u64 {
        self.state.entries()
    }

    fn is_executed(&self, id: &TransactionId, valid_until: Timestamp) -> Result<bool, Unreadable> {
        self.begun.set(Some(*id));
        self.state.is_executed(id, valid_until)
    }
}

/// Calls `syndic_ledger::execute` and converts a panic into an error.
///
/// # Errors
/// A rule of the ledger panicked.
pub(super) fn execute(
    state: &impl StateRead,
    block: &Block,
    protocol: u32,
    batches: &[&CheckedBatch],
) -> Result<Result<(Effects, u64), Unreadable>, RuleFailed> {
    let followed = Followed { state, begun: Cell::new(None) };
    let run = || syndic_ledger::execute_counting(&followed, block, protocol, batches);
    catch_unwind(AssertUnwindSafe(run)).map_err(|panic| RuleFailed {
        height: block.height,
        block: block.digest(),
        transaction: followed.begun.get(),
        words: words_of(&*panic),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::account::AccountId;
    use syndic_types::batch::{BatchLabel, seal};
    use syndic_types::codec::{List, Version};
    use syndic_types::genesis::{ChainId, Parameters};
    use syndic_types::instruction::Instruction;
    use syndic_types::numbers::Epoch;
    use syndic_types::signature::SecretKey;
    use syndic_types::state::{ChainState, ParametersState};
    use syndic_types::transaction::{Transaction, signers_of};

    const NOW: Timestamp = Timestamp::new(1_764_000_000_000);
    const CHAIN: ChainId = ChainId(Digest::ZERO);

    /// A state at height 0 that panics when one particular account is read.
    struct Faulty(AccountId);

    impl StateRead for Faulty {
        fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
            let genesis = Block::genesis(CHAIN, NOW);
            match key {
                StateKey::Chain => Ok(Some(StateValue::Chain(ChainState {
                    version: Version,
                    height: Height::ZERO,
                    block: genesis.digest(),
                    timestamp: NOW,
                    randomness: Digest::ZERO,
                    ended_until: NOW.get() / 3_600_000,
                    growth: List::new(),
                }))),
                StateKey::Parameters => Ok(Some(StateValue::Parameters(ParametersState {
                    version: Version,
                    parameters: Parameters::DEFAULT,
                }))),
                StateKey::Account(account) if *account == self.0 => panic!("nobody thought of {account}"),
                _ => Ok(None),
            }
        }

        fn entries(&self) -> u64 {
            3
        }

        fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
            Ok(false)
        }
    }

    #[test]
    fn a_rule_that_fails_is_told_with_block_and_transaction() {
        let key = SecretKey::from_seed(&[1; 32]);
        let account = |number: u64| AccountId { institution: "AA".parse().unwrap(), number: number.into() };
        let label = |number: u64| {
            let named = Instruction::AccountLabel { account: account(number), label: "shop".parse().unwrap() };
            let content = Transaction {
                version: Version,
                chain: CHAIN,
                valid_until: NOW.saturating_add(60_000),
                reference: [1; 16],
                signers: signers_of(std::slice::from_ref(&key)),
                instructions: List::try_from(vec![named]).unwrap(),
            };
            content.sign(std::slice::from_ref(&key)).verify(CHAIN).unwrap()
        };
        let transactions = Vec::from([1, 2, 3].map(label));
        let faulty = transactions[1].id;
        let made =
            BatchLabel { chain: CHAIN, epoch: Epoch::ZERO, author: "AA".parse().unwrap(), created: NOW, sequence: 1 };
        let batch = seal(made, transactions, &key).unwrap().into_inner();
        let block = Block {
            height: Height::new(1),
            timestamp: NOW.saturating_add(1_000),
            batches: List::try_from(vec![batch.digest]).unwrap(),
            ..Block::genesis(CHAIN, NOW)
        };
        let protocol = Parameters::DEFAULT.protocol;
        let failed = execute(&Faulty(account(2)), &block, protocol, &[&batch]).unwrap_err();
        let words = format!("nobody thought of {}", account(2));
        assert_eq!(
            failed,
            RuleFailed { height: block.height, block: block.digest(), transaction: Some(faulty), words }
        );
        assert!(failed.to_string().contains(&format!("at transaction {faulty}")), "{failed}");
        let effects = execute(&Faulty(account(4)), &block, protocol, &[&batch]).unwrap().unwrap();
        assert_eq!(effects.0.receipts.len(), 3);
    }
}
