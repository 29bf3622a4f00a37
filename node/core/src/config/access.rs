//! The listeners of a node, and what protects them.
//!
//! No combination of keys gives an API beyond loopback without TLS and credentials.

use super::{ConfigError, Values};
use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};

/// An address to listen on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Endpoint {
    /// The IP address and port.
    pub address: SocketAddr,
    /// Whether it uses TLS. An API endpoint with TLS also requires credentials.
    pub has_tls: bool,
}

impl fmt::Display for Endpoint {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}://{}", if self.has_tls { "https" } else { "http" }, self.address)
    }
}

/// A certificate chain and its private key, both in PEM files.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CertificateFiles {
    /// The chain, beginning with the server's own certificate.
    pub chain: PathBuf,
    /// The key.
    pub key: PathBuf,
}

/// The public listener.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicConfig {
    /// Where it listens.
    pub endpoint: Endpoint,
    /// Where visitors reach it, without a slash at the end.
    pub url: String,
    /// The proxies that are believed about a visitor's address.
    pub proxies: Vec<IpAddr>,
    /// Requests per second and visitor; 0 for no limit.
    pub rate_limit: u32,
    /// Transactions per second of all visitors together; 0 for no limit.
    pub transaction_limit: u32,
    /// What it presents if it uses TLS.
    pub certificate: CertificateFiles,
}

impl PublicConfig {
    /// The path of [`Self::url`], such as `/ledger`; empty if it has none.
    pub fn prefix(&self) -> &str {
        path_of(&self.url)
    }
}

/// An OpenID Connect provider.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OidcConfig {
    /// Its issuer URL.
    pub issuer: String,
    /// What its tokens must be meant for.
    pub audience: String,
    /// The certificates to trust instead of the system's.
    pub ca: Option<PathBuf>,
    /// The claim with the role.
    pub role_claim: String,
    /// The claim with the scope.
    pub scope_claim: String,
}

/// Who can reach a node. The default has no listeners.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct AccessConfig {
    /// The API's endpoints; at least one.
    pub api: Vec<Endpoint>,
    /// The gRPC listener. It is protected like the API.
    pub grpc: Option<Endpoint>,
    /// The public listener.
    pub public: Option<PublicConfig>,
    /// The metrics listener.
    pub metrics: Option<Endpoint>,
    /// What the API and the metrics listener present.
    pub certificate: CertificateFiles,
    /// Who issues client certificates.
    pub client_ca: Option<PathBuf>,
    /// The file of tokens and client certificate names.
    pub credentials: PathBuf,
    /// Requests per second and credential; 0 for no limit.
    pub rate_limit: u32,
    /// Whose JWTs are accepted.
    pub oidc: Option<OidcConfig>,
    /// Where requests are logged.
    pub log: Option<PathBuf>,
}

impl AccessConfig {
    /// Whether some endpoint of the API requires credentials.
    pub fn is_protected(&self) -> bool {
        self.protected().is_some()
    }

    /// The first endpoint that requires credentials.
    pub fn protected(&self) -> Option<&Endpoint> {
        self.api.iter().chain(&self.grpc).find(|endpoint| endpoint.has_tls)
    }
}

impl Values {
    pub(super) fn access(&self, directory: &Path) -> Result<AccessConfig, ConfigError> {
        let path = |name: &str| self.parse(name, |text| Ok(directory.join(text)));
        let optional_path = |name: &str| self.parse(name, |text| Ok((!text.is_empty()).then(|| directory.join(text))));
        let text = |name: &str| self.parse(name, |text| Ok(text.to_owned()));
        let rate = |name: &str| {
            self.parse(name, |text| text.parse().map_err(|_| "expected a number of requests per second".to_owned()))
        };
        let certificate = CertificateFiles { chain: path("tls_certificate")?, key: path("tls_key")? };
        let public = match self.parse("public", |text| optional(text, |text| endpoint(text, true)))? {
            None => None,
            Some(endpoint) => Some(PublicConfig {
                endpoint,
                url: self.parse("public_url", public_url)?,
                proxies: self.parse("public_proxies", |text| {
                    let address = |item: &str| item.parse().map_err(|_| format!("{item:?} is not an IP address"));
                    items(text).map(address).collect()
                })?,
                rate_limit: rate("public_rate_limit")?,
                transaction_limit: rate("public_transaction_limit")?,
                certificate: match optional_path("public_tls_certificate")? {
                    None => certificate.clone(),
                    Some(chain) => {
                        let key = self.parse("public_tls_key", |text| required(text, "public_tls_certificate"))?;
                        CertificateFiles { chain, key: directory.join(key) }
                    }
                },
            }),
        };
        let oidc = match self.parse("oidc_issuer", |text| optional(text, issuer))? {
            None => None,
            Some(issuer) => Some(OidcConfig {
                issuer,
                audience: self.parse("oidc_audience", |text| required(text, "oidc_issuer"))?,
                ca: optional_path("oidc_ca")?,
                role_claim: text("oidc_role_claim")?,
                scope_claim: text("oidc_scope_claim")?,
            }),
        };
        Ok(AccessConfig {
            api: self.parse("api", api)?,
            grpc: self.parse("grpc", |text| optional(text, api_endpoint))?,
            public,
            metrics: self.parse("metrics", |text| optional(text, |text| endpoint(text, false)))?,
            certificate,
            client_ca: optional_path("tls_client_ca")?,
            credentials: path("credentials")?,
            rate_limit: rate("rate_limit")?,
            oidc,
            log: match text("access_log")?.as_str() {
                "off" | "false" | "" => None,
                "on" | "true" => Some(path("data")?.join("access.log")),
                other => Some(directory.join(other)),
            },
        })
    }
}

fn items(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').map(str::trim).filter(|item| !item.is_empty())
}

fn optional<T>(text: &str, read: impl Fn(&str) -> Result<T, String>) -> Result<Option<T>, String> {
    (!text.is_empty()).then(|| read(text)).transpose()
}

fn required(text: &str, by: &str) -> Result<String, String> {
    if text.is_empty() { Err(format!("it is required when `{by}` is set")) } else { Ok(text.to_owned()) }
}

/// Reads `[http://|https://]ADDRESS:PORT`. Without a scheme, loopback has no TLS.
fn endpoint(text: &str, has_tls_beyond_loopback: bool) -> Result<Endpoint, String> {
    let (scheme, address) = text.split_once("://").map_or((None, text), |(scheme, rest)| (Some(scheme), rest));
    let address: SocketAddr =
        address.parse().map_err(|_| "expected an IP address and port, such as 127.0.0.1:7100".to_owned())?;
    let has_tls = match scheme {
        None => has_tls_beyond_loopback && !address.ip().is_loopback(),
        Some("https") => true,
        Some("http") => false,
        Some(_) => return Err("expected http:// or https:// in front of the address, or neither".to_owned()),
    };
    Ok(Endpoint { address, has_tls })
}

fn api(text: &str) -> Result<Vec<Endpoint>, String> {
    text.split(',').map(|item| api_endpoint(item.trim())).collect()
}

fn api_endpoint(text: &str) -> Result<Endpoint, String> {
    match endpoint(text, true)? {
        open if !open.has_tls && !open.address.ip().is_loopback() => {
            Err(format!("{open} is not a loopback address, so it must use TLS: remove `http://`"))
        }
        endpoint => Ok(endpoint),
    }
}

fn path_of(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    rest.find('/').and_then(|slash| rest.get(slash..)).unwrap_or_default()
}

fn public_url(text: &str) -> Result<String, String> {
    let url = required(text.trim_end_matches('/'), "public")?;
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~/:[]".contains(&byte);
    if rest.is_empty() || rest.starts_with('/') || !rest.bytes().all(is_plain) {
        return Err("expected a URL without a query, such as https://pay.example or https://bank.example/ledger".into());
    }
    match path_of(&url).split('/').nth(1) {
        Some(first @ ("v1" | "pages")) => {
            Err(format!("the path cannot begin with /{first}, which the node uses itself"))
        }
        _ => Ok(url),
    }
}

fn issuer(text: &str) -> Result<String, String> {
    if is_secure_url(text) { Ok(text.to_owned()) } else { Err("expected an https:// URL".to_owned()) }
}

/// Whether nobody on the network can change what a URL returns: it uses TLS, or names a loopback address.
pub fn is_secure_url(url: &str) -> bool {
    let authority = url.strip_prefix("http://").and_then(|rest| rest.split('/').next());
    let address = authority.and_then(|authority| authority.parse::<SocketAddr>().ok());
    url.starts_with("https://") || address.is_some_and(|address| address.ip().is_loopback())
}

#[cfg(test)]
mod tests {
    use crate::config::Config;
    use std::path::Path;

    fn read(lines: &str) -> Result<super::AccessConfig, String> {
        let config = Config::parse(Path::new("/n/node.toml"), &format!("institution = \"YZ\"\n{lines}"));
        config.map(|config| config.access).map_err(|error| error.to_string())
    }

    #[test]
    fn only_loopback_goes_without_tls_unless_the_scheme_says_otherwise() {
        let access = read(
            "api = \"127.0.0.1:1, 0.0.0.0:2,https://[::1]:3\"\nmetrics = \"10.0.0.1:4\"\npublic = \"10.0.0.1:5\"\n\
             public_url = \"https://bank.example/ledger/\"",
        )
        .unwrap();
        let public = access.public.as_ref().unwrap();
        let all: Vec<String> =
            access.api.iter().chain(&access.metrics).chain([&public.endpoint]).map(ToString::to_string).collect();
        assert_eq!(
            all,
            ["http://127.0.0.1:1", "https://0.0.0.0:2", "https://[::1]:3", "http://10.0.0.1:4", "https://10.0.0.1:5"]
        );
        assert_eq!((public.url.as_str(), public.prefix()), ("https://bank.example/ledger", "/ledger"));
        assert!(access.is_protected() && !read("").unwrap().is_protected());
    }

    #[test]
    fn what_would_leave_a_listener_open_or_useless_is_refused() {
        for (lines, expected) in [
            ("api = \"http://10.0.0.1:1\"", "must use TLS"),
            ("grpc = \"http://10.0.0.1:1\"", "must use TLS"),
            ("api = \"\"", "expected an IP address"),
            ("public = \"127.0.0.1:1\"", "required when `public` is set"),
            ("public = \"127.0.0.1:1\"\npublic_url = \"pay.example\"", "expected a URL"),
            ("public = \"127.0.0.1:1\"\npublic_url = \"https://x/v1\"", "cannot begin with /v1"),
            ("oidc_issuer = \"http://id.example\"", "https://"),
            ("oidc_issuer = \"http://127.0.0.1:80@id.example\"", "https://"),
            ("oidc_issuer = \"https://id.example\"", "`oidc_audience`"),
        ] {
            let error = read(lines).unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
    }
}
