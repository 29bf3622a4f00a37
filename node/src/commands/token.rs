//! `syndic-node token`: the credentials of the API. A running node uses a change at once.

use crate::output::say;
use serde_json::json;
use std::collections::BTreeSet;
use std::path::Path;
use syndic_api::access::bank_store::store_of;
use syndic_api::access::credentials::{self, Credential, Proof, TOKEN_PREFIX};
use syndic_api::access::revocations::Revocations;
use syndic_api::access::{Role, Scope, real_time, shared_credentials};
use syndic_api_schema::genesis_file;
use syndic_api_schema::number::Whole;
use syndic_api_schema::time_text::duration;
use syndic_node_core::config::Config;
use syndic_node_core::keys::identity::open_genesis;
use syndic_node_core::process::entropy;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;

/// The subcommands of `syndic-node token`, without the options that came after release 0.4.0.
#[derive(Debug, clap::Subcommand)]
pub enum Token {
    /// Create an API token.
    Create {
        #[command(flatten)]
        grant: Grant,
        /// Give the role to client certificates with this name instead.
        #[arg(long, value_name = "NAME")]
        certificate_name: Option<String>,
    },
    /// List the credentials.
    List {
        /// Print one JSON object.
        #[arg(long)]
        json: bool,
    },
    /// Revoke a credential.
    Revoke {
        /// The name that it was created with.
        name: String,
    },
}

/// The subcommands of `syndic-node token`. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, clap::Subcommand)]
pub enum TokenCommand {
    /// Create an API token and print it once. The node stores only its hash.
    Create {
        #[command(flatten)]
        grant: Grant,
        /// Create no token: give the role to client certificates with this common name or DNS name, issued by
        /// `tls_client_ca`.
        #[arg(long, value_name = "NAME")]
        certificate_name: Option<String>,
        /// Make it work on all machines that share this one's `bank_database`. Not for the role operator.
        #[arg(long)]
        all_machines: bool,
    },
    /// List the tokens and client certificate names, without secrets.
    List {
        /// Print one JSON object.
        #[arg(long)]
        json: bool,
    },
    /// Revoke a token or client certificate at once, and with `bank_database` on the bank's other machines too.
    Revoke {
        /// The name that it was created with.
        name: String,
    },
}

/// What a new credential may do.
#[derive(Debug, clap::Args)]
pub struct Grant {
    /// A name for the credential, such as the application's. It appears in the access log.
    #[arg(value_parser = credential_name)]
    pub name: String,
    /// reader, submitter (also submits transactions), auditor (also runs audits) or operator (everything).
    #[arg(long)]
    pub role: Role,
    /// `all`, an institution code, or accounts separated by commas. Defaults to `all` for operators and auditors, and
    /// to the node's institution otherwise.
    #[arg(long)]
    pub scope: Option<Scope>,
    /// How long it is valid, such as 12h or 90d.
    #[arg(long, default_value = "90d", value_name = "TIME", value_parser = duration)]
    pub expires: u64,
    /// Requests per second, instead of the node's `rate_limit`; 0 disables the limit.
    #[arg(long, value_name = "NUMBER")]
    pub rate_limit: Option<u32>,
}

fn credential_name(text: &str) -> Result<String, String> {
    let is_plain = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
    if is_plain && (1..=64).contains(&text.len()) && !text.starts_with('.') {
        return Ok(text.to_owned());
    }
    Err("expected 1 to 64 letters, digits, hyphens, underscores or dots".to_owned())
}

/// Runs a subcommand.
///
/// # Errors
/// The name is taken or unknown, or the credentials file can't be used.
pub fn execute(config: &Config, command: &Token) -> Result<(), RunError> {
    match command {
        Token::Create { grant, certificate_name } => create(config, grant, certificate_name.as_deref(), false),
        Token::List { json } => list(config, *json),
        Token::Revoke { name } => revoke(config, name),
    }
}

/// The same with all options. Internal to Syndic's crates.
///
/// # Errors
/// As for [`execute`], or the bank store can't be used.
#[doc(hidden)]
pub fn execute_command(config: &Config, command: &TokenCommand) -> Result<(), RunError> {
    match command {
        TokenCommand::Create { grant, certificate_name, all_machines } => {
            create(config, grant, certificate_name.as_deref(), *all_machines)
        }
        TokenCommand::List { json } => list(config, *json),
        TokenCommand::Revoke { name } => revoke(config, name),
    }
}

fn create(config: &Config, grant: &Grant, certificate_name: Option<&str>, is_shared: bool) -> Result<(), RunError> {
    if let Some(name) = certificate_name {
        return register_in(config, grant, Proof::CertificateName(name.to_owned()), is_shared);
    }
    let token = format!("{TOKEN_PREFIX}{}", hex::encode(entropy::bytes::<32>().map_err(said)?));
    register_in(config, grant, Proof::of_token(&token), is_shared)?;
    eprintln!("store the token now: it cannot be shown again");
    std::io::Write::write_all(&mut std::io::stdout(), format!("{token}\n").as_bytes()).map_err(|error| {
        RunError::Said(format!("the token could not be printed: {error}; revoke it and create another"))
    })
}

/// This machine's copy of the credentials that work on all machines, without the revoked ones.
fn shared(config: &Config) -> Result<Vec<Credential>, RunError> {
    valid(config, &shared_credentials::file(&config.data))
}

/// The credentials of a file that no machine of the bank has revoked.
fn valid(config: &Config, file: &Path) -> Result<Vec<Credential>, RunError> {
    let (mut all, revoked) = (credentials::read(file).map_err(said)?, Revocations::read(&config.data).map_err(said)?);
    all.retain(|credential| !revoked.has(credential));
    Ok(all)
}

/// Revokes each credential of a name: this machine's own, and a shared one.
fn revoke(config: &Config, name: &str) -> Result<(), RunError> {
    let own = &config.access.credentials;
    let copy = shared_credentials::file(&config.data);
    let mut found = Vec::new();
    for path in [own, &copy] {
        let named = credentials::read(path).map_err(said)?.into_iter().filter(|credential| credential.name == name);
        found.extend(named.map(|credential| (path, credential)));
    }
    if !config.setting("bank_database").is_empty() {
        // This machine's copy may be stale. If the store fails, the revocation of what was found warns of that.
        match store_of(config).and_then(|store| shared_credentials::find(&store, name).map_err(said)) {
            Ok(Some(stored)) if !found.iter().any(|(_, other)| *other == stored) => found.push((&copy, stored)),
            Err(error) if found.is_empty() => return Err(error),
            _ => {}
        }
    }
    if found.is_empty() {
        return Err(said(format!(
            "{}: no credential is named {name:?}; see `syndic-node token list`, also on the bank's other machines",
            own.display()
        )));
    }
    found.iter().try_for_each(|(path, credential)| revoke_in(config, path, credential))?;
    if found.iter().any(|(path, _)| **path == copy) {
        eprintln!(
            "note: if another machine has a credential {name} that was created without --all-machines, revoke that there"
        );
    }
    Ok(())
}

fn revoke_in(config: &Config, path: &Path, credential: &Credential) -> Result<(), RunError> {
    // Either record is enough here: the disk may be full, and the credentials may be a read-only Secret.
    let revocations = Revocations::read(&config.data).unwrap_or_default();
    let is_shared = *path == shared_credentials::file(&config.data);
    let by_name = if is_shared { revocations.add_shared_name(credential) } else { Ok(()) };
    let is_recorded = revocations.add(credential).and(by_name).is_ok() && revocations.exist();
    let removed = credentials::update(path, |all| {
        all.retain(|other| other != credential);
        Ok(())
    });
    match removed {
        Err(error) if is_recorded => {
            eprintln!("note: the node refuses it within seconds, although it stays in {error}")
        }
        removed => removed.map_err(said)?,
    }
    say!("revoked {}", credential.name);
    if config.setting("bank_database").is_empty() {
        if super::move_records::has_other_machines(config) {
            eprintln!(
                "warning: it still works on the bank's other machines: revoke it on each, or set `bank_database` on all"
            );
        }
    } else if let Err(error) = store_of(config).and_then(|store| revocations.exchange(&store).map_err(said)) {
        let later = if is_recorded { ", until this node has reached the database" } else { "" };
        eprintln!("warning: it may still work on the bank's other machines{later}; revoke it on each: {error}");
    } else {
        eprintln!("every machine that can reach the bank's database refuses it within seconds");
    }
    Ok(())
}

/// Adds a credential to the file, and says what it may do.
pub(super) fn register(config: &Config, grant: &Grant, proof: Proof) -> Result<(), RunError> {
    register_in(config, grant, proof, false)
}

fn register_in(config: &Config, grant: &Grant, proof: Proof, is_shared: bool) -> Result<(), RunError> {
    if is_shared && config.setting("bank_database").is_empty() {
        return Err(said("--all-machines needs `bank_database`, through which the bank's machines share credentials"));
    }
    let Grant { name, role, scope, expires, rate_limit } = grant;
    let scope = scope.clone().unwrap_or(match role {
        Role::Operator | Role::Auditor => Scope::All,
        Role::Reader | Role::Submitter => Scope::Institution(config.institution),
    });
    let unknown = unknown_institutions(config, &scope);
    if matches!(&scope, Scope::Institution(code) if code.to_string() == "ALL") && !unknown.is_empty() {
        return Err(said(
            "--scope ALL: the genesis and `peers` have no institution ALL; for every account, use --scope all",
        ));
    }
    let (now, is_certificate) = (real_time(), matches!(proof, Proof::CertificateName(_)));
    let until = now.saturating_add(*expires);
    let summary = format!("created {name}: role {role}, scope {scope}, valid until {}", utc(until));
    let (created, expires) = (Whole(now.get()), Whole(until.get()));
    let credential =
        Credential { name: name.clone(), proof, role: *role, scope, created, expires, rate_limit: *rate_limit };
    let (revoked, copied) = (Revocations::read(&config.data).map_err(said)?, shared(config)?);
    let check_unused = |own: &[Credential]| match own
        .iter()
        .chain(&copied)
        .find(|other| other.name == *name || other.proof == credential.proof)
    {
        Some(other) => Err(format!(
            "the credential {0} already exists: choose another name, or run `syndic-node token revoke {0}`",
            other.name
        )),
        None => Ok(()),
    };
    let path = &config.access.credentials;
    if is_shared {
        check_unused(&valid(config, path)?).map_err(said)?;
        // A protected API does not start without this file.
        if !path.exists() {
            credentials::update(path, |_| Ok(())).map_err(said)?;
        }
        shared_credentials::create(&store_of(config)?, &config.data, &credential).map_err(said)?;
        eprintln!(
            "{summary}\nthe bank's other machines accept it within seconds, once this node runs and is linked to them"
        );
    } else {
        let add = |all: &mut Vec<Credential>| {
            all.retain(|other| !revoked.has(other));
            check_unused(all).map(|()| all.push(credential.clone()))
        };
        credentials::update(path, add).map_err(said)?;
        eprintln!("{summary}");
    }
    for code in unknown {
        eprintln!(
            "warning: the genesis and `peers` have no institution {code}; unless `syndic institution list` shows it, the \
             scope is wrong: run `syndic-node token revoke {name}`"
        );
    }
    if !config.access.is_protected() && !is_shared {
        eprintln!(
            "note: the API listens only on loopback, where no credential is needed; add another address to `api`"
        );
    }
    if is_certificate && config.access.client_ca.is_none() {
        eprintln!(
            "note: the node accepts client certificates only once `tls_client_ca` names their issuer, such as \"tls/ca.pem\""
        );
    }
    Ok(())
}

/// The institutions of a scope that the node's files do not name. Only the chain knows those that were admitted later.
fn unknown_institutions(config: &Config, scope: &Scope) -> BTreeSet<InstitutionCode> {
    let mut codes: BTreeSet<InstitutionCode> = match scope {
        Scope::All => BTreeSet::new(),
        Scope::Institution(code) => BTreeSet::from([*code]),
        Scope::Accounts(accounts) => accounts.iter().map(|account| account.institution).collect(),
    };
    codes.retain(|code| *code != config.institution && !config.peers.contains_key(code));
    // A founder's node has no genesis at first.
    if !codes.is_empty()
        && let Ok(file) = open_genesis(config)
        && let Ok((genesis, _)) = genesis_file::read_founders(file)
    {
        codes.retain(|code| genesis.institution(*code).is_none());
    }
    codes
}

fn list(config: &Config, is_json: bool) -> Result<(), RunError> {
    let shared = shared(config)?;
    let all = [valid(config, &config.access.credentials)?, shared.clone()].concat();
    let certificate_name = |credential: &Credential| match &credential.proof {
        Proof::CertificateName(name) => Some(name.clone()),
        Proof::TokenSha256(_) => None,
    };
    if is_json {
        let shown = all.iter().map(|each| {
            let Credential { name, role, scope, created, expires, rate_limit, .. } = each;
            json!({
                "name": name, "role": role, "scope": scope, "created": created, "expires": expires,
                "rate_limit": rate_limit, "certificate_name": certificate_name(each), "all_machines": shared.contains(each),
            })
        });
        say!("{}", json!({"credentials": shown.collect::<Vec<_>>()}));
    } else if all.is_empty() {
        say!("no credentials; create one with `syndic-node token create`");
    } else {
        let width = all.iter().map(|each| each.name.len()).max().unwrap_or_default().max(4);
        say!("{:<width$}  {:<11}  {:<9}  {:<30}  SCOPE", "NAME", "KIND", "ROLE", "EXPIRES");
        for each in &all {
            let kind = if certificate_name(each).is_some() { "certificate" } else { "token" };
            let until = Timestamp::new(each.expires.0);
            let expires = format!("{}{}", utc(until), if until <= real_time() { " (expired)" } else { "" });
            let reach = if shared.contains(each) { " (on all machines)" } else { "" };
            say!("{:<width$}  {kind:<11}  {:<9}  {expires:<30}  {}{reach}", each.name, each.role, each.scope);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_node_core::testing::{config, found};

    #[test]
    fn a_scope_of_an_unknown_institution_is_pointed_out() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let config = config(directory.path());
        let unknown = |scope: &str| unknown_institutions(&config, &scope.parse().unwrap()).len();
        assert_eq!(["all", "AB", "CD", "CD23-2002", "ZZ"].map(unknown), [0, 0, 0, 0, 1]);
        let scope = Some("ALL".parse().unwrap());
        let grant = Grant { name: "app".to_owned(), role: Role::Reader, scope, expires: 1000, rate_limit: None };
        assert!(register(&config, &grant, Proof::of_token("t")).unwrap_err().to_string().contains("--scope all"));
        assert!(!config.access.credentials.exists());
    }
}
