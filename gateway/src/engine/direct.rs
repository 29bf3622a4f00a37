//! Direct credits: lines that pay accounts of the shared ledger, in the transaction of an empty bundle.

use super::Engine;
use super::book::difference;
use super::send::Keys;
use crate::bookmark::{Bookmark, Format};
use crate::fault::Fault;
use crate::shared::{ClosedBundle, Ending};
use syndic_client::interbank::{Line, Reason, SealError, Verdict, direct};
use syndic_types::asset::AssetCode;
use syndic_types::families::sealed::READERS_MAX;
use syndic_types::instruction::Instruction;

impl Engine {
    /// The payee reads its credit with its own keys, as far as the banks and their auditors leave room for them.
    pub(super) async fn seal_credits(
        &self,
        currency: AssetCode,
        lines: &[Line],
        keys: &Keys<'_>,
    ) -> Result<Result<Vec<Instruction>, SealError>, Fault> {
        let (chain, payer) = (self.chain()?, self.parts.shared.settlement_account(currency).await?);
        let credit = |line: &Line| {
            let mut readers = keys.readers.clone();
            for holder in keys.payees.readers(line.payee.account) {
                readers.extend((readers.len() < READERS_MAX).then_some(*holder));
            }
            direct::credit(chain, payer, currency, line, &Vec::from_iter(readers), keys.own).map(Into::into)
        };
        Ok(lines.iter().map(credit).collect())
    }

    /// The lines of a bundle's direct credits, with their verdicts.
    pub(super) async fn credited_lines(
        &self,
        bundle: &ClosedBundle,
        results: &[(u8, Option<Reason>)],
    ) -> Result<Vec<(Line, Verdict)>, Fault> {
        let (chain, credits) = (self.chain()?, self.parts.shared.direct_instructions(bundle.sent.transaction).await?);
        if !credits.iter().map(|(index, _)| index).eq(results.iter().map(|(index, _)| index)) {
            return Err(difference(bundle, "the node did not give one result for each of its direct credits"));
        }
        let lines = credits.iter().zip(results).map(|((_, credit), (_, failure))| {
            let line = direct::open_credit(chain, credit, &self.parts.keys)
                .map_err(|error| difference(bundle, &format!("{error}; check `sealing_key_files`")))?;
            Ok((line, failure.map_or(Verdict::Accepted, Verdict::Rejected)))
        });
        lines.collect()
    }
}

/// Without their events, credits that were paid would look like withheld payments, and be refunded.
pub(super) fn check_credits(bundle: &ClosedBundle, bookmark: Bookmark) -> Result<(), Fault> {
    if bookmark.format == Format::WithCredits && !matches!(bundle.ending, Ending::Direct(_)) {
        return Err(difference(
            bundle,
            "the node left out its direct credits; give the gateway's credential the scope `all`",
        ));
    }
    Ok(())
}
