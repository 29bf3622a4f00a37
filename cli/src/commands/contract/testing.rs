//! `syndic contract test`: runs the tests of a contract's file on a ledger in memory.

use super::file::{File, Test, TestStep};
use super::project::module_of;
use crate::commands::agreement::whole_second;
use crate::context::GlobalArguments;
use crate::terms::rehearsal::{Rehearsal, transfer};
use serde_json::json;
use std::collections::BTreeSet;
use std::path::Path;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::terms::{self, Names, bounded, fault, time_or_duration, value};
use syndic_types::families::attestation;
use syndic_types::families::contract::{self, Call, Code, Deposit, Instruction, Refusal, Terms};
use syndic_types::hash::Digest;
use syndic_types::instruction;
use syndic_types::receipt::RefusalReason;

/// Runs an instruction that must be applied.
fn must(run: &mut Rehearsal<'_>, what: String, instruction: impl Into<instruction::Instruction>) -> Result<(), String> {
    run.act(what, instruction).map_err(|failure| failure.error)?.map_err(|reason| run.explain(&reason))
}

fn step(run: &mut Rehearsal<'_>, names: &Names<'_>, contract: Digest, step: &TestStep) -> Result<(), String> {
    match step {
        TestStep::Call { call: method, by, subject, arguments, deposit, times, rejected } => {
            let call = Call {
                by: names.account(by)?,
                method: value("call", method)?,
                arguments: bounded("arguments", arguments.iter().copied().map(Ok))?,
                subject: subject.as_ref().map(|name| names.account(name)).transpose()?,
                deposit: deposit
                    .as_ref()
                    .map(|money| names.money(money))
                    .transpose()?
                    .map(|(asset, amount)| Deposit { asset, amount }),
            };
            (0..times.unwrap_or(1)).try_for_each(|_| {
                let outcome =
                    run.act(format!("{by} calls {method}"), Instruction::Call { contract, call: call.clone() });
                match (outcome.map_err(|failure| failure.error)?, *rejected) {
                    (Ok(()), None) => Ok(()),
                    (Ok(()), Some(code)) => Err(format!("the call succeeded, but should be rejected with code {code}")),
                    (
                        Err(RefusalReason::Contract(Refusal::Failed(contract::Failure::Rejected(code), _))),
                        Some(wanted),
                    ) if code == wanted => Ok(()),
                    (Err(reason), _) => Err(run.explain(&reason)),
                }
            })
        }
        TestStep::Wait { wait } => run.wait_until(time_or_duration(wait, run.now())?).map_err(|failure| failure.error),
        TestStep::Attest { attest, by, value: number } => {
            let publish = attestation::Instruction::Publish {
                by: value("by", by)?,
                topic: value("attest", attest)?,
                value: number.unwrap_or(1),
            };
            must(run, format!("{by} attests {attest:?}"), publish)
        }
        TestStep::Pay { pay, from, to } => must(
            run,
            "a transfer".to_owned(),
            instruction::Instruction::Transfer(transfer((names.account(from)?, names.account(to)?), names.money(pay)?)),
        ),
        TestStep::Expect { expect, change } => {
            let (asset, amount) = names.money(change.trim_start_matches(['+', '-']))?;
            let (wanted, found) = (
                i128::from(amount.get()) * if change.starts_with('-') { -1 } else { 1 },
                run.gain(names.account(expect)?, asset),
            );
            if found == wanted {
                Ok(())
            } else {
                Err(format!(
                    "the available balance of {expect} has changed by {} {asset}, not by {change}",
                    run.signed(found, asset)
                ))
            }
        }
    }
}

fn test(run: &mut Rehearsal<'_>, names: &Names<'_>, (terms, code): (&Terms, &Code), test: &Test) -> Result<(), String> {
    let by = terms.parties.first().ok_or("the contract has no party")?.institution;
    must(run, format!("{by} uploads the module"), Instruction::Upload { by, code: code.clone() })?;
    for party in terms.parties.iter().copied() {
        must(
            run,
            format!("{} signs", names.label(party)),
            Instruction::Sign { terms: terms.clone(), party, keys: run.keys() },
        )?;
    }
    (1..).zip(&test.steps).try_for_each(|(number, each): (u32, _)| {
        step(run, names, terms.id(), each).map_err(|reason| format!("step {number}: {reason}"))
    })
}

pub(super) fn run(global: &GlobalArguments, path: &Path, is_verbose: bool) -> Result<(), Failure> {
    let (file, assets): (File, _) = terms::read(path)?;
    let names = Names {
        accounts: &file.accounts,
        book: &AssetBook::with(&assets),
        now: whole_second(syndic_back_office::clock::now()),
    };
    let code = module_of(&file, path)?;
    let terms = file.terms(&names, &code).map_err(|reason| fault(path, reason))?;
    let named = file
        .accounts
        .keys()
        .map(|name| names.account(name))
        .collect::<Result<Vec<_>, _>>()
        .map_err(|reason| fault(path, reason))?;
    let accounts: BTreeSet<_> = named.into_iter().chain(terms.parties.iter().copied()).collect();
    let attester = |step: &TestStep| if let TestStep::Attest { by, .. } = step { by.parse().ok() } else { None };
    let institutions: Vec<_> = file.test.iter().flat_map(|test| &test.steps).filter_map(attester).collect();
    let only_start = [Test { name: "the parties can sign it".to_owned(), steps: Vec::new() }];
    let (mut words, mut results, mut failed) = (String::new(), Vec::new(), 0);
    for each in if file.test.is_empty() { only_start.as_slice() } else { &file.test } {
        let mut run = Rehearsal::new(&names, &accounts, &institutions, &assets);
        let error = test(&mut run, &names, (&terms, &code), each).err();
        failed += usize::from(error.is_some());
        words += &error
            .as_ref()
            .map_or_else(|| format!("ok      {}\n", each.name), |error| format!("FAILED  {}: {error}\n", each.name));
        words.extend((is_verbose || error.is_some()).then(|| run.timeline()));
        results.push(json!({"name": each.name, "passed": error.is_none(), "error": error, "steps": run.steps}));
    }
    let passed = results.len() - failed;
    global.answer(&json!({"passed": passed, "failed": failed, "tests": results}), || {
        format!("{words}{passed} passed, {failed} failed")
    });
    if failed == 0 { Ok(()) } else { Err(Failure::reported(Exit::Refused)) }
}
