//! Screening, and a person's review of the lines that it holds.
//!
//! A decision moves no money. It only changes the screening result of the line's next attempt.

use super::Engine;
use crate::books::{Outcome, PENDING, Position, is_temporary};
use crate::fault::Fault;
use crate::screening::{Direction, Screened, lacks_payers_name};
use crate::waiting::{Event, Hold, HoldId, Log, Particulars, REVIEW_MILLISECONDS, key_of};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::held::{HeldPayment, HeldPayments, HeldStatus};
use syndic_client::interbank::{Line, LineKind, Reason};
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;

/// The most lines that wait for a decision. A further one is treated as if screening had failed.
const UNDECIDED_MAX: usize = 10_000;
/// The most undecided lines in a list, and the most others.
const LISTED_MAX: (usize, usize) = (200, 50);

/// Where lines come from.
#[derive(Clone, Copy)]
pub(super) enum Source<'a> {
    /// The bank's queue, at these positions.
    Queue(&'a [Position]),
    /// Another bank's bundle.
    Bundle(InstitutionCode),
    /// A deposit that expires at this time.
    Deposit(Timestamp),
}

fn hold_of<'a>(log: &'a Log, currency: AssetCode, line: &Line) -> Option<&'a Hold> {
    if log.holds.is_empty() { None } else { log.holds.get(&key_of(currency, line)) }
}

/// The result for a line, given the hook's and any earlier hold; none if the line must now be held.
fn result_of(log: &Log, currency: AssetCode, line: &Line, hook: &Screened, now: Timestamp) -> Option<Option<Reason>> {
    let hold = hold_of(log, currency, line);
    Some(match (hold.map(|hold| hold.status(now)), hook) {
        (Some(HeldStatus::Rejected | HeldStatus::Expired), _) => Some(Reason::MS03),
        (Some(HeldStatus::Held), _) | (Some(HeldStatus::Released), Screened::Unknown) => Some(PENDING),
        (_, Screened::Accept) => None,
        (_, Screened::Reject(reason)) => Some(*reason),
        (_, Screened::Unknown) => Some(Reason::AB06),
        (_, Screened::Hold(_)) if hold?.is_settled.is_some() => Some(Reason::MS03),
        (_, Screened::Hold(_)) if hold?.id == Hold::id_of(currency, line) => None,
        (_, Screened::Hold(_)) => return None,
    })
}

impl Engine {
    /// For each line, the reason why it may not pass, if any. That is [`PENDING`] while it is held. The hook also sees
    /// the lines to which the books have `objections`, but those are not held.
    pub(super) async fn screen(
        &self,
        source: Source<'_>,
        currency: AssetCode,
        lines: &[Line],
        objections: &[Option<Reason>],
    ) -> Result<Vec<Option<Reason>>, Fault> {
        if lines.is_empty() {
            return Ok(Vec::new());
        }
        let direction = if matches!(source, Source::Queue(_)) { Direction::Outgoing } else { Direction::Incoming };
        // An outgoing line's page was read together with the log.
        if direction == Direction::Incoming {
            self.read_log().await?;
        }
        let now = self.now();
        let is_held =
            |line: &Line| self.log(|log| hold_of(log, currency, line).is_some_and(|own| own.is_undecided(now)));
        let held: Vec<bool> = lines.iter().map(is_held).collect();
        let asked: Vec<Line> =
            lines.iter().zip(&held).filter(|(_, held)| !**held).map(|(line, _)| line.clone()).collect();
        let mut given = self.ask_hook(direction, currency, &asked).await.into_iter();
        let answer =
            |is_held: bool| if is_held { Screened::Unknown } else { given.next().unwrap_or(Screened::Unknown) };
        let mut answers: Vec<Screened> = held.into_iter().map(answer).collect();
        // Whatever made the hook reject a pull's payment also matches its refusal, for which the shop waits.
        for (answer, line) in answers.iter_mut().zip(lines) {
            let is_bare_refusal = matches!(line.kind, LineKind::Refusal { .. }) && line.remittance.as_str().is_empty();
            if is_bare_refusal && matches!(answer, Screened::Reject(_)) {
                *answer = Screened::Accept;
            }
        }
        for (answer, objection) in answers.iter_mut().zip(objections) {
            if let Some(reason) = objection {
                *answer = Screened::Reject(*reason);
            }
        }
        let results = |log: &Log| -> Vec<Option<Option<Reason>>> {
            lines.iter().zip(&answers).map(|(line, hook)| result_of(log, currency, line, hook, now)).collect()
        };
        if self.log(results).contains(&None) {
            let events = self.holds_of(source, currency, lines, &answers).await?;
            self.write_log(|log| {
                let room = UNDECIDED_MAX.saturating_sub(log.undecided(now).count());
                let new = results(log).into_iter().zip(&events).filter(|(result, _)| result.is_none());
                new.filter_map(|(_, event)| event.clone()).take(room).collect()
            })
            .await?;
        }
        let (mut results, mut seen) = (self.log(results), BTreeSet::new());
        // One release does not cover copies of its line.
        for (line, result) in lines.iter().zip(&mut results).filter(|(_, result)| **result == Some(None)) {
            if self.log(|log| hold_of(log, currency, line).is_some_and(|hold| !seen.insert(hold.id))) {
                *result = Some(Some(Reason::AM05));
            }
        }
        if results.contains(&None) {
            self.parts.metrics.screening_failures.with_label_values(&[direction.label()]).inc();
            tracing::warn!(
                "an {} payment gets AB06 instead of being held: this bank or the sender has not run `syndic-gateway \
                 upgrade`, or {UNDECIDED_MAX} payments are held",
                direction.label()
            );
        }
        Ok(results.into_iter().map(|result| result.unwrap_or(Some(Reason::AB06))).collect())
    }

    /// For each line, the event that holds it, if the hook wants that and its sender would repeat it.
    async fn holds_of(
        &self,
        source: Source<'_>,
        currency: AssetCode,
        lines: &[Line],
        answers: &[Screened],
    ) -> Result<Vec<Option<Event>>, Fault> {
        let ((own, _), limit) = (self.own_key().await?, self.now().saturating_add(REVIEW_MILLISECONDS));
        let (positions, expires): (&[Position], _) = match source {
            Source::Bundle(bank) if !self.parts.shared.directory().await?.reads_v2(bank) => return Ok(Vec::new()),
            Source::Bundle(_) => (&[], limit),
            Source::Deposit(expires) => (&[], expires.min(limit)),
            Source::Queue(positions) => (positions, limit),
        };
        let event = |(index, (line, hook)): (usize, (&Line, &Screened))| {
            let origin = positions.get(index).map(|position| self.log(|log| log.origin_of(*position)));
            let policy = self.log(|log| origin.map_or(log.policy(), |origin| log.policy_at(origin)));
            let (Screened::Hold(note), Some(_)) = (hook, policy) else { return Ok(None) };
            let (key, id) = (key_of(currency, line), Hold::id_of(currency, line));
            let sealed = Particulars::of(currency, line, note.as_str()).seal(own)?;
            Ok(Some(Event::Held { key, id, origin: origin.map(|origin| origin.0), expires, sealed }))
        };
        lines.iter().zip(answers).enumerate().map(event).collect()
    }

    async fn ask_hook(&self, direction: Direction, currency: AssetCode, lines: &[Line]) -> Vec<Screened> {
        if lines.is_empty() {
            return Vec::new();
        }
        let (label, metrics) = (direction.label(), &self.parts.metrics);
        for line in lines.iter().filter(|line| direction == Direction::Outgoing && lacks_payers_name(line)) {
            metrics.unnamed_payers.inc();
            let (uetr, payer) = (line.uetr, line.payer.account);
            tracing::warn!(
                "the payer of {uetr} has no name: add {payer} to the customer records, or give its account a label"
            );
        }
        let failure = match self.parts.screening.screen(direction, currency, lines).await {
            Ok(results) if results.len() == lines.len() => {
                let rejections = results.iter().filter(|result| matches!(result, Screened::Reject(_))).count();
                metrics.screening_rejections.with_label_values(&[label]).inc_by(rejections as u64);
                if results.contains(&Screened::Unknown) {
                    metrics.screening_failures.with_label_values(&[label]).inc();
                    tracing::warn!("an {label} payment gets AB06: the hook's decision is not accept, reject or hold");
                }
                self.with(|state| state.failing_hooks.remove(label));
                return results;
            }
            Ok(results) => format!("{} results for {} payments", results.len(), lines.len()),
            Err(failure) => failure.to_string(),
        };
        self.with(|state| state.failing_hooks.insert(label));
        metrics.screening_failures.with_label_values(&[label]).inc();
        tracing::warn!("{label} screening failed, so {} payments are rejected: {failure}", lines.len());
        vec![Screened::Unknown; lines.len()]
    }

    /// Notes the outcomes of those lines that were held. The books repeat a return that failed for a temporary reason.
    pub(super) async fn end_holds(&self, currency: AssetCode, lines: Vec<(&Line, Outcome)>) -> Result<(), Fault> {
        if self.log(|log| log.holds.is_empty()) {
            return Ok(());
        }
        let mut ended: BTreeMap<HoldId, bool> = BTreeMap::new();
        for (line, outcome) in lines {
            if line.kind == LineKind::Payment || !matches!(outcome, Outcome::Returned(reason) if is_temporary(reason)) {
                ended.insert(key_of(currency, line), outcome == Outcome::Settled);
            }
        }
        self.write_log(|log| {
            let open = ended.iter().filter(|(key, _)| log.holds.get(*key).is_some_and(|own| own.is_settled.is_none()));
            open.map(|(key, is_settled)| Event::Ended { key: *key, is_settled: *is_settled }).collect()
        })
        .await
    }

    /// Books that were not checked against the shared ledger may be restored or wrong.
    async fn read_checked_log(&self) -> Result<(), Fault> {
        if self.with(|state| !state.is_started || state.stopped.is_some()) {
            return Err(Fault::unavailable("the gateway is starting or has stopped"));
        }
        self.read_log().await
    }

    /// The lines that wait for a decision, and the latest others.
    pub(crate) async fn held_payments(&self) -> Result<HeldPayments, Fault> {
        self.read_checked_log().await?;
        let (now, mut answer) = (self.now(), HeldPayments::default());
        let listed: Vec<Hold> = self.log(|log| {
            let (mut open, mut others): (Vec<&Hold>, Vec<&Hold>) =
                log.holds.values().filter(|hold| hold.is_listed(now)).partition(|hold| hold.is_undecided(now));
            open.sort_by_key(|hold| hold.time);
            others.sort_by_key(|hold| Reverse(hold.decision.as_ref().map_or(hold.time, |(_, time, _)| *time)));
            answer.undecided = u32::try_from(open.len()).unwrap_or(u32::MAX);
            open.into_iter().take(LISTED_MAX.0).chain(others.into_iter().take(LISTED_MAX.1)).cloned().collect()
        });
        answer.payments = listed.iter().map(|hold| hold.describe(&self.parts.keys, now)).collect::<Result<_, _>>()?;
        answer.has_gateway = true;
        Ok(answer)
    }

    /// Records a decision unless it is too late, and returns the line as it then stands.
    pub(crate) async fn decide_held(&self, id: &str, release: bool, by: &str) -> Result<Option<HeldPayment>, Fault> {
        self.read_checked_log().await?;
        let (now, id) = (self.now(), hex::decode(id).unwrap_or_default());
        let find = |log: &Log| log.holds.iter().find(|(_, hold)| id == hold.id).map(|(key, hold)| (*key, hold.clone()));
        self.write_log(|log| {
            let open = find(log).filter(|(_, hold)| hold.is_undecided(now));
            Vec::from_iter(open.map(|(key, _)| Event::Decided { key, release, by: by.to_owned() }))
        })
        .await?;
        self.log(find).map(|(_, hold)| hold.describe(&self.parts.keys, now)).transpose()
    }
}
