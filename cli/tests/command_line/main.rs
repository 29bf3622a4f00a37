//! The built program, without a network.

mod help;
mod output;
