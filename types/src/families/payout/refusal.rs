//! Why an instruction about a payout is refused.

use crate::codec::{Decode, Encode};
use crate::families::refusal::refusals;
use crate::ids::TransactionId;
use crate::numbers::Timestamp;
use crate::schema::Schema;
use crate::time_text::utc;

/// Why an instruction about a payout is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode, Schema)]
pub enum Refusal {
    /// The header has no line, no total, totals out of order, or an empty window.
    HeaderMalformed,
    /// There is no such payout.
    Unknown,
    /// The transaction is not one chunk followed by its lines, or the step does not fit the mode.
    ChunkMalformed,
    /// The lines are not those that the payer signed.
    NotSigned,
    /// This transaction ran or staged the chunk.
    ChunkRepeated(TransactionId),
    /// The window opens at this time.
    NotYet(Timestamp),
    /// The window closed at this time.
    Expired(Timestamp),
    /// It was cancelled.
    Cancelled,
    /// The payer's keys have changed.
    KeysChanged,
    /// The lines do not add up to the totals.
    TotalsDiffer,
    /// Not every chunk is staged.
    NotCommitted,
    /// It is committed or completed.
    Final,
    /// The payout that this transaction opened has staged the order.
    OrderPending(TransactionId),
    /// An account can't be closed with this many staged lines in its favour.
    Incoming(u64),
    /// A stored file can have at most this many lines.
    TooManyLines(u32),
    /// The chunk is stored already.
    AlreadyStored,
    /// This many chunks of the file are not stored.
    NotStored(u32),
    /// The header is not the one that was prepared.
    HeaderDiffers,
    /// The file was released before.
    Released,
    /// Earlier chunks of the stored file must run first.
    NotDue,
}

refusals! { Refusal, _money;
    HeaderMalformed => "payout_malformed", Permanent, Public,
        "a payout needs at least one line, one total per asset in ascending order, and a window that is not empty and, if it is all or nothing, at most a day";
    Unknown => "no_payout", Transient, Public, "there is no such payout";
    ChunkMalformed => "payout_chunk_malformed", Permanent, Public,
        "the transaction must be one chunk followed by all of its lines, with a step that fits the payout's mode";
    NotSigned => "payout_lines_not_signed", Permanent, Public, "the lines are not those that the payer signed";
    ChunkRepeated(first) => "payout_chunk_repeated", Permanent, Public, "the chunk was already accepted, in transaction {first}";
    NotYet(from) => "payout_not_yet_valid", Transient, Public, "the payout cannot run before {from}", from = utc(*from);
    Expired(at) => "payout_expired", Permanent, Public, "the payout expired at {at}", at = utc(*at);
    Cancelled => "payout_cancelled", Permanent, Public, "the payout was cancelled";
    KeysChanged => "payout_keys_changed", Transient, Public, "the payer's keys have changed since the payout was signed";
    TotalsDiffer => "payout_totals_differ", Permanent, Public, "the lines do not add up to the totals that the payer signed";
    NotCommitted => "payout_not_committed", Transient, Public, "the payout is all or nothing, and not every chunk is staged yet";
    Final => "payout_final", Permanent, Public, "the payout is committed or completed, so it cannot be cancelled";
    OrderPending(by) => "order_pending", Transient, Public,
        "the order is part of the all-or-nothing payout of transaction {by}, which is not finished";
    Incoming(count) => "account_has_incoming_payouts", Transient,
        Unscoped("the account cannot be closed: payout lines in its favour are staged"),
        "the account cannot be closed: it is the payee of {count} staged payout line(s)";
    TooManyLines(most) => "payout_too_many_lines", Permanent, Public,
        "a stored file can have at most {most} lines: split it into several files";
    AlreadyStored => "payout_chunk_stored", Permanent, Public, "the chunk is already stored";
    NotStored(missing) => "payout_not_stored", Transient, Public,
        "the file cannot be released: {missing} of its chunks are not stored yet";
    HeaderDiffers => "payout_header_differs", Permanent, Public, "the header is not that of the prepared file";
    Released => "payout_released", Permanent, Public, "the file was already released";
    NotDue => "payout_chunk_not_due", Transient, Public, "earlier chunks of the stored file must run first";
}
