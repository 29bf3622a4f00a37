use super::files::{Reader, Recorded, index, pages};
use super::*;
use syndic_types::families::payout::{self, CHUNK_LINES, Chunk, Line, PayoutId, Step};
use syndic_types::instruction::Order;
use syndic_types::numbers::Amount;
use syndic_types::receipt_tree::ReceiptPath;
use syndic_types::transaction::TransactionId;

fn parties() -> [AccountId; 2] {
    ["AB11-1001", "CD23-2002"].map(|id| id.parse().unwrap())
}

fn named(number: usize) -> PaymentDetails {
    PaymentDetails { payee_name: format!("{}{number}", "张".repeat(130)), ..PaymentDetails::default() }
}

fn id(number: usize) -> TransactionId {
    TransactionId(Digest::from_bytes([number.try_into().unwrap(); 32]))
}

/// Reads a line of the payout that the last of some transactions opened.
fn read(history: &[Recorded], number: usize, reader: AccountId) -> Option<Option<PaymentDetails>> {
    let ([payer, payee], opened) = (parties(), PaymentId { transaction: id(history.len() - 1), instruction: 0 });
    let path =
        ReceiptPath { position: (number / CHUNK_LINES).try_into().unwrap(), count: 9, siblings: List::default() };
    let (asset, order) = ("EUR".parse().unwrap(), Order { run: "r".parse().unwrap(), id: "1".parse().unwrap() });
    let line = Line { payer, payee, asset, amount: Amount::new(1), order, end_to_end_id: None, remittance: None };
    let mut chunk: Vec<Instruction> = vec![payout::Instruction::Line(line).into(); CHUNK_LINES + 1];
    chunk[0] = payout::Instruction::Chunk(Chunk { payout: PayoutId { payer, opened }, path, step: Step::Pay }).into();
    let all = [history, &[(99, chunk)]].concat();
    let payment =
        PaymentId { transaction: id(history.len()), instruction: (number % CHUNK_LINES + 1).try_into().unwrap() };
    let find = |id: TransactionId| Ok::<_, ()>(all.get(usize::from(id.0.as_bytes()[0])).cloned());
    Reader::new(find).details(payment, |party| party == reader).unwrap().map(|found| found.details)
}

#[test]
fn details_are_read_back_whole_or_refused() {
    let [payer, payee] = parties();
    let details = PaymentDetails { structured_remittance: "税".repeat(2_000), ..named(1) };
    let note = details.attach(payer, payee).unwrap().unwrap();
    assert_eq!(PaymentDetails::of_instruction(&note), Some(Ok(details)));
    let large = PaymentDetails { structured_remittance: "税".repeat(3_000), ..named(1) };
    assert_eq!(large.attach(payer, payee), Err(DetailsError::TooLarge(NOTE_BYTES_MAX)));
    let long = format!(r#"{{"payee_name":"{}"}}"#, "a".repeat(141));
    for text in [
        &long,
        "",
        r#"{"purpose":"TAXS"}"#,
        r#"{"payee_address":{"floor":"2"}}"#,
        r#"{"request":"7"}"#,
        r#"{"payee_name":"a\nb"}"#,
    ] {
        let note = open_note(payer, payee, text.as_bytes()).unwrap();
        assert!(PaymentDetails::of_instruction(&note).unwrap().is_err(), "{text}");
    }
}

#[test]
fn a_line_has_its_own_details_only_from_an_earlier_page_of_its_payer() {
    let [payer, payee] = parties();
    let all = pages(payer, (0..300).map(named)).unwrap();
    let listed: Vec<_> = all.iter().enumerate().map(|(place, (first, _))| (*first, id(place))).collect();
    let mut history: Vec<Recorded> = all.into_iter().map(|(_, page)| (1, page)).collect();
    history.push((2, index(payer, &listed).unwrap()));
    for number in [0, 62, 63, listed[1].0 - 1, listed[1].0, listed[2].0, 299] {
        assert_eq!(read(&history, number, payee), Some(Some(named(number))));
    }
    assert_eq!(read(&history, 0, "CD11-6001".parse().unwrap()), None);
    assert_eq!(read(&[(2, Vec::new())], 0, payer), None);
    assert_eq!(read(&history, 300, payer), Some(None));
    history[0].0 = 3;
    assert_eq!(read(&history, 0, payer), Some(None));
    history[0] = (1, pages(payee, (0..1).map(named)).unwrap().remove(0).1);
    assert_eq!(read(&history, 0, payer), Some(None));
}
