//! The search for invalid signatures, and what happens when a backend is wrong.

use super::{WORK, Work, honest, verifiers};
use crate::self_test::{self, Example};
use crate::verifier::{Accepts, Verifier};
use crate::{Backend, Signed};
use blake3::Hasher;
use curve25519_dalek::edwards::CompressedEdwardsY;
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
fn the_self_test_notices_a_forgery_that_is_accepted_in_any_one_lane() {
    for lane in 0..8 {
        assert!(!self_test::passes(|batch| {
            let others = batch.iter().enumerate().filter(|(index, _)| index % 8 != lane);
            Backend::Dalek.accepts(&Vec::from_iter(others.map(|(_, signed)| *signed)), Hasher::new())
        }));
    }
}

#[test]
fn the_self_test_notices_a_stricter_rule_than_zip_215() {
    let rules: [fn(CompressedEdwardsY) -> bool; 2] =
        [|key| key.decompress().unwrap().compress() == key, |key| key.decompress().unwrap().is_torsion_free()];
    for allows in rules {
        assert!(!self_test::passes(|batch| {
            batch.iter().all(|signed| allows(CompressedEdwardsY(*signed.key)))
                && Backend::Dalek.accepts(batch, Hasher::new())
        }));
    }
}

#[test]
fn a_disabled_backend_decides_nothing() {
    let verifier = verifier(|backend, batch, hasher| backend != Backend::Dalek || backend.accepts(batch, hasher));
    let examples = honest(50);
    let batch = forged(&examples, &[9]);
    assert!(!verifier.verify_batch(&batch, &Hasher::new()));
    assert_eq!(verifier.find_invalid(&batch, &Hasher::new()), [9]);
}

#[test]
fn a_false_refusal_or_a_panic_changes_no_verdict_and_is_reported_once() {
    let faults: [Accepts; 2] = [
        |backend, batch, hasher| batch.len() != 50 && backend.accepts(batch, hasher),
        |backend, batch, hasher| if batch.len() == 50 { panic!("injected") } else { backend.accepts(batch, hasher) },
    ];
    let (examples, hasher) = (honest(50), Hasher::new());
    let (valid, invalid) = (forged(&examples, &[]), forged(&examples, &[27]));
    let checks: [&dyn Fn(&Verifier) -> bool; 2] = [&|verifier| verifier.verify_batch(&valid, &hasher), &|verifier| {
        verifier.find_invalid(&valid, &hasher).is_empty()
    }];
    for (fault, check) in faults.into_iter().flat_map(|fault| checks.map(|check| (fault, check))) {
        let verifier = verifier(fault);
        verifier.report.set(|_| COUNT.set(COUNT.get() + 1)).unwrap();
        assert!(!verifier.verify_batch(&invalid, &hasher));
        assert_eq!(verifier.find_invalid(&invalid, &hasher), [27]);
        assert_eq!(verifier.backend(), Backend::Avx2);
        assert!(check(&verifier) && check(&verifier));
        assert_eq!((verifier.backend(), COUNT.take()), (Backend::Dalek, 1));
    }
}

#[test]
fn the_search_finds_exactly_the_forgeries_with_one_batch_and_one_check_of_each_signature() {
    let (examples, verifiers) = (honest(1000), Vec::from_iter(verifiers()));
    let every_subset = |size: usize| {
        (0..1 << size).map(move |set| (size, Vec::from_iter((0..size).filter(|index| set >> index & 1 == 1))))
    };
    let placements = |size: usize| {
        let spread = |count: usize| Vec::from_iter((0..size).step_by(size.div_ceil(count)));
        [vec![], vec![0], vec![size - 1], (3..8).collect(), spread(5), spread(25), spread(size)]
            .map(|indexes| (size, indexes))
    };
    let large = [(1000, vec![999]), (1000, (0..1000).collect())];
    let cases =
        (0..=4).flat_map(every_subset).chain([8, 15, 16, 31, 32, 250].into_iter().flat_map(placements)).chain(large);
    for (size, indexes) in cases {
        let batch = forged(&examples[..size], &indexes);
        for (backend, verifier) in &verifiers {
            assert_eq!(verifier.verify_batch(&batch, &Hasher::new()), indexes.is_empty());
            WORK.take();
            assert_eq!(verifier.find_invalid(&batch, &Hasher::new()), indexes);
            let batched = if size == 1 { 0 } else { size };
            let single = if size == 1 || !indexes.is_empty() { size } else { 0 };
            let decoded = if size < backend.batch_min() { size } else { batched + single };
            assert_eq!(WORK.take(), Work { decoded, batched, single }, "{backend}: {indexes:?} of {size}");
            assert_eq!(verifier.backend(), *backend);
        }
    }
}
