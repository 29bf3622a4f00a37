//! Each node in a network namespace of its own, and a router between them that delays, reorders and drops IP packets: TCP
//! retransmits, backs off and gives up as it does between machines.
//!
//! - a namespace has its loopback and one TUN device, whose other end is the router: nothing else can be reached from there;
//! - a node's API is forwarded to the same port of the test's loopback, whatever its links do;
//! - a namespace has no name, and ends with the last process in it.
#![allow(clippy::indexing_slicing, reason = "every node has a host, and every direction a condition")]

use super::{Condition, Links, readdress};
use crate::faults::crashes::disks::need;
use crate::network::processes::{Network, Said};
use rustix::thread::{LinkNameSpaceType, move_into_link_name_space};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::net::Ipv4Addr;
use std::os::fd::AsFd;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use syndic_sim::simulation::random::Random;
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Runtime;
use tokio::sync::watch;
use tun_rs::{AsyncDevice, DeviceBuilder};

/// The largest packet, as on Ethernet.
const PACKET_BYTES: usize = 1_500;
/// Where a packet of IPv4 has its destination (RFC 791, section 3.1).
const DESTINATION: std::ops::Range<usize> = 16..20;

/// Whether this process can put nodes into namespaces.
///
/// # Errors
/// What it lacks.
pub fn can_make_namespaces() -> Result<(), String> {
    need("ip", "iproute2")?;
    need("nsenter", "util-linux")?;
    let said = Said::of(Command::new("unshare").args(["--net", "ip", "tuntap", "add", "mode", "tun"]));
    if said.status == 0 { Ok(()) } else { Err(format!("no network namespace with TUN (needs root): {}", said.err)) }
}

/// Moves the nodes to hosts of their own, and routes between these.
pub(super) fn connect(network: &mut Network, links: &Links) -> Vec<Host> {
    let hosts: Vec<Host> = (0..network.nodes.len()).map(Host::new).collect();
    for (place, node) in network.nodes.iter().enumerate() {
        node.configure(&format!("listen = \"{}:{}\"", address(place), node.listen));
        let mut routes = BTreeMap::new();
        for (other, peer) in network.nodes.iter().enumerate().filter(|(other, _)| *other != place) {
            readdress(node, peer, &format!("{}:{}", address(other), peer.listen));
            let route = Route { condition: links.watch(place, other), to: hosts[other].device.clone() };
            routes.insert(address(other).octets().to_vec(), route);
        }
        let host = &hosts[place];
        host.runtime.spawn(route(host.device.clone(), routes, Random::new(place as u64)));
        // A socket belongs to the namespace of the thread that makes it: this one to the test's.
        let listener = host.runtime.block_on(TcpListener::bind((Ipv4Addr::LOCALHOST, node.api))).unwrap();
        host.runtime.spawn(forward(listener, node.api));
    }
    for (node, host) in network.nodes.iter_mut().zip(&hosts) {
        node.launcher.extend(["nsenter".to_owned(), format!("--net={}", namespace_of(&host.holder))]);
    }
    hosts
}

fn address(place: usize) -> Ipv4Addr {
    Ipv4Addr::new(10, 77, 0, u8::try_from(place + 1).unwrap())
}

fn namespace_of(process: &Child) -> String {
    format!("/proc/{}/ns/net", process.id())
}

/// A namespace.
pub(super) struct Host {
    /// Keeps it while no node runs there; ends with its input, so also where the test is killed.
    holder: Child,
    device: Arc<AsyncDevice>,
    /// Its thread is inside.
    runtime: Runtime,
}

impl Host {
    fn new(place: usize) -> Self {
        let mut command = Command::new("unshare");
        command.args(["--net", "sh", "-c", "echo; exec cat"]).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut holder = command.spawn().unwrap();
        // Until it speaks it may still be in the machine's own namespace.
        holder.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
        let namespace = File::open(namespace_of(&holder)).unwrap();
        let enter = move || move_into_link_name_space(namespace.as_fd(), Some(LinkNameSpaceType::Network)).unwrap();
        let mut builder = tokio::runtime::Builder::new_multi_thread();
        let runtime = builder.worker_threads(1).on_thread_start(enter).enable_all().build().unwrap();
        let made = runtime.spawn(async move {
            let device = DeviceBuilder::new().name("wire").build_async().unwrap();
            let own = format!("address add {}/24 dev wire", address(place));
            for arguments in ["link set lo up", &own, &format!("link set wire mtu {PACKET_BYTES} up")] {
                Said::of(Command::new("ip").args(arguments.split(' '))).done();
            }
            device
        });
        Self { holder, device: Arc::new(runtime.block_on(made).unwrap()), runtime }
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        // Waiting closes its input.
        let _ = self.holder.wait();
    }
}

/// The way to another host.
struct Route {
    condition: watch::Receiver<Condition>,
    to: Arc<AsyncDevice>,
}

/// Carries the packets of one host. TCP's windows bound how many are on their way.
async fn route(from: Arc<AsyncDevice>, routes: BTreeMap<Vec<u8>, Route>, mut random: Random) {
    let mut buffer = [0; PACKET_BYTES];
    while let Ok(length) = from.recv(&mut buffer).await {
        let packet = buffer[..length].to_vec();
        let Some(route) = packet.get(DESTINATION).and_then(|to| routes.get(to)) else { continue };
        let condition = *route.condition.borrow();
        if condition.is_cut || random.permille(condition.loss_permille) {
            continue;
        }
        let (takes, to) = (condition.takes(&mut random), route.to.clone());
        if takes.is_zero() {
            let _ = to.send(&packet).await;
        } else {
            tokio::spawn(async move {
                tokio::time::sleep(takes).await;
                let _ = to.send(&packet).await;
            });
        }
    }
}

/// Passes connections on to a port of the host's loopback.
async fn forward(listener: TcpListener, port: u16) {
    while let Ok((mut near, _)) = listener.accept().await {
        tokio::spawn(async move {
            let mut far = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await?;
            near.set_nodelay(true)?;
            far.set_nodelay(true)?;
            tokio::io::copy_bidirectional(&mut near, &mut far).await
        });
    }
}
