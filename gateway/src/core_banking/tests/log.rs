//! The engine's log, and the payments of files.

use super::rig::{Database, joined, order, pacs_008};
use crate::books::Books;

#[tokio::test]
async fn an_older_database_gains_the_log_and_only_a_new_payment_joins_a_file() {
    let database = Database::new();
    let old = database.gateway("ab", "").await;
    assert_eq!(old.submit(pacs_008(&order(1))).await, "200 ACTC");
    old.sql("DROP TABLE waiting_log, filed").await;
    let (gateway, other) = (database.gateway("ab", "").await, database.gateway("ab", "").await);
    let file = joined("CdtTrfTxInf", [1, 2].map(|number| pacs_008(&order(number))));
    assert_eq!(gateway.submit(file).await, "200 ACTC AM05 ACTC");
    assert_eq!(gateway.submit(pacs_008(&order(3))).await, "200 ACTC");
    let payments = gateway.queued().await;
    assert_eq!(gateway.books.filed(&payments).await.unwrap(), [payments[1].mark.position].into());
    crate::simulation::check_log(&gateway.books, &other.books).await;
}
