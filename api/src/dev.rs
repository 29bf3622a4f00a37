//! The listeners of `syndic-node dev`: the ordinary HTTP and gRPC APIs, with control routes and injected faults.
//! Internal to Syndic's crates.
//!
//! - Only [`Sockets::serve`] adds the control routes. `syndic-node run` never calls it, whatever its configuration.
//! - [`Sockets`] takes ports, not addresses, and binds them on 127.0.0.1.
//! - The control routes pass the same Host and Origin checks as the API, so a web page cannot call them.

mod control;
mod faults;

pub use control::{Command, NewAccount};

use crate::access::Listener;
use crate::context::Api;
use crate::listener::Service;
use crate::routes::{guarded, router_for, start};
use crate::server::connection_limit::Bounds;
use crate::server::guard::Hosts;
use axum::Router;
use axum::middleware::from_fn_with_state;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::Path;
use std::sync::Arc;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::run_error::{RunError, said};
use tokio::sync::mpsc;

/// The two loopback sockets of a test network.
pub struct Sockets {
    http: TcpListener,
    grpc: TcpListener,
}

fn bind(flag: &str, port: u16) -> Result<TcpListener, RunError> {
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
    let bound = TcpListener::bind(address).and_then(|socket| socket.set_nonblocking(true).map(|()| socket));
    bound.map_err(|error| said(format!("cannot listen on {address}: {error}; pass `{flag} 0` to use a free port")))
}

impl Sockets {
    /// Binds the ports; 0 stands for a free one.
    ///
    /// # Errors
    /// A port is in use.
    pub fn bind(port: u16, grpc_port: u16) -> Result<Self, RunError> {
        Ok(Self { http: bind("--port", port)?, grpc: bind("--grpc-port", grpc_port)? })
    }

    /// The addresses of the HTTP API and of the gRPC API.
    ///
    /// # Errors
    /// The operating system does not report them.
    pub fn addresses(&self) -> io::Result<(SocketAddr, SocketAddr)> {
        Ok((self.http.local_addr()?, self.grpc.local_addr()?))
    }

    /// Serves until the node stops. `description` is the answer to `GET /dev`.
    ///
    /// # Errors
    /// A listener fails.
    pub async fn serve(
        self,
        shared: Arc<NodeContext>,
        description: serde_json::Value,
        commands: mpsc::Sender<Command>,
    ) -> io::Result<()> {
        let api = Arc::new(Api::new(shared.clone(), Arc::default()));
        tokio::spawn(syndic_service::search_index::maintain(Arc::downgrade(&api)));
        tokio::spawn(crate::bank::upkeep::run(Arc::downgrade(&api)));
        let faults = Arc::new(faults::Faults::default());
        let with_faults = |router: Router| router.layer(from_fn_with_state(faults.clone(), faults::inject));
        let key_file = description.pointer(&format!("/institutions/{}/key_file", shared.institution));
        let key_file = key_file.and_then(serde_json::Value::as_str).map(Path::new);
        let start = start::routes(Listener::Local, shared.genesis.name.as_str(), key_file);
        let control = control::router(control::Control { description, commands, faults: faults.clone() });
        let http = with_faults(router_for(api.clone(), Listener::Local, Hosts::loopback()));
        let http = http.merge(guarded(control, Hosts::loopback())).merge(start);
        let grpc = crate::grpc::router(api, Listener::Local).await?;
        let grpc = with_faults(grpc);
        tokio::try_join!(serve(http, self.http, false, &shared), serve(grpc, self.grpc, true, &shared)).map(drop)
    }
}

async fn serve(router: Router, socket: TcpListener, is_grpc: bool, shared: &NodeContext) -> io::Result<()> {
    let socket = tokio::net::TcpListener::from_std(socket)?;
    let service = Service { router, prefix: String::new(), tls: None, is_grpc, further: None };
    service.serve(socket, shared.stopping.clone(), Bounds::NODE, shared.board.clone()).await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sockets_are_on_loopback_and_a_taken_port_is_named() {
        let sockets = Sockets::bind(0, 0).unwrap();
        let (http, grpc) = sockets.addresses().unwrap();
        assert!(http.ip().is_loopback() && grpc.ip().is_loopback());
        let error = Sockets::bind(0, http.port()).err().unwrap().to_string();
        assert!(error.contains(&http.to_string()) && error.contains("--grpc-port 0"), "{error}");
    }

    #[tokio::test]
    async fn an_ordinary_node_has_no_control_routes() {
        use tower::ServiceExt;
        let node = syndic_node_core::testing::TestNode::new().await;
        for (method, path, status) in
            [("GET", "/v1/status", 200), ("GET", "/dev", 404), ("POST", "/dev/clock/advance", 404)]
        {
            let request = axum::http::Request::builder().method(method).uri(path).header("host", "127.0.0.1");
            let request = request.body(axum::body::Body::empty()).unwrap();
            let response = crate::router(node.shared.clone()).oneshot(request).await.unwrap();
            assert_eq!(response.status().as_u16(), status, "{method} {path}");
        }
    }
}
