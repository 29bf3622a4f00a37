//! The demonstration payment of a new test network: a currency, accounts for Alice and Bob, and one transfer.
//!
//! Each finished step leaves a file in `payment/`, so that a later `up` repeats none of them.

use super::directory::{Members, Testnet};
use super::programs::{Programs, run};
use super::{failed, file_error};
use crate::terminal::failure::Failure;
use std::path::Path;
use syndic_types::account::AccountId;

/// The payment that was made.
#[derive(Debug)]
pub(crate) struct FirstPayment {
    pub(crate) alice: AccountId,
    pub(crate) bob: AccountId,
    /// What `syndic transfer` said of it.
    pub(crate) description: String,
}

pub(crate) fn make(testnet: &Testnet, programs: &Programs, members: &Members) -> Result<FirstPayment, Failure> {
    let steps = testnet.path("payment");
    std::fs::create_dir_all(&steps).map_err(file_error(&steps))?;
    let once = |step: &str, signer: &str, arguments: &[&str]| {
        let path = steps.join(step);
        if let Ok(output) = std::fs::read_to_string(&path) {
            return Ok::<String, Failure>(output);
        }
        let mut command = programs.syndic();
        command.args(["--node", &members.first().url()]).args(arguments).arg("--key").arg(testnet.key(signer));
        let output = run(&mut command)?;
        std::fs::write(&path, &output).map_err(file_error(&path))?;
        Ok(output)
    };
    let (issuer, other) = (&members.first().code, &members.second().code);
    let (alice, bob) = (account(issuer, 1001)?, account(other, 2002)?);
    let (from, to) = (alice.to_string(), bob.to_string());
    once("currency", issuer, &["asset", "create", "DEM", "--issuer", issuer, "--name", "Demonstration money"])?;
    for (name, label, account, bank) in [("alice", "Alice", &from, issuer), ("bob", "Bob", &to, other)] {
        let holder = public_key(testnet, programs, name)?;
        once(name, bank, &["account", "open", account, "--holder", &holder, "--label", label])?;
    }
    once("mint", issuer, &["asset", "mint", "DEM", "1000", "--to", &from])?;
    let transfer = ["transfer", "12.50", "DEM", "--from", &from, "--to", &to, "--run", "demonstration", "--order", "1"];
    let output = once("transfer", "alice", &transfer)?;
    Ok(FirstPayment { alice, bob, description: output.trim_start_matches("done: ").trim_end().to_owned() })
}

fn account(institution: &str, number: u64) -> Result<AccountId, Failure> {
    Ok(AccountId { institution: institution.parse().map_err(failed)?, number: number.into() })
}

/// The public key of a person, whose key is made at the first call.
fn public_key(testnet: &Testnet, programs: &Programs, name: &str) -> Result<String, Failure> {
    let path: &Path = &testnet.key(name);
    if path.exists() {
        return Ok(crate::signing::key_file::KeyFile::read(path)?.public.to_string());
    }
    Ok(testnet.bootstrap(programs).key(name)?)
}
