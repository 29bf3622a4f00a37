//! One chunk of a payout: its proof, and the three steps that its lines can take.

use super::{refused, stored};
use crate::execution::authority::keys_digest;
use crate::execution::expiry::{self, is_over};
use crate::execution::orders::OrderKey;
use crate::execution::{Execution, Stop, attempted, listed};
use syndic_types::account::AccountId;
use syndic_types::codec::{List, Version};
use syndic_types::families::payment::Failure;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::families::payout::{
    CHUNK_LINES, Change, Chunk, ChunkIdentities, Debit, Done, Header, Instruction, Key, Line, MandateReference, Mode,
    Payout, PayoutId, Refusal, Staged, State, Status, Step, Totals, chunk_leaf, debits_root, leaves,
};
use syndic_types::hash::Digest;
use syndic_types::identity::Identity;
use syndic_types::instruction::{Actor, Instruction as AnyInstruction};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::RefusalReason;
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::state::{EndingKey, StateKey};

/// The lines of a chunk. Each has a mandate or none has, and the same holds for identities.
#[derive(Clone, Copy)]
pub(super) struct Body<'a> {
    pub(super) lines: &'a [&'a Line],
    pub(super) mandates: &'a [MandateReference],
    pub(super) identities: &'a [Identity],
}

/// The lines of a chunk's transaction, which has nothing else, and the mandates of those that the payout's account collects.
fn lines_of(instructions: &[AnyInstruction], owner: AccountId) -> Option<(Vec<&Line>, Vec<MandateReference>)> {
    let (mut lines, mut mandates) = (Vec::with_capacity(instructions.len()), Vec::new());
    for instruction in instructions.iter().skip(1) {
        let AnyInstruction::Payout(own) = instruction else { return None };
        lines.push(own.line()?);
        if let Instruction::Debit(debit) = &**own {
            mandates.push((debit.creditor == owner).then(|| debit.mandate.clone())?);
        }
    }
    Some((lines, mandates))
}

/// Totals less some lines; an asset that is used up is left out.
pub(super) fn subtract(totals: &Totals, lines: &[&Line]) -> Option<Totals> {
    let mut left = totals.to_vec();
    for line in lines {
        let (_, total) = left.iter_mut().find(|(asset, _)| *asset == line.asset)?;
        *total = total.minus(line.amount)?;
    }
    left.retain(|(_, total)| !total.is_zero());
    List::try_from(left).ok()
}

/// Gives the root of the lines, if they are exactly those of the chunk that the payer signed.
pub(super) fn proven_root(header: &Header, path: &ReceiptPath, body: Body<'_>) -> Result<Digest, Stop> {
    let Body { lines, mandates, identities } = body;
    let (index, collects) = (path.position, header.mode == Mode::Collect);
    let before = (index as usize).saturating_mul(CHUNK_LINES);
    let is_whole = !lines.is_empty() && lines.len() == (header.count as usize).saturating_sub(before).min(CHUNK_LINES);
    let has_mandates = mandates.len() == if collects { lines.len() } else { 0 };
    if !is_whole || !has_mandates || ![0, lines.len()].contains(&identities.len()) {
        return Err(refused(Refusal::ChunkMalformed));
    }
    let root = debits_root(receipts_root(&leaves(&header.salt, index, lines.iter().copied())), mandates);
    let is_signed = path.count == header.chunks()
        && path.root(chunk_leaf(root, identities)) == Some(header.root)
        && lines.iter().all(|line| (line.payer == header.payer) != collects && line.order.run == header.run);
    if is_signed { Ok(root) } else { Err(refused(Refusal::NotSigned)) }
}

const fn key_of(chunk: &Chunk) -> Key {
    Key::Chunk(chunk.payout.opened, chunk.path.position)
}

impl Execution<'_, '_> {
    pub(super) fn payout_chunk(&mut self, chunk: &Chunk, identities: &[Identity]) -> Result<(), Stop> {
        self.run_chunk(chunk, identities, Self::pay_lines)
    }

    /// Makes the checks of a chunk's step `Pay`, and leaves its lines unpaid. The overlay must be discarded.
    pub(crate) fn check_chunk(&mut self, chunk: &Chunk, identities: &[Identity]) -> Result<(), Stop> {
        self.run_chunk(chunk, identities, |execution, mut payout, chunk, body, _| {
            execution.accept_chunk(&mut payout, chunk, body.lines).map(drop)
        })
    }

    /// `pay` takes the step `Pay` of an open payout, and gets the root of the lines.
    fn run_chunk(
        &mut self,
        chunk: &Chunk,
        stated: &[Identity],
        pay: impl FnOnce(&mut Self, Payout, &Chunk, Body<'_>, Digest) -> Result<(), Stop>,
    ) -> Result<(), Stop> {
        let found = lines_of(self.instructions, chunk.payout.payer).filter(|_| self.instruction == 0);
        let (lines, mandates) = found.ok_or(refused(Refusal::ChunkMalformed))?;
        let kept = self.kept_identities(chunk)?;
        let identities = kept.as_ref().map_or(stated, |kept| &kept.identities);
        let body = Body { lines: &lines, mandates: &mandates, identities };
        let Some(payout) = stored(self.overlay, chunk.payout)? else {
            // A cancelled payout can be deleted before its staged chunks are discarded.
            return match self.overlay.payout(key_of(chunk))? {
                Some(State::Staged(staged))
                    if chunk.step == Step::Settle
                        && mandates.is_empty()
                        && staged.chunk.payout == chunk.payout
                        && staged.lines.iter().eq(lines.iter().copied()) =>
                {
                    self.discard(chunk, body)
                }
                _ => Err(refused(Refusal::Unknown)),
            };
        };
        if (chunk.step == Step::Pay) == (payout.header.mode == Mode::AllOrNothing) {
            return Err(refused(Refusal::ChunkMalformed));
        }
        let root = proven_root(&payout.header, &chunk.path, body)?;
        let is_staged = match self.overlay.payout(key_of(chunk))? {
            Some(State::Staged(_)) if chunk.step == Step::Settle => true,
            Some(State::Staged(Staged { transaction, .. }) | State::Done(Done { transaction, .. })) => {
                return Err(refused(Refusal::ChunkRepeated(*transaction)));
            }
            _ => false,
        };
        let is_expired = is_over(payout.header.until, self.now);
        match (payout.status, chunk.step) {
            (Status::Committed, Step::Settle) if is_staged => self.settle(payout, chunk, body, root),
            (Status::Cancelled, _) if is_staged => self.discard(chunk, body),
            (Status::Open, _) if is_staged && is_expired => self.discard(chunk, body),
            (Status::Cancelled, _) => Err(refused(Refusal::Cancelled)),
            _ if is_expired => Err(refused(Refusal::Expired(payout.header.until))),
            (Status::Open, Step::Pay) => pay(self, payout, chunk, body, root),
            (Status::Open, Step::Stage) => self.stage(payout, chunk, body),
            _ => Err(refused(Refusal::NotCommitted)),
        }
    }

    /// Counts a new chunk against the header; says whether it is the last.
    fn accept_chunk(&mut self, payout: &mut Payout, chunk: &Chunk, lines: &[&Line]) -> Result<bool, Stop> {
        if self.now < payout.header.from {
            return Err(refused(Refusal::NotYet(payout.header.from)));
        }
        if keys_digest(self.overlay, Actor::Account(payout.header.payer))? != Some(payout.keys) {
            return Err(refused(Refusal::KeysChanged));
        }
        self.advance_file(chunk)?;
        payout.chunks = payout.chunks.saturating_add(1);
        let is_last = payout.chunks == payout.header.chunks();
        let left = subtract(&payout.left, lines).filter(|left| !is_last || left.is_empty());
        payout.left = left.ok_or(refused(Refusal::TotalsDiffer))?;
        self.concerned.push(payout.header.payer);
        Ok(is_last)
    }

    /// Runs each line as the instruction that it is. A refusal leaves the place of its line.
    fn each_line(
        &mut self,
        Body { lines, identities, .. }: Body<'_>,
        mut run: impl FnMut(&mut Self, &Line, OrderKey<'_>) -> Result<(), Stop>,
    ) -> Result<(), Stop> {
        let mut orders = OrderKey::of_payments(lines.iter().map(|line| (line.payer, &line.order)), self.config);
        for (order, identity) in orders.iter_mut().zip(identities) {
            *order = order.with_identity(Some(*identity));
        }
        let payees = lines.iter().map(|line| StateKey::Account(line.payee));
        let holdings = lines.iter().map(|line| StateKey::Holding(line.payee, line.asset));
        self.overlay.read_ahead(payees.chain(holdings).chain(OrderKey::entries(&orders)))?;
        for ((place, line), order) in (1..u8::MAX).zip(lines).zip(orders) {
            self.instruction = place;
            run(self, line, order)?;
        }
        self.instruction = 0;
        Ok(())
    }

    fn pay_lines(&mut self, mut payout: Payout, chunk: &Chunk, body: Body<'_>, root: Digest) -> Result<(), Stop> {
        let is_last = self.accept_chunk(&mut payout, chunk, body.lines)?;
        let (mut paid, mut failures) = (Vec::new(), Vec::new());
        let mut record = |execution: &mut Self, outcome: Result<Option<Digest>, Failure>| match outcome {
            Ok(slot) => paid.push((execution.instruction, slot)),
            Err(failure) => {
                execution.report_payout(chunk.payout, Change::LineRefused(failure));
                failures.push((execution.instruction.saturating_sub(1), failure));
            }
        };
        if body.mandates.is_empty() {
            self.each_line(body, |execution, line, order| {
                let checked = execution.check_order(order);
                let made = checked.and_then(|()| execution.pay((line.payer, line.payee), line.asset, line.amount));
                let outcome = match attempted(made)? {
                    Ok(()) => Ok(execution.put_line(order, line)?),
                    Err(failure) => Err(failure),
                };
                record(execution, outcome);
                Ok(())
            })?;
        }
        for (index, (line, mandate)) in (0..u8::MAX).zip(body.lines.iter().zip(body.mandates)) {
            self.instruction = index.saturating_add(1);
            let debit = Debit::new(chunk.payout.payer, mandate.clone(), (*line).clone());
            let identity = body.identities.get(usize::from(index)).copied();
            let outcome = match self.attempt(|execution| execution.collect_line(&debit, identity)) {
                Err(Stop::Refused(RefusalReason::Mandate(refusal))) => Err(Failure::Mandate(refusal)),
                other => attempted(other)?,
            };
            record(self, outcome.map(|()| None));
        }
        self.instruction = 0;
        self.finish_chunk(payout, chunk, root, &paid, failures, is_last)
    }

    fn collect_line(&mut self, debit: &Debit, identity: Option<Identity>) -> Result<(), Stop> {
        let order = self.order_key(OrderKind::Collection, debit.creditor, &debit.line.order).with_identity(identity);
        self.check_order(order)?;
        let (mandate, collect) = debit.collection();
        self.collect_for_payout(&mandate, collect)?;
        if identity.is_some() {
            self.put_line(order, &debit.line)?;
        }
        Ok(())
    }

    fn stage(&mut self, mut payout: Payout, chunk: &Chunk, body: Body<'_>) -> Result<(), Stop> {
        let is_last = self.accept_chunk(&mut payout, chunk, body.lines)?;
        self.each_line(body, |execution, line, order| {
            execution.check_order(order)?;
            execution.parties((line.payer, line.payee), line.asset, line.amount)?;
            order
                .claims()
                .try_for_each(|claim| execution.put_payout(claim, Some(State::Claim(chunk.payout.opened))))?;
            execution.count_staged(line.payee, 1)
        })?;
        if !body.identities.is_empty() && self.kept_identities(chunk)?.is_none() {
            self.put_identities(chunk.payout, chunk.path.position, body.identities, Timestamp::ZERO)?;
        }
        // A transaction has no more lines than the list holds.
        let lines = List::try_from(body.lines.iter().copied().cloned().collect::<Vec<_>>()).unwrap_or_default();
        let staged = Staged { chunk: chunk.clone(), lines, transaction: self.transaction, time: self.now };
        self.put_payout(key_of(chunk), Some(State::Staged(staged)))?;
        if is_last {
            return self.put_status(chunk.payout, payout, Status::Committed);
        }
        self.put_payout(Key::Payout(chunk.payout), Some(State::Payout(payout)))
    }

    /// A payee that was frozen since it was checked is paid all the same, and the funds arrive frozen.
    fn settle(&mut self, mut payout: Payout, chunk: &Chunk, body: Body<'_>, root: Digest) -> Result<(), Stop> {
        self.standing(chunk.payout.payer)?.may_receive()?;
        payout.reserved = subtract(&payout.reserved, body.lines).ok_or(refused(Refusal::TotalsDiffer))?;
        let mut paid = Vec::new();
        self.each_line(body, |execution, line, order| {
            execution.pay_committed((line.payer, line.payee), line.asset, line.amount)?;
            let slot = execution.put_line(order, line)?;
            paid.push((execution.instruction, slot));
            execution.unstage(chunk, line, order)
        })?;
        self.forget_identities(chunk)?;
        let is_last = payout.reserved.is_empty();
        self.finish_chunk(payout, chunk, root, &paid, Vec::new(), is_last)
    }

    fn discard(&mut self, chunk: &Chunk, body: Body<'_>) -> Result<(), Stop> {
        self.each_line(body, |execution, line, order| execution.unstage(chunk, line, order))?;
        self.forget_identities(chunk)?;
        self.report_payout(chunk.payout, Change::Discarded);
        self.put_payout(key_of(chunk), None)
    }

    fn unstage(&mut self, chunk: &Chunk, line: &Line, order: OrderKey<'_>) -> Result<(), Stop> {
        for claim in order.claims() {
            // A later payout may have taken over a void claim.
            if self.overlay.payout(claim)? == Some(&State::Claim(chunk.payout.opened)) {
                self.put_payout(claim, None)?;
            }
        }
        self.count_staged(line.payee, -1)
    }

    /// The identities with which a chunk was stored or staged.
    fn kept_identities(&mut self, chunk: &Chunk) -> Result<Option<ChunkIdentities>, Stop> {
        if !self.config.payments_have_identities {
            return Ok(None);
        }
        let found = self.overlay.payout(Key::Identities(chunk.payout.opened, chunk.path.position))?;
        Ok(if let Some(State::Identities(own)) = found { Some(own.clone()) } else { None })
    }

    pub(super) fn put_identities(
        &mut self,
        payout: PayoutId,
        index: u32,
        identities: &[Identity],
        until: Timestamp,
    ) -> Result<Key, Stop> {
        let key = Key::Identities(payout.opened, index);
        let kept = ChunkIdentities { version: Version, payout, identities: listed(identities.iter().copied()), until };
        self.put_payout(key, Some(State::Identities(kept))).map(|()| key)
    }

    /// Deletes the identities of a chunk that is no longer staged, unless its stored file still needs them.
    fn forget_identities(&mut self, chunk: &Chunk) -> Result<(), Stop> {
        if self.kept_identities(chunk)?.is_some_and(|kept| is_over(kept.until, self.now)) {
            self.put_payout(Key::Identities(chunk.payout.opened, chunk.path.position), None)?;
        }
        Ok(())
    }

    fn count_staged(&mut self, payee: AccountId, change: i64) -> Result<(), Stop> {
        let key = Key::Incoming(payee);
        let count = if let Some(State::Incoming(count)) = self.overlay.payout(key)? { *count } else { 0 };
        let count = count.saturating_add_signed(change);
        self.put_payout(key, (count > 0).then_some(State::Incoming(count)))
    }

    /// Records a chunk that was run, with the instruction of each paid line, and its order key if that is in the state tree.
    fn finish_chunk(
        &mut self,
        mut payout: Payout,
        chunk: &Chunk,
        root: Digest,
        paid: &[(u8, Option<Digest>)],
        failures: Vec<(u8, Failure)>,
        is_last: bool,
    ) -> Result<(), Stop> {
        let bit = |(place, _): &(u8, Option<Digest>)| 1u64.checked_shl(u32::from(place.saturating_sub(1))).unwrap_or(0);
        let until = self.now.saturating_add(self.parameters.order_retention).max(payout.header.until);
        let done = Done {
            transaction: self.transaction,
            time: self.now,
            root,
            paid: paid.iter().map(bit).fold(0, |bits, bit| bits | bit),
            payer: chunk.payout.payer,
            orders: List::try_from(paid.iter().filter_map(|(_, order)| *order).collect::<Vec<_>>()).unwrap_or_default(),
            until,
        };
        payout.paid = payout.paid.saturating_add(done.paid.count_ones());
        self.record_outcome(chunk, done.paid.count_ones(), failures)?;
        self.put_payout(key_of(chunk), Some(State::Done(done)))?;
        expiry::note(self.overlay, until, EndingKey::Entry(StateKey::Payout(key_of(chunk))))?;
        if is_last {
            return self.put_status(chunk.payout, payout, Status::Completed);
        }
        self.put_payout(Key::Payout(chunk.payout), Some(State::Payout(payout)))
    }
}
