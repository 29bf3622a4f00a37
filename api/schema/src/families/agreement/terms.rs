//! The terms of an agreement, as JSON and in sentences.

use crate::families::approval::joined;
use crate::mirror::mirror;
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, IdText, InstitutionText, ReasonText, TopicText, given};
use syndic_types::account::AccountId;
use syndic_types::families::agreement::{Clause, Condition, Payment, Terms};
use syndic_types::families::refusal::Money;
use syndic_types::time_text::utc;

mirror! {
    /// A payment of a clause. Its payer is a party.
    struct AgreementPayment = Payment {
        /// The account that pays.
        from: AccountText,
        /// The account that is paid.
        to: AccountText,
        /// The asset.
        asset: AssetText,
        /// The amount, in minor units.
        amount: Whole,
    }
}

mirror! {
    /// Something that becomes true at a time, and stays true.
    enum AgreementCondition = Condition {
        /// A time has come.
        "after" After {
            /// The time, in milliseconds since 1970.
            time: Whole,
        }
        /// Somebody has revealed a secret of 32 bytes.
        "preimage" Preimage {
            /// The SHA-256 hash of the secret.
            sha256: DigestText,
        }
        /// Enough accounts have approved the clause.
        "approved" Approved {
            /// The accounts, at most 8.
            by: Vec<AccountText>,
            /// How many of them.
            at_least: u8,
        }
        /// An institution has attested a value, after the first signature.
        "attested" Attested {
            /// The institution.
            institution: InstitutionText,
            /// What the attestation is about.
            topic: TopicText,
            /// The lowest value that counts.
            min: Whole,
            /// The highest value that counts.
            max: Whole,
        }
        /// Transfers have added up to a payment, after the last signature.
        "paid" Paid {
            /// The payment.
            payment: AgreementPayment,
            /// The end-to-end id of the transfers.
            end_to_end_id: IdText,
        }
        /// An earlier clause was performed.
        "performed" Performed {
            /// The number of the clause, from 1.
            clause: u8,
        }
    }
}

mirror! {
    /// One clause.
    struct AgreementClause = Clause {
        /// Up to 4 alternatives of up to 4 conditions. All conditions of one alternative must hold before the deadline.
        when: Vec<Vec<AgreementCondition>>,
        /// What is paid then, together or not at all.
        then: Vec<AgreementPayment>,
        /// The deadline (exclusive), in milliseconds since 1970.
        deadline: Whole,
        /// What is paid at the deadline if no alternative holds.
        otherwise: Vec<AgreementPayment>,
        /// An account that may divide the payments of `then`.
        arbiter: Option<AccountText>,
    }
}

mirror! {
    /// What the parties of an agreement sign.
    struct AgreementTerms = Terms {
        /// What it is about.
        title: ReasonText,
        /// The parties' reference, which its payments carry as their end-to-end id.
        reference: IdText,
        /// The accounts that must sign, at most 8.
        parties: Vec<AccountText>,
        /// Until when they can sign (exclusive), in milliseconds since 1970.
        sign_by: Whole,
        /// The clauses, at most 16.
        clauses: Vec<AgreementClause>,
    }
}

/// Writes accounts and amounts for the reader.
pub struct Wording<'a> {
    /// How amounts are written.
    pub money: &'a Money<'a>,
    /// How accounts are written.
    pub account: &'a dyn Fn(AccountId) -> String,
}

impl Wording<'_> {
    fn payments(&self, payments: &[Payment]) -> String {
        let payment = |each: &Payment| {
            format!(
                "{} pays {} to {}",
                (self.account)(each.from),
                self.money.of(each.amount, each.asset),
                (self.account)(each.to)
            )
        };
        if payments.is_empty() { "nothing is paid".to_owned() } else { joined(payments.iter().map(payment), "and") }
    }

    fn condition(&self, condition: &Condition) -> String {
        match condition {
            Condition::After { time } => format!("it is {} or later", utc(*time)),
            Condition::Preimage { sha256 } => format!("somebody reveals the secret with the SHA-256 hash {sha256}"),
            Condition::Approved { by, at_least } => match joined(by.iter().copied().map(self.account), "and") {
                who if by.len() == 1 && *at_least == 1 => format!("{who} approves"),
                who if by.len() == usize::from(*at_least) => format!("{who} approve"),
                who => format!("at least {at_least} of {who} approve"),
            },
            Condition::Attested { institution, topic, min, max } => {
                let values = match (*min, *max) {
                    (min, max) if min == max => format!("the value {min}"),
                    (min, u64::MAX) => format!("a value of at least {min}"),
                    (min, max) => format!("a value from {min} to {max}"),
                };
                format!("institution {institution} attests {topic:?} with {values}")
            }
            Condition::Paid { payment, end_to_end_id } => {
                format!("{} with the end-to-end id {end_to_end_id:?}", self.payments(&[*payment]))
            }
            Condition::Performed { clause } => format!("clause {clause} is performed"),
        }
    }

    /// One clause in sentences.
    pub fn clause(&self, clause: &Clause) -> String {
        let (deadline, then, otherwise) =
            (utc(clause.deadline), self.payments(&clause.then), self.payments(&clause.otherwise));
        let alternatives = clause.when.iter().map(|all| joined(all.iter().map(|each| self.condition(each)), "and"));
        let mut text = if clause.when.is_empty() {
            format!("At {deadline}, {otherwise}.")
        } else if clause.when.iter().any(|all| all.is_empty()) {
            format!("As soon as all parties have signed, {then}.")
        } else {
            let is_paid = clause.when.iter().flatten().any(|each| matches!(each, Condition::Paid { .. }));
            let then = if is_paid && clause.then.is_empty() { "nothing more is paid" } else { &then };
            format!(
                "If {}, before {deadline}, then {then}. Otherwise, at that deadline, {otherwise}.",
                alternatives.collect::<Vec<_>>().join(", or if ")
            )
        };
        if let Some(arbiter) = clause.arbiter.map(self.account) {
            text += &format!(" Until it is decided, the arbiter {arbiter} can award any share of this: {then}.");
        }
        text
    }

    /// All terms, a paragraph each.
    pub fn terms(&self, terms: &Terms) -> Vec<String> {
        let reference = given(&terms.reference).map(|text| format!(" (reference {text:?})")).unwrap_or_default();
        let parties = joined(terms.parties.iter().copied().map(self.account), "and");
        let mut all =
            vec![format!("Agreement {:?}{reference}. {parties} must sign before {}.", terms.title, utc(terms.sign_by))];
        all.extend(
            (1..)
                .zip(&terms.clauses)
                .map(|(number, clause): (u8, _)| format!("Clause {number}: {}", self.clause(clause))),
        );
        let mut reserved = std::collections::BTreeMap::<_, u64>::new();
        for (holding, amount) in terms.clauses.iter().flat_map(Clause::reserved) {
            let sum = reserved.entry(holding).or_default();
            *sum = sum.saturating_add(amount.get());
        }
        let amounts = reserved.iter().map(|((payer, asset), sum)| {
            format!("{} of {}", self.money.of(syndic_types::numbers::Amount::new(*sum), *asset), (self.account)(*payer))
        });
        all.extend((!reserved.is_empty()).then(|| {
            format!(
                "The last signature reserves {}. What a clause does not pay is released when it is decided.",
                joined(amounts, "and")
            )
        }));
        all
    }
}
