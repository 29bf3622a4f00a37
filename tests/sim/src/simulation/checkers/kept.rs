//! What a promise rests on is on the disk before it: the certificate by which a view was left before any vote of a later
//! one, the notarization before the vote to finalize, the block before the vote for it, a start before its record. So a
//! node never comes back in an earlier view than it has voted in.

use super::Broken;
use super::ballots::place;
use crate::simulation::disk::Disk;
use syndic_consensus::agreement::Promise;
use syndic_types::block::Block;
use syndic_types::hash::Digest;
use syndic_types::numbers::{Epoch, View};
use syndic_types::vote::Subject;

/// What a vote for a block rests on, in the journal.
pub(super) fn block<'a>(disk: &'a Disk, digest: &Digest) -> Result<&'a Block, Broken> {
    disk.block(digest).ok_or_else(|| format!("block {digest} of a vote is not on the disk"))
}

/// A promise is about to be written behind what the disk has.
pub(super) fn check(disk: &Disk, promise: &Promise) -> Result<(), Broken> {
    match promise {
        Promise::Proposal(proposal) => {
            block(disk, &proposal.block.digest())?;
            left(disk, proposal.block.epoch, proposal.block.view)
        }
        Promise::Vote(vote) => match vote.subject {
            Subject::Notarize(_) | Subject::Nullify => left(disk, vote.epoch, vote.view),
            Subject::Finalize(digest) => notarized(disk, place(vote.epoch, vote.view), &digest),
        },
        Promise::StartRecord(record) => {
            let start = disk.recorded_starts().find(|start| {
                (start.epoch, start.validator, start.counter) == (record.epoch, record.starter, record.counter)
            });
            match start {
                Some(start) if start.nonce == record.nonce => Ok(()),
                _ => Err(format!("{record:?}: the start is not on the disk")),
            }
        }
        Promise::Attestation(_) | Promise::Start(_) => Ok(()),
    }
}

/// The way into a view: a certificate of the one before, or the last block that was executed; into the first of an epoch the
/// certificate that ended the one before, or a recovery.
fn left(disk: &Disk, epoch: Epoch, view: View) -> Result<(), Broken> {
    let number = epoch.get() as usize;
    let is_first = view.get() == 1 && (number == disk.signs_from() || disk.end_of(number - 1).is_some());
    let (mut certificates, last) = (disk.certificates(), disk.last_executed());
    let view = place(epoch, view);
    if disk.forgets
        || is_first
        || place(last.epoch, last.view) + 1 == view
        || certificates.any(|kept| place(kept.epoch, kept.view) + 1 == view)
    {
        return Ok(());
    }
    Err(format!("a vote of view {view}, but the certificate of the view before is not on the disk"))
}

fn notarized(disk: &Disk, view: u64, digest: &Digest) -> Result<(), Broken> {
    let names = |subject: &Subject| *subject == Subject::Notarize(*digest) || *subject == Subject::Finalize(*digest);
    if disk.forgets || disk.certificates().any(|kept| place(kept.epoch, kept.view) == view && names(&kept.subject)) {
        return Ok(());
    }
    Err(format!("a vote to finalize view {view}, but its notarization is not on the disk"))
}
