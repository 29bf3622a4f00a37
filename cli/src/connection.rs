//! The options that say how to reach the nodes: a profile, or credentials one by one.
//!
//! With a profile, the environment's nodes and credentials are ignored: they are for another node.

use crate::signing::key_file;
use clap::parser::ValueSource;
use clap::{ArgMatches, Args};
use std::path::PathBuf;
use std::sync::Arc;
use syndic_back_office::failure::Failure;
use syndic_client::client::{Client, CoverageRecorder};
use syndic_client::profile::Profile;
use syndic_types::account::AccountId;

/// A client for `--private-profile` or `--private-node`. It never gets the credentials for the shared ledger.
pub(crate) fn private_client(profile: Option<&str>, node: Option<&str>) -> Result<Option<Client>, Failure> {
    let profile = match (profile, node) {
        (Some(name), _) => Profile::named(name)?,
        (None, Some(url)) => Profile { nodes: vec![url.to_owned()], ..Profile::default() },
        (None, None) => return Ok(None),
    };
    Ok(Some(profile.client()?))
}

#[derive(Clone, Args)]
#[command(next_help_heading = "Connection")]
pub(crate) struct Connection {
    /// Use the nodes and credentials saved with `syndic profile set`
    #[arg(long, global = true, env = "SYNDIC_PROFILE", value_name = "NAME")]
    profile: Option<String>,
    /// API token or JWT; one for each --node
    #[arg(long, global = true, env = "SYNDIC_TOKEN", hide_env_values = true, value_delimiter = ',')]
    token: Vec<String>,
    /// File that holds the token, which keeps it out of the process list
    #[arg(long, global = true, env = "SYNDIC_TOKEN_FILE", value_name = "FILE", value_delimiter = ',')]
    token_file: Vec<PathBuf>,
    /// CA certificates (PEM) to trust instead of the system's
    #[arg(long, global = true, env = "SYNDIC_CA", value_name = "FILE")]
    ca: Option<PathBuf>,
    /// Client certificate (PEM), with its private key unless --client-key is given
    #[arg(long, global = true, env = "SYNDIC_CLIENT_CERTIFICATE", value_name = "FILE", alias = "client-cert")]
    client_certificate: Option<PathBuf>,
    /// Private key (PEM) of the client certificate
    #[arg(long, global = true, env = "SYNDIC_CLIENT_KEY", value_name = "FILE")]
    client_key: Option<PathBuf>,
    /// At a public listener: sign read requests with a key of this account
    #[arg(long, global = true, env = "SYNDIC_READ_AS", value_name = "ACCOUNT=KEYFILE", value_parser = account_and_key)]
    read_as: Option<(AccountId, PathBuf)>,
    /// Read only once the node has executed this block, such as that of your last payment
    #[arg(long, global = true, value_name = "HEIGHT")]
    min_height: Option<u64>,
    /// The options that were typed on the command line.
    #[arg(skip)]
    typed: Vec<String>,
    /// What the answers to all clients of this command said about their limits.
    #[arg(skip)]
    pub(crate) coverage: CoverageRecorder,
}

impl std::fmt::Debug for Connection {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Connection")
    }
}

fn account_and_key(text: &str) -> Result<(AccountId, PathBuf), String> {
    let (account, key) =
        text.split_once('=').ok_or("expected an account, = and a key file, such as AB11-1001=alice.key")?;
    Ok((account.parse().map_err(|reason| format!("{account}: {reason}"))?, key.into()))
}

impl Connection {
    pub(crate) fn note_typed(&mut self, matches: &ArgMatches) {
        let typed = matches.ids().filter(|id| matches.value_source(id.as_str()) == Some(ValueSource::CommandLine));
        self.typed = typed.map(ToString::to_string).collect();
    }

    /// What the options and the environment say, without any profile.
    pub(crate) fn given(&self, nodes: &[String]) -> Profile {
        let Self { token, token_file, ca, client_certificate, client_key, .. } = self.clone();
        let mut given = Profile {
            nodes: nodes.to_vec(),
            tokens: token,
            token_files: token_file,
            ca,
            client_certificate,
            client_key,
        };
        // What was typed goes before the environment's other form of a token.
        match (self.is_typed("token"), self.is_typed("token_file")) {
            (true, false) => given.token_files.clear(),
            (false, true) => given.tokens.clear(),
            _ => {}
        }
        given
    }

    fn is_typed(&self, option: &str) -> bool {
        self.typed.iter().any(|typed| typed == option)
    }

    pub(crate) fn client(&self, nodes: &[String]) -> Result<Client, Failure> {
        let profile = match self.profile.as_deref().filter(|name| !name.is_empty()) {
            Some(name) => self.overriding(Profile::named(name)?, self.given(nodes)),
            None => self.given(nodes),
        };
        let mut options = profile.options()?.coverage(self.coverage.clone());
        if let Some((account, path)) = &self.read_as {
            options = options.read_as(*account, Arc::new(key_file::load(path, &mut 0)?));
        }
        let client = Client::with_options(&profile.nodes, options).map_err(Failure::usage)?;
        client.require_height(self.min_height.unwrap_or_default());
        Ok(client)
    }

    /// A profile with what was typed in its place. Its tokens never go to other nodes than its own.
    fn overriding(&self, mut profile: Profile, given: Profile) -> Profile {
        if self.is_typed("node") && given.nodes != profile.nodes {
            (profile.nodes, profile.tokens, profile.token_files) = (given.nodes, Vec::new(), Vec::new());
        }
        if self.is_typed("token") || self.is_typed("token_file") {
            (profile.tokens, profile.token_files) = (given.tokens, given.token_files);
        }
        if self.is_typed("ca") {
            profile.ca = given.ca;
        }
        if self.is_typed("client_certificate") {
            (profile.client_certificate, profile.client_key) = (given.client_certificate, given.client_key);
        }
        profile
    }
}
