//! The keys of the configuration, with their defaults and meanings.

/// Every key, whether it must be given, what it is when it is not, and what it means.
pub const KEYS: &[Key] = &[
    Key { name: "institution", default: None, meaning: "code of the institution that runs this node, such as YZ" },
    Key { name: "genesis", default: Some("genesis.json"), meaning: "path of the network's genesis file" },
    Key {
        name: "data",
        default: Some("data"),
        meaning: "directory that holds the chain, the batches and the vote journal",
    },
    Key {
        name: "node_key",
        default: Some("node.key"),
        meaning: "path of the node key file; the key identifies this node to its peers",
    },
    Key {
        name: "journal",
        default: Some(""),
        meaning: "directory for the vote journal and the next vote key instead of `data`, such as a volume that is left out of \
                  snapshots; after changing it, run `syndic-node move-journal`",
    },
    Key {
        name: "link_key",
        default: Some(""),
        meaning: "path of the key file under which this machine connects to its peers, if it is the second machine \
                  of its institution; it signs batches with `node_key`",
    },
    Key {
        name: "key_wrap",
        default: Some(""),
        meaning: "PKCS#11 URI of the AES key that wraps the vote, node and link keys on disk, as \
                  pkcs11:token=LABEL;object=LABEL?module-path=LIBRARY; after setting it, run `syndic-node wrap-keys`",
    },
    Key { name: "key_wrap_pin", default: Some(""), meaning: "path of the file that holds the PIN for `key_wrap`" },
    Key {
        name: "listen",
        default: Some("127.0.0.1:7000"),
        meaning: "address and port on which the node accepts connections from peers",
    },
    Key {
        name: "api",
        default: Some("127.0.0.1:7100"),
        meaning: "comma-separated addresses and ports of the HTTP API. On loopback it needs no credential; on any other \
                  address, or with `https://` in front, it uses TLS and requires one",
    },
    Key {
        name: "public",
        default: Some(""),
        meaning: "address and port of the public listener, for phones and tills. It uses TLS unless the address is loopback \
                  or has `http://` in front",
    },
    Key {
        name: "public_url",
        default: Some(""),
        meaning: "URL at which visitors reach the public listener, such as https://pay.example; links and QR codes begin \
                  with it",
    },
    Key {
        name: "member_urls",
        default: Some(""),
        meaning: "comma-separated public URLs of other members, as CODE=https://HOST; the pages offer their customers to \
                  continue in the wallet there",
    },
    Key {
        name: "top_up_instructions",
        default: Some(""),
        meaning: "where customers pay for a top-up, such as an IBAN and its holder; without it, the pages name a branch",
    },
    Key { name: "brand_name", default: Some(""), meaning: "the bank's name on every page; at most 60 characters" },
    Key { name: "brand_colour", default: Some(""), meaning: "the bank's colour on every page, as #RRGGBB" },
    Key {
        name: "brand_logo",
        default: Some(""),
        meaning: "file with the bank's logo for every page: PNG or WebP, at most 256 KiB and 1024 pixels a side",
    },
    Key {
        name: "public_proxies",
        default: Some("127.0.0.1,::1"),
        meaning: "comma-separated IP addresses of the reverse proxies whose X-Forwarded-For header names the visitor",
    },
    Key {
        name: "public_rate_limit",
        default: Some("50"),
        meaning: "requests per second for each visitor of the public listener; 0 disables the limit",
    },
    Key {
        name: "public_transaction_limit",
        default: Some("200"),
        meaning: "transactions per second that all visitors together can submit, which keeps the rest of the institution's \
                  quota for the API; 0 disables the limit",
    },
    Key {
        name: "public_tls_certificate",
        default: Some(""),
        meaning: "certificate chain of the public listener, if it differs from `tls_certificate`",
    },
    Key { name: "public_tls_key", default: Some(""), meaning: "private key of `public_tls_certificate`" },
    Key {
        name: "grpc",
        default: Some(""),
        meaning: "address and port of the gRPC listener; as with `api`, it requires TLS and a credential beyond loopback, or \
                  with `https://` in front",
    },
    Key {
        name: "metrics",
        default: Some(""),
        meaning: "address and port of the metrics listener, which serves only /metrics and /health/*, without credentials; \
                  `https://` in front enables TLS",
    },
    Key {
        name: "tls_certificate",
        default: Some("tls/node.pem"),
        meaning: "path of the certificate chain (PEM) for listeners that use TLS",
    },
    Key {
        name: "tls_key",
        default: Some("tls/node.key"),
        meaning: "path of the private key (PEM) of `tls_certificate`",
    },
    Key {
        name: "tls_client_ca",
        default: Some(""),
        meaning: "path of the CA certificates (PEM) that issue client certificates; without it, none are accepted",
    },
    Key {
        name: "credentials",
        default: Some("credentials.json"),
        meaning: "path of the file in which `syndic-node token` keeps token hashes and the names of client certificates",
    },
    Key {
        name: "rate_limit",
        default: Some("1000"),
        meaning: "requests per second for each credential that has no limit of its own; 0 disables the limit",
    },
    Key {
        name: "bank_database",
        default: Some(""),
        meaning: "connection string or URL of the PostgreSQL database in which all machines of the bank keep its own records; \
                  without it they are in `data/bank-store`",
    },
    Key {
        name: "bank_database_password",
        default: Some(""),
        meaning: "path of the file that holds the password for `bank_database`",
    },
    Key {
        name: "bank_outsiders",
        default: Some(""),
        meaning: "comma-separated keys of connected machines that take no requests for the bank, such as an auditor's replica; \
                  they need not share its `bank_database`",
    },
    Key {
        name: "bank_retention",
        default: Some("1825d"),
        meaning: "how long after an account's closing its holder's data cannot be erased, and how long tills' sales are kept. \
                  The longest value of the bank's machines applies",
    },
    Key {
        name: "bank_retention_confirmed",
        default: Some("false"),
        meaning: "`true` lets a `bank_retention` under a day delete tills' sales",
    },
    Key {
        name: "customer_names",
        default: Some(""),
        meaning: "path of a CSV file with the columns `account` and `name`: the institution's own account holders, for \
                  statements and payee name checks",
    },
    Key {
        name: "gateways",
        default: Some(""),
        meaning: "on a private ledger, the comma-separated URLs of the bank's gateways, as https://HOST:PORT; set it on \
                  every node that serves customers",
    },
    Key {
        name: "core_gateways",
        default: Some(""),
        meaning: "on the shared ledger, the comma-separated URLs of the gateways of the bank's core system, \
                  whose held payments the console shows",
    },
    Key {
        name: "sealing_keys",
        default: Some(""),
        meaning: "on the shared ledger, the comma-separated paths of the bank's sealing key files, with earlier \
                  ones; the node then shows the bank's own accounts the names and texts of their payments with other \
                  ledgers",
    },
    Key {
        name: "sealing_passphrase",
        default: Some(""),
        meaning: "path of the file that holds the passphrase for `sealing_keys`",
    },
    Key {
        name: "gateway_token",
        default: Some(""),
        meaning: "path of the file with the token that the gateways require",
    },
    Key {
        name: "gateway_ca",
        default: Some(""),
        meaning: "path of the CA certificates (PEM) of the gateways, if the system does not trust them",
    },
    Key {
        name: "oidc_issuer",
        default: Some(""),
        meaning: "issuer URL of an OpenID Connect provider whose JWTs are accepted as credentials",
    },
    Key {
        name: "oidc_audience",
        default: Some(""),
        meaning: "value that the `aud` claim of a JWT must contain; required with `oidc_issuer`",
    },
    Key {
        name: "oidc_ca",
        default: Some(""),
        meaning: "path of the CA certificates (PEM) of the provider, if the system does not trust it",
    },
    Key {
        name: "oidc_role_claim",
        default: Some("syndic_role"),
        meaning: "claim of a JWT that holds its role; dots lead into nested objects",
    },
    Key {
        name: "oidc_split_operator",
        default: Some("false"),
        meaning: "if true, the word `operator` grants that role in any role claim that is a string of several words",
    },
    Key {
        name: "oidc_scope_claim",
        default: Some("syndic_scope"),
        meaning: "claim of a JWT that holds its scope; dots lead into nested objects",
    },
    Key {
        name: "oidc_default_scope",
        default: Some(""),
        meaning: "scope of a JWT that lacks the claim `oidc_scope_claim`; without it, such a JWT is refused",
    },
    Key {
        name: "oidc_proxy",
        default: Some(""),
        meaning: "URL of the HTTP proxy through which the node reaches the provider, such as http://proxy.example:3128; \
                  HTTPS_PROXY is not read",
    },
    Key {
        name: "oidc_keys",
        default: Some(""),
        meaning: "path of a file with the provider's signing keys (JWKS), for a node that cannot reach the provider",
    },
    Key {
        name: "access_log",
        default: Some("on"),
        meaning: "log of requests to the protected API and the public listener: `on` writes access.log in the data \
                  directory; or `off`, or a path",
    },
    Key {
        name: "peers",
        default: Some(""),
        meaning: "comma-separated peer addresses as CODE=host:port; repeat a code to give fallback addresses. Use \
                  CODE=KEY@host:port if the peer's node key was replaced before this node joined or while it was \
                  offline",
    },
    Key {
        name: "advertise",
        default: Some(""),
        meaning: "comma-separated addresses, as host:port, at which the other members reach this machine. The node signs \
                  and publishes them, so that the others need not list it in `peers` or `standby_peers`",
    },
    Key {
        name: "dial_published",
        default: Some("any"),
        meaning: "which of the addresses that members publish this node dials, after those in `peers` and `standby_peers`: \
                  `any`, `none`, or networks separated by commas, such as 10.20.0.0/16. `any` leaves out link-local \
                  addresses, and loopback unless `listen` is there",
    },
    Key {
        name: "standby_peers",
        default: Some(""),
        meaning: "comma-separated addresses of the institutions' second machines, which connect under a link key, as \
                  CODE=host:port; use CODE=KEY@host:port to let state sync use one",
    },
    Key {
        name: "replicas",
        default: Some(""),
        meaning: "comma-separated node keys of the replicas that may follow this node",
    },
    Key {
        name: "upstream",
        default: Some(""),
        meaning: "comma-separated nodes of the same institution as KEY@host:port; makes this node a replica that \
                  follows them",
    },
    Key {
        name: "observe",
        default: Some("false"),
        meaning: "if true, the node follows the chain without a vote journal and never votes; use it when the vote \
                  journal is lost",
    },
    Key {
        name: "founder",
        default: Some("true"),
        meaning: "set to false if the genesis does not list this node's keys, because its institution joined later or \
                  governance replaced the keys",
    },
    Key {
        name: "snapshot_every",
        default: Some("600"),
        meaning: "minimum seconds between the snapshots that this node takes at epoch ends for state sync; 0 disables \
                  snapshots",
    },
    Key {
        name: "keep",
        default: Some("0"),
        meaning: "retention of blocks, receipts and batches in seconds, at least 10800; 0 keeps the full history",
    },
    Key {
        name: "indexes",
        default: Some("true"),
        meaning: "if false, the node writes no account histories, finds only the transactions of the last three hours, and \
                  refuses requests that need more; only a resync or a restore brings the indexes back",
    },
    Key {
        name: "begin",
        default: Some("snapshot"),
        meaning: "how a node without a chain starts: `snapshot` uses state sync; `genesis` executes every block and so \
                  has the full history",
    },
    Key {
        name: "backfill",
        default: Some("off"),
        meaning: "history that the node fetches from its peers in the background: `off`, `genesis` for all of it, or \
                  the date (YYYY-MM-DD) from which it is needed; unless this key is set, the node fetches the history \
                  that it once had",
    },
    Key {
        name: "recent_history_days",
        default: Some("62"),
        meaning: "days of history that a node copies after state sync, within `keep`; a new member's only node copies \
                  at most 6, and 0 copies none",
    },
    Key {
        name: "rejoin_after",
        default: Some("cheaper"),
        meaning: "when a node with limited retention resyncs from a snapshot instead of catching up block by block: \
                  `cheaper` when that is less work, or a number of seconds that it must be behind",
    },
    Key {
        name: "protocol",
        default: Some("newest"),
        meaning: "highest protocol version that the node supports: `newest`, or a version number to rehearse an \
                  upgrade",
    },
    Key {
        name: "ready_behind",
        default: Some("20"),
        meaning: "number of blocks that a ready node may fall behind its peers and still report ready, at least 2",
    },
    Key {
        name: "ready_late",
        default: Some("5"),
        meaning: "seconds that the next block may be overdue, in addition to four idle intervals, before the node \
                  reports not ready",
    },
    Key {
        name: "table_every",
        default: Some("8192"),
        meaning: "flush threshold of the write buffer in KiB; a lower value uses less memory but causes more disk \
                  writes",
    },
    Key {
        name: "state_cache",
        default: Some("256"),
        meaning: "memory for the state in MiB; a larger state is read from the disk",
    },
    Key {
        name: "key_cache",
        default: Some("256"),
        meaning: "memory for finding used order keys and idempotency keys in MiB; beyond it, lookups read the disk",
    },
    Key {
        name: "signature_backend",
        default: Some("auto"),
        meaning: "code that verifies batches of signatures: `auto` takes the fastest of `ifma`, `avx512` and `avx2` that the processor supports; `dalek` switches them off",
    },
    Key {
        name: "clock_jumps",
        default: Some("ignore"),
        meaning: "handling of system clock jumps of more than 5 seconds: `ignore` accepts a jump only if it matches \
                  the peers' time; `follow` accepts every jump",
    },
    Key {
        name: "chain_time",
        default: Some(""),
        meaning: "only after a block was dated in the future: CHAIN@REAL, the same on all nodes; the node then runs on the \
                  chain's time, a tenth slower than real time, until the two meet",
    },
    Key { name: "log_level", default: Some("info"), meaning: "log level: error, warn, info, debug or trace" },
    Key { name: "log_format", default: Some("text"), meaning: "log format: text or json" },
];

/// A key of the configuration.
#[derive(Debug)]
pub struct Key {
    /// Its name.
    pub name: &'static str,
    /// Its value when it is not given; none if it must be given.
    pub default: Option<&'static str>,
    /// What it means.
    pub meaning: &'static str,
}
