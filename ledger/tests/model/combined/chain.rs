//! The ledger and the model side by side. Each transaction is a block, after which both must agree.

use super::kinds::Tally;
use super::*;
use crate::world::Store;
use syndic_ledger::{HistoryAudit, Partition, Redemptions, Reservation, StateAudit, audit, genesis_state, reservation};
use syndic_types::asset::{Power, Powers};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::Version;
use syndic_types::genesis::{Genesis, GenesisAccount, GenesisAsset, GenesisInstitution};
use syndic_types::numbers::Epoch;
use syndic_types::receipt::Outcome;
use syndic_types::signature::Signature;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, Transaction};

/// The state is audited after every so many blocks.
const AUDIT_BLOCKS: u64 = 25;

pub(super) fn genesis(retention: u64) -> Genesis {
    let mut genesis = crate::world::genesis(START);
    let member = |number: u64| GenesisInstitution {
        code: institution(number),
        operator: operator_keys(institution(number)),
        node_key: None,
        candidate: None,
        ..genesis.institutions[0].clone()
    };
    let issued = |(number, issuer, kind, decimals)| GenesisAsset {
        asset: asset(number),
        issuer: institution(issuer),
        kind,
        decimals,
        name: text(""),
        supply_max: Some(Amount::new(book::SUPPLY_MAX)),
        powers: Powers { freeze: Power::Now },
    };
    let assets = [(EUR, 0, AssetKind::Currency, 2), (USD, 1, AssetKind::Currency, 2), (VOU, 0, AssetKind::Voucher, 0)];
    let funds = [(asset(EUR), Amount::new(200)), (asset(USD), Amount::new(100))];
    let opened = |number: u64| GenesisAccount {
        account: account(number),
        keys: account_keys(number, 0),
        label: text(""),
        holdings: list(funds.into_iter().filter(|_| number % 3 < 2)),
    };
    genesis.institutions = list((0..3).map(member));
    (genesis.assets, genesis.accounts) = (list(assets.map(issued)), list((0..ACCOUNTS - 1).map(opened)));
    genesis.parameters.order_retention = retention;
    genesis
}

pub(super) fn model_of(genesis: &Genesis) -> Model {
    let mut model = Model { now: START, retention: genesis.parameters.order_retention, ..Model::default() };
    for &GenesisAsset { asset, issuer, kind, decimals, .. } in &genesis.assets {
        model.assets.insert(asset, book::Asset { issuer, kind, decimals, policy: Default::default() });
    }
    for GenesisAccount { account, keys, holdings, .. } in &genesis.accounts {
        model.accounts.insert(*account, book::Account { keys: Rc::new(keys.clone()), frozen: None, is_closed: false });
        holdings.iter().for_each(|(asset, amount)| model.mint(*account, *asset, amount.get()).unwrap());
    }
    model
}

pub(super) struct Chain<'a> {
    pub(super) model: Model,
    store: Store,
    block: Block,
    /// In two partitions, as on a large chain.
    history: [HistoryAudit<'a>; 2],
    tally: &'a mut Tally,
    /// The time, the instructions and the ledger's outcome of each transaction, for the report of a failure.
    log: Vec<(u64, Transaction, &'static str)>,
}

impl<'a> Chain<'a> {
    pub(super) fn new(genesis: &'a Genesis, tally: &'a mut Tally) -> Self {
        Self {
            model: model_of(genesis),
            store: Store { values: genesis_state(genesis), executed: BTreeMap::new() },
            block: Block::genesis(genesis.chain(), genesis.created),
            history: history_audits(genesis),
            tally,
            log: Vec::new(),
        }
    }

    /// What nodes will send, now or later.
    pub(super) fn reservations(&self) -> Vec<Reservation> {
        self.store.values.iter().filter_map(|(key, value)| reservation(key, value)).collect()
    }

    /// Runs a transaction at the model's time, and says whether it was applied.
    pub(super) fn send(&mut self, all: Vec<Any>, signers: Vec<PublicKey>) -> bool {
        let (now, chain, height) =
            (Timestamp::new(self.model.now), self.block.chain, self.block.height.next().unwrap());
        let content = Transaction {
            version: Version,
            chain,
            valid_until: now.saturating_add(1),
            reference: u128::from(height.get()).to_le_bytes(),
            signers: list(signers),
            instructions: list(all),
        };
        let batch = BatchContent {
            version: Version,
            chain,
            epoch: Epoch::ZERO,
            author: institution(0),
            created: now,
            sequence: height.get(),
            transactions: list([SignedTransaction { content: content.clone(), signatures: List::new() }]),
        };
        let (id, digest) = (content.id(), batch.digest());
        let batch = Batch { content: batch, signature: Signature::Ed25519([0; 64]) };
        self.block = Block { height, timestamp: now, batches: list([digest]), ..self.block.clone() };
        let checked = CheckedBatch { digest, ids: vec![id], batch, bytes: 0 };
        let effects = crate::filtering::execute_with_both_filters(
            &self.store,
            self.store.values.keys(),
            &self.block,
            3,
            &[&checked],
        );
        self.store.commit(&effects);

        let receipt = &effects.receipts[0];
        let refusal = match &receipt.outcome {
            Outcome::Refused(refusal) => Some((usize::from(refusal.instruction), refusal.reason.code())),
            Outcome::Applied { .. } => None,
        };
        let outcome = refusal.map_or("applied", |(_, code)| code);
        self.log.push((now.get(), content, outcome));
        let content = &self.log.last().unwrap().1;
        // The model never gives `invariant_violated`, so this also shows that the ledger does not.
        let expected = self.model.transact(id, &content.instructions, &content.signers).err().unwrap_or("applied");
        assert_eq!(outcome, expected, "the outcomes of the ledger and of the model differ: {receipt:?}");
        self.tally.count(&content.instructions, refusal);

        for history in &mut self.history {
            history.begin_block(now);
            assert_eq!(history.take(height, 0, receipt), []);
            if refusal.is_none() {
                history.take_instructions(receipt, Some(&content.instructions));
            }
        }
        self.compare_balances();
        if height.get() % AUDIT_BLOCKS == 0 {
            self.audit_state();
        }
        refusal.is_none()
    }

    fn compare_balances(&self) {
        for account in self.model.accounts.keys().copied() {
            for asset in self.model.assets.keys().copied() {
                let stored = match self.store.values.get(&StateKey::Holding(account, asset)) {
                    Some(StateValue::Holding(holding)) => (holding.available.get(), holding.held.get()),
                    _ => (0, 0),
                };
                let own = self.model.holding(account, asset);
                let expected = (own.owned - own.reserved, own.reserved);
                assert_eq!(stored, expected, "{asset} available and reserved in {account}: the ledger and the model");
            }
        }
    }

    fn audit_state(&self) {
        assert_eq!(audit(self.store.values.iter().map(|(key, value)| (*key, value.clone()))).violations, []);
    }

    pub(super) fn audit_all(&mut self, genesis: &'a Genesis) {
        self.audit_state();
        self.audit_damaged_state_in_partitions();
        let mut redemptions = Redemptions::default();
        for mut history in std::mem::replace(&mut self.history, history_audits(genesis)) {
            assert_eq!(self.store.values.iter().find_map(|(key, value)| history.compare(key, value)), None);
            assert_eq!(history.finish_partition(&mut redemptions), []);
        }
        assert_eq!(redemptions.finish(), []);
    }

    /// Every fourth entry is lost. Two partitions share the memory of one pass, and find the same.
    fn audit_damaged_state_in_partitions(&self) {
        let mut entries: Vec<_> = self.store.values.iter().zip(0..).filter(|(_, place)| place % 4 != 3).collect();
        entries.sort_by_key(|((key, _), _)| match key {
            StateKey::Holding(account, _) => Some((*account, false)),
            StateKey::Account(account) => Some((*account, true)),
            _ => None,
        });
        let run = |partitions: &[Partition]| {
            let (mut items, mut found) = (0, std::collections::BTreeSet::new());
            for partition in partitions {
                let mut audit = StateAudit::of_partition(*partition);
                entries.iter().for_each(|((key, value), _)| audit.take_in_order(**key, value));
                items += audit.items();
                found.extend(audit.finish().violations.iter().map(ToString::to_string));
            }
            (items, found)
        };
        assert_eq!(run(&Partition::default().split().unwrap()), run(&[Partition::default()]));
    }
}

fn history_audits(genesis: &Genesis) -> [HistoryAudit<'_>; 2] {
    Partition::default().split().unwrap().map(|half| HistoryAudit::of_partition(genesis, half))
}

impl Drop for Chain<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("The program that failed, with a retention of {} ms:", self.model.retention);
            for (time, transaction, outcome) in &self.log {
                eprintln!("{time} {outcome}: {:?}", transaction.instructions);
            }
        }
    }
}
