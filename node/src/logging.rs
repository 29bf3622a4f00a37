//! The log of the process, whose level can change while it runs.

use std::io::Write;
use std::sync::OnceLock;
use syndic_node_core::config::{Config, LogFormat};
use syndic_node_core::process::clock;
use syndic_node_core::process::host::VirtualHost;
use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::fmt::MakeWriter;
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;
use tracing_subscriber::{Registry, reload};

static FILTER: OnceLock<reload::Handle<Targets, Registry>> = OnceLock::new();

/// Called once in a process.
pub(crate) fn start(config: &Config, writer: impl for<'a> MakeWriter<'a> + Send + Sync + 'static) {
    let (filter, handle) = reload::Layer::new(filter(config.log_level));
    FILTER.get_or_init(|| handle);
    let registry = tracing_subscriber::registry().with(filter);
    let lines = tracing_subscriber::fmt::layer().with_writer(writer);
    match config.log_format {
        LogFormat::Text => registry.with(lines.with_ansi(false)).init(),
        LogFormat::Json => registry.with(lines.json()).init(),
    }
}

/// Sends each line to the log of the virtual host whose thread writes it. Later calls do nothing.
pub(crate) fn start_for_virtual_hosts() {
    struct HostLog;
    impl Write for HostLog {
        fn write(&mut self, line: &[u8]) -> std::io::Result<usize> {
            VirtualHost::current().map_or(Ok(line.len()), |host| host.log().write(line))
        }

        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }
    let time: fn(&mut Writer<'_>) -> std::fmt::Result = |line| write!(line, "{}", clock::real().get());
    let lines = tracing_subscriber::fmt::layer().with_writer(|| HostLog).with_ansi(false).with_timer(time);
    let _ = tracing_subscriber::registry().with(filter(tracing::Level::INFO)).with(lines).try_init();
}

pub(crate) fn set_level(level: tracing::Level) {
    // It fails only once the log itself is gone.
    let _ = FILTER.get().map(|handle| handle.reload(filter(level)));
}

/// The network libraries log a line for each thing that a peer can cause, yamux even as an error; what matters of it is said,
/// with limits, by the network crate.
fn filter(level: tracing::Level) -> Targets {
    Targets::new()
        .with_default(LevelFilter::from_level(level))
        .with_target("libp2p", LevelFilter::ERROR)
        .with_target("yamux", LevelFilter::OFF)
}
