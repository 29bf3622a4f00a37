//! `syndic settlement`: obligations between institutions, and the cycles that settle them net.

mod closing_out;
mod simulating;
mod views;

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{Signed, act_signed};
use crate::submission::acting::{SigningArguments, act};
use clap::{Args, Subcommand};
use std::path::PathBuf;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_back_office::obligations;
use syndic_back_office::terms::{bounded, fault, money_parts, value};
use syndic_client::api::families::settlement::views::{
    Clearing, PointTariff, SETTLEMENT, SettlementQuery, TARIFFS, TariffQuery,
};
use syndic_client::api::number::Whole;
use syndic_client::api::text::AssetText;
use syndic_client::client::Client;
use syndic_client::time_text;
use syndic_client::time_text::duration;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::idempotency::Instruction::Claim;
use syndic_types::families::settlement::{Instruction, OWED_MAX, Obligation, PRIORITY_NORMAL, Tariff};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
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
    Owe {
        /// Amount, such as 1500.00
        #[arg(allow_negative_numbers = true, value_parser = amount_text)]
        amount: String,
        /// Currency
        currency: AssetCode,
        /// The debtor
        #[arg(long, value_name = "CODE")]
        from: InstitutionCode,
        /// The creditor
        #[arg(long, value_name = "CODE")]
        to: InstitutionCode,
        /// Lower numbers settle first
        #[arg(long, default_value_t = PRIORITY_NORMAL)]
        priority: u8,
        /// Your reference for the obligation
        #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
        note: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
    /// Queue a debtor's obligations from a file, each at most once; its settlement account signs
    OweFile(OweFile),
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
    /// Set both of a member's limits towards another; its settlement account signs
    Limit {
        /// Currency
        currency: AssetCode,
        /// The member
        #[arg(long, value_name = "CODE")]
        by: InstitutionCode,
        /// The other member
        #[arg(long, value_name = "CODE")]
        counterparty: InstitutionCode,
        /// The most that one cycle pays to it, net of what it pays back [default: no limit]
        #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
        net_debit: Option<String>,
        /// Up to what debt of it voucher redemptions and point conversions are cleared
        #[arg(long, value_name = "AMOUNT", default_value = "0", value_parser = amount_text)]
        credit_line: String,
        #[command(flatten)]
        signing: SigningArguments,
    },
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

#[derive(Debug, Args)]
pub(crate) struct OweFile {
    /// CSV or xlsx file with the columns debtor, creditor and amount, and optionally priority and reference
    file: PathBuf,
    /// Currency
    currency: AssetCode,
    /// The debtor whose rows are queued
    #[arg(long, value_name = "CODE")]
    from: InstitutionCode,
    /// Label of this file, such as 2027-01-04-a. Running the command again with it queues nothing twice
    #[arg(long, value_name = "LABEL")]
    run: String,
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
        Is::OweFile(ref owe) => return owe.queue(global, client, book).await,
        Is::Open { currency, every, cutoff, ref signing } => {
            (signing, Instruction::Open { currency, anchor: cutoff.unwrap_or_default(), interval: every })
        }
        Is::Join { currency, account, ref signing } => (signing, Instruction::Join { currency, account }),
        Is::Leave { currency, institution, ref signing } => (signing, Instruction::Leave { currency, institution }),
        Is::Owe { ref amount, currency, from, to, priority, ref note, ref signing } => {
            let owed = Obligation {
                creditor: to,
                amount: book.amount(amount, currency.as_str())?,
                priority,
                reference: parse("--note", note)?,
            };
            if from == to || owed.amount.is_zero() {
                return Err(Failure::usage(
                    "an obligation needs an amount above 0, and a creditor other than its debtor",
                ));
            }
            (
                signing,
                Instruction::Owe {
                    currency,
                    debtor: from,
                    obligations: bounded("obligations", [Ok(owed)]).map_err(Failure::usage)?,
                },
            )
        }
        Is::Reprioritise { name: Name { currency, number, from, ref signing }, priority } => {
            (signing, Instruction::Reprioritise { currency, debtor: from, number, priority })
        }
        Is::Waive { name: Name { currency, number, from, ref signing }, to } => {
            (signing, Instruction::Waive { currency, debtor: from, number, creditor: to })
        }
        Is::CloseOut { currency, by, defaulter, ref signing } => {
            return view(currency).close_out(by, defaulter, signing).await;
        }
        Is::Limit { currency, by, counterparty, ref net_debit, ref credit_line, ref signing } => {
            let amount = |given: &String| book.amount(given, currency.as_str());
            (
                signing,
                Instruction::Limit {
                    currency,
                    by,
                    counterparty,
                    net_debit: net_debit.as_ref().map(amount).transpose()?,
                    credit_line: amount(credit_line)?,
                },
            )
        }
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

impl OweFile {
    /// Each thousand rows are a transaction with an idempotency key of the settlement account.
    async fn queue(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let (&Self { currency, from: debtor, .. }, signing) = (self, &self.signing);
        if signing.is_deferred() || signing.reference.is_some() || signing.idempotency_key.is_some() {
            return Err(Failure::usage(
                "owe-file takes no --unsigned, --for-approval, --reference or --idempotency-key: --run makes it safe to repeat",
            ));
        }
        let rows = obligations::read(&self.file, Some(book.decimals(currency.as_str())?))
            .map_err(|reason| fault(&self.file, reason))?;
        let clearing: Clearing = client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(currency) }).await?;
        let member = clearing.members.iter().find(|member| member.institution.0 == debtor);
        let account = member
            .ok_or_else(|| Failure::usage(format!("{debtor} is not a member of the clearing of {currency}")))?
            .forecast
            .account
            .0;
        // A misspelt debtor would otherwise pass for another member's row.
        let is_member = |name: &str| clearing.members.iter().any(|member| member.institution.0.as_str() == name);
        if let Some(obligations::Owed { line, debtor, .. }) = rows.iter().find(|row| !is_member(&row.debtor)) {
            return Err(fault(
                &self.file,
                format_args!("line {line}: debtor {debtor:?} is not a member of the clearing of {currency}"),
            ));
        }
        let obligation = |row: &obligations::Owed| {
            let read = || {
                Ok(Obligation {
                    creditor: value("creditor", &row.creditor)?,
                    amount: row.amount,
                    priority: row.priority,
                    reference: value("reference", &row.reference)?,
                })
            };
            read().map_err(|reason: String| fault(&self.file, format_args!("line {}: {reason}", row.line)))
        };
        let own =
            rows.iter().filter(|row| row.debtor == debtor.as_str()).map(obligation).collect::<Result<Vec<_>, _>>()?;
        if own.is_empty() {
            return Err(fault(&self.file, format_args!("no row has the debtor {debtor}")));
        }
        let (keys, quiet) = (signing.keys()?, global.quiet());
        for (number, some) in (1usize..).zip(own.chunks(OWED_MAX)) {
            let key = parse("--run", &format!("owe/{}/{number}", self.run))?;
            let signing = SigningArguments {
                idempotency_key: Some(Claim { by: Actor::Account(account), key }),
                ..signing.clone()
            };
            let owe =
                Instruction::Owe { currency, debtor, obligations: some.to_vec().try_into().map_err(Failure::usage)? };
            let signed = Signed { signing: &signing, keys: keys.clone(), secret: None };
            act_signed(&quiet, client, &signed, book, vec![owe.into()]).await?;
        }
        let total = own.iter().fold(0u64, |sum, each| sum.saturating_add(each.amount.get()));
        let summary =
            serde_json::json!({"obligations": own.len(), "total": Whole(total), "other_rows": rows.len() - own.len()});
        global.answer_done(&summary, || {
            let others = rows.len() - own.len();
            format!(
                "run {} has queued {} obligation(s) of {debtor} for {}; {others} row(s) have other debtors",
                self.run,
                own.len(),
                book.text(total, currency.as_str())
            )
        });
        Ok(())
    }
}
