//! The network layer on real sockets, with all peers in one process.

mod hostile;
mod mesh;
mod notes;
mod replicas;
mod support;
mod traffic;
