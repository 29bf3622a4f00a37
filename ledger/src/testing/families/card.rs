//! The verbs of gift cards. Their voucher is TEA, and `claim` and `return` reach the card named `link`.

use crate::testing::{account, amount, asset, key};
use syndic_types::families::card::Instruction;
use syndic_types::instruction::Instruction as Any;

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    let ["card", name, ref rest @ ..] = *words else { return None };
    let (card, asset, sale) = (key(name), asset("TEA"), || "sale".parse().unwrap());
    let instruction = match *rest {
        ["issue", from, units, ref till @ ..] => {
            let till = till.first().map(|name| key(name));
            Instruction::Issue { card, from: account(from), asset, amount: amount(units), sale: sale(), till }
        }
        ["pay", by, units, "of", spend, code] => Instruction::Pay {
            card,
            code: key(code),
            by: account(by),
            amount: amount(units),
            spend: amount(spend),
            sale: sale(),
        },
        ["refund", units, "of", paid] => Instruction::Refund { code: card, amount: amount(units), paid: amount(paid) },
        ["cancel", left] => Instruction::Cancel { card, left: amount(left) },
        ["reissue", left, new] => Instruction::Reissue { card, left: amount(left), replacement: key(new) },
        ["convert", from, units] => Instruction::Convert { card, from: account(from), asset, amount: amount(units) },
        _ => return None,
    };
    Some(instruction.into())
}
