//! What clients send to the HTTP API: bodies in JSON and bytes, cursors, queries; and what nodes answer.

use super::codec::made;
use super::targets::Target;
use crate::network::fixture;
use serde::Serialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use syndic_client::api::event::Event;
use syndic_client::api::governance::TrialRequest;
use syndic_client::api::instruction::InstructionFields;
use syndic_client::api::number::Whole;
use syndic_client::api::problem::Problem;
use syndic_client::api::transaction::{BatchAnswer, StatusesAnswer, TransactionStatus};
use syndic_node::api::decoders;
use syndic_types::codec::{self, encode};
use syndic_types::genesis::Parameters;
use syndic_types::governance::Change;
use syndic_types::instruction::Instruction;
use syndic_types::transaction::{SignedTransaction, TRANSACTION_BYTES_MAX};

/// What JSON bodies are made of.
const JSON_WORDS: &[&str] = &[
    "{",
    "}",
    "[",
    "]",
    "\"",
    ":",
    ",",
    "null",
    "true",
    "1e309",
    "-1",
    "0.5",
    "18446744073709551616",
    "\\u0000",
    "\\ud800",
    "\"transaction\":",
    "\"content\":",
    "\"signatures\":",
    "\"key\":",
    "\"signature\":",
    "\"transactions\":",
    "\"ids\":",
    "\"wait\":",
    "\"orders\":",
    "\"kind\":",
    "\"account\":",
    "\"amount\":",
    "\"signers\":",
    "\"instructions\":",
    "[[[[[[[[",
    "{\"a\":{\"a\":{\"a\":",
    "\"transfer\"",
    "\"split\"",
    "\"parts\":",
    "\"up_to\"",
    "ed25519:",
];

pub(super) fn targets() -> Vec<Target> {
    let json = |name: &str, seeds: Vec<String>, run: fn(&[u8]) -> bool| Target {
        words: JSON_WORDS,
        ..Target::new(name, seeds.into_iter().map(String::into_bytes).collect(), run)
    };
    let hex_of = |signed: &SignedTransaction| hex::encode(encode(signed));
    let many: Vec<String> = fixture::transactions().iter().map(hex_of).collect();
    let question = r#"{"ids":["00","0101010101010101010101010101010101010101010101010101010101010101"],"wait":5}"#;
    let orders = r#"{"orders":[{"payer":"YZ17-87144583","run":"2026-11","id":"1"}]}"#;
    vec![
        json("api_submission", submissions(), |bytes| decoders::submission(bytes).as_ref().is_some_and(is_encodable)),
        json("api_batch_json", vec![serde_json::json!({ "transactions": many }).to_string()], |bytes| {
            decoders::batch(bytes, true).is_some_and(|all| all.iter().flatten().all(is_encodable))
        }),
        Target::new("api_batch_bytes", framed(), |bytes| {
            decoders::batch(bytes, false).is_some_and(|all| all.iter().flatten().all(is_encodable))
        }),
        json("api_preparation", preparations(), preparation),
        json("api_trial", trials(), |bytes| decoders::trial(bytes).is_some()),
        json("api_question", vec![question.to_owned(), orders.to_owned()], |bytes| decoders::question(bytes).is_some()),
        json("api_answer", answers(), answer),
        json("api_readings", vec![r#"{"blocks":[],"next":"7"}"#.to_owned()], reading),
        Target::of_text(
            "api_host",
            &["localhost:7100", "127.0.0.1", "[::1]:80"],
            &["@", ":", "[", "]", ".", "%"],
            host,
        ),
        json("api_event", EVENTS.iter().map(|event| (*event).to_owned()).collect(), is_written_as_read::<Event>),
        Target::of_text("api_cursor", &["1207:0", "0:0", "18446744073709551615:4294967295"], &[":", "+", "00"], cursor),
        Target::of_text("api_place", &["1207", "1207:3", "18446744073709551615:4294967295"], &[":", "+", "00"], place),
        Target::of_text("api_query", QUERIES, &["&", "=", "%", "%00", "?", "wait", "limit", "before"], |text| {
            decoders::queries(text) > 0
        }),
    ]
}

/// What the stream of events carries: a block, and one of its transactions.
const EVENTS: &[&str] = &[
    r#"{"cursor":"7:1","kind":"block","height":"7","time":"1700000002000","block":"00","leader":"YZ","transactions":1,"applied":1,"meaning":[]}"#,
    r#"{"cursor":"7:0","kind":"transaction","height":"7","time":"1700000002000","transaction":"01","state":"applied","meaning":["a pays b"]}"#,
];

const QUERIES: &[&str] = &[
    "/?wait=100",
    "/?before=1207:0&limit=5",
    "/?after=1:0&transactions=true&account=YZ17-87144583",
    "/?institution=YZ&after=YZ17-87144583&limit=10",
    "/?payer=YZ17-87144583&run=2026-11&id=1",
    "/?account=YZ17-87144583&asset=CZK",
    "/?author=YZ&document=blake3:00",
    "/?from=1&limit=1000",
    "/?withdraws=YZ",
    "/?since=7",
    "/?history=true",
    "/?wait=5&valid_until=1795564800000",
];

/// What was taken can be sent on: no batch becomes invalid by it.
fn is_encodable(signed: &SignedTransaction) -> bool {
    let again = SignedTransaction::decode(&encode(signed));
    assert_eq!(again.as_ref().ok(), Some(signed), "a transaction was taken that nobody else would take");
    true
}

fn submissions() -> Vec<String> {
    let whole =
        |signed: &SignedTransaction| serde_json::json!({ "transaction": hex::encode(encode(signed)) }).to_string();
    let apart = |signed: &SignedTransaction| {
        let pairs = signed.content.signers.iter().zip(&signed.signatures);
        let signatures: Vec<serde_json::Value> = pairs
            .map(|(key, signature)| serde_json::json!({ "key": key.to_string(), "signature": signature.to_string() }))
            .collect();
        serde_json::json!({ "content": hex::encode(encode(&signed.content)), "signatures": signatures }).to_string()
    };
    let transactions = fixture::transactions();
    transactions.iter().map(whole).chain(transactions.iter().map(apart)).collect()
}

fn framed() -> Vec<Vec<u8>> {
    let frame = |bytes: Vec<u8>| [(bytes.len() as u32).to_le_bytes().to_vec(), bytes].concat();
    let all: Vec<Vec<u8>> = fixture::transactions().iter().map(encode).map(frame).collect();
    vec![all.concat(), all.into_iter().next().unwrap_or_default(), Vec::new()]
}

fn preparations() -> Vec<String> {
    let decoded = made("instruction").into_iter().filter_map(|bytes| codec::decode(&bytes, TRANSACTION_BYTES_MAX).ok());
    let key = fixture::key(1).public().to_string();
    let request = |instruction: Instruction| {
        let fields = InstructionFields::from(&instruction);
        serde_json::json!({ "instructions": [fields], "signers": [key], "valid_for_seconds": 60 }).to_string()
    };
    decoded.map(request).collect()
}

fn trials() -> Vec<String> {
    let institution = fixture::account(1).institution;
    let changes = [
        Change::Suspend { institution },
        Change::SetNodeKey { institution, node_key: Some(fixture::key(1).public()) },
        Change::SetParameters(Box::new(Parameters::DEFAULT)),
    ];
    let request = |change: &Change| TrialRequest { by: institution.to_string(), changes: vec![change.into()] };
    changes.iter().filter_map(|change| serde_json::to_string(&request(change)).ok()).collect()
}

/// What was read as an instruction is shown as fields that are read as the same.
fn preparation(bytes: &[u8]) -> bool {
    let Some((instructions, signers)) = decoders::preparation(bytes) else { return false };
    assert!(!instructions.is_empty() && !signers.is_empty() && signers.is_sorted());
    for instruction in instructions {
        let again = Instruction::try_from(&InstructionFields::from(&instruction));
        assert_eq!(again.as_ref().ok(), Some(&instruction), "{again:?}");
    }
    true
}

fn answers() -> Vec<String> {
    let status = r#"{"id":"00","state":"refused","is_safe_to_repeat":true,"height":"7","position":1,"block":"00","time":"9","refusal":{"code":"short","instruction":0,"message":"m"},"postings":[{"instruction":0,"account":"YZ17-87144583","asset":"CZK","amount":"5","direction":"debit","after":"0"}]}"#;
    vec![
        status.to_owned(),
        format!(r#"{{"transactions":[{status}]}}"#),
        r#"{"items":[{"id":"00","is_accepted":true},{"is_accepted":false}]}"#.to_owned(),
        r#"{"type":"about:blank","title":"t","status":409,"code":"duplicate","detail":"d"}"#.to_owned(),
    ]
}

/// What a client reads of an answer it would write as what it reads again.
fn is_written_as_read<T: DeserializeOwned + Serialize + PartialEq>(bytes: &[u8]) -> bool {
    let Ok(answer) = serde_json::from_slice::<T>(bytes) else { return false };
    let again = serde_json::to_vec(&answer).ok().and_then(|text| serde_json::from_slice::<T>(&text).ok());
    assert!(again.is_some_and(|again| again == answer), "an answer is not read as it was written");
    true
}

fn answer(bytes: &[u8]) -> bool {
    let is_one = [
        is_written_as_read::<TransactionStatus>,
        is_written_as_read::<StatusesAnswer>,
        is_written_as_read::<BatchAnswer>,
        is_written_as_read::<Problem>,
    ];
    is_one.iter().filter(|is_one| is_one(bytes)).count() > 0
}

/// The answers to everything that is only read. The kept corpus has those of a real node.
fn reading(bytes: &[u8]) -> bool {
    use syndic_client::api;
    let is_one = [
        is_written_as_read::<api::account::Account>,
        is_written_as_read::<api::account::AccountPage>,
        is_written_as_read::<api::account::Balances>,
        is_written_as_read::<api::account::HistoryPage>,
        is_written_as_read::<api::asset::Asset>,
        is_written_as_read::<api::asset::AssetList>,
        is_written_as_read::<api::auction::Auction>,
        is_written_as_read::<api::auction::AuctionList>,
        is_written_as_read::<api::audit::Audit>,
        is_written_as_read::<api::block::BlockDetail>,
        is_written_as_read::<api::block::BlockPage>,
        is_written_as_read::<api::election::TrialElection>,
        is_written_as_read::<api::gift::Gift>,
        is_written_as_read::<api::governance::Proposal>,
        is_written_as_read::<api::governance::ProposalList>,
        is_written_as_read::<api::governance::TrialAnswer>,
        is_written_as_read::<api::institution::Institution>,
        is_written_as_read::<api::institution::InstitutionList>,
        is_written_as_read::<api::offer::Offer>,
        is_written_as_read::<api::offer::OfferList>,
        is_written_as_read::<api::order::OrdersAnswer>,
        is_written_as_read::<api::prepare::PrepareAnswer>,
        is_written_as_read::<api::proof::ProofDocument>,
        is_written_as_read::<api::proof::StepList>,
        is_written_as_read::<api::record::Record>,
        is_written_as_read::<api::request::PaymentRequest>,
        is_written_as_read::<api::request::RequestList>,
        is_written_as_read::<api::status::Status>,
        is_written_as_read::<api::validator::ValidatorList>,
        is_written_as_read::<api::voucher::ShownVoucher>,
        is_written_as_read::<api::voucher::Voucher>,
        is_written_as_read::<api::voucher::VoucherList>,
    ];
    // Most of what a changed text becomes is no JSON at all, which need not be found out for each.
    serde_json::from_slice::<IgnoredAny>(bytes).is_ok() && is_one.iter().filter(|is_one| is_one(bytes)).count() > 0
}

/// Nothing passes for this machine that does not begin with a name or an address of it.
fn host(text: &str) -> bool {
    let is_ours = decoders::host(text);
    let begins = |start: &&str| text.to_ascii_lowercase().starts_with(*start);
    assert!(!is_ours || ["localhost", "127.", "["].iter().any(begins), "{text} passes for this machine");
    is_ours
}

/// Where a page ends is read again from how nodes write it.
fn place(text: &str) -> bool {
    let Some((height, position)) = decoders::place(text) else { return false };
    let again = position.map_or_else(|| height.to_string(), |position| format!("{height}:{position}"));
    assert_eq!(decoders::place(&again), Some((height, position)), "{text} is written as {again}");
    true
}

/// A cursor is the place before the one that is read on from, written in one way.
fn cursor(text: &str) -> bool {
    let Some((height, next)) = decoders::cursor(text) else { return false };
    assert_eq!(format!("{}:{}", Whole(height), next - 1), text, "a cursor has two forms");
    true
}
