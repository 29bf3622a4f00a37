//! Changes, candidates and evidence in the language of the tests.

use super::{genesis, key};
use syndic_types::account::KeySet;
use syndic_types::codec::{List, Version};
use syndic_types::evidence::{Accusation, Testimony};
use syndic_types::genesis::ElectionMethod;
use syndic_types::genesis::{Candidate, Parameters};
use syndic_types::governance::{Admission, Change};
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::{Epoch, View, Weight};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;
use syndic_types::validator_set::{Validator, ValidatorIndex, ValidatorSet, ValidatorSetContent};
use syndic_types::vote::{Subject, Vote};

/// `stake:YZ:5`, `suspend:YZ`, `reinstate:YZ`, `remove:YZ`, `node:YZ:key`, `keys:YZ:key`, `admit:NEW:5`, `idle:9000`, `epochs:60000`, `seats:5`.
pub(super) fn change_of(text: &str) -> Change {
    let words: Vec<&str> = text.split(':').collect();
    let institution = |code: &str| code.parse().unwrap();
    let set = |change: &dyn Fn(&mut Parameters)| {
        let mut parameters = genesis().parameters;
        change(&mut parameters);
        Change::SetParameters(Box::new(parameters))
    };
    match words[..] {
        ["stake", code, stake] => {
            Change::SetStake { institution: institution(code), stake: Weight::new(stake.parse().unwrap()) }
        }
        ["suspend", code] => Change::Suspend { institution: institution(code) },
        ["reinstate", code] => Change::Reinstate { institution: institution(code) },
        ["remove", code] => Change::Remove { institution: institution(code) },
        ["node", code, "none"] => Change::SetNodeKey { institution: institution(code), node_key: None },
        ["node", code, name] => {
            Change::SetNodeKey { institution: institution(code), node_key: Some(key(&name.replace('_', " "))) }
        }
        ["keys", code, name] => {
            Change::SetOperatorKeys { institution: institution(code), operator: KeySet::single(key(name)) }
        }
        ["admit", code, stake] => Change::Admit(Box::new(Admission {
            institution: institution(code),
            name: code.parse().unwrap(),
            operator: KeySet::single(key(code)),
            node_key: Some(key(&format!("node of {code}"))),
            candidate: Some(candidate(code)),
            stake: Weight::new(stake.parse().unwrap()),
        })),
        ["idle", milliseconds] => set(&|parameters| parameters.idle_interval = milliseconds.parse().unwrap()),
        ["epochs", milliseconds] => set(&|parameters| parameters.epoch_length = milliseconds.parse().unwrap()),
        ["seats", least] => set(&|parameters| parameters.validators_min = least.parse().unwrap()),
        ["most", seats] => set(&|parameters| parameters.validators_max = seats.parse().unwrap()),
        ["proportional"] => set(&|parameters| parameters.election = ElectionMethod::Proportional),
        ["reserve", code, issuer] => {
            Change::ReserveAssetCode { asset: code.parse().unwrap(), issuer: issuer.parse().ok() }
        }
        ["succeed", code, successor] => {
            Change::Succeed { institution: institution(code), successor: institution(successor) }
        }
        ["assign", code, owner] => {
            Change::AssignBankCode { code: code.parse().unwrap(), institution: institution(owner) }
        }
        ["window", days] => Change::SetKeyWindow { days: days.parse().unwrap() },
        ["bare", code] => {
            let Change::Admit(admission) = change_of(&format!("admit:{code}:0")) else { unreachable!() };
            Change::Admit(Box::new(Admission { node_key: None, candidate: None, ..*admission }))
        }
        ["share", ids] => set(&|parameters| parameters.ids_per_institution_max = ids.parse().unwrap()),
        ["room", entries] => set(&|parameters| parameters.state_entries_max = entries.parse().unwrap()),
        _ => panic!("no change: {text}"),
    }
}

pub(super) fn candidate(code: &str) -> Candidate {
    let reveal = RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO };
    Candidate { vote_key: key(&format!("vote of {code}")), reveal }
}

/// Votes of one view of an epoch, each `notarize:1`, `finalize:2` or `nullify`, signed by an institution's validator.
pub(super) fn accusation(accused: &str, first: &str, second: &str, epoch: &str) -> Accusation {
    let vote_key =
        SecretKey::from_seed(hash::hash(Context::Document, format!("vote of {accused}").as_bytes()).as_bytes());
    let validator = Validator {
        institution: accused.parse().unwrap(),
        vote_key: vote_key.public(),
        weight: Weight::new(1),
        reveal: candidate(accused).reveal,
        opened: 0,
    };
    let validators = List::try_from(vec![validator]).unwrap();
    let epoch = Epoch::new(epoch.parse().unwrap());
    let content = ValidatorSetContent { version: Version, chain: genesis().chain(), epoch, validators };
    let set = ValidatorSet::new(content).unwrap();
    let vote = |text: &str| {
        let (kind, block) = text.split_once(':').unwrap_or((text, "0"));
        let digest = Digest::from_bytes([block.parse().unwrap(); 32]);
        let subject = match kind {
            "notarize" => Subject::Notarize(digest),
            "finalize" => Subject::Finalize(digest),
            _ => Subject::Nullify,
        };
        let signed = Vote::sign(View::new(7), subject, ValidatorIndex(0), &set, &vote_key);
        Testimony::Vote { subject, signature: signed.signature }
    };
    let accused = accused.parse().unwrap();
    Accusation { accused, set: *set.digest(), view: View::new(7), first: vote(first), second: vote(second) }
}
