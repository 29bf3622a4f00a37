//! A customer's return of an incoming payment.
//!
//! - the return of a payment is a return line. Line version 1 has only full ones, so there a partial return is a payment whose
//!   text names the original, like the return of a return. A private ledger books that payment as a return of the original;
//! - the version is that under which the original was booked, so an upgrade changes no line that is in a queue;
//! - either keeps the UETR of its own payment, and goes back to the customer if it fails;
//! - the return of that refund is another attempt. Under version 2 it names the first payment again;
//! - the line follows from final blocks alone, so every gateway derives the same one.

use super::PrivateBooks;
use crate::books::{Closing, DEPOSIT_LANE, Route};
use crate::fault::Fault;
use syndic_client::api::booked::ReturnText;
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::payment_record::{PaymentRecord, PaymentRecordKind};
use syndic_client::api::text::DigestText;
use syndic_client::interbank::private_ledger::PositionEntry;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr, clean_text};
use syndic_types::account::AccountId;
use syndic_types::instruction::PaymentId;

/// Ends the text of an incoming line's payment from the position account, if its sender takes partial return lines.
const VERSION_2: &str = " v2";
/// The same, if the line is from an account of the shared ledger.
const DIRECT: &str = " direct v2";

/// Whether an outgoing line is paid by its payer, and is not the bank's return of a payment that it could not credit.
pub(super) fn is_customer_order(line: &Line) -> bool {
    match line.kind {
        LineKind::Return { original, .. } => line.uetr != Uetr::of_return(original),
        kind => kind == LineKind::Payment,
    }
}

impl PrivateBooks {
    /// Whether the sender of some incoming lines sends and takes every return as a return line.
    pub(super) fn has_typed_returns(&self, Closing { channel, .. }: &Closing) -> bool {
        channel.lane == DEPOSIT_LANE || (self.directory.reads_v2(channel.from) && self.directory.reads_v2(channel.to))
    }

    /// The text of an incoming line's payment from the position account.
    pub(super) fn receipt_text(&self, closing: &Closing) -> String {
        let ending = match closing.channel.lane {
            DEPOSIT_LANE => DIRECT,
            _ if self.has_typed_returns(closing) => VERSION_2,
            _ => "",
        };
        format!("{}{ending}", closing.transaction)
    }

    pub(super) async fn routes_of(&self, uetr: Uetr, payer: AccountId) -> Result<Vec<Route>, Fault> {
        let mut receipts = self.receipts_of(uetr).await?;
        receipts.retain(|receipt| receipt.beneficiary.as_ref().is_some_and(|proxy| proxy.0 == payer));
        let texts = receipts.into_iter().filter_map(|receipt| receipt.remittance);
        Ok(texts.map(|text| if text.ends_with(DIRECT) { Route::Direct } else { Route::Bundle }).collect())
    }

    /// Adds the original and the reason to the line of a payment, if that is a customer's return.
    pub(super) async fn describe_return(&self, record: &PaymentRecord, line: &mut Line) -> Result<(), Fault> {
        if record.kind != PaymentRecordKind::Return || line.kind != LineKind::Payment {
            return Ok(());
        }
        let code = record.reason_code.as_deref().and_then(|code| code.parse::<Reason>().ok());
        let reason = code.unwrap_or(Reason::MS02);
        let words = record.remittance.as_deref().unwrap_or_default();
        let Some((original, credit, is_typed)) = self.returned_credit(record).await? else {
            line.remittance = clean_text(format!("return: {reason} {words}").trim_end());
            return Ok(());
        };
        let is_payment = credit.kind == PaymentRecordKind::Request
            || (credit.kind == PaymentRecordKind::Transfer
                && !credit.remittance.as_deref().is_some_and(ReturnText::resembles));
        if is_payment && (is_typed || credit.amount.0 == record.amount.0) {
            line.kind = LineKind::Return { original, reason };
        } else {
            line.remittance = clean_text(&ReturnText { original, reason, words }.to_string());
        }
        Ok(())
    }

    /// The instruction that a return names, and the payments of its transaction.
    async fn named_by(&self, record: &PaymentRecord) -> Result<Option<(PaymentId, Vec<PaymentRecord>)>, Fault> {
        let named = record.returns.as_deref().and_then(|id| id.split('.').next()?.parse::<PaymentId>().ok());
        let Some(named) = named else { return Ok(None) };
        self.ledger.require_height(record.height.0);
        let query = BookingsQuery {
            transaction: Some(DigestText(named.transaction.0)),
            limit: Some(BOOKINGS_LIMIT_MAX),
            ..BookingsQuery::default()
        };
        let page = self.ledger.payments(&query).await?;
        if !page.incomplete.is_empty() || (page.payments.is_empty() && page.missing_through.is_some()) {
            return Err(Fault::unavailable(format!(
                "the private ledger's node lacks the payment that {} returns: give the gateway nodes with the full history",
                record.id
            )));
        }
        Ok(Some((named, page.payments)))
    }

    /// The UETR and the credit of the incoming line that a return gives back, and whether it was booked under version 2.
    async fn returned_credit(&self, record: &PaymentRecord) -> Result<Option<(Uetr, PaymentRecord, bool)>, Fault> {
        let Some((mut named, mut payments)) = self.named_by(record).await? else { return Ok(None) };
        let mut is_repeat = false;
        // Only the refund of a failed payment leaves a proxy account without a receipt.
        while let [refund] = payments.as_slice()
            && refund.originator == record.beneficiary
        {
            let Some((id, sent)) = self.named_by(refund).await? else { return Ok(None) };
            let failed = sent.iter().find(|own| {
                own.kind == PaymentRecordKind::Return && own.record_id().is_some_and(|own| own.instruction == id)
            });
            let Some(failed) = failed else { return Ok(None) };
            let Some(earlier) = self.named_by(failed).await? else { return Ok(None) };
            (named, payments) = earlier;
            is_repeat = true;
        }
        let [receipt, credit] = payments.as_slice() else { return Ok(None) };
        let Some(PositionEntry::Received(original)) = PositionEntry::of(self.membership.bank, receipt) else {
            return Ok(None);
        };
        let is_reversed = credit.record_id().is_some_and(|id| id.instruction == named)
            && credit.asset.0 == record.asset.0
            && credit.originator == record.beneficiary
            && credit.beneficiary == record.originator;
        let is_typed = receipt.remittance.as_deref().is_some_and(|text| text.ends_with(VERSION_2));
        Ok((is_reversed && (is_typed || !is_repeat)).then(|| (original, credit.clone(), is_typed)))
    }
}
