//! The statuses of payments between banks, where the private ledger's own status is not the whole truth.

use super::Listed;
use crate::context::AssetBook;
use crate::outgoing::{self, Outcome, Outcomes};
use crate::terminal::failure::Failure;
use std::collections::BTreeMap;
use syndic_client::api::booking::{Booking, BookingsQuery};
use syndic_client::api::gateway::GatewayInfo;
use syndic_client::api::payment_record::PaymentRecord;
use syndic_client::api::payment_status::TrackedPayment;
use syndic_client::api::transaction::Direction;
use syndic_client::client::Client;
use syndic_client::interbank::Reason;
use syndic_types::account::AccountId;
use syndic_types::numbers::Amount;

/// A status that replaces the ledger's.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Correction {
    status: &'static str,
    reason: Option<Reason>,
    /// The units that have gone back for good.
    returned: u64,
}

impl Correction {
    const fn plain(status: &'static str) -> Self {
        Self { status, reason: None, returned: 0 }
    }

    pub(super) fn apply(self, listed: &mut Listed, book: &AssetBook) {
        let decimals = book.known_decimals(&listed.entry.asset).filter(|_| self.returned > 0);
        listed.returned = decimals.map(|decimals| Amount::new(self.returned).to_decimal(decimals)).unwrap_or_default();
        listed.status = self.status;
        listed.status_code = self.reason.map(String::from).unwrap_or_default();
        let [_, words] = &mut listed.words;
        *words = self.reason.map_or_else(|| self.status.to_owned(), |reason| format!("{} ({reason})", self.status));
    }
}

fn parties(booking: &Booking) -> Option<(AccountId, AccountId)> {
    let (own, other) = (booking.account.0, booking.counterparty.as_ref()?.0);
    Some(if booking.direction == Direction::Debit { (own, other) } else { (other, own) })
}

pub(super) struct OtherBanks {
    gateway: GatewayInfo,
    outcomes: Outcomes,
    /// The ids and amounts of the returns of each payment from another bank.
    returns: BTreeMap<String, Vec<(String, u64)>>,
}

impl OtherBanks {
    /// None on a ledger without a gateway. `undone` are the payments that the ledger lists as returned or recalled.
    pub(super) async fn of(
        client: &Client,
        booked: &[Booking],
        paired: &[Option<&PaymentRecord>],
        undone: &[TrackedPayment],
    ) -> Result<Option<Self>, Failure> {
        let mut asked: Vec<PaymentRecord> = paired.iter().copied().flatten().cloned().collect();
        let ends = |record: &PaymentRecord| Some((record.originator.as_ref()?.0, record.beneficiary.as_ref()?.0));
        let all: Vec<_> = booked.iter().filter_map(parties).chain(asked.iter().filter_map(ends)).collect();
        let Some(gateway) = client.gateway_for(&all).await? else { return Ok(None) };
        let mut returns = BTreeMap::new();
        for payment in paired.iter().copied().flatten() {
            let is_incoming = payment.originator.as_ref().is_some_and(|payer| gateway.is_proxy(payer.0));
            if !is_incoming || !undone.iter().any(|own| own.returned.is_some() && own.id.as_ref() == Some(&payment.id))
            {
                continue;
            }
            let query = BookingsQuery {
                account: payment.beneficiary.clone(),
                counterparty: payment.originator.clone(),
                from: Some(payment.time),
                ..BookingsQuery::default()
            };
            let found = outgoing::search(client, query, |record| outgoing::gives_back(record, payment)).await?;
            let amounts: Vec<(String, u64)> = found.iter().map(|record| (record.id.clone(), record.amount.0)).collect();
            returns.insert(payment.id.clone(), amounts);
            asked.extend(found);
        }
        let outcomes = outgoing::outcomes(client, &gateway, &asked).await?;
        Ok(Some(Self { gateway, outcomes, returns }))
    }

    pub(super) fn correction(&self, booking: &Booking, record: Option<&PaymentRecord>) -> Option<Correction> {
        match record {
            Some(record) => self.of_record(record),
            None => parties(booking)
                .filter(|(payer, payee)| outgoing::leaves(&self.gateway, *payer, *payee))
                .map(|_| Correction::plain("unknown")),
        }
    }

    fn of_record(&self, record: &PaymentRecord) -> Option<Correction> {
        match self.outcomes.get(&record.id) {
            Some(Outcome::Pending(_)) => Some(Correction::plain("pending")),
            Some(Outcome::Unknown) => Some(Correction::plain("unknown")),
            Some(Outcome::InSuspense(reason)) => {
                Some(Correction { status: "in-suspense", reason: Some(*reason), returned: 0 })
            }
            Some(Outcome::Returned(reason)) => {
                Some(Correction { status: "returned", reason: Some(*reason), returned: record.amount.0 })
            }
            Some(Outcome::Settled) => None,
            None => self.of_returns(self.returns.get(&record.id)?),
        }
    }

    /// The ledger counts a return as made even if the other bank has not accepted it.
    fn of_returns(&self, returns: &[(String, u64)]) -> Option<Correction> {
        let (mut returned, mut is_pending, mut failure) = (0u64, false, None);
        for (id, amount) in returns {
            match self.outcomes.get(id) {
                Some(Outcome::Returned(reason) | Outcome::InSuspense(reason)) => failure = Some(*reason),
                Some(Outcome::Pending(_)) => is_pending = true,
                Some(Outcome::Unknown) => return Some(Correction::plain("unknown")),
                Some(Outcome::Settled) | None => returned = returned.saturating_add(*amount),
            }
        }
        if is_pending {
            return Some(Correction { status: "return-pending", reason: None, returned });
        }
        failure.map(|reason| Correction { status: "return-failed", reason: Some(reason), returned })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outgoing::tests::{gateway, record};

    #[test]
    fn a_payment_and_a_return_count_only_once_the_other_bank_has_accepted_them() {
        let (incoming, back) = (record(1, "CD23-2002", "AB11-1001"), record(2, "AB11-1001", "CD23-2002"));
        for (outcome, expected) in [
            (Outcome::Settled, [None, None]),
            (Outcome::Pending(String::new()), [Some(("pending", 0)), Some(("return-pending", 0))]),
            (Outcome::Returned(Reason::AC04), [Some(("returned", 5)), Some(("return-failed", 0))]),
            (Outcome::InSuspense(Reason::AC04), [Some(("in-suspense", 0)), Some(("return-failed", 0))]),
            (Outcome::Unknown, [Some(("unknown", 0)); 2]),
        ] {
            let returns = BTreeMap::from([(incoming.id.clone(), vec![(back.id.clone(), 5)])]);
            let banks =
                OtherBanks { gateway: gateway(), outcomes: Outcomes::from([(back.id.clone(), outcome)]), returns };
            let found = [&back, &incoming].map(|record| banks.of_record(record).map(|own| (own.status, own.returned)));
            assert_eq!(found, expected);
        }
    }
}
