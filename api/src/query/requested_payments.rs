//! The payments that a payer's approval requests may still make.

use super::stored_files::{SnapshotView, ledger_time};
use crate::server::error::{Failure, unreadable};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::KnownPayment;
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::{AccountText, AssetText, DigestText, PaymentText};
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::families::approvals::{State, Status};
use syndic_types::families::payment_order::{Details, remittance_digest};
use syndic_types::families::{fx, hold};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, Instruction, Order, PaymentId, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::payment_record::PaymentKind;
use syndic_types::state::{KeyPrefix, StateValue};

/// A transfer, conversion or hold in a request that is pending or approved.
pub(super) struct Requested {
    pub(super) known: KnownPayment,
    /// Its order key with the details, if it has one.
    pub(super) order: Option<(Order, Details)>,
}

/// The payments of an account's requests that have not ended, expired or become void.
pub(super) fn requested_payments(snapshot: &StateSnapshot<'_>, payer: AccountId) -> Result<Vec<Requested>, Failure> {
    let (owner, mut found) = (Actor::Account(payer), Vec::new());
    for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Approvals.then(&owner)), None)? {
        let (_, StateValue::Approvals(request)) = entry? else { continue };
        let is_live = matches!(request.status, Status::Pending | Status::Approved(_))
            && ledger_time(snapshot)? < request.terms.expires
            && syndic_ledger::keys_digest(&SnapshotView(snapshot), owner).map_err(unreadable)? == Some(request.keys);
        if is_live {
            let instructions = request.terms.decoded().unwrap_or_default();
            found.extend(instructions.iter().filter_map(|instruction| requested(payer, &request, instruction)));
        }
    }
    Ok(found)
}

/// The payment of an instruction. A request acts only for its owner, so it cannot debit another account.
fn requested(payer: AccountId, request: &State, instruction: &Instruction) -> Option<Requested> {
    let known = |kind: PaymentKind,
                 (payee, asset, amount): (AccountId, AssetCode, Amount),
                 end_to_end_id: Option<&str>,
                 remittance: Option<Digest>| KnownPayment {
        account: AccountText(payer),
        counterparty: AccountText(payee),
        asset: AssetText(asset),
        amount: Whole(amount.get()),
        run: None,
        id: None,
        end_to_end_id: end_to_end_id.filter(|id| !id.is_empty()).map(str::to_owned),
        remittance_digest: remittance.map(DigestText),
        kind: PaymentRecordKind::of(kind),
        payment: PaymentText(PaymentId { transaction: request.transaction, instruction: 0 }),
        time: None,
        approval: Some(request.terms.reference.as_str().to_owned()),
    };
    match instruction {
        Instruction::Transfer(transfer) if transfer.from == payer => {
            let amount = match transfer.amount {
                TransferAmount::Exact(amount) | TransferAmount::UpTo { max: amount, .. } => amount,
                TransferAmount::AllBut(_) => Amount::ZERO,
            };
            let details = Details {
                counterparty: transfer.to,
                collected_for: None,
                asset: transfer.asset,
                amount,
                end_to_end_id: transfer.end_to_end_id.clone().unwrap_or_default(),
                remittance: remittance_digest(transfer.remittance.as_ref().map(Text::as_str)),
            };
            let (money, order) = ((transfer.to, transfer.asset, amount), transfer.order.as_ref());
            let known = KnownPayment {
                run: order.map(|order| order.run.as_str().to_owned()),
                id: order.map(|order| order.id.as_str().to_owned()),
                ..known(PaymentKind::Transfer, money, Some(details.end_to_end_id.as_str()), details.remittance)
            };
            Some(Requested { known, order: order.map(|order| (order.clone(), details)) })
        }
        Instruction::Fx(own) => {
            let own: &fx::Instruction = own;
            let fx::Instruction::Pay { from, to, route, receive, end_to_end_id, remittance, .. } = own else {
                return None;
            };
            let (money, id) = ((*to, route.last()?.asset, *receive), end_to_end_id.as_ref().map(Text::as_str));
            let remittance = remittance_digest(remittance.as_ref().map(Text::as_str));
            (*from == payer)
                .then(|| Requested { known: known(PaymentKind::Conversion, money, id, remittance), order: None })
        }
        Instruction::Hold(own) if own.hold.payer == payer => {
            let hold::Action::Reserve { amount, terms } = &own.action else { return None };
            let (money, id) = ((own.hold.payee, terms.asset, *amount), Some(own.hold.reference.as_str()));
            let remittance = remittance_digest(Some(terms.remittance.as_str()));
            Some(Requested { known: known(PaymentKind::Hold, money, id, remittance), order: None })
        }
        _ => None,
    }
}
