//! A group purchase. Buyers deposit the price of what they order. At the closing time the seller is paid if enough was
//! ordered, and otherwise every buyer gets the deposit back.
//!
//! Parameters: `price` (an amount), `threshold` (a number of items) and `closes` (a time). The first party is the seller.
//! Methods: `join`, with a deposit of a multiple of the price, and `leave`.
#![cfg_attr(target_arch = "wasm32", no_std)]

use syndic_contract_sdk::{Call, Context, Output, Rejection, Result, Trigger, contract, require};

/// The purchase needs a price, and must close before the contract ends.
const INVALID: Rejection = Rejection(1);
const CLOSED: Rejection = Rejection(2);
/// The deposit is no multiple of the price, or is the seller's own.
const WRONG_DEPOSIT: Rejection = Rejection(3);
const NOT_A_BUYER: Rejection = Rejection(4);

contract!(group_purchase);

fn group_purchase(context: &Context, output: &mut Output) -> Result {
    let (price, threshold, closes) = (context.money("price")?, context.number("threshold")?, context.number("closes")?);
    let seller = context.parties().next().ok_or(INVALID)?;
    let ordered = || context.deposits().map(|(_, deposit)| deposit.amount / price.amount).sum::<u64>();
    match context.trigger {
        Trigger::Start => {
            require(price.amount > 0 && context.now < closes && closes < context.until, INVALID)?;
            output.set_timer(closes);
        }
        Trigger::Call(_) if context.now >= closes => return Err(CLOSED),
        Trigger::Call(Call { method: b"join", caller, deposit, .. }) => {
            let fits = deposit.is_some_and(|own| own.asset == price.asset && own.amount.is_multiple_of(price.amount));
            require(fits && caller != seller, WRONG_DEPOSIT)?;
            output.log("ordered", ordered());
        }
        Trigger::Call(Call { method: b"leave", caller, deposit, .. }) => {
            require(deposit.is_none(), WRONG_DEPOSIT)?;
            let (_, own) = context.deposits().find(|(owner, _)| *owner == caller).ok_or(NOT_A_BUYER)?;
            output.refund(caller, own);
        }
        Trigger::Call(_) => return Err(Rejection::UNKNOWN_METHOD),
        Trigger::Timer => {
            let count = ordered();
            output.log("ordered", count);
            if count >= threshold {
                context.deposits().for_each(|(buyer, deposit)| output.collect(buyer, seller, deposit));
            }
            // Below the threshold this gives all deposits back.
            output.finish();
        }
        Trigger::Input => {}
    }
    Ok(())
}
