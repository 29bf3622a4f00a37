//! The Kafka sink against librdkafka's own test broker, which can be told to refuse requests.

use super::*;
use crate::cursor::CursorFiles;
use crate::metrics::Metrics;
use rdkafka::consumer::{BaseConsumer, Consumer};
use rdkafka::mocking::MockCluster;
use rdkafka::types::{RDKafkaApiKey, RDKafkaRespErr};
use rdkafka::{Message, Offset, TopicPartitionList};

const ACCEPT: RDKafkaRespErr = RDKafkaRespErr::RD_KAFKA_RESP_ERR_NO_ERROR;
const TOO_LARGE: RDKafkaRespErr = RDKafkaRespErr::RD_KAFKA_RESP_ERR_MSG_SIZE_TOO_LARGE;

/// One event for each digit, which is its account. Its id is its index.
fn events(accounts: &str) -> Vec<CloudEvent> {
    let event = |(index, digit): (usize, char)| CloudEvent {
        id: index.to_string(),
        account: AccountId { institution: "AB".parse().unwrap(), number: u64::from(digit).into() },
        json: index.to_string(),
    };
    accounts.chars().enumerate().map(event).collect()
}

fn sink(data: &Path, broker: &str, rest: &str) -> Result<Kafka, Error> {
    let table = format!("name = 'bus'\ntopic = 'events'\nproperties.'bootstrap.servers' = '{broker}'\n{rest}");
    Kafka::new(&toml::from_str(&table).unwrap(), data, CursorFiles::open(data).unwrap().of("bus"))
}

/// Writes five events of one account to a broker that first gives these answers. Returns the topic's records, and the
/// number of dead letters.
async fn written(answers: &[RDKafkaRespErr], rest: &str) -> (String, usize) {
    let (cluster, data) = (MockCluster::new(1).unwrap(), tempfile::tempdir().unwrap());
    cluster.create_topic("events", 1, 1).unwrap();
    cluster.request_errors(RDKafkaApiKey::Produce, answers);
    // Each run becomes one request.
    let rest = format!("properties.'linger.ms' = '300'\n{rest}");
    let mut kafka = sink(data.path(), &cluster.bootstrap_servers(), &rest).unwrap();
    kafka.write_all(&events("11111"), &Metrics::new().unwrap().of("bus")).await;

    let mut properties = ClientConfig::new();
    properties.set("bootstrap.servers", cluster.bootstrap_servers()).set("group.id", "test");
    let consumer: BaseConsumer = properties.set("enable.auto.commit", "false").create().unwrap();
    let (patience, mut partitions) = (Duration::from_secs(60), TopicPartitionList::new());
    partitions.add_partition_offset("events", 0, Offset::Beginning).unwrap();
    consumer.assign(&partitions).unwrap();
    let (_, end) = consumer.fetch_watermarks("events", 0, patience).unwrap();
    let mut records = Vec::new();
    for _ in 0..end {
        records.extend_from_slice(consumer.poll(patience).unwrap().unwrap().payload().unwrap());
    }
    (String::from_utf8(records).unwrap(), kafka.dead_letters.list().unwrap().len())
}

#[tokio::test]
async fn a_refused_batch_is_sent_again_in_smaller_parts_and_in_order() {
    assert_eq!(written(&[ACCEPT, TOO_LARGE], "dead_letter_after = 1").await, ("01234".to_owned(), 0));
}

#[tokio::test]
async fn a_refused_record_is_skipped_only_if_the_operator_has_chosen_that() {
    assert_eq!(written(&[TOO_LARGE, TOO_LARGE], "").await, ("01234".to_owned(), 0));
    assert_eq!(written(&[TOO_LARGE, TOO_LARGE], "dead_letter_after = 2").await, ("1234".to_owned(), 1));
}

#[test]
fn no_record_follows_an_accounts_first_before_that_is_acknowledged() {
    let length = |accounts: &str, known: &str, length_max| {
        run_length(&events(accounts), &events(known).iter().map(|event| event.account).collect(), length_max)
    };
    assert_eq!(length("123", "", 9), 1);
    assert_eq!(length("1121321", "1", 9), 5);
    assert_eq!(length("1121321", "12", 9), 7);
    assert_eq!(length("1121321", "12", 2), 2);
}

#[test]
fn a_property_that_breaks_a_guarantee_or_is_not_built_in_is_refused() {
    let (cluster, data) = (MockCluster::new(1).unwrap(), tempfile::tempdir().unwrap());
    let with = |name: &str, value: &str| {
        sink(data.path(), &cluster.bootstrap_servers(), &format!("properties.'{name}' = '{value}'"))
    };
    let missing = [("compression.type", "gzip"), ("compression.type", "zstd"), ("sasl.oauthbearer.method", "oidc")];
    for (name, value) in std::iter::once(("acks", "1")).chain(missing) {
        let error = with(name, value).err().unwrap().to_string();
        assert!(error.contains(name), "{error}");
    }
    assert!(with("compression.type", "lz4").is_ok() && with("compression.type", "snappy").is_ok());
    assert_eq!(with("retries", "1").unwrap().properties.get("retries"), None);
    assert_eq!(with("partitioner", "random").unwrap().properties.get("partitioner"), Some("random"));
}
