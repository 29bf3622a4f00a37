//! The receipts of each block as one value: their number, where each ends, then their encodings, so that one is
//! read without decoding the others. A block's receipts together may be larger than any single encoding.

use crate::engine::options::Reads;
use crate::engine::table::Table;
use crate::tables;
use syndic_types::codec;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::numbers::Height;
use syndic_types::receipt::{RECEIPT_BYTES_MAX, Receipt};

pub(crate) struct Receipts;

/// The receipts of one block, encoded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct BlockReceipts {
    ends: Vec<u32>,
    encodings: Vec<u8>,
}

impl BlockReceipts {
    /// Puts receipts together; `None` if they are more than 4 GiB, which no block's bounds allow.
    pub(crate) fn new(receipts: &[Receipt]) -> Option<Self> {
        let mut block =
            Self { ends: Vec::with_capacity(receipts.len()), encodings: Vec::with_capacity(96 * receipts.len()) };
        for receipt in receipts {
            codec::append(receipt, &mut block.encodings);
            block.ends.push(u32::try_from(block.encodings.len()).ok()?);
        }
        Some(block)
    }

    fn encoding(&self, place: usize) -> Option<&[u8]> {
        let start = match place.checked_sub(1) {
            None => 0,
            Some(before) => usize::try_from(*self.ends.get(before)?).ok()?,
        };
        self.encodings.get(start..usize::try_from(*self.ends.get(place)?).ok()?)
    }

    /// The receipt at a position; `None` if there is none.
    pub(crate) fn receipt(&self, position: u32) -> Option<Result<Receipt, String>> {
        let bytes = self.encoding(usize::try_from(position).ok()?)?;
        Some(codec::decode(bytes, RECEIPT_BYTES_MAX).map_err(|error| error.to_string()))
    }

    /// All receipts, in order.
    pub(crate) fn all(&self) -> Result<Vec<Receipt>, String> {
        (0u32..).map_while(|position| self.receipt(position)).collect()
    }

    /// The leaves of the receipts' tree.
    pub(crate) fn leaves(&self) -> Vec<Digest> {
        hash::hash_each(Context::Receipt, &Vec::from_iter((0usize..).map_while(|place| self.encoding(place))))
    }
}

impl Table for Receipts {
    const NAME: &'static str = "receipts";
    const READS: Reads = Reads::Points;
    type Key = Height;
    type Value = BlockReceipts;

    fn encode_key(key: &Height) -> Vec<u8> {
        tables::encode_height(key)
    }

    fn decode_key(bytes: &[u8]) -> Option<Height> {
        tables::decode_height(bytes)
    }

    fn encode_value(value: &BlockReceipts) -> Vec<u8> {
        // As many as there are ends, each of which fits 32 bits.
        let count = u32::try_from(value.ends.len()).unwrap_or(u32::MAX);
        let numbers = std::iter::once(&count).chain(&value.ends).flat_map(|number| number.to_be_bytes());
        [numbers.collect::<Vec<u8>>().as_slice(), &value.encodings].concat()
    }

    fn decode_value(bytes: &[u8]) -> Result<BlockReceipts, String> {
        let parse = || {
            let (count, rest) = bytes.split_first_chunk::<4>()?;
            let count = usize::try_from(u32::from_be_bytes(*count)).ok()?;
            let (ends, encodings) = rest.split_at_checked(count.checked_mul(4)?)?;
            let ends: Vec<u32> = ends.as_chunks::<4>().0.iter().map(|end| u32::from_be_bytes(*end)).collect();
            let last = ends.last().map_or(Some(0), |end| usize::try_from(*end).ok())?;
            let fits = ends.is_sorted() && last == encodings.len();
            fits.then(|| BlockReceipts { ends, encodings: encodings.to_vec() })
        };
        parse().ok_or_else(|| "the receipt offsets do not match the stored bytes".to_owned())
    }
}
