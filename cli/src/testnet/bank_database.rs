//! The PostgreSQL database in which the banks of a test network keep their records.
//!
//! - the file `bank-database` has the connection string, and each node gets it whenever it is started;
//! - a bank's schema serves one chain: its private ledger if it has one, and otherwise the shared ledger.

use super::directory::{Node, Testnet};
use super::{file_error, private};
use std::fs::File;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use syndic_back_office::failure::Failure;

const FILE: &str = "bank-database";
const KEY: &str = "bank_database";

/// Records the connection string for all nodes that start from now on.
pub(crate) fn record(testnet: &Testnet, connection: &str) -> Result<(), Failure> {
    write_private(&testnet.path(FILE), connection)
}

pub(super) fn recorded(testnet: &Testnet) -> Result<Option<String>, Failure> {
    let path = testnet.path(FILE);
    path.exists().then(|| std::fs::read_to_string(&path)).transpose().map_err(file_error(&path))
}

/// Writes the recorded connection string, if any, into a node's configuration.
pub(super) fn configure(testnet: &Testnet, node: &Node) -> Result<(), Failure> {
    let Some(connection) = recorded(testnet)? else { return Ok(()) };
    if private::ledgers(testnet)?.iter().any(|ledger| ledger.bank == node.code) {
        return Ok(());
    }
    let path = testnet.node_file(node, "node.toml");
    let text = std::fs::read_to_string(&path).map_err(file_error(&path))?;
    let others: Vec<&str> = text.lines().filter(|line| line.split('=').next().map(str::trim) != Some(KEY)).collect();
    // A JSON string is a TOML string on one line.
    write_private(&path, &format!("{}\n{KEY} = {}\n", others.join("\n"), serde_json::Value::String(connection)))
}

/// Replaces a file with one that only its owner can read, because a connection string can contain a password.
fn write_private(path: &Path, text: &str) -> Result<(), Failure> {
    let new = path.with_extension("new");
    let file = File::options().create(true).write(true).truncate(true).mode(0o600).open(&new);
    let written = file.and_then(|mut file| file.write_all(text.as_bytes()));
    written.and_then(|()| std::fs::rename(&new, path)).map_err(file_error(path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_gets_the_latest_connection_string_unless_its_bank_has_a_private_ledger() {
        let directory = tempfile::tempdir().unwrap();
        let testnet = Testnet::at(directory.path()).unwrap();
        let nodes = [Node::new(1, "AB", 7000).unwrap(), Node::new(2, "CD", 7000).unwrap()];
        let original = "bank_database_password = \"file\"\n";
        for node in &nodes {
            std::fs::create_dir(testnet.node_directory(node.number)).unwrap();
            std::fs::write(testnet.node_file(node, "node.toml"), original).unwrap();
        }
        let configured = |node: &Node| {
            configure(&testnet, node).unwrap();
            std::fs::read_to_string(testnet.node_file(node, "node.toml")).unwrap()
        };
        assert_eq!(nodes.each_ref().map(configured), [original, original]);
        std::fs::write(testnet.path("private"), "CD 7020\n").unwrap();
        for (connection, value) in [("dbname=old", r#""dbname=old""#), (r#"password=a"b"#, r#""password=a\"b""#)] {
            record(&testnet, connection).unwrap();
            let expected = format!("{original}bank_database = {value}\n");
            assert_eq!(nodes.each_ref().map(configured), [expected.as_str(), original]);
        }
    }
}
