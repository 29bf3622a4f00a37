//! Interbank bundles as JSON.

pub mod views;

use super::payment_return::ReasonCode;
use super::sealed::SealedNote;
use crate::families::FamilyJson;
use crate::field_error::FieldError;
use crate::lookup::{Details, Lookup};
use crate::mirror::{Read, mirror, mirrored_family};
use crate::number::Whole;
use crate::text::{AccountText, AssetText, DigestText, HexText, InstitutionText, PaymentText};
use syndic_types::families::interbank::{Channel, Closing, Event, Instruction, Mode, Refusal, RejectedLine};
use syndic_types::families::refusal::Money;
use syndic_types::numbers::Amount;
use syndic_types::time_text::utc;

mirror! {
    /// An ordered series of bundles from one bank to another.
    struct InterbankChannel = Channel {
        /// The currency, which has a clearing.
        currency: AssetText,
        /// The bank that sends.
        from: InstitutionText,
        /// The bank that receives.
        to: InstitutionText,
        /// The lane, from 0 to 15.
        lane: u8,
    }
}

mirror! {
    /// How an accepted bundle settles: `gross` at once from reserved funds, or `net` as an obligation in the clearing.
    names BundleMode = Mode {
        /// At once, from funds that were reserved when it was sent.
        Gross,
        /// As an obligation in the clearing, within the receiver's credit line.
        Net,
    }
}

mirror! {
    /// How a bundle closed. Only an `accepted` one pays anything.
    names BundleClosing = Closing {
        /// The receiver accepted every line that is not listed as rejected.
        Accepted,
        /// The receiver rejected it as a whole.
        Rejected,
        /// The receiver did not answer in time.
        Expired,
        /// The currency's issuer ended its reservation for a claw-back.
        Cancelled,
        /// It had no lines.
        Empty,
    }
}

mirror! {
    /// A line of a bundle that the receiver rejects, with the Merkle proof of its amount.
    struct RejectedBundleLine = RejectedLine {
        /// Its position in the bundle, from 0.
        index: u8,
        /// Its amount, in minor units.
        amount: Whole,
        /// The hash of everything else in the line.
        inner: DigestText,
        /// The 7 siblings from its leaf upwards.
        path: Vec<DigestText>,
    }
}

mirror! {
    /// The instructions. They need protocol 4.
    enum InstructionJson = Instruction {
        /// Opens the next bundle of a channel. The sender's settlement account signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "interbank-send", "channel": {"currency": "EUR", "from": "AB", "to": "CD", "lane": 0},
            "sequence": "1", "total": "125000", "root": "7a".repeat(32), "mode": "gross", "expires": "1798761600000",
            "bookmark": "b0".repeat(24), "body": "c3".repeat(32), "note": {"commitment": "a1".repeat(32),
            "envelopes": [{"reader": "a2".repeat(32), "ciphertext": "a3".repeat(48)}]}
        })))]
        "interbank-send" Send {
            /// The channel.
            channel: InterbankChannel,
            /// The channel's next sequence number. The first is 1.
            sequence: Whole,
            /// The sum of the lines, in minor units.
            total: Whole,
            /// The Merkle root of the lines; all zeros for an empty bundle.
            root: DigestText,
            /// How it settles.
            mode: BundleMode,
            /// When it expires, in milliseconds since 1970; at most an hour ahead.
            expires: Whole,
            /// The sender's position in its own books, at most 64 bytes.
            bookmark: HexText,
            /// The body's key, sealed to both banks and their auditors; absent for an empty bundle.
            note: Option<SealedNote>,
            /// The encrypted lines, at most 48 KiB. A bundle without any is empty, and only moves the bookmark.
            body: HexText,
        }
        /// Settles a bundle without its rejected lines. The receiver's settlement account signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "interbank-accept", "channel": {"currency": "EUR", "from": "AB", "to": "CD", "lane": 0},
            "sequence": "1", "rejected": [{"index": 3, "amount": "2500", "inner": "d4".repeat(32),
            "path": vec!["e5".repeat(32); 7]}]
        })))]
        "interbank-accept" Accept {
            /// The channel.
            channel: InterbankChannel,
            /// The bundle's sequence number.
            sequence: Whole,
            /// The rejected lines, in ascending order.
            rejected: Vec<RejectedBundleLine>,
            /// The reason codes and the answers to payee enquiries, sealed to both banks and their auditors.
            note: Option<SealedNote>,
        }
        /// Releases a whole bundle. The receiver's settlement account signs. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "interbank-reject", "channel": {"currency": "EUR", "from": "AB", "to": "CD", "lane": 0},
            "sequence": "1", "code": "FF01"
        })))]
        "interbank-reject" Reject {
            /// The channel.
            channel: InterbankChannel,
            /// The bundle's sequence number.
            sequence: Whole,
            /// The reason, which every member can read.
            code: ReasonCode,
        }
        /// Releases a bundle that has expired. Any key may sign; nodes send it by themselves. Needs protocol 4.
        #[schema(examples(json!({
            "kind": "interbank-expire", "channel": {"currency": "EUR", "from": "AB", "to": "CD", "lane": 0},
            "sequence": "1"
        })))]
        "interbank-expire" Expire {
            /// The channel.
            channel: InterbankChannel,
            /// The bundle's sequence number.
            sequence: Whole,
        }
    }
}

// Other events have a `sequence` of 32 bits, and the OpenAPI description gives each name one type.
mirror! { out
    /// The events.
    enum EventJson = Event {
        /// A bundle was sent.
        "interbank-sent" Sent {
            /// The channel.
            channel: InterbankChannel,
            /// The bundle's sequence number.
            #[serde(rename = "bundle")]
            sequence: Whole,
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: Option<AccountText>,
            /// The sum of the bundle's lines, in minor units.
            total: Whole,
            /// The Merkle root of the bundle's lines.
            root: DigestText,
            /// How the bundle settles.
            mode: BundleMode,
            /// When it expires, in milliseconds since 1970.
            expires: Whole,
            /// The bookmark of the bundle before it.
            previous_bookmark: HexText,
            /// The sender's position in its own books.
            bookmark: HexText,
        }
        /// A bundle closed.
        "interbank-closed" Closed {
            /// The channel.
            channel: InterbankChannel,
            /// The bundle's sequence number.
            #[serde(rename = "bundle")]
            sequence: Whole,
            /// The instruction that sent the bundle.
            sent: PaymentText,
            /// The account that pays.
            payer: AccountText,
            /// The account that is paid.
            payee: Option<AccountText>,
            /// The sum of the bundle's lines, in minor units.
            total: Whole,
            /// The Merkle root of the bundle's lines.
            root: DigestText,
            /// How the bundle settles.
            mode: BundleMode,
            /// How the bundle closed.
            closing: BundleClosing,
            /// The sum of the accepted lines, in minor units.
            settled: Whole,
            /// The positions of the rejected lines of an accepted bundle.
            rejected: Vec<u8>,
            /// Why the whole bundle was rejected.
            code: Option<ReasonCode>,
            /// The number of the sender's obligation to which a net bundle was added.
            obligation: Option<Whole>,
            /// How many bundles of the channel have been accepted so far.
            accepted: Whole,
        }
    }
}

impl EventJson {
    /// The event in the ledger's types.
    ///
    /// # Errors
    /// A bookmark or a list is too long.
    pub fn read(&self) -> Result<Event, FieldError> {
        macro_rules! kinds {
            ($($Kind:ident { $($field:ident),* })*) => {
                match self {
                    $(Self::$Kind { $($field),* } => Event::$Kind { $($field: $field.read_as(stringify!($field))?),* },)*
                }
            };
        }
        Ok(kinds! {
            Sent { channel, sequence, payer, payee, total, root, mode, expires, previous_bookmark, bookmark }
            Closed {
                channel, sequence, sent, payer, payee, total, root, mode, closing, settled, rejected, code, obligation, accepted
            }
        })
    }
}

impl FamilyJson for InstructionJson {
    mirrored_family!();

    fn describe(instruction: &Instruction, money: &Money<'_>) -> String {
        let (Channel { currency, from, to, lane }, sequence) = instruction.bundle();
        let bundle = format!("bundle {sequence} of lane {lane}");
        match instruction {
            Instruction::Send { body, .. } if body.is_empty() => {
                format!("{from} sends {to} the empty {currency} {bundle}")
            }
            Instruction::Send { total, mode, expires, .. } => format!(
                "{from} sends {to} {bundle} for {}, settled {} if it is accepted before {}",
                money.of(*total, currency),
                if *mode == Mode::Gross { "gross" } else { "net" },
                utc(*expires)
            ),
            Instruction::Accept { rejected, .. } if rejected.is_empty() => {
                format!("{to} accepts {currency} {bundle} from {from}")
            }
            Instruction::Accept { rejected, .. } => {
                let sum = rejected.iter().fold(Amount::ZERO, |sum, line| sum.saturating_add(line.amount.get()));
                let (count, sum) = (rejected.len(), money.of(sum, currency));
                format!("{to} accepts {currency} {bundle} from {from}, except {count} line(s) for {sum}")
            }
            Instruction::Reject { code, .. } => format!("{to} rejects {currency} {bundle} from {from}: {code}"),
            Instruction::Expire { .. } => format!("release the expired {currency} {bundle} from {from} to {to}"),
        }
    }

    fn details(instruction: &Instruction, _: Lookup<'_>) -> Details {
        Details { pays_in: Some(instruction.bundle().0.currency), ..Details::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::families::EventDetail;
    use crate::mirror::Written;
    use syndic_types::hash::Digest;
    use syndic_types::instruction::PaymentId;
    use syndic_types::numbers::Timestamp;
    use syndic_types::transaction::TransactionId;

    #[test]
    fn a_client_reads_back_the_events_that_a_node_writes() {
        let (currency, from, to) = ("EUR".parse().unwrap(), "AB".parse().unwrap(), "CD".parse().unwrap());
        let (channel, payer) = (Channel { currency, from, to, lane: 3 }, "AB11-1001".parse().unwrap());
        let (sequence, total, root) = (u64::MAX, Amount::new(90), Digest::from_bytes([7; 32]));
        let sent = Event::Sent {
            channel,
            sequence,
            payer,
            payee: None,
            total,
            root,
            mode: Mode::Gross,
            expires: Timestamp::new(5),
            previous_bookmark: Default::default(),
            bookmark: vec![1, 2].try_into().unwrap(),
        };
        let closed = Event::Closed {
            channel,
            sequence,
            sent: PaymentId { transaction: TransactionId(root), instruction: 1 },
            payer,
            payee: Some("CD23-2002".parse().unwrap()),
            total,
            root,
            mode: Mode::Net,
            closing: Closing::Accepted,
            settled: Amount::new(40),
            rejected: vec![0, 127].try_into().unwrap(),
            code: None,
            obligation: Some(4),
            accepted: 9,
        };
        for event in [sent, closed] {
            let text = serde_json::to_string(&EventJson::of(&event)).unwrap();
            assert!(text.contains(r#""bundle":"18446744073709551615""#), "{text}");
            let Ok(EventDetail::Interbank(json)) = serde_json::from_str(&text) else { panic!("{text}") };
            assert_eq!(json.read().unwrap(), event);
        }
    }
}
