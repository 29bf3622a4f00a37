//! Generators of the instructions of governance and validators. None of them shows a maximum, so none may debit an account.

use super::scenes::{Cue, send};
use super::*;
use families::standby;
use syndic_types::codec::Version;
use syndic_types::evidence::{Accusation, Evidence};
use syndic_types::genesis::{Candidate, ChainId, Parameters};
use syndic_types::governance::{Admission, ProposalNumber};
use syndic_types::numbers::{Epoch, View, Weight};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::{Validator, ValidatorIndex, ValidatorSet, ValidatorSetContent};
use syndic_types::vote::{Subject, Vote};

const REVEAL: RevealAnchor = RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO };

/// A member is admitted by a vote, and settings change. The first institution still decides alone afterwards.
pub(super) fn admission(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let Some(StateValue::Roster(roster)) = ledger.value(StateKey::Roster) else { unreachable!() };
    let Some(StateValue::Parameters(present)) = ledger.value(StateKey::Parameters) else { unreachable!() };
    let (code, operator, stake): (InstitutionCode, _, _) = ("EE".parse().unwrap(), key_set(1, &[108]), Weight::new(1));
    let admitted = Admission { institution: code, name: text("new"), operator, node_key: None, candidate: None, stake };
    let changes = list([Change::Admit(Box::new(admitted))]);
    let [first, second] =
        [(); 2].map(|()| Parameters { idle_interval: 5_000 + dice.below(5_000), ..present.parameters });
    vec![
        send(Any::Propose { by: institution(1), changes, reason: text("") }),
        send(Any::Vote { by: institution(0), proposal: ProposalNumber(roster.proposals + 1), approves: true }),
        send(decide(vec![
            Change::SetStake { institution: code, stake: Weight::new(0) },
            Change::ReserveAssetCode { asset: "GOLD".parse().unwrap(), issuer: Some(code) },
            Change::SetParameters(Box::new(first)),
        ])),
        send(decide(vec![Change::UpdateParameters { from: Box::new(first), to: Box::new(second) }])),
    ]
}

/// Two votes of one view that contradict each other.
fn accusation(by: InstitutionCode, secret: &SecretKey) -> Any {
    let (vote_key, weight) = (secret.public(), Weight::new(1));
    let validators = list([Validator { institution: by, vote_key, weight, reveal: REVEAL, opened: 0 }]);
    let content =
        ValidatorSetContent { version: Version, chain: ChainId(Digest::ZERO), epoch: Epoch::ZERO, validators };
    let set = ValidatorSet::new(content).unwrap();
    let sign = |subject| Box::new(Vote::sign(View::new(1), subject, ValidatorIndex(0), &set, secret).into_inner());
    let evidence = Evidence::Votes { first: sign(Subject::Finalize(Digest::ZERO)), second: sign(Subject::Nullify) };
    Any::Accuse(Box::new(Accusation::of(&evidence, &set).unwrap()))
}

/// The first institution stands for election. Its standby takes over, and equivocates.
pub(super) fn candidacy(_: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let (by, [link, spare]) = (institution(0), [182u8, 183].map(|byte| SecretKey::from_seed(&[byte; 32])));
    let candidate = |vote_key: PublicKey| Candidate { vote_key, reveal: REVEAL };
    let registration = standby::Registration::new(by, &link, candidate(spare.public()));
    vec![
        send(decide(vec![Change::SetNodeKey { institution: by, node_key: Some(key(180)) }])),
        send(Any::Stand { by, candidate: Some(candidate(key(181))) }),
        Cue::Signed(vec![Any::Ready { by, protocol: ledger.protocol, reveal: REVEAL }], vec![key(181)]),
        Cue::Send(vec![Any::Delegate { by, approvals: list([by]) }, Any::Unjail { by }]),
        send(standby::Instruction::Set { by, standby: Some(registration) }),
        Cue::Signed(vec![standby::Instruction::TakeOver { by, epoch: Epoch::ZERO }.into()], vec![spare.public()]),
        send(accusation(by, &spare)),
    ]
}

/// The first institution publishes its profile, and opens a proxy account as its private ledger would.
pub(super) fn directory(_: &Dice, ledger: &Ledger) -> Vec<Cue> {
    use families::directory::{BooksKind, Instruction, Profile};
    let institution = institution(0);
    let private_numbers = list(["0-999999999".parse().unwrap()]);
    let profile = Profile { private_numbers, ..Profile::new(BooksKind::PrivateLedger, 2) };
    let (position, proxy) =
        (families::staff::position_account(institution), AccountId { institution, number: 1_000_000_000.into() });
    let mut cues = vec![
        send(Instruction::Publish { institution, profile: Profile::new(BooksKind::None, 1) }),
        send(Any::AccountOpen { account: position, keys: key_set(1, &[184]), label: text("") }),
        Cue::Signed(vec![Instruction::Adopt { institution, profile, is_final: true }.into()], vec![key(184)]),
        Cue::Signed(vec![Instruction::OpenProxy { account: proxy, label: text("") }.into()], vec![key(184)]),
    ];
    let currencies = super::bundles::clearings(ledger).into_iter().map(|(currency, _)| currency);
    cues.extend(currencies.map(|currency| send(Instruction::announce(currency, institution, BooksKind::Core))));
    cues
}
