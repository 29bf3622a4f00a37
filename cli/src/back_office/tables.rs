//! The tables of `syndic_payment_files`, with opening a file and writing a workbook.

pub(crate) mod source;
pub(crate) mod workbook;

pub(crate) use syndic_payment_files::tables::*;
