//! Cross-border payments: providers quote rates, and a payment passes through one or two of them, all legs or none.
//!
//! Rounding always favours the provider, so no round trip gains a unit.

use super::Described;
use super::declared::{Declared, PaymentKind, Purpose, Visibility, optional};
use super::payment::{ORDER_ID_BYTES_MAX, REMITTANCE_BYTES_MAX};
use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::{Decode, Encode, List, Text, Version};
use crate::families::refusal::refusals;
use crate::numbers::{Amount, Timestamp};
use crate::schema::Schema;

/// The most providers of a payment.
pub const HOPS_MAX: usize = 2;
/// A hundred per cent, in basis points.
pub const WHOLE: u16 = 10_000;

/// A provider's offer to pay one asset for another.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Quote {
    /// The provider pays `gives` minor units for every `takes` minor units that it gets, after fees.
    pub takes: u64,
    /// See `takes`.
    pub gives: u64,
    /// The fee, as a share of what it gets.
    pub fee_basis_points: u16,
    /// The fee for each payment, in the asset that it gets.
    pub fee: Amount,
    /// The most that it still pays out under this quote.
    pub limit: Amount,
    /// When the quote expires.
    pub expires: Timestamp,
}

impl Quote {
    /// What the provider pays for an amount; none if that is nothing or beyond 64 bits.
    pub fn output(&self, input: Amount) -> Option<Amount> {
        let kept = u128::from(WHOLE.checked_sub(self.fee_basis_points)?);
        let net = u128::from(input.get()).checked_mul(kept)?.checked_div(WHOLE.into())?;
        let output =
            net.checked_sub(self.fee.get().into())?.checked_mul(self.gives.into())?.checked_div(self.takes.into())?;
        u64::try_from(output).ok().filter(|output| *output > 0).map(Amount::new)
    }

    /// The least for which it pays an amount; none if that is nothing or beyond 64 bits.
    pub fn input(&self, output: Amount) -> Option<Amount> {
        let divided = |above: u128, below: u128| (below > 0).then(|| above.div_ceil(below));
        let net = divided(u128::from(output.get()).checked_mul(self.takes.into())?, self.gives.into())?;
        let gross = net.checked_add(self.fee.get().into())?.checked_mul(WHOLE.into())?;
        let input = divided(gross, WHOLE.checked_sub(self.fee_basis_points)?.into())?;
        u64::try_from(input).ok().filter(|_| net > 0).map(Amount::new)
    }
}

/// The amounts before, between and after some quotes, if the payer's or the payee's amount is fixed.
pub fn amounts(quotes: &[Quote], amount: Amount, is_received: bool) -> Option<Vec<Amount>> {
    let mut amounts = vec![amount];
    if is_received {
        for quote in quotes.iter().rev() {
            amounts.insert(0, quote.input(*amounts.first()?)?);
        }
    } else {
        for quote in quotes {
            amounts.push(quote.output(*amounts.last()?)?);
        }
    }
    Some(amounts)
}

/// One exchange of a payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct Hop {
    /// The provider.
    pub provider: AccountId,
    /// The asset that it pays.
    pub asset: AssetCode,
}

/// An instruction.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Instruction {
    /// A provider publishes its quote for a pair, in place of any earlier one.
    Quote { provider: AccountId, from_asset: AssetCode, to_asset: AssetCode, quote: Quote },
    /// A provider withdraws its quote.
    Withdraw { provider: AccountId, from_asset: AssetCode, to_asset: AssetCode },
    /// The payer pays at most `pay`, and the payee gets at least `receive`. One of the two is exact.
    Pay {
        from: AccountId,
        to: AccountId,
        asset: AssetCode,
        route: List<Hop, HOPS_MAX>,
        pay: Amount,
        receive: Amount,
        is_receive_exact: bool,
        end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
        remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
    },
}

impl Described for Instruction {
    fn since(&self) -> u32 {
        3
    }

    fn steps(&self) -> usize {
        HOPS_MAX + 1
    }
}

impl<'a> Declared<'a> for &'a Instruction {
    fn visibility(self) -> Visibility {
        Visibility::AllParties
    }

    fn purpose(self) -> Option<Purpose<'a>> {
        match self {
            Instruction::Pay { end_to_end_id, remittance, .. } => Some(Purpose {
                end_to_end_id: optional(end_to_end_id),
                remittance: optional(remittance),
                ..Purpose::of(PaymentKind::Conversion)
            }),
            Instruction::Quote { .. } | Instruction::Withdraw { .. } => None,
        }
    }
}

/// The state key of a quote: the asset that the provider gets, the one that it pays, and the provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Encode, Decode, Schema)]
pub struct Key(pub AssetCode, pub AssetCode, pub AccountId);

/// A quote.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub struct State {
    /// The format.
    pub version: Version<1>,
    /// The quote, with what is left of its limit.
    pub quote: Quote,
}

/// Why an instruction is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode, Schema)]
pub enum Refusal {
    /// The quote or the route can't work.
    Malformed,
    /// This provider has no valid quote for the pair.
    NoQuote(AccountId, AssetCode, AssetCode),
    /// The quote of this provider has only so much left.
    OverLimit(AccountId, AssetCode, Amount),
    /// After fees and rounding nothing would be paid, or more than 64 bits hold.
    NoAmount,
    /// At the present quotes the first amount buys the second, which is worse than the payer accepts.
    RateWorse(AssetCode, Amount, AssetCode, Amount),
}

refusals! { Refusal, money;
    Malformed => "fx_malformed", Permanent, Public,
        "a quote needs two different assets, a rate, a limit and a fee below 100 %, and a payment needs a provider and must not return to an asset";
    NoQuote(provider, from, to) => "no_quote", Transient, Public, "{provider} has no valid quote from {from} to {to}";
    OverLimit(provider, asset, left) => "quote_limit_exceeded", Transient, Public,
        "the quote of {provider} covers only {left} more", left = money.of(*left, *asset);
    NoAmount => "fx_amount_out_of_range", Transient, Public, "the amount does not cover the fees, or is too large to convert";
    RateWorse(from, paid, to, received) => "fx_rate_worse", Transient, Public,
        "at the present quotes {paid} buys {received}, which is worse than the rate that the payer accepts",
        paid = money.of(*paid, *from), received = money.of(*received, *to);
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Event {
    /// A quote was published until a time, or withdrawn.
    Quoted { provider: AccountId, from_asset: AssetCode, to_asset: AssetCode, expires: Option<Timestamp> },
    /// A payment was made.
    Paid {
        payer: AccountId,
        payee: AccountId,
        from_asset: AssetCode,
        paid: Amount,
        to_asset: AssetCode,
        received: Amount,
    },
}
