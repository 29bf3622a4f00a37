//! The replay of the bank directory.

use crate::families::replay::{Applied, Entries, Rebuild};
use syndic_types::families::directory::{Home, IbanPattern, Instruction, Key, Profile};
use syndic_types::instruction::Instruction as Any;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) struct Facts(Profile, Option<Home>);

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        let Any::Directory(instruction) = applied.instruction else { return };
        match &**instruction {
            Instruction::Publish { institution, profile } | Instruction::Adopt { institution, profile, .. } => {
                let key = StateKey::Directory(Key(*institution));
                let mut home = entries.get(key).and_then(|facts| facts.1.clone());
                if let Instruction::Adopt { is_final, .. } = **instruction
                    && (is_final || home.as_ref().is_none_or(|home| !home.is_final))
                {
                    home = Some(Home { numbers: profile.private_numbers.clone(), is_final });
                }
                entries.put(key, Self(profile.clone(), home));
            }
            Instruction::Announce { institution, books, line_version, bic, iban, .. } => {
                let key = StateKey::Directory(Key(*institution));
                entries.put_new(key, || Self(Profile::new(*books, *line_version), None));
                entries.change(key, |Self(profile, _)| {
                    (profile.books, profile.line_version) = (*books, *line_version);
                    profile.bic = profile.bic.take().or_else(|| bic.clone());
                    let pattern = iban.as_ref().and_then(|text| IbanPattern::parse(text.as_str()));
                    if pattern.is_some_and(|new| profile.patterns().all(|own| !own.overlaps(&new))) {
                        let all: Vec<_> = profile.ibans.iter().chain(iban).cloned().collect();
                        profile.ibans = all.try_into().unwrap_or_default();
                    }
                });
            }
            Instruction::OpenProxy { .. } => {}
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        let StateValue::Directory(state) = value else { return None };
        Some(Self(state.profile.clone(), state.home.clone()))
    }
}
