//! C pays the holders of SHR. `announce 5CZK 20000` pays 5 for each unit with that record date, and takes `total`,
//! `dates 3` (a day apart) and `principal 10`. `distribute` is what nodes send, and `call off` cancels.
//! `from N` names another payer, and `of GEM` announces for another security.
//! `limit PER_DATE LAST_DATE` is the payer's maximum, and
//! `delay 5000` puts off each payment.

use crate::testing::{account, after, amount, asset, money};
use syndic_types::calendar::Period;
use syndic_types::families::distribution::{Instruction, Terms};
use syndic_types::instruction::Instruction as Any;

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    let option = |name| words.iter().position(|word| *word == name).map(|place| words[place + 1]);
    let (asset, reference) = (
        asset(option("of").filter(|_| words[0] == "announce").unwrap_or("SHR")),
        if words.contains(&"other") { "other" } else { "r" }.parse().unwrap(),
    );
    let instruction = match *words {
        ["announce", sum, first, ..] => {
            let terms = Terms {
                payer: account(option("from").unwrap_or("C")),
                currency: money(sum).0,
                amount: money(sum).1,
                is_total: words.contains(&"total"),
                first: after(first),
                period: Period::Day,
                count: option("dates").map_or(1, |count| count.parse().unwrap()),
                principal: option("principal").map(amount),
                reference,
            };
            Instruction::Announce { asset, terms }
        }
        ["distribute", ..] => Instruction::Pay { asset, reference },
        ["call", "off"] => Instruction::Cancel { asset },
        ["limit", per_date, last_date] => {
            Instruction::Limit { asset, per_date: amount(per_date), last_date: amount(last_date) }
        }
        ["delay", delay] => Instruction::Defer { asset, delay: delay.parse().unwrap() },
        _ => return None,
    };
    Some(instruction.into())
}
