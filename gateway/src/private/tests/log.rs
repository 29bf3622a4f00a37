//! The engine's log, and the payments of files.

use super::*;
use syndic_types::instruction::Order;

#[tokio::test]
async fn the_log_is_kept_in_records() {
    let bank = Bank::new().await;
    crate::simulation::check_log(&bank.books, &bank.restarted()).await;
}

#[tokio::test]
async fn a_payment_with_an_order_key_belongs_to_a_file() {
    let bank = Bank::new().await;
    bank.pay(1, 5, "EUR");
    let mut salary = booking::Money(asset("EUR"), Amount::new(6)).transfer(own(1), foreign(1), "", "");
    let Instruction::Transfer(transfer) = &mut salary else { panic!("not a transfer") };
    transfer.order = Some(Order { run: "salaries".parse().unwrap(), id: "1".parse().unwrap() });
    bank.run(vec![salary]);
    let payments = queued(&bank.books, "EUR", 9).await;
    assert_eq!(bank.books.filed(&payments).await.unwrap(), [payments[1].mark.position].into());
}
