//! The part of the duplicate check that reads payment identities from the state.

use super::Gathering;
use crate::duplicates::order_keys::{paid_identity, paid_order};
use crate::failure::Failure;
use crate::history::content::BatchReader;
use crate::statuses::outstanding::Filter;
use crate::statuses::stored_files;
use std::collections::HashMap;
use std::collections::hash_map::Entry;
use syndic_api_schema::duplicates::IntendedPayment;
use syndic_api_schema::duplicates::identities::is_period;
use syndic_api_schema::text::IdentityText;
use syndic_ledger::outstanding::Outstanding;
use syndic_rules::duplicates::periods::Overlaps;
use syndic_storage::StatePrefix;
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::{OrderKind, Paid};
use syndic_types::families::payout::{self, FileStatus};
use syndic_types::identity::{Identity, SLOT_PREFIX};
use syndic_types::instruction::Order;
use syndic_types::state::StateKey;
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys;

/// The most payments of one invoice number that are read, of all suppliers.
const NAMESAKES_MAX: usize = 256;

fn is_counterparty(row: &IntendedPayment, paid: &Paid) -> bool {
    let other = if row.creditor.is_some() { Some(&row.payer) } else { row.payee.as_ref() };
    other.is_some_and(|own| own.0 == paid.details.counterparty)
}

impl Gathering<'_> {
    pub(super) fn is_declared(&self) -> bool {
        self.request.payments.iter().any(|row| row.identity.is_some() || row.invoice.is_some())
    }

    /// Whether an account has paid any identity. `known` keeps the answers for one request.
    fn has_identities(&self, known: &mut HashMap<AccountId, bool>, owner: AccountId) -> Result<bool, Failure> {
        let identities = StatePrefix::Of(used_keys::paid_prefix(owner).then(&SLOT_PREFIX));
        Ok(match known.entry(owner) {
            Entry::Occupied(known) => *known.get(),
            Entry::Vacant(unknown) => *unknown.insert(self.snapshot.scan(identities, None)?.next().is_some()),
        })
    }

    /// Reads each attempt to pay a row's identity. An invoice may also have been paid under another name of its supplier, and a
    /// salary to another account or for an overlapping period.
    pub(super) fn read_identities(&mut self) -> Result<(), Failure> {
        let (mut declares, mut overlaps) = (HashMap::new(), Overlaps::default());
        for row in &self.request.payments {
            let (Some(identity), (owner, _)) = (row.declared_identity(), row.owner()) else { continue };
            if !self.has_identities(&mut declares, owner)? {
                continue;
            }
            let prefix = used_keys::paid_prefix(owner).then(&SLOT_PREFIX).then(&identity.subject);
            let has_amount = |paid: &Paid| row.amount.is_some_and(|own| own.0 == paid.details.amount.get());
            let is_wanted = |paid: &Paid| is_period(identity) || is_counterparty(row, paid) || has_amount(paid);
            if self.read_orders(owner, prefix, NAMESAKES_MAX, &is_wanted)? > 0 {
                self.read_attempts(owner, identity)?;
            } else if self.request.has_doubts() {
                for other in overlaps.identities(row) {
                    if self.has_paid(owner, Some(other))? {
                        self.read_attempts(owner, other)?;
                    }
                }
            }
        }
        Ok(())
    }

    fn read_attempts(&mut self, owner: AccountId, identity: Identity) -> Result<(), Failure> {
        for attempt in 0..u16::MAX {
            match paid_identity(self.snapshot, owner, identity.with_attempt(attempt))? {
                Some(used) => self.add_order(owner, &used),
                // The first attempt is forgotten first.
                None if attempt == 0 => {}
                None => break,
            }
        }
        Ok(())
    }

    /// Reads the declared payments of the invoices that the open rows name without declaring them.
    pub(super) fn read_named_invoices(&mut self) -> Result<(), Failure> {
        let mut declares = HashMap::new();
        for (_, row) in self.open.clone() {
            let (owner, _) = row.owner();
            let identities = used_keys::paid_prefix(owner).then(&SLOT_PREFIX);
            let has_any = self.has_identities(&mut declares, owner)?;
            for invoice in has_any.then(|| row.undeclared_invoices()).into_iter().flatten() {
                let prefix = identities.then(&row.subject_of(&invoice));
                self.read_orders(owner, prefix, NAMESAKES_MAX, &|paid| is_counterparty(row, paid))?;
            }
        }
        Ok(())
    }

    /// Whether a transaction claimed another identity than a row's.
    pub(super) fn paid_another_invoice(&self, row: &IntendedPayment, transaction: TransactionId) -> bool {
        row.declared_identity().is_some_and(|own| {
            let mut batches = BatchReader::new(self.service);
            let claimed =
                batches.instructions(&transaction).and_then(|all| Identity::of_transaction(row.owner().0, all));
            claimed.is_some_and(|claimed| claimed.with_attempt(own.attempt) != own)
        })
    }

    /// The lines that were cancelled or rejected outside the rows' runs. A declared file has another run every day.
    pub(super) fn cancelled_files(&self, account: AccountId, runs: &[&str]) -> Result<Vec<Outstanding>, Failure> {
        let mut all = Vec::new();
        let (known, any) = (Filter::sent(runs), Filter { ended: true, ..Filter::sent(&[]) });
        for key in self.service.outstanding_entries(self.snapshot, account, any)? {
            let StateKey::Payout(payout::Key::File(id)) = key else { continue };
            let was_released = |file: payout::File| {
                matches!(file.status, FileStatus::Released | FileStatus::Committed | FileStatus::Completed)
            };
            if !stored_files::file(self.snapshot, id)?.is_none_or(was_released) {
                let lines = self.service.outstanding_of(self.snapshot, key)?.into_iter();
                all.extend(lines.filter(|line| !line.state.is_live() && !known.matches(account, line)));
            }
        }
        Ok(all)
    }

    /// Whether an account has paid an identity.
    pub(super) fn has_paid(&self, owner: AccountId, identity: Option<Identity>) -> Result<bool, Failure> {
        let Some(identity) = identity else { return Ok(false) };
        Ok(paid_identity(self.snapshot, owner, identity)?.is_some())
    }

    /// A line of a stored file names no identity when it is paid, so the record of its order key has to tell.
    pub(super) fn add_identities_of_history(&mut self) -> Result<(), Failure> {
        if !self.is_declared() {
            return Ok(());
        }
        for payment in self.paid.values_mut().filter(|payment| payment.identity.is_none()) {
            let order =
                || Some(Order { run: payment.run.as_ref()?.parse().ok()?, id: payment.order.as_ref()?.parse().ok()? });
            let Some(order) = order() else { continue };
            let kind = if payment.creditor.is_some() { OrderKind::Collection } else { OrderKind::Payment };
            let used = paid_order(self.snapshot, payment.creditor.as_ref().unwrap_or(&payment.payer).0, kind, &order)?;
            let own = used.filter(|used| payment.payment.as_ref().is_some_and(|id| id.0 == used.payment));
            payment.identity = own.and_then(|used| used.identity).map(IdentityText);
        }
        Ok(())
    }
}
