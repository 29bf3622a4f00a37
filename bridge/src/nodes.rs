//! The nodes to follow, and the credentials for them.

use crate::config::{Config, read_text};
use crate::error::{Context, Error};
use std::path::PathBuf;
use syndic_client::client::{Client, ClientOptions};

#[derive(Clone)]
pub(crate) struct Nodes {
    urls: Vec<String>,
    token_file: Option<PathBuf>,
    ca: Option<PathBuf>,
    certificate: Option<PathBuf>,
}

impl Nodes {
    pub(crate) fn of(config: &Config) -> Result<Self, Error> {
        let (urls, token_file) = (config.nodes.clone(), config.token_file.clone());
        let nodes = Self { urls, token_file, ca: config.ca.clone(), certificate: config.client_certificate.clone() };
        (0..nodes.count()).try_for_each(|turn| nodes.client(turn).map(drop))?;
        Ok(nodes)
    }

    pub(crate) const fn count(&self) -> usize {
        self.urls.len()
    }

    /// A client of the node whose turn it is. The credentials are read again, so they can be replaced while the bridge runs.
    pub(crate) fn client(&self, turn: usize) -> Result<Client, Error> {
        let url = self.urls.get(turn % self.count()).ok_or_else(|| Error::new("there is no node"))?;
        let mut options = ClientOptions::default();
        if let Some(path) = &self.token_file {
            options = options.token(url, &read_text(path)?).context("token_file")?;
        }
        if let Some(path) = &self.ca {
            options = options.ca(read_text(path)?.into());
        }
        if let Some(path) = &self.certificate {
            options = options.client_certificate(read_text(path)?.into());
        }
        Client::with_options(std::slice::from_ref(url), options).context("nodes")
    }
}
