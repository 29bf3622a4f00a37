//! The objects that an incoming line names: a payment request, a pull, or a collection that the bank's guarantee refunded.

use super::PrivateBooks;
use super::answers::Pull;
use super::ledger::RequestFacts;
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::booking::BookingsQuery;
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::payment_record::{PaymentRecord, PaymentRecordKind};
use syndic_client::api::request::RequestStatus;
use syndic_client::api::text::AccountText;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::mandate::guarantee_account;
use syndic_types::instruction::PaymentId;

/// Requests that are read at a time.
const READS_MAX: usize = 16;

/// The request that a line pays.
pub(super) fn request_of(line: &Line) -> Option<PaymentId> {
    line.details.request.filter(|_| line.kind == LineKind::Payment)
}

pub(super) fn is_collection(payment: &PaymentRecord) -> bool {
    payment.kind == PaymentRecordKind::DirectDebit
}

/// The requests of some lines.
pub(super) struct Requests(BTreeMap<PaymentId, RequestFacts>);

impl Requests {
    /// Why a line cannot pay its request. The instruction names no payee or asset, so a booking needs this check too.
    pub(super) fn objection(&self, currency: AssetCode, line: &Line) -> Option<Reason> {
        let Some(request) = self.0.get(&request_of(line)?) else { return Some(Reason::TM01) };
        if request.to != line.payee.account || request.from.is_some_and(|from| from != line.payer.account) {
            return Some(Reason::AG01);
        }
        match request.status {
            _ if request.asset != currency => Some(Reason::AM03),
            RequestStatus::Paid => Some(Reason::AM05),
            RequestStatus::Over => Some(Reason::TM01),
            RequestStatus::Open => request.amount.is_some_and(|asked| asked != line.amount).then_some(Reason::AM09),
        }
    }
}

impl PrivateBooks {
    pub(super) async fn requests(&self, ids: BTreeSet<PaymentId>) -> Result<Requests, Fault> {
        let (ids, mut found) = (Vec::from_iter(ids), BTreeMap::new());
        for some in ids.chunks(READS_MAX) {
            let reads: Vec<_> = some.iter().map(|id| self.ledger.request(*id)).collect();
            let read = futures::future::try_join_all(reads).await?;
            found.extend(some.iter().zip(read).filter_map(|(id, request)| Some((*id, request?))));
        }
        Ok(Requests(found))
    }

    /// For each line, why its accounts or the object that it names stand against it.
    pub(super) async fn check_lines(&self, currency: AssetCode, lines: &[Line]) -> Result<Vec<Option<Reason>>, Fault> {
        let (chain, reasons) = (self.ledger.chain().await?, self.objections(currency, lines).await?);
        let named = lines.iter().filter_map(request_of).collect();
        let requests = self.requests(named).await?;
        let guarantee = guarantee_account(self.membership.bank);
        let repaid =
            |line: &Line| line.end_to_end_id.as_str().parse::<Uetr>().ok().filter(|_| line.payee.account == guarantee);
        let uetrs: Vec<Uetr> = lines.iter().filter_map(repaid).collect();
        let collections = self.settled_payments(&uetrs).await?;
        let is_from_creditor = |line: &Line| {
            let collection = repaid(line).and_then(|uetr| collections.get(&uetr));
            collection.is_some_and(|own| is_collection(own) && own.beneficiary == Some(AccountText(line.payer.account)))
        };
        let objection = |(line, reason): (&Line, Option<Reason>)| match line.kind {
            // A creditor repays by a return, which its ledger counts. A transfer would leave the recall open.
            LineKind::Payment if is_from_creditor(line) => reason.or(Some(Reason::AG01)),
            LineKind::Pull => reason.or_else(|| Pull::of(chain, currency, line).err()),
            // The account of a suspected fraud is often frozen by the time that the recall arrives.
            LineKind::Recall { .. } | LineKind::Refusal { .. } => reason.filter(|reason| *reason != Reason::AC06),
            _ => reason.or_else(|| requests.objection(currency, line)),
        };
        Ok(lines.iter().zip(reasons).map(objection).collect())
    }

    /// Whether the guarantee account has refunded a customer's collection, so that its return is the bank's.
    pub(super) async fn is_guaranteed(&self, collection: Uetr, customer: AccountId) -> Result<bool, Fault> {
        let (chain, guarantee) = (self.ledger.chain().await?, guarantee_account(self.membership.bank));
        if self.ledger.accounts(&[guarantee], None).await?.is_empty() {
            return Ok(false);
        }
        let (account, counterparty) = (Some(AccountText(guarantee)), Some(AccountText(customer)));
        let paid = self.all_payments(BookingsQuery { account, counterparty, ..BookingsQuery::default() }).await?;
        let refunds = paid.iter().filter(|record| record.kind == PaymentRecordKind::DirectDebitRefund);
        let mut refunded = refunds.filter_map(|record| record.returns.as_deref()?.parse::<OutboundId>().ok());
        Ok(refunded.any(|id| Uetr::of_payment(chain, id.0) == collection))
    }
}
