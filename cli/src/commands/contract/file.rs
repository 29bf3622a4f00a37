//! The TOML file of a contract: its terms, and tests of them. `docs/integrate/contracts.md` describes it.

use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use syndic_back_office::failure::Failure;
use syndic_back_office::terms::{Names, SIGNING_PERIOD, TimeValue, bounded, fault, money_parts, read_bytes, value};
use syndic_types::families::contract::{CODE_BYTES_MAX, Cap, Code, Input, Parameter, Terms, code_hash};

const FUEL_DEFAULT: u32 = 200_000;
const RECORDS_DEFAULT: u32 = 10_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct File {
    title: String,
    #[serde(default)]
    reference: String,
    module: PathBuf,
    parties: Vec<String>,
    sign_by: Option<TimeValue>,
    until: TimeValue,
    #[serde(default)]
    public: bool,
    fuel: Option<u32>,
    records: Option<u32>,
    #[serde(default)]
    pub(super) accounts: BTreeMap<String, String>,
    #[serde(default)]
    parameters: BTreeMap<String, toml::Value>,
    #[serde(default)]
    cap: Vec<CapFile>,
    #[serde(default)]
    input: Vec<InputFile>,
    #[serde(default)]
    pub(super) test: Vec<Test>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CapFile {
    party: String,
    total: String,
    per_day: Option<String>,
    #[serde(default)]
    payees: Vec<String>,
    #[serde(default)]
    reserve: bool,
}

#[derive(Deserialize)]
#[serde(
    untagged,
    deny_unknown_fields,
    expecting = "an input with `balance` and `asset`, or with `attestation` and `by`"
)]
enum InputFile {
    Balance { balance: String, asset: String },
    Attestation { attestation: String, by: String },
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Test {
    pub(super) name: String,
    pub(super) steps: Vec<TestStep>,
}

#[derive(Deserialize)]
#[serde(
    untagged,
    deny_unknown_fields,
    expecting = "a step with `call` and `by`; `wait`; `attest` and `by`; `pay`, `from` and `to`; or `expect` and `change`"
)]
pub(super) enum TestStep {
    Call {
        call: String,
        by: String,
        #[serde(rename = "for")]
        subject: Option<String>,
        #[serde(default)]
        arguments: Vec<u64>,
        deposit: Option<String>,
        times: Option<u16>,
        rejected: Option<u32>,
    },
    Wait {
        wait: String,
    },
    Attest {
        attest: String,
        by: String,
        value: Option<u64>,
    },
    Pay {
        pay: String,
        from: String,
        to: String,
    },
    Expect {
        expect: String,
        change: String,
    },
}

/// Reads a module, and refuses one that the ledger would refuse.
pub(super) fn read_module(path: &Path) -> Result<Code, Failure> {
    let bytes = read_bytes(path, CODE_BYTES_MAX as u64).map_err(|failure| {
        if path.exists() { failure } else { failure.hint("compile it with `syndic contract build`") }
    })?;
    let invalid =
        |reason: String| fault(path, format_args!("not a valid contract: {reason}")).code("contract_code_invalid");
    if !bytes.starts_with(b"\0asm") {
        return Err(invalid("it is not a WebAssembly module".to_owned()));
    }
    syndic_contract::check(&bytes).map_err(invalid)?;
    Code::try_from(bytes).map_err(Failure::usage)
}

fn parameter(names: &Names<'_>, (key, given): (&String, &toml::Value)) -> Result<Parameter, String> {
    let name = value("name", key)?;
    if let Some(number) = given.as_integer() {
        return Ok(Parameter::Number {
            name,
            value: u64::try_from(number).map_err(|_| format!("{key} cannot be negative"))?,
        });
    }
    let written = given.as_str().unwrap_or_default();
    if money_parts(written).is_some() {
        return names.money(written).map(|(asset, amount)| Parameter::Money { name, asset, amount });
    }
    match (names.account(written), names.time(given)) {
        (Ok(account), _) => Ok(Parameter::Account { name, account }),
        (_, Ok(time)) => Ok(Parameter::Time { name, time }),
        _ => Err(format!(
            "{key} = {given}: expected a whole number, an amount such as \"5.00 EUR\", an account, or a time"
        )),
    }
}

impl CapFile {
    fn read(&self, names: &Names<'_>) -> Result<Cap, String> {
        let (asset, total) = names.money(&self.total)?;
        let (daily_asset, per_day) = names.money(self.per_day.as_ref().unwrap_or(&self.total))?;
        if daily_asset != asset {
            return Err(format!("`total` is in {asset}, but `per_day` in {daily_asset}"));
        }
        let payees = bounded("payees", self.payees.iter().map(|name| names.account(name)))?;
        Ok(Cap { party: names.account(&self.party)?, asset, total, per_day, payees, is_reserved: self.reserve })
    }
}

impl File {
    /// The path of its module, which counts from the file's directory.
    pub(super) fn module_path(&self, path: &Path) -> PathBuf {
        path.with_file_name("").join(&self.module)
    }

    pub(super) fn terms(&self, names: &Names<'_>, code: &Code) -> Result<Terms, String> {
        let until = names.time(&self.until).map_err(|reason| format!("until {reason}"))?;
        let input = |input: &InputFile| {
            Ok(match input {
                InputFile::Balance { balance, asset } => {
                    Input::Balance { account: names.account(balance)?, asset: value("asset", asset)? }
                }
                InputFile::Attestation { attestation, by } => {
                    Input::Attestation { institution: value("by", by)?, topic: value("attestation", attestation)? }
                }
            })
        };
        Ok(Terms {
            title: value("title", &self.title)?,
            reference: value("reference", &self.reference)?,
            code: code_hash(code),
            parties: bounded("parties", self.parties.iter().map(|name| names.account(name)))?,
            sign_by: self
                .sign_by
                .as_ref()
                .map_or(Ok(until.min(names.now.saturating_add(SIGNING_PERIOD))), |time| names.time(time))?,
            until,
            parameters: bounded("parameters", self.parameters.iter().map(|each| parameter(names, each)))?,
            caps: bounded("cap", self.cap.iter().map(|cap| cap.read(names)))?,
            inputs: bounded("input", self.input.iter().map(input))?,
            is_public: self.public,
            fuel: self.fuel.unwrap_or(FUEL_DEFAULT),
            records_max: self.records.unwrap_or(RECORDS_DEFAULT),
        })
    }
}
