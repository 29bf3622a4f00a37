//! Validating a transaction against its message's schema, so that no bank can hand another's core system an invalid one.

use super::tree::Node;
use super::{Fault, is_valid_amount, is_valid_bic, is_valid_country, is_valid_currency, is_valid_uetr};
use crate::decimal::Decimal;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::LazyLock;

pub(super) const TRANSACTION: &str = "CreditTransferTransaction39";
pub(super) const REMITTANCE: &str = "RemittanceInformation16";

/// A reader that searches by name must not find a second payment in supplementary data.
const RESERVED: [&str; 8] =
    ["GrpHdr", "CdtTrfTxInf", "FIToFICstmrCdtTrf", "PmtId", "UETR", "IntrBkSttlmAmt", "DbtrAcct", "CdtrAcct"];

struct Member {
    name: &'static str,
    occurs: RangeInclusive<usize>,
    content: &'static str,
}

#[derive(Default)]
struct Model {
    is_choice: bool,
    members: Vec<Member>,
}

static MODELS: LazyLock<BTreeMap<&'static str, Model>> = LazyLock::new(|| {
    let (mut models, mut current) = (BTreeMap::<&str, Model>::new(), "");
    let lines = include_str!("transaction.txt").lines().chain(include_str!("answers.txt").lines());
    for line in lines.filter(|line| !line.starts_with('#')) {
        match *line.split_whitespace().collect::<Vec<_>>().as_slice() {
            [name, kind] => (current, models.entry(name).or_default().is_choice) = (name, kind == "choice"),
            [name, least, most, content] => {
                let occurs = least.parse().unwrap_or(0)..=most.parse().unwrap_or(usize::MAX);
                models.entry(current).or_default().members.push(Member { name, occurs, content });
            }
            _ => {}
        }
    }
    models
});

impl Model {
    fn place(&self, child: &Node) -> Option<usize> {
        self.members.iter().position(|member| member.name == child.name)
    }
}

/// Puts an element's children in the order of a type.
pub(super) fn sort(node: &mut Node, content: &str) {
    node.children.sort_by_cached_key(|child| MODELS.get(content)?.place(child));
}

/// Checks an element against a type. It first gives BICs of older versions their present names.
pub(super) fn conform(node: &mut Node, content: &str) -> Result<(), Fault> {
    let checked = match (node.attributes.as_slice(), content) {
        ([(key, currency)], "amount") if key == "Ccy" && is_valid_currency(currency) => conform_text(node, content),
        (_, "amount") => Err(Fault::new("AM11", " needs a Ccy of three capital letters, and no other attribute")),
        ([_, ..], _) => Err(Fault::new("CH17", " cannot have an attribute")),
        ([], "any") => check_envelope(node),
        ([], _) => match MODELS.get(content) {
            Some(model) => conform_children(node, model, true),
            None => conform_text(node, content),
        },
    };
    checked.map_err(|fault| Fault { text: format!("/{}{}", node.name, fault.text), ..fault })
}

/// Sorts and checks an element that may lack mandatory children.
pub(super) fn conform_part(node: &mut Node, content: &str) -> Result<(), Fault> {
    sort(node, content);
    conform_children(node, MODELS.get(content).unwrap_or(&Model::default()), false)
}

fn check_envelope(node: &Node) -> Result<(), Fault> {
    let leaves = node.leaves();
    let has = |name: &str| leaves.iter().any(|(path, _)| path.split('/').any(|own| own == name));
    if node.children.len() != 1 {
        Err(Fault::new("CH16", " must contain one element"))
    } else if RESERVED.into_iter().any(has) || (has("Document") && node.to_xml().contains("xsd:pacs.008.")) {
        Err(Fault::new("CH17", " contains a payment's id, amount or account"))
    } else {
        Ok(())
    }
}

fn conform_children(node: &mut Node, model: &Model, is_whole: bool) -> Result<(), Fault> {
    if !std::mem::take(&mut node.text).trim().is_empty() {
        return Err(Fault::new("CH16", " must contain elements, not a text"));
    }
    for child in &mut node.children {
        match child.name.as_str() {
            "BIC" => "BICFI".clone_into(&mut child.name),
            "BICOrBEI" => "AnyBIC".clone_into(&mut child.name),
            _ => {}
        }
        let Some(member) = model.members.iter().find(|member| member.name == child.name) else {
            return Err(Fault::new("CH17", format!("/{} is not supported", child.name)));
        };
        conform(child, member.content)?;
    }
    if model.is_choice {
        return if node.children.len() == 1 { Ok(()) } else { Err(Fault::new("CH16", " must contain one element")) };
    }
    if !node.children.is_sorted_by_key(|child| model.place(child)) {
        return Err(Fault::new("CH16", " has its elements in another order than the schema"));
    }
    for Member { name, occurs, .. } in &model.members {
        match node.children.iter().filter(|child| child.name == *name).count() {
            count if occurs.contains(&count) => {}
            0 if !is_whole => {}
            0 => return Err(Fault::new("CH21", format!("/{name} is missing"))),
            count => return Err(Fault::new("CH17", format!("/{name} occurs {count} times"))),
        }
    }
    Ok(())
}

fn conform_text(node: &mut Node, form: &str) -> Result<(), Fault> {
    if !has_form(&node.text, form) {
        node.text = node.text.trim().to_owned();
    }
    if node.text.is_empty() {
        Err(Fault::new("CH16", " must contain a text and no other element"))
    } else if has_form(&node.text, form) {
        Ok(())
    } else if form.parse::<usize>().is_ok() {
        Err(Fault::new("CH15", format!(" is longer than {form} characters")))
    } else {
        Err(Fault::new("CH16", format!(" is invalid: expected {form}")))
    }
}

fn has_form(text: &str, form: &str) -> bool {
    let capital_or_digit = |byte: &u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
    match form {
        "amount" => text.parse().is_ok_and(is_valid_amount),
        "rate" => is_decimal(text, 11, 10),
        "number" => is_decimal(text, 18, 0),
        "decimal" => is_decimal(text, 18, 17),
        "two-digits" => is_run(text.as_bytes(), 2..=2, u8::is_ascii_digit),
        "bic" => is_valid_bic(text),
        "country" => is_valid_country(text),
        "currency" => is_valid_currency(text),
        "uetr" => is_valid_uetr(text),
        "alphanumeric" => is_run(text.as_bytes(), 4..=4, u8::is_ascii_alphanumeric),
        "iban" => match text.as_bytes() {
            [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', rest @ ..] => {
                is_run(rest, 1..=30, u8::is_ascii_alphanumeric)
            }
            _ => false,
        },
        "lei" => {
            matches!(text.as_bytes(), [id @ .., b'0'..=b'9', b'0'..=b'9'] if is_run(id, 18..=18, capital_or_digit))
        }
        "phone" => text.strip_prefix('+').and_then(|rest| rest.split_once('-')).is_some_and(|(country, number)| {
            is_run(country.as_bytes(), 1..=3, u8::is_ascii_digit)
                && is_run(number.as_bytes(), 1..=30, |byte| b"0123456789()+-".contains(byte))
        }),
        "date" => after_date(text).is_some_and(is_zone),
        "time" => after_date(text).and_then(after_time).is_some_and(is_zone),
        _ => match form.parse::<usize>() {
            Ok(most) => text.chars().count() <= most,
            Err(_) => form.split('/').any(|code| code == text),
        },
    }
}

fn is_run(bytes: &[u8], length: RangeInclusive<usize>, is_allowed: impl Fn(&u8) -> bool) -> bool {
    length.contains(&bytes.len()) && bytes.iter().all(is_allowed)
}

fn is_decimal(text: &str, digits_max: usize, decimals_max: u8) -> bool {
    text.parse::<Decimal>().is_ok_and(|number| {
        let digits = number.abs().to_string().trim_start_matches('0').bytes().filter(u8::is_ascii_digit).count();
        digits <= digits_max && number.to_units(decimals_max).is_some()
    })
}

/// A number of so many digits after a separator, and the text that follows.
fn number<'a>(text: &'a str, separator: &str, digits: usize, range: RangeInclusive<u32>) -> Option<(u32, &'a str)> {
    let (own, rest) = text.strip_prefix(separator)?.split_at_checked(digits)?;
    own.parse().ok().filter(|value| range.contains(value) && !own.starts_with('+')).map(|value| (value, rest))
}

fn after_date(text: &str) -> Option<&str> {
    let (year, text) = number(text, "", 4, 1..=9999)?;
    let (month, text) = number(text, "-", 2, 1..=12)?;
    let days = match (month, year % 4, year % 100, year % 400) {
        (2, 0, 1.., _) | (2, _, _, 0) => 29,
        (2, ..) => 28,
        (4 | 6 | 9 | 11, ..) => 30,
        _ => 31,
    };
    Some(number(text, "-", 2, 1..=days)?.1)
}

fn after_time(mut text: &str) -> Option<&str> {
    for (separator, most) in [("T", 23), (":", 59), (":", 59)] {
        text = number(text, separator, 2, 0..=most)?.1;
    }
    Some(
        number(text, ".", 1, 0..=9).map_or(text, |(_, rest)| rest.trim_start_matches(|own: char| own.is_ascii_digit())),
    )
}

fn is_zone(text: &str) -> bool {
    let Some(offset) = text.strip_prefix(['+', '-']) else { return matches!(text, "" | "Z") };
    let minutes = number(offset, "", 2, 0..=13).and_then(|(_, rest)| number(rest, ":", 2, 0..=59));
    offset == "14:00" || matches!(minutes, Some((_, "")))
}
