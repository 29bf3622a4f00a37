//! A real PostgreSQL server with TLS.

use crate::{Postgres, Server, Settings, Store};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;
use std::sync::Arc;

pub(super) struct Database {
    directory: tempfile::TempDir,
    port: u16,
}

impl Drop for Database {
    fn drop(&mut self) {
        self.service("postgres-stop");
    }
}

impl Database {
    pub(super) fn start() -> Self {
        let port = std::net::TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
        let database = Self { directory: tempfile::tempdir().unwrap(), port };
        // Under root, PostgreSQL runs as another user.
        fs::set_permissions(database.directory.path(), PermissionsExt::from_mode(0o755)).unwrap();
        let [own, other] = [(); 2].map(|()| rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap());
        for (name, text) in [
            ("require-tls.crt", own.cert.pem()),
            ("require-tls.key", own.signing_key.serialize_pem()),
            ("other.crt", other.cert.pem()),
        ] {
            fs::write(database.directory.path().join(name), text).unwrap();
        }
        database.service("postgres-start");
        database
    }

    pub(super) fn service(&self, action: &str) {
        let mut command = Command::new(std::env::current_dir().unwrap().join("../../scripts/services.sh"));
        command.arg(action).arg(self.directory.path()).args(action.ends_with("start").then(|| self.port.to_string()));
        let output = command.output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    pub(super) fn store(&self, schema: usize, trusted: &str, owner: &str) -> Store {
        self.store_of_machine(&format!("machine-{schema}-{owner}"), schema, trusted, owner)
    }

    /// The same for a machine with a data directory of this name.
    pub(super) fn store_of_machine(&self, machine: &str, schema: usize, trusted: &str, owner: &str) -> Store {
        let directory = self.directory.path();
        fs::create_dir_all(directory.join(machine)).unwrap();
        let text = &format!("postgresql://syndic@127.0.0.1:{}/postgres?sslrootcert={trusted}", self.port);
        let password_file = directory.join("password");
        let settings = Settings {
            key: "url",
            text,
            ca: None,
            password_file: Some(&password_file),
            directory,
            application: "test",
            needs_tls: true,
        };
        let server = Postgres { server: Arc::new(Server::new(&settings).unwrap()), schema: format!("bank_{schema}") };
        Store::new(Some(server), &directory.join(machine), owner)
    }
}
