//! The ISO 20022 messages of a back office, as plain data. It knows nothing of the ledger.
//!
//! - reading is streamed, accepts any version, national variant and envelope, and bounds every field that it keeps;
//! - only payments between banks keep addresses, which screening needs;
//! - no DOCTYPE is accepted and no entity is expanded;
//! - what is written is valid against the schemas, whatever the texts contain.

pub mod initiation;
#[doc(hidden)]
pub mod interbank;
#[doc(hidden)]
pub mod particulars;
pub mod reasons;
pub mod report;
pub mod statement;
pub mod status;

mod decimal;
mod reading;
mod writing;

pub use decimal::Decimal;
pub use reading::{ReadError, message_of};
