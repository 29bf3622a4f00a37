//! `syndic request`: ask for a payment, and pay what is asked for.

mod checkout;
mod tenders;

use super::other_ledger;
use crate::context::{GlobalArguments, amount_text, pages_url};
use crate::submission::acting::{SigningArguments, act, act_for_id, with_reference};
use crate::submission::retrying::place_in;
use crate::terminal::output;
use clap::{Args, Subcommand};
use qrcode::QrCode;
use qrcode::render::unicode::Dense1x2;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::offer::parse_id;
use syndic_client::api::request::{PaymentRequest, RequestStatus};
use syndic_client::client::Client;
use syndic_client::time_text::{self, duration};
use syndic_types::account::AccountId;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::intended::Intended;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::PaymentKind;
use syndic_types::request as types;

/// Create and pay payment requests
#[derive(Debug, Subcommand)]
pub(crate) enum RequestCommand {
    /// Create a payment request and print the link for paying it
    Create(Create),
    /// List the payment requests that an account has sent or received
    List {
        /// Account id
        account: String,
    },
    /// Show a payment request and who paid it
    Show {
        /// Request link or id
        request: String,
    },
    /// Show the terms and the outcome of a request or checkout: open, done, expired or cancelled
    Outcome {
        /// Request link or id
        request: String,
    },
    /// Pay a payment request
    Pay(Pay),
    /// Make the hold, grant the mandate or change the plan that a checkout asks for
    Accept {
        /// Request link or id
        request: String,
        /// Payer's account
        #[arg(long, value_name = "ACCOUNT")]
        by: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Refund a paid request: first to its gift cards, then as money, and last its vouchers
    Refund(tenders::Refund),
    /// Cancel a payment request
    Cancel {
        /// Request link or id
        request: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
}

/// Create a payment request and print the link for paying it
#[derive(Debug, Args)]
pub(crate) struct Create {
    /// Asset code, such as EUR
    asset: String,
    /// Amount requested; if omitted, the payer chooses the amount
    #[arg(value_parser = amount_text)]
    amount: Option<String>,
    /// Payee's account
    #[arg(long, value_name = "ACCOUNT")]
    to: String,
    /// Allow only this account to pay the request
    #[arg(long, value_name = "ACCOUNT")]
    from: Option<String>,
    /// Number of times the request can be paid; 0 for unlimited
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    times: u32,
    /// Validity period, such as 30m, 12h or 7d
    #[arg(long = "for", default_value = "7d", value_name = "TIME", value_parser = duration)]
    lasts: u64,
    /// Invoice number
    #[arg(long, value_name = "NUMBER", default_value = "", hide_default_value = true)]
    invoice: String,
    /// Note shown to the payer
    #[arg(long, default_value = "", hide_default_value = true)]
    note: String,
    /// Base URL of the web pages used in the link; defaults to the node's public URL, or else to the node's URL
    #[arg(long, env = "SYNDIC_PAGES", value_name = "URL")]
    pages: Option<String>,
    #[command(flatten)]
    checkout: checkout::CheckoutArguments,
    #[command(flatten)]
    signing: SigningArguments,
}

/// Pay a payment request
#[derive(Debug, Args)]
pub(crate) struct Pay {
    /// Request link or id
    request: String,
    /// Payer's account
    #[arg(long, value_name = "ACCOUNT")]
    by: String,
    /// Amount to pay, if the request has no fixed amount
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    amount: Option<String>,
    /// Voucher or gift card that pays a part, if the request accepts vouchers; up to three
    #[arg(long, value_name = "ASSET", conflicts_with = "amount")]
    voucher: Vec<String>,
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
                let mut rows = table(["request", "payee", "amount", "note", "expires"]);
                for request in &list.requests {
                    let until = time_text::utc(Timestamp::new(request.until.0));
                    let (to, note) = (request.to.clone(), request.note.clone().unwrap_or_default());
                    rows.add_row([request.request.clone(), to, amount_of(request, &book), note, until]);
                }
                if list.requests.is_empty() { "no open payment requests".to_owned() } else { text(&rows) }
            });
            Ok(())
        }
        RequestCommand::Show { request } => {
            let (request, _) = find(&client, request).await?;
            global.answer(&request, || describe(&request, &book));
            Ok(())
        }
        RequestCommand::Refund(refund) => refund.run(global, &client, &book).await,
        RequestCommand::Pay(pay) if !pay.voucher.is_empty() => tenders::pay(global, &client, &book, pay).await,
        RequestCommand::Pay(pay) => {
            let id = id_of(&pay.request)?;
            let (request, is_elsewhere) = find(&client, &pay.request).await?;
            let amount = match (&pay.amount, request.amount) {
                (Some(amount), _) => book.amount(amount, &request.asset)?,
                (None, Some(amount)) => Amount::new(amount.0),
                (None, None) => {
                    return Err(Failure::usage("this request has no fixed amount: specify one with --amount"));
                }
            };
            let by = parse("--by", &pay.by)?;
            if is_elsewhere {
                return other_ledger::pay_request(global, (&client, &book), &pay.signing, &request, (by, amount)).await;
            }
            let pays = payment_of(&request, by, amount)?;
            let instruction = Instruction::RequestPay { request: id, by, amount };
            act(
                global,
                &client,
                &SigningArguments { pays, ..pay.signing.clone() },
                &book.paying_in(&request.asset),
                vec![instruction],
            )
            .await
        }
        RequestCommand::Outcome { request } => {
            let found = client.checkout(&id_of(request)?.to_string()).await?;
            global.answer(&found, || checkout::describe(&found, &book));
            Ok(())
        }
        RequestCommand::Accept { request, by, signing } => {
            let id = id_of(request)?;
            let offered = client.checkout(&id.to_string()).await;
            if other_ledger::is_missing(&offered) && other_ledger::of_link(&client, request).await?.is_some() {
                return Err(Failure::usage("a checkout for a hold or a mandate works only on its own ledger")
                    .hint("ask the shop for a payment request, or use `syndic mandate grant`"));
            }
            let instructions = checkout::acceptance(&client, id, &offered?, parse("--by", by)?).await?;
            act(global, &client, signing, &book, instructions).await
        }
        RequestCommand::Cancel { request, signing } => {
            let instruction = Instruction::RequestCancel { request: id_of(request)? };
            act(global, &client, signing, &book, vec![instruction]).await
        }
    }
}

/// The payment of a request, for the duplicate check. The ledger refuses a request that is over, and one that can be paid again is
/// meant to be.
pub(super) fn payment_of(request: &PaymentRequest, by: AccountId, amount: Amount) -> Result<Option<Intended>, Failure> {
    let (to, asset) = (parse("payee", &request.to)?, parse("asset", &request.asset)?);
    let payment = Intended::new(PaymentKind::Request, by, Some(to), asset, Some(amount));
    let is_new = request.status == RequestStatus::Open && request.paid == 0;
    Ok(request.reference.as_deref().filter(|_| is_new).map(|invoice| payment.described(invoice, "")))
}

/// The request of a link or an id, and whether it is on another ledger.
async fn find(client: &Client, link: &str) -> Result<(PaymentRequest, bool), Failure> {
    let id = id_of(link)?;
    let found = client.request(&id).await;
    if other_ledger::is_missing(&found)
        && let Some(other) = other_ledger::of_link(client, link).await?
    {
        return Ok((other.request(&id).await?, true));
    }
    Ok((found?, false))
}

/// The id, which stands in a link behind `#pay=`.
fn id_of(text: &str) -> Result<PaymentId, Failure> {
    let id = text.rsplit_once("#pay=").map_or(text, |(_, id)| id);
    parse_id(id)
        .map_err(|reason| Failure::usage(reason).hint("copy the whole link; some applications cut it off at the #"))
}

async fn make(global: &GlobalArguments, client: &Client, book: &AssetBook, create: &Create) -> Result<(), Failure> {
    let signing = with_reference(client, &create.signing).await?;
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
    let offer = create.checkout.offer(request.to)?;
    let page = if offer.is_some() { "checkout" } else { "wallet" };
    let page = format!("{}/{page}", pages_url(client, create.pages.as_deref()).await);
    let signing = SigningArguments { request_page: Some(page.clone()), ..signing };
    let instructions: Vec<_> = [Instruction::RequestCreate(Box::new(request))].into_iter().chain(offer).collect();
    let id = act_for_id(global, client, &signing, book, instructions).await?;
    if !global.json {
        let link = format!("{page}#pay={id}:{}", place_in(client, &signing, &id).await?);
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
        None => format!("any amount of {}", request.asset),
    }
}

fn describe(request: &PaymentRequest, book: &AssetBook) -> String {
    let time = |time: u64| time_text::utc(Timestamp::new(time));
    let label = request.to_label.as_ref().map(|label| format!(" \"{label}\"")).unwrap_or_default();
    let from = request.from.as_ref().map(|from| format!(" from {from}")).unwrap_or_default();
    let status = match request.status {
        RequestStatus::Open => format!("open until {}", time(request.until.0)),
        RequestStatus::Paid => "paid".to_owned(),
        RequestStatus::Over => "expired or cancelled".to_owned(),
    };
    let invoice = request.reference.as_ref().map(|number| format!("\n  invoice {number}")).unwrap_or_default();
    let note = request.note.as_ref().map(|note| format!("\n  {note}")).unwrap_or_default();
    let paid = match (&request.paid_by, request.paid_at) {
        (Some(by), Some(at)) => format!("\n  paid {} time(s), most recently by {by} at {}", request.paid, time(at.0)),
        _ => String::new(),
    };
    format!("{}{label} requests {}{from}: {status}{invoice}{note}{paid}", request.to, amount_of(request, book))
}
