//! The accounts and institutions that an instruction or an event names. Access control reads them.
//!
//! `#[derive(Schema)]` implements [`NamesParties`] from a type's fields, so a new field of type `AccountId` or
//! `InstitutionCode` is a party unless its type opts out here. Internal to Syndic's crates.

use crate::account::{AccountId, AccountNumber};
use crate::asset::AssetCode;
use crate::codec::{Bytes, List, Text, Version};
use crate::families::payment::Failure;
use crate::families::payout::FileChunk;
use crate::ids::Actor;
use crate::institution::InstitutionCode;
use crate::receipt::Receipt;
use std::collections::BTreeSet;

/// A value that may name accounts and institutions.
pub trait NamesParties {
    /// Calls `each` for every one that it names, possibly more than once.
    fn each_party(&self, each: &mut dyn FnMut(Actor));

    /// All that it names.
    fn named_parties(&self) -> BTreeSet<Actor> {
        let mut all = BTreeSet::new();
        self.each_party(&mut |actor| _ = all.insert(actor));
        all
    }
}

/// Naming an account does not name its institution.
impl NamesParties for AccountId {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        each(Actor::Account(*self));
    }
}

impl NamesParties for InstitutionCode {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        each(Actor::Institution(*self));
    }
}

impl NamesParties for Receipt {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        self.outcome.each_party(each);
        self.events.each_party(each);
    }
}

/// A payee learns of a line when it is paid, not when it is stored.
impl NamesParties for FileChunk {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        each(Actor::Account(self.payout.payer));
    }
}

macro_rules! no_parties {
    ($([$($generics:tt)*] $Type:ty;)*) => {
        $(impl<$($generics)*> NamesParties for $Type {
            fn each_party(&self, _: &mut dyn FnMut(Actor)) {}
        })*
    };
}

no_parties! {
    // The account that made a payment fail gains no right to see the payer's event.
    [] Failure;
    [] bool; [] u8; [] u16; [] u32; [] u64; [] i16; [] AccountNumber; [] AssetCode;
    [const N: usize] [u8; N];
    [const MAX: usize] Bytes<MAX>;
    [const MAX: usize] Text<MAX>;
    [const N: u8] Version<N>;
}

impl<T: NamesParties, const MAX: usize> NamesParties for List<T, MAX> {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        self.iter().for_each(|item| item.each_party(each));
    }
}

impl<T: NamesParties> NamesParties for Option<T> {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        self.iter().for_each(|item| item.each_party(each));
    }
}

impl<T: NamesParties> NamesParties for Box<T> {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        (**self).each_party(each);
    }
}

impl<A: NamesParties, B: NamesParties> NamesParties for (A, B) {
    fn each_party(&self, each: &mut dyn FnMut(Actor)) {
        self.0.each_party(each);
        self.1.each_party(each);
    }
}
