//! A bank's books as a list of entries with a hash chain. It panics if a line gets two different outcomes.

use crate::books::{Closing, Mark, Outcome, Outgoing, Position, Progress, Unsettled, is_temporary};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};
use syndic_types::families::interbank::Channel;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::transaction::TransactionId;

/// What the books pay for any pull.
const PULLED: u64 = 64;

#[derive(Debug, Clone, Default)]
pub(super) struct Model {
    /// The mark of every write, at positions from 1.
    marks: Vec<Mark>,
    pub(super) payments: Vec<Outgoing>,
    pub(super) decided: BTreeMap<Position, (Outcome, TransactionId)>,
    pub(super) credits: BTreeMap<(Channel, u64, u8), Line>,
    pub(super) progress: Option<Progress>,
    pub(super) log: Vec<(Vec<u8>, Vec<Mark>)>,
    /// The position of the last rejection on arrival, and the furthest bookmark that the engine has reported.
    pub(super) refused: Position,
    pub(super) bookmark: Position,
    pub(super) awaits_rejections: bool,
    /// The paid lines that a restore lost.
    pub(super) lost: Vec<Line>,
    pub(super) has_core_system: bool,
}

impl Model {
    pub(super) fn head(&self) -> Mark {
        self.marks.last().copied().unwrap_or(Mark::START)
    }

    pub(super) fn mark_at(&self, position: Position) -> Option<Mark> {
        self.marks.get(usize::try_from(position.0).ok()?.checked_sub(1)?).copied()
    }

    fn write(&mut self, uetr: Uetr) -> Mark {
        let head = self.head();
        let hash = blake3::hash(&[head.check.as_slice(), uetr.0.as_slice()].concat());
        let mark = Mark { position: Position(head.position.0 + 1), check: hash.as_bytes()[..8].try_into().unwrap() };
        self.marks.push(mark);
        mark
    }

    pub(super) fn append_log(&mut self, number: u64, content: &[u8], places: u8) {
        assert!(content.len() <= crate::books::LOG_ENTRY_BYTES_MAX);
        if number == self.log.len() as u64 {
            let hash = Uetr(*blake3::hash(content).as_bytes().first_chunk().unwrap());
            let marks = (0..places).map(|_| self.write(hash)).collect();
            self.log.push((content.to_vec(), marks));
        }
    }

    /// Rejects a payment on arrival.
    pub(super) fn refuse(&mut self, uetr: Uetr) {
        self.refused = self.write(uetr).position;
    }

    pub(super) fn enqueue(&mut self, line: Line, time: Timestamp) {
        let mark = self.write(line.uetr);
        self.payments.push(Outgoing { mark, time, line, id: None });
    }

    pub(super) fn conclude(&mut self, closing: &Closing, payment: &Outgoing, outcome: Outcome, now: Timestamp) {
        assert!(self.payments.contains(payment), "an outcome for a payment that these books do not have");
        let decision = (outcome, closing.transaction);
        if let Some(earlier) = self.decided.insert(payment.mark.position, decision) {
            assert_eq!(earlier, decision, "two outcomes for {}", payment.line.uetr);
            return;
        }
        self.write(payment.line.uetr);
        if payment.line.kind.subject().is_some() && matches!(outcome, Outcome::Returned(why) if is_temporary(why)) {
            self.enqueue(payment.line.clone(), now);
        }
    }

    pub(super) fn credit(&mut self, closing: &Closing, index: u8, line: &Line, is_deliverable: bool, now: Timestamp) {
        if let Some(earlier) = self.credits.insert((closing.channel, closing.sequence, index), line.clone()) {
            assert_eq!(&earlier, line, "two lines under one idempotency key");
            return;
        }
        self.write(line.uetr);
        let (kind, amount) = match line.kind {
            LineKind::Payment if !is_deliverable => {
                (LineKind::Return { original: line.uetr, reason: Reason::AC04 }, line.amount)
            }
            LineKind::Pull => (LineKind::Payment, Amount::new(PULLED)),
            LineKind::Recall { original, .. } => (LineKind::Refusal { original, reason: Reason::CUST }, Amount::ZERO),
            _ => return,
        };
        let mut answer = Line::new(Uetr::of_return(line.uetr), kind, amount, line.payee.clone(), line.payer.clone());
        answer.details.answers = (line.kind == LineKind::Pull).then_some(line.uetr);
        self.enqueue(answer, now);
    }

    fn recalled_by(line: &Line) -> Option<Uetr> {
        if let LineKind::Recall { original, .. } = line.kind { Some(original) } else { None }
    }

    /// The payments that a recall cancels. That of a refunded direct debit cancels nothing.
    pub(super) fn recalled(&self) -> BTreeSet<Uetr> {
        let recalls =
            self.payments.iter().filter(|own| own.line.kind.subject().is_some_and(|(_, why)| why != Reason::MD06));
        recalls.filter_map(|own| Self::recalled_by(&own.line)).collect()
    }

    pub(super) fn unsettled_recalls(&self, lines: &[Outgoing]) -> BTreeMap<Position, Unsettled> {
        let state = |recall: &Outgoing| {
            let original = Self::recalled_by(&recall.line)?;
            let position = self.payments.iter().find(|own| own.line.uetr == original)?.mark.position;
            match self.decided.get(&position) {
                None => Some(Unsettled::Waiting(position)),
                Some((Outcome::Returned(_), _)) if self.recalled().contains(&original) => Some(Unsettled::Returned),
                Some(_) => None,
            }
        };
        lines.iter().filter_map(|own| Some((own.mark.position, state(own)?))).collect()
    }

    pub(super) fn outcomes(&self) -> Vec<Option<Outcome>> {
        self.payments.iter().map(|own| self.decided.get(&own.mark.position).map(|(outcome, _)| *outcome)).collect()
    }

    /// The UETR and amount of each outgoing line that settled, sorted.
    pub(super) fn settled(&self) -> Vec<(Uetr, u64)> {
        let settled =
            self.payments.iter().zip(self.outcomes()).filter(|(_, outcome)| *outcome == Some(Outcome::Settled));
        sorted(settled.map(|(payment, _)| &payment.line))
    }

    /// The same for each incoming line that was credited.
    pub(super) fn credited(&self) -> Vec<(Uetr, u64)> {
        sorted(self.credits.values())
    }

    pub(super) fn credit_count(&self) -> usize {
        self.credits.len()
    }
}

fn sorted<'a>(lines: impl Iterator<Item = &'a Line>) -> Vec<(Uetr, u64)> {
    let mut lines: Vec<(Uetr, u64)> = lines.map(|line| (line.uetr, line.amount.get())).collect();
    lines.sort_unstable();
    lines
}
