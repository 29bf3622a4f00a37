//! Past and present validator sets, with each validator's leader slots as they are counted for jailing.
//!
//! A missed slot is a view without a block. Views and heights rise together where none was missed, so bisection finds the
//! missed ones without reading every block.

use crate::Service;
use crate::failure::Failure;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};
use syndic_api_schema::epoch::{EPOCHS_MAX, EpochPage, EpochRecord, EpochSeat, EpochsQuery, JailedValidator};
use syndic_api_schema::number::Whole;
use syndic_consensus::turns::{Missed, Turns};
use syndic_node_core::chain::epochs::EpochInForce;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height, View};

const LIMIT_DEFAULT: u32 = 100;
/// A page ends once it has read so many blocks. Counting a view costs a sixteenth of a read.
const READS_MAX: u64 = 100_000;
const VIEWS_PER_READ: u64 = 16;
/// Three months of hourly epochs.
const CACHED_MAX: usize = 2_200;

type Slots = BTreeMap<InstitutionCode, Missed>;

/// The leader slots of epochs that have ended.
#[derive(Default)]
pub(crate) struct EndedEpochs(Mutex<BTreeMap<Epoch, Slots>>);

/// Feeds the view of each block after `first` and up to `last`, which are heights, to `take`. Returns false if a block that
/// it needs is missing.
fn each_view<E>(
    [first, last]: [u64; 2],
    mut view_at: impl FnMut(u64) -> Result<Option<u64>, E>,
    mut take: impl FnMut(u64),
) -> Result<bool, E> {
    let (mut height, mut view) = (first, 0u64);
    let Some(last_view) = view_at(last)? else { return Ok(false) };
    let mut ahead = vec![(last, last_view)];
    while let Some(&(next_height, next_view)) = ahead.last() {
        let blocks = next_height.saturating_sub(height);
        if next_view.saturating_sub(view) == blocks {
            (view.saturating_add(1)..=next_view).for_each(&mut take);
        } else if blocks <= 1 {
            take(next_view);
        } else {
            let middle = height + blocks / 2;
            let Some(middle_view) = view_at(middle)? else { return Ok(false) };
            ahead.push((middle, middle_view));
            continue;
        }
        (height, view) = (next_height, next_view);
        ahead.pop();
    }
    Ok(true)
}

/// Counts an epoch's slots up to a height, and adds the cost to `reads`. None if this node lacks the blocks.
fn count(service: &Service, epoch: &EpochInForce, last: Height, reads: &mut u64) -> Result<Option<Slots>, Failure> {
    let mut turns = Turns::new(&epoch.set);
    let view_at = |height| -> Result<Option<u64>, Failure> {
        *reads += 1;
        let block = service.shared.store.block(Height::new(height))?;
        Ok(block.filter(|block| block.epoch == epoch.terms.epoch()).map(|block| block.view.get()))
    };
    let is_whole = last <= epoch.terms.after
        || each_view([epoch.terms.after.get(), last.get()], view_at, |view| turns.block(View::new(view)))?;
    *reads += turns.last().get() / VIEWS_PER_READ;
    Ok(is_whole.then(|| turns.in_epoch()))
}

/// `last` is the height of the epoch's last block, if it has ended.
fn slots(
    service: &Service,
    epoch: &EpochInForce,
    last: Option<Height>,
    reads: &mut u64,
) -> Result<Option<Slots>, Failure> {
    let number = epoch.terms.epoch();
    let Some(last) = last else {
        return match service.shared.board.turns(number) {
            Some(turns) => Ok(Some(turns.in_epoch())),
            None => count(service, epoch, service.shared.store.head().height, reads),
        };
    };
    let cache = || service.ended_epochs.0.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = cache().get(&number) {
        return Ok(Some(known.clone()));
    }
    let counted = count(service, epoch, last, reads)?;
    let mut cache = cache();
    cache.extend(counted.clone().map(|slots| (number, slots)));
    if cache.len() > CACHED_MAX {
        cache.pop_first();
    }
    Ok(counted)
}

fn describe(epoch: &EpochInForce, last: Option<Height>, slots: Option<&Slots>) -> EpochRecord {
    let terms = &epoch.terms;
    let mut record = EpochRecord::default();
    record.epoch = Whole(terms.epoch().get());
    record.protocol = terms.parameters.protocol;
    record.first_height = Whole(terms.after.get().saturating_add(1));
    record.last_height = last.map(|height| Whole(height.get()));
    record.ends = (terms.parameters.epoch_length > 0).then_some(Whole(terms.ends.get()));
    for validator in epoch.set.validators() {
        let own = slots.and_then(|slots| slots.get(&validator.institution));
        let mut seat = EpochSeat::default();
        seat.institution = validator.institution.to_string();
        seat.weight = Whole(validator.weight.get());
        seat.views_led = own.map(|own| Whole(own.turns));
        seat.views_missed = own.map(|own| Whole(own.missed));
        record.validators.push(seat);
    }
    for (code, since) in terms.jailed.iter() {
        let mut jailed = JailedValidator::default();
        jailed.institution = code.to_string();
        jailed.since = Whole(since.get());
        record.jailed.push(jailed);
    }
    record
}

/// A page of epochs, newest first. It ends where this node's chain begins.
pub fn page(service: &Service, query: &EpochsQuery) -> Result<EpochPage, Failure> {
    let limit = query.limit.unwrap_or(LIMIT_DEFAULT);
    if !(1..=EPOCHS_MAX).contains(&limit) {
        return Err(Failure::malformed(format!("limit: expected 1 to {EPOCHS_MAX}")).with_field("limit"));
    }
    let (store, current) = (&service.shared.store, service.shared.epoch().terms.epoch().get());
    let before = query.before.map_or(u64::MAX, |before| before.0).min(current.saturating_add(1));
    let mut last = if before > current { None } else { store.epoch(Epoch::new(before))?.map(|next| next.after) };
    let (mut page, mut reads) = (EpochPage::default(), 0);
    for number in (0..before).rev() {
        let Some(terms) = store.epoch(Epoch::new(number))?.filter(|_| number == current || last.is_some()) else {
            break;
        };
        if page.epochs.len() >= limit as usize || reads >= READS_MAX {
            page.next = Some(Whole(number + 1));
            break;
        }
        let epoch = EpochInForce::of(terms)?;
        let mut record = describe(&epoch, last, slots(service, &epoch, last, &mut reads)?.as_ref());
        record.election_failure = store.election_failure(Epoch::new(number))?;
        page.epochs.push(record);
        last = Some(epoch.terms.after);
    }
    Ok(page)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bisection_finds_the_view_of_every_block_with_few_reads() {
        let check = |missed: &[u64], kept_from: u64| {
            let views = Vec::from_iter((1..=10_000).filter(|view| !missed.contains(view)));
            let (mut reads, mut found) = (0, Vec::new());
            let view_at = |height: u64| {
                reads += 1;
                Ok::<_, ()>(views.get((height - 501) as usize).copied().filter(|_| height >= kept_from))
            };
            let is_whole = each_view([500, 500 + views.len() as u64], view_at, |view| found.push(view)).unwrap();
            assert!(!is_whole || found == views, "{missed:?}");
            (is_whole, reads)
        };
        assert_eq!(check(&[], 0), (true, 1));
        let (is_whole, reads) = check(&[1, 2, 77, 5_000, 5_002, 9_999], 0);
        assert!(is_whole && reads < 80, "{reads}");
        assert!(!check(&[77], 1_000).0);
    }
}
