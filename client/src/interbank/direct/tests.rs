//! Sealing and opening the lines of direct payments.

use super::*;
use crate::interbank::{Party, clean_text};
use syndic_types::hash::Digest;
use syndic_types::transaction::TransactionId;

const CHAIN: ChainId = ChainId(Digest::ZERO);

fn account(bank: &str, number: u64) -> AccountId {
    AccountId { institution: bank.parse().unwrap(), number: number.into() }
}

fn id(instruction: u8) -> PaymentId {
    PaymentId { transaction: TransactionId(Digest::ZERO), instruction }
}

fn keys() -> [Opener; 4] {
    [1, 2, 3, 4].map(|seed| Opener::derive(&[seed; 32]))
}

fn line(from: &str, to: &str) -> Line {
    let (payer, payee) = (Party::new(account(from, u64::MAX), "Ann"), Party::new(account(to, u64::MAX), "Bob"));
    Line::new(Uetr::derive(CHAIN, b"line"), LineKind::Payment, Amount::new(u64::MAX), payer, payee)
}

fn credit_for(line: &Line) -> Instruction {
    let (payer, readers) =
        (account(line.payer.account.institution.as_str(), u64::MAX - 1), keys().map(|key| key.public()));
    credit(CHAIN, payer, "ABCDEFGHIJKL".parse().unwrap(), line, &readers, &keys()[0]).unwrap()
}

/// Opens a deposit of 5 units by account 1 of CD, whose line was sealed for the account `sealer`.
fn deposited(line: &Line, sealer: u64) -> Result<Line, OpenError> {
    let (payer, payee, currency) = (account("CD", 1), account("AB", 1), "EUR".parse().unwrap());
    let line =
        seal_deposit(CHAIN, Source::Account(account("CD", sealer)), line, &[keys()[0].public()], &[7; 32]).unwrap();
    let deposit = OpenDeposit {
        id: id(0),
        sealed: id(1),
        payer,
        payee,
        currency,
        amount: Amount::new(5),
        expires: Timestamp::MAX,
    };
    deposit.open(CHAIN, &Instruction::Deposit { payer, payee, lasts: 1, line }, &keys())
}

#[test]
fn a_depositor_cannot_choose_the_payer_the_amount_or_the_uetr_nor_imitate_a_return() {
    let sent = line("CD", "AB");
    let opened = deposited(&sent, 1).unwrap();
    assert_eq!((opened.payer.account, opened.amount.get(), opened.uetr.0), (account("CD", 1), 5, uetr_of(id(0))));
    assert_eq!(opened.payee, sent.payee);
    assert_eq!(deposited(&sent, 2), Err(OpenError::Undecryptable));
    assert!(deposited(&line("CD", "EF"), 1).is_err());
    for kind in [LineKind::Return { original: sent.uetr, reason: Reason::AM05 }, LineKind::Pull] {
        assert!(deposited(&Line { kind, ..sent.clone() }, 1).is_err());
    }
    let imitation = Line { remittance: clean_text(&format!("return of {}: AM05", sent.uetr)), ..sent };
    assert_eq!(ReturnText::read(deposited(&imitation, 1).unwrap().remittance.as_str()), None);
}

#[test]
fn a_credit_opens_only_with_its_own_public_fields_and_its_refund_goes_to_the_customer() {
    let sent = line("AB", "CD");
    let mut credit = credit_for(&sent);
    assert_eq!(open_credit(CHAIN, &credit, &keys()[3..]), Ok(sent.clone()));
    let refund = Delivery {
        number: 1,
        at: id(9),
        subject: Subject::Return,
        payment: id(1),
        sealed: id(1),
        payer: sent.payee.account,
        payee: account("AB", 1),
        currency: "EUR".parse().unwrap(),
        amount: Amount::new(2),
        reason: None,
    };
    let kind = LineKind::Return { original: sent.uetr, reason: Reason::MS02 };
    let expected = Line::new(Uetr(uetr_of(id(9))), kind, refund.amount, sent.payee, sent.payer);
    assert_eq!(refund.line(CHAIN, &credit, &keys()), Ok(expected));
    let Instruction::Credit { payee, .. } = &mut credit else { panic!() };
    *payee = account("CD", 2);
    assert_eq!(open_credit(CHAIN, &credit, &keys()), Err(OpenError::Malformed));
}

#[test]
fn the_credits_that_are_said_to_fit_leave_room_for_their_transaction() {
    let mut longest = line("ABCDEFGH", "BCDEFGHI");
    (longest.details.request, longest.details.answers) = (Some(id(0)), Some(longest.uetr));
    let bytes = codec::encoded_length(&credit_for(&longest)) + 1;
    let count = fitting(&vec![longest; 100]);
    assert!(count > 50 && count * bytes + FRAME_BYTES <= TRANSACTION_BYTES_MAX, "{count} of {bytes} bytes");
}

#[test]
fn a_pull_on_a_mandate_opens_only_if_its_message_declares_the_amount() {
    let (payer, payee, currency) = (account("CD", 1), account("AB", 1), "EUR".parse().unwrap());
    let mut pull = Line { kind: LineKind::Pull, amount: Amount::ZERO, ..line("CD", "AB") };
    pull.details.object = codec::encode(&notice::Instruction::PullMandate {
        from: payer,
        to: pull.payee.account,
        asset: currency,
        amount: Amount::new(3500),
        request: id(0),
        mandate: clean_text("gym"),
        run: clean_text("may"),
        order: clean_text("1"),
        end_to_end_id: None,
        remittance: None,
    });
    let deposit =
        OpenDeposit { id: id(0), sealed: id(0), payer, payee, currency, amount: Amount::ZERO, expires: Timestamp::MAX };
    let opens = |reference: &str| {
        let line = seal_deposit(CHAIN, Source::Account(payer), &pull, &[keys()[0].public()], &[7; 32]).unwrap();
        let message =
            Instruction::Message { payer, payee, currency, reference: reference.parse().unwrap(), lasts: 1, line };
        deposit.open(CHAIN, &message, &keys()).ok().map(|line| understates_collection(&message, &line))
    };
    assert_eq!(collection_reference(Amount::new(3500)).as_str(), "collect:3500");
    assert_eq!(collection_reference(Amount::new(u64::MAX)).as_str(), format!("collect:{}", u64::MAX));
    // Release 0.4.0 declared only the first digit.
    assert_eq!(["collect:3500", "collect:3"].map(opens), [Some(false), Some(true)]);
    assert_eq!(["collect:35", "collect:4", ""].map(opens), [None; 3]);
}
