use super::*;
use crate::routes::preparing::read_signers;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::transaction::KeySignature;
use syndic_types::account::FreezeGrade;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, Share, SplitPart};
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;

fn keys() -> Vec<SecretKey> {
    (1..=3).map(|seed| SecretKey::from_seed(&[seed; 32])).collect()
}

fn signed() -> SignedTransaction {
    let account = "YZ17-87144583".parse().unwrap();
    let content = Transaction {
        version: Version,
        chain: ChainId(Digest::ZERO),
        valid_until: Timestamp::new(1_764_046_683_000),
        reference: [7; 16],
        signers: syndic_types::transaction::signers_of(&keys()),
        instructions: List::try_from(vec![Instruction::AccountClose { account }]).unwrap(),
    };
    content.sign(&keys())
}

fn apart() -> SubmitRequest {
    apart_of(&signed())
}

fn apart_of(signed: &SignedTransaction) -> SubmitRequest {
    let pairs = signed.content.signers.iter().zip(signed.signatures.iter());
    let signatures = pairs
        .map(|(key, signature)| KeySignature { key: key.to_string(), signature: signature.to_string() })
        .rev()
        .collect();
    SubmitRequest {
        content: Some(hex::encode(codec::encode(&signed.content))),
        signatures: Some(signatures),
        ..SubmitRequest::default()
    }
}

#[test]
fn a_transaction_is_the_same_whole_and_apart_in_any_order_of_signatures() {
    let whole = SubmitRequest { transaction: Some(hex::encode(codec::encode(&signed()))), ..SubmitRequest::default() };
    assert_eq!(read_submission(&whole).unwrap(), signed());
    assert_eq!(read_submission(&apart()).unwrap(), signed());
}

#[test]
fn signatures_of_every_scheme_are_attached_as_in_the_vectors() {
    let vectors: serde_json::Value = serde_json::from_str(include_str!("../../../../sdk/key-vectors.json")).unwrap();
    let text = |value: &serde_json::Value| value.as_str().unwrap().to_owned();
    let transactions = vectors["transactions"].as_array().unwrap();
    assert!(!transactions.is_empty());
    for vector in transactions {
        let given = vector["signatures"].as_array().unwrap().iter();
        let signatures =
            given.map(|each| KeySignature { key: text(&each["key"]), signature: text(&each["signature"]) });
        let request = SubmitRequest {
            content: Some(text(&vector["content"])),
            signatures: Some(signatures.collect()),
            ..SubmitRequest::default()
        };
        assert_eq!(hex::encode(codec::encode(&read_submission(&request).unwrap())), text(&vector["signed"]));
    }
}

#[test]
fn a_submission_that_is_not_whole_names_the_field_at_fault() {
    let check = |request: &SubmitRequest, field: Option<&str>| {
        let failure = read_submission(request).unwrap_err();
        assert_eq!((failure.0.code, failure.0.field.as_deref()), (ProblemKind::Malformed, field), "{failure:?}");
    };
    check(&SubmitRequest::default(), None);
    check(&SubmitRequest { transaction: Some("00".to_owned()), ..apart() }, None);
    check(&SubmitRequest { transaction: Some("zz".to_owned()), ..SubmitRequest::default() }, Some("transaction"));
    check(&SubmitRequest { content: Some("00ff".to_owned()), ..apart() }, Some("content"));
    let mut missing = apart();
    missing.signatures.as_mut().unwrap().pop();
    check(&missing, Some("signatures"));
    let mut repeated = apart();
    let first = repeated.signatures.as_ref().unwrap()[0].clone();
    repeated.signatures.as_mut().unwrap().push(first);
    check(&repeated, Some("signatures"));
    let mut foreign = apart();
    foreign.signatures.as_mut().unwrap()[0].key = SecretKey::from_seed(&[9; 32]).public().to_string();
    check(&foreign, Some("signatures"));
}

/// A signed transaction whose content has so many bytes.
fn with_content_of(bytes: usize) -> SignedTransaction {
    let account = "YZ17-87144583".parse().unwrap();
    let part = SplitPart { to: account, share: Share::Exact(Amount::MAX) };
    let parts = List::try_from(vec![part; 64]).unwrap();
    let split = Instruction::Split { from: account, asset: "CZK".parse().unwrap(), amount: Amount::MAX, parts };
    let freeze = |length: usize| Instruction::AccountFreeze {
        account,
        grade: FreezeGrade::HoldAll,
        reason: "x".repeat(length).parse().unwrap(),
    };
    let mut content = Transaction { instructions: List::new(), ..signed().content };
    let left = |content: &Transaction| bytes - codec::encode(content).len();
    while left(&content) > 300 {
        let next = if left(&content) > 1500 { split.clone() } else { freeze(140) };
        content.instructions.push(next).unwrap();
    }
    let fitting = (0..=140).flat_map(|first| [(first, 0), (first, 140)]).find_map(|(first, second)| {
        let mut longer = content.clone();
        longer.instructions.push(freeze(first)).unwrap();
        longer.instructions.push(freeze(second)).unwrap();
        (codec::encode(&longer).len() == bytes).then_some(longer)
    });
    fitting.unwrap().sign(&keys())
}

#[test]
fn content_that_is_too_long_with_its_signatures_is_refused_and_spoils_no_batch() {
    let fits = with_content_of(TRANSACTION_BYTES_MAX - 3 * 65 - 1);
    assert_eq!(codec::encode(&fits).len(), TRANSACTION_BYTES_MAX);
    assert_eq!(read_submission(&apart_of(&fits)).unwrap(), fits);
    for bytes in [TRANSACTION_BYTES_MAX - 3 * 65, TRANSACTION_BYTES_MAX] {
        let failure = read_submission(&apart_of(&with_content_of(bytes))).unwrap_err();
        assert_eq!((failure.0.code, failure.0.field.as_deref()), (ProblemKind::Malformed, Some("content")));
    }
}

fn framed(frames: &[&[u8]]) -> Vec<u8> {
    frames.iter().flat_map(|frame| [&(frame.len() as u32).to_le_bytes()[..], frame].concat()).collect()
}

#[test]
fn frames_are_taken_apart_exactly_or_refused() {
    assert_eq!(split_frames(&framed(&[b"a", b"", b"bcd"])).unwrap(), [&b"a"[..], b"", b"bcd"]);
    assert!(split_frames(b"").unwrap().is_empty());
    let body = framed(&[b"a", b"bcd"]);
    for length in 1..body.len() {
        assert_eq!(split_frames(&body[..length]).is_ok(), length == 5, "cut to {length}");
    }
    assert!(split_frames(&u32::MAX.to_le_bytes()).is_err());
    assert!(split_frames(&vec![0; 4 * BATCH_SUBMIT_MAX]).is_ok());
    assert!(split_frames(&vec![0; 4 * (BATCH_SUBMIT_MAX + 1)]).is_err());
}

#[test]
fn one_transaction_of_a_batch_that_does_not_decode_spoils_no_other() {
    let bytes = codec::encode(&signed());
    let json =
        serde_json::to_vec(&BatchRequest { transactions: vec![hex::encode(&bytes), "zz".to_owned(), "00".to_owned()] });
    for (media_type, body) in [(MediaType::Json, json.unwrap()), (MediaType::Bytes, framed(&[&bytes, b"zz", b"\0"]))] {
        let decoded = read_batch(media_type, &body).unwrap();
        assert_eq!(decoded[0], (Some(signed().content.id()), Ok(signed())));
        assert!(decoded[1..].iter().all(|(id, signed)| id.is_none() && signed.is_err()), "{media_type:?}");
    }
}

#[test]
fn signers_are_ordered_and_counted_once() {
    let texts: Vec<String> = keys().iter().chain(&keys()).map(|key| key.public().to_string()).rev().collect();
    assert_eq!(read_signers(&texts).unwrap(), signed().content.signers);
    assert!(read_signers(&[]).is_err());
    assert!(read_signers(&["ed25519:00".to_owned()]).is_err());
}
