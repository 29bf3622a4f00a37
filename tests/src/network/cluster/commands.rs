//! Real programs against a cluster. They see its date, and its time passes only while they wait.

use super::Cluster;
use crate::network::preloaded_clock;
use std::fs::File;
use std::io::{Read, Seek};
use std::process::{Child, Command, Output};
use std::time::Duration;

/// The least real time per tick. A program's own timers are real, and the cluster must not run far ahead during one.
const PACE: Duration = Duration::from_millis(2);

impl Cluster {
    /// Runs a command to its end.
    pub(crate) fn output(&self, command: &mut Command) -> Output {
        if self.is_replayable {
            return command.output().unwrap();
        }
        let [out, err] = [(); 2].map(|()| tempfile::tempfile_in(&self.directory).unwrap());
        command.stdout(out.try_clone().unwrap()).stderr(err.try_clone().unwrap());
        self.publish_date();
        let mut child = command.envs(preloaded_clock::variables(&self.directory)).spawn().unwrap();
        loop {
            std::thread::sleep(PACE);
            if let Some(status) = child.try_wait().unwrap() {
                return Output { status, stdout: read(out), stderr: read(err) };
            }
            if is_waiting(child.id()) {
                self.tick();
            }
            self.publish_date();
        }
    }

    /// Starts a program at the cluster's date. It keeps up with that date once [`Self::pace`] has been called.
    pub fn spawn(command: &mut Command) -> Child {
        let cluster = Self::current().unwrap();
        cluster.publish_date();
        command.envs(preloaded_clock::variables(&cluster.directory)).spawn().unwrap()
    }

    /// Delays every further tick until `may_tick` returns true. That function should sleep a little.
    pub fn pace(may_tick: impl Fn() -> bool + 'static) {
        *Self::current().unwrap().pacer.borrow_mut() = Some(Box::new(may_tick));
    }

    pub(super) fn await_pacer(&self) {
        let Some(may_tick) = &*self.pacer.borrow() else { return };
        self.publish_date();
        while !may_tick() {
            self.publish_date();
        }
    }

    fn publish_date(&self) {
        let ahead = self.now().get() as i64 - syndic_client::submission::now().get() as i64;
        preloaded_clock::set_ahead(&self.directory, ahead.div_euclid(1000));
    }
}

/// Whether no thread of a process is running, or waiting for a processor or the disk (`proc_pid_stat` of Linux).
pub fn is_waiting(process: u32) -> bool {
    let mut threads = std::fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten();
    threads.all(|thread| std::fs::read_to_string(thread.path().join("stat")).is_ok_and(|stat| stat.contains(") S ")))
}

fn read(mut file: File) -> Vec<u8> {
    let mut bytes = Vec::new();
    file.rewind().and_then(|()| file.read_to_end(&mut bytes)).unwrap();
    bytes
}
