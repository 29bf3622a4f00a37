//! Paying a list. Each line has an order key, so each call can open a payout of its own for the lines that are unpaid.

use super::error::TaskError;
use super::keys::order_key;
use super::other_banks::{DEPOSIT_CONFLICT, warn};
use super::requests::{PayOut, PayoutLine};
use super::result::{TaskOutcome, TaskResult};
use super::run::Call;
use super::values::{amount, optional, required};
use crate::client::deadline::each_step_within;
use crate::client::{Client, ClientError};
use crate::routing::{Route, Routes, transfer_of};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::families::EventDetail;
use syndic_api_schema::families::payout::EventJson;
use syndic_api_schema::payment_check::{KeyCheck, KeyStatus, KeyToCheck};
use syndic_api_schema::payment_details::PaymentDetails;
use syndic_api_schema::payment_failure::PaymentFailure;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::refusal::ORDER_REPEATED;
use syndic_api_schema::transaction::TransactionStatus;
use syndic_types::asset::AssetCode;
use syndic_types::codec::List;
use syndic_types::families::payout::chunk_leaf;
use syndic_types::families::payout::{self, CHUNK_LINES, Chunk, Header, Line, Mode, PayoutId, Step, Totals, leaves};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::instruction::{Instruction, Order, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::transaction::TransactionId;

const LINES_MAX: usize = 10_000;
/// How long a payout accepts its chunks, in milliseconds.
const WINDOW: u64 = 60 * 60 * 1000;
const ORDER_PENDING: &str = "order_pending";
/// A new key, the usual remedy for a conflict, would pay the other lines of the list again.
const LINE_CONFLICT: &str = "this line was paid with other details, and other lines may be paid too: do not send the list under \
                             a new key; restore this line, give any further payment a new line id, and call again with the same key";
/// The outcome of a list is the first of these that a line has.
const PRECEDENCE: [TaskOutcome; 7] = [
    TaskOutcome::KeyConflict,
    TaskOutcome::Unknown,
    TaskOutcome::Expired,
    TaskOutcome::Pending,
    TaskOutcome::Refused,
    TaskOutcome::Returned,
    TaskOutcome::Done,
];

/// What became of one line.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct LineResult {
    /// The line's id.
    pub id: String,
    /// Its result.
    pub result: TaskResult,
}

/// What became of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[must_use = "some lines may not have been paid: check `outcome`, or call `require_done`"]
pub struct PayoutResult {
    /// The first that any line has of: key conflict, unknown, expired, pending, refused, returned, done, already done.
    pub outcome: TaskOutcome,
    /// The lines, in the order of the request.
    pub lines: Vec<LineResult>,
}

impl PayoutResult {
    /// Whether every line was paid, now or earlier.
    pub const fn is_done(&self) -> bool {
        self.outcome.is_done()
    }

    /// The result, if every line was paid now or earlier.
    ///
    /// # Errors
    /// [`TaskError::NotDone`], with the first line that has the list's outcome.
    pub fn require_done(&self) -> Result<&Self, TaskError> {
        if let Some(line) = self.lines.iter().find(|line| !self.is_done() && line.result.outcome == self.outcome) {
            let message = format!("line {}: {}", line.id, line.result.message);
            return Err(TaskError::NotDone(Box::new(TaskResult { message, ..line.result.clone() })));
        }
        Ok(self)
    }
}

/// The lines as the ledger takes them.
fn lines_of(request: &PayOut<'_>, call: &Call<'_>, decimals: u8) -> Result<Vec<Line>, TaskError> {
    if !(1..=LINES_MAX).contains(&request.lines.len()) {
        return Err(TaskError::input("lines", format!("expected 1 to {LINES_MAX}, got {}", request.lines.len())));
    }
    let mut ids = BTreeSet::new();
    let line = |(index, line): (usize, &PayoutLine<'_>)| {
        let name = |field: &str| format!("lines[{index}].{field}");
        if !ids.insert(line.id.to_owned()) {
            return Err(TaskError::input(&name("id"), format!("an earlier line also has the id {:?}", line.id)));
        }
        Ok(Line {
            payer: request.payer,
            payee: line.payee,
            asset: request.asset,
            amount: amount(&name("amount"), line.amount, decimals)?,
            order: Order { run: call.short_key()?, id: required(&name("id"), line.id)? },
            end_to_end_id: optional(&name("end_to_end_id"), line.end_to_end_id)?,
            remittance: optional(&name("remittance"), line.remittance)?,
        })
    };
    request.lines.iter().enumerate().map(line).collect()
}

/// The header of a payout with a line for each item, and the roots of its chunks; none without items or [`payout_totals`].
pub fn payout_header<T>(
    items: &[T],
    line: impl Fn(&T) -> Line,
    salt: [u8; 16],
    (from, until): (Timestamp, Timestamp),
    mode: Mode,
) -> Option<(Header, Vec<Digest>)> {
    let Line { payer, order: Order { run, .. }, .. } = line(items.first()?);
    let totals = payout_totals(items.iter().map(&line).map(|each| (each.asset, each.amount)))?;
    let (roots, count) = (chunk_roots(&salt, items, line), u32::try_from(items.len()).ok()?);
    Some((Header { payer, run, root: receipts_root(&roots), salt, count, totals, from, until, mode }, roots))
}

/// The sum of each asset; none if a header cannot hold that many assets, or that large a sum.
pub fn payout_totals(amounts: impl Iterator<Item = (AssetCode, Amount)>) -> Option<Totals> {
    let mut totals = BTreeMap::new();
    for (asset, amount) in amounts {
        let total: &mut Amount = totals.entry(asset).or_default();
        *total = total.plus(amount)?;
    }
    List::try_from(Vec::from_iter(totals)).ok()
}

/// The Merkle root of each chunk of some items' lines.
pub fn chunk_roots<T>(salt: &[u8; 16], items: &[T], line: impl Fn(&T) -> Line) -> Vec<Digest> {
    let chunks = items.chunks(CHUNK_LINES).map(|chunk| chunk.iter().map(&line).collect::<Vec<Line>>());
    (0..u32::MAX).zip(chunks).map(|(index, lines)| receipts_root(&leaves(salt, index, lines.iter()))).collect()
}

/// Binds the identities of some items to their header, and turns the roots of their chunks into its leaves.
pub fn bind_identities<T>(
    header: &mut Header,
    roots: &mut [Digest],
    items: &[T],
    identity: impl Fn(&T) -> Option<Identity>,
) {
    for (root, chunk) in roots.iter_mut().zip(items.chunks(CHUNK_LINES)) {
        *root = chunk_leaf(*root, &Vec::from_iter(chunk.iter().filter_map(&identity)));
    }
    header.root = receipts_root(roots);
}

pub(super) fn pending(by: Option<TransactionId>) -> TaskResult {
    let result = TaskResult::unknown(by, "a stored file or an approval request may still pay this line");
    TaskResult { code: Some(ORDER_PENDING.to_owned()), ..result }
}

pub(super) fn line_conflict(first: Option<TransactionId>, differs: Vec<String>) -> TaskResult {
    TaskResult { message: LINE_CONFLICT.to_owned(), ..TaskResult::conflict(first, ORDER_REPEATED, differs) }
}

/// The result of a line whose key is used.
fn checked(check: KeyCheck) -> Option<TaskResult> {
    let first = check.transaction.map(|id| TransactionId(id.0));
    match check.status {
        KeyStatus::New => None,
        KeyStatus::Same => Some(TaskResult::already_done(first, true)),
        KeyStatus::DetailsUnknown => Some(TaskResult::already_done(first, false)),
        KeyStatus::Different => Some(line_conflict(first, check.differs)),
        KeyStatus::Pending => Some(pending(first)),
    }
}

/// The result of the line with this instruction index in an applied chunk.
pub(super) fn line_result(status: &TransactionStatus, instruction: usize) -> TaskResult {
    let own = status.events.iter().filter(|event| usize::from(event.instruction) == instruction);
    let failure: Option<&PaymentFailure> = own.map(|event| &event.detail).find_map(|detail| match detail {
        EventDetail::Payout(EventJson::PayoutLineRefused { failure, .. }) => Some(failure),
        _ => None,
    });
    let applied = TaskResult::done(status);
    let Some(failure) = failure else { return applied };
    let first = failure.payment_transaction.as_ref().map(|id| TransactionId(id.0));
    match failure.code.as_str() {
        ORDER_REPEATED => TaskResult::already_done(first, false),
        ORDER_PENDING => pending(first),
        code => TaskResult {
            transaction: applied.transaction,
            height: applied.height,
            ..TaskResult::refused(code, failure.message())
        },
    }
}

impl Client {
    /// Pays a list. Calling it again pays the lines that are still unpaid, and no line twice. If the key was used with another
    /// payment for any line before this call, it pays nothing.
    ///
    /// # Errors
    /// Nothing was paid; see [`TaskError`].
    pub async fn pay_out(&self, request: PayOut<'_>, call: Call<'_>) -> Result<PayoutResult, TaskError> {
        call.check_undated()?;
        each_step_within(call.timeout, async {
            let payees = request.lines.iter().map(|line| (line.payee, request.asset)).collect();
            let routes = self.routes(payees).await?;
            let mut lines = self.pay_list(&request, &call, &routes, true).await?;
            if !routes.is_empty() {
                self.deliver_lines(&routes, (request, call), &mut lines).await;
                for (line, own) in request.lines.iter().zip(&mut lines) {
                    if routes.get(&(line.payee, request.asset)).is_some_and(|route| warn(&mut own.result, route)) {
                        break;
                    }
                }
            }
            let worst = PRECEDENCE.into_iter().find(|outcome| lines.iter().any(|line| line.result.outcome == *outcome));
            Ok(PayoutResult { outcome: worst.unwrap_or(TaskOutcome::AlreadyDone), lines })
        })
        .await
    }

    /// Pays the unpaid lines on this ledger, and gives each line's result.
    pub(super) async fn pay_list(
        &self,
        request: &PayOut<'_>,
        call: &Call<'_>,
        routes: &Routes,
        is_whole_list: bool,
    ) -> Result<Vec<LineResult>, TaskError> {
        let (mut lines, mut sealed) = (Vec::new(), Vec::new());
        let secret = routes.values().any(Route::is_deposit).then(|| call.secret()).transpose()?;
        for line in lines_of(request, call, self.decimals_of(request.asset).await?)? {
            let route = routes.get(&(line.payee, line.asset)).unwrap_or(&Route::Local);
            let seal = || route.instructions(transfer_of(line.clone()), &PaymentDetails::default(), secret.as_ref());
            sealed.push(route.is_deposit().then(seal).transpose()?);
            lines.push(route.public_line(line, secret.as_ref()));
        }
        let mut results = self.check_lines(&lines).await?;
        let are_deposits: Vec<bool> = sealed.iter().map(Option::is_some).collect();
        for (result, _) in results.iter_mut().zip(&are_deposits).filter(|(_, is_deposit)| **is_deposit) {
            if let Some(conflict) = result.as_mut().filter(|result| result.outcome == TaskOutcome::KeyConflict) {
                DEPOSIT_CONFLICT.clone_into(&mut conflict.message);
            }
        }
        if is_whole_list {
            self.check_decisions(&lines, &mut results).await?;
            self.check_renamed(&lines, &are_deposits, &mut results).await?;
        }
        if !results.iter().flatten().any(|result| result.outcome == TaskOutcome::KeyConflict) {
            let is_plain = |index: &usize| results.get(*index) == Some(&None) && sealed.get(*index) == Some(&None);
            let plain: Vec<usize> = (0..lines.len()).filter(is_plain).collect();
            let reviewed: Vec<&Line> = plain.iter().filter_map(|index| lines.get(*index)).collect();
            let findings = self.review_lines(call, &reviewed, request.to_bank == Some(true)).await?;
            for (index, findings) in plain.iter().zip(&findings) {
                if let Some(result) = results.get_mut(*index) {
                    *result = TaskResult::stopped_by(findings);
                }
            }
            let (mut unpaid, mut open, mut deposits) = (Vec::new(), Vec::new(), Vec::new());
            for ((line, deposit), result) in lines.iter().zip(sealed).zip(&mut results) {
                match deposit {
                    _ if result.is_some() => {}
                    Some(instructions) => deposits.push((instructions, result)),
                    None => {
                        unpaid.push(line.clone());
                        open.push(result);
                    }
                }
            }
            let mut paid = self.pay_lines(call, &unpaid).await?;
            self.compare_repeats(&unpaid, &mut paid).await;
            for (result, paid) in open.into_iter().zip(paid) {
                *result = Some(paid);
            }
            self.deposit_lines(call, deposits).await;
            for (index, findings) in plain.into_iter().zip(findings) {
                if let Some(Some(result)) = results.get_mut(index) {
                    result.findings = findings;
                }
            }
        }
        let not_sent =
            || TaskResult::refused("not_sent", "not sent, because another line has a key conflict".to_owned());
        Ok(lines
            .iter()
            .zip(results)
            .map(|(line, result)| LineResult { id: line.order.id.to_string(), result: result.unwrap_or_else(not_sent) })
            .collect())
    }

    /// The result of each line whose key is used. A node of release 0.2.0 cannot tell, and leaves the check to the ledger.
    async fn check_lines(&self, lines: &[Line]) -> Result<Vec<Option<TaskResult>>, ClientError> {
        let keys: Vec<KeyToCheck> = lines.iter().map(|line| order_key(line.clone(), None)).collect();
        match self.check_keys(&keys, false).await {
            Ok(checks) => Ok(checks.into_iter().map(checked).collect()),
            Err(ClientError::Problem(problem)) if problem.code == ProblemKind::NotFound => Ok(vec![None; lines.len()]),
            Err(error) => Err(error),
        }
    }

    /// Compares the lines that another transaction paid first. If that fails, their details stay unknown.
    async fn compare_repeats(&self, lines: &[Line], results: &mut [TaskResult]) {
        let repeats = lines.iter().zip(results.iter()).filter(|(_, result)| !result.details_known);
        let repeats: Vec<Line> = repeats.map(|(line, _)| line.clone()).collect();
        let checks = self.check_lines(&repeats).await.unwrap_or_default();
        for (result, check) in results.iter_mut().filter(|result| !result.details_known).zip(checks) {
            if let Some(check) = check.filter(|check| check.outcome != TaskOutcome::Unknown) {
                *result = check;
            }
        }
    }

    /// Opens a payout, and submits its chunks in order. Returns a result for each line.
    async fn pay_lines(&self, call: &Call<'_>, lines: &[Line]) -> Result<Vec<TaskResult>, TaskError> {
        let Some(first) = lines.first() else { return Ok(Vec::new()) };
        let moment = self.moment().await?;
        let mut salt = [0u8; 16];
        getrandom::fill(&mut salt).map_err(|error| TaskError::Random(error.to_string()))?;
        let window = (moment.start, moment.now.saturating_add(WINDOW));
        let (header, roots) = payout_header(lines, Line::clone, salt, window, Mode::LineByLine)
            .ok_or_else(|| TaskError::input("lines", "their sum exceeds the largest amount"))?;
        let opened = self.perform(call, moment, vec![payout::Instruction::Open(header).into()], false).await?;
        let Some(transaction) = opened.transaction.filter(|_| opened.outcome == TaskOutcome::Done) else {
            return Ok(vec![opened; lines.len()]);
        };
        let id = PayoutId { payer: first.payer, opened: PaymentId { transaction, instruction: 0 } };
        let mut results = Vec::with_capacity(lines.len());
        for (path, chunk) in ReceiptPath::all(&roots).into_iter().zip(lines.chunks(CHUNK_LINES)) {
            match self.pay_chunk(call, Chunk { payout: id, path, step: Step::Pay }, chunk).await {
                Ok(status) => results.extend((1..=chunk.len()).map(|index| line_result(&status, index))),
                Err(result) => {
                    results.resize(lines.len(), *result);
                    break;
                }
            }
        }
        Ok(results)
    }

    /// Earlier chunks may have been paid, so an error becomes an unknown outcome.
    async fn pay_chunk(
        &self,
        call: &Call<'_>,
        chunk: Chunk,
        lines: &[Line],
    ) -> Result<TransactionStatus, Box<TaskResult>> {
        let unknown = |error: TaskError| TaskResult::unknown(None, error);
        let moment = self.moment().await.map_err(|error| Box::new(unknown(error)))?;
        let mut instructions = vec![Instruction::from(payout::Instruction::Chunk(chunk))];
        instructions.extend(lines.iter().map(|line| Instruction::from(payout::Instruction::Line(line.clone()))));
        let executed = self.execute(call, moment, instructions).await;
        executed.map_err(|error| Box::new(TaskResult::not_applied(error, false).unwrap_or_else(unknown)))
    }
}
