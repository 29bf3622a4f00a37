//! Generators of refunds, conditional transfers, records, campaigns, voucher sales and sealed auctions.

use super::scenes::{Cue, cast, interference, send};
use super::*;
use families::campaign;
use syndic_types::asset::{Power, Powers};
use syndic_types::auction::{Auction, AuctionKind, AuctionState, sealed};
use syndic_types::gift::{Gift, GiftDivision, Receiver};
use syndic_types::instruction::{DocumentHash, Requirement, Share, SplitPart};
use syndic_types::offer::Leg;
use syndic_types::voucher::{VoucherTerms, Worth};

pub(super) fn any(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let ([from, to, third], asset, amount) = (cast(dice).map(account), dice.asset(), dice.amount());
    let by = dice.mostly(Actor::Account(from), 40, Actor::Institution(from.institution));
    let bytes = [dice.below(256) as u8; 32];
    let document = dice.pick(&[DocumentHash::Sha256(bytes), DocumentHash::Blake3(bytes)]);
    let endings = ledger.stored().filter_map(|(key, value)| match (key, value) {
        (StateKey::Payment(payment), StateValue::Payment(own)) if ledger.now < own.until.get() => {
            let amount = Amount::new(1 + dice.below(own.amount.get()));
            Some(Any::Refund { payment, amount, sequence: own.sequence + 1, reason: text("") })
        }
        (StateKey::Request(request), StateValue::Request(own)) if !own.is_cancelled => {
            Some(Any::RequestCancel { request })
        }
        _ => None,
    });
    vec![match dice.below(12) {
        0 => Any::AccountLabel { account: from, label: text("shop") },
        1 => Any::RecordPut { by, document, topic: text(""), supersedes: None },
        2 => Any::RecordBatch { by, root: document, count: 2, topic: text("") },
        3 => {
            let parts = [(to, Share::Exact(Amount::new(1))), (third, Share::Rest)];
            Any::Split { from, asset, amount, parts: list(parts.map(|(to, share)| SplitPart { to, share })) }
        }
        4..=6 => return dice.among(endings).into_iter().collect(),
        _ => return conditional_transfer(dice, ledger, payments::transfer(from, to, asset, amount)),
    }]
}

/// A refundable transfer after a requirement. Its amount may depend on the balance.
fn conditional_transfer(dice: &Dice, ledger: &Ledger, plain: Transfer) -> Vec<Any> {
    let (account, asset) = (plain.from, plain.asset);
    let available = ledger.holding(account, asset).available;
    let requirement = dice.pick(&[
        Requirement::BalanceAtLeast { account, asset, amount: dice.amount() },
        Requirement::BalanceAtMost { account, asset, amount: available },
        Requirement::AccountActive { account: plain.to },
        Requirement::SupplyIs { asset, amount: ledger.asset(asset).map_or(Amount::ZERO, |state| state.supply) },
        Requirement::Time { from: Timestamp::new(ledger.now), until: dice.later() },
    ]);
    let amount = dice.pick(&[
        plain.amount,
        TransferAmount::UpTo { min: Amount::new(1), max: dice.amount() },
        TransferAmount::AllBut(available.saturating_sub(dice.amount().get())),
    ]);
    vec![
        Any::Require(requirement),
        Any::Transfer(Transfer { amount, refundable_until: Some(dice.much_later()), ..plain }),
    ]
}

/// A gift opens an account, after a pause of its campaign.
pub(super) fn sponsored_gift(dice: &Dice, _: &Ledger) -> Vec<Cue> {
    let (by, asset, link) = (dice.account(), asset(EUR), key(225 + dice.below(20) as u8));
    let (amount, division, until) = (Amount::new(4), GiftDivision::Equal, dice.later());
    let gift = Gift { from: by, asset, amount, shares: 2, division, key: link, until, note: text("") };
    let to = Receiver::New { institution: by.institution, keys: key_set(1, &[97]) };
    let mut cues = vec![
        send(Any::Sponsor { by: by.institution, accounts: 1 }),
        Cue::Delegate(vec![Any::GiftCreate(Box::new(gift))]),
        send(campaign::Instruction::Pause { by, asset }),
    ];
    cues.extend(dice.maybe(85, send(campaign::Instruction::Resume { by, asset })));
    cues.push(send(Any::GiftClaim { gift: link, to }));
    cues
}

/// Restricted keys issue, present, redeem and reverse a voucher of any kind.
pub(super) fn voucher_sale(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    if ledger.protocol >= 5 && dice.chance(40) {
        return paper_card(dice, ledger);
    }
    let (name, decimals, units, worth) = dice.pick(&[
        ("FACE", 0, 1, Worth::Face(Amount::new(4))),
        ("SHARE", 0, 1, Worth::Share { basis_points: 5_000, most: Amount::new(4) }),
        ("CARD", 2, 9, Worth::Balance),
    ]);
    let Any::VoucherTerms { terms, .. } = super::super::settlement::voucher_terms() else { unreachable!() };
    let (asset, from, by): (AssetCode, _, _) = (name.parse().unwrap(), dice.account(), dice.pick(&terms.redeemers));
    let (issuer, kind, powers) = (institution(0), AssetKind::Voucher, Powers { freeze: Power::Never });
    let (code, until) = (key(170 + dice.below(10) as u8), Timestamp::new(ledger.now + 5_000));
    let party = Actor::Account(dice.pick(&[from, by, terms.fund]));
    let (event, undo) = interference(dice, ledger, party, until, Cue::Delegate(vec![Any::VoucherWithdraw { code }]));
    let mut cues = vec![
        send(Any::AssetCreate { asset, issuer, kind, decimals, name: text(""), supply_max: None, powers }),
        send(Any::VoucherTerms { asset, terms: Box::new(VoucherTerms { worth, reversible: HOUR, ..*terms }) }),
        Cue::Delegate(vec![mint(from, asset, units)]),
        Cue::Delegate(vec![Any::VoucherShow { from, asset, amount: Amount::new(units), code, until }]),
        Cue::Delegate(vec![Any::VoucherAccept { code, by, spend: dice.amount(), sale: text("") }]),
        Cue::Delegate(vec![Any::VoucherReverse { code }]),
        undo,
    ];
    cues.insert(dice.pick(&[4, 4, 5]), event);
    cues
}

/// A voucher and money pay a checkout, without a signature of its payee.
pub(super) fn combined_payment(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    use syndic_types::families::checkout;
    if ledger.protocol < 6 {
        return Vec::new();
    }
    let Any::VoucherTerms { asset, terms } = super::super::settlement::voucher_terms() else { unreachable!() };
    let payee = dice.pick(&terms.redeemers);
    let request = syndic_types::request::PaymentRequest {
        to: payee,
        asset: terms.currency,
        amount: Some(dice.amount()),
        from: Some(dice.other_than(payee)),
        times: Some(1),
        until: dice.much_later(),
        reference: text(""),
        note: text(""),
    };
    let offer = checkout::Instruction::Offer { payee, kind: checkout::Kind::WithVouchers, return_url: text("") };
    let pay: generators::Generator = |dice, ledger| {
        let Any::VoucherTerms { asset, terms } = super::super::settlement::voucher_terms() else { unreachable!() };
        let addressed = select!(ledger, Request, (id, own) if own.paid == 0 => (own.created, id, own.request.clone()));
        let Some((_, request, asked)) = addressed.into_iter().max_by_key(|each| each.0) else { return vec![] };
        let Some((from, spend)) = asked.from.zip(asked.amount) else { return vec![] };
        let (code, until, one) = (key(170 + dice.below(10) as u8), Timestamp::new(ledger.now + 5_000), Amount::new(1));
        vec![
            Any::VoucherShow { from, asset, amount: one, code, until },
            Any::VoucherAccept { code, by: asked.to, spend, sale: checkout::own_sale_number(request) },
            Any::RequestPay { request, by: from, amount: spend.saturating_sub(terms.worth_of(one, spend).get()) },
        ]
    };
    vec![
        send(mint(request.from.unwrap(), asset, 1)),
        Cue::Send(vec![Any::RequestCreate(Box::new(request)), offer.into()]),
        Cue::Generate(pay),
    ]
}

/// Two issuers agree on a tariff in two steps, and one grants the other a credit line.
pub(super) fn proposed_tariff(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let (currency, from_asset, to_asset) = (asset(EUR), asset(PTS), asset(MILES));
    let issuers = ledger.asset(from_asset).zip(ledger.asset(to_asset)).filter(|_| ledger.protocol >= 6);
    let Some((first, second)) = issuers.map(|(one, other)| (one.issuer, other.issuer)) else { return Vec::new() };
    let tariff = settlement::Tariff { takes: Amount::new(2), gives: Amount::new(1), price: Amount::new(1) };
    vec![
        send(settlement::Instruction::ProposeTariff {
            currency,
            by: first,
            from_asset,
            to_asset,
            tariff: Some(tariff),
        }),
        send(settlement::Instruction::AcceptTariff { currency, by: second, from_asset, to_asset, tariff }),
        send(settlement::Instruction::CreditLine { currency, by: second, counterparty: first, amount: dice.amount() }),
    ]
}

/// A card, or a link that becomes one, pays and ends in any way. Its payment is then refunded in two parts.
fn paper_card(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let Any::VoucherTerms { terms, .. } = super::super::settlement::voucher_terms() else { unreachable!() };
    let (asset, from, by): (AssetCode, _, _) = ("PAPER".parse().unwrap(), terms.fund, dice.pick(&terms.redeemers));
    let (issuer, kind, powers) = (institution(0), AssetKind::Voucher, Powers { freeze: Power::Never });
    let terms = VoucherTerms {
        worth: Worth::Balance,
        reversible: HOUR,
        until: Timestamp::new(ledger.now + 20 * DAY),
        ..*terms
    };
    let [card, code, replacement] = [(); 3].map(|()| {
        syndic_types::signature::SecretKey::from_seed(&std::array::from_fn(|_| dice.below(256) as u8)).public()
    });
    let ([amount, paid, left], until) = ([9, 5, 4].map(Amount::new), dice.later());
    let mut cues = vec![
        send(Any::AssetCreate { asset, issuer, kind, decimals: 2, name: text(""), supply_max: None, powers }),
        send(Any::VoucherTerms { asset, terms: Box::new(terms) }),
        send(mint(from, asset, 9)),
    ];
    if dice.chance(40) {
        let gift =
            Gift { from, asset, amount, shares: 1, division: GiftDivision::Equal, key: card, until, note: text("") };
        cues.extend([
            send(Any::GiftCreate(Box::new(gift))),
            send(card::Instruction::Convert { card, from, asset, amount }),
        ]);
    } else {
        let till = dice.maybe(70, delegation::key_for(Permission::Gift));
        cues.push(Cue::Delegate(vec![
            card::Instruction::Issue { card, from, asset, amount, sale: text(""), till }.into(),
        ]));
    }
    let ending: Any = match dice.below(3) {
        0 => card::Instruction::Cancel { card, left }.into(),
        1 => card::Instruction::Reissue { card, left, replacement }.into(),
        _ => Any::GiftClaim { gift: card, to: Receiver::Account(dice.account()) },
    };
    let (event, undo) = interference(dice, ledger, Actor::Account(from), until, send(Any::GiftReturn { gift: card }));
    cues.extend([
        event,
        Cue::Delegate(vec![
            card::Instruction::Pay { card, code, by, amount: paid, spend: amount, sale: text("") }.into(),
        ]),
        Cue::Delegate(vec![ending]),
        Cue::Delegate(vec![card::Instruction::Refund { code, amount: Amount::new(1 + dice.below(6)), paid }.into()]),
        Cue::Delegate(vec![Any::VoucherReverse { code }]),
        undo,
    ]);
    cues
}

fn newest_auction(ledger: &Ledger) -> Option<(PaymentId, &AuctionState)> {
    let all = ledger.stored().filter_map(|(key, value)| match (key, value) {
        (StateKey::Auction(id), StateValue::Auction(own)) => Some((id, &**own)),
        _ => None,
    });
    all.max_by_key(|(_, own)| own.created)
}

/// A bid follows from its bidder, so that it can be revealed from the state alone.
fn bid_of(by: AccountId) -> Amount {
    Amount::new((0..ACCOUNTS).find(|number| account(*number) == by).unwrap() + 2)
}

fn seal(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let (Some((auction, _)), by) = (newest_auction(ledger), dice.account()) else { return vec![] };
    vec![Any::AuctionSeal { auction, by, seal: sealed(&auction, &by, bid_of(by), &[0; 32]) }]
}

fn reveal(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some((auction, own)) = newest_auction(ledger) else { return vec![] };
    let Some(by) = dice.among(own.sealed.iter().map(|bid| bid.by)) else { return vec![] };
    vec![Any::AuctionReveal { auction, by, amount: dice.mostly(bid_of(by), 20, dice.amount()), salt: [0; 32] }]
}

/// Some sealed bids are revealed, and the others lose their deposits.
pub(super) fn sealed_auction(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let [until, reveal_until] = [1_000, 2_000].map(|wait| dice.deadline(ledger.now + wait));
    let kind = AuctionKind::Sealed { deposit: Amount::new(4), reveal_until, is_second_price: dice.chance(50) };
    let [lot, least] =
        [dice.mostly(asset(USD), 30, dice.asset()), asset(EUR)].map(|asset| Leg { asset, amount: Amount::new(3) });
    let auction = Auction { from: dice.account(), lot, least, kind, until, note: text("") };
    let mut cues = vec![send(Any::AuctionCreate(Box::new(auction)))];
    cues.extend((0..3).map(|_| Cue::Generate(seal)));
    cues.extend([Cue::Until(until.get()), Cue::Generate(reveal), Cue::Generate(reveal)]);
    cues
}
