//! Random orders of the families that set value aside for others, and of requests.

use super::*;
use syndic_types::auction::{Auction, AuctionKind};
use syndic_types::gift::{Gift, GiftDivision};
use syndic_types::offer::{LEGS_MAX, Leg, Offer};
use syndic_types::request::PaymentRequest;
use syndic_types::voucher::{VoucherTerms, Worth};

/// Gifts have few keys, so that many find one.
pub(crate) fn any_gift() -> impl Strategy<Value = Order> {
    let link = || (150u8..153).prop_map(key);
    let lasting = prop_oneof![1 => Just(0u64), 8 => 1u64..20_000, 2 => Just(RETENTION), 1 => Just(RETENTION + 1)];
    let shares = prop_oneof![2 => Just(1u16), 3 => 0u16..8];
    let receiver = prop_oneof![
        6 => (0..ACCOUNTS).prop_map(|number| Receiver::Account(account(number))),
        1 => (any_code(), any_keys(7)).prop_map(|(institution, keys)| Receiver::New { institution, keys }),
    ];
    prop_oneof![
        4 => ((0..ACCOUNTS, any_asset(), any_amount(), shares), link(), lasting).prop_map(|((from, number, amount, shares), key, lasting)| {
            let (from, asset, division, until) = (account(from), asset(number), GiftDivision::Equal, Timestamp::ZERO);
            Order::Gift(Gift { from, asset, amount, shares, division, key, until, note: "note".parse().unwrap() }, lasting)
        }),
        8 => (link(), receiver).prop_map(|(gift, to)| Order::Plain(Instruction::GiftClaim { gift, to })),
        2 => link().prop_map(|gift| Order::Plain(Instruction::GiftReturn { gift })),
        1 => (any_code(), 0u32..3).prop_map(|(by, accounts)| Order::Plain(Instruction::Sponsor { by, accounts })),
    ]
}

fn any_legs() -> impl Strategy<Value = List<Leg, LEGS_MAX>> {
    let amount = prop_oneof![12 => 1u64..40, 1 => Just(0u64), 1 => Just(u64::MAX)].prop_map(Amount::new);
    let leg = (any_asset(), amount).prop_map(|(number, amount)| Leg { asset: asset(number), amount });
    vec(leg, 0..3).prop_map(|legs| List::try_from(legs).unwrap())
}

pub(crate) fn any_offer() -> impl Strategy<Value = Order> {
    let lasting = prop_oneof![1 => Just(0u64), 8 => 1u64..20_000, 2 => Just(RETENTION), 1 => Just(RETENTION + 1)];
    // As a rule one asset for the other.
    let one = |number: u8| (1u64..40).prop_map(move |units| Leg { asset: asset(number), amount: Amount::new(units) });
    let plain = (one(0), one(1))
        .prop_map(|(give, want)| (List::try_from(vec![give]).unwrap(), List::try_from(vec![want]).unwrap()));
    let legs = prop_oneof![4 => plain, 1 => (any_legs(), any_legs())];
    let to = proptest::option::weighted(0.2, (0..ACCOUNTS).prop_map(account));
    let pay = prop_oneof![4 => Just(None), 4 => (0u64..50).prop_map(Some), 1 => Just(Some(u64::MAX))];
    prop_oneof![
        4 => (0..ACCOUNTS, legs, to, any::<bool>(), lasting).prop_map(|(from, (give, want), to, is_divisible, lasting)| {
            let (until, note) = (Timestamp::ZERO, "note".parse().unwrap());
            Order::Offer(Offer { from: account(from), give, want, to, is_divisible, until, note }, lasting)
        }),
        8 => (0usize..4, 0..ACCOUNTS, pay).prop_map(|(which, by, pay)| Order::Take(which, by, pay)),
        2 => (0usize..4).prop_map(Order::ReturnOffer),
    ]
}

fn any_auction_kind() -> impl Strategy<Value = AuctionKind> {
    let extension = prop_oneof![4 => Just(0u64), 8 => 1u64..3_000, 1 => Just(3_600_001u64)];
    let step = prop_oneof![12 => 1u64..5, 1 => Just(0u64), 1 => Just(u64::MAX)];
    let english =
        (step, extension).prop_map(|(step, extension)| AuctionKind::English { step: Amount::new(step), extension });
    let falls = (prop_oneof![12 => 1u64..9, 1 => Just(0u64)], prop_oneof![12 => 1u64..3_000, 1 => Just(0u64)]);
    let dutch = (20u64..60, falls).prop_map(|(start, (drop, every))| AuctionKind::Dutch {
        start: Amount::new(start),
        drop: Amount::new(drop),
        every,
    });
    // How long bids are revealed, until the auction begins.
    let revealing = prop_oneof![12 => 20_000u64..40_000, 2 => 1u64..20_000, 1 => Just(0u64), 1 => Just(RETENTION)];
    let deposit = prop_oneof![12 => 1u64..9, 1 => Just(0u64)];
    let sealed = (deposit, revealing, any::<bool>()).prop_map(|(deposit, revealing, is_second_price)| {
        AuctionKind::Sealed { deposit: Amount::new(deposit), reveal_until: Timestamp::new(revealing), is_second_price }
    });
    prop_oneof![2 => english, 1 => dutch, 3 => sealed]
}

/// Few, so that what is revealed is often what was sealed.
fn any_sealed_amount() -> impl Strategy<Value = u64> {
    prop_oneof![3 => Just(20u64), 3 => Just(25u64), 1 => Just(2u64), 1 => Just(500u64)]
}

pub(crate) fn any_request() -> impl Strategy<Value = Order> {
    let lasting = prop_oneof![1 => Just(0u64), 8 => 1u64..20_000, 2 => Just(RETENTION), 1 => Just(RETENTION + 1)];
    let amount = proptest::option::weighted(0.7, prop_oneof![12 => 1u64..30, 1 => Just(0u64)]);
    let from = proptest::option::weighted(0.2, (0..ACCOUNTS).prop_map(account));
    let times = proptest::option::weighted(0.8, prop_oneof![12 => 1u32..3, 1 => Just(0u32)]);
    prop_oneof![
        3 => (0..ACCOUNTS, any_asset(), amount, from, times, lasting).prop_map(|(to, number, amount, from, times, lasting)| {
            let (until, reference, note) = (Timestamp::ZERO, "17".parse().unwrap(), "note".parse().unwrap());
            let (to, asset, amount) = (account(to), asset(number), amount.map(Amount::new));
            Order::Ask(PaymentRequest { to, asset, amount, from, times, until, reference, note }, lasting)
        }),
        8 => (0usize..4, 0..ACCOUNTS, proptest::option::weighted(0.2, 0u64..40)).prop_map(|(which, by, amount)| Order::Answer(which, by, amount)),
        1 => (0usize..4).prop_map(Order::Cancel),
    ]
}

pub(crate) fn any_auction() -> impl Strategy<Value = Order> {
    let lasting = prop_oneof![1 => Just(0u64), 8 => 1u64..20_000, 2 => Just(RETENTION), 1 => Just(RETENTION + 1)];
    let one = |number: BoxedStrategy<u8>| {
        (number, prop_oneof![12 => 1u64..30, 1 => Just(0u64)])
            .prop_map(|(number, units)| Leg { asset: asset(number), amount: Amount::new(units) })
    };
    let (lot, least) = (one(Just(1u8).boxed()), one(prop_oneof![12 => Just(0u8), 1 => any_asset()].boxed()));
    prop_oneof![
        4 => (0..ACCOUNTS, lot, least, any_auction_kind(), lasting).prop_map(|(from, lot, least, kind, lasting)| {
            let (from, until, note) = (account(from), Timestamp::ZERO, "note".parse().unwrap());
            Order::Auction(Auction { from, lot, least, kind, until, note }, lasting)
        }),
        6 => (0usize..3, 0..ACCOUNTS, any_sealed_amount()).prop_map(|(which, by, amount)| Order::Seal(which, by, amount)),
        9 => (0usize..3, 0..ACCOUNTS, any_sealed_amount()).prop_map(|(which, by, amount)| Order::Reveal(which, by, amount)),
        8 => (0usize..3, 0..ACCOUNTS, prop_oneof![8 => 1u64..60, 1 => Just(u64::MAX)]).prop_map(|(which, by, amount)| Order::Bid(which, by, amount)),
        3 => (0usize..3).prop_map(Order::Settle),
    ]
}

/// What may stand in terms beside the worth: passes, redemptions of a holder, group, budget.
fn any_bounds() -> impl Strategy<Value = (Option<u8>, Option<u32>, bool, Option<u64>)> {
    let passes = proptest::option::weighted(0.6, prop_oneof![12 => 0u8..3, 1 => Just(8u8), 1 => Just(9u8)]);
    let per_holder = proptest::option::weighted(0.4, prop_oneof![12 => Just(1u32), 4 => Just(2u32), 1 => Just(0u32)]);
    let budget = proptest::option::weighted(0.2, prop_oneof![12 => 1u64..40, 1 => Just(0u64)]);
    (passes, per_holder, any::<bool>(), budget)
}

/// As a rule what can be redeemed: vouchers worth koruna at two accounts, paid by a third.
fn any_terms() -> impl Strategy<Value = Order> {
    let face = (0u64..20).prop_map(|face| Worth::Face(Amount::new(face)));
    let share = (prop_oneof![8 => 1u16..10_000, 1 => Just(0u16), 1 => Just(10_001)], 0u64..20)
        .prop_map(|(basis_points, most)| Worth::Share { basis_points, most: Amount::new(most) });
    let number = prop_oneof![12 => Just(3u8), 1 => Just(1u8), 1 => Just(2u8), 1 => Just(4u8)];
    let kind = prop_oneof![
        8 => (prop_oneof![face, share], number),
        4 => (Just(Worth::Balance), prop_oneof![8 => Just(4u8), 1 => Just(3u8)]),
    ];
    let redeemers = prop_oneof![8 => Just(vec![3u8, 1]), 1 => vec(0..ACCOUNTS, 0..3)];
    let times = (prop_oneof![8 => 0u64..1_000, 1 => Just(START)], prop_oneof![1 => Just(0u64), 8 => 1u64..200_000]);
    let currency = prop_oneof![12 => Just(0u8), 1 => any_asset(), 1 => Just(3u8)];
    let reversible = prop_oneof![8 => 0u64..5_000, 1 => Just(RETENTION), 1 => Just(RETENTION + 1)];
    let payment = (currency, reversible, prop_oneof![8 => Just(0u8), 2 => Just(1u8), 1 => 0..ACCOUNTS], 0u64..20);
    (kind, redeemers, times, payment, any_bounds()).prop_map(|((worth, number), redeemers, times, payment, bounds)| {
        let (currency, reversible, fund, spend_min) = payment;
        let (passes, per_holder, is_grouped, budget) = bounds;
        let terms = VoucherTerms {
            currency: asset(currency),
            worth,
            spend_min: Amount::new(spend_min),
            from: Timestamp::ZERO,
            until: Timestamp::ZERO,
            redeemers: List::try_from(redeemers.into_iter().map(account).collect::<Vec<_>>()).unwrap(),
            fund: account(fund),
            reversible,
            passes,
            per_holder,
            group: if is_grouped { "G" } else { "" }.parse().unwrap(),
            budget: budget.map(Amount::new),
        };
        Order::Terms(number, terms, times.0, times.1)
    })
}

/// Terms with which vouchers can be redeemed.
pub(crate) fn any_usable_terms() -> impl Strategy<Value = Order> {
    any_terms().prop_map(|order| {
        let Order::Terms(_, terms, since, lasting) = order else { unreachable!("they are terms") };
        let is_card = terms.worth == Worth::Balance;
        let worth = match terms.worth {
            Worth::Share { basis_points, most } => {
                Worth::Share { basis_points: basis_points.clamp(1, 10_000), most: Amount::new(most.get() + 1) }
            }
            Worth::Face(face) => Worth::Face(Amount::new(face.get() + 1)),
            Worth::Balance => Worth::Balance,
        };
        let terms = VoucherTerms {
            currency: asset(0),
            worth,
            spend_min: Amount::new(terms.spend_min.get() / 4),
            redeemers: List::try_from(vec![account(3), account(1)]).unwrap(),
            fund: account(0),
            reversible: terms.reversible.min(5_000),
            passes: terms.passes.map(|passes| passes.min(8)),
            per_holder: terms.per_holder.map(|most| most.max(1)),
            budget: terms.budget.map(|budget| Amount::new(budget.get() + 1)),
            ..terms
        };
        Order::Terms(if is_card { 4 } else { 3 }, terms, since.min(1_000), lasting + 20_000)
    })
}

pub(crate) fn any_voucher() -> impl Strategy<Value = Order> {
    let code = || (160u8..163).prop_map(key);
    let lasting = prop_oneof![1 => Just(0u64), 3 => 1u64..9_000, 15 => 9_000u64..900_001, 1 => Just(900_001u64)];
    let voucher = || prop_oneof![2 => Just(3u8), 1 => Just(4u8)];
    let shown = prop_oneof![
        20 => Just((3u8, 1u64)),
        1 => Just((3u8, 2u64)),
        6 => (Just(4u8), 1u64..5),
        1 => (Just(4u8), 0u64..20),
        1 => (any_asset(), 0u64..3),
    ];
    let by = prop_oneof![2 => Just(3u8), 2 => Just(1u8), 1 => 0..ACCOUNTS];
    let sale = prop_oneof![6 => Just("1"), 2 => Just("2"), 1 => Just("")];
    let plain = |instruction| Order::Plain(instruction);
    let passed = (0u8..3, 0u8..3, voucher(), 1u64..4, any::<bool>());
    prop_oneof![
        1 => any_terms(),
        2 => (0u8..3, voucher()).prop_map(move |(to, number)| plain(Instruction::AssetMint { asset: asset(number), to: account(to), amount: Amount::new(2) })),
        5 => passed.prop_map(|(from, to, number, amount, is_refundable)| {
            let amount = TransferAmount::Exact(Amount::new(amount));
            let (order, end_to_end_id, remittance, refundable_until) = (None, None, None, None);
            let (from, to, asset) = (account(from), account(to), asset(number));
            let transfer = Transfer { from, to, asset, amount, order, end_to_end_id, remittance, refundable_until };
            if is_refundable { Order::Refundable(transfer, 9_000) } else { Order::Plain(Instruction::Transfer(transfer)) }
        }),
        2 => (0usize..64, 1u64..4).prop_map(|(which, amount)| Order::Refund { which, amount, sequence: 1 }),
        12 => (prop_oneof![6 => Just(2u8), 1 => 0u8..3], shown, code(), lasting).prop_map(|(from, what, code, lasting)| Order::Show(from, what, code, lasting)),
        8 => (code(), by, prop_oneof![2 => 0u64..40, 3 => 1u64..6], sale).prop_map(move |(code, by, spend, sale)| {
            plain(Instruction::VoucherAccept { code, by: account(by), spend: Amount::new(spend), sale: sale.parse().unwrap() })
        }),
        3 => code().prop_map(move |code| plain(Instruction::VoucherReverse { code })),
        1 => code().prop_map(move |code| plain(Instruction::VoucherWithdraw { code })),
    ]
}
