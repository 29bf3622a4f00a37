//! The formats of a statement of two days, with a salary, its return, a split and a conversion.

use super::presenting::{Background, Presented};
use super::{Anchor, FORMAT, Section, Statement};
use crate::assets::AssetBook;
use crate::tables::selection::Selection;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::addressing::{iban, iban_id};
use syndic_client::api::booking::Booking;
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::api::payment_status::TrackedPayment;
use syndic_client::api::text::AccountText;
use syndic_iso20022::report::Kind;
use syndic_rules::period::Zone;
use syndic_types::instruction::PaymentId;

/// 1 December 2026, 00:00 UTC.
const START: u64 = 1_796_083_200_000;
const HOUR: u64 = 3_600_000;

fn id(byte: &str) -> String {
    format!("{}:1", byte.repeat(32))
}

fn with(mut object: Value, more: &Value) -> Value {
    object.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    object
}

fn example(decimals: u8, is_final: bool) -> (Statement, Background) {
    let salary = json!({"run": "2026-12", "order": "S2", "remittance": "RF18539007547034 x;=1/EREF/9"});
    let rows = [
        ("aa", 9, "debit", 2_000, 8_000, "payout", salary.clone()),
        ("bb", 33, "credit", 2_000, 10_000, "return", json!({"returns": id("aa"), "reason_code": "AC04"})),
        ("cc", 34, "debit", 100, 9_900, "transfer", json!({})),
        ("cc", 34, "debit", 100, 9_800, "transfer", json!({})),
        ("dd", 35, "debit", 1_000, 8_800, "fx", json!({"end_to_end_id": "INV/2026,17"})),
    ];
    let bookings = rows.map(|(byte, hour, direction, amount, balance, kind, more): (_, u64, _, u64, u64, _, _)| {
        let booking = json!({
            "payment": id(byte), "height": hour.to_string(), "time": (START + hour * HOUR).to_string(), "account": "AB11-1001",
            "direction": direction, "asset": "EUR", "amount": format!("{amount}"), "balance": format!("{balance}"), "kind": kind,
            "counterparty": "CD23-2002"
        });
        serde_json::from_value::<Booking>(with(booking, &more)).unwrap()
    });
    let anchor = Anchor { asset: "EUR".parse().unwrap(), decimals, height: 36, balance: 8_800 };
    let (section, _) = Section::of(anchor, bookings.into(), None, &"UTC".parse::<Zone>().unwrap()).unwrap();
    let tracked = |byte: &str, more: &Value| {
        let payment = json!({
            "status": "paid", "kind": "payout", "time": "0", "originator": "AB11-1001", "beneficiary": "CD23-2002",
            "asset": "USD", "amount": "1100"
        });
        (id(byte).parse::<PaymentId>().unwrap(), serde_json::from_value::<TrackedPayment>(with(payment, more)).unwrap())
    };
    let background = Background {
        now: START + if is_final { 60 * HOUR } else { 36 * HOUR },
        is_final,
        available: BTreeMap::from([(anchor.asset, 8_000)]),
        sealed_names: BTreeMap::from([(id("aa"), "Ben Nov".to_owned())]),
        payments: BTreeMap::from([
            tracked("aa", &salary),
            tracked("dd", &json!({"sent_asset": "EUR", "sent_amount": "1000"})),
        ]),
        book: AssetBook::with(&BTreeMap::from([(anchor.asset, decimals), ("USD".parse().unwrap(), 2)])),
        ..Background::default()
    };
    let statement = Statement {
        format: FORMAT.to_owned(),
        chain: String::new(),
        account: AccountText("AB11-1001".parse().unwrap()),
        from: "2026-12-01".to_owned(),
        to: "2026-12-02".to_owned(),
        timezone: "UTC".to_owned(),
        assets: vec![section],
        evidence: None,
    };
    (statement, background)
}

fn written<T>((statement, background): (Statement, Background), write: impl FnOnce(&Presented<'_>) -> T) -> T {
    let zone: Zone = "UTC".parse().unwrap();
    write(&Presented::of(&statement, &background, &zone))
}

/// A text with its ids replaced by numbers.
fn without_ids(presented: &Presented<'_>, text: &str) -> String {
    let part = &presented.parts[0];
    let text = text.replace("\r\n", "\n").replace(&part.digest[..16], "STATEMENT");
    part.lines
        .iter()
        .enumerate()
        .fold(text, |text, (number, line)| text.replace(&line.id.short, &format!("ID{number}")))
}

fn camt(presented: &Presented<'_>) -> String {
    let mut bytes = Vec::new();
    presented.write_message(&mut bytes, Kind::Statement).unwrap();
    String::from_utf8(bytes).unwrap().lines().map(str::trim).collect()
}

#[test]
fn an_iban_stands_in_place_of_the_id_that_is_derived_from_it_also_in_a_return() {
    const IBAN: &str = "DE89370400440532013000";
    let (mut statement, mut background) = example(2, true);
    let derived = iban_id("CD".parse().unwrap(), &iban(IBAN).unwrap()).to_string();
    statement.assets[0].entries[..2].iter_mut().for_each(|entry| entry.counterparty.clone_from(&derived));
    let mut details = PaymentDetails::default();
    details.payee_iban = IBAN.to_owned();
    background.details = BTreeMap::from([(id("aa"), details.clone()), (id("cc"), details)]);
    let message = written((statement, background), camt);
    assert_eq!(message.matches(&format!("<Id><IBAN>{IBAN}</IBAN></Id>")).count(), 2, "{message}");
    assert!(!message.contains(&derived), "{message}");
}

#[test]
fn every_entry_and_every_content_has_its_own_id() {
    let ids = |presented: &Presented<'_>| {
        let part = &presented.parts[0];
        let lines = part.lines.iter().flat_map(|line| [line.id.long.clone(), line.id.short.clone()]);
        (part.digest.clone(), lines.collect::<BTreeSet<String>>())
    };
    let closed = written(example(2, true), ids);
    let interim = written(example(2, false), ids);
    assert_eq!((closed.1.len(), &closed.1), (10, &interim.1));
    assert!(closed.1.iter().all(|id| id.len() <= 35));
    assert_ne!(closed.0, interim.0);
    assert_eq!(closed.0, written(example(2, true), ids).0);
}

#[test]
fn camt_has_the_senders_ids_and_closes_only_a_period_that_is_over() {
    let closed = written(example(2, true), camt);
    let interim = written(example(2, false), camt);
    assert!(closed.contains("CLBD") && closed.contains("<ToDtTm>2026-12-02T23:59:59.999"));
    assert!(!interim.contains("CLBD") && interim.contains("ITBD") && interim.contains("<ToDtTm>2026-12-02T12:00:00"));
    for (text, count) in [
        ("<ElctrncSeqNb>2026336<", 1),
        ("<MsgId>2026-12</MsgId><PmtInfId>2026-12</PmtInfId><InstrId>S2</InstrId>", 2),
        ("<Ref>RF18539007547034</Ref>", 2),
        ("<Cdtr><Pty><Nm>Ben Nov<", 1),
        (r#"<InstdAmt><Amt Ccy="USD">11.00<"#, 1),
        ("<XchgRate>1.1<", 1),
    ] {
        assert_eq!(closed.matches(text).count(), count, "{text}");
    }
}

#[test]
fn camt_has_the_available_balance_only_during_the_period_and_to_the_second() {
    assert!(!written(example(2, true), camt).contains("ITAV"));
    let interim = written(example(2, false), camt);
    assert!(interim.contains(r#"ITAV</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">80.00<"#), "{interim}");
    assert_eq!(interim.matches("<Dt><DtTm>2026-12-02T12:00:00+00:00<").count(), 2, "{interim}");
}

#[test]
fn camt_invents_no_block_id_for_an_order_of_a_pain_001() {
    let (mut statement, background) = example(2, true);
    statement.assets[0].entries.truncate(1);
    statement.assets[0].entries[0].end_to_end_id = "S2".to_owned();
    let text = written((statement, background), camt);
    assert!(text.contains("<MsgId>2026-12</MsgId><EndToEndId>S2<"), "{text}");
}

#[test]
fn mt940_has_balances_entries_and_references() {
    let write = |presented: &Presented<'_>| without_ids(presented, &presented.mt940().unwrap());
    assert_eq!(written(example(2, false), write), include_str!("examples/interim.mt940"));
    assert!(written(example(2, true), write).ends_with(":62F:C261202EUR88,00\n:65:C261203EUR80,00\n-\n"));
}

#[test]
fn bai2_has_a_group_for_each_day_and_never_rounds() {
    let (statement, background) = example(2, false);
    let numbered = (statement, Background { sequence: Some(7), ..background });
    let text = written(numbered, |presented| without_ids(presented, &presented.bai2().unwrap()));
    assert_eq!(text, include_str!("examples/interim.bai2"));
    let refused = written(example(5, true), |presented| presented.bai2().unwrap_err().error);
    assert_eq!(refused, "BAI2 cannot express 0.00100 EUR: it gives EUR 2 decimals");
}

#[test]
fn csv_names_the_original_order_and_has_no_formula_after_a_semicolon() {
    let mut bytes = Vec::new();
    written(example(2, true), |presented| {
        presented.write_csv(&mut bytes, &Selection::all(&super::formats::headings()))
    })
    .unwrap();
    let text = String::from_utf8(bytes).unwrap();
    assert!(text.contains("x;'=1") && !text.contains(";="), "{text}");
    assert!(text.contains(",,2026-12,S2,,,,,,,,,,\n") && text.ends_with(",10.00,EUR,11.00,USD,1.1,,,,,\n"), "{text}");
}

#[test]
fn a_period_that_has_not_begun_has_no_opening_balance() {
    let (statement, background) = example(2, false);
    let early = (statement, Background { now: START - 1, ..background });
    assert!(written(early, |presented| presented.check_begun()).is_err());
    assert!(written(example(2, false), |presented| presented.check_begun()).is_ok());
}

#[test]
fn the_payment_record_names_a_capture_and_the_beneficiary_of_a_conversion() {
    let (mut statement, mut background) = example(2, true);
    statement.assets[0].entries[2].kind = syndic_client::api::booking::BookingKind::Other;
    statement.assets[0].entries[4].counterparty = "CD37-101".to_owned();
    background.captures.insert(id("cc"));
    let mut bytes = Vec::new();
    written((statement, background), |presented| {
        presented.write_csv(&mut bytes, &Selection::all(&super::formats::headings()))
    })
    .unwrap();
    let text = String::from_utf8(bytes).unwrap();
    assert!(text.contains(",hold,CD23-2002,") && text.contains(",fx,CD23-2002,"), "{text}");
}
