//! Random instructions of the families that the combined model lacks, and of protocol 4. They read the ledger's state.

use super::*;
use syndic_types::asset::{Power, Powers};
use syndic_types::auction::{Auction, AuctionKind};
use syndic_types::families::checkout::{self, Kind};
use syndic_types::families::notice;
use syndic_types::gift::{Gift, GiftDivision, Receiver};
use syndic_types::instruction::{Share, SplitPart};
use syndic_types::offer::{Leg, Offer};
use syndic_types::request::PaymentRequest;

/// Makes the instructions of a transaction; none if the state has nothing to act on.
pub(super) type Generator = fn(&Dice, &Ledger) -> Vec<Any>;

pub(super) const ALL: [Generator; 15] = [
    any_auction,
    any_auction,
    any_claim,
    any_claw_back,
    any_closing,
    any_consent,
    any_firm_quote,
    any_gift,
    any_hold,
    any_hold,
    any_name,
    any_offer,
    any_request_or_split,
    any_thaw,
    any_thaw,
];

/// Any asset, and often a voucher.
fn traded(dice: &Dice, ledger: &Ledger) -> AssetCode {
    let vouchers =
        ledger.stored().filter_map(|(key, _)| if let StateKey::VoucherTerms(asset) = key { Some(asset) } else { None });
    dice.among(vouchers).filter(|_| dice.chance(20)).unwrap_or_else(|| dice.asset())
}

fn leg(dice: &Dice, asset: AssetCode) -> Leg {
    Leg { asset, amount: Amount::new(1 + dice.below(6)) }
}

pub(super) fn reserve(hold: &hold::HoldId, asset: AssetCode, amount: Amount, expires: Timestamp) -> Any {
    let terms = hold::Terms {
        asset,
        expires,
        multiple_captures: true,
        allow_increase: true,
        payer_may_release: true,
        remittance: text(""),
    };
    hold::Instruction { hold: hold.clone(), action: hold::Action::Reserve { amount, terms } }.into()
}

pub(super) fn hold_id(dice: &Dice, payer: AccountId, payee: AccountId) -> hold::HoldId {
    hold::HoldId { payer, payee, reference: text(&dice.below(1_000).to_string()) }
}

fn any_hold(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some(own) = dice.among(ledger.open_holds()).filter(|_| dice.chance(55)) else {
        let payer = dice.account();
        let id = hold_id(dice, payer, dice.other_than(payer));
        return vec![reserve(&id, dice.asset(), dice.amount(), dice.mostly(dice.later(), 40, dice.much_later()))];
    };
    let amount = Amount::new(1 + dice.below(own.left().get().max(1)));
    let action = match dice.below(8) {
        0 => hold::Action::Increase { total: own.total.saturating_add(dice.below(9)) },
        1 => hold::Action::Release { by: dice.pick(&[hold::Party::Payer, hold::Party::Payee]) },
        2..=3 => hold::Action::Defer { sequence: own.captures + 1, amount },
        _ => hold::Action::Capture { sequence: own.captures + 1, amount, is_final: dice.chance(50) },
    };
    vec![hold::Instruction { hold: own.id.clone(), action }.into()]
}

pub(super) fn offer(dice: &Dice, from: AccountId, asset: AssetCode, until: Timestamp) -> Any {
    let (give, want) = (list([leg(dice, asset)]), list([leg(dice, dice.currency())]));
    Any::OfferCreate(Box::new(Offer { from, give, want, to: None, is_divisible: false, until, note: text("") }))
}

pub(super) fn open_offers(ledger: &Ledger) -> Vec<(PaymentId, AssetCode)> {
    let open = ledger.stored().filter_map(|(key, value)| match (key, value) {
        (StateKey::Offer(id), StateValue::Offer(own)) if !own.left.is_empty() => Some((id, own.offer.give[0].asset)),
        _ => None,
    });
    open.collect()
}

fn any_offer(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    vec![match dice.among(open_offers(ledger)).filter(|_| dice.chance(55)) {
        Some((offer, _)) if dice.chance(15) => Any::OfferReturn { offer },
        Some((offer, _)) => Any::OfferTake { offer, by: dice.account(), pay: None },
        None => offer(dice, dice.account(), traded(dice, ledger), dice.mostly(dice.later(), 50, dice.much_later())),
    }]
}

fn any_auction(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let open = ledger.stored().filter_map(|(key, value)| match (key, value) {
        (StateKey::Auction(id), StateValue::Auction(own)) if !own.is_settled => {
            Some((id, own.least_bid(Timestamp::new(ledger.now))?))
        }
        _ => None,
    });
    if let Some((auction, least)) = dice.among(open).filter(|_| dice.chance(65)) {
        return vec![Any::AuctionBid { auction, by: dice.account(), amount: least.saturating_add(dice.below(3)) }];
    }
    let english = AuctionKind::English { step: Amount::new(1), extension: dice.pick(&[0, 5_000]) };
    let dutch = AuctionKind::Dutch { start: Amount::new(12), drop: Amount::new(1), every: 2_000 };
    vec![Any::AuctionCreate(Box::new(Auction {
        from: dice.account(),
        lot: leg(dice, traded(dice, ledger)),
        least: leg(dice, dice.mostly(dice.currency(), 30, asset(PTS))),
        kind: dice.mostly(english, 30, dutch),
        until: dice.later(),
        note: text(""),
    }))]
}

fn any_gift(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let open = ledger.stored().filter_map(|(key, value)| match (key, value) {
        (StateKey::Gift(link), StateValue::Gift(own)) if !own.left.is_empty() => Some(link),
        _ => None,
    });
    vec![match dice.among(open).filter(|_| dice.chance(60)) {
        Some(gift) if dice.chance(15) => Any::GiftReturn { gift },
        Some(gift) => Any::GiftClaim { gift, to: Receiver::Account(dice.account()) },
        None => Any::GiftCreate(Box::new(Gift {
            from: dice.account(),
            asset: traded(dice, ledger),
            amount: dice.amount(),
            shares: dice.pick(&[1, 2, 3]),
            division: dice.pick(&[GiftDivision::Equal, GiftDivision::Random]),
            key: key(225 + dice.below(20) as u8),
            until: dice.later(),
            note: text(""),
        })),
    }]
}

fn any_request_or_split(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    if ledger.protocol >= 5 && dice.chance(45) {
        return any_checkout(dice, ledger);
    }
    let from = dice.account();
    let to = dice.other_than(from);
    if dice.chance(50) {
        // Often two equal payments to one account.
        let parts = [(to, Share::BasisPoints(5_000)), (dice.mostly(to, 40, dice.other_than(from)), Share::Rest)];
        let parts = list(parts.map(|(to, share)| SplitPart { to, share }));
        return vec![Any::Split { from, asset: dice.asset(), amount: Amount::new(2 + 2 * dice.below(6)), parts }];
    }
    let open = ledger.stored().filter_map(|(key, value)| match (key, value) {
        (StateKey::Request(id), StateValue::Request(own)) if ledger.now < own.request.until.get() => Some(id),
        _ => None,
    });
    vec![match dice.among(open).filter(|_| dice.chance(70)) {
        Some(request) => Any::RequestPay { request, by: from, amount: dice.amount() },
        None => Any::RequestCreate(Box::new(PaymentRequest {
            to,
            asset: dice.asset(),
            amount: None,
            from: None,
            times: None,
            until: dice.much_later(),
            reference: dice.reference(),
            note: text(""),
        })),
    }]
}

/// A notice from the payee of a request that can be paid once.
fn any_notice(dice: &Dice, ledger: &Ledger) -> Option<Any> {
    let single = select!(ledger, Request, (id, own) if own.request.times == Some(1) => (id, own.request.clone()));
    let (request, asked) = dice.among(single)?;
    let (from, to, asset, amount) = (asked.to, dice.other_than(asked.to), asked.asset, asked.amount?);
    let (mandate, run, order, transfer) = (text("m"), text("r"), text("1"), vec![1].try_into().unwrap());
    let notice = match dice.below(3) {
        0 => notice::Instruction::PullCode { from, to, asset, amount, request, transfer },
        1 => notice::Instruction::PullMandate {
            from,
            to,
            asset,
            amount,
            request,
            mandate,
            run,
            order,
            end_to_end_id: None,
            remittance: None,
        },
        _ => notice::Instruction::Refuse { from, to, asset, original: [1; 16], code: text("CUST"), reason: text("") },
    };
    Some(notice.into())
}

fn any_checkout(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    if let Some(notice) = any_notice(dice, ledger).filter(|_| dice.chance(35)) {
        return vec![notice];
    }
    let open = select!(ledger, Checkout, (checkout::Key(id), own) if ledger.now < own.until.get() => (id, own.kind));
    if let Some((request, kind)) = dice.among(open).filter(|_| dice.chance(70))
        && let Some(StateValue::Request(state)) = ledger.value(StateKey::Request(request))
    {
        let by = dice.other_than(state.request.to);
        return match kind.acceptance::<Any>(&state.request, state.created, by) {
            Some(wanted) => vec![wanted, checkout::Instruction::Accept { request, by }.into()],
            None => vec![Any::RequestPay { request, by, amount: state.request.amount.unwrap() }],
        };
    }
    let (payee, period) = (dice.account(), syndic_types::calendar::Period::Day);
    let request = PaymentRequest {
        to: payee,
        asset: dice.currency(),
        amount: Some(dice.amount()),
        from: None,
        times: Some(1),
        until: dice.much_later(),
        reference: text(&dice.below(1_000).to_string()),
        note: text(""),
    };
    let subscription = Kind::Subscription { period, utc_offset: 60, arrears: 0 };
    let kind = dice.pick(&[Kind::Payment, Kind::Hold { lasts: 1_000 }, Kind::Mandate { period }, subscription]);
    let kind = dice.mostly(kind, 25, Kind::WithVouchers);
    vec![
        Any::RequestCreate(Box::new(request)),
        checkout::Instruction::Offer { payee, kind, return_url: text("") }.into(),
    ]
}

fn any_firm_quote(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let firm = select!(ledger, FirmQuote, (firm_quote::Key(from, to, provider), own)
        if ledger.now < own.expires.get() => (from, to, provider));
    if let Some((asset, to_asset, provider)) = dice.among(firm).filter(|_| dice.chance(70)) {
        let pay = fx::Instruction::Pay {
            from: dice.other_than(provider),
            to: dice.other_than(provider),
            asset,
            route: list([fx::Hop { provider, asset: to_asset }]),
            pay: dice.amount(),
            receive: Amount::new(1),
            is_receive_exact: false,
            end_to_end_id: None,
            remittance: None,
        };
        return vec![pay.into()];
    }
    let (limit, expires) = (Amount::new(5 + dice.below(30)), dice.later());
    let quote = fx::Quote { takes: 1, gives: 1, fee_basis_points: 0, fee: Amount::ZERO, limit, expires };
    let (provider, from_asset, to_asset) = (dice.account(), dice.currency(), traded(dice, ledger));
    vec![firm_quote::Instruction::Publish { provider, from_asset, to_asset, quote }.into()]
}

pub(super) fn any_claim(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some(claim) = dice.among(remedies::claims(ledger)) else { return vec![] };
    vec![entitlement::Instruction::Claim { claim, to: dice.maybe(40, dice.account()) }.into()]
}

pub(super) fn any_claw_back(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let can_claw_back = |asset: AssetCode| ledger.policy(asset).is_some_and(|own| own.terms.can_claw_back);
    let reserved = ledger.holdings().into_iter().filter(|each| !each.2.held.is_zero() && can_claw_back(each.1));
    let Some((from, asset, _)) = dice.among(reserved) else { return vec![] };
    remedies::claw_back(ledger, asset, from, dice.other_than(from))
}

/// Creates a currency whose holders need a customer check, with its first attesters.
fn checked_currency(asset: AssetCode, trust: policy::Instruction) -> Vec<Any> {
    let terms = policy::Terms {
        is_security: false,
        has_allow_list: false,
        can_pause: true,
        can_claw_back: true,
        kyc_level: 1,
        validity: None,
        redemption: None,
    };
    vec![create(asset, AssetKind::Currency), policy::Instruction::Declare { asset, terms }.into(), trust.into()]
}

pub(super) fn create(asset: AssetCode, kind: AssetKind) -> Any {
    let (issuer, powers) = (institution(0), Powers { freeze: Power::Now });
    Any::AssetCreate { asset, issuer, kind, decimals: 0, name: text(""), supply_max: None, powers }
}

/// Seldom closes an account, which abandons all that it has. Otherwise chooses the attesters of an asset.
fn any_closing(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    if dice.chance(70) || ledger.open_accounts().len() < 8 {
        let attesters = list((0..3).map(institution).filter(|_| dice.chance(75)));
        if ledger.asset(asset(NEW)).is_none() {
            return checked_currency(asset(NEW), policy::Instruction::Trust { asset: asset(NEW), attesters });
        }
        let checked = ledger.policies().into_iter().filter(|each| each.1.terms.kyc_level > 0).map(|each| each.0);
        let asset = dice.among(checked).unwrap_or_else(|| dice.asset());
        return vec![policy::Instruction::Trust { asset, attesters }.into()];
    }
    let account = dice.account();
    let own = ledger.holdings().into_iter().filter(|each| each.0 == account && !each.2.available.is_zero());
    let abandoned = own.map(|(_, asset, _)| Any::from(policy::Instruction::Abandon { asset, account }));
    abandoned.chain([Any::AccountClose { account }]).collect()
}

/// Suspends, confirms or withdraws a consent, or refunds an agreement.
fn any_consent(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let mut choices: Vec<Any> = vec![authority::Instruction::Suspend { account: dice.account() }.into()];
    for order in ledger.standing_orders() {
        choices.push(standing_order::Instruction { order, action: standing_order::Action::Resume }.into());
    }
    for account in select!(ledger, Mandate, (_, mandate::State::Mandate(own)) => own.id.payer) {
        choices.push(authority::Instruction::Suspend { account }.into());
    }
    let active = select!(ledger, Agreement, (agreement::Key::Agreement(id), agreement::State::Agreement(own))
        if own.status == approval::Status::Active => (id, own));
    for (id, own) in active {
        let payee = dice.among(own.terms.clauses.iter().flat_map(|clause| &clause.then)).map(|each| each.to);
        choices.extend(payee.map(|by| Any::from(agreement::Instruction::Refund { agreement: id, by })));
        let withdraw = |&party: &AccountId| Any::from(agreement::Instruction::Withdraw { agreement: id, party });
        choices.extend(own.cancelled_by.iter().map(withdraw));
    }
    vec![dice.pick(&choices)]
}

/// Bank codes, numbers under them, and aliases that read as accounts.
pub(super) fn any_name(dice: &Dice, _: &Ledger) -> Vec<Any> {
    let (bank, holder) = (institution(dice.below(3)), dice.account());
    let code = dice.pick(&["37040044", "37040044", "800", "COBADEFF"]);
    let later = AccountId { institution: holder.institution, number: 77u64.into() };
    let (owner, name) = match dice.below(12) {
        0 => return vec![decide(vec![Change::AssignBankCode { code: text(code), institution: bank }])],
        1 => return vec![Any::AccountOpen { account: later, keys: key_set(1, &[99]), label: text("") }],
        2..=5 => (Actor::Institution(bank), code.to_owned()),
        6 => (Actor::Account(holder), "77".to_owned()),
        7 => (Actor::Account(holder), dice.mostly(dice.account(), 40, later).to_string()),
        _ => {
            let number = dice.pick(&["DE89370400440532013000", "19-2000145399/800", "COBADEFF370"]);
            (Actor::Account(holder), number.to_owned())
        }
    };
    let action = dice.mostly(alias::Action::Add, 10, alias::Action::Remove);
    vec![alias::Instruction { owner, alias: text(&name), action }.into()]
}

fn any_thaw(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    dice.among(remedies::thaws(ledger)).into_iter().collect()
}
