//! Exceptions: everything on the ledger about payments that needs a person.
//!
//! [`payments`] finds those of a period in the node's history, and [`waiting`] those of the present in its state.
//! Only a node has the facts for [`checks`], so [`list`] leaves those out.

pub mod checks;
mod corrections;
mod keys;
mod outstanding;
mod payments;
mod prepaid;
mod returns;
mod settling;
mod waiting;

pub use corrections::is_unapproved;
pub use waiting::{approval_command, is_abandoned};

use crate::assets::Decimals;
use crate::direct::{SealedLines, named, unnamed};
use crate::period::{Days, Zone};
use crate::source::{Head, Result, Source, all_pages, found, visible};
use jiff::civil::Date;
use syndic_api_schema::outstanding::OutstandingQuery;
use syndic_api_schema::payment_details::UnsealedLine;
use syndic_api_schema::work_list::{ExceptionList, PaymentException};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::families::direct;
use syndic_types::instruction::{Actor, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TRANSACTION_BYTES_MAX;

/// How many days the period has unless it is given.
const DAYS_DEFAULT: i32 = 30;

/// Opens the sealed line of an account's direct payment.
pub type Unseal<'a> = &'a (dyn Fn((PaymentId, AccountId), &direct::Instruction) -> Option<UnsealedLine> + Sync);

/// Whose exceptions are wanted, and of which period.
pub struct Wanted<'a> {
    pub owner: Actor,
    pub first: Option<Date>,
    pub last: Option<Date>,
    pub zone: Zone,
    pub unseal: Option<Unseal<'a>>,
}

impl Wanted<'_> {
    /// The period, as of a time.
    pub fn period(&self, now: u64) -> Days {
        let end = self.last.unwrap_or_else(|| self.zone.date(now));
        let first = self.first.unwrap_or_else(|| end.saturating_sub(jiff::Span::new().days(DAYS_DEFAULT - 1)));
        Days { first, last: self.last, zone: self.zone.clone() }
    }
}

/// A list followed by that of the customer checks.
pub fn joined(mut list: ExceptionList, checks: ExceptionList) -> ExceptionList {
    list.exceptions.extend(checks.exceptions);
    list.gaps.extend(checks.gaps);
    list.is_complete &= checks.is_complete;
    list
}

/// Lists the exceptions of an account or of an institution's accounts.
pub async fn list(source: &dyn Source, wanted: Wanted<'_>) -> Result<ExceptionList> {
    let head = source.head().await?;
    let period = wanted.period(head.time);
    let (first, Wanted { owner, unseal, .. }) = (period.first, wanted);
    let inquiry = Inquiry { source, decimals: source.decimals().await?, unseal, owner, period, head };
    let findings = inquiry.findings().await?;
    let mut list = ExceptionList::default();
    list.exceptions = findings.exceptions.into_iter().map(PaymentException::from).collect();
    list.from = Some(first.to_string());
    list.is_complete = findings.gaps.is_empty();
    list.gaps = findings.gaps;
    Ok(list)
}

/// A [`PaymentException`] while it is put together.
#[derive(Debug, Default)]
struct Exception {
    kind: &'static str,
    time: String,
    account: String,
    counterparty: String,
    amount: String,
    asset: String,
    run: String,
    order: String,
    end_to_end_id: String,
    reference: String,
    payment: String,
    reason_code: String,
    detail: String,
    action: String,
}

impl From<Exception> for PaymentException {
    fn from(exception: Exception) -> Self {
        let mut listed = Self::default();
        listed.kind = exception.kind.to_owned();
        listed.time = exception.time;
        listed.account = exception.account;
        listed.counterparty = exception.counterparty;
        listed.amount = exception.amount;
        listed.asset = exception.asset;
        listed.run = exception.run;
        listed.order = exception.order;
        listed.end_to_end_id = exception.end_to_end_id;
        listed.reference = exception.reference;
        listed.payment = exception.payment;
        listed.reason_code = exception.reason_code;
        listed.detail = exception.detail;
        listed.action = exception.action;
        listed
    }
}

/// The exceptions that were found, and why there may be more.
#[derive(Debug, Default)]
struct Findings {
    exceptions: Vec<Exception>,
    gaps: Vec<String>,
}

impl Findings {
    fn add_gap(&mut self, gap: String) {
        if !self.gaps.contains(&gap) {
            self.gaps.push(gap);
        }
    }
}

/// One search for exceptions.
struct Inquiry<'a> {
    source: &'a dyn Source,
    decimals: Decimals,
    unseal: Option<Unseal<'a>>,
    owner: Actor,
    period: Days,
    head: Head,
}

impl Inquiry<'_> {
    async fn findings(&self) -> Result<Findings> {
        let source = self.source;
        let mut findings = Findings::default();
        let mut query = OutstandingQuery::of(self.owner);
        query.ended = Some(true);
        let outstanding = found(all_pages!(source.outstanding(query).payments))?.unwrap_or_default();
        self.add_payments(&outstanding, &mut findings).await?;
        self.name_customers(&mut findings).await?;
        self.add_waiting(&mut findings).await?;
        self.add_outstanding(&outstanding, &mut findings).await?;
        self.add_prepaid(&outstanding, &mut findings).await?;
        self.add_expiring_keys(&mut findings).await?;
        if !self.head.is_current {
            let time = self.period.zone.text(self.head.time);
            findings.add_gap(format!("this node is behind the network: its last block is of {time}"));
        }
        Ok(findings)
    }

    /// Names the customer of each direct payment in place of the settlement account.
    async fn name_customers(&self, findings: &mut Findings) -> Result<()> {
        let mut lines = SealedLines::new(self.unseal.is_some());
        for exception in &mut findings.exceptions {
            let id = exception.payment.split('.').next().unwrap_or_default().parse();
            let (Ok(account), Ok(asset), Ok(id)) = (exception.counterparty.parse(), exception.asset.parse(), id) else {
                continue;
            };
            let Some(direct) = lines.behind(self.source, account, asset, id).await? else { continue };
            let line = self.unseal.and_then(|unseal| unseal((id, exception.account.parse().ok()?), direct));
            let name = line.as_ref().map_or_else(|| unnamed(account), named);
            for end in [" ", ","] {
                exception.detail = exception.detail.replace(&format!(" {account}{end}"), &format!(" {name}{end}"));
            }
            if let Some(line) = line {
                exception.counterparty = line.counterparty.0.to_string();
                if exception.end_to_end_id.is_empty() {
                    exception.end_to_end_id = line.end_to_end_id.unwrap_or_default();
                }
            }
            if exception.kind == "recalled" {
                if let Some(words) = self.words_of_recall(id, &exception.account).await? {
                    exception.detail += &format!(": {words}");
                }
                match found(self.source.deposit(id).await)?.map(|deposit| deposit.refusal) {
                    Some(Some(code)) => exception.action = returns::declined(code.0),
                    Some(None) => {}
                    None => {
                        exception.action = exception.action.replace("why not", "why not with `syndic interbank refuse`")
                    }
                }
            }
        }
        Ok(())
    }

    /// The words of the last recall of a direct credit, if a key opens them.
    async fn words_of_recall(&self, id: PaymentId, account: &str) -> Result<Option<String>> {
        let Some((unseal, account)) = self.unseal.zip(account.parse().ok()) else { return Ok(None) };
        let last = visible(self.source.direct_recalls(id).await)?.and_then(|mut all| all.instructions.pop());
        let recall = last.and_then(|own| codec::decode(&own.encoded.0.0, TRANSACTION_BYTES_MAX).ok());
        Ok(recall.and_then(|recall| unseal((id, account), &recall)?.remittance))
    }

    /// An exception about an amount.
    fn about(&self, kind: &'static str, units: u64, asset: AssetCode) -> Exception {
        let amount = self.decimals.of(asset.as_str()).map(|decimals| Amount::new(units).to_decimal(decimals));
        Exception { kind, amount: amount.unwrap_or_default(), asset: asset.to_string(), ..Exception::default() }
    }
}
