//! All are about the clearing of CZK. `clearing 100000` opens it with that interval; `join A`; `leave YZ`; `cycle 1`
//! closes. `owe YZ BK:5 BK:7@1 BK:1*70` queues 5, then 7 with priority 1, then 70 times 1.
//! `prioritise YZ NUMBER PRIORITY`; `waive YZ NUMBER BK`; `limit YZ BK NET_DEBIT CREDIT_LINE`; `clear YZ TEA` and
//! `unclear`. `tariff TAKES GIVES PRICE`, `untariff BK` and `convert A AMOUNT RECEIVE` are from GEM to ORE.
//! So are `offer-tariff YZ TAKES GIVES PRICE`, `offer-tariff YZ none` and `take-tariff BK TAKES GIVES PRICE`. `credit-line YZ BK 6`.
//! `closeout YZ NEW` is the default procedure against NEW. `in GEM` at the end names another currency.

use crate::execution::listed;
use crate::testing::shared::currency_of;
use crate::testing::{account, after, amount, asset};
use syndic_types::families::settlement::{Instruction, Obligation, PRIORITY_NORMAL, Tariff};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Instruction as Any;

pub(crate) fn code(text: &str) -> InstitutionCode {
    text.parse().unwrap()
}

fn obligations(text: &str) -> Vec<Obligation> {
    let (text, times) = text.split_once('*').unwrap_or((text, "1"));
    let (text, priority) = text.split_once('@').map_or((text, PRIORITY_NORMAL), |(own, at)| (own, at.parse().unwrap()));
    let (creditor, units) = text.split_once(':').unwrap();
    let (creditor, reference) = (code(creditor), "r".parse().unwrap());
    vec![Obligation { creditor, amount: amount(units), priority, reference }; times.parse().unwrap()]
}

pub(crate) fn verbs(words: &[&str]) -> Option<Any> {
    let (words, currency) = currency_of(words);
    let (from_asset, to_asset) = (asset("GEM"), asset("ORE"));
    let number = |text: &str| text.parse::<u64>().unwrap();
    let instruction = match *words {
        ["clearing", interval] => Instruction::Open { currency, anchor: after("0"), interval: number(interval) },
        ["join", name] => Instruction::Join { currency, account: account(name) },
        ["leave", member] => Instruction::Leave { currency, institution: code(member) },
        ["owe", debtor, ref all @ ..] => {
            let obligations = listed(all.iter().flat_map(|text| obligations(text)));
            Instruction::Owe { currency, debtor: code(debtor), obligations }
        }
        ["prioritise", debtor, which, priority] => {
            let priority = priority.parse().unwrap();
            Instruction::Reprioritise { currency, debtor: code(debtor), number: number(which), priority }
        }
        ["waive", debtor, which, creditor] => {
            Instruction::Waive { currency, debtor: code(debtor), number: number(which), creditor: code(creditor) }
        }
        ["limit", by, other, net_debit, line] => Instruction::Limit {
            currency,
            by: code(by),
            counterparty: code(other),
            net_debit: (net_debit != "none").then(|| amount(net_debit)),
            credit_line: amount(line),
        },
        ["cycle", cycle] => Instruction::Close { currency, cycle: number(cycle) },
        [verb @ ("clear" | "unclear"), by, voucher] => {
            Instruction::Voucher { currency, by: code(by), voucher: asset(voucher), is_cleared: verb == "clear" }
        }
        ["tariff", takes, gives, price] => {
            let tariff = Tariff { takes: amount(takes), gives: amount(gives), price: amount(price) };
            Instruction::Tariff { currency, from_asset, to_asset, tariff }
        }
        ["offer-tariff", by, "none"] => {
            Instruction::ProposeTariff { currency, by: code(by), from_asset, to_asset, tariff: None }
        }
        [verb @ ("offer-tariff" | "take-tariff"), by, takes, gives, price] => {
            let (by, tariff) = (code(by), Tariff { takes: amount(takes), gives: amount(gives), price: amount(price) });
            match verb {
                "take-tariff" => Instruction::AcceptTariff { currency, by, from_asset, to_asset, tariff },
                _ => Instruction::ProposeTariff { currency, by, from_asset, to_asset, tariff: Some(tariff) },
            }
        }
        ["credit-line", by, other, line] => {
            Instruction::CreditLine { currency, by: code(by), counterparty: code(other), amount: amount(line) }
        }
        ["untariff", by] => Instruction::EndTariff { by: code(by), from_asset, to_asset },
        ["convert", name, units, receive] => {
            let (account, receive) = (account(name), amount(receive));
            Instruction::Convert { account, from_asset, to_asset, amount: amount(units), receive }
        }
        ["closeout", by, defaulter] => Instruction::CloseOut { currency, by: code(by), defaulter: code(defaulter) },
        _ => return None,
    };
    Some(instruction.into())
}
