//! The positions of the receipts that concern an account, one value for each account and block. The encoding of
//! an account tells its own end, so no account's entries lie between another's.

use crate::engine::options::Reads;
use crate::engine::table::{Expiry, Table};
use crate::tables;
use syndic_types::account::AccountId;
use syndic_types::codec::{self, List};
use syndic_types::numbers::Height;

pub(crate) struct Histories;

impl Histories {
    /// A key in the form that is encoded, which sorts by height.
    pub(crate) const fn ordered((account, height): &(AccountId, Height)) -> (AccountId, [u8; 8]) {
        (*account, height.get().to_be_bytes())
    }
}

impl Table for Histories {
    const NAME: &'static str = "histories";
    const READS: Reads = Reads::Ranges;
    const IS_INDEX: bool = true;
    const EXPIRY: Expiry = Expiry::Always(tables::ends_with_height_below);
    type Key = (AccountId, Height);
    type Value = Vec<u32>;

    fn encode_key(key: &(AccountId, Height)) -> Vec<u8> {
        codec::encode(&Self::ordered(key))
    }

    fn decode_key(bytes: &[u8]) -> Option<(AccountId, Height)> {
        let (account, height) = bytes.split_at_checked(bytes.len().checked_sub(8)?)?;
        Some((tables::decode(account).ok()?, tables::decode_height(height)?))
    }

    fn encode_value(value: &Vec<u32>) -> Vec<u8> {
        codec::encode(value)
    }

    fn decode_value(bytes: &[u8]) -> Result<Vec<u32>, String> {
        // A list believes no length for which there are no bytes.
        tables::decode::<List<u32, { usize::MAX }>>(bytes).map(List::into_vec)
    }
}
