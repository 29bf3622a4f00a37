//! The audit of the whole state: the ledger's own, the state root made anew, and sums by institution; and, when asked,
//! of the whole history ([`super::audit_history`]).

use super::audit_history::{HistoryReading, Start};
use super::openapi::Problems;
use crate::context::Api;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use syndic_api_schema::audit::{
    AssetAudit, Audit, AuditCheckpoint, AuditResult, AuditScope, HistoryTotals, InstitutionTotal,
};
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;
use syndic_ledger::{AuditReport, BalanceSum, Partition, Redemptions, StateAudit};
use syndic_node_core::process::host;
use syndic_service::failure::Failure;
use syndic_storage::{Recount, Recounted, StateSnapshot, StorageError};
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;
use syndic_types::state::{StateKey, StateValue};
use tokio_util::sync::CancellationToken;

/// Audits the ledger state.
///
/// Reads every state entry at one height and, with `history`, every block and receipt up to that height. This can take
/// a long time on a large chain, and there is no timeout. Only one audit runs at a time. Closing the connection cancels
/// it.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = routes::AUDIT,
    tag = "node",
    params(AuditScope),
    responses((status = 200, description = "The audit result.", body = Audit), Problems)
))]
pub(crate) async fn get_audit(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<AuditScope>,
) -> Result<Json<AuditResult>, Failure> {
    let malformed = || Failure::malformed("since: expected the `checkpoint` of an audit").with_field("since");
    let depth = match query.since.as_deref() {
        Some(since) => Depth::Since(AuditCheckpoint::parse(since).ok_or_else(malformed)?),
        None if query.history == Some(true) => Depth::History,
        None => Depth::State,
    };
    let permit = Arc::clone(&api.audits)
        .try_acquire_owned()
        .map_err(|_| Failure::new(ProblemKind::TryLater, "another audit is already running"))?;
    let is_gone = CancellationToken::new();
    let _waits = is_gone.clone().drop_guard();
    let task = host::blocking(move || {
        let _permit = permit;
        api.audit(depth, &is_gone)
    });
    task.await.unwrap_or_else(|_| Err(Failure::failed("the audit failed unexpectedly"))).map(Json)
}

/// What an audit reads beside the state tree.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Depth {
    /// The used keys.
    State,
    /// The used keys and all blocks.
    History,
    /// The blocks after an earlier audit, and their keys.
    Since(AuditCheckpoint),
}

type Sums = BTreeMap<AssetCode, BTreeMap<InstitutionCode, u128>>;

/// About the memory of one item that an audit holds, in bytes. Its budget is the size of `state_cache`.
const ITEM_BYTES: usize = 256;
/// A very small `state_cache` must not cause hundreds of passes.
const ITEMS_MIN: usize = 100_000;
/// Memory is checked after every so many state entries.
const CHECK_EVERY: usize = 64;

/// One reading of the state, and of the history if it is audited.
pub(super) struct Pass<'a> {
    pub(super) api: &'a Api,
    pub(super) snapshot: &'a StateSnapshot<'a>,
    pub(super) partition: Partition,
    items_max: usize,
    is_gone: &'a CancellationToken,
}

/// The result of a pass.
struct Passed {
    report: AuditReport,
    sums: Sums,
    balances: BalanceSum,
    history: Option<(HistoryTotals, Vec<String>)>,
}

impl Pass<'_> {
    /// Whether the pass may go on with so many items in memory. Fails once nobody waits for the audit.
    pub(super) fn has_room(&self, items: usize) -> Result<bool, Failure> {
        self.api.check_wanted(self.is_gone)?;
        Ok(items <= self.items_max || self.partition.split().is_none())
    }

    /// Returns `None` if the partition is too large.
    fn run(
        &self,
        entries: &mut dyn Iterator<Item = Result<(StateKey, StateValue), StorageError>>,
        start: Option<Start<'_>>,
        redemptions: &mut Redemptions,
    ) -> Result<Option<Passed>, Failure> {
        let mut history = match start.map(|start| HistoryReading::new(self, start)).transpose()? {
            Some(None) => return Ok(None),
            read => read.flatten(),
        };
        let (mut state, mut sums) = (StateAudit::of_partition(self.partition), Sums::new());
        let mut balances = BalanceSum::default();
        for (number, entry) in entries.enumerate() {
            if number % CHECK_EVERY == 0 && !self.has_room(state.items())? {
                return Ok(None);
            }
            let (key, value) = entry?;
            if let (StateKey::Holding(account, asset), StateValue::Holding(holding)) = (&key, &value) {
                let sum = sums.entry(*asset).or_default().entry(account.institution).or_default();
                *sum = sum.saturating_add(u128::from(holding.available.get()) + u128::from(holding.held.get()));
            }
            balances.take_entry(&key, &value);
            history.iter_mut().for_each(|history| history.compare(&key, &value));
            state.take_in_order(key, &value);
        }
        let history = history.map(|history| history.finish(redemptions, balances));
        Ok(Some(Passed { report: state.finish(), sums, balances, history }))
    }
}

impl Api {
    /// Fails once nobody waits for an audit any more.
    pub(crate) fn check_wanted(&self, is_gone: &CancellationToken) -> Result<(), Failure> {
        if is_gone.is_cancelled() || *self.shared.stopping.borrow() {
            return Err(Failure::new(ProblemKind::NotReady, "the audit was cancelled: the node is shutting down"));
        }
        Ok(())
    }

    pub(crate) fn audit(&self, depth: Depth, is_gone: &CancellationToken) -> Result<AuditResult, Failure> {
        self.audit_within((self.shared.store.state_cache() / ITEM_BYTES).max(ITEMS_MIN), depth, is_gone)
    }

    /// A pass that would hold more than `items_max` items is abandoned for one over each half of its partition.
    pub(crate) fn audit_within(
        &self,
        items_max: usize,
        depth: Depth,
        is_gone: &CancellationToken,
    ) -> Result<AuditResult, Failure> {
        let genesis = (depth == Depth::History).then(|| self.shared.whole_genesis());
        let genesis = genesis.transpose().map_err(Failure::failed)?;
        let since = if let Depth::Since(checkpoint) = depth { Some(checkpoint) } else { None };
        let snapshot = self.shared.store.snapshot()?;
        let (height, state_root) = (snapshot.head().height, snapshot.head().state_root);
        let (mut partitions, mut redemptions) = (vec![Partition::default()], Redemptions::default());
        let (mut first, mut findings) = (None, Vec::new());
        while let Some(partition) = partitions.pop() {
            let pass = Pass { api: self, snapshot: &snapshot, partition, items_max, is_gone };
            let begin = if since.is_some() { Recount::without_used_keys } else { Recount::new };
            let (mut recount, whole) = (begin(&snapshot, &self.shared.data)?, genesis.as_ref().map(Start::Genesis));
            let (passed, recount) = if partition.is_first() {
                (pass.run(&mut recount, whole.or(since.map(Start::After)), &mut redemptions)?, Some(recount))
            } else {
                (pass.run(&mut recount.only_entries(), whole, &mut redemptions)?, None)
            };
            let Some(Passed { report, sums, balances, history }) = passed else {
                if partition == Partition::default() {
                    tracing::info!("the audit takes several passes to stay within the size of `state_cache`");
                }
                partitions.extend(partition.split().into_iter().flatten());
                continue;
            };
            let (totals, of_history) = history.unzip();
            findings.extend(report.violations.iter().map(ToString::to_string));
            if report.violations_omitted > 0 {
                findings.push(format!("and {} more", report.violations_omitted));
            }
            findings.extend(of_history.unwrap_or_default());
            if let Some(recount) = recount {
                first = Some((report, sums, balances, totals, recount.finish()?));
            }
        }
        findings.extend(redemptions.finish().iter().map(ToString::to_string));
        // Every pass finds what is wrong with a single entry.
        let mut seen = BTreeSet::new();
        findings.retain(|finding| seen.insert(finding.clone()));
        let (report, sums, balances, history, Recounted { root: recomputed, entries, keys_match }) =
            first.ok_or_else(|| Failure::failed("the audit failed unexpectedly"))?;
        if recomputed != state_root {
            findings.push(format!("state root mismatch: recorded {state_root}, recomputed {recomputed}"));
        }
        if !keys_match && since.is_none() {
            findings
                .push("the stored order keys and idempotency keys do not match their digests in the state".to_owned());
        }
        let audit = Audit {
            history,
            height: Whole(height.get()),
            state_root: state_root.to_string(),
            recomputed_root: recomputed.to_string(),
            is_sound: findings.is_empty(),
            accounts: Whole(report.accounts),
            entries: Whole(entries),
            assets: assets(&report, &sums),
            findings,
        };
        let checkpoint = AuditCheckpoint::new(self.shared.chain, height, snapshot.head().block, balances.0);
        Ok(AuditResult::new(audit, since.map(|since| since.height), checkpoint))
    }
}

fn assets(report: &AuditReport, sums: &Sums) -> Vec<AssetAudit> {
    let asset = |found: &syndic_ledger::AssetAudit| AssetAudit {
        asset: found.asset.to_string(),
        decimals: found.decimals,
        supply: Whole(found.supply.get()),
        holdings: whole(found.held),
        holders: Whole(found.holders),
        institutions: sums
            .get(&found.asset)
            .into_iter()
            .flatten()
            .map(|(code, sum)| InstitutionTotal { institution: code.to_string(), amount: whole(*sum) })
            .collect(),
    };
    report.assets.iter().map(asset).collect()
}

/// A sum that does not fit is a violation already.
fn whole(sum: u128) -> Whole {
    Whole(u64::try_from(sum).unwrap_or(u64::MAX))
}
