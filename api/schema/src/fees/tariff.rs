//! A tariff: its one spelling, such as `0.60% + 0.10 EUR, max 5.00 EUR`, and its arithmetic.

use crate::number::Whole;
use syndic_api_schema_derive::json;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Amount;

/// 100% in basis points.
const ALL: u32 = 10_000;

/// The fee for each payment.
#[json]
pub struct FeeTariff {
    /// As a mandate's purpose states it, such as `0.60% + 0.10 EUR, max 5.00 EUR`.
    pub text: String,
    /// The rate, in hundredths of a percent.
    pub basis_points: u32,
    /// The fixed part.
    pub fixed: Whole,
    /// The largest fee.
    pub max: Option<Whole>,
}

impl FeeTariff {
    /// A tariff from its rate in percent and its amounts, as people write them.
    pub fn new(rate: &str, fixed: &str, max: Option<&str>, asset: AssetCode, decimals: u8) -> Result<Self, String> {
        let basis_points = Amount::from_decimal(rate, 2, '.')
            .ok()
            .and_then(|points| u32::try_from(points.get()).ok())
            .filter(|points| *points <= ALL)
            .ok_or("the rate must be from 0 to 100 percent, with at most two decimals")?;
        let amount = |text: &str| Amount::from_decimal(text, decimals, '.').map_err(|error| format!("{text}: {error}"));
        let (fixed, max) = (amount(fixed)?, max.map(amount).transpose()?);
        if max.is_some_and(|max| max < fixed) {
            return Err("the maximum is less than the fixed part".to_owned());
        }
        let percent = Amount::new(basis_points.into()).to_decimal(2);
        let cap = max.map(|max| format!(", max {} {asset}", max.to_decimal(decimals))).unwrap_or_default();
        let text = format!("{percent}% + {} {asset}{cap}", fixed.to_decimal(decimals));
        Ok(Self { text, basis_points, fixed: Whole(fixed.get()), max: max.map(|max| Whole(max.get())) })
    }

    /// Reads a tariff's text, and no other spelling.
    pub fn read(text: &str, asset: AssetCode, decimals: u8) -> Option<Self> {
        let (rate, rest) = text.split_once("% + ")?;
        let mut words = rest.split(' ');
        let (fixed, max) = (words.next()?, words.nth(2));
        Self::new(rate, fixed, max, asset, decimals).ok().filter(|tariff| tariff.text == text)
    }

    /// The fee for a payment: rounded down, and never more than the payment.
    pub fn fee(&self, amount: u64) -> u64 {
        let fee = share(amount, self.basis_points.into(), ALL.into()).saturating_add(self.fixed.0);
        fee.min(self.max.map_or(u64::MAX, |max| max.0)).min(amount)
    }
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

    fn read(text: &str) -> Option<FeeTariff> {
        FeeTariff::read(text, "EUR".parse().unwrap(), 2)
    }

    #[test]
    fn a_fee_is_rounded_down_and_exceeds_neither_its_maximum_nor_its_payment() {
        let tariff = read("0.60% + 0.10 EUR, max 5.00 EUR").unwrap();
        assert_eq!([3, 166, 167, 10_000, u64::MAX].map(|amount| tariff.fee(amount)), [3, 10, 11, 70, 500]);
        assert_eq!(read("100.00% + 0.10 EUR").unwrap().fee(u64::MAX), u64::MAX);
    }

    #[test]
    fn the_credits_of_partial_refunds_add_up_to_the_fee_and_no_more() {
        assert_eq!([0, 100, 200, 300].map(|earlier| credit(11, 300, earlier, 100)), [3, 4, 4, 0]);
    }

    #[test]
    fn a_tariff_has_one_spelling() {
        for text in [
            "",
            "0.6% + 0.10 EUR",
            "0.60% + 0.10 USD",
            "0.60% + 0.10 EUR a day",
            "0.60% + 0.10 EUR, min 5.00 EUR",
            "0.60% + 0.10 EUR, max 0.09 EUR",
            "100.01% + 0.00 EUR",
            "-1.00% + 0.00 EUR",
        ] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
