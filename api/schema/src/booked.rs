//! The codec of a gateway's bookings on a private ledger. Internal: shared by the gateway, the API and the audit.
//!
//! - the texts are stored for good, and gateways of release 0.3.0 read and write them too, so their layout never changes;
//! - a text counts only in a payment that the gateway signed, which the caller checks;
//! - a payer's text enters a line only through [`ReturnText::escape`].

use crate::gateway::OutboundId;
use crate::payment_record::PaymentRecord;
use crate::reason::Reason;
use crate::uetr::Uetr;
use std::fmt;
use std::str::FromStr;
use syndic_types::account::AccountId;
use syndic_types::codec::Text;
use syndic_types::institution::InstitutionCode;
use syndic_types::transaction::TransactionId;

/// The number of a bank's position account.
pub const POSITION_NUMBER: u64 = 9_999_999_999_999_999_901;

/// The account that mirrors a bank's interbank position on its private ledger.
pub fn position_account(bank: InstitutionCode) -> AccountId {
    syndic_types::families::staff::position_account(bank)
}

/// The idempotency key of an outcome. It has the UETR that derives from the payment's id, because a return that is queued
/// again keeps its line's UETR.
pub fn outcome_key(payment: Uetr) -> String {
    format!("out {payment}")
}

/// The payment of an [`outcome_key`].
pub fn read_outcome_key(key: &str) -> Option<Uetr> {
    key.strip_prefix("out ")?.parse().ok()
}

/// The outcome of an outgoing payment, as the first payment of its booking states it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BookedOutcome {
    /// The amount went to the position account.
    Settled {
        /// The outgoing payment.
        payment: OutboundId,
        /// The shared transaction that closed its bundle.
        shared: TransactionId,
    },
    /// The amount went to the payer or to suspense.
    Refunded {
        /// Why it was not settled.
        reason: Reason,
        /// The payer, if the amount went to suspense instead.
        owner: Option<AccountId>,
        /// The shared transaction that closed its bundle, unless the asset does not travel.
        shared: Option<TransactionId>,
    },
    /// Some of the points had expired, and the rest went to suspense.
    PartlyExpired,
}

const PARTLY_EXPIRED: &str = "partly expired";

impl BookedOutcome {
    /// Why the payment was not settled.
    pub const fn reason(self) -> Option<Reason> {
        match self {
            Self::Settled { .. } => None,
            Self::Refunded { reason, .. } => Some(reason),
            Self::PartlyExpired => Some(Reason::AM03),
        }
    }

    /// The text of a transfer that books it.
    pub fn text(self) -> String {
        match self.reason() {
            Some(reason) => format!("{reason} {}", self.text_without_code()),
            None => self.text_without_code(),
        }
    }

    /// The text of a ledger return that books it, which has a field for the code.
    pub fn text_without_code(self) -> String {
        match self {
            Self::Settled { payment, shared } => format!("{payment} {shared}"),
            Self::Refunded { reason, owner, shared } => {
                let words = owner.map_or_else(|| reason.meaning().to_owned(), |owner| format!("paid by {owner}"));
                let ending = shared.map(|id| format!("; shared transaction {id}")).unwrap_or_default();
                format!("{words}{ending}")
            }
            Self::PartlyExpired => PARTLY_EXPIRED.to_owned(),
        }
    }

    /// Reads the first payment of a transaction in which the bank's position account claims an [`outcome_key`].
    pub fn read(bank: InstitutionCode, first: &PaymentRecord) -> Option<Self> {
        let is_settled = first.beneficiary.as_ref()?.0 == position_account(bank);
        Self::from_fields(is_settled, first.reason_code.as_deref(), first.remittance.as_deref()?)
    }

    fn from_fields(is_settled: bool, code: Option<&str>, text: &str) -> Option<Self> {
        let (head, rest) = text.split_once(' ').unwrap_or((text, ""));
        let shared = rest.rsplit(' ').next().and_then(|id| id.parse::<TransactionId>().ok());
        if is_settled {
            return Some(Self::Settled { payment: head.parse().ok()?, shared: shared? });
        }
        if rest == PARTLY_EXPIRED {
            return Some(Self::PartlyExpired);
        }
        let owner = rest.strip_prefix("paid by ").and_then(|rest| rest.split(';').next()?.parse::<AccountId>().ok());
        Some(Self::Refunded { reason: code.unwrap_or(head).parse().ok()?, owner, shared })
    }
}

/// The text of a payment line or a transfer that stands for a return: `return of UETR: CODE WORDS`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReturnText<'a> {
    /// The payment of which all or part goes back.
    pub original: Uetr,
    /// Why it does.
    pub reason: Reason,
    /// The explanation, which may be empty.
    pub words: &'a str,
}

impl<'a> ReturnText<'a> {
    /// The return that a text stands for.
    pub fn read(text: &'a str) -> Option<Self> {
        let (original, rest) = Self::split(text)?;
        let rest = rest.strip_prefix(' ')?;
        let (reason, words) = rest.split_once(' ').unwrap_or((rest, ""));
        Some(Self { original, reason: reason.parse().ok()?, words })
    }

    /// Whether a text begins like a return, with or without a valid code.
    pub fn resembles(text: &str) -> bool {
        Self::split(text).is_some()
    }

    /// A payer's text, with a capital first letter if it resembles a return. No release reads that as a return, and it
    /// keeps its length, so nothing is cut.
    pub fn escape<const MAX: usize>(text: Text<MAX>) -> Text<MAX> {
        if !Self::resembles(text.as_str()) {
            return text;
        }
        Text::try_from(text.as_str().replacen('r', "R", 1)).unwrap_or_default()
    }

    fn split(text: &str) -> Option<(Uetr, &str)> {
        let (original, rest) = text.strip_prefix("return of ")?.split_once(':')?;
        Some((original.parse().ok()?, rest))
    }
}

impl fmt::Display for ReturnText<'_> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(format!("return of {}: {} {}", self.original, self.reason, self.words).trim_end())
    }
}

/// The text of an incoming line's payment to suspense.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Parked {
    /// The proxy account of the line's payer.
    pub proxy: AccountId,
    /// The account for which it was meant.
    pub payee: AccountId,
    /// The original and the reason of a return line.
    pub returns: Option<(Uetr, Reason)>,
}

impl Parked {
    /// Reads the text.
    pub fn read(text: &str) -> Option<Self> {
        let (proxy, rest) = text.strip_prefix("from ")?.split_once(" for ")?;
        let (payee, rest) = rest.split_once("; ").unwrap_or((rest, ""));
        let returns = ReturnText::read(rest).map(|text| (text.original, text.reason));
        Some(Self { proxy: proxy.parse().ok()?, payee: payee.parse().ok()?, returns })
    }
}

impl fmt::Display for Parked {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "from {} for {}", self.proxy, self.payee)?;
        let Some((original, reason)) = self.returns else { return Ok(()) };
        write!(formatter, "; {}", ReturnText { original, reason, words: "" })
    }
}

/// What a payment means for a bank's position account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum PositionEntry {
    /// A mint, which adds to the opening balance.
    Funded,
    /// The other bank accepted this outgoing line.
    Settled(Uetr),
    /// This bank accepted this incoming line.
    Received(Uetr),
    /// No gateway made it: for example, a customer paid the account.
    Other,
}

impl PositionEntry {
    /// Classifies a payment of the bank's private ledger; none if it neither debits nor credits the position account.
    pub fn of(bank: InstitutionCode, payment: &PaymentRecord) -> Option<Self> {
        let position = position_account(bank);
        let [from, to] = [&payment.originator, &payment.beneficiary].map(|party| party.as_ref().map(|party| party.0));
        let uetr: Option<Uetr> = payment.end_to_end_id.as_deref().and_then(|id| id.parse().ok());
        match from {
            Some(from) if from == position => Some(uetr.filter(|_| to.is_some()).map_or(Self::Other, Self::Received)),
            _ if to != Some(position) => None,
            None => Some(Self::Funded),
            Some(from) => Some(uetr.filter(|_| from.institution != bank).map_or(Self::Other, Self::Settled)),
        }
    }
}

/// The remittance text of a payment from the suspense account to a proxy account, which makes it a return line:
/// `return REASON UETR PAYEE`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReturnOrder {
    /// Why the payment goes back.
    pub reason: Reason,
    /// The incoming line that could not be credited.
    pub original: Uetr,
    /// The account for which it was meant.
    pub payee: AccountId,
}

impl fmt::Display for ReturnOrder {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "return {} {} {}", self.reason, self.original, self.payee)
    }
}

impl FromStr for ReturnOrder {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let read = || match *text.split(' ').collect::<Vec<_>>().as_slice() {
            ["return", reason, original, payee] => Some(Self {
                reason: reason.parse().ok()?,
                original: original.parse().ok()?,
                payee: payee.parse().ok()?,
            }),
            _ => None,
        };
        read().ok_or("expected `return REASON UETR PAYEE`")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const UETR: &str = "8a562c67-ca16-48ba-b074-65581be6f011";

    #[test]
    fn outcomes_keep_their_stored_texts() {
        let id = "07".repeat(32);
        let shared: TransactionId = id.parse().unwrap();
        let refunded = |owner, shared| BookedOutcome::Refunded { reason: Reason::AC04, owner, shared };
        for (outcome, text) in [
            (
                BookedOutcome::Settled { payment: format!("{id}:1.2").parse().unwrap(), shared },
                format!("{id}:1.2 {id}"),
            ),
            (refunded(None, Some(shared)), format!("AC04 the account is closed; shared transaction {id}")),
            (refunded("AB11-1001".parse::<AccountId>().ok(), None), "AC04 paid by AB11-1001".to_owned()),
            (BookedOutcome::PartlyExpired, "AM03 partly expired".to_owned()),
        ] {
            assert_eq!(outcome.text(), text);
            assert_eq!(BookedOutcome::from_fields(outcome.reason().is_none(), None, &text), Some(outcome));
        }
        let earlier = format!("see the ISO 20022 code list; shared transaction {id}");
        assert_eq!(BookedOutcome::from_fields(false, Some("AC04"), &earlier), Some(refunded(None, Some(shared))));
    }

    #[test]
    fn returns_and_parked_lines_keep_their_stored_texts() {
        let returned = format!("return of {UETR}: AM05 too much");
        assert_eq!(ReturnText::read(&returned).unwrap().to_string(), returned);
        for ending in [String::new(), format!("; return of {UETR}: AM05")] {
            let text = format!("from CD23-2002 for AB11-1001{ending}");
            assert_eq!(Parked::read(&text).unwrap().to_string(), text);
        }
    }

    #[test]
    fn only_a_text_that_resembles_a_return_is_escaped() {
        let escaped = |text: &str| ReturnText::escape::<140>(text.parse().unwrap()).as_str().to_owned();
        let imitation = escaped(&format!("return of {UETR}: AM05 sorry"));
        assert_eq!(imitation, format!("Return of {UETR}: AM05 sorry"));
        assert_eq!(ReturnText::read(&imitation), None);
        assert_eq!(escaped("return of the deposit: 2026"), "return of the deposit: 2026");
    }
}
