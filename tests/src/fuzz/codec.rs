//! What is encoded by the one codec: every type that travels or is stored, decoded by the codec and by the second
//! implementation of its format, which must agree on every input; and what is made of decoded values.

use super::targets::{Target, random_of};
use crate::network::fixture;
use crate::second_codec::{self, Schema};
use syndic_client::api::instruction::{InstructionFields, meaning};
use syndic_client::api::proof::ProofDocument;
use syndic_consensus::election;
use syndic_types::batch::{BATCH_BYTES_MAX, Batch};
use syndic_types::block::{Block, PROPOSAL_BYTES_MAX, Proposal};
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec::List;
use syndic_types::codec::{self, Decode, ENCODED_BYTES_MAX, Encode, encode};
use syndic_types::epoch::{EpochStep, EpochTerms};
use syndic_types::evidence::{Accusation, Evidence};
use syndic_types::families::governance::Change;
use syndic_types::families::restricted_key;
use syndic_types::genesis::{ChainId, Genesis};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::message::{ANSWER_BYTES_MAX, MESSAGE_BYTES_MAX, Message, Request, Response};
use syndic_types::proof::{PROOF_BYTES_MAX, Proof, Statement};
use syndic_types::receipt::{Outcome, RECEIPT_BYTES_MAX, Receipt};
use syndic_types::scheme::{FullKey, FullSignature};
use syndic_types::signature::{Claim, PublicKey, Signature, verify, verify_bulk};
use syndic_types::snapshot::{PART_BYTES_MAX, SUBTREES, Snapshot, SnapshotPart};
use syndic_types::state::{STATE_ENTRY_BYTES_MAX, StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, TRANSACTION_BYTES_MAX, Transaction};
use syndic_types::validator_set::{ValidatorSet, ValidatorSetContent};
use syndic_types::vote::{AttestationVote, Start, StartRecord, Vote};

/// How many values of each type the page's rules make as seeds.
const MADE: usize = 24;

/// A type of the codec under the page's name: whether both implementations accept an input.
///
/// # Panics
/// They disagree, or one of them encodes what it accepts differently.
pub fn agree<T: Decode<()> + Encode>(name: &str, bytes_max: usize, bytes: &[u8]) -> Option<T> {
    let first = codec::decode::<T>(bytes, bytes_max);
    if bytes.len() > bytes_max {
        assert!(first.is_err(), "{name}: more bytes than the limit are accepted");
        return None;
    }
    match (first, Schema::of_the_page().decode(name, bytes)) {
        (Ok(value), Ok(second)) => {
            assert_eq!(encode(&value), bytes, "{name}: an accepted input has another encoding");
            assert_eq!(second_codec::encode(&second), bytes, "{name}: an accepted input has another second encoding");
            Some(value)
        }
        (Err(_), Err(_)) => None,
        (first, second) => {
            panic!("{name}: the codec says {:?}, the page says {second:?}: {}", first.err(), hex::encode(bytes))
        }
    }
}

/// Checks that both implementations agree on an input of a type, and says whether they accept it.
pub type Agreement = fn(&[u8]) -> bool;

/// Every type, by its name on the page.
pub const TYPES: &[(&str, Agreement)] = &[
    ("account", |bytes| agree::<syndic_types::account::AccountId>("account", 64, bytes).is_some()),
    ("key_set", |bytes| agree::<syndic_types::account::KeySet>("key_set", 4096, bytes).is_some()),
    ("instruction", |bytes| agree::<Instruction>("instruction", TRANSACTION_BYTES_MAX, bytes).is_some()),
    ("transaction", |bytes| agree::<Transaction>("transaction", TRANSACTION_BYTES_MAX, bytes).is_some()),
    ("signed_transaction", |bytes| {
        agree::<SignedTransaction>("signed_transaction", TRANSACTION_BYTES_MAX, bytes).is_some()
    }),
    ("batch", |bytes| agree::<Batch>("batch", BATCH_BYTES_MAX, bytes).is_some()),
    ("block", |bytes| agree::<Block>("block", PROPOSAL_BYTES_MAX, bytes).is_some()),
    ("proposal", |bytes| agree::<Proposal>("proposal", PROPOSAL_BYTES_MAX, bytes).is_some()),
    ("vote", |bytes| agree::<Vote>("vote", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("certificate", |bytes| agree::<Certificate>("certificate", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("attestation_vote", |bytes| agree::<AttestationVote>("attestation_vote", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("attestation_certificate", |bytes| {
        agree::<AttestationCertificate>("attestation_certificate", MESSAGE_BYTES_MAX, bytes).is_some()
    }),
    ("start", |bytes| agree::<Start>("start", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("start_record", |bytes| agree::<StartRecord>("start_record", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("evidence", |bytes| agree::<Evidence>("evidence", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("message", |bytes| agree::<Message>("message", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("request", |bytes| agree::<Request>("request", MESSAGE_BYTES_MAX, bytes).is_some()),
    ("response", |bytes| agree::<Response>("response", ANSWER_BYTES_MAX, bytes).is_some()),
    ("receipt", |bytes| agree::<Receipt>("receipt", RECEIPT_BYTES_MAX, bytes).is_some()),
    ("genesis", |bytes| agree::<Genesis>("genesis", ENCODED_BYTES_MAX, bytes).is_some()),
    ("validator_set", |bytes| agree::<ValidatorSetContent>("validator_set", ENCODED_BYTES_MAX, bytes).is_some()),
    ("epoch_terms", |bytes| agree::<EpochTerms>("epoch_terms", ENCODED_BYTES_MAX, bytes).is_some()),
    ("epoch_step", |bytes| agree::<EpochStep>("epoch_step", PROOF_BYTES_MAX, bytes).is_some()),
    ("state_key", |bytes| agree::<StateKey>("state_key", STATE_ENTRY_BYTES_MAX, bytes).is_some()),
    ("state_value", |bytes| agree::<StateValue>("state_value", STATE_ENTRY_BYTES_MAX, bytes).is_some()),
    ("snapshot", |bytes| agree::<Snapshot>("snapshot", ANSWER_BYTES_MAX, bytes).is_some()),
    ("snapshot_part", |bytes| agree::<SnapshotPart>("snapshot_part", PART_BYTES_MAX, bytes).is_some()),
    ("accusation", |bytes| agree::<Accusation>("accusation", TRANSACTION_BYTES_MAX, bytes).is_some()),
    ("proof", |bytes| agree::<Proof>("proof", PROOF_BYTES_MAX, bytes).is_some()),
];

pub(super) fn targets() -> Vec<Target> {
    let of_type = |(name, agreement): &(&'static str, Agreement)| {
        let mut seeds = fixed(name);
        seeds.extend(made(name));
        Target::new(name, seeds, *agreement)
    };
    let mut targets: Vec<Target> = TYPES.iter().map(of_type).collect();
    targets.push(Target::new("instruction_fields", made("instruction"), instruction_fields));
    targets.push(Target::new("refusal_text", made("receipt"), refusal_text));
    let set = fixture::set();
    let proofs = [fixed("proof"), made("proof")].concat();
    targets.push(Target::new("proof_check", proofs, move |bytes| proof_check(&set, bytes)));
    let terms = election::genesis_terms(&fixture::genesis()).ok();
    targets.push(Target::new("snapshot_check", made("snapshot"), move |bytes| snapshot_check(terms.as_ref(), bytes)));
    let snapshot = made("snapshot").iter().find_map(|bytes| codec::decode(bytes, ANSWER_BYTES_MAX).ok());
    let snapshot = snapshot.map(|snapshot: Snapshot| {
        let subtrees = List::try_from(vec![Digest::ZERO; SUBTREES]).unwrap_or_default();
        Snapshot { subtrees, id_parts: 1, block_parts: 1, ..snapshot }
    });
    let check = move |bytes: &[u8]| snapshot.as_ref().is_some_and(|snapshot| snapshot_part_check(snapshot, bytes));
    targets.push(Target::new("snapshot_part_check", made("snapshot_part"), check));
    targets.push(Target::new("genesis_check", [fixed("genesis"), made("genesis")].concat(), genesis_check));
    let (chain, good) = (fixture::genesis().chain(), fixture::transactions());
    let seeds = fixed("signed_transaction");
    targets.push(Target::new("transaction_check", seeds, move |bytes| transaction_check(chain, &good, bytes)));
    targets.push(Target::new("signature", fixture::signed_pieces(), single_and_bulk_agree));
    let seeds = key_vectors("signed");
    let good: Vec<_> = seeds.iter().filter_map(|bytes| SignedTransaction::decode(bytes).ok()).collect();
    targets
        .push(Target::new("key_types_transaction", seeds, move |bytes| transaction_check_of_own_chain(&good, bytes)));
    targets.push(Target::new("key_types_der", [key_vectors("spki"), key_vectors("der")].concat(), key_or_signature));
    targets
}

/// Values of a type that the page's rules make, encoded.
pub(super) fn made(name: &str) -> Vec<Vec<u8>> {
    let mut random = random_of(name);
    (0..MADE).map(|_| second_codec::encode(&Schema::of_the_page().made(name, &mut random))).collect()
}

/// The fixed values of a type, encoded.
fn fixed(name: &str) -> Vec<Vec<u8>> {
    match name {
        "signed_transaction" => fixture::transactions().iter().map(encode).collect(),
        "batch" => vec![encode(&fixture::batch())],
        "block" => vec![encode(&fixture::block())],
        "proposal" => vec![encode(&fixture::proposal())],
        "vote" => vec![encode(&fixture::vote())],
        "certificate" => vec![encode(&fixture::certificate())],
        "attestation_certificate" => vec![encode(&fixture::attested())],
        "receipt" => fixture::receipts().iter().map(encode).collect(),
        "state_key" => fixture::state().iter().map(|(key, _)| encode(key)).collect(),
        "state_value" => fixture::state().iter().map(|(_, value)| encode(value)).collect(),
        "genesis" => vec![encode(&fixture::genesis())],
        "proof" => vec![encode(&fixture::proof())],
        _ => Vec::new(),
    }
}

/// Why the ledger would refuse the parameters of a proposal.
fn parameter_fault(instruction: &Instruction) -> Option<String> {
    let Instruction::Propose { changes, .. } = instruction else { return None };
    changes.iter().find_map(|change| match change {
        Change::SetParameters(to) | Change::UpdateParameters { to, .. } => {
            to.check().err().map(|fault| fault.to_string())
        }
        _ => None,
    })
}

/// An instruction is shown as fields, and read back from them as it was, unless its keys or parameters are invalid.
fn instruction_fields(bytes: &[u8]) -> bool {
    let Ok(instruction) = codec::decode::<Instruction>(bytes, TRANSACTION_BYTES_MAX) else { return false };
    let text = serde_json::to_string(&InstructionFields::from(&instruction)).unwrap_or_default();
    assert!(!meaning(&instruction, &|_| Some(2)).is_empty());
    match serde_json::from_str(&text).map(|fields: InstructionFields| Instruction::try_from(&fields)) {
        Ok(Ok(read)) => assert_eq!(read, with_sorted_terms(instruction), "it is shown as {text}"),
        Ok(Err(error)) => {
            let is_of_operator = error.field() == "changes" && error.to_string().contains("operator: ");
            let is_of_parameters =
                parameter_fault(&instruction).is_some_and(|fault| error.to_string().ends_with(&fault));
            assert!(
                error.field() == "keys" || is_of_operator || is_of_parameters,
                "{instruction:?} is shown as {text}: {error}"
            );
        }
        Err(error) => panic!("{instruction:?} is shown as {text}: {error}"),
    }
    true
}

/// The ledger refuses a restricted key's permissions and limits unless they are sorted, so reading JSON sorts them.
fn with_sorted_terms(mut instruction: Instruction) -> Instruction {
    if let Instruction::RestrictedKey(inner) = &mut instruction
        && let restricted_key::Instruction::Grant(_, terms) = inner.as_mut()
    {
        let (mut permissions, mut limits) = (terms.permissions.to_vec(), terms.daily_limits.to_vec());
        permissions.sort();
        limits.sort_by_key(|limit| limit.asset);
        terms.permissions = List::try_from(permissions).unwrap_or_default();
        terms.daily_limits = List::try_from(limits).unwrap_or_default();
    }
    instruction
}

/// Every refusal has a code, and a text in which nothing is missing.
fn refusal_text(bytes: &[u8]) -> bool {
    let Ok(receipt) = codec::decode::<Receipt>(bytes, RECEIPT_BYTES_MAX) else { return false };
    if let Outcome::Refused(refusal) = &receipt.outcome {
        assert!(!refusal.reason.code().is_empty() && refusal.to_string().len() > "instruction 0: ".len());
    }
    true
}

/// A proof that nobody attested is never accepted, whatever it says; what it says is always shown.
fn proof_check(set: &ValidatorSet, bytes: &[u8]) -> bool {
    let Ok(proof) = Proof::decode(bytes) else { return false };
    assert!(proof.verify(set).is_err(), "a proof that nobody attested was accepted");
    if let Statement::State(state) = &proof.statement {
        let _ = state.decoded_value();
    }
    let _ = ProofDocument::of(&proof).map(|document| document.to_text());
    true
}

/// Nor is a snapshot.
fn snapshot_check(genesis: Option<&EpochTerms>, bytes: &[u8]) -> bool {
    let (Ok(snapshot), Some(genesis)) = (codec::decode::<Snapshot>(bytes, ANSWER_BYTES_MAX), genesis) else {
        return false;
    };
    assert!(snapshot.verify(genesis).is_err(), "a snapshot that nobody attested was accepted");
    true
}

/// No entries pass for those of a subtree with another root, and nothing is both a part of ids and one of blocks.
fn snapshot_part_check(snapshot: &Snapshot, bytes: &[u8]) -> bool {
    let is_part = |number: usize| syndic_node::decoders::snapshot_part(bytes, snapshot, number as u32);
    assert!(!is_part(0) || bytes == encode(&SnapshotPart::Entries(List::new())), "entries of another root were taken");
    let (is_ids, is_blocks) = (is_part(SUBTREES), is_part(SUBTREES + 1));
    assert!(!(is_ids && is_blocks), "a part is of two kinds");
    is_ids || is_blocks
}

fn genesis_check(bytes: &[u8]) -> bool {
    let Ok(genesis) = Genesis::decode(bytes) else { return false };
    if genesis.check().is_ok() {
        let _ = election::genesis_set(&genesis);
    }
    true
}

/// No change of a signed transaction leaves its signatures good.
fn transaction_check(chain: ChainId, good: &[SignedTransaction], bytes: &[u8]) -> bool {
    let Ok(signed) = SignedTransaction::decode(bytes) else { return false };
    let is_good = good.contains(&signed);
    assert_eq!(signed.verify(chain).is_ok(), is_good, "a changed transaction was accepted, or a good one was not");
    true
}

/// The same for transactions that bring their chain id.
fn transaction_check_of_own_chain(good: &[SignedTransaction], bytes: &[u8]) -> bool {
    good.first().is_some_and(|first| transaction_check(first.content.chain, good, bytes))
}

/// Every value of one field in the vectors of P-256 and SM2.
fn key_vectors(field: &str) -> Vec<Vec<u8>> {
    let start = format!("\"{field}\": \"");
    let values = include_str!("../../../sdk/key-vectors.json").split(start.as_str()).skip(1);
    values.filter_map(|rest| hex::decode(rest.split('"').next()?).ok()).collect()
}

/// A key or signature that is read from DER is read back from its text.
fn key_or_signature(bytes: &[u8]) -> bool {
    const SIGNER: &str = "p256:036b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296";
    if let Ok(key) = FullKey::from_spki(bytes) {
        assert_eq!(key.to_string().parse::<FullKey>(), Ok(key));
        assert_eq!(key.public().scheme(), key.scheme());
        return true;
    }
    let Ok(signature) = SIGNER.parse::<FullKey>().and_then(|key| FullSignature::from_der(key, bytes)) else {
        return false;
    };
    assert_eq!(FullSignature::parse(SIGNER, &signature.to_string()), Ok(signature));
    true
}

/// Cuts an input into keys, signatures and messages; single and bulk verification must give the same verdict.
fn single_and_bulk_agree(bytes: &[u8]) -> bool {
    let mut claims = Vec::new();
    for piece in bytes.chunks(32 + 64 + 8) {
        let (Some(key), Some(signature), Some(message)) =
            (piece.first_chunk::<32>(), piece.get(32..96), piece.get(96..))
        else {
            continue;
        };
        let Ok(signature) = <[u8; 64]>::try_from(signature) else { continue };
        claims.push(Claim { key: PublicKey::Ed25519(*key), message, signature: Signature::Ed25519(signature) });
    }
    let singly = claims.iter().all(|claim| verify(claim).is_ok());
    // A bulk of one is verified singly itself.
    assert!(claims.len() == 1 || verify_bulk(&claims).is_ok() == singly, "bulk and single verification disagree");
    singly && !claims.is_empty()
}
