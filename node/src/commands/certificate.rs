//! `syndic-node certificate`: a small certificate authority, for institutions that do not use one of their own.
//!
//! Its files `ca.pem` and `ca.key` lie beside the node's certificate. Clients trust `ca.pem`, so a renewal does not concern them.
//! A renewed authority keeps its name and key, so its old and new certificates vouch for the same certificates.

use super::copying::{self, at};
use super::token::{self, Grant};
use crate::output::say;
use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;
use syndic_api::access::credentials::Proof;
use syndic_api::access::{inspect_certificate, real_time};
use syndic_api_schema::time_text::duration;
use syndic_node_core::config::Config;
use syndic_node_core::process::run_error::{RunError, said};
use syndic_types::time_text::utc;

const DAY: u64 = 24 * 60 * 60 * 1000;
/// How long the node's certificate is valid unless the operator says otherwise, in milliseconds.
pub(super) const VALIDITY_DEFAULT: u64 = 365 * DAY;
const AUTHORITY_VALIDITY: u64 = 10 * 365 * DAY;
/// A certificate is dated back so far, for clients whose clocks are behind.
const BACKDATED: u64 = 60 * 60 * 1000;

/// The subcommands of `syndic-node certificate`.
#[derive(Debug, clap::Subcommand)]
pub enum Certificate {
    /// Create or renew the node's TLS certificate. The first time, also create the authority that signs it.
    New {
        /// A DNS name or IP address under which clients reach the node. Can be repeated.
        #[arg(long = "host", required = true, value_delimiter = ',', value_parser = host)]
        hosts: Vec<String>,
        /// How long it is valid.
        #[arg(long, default_value = "365d", value_name = "TIME", value_parser = duration)]
        expires: u64,
    },
    /// Create a client certificate and give it a role. Revoke it with `syndic-node token revoke`.
    Client {
        #[command(flatten)]
        grant: Grant,
        /// The file for the certificate and its private key. An existing file is never overwritten.
        #[arg(long, value_name = "FILE")]
        out: PathBuf,
    },
}

pub(super) fn host(text: &str) -> Result<String, String> {
    let is_name = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.*".contains(&byte));
    if is_name || text.parse::<std::net::IpAddr>().is_ok() {
        return Ok(text.to_owned());
    }
    Err("expected a DNS name or an IP address, without a scheme or port".to_owned())
}

/// Runs a subcommand.
///
/// # Errors
/// A file is in the way, or can't be read or written.
pub fn execute(config: &Config, command: &Certificate) -> Result<(), RunError> {
    match command {
        Certificate::New { hosts, expires } => {
            create(config, hosts, *expires)?;
            say!("a running node uses it after SIGHUP: systemctl reload syndic-node");
            Ok(())
        }
        Certificate::Client { grant, out } => {
            if out.exists() {
                return Err(said(format!("{} exists: choose another file", out.display())));
            }
            // Unique, so that a revoked certificate stays revoked when its credential's name is used again.
            let serial = hex::encode(syndic_node_core::process::entropy::bytes::<6>().map_err(said)?);
            let name = format!("{}-{serial}", grant.name.chars().take(50).collect::<String>());
            let key = KeyPair::generate().map_err(said)?;
            let mut parameters = parameters(&name, Vec::new(), grant.expires)?;
            parameters.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
            let certificate = parameters.signed_by(&key, &authority(config, grant.expires)?).map_err(said)?;
            write(out, &(certificate.pem() + &key.serialize_pem()), 0o600)?;
            token::register(config, grant, Proof::CertificateName(name))
                .inspect_err(|_| drop(std::fs::remove_file(out)))?;
            say!("wrote the certificate and its private key to {}; use it with --client-certificate", out.display());
            Ok(())
        }
    }
}

/// Issues the node's certificate. A renewal keeps the key, so that one file changes and a reload never sees half of it.
pub(super) fn create(config: &Config, hosts: &[String], validity: u64) -> Result<(), RunError> {
    let files = &config.access.certificate;
    if files.chain.exists() && !beside(config, "ca.key").exists() {
        return Err(said(format!(
            "{} was not created by this command: renew it where it was issued, or move it aside",
            files.chain.display()
        )));
    }
    let (issuer, key) = (authority(config, validity)?, key_at(&files.key)?);
    let mut parameters = parameters(&format!("Syndic node of {}", config.institution), hosts.to_vec(), validity)?;
    parameters.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    write(&files.chain, &parameters.signed_by(&key, &issuer).map_err(said)?.pem(), 0o644)?;
    let until = utc(real_time().saturating_add(validity));
    say!("created the TLS certificate {} for {}, valid until {until}", files.chain.display(), hosts.join(", "));
    say!("clients trust it with --ca {}", beside(config, "ca.pem").display());
    Ok(())
}

/// Creates the authority, unless it exists.
pub(super) fn create_authority(config: &Config) -> Result<(), RunError> {
    authority(config, VALIDITY_DEFAULT).map(drop)
}

fn beside(config: &Config, name: &str) -> PathBuf {
    config.access.certificate.chain.with_file_name(name)
}

/// Renews the authority for ten years. Internal to Syndic's crates.
///
/// # Errors
/// There is no authority that these commands created, or its files can't be used.
#[doc(hidden)]
pub fn renew_authority(config: &Config) -> Result<(), RunError> {
    let (certificate, key_file) = (beside(config, "ca.pem"), beside(config, "ca.key"));
    if !key_file.exists() {
        return Err(said(format!(
            "{} is missing: restore it, or renew the CA where it was created; if this node never had a CA, \
             `syndic-node certificate new` creates one",
            key_file.display()
        )));
    }
    if certificate.exists() && inspect_certificate(&certificate).map_err(said)?.names != [authority_name(config)] {
        return Err(said(format!(
            "{} was not created by `syndic-node certificate`: renew it where it was issued",
            certificate.display()
        )));
    }
    let renewed = authority_parameters(config)?.self_signed(&key_at(&key_file)?).map_err(said)?;
    write(&certificate, &renewed.pem(), 0o644)?;
    let until = utc(real_time().saturating_add(AUTHORITY_VALIDITY));
    say!("renewed {}, valid until {until}; the certificates that it has issued stay valid", certificate.display());
    say!("reload the node, and give the file to every client before its present copy expires");
    Ok(())
}

fn authority_name(config: &Config) -> String {
    format!("Syndic CA of {}", config.institution)
}

fn authority_parameters(config: &Config) -> Result<CertificateParams, RunError> {
    let mut parameters = parameters(&authority_name(config), Vec::new(), AUTHORITY_VALIDITY)?;
    parameters.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    parameters.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    Ok(parameters)
}

/// The authority that is to issue a certificate for some time. It is created if it does not exist.
fn authority(config: &Config, validity: u64) -> Result<Issuer<'static, KeyPair>, RunError> {
    let (certificate, key_file) = (beside(config, "ca.pem"), beside(config, "ca.key"));
    if certificate.exists() && !key_file.exists() {
        return Err(said(format!(
            "{} is missing: without it, {} can issue nothing",
            key_file.display(),
            certificate.display()
        )));
    }
    let (key, parameters) = (key_at(&key_file)?, authority_parameters(config)?);
    if !certificate.exists() {
        write(&certificate, &parameters.self_signed(&key).map_err(said)?.pem(), 0o644)?;
    } else if let Some(warning) = outliving(&certificate, validity)? {
        eprintln!("warning: {warning}");
    }
    Ok(Issuer::new(parameters, key))
}

/// A warning if a new certificate would outlive the authority; an error if that has expired.
fn outliving(authority: &Path, validity: u64) -> Result<Option<String>, RunError> {
    const RENEW: &str = "run `syndic-node renew-ca`, and give the renewed file to the clients";
    let (expires, path) = (inspect_certificate(authority).map_err(said)?.expires, authority.display());
    match expires.since(real_time()) {
        0 => Err(said(format!("the CA {path} expired at {}: {RENEW}", utc(expires)))),
        left => Ok((left < validity).then(|| {
            format!(
                "the CA {path} expires at {}, and clients refuse this certificate from then on: {RENEW}",
                utc(expires)
            )
        })),
    }
}

fn parameters(name: &str, hosts: Vec<String>, validity: u64) -> Result<CertificateParams, RunError> {
    if validity > AUTHORITY_VALIDITY {
        return Err(said("--expires: a certificate can be valid for at most 3650 days"));
    }
    let mut parameters = CertificateParams::new(hosts).map_err(said)?;
    let time = |milliseconds: u64| rcgen::date_time_ymd(1970, 1, 1) + Duration::from_secs(milliseconds / 1000);
    parameters.not_before = time(real_time().saturating_sub(BACKDATED).get());
    parameters.not_after = time(real_time().saturating_add(validity).get());
    parameters.distinguished_name = DistinguishedName::new();
    parameters.distinguished_name.push(DnType::CommonName, name);
    parameters.key_usages = vec![KeyUsagePurpose::DigitalSignature];
    parameters.use_authority_key_identifier_extension = true;
    // A renewal has the same key, from which the serial number would otherwise be derived.
    let serial = syndic_node_core::process::entropy::bytes::<16>().map_err(said)?;
    parameters.serial_number = Some(rcgen::SerialNumber::from_slice(&serial));
    Ok(parameters)
}

/// The key in a file, which is created if it does not exist.
fn key_at(path: &Path) -> Result<KeyPair, RunError> {
    if path.exists() {
        let text = std::fs::read_to_string(path).map_err(at(path))?;
        return KeyPair::from_pem(&text).map_err(|error| said(format!("{}: {error}", path.display())));
    }
    let key = KeyPair::generate().map_err(said)?;
    write(path, &key.serialize_pem(), 0o600).map(|()| key)
}

/// Replaces a file at once and durably.
fn write(path: &Path, text: &str, mode: u32) -> Result<(), RunError> {
    let directory = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    std::fs::create_dir_all(directory).map_err(at(directory))?;
    let mut next = path.as_os_str().to_owned();
    next.push(".new");
    let _ = std::fs::remove_file(&next);
    let mut file = std::fs::OpenOptions::new().write(true).create_new(true).mode(mode).open(&next).map_err(at(path))?;
    file.write_all(text.as_bytes()).and_then(|()| file.sync_all()).map_err(at(path))?;
    std::fs::rename(&next, path).map_err(at(path))?;
    copying::sync(directory)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::check_config;
    use syndic_api::access::Access;
    use syndic_node_core::testing::found;

    /// A node whose metrics listener has TLS.
    fn node(directory: &Path) -> Config {
        found(directory);
        let flags = [("metrics".to_owned(), "https://127.0.0.1:0".to_owned())];
        let config = Config::load(&directory.join("AB/node.toml"), std::iter::empty(), &flags).unwrap();
        create(&config, &["localhost".to_owned()], VALIDITY_DEFAULT).unwrap();
        config
    }

    /// Signs a certificate for the key in a file, valid between two years.
    fn issue(file: &Path, key: &Path, mut parameters: CertificateParams, (from, until): (i32, i32)) {
        (parameters.not_before, parameters.not_after) =
            (rcgen::date_time_ymd(from, 1, 1), rcgen::date_time_ymd(until, 1, 1));
        write(file, &parameters.self_signed(&key_at(key).unwrap()).unwrap().pem(), 0o644).unwrap();
    }

    #[test]
    fn a_certificate_that_is_not_valid_now_fails_the_check_and_never_replaces_one_that_is() {
        let directory = tempfile::tempdir().unwrap();
        let config = node(directory.path());
        let (access, files) = (Access::load_for(&config).unwrap(), &config.access.certificate);
        let expiries = access.certificate_expiries();
        check_config::execute(&config).unwrap();
        for (years, expected) in [((2001, 2002), "expired at"), ((2201, 2202), "is not valid before")] {
            issue(&files.chain, &files.key, parameters("node", Vec::new(), DAY).unwrap(), years);
            assert!(access.reload(&config.access).unwrap_err().to_string().contains(expected));
            assert!(check_config::execute(&config).unwrap_err().to_string().contains(expected));
            assert_eq!(access.certificate_expiries(), expiries);
            // A node that starts with it warns, and can still reload its other settings.
            let started = Access::load_for(&config).unwrap();
            started.reload(&config.access).unwrap();
            assert!(started.warnings().iter().any(|(_, text)| text.contains(expected)));
        }
    }

    #[test]
    fn an_expired_authority_issues_nothing_until_it_is_renewed_with_the_same_key() {
        let directory = tempfile::tempdir().unwrap();
        let config = node(directory.path());
        let (certificate, key) = (beside(&config, "ca.pem"), beside(&config, "ca.key"));
        let secret = std::fs::read(&key).unwrap();
        assert_eq!(outliving(&certificate, DAY).unwrap(), None);
        assert!(outliving(&certificate, AUTHORITY_VALIDITY + DAY).unwrap().unwrap().contains("renew-ca"));
        issue(&certificate, &key, authority_parameters(&config).unwrap(), (2001, 2002));
        let renew_certificate = || create(&config, &["localhost".to_owned()], DAY);
        assert!(renew_certificate().unwrap_err().to_string().contains("renew-ca"));
        renew_authority(&config).unwrap();
        renew_certificate().unwrap();
        assert_eq!(std::fs::read(&key).unwrap(), secret);
        let expires = inspect_certificate(&certificate).unwrap().expires;
        assert_eq!(Access::load_for(&config).unwrap().authority_expiries(), [("node", expires)]);
    }
}
