//! The parts of `syndic request` for checkouts: their options, their acceptance and their outcome.

use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::families::checkout::{Checkout, CheckoutStatus};
use syndic_client::client::Client;
use syndic_client::tasks::MandateName;
use syndic_client::time_text::{duration, utc};
use syndic_types::account::AccountId;
use syndic_types::calendar::Period;
use syndic_types::families::checkout::{self, Kind};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::protocol::ProtocolConfig;
use syndic_types::request::PaymentRequest;

#[derive(Debug, Args)]
pub(super) struct CheckoutArguments {
    /// HTTPS address to which the pages lead the payer afterwards; every member can read it. Needs protocol 5
    #[arg(long, value_name = "URL", requires = "amount", conflicts_with = "from")]
    return_url: Option<String>,
    /// Ask for a hold that lasts this long beyond the validity period, such as 7d. Needs --invoice and protocol 5
    #[arg(long, value_name = "TIME", value_parser = duration, requires = "amount", conflicts_with_all = ["from", "every"])]
    hold_for: Option<u64>,
    /// Ask for a mandate for at most the amount in each period, such as week, month or year. Needs --invoice and protocol 5
    #[arg(long, value_name = "PERIOD", requires = "amount", conflicts_with = "from")]
    every: Option<Period>,
    /// Let the payer's vouchers and gift cards pay any part of the amount. Needs protocol 6
    #[arg(long, requires = "amount", conflicts_with_all = ["hold_for", "every"])]
    accept_vouchers: bool,
}

impl CheckoutArguments {
    /// The instruction that follows the request; none for an ordinary request.
    pub(super) fn offer(&self, payee: AccountId) -> Result<Option<Instruction>, Failure> {
        let kind = match (self.hold_for, self.every) {
            (Some(lasts), _) => Kind::Hold { lasts },
            (None, Some(period)) => Kind::Mandate { period },
            (None, None) if self.accept_vouchers => Kind::WithVouchers,
            (None, None) if self.return_url.is_some() => Kind::Payment,
            (None, None) => return Ok(None),
        };
        let return_url = parse("--return-url", self.return_url.as_deref().unwrap_or_default())?;
        Ok(Some(checkout::Instruction::Offer { payee, kind, return_url }.into()))
    }
}

/// The hold or the mandate that a checkout asks for, and its acceptance. The ledger compares them with the offer.
/// A payer who has the mandate already changes its plan.
pub(super) async fn acceptance(
    client: &Client,
    id: PaymentId,
    offered: &Checkout,
    by: AccountId,
) -> Result<Vec<Instruction>, Failure> {
    let kind = match (offered.hold_expires, &offered.mandate_period, offered.utc_offset) {
        (Some(expires), ..) => Kind::Hold { lasts: expires.0.saturating_sub(offered.until.0) },
        (None, Some(period), None) => Kind::Mandate { period: parse("period", period)? },
        (None, Some(period), Some(utc_offset)) => {
            Kind::Subscription { period: parse("period", period)?, utc_offset, arrears: offered.arrears.unwrap_or(0) }
        }
        (None, None, _) => Kind::Payment,
    };
    let request = PaymentRequest {
        to: parse("payee", &offered.to)?,
        asset: parse("asset", &offered.asset)?,
        amount: offered.amount.map(|amount| Amount::new(amount.0)),
        from: None,
        times: Some(1),
        until: Timestamp::new(offered.until.0),
        reference: parse("reference", offered.reference.as_deref().unwrap_or_default())?,
        note: parse("note", offered.note.as_deref().unwrap_or_default())?,
    };
    let mut wanted =
        kind.acceptance::<Instruction>(&request, Timestamp::new(offered.created.0), by).ok_or_else(|| {
            Failure::usage("this request asks for no hold or mandate").hint("pay it with `syndic request pay`")
        })?;
    if let Some(change) = kind.change_of_plan(&request, by)
        && ProtocolConfig::for_version(client.status().await?.protocol.in_force).checkouts_change_plans
        && offered.status == CheckoutStatus::Open
        && client
            .get_mandate(MandateName::new(by, request.to, request.reference.as_str()))
            .await
            .map_err(Failure::usage)?
            .is_some()
    {
        wanted = change.into();
    }
    Ok(vec![wanted, checkout::Instruction::Accept { request: id, by }.into()])
}

pub(super) fn describe(found: &Checkout, book: &AssetBook) -> String {
    let time = |time: u64| utc(Timestamp::new(time));
    let amount = found
        .amount
        .map_or_else(|| format!("any amount of {}", found.asset), |amount| book.text(amount.0, &found.asset));
    let wanted = match (found.hold_expires, &found.mandate_period) {
        (Some(expires), _) => format!("a hold of {amount} until {}", time(expires.0)),
        (None, Some(period)) => {
            let late = found
                .arrears
                .filter(|periods| *periods > 0)
                .map(|periods| format!(", which can be collected up to {periods} periods late"));
            format!("a mandate for up to {amount} each {period}{}", late.unwrap_or_default())
        }
        (None, None) if found.accepts_vouchers == Some(true) => format!("{amount}, in money or vouchers"),
        (None, None) => amount,
    };
    let status = match found.status {
        CheckoutStatus::Done => "done".to_owned(),
        CheckoutStatus::Expired => "expired".to_owned(),
        CheckoutStatus::Cancelled => "cancelled".to_owned(),
        _ => format!("open until {}", time(found.until.0)),
    };
    let facts = [
        ("invoice", &found.reference),
        ("note", &found.note),
        ("returns to", &found.return_url),
        ("payer", &found.payer),
        ("payment", &found.payment),
    ];
    let mut lines = vec![format!("{} requests {wanted}: {status}", found.to)];
    lines.extend(facts.into_iter().filter_map(|(name, value)| value.as_ref().map(|value| format!("  {name} {value}"))));
    lines.join("\n")
}
