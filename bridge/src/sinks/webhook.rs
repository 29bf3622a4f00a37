//! Webhooks, signed by the Standard Webhooks scheme. An event is retried until the receiver answers with a 2xx status.
//!
//! Requests go to the configured URL only: no redirect is followed and no proxy is used.

use super::{Backoff, Sink, resume_from_file};
use crate::cloud_event::{CloudEvent, Filter, MEDIA_TYPE};
use crate::config::{WebhookConfig, read_text};
use crate::cursor::{CursorFile, Position};
use crate::error::{Context, Error};
use crate::metrics::Progress;
use futures::StreamExt;
use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::{Certificate, Url};
use standardwebhooks::{HEADER_WEBHOOK_ID, HEADER_WEBHOOK_SIGNATURE, HEADER_WEBHOOK_TIMESTAMP};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::{Duration, SystemTime};
use syndic_client::api::event::Event;
use syndic_client::client::Client;

const TIMEOUT_SECONDS_DEFAULT: u16 = 15;
const CONCURRENCY_DEFAULT: u8 = 8;
/// The scheme's shortest secret, 24 bytes, in base64.
const SECRET_CHARACTERS_MIN: usize = 32;
/// So much of an answer is read, so that its connection can be used again.
const ANSWER_BYTES_MAX: usize = 64 * 1024;
const RETRY_AFTER_SECONDS_MAX: u64 = 300;

pub(crate) struct Webhook {
    url: Url,
    http: reqwest::Client,
    /// Each signs, so that a receiver can change to a new secret without an outage.
    signers: Vec<standardwebhooks::Webhook>,
    concurrency: usize,
    filter: Filter,
    cursor: CursorFile,
}

fn checked_url(text: &str, allows_http: bool) -> Result<Url, Error> {
    let url = Url::parse(text).context("`url` is invalid")?;
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    let is_local = host == "localhost" || host.parse().is_ok_and(|address: IpAddr| address.is_loopback());
    match url.scheme() {
        "https" => Ok(url),
        "http" if is_local || allows_http => Ok(url),
        "http" => Err(Error::new("`url` would send payments unencrypted: use https://, or set `allow_http = true`")),
        _ => Err(Error::new("`url` must begin with https://")),
    }
}

fn signers(secrets: &str) -> Result<Vec<standardwebhooks::Webhook>, Error> {
    let signer = |secret: &str| {
        let is_long = secret.trim_start_matches("whsec_").len() >= SECRET_CHARACTERS_MIN;
        standardwebhooks::Webhook::new(secret).ok().filter(|_| is_long)
    };
    let signers: Option<Vec<_>> = secrets.split_whitespace().map(signer).collect();
    let expected =
        "`secret_file` must have one secret of at least 24 bytes on each line: make one with `syndic-bridge secret`";
    signers.filter(|signers| !signers.is_empty()).ok_or_else(|| Error::new(expected))
}

impl Webhook {
    pub(crate) fn new(config: &WebhookConfig, cursor: CursorFile) -> Result<Self, Error> {
        Self::configured(config, cursor).context(format_args!("webhook {}", config.name))
    }

    fn configured(config: &WebhookConfig, cursor: CursorFile) -> Result<Self, Error> {
        let timeout = config.timeout_seconds.map_or(TIMEOUT_SECONDS_DEFAULT, Into::into);
        let mut http = reqwest::Client::builder()
            .redirect(reqwest::redirect::Policy::none())
            .no_proxy()
            .timeout(Duration::from_secs(timeout.into()))
            .user_agent(concat!("syndic-bridge/", env!("CARGO_PKG_VERSION")));
        if let Some(path) = &config.ca {
            let found = Certificate::from_pem_bundle(read_text(path)?.as_bytes()).ok().filter(|all| !all.is_empty());
            http = http.tls_certs_only(found.ok_or_else(|| Error::new("`ca` has no certificate in PEM form"))?);
        } else if config.url.starts_with("http://") {
            // The system may have no CA certificates, and none is needed: redirects are not followed.
            http = http.tls_certs_only([]);
        }
        cursor.load()?;
        Ok(Self {
            url: checked_url(&config.url, config.allow_http)?,
            http: http.build().context("cannot set up TLS")?,
            signers: signers(&read_text(&config.secret_file)?)?,
            concurrency: config.concurrency.map_or(CONCURRENCY_DEFAULT, Into::into).into(),
            filter: config.filter(),
            cursor,
        })
    }

    /// One attempt. A failure comes with the pause that the receiver asked for.
    async fn post(&self, event: &CloudEvent) -> Result<(), (Error, Duration)> {
        let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs().cast_signed();
        let signatures =
            self.signers.iter().filter_map(|signer| signer.sign(&event.id, now, event.json.as_bytes()).ok());
        let request = (self.http.post(self.url.clone()).body(event.json.clone()))
            .header(CONTENT_TYPE, MEDIA_TYPE)
            .header(HEADER_WEBHOOK_ID, &event.id)
            .header(HEADER_WEBHOOK_TIMESTAMP, now)
            .header(HEADER_WEBHOOK_SIGNATURE, signatures.collect::<Vec<_>>().join(" "));
        // The URL may contain a credential, so it stays out of the log.
        let sent = request.send().await.map_err(reqwest::Error::without_url).context("no valid answer");
        let mut answer = sent.map_err(|error| (error, Duration::ZERO))?;
        if !answer.status().is_success() {
            let asked = answer.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse::<u64>().ok());
            let pause = Duration::from_secs(asked.unwrap_or_default().min(RETRY_AFTER_SECONDS_MAX));
            return Err((Error::new(format!("the receiver answered {}", answer.status())), pause));
        }
        let mut read = 0;
        while read < ANSWER_BYTES_MAX
            && let Ok(Some(chunk)) = answer.chunk().await
        {
            read += chunk.len();
        }
        Ok(())
    }

    /// Delivers the events of one account, each after the one before has arrived.
    async fn post_in_order(&self, events: Vec<CloudEvent>, progress: &Progress) {
        for event in events {
            let mut backoff = Backoff::default();
            while let Err((error, pause)) = self.post(&event).await {
                progress.failed(&Error::new(format!("event {} will be sent again: {error}", event.id)));
                tokio::join!(backoff.wait(), tokio::time::sleep(pause));
            }
            progress.delivered.inc();
        }
    }
}

impl Sink for Webhook {
    const BATCH_MAX: usize = 300;

    async fn resume(&mut self, progress: &Progress) -> Result<Option<Position>, Error> {
        resume_from_file(&self.cursor, progress).await
    }

    async fn begin(&mut self, at: &Position, _: &Client, _: &Progress) -> Result<(), Error> {
        self.cursor.store(at).await
    }

    async fn deliver(
        &mut self,
        events: &[Event],
        last: &Position,
        _: &Client,
        progress: &Progress,
    ) -> Result<(), Error> {
        let mut by_account: BTreeMap<_, Vec<CloudEvent>> = BTreeMap::new();
        for event in self.filter.select(&last.chain, events) {
            by_account.entry(event.account).or_default().push(event);
        }
        let accounts = futures::stream::iter(by_account.into_values());
        accounts.for_each_concurrent(self.concurrency, |events| self.post_in_order(events, progress)).await;
        self.cursor.store(last).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn payments_leave_the_machine_unencrypted_only_on_request() {
        let allowed = |url| [false, true].map(|allows_http| checked_url(url, allows_http).is_ok());
        assert_eq!(["https://shop.example", "http://[::1]:80/x"].map(allowed), [[true, true]; 2]);
        assert_eq!(["http://shop.example", "http://127.0.0.1@shop.example"].map(allowed), [[false, true]; 2]);
        assert_eq!(["file:///hook", "shop.example"].map(allowed), [[false, false]; 2]);
    }

    #[test]
    fn a_secret_file_has_only_long_secrets() {
        let long = format!("whsec_{}", "A".repeat(32));
        assert_eq!(signers(&format!("{long}\r\n{long}")).unwrap().len(), 2);
        assert!(["", "whsec_AAAA", &format!("{long} ?")].iter().all(|text| signers(text).is_err()));
    }
}
