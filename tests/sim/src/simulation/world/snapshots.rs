//! A node that is behind begins anew with a snapshot: its ledger is that of a peer at the end of an epoch, its journal stays its own.

use super::{Event, World};
use crate::simulation::totals::Fault;
use syndic_types::recovery::Recovery;

impl World {
    /// Has a node take the newest snapshot of some peer, if that is past the end of the epoch which it is in; gives whether it does.
    /// Its process ends for that, as the real one does.
    pub(super) fn takes_snapshot(&mut self, node: usize) -> bool {
        if !self.plan.has_snapshots || !self.nodes[node].is_up() || self.nodes[node].liar.is_some() {
            return false;
        }
        let peer = self.random.below(self.nodes.len());
        let (own, other) = (&self.nodes[node], &self.nodes[peer]);
        // No certificate leads from the genesis to the validators of a recovery: the newest snapshot that can be proven is older.
        let epoch = other
            .disk
            .epoch()
            .min(other.disk.ended.iter().take_while(|end| Recovery::count_until(end.attestation.epoch) == 0).count());
        // False snapshots are found by their roots, before anything is kept.
        if !self.is_reachable(node, peer) || epoch <= own.epoch || other.disk.terms[epoch].after.get() <= own.height() {
            return false;
        }
        let other = other.disk.clone();
        self.end_process(node, None);
        self.nodes[node].disk.adopt(&other, epoch);
        self.totals.count(Fault::Snapshot);
        let takes = self.random.between(10, 300);
        self.after(takes, Event::Boot { node });
        true
    }
}
