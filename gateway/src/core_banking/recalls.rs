//! Recalls (camt.056) and their answers (camt.029). Neither moves money: a recall is granted with a return, or it cancels a
//! payment that has not left.
//!
//! The outbox never has a pacs.002 about a recall, which would name the payment and could be taken for its status.

use super::Backend;
use super::cancellations::cancel;
use super::inbox::{References, Status, admit, rejected, repeated};
use super::journal::Write;
use super::messages::{carried, check_explanation, reply_to};
use super::outbox::Remark;
use super::returns::{Credit, not_credited};
use crate::books::{Closing, Route};
use crate::fault::Fault;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr, clean_text};
use syndic_iso20022::Decimal;
use syndic_iso20022::interbank::{self as iso, Fault as Rejection, Kind, Original};
use syndic_types::asset::AssetCode;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::Amount;

/// The UETR of a recall or a refusal, from its own id or else that of its message.
pub(super) fn notice_uetr(kind: Kind, payment: Uetr, id: &str, message: &Original) -> Uetr {
    let name = if kind == Kind::Recall { "recall" } else { "refusal" };
    let id = if id.is_empty() { message.id.as_str() } else { id };
    Uetr::derive(ChainId(Digest::ZERO), format!("{name}\n{payment}\n{id}").as_bytes())
}

fn reason_of(request: &iso::Transaction) -> Reason {
    request.reason.parse().unwrap_or(Reason::NARR)
}

impl Backend {
    pub(super) async fn submit_recall(
        &self,
        write: &mut Write<'_>,
        original: Uetr,
        request: &iso::Transaction,
        references: &References,
    ) -> Result<Status, Fault> {
        let uetr = notice_uetr(Kind::Recall, original, &request.id, &references.message);
        if let Some(status) = repeated(write, uetr, &[], None).await? {
            return Ok(status);
        }
        let sent = write.find(original).await?.filter(|sent| sent.status != "RJCT");
        let payment = sent.clone().and_then(|sent| sent.payment).filter(|(_, line)| line.kind == LineKind::Payment);
        Ok(match sent.zip(payment) {
            None => rejected(Rejection::new("NOOR", "no payment with this UETR was paid")),
            Some((sent, _)) if sent.is_returned => rejected(Rejection::new("ARDT", Reason::ARDT.meaning())),
            // A gateway of release 0.4.0 would send the recall ahead of its payment, and cancel nothing.
            Some((sent, _)) if sent.status != "ACSC" && !self.translator.reads_v3() => {
                let text = "the payment has no final status, and the recall is not stored: send it again after ACSC";
                ("PDNG", vec![Rejection::new("NARR", text)])
            }
            Some((sent, (currency, payment))) => {
                let line = Line { uetr, kind: LineKind::Recall { original, reason: reason_of(request) }, ..payment };
                let is_whole = self.translator.carries_whole_to(line.payee.account.institution);
                let status = self.admit_notice(write, (currency, line), request, is_whole, references);
                if status.0 == "ACTC" && sent.status != "ACSC" {
                    cancel(write, original).await?;
                }
                status
            }
        })
    }

    pub(super) async fn submit_resolution(
        &self,
        write: &mut Write<'_>,
        credit: Option<&Credit>,
        answer: &iso::Transaction,
        references: &References,
    ) -> Result<Status, Fault> {
        let Some(credit @ Credit { currency, line: payment, route, .. }) = credit else { return Ok(not_credited()) };
        let is_whole = *route == Route::Bundle && self.translator.carries_whole_to(payment.payer.account.institution);
        if !matches!(answer.status.as_str(), "RJCR" | "PDCR" | "ACCR" | "CNCL") {
            return Ok(rejected(Rejection::new("CH16", "the status must be RJCR, PDCR, ACCR or CNCL")));
        }
        if answer.status != "RJCR" && !is_whole {
            let text = "only a refusal (RJCR) reaches this payer: grant a recall with a pacs.004";
            return Ok(("RCVD", vec![Rejection::new("NARR", text)]));
        }
        let uetr = notice_uetr(Kind::Resolution, payment.uetr, &answer.id, &references.message);
        if let Some(status) = repeated(write, uetr, &[], None).await? {
            return Ok(status);
        }
        if matches!(answer.status.as_str(), "RJCR" | "PDCR") && credit.left(write).await? == Decimal::ZERO {
            return Ok(rejected(Rejection::new("ARDT", Reason::ARDT.meaning())));
        }
        let line = reply_to(payment, uetr, LineKind::Refusal { original: payment.uetr, reason: reason_of(answer) });
        Ok(self.admit_notice(write, (*currency, line), answer, is_whole, references))
    }

    fn admit_notice(
        &self,
        write: &mut Write<'_>,
        (currency, line): (AssetCode, Line),
        request: &iso::Transaction,
        is_whole: bool,
        references: &References,
    ) -> Status {
        let route = self.translator.check_route(currency, line.payee.account.institution);
        let checked = route.and_then(|()| check_explanation(&request.explanation));
        let (details, notes) = match checked.and_then(|()| carried(request, is_whole)) {
            Ok(carried) => carried,
            Err(rejection) => return rejected(rejection),
        };
        let line = Line { amount: Amount::ZERO, remittance: clean_text(&request.explanation), details, ..line };
        admit(write, (currency, &line), "0", &[], references);
        ("ACTC", notes)
    }

    /// Passes on a recall that names a delivered credit and its accounts, and refuses any other. Only now is the credit
    /// certain to be booked, so a recall is not checked before it is accepted.
    pub(super) fn receive_recall(
        &self,
        write: &mut Write<'_>,
        closing: &Closing,
        recall: &Line,
        credit: Option<&Line>,
        spare: Uetr,
    ) -> Result<(), Fault> {
        let LineKind::Recall { original, reason } = recall.kind else { return Ok(()) };
        let accounts = |line: &Line| (line.payer.account, line.payee.account);
        if let Some(credit) = credit.filter(|credit| accounts(credit) == accounts(recall)) {
            return self.post_recall(write, closing, credit, Remark::of(recall, spare, reason));
        }
        let refusal = reply_to(recall, spare, LineKind::Refusal { original, reason: Reason::NOOR });
        let refusal = (closing.channel.currency, refusal);
        self.admit_notice(write, refusal, &iso::Transaction::default(), false, &References::default());
        Ok(())
    }
}
