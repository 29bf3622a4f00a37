//! Files of a node that are missing, damaged, swapped or copied: the start ends with one line that says which file,
//! what is wrong with it and what to do, and changes nothing in the place that is damaged. A whole store of another
//! network is only known as such once it is open: its log goes to its tables, which loses nothing.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't make its damage has failed")]

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::os::unix::fs::{FileExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use syndic_tests::faults::crashes::disks::Disk;
use syndic_tests::network::processes::{Network, Node, Said, programs, until};

const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// The advice for what every member has.
const FETCHED_ANEW: &str = "aside and restart the node, which will fetch the data from its peers";
/// The advice for the vote journal.
const NEVER_VOTE_AGAIN: &str = "must never use this journal or an older copy";
/// The advice for what the node may not read.
const LET_READ: &str = "give the user that runs this node permission to read";
/// What lets root read and write everything.
const PASSES_PERMISSIONS: &str = "-dac_override,-dac_read_search";
/// Room for a node's data and for what must stay free.
const DISK_MEGABYTES: u64 = 96;
/// Who owns nothing.
const NOBODY: u32 = 65534;

/// Two nodes of one network and one of another, stopped, with something in every file.
struct Stage {
    /// Those that the present copy has its data on.
    disks: RefCell<Vec<Disk>>,
    network: Network,
    other: Network,
    scratch: tempfile::TempDir,
}

fn run_alone(node: &mut Node) {
    for _ in 0..2 {
        node.start();
        until(Duration::from_secs(60), || node.status()).unwrap_or_else(|| panic!("it does not run:\n{}", node.log()));
        assert!(node.stop().success(), "{}", node.log());
    }
}

impl Stage {
    fn new() -> Self {
        let (mut network, mut other) = (Network::found(&CODES), Network::found(&CODES));
        run_alone(&mut network.nodes[0]);
        run_alone(&mut network.nodes[1]);
        run_alone(&mut other.nodes[0]);
        Self { disks: RefCell::default(), network, other, scratch: tempfile::tempdir().unwrap() }
    }

    /// A fresh copy of the first node.
    fn copy(&self) -> PathBuf {
        self.disks.borrow_mut().clear();
        let copy = self.scratch.path().join("node");
        let _ = std::fs::remove_dir_all(&copy);
        copy_all(&self.network.nodes[0].directory, &copy);
        copy
    }
}

fn copy_all(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-a").arg(from).arg(to).status().unwrap().success());
}

fn replace(from: &Path, to: &Path) {
    if to.is_dir() {
        std::fs::remove_dir_all(to).unwrap();
    }
    copy_all(from, to);
}

/// The only or first file of a directory with such a name.
fn file(directory: &Path, begins: &str, ends: &str) -> PathBuf {
    let mut names: Vec<PathBuf> = std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()).collect();
    names.sort();
    let fits = |path: &&PathBuf| {
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        name.starts_with(begins) && name.ends_with(ends)
    };
    names.iter().find(fits).unwrap_or_else(|| panic!("no {begins}*{ends} in {}", directory.display())).clone()
}

fn flip(path: &Path, place: u64) {
    let file = std::fs::File::options().read(true).write(true).open(path).unwrap();
    let mut byte = [0];
    file.read_exact_at(&mut byte, place).unwrap();
    file.write_all_at(&[byte[0] ^ 0x41], place).unwrap();
}

fn cut_in_half(path: &Path) {
    let file = std::fs::File::options().write(true).open(path).unwrap();
    file.set_len(file.metadata().unwrap().len() / 2).unwrap();
}

/// Every file below a place with its content, but for the library's own log.
fn content(place: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut found = BTreeMap::new();
    let mut open = vec![place.to_owned()];
    while let Some(path) = open.pop() {
        if path.is_dir() {
            open.extend(std::fs::read_dir(&path).unwrap().map(|entry| entry.unwrap().path()));
        } else if path.exists() && !path.file_name().unwrap().to_string_lossy().starts_with("LOG") {
            found.insert(path.clone(), std::fs::read(&path).unwrap());
        }
    }
    found
}

/// The node's program, for a user to whom permissions apply, also if that is root.
fn program() -> Command {
    let node = programs().join("syndic-node");
    if !rustix::process::geteuid().is_root() {
        return Command::new(node);
    }
    let mut command = Command::new("setpriv");
    command.args(["--bounding-set", PASSES_PERMISSIONS, "--inh-caps", PASSES_PERMISSIONS]).arg(node);
    command
}

/// Starts a node that must not start; gives what it said.
fn start(directory: &Path) -> Said {
    let mut command = program();
    command.arg("run").arg("--config").arg(directory.join("node.toml")).args(["--set", "log_level=error"]);
    let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let ended = until(Duration::from_secs(20), || child.try_wait().unwrap());
    if ended.is_none() {
        child.kill().unwrap();
    }
    let output = child.wait_with_output().unwrap();
    Said {
        status: output.status.code().unwrap_or(-1),
        out: String::from_utf8_lossy(&output.stdout).into_owned(),
        err: String::from_utf8_lossy(&output.stderr).into_owned(),
    }
}

/// A damage: its name, the place in which nothing may change, how it is done, and what the one line must name.
type Damage<'a> = (&'a str, &'a str, Box<dyn Fn(&Path) + 'a>, Vec<&'a str>);

fn check(stage: &Stage, damages: Vec<Damage<'_>>) {
    let mut faults = Vec::new();
    for (name, place, act, expected) in damages {
        let directory = stage.copy();
        act(&directory);
        let place = directory.join(place);
        let before = content(&place);
        let said = start(&directory);
        let mut fault = |what: &str| faults.push(format!("{name}: {what}\n{}", said.err.trim_end()));
        if said.status != 1 {
            fault(&format!("the exit status is {}", said.status));
        }
        if said.err.lines().count() != 1 || !said.err.starts_with("error: ") || !said.out.is_empty() {
            fault("not one line");
        }
        for word in expected {
            if !said.err.contains(word) {
                fault(&format!("{word:?} is missing"));
            }
        }
        let after = content(&place);
        if before != after {
            let names = |files: &BTreeMap<PathBuf, Vec<u8>>| format!("{:?}", files.keys().collect::<Vec<_>>());
            fault(&format!("files changed from {} to {}", names(&before), names(&after)));
        }
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n\n"));
}

fn remove(path: &Path) {
    if path.is_dir() { std::fs::remove_dir_all(path).unwrap() } else { std::fs::remove_file(path).unwrap() }
}

#[test]
fn a_damaged_file_of_a_store_is_named_with_its_cure() {
    let stage = Stage::new();
    let mut damages: Vec<Damage<'_>> = Vec::new();
    for (store, cure) in [("chain", FETCHED_ANEW), ("batches", FETCHED_ANEW), ("journal", NEVER_VOTE_AGAIN)] {
        let place: &'static str = match store {
            "chain" => "data/chain",
            "batches" => "data/batches",
            _ => "data/journal",
        };
        let at = move |directory: &Path, begins: &str, ends: &str| file(&directory.join(place), begins, ends);
        let mut add = |name: &'static str, act: Box<dyn Fn(&Path)>, named: &'static str| {
            damages.push((name, place, act, vec![place, named, cure]));
        };
        add("CURRENT is missing", Box::new(move |node| remove(&node.join(place).join("CURRENT"))), "CURRENT");
        add(
            "CURRENT is empty",
            Box::new(move |node| std::fs::write(node.join(place).join("CURRENT"), "").unwrap()),
            "CURRENT",
        );
        add(
            "CURRENT is garbage",
            Box::new(move |node| std::fs::write(node.join(place).join("CURRENT"), "x\n").unwrap()),
            "",
        );
        add("the manifest is missing", Box::new(move |node| remove(&at(node, "MANIFEST-", ""))), "MANIFEST");
        add("the manifest is cut", Box::new(move |node| cut_in_half(&at(node, "MANIFEST-", ""))), "");
        add("a bit of the manifest is changed", Box::new(move |node| flip(&at(node, "MANIFEST-", ""), 20)), "");
        add("a table is missing", Box::new(move |node| remove(&at(node, "", ".sst"))), ".sst");
        add("a table is cut", Box::new(move |node| cut_in_half(&at(node, "", ".sst"))), ".sst");
        add(
            "a file is where the directory was",
            Box::new(move |node| {
                remove(&node.join(place));
                std::fs::write(node.join(place), "x").unwrap();
            }),
            "",
        );
    }
    check(&stage, damages);
}

#[test]
fn what_belongs_to_another_node_or_network_is_refused() {
    let stage = Stage::new();
    let (second, other) = (&stage.network.nodes[1].directory, &stage.other.nodes[0].directory);
    let from = |source: &Path, names: &'static [&'static str]| -> Box<dyn Fn(&Path) + '_> {
        let source = source.to_owned();
        Box::new(move |node| names.iter().for_each(|name| replace(&source.join(name), &node.join(name))))
    };
    let damages: Vec<Damage<'_>> = vec![
        (
            "the node key of another node",
            "",
            from(second, &["node.key"]),
            vec!["node.key", "a different node key", "of the same network"],
        ),
        (
            "the genesis of another network",
            "",
            from(other, &["genesis.json"]),
            vec!["a different node key", "of the same network"],
        ),
        (
            "the chain of another network",
            "data/journal/IDENTITY",
            from(other, &["data/chain"]),
            vec!["data/chain", "belongs to chain"],
        ),
        (
            "the batches of another network",
            "data/journal/IDENTITY",
            from(other, &["data/batches"]),
            vec!["data/batches", "belongs to chain"],
        ),
        (
            "the journal of another node",
            "data/chain",
            from(second, &["data/journal"]),
            vec!["data/journal", "vote key differs", NEVER_VOTE_AGAIN],
        ),
        (
            "the journal of another node with its mark",
            "node.key",
            from(second, &["data/journal", "data/vote-journal.mark"]),
            vec!["/data", "belongs to CD", "put this node's own journal back"],
        ),
        (
            "the mark of another node",
            "data/chain",
            from(second, &["data/vote-journal.mark"]),
            vec!["vote key differs", NEVER_VOTE_AGAIN],
        ),
        (
            "chain and batches in each other's place",
            "data/chain",
            Box::new(|node| {
                let (chain, batches, aside) = (node.join("data/chain"), node.join("data/batches"), node.join("aside"));
                std::fs::rename(&chain, &aside).unwrap();
                std::fs::rename(&batches, &chain).unwrap();
                std::fs::rename(&aside, &batches).unwrap();
            }),
            vec!["data/chain", "belongs to a different store", "directories back to their original places"],
        ),
    ];
    check(&stage, damages);
}

#[test]
fn a_missing_or_unreadable_file_of_the_node_is_named_with_its_cure() {
    let stage = Stage::new();
    let missing = |name: &'static str| -> Box<dyn Fn(&Path)> { Box::new(move |node| remove(&node.join(name))) };
    let garbage = |name: &'static str| -> Box<dyn Fn(&Path)> {
        Box::new(move |node| std::fs::write(node.join(name), "?\u{1}\n").unwrap())
    };
    let genesis = "get the network's genesis file from a member";
    let damages: Vec<Damage<'_>> = vec![
        ("no configuration", "", missing("node.toml"), vec!["node.toml", "No such file", "init"]),
        ("no node key", "", missing("node.key"), vec!["node.key", "No such file", "restore the node key"]),
        (
            "a node key that is none",
            "",
            garbage("node.key"),
            vec!["node.key", "not a node key file", "restore the node key"],
        ),
        ("no genesis", "", missing("genesis.json"), vec!["genesis.json", "No such file", genesis]),
        ("a genesis that is none", "", garbage("genesis.json"), vec!["genesis.json", genesis]),
        ("a configuration that is none", "", garbage("node.toml"), vec!["node.toml"]),
        ("no vote journal", "", missing("data/journal"), vec!["data/journal", "missing", NEVER_VOTE_AGAIN]),
        ("no mark", "", missing("data/vote-journal.mark"), vec!["vote-journal.mark", "missing", NEVER_VOTE_AGAIN]),
        ("a mark that is none", "", garbage("data/vote-journal.mark"), vec!["vote-journal.mark", NEVER_VOTE_AGAIN]),
        (
            "neither journal nor mark",
            "",
            Box::new(|node| {
                ["data/journal", "data/vote-journal.mark"].iter().for_each(|name| remove(&node.join(name)))
            }),
            vec!["data/journal", NEVER_VOTE_AGAIN],
        ),
        (
            "an empty vote journal",
            "",
            Box::new(|node| {
                remove(&node.join("data/journal"));
                std::fs::create_dir(node.join("data/journal")).unwrap();
            }),
            vec!["data/journal", NEVER_VOTE_AGAIN],
        ),
        ("no data at all", "", missing("data"), vec!["/data", NEVER_VOTE_AGAIN]),
    ];
    check(&stage, damages);
}

#[test]
#[ignore = "needs root"]
fn a_file_that_the_node_may_not_read_or_write_is_named_with_its_cure() {
    let stage = Stage::new();
    check(&stage, refused(&stage));
}

/// What is whole, and the system does not let the node read or write.
fn refused(stage: &Stage) -> Vec<Damage<'_>> {
    let deny = |path: &Path| std::fs::set_permissions(path, std::fs::Permissions::from_mode(0o0)).unwrap();
    let mut damages: Vec<Damage<'_>> = Vec::new();
    for name in ["node.toml", "node.key", "genesis.json", "data/vote-journal.mark"] {
        let act = Box::new(move |node: &Path| deny(&node.join(name)));
        damages.push(("a file that the node may not read", "", act, vec![name, "Permission denied", LET_READ]));
    }
    for store in ["data/chain", "data/batches", "data/journal"] {
        let act = Box::new(move |node: &Path| deny(&node.join(store)));
        damages.push(("a store that the node may not read", store, act, vec![store, "Permission denied", LET_READ]));
        for ending in [".sst", ".log"] {
            let act = Box::new(move |node: &Path| deny(&file(&node.join(store), "", ending)));
            let expected = vec![store, ending, "Permission denied", LET_READ];
            damages.push(("a file of a store that the node may not read", store, act, expected));
        }
    }
    let give_away = |node: &Path| {
        let user = NOBODY.to_string();
        assert!(Command::new("chown").args(["-R", &user]).arg(node.join("data")).status().unwrap().success());
    };
    let expected = vec!["/data/", "Permission denied", LET_READ];
    damages.push(("data of another user", "", Box::new(give_away), expected));
    let on_disk = move |name: &'static str, node: &Path, act: fn(&Disk)| {
        let disk = Disk::make(&stage.network.path(""), name, &node.join("data"), DISK_MEGABYTES).unwrap();
        act(&disk);
        stage.disks.borrow_mut().push(disk);
    };
    let read_only = move |node: &Path| on_disk("read-only", node, Disk::turn_read_only);
    let expected = vec!["/data/", "Read-only file system", "mount it for writing"];
    damages.push(("a disk that takes no writes", "", Box::new(read_only), expected));
    let full = move |node: &Path| on_disk("full", node, |disk| drop(disk.fill()));
    damages.push(("a full disk", "", Box::new(full), vec!["/data", "bytes are free", "free disk space"]));
    damages
}

/// Chain and batches are what every member has, so that moving them away is the cure for their damage: the node says
/// that it begins anew.
#[test]
fn a_store_that_was_moved_away_is_begun_anew_and_the_log_says_so() {
    let mut stage = Stage::new();
    for (store, said) in [("data/chain", "new chain"), ("data/batches", "the batches of earlier blocks are missing")] {
        let node = &mut stage.network.nodes[0];
        remove(&node.directory.join(store));
        let before = node.log().len();
        node.start();
        until(Duration::from_secs(60), || node.status()).unwrap_or_else(|| panic!("it does not run:\n{}", node.log()));
        assert!(node.stop().success());
        let log = node.log();
        assert_eq!(log[before..].matches(said).count(), 1, "{store}:\n{}", &log[before..]);
    }
}
