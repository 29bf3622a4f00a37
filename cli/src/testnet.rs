//! A network of real nodes on this machine, for `syndic testnet` and for the system tests.
//!
//! - everything is done with the programs and the HTTP API, as an operator would do it;
//! - no process gets a signal unless it runs a node or a gateway of the network's own directory.

mod bootstrap;
mod programs;

pub(crate) mod bank_database;
pub(crate) mod directory;
pub(crate) mod first_payment;
pub(crate) mod gateway;
pub(crate) mod membership;
pub(crate) mod private;
pub(crate) mod process;
pub(crate) mod status;
pub(crate) mod traffic;

pub use bootstrap::{Bootstrap, NodePlan};
pub use programs::{ProgramError, Programs};

use std::fmt::Display;
use std::path::Path;
use std::time::{Duration, Instant};
use syndic_back_office::failure::{Exit, Failure};

/// The pause between two checks of a condition.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A failure of the network or the machine: exit status 1.
pub(crate) fn failed(error: impl Display) -> Failure {
    Failure::new(Exit::Refused, error)
}

/// Turns an error of the file system into a failure that names the file.
pub(crate) fn file_error(path: &Path) -> impl FnOnce(std::io::Error) -> Failure {
    move |error| failed(format!("{}: {error}", path.display()))
}

impl From<ProgramError> for Failure {
    fn from(error: ProgramError) -> Self {
        failed(error)
    }
}

/// Polls until `condition` holds. Returns false after `timeout`.
fn poll(timeout: Duration, mut condition: impl FnMut() -> Result<bool, Failure>) -> Result<bool, Failure> {
    let started = Instant::now();
    while !condition()? {
        if started.elapsed() >= timeout {
            return Ok(false);
        }
        std::thread::sleep(POLL_INTERVAL);
    }
    Ok(true)
}
