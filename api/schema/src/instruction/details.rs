//! Instructions and refusals in words, with the assets that only the state knows.

use super::meaning::describe;
use crate::families;
use crate::lookup::{Details, Lookup};
use syndic_types::asset::AssetCode;
use syndic_types::families::refusal::Money;
use syndic_types::instruction::Instruction;
use syndic_types::receipt::RefusalReason;
use syndic_types::state::{StateKey, StateValue};

/// What is known of the payments that an instruction makes.
pub fn details(instruction: &Instruction, state: Lookup<'_>) -> Details {
    let references = state.references(instruction);
    Details {
        order: references.order.map(|order| (order.run.to_string(), order.id.to_string())),
        end_to_end_id: references.end_to_end_id,
        remittance: references.remittance,
        ..assets(instruction, state)
    }
}

/// The assets that an instruction pays and buys.
fn assets(instruction: &Instruction, state: Lookup<'_>) -> Details {
    let paying = |asset: AssetCode| Details { pays_in: Some(asset), ..Details::default() };
    let named = match instruction {
        Instruction::Transfer(transfer) => return paying(transfer.asset),
        Instruction::Split { asset, .. } => return paying(*asset),
        Instruction::Refund { payment, .. } => StateKey::Payment(*payment),
        Instruction::OfferTake { offer, .. } => StateKey::Offer(*offer),
        Instruction::AuctionBid { auction, .. } | Instruction::AuctionReveal { auction, .. } => {
            StateKey::Auction(*auction)
        }
        Instruction::RequestPay { request, .. } => StateKey::Request(*request),
        Instruction::GiftClaim { gift, .. } | Instruction::GiftReturn { gift } => {
            return families::card::asset_of(*gift, state).map(paying).unwrap_or_default();
        }
        Instruction::VoucherAccept { code, .. } => match state.0(&StateKey::Shown(*code)) {
            Some(StateValue::Shown(shown)) => StateKey::VoucherTerms(shown.asset),
            _ => return Details::default(),
        },
        _ => return families::details(instruction, state).unwrap_or_default(),
    };
    match state.0(&named) {
        Some(StateValue::Payment(payment)) => paying(payment.asset),
        Some(StateValue::Offer(state)) => {
            let [pays_in, receives_in] =
                [&state.offer.want, &state.offer.give].map(|legs| legs.first().map(|leg| leg.asset));
            Details { pays_in, receives_in, ..Details::default() }
        }
        Some(StateValue::Auction(state)) => paying(state.auction.least.asset),
        Some(StateValue::Request(state)) => paying(state.request.asset),
        Some(StateValue::VoucherTerms(state)) => paying(state.terms.currency),
        _ => Details::default(),
    }
}

fn with_money(
    instruction: Option<&Instruction>,
    state: Lookup<'_>,
    write: impl FnOnce(&Money<'_>) -> String,
) -> String {
    let decimals_of = |asset| state.decimals(asset);
    let mut money = Money::new(&decimals_of);
    let details = instruction.map(|instruction| assets(instruction, state)).unwrap_or_default();
    (money.pays_in, money.receives_in) = (details.pays_in, details.receives_in);
    write(&money)
}

/// An instruction in words, each amount with its decimals and asset.
pub fn summary(instruction: &Instruction, state: Lookup<'_>) -> String {
    with_money(Some(instruction), state, |money| describe(instruction, money))
}

/// The message of a refusal, each amount with its decimals and asset.
pub fn explain(reason: &RefusalReason, refused: Option<&Instruction>, state: Lookup<'_>) -> String {
    with_money(refused, state, |money| reason.message(money))
}
