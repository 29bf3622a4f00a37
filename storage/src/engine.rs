//! RocksDB as this crate uses it: opening, options, typed tables, errors, and checks of its files.

pub(crate) mod database;
pub(crate) mod directory;
pub(crate) mod error;
pub(crate) mod lost_table;
pub(crate) mod metadata;
pub(crate) mod options;
pub(crate) mod scale;
pub(crate) mod sorted_run;
pub(crate) mod table;
pub(crate) mod table_check;
mod table_file;
pub(crate) mod wal_check;
