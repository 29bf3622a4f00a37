//! The duplicate check, as the commands use it: asking a node, and putting its answers into words.
//!
//! [`single`] checks a transaction or an approval request, and [`rows`] a file.
//! For a node of an earlier release, [`download`] fetches the payments to compare.

pub mod blinded;
mod download;
pub mod rows;
pub mod secret;

use crate::assets::AssetBook;
use crate::failure::{Exit, Failure};
use crate::feedback;
use std::time::{Duration, Instant};
use syndic_client::api::coverage::{MISSING_HISTORY_HINT, NO_INDEXES_STATUS};
use syndic_client::api::duplicates::identities::is_period;
use syndic_client::api::duplicates::{
    DOUBTS_SINCE, ExistingPayment, ExistingState, IntendedPayment, LACKS_HISTORY_STATUS, PAYMENT_CHECKS_MAX,
    PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_client::api::families::idempotency::IdempotencyKeyText;
use syndic_client::api::payment_record::PaymentRecordKind;
use syndic_client::api::problem::{ProblemKind, SEARCH_INDEX};
use syndic_client::client::{Client, ClientError};
use syndic_client::tasks::keys::is_unavailable;
use syndic_client::time_text::utc;
use syndic_rules::duplicates::decisions::KeyText;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;

/// The pause before a node that is not current is asked again.
const PAUSE: Duration = Duration::from_millis(250);
/// A key counts as expired this many milliseconds early, or after half of a shorter retention: sending takes time.
const EXPIRY_MARGIN: u64 = 60 * 60 * 1000;

/// How a command asks.
#[derive(Clone, Copy)]
pub struct Checker<'a> {
    pub client: &'a Client,
    /// How long to wait for a node that is current.
    pub patience: Duration,
    /// Whether to compare with whatever a node has, if none can make the whole check.
    pub accepts_gaps: bool,
}

pub fn refusal(finding: &str, hint: &str) -> Failure {
    Failure::usage(format!("{finding}; no new payment was made")).hint(hint).code("similar_order")
}

fn incomplete(gap: &str, remedy: Option<&str>) -> Failure {
    let hint = format!(
        "{}. The credential must be allowed to read the payer's payments. Add --allow-similar only if you have made sure \
         that none of this was paid before",
        remedy.unwrap_or(MISSING_HISTORY_HINT)
    );
    refusal(&format!("the check for duplicate payments cannot be made: {gap}"), &hint)
}

/// The wait for a node that is current.
#[derive(Default)]
struct Waiting(Option<Instant>, String);

impl Waiting {
    async fn pause(&mut self, reason: String, is_indexing: bool, patience: Duration) -> Result<(), Failure> {
        // A node that builds its index says how many blocks are left, and gets the time while that number changes.
        if self.0.is_none() || (is_indexing && reason != self.1) {
            feedback::note(format_args!("note:  waiting for a node that is up to date: {reason}"));
            self.0 = Some(Instant::now());
        }
        if self.0.is_some_and(|since| since.elapsed() >= patience) {
            let error = format!("the check for duplicate payments cannot be made: {reason}; nothing was sent");
            return Err(Failure::new(Exit::Unreachable, error)
                .hint("run the same command again later, or choose another node with --node"));
        }
        self.1 = reason;
        tokio::time::sleep(PAUSE).await;
        Ok(())
    }
}

impl Checker<'_> {
    /// The answer of the first node that can check; none if the payments have to be downloaded instead.
    async fn ask(&self, request: &PaymentChecksRequest) -> Result<Option<Vec<PaymentCheck>>, Failure> {
        let is_declared = request.payments.iter().any(|row| row.identity.is_some() || row.invoice.is_some());
        if is_declared && !knows_identities(self.client).await? {
            return Ok(None);
        }
        let mut waiting = Waiting::default();
        loop {
            let problem = match self.client.check_payments(request).await {
                Err(error) if is_unavailable(&error) => return Ok(None),
                Err(ClientError::Problem(problem)) => problem,
                answer => return Ok(Some(answer?.checks)),
            };
            let is_indexing = problem.instance.as_deref() == Some(SEARCH_INDEX);
            let is_lacking = matches!(problem.status, LACKS_HISTORY_STATUS | NO_INDEXES_STATUS);
            if !is_lacking && problem.code != ProblemKind::NotReady {
                return Err(ClientError::Problem(problem).into());
            } else if self.accepts_gaps && !is_indexing && !is_declared {
                return Ok(None);
            } else if is_lacking {
                return Err(incomplete(
                    &format!("{}: {}", self.client.node(), problem.detail),
                    problem.hint.as_deref(),
                ));
            }
            waiting.pause(problem.detail, is_indexing, self.patience).await?;
        }
    }
}

/// Whether the node's release has the parts of the check that came with protocol 6.
pub async fn knows_identities(client: &Client) -> Result<bool, Failure> {
    Ok(ProtocolConfig::for_version(client.status().await?.protocol.known).payments_have_identities)
}

/// Whether the node's release has the rules of layout version 3. They came with protocol 7, but do not need it to be in force.
pub async fn knows_doubts(client: &Client) -> Result<bool, Failure> {
    Ok(client.status().await?.protocol.known >= 7)
}

/// Whether an account has used each of some idempotency keys. `asset` is any that exists.
pub async fn used_keys(
    client: &Client,
    owner: AccountId,
    asset: AssetCode,
    keys: impl Iterator<Item = KeyText>,
) -> Result<Vec<bool>, Failure> {
    let row = |key| {
        let mut row = IntendedPayment::new(owner, Some(owner), asset, Some(1));
        row.idempotency_key = Some(IdempotencyKeyText(key));
        row
    };
    let mut used = Vec::new();
    for rows in keys.map(row).collect::<Vec<_>>().chunks(PAYMENT_CHECKS_MAX) {
        let mut request = PaymentChecksRequest::default();
        (request.recorded_only, request.payments) = (true, rows.to_vec());
        used.extend(
            client.check_payments(&request).await?.checks.iter().map(|check| check.reason == Some(Reason::Key)),
        );
    }
    Ok(used)
}

/// Whether the ledger itself would refuse to pay the order again, because it has paid its key.
pub fn is_protected(check: &PaymentCheck) -> bool {
    let times = check.payment.as_ref().and_then(|payment| payment.time.zip(payment.key_until));
    check.reason == Some(Reason::Key)
        && check.status != Status::Resembles
        && times.is_some_and(|(paid, until)| {
            crate::clock::now().get().saturating_add(EXPIRY_MARGIN.min(until.0.saturating_sub(paid.0) / 2)) < until.0
        })
}

/// A payment in words, as the object of a sentence.
pub fn payment_text(payment: &ExistingPayment, assets: &AssetBook) -> String {
    let name = match (&payment.run, &payment.order, &payment.end_to_end_id) {
        (Some(run), Some(id), _) => format!("order {id:?} of run {run:?}"),
        (_, _, Some(id)) => format!("the payment with end-to-end id {id:?}"),
        _ => "a payment".to_owned(),
    };
    let place = match (payment.file(), &payment.source, payment.kind) {
        (Some(file), ..) => format!("stored file {file}"),
        (_, Some(request), _) => format!("approval request {request:?}"),
        (.., Some(PaymentRecordKind::Hold)) => "a hold".to_owned(),
        (.., Some(PaymentRecordKind::Agreement)) => "an escrow or agreement".to_owned(),
        _ => "the ledger".to_owned(),
    };
    let state = match (payment.payment.as_ref().zip(payment.time), &payment.replaced_by) {
        (Some((id, time)), _) => {
            format!("debited at {}, transaction {}", utc(Timestamp::new(time.0)), id.0.transaction)
        }
        (None, Some(by)) => format!("in {place}, which transaction {} replaced", by.0),
        _ if payment.kind == Some(PaymentRecordKind::StandingOrder) && payment.source.is_none() => {
            "which a standing order is due to pay".to_owned()
        }
        _ if payment.is_pending() => format!("pending in {place}"),
        _ => format!("cancelled in {place}"),
    };
    let payer =
        payment.creditor.as_ref().map(|_| format!("collected from {} for ", payment.payer.0)).unwrap_or_default();
    let details = [
        payment.amount.map(|amount| assets.text(amount.0, payment.asset.0.as_str())),
        payment.payee.as_ref().map(|payee| format!("{payer}{}", payee.0)),
        payment.due.map(|due| format!("due {}", utc(Timestamp::new(due.0)))),
        Some(state),
    ];
    format!("{name} ({})", details.into_iter().flatten().collect::<Vec<_>>().join(", "))
}

/// Rewords a text about an earlier payment that matched a deposit. Its payee is sealed, or was the bank itself.
pub fn through_bank(text: String, settlement: Option<AccountId>) -> String {
    let Some(account) = settlement else { return text };
    text.replace(&format!(" {account},"), &format!(" bank {} or one of its customers,", account.institution))
}

/// The same for the questions of layout version 3.
fn doubt(name: &str, check: &PaymentCheck, other: &str, assets: &AssetBook) -> Option<String> {
    let payment = check.payment.as_ref().map(|payment| payment_text(payment, assets));
    let is_doubt = check.since_layout == Some(DOUBTS_SINCE);
    let is_paid = check.payment.as_ref().is_some_and(|payment| payment.was_paid());
    let is_returned = check.payment.as_ref().is_some_and(|payment| payment.state == ExistingState::Returned);
    Some(match (check.reason?, payment) {
        (Reason::Identity, None) if is_doubt => format!("{name} is also {other}"),
        (Reason::Identity, Some(text)) if is_doubt && check.row.is_some() => {
            format!("{name} is also {other}; compare {text}")
        }
        (Reason::Identity, Some(text)) if is_paid && check.additional.is_some() && check.differs == ["due"] => {
            let is_for_period = check.additional.as_ref().is_some_and(|own| is_period(own.identity.0));
            let or_else = if is_for_period { ", unless the period is wrong" } else { "" };
            format!("{name} was already paid as {text}, but may be due again{or_else}")
        }
        (Reason::Identity, Some(text)) if check.additional.is_some() && check.differs == ["remittance"] => {
            format!("{name} has the period and the employee or contract of {text}, but another text")
        }
        (Reason::RepeatedRow, None) if is_doubt => format!("{name} contains the invoice number {other}"),
        (Reason::MangledId, None) if is_doubt => format!("{name} cannot be compared with earlier payments"),
        (Reason::MangledId, Some(text)) if is_doubt => format!("{name} looks like {text}"),
        (Reason::Correction, Some(text)) if is_doubt && is_returned => {
            format!("{name} was paid to another account as {text}, which was returned in full")
        }
        (Reason::Correction, Some(text)) if is_doubt => {
            format!("{name} has the employee, contract or id of {text}, which is for the same or an overlapping period")
        }
        (Reason::Details, Some(text)) if is_doubt => {
            format!("{name} has the account, amount and text of {text}, which was made on or after the row's date")
        }
        (Reason::Reference, Some(text)) if is_doubt => format!("{name} may have the invoice number of {text}"),
        _ => return None,
    })
}

/// What a check found about the payment `name`. `other` names the row that it repeats.
pub fn finding(name: &str, check: &PaymentCheck, other: &str, assets: &AssetBook) -> String {
    if let Some(doubt) = doubt(name, check, other, assets) {
        return doubt;
    }
    let Some(payment) = &check.payment else {
        return match (check.status, check.reason) {
            (Status::New, _) => format!("the same payee, amount and texts as {other}"),
            (_, Some(Reason::MangledId)) => format!("the id of {name} looks mangled by a spreadsheet"),
            (_, Some(Reason::RepeatedRow)) => format!("{name} has the same payee, amount and id as {other}"),
            (Status::Paid, _) => format!("{name} was decided to be a payment that is older than this node's history"),
            _ => format!(
                "{name} was decided to be another payment, but that one was not made, or went to another account"
            ),
        };
    };
    let text = payment_text(payment, assets);
    match check.status {
        Status::New if payment.state == ExistingState::Returned => {
            format!("{text} was returned in full, so paying it again is no duplicate")
        }
        Status::New if check.differs.iter().any(|name| matches!(name.as_str(), "payer" | "payee")) => format!(
            "the same invoice number and amount as {text}, with another account: only a supplier number in the layout shows \
             whether that is the same supplier"
        ),
        Status::New if check.reason == Some(Reason::Reference) => format!("the same payee and reference as {text}"),
        Status::New => format!("the same payee and amount as {text}"),
        Status::Cancelled => format!("{text} was not paid"),
        Status::Resembles if check.reason == Some(Reason::Key) => {
            format!("{name} has the key of {text}, but may be for a later payday")
        }
        _ if check.reason == Some(Reason::Returned) && payment.state != ExistingState::Returned => {
            format!("{name} was paid and returned in full, but {text} may have replaced that payment")
        }
        _ if check.reason == Some(Reason::Returned) => format!("{name} was paid as {text}, which was returned in full"),
        Status::Resembles if check.reason == Some(Reason::Identity) && check.differs == ["due"] => {
            let advice = match payment.identity.as_ref().is_some_and(|own| is_period(own.0)) {
                _ if !payment.was_paid() => {
                    return format!("{name} is already waiting as {text}, but for another date");
                }
                true => "if it is for a later payday, correct the period",
                false => "if it is another year's invoice, add the year to its number",
            };
            format!("{name} was already paid as {text}, and is due again: {advice}")
        }
        Status::Resembles if check.reason == Some(Reason::Identity) && check.differs == ["remittance"] => format!(
            "{name} has the period and the employee or contract of {text}, but another text: if it is for somebody else, name \
             the column that tells them apart under [pays.employee] in the layout"
        ),
        _ if check.reason == Some(Reason::Identity) => {
            let changes =
                (!check.differs.is_empty()).then(|| format!(", with another {}", check.differs.join(" and ")));
            let state = if payment.was_paid() { "was already paid" } else { "is already waiting" };
            format!("{name} {state} as {text}{}", changes.unwrap_or_default())
        }
        _ if check.reason == Some(Reason::Decision) => format!("{name} was decided to be {text}"),
        _ if check.settles_another_row.is_some() => format!("{name} looks like {text}, which settles another row"),
        _ if check.differs.is_empty() => format!("{name} looks like {text}"),
        _ => format!("{name} looks like {text}, with another {}", check.differs.join(" and ").replace("due", "date")),
    }
}
