//! `syndic request`: ask for a payment, and pay what is asked for.

use crate::acting::{SigningArguments, act, act_for_id, parse, with_reference};
use crate::context::{AssetBook, GlobalArguments, amount_text};
use crate::failure::Failure;
use crate::output;
use crate::showing::{table, text};
use clap::{Args, Subcommand};
use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;
use syndic_client::api::offer::parse_id;
use syndic_client::api::request::{PaymentRequest, RequestStatus};
use syndic_client::client::Client;
use syndic_client::time_text::{self, duration};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::request as types;

/// Ask for a payment by a link, and pay what is asked for
#[derive(Debug, Subcommand)]
pub(crate) enum RequestCommand {
    /// Ask for a payment, and get the link for it: whoever opens it can pay
    Create(Create),
    /// What an account asks for, and is asked for
    List {
        /// Whose
        account: String,
    },
    /// One request, and who paid it
    Show {
        /// The link, or its id
        request: String,
    },
    /// Pay what is asked for
    Pay(Pay),
    /// Take a request back
    Cancel {
        /// The link, or its id
        request: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

/// Ask for a payment, and get the link for it: whoever opens it can pay
#[derive(Debug, Args)]
pub(crate) struct Create {
    /// In what, such as EUR
    asset: String,
    /// How much; the payer decides if it is not given
    #[arg(value_parser = amount_text)]
    amount: Option<String>,
    /// Who is paid
    #[arg(long, value_name = "ACCOUNT")]
    to: String,
    /// Only this account can pay it
    #[arg(long, value_name = "ACCOUNT")]
    from: Option<String>,
    /// How often it can be paid; 0 for as often as anybody wants
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    times: u32,
    /// For how long: 30m, 12h or 7d
    #[arg(long = "for", default_value = "7d", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// The number of the invoice
    #[arg(long, value_name = "NUMBER", default_value = "", hide_default_value = true)]
    invoice: String,
    /// What it is for
    #[arg(long, default_value = "", hide_default_value = true)]
    note: String,
    /// The address of the page that the link opens; the node's own if it is not given
    #[arg(long, env = "SYNDIC_PAGES", value_name = "URL")]
    pages: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Pay what is asked for
#[derive(Debug, Args)]
pub(crate) struct Pay {
    /// The link, or the request's id
    request: String,
    /// Who pays
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// How much, where the payer decides
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    amount: Option<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &RequestCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let book = AssetBook::load(&client).await?;
    match command {
        RequestCommand::Create(create) => make(global, &client, &book, create).await,
        RequestCommand::List { account } => {
            let list = client.requests(account).await?;
            global.answer(&list, || {
                let mut rows = table(["request", "to", "amount", "for", "until"]);
                for request in &list.requests {
                    let until = time_text::utc(Timestamp::new(request.until.0));
                    let (to, note) = (request.to.clone(), request.note.clone().unwrap_or_default());
                    rows.add_row([request.request.clone(), to, amount_of(request, &book), note, until]);
                }
                if list.requests.is_empty() { "nobody asks for anything now".to_owned() } else { text(&rows) }
            });
            Ok(())
        }
        RequestCommand::Show { request } => {
            let request = client.request(&id_of(request)?).await?;
            global.answer(&request, || describe(&request, &book));
            Ok(())
        }
        RequestCommand::Pay(pay) => {
            let id = id_of(&pay.request)?;
            let request = client.request(&id).await?;
            let amount = match (&pay.amount, request.amount) {
                (Some(amount), _) => book.amount(amount, &request.asset)?,
                (None, Some(amount)) => syndic_types::numbers::Amount::new(amount.0),
                (None, None) => return Err(Failure::usage("the payer decides how much: say it with --amount")),
            };
            let instruction = Instruction::RequestPay { request: id, by: parse("--by", &pay.by)?, amount };
            act(global, &client, &pay.signing, &book, vec![instruction]).await
        }
        RequestCommand::Cancel { request, signing } => {
            let instruction = Instruction::RequestCancel { request: id_of(request)? };
            act(global, &client, signing, &book, vec![instruction]).await
        }
    }
}

/// The id, which stands in a link behind `#pay=`.
fn id_of(text: &str) -> Result<PaymentId, Failure> {
    let id = text.rsplit_once("#pay=").map_or(text, |(_, id)| id);
    parse_id(id).map_err(|reason| Failure::usage(reason).hint("copy the whole link; some programs cut it off at #"))
}

async fn make(global: &GlobalArguments, client: &Client, book: &AssetBook, create: &Create) -> Result<(), Failure> {
    let signing = with_reference(&create.signing)?;
    let request = types::PaymentRequest {
        to: parse("--to", &create.to)?,
        asset: parse("asset", &create.asset)?,
        amount: create.amount.as_ref().map(|amount| book.amount(amount, &create.asset)).transpose()?,
        from: create.from.as_ref().map(|from| parse("--from", from)).transpose()?,
        times: Some(create.times).filter(|times| *times > 0),
        until: signing.begun().saturating_add(create.lasts),
        reference: parse("--invoice", &create.invoice)?,
        note: parse("--note", &create.note)?,
    };
    let instruction = Instruction::RequestCreate(Box::new(request));
    let id = act_for_id(global, client, &signing, book, vec![instruction]).await?;
    if !global.json {
        let pages = create.pages.as_deref().unwrap_or_else(|| client.node()).trim_end_matches('/');
        let link = format!("{pages}/wallet#pay={id}:0");
        if let Ok(code) = QrCode::new(link.as_bytes()) {
            output::note(format_args!("{}", code.render::<Dense1x2>().build()));
        }
        output::note(format_args!("link:  {link}"));
    }
    Ok(())
}

fn amount_of(request: &PaymentRequest, book: &AssetBook) -> String {
    match request.amount {
        Some(amount) => book.text(amount.0, &request.asset),
        None => format!("any {}", request.asset),
    }
}

fn describe(request: &PaymentRequest, book: &AssetBook) -> String {
    let time = |time: u64| time_text::utc(Timestamp::new(time));
    let label = request.to_label.as_ref().map(|label| format!(" \"{label}\"")).unwrap_or_default();
    let from = request.from.as_ref().map(|from| format!(" from {from}")).unwrap_or_default();
    let status = match request.status {
        RequestStatus::Open => format!("open until {}", time(request.until.0)),
        RequestStatus::Paid => "paid".to_owned(),
        RequestStatus::Over => "over".to_owned(),
    };
    let invoice = request.reference.as_ref().map(|number| format!("\n  invoice {number}")).unwrap_or_default();
    let note = request.note.as_ref().map(|note| format!("\n  {note}")).unwrap_or_default();
    let paid = match (&request.paid_by, request.paid_at) {
        (Some(by), Some(at)) => format!("\n  paid {} times, last by {by} at {}", request.paid, time(at.0)),
        _ => String::new(),
    };
    format!("{}{label} asks for {}{from}: {status}{invoice}{note}{paid}", request.to, amount_of(request, book))
}
