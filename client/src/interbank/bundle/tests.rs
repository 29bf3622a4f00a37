//! What a bundle hides, and every way in which a sender can cheat.

use super::*;
use crate::interbank::samples::{enquiry, id, key, line, lines, readers};
use crate::interbank::{Address, LineKind, Party, Uetr, clean_text};
use crate::sealing;
use crate::test_chain::account;
use syndic_types::families::sealed::Envelope;

fn sealed(lines: &[Line]) -> Sealed {
    seal(id(), lines, &readers(), &key("sender")).unwrap()
}

fn fault(bundle: &Sealed) -> OpenError {
    bundle.open(id(), &[key("receiver")]).unwrap_err()
}

/// A bundle that is well encrypted under a key of the test's choice, whatever its root and content.
fn forged(root: Digest, total: Amount, content: &[u8]) -> Sealed {
    let note = envelopes::seal_note(&id().context("interbank key", root), &[9; 32], &[], &readers()).unwrap();
    Sealed { total, root, note, body: body_of(id(), root, &[9; 32], content).unwrap() }
}

fn content(lines: &[Line]) -> Vec<u8> {
    codec::encode(&(Version::<1>, lines.iter().map(Line::to_bytes).collect::<Vec<_>>()))
}

fn longest(number: u8) -> Line {
    let text = "𠀀".repeat(200);
    let address = Address {
        street: clean_text(&text),
        building: clean_text(&text),
        post_code: clean_text(&text),
        town: clean_text(&text),
        country: clean_text("CN"),
        other: clean_text(&text),
    };
    let party = |bank: &str| Party { address: address.clone(), ..Party::new(account(bank, u64::MAX), &text) };
    Line {
        kind: LineKind::Return { original: line(0).uetr, reason: Reason::AC04 },
        payer: party("AB"),
        payee: party("CD"),
        end_to_end_id: clean_text(&text),
        remittance: clean_text(&text),
        ..line(number)
    }
}

/// Receivers recompute the envelopes, so a new version of a library that changed one byte would have bundles rejected.
#[test]
fn a_bundle_has_the_bytes_of_the_reference() {
    let bundle = sealed(&lines(2));
    let found = [
        hex::encode(line(0).to_bytes()),
        bundle.root.to_string(),
        blake3::hash(&bundle.body).to_string(),
        blake3::hash(&codec::encode(&bundle.note)).to_string(),
    ];
    let reference = include_str!("../../../../docs/reference/interbank-formats.md").replace('\n', "");
    for value in found {
        assert!(reference.contains(&value), "{value}");
    }
}

#[test]
fn every_reader_opens_the_same_lines_and_nobody_else_any() {
    let all = [line(0), enquiry(1), longest(2)];
    let bundle = sealed(&all);
    assert_eq!((bundle.total, &bundle), (Amount::new(400), &sealed(&all)));
    for reader in ["sender", "receiver", "auditor"] {
        let opened = bundle.open(id(), &[key("an older key"), key(reader)]).unwrap();
        assert_eq!((opened.lines(), opened.total(), opened.root()), (all.as_slice(), bundle.total, bundle.root));
    }
    assert_eq!(bundle.open(id(), &[key("third bank")]).unwrap_err(), OpenError::NoKey);
}

#[test]
fn the_public_bytes_hold_no_customer_and_a_guess_cannot_be_checked_against_the_root() {
    let bundle = sealed(&lines(3));
    let public = codec::encode(&(&bundle.note, &bundle.body));
    for secret in ["Alice", "张伟", "Berlin", "INV-1"] {
        assert!(!public.windows(secret.len()).any(|window| window == secret.as_bytes()), "{secret}");
    }
    assert_ne!(seal(id(), &lines(3), &readers(), &key("third bank")).unwrap().root, bundle.root);
    assert_ne!(
        seal(BundleId { sequence: 2, ..id() }, &lines(3), &readers(), &key("sender")).unwrap().root,
        bundle.root
    );
}

#[test]
fn a_body_is_a_power_of_two_or_the_limit_and_fitting_lines_always_seal() {
    let lengths = [1, 4, 5, 128].map(|count| sealed(&lines(count)).body.len());
    assert_eq!(lengths, [512, 512, 1024, 16384]);
    assert_eq!(fitting(&lines(200)), LINES_MAX);
    let long: Vec<Line> = (0..20).map(longest).collect();
    let count = fitting(&long);
    assert_eq!(sealed(&long[..count]).body.len(), BODY_BYTES_MAX);
    assert_eq!(seal(id(), &long[..=count], &readers(), &key("sender")), Err(SealError::TooLarge));
    assert_eq!(fitting(&[line(0), line(1), line(0)]), 2);
    assert_eq!(fitting(&[Line { amount: Amount::MAX, ..line(0) }, line(1)]), 1);
}

#[test]
fn a_bundle_opens_only_in_its_own_place_and_unchanged() {
    let bundle = sealed(&lines(2));
    let elsewhere = [
        BundleId { sequence: 2, ..id() },
        BundleId { chain: ChainId(Digest::ZERO), ..id() },
        BundleId { channel: Channel { lane: 1, ..id().channel }, ..id() },
    ];
    for place in elsewhere {
        assert_eq!(bundle.open(place, &[key("receiver")]).unwrap_err(), OpenError::Undecryptable);
    }
    let mut body = bundle.body.to_vec();
    body[100] ^= 1;
    let changed = [
        Sealed { body: Bytes::try_from(body).unwrap(), ..bundle.clone() },
        Sealed { body: Bytes::default(), ..bundle.clone() },
        Sealed { root: Digest::ZERO, ..bundle.clone() },
        Sealed { note: Note { commitment: Digest::ZERO, ..bundle.note.clone() }, ..bundle.clone() },
    ];
    assert_eq!(changed.map(|bundle| fault(&bundle)), [OpenError::Undecryptable; 4]);
    assert_eq!(fault(&Sealed { total: Amount::new(299), ..bundle }).reason(), Reason::AM10);
}

#[test]
fn the_receiver_notices_an_envelope_that_the_auditor_could_not_use() {
    let (bundle, auditor) = (sealed(&lines(2)), key("auditor").public());
    let other_key = sealing::seal(&auditor, &[1; 32], &id().context("interbank key", bundle.root), &[1; 32]).unwrap();
    for ciphertext in [other_key, vec![0; 80], Vec::new()] {
        let mut envelopes: Vec<Envelope> = bundle.note.envelopes.to_vec();
        envelopes.iter_mut().find(|envelope| envelope.reader == auditor).unwrap().ciphertext =
            Bytes::try_from(ciphertext).unwrap();
        let note = Note { envelopes: List::try_from(envelopes).unwrap(), ..bundle.note.clone() };
        assert_eq!(fault(&Sealed { note, ..bundle.clone() }), OpenError::ExcludesReader(auditor));
    }
}

#[test]
fn a_tree_with_a_line_that_the_body_lacks_is_rejected() {
    let root = |count| tree_of(&[9; 32], &lines(count)).root();
    assert!(forged(root(2), Amount::new(300), &content(&lines(2))).open(id(), &[key("receiver")]).is_ok());
    assert_eq!(fault(&forged(root(3), Amount::new(300), &content(&lines(2)))), OpenError::Root);
}

#[test]
fn invalid_lines_are_neither_sealed_nor_opened() {
    let invalid = |line: Line, fault| (vec![line], LinesError::Line(0, fault));
    let mut abroad = line(0);
    abroad.payee.address.country = clean_text("de");
    let cases = [
        (Vec::new(), LinesError::Count(0)),
        (vec![line(0), line(0)], LinesError::Repeated(1)),
        (vec![line(0), Line { amount: Amount::MAX, ..line(1) }], LinesError::Overflow),
        invalid(Line { payer: Party::new(account("EF", 1), ""), ..line(0) }, LineFault::OtherBank),
        invalid(Line { payee: Party::new(account("AB", 1), ""), ..line(0) }, LineFault::OtherBank),
        invalid(Line { amount: Amount::ZERO, ..line(0) }, LineFault::NoAmount),
        invalid(Line { kind: LineKind::Enquiry, ..line(0) }, LineFault::EnquiryWithAmount),
        invalid(Line { uetr: Uetr([0; 16]), ..line(0) }, LineFault::Uetr),
        invalid(Line { remittance: "\u{ffff}".parse().unwrap(), ..line(0) }, LineFault::Text),
        invalid(Line { end_to_end_id: "x".repeat(37).parse().unwrap(), ..line(0) }, LineFault::Text),
        invalid(abroad, LineFault::Text),
    ];
    for (lines, error) in cases {
        assert_eq!(seal(id(), &lines, &readers(), &key("sender")), Err(SealError::Lines(error)));
        let bundle = seal_unchecked(id(), &lines, Amount::ZERO, &readers(), &key("sender")).unwrap();
        assert_eq!(fault(&bundle), OpenError::Lines(error));
    }
}

#[test]
fn no_change_of_the_plaintext_opens_or_panics() {
    let (root, good) = (tree_of(&[9; 32], &lines(1)).root(), content(&lines(1)));
    let mut bundle = forged(root, Amount::new(100), &good);
    let flipped = (0..good.len()).map(|place| {
        let mut content = good.clone();
        content[place] ^= 1 << (place % 8);
        content
    });
    for content in flipped.chain([Vec::new(), good[..50].to_vec(), [good.as_slice(), &[0]].concat()]) {
        bundle.body = body_of(id(), root, &[9; 32], &content).unwrap();
        assert!(matches!(fault(&bundle), OpenError::Malformed | OpenError::Lines(_) | OpenError::Root));
    }
}

#[test]
fn nothing_is_sealed_to_no_reader_or_to_an_unusable_key() {
    let sealing_to = |readers: &[SealingKey]| seal(id(), &lines(1), readers, &key("sender")).unwrap_err();
    assert_eq!(sealing_to(&[]), SealError::Readers(ReadersError::None));
    assert!(matches!(sealing_to(&[[0; 32]]), SealError::Readers(ReadersError::Unusable(_))));
}

#[test]
fn a_cleaned_text_always_passes_the_check() {
    let remittance = clean_text(&format!("a\n<b>&\u{fffe}{}", "é".repeat(500)));
    let line = Line { remittance, ..line(0) };
    assert!(line.remittance.as_str().starts_with("a <b>&\u{fffd}é"));
    assert_eq!((line.remittance.as_str().chars().count(), line.check(id().channel)), (140, Ok(())));
}

#[test]
fn lines_of_version_2_have_one_encoding_and_the_largest_fits_into_a_bundle() {
    use crate::interbank::{ATTACHMENT_BYTES_MAX, OBJECT_BYTES_MAX};
    let (original, reason, mut largest) = (line(9).uetr, Reason::FRAD, line(0));
    largest.details.attachment = "x".repeat(ATTACHMENT_BYTES_MAX);
    (largest.details.object, largest.details.answers) = (vec![255; OBJECT_BYTES_MAX], Some(original));
    let kinds = [LineKind::Pull, LineKind::Recall { original, reason }, LineKind::Refusal { original, reason }];
    let mut all = vec![largest.clone()];
    all.extend((1..).zip(kinds).map(|(number, kind)| Line { kind, ..enquiry(number) }));
    assert!(all.iter().all(Line::needs_v2) && !line(0).needs_v2());
    assert_eq!(sealed(&all).open(id(), &[key("receiver")]).unwrap().lines(), all);

    let with_details = |bytes: &[u8]| Line::from_bytes(&[line(0).to_bytes().as_slice(), bytes].concat());
    assert_eq!(with_details(&[2, 0, 0, 0, 1, b'A', 0, 0, 0, 0]).unwrap().details.ultimate_payer.as_str(), "A");
    assert_eq!(with_details(&[2, 0, 0, 0, 0, 0, 0, 0, 0]), None);
    largest.details.attachment.push('x');
    assert_eq!(largest.check(id().channel), Err(LineFault::Text));
    assert!(kinds.into_iter().all(|kind| Line { kind, ..line(0) }.check(id().channel).is_err()));
}
