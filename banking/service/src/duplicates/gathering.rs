//! The node's side of the duplicate check: gathering what the ledger has about some intended payments.
//!
//! This file reads the state, and [`history`] reads the blocks to which the search index points. The rules are in
//! `syndic_rules::duplicates`.

mod history;
mod identities;
pub(crate) mod terms;

use super::claimed::Pending;
use super::former_payees::ask_about_moved_payees;
use super::order_keys::{UsedKey, paid_order};
use crate::Service;
use crate::access::caller::Scope;
use crate::failure::Failure;
use crate::statuses::outstanding::Filter;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use syndic_api_schema::duplicates::blinded::is_blinded;
use syndic_api_schema::duplicates::{
    ExistingPayment, ExistingState, IntendedPayment, PaymentCheck, PaymentCheckReason, PaymentCheckStatus,
    PaymentChecksAnswer, PaymentChecksRequest,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::{DigestText, IdentityText};
use syndic_ledger::outstanding::{Outstanding, Source, Stage};
use syndic_rules::duplicates::blinded::has_only_plain_key;
use syndic_rules::duplicates::decisions::{self, Decision, KeyText};
use syndic_rules::duplicates::{self as matching, Evidence};
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::families::idempotency;
use syndic_types::families::payment_order::{OrderKind, Paid, id_prefix};
use syndic_types::instruction::{Actor, Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::PaymentRecordId;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::state::KeyPrefix;
use syndic_types::used_keys;

/// The most entries that are read for the spellings of one key.
const SPELLING_READS_MAX: usize = 1_024;

/// The evidence for one request, as it is gathered.
struct Gathering<'a> {
    service: &'a Service,
    scope: &'a Scope,
    snapshot: &'a StateSnapshot<'a>,
    request: &'a PaymentChecksRequest,
    now: Timestamp,
    paid: BTreeMap<PaymentRecordId, ExistingPayment>,
    /// Payments that are pending, or that ended unpaid.
    unpaid: Vec<ExistingPayment>,
    decisions: BTreeMap<usize, Decision>,
    refusals: BTreeMap<usize, u64>,
    named: BTreeSet<String>,
    /// The rows that the ledger has not paid as they are, with their indexes.
    open: Vec<(usize, &'a IntendedPayment)>,
}

impl Service {
    /// Checks payments with the payees that they state.
    pub(super) fn check_as_stated(
        &self,
        scope: &Scope,
        request: &PaymentChecksRequest,
        stale: Option<Failure>,
    ) -> Result<PaymentChecksAnswer, Failure> {
        let snapshot = self.shared.store.snapshot()?;
        let now = snapshot.head().timestamp;
        let (paid, unpaid, decisions, refusals, named, open) = Default::default();
        let mut found = Gathering {
            service: self,
            scope,
            snapshot: &snapshot,
            request,
            now,
            paid,
            unpaid,
            decisions,
            refusals,
            named,
            open,
        };
        let by_claims = found.read_keys()?;
        found.read_identities()?;
        found.read_unpaid()?;
        if request.recorded_only {
            found.read_blinded_orders()?;
            found.open.retain(|(place, _)| found.decisions.contains_key(place));
        }
        if !request.recorded_only {
            found.read_named_invoices()?;
        }
        found.read_runs()?;
        let gap = if request.recorded_only && found.open.is_empty() { None } else { found.read_history().err() };
        found.add_identities_of_history()?;
        let payments = found.paid.into_values().chain(found.unpaid).collect();
        let mut answer = PaymentChecksAnswer::default();
        answer.height = Whole(snapshot.head().height.get());
        let evidence = Evidence {
            now: now.get(),
            payments,
            decisions: found.decisions,
            refusals: found.refusals,
            named: found.named,
            has_identities: ProtocolConfig::for_version(self.shared.epoch().terms.parameters.protocol)
                .payments_have_identities,
        };
        answer.checks = matching::check(request, &evidence);
        if !request.recorded_only && answer.checks.iter().any(|check| check.status == PaymentCheckStatus::New) {
            ask_about_moved_payees(&snapshot, &request.payments, &evidence.payments, &mut answer.checks)?;
        }
        for (place, check) in answer.checks.iter_mut().enumerate() {
            by_claims.get(&place).into_iter().for_each(|claimed| check.clone_from(claimed));
        }
        let is_answered_by_state = |check: &PaymentCheck| match check.status {
            // Only the history shows whether it was returned.
            _ if check.reason == Some(PaymentCheckReason::Identity) => false,
            PaymentCheckStatus::Paid => true,
            PaymentCheckStatus::KeyConflict if !request.file => true,
            PaymentCheckStatus::Pending | PaymentCheckStatus::Cancelled => {
                stale.is_none() && check.payment.as_ref().is_some_and(|own| own.state != ExistingState::Draft)
            }
            _ => request.recorded_only && stale.is_none() && check.reason != Some(PaymentCheckReason::Decision),
        };
        let is_answered = answer.checks.iter().all(is_answered_by_state);
        stale.or(gap).filter(|_| !is_answered).map_or(Ok(answer), Err)
    }
}

fn existing_of(owner: AccountId, used: &UsedKey) -> Option<ExistingPayment> {
    let paid = used.paid.as_ref()?;
    let mut payment = ExistingPayment::of_known(super::order_keys::known_paid(owner, paid), paid.details.collected_for);
    payment.key_until = Some(Whole(paid.until.get()));
    payment.identity = used.identity.map(IdentityText);
    if paid.order.id.as_str().is_empty() && used.identity.is_some() {
        (payment.run, payment.order, payment.key_until) = (None, None, None);
    }
    Some(payment)
}

/// The transfer that the task `pay` would make of a row.
fn transfer_of(row: &IntendedPayment) -> Option<Instruction> {
    Some(Instruction::Transfer(Transfer {
        from: row.payer.0,
        to: row.payee.as_ref()?.0,
        asset: row.asset.0,
        amount: TransferAmount::Exact(Amount::new(row.amount?.0)),
        order: row.key(),
        end_to_end_id: row.end_to_end_id.as_deref().map(str::parse).transpose().ok()?,
        remittance: row.remittance.clone().map(|text| text.0),
        refundable_until: None,
    }))
}

impl<'a> Gathering<'a> {
    fn add_order(&mut self, owner: AccountId, used: &UsedKey) {
        let id = PaymentRecordId { instruction: used.payment, part: 0 };
        self.paid.extend(existing_of(owner, used).map(|payment| (id, payment)));
    }

    /// The use of an account's idempotency key, if the ledger remembers one.
    fn claim(&self, owner: AccountId, key: &KeyText) -> Result<Option<idempotency::State>, Failure> {
        self.service
            .use_of(self.snapshot, &idempotency::Instruction::Claim { by: Actor::Account(owner), key: key.clone() })
    }

    /// Looks up each row's own keys and the decision about it. Returns the results that idempotency keys give.
    fn read_keys(&mut self) -> Result<HashMap<usize, PaymentCheck>, Failure> {
        let mut by_claims = HashMap::new();
        let retention = self.service.shared.genesis.parameters.order_retention;
        let mut runs = HashMap::new();
        for (place, row) in self.request.payments.iter().enumerate() {
            let (owner, kind) = row.owner();
            let date = row.key_date.as_ref().map(|date| date.0);
            let claim = row
                .idempotency_key
                .clone()
                .map(|key| idempotency::Instruction::new(Actor::Account(owner), date, key.0));
            if let Some(claim) = claim
                && let Some(first) = self.service.use_of(self.snapshot, &claim)?
            {
                let claim = Instruction::from(claim);
                let orders = transfer_of(row).map(|transfer| [[claim.clone(), transfer.clone()], [transfer, claim]]);
                let is_same =
                    orders.iter().flatten().any(|instructions| syndic_ledger::is_repeat(&first, instructions));
                let check: &mut PaymentCheck = by_claims.entry(place).or_default();
                check.status = if is_same { PaymentCheckStatus::Paid } else { PaymentCheckStatus::KeyConflict };
                check.reason = Some(PaymentCheckReason::Key);
                check.transaction = Some(DigestText(first.transaction.0));
                if is_same && self.paid_another_invoice(row, first.transaction) {
                    (check.status, check.differs) = (PaymentCheckStatus::KeyConflict, vec!["invoice".to_owned()]);
                }
                continue;
            }
            let used = row.key().map(|order| paid_order(self.snapshot, owner, kind, &order)).transpose()?.flatten();
            if let Some(used) = &used
                && let Some((paid, existing)) = used.paid.as_ref().zip(existing_of(owner, used))
            {
                self.add_order(owner, used);
                if matching::is_unchanged(row, &existing, self.now.get()) {
                    continue;
                }
                for id in matching::derived_ids(row, self.request) {
                    let order = Order { id: id.0, run: paid.order.run.clone() };
                    paid_order(self.snapshot, owner, kind, &order)?.iter().for_each(|used| self.add_order(owner, used));
                }
            }
            if let Some(order) = row.key().filter(|_| !self.request.file && !self.request.recorded_only)
                && let Some(claim) = self.claim(owner, &decisions::single_refusal_key(&order))?
            {
                self.refusals.insert(place, claim.until.saturating_sub(retention).get());
            }
            self.open.push((place, row));
            if let Some(run) = row.run.as_ref().map(|run| run.0.as_str()) {
                let refused = match runs.get(&(owner, run)) {
                    Some(known) => *known,
                    None => self
                        .claim(owner, &decisions::refusal_key(run))?
                        .map(|claim| claim.until.saturating_sub(retention).get()),
                };
                runs.insert((owner, run), refused);
                self.refusals.extend(refused.map(|time| (place, time)));
            }
            for (was_paid, key) in
                [true, false].into_iter().flat_map(|was| decisions::row_keys(row, was).map(move |key| (was, key)))
            {
                if let Some(claim) = self.claim(owner, &key)? {
                    let transaction = claim.transaction;
                    let time = claim.until.saturating_sub(retention).get();
                    self.decisions.insert(place, Decision { transaction, time, was_paid, target: None });
                    break;
                }
            }
        }
        Ok(by_claims)
    }

    /// The open rows by the owner of their key, whether they are collections, and their run.
    fn open_runs(&self) -> BTreeMap<(AccountId, bool, &'a str), Vec<&'a IntendedPayment>> {
        let mut runs: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for &(_, row) in &self.open {
            if let Some(run) = &row.run {
                runs.entry((row.owner().0, row.creditor.is_some(), run.0.as_str())).or_default().push(row);
            }
        }
        runs
    }

    /// Reads a file's run, in which its rows may have moved; for single payments, the other spellings of their keys.
    fn read_runs(&mut self) -> Result<(), Failure> {
        for ((owner, is_collection, run), rows) in
            self.open_runs().into_iter().filter(|_| !self.request.run_is_unchanged)
        {
            let ids: BTreeSet<[u8; 8]> =
                rows.iter().filter_map(|row| Some(id_prefix(row.order.as_ref()?.0.as_str()))).collect();
            if !self.request.file {
                for id in &ids {
                    let prefix = run_prefix(owner, is_collection, run).then(id);
                    self.read_orders(owner, prefix, SPELLING_READS_MAX, &|_| true)?;
                }
                continue;
            }
            let other = |row: &&IntendedPayment| Some(if is_collection { row.payer.0 } else { row.payee.as_ref()?.0 });
            let others: BTreeSet<AccountId> = rows.iter().filter_map(other).collect();
            let is_wanted = |paid: &Paid| {
                others.contains(&paid.details.counterparty) || ids.contains(&id_prefix(paid.order.id.as_str()))
            };
            self.read_orders(owner, run_prefix(owner, is_collection, run), usize::MAX, &is_wanted)?;
        }
        Ok(())
    }

    /// Reads the orders with blinded ids in the open rows' runs.
    fn read_blinded_orders(&mut self) -> Result<(), Failure> {
        for ((owner, _, run), rows) in self.open_runs() {
            if rows.into_iter().any(has_only_plain_key) {
                let is_wanted = |paid: &Paid| is_blinded(paid.order.id.as_str());
                self.read_orders(owner, run_prefix(owner, false, run), usize::MAX, &is_wanted)?;
            }
        }
        Ok(())
    }

    /// Adds the wanted orders under a prefix, and gives the number of entries that it read.
    fn read_orders(
        &mut self,
        owner: AccountId,
        prefix: KeyPrefix,
        limit: usize,
        is_wanted: &dyn Fn(&Paid) -> bool,
    ) -> Result<usize, Failure> {
        let mut count = 0;
        for entry in self.snapshot.scan(StatePrefix::Of(prefix), None)?.take(limit) {
            count += 1;
            if let Some(used) = UsedKey::of(entry?.1, self.now).filter(|used| used.paid.as_ref().is_some_and(is_wanted))
            {
                self.add_order(owner, &used);
            }
        }
        Ok(count)
    }

    /// Reads what the rows' accounts will still pay, and what ended unpaid in the rows' runs.
    fn read_unpaid(&mut self) -> Result<(), Failure> {
        let mut senders: BTreeMap<AccountId, BTreeSet<&str>> = BTreeMap::new();
        for &(_, row) in &self.open {
            senders.entry(row.payer.0).or_default();
            senders.entry(row.owner().0).or_default().extend(row.run.as_ref().map(|run| run.0.as_str()));
        }
        let collections = self.open.iter().filter_map(|(_, row)| Some((row.creditor.as_ref()?.0, row.key()?)));
        let (collections, mut seen): (BTreeSet<_>, _) = (collections.collect(), BTreeSet::new());
        for (account, runs) in senders {
            let runs = Vec::from_iter(runs);
            let mut all =
                self.service.outstanding(self.snapshot, account, Filter { incoming: true, ..Filter::sent(&runs) })?;
            if self.request.file && !runs.is_empty() && self.is_declared() {
                all.extend(self.cancelled_files(account, &runs)?);
            }
            all.retain(|Outstanding { payment, source, entry, position, .. }| {
                let is_private = matches!(source, Source::File | Source::Payout | Source::Approval);
                let mut parties = [Some(payment.payer), payment.payee].into_iter().flatten().filter(|_| !is_private);
                // The announcement of a collection is no duplicate of it.
                let is_own = *source == Source::Mandate
                    && payment.creditor.zip(payment.order.clone()).is_some_and(|key| collections.contains(&key));
                [payment.payer, payment.sender()].contains(&account)
                    && (self.scope.has(payment.sender()) || parties.any(|party| self.scope.has(party)))
                    && !is_own
                    && seen.insert((*entry, *position))
            });
            let waiting: BTreeSet<&Order> =
                all.iter().filter(|each| each.state.is_live()).filter_map(|each| each.payment.order.as_ref()).collect();
            for same_entry in all.chunk_by(|one, next| one.entry == next.entry) {
                self.add_unpaid(same_entry, &waiting)?;
            }
        }
        Ok(())
    }

    /// Adds the payments of one state entry. `waiting` has the order keys that the account will still pay.
    fn add_unpaid(&mut self, all: &[Outstanding], waiting: &BTreeSet<&Order>) -> Result<(), Failure> {
        let is_cancelled = |each: &&Outstanding| matches!(each.state, Stage::Cancelled | Stage::Rejected);
        let identities =
            all.first().map(|first| Pending::of_entry(self.snapshot, first.entry)).transpose()?.unwrap_or_default();
        let mut lines = None;
        let mut replaced_by = None;
        if let Some(Outstanding { source: Source::File, id: Some(file), payment, .. }) = all.iter().find(is_cancelled) {
            let (owner, kind) = IntendedPayment::from(payment).owner();
            replaced_by =
                self.claim(owner, &decisions::replacement_key(*file))?.map(|claim| DigestText(claim.transaction.0));
            for (line, order) in
                all.iter().filter(is_cancelled).filter_map(|each| Some((each, each.payment.order.as_ref()?)))
            {
                let is_unpaid = !waiting.contains(order)
                    && paid_order(self.snapshot, owner, kind, order)?.is_none()
                    && !self.has_paid(owner, identities.of(line))?;
                *lines.get_or_insert(0) += u32::from(is_unpaid);
            }
        }
        let is_declared = self.is_declared();
        for each in all {
            let state = match each.state {
                Stage::Draft => ExistingState::Draft,
                // Sending its lines again resumes an all-or-nothing payout that was interrupted.
                _ if each.source == Source::Payout && each.state.is_live() => ExistingState::Draft,
                state if state.is_live() => ExistingState::Pending,
                _ if is_cancelled(&each) && each.source != Source::Payout => ExistingState::Cancelled,
                _ => ExistingState::Failed,
            };
            let row = IntendedPayment::from(&each.payment);
            let mut payment = ExistingPayment::of_intended(state, &row);
            payment.kind = PaymentRecordKind::of(each.payment.kind);
            payment.time = each.created.map(|time| Whole(time.get()));
            payment.source =
                each.id.filter(|_| each.source == Source::File).map(|file| file.to_string()).or(each.approval.clone());
            payment.source_lines = lines;
            payment.identity = identities.of(each).map(IdentityText);
            if is_declared && payment.is_pending() && (payment.identity.is_none() || each.source != Source::File) {
                payment.mentions = row.mentions();
            }
            payment.replaced_by = replaced_by.clone();
            self.unpaid.push(payment);
        }
        Ok(())
    }
}

fn run_prefix(owner: AccountId, is_collection: bool, run: &str) -> KeyPrefix {
    let kind = if is_collection { OrderKind::Collection } else { OrderKind::Payment };
    used_keys::paid_prefix(owner).then(&kind.run_prefix(run))
}
