//! Frames of gossipsub, written by hand: so a liar can send what the library refuses to.

use futures::StreamExt;
use libp2p::StreamProtocol;
use syndic_types::genesis::ChainId;

/// The protocol by which honest nodes gossip.
pub const PROTOCOL: StreamProtocol = StreamProtocol::new("/meshsub/1.1.0");

/// What is encoded of gossipsub's protocol: field numbers of `RPC` and its parts.
const SUBSCRIPTIONS: u8 = 1;
const PUBLISH: u8 = 2;
const CONTROL: u8 = 3;

/// The kinds of control messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Control {
    /// "I have these": asks for nothing, and makes the other ask.
    IHave,
    /// "Send me these".
    IWant,
    /// "Send me everything".
    Graft,
    /// "I will not send you everything".
    Prune,
}

/// Takes and throws away what honest nodes gossip.
pub(super) async fn drain(mut incoming: libp2p_stream::IncomingStreams) {
    while let Some((_, stream)) = incoming.next().await {
        tokio::spawn(async move { futures::io::copy(stream, &mut futures::io::sink()).await });
    }
}

/// The topic of a chain's batches.
pub fn topic(chain: ChainId) -> String {
    format!("syndic/{chain}/batches/1")
}

/// A field of a protocol buffer with a length in front.
fn field(number: u8, content: &[u8]) -> Vec<u8> {
    [vec![number << 3 | 2], varint(content.len()), content.to_vec()].concat()
}

fn varint(mut value: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while value >= 128 {
        bytes.push((value % 128) as u8 | 128);
        value /= 128;
    }
    bytes.push(value as u8);
    bytes
}

/// A frame with its length in front.
pub fn framed(content: &[u8]) -> Vec<u8> {
    [varint(content.len()), content.to_vec()].concat()
}

/// Says that the sender wants some topics.
pub fn subscriptions(topics: impl IntoIterator<Item = String>) -> Vec<u8> {
    let one = |topic: String| field(SUBSCRIPTIONS, &[vec![1 << 3, 1], field(2, topic.as_bytes())].concat());
    framed(&topics.into_iter().flat_map(one).collect::<Vec<u8>>())
}

/// Publishes bytes on a topic, without author or signature as honest nodes do.
pub fn publish(topic: &str, data: &[u8]) -> Vec<u8> {
    framed(&field(PUBLISH, &[field(2, data), field(4, topic.as_bytes())].concat()))
}

/// A control message about some message ids.
pub fn control(kind: Control, topic: &str, ids: &[Vec<u8>]) -> Vec<u8> {
    let number = match kind {
        Control::IHave => 1,
        Control::IWant => 2,
        Control::Graft => 3,
        Control::Prune => 4,
    };
    // A want has no topic: its ids are its first field.
    let ids_field = if kind == Control::IWant { 1 } else { 2 };
    let mut content = if kind == Control::IWant { Vec::new() } else { field(1, topic.as_bytes()) };
    content.extend(ids.iter().flat_map(|id| field(ids_field, id)));
    framed(&field(CONTROL, &field(number, &content)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_are_those_of_the_protocol() {
        assert_eq!(publish("t", &[7, 8]), [9, 0x12, 7, 0x12, 2, 7, 8, 0x22, 1, b't']);
        assert_eq!(subscriptions(["t".to_owned()]), [7, 0x0a, 5, 0x08, 1, 0x12, 1, b't']);
        assert_eq!(control(Control::Graft, "t", &[]), [7, 0x1a, 5, 0x1a, 3, 0x0a, 1, b't']);
        assert_eq!(control(Control::IWant, "t", &[vec![9]]), [7, 0x1a, 5, 0x12, 3, 0x0a, 1, 9]);
        assert_eq!(varint(300), [0xac, 2]);
    }
}
