//! `syndic-node certificate`: a small certificate authority, for institutions that do not use one of their own.
//!
//! Its files `ca.pem` and `ca.key` lie beside the node's certificate. Clients trust `ca.pem`, so a renewal does not concern them.

use super::copying::{self, at};
use super::token::{self, Grant};
use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose,
};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;
use syndic_api::access::credentials::Proof;
use syndic_api::access::real_time;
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
            println!("a running node uses it after SIGHUP: systemctl reload syndic-node");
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
            let certificate = parameters.signed_by(&key, &authority(config)?).map_err(said)?;
            write(out, &(certificate.pem() + &key.serialize_pem()), 0o600)?;
            token::register(config, grant, Proof::CertificateName(name))
                .inspect_err(|_| drop(std::fs::remove_file(out)))?;
            println!(
                "wrote the certificate and its private key to {}; use it with --client-certificate",
                out.display()
            );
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
    let (issuer, key) = (authority(config)?, key_at(&files.key)?);
    let mut parameters = parameters(&format!("Syndic node of {}", config.institution), hosts.to_vec(), validity)?;
    parameters.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    write(&files.chain, &parameters.signed_by(&key, &issuer).map_err(said)?.pem(), 0o644)?;
    let until = utc(real_time().saturating_add(validity));
    println!("created the TLS certificate {} for {}, valid until {until}", files.chain.display(), hosts.join(", "));
    println!("clients trust it with --ca {}", beside(config, "ca.pem").display());
    Ok(())
}

fn beside(config: &Config, name: &str) -> PathBuf {
    config.access.certificate.chain.with_file_name(name)
}

/// The authority, which is created if it does not exist.
fn authority(config: &Config) -> Result<Issuer<'static, KeyPair>, RunError> {
    let (certificate, key_file) = (beside(config, "ca.pem"), beside(config, "ca.key"));
    if certificate.exists() && !key_file.exists() {
        return Err(said(format!(
            "{} is missing: without it, {} can issue nothing",
            key_file.display(),
            certificate.display()
        )));
    }
    let key = key_at(&key_file)?;
    let mut parameters = parameters(&format!("Syndic CA of {}", config.institution), Vec::new(), AUTHORITY_VALIDITY)?;
    parameters.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    parameters.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    if !certificate.exists() {
        write(&certificate, &parameters.self_signed(&key).map_err(said)?.pem(), 0o644)?;
    }
    Ok(Issuer::new(parameters, key))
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
