//! The formats are what `docs/reference/wire-format.md` says: its vectors are the encodings of fixed values, and an encoder
//! written here from the page alone makes the same bytes.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't read the page has failed")]

use std::collections::BTreeMap;
use syndic_tests::network::fixture;
use syndic_types::codec::encode;
use syndic_types::message::Message;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::{PublicKey, Signature};
use syndic_types::transaction::SignedTransaction;

fn vectors() -> BTreeMap<&'static str, String> {
    let transactions = fixture::transactions();
    let receipts = fixture::receipts();
    let state = fixture::state();
    let holding = state.iter().find(|(key, _)| matches!(key, syndic_types::state::StateKey::Holding(..))).unwrap();
    BTreeMap::from([
        ("transaction", hex::encode(encode(&transactions[0]))),
        ("transaction id", transactions[0].content.id().to_string()),
        ("transaction of two instructions", hex::encode(encode(&transactions[1]))),
        ("batch digest", fixture::batch().content.digest().to_string()),
        ("block", hex::encode(encode(&fixture::block()))),
        ("block digest", fixture::block().digest().to_string()),
        ("proposal", hex::encode(encode(&fixture::proposal()))),
        ("vote", hex::encode(encode(&fixture::vote()))),
        ("vote message", hex::encode(encode(&Message::Vote(fixture::vote())))),
        ("finalization", hex::encode(encode(&fixture::certificate()))),
        ("attestation certificate", hex::encode(encode(&fixture::attested()))),
        ("receipt applied", hex::encode(encode(&receipts[0]))),
        ("receipt refused", hex::encode(encode(&receipts[1]))),
        ("state key of a holding", hex::encode(encode(&holding.0))),
        ("state value of a holding", hex::encode(encode(&holding.1))),
        ("chain id", fixture::genesis().chain().to_string()),
        ("validator set digest", fixture::set().digest().to_string()),
    ])
}

fn page() -> String {
    std::fs::read_to_string(syndic_testkit::checkout().join("docs/reference/wire-format.md")).unwrap()
}

#[test]
fn every_vector_of_the_page_is_the_encoding_of_its_value() {
    let page = page();
    for (name, bytes) in vectors() {
        let line = format!("| {name} | `{bytes}` |");
        assert!(
            page.contains(&line),
            "docs/reference/wire-format.md lacks, or differs from:\n{line}\na released vector must never change; add a new one by hand"
        );
    }
}

/// The page's rules, in a few lines of their own.
struct Writer(Vec<u8>);

impl Writer {
    fn number(&mut self, value: u128) -> &mut Self {
        match value {
            0..=250 => self.0.push(value as u8),
            251..=0xffff => {
                self.0.push(251);
                self.0.extend((value as u16).to_le_bytes());
            }
            0x1_0000..=0xffff_ffff => {
                self.0.push(252);
                self.0.extend((value as u32).to_le_bytes());
            }
            0x1_0000_0000..=0xffff_ffff_ffff_ffff => {
                self.0.push(253);
                self.0.extend((value as u64).to_le_bytes());
            }
            _ => {
                self.0.push(254);
                self.0.extend(value.to_le_bytes());
            }
        }
        self
    }

    fn raw(&mut self, bytes: &[u8]) -> &mut Self {
        self.0.extend(bytes);
        self
    }

    fn text(&mut self, text: &str) -> &mut Self {
        self.number(text.len() as u128).raw(text.as_bytes())
    }

    fn code(&mut self, text: &str) -> &mut Self {
        self.raw(&[text.len() as u8]).raw(text.as_bytes())
    }
}

fn by_the_page(transaction: &SignedTransaction, fields: &dyn Fn(&mut Writer)) -> Vec<u8> {
    let mut writer = Writer(Vec::new());
    let Timestamp { .. } = transaction.content.valid_until;
    writer
        .raw(&[1])
        .raw(transaction.content.chain.0.as_bytes())
        .number(u128::from(transaction.content.valid_until.get()))
        .raw(&transaction.content.reference)
        .number(transaction.content.signers.len() as u128);
    for PublicKey::Ed25519(key) in &transaction.content.signers {
        writer.number(0).raw(key);
    }
    fields(&mut writer);
    writer.number(transaction.signatures.len() as u128);
    for Signature::Ed25519(signature) in &transaction.signatures {
        writer.number(0).raw(signature);
    }
    writer.0
}

#[test]
fn an_encoder_written_from_the_page_makes_the_same_transaction() {
    let transaction = &fixture::transactions()[0];
    let bytes = by_the_page(transaction, &|writer| {
        // One instruction: a transfer, tag 10.
        writer.number(1).number(10);
        writer.code("YZ").number(1).code("YZ").number(2).code("CZK");
        writer.number(0).number(245_200);
        writer.raw(&[1]).text("2026-11").text("29401");
        writer.raw(&[1]).text("E2E-29401").raw(&[1]).text("SIPO").raw(&[0]);
    });
    assert_eq!(hex::encode(bytes), hex::encode(encode(transaction)));
}
