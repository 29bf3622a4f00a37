//! The one query for the payments that have not been made. Its cost depends on the entries that it lists, not on the history.

use super::stored_files::SnapshotView;
use crate::Service;
use crate::failure::{Failure, unreadable};
use std::collections::BTreeSet;
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{KnownPayment, RECENT_PERIOD};
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::{AccountText, AssetText, DigestText, PaymentText};
use syndic_ledger::outstanding::{Outstanding, Source, Stage, of_entry, release_of};
use syndic_rules::duplicates::decisions::replacement_key;
use syndic_storage::StateSnapshot;
use syndic_types::account::AccountId;
use syndic_types::families::idempotency;
use syndic_types::families::payment_order::{OrderKind, fingerprint};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::payment_record::PaymentKind;
use syndic_types::state::StateKey;
use syndic_types::transaction::TransactionId;
use syndic_types::used_keys::find_claim;

/// Which payments are wanted besides the live ones that an account sends.
#[derive(Clone, Copy)]
pub struct Filter<'a> {
    /// Those that other accounts send, to it or as collections from it.
    pub(crate) incoming: bool,
    /// All that ended unpaid.
    pub ended: bool,
    /// Those of these runs that ended unpaid. Labels match by their fingerprints.
    pub runs: &'a [&'a str],
}

impl<'a> Filter<'a> {
    pub const fn sent(runs: &'a [&'a str]) -> Self {
        Self { incoming: false, ended: false, runs }
    }

    pub fn matches(&self, account: AccountId, each: &Outstanding) -> bool {
        let is_named =
            |label: &str| self.runs.iter().any(|run| *run == label || fingerprint(run) == fingerprint(label));
        (each.payment.sender() == account || self.incoming && each.parties().any(|party| party == account))
            && (each.state.is_live()
                || self.ended
                || each.payment.order.as_ref().is_some_and(|order| is_named(order.run.as_str())))
    }
}

impl Service {
    /// An account's outstanding payments, entry by entry. It makes no dry runs, and knows nothing of the caller's scope.
    pub fn outstanding(
        &self,
        snapshot: &StateSnapshot<'_>,
        account: AccountId,
        filter: Filter<'_>,
    ) -> Result<Vec<Outstanding>, Failure> {
        let mut all = Vec::new();
        for key in self.outstanding_entries(snapshot, account, filter)? {
            all.extend(self.outstanding_of(snapshot, key)?.into_iter().filter(|each| filter.matches(account, each)));
        }
        Ok(all)
    }

    pub(crate) fn outstanding_entries(
        &self,
        snapshot: &StateSnapshot<'_>,
        account: AccountId,
        filter: Filter<'_>,
    ) -> Result<BTreeSet<StateKey>, Failure> {
        let live_at = if filter.ended { Timestamp::ZERO } else { snapshot.head().timestamp };
        Ok(self.shared.reservations.outstanding().entries(snapshot, account, live_at, filter.runs)?)
    }

    pub(crate) fn outstanding_of(
        &self,
        snapshot: &StateSnapshot<'_>,
        key: StateKey,
    ) -> Result<Vec<Outstanding>, Failure> {
        let state = SnapshotView(snapshot);
        let now = snapshot.head().timestamp;
        let mut all = of_entry(&state, now, key).map_err(unreadable)?;
        let line = all.first().filter(|each| each.source == Source::File);
        if let Some((payer, order)) = line.and_then(|line| Some((line.payment.sender(), line.payment.order.clone()?))) {
            let related = self.outstanding_entries(snapshot, payer, Filter::sent(&[order.run.as_str()]))?;
            release_of(&state, now, &Vec::from_iter(related), &mut all).map_err(unreadable)?;
            // Replacing a file rejects its request, but leaves nothing to be done.
            if let Some(file) = all.iter().find(|each| each.state == Stage::Rejected).and_then(|each| each.id)
                && find_claim(idempotency::Key::of(Actor::Account(payer), &replacement_key(file)), |key| {
                    snapshot.get(key)
                })?
                .is_some()
            {
                all.iter_mut().for_each(|each| each.state = Stage::Cancelled);
            }
        }
        Ok(all)
    }

    /// The part of them that the routes for keys and recent payments report as pending. That includes a file whose request was
    /// rejected or has expired, because the payer's keys can still release it until it is cancelled.
    pub fn pending(
        &self,
        snapshot: &StateSnapshot<'_>,
        account: AccountId,
        kind: OrderKind,
    ) -> Result<Vec<Outstanding>, Failure> {
        let now = snapshot.head().timestamp;
        let filter = Filter::sent(&[]);
        let mut all = Vec::new();
        for key in self.outstanding_entries(snapshot, account, filter)? {
            if matches!(key, StateKey::Payout(_) | StateKey::Approvals(_) | StateKey::StandingOrder(_)) {
                all.extend(of_entry(&SnapshotView(snapshot), now, key).map_err(unreadable)?);
            }
        }
        all.retain(|each| {
            let is_reported = match each.payment.kind {
                PaymentKind::Payout => each.source == Source::File,
                PaymentKind::StandingOrder => each.payment.due < Some(now.saturating_add(RECENT_PERIOD)),
                PaymentKind::Transfer
                | PaymentKind::Split
                | PaymentKind::Conversion
                | PaymentKind::Hold
                | PaymentKind::DirectDebit => true,
                _ => false,
            };
            is_reported
                && filter.matches(account, each)
                && each.payment.creditor.is_some() == (kind == OrderKind::Collection)
        });
        Ok(all)
    }
}

/// A payment from its sender's side; none without a payee.
pub fn known(each: &Outstanding) -> Option<KnownPayment> {
    let payment = &each.payment;
    let details = each.payment.details()?;
    Some(KnownPayment {
        account: AccountText(payment.sender()),
        counterparty: AccountText(details.counterparty),
        asset: AssetText(payment.asset),
        amount: Whole(details.amount.get()),
        run: payment.order.as_ref().map(|order| order.run.to_string()),
        id: payment.order.as_ref().map(|order| order.id.to_string()),
        end_to_end_id: payment.end_to_end_id.clone(),
        remittance_digest: details.remittance.map(DigestText),
        kind: PaymentRecordKind::of(payment.kind),
        payment: PaymentText(each.id.unwrap_or(PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 })),
        time: None,
        approval: each.approval.clone(),
    })
}
