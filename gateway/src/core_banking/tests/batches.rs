//! What a batch costs, and how its lines affect each other.

use super::rig::{Database, Gateway, channel, closing, incoming, joined, order, pacs_004, pacs_008, uetr};
use crate::books::{Books, Outcome};
use crate::core_banking::messages::return_of;
use std::sync::atomic::Ordering;
use syndic_client::interbank::{Line, LineKind, Reason, Uetr};

/// The number of SQL statements since the last call, including `BEGIN` and `COMMIT`.
fn statements(gateway: &Gateway) -> usize {
    let backend = &gateway.books.0;
    backend.for_engine.executed.swap(0, Ordering::Relaxed) + backend.for_requests.executed.swap(0, Ordering::Relaxed)
}

#[tokio::test]
async fn a_batch_of_128_payments_takes_as_many_statements_as_one_payment() {
    let database = Database::new();
    for count in [1_u8, 128] {
        let (gateway, size) = (database.gateway(&format!("batch_{count}"), "").await, usize::from(count));
        let all = |codes: &str| format!("200 {}", vec![codes; size].join(" "));
        let payments = joined("CdtTrfTxInf", (0..count).map(|number| pacs_008(&order(number))));
        assert_eq!(gateway.submit(payments.clone()).await, all("ACTC"));
        assert_eq!(statements(&gateway), 9, "{count} payments");

        let outcomes: Vec<_> = gateway.queued().await.into_iter().map(|own| (own, Outcome::Settled)).collect();
        statements(&gateway);
        gateway.books.conclude(&closing("AB", "CD", 1), &outcomes).await.unwrap();
        assert_eq!(statements(&gateway), 10, "{count} outcomes");
        assert_eq!(gateway.submit(payments).await, all("ACSC AM05"));
        assert_eq!(statements(&gateway), 6, "{count} repetitions");

        let credits: Vec<(u8, Line)> = (0..count).map(|index| (index, incoming(128 + index, 1))).collect();
        gateway.books.credit(&closing("CD", "AB", 1), &credits).await.unwrap();
        assert_eq!(statements(&gateway), 9, "{count} credits");
        let returns = joined("TxInf", (0..count).map(|index| pacs_004(128 + index, "7")));
        assert_eq!(gateway.submit(returns).await, all("ACTC"));
        assert_eq!(statements(&gateway), 9, "{count} outgoing returns");

        let lines: Vec<Line> = outcomes
            .iter()
            .map(|(own, _)| return_of(&own.line, Uetr::of_return(own.line.uetr), Reason::AC04))
            .collect();
        assert_eq!(gateway.books.check(channel("CD", "AB"), &lines).await.unwrap(), vec![None; size]);
        assert_eq!(statements(&gateway), 3, "{count} checks");
        let refunds: Vec<(u8, Line)> = (0..count).zip(lines).collect();
        gateway.books.credit(&closing("CD", "AB", 2), &refunds).await.unwrap();
        assert_eq!(statements(&gateway), 11, "{count} incoming returns");
        assert_eq!((gateway.queued().await.len(), gateway.outbox().await.len()), (2 * size, 3 * size));
    }
}

#[tokio::test]
async fn a_line_sees_the_earlier_lines_of_its_batch() {
    let database = Database::new();
    let gateway = database.gateway("ab", "").await;
    let (good, bad) = (pacs_008(&order(1)), pacs_008(&order(2)).replace("EUR", "USD"));
    let payments = joined("CdtTrfTxInf", [good.clone(), bad.clone(), good, bad]);
    assert_eq!(gateway.submit(payments).await, "200 ACTC RJCT AM03 ACTC AM05 RJCT AM03 AM05");
    let outcome = (gateway.queued().await.remove(0), Outcome::Settled);
    gateway.books.conclude(&closing("AB", "CD", 1), &[outcome.clone(), outcome]).await.unwrap();

    gateway.books.credit(&closing("CD", "AB", 1), &[(0, incoming(3, 1)), (1, incoming(3, 1))]).await.unwrap();
    assert_eq!(gateway.submit(joined("TxInf", [pacs_004(3, "7"), pacs_004(3, "7")])).await, "200 ACTC ACTC AM05");
    let kinds: Vec<LineKind> = gateway.queued().await.iter().map(|own| own.line.kind).collect();
    let back = |reason| LineKind::Return { original: uetr(3), reason };
    assert_eq!(kinds, [LineKind::Payment, back(Reason::AM05), back(Reason::AC04)]);
    assert_eq!(gateway.outbox().await.len(), 2);
}
