//! What goes with a message's transaction if its payee is on another ledger, in the JSON of the API's `PaymentDetails`.

use crate::message::Message;
use serde_json::{Map, Value, json};
use syndic_iso20022::interbank::Fault;
use syndic_iso20022::particulars::{self, Particulars};

/// The longest XML text in a line.
const XML_BYTES_MAX: usize = 4096;

/// The texts that are present, each given with its name and its most characters.
fn fields<const N: usize>(texts: [(&str, String, usize); N]) -> Result<Map<String, Value>, Fault> {
    let mut all = Map::new();
    for (name, text, most) in texts.into_iter().filter(|(_, text, _)| !text.is_empty()) {
        if text.chars().count() > most || text.len() > XML_BYTES_MAX {
            return Err(Fault::new("CH15", format!("{name} is longer than its limit of {most}")));
        }
        all.insert(name.to_owned(), text.into());
    }
    Ok(all)
}

fn carried(mut found: Particulars, row_text: &str, reads_v2: bool) -> Result<Value, Fault> {
    let is_partial = found.prepare(row_text, reads_v2)?;
    let [street, building, post_code, town, country, other] = found.creditor_address;
    let address = fields([
        ("street", street, 70),
        ("building", building, 16),
        ("post_code", post_code, 16),
        ("town", town, 35),
        ("country", country, 2),
        ("other", other, 140),
    ])?;
    let mut details = fields([
        ("ultimate_payer", found.ultimate_debtor, 140),
        ("ultimate_payee", found.ultimate_creditor, 140),
        ("remittance", found.unstructured, 140),
        ("structured_remittance", found.structured, XML_BYTES_MAX),
        ("further_elements", found.further, XML_BYTES_MAX),
    ])?;
    if !address.is_empty() {
        details.insert("payee_address".to_owned(), address.into());
    }
    Ok(json!({"details": details, "isPartial": is_partial}))
}

/// Gives each entry `carried`: its details or their fault, for line versions 1 and 2.
pub(super) fn add(message: &Message, entries: &mut [Map<String, Value>]) -> Result<(), String> {
    let mut entries = entries.iter_mut().peekable();
    let take = |number: usize, found: Particulars| {
        let Some(entry) = entries.next_if(|entry| entry.get("line") == Some(&Value::from(number))) else { return };
        let text = entry.get("remittance").and_then(Value::as_str).unwrap_or_default();
        let both = [(found.clone(), false), (found, true)].map(|(found, reads_v2)| {
            carried(found, text, reads_v2).unwrap_or_else(|fault| json!({"fault": fault.to_string()}))
        });
        entry.insert("carried".to_owned(), Value::Array(both.into()));
    };
    particulars::read(message.xml.reader()?, take).map_err(|error| error.to_string())
}
