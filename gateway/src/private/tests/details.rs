//! Names, addresses and structured remittance information, on their way out and in.

use super::*;
use syndic_client::api::payment_details::PaymentDetails;

const STRUCTURED: &str = "<Strd><CdtrRefInf><Ref>RF18539007547034</Ref></CdtrRefInf></Strd>";

fn pay_with(bank: &Bank, details: serde_json::Value) {
    let note = serde_json::from_value::<PaymentDetails>(details).unwrap().attach(own(1), foreign(1));
    let transfer = booking::Money(asset("EUR"), Amount::new(5)).transfer(own(1), foreign(1), "", "");
    bank.run(vec![transfer, note.unwrap().unwrap()]);
}

#[tokio::test]
async fn a_line_has_the_details_of_its_own_payment_but_no_payer_name_that_the_customer_chose() {
    let bank = Bank::new().await;
    bank.books.name_payee(foreign(1), "Harmless Ltd").await.unwrap();
    pay_with(
        &bank,
        serde_json::json!({"payee_name": "Embargoed Ltd", "payer_name": "Somebody Else", "ultimate_payer": "Parent"}),
    );
    pay_with(&bank, serde_json::json!({"payee_address": {"town": "Rotterdam"}, "structured_remittance": STRUCTURED}));
    pay_with(&bank, serde_json::json!({"structured_remittance": STRUCTURED.repeat(100)}));
    let all = queued(&bank.books, "EUR", 100).await;
    assert_eq!(queued(&bank.restarted(), "EUR", 1).await, all);
    let [named, structured, large] = [0, 1, 2].map(|place| &all[place].line);
    assert_eq!((named.payee.name.as_str(), named.details.ultimate_payer.as_str()), ("Embargoed Ltd", "Parent"));
    assert_ne!(named.payer.name.as_str(), "Somebody Else");
    assert_eq!((structured.payee.name.as_str(), structured.payee.address.town.as_str()), ("Harmless Ltd", "Rotterdam"));
    assert_eq!(structured.details.structured_remittance, STRUCTURED);
    assert_eq!(large.check(bank.sent().channel).unwrap_err().reason(), Reason::FF01);
}

#[tokio::test]
async fn a_credit_has_the_payers_name_the_uetr_and_the_whole_end_to_end_id() {
    let (bank, id) = (Bank::new().await, "上海分公司十二月份货款发票号0017");
    let mut line = Line { end_to_end_id: clean_text(id), ..incoming(0, LineKind::Payment, 9, own(1)).1 };
    line.details.structured_remittance = STRUCTURED.to_owned();
    let short = Line { end_to_end_id: clean_text("17"), ..line.clone() };
    let mut taxed = short.clone();
    taxed.details.further_elements = "<Tax><RefNb>1</RefNb></Tax>".to_owned();
    let mut rent = short.clone();
    rent.details.further_elements = "<Purp><Cd>RENT</Cd></Purp>".to_owned();
    for (line, reason) in [(&rent, Reason::CH17), (&line, Reason::CH15), (&short, Reason::ERIN), (&taxed, Reason::CH17)]
    {
        assert_eq!([true, false].map(|notes| crate::private::details::objection(line, notes)), [None, Some(reason)]);
    }
    bank.books.credit(&bank.received(1), &[(0, line.clone())]).await.unwrap();
    let credit = bank.ledger.history().payments.last().unwrap().record_id().unwrap().instruction;
    let found = bank.ledger.details(&[credit]).await.unwrap().remove(0).details.unwrap();
    assert_eq!([&found.payer_name, &found.end_to_end_id, &found.structured_remittance], ["Bob Brown", id, STRUCTURED]);
    assert_eq!(found.uetr, line.uetr.to_string());
}
