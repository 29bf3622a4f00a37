//! Guarantee 7. A bank code belongs to its first registrant unless governance reassigns it, and only that institution
//! registers numbers under it. An alias never shadows another account, earlier or later.

use super::*;

const GUARANTEE: Guarantee = Guarantee::ANameMeansOneAccount;

#[derive(Default)]
pub(super) struct Checker {
    owners: BTreeMap<String, InstitutionCode>,
}

/// The bank code in a German IBAN, in the BIC of a branch, or after the slash of a domestic number.
fn bank_code(name: &str) -> Option<&str> {
    match name.len() {
        22 if name.starts_with("DE") => name.get(4..12),
        11 if name.bytes().take(6).all(|byte| byte.is_ascii_uppercase()) => name.get(..8),
        _ => name.rsplit_once('/').map(|(_, code)| code),
    }
}

impl Checker {
    pub(super) fn observe(&mut self, Step { after, sent, .. }: Step<'_>) {
        for any in &sent.all {
            match any {
                Any::Alias(own) => self.register(after, own),
                Any::Propose { changes, .. } => {
                    for change in changes {
                        if let Change::AssignBankCode { code, institution } = change {
                            self.owners.insert(code.as_str().to_owned(), *institution);
                        }
                    }
                }
                _ => {}
            }
        }
        if sent.all.iter().any(|any| matches!(any, Any::Alias(_) | Any::AccountOpen { .. })) {
            check_shadows(after);
        }
    }

    fn register(&mut self, after: &Ledger, instruction: &alias::Instruction) {
        let (name, by) = (instruction.alias.as_str(), instruction.institution());
        let is_code = matches!(instruction.owner, Actor::Institution(_));
        if instruction.action == alias::Action::Remove {
            if is_code && self.owners.get(name) == Some(&by) {
                self.owners.remove(name);
            }
            return;
        }
        if let Some(owner) = bank_code(name).and_then(|code| self.owners.get(code)).filter(|owner| **owner != by) {
            let detail = format!("{by} registered {name} under a code of {owner}");
            after.report(GUARANTEE, "a number was registered under another institution's bank code", &detail);
        }
        if is_code && *self.owners.entry(name.to_owned()).or_insert(by) != by {
            after.report(GUARANTEE, "a bank code was registered by a second institution", &format!("{name} by {by}"));
        }
    }
}

fn check_shadows(after: &Ledger) {
    let all = select!(after, Alias, (alias::Key::Owner(Actor::Account(owner)), alias::State::Owner(names))
        if after.is_open(owner) => (owner, names));
    for (owner, names) in all {
        for name in names.iter().map(|name| name.as_str()) {
            let numbered = |number: u64| AccountId { institution: owner.institution, number: number.into() };
            let read = name.parse::<AccountId>().ok().or_else(|| name.parse::<u64>().ok().map(numbered));
            if let Some(other) = read.filter(|other| *other != owner && after.is_open(*other)) {
                after.report(GUARANTEE, "an alias shadows an account", &format!("{name} of {owner} reads as {other}"));
            }
        }
    }
}
