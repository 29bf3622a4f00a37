//! Keeping a rejection final when the database is restored. The core system has refunded its customer by then.
//!
//! - the core system sees a rejection only after a bookmark covers it, so a restore that loses it stops the gateways;
//! - a bookmark names no payment, so after `resume` the inbox takes no new UETR until the core system has reported the
//!   rejections that it knows.

use super::Backend;
use super::database::values;
use super::inbox::{References, refuse};
use super::returns::{Attempts, part_uetr};
use crate::books::Position;
use crate::fault::Fault;
use serde::Deserialize;
use std::time::Duration;
use syndic_client::interbank::{Reason, Uetr};
use syndic_iso20022::interbank::Fault as Rejection;

/// How long an answer waits for a bookmark.
const BOOKMARK_TIMEOUT: Duration = Duration::from_secs(10);
/// The most rejections in one request.
const REJECTIONS_MAX: usize = 1_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Request {
    rejections: Vec<Entry>,
    complete: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Entry {
    uetr: String,
    reason: String,
    /// Present for a return, whose `uetr` is then that of the credit.
    return_id: Option<String>,
    /// Whether that return was for a part of the credit.
    #[serde(default)]
    partial: bool,
}

/// A part of the core system's list of rejections.
pub(super) struct Report {
    /// Each with its key in the inbox.
    rejections: Vec<(Uetr, Reason)>,
    is_complete: bool,
}

impl Report {
    pub(super) fn read(body: &[u8]) -> Result<Self, String> {
        let Request { rejections: entries, complete } =
            serde_json::from_slice(body).map_err(|error| error.to_string())?;
        if entries.len() > REJECTIONS_MAX {
            return Err(format!(
                "the request has {} rejections, more than the limit of {REJECTIONS_MAX}",
                entries.len()
            ));
        }
        let mut rejections = Vec::new();
        for (index, entry) in entries.iter().enumerate() {
            let uetr = entry.uetr.parse::<Uetr>().map_err(|error| format!("rejections[{index}].uetr: {error}"))?;
            let reason =
                entry.reason.parse::<Reason>().map_err(|_| format!("rejections[{index}].reason is no reason code"))?;
            match entry.return_id.as_deref() {
                None => rejections.push((uetr, reason)),
                Some(id) => {
                    // Also without `partial`: a core system that forgets it must not see the return paid.
                    rejections.extend((!id.is_empty()).then(|| (part_uetr(uetr, id), reason)));
                    rejections.extend((!entry.partial).then(|| (Attempts::of(uetr).requested(id), reason)));
                }
            }
        }
        Ok(Self { rejections, is_complete: complete })
    }
}

impl Backend {
    /// Waits until a bookmark on the shared ledger covers a position of the journal.
    pub(super) async fn await_bookmark(&self, position: Position) -> Result<(), Fault> {
        self.awaited_bookmark.send_modify(|awaited| *awaited = position.max(*awaited));
        let mut bookmark = self.bookmark.subscribe();
        let covered = async { bookmark.wait_for(|end| *end >= position).await.is_ok() };
        if tokio::time::timeout(BOOKMARK_TIMEOUT, covered).await.unwrap_or(false) {
            return Ok(());
        }
        Err(Fault::unavailable("the answer has a rejection that is not recorded on the shared ledger yet"))
    }

    /// Closes the inbox to new UETRs until the core system's report is complete.
    pub(super) async fn require_rejections(&self) -> Result<(), Fault> {
        let mut write = self.begin().await?;
        write.query("UPDATE state SET awaits_rejections = true", &[]).await?;
        write.append("rejections required", &[]);
        self.commit(write).await.map(drop)
    }

    /// Stores the reported rejections that the inbox lacks. A transaction that it has keeps its status.
    pub(super) async fn store_rejections(&self, report: &Report) -> Result<(), Fault> {
        let (mut write, references) = (self.begin_request().await?, References::default());
        write.load(&values(&report.rejections, |(uetr, _)| *uetr)).await?;
        for (uetr, reason) in &report.rejections {
            if write.find(*uetr).await?.is_none() {
                let rejection = Rejection::new(&reason.to_string(), reason.meaning());
                refuse(&mut write, *uetr, &[], &references, &rejection);
            }
        }
        if report.is_complete {
            write.query("UPDATE state SET awaits_rejections = false", &[]).await?;
            write.append("rejections reported", &[]);
        }
        self.commit(write).await.map(drop)
    }
}
