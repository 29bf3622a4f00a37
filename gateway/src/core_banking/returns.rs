//! The attempts to return one credit. Each has a UETR and a row in the inbox, and at most one is not rejected.
//!
//! A further attempt names the rejection of the one before in its `RtrId`, so a late copy of a request never starts one.

use super::database::column;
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
    all: Vec<Uetr>,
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
        let (uetrs, requested): (Vec<String>, Uetr) =
            (self.all.iter().map(ToString::to_string).collect(), self.requested(return_id));
        let rows = write.query("SELECT uetr, status FROM inbox WHERE uetr = ANY($1)", &[&uetrs]).await?;
        let mut known = vec![requested];
        for row in &rows {
            let uetr = column::<&str>(row, 0)?.parse::<Uetr>().map_err(Fault::stopped)?;
            if column::<&str>(row, 1)? != "RJCT" {
                return Ok(uetr);
            }
            known.push(uetr);
        }
        Ok(self.all.iter().rev().copied().find(|uetr| known.contains(uetr)).unwrap_or(requested))
    }
}
