//! The unit by which the market prices an offer.

use syndic_types::families::offer::{Offer, price};
use syndic_types::numbers::Amount;

/// The whole units of a gift card whose offer states no size.
const CARD_DEFAULT: u64 = 10;

/// A unit of the first asset that an offer gives, and its price. The ledger knows no size of a gift card, so the note of an
/// offer of stored balance can begin with `unit:` and that size.
pub fn unit_price(offer: &Offer, decimals: u8, is_stored_balance: bool) -> Option<(Amount, Amount)> {
    let (give, want) = (offer.give.first()?.amount, offer.want.first()?.amount);
    let whole = 10_u64.saturating_pow(decimals.into());
    let stated = offer.note.as_str().split(' ').next().and_then(|word| word.strip_prefix("unit:")?.parse().ok());
    let unit = match (offer.is_divisible, is_stored_balance) {
        (false, _) => give.get(),
        (true, false) => whole,
        (true, true) => stated.filter(|size| *size > 0).unwrap_or(whole.saturating_mul(CARD_DEFAULT)),
    };
    let unit = Amount::new(unit).min(give);
    Some((unit, price(give, want, unit)?))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::numbers::Timestamp;
    use syndic_types::offer::Leg;

    #[test]
    fn a_divisible_offer_is_priced_by_one_voucher_or_card() {
        let check = |(give, want): (u64, u64), is_divisible, note: &str, is_card: bool| {
            let leg = |asset: &str, units| Leg { asset: asset.parse().unwrap(), amount: Amount::new(units) };
            let offer = Offer {
                from: "AB11-1001".parse().unwrap(),
                give: vec![leg("BOOK", give)].try_into().unwrap(),
                want: vec![leg("EUR", want)].try_into().unwrap(),
                to: None,
                is_divisible,
                until: Timestamp::MAX,
                note: note.parse().unwrap(),
            };
            let (unit, price) = unit_price(&offer, if is_card { 2 } else { 0 }, is_card).unwrap();
            (unit.get(), price.get())
        };
        assert_eq!(check((10, 8000), true, "unit:5", false), (1, 800));
        assert_eq!(check((3, 1000), true, "", false), (1, 334));
        assert_eq!(check((10, 8000), false, "", false), (10, 8000));
        assert_eq!(check((20_000, 18_000), true, "unit:2000 For you", true), (2000, 1800));
        assert_eq!(check((20_000, 18_000), true, "unit:0", true), (1000, 900));
        assert_eq!(check((500, 450), true, "", true), (500, 450));
    }
}
