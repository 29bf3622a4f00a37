//! Interbank bundles: their generators, and what guarantees 1 and 3 promise about them beyond other reservations.
//!
//! Every bundle has two lines that halve its total, so its tree can be built again from the state.

use super::scenes::Cue;
use super::*;
use syndic_types::families::interbank::tree::{Tree, inner, leaf};
use syndic_types::families::interbank::{Bundle, Channel, Instruction, Key, Mode, RejectedLine, State};
use syndic_types::families::sealed;

/// Each currency that has a clearing, with its settlement accounts.
pub(super) fn clearings(ledger: &Ledger) -> Vec<(AssetCode, Vec<AccountId>)> {
    select!(ledger, Settlement,
        (settlement::Key::Clearing(currency), settlement::State::Clearing(own)) => (currency, own.members.to_vec()))
}

/// The settlement accounts of a channel's sender and receiver, if they are members.
pub(super) fn accounts(ledger: &Ledger, channel: Channel) -> [Option<AccountId>; 2] {
    let members = clearings(ledger).into_iter().find(|each| each.0 == channel.currency).map_or(Vec::new(), |own| own.1);
    [channel.from, channel.to].map(|bank| members.iter().copied().find(|account| account.institution == bank))
}

/// Each channel with its next sequence number.
pub(super) fn channels(ledger: &Ledger) -> Vec<(Channel, u64)> {
    select!(ledger, Interbank, (Key::Channel(channel), State::Channel(own)) => (channel, own.next_sequence))
}

fn open_bundles(ledger: &Ledger) -> Vec<(Channel, u64, Bundle)> {
    select!(ledger, Interbank, (Key::Bundle(channel, sequence), State::Bundle(own)) => (channel, sequence, *own))
}

pub(super) fn sealing_keys(
    ledger: &Ledger,
    bank: InstitutionCode,
) -> Option<(sealed::SealingKey, Option<sealed::SealingKey>)> {
    select!(ledger, Sealed, (sealed::Key(code), own) if code == bank => (own.key, own.auditor)).pop()
}

fn line_amount(total: Amount, index: u8) -> Amount {
    Amount::new(match index {
        0 => total.get() / 2,
        1 => total.get().div_ceil(2),
        _ => 0,
    })
}

fn tree(total: Amount) -> Tree {
    Tree::new(&std::array::from_fn(|index| leaf(line_amount(total, index as u8), inner(&[index as u8]))))
}

pub(super) fn empty(channel: Channel, sequence: u64) -> Any {
    let (total, root, mode, expires) = (Amount::ZERO, Digest::ZERO, Mode::Gross, Timestamp::ZERO);
    let (bookmark, body) = Default::default();
    Instruction::Send { channel, sequence, total, root, mode, expires, bookmark, note: None, body }.into()
}

/// Sends a bundle, or first publishes a sealing key that it needs.
fn send_in(dice: &Dice, ledger: &Ledger, currency: AssetCode) -> Vec<Any> {
    // The first institution has the credit lines.
    let from = dice.mostly(0, 50, dice.below(3));
    let (from, to) = (institution(from), institution((from + 1 + dice.below(2)) % 3));
    let channel = Channel { currency, from, to, lane: dice.mostly(0, 20, 1) };
    let next = channels(ledger).into_iter().find(|each| each.0 == channel).map_or(1, |each| each.1);
    let sequence = dice.mostly(next, 5, next - 1);
    if dice.chance(10) {
        return vec![empty(channel, sequence)];
    }
    let (Some(sender), Some(receiver)) = (sealing_keys(ledger, from), sealing_keys(ledger, to)) else {
        let register = |institution: InstitutionCode| {
            let key = [institution.as_str().as_bytes()[0]; 32];
            Any::from(sealed::Instruction::Register { institution, key, auditor: dice.maybe(50, [2; 32]) })
        };
        return [from, to].into_iter().filter(|bank| sealing_keys(ledger, *bank).is_none()).map(register).collect();
    };
    let envelope = |reader| sealed::Envelope { reader, ciphertext: vec![7; 48].try_into().unwrap() };
    let envelopes = list(interbank::readers(sender, receiver).into_iter().map(envelope));
    let (total, note) = (dice.amount(), Some(sealed::Note { commitment: Digest::ZERO, envelopes }));
    let (root, mode, expires) = (tree(total).root(), dice.pick(&[Mode::Gross, Mode::Net]), dice.later());
    let (bookmark, body) = (sequence.to_le_bytes().to_vec().try_into().unwrap(), vec![7; 16].try_into().unwrap());
    vec![Instruction::Send { channel, sequence, total, root, mode, expires, bookmark, note, body }.into()]
}

fn any_send(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    dice.among(clearings(ledger)).map_or(Vec::new(), |(currency, _)| send_in(dice, ledger, currency))
}

fn any_answer(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some((channel, sequence, bundle)) = dice.among(open_bundles(ledger)) else { return vec![] };
    let answer = match dice.below(8) {
        0 => Instruction::Reject { channel, sequence, code: text("AC04") },
        _ if bundle.expires.get() <= ledger.now && dice.chance(80) => Instruction::Expire { channel, sequence },
        _ => {
            let tree = tree(bundle.total);
            let line = |index: u8| {
                let amount = line_amount(bundle.total, index).saturating_add(dice.mostly(0, 5, 1));
                RejectedLine { index, amount, inner: inner(&[index]), path: tree.path(index).unwrap() }
            };
            let rejected = list((0..3).filter(|_| dice.chance(25)).map(line));
            Instruction::Accept { channel, sequence, rejected, note: None }
        }
    };
    vec![answer.into()]
}

pub(super) fn any(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    if open_bundles(ledger).is_empty() || dice.chance(45) { any_send(dice, ledger) } else { any_answer(dice, ledger) }
}

/// While bundles are open, a bank leaves, moves or is frozen, or the issuer of a currency with a policy intervenes.
pub(super) fn scene(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let (number, currency) = (3 * dice.below(3), asset(dice.pick(&[EUR, CHF])));
    let (own, now) = (account(number), ledger.now);
    let join = |account| Any::from(settlement::Instruction::Join { currency, account });
    let mut cues = Vec::new();
    if clearings(ledger).iter().all(|each| each.0 != currency) {
        let open = settlement::Instruction::Open { currency, anchor: Timestamp::ZERO, interval: 20_000 };
        cues.push(Cue::Send([Any::from(open)].into_iter().chain([0, 3, 6].map(account).map(join)).collect()));
    }
    let freeze = Any::AccountFreeze { account: own, grade: dice.grade(), reason: text("") };
    let (event, undo): (Cue, Vec<Any>) = match dice.below(6) {
        0..=1 => {
            let leave = settlement::Instruction::Leave { currency, institution: own.institution };
            (Cue::Send(vec![leave.into()]), vec![join(own)])
        }
        2 => (Cue::Send(vec![join(account(number + 1))]), vec![join(own)]),
        3 => (Cue::Send(vec![freeze]), vec![Any::AccountUnfreeze { account: own }]),
        4 => (Cue::Send(vec![pause(currency, true)]), vec![pause(currency, false)]),
        _ => (Cue::Generate(generators::any_claw_back), vec![]),
    };
    cues.extend((0..4).map(|_| Cue::Generate(any_send)));
    cues.extend([event, Cue::Generate(any_answer), Cue::Generate(any), Cue::Until(now + 30_000)]);
    cues.extend([Cue::Nodes, Cue::Send(undo)]);
    cues
}

pub(super) fn observe(step: Step<'_>) {
    if let [Any::Interbank(instruction)] = step.sent.acts() {
        check_value(step, instruction);
    }
    check_giving_up(step.after);
}

/// What a channel's sender has queued for its receiver.
fn owed(ledger: &Ledger, Channel { currency, from, to, .. }: Channel) -> u64 {
    let own =
        ledger.queued().into_iter().filter(|each| (each.0, each.1, each.2.obligation.creditor) == (currency, from, to));
    own.map(|each| each.2.obligation.amount.get()).sum()
}

/// Only an acceptance pays or owes anything: exactly the other lines, and a debt only within the receiver's credit line.
fn check_value(Step { before, after, sent }: Step<'_>, instruction: &Instruction) {
    let (channel, sequence) = instruction.bundle();
    let bundle = open_bundles(before).into_iter().find(|each| (each.0, each.1) == (channel, sequence)).map(|own| own.2);
    let (paid, queued) = match (instruction, bundle) {
        (Instruction::Accept { rejected, .. }, Some(bundle)) => {
            let kept = (0..2u8).filter(|index| rejected.iter().all(|line| line.index != *index));
            let sum: u64 = kept.map(|index| line_amount(bundle.total, index).get()).sum();
            if bundle.mode == Mode::Gross { (sum, 0) } else { (0, sum) }
        }
        _ => (0, 0),
    };
    let report = |kind: &str| after.report(Guarantee::BoundedAuthority, kind, &format!("{instruction:?}, {bundle:?}"));
    let all: u64 = sent.payments.iter().flat_map(|payment| &payment.legs).map(|leg| leg.amount.get()).sum();
    let received = sent.moved(bundle.map(|own| own.payer), accounts(after, channel)[1], channel.currency);
    if (all, received, owed(after, channel)) != (paid, paid, owed(before, channel) + queued) {
        report("a bundle settled another amount than that of its accepted lines");
    }
    let granted = select!(after, Settlement, (settlement::Key::Member(currency, bank), settlement::State::Member(own))
        if (currency, bank) == (channel.currency, channel.to) => own.bilaterals.to_vec());
    let line = granted.into_iter().flatten().find(|each| each.counterparty == channel.from);
    if queued > 0 && owed(after, channel) > line.map_or(0, |own| own.credit_line.get()) {
        report("a net bundle exceeded the credit line");
    }
}

/// A bank that has sent a bundle can always send an empty one, or its customers' payments would stay pending.
fn check_giving_up(ledger: &Ledger) {
    let mut all = channels(ledger);
    all.dedup_by_key(|(channel, _)| (channel.currency, channel.from));
    for (channel, sequence) in all {
        if let Some(code) = ledger.refusal(&[empty(channel, sequence)]) {
            let kind = format!("a bank cannot give up on its payments: {code}");
            ledger.report(Guarantee::NothingIsStranded, &kind, &channel.to_string());
        }
    }
}
