//! Recourse: the refunds of direct debits that a bank's guarantee account has paid and not got back.

use crate::source::{Error, Result, Source, all_pages, found};
use std::collections::BTreeMap;
use syndic_api_schema::booked::Parked;
use syndic_api_schema::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_api_schema::families::notice::NoticeKind;
use syndic_api_schema::gateway::{OutboundId, OutboundState};
use syndic_api_schema::payment_record::{PaymentRecord, PaymentRecordKind};
use syndic_api_schema::text::{AccountText, DigestText};
use syndic_api_schema::uetr::Uetr;
use syndic_api_schema::work_list::{RecourseClaim, RecourseClaims, RecourseExcess};
use syndic_types::asset::AssetCode;
use syndic_types::families::mandate::guarantee_account;

/// How far the recall that claims a refund from the creditor has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ClaimState {
    /// The creditor's bank returned the collection itself.
    CollectionRejected,
    Unknown,
    RecallPending,
    RecallFailed,
    Recalled,
    RecallDeclined,
}

impl ClaimState {
    const fn name(self) -> &'static str {
        match self {
            Self::CollectionRejected => "collection-rejected",
            Self::Unknown => "unknown",
            Self::RecallPending => "recall-pending",
            Self::RecallFailed => "recall-failed",
            Self::Recalled => "recalled",
            Self::RecallDeclined => "recall-declined",
        }
    }
}

/// Lists what is owed to the guarantee account of a private ledger's bank.
pub async fn claims(source: &dyn Source) -> Result<RecourseClaims> {
    let gateway = source.gateway().await?.ok_or(Error::NotPrivate)?;
    let chain = source.head().await?.chain;
    let account = Some(AccountText(guarantee_account(gateway.bank.0)));
    let history = payments(source, BookingsQuery { account: account.clone(), ..BookingsQuery::default() }).await?;
    let repaid = repayments(&history, account.as_ref());
    let mut claims = RecourseClaims::default();
    for refund in &history {
        if refund.kind != PaymentRecordKind::DirectDebitRefund || refund.originator != account {
            continue;
        }
        let collection = outbound_id(refund.returns.as_deref().unwrap_or_default())?;
        let uetr = Uetr::of_payment(chain, collection.0);
        let kept = repaid.get(&(uetr, refund.asset.0)).copied().unwrap_or(0);
        if kept > refund.amount.0 {
            let credits =
                history.iter().filter(|credit| credit.beneficiary == account && repaid_by(credit) == Some(uetr));
            let ids = credits.map(|credit| credit.id.clone()).collect();
            claims.overpaid.push(RecourseExcess::new(
                uetr.to_string(),
                refund.asset.clone(),
                kept - refund.amount.0,
                ids,
            ));
        } else if kept < refund.amount.0 {
            let creditor = creditor_of(source, collection).await?;
            let mut state = state_of(source, collection, outbound_id(&refund.id)?).await?;
            if state == ClaimState::Recalled && is_declined(source, refund, &creditor, uetr).await? {
                state = ClaimState::RecallDeclined;
            }
            let owed = refund.amount.0 - kept;
            claims.owed.push(RecourseClaim::new(refund, uetr.to_string(), creditor.0.to_string(), owed, state.name()));
        }
    }
    Ok(claims)
}

fn outbound_id(text: &str) -> Result<OutboundId> {
    text.parse().map_err(|_| Error::Invalid(format!("{text:?} is no payment id")))
}

/// The payments of a search, which must be complete: a missing repayment would be claimed again.
async fn payments(source: &dyn Source, filter: BookingsQuery) -> Result<Vec<PaymentRecord>> {
    let mut query = BookingsQuery { limit: Some(BOOKINGS_LIMIT_MAX), ..filter };
    let mut records = Vec::new();
    loop {
        let page = source.payments(query.clone()).await?;
        if page.missing_through.is_some() || !page.incomplete.is_empty() {
            return Err(Error::MissingHistory);
        }
        records.extend(page.payments);
        query.after = page.next;
        if query.after.is_none() {
            return Ok(records);
        }
    }
}

async fn creditor_of(source: &dyn Source, collection: OutboundId) -> Result<AccountText> {
    let transaction = Some(DigestText(collection.0.instruction.transaction.0));
    let made = payments(source, BookingsQuery { transaction, ..BookingsQuery::default() }).await?;
    let record = made.into_iter().find(|record| record.record_id() == Some(collection.0));
    record.and_then(|record| record.beneficiary).ok_or(Error::HiddenCollection(collection))
}

/// The collection that a credit of the guarantee account repays: as the creditor's return, or by its end-to-end id.
fn repaid_by(credit: &PaymentRecord) -> Option<Uetr> {
    let returned = credit.remittance.as_deref().and_then(Parked::read).and_then(|text| text.returns);
    returned.map(|(original, _)| original).or_else(|| credit.end_to_end_id.as_deref()?.parse().ok())
}

/// What the guarantee account has kept of the repayments of each collection. `all` are its payments, oldest first.
fn repayments(all: &[PaymentRecord], account: Option<&AccountText>) -> BTreeMap<(Uetr, AssetCode), u64> {
    let mut subjects = BTreeMap::<&str, Uetr>::new();
    let mut kept = BTreeMap::new();
    for own in all {
        let is_credit = own.beneficiary.as_ref() == account;
        let returned = own.returns.as_deref().and_then(|id| subjects.get(id.split('.').next()?).copied());
        let Some(uetr) = returned.or_else(|| repaid_by(own).filter(|_| is_credit)) else { continue };
        subjects.extend(own.id.split('.').next().map(|id| (id, uetr)));
        let sum = kept.entry((uetr, own.asset.0)).or_insert(0u64);
        *sum = if is_credit { sum.saturating_add(own.amount.0) } else { sum.saturating_sub(own.amount.0) };
    }
    kept
}

async fn state_of(source: &dyn Source, collection: OutboundId, refund: OutboundId) -> Result<ClaimState> {
    let collection = found(source.outbound(collection).await)?.map(|payment| payment.state);
    let recall = found(source.outbound(refund).await)?.map(|payment| payment.state);
    Ok(match (collection, recall) {
        (Some(OutboundState::Returned), _) => ClaimState::CollectionRejected,
        (None, _) | (_, None) => ClaimState::Unknown,
        (_, Some(OutboundState::Settled)) => ClaimState::Recalled,
        (_, Some(OutboundState::Returned)) => ClaimState::RecallFailed,
        _ => ClaimState::RecallPending,
    })
}

/// Whether the creditor or its bank has refused the recall that followed a refund.
async fn is_declined(
    source: &dyn Source,
    refund: &PaymentRecord,
    creditor: &AccountText,
    collection: Uetr,
) -> Result<bool> {
    let query = BookingsQuery {
        account: refund.beneficiary.clone(),
        from: Some(refund.time),
        limit: Some(BOOKINGS_LIMIT_MAX),
        ..BookingsQuery::default()
    };
    let notices = all_pages!(source.notices(query).notices)?;
    let original = Some(collection.to_string());
    Ok(notices
        .iter()
        .any(|notice| notice.kind == NoticeKind::Refusal && notice.from == *creditor && notice.original == original))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::returns::tests::chain;

    #[test]
    fn a_repayment_counts_until_it_has_gone_back() {
        let mut all = chain(&[(2, 7), (0, 2), (1, 2)]).0;
        all[0].end_to_end_id = Some("78c0608e-d1da-406d-ab3e-92bf4680b0b9".to_owned());
        let kept = |count: usize| repayments(&all[..count], all[0].beneficiary.as_ref()).values().sum::<u64>();
        assert_eq!([1, 2, 3].map(kept), [7, 5, 7]);
    }
}
