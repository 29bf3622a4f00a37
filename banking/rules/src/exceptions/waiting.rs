//! The standing orders, approval requests, stored files, claims and key recoveries that wait for a person.

use super::{Exception, Findings, Inquiry};
use crate::quoting::word;
use crate::source::{Result, all_pages, found};
use std::collections::BTreeSet;
use syndic_api_schema::approval_request::ApprovalRequest;
use syndic_api_schema::families::approvals::{ApprovalStatus, ApprovalsQuery};
use syndic_api_schema::families::entitlement::{ClaimsQuery, UnpaidClaim};
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::families::payout::stored::{StoredFile, StoredFileStatus, StoredFilesQuery};
use syndic_api_schema::families::standing_order::{StandingOrder, StandingOrdersQuery};
use syndic_api_schema::open_item::{LAST_DATES, OpenItemKind, OpenItemsQuery};
use syndic_api_schema::text::AccountText;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;

/// How near the next date of a standing order must be for its end to be reported, in milliseconds.
const NOTICE: u64 = 35 * DAY;
/// The protocol that has approval requests, stored files and claims.
const WAITING_SINCE: u32 = 4;

/// Whether a refusal says that the payment or the return was made before. Removing such a cause would make it twice.
pub(super) fn is_done_before(code: &str) -> bool {
    code.ends_with("_repeated")
        || ["already_returned", "return_exceeds_payment", "refund_exceeds", "request_paid", "identity_paid"]
            .contains(&code)
}

/// Whether a file has no lines, and was stored again in full. A command that is killed while its first transaction is on its
/// way, and is repeated at once, leaves such a file.
pub fn is_abandoned(file: &StoredFile, all: &[StoredFile]) -> bool {
    let has_lines = |file: &StoredFile| file.chunks_stored > 0 || file.paid > 0;
    let is_copy = |other: &StoredFile| {
        let one = &file.header;
        let two = &other.header;
        (&one.run, one.count, &one.totals, one.from) == (&two.run, two.count, &two.totals, two.from)
            && !matches!(other.status, StoredFileStatus::Preparing | StoredFileStatus::Cancelled)
    };
    !has_lines(file) && all.iter().any(|other| has_lines(other) && is_copy(other))
}

/// The command that shows, approves or rejects an approval request.
pub fn approval_command(verb: &str, owner: Actor, reference: &str) -> String {
    format!("syndic approval {verb} {} {}", ActorText::from(owner).0, word(reference))
}

impl Inquiry<'_> {
    pub(super) async fn add_waiting(&self, findings: &mut Findings) -> Result<()> {
        let has_all = self.head.protocol >= WAITING_SINCE;
        let lists: BTreeSet<(AccountId, OpenItemKind)> = match self.owner {
            Actor::Account(account) => {
                findings.exceptions.extend(self.key_recovery(account).await?);
                let later = [OpenItemKind::Approval, OpenItemKind::StoredFile, OpenItemKind::Claim];
                let kinds = later.into_iter().filter(|_| has_all).chain([OpenItemKind::StandingOrder]);
                kinds.map(|kind| (account, kind)).collect()
            }
            Actor::Institution(code) => {
                if has_all {
                    findings.exceptions.extend(self.approvals(self.owner).await?);
                }
                self.open_items(code, findings).await?
            }
        };
        let source = self.source;
        for (account, kind) in lists {
            let found: Vec<Exception> = match kind {
                OpenItemKind::StandingOrder => {
                    let query = StandingOrdersQuery { payer: AccountText(account), after: None };
                    let orders = all_pages!(source.standing_orders(query).standing_orders)?;
                    orders.iter().filter_map(|order| self.of_standing_order(account, order)).collect()
                }
                OpenItemKind::Approval => self.approvals(Actor::Account(account)).await?,
                OpenItemKind::StoredFile => {
                    let query = StoredFilesQuery { payer: AccountText(account), run: None, payout: None, after: None };
                    let mut files = all_pages!(source.stored_files(query).files)?;
                    files.sort_by_key(|file| (file.header.from.0, file.prepared.0));
                    files
                        .iter()
                        .filter(|file| !is_abandoned(file, &files))
                        .filter_map(|file| self.of_file(file))
                        .collect()
                }
                OpenItemKind::Claim => {
                    let query = ClaimsQuery { account: AccountText(account), after: None, limit: None };
                    all_pages!(source.claims(query).claims)?.iter().map(|claim| self.of_claim(claim)).collect()
                }
            };
            findings.exceptions.extend(found);
        }
        Ok(())
    }

    async fn key_recovery(&self, account: AccountId) -> Result<Option<Exception>> {
        let Some(pending) = found(self.source.key_recovery(account).await)? else { return Ok(None) };
        let time = self.period.zone.text(pending.effective.0);
        Ok(Some(Exception {
            kind: "key-recovery",
            detail: format!(
                "the account's institution has started a key recovery: other keys can take over from {time}"
            ),
            time,
            account: account.to_string(),
            action: format!(
                "check it with `syndic key-recovery show {account}`; if the holder did not ask for it, run `syndic \
                 key-recovery object {account} --key FILE`"
            ),
            ..Exception::default()
        }))
    }

    /// The accounts of an institution whose lists are worth reading.
    async fn open_items(
        &self,
        code: InstitutionCode,
        findings: &mut Findings,
    ) -> Result<BTreeSet<(AccountId, OpenItemKind)>> {
        let source = self.source;
        let query = OpenItemsQuery { institution: code.to_string(), after: None };
        let Some(items) = found(all_pages!(source.open_items(query).items))? else {
            findings
                .add_gap("this node is of an earlier release, and lists no institution's standing orders".to_owned());
            return Ok(BTreeSet::new());
        };
        Ok(items.into_iter().map(|item| (item.account.0, item.kind)).collect())
    }

    /// Whether something that ended at a time ended before the period.
    pub(super) fn is_past(&self, time: u64) -> bool {
        time < self.period.zone.start(self.period.first).0
    }

    fn of_standing_order(&self, payer: AccountId, order: &StandingOrder) -> Option<Exception> {
        let terms = &order.terms;
        let time = self.period.zone.text(order.next_due.0);
        let left = terms.count.filter(|count| *count > 1)?.saturating_sub(order.next_sequence).saturating_add(1);
        let amount = self.decimals.text(terms.amount.0, terms.asset.0.as_str());
        (left <= LAST_DATES && order.next_due.0 <= self.head.time.saturating_add(NOTICE)).then(|| Exception {
            time,
            account: payer.to_string(),
            counterparty: terms.payee.0.to_string(),
            reference: order.reference.0.to_string(),
            detail: format!("the standing order of {amount} to {} has {left} date(s) left", terms.payee.0),
            action: "if the payments are to go on, create a standing order that begins after its last date".to_owned(),
            ..self.about("standing-order-ending", terms.amount.0, terms.asset.0)
        })
    }

    async fn approvals(&self, owner: Actor) -> Result<Vec<Exception>> {
        let query = ApprovalsQuery { owner: Some(owner.into()), key: None, open: None, after: None };
        let source = self.source;
        Ok(all_pages!(source.approvals(query).requests)?
            .iter()
            .filter_map(|request| self.of_request(owner, request))
            .collect())
    }

    fn of_request(&self, owner: Actor, request: &ApprovalRequest) -> Option<Exception> {
        let reference = request.terms.reference.0.to_string();
        let expires = request.terms.expires.0;
        let show = format!("`{}`", approval_command("show", owner, &reference));
        let until = self.period.zone.text(expires);
        let again = || {
            format!(
                "{show} shows it; if it is still wanted and was not done in another way, submit it under a new reference"
            )
        };
        let (kind, state, action) = match (request.status, &request.blocked) {
            (ApprovalStatus::Pending, _) => (
                "awaiting-approval",
                format!("approvals of weight {} are missing, and it expires at {until}", request.weight_missing),
                format!("check it with {show}, and approve or reject it"),
            ),
            (ApprovalStatus::Approved, Some(refusal)) => (
                "approval-blocked",
                format!("it is approved, but cannot execute: {}", refusal.message),
                if is_done_before(&refusal.code) {
                    format!(
                        "all or part of it was already paid or returned: compare {show} with `syndic payments`, and reject \
                         it. Do not submit that part again"
                    )
                } else {
                    format!("remove the cause, and it executes by itself until {until}; or reject it. {show} shows it")
                },
            ),
            (ApprovalStatus::Expired, _) if !self.is_past(expires) => {
                ("approval-expired", format!("it expired at {until} without executing"), again())
            }
            (ApprovalStatus::Void, _) if !self.is_past(expires) => {
                ("approval-void", "the owner's keys changed before it executed".to_owned(), again())
            }
            _ => return None,
        };
        let more =
            request.meaning.len().checked_sub(1).filter(|more| *more > 0).map(|more| format!(" (and {more} more)"));
        let first = request.meaning.first().map(String::as_str).unwrap_or_default();
        Some(Exception {
            kind,
            time: self.period.zone.text(request.submitted.0),
            account: match owner {
                Actor::Account(account) => account.to_string(),
                Actor::Institution(_) => owner.to_string(),
            },
            reference,
            reason_code: request.blocked.as_ref().map(|refusal| refusal.code.clone()).unwrap_or_default(),
            detail: format!("{first}{}; {state}", more.unwrap_or_default()),
            action,
            ..Exception::default()
        })
    }

    fn of_file(&self, file: &StoredFile) -> Option<Exception> {
        let header = &file.header;
        // An older node does not state the deadline, which for an all-or-nothing file can be as early as this.
        let until = if header.all_or_nothing {
            header.until.0.min(header.from.0.max(file.prepared.0).saturating_add(DAY))
        } else {
            header.until.0
        };
        let show = format!("`syndic scheduled show {} --payer {} --lines`", file.payout.0, header.payer.0);
        let schedule = if self.head.time < header.from.0 {
            format!(
                ", and with --schedule and its date, {}, so that it is not paid early",
                self.period.zone.text(header.from.0)
            )
        } else {
            String::new()
        };
        let again = || {
            format!(
                "{show} shows the unpaid lines; if they are still owed, send the file again with the same run{schedule}"
            )
        };
        let (kind, state, action) = match (file.status, &file.blocked) {
            (StoredFileStatus::Preparing, _) => (
                "file-incomplete",
                "not all of its lines are stored".to_owned(),
                "unless it is still running, repeat the command that stored it, or cancel the file".to_owned(),
            ),
            (StoredFileStatus::AwaitingApproval, Some(ended)) => (
                if ended.code == "approval_rejected" { "file-rejected" } else { "file-expired" },
                format!("it was not approved, and pays nothing: {}", ended.message),
                again(),
            ),
            (StoredFileStatus::AwaitingApproval, None) => (
                "file-awaiting-approval",
                "it is not released".to_owned(),
                format!("check it with {show}, and approve its request, submit it again if it has none, or cancel it"),
            ),
            (StoredFileStatus::Running, Some(refusal)) => (
                "file-blocked",
                format!("it is due, but cannot run: {}", refusal.message),
                format!("remove the cause, and it runs by itself until {}", self.period.zone.text(until)),
            ),
            (StoredFileStatus::Expired, _) if !self.is_past(header.until.0) => {
                ("file-expired", "it expired".to_owned(), again())
            }
            (StoredFileStatus::Void, _) if !self.is_past(header.until.0) => {
                ("file-void", "the payer's keys changed before it completed".to_owned(), again())
            }
            _ => return None,
        };
        let totals: Vec<String> =
            header.totals.iter().map(|total| self.decimals.text(total.amount.0, total.asset.0.as_str())).collect();
        let base = match header.totals.as_slice() {
            [total] => self.about(kind, total.amount.0, total.asset.0),
            _ => Exception { kind, ..Exception::default() },
        };
        Some(Exception {
            time: self.period.zone.text(header.from.0.max(file.prepared.0)),
            account: header.payer.0.to_string(),
            run: header.run.0.to_string(),
            payment: file.payout.0.to_string(),
            reason_code: file.blocked.as_ref().map(|refusal| refusal.code.clone()).unwrap_or_default(),
            detail: format!(
                "a file of {} payments, {} in total, of which {} are paid; {state}",
                header.count,
                totals.join(" and "),
                file.paid
            ),
            action,
            ..base
        })
    }

    fn of_claim(&self, claim: &UnpaidClaim) -> Exception {
        let units = claim.coupons.0.saturating_add(claim.principal.0);
        let currency = claim.currency.0;
        let amount = self.decimals.text(units, currency.as_str());
        Exception {
            account: claim.account.0.to_string(),
            counterparty: claim.payer.0.to_string(),
            detail: format!(
                "{amount} for holding {} could not be paid yet, and is reserved in {}",
                claim.asset.0, claim.payer.0
            ),
            action: "remove the cause, such as a freeze or reserved units; the claim is then paid by itself".to_owned(),
            ..self.about("claim", units, currency)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::is_done_before;

    #[test]
    fn a_repeated_payment_or_return_has_no_cause_to_remove() {
        assert!(["order_repeated", "return_repeated", "already_returned"].into_iter().all(is_done_before));
        assert!(!is_done_before("insufficient_funds"));
    }
}
