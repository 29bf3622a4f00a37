//! Certificates in PEM files: their names, and whether they are valid at a given time.

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use std::path::{Path, PathBuf};
use syndic_types::numbers::Timestamp;
use syndic_types::time_text::utc;
use x509_parser::certificate::X509Certificate;
use x509_parser::extensions::GeneralName;
use x509_parser::time::ASN1Time;

/// What a certificate says.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CertificateFacts {
    /// Its common names and DNS names.
    pub names: Vec<String>,
    /// When it expires.
    pub expires: Timestamp,
}

fn parse(certificate: &[u8]) -> Result<X509Certificate<'_>, String> {
    let parsed = x509_parser::parse_x509_certificate(certificate);
    parsed.map(|(_, parsed)| parsed).map_err(|error| format!("invalid certificate: {error}"))
}

fn timestamp(time: ASN1Time) -> Timestamp {
    Timestamp::new(u64::try_from(time.timestamp()).unwrap_or_default().saturating_mul(1000))
}

/// The common names and DNS names of a certificate.
pub(super) fn names_of(certificate: &[u8]) -> Result<Vec<String>, String> {
    let parsed = parse(certificate)?;
    let common = parsed.subject().iter_common_name().filter_map(|name| name.as_str().ok());
    let alternatives = parsed.subject_alternative_name().ok().flatten();
    let dns = alternatives.iter().flat_map(|names| &names.value.general_names).filter_map(|name| match name {
        GeneralName::DNSName(name) => Some(*name),
        _ => None,
    });
    let names = common.chain(dns).map(str::to_owned).collect();
    Ok(names)
}

/// The names of the first certificate in a PEM file, and the earliest expiry of all that it contains.
///
/// # Errors
/// The file can't be read, or holds no certificate.
pub fn inspect_certificate(path: &Path) -> Result<CertificateFacts, String> {
    let file = PemFile::read(path)?;
    let names = file.certificates.first().map(|first| names_of(first)).transpose()?;
    Ok(CertificateFacts { names: names.unwrap_or_default(), expires: file.expires() })
}

/// The certificates of a file; at least one.
#[derive(Clone)]
pub(super) struct PemFile {
    path: PathBuf,
    pub(super) certificates: Vec<CertificateDer<'static>>,
    /// From when and until when each is valid.
    periods: Vec<(Timestamp, Timestamp)>,
}

impl PemFile {
    pub(super) fn read(path: &Path) -> Result<Self, String> {
        Self::read_filtered(path, |_| true)
    }

    /// Reads a list of authorities and skips the malformed ones, which a bundle of many may contain.
    pub(super) fn read_authorities(path: &Path) -> Result<Self, String> {
        Self::read_filtered(path, |certificate| parse(certificate).is_ok())
    }

    fn read_filtered(path: &Path, is_wanted: fn(&[u8]) -> bool) -> Result<Self, String> {
        let failed = |reason: String| format!("{}: {reason}", path.display());
        let found = CertificateDer::pem_file_iter(path).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let mut certificates = found.map_err(|error| failed(error.to_string()))?;
        certificates.retain(|certificate| is_wanted(certificate.as_ref()));
        if certificates.is_empty() {
            return Err(failed("the file contains no certificate in PEM form".to_owned()));
        }
        let mut periods = Vec::new();
        for certificate in &certificates {
            let parsed = parse(certificate).map_err(failed)?;
            periods.push((timestamp(parsed.validity().not_before), timestamp(parsed.validity().not_after)));
        }
        Ok(Self { path: path.to_owned(), certificates, periods })
    }

    /// The earliest expiry.
    pub(super) fn expires(&self) -> Timestamp {
        self.periods.iter().map(|(_, until)| *until).min().unwrap_or_default()
    }

    fn faults(&self, now: Timestamp) -> impl Iterator<Item = String> + '_ {
        let path = self.path.display();
        self.periods.iter().filter_map(move |&(from, until)| {
            if until < now {
                Some(format!("{path} expired at {}: renew it, and reload the node", utc(until)))
            } else if now < from {
                Some(format!("{path} is not valid before {}: check the clock, or use it after that time", utc(from)))
            } else {
                None
            }
        })
    }

    /// Why it is unusable as a chain, in which every certificate must be valid.
    pub(super) fn chain_fault(&self, now: Timestamp) -> Option<String> {
        self.faults(now).next().map(|fault| format!("the TLS certificate {fault}"))
    }

    /// Why it is unusable as a list of authorities, of which one must be valid.
    pub(super) fn authority_fault(&self, now: Timestamp) -> Option<String> {
        let is_unusable = self.faults(now).count() == self.periods.len();
        self.faults(now).next().filter(|_| is_unusable).map(|fault| format!("the CA certificate {fault}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chain_needs_every_certificate_to_be_valid_and_a_list_of_authorities_needs_one() {
        let periods = [(10, 30), (20, 40)].map(|(from, until)| (Timestamp::new(from), Timestamp::new(until)));
        let file = PemFile { path: "a.pem".into(), certificates: Vec::new(), periods: periods.to_vec() };
        let times = [5, 15, 25, 35, 45].map(Timestamp::new);
        assert_eq!(times.map(|now| file.chain_fault(now).is_none()), [false, false, true, false, false]);
        assert_eq!(times.map(|now| file.authority_fault(now).is_none()), [false, true, true, true, false]);
        assert!(file.chain_fault(times[0]).unwrap().contains("a.pem is not valid before"));
        assert!(file.chain_fault(times[4]).unwrap().contains("a.pem expired at"));
    }

    #[test]
    fn a_malformed_certificate_is_skipped_among_authorities_but_not_in_a_chain() {
        let bundle = concat!(
            "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
            "-----BEGIN CERTIFICATE-----\n",
            "MIIBCjCBvaADAgECAhQNyrCaJLZAAsRyiS1zCobh+j/UJDAFBgMrZXAwDTELMAkG\n",
            "A1UEAwwCY2EwHhcNMjYxMjI5MTcyNzE5WhcNMjYxMjMwMTcyNzE5WjANMQswCQYD\n",
            "VQQDDAJjYTAqMAUGAytlcAMhAKh1PthuouPqDXIUNUUrXkO3XOH/7rbBH8b3VuOv\n",
            "CYYxoy8wLTAMBgNVHRMEBTADAQH/MB0GA1UdDgQWBBRqypGmwnoK3W5taj9KGkTO\n",
            "6wp0ejAFBgMrZXADQQBFD46SZA8SpVbki7Id1/4GvSl34V9aO6lpCBii0j2+6vuv\n",
            "cVx8VEhrStJZ/9pYuHKhLvWYmMw10F4tE0jrarMA\n",
            "-----END CERTIFICATE-----\n",
        );
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), bundle).unwrap();
        assert_eq!(PemFile::read_authorities(file.path()).unwrap().certificates.len(), 1);
        assert!(PemFile::read(file.path()).is_err_and(|error| error.contains("invalid certificate")));
    }
}
