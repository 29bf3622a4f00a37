//! Lines, keys and bundles for tests. They are those of the vectors in `docs/reference/interbank-formats.md`.

use super::{Address, BundleId, Details, Line, LineKind, Opened, Party, Uetr, clean_text, seal};
use crate::sealing::Opener;
use crate::test_chain::account;
use std::collections::BTreeSet;
use syndic_types::families::interbank::Channel;
use syndic_types::families::sealed::SealingKey;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::numbers::Amount;

pub(super) fn id() -> BundleId {
    let (from, to) = ("AB".parse().unwrap(), "CD".parse().unwrap());
    let channel = Channel { currency: "EUR".parse().unwrap(), from, to, lane: 0 };
    BundleId { chain: ChainId(Digest::from_bytes([7; 32])), channel, sequence: 1 }
}

pub(super) fn key(owner: &str) -> Opener {
    Opener::derive(owner.as_bytes())
}

pub(super) fn readers() -> BTreeSet<SealingKey> {
    ["sender", "receiver", "auditor"].into_iter().map(|owner| key(owner).public()).collect()
}

/// A payment of `number + 1` euros.
pub(super) fn line(number: u8) -> Line {
    let mut uetr = [number; 16];
    (uetr[6], uetr[8]) = (0x40, 0x80);
    let address = Address {
        street: clean_text("Hauptstraße"),
        building: clean_text("5"),
        post_code: clean_text("10115"),
        town: clean_text("Berlin"),
        country: clean_text("DE"),
        ..Address::default()
    };
    Line {
        uetr: Uetr(uetr),
        kind: LineKind::Payment,
        amount: Amount::new(100 * (u64::from(number) + 1)),
        payer: Party { address, ..Party::new(account("AB", 1001), "Alice Müller") },
        payee: Party::new(account("CD", 2000 + u64::from(number)), "张伟"),
        end_to_end_id: clean_text(&format!("INV-{number}")),
        remittance: clean_text("rent"),
        details: Details::default(),
    }
}

pub(super) fn enquiry(number: u8) -> Line {
    Line { kind: LineKind::Enquiry, amount: Amount::ZERO, ..line(number) }
}

pub(super) fn lines(count: u8) -> Vec<Line> {
    (0..count).map(line).collect()
}

/// The bundle as its receiver opens it.
pub(super) fn opened(lines: &[Line]) -> Opened {
    seal(id(), lines, &readers(), &key("sender")).unwrap().open(id(), &[key("receiver")]).unwrap()
}
