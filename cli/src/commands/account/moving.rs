//! `syndic account move`: from the shared ledger to the bank's private ledger.

use crate::connection::private_client;
use crate::context::GlobalArguments;
use crate::signing::key_file::load_all;
use crate::terminal::output;
use clap::Args;
use serde::Serialize;
use std::path::PathBuf;
use std::time::Duration;
use syndic_back_office::failure::Failure;
use syndic_back_office::moving::{Keys, Move, Obstacles};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

#[derive(Debug, Args)]
pub(crate) struct Moving {
    /// The account on the shared ledger
    account: AccountId,
    /// Its new id among the bank's private numbers; check digits are computed if omitted (as in YZ-87144583)
    #[arg(long, value_name = "NEW_ID")]
    to: String,
    /// A node of the bank's private ledger
    #[arg(long, value_name = "URL", required_unless_present = "private_profile")]
    private_node: Option<String>,
    /// The same as a profile of `syndic profile set`, for a node that needs credentials
    #[arg(long, value_name = "NAME", conflicts_with = "private_node")]
    private_profile: Option<String>,
    /// The account's key file, with which its holder consents; repeat for several keys
    #[arg(long, value_name = "FILE", value_delimiter = ',', required_unless_present = "dry_run")]
    holder_key: Vec<PathBuf>,
    /// The bank's operator key on the shared ledger; repeat for several keys
    #[arg(long, env = "SYNDIC_KEY", value_name = "FILE", value_delimiter = ',', required_unless_present = "dry_run")]
    key: Vec<PathBuf>,
    /// The bank's operator key on its private ledger; repeat for several keys
    #[arg(long, value_name = "FILE", value_delimiter = ',', required_unless_present = "dry_run")]
    private_operator_key: Vec<PathBuf>,
    /// Only list what follows the account and what cannot
    #[arg(long)]
    dry_run: bool,
    /// Move although the listed mandates, standing orders, requests and restricted keys end
    #[arg(long)]
    allow_unpaid: bool,
    /// Burn the account's units of these points or vouchers, without compensation
    #[arg(long, value_name = "ASSETS", value_delimiter = ',')]
    abandon: Vec<AssetCode>,
    /// Seconds to wait for each step
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    timeout: u64,
}

#[derive(Serialize)]
struct Report<'a> {
    /// `ready`, `blocked`, `moved` or `already-moved`.
    state: &'a str,
    from: String,
    to: String,
    #[serde(flatten)]
    obstacles: &'a Obstacles,
}

impl Moving {
    pub(super) async fn run(&self, global: &GlobalArguments, shared: &Client) -> Result<(), Failure> {
        let (from, to) = (self.account, super::new_account(&self.to)?);
        let private = private_client(self.private_profile.as_deref(), self.private_node.as_deref())?
            .ok_or_else(|| Failure::usage("give --private-node or --private-profile"))?;
        let patience = Duration::from_secs(self.timeout);
        let moving = Move { shared, private: &private, from, to, abandoned: &self.abandon, patience };
        let answer = |state: &str, obstacles: &Obstacles, text: String| {
            global.answer_done(&Report { state, from: from.to_string(), to: to.to_string(), obstacles }, || text);
        };
        let Some(remaining) = moving.remaining().await? else {
            answer("already-moved", &Obstacles::default(), format!("already done: {from} has moved to {to}"));
            return Ok(());
        };
        let obstacles = moving.obstacles().await?;
        if let Err(failure) = obstacles.verdict(self.allow_unpaid) {
            answer("blocked", &obstacles, listed(&obstacles));
            return Err(failure.answered());
        }
        if self.dry_run {
            answer("ready", &obstacles, format!("{}{from} can move to {to}; nothing was sent", listed(&obstacles)));
            return Ok(());
        }
        listed(&obstacles).lines().for_each(output::note);
        let keys = Keys {
            holder: load_all(&self.holder_key)?,
            shared_operator: load_all(&self.key)?,
            private_operator: load_all(&self.private_operator_key)?,
        };
        moving.carry_out(&remaining, &keys).await?;
        output::note(format_args!("note:  add the holder of {to} to the gateways' `customers_file`"));
        answer("moved", &obstacles, format!("done: {from} is closed, and payments to it now reach {to}"));
        Ok(())
    }
}

fn listed(obstacles: &Obstacles) -> String {
    let Obstacles { moves, blocks, ends, burns } = obstacles;
    let mut text = String::new();
    for (word, entries) in [("moves: ", moves), ("burns: ", burns), ("ends:  ", ends), ("blocks:", blocks)] {
        text.extend(entries.iter().map(|entry| format!("{word} {entry}\n")));
    }
    text
}
