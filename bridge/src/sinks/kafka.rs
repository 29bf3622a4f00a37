//! A Kafka topic, with the account as each record's key.
//!
//! The producer is idempotent and never gives a record up, so an account's records arrive in order also through an outage.

use super::{Sink, resume_from_file};
use crate::cloud_event::{Filter, MEDIA_TYPE};
use crate::config::KafkaConfig;
use crate::cursor::{CursorFile, Position};
use crate::error::{Context, Error};
use crate::metrics::Progress;
use rdkafka::ClientConfig;
use rdkafka::message::{Header, OwnedHeaders};
use rdkafka::producer::{FutureProducer, FutureRecord};
use std::time::Duration;
use syndic_client::api::event::Event;
use syndic_client::client::Client;

/// The properties that the guarantees rest on.
const FIXED: [(&str, &str); 3] = [("enable.idempotence", "true"), ("acks", "all"), ("message.timeout.ms", "0")];
/// Other names of those properties.
const ALIASES: [&str; 2] = ["request.required.acks", "delivery.timeout.ms"];
/// A record that is not acknowledged in this time counts as a failure, while the producer goes on trying.
const PATIENCE: Duration = Duration::from_secs(3);

pub(crate) struct Kafka {
    properties: ClientConfig,
    producer: Option<FutureProducer>,
    topic: String,
    filter: Filter,
    cursor: CursorFile,
}

impl Kafka {
    pub(crate) fn new(config: &KafkaConfig, cursor: CursorFile) -> Result<Self, Error> {
        let wrong = |what: &str| Error::new(format!("kafka {}: {what}", config.name));
        if !config.properties.contains_key("bootstrap.servers") {
            return Err(wrong("`properties` needs \"bootstrap.servers\""));
        }
        let mut fixed = FIXED.iter().map(|(name, _)| *name).chain(ALIASES);
        if let Some(name) = fixed.find(|name| config.properties.contains_key(*name)) {
            return Err(wrong(&format!("remove the property {name}: the bridge sets it, so that no event is lost")));
        }
        let mut properties = ClientConfig::new();
        // Java's partitioner, so that other producers and stream processors agree on an account's partition.
        properties.set("partitioner", "murmur2_random").set("client.id", "syndic-bridge");
        properties.set("reconnect.backoff.ms", "1000");
        let own = config.properties.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        own.chain(FIXED).for_each(|(name, value)| _ = properties.set(name, value));
        // The library's own message would repeat the value, which may be a password.
        let producer = properties.create().map_err(|error| match error {
            rdkafka::error::KafkaError::ClientConfig(_, reason, name, _) => {
                wrong(&format!("property {name}: {reason}"))
            }
            other => wrong(&other.to_string()),
        })?;
        cursor.load()?;
        Ok(Self { properties, producer: Some(producer), topic: config.topic.clone(), filter: config.filter(), cursor })
    }
}

impl Sink for Kafka {
    const BATCH_MAX: usize = 5_000;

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
        // Put back only after success: an error may have left it unusable, or with records that are sent again anyway.
        let producer = self.producer.take().map_or_else(|| self.properties.create(), Ok).context("cannot connect")?;
        let (mut deliveries, doing) = (Vec::new(), format!("cannot write to the topic {}", self.topic));
        for event in self.filter.select(&last.chain, events) {
            let key = event.account.to_string();
            let headers = OwnedHeaders::new().insert(Header { key: "content-type", value: Some(MEDIA_TYPE) });
            let record = FutureRecord::to(&self.topic).key(&key).payload(&event.json).headers(headers);
            deliveries.push(producer.send_result(record).map_err(|(error, _)| error).context(&doing)?);
        }
        for mut delivery in deliveries {
            let report = loop {
                match tokio::time::timeout(PATIENCE, &mut delivery).await {
                    Ok(report) => break report,
                    Err(_) => progress.failed(&Error::new("no broker acknowledges the records; still trying")),
                }
            };
            report.context(&doing)?.map_err(|(error, _)| error).context(&doing)?;
            progress.delivered.inc();
        }
        self.producer = Some(producer);
        self.cursor.store(last).await
    }
}
