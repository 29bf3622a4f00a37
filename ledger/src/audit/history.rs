//! The audit of the history: replays the postings of all receipts from the genesis, and the instructions of
//! the families, with arithmetic of its own.
//!
//! - per receipt and asset, credits equal debits, and each posting ends at what all before it give;
//! - what is minted and burned gives the supplies, and what is paid gives the holdings, of the state at the end;
//! - each family rebuilds its entries from the genesis, the applied instructions and their events: their terms, status,
//!   keys, limits and sums. An entry that differs or that nothing explains is a finding, and so is an open one that is gone.
//!
//! What the history does not give for certain is not compared, such as the outcome of a proposal or a contract's storage. The
//! `history` module of a family says what it rebuilds.

use crate::checks::HistoryViolation;
use crate::families::{Clock, Histories};
use crate::partition::Partition;
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::{idempotency, payment_order};
use syndic_types::genesis::{Genesis, GenesisAccount};
use syndic_types::gift::Receiver;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Height, Timestamp};
use syndic_types::receipt::{Change, Event, Outcome, Place, Posting, Receipt};
use syndic_types::state::{StateKey, StateValue};

/// What the receipts of a chain give, so far. Only what was touched is kept; all else is as in the genesis. It holds no more than
/// the genesis and the largest state since: what the state forgets, it forgets too.
#[derive(Debug)]
pub struct HistoryAudit<'a> {
    genesis: &'a Genesis,
    partition: Partition,
    /// What the accounts of the genesis hold of each asset.
    supplies: BTreeMap<AssetCode, i128>,
    touched: BTreeMap<(Place, AssetCode), i128>,
    postings: u64,
    families: Histories,
    /// How many accounts of the genesis were compared.
    founding_accounts: usize,
    clock: Clock,
    /// Set once the instructions of a transaction were missing: the families can't be compared then.
    is_incomplete: bool,
}

/// Internal: for each kind of voucher, the redemptions that the partitions so far have not explained.
#[derive(Debug, Default)]
pub struct Redemptions(BTreeMap<AssetCode, i128>);

impl Redemptions {
    /// What is wrong after the last partition.
    pub fn finish(self) -> Vec<HistoryViolation> {
        self.0
            .into_iter()
            .filter(|(_, left)| *left != 0)
            .map(|(asset, _)| HistoryViolation::VouchersDiffer(asset))
            .collect()
    }
}

impl<'a> HistoryAudit<'a> {
    /// Begins at the genesis.
    pub fn new(genesis: &'a Genesis) -> Self {
        Self::of_partition(genesis, Partition::default())
    }

    /// Internal: an audit of the accounts and entries of one partition. It must end with [`Self::finish_partition`].
    #[doc(hidden)]
    pub fn of_partition(genesis: &'a Genesis, partition: Partition) -> Self {
        let mut supplies: BTreeMap<AssetCode, i128> = BTreeMap::new();
        for (asset, amount) in genesis.accounts.iter().flat_map(|founding| &founding.holdings) {
            let supply = supplies.entry(*asset).or_default();
            *supply = supply.saturating_add(i128::from(amount.get()));
        }
        let clock = Clock { now: Timestamp::ZERO, retention: genesis.parameters.order_retention };
        // The accounts can be millions, so each is taken only when it is needed.
        let mut families = Histories::of_partition(partition);
        genesis.assets.iter().for_each(|founding| families.asset.found(founding));
        families.governance.found(genesis);
        families.validator.found(genesis);
        Self {
            genesis,
            partition,
            supplies,
            touched: BTreeMap::new(),
            postings: 0,
            families,
            founding_accounts: 0,
            clock,
            is_incomplete: false,
        }
    }

    /// Internal: how many items of its partition it holds in memory.
    #[doc(hidden)]
    pub fn items(&self) -> usize {
        self.touched.len().saturating_add(self.families.items())
    }

    /// The next block begins, at this time.
    pub fn begin_block(&mut self, now: Timestamp) {
        self.clock.now = now;
        self.families.begin_block(self.clock);
    }

    /// How many postings were replayed.
    pub const fn postings(&self) -> u64 {
        self.postings
    }

    /// Replays the next receipt.
    pub fn take(&mut self, height: Height, position: u32, receipt: &Receipt) -> Vec<HistoryViolation> {
        let Outcome::Applied { postings } = &receipt.outcome else { return Vec::new() };
        let mut violations = Vec::new();
        for posting in postings {
            let change = change_of(posting);
            let (place, asset, after) = (posting.place, posting.asset, posting.after);
            self.postings = self.postings.saturating_add(1);
            if !self.partition.contains(&(place, asset)) {
                continue;
            }
            // What is debited from the issue is added to the supply.
            let signed = if place == Place::Issue { change.saturating_neg() } else { change };
            let replayed = self.at(place, asset).saturating_add(signed);
            if replayed == 0 && self.at_genesis(place, asset) == 0 {
                self.touched.remove(&(place, asset));
            } else {
                self.touched.insert((place, asset), replayed);
            }
            if replayed != i128::from(after.get()) {
                violations.push(HistoryViolation::Discontinuous { height, position, place, asset, after, replayed });
            }
        }
        violations.extend(unbalanced(height, position, postings));
        violations
    }

    /// Replays the instructions of a receipt that says that they were applied. Where they are gone, nothing is said of
    /// what only they explain.
    pub fn take_instructions(&mut self, receipt: &Receipt, instructions: Option<&[Instruction]>) {
        let Some(instructions) = instructions else {
            self.is_incomplete = true;
            return;
        };
        for (instruction, applied) in (0u8..).zip(instructions) {
            if let Some(founding) = changed_account(applied).and_then(|account| founding_account(self.genesis, account))
            {
                self.families.account.found(founding);
            }
            let events: Vec<Event> =
                receipt.events.iter().filter(|event| event.instruction == instruction).cloned().collect();
            self.families.replay(
                PaymentId { transaction: receipt.transaction, instruction },
                applied,
                &events,
                self.clock,
            );
        }
    }

    /// What is at a place by what was replayed so far.
    fn at(&self, place: Place, asset: AssetCode) -> i128 {
        self.touched.get(&(place, asset)).copied().unwrap_or_else(|| self.at_genesis(place, asset))
    }

    fn at_genesis(&self, place: Place, asset: AssetCode) -> i128 {
        let of_account = |holdings: &[(AssetCode, Amount)]| {
            let held = holdings.iter().find(|(held, _)| *held == asset);
            held.map_or(0, |(_, amount)| i128::from(amount.get()))
        };
        match place {
            Place::Account(account) => {
                founding_account(self.genesis, account).map_or(0, |founding| of_account(&founding.holdings))
            }
            Place::Issue => self.supplies.get(&asset).copied().unwrap_or_default(),
        }
    }

    /// Compares an entry of the state after the last receipt with what the receipts give. A holding of the genesis
    /// that has vanished without a posting shows as a supply that the holdings do not sum to.
    pub fn compare(&mut self, key: &StateKey, value: &StateValue) -> Option<HistoryViolation> {
        if let StateKey::Account(account) = key
            && let Some(founding) = founding_account(self.genesis, *account)
        {
            self.founding_accounts = self.founding_accounts.saturating_add(1);
            self.families.account.found(founding);
        }
        // The replay does not know under which protocol an idempotency key was claimed.
        let replayed = if let StateKey::PaymentOrder(payment_order::Key::Claimed(digest)) = key {
            StateKey::Idempotency(idempotency::Key(*digest))
        } else {
            *key
        };
        let of_families = self.families.compare(&replayed, value, self.clock).filter(|_| !self.is_incomplete);
        self.compare_units(key, value).or(of_families)
    }

    fn compare_units(&mut self, key: &StateKey, value: &StateValue) -> Option<HistoryViolation> {
        match (key, value) {
            (StateKey::Holding(account, asset), StateValue::Holding(state))
                if self.partition.contains(&(Place::Account(*account), *asset)) =>
            {
                let (account, asset) = (*account, *asset);
                let held = u128::from(state.available.get()).saturating_add(u128::from(state.held.get()));
                let place = Place::Account(account);
                let replayed = self.at(place, asset);
                // What is compared is done with; what is left at the end has no entry.
                self.touched.remove(&(place, asset));
                let differs = i128::try_from(held) != Ok(replayed);
                differs.then_some(HistoryViolation::HoldingDiffers { account, asset, held, replayed })
            }
            (StateKey::Asset(asset), StateValue::Asset(state)) if self.partition.contains(&(Place::Issue, *asset)) => {
                let (asset, supply, replayed) = (*asset, state.supply, self.at(Place::Issue, *asset));
                let differs = i128::from(supply.get()) != replayed;
                differs.then_some(HistoryViolation::SupplyDiffers { asset, supply, replayed })
            }
            _ => None,
        }
    }

    /// Internal: [`Self::finish`] for one partition.
    #[doc(hidden)]
    pub fn finish_partition(self, redemptions: &mut Redemptions) -> Vec<HistoryViolation> {
        for (asset, stored, replayed) in self.families.voucher.partial.iter().filter(|_| !self.is_incomplete) {
            let left = redemptions.0.entry(*asset).or_insert(i128::from(*stored));
            *left = left.saturating_sub(i128::from(*replayed));
        }
        self.finish()
    }

    /// What the receipts leave somewhere, but the state does not have at all.
    pub fn finish(self) -> Vec<HistoryViolation> {
        let mut missing = if self.is_incomplete { Vec::new() } else { self.families.missing() };
        if self.founding_accounts < self.genesis.accounts.len() {
            missing.push(HistoryViolation::EntryDiffers("the number of accounts of the genesis".to_owned()));
        }
        let left = self.touched.into_iter().filter(|(_, units)| *units != 0);
        left.filter_map(|((place, asset), replayed)| match place {
            Place::Account(account) => Some(HistoryViolation::HoldingDiffers { account, asset, held: 0, replayed }),
            Place::Issue => None,
        })
        .chain(missing)
        .collect()
    }
}

fn founding_account(genesis: &Genesis, account: AccountId) -> Option<&GenesisAccount> {
    // The genesis lists its accounts in ascending order.
    let place = genesis.accounts.binary_search_by_key(&account, |founding| founding.account).ok()?;
    genesis.accounts.get(place)
}

/// The account whose entry an instruction can change, apart from its number of holdings.
#[allow(clippy::wildcard_enum_match_arm, reason = "few instructions change an account")]
fn changed_account(instruction: &Instruction) -> Option<AccountId> {
    match instruction {
        Instruction::AccountSetKeys { account, .. }
        | Instruction::AccountFreeze { account, .. }
        | Instruction::AccountUnfreeze { account }
        | Instruction::AccountClose { account }
        | Instruction::AccountLabel { account, .. } => Some(*account),
        Instruction::KeyRecovery(recovery) => Some(recovery.account),
        Instruction::GiftClaim { to: to @ Receiver::New { .. }, .. } => Some(to.account()),
        _ => None,
    }
}

/// The assets of which a receipt's credits differ from its debits.
pub(super) fn unbalanced(
    height: Height,
    position: u32,
    postings: &[Posting],
) -> impl Iterator<Item = HistoryViolation> {
    let mut balances: BTreeMap<AssetCode, i128> = BTreeMap::new();
    for posting in postings {
        let balance = balances.entry(posting.asset).or_default();
        *balance = balance.saturating_add(change_of(posting));
    }
    let unbalanced = balances.into_iter().filter(|(_, sum)| *sum != 0);
    unbalanced.map(move |(asset, _)| HistoryViolation::Unbalanced { height, position, asset })
}

pub(super) fn change_of(posting: &Posting) -> i128 {
    match posting.change {
        Change::Credit(amount) => i128::from(amount.get()),
        Change::Debit(amount) => i128::from(amount.get()).saturating_neg(),
    }
}

#[cfg(test)]
mod tests;
