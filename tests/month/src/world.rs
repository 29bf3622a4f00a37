//! What the people have: the command line, their bank's addresses, the core system and a calendar.

use crate::core_system::CoreSystem;
use crate::parties::{Home, Party};
use crate::programs::{Programs, sleep, until};
use crate::report::{Outcome, Report};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use syndic_tests::network::http::CLIENT;
use syndic_tests::network::processes::Said;
use syndic_types::calendar::DAY;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

/// The exit statuses after which the manual says to repeat a command.
const UNREACHABLE: i32 = 3;
pub(crate) const UNKNOWN: i32 = 4;

pub(crate) struct World {
    pub(crate) programs: Programs,
    pub(crate) core: CoreSystem,
    pub(crate) report: Rc<Report>,
    /// The nodes that each bank's clients use on the shared ledger.
    pub(crate) shared_urls: BTreeMap<&'static str, Vec<String>>,
    pub(crate) private_urls: Vec<String>,
    /// When day 0 begins, in milliseconds.
    pub(crate) first_morning: u64,
}

pub(crate) async fn get(url: &str) -> Outcome<String> {
    let response = CLIENT.get(url).send().await.map_err(|error| error.to_string())?;
    let (status, body) = (response.status(), response.text().await.map_err(|error| error.to_string())?);
    if status.is_success() { Ok(body) } else { Err(format!("{url}: {status} {body}")) }
}

pub(crate) async fn get_json(url: &str) -> Outcome<Value> {
    Ok(serde_json::from_str(&get(url).await?).unwrap())
}

#[track_caller]
pub(crate) fn list(object: &Value, name: &str) -> Vec<Value> {
    object[name].as_array().unwrap_or_else(|| panic!("{name} is missing: {object}")).clone()
}

pub(crate) fn unexpected(line: &str, said: &Said) -> String {
    format!("`{line}` ended with status {}:\n{}{}", said.status, said.out, said.err)
}

impl World {
    pub(crate) fn date(&self, day: u64) -> String {
        utc(Timestamp::new(self.first_morning + day * DAY))[..10].to_owned()
    }

    pub(crate) fn urls(&self, party: Party) -> &[String] {
        if party.home() == Home::Private { &self.private_urls } else { &self.shared_urls[party.bank] }
    }

    /// The address in the links of a party's bank.
    pub(crate) fn public_url(&self, party: Party) -> &str {
        self.urls(party).last().unwrap()
    }

    pub(crate) fn line(&self, party: Party, command: &str) -> String {
        format!("syndic --node {} {command}", self.urls(party).join(","))
    }

    /// Runs a command until its outcome is known.
    pub(crate) async fn conclude(&self, line: &str) -> Outcome<Said> {
        let said = until(async || {
            let said = self.programs.run(line).await;
            if [UNREACHABLE, UNKNOWN].contains(&said.status) { Err(unexpected(line, &said)) } else { Ok(said) }
        });
        let said = said.await;
        // A person's next step is slower than the other nodes.
        sleep(50).await;
        said
    }

    pub(crate) async fn succeed(&self, line: &str) -> Outcome<Said> {
        let said = self.conclude(line).await?;
        if said.status == 0 { Ok(said) } else { Err(unexpected(line, &said)) }
    }

    /// Runs a command of `syndic` on a party's ledger.
    pub(crate) async fn run(&self, party: Party, command: &str) -> Outcome {
        self.succeed(&self.line(party, command)).await.map(drop)
    }

    pub(crate) async fn ask(&self, party: Party, command: &str) -> Outcome<Value> {
        Ok(self.succeed(&self.line(party, &format!("{command} --json"))).await?.json())
    }

    pub(crate) async fn sign(&self, party: Party, command: &str) -> Outcome {
        self.run(party, &format!("{command} {} --timeout 300", party.keys())).await
    }

    /// The operator of the party's bank signs.
    pub(crate) async fn operate(&self, party: Party, command: &str) -> Outcome {
        self.run(party, &format!("{command} --key {} --timeout 300", party.operator())).await
    }

    /// Expects a command to be refused because of its key.
    pub(crate) async fn locked_out(&self, party: Party, command: &str) -> Outcome {
        let said = self.conclude(&self.line(party, command)).await?;
        self.programs.log(&format!("refused: {}", said.err));
        let names_key = said.err.lines().any(|line| line.starts_with("error:") && line.contains("key"));
        if said.status != 0 && names_key { Ok(()) } else { Err(unexpected(command, &said)) }
    }

    pub(crate) async fn grant_clerk(&self, firm: Party) -> Outcome {
        let terms = "--allow transfer --daily-limit '0 EUR'";
        self.sign(firm, &format!("restricted-key grant {firm} {firm}-clerk.key {terms}")).await
    }

    /// The month's statement in EUR, as the auditor sees it.
    pub(crate) async fn statement(&self, party: Party) -> Outcome<Value> {
        let command =
            format!("statement {party} --from {} --asset EUR --format json --sealing-key auditor.key", self.date(0));
        Ok(self.succeed(&self.line(party, &command)).await?.json()["assets"][0].take())
    }

    /// `owner` is the party or its bank.
    pub(crate) async fn exceptions(&self, party: Party, owner: &str) -> Outcome<Vec<Value>> {
        let found = self.ask(party, &format!("exceptions {owner} --from {}", self.date(0))).await?;
        if found["is_complete"] == true { Ok(list(&found, "exceptions")) } else { Err(found.to_string()) }
    }
}
