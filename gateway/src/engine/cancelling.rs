//! Payments that must not leave: those that their payer has recalled, and instant payments past their time limit.
//!
//! Both are only withheld from the next bundle. If another gateway's bundle takes the sequence number first, that bundle decides,
//! and the recall follows the payment to the other bank.

use super::Engine;
use super::wait::repeated;
use crate::attachment::is_instant;
use crate::books::{CANCELLED, Outgoing, PENDING, Position, Unsettled, is_temporary};
use crate::fault::Fault;
use std::collections::BTreeMap;
use syndic_client::interbank::{Line, LineKind, Reason};
use syndic_types::families::interbank::Channel;

impl Engine {
    /// The reasons to withhold recalled payments, and the recalls that must not leave yet or at all, by their positions.
    pub(super) async fn withdrawn(
        &self,
        channel: Channel,
        lines: &[Outgoing],
    ) -> Result<BTreeMap<Position, Reason>, Fault> {
        let payments = lines.iter().filter(|own| own.line.kind == LineKind::Payment);
        let origins: Vec<(Position, &Line)> =
            self.log(|log| payments.clone().map(|own| (log.origin_of(own.mark.position), &own.line)).collect());
        let mut reasons = BTreeMap::new();
        if !origins.is_empty() {
            let cancelled = self.parts.books.cancelled(&origins).await?;
            let cancelled = payments.filter(|own| cancelled.contains(&own.line.uetr));
            reasons.extend(cancelled.map(|own| (own.mark.position, CANCELLED)));
        }
        if !lines.iter().any(|own| matches!(own.line.kind, LineKind::Recall { .. })) {
            return Ok(reasons);
        }
        let mut waiting = Vec::new();
        for (position, state) in self.parts.books.unsettled_recalls(lines).await? {
            match state {
                Unsettled::Returned => _ = reasons.insert(position, CANCELLED),
                // Without a policy no line waits, so the queue keeps the recall behind its payment.
                Unsettled::Waiting(_) if self.log(|log| log.policy_at(log.origin_of(position)).is_none()) => {}
                Unsettled::Waiting(origin) => {
                    reasons.insert(position, PENDING);
                    waiting.push(origin);
                }
            }
        }
        self.repeat_cancelled(channel, waiting).await?;
        Ok(reasons)
    }

    /// Gives the recalled payments that are between two attempts their last one now.
    async fn repeat_cancelled(&self, channel: Channel, mut origins: Vec<Position>) -> Result<(), Fault> {
        origins.retain(|origin| self.log(|log| log.is_resting(*origin)));
        origins.sort_unstable();
        origins.dedup();
        if origins.is_empty() {
            return Ok(());
        }
        let resting = self.originals(channel, origins).await?;
        let lines: Vec<(Position, &Line)> = resting.iter().map(|own| (own.mark.position, &own.line)).collect();
        let cancelled = self.parts.books.cancelled(&lines).await?;
        let due = lines.iter().filter(|(_, line)| cancelled.contains(&line.uetr)).map(|(origin, _)| *origin);
        self.write_log(|log| repeated(due.clone().filter(|origin| log.is_resting(*origin)).collect())).await
    }

    /// Rejects the instant payments that are too old, or that a person would have to review.
    pub(super) async fn limit_instant_payments(
        &self,
        channel: Channel,
        payments: &[Outgoing],
        reasons: &mut [Option<Reason>],
    ) -> Result<(), Fault> {
        for (payment, reason) in payments.iter().zip(reasons).filter(|(payment, _)| is_instant(&payment.line)) {
            let origin = self.log(|log| log.origin_of(payment.mark.position));
            let mut entered = payment.time;
            if origin != payment.mark.position {
                entered = self.originals(channel, vec![origin]).await?.pop().map_or(entered, |first| first.time);
            }
            if *reason == Some(PENDING) {
                *reason = Some(Reason::MS03);
            } else if self.now().since(entered) > self.settings.instant_milliseconds {
                *reason = reason.filter(|own| !is_temporary(*own)).or(Some(Reason::TM01));
            }
        }
        Ok(())
    }
}
