//! `syndic settlement`: obligations between institutions, and the cycles that settle them net.

mod closing_out;
mod limiting;
mod owing;
mod simulating;
mod views;

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act};
use clap::{Args, Subcommand};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::terms::money_parts;
use syndic_client::api::families::settlement::views::{PointTariff, TARIFFS, TariffQuery};
use syndic_client::api::text::AssetText;
use syndic_client::time_text;
use syndic_client::time_text::duration;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::{Instruction, Tariff};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Amount, Timestamp};
use views::View;

/// The commands.
#[derive(Debug, Subcommand)]
pub(crate) enum SettlementCommand {
    /// Open the clearing of a currency, or change its cycles; the issuer's operator key signs
    Open {
        /// Currency
        currency: AssetCode,
        /// Length of a cycle, such as 60s or 1d
        #[arg(long, value_name = "DURATION", value_parser = duration)]
        every: u64,
        /// One of the cut-offs, such as 2027-01-04T16:00Z [default: midnight UTC]
        #[arg(long, value_name = "TIME", value_parser = time_text::time)]
        cutoff: Option<Timestamp>,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Join a clearing, or change the settlement account; the operator key and the account sign
    Join {
        /// Currency
        currency: AssetCode,
        /// The institution's settlement account, whose available balance is its liquidity
        #[arg(long, value_name = "ACCOUNT")]
        account: AccountId,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Leave a clearing; the operator key signs
    Leave {
        /// Currency
        currency: AssetCode,
        /// The institution
        #[arg(long, value_name = "CODE")]
        institution: InstitutionCode,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Queue an obligation; the debtor's settlement account signs
    Owe(owing::Owe),
    /// Queue a debtor's obligations from a file, each at most once; its settlement account signs
    OweFile(owing::OweFile),
    /// Change the priority of a queued obligation; the debtor's settlement account signs
    Reprioritise {
        #[command(flatten)]
        name: Name,
        /// Lower numbers settle first
        #[arg(long)]
        priority: u8,
    },
    /// Give up a queued obligation; the creditor's settlement account signs
    Waive {
        #[command(flatten)]
        name: Name,
        /// The creditor
        #[arg(long, value_name = "CODE")]
        to: InstitutionCode,
    },
    /// Set off a member's obligations with a removed one; the member's settlement account signs. It pays its net debt, and
    /// all net creditors share the defaulter's available funds. The rest stays owed. Needs protocol 4
    CloseOut {
        /// Currency
        currency: AssetCode,
        /// The member
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
        /// The removed member
        #[arg(long, value_name = "CODE")]
        defaulter: InstitutionCode,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Set both of a member's limits towards another, or one with --keep-other; its settlement account signs
    Limit(limiting::Limit),
    /// Show who owes whom, what would settle now, and the liquidity that each member lacks
    #[command(visible_alias = "preview")]
    Positions {
        /// Currency
        currency: AssetCode,
    },
    /// List a debtor's obligations in the order in which they settle
    Queue {
        /// Currency
        currency: AssetCode,
        /// The debtor
        debtor: InstitutionCode,
    },
    /// Show the report of a cycle
    Report {
        /// Currency
        currency: AssetCode,
        /// Number of the cycle [default: the last one that closed]
        cycle: Option<u64>,
    },
    /// Settle a voucher's redemptions at other institutions through the clearing; the settlement account of its fund's institution signs
    Voucher {
        /// The voucher
        voucher: AssetCode,
        /// The currency that it pays
        currency: AssetCode,
        /// The institution of its fund
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
        /// Pay its merchants directly again
        #[arg(long)]
        off: bool,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Agree on converting one institution's points to another's; both issuers' operator keys sign
    Tariff {
        /// A block of the first points, such as "100 STARS"
        takes: String,
        /// What it gives, such as "50 MILES"
        gives: String,
        /// What the first issuer owes the second for each block, such as "0.40 EUR"
        #[arg(long, value_name = "MONEY")]
        price: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// End a tariff; either issuer's operator key signs
    EndTariff {
        /// The first points
        from: AssetCode,
        /// The second points
        into: AssetCode,
        /// The issuer that signs
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Convert points at their tariff; the holder signs
    Convert {
        /// Amount to convert
        #[arg(allow_negative_numbers = true, value_parser = amount_text)]
        amount: String,
        /// The points to give
        from: AssetCode,
        /// The points to get
        #[arg(long, value_name = "ASSET")]
        into: AssetCode,
        /// The holder's account
        #[arg(long, value_name = "ACCOUNT")]
        account: AccountId,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Find which obligations of a file would settle; needs no network
    Simulate(simulating::Simulate),
}

/// The name of an obligation.
#[derive(Debug, Args)]
pub(crate) struct Name {
    /// Currency
    currency: AssetCode,
    /// Number of the obligation among its debtor's
    number: u64,
    /// The debtor
    #[arg(long, value_name = "CODE")]
    from: InstitutionCode,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(crate) async fn run(global: &GlobalArguments, command: &SettlementCommand) -> Result<(), Failure> {
    use SettlementCommand as Is;
    if let Is::Simulate(simulate) = command {
        return simulating::run(global, simulate);
    }
    let client = &global.client()?;
    let book = &AssetBook::load(client).await?;
    let view = |currency| View { global, client, book, currency };
    let money = |given: &str| {
        let (number, asset) = money_parts(given).ok_or_else(|| {
            Failure::usage(format!("{given:?}: expected an amount and its asset, such as \"100 STARS\""))
        })?;
        book.amount(number, asset.as_str()).map(|amount| (asset, amount))
    };
    let (signing, instruction) = match *command {
        Is::Simulate(_) => return Ok(()),
        Is::Positions { currency } => return view(currency).positions().await,
        Is::Queue { currency, debtor } => return view(currency).queue(debtor).await,
        Is::Report { currency, cycle } => return view(currency).report(cycle).await,
        Is::Owe(ref owe) => return owe.queue(global, client, book).await,
        Is::OweFile(ref owe) => return owe.queue(global, client, book).await,
        Is::Open { currency, every, cutoff, ref signing } => {
            (signing, Instruction::Open { currency, anchor: cutoff.unwrap_or_default(), interval: every })
        }
        Is::Join { currency, account, ref signing } => (signing, Instruction::Join { currency, account }),
        Is::Leave { currency, institution, ref signing } => (signing, Instruction::Leave { currency, institution }),
        Is::Reprioritise { name: Name { currency, number, from, ref signing }, priority } => {
            (signing, Instruction::Reprioritise { currency, debtor: from, number, priority })
        }
        Is::Waive { name: Name { currency, number, from, ref signing }, to } => {
            (signing, Instruction::Waive { currency, debtor: from, number, creditor: to })
        }
        Is::CloseOut { currency, by, defaulter, ref signing } => {
            return view(currency).close_out(by, defaulter, signing).await;
        }
        Is::Limit(ref limit) => return limit.set(global, client, book).await,
        Is::Voucher { voucher, currency, by, off, ref signing } => {
            (signing, Instruction::Voucher { currency, by, voucher, is_cleared: !off })
        }
        Is::Tariff { ref takes, ref gives, ref price, ref signing } => {
            let ((from_asset, takes), (to_asset, gives), (currency, price)) =
                (money(takes)?, money(gives)?, money(price)?);
            (signing, Instruction::Tariff { currency, from_asset, to_asset, tariff: Tariff { takes, gives, price } })
        }
        Is::EndTariff { from, into, by, ref signing } => {
            (signing, Instruction::EndTariff { by, from_asset: from, to_asset: into })
        }
        Is::Convert { ref amount, from, into, account, ref signing } => {
            let amount = book.amount(amount, from.as_str())?;
            let PointTariff { tariff, .. } =
                client.fetch(TARIFFS, &TariffQuery { from_asset: AssetText(from), to_asset: AssetText(into) }).await?;
            let receive = Amount::new((amount.get() / tariff.takes.0.max(1)).saturating_mul(tariff.gives.0));
            (signing, Instruction::Convert { account, from_asset: from, to_asset: into, amount, receive })
        }
    };
    act(global, client, signing, book, vec![instruction.into()]).await
}
