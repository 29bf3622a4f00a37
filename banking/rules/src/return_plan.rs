//! The return of a payment, built from its id: the record gives the rest.

use crate::returns::{Exchanged, is_from_other_bank};
use crate::source::{Error, Source};
use syndic_api_schema::booking::BookingsQuery;
use syndic_api_schema::payment_record::PaymentRecord;
use syndic_api_schema::prepare::PrepareReturnRequest;
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_types::families::idempotency;
use syndic_types::families::payment_return::{self, Action, Original};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

/// The first protocol in which a return can name its part.
const PARTS_SINCE: u32 = 4;

/// Why no return can be built.
#[derive(Debug, thiserror::Error)]
pub enum PlanError {
    #[error("expected TRANSACTION, TRANSACTION:INDEX or TRANSACTION:INDEX.PART")]
    InvalidId,
    #[error("there is no such payment that this credential can return")]
    Unknown,
    #[error("name one of these payments: {}", .0.join(", "))]
    Several(Vec<String>),
    #[error(transparent)]
    Unread(#[from] Error),
}

/// The transaction of a return. Its claims are those of the SDKs' task `return_payment`.
pub struct ReturnPlan {
    pub original: Original,
    /// What earlier returns and refunds have left of the payment.
    pub rest: Amount,
    /// The claim of the caller's idempotency key.
    pub key: idempotency::Instruction,
    /// The claim of the request's fingerprint, which a repeat has too although its number and amount may differ.
    pub fingerprint: idempotency::Instruction,
    pub instruction: Instruction,
    /// Whether the instruction sends a failed return again, by returning its refund.
    pub is_resent: bool,
    /// The earlier attempts that came back from the other bank.
    pub failures: Vec<FailedAttempt>,
}

/// A return that the gateway has refunded.
pub struct FailedAttempt {
    pub transaction: TransactionId,
    /// The id of the refund.
    pub refund: String,
    pub reason_code: Option<String>,
}

impl ReturnPlan {
    pub fn instructions(&self) -> Vec<Instruction> {
        vec![self.key.clone().into(), self.fingerprint.clone().into(), self.instruction.clone()]
    }
}

/// Builds a return. Only payments to an account for which `may_sign` holds are considered.
pub async fn plan(
    source: &dyn Source,
    request: &PrepareReturnRequest,
    may_sign: &(dyn Fn(&AccountText) -> bool + Sync),
) -> Result<ReturnPlan, PlanError> {
    let record = find(source, &request.payment, may_sign).await?;
    let (id, original) = record.record_id().zip(record.original()).ok_or(PlanError::Unknown)?;
    let exchanged = Exchanged::since(source, &original).await?;
    let has_part = record.is_repeat && source.head().await?.protocol >= PARTS_SINCE;
    let earlier = exchanged.returns_of(&record);
    let rest = earlier.iter().fold(original.amount, |rest, returned| rest.saturating_sub(returned.amount.0));
    let stated = request.amount.map(|amount| Amount::new(amount.0));
    let build = |original: &Original, amount: Amount, sequence: u32| {
        let action = match has_part && original.id == id.instruction {
            true => Action::ReturnPart { part: id.part, amount, sequence },
            false => Action::Return { amount, sequence },
        };
        let code = request.reason_code.clone().map(|code| code.0).unwrap_or_default();
        let reason = request.reason.clone().map(|reason| reason.0).unwrap_or_default();
        Instruction::from(payment_return::Instruction { original: original.clone(), action, code, reason })
    };
    let by = Actor::Account(original.payee);
    let date = request.key_date.as_ref().map(|date| date.0);
    let key = idempotency::Instruction::new(by, date, request.idempotency_key.0.clone());
    // Fingerprints are stored, and have never had the end-to-end id.
    let timeless = build(&Original { end_to_end_id: None, ..original.clone() }, stated.unwrap_or(Amount::ZERO), 0);
    let digest = idempotency::fingerprint(vec![Instruction::from(key.clone()), timeless]).to_string();
    let digest = digest.parse().map_err(|_| Error::Invalid("a fingerprint does not fit a key".to_owned()))?;
    let sequence = u32::try_from(earlier.len()).unwrap_or(u32::MAX).saturating_add(1);
    let can_fail = if is_from_other_bank(source, &original).await? { earlier.as_slice() } else { &[] };
    let refund = exchanged.refund_to_return(can_fail, original.amount, stated, 0);
    let attempts = can_fail.iter().flat_map(|first| exchanged.attempts(first));
    let failure = |attempt: &PaymentRecord| {
        let refund = exchanged.refund_of(attempt)?;
        let transaction = attempt.record_id()?.instruction.transaction;
        Some(FailedAttempt { transaction, refund: refund.id.clone(), reason_code: refund.reason_code.clone() })
    };
    Ok(ReturnPlan {
        instruction: match &refund {
            Some(refund) => build(refund, refund.amount, 1),
            None => build(&original, stated.unwrap_or(rest), sequence),
        },
        is_resent: refund.is_some(),
        failures: attempts.filter_map(failure).collect(),
        fingerprint: idempotency::Instruction::new(by, date, digest),
        original,
        rest,
        key,
    })
}

/// The one payment that an id names, in full or by its beginning.
async fn find(
    source: &dyn Source,
    id: &str,
    may_sign: &(dyn Fn(&AccountText) -> bool + Sync),
) -> Result<PaymentRecord, PlanError> {
    let transaction: TransactionId =
        id.split(':').next().unwrap_or_default().parse().map_err(|_| PlanError::InvalidId)?;
    // A page never ends within a transaction.
    let page = source
        .payments(BookingsQuery { transaction: Some(DigestText(transaction.0)), ..BookingsQuery::default() })
        .await?;
    let mut records = page.payments;
    if records.is_empty() && (page.missing_through.is_some() || !page.incomplete.is_empty()) {
        return Err(Error::MissingHistory.into());
    }
    records.retain(|record| {
        let is_named = record.id.strip_prefix(id).is_some_and(|rest| rest.is_empty() || rest.starts_with([':', '.']));
        is_named && record.is_returnable && record.beneficiary.as_ref().is_some_and(may_sign)
    });
    if records.len() > 1 {
        return Err(PlanError::Several(records.into_iter().map(|record| record.id).collect()));
    }
    records.pop().ok_or(PlanError::Unknown)
}
