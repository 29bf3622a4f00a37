//! What every route says about the history that the node lacks, and about a scope that narrows its answer.

use super::*;
use crate::access::policy::{Data, Right, Rule};
use crate::routes::ROUTED;
use crate::tests::world::pruned::with_an_old_epoch;
use syndic_api_schema::coverage::{FILTERED_HEADER, MISSING_HISTORY_HEADER};
use syndic_types::families::payment_return::{self, Original};
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Height;

const GAP: &str = "no history up to block 3 (";

/// The value of a header in the answer of each read of the OpenAPI description, by the route and its path.
async fn header_of_reads(doors: &Doors, token: &str, name: &str) -> Vec<(String, Data, Option<String>)> {
    let mut found = Vec::new();
    for (route, path, body) in operations(account(1)) {
        let (.., Rule(right, data, _)) = ROUTED.iter().find(|(_, own, ..)| *own == route).unwrap();
        if matches!(right, Right::Read | Right::Audit) && route != routes::STATUS {
            let response = open(&doors.api, &path, &[("authorization", token)], body.as_ref()).await;
            let value = response.headers().get(name).map(|value| value.to_str().unwrap().to_owned());
            found.push((path, *data, value));
        }
    }
    assert!(found.len() > 45);
    found
}

#[tokio::test]
async fn every_read_of_a_pruned_node_names_the_missing_history() {
    let doors = Doors::new("").await;
    let token = doors.token(Role::Operator, "all", |_| {});
    let (ids, store) = (with_an_old_epoch(&doors.world, 3), &doors.world.shared.store);
    let blocks = open(&doors.api, routes::BLOCKS, &[("authorization", token.as_str())], None).await;
    assert_eq!(blocks.headers().get(MISSING_HISTORY_HEADER), None);
    let [first, last] = [1, 3].map(|height| store.block(Height::new(height)).unwrap().unwrap().timestamp);
    store.prune(&doors.world.shared.batches, 0, || true).unwrap();
    for (path, _, value) in header_of_reads(&doors, &token, MISSING_HISTORY_HEADER).await {
        assert_eq!(value, Some(format!("through=3, time={}", last.get())), "{path}");
    }

    let (id, payer) = (&ids[0], account(1));
    let through = r#""missing_through":"3""#;
    for (path, expected) in [
        ("/v1/blocks/1".to_owned(), "it has the blocks from 4 onwards"),
        ("/v1/events?after=0:0".to_owned(), "it has the blocks from 4 onwards"),
        ("/v1/audit?history=true".to_owned(), GAP),
        (format!("/v1/proofs/receipt?transaction={id}"), GAP),
        (format!("/v1/proofs/line?payment={id}:1"), GAP),
        (format!("/v1/accounts/{payer}/history?limit=1000"), through),
        (format!("/v1/accounts/{payer}/orders?limit=1000"), through),
        (format!("/v1/bookings?transaction={id}"), through),
        (format!("/v1/payments?transaction={id}"), through),
        (format!("/v1/payment-checks/recent?account={payer}"), through),
    ] {
        let (_, text) = ask(&doors.api, &token, &path, None).await;
        assert!(text.contains(expected), "{path}: {text}");
    }

    let original = Original {
        id: PaymentId { transaction: id.parse().unwrap(), instruction: 0 },
        payer,
        payee: account(2),
        asset: "CZK".parse().unwrap(),
        amount: Amount::new(1),
        time: first,
        end_to_end_id: None,
    };
    let (code, reason) = ("".parse().unwrap(), "".parse().unwrap());
    let recall = payment_return::Instruction { original, action: payment_return::Action::Recall, code, reason };
    let (_, body) = doors.signed(vec![recall.into()]);
    let (status, text) = ask(&doors.api, &token, routes::TRANSACTIONS, Some(&body)).await;
    assert!(status == 400 && text.contains(GAP) && text.contains("`backfill`"), "{text}");
}

#[tokio::test]
async fn every_read_that_a_scope_narrows_says_so() {
    let doors = Doors::new("").await;
    for (scope, filter) in [("all", None), ("AA", Some("institution=AA"))] {
        let token = doors.token(Role::Operator, scope, |_| {});
        for (path, data, value) in header_of_reads(&doors, &token, FILTERED_HEADER).await {
            // A list of one account in the scope is complete.
            let is_narrowed = data == Data::Scoped && !path.contains("account=");
            assert_eq!(value.as_deref(), filter.filter(|_| is_narrowed), "{scope}: {path}");
        }
    }
}
