//! A payment proof says what became of one line, shows no other, and cannot be changed.

use super::*;
use crate::interbank::samples::{enquiry, id, line, opened};
use crate::test_chain::{TestChain, account, later_set};
use serde_json::{Value, json};
use syndic_types::codec::List;
use syndic_types::hash::Digest;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Amount;
use syndic_types::receipt::{self, Outcome};
use syndic_types::transaction::TransactionId;

fn bundle() -> Opened {
    opened(&[line(0), line(1), enquiry(2)])
}

/// The proved receipt of a closing of [`bundle`], in which line 1 is rejected.
fn closing_of(sequence: u64, closing: Closing, mode: Mode, settled: u64) -> ProofDocument {
    let transaction = TransactionId(Digest::from_bytes([3; 32]));
    let closed = Event::Closed {
        channel: id().channel,
        sequence,
        sent: PaymentId { transaction, instruction: 0 },
        payer: account("AB", 9000),
        payee: Some(account("CD", 9000)),
        total: bundle().total(),
        root: bundle().root(),
        mode,
        closing,
        settled: Amount::new(settled),
        rejected: List::try_from(vec![1]).unwrap(),
        code: None,
        obligation: None,
        accepted: 1,
    };
    let events = List::try_from(vec![receipt::Event { instruction: 0, kind: EventKind::Interbank(closed) }]).unwrap();
    let receipt =
        Receipt { version: Version, transaction, outcome: Outcome::Applied { postings: List::new() }, events };
    ProofDocument::of(&TestChain::new().prove_receipt(receipt)).unwrap()
}

fn proof_of(index: usize) -> PaymentProof {
    bundle().prove(index, &closing_of(1, Closing::Accepted, Mode::Gross, 100)).unwrap()
}

fn verify(text: &str) -> Result<PaymentProof, PaymentProofError> {
    Ok(PaymentProof::verify(text, &TestChain::new().set, &[])?.0)
}

#[test]
fn a_proof_gives_the_outcome_of_its_own_line() {
    let cases = [
        (0, Closing::Accepted, Mode::Gross, LineOutcome::Settled),
        (0, Closing::Accepted, Mode::Net, LineOutcome::AcceptedNet),
        (1, Closing::Accepted, Mode::Gross, LineOutcome::Rejected),
        (0, Closing::Rejected, Mode::Gross, LineOutcome::Rejected),
        (0, Closing::Expired, Mode::Net, LineOutcome::Expired),
        (0, Closing::Cancelled, Mode::Gross, LineOutcome::Cancelled),
    ];
    for (index, closing, mode, outcome) in cases {
        let proof = bundle().prove(index, &closing_of(1, closing, mode, 100)).unwrap();
        assert_eq!((proof.outcome, proof.payment.uetr), (outcome, bundle().lines()[index].uetr));
        assert_eq!(verify(&format!("\u{feff}{}", proof.to_text().replace('\n', "\r\n"))).unwrap(), proof);
    }
}

#[test]
fn a_proof_reveals_no_other_line() {
    let text = proof_of(0).to_text();
    assert!(text.contains("INV-0") && text.contains(&hex::encode("INV-0")));
    let other_salt = hex::encode(bundle().branch(1).unwrap().1);
    for hidden in ["INV-1".to_owned(), hex::encode("INV-1"), hex::encode(line(1).uetr.0), other_salt] {
        assert!(!text.contains(&hidden), "{hidden}");
    }
}

#[test]
fn no_readable_field_can_be_changed_or_added() {
    let changes = [
        ("/outcome", json!("settled")),
        ("/payment/amount", json!("999")),
        ("/payment/payee/name", json!("Mallory")),
        ("/index", json!(0)),
        ("/height", json!("8")),
        ("/format", json!("syndic payment proof 2")),
        ("/line", json!(proof_of(0).line)),
    ];
    let file: Value = serde_json::to_value(proof_of(1)).unwrap();
    for (pointer, value) in changes {
        let mut changed = file.clone();
        *changed.pointer_mut(pointer).unwrap() = value;
        let error = verify(&changed.to_string()).unwrap_err();
        assert!(matches!(error, PaymentProofError::File(ProofFileError::Changed { .. })), "{pointer}: {error}");
    }
    let mut added = file;
    added["payment"]["note"] = json!("paid in full");
    assert!(verify(&added.to_string()).is_err());
}

#[test]
fn no_byte_of_the_line_can_be_changed() {
    let file = proof_of(1);
    let (branch, proof) = (hex::decode(&file.line).unwrap(), decode_proof(&file.proof).unwrap());
    assert_eq!(PaymentProof::of(&branch, &proof).unwrap(), file);
    for place in 0..branch.len() {
        let mut changed = branch.clone();
        changed[place] ^= 1;
        assert!(PaymentProof::of(&changed, &proof).is_err(), "byte {place}");
    }
}

#[test]
fn a_receipt_that_was_changed_is_false_and_one_before_the_checkpoint_is_undecided() {
    let mut proof = decode_proof(&proof_of(0).proof).unwrap();
    let Statement::Receipt { receipt, .. } = &mut proof.statement else { panic!("no receipt") };
    let mut events = receipt.events.to_vec();
    let EventKind::Interbank(Event::Closed { rejected, settled, .. }) = &mut events[0].kind else {
        panic!("no closing")
    };
    (*rejected, *settled) = (List::new(), Amount::new(300));
    receipt.events = List::try_from(events).unwrap();
    let forged = bundle().prove(1, &ProofDocument::of(&proof).unwrap()).unwrap();
    assert_eq!(forged.outcome, LineOutcome::Settled);
    assert!(!verify(&forged.to_text()).unwrap_err().is_undecided());

    let later = later_set(&TestChain::new(), 1 << 40, "ABXY");
    assert!(PaymentProof::verify(&proof_of(0).to_text(), &later, &[]).unwrap_err().is_undecided());
}

#[test]
fn there_is_no_proof_of_an_enquiry_of_another_bundle_or_of_an_amount_that_did_not_settle() {
    let accepted = |sequence, settled| closing_of(sequence, Closing::Accepted, Mode::Gross, settled);
    for index in [2, 3, 1000] {
        assert!(matches!(bundle().prove(index, &accepted(1, 100)), Err(PaymentProofError::NoPayment)));
    }
    assert!(matches!(bundle().prove(0, &accepted(2, 100)), Err(PaymentProofError::OtherReceipt { .. })));
    assert!(matches!(opened(&[line(0)]).prove(0, &accepted(1, 100)), Err(PaymentProofError::NotInBundle)));
    assert!(matches!(bundle().prove(0, &accepted(1, 99)), Err(PaymentProofError::NotCovered)));
}
