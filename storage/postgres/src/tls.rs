//! libpq's TLS modes and files. OpenSSL checks the certificates, as it does for libpq.

use crate::conninfo::Parameters;
use crate::error::{Context, Error, read_text};
use openssl::pkey::PKey;
use openssl::ssl::{SslConnector, SslConnectorBuilder, SslFiletype, SslMethod, SslVerifyMode, SslVersion};
use openssl::x509::X509;
use openssl::x509::store::{X509Lookup, X509StoreBuilder};
use openssl::x509::verify::X509VerifyFlags;
use postgres_openssl::MakeTlsConnector;
use std::path::{Path, PathBuf};
use tokio_postgres::config::SslMode;

const SETTING_UP: &str = "cannot set up TLS";

/// The values of `sslmode`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Mode {
    Disable,
    Allow,
    Prefer,
    Require,
    VerifyCa,
    VerifyFull,
}

enum Roots {
    System,
    File(PathBuf),
}

pub(super) struct Tls {
    mode: Mode,
    /// If there are any, the server's certificate is verified in every mode.
    roots: Option<Roots>,
    revoked: Option<PathBuf>,
    /// The files of the client's certificate and of its key.
    identity: Option<(PathBuf, PathBuf)>,
    key_password: String,
    sends_name: bool,
    version_min: SslVersion,
}

fn mode(name: &str) -> Result<Mode, Error> {
    Ok(match name {
        "disable" => Mode::Disable,
        "allow" => Mode::Allow,
        "prefer" => Mode::Prefer,
        "require" => Mode::Require,
        "verify-ca" => Mode::VerifyCa,
        "verify-full" => Mode::VerifyFull,
        _ => {
            let valid = "disable, allow, prefer, require, verify-ca or verify-full";
            return Err(Error::new(format!("sslmode={name} is invalid: use {valid}")));
        }
    })
}

fn certificates(path: &Path) -> Result<Vec<X509>, Error> {
    let found = X509::stack_from_pem(read_text(path)?.as_bytes()).ok().filter(|all| !all.is_empty());
    found.ok_or_else(|| Error::new(format!("{} has no certificate in PEM form", path.display())))
}

impl Tls {
    /// Removes the TLS keywords from `parameters`. Their paths are relative to `directory`.
    pub(super) fn take(parameters: &mut Parameters, ca: Option<&Path>, directory: &Path) -> Result<Self, Error> {
        let given = parameters.remove("sslmode").as_deref().map(mode).transpose()?;
        let (mode, roots) = match (ca, parameters.remove("sslrootcert").as_deref()) {
            (Some(_), Some(_)) => return Err(Error::new("remove either `ca` or sslrootcert")),
            // No weaker mode takes away the checks that `ca` promises, except the one that says so.
            (Some(ca), None) => {
                (given.filter(|mode| *mode == Mode::VerifyCa).unwrap_or(Mode::VerifyFull), Some(Roots::File(ca.into())))
            }
            (None, Some("system")) if given.is_some_and(|mode| mode != Mode::VerifyFull) => {
                return Err(Error::new("sslrootcert=system needs sslmode=verify-full"));
            }
            (None, Some("system")) => (Mode::VerifyFull, Some(Roots::System)),
            (None, Some(file)) => (given.unwrap_or(Mode::Prefer), Some(Roots::File(directory.join(file)))),
            (None, None) if matches!(given, Some(Mode::VerifyCa | Mode::VerifyFull)) => {
                return Err(Error::new(
                    "this sslmode needs the server's certificate authority: set `ca`, sslrootcert=FILE or \
                     sslrootcert=system",
                ));
            }
            (None, None) => (given.unwrap_or(Mode::Prefer), None),
        };
        let mut path = |key: &str| parameters.remove(key).map(|file| directory.join(file));
        let revoked = path("sslcrl");
        if revoked.is_some() && roots.is_none() {
            return Err(Error::new("sslcrl needs `ca` or sslrootcert"));
        }
        let identity = match (path("sslcert"), path("sslkey")) {
            (Some(certificate), key) => Some((certificate.clone(), key.unwrap_or(certificate))),
            (None, Some(_)) => return Err(Error::new("sslkey needs sslcert")),
            (None, None) => None,
        };
        let version_min = match parameters.remove("ssl_min_protocol_version").as_deref() {
            None | Some("TLSv1" | "TLSv1.1" | "TLSv1.2") => SslVersion::TLS1_2,
            Some("TLSv1.3") => SslVersion::TLS1_3,
            Some(other) => {
                return Err(Error::new(format!("ssl_min_protocol_version={other} is invalid: use TLSv1.2 or TLSv1.3")));
            }
        };
        let key_password = parameters.remove("sslpassword").unwrap_or_default();
        let sends_name = parameters.remove("sslsni").is_none_or(|value| value != "0");
        Ok(Self { mode, roots, revoked, identity, key_password, sends_name, version_min })
    }

    /// The ways to connect, in the order in which they are tried.
    pub(super) const fn attempts(&self) -> &'static [SslMode] {
        match self.mode {
            Mode::Disable => &[SslMode::Disable],
            Mode::Allow => &[SslMode::Disable, SslMode::Require],
            Mode::Prefer => &[SslMode::Prefer, SslMode::Disable],
            Mode::Require | Mode::VerifyCa | Mode::VerifyFull => &[SslMode::Require],
        }
    }

    /// Reads the files again, so that they can be replaced while the program runs.
    pub(super) fn connector(&self) -> Result<MakeTlsConnector, Error> {
        let mut builder = SslConnector::builder(SslMethod::tls_client()).context(SETTING_UP)?;
        builder.set_min_proto_version(Some(self.version_min)).context(SETTING_UP)?;
        postgres_openssl::set_postgresql_alpn(&mut builder).context(SETTING_UP)?;
        if self.mode != Mode::Disable {
            self.trust(&mut builder)?;
            self.identify(&mut builder)?;
        }
        let (checks_name, sends_name) = (self.mode == Mode::VerifyFull, self.sends_name);
        let mut connector = MakeTlsConnector::new(builder.build());
        connector.set_callback(move |connection, _| {
            connection.set_verify_hostname(checks_name);
            connection.set_use_server_name_indication(sends_name);
            Ok(())
        });
        Ok(connector)
    }

    fn trust(&self, builder: &mut SslConnectorBuilder) -> Result<(), Error> {
        let mut store = X509StoreBuilder::new().context(SETTING_UP)?;
        match &self.roots {
            None => builder.set_verify(SslVerifyMode::NONE),
            Some(Roots::System) => store.set_default_paths().context(SETTING_UP)?,
            Some(Roots::File(path)) => {
                for certificate in certificates(path)? {
                    store.add_cert(certificate).context(path.display())?;
                }
                // The file may have an intermediate authority without its root.
                store.set_flags(X509VerifyFlags::PARTIAL_CHAIN).context(SETTING_UP)?;
            }
        }
        if let Some(path) = &self.revoked {
            // The library panics at a path that is not UTF-8 or has a NUL, and no file has the latter.
            read_text(path)?;
            let name = path.to_str().ok_or_else(|| Error::new("the path of sslcrl is not UTF-8"))?;
            let lookup = store.add_lookup(X509Lookup::file()).context(SETTING_UP)?;
            lookup.load_crl_file(name, SslFiletype::PEM).context(format!("{name} has no CRL in PEM form"))?;
            store.set_flags(X509VerifyFlags::CRL_CHECK | X509VerifyFlags::CRL_CHECK_ALL).context(SETTING_UP)?;
        }
        builder.set_cert_store(store.build());
        Ok(())
    }

    fn identify(&self, builder: &mut SslConnectorBuilder) -> Result<(), Error> {
        let Some((certificate_file, key_file)) = &self.identity else { return Ok(()) };
        for (place, certificate) in certificates(certificate_file)?.into_iter().enumerate() {
            let added = if place == 0 {
                builder.set_certificate(&certificate)
            } else {
                builder.add_extra_chain_cert(certificate)
            };
            added.context(certificate_file.display())?;
        }
        let (pem, password) = (read_text(key_file)?, self.key_password.replace('\0', ""));
        let key = PKey::private_key_from_pem_passphrase(pem.as_bytes(), password.as_bytes())
            .context(format!("{} has no private key in PEM form, or sslpassword is wrong", key_file.display()))?;
        let set = builder.set_private_key(&key).and_then(|()| builder.check_private_key());
        set.context(format!("{} is not the key of {}", key_file.display(), certificate_file.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::super::conninfo::parse;
    use super::*;

    /// The mode, and whether the certificate is verified.
    fn chosen(text: &str, ca: Option<&str>) -> Option<(Mode, bool)> {
        let tls = Tls::take(&mut parse(text).unwrap(), ca.map(Path::new), Path::new("/etc")).ok()?;
        Some((tls.mode, tls.roots.is_some()))
    }

    #[test]
    fn the_key_ca_always_verifies_the_server() {
        for text in ["", "sslmode=disable", "sslmode=prefer", "sslmode=require", "sslmode=verify-full"] {
            assert_eq!(chosen(text, Some("ca.pem")), Some((Mode::VerifyFull, true)), "{text}");
        }
        assert_eq!(chosen("sslmode=verify-ca", Some("ca.pem")), Some((Mode::VerifyCa, true)));
    }

    #[test]
    fn without_it_the_modes_are_those_of_libpq() {
        assert_eq!(chosen("", None), Some((Mode::Prefer, false)));
        assert_eq!(chosen("sslmode=require", None), Some((Mode::Require, false)));
        assert_eq!(chosen("sslmode=require sslrootcert=ca.pem", None), Some((Mode::Require, true)));
        assert_eq!(chosen("sslrootcert=system", None), Some((Mode::VerifyFull, true)));
        for text in ["sslmode=verify-ca", "sslmode=verify_full", "sslmode=require sslrootcert=system", "sslkey=a"] {
            assert_eq!(chosen(text, None), None, "{text}");
        }
    }
}
