//! The details of a payout's lines, which can have no notes of their own. Internal to Syndic's crates.
//!
//! - a *page* is a transaction of open notes from the payer to itself, with the details of consecutive lines;
//! - the transaction that opens or prepares the payout has the *index* of its pages in such notes, so anyone who signs for the
//!   payout signs for them;
//! - a page counts only if it precedes the index, so a payment's details never change.

use super::{DetailedPayment, DetailsError, NOTE_BYTES_MAX, PaymentDetails, content_of, open_note, read_whole};
use crate::text::{DigestText, PaymentText};
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::families::{payout, sealed};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::transaction::TransactionId;

/// Leaves room in a transaction for a header and the signatures.
const PAGE_BYTES_MAX: usize = 7 * NOTE_BYTES_MAX;
/// An entry of the index takes at most 80 bytes.
const PAGES_MAX: usize = PAGE_BYTES_MAX / 80;
/// How many transactions a reader keeps.
const CACHED_MAX: usize = 16;

/// The transaction of each page, with the number of its first line.
type Index = Vec<(usize, DigestText)>;

fn notes(payer: AccountId, content: &[u8]) -> Result<Vec<Instruction>, DetailsError> {
    content.chunks(NOTE_BYTES_MAX).map(|part| open_note(payer, payer, part)).collect()
}

fn joined(payer: AccountId, instructions: &[Instruction]) -> Vec<u8> {
    let content = |instruction: &Instruction| {
        let Instruction::Sealed(own) = instruction else { return None };
        let sealed::Instruction::Attach { payer: from, payee: to, note } = &**own else { return None };
        content_of(note).filter(|_| (*from, *to) == (payer, payer))
    };
    instructions.iter().filter_map(content).flatten().collect()
}

/// The pages for the details of all lines of a payout, each with the number of its first line.
///
/// # Errors
/// The details of a line are faulty, or one index cannot list the pages.
pub fn pages(
    payer: AccountId,
    lines: impl Iterator<Item = PaymentDetails>,
) -> Result<Vec<(usize, Vec<Instruction>)>, DetailsError> {
    let mut pages: Vec<(usize, Vec<u8>)> = Vec::new();
    for (number, details) in lines.enumerate() {
        let content = details.encode()?;
        match pages.last_mut().filter(|(_, page)| page.len() + content.len() + 2 <= PAGE_BYTES_MAX) {
            Some((_, page)) => page.extend(std::iter::once(b',').chain(content)),
            None => pages.push((number, std::iter::once(b'[').chain(content).collect())),
        }
    }
    if pages.len() > PAGES_MAX {
        return Err(DetailsError::TooLarge(PAGES_MAX * PAGE_BYTES_MAX));
    }
    pages.into_iter().map(|(first, page)| Ok((first, notes(payer, &[page.as_slice(), b"]"].concat())?))).collect()
}

/// The instructions that follow the one that opens or prepares the payout.
///
/// # Errors
/// None for the transactions of [`pages`].
pub fn index(payer: AccountId, pages: &[(usize, TransactionId)]) -> Result<Vec<Instruction>, DetailsError> {
    let index: Index = pages.iter().map(|(first, id)| (*first, DigestText(id.0))).collect();
    notes(payer, &serde_json::to_vec(&index).map_err(|_| DetailsError::Unreadable)?)
}

/// A transaction's height and its instructions.
pub type Recorded = (u64, Vec<Instruction>);

/// Finds the details of payments in a ledger's history.
pub struct Reader<F> {
    /// Gives a transaction of a final block; none if there is certainly no such transaction.
    read: F,
    transactions: BTreeMap<TransactionId, Option<Recorded>>,
    /// The page that was read last.
    page: Option<((AccountId, TransactionId), Vec<PaymentDetails>)>,
}

impl<E, F: FnMut(TransactionId) -> Result<Option<Recorded>, E>> Reader<F> {
    /// A reader with nothing in its memory.
    pub const fn new(read: F) -> Self {
        Self { read, transactions: BTreeMap::new(), page: None }
    }

    fn transaction(&mut self, id: TransactionId) -> Result<Option<&Recorded>, E> {
        if !self.transactions.contains_key(&id) {
            if self.transactions.len() >= CACHED_MAX {
                self.transactions.clear();
            }
            self.transactions.insert(id, (self.read)(id)?);
        }
        Ok(self.transactions.get(&id).and_then(Option::as_ref))
    }

    /// The details of an applied payment, if it has any and one of its parties is wanted.
    ///
    /// # Errors
    /// A transaction cannot be read.
    pub fn details(
        &mut self,
        payment: PaymentId,
        is_wanted: impl Fn(AccountId) -> bool,
    ) -> Result<Option<DetailedPayment>, E> {
        let Some((_, all)) = self.transaction(payment.transaction)? else { return Ok(None) };
        let place = usize::from(payment.instruction);
        let found = match (all.first(), all.get(place), all.get(place + 1)) {
            (_, _, Some(next @ Instruction::Sealed(own))) => match **own {
                sealed::Instruction::Attach { payer, payee, .. } if is_wanted(payer) || is_wanted(payee) => {
                    PaymentDetails::of_instruction(next).map(Result::ok)
                }
                _ => None,
            },
            (Some(Instruction::Payout(first)), Some(Instruction::Payout(own)), _) => match (&**first, &**own) {
                (
                    payout::Instruction::Chunk(chunk) | payout::Instruction::IdentifiedChunk { chunk, .. },
                    payout::Instruction::Line(line),
                ) if is_wanted(line.payer) || is_wanted(line.payee) => {
                    let before = (chunk.path.position as usize).saturating_mul(payout::CHUNK_LINES);
                    let (payout, number) = (chunk.payout, before.saturating_add(place).saturating_sub(1));
                    Some(self.of_line(payout, number)?)
                }
                _ => None,
            },
            _ => None,
        };
        let found = found.filter(|details| !details.as_ref().is_some_and(PaymentDetails::is_empty));
        Ok(found.map(|details| DetailedPayment { payment: PaymentText(payment), details }))
    }

    /// The details of a line, which are empty if its payout has no index; none if they are malformed.
    fn of_line(&mut self, payout: payout::PayoutId, number: usize) -> Result<Option<PaymentDetails>, E> {
        let Some((opened, all)) = self.transaction(payout.opened.transaction)? else { return Ok(None) };
        let (opened, index) = (*opened, joined(payout.payer, all));
        if index.is_empty() {
            return Ok(Some(PaymentDetails::default()));
        }
        let index: Index = serde_json::from_slice(&index).unwrap_or_default();
        let Some((first, id)) = index.into_iter().rfind(|(first, _)| *first <= number) else { return Ok(None) };
        let name = (payout.payer, TransactionId(id.0));
        let is_read = self.page.as_ref().is_some_and(|(known, _)| *known == name);
        let Some((_, all)) = self.transaction(name.1)?.filter(|(height, _)| *height <= opened) else { return Ok(None) };
        if !is_read {
            let lines = read_whole(&joined(payout.payer, all)).unwrap_or_default();
            self.page = Some((name, lines));
        }
        Ok(self.page.as_ref().and_then(|(_, lines)| lines.get(number - first)?.clone().checked().ok()))
    }
}
