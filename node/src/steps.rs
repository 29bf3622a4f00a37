//! The steps of a transaction's way, one a file; `pipeline` has them in order.

pub mod agree;
mod asked;
pub mod execute;
pub mod fetch;
pub mod greet;
pub mod keep;
pub mod listen;
pub mod seal;
pub mod serve;
pub mod submit;
