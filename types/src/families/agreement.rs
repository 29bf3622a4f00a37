//! Agreements: clauses of the form "when a condition holds, make these payments; otherwise, at the deadline, those".
//!
//! The parties sign the terms, and the last signature reserves the funds. An escrow is an agreement with one party, its payer.

use super::Described;
use super::approval::{PARTIES_MAX, Parties, Signatures, Status, Title};
use super::attestation::Topic;
use super::declared::{Declared, PaymentKind, Purpose, Referenced, Visibility};
use super::mandate::Collection;
use super::payment::{Failure, ORDER_ID_BYTES_MAX};
use crate::account::{AccountId, KEYS_MAX};
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::ids::PaymentId;
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::time_text::utc;
use sha2::{Digest as _, Sha256};
use std::collections::{BTreeMap, BTreeSet};

/// The most clauses of an agreement.
pub const CLAUSES_MAX: usize = 16;
/// The most payments of one branch of a clause.
pub const PAYMENTS_MAX: usize = 8;
/// The most alternatives of a clause, and the most conditions of an alternative.
pub const CONDITIONS_MAX: usize = 4;
/// The most conditions of a whole agreement.
pub const ALL_CONDITIONS_MAX: usize = 32;
/// The largest encoded terms, in bytes.
pub const TERMS_BYTES_MAX: usize = 16 * 1024;
/// The most accounts that sign or are paid.
pub const ACCOUNTS_MAX: usize = PARTIES_MAX + 2 * PAYMENTS_MAX * CLAUSES_MAX;

/// A payment of a clause.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Payment {
    /// The payer, who is a party.
    pub from: AccountId,
    /// The payee.
    pub to: AccountId,
    /// What is paid.
    pub asset: AssetCode,
    /// How much.
    pub amount: Amount,
}

/// Something that becomes true at a time, and stays true.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Condition {
    /// This time has come.
    After { time: Timestamp },
    /// Somebody has revealed the 32 bytes with this SHA-256 hash.
    Preimage { sha256: Digest },
    /// So many of these accounts have approved the clause.
    Approved { by: Parties, at_least: u8 },
    /// An institution has attested a value within these bounds (inclusive), after the first signature.
    Attested { institution: InstitutionCode, topic: Topic, min: u64, max: u64 },
    /// Payments with this end-to-end id have added up to the payment, after the last signature. Before protocol 4, only transfers count.
    Paid { payment: Payment, end_to_end_id: Text<ORDER_ID_BYTES_MAX> },
    /// The earlier clause with this number, from 1, was performed.
    Performed { clause: u8 },
}

/// One clause.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Clause {
    /// The alternatives. The clause is performed when all conditions of one of them hold before the deadline.
    pub when: List<List<Condition, CONDITIONS_MAX>, CONDITIONS_MAX>,
    /// What is paid then, all together or not at all.
    pub then: List<Payment, PAYMENTS_MAX>,
    /// The deadline (exclusive).
    pub deadline: Timestamp,
    /// What is paid if no alternative holds by the deadline.
    pub otherwise: List<Payment, PAYMENTS_MAX>,
    /// An account that may divide the payments of `then` between their payers and payees.
    pub arbiter: Option<AccountId>,
}

impl Clause {
    /// What it reserves of each payer: enough for either branch.
    pub fn reserved(&self) -> BTreeMap<(AccountId, AssetCode), Amount> {
        let mut sums: BTreeMap<_, (Amount, Amount)> = BTreeMap::new();
        for (payments, is_then) in [(&self.then, true), (&self.otherwise, false)] {
            for payment in payments {
                let (then, otherwise) = sums.entry((payment.from, payment.asset)).or_default();
                let sum = if is_then { then } else { otherwise };
                *sum = sum.saturating_add(payment.amount.get());
            }
        }
        sums.into_iter().map(|(holding, (then, otherwise))| (holding, then.max(otherwise))).collect()
    }

    /// Its conditions, of all alternatives.
    pub fn conditions(&self) -> impl Iterator<Item = &Condition> {
        self.when.iter().flatten()
    }

    /// The payments of both branches.
    pub fn payments(&self) -> impl Iterator<Item = &Payment> {
        self.then.iter().chain(&self.otherwise)
    }

    /// Whether an account's approval counts for it.
    pub fn is_approver(&self, account: AccountId) -> bool {
        self.conditions().any(|condition| matches!(condition, Condition::Approved { by, .. } if by.contains(&account)))
    }
}

/// What the parties sign.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Terms {
    /// What it is about.
    pub title: Title,
    /// The parties' reference, which the payments carry as their end-to-end id.
    pub reference: Text<ORDER_ID_BYTES_MAX>,
    /// Who must sign.
    pub parties: Parties,
    /// Until when (exclusive).
    pub sign_by: Timestamp,
    /// The clauses. Each is decided on its own.
    pub clauses: List<Clause, CLAUSES_MAX>,
}

impl Terms {
    /// The id of the agreement.
    pub fn id(&self) -> Digest {
        hash::hash_of(Context::Name, &("agreement", self))
    }

    /// The parties and payees: all of them must agree to end it early.
    pub fn stakeholders(&self) -> BTreeSet<AccountId> {
        let payees = self.clauses.iter().flat_map(Clause::payments).map(|payment| payment.to);
        payees.chain(self.parties.iter().copied()).collect()
    }

    /// The parties, payees, approvers and arbiters.
    pub fn accounts(&self) -> BTreeSet<AccountId> {
        let mut accounts = self.stakeholders();
        for clause in &self.clauses {
            accounts.extend(clause.arbiter);
            for condition in clause.conditions() {
                if let Condition::Approved { by, .. } = condition {
                    accounts.extend(by);
                }
                if let Condition::Paid { payment, .. } = condition {
                    accounts.insert(payment.to);
                }
            }
        }
        accounts
    }

    /// The last deadline.
    pub fn until(&self) -> Timestamp {
        self.clauses.iter().map(|clause| clause.deadline).fold(self.sign_by, Timestamp::max)
    }
}

/// The hash that a [`Condition::Preimage`] names. It is SHA-256, so that other ledgers can use the same secret.
pub fn sha256(preimage: &[u8; 32]) -> Digest {
    Digest::from_bytes(Sha256::digest(preimage).into())
}

/// An instruction. Clauses are numbered from 1.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Some keys of a party sign the terms. The first signature creates the draft.
    Sign { terms: Terms, party: AccountId, keys: List<PublicKey, KEYS_MAX> },
    /// One key of an account withdraws a draft or, from protocol 4 on, its consent to cancel.
    Withdraw { agreement: Digest, party: AccountId },
    /// An account approves a clause.
    Approve { agreement: Digest, clause: u8, by: AccountId },
    /// Anybody reveals a preimage.
    Reveal { agreement: Digest, preimage: [u8; 32] },
    /// The arbiter has a share of each payment made. The rest goes back.
    Divide { agreement: Digest, clause: u8, by: AccountId, basis_points: u16 },
    /// A party or payee agrees to end the agreement.
    Cancel { agreement: Digest, by: AccountId },
    /// Decides the clauses that are due. No party signs: nodes send it.
    Run { agreement: Digest },
    /// The only payee of the open clauses, who pays nothing in them, ends the agreement alone. The funds go back.
    Refund { agreement: Digest, by: AccountId },
}

impl Instruction {
    /// The id of the agreement.
    pub fn agreement(&self) -> Digest {
        match self {
            Self::Sign { terms, .. } => terms.id(),
            Self::Withdraw { agreement, .. }
            | Self::Approve { agreement, .. }
            | Self::Reveal { agreement, .. }
            | Self::Divide { agreement, .. }
            | Self::Cancel { agreement, .. }
            | Self::Refund { agreement, .. }
            | Self::Run { agreement } => *agreement,
        }
    }
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        if let Self::Refund { .. } = self { 4 } else { 3 }
    }

    fn steps(&self) -> usize {
        CLAUSES_MAX * PAYMENTS_MAX
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::AllParties
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        Some(Purpose::stored(PaymentKind::Agreement, Referenced::Agreement(self.agreement())))
    }
}

/// The most refundable direct debits that count towards one expected payment.
pub const HELD_REFUNDS_MAX: usize = 32;

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// An agreement, by its id.
    Agreement(Digest),
    /// A payment that an agreement waits for: its payer, and the hash of its payee, asset and end-to-end id.
    Expected(AccountId, Digest),
    /// Present while the parties of the agreement or contract with this id are counted under [`Key::Party`].
    Counted(Digest),
    /// The number of active agreements and contracts to which an account is a party.
    Party(AccountId),
    /// The arbiter's division of a clause, while a pause delays its payments.
    Award(Digest, u8),
    /// The refund rights of the direct debits that count towards the [`Key::Expected`] with the same fields.
    HeldRefunds(AccountId, Digest),
}

impl Key {
    /// That of a payment which an agreement may wait for.
    pub fn expected(from: AccountId, to: AccountId, asset: AssetCode, end_to_end_id: &str) -> Self {
        Self::Expected(from, hash::hash_of(Context::Name, &("expected payment", to, asset, end_to_end_id)))
    }
}

/// What became of a clause.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Outcome {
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
    /// Nothing was paid: a payment stayed blocked, or the agreement was cancelled.
    Returned,
}

impl Outcome {
    /// Whether the clause still reserves its funds.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Open | Self::Blocked)
    }
}

/// Where a clause stands.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Progress {
    /// What became of it.
    pub outcome: Outcome,
    /// Since when its condition holds, once it is performed or blocked.
    pub met: Option<Timestamp>,
    /// Who has approved it, and when.
    pub approvals: List<(AccountId, Timestamp), { CONDITIONS_MAX * CONDITIONS_MAX * PARTIES_MAX }>,
}

/// An agreement.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Agreement {
    /// The format.
    pub version: Version<1>,
    /// The terms.
    pub terms: Terms,
    /// When it was first signed.
    pub created: Timestamp,
    /// When it was last signed.
    pub signed: Timestamp,
    /// Who has signed.
    pub signatures: Signatures,
    /// Its stage.
    pub status: Status,
    /// Where each clause stands.
    pub clauses: List<Progress, CLAUSES_MAX>,
    /// The preimages that were revealed, and when.
    pub preimages: List<([u8; 32], Timestamp), ALL_CONDITIONS_MAX>,
    /// Who has agreed to end it.
    pub cancelled_by: List<AccountId, ACCOUNTS_MAX>,
    /// When the passing of time next decides something.
    pub due: Timestamp,
}

/// A payment that an active agreement waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Expected {
    /// The format.
    pub version: Version<1>,
    /// What is still to be paid.
    pub left: Amount,
    /// When it was paid in full.
    pub met: Option<Timestamp>,
}

/// A state entry.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Agreement`].
    Agreement(Box<Agreement>),
    /// Of [`Key::Expected`].
    Expected(Expected),
    /// Of [`Key::Counted`]: the parties.
    Counted(Parties),
    /// Of [`Key::Party`]; zero is not stored.
    Party(u64),
    /// Of [`Key::Award`], in basis points.
    Award(u16),
    /// Of [`Key::HeldRefunds`], while a clause waits for the payment.
    HeldRefunds(List<(PaymentId, Collection), HELD_REFUNDS_MAX>),
    /// Of [`Key::HeldRefunds`], once all clauses that waited for the payment are decided.
    NoLongerAwaited,
}

/// What is wrong with terms.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Fault {
    /// There is no party or no clause, or a party is named twice.
    Parties,
    /// They are beyond [`TERMS_BYTES_MAX`] or [`ALL_CONDITIONS_MAX`].
    TooLarge,
    /// A deadline is before the end of signing.
    Deadline,
    /// A payer is no party.
    Payer,
    /// A condition can never hold.
    Condition,
}

impl std::fmt::Display for Fault {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(match self {
            Self::Parties => "it needs at least one clause and one party, and no party twice",
            Self::TooLarge => "it has more than 32 conditions or 16 KiB, or amounts beyond 64 bits",
            Self::Deadline => "a deadline is before the time by which the parties must sign",
            Self::Payer => "an account pays that is not a party",
            Self::Condition => {
                "a condition can never hold: check its time against the deadline, its number of approvals, its bounds, \
                 and that it names an earlier clause"
            }
        })
    }
}

/// Why an instruction about an agreement is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The terms can't work.
    Malformed(Fault),
    /// There is no such agreement.
    Unknown,
    /// This account has no such role in it.
    NoRole(AccountId),
    /// These keys, this approval, this preimage or this cancellation were recorded before.
    Repeated,
    /// All parties have signed already.
    NoDraft,
    /// A party has not signed yet.
    NotActive,
    /// It has ended.
    Ended,
    /// The clause with this number does not exist, is decided, or is past its deadline.
    ClauseClosed(u8),
    /// No open clause has the hash of this preimage.
    WrongPreimage,
    /// Nothing is due before this time.
    NotDue(Timestamp),
    /// An attestation that it waits for was published before the first signature.
    AttestedBefore,
    /// Another agreement waits for the same payment.
    PaymentExpected,
    /// Rounding would change what one side of an exchange gets for its payment.
    UnevenDivision,
    /// This account is not the only payee of the open clauses.
    NotOnlyPayee(AccountId),
    /// An account can't be closed while it is a party to this many active agreements and contracts.
    Party(u64),
}

refusals! { Refusal, _money;
    Malformed(fault) => "agreement_malformed", Permanent, Public, "invalid agreement: {fault}";
    Unknown => "no_agreement", Transient, Public, "there is no such agreement";
    NoRole(account) => "agreement_no_role", Permanent, Public, "the agreement does not name {account} for this step";
    Repeated => "agreement_step_repeated", Permanent, Public, "this signature, approval, secret or cancellation is already recorded";
    NoDraft => "agreement_already_signed", Permanent, Public,
        "all parties have already signed the agreement; only a consent to cancel can still be withdrawn";
    NotActive => "agreement_not_signed", Transient, Public, "not all parties have signed the agreement yet";
    Ended => "agreement_ended", Permanent, Public, "the agreement has ended";
    ClauseClosed(clause) => "agreement_clause_closed", Permanent, Public,
        "clause {clause} does not exist, is already decided, or is past its deadline";
    WrongPreimage => "agreement_wrong_secret", Permanent, Public, "the secret matches no open clause of the agreement";
    NotDue(due) => "agreement_not_due", Transient, Public,
        "no clause of the agreement can be decided now; the next is due, or a blocked one is tried again, at {due}", due = utc(*due);
    AttestedBefore => "agreement_attested_before", Permanent, Public,
        "an attestation that the agreement waits for is already published; use a new topic";
    PaymentExpected => "agreement_payment_expected", Transient, Public,
        "another agreement or clause waits for a payment between the same accounts with the same end-to-end id";
    UnevenDivision => "agreement_division_uneven", Permanent, Public,
        "the clause is an exchange, and this share would leave one side with less than its part: choose a share that divides every payment";
    NotOnlyPayee(account) => "agreement_not_only_payee", Transient, Public,
        "{account} is not the only payee of the open clauses, so all parties and payees must agree to cancel";
    Party(count) => "account_has_agreements", Transient,
        Unscoped("the account cannot be closed: it is a party to an active agreement or contract"),
        "the account cannot be closed: it is a party to {count} active agreement(s) or contract(s)";
}

/// What happened to an agreement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Change {
    /// Keys of the account signed.
    Signed,
    /// The last party signed, and the funds are reserved.
    Activated,
    /// The account approved the clause.
    Approved,
    /// A preimage was revealed.
    Revealed,
    /// The account agreed to end it.
    CancelRequested,
    /// Every clause is decided.
    Completed,
    /// It was withdrawn or ended early.
    Cancelled,
}

/// An event. `accounts` are the parties and payees.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// The agreement changed.
    Changed {
        agreement: Digest,
        accounts: List<AccountId, ACCOUNTS_MAX>,
        change: Change,
        account: Option<AccountId>,
        clause: Option<u8>,
    },
    /// A clause was decided or is blocked. `accounts` are its payers and payees.
    Decided {
        agreement: Digest,
        accounts: List<AccountId, ACCOUNTS_MAX>,
        clause: u8,
        decision: Outcome,
        failure: Option<Failure>,
    },
}
