//! The table `[private]` of the gateway's configuration.

use crate::connection::NodeAccess;
use serde::Deserialize;
use std::path::{Path, PathBuf};

/// How a gateway reaches its bank's private ledger.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PrivateConfig {
    /// The URLs of the private ledger's nodes. They must keep the full history.
    pub nodes: Vec<String>,
    /// The file of an API token with the role `submitter` and the scope `all`.
    pub token_file: Option<PathBuf>,
    /// The CA certificates of the nodes, if the system does not trust them.
    pub ca: Option<PathBuf>,
    /// A client certificate with its key, instead of a token.
    pub client_certificate: Option<PathBuf>,
    /// The key of the position, suspense and proxy accounts, which is also the operator key of the other banks.
    pub key_file: PathBuf,
    /// A CSV file with the customers' names and addresses.
    pub customers_file: Option<PathBuf>,
}

impl PrivateConfig {
    /// Makes its paths relative to a directory.
    #[must_use]
    pub fn resolve(self, directory: &Path) -> Self {
        let resolve = |path: PathBuf| directory.join(path);
        Self {
            nodes: self.nodes,
            token_file: self.token_file.map(resolve),
            ca: self.ca.map(resolve),
            client_certificate: self.client_certificate.map(resolve),
            key_file: resolve(self.key_file),
            customers_file: self.customers_file.map(resolve),
        }
    }

    pub(crate) fn access(&self) -> NodeAccess {
        let Self { nodes, token_file, ca, client_certificate, .. } = self.clone();
        NodeAccess { nodes, token_file, ca, client_certificate }
    }
}
