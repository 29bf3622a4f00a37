//! How vouchers, gift cards, points and money share a payment, and its refund.

use syndic_api_schema::number::Whole;
use syndic_api_schema::tenders::{RefundPart, RefundPlanStatus, RefundTender, VoucherPart};
use syndic_api_schema::text::AssetText;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Amount;
use syndic_types::voucher::{VoucherTerms, Worth};

/// A voucher or gift card that a customer holds, and that the shop can redeem.
#[derive(Debug, Clone)]
pub struct Held {
    pub asset: AssetCode,
    pub name: String,
    pub terms: VoucherTerms,
    /// The customer's available units.
    pub available: Amount,
}

/// Why a choice of vouchers cannot pay.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum ChoiceError {
    #[error("the customer has too few of {0}")]
    TooFew(AssetCode),
    #[error("{0} cannot be combined with another of the chosen vouchers")]
    SameGroup(AssetCode),
    #[error("{0} would pay nothing: the others cover the amount, or the amount is below its minimum")]
    Worthless(AssetCode),
}

/// The parts that the chosen vouchers pay of an amount, and the rest. A share of the purchase comes first, because every other
/// voucher would reduce it. Gift cards come last, because they keep what they do not pay.
pub fn split(amount: Amount, mut chosen: Vec<&Held>) -> Result<(Vec<VoucherPart>, Amount), ChoiceError> {
    chosen.sort_by_key(|held| match held.terms.worth {
        Worth::Share { .. } => 0,
        Worth::Face(_) => 1,
        Worth::Balance => 2,
    });
    let mut left = amount;
    let mut parts = Vec::new();
    for (place, held) in chosen.iter().enumerate() {
        let Held { asset, terms, available, .. } = held;
        let is_gift_card = terms.worth == Worth::Balance;
        let earlier = chosen.iter().take(place);
        let repeats = earlier.clone().filter(|other| other.asset == *asset).count() as u64;
        if repeats >= available.get() || (is_gift_card && repeats > 0) {
            return Err(ChoiceError::TooFew(*asset));
        }
        if !terms.group.as_str().is_empty() && earlier.into_iter().any(|other| other.terms.group == terms.group) {
            return Err(ChoiceError::SameGroup(*asset));
        }
        let pays = terms.worth_of(*available, left);
        if pays.is_zero() || amount < terms.spend_min {
            return Err(ChoiceError::Worthless(*asset));
        }
        left = left.saturating_sub(pays.get());
        let units = if is_gift_card { pays.get() } else { 1 };
        parts.push(VoucherPart::new(
            AssetText(*asset),
            held.name.clone(),
            is_gift_card,
            Whole(units),
            Whole(pays.get()),
        ));
    }
    Ok((parts, left))
}

/// What can still be refunded of a payment.
pub fn refundable(parts: &[RefundPart]) -> u64 {
    parts.iter().filter(|part| part.is_refundable).map(|part| part.left.0).fold(0, u64::saturating_add)
}

/// Gift cards and points come first, so that a refund does not turn them into money. A voucher comes after all else.
pub fn sort_for_refund(parts: &mut [RefundPart]) {
    parts.sort_by_key(|part| (part.tender, part.points.is_none()));
}

/// Divides a refund among a payment's parts. The default is all that is left, which is too much if the time for refunds has ended
/// for a part. A voucher goes back only whole.
pub fn share_refund(parts: &mut [RefundPart], amount: Option<u64>) -> RefundPlanStatus {
    sort_for_refund(parts);
    let most = refundable(parts);
    let mut rest = amount.unwrap_or_else(|| parts.iter().map(|part| part.left.0).fold(0, u64::saturating_add));
    if rest == 0 || rest > most {
        return RefundPlanStatus::TooMuch;
    }
    for part in parts.iter_mut().filter(|part| part.is_refundable) {
        let step = match &part.points {
            Some(points) => points.step_amount.0,
            None if part.tender == RefundTender::Voucher => part.left.0,
            None => 1,
        };
        part.amount = Whole(part.left.0.min(rest) / step.max(1) * step);
        rest -= part.amount.0;
    }
    if rest == 0 {
        for part in parts {
            if let Some(points) = &mut part.points {
                points.amount =
                    Whole((part.amount.0 / points.step_amount.0.max(1)).saturating_mul(points.step_points.0));
            }
        }
        return RefundPlanStatus::Ready;
    }
    parts.iter_mut().for_each(|part| part.amount = Whole(0));
    RefundPlanStatus::SplitsVoucher
}

#[cfg(test)]
mod tests {
    use super::*;
    use RefundPlanStatus::{Ready, SplitsVoucher, TooMuch};
    use RefundTender::{GiftCard, Money, Voucher};

    #[test]
    fn a_refund_goes_to_gift_cards_then_to_money_and_last_to_whole_vouchers() {
        let check = |is_card_refundable: bool, amount: Option<u64>| {
            let mut parts = [(Voucher, 5, true), (Money, 13, true), (GiftCard, 30, is_card_refundable)]
                .map(|(tender, left, is_refundable)| RefundPart::new(tender, Whole(left), is_refundable));
            (share_refund(&mut parts, amount), parts.map(|part| part.amount.0))
        };
        assert_eq!(check(true, Some(20)), (Ready, [20, 0, 0]));
        assert_eq!(check(true, Some(43)), (Ready, [30, 13, 0]));
        assert_eq!(check(true, Some(45)), (SplitsVoucher, [0, 0, 0]));
        assert_eq!(check(true, None), (Ready, [30, 13, 5]));
        assert_eq!(check(true, Some(49)), (TooMuch, [0, 0, 0]));
        assert_eq!(check(false, None), (TooMuch, [0, 0, 0]));
        assert_eq!(check(false, Some(18)), (Ready, [0, 13, 5]));
    }

    #[test]
    fn points_go_back_before_money_in_whole_steps() {
        let check = |money: u64, amount: Option<u64>| {
            let mut parts = [money, 500].map(|left| RefundPart::new(Money, Whole(left), true));
            let points = parts[1].points.insert(Default::default());
            (points.step_points, points.step_amount) = (Whole(2), Whole(10));
            (share_refund(&mut parts, amount), parts[0].points.as_ref().unwrap().amount.0, parts[1].amount.0)
        };
        assert_eq!(check(300, None), (Ready, 100, 300));
        assert_eq!(check(300, Some(125)), (Ready, 24, 5));
        assert_eq!(check(0, Some(125)), (SplitsVoucher, 0, 0));
    }
}
