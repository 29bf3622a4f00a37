//! Notices: messages between two accounts that move no value. A private ledger's gateway carries them to other banks.

use super::Described;
use super::declared::{Declared, Purpose, Visibility};
use super::mandate::MANDATE_REFERENCE_BYTES_MAX;
use super::payment::{ORDER_ID_BYTES_MAX, REASON_BYTES_MAX, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX};
use super::payment_return::REASON_CODE_BYTES_MAX;
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Bytes, Decode, Encode, Text};
use crate::families::refusal::refusals;
use crate::ids::PaymentId;
use crate::numbers::Amount;
use crate::schema::Schema;

/// The longest signed transaction in a pull, in bytes.
pub const PULLED_TRANSFER_BYTES_MAX: usize = 2048;

/// An instruction. The keys of `from` sign.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// Asks the customer's bank to pay a request with a payment code.
    PullCode {
        /// The shop.
        from: AccountId,
        /// The customer.
        to: AccountId,
        /// The currency.
        asset: AssetCode,
        /// The amount.
        amount: Amount,
        /// The shop's payment request.
        request: PaymentId,
        /// The transaction for the customer's ledger, signed by the code's key.
        transfer: Bytes<PULLED_TRANSFER_BYTES_MAX>,
    },
    /// Asks the customer's bank to pay a request under a mandate.
    PullMandate {
        /// The creditor.
        from: AccountId,
        /// The customer.
        to: AccountId,
        /// The currency.
        asset: AssetCode,
        /// The amount.
        amount: Amount,
        /// The creditor's payment request.
        request: PaymentId,
        /// The mandate's reference.
        mandate: Text<MANDATE_REFERENCE_BYTES_MAX>,
        /// The run of the collection's order key.
        run: Text<RUN_LABEL_BYTES_MAX>,
        /// The order id.
        order: Text<ORDER_ID_BYTES_MAX>,
        /// The creditor's reference.
        end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
        /// A text for the customer.
        remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
    },
    /// Declines a recall or a pull.
    Refuse {
        /// The account that was asked.
        from: AccountId,
        /// The account that asked.
        to: AccountId,
        /// The currency.
        asset: AssetCode,
        /// The UETR of the recalled payment, or of the pull.
        original: [u8; 16],
        /// The ISO 20022 reason code.
        code: Text<REASON_CODE_BYTES_MAX>,
        /// The explanation; empty for none.
        reason: Text<REASON_BYTES_MAX>,
    },
}

impl Instruction {
    /// The sender, the recipient and the currency.
    pub const fn heading(&self) -> (AccountId, AccountId, AssetCode) {
        let (Self::PullCode { from, to, asset, .. }
        | Self::PullMandate { from, to, asset, .. }
        | Self::Refuse { from, to, asset, .. }) = *self;
        (from, to, asset)
    }
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        5
    }

    fn steps(&self) -> usize {
        1
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::Bilateral
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        None
    }
}

/// There are none: only the history has notices.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub enum Key {}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum State {}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The customer could not pay the pull's request.
    RequestDiffers,
}

refusals! { Refusal, _money;
    RequestDiffers => "pull_request_differs", Permanent, Public,
        "a pull must name a request of its sender for the same amount, which the customer can pay once";
}

/// There are none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {}
