//! `syndic scheduled`: payment files that wait in the ledger for approval or for their date.

use crate::context::{GlobalArguments, has_protocol_4};
use crate::submission::acting::{Signed, SigningArguments, act_signed};
use clap::{Args, Subcommand};
use serde::Serialize;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar::paying_zone;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::outbound::Listed;
use syndic_back_office::pay_file::stored_files::{self, FileSummary};
use syndic_client::api::families::payout::stored::{DirectedFile, StoredFileStatus, StoredLine};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::families::payout::{self, PayoutId};
use syndic_types::instruction::{Actor, Instruction, PaymentId};

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum ScheduledCommand {
    /// List an account's stored payment files
    List {
        /// Payer's account; for direct debits, the creditor's
        account: AccountId,
    },
    /// Show a stored payment file
    Show {
        #[command(flatten)]
        name: Name,
        /// Also list every line with its status, checked against the file's Merkle root
        #[arg(long)]
        lines: bool,
    },
    /// Cancel the unpaid lines of a stored file; the payer signs, or any one of its keys until the file is approved
    Cancel(Box<Cancel>),
}

#[derive(Debug, Args)]
pub(crate) struct Name {
    /// The stored file's id, as `syndic pay-file` and `syndic scheduled list` print it
    file: PaymentId,
    /// Payer's account; for direct debits, the creditor's
    #[arg(long, value_name = "ACCOUNT")]
    payer: AccountId,
}

#[derive(Debug, Args)]
pub(crate) struct Cancel {
    #[command(flatten)]
    name: Name,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Serialize)]
struct Answer {
    #[serde(flatten)]
    file: FileSummary,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lines: Vec<StoredLine>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    outbound: Vec<Listed>,
}

pub(crate) async fn run(global: &GlobalArguments, command: &ScheduledCommand) -> Result<(), Failure> {
    let client = global.client()?;
    if !has_protocol_4(&client).await? {
        return Err(Failure::usage("stored files need protocol 4, which is not in force on this network"));
    }
    let (book, zone) = (AssetBook::load(&client).await?, paying_zone());
    match command {
        ScheduledCommand::List { account } => {
            let found = client.directed_files(*account, None).await?;
            let files: Vec<FileSummary> = found.iter().map(|file| FileSummary::of(file, &book, &zone)).collect();
            stored_files::note_paid(&client, &files).await?;
            global.answer(&serde_json::json!({ "files": files }), || match files.is_empty() {
                true => format!("{account} has no stored files"),
                false => stored_files::list(&files),
            });
        }
        ScheduledCommand::Show { name, lines: with_lines } => {
            let (file, mut lines) = (name.fetch(&client).await?, Vec::new());
            if *with_lines {
                let header = file.read_header().map_err(Failure::usage)?;
                lines = stored_files::checked_lines(&client, file.id(), &header).await?;
            }
            let deliveries = stored_files::deliveries(&client, &lines).await?;
            let outbound = deliveries.iter().map(Listed::of).collect();
            let answer = Answer { file: FileSummary::of(&file, &book, &zone), lines, outbound };
            stored_files::note_paid(&client, std::slice::from_ref(&answer.file)).await?;
            global.answer(&answer, || match answer.lines.is_empty() {
                true => answer.file.text(),
                false => {
                    format!(
                        "{}\n\n{}",
                        answer.file.text(),
                        stored_files::lines_text(Actor::Account(name.payer), &answer.lines, &deliveries, &book)
                    )
                }
            });
        }
        ScheduledCommand::Cancel(cancel) => {
            cancel.send(global, &client, &book).await?;
            let file = FileSummary::of(&cancel.name.fetch(&client).await?, &book, &zone);
            global.answer_done(&file, || file.text());
        }
    }
    Ok(())
}

impl Name {
    async fn fetch(&self, client: &Client) -> Result<DirectedFile, Failure> {
        let found = client.directed_file(PayoutId { payer: self.payer, opened: self.file }).await?;
        found.ok_or_else(|| {
            Failure::usage(format!("{} has no stored file {}", self.payer, self.file))
                .hint(format!("`syndic scheduled list {}` lists its files", self.payer))
        })
    }
}

impl Cancel {
    async fn send(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let file = self.name.fetch(client).await?;
        if file.status == StoredFileStatus::Completed {
            let error = format!("the file has already run: {} payments were made, {} refused", file.paid, file.refused);
            let hint = "`syndic recall` asks a payee to return a payment";
            return Err(Failure::new(Exit::Refused, error).hint(hint).code("payout_final"));
        }
        if !file.status.is_live() {
            return Ok(());
        }
        let signing = &SigningArguments { is_idempotent: true, ..self.signing.clone() };
        let (keys, mut instructions) =
            (signing.keys()?, vec![Instruction::from(payout::Instruction::Cancel(file.id()))]);
        if let Some(key) = keys.first().filter(|_| signing.for_approval.is_none()) {
            instructions.extend(stored_files::rejection(client, &file, key.public()).await?);
        }
        let global = if signing.is_deferred() { global.clone() } else { global.quiet() };
        let sent = act_signed(&global, client, &Signed { signing, keys, secret: None }, book, instructions).await;
        let hint = "a scheduled file needs the payer's full threshold: pass --key for each key, or add --for-approval REFERENCE";
        sent.map(drop).map_err(|failure| match file.status {
            StoredFileStatus::Scheduled | StoredFileStatus::Running => failure.hint_for("unauthorised", hint),
            _ => failure,
        })
    }
}
