//! Agreements as JSON.

use crate::families::FamilyJson;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Written, mirror, mirrored_family};
use crate::number::Whole;
use crate::payment_failure::PaymentFailure;
use crate::text::{AccountText, DigestText, HexText, PublicKeyText};
use syndic_api_schema_derive::json;
use syndic_types::families::refusal::Money;
mod terms;

pub use terms::{AgreementClause, AgreementCondition, AgreementPayment, AgreementTerms, Wording};

use super::approval::{PartySignature, Stage};
use syndic_types::families::agreement::{self as own, Change, Event, Instruction, Outcome, Refusal};
use syndic_types::numbers::{Amount, Timestamp};

/// Lists agreements ([`super::approval::SignedTermsQuery`], [`AgreementPage`]).
pub const AGREEMENTS: &str = "/v1/agreements";
/// Lists the awards of an agreement that wait to be paid ([`AwardsQuery`], [`Awards`]).
pub const AWARDS: &str = "/v1/agreements/awards";

mirror! {
    /// The instructions. They need protocol 3, except where noted.
    enum InstructionJson = Instruction {
        /// Some keys of a party sign the terms. The first signature creates the draft, and the last reserves the funds.
        #[schema(examples(json!({
            "kind": "agreement-sign", "party": "AB11-1001", "keys":
            ["ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"], "terms": {"title":
            "Deposit", "reference": "flat-12", "parties": ["AB11-1001"], "sign_by": "1798761600000", "clauses":
            [{"when": [[{"kind": "approved", "by": ["AB11-1001"], "at_least": 1}]], "then": [{"from": "AB11-1001",
            "to": "CD23-2002", "asset": "EUR", "amount": "90000"}], "deadline": "1798761600000", "otherwise": []}]}
        })))]
        "agreement-sign" Sign {
            /// The terms.
            terms: AgreementTerms,
            /// The party's account.
            party: AccountText,
            /// The keys of the party that sign now. Each must also sign the transaction.
            keys: Vec<PublicKeyText>,
        }
        /// Withdraws a draft or, from protocol 4 on, the account's consent to cancel. Any one key of the account signs.
        #[schema(examples(json!({
            "kind": "agreement-withdraw", "agreement":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "party": "AB11-1001"
        })))]
        "agreement-withdraw" Withdraw {
            /// The id of the agreement.
            agreement: DigestText,
            /// The party's account.
            party: AccountText,
        }
        /// Approves a clause.
        #[schema(examples(json!({
            "kind": "agreement-approve", "agreement":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "clause": 1, "by": "AB11-1001"
        })))]
        "agreement-approve" Approve {
            /// The id of the agreement.
            agreement: DigestText,
            /// The number of the clause, from 1.
            clause: u8,
            /// The account that approves and signs.
            by: AccountText,
        }
        /// Reveals a secret. Any key may sign.
        #[schema(examples(json!({
            "kind": "agreement-reveal", "agreement":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "preimage":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
        })))]
        "agreement-reveal" Reveal {
            /// The id of the agreement.
            agreement: DigestText,
            /// The secret: 32 bytes.
            preimage: HexText,
        }
        /// Has a share of a clause's payments made, and the rest released. From protocol 4 on, a division during a pause is
        /// recorded, and paid when the pause ends.
        #[schema(examples(json!({
            "kind": "agreement-divide", "agreement":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "clause": 1, "by": "AB11-1001",
            "basis_points": 5000
        })))]
        "agreement-divide" Divide {
            /// The id of the agreement.
            agreement: DigestText,
            /// The number of the clause, from 1.
            clause: u8,
            /// The arbiter, who signs.
            by: AccountText,
            /// The share, from 0 to 10,000.
            basis_points: u16,
        }
        /// Agrees to end the agreement. It ends when all parties and payees have.
        #[schema(examples(json!({
            "kind": "agreement-cancel", "agreement":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "by": "AB11-1001"
        })))]
        "agreement-cancel" Cancel {
            /// The id of the agreement.
            agreement: DigestText,
            /// The party or payee, who signs.
            by: AccountText,
        }
        /// Decides the clauses that are due. Any key may sign; nodes send it by themselves.
        #[schema(examples(json!({
            "kind": "agreement-run", "agreement": "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1"
        })))]
        "agreement-run" Run {
            /// The id of the agreement.
            agreement: DigestText,
        }
        /// Ends the agreement, and returns the reserved funds to their payers. The only payee of the open clauses signs. Needs
        /// protocol 4.
        #[schema(examples(json!({
            "kind": "agreement-refund", "agreement":
            "a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1", "by": "CD23-2002"
        })))]
        "agreement-refund" Refund {
            /// The id of the agreement.
            agreement: DigestText,
            /// The payee, who signs.
            by: AccountText,
        }
    }
}

mirror! {
    /// What happened to an agreement.
    names AgreementChange = Change {
        /// Keys of `account` signed.
        Signed,
        /// The last party signed, and the funds are reserved.
        Activated,
        /// `account` approved `clause`.
        Approved,
        /// A secret was revealed.
        Revealed,
        /// `account` agreed to end it.
        CancelRequested,
        /// Every clause is decided.
        Completed,
        /// It was withdrawn or ended early.
        Cancelled,
    }
}

mirror! {
    /// What became of a clause.
    names ClauseOutcome = Outcome {
        /// Nothing yet.
        Open,
        /// A payment is blocked. It is tried again: that of `then` until the deadline, that of `otherwise` for three days.
        Blocked,
        /// The payments of `then` were made.
        Performed,
        /// The deadline passed, and the payments of `otherwise` were made.
        Lapsed,
        /// The arbiter divided the payments.
        Divided,
        /// Nothing was paid, because a payment stayed blocked or the agreement was cancelled.
        Returned,
    }
}

mirror! { out
    /// The events.
    enum EventJson = Event {
        /// An agreement changed.
        "agreement-changed" Changed {
            /// The id of the agreement.
            agreement: DigestText,
            /// The accounts that are parties to it or are paid by it.
            accounts: Vec<AccountText>,
            /// What happened to the agreement.
            change: AgreementChange,
            /// The account.
            account: Option<AccountText>,
            /// The number of the clause, from 1.
            clause: Option<u8>,
        }
        /// A clause was decided, or is blocked.
        "agreement-decided" Decided {
            /// The id of the agreement.
            agreement: DigestText,
            /// The accounts that are parties to it or are paid by it.
            accounts: Vec<AccountText>,
            /// The number of the clause, from 1.
            clause: u8,
            /// What became of the clause.
            decision: ClauseOutcome,
            /// Why a payment was not made.
            failure: Option<PaymentFailure>,
        }
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        match instruction {
            Instruction::Sign { terms, party, .. } => {
                let sentences = Wording { money, account: &|account| account.to_string() }.terms(terms);
                format!("{party} signs agreement {}: {}", terms.id(), sentences.join(" ").trim_end_matches('.'))
            }
            Instruction::Withdraw { agreement, party } => {
                format!("{party} withdraws the draft of agreement {agreement}, or its consent to cancel it")
            }
            Instruction::Approve { agreement, clause, by } => {
                format!("{by} approves clause {clause} of agreement {agreement}")
            }
            Instruction::Reveal { agreement, .. } => format!("reveal a secret of agreement {agreement}"),
            Instruction::Divide { agreement, clause, by, basis_points } => {
                let share = Amount::new((*basis_points).into()).to_decimal(2);
                format!("arbiter {by} awards {share} % of clause {clause} of agreement {agreement}")
            }
            Instruction::Cancel { agreement, by } => format!("{by} agrees to end agreement {agreement}"),
            Instruction::Run { agreement } => format!("decide the clauses of agreement {agreement} that are due"),
            Instruction::Refund { agreement, by } => {
                format!("{by} gives up all open payments of agreement {agreement}, whose funds return to their payers")
            }
        }
    }

    fn details(_: &Instruction, _: Lookup<'_>) -> Details {
        Details::default()
    }
}

/// Where a clause stands.
#[json]
pub struct ClauseProgress {
    /// What became of it.
    pub outcome: ClauseOutcome,
    /// Who has approved it.
    pub approvals: Vec<AccountText>,
}

/// An agreement.
#[json]
pub struct Agreement {
    /// Its id, which is the hash of its terms.
    pub id: DigestText,
    /// Its stage.
    pub status: Stage,
    /// Its terms.
    pub terms: AgreementTerms,
    /// When it was first signed, in milliseconds since 1970.
    pub created: Whole,
    /// The keys that have signed.
    pub signatures: Vec<PartySignature>,
    /// Where each clause stands.
    pub clauses: Vec<ClauseProgress>,
    /// The secrets that were revealed.
    pub preimages: Vec<HexText>,
    /// Who has agreed to end it early.
    pub cancelled_by: Vec<AccountText>,
}

impl Agreement {
    /// An agreement at a time.
    pub fn of(state: &own::Agreement, now: Timestamp) -> Self {
        let progress = |own: &own::Progress| ClauseProgress {
            outcome: Written::of(&own.outcome),
            approvals: own.approvals.iter().map(|(account, _)| AccountText(*account)).collect(),
        };
        Self {
            id: DigestText(state.terms.id()),
            status: Stage::at(now, state.status, state.terms.sign_by),
            terms: Written::of(&state.terms),
            created: Written::of(&state.created),
            signatures: Written::of(&state.signatures),
            clauses: state.clauses.iter().map(progress).collect(),
            preimages: state.preimages.iter().map(|(preimage, _)| Written::of(preimage)).collect(),
            cancelled_by: Written::of(&state.cancelled_by),
        }
    }
}

/// A page of agreements, in no particular order.
#[json]
pub struct AgreementPage {
    /// The agreements.
    pub agreements: Vec<Agreement>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<DigestText>,
}

/// The agreement whose awards to list.
#[json(query)]
pub struct AwardsQuery {
    /// The id of the agreement.
    pub id: DigestText,
}

/// An arbiter's division of a clause that is blocked, and is paid when the obstacle ends.
#[json]
pub struct Award {
    /// The number of the clause, from 1.
    pub clause: u8,
    /// The payees' share, in hundredths of a per cent.
    pub basis_points: u16,
}

/// The waiting awards of an agreement.
#[json]
pub struct Awards {
    /// The awards, by clause. Empty if the credential may not see the agreement.
    pub awards: Vec<Award>,
}
