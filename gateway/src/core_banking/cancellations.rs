//! The recalls of payments that have no outcome yet. The engine withholds such a payment unless a bundle has taken it.

use super::Backend;
use super::database::{column, values};
use super::journal::Write;
use crate::books::{Outgoing, Position, Unsettled};
use crate::fault::Fault;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::interbank::{Line, LineKind, Uetr};
use tokio_postgres::Row;

pub(super) async fn cancel(write: &mut Write<'_>, payment: Uetr) -> Result<(), Fault> {
    write.query("INSERT INTO cancellations VALUES ($1) ON CONFLICT DO NOTHING", &[&payment.to_string()]).await.map(drop)
}

fn uetr_in(row: &Row) -> Result<Uetr, Fault> {
    column::<&str>(row, 0)?.parse().map_err(Fault::stopped)
}

impl Backend {
    pub(super) async fn cancelled(&self, payments: &[(Position, &Line)]) -> Result<BTreeSet<Uetr>, Fault> {
        let uetrs = values(payments, |(_, line)| line.uetr.to_string());
        let rows = self.for_engine.query("SELECT uetr FROM cancellations WHERE uetr = ANY($1)", &[&uetrs]).await?;
        rows.iter().map(uetr_in).collect()
    }

    pub(super) async fn unsettled_recalls(&self, lines: &[Outgoing]) -> Result<BTreeMap<Position, Unsettled>, Fault> {
        let recalled = |own: &Outgoing| match own.line.kind {
            LineKind::Recall { original, .. } => Some((own.mark.position, original)),
            _ => None,
        };
        let recalls: Vec<(Position, Uetr)> = lines.iter().filter_map(recalled).collect();
        let select = "SELECT uetr, position FROM queue WHERE is_settled IS NULL AND uetr = ANY($1)
            UNION ALL SELECT uetr, NULL FROM inbox WHERE status = 'RJCT' AND uetr = ANY($1)";
        let mut payments = BTreeMap::new();
        for row in &self.for_engine.query(select, &[&values(&recalls, |(_, uetr)| uetr.to_string())]).await? {
            let waiting = |position: i64| Unsettled::Waiting(Position(position.unsigned_abs().into()));
            payments.insert(uetr_in(row)?, column::<Option<i64>>(row, 1)?.map_or(Unsettled::Returned, waiting));
        }
        Ok(recalls.iter().filter_map(|(position, uetr)| Some((*position, *payments.get(uetr)?))).collect())
    }
}
