//! Paying a checkout with vouchers and money in one transaction.
//!
//! - the payee's offer stands in for its signature under the redemptions that directly precede the payment;
//! - each of those redeems a voucher that the payer presents in the instruction before it, for the request's whole amount;
//! - the redemptions and the payment add up to exactly that amount.

use super::refused;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop};
use crate::state::Unreadable;
use syndic_types::account::AccountId;
use syndic_types::families::checkout::{Key, Kind, Refusal, own_sale_number};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::request::PaymentRequest;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Shown, ShownCode};

/// The codes that the end of `earlier` presents and redeems for a request, the last one first. All have one sale number, so
/// the limits of a sale apply to them together.
fn redeemed_for(earlier: &[Instruction], id: PaymentId, request: &PaymentRequest, payer: AccountId) -> Vec<ShownCode> {
    let mut number = None;
    let mut codes = Vec::new();
    for pair in earlier.rchunks_exact(2) {
        let [Instruction::VoucherShow { from, code: shown, .. }, Instruction::VoucherAccept { code, by, spend, sale }] =
            pair
        else {
            break;
        };
        let is_named =
            *sale == own_sale_number(id) || (!sale.as_str().is_empty() && sale.as_str() == request.reference.as_str());
        let is_for_request = (*from, shown, *by, Some(*spend)) == (payer, code, request.to, request.amount);
        if !is_named || !is_for_request || *number.get_or_insert(sale) != sale {
            break;
        }
        codes.push(*code);
    }
    codes
}

impl Signers<'_, '_> {
    /// Whether the present redemption pays a part of a checkout that accepts vouchers.
    pub(crate) fn redeems_for_checkout(&mut self) -> Result<bool, Unreadable> {
        let place = usize::from(self.place);
        let all = self.instructions;
        let is_redeeming =
            |each: &Instruction| matches!(each, Instruction::VoucherShow { .. } | Instruction::VoucherAccept { .. });
        let next = all.iter().enumerate().skip(place).find(|(_, each)| !is_redeeming(each));
        let Some((paying, &Instruction::RequestPay { request: id, by, .. })) = next else { return Ok(false) };
        let offered = self.overlay.get(StateKey::Checkout(Key(id)))?;
        if !matches!(offered, Some(StateValue::Checkout(own)) if own.kind == Kind::WithVouchers) {
            return Ok(false);
        }
        let Some(state) = self.overlay.request(id)? else { return Ok(false) };
        let count = redeemed_for(all.get(..paying).unwrap_or_default(), id, &state.request, by).len();
        Ok(paying.saturating_sub(place) < count.saturating_mul(2))
    }
}

impl Execution<'_, '_> {
    /// What the redemptions before the present instruction have paid of a request.
    pub(crate) fn paid_by_vouchers(
        &mut self,
        id: PaymentId,
        request: &PaymentRequest,
        payer: AccountId,
    ) -> Result<Amount, Stop> {
        let mut paid = Amount::ZERO;
        let earlier = self.instructions.get(..usize::from(self.instruction)).unwrap_or_default();
        let codes = redeemed_for(earlier, id, request, payer);
        if codes.is_empty() || self.stored_checkout(id)?.is_none_or(|own| own.kind != Kind::WithVouchers) {
            return Ok(paid);
        }
        for code in codes {
            let state = self.shown(code)?;
            match state.shown {
                Shown::Redeemed(redemption) if self.terms(state.asset)?.terms.currency == request.asset => {
                    paid = paid.saturating_add(redemption.paid.get());
                }
                Shown::Redeemed(_) | Shown::Open | Shown::Reversed(_) | Shown::Withdrawn => {
                    return Err(refused(Refusal::TermsDiffer));
                }
            }
        }
        // The payee has not signed, and its own vouchers move none of its money.
        self.concerned.push(request.to);
        Ok(paid)
    }
}
