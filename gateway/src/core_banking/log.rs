//! The engine's log in PostgreSQL, and the payments that belong to files. A gateway of release 0.3.0 ignores both tables.

use super::Backend;
use super::database::{column, values};
use super::journal::{Write, mark_in};
use crate::books::{Mark, Outgoing, Position};
use crate::fault::Fault;
use std::collections::BTreeSet;
use syndic_iso20022::interbank::{Kind, Message};

/// Notes the payments of a pacs.008 with several transactions, before they enter the inbox. A repetition changes nothing,
/// so every gateway finds the same deadline for a payment.
pub(super) async fn note_file(write: &mut Write<'_>, message: &Message) -> Result<(), Fault> {
    if message.kind != Kind::Transfer {
        return Ok(());
    }
    let filed = message.transactions.iter().filter(|own| message.transactions.len() > 1 && !own.is_instant);
    let uetrs: Vec<&str> = filed.filter(|own| own.fault.is_none()).map(|own| own.uetr.as_str()).collect();
    let insert = "INSERT INTO filed SELECT given FROM unnest($1::text[]) AS given
        WHERE NOT EXISTS (SELECT FROM inbox WHERE uetr = given) ON CONFLICT DO NOTHING";
    write.query(insert, &[&uetrs]).await.map(drop)
}

impl Backend {
    pub(super) async fn read_log(&self, number: u64) -> Result<Option<(Vec<u8>, Vec<Mark>)>, Fault> {
        let select = "SELECT position, digest, CASE WHEN position = first_position THEN content END
            FROM waiting_log JOIN journal ON position BETWEEN first_position AND last_position
            WHERE number = $1 ORDER BY position";
        let rows = self.for_engine.query(select, &[&number.cast_signed()]).await?;
        let Some(first) = rows.first() else { return Ok(None) };
        Ok(Some((column(first, 2)?, rows.iter().map(mark_in).collect::<Result<_, _>>()?)))
    }

    pub(super) async fn append_log(&self, number: u64, content: &[u8], places: u8) -> Result<(), Fault> {
        let (mut write, number) = (self.begin().await?, number.cast_signed());
        let is_next = "SELECT 1 WHERE $1::bigint = (SELECT coalesce(max(number) + 1, 0) FROM waiting_log)";
        if !write.query(is_next, &[&number]).await?.is_empty() {
            let first = write.append("log", &[content]);
            let last = (1..places).fold(first, |_, _| write.append("attempt", &[]));
            write.query("INSERT INTO waiting_log VALUES ($1, $2, $3, $4)", &[&number, &first, &last, &content]).await?;
        }
        self.commit(write).await.map(drop)
    }

    pub(super) async fn filed(&self, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        let uetrs = values(payments, |payment| payment.line.uetr.to_string());
        let rows = self.for_engine.query("SELECT uetr FROM filed WHERE uetr = ANY($1)", &[&uetrs]).await?;
        let found = rows.iter().map(|row| column(row, 0)).collect::<Result<BTreeSet<String>, Fault>>()?;
        Ok(payments
            .iter()
            .zip(uetrs)
            .filter(|(_, uetr)| found.contains(uetr))
            .map(|(own, _)| own.mark.position)
            .collect())
    }
}
