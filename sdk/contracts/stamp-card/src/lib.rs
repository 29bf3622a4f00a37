//! A stamp card across merchants. Any of the parties stamps a customer's card, and a full card pays the customer a reward.
//! Each merchant pays the share of the reward that its stamps have earned.
//!
//! Parameters: `stamps` (a number) and `reward` (an amount). Method: `stamp`, by a party, with the customer as the subject.
#![cfg_attr(target_arch = "wasm32", no_std)]

use syndic_contract_sdk::{Call, Context, Money, Output, Rejection, Result, Trigger, contract, require};

/// Only a merchant stamps, and only a customer has a card.
const NOT_A_MERCHANT: Rejection = Rejection(1);
const NOT_A_CUSTOMER: Rejection = Rejection(2);
/// A card needs a stamp, a reward and no deposit.
const INVALID: Rejection = Rejection(3);

contract!(stamp_card);

fn stamp_card(context: &Context, output: &mut Output) -> Result {
    let (full, reward) = (context.number("stamps")?, context.money("reward")?);
    match context.trigger {
        Trigger::Start => require(full > 0 && reward.amount > 0 && full.checked_mul(reward.amount).is_some(), INVALID),
        Trigger::Call(call @ Call { method: b"stamp", .. }) => stamp(context, &call, (full, reward), output),
        Trigger::Call(_) => Err(Rejection::UNKNOWN_METHOD),
        Trigger::Timer | Trigger::Input => Ok(()),
    }
}

/// A card has the number of stamps of each merchant.
fn stamp(context: &Context, call: &Call, (full, reward): (u64, Money), output: &mut Output) -> Result {
    let merchant = context.parties().position(|party| party == call.caller).ok_or(NOT_A_MERCHANT)?;
    require(!context.is_party(call.subject), NOT_A_CUSTOMER)?;
    require(call.deposit.is_none(), INVALID)?;
    let mut card = [0; 8];
    let card = &mut card[..context.parties().count()];
    for (place, stamps) in card.iter_mut().enumerate() {
        *stamps = context.recorded_number(place) + u64::from(place == merchant);
    }
    let count = card.iter().sum();
    output.log("stamps", count);
    if count < full {
        output.record_numbers(card);
        return Ok(());
    }
    // Rounding the running total makes the shares add up to the reward.
    let (mut counted, mut paid) = (0, 0);
    for (party, stamps) in context.parties().zip(card) {
        counted += *stamps;
        let amount = reward.amount * counted / full - paid;
        if amount > 0 {
            output.pay(party, call.subject, Money { amount, ..reward });
        }
        paid += amount;
    }
    output.record(&[]);
    Ok(())
}
