use super::*;
use crate::codec::encode;
use crate::families::payment::Requirement;

fn key(byte: u8) -> SecretKey {
    SecretKey::from_seed(&[byte; 32])
}

fn chain() -> ChainId {
    ChainId(hash::hash(Context::Genesis, b"test"))
}

fn unsigned(keys: &[SecretKey]) -> Transaction {
    let requirement = Requirement::Time { from: Timestamp::ZERO, until: Timestamp::MAX };
    Transaction {
        version: Version,
        chain: chain(),
        valid_until: Timestamp::new(1000),
        reference: [9; 16],
        signers: signers_of(keys),
        instructions: List::try_from(vec![Instruction::Require(requirement)]).unwrap(),
    }
}

#[test]
fn a_transaction_signed_by_all_its_keys_verifies_with_its_id() {
    let keys = [key(1), key(2), key(3)];
    let id = unsigned(&keys).id();
    let verified = unsigned(&keys).sign(&keys).verify(chain()).unwrap();
    assert_eq!(verified.id, id);
}

#[test]
fn a_stripped_signature_makes_it_malformed_and_the_signers_are_part_of_the_id() {
    let keys = [key(1), key(2)];
    let stripped = unsigned(&keys).sign(&keys[..1]);
    assert_eq!(stripped.verify(chain()).unwrap_err(), TransactionError::SignatureCount { signers: 2, signatures: 1 });
    assert_ne!(unsigned(&keys).id(), unsigned(&keys[..1]).id());
}

#[test]
fn each_fault_of_form_is_named() {
    let keys = [key(1), key(2)];
    let check = |change: fn(&mut SignedTransaction), expected: TransactionError| {
        let mut signed = unsigned(&keys).sign(&keys);
        change(&mut signed);
        assert_eq!(signed.verify(chain()).unwrap_err(), expected);
    };
    let other = ChainId(Digest::ZERO);
    check(
        |signed| signed.content.chain = ChainId(Digest::ZERO),
        TransactionError::WrongChain { found: other, expected: chain() },
    );
    check(|signed| signed.content.instructions = List::new(), TransactionError::NoInstruction);
    check(|signed| signed.content.signers = List::new(), TransactionError::NoSigner);
    check(
        |signed| {
            let mut reversed = signed.content.signers.to_vec();
            reversed.reverse();
            signed.content.signers = List::try_from(reversed).unwrap();
        },
        TransactionError::SignersNotAscending,
    );
    let first = unsigned(&keys).signers[0];
    check(|signed| signed.content.reference = [0; 16], TransactionError::BadSignature { signer: first });
}

#[test]
fn the_encoding_is_what_was_decoded() {
    let keys = [key(1)];
    let bytes = encode(&unsigned(&keys).sign(&keys));
    assert_eq!(encode(&SignedTransaction::decode(&bytes).unwrap()), bytes);
    for length in 0..bytes.len() {
        assert!(SignedTransaction::decode(&bytes[..length]).is_err(), "{length}");
    }
}

#[test]
fn a_decoding_error_is_plain_text() {
    let error = |bytes: &[u8]| SignedTransaction::decode(bytes).unwrap_err().to_string();
    assert_eq!(error(&[0]), "not a valid encoding: format version 0, this software knows version 1");
    assert_eq!(error(&[1]), "not a valid encoding: the bytes end inside a value");
}

#[test]
fn an_audit_refuses_a_signature_of_other_content() {
    let keys = [SecretKey::from_seed(&[1; 32])];
    let mut signed = [1, 2].map(|number| {
        let (chain, instructions) = (ChainId(Digest::ZERO), List::new());
        Transaction {
            version: Version,
            chain,
            valid_until: Timestamp::MAX,
            reference: [number; 16],
            signers: signers_of(&keys),
            instructions,
        }
        .sign(&keys)
    });
    let ids = signed.each_ref().map(|signed| signed.content.id());
    assert!(audit_signatures(&signed, &ids));
    signed[1].signatures = signed[0].signatures.clone();
    assert!(!audit_signatures(&signed, &ids));
}
