//! Direct payments between an account of this ledger and a customer in a bank's own books.
//!
//! A *direct credit* goes from the bank's settlement account to the account, and a *deposit* the other way. The customer is
//! named only in a sealed line, about which the ledger checks nothing but its readers.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Referenced, Visibility};
use super::interbank::CODE_BYTES;
use super::payment::ORDER_ID_BYTES_MAX;
use super::sealed::Note;
use crate::account::{AccountId, AccountNumber};
use crate::asset::AssetCode;
use crate::codec::{Bytes, Decode, Encode, Text, Version};
use crate::families::refusal::refusals;
use crate::hash::{self, Context, Digest};
use crate::ids::PaymentId;
use crate::institution::InstitutionCode;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;
use crate::signature::PublicKey;
use crate::time_text::utc;

/// The longest encrypted line, in bytes.
pub const BODY_BYTES_MAX: usize = 48 * 1024;
/// The longest that a deposit stays open, in milliseconds.
pub const LIFETIME_MAX: u64 = 7 * 24 * 60 * 60 * 1000;
/// The reason code of a deposit that its bank did not answer in time.
pub const EXPIRED_CODE: &str = "AB05";
/// The tag of [`Key::Open`]. Internal to Syndic's crates.
#[doc(hidden)]
pub const OPEN_TAG: u8 = 1;

/// The bytes of a UETR.
pub type UetrBytes = [u8; 16];
/// An ISO 20022 reason code.
pub type Code = Text<CODE_BYTES>;

/// The UETR of a deposit, or of a return or recall that is delivered to a bank. No payer can choose it.
pub fn uetr_of(id: PaymentId) -> UetrBytes {
    let digest = hash::hash_of(Context::Name, &("direct", id));
    version_4(digest.as_bytes().first_chunk().copied().unwrap_or_default())
}

/// Sets the version and variant bits that a UETR must have. Internal to Syndic's crates.
#[doc(hidden)]
pub const fn version_4(mut bytes: UetrBytes) -> UetrBytes {
    bytes[6] = (bytes[6] & 0x0f) | 0x40;
    bytes[8] = (bytes[8] & 0x3f) | 0x80;
    bytes
}

/// The id under which a gift lists the claim of a bank's customer. It has 18 digits, and is no account.
pub fn pseudonym(bank: InstitutionCode, claimant: Digest) -> AccountId {
    const NUMBERS: u64 = 100_000_000_000_000_000;
    let digest = hash::hash_of(Context::Name, &("claimant", claimant));
    let number = u64::from_be_bytes(digest.as_bytes().first_chunk().copied().unwrap_or_default());
    let number = number.checked_rem(NUMBERS).unwrap_or_default().saturating_add(NUMBERS);
    AccountId { institution: bank, number: AccountNumber::from(number) }
}

/// One encrypted line. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct SealedLine {
    /// The body's key, for each reader.
    pub note: Note,
    /// The ciphertext.
    pub body: Bytes<BODY_BYTES_MAX>,
}

/// The kind of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Subject {
    /// A payment; in a delivery, any accepted deposit.
    Payment,
    /// Gives back all or part of a payment.
    Return,
    /// Asks for a payment back. It has no amount.
    Recall,
    /// Declines a recall or a pull. It has no amount.
    Refusal,
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Pays an account from the settlement account `payer`, which signs. The transaction must begin with that bank's bundle to
    /// the payee's bank. A fault of the payee or the request fails only this credit. `original` is the deposit that it returns,
    /// answers or declines, or the credit that it recalls.
    Credit {
        payer: AccountId,
        payee: AccountId,
        currency: AssetCode,
        amount: Amount,
        uetr: [u8; 16],
        subject: Subject,
        original: Option<[u8; 16]>,
        code: Option<Text<CODE_BYTES>>,
        request: Option<PaymentId>,
        line: SealedLine,
    },
    /// Makes a deposit of the transfer before it, which pays the settlement account `payee`. The payer signs. It stays open for
    /// `lasts` milliseconds.
    Deposit { payer: AccountId, payee: AccountId, lasts: u64, line: SealedLine },
    /// A deposit without an amount: a payee enquiry or a pull. The payer signs.
    Message {
        payer: AccountId,
        payee: AccountId,
        currency: AssetCode,
        reference: Text<ORDER_ID_BYTES_MAX>,
        lasts: u64,
        line: SealedLine,
    },
    /// Deposits a share of a gift. The link's key signs. Each `claimant` claims once.
    Claim { gift: PublicKey, claimant: Digest, payee: AccountId, lasts: u64, line: SealedLine },
    /// The bank takes an open deposit for its customer. The settlement account that received it signs.
    Accept { deposit: PaymentId },
    /// The bank sends an open deposit back. The same account signs.
    Reject { deposit: PaymentId, code: Text<CODE_BYTES> },
    /// Sends an expired deposit back. No party signs: nodes send it.
    Expire { deposit: PaymentId },
    /// The payee of a credit declines its recall, and signs.
    Refuse { credit: PaymentId, by: AccountId, code: Text<CODE_BYTES> },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        5
    }

    fn steps(&self) -> usize {
        3
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::AllParties
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        let sent_back = |deposit: PaymentId, code: &'a str| Purpose {
            original: Some((deposit, None)),
            reason_code: Some(code),
            ..Purpose::of(PaymentKind::Return)
        };
        match self {
            Instruction::Credit { request: Some(request), .. } => {
                Some(Purpose::stored(PaymentKind::Request, Referenced::Request(*request)))
            }
            Instruction::Credit { subject, original, code, .. } => Some(Purpose {
                referenced: original.map(Referenced::Deposit),
                reason_code: code.as_ref().map(Text::as_str),
                ..Purpose::of(if *subject == Subject::Return { PaymentKind::Return } else { PaymentKind::Transfer })
            }),
            Instruction::Claim { gift, .. } => Some(Purpose::stored(PaymentKind::Gift, Referenced::Gift(*gift))),
            Instruction::Reject { deposit, code } => Some(sent_back(*deposit, code.as_str())),
            Instruction::Expire { deposit } => Some(sent_back(*deposit, EXPIRED_CODE)),
            Instruction::Deposit { .. }
            | Instruction::Message { .. }
            | Instruction::Accept { .. }
            | Instruction::Refuse { .. } => None,
        }
    }
}

/// A state key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {
    /// A deposit, by its UETR.
    Deposit([u8; 16]),
    /// Lists an open deposit under its bank.
    Open(InstitutionCode, [u8; 16]),
    /// The number of an account's open deposits, if it has any.
    Depositor(AccountId),
    /// The number of deliveries to a bank. It is never deleted.
    Deliveries(InstitutionCode),
    /// A credit that was paid, by its instruction.
    Credit(PaymentId),
    /// The UETR of such a credit, under its sender.
    Used(InstitutionCode, [u8; 16]),
}

/// The status of a deposit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Status {
    /// The bank has not answered. The amount is reserved in its settlement account.
    Open,
    /// The bank took it for its customer.
    Accepted,
    /// It went back to the payer.
    Rejected,
}

/// A deposit. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Deposit {
    /// The format.
    pub version: Version<1>,
    /// Its transfer, claim or message.
    pub id: PaymentId,
    /// The instruction that has its line.
    pub sealed: PaymentId,
    /// The account that paid.
    pub payer: AccountId,
    /// The settlement account.
    pub payee: AccountId,
    /// The currency.
    pub currency: AssetCode,
    /// The amount; zero for a message.
    pub amount: Amount,
    /// The reserved amount: all of it until it closes, or until a claw-back ends the reservation.
    pub reserved: Amount,
    /// The transfer's end-to-end id, or the message's reference.
    pub reference: Text<ORDER_ID_BYTES_MAX>,
    /// When it expires (exclusive).
    pub expires: Timestamp,
    /// Its status.
    pub status: Status,
    /// The reason of its rejection, or of the last return.
    pub code: Option<Text<CODE_BYTES>>,
    /// How much credits have returned since it was accepted.
    pub returned: Amount,
    /// Whether a recall awaits its answer.
    pub is_recalled: bool,
    /// The reason for which its pull or its last recall was declined.
    pub refusal: Option<Text<CODE_BYTES>>,
    /// The last credit that returned it, or paid its pull.
    pub answer: Option<PaymentId>,
    /// Until when it is kept once it has closed (exclusive).
    pub until: Timestamp,
}

/// A direct credit that was paid. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub struct Credit {
    /// The format.
    pub version: Version<1>,
    /// The settlement account.
    pub payer: AccountId,
    /// The account that was paid.
    pub payee: AccountId,
    /// The currency.
    pub currency: AssetCode,
    /// The amount.
    pub amount: Amount,
    /// Its UETR.
    pub uetr: [u8; 16],
    /// Whether a recall awaits its answer.
    pub is_recalled: bool,
    /// Until when it is kept (exclusive).
    pub until: Timestamp,
}

/// A state entry.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {
    /// Of [`Key::Deposit`].
    Deposit(Deposit),
    /// Of [`Key::Open`].
    Open,
    /// Of [`Key::Depositor`] and [`Key::Deliveries`].
    Count(u64),
    /// Of [`Key::Credit`].
    Credit(Credit),
    /// Of [`Key::Used`]: the credit's instruction.
    Used(PaymentId),
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The instruction can't work.
    Malformed,
    /// This account is not its bank's settlement account in the currency.
    NotSettlementAccount(AccountId),
    /// The line is not sealed to this bank and its auditor.
    WrongReaders(InstitutionCode),
    /// There is no such deposit.
    NoDeposit,
    /// The deposit is closed.
    Closed,
    /// The deposit expired at this time.
    Expired(Timestamp),
    /// The deposit is open until this time.
    StillOpen(Timestamp),
    /// The account has open deposits, which may still come back.
    HasDeposits(AccountId),
    /// No recall of this credit to this account awaits an answer.
    NoRecall,
}

refusals! { Refusal, _money;
    Malformed => "direct_malformed", Permanent, Public,
        "invalid direct payment: a credit follows its bank's bundle and fits its subject; a deposit follows a transfer of an \
         exact amount that is not refundable, and lasts at most 7 days; a reason code is four capital letters or digits";
    NotSettlementAccount(account) => "direct_not_settlement_account", Transient, Public,
        "{account} is not its bank's settlement account in this currency";
    WrongReaders(bank) => "direct_wrong_readers", Transient, Public,
        "the line must be sealed to the published keys of {bank} and its auditor";
    NoDeposit => "direct_no_deposit", Transient, Public, "there is no such deposit";
    Closed => "direct_deposit_closed", Permanent, Public, "the deposit was already accepted or sent back";
    Expired(expires) => "direct_deposit_expired", Permanent, Public,
        "the deposit expired at {expires}", expires = utc(*expires);
    StillOpen(expires) => "direct_deposit_open", Transient, Public,
        "the payee's bank has until {expires} to accept or reject the deposit", expires = utc(*expires);
    HasDeposits(account) => "direct_deposits_open", Transient, Public,
        "{account} has payments that another bank may still send back; retry when they have closed";
    NoRecall => "direct_no_recall", Transient, Public, "no recall of this payment to this account awaits an answer";
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A credit was made, or failed for the reason `code`.
    Credited { payer: AccountId, payee: AccountId, code: Option<Text<CODE_BYTES>> },
    /// A deposit was opened. The event's instruction has its line.
    Opened {
        deposit: PaymentId,
        payer: AccountId,
        payee: AccountId,
        currency: AssetCode,
        amount: Amount,
        expires: Timestamp,
    },
    /// A deposit was accepted, or went back for the reason `code`.
    Closed {
        deposit: PaymentId,
        payer: AccountId,
        payee: AccountId,
        currency: AssetCode,
        code: Option<Text<CODE_BYTES>>,
    },
    /// The bank of the settlement account `payee` must book something for a customer: an accepted deposit, its recall, the
    /// return of a credit, or the refusal to return it.
    ///
    /// `payment` is that deposit or credit, and `sealed` the instruction with its line. A
    /// bank's deliveries are numbered from 1.
    Delivered {
        delivery: u64,
        subject: Subject,
        payment: PaymentId,
        sealed: PaymentId,
        payer: AccountId,
        payee: AccountId,
        currency: AssetCode,
        amount: Amount,
        code: Option<Text<CODE_BYTES>>,
    },
}
