//! The returns, refunds, recalls and refused payments of one transaction.

use crate::Service;
use crate::access::caller::Scope;
use crate::failure::Failure;
use crate::history::bookings::Posted;
use syndic_api_schema::instruction::explain;
use syndic_api_schema::payment_failure::PaymentFailure;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::payment_status::{PaymentStatus, TrackedPayment};
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payment_order::{Paid, State, remittance_digest};
use syndic_types::families::payment_return::{Action, Original};
use syndic_types::families::{direct, mandate, payment_return, payout, standing_order};
use syndic_types::identity::Identity;
use syndic_types::instruction::{Instruction, PaymentId, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::{Payment, PaymentKind, PaymentRecordId, References};
use syndic_types::receipt::{Event, EventKind, Outcome};
use syndic_types::state::StateValue;
use syndic_types::used_keys;

/// The code of a payment that was refused because of another instruction of its transaction.
const TRANSACTION_REFUSED: &str = "transaction_refused";

/// A return, refund or recall, with the parties in their roles in the original payment.
pub(crate) struct Reversal {
    pub original: PaymentId,
    pub part: Option<u16>,
    /// The payment that gave the amount back; none for a recall.
    pub by: Option<PaymentRecordId>,
    pub payer: AccountId,
    /// For the refund of a collection, the account that paid the refund, which can be a guarantor's.
    pub payee: AccountId,
    /// Set for the refund of a collection.
    pub creditor: Option<AccountId>,
    pub asset: AssetCode,
    /// The original as a return or a recall states it.
    pub(crate) stated: Option<Original>,
    /// The amount that went back; none for a recall.
    pub returned: Option<Amount>,
    /// Whether the payee declines an earlier recall.
    pub(crate) declines: bool,
    pub time: Timestamp,
    pub code: Option<String>,
    pub reason: Option<String>,
}

impl Reversal {
    /// Those of a transaction, its recalls first.
    pub(crate) fn all_of(posted: &Posted<'_>) -> Vec<Self> {
        let (Some(instructions), Outcome::Applied { .. }) = (posted.instructions, &posted.receipt.outcome) else {
            return Vec::new();
        };
        let time = posted.block.timestamp;
        let mut all: Vec<Self> = instructions.iter().filter_map(|each| Self::recall(each, time)).collect();
        all.extend(posted.receipt.events.iter().filter_map(|event| Self::direct_recall(event, instructions, time)));
        if instructions.iter().any(|each| {
            each.purpose().is_some_and(|purpose| purpose.original.is_some() || purpose.kind == PaymentKind::Return)
        }) {
            all.extend(posted.payments().into_iter().flatten().filter_map(|each| Self::of(each, instructions, time)));
        }
        all
    }

    /// The same, with the reasons in words that this node unseals for a caller.
    pub(crate) fn with_words(posted: &Posted<'_>, scope: &Scope) -> Vec<Self> {
        let mut all = Self::all_of(posted);
        for reversal in all.iter_mut().filter(|each| each.reason.is_none() && posted.service.unsealer.is_some()) {
            let original = reversal.original;
            let is_recall =
                |event: &&Event| matches!(&event.kind, EventKind::PaymentReturn(own) if own.payment == original);
            let recall = || posted.receipt.events.iter().find(is_recall).map(|event| event.instruction);
            let Some(index) = reversal.by.map(|by| by.instruction.instruction).or_else(recall) else { continue };
            reversal.reason = posted.unsealed_at(scope, index).into_iter().find_map(|line| line.remittance);
        }
        all
    }

    fn recall(instruction: &Instruction, time: Timestamp) -> Option<Self> {
        let Instruction::PaymentReturn(own) = instruction else { return None };
        let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        (own.action == Action::Recall).then(|| Self {
            original: own.original.id,
            part: None,
            by: None,
            payer: own.original.payer,
            payee: own.original.payee,
            creditor: None,
            asset: own.original.asset,
            stated: Some(own.original.clone()),
            returned: None,
            declines: false,
            time,
            code: given(own.code.as_str()),
            reason: given(own.reason.as_str()),
        })
    }

    /// The recall of a direct credit, or its refusal. Only the event names both the payment and its parties.
    fn direct_recall(event: &Event, instructions: &[Instruction], time: Timestamp) -> Option<Self> {
        let Instruction::Direct(own) = instructions.get(usize::from(event.instruction))? else { return None };
        let (payment, payer, payee, currency, code, declines) = match (&**own, &event.kind) {
            (
                direct::Instruction::Credit { currency, code, .. },
                EventKind::PaymentReturn(payment_return::Event { payment, payer, payee, action: Action::Recall }),
            ) => (*payment, *payer, *payee, currency, code, false),
            (
                direct::Instruction::Refuse { .. },
                EventKind::Direct(direct::Event::Delivered { payment, payer, payee, currency, code, .. }),
            ) => (*payment, *payee, *payer, currency, code, true),
            _ => return None,
        };
        Some(Self {
            original: payment,
            part: None,
            by: None,
            payer,
            payee,
            creditor: None,
            asset: *currency,
            stated: None,
            returned: None,
            declines,
            time,
            code: code.as_ref().map(ToString::to_string),
            reason: None,
        })
    }

    fn of(payment: Payment, instructions: &[Instruction], time: Timestamp) -> Option<Self> {
        if !matches!(payment.kind, PaymentKind::Return | PaymentKind::DirectDebitRefund) {
            return None;
        }
        let instruction = instructions.get(usize::from(payment.id.instruction.instruction))?;
        Some(Self {
            original: payment.references.original?,
            part: payment.references.original_part,
            by: Some(payment.id),
            payer: payment.beneficiary?,
            payee: payment.originator?,
            creditor: creditor_of(instruction),
            asset: payment.asset,
            stated: if let Instruction::PaymentReturn(own) = instruction { Some(own.original.clone()) } else { None },
            returned: Some(payment.amount),
            declines: false,
            time,
            code: payment.references.reason_code,
            reason: payment.references.remittance,
        })
    }
}

/// The creditor of an instruction about a mandate.
pub(crate) fn creditor_of(instruction: &Instruction) -> Option<AccountId> {
    let Instruction::Mandate(own) = instruction else { return Some(instruction.collection()?.0.creditor) };
    if let mandate::Instruction::Mandate(id, _) = &**own { Some(id.creditor) } else { None }
}

/// The kind, payer, payee, asset and amount of the payment that an instruction asks for.
fn ordered(instruction: &Instruction) -> Option<(PaymentRecordKind, AccountId, AccountId, AssetCode, Amount)> {
    match instruction {
        Instruction::Transfer(transfer) => {
            // A sweep states no amount.
            let (TransferAmount::Exact(amount) | TransferAmount::UpTo { max: amount, .. }) = &transfer.amount else {
                return None;
            };
            Some((PaymentRecordKind::Transfer, transfer.from, transfer.to, transfer.asset, *amount))
        }
        Instruction::Payout(own) if matches!(**own, payout::Instruction::Line(_)) => {
            own.line().map(|line| (PaymentRecordKind::Payout, line.payer, line.payee, line.asset, line.amount))
        }
        Instruction::StandingOrder(own) => {
            let standing_order::Action::Run(_, terms) = &own.action else { return None };
            Some((PaymentRecordKind::StandingOrder, own.order.payer, terms.payee, terms.asset, terms.amount))
        }
        other => {
            let (id, collect) = other.collection()?;
            Some((PaymentRecordKind::DirectDebit, id.payer, collect.payee, collect.asset, collect.amount))
        }
    }
}

/// The payment of an instruction as refused, without the reason.
fn refused(posted: &Posted<'_>, index: u8) -> Option<TrackedPayment> {
    let instruction = posted.instructions?.get(usize::from(index))?;
    let (kind, payer, payee, asset, amount) = ordered(instruction)?;
    let references = References::of(instruction, &mut |_| None);
    let (run, order) = references.order.map(|order| (order.run.to_string(), order.id.to_string())).unzip();
    let time = posted.block.timestamp;
    Some(TrackedPayment {
        id: Some(PaymentId { transaction: posted.receipt.transaction, instruction: index }.to_string()),
        creditor: creditor_of(instruction).map(AccountText),
        run,
        order,
        end_to_end_id: references.end_to_end_id,
        remittance: references.remittance,
        mandate: references.mandate,
        ..TrackedPayment::between(PaymentStatus::Refused, kind, time, (payer, payee), (asset, amount))
    })
}

/// The lines of files and the payments of standing orders that failed in a transaction that was applied.
fn failed(posted: &Posted<'_>) -> Vec<TrackedPayment> {
    let payments = posted.receipt.events.iter().filter_map(|event| {
        let failure = match &event.kind {
            EventKind::Payout(payout::Event { change: payout::Change::LineRefused(failure), .. })
            | EventKind::StandingOrder(standing_order::Event {
                change: standing_order::Change::Failed(_, failure),
                ..
            }) => PaymentFailure::from(*failure),
            _ => return None,
        };
        let reason = Some(failure.message());
        Some(TrackedPayment { reason, reason_code: Some(failure.code), ..refused(posted, event.instruction)? })
    });
    payments.collect()
}

impl Service {
    /// The refused payments of the transaction at a position of its block, with the reasons that a scope may learn.
    pub(crate) fn refused_payments(
        &self,
        posted: &Posted<'_>,
        position: u32,
        scope: &Scope,
    ) -> Result<Vec<TrackedPayment>, Failure> {
        let Outcome::Refused(refusal) = &posted.receipt.outcome else { return Ok(failed(posted)) };
        // An earlier transaction made these very payments.
        if refusal.reason.code() == "idempotency_key_repeated" {
            return Ok(Vec::new());
        }
        let instructions = posted.instructions.unwrap_or_default();
        let mut found = Vec::new();
        for payment in (0..u8::MAX).take(instructions.len()).filter_map(|index| refused(posted, index)) {
            // Any key can send a transaction in another's name. It enters the account's history only if the account signed.
            let is_signed_kind = matches!(payment.kind, PaymentRecordKind::Transfer | PaymentRecordKind::DirectDebit);
            let Some((sender, _)) = payment.sides().next().filter(|_| is_signed_kind) else { continue };
            if !self.indexed_store()?.positions(sender, posted.block.height)?.contains(&position) {
                continue;
            }
            // The claim of an identity stands for the only payment of its transaction.
            let is_identity_paid = refusal.reason.code() == "identity_paid";
            if is_identity_paid && self.was_paid_alike(sender, &payment, instructions)? {
                continue;
            }
            let is_cause =
                is_identity_paid || payment.instruction().is_some_and(|id| id.instruction == refusal.instruction);
            let (code, reason) = if is_cause {
                let explained =
                    || explain(&refusal.reason, instructions.get(usize::from(refusal.instruction)), posted.state);
                (refusal.reason.code(), scope.instead_of(&refusal.reason).map_or_else(explained, str::to_owned))
            } else {
                (TRANSACTION_REFUSED, format!("instruction {} of its transaction was refused", refusal.instruction))
            };
            found.push(TrackedPayment { reason_code: Some(code.to_owned()), reason: Some(reason), ..payment });
        }
        Ok(found)
    }

    /// Whether the payment that has a transaction's identity is this very payment, as when a command's retry overtakes it.
    fn was_paid_alike(
        &self,
        sender: AccountId,
        payment: &TrackedPayment,
        instructions: &[Instruction],
    ) -> Result<bool, Failure> {
        let Some(identity) = Identity::of_transaction(sender, instructions) else { return Ok(false) };
        let stored = self.shared.store.snapshot()?.get(&used_keys::paid(sender, identity.slot()))?;
        let Some(StateValue::PaymentOrder(state)) = stored else { return Ok(false) };
        let (State::Paid(Paid { details, .. }) | State::Identified(Paid { details, .. }, _)) = *state else {
            return Ok(false);
        };
        let other = if payment.creditor.is_some() { &payment.originator } else { &payment.beneficiary };
        Ok(other.as_ref().is_some_and(|other| other.0 == details.counterparty)
            && (payment.asset.0, payment.amount.0) == (details.asset, details.amount.get())
            && remittance_digest(payment.remittance.as_deref()) == details.remittance)
    }
}
