//! The ledger in memory. Copies share their values, so a checker can afford to try transactions on one.

use super::*;
use syndic_ledger::{Effects, Reservation, StateRead, Unreadable, actors, audit, execute, genesis_state, reservation};
use syndic_types::batch::{Batch, BatchContent, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::codec::Version;
use syndic_types::genesis::Genesis;
use syndic_types::numbers::{Epoch, Height};
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::signature::Signature;
use syndic_types::state::{AccountState, AccountStatus, AssetState, HoldingState, InstitutionStatus};
use syndic_types::transaction::{SIGNERS_MAX, SignedTransaction, Transaction, TransactionId};
use syndic_types::voucher::VoucherTerms;

#[derive(Clone)]
pub(super) struct Ledger {
    values: BTreeMap<StateKey, Rc<StateValue>>,
    block: Block,
    findings: Rc<Findings>,
    pub(super) now: u64,
    pub(super) protocol: u32,
    pub(super) retention: u64,
}

/// An executed transaction.
pub(super) struct Sent {
    pub(super) all: Vec<Any>,
    pub(super) signers: Vec<PublicKey>,
    pub(super) height: Height,
    pub(super) receipt: Receipt,
    pub(super) payments: Vec<Payment>,
}

/// What a checker sees of an applied transaction. Both states are at the time of its block.
#[derive(Clone, Copy)]
pub(super) struct Step<'a> {
    pub(super) before: &'a Ledger,
    pub(super) after: &'a Ledger,
    pub(super) sent: &'a Sent,
}

impl Step<'_> {
    pub(super) fn changes_keys_of(self, owner: Actor) -> bool {
        self.before.own_keys(owner).is_some_and(|keys| self.after.own_keys(owner) != Some(keys))
    }
}

fn refusal_of(receipt: &Receipt) -> Option<&'static str> {
    match &receipt.outcome {
        Outcome::Refused(refusal) => Some(refusal.reason.code()),
        Outcome::Applied { .. } => None,
    }
}

impl Sent {
    pub(super) fn refusal(&self) -> Option<&'static str> {
        refusal_of(&self.receipt)
    }

    pub(super) fn is_applied(&self) -> bool {
        self.refusal().is_none()
    }

    /// The approval request that it executes.
    pub(super) fn executed(&self) -> Option<approvals::Key> {
        let Family::Approvals(first @ approvals::Instruction::Execute { .. }) = self.all[0].family() else {
            return None;
        };
        Some(first.key())
    }

    /// Its instructions, without the one that executes a request.
    pub(super) fn acts(&self) -> &[Any] {
        &self.all[usize::from(self.executed().is_some())..]
    }

    pub(super) fn lines(&self) -> Vec<&payout::Line> {
        let lines = self.all.iter().filter_map(|any| match any.family() {
            Family::Payout(own) => own.line(),
            _ => None,
        });
        lines.collect()
    }

    pub(super) fn instruction_of(&self, payment: &Payment) -> &Any {
        &self.all[usize::from(payment.id.instruction.instruction)]
    }

    /// The sum of what moved from one place to another. No account stands for issuance.
    pub(super) fn moved(&self, from: Option<AccountId>, to: Option<AccountId>, asset: AssetCode) -> u64 {
        let legs = self.payments.iter().flat_map(|payment| &payment.legs);
        legs.filter(|leg| (leg.from, leg.to, leg.asset) == (from, to, asset)).map(|leg| leg.amount.get()).sum()
    }
}

impl StateRead for Ledger {
    fn get(&self, key: &StateKey) -> Result<Option<StateValue>, Unreadable> {
        Ok(self.value(*key).cloned())
    }

    fn entries(&self) -> u64 {
        self.values.len() as u64
    }

    /// Each transaction has its height as its reference, so none comes twice.
    fn is_executed(&self, _: &TransactionId, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }
}

/// Sending transactions.
impl Ledger {
    pub(super) fn new(genesis: &Genesis, protocol: u32, findings: &Rc<Findings>) -> Self {
        Self {
            values: genesis_state(genesis).into_iter().map(|(key, value)| (key, Rc::new(value))).collect(),
            block: Block::genesis(genesis.chain(), genesis.created),
            findings: Rc::clone(findings),
            now: START,
            protocol,
            retention: genesis.parameters.order_retention,
        }
    }

    pub(super) fn report(&self, guarantee: Guarantee, kind: &str, detail: &str) {
        self.findings.add(guarantee, kind, &format!("at {} under protocol {}: {detail}", self.now, self.protocol));
    }

    fn transaction(&self, all: &[Any], signers: &[PublicKey]) -> Transaction {
        Transaction {
            version: Version,
            chain: self.block.chain,
            valid_until: Timestamp::new(self.now + 1),
            reference: u128::from(self.block.height.get()).to_le_bytes(),
            signers: list(signers.iter().copied()),
            instructions: list(all.iter().cloned()),
        }
    }

    /// The accounts and institutions for which some instructions act.
    pub(super) fn actors(&self, all: &[Any], signers: &[PublicKey]) -> BTreeSet<Actor> {
        actors(self, Timestamp::new(self.now), &self.transaction(all, signers)).unwrap().into_iter().collect()
    }

    /// All active institutions, the accounts that the ledger asks for, and the keys that the instructions name.
    pub(super) fn signers(&self, all: &[Any]) -> Vec<PublicKey> {
        let active = (0..3).map(institution).filter(|code| self.standing(*code) == InstitutionStatus::Active);
        let accounts = self.actors(all, &[]).into_iter().filter(|actor| matches!(actor, Actor::Account(_)));
        let own = active.map(Actor::Institution).chain(accounts).flat_map(|actor| self.members(actor));
        let signers: BTreeSet<_> = own.chain(self.named_keys(all)).collect();
        signers.into_iter().take(SIGNERS_MAX).collect()
    }

    /// The keys of gift links, redemption codes and key recoveries.
    pub(super) fn named_keys(&self, all: &[Any]) -> Vec<PublicKey> {
        let mut signers = Vec::new();
        for any in all {
            match any {
                Any::GiftClaim { gift: link, .. } | Any::VoucherAccept { code: link, .. } => signers.push(*link),
                Any::Direct(own) => {
                    if let direct::Instruction::Claim { gift, .. } = **own {
                        signers.push(gift);
                    }
                }
                Any::Card(own) => {
                    if let card::Instruction::Pay { card, .. } | card::Instruction::Convert { card, .. } = **own {
                        signers.push(card);
                    }
                }
                Any::KeyRecovery(own) if matches!(own.action, key_recovery::Action::Complete) => {
                    let pending = select!(self, KeyRecovery, (at, state) if at.0 == own.account => &state.keys);
                    signers.extend(pending.into_iter().flat_map(|keys| keys.keys.iter().map(|each| each.key)));
                }
                _ => {}
            }
        }
        signers
    }

    /// A block that is only tried runs once; one that `is_kept` runs with both filters of key groups.
    fn run_block(&self, all: &[Any], signers: &[PublicKey], is_kept: bool) -> (Block, Effects) {
        let (content, height) = (self.transaction(all, signers), self.block.height.next().unwrap());
        let (id, now) = (content.id(), Timestamp::new(self.now));
        let batch = BatchContent {
            version: Version,
            chain: self.block.chain,
            epoch: Epoch::ZERO,
            author: institution(0),
            created: now,
            sequence: height.get(),
            transactions: list([SignedTransaction { content, signatures: List::new() }]),
        };
        let digest = batch.digest();
        let batch = Batch { content: batch, signature: Signature::Ed25519([0; 64]) };
        let block = Block { height, timestamp: now, batches: list([digest]), ..self.block.clone() };
        let checked = CheckedBatch { digest, ids: vec![id], batch, bytes: 0 };
        let effects = if is_kept {
            crate::filtering::execute_with_both_filters(self, self.values.keys(), &block, self.protocol, &[&checked])
        } else {
            execute(self, &block, self.protocol, &[&checked]).unwrap()
        };
        if refusal_of(&effects.receipts[0]) == Some("invariant_violated") {
            let outcome = format!("{:?}", effects.receipts[0].outcome);
            self.report(Guarantee::SoundBooks, &outcome, &format!("{all:?}"));
        }
        (block, effects)
    }

    /// The code with which a transaction would be refused. Nothing changes.
    pub(super) fn refusal(&self, all: &[Any]) -> Option<&'static str> {
        self.refusal_signed(all, &self.signers(all))
    }

    pub(super) fn refusal_signed(&self, all: &[Any], signers: &[PublicKey]) -> Option<&'static str> {
        refusal_of(&self.run_block(all, signers, false).1.receipts[0])
    }

    pub(super) fn accepts(&self, any: Any) -> bool {
        self.refusal(&[any]).is_none()
    }

    pub(super) fn send(&mut self, all: Vec<Any>) -> Sent {
        let signers = self.signers(&all);
        self.send_signed(all, signers)
    }

    pub(super) fn send_signed(&mut self, all: Vec<Any>, signers: Vec<PublicKey>) -> Sent {
        let (block, mut effects) = self.run_block(&all, &signers, true);
        let receipt = effects.receipts.remove(0);
        for (key, value) in effects.changes {
            match value {
                Some(value) => drop(self.values.insert(key, Rc::new(value))),
                None => drop(self.values.remove(&key)),
            }
        }
        self.block = block;
        let mut read = |key: StateKey| self.value(key).cloned();
        let payments = match &receipt.outcome {
            Outcome::Applied { postings } => Payment::all_of(receipt.transaction, postings, &all, &mut read),
            Outcome::Refused(_) => Vec::new(),
        };
        Sent { all, signers, height: self.block.height, receipt, payments }
    }

    pub(super) fn apply(&mut self, any: impl Into<Any>) -> bool {
        self.send(vec![any.into()]).is_applied()
    }

    /// Plants a fault: changes the entries without a transaction, and keeps those for which `change` says so.
    pub(super) fn tamper(&mut self, change: impl Fn(StateKey, &mut StateValue) -> bool) {
        self.values.retain(|key, value| change(*key, Rc::make_mut(value)));
    }

    pub(super) fn audit_state(&self) {
        if let Some(first) = audit(self.stored().map(|(key, value)| (key, value.clone()))).violations.first() {
            self.report(Guarantee::SoundBooks, "the state audit fails", &format!("{first:?}"));
        }
    }
}

/// Reading the state.
impl Ledger {
    pub(super) fn stored(&self) -> impl Iterator<Item = (StateKey, &StateValue)> {
        self.values.iter().map(|(key, value)| (*key, &**value))
    }

    pub(super) fn value(&self, key: StateKey) -> Option<&StateValue> {
        self.values.get(&key).map(|value| &**value)
    }

    /// What nodes send now: what is due, and what an entry that it watches may have made due.
    pub(super) fn due(&self) -> Vec<Vec<Any>> {
        let open = self.stored().filter_map(|(key, value)| reservation(&key, value));
        let sent = open.filter(|open: &Reservation| program::is_sent(open, self.now));
        sent.map(program::release).collect()
    }

    pub(super) fn standing(&self, code: InstitutionCode) -> InstitutionStatus {
        let Some(StateValue::Institution(state)) = self.value(StateKey::Institution(code)) else { panic!("no {code}") };
        state.status
    }

    fn account(&self, account: AccountId) -> Option<&AccountState> {
        let Some(StateValue::Account(state)) = self.value(StateKey::Account(account)) else { return None };
        Some(state)
    }

    pub(super) fn keys(&self, account: AccountId) -> Vec<PublicKey> {
        self.members(Actor::Account(account))
    }

    pub(super) fn members(&self, owner: Actor) -> Vec<PublicKey> {
        self.own_keys(owner).map_or(Vec::new(), |own| own.keys.iter().map(|each| each.key).collect())
    }

    pub(super) fn own_keys(&self, owner: Actor) -> Option<&KeySet> {
        match owner {
            Actor::Account(account) => self.key_set(account),
            Actor::Institution(code) => match self.value(StateKey::Institution(code))? {
                StateValue::Institution(state) => Some(&state.operator),
                _ => None,
            },
        }
    }

    pub(super) fn key_set(&self, account: AccountId) -> Option<&KeySet> {
        self.account(account).map(|state| &state.keys)
    }

    pub(super) fn is_open(&self, account: AccountId) -> bool {
        self.account(account).is_some_and(|state| state.status != AccountStatus::Closed)
    }

    pub(super) fn open_accounts(&self) -> Vec<AccountId> {
        let all = self.stored().filter_map(|(key, _)| if let StateKey::Account(id) = key { Some(id) } else { None });
        all.filter(|account| self.is_open(*account)).collect()
    }

    pub(super) fn account_freeze(&self, account: AccountId) -> Option<FreezeGrade> {
        let AccountStatus::Frozen { grade, .. } = &self.account(account)?.status else { return None };
        Some(*grade)
    }

    pub(super) fn asset(&self, asset: AssetCode) -> Option<&AssetState> {
        let Some(StateValue::Asset(state)) = self.value(StateKey::Asset(asset)) else { return None };
        Some(state)
    }

    /// The number of minor units in one unit.
    pub(super) fn unit(&self, asset: AssetCode) -> u64 {
        10u64.pow(self.asset(asset).map_or(0, |state| u32::from(state.decimals)))
    }

    pub(super) fn holdings(&self) -> Vec<(AccountId, AssetCode, HoldingState)> {
        let holding = |(key, value): (StateKey, &StateValue)| match (key, value) {
            (StateKey::Holding(account, asset), StateValue::Holding(state)) => Some((account, asset, *state)),
            _ => None,
        };
        self.stored().filter_map(holding).collect()
    }

    pub(super) fn holding(&self, account: AccountId, asset: AssetCode) -> HoldingState {
        match self.value(StateKey::Holding(account, asset)) {
            Some(StateValue::Holding(state)) => *state,
            _ => HoldingState { version: Version, available: Amount::ZERO, held: Amount::ZERO, frozen: None },
        }
    }

    /// The assets of which an account has less available in a later state, and how much less.
    pub(super) fn falls(&self, later: &Self, account: AccountId) -> Vec<(AssetCode, u64)> {
        let own = self.holdings().into_iter().filter(|each| each.0 == account);
        let falls = own.map(|(_, asset, holding)| {
            (asset, holding.available.get().saturating_sub(later.holding(account, asset).available.get()))
        });
        falls.filter(|each| each.1 > 0).collect()
    }

    pub(super) fn owned(&self, account: AccountId, asset: AssetCode) -> u64 {
        let holding = self.holding(account, asset);
        holding.available.get() + holding.held.get()
    }

    pub(super) fn policies(&self) -> Vec<(AssetCode, policy::Policy)> {
        select!(self, Policy, (policy::Key::Policy(asset), policy::State::Policy(own)) => (asset, *own))
    }

    pub(super) fn policy(&self, asset: AssetCode) -> Option<policy::Policy> {
        let StateValue::Policy(state) = self.value(StateKey::Policy(policy::Key::Policy(asset)))? else { return None };
        if let policy::State::Policy(own) = &**state { Some(*own) } else { None }
    }

    /// The points of an account that have expired and are not yet burned.
    pub(super) fn expired(&self, account: AccountId, asset: AssetCode) -> u64 {
        let key = StateKey::Policy(policy::Key::Holder(asset, account));
        let Some(StateValue::Policy(state)) = self.value(key) else { return 0 };
        let policy::State::Holder(holder) = &**state else { return 0 };
        holder.lots.iter().filter(|lot| lot.0.get() <= self.now).map(|lot| lot.1.get()).sum()
    }

    pub(super) fn voucher(&self, asset: AssetCode) -> Option<&VoucherTerms> {
        let StateValue::VoucherTerms(state) = self.value(StateKey::VoucherTerms(asset))? else { return None };
        Some(&state.terms)
    }

    pub(super) fn distribution(&self, asset: AssetCode) -> Option<&distribution::State> {
        let key = StateKey::Distribution(distribution::Key(asset));
        if let StateValue::Distribution(state) = self.value(key)? { Some(&**state) } else { None }
    }

    pub(super) fn active_agreement(&self, id: Digest) -> Option<&agreement::Agreement> {
        self.agreement(id).filter(|own| own.status == approval::Status::Active)
    }

    pub(super) fn agreement(&self, id: Digest) -> Option<&agreement::Agreement> {
        let key = StateKey::Agreement(agreement::Key::Agreement(id));
        let StateValue::Agreement(state) = self.value(key)? else { return None };
        if let agreement::State::Agreement(own) = &**state { Some(&**own) } else { None }
    }

    pub(super) fn active_contract(&self, id: Digest) -> Option<&contract::Contract> {
        let key = StateKey::Contract(contract::Key::Contract(id));
        let StateValue::Contract(state) = self.value(key)? else { return None };
        let contract::State::Contract(own) = &**state else { return None };
        (own.status == approval::Status::Active).then_some(&**own)
    }

    /// A stored file that is not released yet.
    pub(super) fn prepared_file(&self, id: payout::PayoutId) -> Option<&payout::File> {
        let StateValue::Payout(state) = self.value(StateKey::Payout(payout::Key::File(id)))? else { return None };
        let payout::State::File(file) = &**state else { return None };
        (file.status == payout::FileStatus::Prepared).then_some(&**file)
    }

    /// The standing orders, periodic and dated.
    pub(super) fn standing_orders(&self) -> Vec<standing_order::StandingOrderId> {
        self.stored()
            .filter_map(|(_, value)| syndic_ledger::standing_order_of(value))
            .map(|own| own.0.id.clone())
            .collect()
    }

    pub(super) fn open_holds(&self) -> Vec<&hold::Hold> {
        select!(self, Hold, (_, hold::State::Hold(own)) if own.status == hold::Status::Open => own)
    }

    /// The obligations that wait in clearings, with their currencies and debtors.
    pub(super) fn queued(&self) -> Vec<(AssetCode, InstitutionCode, &settlement::Queued)> {
        let pages = select!(
            self, Settlement, (settlement::Key::Page(currency, debtor, _), settlement::State::Page(page)) =>
                page.iter().map(move |queued| (currency, debtor, queued))
        );
        pages.into_iter().flatten().collect()
    }
}
