//! Paying a request with vouchers and money, and refunding it to each part. The node plans both.

use super::{Pay, id_of};
use crate::context::{GlobalArguments, amount_text};
use crate::submission::acting::{Signed, SigningArguments, act, act_signed, with_reference};
use clap::Args;
use std::time::Duration;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure, Unsaid, parse};
use syndic_back_office::outbound::Outbound;
use syndic_back_office::sending::instructions_of;
use syndic_client::api::families::idempotency::IdempotencyKeyText;
use syndic_client::api::number::Whole;
use syndic_client::api::tenders::{
    PAYMENT_PLAN, PaymentPlan, PaymentPlanQuery, REFUND, RefundDelivery, RefundPlan, RefundPlanStatus, RefundQuery,
};
use syndic_client::api::text::{AccountText, PaymentText};
use syndic_client::client::Client;
use syndic_types::asset::AssetCode;
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;
use syndic_types::transaction::TransactionId;
use syndic_types::voucher::SHOWN_MILLISECONDS_MAX;

#[derive(Debug, Args)]
pub(crate) struct Refund {
    /// Request link or id
    request: String,
    /// Amount to refund [default: all that is left]
    #[arg(value_parser = amount_text)]
    amount: Option<String>,
    /// Name of this refund, such as the number of its credit note. A refund with one name is made once
    #[arg(long, value_name = "NAME")]
    name: String,
    #[command(flatten)]
    signing: SigningArguments,
}

pub(super) async fn pay(global: &GlobalArguments, client: &Client, book: &AssetBook, pay: &Pay) -> Result<(), Failure> {
    let request = id_of(&pay.request)?;
    let from = parse("--by", &pay.by)?;
    let mut query = PaymentPlanQuery::new(AccountText(from), PaymentText(request));
    query.vouchers = Some(pay.voucher.join(","));
    // The request is read second, because an earlier attempt that pays it meanwhile makes the plan fail.
    let plan = client.fetch::<PaymentPlan>(PAYMENT_PLAN, &query).await;
    let asked = client.checkout(&request.to_string()).await?;
    let signing = with_reference(client, &pay.signing).await?;
    let mut keys = signing.keys()?;
    // The codes follow from the reference, so that a repeated command is the same transaction.
    let secret = signing.secret(&keys)?;
    let code_key = |number: u8| {
        SecretKey::from_seed(hash::hash_of(Context::Name, &("redemption code", secret, number)).as_bytes())
    };
    if let Some(payer) = &asked.payer {
        let mut first = match &asked.payment {
            Some(payment) => instructions_of(client, parse::<PaymentId>("payment", payment)?.transaction).await?,
            None => Vec::new(),
        };
        first.retain(|each| !matches!(each, Instruction::Idempotency(_)));
        let shown = Vec::from_iter(first.iter().filter_map(|each| match each {
            Instruction::VoucherShow { from: holder, asset, code, .. } if *holder == from => Some((asset, *code)),
            _ => None,
        }));
        let is_own = |(number, (asset, code)): (u8, &(&AssetCode, _))| {
            code_key(number).public() == *code && pay.voucher.iter().any(|named| named.parse().ok() == Some(**asset))
        };
        if shown.is_empty() || !(0_u8..).zip(&shown).all(is_own) {
            let failure = Failure::usage(format!("this request has been paid by {payer}"));
            return Err(failure.hint("see `syndic request outcome`"));
        }
        keys.extend((0_u8..).take(shown.len()).map(|number| code_key(number).into()));
        let signed = Signed { signing: &signing, keys, secret: None };
        return act_signed(global, client, &signed, &book.paying_in(&asked.asset), first).await.map(drop);
    }
    let plan = plan?;
    let until =
        signing.begun().saturating_add(signing.valid_for.saturating_mul(1000).min(SHOWN_MILLISECONDS_MAX - 60_000));
    let by = parse("payee", &asked.to)?;
    let spend = Amount::new(asked.amount.unwrap_or_default().0);
    let mut instructions = Vec::new();
    for (number, part) in (0_u8..).zip(&plan.parts) {
        let key = code_key(number);
        let code = key.public();
        instructions.push(Instruction::VoucherShow {
            from,
            asset: part.asset.0,
            amount: Amount::new(part.units.0),
            code,
            until,
        });
        instructions.push(Instruction::VoucherAccept { code, by, spend, sale: parse("sale", &plan.sale)? });
        keys.push(key.into());
    }
    instructions.push(Instruction::RequestPay { request, by: from, amount: Amount::new(plan.money.0) });
    let signed = Signed { signing: &signing, keys, secret: None };
    act_signed(global, client, &signed, &book.paying_in(&asked.asset), instructions).await.map(drop)
}

impl Refund {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let asked = client.checkout(&id_of(&self.request)?.to_string()).await?;
        let payment = asked.payment.as_deref().ok_or_else(|| {
            Failure::usage("this request has no payment that the credential may read")
                .hint("see `syndic request outcome`")
        })?;
        let mut query = RefundQuery::new(AccountText(parse("payee", &asked.to)?));
        query.payment = Some(payment.to_owned());
        query.amount =
            self.amount.as_ref().map(|text| book.amount(text, &asked.asset)).transpose()?.map(|own| Whole(own.get()));
        query.idempotency_key = Some(IdempotencyKeyText(parse("--name", &self.name)?));
        let plan: RefundPlan = client.fetch(REFUND, &query).await?;
        let (code, message) = (plan.code.clone().unwrap_or_default(), plan.message.clone().unwrap_or_default());
        let left = book.text(plan.refundable.0, &plan.asset);
        let failure = Failure::usage(message).code(&code);
        match plan.status {
            RefundPlanStatus::Ready => {}
            RefundPlanStatus::Done => return self.report_first(global, client, &query, plan).await,
            RefundPlanStatus::KeyConflict => {
                return Err(failure.hint("check that transaction; only a further refund needs a name of its own"));
            }
            _ if plan.refundable.0 == 0 => return Err(failure),
            _ => {
                return Err(
                    failure.hint_for("return_exceeds_payment", format!("to refund {left} or less, give that amount"))
                );
            }
        }
        let instructions = plan.instructions.iter().map(Instruction::try_from).collect::<Result<_, _>>();
        act(global, client, &self.signing, &book.paying_in(&plan.asset), instructions.map_err(Failure::usage)?).await
    }

    /// Says what became of the refund that the name has made, and waits if that is on its way to another bank.
    async fn report_first(
        &self,
        global: &GlobalArguments,
        client: &Client,
        query: &RefundQuery,
        mut plan: RefundPlan,
    ) -> Result<(), Failure> {
        let first: TransactionId =
            parse("transaction", &plan.transaction.as_ref().map(|id| id.0.to_string()).unwrap_or_default())?;
        if plan.delivery != Some(RefundDelivery::Delivered) {
            let status = client.transaction(first, None, Duration::ZERO).await?;
            let outbound = Outbound::of(client, first, &status, Duration::from_secs(self.signing.timeout)).await?;
            outbound.verdict(client.node()).map_err(|failure| Failure {
                payment_transaction: Some(first.to_string()),
                unsaid: Unsaid::Everything,
                ..failure
            })?;
            plan = client.fetch(REFUND, query).await?;
            // The other bank can also give back a refund that it has accepted.
            if plan.delivery == Some(RefundDelivery::Returned) {
                return Err(Failure::new(Exit::Refused, plan.message.unwrap_or_default()).code("payment_returned"));
            }
        }
        global.answer(&plan, || format!("already refunded by transaction {first}"));
        Ok(())
    }
}
