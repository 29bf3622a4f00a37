//! The tasks for vouchers: issue, present and redeem.

use super::error::TaskError;
use super::requests::{IssueVoucher, PresentVoucher, RedeemVoucher};
use super::result::TaskResult;
use super::run::{Call, Moment};
use super::values::{milliseconds, optional, required};
use crate::client::Client;
use crate::signer::Signer;
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_api_schema::routes::{self, path};
use syndic_api_schema::voucher::ShownVoucher;
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::calendar::DAY;
use syndic_types::codec::{List, Text};
use syndic_types::hash::parse_hex;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::SecretKey;
use syndic_types::voucher::{SALE_BYTES_MAX, VoucherTerms, Worth};

const VOUCHER_VALIDITY: Duration = Duration::from_millis(365 * DAY);
const CODE_VALIDITY: Duration = Duration::from_secs(10 * 60);

/// A new secret code for presenting a voucher: 64 hexadecimal digits.
///
/// # Errors
/// The operating system gives no random bytes.
pub fn new_voucher_code() -> Result<String, TaskError> {
    let mut seed = [0u8; 32];
    getrandom::fill(&mut seed).map_err(|error| TaskError::Random(error.to_string()))?;
    Ok(hex::encode(seed))
}

fn key_of(code: &str) -> Result<SecretKey, TaskError> {
    let seed = parse_hex::<32>(&code.to_ascii_lowercase());
    seed.map(|seed| SecretKey::from_seed(&seed))
        .ok_or_else(|| TaskError::input("code", "expected 64 hexadecimal digits"))
}

impl Client {
    /// Creates a kind of voucher with a fixed value, and issues some.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn issue_voucher(&self, request: IssueVoucher<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let IssueVoucher { issuer, voucher: asset, currency, fund, .. } = request;
            if request.count == 0 {
                return Err(TaskError::input("count", "must be at least 1"));
            }
            let merchants: BTreeSet<AccountId> = request.merchants.iter().copied().collect();
            if merchants.is_empty() {
                return Err(TaskError::input("merchants", "must not be empty"));
            }
            let valid_for = milliseconds("valid_for", request.valid_for.unwrap_or(VOUCHER_VALIDITY))?;
            let create = Instruction::AssetCreate {
                asset,
                issuer,
                kind: AssetKind::Voucher,
                decimals: 0,
                name: required("name", request.name)?,
                supply_max: None,
                powers: Powers { freeze: Power::Never },
            };
            let terms = VoucherTerms {
                currency,
                worth: Worth::Face(self.amount_of("value", request.value, currency).await?),
                spend_min: match request.min_purchase {
                    Some(least) => self.amount_of("min_purchase", least, currency).await?,
                    None => Amount::ZERO,
                },
                from: Timestamp::ZERO,
                until: Timestamp::ZERO,
                redeemers: List::try_from(Vec::from_iter(merchants))
                    .map_err(|reason| TaskError::input("merchants", reason))?,
                fund,
                reversible: 0,
                passes: None,
                per_holder: None,
                group: Text::default(),
                budget: None,
            };
            let mint = Instruction::AssetMint {
                asset,
                to: request.holder.unwrap_or(fund),
                amount: Amount::new(request.count),
            };
            let at = |moment: Moment| {
                let terms =
                    VoucherTerms { from: moment.start, until: moment.now.saturating_add(valid_for), ..terms.clone() };
                vec![create.clone(), Instruction::VoucherTerms { asset, terms: Box::new(terms) }, mint.clone()]
            };
            self.run_timed(&call, Actor::Institution(issuer), at).await
        })
        .await
    }

    /// Reserves one voucher under a code, with which a merchant can redeem it.
    ///
    /// # Errors
    /// Nothing was sent; see [`TaskError`].
    pub async fn present_voucher(&self, request: PresentVoucher<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let (from, asset, code) = (request.holder, request.voucher, key_of(request.code)?.public());
            let valid_for = milliseconds("valid_for", request.valid_for.unwrap_or(CODE_VALIDITY))?;
            let at = |moment: Moment| {
                let until = moment.now.saturating_add(valid_for);
                vec![Instruction::VoucherShow { from, asset, amount: Amount::new(1), code, until }]
            };
            self.run_timed(&call, Actor::Account(from), at).await
        })
        .await
    }

    /// Redeems a presented voucher: its fund pays the merchant.
    ///
    /// # Errors
    /// Nothing was sent, for example because no voucher has the code; see [`TaskError`].
    pub async fn redeem_voucher(&self, request: RedeemVoucher<'_>, call: Call<'_>) -> Result<TaskResult, TaskError> {
        self.task(&call, async {
            let key = key_of(request.code)?;
            let sale: Text<SALE_BYTES_MAX> = optional("sale", request.sale)?.unwrap_or_default();
            let (code, by) = (key.public(), request.merchant);
            let shown: ShownVoucher = self.fetch(&path(routes::SHOWN, &code.to_string()), &()).await?;
            self.check_subject("code", &code.to_string(), &shown.code)?;
            let currency =
                shown.terms.currency.parse::<AssetCode>().map_err(|_| self.unreadable("the currency is invalid"))?;
            let spend = self.amount_of("purchase", request.purchase, currency).await?;
            let mut signers: Vec<&dyn Signer> = call.signers.to_vec();
            signers.push(&key);
            let call = Call { signers: &signers, ..call };
            self.run_fixed(&call, Actor::Account(by), Instruction::VoucherAccept { code, by, spend, sale }).await
        })
        .await
    }
}
