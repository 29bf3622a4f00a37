//! What the duplicate check's findings and the clerk's answers mean for each row.

use super::identities;
use crate::clock::now;
use crate::duplicates::rows::Findings;
use crate::duplicates::{finding, refusal};
use crate::failure::Failure;
use crate::pay_file::input::Input;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::{CANCELLED, Outcome};
use crate::pay_file::paid::Payments;
use crate::pay_file::questions::{self, Answer, Question, Topic};
use crate::pay_file::run::PayFile;
use crate::pay_file::run::notes::FAULTS_SHOWN;
use crate::pay_file::run::rows::{EarlierRows, has_other_money, outcome_of};
use crate::pay_file::run::stored::Timing;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::Path;
use syndic_client::api::duplicates::DOUBTS_SINCE;
use syndic_client::api::duplicates::identities::is_period;
use syndic_client::api::duplicates::{
    ExistingPayment, ExistingState, PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status,
};
use syndic_types::account::AccountId;
use syndic_types::families::idempotency;
use syndic_types::instruction::{Actor, Instruction};

/// How many rows get a warning of their own in the summary.
const WARNINGS_MAX: usize = 10_000;

/// What the check and the answers have settled. Rows are named by their places.
#[derive(Default)]
pub(crate) struct Decided {
    /// The question about each row.
    pub(crate) questions: BTreeMap<usize, String>,
    /// The rows that a person has decided, now or earlier.
    pub(crate) rows: BTreeSet<usize>,
    /// The claims that record the new decisions, by their owner.
    pub(crate) claims: BTreeMap<AccountId, Vec<Instruction>>,
    pub(crate) warnings: Vec<String>,
    /// For the result file: the warning about each row that is paid although it has something in common with another payment.
    pub(crate) resemblances: BTreeMap<usize, String>,
    /// Why nothing may be paid.
    pub(crate) stop: Option<Failure>,
}

impl Decided {
    /// Warns of a row that is paid. `position` is where the file has it.
    fn warn(&mut self, place: usize, position: &str, text: String) {
        if self.warnings.len() < WARNINGS_MAX {
            self.warnings.push(format!("{position}: {text}"));
        }
        self.resemblances.insert(place, text);
    }
}

/// Whether there is too little evidence to call a row paid unseen: only the amount agrees, or the texts disagree.
fn is_guess(check: &PaymentCheck) -> bool {
    check.reason == Some(Reason::Amount)
        || is_other_period(check)
        || check.since_layout == Some(DOUBTS_SINCE)
        || check.settles_another_row.is_some()
        || (check.reason == Some(Reason::Reference) && check.differs == ["remittance"])
}

/// Whether a row may correct the period of a waiting line.
fn is_other_period(check: &PaymentCheck) -> bool {
    let is_declared =
        |line: &ExistingPayment| line.is_pending() && line.identity.as_ref().is_some_and(|own| is_period(own.0));
    check.reason == Some(Reason::Correction) && check.payment.as_deref().is_some_and(is_declared)
}

/// The advice for rows that resemble lines of waiting files.
fn replacing<'a>(checks: impl Iterator<Item = &'a PaymentCheck>) -> Option<String> {
    let files: BTreeSet<&str> = checks.filter_map(|check| check.payment.as_ref()?.file()).collect();
    let options: Vec<String> = files.iter().take(FAULTS_SHOWN).map(|file| format!("--replace {file}")).collect();
    (!files.is_empty()).then(|| {
        format!(
            "only if this file corrects the waiting one as a whole, so that all of its orders can be cancelled, add {}",
            options.join(" ")
        )
    })
}

impl PayFile {
    /// The answer that the options give. `has_moved` says that the row and its payment have lost their ids to other rows.
    fn answer_by_options(&self, check: &PaymentCheck, has_moved: bool) -> Option<Answer> {
        match check.reason {
            Some(Reason::Identity) if check.since_layout != Some(DOUBTS_SINCE) => {
                (self.accept_changes || self.only_new).then_some(Answer::Same)
            }
            _ if check.additional.is_some() => None,
            // Only a person knows whether these are owed again.
            Some(Reason::Key | Reason::Returned) => None,
            _ if self.only_new && is_guess(check) => None,
            Some(Reason::Spelling) if self.only_new && check.decision_keys.is_empty() && has_other_money(check) => {
                Some(Answer::Pay)
            }
            _ if self.only_new && check.payment.is_some() => Some(Answer::Same),
            _ => (self.allow_similar && !has_moved).then_some(Answer::Pay),
        }
    }

    /// Applies the findings to the rows. A row whose id belongs to another payment may get another one.
    /// The questions are added to `all`, which has those about cancelled rows.
    pub(super) fn decide<'a>(
        &self,
        (payments, findings): (&Payments<'_>, &'a Findings),
        all: &mut Vec<Question<'a>>,
        orders: &mut [Order],
        (input, timing, file): (&Input<'_>, &Timing, &Path),
        (outcomes, earlier): (&mut BTreeMap<usize, Outcome>, &mut EarlierRows),
    ) -> Result<Decided, Failure> {
        let assets = payments.assets;
        let run = payments.run.as_str();
        let mut decided = Decided::default();
        let mut asked = Vec::new();
        for (place, check) in &findings.checks {
            orders.get_mut(*place).into_iter().for_each(|order| identities::adopt(order, check));
        }
        let taken =
            findings.checks.iter().filter(|(_, check)| check.free_order.is_some() && check.status != Status::New);
        let taken: HashSet<String> =
            taken.filter_map(|(place, _)| Some(orders.get(*place)?.key_id().to_owned())).collect();
        let id_in_run =
            |check: &PaymentCheck| check.payment.as_ref().filter(|own| own.run.as_deref() == Some(run))?.order.clone();
        let has_moved = |check: &PaymentCheck| {
            (check.status == Status::Resembles || check.reason == Some(Reason::Decision))
                && !matches!(check.reason, Some(Reason::Key | Reason::Returned | Reason::Identity))
                && check.since_layout != Some(DOUBTS_SINCE)
                && id_in_run(check).is_some_and(|id| check.free_order.is_some() || taken.contains(&id))
        };
        let text_of = |order: &Order, check: &PaymentCheck| {
            let other = check.row.and_then(|row| orders.get(row as usize)).map(|other| input.position(other.line));
            let mut text = finding(&order.name(), check, other.as_deref().unwrap_or_default(), assets);
            if check.additional.is_some()
                || check.since_layout == Some(DOUBTS_SINCE)
                || check.status == Status::KeyConflict
            {
                let amount = assets.text(order.amount.get(), order.asset.as_str());
                let date = self.stored.date_of(order, timing).filter(|_| check.status != Status::KeyConflict);
                let date = date.map(|date| format!(", dated {date:.10}")).unwrap_or_default();
                text += &format!("; the row has {amount}, {}{date}", order.written(order.payee));
            }
            crate::duplicates::through_bank(text, order.is_deposit().then(|| order.shown(order.payee)))
        };
        for (&place, (check, upgrade)) in &findings.waived {
            let Some(order) = orders.get(place) else { continue };
            decided.warn(place, &input.place(order.line), format!("{}; {upgrade}", text_of(order, check)));
        }
        for (&place, check) in &findings.checks {
            let Some(order) = orders.get(place) else { continue };
            let text = || text_of(order, check);
            match check.status {
                Status::New if check.reason.is_none() => {}
                Status::KeyConflict if identities::is_changed(check) => {
                    let text = text();
                    asked.push(Question {
                        place,
                        order: order.clone(),
                        check,
                        text,
                        topic: Topic::Similar,
                        answer: self.answer_by_options(check, false),
                    });
                }
                Status::New if findings.waived.contains_key(&place) => {}
                Status::New => decided.warn(place, &input.place(order.line), text()),
                Status::Paid if self.allow_similar && check.reason == Some(Reason::Decision) => {
                    let advice = "if that was a mistake, pay it under a new order id";
                    decided.warnings.push(format!("{}: {}; {advice}", input.place(order.line), text()));
                }
                Status::Resembles => {
                    let answer = self.answer_by_options(check, has_moved(check));
                    asked.push(Question {
                        place,
                        order: order.clone(),
                        check,
                        text: text(),
                        topic: Topic::Similar,
                        answer,
                    });
                }
                Status::Cancelled => {
                    outcomes.insert(
                        place,
                        Outcome::Refused { transaction: None, detail: text(), code: Some(CANCELLED.into()) },
                    );
                }
                _ => {}
            }
        }
        let is_shifted = findings.checks.values().any(has_moved);
        decided.stop = self.collect_answers(payments, (&mut asked, all), file, is_shifted)?;
        let answers: BTreeMap<usize, Answer> =
            asked.iter().filter_map(|each| Some((each.place, each.answer?))).collect();
        decided.questions = asked.iter().map(|question| (question.place, question.text.clone())).collect();
        all.extend(asked);
        for (&place, check) in &findings.checks {
            let (Some(order), answer) = (orders.get_mut(place), answers.get(&place).copied()) else { continue };
            let is_left_out = match (answer, &check.additional) {
                (Some(Answer::Pay), Some(additional)) => {
                    identities::add(order, additional);
                    decided.rows.insert(place);
                    outcomes.remove(&place);
                    continue;
                }
                // A payment stands for only one row.
                (Some(Answer::Same), Some(_)) => check.row.is_some() || check.payment.is_none(),
                _ => answer == Some(Answer::Skip),
            };
            if is_left_out {
                decided.rows.insert(place);
                outcomes.insert(place, Outcome::not_sent("left out by the answer to its question".to_owned()));
                continue;
            }
            if check.reason == Some(Reason::Identity)
                && timing.stores_any()
                && identities::adopt_line(order, check, run)
            {
                continue;
            }
            if check.reason == Some(Reason::Returned) && answer == Some(Answer::Same) {
                decided.rows.insert(place);
                outcomes.insert(place, Outcome::not_sent("its payment was returned, and is not made again".to_owned()));
                continue;
            }
            let waits_longer =
                |line: &ExistingPayment| line.is_pending() && line.due.is_some_and(|due| due.0 > now().get());
            if self.early
                && check.reason == Some(Reason::Identity)
                && check.payment.as_deref().is_some_and(waits_longer)
            {
                let error =
                    format!("{}; nothing was paid or stored", finding(&input.place(order.line), check, "", assets));
                let hint = replacing([check].into_iter()).unwrap_or_default();
                decided.stop.get_or_insert(self.input.fault(error).hint(hint).code("stored_file_differs"));
            }
            let is_decided =
                answer.is_some() || (check.reason == Some(Reason::Decision) && check.status != Status::Resembles);
            let is_pending = check.payment.as_ref().is_some_and(|other| other.is_pending());
            let is_line = is_pending && check.payment.as_ref().is_some_and(|other| other.file().is_some());
            let is_interrupted =
                !is_line && check.payment.as_ref().is_some_and(|other| other.state == ExistingState::Draft);
            decided.rows.extend(is_decided.then_some(place));
            // A row takes the id of its stored line, and then has to agree with it like a row that kept its id.
            let line =
                id_in_run(check).filter(|_| is_line && answer == Some(Answer::Same)).and_then(|id| id.parse().ok());
            let is_paid_anew = match (check.status, answer) {
                (Status::KeyConflict, None) if identities::is_changed(check) => continue,
                (Status::KeyConflict, _) => check.free_order.is_some() && (self.only_new || is_shifted),
                (_, Some(answer)) => answer == Answer::Pay,
                (Status::Paid | Status::Pending, _) => false,
                _ => continue,
            };
            let is_renamed = is_paid_anew || matches!(check.status, Status::Paid | Status::Pending);
            let is_own_key = line.is_some() || !is_decided;
            let resumes = is_line && timing.stores_any() && check.reason != Some(Reason::Identity);
            if let Some(id) = line.or(check.free_order.clone().filter(|_| is_renamed).map(|id| id.0)) {
                outcomes.remove(&place);
                order.rename(id, is_paid_anew);
            }
            if is_paid_anew || (is_own_key && (outcomes.contains_key(&place) || resumes || is_interrupted)) {
                continue;
            }
            // An identity waits for its stored date, whatever the row's is.
            let matters =
                |name: &String| name != "remittance" && (name != "due" || check.reason != Some(Reason::Identity));
            if is_pending && !is_own_key && check.differs.iter().any(matters) {
                let error =
                    format!("{}; nothing was paid or stored", finding(&input.place(order.line), check, "", assets));
                let hint = replacing([check].into_iter())
                    .unwrap_or("restore the row, or end the pending payment first".to_owned());
                decided.stop.get_or_insert(self.input.fault(error).hint(hint).code("stored_file_differs"));
            }
            let (outcome, remark) = outcome_of(order, check, assets);
            outcomes.insert(place, outcome);
            earlier.remarks.insert(place, remark);
            earlier.payments.extend(check.payment.as_ref().and_then(|other| Some((place, other.payment.as_ref()?.0))));
            for key in check.decision_keys.iter().filter(|_| !is_own_key) {
                let claim = idempotency::Instruction::Claim { by: Actor::Account(order.payer), key: key.0.clone() };
                decided.claims.entry(order.payer).or_default().push(claim.into());
            }
        }
        let is_unpaid_question =
            |place| decided.questions.contains_key(&place) && answers.get(&place) != Some(&Answer::Pay);
        if let Some([first, second]) = identities::unnoticed_repeat(orders, is_unpaid_question) {
            let error =
                format!("{}: {} is also {}", input.place(second.line), second.name(), input.position(first.line));
            decided.stop.get_or_insert(refusal(
                &error,
                "split the file into parts of at most 5,000 rows, with these two in one part",
            ));
        }
        Ok(decided)
    }

    /// Gets the clerk's answers. If some are missing, writes the questions to a file, and gives the reason to stop.
    fn collect_answers<'a>(
        &self,
        payments: &Payments<'_>,
        (asked, others): (&mut [Question<'a>], &[Question<'a>]),
        file: &Path,
        is_shifted: bool,
    ) -> Result<Option<Failure>, Failure> {
        let replacement = replacing(asked.iter().map(|question| question.check));
        let may_ask = asked.iter().all(|question| replacement.is_none() || question.check.differs.is_empty());
        self.answer(payments, asked, may_ask)?;
        if let Some(wrong) = asked.iter().find(|each| {
            each.answer == Some(Answer::Same) && each.check.payment.is_none() && each.check.additional.is_none()
        }) {
            let error = format!("line {}: {}, and there is no payment that it could be", wrong.order.line, wrong.text);
            return Err(refusal(&error, "correct or delete the row, or answer `pay`"));
        }
        if let Some(wrong) = asked.iter().find(|each| {
            each.answer == Some(Answer::Pay) && identities::is_changed(each.check) && each.check.additional.is_none()
        }) {
            let error = format!("line {}: {}, and the ledger pays it only once", wrong.order.line, wrong.text);
            return Err(refusal(
                &error,
                match has_other_money(wrong.check) {
                    true => "answer `same`, and pay what is still owed in a row with the next part number",
                    false => "correct the row or the layout, or answer `same`",
                },
            ));
        }
        let waits = |check: &PaymentCheck| {
            identities::is_changed(check) && check.payment.as_ref().is_some_and(|line| line.is_pending())
        };
        if let Some(wrong) = asked.iter().find(|each| each.answer == Some(Answer::Skip) && waits(each.check)) {
            let error = format!("line {}: {}, which `skip` would not stop", wrong.order.line, wrong.text);
            return Err(refusal(&error, &replacement.unwrap_or("end the waiting payment first".to_owned())));
        }
        let open: Vec<&PaymentCheck> =
            asked.iter().filter(|each| each.answer.is_none()).map(|each| each.check).collect();
        if open.is_empty() {
            return Ok(None);
        }
        let is_matched = |check: &&PaymentCheck| check.payment.is_some();
        let can_add = open.iter().any(|check| check.additional.is_some());
        let found = match open.iter().any(is_matched) {
            _ if open.iter().all(|check| check.additional.is_some() && !identities::is_changed(check)) => {
                "repeat the invoice or period of another row, or name none"
            }
            true if open.iter().all(|check| check.since_layout == Some(DOUBTS_SINCE) && check.additional.is_none()) => {
                "may already have been paid under another period, account or number"
            }
            true if open.iter().all(|check| identities::is_changed(check) && check.differs == ["due"]) => {
                "have dates that contradict their earlier payments"
            }
            true if open.iter().all(|check| identities::is_changed(check)) => "differ from their earlier payments",
            true if open.iter().all(|check| check.reason == Some(Reason::Returned)) => "were paid and returned",
            true if open.iter().all(|check| check.reason == Some(Reason::Key)) => {
                "were paid for an earlier payday in this run"
            }
            true if open.iter().all(|check| is_other_period(check)) => {
                "have a payment that waits for the same payday under another period or account"
            }
            true if is_shifted => "were already sent under another id, because rows have moved",
            true => "may already have been paid under another run or id",
            false => "have a mangled id, repeat another row, or were taken for a payment that was not made",
        };
        let is_saved = questions::save(file, payments.run.as_str(), [others, asked].concat(), payments.assets);
        let is_likely = |check: &&PaymentCheck| {
            is_matched(check) && !is_guess(check) && (replacement.is_none() || check.differs.is_empty())
        };
        let needs_person = can_add
            || open.iter().any(|check| matches!(check.reason, Some(Reason::Key | Reason::Returned | Reason::Identity)));
        let are_changed = open.iter().all(|check| identities::is_changed(check));
        // A stored line cannot be edited, and has to agree with the rows of its own run.
        let needs_replacement = |check: &&PaymentCheck| {
            let line = check.payment.as_ref().filter(|line| line.file().is_some());
            line.is_some_and(|line| has_other_money(check) || line.run.as_deref() == Some(payments.run.as_str()))
        };
        let can_answer = can_add || !(are_changed && open.iter().any(needs_replacement));
        let hints = [
            replacement.clone().filter(|_| are_changed),
            (!can_answer).then(|| "otherwise restore the rows".to_owned()),
            (is_saved && can_answer).then(|| {
                let words = match are_changed {
                    _ if can_add => "to decide each row, write `same` (it is that payment), `pay` (pay the whole row in addition to it) or `skip`",
                    true => "pay a remainder in a row with the next part number; to leave their payments as they are, write `same`",
                    false => "to decide each row, write `same`, `pay` or `skip`",
                };
                format!("{words} in the first column of {0}, and add --decisions {0}", file.display())
            }),
            replacement.clone().filter(|_| !are_changed),
            (!needs_person && open.iter().all(is_likely))
                .then(|| "if all are the same payments, add --only-new to pay only the other rows".to_owned()),
            (!is_shifted && !needs_person)
                .then(|| "use --allow-similar only if all are additional payments".to_owned()),
        ];
        let hint = hints.into_iter().flatten().collect::<Vec<_>>().join("; ");
        Ok(Some(refusal(&format!("{}: {} order(s) {found}", self.input.file.display(), open.len()), &hint)))
    }
}
