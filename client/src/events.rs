//! A node's events, in order and each once: a lost connection is taken up where it broke.

use crate::client::{Client, ClientError, chain_of, with_query};
use std::collections::VecDeque;
use std::time::Duration;
use syndic_api_schema::coverage::NO_INDEXES_STATUS;
use syndic_api_schema::event::{CHAIN_HEADER, CURSOR_HEADER, Event, EventWithActions, EventsQuery};
use syndic_api_schema::problem::ProblemKind;
use syndic_api_schema::routes;

/// The longest event that is read, in bytes.
const EVENT_BYTES_MAX: usize = 16 * 1024 * 1024;
/// How long nothing may come; nodes send a keep-alive more often.
const SILENCE_MAX: Duration = Duration::from_secs(60);

/// The events of one node.
#[derive(Debug)]
pub struct Events<'a> {
    client: &'a Client,
    node: String,
    /// The nodes to try if that one cannot serve the stream.
    others: Vec<String>,
    url: String,
    last: Option<String>,
    /// The chain of the first connection, if the node named it.
    chain: Option<String>,
    response: Option<reqwest::Response>,
    parser: Parser,
}

impl Client {
    /// The events of the present node, or of another if it is unreachable, is not current or lacks the indexes that the query
    /// needs. Nothing is asked until the first [`Events::next`].
    pub fn events(&self, query: &EventsQuery) -> Events<'_> {
        let events = self.events_of(self.node(), query);
        Events { others: self.nodes().iter().filter(|node| **node != events.node).cloned().collect(), ..events }
    }

    /// The events of a node of the list by its address.
    pub fn events_of(&self, node: &str, query: &EventsQuery) -> Events<'_> {
        let pairs = [
            ("after", query.after.as_deref()),
            ("transactions", query.transactions.map(|wanted| if wanted { "true" } else { "false" })),
            ("details", query.details.filter(|wanted| *wanted).map(|_| "true")),
            ("account", query.account.as_deref()),
            ("chain", query.chain.as_deref()),
        ];
        Events {
            client: self,
            node: node.to_owned(),
            others: Vec::new(),
            url: with_query(routes::EVENTS, &pairs),
            last: None,
            chain: None,
            response: None,
            parser: Parser::default(),
        }
    }
}

impl Events<'_> {
    /// The next event. After an error the next call connects again, and goes on after the last event that was
    /// given.
    ///
    /// # Errors
    /// The node can't be reached, or sent what is no event.
    pub async fn next(&mut self) -> Result<Event, ClientError> {
        Ok(self.next_with_actions().await?.event)
    }

    /// The same with the fields that [`Event`] cannot hold. Internal to Syndic's crates.
    ///
    /// # Errors
    /// As for [`Self::next`].
    #[doc(hidden)]
    pub async fn next_with_actions(&mut self) -> Result<EventWithActions, ClientError> {
        loop {
            if let Some(message) = self.parser.messages.pop_front() {
                let event = message.data.parse::<EventWithActions>().map_err(|error| self.unreadable(error))?;
                self.last = message.id.or(self.last.take());
                return Ok(event);
            }
            self.receive().await?;
        }
    }

    /// Connects, if there is no connection. To be called where nothing may be missed from now on.
    ///
    /// # Errors
    /// The node can't be reached.
    pub async fn connect(&mut self) -> Result<(), ClientError> {
        if self.response.is_none() {
            self.parser = Parser::default();
            let response = self.open().await?;
            let header = |name: &str| Some(response.headers().get(name)?.to_str().ok()?.to_owned());
            if let Some(chain) = header(CHAIN_HEADER)
                && *self.chain.get_or_insert_with(|| chain.clone()) != chain
            {
                return Err(self.unreadable("the node now serves another chain"));
            }
            self.last = self.last.take().or_else(|| header(CURSOR_HEADER));
            self.response = Some(response);
        }
        Ok(())
    }

    /// Opens the stream at a current node or, if there is none, at any node that serves it.
    async fn open(&mut self) -> Result<reqwest::Response, ClientError> {
        if !self.others.is_empty()
            && let Ok(response) = self.open_any(true).await
        {
            return Ok(response);
        }
        self.open_any(false).await
    }

    async fn open_any(&mut self, requires_current: bool) -> Result<reqwest::Response, ClientError> {
        let (client, last) = (self.client, self.last.as_deref());
        let lacks_indexes = |error: &ClientError| error.problem().is_some_and(|own| own.status == NO_INDEXES_STATUS);
        let mut error = match client.open_stream(&self.node, &self.url, last, requires_current).await {
            Err(error)
                if lacks_indexes(&error) || error.problem().is_none_or(|own| own.code == ProblemKind::NotReady) =>
            {
                error
            }
            opened => return opened,
        };
        for other in &mut self.others {
            match client.open_stream(other, &self.url, last, requires_current).await {
                Ok(response) => {
                    std::mem::swap(&mut self.node, other);
                    return Ok(response);
                }
                Err(next) if lacks_indexes(&error) => error = next,
                Err(_) => {}
            }
        }
        Err(error)
    }

    async fn receive(&mut self) -> Result<(), ClientError> {
        self.connect().await?;
        let Some(response) = self.response.as_mut() else { return Ok(()) };
        let lost = match tokio::time::timeout(SILENCE_MAX, response.chunk()).await {
            Ok(Ok(Some(chunk))) if self.parser.take(&chunk) => return Ok(()),
            Ok(Ok(Some(_))) => "an event exceeds the size limit".to_owned(),
            Ok(Ok(None)) => "the stream ended".to_owned(),
            Ok(Err(error)) => chain_of(&error),
            Err(_) => "no data received for 60 seconds".to_owned(),
        };
        self.response = None;
        Err(ClientError::Interrupted { url: self.node.clone(), reason: lost })
    }

    fn unreadable(&self, reason: impl std::fmt::Display) -> ClientError {
        ClientError::Answer { url: self.node.clone(), reason: reason.to_string() }
    }
}

/// One message of the stream.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Message {
    pub(crate) id: Option<String>,
    pub(crate) data: String,
}

/// Takes a stream of server-sent events apart (WHATWG HTML, section 9.2.6).
#[derive(Debug, Default)]
pub(crate) struct Parser {
    line: Vec<u8>,
    after_carriage_return: bool,
    id: Option<String>,
    data: Vec<String>,
    pub(crate) messages: VecDeque<Message>,
}

impl Parser {
    /// Takes a chunk in; false if an event is too long.
    pub(crate) fn take(&mut self, chunk: &[u8]) -> bool {
        for byte in chunk {
            let ended_before = std::mem::take(&mut self.after_carriage_return);
            match byte {
                b'\n' if ended_before => {}
                b'\n' | b'\r' => {
                    self.after_carriage_return = *byte == b'\r';
                    let line = std::mem::take(&mut self.line);
                    self.take_line(&String::from_utf8_lossy(&line));
                }
                other => self.line.push(*other),
            }
        }
        // Each line counts for at least one byte, so that empty ones come to an end too.
        let data: usize = self.data.iter().map(|line| line.len().saturating_add(1)).sum();
        self.line.len().saturating_add(data) <= EVENT_BYTES_MAX
    }

    fn take_line(&mut self, line: &str) {
        let (field, value) = line.split_once(':').unwrap_or((line, ""));
        let value = value.strip_prefix(' ').unwrap_or(value);
        match field {
            "" if line.is_empty() => {
                let data = std::mem::take(&mut self.data);
                let id = self.id.take();
                if !data.is_empty() {
                    self.messages.push_back(Message { id, data: data.join("\n") });
                }
            }
            "data" => self.data.push(value.to_owned()),
            "id" => self.id = Some(value.to_owned()),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stream_is_taken_apart_wherever_it_is_cut() {
        let stream = ": keep-alive\n\nevent: block\nid: 7:3\ndata: {\"a\":\ndata: 1}\n\n:x\r\n\r\nid:8:0\r\ndata:b\r\n\r\ndata: cut";
        let expected = [
            Message { id: Some("7:3".to_owned()), data: "{\"a\":\n1}".to_owned() },
            Message { id: Some("8:0".to_owned()), data: "b".to_owned() },
        ];
        for size in 1..stream.len() {
            let mut parser = Parser::default();
            for chunk in stream.as_bytes().chunks(size) {
                assert!(parser.take(chunk));
            }
            assert_eq!(parser.messages, expected, "chunks of {size}");
        }
    }

    #[test]
    fn an_endless_event_is_refused() {
        let mut parser = Parser::default();
        assert!(!parser.take(&vec![b'x'; EVENT_BYTES_MAX + 1]));
        let mut parser = Parser::default();
        assert!(!parser.take("data:\n".repeat(EVENT_BYTES_MAX + 1).as_bytes()));
    }
}
