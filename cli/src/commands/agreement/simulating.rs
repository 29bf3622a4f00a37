//! `syndic agreement simulate`: the ledger's own rules run the terms in memory, with and without their conditions.

use crate::context::GlobalArguments;
use crate::terms::rehearsal::{Rehearsal, transfer};
use serde_json::json;
use std::collections::BTreeMap;
use syndic_back_office::failure::Failure;
use syndic_back_office::terms::Names;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::List;
use syndic_types::families::agreement::{Clause, Condition, Instruction, Terms, sha256};
use syndic_types::families::attestation;
use syndic_types::hash::Digest;
use syndic_types::instruction::{self, Transfer};

/// The simulation does not know the real secrets, so it makes the hash of each one the secret of another hash.
fn with_known_secrets(terms: &Terms) -> Terms {
    fn mapped<T, const MAX: usize>(items: &List<T, MAX>, map: impl Fn(&T) -> T) -> List<T, MAX> {
        List::try_from(items.iter().map(map).collect::<Vec<_>>()).unwrap_or_default()
    }
    let condition = |condition: &Condition| match condition {
        Condition::Preimage { sha256: hash } => Condition::Preimage { sha256: sha256(hash.as_bytes()) },
        other => other.clone(),
    };
    let clause =
        |clause: &Clause| Clause { when: mapped(&clause.when, |all| mapped(all, condition)), ..clause.clone() };
    Terms { clauses: mapped(&terms.clauses, clause), ..terms.clone() }
}

/// What people do so that a condition holds.
fn acts(
    names: &Names<'_>,
    (agreement, clause): (Digest, u8),
    condition: &Condition,
) -> Vec<(String, instruction::Instruction)> {
    match condition.clone() {
        Condition::After { .. } | Condition::Performed { .. } => Vec::new(),
        Condition::Preimage { sha256 } => {
            vec![(
                "somebody reveals the secret".to_owned(),
                Instruction::Reveal { agreement, preimage: *sha256.as_bytes() }.into(),
            )]
        }
        Condition::Approved { by, at_least } => {
            let approve = |by: &AccountId| {
                (
                    format!("{} approves clause {clause}", names.label(*by)),
                    Instruction::Approve { agreement, clause, by: *by }.into(),
                )
            };
            by.iter().take(at_least.into()).map(approve).collect()
        }
        Condition::Attested { institution: by, topic, min: value, .. } => {
            vec![(
                format!("{by} attests {topic:?} with the value {value}"),
                attestation::Instruction::Publish { by, topic, value }.into(),
            )]
        }
        Condition::Paid { payment, end_to_end_id } => {
            let what = format!("a transfer with the end-to-end id {end_to_end_id:?}");
            let plain = transfer((payment.from, payment.to), (payment.asset, payment.amount));
            vec![(what, instruction::Instruction::Transfer(Transfer { end_to_end_id: Some(end_to_end_id), ..plain }))]
        }
    }
}

/// Runs the terms with the first alternative of some clauses fulfilled, until every deadline has passed.
fn rehearse<'a>(
    names: &'a Names<'a>,
    terms: &Terms,
    assets: &BTreeMap<AssetCode, u8>,
    fulfilled: &[u8],
) -> Result<Rehearsal<'a>, Failure> {
    let attester = |condition: &Condition| {
        if let Condition::Attested { institution, .. } = condition { Some(*institution) } else { None }
    };
    let institutions: Vec<_> = terms.clauses.iter().flat_map(Clause::conditions).filter_map(attester).collect();
    let (mut run, signed) =
        (Rehearsal::new(names, &terms.accounts(), &institutions, assets), with_known_secrets(terms));
    for party in terms.parties.iter().copied() {
        let sign = Instruction::Sign { terms: signed.clone(), party, keys: run.keys() };
        if let Err(reason) = run.act(format!("{} signs", names.label(party)), sign)? {
            return Err(Failure::usage(format!("the ledger would refuse these terms: {}", run.explain(&reason)))
                .code(reason.code()));
        }
    }
    let mut done = Vec::new();
    for (number, clause) in (1..).zip(&terms.clauses).filter(|(number, _)| fulfilled.contains(number)) {
        for (what, instruction) in
            clause.when.iter().take(1).flatten().flat_map(|condition| acts(names, (signed.id(), number), condition))
        {
            if !done.contains(&instruction) {
                done.push(instruction.clone());
                // A refusal is a step of the story.
                let _ = run.act(what, instruction)?;
            }
        }
    }
    run.wait_until(terms.until()).map(|()| run)
}

pub(super) fn simulate(
    global: &GlobalArguments,
    names: &Names<'_>,
    (terms, sentences): (&Terms, &[String]),
    assets: &BTreeMap<AssetCode, u8>,
    fulfil: &[u8],
) -> Result<(), Failure> {
    let all: Vec<u8> = (1..).take(terms.clauses.len()).collect();
    if terms.parties.is_empty() || all.is_empty() {
        return Err(Failure::usage("an agreement needs at least one party and one clause"));
    }
    if let Some(number) = fulfil.iter().find(|number| !all.contains(number)) {
        return Err(Failure::usage(format!("--fulfil {number}: the agreement has {} clause(s)", all.len())));
    }
    let scenarios = match fulfil {
        [] => {
            vec![("every condition is met".to_owned(), all.as_slice()), ("nobody acts after signing".to_owned(), &[])]
        }
        some => vec![(format!("only the conditions of clause(s) {some:?} are met").replace(['[', ']'], ""), some)],
    };
    let (mut words, mut results) = (sentences.join("\n"), Vec::new());
    for (name, fulfilled) in scenarios {
        let run = rehearse(names, terms, assets, fulfilled)?;
        let gains = run.gains();
        let changes: Vec<_> = gains
            .iter()
            .map(|gain| format!("{} {} {}", names.label(gain.account.0), gain.amount, gain.asset.0))
            .collect();
        let changes = if changes.is_empty() { "no balance changes".to_owned() } else { changes.join(", ") };
        words += &format!("\n\nIf {name}:\n{}  In the end: {changes}", run.timeline());
        results.push(json!({"scenario": name, "fulfilled": fulfilled, "steps": run.steps, "changes": gains}));
    }
    global.answer(&json!({"terms": sentences, "scenarios": results}), || words);
    Ok(())
}
