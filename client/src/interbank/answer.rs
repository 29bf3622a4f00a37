//! The receiver's answer to a bundle: the proved rejections, and a sealed note with reason codes and results of enquiries.
//!
//! Only the closing event says which lines were paid. A note that is missing, damaged or untrue changes no outcome.

use super::Reason;
use super::bundle::{Opened, inner_of};
use super::envelopes::{self, LENGTH_BYTES, ReadersError};
use super::line::LineKind;
use crate::sealing::Opener;
use std::collections::BTreeMap;
use syndic_api_schema::name::NameMatch;
use syndic_types::codec::{self, List, Version};
use syndic_types::families::interbank::{LINES_MAX, RejectedLine};
use syndic_types::families::sealed::{CIPHERTEXT_BYTES_MAX, Note, SealingKey};

/// The verdicts are padded to a multiple of this many bytes, so that a note's length does not show a few enquiries.
const PADDING_BYTES: usize = 128;
const LABEL: &str = "interbank answer";

/// A line's index, its verdict's tag and its reason code. Accepted lines have none.
type Entry = (u8, u8, Option<[u8; 4]>);

/// What the receiver says to one line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The payment or return is accepted.
    Accepted,
    /// It is rejected.
    Rejected(Reason),
    /// The result of an enquiry, with a reason if it is not available.
    Answered(NameMatch, Option<Reason>),
}

/// The fields of `interbank-accept` that depend on the verdicts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answer {
    /// The rejected payments and returns, in ascending order.
    pub rejected: List<RejectedLine, LINES_MAX>,
    /// The reason codes and the results of enquiries.
    pub note: Note,
}

/// Why verdicts make no answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AnswerError {
    /// There is not one verdict for each line.
    #[error("the bundle has {lines} lines, but there are {verdicts} verdicts")]
    Count {
        /// The number of lines.
        lines: usize,
        /// The number of verdicts.
        verdicts: usize,
    },
    /// The line at this index has the verdict of an enquiry, and is none.
    #[error("line {0} is not an enquiry: accept or reject it")]
    NotAnEnquiry(u8),
    /// The answer exceeds a limit of the instruction.
    #[error("the answer is too large")]
    TooLarge,
    /// The note cannot be sealed.
    #[error(transparent)]
    Readers(#[from] ReadersError),
}

impl Opened {
    /// The acceptance with one verdict for each line. An enquiry is never listed as rejected, since its amount of zero would
    /// show what it is: rejecting one answers "not available".
    ///
    /// # Errors
    /// The verdicts do not fit the lines, or a reader's key is unusable.
    pub fn answer<'a>(
        &self,
        verdicts: &[Verdict],
        readers: impl IntoIterator<Item = &'a SealingKey>,
        own: &Opener,
    ) -> Result<Answer, AnswerError> {
        let miscounted = || AnswerError::Count { lines: self.lines().len(), verdicts: verdicts.len() };
        if verdicts.len() != self.lines().len() {
            return Err(miscounted());
        }
        let (mut rejected, mut entries) = (List::new(), Vec::new());
        for (index, verdict) in (0..=u8::MAX).zip(verdicts) {
            let (line, salt, path) = self.branch(index).ok_or_else(miscounted)?;
            let verdict = match (line.kind == LineKind::Enquiry, *verdict) {
                (true, Verdict::Accepted) => Verdict::Answered(NameMatch::NotAvailable, None),
                (true, Verdict::Rejected(reason)) => Verdict::Answered(NameMatch::NotAvailable, Some(reason)),
                (false, Verdict::Answered(..)) => return Err(AnswerError::NotAnEnquiry(index)),
                (_, verdict) => verdict,
            };
            if let Verdict::Rejected(_) = verdict {
                let proved = RejectedLine { index, amount: line.amount, inner: inner_of(line, &salt), path };
                rejected.push(proved).map_err(|_| AnswerError::TooLarge)?;
            }
            entries.extend(verdict.entry(index));
        }
        let content = codec::encode(&(Version::<1>, entries));
        let payload = envelopes::pad(&content, (LENGTH_BYTES + content.len()).next_multiple_of(PADDING_BYTES));
        let (context, payload) = (self.id().context(LABEL, self.root()), payload.ok_or(AnswerError::TooLarge)?);
        let secret = own.own_key(&[context.as_slice(), &payload].concat());
        let note = envelopes::seal_note(&context, &secret, &payload, &readers.into_iter().copied().collect())?;
        Ok(Answer { rejected, note })
    }

    /// The verdict on each line of a bundle that was accepted, given the rejected indexes of its closing event and the note
    /// of the acceptance. Without a usable note, the reason is `MS03` and the result of an enquiry is "not available".
    pub fn verdicts(&self, rejected: &[u8], note: Option<&Note>, keys: &[Opener]) -> Vec<Verdict> {
        let said = note.and_then(|note| self.read_note(note, keys)).unwrap_or_default();
        let verdicts = (0..=u8::MAX).zip(self.lines()).map(|(index, line)| {
            match (line.kind == LineKind::Enquiry, rejected.contains(&index), said.get(&index).copied()) {
                (true, _, Some(answered @ Verdict::Answered(..))) => answered,
                (true, _, Some(Verdict::Rejected(reason))) => Verdict::Answered(NameMatch::NotAvailable, Some(reason)),
                (true, _, _) => Verdict::Answered(NameMatch::NotAvailable, None),
                (false, true, Some(Verdict::Rejected(reason))) => Verdict::Rejected(reason),
                (false, true, _) => Verdict::Rejected(Reason::MS03),
                (false, false, _) => Verdict::Accepted,
            }
        });
        verdicts.collect()
    }

    fn read_note(&self, note: &Note, keys: &[Opener]) -> Option<BTreeMap<u8, Verdict>> {
        let (_, payload) = envelopes::open_note(&self.id().context(LABEL, self.root()), note, keys).ok()?;
        let (_, entries): (Version<1>, List<Entry, LINES_MAX>) =
            codec::decode(envelopes::unpad(&payload)?, CIPHERTEXT_BYTES_MAX).ok()?;
        Some(entries.iter().filter_map(|entry| Some((entry.0, Verdict::of_entry(*entry)?))).collect())
    }
}

impl Verdict {
    fn entry(self, index: u8) -> Option<Entry> {
        let (tag, reason) = match self {
            Self::Accepted => return None,
            Self::Rejected(reason) => (0, Some(reason)),
            Self::Answered(NameMatch::Match, reason) => (1, reason),
            Self::Answered(NameMatch::CloseMatch, reason) => (2, reason),
            Self::Answered(NameMatch::NoMatch, reason) => (3, reason),
            Self::Answered(NameMatch::NotAvailable, reason) => (4, reason),
        };
        Some((index, tag, reason.map(Reason::bytes)))
    }

    fn of_entry((_, tag, reason): Entry) -> Option<Self> {
        let reason = reason.and_then(Reason::from_bytes);
        Some(match tag {
            0 => Self::Rejected(reason?),
            1 => Self::Answered(NameMatch::Match, reason),
            2 => Self::Answered(NameMatch::CloseMatch, reason),
            3 => Self::Answered(NameMatch::NoMatch, reason),
            4 => Self::Answered(NameMatch::NotAvailable, reason),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests;
