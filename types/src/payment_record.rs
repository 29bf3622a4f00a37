//! The payment record: one typed payment for every movement of value.
//!
//! The ledger moves value only by posting one debit and then the credits that it pays for, and each instruction declares
//! what its payments are for. The record is a function of those two, so receipts do not grow, and a receipt proof with its
//! transaction proves it. The ledger reads it for `paid` conditions; returns, statements, searches and events do too.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::Text;
pub use crate::families::declared::PaymentKind;
use crate::families::declared::{Purpose, Referenced};
use crate::families::payment::Order;
use crate::families::payment_return::Original;
use crate::families::{agreement, card, contract, direct, hold, interbank};
use crate::ids::{PaymentId, TransactionId};
use crate::instruction::{FamilyInstruction, Instruction};
use crate::numbers::{Amount, Timestamp};
use crate::receipt::{Change, Place, Posting};
use crate::state::{StateKey, StateValue};
use std::collections::BTreeSet;
use std::fmt;

/// Reads the state; gives nothing where it can't.
pub type Reader<'a> = &'a mut dyn FnMut(StateKey) -> Option<StateValue>;

/// The id of one payment, written `TRANSACTION:INSTRUCTION.PART`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PaymentRecordId {
    /// The instruction that made it.
    pub instruction: PaymentId,
    /// Its index among the payments of that instruction, from 0.
    pub part: u16,
}

impl fmt::Display for PaymentRecordId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}.{}", self.instruction, self.part)
    }
}

impl std::str::FromStr for PaymentRecordId {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let parts = text.rsplit_once('.').filter(|(instruction, _)| instruction.contains(':'));
        let id = parts.and_then(|(instruction, part)| instruction.parse().ok().zip(part.parse().ok()));
        let (instruction, part) = id.ok_or("expected a payment id of the form TRANSACTION:INSTRUCTION.PART")?;
        Ok(Self { instruction, part })
    }
}

/// An amount that moved from one place to another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Leg {
    /// The debited account; none for a mint.
    pub from: Option<AccountId>,
    /// The credited account; none for a burn.
    pub to: Option<AccountId>,
    /// The asset.
    pub asset: AssetCode,
    /// The amount.
    pub amount: Amount,
    /// The whole holding of `from` afterwards; for a mint, the supply.
    pub from_balance: Amount,
    /// The whole holding of `to` afterwards; for a burn, the supply.
    pub to_balance: Amount,
    /// The indexes of its debit and its credit among the postings that it was read from.
    pub postings: (usize, usize),
}

impl Leg {
    /// The legs of some postings, in order: one for each credit.
    pub fn all_of(postings: &[Posting]) -> Vec<Self> {
        let account = |place| if let Place::Account(account) = place { Some(account) } else { None };
        let (mut legs, mut debit) = (Vec::new(), None);
        for (index, posting) in postings.iter().enumerate() {
            match (posting.change, &mut debit) {
                (Change::Debit(total), _) => debit = Some((index, posting, total)),
                (Change::Credit(amount), Some((debit_index, debit, left))) => {
                    *left = left.saturating_sub(amount.get());
                    legs.push(Self {
                        from: account(debit.place),
                        to: account(posting.place),
                        asset: posting.asset,
                        amount,
                        from_balance: debit.after.saturating_add(left.get()),
                        to_balance: posting.after,
                        postings: (*debit_index, index),
                    });
                }
                (Change::Credit(_), None) => {}
            }
        }
        legs
    }
}

/// The references of a payment.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct References {
    /// The order key.
    pub order: Option<Order>,
    /// The end-to-end id, or the reference of a hold, request, standing order, agreement or contract.
    pub end_to_end_id: Option<String>,
    /// The remittance information, or the reason for a return.
    pub remittance: Option<String>,
    /// The reference of the mandate.
    pub mandate: Option<String>,
    /// The instruction whose payment it gives back.
    pub original: Option<PaymentId>,
    /// That payment's part, if the return names it. Otherwise it is the instruction's first payment between these parties.
    pub original_part: Option<u16>,
    /// The ISO 20022 reason code of a return.
    pub reason_code: Option<String>,
}

impl References {
    /// Those of an instruction's payments. The ones that only the state has are missing once their entry is deleted.
    pub fn of(instruction: &Instruction, state: Reader<'_>) -> Self {
        instruction.purpose().map(|purpose| Self::of_purpose(purpose, state)).unwrap_or_default()
    }

    fn of_purpose(purpose: Purpose<'_>, state: Reader<'_>) -> Self {
        let (end_to_end_id, remittance) = purpose.referenced.and_then(|entry| stored(entry, state)).unwrap_or_default();
        let returned = match (purpose.kind, purpose.referenced) {
            (PaymentKind::Return, Some(Referenced::Deposit(uetr))) => deposit(uetr, state).map(|found| found.id),
            _ => None,
        };
        Self {
            order: purpose.order.cloned(),
            end_to_end_id: purpose.end_to_end_id.map(Into::into).or(end_to_end_id),
            remittance: purpose.remittance.map(Into::into).or(remittance),
            mandate: purpose.mandate.map(Into::into),
            original: purpose.original.map(|(id, _)| id).or(returned),
            original_part: purpose.original.and_then(|(_, part)| part),
            reason_code: purpose.reason_code.map(Into::into),
        }
    }
}

fn deposit(uetr: direct::UetrBytes, state: Reader<'_>) -> Option<direct::Deposit> {
    let StateValue::Direct(entry) = state(StateKey::Direct(direct::Key::Deposit(uetr)))? else { return None };
    if let direct::State::Deposit(found) = *entry { Some(found) } else { None }
}

/// The end-to-end id and the remittance information that an entry has.
fn stored(entry: Referenced, state: Reader<'_>) -> Option<(Option<String>, Option<String>)> {
    fn text<const MAX: usize>(text: &Text<MAX>) -> Option<String> {
        Some(text.as_str()).filter(|text| !text.is_empty()).map(Into::into)
    }
    match entry {
        Referenced::Hold(key) => {
            let StateValue::Hold(state) = state(StateKey::Hold(key))? else { return None };
            let hold::State::Hold(hold) = *state else { return None };
            Some((None, text(&hold.terms.remittance)))
        }
        Referenced::Agreement(id) => {
            let key = StateKey::Agreement(agreement::Key::Agreement(id));
            let StateValue::Agreement(state) = state(key)? else { return None };
            let agreement::State::Agreement(found) = *state else { return None };
            Some((text(&found.terms.reference), text(&found.terms.title)))
        }
        Referenced::Contract(id) => {
            let key = StateKey::Contract(contract::Key::Contract(id));
            let StateValue::Contract(state) = state(key)? else { return None };
            let contract::State::Contract(found) = *state else { return None };
            Some((text(&found.terms.reference), text(&found.terms.title)))
        }
        Referenced::Request(id) => {
            let StateValue::Request(found) = state(StateKey::Request(id))? else { return None };
            Some((text(&found.request.reference), text(&found.request.note)))
        }
        Referenced::Offer(id) => {
            let StateValue::Offer(found) = state(StateKey::Offer(id))? else { return None };
            Some((None, text(&found.offer.note)))
        }
        Referenced::Deposit(uetr) => Some((text(&deposit(uetr, state)?.reference), None)),
        Referenced::Gift(key) => {
            if let Some(StateValue::Card(found)) = state(StateKey::Card(card::Key::Card(key))) {
                return Some((None, text(&found.paper()?.note)));
            }
            let StateValue::Gift(found) = state(StateKey::Gift(key))? else { return None };
            Some((None, text(&found.note)))
        }
    }
}

/// A payment.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Payment {
    /// Its id.
    pub id: PaymentRecordId,
    /// Its kind.
    pub kind: PaymentKind,
    /// The account whose funds were paid; none for a mint.
    pub originator: Option<AccountId>,
    /// The account for which they were meant; none for a burn.
    pub beneficiary: Option<AccountId>,
    /// The asset that the beneficiary received.
    pub asset: AssetCode,
    /// The amount that the beneficiary received.
    pub amount: Amount,
    /// Its movements, in order. A conversion has several, and so has a voucher's payment through a clearing.
    pub legs: Vec<Leg>,
    /// Its references.
    pub references: References,
    /// Whether an earlier payment of its instruction has the same originator, beneficiary and asset. Its return must then
    /// name its part.
    pub is_repeat: bool,
    /// Whether the originator is a settlement account that pays for customers in its bank's own books: in a direct credit or
    /// a bundle. Reversals are not marked.
    pub is_from_customer: bool,
    /// Whether the beneficiary is a settlement account that receives it for such customers: in a deposit or a bundle.
    /// Reversals are not marked.
    pub is_to_customer: bool,
}

/// The sides of an instruction's payments on which a settlement account stands for its bank's customers.
#[derive(Clone, Copy)]
struct CustomerSides {
    payer: bool,
    payee: bool,
}

impl CustomerSides {
    fn of(instructions: &[Instruction], index: usize) -> Self {
        use FamilyInstruction::{Direct, Interbank};
        let own = instructions.get(index).map(Instruction::family);
        let next = instructions.get(index.saturating_add(1)).map(Instruction::family);
        let is_bundle = matches!(own, Some(Interbank(interbank::Instruction::Accept { .. })));
        let is_credit =
            matches!(own, Some(Direct(direct::Instruction::Credit { subject: direct::Subject::Payment, .. })));
        // A deposit follows the transfer that pays it.
        let is_deposit = matches!(next, Some(Direct(direct::Instruction::Deposit { .. })))
            || matches!(own, Some(Direct(direct::Instruction::Claim { .. })));
        Self { payer: is_bundle || is_credit, payee: is_bundle || is_deposit }
    }
}

impl Payment {
    /// The payments of an applied transaction, in order.
    pub fn all_of(
        transaction: TransactionId,
        postings: &[Posting],
        instructions: &[Instruction],
        state: Reader<'_>,
    ) -> Vec<Self> {
        let (legs, mut payments) = (Leg::all_of(postings), Vec::new());
        let place = |leg: &Leg| postings.get(leg.postings.1).map_or(u8::MAX, |credit| credit.instruction);
        for own in legs.chunk_by(|one, next| place(one) == place(next)) {
            let id = PaymentId { transaction, instruction: own.first().map_or(u8::MAX, place) };
            let index = usize::from(id.instruction);
            if let Some(purpose) = instructions.get(index).and_then(Instruction::purpose) {
                let sides = CustomerSides::of(instructions, index);
                payments.extend(Self::of_instruction(id, own, purpose, sides, state));
            }
        }
        payments
    }

    fn of_instruction(
        instruction: PaymentId,
        legs: &[Leg],
        purpose: Purpose<'_>,
        sides: CustomerSides,
        state: Reader<'_>,
    ) -> Vec<Self> {
        let declared = purpose.kind;
        let references = References::of_purpose(purpose, state);
        let is_between_accounts = |leg: &Leg| leg.from.is_some() && leg.to.is_some();
        let continues = |leg: &Leg, next: &Leg| {
            declared == PaymentKind::Conversion
                || declared == PaymentKind::Voucher && is_between_accounts(leg) && is_between_accounts(next)
        };
        let mut seen = BTreeSet::new();
        let payment = |(part, legs): (u16, &[Leg])| {
            let (originator, last) = (legs.first()?.from, legs.last()?);
            let kind = match (originator, last.to) {
                (None, _) => PaymentKind::Mint,
                (_, None) => PaymentKind::Burn,
                (Some(_), Some(_)) => declared,
            };
            Some(Self {
                id: PaymentRecordId { instruction, part },
                kind,
                originator,
                beneficiary: last.to,
                asset: last.asset,
                amount: last.amount,
                legs: legs.to_vec(),
                references: references.clone(),
                is_repeat: !seen.insert((originator, last.to, last.asset)),
                is_from_customer: sides.payer,
                is_to_customer: sides.payee,
            })
        };
        (0..u16::MAX).zip(legs.chunk_by(continues)).filter_map(payment).collect()
    }

    /// The payment as a return or a recall restates it, given the time of its block. None if it can't be returned: it is
    /// issuance, a claw-back, net settlement, or a conversion for the originator itself.
    pub fn original(&self, time: Timestamp) -> Option<Original> {
        let (payer, payee) = self.originator.zip(self.beneficiary).filter(|(payer, payee)| payer != payee)?;
        (!matches!(self.kind, PaymentKind::ClawBack | PaymentKind::Settlement)).then(|| Original {
            id: self.id.instruction,
            payer,
            payee,
            asset: self.asset,
            amount: self.amount,
            time,
            end_to_end_id: self.references.end_to_end_id.as_ref().and_then(|id| id.parse().ok()),
        })
    }
}

impl PaymentKind {
    /// Whether it undoes an earlier payment. Such a payment meets no `paid` condition, whatever id it carries.
    pub const fn is_reversal(self) -> bool {
        matches!(self, Self::Return | Self::DirectDebitRefund | Self::VoucherReversal)
    }
}
