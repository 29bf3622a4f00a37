//! A gateway of a test network's private ledger: its configuration file and its process.

use super::directory::{API_PORT_OFFSET, Testnet};
use super::process::{self, Process};
use super::programs::{Programs, run};
use super::{failed, file_error, poll};
use rustix::process::Signal;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;
use syndic_back_office::failure::Failure;

/// The numbers of a private ledger's gateways.
pub(super) const NUMBERS: [u16; 2] = [1, 2];
/// Gateway N listens this far above the ledger's first peer port, plus N.
const PORT_OFFSET: u16 = 4;
const QUERY_TIMEOUT: Duration = Duration::from_secs(2);
const READY_TIMEOUT: Duration = Duration::from_secs(90);

#[derive(Debug)]
pub(crate) struct Gateway {
    pub(crate) number: u16,
    pub(crate) process: Process,
    pub(super) listen: SocketAddr,
    pub(super) metrics: SocketAddr,
    directory: PathBuf,
}

/// A `syndic-gateway` command.
pub(super) fn program(programs: &Programs) -> Result<Command, Failure> {
    programs.gateway().ok_or_else(|| {
        failed("syndic-gateway was not found beside syndic or on the PATH").hint("install it the same way as syndic")
    })
}

impl Gateway {
    /// A gateway of the private ledger in `ledger`, whose first node listens on `base_port`.
    pub(super) fn new(shared: &Testnet, ledger: &Testnet, bank: &str, number: u16, base_port: u16) -> Self {
        let directory = ledger.path(&format!("gateway-{number}"));
        let port = base_port.saturating_add(PORT_OFFSET).saturating_add(number);
        let address = |port| SocketAddr::from(([127, 0, 0, 1], port));
        let process = Process {
            name: format!("gateway {number} of {bank}"),
            configuration: directory.join("gateway.toml"),
            log: directory.join("gateway.log"),
            kill: shared.command(&format!("gateway kill {bank} {number}")),
        };
        Self {
            number,
            process,
            listen: address(port),
            metrics: address(port.saturating_add(API_PORT_OFFSET)),
            directory,
        }
    }

    pub(super) fn write_configuration(&self, text: &str) -> Result<(), Failure> {
        let path = &self.process.configuration;
        std::fs::create_dir_all(&self.directory).and_then(|()| std::fs::write(path, text)).map_err(file_error(path))
    }

    /// Runs a command of `syndic-gateway` that can be repeated.
    pub(super) fn run_command(&self, programs: &Programs, name: &str) -> Result<(), Failure> {
        run(program(programs)?.args([name, "--config"]).arg(&self.process.configuration))?;
        Ok(())
    }

    /// Starts it unless it is running. Does not wait until it is ready, which needs both ledgers.
    pub(crate) fn start(&self, programs: &Programs) -> Result<(), Failure> {
        if self.process.id().is_some() {
            return Ok(());
        }
        [self.listen, self.metrics]
            .into_iter()
            .try_for_each(|address| process::check_port(address, &self.process.name))?;
        self.process.spawn(program(programs)?, &self.directory)?;
        self.wait("does not answer", || self.passes("/health/live"))
    }

    pub(crate) fn end(&self, signal: Signal) -> Result<(), Failure> {
        process::end_all(std::slice::from_ref(&self.process), signal)
    }

    pub(super) fn is_ready(&self) -> bool {
        self.passes("/health/ready")
    }

    pub(super) fn wait_ready(&self) -> Result<(), Failure> {
        self.wait("is not ready", || self.is_ready())
    }

    fn wait(&self, otherwise: &str, condition: impl Fn() -> bool) -> Result<(), Failure> {
        let is_met = poll(READY_TIMEOUT, || match self.process.id() {
            Some(_) => Ok(condition()),
            None => Err(self.process.failure("exited")),
        })?;
        let late = || self.process.failure(&format!("{otherwise} after {} seconds", READY_TIMEOUT.as_secs()));
        if is_met { Ok(()) } else { Err(late()) }
    }

    /// Whether a health check answers with status 200.
    fn passes(&self, path: &str) -> bool {
        let ask = || -> std::io::Result<bool> {
            let mut stream = TcpStream::connect_timeout(&self.metrics, QUERY_TIMEOUT)?;
            stream.set_read_timeout(Some(QUERY_TIMEOUT))?;
            stream.write_all(
                format!("GET {path} HTTP/1.1\r\nhost: {}\r\nconnection: close\r\n\r\n", self.metrics).as_bytes(),
            )?;
            let mut start = [0; 12];
            stream.read_exact(&mut start)?;
            Ok(start == *b"HTTP/1.1 200")
        };
        ask().unwrap_or(false)
    }
}
