//! `syndic settlement limit`. Its instruction always sets both limits, so the command names one that it removes.

use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{SigningArguments, act};
use clap::Args;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_client::api::families::settlement::views::{Clearing, SETTLEMENT, SettlementQuery};
use syndic_client::api::text::AssetText;
use syndic_client::client::Client;
use syndic_types::asset::AssetCode;
use syndic_types::families::settlement::Instruction;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;

#[derive(Debug, Args)]
pub(crate) struct Limit {
    /// Currency
    currency: AssetCode,
    /// The member
    #[arg(long, value_name = "CODE")]
    by: InstitutionCode,
    /// The other member
    #[arg(long, value_name = "CODE")]
    counterparty: InstitutionCode,
    /// The most that one cycle pays to it, net of what it pays back, or `none` [default: no limit]
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    net_debit: Option<String>,
    /// Up to what debt of it voucher redemptions and point conversions are cleared [default: 0]
    #[arg(long, value_name = "AMOUNT", value_parser = amount_text)]
    credit_line: Option<String>,
    /// Change only the limit that you name. Without this option, a limit that you do not name is removed
    #[arg(long)]
    keep_other: bool,
    #[command(flatten)]
    signing: SigningArguments,
}

#[derive(Clone, Copy)]
struct Limits {
    net_debit: Option<Amount>,
    credit_line: Amount,
}

impl Limit {
    pub(super) async fn set(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let Self { currency, by, counterparty, .. } = *self;
        if self.keep_other && self.net_debit.is_none() && self.credit_line.is_none() {
            return Err(Failure::usage("--keep-other needs the limit to change: add --net-debit or --credit-line"));
        }
        let amount = |given: &str| book.amount(given, currency.as_str());
        let mut limits = Limits {
            net_debit: self.net_debit.as_deref().filter(|given| *given != "none").map(amount).transpose()?,
            credit_line: amount(self.credit_line.as_deref().unwrap_or("0"))?,
        };
        if self.net_debit.is_none() || self.credit_line.is_none() {
            match self.present(client).await {
                Ok(present) if self.keep_other => self.keep(global, &mut limits, present),
                Ok(present) => self.name_removed(global, book, present),
                Err(failure) if self.keep_other => {
                    let error = format!("cannot read the limit to keep: {}; nothing was sent", failure.error);
                    return Err(Failure { error, ..failure });
                }
                Err(failure) => global.warn(format!(
                    "this command removes any limit that it does not name, and cannot read the present ones: {}",
                    failure.error
                )),
            }
        }
        let Limits { net_debit, credit_line } = limits;
        let instruction = Instruction::Limit { currency, by, counterparty, net_debit, credit_line };
        act(global, client, &self.signing, book, vec![instruction.into()]).await
    }

    async fn present(&self, client: &Client) -> Result<Limits, Failure> {
        let Self { currency, by, counterparty, .. } = *self;
        let clearing: Clearing = client.fetch(SETTLEMENT, &SettlementQuery { currency: AssetText(currency) }).await?;
        let member = clearing.members.iter().find(|member| member.institution.0 == by).ok_or_else(|| {
            Failure::usage(format!("{by} is not a member of the clearing of {currency}, or is outside your scope"))
                .hint(format!("check --by, and use a credential for the whole of {by}, or give both limits"))
        })?;
        let own = member.bilaterals.iter().find(|each| each.counterparty.0 == counterparty);
        Ok(Limits {
            net_debit: own.and_then(|own| own.net_debit).map(|limit| Amount::new(limit.0)),
            credit_line: Amount::new(own.map_or(0, |own| own.credit_line.0)),
        })
    }

    fn keep(&self, global: &GlobalArguments, limits: &mut Limits, present: Limits) {
        if self.net_debit.is_none() {
            limits.net_debit = present.net_debit;
        } else {
            limits.credit_line = present.credit_line;
        }
        if self.signing.is_deferred() {
            global.warn(
                "the transaction has the other limit's present value, and undoes any change of it that is made before \
                 the transaction is executed"
                    .to_owned(),
            );
        }
    }

    fn name_removed(&self, global: &GlobalArguments, book: &AssetBook, present: Limits) {
        let Self { currency, by, counterparty, .. } = *self;
        let net_debit = present.net_debit.filter(|_| self.net_debit.is_none());
        let credit_line = Some(present.credit_line).filter(|line| !line.is_zero() && self.credit_line.is_none());
        let removed = [("net debit limit", "--net-debit", net_debit), ("credit line", "--credit-line", credit_line)];
        for (name, option, old) in removed {
            let Some(old) = old else { continue };
            global.warn(format!(
                "this command removes {by}'s {name} of {} towards {counterparty}, because it has no {option}. \
                 --keep-other changes only the limit that you name",
                book.text(old.get(), currency.as_str())
            ));
        }
    }
}
