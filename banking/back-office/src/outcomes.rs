//! What a transaction's events say, in words, and the id of what it made.

use crate::assets::AssetBook;
use serde::Serialize;
use syndic_client::api::families::agreement::{AgreementChange, ClauseOutcome};
use syndic_client::api::families::contract::ContractChange;
use syndic_client::api::families::{EventDetail, ReceiptEvent, agreement, contract, fx, settlement};
use syndic_client::api::number::Whole;
use syndic_client::api::text::{AssetText, DigestText};
use syndic_types::families::{agreement as own_agreement, contract as own_contract};
use syndic_types::instruction::Instruction;

/// The id by which later commands name what an instruction made.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Made {
    Agreement(DigestText),
    Contract(DigestText),
    Module(DigestText),
}

impl Made {
    /// An extension cancels one agreement and signs another, which is the one that it made.
    pub fn of(instructions: &[Instruction]) -> Option<Self> {
        let is_signature = |each: &&Instruction| matches!(each, Instruction::Agreement(own) if matches!(**own, own_agreement::Instruction::Sign { .. }));
        instructions.iter().filter(is_signature).chain(instructions).find_map(Self::by)
    }

    fn by(instruction: &Instruction) -> Option<Self> {
        match instruction {
            Instruction::Agreement(own) => Some(Self::Agreement(DigestText(own.agreement()))),
            Instruction::Contract(own) => match &**own {
                own_contract::Instruction::Upload { code, .. } => {
                    Some(Self::Module(DigestText(own_contract::code_hash(code))))
                }
                own_contract::Instruction::Sign { terms, .. } => Some(Self::Contract(DigestText(terms.id()))),
                _ => None,
            },
            _ => None,
        }
    }
}

/// A signature without its terms, which the signer has just read.
pub fn short_meaning(instruction: &Instruction) -> Option<String> {
    match instruction {
        Instruction::Agreement(own) => match &**own {
            own_agreement::Instruction::Sign { terms, party, .. } => {
                Some(format!("{party} signs agreement {}", terms.id()))
            }
            _ => None,
        },
        Instruction::Contract(own) => match &**own {
            own_contract::Instruction::Sign { terms, party, .. } => {
                Some(format!("{party} signs contract {}", terms.id()))
            }
            _ => None,
        },
        _ => None,
    }
}

/// What events add to the instructions that caused them.
pub fn told(events: &[ReceiptEvent], book: &AssetBook) -> Vec<String> {
    let money = |amount: &Whole, asset: &AssetText| book.text(amount.0, asset.0.as_str());
    let one = |event: &ReceiptEvent| {
        Some(match &event.detail {
            EventDetail::Agreement(agreement::EventJson::Changed { change, .. }) => match change {
                AgreementChange::Activated => "all parties have signed, and the funds are reserved".to_owned(),
                AgreementChange::Completed | AgreementChange::Cancelled => format!("the agreement is {}", word(change)),
                _ => return None,
            },
            EventDetail::Agreement(agreement::EventJson::Decided { clause, decision, failure, .. }) => {
                let cause = failure.as_ref().map(|failure| format!(" ({})", failure.message())).unwrap_or_default();
                format!("clause {clause} {}{cause}", decision_text(*decision))
            }
            EventDetail::Contract(contract::EventJson::Changed { stage, .. }) => match stage {
                ContractChange::Activated => "all parties have signed".to_owned(),
                ContractChange::Completed | ContractChange::Cancelled | ContractChange::Stalled => {
                    format!("the contract is {}", word(stage))
                }
                _ => return None,
            },
            EventDetail::Contract(contract::EventJson::Ran { fuel, logs, error, .. }) => {
                let logs: String = logs.iter().map(|log| format!(", {:?} = {}", log.name.0, log.value)).collect();
                format!(
                    "the code {} with {fuel} units of fuel{logs}",
                    error.as_ref().map_or_else(|| "ran".to_owned(), |error| format!("failed ({error})"))
                )
            }
            EventDetail::Fx(fx::EventJson::Paid { from_asset, paid, to_asset, received, .. }) => {
                format!("{} bought {}", money(paid, from_asset), money(received, to_asset))
            }
            EventDetail::Settlement(settlement::EventJson::Queued { debtor, number, count, .. }) => match count {
                1 => format!("queued as obligation {number} of {}", debtor.0),
                _ => format!(
                    "queued as obligations {number} to {} of {}",
                    number.0.saturating_add(u64::from(*count)).saturating_sub(1),
                    debtor.0
                ),
            },
            EventDetail::Settlement(settlement::EventJson::Closed { currency, cycle, positions }) => {
                let member = |own: &settlement::SettlementPosition| {
                    let paid = money(&own.paid, currency);
                    let received = money(&own.received, currency);
                    format!(
                        "\n    {} paid {paid} and received {received}; obligations: {} settled, {} still queued",
                        own.account.0, own.settled, own.queued
                    )
                };
                format!("cycle {cycle} of {} closed:{}", currency.0, positions.iter().map(member).collect::<String>())
            }
            _ => return None,
        })
    };
    events.iter().filter_map(one).collect()
}

pub const fn decision_text(outcome: ClauseOutcome) -> &'static str {
    match outcome {
        ClauseOutcome::Open => "is open",
        ClauseOutcome::Blocked => "is blocked, and will be tried again",
        ClauseOutcome::Performed => "is performed",
        ClauseOutcome::Lapsed => "reached its deadline, and took its other branch",
        ClauseOutcome::Divided => "was divided by the arbiter",
        ClauseOutcome::Returned => "paid nothing, and its funds are released",
    }
}

/// The name that JSON gives a value, such as `active`.
pub fn word(value: &impl Serialize) -> String {
    serde_json::json!(value).as_str().unwrap_or_default().to_owned()
}
