//! The commands that work on one sink: replaying events, and reading its delivery log and its dead letters.

use crate::cloud_event::{CloudEvent, Filter};
use crate::config::{Config, KafkaConfig, WebhookConfig};
use crate::cursor::{CursorFiles, Position, Start};
use crate::error::{Context, Error};
use crate::metrics::Metrics;
use crate::nodes::Nodes;
use crate::sinks::dead_letters::DeadLetters;
use crate::sinks::kafka::Kafka;
use crate::sinks::webhook::Webhook;
use crate::sinks::webhook::delivery_log::DeliveryLog;
use std::io::Write;
use std::path::Path;
use std::time::Duration;
use syndic_client::api::event::EventsQuery;
use syndic_client::client::Client;
use syndic_types::transaction::TransactionId;

/// How long a replay waits for a node's event, or for a broker.
const PATIENCE: Duration = Duration::from_secs(60);

pub(crate) fn print(text: &str) -> Result<(), Error> {
    writeln!(std::io::stdout(), "{text}").context("cannot write to standard output")
}

/// The table of a sink that delivers events.
#[derive(Clone, Copy)]
enum Table<'a> {
    Webhook(&'a WebhookConfig),
    Kafka(&'a KafkaConfig),
}

enum Sender {
    Webhook(Box<Webhook>),
    Kafka(Box<Kafka>),
}

/// A webhook or Kafka sink, by its name in a configuration file.
pub(crate) struct Named {
    config: Config,
    sink: String,
}

impl Named {
    pub(crate) fn read(path: &Path, sink: &str) -> Result<Self, Error> {
        let config = Config::read(path)?;
        if !config.names().any(|name| name == sink) {
            let names = config.names().collect::<Vec<_>>().join(", ");
            return Err(Error::new(format!("{} has no sink {sink:?}; its sinks are: {names}", path.display())));
        }
        let named = Self { config, sink: sink.to_owned() };
        named.table()?;
        Ok(named)
    }

    fn table(&self) -> Result<Table<'_>, Error> {
        let webhook = self.config.webhook.iter().find(|own| own.name == self.sink).map(Table::Webhook);
        let kafka = self.config.kafka.iter().find(|own| own.name == self.sink).map(Table::Kafka);
        webhook.or(kafka).ok_or_else(|| {
            Error::new(format!(
                "the sink {} cannot be replayed and keeps no log: its rows are written exactly once. To rebuild the \
                 mirror, drop its schema and start the bridge",
                self.sink
            ))
        })
    }

    fn queue(&self) -> DeadLetters {
        DeadLetters::new(&self.config.data, &self.sink, None)
    }

    /// Takes no lock and moves no cursor, so the bridge can keep running.
    fn sender(&self) -> Result<Sender, Error> {
        let (data, cursor) = (&self.config.data, CursorFiles::open(&self.config.data)?.of(&self.sink));
        Ok(match self.table()? {
            Table::Webhook(own) => Sender::Webhook(Box::new(Webhook::new(own, data, cursor)?)),
            Table::Kafka(own) => Sender::Kafka(Box::new(Kafka::new(own, data, cursor)?)),
        })
    }

    /// Sends an event once, and removes it from the dead-letter queue if it arrives.
    async fn send(&self, sender: &mut Sender, event: &CloudEvent) -> Result<(), Error> {
        let sent = match sender {
            Sender::Webhook(webhook) => webhook.replay(event).await,
            Sender::Kafka(kafka) => {
                let progress = Metrics::new()?.of(&self.sink);
                let late = |_| Err(Error::new(format!("no broker answered within {} seconds", PATIENCE.as_secs())));
                tokio::time::timeout(PATIENCE, kafka.replay(event, &progress)).await.unwrap_or_else(late)
            }
        };
        sent.context(format!("event {} was not delivered", event.id))?;
        self.queue().remove(&event.id)?;
        print(&format!("delivered {} to {}", event.id, self.sink))
    }

    pub(crate) async fn move_cursor(&self, after: &Start) -> Result<(), Error> {
        let file = CursorFiles::lock(&self.config.data, "stop that first")?.of(&self.sink);
        let position = self.resolve(after).await?;
        // This command also repairs a damaged cursor file.
        let previous = file.load().ok().flatten();
        file.store(&position).await?;
        if let Some(previous) = previous.filter(|previous| previous.is_before(&position)) {
            let (sink, from, to) = (&self.sink, &previous.cursor, &position.cursor);
            eprintln!("warning: {sink} skips any events after {from} up to {to}; `--after {from}` undoes this");
        }
        print(&format!("{} will deliver the events after {} when the bridge starts", self.sink, position.cursor))
    }

    /// Resolves a start on the first node that has reached it.
    async fn resolve(&self, after: &Start) -> Result<Position, Error> {
        let (nodes, mut reasons) = (Nodes::of(&self.config)?, Vec::new());
        for turn in 0..nodes.count() {
            let client = nodes.client(turn)?;
            match Position::reached(after, &client).await {
                Ok(position) => return Ok(position),
                Err(error) => reasons.push(format!("{}: {error}", client.node())),
            }
        }
        Err(Error::new(format!("the cursor of {} was not moved: {}", self.sink, reasons.join("; "))))
    }

    pub(crate) async fn replay_event(&self, id: &str) -> Result<(), Error> {
        let event = match self.queue().get(id)? {
            Some(letter) => letter.event()?,
            None => self.fetch(id).await?,
        };
        self.send(&mut self.sender()?, &event).await
    }

    /// A letter that fails holds back no other: the account's events are already out of order.
    pub(crate) async fn replay_dead_letters(&self) -> Result<(), Error> {
        let (letters, mut sender) = (self.queue().list()?, self.sender()?);
        let mut remaining = 0usize;
        for letter in &letters {
            let sent = match letter.event() {
                Ok(event) => self.send(&mut sender, &event).await,
                Err(error) => Err(error),
            };
            if let Err(error) = sent {
                eprintln!("{error}");
                remaining += 1;
            }
        }
        if remaining > 0 {
            return Err(Error::new(format!("{remaining} of {} dead letters remain in the queue", letters.len())));
        }
        print(&format!("the dead-letter queue of {} is empty", self.sink))
    }

    /// Reads an event from the first node that has it.
    async fn fetch(&self, id: &str) -> Result<CloudEvent, Error> {
        let transaction = id.split_once(':').and_then(|(transaction, _)| transaction.parse::<TransactionId>().ok());
        let expected = || Error::new(format!("{id:?} is not an event id: expected TRANSACTION:ACCOUNT[:NUMBER]"));
        let (transaction, nodes) = (transaction.ok_or_else(expected)?, Nodes::of(&self.config)?);
        let filter = match self.table()? {
            Table::Webhook(own) => own.filter(),
            Table::Kafka(own) => own.filter(),
        };
        let mut reasons = Vec::new();
        for turn in 0..nodes.count() {
            let client = nodes.client(turn)?;
            match events_of(&client, transaction, &filter).await {
                Ok(events) => {
                    let ids: Vec<&str> = events.iter().take(10).map(|event| event.id.as_str()).collect();
                    let missing =
                        format!("the sink {} has no event {id}; of that transaction it has {ids:?}", self.sink);
                    return events.into_iter().find(|event| event.id == id).ok_or_else(|| Error::new(missing));
                }
                Err(error) => reasons.push(format!("{}: {error}", client.node())),
            }
        }
        Err(Error::new(format!("cannot read event {id}: {}", reasons.join("; "))))
    }

    pub(crate) fn print_deliveries(&self, event: Option<&str>) -> Result<(), Error> {
        if matches!(self.table()?, Table::Kafka(_)) {
            return Err(Error::new(format!("only webhooks have a delivery log: read the topic of {}", self.sink)));
        }
        DeliveryLog::new(&self.config.data, &self.sink).lines(event)?.iter().try_for_each(|line| print(line))
    }

    pub(crate) fn print_dead_letters(&self) -> Result<(), Error> {
        for letter in self.queue().list()? {
            print(&serde_json::to_string(&letter).context("cannot encode a dead letter")?)?;
        }
        Ok(())
    }

    pub(crate) fn discard(&self, id: &str) -> Result<(), Error> {
        if !self.queue().remove(id)? {
            return Err(Error::new(format!("the dead-letter queue of {} has no event {id:?}", self.sink)));
        }
        print(&format!("discarded {id}"))
    }
}

/// The events of one transaction that pass a filter.
async fn events_of(client: &Client, transaction: TransactionId, filter: &Filter) -> Result<Vec<CloudEvent>, Error> {
    let status = client.transaction(transaction, None, Duration::ZERO).await?;
    let Some((height, position)) = status.height.zip(status.position) else {
        return Err(Error::new("the node has no such transaction in its history"));
    };
    let Position { chain, cursor } = Position::at(&Start::before(height.0, position), client).await?;
    let query = EventsQuery {
        after: Some(cursor),
        chain: Some(chain.clone()),
        details: Some(true),
        transactions: None,
        account: None,
    };
    let mut events = client.events(&query);
    let event =
        tokio::time::timeout(PATIENCE, events.next_with_actions()).await.context("the node sent no event")??;
    if event.transaction.as_ref() != Some(&status.id) {
        return Err(Error::new("the transaction is outside the scope of the bridge's credential"));
    }
    Ok(filter.select(&chain, &[event]))
}
