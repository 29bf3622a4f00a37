//! Direct debits that wait for their date although the debtor has transferred their amount since. A debtor cannot see a
//! creditor's stored file, so only the creditor can stop the debit.

use super::{Exception, Findings, Inquiry};
use crate::outstanding::Group;
use crate::source::{Result, all_pages, found};
use std::collections::BTreeMap;
use syndic_api_schema::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_api_schema::outstanding::OutstandingPayment;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::TrackedPayment;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;

impl Inquiry<'_> {
    pub(super) async fn add_prepaid(&self, all: &[OutstandingPayment], findings: &mut Findings) -> Result<()> {
        let is_debit =
            |each: &&OutstandingPayment| each.is_live && each.source == "file" && self.owns(each.creditor.as_ref());
        let mut by_payee: BTreeMap<AccountId, Vec<&OutstandingPayment>> = BTreeMap::new();
        for (debit, payee) in all.iter().filter(is_debit).filter_map(|each| Some((each, each.payee.as_ref()?))) {
            by_payee.entry(payee.0).or_default().push(debit);
        }
        for (payee, debits) in by_payee.into_iter().filter(|(payee, _)| self.owns(Some(&AccountText(*payee)))) {
            let from = debits.iter().filter_map(|debit| debit.created).min();
            let account = Some(AccountText(payee));
            let query = BookingsQuery { account, from, limit: Some(BOOKINGS_LIMIT_MAX), ..BookingsQuery::default() };
            let source = self.source;
            let records = found(all_pages!(source.payments(query).payments))?.unwrap_or_default();
            let mut received = BTreeMap::new();
            for payment in records.into_iter().map(TrackedPayment::paid) {
                let is_credit = payment.beneficiary == Some(AccountText(payee))
                    && !matches!(payment.kind, PaymentRecordKind::DirectDebit | PaymentRecordKind::Return);
                if let Some(payer) = payment.originator.as_ref().filter(|_| is_credit) {
                    received.insert((payer.0, payment.asset.0, payment.amount.0), payment);
                }
            }
            for debit in debits {
                let terms = debit.amount.map(|amount| (debit.payer.0, debit.asset.0, amount.0));
                let payment =
                    terms.and_then(|terms| received.get(&terms)).filter(|own| Some(own.time) >= debit.created);
                findings.exceptions.extend(payment.map(|payment| self.of_prepaid(debit, payment)));
            }
        }
        Ok(())
    }

    fn of_prepaid(&self, debit: &OutstandingPayment, payment: &TrackedPayment) -> Exception {
        let base = self.of_group("collection-may-be-paid", &Group { first: debit, all: std::slice::from_ref(debit) });
        let text = payment.remittance.as_ref().map(|text| format!(" with the text {text:?}")).unwrap_or_default();
        Exception {
            order: debit.order.clone().unwrap_or_default(),
            end_to_end_id: debit.end_to_end_id.clone().unwrap_or_default(),
            detail: format!(
                "{}, but the debtor paid this amount at {}{text}",
                base.detail,
                self.period.zone.text(payment.time.0)
            ),
            action: format!(
                "if that pays this debit, remove its row, and submit the file again with --replace {}",
                base.payment
            ),
            ..base
        }
    }
}
