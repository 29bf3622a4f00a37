//! Reading a genesis file account by account: each entry is turned into what it stands for before the next is read.

use super::read::account;
use super::{AccountEntry, AssetEntry, GenesisFile, GenesisFileError, InstitutionEntry, ParametersEntry, fault};
use crate::number::Whole;
use serde::Deserialize;
use serde::de::{Deserializer, IgnoredAny, SeqAccess, Visitor};
use std::fmt;
use std::marker::PhantomData;
use syndic_types::codec::{self, TooMany};
use syndic_types::genesis::{ChainId, GENESIS_ACCOUNTS_MAX, Genesis, GenesisAccount};

/// What becomes of the accounts that are read.
pub(super) trait Keep: Default {
    fn keep(&mut self, account: GenesisAccount);
}

impl Keep for Vec<GenesisAccount> {
    fn keep(&mut self, account: GenesisAccount) {
        self.push(account);
    }
}

/// Accounts as the chain id covers them, which takes a quarter of the memory.
#[derive(Default)]
pub(super) struct EncodedAccounts {
    count: usize,
    pieces: Vec<Vec<u8>>,
}

/// No piece is copied to make room for more.
const PIECE_BYTES: usize = 1024 * 1024;

impl Keep for EncodedAccounts {
    fn keep(&mut self, account: GenesisAccount) {
        self.count = self.count.saturating_add(1);
        let encoded = codec::encode(&account);
        match self.pieces.last_mut() {
            Some(piece) if piece.len().saturating_add(encoded.len()) <= PIECE_BYTES => piece.extend(encoded),
            _ => {
                let mut piece = Vec::with_capacity(PIECE_BYTES);
                piece.extend(encoded);
                self.pieces.push(piece);
            }
        }
    }
}

/// A [`GenesisFile`] whose accounts are read already.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename = "GenesisFile", bound = "K: Keep")]
pub(super) struct StreamedFile<K> {
    format: String,
    name: String,
    created: Whole,
    parameters: ParametersEntry,
    institutions: Vec<InstitutionEntry>,
    assets: Vec<AssetEntry>,
    accounts: StreamedAccounts<K>,
}

impl<K> StreamedFile<K> {
    fn divide(self) -> (GenesisFile, Result<K, GenesisFileError>) {
        let Self { format, name, created, parameters, institutions, assets, accounts } = self;
        (GenesisFile { format, name, created, parameters, institutions, assets, accounts: Vec::new() }, accounts.0)
    }
}

impl StreamedFile<Vec<GenesisAccount>> {
    /// What the file stands for, unchecked.
    pub(super) fn read(self) -> Result<Genesis, GenesisFileError> {
        let (file, accounts) = self.divide();
        file.read_with(accounts)
    }
}

impl StreamedFile<EncodedAccounts> {
    /// What the file stands for without its accounts, unchecked, and the id of its chain.
    pub(super) fn read(self) -> Result<(Genesis, ChainId), GenesisFileError> {
        let (file, accounts) = self.divide();
        let genesis = file.read_with(Ok(Vec::new()))?;
        let EncodedAccounts { count, pieces } = accounts?;
        if count > GENESIS_ACCOUNTS_MAX {
            return Err(fault("accounts", TooMany { length: count, max: GENESIS_ACCOUNTS_MAX }));
        }
        let chain = genesis.chain_with(count as u64, pieces.iter().map(Vec::as_slice));
        Ok((genesis, chain))
    }
}

/// The accounts, or the first fault in one of them: what is wrong with the file as a whole is said first.
struct StreamedAccounts<K>(Result<K, GenesisFileError>);

impl<'de, K: Keep> Deserialize<'de> for StreamedAccounts<K> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_seq(AccountsVisitor(PhantomData))
    }
}

struct AccountsVisitor<K>(PhantomData<K>);

impl<'de, K: Keep> Visitor<'de> for AccountsVisitor<K> {
    type Value = StreamedAccounts<K>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a list of accounts")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut entries: A) -> Result<StreamedAccounts<K>, A::Error> {
        let mut accounts = K::default();
        while let Some(entry) = entries.next_element::<AccountEntry>()? {
            match account(&entry) {
                Ok(account) => accounts.keep(account),
                Err(fault) => {
                    while entries.next_element::<IgnoredAny>()?.is_some() {}
                    return Ok(StreamedAccounts(Err(fault)));
                }
            }
        }
        Ok(StreamedAccounts(Ok(accounts)))
    }
}
