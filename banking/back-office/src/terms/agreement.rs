//! The TOML file of an agreement. `docs/integrate/agreements.md` describes it.

use crate::terms::{Names, SIGNING_PERIOD, TimeValue, bounded, value};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use syndic_types::families::agreement::{Clause, Condition, Payment, Terms};
use syndic_types::numbers::Timestamp;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct File {
    title: String,
    #[serde(default)]
    reference: String,
    parties: Vec<String>,
    sign_by: Option<TimeValue>,
    #[serde(default)]
    pub accounts: BTreeMap<String, String>,
    clause: Vec<ClauseFile>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ClauseFile {
    when: Option<Vec<ConditionFile>>,
    #[serde(default)]
    or_when: Vec<Vec<ConditionFile>>,
    #[serde(default)]
    then: Vec<PaymentFile>,
    deadline: TimeValue,
    #[serde(default)]
    otherwise: Vec<PaymentFile>,
    arbiter: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PaymentFile {
    pay: String,
    from: String,
    to: String,
}

/// One table with the keys of all kinds, so that a misspelt key is named in the error.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct ConditionFile {
    after: Option<TimeValue>,
    secret_sha256: Option<String>,
    approved_by: Option<Vec<String>>,
    at_least: Option<u8>,
    attested: Option<String>,
    by: Option<String>,
    min: Option<u64>,
    max: Option<u64>,
    paid: Option<String>,
    from: Option<String>,
    to: Option<String>,
    end_to_end_id: Option<String>,
    performed: Option<u8>,
}

fn payment(names: &Names<'_>, money: &str, from: &str, to: &str) -> Result<Payment, String> {
    let (asset, amount) = names.money(money)?;
    Ok(Payment { from: names.account(from)?, to: names.account(to)?, asset, amount })
}

impl ConditionFile {
    fn read(&self, names: &Names<'_>) -> Result<Condition, String> {
        let (condition, keys): (_, &[&str]) = match self {
            Self { after: Some(time), .. } => (Condition::After { time: names.time(time)? }, &["after"]),
            Self { secret_sha256: Some(hash), .. } => {
                (Condition::Preimage { sha256: value("secret_sha256", &hash.to_lowercase())? }, &["secret_sha256"])
            }
            Self { approved_by: Some(by), at_least, .. } => {
                let at_least = at_least.unwrap_or(u8::try_from(by.len()).unwrap_or(u8::MAX));
                (
                    Condition::Approved {
                        by: bounded("approved_by", by.iter().map(|name| names.account(name)))?,
                        at_least,
                    },
                    &["approved_by", "at_least"],
                )
            }
            Self { attested: Some(topic), by: Some(by), min, max, .. } => {
                // Without bounds, any value but 0 is a yes.
                let min = min.unwrap_or(u64::from(max.is_none()));
                let max = max.unwrap_or(u64::MAX);
                (
                    Condition::Attested { institution: value("by", by)?, topic: value("attested", topic)?, min, max },
                    &["attested", "by", "min", "max"],
                )
            }
            Self { paid: Some(money), from: Some(from), to: Some(to), end_to_end_id: Some(id), .. } => (
                Condition::Paid {
                    payment: payment(names, money, from, to)?,
                    end_to_end_id: value("end_to_end_id", id)?,
                },
                &["paid", "from", "to", "end_to_end_id"],
            ),
            Self { performed: Some(clause), .. } => (Condition::Performed { clause: *clause }, &["performed"]),
            _ => {
                let kinds = "`after`; `secret_sha256`; `approved_by`; `attested` and `by`; `paid`, `from`, `to` and `end_to_end_id`; or `performed`";
                return Err(format!("a condition needs {kinds}"));
            }
        };
        let given = serde_json::json!(self);
        match given
            .as_object()
            .into_iter()
            .flatten()
            .find(|(key, given)| !given.is_null() && !keys.contains(&key.as_str()))
        {
            Some((key, _)) => Err(format!(
                "`{key}` does not belong with `{}`; write each condition as a table of its own",
                keys.first().unwrap_or(&"")
            )),
            None => Ok(condition),
        }
    }
}

impl ClauseFile {
    fn read(&self, names: &Names<'_>) -> Result<Clause, String> {
        if self.when.is_none() && !(self.then.is_empty() && self.or_when.is_empty()) {
            return Err("`when` is missing; write `when = []` to pay as soon as all parties have signed".to_owned());
        }
        let conditions = |all: &Vec<ConditionFile>| bounded("conditions", all.iter().map(|each| each.read(names)));
        let payments = |what, all: &[PaymentFile]| {
            bounded(what, all.iter().map(|each| payment(names, &each.pay, &each.from, &each.to)))
        };
        Ok(Clause {
            when: bounded("when", self.when.iter().chain(&self.or_when).map(conditions))?,
            then: payments("then", &self.then)?,
            deadline: names.time(&self.deadline).map_err(|reason| format!("deadline {reason}"))?,
            otherwise: payments("otherwise", &self.otherwise)?,
            arbiter: self.arbiter.as_ref().map(|name| names.account(name)).transpose()?,
        })
    }
}

impl File {
    pub fn terms(&self, names: &Names<'_>) -> Result<Terms, String> {
        let clause = |(number, clause): (u32, &ClauseFile)| {
            clause.read(names).map_err(|reason| format!("clause {number}: {reason}"))
        };
        let clauses = (1..).zip(&self.clause).map(clause).collect::<Result<Vec<_>, _>>()?;
        let usual =
            clauses.iter().map(|clause| clause.deadline).fold(names.now.saturating_add(SIGNING_PERIOD), Timestamp::min);
        Ok(Terms {
            title: value("title", &self.title)?,
            reference: value("reference", &self.reference)?,
            parties: bounded("parties", self.parties.iter().map(|name| names.account(name)))?,
            sign_by: self.sign_by.as_ref().map_or(Ok(usual), |time| names.time(time))?,
            clauses: bounded("clauses", clauses.into_iter().map(Ok))?,
        })
    }
}
