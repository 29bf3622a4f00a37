//! The queries about deposits and the sealed lines of direct payments.

use crate::families::payment_return::ReasonCode;
use crate::mirror::{Written, mirror};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, HexText, IdText, InstitutionText, PaymentText};
use syndic_api_schema_derive::json;
use syndic_types::families::direct::{Deposit, Status, uetr_of};

/// Where deposits for a bank's customers go ([`DepositAddressQuery`], [`DepositAddress`]).
pub const DEPOSIT_ADDRESS: &str = "/v1/deposit-address";
/// Lists a bank's open deposits ([`DepositsQuery`], [`DepositPage`]).
pub const DEPOSITS: &str = "/v1/deposits";
/// One deposit ([`DepositStatus`]).
pub const DEPOSIT: &str = "/v1/deposits/{deposit}";
/// The direct payments of a transaction ([`DirectInstructions`]).
pub const DIRECT: &str = "/v1/direct/{id}";
/// The recalls of a direct credit ([`DirectInstructions`]).
pub const DIRECT_RECALLS: &str = "/v1/direct/{id}/recalls";

/// Names a bank and a currency.
#[json(query)]
#[non_exhaustive]
pub struct DepositAddressQuery {
    /// The payee's bank.
    pub bank: InstitutionText,
    /// The currency.
    pub currency: AssetText,
}

/// Where deposits for a bank's customers go.
#[json]
#[doc(hidden)]
pub struct DepositAddress {
    /// The bank's settlement account.
    pub account: AccountText,
    /// The sealing keys of the bank and its auditor. A node that opens sealed lines adds its own bank's key for that
    /// bank's customers and staff.
    pub readers: Vec<HexText>,
}

/// Selects open deposits.
#[json(query)]
#[non_exhaustive]
pub struct DepositsQuery {
    /// The bank that has to answer them.
    pub bank: InstitutionText,
    /// The `next` of the previous page.
    pub after: Option<String>,
}

mirror! {
    /// The status of a deposit.
    #[doc(hidden)]
    names DepositState = Status {
        /// The bank has not answered.
        Open,
        /// The bank took it for its customer.
        Accepted,
        /// It went back to the payer.
        Rejected,
    }
}

/// A payment or a message for a customer in a bank's own books.
#[json]
#[non_exhaustive]
pub struct DepositStatus {
    /// Its transfer, claim or message.
    pub id: PaymentText,
    /// The reference by which the bank knows it.
    pub uetr: crate::text::UetrText,
    /// The instruction with its sealed line.
    pub sealed: PaymentText,
    /// The account that paid.
    pub payer: AccountText,
    /// The bank's settlement account.
    pub payee: AccountText,
    /// The currency.
    pub currency: AssetText,
    /// The amount, in minor units; zero for a message.
    pub amount: Whole,
    /// The transfer's end-to-end id, or the message's reference; may be empty.
    pub reference: IdText,
    /// When it goes back unless the bank has accepted it, in milliseconds since 1970.
    pub expires: Whole,
    /// Its status.
    pub status: DepositState,
    /// The reason for its rejection or its last return, or the answer to a payee enquiry.
    pub code: Option<ReasonCode>,
    /// How much the payee has returned since it was accepted, in minor units.
    pub returned: Whole,
    /// Whether a recall awaits its answer.
    pub recalled: bool,
    /// The reason for which its pull or its last recall was declined.
    pub refusal: Option<ReasonCode>,
    /// The last direct credit that returned it, or paid its pull.
    pub answer: Option<PaymentText>,
}

impl From<&Deposit> for DepositStatus {
    fn from(own: &Deposit) -> Self {
        Self {
            id: PaymentText(own.id),
            uetr: Written::of(&uetr_of(own.id)),
            sealed: PaymentText(own.sealed),
            payer: AccountText(own.payer),
            payee: AccountText(own.payee),
            currency: AssetText(own.currency),
            amount: Written::of(&own.amount),
            reference: Written::of(&own.reference),
            expires: Written::of(&own.expires),
            status: Written::of(&own.status),
            code: Written::of(&own.code),
            returned: Written::of(&own.returned),
            recalled: own.is_recalled,
            refusal: Written::of(&own.refusal),
            answer: Written::of(&own.answer),
        }
    }
}

/// A page of open deposits.
#[json]
#[doc(hidden)]
pub struct DepositPage {
    /// The height at which it was read.
    pub height: Whole,
    /// The time of that block, in milliseconds since 1970.
    pub time: Whole,
    /// The number of the last delivery to the bank; zero if there was none.
    pub deliveries: Whole,
    /// The deposits, in no useful order.
    pub deposits: Vec<DepositStatus>,
    /// The cursor of the following page.
    pub next: Option<String>,
}

/// An instruction of the family `direct`.
#[json]
#[doc(hidden)]
pub struct DirectInstruction {
    /// Its index in the transaction, from 0.
    pub index: u8,
    /// Its wire encoding, without the family's tag.
    pub encoded: HexText,
}

/// The instructions of the family `direct` in an applied transaction.
#[json]
#[doc(hidden)]
pub struct DirectInstructions {
    /// Those that the caller may see.
    pub instructions: Vec<DirectInstruction>,
}

#[doc(hidden)]
impl DepositAddressQuery {
    pub const fn new(bank: InstitutionText, currency: AssetText) -> Self {
        Self { bank, currency }
    }
}

#[doc(hidden)]
impl DepositsQuery {
    pub const fn new(bank: InstitutionText) -> Self {
        Self { bank, after: None }
    }
}
