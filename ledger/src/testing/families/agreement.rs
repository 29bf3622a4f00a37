//! `sign A of A,B` signs the terms that follow it, and the other verbs name the last such terms; `with a,b` names the
//! keys. Signing ends at +30000 or `by TIME`. `when` begins a clause, which takes `pays A>B:5CZK,...`, `else ...`,
//! `arbiter C` and `until TIME` (+50000 by default). Its alternatives are separated by `/`, and their conditions by
//! `&`: `after:TIME`, `secret:1`, `approved:2:B,C`, `attested:BK:TOPIC:MIN:MAX`, `paid:ID:A>B:5CZK` and `performed:1`.

use crate::execution::listed;
use crate::testing::{account, after, key, money, option};
use std::cell::RefCell;
use syndic_types::families::agreement::{Clause, Condition, Instruction, Payment, Terms, sha256};
use syndic_types::instruction::Instruction as Any;

thread_local! {
    static TERMS: RefCell<Option<Terms>> = const { RefCell::new(None) };
}

fn payment(text: &str) -> Payment {
    let [from, to, sum] = text.split(['>', ':']).collect::<Vec<_>>()[..] else { panic!("no payment: {text}") };
    Payment { from: account(from), to: account(to), asset: money(sum).0, amount: money(sum).1 }
}

fn condition(text: &str) -> Condition {
    match text.split(':').collect::<Vec<_>>()[..] {
        ["after", time] => Condition::After { time: after(time) },
        ["secret", byte] => Condition::Preimage { sha256: sha256(&[byte.parse().unwrap(); 32]) },
        ["approved", count, by] => {
            Condition::Approved { by: listed(by.split(',').map(account)), at_least: count.parse().unwrap() }
        }
        ["attested", by, topic, min, max] => Condition::Attested {
            institution: by.parse().unwrap(),
            topic: topic.parse().unwrap(),
            min: min.parse().unwrap(),
            max: max.parse().unwrap(),
        },
        ["paid", id, accounts, sum] => {
            Condition::Paid { payment: payment(&format!("{accounts}:{sum}")), end_to_end_id: id.parse().unwrap() }
        }
        ["performed", clause] => Condition::Performed { clause: clause.parse().unwrap() },
        _ => panic!("no condition: {text}"),
    }
}

fn clause(words: &[&str]) -> Clause {
    let payments = |name| listed(option(words, name).into_iter().flat_map(|all| all.split(',')).map(payment));
    Clause {
        when: listed(words[0].split('/').map(|all| listed(all.split('&').map(condition)))),
        then: payments("pays"),
        deadline: after(option(words, "until").unwrap_or("50000")),
        otherwise: payments("else"),
        arbiter: option(words, "arbiter").map(account),
    }
}

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    if let (["sign", ..], Some(parties)) = (words, option(words, "of")) {
        TERMS.set(Some(Terms {
            title: "sale".parse().unwrap(),
            reference: "r".parse().unwrap(),
            parties: listed(parties.split(',').map(account)),
            sign_by: after(option(words, "by").unwrap_or("30000")),
            clauses: listed(words.split(|word| *word == "when").skip(1).map(clause)),
        }));
    }
    let terms = TERMS.with_borrow(Clone::clone)?;
    let agreement = terms.id();
    let instruction = match *words {
        ["sign", party, ..] => {
            let keys = listed(option(words, "with").unwrap_or(party).split(',').map(key));
            Instruction::Sign { terms, party: account(party), keys }
        }
        ["retract", party] => Instruction::Withdraw { agreement, party: account(party) },
        ["approve", clause, by] => Instruction::Approve { agreement, clause: clause.parse().unwrap(), by: account(by) },
        ["reveal", byte] => Instruction::Reveal { agreement, preimage: [byte.parse().unwrap(); 32] },
        ["divide", clause, by, share] => {
            let (clause, basis_points) = (clause.parse().unwrap(), share.parse().unwrap());
            Instruction::Divide { agreement, clause, by: account(by), basis_points }
        }
        ["cancel", by] => Instruction::Cancel { agreement, by: account(by) },
        ["repay", by] => Instruction::Refund { agreement, by: account(by) },
        ["run"] => Instruction::Run { agreement },
        _ => return None,
    };
    Some(instruction.into())
}
