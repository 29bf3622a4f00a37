//! Bookings: each debit and credit of an account with its counterparty, references and running balance. Statements, searches,
//! journals and reconciliation are all made of them.

use crate::extended::extended;
use crate::families::sealed::SealedNote;
use crate::lookup::Lookup;
use crate::mirror::Written;
use crate::number::Whole;
use crate::payment_details::UnsealedLine;
use crate::payment_record::{Conversion, payer_of};
use crate::refusal::Direction;
use crate::text::{AccountText, AssetText, DigestText, PaymentText};
use serde::{Deserialize, Serialize, Serializer};
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::block::Block;
use syndic_types::families::{payment_return, sealed};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::{Leg, PaymentKind};
use syndic_types::receipt::{Outcome, Receipt};

/// Lists and searches bookings ([`BookingsQuery`], [`BookingPage`]).
pub const BOOKINGS: &str = "/v1/bookings";
/// The evidence for bookings ([`EvidenceRequest`], [`Evidence`]).
pub const PROOF_TRANSACTIONS: &str = "/v1/proofs/transactions";
/// The largest `limit` of a page of bookings.
pub const BOOKINGS_LIMIT_MAX: u32 = 10_000;
/// The most transactions, and the most heights, of one request for evidence.
pub const EVIDENCE_MAX: usize = 100;

/// What made a booking.
#[json]
#[derive(Copy)]
#[serde(rename_all = "kebab-case")]
pub enum BookingKind {
    /// A transfer, a split or the payment of a request.
    Transfer,
    /// A line of a payout.
    Payout,
    /// A payment of a standing order.
    StandingOrder,
    /// A collection under a mandate.
    DirectDebit,
    /// A return or refund by the payee.
    Return,
    /// A collection that the payer took back.
    DirectDebitRefund,
    /// A mint or a burn.
    Issuance,
    /// A payment of an agreement or an escrow.
    Agreement,
    /// A payment of a contract.
    Contract,
    /// One leg of a payment between currencies.
    Fx,
    /// A member's net position in a settlement cycle.
    Settlement,
    /// A dividend, a coupon or the redemption of a security.
    Distribution,
    /// Any other instruction.
    Other,
    /// The node no longer has the transaction's content, so the references are missing.
    Unknown,
}

extended! {
    /// One debit or credit of an account.
    pub struct Booking {
        /// The instruction that made it.
        pub payment: PaymentText,
        /// The height of its block.
        pub height: Whole,
        /// The time of that block, in milliseconds since 1970.
        pub time: Whole,
        /// The account.
        pub account: AccountText,
        /// Whether the account was credited or debited.
        pub direction: Direction,
        /// The asset.
        pub asset: AssetText,
        /// The amount, in minor units.
        pub amount: Whole,
        /// The account's balance afterwards, including what is reserved, in minor units.
        pub balance: Whole,
        /// What made it.
        pub kind: BookingKind,
        /// The other account. The credit that ends a conversion for another account names the originator.
        pub counterparty: Option<AccountText>,
        /// The run of the order key.
        pub run: Option<String>,
        /// The order id.
        pub order: Option<String>,
        /// The end-to-end id, or the reference of a hold, payment request or standing order.
        pub end_to_end_id: Option<String>,
        /// The remittance information, or the reason for a return.
        pub remittance: Option<String>,
        /// The reference of the mandate.
        pub mandate: Option<String>,
        /// The payment that it gives back.
        pub returns: Option<PaymentText>,
        /// The ISO 20022 reason code of a return.
        pub reason_code: Option<String>,
        /// The names and remittance text, if they are sealed.
        pub sealed: Option<SealedNote>,
    }
    struct BookingJson = "BookingJson" {
        /// In a page of bookings: the customer behind the settlement account in `counterparty`, if this node opens its
        /// line.
        unsealed: Option<UnsealedLine>,
    }
    struct BookingView;
}

impl From<BookingJson> for Booking {
    fn from(json: BookingJson) -> Self {
        json.released()
    }
}

impl Serialize for Booking {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        BookingView::of(self).serialize(serializer)
    }
}

/// A booking with the field of its JSON that [`Booking`] cannot hold. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Deserialize)]
#[serde(from = "BookingJson")]
pub struct UnsealedBooking {
    /// The booking.
    pub booking: Booking,
    /// Its line, if the node has opened it.
    pub unsealed: Option<UnsealedLine>,
}

impl UnsealedBooking {
    /// A booking with its line, if that is among some.
    pub fn among(booking: Booking, lines: &[UnsealedLine]) -> Self {
        let unsealed = lines.iter().find(|line| line.describes(booking.payment.0, booking.account.0)).cloned();
        Self { booking, unsealed }
    }
}

impl From<BookingJson> for UnsealedBooking {
    fn from(mut json: BookingJson) -> Self {
        Self { unsealed: json.unsealed.take(), booking: json.released() }
    }
}

impl Serialize for UnsealedBooking {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        BookingView { unsealed: self.unsealed.as_ref(), ..BookingView::of(&self.booking) }.serialize(serializer)
    }
}

impl BookingKind {
    /// That of an instruction's bookings.
    fn of(instruction: &Instruction) -> Self {
        match instruction.purpose().map(|purpose| purpose.kind) {
            Some(PaymentKind::Transfer | PaymentKind::Split | PaymentKind::Request) => Self::Transfer,
            Some(PaymentKind::Payout) => Self::Payout,
            Some(PaymentKind::StandingOrder) => Self::StandingOrder,
            Some(PaymentKind::DirectDebit) => Self::DirectDebit,
            Some(PaymentKind::Return) => Self::Return,
            Some(PaymentKind::DirectDebitRefund) => Self::DirectDebitRefund,
            Some(PaymentKind::Agreement) => Self::Agreement,
            Some(PaymentKind::Contract) => Self::Contract,
            Some(PaymentKind::Settlement) => Self::Settlement,
            Some(PaymentKind::Distribution) => Self::Distribution,
            // Saved statements have the expiry and the conversion of points as `Other`.
            Some(PaymentKind::Mint | PaymentKind::Burn) if !matches!(instruction, Instruction::Policy(_)) => {
                Self::Issuance
            }
            Some(PaymentKind::Conversion) if matches!(instruction, Instruction::Fx(_)) => Self::Fx,
            _ => Self::Other,
        }
    }
}

/// The note that an instruction attaches to the transfer before it.
fn sealed_note(instruction: &Instruction) -> Option<SealedNote> {
    let Instruction::Sealed(own) = instruction else { return None };
    let sealed::Instruction::Attach { payer, payee, note } = &**own else { return None };
    // Any account can put a note to itself behind another's payment.
    (payer != payee).then(|| Written::of(note))
}

impl Booking {
    /// The bookings of a receipt for the accounts that are wanted, in order.
    pub fn all_of(
        block: &Block,
        receipt: &Receipt,
        instructions: Option<&[Instruction]>,
        is_wanted: impl Fn(AccountId) -> bool,
        state: Lookup<'_>,
    ) -> Vec<Self> {
        Self::with_legs(block, receipt, instructions, is_wanted, state)
            .into_iter()
            .map(|(booking, _)| booking)
            .collect()
    }

    /// The same, each with the leg that it books. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn with_legs(
        block: &Block,
        receipt: &Receipt,
        instructions: Option<&[Instruction]>,
        is_wanted: impl Fn(AccountId) -> bool,
        state: Lookup<'_>,
    ) -> Vec<(Self, Leg)> {
        let Outcome::Applied { postings } = &receipt.outcome else { return Vec::new() };
        let mut bookings = Vec::new();
        for own in postings.chunk_by(|one, next| one.instruction == next.instruction) {
            let Some(index) = own.first().map(|posting| posting.instruction) else { continue };
            let instruction = instructions.and_then(|all| all.get(usize::from(index)));
            let kind = instruction.map_or(BookingKind::Unknown, BookingKind::of);
            let is_conversion = match instruction {
                Some(_) => kind == BookingKind::Fx,
                None => Conversion::all_of(receipt).any(|conversion| conversion.instruction == index),
            };
            let (legs, mut references) = (Leg::all_of(own), None);
            // A debit that pays for several credits is booked once for each, before all of them.
            let sides = legs.chunk_by(|one, next| one.postings.0 == next.postings.0).flat_map(|paid| {
                let debits = paid.iter().map(|leg| (leg, Direction::Debit));
                debits.chain(paid.iter().map(|leg| (leg, Direction::Credit)))
            });
            for (leg, direction) in sides {
                let (account, balance, counterparty) = match direction {
                    Direction::Debit => (leg.from, leg.from_balance, leg.to),
                    Direction::Credit => (leg.to, leg.to_balance, payer_of(leg, &legs, is_conversion)),
                };
                let Some(account) = account.filter(|account| is_wanted(*account)) else { continue };
                let known = references
                    .get_or_insert_with(|| instruction.map(|each| state.references(each)).unwrap_or_default());
                let (run, order) =
                    known.order.as_ref().map(|order| (order.run.to_string(), order.id.to_string())).unzip();
                let booking = Self {
                    payment: PaymentText(PaymentId { transaction: receipt.transaction, instruction: index }),
                    height: Whole(block.height.get()),
                    time: Whole(block.timestamp.get()),
                    account: AccountText(account),
                    direction,
                    asset: AssetText(leg.asset),
                    amount: Whole(leg.amount.get()),
                    balance: Whole(balance.get()),
                    kind,
                    counterparty: counterparty.map(AccountText),
                    run,
                    order,
                    end_to_end_id: known.end_to_end_id.clone(),
                    remittance: known.remittance.clone(),
                    mandate: known.mandate.clone(),
                    returns: known.original.map(PaymentText),
                    reason_code: known.reason_code.clone(),
                    sealed: instructions.and_then(|all| sealed_note(all.get(usize::from(index) + 1)?)),
                };
                bookings.push((booking, *leg));
            }
        }
        bookings
    }

    /// The amount with its sign: negative for a debit.
    pub fn signed(&self) -> i128 {
        i128::from(self.amount.0) * if self.direction == Direction::Debit { -1 } else { 1 }
    }

    /// The payment as a return or recall restates it; none for a mint or a burn. A booking does not tell whether it can be
    /// returned: [`crate::payment_record::PaymentRecord::original`] does.
    pub fn original(&self) -> Option<payment_return::Original> {
        let (own, other) = (self.account.0, self.counterparty.as_ref()?.0);
        let (payer, payee) = if self.direction == Direction::Debit { (own, other) } else { (other, own) };
        Some(payment_return::Original {
            id: self.payment.0,
            payer,
            payee,
            asset: self.asset.0,
            amount: Amount::new(self.amount.0),
            time: Timestamp::new(self.time.0),
            end_to_end_id: self.end_to_end_id.as_ref().and_then(|id| id.parse().ok()),
        })
    }
}

/// Which bookings to list. Without `account` and `institution`, each payment is listed once: as its debit if the credential
/// may see that, and otherwise as its credit.
#[json(query)]
#[derive(Default)]
pub struct BookingsQuery {
    /// Only those of this account.
    pub account: Option<AccountText>,
    /// Only those of this institution's accounts.
    pub institution: Option<String>,
    /// Only those of this transaction.
    pub transaction: Option<DigestText>,
    /// Only those with exactly this end-to-end id, and a till's sales for which the cashier typed this number.
    pub end_to_end_id: Option<String>,
    /// Only those with exactly this order id.
    pub order: Option<String>,
    /// Only those of this run.
    pub run: Option<String>,
    /// Only those from or to this account.
    pub counterparty: Option<AccountText>,
    /// Only those in this asset.
    pub asset: Option<AssetText>,
    /// Only those of exactly this amount, in minor units.
    pub amount: Option<Whole>,
    /// Only those from this time on, in milliseconds since 1970.
    pub from: Option<Whole>,
    /// Only those before this time.
    pub until: Option<Whole>,
    /// Whether the newest come first.
    pub newest_first: Option<bool>,
    /// The `next` of the page before.
    pub after: Option<String>,
    /// About how many a page has, at most 10000; the default is 100. A page never ends within a transaction.
    pub limit: Option<u32>,
}

/// A page of bookings. It can be empty even if more pages follow.
#[json]
pub struct BookingPage {
    /// The bookings.
    pub bookings: Vec<Booking>,
    /// Pass it as `after` for the next page. Absent on the last page.
    pub next: Option<String>,
    /// Set if this node lacks history in the range: bookings in blocks up to this height are missing.
    pub missing_through: Option<Whole>,
}

/// A [`BookingPage`] with the lines that the node has opened. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct UnsealedBookingPage {
    /// The bookings.
    pub bookings: Vec<UnsealedBooking>,
    /// The cursor of the following page.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    /// The height up to which bookings are missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing_through: Option<Whole>,
}

impl From<UnsealedBookingPage> for BookingPage {
    fn from(page: UnsealedBookingPage) -> Self {
        let bookings = page.bookings.into_iter().map(|each| each.booking).collect();
        Self { bookings, next: page.next, missing_through: page.missing_through }
    }
}

/// The transactions and blocks to prove.
#[json]
#[serde(deny_unknown_fields)]
pub struct EvidenceRequest {
    /// Up to 100 transactions, oldest first.
    pub transactions: Vec<DigestText>,
    /// Up to 100 heights whose blocks are wanted besides.
    #[serde(default)]
    pub heights: Vec<Whole>,
    /// The epoch of the validator set that the verifier trusts. Defaults to the genesis epoch.
    pub since: Option<Whole>,
}

/// What proves the bookings of one transaction, hex-encoded.
#[json]
pub struct TransactionEvidence {
    /// The proof of its receipt, from the validator set of the proof before it.
    pub proof: String,
    /// Its block, which has the time.
    pub block: String,
    /// Its unsigned content, which has the references, if the node still has it.
    pub content: Option<String>,
}

/// Evidence, in request order.
#[json]
pub struct Evidence {
    /// That of each transaction.
    pub transactions: Vec<TransactionEvidence>,
    /// The blocks at the heights, hex-encoded.
    pub blocks: Vec<String>,
    /// The epoch of the last proof: the `since` of a request that continues this one.
    pub epoch: Whole,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::payment_details::PaymentDetails;

    #[test]
    fn a_note_to_oneself_belongs_to_no_booking() {
        let details = PaymentDetails { payer_name: "Alice".to_owned(), ..PaymentDetails::default() };
        let [alice, bob]: [AccountId; 2] = ["AB11-1001", "CD23-2002"].map(|id| id.parse().unwrap());
        let is_shown = |payee| sealed_note(&details.attach(alice, payee).unwrap().unwrap()).is_some();
        assert_eq!([bob, alice].map(is_shown), [true, false]);
    }
}
