//! `syndic interbank direct`: decrypt a payment between an account of the shared ledger and a bank's customer.

use crate::context::GlobalArguments;
use crate::signing::sealing::load_keys;
use clap::Args;
use serde_json::json;
use std::path::PathBuf;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::interbank::direct::{not_a_reader, not_shown, sealed_at};
use syndic_client::api::families::direct::views::{DepositState, DepositStatus};
use syndic_client::client::Client;
use syndic_client::interbank::direct::{OpenDeposit, open_credit};
use syndic_client::interbank::{LineDocument, OpenError, Party};
use syndic_types::families::direct::{Event, Instruction};
use syndic_types::instruction::PaymentId;

#[derive(Debug, Args)]
pub(crate) struct Direct {
    /// A deposit or a direct credit on the shared ledger, as TRANSACTION:INSTRUCTION
    #[arg(value_parser = crate::terminal::arguments::single_payment)]
    payment: PaymentId,
    /// Key file of a sealing key of either bank or of its auditor; repeat for earlier keys. Without one, only the outcome is shown
    #[arg(long, value_name = "FILE")]
    sealing_key: Vec<PathBuf>,
}

/// The state of a credit, and its reason code.
async fn credit_outcome(client: &Client, id: PaymentId) -> Result<(&'static str, Option<String>), Failure> {
    let status = client.transaction(id.transaction, None, Duration::ZERO).await?;
    for (index, event) in client.direct_events(&status.events)? {
        if let (true, Event::Credited { code, .. }) = (index == id.instruction, event) {
            return Ok((if code.is_some() { "rejected" } else { "accepted" }, code.map(|code| code.to_string())));
        }
    }
    Err(not_shown(id))
}

fn deposit_outcome(deposit: &DepositStatus) -> (&'static str, Option<String>) {
    let state = match deposit.status {
        DepositState::Open => "open",
        DepositState::Accepted => "accepted",
        DepositState::Rejected => "rejected",
    };
    (state, deposit.code.as_ref().filter(|_| deposit.status == DepositState::Rejected).map(|code| code.0.to_string()))
}

pub(super) async fn run(global: &GlobalArguments, command: &Direct) -> Result<(), Failure> {
    let (client, keys, id) = (global.client()?, load_keys(&command.sealing_key)?, command.payment);
    let (deposit, book) = (client.deposit(id).await?, AssetBook::load(&client).await?);
    let (state, code) = match &deposit {
        Some(deposit) => deposit_outcome(deposit),
        None => credit_outcome(&client, id).await?,
    };
    let reason = code.as_ref().map(|code| format!(" ({code})")).unwrap_or_default();
    let mut text =
        vec![format!("{} {id}: {state}{reason}", if deposit.is_some() { "deposit" } else { "direct credit" })];
    if let Some(own) = &deposit {
        text.extend(
            (own.returned.0 > 0)
                .then(|| format!("{} was returned", book.text(own.returned.0, own.currency.0.as_str()))),
        );
        text.extend(own.recalled.then(|| "a recall awaits its answer".to_owned()));
        text.extend(own.refusal.as_ref().map(|code| format!("its recall or pull was declined ({})", code.0)));
    }
    let mut document = None;
    if !keys.is_empty() {
        let (chain, deposit) = (client.chain().await?, deposit.as_ref().map(OpenDeposit::from));
        let sealed = sealed_at(&client, deposit.map_or(id, |own| own.sealed)).await?;
        let (currency, opened) = match (deposit, &sealed) {
            (Some(own), _) => (own.currency, own.open(chain, &sealed, &keys)),
            (None, Instruction::Credit { currency, .. }) => (*currency, open_credit(chain, &sealed, &keys)),
            (None, _) => return Err(not_shown(id)),
        };
        let line = opened.map_err(|error| match error {
            OpenError::NoKey => not_a_reader(id),
            _ => Failure::new(Exit::Refused, format!("the sealed line of {id} ({state}) is invalid: {error}")),
        })?;
        let party = |party: &Party| format!("{} {:?}", party.account, party.name.as_str());
        let amount = book.text(line.amount.get(), currency.as_str());
        text.push(format!("{} of {amount} from {} to {}", line.kind.name(), party(&line.payer), party(&line.payee)));
        text.push(format!(
            "UETR {}, end-to-end id {:?}, text {:?}",
            line.uetr,
            line.end_to_end_id.as_str(),
            line.remittance.as_str()
        ));
        document = Some(LineDocument::of(&line, currency));
    }
    let report =
        json!({"payment": id.to_string(), "state": state, "reason_code": code, "deposit": deposit, "line": document});
    global.answer(&report, || text.join("\n  "));
    Ok(())
}
