//! Which return a command means: a new one, the repeat of one that its key has made, or another attempt of one that came back.

use super::{Candidate, Return};
use crate::submission::retrying::first_request;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_client::api::families::idempotency::{IdempotencyKeyText, KeyDateText};
use syndic_client::api::tenders::{REFUND, RefundPlan, RefundPlanStatus};
use syndic_client::client::Client;
use syndic_types::families::payment_return::{Action, Original};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;

/// The protocol from which a return can name a part.
const PARTS_SINCE: u32 = 4;

impl Return {
    /// The instructions with which the idempotency key has made this refund, if they gave back vouchers or points too.
    pub(super) async fn made_with_other_parts(
        &self,
        client: &Client,
        book: &AssetBook,
        chosen: &Candidate,
    ) -> Result<Option<Vec<Instruction>>, Failure> {
        let signing = &self.reasoned.signing;
        let Some(claim) = signing.claim() else { return Ok(None) };
        let first = first_request(client, signing).await?;
        let is_plain = |own: &Instruction| {
            matches!(own, Instruction::PaymentReturn(own) if own.original.asset == chosen.original.asset)
                || matches!(own, Instruction::Sealed(_))
        };
        if first.iter().all(is_plain) {
            return Ok(None);
        }
        let asked =
            self.amount.as_ref().map(|amount| book.amount(amount, chosen.original.asset.as_str())).transpose()?;
        let mut query = chosen.query(asked);
        (query.idempotency_key, query.key_date) =
            (Some(IdempotencyKeyText(claim.text().clone())), claim.date().map(KeyDateText));
        let is_done =
            client.fetch(REFUND, &query).await.is_ok_and(|plan: RefundPlan| plan.status == RefundPlanStatus::Done);
        Ok(is_done.then_some(first))
    }

    /// The refund of the failed return that this command repeats.
    pub(super) async fn repeated(
        &self,
        client: &Client,
        book: &AssetBook,
        chosen: &Candidate,
    ) -> Result<Option<Original>, Failure> {
        let (all, signing) = (chosen.exchanged_with_other_bank(client).await?, &self.reasoned.signing);
        let made = chosen.returns(&all);
        if made.is_empty() || (self.sequence == 0 && signing.idempotency_key.is_none()) {
            return Ok(None);
        }
        let asked =
            self.amount.as_ref().map(|amount| book.amount(amount, chosen.original.asset.as_str())).transpose()?;
        let first = first_request(client, signing).await?;
        let Some(Instruction::PaymentReturn(first)) = first.first() else {
            let Some(plan) = chosen.plan(client, asked, self.sequence).await? else {
                return Ok(all.refund_to_return(&made, chosen.original.amount, asked, self.sequence));
            };
            let again = plan.resends.is_some().then_some(plan);
            return Ok(again.and_then(|plan| match plan.instructions.first()?.try_into() {
                Ok(Instruction::PaymentReturn(own)) => Some(own.original),
                _ => None,
            }));
        };
        // An idempotency key stays with the attempt that used it.
        let attempts = made.into_iter().flat_map(|own| all.attempts(own));
        let mut refunds = attempts.filter_map(|own| all.refund_of(own)?.original());
        Ok(refunds.find(|own| own.id == first.original.id && asked.is_none_or(|asked| asked == own.amount)))
    }

    /// Where nothing is left to return, the amount is the whole payment, so that the ledger says why it refuses.
    async fn amount_and_sequence(
        &self,
        client: &Client,
        chosen: &Candidate,
        asked: Option<Amount>,
    ) -> Result<(Amount, u32), Failure> {
        let (whole, claim) = (chosen.original.amount, self.reasoned.signing.idempotency_key.as_ref());
        let is_next = self.sequence == 0 && claim.is_some();
        if !is_next && (asked.is_some() || self.sequence <= 1) {
            return Ok((asked.unwrap_or(whole), self.sequence));
        }
        let (rest, count) = chosen.rest(client).await?;
        let first = first_request(client, &self.reasoned.signing).await?.iter().find_map(returned_by);
        let (amount, sequence) = match first {
            // Only the return that left nothing was one of all that was left.
            Some((amount, sequence)) if rest.is_zero() && sequence == count => (amount, sequence),
            Some((_, sequence)) => (whole, sequence),
            None => (if rest.is_zero() { whole } else { rest }, count.saturating_add(1)),
        };
        Ok((asked.unwrap_or(amount), if is_next { sequence } else { self.sequence }))
    }

    pub(super) async fn action(
        &self,
        client: &Client,
        book: &AssetBook,
        chosen: &Candidate,
        all: &[Candidate],
    ) -> Result<Action, Failure> {
        let original = &chosen.original;
        let asked = self.amount.as_ref().map(|amount| book.amount(amount, original.asset.as_str())).transpose()?;
        let (amount, sequence) = self.amount_and_sequence(client, chosen, asked).await?;
        let Some(part) = chosen.part.filter(|_| chosen.is_repeat) else {
            return Ok(Action::Return { amount, sequence });
        };
        if client.status().await?.protocol.in_force >= PARTS_SINCE {
            return Ok(Action::ReturnPart { part, amount, sequence });
        }
        // Without its part, only its amount tells the payment from the others.
        let twins =
            all.iter().filter(|each| each.original.key() == original.key() && each.original.amount == original.amount);
        if twins.count() == 1 {
            return Ok(Action::Return { amount, sequence });
        }
        Err(Failure::usage(format!(
            "{} has an identical twin, so its return needs protocol {PARTS_SINCE}",
            chosen.describe(book)
        ))
        .hint("give the amount back with a new payment, or wait until the network is upgraded"))
    }
}

/// The amount and the number of a return.
fn returned_by(instruction: &Instruction) -> Option<(Amount, u32)> {
    let Instruction::PaymentReturn(own) = instruction else { return None };
    match own.action {
        Action::Return { amount, sequence } | Action::ReturnPart { amount, sequence, .. } => Some((amount, sequence)),
        Action::Recall => None,
    }
}
