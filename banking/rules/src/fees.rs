//! The arithmetic of fees.

use syndic_api_schema::fees::FeeTariff;

/// 100% in basis points.
const ALL: u64 = 10_000;

/// The fee for a payment: rounded down, and never more than the payment.
pub fn fee(tariff: &FeeTariff, amount: u64) -> u64 {
    let fee = share(amount, tariff.basis_points.into(), ALL).saturating_add(tariff.fixed.0);
    fee.min(tariff.max.map_or(u64::MAX, |max| max.0)).min(amount)
}

/// The part of a payment's fee that a refund gives back, after `earlier` was refunded.
pub fn credit(fee: u64, amount: u64, earlier: u64, refund: u64) -> u64 {
    share(fee, earlier.saturating_add(refund), amount) - share(fee, earlier, amount)
}

/// `total × part / whole`, rounded down, and at most `total`.
fn share(total: u64, part: u64, whole: u64) -> u64 {
    let exact = (u128::from(total) * u128::from(part.min(whole))).checked_div(whole.into());
    exact.and_then(|share| u64::try_from(share).ok()).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fee_is_rounded_down_and_exceeds_neither_its_maximum_nor_its_payment() {
        let read = |text| FeeTariff::read(text, "EUR".parse().unwrap(), 2).unwrap();
        let tariff = read("0.60% + 0.10 EUR, max 5.00 EUR");
        assert_eq!([3, 166, 167, 10_000, u64::MAX].map(|amount| fee(&tariff, amount)), [3, 10, 11, 70, 500]);
        assert_eq!(fee(&read("100.00% + 0.10 EUR"), u64::MAX), u64::MAX);
    }

    #[test]
    fn the_credits_of_partial_refunds_add_up_to_the_fee_and_no_more() {
        assert_eq!([0, 100, 200, 300].map(|earlier| credit(11, 300, earlier, 100)), [3, 4, 4, 0]);
    }
}
