//! One random program: a setup, transactions of a few families among all others, and an end at which no value is stuck.

use super::chain::{Chain, genesis};
use super::kinds::Tally;
use super::*;
use syndic_ledger::Reservation;

const STEPS: u64 = 400;

/// Makes the instructions of a transaction.
pub(super) type Generator = fn(&Dice, &Model) -> Vec<Any>;

/// The families with many kinds and states come more often.
pub(super) const GENERATORS: [Generator; 21] = [
    agreement::any,
    agreement::any,
    agreement::any,
    book::any,
    contract::any,
    contract::any,
    distribution::any,
    fx::any,
    keys::any_recovery,
    keys::any_restricted,
    mandate::any,
    mandate::any,
    payments::any_return,
    payments::any_standing_order,
    payments::any_transfer,
    payout::any,
    policy::any,
    registers::any_kyc,
    registers::any_other,
    settlement::any,
    settlement::any,
];

/// Sends a transaction with the signatures that it needs.
fn send(chain: &mut Chain<'_>, all: Vec<Any>) -> bool {
    let signers = chain.model.signers(&all, None);
    chain.send(all, signers)
}

pub(super) fn release(open: Reservation) -> Vec<Any> {
    [open.release].into_iter().chain(open.followed_by).collect()
}

/// Nodes send what is due, and what an entry that it watches may have made due.
pub(super) fn is_sent(open: &Reservation, now: u64) -> bool {
    open.until.get() <= now || !open.watches.is_empty()
}

/// Creates and hands out the assets, and opens a clearing. `send` says whether a transaction was applied.
pub(super) fn set_up(dice: &Dice, mut send: impl FnMut(Vec<Any>) -> bool) {
    let holders = [0, 1, 3, 4, 6, 7].map(account);
    assert!(send(vec![settlement::voucher_terms()]));
    for account in holders {
        send(vec![registers::attest(dice, account)]);
    }
    for number in [CHF, PTS, MILES, BOND] {
        assert!(send(policy::create(dice, number)));
        let asset = asset(number);
        let allow = |account| families::policy::Instruction::Allow { asset, account, is_allowed: true }.into();
        send(holders.map(allow).to_vec());
        for to in holders {
            send(vec![Any::AssetMint { asset, to, amount: Amount::new(dice.below(90)) }]);
        }
    }
    for instruction in settlement::set_up(dice) {
        send(vec![instruction]);
    }
}

/// Mostly a moment later. Otherwise at a deadline, or a millisecond before or after it.
fn next_time(dice: &Dice, chain: &Chain<'_>, haste: u64) -> u64 {
    let now = chain.model.now;
    if !dice.chance(10) {
        return now + dice.pick(&[0, 1, 1, dice.below(500), dice.below(2_000)]);
    }
    let mut deadlines = dice.deadlines.borrow_mut();
    deadlines.extend(chain.reservations().iter().map(|open| open.until.get()));
    deadlines.retain(|time| now < *time && *time < START + 200 * DAY);
    let target = match dice.below(100) < haste {
        true => dice.among(deadlines.iter().copied().chain([(now / DAY + 1) * DAY, now + 4 * DAY])),
        false => deadlines.first().copied().filter(|time| *time < now + HOUR),
    };
    target.map_or(now, |time| time - 1 + dice.below(3))
}

/// Lifts all freezes and pauses, passes all deadlines, and sends what nodes would until nothing changes any more.
fn finish(chain: &mut Chain<'_>) {
    for thaw in chain.model.thaws() {
        assert!(send(chain, vec![thaw]));
    }
    let now = chain.model.now + 12 * DAY;
    chain.model.set_time(now);
    loop {
        let due = chain.reservations().into_iter().filter(|open| is_sent(open, now));
        if due.map(|open| send(chain, release(open))).filter(|is_applied| *is_applied).count() == 0 {
            break;
        }
    }
    // The balances of the ledger were compared with these after the last transaction.
    let model = &chain.model;
    for (&(account, asset), holding) in &model.holdings {
        assert_eq!(holding.reserved, 0, "{asset} is stuck in {account}");
        assert_eq!(model.expired(account, asset), 0, "expired {asset} is left in {account}");
        assert!(!model.is_staged_payee(account), "a staged payout keeps {account} from closing");
    }
    assert_eq!((model.agreements.active(), model.contracts.active()), (0, 0), "agreements and contracts are left");
}

/// Gives the number of instructions between the setup and the end. A payout chunk with its lines counts as one.
pub(super) fn run(seed: u64, tally: &mut Tally) -> u64 {
    let dice = &Dice::new(seed);
    let genesis = genesis(dice.mostly(400 * DAY, 30, 3 * HOUR));
    let mut chain = Chain::new(&genesis, tally);
    set_up(dice, |all| send(&mut chain, all));
    let favourites = [(); 3].map(|()| dice.pick(&GENERATORS));
    let (haste, diligence, mut count) = (dice.pick(&[0, 3, 10, 40]), dice.pick(&[3, 15, 25]), 0);
    for _ in 0..STEPS {
        let now = next_time(dice, &chain, haste);
        chain.model.set_time(now);
        dice.now.set(now);
        let model = &chain.model;
        let generate = || match dice.below(100) {
            0..=59 => dice.pick(&favourites)(dice, model),
            60..=67 => book::any(dice, model),
            68..=73 => payments::any_transfer(dice, model),
            _ => dice.pick(&GENERATORS)(dice, model),
        };
        let is_early = dice.chance(10);
        let open = if dice.chance(diligence) { chain.reservations() } else { Vec::new() };
        let mut all =
            dice.among(open.into_iter().filter(|open| is_early || is_sent(open, now))).map_or_else(generate, release);
        // Two redemptions of a voucher in one transaction, or a repeat of one, would use the same code.
        let redeems = |all: &[Any]| all.iter().any(|any| matches!(any, Any::VoucherShow { .. }));
        if all.len() < 5 && dice.chance(12) {
            all.extend(Some(generate()).filter(|more| more.len() < 10 && !redeems(more)).into_iter().flatten());
        }
        let is_line =
            |any: &&Any| matches!(any, Any::Payout(own) if matches!(**own, families::payout::Instruction::Line(_)));
        // The refusal of a chunk that nodes send late depends on whether its payout was deleted.
        let is_repeated = dice.chance(4) && !redeems(&all) && !all.iter().any(|any| is_line(&any));
        for _ in 0..=u8::from(is_repeated) {
            count += (all.len() - all[1..].iter().filter(is_line).count()) as u64;
            let signers = chain.model.signers(&all, Some(dice));
            chain.send(all.clone(), signers);
        }
    }
    finish(&mut chain);
    chain.audit_all(&genesis);
    count
}
