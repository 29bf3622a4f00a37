//! `quote B 25CZK 1EUR` takes `fee 2`, `share 100` (basis points) and `limit 5`, and expires at +50000.
//! `send A C 50CZK 2EUR B:EUR` fixes what A pays, and `deliver` what C gets; each last word is a provider and what it
//! pays.
//! A quote also takes `until TIME` and `firm`; `lapse B CZK EUR` releases a firm one. `referenced` gives a payment the
//! end-to-end id `r`.

use crate::execution::listed;
use crate::testing::{account, after, amount, asset, money};
use syndic_types::families::firm_quote;
use syndic_types::families::fx::{Hop, Instruction, Quote};
use syndic_types::instruction::Instruction as Any;

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    let option = |name, default| words.iter().position(|word| *word == name).map_or(default, |place| words[place + 1]);
    let instruction = match *words {
        ["quote", provider, takes, gives, ..] => {
            let ((from_asset, takes), (to_asset, gives)) = (money(takes), money(gives));
            let quote = Quote {
                takes: takes.get(),
                gives: gives.get(),
                fee_basis_points: option("share", "0").parse().unwrap(),
                fee: amount(option("fee", "0")),
                limit: amount(option("limit", "max")),
                expires: after(option("until", "50000")),
            };
            let provider = account(provider);
            if words.contains(&"firm") {
                return Some(firm_quote::Instruction::Publish { provider, from_asset, to_asset, quote }.into());
            }
            Instruction::Quote { provider, from_asset, to_asset, quote }
        }
        ["lapse", provider, from, to] => {
            let (provider, from_asset, to_asset) = (account(provider), asset(from), asset(to));
            return Some(firm_quote::Instruction::Expire { provider, from_asset, to_asset }.into());
        }
        ["unquote", provider, from, to] => {
            Instruction::Withdraw { provider: account(provider), from_asset: asset(from), to_asset: asset(to) }
        }
        [verb @ ("send" | "deliver"), from, to, pay, receive, ref route @ ..] => {
            let hops = route.iter().filter_map(|hop| hop.split_once(':'));
            Instruction::Pay {
                from: account(from),
                to: account(to),
                asset: money(pay).0,
                route: listed(hops.map(|(provider, code)| Hop { provider: account(provider), asset: asset(code) })),
                pay: money(pay).1,
                receive: money(receive).1,
                is_receive_exact: verb == "deliver",
                end_to_end_id: route.contains(&"referenced").then(|| "r".parse().unwrap()),
                remittance: None,
            }
        }
        _ => return None,
    };
    Some(instruction.into())
}
