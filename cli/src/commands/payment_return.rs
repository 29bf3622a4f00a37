//! `syndic return` and `syndic recall`: give any payment back, or ask for that.

use crate::back_office::bookings;
use crate::context::{AssetBook, GlobalArguments, amount_text};
use crate::signing::signing_key::SigningKey;
use crate::submission::acting::{SigningArguments, act, parse};
use crate::terminal::failure::Failure;
use clap::Args;
use syndic_client::api::booking::{Booking, BookingsQuery};
use syndic_client::api::text::DigestText;
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::families::payment_return::{Action, Instruction, Original};
use syndic_types::instruction::PaymentId;

/// A payment, and why it should go back.
#[derive(Debug, Args)]
pub(crate) struct Reasoned {
    /// The payment: its transaction id, and a colon and its instruction index if that has several. `syndic payments` finds it
    pub(crate) payment: String,
    /// Payee, if the instruction paid several
    #[arg(long, value_name = "ACCOUNT")]
    pub(crate) payee: Option<AccountId>,
    /// ISO 20022 reason code, such as AC04 (account closed), AM05 (duplicate) or FOCR (following a recall)
    #[arg(long, default_value = "", hide_default_value = true, value_parser = reason_code)]
    pub(crate) code: String,
    /// Reason in words
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) reason: String,
    #[command(flatten)]
    pub(crate) signing: SigningArguments,
}

/// Return a payment to its payer; the payee signs
#[derive(Debug, Args)]
pub(crate) struct Return {
    #[command(flatten)]
    pub(crate) reasoned: Reasoned,
    /// Amount to return [default: all of it]
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    pub(crate) amount: Option<String>,
    /// Number of this return among the payment's returns and refunds; the ledger uses it to detect duplicates
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    pub(crate) sequence: u32,
}

fn reason_code(text: &str) -> Result<String, &'static str> {
    let is_code = text.is_empty() || text.len() == 4 && text.bytes().all(|byte| byte.is_ascii_alphanumeric());
    is_code.then(|| text.to_ascii_uppercase()).ok_or("expected four letters or digits, such as AC04")
}

impl Reasoned {
    /// The one payment that is meant. Among several, the keys may tell which payee asks.
    async fn original(&self, client: &Client) -> Result<Original, Failure> {
        let (id, mut found): (PaymentId, Vec<Original>) = (parse("payment", &self.payment)?, Vec::new());
        let is_meant = |original: &Original| {
            (!self.payment.contains(':') || original.id == id) && self.payee.is_none_or(|payee| payee == original.payee)
        };
        let take = |booking: Booking| {
            found.extend(booking.original().filter(is_meant));
            true
        };
        bookings::each(
            client,
            BookingsQuery { transaction: Some(DigestText(id.transaction.0)), ..BookingsQuery::default() },
            take,
        )
        .await?;
        let count = found.len();
        if count > 1 {
            let keys: Vec<String> =
                self.signing.keys()?.iter().map(SigningKey::public).map(|key| key.to_string()).collect();
            let mut own = Vec::new();
            for original in found {
                let payee = client.account(&original.payee.to_string()).await;
                own.extend(
                    payee.is_ok_and(|payee| payee.keys.iter().any(|each| keys.contains(&each.key))).then_some(original),
                );
            }
            found = own;
        }
        match (found.pop().filter(|_| found.is_empty()), count) {
            (Some(original), _) => Ok(original),
            (None, 0) => Err(Failure::usage(format!("this node knows no payment {}", self.payment))
                .hint("`syndic payments` finds a payment's id")),
            (None, _) => Err(Failure::usage(format!("{} made {count} payments", self.payment))
                .hint("use `syndic return TRANSACTION:INDEX` with the id that `syndic payments` shows")),
        }
    }

    async fn act(
        &self,
        global: &GlobalArguments,
        action: impl FnOnce(&Original, &AssetBook) -> Result<Action, Failure>,
    ) -> Result<(), Failure> {
        let client = global.client()?;
        let (book, original) = (AssetBook::load(&client).await?, self.original(&client).await?);
        let action = action(&original, &book)?;
        let instruction = Instruction {
            original,
            action,
            code: parse("--code", &self.code)?,
            reason: parse("--reason", &self.reason)?,
        };
        let signing = SigningArguments { is_idempotent: action != Action::Recall, ..self.signing.clone() };
        act(global, &client, &signing, &book, vec![instruction.into()]).await
    }
}

pub(crate) async fn send(global: &GlobalArguments, command: &Return) -> Result<(), Failure> {
    let action = |original: &Original, book: &AssetBook| {
        let amount = command
            .amount
            .as_ref()
            .map_or(Ok(original.amount), |amount| book.amount(amount, original.asset.as_str()))?;
        Ok(Action::Return { amount, sequence: command.sequence })
    };
    command.reasoned.act(global, action).await
}

pub(crate) async fn recall(global: &GlobalArguments, command: &Reasoned) -> Result<(), Failure> {
    command.act(global, |_, _| Ok(Action::Recall)).await
}
