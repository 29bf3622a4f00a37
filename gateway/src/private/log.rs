//! The engine's log on a private ledger, and the payments that belong to files.
//!
//! An entry is one transaction of records, whose topics are its bytes in Base64. The ledger takes each record once, and only
//! after the one that it supersedes, so the log has no gap and no fork.

use super::PrivateBooks;
use super::booking::fitted;
use super::history::mark_of;
use super::ledger::{Verdict, fact};
use crate::books::{Mark, Outgoing, Position};
use crate::fault::Fault;
use openssl::base64;
use std::collections::BTreeSet;
use syndic_client::api::payment_record::PaymentRecordKind;
use syndic_types::instruction::{Actor, DocumentHash, Instruction, PaymentId};
use syndic_types::payment_record::PaymentRecordId;

/// The bytes in one topic. The first two of an entry are its numbers of records and of places.
const PIECE_BYTES: usize = 51;

fn piece(number: u64, index: u8) -> DocumentHash {
    fact(&format!("log {number} {index}"))
}

impl PrivateBooks {
    pub(super) async fn read_entry(&self, number: u64) -> Result<Option<(Vec<u8>, Vec<Mark>)>, Fault> {
        let author = Actor::Account(self.position);
        let Some(transaction) = self.ledger.recorded_in(author, piece(number, 0)).await? else { return Ok(None) };
        let unreadable = || Fault::unavailable(format!("the private ledger's node lacks entry {number} of the log"));
        let at = self.ledger.locate(&[transaction]).await?.remove(&transaction).ok_or_else(unreadable)?;
        self.ledger.require_height(at.height);
        let (mut bytes, mut index) = (Vec::<u8>::new(), 0);
        while bytes.first().is_none_or(|count| index < *count) {
            let (_, topic) = self.ledger.record(author, piece(number, index)).await?.ok_or_else(unreadable)?;
            bytes.extend(base64::decode_block(&topic).ok().filter(|own| !own.is_empty()).ok_or_else(unreadable)?);
            index += 1;
        }
        let ([_, places], content) = bytes.split_first_chunk::<2>().ok_or_else(unreadable)?;
        let instruction = PaymentId { transaction, instruction: 0 };
        let marks = (0..*places).map(|part| mark_of(at, PaymentRecordId { instruction, part: part.into() }));
        Ok(Some((content.to_vec(), marks.collect())))
    }

    pub(super) async fn append_entry(&self, number: u64, content: &[u8], places: u8) -> Result<(), Fault> {
        let count = u8::try_from((content.len() + 2).div_ceil(PIECE_BYTES)).map_err(Fault::stopped)?;
        let bytes = [[count, places].as_slice(), content].concat();
        let records = (0..count).zip(bytes.chunks(PIECE_BYTES)).map(|(index, bytes)| Instruction::RecordPut {
            by: Actor::Account(self.position),
            document: piece(number, index),
            topic: fitted(&base64::encode_block(bytes)),
            supersedes: number.checked_sub(1).filter(|_| index == 0).map(|previous| piece(previous, 0)),
        });
        let records: Vec<Instruction> = records.collect();
        match self.ledger.submit(vec![records]).await?.pop() {
            Some(Verdict::Refused { code, message }) if code != "record_exists" => {
                Err(Fault::unavailable(format!("the private ledger refused an entry of the log: {message}")))
            }
            _ => Ok(()),
        }
    }

    /// Every line of a payment file has an order key. Nobody waits for a standing order either.
    pub(super) async fn find_filed(&self, payments: &[Outgoing]) -> Result<BTreeSet<Position>, Fault> {
        let paid = payments.iter().filter(|payment| payment.line.kind.moves_money());
        let ids: Vec<_> = paid.filter_map(|payment| Some((payment.id?, payment.mark.position))).collect();
        let records = self.payments_of(ids.iter().map(|(id, _)| id.0.instruction.transaction).collect()).await?;
        let mut filed = BTreeSet::new();
        for (id, position) in ids {
            let lacking = || Fault::unavailable(format!("the private ledger's node lacks payment {id}"));
            let record = records.get(&id).ok_or_else(lacking)?;
            if record.run.is_some() || record.kind == PaymentRecordKind::StandingOrder {
                filed.insert(position);
            }
        }
        Ok(filed)
    }
}
