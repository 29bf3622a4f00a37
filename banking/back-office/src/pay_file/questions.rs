//! A clerk's answers about rows that resemble other payments, or were cancelled, edited or dropped: at a terminal, or in a file.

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
    /// It is the payment that it resembles, stays cancelled, or is accepted as edited. It makes no additional payment.
    Same,
    /// It is an additional payment, or is paid although it was cancelled.
    Pay,
    /// It is not paid, and nothing is recorded.
    Skip,
}

/// What a question is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// The row resembles another payment.
    Similar,
    /// A person has cancelled or rejected the row.
    Cancelled,
    /// The row was edited after it was sent.
    Edited,
    /// A waiting file pays the row, but a new export of it does not have the row.
    Dropped,
}

impl Topic {
    /// The answers, for people.
    pub const fn choices(self) -> &'static str {
        match self {
            Self::Similar => "`same` if it is that payment, `pay` if it is an additional one, `skip` to leave it out",
            Self::Dropped => "`pay` to let the waiting file pay it, `skip` to replace that file by this one",
            Self::Cancelled => "`pay` to pay it after all, `skip` to leave it cancelled",
            Self::Edited => "`accept` to leave a completed payment as it is, and otherwise to pay the row as it is now",
        }
    }

    /// The answer that a word gives. A word of another topic gives none: `skip` must not accept an edited row.
    pub fn answer_of(self, word: &str) -> Option<Answer> {
        match (self, word.trim().to_lowercase().as_str()) {
            (Self::Similar | Self::Cancelled | Self::Dropped, "pay" | "p") => Some(Answer::Pay),
            (Self::Similar | Self::Dropped, "skip") => Some(Answer::Skip),
            (Self::Similar, "same" | "s") | (Self::Cancelled, "skip") | (Self::Edited, "accept") => Some(Answer::Same),
            _ => None,
        }
    }

    const fn word(self, answer: Answer) -> &'static str {
        match (answer, self) {
            (Answer::Pay, _) => "pay",
            (Answer::Same, Self::Similar) => "same",
            (Answer::Skip, _) | (Answer::Same, Self::Cancelled | Self::Dropped) => "skip",
            (Answer::Same, Self::Edited) => "accept",
        }
    }
}

/// A row about which a person has to decide.
#[derive(Clone)]
pub struct Question<'a> {
    pub place: usize,
    pub order: Order,
    pub check: &'a PaymentCheck,
    pub text: String,
    pub topic: Topic,
    pub answer: Option<Answer>,
}

impl Question<'_> {
    /// Names the row and the payment, so that an answer does not apply to an edited row, another run or another payment.
    fn id(&self, run: &str) -> String {
        let keys: Vec<&str> = self.check.decision_keys.iter().map(|key| key.0.as_str()).collect();
        // The default run of a declared source changes with the day.
        let run = if self.order.declared.is_some() || self.topic == Topic::Dropped { "" } else { run };
        let mut digest = hash::hash_of(Context::Name, &(run, self.order.digest(), keys));
        // These are not recorded, and recur with the same row on a later payday or after another return.
        if matches!(self.check.reason, Some(Reason::Key | Reason::Returned)) || self.order.declared.is_some() {
            let identity = self.order.declared.as_ref().and_then(|own| own.identity);
            digest = hash::hash_of(Context::Name, &(digest, identity, self.check.free_order.as_ref().map(|id| &id.0)));
        }
        // Two equal rows are two questions, and so is the same row with a later date.
        if let Some(additional) = &self.check.additional {
            digest = hash::hash_of(Context::Name, &(digest, additional.identity.0));
        }
        // A row that is cancelled once more is a new question.
        if self.topic != Topic::Similar {
            let source = self.check.payment.as_ref().and_then(|other| other.source.as_deref());
            digest = hash::hash_of(Context::Name, &(digest, self.topic == Topic::Edited, source));
        }
        format!("Q{:.16}", digest.to_string())
    }
}

/// Every word that answers some question.
const WORDS: [&str; 7] = ["", "same", "s", "pay", "p", "skip", "accept"];

/// Takes the answers from a file that [`save`] made, however a spreadsheet has saved it.
pub fn read(path: &Path, run: &str, questions: &mut [Question<'_>]) -> Result<(), Failure> {
    let fault = |reason: String| Failure::usage(format!("--decisions {}: {reason}; nothing was paid", path.display()));
    let mut answers = HashMap::new();
    read_pairs(path, ["question", "decision"], false, &mut |_, id, word| {
        let known = WORDS.into_iter().find(|known| known.eq_ignore_ascii_case(word.trim()));
        let known = known
            .ok_or_else(|| format!("column \"decision\": expected `same`, `pay`, `skip` or `accept`, not {word:?}"))?;
        let known = match known {
            "s" => "same",
            "p" => "pay",
            whole => whole,
        };
        match answers.insert(id.to_owned(), known) {
            Some(earlier) if earlier != known => Err(format!("question {id} has two different answers")),
            _ => Ok(()),
        }
    })
    .map_err(fault)?;
    for question in questions {
        let given = answers.get(&question.id(run)).and_then(|word| question.topic.answer_of(word));
        question.answer = given.or(question.answer);
    }
    Ok(())
}

/// Writes the questions, and keeps the answers that a clerk has entered in the file. Says whether the file has them now, or is
/// left as it was because an answer in it cannot be read.
pub fn save(path: &Path, run: &str, mut questions: Vec<Question<'_>>, assets: &AssetBook) -> bool {
    (path.exists() && read(path, run, &mut questions).is_err()) || write(path, run, &questions, assets).is_ok()
}

fn write(path: &Path, run: &str, questions: &[Question<'_>], assets: &AssetBook) -> csv::Result<()> {
    let mut writer = csv::Writer::from_path(path)?;
    writer.write_record(["decision", "line", "order", "counterparty", "amount", "finding", "question"])?;
    for question @ Question { order, text, topic, answer, .. } in questions {
        let word = answer.map_or("", |answer| topic.word(answer));
        let line = if *topic == Topic::Dropped { String::new() } else { order.line.to_string() };
        let other = order.payee.to_string();
        let amount = assets.text(order.amount.get(), order.asset.as_str());
        let id = question.id(run);
        writer.write_record([word, &line, order.id.as_str(), &other, &amount, text, &id].map(formulas::guard))?;
    }
    Ok(writer.flush()?)
}
