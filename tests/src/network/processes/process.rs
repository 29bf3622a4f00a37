//! A started node: a child process, or its counterpart in a [`Cluster`].

use crate::network::cluster::Cluster;
use rustix::process::{Pid, Signal, kill_process};
use std::process::{Child, ExitStatus};

#[derive(Debug)]
pub(super) enum Process {
    Real(Child),
    /// The node with this peer port.
    Virtual(u16),
}

impl Process {
    pub(super) fn signal(&self, signal: Signal) {
        match self {
            Self::Real(child) => kill_process(Pid::from_child(child), signal).unwrap(),
            Self::Virtual(port) => Cluster::current().unwrap().machine(*port).signal(signal),
        }
    }

    /// How it ended; `None` while it runs.
    pub(super) fn status(&mut self) -> Option<ExitStatus> {
        match self {
            Self::Real(child) => child.try_wait().unwrap(),
            Self::Virtual(port) => Cluster::current().unwrap().machine(*port).status,
        }
    }

    /// Sends SIGKILL unless it has ended.
    pub(super) fn send_kill(&mut self) {
        if self.status().is_none() {
            self.signal(Signal::KILL);
        }
    }

    /// Kills it, and waits for its end.
    pub(super) fn kill(mut self) {
        self.send_kill();
        if let Self::Real(child) = &mut self {
            child.wait().unwrap();
        }
    }
}
