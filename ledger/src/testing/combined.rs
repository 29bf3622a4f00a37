//! The language for scenarios across families. Its verbs name their accounts and assets, and each payment that can have an
//! end-to-end id has `r`.
//!
//! - `claw A B 5GEM`; `end GEM A` ends the first entry that reserves A's GEM; `abandon GEM A`; `trust GEM BK,YZ`;
//! - `redeem SHR B C CZK` claims what C owes to B as a holder of SHR, and takes `to A`;
//! - `schedule A B 5CZK TIME` is a daily standing order that takes `dates 3`; `confirm A` resumes it; `suspend A`;
//! - `mandate A B 5CZK` is followed by `grant`, `collect ID`, `resume` or `reclaim`;
//! - `payout A B 5CZK each` or `all` opens a payout of one line, `until 9d` by default;
//!   `chunk A B 5CZK pay; line A B 5CZK` runs it, and so do `stage`
//!   and `settle`;
//! - `file A B 5CZK prepare FROM UNTIL` begins a stored file of one line, which `store` and `release` continue;
//! - `approval A B 5CZK submit UNTIL` requests a transfer, and `approve` approves it;
//! - `return B A 5CZK` returns a payment of A's in full, and takes `part 1`;
//! - `permit A till transfer 5CZK` grants a restricted key, which may also be for `gift`, `hold`, `interbank` or `direct`;
//! - `recover A KEY` starts a key recovery that `recovered A` completes after three days;
//! - `alias A TEXT`; `consent A E` and `rely E A DOCUMENTS` share a customer check.

use super::families::{agreement, card, contract, direct, distribution, fx, interbank, settlement};
use super::reservations::UNKNOWN;
use super::{Script, account, actor, after, asset, key, money, option, payment_of_step};
use crate::execution::listed;
use std::collections::BTreeMap;
use syndic_types::account::KeySet;
use syndic_types::calendar::{DAY, Period};
use syndic_types::codec::{self, List};
use syndic_types::families::{
    alias, approvals, authority, entitlement, key_recovery, kyc, mandate, payment_return, payout, policy,
    restricted_key, standing_order,
};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::state::{StateKey, StateValue};

/// Protocol 4, with the verbs of agreements, distributions, FX, settlement and bundles. Those of contracts follow the word
/// `contract`.
pub(crate) const COMBINED: Script = Script { protocol: 4, verbs };

type Values = BTreeMap<StateKey, StateValue>;

fn verbs(words: &[&str]) -> Option<Instruction> {
    if let ["contract", rest @ ..] = words {
        return contract::verbs(rest);
    }
    agreement::verbs(words)
        .or_else(|| distribution::verbs(words))
        .or_else(|| card::verbs(words))
        .or_else(|| fx::verbs(words))
        .or_else(|| settlement::verbs(words))
        .or_else(|| interbank::verbs(words))
}

pub(super) fn instruction(values: &Values, words: &[&str]) -> Option<Instruction> {
    of_assets(values, words)
        .or_else(|| direct::instruction(values, words))
        .or_else(|| of_accounts(words))
        .or_else(|| of_payments(words))
        .or_else(|| of_mandates(values, words))
        .or_else(|| of_payouts(values, words))
        .or_else(|| of_approvals(words))
}

fn of_assets(values: &Values, words: &[&str]) -> Option<Instruction> {
    Some(match *words {
        ["claw", from, to, sum] => {
            let ((asset, amount), reason) = (money(sum), "court order".parse().unwrap());
            policy::Instruction::ClawBack { asset, from: account(from), to: account(to), amount, reason }.into()
        }
        ["end", code, name] => {
            let (asset, account) = (asset(code), account(name));
            let reserves = |value: &StateValue| {
                crate::reserved_by(value)
                    .iter()
                    .any(|(owner, own, units)| (*owner, *own) == (account, asset) && !units.is_zero())
            };
            let entry = values.iter().find(|(_, value)| reserves(value)).map_or(StateKey::Chain, |(key, _)| *key);
            policy::Instruction::EndReservation { asset, account, entry: codec::encode(&entry).try_into().unwrap() }
                .into()
        }
        ["abandon", code, name] => policy::Instruction::Abandon { asset: asset(code), account: account(name) }.into(),
        ["trust", code, names] => {
            let attesters = listed(names.split(',').filter(|name| *name != "-").map(|name| name.parse().unwrap()));
            policy::Instruction::Trust { asset: asset(code), attesters }.into()
        }
        ["redeem", code, holder, payer, currency, ..] => {
            let claim = entitlement::ClaimId {
                asset: asset(code),
                account: account(holder),
                payer: account(payer),
                currency: asset(currency),
            };
            entitlement::Instruction::Claim { claim, to: option(words, "to").map(account) }.into()
        }
        _ => return None,
    })
}

fn of_accounts(words: &[&str]) -> Option<Instruction> {
    Some(match *words {
        ["suspend", name] => authority::Instruction::Suspend { account: account(name) }.into(),
        [
            "permit",
            owner,
            name,
            permission @ ("transfer" | "gift" | "hold" | "interbank" | "direct" | "request" | "collect"),
            sum,
        ] => {
            let permission = match permission {
                "gift" => restricted_key::Permission::Gift,
                "hold" => restricted_key::Permission::Hold,
                "direct" => restricted_key::Permission::Direct,
                "request" => restricted_key::Permission::Request,
                "collect" => restricted_key::Permission::Collect,
                "interbank" => restricted_key::Permission::Interbank,
                _ => restricted_key::Permission::Transfer,
            };
            let (asset, amount) = money(sum);
            let terms = restricted_key::Terms {
                permissions: listed([permission]),
                daily_limits: listed([restricted_key::Limit { asset, amount }]),
                asset_prefix: "".parse().unwrap(),
                until: after("9d"),
                label: name.parse().unwrap(),
            };
            restricted_key::Instruction::Grant(restricted_key::Key { owner: actor(owner), key: key(name) }, terms)
                .into()
        }
        ["recover", name, new] => {
            let action = key_recovery::Action::Start { keys: KeySet::single(key(new)), delay: 3 * DAY };
            key_recovery::Instruction { account: account(name), action }.into()
        }
        ["recovered", name] => {
            key_recovery::Instruction { account: account(name), action: key_recovery::Action::Complete }.into()
        }
        ["alias", owner, text] => {
            alias::Instruction { owner: actor(owner), alias: text.parse().unwrap(), action: alias::Action::Add }.into()
        }
        ["consent", name, to] => {
            kyc::Instruction::Consent { account: account(name), to: account(to), expires: after("1d") }.into()
        }
        ["rely", name, on, documents] => {
            let documents = hash::hash(Context::Document, documents.as_bytes());
            kyc::Instruction::Rely { account: account(name), on: account(on), documents }.into()
        }
        _ => return None,
    })
}

fn of_payments(words: &[&str]) -> Option<Instruction> {
    let order =
        |payer: &str| standing_order::StandingOrderId { payer: account(payer), reference: "r".parse().unwrap() };
    Some(match *words {
        ["schedule", payer, payee, sum, first, ..] => {
            let terms = standing_order::Terms {
                payee: account(payee),
                asset: money(sum).0,
                amount: money(sum).1,
                first: after(first),
                period: Period::Day,
                utc_offset: 0,
                count: Some(option(words, "dates").map_or(1, |count| count.parse().unwrap())),
                remittance: "rent".parse().unwrap(),
            };
            standing_order::Instruction { order: order(payer), action: standing_order::Action::Create(terms) }.into()
        }
        ["confirm", payer] => {
            standing_order::Instruction { order: order(payer), action: standing_order::Action::Resume }.into()
        }
        ["return", payee, payer, sum, ..] => {
            let (asset, amount) = money(sum);
            // The node compares this with the payment; the ledger only keeps its returns under it.
            let original = payment_return::Original {
                id: payment_of_step("1"),
                payer: account(payer),
                payee: account(payee),
                asset,
                amount,
                time: after("1000"),
                end_to_end_id: "r".parse().ok(),
            };
            let action = match option(words, "part") {
                Some(part) => payment_return::Action::ReturnPart { part: part.parse().unwrap(), amount, sequence: 1 },
                None => payment_return::Action::Return { amount, sequence: 1 },
            };
            payment_return::Instruction { original, action, code: "AC04".parse().unwrap(), reason: Default::default() }
                .into()
        }
        _ => return None,
    })
}

fn of_mandates(values: &Values, words: &[&str]) -> Option<Instruction> {
    let ["mandate", payer, creditor, sum, ref rest @ ..] = *words else { return None };
    let (payer, creditor, (asset, amount)) = (account(payer), account(creditor), money(sum));
    let action = match *rest {
        ["grant"] => {
            let terms = mandate::Terms {
                asset,
                payees: List::new(),
                purpose: "loan".parse().unwrap(),
                scheme: mandate::Scheme::Core,
                from: after("0"),
                until: Timestamp::MAX,
                utc_offset: 0,
                notice: 0,
                interval: 0,
                dormant_after: 1_096 * DAY,
                kyc_level: 0,
            };
            mandate::Action::Grant(terms, mandate::Limits { each: amount, periodic: List::new() })
        }
        ["collect", id] => mandate::Action::Collect(mandate::Collect {
            payee: creditor,
            asset,
            amount,
            order: Order { run: "debits".parse().unwrap(), id: id.parse().unwrap() },
            end_to_end_id: "r".parse().ok(),
            remittance: None,
        }),
        ["resume"] => mandate::Action::Resume,
        ["reclaim"] => mandate::Action::Refund(
            values
                .keys()
                .find_map(|key| match key {
                    StateKey::Mandate(mandate::Key::Collection(id)) => Some(*id),
                    _ => None,
                })
                .unwrap_or(UNKNOWN),
        ),
        _ => return None,
    };
    let id = mandate::MandateId { payer, creditor, reference: "m".parse().unwrap() };
    Some(mandate::Instruction::Mandate(id, action).into())
}

fn of_payouts(values: &Values, words: &[&str]) -> Option<Instruction> {
    const SALT: [u8; 16] = [7; 16];
    let [verb @ ("payout" | "chunk" | "line" | "file"), payer, payee, sum, ref rest @ ..] = *words else { return None };
    let (payer, (asset, amount)) = (account(payer), money(sum));
    let line = payout::Line {
        payer,
        payee: account(payee),
        asset,
        amount,
        order: Order { run: "r".parse().unwrap(), id: "1".parse().unwrap() },
        end_to_end_id: "r".parse().ok(),
        remittance: None,
    };
    let roots = [receipts_root(&payout::leaves(&SALT, 0, std::iter::once(&line)))];

    let header = |from: &str, until: &str, mode: &str| payout::Header {
        payer,
        run: "r".parse().unwrap(),
        root: receipts_root(&roots),
        salt: SALT,
        count: 1,
        totals: listed([(asset, amount)]),
        from: after(from),
        until: after(until),
        mode: if mode == "all" { payout::Mode::AllOrNothing } else { payout::Mode::LineByLine },
    };

    let instruction = match (verb, rest.first().copied()) {
        ("payout", Some(mode)) => {
            let until = if let [.., "until", time] = *rest { time } else { "9d" };
            payout::Instruction::Open(header("0", until, mode))
        }
        ("file", Some(step)) => {
            let header = header(rest[1], rest[2], "each");
            let file = values.keys().find_map(|key| match key {
                StateKey::Payout(payout::Key::File(id)) => Some(*id),
                _ => None,
            });
            match step {
                "prepare" => payout::Instruction::Prepare { header, by: key(words[1]) },
                "store" => payout::Instruction::Store(payout::FileChunk {
                    payout: file?,
                    path: ReceiptPath::all(&roots).remove(0),
                    lines: listed([line]),
                }),
                _ => payout::Instruction::Release { payout: file?, header },
            }
        }
        ("chunk", Some(step)) => payout::Instruction::Chunk(payout::Chunk {
            payout: values
                .keys()
                .find_map(|key| match key {
                    StateKey::Payout(payout::Key::Payout(id)) => Some(*id),
                    _ => None,
                })
                .unwrap_or(payout::PayoutId { payer, opened: super::payment_of_step("1") }),
            path: ReceiptPath::all(&roots).remove(0),
            step: match step {
                "pay" => payout::Step::Pay,
                "stage" => payout::Step::Stage,
                _ => payout::Step::Settle,
            },
        }),
        _ => payout::Instruction::Line(line),
    };
    Some(instruction.into())
}

fn of_approvals(words: &[&str]) -> Option<Instruction> {
    let ["approval", payer, payee, sum, step, until] = *words else { return None };
    let (asset, amount) = money(sum);
    let transfer = Instruction::Transfer(Transfer {
        from: account(payer),
        to: account(payee),
        asset,
        amount: TransferAmount::Exact(amount),
        order: None,
        end_to_end_id: "r".parse().ok(),
        remittance: None,
        refundable_until: None,
    });
    let terms = approvals::Terms {
        owner: actor(payer),
        reference: "r".parse().unwrap(),
        note: "".parse().unwrap(),
        instructions: approvals::Terms::encode_instructions(&[transfer])?,
        expires: after(until),
    };
    let instruction = match step {
        "submit" => approvals::Instruction::Submit { terms, by: key(payer) },
        _ => approvals::Instruction::Approve { terms, keys: listed([key(payer)]) },
    };
    Some(instruction.into())
}
