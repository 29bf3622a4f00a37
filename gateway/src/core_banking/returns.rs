//! The attempts to return one credit. Each has a UETR and a row in the inbox, and at most one is not rejected.
//!
//! A further attempt names the rejection of the one before in its `RtrId`, so a late copy of a request never starts one.

use super::journal::Write;
use super::messages::status_id;
use crate::fault::Fault;
use syndic_client::interbank::Uetr;
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;

/// The most attempts for one credit.
const ATTEMPTS_MAX: usize = 100;

/// The UETRs of all possible attempts, in order.
pub(super) struct Attempts {
    first: Uetr,
    pub(super) all: Vec<Uetr>,
}

impl Attempts {
    pub(super) fn of(credit: Uetr) -> Self {
        let first = Uetr::of_return(credit);
        let further = (1..ATTEMPTS_MAX)
            .map(|number| Uetr::derive(ChainId(Digest::ZERO), format!("return {number} of {credit}").as_bytes()));
        Self { first, all: std::iter::once(first).chain(further).collect() }
    }

    /// The attempt that a request with this `RtrId` asks for.
    pub(super) fn requested(&self, return_id: &str) -> Uetr {
        let mut pairs = self.all.iter().zip(self.all.iter().skip(1));
        pairs.find(|(before, _)| status_id(**before, "RJCT") == return_id).map_or(self.first, |(_, next)| *next)
    }

    /// The `RtrId` that starts the attempt after a rejected one, unless that was the last.
    pub(super) fn next_id(&self, rejected: Uetr) -> Option<String> {
        (self.all.last() != Some(&rejected)).then(|| status_id(rejected, "RJCT"))
    }

    /// The attempt that answers a request: one that is not rejected, or else the latest of the stored and requested ones.
    pub(super) async fn current(&self, write: &mut Write<'_>, return_id: &str) -> Result<Uetr, Fault> {
        let (requested, mut latest) = (self.requested(return_id), self.first);
        write.load(&self.all).await?;
        for uetr in &self.all {
            match write.find(*uetr).await? {
                Some(stored) if stored.status != "RJCT" => return Ok(*uetr),
                None if *uetr != requested => {}
                _ => latest = *uetr,
            }
        }
        Ok(latest)
    }
}
