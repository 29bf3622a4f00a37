//! A Kafka topic, with the account as each record's key.
//!
//! An account's records arrive in order and without a gap, whatever the broker refuses:
//!
//! - the producer is idempotent and gapless, so after a refused batch it stops, and the broker rejects the batches that
//!   were in flight behind it for their sequence numbers;
//! - a broker checks those numbers only once it has a record of the producer in the partition, so no record follows an
//!   account's first until that is acknowledged;
//! - after a refusal, a new producer continues at the first unacknowledged record, with fewer records at a time.

use super::dead_letters::DeadLetters;
use super::{Backoff, Sink, resume_from_file};
use crate::cloud_event::{CloudEvent, Filter, MEDIA_TYPE};
use crate::config::KafkaConfig;
use crate::cursor::{CursorFile, Position};
use crate::error::Error;
use crate::metrics::Progress;
use rdkafka::ClientConfig;
use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use rdkafka::message::{Header, OwnedHeaders};
use rdkafka::producer::{DeliveryFuture, FutureProducer, FutureRecord, Producer};
use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;
use syndic_client::api::event::EventWithActions;
use syndic_client::client::Client;
use syndic_types::account::AccountId;

/// The properties that the guarantees rest on.
const FIXED: [(&str, &str); 3] = [("enable.idempotence", "true"), ("acks", "all"), ("message.timeout.ms", "0")];
/// Other names of those properties.
const ALIASES: [&str; 2] = ["request.required.acks", "delivery.timeout.ms"];
const GAPLESS: &str = "enable.gapless.guarantee";
/// Properties that would let the producer give a record up. Released configurations may have them.
const IGNORED: [&str; 3] = [GAPLESS, "retries", "message.send.max.retries"];
/// A record that is not acknowledged in this time counts as a failure, while the producer goes on trying.
const PATIENCE: Duration = Duration::from_secs(3);

pub(crate) struct Kafka {
    properties: ClientConfig,
    producer: Option<FutureProducer>,
    topic: String,
    filter: Filter,
    cursor: CursorFile,
    dead_letters: DeadLetters,
}

/// Whether an error is about a record itself.
fn is_refusal(error: &KafkaError) -> bool {
    use RDKafkaErrorCode::{InvalidRecord, MessageBatchTooLarge, MessageSizeTooLarge};
    matches!(error, KafkaError::MessageProduction(MessageSizeTooLarge | MessageBatchTooLarge | InvalidRecord))
}

/// How many events can be in flight together. `known` has the accounts of which the producer has written a record.
fn run_length(events: &[CloudEvent], known: &BTreeSet<AccountId>, length_max: usize) -> usize {
    let length_max = if known.is_empty() { 1 } else { length_max };
    let mut new = BTreeSet::new();
    events
        .iter()
        .take(length_max)
        .take_while(|event| known.contains(&event.account) || new.insert(event.account))
        .count()
}

async fn acknowledgement(
    producer: &FutureProducer,
    mut delivery: DeliveryFuture,
    progress: &Progress,
) -> Result<(), KafkaError> {
    loop {
        if let Ok(report) = tokio::time::timeout(PATIENCE, &mut delivery).await {
            return report.map_err(|_| KafkaError::Canceled)?.map(drop).map_err(|(error, _)| error);
        }
        if let Some((code, _)) = producer.client().fatal_error() {
            return Err(KafkaError::Global(code));
        }
        progress.failed(&Error::new("no broker acknowledges the records; still trying"));
    }
}

impl Kafka {
    pub(crate) fn new(config: &KafkaConfig, data: &Path, cursor: CursorFile) -> Result<Self, Error> {
        let wrong = |what: &str| Error::new(format!("kafka {}: {what}", config.name));
        if !config.properties.contains_key("bootstrap.servers") {
            return Err(wrong("`properties` needs \"bootstrap.servers\""));
        }
        let mut fixed = FIXED.iter().map(|(name, _)| *name).chain(ALIASES);
        if let Some(name) = fixed.find(|name| config.properties.contains_key(*name)) {
            return Err(wrong(&format!("remove the property {name}: the bridge sets it, so that no event is lost")));
        }
        if config.properties.get("partitioner").is_some_and(|name| name.eq_ignore_ascii_case("random")) {
            tracing::warn!("{}: with the partitioner `random`, an account's events are not in order", config.name);
        }
        let mut properties = ClientConfig::new();
        // Java's partitioner, so that other producers and stream processors agree on an account's partition.
        properties.set("partitioner", "murmur2_random").set("client.id", "syndic-bridge");
        properties.set("reconnect.backoff.ms", "1000");
        // librdkafka's default of 1 MB is above the limit of many topics.
        properties.set("batch.size", "65536").set(GAPLESS, "true");
        for (name, value) in &config.properties {
            if !IGNORED.contains(&name.as_str()) {
                properties.set(name, value);
            } else if name != GAPLESS || value != "true" {
                tracing::warn!("{}: the property {name} is ignored, so that no event is lost", config.name);
            }
        }
        FIXED.into_iter().for_each(|(name, value)| _ = properties.set(name, value));
        // The library's own message would repeat the value, which may be a password.
        let producer = properties.create().map_err(|error| match error {
            KafkaError::ClientConfig(_, reason, name, _) => wrong(&format!("property {name}: {reason}")),
            other => wrong(&other.to_string()),
        })?;
        cursor.load()?;
        Ok(Self {
            properties,
            producer: Some(producer),
            topic: config.topic.clone(),
            filter: config.filter(),
            cursor,
            dead_letters: DeadLetters::new(data, &config.name, config.dead_letter_after),
        })
    }

    /// Writes an event once, outside the order of the stream.
    pub(crate) async fn replay(&mut self, event: &CloudEvent, progress: &Progress) -> Result<(), Error> {
        let (_, result) = self.write(std::slice::from_ref(event), progress).await;
        result.map_err(|error| self.described(event, &error))
    }

    fn described(&self, event: &CloudEvent, error: &KafkaError) -> Error {
        let advice = if is_refusal(error) { ". Check the topic's max.message.bytes and its validation" } else { "" };
        let (id, bytes) = (&event.id, event.json.len());
        Error::new(format!("cannot write event {id} of {bytes} bytes to the topic {}: {error}{advice}", self.topic))
    }

    /// Writes events together. Returns how many were acknowledged before the first failure, and that failure.
    async fn write(&mut self, events: &[CloudEvent], progress: &Progress) -> (usize, Result<(), KafkaError>) {
        let producer: FutureProducer = match self.producer.take().map_or_else(|| self.properties.create(), Ok) {
            Ok(producer) => producer,
            Err(error) => return (0, Err(error)),
        };
        let mut deliveries = Vec::new();
        let mut result = events.iter().try_for_each(|event| {
            let key = event.account.to_string();
            let headers = OwnedHeaders::new().insert(Header { key: "content-type", value: Some(MEDIA_TYPE) });
            let record = FutureRecord::to(&self.topic).key(&key).payload(&event.json).headers(headers);
            producer.send_result(record).map(|delivery| deliveries.push(delivery)).map_err(|(error, _)| error)
        });
        let mut acknowledged = 0;
        for delivery in deliveries {
            if let Err(error) = acknowledgement(&producer, delivery, progress).await {
                result = Err(error);
                break;
            }
            acknowledged += 1;
            progress.delivered.inc();
        }
        if result.is_ok() {
            self.producer = Some(producer);
        } else {
            // This discards the records that it still has, and waits for its threads.
            _ = tokio::task::spawn_blocking(move || drop(producer)).await;
        }
        (acknowledged, result)
    }

    /// Returns when each event is acknowledged or has become a dead letter.
    async fn write_all(&mut self, mut events: &[CloudEvent], progress: &Progress) {
        let (mut known, mut length_max) = (BTreeSet::new(), usize::MAX);
        let (mut backoff, mut refusals) = (Backoff::default(), 0u16);
        while let Some(first) = events.first() {
            let run = events.get(..run_length(events, &known, length_max)).unwrap_or_default();
            let (mut done, result) = self.write(run, progress).await;
            match result {
                Ok(()) => known.extend(run.iter().map(|event| event.account)),
                Err(error) if run.len() > 1 => {
                    tracing::info!(
                        "{}: {} records failed, so fewer are sent at a time: {error}",
                        progress.name,
                        run.len()
                    );
                    (known, length_max) = (BTreeSet::new(), run.len().div_ceil(4));
                }
                Err(error) => {
                    known.clear();
                    let reason = self.described(first, &error);
                    refusals = refusals.saturating_add(u16::from(is_refusal(&error)));
                    if is_refusal(&error) && self.dead_letters.takes(first, refusals, &reason, progress).await {
                        done = 1;
                    } else {
                        progress.failed(&reason);
                        backoff.wait().await;
                    }
                }
            }
            if done > 0 {
                (backoff, refusals) = (Backoff::default(), 0);
            }
            events = events.get(done..).unwrap_or_default();
        }
    }
}

impl Sink for Kafka {
    const BATCH_MAX: usize = 5_000;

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
        let selected = self.filter.select(&last.chain, events);
        self.write_all(&selected, progress).await;
        self.dead_letters.measure(progress);
        self.cursor.store(last).await
    }
}

#[cfg(test)]
mod tests;
