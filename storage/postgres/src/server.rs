//! A database server, and connecting to it.

use crate::conninfo::{self, Parameters};
use crate::error::{Context, Error, read_text, with_causes};
use crate::hosts;
use crate::tls::Tls;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::task::JoinSet;
use tokio_postgres::config::SslMode;

/// Where Debian's libpq looks for the server if no host is given.
const SOCKET_DIRECTORY: &str = "/var/run/postgresql";
/// Keywords that change nothing here. Text is always UTF-8.
const WITHOUT_EFFECT: [&str; 5] =
    ["client_encoding", "fallback_application_name", "sslcompression", "krbsrvname", "gsslib"];

/// The SQLSTATE class of a failed authentication.
const NOT_AUTHORISED: &str = "28";

/// The task that drives a connection. Dropping it closes the connection.
pub type Driver = JoinSet<Result<(), tokio_postgres::Error>>;

/// How a configuration names a server.
pub struct Settings<'a> {
    /// The configuration key of `text`, for messages.
    pub key: &'a str,
    /// A connection string or URL.
    pub text: &'a str,
    /// The certificates with which to verify the server.
    pub ca: Option<&'a Path>,
    /// The file that has the password.
    pub password_file: Option<&'a Path>,
    /// The directory to which the paths in `text` are relative.
    pub directory: &'a Path,
    /// The default `application_name`.
    pub application: &'a str,
    /// Whether the default for a server on another machine is verified TLS, instead of libpq's `prefer`.
    pub needs_tls: bool,
}

impl Settings<'_> {
    fn parameters(&self) -> Result<Parameters, Error> {
        conninfo::parse(self.text).context(format!("`{}`", self.key))
    }

    /// The paths of the certificates, keys and revocation lists that the connection string names, as it gives them.
    pub fn files(&self) -> Result<Vec<String>, Error> {
        let mut parameters = self.parameters()?;
        let named = ["sslrootcert", "sslcert", "sslkey", "sslcrl"].into_iter().filter_map(|key| parameters.remove(key));
        Ok(named.filter(|path| path != "system").collect())
    }
}

/// A server, or several to try in turn.
pub struct Server {
    hosts: Vec<tokio_postgres::Config>,
    /// It is read for each connection, like the TLS files, so that a changed password needs no restart.
    password_file: Option<PathBuf>,
    tls: Tls,
    attempts: &'static [SslMode],
}

/// Rewrites libpq's keywords and defaults into those of tokio-postgres.
fn translate(parameters: &mut Parameters) -> Result<(), Error> {
    parameters.retain(|key, _| !WITHOUT_EFFECT.contains(&key.as_str()));
    if parameters.remove("gssencmode").is_some_and(|mode| mode == "require") {
        return Err(Error::new("gssencmode=require is not supported: encrypt with sslmode instead"));
    }
    if parameters.contains_key("passfile") {
        return Err(Error::new("passfile is not supported: put the password alone into `password_file`"));
    }
    if let Some(count) = parameters.remove("keepalives_count") {
        parameters.insert("keepalives_retries".into(), count);
    }
    if let Some(wanted) = parameters.get_mut("target_session_attrs").filter(|wanted| wanted.as_str() == "primary") {
        *wanted = "read-write".into();
    }
    // TLS needs a host name, even if it is an address.
    let host = parameters.get("hostaddr").map_or(SOCKET_DIRECTORY, String::as_str).to_owned();
    parameters.entry("host".into()).or_insert(host);
    Ok(())
}

/// Whether a server is on another machine.
fn is_remote(parameters: &Parameters) -> bool {
    let is_local = |host: &str| {
        host.starts_with('/')
            || host == "localhost"
            || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
    };
    let mut hosts =
        ["host", "hostaddr"].into_iter().filter_map(|key| parameters.get(key)).flat_map(|all| all.split(','));
    !hosts.all(is_local)
}

fn has_several_hosts(parameters: &Parameters) -> bool {
    ["host", "hostaddr"].iter().any(|key| parameters.get(*key).is_some_and(|list| list.contains(',')))
}

fn require_tls(parameters: &mut Parameters) -> Result<(), Error> {
    let is_remote = is_remote(parameters);
    match parameters.get("sslmode").map(String::as_str) {
        None if parameters.contains_key("sslrootcert") => {
            drop(parameters.insert("sslmode".into(), "verify-full".into()))
        }
        None | Some("allow" | "prefer") if is_remote => {
            return Err(Error::new(
                "a server on another machine needs TLS: set sslmode=verify-full, with sslrootcert=FILE or sslrootcert=system",
            ));
        }
        _ => {}
    }
    Ok(())
}

impl Server {
    /// Checks the settings and their files, without connecting.
    pub fn new(config: &Settings<'_>) -> Result<Self, Error> {
        Self::of(config.parameters()?, config)
    }

    /// The same, but of several hosts it chooses one that takes writes, unless the settings say otherwise.
    pub fn for_writing(config: &Settings<'_>) -> Result<Self, Error> {
        let mut parameters = config.parameters()?;
        if has_several_hosts(&parameters) {
            parameters.entry("target_session_attrs".into()).or_insert_with(|| "read-write".into());
        }
        Self::of(parameters, config)
    }

    /// The same for a program that writes money: it connects only to a server that takes writes, and verifies every server
    /// that it reaches over TLS. `identity` is a file with the client's certificate and its key.
    pub fn primary(config: &Settings<'_>, identity: Option<&Path>) -> Result<Self, Error> {
        let key = format!("`{}`", config.key);
        let mut parameters = config.parameters()?;
        if !parameters.contains_key("host") && !parameters.contains_key("hostaddr") {
            return Err(Error::new(format!("{key} has no host")));
        }
        if let Some(file) = identity {
            let file = file.to_str().ok_or_else(|| Error::new("the path of a certificate is not UTF-8"))?;
            parameters.insert("sslcert".into(), file.into());
        }
        let wants_tls = parameters.contains_key("sslcert")
            || parameters.get("sslmode").is_some_and(|mode| !["disable", "allow", "prefer"].contains(&mode.as_str()));
        if config.ca.is_none() && !parameters.contains_key("sslrootcert") {
            if wants_tls || is_remote(&parameters) {
                return Err(Error::new(
                    "set `database.ca`, or sslrootcert in the URL: TLS needs it, and a server on another machine needs TLS",
                ));
            }
            parameters.insert("sslmode".into(), "disable".into());
        } else if parameters.get("sslmode").is_none_or(|mode| mode != "verify-ca") {
            parameters.insert("sslmode".into(), "verify-full".into());
        }
        parameters.insert("target_session_attrs".into(), "read-write".into());
        // An only host gets the caller's whole patience: a busy machine can take seconds for a handshake.
        if has_several_hosts(&parameters) {
            parameters.entry("connect_timeout".into()).or_insert_with(|| "5".into());
        }
        Self::of(parameters, config)
    }

    fn of(mut parameters: Parameters, config: &Settings<'_>) -> Result<Self, Error> {
        let key = format!("`{}`", config.key);
        if config.needs_tls {
            require_tls(&mut parameters).context(&key)?;
        }
        parameters.entry("application_name".into()).or_insert_with(|| config.application.into());
        let tls = Tls::take(&mut parameters, config.ca, config.directory).context(&key)?;
        translate(&mut parameters).context(&key)?;
        let hosts = hosts::split(&parameters).context(&key)?;
        config.password_file.map(read_text).transpose()?;
        tls.connector()?;
        // Like libpq, ignore sslmode for Unix-domain sockets.
        let is_local = !parameters.contains_key("hostaddr")
            && parameters.get("host").is_some_and(|hosts| hosts.split(',').all(|host| host.starts_with('/')));
        let attempts: &'static [SslMode] = if is_local { &[SslMode::Disable] } else { tls.attempts() };
        Ok(Self { hosts, password_file: config.password_file.map(Path::to_owned), tls, attempts })
    }

    /// Connects to the first host that works. Each address gets `connect_timeout`, or else `patience`. As in libpq, a server
    /// that refuses the credentials ends the search.
    pub async fn connect(&self, patience: Duration) -> Result<(tokio_postgres::Client, Driver), Error> {
        self.connect_among(self.hosts.clone(), patience).await
    }

    /// How many hosts the settings name.
    pub fn host_count(&self) -> usize {
        self.hosts.len()
    }

    /// Connects to one of them, by its place in the list.
    pub async fn connect_to(&self, host: usize, patience: Duration) -> Result<(tokio_postgres::Client, Driver), Error> {
        self.connect_among(self.hosts.get(host).into_iter().cloned().collect(), patience).await
    }

    async fn connect_among(
        &self,
        all: Vec<tokio_postgres::Config>,
        patience: Duration,
    ) -> Result<(tokio_postgres::Client, Driver), Error> {
        let connector = self.tls.connector()?;
        let password = self.password_file.as_deref().map(read_text).transpose()?;
        let mut reasons = Vec::new();
        'hosts: for mut host in hosts::in_order(all) {
            let patience = host.get_connect_timeout().copied().unwrap_or(patience);
            if let Some(password) = &password {
                host.password(password);
            }
            let addresses = hosts::resolve(host, patience).await.unwrap_or_else(|error| {
                reasons.push(error.to_string());
                Vec::new()
            });
            for mut settings in addresses {
                let server = match self.hosts.len() {
                    1 => "PostgreSQL".to_owned(),
                    _ => format!("PostgreSQL at {}", hosts::name(&settings)),
                };
                let mut is_refused = false;
                for mode in self.attempts {
                    settings.ssl_mode(*mode);
                    match tokio::time::timeout(patience, settings.connect(connector.clone())).await {
                        Ok(Ok((database, connection))) => return Ok((database, JoinSet::from_iter([connection]))),
                        Ok(Err(error)) => {
                            is_refused |= error.code().is_some_and(|state| state.code().starts_with(NOT_AUTHORISED));
                            reasons.push(with_causes(&server, &error));
                        }
                        Err(_) => {
                            reasons.push(format!("{server} did not answer within {} seconds", patience.as_secs()));
                            break;
                        }
                    }
                }
                if is_refused {
                    break 'hosts;
                }
            }
        }
        reasons.dedup();
        Err(Error::new(reasons.join("; then ")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn server(url: &str) -> Result<Server, Error> {
        Server::new(&settings(url))
    }

    fn settings(text: &str) -> Settings<'_> {
        Settings {
            key: "url",
            text,
            ca: None,
            password_file: None,
            directory: Path::new(""),
            application: "a",
            needs_tls: false,
        }
    }

    #[test]
    fn a_remote_server_that_needs_tls_never_falls_back_to_plain_text() {
        let attempts = |text| Server::new(&Settings { needs_tls: true, ..settings(text) }).ok().map(|own| own.attempts);
        for text in ["host=db", "host=localhost,db sslmode=prefer", "host=localhost hostaddr=192.0.2.1"] {
            assert_eq!(attempts(text), None, "{text}");
        }
        assert_eq!(attempts("host=db sslrootcert=system").unwrap(), [SslMode::Require]);
        assert!(attempts("host=127.0.0.1").is_some());
    }

    #[test]
    fn a_primary_is_reached_in_plain_text_only_on_this_machine_and_otherwise_verified() {
        let attempts = |text| Server::primary(&settings(text), None).ok().map(|server| server.attempts);
        assert_eq!(attempts("host=127.0.0.1 sslmode=prefer").unwrap(), [SslMode::Disable]);
        for text in ["host=db sslmode=verify-full sslrootcert=system", "host=db sslmode=disable sslrootcert=system"] {
            assert_eq!(attempts(text).unwrap(), [SslMode::Require], "{text}");
        }
        for text in ["dbname=a", "host=db", "host=db sslmode=disable", "host=localhost sslmode=require"] {
            assert_eq!(attempts(text), None, "{text}");
        }
    }

    #[test]
    fn the_usual_keywords_of_libpq_are_accepted_and_an_unknown_one_is_named() {
        let usual = "postgresql://a:1,b:2/r?sslmode=require&sslsni=1&gssencmode=disable&client_encoding=LATIN1\
                     &target_session_attrs=primary&keepalives_count=3&connect_timeout=5&channel_binding=require";
        let Server { hosts, attempts, .. } = server(usual).unwrap();
        assert_eq!(Vec::from_iter(hosts.iter().map(hosts::name)), ["a:1", "b:2"]);
        assert!(hosts.iter().all(|host| host.get_keepalives_retries() == Some(3)));
        assert_eq!(attempts, [SslMode::Require]);
        assert_eq!(server("dbname=r sslmode=require").unwrap().attempts, [SslMode::Disable]);
        let hosts = server(r"host=db password='a \'b'").unwrap().hosts;
        assert_eq!(hosts.first().unwrap().get_password(), Some(&b"a 'b"[..]));
        for (url, expected) in [
            ("host=db sslmod=require", "sslmod"),
            ("host=a,b,c port=1,2", "one for each host"),
            ("host=db passfile=a", "`password_file`"),
            ("host=db sslmode=verify-full sslrootcert=missing.pem", "cannot read missing.pem"),
        ] {
            let error = server(url).err().unwrap().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
