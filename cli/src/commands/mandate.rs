//! `syndic mandate`: direct debits.

mod granting;
mod listing;
mod owed;
mod pulling;

use super::pay_file::{self, PayFile, Purpose};
use super::standing_order::moment;
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act};
use clap::{Args, Subcommand};
use granting::{Grant, LimitArguments};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::calendar::ZONE_VARIABLE;
use syndic_back_office::clock::now;
use syndic_back_office::failure::parse;
use syndic_back_office::failure::{Exit, Failure};
use syndic_client::api::families::mandate::{MANDATES, MandatePage, MandatesQuery};
use syndic_client::api::text::{AccountText, IdText};
use syndic_client::client::Client;
use syndic_client::routing::Route;
use syndic_client::tasks::keys::order_of_command;
use syndic_rules::period::Zone;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::Period;
use syndic_types::families::mandate::{Action, Collect, Instruction, MandateId};
use syndic_types::instruction::{Order, PaymentId};

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum MandateCommand {
    /// Let a creditor collect from an account; the payer signs
    Grant(Box<Grant>),
    /// Replace the limits of a mandate; the payer signs
    Amend {
        #[command(flatten)]
        name: Name,
        #[command(flatten)]
        limits: LimitArguments,
    },
    /// Announce a collection; the creditor signs
    Announce {
        #[command(flatten)]
        due: Due,
        /// Date or time from which it can be collected, for three days, such as 2027-02-01 (UTC) or 2027-02-01T09:00+08:00
        #[arg(long = "due", value_name = "DATE")]
        date: String,
    },
    /// Refuse an announced collection; the payer signs
    Refuse {
        #[command(flatten)]
        name: Name,
        #[command(flatten)]
        order: OrderKey,
    },
    /// Collect an amount, once per run and order id; the creditor signs
    Collect {
        #[command(flatten)]
        due: Due,
        /// Sub-merchant that receives the money [default: the creditor]
        #[arg(long, value_name = "ACCOUNT")]
        to: Option<AccountId>,
        /// Asset code; needed if the payer is on another bank's private ledger [default: the mandate's]
        #[arg(long)]
        asset: Option<AssetCode>,
        /// The creditor's reference
        #[arg(long, value_name = "ID")]
        end_to_end_id: Option<String>,
        /// Text for the payer
        #[arg(long)]
        remittance: Option<String>,
    },
    /// Collect the direct debits in a pain.008, CSV or xlsx file, each exactly once; the creditor's keys sign
    CollectFile {
        #[command(flatten)]
        file: Box<PayFile>,
        /// Platform that collects for the file's payees [default: each payee collects for itself]
        #[arg(long, value_name = "ACCOUNT")]
        creditor: Option<AccountId>,
    },
    /// Stop collections for now; the payer signs
    Pause(Name),
    /// Allow collections again; the payer signs
    Resume(Name),
    /// End a mandate; the payer signs
    Revoke {
        #[command(flatten)]
        name: Name,
        /// The creditor signs instead
        #[arg(long)]
        by_creditor: bool,
    },
    /// Take a collection back, within eight weeks; the payer signs
    Refund {
        #[command(flatten)]
        name: Name,
        /// The collection's transaction id, as `syndic payments` shows it
        #[arg(value_parser = crate::terminal::arguments::single_payment)]
        payment: PaymentId,
    },
    /// Limit what all mandates of an account collect together; the account signs
    Ceiling {
        /// Payer's account
        account: AccountId,
        /// The most per period, such as 500.00, or `none` to remove the ceiling
        #[arg(allow_negative_numbers = true, value_parser = amount_text)]
        amount: String,
        /// Asset code
        asset: AssetCode,
        /// Calendar period: day, week, fortnight, month, quarter, half-year or year
        #[arg(long, value_name = "PERIOD", default_value = "month")]
        per: Period,
        /// Time zone in which periods begin; its present offset is used
        #[arg(long, value_name = "ZONE", default_value = "UTC", allow_hyphen_values = true)]
        #[arg(env = ZONE_VARIABLE)]
        timezone: Zone,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Guarantee the refunds that a creditor cannot pay; its institution and the paying account sign
    Guarantee {
        /// The creditor's account
        creditor: AccountId,
        /// The most that the guarantee pays from now on, in total; 0 withdraws it, which only the institution signs
        #[arg(allow_negative_numbers = true, value_parser = amount_text)]
        amount: String,
        /// Asset code
        asset: AssetCode,
        /// The account that pays
        #[arg(long, value_name = "ACCOUNT")]
        from: AccountId,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// List mandates, with what is left of their limits and what is announced
    List(listing::List),
    /// List the refunds that a private ledger's guarantee account has paid and not got back
    Owed,
}

/// The name of a mandate, and who signs.
#[derive(Debug, Args)]
pub(crate) struct Name {
    /// Reference that names the mandate between payer and creditor, such as a contract number
    mandate: String,
    /// Account that is debited
    #[arg(long, value_name = "ACCOUNT")]
    payer: AccountId,
    /// Account that collects
    #[arg(long, value_name = "ACCOUNT")]
    creditor: AccountId,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Debug, Args)]
pub(crate) struct OrderKey {
    /// Label of the collection run, such as 2026-11
    #[arg(long, value_name = "LABEL")]
    run: String,
    /// Order id within the run [default: the mandate's reference]
    #[arg(long, value_name = "ID")]
    order: Option<String>,
}

/// An amount that is due under a mandate.
#[derive(Debug, Args)]
pub(crate) struct Due {
    #[command(flatten)]
    name: Name,
    /// Amount, such as 35.00
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    #[command(flatten)]
    order: OrderKey,
}

impl OrderKey {
    fn of(&self, name: &Name) -> Result<Order, Failure> {
        Ok(Order {
            run: parse("--run", &self.run)?,
            id: parse("--order", self.order.as_ref().unwrap_or(&name.mandate))?,
        })
    }
}

impl Name {
    fn id(&self) -> Result<MandateId, Failure> {
        Ok(MandateId { payer: self.payer, creditor: self.creditor, reference: parse("mandate", &self.mandate)? })
    }

    /// The asset of a collection, and the way to its payer.
    async fn route(&self, client: &Client, asset: Option<AssetCode>) -> Result<(AssetCode, Route), Failure> {
        if let Some(asset) = asset {
            return Ok((asset, client.route(self.payer, asset).await?));
        }
        match self.asset(client).await {
            Err(failure) if failure.has_code("no_mandate") && client.takes_pulls(self.payer).await? => {
                Err(failure.hint("this ledger does not know the mandates of another: to collect there, add --asset"))
            }
            asset => Ok((asset?, Route::Local)),
        }
    }

    /// The asset of the mandate.
    async fn asset(&self, client: &Client) -> Result<AssetCode, Failure> {
        let MandateId { payer, creditor, reference } = self.id()?;
        let unknown = format!("{payer} has granted {creditor} no mandate {reference:?}");
        let query = MandatesQuery {
            payer: Some(AccountText(payer)),
            creditor: Some(AccountText(creditor)),
            reference: Some(IdText(reference)),
            after: None,
        };
        let found = client.fetch::<MandatePage>(MANDATES, &query).await?.mandates.pop();
        found.map(|mandate| mandate.terms.asset.0).ok_or_else(|| Failure::new(Exit::Usage, unknown).code("no_mandate"))
    }
}

pub(crate) async fn run(global: &GlobalArguments, command: &MandateCommand) -> Result<(), Failure> {
    let client = global.client()?;
    let mut book = AssetBook::load(&client).await?;
    let (name, action) = match command {
        MandateCommand::CollectFile { file, creditor } => {
            return pay_file::run(global, file, Purpose::Collect(*creditor)).await;
        }
        MandateCommand::Owed => return owed::run(global, &client, &book).await,
        MandateCommand::List(list) => return list.run(global, &client, &book).await,
        MandateCommand::Ceiling { account, amount, asset, per, timezone, signing } => {
            let limit = (amount != "none")
                .then(|| book.amount(amount, asset.as_str()))
                .transpose()?
                .map(|amount| (*per, amount));
            let ceiling = Instruction::Ceiling {
                account: *account,
                asset: *asset,
                limit,
                utc_offset: timezone.offset(now().get()),
            };
            return act(global, &client, signing, &book, vec![ceiling.into()]).await;
        }
        MandateCommand::Guarantee { creditor, amount, asset, from, signing } => {
            let is_withdrawn = amount.bytes().all(|byte| b"0.".contains(&byte));
            let amount =
                if is_withdrawn { syndic_types::numbers::Amount::ZERO } else { book.amount(amount, asset.as_str())? };
            let guarantee = Instruction::Guarantee { creditor: *creditor, account: *from, asset: *asset, amount };
            return act(global, &client, signing, &book, vec![guarantee.into()]).await;
        }
        MandateCommand::Grant(grant) => {
            (&grant.name, grant.action(&book, grant.name.signing.resumed(&client).await?.begun())?)
        }
        MandateCommand::Amend { name, limits } => {
            let asset = name.asset(&client).await?;
            book = book.paying_in(asset.as_str());
            (name, Action::Amend(limits.read(&book, asset)?))
        }
        MandateCommand::Announce { due: Due { name, amount, order }, date } => {
            let (asset, zone) = (name.asset(&client).await?, parse("time zone", "UTC")?);
            book = book.paying_in(asset.as_str());
            (
                name,
                Action::Announce(order.of(name)?, book.amount(amount, asset.as_str())?, moment("--due", date, &zone)?),
            )
        }
        MandateCommand::Collect { due: Due { name, amount, order }, to, asset, end_to_end_id, remittance } => {
            if name.signing.key_date.is_some() {
                let reason = "a collection has an order key, which has no date; nothing was sent";
                return Err(Failure::usage(reason).hint("omit --key-date").code("dated_key_not_allowed"));
            }
            let (asset, route) = name.route(&client, *asset).await?;
            let mut collect = Collect {
                payee: to.unwrap_or(name.creditor),
                asset,
                amount: book.amount(amount, asset.as_str())?,
                order: order.of(name)?,
                end_to_end_id: end_to_end_id.as_deref().map(|id| parse("--end-to-end-id", id)).transpose()?,
                remittance: remittance.as_deref().map(|text| parse("--remittance", text)).transpose()?,
            };
            if route != Route::Local {
                return pulling::collect(global, (&client, &book), &name.signing, &route, (&name.id()?, &collect))
                    .await;
            }
            if let Some(claim) = &name.signing.claim() {
                collect.order = order_of_command(&client, claim, &name.id()?, &collect).await?;
            }
            (name, Action::Collect(collect))
        }
        MandateCommand::Refuse { name, order } => (name, Action::Refuse(order.of(name)?)),
        MandateCommand::Pause(name) => (name, Action::Pause),
        MandateCommand::Resume(name) => (name, Action::Resume),
        MandateCommand::Revoke { name, by_creditor } => {
            (name, if *by_creditor { Action::Surrender } else { Action::Revoke })
        }
        MandateCommand::Refund { name, payment } => (name, Action::Refund(*payment)),
    };
    // The ledger refuses a repeat of each of these, or it changes nothing.
    let signing = SigningArguments { is_idempotent: true, ..name.signing.clone() };
    act(global, &client, &signing, &book, vec![Instruction::Mandate(name.id()?, action).into()]).await
}
