//! The database server of a mirror, and connecting to it.

use super::conninfo::{self, Parameters};
use super::in_time;
use super::tls::Tls;
use crate::config::{PostgresConfig, read_text};
use crate::error::{Context, Error};
use tokio::task::JoinSet;
use tokio_postgres::config::SslMode;

/// Where Debian's libpq looks for the server if no host is given.
const SOCKET_DIRECTORY: &str = "/var/run/postgresql";
/// Keywords that change nothing here. The bridge's text is always UTF-8.
const WITHOUT_EFFECT: [&str; 5] =
    ["client_encoding", "fallback_application_name", "sslcompression", "krbsrvname", "gsslib"];

/// The task that drives a connection. Dropping it closes the connection.
pub(super) type Driver = JoinSet<Result<(), tokio_postgres::Error>>;

pub(super) struct Server {
    settings: tokio_postgres::Config,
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
    parameters.entry("application_name".into()).or_insert_with(|| "syndic-bridge".into());
    Ok(())
}

impl Server {
    pub(super) fn new(config: &PostgresConfig) -> Result<Self, Error> {
        let mut parameters = conninfo::parse(&config.url).context("`url`")?;
        let tls = Tls::take(&mut parameters, config.ca.as_deref(), &config.directory).context("`url`")?;
        translate(&mut parameters).context("`url`")?;
        let mut settings: tokio_postgres::Config = conninfo::write(&parameters).parse().context("`url`")?;
        if let Some(path) = &config.password_file {
            settings.password(read_text(path)?);
        }
        tls.connector()?;
        // Like libpq, ignore sslmode for Unix-domain sockets.
        let is_local = !parameters.contains_key("hostaddr")
            && parameters.get("host").is_some_and(|hosts| hosts.split(',').all(|host| host.starts_with('/')));
        let attempts: &'static [SslMode] = if is_local { &[SslMode::Disable] } else { tls.attempts() };
        Ok(Self { settings, tls, attempts })
    }

    pub(super) async fn connect(&self) -> Result<(tokio_postgres::Client, Driver), Error> {
        let (connector, mut reasons) = (self.tls.connector()?, Vec::new());
        for mode in self.attempts {
            let mut settings = self.settings.clone();
            settings.ssl_mode(*mode);
            match in_time(settings.connect(connector.clone())).await {
                Ok((database, connection)) => return Ok((database, JoinSet::from_iter([connection]))),
                Err(error) => reasons.push(error.to_string()),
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
        Server::new(&toml::from_str(&format!("name = 'reports'\nurl = {url:?}")).unwrap())
    }

    #[test]
    fn the_usual_keywords_of_libpq_are_accepted_and_an_unknown_one_is_named() {
        let usual = "postgresql://a:1,b:2/r?sslmode=require&sslsni=1&gssencmode=disable&client_encoding=LATIN1\
                     &target_session_attrs=primary&keepalives_count=3&connect_timeout=5&channel_binding=require";
        let Server { settings, attempts, .. } = server(usual).unwrap();
        assert_eq!(settings.get_ports(), [1, 2]);
        assert_eq!(settings.get_keepalives_retries(), Some(3));
        assert_eq!(attempts, [SslMode::Require]);
        assert_eq!(server("dbname=r sslmode=require").unwrap().attempts, [SslMode::Disable]);
        assert_eq!(server(r"host=db password='a \'b'").unwrap().settings.get_password(), Some(&b"a 'b"[..]));
        for (url, expected) in [
            ("host=db sslmod=require", "sslmod"),
            ("host=db passfile=a", "`password_file`"),
            ("host=db sslmode=verify-full sslrootcert=missing.pem", "cannot read missing.pem"),
        ] {
            let error = server(url).err().unwrap().to_string();
            assert!(error.contains(expected), "{error}");
        }
    }
}
