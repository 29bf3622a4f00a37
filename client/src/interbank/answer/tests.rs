//! Rejections are proved, reasons stay sealed, and a note cannot change an outcome.

use super::*;
use crate::interbank::samples::{enquiry, key, line, lines, opened, readers};
use syndic_types::hash::Digest;

fn answer(bundle: &Opened, verdicts: &[Verdict]) -> Answer {
    bundle.answer(verdicts, &readers(), &key("receiver")).unwrap()
}

fn indexes(answer: &Answer) -> Vec<u8> {
    answer.rejected.iter().map(|line| line.index).collect()
}

#[test]
fn an_answer_has_the_bytes_of_the_reference() {
    let note = answer(&opened(&lines(2)), &[Verdict::Accepted, Verdict::Rejected(Reason::AC04)]).note;
    let hash = blake3::hash(&codec::encode(&note)).to_string();
    assert!(include_str!("../../../../docs/reference/interbank-formats.md").contains(&hash), "{hash}");
}

#[test]
fn the_sender_and_the_auditor_read_every_verdict_and_only_payments_are_publicly_rejected() {
    let bundle = opened(&[line(0), line(1), enquiry(2), enquiry(3)]);
    let close = Verdict::Answered(NameMatch::CloseMatch, None);
    let given = [Verdict::Accepted, Verdict::Rejected(Reason::RR04), close, Verdict::Rejected(Reason::AC01)];
    let answer = answer(&bundle, &given);
    assert_eq!((indexes(&answer), answer.rejected[0].amount), (vec![1], line(1).amount));
    let expected = [given[0], given[1], close, Verdict::Answered(NameMatch::NotAvailable, Some(Reason::AC01))];
    for reader in ["sender", "auditor"] {
        assert_eq!(bundle.verdicts(&[1], Some(&answer.note), &[key(reader)]), expected);
    }
    let all_accepted = self::answer(&bundle, &[Verdict::Accepted; 4]);
    assert_eq!(codec::encode(&all_accepted.note).len(), codec::encode(&answer.note).len());
}

#[test]
fn all_lines_of_a_full_bundle_can_be_rejected_with_proofs_that_the_ledger_accepts() {
    let (bundle, given) = (opened(&lines(128)), [Verdict::Rejected(Reason::AC06); LINES_MAX]);
    let answer = answer(&bundle, &given);
    assert!(answer.rejected.iter().all(|line| line.is_proved_by(bundle.root())));
    assert_eq!(answer.rejected.iter().map(|line| line.amount.get()).sum::<u64>(), bundle.total().get());
    assert_eq!(bundle.verdicts(&indexes(&answer), Some(&answer.note), &[key("sender")]), given);
}

#[test]
fn the_event_decides_whatever_the_note_says() {
    let bundle = opened(&lines(2));
    let given = [Verdict::Rejected(Reason::AC04), Verdict::Accepted];
    let (untrue, of_another) =
        (answer(&bundle, &given).note, answer(&opened(&[line(5), line(6)]), &[given[0]; 2]).note);
    let damaged = Note { commitment: Digest::ZERO, ..answer(&bundle, &[given[0]; 2]).note };
    for note in [Some(&untrue), Some(&of_another), Some(&damaged), None] {
        assert_eq!(bundle.verdicts(&[1], note, &[key("sender")]), [Verdict::Accepted, Verdict::Rejected(Reason::MS03)]);
    }
}

#[test]
fn verdicts_must_fit_the_lines() {
    let fault = |verdicts: &[Verdict]| opened(&lines(1)).answer(verdicts, &readers(), &key("receiver")).unwrap_err();
    assert_eq!(fault(&[]), AnswerError::Count { lines: 1, verdicts: 0 });
    assert_eq!(fault(&[Verdict::Answered(NameMatch::Match, None)]), AnswerError::NotAnEnquiry(0));
}
