//! Signals that mean nothing to a node, but end a process by default. Internal to Syndic's crates.

use rustix::process::Signal;
use tokio::signal::unix::{SignalKind, signal};

/// Log rotation sends SIGUSR1. Without SIGXFSZ, a write beyond the file size limit fails like one to a full disk.
const STRAY: [Signal; 8] =
    [Signal::USR1, Signal::USR2, Signal::ALARM, Signal::VTALARM, Signal::PROF, Signal::IO, Signal::POWER, Signal::XFSZ];

/// Ignores the stray signals for the rest of the process.
///
/// # Errors
/// The system refuses a handler.
pub fn ignore_stray() -> std::io::Result<()> {
    catch(&STRAY)
}

/// Keeps SIGHUP from ending a node that does not listen for it yet.
///
/// # Errors
/// The system refuses the handler.
pub fn survive_hangup() -> std::io::Result<()> {
    catch(&[Signal::HUP])
}

/// Tokio never removes a handler, so it outlives the runtime that installs it.
fn catch(signals: &[Signal]) -> std::io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let _entered = runtime.enter();
    signals.iter().try_for_each(|each| signal(SignalKind::from_raw(each.as_raw())).map(drop))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stray_signals_do_not_end_the_process() {
        ignore_stray().unwrap();
        for stray in STRAY {
            rustix::process::kill_process(rustix::process::getpid(), stray).unwrap();
        }
    }
}
