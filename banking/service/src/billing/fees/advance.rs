//! The rule for waivers: what the bank gives up of a day's bill is an advance on the credits for that day's sales.

/// Deducts waivers from the credits that follow them. Both are amounts, in ascending order of their positions.
pub(super) fn deduct<P: Ord>(waivers: &[(P, u64)], credits: &[(P, u64)]) -> Vec<u64> {
    let mut waivers = waivers.iter().peekable();
    let mut advance = 0_u64;
    let mut due = Vec::new();
    for (position, credit) in credits {
        while let Some((_, amount)) = waivers.next_if(|waiver| waiver.0 <= *position) {
            advance = advance.saturating_add(*amount);
        }
        due.push(credit.saturating_sub(advance));
        advance = advance.saturating_sub(*credit);
    }
    due
}

/// What the bank has neither waived nor credited of a day's fees. It can waive no more than that.
pub(super) fn kept<P: Ord>(fees: u64, waivers: &[(P, u64)], credits: &[(P, u64)]) -> u64 {
    waivers.iter().map(|waiver| waiver.1).chain(deduct(waivers, credits)).fold(fees, u64::saturating_sub)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn in_any_order_the_shop_gets_back_exactly_its_fees_and_no_earlier_credit_changes() {
        for seed in 0..2_000_u64 {
            let mut state = seed;
            let mut up_to = |most: u64| {
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                (state >> 33) % (most + 1)
            };
            let fees = up_to(1_000);
            let written_off = up_to(1) * up_to(fees);
            let mut waivers = vec![(0, written_off)];
            let mut credits = Vec::new();
            let mut unrefunded = fees;
            let mut before = Vec::<u64>::new();
            for step in 1..=12 {
                if step < 12 && up_to(2) == 0 {
                    let amount = up_to(kept(fees, &waivers, &credits));
                    waivers.push((step, amount));
                } else {
                    let credit = if step == 12 { unrefunded } else { up_to(unrefunded / 2) };
                    credits.push((step, credit));
                    unrefunded -= credit;
                }
                let due = deduct(&waivers, &credits);
                let back: u64 = waivers.iter().map(|waiver| &waiver.1).chain(&due).sum();
                assert!(back <= fees, "seed {seed}: the shop gains");
                assert!(fees - back <= unrefunded, "seed {seed}: the bank keeps a refunded fee");
                assert!(due.starts_with(&before), "seed {seed}: a credit changed");
                before = due;
            }
        }
    }
}
