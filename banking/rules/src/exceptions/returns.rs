//! The next step for a recall or a failed return.

use super::Inquiry;
use crate::quoting::word;
use crate::returns::{Exchanged, first_payment_of, record_named, uetr_of};
use crate::source::{Result, all_pages};
use syndic_api_schema::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_api_schema::families::notice::{Notice, NoticeKind};
use syndic_api_schema::gateway::GatewayInfo;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_api_schema::reason::Reason;
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_api_schema::uetr::Uetr;
use syndic_types::payment_record::PaymentRecordId;

/// The protocol from which a recall can be refused.
const NOTICES_SINCE: u32 = 5;

/// The action for the payer of a recall that was declined.
pub(super) fn declined(code: impl std::fmt::Display) -> String {
    format!("book it as paid: the recall was declined ({code})")
}

/// The action for the payer of a recall, given the code and the text of its refusal.
fn after_recall(id: &str, refusal: Option<[&str; 2]>) -> String {
    match refusal {
        None => "ask the payee to return it; until then it stays paid".to_owned(),
        Some([code, "not delivered"]) => {
            format!("the recall did not reach the payee ({code}): repeat `syndic recall {} --key KEY`", word(id))
        }
        Some([code, _]) => declined(code),
    }
}

/// The end of the action for the payee of a recall with this code; none if it has declined and owes nothing.
fn if_kept(code: Option<&str>, is_declined: bool) -> Option<&'static str> {
    if code == Some(Reason::MD06.as_str()) {
        Some(
            ". If you collected it by direct debit and the payer's bank has refunded it, you owe it even if you decline",
        )
    } else {
        (!is_declined).then_some(", or tell the payer why not")
    }
}

/// The owner's account and the other party.
fn sides(payment: &TrackedPayment, is_payer: bool) -> (Option<AccountText>, Option<AccountText>) {
    let payer = payment.originator.clone();
    let payee = payment.beneficiary.clone();
    if is_payer { (payer, payee) } else { (payee, payer) }
}

impl Inquiry<'_> {
    async fn exchanged_since(&self, payment: &TrackedPayment, is_payer: bool) -> Result<Exchanged> {
        let (account, counterparty) = sides(payment, is_payer);
        let limit = Some(BOOKINGS_LIMIT_MAX);
        let query =
            BookingsQuery { account, counterparty, from: Some(payment.time), limit, ..BookingsQuery::default() };
        let source = self.source;
        Ok(Exchanged(all_pages!(source.payments(query).payments)?))
    }

    /// Whether a returned payment is the owner's return of a return of one of `listed`, whose returned amount includes it.
    pub(super) async fn is_counted_in(&self, payment: &TrackedPayment, listed: &[TrackedPayment]) -> Result<bool> {
        if payment.kind != PaymentRecordKind::Return || !self.owns(payment.originator.as_ref()) {
            return Ok(false);
        }
        let mut name = payment.instruction().map(|id| id.to_string());
        for _ in 0..2 {
            let record = record_named(self.source, name.as_deref()).await?;
            name = record.and_then(|record| Some(record.returns?.split('.').next()?.to_owned()));
        }
        Ok(listed.iter().any(|first| {
            first.status == PaymentStatus::Returned
                && (&first.originator, &first.beneficiary) == (&payment.originator, &payment.beneficiary)
                && first.instruction().is_some_and(|id| Some(id.to_string()) == name)
        }))
    }

    /// The action for a return that failed, or `otherwise` if it has no refund; none once it was sent again.
    pub(super) async fn failed_return_action(
        &self,
        payment: &TrackedPayment,
        otherwise: String,
    ) -> Result<Option<String>> {
        let all = self.exchanged_since(payment, true).await?;
        let sent = all.0.iter().find(|own| Some(&own.id) == payment.id.as_ref());
        let Some((sent, refund)) = sent.and_then(|sent| Some((sent, all.refund_of(sent)?))) else {
            return Ok(Some(otherwise));
        };
        let code = sent.reason_code.as_deref().map(|code| format!(" --code {}", word(code))).unwrap_or_default();
        let Some(command) = all.command_for(refund) else { return Ok(None) };
        let again = format!("send it again with `{command}{code} --key KEY`");
        let paid = first_payment_of(self.source, sent).await?.unwrap_or_default();
        let returns = all.returns_named(&paid, sent.asset.0, sent.originator.as_ref());
        Ok(Some(match all.possible_replacement(&returns, refund) {
            Some(later) => format!(
                "if the later return {} of the same amount replaced it, nothing is left to do: sending it again would pay twice. \
                 Only if both are owed, return the payment {}",
                later.id, refund.id
            ),
            None => again,
        }))
    }

    /// The action for a recalled payment; none for a payee that has answered.
    pub(super) async fn recall_action(
        &self,
        gateway: Option<&GatewayInfo>,
        payment: &TrackedPayment,
        is_payer: bool,
    ) -> Result<Option<String>> {
        let is_foreign = gateway.zip(sides(payment, is_payer).1).is_some_and(|(own, other)| own.is_proxy(other.0));
        let refusal = if is_foreign { self.refusal_of(payment, is_payer).await? } else { None };
        let id = payment.id.as_deref().unwrap_or_default();
        if is_payer {
            let texts = refusal
                .as_ref()
                .map(|own| [&own.reason_code, &own.text].map(|text| text.as_deref().unwrap_or_default()));
            return Ok(Some(after_recall(id, texts)));
        }
        let Some(rest) = if_kept(payment.reason_code.as_deref(), refusal.is_some()) else { return Ok(None) };
        let mut command = Some(format!("syndic return {}", word(id)));
        if (is_foreign || payment.returned.is_some()) && self.owns(payment.beneficiary.as_ref()) {
            let all = self.exchanged_since(payment, false).await?;
            // If nothing is left, a failed return is listed instead.
            command = all.0.iter().find(|own| own.id == id).map_or(command, |paid| all.command_for(paid));
        }
        Ok(command.map(|command| format!("return it with `{command} --code FOCR --key KEY`{rest}")))
    }

    /// On a private ledger, the refusal of a payment's last recall, unless that refusal has come back undelivered.
    async fn refusal_of(&self, payment: &TrackedPayment, is_payer: bool) -> Result<Option<Notice>> {
        let id = payment.id.as_deref().and_then(|id| id.parse::<PaymentRecordId>().ok());
        let Some(id) = id.filter(|_| self.head.protocol >= NOTICES_SINCE) else { return Ok(None) };
        let source = self.source;
        let chain = self.head.chain;
        let uetr = if is_payer {
            Some(Uetr::of_payment(chain, id))
        } else {
            let transaction = Some(DigestText(id.instruction.transaction.0));
            uetr_of(&all_pages!(source.bookings(BookingsQuery { transaction, ..BookingsQuery::default() }).bookings)?)
        };
        let account = sides(payment, is_payer).0;
        let limit = Some(BOOKINGS_LIMIT_MAX);
        let mut found = None::<Notice>;
        let mut query = BookingsQuery { account, from: payment.changed, limit, ..BookingsQuery::default() };
        loop {
            let page = source.notices(query.clone()).await?;
            for notice in page.notices.into_iter().filter(|own| own.kind == NoticeKind::Refusal) {
                let named = notice.original.as_deref().and_then(|text| text.parse::<Uetr>().ok());
                let sent = found.as_ref().map(|own| PaymentRecordId { instruction: own.id.0, part: 0 });
                if named == uetr && Some(&notice.from) == payment.beneficiary.as_ref() {
                    found = Some(notice);
                } else if named == sent.map(|id| Uetr::of_payment(chain, id)) {
                    found = None;
                }
            }
            if page.next.is_none() || page.next == query.after {
                return Ok(found);
            }
            query.after = page.next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn declining_ends_a_recall_but_not_the_debt_for_a_refund() {
        for is_declined in [false, true] {
            assert!(if_kept(Some("MD06"), is_declined).unwrap().contains("you owe it"));
        }
        assert_eq!([if_kept(Some("FRAD"), false), if_kept(None, true)], [Some(", or tell the payer why not"), None]);
    }

    #[test]
    fn a_payer_repeats_only_an_undelivered_recall() {
        assert!(after_recall("p", Some(["AB05", "not delivered"])).contains("syndic recall p"));
        assert!(after_recall("p", Some(["CUST", ""])).ends_with("declined (CUST)"));
    }
}
