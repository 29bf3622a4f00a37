//! Direct credits and deposits: their generators, and a model of what a bank must book for its customers.

use super::bundles::{channels, clearings, empty, sealing_keys};
use super::scenes::{Cue, interference, send};
use super::*;
use syndic_types::families::direct::{
    Deposit, Event, Instruction, Key, SealedLine, State, Status, Subject, uetr_of, version_4,
};
use syndic_types::families::sealed;
use syndic_types::gift::{Gift, GiftDivision};
use syndic_types::receipt::EventKind;

fn deposits(ledger: &Ledger, status: Status) -> Vec<&Deposit> {
    select!(ledger, Direct, (_, State::Deposit(own)) if own.status == status => own)
}

pub(super) fn open(ledger: &Ledger, id: PaymentId) -> Option<&Deposit> {
    deposits(ledger, Status::Open).into_iter().find(|own| own.id == id)
}

fn credits(ledger: &Ledger) -> Vec<(PaymentId, direct::Credit)> {
    select!(ledger, Direct, (Key::Credit(id), State::Credit(own)) => (id, *own))
}

fn line(ledger: &Ledger, settlement: AccountId) -> SealedLine {
    let (key, auditor) = sealing_keys(ledger, settlement.institution).unwrap_or(([3; 32], None));
    let envelope = |reader| sealed::Envelope { reader, ciphertext: vec![7; 48].try_into().unwrap() };
    let note =
        sealed::Note { commitment: Digest::ZERO, envelopes: list([key].into_iter().chain(auditor).map(envelope)) };
    SealedLine { note, body: vec![7; 16].try_into().unwrap() }
}

fn credit(
    dice: &Dice,
    ledger: &Ledger,
    (payer, payee, currency): (AccountId, AccountId, AssetCode),
    about: Option<(Subject, [u8; 16])>,
) -> Vec<Any> {
    let channel = interbank::Channel { currency, from: payer.institution, to: payee.institution, lane: 0 };
    let sequence = channels(ledger).into_iter().find(|each| each.0 == channel).map_or(1, |each| each.1);
    let (subject, original) = (about.map_or(Subject::Payment, |own| own.0), about.map(|own| own.1));
    let amount = Amount::new(if matches!(subject, Subject::Payment | Subject::Return) { 1 + dice.below(4) } else { 0 });
    let (uetr, code, line) = (version_4([dice.below(30) as u8; 16]), about.map(|_| text("CUST")), line(ledger, payer));
    let credit =
        Instruction::Credit { payer, payee, currency, amount, uetr, subject, original, code, request: None, line };
    vec![empty(channel, sequence), credit.into()]
}

fn any_answer(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some(&Deposit { id: deposit, expires, .. }) = dice.among(deposits(ledger, Status::Open)) else { return vec![] };
    let answer = match dice.below(4) {
        0 => Instruction::Reject { deposit, code: text("AC04") },
        _ if expires.get() <= ledger.now => Instruction::Expire { deposit },
        _ => Instruction::Accept { deposit },
    };
    vec![answer.into()]
}

fn any_sequel_of_deposit(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some(own) = dice.among(deposits(ledger, Status::Accepted)) else { return vec![] };
    let subject = dice.pick(&[Subject::Return, Subject::Return, Subject::Refusal]);
    credit(dice, ledger, (own.payee, own.payer, own.currency), Some((subject, uetr_of(own.id))))
}

fn any_sequel_of_credit(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some((id, own)) = dice.among(credits(ledger)) else { return vec![] };
    let direct::Credit { payer, payee, currency: asset, amount, .. } = own;
    if dice.chance(30) {
        let time = Timestamp::new(ledger.now);
        let original = payment_return::Original { id, payer, payee, asset, amount, time, end_to_end_id: None };
        let action = payment_return::Action::Return { amount: Amount::new(1), sequence: 1 };
        vec![payment_return::Instruction { original, action, code: text(""), reason: text("") }.into()]
    } else if own.is_recalled {
        vec![Instruction::Refuse { credit: id, by: payee, code: text("LEGL") }.into()]
    } else {
        credit(dice, ledger, (payer, payee, asset), Some((Subject::Recall, own.uetr)))
    }
}

/// A bank pays an account and takes its deposits, while one of them is frozen, gets new keys or suffers a claw-back.
pub(super) fn scene(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let members =
        clearings(ledger).into_iter().flat_map(|(currency, all)| all.into_iter().map(move |own| (currency, own)));
    let Some((currency, payee)) = dice.among(members) else { return vec![] };
    let (payer, amount, lasts, until) =
        (dice.other_than(payee), Amount::new(6), 20_000, Timestamp::new(ledger.now + HOUR));
    let mut cues = Vec::new();
    if sealing_keys(ledger, payee.institution).is_none() {
        cues.push(send(sealed::Instruction::Register { institution: payee.institution, key: [3; 32], auditor: None }));
    }
    let permissions = [Permission::Interbank, Permission::Direct];
    cues.extend(permissions.map(|permission| {
        let signer = restricted_key::Key { owner: Actor::Account(payee), key: delegation::key_for(permission) };
        send(delegation::grant(signer, permission, &[restricted_key::Limit { asset: currency, amount }], "", until))
    }));
    let mut keys = permissions.map(delegation::key_for).to_vec();
    keys.sort();
    let (gift, line) = (key(150 + dice.below(8) as u8), || line(ledger, payee));
    let given = Gift {
        from: payer,
        asset: currency,
        amount,
        shares: 2,
        division: GiftDivision::Equal,
        key: gift,
        until,
        note: text(""),
    };
    let (owner, expires) = (Actor::Account(dice.pick(&[payer, payee])), Timestamp::new(ledger.now + lasts + 100));
    let (event, undo) = interference(dice, ledger, owner, expires, Cue::Generate(generators::any_claw_back));
    cues.extend([
        Cue::Signed(credit(dice, ledger, (payee, payer, currency), None), keys),
        Cue::Delegate(vec![
            pay(payer, payee, currency, amount),
            Instruction::Deposit { payer, payee, lasts, line: line() }.into(),
        ]),
        send(Instruction::Message { payer, payee, currency, reference: text("a"), lasts, line: line() }),
        send(Any::GiftCreate(Box::new(given))),
        send(Instruction::Claim { gift, claimant: Digest::ZERO, payee, lasts, line: line() }),
        event,
    ]);
    for _ in 0..2 {
        cues.extend([
            Cue::Generate(any_answer),
            Cue::Generate(any_sequel_of_deposit),
            Cue::Generate(any_sequel_of_credit),
        ]);
    }
    cues.push(undo);
    cues
}

/// A bank is told of exactly the money that becomes its customers', and a deposit that it does not accept goes back whole.
pub(super) fn observe(Step { before, after, sent }: Step<'_>) {
    let report = |kind: &str| after.report(Guarantee::NothingIsStranded, kind, &format!("{:?}", sent.all));
    let (mut owed, mut delivered) = (Vec::new(), Vec::new());
    for own in deposits(before, Status::Open).into_iter().filter(|own| open(after, own.id).is_none()) {
        let back = sent
            .payments
            .iter()
            .filter(|each| (each.references.original, each.beneficiary) == (Some(own.id), Some(own.payer)));
        match back.map(|each| each.amount.get()).sum::<u64>() {
            0 => owed.push((own.id, own.amount)),
            sum if sum != own.amount.get() => report("a deposit went back in part"),
            _ => {}
        }
    }
    for payment in &sent.payments {
        let original =
            payment.references.original.filter(|id| before.value(StateKey::Direct(Key::Credit(*id))).is_some());
        owed.extend(original.map(|id| (id, payment.amount)));
    }
    for event in &sent.receipt.events {
        if let EventKind::Direct(Event::Delivered { payment, amount, .. }) = event.kind {
            delivered.push((payment, amount));
        }
    }
    for all in [&mut owed, &mut delivered] {
        all.retain(|(_, amount)| !amount.is_zero());
        all.sort();
    }
    if owed != delivered {
        report("a bank's deliveries differ from what it received for its customers");
    }
}
