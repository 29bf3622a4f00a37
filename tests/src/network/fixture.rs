//! Small real values of everything that travels, made from fixed keys: seeds of fuzzing and of format vectors.

use std::sync::OnceLock;
use syndic_types::account::{AccountId, AccountNumber, KeySet};
use syndic_types::asset::{AssetKind, Power, Powers};
use syndic_types::batch::{Batch, BatchContent};
use syndic_types::block::{Block, Proposal};
use syndic_types::certificate::{AttestationCertificate, Certificate};
use syndic_types::codec::{Bytes, List, Version};
use syndic_types::genesis::{Candidate, Genesis, GenesisAccount, GenesisAsset, GenesisInstitution, Parameters};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Epoch, Height, Timestamp, View, Weight};
use syndic_types::proof::{self, Proof, StateProof, Statement};
use syndic_types::receipt::{Change, Outcome, Place, Posting, Receipt, Refusal, RefusalReason};
use syndic_types::recovery::{Recovery, SignedRecovery};
use syndic_types::reveal::RevealChain;
use syndic_types::signature::{SecretKey, Signature};
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};
use syndic_types::vote::{Attestation, AttestationVote, Subject, Vote};

/// A fixed key.
pub fn key(number: u8) -> SecretKey {
    SecretKey::from_seed(&[number; 32])
}

const CODES: [&str; 4] = ["AB", "CD", "EF", "YZ"];

fn list<T, const MAX: usize>(elements: Vec<T>) -> List<T, MAX> {
    List::try_from(elements).unwrap_or_default()
}

/// The account with a number at the fixture's last institution.
#[expect(clippy::expect_used, reason = "a fixed code")]
pub fn account(number: u64) -> AccountId {
    AccountId { institution: "YZ".parse().expect("a code"), number: AccountNumber::from(number) }
}

/// Four institutions that all run validators, a currency and two accounts.
pub fn genesis() -> Genesis {
    // Nearly all else is made from it, and its reveal chains take milliseconds.
    static GENESIS: OnceLock<Genesis> = OnceLock::new();
    GENESIS.get_or_init(founded).clone()
}

#[expect(clippy::expect_used, reason = "fixed texts")]
fn founded() -> Genesis {
    let institutions = (10u8..).zip(CODES).map(|(number, code)| {
        let code = code.parse().expect("a code");
        let reveal = RevealChain::of_vote_key(&key(number + 20), Epoch::ZERO, 4096).anchor();
        GenesisInstitution {
            code,
            name: format!("Bank {code}").parse().expect("a name"),
            operator: KeySet::single(key(number).public()),
            node_key: Some(key(number + 10).public()),
            candidate: Some(Candidate { vote_key: key(number + 20).public(), reveal }),
            stake: Weight::new(1),
            approvals: list(vec![code]),
        }
    });
    let asset = GenesisAsset {
        asset: "CZK".parse().expect("an asset"),
        issuer: "AB".parse().expect("a code"),
        kind: AssetKind::Currency,
        decimals: 2,
        name: "Czech koruna".parse().expect("a name"),
        supply_max: None,
        powers: Powers { freeze: Power::Now },
    };
    let accounts = [1, 2].map(|number| GenesisAccount {
        account: account(number),
        keys: KeySet::single(key(50).public()),
        label: "payer".parse().expect("a label"),
        holdings: list(vec![(asset.asset, Amount::new(1_000_000))]),
    });
    Genesis {
        version: Version,
        name: "fixture".parse().expect("a name"),
        created: Timestamp::new(1_700_000_000_000),
        // Named here: the vectors of `docs/reference/wire-format.md` are of this one.
        parameters: Parameters { idle_interval: 10_000, protocol: 2, ..Parameters::DEFAULT },
        institutions: list(institutions.collect()),
        assets: list(vec![asset]),
        accounts: list(accounts.to_vec()),
    }
}

/// The fixture's validators.
#[expect(clippy::expect_used, reason = "the fixture elects four")]
pub fn set() -> ValidatorSet {
    syndic_consensus::election::genesis_set(&genesis()).expect("an elected set")
}

/// Signed transactions of several shapes.
#[expect(clippy::expect_used, reason = "fixed texts")]
pub fn transactions() -> Vec<SignedTransaction> {
    let transfer = Transfer {
        from: account(1),
        to: account(2),
        asset: "CZK".parse().expect("an asset"),
        amount: TransferAmount::Exact(Amount::new(245_200)),
        order: Some(Order { run: "2026-11".parse().expect("a run"), id: "29401".parse().expect("an id") }),
        end_to_end_id: Some("E2E-29401".parse().expect("an id")),
        remittance: Some("SIPO".parse().expect("a text")),
        refundable_until: None,
    };
    let burn = Instruction::AssetBurn { asset: transfer.asset, from: account(1), amount: Amount::new(1) };
    let open = Instruction::AccountOpen {
        account: account(3),
        keys: KeySet::single(key(51).public()),
        label: "new".parse().expect("a label"),
    };
    [vec![Instruction::Transfer(transfer)], vec![burn, open]]
        .into_iter()
        .map(|instructions| {
            let keys = [key(50), key(13)];
            Transaction {
                version: Version,
                chain: genesis().chain(),
                valid_until: Timestamp::new(1_700_000_060_000),
                reference: [7; 16],
                signers: signers_of(&keys),
                instructions: list(instructions),
            }
            .sign(&keys)
        })
        .collect()
}

/// A signed batch of them.
#[expect(clippy::expect_used, reason = "a fixed code")]
pub fn batch() -> Batch {
    BatchContent {
        version: Version,
        chain: genesis().chain(),
        epoch: Epoch::ZERO,
        author: "YZ".parse().expect("a code"),
        created: Timestamp::new(1_700_000_001_000),
        sequence: 1,
        transactions: list(transactions()),
    }
    .sign(&key(23))
}

/// A block that lists it.
pub fn block() -> Block {
    let genesis = genesis();
    Block {
        view: View::new(1),
        height: Height::new(1),
        parent: Block::genesis(genesis.chain(), genesis.created).digest(),
        timestamp: Timestamp::new(1_700_000_002_000),
        batches: list(vec![batch().content.digest()]),
        reveal: RevealChain::of_vote_key(&key(30), Epoch::ZERO, 4096).open(1).unwrap_or_default(),
        ..Block::genesis(genesis.chain(), genesis.created)
    }
}

/// A proposal of it.
pub fn proposal() -> Proposal {
    Proposal::sign(block(), Some(attested()), ValidatorIndex(0), &set(), &key(30)).into_inner()
}

/// A vote for it.
pub fn vote() -> Vote {
    Vote::sign(View::new(1), Subject::Notarize(block().digest()), ValidatorIndex(0), &set(), &key(30)).into_inner()
}

/// A finalization of it.
#[expect(clippy::expect_used, reason = "three of four are a quorum")]
pub fn certificate() -> Certificate {
    let set = set();
    let subject = Subject::Finalize(block().digest());
    let votes: Vec<_> = (0..3u8)
        .map(|index| Vote::sign(View::new(1), subject, ValidatorIndex(u16::from(index)), &set, &key(30 + index)))
        .collect();
    Certificate::collect(&set, &votes).expect("a quorum").into_inner()
}

fn attestation(state_root: Digest) -> Attestation {
    Attestation {
        version: Version,
        chain: genesis().chain(),
        epoch: Epoch::ZERO,
        height: Height::new(1),
        block: block().digest(),
        state_root,
        receipts_root: Digest::ZERO,
        next_terms: None,
    }
}

/// A quorum of attestations.
#[expect(clippy::expect_used, reason = "three of four are a quorum")]
pub fn attested() -> AttestationCertificate {
    let set = set();
    let votes: Vec<_> = (0..3u8)
        .map(|index| {
            AttestationVote::sign(attestation(Digest::ZERO), ValidatorIndex(u16::from(index)), &set, &key(30 + index))
        })
        .collect();
    AttestationCertificate::collect(&set, &votes).expect("a quorum").into_inner()
}

/// A recovery with all validators of the genesis, to which two operators agreed.
pub fn recovery() -> SignedRecovery {
    let genesis = genesis();
    let validators = genesis.institutions.iter().filter_map(|founder| Some((founder.code, founder.candidate?)));
    let content = Recovery {
        version: Version,
        chain: genesis.chain(),
        number: 1,
        made: Timestamp::new(1_700_000_003_000),
        height: Height::new(1),
        block: block().digest(),
        block_epoch: block().epoch,
        validators: list(validators.collect()),
    };
    let digest = content.digest();
    let signatures = [key(10), key(11)].iter().map(|key| (key.public(), key.sign_digest(&digest))).collect();
    SignedRecovery { content, signatures }
}

/// Receipts of both kinds.
#[expect(clippy::expect_used, reason = "a fixed asset")]
pub fn receipts() -> Vec<Receipt> {
    let transaction = transactions().first().map_or_else(Default::default, |signed| signed.content.id().0);
    let transaction = syndic_types::transaction::TransactionId(transaction);
    let asset = "CZK".parse().expect("an asset");
    let posting = |place, change| Posting { instruction: 0, place, asset, change, after: Amount::new(5) };
    let amount = Amount::new(245_200);
    let postings = vec![
        posting(Place::Account(account(1)), Change::Debit(amount)),
        posting(Place::Account(account(2)), Change::Credit(amount)),
    ];
    let refusal = Refusal { instruction: 0, reason: RefusalReason::AmountZero };
    vec![
        Receipt {
            events: Default::default(),
            version: Version,
            transaction,
            outcome: Outcome::Applied { postings: list(postings) },
        },
        Receipt { events: Default::default(), version: Version, transaction, outcome: Outcome::Refused(refusal) },
    ]
}

/// The state of the genesis.
pub fn state() -> Vec<(StateKey, StateValue)> {
    syndic_ledger::genesis_state(&genesis()).into_iter().collect()
}

/// A proof about a holding, with a path that leads nowhere attested.
#[expect(clippy::expect_used, reason = "a fixed asset")]
pub fn proof() -> Proof {
    let key = StateKey::Holding(account(1), "CZK".parse().expect("an asset"));
    let value = state().into_iter().find(|(other, _)| *other == key).map(|(_, value)| value);
    let entry = value.as_ref().map(|value| (proof::key_digest(&key), proof::value_digest(value)));
    let value = value.map(|value| Bytes::try_from(syndic_types::codec::encode(&value)).unwrap_or_default());
    let siblings = list(vec![Digest::ZERO; 18]);
    let statement = Statement::State(StateProof { key, value, bucket: list(entry.into_iter().collect()), siblings });
    Proof { version: Version, steps: List::new(), attested: attested(), statement }
}

/// Keys, signatures and eight-byte messages, one after the other.
pub fn signed_pieces() -> Vec<Vec<u8>> {
    let piece = |number: u8| {
        let message = [number; 8];
        let Signature::Ed25519(signature) = key(number).sign(&message);
        [key(number).public().as_bytes().as_slice(), &signature, &message].concat()
    };
    vec![piece(1), [piece(1), piece(2), piece(3)].concat()]
}
