//! The words that the tests of several families need.
//!
//! - `account D1` opens an account with the key of A; `multisig A a,b,c` gives it keys of which two must sign;
//! - `currency EUR BK` creates a currency; `remit A B 5 CZK ID` pays with an end-to-end id;
//! - `hold A B 5CZK` reserves for 30 days; `charge A B 5` captures it, and `unhold A B` releases it;
//!   a hold takes `grow` (for `raise A B 9`) and `revocable` (for `unhold A B payer`); `defer A B 5` captures after a pause;
//! - `attest BK TOPIC 5`; `identify A LEVEL DOCUMENTS EXPIRY` and `unidentify A` record and revoke a customer check;
//! - `declare GEM` takes `security`, `list`, `pause`, `claw`, `kyc` (level 2), `expiring` (at the end of the next day)
//!   and `redeemable` (for 10 minor units of CZK or `in EUR`, from the second day on);
//! - `allow GEM A`, `disallow GEM A`, `pause GEM` and `resume GEM` use the powers;
//! - `campaign A pause CZK` and `campaign A resume CZK` stop and allow the claims of A's gifts.

use super::{account, after, amount, asset, key, transfer};
use crate::execution::listed;
use syndic_types::account::{KeySet, WeightedKey};
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::calendar::Period;
use syndic_types::families::{attestation, campaign, hold, kyc, policy};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Instruction, Transfer};
use syndic_types::numbers::Amount;

/// An amount with its asset, such as `5CZK`.
pub(crate) fn money(text: &str) -> (AssetCode, Amount) {
    let (units, code) = text.split_at(text.find(|letter: char| letter.is_ascii_uppercase()).unwrap());
    (asset(code), amount(units))
}

/// The word that follows a name.
pub(crate) fn option<'a>(words: &[&'a str], name: &str) -> Option<&'a str> {
    words.iter().position(|word| *word == name).map(|place| words[place + 1])
}

/// The words before `in GEM` and that asset, or all of them and CZK.
pub(super) fn currency_of<'a, 'b>(words: &'a [&'b str]) -> (&'a [&'b str], AssetCode) {
    match *words {
        [ref rest @ .., "in", code] => (rest, asset(code)),
        _ => (words, asset("CZK")),
    }
}

pub(super) fn instruction(words: &[&str]) -> Option<Instruction> {
    let has = |word| words.iter().skip(1).any(|each| *each == word);
    let on_hold = |payer, payee, action| {
        let hold = hold::HoldId { payer: account(payer), payee: account(payee), reference: "r".parse().unwrap() };
        hold::Instruction { hold, action }.into()
    };
    Some(match *words {
        ["account", name] => {
            let (keys, label) = (KeySet::single(key("A")), "new".parse().unwrap());
            Instruction::AccountOpen { account: account(name), keys, label }
        }
        ["multisig", name, keys] => {
            let keys = listed(keys.split(',').map(|name| WeightedKey { key: key(name), weight: 1 }));
            Instruction::AccountSetKeys { account: account(name), keys: KeySet { threshold: 2, keys } }
        }
        ["currency", code, issuer] => super::create(code, issuer, 2, AssetKind::Currency),
        ["remit", from, to, units, code, id] => {
            Instruction::Transfer(Transfer { end_to_end_id: id.parse().ok(), ..transfer(from, to, units, code) })
        }
        ["hold", payer, payee, sum, ..] => {
            let (asset, amount) = money(sum);
            let terms = hold::Terms {
                asset,
                expires: after("30d"),
                multiple_captures: false,
                allow_increase: has("grow"),
                payer_may_release: has("revocable"),
                remittance: "deposit".parse().unwrap(),
            };
            on_hold(payer, payee, hold::Action::Reserve { amount, terms })
        }
        ["charge", payer, payee, units] => {
            on_hold(payer, payee, hold::Action::Capture { sequence: 1, amount: amount(units), is_final: true })
        }
        ["unhold", payer, payee] => on_hold(payer, payee, hold::Action::Release { by: hold::Party::Payee }),
        ["unhold", payer, payee, "payer"] => on_hold(payer, payee, hold::Action::Release { by: hold::Party::Payer }),
        ["raise", payer, payee, total] => on_hold(payer, payee, hold::Action::Increase { total: amount(total) }),
        ["defer", payer, payee, units] => {
            on_hold(payer, payee, hold::Action::Defer { sequence: 1, amount: amount(units) })
        }
        ["campaign", by, "pause", code] => campaign::Instruction::Pause { by: account(by), asset: asset(code) }.into(),
        ["campaign", by, "resume", code] => {
            campaign::Instruction::Resume { by: account(by), asset: asset(code) }.into()
        }
        ["attest", by, topic, value] => {
            let (by, topic) = (by.parse().unwrap(), topic.trim_matches('"').parse().unwrap());
            attestation::Instruction::Publish { by, topic, value: value.parse().unwrap() }.into()
        }
        ["identify", name, level, documents, expires] => kyc::Instruction::Attest {
            account: account(name),
            level: level.parse().unwrap(),
            expires: after(expires),
            documents: hash::hash(Context::Document, documents.as_bytes()),
        }
        .into(),
        ["unidentify", name] => kyc::Instruction::Revoke { account: account(name) }.into(),
        ["declare", code, ..] => {
            let right = policy::Redemption { currency: currency_of(words).1, price: amount("10"), from: after("1d") };
            let terms = policy::Terms {
                redemption: has("redeemable").then_some(right),
                is_security: has("security"),
                has_allow_list: has("list"),
                can_pause: has("pause"),
                can_claw_back: has("claw"),
                kyc_level: if has("kyc") { 2 } else { 0 },
                validity: has("expiring").then_some(policy::Validity {
                    period: Period::Day,
                    periods: 1,
                    utc_offset: 0,
                }),
            };
            policy::Instruction::Declare { asset: asset(code), terms }.into()
        }
        [verb @ ("allow" | "disallow"), code, name] => {
            policy::Instruction::Allow { asset: asset(code), account: account(name), is_allowed: verb == "allow" }
                .into()
        }
        [verb @ ("pause" | "resume"), code] => {
            policy::Instruction::Pause { asset: asset(code), is_paused: verb == "pause" }.into()
        }
        _ => return None,
    })
}
