//! The payments of a period that were returned, recalled or refused, or have not reached another bank.

use super::{Exception, Findings, Inquiry};
use crate::outgoing;
use crate::quoting::word;
use crate::source::Result;
use crate::statuses::{self, List, Statuses};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::bank::suspense_account;
use syndic_api_schema::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::gateway::GatewayInfo;
use syndic_api_schema::order::OrderQuery;
use syndic_api_schema::outstanding::OutstandingPayment;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_api_schema::reason::{PAID_BEFORE, Reason};
use syndic_api_schema::refusal::ORDER_REPEATED;
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::families::staff::position_account;
use syndic_types::instruction::{Actor, PaymentId};

const NEW_ORDER: &str = "settle it in your books. If it is still owed, correct the cause and pay it under a new order id, or submit \
     its row again if the source is declared";

/// The action for a returned payment. `text` writes an amount of its asset.
fn after_return(amount: u64, returned: Option<u64>, text: impl Fn(u64) -> String) -> String {
    let Some(part) = returned.filter(|part| *part < amount) else { return NEW_ORDER.to_owned() };
    format!(
        "settle it in your books: the payee keeps {}. If the returned part is still owed, correct the cause and pay at \
         most {} under a new order id",
        text(amount.saturating_sub(part)),
        text(part)
    )
}

/// Whether all of a payment came back as a duplicate.
fn is_duplicate(payment: &TrackedPayment) -> bool {
    payment.reason_code.as_deref() == Some(Reason::AM05.as_str())
        && payment.returned.is_none_or(|returned| returned.0 >= payment.amount.0)
}

fn name(account: Option<&AccountText>) -> String {
    account.map(|account| account.0.to_string()).unwrap_or_default()
}

fn order_key(payment: &TrackedPayment) -> Option<OrderQuery> {
    let payer = name(payment.creditor.as_ref().or(payment.originator.as_ref()));
    Some(OrderQuery { payer, run: payment.run.clone()?, id: payment.order.clone()? })
}

/// Whether two payments move the same money.
fn is_same(one: &TrackedPayment, other: &TrackedPayment) -> bool {
    (&one.originator, &one.beneficiary, &one.asset, one.amount)
        == (&other.originator, &other.beneficiary, &other.asset, other.amount)
}

/// Keeps only the last refusal of each order.
fn last_attempts(mut refused: Vec<TrackedPayment>) -> Vec<TrackedPayment> {
    let mut seen = BTreeSet::new();
    refused.reverse();
    refused.retain(|payment| order_key(payment).is_none_or(|key| seen.insert((payment.creditor.is_some(), key))));
    refused.reverse();
    refused
}

/// The kind and the action for a payment to another bank; none if it needs nobody.
fn undelivered(payment: &TrackedPayment, suspense: AccountId, if_returned: String) -> Option<(&'static str, String)> {
    Some(match payment.status {
        PaymentStatus::Pending => (
            "pending",
            "do not pay it again; if it stays pending, ask the bank whether it is held for review, or waits for a \
             gateway or for liquidity"
                .to_owned(),
        ),
        PaymentStatus::InSuspense => ("in-suspense", release_from(suspense)),
        // The creditor has to act, not the payer.
        PaymentStatus::Returned if payment.kind == PaymentRecordKind::DirectDebit => return None,
        // The gateway has sent it again, or a person has released it.
        PaymentStatus::Returned if payment.originator == Some(AccountText(suspense)) => return None,
        PaymentStatus::Returned if payment.kind == PaymentRecordKind::Return && is_duplicate(payment) => {
            ("return-failed", if_returned)
        }
        PaymentStatus::Returned if payment.kind == PaymentRecordKind::Return => {
            ("return-failed", "if it is still owed, ask your bank to settle it with the other bank".to_owned())
        }
        PaymentStatus::Returned => ("returned", if_returned),
        _ => return None,
    })
}

/// Whether a refused payment is a gateway's booking, which the gateway makes in another way or has made before.
fn is_booking(gateway: &GatewayInfo, refused: &TrackedPayment) -> bool {
    refused
        .sides()
        .next()
        .is_some_and(|(sender, _)| sender == position_account(gateway.bank.0) || gateway.is_proxy(sender))
}

fn release_from(suspense: AccountId) -> String {
    format!("the amount in suspense has not reached the payer: the bank must release it from {suspense} to its owner")
}

impl Inquiry<'_> {
    pub(super) async fn add_payments(&self, outstanding: &[OutstandingPayment], findings: &mut Findings) -> Result<()> {
        let (account, institution) = match self.owner {
            Actor::Account(account) => (Some(AccountText(account)), None),
            Actor::Institution(code) => (None, Some(code.to_string())),
        };
        let query = BookingsQuery { account, institution, limit: Some(BOOKINGS_LIMIT_MAX), ..self.period.query() };
        let returned = statuses::list(self.source, List::Returned, query.clone()).await?;
        let refused = statuses::list(self.source, List::Refused, query.clone()).await?;
        for Statuses { missing_through, is_unsupported, .. } in [&returned, &refused] {
            if *is_unsupported {
                findings.add_gap(
                    "this node is of an earlier release, and lists no returned or refused payments".to_owned(),
                );
            }
            if let Some(height) = missing_through {
                let missing = self.source.missing_history(*height);
                findings.add_gap(format!("the period needs older blocks: {missing}; {MISSING_HISTORY_HINT}"));
            }
        }
        let is_returned = |payment: &&TrackedPayment| payment.status == PaymentStatus::Returned;
        let owed = self.unsettled(returned.payments.iter().filter(is_returned).cloned().collect(), outstanding).await?;
        let elsewhere = self.paid_elsewhere(&owed).await?;
        let owed: BTreeSet<_> = owed.into_iter().map(|payment| payment.id).collect();
        let (paid_again, mut others): (Vec<_>, Vec<_>) =
            returned.payments.iter().partition(|payment| is_returned(payment) && !owed.contains(&payment.id));
        let paid_again = paid_again.into_iter().filter_map(|payment| payment.id.as_ref()).collect();
        let gateway = self.source.gateway().await?;
        let listed = self.add_undelivered(gateway.as_ref(), query, &paid_again, findings).await?;
        others.retain(|payment| payment.id.as_ref().is_none_or(|id| !listed.contains(id)));
        for payment in others {
            findings.exceptions.extend(if payment.status == PaymentStatus::Recalled {
                let is_payer = !self.owns(payment.beneficiary.as_ref()) && !self.owns(payment.creditor.as_ref());
                let action = self.recall_action(gateway.as_ref(), payment, is_payer).await?;
                action.map(|action| self.of_payment("recalled", payment, is_payer, action))
            } else if self.is_counted_in(payment, &returned.payments).await? {
                None
            } else {
                self.of_returned(payment, payment.id.as_ref().and_then(|id| elsewhere.get(id)))
            });
        }
        let mut refused = last_attempts(refused.payments);
        refused.retain(|payment| !gateway.as_ref().is_some_and(|gateway| is_booking(gateway, payment)));
        let unpaid = self.unsettled(self.still_unpaid(refused).await?, outstanding).await?;
        findings.exceptions.extend(unpaid.iter().map(|payment| self.of_refused(payment)));
        Ok(())
    }

    /// Adds the owner's payments to other banks that are not settled, and gives the ids of all but the recalled ones.
    async fn add_undelivered(
        &self,
        gateway: Option<&GatewayInfo>,
        query: BookingsQuery,
        paid_again: &BTreeSet<&String>,
        findings: &mut Findings,
    ) -> Result<BTreeSet<String>> {
        let mut ids = BTreeSet::new();
        let is_own = |payer: AccountId| self.owns(Some(&AccountText(payer)));
        let found = match gateway {
            Some(gateway) => outgoing::search(self.source, gateway, query, is_own).await?,
            None => outgoing::open_deposits(self.source, is_own).await?,
        };
        if found.missing_through.is_some() {
            findings.add_gap("this node lacks history, so payments to other banks may be missing".to_owned());
        }
        for payment in found.payments {
            let Some(payer) = &payment.originator else { continue };
            let bank = gateway.map_or(payer.0.institution, |gateway| gateway.bank.0);
            let exception = undelivered(&payment, suspense_account(bank), self.if_returned(&payment));
            let is_paid_again = payment.id.as_ref().is_some_and(|id| paid_again.contains(id));
            let exception = match exception {
                Some(("returned", _)) if is_paid_again => None,
                Some((kind @ "return-failed", otherwise)) if !is_duplicate(&payment) => {
                    self.failed_return_action(&payment, otherwise).await?.map(|action| (kind, action))
                }
                other => other,
            };
            findings.exceptions.extend(exception.map(|(kind, action)| self.of_payment(kind, &payment, true, action)));
            ids.extend(payment.id.filter(|_| payment.status != PaymentStatus::Recalled));
        }
        Ok(ids)
    }

    fn if_returned(&self, payment: &TrackedPayment) -> String {
        if is_duplicate(payment) {
            return format!("settle it in your books. According to its reason code, {PAID_BEFORE}");
        }
        let text = |units: u64| self.decimals.text(units, payment.asset.0.as_str());
        after_return(payment.amount.0, payment.returned.map(|returned| returned.0), text)
    }

    pub(super) fn owns(&self, account: Option<&AccountText>) -> bool {
        account.is_some_and(|account| match self.owner {
            Actor::Account(own) => own == account.0,
            Actor::Institution(code) => code == account.0.institution,
        })
    }

    /// Leaves out the refused orders that were paid since, and those that were refused as repeats of the same payment.
    pub(super) async fn still_unpaid(&self, refused: Vec<TrackedPayment>) -> Result<Vec<TrackedPayment>> {
        let mut paid_by: BTreeMap<usize, PaymentId> = BTreeMap::new();
        for is_collection in [false, true] {
            let own = refused.iter().enumerate().filter(|(_, payment)| payment.creditor.is_some() == is_collection);
            let (places, keys): (Vec<usize>, Vec<OrderQuery>) =
                own.filter_map(|(place, payment)| Some((place, order_key(payment)?))).unzip();
            for (place, state) in places.into_iter().zip(self.source.order_states(&keys, is_collection).await?) {
                let transaction = state.transaction.and_then(|id| id.parse().ok());
                if let Some((transaction, instruction)) = transaction.zip(state.instruction) {
                    paid_by.insert(place, PaymentId { transaction, instruction });
                }
            }
        }
        let is_repeat = |payment: &TrackedPayment| payment.reason_code.as_deref() == Some(ORDER_REPEATED);
        let firsts: Vec<PaymentId> = paid_by
            .iter()
            .filter(|(place, _)| refused.get(**place).is_some_and(is_repeat))
            .map(|(_, id)| *id)
            .collect();
        let firsts = statuses::of(self.source, firsts, false).await?.by_instruction();
        let is_settled = |place: usize, payment: &TrackedPayment| {
            paid_by
                .get(&place)
                .is_some_and(|id| !is_repeat(payment) || firsts.get(id).is_some_and(|first| is_same(first, payment)))
        };
        Ok(refused
            .into_iter()
            .enumerate()
            .filter(|(place, payment)| !is_settled(*place, payment))
            .map(|(_, payment)| payment)
            .collect())
    }

    /// The exception about a payment, for the owner as its sender or as its receiver.
    fn of_payment(&self, kind: &'static str, payment: &TrackedPayment, is_payer: bool, action: String) -> Exception {
        let payer = name(payment.originator.as_ref());
        let payee = name(payment.beneficiary.as_ref());
        let amount = self.decimals.text(payment.amount.0, payment.asset.0.as_str());
        let reason = payment.reason.as_ref().map(|reason| format!(": {reason}")).unwrap_or_default();
        let detail =
            format!("{amount} from {payer} to {payee}, {}{reason}", statuses::describe(payment, &self.decimals));
        let receiver = payment.creditor.as_ref().map_or_else(|| payee.clone(), |creditor| creditor.0.to_string());
        let (account, counterparty) = if is_payer { (payer, payee) } else { (receiver, payer) };
        Exception {
            time: self.period.zone.text(payment.changed.unwrap_or(payment.time).0),
            account,
            counterparty,
            run: payment.run.clone().unwrap_or_default(),
            order: payment.order.clone().unwrap_or_default(),
            end_to_end_id: payment.end_to_end_id.clone().unwrap_or_default(),
            reference: payment.mandate.clone().unwrap_or_default(),
            payment: payment.id.clone().unwrap_or_default(),
            reason_code: payment.reason_code.clone().unwrap_or_default(),
            detail,
            action,
            ..self.about(kind, payment.amount.0, payment.asset.0)
        }
    }

    /// None for the party that gave the money back: it has nothing left to do.
    fn of_returned(&self, payment: &TrackedPayment, later: Option<&TrackedPayment>) -> Option<Exception> {
        let is_payer = self.owns(payment.originator.as_ref());
        let is_payee = self.owns(payment.beneficiary.as_ref()) || self.owns(payment.creditor.as_ref());
        let (kind, is_payer, action) = match (payment.status, payment.kind) {
            (PaymentStatus::InSuspense, _) if is_payer => {
                ("in-suspense", true, release_from(suspense_account(payment.originator.as_ref()?.0.institution)))
            }
            // The return itself is listed, as a payment to another bank.
            (PaymentStatus::ReturnPending | PaymentStatus::ReturnFailed, _) => return None,
            (_, PaymentRecordKind::DirectDebit) if is_payee => (
                "collection-refunded",
                false,
                "settle it in your books, and ask the payer before you collect it again".to_owned(),
            ),
            (_, PaymentRecordKind::DirectDebit) => return None,
            _ if is_payer => (
                "returned",
                true,
                later.map_or_else(|| self.if_returned(payment), |later| self.if_paid_elsewhere(later)),
            ),
            _ => return None,
        };
        Some(self.of_payment(kind, payment, is_payer, action))
    }

    fn if_paid_elsewhere(&self, later: &TrackedPayment) -> String {
        format!(
            "the same reference and amount were paid to {} at {}: if that is the payee's new account, do not pay it again",
            name(later.beneficiary.as_ref()),
            self.period.zone.text(later.time.0)
        )
    }

    fn of_refused(&self, payment: &TrackedPayment) -> Exception {
        let kind = match payment.kind {
            PaymentRecordKind::StandingOrder => "standing-order-failed",
            PaymentRecordKind::DirectDebit => "collection-failed",
            _ => "refused",
        };
        let action = match (payment.reason_code.as_deref(), payment.order.as_deref()) {
            (Some(ORDER_REPEATED), Some(order)) => format!(
                "its order id was used before: compare it with `syndic payments --order={}`, and give it a new id only if it is \
                 another payment",
                word(order)
            ),
            (Some("identity_paid"), _) => {
                "another payment has paid its invoice or period: do not pay it again, but compare \
                                           that payment's amount and account"
                    .to_owned()
            }
            (_, Some(_)) => {
                "unless it was paid under another reference, correct the cause, and send it again with the \
                same run and order id"
                    .to_owned()
            }
            _ => "it is not tried again: check with `syndic payments` that it was not paid in another way \
                  before you pay it"
                .to_owned(),
        };
        self.of_payment(kind, payment, payment.creditor.is_none(), action)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::numbers::{Amount, Timestamp};

    #[test]
    fn a_payment_to_another_bank_is_an_exception_until_it_is_settled() {
        use PaymentRecordKind::{Return, Transfer};
        let [alice, bob] = ["AB11-1001", "CD23-2002"].map(|text| text.parse::<AccountId>().unwrap());
        let suspense = suspense_account(alice.institution);
        for (status, kind, payer, expected) in [
            (PaymentStatus::Paid, Transfer, alice, None),
            (PaymentStatus::Pending, Transfer, alice, Some("pending")),
            (PaymentStatus::InSuspense, Transfer, alice, Some("in-suspense")),
            (PaymentStatus::Returned, Transfer, alice, Some("returned")),
            (PaymentStatus::Returned, Return, alice, Some("return-failed")),
            (PaymentStatus::Returned, Return, suspense, None),
        ] {
            let money = ("DEM".parse().unwrap(), Amount::new(5));
            let payment = TrackedPayment::between(status, kind, Timestamp::new(1), (payer, bob), money);
            assert_eq!(undelivered(&payment, suspense, String::new()).map(|own| own.0), expected);
        }
    }

    #[test]
    fn only_the_returned_part_is_to_be_paid_again() {
        let action = |returned: Option<u64>| after_return(300, returned, |units| units.to_string());
        let partial = action(Some(110));
        assert!(partial.contains("the payee keeps 190") && partial.contains("at most 110"), "{partial}");
        assert_eq!([action(Some(300)), action(None)], [NEW_ORDER; 2]);
    }
}
