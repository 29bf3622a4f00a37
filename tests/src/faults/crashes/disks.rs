//! Disks of a network's nodes: small file systems of their own, whose power can be cut.
//!
//! - when the power goes, what was not synced is lost, as ext4 loses it: `EXT4_IOC_SHUTDOWN` without a last flush;
//! - needs root, loop devices, and `xfs_io` or `python3` for that call; where these are missing, [`can_mount`] says
//!   what is missing, and nothing here may be called;
//! - what was mounted is unmounted when it is dropped, after the processes that use it have ended.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the test that asked for it")]

use crate::network::processes::{Node, PATIENCE, Said, until};
use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

/// `EXT4_IOC_SHUTDOWN` with `EXT4_GOING_FLAGS_NOLOGFLUSH`, for each path that it is sent.
const CUT: &str = "import fcntl,os,struct,sys; print(flush=True); \
                   [fcntl.ioctl(os.open(path[:-1], os.O_RDONLY), 0x8004587d, struct.pack('I', 2)) for path in sys.stdin]";

fn run(program: &str, arguments: &[&str]) -> Said {
    let mut command = Command::new(program);
    command.args(arguments).env("PATH", path_of_programs());
    Said::of(&mut command)
}

/// Where `mkfs.ext4` and `mount` are, also for a user who does not look there.
fn path_of_programs() -> String {
    format!("{}:/usr/sbin:/sbin:/usr/local/sbin", std::env::var("PATH").unwrap_or_default())
}

fn has(program: &str) -> bool {
    run("sh", &["-c", &format!("command -v {program}")]).status == 0
}

/// Whether a program is on this machine.
///
/// # Errors
/// The package that has it.
pub fn need(program: &str, package: &str) -> Result<(), String> {
    if has(program) { Ok(()) } else { Err(format!("{program} is missing: apt-get install {package}")) }
}

/// Whether this process can make disks.
///
/// # Errors
/// What it lacks.
pub fn can_mount() -> Result<(), String> {
    need("mkfs.ext4", "e2fsprogs")?;
    need("mount", "mount")?;
    if !has("xfs_io") && !has("python3") {
        return Err("xfs_io and python3 are missing: apt-get install xfsprogs".to_owned());
    }
    let probe = tempfile::tempdir().unwrap();
    let home = probe.path().join("home");
    std::fs::create_dir(&home).unwrap();
    let made = Disk::make(probe.path(), "probe", &home, 16).map(drop);
    made.map_err(|reason| format!("no loop-mounted ext4 (needs root and loop devices): {reason}"))
}

/// A file system in a file, mounted over a directory.
#[derive(Debug)]
pub struct Disk {
    image: PathBuf,
    mounted: PathBuf,
}

impl Disk {
    /// Makes a disk of some megabytes and mounts it over a directory, with what the directory holds.
    ///
    /// # Errors
    /// What the failing command said.
    pub fn make(folder: &Path, name: &str, directory: &Path, megabytes: u64) -> Result<Self, String> {
        let image = folder.join(format!("{name}.ext4"));
        let file = std::fs::File::create(&image).map_err(|error| error.to_string())?;
        file.set_len(megabytes << 20).map_err(|error| error.to_string())?;
        done(run("mkfs.ext4", &["-q", "-m", "0", "-O", "^has_journal", &text(&image)]))?;
        // The journal is small, so that a small disk has room for data.
        done(run("tune2fs", &["-j", "-J", "size=4", &text(&image)]))?;
        let beside = folder.join(format!("{name}.mount"));
        std::fs::create_dir(&beside).map_err(|error| error.to_string())?;
        mount(&image, &beside)?;
        let beside = Self { image: image.clone(), mounted: beside };
        done(run("cp", &["-a", &format!("{}/.", text(directory)), &text(&beside.mounted)]))?;
        drop(beside);
        mount(&image, directory)?;
        Ok(Self { image, mounted: directory.to_owned() })
    }

    fn unmount(&self) -> Result<(), String> {
        done(run("umount", &[&text(&self.mounted)]))
    }

    /// Mounts it again as after a power cut. No process may use it.
    ///
    /// # Panics
    /// It can't be mounted.
    pub fn start_again(&self) {
        let unmounted = until(PATIENCE, || self.unmount().ok());
        assert!(unmounted.is_some(), "{} is still in use", self.mounted.display());
        mount(&self.image, &self.mounted).unwrap();
    }

    /// Makes the file system refuse every write from now on, as after an error of its device.
    ///
    /// # Panics
    /// It does not.
    pub fn turn_read_only(&self) {
        done(run("mount", &["-o", "remount,abort", &text(&self.mounted)])).unwrap();
        assert!(std::fs::write(self.mounted.join("probe"), b"x").is_err(), "it can still be written");
    }

    /// Takes all the room there is. Gives the file that takes it.
    ///
    /// # Panics
    /// There is still room.
    pub fn fill(&self) -> PathBuf {
        let path = self.mounted.join("filler");
        let mut file = std::fs::File::create(&path).unwrap();
        let full = loop {
            if let Err(error) = file.write_all(&[0x5a; 4096]) {
                break error.kind();
            }
        };
        assert_eq!(full, std::io::ErrorKind::StorageFull);
        path
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // Lazily, in case a process of a failed test still has a file open.
        if self.unmount().is_err() {
            run("umount", &["-l", &text(&self.mounted)]);
        }
    }
}

fn mount(image: &Path, directory: &Path) -> Result<(), String> {
    done(run("mount", &["-o", "loop", &text(image), &text(directory)]))
}

fn text(path: &Path) -> String {
    path.display().to_string()
}

fn done(said: Said) -> Result<(), String> {
    if said.status == 0 { Ok(()) } else { Err(format!("{}{}", said.out, said.err)) }
}

/// A running program that cuts the power of some disks when it is told to. Starting one only then would take as long as a
/// payment.
#[derive(Debug)]
pub struct PowerSwitch {
    program: Child,
    paths: String,
}

impl PowerSwitch {
    /// Returns when it is ready.
    ///
    /// # Panics
    /// The program does not start.
    pub fn of(disks: &[Disk]) -> Self {
        let shell = "echo; while read -r path; do xfs_io -x -c shutdown \"$path\"; done";
        let (name, arguments) = if has("python3") { ("python3", ["-c", CUT]) } else { ("sh", ["-ec", shell]) };
        let mut command = Command::new(name);
        command.args(arguments).env("PATH", path_of_programs()).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut program = command.spawn().unwrap();
        program.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
        Self { program, paths: disks.iter().map(|disk| text(&disk.mounted) + "\n").collect() }
    }

    /// Cuts the power of the disks, one right after the other: from now on nothing can be read or written, and what was not
    /// synced is lost.
    ///
    /// # Panics
    /// A file system does not take the call.
    pub fn cut(mut self) {
        self.program.stdin.take().unwrap().write_all(self.paths.as_bytes()).unwrap();
        assert!(self.program.wait().unwrap().success());
    }
}

/// A disk for the data of each node. The nodes must not run.
///
/// # Panics
/// They can't be made.
pub fn for_each(folder: &Path, nodes: &[Node], megabytes: u64) -> Vec<Disk> {
    let make = |node: &Node| Disk::make(folder, &node.code, &node.directory.join("data"), megabytes).unwrap();
    nodes.iter().map(make).collect()
}
