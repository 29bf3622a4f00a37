//! Guarantee 1, for the lines of payouts and stored files: only lines under a signed root are accepted, each once and within
//! the window. A file that is only prepared pays nothing. Cancellation and new keys end both, unless they are committed.

use super::*;
use payout::{Chunk, Header, Instruction, PayoutId};
use syndic_types::identity::Identity;
use syndic_types::receipt_tree::receipts_root;

pub(super) const FILE_PAID: &str = "a payment of a stored file";

struct Signed {
    header: Header,
    is_file: bool,
    accepted: BTreeSet<u32>,
    paid: BTreeSet<u32>,
}

impl Signed {
    fn new(header: &Header, is_file: bool) -> Self {
        Self { header: header.clone(), is_file, accepted: BTreeSet::new(), paid: BTreeSet::new() }
    }

    fn is_committed(&self) -> bool {
        self.accepted.len() == (self.header.count as usize).div_ceil(payout::CHUNK_LINES)
    }

    /// Records a chunk, and says whether the payer's signature covers it.
    fn take(
        &mut self,
        Step { after, sent, .. }: Step<'_>,
        Chunk { path, step, .. }: &Chunk,
        identities: &[Identity],
    ) -> bool {
        let Header { salt, root, from, until, mode, .. } = self.header;
        let leaves = payout::leaves(&salt, path.position, sent.lines().into_iter());
        let is_accepted = *step == payout::Step::Settle
            || (from.get()..until.get()).contains(&after.now) && self.accepted.insert(path.position);
        let may_pay = mode != payout::Mode::AllOrNothing || self.is_committed();
        let is_as_written = sent.payments.iter().all(|each| {
            matches!(sent.instruction_of(each).family(), Family::Payout(Instruction::Line(line) | Instruction::Debit(payout::Debit { line, .. }))
                if (Some(line.payee), line.asset, line.amount) == (each.beneficiary, each.asset, each.amount))
        });
        let mandates: Vec<_> = sent.all.iter().filter_map(Any::collection).map(|(id, _)| id.reference).collect();
        path.root(payout::chunk_leaf(payout::debits_root(receipts_root(&leaves), &mandates), identities)) == Some(root)
            && is_accepted
            && is_as_written
            && (sent.payments.is_empty() || may_pay && self.paid.insert(path.position))
    }
}

#[derive(Default)]
pub(super) struct Checker {
    prepared: BTreeSet<PayoutId>,
    signed: BTreeMap<PayoutId, Signed>,
    /// The identities with which chunks were stored or staged. Nodes do not state them again.
    identities: BTreeMap<(PayoutId, u32), Vec<Identity>>,
}

impl Checker {
    pub(super) fn observe(&mut self, step: Step<'_>, coverage: &mut Coverage) {
        let Step { after, sent, .. } = step;
        for (instruction, any) in (0u8..).zip(&sent.all) {
            let Family::Payout(own) = any.family() else { continue };
            let opened = PaymentId { transaction: sent.receipt.transaction, instruction };
            let report = |kind: &str| after.report(Guarantee::BoundedAuthority, kind, &format!("{own:?}"));
            let stored = own.stored().map(|(chunk, _)| (chunk.payout, chunk.path.position));
            let place = stored.or(own.chunk().map(|chunk| (chunk.payout, chunk.path.position)));
            let identities = place
                .map(|place| self.identities.entry(place).or_insert_with(|| own.identities().to_vec()).clone())
                .unwrap_or_default();
            match own {
                Instruction::Open(header) => {
                    self.signed.insert(PayoutId { payer: header.payer, opened }, Signed::new(header, false));
                }
                Instruction::Prepare { header, .. } => {
                    _ = self.prepared.insert(PayoutId { payer: header.payer, opened })
                }
                Instruction::Release { payout: id, header } => {
                    if !self.prepared.remove(id) {
                        report("a file was released that had ended");
                    }
                    self.signed.insert(*id, Signed::new(header, true));
                }
                Instruction::Cancel(id) => {
                    self.prepared.remove(id);
                    self.signed.remove(id);
                }
                // This discards a staged chunk.
                Instruction::Chunk(Chunk { step: payout::Step::Settle, .. })
                | Instruction::IdentifiedChunk { chunk: Chunk { step: payout::Step::Settle, .. }, .. }
                    if sent.payments.is_empty() => {}
                Instruction::Chunk(chunk) | Instruction::IdentifiedChunk { chunk, .. } => {
                    if !self.signed.get_mut(&chunk.payout).is_some_and(|signed| signed.take(step, chunk, &identities)) {
                        report("a chunk ran without its payer's consent");
                    } else if self.signed[&chunk.payout].is_file && !sent.payments.is_empty() {
                        coverage.add(FILE_PAID);
                    }
                }
                Instruction::Line(_)
                | Instruction::Debit(_)
                | Instruction::Store(_)
                | Instruction::IdentifiedStore { .. }
                | Instruction::StoreDebits { .. } => {}
            }
        }
        self.prepared.retain(|id| !step.changes_keys_of(Actor::Account(id.payer)));
        self.signed.retain(|id, own| own.is_committed() || !step.changes_keys_of(Actor::Account(id.payer)));
    }
}
