//! The idempotency keys of a refund: the caller's own, and a fingerprint that only the same request claims.
//!
//! Ledgers hold two kinds of fingerprint, and the command line claims none. Each entrance keeps its kind, and recognises a refund that
//! another entrance made under the same key.

use super::ledger_lines::Content;
use super::refund_parts::{MoneyLeft, Parts, Reason};
use crate::Service;
use crate::failure::Failure;
use syndic_api_schema::tenders::RefundQuery;
use syndic_rules::returns::Deliveries;
use syndic_types::families::idempotency::{self, Instruction as Claim};
use syndic_types::families::payment_return::{self, Action};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

/// The keys of one request.
pub(super) struct Keys<'a> {
    key: Claim,
    query: &'a RefundQuery,
    parts: &'a Parts,
}

impl<'a> Keys<'a> {
    /// None without an idempotency key.
    pub(super) fn of(query: &'a RefundQuery, parts: &'a Parts) -> Option<Self> {
        Some(Self { key: claim(query, query.idempotency_key.as_ref()?.0.as_str())?, query, parts })
    }

    fn asked(&self) -> Option<u64> {
        self.query.amount.map(|amount| amount.0)
    }

    /// The fingerprint of a refund to all parts.
    fn of_refund(&self) -> Option<Claim> {
        let request = ("refund", self.key.text().as_str(), self.parts.id, self.asked());
        let fingerprint = match self.parts.money.as_ref().and_then(|money| money.part) {
            Some(part) => hash::hash_of(Context::Name, &(request, part)),
            None => hash::hash_of(Context::Name, &request),
        };
        claim(self.query, &fingerprint.to_string())
    }

    /// The fingerprint of the return of one payment. It has no number, and has never had the end-to-end id.
    fn of_return(&self, reason: Reason) -> Option<Claim> {
        let mut timeless = self.parts.money.as_ref()?.numbered(Amount::new(self.asked().unwrap_or(0)), 0, reason);
        timeless.original.end_to_end_id = None;
        claim(
            self.query,
            &idempotency::fingerprint(vec![Instruction::from(self.key.clone()), timeless.into()]).to_string(),
        )
    }

    pub(super) fn claims(&self, reason: &Reason) -> Vec<Instruction> {
        let is_return = self.query.only_payment == Some(true);
        let fingerprint = if is_return { self.of_return(reason.clone()) } else { self.of_refund() };
        std::iter::once(self.key.clone()).chain(fingerprint).map(Into::into).collect()
    }

    /// The transaction that has used the key, and whether it made this refund. `has_hidden_words` says that the request has words
    /// which `reason` lacks; an earlier attempt may have published them.
    pub(super) fn first_use(
        &self,
        service: &Service,
        (reason, has_hidden_words): (&Reason, bool),
        deliveries: Option<&Deliveries>,
    ) -> Result<Option<(TransactionId, bool)>, Failure> {
        let Some(first) = service.first_use(&self.key)? else { return Ok(None) };
        let instructions = Content::read(service, first)?.map(|content| content.instructions).unwrap_or_default();
        let made = instructions.iter().find_map(|each| match each {
            Instruction::PaymentReturn(own) => Some(own),
            _ => None,
        });
        let mut fingerprints = Vec::from_iter(self.of_refund());
        let is_return = self.query.only_payment == Some(true);
        // A return of all the money is no full refund if vouchers or points paid too.
        if is_return || self.asked().is_some() || self.parts.all.len() == 1 || self.parts.left() == 0 {
            let stated = made.and_then(|own| match (is_return, has_hidden_words) {
                (false, _) => Some((own.code.clone(), own.reason.clone())),
                (true, true) => Some((reason.0.clone(), own.reason.clone())),
                (true, false) => None,
            });
            fingerprints.extend(std::iter::once(reason.clone()).chain(stated).filter_map(|own| self.of_return(own)));
        }
        for fingerprint in fingerprints {
            if service.first_use(&fingerprint)? == Some(first) {
                return Ok(Some((first, true)));
            }
        }
        let is_attempt = deliveries.is_some_and(|all| all.attempt_in(first).is_some());
        let has_fingerprint =
            instructions.iter().filter(|each| matches!(each, Instruction::Idempotency(_))).count() > 1;
        Ok(Some((first, !has_fingerprint && made.is_some_and(|own| self.is_asked_for(own, is_attempt)))))
    }

    /// A later attempt of a failed return names the payment in which that came back.
    fn is_asked_for(&self, made: &payment_return::Instruction, is_attempt: bool) -> bool {
        let (amount, part) = match made.action {
            Action::Return { amount, .. } => (amount, None),
            Action::ReturnPart { amount, part, .. } => (amount, Some(part)),
            Action::Recall => return false,
        };
        let is_named = |money: &MoneyLeft| (money.original.key(), money.part) == (made.original.key(), part);
        (is_attempt || self.parts.money.as_ref().is_some_and(is_named))
            && self.asked().map_or(self.parts.left() == 0, |asked| asked == amount.get())
    }
}

fn claim(query: &RefundQuery, key: &str) -> Option<Claim> {
    Some(Claim::new(Actor::Account(query.account.0), query.key_date.as_ref().map(|date| date.0), key.parse().ok()?))
}
