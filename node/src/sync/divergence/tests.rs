use super::*;
use syndic_node_core::testing as banks;
use syndic_storage::ChainStore;
use syndic_types::codec::{List, Version};
use syndic_types::genesis::ChainId;
use syndic_types::numbers::{Amount, Epoch, Weight};
use syndic_types::proof::Statement;
use syndic_types::receipt::{Change, Posting, Refusal, RefusalReason};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::TransactionId;
use syndic_types::validator_set::{Validator, ValidatorIndex, ValidatorSet, ValidatorSetContent};
use syndic_types::vote::AttestationVote;

fn receipt(transaction: u8, postings: &[(Place, u64)]) -> Receipt {
    let posting = |(place, after): &(Place, u64)| Posting {
        instruction: 0,
        place: *place,
        asset: "CZK".parse().unwrap(),
        change: Change::Debit(Amount::new(5)),
        after: Amount::new(*after),
    };
    let postings = List::try_from(postings.iter().map(posting).collect::<Vec<_>>()).unwrap();
    let transaction = TransactionId(Digest::from_bytes([transaction; 32]));
    Receipt { events: Default::default(), version: Version, transaction, outcome: Outcome::Applied { postings } }
}

#[test]
fn receipts_of_one_transaction_name_the_holding_or_supply_that_came_out_differently() {
    let account = "YZ17-87144583".parse().unwrap();
    let both = |holding, supply| receipt(1, &[(Place::Account(account), holding), (Place::Issue, supply)]);
    let check = |here: &Receipt, there: &Receipt, expected: Option<&str>| {
        assert_eq!(other_rest(here, there).as_deref(), expected);
    };
    let holding = "Holding(YZ17-87144583, CZK): 7 here, 8 for the quorum, in minor units";
    check(&both(7, 1), &both(8, 2), Some(holding));
    check(&both(7, 1), &both(7, 2), Some("Asset(CZK): 1 here, 2 for the quorum, in minor units"));
    check(&both(7, 1), &both(7, 1), None);
    // Of others they say nothing that can be compared.
    check(&both(7, 1), &receipt(2, &[(Place::Account(account), 8)]), None);
    check(&both(7, 1), &receipt(1, &[(Place::Issue, 8)]), None);
    let refusal = Refusal { instruction: 0, reason: RefusalReason::AmountZero };
    let refused = Receipt { outcome: Outcome::Refused(refusal), ..both(7, 1) };
    check(&both(7, 1), &refused, None);
    assert!(told(Some(&refused)).contains("refused (instruction 0: "), "{}", told(Some(&refused)));
}

#[test]
fn of_long_values_the_part_is_shown_in_which_they_differ() {
    assert_eq!(from_difference("7 CZK", "8 CZK"), ["7 CZK", "8 CZK"]);
    let long = |middle: &str| format!("{}{middle}{}", "a".repeat(1000), "b".repeat(1000));
    let [here, there] = from_difference(&long("7"), &long("8"));
    assert!(here.contains("a7b") && there.contains("a8b"), "{here}\n{there}");
    assert_eq!([here.len(), there.len()], [SHOWN_MAX; 2]);
}

fn statement(statement: Statement) -> Response {
    Response::Statement(Some(Box::new(statement)))
}

#[test]
fn a_receipt_of_a_peer_counts_only_at_its_place_under_the_quorums_root() {
    let all = [receipt(1, &[]), receipt(2, &[])];
    let leaves = all.each_ref().map(Receipt::leaf);
    let counts = |receipt: &Receipt, place: u32| {
        let (transaction, path) = (receipt.transaction, ReceiptPath::new(&leaves, place).unwrap());
        let answer = statement(Statement::Receipt { transaction, receipt: receipt.clone(), path });
        answers::receipt(answer, 1, receipts_root(&leaves)).is_some()
    };
    assert_eq!([counts(&all[1], 1), counts(&all[0], 0), counts(&receipt(3, &[]), 1)], [true, false, false]);
}

#[test]
fn an_entry_of_a_peer_counts_only_with_its_key_under_the_quorums_root() {
    let directory = tempfile::tempdir().unwrap();
    banks::found(directory.path());
    let genesis = syndic_node_core::keys::identity::read_genesis(&banks::config(directory.path())).unwrap();
    let store = ChainStore::open(directory.path(), &genesis).unwrap().0;
    let [truth, other] = [StateKey::Parameters, StateKey::Roster].map(|key| store.prove(&key).unwrap().1);
    let counts = |proof: StateProof| {
        answers::state(statement(Statement::State(proof)), StateKey::Parameters, store.head().state_root).is_some()
    };
    let (absent, changed) =
        (StateProof { value: None, ..truth.clone() }, StateProof { value: other.value.clone(), ..truth.clone() });
    assert_eq!([truth, other, absent, changed].map(counts), [true, false, false, false]);
}

#[test]
fn an_attestation_of_a_peer_counts_only_from_the_height_on_and_by_the_set_of_its_epoch() {
    let (chain, key) = (ChainId(Digest::ZERO), |seed: u8| SecretKey::from_seed(&[seed; 32]));
    let reveal = RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO };
    let (institution, weight) = ("AB".parse().unwrap(), Weight::new(1));
    let validator = Validator { institution, vote_key: key(1).public(), weight, reveal, opened: 0 };
    let validators = List::try_from(vec![validator]).unwrap();
    let set =
        ValidatorSet::new(ValidatorSetContent { version: Version, chain, epoch: Epoch::ZERO, validators }).unwrap();
    let counts = |(height, signer): (u64, u8)| {
        let attestation = Attestation {
            version: Version,
            chain,
            epoch: Epoch::ZERO,
            height: Height::new(height),
            block: Digest::ZERO,
            state_root: Digest::ZERO,
            receipts_root: Digest::ZERO,
            next_terms: None,
        };
        let vote = AttestationVote::sign(attestation, ValidatorIndex(0), &set, &key(signer));
        let certificate = AttestationCertificate::collect(&set, [&vote]).unwrap().into_inner();
        answers::attested(Response::Attested(Some(certificate)), Height::new(5), |_| Some(set.clone())).is_some()
    };
    assert_eq!([(5, 1), (4, 1), (5, 2)].map(counts), [true, false, false]);
}
