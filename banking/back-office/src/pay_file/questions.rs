//! A clerk's answers about rows that resemble other payments: at a terminal, or in a file.

use crate::assets::AssetBook;
use crate::failure::Failure;
use crate::pay_file::orders::Order;
use crate::tables::{formulas, read_pairs};
use std::collections::HashMap;
use std::path::Path;
use syndic_client::api::duplicates::{PaymentCheck, PaymentCheckReason as Reason};
use syndic_types::hash::{self, Context};

/// What a clerk says about a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Answer {
    /// It is the payment that it resembles, and is not paid.
    Same,
    /// It is an additional payment.
    Pay,
}

/// A row that resembles another payment.
#[derive(Clone)]
pub struct Question<'a> {
    pub place: usize,
    pub order: Order,
    pub check: &'a PaymentCheck,
    pub text: String,
    pub answer: Option<Answer>,
}

impl Question<'_> {
    /// Names the row and the payment, so that an answer does not apply to an edited row, another run or another payment.
    fn id(&self, run: &str) -> String {
        let keys: Vec<&str> = self.check.decision_keys.iter().map(|key| key.0.as_str()).collect();
        // The default run of a declared source changes with the day.
        let run = if self.order.declared.is_some() { "" } else { run };
        let mut digest = hash::hash_of(Context::Name, &(run, self.order.digest(), keys));
        // These are not recorded, and recur with the same row on a later payday or after another return.
        if matches!(self.check.reason, Some(Reason::Key | Reason::Returned)) || self.order.declared.is_some() {
            let identity = self.order.declared.as_ref().and_then(|own| own.identity);
            digest = hash::hash_of(Context::Name, &(digest, identity, self.check.free_order.as_ref().map(|id| &id.0)));
        }
        format!("Q{:.16}", digest.to_string())
    }
}

pub fn answer_of(word: &str) -> Option<Answer> {
    match word.trim().to_lowercase().as_str() {
        "same" | "s" => Some(Answer::Same),
        "pay" | "p" => Some(Answer::Pay),
        _ => None,
    }
}

/// Takes the answers from a file that [`write`] made, however a spreadsheet has saved it.
pub fn read(path: &Path, run: &str, questions: &mut [Question<'_>]) -> Result<(), Failure> {
    let fault = |reason: String| Failure::usage(format!("--decisions {}: {reason}; nothing was paid", path.display()));
    let mut answers = HashMap::new();
    read_pairs(path, ["question", "decision"], false, &mut |_, id, word| match answer_of(word) {
        None if !word.is_empty() => Err(format!("column \"decision\": expected `same` or `pay`, not {word:?}")),
        answer => match answers.insert(id.to_owned(), answer) {
            Some(earlier) if earlier != answer => Err(format!("question {id} has two different answers")),
            _ => Ok(()),
        },
    })
    .map_err(fault)?;
    for question in questions {
        question.answer = answers.get(&question.id(run)).copied().flatten().or(question.answer);
    }
    Ok(())
}

/// Writes the questions, with the answers that they have.
pub fn write(path: &Path, run: &str, questions: &[Question<'_>], assets: &AssetBook) -> csv::Result<()> {
    let mut writer = csv::Writer::from_path(path)?;
    writer.write_record(["decision", "line", "order", "counterparty", "amount", "finding", "question"])?;
    for question @ Question { order, text, answer, .. } in questions {
        let word = answer.map_or("", |answer| if answer == Answer::Same { "same" } else { "pay" });
        let line = order.line.to_string();
        let other = order.payee.to_string();
        let amount = assets.text(order.amount.get(), order.asset.as_str());
        let id = question.id(run);
        writer.write_record([word, &line, order.id.as_str(), &other, &amount, text, &id].map(formulas::guard))?;
    }
    Ok(writer.flush()?)
}
