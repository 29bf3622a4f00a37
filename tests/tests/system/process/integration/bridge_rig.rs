//! What the tests of the bridge's sinks share: a network with payments, bridge processes, a receiver and servers.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::Value;
use std::fs::File;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use syndic_tests::network::ports;
use syndic_tests::network::processes::{Network, PATIENCE, Said, programs, text, until};
use syndic_tests::network::shell::checkout;

pub(super) const CODES: [&str; 4] = ["AB", "CD", "EF", "GH"];
/// The receiver refuses events with this text, until it is told otherwise.
pub(super) const AWKWARD: &str = "Miete 500 € 房租 ';-- \\ \"";

pub(super) fn program() -> Command {
    Command::new(programs().join("syndic-bridge"))
}

/// A network in which an account of AB has euros to pay to an account of CD.
pub(super) struct Ledger {
    pub(super) network: Network,
    pub(super) payer: String,
    pub(super) payee: String,
}

impl Ledger {
    pub(super) fn start(mut network: Network) -> Self {
        network.start_all();
        let (operator, holder) = (network.argument("AB.key"), network.new_key("holder.key"));
        let create =
            ["asset", "create", "EUR", "--issuer", "AB", "--name", "Euro", "--decimals", "2", "--key", &operator];
        network.syndic(&create).done();
        let (payer, payee) = (network.open("AB", 1, &holder), network.open("CD", 2, &holder));
        network.syndic_at_head(&["asset", "mint", "EUR", "100", "--to", &payer, "--key", &operator]).done();
        std::fs::write(network.path("secret"), Said::of(program().arg("secret")).done().out).unwrap();
        Self { network, payer, payee }
    }

    /// Returns the id of the credit's event.
    pub(super) fn pay(&self, euros: &str, remittance: &str) -> String {
        let (payer, payee, key) = (self.payer.as_str(), self.payee.as_str(), self.network.argument("holder.key"));
        let transfer = ["--json", "transfer", euros, "EUR", "--from", payer, "--to", payee, "--key", &key];
        let said = self.network.syndic_at_head(&[&transfer[..], &["--remittance", remittance]].concat()).done();
        format!("{}:{payee}:0", text(&said.json(), "transaction"))
    }

    /// Starts `run --standby` with the configuration file `NAME.toml`.
    pub(super) fn bridge(&self, name: &str, data: &str, sinks: &str) -> Bridge {
        let (config, log) = (self.network.path(&format!("{name}.toml")), self.network.path(&format!("{name}.log")));
        let (node, metrics) = (self.network.nodes[0].url(), ports::lease());
        let head = format!("nodes = ['{node}']\ndata = '{data}'\nmetrics = '127.0.0.1:{metrics}'");
        std::fs::write(&config, format!("{head}\n{sinks}")).unwrap();
        let mut command = program();
        command.args(["run", "--standby", "--config"]).arg(&config).stderr(File::create(&log).unwrap());
        Bridge { process: command.spawn().unwrap(), config, log, metrics }
    }
}

/// A running bridge, which is killed when this is dropped.
pub(super) struct Bridge {
    process: Child,
    config: PathBuf,
    log: PathBuf,
    metrics: u16,
}

impl Drop for Bridge {
    fn drop(&mut self) {
        _ = self.process.kill().and_then(|()| self.process.wait());
    }
}

impl Bridge {
    pub(super) fn log(&self) -> String {
        std::fs::read_to_string(&self.log).unwrap()
    }

    #[track_caller]
    pub(super) fn wait(&self, what: &str, mut is_done: impl FnMut() -> bool) {
        let done = until(PATIENCE, || is_done().then_some(()));
        assert!(done.is_some(), "waited in vain until {what}\n{}", self.log());
    }

    /// Waits for a line of the log with both texts.
    #[track_caller]
    pub(super) fn wait_for_line(&self, one: &str, other: &str) {
        let is_logged = || self.log().lines().any(|line| line.contains(one) && line.contains(other));
        self.wait(&format!("a line has {one:?} and {other:?}"), is_logged);
    }

    pub(super) fn metric(&self, name: &str, sink: &str) -> Option<u64> {
        let (mut stream, mut page) = (TcpStream::connect(("127.0.0.1", self.metrics)).ok()?, String::new());
        stream.write_all(b"GET /metrics HTTP/1.0\r\n\r\n").and_then(|()| stream.read_to_string(&mut page)).ok()?;
        let prefix = format!("syndic_bridge_{name}{{sink=\"{sink}\"}} ");
        page.lines().find_map(|line| line.strip_prefix(&prefix)?.parse().ok())
    }

    /// Waits until a sink has delivered the whole block at `height`.
    #[track_caller]
    pub(super) fn wait_past(&self, sink: &str, height: u64) {
        self.wait(&format!("{sink} is past block {height}"), || self.metric("height", sink) > Some(height));
    }

    /// Runs another command with the same configuration.
    pub(super) fn command(&self, arguments: &[&str]) -> Said {
        Said::of(program().args(arguments).arg("--config").arg(&self.config))
    }
}

/// A webhook receiver.
#[derive(Clone)]
pub(super) struct Receiver {
    port: u16,
    accepts_all: Arc<AtomicBool>,
    accepted: Arc<Mutex<Vec<Value>>>,
}

impl Receiver {
    pub(super) fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let receiver = Self { port, accepts_all: Arc::default(), accepted: Arc::default() };
        let serving = receiver.clone();
        std::thread::spawn(move || listener.incoming().flatten().for_each(|stream| _ = serving.answer(&stream)));
        receiver
    }

    fn answer(&self, mut stream: &TcpStream) -> Option<()> {
        let mut reader = BufReader::new(stream);
        let head: Vec<String> =
            (&mut reader).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
        let length: usize = head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok())?;
        let mut body = vec![0; length];
        reader.read_exact(&mut body).ok()?;
        let event: Value = serde_json::from_slice(&body).ok()?;
        let is_accepted = event["data"]["remittance"] != AWKWARD || self.accepts_all.load(Ordering::SeqCst);
        if is_accepted {
            self.accepted.lock().unwrap().push(event);
        }
        let status = if is_accepted { "200 OK" } else { "422 Unprocessable Content" };
        write!(stream, "HTTP/1.1 {status}\r\ncontent-length: 0\r\nconnection: close\r\n\r\n").ok()
    }

    /// The table of a sink that posts here.
    pub(super) fn sink(&self, name: &str) -> String {
        format!("[[webhook]]\nname = '{name}'\nurl = 'http://127.0.0.1:{}'\nsecret_file = 'secret'\n", self.port)
    }

    pub(super) fn accept_all(&self) {
        self.accepts_all.store(true, Ordering::SeqCst);
    }

    pub(super) fn accepted(&self) -> Vec<Value> {
        self.accepted.lock().unwrap().clone()
    }

    pub(super) fn copies(&self, id: &str) -> Vec<Value> {
        self.accepted().into_iter().filter(|event| event["id"] == id).collect()
    }
}

/// Makes two authorities, `root` and `stranger`, and three certificates of `root`. `server` and `client` have no
/// extensions, like those of PostgreSQL's manual.
const CERTIFICATES: &str = r#"
new='openssl req -new -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256'
for name in root stranger; do $new -x509 -days 9 -keyout $name.key -out $name.crt -subj /CN=$name; done
issue() {
  $new -keyout "$1.key" -subj "/CN=$2" | openssl x509 -req -days 9 -CA root.crt -CAkey root.key -CAcreateserial -out "$1.crt" $3
}
issue server localhost
issue client certified
echo subjectAltName=IP:127.0.0.1 > address.ext
issue broker broker '-extfile address.ext'
cat broker.key broker.crt > broker.pem
"#;

/// A server of `scripts/services.sh` and certificates for it, in a directory of their own.
pub(super) struct Service {
    name: &'static str,
    directory: tempfile::TempDir,
}

impl Drop for Service {
    fn drop(&mut self) {
        self.control("stop", None);
    }
}

impl Service {
    pub(super) fn new(name: &'static str) -> Self {
        let service = Self { name, directory: tempfile::tempdir().unwrap() };
        // Under root, PostgreSQL runs as another user.
        std::fs::set_permissions(service.path(), PermissionsExt::from_mode(0o755)).unwrap();
        service.shell(CERTIFICATES);
        service
    }

    pub(super) fn path(&self) -> &Path {
        self.directory.path()
    }

    pub(super) fn shell(&self, script: &str) {
        Said::of(Command::new("sh").args(["-ec", script]).current_dir(self.path())).done();
    }

    pub(super) fn control(&self, action: &str, port: Option<u16>) -> Said {
        let mut script = Command::new(checkout().join("scripts/services.sh"));
        script.arg(format!("{}-{action}", self.name)).args((action != "install").then(|| self.path()));
        script.args(port.map(|port| port.to_string()));
        Said::of(&mut script)
    }
}
