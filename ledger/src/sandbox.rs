//! A ledger in memory, for trying agreements and contracts before anybody signs them. It runs the real rules, and also does
//! what nodes do by themselves. One key signs for every account and institution.

use crate::context::BlockContext;
use crate::execution::listed;
use crate::families::reservation;
use crate::genesis::genesis_state;
use crate::state::{Overlay, StateRead, Unreadable};
use crate::transaction::run_transaction;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::codec::{List, Text, Version};
use syndic_types::genesis::{ChainId, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Epoch, Timestamp, Weight};
use syndic_types::protocol::PROTOCOL_NEWEST;
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::signature::{PublicKey, SecretKey};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{Transaction, TransactionId};

/// A ledger in memory.
#[derive(Debug, Clone)]
pub struct Sandbox {
    values: BTreeMap<StateKey, StateValue>,
    now: Timestamp,
    key: PublicKey,
    transactions: u128,
}

impl StateRead for Sandbox {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        Ok(self.values.get(key).cloned())
    }

    fn entries(&self) -> u64 {
        self.values.len() as u64
    }

    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }
}

impl Sandbox {
    /// Begins with some accounts and further institutions, and currencies with their decimals. Each account has `funds` minor
    /// units of each currency, and the institution with the lowest code issues them.
    pub fn new(
        now: Timestamp,
        accounts: &BTreeSet<AccountId>,
        institutions: &[InstitutionCode],
        assets: &BTreeMap<AssetCode, u8>,
        funds: Amount,
    ) -> Self {
        let key = SecretKey::from_seed(&[1; 32]).public();
        let codes: BTreeSet<_> =
            accounts.iter().map(|account| account.institution).chain(institutions.iter().copied()).collect();
        let institution = |code: &InstitutionCode| GenesisInstitution {
            code: *code,
            name: Text::default(),
            operator: KeySet::single(key),
            node_key: None,
            candidate: None,
            stake: Weight::new(1),
            approvals: List::new(),
        };
        let asset = |(asset, decimals): (&AssetCode, &u8)| {
            let (name, powers) = (Text::default(), Powers { freeze: Power::Now });
            Some(GenesisAsset {
                asset: *asset,
                issuer: *codes.first()?,
                kind: AssetKind::Currency,
                decimals: *decimals,
                name,
                supply_max: None,
                powers,
            })
        };
        let account = |account: &AccountId| GenesisAccount {
            account: *account,
            keys: KeySet::single(key),
            label: Text::default(),
            holdings: listed(assets.keys().map(|asset| (*asset, funds))),
        };
        let genesis = Genesis {
            version: Version,
            name: Text::default(),
            created: now,
            parameters: Parameters::DEFAULT,
            institutions: listed(codes.iter().map(institution)),
            assets: listed(assets.iter().filter_map(asset)),
            accounts: listed(accounts.iter().map(account)),
        };
        Self { values: genesis_state(&genesis), now, key, transactions: 0 }
    }

    /// The key that signs.
    pub const fn key(&self) -> PublicKey {
        self.key
    }

    /// Its time.
    pub const fn now(&self) -> Timestamp {
        self.now
    }

    /// Its state.
    pub const fn state(&self) -> &BTreeMap<StateKey, StateValue> {
        &self.values
    }

    /// Runs one transaction of at most 64 instructions.
    ///
    /// # Errors
    /// This machine could not run a contract.
    pub fn run(&mut self, instructions: Vec<Instruction>) -> Result<Receipt, Unreadable> {
        self.transactions = self.transactions.saturating_add(1);
        let transaction = Transaction {
            version: Version,
            chain: ChainId(Digest::ZERO),
            valid_until: self.now,
            reference: self.transactions.to_le_bytes(),
            signers: listed([self.key]),
            instructions: listed(instructions),
        };
        self.run_transaction(&transaction)
    }

    /// Runs a transaction as if its signers had signed it. Internal to Syndic's crates.
    ///
    /// # Errors
    /// This machine could not run a contract.
    #[doc(hidden)]
    pub fn run_transaction(&mut self, transaction: &Transaction) -> Result<Receipt, Unreadable> {
        let moment =
            BlockContext { now: self.now, epoch: Epoch::ZERO, protocol: PROTOCOL_NEWEST, randomness: Digest::ZERO };
        let (id, mut overlay) = (transaction.id(), Overlay::new(self));
        let ran = run_transaction(&mut overlay, &mut None, moment, id, transaction)?;
        for (key, value) in overlay.into_changes() {
            self.values.remove(&key);
            self.values.extend(value.map(|value| (key, value)));
        }
        Ok(Receipt { version: Version, transaction: id, outcome: ran.outcome, events: ran.events })
    }

    /// Lets time pass, and sends what nodes would. Gives the receipts of what was applied, each with its time.
    ///
    /// # Errors
    /// This machine could not run a contract.
    pub fn advance(&mut self, to: Timestamp) -> Result<Vec<(Timestamp, Receipt)>, Unreadable> {
        let mut applied = Vec::new();
        loop {
            let open: Vec<_> = self.values.iter().filter_map(|(key, value)| reservation(key, value)).collect();
            let (now, before) = (self.now, applied.len());
            for due in open.iter().filter(|open| open.until <= now || !open.watches.is_empty()) {
                let receipt = self.run(std::iter::once(&due.release).chain(&due.followed_by).cloned().collect())?;
                applied.extend(matches!(receipt.outcome, Outcome::Applied { .. }).then_some((now, receipt)));
            }
            if applied.len() == before {
                let next = open.iter().map(|open| open.until).filter(|until| now < *until && *until <= to).min();
                self.now = next.unwrap_or(to.max(now));
                if next.is_none() {
                    return Ok(applied);
                }
            }
        }
    }
}
