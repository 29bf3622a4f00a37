//! Quotes and cross-border payments. The price of a fixed amount is found by trying every amount.

use super::*;
use families::fx::{Hop, Instruction, Quote};

/// By the provider, the asset that it gets, and the asset that it pays.
pub(super) type Quotes = BTreeMap<Pair, Quote>;
type Pair = (AccountId, AssetCode, AssetCode);

fn buys(quote: &Quote, paid: u64) -> u64 {
    let after_fees = (paid * (10_000 - u64::from(quote.fee_basis_points)) / 10_000).saturating_sub(quote.fee.get());
    after_fees * quote.gives / quote.takes
}

impl Model {
    fn quote(&self, pair: Pair) -> Verdict<Quote> {
        self.quotes.get(&pair).copied().filter(|quote| self.now < quote.expires.get()).ok_or("no_quote")
    }

    pub(super) fn fx(&mut self, instruction: &Instruction) -> Verdict {
        match *instruction {
            Instruction::Quote { provider, from_asset, to_asset, quote } => {
                self.asset(from_asset).and(self.asset(to_asset))?;
                self.active(provider)?;
                let has_zero = [quote.takes, quote.gives, quote.limit.get()].contains(&0);
                refuse_if(from_asset == to_asset || has_zero || quote.fee_basis_points >= 10_000, "fx_malformed")?;
                self.check_deadline(quote.expires)?;
                self.quotes.insert((provider, from_asset, to_asset), quote);
            }
            Instruction::Withdraw { provider, from_asset, to_asset } => {
                self.quote((provider, from_asset, to_asset))?;
                self.quotes.remove(&(provider, from_asset, to_asset));
            }
            Instruction::Pay { from, to, asset, ref route, pay, receive, is_receive_exact, .. } => {
                refuse_if(route.last().is_none_or(|hop| hop.asset == asset), "fx_malformed")?;
                let (pay, receive, last) = (pay.get(), receive.get(), route.len());
                refuse_if(pay == 0 || receive == 0, "amount_zero")?;
                let assets: Vec<_> = [asset].into_iter().chain(route.iter().map(|hop| hop.asset)).collect();
                let pair = |hop: usize| (route[hop].provider, assets[hop], assets[hop + 1]);
                let quotes = (0..last).map(|hop| self.quote(pair(hop))).collect::<Verdict<Vec<_>>>()?;
                let mut amounts = vec![if is_receive_exact { receive } else { pay }; last + 1];
                if is_receive_exact {
                    for hop in (0..last).rev() {
                        amounts[hop] = (1..).find(|paid| buys(&quotes[hop], *paid) >= amounts[hop + 1]).unwrap();
                    }
                } else {
                    (0..last).for_each(|hop| amounts[hop + 1] = buys(&quotes[hop], amounts[hop]));
                }
                refuse_if(amounts.contains(&0), "fx_amount_out_of_range")?;
                refuse_if(amounts[0] > pay || amounts[last] < receive, "fx_rate_worse")?;
                let mut payer = from;
                for (hop, &Hop { provider, .. }) in route.iter().enumerate() {
                    let limit = &mut self.quotes.get_mut(&pair(hop)).unwrap().limit;
                    *limit = Amount::new(limit.get().checked_sub(amounts[hop + 1]).ok_or("quote_limit_exceeded")?);
                    if hop == 0 || payer != provider {
                        self.pay(payer, provider, assets[hop], amounts[hop])?;
                    }
                    payer = provider;
                }
                self.pay(payer, to, assets[last], amounts[last])?;
            }
        }
        Ok(())
    }
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    let valid = || model.quotes.keys().copied().filter(|pair| model.quote(*pair).is_ok());
    let unknown = (dice.account(), dice.mostly(dice.currency(), 30, dice.asset()), dice.asset());
    let (provider, from_asset, to_asset) = dice.among(valid()).filter(|_| dice.chance(95)).unwrap_or(unknown);
    let instruction = if dice.chance(if valid().count() < 3 { 75 } else { 20 }) {
        let quote = Quote {
            takes: dice.mostly(1 + dice.below(5), 2, 0),
            gives: dice.mostly(1 + dice.below(5), 2, 0),
            fee_basis_points: dice.mostly(dice.pick(&[0, 1, 250, 3_333]), 2, 10_000),
            fee: Amount::new(dice.below(3)),
            limit: Amount::new(dice.below(90)),
            expires: dice.mostly(dice.later(), 40, dice.much_later()),
        };
        let (provider, from_asset, to_asset) = dice.mostly(unknown, 30, (provider, to_asset, unknown.2));
        Instruction::Quote { provider, from_asset, to_asset, quote }
    } else if dice.chance(8) {
        Instruction::Withdraw { provider, from_asset, to_asset }
    } else {
        let second = dice.among(valid().filter(|pair| pair.1 == to_asset)).filter(|_| dice.chance(60));
        let pairs = [(provider, from_asset, to_asset)].into_iter().chain(second).filter(|_| dice.chance(99));
        let (is_receive_exact, exact) = (dice.chance(50), dice.amount());
        let bound = dice.mostly(Amount::new(if is_receive_exact { 500 } else { 1 }), 30, dice.amount());
        Instruction::Pay {
            from: dice.other_than(provider),
            to: dice.other_than(provider),
            asset: from_asset,
            route: list(pairs.map(|(provider, _, asset)| Hop { provider, asset })),
            pay: if is_receive_exact { bound } else { exact },
            receive: if is_receive_exact { exact } else { bound },
            is_receive_exact,
            end_to_end_id: None,
            remittance: None,
        }
    };
    vec![instruction.into()]
}
