//! Texts that are read as one value: accounts, amounts, codes, keys, digests, numbers, times, addresses of nodes; and
//! the stream of events that a client reads.

use super::targets::Target;
use std::fmt::{Debug, Display};
use std::str::FromStr;
use syndic_client::api::instruction::{parse_actor, parse_document};
use syndic_client::api::number::Whole;
use syndic_client::api::offer::{id_text, parse_id};
use syndic_client::decoders;
use syndic_types::account::{AccountId, AccountNumber, mod_97};
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;
use syndic_types::scheme::FullKey;
use syndic_types::signature::{PublicKey, Signature};
use syndic_types::time_text::{parse_utc, utc};
use syndic_types::transaction::TransactionId;

const HEX: &str = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
const OFFER: &str = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f:7";
const LINK: &str = "https://node.example/gift#000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
const KEY: &str = "ed25519:000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
const P256_KEY: &str = "p256:036b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296";
const SIGNATURE: &str = "ed25519:000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";

pub(super) fn targets() -> Vec<Target> {
    vec![
        Target::of_text(
            "text_account",
            &["YZ17-87144583", "AB52-1", "ABCDEFGH11-99999999999999999999"],
            SIGNS,
            account,
        ),
        Target::of_text("text_codes", &["YZ", "ABCDEFGH", "CZK", "A1B2C3D4E5F6"], SIGNS, |text| {
            is_itself::<InstitutionCode>(text) | is_itself::<AssetCode>(text)
        }),
        Target::of_text("text_digests", &[HEX, KEY, P256_KEY, SIGNATURE], &["ed25519:", "0", "g", "A"], |text| {
            is_itself::<Digest>(text)
                | is_itself::<TransactionId>(text)
                // As a `PublicKey`, the text of a full P-256 or SM2 key reads as its fingerprint.
                | (text.starts_with("ed25519:") && is_itself::<PublicKey>(text))
                | is_itself::<FullKey>(text)
                | is_itself::<Signature>(text)
        }),
        Target::of_text(
            "text_amount",
            &["12.50", "0", "18446744073709551615", "0,01", "1.000000000001"],
            SIGNS,
            amount,
        ),
        Target::of_text("text_whole", &["0", "12500", "18446744073709551615"], SIGNS, is_itself::<Whole>),
        Target::of_text("text_actor", &["YZ17-87144583", "YZ"], SIGNS, |text| parse_actor(text).is_ok()),
        Target::of_text(
            "text_document",
            &["blake3:000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f", "sha256:00"],
            &["sha256:", "blake3:"],
            |text| parse_document(text).is_ok(),
        ),
        Target::of_text("text_offer", &[HEX, OFFER], &[":", "+", "00", "255"], |text| {
            let Ok(offer) = parse_id(text) else { return false };
            assert_eq!(parse_id(&id_text(&offer)), Ok(offer), "an offer's id is not read as it was written");
            true
        }),
        Target::of_text("text_gift_link", &[HEX, LINK], &["#", "/gift#", "?", "00", "A"], |text| {
            let Some(secret) = syndic_cli::decoders::gift_link(text) else { return false };
            assert!(text.ends_with(&hex::encode(secret)), "a link's secret is not what stands at its end");
            true
        }),
        Target::of_text(
            "text_remittance",
            &["SIPO", "P\u{159}\u{ed}kaz 7", "a\u{202e}b"],
            &["\n", "\u{9f}", "\0"],
            is_itself::<Text<140>>,
        ),
        Target::of_text("text_time", TIMES, &["T", "Z", ":", "-", ".", "0", "02-29", "12-31", "9999", "1970"], time),
        Target::of_text("node_address", &["http://127.0.0.1:7100/", "https://node.example"], URL_WORDS, |text| {
            let Some(address) = decoders::address(text) else { return false };
            assert_eq!(decoders::address(&address).as_ref(), Some(&address), "an address is used in two forms");
            true
        }),
        Target::new("event_stream", vec![EVENTS.as_bytes().to_vec()], event_stream),
    ]
}

const SIGNS: &[&str] =
    &["-", "+", ".", ",", " ", "0", "00", "9", "e5", "\u{665}", "A", "a", "_", "99999999999999999999"];
const TIMES: &[&str] = &[
    "2026-11-25",
    "2026-11-25T05:00Z",
    "2024-02-29T05:00:07Z",
    "2026-11-25T05:00:07.123Z",
    "9999-12-31T23:59:59.999Z",
];
const URL_WORDS: &[&str] = &["http://", "https://", "/", "@", "#", "?", ":", "[::1]", "%00", "\\", " ", "\t"];
const EVENTS: &str = "event: block\nid: 7:3\ndata: {\"a\":\ndata: 1}\n\n:x\r\n\r\nid:8:0\r\ndata:b\r\n\r\ndata: cut";

/// A value has one text.
fn is_itself<T: FromStr<Err: Debug> + Display>(text: &str) -> bool {
    let Ok(value) = text.parse::<T>() else { return false };
    assert_eq!(value.to_string(), text, "a value has two texts");
    true
}

/// Check digits are right by ISO 7064 read from the whole text, code and number in the order of an IBAN.
fn account(text: &str) -> bool {
    if let Ok(number) = AccountNumber::parse(text) {
        assert_eq!(number.to_string(), text);
    }
    if !is_itself::<AccountId>(text) {
        return false;
    }
    let (head, number) = text.split_once('-').unwrap_or_default();
    let (code, digits) = head.split_at(head.len().saturating_sub(2));
    assert_eq!(mod_97(&format!("{number}{code}{digits}")), Some(1), "the check digits of {text} do not fit");
    true
}

fn amount(text: &str) -> bool {
    let mut is_any = false;
    for (decimals, sign) in [(0, '.'), (2, '.'), (2, ','), (12, '.')] {
        let Ok(amount) = Amount::from_decimal(text, decimals, sign) else { continue };
        is_any = true;
        assert_eq!(Amount::from_decimal(&amount.to_decimal(decimals), decimals, '.'), Ok(amount));
        // What was read is what a sum of digits says.
        let (whole, part) = text.split_once(sign).unwrap_or((text, ""));
        let digits = format!("{whole}{part:0<width$}", width = usize::from(decimals));
        assert_eq!(digits.parse::<u128>().ok(), Some(u128::from(amount.get())), "{text} with {decimals} decimals");
    }
    is_any
}

/// A time reads back as it is written. One that was given in that form, perhaps without its end, is written as given.
fn time(text: &str) -> bool {
    let Some(time) = parse_utc(text) else { return false };
    let whole = utc(time);
    assert_eq!(parse_utc(&whole), Some(time), "{text} is read as {whole}");
    let given = text.strip_suffix('Z').unwrap_or(text);
    let shape = |text: &str| text.replace(|letter: char| letter.is_ascii_digit(), "0");
    // A leap second is read as the second before it.
    if shape(&whole).starts_with(&shape(given)) && !given.contains(":60") {
        assert!(whole.starts_with(given), "{text} is read as {whole}");
    }
    true
}

/// Wherever the stream is cut, it says the same.
fn event_stream(bytes: &[u8]) -> bool {
    let whole = decoders::events(bytes, usize::MAX);
    for size in [1, 2, 7] {
        assert_eq!(decoders::events(bytes, size), whole, "in pieces of {size} the stream says something else");
    }
    whole.is_some_and(|events| !events.is_empty())
}
