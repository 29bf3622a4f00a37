//! The terms of the search index by which the duplicate check finds payments.
//!
//! Each term begins with bytes of its payer and its payee, so that the lookups for a file are close together in the index.

use crate::history::terms::term;
use syndic_api_schema::duplicates::identities::mentions;
use syndic_api_schema::duplicates::spelling::{fold, invoice_reference};
use syndic_storage::Term;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Encode;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::hash::Digest;
use syndic_types::payment_record::{Payment, PaymentKind};

/// The terms of the payments from one account to another; or to none, for a distribution.
pub(crate) struct Between {
    parties: (AccountId, Option<AccountId>),
    start: [u8; 4],
}

impl Between {
    pub(crate) fn new(payer: AccountId, payee: Option<AccountId>) -> Self {
        let [one, two, ..] = term(payer);
        let [three, four, ..] = term(payee);
        Self { parties: (payer, payee), start: [one, two, three, four] }
    }

    fn term(&self, of: impl Encode) -> Term {
        let mut bytes = term((self.parties, of));
        bytes.iter_mut().zip(self.start).for_each(|(byte, start)| *byte = start);
        bytes
    }

    /// The payments with this folded invoice reference or order id.
    pub(super) fn named(&self, name: &str) -> Term {
        self.term((0u8, name))
    }

    /// The orders and splits of an amount, with or without an invoice reference, and with or without a remittance text.
    pub(super) fn amounting(&self, money: (AssetCode, u64), has_reference: bool, has_text: bool) -> Term {
        self.term((1u8, money, has_reference, has_text))
    }

    /// The payments with a remittance text.
    pub(super) fn described(&self, text: Digest) -> Term {
        self.term((2u8, text))
    }

    /// The refused payments with an order key.
    pub(crate) fn refused(&self, run: &str, id: &str) -> Term {
        self.term((3u8, fold(run).as_str(), fold(id).as_str()))
    }
}

/// The orders of a run: by their payer, or for collections by the credited account.
pub(super) fn run_term(account: AccountId, run: &str) -> Term {
    term((11u8, account, fold(run).as_str()))
}

/// The payer and the payee of a payment that a new one can duplicate.
pub(super) fn parties(payment: &Payment) -> Option<(AccountId, Option<AccountId>)> {
    let (payer, payee) = payment.originator.zip(payment.beneficiary).filter(|_| !payment.kind.is_reversal())?;
    Some((payer, (payment.kind != PaymentKind::Distribution).then_some(payee)))
}

/// The invoice numbers that a single payment may name. The lines of a payout are found by their ids and whole texts.
pub(super) fn mentions_of(payment: &Payment) -> Vec<String> {
    let references = &payment.references;
    let id = references.end_to_end_id.as_ref().filter(|_| references.order.is_none());
    let text = references.remittance.as_ref().filter(|_| payment.kind != PaymentKind::Payout);
    id.into_iter().chain(text).flat_map(|text| mentions(text)).collect()
}

pub(crate) fn of(payment: &Payment) -> Vec<Term> {
    let references = &payment.references;
    let mut terms = Vec::new();
    let id = references.order.as_ref().map(|order| order.id.as_str());
    let reference = invoice_reference(references.end_to_end_id.as_deref(), id.unwrap_or_default());
    let text = remittance_digest(references.remittance.as_deref());
    let is_order = id.is_some() || payment.kind == PaymentKind::Split;
    let Some((payer, payee)) = parties(payment).filter(|_| is_order || reference.is_some() || text.is_some()) else {
        return terms;
    };
    let between = Between::new(payer, payee);
    terms.extend(reference.iter().chain(&id.map(fold)).map(|name| between.named(name)));
    terms.extend(mentions_of(payment).iter().map(|name| between.named(name)));
    if is_order {
        terms.push(between.amounting((payment.asset, payment.amount.get()), reference.is_some(), text.is_some()));
    }
    terms.extend(text.map(|text| between.described(text)));
    let account = payee.filter(|_| payment.kind == PaymentKind::DirectDebit).unwrap_or(payer);
    terms.extend(references.order.as_ref().map(|order| run_term(account, order.run.as_str())));
    terms
}

/// The decisions that name the payment with this identity.
pub(crate) fn decision_term(identity: &str) -> Term {
    term((12u8, identity))
}
