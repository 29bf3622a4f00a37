//! Addresses of nodes. A user name and password in a URL are sent to that node and appear nowhere else.

use super::ClientError;
use std::collections::BTreeMap;
use std::fmt;

/// The URLs as given, by the form that is shown.
pub(super) struct Credentials(BTreeMap<String, String>);

impl Credentials {
    pub(super) fn of(urls: &[String]) -> Self {
        Self(urls.iter().filter_map(|url| Some((base(url).ok()?, url.trim_end_matches('/').to_owned()))).collect())
    }

    /// The URL of a request. The HTTP library turns its user information into an `Authorization` header.
    pub(super) fn target(&self, node: &str, route: &str) -> String {
        format!("{}{route}", self.0.get(node).map_or(node, String::as_str))
    }
}

impl fmt::Debug for Credentials {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Credentials")
    }
}

/// A node's address without user information and without a slash at its end.
pub(crate) fn base(url: &str) -> Result<String, ClientError> {
    let trimmed = url.trim_end_matches('/');
    let rest = trimmed.strip_prefix("http://").or_else(|| trimmed.strip_prefix("https://"));
    match reqwest::Url::parse(trimmed) {
        Ok(parsed) if rest.is_some_and(|rest| !rest.is_empty()) => {
            let has_user = !parsed.username().is_empty() || parsed.password().is_some();
            Ok(if has_user { without_user(trimmed) } else { trimmed.to_owned() })
        }
        _ => Err(ClientError::Address { url: without_user(url) }),
    }
}

/// Works on any text, since a mistyped URL holds a password too.
fn without_user(url: &str) -> String {
    let Some((before, host)) = url.rsplit_once('@') else { return url.to_owned() };
    before.split_once("://").map_or_else(|| host.to_owned(), |(scheme, _)| format!("{scheme}://{host}"))
}

#[cfg(test)]
mod tests {
    use crate::client::Client;

    #[test]
    fn an_address_needs_a_scheme_and_a_host() {
        for good in ["http://127.0.0.1:7100", "http://127.0.0.1:7100/", "https://node.example"] {
            assert!(Client::new(good).is_ok(), "{good}");
        }
        for bad in ["", "127.0.0.1:7100", "ftp://x", "http://", "http://a b"] {
            assert!(Client::new(bad).is_err(), "{bad}");
        }
    }

    #[tokio::test]
    async fn a_password_is_sent_and_never_shown() {
        let client = Client::new("http://ann:secret@127.0.0.1:1/").unwrap();
        assert_eq!(client.node(), "http://127.0.0.1:1");
        let request = client.http.get(client.credentials.target(client.node(), "/v1/status")).build().unwrap();
        assert_eq!(request.headers()["authorization"], "Basic YW5uOnNlY3JldA==");
        let mut shown = format!("{client:?} {}", client.status().await.unwrap_err());
        for bad in ["ann:secret@127.0.0.1:1", "ftp://ann:secret@x", "http://ann:secret@a b", "http://ann:se/secret@x"] {
            shown += &Client::new(bad).unwrap_err().to_string();
        }
        assert!(!shown.contains("secret"), "{shown}");
    }
}
