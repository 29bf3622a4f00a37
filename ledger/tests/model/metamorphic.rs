//! What a change of a program may change, and what it must not: names, units and the order of what is independent
//! change no outcome. (That no required signature can be left out and no other matters is checked in every step.)

use super::*;
use std::collections::BTreeMap;
use syndic_types::codec::{self, Decode, Encode};
use syndic_types::genesis::Genesis;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::Transaction;
use world::genesis;

/// Factor of units.
const SCALE: u64 = 1_000_003;
/// Amounts above this would overflow when they are scaled.
const SCALED_MAX: u64 = u64::MAX / SCALE;

/// The parts of the state that name and count money: no digests in them depend on what was renamed.
fn money(world: &World) -> BTreeMap<StateKey, StateValue> {
    let is_money = |key: &StateKey| matches!(key, StateKey::Account(_) | StateKey::Asset(_) | StateKey::Holding(..));
    world.store.values.iter().filter(|(key, _)| is_money(key)).map(|(key, value)| (*key, value.clone())).collect()
}

/// Runs what another world ran, each transaction changed; gives the new world, and has checked that each
/// transaction's outcome is the same.
fn rerun(first: &World, genesis: &Genesis, mut change: impl FnMut(&Transaction, &World) -> Transaction) -> World {
    let mut world = World::of(genesis);
    for (now, transactions) in &first.history {
        let changed: Vec<Transaction> = transactions.iter().map(|transaction| change(transaction, &world)).collect();
        world.replay(*now, &changed);
    }
    assert_eq!(world.outcomes, first.outcomes);
    world
}

/// Texts in place of others, wherever they stand in an encoding.
#[derive(Clone)]
struct Names(Vec<(Vec<u8>, Vec<u8>)>);

/// Behind a code among approvals or changes anything may stand, so that it can look like an account; and merchants stand
/// in order.
fn without_governance(mut program: Program) -> Program {
    let is_other = |order: &Order| {
        !matches!(
            order,
            Order::Plain(
                Instruction::Delegate { .. }
                    | Instruction::Propose { .. }
                    | Instruction::Vote { .. }
                    | Instruction::Stand { .. }
                    | Instruction::Ready { .. }
                    | Instruction::Unjail { .. }
                    | Instruction::Accuse(_)
                    | Instruction::Sponsor { .. }
                    // The number of a new account follows from its keys, whose names change.
                    | Instruction::GiftClaim { to: Receiver::New { .. }, .. }
            ) | Order::Terms(..)
                // What was sealed for one account reveals nothing for another.
                | Order::Seal(..)
                | Order::Reveal(..)
        )
    };
    for (_, submissions) in &mut program {
        for submission in submissions.iter_mut() {
            if let Submission::Fresh { orders, .. } = submission {
                orders.retain(is_other);
            }
        }
        submissions.retain(|submission| !matches!(submission, Submission::Fresh { orders, .. } if orders.is_empty()));
    }
    program
}

impl Names {
    /// An open account of YZ and one that is not open change places, CZK comes after PTS, and BK comes after YZ. (No
    /// other value has an encoding that begins like these accounts.)
    fn new() -> Self {
        let pairs: [(&[u8], &[u8]); 5] = [
            (b"\x02YZ\x03", b"\x02YZ\x06"),
            (b"\x02YZ\x06", b"\x02YZ\x03"),
            (b"\x03CZK", b"\x03ZZZ"),
            (b"\x03PTS", b"\x03AAA"),
            (b"\x02BK", b"\x02ZZ"),
        ];
        Self(pairs.map(|(from, to)| (from.to_vec(), to.to_vec())).to_vec())
    }

    fn rename<T: Encode + Decode<()>>(&self, value: &T) -> T {
        let bytes = codec::encode(value);
        let mut renamed = Vec::new();
        let mut rest = bytes.as_slice();
        while let Some((byte, after)) = rest.split_first() {
            match self.0.iter().find(|(from, _)| rest.starts_with(from)) {
                Some((from, to)) => {
                    renamed.extend(to);
                    rest = &rest[from.len()..];
                }
                None => {
                    renamed.push(*byte);
                    rest = after;
                }
            }
        }
        codec::decode(&renamed, codec::ENCODED_BYTES_MAX).unwrap()
    }

    fn genesis(&self, genesis: &Genesis) -> Genesis {
        let renamed = self.rename(genesis);
        let mut institutions = renamed.institutions.to_vec();
        institutions.sort_by_key(|institution| institution.code);
        let mut assets = renamed.assets.to_vec();
        assets.sort_by_key(|asset| asset.asset);
        let mut accounts = renamed.accounts.to_vec();
        for account in &mut accounts {
            let mut holdings = account.holdings.to_vec();
            holdings.sort();
            account.holdings = List::try_from(holdings).unwrap();
        }
        accounts.sort_by_key(|account| account.account);
        Genesis {
            institutions: List::try_from(institutions).unwrap(),
            assets: List::try_from(assets).unwrap(),
            accounts: List::try_from(accounts).unwrap(),
            ..renamed
        }
    }
}

fn scaled(amount: Amount) -> Amount {
    Amount::new(amount.get() * SCALE)
}

/// The same in smaller units; none where rounding or 64 bits make a difference.
fn scaled_instruction(instruction: &Instruction) -> Option<Instruction> {
    let fits = |amount: &Amount| (amount.get() <= SCALED_MAX).then(|| scaled(*amount));
    let mut changed = instruction.clone();
    match &mut changed {
        Instruction::Transfer(transfer) => match &mut transfer.amount {
            TransferAmount::Exact(amount) | TransferAmount::AllBut(amount) => *amount = fits(amount)?,
            TransferAmount::UpTo { min, max } => (*min, *max) = (fits(min)?, fits(max)?),
        },
        Instruction::Split { amount, parts, .. } => {
            *amount = fits(amount)?;
            let mut all = parts.to_vec();
            for part in &mut all {
                match &mut part.share {
                    Share::Exact(units) => *units = fits(units)?,
                    Share::BasisPoints(_) => return None,
                    Share::Rest => {}
                }
            }
            *parts = List::try_from(all).unwrap();
        }
        Instruction::AssetMint { amount, .. }
        | Instruction::AssetBurn { amount, .. }
        | Instruction::Refund { amount, .. }
        | Instruction::Require(
            Requirement::BalanceAtLeast { amount, .. }
            | Requirement::BalanceAtMost { amount, .. }
            | Requirement::SupplyIs { amount, .. },
        ) => *amount = fits(amount)?,
        Instruction::AssetCreate { supply_max: Some(max), .. } => *max = fits(max)?,
        // What can't be divided goes to the first: in smaller units that is another amount.
        Instruction::GiftCreate(_)
        | Instruction::OfferCreate(_)
        | Instruction::AuctionCreate(_)
        | Instruction::RequestCreate(_)
        | Instruction::VoucherTerms { .. } => return None,
        _ => {}
    }
    Some(changed)
}

fn scaled_genesis() -> Genesis {
    let genesis = genesis(START);
    let mut assets = genesis.assets.to_vec();
    assets.iter_mut().for_each(|asset| asset.supply_max = asset.supply_max.map(scaled));
    let mut accounts = genesis.accounts.to_vec();
    for account in &mut accounts {
        let holdings: Vec<_> = account.holdings.iter().map(|(asset, amount)| (*asset, scaled(*amount))).collect();
        account.holdings = List::try_from(holdings).unwrap();
    }
    Genesis { assets: List::try_from(assets).unwrap(), accounts: List::try_from(accounts).unwrap(), ..genesis }
}

/// An order about the accounts and the asset of one of two groups that share nothing.
fn confined(order: Order, group: u8) -> Order {
    let members: [u8; 3] = if group == 0 { [0, 1, 5] } else { [2, 3, 4] };
    let moved = |old: &syndic_types::account::AccountId| {
        let number = (0..ACCOUNTS).find(|number| account(*number) == *old).unwrap();
        account(members[usize::from(number % 3)])
    };
    let own = |mut instruction: Instruction| {
        match &mut instruction {
            Instruction::Transfer(Transfer { from, to, asset: of, .. }) => {
                (*from, *to, *of) = (moved(from), moved(to), asset(group));
            }
            Instruction::Split { from, asset: of, parts, .. } => {
                (*from, *of) = (moved(from), asset(group));
                let mut all = parts.to_vec();
                all.iter_mut().for_each(|part| part.to = moved(&part.to));
                *parts = List::try_from(all).unwrap();
            }
            Instruction::AssetMint { asset: of, to: who, .. }
            | Instruction::AssetBurn { asset: of, from: who, .. }
            | Instruction::AssetFreezeHolder { asset: of, account: who, .. } => {
                (*of, *who) = (asset(group), moved(who))
            }
            Instruction::AccountOpen { account: who, .. }
            | Instruction::AccountSetKeys { account: who, .. }
            | Instruction::AccountFreeze { account: who, .. }
            | Instruction::AccountUnfreeze { account: who }
            | Instruction::AccountClose { account: who }
            | Instruction::AccountLabel { account: who, .. } => *who = moved(who),
            Instruction::AssetCreate { .. }
            | Instruction::Refund { .. }
            | Instruction::Require(_)
            | Instruction::RecordPut { .. }
            | Instruction::RecordBatch { .. }
            | Instruction::Delegate { .. }
            | Instruction::Propose { .. }
            | Instruction::Vote { .. }
            | Instruction::Stand { .. }
            | Instruction::Ready { .. }
            | Instruction::Unjail { .. }
            | Instruction::Accuse(_)
            | Instruction::GiftCreate(_)
            | Instruction::GiftClaim { .. }
            | Instruction::GiftReturn { .. }
            | Instruction::Sponsor { .. }
            | Instruction::OfferCreate(_)
            | Instruction::OfferTake { .. }
            | Instruction::OfferReturn { .. }
            | Instruction::AuctionCreate(_)
            | Instruction::AuctionBid { .. }
            | Instruction::AuctionSettle { .. }
            | Instruction::AuctionSeal { .. }
            | Instruction::AuctionReveal { .. }
            | Instruction::RequestCreate(_)
            | Instruction::RequestPay { .. }
            | Instruction::RequestCancel { .. }
            | Instruction::VoucherTerms { .. }
            | Instruction::VoucherShow { .. }
            | Instruction::VoucherAccept { .. }
            | Instruction::VoucherReverse { .. }
            | Instruction::VoucherWithdraw { .. } => {
                instruction = Instruction::AccountLabel { account: account(members[0]), label: "own".parse().unwrap() };
            }
            _ => unreachable!("an added family has a model of its own"),
        }
        instruction
    };
    match order {
        Order::Plain(instruction) => Order::Plain(own(instruction)),
        Order::Refundable(transfer, lasting) => match own(Instruction::Transfer(transfer)) {
            Instruction::Transfer(transfer) => Order::Refundable(transfer, lasting),
            other => Order::Plain(other),
        },
        Order::Refund { .. }
        | Order::RequireTime(..)
        | Order::Gift(..)
        | Order::Offer(..)
        | Order::Take(..)
        | Order::ReturnOffer(_)
        | Order::Auction(..)
        | Order::Bid(..)
        | Order::Settle(_)
        | Order::Seal(..)
        | Order::Reveal(..)
        | Order::Ask(..)
        | Order::Answer(..)
        | Order::Cancel(_)
        | Order::Terms(..)
        | Order::Show(..) => Order::RequireTime(0, 200),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn other_names_change_no_outcome(program in any_program()) {
        let first = run(&without_governance(program), START, Division::Batches(1));
        let mut names = Names::new();
        let genesis = names.genesis(&genesis(START));
        let second = rerun(&first, &genesis, |transaction, world| {
            let renamed = Transaction { chain: world.chain(), ..names.rename(transaction) };
            // A refund names the payment by its transaction.
            names.0.push((transaction.id().0.as_bytes().to_vec(), renamed.id().0.as_bytes().to_vec()));
            renamed
        });
        let names = Names::new();
        let expected: BTreeMap<_, _> =
            money(&first).iter().map(|(key, value)| (names.rename(key), names.rename(value))).collect();
        prop_assert_eq!(money(&second), expected);
    }

    #[test]
    fn smaller_units_change_no_outcome(program in any_program()) {
        let first = run(&program, START, Division::Batches(1));
        let all = first.history.iter().flat_map(|(_, transactions)| transactions);
        let is_scalable = |transaction: &Transaction| {
            transaction.instructions.iter().all(|instruction| scaled_instruction(instruction).is_some())
        };
        // What can't be scaled is left out of both.
        let kept: Vec<Transaction> = all.filter(|transaction| is_scalable(transaction)).cloned().collect();
        let mut plain = World::of(&genesis(START));
        for (now, transactions) in &first.history {
            let of_step: Vec<Transaction> = transactions.iter().filter(|one| kept.contains(one)).cloned().collect();
            plain.history.push((*now, of_step.clone()));
            plain.replay(*now, &of_step);
        }
        let mut ids: BTreeMap<_, _> = BTreeMap::new();
        let second = rerun(&plain, &scaled_genesis(), |transaction, world| {
            let rescaled = transaction.instructions.iter().map(|instruction| match scaled_instruction(instruction) {
                Some(Instruction::Refund { mut payment, amount, sequence, reason }) => {
                    payment.transaction = ids.get(&payment.transaction).copied().unwrap_or(payment.transaction);
                    Instruction::Refund { payment, amount, sequence, reason }
                }
                other => other.unwrap(),
            });
            let instructions = List::try_from(rescaled.collect::<Vec<_>>()).unwrap();
            let scaled = Transaction { chain: world.chain(), instructions, ..transaction.clone() };
            ids.insert(transaction.id(), scaled.id());
            scaled
        });
        let expected: BTreeMap<_, _> = money(&plain)
            .into_iter()
            .map(|(key, value)| match value {
                StateValue::Holding(mut state) => {
                    state.available = scaled(state.available);
                    (key, StateValue::Holding(state))
                }
                StateValue::Asset(mut state) => {
                    (state.supply, state.supply_max) = (scaled(state.supply), state.supply_max.map(scaled));
                    (key, StateValue::Asset(state))
                }
                other => (key, other),
            })
            .collect();
        prop_assert_eq!(money(&second), expected);
    }

    #[test]
    fn independent_transactions_may_come_in_either_order(
        before in any_program(),
        left in vec(vec(any_order(), 1..4), 1..4),
        right in vec(vec(any_order(), 1..4), 1..4),
    ) {
        let mut first = run(&before, START, Division::Batches(1));
        first.now += 1;
        let now = first.now;
        let mut made = |all: &[Vec<Order>], group| -> Vec<Transaction> {
            let fresh = |orders: &Vec<Order>| Submission::Fresh {
                orders: orders.iter().cloned().map(|order| confined(order, group)).collect(),
                signers: Signers::Exact,
                validity: 60_000,
            };
            all.iter().map(|orders| first.transaction(&fresh(orders))).collect()
        };
        let (left, right) = (made(&left, 0), made(&right, 1));
        let reached = first.outcomes.len();
        let mut second = run(&before, START, Division::Batches(1));
        first.replay(now, &[left.clone(), right.clone()].concat());
        second.replay(now, &[right.clone(), left.clone()].concat());
        prop_assert_eq!(money(&first), money(&second));
        let mut outcomes = first.outcomes.split_off(reached);
        outcomes.rotate_left(left.len());
        prop_assert_eq!(outcomes, second.outcomes.split_off(reached));
    }
}
