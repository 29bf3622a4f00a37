//! Outgoing lines without an amount: pulls, recalls and refusals.
//!
//! - a notice to a proxy account has a position in the history like a payment, so it travels in the same queue;
//! - its outcome is an idempotency claim, and one that was not delivered also gets a refusal from the proxy account;
//! - the gateway cannot sign for a customer, so its own refusals come from the suspense account and name the customer.

use super::PrivateBooks;
use super::booking::{Entry, fitted};
use super::history::{Credit, complete_through, mark_of};
use crate::books::{CANCELLED, Closing, Mark, Outcome, Outgoing, Tracked};
use crate::fault::Fault;
use std::collections::BTreeSet;
use std::sync::Arc;
use syndic_client::api::booking::{BOOKINGS_LIMIT_MAX, BookingsQuery};
use syndic_client::api::families::notice::{Notice, NoticeKind};
use syndic_client::api::gateway::OutboundId;
use syndic_client::api::payment_record::PaymentRecord;
use syndic_client::api::text::DigestText;
use syndic_client::interbank::{Line, LineKind, Party, Reason, Uetr, clean_text};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::notice;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;

/// The UETR that the refusal of a line names.
pub(super) const fn subject_of(line: &Line) -> Uetr {
    if let LineKind::Recall { original, .. } = line.kind { original } else { line.uetr }
}

pub(super) fn refusal(
    (from, to, asset): (AccountId, AccountId, AssetCode),
    original: Uetr,
    code: Reason,
    text: &str,
) -> Instruction {
    let (code, reason) = (fitted(code.as_str()), fitted(text));
    notice::Instruction::Refuse { from, to, asset, original: original.0, code, reason }.into()
}

fn key_of(line: &Line) -> String {
    format!("notice {}", line.uetr)
}

fn code_of(notice: &Notice) -> Reason {
    notice.reason_code.as_deref().and_then(|code| code.parse().ok()).unwrap_or(Reason::MS02)
}

struct Delivery<'a>(AssetCode, &'a Line, Outcome);

impl Entry for Delivery<'_> {
    fn key(&self) -> String {
        key_of(self.1)
    }

    fn ways(&self, _: Reason) -> Vec<Vec<Instruction>> {
        let Self(asset, line, Outcome::Returned(reason)) = *self else { return vec![Vec::new()] };
        vec![vec![refusal((line.payee.account, line.payer.account, asset), subject_of(line), reason, "not delivered")]]
    }

    /// No money depends on it, so it must not hold up its channel.
    fn may_stay_unbooked(&self, _: &str) -> bool {
        true
    }
}

impl PrivateBooks {
    /// The outgoing lines of the blocks after a height and up to another, given their payments.
    pub(super) async fn lines_of_blocks(
        &self,
        payments: Vec<PaymentRecord>,
        after: u64,
        last: u64,
    ) -> Result<Vec<Arc<Credit>>, Fault> {
        let (mut credits, notices) = futures::try_join!(self.credits_of(payments), self.read_notices(after, last))?;
        credits.extend(notices);
        credits.sort_by_key(|credit| credit.outgoing.mark.position);
        Ok(credits)
    }

    pub(super) async fn read_notices(&self, after: u64, last: u64) -> Result<Vec<Arc<Credit>>, Fault> {
        let (mut cursor, mut notices) = (Some(format!("{after}:{}", u32::MAX)), Vec::new());
        while cursor.as_deref().is_some_and(|next| complete_through(next).is_none_or(|complete| complete < last)) {
            let query = BookingsQuery { after: cursor, limit: Some(BOOKINGS_LIMIT_MAX), ..BookingsQuery::default() };
            let page = self.ledger.notices(&query).await?;
            if page.next == query.after || page.missing_through.is_some_and(|missing| missing.0 > after) {
                return Err(Fault::unavailable(format!(
                    "the private ledger's node lacks the notices after block {after}"
                )));
            }
            notices.extend(page.notices.into_iter().filter(|notice| notice.height.0 <= last));
            cursor = page.next;
        }
        self.queued_notices(notices).await
    }

    async fn queued_notices(&self, mut notices: Vec<Notice>) -> Result<Vec<Arc<Credit>>, Fault> {
        if let Some(height) = notices.iter().map(|notice| notice.height.0).max() {
            self.ledger.require_height(height);
            let parties: Vec<_> = notices.iter().flat_map(|notice| [notice.from.0, notice.to.0]).collect();
            self.learn_numbers(&parties).await?;
        }
        notices.retain(|notice| self.is_proxy(notice.to.0) && !self.is_proxy(notice.from.0));
        let transactions: Vec<TransactionId> = notices.iter().map(|notice| notice.id.0.transaction).collect();
        let (chain, locations) = (self.ledger.chain().await?, self.ledger.locate(&transactions).await?);
        let mut credits = Vec::new();
        for notice in notices {
            let (id, asset, time) = (OutboundId::from(notice.id.0), notice.asset.0, Timestamp::new(notice.time.0));
            let at = locations.get(&notice.id.0.transaction).copied().filter(|at| at.height == notice.height.0);
            let at = at.ok_or_else(|| Fault::unavailable(format!("the private ledger cannot locate notice {id}")))?;
            let line = self.line_of_notice(chain, &notice).await?;
            let (outgoing, carrier) =
                (Outgoing { mark: mark_of(at, id.0), time, line, id: Some(id) }, self.carrier_of(asset, time).await?);
            credits.push(Arc::new(Credit { id, asset, amount: Amount::ZERO, carrier, outgoing }));
        }
        Ok(credits)
    }

    async fn line_of_notice(&self, chain: ChainId, notice: &Notice) -> Result<Line, Fault> {
        let kind = match (notice.kind, &notice.payment) {
            (NoticeKind::Pull, _) => LineKind::Pull,
            (NoticeKind::Recall, Some(payment)) => {
                // A recall names an instruction, which may have made several payments.
                let made = self.payments_of(BTreeSet::from([payment.0.transaction])).await?;
                let meant = made.into_iter().find(|(id, record)| {
                    id.0.instruction == payment.0
                        && record.beneficiary.as_ref() == Some(&notice.to)
                        && record.amount == notice.amount
                });
                let id = meant.map_or(OutboundId::from(payment.0), |(id, _)| id);
                LineKind::Recall { original: Uetr::of_payment(chain, id.0), reason: code_of(notice) }
            }
            _ => {
                // Anything but a UETR fails the line's check.
                let original = notice.original.as_deref().and_then(|text| text.parse().ok()).unwrap_or(Uetr([0; 16]));
                LineKind::Refusal { original, reason: code_of(notice) }
            }
        };
        let text = notice.text.as_deref().unwrap_or_default();
        let (sender, text) = match text.parse::<AccountId>() {
            Ok(customer) if notice.from.0 == self.suspense => (customer, ""),
            _ => (notice.from.0, text),
        };
        let uetr = Uetr::of_payment(chain, OutboundId::from(notice.id.0).0);
        let mut line = Line::new(uetr, kind, Amount::ZERO, Party::new(sender, ""), Party::new(notice.to.0, ""));
        line.remittance = clean_text(text);
        line.details.object = notice.object.as_ref().map(|object| object.0.0.clone()).unwrap_or_default();
        Ok(line)
    }

    /// Books the outcomes of notices and of payments.
    pub(super) async fn conclude_lines(&self, closing: &Closing, all: &[(Outgoing, Outcome)]) -> Result<Mark, Fault> {
        let (payments, notices): (Vec<_>, Vec<_>) =
            all.iter().cloned().partition(|(outgoing, _)| outgoing.line.kind.moves_money());
        let mark = self.book_outcomes(closing, &payments).await?;
        if notices.is_empty() {
            return Ok(mark);
        }
        let mut entries = Vec::new();
        for (outgoing, outcome) in &notices {
            let outcome = match (outgoing.line.kind, *outcome) {
                // The payer has its money back, so nobody has refused anything.
                (LineKind::Recall { .. }, Outcome::Returned(CANCELLED)) => Outcome::Settled,
                (LineKind::Recall { original, .. }, Outcome::Returned(reason)) => {
                    tracing::warn!("the recall of payment {original} was not delivered: {reason}");
                    *outcome
                }
                _ => *outcome,
            };
            entries.push(Delivery(closing.channel.currency, &outgoing.line, outcome));
        }
        Ok(mark.max(self.book(&entries).await?.1))
    }

    pub(super) async fn notices_of(&self, transaction: TransactionId) -> Result<Vec<Notice>, Fault> {
        let query = BookingsQuery { transaction: Some(DigestText(transaction.0)), ..BookingsQuery::default() };
        Ok(self.ledger.notices(&query).await?.notices)
    }

    /// The outgoing payments and notices with these ids, in the same order.
    pub(super) async fn track_lines(&self, ids: &[OutboundId]) -> Result<Vec<Tracked>, Fault> {
        let payments = self.track(ids).await?.into_iter().filter(|each| each.payment.line.kind.moves_money());
        let (mut payments, mut all) = (payments.collect::<Vec<_>>().into_iter().peekable(), Vec::new());
        for id in ids {
            match payments.next_if(|each| each.id == *id) {
                Some(payment) => all.push(payment),
                None => all.extend(self.track_notice(*id).await?),
            }
        }
        Ok(all)
    }

    async fn track_notice(&self, id: OutboundId) -> Result<Option<Tracked>, Fault> {
        let mut notices = self.notices_of(id.0.instruction.transaction).await?;
        notices.retain(|notice| OutboundId::from(notice.id.0) == id);
        let Some(credit) = self.queued_notices(notices).await?.pop() else { return Ok(None) };
        let (payment, retention) = (credit.outgoing.clone(), self.ledger.retention().await?);
        let outcome = match self.ledger.claims(self.position, &[key_of(&payment.line)]).await?.pop().flatten() {
            Some(booking) => {
                let refused = self.notices_of(booking).await?.first().map(code_of);
                Some((refused.map_or(Outcome::Settled, Outcome::Returned), None))
            }
            None if self.ledger.now().since(payment.time) >= retention => return Ok(None),
            None => None,
        };
        Ok(Some(Tracked { id, asset: credit.asset, payment, outcome }))
    }
}
