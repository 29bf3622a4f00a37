//! Short scripts that make the dangerous combinations frequent. Random transactions come between their cues.

use super::generators::{Generator, hold_id, reserve};
use super::*;
use syndic_types::voucher::VoucherTerms;

#[derive(Clone)]
pub(super) enum Cue {
    Send(Vec<Any>),
    /// Sends with exactly these signers.
    Signed(Vec<Any>, Vec<PublicKey>),
    /// Sends with a restricted key, and with the parties' own keys if that is refused.
    Delegate(Vec<Any>),
    Generate(Generator),
    /// Lets the clock reach a time.
    Until(u64),
    /// Sends what nodes would.
    Nodes,
    /// Takes every open offer of an asset.
    Take(AssetCode, AccountId),
    /// Returns the newest payment that has a twin.
    ReturnTwin,
}

pub(super) type Scene = fn(&Dice, &Ledger) -> Vec<Cue>;

const SCENES: [Scene; 10] =
    [dividend, dividend, pledged_redemption, long_pause, new_keys, escrow, escrow, stale_offer, departure, bank_codes];

/// These bring their own [`interference`], so their cues are played without a break.
pub(super) const UNBROKEN: [Scene; 22] = [
    delegation::shop,
    delegation::recovery,
    delegation::teller,
    delegation::till,
    delegation::till,
    delegation::waiting_request,
    delegation::waiting_request,
    members::admission,
    members::candidacy,
    members::directory,
    orders::dated_order,
    orders::dated_order,
    orders::debit_file,
    orders::stored_file,
    orders::stored_file,
    orders::stored_file,
    retail::combined_payment,
    retail::proposed_tariff,
    retail::sealed_auction,
    retail::sponsored_gift,
    retail::voucher_sale,
    retail::voucher_sale,
];

pub(super) fn any(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    if ledger.protocol >= 4 && dice.chance(12) {
        return bundles::scene(dice, ledger);
    }
    dice.pick(&SCENES)(dice, ledger)
}

pub(super) fn send(any: impl Into<Any>) -> Cue {
    Cue::Send(vec![any.into()])
}

/// The numbers of three different accounts that start with funds.
pub(super) fn cast(dice: &Dice) -> [u64; 3] {
    let mut numbers = vec![0, 1, 3, 4, 6, 7];
    [(); 3].map(|()| numbers.swap_remove(dice.below(numbers.len() as u64) as usize))
}

/// What may happen while an owner's consent waits: new keys, a freeze, its expiry or its ending. The second cue undoes
/// what can be undone.
pub(super) fn interference(dice: &Dice, ledger: &Ledger, owner: Actor, expires: Timestamp, ending: Cue) -> (Cue, Cue) {
    let nothing = || Cue::Send(Vec::new());
    let set_keys = |keys: KeySet| match owner {
        Actor::Account(account) => send(Any::AccountSetKeys { account, keys }),
        Actor::Institution(institution) => send(decide(vec![Change::SetOperatorKeys { institution, operator: keys }])),
    };
    match (dice.below(10), owner, ledger.own_keys(owner)) {
        (0..=1, _, Some(keys)) | (2..=3, Actor::Institution(_), Some(keys)) => {
            (set_keys(key_set(1, &[96])), set_keys(keys.clone()))
        }
        (2..=3, Actor::Account(account), _) => {
            let freeze = Any::AccountFreeze { account, grade: dice.grade(), reason: text("") };
            (send(freeze), send(Any::AccountUnfreeze { account }))
        }
        (4, ..) => (Cue::Until(expires.get() - dice.below(2)), nothing()),
        (5..=6, ..) => (ending, nothing()),
        _ => (nothing(), nothing()),
    }
}

fn coupon(dice: &Dice, payer: AccountId, currency: AssetCode, first: u64) -> distribution::Terms {
    distribution::Terms {
        payer,
        currency,
        amount: Amount::new(1 + dice.below(2)),
        is_total: false,
        first: Timestamp::new(first),
        period: Period::Day,
        count: 1,
        principal: None,
        reference: text("a"),
    }
}

/// The issuer mints after the announcement, and a holder cannot be paid.
fn dividend(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let ([payer, holder, friend], now) = (cast(dice).map(account), ledger.now);
    let (currency, asset) = (asset(EUR), asset(BOND));
    let terms = distribution::Terms { count: dice.pick(&[1, 1, 2]), ..coupon(dice, payer, currency, now + 10_000) };
    let limit = |most: u64| {
        Any::from(distribution::Instruction::Limit { asset, per_date: Amount::new(most), last_date: Amount::new(most) })
    };
    let mut announcement = vec![Any::from(distribution::Instruction::Announce { asset, terms })];
    if ledger.protocol >= 4 {
        announcement.extend(dice.maybe(40, Any::from(distribution::Instruction::Defer { asset, delay: 5_000 })));
        announcement.extend(dice.maybe(30, limit(dice.below(900))));
    }
    vec![
        send(mint(payer, currency, 1_500)),
        Cue::Send(announcement),
        send(mint(friend, asset, dice.pick(&[0, 20, 200]))),
        send(Any::AccountFreeze { account: holder, grade: FreezeGrade::HoldAll, reason: text("") }),
        Cue::Until(now + 16_000),
        Cue::Nodes,
        send(limit(dice.below(2_000))),
        Cue::Nodes,
        Cue::Generate(generators::any_claim),
        send(Any::AccountUnfreeze { account: holder }),
        Cue::Nodes,
    ]
}

/// A security is redeemed while some of its units are pledged and others frozen.
fn pledged_redemption(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let ([payer, pledgor, lender], now, asset) = (cast(dice).map(account), ledger.now, asset(BOND));
    let Some(right) = ledger.policy(asset).and_then(|own| own.terms.redemption) else { return vec![] };
    let first = (now + 10_000).max(right.from.get());
    let terms = distribution::Terms { principal: Some(right.price), ..coupon(dice, payer, right.currency, first) };
    let (hold, amount) = (hold_id(dice, pledgor, lender), Amount::new(50));
    let capture = hold::Action::Capture { sequence: 1, amount, is_final: true };
    vec![
        Cue::Send(vec![mint(payer, right.currency, 3_000), mint(pledgor, asset, 50)]),
        send(reserve(&hold, asset, amount, Timestamp::new(first + HOUR))),
        send(Any::AssetFreezeHolder { asset, account: dice.account(), grade: Some(dice.grade()) }),
        send(distribution::Instruction::Announce { asset, terms }),
        Cue::Until(first),
        Cue::Nodes,
        dice.mostly(send(hold::Instruction { hold, action: capture }), 30, Cue::Generate(generators::any_claw_back)),
        Cue::Generate(generators::any_claim),
        Cue::Nodes,
    ]
}

/// The id of an agreement of one clause, and the cues by which both parties sign it.
fn sign(ledger: &Ledger, parties: [AccountId; 2], clause: agreement::Clause) -> (Digest, Vec<Cue>) {
    let terms = agreement::Terms {
        title: text(""),
        reference: text("a"),
        parties: list(parties),
        sign_by: Timestamp::new(ledger.now + 20_000),
        clauses: list([clause]),
    };
    let cue =
        |party| send(agreement::Instruction::Sign { terms: terms.clone(), party, keys: list(ledger.keys(party)) });
    (terms.id(), parties.into_iter().map(cue).collect())
}

/// A clause that is due after 30 seconds and lapses after a minute.
fn clause(now: u64, then: Vec<agreement::Payment>, arbiter: Option<AccountId>) -> agreement::Clause {
    let when = list([list([agreement::Condition::After { time: Timestamp::new(now + 30_000) }])]);
    let deadline = Timestamp::new(now + 60_000);
    agreement::Clause { when, then: list(then), deadline, otherwise: List::new(), arbiter }
}

/// A pause begins before a clause and a capture are due, and ends after their deadlines.
fn long_pause(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let ([from, to, _], now, amount) = (cast(dice).map(account), ledger.now, Amount::new(5));
    let pausable = ledger.policies().into_iter().filter(|each| each.1.terms.can_pause).map(|each| each.0);
    let Some(asset) = dice.among(pausable) else { return vec![] };
    let hold = hold_id(dice, from, to);
    let (_, mut cues) =
        sign(ledger, [from, to], clause(now, vec![agreement::Payment { from, to, asset, amount }], None));
    cues.extend([
        send(reserve(&hold, asset, amount, Timestamp::new(now + 60_000))),
        send(pause(asset, true)),
        send(hold::Instruction { hold, action: hold::Action::Defer { sequence: 1, amount } }),
        Cue::Until(now + 31_000),
        Cue::Nodes,
        Cue::Until(now + 90_000),
        Cue::Nodes,
        send(pause(asset, false)),
        Cue::Nodes,
    ]);
    cues
}

/// An account changes its keys, suspends its consents, and takes its first keys again.
fn new_keys(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let [number, other, _] = cast(dice);
    let (owner, now) = (account(number), ledger.now);
    let grant = restricted_key::Terms {
        permissions: list([restricted_key::Permission::Transfer]),
        daily_limits: list([restricted_key::Limit { asset: asset(EUR), amount: Amount::new(20) }]),
        asset_prefix: text(""),
        until: Timestamp::new(now + 2 * HOUR),
        label: text(""),
    };
    let terms = standing_order::Terms {
        payee: account(other),
        asset: asset(EUR),
        amount: Amount::new(3),
        first: Timestamp::new(now + 8_000),
        period: Period::Day,
        utc_offset: 0,
        count: Some(3),
        remittance: text(""),
    };
    let order = standing_order::StandingOrderId { payer: owner, reference: text("rent") };
    let granted = restricted_key::Key { owner: Actor::Account(owner), key: key(110) };
    vec![
        send(restricted_key::Instruction::Grant(granted, grant)),
        send(standing_order::Instruction { order: order.clone(), action: standing_order::Action::Create(terms) }),
        send(Any::AccountSetKeys { account: owner, keys: account_keys(number, 3) }),
        send(authority::Instruction::Suspend { account: owner }),
        Cue::Until(now + 8_000),
        Cue::Nodes,
        send(standing_order::Instruction { order, action: standing_order::Action::Resume }),
        send(Any::AccountSetKeys { account: owner, keys: ledger.key_set(owner).unwrap().clone() }),
    ]
}

/// An arbiter divides an exchange, or twin payments are made, cancelled or refunded.
fn escrow(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let ([buyer, seller, arbiter], now) = (cast(dice).map(account), ledger.now);
    let price = agreement::Payment { from: buyer, to: seller, asset: asset(EUR), amount: Amount::new(20) };
    let (goods, amount) = (asset(dice.pick(&[USD, USD, BOND, PTS])), Amount::new(dice.pick(&[1, 1, 4])));
    let delivery = agreement::Payment { from: seller, to: buyer, asset: goods, amount };
    let is_exchange = dice.chance(50);
    let then = vec![price, if is_exchange { delivery } else { price }];
    let (id, mut cues) = sign(ledger, [buyer, seller], clause(now, then, Some(arbiter)));
    let basis_points = dice.pick(&[5_000, 9_900]);
    cues.push(send(match dice.below(3) {
        _ if is_exchange => agreement::Instruction::Divide { agreement: id, clause: 1, by: arbiter, basis_points },
        0 => agreement::Instruction::Refund { agreement: id, by: seller },
        _ => agreement::Instruction::Cancel { agreement: id, by: seller },
    }));
    cues.extend([Cue::Until(now + 31_000), Cue::Nodes, Cue::ReturnTwin]);
    cues
}

/// Points or vouchers are on offer when they expire, or when their buyer has used up its share.
fn stale_offer(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let ([seller, buyer, _], now) = (cast(dice).map(account), ledger.now);
    if dice.chance(35) {
        let (asset, validity) = (asset(PTS), ledger.policy(asset(PTS)).and_then(|own| own.terms.validity));
        let expiry = validity.map_or(now, |own| own.expiry_of(Timestamp::new(now)).get()).min(now + 2 * DAY);
        let offer = generators::offer(dice, seller, asset, Timestamp::new(expiry + HOUR));
        return vec![send(mint(seller, asset, 6)), send(offer), Cue::Until(expiry), Cue::Take(asset, buyer)];
    }
    let asset: AssetCode = dice.pick(&["PASSA", "PASSB", "PASSC", "PASSD"]).parse().unwrap();
    let Any::VoucherTerms { terms, .. } = super::super::settlement::voucher_terms() else { unreachable!() };
    let (shop, until) = (terms.redeemers[0], Timestamp::new(now + 40_000));
    let (amount, code) = (Amount::new(1), key(245 + dice.below(10) as u8));
    let redemption = Cue::Send(vec![
        Any::VoucherShow { from: buyer, asset, amount, code, until },
        Any::VoucherAccept { code, by: shop, spend: Amount::new(10), sale: text("") },
    ]);
    vec![
        send(generators::create(asset, AssetKind::Voucher)),
        send(Any::VoucherTerms { asset, terms: Box::new(VoucherTerms { until, per_holder: Some(1), ..*terms }) }),
        Cue::Send(vec![mint(seller, asset, 12), mint(buyer, asset, 1)]),
        send(generators::offer(dice, seller, asset, Timestamp::new(now + HOUR))),
        dice.mostly(Cue::Until(until.get()), 35, redemption),
        Cue::Take(asset, buyer),
    ]
}

/// An institution with frozen accounts, a paused asset and debts is suspended or removed.
fn departure(dice: &Dice, _: &Ledger) -> Vec<Cue> {
    let number = dice.pick(&[1, 2, 2]);
    let (first, code, currency) = (institution(0), institution(number), asset(EUR));
    let owe = |debtor: InstitutionCode, creditor: InstitutionCode| {
        let amount = Amount::new(1 + dice.below(300));
        let obligations = list([settlement::Obligation { creditor, amount, priority: 5, reference: text("") }]);
        send(settlement::Instruction::Owe { currency, debtor, obligations })
    };
    let mut cues = vec![
        send(Any::AccountFreeze { account: account(3 * number + 1), grade: dice.grade(), reason: text("") }),
        send(pause(asset(dice.pick(&[CHF, MILES])), true)),
        owe(code, first),
        owe(first, code),
    ];
    if dice.chance(35) {
        cues.push(send(decide(vec![Change::Suspend { institution: code }])));
        return cues;
    }
    let close_out = Any::from(settlement::Instruction::CloseOut { currency, by: first, defaulter: code });
    cues.push(send(decide(vec![Change::Remove { institution: code }])));
    cues.extend(dice.maybe(70, send(close_out)));
    cues.extend(dice.maybe(80, send(decide(vec![Change::Succeed { institution: code, successor: first }]))));
    cues
}

fn bank_codes(_: &Dice, _: &Ledger) -> Vec<Cue> {
    (0..8).map(|_| Cue::Generate(generators::any_name)).collect()
}
