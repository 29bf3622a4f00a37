//! A tariff: its one spelling, such as `0.60% + 0.10 EUR, max 5.00 EUR`.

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
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Option<FeeTariff> {
        FeeTariff::read(text, "EUR".parse().unwrap(), 2)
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
