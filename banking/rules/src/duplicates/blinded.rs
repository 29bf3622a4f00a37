//! Payments whose ids are blinded with the account's secret. A client without that secret has another order key for the same
//! row, so only the run, the amount and the payee's bank connect the two.

use super::{Effect, Existing, Matcher, Reason, Status, verdict};
use syndic_api_schema::duplicates::IntendedPayment;
use syndic_api_schema::duplicates::blinded::is_blinded;

/// Whether a row has an order key that is not blinded, and declares nothing by which a blinded payment could be recognised.
pub fn has_only_plain_key(row: &IntendedPayment) -> bool {
    let is_declared = row.identity.is_some() || row.invoice.is_some();
    !is_declared && row.creditor.is_none() && row.order.as_ref().is_some_and(|id| !is_blinded(id.0.as_str()))
}

impl Matcher<'_> {
    /// Stops each undeclared row that a blinded payment of its run may have paid. A file gets a question. A task gets a conflict,
    /// because it has no person to ask.
    pub(super) fn find_blinded_payments(&mut self) {
        if !self.request.file && !self.request.recorded_only {
            return;
        }
        let index = self.index(|Existing { terms, payment, .. }| {
            let (run, id) = terms.key.filter(|_| payment.was_paid() || payment.is_pending())?;
            is_blinded(id).then_some((terms.parties, terms.money, run))
        });
        if index.is_empty() {
            return;
        }
        let mut rows = std::mem::take(&mut self.rows);
        for (row, intended) in rows.iter_mut().zip(&self.request.payments) {
            let is_new = row.check.is_none() && row.found.is_none_or(|(_, _, effect)| effect == Effect::Warns);
            let key = row.terms.key.filter(|_| is_new && row.own.is_none() && has_only_plain_key(intended));
            let found = key.and_then(|(run, _)| index.get(&(row.terms.parties, row.terms.money, run))?.front());
            let Some(&number) = found else { continue };
            if self.request.recorded_only {
                row.check = self.pair(row, number).map(|pair| verdict(Status::KeyConflict, Reason::Amount, &pair));
            } else {
                row.found = Some((number, Reason::Amount, Effect::Shares));
            }
        }
        self.rows = rows;
    }
}
