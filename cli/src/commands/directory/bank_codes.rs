//! The bank codes under which a bank's IBANs are routed to it. Each is one record, so a bank can have thousands.

use super::Publish;
use super::wallets::recorded;
use futures::future::try_join_all;
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_back_office::failure::{Failure, OLD_NODE_HINT, parse};
use syndic_back_office::feedback::Progress;
use syndic_back_office::reading;
use syndic_back_office::sending::send_all;
use syndic_client::api::addressing::{bank_code_record, routing_codes};
use syndic_client::api::families::alias::{ALIASES_QUERY, ALIASES_QUERY_MAX, AliasOwners, Aliases};
use syndic_client::client::Client;
use syndic_types::families::alias::{Alias, normalised};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::transaction::INSTRUCTIONS_MAX;

/// Room for several times the branch codes of any country.
const FILE_BYTES_MAX: u64 = 4 << 20;
/// How many records are read at once.
const LOOKUPS_AT_ONCE: usize = 16;

impl Publish {
    /// The records of the given codes that the bank has not made yet.
    pub(super) async fn bank_code_records(&self, shared: &Client) -> Result<Vec<Instruction>, Failure> {
        let (bank, own) = (self.institution, self.institution.to_string());
        let (mut new, mut claimed) = (Vec::new(), Vec::new());
        for some in Vec::from_iter(self.given_codes()?).chunks(ALIASES_QUERY_MAX) {
            let request = Aliases { aliases: some.iter().map(ToString::to_string).collect() };
            let answer: AliasOwners = shared.query(ALIASES_QUERY, &request).await?;
            for (code, owners) in some.iter().zip(answer.owners) {
                if let Some(other) = owners.iter().find(|owner| **owner != own) {
                    return Err(Failure::usage(format!("the bank code {code} belongs to {other}; nothing was sent"))
                        .hint(format!(
                            "if it is yours, propose `syndic proposal create --assign-bank-code {code}={bank}`"
                        ))
                        .code("foreign_bank_code"));
                }
                let list = if owners.is_empty() { &mut new } else { &mut claimed };
                list.push(code.clone());
            }
        }
        // A claim may come from a pattern, which the bank can remove later.
        for some in claimed.chunks(LOOKUPS_AT_ONCE) {
            let documents: Vec<_> = some.iter().map(bank_code_record).collect();
            let found = try_join_all(documents.iter().map(|document| recorded(shared, bank, document))).await?;
            new.extend(some.iter().zip(found).filter(|(_, found)| found.is_none()).map(|(code, _)| code.clone()));
        }
        let record = |code: &Alias| -> Result<Instruction, Failure> {
            let (by, topic) = (Actor::Institution(bank), parse("topic", &format!("bank code {code}"))?);
            Ok(Instruction::RecordPut { by, document: bank_code_record(code), topic, supersedes: None })
        };
        new.iter().map(record).collect()
    }

    /// Sends the records that do not fit into the profile's transaction.
    pub(super) async fn send_bank_codes(&self, shared: &Client, records: &[Instruction]) -> Result<(), Failure> {
        let (keys, progress) = (self.signing.keys()?, Progress::start(records.len() as u64, "bank codes"));
        for some in records.chunks(INSTRUCTIONS_MAX) {
            send_all(shared, &keys, some.to_vec(), Duration::from_secs(self.signing.timeout)).await.map_err(
                |failure| {
                    let hint = "the profile is published; run the command again for the remaining bank codes";
                    failure.hint(hint).hint_for("record_exists", OLD_NODE_HINT)
                },
            )?;
            progress.advance(some.len() as u64);
        }
        progress.finish();
        Ok(())
    }

    fn given_codes(&self) -> Result<BTreeSet<Alias>, Failure> {
        let mut codes = BTreeSet::new();
        for text in &self.bank_codes {
            codes.insert(bank_code(text).map_err(|reason| Failure::usage(format!("--bank-codes: {reason}")))?);
        }
        for path in &self.bank_codes_file {
            let fault = |reason: String| Failure::usage(format!("{}: {reason}", path.display()));
            let content = reading::text(path, FILE_BYTES_MAX).map_err(|error| fault(error.to_string()))?;
            for (number, line) in (1_u64..).zip(content.trim_start_matches('\u{feff}').lines()) {
                if !line.trim().is_empty() {
                    codes.insert(bank_code(line).map_err(|reason| fault(format!("line {number}: {reason}")))?);
                }
            }
        }
        Ok(codes)
    }
}

/// Reads a code that some IBAN is routed by.
fn bank_code(text: &str) -> Result<Alias, String> {
    let is_routed = |code: &Alias| {
        let Some((country, own)) = code.as_str().split_once('-') else { return false };
        let has_form = country.len() == 2
            && country.bytes().all(|byte| byte.is_ascii_uppercase())
            && own.bytes().all(|byte| byte.is_ascii_alphanumeric());
        let lies_after = |start: &str| {
            let example = format!("{country}00{start}{own}00000000000").parse::<Alias>();
            example.is_ok_and(|example| routing_codes(&example).contains(code))
        };
        // A check letter comes first in Italy, and the letters of the BIC in Britain.
        has_form && ["", "X", "BANK"].into_iter().any(lies_after)
    };
    normalised(text).filter(is_routed).ok_or_else(|| {
        format!("{text:?} is not a country and the whole bank code of its IBANs, such as DE-37040044 or GB-601613")
    })
}

#[cfg(test)]
mod tests {
    use super::bank_code;

    #[test]
    fn a_bank_code_has_its_country_and_the_length_that_its_ibans_give_it() {
        for text in ["DE-37040044", "de-3704 0044", "IT-05428", "GB-601613", "GB-NWBK", "RU-044525225"] {
            assert_eq!(bank_code(text).unwrap().as_str(), text.to_uppercase().replace(' ', ""));
        }
        for text in ["37040044", "DE-3704004", "DE-370400440", "IT-5428", "DE-", "DEU-37040044", "RU-04/5", ""] {
            assert!(bank_code(text).is_err(), "{text}");
        }
    }
}
