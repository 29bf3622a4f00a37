//! The back office: payment files, reconciliation, statements, and the tables that they read and write.

pub(crate) mod bookings;
pub(crate) mod calendar;
mod customers;
pub(crate) mod exceptions;
pub(crate) mod names;
pub(crate) mod outgoing;
pub(crate) mod outstanding;
pub(crate) mod pay_file;
pub(crate) mod reconcile;
pub(crate) mod returns;
pub(crate) mod statement;
pub(crate) mod stored_files;
pub(crate) mod tables;
