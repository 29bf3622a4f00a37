//! The search for invalid signatures, and what happens when a backend is wrong.

use super::honest;
use crate::self_test::Example;
use crate::verifier::{Accepts, Verifier};
use crate::{Backend, Signed};
use blake3::Hasher;
use std::cell::Cell;

thread_local!(static COUNT: Cell<usize> = const { Cell::new(0) });

fn verifier(accepts: Accepts) -> Verifier {
    let verifier = Verifier::new(accepts);
    verifier.select(Backend::Avx2);
    verifier
}

fn forged<'a>(examples: &'a [Example], indexes: &[usize]) -> Vec<Signed<'a>> {
    let mut batch: Vec<_> = examples.iter().map(Example::signed).collect();
    indexes.iter().for_each(|index| batch[*index].message = b"forged");
    batch
}

#[test]
fn the_self_test_disables_a_backend_that_is_wrong_in_either_direction() {
    assert_eq!(verifier(|_, _, _| true).backend(), Backend::Dalek);
    assert_eq!(verifier(|_, _, _| false).backend(), Backend::Dalek);
    assert_eq!(verifier(|backend, batch, hasher| backend.accepts(&batch[..7], hasher)).backend(), Backend::Dalek);
}

#[test]
fn a_false_refusal_or_a_panic_changes_no_verdict_and_is_reported_once() {
    let faults: [Accepts; 2] = [
        |backend, batch, hasher| batch.len() != 50 && backend.accepts(batch, hasher),
        |backend, batch, hasher| if batch.len() == 50 { panic!("injected") } else { backend.accepts(batch, hasher) },
    ];
    let (examples, hasher) = (honest(100), Hasher::new());
    let batch = forged(&examples, &[77]);
    let checks: [&dyn Fn(&Verifier) -> bool; 3] = [
        &|verifier| verifier.verify_batch(&batch[..50], &hasher),
        &|verifier| verifier.find_invalid(&batch[..50], &hasher).is_empty(),
        &|verifier| verifier.find_invalid(&batch, &hasher) == [77],
    ];
    for (fault, check) in faults.into_iter().flat_map(|fault| checks.map(|check| (fault, check))) {
        let verifier = verifier(fault);
        verifier.report.set(|_| COUNT.set(COUNT.get() + 1)).unwrap();
        assert_eq!(verifier.backend(), Backend::Avx2);
        assert!(check(&verifier) && check(&verifier));
        assert_eq!((verifier.backend(), COUNT.take()), (Backend::Dalek, 1));
    }
}

#[test]
fn bisection_finds_exactly_the_forgeries_with_bounded_work() {
    let verifier = verifier(|backend, batch, hasher| {
        COUNT.set(COUNT.get() + batch.len());
        backend.accepts(batch, hasher)
    });
    let examples = honest(250);
    for (indexes, work) in
        [(vec![], 250), (vec![0], 750), (vec![249], 760), (vec![3, 124, 125], 1000), ((0..250).collect(), 1000)]
    {
        let batch = forged(&examples, &indexes);
        assert_eq!(verifier.verify_batch(&batch, &Hasher::new()), indexes.is_empty());
        COUNT.set(0);
        assert_eq!(verifier.find_invalid(&batch, &Hasher::new()), indexes);
        assert!(COUNT.take() <= work);
    }
    assert_eq!(verifier.backend(), Backend::Avx2);
}
