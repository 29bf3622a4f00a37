//! A later payment with the same parties and reference settles an exception, by whatever means it was made, unless it was
//! returned. So does one that is waiting to be made, which has exceptions of its own.
//!
//! If both payments have identities, only those count: the same one settles the exception, and another one never does.

use super::Inquiry;
use crate::direct::is_direct_credit;
use crate::outstanding::tracked;
use crate::source::{Claimed, Result, all_pages, found};
use crate::statuses;
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_api_schema::duplicates::identities::is_unnamed;
use syndic_api_schema::duplicates::spelling::invoice_reference;
use syndic_api_schema::outstanding::OutstandingPayment;
use syndic_api_schema::payment_details::SEALED_TEXT;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;

/// Up to so many references of an account are searched one by one. For more, its payments since then are read once.
const SEARCHED_MAX: usize = 50;

/// The payer, the payee and the reference.
type Invoice = (AccountId, AccountId, String);

/// Later payments, each with whether it is known to have an identity.
type Later = BTreeMap<Invoice, Vec<(TrackedPayment, bool)>>;

fn names_something(claimed: Option<Claimed>) -> bool {
    claimed.is_some_and(|own| !is_unnamed(own.identity))
}

fn invoice(payment: &TrackedPayment, reference: Option<&String>) -> Option<Invoice> {
    let reference = reference.filter(|id| invoice_reference(Some(id), "").is_some())?;
    Some((payment.originator.as_ref()?.0, payment.beneficiary.as_ref()?.0, reference.clone()))
}

/// A payment by hand may quote the order id of a row that has no end-to-end id.
fn owed(payment: &TrackedPayment) -> Option<Invoice> {
    invoice(payment, payment.end_to_end_id.as_ref().or(payment.order.as_ref()))
}

fn order_key(payment: &TrackedPayment) -> Option<(Invoice, String)> {
    invoice(payment, payment.order.as_ref()).zip(payment.run.clone())
}

/// All deposits for a bank's customers name its settlement account, and only their sealed tags tell the customers apart.
fn may_have_other_payees(one: &TrackedPayment, other: &TrackedPayment) -> bool {
    let is_deposit = |own: &TrackedPayment| own.remittance.as_ref().is_some_and(|text| text.starts_with(SEALED_TEXT));
    (is_deposit(one) || is_deposit(other)) && one.remittance != other.remittance
}

impl Inquiry<'_> {
    /// Those of some failed payments that nothing has settled since.
    pub(super) async fn unsettled(
        &self,
        failed: Vec<TrackedPayment>,
        outstanding: &[OutstandingPayment],
    ) -> Result<Vec<TrackedPayment>> {
        let is_replaced = |own: Claimed| own.is_paid_again || (own.waits_again && !outstanding.is_empty());
        let open = self.identified(failed).await?.into_iter().filter(|(_, own)| !own.is_some_and(is_replaced));
        let (mut failed, declared): (Vec<_>, Vec<_>) =
            open.map(|(payment, own)| (payment, names_something(own))).unzip();
        let is_coming = |each: &&OutstandingPayment| each.is_live && each.state != "draft";
        let coming: Vec<TrackedPayment> = outstanding.iter().filter(is_coming).filter_map(tracked).collect();
        let others = [self.paid_since(&failed).await?, coming].concat();
        let others = match declared.contains(&true) {
            true => self.identified(others).await?,
            false => others.into_iter().map(|payment| (payment, None)).collect(),
        };
        let (mut keys, mut later) = (BTreeSet::new(), Later::new());
        for (payment, own) in others {
            let is_declared = names_something(own);
            keys.extend(
                order_key(&payment).filter(|_| payment.status == PaymentStatus::Pending).map(|key| (key, is_declared)),
            );
            if let Some(key) = invoice(&payment, payment.end_to_end_id.as_ref()) {
                later.entry(key).or_default().push((payment, is_declared));
            }
        }
        let credits = self.direct_credits(&failed, &later).await?;
        let is_customers = |payment: &TrackedPayment| payment.id.as_ref().is_some_and(|id| credits.contains(id));
        let mut declared = declared.into_iter();
        failed.retain(|payment| {
            let is_declared = declared.next() == Some(true);
            let is_sent_again = |key: (Invoice, String)| {
                keys.contains(&(key.clone(), false)) || (!is_declared && keys.contains(&(key, true)))
            };
            if payment.status != PaymentStatus::Returned && order_key(payment).is_some_and(is_sent_again) {
                return false;
            }
            let Some(others) = owed(payment).and_then(|key| later.get_mut(&key)) else { return true };
            // Every date of a standing order has the same reference, and is owed by itself.
            let is_series = payment.kind == PaymentRecordKind::StandingOrder;
            let settles = |(other, has_identity): &(TrackedPayment, bool)| {
                // The next run may use the reference again: as a row number, or with the text of another month.
                let is_number = other.end_to_end_id.as_ref().is_some_and(|id| id.parse::<u8>().is_ok());
                let texts_differ =
                    other.remittance.as_ref().zip(payment.remittance.as_ref()).is_some_and(|(one, two)| one != two);
                let is_of_next_run = other.run.is_some() && other.run != payment.run && (is_number || texts_differ);
                !(is_of_next_run || (is_declared && *has_identity))
                    && !may_have_other_payees(payment, other)
                    && is_customers(payment) == is_customers(other)
                    && other.amount >= payment.returned.unwrap_or(payment.amount)
                    && other.time > payment.time
                    && other.asset == payment.asset
                    && !(is_series && other.kind == payment.kind)
            };
            let Some(place) = others.iter().position(settles) else { return true };
            if is_series {
                others.remove(place);
            }
            false
        });
        Ok(failed)
    }

    async fn identified(&self, payments: Vec<TrackedPayment>) -> Result<Vec<(TrackedPayment, Option<Claimed>)>> {
        let identities = if payments.is_empty() { Vec::new() } else { self.source.identities(&payments).await? };
        Ok(payments.into_iter().zip(identities).collect())
    }

    /// Of the payments that could settle each other, the ids of those that a settlement account made for its bank's customers.
    async fn direct_credits(&self, failed: &[TrackedPayment], later: &Later) -> Result<BTreeSet<String>> {
        let mut compared = Vec::new();
        for payment in failed {
            if let Some(others) = owed(payment).and_then(|key| later.get(&key)) {
                compared.extend(others.iter().map(|(other, _)| other).chain([payment]));
            }
        }
        // A credit has no order key, which spares the rows of files a request each.
        let ids: BTreeMap<_, _> = (compared.into_iter().filter(|each| each.run.is_none()))
            .filter_map(|each| Some((each.id.clone()?, each.instruction()?)))
            .collect();
        let mut credits = BTreeSet::new();
        for (id, instruction) in ids {
            if is_direct_credit(self.source, instruction).await? {
                credits.insert(id);
            }
        }
        Ok(credits)
    }

    /// For each returned payment that has one, a later payment of its reference and amount to another account. That settles
    /// nothing, because two suppliers can use one invoice number.
    pub(super) async fn paid_elsewhere(&self, returned: &[TrackedPayment]) -> Result<BTreeMap<String, TrackedPayment>> {
        let own: Vec<_> = returned.iter().filter(|each| self.owns(each.originator.as_ref())).cloned().collect();
        let terms = |each: &TrackedPayment| owed(each).map(|(payer, _, id)| (payer, id, each.asset.0, each.amount.0));
        let mut later: BTreeMap<_, Vec<TrackedPayment>> = BTreeMap::new();
        for payment in self.paid_since(&own).await? {
            later.entry(terms(&payment)).or_default().push(payment);
        }
        let elsewhere = |payment: &TrackedPayment| {
            let others = later.get(&Some(terms(payment)?))?;
            let other =
                others.iter().find(|other| other.time > payment.time && other.beneficiary != payment.beneficiary)?;
            Some((payment.id.clone()?, other.clone()))
        };
        Ok(own.iter().filter_map(elsewhere).collect())
    }

    /// The unreturned payments that have the payer and the reference of a failed one.
    async fn paid_since(&self, failed: &[TrackedPayment]) -> Result<Vec<TrackedPayment>> {
        let mut wanted: BTreeMap<AccountId, BTreeSet<(AccountId, String)>> = BTreeMap::new();
        for key in failed.iter().filter_map(owed) {
            if let Some(own) = [key.0, key.1].into_iter().find(|party| self.owns(Some(&AccountText(*party)))) {
                wanted.entry(own).or_default().insert((key.0, key.2));
            }
        }
        let from = failed.iter().map(|payment| payment.time).min();
        let mut paid = Vec::new();
        for (account, invoices) in wanted {
            let ids: BTreeSet<_> =
                invoices.iter().map(|key| (invoices.len() <= SEARCHED_MAX).then(|| key.1.clone())).collect();
            for end_to_end_id in ids {
                let account = Some(AccountText(account));
                let limit = Some(BOOKINGS_LIMIT_MAX);
                let query = BookingsQuery { account, end_to_end_id, from, limit, ..BookingsQuery::default() };
                let source = self.source;
                let Some(records) = found(all_pages!(source.payments(query).payments))? else { continue };
                let is_wanted = |each: &TrackedPayment| {
                    each.kind != PaymentRecordKind::Return
                        && owed(each).is_some_and(|key| invoices.contains(&(key.0, key.2)))
                };
                paid.extend(records.into_iter().map(TrackedPayment::paid).filter(is_wanted));
            }
        }
        let ids: Vec<_> = paid.iter().filter_map(TrackedPayment::instruction).collect();
        let undone = statuses::of(self.source, ids, true).await?.payments;
        let returned: BTreeSet<_> =
            undone.into_iter().filter(|each| each.status != PaymentStatus::Recalled).map(|each| each.id).collect();
        paid.retain(|each| !returned.contains(&each.id));
        Ok(paid)
    }
}
