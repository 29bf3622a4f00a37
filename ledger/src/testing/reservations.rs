//! Gifts, offers, auctions, vouchers and requests in the language of the tests.

use super::shared::currency_of;
use super::{START, account, amount, asset, key};
use std::collections::BTreeMap;
use syndic_types::account::KeySet;
use syndic_types::auction::{Auction, AuctionKind, sealed};
use syndic_types::codec::{List, Text};
use syndic_types::families::checkout::{self, Kind};
use syndic_types::gift::{Gift, GiftDivision, Receiver};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::offer::{Leg, Offer};
use syndic_types::request::PaymentRequest;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;
use syndic_types::voucher::{VoucherTerms, Worth};

/// An instruction of these families; nothing if the words are none.
pub(super) fn instruction(values: &BTreeMap<StateKey, StateValue>, words: &[&str]) -> Option<Instruction> {
    Some(match *words {
        ["give", from, units, code, "for", shares, "until", offset] => {
            Instruction::GiftCreate(Box::new(gift(from, units, code, shares, offset)))
        }
        ["claim", name] => Instruction::GiftClaim { gift: key("link"), to: Receiver::Account(account(name)) },
        ["claim", "new", name] => {
            let to = Receiver::New { institution: "YZ".parse().unwrap(), keys: KeySet::single(key(name)) };
            Instruction::GiftClaim { gift: key("link"), to }
        }
        ["offer", from, give, "for", want, "until", offset] => {
            Instruction::OfferCreate(Box::new(offer(from, give, want, offset)))
        }
        ["take", by] => Instruction::OfferTake { offer: offer_id(values), by: account(by), pay: None },
        ["take", by, "for", units] => {
            Instruction::OfferTake { offer: offer_id(values), by: account(by), pay: Some(amount(units)) }
        }
        ["auction", from, lot, "for", least, "until", offset] => {
            auction(from, lot, least, offset, AuctionKind::English { step: Amount::new(2), extension: 5_000 })
        }
        ["auction", from, lot, "from", start, "down", "to", least, "until", offset] => {
            let kind = AuctionKind::Dutch { start: amount(start), drop: Amount::new(3), every: 10_000 };
            auction(from, lot, least, offset, kind)
        }
        ["auction", from, lot, "sealed", "for", least, price, "until", offset, "reveal", "until", end] => {
            let kind = AuctionKind::Sealed {
                deposit: Amount::new(7),
                reveal_until: Timestamp::new(START + end.parse::<u64>().unwrap()),
                is_second_price: price == "second",
            };
            auction(from, lot, least, offset, kind)
        }
        ["seal", by, units] => Instruction::AuctionSeal {
            auction: auction_id(values),
            by: account(by),
            seal: sealed(&auction_id(values), &account(by), amount(units), &SALT),
        },
        ["reveal", by, units] => Instruction::AuctionReveal {
            auction: auction_id(values),
            by: account(by),
            amount: amount(units),
            salt: SALT,
        },
        ["ask", to, what, "of", from, "times", times, "until", offset] => {
            Instruction::RequestCreate(Box::new(request(to, what, from, times, offset)))
        }
        ["answer", by, units] => {
            Instruction::RequestPay { request: request_id(values), by: account(by), amount: amount(units) }
        }
        ["pull", from, to, units, "mandate"] => syndic_types::families::notice::Instruction::PullMandate {
            from: account(from),
            to: account(to),
            asset: "CZK".parse().unwrap(),
            amount: amount(units),
            request: request_id(values),
            mandate: "gym".parse().unwrap(),
            run: "may".parse().unwrap(),
            order: "1".parse().unwrap(),
            end_to_end_id: None,
            remittance: None,
        }
        .into(),
        ["refuse-pull", from, to] => syndic_types::families::notice::Instruction::Refuse {
            from: account(from),
            to: account(to),
            asset: "CZK".parse().unwrap(),
            original: [1; 16],
            code: "AM04".parse().unwrap(),
            reason: "short".parse().unwrap(),
        }
        .into(),
        ["pull", from, to, units] => syndic_types::families::notice::Instruction::PullCode {
            from: account(from),
            to: account(to),
            asset: "CZK".parse().unwrap(),
            amount: amount(units),
            request: request_id(values),
            transfer: vec![1].try_into().unwrap(),
        }
        .into(),
        ["cancel"] => Instruction::RequestCancel { request: request_id(values) },
        ["checkout", payee, kind, ref url @ ..] => {
            let return_url = url.concat().parse().unwrap();
            checkout::Instruction::Offer { payee: account(payee), kind: checkout_kind(kind), return_url }.into()
        }
        ["offered", kind, by] => {
            let StateValue::Request(state) = values.get(&StateKey::Request(request_id(values)))? else { return None };
            checkout_kind(kind).acceptance::<Instruction>(&state.request, state.created, account(by))?
        }
        ["replanned", kind, by] => {
            let StateValue::Request(state) = values.get(&StateKey::Request(request_id(values)))? else { return None };
            checkout_kind(kind).change_of_plan(&state.request, account(by))?.into()
        }
        ["check-out", by] => checkout::Instruction::Accept { request: request_id(values), by: account(by) }.into(),
        ["bid", by, units] => {
            Instruction::AuctionBid { auction: auction_id(values), by: account(by), amount: amount(units) }
        }
        ["settle"] => Instruction::AuctionSettle { auction: auction_id(values) },
        ["terms", code, worth, "from", fund, "at", merchants, "until", offset, ..] => {
            let (_, currency) = currency_of(words);
            let terms = Box::new(VoucherTerms { currency, ..voucher_terms(worth, fund, merchants, offset) });
            Instruction::VoucherTerms { asset: asset(code), terms }
        }
        ["present", from, code, shown, "until", offset] => present(from, "1", code, shown, offset),
        ["present", from, units, code, shown, "until", offset] => present(from, units, code, shown, offset),
        ["accept", shown, by, spend, "sale", number] => Instruction::VoucherAccept {
            code: key(shown),
            by: account(by),
            spend: amount(spend),
            sale: if number == "none" { Text::default() } else { number.parse().unwrap() },
        },
        ["accept", shown, by, spend] => Instruction::VoucherAccept {
            code: key(shown),
            by: account(by),
            spend: amount(spend),
            sale: "sale".parse().unwrap(),
        },
        ["reverse", shown] => Instruction::VoucherReverse { code: key(shown) },
        ["withdraw", shown] => Instruction::VoucherWithdraw { code: key(shown) },
        ["return", "offer"] => Instruction::OfferReturn { offer: offer_id(values) },
        ["return"] => Instruction::GiftReturn { gift: key("link") },
        ["sponsor", by, accounts] => {
            Instruction::Sponsor { by: by.parse().unwrap(), accounts: accounts.parse().unwrap() }
        }
        _ => return None,
    })
}

pub(super) const UNKNOWN: PaymentId = PaymentId { transaction: TransactionId(Digest::ZERO), instruction: 0 };

const SALT: [u8; 32] = [9; 32];

fn auction(from: &str, lot: &str, least: &str, offset: &str, kind: AuctionKind) -> Instruction {
    let leg = |text: &str| offer(from, text, text, "0").give.first().copied().unwrap();
    Instruction::AuctionCreate(Box::new(Auction {
        from: account(from),
        lot: leg(lot),
        least: leg(least),
        kind,
        until: Timestamp::new(START + offset.parse::<u64>().unwrap()),
        note: "note".parse().unwrap(),
    }))
}

fn present(from: &str, units: &str, code: &str, shown: &str, offset: &str) -> Instruction {
    Instruction::VoucherShow {
        from: account(from),
        asset: asset(code),
        amount: amount(units),
        code: key(shown),
        until: Timestamp::new(START + offset.parse::<u64>().unwrap()),
    }
}

/// `5CZK` or `anyCZK`, of an account or `anybody`, so many times or `any`.
fn request(to: &str, what: &str, from: &str, times: &str, offset: &str) -> PaymentRequest {
    let (units, code) = what.split_at(what.find(|letter: char| letter.is_ascii_uppercase()).unwrap());
    PaymentRequest {
        to: account(to),
        asset: asset(code),
        amount: (units != "any").then(|| amount(units)),
        from: (from != "anybody").then(|| account(from)),
        times: (times != "any").then(|| times.parse().unwrap()),
        until: Timestamp::new(START + offset.parse::<u64>().unwrap()),
        reference: "17".parse().unwrap(),
        note: "note".parse().unwrap(),
    }
}

/// `payment`, `vouchers`, the milliseconds of a hold, the period of a mandate, or a subscription as `PERIOD/OFFSET/ARREARS`.
fn checkout_kind(word: &str) -> Kind {
    if let [period, offset, arrears] = word.split('/').collect::<Vec<_>>()[..] {
        let (period, utc_offset) = (period.parse().unwrap(), offset.parse().unwrap());
        return Kind::Subscription { period, utc_offset, arrears: arrears.parse().unwrap() };
    }
    match word.parse() {
        _ if word == "vouchers" => Kind::WithVouchers,
        Ok(lasts) => Kind::Hold { lasts },
        Err(_) => word.parse().map_or(Kind::Payment, |period| Kind::Mandate { period }),
    }
}

/// The newest request.
pub(super) fn request_id(values: &BTreeMap<StateKey, StateValue>) -> PaymentId {
    let all = values.iter().filter_map(|(key, value)| match (key, value) {
        (StateKey::Request(id), StateValue::Request(state)) => Some((state.created, *id)),
        _ => None,
    });
    all.max().map_or(UNKNOWN, |(_, id)| id)
}

/// The newest auction.
fn auction_id(values: &BTreeMap<StateKey, StateValue>) -> PaymentId {
    let all = values.iter().filter_map(|(key, value)| match (key, value) {
        (StateKey::Auction(id), StateValue::Auction(state)) => Some((state.created, *id)),
        _ => None,
    });
    all.max().map_or(UNKNOWN, |(_, id)| id)
}

/// The newest offer.
fn offer_id(values: &BTreeMap<StateKey, StateValue>) -> PaymentId {
    let all = values.iter().filter_map(|(key, value)| match (key, value) {
        (StateKey::Offer(id), StateValue::Offer(state)) => Some((state.created, *id)),
        _ => None,
    });
    all.max().map_or(UNKNOWN, |(_, id)| id)
}

/// `5CZK+1PTS` is one side; a `~` in front of the first lets parts be taken, `>B` behind the second is for B alone.
fn offer(from: &str, give: &str, want: &str, offset: &str) -> Offer {
    let leg = |text: &str| {
        let (units, code) = text.split_at(text.find(|letter: char| letter.is_ascii_uppercase()).unwrap());
        Leg { asset: asset(code), amount: amount(units) }
    };
    let legs = |text: &str| List::try_from(text.split('+').map(leg).collect::<Vec<_>>()).unwrap();
    let (want, to) = want.split_once('>').map_or((want, None), |(want, to)| (want, Some(account(to))));
    Offer {
        from: account(from),
        give: legs(give.trim_start_matches('~')),
        want: legs(want),
        to,
        is_divisible: give.starts_with('~'),
        until: Timestamp::new(START + offset.parse::<u64>().unwrap()),
        note: "note".parse().unwrap(),
    }
}

/// `5` is worth 5 CZK, `25%9` a quarter up to 9, `balance` what is on it. Behind it may stand `>=20` for a purchase of 20,
/// `^1` for how often it is passed on, `#1` for how many a holder redeems, `$9` for the budget and `@G` for the group, in this
/// order. Reversible for ten seconds.
fn voucher_terms(worth: &str, fund: &str, merchants: &str, offset: &str) -> VoucherTerms {
    let cut = |text: &str, mark: &str| -> (String, Option<String>) {
        text.split_once(mark).map_or((text.to_owned(), None), |(left, right)| (left.to_owned(), Some(right.to_owned())))
    };
    let (worth, group) = cut(worth, "@");
    let (worth, budget) = cut(&worth, "$");
    let (worth, per_holder) = cut(&worth, "#");
    let (worth, passes) = cut(&worth, "^");
    let (worth, least) = cut(&worth, ">=");
    VoucherTerms {
        currency: asset("CZK"),
        worth: match worth.split_once('%') {
            Some((percent, most)) => {
                Worth::Share { basis_points: percent.parse::<u16>().unwrap() * 100, most: amount(most) }
            }
            None if worth == "balance" => Worth::Balance,
            None => Worth::Face(amount(&worth)),
        },
        spend_min: amount(least.as_deref().unwrap_or("0")),
        from: Timestamp::new(START),
        until: Timestamp::new(START + offset.parse::<u64>().unwrap()),
        redeemers: List::try_from(merchants.split(',').map(account).collect::<Vec<_>>()).unwrap(),
        fund: account(fund),
        reversible: 10_000,
        passes: passes.map(|passes| passes.parse().unwrap()),
        per_holder: per_holder.map(|most| most.parse().unwrap()),
        group: group.unwrap_or_default().parse().unwrap(),
        budget: budget.map(|budget| amount(&budget)),
    }
}

/// `for 3` is three equal shares, `for ~3` three that are drawn. All gifts have the key of `link`.
fn gift(from: &str, units: &str, code: &str, shares: &str, offset: &str) -> Gift {
    let drawn = shares.strip_prefix('~');
    Gift {
        from: account(from),
        asset: asset(code),
        amount: amount(units),
        shares: drawn.unwrap_or(shares).parse().unwrap(),
        division: if drawn.is_some() { GiftDivision::Random } else { GiftDivision::Equal },
        key: key("link"),
        until: Timestamp::new(START + offset.parse::<u64>().unwrap()),
        note: "note".parse().unwrap(),
    }
}
