//! Webhooks, signed by the Standard Webhooks scheme. An event is retried until the receiver answers with a 2xx status,
//! or the operator's `dead_letter_after` moves it to the dead-letter queue.
//!
//! Requests go to the configured URL only: no redirect is followed and no proxy is used.

pub(crate) mod delivery_log;

use super::dead_letters::{self, DeadLetters};
use super::{Backoff, Sink, resume_from_file};
use crate::cloud_event::{CloudEvent, Filter, MEDIA_TYPE};
use crate::config::{WebhookConfig, read_text};
use crate::cursor::{CursorFile, Position};
use crate::error::{Context, Error};
use crate::metrics::Progress;
use delivery_log::{Attempt, DeliveryLog};
use futures::StreamExt;
use reqwest::header::{CONTENT_TYPE, DATE, HeaderMap, RETRY_AFTER};
use reqwest::{Certificate, StatusCode, Url};
use standardwebhooks::{HEADER_WEBHOOK_ID, HEADER_WEBHOOK_SIGNATURE, HEADER_WEBHOOK_TIMESTAMP};
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::Path;
use std::time::{Duration, Instant, SystemTime};
use syndic_client::api::event::EventWithActions;
use syndic_client::client::Client;

const TIMEOUT_SECONDS_DEFAULT: u16 = 15;
const CONCURRENCY_DEFAULT: u8 = 8;
/// The scheme's shortest secret, 24 bytes, in base64.
const SECRET_CHARACTERS_MIN: usize = 32;
/// So much of an answer is read, so that its connection can be used again.
const ANSWER_BYTES_MAX: usize = 64 * 1024;
const RETRY_AFTER_MAX: Duration = Duration::from_secs(300);

pub(crate) struct Webhook {
    url: Url,
    http: reqwest::Client,
    /// Each signs, so that a receiver can change to a new secret without an outage.
    signers: Vec<standardwebhooks::Webhook>,
    concurrency: usize,
    filter: Filter,
    cursor: CursorFile,
    log: DeliveryLog,
    dead_letters: DeadLetters,
}

struct Failure {
    error: Error,
    /// None if there was no answer.
    status: Option<StatusCode>,
    /// The pause that the receiver asked for.
    pause: Duration,
}

/// Whether an answer can be about the event. The others mean an outage, a wrong URL or secret, or "try later".
fn is_refusal(status: StatusCode) -> bool {
    (400..=500).contains(&status.as_u16()) && ![401, 404, 405, 407, 408, 425, 429].contains(&status.as_u16())
}

/// The header `Retry-After`, in seconds or as a date (RFC 9110, section 10.2.3).
fn retry_after(headers: &HeaderMap, now: SystemTime) -> Option<Duration> {
    let asked = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    if !asked.is_empty() && asked.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some(Duration::from_secs(asked.parse().unwrap_or(u64::MAX)));
    }
    // The date is of the receiver's clock.
    let sent = headers.get(DATE).and_then(|date| httpdate::parse_http_date(date.to_str().ok()?).ok());
    httpdate::parse_http_date(asked).ok()?.duration_since(sent.unwrap_or(now)).ok()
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
    pub(crate) fn new(config: &WebhookConfig, data: &Path, cursor: CursorFile) -> Result<Self, Error> {
        Self::configured(config, data, cursor).context(format_args!("webhook {}", config.name))
    }

    fn configured(config: &WebhookConfig, data: &Path, cursor: CursorFile) -> Result<Self, Error> {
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
            log: DeliveryLog::new(data, &config.name),
            dead_letters: DeadLetters::new(data, &config.name, config.dead_letter_after),
        })
    }

    /// Sends an event once, outside the order of the stream.
    pub(crate) async fn replay(&self, event: &CloudEvent) -> Result<(), Error> {
        self.attempt(event, true).await.map_err(|failure| failure.error)
    }

    /// One attempt, with its line in the delivery log.
    async fn attempt(&self, event: &CloudEvent, is_replay: bool) -> Result<(), Failure> {
        let (time, begun) = (dead_letters::now(), Instant::now());
        let result = self.post(event).await;
        let status = result.as_ref().map_or_else(|failure| failure.status, |status| Some(*status));
        let attempt = Attempt {
            time,
            event: &event.id,
            delivered: result.is_ok(),
            status: status.map(|status| status.as_u16()),
            error: result.as_ref().err().map(|failure| failure.error.to_string()),
            milliseconds: u64::try_from(begun.elapsed().as_millis()).unwrap_or(u64::MAX),
            replay: is_replay,
        };
        // Sending the event again would not repair the log.
        if let Err(error) = self.log.append(&attempt) {
            tracing::warn!("{error}");
        }
        result.map(drop)
    }

    async fn post(&self, event: &CloudEvent) -> Result<StatusCode, Failure> {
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
        let mut answer = sent.map_err(|error| Failure { error, status: None, pause: Duration::ZERO })?;
        let status = answer.status();
        if !status.is_success() {
            let pause = retry_after(answer.headers(), SystemTime::now()).unwrap_or_default().min(RETRY_AFTER_MAX);
            let error = Error::new(format!("the receiver answered {status}"));
            return Err(Failure { error, status: Some(status), pause });
        }
        let mut read = 0;
        while read < ANSWER_BYTES_MAX
            && let Ok(Some(chunk)) = answer.chunk().await
        {
            read += chunk.len();
        }
        Ok(status)
    }

    /// Delivers the events of one account, each after the one before has arrived or has become a dead letter.
    async fn post_in_order(&self, events: Vec<CloudEvent>, progress: &Progress) {
        for event in events {
            let (mut backoff, mut refusals) = (Backoff::default(), 0u16);
            loop {
                let Err(Failure { error, status, pause }) = self.attempt(&event, false).await else {
                    progress.delivered.inc();
                    break;
                };
                if status.is_some_and(is_refusal) {
                    refusals = refusals.saturating_add(1);
                    if self.dead_letters.takes(&event, refusals, &error, progress).await {
                        break;
                    }
                }
                progress.failed(&Error::new(format!("event {} will be sent again: {error}", event.id)));
                tokio::join!(backoff.wait(), tokio::time::sleep(pause));
            }
        }
    }
}

impl Sink for Webhook {
    const BATCH_MAX: usize = 300;

    async fn resume(&mut self, progress: &Progress) -> Result<Option<Position>, Error> {
        self.dead_letters.measure(progress);
        resume_from_file(&self.cursor, progress).await
    }

    async fn begin(&mut self, at: &Position, _: &Client, _: &Progress) -> Result<(), Error> {
        self.cursor.store(at).await
    }

    async fn deliver(
        &mut self,
        events: &[EventWithActions],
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
        self.dead_letters.measure(progress);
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
    fn retry_after_is_read_as_seconds_or_as_a_date_of_the_receivers_clock() {
        let now = httpdate::parse_http_date("Sun, 06 Nov 1994 08:49:00 GMT").unwrap();
        let seconds = |asked: &str, date: Option<&str>| {
            let mut headers = HeaderMap::new();
            headers.insert(RETRY_AFTER, asked.parse().unwrap());
            if let Some(date) = date {
                headers.insert(DATE, date.parse().unwrap());
            }
            retry_after(&headers, now).map(|pause| pause.as_secs())
        };
        for asked in
            ["37", "Sun, 06 Nov 1994 08:49:37 GMT", "Sunday, 06-Nov-94 08:49:37 GMT", "Sun Nov  6 08:49:37 1994"]
        {
            assert_eq!(seconds(asked, None), Some(37), "{asked}");
        }
        assert_eq!(seconds("Sun, 06 Nov 1994 07:00:05 GMT", Some("Sun, 06 Nov 1994 07:00:00 GMT")), Some(5));
        assert_eq!(seconds(&"9".repeat(30), None), Some(u64::MAX));
        assert_eq!(["", "-1", "soon", "Sun, 06 Nov 1994 08:00:00 GMT"].map(|asked| seconds(asked, None)), [None; 4]);
    }

    #[test]
    fn an_outage_or_a_wrong_secret_is_no_refusal_of_an_event() {
        let refuses = |status: u16| is_refusal(StatusCode::from_u16(status).unwrap());
        assert_eq!([400, 403, 413, 422, 500].map(refuses), [true; 5]);
        assert_eq!([307, 401, 404, 429, 502, 503].map(refuses), [false; 6]);
    }

    #[test]
    fn a_secret_file_has_only_long_secrets() {
        let long = format!("whsec_{}", "A".repeat(32));
        assert_eq!(signers(&format!("{long}\r\n{long}")).unwrap().len(), 2);
        assert!(["", "whsec_AAAA", &format!("{long} ?")].iter().all(|text| signers(text).is_err()));
    }
}
