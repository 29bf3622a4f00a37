//! How processes end and begin again: killed, without power, all at once, from an older disk, or twice at a time.

use super::{Event, World};
use crate::simulation::disk::Disk;
use crate::simulation::members;
use crate::simulation::node::Node;
use crate::simulation::plan::Imaged;
use crate::simulation::totals::Fault;
use std::collections::BTreeSet;

/// What a machine's image holds.
pub struct Image {
    disk: Disk,
}

impl World {
    /// Ends a process; with the power, if `power_kept` says how much of the unsynced writes survives.
    pub fn crash(&mut self, node: usize, power_kept: Option<usize>) {
        self.end_process(node, power_kept);
        self.totals.count(if power_kept.is_some() { Fault::PowerFailure } else { Fault::Crash });
    }

    pub(super) fn end_process(&mut self, node: usize, power_kept: Option<usize>) {
        let host = &mut self.nodes[node];
        host.core = None;
        host.timers.clear();
        host.fetching.clear();
        host.evidence.clear();
        (host.is_executing, host.dies_after, host.paused_until) = (false, None, 0);
        host.disk.process_ended(power_kept);
        if host.disk.forgets {
            self.totals.count(Fault::LostCertificates);
        }
    }

    /// Whether a disk has forgotten the only notarization of a view, after its node voted to finalize it. That node may not nullify
    /// the view; where it has a third together with the liars, nothing is promised but that nobody contradicts itself.
    pub fn is_held_up_by_forgetting(&self) -> bool {
        let Some(forgetful) = self.nodes.iter().position(|node| node.disk.forgets) else { return false };
        let Some((epoch, view)) = self.nodes[forgetful].disk.last_finalize_vote() else { return false };
        let mut honest = self.nodes.iter().filter(|node| node.liar.is_none());
        let is_still_there = |node: &Node| {
            node.core.as_ref().is_some_and(|core| (node.epoch as u64, core.view()) <= (epoch.get(), view))
        };
        let set = &self.sets[&epoch.get()];
        let is_sound = |node: &usize| *node != forgetful && self.nodes[*node].liar.is_none();
        let sound = (0..self.nodes.len()).filter(is_sound).filter_map(|node| set.index_of(members::code(node)));
        honest.all(is_still_there) && !set.weight_of(sound).is_quorum_of(set.total())
    }

    pub(super) fn plan_crash(&mut self) {
        let Some(every) = self.plan.crash_every.filter(|_| self.is_faulty()) else { return };
        let node = self.random.between(0, self.nodes.len() as u64 - 1) as usize;
        if self.nodes[node].is_up() && self.nodes[node].liar.is_none() {
            self.nodes[node].dies_after = Some(self.random.between(0, 40));
        }
        let next = self.random.between(every / 2, every);
        self.after(next, Event::Crash);
    }

    pub(super) fn die(&mut self, node: usize) {
        let kept = self.random.between(0, 6) as usize;
        self.crash(node, self.plan.loses_writes.then_some(kept));
        let down = self.random.between(50, 1_500);
        self.after(down, Event::Boot { node });
    }

    /// Every node is alone for a while, then all honest ones lose their power at once.
    pub(super) fn black_out(&mut self) {
        if self.is_faulty() {
            self.groups = (0..self.nodes.len() as u64).collect();
            let alone = self.random.between(50, 1_200);
            self.after(alone, Event::PowerBack);
        }
    }

    pub(super) fn power_back(&mut self) {
        self.groups.fill(0);
        self.totals.count(Fault::Blackout);
        for node in 0..self.nodes.len() {
            if self.nodes[node].is_up() && self.nodes[node].liar.is_none() {
                let kept = self.random.between(0, 6) as usize;
                self.crash(node, Some(kept));
                let down = self.random.between(10, 100);
                self.after(down, Event::Boot { node });
            }
        }
    }

    /// An image of a machine.
    pub fn image(&self, node: usize) -> Image {
        let mut disk = self.nodes[node].disk.clone();
        disk.process_ended(None);
        Image { disk }
    }

    /// Starts a node, which does not run, from an image of a validator.
    pub fn start_from(&mut self, node: usize, image: Image) {
        self.checkers.doubles(self.nodes[node].validator, node);
        let host = &mut self.nodes[node];
        host.held = image.disk.batches.iter().map(|batch| batch.digest).collect::<BTreeSet<_>>();
        host.disk = image.disk;
        self.boot(node);
    }

    /// Takes the image of the schedule.
    pub(super) fn take_image(&mut self, imaged: Imaged) {
        self.image = Some(self.image(imaged.node));
        self.after(imaged.restored_after, Event::Restore(imaged));
    }

    /// Starts from it: in place of the process, or beside it.
    pub(super) fn restore(&mut self, imaged: Imaged) {
        let Some(image) = self.image.take() else { return };
        let place = if imaged.is_beside { self.nodes.len() - 1 } else { imaged.node };
        if !imaged.is_beside {
            self.crash(imaged.node, None);
        }
        self.totals.count(if imaged.is_beside { Fault::CopyBeside } else { Fault::RolledBack });
        self.start_from(place, image);
    }

    /// Some process is stopped for a while, and goes on where it was.
    pub(super) fn plan_pause(&mut self) {
        let Some(every) = self.plan.pause_every.filter(|_| self.is_faulty()) else { return };
        let node = self.random.between(0, self.nodes.len() as u64 - 1) as usize;
        let length = self.random.between(50, 2_500);
        if self.nodes[node].is_up() && self.nodes[node].liar.is_none() {
            self.pause(node, length);
        }
        let next = self.random.between(every / 2, every);
        self.after(next, Event::Pause);
    }

    /// Stops a process for so many milliseconds: what comes meanwhile waits.
    pub fn pause(&mut self, node: usize, milliseconds: u64) {
        self.nodes[node].paused_until = self.now + milliseconds;
        self.totals.count(Fault::Pause);
    }

    /// What waits for a process that is stopped comes again, in its order.
    pub(super) fn is_put_off(&self, event: &Event) -> Option<u64> {
        let node = match event {
            Event::Deliver { to, .. } => *to,
            Event::Fire { node, .. } | Event::Hold { node, .. } | Event::Execute { node, .. } => *node,
            Event::Ask { node, .. } | Event::Answer { node, .. } | Event::Mislead { node, .. } => *node,
            _ => return None,
        };
        self.nodes[node].paused_until.checked_sub(self.now).filter(|left| *left > 0)
    }
}
