//! Payments as fields: who paid whom how much, and with which references. History entries and events carry them.

use crate::lookup::Lookup;
use crate::number::Whole;
use crate::payment_record::payer_of;
use crate::refusal::Direction;
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::instruction::Instruction;
use syndic_types::payment_record::{Leg, PaymentKind};
use syndic_types::receipt::Posting;

/// One amount that moved from one account to another.
#[json]
pub struct Movement {
    /// The index of the instruction, from 0.
    pub instruction: u8,
    /// The debited account; missing for a mint.
    pub from: Option<String>,
    /// The credited account; missing for a burn.
    pub to: Option<String>,
    /// The asset.
    pub asset: String,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The decimals of the asset.
    pub decimals: Option<u8>,
    /// In the history or the events of one account: whether that account was credited or debited.
    pub direction: Option<Direction>,
    /// With `direction`: the other account.
    pub counterparty: Option<String>,
    /// The run of the order key.
    pub run: Option<String>,
    /// The order id.
    pub order: Option<String>,
    /// The end-to-end id of a transfer, the reference of a hold or a payment request, or the sale number of a voucher.
    pub end_to_end_id: Option<String>,
    /// The remittance information, the reason for a refund, or the note of a gift, offer or request.
    pub remittance: Option<String>,
}

impl Movement {
    /// The movements of a receipt; only those of one account if one is named. References are missing where the instructions are.
    pub fn all_of(
        postings: &[Posting],
        instructions: &[Instruction],
        account: Option<AccountId>,
        state: Lookup<'_>,
    ) -> Vec<Self> {
        let mut movements = Vec::new();
        for own in postings.chunk_by(|one, next| one.instruction == next.instruction) {
            let Some(index) = own.first().map(|posting| posting.instruction) else { continue };
            let (legs, instruction) = (Leg::all_of(own), instructions.get(usize::from(index)));
            let is_conversion = legs.len() > 1
                && instruction
                    .and_then(Instruction::purpose)
                    .is_some_and(|purpose| purpose.kind == PaymentKind::Conversion);
            let mut references = None;
            for leg in &legs {
                let (direction, counterparty) = match account {
                    None => (None, None),
                    Some(_) if account == leg.to => (Some(Direction::Credit), payer_of(leg, &legs, is_conversion)),
                    Some(_) if account == leg.from => (Some(Direction::Debit), leg.to),
                    Some(_) => continue,
                };
                let known = references
                    .get_or_insert_with(|| instruction.map(|each| state.references(each)).unwrap_or_default());
                let (run, order) =
                    known.order.as_ref().map(|order| (order.run.to_string(), order.id.to_string())).unzip();
                let [from, to, counterparty] =
                    [leg.from, leg.to, counterparty].map(|account| account.map(|id| id.to_string()));
                movements.push(Self {
                    instruction: index,
                    from,
                    to,
                    asset: leg.asset.to_string(),
                    amount: Whole(leg.amount.get()),
                    decimals: state.decimals(leg.asset),
                    direction,
                    counterparty,
                    run,
                    order,
                    end_to_end_id: known.end_to_end_id.clone(),
                    remittance: known.remittance.clone(),
                });
            }
        }
        movements
    }
}
