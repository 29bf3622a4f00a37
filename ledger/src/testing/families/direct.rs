//! These verbs follow the word `direct`. They are in CZK unless they end with `in GEM`, and take `readers YZ,BK`.
//!
//! - `credit A E 5` takes `uetr 1` and `request`, or one of `returns`, `answers` and `refuses` for the last deposit, or
//!   `recalls 1` for a UETR;
//! - `deposit E A`, `message E A` and `claim NAME A` take `lasts 5000`;
//! - `accept`, `reject CODE`, `expire`, `recall` and `repay` (the bank's own return) are about the deposit that expires last;
//! - `refund 3 NUMBER`, `refund 3 part` and `refuse E` are about the last credit.

use super::interbank::note;
use crate::testing::reservations::{UNKNOWN, request_id};
use crate::testing::shared::currency_of;
use crate::testing::{account, after, amount, key, option};
use std::collections::BTreeMap;
use syndic_types::families::direct::{Instruction, Key, SealedLine, State, Subject, uetr_of, version_4};
use syndic_types::families::payment_return::{self, Action, Original};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction as Any, PaymentId};
use syndic_types::state::{StateKey, StateValue};

type Values = BTreeMap<StateKey, StateValue>;

/// The last deposit or credit, as a return states it.
fn last(values: &Values, is_deposit: bool) -> Option<Original> {
    let all = values.iter().filter_map(|entry| {
        let (StateKey::Direct(key), StateValue::Direct(state)) = entry else { return None };
        let (order, id, payer, payee, asset, amount) = match (key, &**state, is_deposit) {
            (_, State::Deposit(own), true) => (own.expires, own.id, own.payer, own.payee, own.currency, own.amount),
            (Key::Credit(id), State::Credit(own), false) => {
                (own.until, *id, own.payer, own.payee, own.currency, own.amount)
            }
            _ => return None,
        };
        Some((order, Original { id, payer, payee, asset, amount, time: after("1000"), end_to_end_id: None }))
    });
    all.max_by_key(|(order, _)| *order).map(|(_, original)| original)
}

fn line(settlement: &str, words: &[&str]) -> SealedLine {
    let bank = account(settlement).institution.to_string();
    SealedLine { note: note(option(words, "readers").unwrap_or(&bank)), body: vec![7; 16].try_into().unwrap() }
}

fn last_id(values: &Values, is_deposit: bool) -> PaymentId {
    last(values, is_deposit).map_or(UNKNOWN, |original| original.id)
}

pub(crate) fn instruction(values: &Values, words: &[&str]) -> Option<Any> {
    let (["direct", words @ ..], currency) = currency_of(words) else { return None };
    let (deposit, lasts) =
        (last_id(values, true), option(words, "lasts").map_or(3_600_000, |own| own.parse().unwrap()));
    let uetr = |number: &str| version_4([number.parse().unwrap(); 16]);
    let about = |is_deposit, action| {
        let (code, reason) = ("CUST".parse().unwrap(), "".parse().unwrap());
        Some(payment_return::Instruction { original: last(values, is_deposit)?, action, code, reason }.into())
    };
    let instruction = match *words {
        ["credit", payer, payee, units, ref rest @ ..] => {
            let (subject, original) = match *rest {
                ["returns", ..] => (Subject::Return, Some(uetr_of(deposit))),
                ["answers", ..] => (Subject::Payment, Some(uetr_of(deposit))),
                ["refuses", ..] => (Subject::Refusal, Some(uetr_of(deposit))),
                ["recalls", number, ..] => (Subject::Recall, Some(uetr(number))),
                _ => (Subject::Payment, None),
            };
            Instruction::Credit {
                payer: account(payer),
                payee: account(payee),
                currency,
                amount: amount(units),
                uetr: uetr(option(words, "uetr").unwrap_or("0")),
                subject,
                original,
                code: "CUST".parse().ok().filter(|_| subject != Subject::Payment),
                request: rest.contains(&"request").then(|| request_id(values)),
                line: line(payer, words),
            }
        }
        ["deposit", payer, to, ..] => {
            Instruction::Deposit { payer: account(payer), payee: account(to), lasts, line: line(to, words) }
        }
        ["message", payer, to, ..] => {
            let (payer, payee, reference) = (
                account(payer),
                account(to),
                crate::testing::option(words, "reference").unwrap_or("r").parse().unwrap(),
            );
            Instruction::Message { payer, payee, currency, reference, lasts, line: line(to, words) }
        }
        ["claim", name, to, ..] => {
            let claimant = Digest::from_bytes(*key(name).as_bytes());
            Instruction::Claim { gift: key("link"), claimant, payee: account(to), lasts, line: line(to, words) }
        }
        ["accept"] => Instruction::Accept { deposit },
        ["reject", code] => Instruction::Reject { deposit, code: code.parse().unwrap() },
        ["expire"] => Instruction::Expire { deposit },
        ["refuse", by] => {
            Instruction::Refuse { credit: last_id(values, false), by: account(by), code: "LEGL".parse().unwrap() }
        }
        ["recall"] => return about(true, Action::Recall),
        ["repay"] => return about(true, Action::Return { amount: last(values, true)?.amount, sequence: 1 }),
        ["refund", units, "part"] => {
            return about(false, Action::ReturnPart { part: 0, amount: amount(units), sequence: 1 });
        }
        ["refund", units, number] => {
            return about(false, Action::Return { amount: amount(units), sequence: number.parse().unwrap() });
        }
        _ => return None,
    };
    Some(instruction.into())
}
