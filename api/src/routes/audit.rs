//! The audit of the whole state: the ledger's own, the state root made anew, and sums by institution; and, when asked,
//! of the whole history ([`super::audit_history`]).

use super::audit_history::HistoryReading;
use super::openapi::Problems;
use crate::query::Api;
use crate::server::error::Failure;
use crate::server::extract::Arguments;
use axum::Json;
use axum::extract::State;
use std::collections::BTreeMap;
use std::sync::Arc;
use syndic_api_schema::audit::{AssetAudit, Audit, AuditQuery, InstitutionTotal};
use syndic_api_schema::number::Whole;
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;
use syndic_ledger::AuditReport;
use syndic_storage::{Recount, Recounted, StorageError};
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;
use syndic_types::state::{StateKey, StateValue};
use tokio_util::sync::CancellationToken;

/// Audits the ledger state.
///
/// Reads every state entry at one height and, with `history`, every block and receipt up to that height. This can take
/// a long time on a large chain, and there is no timeout. Only one audit runs at a time. Closing the connection cancels
/// it.
#[utoipa::path(
    get,
    path = routes::AUDIT,
    tag = "node",
    params(AuditQuery),
    responses((status = 200, description = "The audit result.", body = Audit), Problems)
)]
pub(crate) async fn get_audit(
    State(api): State<Arc<Api>>,
    Arguments(query): Arguments<AuditQuery>,
) -> Result<Json<Audit>, Failure> {
    let permit = Arc::clone(&api.audits)
        .try_acquire_owned()
        .map_err(|_| Failure::new(ProblemKind::TryLater, "another audit is already running"))?;
    let is_gone = CancellationToken::new();
    let _waits = is_gone.clone().drop_guard();
    let task = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        api.audit(query.history.unwrap_or_default(), &is_gone)
    });
    task.await.unwrap_or_else(|_| Err(Failure::failed("the audit failed unexpectedly"))).map(Json)
}

type Sums = BTreeMap<AssetCode, BTreeMap<InstitutionCode, u128>>;

/// What is gathered beside the ledger's audit, entry by entry.
#[derive(Default)]
struct Gathered {
    sums: Sums,
    fault: Option<StorageError>,
}

impl Gathered {
    fn take(&mut self, entry: Result<(StateKey, StateValue), StorageError>) -> Option<(StateKey, StateValue)> {
        let (key, value) = match entry {
            Ok(entry) => entry,
            Err(error) => {
                self.fault = Some(error);
                return None;
            }
        };
        if let (StateKey::Holding(account, asset), StateValue::Holding(holding)) = (&key, &value) {
            let sum = self.sums.entry(*asset).or_default().entry(account.institution).or_default();
            *sum = sum.saturating_add(u128::from(holding.available.get()) + u128::from(holding.held.get()));
        }
        Some((key, value))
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

    pub(crate) fn audit(&self, with_history: bool, is_gone: &CancellationToken) -> Result<Audit, Failure> {
        let genesis = with_history.then(|| self.shared.whole_genesis()).transpose().map_err(Failure::failed)?;
        let snapshot = self.shared.store.snapshot()?;
        let (height, state_root) = (snapshot.head().height, snapshot.head().state_root);
        let mut gathered = Gathered::default();
        let history = genesis.as_ref().map(|genesis| HistoryReading::new(self, &snapshot, genesis, is_gone));
        let mut history = history.transpose()?;
        // The first entry that can't be read ends the scan.
        let mut recount = Recount::new(&snapshot, &self.shared.data)?;
        let entries = recount.by_ref().take_while(|_| self.check_wanted(is_gone).is_ok());
        let entries = entries.map_while(|entry| gathered.take(entry));
        let report = syndic_ledger::audit_by_account(entries.inspect(|(key, value)| {
            history.iter_mut().for_each(|history| history.compare(key, value));
        }));
        self.check_wanted(is_gone)?;
        if let Some(error) = gathered.fault {
            return Err(error.into());
        }
        let Recounted { root: recomputed, entries, keys_match } = recount.finish()?;
        let mut findings: Vec<String> = report.violations.iter().map(ToString::to_string).collect();
        if report.violations_omitted > 0 {
            findings.push(format!("and {} more", report.violations_omitted));
        }
        if recomputed != state_root {
            findings.push(format!("state root mismatch: recorded {state_root}, recomputed {recomputed}"));
        }
        if !keys_match {
            findings
                .push("the stored order keys and idempotency keys do not match their digests in the state".to_owned());
        }
        let (history, of_history) = history.map(HistoryReading::finish).unzip();
        findings.extend(of_history.unwrap_or_default());
        Ok(Audit {
            history,
            height: Whole(height.get()),
            state_root: state_root.to_string(),
            recomputed_root: recomputed.to_string(),
            is_sound: findings.is_empty(),
            accounts: Whole(report.accounts),
            entries: Whole(entries),
            assets: assets(&report, &gathered.sums),
            findings,
        })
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
