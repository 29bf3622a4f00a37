//! The demonstration payment of a new test network: a currency, accounts for Alice and Bob, and one transfer.
//!
//! Each finished step leaves a file in `payment/`, so that a later `up` repeats none of them.

use super::directory::{Members, Testnet};
use super::programs::{Programs, run};
use super::{failed, file_error};
use std::path::{Path, PathBuf};
use syndic_back_office::failure::Failure;
use syndic_client::test_network::first_payment::{ASSET, ASSET_NAME, MINTED, ORDER, PAID, PAYEE, PAYER, RUN};
use syndic_types::account::AccountId;

/// The payment that was made.
#[derive(Debug)]
pub(crate) struct FirstPayment {
    pub(crate) alice: AccountId,
    pub(crate) bob: AccountId,
    /// What `syndic transfer` said of it.
    pub(crate) description: String,
}

/// Commands that run once on a network.
pub(super) struct Steps<'a> {
    programs: &'a Programs,
    directory: PathBuf,
    url: String,
}

impl<'a> Steps<'a> {
    pub(super) fn of(testnet: &Testnet, programs: &'a Programs, members: &Members) -> Result<Self, Failure> {
        let directory = testnet.path("payment");
        std::fs::create_dir_all(&directory).map_err(file_error(&directory))?;
        Ok(Self { programs, directory, url: members.first().url() })
    }

    /// Runs `syndic` with some keys unless the step is done, and returns its output.
    pub(super) fn once(&self, step: &str, keys: &[&Path], arguments: &[&str]) -> Result<String, Failure> {
        let path = self.directory.join(step);
        if let Ok(output) = std::fs::read_to_string(&path) {
            return Ok(output);
        }
        let mut command = self.programs.syndic();
        command.args(["--node", &self.url]).args(arguments);
        for key in keys {
            command.arg("--key").arg(key);
        }
        let output = run(&mut command)?;
        std::fs::write(&path, &output).map_err(file_error(&path))?;
        Ok(output)
    }

    pub(super) fn create_currency(&self, issuer: &str, key: &Path) -> Result<(), Failure> {
        let create = ["asset", "create", ASSET, "--issuer", issuer, "--name", ASSET_NAME];
        self.once("currency", &[key], &create).map(drop)
    }

    pub(super) fn open(&self, step: &str, key: &Path, [account, holder, label]: [&str; 3]) -> Result<(), Failure> {
        self.once(step, &[key], &["account", "open", account, "--holder", holder, "--label", label]).map(drop)
    }

    /// Gives Alice money, and pays Bob.
    pub(super) fn pay(
        &self,
        [issuer, payer]: [&Path; 2],
        alice: AccountId,
        bob: AccountId,
    ) -> Result<FirstPayment, Failure> {
        let (from, to) = (alice.to_string(), bob.to_string());
        self.once("mint", &[issuer], &["asset", "mint", ASSET, MINTED, "--to", &from])?;
        let transfer = ["transfer", PAID, ASSET, "--from", &from, "--to", &to, "--run", RUN, "--order", ORDER];
        let output = self.once("transfer", &[payer], &transfer)?;
        Ok(FirstPayment { alice, bob, description: output.trim_start_matches("done: ").trim_end().to_owned() })
    }
}

pub(crate) fn make(testnet: &Testnet, programs: &Programs, members: &Members) -> Result<FirstPayment, Failure> {
    let steps = Steps::of(testnet, programs, members)?;
    let (issuer, other) = (&members.first().code, &members.second().code);
    let (alice, bob) = (account(issuer, PAYER.2)?, account(other, PAYEE.2)?);
    steps.create_currency(issuer, &testnet.key(issuer))?;
    for ((name, label, _), account, bank) in [(PAYER, alice, issuer), (PAYEE, bob, other)] {
        let holder = public_key(testnet, programs, name)?;
        steps.open(name, &testnet.key(bank), [&account.to_string(), &holder, label])?;
    }
    steps.pay([&testnet.key(issuer), &testnet.key(PAYER.0)], alice, bob)
}

pub(super) fn account(institution: &str, number: u64) -> Result<AccountId, Failure> {
    Ok(AccountId { institution: institution.parse().map_err(failed)?, number: number.into() })
}

/// The public key with a name, which is made at the first call.
pub(super) fn public_key(testnet: &Testnet, programs: &Programs, name: &str) -> Result<String, Failure> {
    let path: &Path = &testnet.key(name);
    if path.exists() {
        return Ok(crate::signing::key_file::KeyFile::read(path)?.public.to_string());
    }
    Ok(testnet.bootstrap(programs).key(name)?)
}
